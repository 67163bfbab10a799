#pragma once
// Clients estimate the time of a server with a bound on their error, and use the bound for commit wait.
// Sources: Cristian, Probabilistic clock synchronization, 1989. Corbett et al., Spanner, OSDI 2012, 3
// and 4.1.2.

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/clock_sync/messages.hpp"

namespace netsplit::clock_sync {

enum class Bug : std::uint8_t { none, no_wait, half_wait, ignores_drift, ignores_delay };

struct ClockSync {
  static constexpr std::string_view name = "clock-sync";
  static constexpr std::string_view synonyms = "cristian, ntp, truetime, commit wait, relojes físicos";
  static constexpr Text about{"clock synchronisation with an error bound, and commit wait",
                              "sincronización de relojes con cota de error, y espera de confirmación"};
  static constexpr Appearance appearance{NodeRole::service};

  struct Config {
    /// kNobody: the first node with this protocol. The clients trust its wall clock.
    NodeId server = kNobody;
    /// 0: a client asks only on the command `sync`.
    Duration poll = std::chrono::seconds{30};
    Duration min_delay{0};
    /// Source: Spanner, section 3.
    Probability max_drift{200e-6};
    Bug bug = Bug::none;
    static void fields(Fields<Config>& f);
  };

  using Serves = List<Port>;
  using Commands = List<Sync, Write>;
  using Marks = List<Adjusts, Stamps, Confirms, LacksBound>;
  enum class Timer : std::uint8_t { poll, commit_wait };
  static constexpr std::string_view timer_names[] = {"poll", "commit-wait"};
  enum : std::uint8_t { kWait, kBound };
  enum : std::uint8_t { kRefusedWrites };
  enum : std::uint8_t { kTooFast };
  static constexpr Text model_limits[] = {
      {"A round trip took less than twice min-delay. The client then takes its clock for exact.",
       "Una ida y vuelta duró menos que el doble de min-delay. El cliente da entonces su reloj por exacto."}};

  /// No node can read the true time, so the invariants read a history.
  static constexpr std::string_view history = "timestamps", spanish_history = "marcas de tiempo";
  enum : std::uint8_t { kRead, kWrite };
  static constexpr std::string_view operations[] = {"read", "write"};
  static constexpr std::string_view spanish_operations[] = {"lecturas", "escrituras"};

  void on_start(Context<ClockSync>& ctx);
  void on_command(Context<ClockSync>& ctx, const Sync&);
  void on_command(Context<ClockSync>& ctx, const Write& write);
  void on_message(Context<ClockSync>& ctx, NodeId from, const AskTime& ask);
  void on_message(Context<ClockSync>& ctx, NodeId, const Time& answer);
  void on_message(Context<ClockSync>& ctx, NodeId, const YourTurn&) { on_command(ctx, Write{}); }
  void on_timer(Context<ClockSync>& ctx, Timer timer, About about);

  // declarations.cpp
  static const Guarantee guarantees[2];
  static const Invariant invariants[2];
  static const Measure measures[2];
  static const Total totals[1];
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::p99,
      .of = "wait",
      .says = {"99 % of the writes wait at most {}", "el 99 % de las escrituras espera como mucho {}"},
      .beside = "writes.without-bound"};
  static constexpr Need needs[] = {
      {.protocol = name,
       .kind = Need::Kind::same,
       .parameter = "server",
       .remedy = {
           "without \"server\", a group has the default. Give all groups one value",
           "sin \"server\", un grupo tiene el valor por defecto. Indique el mismo en todos los grupos"}}};
  static void observe(Observed<ClockSync>& o);
  static void badge(const ClockSync& self, Badge& b);

 private:
  /// The last exchange with the server.
  struct Sample {
    LocalTime asked{}, answered{};
    /// The estimate of the true time at `answered`, and its bound without drift.
    WallTime estimate{};
    Duration bound{0};
  };
  /// The true time is in [reading - bound, reading + bound].
  struct Interval {
    WallTime reading{};
    Duration bound{0};
    WallTime earliest() const { return reading - bound; }
    WallTime latest() const { return reading + bound; }
  };
  struct OpenWrite {
    WallTime stamp{};
    LocalTime began{};
    NodeId then = kNobody;
  };

  /// Nothing for a client that has no answer yet.
  std::optional<Interval> interval(LocalTime now, WallTime wall, const Config& config) const;
  std::optional<Interval> read_clock(Context<ClockSync>& ctx) const;
  void wait_or_confirm(Context<ClockSync>& ctx, OperationId id);

  NodeId server_ = kNobody;
  bool is_server_ = false;
  std::optional<Sample> sample_;
  std::map<OperationId, OpenWrite> writes_;
  WallTime last_stamp_{};
};

}  // namespace netsplit::clock_sync
