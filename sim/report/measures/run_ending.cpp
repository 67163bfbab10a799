#include "sim/report/measures/run_ending.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/report/measures/main_result.hpp"

namespace netsplit {
namespace {

std::optional<RunEnding::Amount> amount_above_zero(std::uint32_t measure,
                                                   const EndingReader::Values& values) {
  const std::int64_t value = values(measure).value_or(0);
  return value > 0 ? std::optional(RunEnding::Amount{measure, value}) : std::nullopt;
}

const RunEnding::Amount* amount_with(MetricRole role, const std::vector<RunEnding::Amount>& all,
                                     const RunEnding& ending) {
  for (const RunEnding::Amount& amount : all)
    if (ending.entry(amount).meaning.role == role) return &amount;
  return nullptr;
}

/// The missing writes include the discarded ones, so they are a further harm only if they are more.
void drop_repeated_writes(RunEnding& ending) {
  const std::vector<RunEnding::Amount> all = ending.harms;
  std::erase_if(ending.harms, [&](const RunEnding::Amount& missing) {
    const batch::MeasureMeaning& meaning = ending.entry(missing).meaning;
    return meaning.role == MetricRole::missing_writes &&
           std::ranges::any_of(all, [&](const RunEnding::Amount& lost) {
             const batch::MeasureMeaning& of_lost = ending.entry(lost).meaning;
             return of_lost.role == MetricRole::lost_writes && of_lost.subject == meaning.subject &&
                    missing.value <= lost.value;
           });
  });
}

/// A second primary that is paused or fenced keeps its role. It does no harm if no replaced primary
/// acknowledges a write, and no write is gone.
void drop_idle_primary(const EndingReader::Values& values, RunEnding& ending) {
  if (ending.requests.ok == 0 || ending.has_harm(MetricRole::lost_writes) ||
      ending.has_harm(MetricRole::missing_writes))
    return;
  bool is_measured = false;
  for (std::uint32_t m = 0; m < ending.measures->size(); ++m) {
    const batch::MeasureMeaning& meaning = (*ending.measures)[m].meaning;
    if (meaning.role != MetricRole::second_writer || !meaning.is(batch::MeasureKind::amount)) continue;
    if (values(m) != 0) return;
    is_measured = true;
  }
  if (is_measured)
    std::erase_if(ending.harms, [&](const RunEnding::Amount& harm) {
      return ending.entry(harm).meaning.role == MetricRole::second_writer;
    });
}

/// A history has a declined request as failed, because it had no effect. Its client got a regular answer.
void count_declined_as_served(const EndingReader::Values& values, RunEnding& ending) {
  for (std::uint32_t m = 0; m < ending.measures->size(); ++m) {
    if ((*ending.measures)[m].meaning.role != MetricRole::declined) continue;
    const std::int64_t declined = std::min(values(m).value_or(0), ending.requests.not_ok);
    ending.requests.not_ok -= declined;
    ending.requests.ok += declined;
  }
}

RunEnding::Main main_result_at(std::uint32_t position, const std::vector<batch::MeasureEntry>& measures,
                               const EndingReader::Values& values) {
  RunEnding::Main main{position, values(position)};
  if (const auto* state = sibling_of(measures, measures[position].meaning, batch::MeasureKind::state))
    main.still_holds = values(static_cast<std::uint32_t>(state - measures.data())) > 0;
  return main;
}

void add_counts(std::uint32_t measure, const EndingReader::Values& values, RunEnding& ending) {
  using batch::MeasureKind;
  const batch::MeasureMeaning& meaning = (*ending.measures)[measure].meaning;
  if (meaning.role == MetricRole::effects) return;
  if (meaning.is(MeasureKind::ok)) ending.requests.ok += values(measure).value_or(0);
  if (meaning.is(MeasureKind::failed) || meaning.is(MeasureKind::unknown))
    ending.requests.not_ok += values(measure).value_or(0);
  if (meaning.role == MetricRole::unanswered) ending.requests.waiting = values(measure).value_or(0);
  if (meaning.role == MetricRole::anomalies &&
      failing_of((*ending.measures)[measure]) == batch::Failing::none)
    if (const auto anomaly = amount_above_zero(measure, values)) ending.anomalies.push_back(*anomaly);
  if (meaning.role == MetricRole::members) ending.running_members += values(measure).value_or(0);
  if (meaning.role == MetricRole::killed_members) ending.killed_members = amount_above_zero(measure, values);
  if (meaning.is_outage() && meaning.is(MeasureKind::amount) &&
      values(measure) > (ending.outage ? ending.outage->value : 0))
    ending.outage = amount_above_zero(measure, values);
}

/// The checkers with which the guarantees of the run's protocols are tested.
std::vector<std::string> promised_checkers(const Blueprint& blueprint) {
  std::vector<std::string> names;
  for (const auto& protocol : blueprint.protocols)
    for (const Guarantee& guarantee : protocol->guarantees)
      if (!guarantee.checker.empty()) names.emplace_back(guarantee.checker);
  return names;
}

/// The value of a measure. The time in a state that is no harm leaves out the start-up.
std::optional<std::int64_t> after_start_up(const batch::MeasureSource& source, const Simulation& simulation) {
  const std::optional<std::int64_t> value = measure(source, simulation);
  if (!value || !source.entry.meaning.is(batch::MeasureKind::state_time) || is_harm(source.entry))
    return value;
  const std::size_t property = simulation.judge().plan().vocabulary->metrics()[source.of].of;
  return *value - simulation.judge().measured().start_up(property).count();
}

}  // namespace

double RunEnding::Requests::failed_share() const {
  INVARIANT(ended() > 0, "a run without requests has no share of failed ones");
  return static_cast<double>(not_ok) / static_cast<double>(ended());
}

RunEnding::Kind RunEnding::kind() const {
  if (const Amount* harm = worst_harm()) return is_harm(entry(*harm)) ? Kind::violation : Kind::data_lost;
  if (ends_in(MetricRole::stopped)) return Kind::stopped;
  if (!bad_states.empty()) return Kind::bad_state;
  const bool is_degraded =
      requests.not_ok + requests.waiting > 0 || outage || killed_members || !anomalies.empty();
  return is_degraded ? Kind::degraded : Kind::well;
}

bool RunEnding::has_harm(MetricRole role) const { return amount_with(role, harms, *this) != nullptr; }

bool RunEnding::ends_in(MetricRole role) const { return amount_with(role, bad_states, *this) != nullptr; }

const RunEnding::Amount* RunEnding::worst_harm() const {
  if (const Amount* split = amount_with(MetricRole::split_cluster, harms, *this)) return split;
  if (const Amount* two = amount_with(MetricRole::two_holders, harms, *this)) return two;
  for (const Amount& harm : harms)
    if (is_harm(entry(harm))) return &harm;
  return harms.empty() ? nullptr : &harms.back();
}

EndingReader::EndingReader(std::vector<batch::MeasureEntry> measures)
    : measures_(std::make_shared<const std::vector<batch::MeasureEntry>>(std::move(measures))) {
  for (std::uint32_t m = 0; m < measures_->size(); ++m) {
    const batch::Failing failing = failing_of((*measures_)[m]);
    if (failing != batch::Failing::none)
      (failing == batch::Failing::bad_end ? bad_states_ : harms_).push_back(m);
    const batch::MeasureEntry& entry = (*measures_)[m];
    if (failing != batch::Failing::none || entry.better != Better::less ||
        !entry.meaning.is(batch::MeasureKind::state_time))
      continue;
    if (const auto* first = sibling_of(*measures_, entry.meaning, batch::MeasureKind::time_until))
      troubles_.emplace_back(m, static_cast<std::uint32_t>(first - measures_->data()));
  }
}

RunEnding EndingReader::read(const Values& values) const {
  RunEnding ending{measures_};
  for (const std::uint32_t m : harms_)
    if (const auto harm = amount_above_zero(m, values)) ending.harms.push_back(*harm);
  drop_repeated_writes(ending);
  for (const std::uint32_t m : bad_states_)
    if (const auto state = amount_above_zero(m, values)) ending.bad_states.push_back(*state);
  for (std::uint32_t m = 0; m < measures_->size(); ++m) {
    add_counts(m, values, ending);
    if ((*measures_)[m].meaning.main && !ending.main) ending.main = main_result_at(m, *measures_, values);
  }
  for (const auto& [time, first] : troubles_) {
    const bool follows_fault = values(first).has_value();
    if (follows_fault && values(time) > (ending.longest_trouble ? ending.longest_trouble->value : 0))
      ending.longest_trouble = amount_above_zero(time, values);
    if (ending.main && ending.main->measure == time &&
        (*measures_)[time].meaning.role == MetricRole::no_holder)
      ending.main->is_only_start = (!follows_fault || ending.main->value == 0) && !ending.main->still_holds;
  }
  count_declined_as_served(values, ending);
  drop_idle_primary(values, ending);
  return ending;
}

std::vector<batch::MeasureSource> ending_sources(const Blueprint& blueprint) {
  return batch::measure_sources(blueprint, promised_checkers(blueprint));
}

RunEnding ending_of(const Simulation& simulation) {
  const std::vector<std::string> promised = promised_checkers(simulation.blueprint());
  const std::vector<batch::MeasureSource> sources = ending_sources(simulation.blueprint());
  std::vector<batch::MeasureEntry> entries;
  entries.reserve(sources.size());
  for (const batch::MeasureSource& source : sources) entries.push_back(source.entry);
  const EndingReader::Values values = [&](std::uint32_t m) { return after_start_up(sources[m], simulation); };
  RunEnding ending = EndingReader(std::move(entries)).read(values);
  // A stale read or a lost write says more than the verdict of a search, and is found sooner.
  for (std::uint32_t m = 0; m < sources.size() && ending.anomalies.empty() && ending.harms.empty(); ++m)
    if (std::ranges::contains(promised, sources[m].entry.name) && values(m) == 0)
      ending.anomalies.push_back({m, 0});
  if (ending.outage &&
      simulation.judge().plan().vocabulary->metrics()[sources[ending.outage->measure].of].kind ==
          MetricInfo::Kind::finding)
    if (const auto& periods =
            simulation.judge().measured().finding(sources[ending.outage->measure].of).amounts;
        periods.size() > 1)
      ending.longest_outage = Duration{std::ranges::max(periods)};
  if (!ending.main) return ending;
  ending.main->declared = *main_layer(*simulation.judge().plan().vocabulary)->protocol->main_result;
  for (std::uint32_t m = 0; m < sources.size(); ++m)
    if (sources[m].entry.name == ending.main->declared.beside)
      ending.main->beside = amount_above_zero(m, values);
  return ending;
}

}  // namespace netsplit
