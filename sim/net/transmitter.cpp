#include "sim/net/transmitter.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/law.hpp"
#include "sim/net/congestion.hpp"

namespace netsplit {
namespace {

/// An absurd queue stops growing at the end of time.
SimTime end_of_sending(SimTime start, Duration takes) {
  return kForever - start <= takes ? kForever - Duration{1} : start + takes;
}

}  // namespace

Duration serialisation(std::int64_t bytes, Bandwidth bandwidth) {
  INVARIANT(bandwidth.bits_per_second > 0, "a transmitter without speed");
  __extension__ using Wide = __int128;
  const Wide speed = bandwidth.bits_per_second;
  const Wide time = (Wide{bytes} * 8 * 1'000'000'000 + speed / 2) / speed;
  return time > Wide{kLongestDraw.count()} ? kLongestDraw : Duration{static_cast<std::int64_t>(time)};
}

inline void Transmitter::forget_until(SimTime now) {
  while (head_ < waiting_.size() && waiting_[head_].leaves <= now) waiting_bytes_ -= waiting_[head_++].bytes;
  if (head_ == waiting_.size()) {
    waiting_.clear();
    head_ = 0;
  } else if (head_ > 64 && head_ * 2 > waiting_.size()) {
    waiting_.erase(waiting_.begin(), waiting_.begin() + static_cast<std::ptrdiff_t>(head_));
    head_ = 0;
  }
}

Transmitter::Turn Transmitter::offer_to_router(SimTime now, std::uint32_t bytes, const Link& link) {
  constexpr std::uint32_t kLeastPackets = 100;
  forget_until(now);
  const auto found = static_cast<std::uint32_t>(waiting_.size() - head_);
  const bool is_full = found >= kLeastPackets && !link.has_buffer() &&
                       waiting_bytes_ >= kLeastPackets * kEthernetBytes &&
                       serialisation(waiting_bytes_, link.bandwidth) >= 2 * mean(link.delay);
  return is_full ? Turn{.found = found} : offer(now, bytes, link);
}

Transmitter::Turn Transmitter::offer(SimTime now, std::uint32_t bytes, const Link& link) {
  forget_until(now);
  Turn turn;
  turn.found = static_cast<std::uint32_t>(waiting_.size() - head_);
  if (turn.found >= link.buffer_packets || waiting_bytes_ + bytes > link.buffer.count) return turn;
  turn.accepted = true;
  const SimTime starts = std::max(now, free_at_);
  turn.waited = starts - now;
  turn.serialised = serialisation(bytes, link.bandwidth);
  free_at_ = end_of_sending(starts, turn.serialised);
  speed_ = link.bandwidth;
  busy_ += turn.serialised;
  waiting_.push_back({.leaves = free_at_, .bytes = bytes});
  waiting_bytes_ += bytes;
  return turn;
}

std::vector<Transmitter::Change> Transmitter::change_speed(SimTime now, Bandwidth speed) {
  forget_until(now);
  if (waiting_.empty() || speed.bits_per_second == speed_.bits_per_second) return {};
  // The first packet is in transmission.
  const double seconds_left = std::chrono::duration<double>(waiting_[head_].leaves - now).count();
  const auto rest = static_cast<std::int64_t>(seconds_left * static_cast<double>(speed_.bits_per_second) / 8);
  std::vector<Change> changes;
  SimTime free = now;
  for (std::size_t i = head_; i < waiting_.size(); ++i) {
    Waiting& packet = waiting_[i];
    const SimTime starts = free;
    if (speed.bits_per_second > 0)
      free = end_of_sending(starts, serialisation(i == head_ ? rest : packet.bytes, speed));
    changes.push_back({packet.arrival, std::exchange(packet.leaves, free), starts, free});
  }
  busy_ += free - std::exchange(free_at_, free);
  speed_ = speed;
  return changes;
}

std::vector<Transmitter::Change> Transmitter::clear(SimTime now) {
  forget_until(now);
  if (waiting_.empty()) return {};
  std::vector<Change> changes;
  for (std::size_t i = head_; i < waiting_.size(); ++i)
    changes.push_back({waiting_[i].arrival, waiting_[i].leaves});
  busy_ += now - std::exchange(free_at_, now);
  forget_until(kForever);
  return changes;
}

std::uint32_t Transmitter::packets(SimTime now) const {
  const auto left = std::upper_bound(waiting_.begin() + static_cast<std::ptrdiff_t>(head_), waiting_.end(),
                                     now, [](SimTime wanted, const Waiting& w) { return wanted < w.leaves; });
  return static_cast<std::uint32_t>(waiting_.end() - left);
}

BurstState::BurstState(const BurstLoss& law, Stream stream) : stream_(stream) {
  const double leaving = law.to_bad.value + law.to_good.value;
  bad_ = leaving > 0 && stream_.chance(Probability{law.to_bad.value / leaving});
}

BurstState::Outcome BurstState::step(const BurstLoss& law) {
  Outcome outcome;
  outcome.lost = stream_.chance(bad_ ? law.loss_bad : law.loss_good);
  if (bad_) ++run_;
  if (stream_.chance(bad_ ? law.to_good : law.to_bad)) {
    if (bad_) outcome.bad_run = run_;
    bad_ = !bad_;
    run_ = 0;
  }
  return outcome;
}

}  // namespace netsplit
