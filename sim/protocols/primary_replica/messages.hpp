#pragma once
// What the servers of one database send each other, and the moments worth telling of.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/primary_backup/replicated_log.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit::primary_replica {

using primary_backup::Entry;
/// With each promotion a new one begins. PostgreSQL calls it a timeline.
using primary_backup::Epoch;
using primary_backup::Index;
using primary_backup::Removed;
using primary_backup::ReplicatedLog;
using primary_backup::Run;

/// The connection on which a replica gets the log.
inline constexpr Lane kLogLane{"log"};

/// A write in the log, and when it was made by the primary's wall clock.
struct Written {
  Entry entry;
  WallTime at{};
};

/// A replica to its primary, when they are connected: "this is what I have, send me what follows".
struct StartStreaming {
  static constexpr std::string_view name = "start-streaming";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una petición de escrituras|peticiones de escrituras";
  std::vector<Run> runs;
  std::size_t wire_bytes() const { return runs.size() * sizeof(Run); }
};

/// The writes that follow `previous`. None: a sign of life.
struct Ship {
  static constexpr std::string_view name = "ship";
  static constexpr MessageLook look{{"replication", "replicación"}};
  static constexpr std::string_view spanish = "un envío de escrituras|envíos de escrituras";
  Epoch epoch;
  Index previous;
  std::vector<Written> writes;
  std::size_t wire_bytes() const { return 16 + writes.size() * sizeof(Written); }
};

/// Instead of writes: the log no longer has all that the replica lacks.
struct Expired {
  static constexpr std::string_view name = "expired";
  static constexpr std::string_view spanish = "un aviso de registro caducado|avisos de registro caducado";
  std::uint64_t missing = 0;
};

/// How far a replica is.
struct Received {
  static constexpr std::string_view name = "received";
  static constexpr std::string_view spanish = "un acuse de escrituras|acuses de escrituras";
  static constexpr std::string_view answers = "ship";
  Index received, applied;
};

/// A client's write, from the replica that it asked to the primary.
struct PassOn {
  static constexpr std::string_view name = "pass-on";
  static constexpr std::string_view spanish = "una escritura remitida|escrituras remitidas";
  NodeId client;
  Put put;
};
/// It is written, at this place of the log.
struct Passed {
  static constexpr std::string_view name = "passed";
  static constexpr std::string_view spanish = "un acuse de lo remitido|acuses de lo remitido";
  static constexpr std::string_view answers = "pass-on";
  NodeId client;
  OperationId operation;
  Index index;
};

struct Port {
  static constexpr std::string_view name = "primary-replica";
  using Messages = List<StartStreaming, Ship, Received, PassOn, Passed, Expired>;
};

/// Mark: a replica has become the primary.
struct Promoted {
  static constexpr std::string_view name = "promote";
  static constexpr std::string_view spanish = "primario";
  static constexpr std::string_view withholds = "others.primary";
  static constexpr Text says{"{node} becomes primary with {writes} {writes:write|writes}",
                             "{node} pasa a ser primario con {writes} {writes:escritura|escrituras}"};
  static constexpr Text because{"it was promoted; epoch {epoch} begins",
                                "lo promovieron; empieza la época {epoch}"};
  std::uint64_t writes = 0;
  std::uint32_t epoch = 0;
  static void fields(Fields<Promoted>& f) {
    f("writes", &Promoted::writes, {"writes in its log", "escrituras en su registro"});
    f("epoch", &Promoted::epoch, {"its epoch", "su época"});
  }
};

/// Mark: a primary leads no more.
struct Demoted {
  static constexpr std::string_view name = "demote";
  static constexpr std::string_view spanish = "cede";
  static constexpr std::string_view comes_of = "promote";
  static constexpr Text says{"{node} is no longer primary and follows {primary}",
                             "{node} deja de ser primario y sigue a {primary}"};
  static constexpr Text because{"{nodes:it|they} received this command",
                                "{nodes:recibió|recibieron} esa orden"};
  NodeId primary;
  static void fields(Fields<Demoted>& f) {
    f("primary", &Demoted::primary, {"the new primary", "el nuevo primario"});
  }
};

/// Mark: a primary takes no more writes, as it may have been replaced.
struct Fenced {
  static constexpr std::string_view name = "fence";
  static constexpr std::string_view spanish = "se aísla";
  static constexpr std::string_view withholds = "node.primary";
  static constexpr Text says{"{node} stops accepting writes", "{node} deja de aceptar escrituras"};
  static constexpr Text because{"its role as primary was not confirmed in time",
                                "no se le confirmó a tiempo que sigue siendo el primario"};
};

/// Mark: a replica has lost the connection on which the log comes.
struct Disconnected {
  static constexpr std::string_view name = "disconnect";
  static constexpr std::string_view spanish = "desconecta";
  static constexpr std::string_view withholds = "node.streaming";
  static constexpr std::string_view settings = "silence";
  static constexpr Text says{"{node} gets no more writes from {primary}",
                             "{node} ya no recibe escrituras de {primary}"};
  NodeId primary;
  static void fields(Fields<Disconnected>& f) {
    f("primary", &Disconnected::primary, {"the primary that it follows", "el primario al que sigue"});
  }
};

/// Mark: a node follows a primary, anew or again.
struct Followed {
  static constexpr std::string_view name = "follow";
  static constexpr std::string_view spanish = "sigue";
  static constexpr std::string_view ends = "disconnect";
  static constexpr std::string_view comes_of = "promote";
  static constexpr Text says{"{node} follows {primary}, {count} {count:write|writes} behind",
                             "{node} sigue a {primary}, con {count} {count:escritura|escrituras} de retraso"};
  static constexpr Text because{"they are connected", "están conectados"};
  NodeId primary;
  std::uint64_t count = 0;
  static void fields(Fields<Followed>& f) {
    f("primary", &Followed::primary, {"the primary", "el primario"});
    f("count", &Followed::count, {"writes that it lacked", "escrituras que no tenía"});
  }
};

/// Mark: a node drops writes that the primary it follows does not have.
struct Rewound {
  static constexpr std::string_view name = "rewind";
  static constexpr std::string_view spanish = "descarta";
  static constexpr std::string_view comes_of = "promote";
  static constexpr std::string_view settings = "replication, min-replicas-to-write";
  static constexpr Text says{"{node} drops {count} {count:write|writes}",
                             "{node} descarta {count} {count:escritura|escrituras}"};
  static constexpr Text because{
      "{primary}, which {nodes:it follows|they follow} now, does not have {count:it|them}",
      "{primary}, a quien {nodes:sigue|siguen} ahora, no {count:la|las} tiene"};
  std::uint64_t count = 0;
  NodeId primary;
  static void fields(Fields<Rewound>& f) {
    f("count", &Rewound::count, {"writes dropped", "escrituras descartadas"});
    f("primary", &Rewound::primary, {"the primary that it follows", "el primario al que sigue"});
  }
};

/// Mark: a node has writes that the primary it is to follow does not have, and keeps them.
struct StayedOut {
  static constexpr std::string_view name = "stay-out";
  static constexpr std::string_view spanish = "queda fuera";
  static constexpr std::string_view comes_of = "promote";
  static constexpr std::string_view withholds = "node.streaming, node.received, node.applied";
  static constexpr std::string_view settings = "rewinds, patroni.use-pg-rewind";
  static constexpr Text says{
      "{node} does not follow {primary}, which lacks {count} {nodes:of its writes|of the writes of each}",
      "{node} no sigue a {primary}, que no tiene {count} de {nodes:sus escrituras|las escrituras de cada uno}"};
  std::uint64_t count = 0;
  NodeId primary;
  static void fields(Fields<StayedOut>& f) {
    f("count", &StayedOut::count, {"writes that the primary lacks", "escrituras que le faltan al primario"});
    f("primary", &StayedOut::primary,
      {"the primary that it should follow", "el primario al que debería seguir"});
  }
};

/// Mark: a replica was away for longer than the primary keeps its log.
struct LeftBehind {
  static constexpr std::string_view name = "left-behind";
  static constexpr std::string_view spanish = "rezagada";
  static constexpr std::string_view withholds = "node.streaming, node.received, node.applied";
  static constexpr std::string_view settings = "log-keep";
  static constexpr Text says{
      "{node} cannot catch up with {primary}: {nodes:it lacks|each lacks} {count} {count:write|writes}",
      "{node} ya no puede alcanzar a {primary}: {nodes:le|a cada uno le} {count:falta|faltan} {count} {count:escritura|escrituras}"};
  static constexpr Text because{"the log no longer has all of them", "el registro ya no las tiene todas"};
  std::uint64_t count = 0;
  NodeId primary;
  static void fields(Fields<LeftBehind>& f) {
    f("count", &LeftBehind::count, {"writes that it lacks", "escrituras que le faltan"});
    f("primary", &LeftBehind::primary,
      {"the primary that it should follow", "el primario al que debería seguir"});
  }
};

/// Mark: a primary restarts without its last writes.
struct Forgot {
  static constexpr std::string_view name = "forgets";
  static constexpr std::string_view spanish = "olvida";
  static constexpr std::string_view settings = "flush-delay";
  static constexpr Text says{"{node} has lost {count} {count:write|writes}",
                             "{node} ha perdido {count} {count:escritura|escrituras}"};
  static constexpr Text because{
      "{count:it was|they were} not on {nodes:its disk yet when it|their disks yet when they} crashed",
      "aún no {count:estaba|estaban} en {nodes:su disco cuando cayó|sus discos cuando cayeron}"};
  std::uint64_t count = 0;
  static void fields(Fields<Forgot>& f) {
    f("count", &Forgot::count, {"writes that it had accepted", "escrituras que había aceptado"});
  }
};

/// Mark: a server without persistence has restarted.
struct StartsEmpty {
  static constexpr std::string_view name = "starts-empty";
  static constexpr std::string_view spanish = "arranca vacío";
  static constexpr std::string_view withholds = "node.received, node.applied";
  static constexpr bool in_fingerprint = false;
  static constexpr std::string_view settings = "appendonly";
  static constexpr Text says{
      "{node} restarts without {nodes:its|their} {count} {count:write|writes}{nodes:| each}",
      "{node} se reinicia sin {count:su escritura|sus {count} escrituras}{nodes:| cada uno}"};
  static constexpr Text because{"appendonly is off", "appendonly está desactivado"};
  std::uint64_t count = 0;
  static void fields(Fields<StartsEmpty>& f) {
    f("count", &StartsEmpty::count, {"writes that it had before", "escrituras que tenía antes"});
  }
};

/// Mark: a semi-synchronous primary goes on without its replicas.
struct FellBack {
  static constexpr std::string_view name = "fall-back";
  static constexpr std::string_view spanish = "sigue solo";
  static constexpr std::string_view ends = "lacks-replicas";
  static constexpr std::string_view withholds = "not node.fallen-back";
  static constexpr std::string_view settings = "replication.timeout";
  static constexpr Text says{
      "{node} continues without its replicas: {count} {count:write was|writes were} waiting",
      "{node} sigue sin sus réplicas: {count:esperaba|esperaban} {count} {count:escritura|escrituras}"};
  static constexpr Text because{"they have not confirmed in time", "no confirmaron a tiempo"};
  std::uint64_t count = 0;
  static void fields(Fields<FellBack>& f) {
    f("count", &FellBack::count, {"writes whose clients waited", "escrituras cuyos clientes esperaban"});
  }
};

/// Mark: it waits for them again.
struct WaitsAgain {
  static constexpr std::string_view name = "wait-again";
  static constexpr std::string_view spanish = "espera";
  static constexpr std::string_view ends = "fall-back";
  static constexpr Text says{"{node} waits for its replicas again", "{node} vuelve a esperar a sus réplicas"};
  static constexpr Text because{"the replicas have caught up", "las réplicas se han puesto al día"};
};

/// Mark: clients wait, as too few replicas are connected to confirm a write.
struct LacksReplicas {
  static constexpr std::string_view name = "lacks-replicas";
  static constexpr std::string_view spanish = "sin réplicas";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{
      "{node} cannot confirm writes: {connected} of {needed} {needed:replica|replicas} connected",
      "{node} no puede confirmar escrituras: {connected} de {needed} {needed:réplica conectada|réplicas conectadas}"};
  std::uint64_t connected = 0, needed = 0;
  static void fields(Fields<LacksReplicas>& f) {
    f("connected", &LacksReplicas::connected, {"replicas that are connected", "réplicas conectadas"});
    f("needed", &LacksReplicas::needed,
      {"replicas that must confirm a write", "réplicas que deben confirmar una escritura"});
  }
};

/// Mark: enough of them are connected again.
struct HasReplicas {
  static constexpr std::string_view name = "has-replicas";
  static constexpr std::string_view spanish = "con réplicas";
  static constexpr std::string_view ends = "lacks-replicas";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} has enough replicas again to confirm writes",
                             "{node} vuelve a tener réplicas suficientes para confirmar escrituras"};
  static constexpr Text because{
      "meanwhile {count} {count:write|writes} had to wait",
      "entretanto {count:tuvo|tuvieron} que esperar {count} {count:escritura|escrituras}"};
  std::uint64_t count = 0;
  static void fields(Fields<HasReplicas>& f) {
    f("count", &HasReplicas::count, {"writes whose clients waited", "escrituras cuyos clientes esperaban"});
  }
};

struct Stopped {
  static constexpr std::string_view name = "server-stops";
  static constexpr std::string_view spanish = "se para";
  static constexpr Text says{"{node} stops", "{node} se para"};
};

struct Started {
  static constexpr std::string_view name = "server-starts";
  static constexpr std::string_view spanish = "arranca";
  static constexpr Text says{"{node} runs again", "{node} vuelve a funcionar"};
};

struct RefusesWrites {
  static constexpr std::string_view name = "no-replicas";
  static constexpr std::string_view spanish = "rechaza";
  static constexpr Text says{"{node} refuses writes", "{node} rechaza las escrituras"};
  static constexpr Text because{
      "fewer replicas than min-replicas-to-write have answered in time",
      "han respondido a tiempo menos réplicas de las que exige min-replicas-to-write"};
};

struct Kill {
  static constexpr std::string_view name = "kill";
  static constexpr Text help{
      "the server's process dies. A patroni agent or the command start runs it again",
      "el proceso del servidor muere. Lo vuelve a arrancar un agente patroni o la orden start"};
};

struct Start {
  static constexpr std::string_view name = "start";
  static constexpr Text help{"starts a server that has stopped", "arranca un servidor parado"};
};

}  // namespace netsplit::primary_replica
