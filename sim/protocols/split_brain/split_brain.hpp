#pragma once
// The split brain resolver as a protocol: it hears what a membership below says, and has members downed by
// the strategy of its choice. Source: apache/pekko, cluster/sbr/SplitBrainResolver.scala.

#include <cstdint>
#include <map>
#include <string_view>
#include <variant>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/membership/cluster_view.hpp"
#include "sim/protocols/services/downing.hpp"
#include "sim/protocols/services/lease.hpp"
#include "sim/protocols/services/membership.hpp"
#include "sim/protocols/split_brain/any_strategy.hpp"
#include "sim/protocols/split_brain/auto_down.hpp"
#include "sim/protocols/split_brain/split_brain_resolver.hpp"
#include "sim/protocols/split_brain/strategies/keep_majority.hpp"

namespace netsplit {

/// Not a strategy but a timer: it makes two clusters of a split.
struct AutoDown {
  static constexpr std::string_view name = "auto-down";
  static constexpr Text help{"each side downs the other after a while: two clusters",
                             "cada lado da de baja al otro al cabo de un rato: dos clústeres"};
  static constexpr bool historical = true;
  Duration auto_down_unreachable_after = std::chrono::seconds{10};
  static void fields(Fields<AutoDown>& f) {
    f("auto-down-unreachable-after", &AutoDown::auto_down_unreachable_after,
      {"how long a node is unreachable before it is downed",
       "cuánto tiempo debe ser inalcanzable un nodo para darlo de baja"});
  }
};

struct Manual {
  static constexpr std::string_view name = "manual";
  static constexpr Text help{"an operator decides, by the command `membership.down`",
                             "decide un operador, con la orden `membership.down`"};
};

struct NoResolver {
  static constexpr std::string_view name = "none";
  static constexpr Text help{"no node is downed automatically",
                             "no se da de baja a ningún nodo automáticamente"};
};

/// Whether unstable reachability ends in everybody's going down, and how long after stable-after.
struct UnstableOn {
  static constexpr std::string_view name = "on";
  static constexpr Text help{"three quarters of stable-after, at least 4s",
                             "tres cuartos de stable-after, al menos 4s"};
};
struct UnstableOff {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"never", "nunca"};
};
struct UnstableAfter {
  static constexpr std::string_view name = "after";
  static constexpr Text help{"this long after stable-after", "este tiempo después de stable-after"};
  Duration margin = std::chrono::seconds{15};
  static void fields(Fields<UnstableAfter>& f) {
    f("margin", &UnstableAfter::margin, {"on top of stable-after", "además de stable-after"})
        .at_least(std::chrono::milliseconds{1})
        .may_lower();
  }
};

/// Mark: a resolver decides.
struct SplitBrainDecision {
  static constexpr std::string_view name = "decision";
  static constexpr std::string_view spanish = "decide";
  static constexpr std::string_view settings =
      "strategy, stable-after, down-all-when-unstable, down-all-when-unstable.margin";
  static constexpr Text says{"{node} decides {decision}: {down}", "{node} decide {decision}: {down}"};
  static constexpr Text because{"it reaches {here} of the {members} members that count",
                                "alcanza a {here} de los {members} miembros que cuentan"};
  Decision decision = Decision::down_all;
  NodeSet down;
  std::uint32_t here = 0;
  std::uint32_t members = 0;
  NodeSet indirect;
  static void fields(Fields<SplitBrainDecision>& f);
};

/// Mark: auto-down has waited for somebody long enough.
struct AutoDowned {
  static constexpr std::string_view name = "auto-downs";
  static constexpr std::string_view spanish = "baja automática";
  static constexpr bool in_fingerprint = false;
  static constexpr std::string_view settings = "strategy";
  static constexpr Text says{"{node} decides to mark {down} as Down (auto-down)",
                             "{node} decide dar de baja a {down} (auto-down)"};
  NodeSet down;
  Duration after{0};
  static void fields(Fields<AutoDowned>& f) {
    f("down", &AutoDowned::down, {"the nodes to down", "los nodos que se dan de baja"});
    f("after", &AutoDowned::after, {"how long it waits", "cuánto espera"});
  }
};

/// Mark: a resolver asks for the lease, and the lease service's answer.
struct LeaseAsked {
  static constexpr std::string_view name = "asks-for-lease";
  static constexpr std::string_view spanish = "pide concesión";
  static constexpr Text says{"{node} asks for the lease", "{node} pide la concesión"};
  static constexpr Text because{"only the side that gets it survives",
                                "solo sigue en marcha el lado que la consiga"};
};
struct LeaseFailed {
  static constexpr std::string_view name = "no-lease";
  static constexpr std::string_view spanish = "sin concesión";
  static constexpr std::string_view withholds = "node.holds-lease";
  static constexpr std::string_view settings = "lease-operation-timeout";
  static constexpr Text says{"{node} does not get the lease", "{node} no consigue la concesión"};
  static constexpr Text because{"its request was refused or not answered in time",
                                "su petición fue rechazada o no tuvo respuesta a tiempo"};
};

struct SplitBrain : Downing {
  static constexpr std::string_view name = "split-brain";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr std::string_view settings_file = "application.conf";
  static constexpr std::string_view synonyms = "SBR, split brain resolver, downing, dar de baja";
  static constexpr Text about{
      "split brain resolver of Akka and Pekko: decides which side of a netsplit survives",
      "resolución de cerebro dividido de Akka y Pekko: decide qué lado de un netsplit sobrevive"};
  static constexpr Need needs[] = {
      {.protocol = "lease",
       .parameter = "strategy",
       .alternative = "lease-majority",
       .says =
           {"no node runs lease, so nobody can have it: every side of a split shuts down",
            "ningún nodo ejecuta lease, así que nadie puede conseguir la concesión: en un corte se apagan todos los lados"},
       .remedy = {"add a node whose stack has lease, or choose another strategy",
                  "añada un nodo con lease en su pila, o elija otra estrategia"}},
      {.protocol = "membership",
       .kind = Need::Kind::everywhere,
       .says = {"the members of {0} have no split-brain, and those of {1} have one",
                "los miembros de {0} no tienen split-brain, y los de {1} sí"},
       .remedy =
           {"put one above their membership too: when they are cut off they decide nothing, and stay up",
            "ponga también uno sobre su membership: si quedan aislados, no deciden nada y siguen activos"}},
      {.protocol = "split-brain",
       .kind = Need::Kind::same,
       .parameter = "strategy",
       .beside = "split-brain",
       .remedy = {
           "give all members the same: sides that decide by different rules may both survive, or both shut down",
           "ponga la misma a todos los miembros: lados que deciden con reglas distintas pueden seguir los dos, o caer los dos"}}};
  static constexpr Guarantee guarantees[] = {
      {"one side",
       {"After a clean split the sides make consistent decisions: at most one survives. This does not "
        "hold with auto-down.",
        "Tras un corte limpio, los lados toman decisiones coherentes: sobrevive como mucho uno. No se "
        "cumple con auto-down."}},
      {"not before stable-after",
       {"No decision is made while reachability keeps changing, until `down-all-when-unstable` downs all nodes.",
        "No se decide nada mientras la alcanzabilidad sigue cambiando, hasta que "
        "`down-all-when-unstable` da de baja a todos los nodos."}}};

  static constexpr Holding holdings[] = {
      {"lease",
       {"leases", "concesiones"},
       {"two nodes hold the lease at once", "dos nodos tienen la concesión a la vez"}}};
  static constexpr Property properties[] = {
      {"decided",
       "some of all: has-decided",
       {"a node has decided which nodes to down", "un nodo ha decidido qué nodos dar de baja"},
       Better::more,
       "decidido",
       Harm::none,
       MetricRole::decided}};

  using Strategy = AnyStrategy;
  using WhenUnstable = std::variant<UnstableOn, UnstableOff, UnstableAfter>;

  /// Named as under pekko.cluster.split-brain-resolver; reference.conf has the same defaults.
  struct Config {
    Strategy strategy = KeepMajority{};
    Duration stable_after = std::chrono::seconds{20};
    WhenUnstable down_all_when_unstable;
    Duration down_removal_margin{0};
    Duration lease_operation_timeout = std::chrono::seconds{5};
    Duration lease_heartbeat_interval = std::chrono::seconds{12};
    static void fields(Fields<Config>& f);
  };

  using Serves = List<leasing::Replies>;
  using Calls = List<leasing::Port>;
  using Uses = List<Membership, ClusterView>;
  using Provides = List<Downing>;
  using Marks = List<SplitBrainDecision, LeaseAsked, LeaseFailed, AutoDowned>;
  enum class Timer : std::uint8_t { tick, auto_down, acquire, lease_silent, renew };
  static constexpr std::string_view timer_names[] = {"tick", "auto-down", "acquire", "lease-silent", "renew"};
  using Ctx = Context<SplitBrain>;

  explicit SplitBrain(const Config& config);

  void on_start(Ctx& ctx);
  void on_configured(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer);
  void on_indication(Ctx& ctx, const MemberEvent& event);
  void on_indication(Ctx& ctx, const LeaderChanged& leader);
  void on_indication(Ctx& ctx, const QuarantinedBy&);
  void on_message(Ctx& ctx, NodeId from, const leasing::Answer& answer);

  Duration removal_margin() const override { return removal_margin_; }
  static void badge(const SplitBrain& self, Badge& b);
  static void observe(Observed<SplitBrain>& o);
  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static Reaction reaction(const Config& config);

 private:
  void tick(Ctx& ctx);
  void decide_down(Ctx& ctx, const ResolverAction& action);
  void carry_out(Ctx& ctx, const std::vector<ResolverAction>& actions);
  void lease_answered(Ctx& ctx, bool granted);
  void note_change(Ctx& ctx);
  void forget(const UniqueAddress& id);
  void auto_down(Ctx& ctx, const AddressSet& nodes);
  void wait_for_auto_down(Ctx& ctx);
  void set_holds_lease(Ctx& ctx, bool holds);
  NodeId lease_node(Ctx& ctx) const;

  std::optional<SplitBrainResolver> resolver_;
  std::optional<AutoDownMachine> auto_down_;
  /// Nothing where nobody decides.
  Decide decide_;
  Duration removal_margin_{0};
  /// As it was when the node started.
  Duration auto_down_after_{0};
  bool holds_lease_ = false;
  bool has_decided_ = false;
  /// Others have told it that they removed it: once is enough.
  bool is_quarantined_ = false;
  /// An event in which it heard that a member cannot be reached.
  struct Change {
    EventId event;
    LocalTime time;
  };
  /// The changes that have postponed the decision, the latest first.
  std::vector<Change> changes_;
  /// Under auto-down, when it heard so of whom.
  std::map<UniqueAddress, EventId> lost_;
  /// The last question to the lease service.
  std::uint64_t question_ = 0;
  bool asking_ = false;
};

}  // namespace netsplit
