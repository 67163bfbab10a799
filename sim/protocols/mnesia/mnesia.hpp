#pragma once
// One Mnesia table with a copy on the disk of each node. A node writes to the replicas that it takes as
// running, and only a start adds to those.

#include <map>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/protocols/mnesia/messages.hpp"
#include "sim/protocols/services/erlang_node.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit::mnesia {

/// It only lists the nodes of the schema. The messages travel through the Erlang node.
struct Schema {
  static constexpr std::string_view name = "mnesia";
  using Messages = List<>;
};

struct Mnesia {
  static constexpr std::string_view name = "mnesia";
  static constexpr std::string_view real_programs = "Mnesia";
  static constexpr Appearance appearance{NodeRole::member};
  static constexpr std::string_view usual_provider = "beam";
  static constexpr std::string_view synonyms = "ejabberd, inconsistent_database";
  static constexpr Text about{
      "the database of Erlang: both sides of a split write, and the heal repairs nothing",
      "la base de datos de Erlang: en un corte escriben los dos lados, y al acabar no se repara nada"};
  static constexpr Guarantee guarantees[] = {
      {"running replicas",
       {"A transaction writes to all replicas that its node takes as running.",
        "Una transacción escribe en todas las réplicas que su nodo considera en marcha."}}};
  static constexpr Property properties[] = {
      {"database-split",
       "(at least 2 of all: side-rank == 1) or (some of all: size(split-from) > 0)",
       {"groups of nodes have the table, but do not replicate to each other",
        "hay grupos de nodos que tienen la tabla, pero no replican entre sí"},
       Better::less,
       "base de datos dividida",
       Harm::none},
      {"table-awaited",
       "some of all: table == waiting",
       {"a node waits for the table", "un nodo espera la tabla"},
       Better::less,
       "tabla en espera",
       Harm::none}};
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::time_in,
      .of = "database-split",
      .says = {"database split for {}", "base de datos dividida durante {}"}};

  enum class Access : std::uint8_t { transaction, dirty };
  struct Config {
    bool majority = false;
    Access access = Access::transaction;
    NodeSet master_nodes;
    static void fields(Fields<Config>& f);
  };
  struct Durable {
    Table table;
    /// The peers that this node has seen go down, each with the mark of that.
    std::map<NodeId, MarkId> down;
    bool is_new = true;
  };
  Durable durable;

  using Serves = List<Schema, RegisterPort>;
  using Calls = List<RegisterReplies>;
  using Uses = List<erlang_node::Service>;
  using Commands = List<Stop, Start, Restart, ForceLoad>;
  using Marks = List<PeerDown, Inconsistent, Waits, Loads, Copies, Drops, NoMajority>;
  enum Awaited : std::uint8_t { kRowLock };
  static constexpr causes::Resource resources[] = {
      {.name = "row-lock",
       .says = {"the lock on row {key}", "el cerrojo de la fila {key}"},
       .kind = causes::Resource::Kind::lock}};
  enum Remembered : std::uint8_t { kValue, kLoaded, kMajority };
  static constexpr causes::Stored stored[] = {
      {.name = "value", .says = {"the key {key}", "la clave {key}"}, .is_replicated = true},
      {.name = "loaded", .says = {"{node} has not loaded the table", "{node} no ha cargado la tabla"}},
      {.name = "majority",
       .says = {"{node} has no majority of the replicas", "{node} no tiene la mayoría de las réplicas"}}};
  static constexpr const auto& operations = kRegisterOperations;
  static constexpr std::string_view history = kRegisterHistory;
  static constexpr std::string_view spanish_history = kSpanishRegisterHistory;
  static constexpr const auto& spanish_operations = kSpanishRegisterOperations;

  enum class Timer : std::uint8_t { merge_schema };
  static constexpr std::string_view timer_names[] = {"merge-schema"};
  using Ctx = Context<Mnesia>;
  void on_start(Ctx& ctx);
  void on_command(Ctx& ctx, const Start&) { on_start(ctx); }
  void on_command(Ctx& ctx, const Stop&);
  void on_command(Ctx& ctx, const Restart&);
  void on_command(Ctx& ctx, const ForceLoad&);
  void on_message(Ctx& ctx, NodeId client, const Put& put);
  void on_message(Ctx& ctx, NodeId client, const Get& get) const;
  void on_timer(Ctx& ctx, Timer);
  void on_indication(Ctx& ctx, const erlang_node::Received& received);
  void on_indication(Ctx& ctx, const erlang_node::Up& up) const;
  void on_indication(Ctx& ctx, const erlang_node::Down& down);

  static void observe(Observed<Mnesia>& o);
  HeldValues held_values() const {
    HeldValues held;
    for (const auto& [key, value] : durable.table.rows) held.emplace_back(key, value);
    return held;
  }
  static void badge(const Mnesia& self, Badge& b);
  static void views(Views<Mnesia>& v);

 private:
  struct Transaction {
    NodeId client;
    std::int64_t key = 0, value = 0;
    /// It locks the replicas in ascending order, and waits for this one.
    NodeId asked = kNobody;
  };
  struct Locker {
    NodeId node;
    OperationId write;
    friend bool operator==(const Locker&, const Locker&) = default;
  };
  /// It is sent when the transactions that hold a lock have ended.
  struct WantedCopy {
    NodeId node;
    std::vector<Locker> after;
  };

  template <class M>
  static void send(Ctx& ctx, NodeId to, const M& message) {
    ctx.request(erlang_node::Send{to, Parcel::of(message), std::is_same_v<M, Join>});
  }

  // Starts, stops and lost nodes: mnesia.cpp.
  void on(Ctx& ctx, NodeId from, const Join& join);
  void on(Ctx& ctx, NodeId from, const Joined& joined);
  void on(Ctx& ctx, NodeId from, const Announce& news);
  void on(Ctx& ctx, NodeId from, const SawDown& claim);
  void on(Ctx& ctx, NodeId from, const Table& table);
  void join(Ctx& ctx, NodeId peer);
  void lose(Ctx& ctx, NodeId peer, const Because& because);
  /// While it starts: the nodes that run with one of its peers, and that it has not joined.
  NodeSet unjoined() const;
  /// Applies the rules that choose the source of the table.
  void load(Ctx& ctx);
  void load_own(Ctx& ctx, const Text& why);
  void enter(Ctx& ctx, Phase phase);
  NodeSet running() const;
  UserText why_waiting(const Ctx& ctx) const;
  NodeSet replicas() const;

  // Writes and their locks: transactions.cpp.
  void on(Ctx& ctx, NodeId from, const Lock& lock);
  void on(Ctx& ctx, NodeId from, const Granted& granted);
  void on(Ctx& ctx, NodeId from, const Finish& finish);
  void on(Ctx& ctx, NodeId from, const AskTable&);
  void advance(Ctx& ctx, OperationId write);
  void apply(Ctx& ctx, const Finish& write);
  void unlock(Ctx& ctx, std::int64_t key, const Locker& locker);
  void send_copies(Ctx& ctx);
  void release_node(Ctx& ctx, NodeId peer);

  NodeId self_ = kNobody;
  Phase phase_ = Phase::stopped;
  /// The other running nodes.
  std::map<NodeId, Phase> peers_;
  /// The nodes that it has asked to join, each with the mark with which it had seen them go down, if any.
  std::map<NodeId, std::optional<MarkId>> joining_;
  /// While it starts: with whom each peer ran when it last answered.
  std::map<NodeId, NodeSet> running_with_;
  bool told_of_unjoined_ = false;
  /// The reason of its last mark `waits`.
  UserText waits_for_;
  NodeSet split_from_;
  /// These are fixed at the start.
  NodeSet masters_;
  bool was_last_ = false;
  EventId started_ = kNoEvent;
  std::vector<MarkId> splits_;
  /// The node whose table it awaits, and the commits since it has asked.
  NodeId source_ = kNobody;
  std::vector<Finish> held_;

  std::map<OperationId, Transaction> transactions_;
  /// By key. The first one holds the lock.
  std::map<std::int64_t, std::vector<Locker>> locks_;
  std::vector<WantedCopy> copies_;
  bool lacks_majority_ = false, is_forced_ = false;
};

}  // namespace netsplit::mnesia
