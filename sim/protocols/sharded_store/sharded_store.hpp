#pragma once
// A key-value store whose keys are split over shards, one writer for each. A partitioner says where a key is;
// any node that runs the store leads requests there, also one that has no shard: a proxy, or a client's own
// library. Shards come and go while requests do.

#include <cstdint>
#include <deque>
#include <map>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/partitioner/method.hpp"
#include "sim/protocols/sharded_store/messages.hpp"

namespace netsplit {

struct ShardedStore {
  static constexpr std::string_view name = "sharded-store";
  static constexpr Appearance appearance{NodeRole::store};
  static constexpr std::string_view synonyms = "consistent hashing, hash ring, hash consistente";
  static constexpr Text about{"key-value store whose keys are split over shards, each with one writer",
                              "almacén de claves repartidas en fragmentos, cada uno con un solo escritor"};
  static constexpr Guarantee guarantees[] = {
      {"one writer a key",
       {"A key is read and written at one node at a time, also while it moves: each register is linearizable.",
        "Una clave se lee y se escribe en un solo nodo a la vez, también mientras se mueve: cada registro es "
        "linealizable."},
       "register.linearizable"},
      {"old maps do no harm",
       {"A request routed by an old map is executed once, at the key's node.",
        "Una petición encaminada con un mapa antiguo se ejecuta una sola vez, en el nodo de la clave."}}};

  struct Config {
    partitioner::Method method;
    /// Empty: all that run the store.
    NodeSet shards;
    std::uint32_t keys = 1000;
    Law service = Exponential{std::chrono::milliseconds{5}, Duration{0}};
    Bytes value_size{1024};
    std::uint32_t batch = 50;
    Duration retry = std::chrono::seconds{2};
    static void fields(Fields<Config>& f);
  };

  using Serves = List<sharded_store::Port, RegisterPort>;
  using Calls = List<RegisterReplies>;
  using Marks = List<sharded_store::Grow, sharded_store::Shrink, sharded_store::Resharded,
                     sharded_store::Disagree, sharded_store::AskShard, sharded_store::AskLeave,
                     sharded_store::Unchanged, sharded_store::NoStore>;
  using Commands = List<sharded_store::TakeShard, sharded_store::GiveUpShard>;
  enum class Timer : std::uint8_t { served, batch, wish, keeper, second };
  static constexpr std::string_view timer_names[] = {"served", "batch", "wish", "keeper", "second"};
  static constexpr Timer work_timers[] = {Timer::served};
  enum Awaited : std::uint8_t { kWorker, kKey };
  static constexpr causes::Resource resources[] = {
      {.name = "worker", .says = {"a worker", "un trabajador"}},
      {.name = "key",
       .says = {"the key {key}, which is moving to this node",
                "la clave {key}, que se está trasladando a este nodo"},
       .kind = causes::Resource::Kind::condition}};
  static constexpr Measure measures[] = {
      {"wait",
       Unit::duration,
       {"time from a request's arrival at its shard until it is served: it waits in the queue and for "
        "keys in transit",
        "tiempo desde que una petición llega a su fragmento hasta que se atiende: espera en la cola y a "
        "las claves en tránsito"},
       "espera en el fragmento"},
      {"hops",
       Unit::none,
       {"messages between nodes for a request and its answer, the client's included",
        "mensajes entre nodos por petición y respuesta, contando los del cliente"},
       "mensajes por petición"},
      {"load",
       Unit::none,
       {"requests that a shard has served in a second",
        "peticiones que un fragmento ha atendido en un segundo"},
       "carga de un fragmento"}};
  static constexpr Total totals[] = {
      {"keys.moved",
       Unit::none,
       {"keys that have moved to another node", "claves que han cambiado de nodo"},
       Better::less,
       "claves movidas"},
      {"maps.old",
       Unit::none,
       {"requests that an old map routed to the wrong node",
        "peticiones que fueron al nodo equivocado por un mapa antiguo"},
       Better::less,
       "mapas antiguos"},
      {.name = "keys.moving-time",
       .unit = Unit::duration,
       .says = {"time from each change of the shards until its last key has moved",
                "tiempo desde cada cambio de los fragmentos hasta que se ha movido su última clave"},
       .spanish = "duración de los traslados",
       .harm = Harm::none,
       .amount = {"the move takes {}", "el traslado dura {}"}}};
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::total,
      .of = "keys.moved",
      .says = {"{} {0:key moves|keys move}", "se {0:traslada|trasladan} {0} {0:clave|claves}"},
      .beside = "keys.moving-time"};

  struct Durable {
    Shared<sharded_store::ShardMap> map;
    std::map<std::int64_t, sharded_store::Entry> entries;
    /// Who still has keys for this node, and who still gets some from it. Keys move in one epoch at a time.
    NodeSet awaited, owed;
    std::uint64_t batches = 0, received = 0, wishes = 0;
    // The keeper's: changes to come, each node's last wish, whose part in the last change is not done, and
    // how many keys it has moved.
    struct Change {
      NodeId node;
      bool has_shard = true;
      /// When the keeper heard of it.
      EventId heard;
    };
    std::deque<Change> changes;
    std::map<NodeId, std::uint64_t> heard;
    NodeSet unsettled;
    std::uint64_t moved = 0;
    /// When the keeper made the last change.
    EventId changed;
    WallTime changed_at;
  };
  Durable durable;

  void on_start(Context<ShardedStore>& ctx);
  void on_timer(Context<ShardedStore>& ctx, Timer timer, About subject);
  void on_command(Context<ShardedStore>& ctx, const sharded_store::TakeShard&) { begin_wish(ctx, true); }
  void on_command(Context<ShardedStore>& ctx, const sharded_store::GiveUpShard&) { begin_wish(ctx, false); }
  void on_message(Context<ShardedStore>& ctx, NodeId client, const Put& put);
  void on_message(Context<ShardedStore>& ctx, NodeId client, const Get& get);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::Ask& ask);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::Answer& answer);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::Elsewhere& elsewhere);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::WhichMap& which);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::MapIs& map);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::Batch& batch);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::BatchOk& ok);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::Wish& wish);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::WishOk&);
  void on_message(Context<ShardedStore>& ctx, NodeId from, const sharded_store::Settled& settled);

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static void observe(Observed<ShardedStore>& o);
  HeldValues held_values() const {
    HeldValues held;
    for (const auto& [key, entry] : durable.entries) held.emplace_back(key, entry.value);
    return held;
  }
  static void badge(const ShardedStore& self, Badge& b);
  static void views(Views<ShardedStore>& v);

 private:
  using Ctx = Context<ShardedStore>;
  /// A request that has come to its shard.
  struct Job {
    NodeId router;
    sharded_store::Ask ask;
    LocalTime since;
    std::uint64_t id = 0;
  };
  /// What this node hands over to another one: a batch at a time, until it is acknowledged.
  struct Outgoing {
    std::vector<std::int64_t> keys;
    std::vector<std::int64_t> under_way;
    std::uint64_t number = 0;
    /// When the batch was sent first; whether it was sent again.
    LocalTime since;
    bool is_repeated = false;
    /// How long it may take until it is sent again.
    Duration patience{0};
  };

  NodeId owner_of(std::int64_t key) const;
  BadgeItems shown_keys() const;

  // Requests.
  /// Leads it to its shard, by the map of this node.
  void route(Ctx& ctx, sharded_store::Ask ask);
  /// Puts it into the line, or keeps it until its key has come.
  void accept(Ctx& ctx, Job job);
  void begin(Ctx& ctx);
  void serve(Ctx& ctx);
  void answer(Ctx& ctx, NodeId router, const sharded_store::Answer& answer);

  // Keys that move: moving.cpp.
  static Shared<sharded_store::ShardMap> first_map(Ctx& ctx);
  /// Lives by another map, if it is newer.
  void adopt(Ctx& ctx, const Shared<sharded_store::ShardMap>& map);
  bool has_come(std::int64_t key) const;
  void hand_over(Ctx& ctx);
  /// The next one, or again the one that is not acknowledged.
  void send_batch(Ctx& ctx, NodeId to);
  void take_waiting(Ctx& ctx);
  void tell_if_settled(Ctx& ctx);
  void begin_wish(Ctx& ctx, bool has_shard);
  void tell_wish(Ctx& ctx);
  void change(Ctx& ctx);
  /// Tells of nodes that "shards" names and that do not run the store.
  static void tell_of_strangers(Ctx& ctx);

  /// For the badge.
  NodeId self_ = kNobody;
  /// For the badge: the keys that have left since the last change, and those that came, by their sender.
  std::uint64_t handed_over_ = 0;
  std::map<NodeId, std::uint64_t> received_from_;
  std::deque<Job> line_;
  std::uint64_t accepted_ = 0;
  bool busy_ = false, has_shard_ = false, has_disagreed_ = false;
  /// By key.
  std::map<std::int64_t, std::vector<Job>> waiting_;
  std::map<NodeId, Outgoing> outgoing_;
  /// What it has asked the keeper for.
  bool wishes_shard_ = false;
  std::uint64_t served_ = 0, served_before_ = 0;
};

}  // namespace netsplit
