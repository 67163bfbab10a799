#include "sim/clusters/advice/search/orders.hpp"

#include <algorithm>
#include <utility>

#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/trials.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/reader.hpp"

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

batch::Row simulate(Scenario scenario, const RunOrder& order, const Study& study, batch::RowMaker& maker) {
  const Fault& fault = study.fault_of(order.trial);
  // Pods come back after minutes without a mark.
  const bool may_end = !order.is_whole && fault.kind != FaultKind::restart && scenario.settles &&
                       std::ranges::all_of(scenario.timeline, [&](const Step& step) {
                         return comes_to_rest(step, rules_of(study));
                       });
  const SimTime last_step{scenario.length - kSpareTime};
  return maker.make(std::move(scenario), order.seed, [&](Simulation& simulation) {
    if (may_end)
      run_until_rest(simulation, last_step, subject_of(study.system).quiet_time(simulation.blueprint()));
    else simulation.run();
  });
}

}  // namespace

bool RunResult::has_finished() const {
  return std::ranges::count(rows, batch::Row::Ending::finished, &batch::Row::ending) == std::ssize(rows);
}

RunResult carry_out(const RunOrder& order, const batch::Prepared& prepared, const Study& study,
                    const Registry& registry) {
  RunResult result{std::vector<batch::Row>(order.settings.size())};
  std::vector<Scenario> open;
  std::vector<std::size_t> positions;
  for (std::size_t s = 0; s < order.settings.size(); ++s) {
    Problems problems;
    auto scenario = read_scenario(prepared.scenarios[order.trial.index()].tree,
                                  prepared.plan.scenarios[order.trial.index()].path, registry,
                                  {order.seed, order.settings[s], ""}, problems);
    if (!scenario) {
      result.rows[s] = batch::broken_row(0, {{}, 0, "", order.seed, problems.to_text(Language::english)});
      continue;
    }
    open.push_back(std::move(*scenario));
    positions.push_back(s);
  }
  batch::RowMaker maker(prepared, registry);
  while (!open.empty()) {
    const auto agrees =
        subject_of(study.system).consult(open.back(), {open.data(), open.size() - 1}, order.seed);
    const batch::Row row = simulate(std::move(open.back()), order, study, maker);
    ++result.simulations;
    result.events += row.events;
    for (std::size_t s = open.size(); s-- > 0;) {
      if (s < agrees->size() && !(*agrees)[s]) continue;
      result.rows[positions[s]] = row;
      open.erase(open.begin() + static_cast<std::ptrdiff_t>(s));
      positions.erase(positions.begin() + static_cast<std::ptrdiff_t>(s));
    }
  }
  return result;
}

}  // namespace netsplit::advice
