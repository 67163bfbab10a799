#pragma once
// The daemon of repmgr beside one PostgreSQL server. It watches the primary, and holds an election by itself.

#include <map>
#include <optional>

#include "sim/node/badge.hpp"
#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::repmgr {

struct AskNode {
  static constexpr std::string_view name = "ask-node";
  static constexpr std::string_view spanish = "una consulta del nodo|consultas del nodo";
};
struct NodeRecord {
  static constexpr std::string_view name = "node-record";
  static constexpr std::string_view spanish = "una ficha del nodo|fichas del nodo";
  static constexpr std::string_view answers = "ask-node";
  Label location{"default"};
  /// 0: it is no candidate.
  std::uint32_t priority = 0;
  bool sees_primary = false;
};
struct FollowMe {
  static constexpr std::string_view name = "follow-me";
  static constexpr std::string_view spanish = "un aviso del nuevo primario|avisos del nuevo primario";
};

struct Port {
  static constexpr std::string_view name = "repmgr";
  using Messages = List<AskNode, NodeRecord, FollowMe>;
};

struct Misses {
  static constexpr std::string_view name = "primary-missed";
  static constexpr std::string_view spanish = "echa en falta";
  static constexpr Text says{"{node} cannot reach {primary}", "{node} no alcanza a {primary}"};
  NodeId primary;
  static void fields(Fields<Misses>& f) { f("primary", &Misses::primary, {"the primary", "el primario"}); }
};

struct Finds {
  static constexpr std::string_view name = "primary-found";
  static constexpr std::string_view spanish = "reencuentra";
  static constexpr std::string_view ends = "primary-missed";
  static constexpr Text says{"{node} reaches {primary} again", "{node} vuelve a alcanzar a {primary}"};
  NodeId primary;
  static void fields(Fields<Finds>& f) { f("primary", &Finds::primary, {"the primary", "el primario"}); }
};

struct GivesUp {
  static constexpr std::string_view name = "primary-given-up";
  static constexpr std::string_view spanish = "desiste";
  static constexpr std::string_view settings = "reconnect-attempts, reconnect-interval";
  static constexpr Text says{"{node} gives {primary} up", "{node} da por perdido a {primary}"};
  static constexpr Text because{"all attempts to reconnect have failed",
                                "han fallado todos los intentos de reconexión"};
  NodeId primary;
  static void fields(Fields<GivesUp>& f) { f("primary", &GivesUp::primary, {"the primary", "el primario"}); }
};

struct Promotes {
  static constexpr std::string_view name = "promotes";
  static constexpr std::string_view spanish = "promueve";
  static constexpr std::string_view settings = "primary-visibility-consensus";
  static constexpr Text says{"{node} promotes {server}", "{node} promueve a {server}"};
  static constexpr Text because{"it is the best replica in reach, and no primary answers",
                                "es la mejor réplica a su alcance, y no responde ningún primario"};
  NodeId server;
  static void fields(Fields<Promotes>& f) { f("server", &Promotes::server, {"its server", "su servidor"}); }
};

struct StopsPrimary {
  static constexpr std::string_view name = "stops-primary";
  static constexpr std::string_view spanish = "para al primario";
  static constexpr std::string_view settings = "child-nodes-disconnect-timeout";
  static constexpr Text says{"{node} stops its primary {server}", "{node} para su primario {server}"};
  static constexpr Text because{"too few replicas were connected for child-nodes-disconnect-timeout",
                                "hubo muy pocas réplicas conectadas durante child-nodes-disconnect-timeout"};
  NodeId server;
  static void fields(Fields<StopsPrimary>& f) {
    f("server", &StopsPrimary::server, {"its server", "su servidor"});
  }
};

/// admin::Abstains, with this manager's settings.
struct Abstains {
  static constexpr std::string_view name = admin::Abstains::name, spanish = admin::Abstains::spanish;
  static constexpr std::string_view withholds = admin::Abstains::withholds;
  static constexpr std::string_view settings = "failover";
  static constexpr Text says = admin::Abstains::says;
  NodeId server = kNobody, rival = kNobody;
  static void fields(Fields<Abstains>& f) {
    f("server", &Abstains::server, {"the manager's own server", "el servidor del propio gestor"});
    f("rival", &Abstains::rival,
      {"the better candidate, if that is the reason", "el candidato mejor, si ese es el motivo"});
  }
};

/// The winner of an election goes on although another node has the primary in sight.
struct IgnoresSighting {
  static constexpr std::string_view name = "sighting-ignored";
  static constexpr std::string_view spanish = "ignora al testigo";
  static constexpr std::string_view settings = "primary-visibility-consensus";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} ignores that {observer} still sees {primary}",
                             "{node} pasa por alto que {observer} aún ve a {primary}"};
  static constexpr Text because{"primary-visibility-consensus is off",
                                "primary-visibility-consensus está desactivado"};
  NodeId observer = kNobody;
  NodeId primary = kNobody;
  static void fields(Fields<IgnoresSighting>& f) {
    f("observer", &IgnoresSighting::observer,
      {"the witness, or the daemon of another replica", "el testigo, o el demonio de otra réplica"});
    f("primary", &IgnoresSighting::primary, {"the primary", "el primario"});
  }
};

/// Marked at the promotion, because no daemon looks at the former primary afterwards.
struct LeavesPrimary {
  static constexpr std::string_view name = "no-demotion";
  static constexpr std::string_view spanish = "no degrada";
  static constexpr std::string_view withholds = "not server.primary";
  static constexpr std::string_view settings = "child-nodes-connected-min-count";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not demote the former primary {server}",
                             "{node} no degrada al antiguo primario {server}"};
  static constexpr Text because{
      "repmgr never demotes a primary; an operator must rejoin it as a replica",
      "repmgr nunca degrada a un primario; un operador debe reincorporarlo como réplica"};
  NodeId server = kNobody;
  static void fields(Fields<LeavesPrimary>& f) {
    f("server", &LeavesPrimary::server, {"the former primary", "el antiguo primario"});
  }
};

/// A daemon gets the notice of a new primary while it has no trouble with the old one.
struct KeepsUpstream {
  static constexpr std::string_view name = "keeps-upstream";
  static constexpr std::string_view spanish = "no sigue al nuevo";
  static constexpr std::string_view withholds = "node.upstream";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not follow the new primary {primary}",
                             "{node} no sigue al nuevo primario {primary}"};
  static constexpr Text because{"{nodes:it still sees|they still see} {former}",
                                "aún {nodes:ve|ven} a {former}"};
  NodeId primary = kNobody;
  NodeId former = kNobody;
  static void fields(Fields<KeepsUpstream>& f) {
    f("primary", &KeepsUpstream::primary, {"the new primary", "el nuevo primario"});
    f("former", &KeepsUpstream::former, {"the primary that it watches", "el primario que vigila"});
  }
};

struct Repmgr {
  static constexpr std::string_view name = "repmgr";
  static constexpr std::string_view real_programs = "repmgr";
  static constexpr std::string_view settings_file = "repmgr.conf";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view synonyms = "repmgrd, PostgreSQL, Postgres";
  static constexpr Text about{
      "fails PostgreSQL over: each replica decides by itself, and nobody stops the old primary",
      "releva al primario de PostgreSQL: cada réplica decide por su cuenta, y nadie para al anterior"};
  static constexpr Guarantee guarantees[] = {
      {"majority of replicas",
       {"A replica is promoted only if it reaches more than half of the replicas and witnesses.",
        "Una réplica solo se promueve si alcanza a más de la mitad de las réplicas y los testigos."}}};
  static constexpr Text model_limits[] = {admin::kSilentServer};

  enum class Failover : std::uint8_t { manual, automatic };
  struct Config {
    Failover failover = Failover::manual;
    Duration monitor_interval_secs = std::chrono::seconds{2}, connect_timeout = std::chrono::seconds{2},
             reconnect_interval = std::chrono::seconds{10},
             child_nodes_disconnect_timeout = std::chrono::seconds{30};
    std::uint32_t reconnect_attempts = 6, priority = 100, child_nodes_connected_min_count = 0;
    Label location{"default"};
    bool primary_visibility_consensus = false, witness = false;
    static void fields(Fields<Config>& f);
  };
  /// Its copy of the table repmgr.nodes.
  struct Durable {
    NodeId primary = kNobody;
    /// By server.
    std::map<NodeId, Label> locations;
    /// The primaries that were replaced.
    NodeSet inactive;
  };
  Durable durable;

  using Serves = List<admin::Reports, Port>;
  using Calls = List<admin::Port>;
  using Marks = List<Misses, Finds, GivesUp, Promotes, StopsPrimary, Abstains, IgnoresSighting, LeavesPrimary,
                     KeepsUpstream>;
  enum class Timer : std::uint8_t { monitor, connect, promote };
  static constexpr std::string_view timer_names[] = {"monitor", "connect", "promote"};

  using Ctx = Context<Repmgr>;
  void on_start(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer);
  void on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_message(Ctx& ctx, NodeId from, const admin::Report& report);
  static void on_message(Ctx&, NodeId, const admin::Ready&) {}
  void on_message(Ctx& ctx, NodeId from, const AskNode&) const;
  void on_message(Ctx& ctx, NodeId from, const NodeRecord& record);
  void on_message(Ctx& ctx, NodeId from, const FollowMe&);

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static Reaction reaction(const Config& config);
  static void observe(Observed<Repmgr>& o);
  static void badge(const Repmgr& self, Badge& b);

 private:
  /// The rule that forbids a promotion, and the better candidate if there is one.
  struct Objection {
    UserText says{};
    NodeId rival = kNobody;
  };

  /// `degraded`: it has lost or cancelled an election, and waits for any primary.
  enum class Phase : std::uint8_t { watching, retrying, electing, promoting, degraded };

  /// Calls the nodes that the phase needs. finish_round() follows.
  void begin_round(Ctx& ctx);
  void take_answer(Ctx& ctx, NodeId from);
  void finish_round(Ctx& ctx);
  void enter(Ctx& ctx, Phase phase, Duration after);
  void miss_primary(Ctx& ctx);
  /// Empty if this node wins the election.
  Objection objection(const Ctx& ctx) const;
  void note_ignored_sighting(Ctx& ctx);
  void follow(Ctx& ctx, NodeId primary);
  void check_children(Ctx& ctx, const admin::Report& own);
  /// The daemons of the other replicas and of the witnesses.
  NodeSet siblings(const Ctx& ctx) const;

  NodeId server_ = kNobody;
  Phase phase_ = Phase::watching;
  std::uint32_t attempts_ = 0, silent_rounds_ = 0;
  NodeSet pending_;
  /// The answers of this round, from running servers and from daemons.
  std::map<NodeId, admin::Report> reports_;
  std::map<NodeId, NodeRecord> records_;
  LocalTime saw_primary_{};
  std::optional<LocalTime> lacks_children_since_;
  LocalTime checked_children_{};
  MarkId last_mark_{};
};

}  // namespace netsplit::repmgr
