#include "sim/cli/batch/batch_flags.hpp"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <limits>

#include "sim/base/comma_list.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/columns.hpp"
#include "sim/batch/replay.hpp"
#include "sim/batch/table_words.hpp"
#include "sim/cli/batch/batch_part.hpp"
#include "sim/cli/batch/members_flags.hpp"
#include "sim/cli/cluster/config_flags.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/clusters/config/system_keys.hpp"
#include "sim/run/process/usable_cores.hpp"
#include "sim/run/version.hpp"
#include "sim/scenario/reader.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kBatchOneSeed{"this is only seed {0}. For {0} seeds write 1..{0}",
                             "esto es solo la semilla {0}. Para {0} semillas escriba 1..{0}"};
constexpr Text kBatchOverHint{"write --over NAME=VALUES", "escriba --over NOMBRE=VALORES"};
constexpr Text kBatchOverNoValues{"the values are missing", "faltan los valores"};
constexpr Text kBatchOverComma{"{0},{1} can be one value or two", "{0},{1} puede ser un valor o dos"};
constexpr Text kBatchOverCommaHint{
    "for one value, write {0}.{1}. For two, give each its unit",
    "para un solo valor, escriba {0}.{1}. Para dos, ponga a cada uno su unidad"};
constexpr Text kBatchOnlyAlone{
    "a results file has its own plan, and takes no other files or settings",
    "un archivo de resultados tiene su propio plan, y no admite otros archivos ni ajustes"};
constexpr Text kBatchRunByOther{
    "netsplit {0} ran this plan. With {1} the results may differ",
    "este plan lo ejecutó netsplit {0}. Con {1} los resultados pueden ser distintos"};
constexpr Text kBatchMadeByOther{"these results come from netsplit {0}, but this is {1}",
                                 "estos resultados son de netsplit {0}, pero este es {1}"};
constexpr Text kBatchOtherBuild{
    "another build of this program began these results, so its runs may differ",
    "estos resultados los empezó otra compilación del programa, así que sus ejecuciones pueden ser "
    "distintas"};
constexpr Text kBatchMadeByOtherHint{"to run everything again, use --force",
                                     "para ejecutarlo todo de nuevo, use --force"};
constexpr Text kBatchJobsRange{"write 1 to {}", "escriba de 1 a {}"};

/// What Slurm has allotted to the job, which it need not be bound to.
unsigned cores_of_job(unsigned cores) {
  // Without --cpus-per-task only the second one is set.
  for (const char* name : {"SLURM_CPUS_PER_TASK", "SLURM_CPUS_ON_NODE"}) {
    const char* const value = std::getenv(name);
    if (value == nullptr) continue;
    const auto allotted = static_cast<unsigned>(std::strtoul(value, nullptr, 10));
    return allotted == 0 ? cores : std::min(cores, allotted);
  }
  return cores;
}

/// Refuses "1,5%": a whole number without a unit before one with a unit. A longer list may begin with 0.
void refuse_decimal_comma(const std::string& where, const std::vector<std::string>& values,
                          Problems& problems) {
  const auto is_whole = [](const std::string& value) {
    return value.find_first_not_of("0123456789") == std::string::npos;
  };
  for (std::size_t i = 0; i + 1 < values.size(); ++i) {
    const auto next = batch::number_of(values[i + 1]);
    if (!is_whole(values[i]) || !next || next->unit == Unit::none) continue;
    if (i == 0 && values[i] == "0" && values.size() > 2) continue;
    return problems.add({where,
                         {},
                         "",
                         say(kBatchOverComma, values[i], values[i + 1]),
                         say(kBatchOverCommaHint, values[i], values[i + 1])});
  }
}

/// NAME=VALUES, as --over has it.
void read_over(const std::string& text, batch::Plan& plan, Problems& problems) {
  const auto equals = text.find('=');
  Problem problem;
  problem.file = "--over " + text;
  problem.hint = say(kBatchOverHint);
  if (equals == std::string::npos) {
    problem.message = say(kBatchOverNoValues);
    return problems.add(std::move(problem));
  }
  const std::string name = text.substr(0, equals);
  auto values = batch::read_values(std::string_view(text).substr(equals + 1), "--over " + name, problems);
  if (!values) return;
  refuse_decimal_comma("--over " + name, *values, problems);
  plan.axes.push_back({name, std::move(*values)});
}

void warn(const Terminal& terminal, const std::string& file, UserText message, UserText hint = {}) {
  Problem problem;
  problem.file = printable(file);
  problem.message = std::move(message);
  problem.hint = std::move(hint);
  problem.severity = Severity::warning;
  Problems problems;
  problems.add(std::move(problem));
  complain(terminal, problems);
}

/// Takes over the problems that a flag throws one at a time: all errors are said at once.
template <class Read>
void collect(Problems& problems, Read read) {
  try {
    read();
  } catch (const BadInput& error) {
    problems.add(error.problems());
  }
}

void read_plan_file(const std::string& path, batch::Plan& plan, std::vector<std::string>& paths,
                    Problems& problems) {
  const auto tree = read_json_file(path, problems);
  if (tree && !problems.has_errors()) batch::read_plan(*tree, path, plan, paths, problems);
}

void read_flags(const Arguments& arguments, batch::Plan& plan, Problems& problems) {
  for (const std::string& over : arguments.values("--over"))
    read_over(with_parameter_name(over), plan, problems);
  if (const auto strategies = arguments.value("--strategies"))
    read_over(std::string(batch::kStrategiesAxis) + "=" + *strategies, plan, problems);
  if (const auto seeds = arguments.value("--seeds"))
    if (const auto range = batch::read_seeds(*seeds, "--seeds", problems)) {
      plan.seeds = *range;
      // Whoever wants so many of them types this first.
      if (range->count() == 1 && range->first > 1 && seeds->find('.') == std::string::npos)
        problems.add({"--seeds", {}, "", say(kBatchOneSeed, range->first), {}, Severity::warning});
    }
  for (const std::string& set : arguments.values("--set")) plan.sets.push_back(with_parameter_name(set));
  if (arguments.has("--variant")) plan.variants = arguments.values("--variant");
  for (std::string& variant : plan.variants)
    if (variant == "base") variant.clear();
  if (arguments.has("--max-events")) collect(problems, [&] { plan.limits = limits_of(arguments); });
}

/// Adds a hint if a value of --set is wrong, and looks like a list.
void suggest_over(const Arguments& arguments, Problems& problems) {
  constexpr Text kUseOver{"--set takes one value. To compare several, write --over {}",
                          "--set admite un solo valor. Para comparar varios, escriba --over {}"};
  for (const std::string& set : arguments.values("--set"))
    if (split_at_commas(set).size() > 1 &&
        std::ranges::count(problems.sorted(), "--set " + set, &Problem::file) > 0)
      problems.add({"--set", {}, "", say(kUseOver, printable(set)), {}});
}

std::optional<batch::PlannedScenario> read_scenario_text(const std::string& path, Problems& problems) {
  std::optional<Json> split;
  collect(problems, [&] { split = advice::named_scenario(path); });
  if (split) return batch::PlannedScenario{path, to_pretty_json(*split) + "\n"};
  return batch::read_planned(path, problems);
}

void read_files(const Arguments& arguments, std::vector<std::string> words, batch::Plan& plan,
                Problems& problems) {
  words.insert(words.end(), arguments.words().begin(), arguments.words().end());
  std::vector<std::string> paths;
  collect(problems, [&] { paths = scenario_files(words); });
  if (paths.empty() && !problems.has_errors())
    problems.add({"batch", {}, {}, say(sentence::argument_missing), say(sentence::argument_usage, "FILES…")});
  for (const std::string& path : paths)
    if (auto planned = read_scenario_text(path, problems)) plan.scenarios.push_back(std::move(*planned));
}

/// Applies the scenario's own defaults where the command line chooses nothing else.
void take_defaults(const Arguments& arguments, const Registry& registry, batch::Plan& plan) {
  const ComparisonSpec spec = own_comparison(plan, registry);
  const bool chooses_rows =
      arguments.has("--variant") || arguments.has("--over") || arguments.has("--strategies");
  if (!chooses_rows && !spec.variants.empty()) plan.variants = spec.variants;
  if (!arguments.has("--seeds") && spec.seeds != 0) plan.seeds = {1, spec.seeds};
  for (const auto& [key, heading] : spec.columns)
    if (!batch::is_column_of_verdicts(key)) plan.measures.push_back(key);
}

}  // namespace

ComparisonSpec own_comparison(const batch::Plan& plan, const Registry& registry) {
  if (plan.scenarios.size() != 1) return {};
  // Preparing the plan reports what is wrong with the file.
  Problems ignored;
  const auto tree = batch::read_planned_tree(plan, plan.scenarios[0], ignored);
  if (!tree || tree->find("compare") == nullptr) return {};
  const auto scenario = read_scenario(*tree, plan.scenarios[0].path, registry, {}, ignored);
  return scenario ? scenario->comparison : ComparisonSpec{};
}

std::vector<Flag> plan_flags() {
  const std::vector<Flag> runs = {
      {"--over",
       "",
       "NAME=VALUES",
       {"vary a setting (repeatable). NAME is the same as for --set. VALUES is a list (5s,10s), a range "
        "(1s..5s step 1s), or all for every alternative",
        "varía un ajuste (se puede repetir). NAME es como en --set. VALUES es una lista (5s,10s), un "
        "rango (1s..5s step 1s) o all para todas las alternativas"},
       true},
      {"--strategies",
       "",
       "LIST",
       {"vary split-brain.strategy: a list, or all", "varía split-brain.strategy: una lista, o all"}},
      {"--seeds",
       "",
       "A..B",
       {"run with these seeds. Default: 1..100", "usa estas semillas. Por defecto, 1..100"}},
      {"--set",
       "",
       "NAME=VALUE",
       {"change a setting for all runs, as in run (repeatable)",
        "cambia un ajuste en todas las ejecuciones, como en run (se puede repetir)"},
       true},
      {"--variant",
       "",
       "NAME",
       {"run this variant instead of the base (repeatable; base is the base)",
        "ejecuta esta variante en vez de la base (se puede repetir; base es la base)"},
       true},
      {"--plan",
       "",
       "FILE",
       {"read a plan in JSON, to which the flags add", "lee un plan en JSON, al que se suman las opciones"}},
      {"--max-events",
       "",
       "N",
       {"stop each run after N events. Default: 500 000 000",
        "para cada ejecución tras N eventos. Por defecto, 500 000 000"}}};
  const std::vector<Flag> store = {
      {"--output",
       "-o",
       "FILE",
       {"write the results to this SQLite file. If it exists, the batch continues",
        "escribe los resultados en este archivo SQLite. Si existe, el lote continúa"}},
      {"--force",
       "",
       "",
       {"begin the results file again, and replace files that netsplit did not write",
        "empieza de nuevo el archivo de resultados y sustituye archivos que no escribió netsplit"}},
      {"--renew",
       "",
       "",
       {"replace the results file only if it is from another plan or another version",
        "reemplaza el archivo de resultados solo si es de otro plan o de otra versión"}}};
  const std::vector<Flag> others = {{"--jobs",
                                     "-j",
                                     "N",
                                     {"run N processes at a time. Default: one per available core",
                                      "ejecuta N procesos a la vez. Por defecto, uno por núcleo disponible"}},
                                    {"--quiet", "-q", "", {"show no progress", "no muestra el progreso"}}};
  std::vector<Flag> flags;
  for (const std::vector<Flag>& part :
       {under_heading(FlagGroup::batch, runs), under_heading(FlagGroup::store, store),
        under_heading(FlagGroup::settings, config_flags()), others})
    flags.insert(flags.end(), part.begin(), part.end());
  return flags;
}

std::string again_command(const Arguments& arguments, const Terminal& terminal, const std::string& path,
                          std::string_view verb) {
  std::string line = fmt::format("{} {}", terminal.program, verb);
  const auto add = [&](std::initializer_list<std::string_view> flags) {
    for (const std::string_view flag : flags)
      for (const std::string& value : arguments.values(flag))
        line += fmt::format(" {} {}", flag, shell_word(value));
  };
  if (path.empty()) {
    for (const std::string& word : arguments.words()) line += " " + shell_file(word);
    add({"--members"});
    for (const auto& [field, value] :
         typed_fields(arguments, config::Field::nodes, advice::kLastScenarioField))
      line += fmt::format(" --{}{}", key_of(field), value.empty() ? "" : " " + shell_word(value));
    if (arguments.has("--exhaustive")) line += " --exhaustive";
    add({"--splits", "--over", "--strategies", "--seeds", "--set", "--variant", "--plan", "--max-events",
         "--config", "--product"});
  } else {
    line += " " + shell_file(path);
  }
  add({"--rates", "--columns", "--cell", "--minimize", "--lang"});
  if (arguments.has("--lease")) line += " --lease";
  // --x needs the folder of its picture.
  if (arguments.has("--x")) add({"--x", "--out"});
  return line;
}

std::optional<std::string> results_word(const Arguments& arguments) {
  for (const std::string& word : arguments.words())
    if (batch::is_results_file(word)) {
      if (arguments.words().size() == 1) return word;
      throw BadInput(printable(word), say(kBatchOnlyAlone));
    }
  return {};
}

void check_stands_alone(const Arguments& arguments, std::string_view allowed) {
  for (const std::string_view flag : {"--over", "--strategies", "--seeds", "--seed", "--set", "--variant",
                                      "--plan", "--max-events", "--config"})
    if (flag != allowed && arguments.has(flag)) throw BadInput(std::string(flag), say(kBatchOnlyAlone));
}

std::optional<batch::SeedRange> seeds_of(const Arguments& arguments) {
  const auto text = arguments.value("--seeds");
  if (!text) return {};
  Problems problems;
  const auto seeds = batch::read_seeds(*text, "--seeds", problems);
  if (!seeds) throw BadInput(std::move(problems));
  return seeds;
}

unsigned jobs_of(const Arguments& arguments) {
  constexpr std::uint64_t kMostJobs = 1024;
  const auto text = arguments.value("--jobs");
  if (!text) return cores_of_job(usable_cores());
  const std::uint64_t jobs = whole_number("--jobs", *text, kMostJobs);
  if (jobs == 0) throw BadInput("--jobs", say(kBatchJobsRange, kMostJobs));
  return static_cast<unsigned>(jobs);
}

batch::Prepared prepared_of(const Arguments& arguments, const Registry& registry, const Terminal& terminal,
                            const std::vector<std::string>& measures,
                            const std::optional<MembersPlan>& members, const std::string& folder) {
  Problems problems;
  batch::Plan plan;
  if (const auto results = results_word(arguments)) {
    check_stands_alone(arguments);
    plan = batch::stored_plan(*results);
    if (arguments.has("--output") && plan.version != version())
      warn(terminal, *results, say(kBatchRunByOther, printable(plan.version), version()));
  } else {
    std::vector<std::string> paths;
    if (const auto file = arguments.value("--plan")) read_plan_file(*file, plan, paths, problems);
    read_flags(arguments, plan, problems);
    if (members && !paths.empty()) problems.add({"--members", {}, {}, say(sentence::members_with_files), {}});
    if (members) add_members(*members, arguments, folder, plan);
    else read_files(arguments, std::move(paths), plan, problems);
    if (!members && !arguments.has("--plan")) take_defaults(arguments, registry, plan);
    if (!plan.scenarios.empty()) add_config(arguments, terminal, members, plan);
    plan.measures.insert(plan.measures.end(), measures.begin(), measures.end());
  }
  if (const auto output = arguments.value("--output"))
    collect(problems, [&] { check_output_path(arguments, "--output", *output, FileKind::results); });
  if (!problems.has_errors()) revise_study(arguments, plan);
  collect(problems, [&] { jobs_of(arguments); });
  if (arguments.has("--part")) collect(problems, [&] { part_of(arguments); });
  if (plan.scenarios.empty() && problems.has_errors()) throw BadInput(std::move(problems));
  // Look into the files even if the flags are wrong: all problems are told at once.
  auto prepared = batch::prepare(std::move(plan), registry, problems);
  if (!prepared) suggest_over(arguments, problems);
  if (!prepared || problems.has_errors()) throw BadInput(std::move(problems));
  if (!problems.empty()) complain(terminal, problems);
  return std::move(*prepared);
}

std::unique_ptr<batch::Store> open_store(const std::string& path, const batch::Prepared& prepared,
                                         const Arguments& arguments, const Terminal& terminal,
                                         bool read_only) {
  batch::StoreOptions options;
  options.read_only = read_only;
  options.force = arguments.has("--force") && !read_only;
  options.renew = arguments.has("--renew") && !read_only;
  if (!read_only) options.part = part_of(arguments);
  options.seconds = wall_seconds;
  options.replay = [&prepared, terminal](std::uint64_t row) {
    return batch::replay_line(terminal.program, prepared, row);
  };
  auto store = std::make_unique<batch::Store>(path, prepared, std::move(options));
  const Problems of_programs = batch::check_programs(prepared.plan, terminal.programs);
  for (const Problem& problem : of_programs.sorted())
    warn(terminal, problem.file, problem.message, problem.hint);
  if (!read_only && store->version() != version())
    warn(terminal, path, say(kBatchMadeByOther, printable(store->version()), version()),
         say(kBatchMadeByOtherHint));
  else if (!read_only && !store->commit().empty() && store->commit() != commit())
    warn(terminal, path, say(kBatchOtherBuild), say(kBatchMadeByOtherHint));
  return store;
}

int code_of(const BatchEnd& end, const batch::Store& store) {
  if (end.signal != 0) return exit_code::interrupted(end.signal);
  int code = end.progress.without_row != 0 ? exit_code::bad_input : exit_code::as_stated;
  for (const batch::RunFacts& run : store.runs()) {
    if (run.ending == batch::Row::Ending::check_failed) return exit_code::check_failed;
    if (run.ending == batch::Row::Ending::not_made) code = exit_code::bad_input;
  }
  return code;
}

std::string filled_line(const batch::Prepared& prepared, const Terminal& terminal) {
  const std::string text = batch::filled_text(prepared, terminal.language);
  return text.empty() ? "" : text + "\n";
}

}  // namespace netsplit::cli
