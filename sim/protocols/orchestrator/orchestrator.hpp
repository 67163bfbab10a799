#pragma once
// Who decides a failover: it asks all servers of a database how far they are, and when the primary is silent
// for long it promotes the replica that is furthest ahead. As Orchestrator for MySQL, or with leases.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/failover.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit {

/// Mark: the primary is given up, and a replica is to take over.
struct FailsOver {
  static constexpr std::string_view name = "fail-over";
  static constexpr std::string_view spanish = "relevo";
  static constexpr std::string_view settings = "patience";
  static constexpr Text says{"{node} promotes {to} to replace {from}",
                             "{node} promueve a {to} en lugar de {from}"};
  static constexpr Text because{
      "{to} is the most up-to-date replica that answers, with {writes} {writes:write|writes}, and "
      "{from} does not answer",
      "{to} es la réplica más al día de las que responden, con {writes} {writes:escritura|escrituras}, "
      "y {from} no responde"};
  NodeId from = kNobody, to = kNobody;
  std::uint64_t writes = 0;
  static void fields(Fields<FailsOver>& f) {
    f("from", &FailsOver::from, {"the old primary", "el primario anterior"});
    f("to", &FailsOver::to, {"the new primary", "el nuevo primario"});
    f("writes", &FailsOver::writes, {"writes that the server has", "escrituras que tiene el servidor"});
  }
};

/// Mark: a primary has been silent for long, and is not replaced.
struct HoldsBack {
  static constexpr std::string_view name = "holds-back";
  static constexpr std::string_view spanish = "no releva";
  static constexpr std::string_view withholds = "primary, node.leader";
  static constexpr bool in_fingerprint = false;
  static constexpr std::string_view settings = "most-behind";
  static constexpr Text says{"{node} does not replace {from}", "{node} no reemplaza a {from}"};
  NodeId from = kNobody;
  static void fields(Fields<HoldsBack>& f) {
    f("from", &HoldsBack::from, {"the primary that does not answer", "el primario que no responde"});
  }
};

struct Orchestrator {
  static constexpr std::string_view name = "orchestrator";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view synonyms = "MySQL, watcher, promotion, vigilante, promoción";
  static constexpr Text about{
      "decides the failover of a database: promotes the replica that is furthest ahead",
      "decide el relevo en una base de datos: promueve la réplica más adelantada"};
  static constexpr Guarantee guarantees[] = {
      {"furthest ahead",
       {"The orchestrator promotes the responding replica that has the most writes from the last primary.",
        "El orquestador promueve, entre las réplicas que responden, la que tiene más escrituras del "
        "último primario."}},
      {"one primary",
       {"With `fences`, no replica is promoted until the old primary has stopped accepting writes, "
        "wherever it is.",
        "Con `fences` no se promueve ninguna réplica hasta que el primario anterior deja de aceptar "
        "escrituras, esté donde esté."}}};

  struct Config {
    Duration ask_every = std::chrono::seconds{10};
    Duration patience = std::chrono::seconds{30};
    bool fences = true;
    /// 0: any number.
    std::uint32_t most_behind = 0;
    Duration recovery_period_block{0};
    PeriodPhase phase = PeriodPhase::random;
    static void fields(Fields<Config>& f);
  };
  static Reaction reaction(const Config& config) {
    return {.within = config.ask_every + config.patience, .shown = {}};
  }
  struct Durable {
    /// Who leads, or is to lead; kNobody until a primary has answered.
    NodeId primary = kNobody;
    /// When it replaced a primary last.
    std::optional<WallTime> failed_over;
    /// The mark of that decision.
    MarkId decision{};
  };
  Durable durable;

  static constexpr Need needs[] = {Need::server_of(failover::Port::name)};
  using Serves = List<failover::Reports>;
  using Calls = List<failover::Port>;
  using Marks = List<FailsOver, HoldsBack>;
  enum class Timer : std::uint8_t { ask, patience };
  static constexpr std::string_view timer_names[] = {"ask", "patience"};

  static std::vector<UserText> advise_on_place(const Surroundings& around);

  void on_start(Context<Orchestrator>& ctx);
  void on_configured(Context<Orchestrator>& ctx);
  void on_timer(Context<Orchestrator>& ctx, Timer timer);
  void on_message(Context<Orchestrator>& ctx, NodeId from, const failover::Status& status);

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static void observe(Observed<Orchestrator>& o);
  static void views(Views<Orchestrator>& v);

 private:
  using Ctx = Context<Orchestrator>;
  /// What a server has said of itself.
  struct Server {
    failover::Status status;
    LocalTime heard;
    /// It has answered the last question.
    bool answers = false;
    /// It answered the poll before the last one.
    bool answered_before = false;
  };
  void ask(Ctx& ctx, NodeId server) const;
  void ask_all(Ctx& ctx);
  /// When the primary answered last, or else when this node started.
  LocalTime heard_primary() const;
  /// `is_poll_open`: answers to the last poll may still be in transit.
  void fail_over(Ctx& ctx, bool is_poll_open = false);
  /// Marks why it does not replace the primary, once for each reason.
  void hold_back(Ctx& ctx, const UserText& why);
  /// Gives a server the order that it needs, if it is not where it should be.
  void put_in_place(Ctx& ctx, NodeId server) const;

  std::map<NodeId, Server> servers_;
  LocalTime started_{};
  /// The time between two questions.
  Duration rhythm_{};
  /// Why it does not replace a silent primary; empty if there is none.
  std::string holds_back_;
};

}  // namespace netsplit
