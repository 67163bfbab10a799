#pragma once
// TCP's congestion control: the window of Reno (RFC 5681), with the initial window of RFC 6928.

#include <cstdint>
#include <limits>

#include "sim/base/units.hpp"

namespace netsplit {

enum class Congestion : std::uint8_t { none, reno };

/// The headers of IPv4 and of TCP with timestamps.
inline constexpr std::int64_t kTcpHeaderBytes = 52;
/// The largest packet on Ethernet, and on a route without an `mtu`.
inline constexpr std::int64_t kEthernetBytes = 1500;
/// The initial window on such a route: ten full packets.
inline constexpr std::int64_t kInitialWindowBytes = 10 * (kEthernetBytes - kTcpHeaderBytes);

/// Limits the payload that a sender has in flight. It has no clock. Packets are numbered in the order of
/// their transmission, and a retransmission gets a new number.
class CongestionWindow {
 public:
  /// `segment`: the payload of a full packet. Range: from 1.
  explicit CongestionWindow(Bytes segment = Bytes{kEthernetBytes - kTcpHeaderBytes});

  Bytes size() const { return Bytes{size_}; }
  bool has_grown() const { return size_ > initial_size(); }
  /// Whether a packet may leave. The window grows only while it refuses packets.
  bool admits(Bytes payload);

  void on_sent(std::uint32_t packet, Bytes payload);
  /// Each packet is reported once, as acknowledged or as lost.
  void on_acknowledged(std::uint32_t packet, Bytes payload);
  void on_lost(std::uint32_t packet, Bytes payload);
  /// The retransmission timer has expired.
  void on_timeout();
  /// Nothing was in flight for a whole retransmission timeout.
  void on_idle();

 private:
  std::int64_t initial_size() const;
  void begin_recovery();

  /// SMSS, cwnd and ssthresh of RFC 5681, in bytes.
  std::int64_t segment_, size_, threshold_ = std::numeric_limits<std::int64_t>::max();
  std::int64_t in_flight_ = 0;
  /// The bytes acknowledged since congestion avoidance last raised the window.
  std::int64_t acknowledged_ = 0;
  /// The number of the next packet: now, at the last reduction, and at the last refusal.
  std::uint32_t next_ = 0, recovery_end_ = 0, limited_end_ = 0;
  /// The first retransmission after a reduction does not wait for room.
  bool admits_one_ = false;
};

}  // namespace netsplit
