#pragma once
// Exponential back-off with jitter: each wait is twice the one before, up to a limit, and a random part
// longer, so that those who failed together do not come back together.

#include <algorithm>
#include <cstdint>

#include "sim/base/random.hpp"
#include "sim/base/units.hpp"
#include "sim/node/fields.hpp"

namespace netsplit::resilience {

/// Named as the arguments of `retry` and of `restartWithBackoff` in Akka and Pekko, which have no defaults:
/// these are those of their examples.
struct Backoff {
  Duration min_backoff = std::chrono::seconds{3};
  Duration max_backoff = std::chrono::seconds{30};
  /// The most that chance adds, as a part of the wait. It may so exceed max_backoff.
  Probability random_factor{0.2};

  /// The wait after `before` earlier ones: min_backoff * 2^before. Takes one draw.
  Duration delay(std::uint32_t before, Stream& stream) const {
    Duration wait = std::min(min_backoff, max_backoff);
    for (std::uint32_t i = 0; i < before && Duration{0} < wait && wait < max_backoff; ++i)
      wait = wait > max_backoff / 2 ? max_backoff : 2 * wait;
    const double more = static_cast<double>(wait.count()) * (stream.unit() * random_factor.value);
    return wait + Duration{static_cast<std::int64_t>(more)};
  }
};

/// Declares the three as fields of a struct that derives from Backoff.
template <class C>
void declare_backoff(Fields<C>& f) {
  f("min-backoff", static_cast<Duration C::*>(&C::min_backoff), {"the first wait", "la primera espera"})
      .at_least(std::chrono::microseconds{1})
      .tunable();
  f("max-backoff", static_cast<Duration C::*>(&C::max_backoff),
    {"the longest wait; each wait doubles up to this limit",
     "la espera máxima; cada espera se duplica hasta este límite"})
      .at_least(std::chrono::microseconds{1})
      .tunable();
  f("random-factor", static_cast<Probability C::*>(&C::random_factor),
    {"maximum random addition to a wait, as a fraction of the wait",
     "aumento aleatorio máximo de una espera, como fracción de ella"});
}

}  // namespace netsplit::resilience
