#pragma once
// Supervision: what becomes of an actor that fails while it handles a message. Source: apache/pekko,
// actor/FaultHandling.scala for `restart`, actor/typed/internal/Supervision.scala for `restart-with-backoff`.

#include <cstdint>
#include <string_view>
#include <variant>

#include "sim/base/random.hpp"
#include "sim/protocols/resilience/backoff.hpp"

namespace netsplit::actors {

/// What the supervisor has decided.
enum class Directive : std::uint8_t {
  resume,    ///< it goes on with the state that it had, broken or not
  restart,   ///< it begins anew, without its state; its mailbox and its references stay
  stop,      ///< it is gone: what is in its mailbox and what comes is a dead letter
  escalate,  ///< its supervisor fails in its place, and is supervised itself
};

/// At once, and any number of times by default. This is the default of Akka's and Pekko's classic API; in the
/// typed API an actor without a supervision strategy is stopped.
struct Restart {
  static constexpr std::string_view name = "restart";
  static constexpr Text help{"the actor restarts at once; it stops after too many restarts",
                             "el actor se reinicia de inmediato; tras demasiados reinicios se detiene"};
  /// -1: any number.
  std::int32_t max_retries = -1;
  /// 0: all restarts count. Else the count begins anew when so much time has passed since it began.
  Duration within{0};
  static void fields(Fields<Restart>& f) {
    f("max-retries", &Restart::max_retries,
      {"maximum number of restarts; the next failure stops the actor; -1: no limit",
       "máximo de reinicios; el siguiente fallo detiene al actor; -1: sin límite"})
        .at_least(-1)
        .may_raise();
    f("within", &Restart::within,
      {"time window in which restarts are counted; 0s: no limit",
       "ventana de tiempo en la que se cuentan los reinicios; 0s: sin límite"});
  }
};

/// After a wait that grows with each failure, and is forgotten after (min-backoff + max-backoff) / 2 without
/// one.
struct RestartWithBackoff : resilience::Backoff {
  static constexpr std::string_view name = "restart-with-backoff";
  static constexpr Text help{"the actor restarts after a delay that grows with each failure",
                             "el actor se reinicia tras una espera que crece con cada fallo"};
  /// -1: any number. Those count that the wait remembers.
  std::int32_t max_restarts = -1;
  /// Messages that wait for the actor while it is away. Source: apache/pekko, restart-stash-capacity.
  std::uint32_t stash_capacity = 1000;
  static void fields(Fields<RestartWithBackoff>& f) {
    resilience::declare_backoff(f);
    f("max-restarts", &RestartWithBackoff::max_restarts,
      {"maximum number of restarts in a row; the next failure stops the actor; -1: no limit",
       "máximo de reinicios seguidos; el siguiente fallo detiene al actor; -1: sin límite"})
        .at_least(-1)
        .may_raise();
    f("restart-stash-capacity", &RestartWithBackoff::stash_capacity,
      {"messages kept until the actor restarts; further messages become dead letters",
       "mensajes que se guardan hasta que el actor se reinicia; los demás quedan como mensajes sin destinatario"})
        .may_raise();
  }
};

struct Stop {
  static constexpr std::string_view name = "stop";
  static constexpr Text help{"the actor stops, and messages sent to it are lost",
                             "el actor se detiene, y los mensajes que se le envían se pierden"};
};
struct Escalate {
  static constexpr std::string_view name = "escalate";
  static constexpr Text help{"the failure is passed on to the actor's supervisor",
                             "el fallo pasa al supervisor del actor"};
};
struct Resume {
  static constexpr std::string_view name = "resume";
  static constexpr Text help{
      "the actor continues with its corrupt state, and fails on every later message",
      "el actor sigue con su estado corrupto, y falla con todos los mensajes posteriores"};
};
using SupervisorStrategy = std::variant<Restart, RestartWithBackoff, Stop, Escalate, Resume>;

/// What a supervisor remembers of one actor's failures.
class Supervision {
 public:
  struct Decision {
    Directive directive = Directive::restart;
    /// How long the actor does nothing before its restart. `stash_capacity` messages wait for it meanwhile.
    Duration after{0};
  };

  /// It has failed. Takes one draw for a wait, else none.
  Decision fail(const SupervisorStrategy& strategy, LocalTime now, Stream& stream) {
    if (const auto* restart = std::get_if<Restart>(&strategy))
      return {may_restart(*restart, now) ? Directive::restart : Directive::stop};
    if (const auto* backoff = std::get_if<RestartWithBackoff>(&strategy))
      return back_off(*backoff, now, stream);
    if (std::holds_alternative<Stop>(strategy)) return {Directive::stop};
    return {std::holds_alternative<Escalate>(strategy) ? Directive::escalate : Directive::resume};
  }

 private:
  /// The window opens with the first restart and opens anew with the first one after it. As in Akka, a window
  /// without a number allows one restart.
  bool may_restart(const Restart& limit, LocalTime now) {
    if (limit.max_retries == 0) return false;
    if (limit.within == Duration{0}) {
      ++restarts_;
      return limit.max_retries < 0 || restarts_ <= static_cast<std::uint32_t>(limit.max_retries);
    }
    if (restarts_ == 0 || now - since_ > limit.within) {
      restarts_ = 1;
      since_ = now;
      return true;
    }
    ++restarts_;
    return restarts_ <= static_cast<std::uint32_t>(limit.max_retries < 0 ? 1 : limit.max_retries);
  }

  Decision back_off(const RestartWithBackoff& strategy, LocalTime now, Stream& stream) {
    if (now - since_ >= (strategy.min_backoff + strategy.max_backoff) / 2) restarts_ = 0;
    if (strategy.max_restarts >= 0 && restarts_ >= static_cast<std::uint32_t>(strategy.max_restarts))
      return {Directive::stop};
    const Duration wait = strategy.delay(restarts_++, stream);
    since_ = now + wait;
    return {Directive::restart, wait};
  }

  std::uint32_t restarts_ = 0;
  /// `restart`: when the window opened; with back-off: when it last began anew.
  LocalTime since_{};
};

}  // namespace netsplit::actors
