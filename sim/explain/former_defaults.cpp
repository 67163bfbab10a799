#include "sim/explain/former_defaults.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <exception>
#include <map>

#include "sim/base/say.hpp"
#include "sim/explain/reruns.hpp"
#include "sim/explain/watched_run.hpp"
#include "sim/run/changed_results.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kWithFormerDefault{
    "If you wrote this file for netsplit {3}, note that {2:a default has|defaults have} changed. {5} With the former {2:value|values}, {0:expectation {1} is|expectations {1} are} as expected: --set {4}. For a newer file, this is not the cause.",
    "Si escribió este archivo para netsplit {3}, tenga en cuenta que {2:ha cambiado un valor|han cambiado valores} por defecto. {5} Con {2:el valor anterior|los valores anteriores}, "
    "{0:la expectativa {1} da|las expectativas {1} dan} el resultado previsto: --set {4}. Si el archivo es posterior, esta no es la causa."};

/// Plays each set of settings at most once.
class RunsWithSettings {
 public:
  RunsWithSettings(const Simulation& original, const ScenarioFile& file, const Overrides& overrides,
                   const KeepGoing& keep_going)
      : original_(original), file_(file), overrides_(overrides), keep_going_(keep_going) {}

  /// False also if the run could not be finished.
  bool is_as_stated(std::size_t expectation, const std::vector<std::string>& sets) {
    const auto [known, is_new] = judged_.try_emplace(sets);
    if (is_new) known->second = play(sets);
    return expectation < known->second.size() && known->second[expectation].as_stated;
  }

 private:
  std::vector<Judgement> play(const std::vector<std::string>& sets) {
    if (spent_ + original_.counters().events > kMostEventsBesides) return {};
    Overrides changed = overrides_;
    changed.sets.insert(changed.sets.end(), sets.begin(), sets.end());
    Problems ignored;
    const auto blueprint = file_.blueprint(registry_with(original_.blueprint().scenario.programs), changed,
                                           original_.blueprint().limits, ignored);
    if (!blueprint) return {};
    try {
      WatchedRun run(blueprint, false, {.rows = 0});
      const Simulation& other = run.simulation();
      run.play([&] {
        return spent_ + other.counters().events <= kMostEventsBesides &&
               (!keep_going_ || keep_going_({true, run.share()}));
      });
      spent_ += other.counters().events;
      if (other.state() != Simulation::State::finished) return {};
      return {other.judge().judgements().begin(), other.judge().judgements().end()};
    } catch (const std::exception&) {
      // A user's protocol may fail with these settings. The original run is still valid.
      return {};
    }
  }

  const Simulation& original_;
  const ScenarioFile& file_;
  const Overrides& overrides_;
  const KeepGoing& keep_going_;
  std::uint64_t spent_ = 0;
  std::map<std::vector<std::string>, std::vector<Judgement>> judged_;
};

/// Tries the defaults of each release that the file can be written for, the newest first.
std::vector<ChangedResult> changes_behind(std::size_t expectation, const Scenario& scenario,
                                          RunsWithSettings& runs) {
  const auto oldest = static_cast<int>(oldest_release_for(scenario));
  for (auto release = static_cast<int>(Release::current); release-- > oldest;) {
    auto changes = proven_changes(
        changes_since(static_cast<Release>(release), scenario), scenario,
        [&](const std::vector<std::string>& sets) { return runs.is_as_stated(expectation, sets); });
    if (!changes.empty()) return changes;
  }
  return {};
}

}  // namespace

std::vector<FormerDefault> former_defaults(const Simulation& simulation, std::size_t stated,
                                           const ScenarioFile& file, const Overrides& overrides,
                                           const KeepGoing& keep_going) {
  if (simulation.state() != Simulation::State::finished) return {};
  const Scenario& scenario = simulation.blueprint().scenario;
  RunsWithSettings runs(simulation, file, overrides, keep_going);
  struct Cure {
    std::vector<ChangedResult> changes;
    std::vector<std::size_t> numbers;
  };
  std::map<std::vector<std::string>, Cure> cures;
  for (std::size_t e = 0; e < stated; ++e) {
    if (simulation.judge().judgements()[e].as_stated) continue;
    const std::vector<ChangedResult> changes = changes_behind(e, scenario, runs);
    if (changes.empty()) continue;
    Cure& cure = cures[undoing_settings(changes, scenario)];
    cure.changes = changes;
    cure.numbers.push_back(e + 1);
  }
  std::vector<FormerDefault> found;
  for (const auto& [sets, cure] : cures) {
    UserText changed;
    Release release = Release::current;
    for (const ChangedResult& change : cure.changes) {
      changed = joined(changed, " ", say(change.says));
      release = std::min(release, change.until);
    }
    found.push_back(
        {cure.numbers.front() - 1,
         say(kWithFormerDefault, cure.numbers.size(), fmt::format("{}", fmt::join(cure.numbers, ", ")),
             sets.size(), release_name(release), fmt::format("{}", fmt::join(sets, " --set ")), changed)});
  }
  return found;
}

}  // namespace netsplit
