#pragma once
// A key-value store each of whose keys is an entity: it lives on one node of a cluster, does one thing after
// the other, and keeps its writes in a journal. Any node leads requests to it. Source of the terms: Akka and
// Pekko Cluster Sharding and Persistence.

#include <cstdint>
#include <deque>
#include <map>
#include <string_view>
#include <variant>

#include "sim/node/protocol.hpp"
#include "sim/protocols/primary_backup/replicated_log.hpp"
#include "sim/protocols/services/entities.hpp"
#include "sim/protocols/services/journaling.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit::entity_store {

/// To an entity: a client writes, or reads.
struct Wish {
  static constexpr std::string_view name = "wish";
  static constexpr std::string_view spanish = "un encargo|encargos";
  NodeId client;
  std::variant<Put, Get> call;
};

/// To the node that the client has asked: its entity has done it.
struct Done {
  static constexpr std::string_view name = "done";
  static constexpr std::string_view spanish = "un resultado|resultados";
  NodeId client;
  RegisterCall call = RegisterCall::put;
  OperationId operation;
  /// Of a read.
  std::int64_t value = kUnwritten;
  static void fields(Fields<Done>& f) { f("value", &Done::value, {"the value read", "el valor leído"}); }
};

struct Port {
  static constexpr std::string_view name = "entity-store";
  using Messages = List<Done>;
};

/// Event: a write.
struct Written {
  static constexpr std::string_view name = "written";
  static constexpr std::string_view spanish = "una escritura hecha|escrituras hechas";
  primary_backup::Entry write;
};

/// Snapshot: what an entity knows.
struct Known {
  static constexpr std::string_view name = "known";
  static constexpr std::string_view spanish = "una copia de lo sabido|copias de lo sabido";
  primary_backup::Registers registers;
  std::uint32_t wire_bytes() const;
};

struct EntityStore {
  static constexpr std::string_view name = "entity-store";
  static constexpr Text about{
      "key-value store whose keys are entities: each runs on one node of a cluster, with a journal",
      "almacén clave-valor cuyas claves son entidades: cada una reside en un nodo de un clúster, con un diario"};
  static constexpr Guarantee guarantees[] = {
      {"one copy",
       {"A key behaves as a single copy, as long as its entity has one instance and the journal keeps "
        "confirmed writes.",
        "Una clave se comporta como una sola copia, siempre que su entidad tenga una sola instancia y el "
        "diario conserve las escrituras confirmadas."}}};

  struct Config {
    std::uint32_t snapshot_every = 100;
    static void fields(Fields<Config>& f);
  };

  using Serves = List<RegisterPort, Port>;
  using Calls = List<RegisterReplies>;
  static constexpr Need needs[] = {Need::sole_user_of(Entities::name)};
  using Uses = List<Entities>;
  using MayUse = List<Journaling>;
  using Ctx = Context<EntityStore>;

  void on_message(Ctx& ctx, NodeId client, const Put& put);
  void on_message(Ctx& ctx, NodeId client, const Get& get);
  void on_message(Ctx& ctx, NodeId from, const Done& done);
  void on_indication(Ctx& ctx, const EntityStarts& starts);
  void on_indication(Ctx& ctx, const ForEntity& message);
  void on_indication(Ctx& ctx, const EntityStops& stops);
  void on_indication(Ctx& ctx, const EntityRecovered& past);
  void on_indication(Ctx& ctx, const EventPersisted& event);
  void on_indication(Ctx& ctx, const JournalFailed& failure);

  HeldValues held_values() const {
    HeldValues held;
    for (const auto& [entity, live] : live_)
      for (const auto& [key, value] : live.registers.values)
        held.push_back({key, value, /*is_volatile=*/true});
    return held;
  }
  static void views(Views<EntityStore>& v);

 private:
  struct Asked {
    /// The node that the client has asked.
    NodeId by;
    Wish wish;
  };
  /// An entity that lives on this node.
  struct Live {
    primary_backup::Registers registers;
    /// It hears its past, or waits until the first of `waiting` is kept.
    bool is_busy = false;
    bool is_stopping = false;
    std::deque<Asked> waiting;
    std::uint32_t since_snapshot = 0;
  };
  using Lives = std::map<Label, Live>;

  static void answer(Ctx& ctx, const Live& live, const Asked& asked);
  void go_on(Ctx& ctx, Lives::iterator live);
  /// Does the first of those that wait.
  void take_next(Ctx& ctx, Lives::iterator live);
  void end(Ctx& ctx, Lives::iterator live);

  Lives live_;
};

}  // namespace netsplit::entity_store

namespace netsplit {
using entity_store::EntityStore;
}  // namespace netsplit
