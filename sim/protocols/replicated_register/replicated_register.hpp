#pragma once
// A register for whoever runs register-client, above a cluster membership: the oldest member that is up is
// the primary, as each node sees it, and what a side has written goes down with the side.

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/primary_backup/messages.hpp"
#include "sim/protocols/primary_backup/register_logic.hpp"
#include "sim/protocols/primary_backup/replicated_log.hpp"
#include "sim/protocols/services/downing.hpp"
#include "sim/protocols/services/membership.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit::replicated_register {

using primary_backup::Appended;
using primary_backup::CatchUp;
using primary_backup::Depose;
using primary_backup::Discard;
using primary_backup::Epoch;
using primary_backup::EpochIs;
using primary_backup::Index;
using primary_backup::Lead;
using primary_backup::Removed;
using primary_backup::Replicate;
using primary_backup::ReplicatedLog;

/// Whoever is about to lead asks all that it reaches what they have beyond its own log.
struct Inquire {
  static constexpr std::string_view name = "inquire";
  static constexpr std::string_view spanish = "una pregunta por el registro|preguntas por el registro";
  Epoch epoch;
  std::vector<primary_backup::Run> runs;
  std::size_t wire_bytes() const { return 8 + runs.size() * sizeof(primary_backup::Run); }
};

/// The answer: the entries after the last on which both logs agree.
struct Copy {
  static constexpr std::string_view name = "copy";
  static constexpr std::string_view spanish = "una copia del registro|copias del registro";
  static constexpr std::string_view answers = "inquire";
  Epoch epoch;
  Index agreed;
  std::vector<primary_backup::Entry> entries;
  std::size_t wire_bytes() const { return 16 + entries.size() * sizeof(primary_backup::Entry); }
};

struct Port {
  static constexpr std::string_view name = "register-replicas";
  static constexpr RemoteStream remote_stream = RemoteStream::ordinary;
  using Messages = List<Lead, Replicate, Appended, CatchUp, EpochIs, Inquire, Copy>;
};

/// Mark: a node has become the oldest member, and serves from now on.
struct Promote {
  static constexpr std::string_view name = "promote";
  static constexpr std::string_view spanish = "primario";
  static constexpr std::string_view withholds = "others.primary";
  static constexpr Text says{"{node} becomes primary", "{node} pasa a ser primario"};
  static constexpr Text because{"{node} is the oldest member; epoch {epoch} begins",
                                "{node} es el miembro más antiguo; empieza la época {epoch}"};
  std::uint32_t epoch = 0;
  NodeId former = kNobody;
  static void fields(Fields<Promote>& f) {
    f("epoch", &Promote::epoch, {"its epoch", "su época"});
    f("former", &Promote::former, {"the previous primary", "el primario anterior"});
  }
};

/// Mark: a primary goes down with writes that nobody who stays has.
struct Lose {
  static constexpr std::string_view name = "lose";
  static constexpr std::string_view spanish = "pierde";
  static constexpr std::string_view settings = "acknowledge";
  static constexpr Text says{"{node} loses {count} {count:write|writes}",
                             "{node} pierde {count} {count:escritura|escrituras}"};
  static constexpr Text because{
      "{nodes:it was|they were} downed; {acknowledged=count:{count:the write was|all of them "
      "were}|{acknowledged:one of them was|{acknowledged} of them were|none of them was}} already committed",
      "{nodes:lo|los} dieron de baja; {acknowledged=count:{count:la escritura ya estaba "
      "consolidada|todas estaban ya consolidadas}|{acknowledged:una ya estaba "
      "consolidada|{acknowledged} ya estaban consolidadas|ninguna estaba consolidada aún}}"};
  std::uint64_t count = 0;
  std::uint64_t acknowledged = 0;
  static void fields(Fields<Lose>& f) {
    f("count", &Lose::count, {"writes lost", "escrituras perdidas"});
    f("acknowledged", &Lose::acknowledged,
      {"how many of them were committed", "cuántas de ellas constaban como consolidadas"});
  }
};

/// When a write counts as done.
enum class Acknowledge : std::uint8_t {
  reached,   ///< all members that can be reached have it
  majority,  ///< more than half of all members have it
  at_once,   ///< the primary has it
};

struct Register {
  static constexpr std::string_view name = "register";
  static constexpr Text about{"replicated register above a membership: the oldest member is the primary",
                              "registro replicado sobre un clúster: el miembro más antiguo es el primario"};
  static constexpr MainResult main_result{.kind = MainResult::Kind::time_in,
                                          .of = "no-primary",
                                          .says = {"no primary for {}", "sin primario durante {}"}};
  static constexpr Guarantee guarantees[] = {
      {"no loss",
       {"A write that all reachable members have survives any crash, except the loss of their whole side.",
        "Una escritura que tienen todos los miembros alcanzables sobrevive a cualquier caída, salvo a la "
        "de todo su lado."}},
      {"majority",
       {"With acknowledge majority, no acknowledged write is lost while a majority of the members remains.",
        "Con acknowledge majority no se pierde ninguna escritura confirmada mientras quede una mayoría."}},
      {"in memory",
       {"A restarted member is empty until it gets the log from the others. If all members restart, "
        "every write is lost. This loss shows in `reads.stale`, not in `writes.acknowledged-lost`.",
        "Un miembro reiniciado está vacío hasta que recibe el registro de los demás. Si se reinician "
        "todos, se pierden todas las escrituras. Esa pérdida se ve en `reads.stale`, no en "
        "`writes.acknowledged-lost`."}}};
  static constexpr Property properties[] = {
      {"two-primaries",
       "at least 2 of all: primary",
       {"two nodes are primary at once", "dos nodos son primarios a la vez"},
       Better::less,
       "dos primarios",
       Harm::violation,
       MetricRole::two_holders},
      {"no-primary",
       "none of all: primary",
       {"no node is primary", "ningún nodo es primario"},
       Better::less,
       "sin primario",
       Harm::none,
       MetricRole::no_holder}};

  struct Config {
    Acknowledge acknowledge = Acknowledge::reached;
    Duration announce_every = std::chrono::seconds{1};
    static void fields(Fields<Config>& f);
  };
  static constexpr Total totals[] = {
      {"requests.refused",
       Unit::none,
       {"requests that a register node refused", "peticiones que rechazó un nodo del registro"},
       Better::less,
       "peticiones rechazadas"}};

  using Serves = List<Port, RegisterPort>;
  using Calls = List<RegisterReplies>;
  using Uses = List<Membership>;
  using MayUse = List<Downing>;
  using Marks = List<Promote, Depose, Discard, Lose>;
  enum class Timer : std::uint8_t { announce, margin };
  static constexpr std::string_view timer_names[] = {"announce", "removal-margin"};
  enum Remembered : std::uint8_t { kRole };
  static constexpr causes::Stored stored[] = {{.name = "role",
                                               .says = {"{node} is not the primary, and refuses the request",
                                                        "{node} no es el primario y rechaza la petición"}}};
  static constexpr const auto& operations = kRegisterOperations;
  static constexpr std::string_view history = kRegisterHistory;
  static constexpr std::string_view spanish_history = kSpanishRegisterHistory;
  static constexpr const auto& spanish_operations = kSpanishRegisterOperations;

  void on_start(Context<Register>& ctx);
  void on_configured(Context<Register>& ctx);
  void on_timer(Context<Register>& ctx, Timer timer, About member);
  void on_indication(Context<Register>& ctx, const MemberEvent& event);
  void on_message(Context<Register>& ctx, NodeId client, const Put& put);
  void on_message(Context<Register>& ctx, NodeId client, const Get& get);
  void on_message(Context<Register>& ctx, NodeId from, const Lead& lead);
  void on_message(Context<Register>& ctx, NodeId from, const Replicate& replicate);
  void on_message(Context<Register>& ctx, NodeId from, const Appended& appended);
  void on_message(Context<Register>& ctx, NodeId from, const CatchUp& catch_up);
  void on_message(Context<Register>& ctx, NodeId from, const EpochIs& answer);
  void on_message(Context<Register>& ctx, NodeId from, const Inquire& inquiry);
  void on_message(Context<Register>& ctx, NodeId from, const Copy& copy);

  std::optional<KeptWrites> kept_writes() const {
    return leading_ ? std::optional(log_.writes()) : std::nullopt;
  }
  static void observe(Observed<Register>& o);
  static void badge(const Register& self, Badge& b);
  static void views(Views<Register>& v);

 private:
  using Ctx = Context<Register>;

  /// Other members that can be reached, ascending.
  const NodeSet& reached(Ctx& ctx);
  void note_age(Ctx& ctx, const MemberEvent& event);
  /// Whether an older member may still be primary, although it has been downed.
  bool awaits_elder(Ctx& ctx) const;
  /// Leads or stops leading, as the membership has it.
  void settle(Ctx& ctx);
  /// Leads once all that it reaches have said what they have.
  void lead_when_told(Ctx& ctx);
  void stop(Ctx& ctx);
  void follow(Ctx& ctx, Epoch epoch, NodeId heard_from);
  /// False, and an answer, to words of an older epoch; follows a later one.
  bool heed(Ctx& ctx, NodeId from, Epoch epoch);
  void announce(Ctx& ctx);
  void refuse(Ctx& ctx, NodeId client, OperationId operation);
  void replicate_last(Ctx& ctx);
  /// Commits what enough members have, and answers whom that concerns.
  void advance(Ctx& ctx);
  Index enough(Ctx& ctx);
  void discard(Ctx& ctx, const Removed& removed);
  /// This node is out of the cluster: what nobody who stays has is lost.
  void go_down(Ctx& ctx);

  /// The up numbers of the other members by their uids. A downed member stays until its margin has passed.
  std::map<std::int64_t, std::int64_t> up_numbers_;
  std::int64_t own_up_number_ = 0;
  Epoch epoch_;
  ReplicatedLog log_;
  bool leading_ = false;
  /// About to lead: it has asked, and these have answered; and the longest log of theirs.
  bool asking_ = false;
  /// The primary of the epoch before its own.
  NodeId former_ = kNobody;
  NodeSet told_;
  /// Holds the result of reached(), so that a message allocates nothing.
  NodeSet reached_;
  Copy longest_;
  bool down_ = false;
  /// As a backup: the log is a beginning of the primary's.
  bool joined_ = false;
  /// As the primary: up to where each member's log agrees with its own.
  std::map<NodeId, Index> has_;
  primary_backup::WaitingClients waiting_;
  std::optional<BadgeWrites::Drop> last_drop_;
};

}  // namespace netsplit::replicated_register

namespace netsplit {
using replicated_register::Register;
}  // namespace netsplit
