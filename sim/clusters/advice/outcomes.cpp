#include "sim/clusters/advice/outcomes.hpp"

#include <algorithm>
#include <map>

namespace netsplit::advice {
namespace {

constexpr const char *kFirstStart = "first(singleton.starts)", *kLastStart = "last(singleton.starts)";

std::string began_of(const Trial& trial) { return "began(" + trial.step + ")"; }
std::string ended_of(const Trial& trial) { return "ended(" + trial.step + ")"; }

class OutcomeReader {
 public:
  OutcomeReader(const Study& study, const batch::Prepared& prepared, const batch::Store& store)
      : study_(study), prepared_(prepared), store_(store) {}

  Outcome read(std::uint64_t run) {
    run_ = run;
    const Trial& trial = study_.trials[prepared_.configuration_of(run).scenario];
    const CutOff cuts_off = study_.faults[trial.fault].cuts_off;
    Outcome outcome{.run = run, .members = trial.members, .has_stopped = is("nobody-serves")};
    for (const batch::MeasureEntry& entry : prepared_.measures)
      if (entry.name.starts_with("up(member") || entry.name == "up(newcomer)")
        outcome.left += static_cast<std::size_t>(value(entry.name).value_or(0));
    const Duration began = time(began_of(trial));
    if (value(ended_of(trial))) outcome.lasted = in_seconds(time(ended_of(trial)) - began);
    if (time(kLastStart) > began && !outcome.has_stopped)
      outcome.failover = in_seconds(time(kLastStart) - began);
    // The time before the first start is no outage.
    const double absent = std::max(0.0, in_seconds(time("no-instance.seconds") - time(kFirstStart)));
    if (study_.faults[trial.fault].kind == FaultKind::restart) {
      outcome.is_in_pods = true;
      outcome.left = outcome.has_stopped ? 0 : outcome.members;
      outcome.ending = ending_of(outcome, false);
      outcome.outage = absent;
      return outcome;
    }
    // The singleton stayed on the side that was hit, or moved there.
    const bool is_on_hit_side =
        trial.hits_oldest ? !outcome.failover : outcome.failover && outcome.left <= trial.hit;
    const bool is_stranded =
        !outcome.lasted && (cuts_off == CutOff::all || (cuts_off == CutOff::hit && is_on_hit_side));
    outcome.ending = ending_of(outcome, is_stranded);
    const double repair = in_seconds(study_.times.repair);
    if (outcome.has_stopped) outcome.outage = in_seconds(study_.times.full_restart);
    else if (is_stranded || is("no-instance")) outcome.outage = repair;
    else if (cuts_off == CutOff::nobody || !trial.hits_oldest) outcome.outage = absent;
    else
      outcome.outage = std::min(outcome.failover.value_or(kNever), outcome.lasted.value_or(kNever) + absent);
    if (cuts_off == CutOff::all) outcome.outage = std::max(outcome.outage, outcome.lasted.value_or(repair));
    return outcome;
  }

 private:
  static constexpr double kNever = 1e18;

  Ending ending_of(const Outcome& outcome, bool is_stranded) {
    if (is("two-clusters.seconds")) return Ending::two_clusters;
    if (is("double-authority.seconds")) return Ending::two_singletons;
    if (outcome.has_stopped) return Ending::all_stop;
    if (is("blocked") || is("no-instance")) return Ending::undecided;
    if (is_stranded) return Ending::cut_off;
    if (2 * outcome.left < outcome.members && is("members.killed")) return Ending::few_left;
    return outcome.left < outcome.members ? Ending::some_left : Ending::all_stay;
  }

  std::optional<double> value(const std::string& measure) {
    const auto [known, is_new] = values_.try_emplace(measure);
    if (is_new && prepared_.measure_by_name.contains(measure)) known->second = store_.measured(measure);
    const auto found = std::ranges::lower_bound(known->second, run_, {}, &batch::StoredValue::run);
    return found != known->second.end() && found->run == run_ ? found->value : std::nullopt;
  }
  bool is(const std::string& measure) { return value(measure).value_or(0) != 0; }
  Duration time(const std::string& measure) {
    return Duration{static_cast<std::int64_t>(value(measure).value_or(0))};
  }

  const Study& study_;
  const batch::Prepared& prepared_;
  const batch::Store& store_;
  std::map<std::string, std::vector<batch::StoredValue>> values_;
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
