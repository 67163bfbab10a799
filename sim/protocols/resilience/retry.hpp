#pragma once
// Trying again: how often, and after which wait.

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/protocols/resilience/backoff.hpp"

namespace netsplit::resilience {

/// An alternative of a parameter: what failed once has failed.
struct NoRetry {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"no retries", "sin reintentos"};
};

/// An alternative of a parameter. The owner counts the attempts of each call, and arms a timer for the wait.
struct Retry : Backoff {
  static constexpr std::string_view name = "retry";
  static constexpr Text help{"retries with growing waits", "reintenta con esperas cada vez más largas"};

  /// The first one among them.
  std::uint32_t attempts = 3;

  /// The wait before the next attempt when `made` attempts have failed, nothing if they were the last.
  /// Requires made > 0. Takes one draw, or none after the last.
  std::optional<Duration> next(std::uint32_t made, Stream& stream) const {
    if (made >= attempts) return std::nullopt;
    return delay(made - 1, stream);
  }

  static void fields(Fields<Retry>& f) {
    f("attempts", &Retry::attempts, {"total number of attempts", "número total de intentos"})
        .at_least(1)
        .tunable();
    declare_backoff(f);
  }
};

}  // namespace netsplit::resilience
