#pragma once
// What the nodes of a quorum store send each other, and the moments worth telling of.

#include <compare>
#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit::quorum_store {

/// When a value was written, by the wall clock of its coordinator or of its client.
struct Version {
  /// Unit: nanoseconds; 0: never written.
  std::int64_t time = 0;
  /// The coordinator whose clock it was; kNobody where it was a client's.
  NodeId writer{0};
  friend auto operator<=>(const Version&, const Version&) = default;
};

struct Entry {
  std::int64_t value = kUnwritten;
  Version version;
  /// Only serves to count lost writes, and has no size on the wire.
  OperationId write = kNoOperation;
  /// The later write wins. Two of one time by clients' clocks: the larger value. Source: apache/cassandra,
  /// db/rows/Cells.java, resolveRegular.
  bool is_older_than(const Entry& other) const {
    return version != other.version ? version < other.version : value < other.value;
  }
};

/// The legs W, A, R and S of Bailis et al. `request` is the coordinator's number of the operation.
struct Store {
  static constexpr std::string_view name = "store";
  static constexpr MessageLook look{{"writes", "escrituras"}};
  static constexpr std::string_view spanish = "una escritura en réplica|escrituras en réplicas";
  std::uint64_t request = 0;
  std::int64_t key = 0;
  Entry entry;
  /// The replica that does not answer and in whose place this node takes it in, or kNobody.
  NodeId instead_of = kNobody;
  static void fields(Fields<Store>& f) {
    f("key", &Store::key, {"the key", "la clave"});
    f("instead-of", &Store::instead_of, {"the replica that does not answer", "la réplica que no responde"});
  }
  static std::size_t wire_bytes() { return sizeof(Store) - sizeof(OperationId); }
};
struct Stored {
  static constexpr std::string_view name = "stored";
  static constexpr std::string_view spanish = "un acuse de la réplica|acuses de réplicas";
  static constexpr std::string_view answers = "store";
  std::uint64_t request = 0;
};
struct Fetch {
  static constexpr std::string_view name = "fetch";
  static constexpr MessageLook look{{"reads", "lecturas"}};
  static constexpr std::string_view spanish = "una lectura de réplica|lecturas de réplicas";
  std::uint64_t request = 0;
  std::int64_t key = 0;
  static void fields(Fields<Fetch>& f) { f("key", &Fetch::key, {"the key", "la clave"}); }
};
struct Fetched {
  static constexpr std::string_view name = "fetched";
  static constexpr std::string_view spanish = "un valor de la réplica|valores de réplicas";
  static constexpr std::string_view answers = "fetch";
  std::uint64_t request = 0;
  Entry entry;
  static std::size_t wire_bytes() { return sizeof(Fetched) - sizeof(OperationId); }
};

/// "You have an older one."
struct Repair {
  static constexpr std::string_view name = "repair";
  static constexpr std::string_view spanish = "una reparación|reparaciones";
  std::int64_t key = 0;
  Entry entry;
  static void fields(Fields<Repair>& f) { f("key", &Repair::key, {"the key", "la clave"}); }
  static std::size_t wire_bytes() { return sizeof(Repair) - sizeof(OperationId); }
};

struct KeyedEntry {
  std::int64_t key = 0;
  Entry entry;
};
/// Writes that the receiver has missed.
struct HandOver {
  static constexpr std::string_view name = "hand-over";
  static constexpr std::string_view spanish = "una entrega de escrituras|entregas de escrituras";
  std::vector<KeyedEntry> writes;
  std::size_t wire_bytes() const { return writes.size() * (sizeof(KeyedEntry) - sizeof(OperationId)); }
};
/// The same back: they are there now.
struct HandedOver {
  static constexpr std::string_view name = "handed-over";
  static constexpr std::string_view spanish = "un acuse de entrega|acuses de entrega";
  static constexpr std::string_view answers = "hand-over";
  std::vector<KeyedEntry> writes;
  std::size_t wire_bytes() const { return writes.size() * (sizeof(KeyedEntry) - sizeof(OperationId)); }
};

struct Port {
  static constexpr std::string_view name = "quorum-store";
  using Messages = List<Store, Stored, Fetch, Fetched, Repair, HandOver, HandedOver>;
};

/// Mark: too few nodes answered in time, for the first time since an operation on that key succeeded.
struct FallsShort {
  static constexpr std::string_view name = "falls-short";
  static constexpr std::string_view spanish = "sin quórum";
  static constexpr std::string_view settings = "timeout";
  static constexpr Text says{
      "{node} gets only {answers} of {needed} required answers for key {key}",
      "{node} recibe solo {answers} de las {needed} respuestas necesarias para la clave {key}"};
  static constexpr Text because{"the others did not answer in time", "las demás no respondieron a tiempo"};
  std::int64_t key = 0;
  std::uint32_t answers = 0, needed = 0;
  static void fields(Fields<FallsShort>& f) {
    f("key", &FallsShort::key, {"the key", "la clave"});
    f("answers", &FallsShort::answers, {"nodes that answered", "nodos que respondieron"});
    f("needed", &FallsShort::needed, {"required answers", "respuestas necesarias"});
  }
};

/// Mark: a replica has got what it had missed.
struct HandsOver {
  static constexpr std::string_view name = "hands-over";
  static constexpr std::string_view spanish = "entrega";
  static constexpr std::string_view settings = "hand-over-every";
  static constexpr Text says{"{node} hands {count} {count:write|writes} over to {to}",
                             "{node} entrega {count} {count:escritura|escrituras} a {to}"};
  static constexpr Text because{"{to} did not answer when the writes were made",
                                "no hubo respuesta de {to} al hacer las escrituras"};
  std::uint32_t count = 0;
  NodeId to = kNobody;
  static void fields(Fields<HandsOver>& f) {
    f("count", &HandsOver::count, {"writes that it had kept", "escrituras que guardaba"});
    f("to", &HandsOver::to, {"the replica that receives the writes", "la réplica que recibe las escrituras"});
  }
};

/// Mark: a replica restarts without its last writes.
struct Forgets {
  static constexpr std::string_view name = "forgets";
  static constexpr std::string_view spanish = "olvida";
  static constexpr std::string_view settings = "sync";
  static constexpr Text says{"{node} has lost the last writes of {count} {count:key|keys}",
                             "{node} ha perdido las últimas escrituras de {count} {count:clave|claves}"};
  static constexpr Text because{"they had not been synced to the disk when {nodes:it|the nodes} crashed",
                                "aún no se habían sincronizado con el disco cuando {nodes:cayó|cayeron}"};
  std::uint32_t count = 0;
  static void fields(Fields<Forgets>& f) {
    f("count", &Forgets::count,
      {"keys that lost their newest value", "claves que perdieron su valor más reciente"});
  }
};

/// Mark: a coordinator already stores an earlier write with a later timestamp. Marked again only after a
/// minute without such a write.
struct WriteOutdated {
  static constexpr std::string_view name = "write-outdated";
  static constexpr std::string_view spanish = "escritura atrasada";
  static constexpr std::string_view withholds = "node.keys";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} accepts a write for key {key} that the replicas discard",
                             "{node} acepta una escritura de la clave {key} que las réplicas descartan"};
  static constexpr Text because{
      "the clocks differ: an earlier write has a timestamp {behind} after that of {clock}, and the latest one wins",
      "los relojes difieren: una escritura anterior tiene una marca de tiempo {behind} posterior a la de {clock}, y gana la más reciente"};
  std::int64_t key = 0;
  NodeId clock = kNobody;
  Duration behind{0};
  static void fields(Fields<WriteOutdated>& f) {
    f("key", &WriteOutdated::key, {"the key", "la clave"});
    f("clock", &WriteOutdated::clock, {"the node that stamped the write", "el nodo que fechó la escritura"});
    f("behind", &WriteOutdated::behind,
      {"its distance to the stored timestamp", "su distancia a la marca de tiempo guardada"});
  }
};

/// Mark: a coordinator has begun to drop the writes for a silent replica.
struct HintsStop {
  static constexpr std::string_view name = "hints-stop";
  static constexpr std::string_view spanish = "ya no le guarda";
  static constexpr std::string_view withholds = "replica.keys";
  static constexpr std::string_view settings = "max-hint-window";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} stores no more hints for {replica}",
                             "{node} deja de guardar escrituras para {replica}"};
  static constexpr Text because{"that replica has been silent for longer than max-hint-window",
                                "esa réplica lleva más de max-hint-window sin responder"};
  NodeId replica = kNobody;
  static void fields(Fields<HintsStop>& f) {
    f("replica", &HintsStop::replica, {"the silent replica", "la réplica que no responde"});
  }
};

}  // namespace netsplit::quorum_store
