#include "sim/clusters/advice/outcomes.hpp"

#include <algorithm>

#include "sim/batch/stored_runs.hpp"

namespace netsplit::advice {
namespace {

constexpr const char *kFirstStart = "first(singleton.starts)", *kLastStart = "last(singleton.starts)";
/// The state that the scenarios of a study forbid beside two clusters.
constexpr std::string_view kTwoSingletons = "double-authority";

std::string began_of(const Trial& trial) { return "began(" + trial.step + ")"; }
std::string ended_of(const Trial& trial) { return "ended(" + trial.step + ")"; }

/// Refines the ending of a run by the size of the cluster, and by the side on which its clients are.
Ending cell_ending(const RunEnding& ending, const Outcome& outcome, bool is_stranded) {
  switch (ending.kind()) {
    case RunEnding::Kind::violation:
      return ending.has_harm(MetricRole::split_cluster) ? Ending::two_clusters : Ending::two_singletons;
    case RunEnding::Kind::stopped: return Ending::all_stop;
    case RunEnding::Kind::bad_state: return Ending::undecided;
    case RunEnding::Kind::data_lost:
    case RunEnding::Kind::degraded:
    case RunEnding::Kind::well: break;
  }
  if (is_stranded) return Ending::cut_off;
  if (2 * outcome.left < outcome.members && ending.killed_members) return Ending::few_left;
  return outcome.left < outcome.members ? Ending::some_left : Ending::all_stay;
}

class OutcomeReader {
 public:
  OutcomeReader(const Study& study, const batch::Prepared& prepared, const batch::Store& store)
      : study_(study), prepared_(prepared), runs_(prepared, store) {}

  Outcome read(std::uint64_t run) {
    run_ = run;
    const Trial& trial = study_.trials[prepared_.configuration_of(run).scenario];
    const CutOff cuts_off = study_.faults[trial.fault].cuts_off;
    RunEnding ending = runs_.ending(run);
    // The advice is about the cluster and its singleton. The register of the fixed splits stands for an
    // application.
    std::erase_if(ending.harms, [&](const RunEnding::Amount& harm) {
      const batch::MeasureMeaning& meaning = ending.entry(harm).meaning;
      return meaning.role != MetricRole::split_cluster && meaning.subject != kTwoSingletons;
    });

    Outcome outcome{.run = run,
                    .left = static_cast<std::size_t>(ending.running_members),
                    .members = trial.members,
                    .has_stopped = ending.ends_in(MetricRole::stopped)};
    const Duration began = time(began_of(trial));
    if (runs_.value(run, ended_of(trial))) outcome.lasted = in_seconds(time(ended_of(trial)) - began);
    if (time(kLastStart) > began && !outcome.has_stopped)
      outcome.failover = in_seconds(time(kLastStart) - began);
    // The time before the first start is no outage.
    const double absent = std::max(0.0, in_seconds(time("no-instance.seconds") - time(kFirstStart)));
    if (study_.faults[trial.fault].kind == FaultKind::restart) {
      outcome.is_in_pods = true;
      outcome.left = outcome.has_stopped ? 0 : outcome.members;
      outcome.ending = cell_ending(ending, outcome, false);
      outcome.outage = absent;
      return outcome;
    }
    // The singleton stayed on the side that was hit, or moved there.
    const bool is_on_hit_side =
        trial.hits_oldest ? !outcome.failover : outcome.failover && outcome.left <= trial.hit;
    const bool is_stranded =
        !outcome.lasted && (cuts_off == CutOff::all || (cuts_off == CutOff::hit && is_on_hit_side));
    outcome.ending = cell_ending(ending, outcome, is_stranded);
    const double repair = in_seconds(study_.times.repair);
    if (outcome.has_stopped) outcome.outage = in_seconds(study_.times.full_restart);
    else if (is_stranded || ending.ends_in(MetricRole::no_holder)) outcome.outage = repair;
    else if (cuts_off == CutOff::nobody || !trial.hits_oldest) outcome.outage = absent;
    else
      outcome.outage = std::min(outcome.failover.value_or(kNever), outcome.lasted.value_or(kNever) + absent);
    if (cuts_off == CutOff::all) outcome.outage = std::max(outcome.outage, outcome.lasted.value_or(repair));
    return outcome;
  }

 private:
  static constexpr double kNever = 1e18;

  Duration time(std::string_view measure) { return Duration{runs_.value(run_, measure).value_or(0)}; }

  const Study& study_;
  const batch::Prepared& prepared_;
  batch::StoredRuns runs_;
  std::uint64_t run_ = 0;
};

}  // namespace

std::vector<std::string> measures_of(const Study& study) {
  std::vector<std::string> measures{kFirstStart, kLastStart};
  for (const Trial& trial : study.trials)
    if (std::ranges::count(measures, began_of(trial)) == 0)
      measures.insert(measures.end(), {began_of(trial), ended_of(trial)});
  return measures;
}

std::vector<std::vector<Outcome>> read_outcomes(const Study& study, const batch::Prepared& prepared,
                                                const batch::Store& store) {
  std::vector<std::vector<Outcome>> outcomes(prepared.configurations.size());
  OutcomeReader reader(study, prepared, store);
  for (const batch::RunFacts& run : store.runs())
    if (run.ending == batch::Row::Ending::finished)
      outcomes[run.id / prepared.plan.seeds.count()].push_back(reader.read(run.id));
  return outcomes;
}

}  // namespace netsplit::advice
