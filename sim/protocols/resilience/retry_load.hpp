#pragma once
// Detects the sustaining effect of a metastable failure (Bronson et al., HotOS 2021): a server falls behind,
// although it would have room for all requests that are no retries.

#include <cstdint>
#include <optional>
#include <utility>

namespace netsplit::resilience {

class RetryLoad {
 public:
  /// The requests that arrived while the last ones were served.
  struct Round {
    std::uint32_t served = 0;
    std::uint32_t came = 0;
    std::uint32_t retries = 0;
    /// No work took longer than usual.
    bool at_speed = true;
  };

  void note_arrival(bool is_retry) {
    ++round_.came;
    if (is_retry) ++round_.retries;
  }
  void note_slow_work() { round_.at_speed = false; }

  /// Counts a served request. `is_behind`: the server has lately served requests after their timeouts.
  /// Returns the round that this request completes, if only its retries exceeded the server's capacity.
  std::optional<Round> note_served(bool is_behind) {
    if (!is_behind) round_ = {};
    if (!is_behind || ++round_.served < kRequestsPerRound) return {};
    const Round round = std::exchange(round_, {});
    const bool has_room_for_new = round.came - round.retries <= round.served;
    const bool falls_behind = 4 * round.came > 5 * round.served;
    if (!round.at_speed || !has_room_for_new || !falls_behind) return {};
    return round;
  }

 private:
  /// Enough that chance does not decide.
  static constexpr std::uint32_t kRequestsPerRound = 100;
  Round round_;
};

}  // namespace netsplit::resilience
