#pragma once
// What servers tell of themselves: that they refuse, fail, or serve in vain, and when that is over.

#include <cstdint>
#include <string_view>

#include "sim/base/time.hpp"
#include "sim/node/fields.hpp"

namespace netsplit {

/// Mark: the line is full and requests are refused, after a time in which none was.
struct Overload {
  static constexpr std::string_view name = "overload";
  static constexpr std::string_view spanish = "sobrecarga";
  static constexpr std::string_view settings = "workers, queue.places";
  static constexpr Text says{"{node} begins to refuse requests", "{node} empieza a rechazar peticiones"};
  static constexpr Text because{"{waiting} {waiting:request is|requests are} already waiting",
                                "ya {waiting:espera|esperan} {waiting} {waiting:petición|peticiones}"};
  std::uint32_t waiting = 0;
  static void fields(Fields<Overload>& f) {
    f("waiting", &Overload::waiting, {"requests in the queue", "peticiones en la cola"});
  }
};

/// Mark: the line of a server that has refused is half empty again.
struct Relief {
  static constexpr std::string_view name = "relief";
  static constexpr std::string_view spanish = "hay sitio";
  static constexpr std::string_view ends = "overload";
  static constexpr Text says{"{node} accepts requests again", "{node} vuelve a aceptar peticiones"};
  static constexpr Text because{
      "{nodes:its queue is|their queues are} half empty; {refused} {refused:request was|requests were} refused",
      "{nodes:su cola está medio vacía; rechazó|sus colas están medio vacías; rechazaron} {refused} "
      "{refused:petición|peticiones}"};
  std::uint64_t refused = 0;
  static void fields(Fields<Relief>& f) {
    f("refused", &Relief::refused, {"requests refused meanwhile", "peticiones rechazadas entretanto"});
  }
};

/// Mark: the line has outgrown the time that clients wait. A worker takes requests whose clients have given
/// up.
struct TooLate {
  static constexpr std::string_view name = "too-late";
  static constexpr std::string_view spanish = "tarde";
  static constexpr std::string_view settings = "workers, queue, queue.places";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} serves requests that have already timed out",
                             "{node} atiende peticiones cuyo plazo ya ha vencido"};
  static constexpr Text because{"they were queued for {waited}, and clients wait only {patience}",
                                "llevaban {waited} en la cola, y los clientes solo esperan {patience}"};
  Duration waited{0};
  Duration patience{0};
  std::uint32_t waiting = 0;
  static void fields(Fields<TooLate>& f) {
    f("waited", &TooLate::waited,
      {"how long the request was queued", "cuánto estuvo la petición en la cola"});
    f("patience", &TooLate::patience, {"how long its sender waits", "cuánto espera quien la envió"});
    f("waiting", &TooLate::waiting, {"requests in the queue", "peticiones en la cola"});
  }
};

/// Mark: none of the last 64 requests was served too late any more.
struct InTime {
  static constexpr std::string_view name = "in-time";
  static constexpr std::string_view spanish = "a tiempo";
  static constexpr std::string_view ends = "too-late";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} serves in time again", "{node} vuelve a atender a tiempo"};
  static constexpr Text because{
      "{nodes:its queue is|their queues are} short again; {wasted} {wasted:request was|requests were} "
      "served too late",
      "{nodes:su cola vuelve a ser corta; atendió|sus colas vuelven a ser cortas; atendieron} "
      "demasiado tarde {wasted} {wasted:petición|peticiones}"};
  std::uint64_t wasted = 0;
  static void fields(Fields<InTime>& f) {
    f("wasted", &InTime::wasted,
      {"requests served after their senders had given up",
       "peticiones atendidas cuando ya nadie las esperaba"});
  }
};

/// Mark: it works as fast as ever and could serve all that is new, but retries keep its line too long: a
/// metastable failure (Bronson et al., HotOS 2021).
struct Metastable {
  static constexpr std::string_view name = "metastable";
  static constexpr std::string_view spanish = "metaestable";
  static constexpr std::string_view comes_of = "retry-storm";
  static constexpr std::string_view withholds = "not node.queue";
  static constexpr std::string_view settings = "queue, queue.places, load.retry-budget";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} stays overloaded because of retries",
                             "{node} sigue con sobrecarga por los reintentos"};
  std::uint32_t served = 0;
  std::uint32_t came = 0;
  std::uint32_t retries = 0;
  static void fields(Fields<Metastable>& f) {
    f("served", &Metastable::served, {"requests served recently", "peticiones atendidas últimamente"});
    f("came", &Metastable::came, {"requests that arrived meanwhile", "peticiones que llegaron entretanto"});
    f("retries", &Metastable::retries, {"retries among them", "reintentos entre ellas"});
  }
};

/// Mark: many of its answers are errors, after a time in which hardly any was.
struct Failing {
  static constexpr std::string_view name = "failing";
  static constexpr std::string_view spanish = "falla";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} has answered many requests with errors",
                             "{node} ha respondido con errores a muchas peticiones"};
  static constexpr Text because{"{nodes:its|their} dependency does not answer",
                                "el servicio del que {nodes:depende|dependen} no responde"};
};

/// Mark: hardly any of its answers is an error any more.
struct Mended {
  static constexpr std::string_view name = "mended";
  static constexpr std::string_view spanish = "reparado";
  static constexpr std::string_view ends = "failing";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} serves again", "{node} vuelve a atender"};
  static constexpr Text because{"meanwhile {failed} {failed:request|requests} failed",
                                "entretanto {failed:falló|fallaron} {failed} {failed:petición|peticiones}"};
  std::uint64_t failed = 0;
  static void fields(Fields<Mended>& f) {
    f("failed", &Mended::failed, {"requests answered with an error", "peticiones respondidas con un error"});
  }
};

/// Mark: the circuit breaker opens. A failed trial call does not repeat the mark.
struct DependencySkipped {
  static constexpr std::string_view name = "dependency-skipped";
  static constexpr std::string_view spanish = "omite dependencia";
  static constexpr std::string_view withholds = "node.served";
  static constexpr std::string_view settings = "breaker.max-failures, breaker.reset-timeout";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{
      "{node} stops calling {nodes:its dependency, and answers|their dependency, and answer} with errors",
      "{node} deja de llamar al servicio del que {nodes:depende y responde|dependen y responden} con errores"};
  static constexpr Text because{
      "{nodes:its circuit breaker opens|their circuit breakers open} after {failures} failed {failures:call|calls in a row}",
      "{nodes:su circuit breaker se abre|sus circuit breakers se abren} tras {failures} {failures:llamada fallida|llamadas fallidas seguidas}"};
  std::uint32_t failures = 0;
  static void fields(Fields<DependencySkipped>& f) {
    f("failures", &DependencySkipped::failures, {"calls that failed in a row", "llamadas fallidas seguidas"});
  }
};

struct DependencyCalled {
  static constexpr std::string_view name = "dependency-called";
  static constexpr std::string_view spanish = "usa la dependencia";
  static constexpr std::string_view ends = "dependency-skipped";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} calls {nodes:its|their} dependency again",
                             "{node} vuelve a llamar al servicio del que {nodes:depende|dependen}"};
  static constexpr Text because{"a trial call has succeeded", "una llamada de prueba ha salido bien"};
};

/// Mark: the 1st, 2nd, 4th, 8th… trial call since the breaker opened has failed. The reason says how.
struct DependencyStillSkipped {
  static constexpr std::string_view name = "dependency-still-skipped";
  static constexpr std::string_view spanish = "sigue omitiendo";
  static constexpr std::string_view withholds = "node.served, node.dependency-called";
  static constexpr std::string_view settings = "dependency-timeout, breaker.reset-timeout";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{
      "{node} keeps {nodes:its circuit breaker|their circuit breakers} open",
      "{node} mantiene {nodes:abierto su circuit breaker|abiertos sus circuit breakers}"};
  static constexpr Text because{
      "trial call {trial} got no answer within the dependency-timeout of {timeout}",
      "la llamada de prueba {trial} no tuvo respuesta en el dependency-timeout de {timeout}"};
  std::uint32_t trial = 0;
  Duration timeout{0};
  static void fields(Fields<DependencyStillSkipped>& f) {
    f("trial", &DependencyStillSkipped::trial,
      {"failed trial calls so far", "llamadas de prueba fallidas hasta ahora"});
    f("timeout", &DependencyStillSkipped::timeout, {"the timeout of a call", "el plazo de una llamada"});
  }
};

}  // namespace netsplit
