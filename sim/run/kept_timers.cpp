// The timers that survive a crash or a `set` step.
// The step `set` restarts only the timers that its parameter affects. Protocols arm all their timers in
// on_configured, so a repeated step would otherwise keep them from firing.

#include <algorithm>
#include <map>

#include "sim/run/calls.hpp"
#include "sim/run/run_state.hpp"

namespace netsplit {

std::vector<Effect> Calls::without_needless_restarts(RunState& run, const Frame& frame,
                                                     std::size_t parameter) {
  const LayerId layer = frame.layer;
  const ProtocolInfo& protocol = *run.blueprint->protocols[layer.index()];
  const auto running = [&](const Effect& e) {
    if (e.about.none()) return timers_.read(layer, timers_.slot(run.wiring(), layer, frame.local, e.index));
    const std::uint32_t entry = timers_.find(layer, frame.self, e.index, e.about);
    return entry == Timers::kNone ? ArmedTimer{} : timers_.at(entry).armed;
  };
  const auto goes_on = [&](const Effect& last) {
    const ArmedTimer timer = running(last);
    const auto restarts_it = [&](const FieldInfo& field) {
      return field.restarted_timer == protocol.timers[last.index];
    };
    if (last.kind != Effect::Kind::arm || timer.event == kNoEvent || timer.period != Duration{last.b})
      return false;
    return !restarts_it(protocol.parameters[parameter]) &&
           (last.b != 0 || std::ranges::any_of(protocol.parameters, restarts_it));
  };
  const auto is_of_timer = [](const Effect& e) {
    return e.kind == Effect::Kind::arm || e.kind == Effect::Kind::disarm;
  };
  std::vector<Effect> effects = frame.effects->list();
  std::map<std::pair<std::uint8_t, std::uint64_t>, bool> is_kept;
  for (const Effect& e : effects)
    if (is_of_timer(e)) is_kept[{e.index, e.about.value}] = goes_on(e);
  std::erase_if(effects,
                [&](const Effect& e) { return is_of_timer(e) && is_kept[{e.index, e.about.value}]; });
  return effects;
}

void Calls::clear_timers(const RunState& run, NodeId node) {
  const GroupWiring& g = run.group(node);
  for (std::uint16_t h = 0; h < g.height; ++h)
    clear_timers(run, LayerId{static_cast<std::uint16_t>(g.bottom.value + h)}, node);
}

void Calls::clear_timers(const RunState& run, LayerId layer, NodeId node) {
  timers_.clear(run.wiring(), layer, node);
  armed_behind_.erase(armed_behind_.lower_bound({layer, node, 0, 0}),
                      armed_behind_.lower_bound({layer, NodeId{node.value + 1}, 0, 0}));
}

}  // namespace netsplit
