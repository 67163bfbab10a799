#pragma once
// The resets that faults send: those of a cut that rejects packets, and those of the step `reset`.

#include <cstdint>
#include <vector>

#include "sim/net/pair_table.hpp"
#include "sim/run/run_state.hpp"
#include "sim/run/transport/streams.hpp"

namespace netsplit {

class Transport;

/// The index of an event of the kind `segment` that carries such a reset. No fault of a link stops it.
inline constexpr std::uint8_t kFirewallSegment = 2;

/// Works on the Streams of a Transport, as Lanes does. A reset reaches one end of a connection. The other end
/// notices it when it next sends.
class Firewall {
 public:
  Firewall(Transport& transport, Streams& streams) : transport_(transport), streams_(streams) {}

  /// Answers a packet that `fault` has rejected. A connect is refused.
  void reject(RunState& run, const Segment& packet, FaultId fault);
  /// Resets each end of a connection from which one of the links leads to its peer. O(connections).
  void reset(RunState& run, const std::vector<PairRule>& links, FaultId fault);

 private:
  struct Answer {
    Segment::Kind kind = Segment::Kind::reset;
    NodeId to;
    Duration delay{0};
  };
  void send(RunState& run, ConnectionIndex index, const Answer& answer, FaultId fault);

  Transport& transport_;
  Streams& streams_;
};

}  // namespace netsplit
