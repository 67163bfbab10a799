#pragma once
// The marks of a service: overload, calls and statements that fail, retries, an exhausted pool, circuit
// breakers and bulkheads.

#include <cstdint>
#include <string_view>

#include "sim/base/time.hpp"
#include "sim/node/fields.hpp"
#include "sim/protocols/services/sql.hpp"

namespace netsplit::microservice {

inline constexpr Text kTargetHelp{"the called node", "el nodo llamado"};
inline constexpr Text kDatabaseHelp{"the node of the database", "el nodo de la base de datos"};

/// Mark: the service refuses a request after it has accepted 64 in a row.
struct Overloaded {
  static constexpr std::string_view name = "overload";
  static constexpr std::string_view spanish = "sobrecarga";
  static constexpr std::string_view settings = "workers, queue";
  static constexpr Text says{"{node} begins to refuse requests", "{node} empieza a rechazar peticiones"};
  static constexpr Text because{
      "workers and queue are full, with {requests} {requests:request|requests}",
      "todos los trabajadores están ocupados y la cola está llena, con {requests} {requests:petición|peticiones}"};
  std::uint32_t requests = 0;
  static void fields(Fields<Overloaded>& f) {
    f("requests", &Overloaded::requests, {"requests that it has", "peticiones que tiene"});
  }
};

/// Mark: the service has accepted 64 requests in a row.
struct Relieved {
  static constexpr std::string_view name = "relief";
  static constexpr std::string_view spanish = "hay sitio";
  static constexpr std::string_view ends = "overload";
  static constexpr Text says{"{node} no longer refuses requests", "{node} deja de rechazar peticiones"};
  static constexpr Text because{
      "there is room again; {refused} {refused:request was|requests were} refused",
      "vuelve a haber sitio; se {refused:rechazó|rechazaron} {refused} {refused:petición|peticiones}"};
  std::uint64_t refused = 0;
  static void fields(Fields<Relieved>& f) {
    f("refused", &Relieved::refused, {"requests refused meanwhile", "peticiones rechazadas entretanto"});
  }
};

/// Mark: an attempt failed or timed out, after 64 successful attempts at the same target.
struct CallsFail {
  static constexpr std::string_view name = "calls-fail";
  static constexpr std::string_view spanish = "fallan llamadas";
  static constexpr std::string_view settings = "timeout";
  static constexpr Text says{"calls from {node} to {target} begin to fail",
                             "empiezan a fallar las llamadas de {node} a {target}"};
  static constexpr Text because{"{target} does not answer in time", "{target} no responde a tiempo"};
  NodeId target;
  static void fields(Fields<CallsFail>& f) { f("target", &CallsFail::target, kTargetHelp); }
};

struct CallsSucceed {
  static constexpr std::string_view name = "calls-succeed";
  static constexpr std::string_view spanish = "llamadas bien";
  static constexpr std::string_view ends = "calls-fail";
  static constexpr Text says{"{target} serves calls from {node} again",
                             "{target} vuelve a atender llamadas de {node}"};
  static constexpr Text because{"64 calls have succeeded since the last failure",
                                "64 llamadas han salido bien desde el último fallo"};
  NodeId target;
  static void fields(Fields<CallsSucceed>& f) { f("target", &CallsSucceed::target, kTargetHelp); }
};

inline constexpr Text kStatusesSaid[] = {
    {"there was no error", "no hubo ningún error"},
    {"the row does not exist there", "la fila no existe allí"},
    {"the row did not match", "la fila no cumplía la condición"},
    {"a concurrent transaction wrote first", "una transacción concurrente escribió antes"},
    {"there was a deadlock", "hubo un interbloqueo"},
    {"it waited too long for a lock", "esperó demasiado un bloqueo"},
    {"its fencing number is old", "su número de fencing es antiguo"},
    {"the database allows no more connections", "la base de datos no admite más conexiones"},
    {"the connection was closed, reset or refused",
     "la conexión se ha cerrado, se ha cortado o ha sido rechazada"},
    {"the database is recovering", "la base de datos se está recuperando"},
    {"a replica does not accept this statement", "una réplica no acepta esta sentencia"},
    {"the database does not answer in time", "la base de datos no responde a tiempo"}};

/// Mark: a request failed in the database, after 64 statements in a row without an error.
struct QueryFails {
  static constexpr std::string_view name = "query-fails";
  static constexpr std::string_view spanish = "falla una consulta";
  static constexpr std::string_view settings = "query-timeout, transaction-retries";
  static constexpr Text says{"{node} cannot complete a query", "{node} no puede completar una consulta"};
  static constexpr Text because{"{status}", "{status}"};
  NodeId database;
  sql::Status status = sql::Status::ok;
  static void fields(Fields<QueryFails>& f) {
    f("database", &QueryFails::database, kDatabaseHelp);
    f.word("status", &QueryFails::status, sql::kStatuses, {"the error", "el error"}).said(kStatusesSaid);
  }
};

/// Mark: the pool's attempts to open a connection begin to fail.
struct CannotConnect {
  static constexpr std::string_view name = "cannot-connect";
  static constexpr std::string_view spanish = "no conecta";
  static constexpr Text says{"{node} cannot open a connection to {database}",
                             "{node} no puede abrir una conexión con {database}"};
  static constexpr Text because{"{status}", "{status}"};
  NodeId database;
  sql::Status status = sql::Status::ok;
  static void fields(Fields<CannotConnect>& f) {
    f("database", &CannotConnect::database, kDatabaseHelp);
    f.word("status", &CannotConnect::status, sql::kStatuses, {"the error", "el error"}).said(kStatusesSaid);
  }
};

/// Mark: the service declines a request, after 64 that ran all of their steps.
struct Declines {
  static constexpr std::string_view name = "declines";
  static constexpr std::string_view spanish = "deniega";
  static constexpr Text says{"{node} declines a request", "{node} deniega una petición"};
  static constexpr Text because{"the value in {table} is below {least}",
                                "el valor de {table} es menor que {least}"};
  Label table;
  std::int64_t least = 0;
  static void fields(Fields<Declines>& f) {
    f("table", &Declines::table, {"the table", "la tabla"});
    f("least", &Declines::least, {"the step's `at-least`", "el `at-least` del paso"});
  }
};

/// Mark: three in four of the last 64 requests for a connection had to wait.
struct PoolExhausted {
  static constexpr std::string_view name = "pool-exhausted";
  static constexpr std::string_view spanish = "sin conexiones";
  static constexpr std::string_view settings = "pool";
  static constexpr Text says{"requests at {node} wait for a connection",
                             "las peticiones esperan una conexión en {node}"};
  static constexpr Text because{"{pool:its only connection is|all {pool} connections are} in use",
                                "{pool:su única conexión está|sus {pool} conexiones están} en uso"};
  NodeId database;
  std::uint32_t pool = 0;
  static void fields(Fields<PoolExhausted>& f) {
    f("database", &PoolExhausted::database, kDatabaseHelp);
    f("pool", &PoolExhausted::pool, {"the size of the pool", "el tamaño del pool"});
  }
};

/// Mark: none of the last 64 requests for a connection had to wait.
struct PoolFree {
  static constexpr std::string_view name = "pool-free";
  static constexpr std::string_view spanish = "con conexiones";
  static constexpr std::string_view ends = "pool-exhausted";
  static constexpr Text says{"{node} has free connections again", "{node} vuelve a tener conexiones libres"};
  static constexpr Text because{"none of the last 64 requests had to wait",
                                "ninguna de las últimas 64 peticiones tuvo que esperar"};
};

struct BreakerOpens {
  static constexpr std::string_view name = "breaker-opens";
  static constexpr std::string_view spanish = "abre el circuito";
  static constexpr std::string_view comes_of = "calls-fail";
  static constexpr std::string_view settings = "breaker.max-failures, breaker.reset-timeout";
  static constexpr Text says{"{node} stops calling {target}", "{node} deja de llamar a {target}"};
  static constexpr Text because{"too many calls in a row have failed",
                                "han fallado demasiadas llamadas seguidas"};
  NodeId target;
  static void fields(Fields<BreakerOpens>& f) { f("target", &BreakerOpens::target, kTargetHelp); }
};

struct BreakerCloses {
  static constexpr std::string_view name = "breaker-closes";
  static constexpr std::string_view spanish = "cierra el circuito";
  static constexpr std::string_view ends = "breaker-opens, breaker-stays-open";
  static constexpr Text says{"{node} calls {target} again", "{node} vuelve a llamar a {target}"};
  static constexpr Text because{"a trial call has succeeded", "una llamada de prueba ha salido bien"};
  NodeId target;
  static void fields(Fields<BreakerCloses>& f) { f("target", &BreakerCloses::target, kTargetHelp); }
};

/// Mark: a request for an operation that the service does not have. Recorded once after each start.
struct UnknownOperation {
  static constexpr std::string_view name = "unknown-operation";
  static constexpr std::string_view spanish = "sin esa operación";
  static constexpr Text says{"{node} answers {client} with an error",
                             "{node} responde a {client} con un error"};
  static constexpr Text because{"it does not have the requested operation",
                                "no tiene la operación solicitada"};
  NodeId client;
  static void fields(Fields<UnknownOperation>& f) {
    f("client", &UnknownOperation::client, {"the sender of the request", "el remitente de la petición"});
  }
};

/// Mark: the service answers too late and falls behind, although it could serve all requests that are no
/// retries.
struct RetryOverload {
  static constexpr std::string_view name = "retry-overload";
  static constexpr std::string_view spanish = "muchos reintentos";
  static constexpr std::string_view withholds = "not node.queue, not node.requests";
  static constexpr std::string_view settings = "retry, queue, load.retry-budget";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"retries keep {node} overloaded",
                             "los reintentos mantienen la sobrecarga de {node}"};
  static constexpr Text because{
      "they are {percent} % of {nodes:its|their} requests: {came} arrived while {nodes:it|each} served {served}",
      "son el {percent} % de sus peticiones: llegaron {came} mientras {nodes:atendía|cada uno atendía} {served}"};
  std::uint32_t served = 0;
  std::uint32_t came = 0;
  std::uint32_t percent = 0;
  static void fields(Fields<RetryOverload>& f) {
    f("served", &RetryOverload::served, {"requests served recently", "peticiones atendidas últimamente"});
    f("came", &RetryOverload::came,
      {"requests that arrived meanwhile", "peticiones que llegaron entretanto"});
    f("percent", &RetryOverload::percent,
      {"percentage of retries among them", "porcentaje de reintentos entre ellas"});
  }
};

struct RetryOverloadEnds {
  static constexpr std::string_view name = "retry-overload-ends";
  static constexpr std::string_view spanish = "fin de sobrecarga";
  static constexpr std::string_view ends = "retry-overload";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} recovers from the retries", "{node} se recupera de los reintentos"};
  static constexpr Text because{"none of {nodes:its|their} last 64 answers was late because of a queue",
                                "ninguna de sus últimas 64 respuestas llegó tarde por esperar en una cola"};
};

/// Mark: 40 of the last 64 attempts were retries.
struct CallStorm {
  static constexpr std::string_view name = "call-retry-storm";
  static constexpr std::string_view spanish = "llamadas repetidas";
  static constexpr std::string_view withholds = "not target.queue";
  static constexpr std::string_view settings = "retry, retry.attempts, breaker";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} sends more retries than first calls",
                             "{node} envía más reintentos que llamadas nuevas"};
  static constexpr Text because{"{target} does not answer in time", "{target} no responde a tiempo"};
  NodeId target;
  static void fields(Fields<CallStorm>& f) { f("target", &CallStorm::target, kTargetHelp); }
};

/// Mark: at most 8 of the last 64 attempts were retries.
struct CallStormFades {
  static constexpr std::string_view name = "call-retries-fade";
  static constexpr std::string_view spanish = "menos reintentos";
  static constexpr std::string_view ends = "call-retry-storm";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} retries few calls again", "{node} vuelve a reintentar pocas llamadas"};
  static constexpr Text because{"at most 8 of {nodes:its|their} last 64 attempts were retries",
                                "como mucho 8 de sus últimos 64 intentos fueron reintentos"};
  std::uint64_t retries = 0;
  static void fields(Fields<CallStormFades>& f) {
    f("retries", &CallStormFades::retries,
      {"retries since they outnumbered first calls", "reintentos desde que superaron a las llamadas nuevas"});
  }
};

/// Mark: the 1st, 2nd, 4th, 8th… trial call since a breaker opened has failed. The reason says how.
struct BreakerStaysOpen {
  static constexpr std::string_view name = "breaker-stays-open";
  static constexpr std::string_view spanish = "sigue abierto";
  static constexpr std::string_view withholds = "node.breaker-closes";
  static constexpr std::string_view settings = "timeout, breaker.reset-timeout";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{
      "{node} keeps {nodes:its circuit breaker|their circuit breakers} for {target} open",
      "{node} mantiene {nodes:abierto su circuit breaker|abiertos sus circuit breakers} para {target}"};
  static constexpr Text because{
      "trial call {trial} {opened:had to open a new connection, and |}got no answer within the timeout of {timeout}; the next one must wait {wait}",
      "la llamada de prueba {trial} {opened:tuvo que abrir una conexión nueva y |}no tuvo respuesta en el plazo de {timeout}; la siguiente debe esperar {wait}"};
  NodeId target;
  Duration wait{0}, timeout{0};
  std::uint32_t trial = 0, opened = 0;
  static void fields(Fields<BreakerStaysOpen>& f) {
    f("target", &BreakerStaysOpen::target, kTargetHelp);
    f("wait", &BreakerStaysOpen::wait,
      {"time until the next trial call", "tiempo hasta la siguiente llamada de prueba"});
    f("timeout", &BreakerStaysOpen::timeout, {"the timeout of a call", "el plazo de una llamada"});
    f("trial", &BreakerStaysOpen::trial,
      {"failed trial calls so far", "llamadas de prueba fallidas hasta ahora"});
    f("opened", &BreakerStaysOpen::opened,
      {"1 if the call had to open a connection", "1 si la llamada tuvo que abrir una conexión"});
  }
};

/// Mark: a bulkhead refuses a call, after it has accepted 64 in a row.
struct BulkheadFull {
  static constexpr std::string_view name = "bulkhead-full";
  static constexpr std::string_view spanish = "bulkhead lleno";
  static constexpr std::string_view withholds = "node.served";
  static constexpr std::string_view settings = "bulkhead.max-concurrent-calls, bulkhead.max-waiting";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} begins to drop calls to {target}",
                             "{node} empieza a descartar llamadas a {target}"};
  static constexpr Text because{
      "{nodes:its bulkhead is|their bulkheads are} full, with {calls} {calls:call|calls} in progress",
      "{nodes:su bulkhead está lleno|sus bulkheads están llenos}, con {calls} {calls:llamada|llamadas} en curso"};
  NodeId target;
  std::uint32_t calls = 0;
  static void fields(Fields<BulkheadFull>& f) {
    f("target", &BulkheadFull::target, kTargetHelp);
    f("calls", &BulkheadFull::calls, {"calls in progress", "llamadas en curso"});
  }
};

}  // namespace netsplit::microservice
