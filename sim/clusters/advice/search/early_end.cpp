#include "sim/clusters/advice/search/early_end.hpp"

#include <algorithm>
#include <utility>

#include "sim/clusters/advice/trials.hpp"

namespace netsplit::advice {
namespace {

/// Whether the step has no random effect after its end, as lasting loss would.
bool comes_to_rest(const Step& step, const Rules& rules) {
  if (step.lasts) return true;
  switch (effect_of(step.verb)) {
    case VerbEffect::cuts_links:
    case VerbEffect::restores_links:
    case VerbEffect::stops_nodes:
    case VerbEffect::pauses_nodes:
    case VerbEffect::resumes_nodes:
    case VerbEffect::adds_nodes: return true;
    case VerbEffect::gives_commands: return rules.has_brief_commands;
    case VerbEffect::holds_messages:
    case VerbEffect::impairs_links:
    case VerbEffect::varies_links:
    case VerbEffect::resets_connections:
    case VerbEffect::taps_links:
    case VerbEffect::churns_nodes:
    case VerbEffect::reboots_nodes:
    case VerbEffect::removes_nodes:
    case VerbEffect::slows_nodes:
    case VerbEffect::skews_clocks:
    case VerbEffect::restarts_nodes:
    case VerbEffect::sets_parameters: break;
  }
  return false;
}

/// Whether all members have stopped, or no bad state is left that a timer could end.
bool is_at_rest(const Simulation& simulation) {
  const auto& properties = simulation.judge().plan().vocabulary->properties();
  bool is_well = true;
  for (std::size_t p = 0; p < properties.size(); ++p) {
    if (properties[p].better != Better::less || simulation.judge().measured().property(p) != Truth::yes)
      continue;
    if (properties[p].role == MetricRole::stopped) return true;
    is_well = false;
  }
  return is_well;
}

/// Returns the totals that count time. One of them grows during a probe's outage, which has no mark.
std::vector<std::int64_t> counted_times(const Simulation& simulation) {
  std::vector<std::int64_t> times;
  for (const MetricInfo& metric : simulation.judge().plan().vocabulary->metrics())
    if (metric.kind == MetricInfo::Kind::total && metric.unit == Unit::duration)
      times.push_back(simulation.judge().measured().total(metric.of));
  return times;
}

}  // namespace

std::optional<SimTime> last_step_of(const Scenario& scenario, const Fault& fault, const Rules& rules) {
  // Pods come back after minutes without a mark.
  if (fault.kind == FaultKind::restart || !scenario.settles ||
      !std::ranges::all_of(scenario.timeline, [&](const Step& step) { return comes_to_rest(step, rules); }))
    return {};
  return SimTime{scenario.length - kSpareTime};
}

void run_until_rest(Simulation& simulation, SimTime last_step, Duration quiet) {
  SimTime look = last_step + quiet % std::chrono::seconds{1}, calm_since = last_step;
  simulation.run(~std::uint64_t{0}, last_step);
  std::vector<std::int64_t> times = counted_times(simulation);
  while (simulation.run(~std::uint64_t{0}, look) == Simulation::State::running) {
    const auto is_recent = [&](const auto& mark) { return mark.second.last + quiet > look; };
    if (const auto before = std::exchange(times, counted_times(simulation)); before != times)
      calm_since = look;
    if (look >= calm_since + quiet && std::ranges::none_of(simulation.tallies(), is_recent) &&
        is_at_rest(simulation))
      return;
    look += std::chrono::seconds{1};
  }
}

}  // namespace netsplit::advice
