#pragma once
// What replicas send each other, what a user may command, and the moments worth telling of. Source:
// apache/pekko, ddata/Replicator.scala.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/replicated_data/envelope.hpp"

namespace netsplit::replicated_data {

/// The sender's number of the operation that waits for the answer.
using Request = std::uint64_t;

/// "Take this in, and say so."
struct Write {
  static constexpr std::string_view name = "write";
  static constexpr std::string_view spanish = "una escritura de datos|escrituras de datos";
  Request request = 0;
  UniqueAddress from;
  Label key;
  std::variant<Shared<Envelope>, DeltaEnvelope> what;
  static void fields(Fields<Write>& f) { f("key", &Write::key, {"the key", "la clave"}); }
  std::size_t wire_bytes() const;
};
/// Whether it has taken it in: not where another type lies under the key.
struct WriteAck {
  static constexpr std::string_view name = "write-ack";
  static constexpr std::string_view spanish = "un acuse de datos|acuses de datos";
  static constexpr std::string_view answers = "write";
  Request request = 0;
  bool is_done = true;
  static void fields(Fields<WriteAck>& f) {
    f("done", &WriteAck::is_done,
      {"whether the replica accepted the write", "si la réplica aceptó la escritura"});
  }
};
struct Read {
  static constexpr std::string_view name = "read";
  static constexpr std::string_view spanish = "una lectura de datos|lecturas de datos";
  Request request = 0;
  UniqueAddress from;
  Label key;
  static void fields(Fields<Read>& f) { f("key", &Read::key, {"the key", "la clave"}); }
};
struct ReadResult {
  static constexpr std::string_view name = "read-result";
  static constexpr std::string_view spanish = "un resultado de lectura|resultados de lectura";
  static constexpr std::string_view answers = "read";
  Request request = 0;
  /// Nothing: no such key there.
  std::optional<Shared<Envelope>> found;
  std::size_t wire_bytes() const { return 8 + (found ? (*found)->bytes() : 0); }
};

struct KeyedDelta {
  Label key;
  DeltaEnvelope delta;
};
/// "These are my latest changes."
struct Deltas {
  static constexpr std::string_view name = "deltas";
  static constexpr std::string_view spanish = "un envío de cambios|envíos de cambios";
  /// 0: nobody waits for an answer.
  Request request = 0;
  UniqueAddress from;
  std::vector<KeyedDelta> deltas;
  std::size_t wire_bytes() const;
};
/// "Something before it is missing here: send me the value."
struct DeltaNack {
  static constexpr std::string_view name = "delta-nack";
  static constexpr std::string_view spanish = "un rechazo de cambios|rechazos de cambios";
  static constexpr std::string_view answers = "deltas";
  Request request = 0;
};

/// "This is what I have", as digests: of all keys, or of one part of them.
struct Status {
  static constexpr std::string_view name = "status";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un resumen de datos|resúmenes de datos";
  std::vector<std::pair<Label, std::uint64_t>> digests;
  std::uint32_t part = 0, parts = 1;
  /// The lives that it is meant for and comes from.
  std::int64_t to = 0, from = 0;
  /// By position: the one whose keys they are.
  std::uint8_t replicator = 0;
  /// SHA-1 digests.
  std::size_t wire_bytes() const { return 24 + digests.size() * (sizeof(Label) + 20); }
};
/// Values in which the two differ, or that one of them lacks.
struct Gossip {
  static constexpr std::string_view name = "gossip";
  static constexpr std::string_view spanish = "un envío de datos|envíos de datos";
  std::vector<std::pair<Label, Shared<Envelope>>> values;
  /// The sender lacks something of them.
  bool send_back = false;
  std::int64_t to = 0, from = 0;
  std::size_t wire_bytes() const;
};

struct Port {
  static constexpr std::string_view name = "replicated-data";
  static constexpr RemoteStream remote_stream = RemoteStream::ordinary;
  using Messages = List<Write, WriteAck, Read, ReadResult, Deltas, DeltaNack, Status, Gossip>;
};

// Commands. What is under a key is of the type that it began with.

struct SwitchOn {
  static constexpr std::string_view name = "switch-on";
  static constexpr Text says{"{node} switches {key} on", "{node} activa {key}"};
  static constexpr Text help{"switches a flag on permanently", "activa un indicador de forma permanente"};
  Label key;
  static void fields(Fields<SwitchOn>& f);
};
struct Increment {
  static constexpr std::string_view name = "increment";
  static constexpr Text says{"{node} changes {key} by {by}", "{node} suma {by} a «{key}»"};
  static constexpr Text help{"increments or decrements a counter", "incrementa o decrementa un contador"};
  /// What a new key becomes; with an entry it is a pn-counter-map.
  enum class As : std::uint8_t { usual, g_counter };
  static constexpr std::string_view as_words[] = {"pn-counter", "g-counter"};
  Label key, entry;
  std::int64_t by = 1;
  As as = As::usual;
  static void fields(Fields<Increment>& f);
};
struct Add {
  static constexpr std::string_view name = "add";
  static constexpr Text says{"{node} adds {element} to {key}", "{node} añade {element} a «{key}»"};
  static constexpr Text help{"adds an element to a set", "añade un elemento a un conjunto"};
  /// What a new key becomes; with an entry it is an or-multi-map, or an or-map of sets that grow.
  enum class As : std::uint8_t { usual, grows_only };
  static constexpr std::string_view as_words[] = {"or-set", "g-set"};
  Label key, entry, element;
  As as = As::usual;
  static void fields(Fields<Add>& f);
};
struct Remove {
  static constexpr std::string_view name = "remove";
  static constexpr Text says{"{node} removes {element} from {key}", "{node} quita {element} de «{key}»"};
  static constexpr Text help{"removes an element of a set, or an entry of a map",
                             "quita un elemento de un conjunto, o una entrada de un mapa"};
  Label key, entry, element;
  static void fields(Fields<Remove>& f);
};
struct Assign {
  static constexpr std::string_view name = "write";
  static constexpr Text says{"{node} sets {key} to {value}", "{node} escribe {value} en «{key}»"};
  static constexpr Text help{"writes a number; the last writer wins",
                             "escribe un número; gana el último que escribe"};
  Label key, entry;
  std::int64_t value = 0;
  static void fields(Fields<Assign>& f);
};
struct Delete {
  static constexpr std::string_view name = "delete";
  static constexpr Text says{"{node} deletes {key}", "{node} borra {key}"};
  static constexpr Text help{"deletes a key: it can never be used again",
                             "borra una clave: no se puede volver a usar"};
  Label key;
  static void fields(Fields<Delete>& f);
};
struct Look {
  static constexpr std::string_view name = "read";
  static constexpr Text says{"{node} reads {key}", "{node} lee {key}"};
  static constexpr Text help{"reads a key at the read level, and repairs the local replica",
                             "lee una clave con el nivel de lectura y repara la réplica local"};
  Label key;
  static void fields(Fields<Look>& f);
};

// Marks.

/// Too few replicas answered in time, for the first time since an operation on that key succeeded.
struct FallsShort {
  static constexpr std::string_view name = "falls-short";
  static constexpr std::string_view spanish = "faltan réplicas";
  static constexpr std::string_view settings = "timeout";
  static constexpr Text says{
      "{node} reaches only {answers} of {needed} required replicas for key {key}",
      "{node} alcanza solo {answers} de las {needed} réplicas necesarias para la clave {key}"};
  static constexpr Text because{"the others did not answer in time", "las demás no respondieron a tiempo"};
  Label key;
  std::uint32_t answers = 0, needed = 0;
  static void fields(Fields<FallsShort>& f) {
    f("key", &FallsShort::key, {"the key", "la clave"});
    f("answers", &FallsShort::answers,
      {"replicas that answered, including the local one", "réplicas que respondieron, incluida la local"});
    f("needed", &FallsShort::needed, {"required replicas", "réplicas necesarias"});
  }
};
/// A command could not be carried out.
struct Refuses {
  static constexpr std::string_view name = "refuses";
  static constexpr std::string_view spanish = "rechaza";
  static constexpr Text says{"{node} does not change key {key}", "{node} no cambia la clave {key}"};
  Label key;
  static void fields(Fields<Refuses>& f) { f("key", &Refuses::key, {"the key", "la clave"}); }
};
/// A node takes over what a removed member had changed.
struct TakesOver {
  static constexpr std::string_view name = "takes-over";
  static constexpr std::string_view spanish = "hereda";
  static constexpr std::string_view settings = "max-pruning-dissemination";
  static constexpr Text says{"{node} takes over the changes of {removed} to key {key}",
                             "{node} asume los cambios de {removed} en la clave {key}"};
  static constexpr Text because{"all members know that {removed} was removed",
                                "todos los miembros saben que se eliminó a {removed}"};
  Label key;
  NodeId removed = kNobody;
  static void fields(Fields<TakesOver>& f) {
    f("key", &TakesOver::key, {"the key", "la clave"});
    f("removed", &TakesOver::removed, {"the removed member", "el miembro eliminado"});
  }
};

}  // namespace netsplit::replicated_data
