#pragma once
// What regions and their coordinator tell each other, and the moments worth telling of. Source: apache/pekko,
// cluster-sharding, ShardCoordinator.scala. A message to a region names the life of the node that it is for:
// one that has restarted does not take it.

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/base/label.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/sharding/table.hpp"

namespace netsplit::sharding {

inline constexpr Text kWhichShard{"which shard", "qué fragmento"};

/// "I am a region." A proxy has no shards, and passes messages on.
struct Register {
  static constexpr std::string_view name = "register";
  static constexpr std::string_view spanish = "un registro de región|registros de región";
  UniqueAddress region;
  bool is_proxy = false;
  static void fields(Fields<Register>& f) {
    f("proxy", &Register::is_proxy, {"it only forwards messages", "solo reenvía mensajes"});
  }
};
/// "I am the coordinator."
struct RegisterAck {
  static constexpr std::string_view name = "register-ack";
  static constexpr std::string_view spanish = "una respuesta del coordinador|respuestas del coordinador";
  static constexpr std::string_view answers = "register";
};
struct GetShardHome {
  static constexpr std::string_view name = "get-shard-home";
  static constexpr std::string_view spanish = "una pregunta por un fragmento|preguntas por fragmentos";
  Shard shard = 0;
  static void fields(Fields<GetShardHome>& f) { f("shard", &GetShardHome::shard, kWhichShard); }
};
struct ShardHome {
  static constexpr std::string_view name = "shard-home";
  static constexpr std::string_view spanish = "un dato de región|datos de región";
  static constexpr std::string_view answers = "get-shard-home";
  Shard shard = 0;
  UniqueAddress region;
  static void fields(Fields<ShardHome>& f) { f("shard", &ShardHome::shard, kWhichShard); }
};
/// All that a new region may want to know, a part at a time.
struct ShardHomes {
  static constexpr std::string_view name = "shard-homes";
  static constexpr std::string_view spanish = "una lista de regiones|listas de regiones";
  std::vector<Table::Row> homes;
  std::size_t wire_bytes() const { return Table{homes, {}, {}}.wire_bytes(); }
};
/// "That shard is yours."
struct HostShard {
  static constexpr std::string_view name = "host-shard";
  static constexpr std::string_view spanish = "una asignación de fragmento|asignaciones de fragmento";
  Shard shard = 0;
  std::int64_t to = 0;
  static void fields(Fields<HostShard>& f) { f("shard", &HostShard::shard, kWhichShard); }
};
struct ShardStarted {
  static constexpr std::string_view name = "shard-started";
  static constexpr std::string_view spanish = "un aviso de fragmento listo|avisos de fragmento listo";
  static constexpr std::string_view answers = "host-shard";
  Shard shard = 0;
  static void fields(Fields<ShardStarted>& f) { f("shard", &ShardStarted::shard, kWhichShard); }
};
/// "Forget where that shard is, and keep what comes for it."
struct BeginHandOff {
  static constexpr std::string_view name = "begin-hand-off";
  static constexpr std::string_view spanish = "un aviso de mudanza|avisos de mudanza";
  Shard shard = 0;
  std::int64_t to = 0;
  static void fields(Fields<BeginHandOff>& f) { f("shard", &BeginHandOff::shard, kWhichShard); }
};
struct BeginHandOffAck {
  static constexpr std::string_view name = "begin-hand-off-ack";
  static constexpr std::string_view spanish = "un acuse de mudanza|acuses de mudanza";
  static constexpr std::string_view answers = "begin-hand-off";
  Shard shard = 0;
  UniqueAddress region;
  static void fields(Fields<BeginHandOffAck>& f) { f("shard", &BeginHandOffAck::shard, kWhichShard); }
};
/// "Nobody sends you anything for that shard any more: stop its entities."
struct HandOff {
  static constexpr std::string_view name = "hand-off";
  static constexpr std::string_view spanish = "una orden de entrega|órdenes de entrega";
  Shard shard = 0;
  std::int64_t to = 0;
  static void fields(Fields<HandOff>& f) { f("shard", &HandOff::shard, kWhichShard); }
};
struct ShardStopped {
  static constexpr std::string_view name = "shard-stopped";
  static constexpr std::string_view spanish = "un aviso de fragmento parado|avisos de fragmento parado";
  static constexpr std::string_view answers = "hand-off";
  Shard shard = 0;
  static void fields(Fields<ShardStopped>& f) { f("shard", &ShardStopped::shard, kWhichShard); }
};
/// "I am about to go: take my shards."
struct GracefulShutdown {
  static constexpr std::string_view name = "graceful-shutdown";
  static constexpr std::string_view spanish = "un aviso de salida|avisos de salida";
  UniqueAddress region;
};
/// To all who know it: it is gone.
struct RegionStopped {
  static constexpr std::string_view name = "region-stopped";
  static constexpr std::string_view spanish = "un aviso de región parada|avisos de región parada";
  UniqueAddress region;
};
struct CoordinatorStopped {
  static constexpr std::string_view name = "coordinator-stopped";
  static constexpr std::string_view spanish = "un aviso de coordinador parado|avisos de coordinador parado";
};
/// A message on its way to an entity.
struct ToEntity {
  static constexpr std::string_view name = "to-entity";
  static constexpr MessageLook look{{"messages", "mensajes"}};
  static constexpr std::string_view spanish = "un mensaje a una entidad|mensajes a entidades";
  Label entity;
  /// On which node it was told.
  NodeId from = kNobody;
  std::int64_t to = 0;
  Parcel parcel;
  static void fields(Fields<ToEntity>& f) { f("entity", &ToEntity::entity, {"which entity", "qué entidad"}); }
};

struct Port {
  static constexpr std::string_view name = "sharding";
  static constexpr RemoteStream remote_stream = RemoteStream::ordinary;
  using Messages = List<ToEntity, Register, RegisterAck, GetShardHome, ShardHome, ShardHomes, HostShard,
                        ShardStarted, BeginHandOff, BeginHandOffAck, HandOff, ShardStopped, GracefulShutdown,
                        RegionStopped, CoordinatorStopped>;
};

/// Mark: a node knows the table, and gives shards their regions from now on.
struct Coordinates {
  static constexpr std::string_view name = "coordinates";
  static constexpr std::string_view spanish = "coordina";
  static constexpr std::string_view withholds = "others.coordinates";
  static constexpr Text says{
      "{node} becomes the shard coordinator{known:, with 1 shard already allocated|, with {known} "
      "shards already allocated|}",
      "{node} pasa a coordinar los fragmentos{known:, con 1 ya asignado|, con {known} ya asignados|}"};
  std::int64_t known = 0;
  static void fields(Fields<Coordinates>& f) {
    f("known", &Coordinates::known, {"shards that have a region", "fragmentos que tienen región"});
  }
};

/// Mark: shards are to leave a region for others.
struct Moves {
  static constexpr std::string_view name = "moves";
  static constexpr std::string_view spanish = "mudanza";
  static constexpr std::string_view settings = "rebalance-interval";
  static constexpr Text says{"{shards} {shards:shard|shards} will move away from {region}",
                             "{shards} {shards:fragmento va|fragmentos van} a salir de {region}"};
  std::int64_t shards = 0;
  NodeId region = kNobody;
  static void fields(Fields<Moves>& f) {
    f("shards", &Moves::shards, {"how many", "cuántos"});
    f("region", &Moves::region, {"the node that has them", "el nodo que los tiene"});
  }
};

/// Mark: a region is given up, and its shards go elsewhere.
struct GivesUp {
  static constexpr std::string_view name = "gives-up";
  static constexpr std::string_view spanish = "se rinde";
  static constexpr std::string_view settings = "removal-margin";
  static constexpr Text says{
      "{node} removes the region of {region} and frees {shards} {shards:shard|shards}",
      "{node} elimina la región de {region} y libera {shards} {shards:fragmento|fragmentos}"};
  NodeId region = kNobody;
  std::int64_t shards = 0;
  static void fields(Fields<GivesUp>& f) {
    f("region", &GivesUp::region, {"the region's node", "el nodo de la región"});
    f("shards", &GivesUp::shards, {"shards that it had", "fragmentos que tenía"});
  }
};

/// Mark: the coordinator leaves the entities of a lost region stopped.
struct LeavesStopped {
  static constexpr std::string_view name = "entities-not-restarted";
  static constexpr std::string_view spanish = "no rearranca";
  static constexpr std::string_view withholds = "peers.entities, peers.shards";
  static constexpr std::string_view settings = "remember-entities";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not restart the entities that ran on {region}",
                             "{node} no vuelve a arrancar las entidades que había en {region}"};
  static constexpr Text because{
      "without remember-entities, an entity starts only at its next message",
      "sin remember-entities, una entidad solo arranca al recibir su siguiente mensaje"};
  NodeId region = kNobody;
  static void fields(Fields<LeavesStopped>& f) {
    f("region", &LeavesStopped::region, {"the lost region's node", "el nodo de la región perdida"});
  }
};

/// Mark: a region has no room for more messages, and drops what comes.
struct BufferFull {
  static constexpr std::string_view name = "buffer-full";
  static constexpr std::string_view spanish = "búfer lleno";
  static constexpr std::string_view settings = "buffer-size";
  static constexpr Text says{
      "{node} has a full buffer: {messages} {messages:message waits|messages wait} for shards without a region",
      "{node} tiene el búfer lleno: {messages} {messages:mensaje espera|mensajes esperan} a fragmentos "
      "sin región"};
  std::int64_t messages = 0;
  static void fields(Fields<BufferFull>& f) {
    f("messages", &BufferFull::messages, {"buffered messages", "mensajes en el búfer"});
  }
};

/// Mark: a region hears of a shard that there is not by its own number of them.
struct CountsOtherwise {
  static constexpr std::string_view name = "counts-otherwise";
  static constexpr std::string_view spanish = "otra cuenta";
  static constexpr Text says{
      "{node} receives a message for shard {shard}, but its number-of-shards is {count}",
      "{node} recibe un mensaje para el fragmento {shard}, pero su number-of-shards es {count}"};
  static constexpr Text because{
      "other nodes have a different number-of-shards, so they look for entities in other shards",
      "otros nodos tienen un number-of-shards distinto, y buscan las entidades en otros fragmentos"};
  std::int64_t count = 0;
  Shard shard = 0;
  static void fields(Fields<CountsOtherwise>& f) {
    f("count", &CountsOtherwise::count, {"its number of shards", "su número de fragmentos"});
    f("shard", &CountsOtherwise::shard,
      {"the shard in the message, numbered from 0", "el fragmento del mensaje, numerado desde 0"});
  }
};

/// Mark: what is in the journal cannot be the table of one coordinator. The node begins anew, and finds the
/// same.
struct Contradicts {
  static constexpr std::string_view name = "contradicts";
  static constexpr std::string_view spanish = "se contradice";
  static constexpr std::string_view withholds = "node.coordinates";
  static constexpr Text says{"{node} cannot coordinate the shards: their journal contradicts itself",
                             "{node} no puede coordinar los fragmentos: su diario se contradice"};
};

}  // namespace netsplit::sharding
