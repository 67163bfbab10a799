#pragma once
// Connections: a lane that both ends open, share, and hear the end of. The kernel keeps them; protocols see
// what stands here.

#include <cstdint>

#include "sim/base/connection_end.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/lane.hpp"
#include "sim/base/time.hpp"
#include "sim/base/units.hpp"

namespace netsplit {

/// How a connection is opened.
struct ConnectionSettings {
  /// How long the other end has to accept it. Source of 7 s: Erlang/OTP, net_setuptime.
  Duration set_up = std::chrono::seconds{7};
  /// Room for what this protocol has sent and the other end has not acknowledged; 0: that of the network's
  /// streams.
  Bytes buffer{0};
  /// Whoever has taken more than half of the buffer hears `on_room` when half of it is free again, and goes
  /// on meanwhile. Else who has sent more than it holds hears nothing more until there is room, as on any
  /// lane.
  bool tells_when_full = true;
  /// After a retransmission timeout, nothing new is sent until an acknowledgement arrives, as in TCP (RFC
  /// 5681, 3.1). After a cut, the connection then stays silent until its next retransmission.
  bool waits_after_timeout = false;
  /// Retransmits when Linux does, and keeps the queue of a slow link short. See StreamSender::follow_linux().
  bool follows_linux = false;
  /// The host of a paused peer completes the handshake, as a kernel does for a process that hangs. The peer
  /// learns of the connection when it resumes. It gets no `on_ended` for a connection that this one replaces.
  bool connects_in_pause = false;
};

/// A TCP connection of a Linux host. Its connect() gives up after 131 s (tcp_syn_retries).
inline constexpr ConnectionSettings kLinuxTcp{
    .set_up = std::chrono::seconds{131}, .waits_after_timeout = true, .follows_linux = true};

/// What a node knows of its end of a connection.
struct ConnectionState {
  enum class Phase : std::uint8_t { none, opening, open };
  Phase phase = Phase::none;
  /// Bytes that this protocol has sent and the other end has not acknowledged, and what the buffer still
  /// holds; a message that goes beyond it is taken all the same. What the handler at hand sends is not in it.
  Bytes queued, room;
  /// Pieces that have gone out and come in since it was opened: a message is one, or several if it is large.
  std::uint32_t sent = 0, received = 0;

  bool is_open() const { return phase == Phase::open; }
};

/// What a protocol wants of a connection: an effect's body.
struct ConnectionWish {
  enum class Kind : std::uint8_t { open, close, quarantine };
  Kind kind = Kind::open;
  Lane lane;
  ConnectionSettings settings;
};

/// What a protocol is told of a connection: a call's body.
struct ConnectionNews {
  enum class Kind : std::uint8_t { connected, ended, room };
  Kind kind = Kind::connected;
  Lane lane;
  ConnectionEnd why = ConnectionEnd::closed;
};

}  // namespace netsplit
