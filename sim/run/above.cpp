#include "sim/run/above.hpp"

#include <utility>

#include "sim/check/final_state.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

void Above::take_in(const Event& event, const Tag& tag, Duration took) const {
  simulation_.calls_.take_in(simulation_.parts(), event, tag, took);
}

void Above::line_up(const Event& event, Duration took) const {
  simulation_.processors_.line_up(simulation_.run_, simulation_.transport_, *this, event, took);
}

void Above::post(NodeId node, Departure departure) const {
  simulation_.processors_.post(simulation_.run_, node, departure);
}

void Above::send_blocked(NodeId node, LayerId layer, NodeId to) const {
  simulation_.calls_.send_blocked(simulation_.run_, node, layer, to);
}

void Above::send_resumed(NodeId node, LayerId layer, NodeId to) const {
  simulation_.calls_.send_resumed(simulation_.parts(), node, layer, to);
}

void Above::stream_broken(NodeId from, NodeId to, const std::vector<LayerId>& users) const {
  simulation_.calls_.stream_broken(simulation_.parts(), from, to, users);
}

void Above::tell_now(NodeId node, const std::vector<LayerId>& layers, NodeId peer,
                     const ConnectionNews& news) const {
  simulation_.calls_.tell_connection(simulation_.parts(), node, layers, peer, news, false);
}

void Above::tell_after(NodeId node, const std::vector<LayerId>& layers, NodeId peer,
                       const ConnectionNews& news) const {
  simulation_.calls_.tell_connection(simulation_.parts(), node, layers, peer, news, true);
}

void Above::fire_in_turn(const Event& event, const Tag& tag) const {
  if (simulation_.is_awaited(event, tag)) simulation_.calls_.fire(simulation_.parts(), event, tag, true);
}

void Above::after_event(EventId event, NodeId node) const { simulation_.after_event(event, node); }

void Above::crash(NodeId node) const {
  simulation_.transport_.lanes().hang_up(simulation_.run_, node);
  simulation_.faults_.crash(simulation_.parts(), node, kNoFault);
}

void Above::end_process(NodeId node, bool has_failed) const {
  simulation_.faults_.end_process(simulation_.parts(), node, kNoFault, has_failed);
}

void Above::mark_made(NodeId node, LayerId layer, std::uint8_t mark, const void* body) const {
  simulation_.faults_.plan_after_mark(simulation_.run_, {node, layer, mark, body}, simulation_.run_.current);
}

void Above::handle_parked(const Event& event) const { simulation_.handle_parked(event); }

void Above::count_erased_writes() const {
  Judge& judge = simulation_.run_.judge;
  for (const OperationRecord& loss :
       erased_writes(judge.measured().operations(), *simulation_.blueprint().expectations->vocabulary,
                     simulation_, simulation_.now()))
    judge.on_operation(loss);
}

}  // namespace netsplit
