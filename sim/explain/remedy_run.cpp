#include "sim/explain/remedy_run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/node/withheld.hpp"
#include "sim/run/run_briefly.hpp"

namespace netsplit {
namespace {

RemedyRun::Start start_of(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  RemedyRun::Start start;
  for (std::uint32_t n = 0; n < blueprint.scenario.node_count(); ++n)
    start.push_back(simulation.is_up(NodeId{n}));
  for (std::size_t l = 0; l < blueprint.protocols.size(); ++l) {
    const ProtocolInfo& protocol = *blueprint.protocols[l];
    const Group& group = blueprint.scenario.groups[blueprint.wiring->layers[l].group.index()];
    for (std::size_t f = 0; f < protocol.observations.size(); ++f) {
      if (protocol.observations[f].type != ValueType::flag ||
          !is_exclusive_role(protocol, protocol.observations[f].name))
        continue;
      const FieldRef role{LayerId{static_cast<std::uint16_t>(l)}, static_cast<std::uint16_t>(f)};
      for (const NodeId node : nodes_of({group.nodes()}))
        start.push_back(simulation.is_up(node) && simulation.read(node, role).is_true());
    }
  }
  return start;
}

}  // namespace

SimTime first_disturbance(const Simulation& simulation) {
  SimTime first = kForever;
  for (const Receipt& receipt : simulation.receipts()) {
    const Step& step = simulation.step_of(receipt.fault);
    if (receipt.begun != 0 && receipt.first_begin > kStart &&
        (step.named || effect_of(step.verb) != VerbEffect::gives_commands))
      first = std::min(first, receipt.first_begin);
  }
  return first;
}

bool has_random_times(const Scenario& scenario) {
  return std::ranges::any_of(scenario.timeline, [](const Step& step) {
    return step.moment.kind == Moment::Kind::at && !std::holds_alternative<Constant>(step.moment.at);
  });
}

void retime(Scenario& scenario, const Blueprint& blueprint, SimTime first, const Retiming& times) {
  const auto scale = [&](Duration& time) {
    time = time / 100 * times.percent + time % 100 * times.percent / 100;
  };
  const auto scale_law = [&](Law& law) {
    if (auto* const fixed = std::get_if<Constant>(&law)) scale(fixed->value);
    if (auto* const range = std::get_if<Uniform>(&law))
      for (Duration* const end : {&range->low, &range->high}) scale(*end);
  };
  const auto move = [&](Duration& time) {
    if (kStart + time < first) return;
    Duration since = kStart + time - first;
    scale(since);
    time = first - kStart + since + times.shift;
  };
  const bool moves_steps = !has_random_times(scenario);
  move(scenario.length);
  scenario.length += times.longer_by;
  move(scenario.measure_from);
  for (Step& step : scenario.timeline) {
    if (step.moment.kind == Moment::Kind::at && moves_steps) move(std::get<Constant>(step.moment.at).value);
    // Commands keep their pace, because they are the load.
    if (effect_of(step.verb) == VerbEffect::gives_commands) continue;
    scale_law(step.moment.delay);
    if (step.lasts) scale(*step.lasts);
    if (step.every) scale(*step.every);
    std::visit(
        [&](auto& verb) {
          if constexpr (requires { verb.away; }) scale(verb.away);
          if constexpr (requires { verb.change.reorder; })
            if (times.scales_delays && verb.change.reorder) scale_law(verb.change.reorder->by);
        },
        step.verb);
  }
  const auto move_text = [&](std::optional<ExpectationSpec::Source>& source, const WindowMoment& moment) {
    if (!source || moment.kind != WindowMoment::Kind::time) return;
    Duration time = moment.time - kStart;
    move(time);
    source->text = fmt::format("{}ns", time.count());
  };
  for (std::size_t e = 0; e < scenario.expectations.size(); ++e) {
    ExpectationSpec& spec = scenario.expectations[e];
    const Window& window = blueprint.expectations->expectations[e].window;
    move(spec.at);
    if (spec.by) move(*spec.by);
    move_text(spec.from ? spec.from : spec.after, window.begin);
    if (window.until) move_text(spec.until, *window.until);
  }
}

RemedyRun::RemedyRun(std::shared_ptr<const Blueprint> blueprint, SimTime first)
    : simulation_(std::move(blueprint)), first_(first) {}

void RemedyRun::play_briefly() {
  constexpr std::uint64_t kEventsAtOnce = 4096;
  const bool awaits_start = !start_ && first_ <= simulation_.blueprint().end();
  const SimTime until = awaits_start ? first_ - Duration{1} : simulation_.blueprint().end();
  run_briefly(simulation_, kEventsAtOnce, until);
  if (awaits_start && simulation_.now() >= until) start_ = start_of(simulation_);
}

void expect_at_end(Scenario& scenario, std::size_t expectation) {
  ExpectationSpec last;
  last.mode = ExpectationSpec::Mode::finally;
  last.claim = scenario.expectations[expectation].claim;
  last.whatever_faults_did = true;
  scenario.expectations.push_back(std::move(last));
}

}  // namespace netsplit
