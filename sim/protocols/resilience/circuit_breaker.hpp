#pragma once
// A circuit breaker: after too many failures in a row calls fail at once, for a while; then one is let
// through to see whether the other side is well again. Source: apache/pekko, pattern/CircuitBreaker.scala.

#include <cstdint>
#include <optional>
#include <string_view>

#include "sim/base/random.hpp"
#include "sim/base/units.hpp"
#include "sim/node/badge.hpp"
#include "sim/node/fields.hpp"

namespace netsplit::resilience {

/// An alternative of a parameter: every call goes out.
struct NoBreaker {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"every call is sent", "se envían todas las llamadas"};
};

/// An alternative of a parameter. Names and defaults are those of pekko.circuit-breaker.default, whose
/// call-timeout is a matter of whoever times the calls.
struct BreakerSettings {
  static constexpr std::string_view name = "circuit-breaker";
  static constexpr Text help{"after failures in a row, calls fail at once for a while",
                             "tras varios fallos seguidos, las llamadas fallan al momento durante un rato"};
  std::uint32_t max_failures = 10;
  Duration reset_timeout = std::chrono::seconds{15};
  Duration max_reset_timeout = std::chrono::hours{24 * 36'500};
  /// Pekko takes fractions too.
  std::uint32_t exponential_backoff = 1;
  Probability random_factor{0.0};

  static void fields(Fields<BreakerSettings>& f) {
    f("max-failures", &BreakerSettings::max_failures,
      {"consecutive failures that open the breaker", "fallos seguidos que abren el circuito"})
        .at_least(1)
        .tunable();
    f("reset-timeout", &BreakerSettings::reset_timeout,
      {"how long it stays open before it lets one call through",
       "cuánto sigue abierto antes de dejar pasar una llamada"})
        .at_least(std::chrono::microseconds{1})
        .tunable();
    f("max-reset-timeout", &BreakerSettings::max_reset_timeout,
      {"upper limit for reset-timeout", "valor máximo de reset-timeout"});
    f("exponential-backoff", &BreakerSettings::exponential_backoff,
      {"factor that multiplies reset-timeout each time the trial call fails",
       "factor por el que se multiplica reset-timeout cada vez que falla la llamada de prueba"})
        .at_least(1);
    f("random-factor", &BreakerSettings::random_factor,
      {"maximum random addition to the next reset-timeout, as a fraction of it",
       "aumento aleatorio máximo del siguiente reset-timeout, como fracción de su valor"});
  }
};

/// The breaker before one service, at one caller. It knows no time: its owner times the calls, and says when
/// the time to try again has come.
///
///   const auto leave = breaker.call();               // refused: fail at once
///   breaker.succeed(leave);                          // an answer came
///   if (auto wait = breaker.fail(leave, settings, ctx.random())) ctx.arm(Timer::reset, *wait);
///   breaker.attempt_reset();                         // when Timer::reset fires
class CircuitBreaker {
 public:
  enum class State : std::uint8_t { closed, open, half_open };
  /// What the breaker says to a call. Whoever calls keeps it until the call is over.
  enum class Leave : std::uint8_t { refused, given, trial };

  State state() const { return state_; }
  /// In a row, while it is closed.
  std::uint32_t failures() const { return failures_; }

  /// Open, it refuses; half-open, all but the first.
  Leave call() {
    if (state_ == State::closed) return Leave::given;
    if (state_ == State::open || trying_) return Leave::refused;
    trying_ = true;
    return Leave::trial;
  }

  /// That call got its answer. True if this closes the breaker. An answer to a call from before it opened
  /// does not.
  bool succeed(Leave leave) {
    if (leave == Leave::given) failures_ = 0;
    if (leave != Leave::trial || state_ != State::half_open) return false;
    state_ = State::closed;
    failures_ = 0;
    reset_ = Duration{0};
    return true;
  }

  /// That call failed, or took too long. If this opens the breaker: the time after which
  /// attempt_reset() is due. Takes one draw then.
  std::optional<Duration> fail(Leave leave, const BreakerSettings& settings, Stream& stream) {
    if (leave == Leave::given && (++failures_ < settings.max_failures || state_ != State::closed))
      return std::nullopt;
    if (leave == Leave::refused || (leave == Leave::trial && state_ != State::half_open)) return std::nullopt;
    state_ = State::open;
    const Duration wait = reset_ > Duration{0} ? reset_ : settings.reset_timeout;
    const double longer = static_cast<double>(wait.count()) * settings.exponential_backoff *
                          (1.0 + stream.unit() * settings.random_factor.value);
    reset_ = longer < static_cast<double>(settings.max_reset_timeout.count())
                 ? Duration{static_cast<std::int64_t>(longer)}
                 : wait;
    return wait;
  }

  /// The next call is let through. Nothing if it is not open.
  void attempt_reset() {
    if (state_ != State::open) return;
    state_ = State::half_open;
    trying_ = false;
  }

 private:
  State state_ = State::closed;
  /// Half-open: the one call is under way.
  bool trying_ = false;
  std::uint32_t failures_ = 0;
  /// How long it stays open next time; 0 stands for the configured time.
  Duration reset_{0};
};

/// Shows the time until the first open breaker of a node lets a trial call through. `reset` is its timer.
template <class Timer>
void show_open_breaker(Timer reset, const BreakerSettings* settings, Badge& b) {
  if (settings == nullptr || !b.deadline(reset)) return;
  b.timer({"the open breaker", "el circuito abierto"}, reset, settings->reset_timeout);
  b.caption(CaptionRank::harm,
            {"[The circuit breaker of {0} is open]: calls have failed, so it refuses new ones at once.",
             "[El circuito de {0} está abierto]: han fallado llamadas, y rechaza las nuevas al instante."});
}

}  // namespace netsplit::resilience
