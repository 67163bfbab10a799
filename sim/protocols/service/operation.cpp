#include "sim/protocols/service/operation.hpp"
#include "sim/protocols/services/serving.hpp"
#include "sim/protocols/services/sql.hpp"

namespace netsplit::microservice {
namespace {

constexpr std::int64_t kLargestAmount = 1'000'000'000;

template <class S>
void declare_table(Fields<S>& f) {
  f("table", &S::table, {"the table", "la tabla"}).required();
}

template <class S>
void declare_row(Fields<S>& f) {
  declare_table(f);
  f("row", &S::row,
    {"the key of the row; default: the key of the request",
     "la clave de la fila; por defecto, la clave de la petición"})
      .at_least(0)
      .at_most(kLargestAmount);
}

template <class S>
void declare_add(Fields<S>& f) {
  f("add", &S::add, {"the amount to add; default: 1", "la cantidad que se suma; por defecto: 1"})
      .at_least(-kLargestAmount)
      .at_most(kLargestAmount);
}

template <class S>
void declare_at_least(Fields<S>& f) {
  f("at-least", &S::at_least,
    {"if the value is lower, the service declines the request; default: no condition",
     "si el valor es menor, el servicio deniega la petición; por defecto, sin condición"})
      .at_least(1);
}

}  // namespace

void Work::fields(Fields<Work>& f) {
  f("takes", &Work::takes, {"processor time, on one core", "tiempo de procesador, en un núcleo"}).required();
}

void Call::fields(Fields<Call>& f) {
  f("to", &Call::to,
    {"the targets; calls go to them in turn", "los destinos; las llamadas van a ellos por turno"})
      .required()
      .sends_to(serving::Port::name);
  f("operation", &Call::operation,
    {"the operation to call; default: the one of the same name",
     "la operación a la que se llama; por defecto, la del mismo nombre"});
  f("shards", &Call::shards,
    {"divides the targets into this many equal parts; the key of the request chooses the part; default: 1",
     "divide los destinos en este número de partes iguales; la clave de la petición elige la parte; por defecto: 1"})
      .at_least(1);
  f("each", &Call::each,
    {"calls every target at once and waits for all of them",
     "llama a todos los destinos a la vez y espera a todos"});
  f("parallel", &Call::parallel,
    {"starts together with the call before it", "empieza a la vez que la llamada anterior"});
  f("optional", &Call::optional,
    {"the request goes on if this call fails", "la petición sigue aunque esta llamada falle"});
}

void Read::fields(Fields<Read>& f) {
  declare_row(f);
  declare_at_least(f);
  f("for-update", &Read::for_update,
    {"locks the row until the commit", "bloquea la fila hasta que se confirma la transacción"});
  f("from-replica", &Read::from_replica,
    {"reads from one of `replicas`, if there are any", "lee de una de `replicas`, si las hay"});
}

void Sum::fields(Fields<Sum>& f) {
  declare_table(f);
  declare_at_least(f);
}

void Write::fields(Fields<Write>& f) {
  declare_row(f);
  declare_add(f);
}

void Update::fields(Fields<Update>& f) {
  declare_row(f);
  declare_add(f);
  declare_at_least(f);
}

void TakeLease::fields(Fields<TakeLease>& f) {
  f("fencing", &TakeLease::fencing,
    {"sends the lease's fencing number with each statement",
     "envía el número de fencing de la concesión con cada sentencia"});
  f("renew-every", &TakeLease::renew_every,
    {"renews the lease at this interval while the request runs; 0s: never",
     "renueva la concesión con este intervalo mientras dura la petición; 0s: nunca"});
}

void Step::fields(Fields<Step>& f) { f("step", &Step::does, {"what the step does", "lo que hace el paso"}); }

void Operation::fields(Fields<Operation>& f) {
  f("name", &Operation::name, {"the name of the operation", "el nombre de la operación"});
  f("work", &Operation::work,
    {"processor time before the first step, on one core; default: 0s",
     "tiempo de procesador antes del primer paso, en un núcleo; por defecto: 0s"});
  f.list("steps", &Operation::steps, {"what it does then, in order", "lo que hace después, en orden"});
}

void Settings::fields(Fields<Settings>& f) {
  constexpr std::int64_t kMostAtOnce = 10'000'000;
  f.list("operations", &Settings::operations,
         {"what each operation costs and calls", "lo que cuesta cada operación y a quién llama"})
      .required();
  f("workers", &Settings::workers,
    {"requests in progress at a time; a request keeps its worker while it waits for others",
     "peticiones en curso a la vez; una petición conserva su trabajador mientras espera a otros"})
      .at_least(1)
      .at_most(kMostAtOnce)
      .may_raise();
  f("queue", &Settings::queue,
    {"requests that may wait for a worker; further requests are refused",
     "peticiones que pueden esperar a un trabajador; las demás se rechazan"})
      .at_most(kMostAtOnce)
      .tunable();
  f("timeout", &Settings::timeout,
    {"timeout for each attempt of a call; 0s: no limit",
     "plazo de cada intento de una llamada; 0s: sin límite"})
      .tunable()
      .may_become("1s");
  f("retry", &Settings::retry, {"whether failed calls are retried", "si se reintentan las llamadas fallidas"})
      .may_become("off,retry");
  f("retry-budget", &Settings::retry_budget,
    {"limit on retries across all calls to one set of targets",
     "límite de reintentos para el conjunto de las llamadas a un mismo grupo de destinos"})
      .may_become("budget");
  f("breaker", &Settings::breaker,
    {"a circuit breaker for each node that it calls", "un circuit breaker por cada nodo al que llama"})
      .may_become("circuit-breaker");
  f("breaker-counts-overload", &Settings::breaker_counts_overload,
    {"the breaker counts the refusal of a full target as a failure",
     "el circuit breaker cuenta como fallo el rechazo de un destino lleno"})
      .may_become("false");
  f("bulkhead", &Settings::bulkhead,
    {"a limit on concurrent calls for each set of targets",
     "un límite de llamadas simultáneas por cada conjunto de destinos"})
      .may_become("bulkhead");
  f("database", &Settings::database,
    {"the node of its database; with several, the key of the request chooses one; default: its own node",
     "el nodo de su base de datos; si son varios, la clave de la petición elige uno; por defecto, su propio nodo"})
      .sends_to(sql::Port::name);
  f("replicas", &Settings::replicas,
    {"the nodes that serve reads with `from-replica`, in turn",
     "los nodos que atienden por turno las lecturas con `from-replica`"})
      .sends_to(sql::Port::name);
  f("pool", &Settings::pool,
    {"connections to each database; at least 1", "conexiones con cada base de datos; al menos 1"})
      .at_most(100'000)
      .tunable();
  f("pool-timeout", &Settings::pool_timeout,
    {"how long a request waits for a connection; 0s: no limit",
     "cuánto espera una petición a una conexión; 0s: sin límite"})
      .tunable();
  f("query-timeout", &Settings::query_timeout,
    {"how long it waits for the result of a statement; 0s: no limit",
     "cuánto espera el resultado de una sentencia; 0s: sin límite"})
      .tunable()
      .may_become("5s");
  f("transaction-retries", &Settings::transaction_retries,
    {"how often it repeats a transaction after a conflict or a deadlock",
     "cuántas veces repite una transacción tras un conflicto o un interbloqueo"})
      .at_most(1000)
      .may_raise()
      .may_become("3");
  f("lease-timeout", &Settings::lease_timeout,
    {"how long a request waits for the lease; 0s: no limit",
     "cuánto espera una petición a la concesión; 0s: sin límite"})
      .tunable();
  f.word("transport", &Settings::transport, serving::kCarriers, serving::kCarrierHelp);
}

}  // namespace netsplit::microservice
