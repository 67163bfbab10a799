#include "sim/cli/check/verify_results.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/replay.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/check/verify_versions.hpp"
#include "sim/cli/shell/progress_bar.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kRecheckOk{"ok", "bien"}, kRecheckFailed{"FAILED", "FALLA"};
constexpr Text kRecheckNoRuns{"this file contains no runs", "este archivo no contiene ejecuciones"};
constexpr Text kRecheckSame{"{0}  {1}: {2} of {3} {3:fingerprint|fingerprints} {2:is|are} the same\n",
                            "{0}  {1}: {2} de {3} {3:huella|huellas} {2:es igual|son iguales}\n"};
constexpr Text kRecheckBroken{"  {0} of the runs crashed. To count them: ./netsplit compare {1}\n",
                              "  {0} de las ejecuciones abortaron. Para contarlas: ./netsplit compare {1}\n"};
constexpr Text kRecheckOther{"  differs: {}\n", "  distinta: {}\n"};
constexpr Text kRecheckMore{"  … and {} more\n", "  … y {} más\n"};

constexpr std::size_t kRecheckShown = 5;

/// Takes the place of a file for run_batch(): what it is given is compared with what was stored.
class Recheck final : public batch::Store {
 public:
  Recheck(const batch::Prepared& prepared, std::vector<batch::RunFacts> stored)
      : Store("", prepared), rows_(prepared.rows()), stored_(std::move(stored)) {}

  std::vector<bool> done() const override {
    std::vector<bool> done(static_cast<std::size_t>(rows_), true);
    for (const batch::RunFacts& run : stored_) done[static_cast<std::size_t>(run.id)] = false;
    return done;
  }

  void write(std::span<const batch::Row> rows) override {
    for (const batch::Row& row : rows) {
      const auto before = [](const batch::RunFacts& run, std::uint64_t id) { return run.id < id; };
      const auto then = std::lower_bound(stored_.begin(), stored_.end(), row.id, before);
      const bool same =
          row.ending == then->ending && (!batch::tells(row.ending) || row.fingerprint == then->fingerprint);
      if (same) ++same_;
      else others_.push_back(row.id);
    }
  }

  std::uint64_t same() const { return same_; }
  /// Rows of the plan.
  std::vector<std::uint64_t> others() const {
    std::vector<std::uint64_t> sorted = others_;
    std::sort(sorted.begin(), sorted.end());
    return sorted;
  }

 private:
  std::uint64_t rows_;
  std::vector<batch::RunFacts> stored_;
  std::uint64_t same_ = 0;
  std::vector<std::uint64_t> others_;
};

/// Runs again what is there, until Ctrl-C.
batch::Progress run_again(const batch::Prepared& prepared, const Registry& registry, std::uint64_t runs,
                          Recheck& recheck, const Arguments& arguments, const Terminal& terminal) {
  ProgressBar bar(terminal, arguments.has("--quiet"));
  batch::RunnerOptions options;
  options.jobs = jobs_of(arguments);
  options.seconds = wall_seconds;
  options.go_on = [&](const batch::Progress& progress) {
    bar.show({progress.made, runs, progress.made});
    return Interrupts::signal() == 0;
  };
  return batch::run_batch(prepared, registry, recheck, options);
}

}  // namespace

int verify_results(const Arguments& arguments, const Terminal& terminal) {
  const std::string& path = arguments.words()[0];
  check_stands_alone(arguments, "--set");
  const Registry registry = registry_with(terminal.programs);
  Problems problems;
  batch::Plan plan = batch::stored_plan(path);
  for (const std::string& set : arguments.values("--set")) plan.sets.push_back(set);
  const auto prepared = batch::prepare(plan, registry, problems);
  if (!prepared || problems.has_errors()) throw BadInput(std::move(problems));
  if (const Problems changed = batch::check_programs(plan, terminal.programs); !changed.empty())
    complain(terminal, changed);
  std::vector<batch::RunFacts> stored;
  FileWriter writer;
  {
    const batch::Prepared then = batch::stored_batch(path, registry);
    const batch::Store store(path, then, {.read_only = true});
    stored = store.runs();
    writer = {store.version(), store.commit()};
  }
  if (stored.empty()) throw BadInput(printable(path), say(kRecheckNoRuns));

  const Interrupts interrupts;
  const std::uint64_t runs = stored.size();
  const auto broken = static_cast<std::uint64_t>(std::count_if(
      stored.begin(), stored.end(), [](const batch::RunFacts& run) { return !batch::tells(run.ending); }));
  Recheck recheck(*prepared, stored);
  const batch::Progress progress = run_again(*prepared, registry, runs, recheck, arguments, terminal);

  const Language language = terminal.language;
  const auto count = [](std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); };
  const std::vector<std::uint64_t> others = recheck.others();
  std::string text = format(language, kRecheckSame, others.empty() ? kRecheckOk : kRecheckFailed,
                            printable(path), count(recheck.same()), count(recheck.same() + others.size()));
  text += other_build_line(writer, language);
  if (broken > 0) text += format(language, kRecheckBroken, count(broken), printable(path));
  for (std::size_t i = 0; i < std::min(others.size(), kRecheckShown); ++i)
    text += format(language, kRecheckOther, batch::replay_line(terminal.program, *prepared, others[i]));
  if (others.size() > kRecheckShown)
    text += format(language, kRecheckMore, count(others.size() - kRecheckShown));
  if (!others.empty()) text += changes_line(writer, language);
  print(terminal, text);
  tell_without_row(progress, terminal);
  if (Interrupts::signal() != 0) return exit_code::interrupted(Interrupts::signal());
  if (others.empty() && progress.without_row != 0) return exit_code::bad_input;
  return others.empty() ? exit_code::as_stated : exit_code::not_as_stated;
}

}  // namespace netsplit::cli
