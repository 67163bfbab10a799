#pragma once
// When work is worth a word to whoever waits for it.

#include <cstdint>

namespace netsplit {

/// Whether work of which `share` is done after so many seconds has taken a while, or is seen to be going to:
/// nobody has to wait half a second to learn that a run takes minutes.
constexpr bool takes_long(double seconds, double share) {
  constexpr double kAWhile = 0.5, kSoonest = 0.08, kLong = 2;
  return seconds > kAWhile || (seconds > kSoonest && seconds > kLong * share);
}

/// How many more seconds work takes of which `share` is done after so many. A first guess may be years.
constexpr double seconds_to_go(double seconds, double share) {
  constexpr double kLeastShare = 1e-9;
  return seconds * (1 - share) / (share > kLeastShare ? share : kLeastShare);
}

/// How long work goes on until it is seen how long it will take. Unit: seconds.
inline constexpr double kFirstLook = 0.1;

/// Whether a run must go on before its length is estimated. On a busy computer, kFirstLook can pass within
/// the first events, and a short run would seem to take years.
constexpr bool is_too_early_to_estimate(double seconds, std::uint64_t events) {
  constexpr double kLongestLook = 5;
  constexpr std::uint64_t kEnoughEvents = 5000;
  return seconds < (events < kEnoughEvents ? kLongestLook : kFirstLook);
}

/// Whether to ask whoever waits before all of that is done.
constexpr bool takes_minutes(double seconds_left) { return seconds_left > 60; }

}  // namespace netsplit
