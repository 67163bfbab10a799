#include "sim/net/stream.hpp"

#include <algorithm>
#include <numeric>

#include "sim/base/invariant.hpp"

namespace netsplit {
namespace {

/// A fragment counts as lost when one that was sent so many transmissions later has arrived. Source: RFC
/// 9002, kPacketThreshold; the three duplicate acknowledgements of RFC 5681.
constexpr std::uint32_t kOvertaken = 3;
/// A tick of a kernel with HZ=250.
constexpr Duration kJiffy = std::chrono::milliseconds{4};
/// TCP_RTO_MIN and two ticks. Measured retransmissions come at about 0.208 s times 2^n.
constexpr Duration kLinuxLeastTimeout = std::chrono::milliseconds{208};
/// A measured link of 256 kbit/s queued at most so long.
constexpr Duration kLinuxLongestQueue = std::chrono::milliseconds{300};

/// Rounds the end of a timer up to a slot of Linux's timer wheel. Each level has 63 slots, and is eight times
/// coarser than the one before it. Source: kernel/time/timer.c.
SimTime on_timer_wheel(SimTime start, Duration timeout) {
  Duration slot = kJiffy;
  while (timeout >= 63 * slot) slot *= 8;
  const SimTime end = start + timeout;
  return end + (slot - (end - SimTime{}) % slot) % slot;
}

}  // namespace

Duration linux_give_up(Duration longest_timeout) {
  constexpr int kRetries = 15;  // tcp_retries2
  Duration sum{0};
  for (int retry = 0; retry <= kRetries; ++retry)
    sum += std::min(kTimeoutBounds.least * (1 << retry), longest_timeout);
  return sum;
}

void StreamSender::add(std::uint32_t message, std::int64_t bytes, std::uint32_t owner) {
  queue_.push_back({.message = message, .owner = owner, .left = bytes});
  while (owner >= buffered_.size()) buffered_.push_back(0);
  buffered_[owner] += bytes;
}

/// Takes the next fragment off the queue of messages and puts it behind the outstanding ones.
void StreamSender::cut(std::int64_t payload) {
  Queued& message = queue_.front();
  if (!message.started) message.cut = message.left > payload;
  Fragment f{.message = message.message,
             .sequence = first_ + static_cast<std::uint32_t>(outstanding_.size()),
             .bytes = static_cast<std::uint32_t>(payload + (message.cut ? kHeaderBytes : 0)),
             .first = !message.started,
             .last = payload == message.left};
  message.started = true;
  message.left -= payload;
  outstanding_.push_back({.fragment = f, .owner = message.owner, .payload = payload});
  if (f.last) queue_.pop_front();
  turn_is_over_ = !f.last;
}

void StreamSender::take_turns() {
  if (!turn_is_over_ || queue_.size() < 2) return;
  queue_.push_back(queue_.front());
  queue_.pop_front();
  turn_is_over_ = false;
}

bool StreamSender::is_queue_long(SimTime now) const {
  return follows_linux_ && !leaving_.empty() && leaving_[leaving_.size() - 1].at - now > kLinuxLongestQueue;
}

std::optional<Fragment> StreamSender::next(SimTime now, const StreamSettings& settings) {
  while (!leaving_.empty() && leaving_.front().at <= now) {
    in_link_ -= leaving_.front().bytes;
    leaving_.pop_front();
  }
  waits_for_window_ = false;
  if (packets_.get() != nullptr) return next_packet(now, settings);
  if (lost_ == 0 && (queue_.empty() || (settings.waits_after_timeout && round_trip_.is_backed_off())))
    return {};
  if (settings.interleave) take_turns();
  std::int64_t bytes = 0, payload = 0;
  if (lost_ > 0) {
    const auto is_lost = [](const Outstanding& o) { return o.lost; };
    given_ = static_cast<std::size_t>(std::find_if(outstanding_.begin(), outstanding_.end(), is_lost) -
                                      outstanding_.begin());
    bytes = outstanding_[given_].fragment.bytes;
  } else {
    const Queued& message = queue_.front();
    const bool is_cut = message.started ? message.cut : message.left > settings.fragment.count;
    payload = std::min(message.left, settings.fragment.count);
    bytes = payload + (is_cut ? kHeaderBytes : 0);
  }
  if (is_queue_long(now) || !may_hand(bytes, settings)) {
    waits_for_window_ = true;
    return {};
  }
  if (lost_ > 0) {
    --lost_;
    outstanding_[given_].lost = false;
    outstanding_[given_].fragment.again = true;
  } else {
    if (outstanding_.empty()) timer_from_ = progress_ = now;
    cut(payload);
    given_ = outstanding_.size() - 1;
  }
  Fragment& fragment = outstanding_[given_].fragment;
  fragment.transmission = transmissions_++;
  return fragment;
}

Fragment StreamSender::adopt(std::uint32_t message, Bytes size, SimTime sent) {
  add(message, size.count);
  if (outstanding_.empty()) timer_from_ = progress_ = sent;
  packets_.get() == nullptr ? cut(size.count) : cut_packet(size.count);
  Outstanding& o = outstanding_[outstanding_.size() - 1];
  o.fragment.transmission = transmissions_++;
  o.left = sent;
  if (packets_.get() != nullptr) count_sent(o);
  return o.fragment;
}

std::int64_t StreamSender::backlog() const {
  return std::accumulate(buffered_.begin(), buffered_.end(), std::int64_t{0});
}

void StreamSender::handed(SimTime leaves) {
  Outstanding& o = outstanding_[given_];
  o.left = leaves;
  leaving_.push_back({leaves, o.fragment.bytes});
  in_link_ += o.fragment.bytes;
}

void StreamSender::move_departures(const std::map<SimTime, SimTime>& times) {
  const auto move = [&](SimTime& time) {
    if (const auto found = times.find(time); found != times.end()) time = found->second;
  };
  for (Outstanding& o : outstanding_) move(o.left);
  for (Leaving& one : leaving_) move(one.at);
}

void StreamSender::settle(Outstanding& o) {
  if (o.acknowledged) return;
  o.acknowledged = true;
  buffered_[o.owner] -= o.payload;
  if (o.lost) --lost_;
  else if (Packets* const packets = packets_.get())
    packets->window.on_acknowledged(o.fragment.transmission, Bytes{o.payload});
  o.lost = false;
}

/// Takes a segment for lost when one that was sent so many transmissions later has overtaken it.
void StreamSender::find_lost(std::uint32_t margin) {
  if (outstanding_.empty() || outstanding_.front().fragment.transmission + margin >= arrived_) return;
  for (Outstanding& o : outstanding_) {
    if (o.acknowledged || o.lost || o.fragment.transmission + margin >= arrived_) continue;
    o.lost = true;
    ++lost_;
  }
}

void StreamSender::acknowledged(SimTime now, std::uint32_t sequence, std::uint32_t transmission,
                                std::uint32_t expected) {
  INVARIANT(expected <= first_ + outstanding_.size(), "an acknowledgement of what was not sent");
  // After a silence that made the timer run out, one that was sent later is enough.
  const std::uint32_t margin = round_trip_.is_backed_off() ? 1 : kOvertaken;
  if (sequence >= first_) {
    Outstanding& o = outstanding_[sequence - first_];
    // Which transmission arrived is said, so that one that was sent again gives a sample as well.
    if (!o.acknowledged && o.fragment.transmission == transmission) round_trip_.sample(now - o.left);
    settle(o);
  }
  for (std::uint32_t s = first_; s < expected; ++s) settle(outstanding_[s - first_]);
  arrived_ = std::max(arrived_, transmission + 1);
  // RFC 6298, 5.3: later packets do not restart TCP's timer.
  if (packets_.get() == nullptr || expected > first_) timer_from_ = now;
  while (!outstanding_.empty() && outstanding_.front().acknowledged) {
    if (Packets* const packets = packets_.get()) packets->outstanding_bytes -= outstanding_.front().payload;
    outstanding_.pop_front();
    ++first_;
  }
  packets_.get() == nullptr ? find_lost(margin) : find_lost_packets(margin);
  round_trip_.end_back_off();
  progress_ = now;
}

Duration StreamSender::timeout() const {
  RoundTrip::Bounds bounds{kTimeoutBounds.least, longest_timeout_};
  if (follows_linux_) bounds.least = round_trip_.smoothed() + kLinuxLeastTimeout;
  return round_trip_.timeout(kFirstTimeout, bounds);
}

void StreamSender::timed_out(SimTime now) {
  // Linux first sends a loss probe, which does not double the timeout.
  const bool is_probe = follows_linux_ && !round_trip_.is_backed_off();
  round_trip_.back_off(is_probe ? timeout() / 2 : timeout());
  timer_from_ = now;
  Outstanding& oldest = outstanding_.front();
  if (Packets* const packets = packets_.get()) {
    packets->window.on_timeout();
    lose_packet(oldest);
    for (Outstanding& o : outstanding_)
      if (o.fragment.again) lose_packet(o);
  }
  if (oldest.lost) return;
  oldest.lost = true;
  ++lost_;
}

std::optional<SimTime> StreamSender::wakes_at() const {
  if (!waits_for_window_ || leaving_.empty()) return {};
  return leaving_.front().at;
}

std::optional<SimTime> StreamSender::deadline() const {
  if (outstanding_.empty()) return {};
  const SimTime start = std::max(timer_from_, outstanding_.front().left);
  return follows_linux_ ? on_timer_wheel(start, timeout()) : start + timeout();
}

void StreamReceiver::receive(const Fragment& fragment, std::vector<std::uint32_t>& completed) {
  if (fragment.sequence < expected_) return;
  if (fragment.sequence > expected_) {
    early_.make().try_emplace(fragment.sequence, Piece{fragment.message, fragment.last, fragment.following});
    return;
  }
  ++expected_;
  if (fragment.last) completed.push_back(fragment.message);
  if (fragment.following != 0) completed.insert(completed.end(), fragment.following, kFollowingMessage);
  if (early_.get() == nullptr) return;
  for (auto it = early_->begin(); it != early_->end() && it->first == expected_; it = early_->erase(it)) {
    ++expected_;
    if (it->second.last) completed.push_back(it->second.message);
    completed.insert(completed.end(), it->second.following, kFollowingMessage);
  }
}

}  // namespace netsplit
