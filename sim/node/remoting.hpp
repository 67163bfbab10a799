#pragma once
// Remoting: the transport that all protocols of a cluster member share, as Artery TCP in Akka and Pekko. One
// protocol of a stack turns it on, and each port declares which of the two streams carries its messages.

#include <cstdint>

#include "sim/base/fingerprint.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/random.hpp"
#include "sim/base/time.hpp"

namespace netsplit {

/// A port or a message declares it as `static constexpr RemoteStream remote_stream`. The message's
/// declaration wins. It applies between two nodes with remoting, to messages that are sent without a lane.
enum class RemoteStream : std::uint8_t { control, ordinary, none };

/// The names and defaults are those of pekko.remote.artery.advanced in Pekko's reference.conf.
struct RemotingSettings {
  Duration connection_timeout = std::chrono::seconds{5};
  Duration outbound_restart_backoff = std::chrono::seconds{1};
  Duration handshake_timeout = std::chrono::seconds{20};
  Duration stop_quarantined_after_idle = std::chrono::seconds{3};
  Duration stop_idle_outbound_after = std::chrono::minutes{5};
  std::uint32_t outbound_message_queue_size = 3072;
  std::uint32_t outbound_control_queue_size = 20'000;
  /// The longest time between two retransmissions. Source: Linux, net.ipv4.tcp_rto_max_ms.
  Duration tcp_rto_max = std::chrono::seconds{120};

  friend bool operator==(const RemotingSettings&, const RemotingSettings&) = default;
};

/// Returns the value of Context::uid() in that incarnation of the node.
inline std::int64_t incarnation_uid(std::uint64_t seed, NodeId node, std::uint32_t incarnation) {
  constexpr std::uint64_t kPurpose = hash_name("uid");
  return static_cast<std::int64_t>(combine(combine(combine(seed, kPurpose), node.value), incarnation));
}

}  // namespace netsplit
