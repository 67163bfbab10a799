#pragma once
// What the nodes of a sharded store send each other, and the moments worth telling of.

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/base/shared.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/partitioner/placement.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit::sharded_store {

/// Who has which key, and who had it before the last change. Maps are numbered: the higher one is newer.
struct ShardMap {
  std::uint32_t epoch = 0;
  /// Decides on changes, one after the other.
  NodeId keeper = kNobody;
  partitioner::Placement now, before;
  /// How many of the keys that were there at the start each node of `now` has, in their order.
  std::vector<double> keys;

  std::size_t wire_bytes() const {
    return sizeof epoch + sizeof keeper + now.wire_bytes() + before.wire_bytes();
  }
};

/// A client's request on its way from the node that it came to, its router, to the key's shard.
struct Ask {
  static constexpr std::string_view name = "ask";
  static constexpr std::string_view spanish = "una petición al fragmento|peticiones a fragmentos";
  NodeId client = kNobody;
  /// The router's map.
  std::uint32_t epoch = 0;
  OperationId operation;
  std::int64_t key = 0, value = kUnwritten;
  RegisterCall call = RegisterCall::put;
  /// Messages between nodes so far.
  std::uint8_t hops = 0;
  static void fields(Fields<Ask>& f) { f("key", &Ask::key, {"which key", "qué clave"}); }
};
struct Answer {
  static constexpr std::string_view name = "answer";
  static constexpr std::string_view spanish = "una respuesta del fragmento|respuestas de fragmentos";
  static constexpr std::string_view answers = "ask";
  NodeId client = kNobody;
  OperationId operation;
  std::int64_t value = kUnwritten;
  RegisterCall call = RegisterCall::put;
  std::uint8_t hops = 0;
};

/// "I have not got that key: your map is old, here is mine." Nothing was done.
struct Elsewhere {
  static constexpr std::string_view name = "elsewhere";
  static constexpr std::string_view spanish = "un aviso de mapa antiguo|avisos de mapa antiguo";
  static constexpr std::string_view answers = "ask";
  Ask ask;
  Shared<ShardMap> map;
  std::size_t wire_bytes() const { return sizeof(Ask) + map->wire_bytes(); }
};
/// "Your map is newer than mine." Nothing was done.
struct WhichMap {
  static constexpr std::string_view name = "which-map";
  static constexpr std::string_view spanish = "una petición del mapa|peticiones del mapa";
  Ask ask;
};
struct MapIs {
  static constexpr std::string_view name = "map-is";
  static constexpr std::string_view spanish = "un mapa|mapas";
  static constexpr std::string_view answers = "which-map";
  Shared<ShardMap> map;
  /// Its sender has got no batch of this map from the receiver.
  bool awaits_batch = false;
  std::size_t wire_bytes() const { return map->wire_bytes(); }
};

/// A client's last write of a key: what it sends again up to that one is done.
struct LastWrite {
  NodeId client;
  OperationId operation;
};
struct Entry {
  std::int64_t value = kUnwritten;
  /// Reads and writes since there is a store.
  std::uint64_t asked = 0;
  /// By client, ascending.
  std::vector<LastWrite> writes;
};
struct KeyedEntry {
  std::int64_t key = 0;
  Entry entry;
};
/// Keys that have a new shard, from their old one.
struct Batch {
  static constexpr std::string_view name = "batch";
  static constexpr std::string_view spanish = "un lote de claves|lotes de claves";
  /// An empty batch only says that no key comes, so it has no label.
  static constexpr MessageLook look{.line = {"keys", "claves"},
                                    .label = {"{keys:1 key|{keys} keys|}", "{keys:1 clave|{keys} claves|}"}};
  /// By which they move; it may come before the keeper's own word.
  Shared<ShardMap> map;
  /// Of all that its sender ever sent.
  std::uint64_t number = 0;
  /// Nothing more comes from there in this epoch.
  bool is_last = false;
  /// The number of the entries.
  std::uint32_t keys = 0;
  std::vector<KeyedEntry> entries;
  Bytes value_size;
  static void fields(Fields<Batch>& f) {
    f("keys", &Batch::keys, {"the number of keys", "el número de claves"});
  }
  std::size_t wire_bytes() const {
    return 16 + map->wire_bytes() +
           entries.size() * (sizeof(std::int64_t) + static_cast<std::size_t>(value_size.count));
  }
};
struct BatchOk {
  static constexpr std::string_view name = "batch-ok";
  static constexpr std::string_view spanish = "un acuse de lote|acuses de lote";
  static constexpr std::string_view answers = "batch";
  std::uint64_t number = 0;
};

/// To the keeper: a node wants a shard, or wants to give its own up.
struct Wish {
  static constexpr std::string_view name = "wish";
  static constexpr std::string_view spanish = "una solicitud de fragmento|solicitudes de fragmento";
  /// The node's how-manieth wish it is: what comes late or twice is no new one.
  std::uint64_t number = 0;
  bool has_shard = true;
};
struct WishOk {
  static constexpr std::string_view name = "wish-ok";
  static constexpr std::string_view spanish = "un acuse de solicitud|acuses de solicitud";
  static constexpr std::string_view answers = "wish";
};
/// To the keeper: all that was to come here has come, and all that was to go is where it belongs.
struct Settled {
  static constexpr std::string_view name = "settled";
  static constexpr std::string_view spanish = "un aviso de mudanza hecha|avisos de mudanza hecha";
  std::uint32_t epoch = 0;
  /// Keys that came.
  std::uint64_t received = 0;
};

struct Port {
  static constexpr std::string_view name = "sharded-store";
  using Messages = List<Ask, Answer, Elsewhere, WhichMap, MapIs, Batch, BatchOk, Wish, WishOk, Settled>;
};

/// Marks: a command has come to this node, which asks the keeper for it.
struct AskShard {
  static constexpr std::string_view name = "ask-shard";
  static constexpr std::string_view spanish = "pide fragmento";
  static constexpr Text says{"{node} asks for a shard", "{node} pide un fragmento"};
};
struct AskLeave {
  static constexpr std::string_view name = "ask-leave";
  static constexpr std::string_view spanish = "pide dejarlo";
  static constexpr Text says{"{node} asks to give its shard up", "{node} pide dejar su fragmento"};
};
/// Mark: a command came to nothing, for the reason that stands beside it.
struct Unchanged {
  static constexpr std::string_view name = "unchanged";
  static constexpr std::string_view spanish = "sin cambios";
  static constexpr Text says{"nothing changes for {member}", "nada cambia para {member}"};
  NodeId member;
  static void fields(Fields<Unchanged>& f) {
    f("member", &Unchanged::member, {"the node that asked", "el nodo que lo pidió"});
  }
};
/// Mark: the settings give a shard to a node that cannot have one.
struct NoStore {
  static constexpr std::string_view name = "no-store";
  static constexpr std::string_view spanish = "sin fragmento";
  static constexpr Text says{"{member} gets no shard, though \"shards\" names it",
                             "{member} no recibe ningún fragmento, aunque \"shards\" lo nombra"};
  static constexpr Text because{"it does not run sharded-store", "no ejecuta sharded-store"};
  NodeId member;
  static void fields(Fields<NoStore>& f) {
    f("member", &NoStore::member,
      {"the node that cannot have a shard", "el nodo que no puede tener un fragmento"});
  }
};
/// Marks: the keeper gives out a map with one shard more, or one less.
struct Grow {
  static constexpr std::string_view name = "grow";
  static constexpr std::string_view spanish = "crece";
  static constexpr Text says{"{node} spreads the keys over {shards} {shards:node|nodes}",
                             "{node} reparte las claves entre {shards} {shards:nodo|nodos}"};
  static constexpr Text because{"{member} gets a shard", "{member} recibe un fragmento"};
  NodeId member;
  std::uint32_t shards = 0;
  static void fields(Fields<Grow>& f) {
    f("member", &Grow::member, {"the node that gets a shard", "el nodo que recibe un fragmento"});
    f("shards", &Grow::shards, {"shards from now on", "fragmentos a partir de ahora"});
  }
};
struct Shrink {
  static constexpr std::string_view name = "shrink";
  static constexpr std::string_view spanish = "encoge";
  static constexpr Text says = Grow::says;
  static constexpr Text because{"{member} gives its shard up", "{member} deja su fragmento"};
  NodeId member;
  std::uint32_t shards = 0;
  static void fields(Fields<Shrink>& f) {
    f("member", &Shrink::member, {"the node that gives up its shard", "el nodo que deja su fragmento"});
    f("shards", &Shrink::shards, {"shards from now on", "fragmentos a partir de ahora"});
  }
};
/// Mark: every key is where the new map says.
struct Resharded {
  static constexpr std::string_view name = "resharded";
  static constexpr std::string_view spanish = "repartido";
  static constexpr Text says{"{keys} {keys:key has|keys have} moved",
                             "se {keys:ha|han} movido {keys} {keys:clave|claves}"};
  static constexpr Text because{"the new map assigns them to other nodes",
                                "el mapa nuevo las asigna a otros nodos"};
  std::uint64_t keys = 0;
  static void fields(Fields<Resharded>& f) {
    f("keys", &Resharded::keys, {"keys that have moved to another node", "claves que han cambiado de nodo"});
  }
};

/// Mark: the first time that a node finds another one with another map of the same number.
struct Disagree {
  static constexpr std::string_view name = "disagree";
  static constexpr std::string_view spanish = "discrepa";
  static constexpr Text says{"{node} and {peer} look for one key at different nodes",
                             "{node} y {peer} buscan una misma clave en nodos distintos"};
  static constexpr Text because{"they started with different values of `method` or `shards`",
                                "empezaron con valores distintos de `method` o `shards`"};
  NodeId peer;
  static void fields(Fields<Disagree>& f) {
    f("peer", &Disagree::peer, {"the node with the other map", "el nodo que tiene el otro mapa"});
  }
};

/// Command: the node gets a shard, and the keys that belong there.
struct TakeShard {
  static constexpr std::string_view name = "take-shard";
  static constexpr Text says{"{node} gets the command to take a shard",
                             "{node} recibe la orden de tomar un fragmento"};
  static constexpr Text help{"gets a shard of its own, and the keys that belong there",
                             "recibe un fragmento propio, y las claves que le tocan"};
};
/// Command: the node hands its keys over and goes on as a router.
struct GiveUpShard {
  static constexpr std::string_view name = "give-up-shard";
  static constexpr Text says{"{node} gets the command to give up its shard",
                             "{node} recibe la orden de ceder su fragmento"};
  static constexpr Text help{"hands its keys over to the others; the last shard stays",
                             "entrega sus claves a los demás; el último fragmento se queda"};
};

}  // namespace netsplit::sharded_store
