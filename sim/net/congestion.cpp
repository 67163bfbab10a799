#include "sim/net/congestion.hpp"

#include <algorithm>

namespace netsplit {

CongestionWindow::CongestionWindow(Bytes segment) : segment_(segment.count), size_(initial_size()) {}

/// RFC 6928, 2.
std::int64_t CongestionWindow::initial_size() const {
  constexpr std::int64_t kBytes = 14'600;
  return std::min(10 * segment_, std::max(2 * segment_, kBytes));
}

bool CongestionWindow::admits(Bytes payload) {
  if (admits_one_ || in_flight_ == 0 || in_flight_ + payload.count <= size_) return true;
  limited_end_ = next_;
  return false;
}

void CongestionWindow::on_sent(std::uint32_t packet, Bytes payload) {
  in_flight_ += payload.count;
  next_ = packet + 1;
  admits_one_ = false;
}

void CongestionWindow::on_acknowledged(std::uint32_t packet, Bytes payload) {
  const bool is_used = packet < limited_end_ || in_flight_ + segment_ > size_;
  in_flight_ -= payload.count;
  if (packet < recovery_end_ || !is_used) return;
  if (size_ < threshold_) {  // RFC 5681, equation 2: slow start
    size_ += std::min(payload.count, segment_);
    return;
  }
  acknowledged_ += payload.count;
  if (acknowledged_ < size_) return;
  acknowledged_ -= size_;
  size_ += segment_;
}

/// RFC 9002, 7.3.2: the losses of one window count as one.
void CongestionWindow::on_lost(std::uint32_t packet, Bytes payload) {
  in_flight_ -= payload.count;
  if (packet < recovery_end_) return;
  begin_recovery();
  size_ = std::min(size_, threshold_);
}

void CongestionWindow::on_timeout() {
  begin_recovery();
  size_ = segment_;
}

/// RFC 5681, equation 4. Like Linux, it halves the window instead of the bytes in flight, in whole packets.
void CongestionWindow::begin_recovery() {
  // Repeated timeouts keep the threshold of the first one.
  if (size_ > segment_) threshold_ = std::max<std::int64_t>(size_ / segment_ / 2, 2) * segment_;
  acknowledged_ = 0;
  recovery_end_ = next_;
  admits_one_ = true;
}

/// RFC 5681, 4.1.
void CongestionWindow::on_idle() { size_ = std::min(size_, initial_size()); }

}  // namespace netsplit
