// A batch on a terminal: its progress, and Ctrl-C.

#include <algorithm>
#include <chrono>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/clusters/advice/outcomes.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kBatchMany{
    "this makes {0} runs: {1} {1:configuration|configurations} with {2} seeds each. For fewer, use "
    "--seeds 1..10",
    "son {0} ejecuciones: {1} {1:configuración|configuraciones} con {2} semillas cada una. Para menos, "
    "use --seeds 1..10"};
/// As many as take seconds: whoever has not said how many wants to know.
constexpr std::uint64_t kManyRuns = 500;
constexpr Text kBatchGoesOn{
    "continuing: {0} of {1} {1:run|runs} {0:is|are} already done",
    "continuando: {0} de {1} {1:ejecución|ejecuciones} ya {0:está hecha|están hechas}"};
constexpr Text kBatchFinishing{"finishing the current runs. Press Ctrl-C again to stop at once",
                               "terminando las ejecuciones en curso. Pulse Ctrl-C otra vez para parar ya"};
constexpr Text kBatchLost{"interrupted after {0} of {1} {1:run|runs}",
                          "interrumpido tras {0} de {1} {1:ejecución|ejecuciones}"};
constexpr Text kBatchInterrupted{
    "interrupted: {0} of {1} {1:run|runs} {0:is|are} saved in {2}. To continue, repeat the command",
    "interrumpido: {0} de {1} {1:ejecución|ejecuciones} {0:está guardada|están guardadas} en {2}. Para "
    "continuar, repita la orden"};
constexpr Text kBatchWithoutRow{
    "{0} of {1} {1:run|runs} {0:has|have} no result, because memory ran out or the process was killed, "
    "even when {0:it|each} ran alone. To try {0:it|them} again, repeat the command",
    "{0} de {1} {1:ejecución|ejecuciones} no {0:tiene|tienen} resultado, porque se agotó la memoria o "
    "el sistema mató el proceso, incluso al ejecutarse por separado. Para volver a "
    "{0:intentarla|intentarlas}, repita la orden"};
constexpr Text kBatchDoneBefore{
    "{0:The run was|All {0} runs were} already done. {1} came out as expected.\n",
    "{0:La ejecución ya estaba hecha|Las {0} ejecuciones ya estaban hechas}. Según lo previsto: {1}.\n"};
constexpr Text kBatchNothing{
    "This part has no runs, because the plan has fewer runs than parts.\n",
    "Esta parte no tiene ejecuciones, porque el plan tiene menos ejecuciones que partes.\n"};
constexpr Text kBatchDone{
    "{0} {0:run|runs} in {1} on {2}, {3} per second. {4} came out as expected.\n",
    "{0} {0:ejecución|ejecuciones} en {1} con {2}, {3} por segundo. Según lo previsto: {4}.\n"};

Progressed progressed(const batch::Progress& progress) {
  return {progress.done(), progress.total, progress.made};
}

}  // namespace

BatchEnd run_with_progress(const batch::Prepared& prepared, const Registry& registry, batch::Store& store,
                           const Arguments& arguments, const Terminal& terminal, const std::string& path) {
  BatchEnd end;
  end.jobs = jobs_of(arguments);
  const bool quiet = arguments.has("--quiet");
  if (const std::uint64_t runs = prepared.rows(); !quiet && runs >= kManyRuns &&
                                                  prepared.plan.study.is_null() &&
                                                  !arguments.has("--seeds") && !arguments.has("--plan"))
    complain(terminal, format(terminal.language, kBatchMany, count_text(static_cast<std::int64_t>(runs)),
                              count_text(static_cast<std::int64_t>(prepared.configurations.size())),
                              count_text(static_cast<std::int64_t>(prepared.plan.seeds.count()))));
  const Interrupts interrupts;
  ProgressBar bar(terminal, quiet);
  bool told = false, finishing = false;
  batch::RunnerOptions options;
  options.jobs = end.jobs;
  options.seconds = wall_seconds;
  options.go_on = [&](const batch::Progress& progress) {
    if (!told && progress.before > 0 && !quiet)
      complain(terminal,
               format(terminal.language, kBatchGoesOn, count_text(static_cast<std::int64_t>(progress.before)),
                      count_text(static_cast<std::int64_t>(progress.total))));
    told = true;
    if (Interrupts::signal() == 0) return bar.show(progressed(progress)), true;
    if (!finishing && !quiet) {
      bar.clear();
      complain(terminal, kBatchFinishing.in(terminal.language));
    }
    finishing = true;
    return false;
  };
  end.progress = batch::run_batch(prepared, registry, store, options);
  end.seconds = bar.seconds();
  bar.clear();
  tell_without_row(end.progress, terminal);
  if (!path.empty() && !store.part() && end.progress.done() > end.progress.before)
    advice::store_outcomes(prepared, store);
  if (end.progress.done() + end.progress.without_row < end.progress.total) {
    end.signal = Interrupts::signal();
    const auto done = count_text(static_cast<std::int64_t>(end.progress.done()));
    const auto total = count_text(static_cast<std::int64_t>(end.progress.total));
    complain(terminal, path.empty()
                           ? format(terminal.language, kBatchLost, done, total)
                           : format(terminal.language, kBatchInterrupted, done, total, printable(path)));
  }
  return end;
}

void tell_without_row(const batch::Progress& progress, const Terminal& terminal) {
  if (progress.without_row == 0) return;
  complain(terminal, format(terminal.language, kBatchWithoutRow,
                            count_text(static_cast<std::int64_t>(progress.without_row)),
                            count_text(static_cast<std::int64_t>(progress.total))));
}

std::string closing_lines(const BatchEnd& end, std::uint64_t as_stated, const Terminal& terminal) {
  const Language language = terminal.language;
  const auto count = [](std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); };
  if (end.progress.total == 0) return std::string(kBatchNothing.in(language));
  if (end.progress.done() == 0) return {};
  if (end.progress.made == 0)
    return format(language, kBatchDoneBefore, count(end.progress.done()), count(as_stated));
  const std::string cores = format(language, sentence::cores, end.jobs);
  const double rate = static_cast<double>(end.progress.made) / std::max(end.seconds, 1e-3);
  const auto took = std::chrono::milliseconds{static_cast<std::int64_t>(end.seconds * 1e3)};
  return format(language, kBatchDone, count(end.progress.made), duration_text(took, language), cores,
                number_text(rate, 3, language), count(as_stated));
}

bool run_trial(const batch::Prepared& trial, const Registry& registry, batch::Store& store,
               const Arguments& arguments, const Terminal& terminal) {
  constexpr Text kTestingAssumptions{"testing an assumed parameter: {0} of {1} runs",
                                     "probando un parámetro supuesto: {0} de {1} ejecuciones"};
  const Interrupts interrupts;
  ProgressBar bar(terminal, arguments.has("--quiet"));
  const auto go_on = [&](const batch::Progress& progress) {
    bar.show_line(format(terminal.language, kTestingAssumptions, progress.done(), progress.total));
    return Interrupts::signal() == 0;
  };
  const batch::Progress made =
      batch::run_batch(trial, registry, store, {.jobs = jobs_of(arguments), .seconds = {}, .go_on = go_on});
  return made.done() == trial.rows() && made.broken == 0;
}

}  // namespace netsplit::cli
