#pragma once
// Cluster sharding as in Akka and Pekko: entities with a name live on one member of a cluster each, and are
// found and created by a message, from any member. Source: apache/pekko, cluster-sharding, ShardRegion.scala,
// Shard.scala and ShardCoordinator.scala.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/because.hpp"
#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/distributed_data.hpp"
#include "sim/protocols/services/downing.hpp"
#include "sim/protocols/services/entities.hpp"
#include "sim/protocols/services/journaling.hpp"
#include "sim/protocols/services/membership.hpp"
#include "sim/protocols/services/single.hpp"
#include "sim/protocols/sharding/allocation.hpp"
#include "sim/protocols/sharding/coordinator.hpp"
#include "sim/protocols/sharding/homes.hpp"
#include "sim/protocols/sharding/messages.hpp"
#include "sim/protocols/sharding/own_shard.hpp"
#include "sim/protocols/sharding/settings.hpp"

namespace netsplit::sharding {

struct Sharding : Entities {
  static constexpr std::string_view name = "sharding";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr std::string_view synonyms = "cluster sharding";
  static constexpr Text about{
      "cluster sharding of Akka and Pekko: each entity lives on one member, and any member finds it",
      "sharding de clúster de Akka y Pekko: cada entidad vive en un miembro, y cualquiera la encuentra"};
  static constexpr MainResult main_result{.kind = MainResult::Kind::time_in,
                                          .of = "no-coordinator",
                                          .says = {"no coordinator for {}", "sin coordinador durante {}"}};
  static constexpr Guarantee guarantees[] = {
      {"one place",
       {"Within one cluster an entity lives on one node at a time, if all nodes have the same "
        "`number-of-shards` and `shard-of`. With two clusters it can be duplicated.",
        "En un clúster, una entidad vive en un solo nodo a la vez, si todos los nodos tienen los mismos "
        "`number-of-shards` y `shard-of`. Con dos clústeres puede duplicarse."}},
      {"at most once",
       {"A message is delivered at most once. It waits while its shard moves to another region, and is "
        "lost if its region crashes.",
        "Un mensaje se entrega como mucho una vez. Espera mientras su fragmento cambia de región, y se "
        "pierde si su región cae."}}};
  static constexpr Property properties[] = {
      {"no-coordinator",
       "none of all: coordinates",
       {"no node coordinates the shards", "ningún nodo coordina los fragmentos"},
       Better::less,
       "sin coordinador",
       Harm::none,
       MetricRole::no_holder}};
  static constexpr Holding holdings[] = {
      {"entity",
       {"live entities", "entidades vivas"},
       {"an entity exists on two nodes at once", "una entidad existe en dos nodos a la vez"}}};
  static constexpr Measure measures[] = {
      {"wait",
       Unit::duration,
       {"how long a message waited until the region of its shard was known",
        "cuánto esperó un mensaje hasta saberse la región de su fragmento"},
       "espera a una región"},
      {"without-owner",
       Unit::duration,
       {"how long a shard had no region, from when its entities had to stop or their node could not be reached",
        "cuánto estuvo un fragmento sin región, desde que sus entidades debían parar o no se alcanzaba su nodo"},
       "fragmentos sin región"}};
  enum : std::uint8_t { kWait, kWithoutOwner };
  // To wait is as it should be, and what is dropped is undelivered too: one of them tells who does better.
  static constexpr Total totals[] = {
      {"entity-messages.undelivered",
       Unit::none,
       {"entity messages that are waiting, in transit or lost",
        "mensajes a entidades que están en espera, en tránsito o perdidos"},
       Better::less,
       "mensajes sin entregar"},
      {"entity-messages.buffered",
       Unit::none,
       {"entity messages that had to wait until the region of their shard was known",
        "mensajes a entidades que tuvieron que esperar a conocer la región de su fragmento"},
       Better::neutral,
       "mensajes en espera"},
      {"entity-messages.dropped",
       Unit::none,
       {"entity messages that a region dropped because it was full, was handing off the shard, or was told a region that no longer exists",
        "mensajes a entidades que una región descartó porque estaba llena, estaba traspasando el fragmento o le indicaron una región que ya no existe"},
       Better::neutral,
       "mensajes tirados"}};
  enum : std::uint8_t { kUndelivered, kBuffered, kDropped };

  using Config = Settings;
  using Serves = List<Port>;
  using Uses = List<Membership, Single, DistributedData>;
  using MayUse = List<Downing, Journaling, OrderlyStop>;
  static constexpr bool may_delay_exit = true;
  using Provides = List<Entities>;
  using Marks = List<Coordinates, Moves, GivesUp, BufferFull, CountsOtherwise, Contradicts, LeavesStopped>;
  enum class Timer : std::uint8_t {
    retry,
    registration,
    region_shutdown,
    entities_stop,
    idle,
    rebalance,
    hand_off,
    shard_start,
    margin,
    settle,
    store,
    store_shard,
    recall,
    recover,
    restart,
    shard_restart,
    coordinator_restart,
  };
  static constexpr std::string_view timer_names[] = {
      "retry",         "registration",       "region-shutdown", "entities-stop", "idle",
      "rebalance",     "hand-off",           "shard-start",     "margin",        "settle",
      "store",         "store-shard",        "recall",          "recover",       "restart",
      "shard-restart", "coordinator-restart"};
  enum Awaited : std::uint8_t { kHome };
  static constexpr causes::Resource resources[] = {
      {.name = "home",
       .says = {"the home of shard {key}", "la ubicación del fragmento {key}"},
       .places = "buffer-size",
       .kind = causes::Resource::Kind::condition}};
  enum Remembered : std::uint8_t { kCoordinator, kRegions, kMove, kMargin, kStoring };
  static constexpr causes::Stored stored[] = {
      {.name = "coordinator",
       .says = {"{node} knows no coordinator", "{node} no conoce a ningún coordinador"}},
      {.name = "regions",
       .says =
           {"the coordinator on {node} answers nobody, because it has {has} of {needs} required regions",
            "el coordinador de {node} no responde, porque tiene {has} de las {needs} regiones necesarias"},
       .setting = "min-nr-of-members"},
      {.name = "move",
       .says = {"the coordinator on {node} is moving shard {key}",
                "el coordinador de {node} está trasladando el fragmento {key}"}},
      {.name = "margin",
       .says = {"the coordinator on {node} has not yet released the shards of {peer}, which was removed",
                "el coordinador de {node} aún no ha liberado los fragmentos de {peer}, que fue eliminado"}},
      {.name = "table",
       .says = {"the coordinator on {node} waits until its table is stored",
                "el coordinador de {node} espera a que se guarde su tabla"}}};
  using Ctx = Context<Sharding>;

  void on_start(Ctx& ctx);
  void on_configured(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer, About subject);

  // As a region: region.cpp.
  void on_indication(Ctx& ctx, const MemberEvent& event);
  void on_leave(Ctx& ctx);
  void on_indication(Ctx& ctx, const StopWanted&);
  void on_request(Ctx& ctx, const TellEntity& tell);
  void on_message(Ctx& ctx, NodeId from, const ToEntity& message);
  void on_message(Ctx& ctx, NodeId from, const RegisterAck&);
  void on_message(Ctx& ctx, NodeId from, const ShardHome& answer);
  void on_message(Ctx& ctx, NodeId from, const ShardHomes& answer);
  void on_message(Ctx& ctx, NodeId from, const HostShard& order);
  void on_message(Ctx& ctx, NodeId from, const BeginHandOff& order);
  void on_message(Ctx& ctx, NodeId from, const HandOff& order);
  void on_message(Ctx& ctx, NodeId from, const CoordinatorStopped&);

  // Entities on this node: entities.cpp.
  void on_request(Ctx& ctx, const PassivateEntity& request);
  void on_request(Ctx& ctx, const EntityStopped& request);
  std::uint32_t entities_here() const override { return living_; }

  // As the coordinator: coordinating.cpp and handing_off.cpp.
  void on_indication(Ctx& ctx, const InstanceChanged& change);
  void on_message(Ctx& ctx, NodeId from, const Register& region);
  void on_message(Ctx& ctx, NodeId from, const GetShardHome& question);
  void on_message(Ctx& ctx, NodeId from, const ShardStarted& news);
  void on_message(Ctx& ctx, NodeId from, const BeginHandOffAck& ack);
  void on_message(Ctx& ctx, NodeId from, const ShardStopped& news);
  void on_message(Ctx& ctx, NodeId from, const GracefulShutdown& wish);
  void on_message(Ctx& ctx, NodeId from, const RegionStopped& news);

  // The coordinator's table in replicated data: storing.cpp.
  void on_indication(Ctx& ctx, const DataRead& result);
  void on_indication(Ctx& ctx, const DataWritten& result);

  // The same, and remembered entities, in a journal, with one below: persisting.cpp.
  void on_indication(Ctx& ctx, const EntityRecovered& past);
  void on_indication(Ctx& ctx, const EventPersisted& event);
  void on_indication(Ctx& ctx, const JournalFailed& failure);

  /// As the coordinator: by how many shards the fullest region has more than the emptiest.
  std::int64_t imbalance() const;
  /// As the coordinator: the shards of the fullest region, against the mean. Unit: parts per 10^12.
  std::int64_t fullest() const;
  static std::vector<UserText> advise(const Config& config, const netsplit::Surroundings& around);
  static void observe(Observed<Sharding>& o);
  static void badge(const Sharding& self, Badge& b);
  static void views(Views<Sharding>& v);

 private:
  /// Regions as a strategy sees them, and who they are.
  struct Choice {
    std::vector<Region> regions;
    std::vector<UniqueAddress> addresses;
  };

  // The region.
  void note_member(Ctx& ctx, const MemberEvent& event);
  /// Of the members that are or were up; kNobody if there is none.
  UniqueAddress oldest_of(const NodeSet& role) const;
  /// Where the coordinator may be: on the oldest member, or, if that leaves, on the next one already.
  std::vector<NodeId> likely_coordinators(Ctx& ctx) const;
  void coordinator_moved(Ctx& ctx);
  void register_region(Ctx& ctx);
  void register_later(Ctx& ctx);
  void retry(Ctx& ctx);
  /// Asks the coordinator about each shard that has kept letters.
  void ask_for_homes(Ctx& ctx);
  void route(Ctx& ctx, const Letter& letter);
  void keep(Ctx& ctx, Shard shard, const Letter& letter);
  /// Tells once of a shard that there is not by this node's own number of them.
  void compare_count(Ctx& ctx, Shard shard);
  void learn_home(Ctx& ctx, Shard shard, const UniqueAddress& region);
  void send_kept(Ctx& ctx, Shard shard);
  void drop_kept(Ctx& ctx, Shard shard);
  static void drop(Ctx& ctx, const std::vector<Letter>& letters);
  void close_shards(Ctx& ctx);
  void restart_region(Ctx& ctx);
  void begin_shutdown(Ctx& ctx);
  void ask_for_shutdown(Ctx& ctx);
  void finish_shutdown(Ctx& ctx);
  void stop_region(Ctx& ctx);

  // Its entities.
  void open_shard(Ctx& ctx, Shard shard);
  void deliver(Ctx& ctx, Shard shard, OwnShard& own, const Letter& letter);
  void start_entity(Ctx& ctx, OwnShard& shard, const Label& name, Entity& entity);
  void end_entity(Ctx& ctx, OwnShard& shard, const Label& name, Entity& entity);
  void keep_to_limit(Ctx& ctx, OwnShard& shard);
  void passivate(Ctx& ctx, OwnShard& shard, const Label& name, Entity& entity);
  void passivate_idle(Ctx& ctx);
  /// 0: none is put to rest.
  static Duration idle_timeout(const Settings& settings);
  void stop_shard(Ctx& ctx, Shard shard, NodeId asker);
  void entities_stopped(Ctx& ctx, Shard shard);
  void shard_stopped(Ctx& ctx, Shard shard);
  void kill_entities(Ctx& ctx, OwnShard& shard);

  // What is remembered: remembering.cpp.
  static bool remembers(Ctx& ctx) { return ctx.config().remember_entities; }
  void recall_entities(Ctx& ctx, Shard shard, OwnShard& own);
  void read_set(Ctx& ctx, Shard shard, std::size_t set);
  void set_was_read(Ctx& ctx, const DataRead& result);
  /// All names are read.
  void entities_recalled(Ctx& ctx, Shard shard, OwnShard& own);
  OwnShard* shard_of_operation(const Stored& operation);
  void recover_entities(Ctx& ctx);
  void remember(Ctx& ctx, Shard shard, OwnShard& own, const Label& entity);
  void write_batch(Ctx& ctx, Shard shard, OwnShard& own);
  void write_set(Ctx& ctx, Stored operation);
  void set_was_written(Ctx& ctx, const DataWritten& result);
  void batch_written(Ctx& ctx, Shard shard, OwnShard& own);
  void written(Ctx& ctx, Shard shard, OwnShard& own, const Label& name);
  void remember_end(Ctx& ctx, Shard shard, OwnShard& own, const Label& name, Entity& entity, bool was_asked);
  void shard_failed(Ctx& ctx, Shard shard);
  void recall_shards(Ctx& ctx);
  void shards_were_read(Ctx& ctx, const DataRead& result);
  void remembered(Ctx& ctx, const std::vector<Shard>& shards);
  void write_shard(Ctx& ctx, Shard shard);
  void place_remembered(Ctx& ctx);

  // What is in a journal: persisting.cpp.
  /// The table is; if not, it is in replicated data.
  static bool journals_table(Ctx& ctx) {
    return ctx.use<Journaling>() && ctx.config().remember_entities_store == RememberStore::ddata;
  }
  static void recall_table(Ctx& ctx);
  void table_recalled(Ctx& ctx, const EntityRecovered& past);
  void persist_change(Ctx& ctx);
  void change_persisted(Ctx& ctx);
  void shards_recalled(Ctx& ctx, const EntityRecovered& past);
  void persist_shard(Ctx& ctx);
  void shard_persisted(Ctx& ctx);
  void fail_coordinator(Ctx& ctx);
  static void leave_table(Ctx& ctx);
  static void recall_names(Ctx& ctx, Shard shard, OwnShard& own);
  static void persist_names(Ctx& ctx, Shard shard, OwnShard& own);
  static void leave_names(Ctx& ctx, Shard shard);

  // The coordinator.
  void start_coordinator(Ctx& ctx);
  void stop_coordinator(Ctx& ctx);
  void begin_to_act(Ctx& ctx);
  void add_task(Ctx& ctx, const Task& task);
  void work(Ctx& ctx);
  void see_to(Ctx& ctx, const Task& task);
  void see_to_registration(Ctx& ctx, const Task& task);
  void tell_homes(Ctx& ctx, NodeId region);
  /// Stores it, and then acts on it.
  void change(Ctx& ctx, const Change& change);
  void change_is_stored(Ctx& ctx);
  void changed(Ctx& ctx, const Change& change);
  static void set_up_replicators(Ctx& ctx);
  void read_table(Ctx& ctx);
  void write_table(Ctx& ctx);
  void take_table(Ctx& ctx, const Table& table);
  std::uint64_t next_operation();
  static replicated_data::ReadLevel read_level(Ctx& ctx);
  static replicated_data::WriteLevel write_level(Ctx& ctx);
  /// False if nobody knows yet where the shard is, and it may be given a region.
  bool answer(Ctx& ctx, Shard shard, NodeId asker);
  void allocate_shard(Ctx& ctx, Shard shard, NodeId asker);
  void host_shard(Ctx& ctx, Shard shard);
  Choice regions_to_choose(bool only_active) const;
  void region_removed(Ctx& ctx, const UniqueAddress& region);
  void begin_margin(Ctx& ctx, const UniqueAddress& region);
  void region_gone(Ctx& ctx, const UniqueAddress& region, EventId said);
  void note_stopped_entities(Ctx& ctx);
  Because loss_of(const UniqueAddress& region, EventId said) const;
  void rebalance_shards(Ctx& ctx);
  void begin_hand_offs(Ctx& ctx, const UniqueAddress& from, const std::vector<Shard>& shards,
                       const UserText& why);
  void begin_hand_off(Ctx& ctx, Shard shard, const UniqueAddress& from);
  void forgotten_by(Ctx& ctx, Shard shard, HandingOff& hand_off, const UniqueAddress& region);
  void end_hand_off(Ctx& ctx, Shard shard, bool in_time);
  void see_to_hand_off(Ctx& ctx, const Task& task);
  void close_hand_off(Shard shard);
  Duration margin(Ctx& ctx) const;
  static bool is_in_role(const NodeSet& role, NodeId node) { return role.empty() || contains(role, node); }
  static bool has_role(Ctx& ctx, NodeId node) { return is_in_role(ctx.config().role, node); }
  static Shard shard_of(Ctx& ctx, const Label& entity) {
    return sharding::shard_of(ctx.config().shard_of, entity, ctx.config().number_of_shards);
  }
  static About subject(Shard shard) { return About{static_cast<std::uint32_t>(shard)}; }
  /// In order, as on a connection between two processes.
  template <class M>
  static void tell(Ctx& ctx, NodeId to, const M& message) {
    ctx.send(to, message, lane_to(ctx, to));
  }
  /// The ordinary stream of remoting takes the place of the default lane.
  static Lane lane_to(Ctx& ctx, NodeId to) {
    const Lane lane = ctx.config().lane;
    return to == ctx.self() || (lane == Settings::kDefaultLane && ctx.shares_remoting(to)) ? Lane{} : lane;
  }
  /// Whoever was removed is not listened to any more, and hears of it.
  static bool listens_to(Ctx& ctx, NodeId from) {
    return from == ctx.self() ||
           (!is_turned_away(ctx, from) && contains(ctx.use<const Membership>()->members(), from));
  }

  UniqueAddress self_;
  /// All lives that are members.
  AddressSet members_;
  /// Lives that were members, and in what each was removed.
  std::map<UniqueAddress, EventId> removed_;
  /// Those that are or were up, oldest first.
  Members by_age_;
  /// Those that are joining or weakly up.
  AddressSet newcomers_;
  /// Since when members have been unreachable; of those that are gone too.
  std::map<UniqueAddress, LocalTime> unreachable_since_;

  /// kNobody: it looks for one.
  NodeId coordinator_node_ = kNobody;
  Duration registration_delay_{0};
  Homes homes_;
  std::map<Shard, std::vector<Letter>> kept_;
  std::size_t kept_letters_ = 0;
  /// The length of the last removal margin, for the badge.
  Duration armed_margin_{0};
  std::uint64_t last_letter_ = 0;
  bool told_of_full_buffer_ = false, told_of_other_count_ = false, told_of_contradiction_ = false;
  bool shuts_down_ = false, is_stopped_ = false, holds_exit_ = false, holds_coordinator_ = false;

  std::map<Shard, OwnShard> shards_;
  std::uint32_t living_ = 0;
  /// Counts the running entities by key. After a change of shard-of, one entity can run in two shards here.
  std::map<std::int64_t, int> lives_;
  std::uint64_t turn_ = 0;

  std::map<std::uint64_t, Stored> stored_;
  std::deque<Label> to_recover_;
  /// Entities that have stopped though nobody wanted it, by a number that stands for the name.
  std::map<std::uint64_t, Label> restarts_;

  std::optional<Coordinator> coordinator_;
  /// How often it has failed, since it last lasted for a while.
  std::uint32_t failures_ = 0;
  LocalTime coordinator_since_{};
  /// In what this node was chosen to have the coordinator.
  EventId chosen_ = kNoEvent;
  /// In the store, of this life.
  std::uint32_t operations_ = 0;
};

}  // namespace netsplit::sharding

namespace netsplit {
using sharding::Sharding;
}  // namespace netsplit
