#pragma once
// Where the time of a service's requests goes: work, queues, calls and queries.

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/time.hpp"
#include "sim/node/views.hpp"

namespace netsplit::microservice {

enum class Phase : std::uint8_t { worker, processor, work, lease, call, connection, query };

/// A phase, and the node that the request waits for in it. kNobody: the service's own node.
using Spending = std::pair<Phase, NodeId>;

/// Divides the time of one request among its phases.
class Stopwatch {
 public:
  Stopwatch() = default;
  explicit Stopwatch(LocalTime arrived) : since_(arrived) {}

  /// Names the phase to which the next lap() adds its time.
  void wait_for(Phase phase, NodeId node = kNobody) { current_ = {phase, node}; }
  /// Adds the work at once. The rest of the time until the next lap() is a wait for the processor.
  void work(Duration takes) {
    laps_.emplace_back(Spending{Phase::work, kNobody}, takes);
    since_ += takes;
    wait_for(Phase::processor);
  }
  /// Adds the time since the last lap to the current phase.
  void lap(LocalTime now) {
    if (now > since_) laps_.emplace_back(current_, now - since_);
    since_ = now;
  }
  const std::vector<std::pair<Spending, Duration>>& laps() const { return laps_; }

 private:
  LocalTime since_{};
  Spending current_{Phase::worker, kNobody};
  std::vector<std::pair<Spending, Duration>> laps_;
};

/// Sums the phases of many requests.
class TimeSpent {
 public:
  void add(const Stopwatch& request) {
    ++requests_;
    for (const auto& [spending, time] : request.laps()) sums_[spending] += static_cast<double>(time.count());
  }

  /// Adds a row for each phase and node, the longest first: phase, node, mean time, and share of the total.
  void add_rows(ViewRows& rows) const {
    constexpr std::string_view kNames[] = {"worker", "processor",  "work", "lease",
                                           "call",   "connection", "query"};
    constexpr std::int64_t kPercent = 10'000'000'000;
    std::vector<std::pair<Spending, double>> sorted(sums_.begin(), sums_.end());
    std::stable_sort(sorted.begin(), sorted.end(),
                     [](const auto& a, const auto& b) { return a.second > b.second; });
    double total = 0;
    for (const auto& [spending, sum] : sorted) total += sum;
    for (const auto& [spending, sum] : sorted) {
      if (sum == 0) continue;
      rows.add(kNames[static_cast<std::size_t>(spending.first)], spending.second,
               Duration{std::llround(sum / static_cast<double>(requests_))},
               std::llround(100 * sum / total) * kPercent);
    }
  }

 private:
  std::uint64_t requests_ = 0;
  /// Nanoseconds. Only the table reads them, so rounding cannot change a run.
  std::map<Spending, double> sums_;
};

}  // namespace netsplit::microservice
