// Nodes that move: they have other addresses, and packets for the old ones find nobody.

#include "sim/run/transport/transport.hpp"

namespace netsplit {

void Transport::learn(NodeId holder, NodeId node, Address address) {
  // A late message may come from a name that is gone.
  if (address < addresses_.of_name(node)) return;
  addresses_.learn(holder, node, address);
  wraps_ = wraps_ || !addresses_.are_plain();
}

void Transport::write_addresses(Packet& packet) const {
  packet.address = addresses_.known(packet.from, packet.to);
  packet.from_address = addresses_.own(packet.from);
}

/// Whether the packet's target still is where the packet goes. If so, the target learns where it comes from,
/// so that answers find their way.
bool Transport::arrives_at_address(const RunState& run, const Event& event, const Tag& tag) {
  const bool bare = tag.kind == EventKind::bare_message;
  const Packet* packet = bare ? nullptr : &run.bodies.packet(BodyId{event.data});
  if ((bare ? Address{0} : packet->address) != addresses_.own(event.node)) return false;
  const NodeId from = run.sender(event, tag);
  if (from != event.node) learn(event.node, from, bare ? Address{0} : packet->from_address);
  return true;
}

void Transport::move(NodeId node, FaultId fault) {
  addresses_.move(node, fault);
  // From now on each message says where it goes and where it comes from; those under way that do not are of
  // a time in which all addresses were 0.
  wraps_ = true;
}

void Transport::rename(RunState& run, NodeId node, FaultId fault) {
  constexpr std::uint64_t kNewNameHash = hash_name("new name");
  addresses_.rename(node, fault);
  wraps_ = true;
  run.hash(kNewNameHash, node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::moved,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = addresses_.own(node),
              .b = kWithNewName});
}

}  // namespace netsplit
