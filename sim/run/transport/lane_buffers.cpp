// The layers that wait for room in the send buffer of a connection.

#include <algorithm>

#include "sim/run/transport/transport.hpp"

namespace netsplit {

/// Whether what the layer has on the connection is within the buffer; within half of it where the layer is
/// told of room, so that there is some when it is.
bool Lanes::has_room(const Connection& c, LayerId layer) const {
  const auto user = static_cast<std::uint32_t>(std::find(c.flow->users.begin(), c.flow->users.end(), layer) -
                                               c.flow->users.begin());
  const bool is_told = c.two_way() && c.two_way()->settings.tells_when_full;
  return c.state == Connection::State::over ||
         c.flow->sender.buffered(user) <= streams_.buffer_of(c).count / (is_told ? 2 : 1);
}

/// The layer has sent more than the connection's buffer holds.
void Lanes::wait_for_room(Above above, ConnectionIndex index, LayerId layer) {
  Connection& c = streams_.connections[index];
  if (std::ranges::contains(c.flow->waiting, layer)) return;
  c.flow->waiting.push_back(layer);
  if (c.two_way() && c.two_way()->settings.tells_when_full) return;
  above.send_blocked(c.from, layer, c.to);
}

/// The connection's buffer has room again, or nobody needs it any more: those who wait for it go on.
void Lanes::room_again(RunState& run, Above above, ConnectionIndex index) {
  Connection& c = streams_.connections[index];
  if (c.flow->waiting.empty()) return;
  const NodeId node = c.from, other = c.to;
  const auto first = std::stable_partition(c.flow->waiting.begin(), c.flow->waiting.end(),
                                           [&](LayerId layer) { return !has_room(c, layer); });
  const std::vector<LayerId> layers(first, c.flow->waiting.end());
  c.flow->waiting.erase(first, c.flow->waiting.end());
  if (streams_.controls_congestion && run.takes_notes() && !layers.empty() && c.sends())
    run.note({.kind = NoteKind::resume, .node = node, .message = c.last_message});
  if (c.two_way() && c.two_way()->settings.tells_when_full)
    return above.tell_now(node, layers, other, {.kind = ConnectionNews::Kind::room, .lane = c.lane});
  const EventId event = run.current;
  for (const LayerId layer : layers) {
    run.current = event;
    above.send_resumed(node, layer, other);
  }
  run.current = event;
}

void Lanes::stop_waiting(NodeId node, LayerId layer) {
  const auto of = streams_.of_node.find(node);
  if (of == streams_.of_node.end()) return;
  for (const ConnectionIndex index : of->second)
    if (Connection& c = streams_.connections[index]; c.from == node && c.flow.get() != nullptr)
      std::erase(c.flow->waiting, layer);
}

}  // namespace netsplit
