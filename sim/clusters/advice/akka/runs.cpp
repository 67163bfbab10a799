// Reads the outcome of an Akka cluster's run, and lets strategies share a run.

#include <algorithm>
#include <limits>

#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/protocols/singleton/singleton.hpp"
#include "sim/protocols/split_brain/split_brain.hpp"

namespace netsplit::advice {
namespace {

constexpr const char *kFirstStart = "first(singleton.starts)", *kLastStart = "last(singleton.starts)";
constexpr const char* kFailedVisits = "visits.given-up";
/// The states that the scenarios of a study forbid beside two clusters.
constexpr std::string_view kTwoSingletons = "double-authority", kTwoEntities = "entity.held-twice";

/// The advice is about the cluster, its singleton and its entities. Some stored studies also have a register,
/// whose harms do not count.
RunEnding of_cluster(RunEnding ending) {
  std::erase_if(ending.harms, [&](const RunEnding::Amount& harm) {
    const batch::MeasureMeaning& meaning = ending.entry(harm).meaning;
    return meaning.role != MetricRole::split_cluster && meaning.subject != kTwoSingletons &&
           meaning.subject != kTwoEntities;
  });
  return ending;
}

/// Notes the gravest split brain of a run: two clusters, two singletons, or an entity that runs twice.
void note_split(const RunEnding& ending, Outcome& outcome) {
  const auto subject = [&](const RunEnding::Amount& amount) { return ending.entry(amount).meaning.subject; };
  const auto gravity = [&](const RunEnding::Amount& harm) {
    return std::pair(ending.entry(harm).meaning.role == MetricRole::split_cluster,
                     subject(harm) == kTwoSingletons);
  };
  if (ending.harms.empty()) return;
  const RunEnding::Amount gravest = std::ranges::max(ending.harms, {}, gravity);
  outcome.split = {std::ranges::contains(ending.bad_states, subject(gravest), subject),
                   in_seconds(Duration{gravest.value})};
  outcome.doubles_entity = subject(gravest) == kTwoEntities;
}

/// Refines the ending of a run by the size of the cluster, and by the side on which its clients are.
Ending cell_ending(const RunEnding& ending, const Outcome& outcome, bool is_stranded) {
  switch (ending.kind()) {
    case RunEnding::Kind::violation:
      return ending.has_harm(MetricRole::split_cluster) ? Ending::unsafe_at_end : Ending::unsafe_for_a_while;
    case RunEnding::Kind::stopped: return Ending::stopped;
    case RunEnding::Kind::bad_state: return Ending::stalled;
    case RunEnding::Kind::data_lost:
    case RunEnding::Kind::degraded:
    case RunEnding::Kind::well: break;
  }
  if (is_stranded) return Ending::impaired;
  if (2 * outcome.left < outcome.members && ending.killed_members) return Ending::degraded;
  return outcome.left < outcome.members ? Ending::recovered : Ending::unharmed;
}

/// The time in which a stop of the whole cluster would fail as many visits. Unit: seconds.
double outage_of_visits(const MeasuredRun& run, const Trial& trial, const Study& study) {
  // Each member has a client, which makes no visits while that member is down or paused.
  const FaultKind kind = study.faults[trial.fault].kind;
  const std::size_t silent = kind == FaultKind::crash || kind == FaultKind::pause ? trial.hit : 0;
  const std::size_t clients = trial.members - std::min(silent, trial.members - 1);
  return static_cast<double>(run.value(kFailedVisits).value_or(0)) /
         (kVisitsPerSecond * static_cast<double>(clients));
}

template <class P>
typename P::Config config_in(const StackEntry& entry, const Group& group, std::uint64_t seed) {
  return *static_cast<const typename P::Config*>(
      entry.protocol->make({seed, entry.name, group.first, 1, entry.parameters})->config(0));
}

/// Decides like its own strategy, and notes which rivals would decide otherwise.
struct Consulting final : AnyStrategy::Held {
  AnyStrategy own = KeepMajority{};
  std::vector<Decide> rivals;
  std::shared_ptr<std::vector<bool>> agrees;

  std::shared_ptr<Held> copy() const override { return std::make_shared<Consulting>(*this); }
  ChoiceInfo about() const override { return own.about(); }
  std::string_view name() const override { return own.name(); }
  void* settings() override { return own.settings(); }
  const void* settings() const override { return own.settings(); }
  std::vector<UserText> advise(const Surroundings& around) const override { return own.advise(around); }
  std::optional<LeaseTimes> lease_times() const override { return own.lease_times(); }

  Decide decide(const FactsOfMember& facts_of) const override {
    return [rule = own.decide(facts_of), others = rivals, alike = agrees](const ResolverView& view) {
      Ruling ruling = rule(view);
      // Two strategies that ask for the lease can still differ in their times.
      for (std::size_t r = 0; r < others.size(); ++r)
        if ((*alike)[r] && (wants_lease(ruling.decision) || others[r](view).decision != ruling.decision))
          (*alike)[r] = false;
      return ruling;
    };
  }
};

void replace_strategy(StackEntry& entry, const AnyStrategy& strategy) {
  for (auto& [field, value] : entry.parameters) {
    if (entry.protocol->parameters[field].name != "strategy") continue;
    ChosenValue chosen = *std::get<std::shared_ptr<const ChosenValue>>(value);
    chosen.setter =
        std::make_shared<const ChoiceSetter>([strategy](void* config, const ChosenValue&, std::uint64_t) {
          static_cast<SplitBrain::Config*>(config)->strategy = strategy;
        });
    value = std::make_shared<const ChosenValue>(std::move(chosen));
  }
}

}  // namespace

Ending akka_ending(const RunEnding& ending, std::size_t left, std::size_t members) {
  return cell_ending(of_cluster(ending), {.left = left, .members = members}, false);
}

std::vector<std::string> Akka::measures(const Study& study) const {
  std::vector<std::string> measures{kFirstStart, kLastStart};
  for (const Trial& trial : study.trials)
    if (const auto own = fault_measures(trial); !std::ranges::contains(measures, own.front()))
      measures.append_range(own);
  return measures;
}

Outcome Akka::outcome(const MeasuredRun& run, const Trial& trial, const Study& study) const {
  constexpr double kNever = std::numeric_limits<double>::infinity();
  const CutOff cuts_off = study.faults[trial.fault].cuts_off;
  const RunEnding ending = of_cluster(run.ending);

  Outcome outcome{.left = static_cast<std::size_t>(ending.running_members),
                  .members = trial.members,
                  .has_stopped = ending.ends_in(MetricRole::stopped)};
  outcome.lacks_only_holder = ending.bad_states.size() == 1 && ending.ends_in(MetricRole::no_holder);
  note_split(ending, outcome);
  const Duration began = run.fault_start(trial);
  outcome.lasted = run.fault_length(trial).transform(in_seconds);
  if (run.time(kLastStart) > began && !outcome.has_stopped)
    outcome.failover = in_seconds(run.time(kLastStart) - began);
  // The time before the first start is no outage.
  const double absent = std::max(0.0, in_seconds(run.time("no-instance.seconds") - run.time(kFirstStart)));
  if (study.faults[trial.fault].kind == FaultKind::restart) {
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
  const double repair = in_seconds(study.times.repair);
  if (outcome.has_stopped) outcome.outage = in_seconds(study.times.full_restart);
  else if (is_stranded || ending.ends_in(MetricRole::no_holder)) outcome.outage = repair;
  else if (study.has_sharding) outcome.outage = outage_of_visits(run, trial, study);
  else if (cuts_off == CutOff::nobody || !trial.hits_oldest) outcome.outage = absent;
  else outcome.outage = std::min(outcome.failover.value_or(kNever), outcome.lasted.value_or(kNever) + absent);
  if (cuts_off == CutOff::all) outcome.outage = std::max(outcome.outage, outcome.lasted.value_or(repair));
  outcome.awaits_repair = outcome.has_stopped || is_stranded || ending.ends_in(MetricRole::no_holder);
  return outcome;
}

Duration Akka::quiet_time(const Blueprint& blueprint) const {
  // A downed member exits within this time.
  Duration quiet = std::chrono::seconds{6};
  const Group& members = blueprint.scenario.groups.front();
  for (const StackEntry& entry : members.stack) {
    if (const auto reaction = reaction_of(entry, members, blueprint.seed);
        reaction && has_name(entry.protocol->provides, "failure-detector"))
      quiet = std::max(quiet, reaction->within * 3 / 2);
    if (entry.protocol->name != Singleton::name) continue;
    if (const auto config = config_in<Singleton>(entry, members, blueprint.seed); config.use_lease)
      quiet += config.lease_heartbeat_interval + config.lease_operation_timeout;
  }
  return quiet;
}

std::shared_ptr<std::vector<bool>> Akka::consult(Scenario& own, std::span<const Scenario> rivals,
                                                 std::uint64_t seed) const {
  auto agrees = std::make_shared<std::vector<bool>>(rivals.size(), true);
  for (std::size_t g = 0; g < own.groups.size() && !rivals.empty(); ++g)
    for (std::size_t layer = 0; layer < own.groups[g].stack.size(); ++layer) {
      if (own.groups[g].stack[layer].protocol->name != SplitBrain::name) continue;
      const auto strategy_in = [&](const Scenario& scenario) {
        return config_in<SplitBrain>(scenario.groups[g].stack[layer], scenario.groups[g], seed).strategy;
      };
      const auto consulting = std::make_shared<Consulting>();
      consulting->own = strategy_in(own);
      consulting->agrees = agrees;
      for (const Scenario& rival : rivals) consulting->rivals.push_back(strategy_in(rival).decide());
      replace_strategy(own.groups[g].stack[layer],
                       AnyStrategy(std::shared_ptr<AnyStrategy::Held>(consulting)));
    }
  return agrees;
}

}  // namespace netsplit::advice
