// netsplit batch: runs every configuration with every seed, and writes one results file.

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/caution.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/batch/batch_part.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/run/replay_line.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kBatchBroken{"{0} of {1} {1:run|runs} crashed. The first one: {2}\n",
                            "{0} de {1} {1:ejecución|ejecuciones} {0:abortó|abortaron}. La primera: {2}\n"};
constexpr Text kBatchBrokenAgain{"  To repeat it: {}\n", "  Para repetirla: {}\n"};
constexpr Text kBatchNeedsOutput{"the file for the results is missing",
                                 "falta el archivo para los resultados"};
constexpr Text kBatchNeedsOutputHint{"write -o FILE.sqlite", "escriba -o ARCHIVO.sqlite"};
constexpr Text kBatchAgain{"Saved in {0}.\nNext: {1} compare {0}\n",
                           "Guardado en {0}.\nSiguiente: {1} compare {0}\n"};
constexpr Text kBatchPart{
    "Part {0} is saved in {1}.\nWhen all parts are done: {2} batch merge PARTS… -o ALL.sqlite\n",
    "La parte {0} está guardada en {1}.\nCuando estén todas: {2} batch merge PARTES… -o TOTAL.sqlite\n"};
constexpr Text kBatchOnlyPlan{
    "Saved a plan of {0} {0:run|runs} in {1}.\nTo run a part of it: {2} batch {1} --part 0/4 -o "
    "part-0.sqlite\n",
    "Guardado un plan de {0} {0:ejecución|ejecuciones} en {1}.\nPara ejecutar una parte: {2} batch {1} "
    "--part 0/4 -o part-0.sqlite\n"};

}  // namespace

bool tell_untested(const batch::Prepared& prepared, const batch::Store& store, const Terminal& terminal) {
  constexpr Text kRowUntested{
      "No run of this setting tested expectation {0}. The report gives the reason:\n  {1}",
      "Ninguna ejecución de este ajuste probó la expectativa {0}. El informe da el motivo:\n  {1}"};
  for (std::size_t s = 0; s < prepared.scenarios.size() && prepared.plan.study.is_null(); ++s) {
    const std::vector<batch::Caution> rows = batch::cautions_of(prepared, store, s);
    const auto row =
        std::ranges::find_if(rows, [](const batch::Caution& one) { return one.untested.has_value(); });
    if (row == rows.end()) continue;
    const std::uint64_t run =
        (s * rows.size() + static_cast<std::size_t>(row - rows.begin())) * prepared.plan.seeds.count();
    complain(terminal, format(terminal.language, kRowUntested, row->untested.value_or(0) + 1,
                              printable(netsplit::replay_line(
                                  terminal.program, prepared.plan.scenarios[s].path,
                                  prepared.configuration_of(run).overrides, prepared.seed_of(run)))));
    return true;
  }
  return false;
}

void tell_failures(const batch::Store& store, std::uint64_t runs, const Terminal& terminal) {
  const auto failures = store.failures(runs);
  if (failures.empty()) return;
  const Language language = terminal.language;
  print(terminal, format(language, kBatchBroken, failures.size(), runs, printable(failures.front().what)) +
                      format(language, kBatchBrokenAgain, failures.front().replay));
}

namespace {

/// Returns the line that names the results file and the next command to run.
std::string closing_line(const std::string& path, const std::optional<batch::Part>& part,
                         const Terminal& terminal) {
  if (!part) return format(terminal.language, kBatchAgain, shell_file(path), terminal.program);
  return format(terminal.language, kBatchPart, part->text(), shell_file(path), terminal.program);
}

int run_a_batch(const Arguments& arguments, const Terminal& terminal) {
  const Registry registry = registry_with(terminal.programs);
  const auto results = results_word(arguments);
  const auto output = arguments.value("--output");
  if (!results && !output) throw BadInput("batch", say(kBatchNeedsOutput), say(kBatchNeedsOutputHint));
  const auto members = members_plan(arguments, terminal);
  const batch::Prepared prepared = prepared_of(arguments, registry, terminal, {}, members);
  if (members) print(terminal, preface(*members, terminal.language));
  const std::string path = output ? *output : *results;
  const auto store = open_store(path, prepared, arguments, terminal);
  if (arguments.has("--only-plan")) {
    store->write({});
    const std::string runs = count_text(static_cast<std::int64_t>(prepared.rows()));
    print(terminal, format(terminal.language, kBatchOnlyPlan, runs, shell_file(path), terminal.program));
    return exit_code::as_stated;
  }
  const BatchEnd end = run_with_progress(prepared, registry, *store, arguments, terminal, path);
  if (end.signal == 0) {
    const auto runs = store->runs();
    const auto as_stated =
        std::count_if(runs.begin(), runs.end(), [](const auto& run) { return run.as_stated; });
    print(terminal, filled_line(prepared, terminal) +
                        closing_lines(end, static_cast<std::uint64_t>(as_stated), terminal) +
                        closing_line(path, store->part(), terminal));
  }
  tell_failures(*store, prepared.rows(), terminal);
  return code_of(end, *store);
}

/// Handles a busy results file. A part or a merge returns `try_again`, because a scheduler runs it. Other
/// batches keep the exit code for bad input, which scripts expect.
int run_or_merge(const Arguments& arguments, const Terminal& terminal) {
  if (is_about_parts(arguments, "status")) return show_status(arguments, terminal);
  const bool merges = is_about_parts(arguments, "merge");
  try {
    return merges ? merge_parts(arguments, terminal) : run_a_batch(arguments, terminal);
  } catch (const batch::ResultsBusy& busy) {
    if (!merges && !arguments.has("--part")) throw;
    complain(terminal, busy.problems());
    return exit_code::try_again;
  }
}

std::vector<Flag> batch_flags() {
  std::vector<Flag> flags = plan_flags();
  flags.insert_range(std::ranges::find(flags, FlagGroup::settings, &Flag::group), members_flags());
  const std::vector<Flag> others = {
      {"--part",
       "",
       "K/N",
       {"run only part K of N, counted from 0. `batch merge` joins the parts",
        "ejecuta solo la parte K de N, contando desde 0. `batch merge` reúne las partes"}},
      {"--only-plan",
       "",
       "",
       {"write the plan into the results file, and run nothing",
        "escribe el plan en el archivo de resultados, sin ejecutar nada"}}};
  for (const Flag& flag : under_heading(FlagGroup::batch, others)) flags.push_back(flag);
  return flags;
}

}  // namespace

Command batch_command() {
  Command command;
  command.word = "batch";
  command.about = {
      "Run many seeds and settings on all cores, and store the results in SQLite.",
      "Ejecuta muchas semillas y ajustes en todos los núcleos, y guarda los resultados en SQLite."};
  command.usage = "FILES… | --members FILE -o RESULTS [flags] | merge PART… -o ALL | status PART…";
  command.more = {
      "The results file has a row for each run, with its metrics and the results of its expectations. "
      "It also contains the scenarios and the plan, so it is enough to repeat the batch: batch "
      "OLD.sqlite -o NEW.sqlite. An interrupted batch, even after kill -9 or a power cut, continues "
      "when you repeat the command. On several machines, each one runs a part (--part 0/4). `batch "
      "status PARTS…` shows their progress, and `batch merge PARTS… -o ALL.sqlite` joins their "
      "results: docs/guides/compare.md. Exit code: 4 if a run crashed, otherwise 0, whatever the "
      "expectations. docs/reference/compare.md describes plans, tables and views.",
      "El archivo de resultados tiene una fila por ejecución, con sus métricas y los resultados de sus "
      "expectativas. Contiene además los escenarios y el plan, así que basta para repetir el lote: "
      "batch VIEJO.sqlite -o NUEVO.sqlite. Un lote interrumpido, incluso tras kill -9 o un corte de "
      "luz, continúa al repetir la orden. Con varias máquinas, cada una ejecuta una parte (--part "
      "0/4). `batch status PARTES…` muestra su progreso, y `batch merge PARTES… -o TOTAL.sqlite` reúne "
      "sus resultados: docs/guides/compare.md. Código de salida: 4 si una ejecución abortó; si no, 0, "
      "sean cuales sean los resultados. docs/reference/compare.md describe planes, tablas y vistas."};
  command.flags = batch_flags();
  command.common_flags = {"--over",   "--seeds", "--set",  "--variant", "--part",
                          "--output", "--force", "--jobs", "--quiet"};
  command.examples = {
      {"batch scenarios/netsplits/two-halves.json --seeds 1..20 -o two-halves.sqlite",
       {"run a scenario with twenty seeds", "ejecutar un escenario con veinte semillas"}},
      {"batch scenarios/netsplits/two-halves.json --seeds 1..20 --part 0/2 -o part-0.sqlite",
       {"run one half, on the first of two machines", "ejecutar una mitad, en la primera de dos máquinas"}},
      {"batch scenarios/netsplits/two-halves.json --over 'timeout=2s..4s step 1s' --seeds "
       "1..5 -o timeouts.sqlite",
       {"compare three timeouts", "comparar tres plazos"}}};
  command.least_words = 0;
  command.most_words = kAnyNumber;
  command.act = run_or_merge;
  return command;
}

}  // namespace netsplit::cli
