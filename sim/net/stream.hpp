#pragma once
// The two ends of a stream: a reliable, ordered sequence of messages from one node to another. The sender
// cuts messages into fragments, hands a window of them to its link, and sends again what is lost; the
// receiver puts them in order. Neither knows of an engine: they are told the time, and say what to send and
// when to look again.

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <vector>

#include "sim/base/cause_note.hpp"
#include "sim/base/rare.hpp"
#include "sim/base/round_trip.hpp"
#include "sim/base/short_list.hpp"
#include "sim/base/time.hpp"
#include "sim/base/units.hpp"
#include "sim/net/congestion.hpp"
#include "sim/net/link.hpp"

namespace netsplit {

/// How streams work. One for all streams of a network.
struct StreamSettings {
  /// Bytes of a message in one fragment, without its header, which the fragments of a message have that does
  /// not fit into one. Source: Erlang/OTP, ERTS_DIST_FRAGMENT_SIZE.
  Bytes fragment{65'536};
  /// Bytes that a stream hands to its link at a time; the next follow when these have left it (as in TCP
  /// small queues). One fragment always may.
  Bytes window{262'144};
  /// Fragments of several messages take turns; else a message goes when those before it have gone.
  bool interleave = false;
  /// Room for the messages of one protocol, sent or not, until they are acknowledged. A message that goes
  /// beyond it is still accepted, and the protocol waits. Source: Erlang/OTP, +zdbbl (1024 KiB).
  Bytes buffer{1'048'576};
  /// A stream breaks when nothing has been acknowledged for so long. Source: RFC 793, user timeout.
  Duration give_up = std::chrono::minutes{5};
  /// See ConnectionSettings. Each connection sets it for itself.
  bool waits_after_timeout = false;
  Congestion congestion = Congestion::reno;
  /// With congestion control: the most bytes after the oldest unacknowledged one. Source: Linux, half of the
  /// largest tcp_rmem.
  Bytes receive_window{3'145'728};

  bool controls_congestion() const { return congestion == Congestion::reno; }
};

/// Messages with this number or a higher one never share a packet.
inline constexpr std::uint32_t kFirstStreamSignal = 0xfffffffdU;
/// The receiver's number for a message that ended in the same packet as the one before it.
inline constexpr std::uint32_t kFollowingMessage = kFirstStreamSignal - 1;

/// One fragment on its way. Numbers of messages are the caller's.
struct Fragment {
  std::uint32_t message = 0;
  /// Position in the stream.
  std::uint32_t sequence = 0;
  /// Counts transmissions: a fragment that is sent again has a new one.
  std::uint32_t transmission = 0;
  /// On the wire, header included.
  std::uint32_t bytes = 0;
  bool first = false;
  bool last = false;
  bool again = false;
  /// The number of further messages that end in this packet.
  std::uint8_t following = 0;
};

/// How long a stream waits for an acknowledgement: 1 s before it knows (RFC 6298), then between the bounds
/// that Linux has (RFC 6298 itself: from 1 s).
inline constexpr Duration kFirstTimeout = std::chrono::seconds{1};
inline constexpr RoundTrip::Bounds kTimeoutBounds{std::chrono::milliseconds{200}, std::chrono::seconds{120}};

/// Returns the time without an acknowledgement after which Linux ends a connection: 924.6 s by default.
/// Source: tcp_model_timeout() in net/ipv4/tcp_timer.c.
Duration linux_give_up(Duration longest_timeout);

/// The sending end of a connection. A value.
class StreamSender {
 public:
  /// A message joins the queue. Range of `bytes`: from 1. Owners are numbered from 0.
  void add(std::uint32_t message, std::int64_t bytes, std::uint32_t owner = 0);
  /// The next fragment to hand to the link, if there is one and the window lets it go. The caller must then
  /// say by handed() when it will have left.
  std::optional<Fragment> next(SimTime now, const StreamSettings& settings);
  /// The fragment of the last next() will have left the link's transmitter at that time; `now` if nothing
  /// holds it there.
  void handed(SimTime leaves);
  /// The link has a new speed. `times` maps the planned departures of its packets to the new ones.
  void move_departures(const std::map<SimTime, SimTime>& times);
  /// A transmission of the fragment `sequence` has arrived, and all before `expected`.
  void acknowledged(SimTime now, std::uint32_t sequence, std::uint32_t transmission, std::uint32_t expected);
  /// The deadline has passed: the oldest fragment goes again, and the next deadline is twice as far.
  void timed_out(SimTime now);

  /// From now on it retransmits as Linux does: after the round trip plus 208 ms, and then at 2, 4, 8 … times
  /// that time. `handshake` is the first round trip, if it is known.
  void follow_linux(std::optional<Duration> handshake) {
    follows_linux_ = true;
    if (handshake) round_trip_.sample(*handshake);
  }

  /// From now on it sends packets of at most that payload, within a congestion window. Requires that it has
  /// sent nothing.
  void control_congestion(Bytes segment) { packets_.make().window = CongestionWindow(segment); }
  /// Null without congestion control.
  const CongestionWindow* congestion_window() const {
    return packets_.get() == nullptr ? nullptr : &packets_.get()->window;
  }
  /// Why the last next() gave no packet. These three require congestion control.
  causes::SendLimit limit() const { return packets_.get()->limit; }
  /// The number of packets that it has taken for lost.
  std::uint32_t losses() const { return packets_.get()->losses; }
  /// The further messages with bytes in the packet of the last next().
  std::span<const Fragment> joined() const { return packets_.get()->joined; }
  /// Takes over a message that left in one piece at that time. Requires unsent() == 0.
  Fragment adopt(std::uint32_t message, Bytes size, SimTime sent);

  /// Continues a connection that has measured this round trip many times.
  void assume_round_trip(Duration round_trip) { round_trip_.settle_at(round_trip); }
  /// Limits the time between two retransmissions.
  void limit_timeout(Duration longest) { longest_timeout_ = longest; }
  /// Whether a deadline has passed since the last acknowledgement.
  bool is_backed_off() const { return round_trip_.is_backed_off(); }
  /// The number of messages whose last fragment has not left yet.
  std::size_t unsent() const { return queue_.size(); }

  /// When the window lets the next fragment go; nothing if none waits for it.
  std::optional<SimTime> wakes_at() const;
  /// When the oldest fragment counts as lost; nothing if all is acknowledged.
  std::optional<SimTime> deadline() const;
  /// Since when something is unacknowledged without any progress.
  SimTime stuck_since() const { return progress_; }
  /// Nothing waits, and all that was sent is acknowledged.
  bool is_done() const { return queue_.empty() && outstanding_.empty(); }
  /// One fragment is in flight, for the first time, and nothing waits behind it.
  bool has_lone_fragment() const {
    return queue_.empty() && outstanding_.size() == 1 && !outstanding_.front().fragment.again && lost_ == 0;
  }
  /// Fragments that have been made.
  std::uint32_t cut_so_far() const { return first_ + static_cast<std::uint32_t>(outstanding_.size()); }
  /// Bytes of the owner's messages that are not acknowledged.
  std::int64_t buffered(std::uint32_t owner = 0) const {
    return owner < buffered_.size() ? buffered_[owner] : 0;
  }
  /// The same for all owners together. O(owners).
  std::int64_t backlog() const;

 private:
  struct Queued {
    std::uint32_t message = 0;
    std::uint32_t owner = 0;
    std::int64_t left = 0;
    /// Its fragments carry headers.
    bool cut = false;
    bool started = false;
  };
  struct Outstanding {
    Fragment fragment;
    std::uint32_t owner = 0;
    std::int64_t payload = 0;
    /// When the last transmission left the link.
    SimTime left{};
    bool acknowledged = false;
    bool lost = false;
  };
  struct Leaving {
    SimTime at{};
    std::int64_t bytes = 0;
  };

  /// The further state with congestion control.
  struct Packets {
    CongestionWindow window;
    /// The sequences of the last transmissions, from the oldest that no other has overtaken.
    ShortList<std::uint32_t> sent;
    /// No fragment before this sequence is marked as lost.
    std::uint32_t first_lost = 0, losses = 0;
    /// The payload of all outstanding fragments.
    std::int64_t outstanding_bytes = 0;
    causes::SendLimit limit = causes::SendLimit::none;
    std::vector<Fragment> joined;
  };

  // stream_packets.cpp
  std::optional<Fragment> next_packet(SimTime now, const StreamSettings& settings);
  std::int64_t packet_payload(const StreamSettings& settings) const;
  void cut_packet(std::int64_t payload);
  void count_sent(const Outstanding& o);
  void find_lost_packets(std::uint32_t margin);
  void lose_packet(Outstanding& o);

  Duration timeout() const;
  void take_turns();
  void cut(std::int64_t payload);
  void settle(Outstanding& o);
  void find_lost(std::uint32_t margin);
  bool may_hand(std::int64_t bytes, const StreamSettings& settings) const {
    return in_link_ == 0 || in_link_ + bytes <= settings.window.count;
  }
  bool is_queue_long(SimTime now) const;

  ShortList<Queued> queue_;
  /// A fragment of the first message has just gone, and others may have waited for longer.
  bool turn_is_over_ = false;
  /// From sequence first_ on, in order.
  ShortList<Outstanding> outstanding_;
  std::uint32_t first_ = 0;
  std::uint32_t transmissions_ = 0;
  /// The latest transmission that is known to have arrived, plus one.
  std::uint32_t arrived_ = 0;
  std::size_t lost_ = 0;
  /// Position in outstanding_ of the fragment that next() gave.
  std::size_t given_ = 0;

  ShortList<Leaving> leaving_;
  std::int64_t in_link_ = 0;
  bool waits_for_window_ = false, follows_linux_ = false;

  /// By owner.
  ShortList<std::int64_t> buffered_;
  RoundTrip round_trip_;
  Duration longest_timeout_ = kTimeoutBounds.most;
  SimTime timer_from_{};
  SimTime progress_{};
  Rare<Packets> packets_;
};

/// The receiving end of a connection. A value.
class StreamReceiver {
 public:
  /// A fragment comes. Messages that it completes are added to `completed`, in order.
  void receive(const Fragment& fragment, std::vector<std::uint32_t>& completed);
  /// The first fragment that has not come.
  std::uint32_t expected() const { return expected_; }

 private:
  struct Piece {
    std::uint32_t message = 0;
    bool last = false;
    std::uint8_t following = 0;
  };
  std::uint32_t expected_ = 0;
  /// Came before one that should have come first. By sequence.
  Rare<std::map<std::uint32_t, Piece>> early_;
};

}  // namespace netsplit
