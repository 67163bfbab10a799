// The sender of a stream with congestion control. It fills packets as TCP does, whatever the sizes of the
// messages. Each packet takes amortised constant time, because a window may hold thousands.

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/net/stream.hpp"

namespace netsplit {

std::optional<Fragment> StreamSender::next_packet(SimTime now, const StreamSettings& settings) {
  using causes::SendLimit;
  Packets& packets = *packets_.get();
  const auto wait_for = [&](SendLimit limit) {
    packets.limit = limit;
    return std::nullopt;
  };
  packets.joined.clear();
  if (lost_ == 0 && queue_.empty()) return wait_for(SendLimit::none);
  if (outstanding_.empty()) {
    if (now - progress_ > timeout()) packets.window.on_idle();
    timer_from_ = progress_ = now;
  } else if (round_trip_.is_backed_off() && !outstanding_.front().lost) {
    return wait_for(SendLimit::timeout);
  }
  if (settings.interleave) take_turns();
  if (lost_ > 0) {
    packets.first_lost = std::max(packets.first_lost, first_);
    while (!outstanding_[packets.first_lost - first_].lost) ++packets.first_lost;
  }
  given_ = lost_ > 0 ? packets.first_lost - first_ : outstanding_.size();
  const std::int64_t payload = lost_ > 0 ? outstanding_[given_].payload : packet_payload(settings);
  if (lost_ == 0 && packets.outstanding_bytes + payload > settings.receive_window.count &&
      !outstanding_.empty())
    return wait_for(SendLimit::receive_window);
  if (!packets.window.admits(Bytes{payload})) return wait_for(SendLimit::congestion_window);
  waits_for_window_ = is_queue_long(now) || !may_hand(payload + kTcpHeaderBytes, settings);
  if (waits_for_window_) return wait_for(SendLimit::none);

  if (lost_ == 0) cut_packet(payload);
  Outstanding& o = outstanding_[given_];
  if (std::exchange(o.lost, false)) {
    --lost_;
    o.fragment.again = true;
  }
  o.fragment.transmission = transmissions_++;
  count_sent(o);
  return o.fragment;
}

/// The waiting messages of one owner share a packet.
std::int64_t StreamSender::packet_payload(const StreamSettings& settings) const {
  const std::int64_t room = std::min(settings.fragment, settings.receive_window).count;
  const Queued& first = queue_.front();
  const bool may_share = !settings.interleave && first.message < kFirstStreamSignal;
  const std::size_t most = may_share ? std::numeric_limits<decltype(Fragment::following)>::max() : 1;
  std::int64_t payload = first.left;
  for (std::size_t i = 1; i < std::min(queue_.size(), most) && payload < room; ++i) {
    if (queue_[i].owner != first.owner || queue_[i].message >= kFirstStreamSignal) break;
    payload += queue_[i].left;
  }
  return std::min(payload, room);
}

void StreamSender::cut_packet(std::int64_t payload) {
  Packets& packets = *packets_.get();
  cut(std::min(payload, queue_.front().left));
  Outstanding& o = outstanding_[outstanding_.size() - 1];
  while (o.payload < payload) {
    Queued& message = queue_.front();
    const std::int64_t part = std::min(message.left, payload - o.payload);
    o.payload += part;
    message.left -= part;
    message.started = true;
    packets.joined.push_back({.message = message.message, .first = true, .last = message.left == 0});
    if (message.left > 0) break;
    ++o.fragment.following;
    queue_.pop_front();
  }
  o.fragment.bytes = static_cast<std::uint32_t>(payload + kTcpHeaderBytes);
  packets.outstanding_bytes += payload;
}

void StreamSender::count_sent(const Outstanding& o) {
  packets_.get()->window.on_sent(o.fragment.transmission, Bytes{o.payload});
  packets_.get()->sent.push_back(o.fragment.sequence);
}

/// A packet is lost when one that was sent `margin` transmissions later has arrived. Only a timeout finds a
/// lost retransmission (RFC 6675).
void StreamSender::find_lost_packets(std::uint32_t margin) {
  for (auto& sent = packets_.get()->sent; !sent.empty(); sent.pop_front()) {
    if (sent.front() < first_) continue;
    if (transmissions_ - sent.size() + margin >= arrived_) return;
    if (Outstanding& o = outstanding_[sent.front() - first_]; !o.fragment.again) lose_packet(o);
  }
}

void StreamSender::lose_packet(Outstanding& o) {
  if (o.acknowledged || std::exchange(o.lost, true)) return;
  Packets& packets = *packets_.get();
  packets.first_lost = lost_++ == 0 ? o.fragment.sequence : std::min(packets.first_lost, o.fragment.sequence);
  ++packets.losses;
  packets.window.on_lost(o.fragment.transmission, Bytes{o.payload});
}

}  // namespace netsplit
