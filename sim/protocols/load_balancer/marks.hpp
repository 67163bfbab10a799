#pragma once
// What a balancer tells: whom it takes out and puts back, when it has nobody, and who draws requests by
// failing.

#include <cstdint>
#include <string_view>

#include "sim/base/time.hpp"
#include "sim/node/fields.hpp"

namespace netsplit::balancing {

/// Mark: so many checks in a row went badly that a target gets no more requests.
struct TakeOut {
  static constexpr std::string_view name = "take-out";
  static constexpr std::string_view spanish = "retira";
  static constexpr std::string_view settings = "health.fall, health.timeout";
  static constexpr Text says{"{node} takes {target} out of rotation", "{node} retira del reparto a {target}"};
  static constexpr Text because{"{checks} {checks:health check|health checks in a row} failed",
                                "{checks} {checks:comprobación salió|comprobaciones seguidas salieron} mal"};
  NodeId target;
  std::uint32_t checks = 0;
  static void fields(Fields<TakeOut>& f) {
    f("target", &TakeOut::target, {"the target taken out of rotation", "el destino retirado del reparto"});
    f("checks", &TakeOut::checks, {"failed checks", "comprobaciones fallidas"});
  }
};

/// Mark: a target that was out gets requests again.
struct PutBack {
  static constexpr std::string_view name = "put-back";
  static constexpr std::string_view spanish = "devuelve";
  static constexpr std::string_view ends = "take-out";
  static constexpr std::string_view settings = "health.rise";
  static constexpr Text says{"{node} puts {target} back into rotation",
                             "{node} devuelve al reparto a {target}"};
  static constexpr Text because{"{checks} {checks:health check|health checks in a row} succeeded",
                                "{checks} {checks:comprobación salió|comprobaciones seguidas salieron} bien"};
  NodeId target;
  std::uint32_t checks = 0;
  static void fields(Fields<PutBack>& f) {
    f("target", &PutBack::target, {"the target put back into rotation", "el destino devuelto al reparto"});
    f("checks", &PutBack::checks, {"successful checks", "comprobaciones correctas"});
  }
};

/// Mark: a target that failed its first check gets requests for the first time.
struct TakeIn {
  static constexpr std::string_view name = "take-in";
  static constexpr std::string_view spanish = "incorpora";
  static constexpr std::string_view settings = "health.rise";
  static constexpr Text says{"{node} adds {target} to the rotation",
                             "{node} incorpora a {target} al reparto"};
  static constexpr Text because = PutBack::because;
  NodeId target;
  std::uint32_t checks = 0;
  static void fields(Fields<TakeIn>& f) {
    f("target", &TakeIn::target, {"the new target", "el nuevo destino"});
    f("checks", &TakeIn::checks, {"successful checks", "comprobaciones correctas"});
  }
};

/// Mark: the first request that found no target in, after a time in which there was one.
struct NoTarget {
  static constexpr std::string_view name = "no-target";
  static constexpr std::string_view spanish = "sin servidor";
  static constexpr std::string_view settings = "healthy-panic-threshold";
  static constexpr Text says{"{node} begins to refuse requests", "{node} empieza a rechazar peticiones"};
  static constexpr Text because{"no target is marked as healthy", "ningún destino figura como sano"};
};

/// Mark: too few targets are healthy to carry all requests, so all get some, healthy or not (Envoy's panic
/// mode).
struct Panics {
  static constexpr std::string_view name = "panics";
  static constexpr std::string_view spanish = "modo de pánico";
  static constexpr std::string_view settings = "healthy-panic-threshold";
  static constexpr Text says{"{node} ignores the health of {nodes:its|their} targets",
                             "{node} deja de tener en cuenta la salud de sus destinos"};
  static constexpr Text because{
      "only {healthy} of {targets} are healthy, fewer than healthy-panic-threshold asks for",
      "solo {healthy} de {targets} están sanos, menos de los que pide "
      "healthy-panic-threshold"};
  std::uint32_t healthy = 0, targets = 0;
  static void fields(Fields<Panics>& f) {
    f("healthy", &Panics::healthy, {"healthy targets", "destinos sanos"});
    f("targets", &Panics::targets, {"all targets", "todos los destinos"});
  }
};

/// Mark: a target that answers with errors gets at least half as many requests again as its share. It fails
/// faster than others serve, so it looks idle ("sinkholing": Beyer et al., Site Reliability Engineering, ch.
/// 20).
struct Sinkhole {
  static constexpr std::string_view name = "sinkhole";
  static constexpr std::string_view spanish = "sumidero";
  static constexpr std::string_view settings = "error-penalty, policy";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} sends {requests} of {of} requests to {target}",
                             "{node} envía {requests} de {of} peticiones a {target}"};
  NodeId target;
  std::uint64_t requests = 0;
  std::uint64_t of = 0;
  static void fields(Fields<Sinkhole>& f) {
    f("target", &Sinkhole::target, {"the target that returns errors", "el destino que devuelve errores"});
    f("requests", &Sinkhole::requests,
      {"recent requests to that target", "peticiones recientes a ese destino"});
    f("of", &Sinkhole::of,
      {"requests to all targets in the same period", "peticiones a todos los destinos en el mismo periodo"});
  }
};

/// Mark: the first request that a deleted pod refuses or leaves unanswered.
struct StaleEndpoint {
  static constexpr std::string_view name = "stale-endpoint";
  static constexpr std::string_view spanish = "destino obsoleto";
  static constexpr std::string_view withholds = "not node.healthy";
  static constexpr std::string_view settings = "pod.pre-stop";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} still sends requests to {target}, whose pod is shutting down",
                             "{node} sigue enviando peticiones a {target}, cuyo pod se está apagando"};
  static constexpr Text because{
      "a deleted pod stays among the endpoints for up to {lag} (deployment.endpoints-lag), even after its SIGTERM",
      "un pod eliminado sigue entre los destinos hasta {lag} (deployment.endpoints-lag), incluso después de su SIGTERM"};
  NodeId target;
  Duration lag{0};
  static void fields(Fields<StaleEndpoint>& f) {
    f("target", &StaleEndpoint::target, {"the node of the pod", "el nodo del pod"});
    f("lag", &StaleEndpoint::lag, {"the deployment's endpoints-lag", "el endpoints-lag del deployment"});
  }
};

/// Mark: a target has left several requests in a row unanswered while another one answered, and nothing can
/// take it out of rotation.
struct UncheckedTarget {
  static constexpr std::string_view name = "unchecked-target";
  static constexpr std::string_view spanish = "sin comprobar";
  static constexpr std::string_view withholds = "not node.healthy, node.take-out";
  static constexpr std::string_view settings = "health";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} keeps {target} in rotation, although it does not answer",
                             "{node} mantiene a {target} en el reparto, aunque no responde"};
  static constexpr Text because{"health checks and outlier detection are off",
                                "las comprobaciones de salud y outlier-detection están desactivadas"};
  NodeId target;
  static void fields(Fields<UncheckedTarget>& f) {
    f("target", &UncheckedTarget::target, {"the silent target", "el destino que no responde"});
  }
};

/// Mark: a request has retries left, but `retry-on` does not cover its failure. Marked again after 64
/// successful requests.
struct NotRetried {
  static constexpr std::string_view name = "not-retried";
  static constexpr std::string_view spanish = "no reintenta";
  static constexpr std::string_view withholds = "node.retried";
  static constexpr std::string_view settings = "retry-on";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not retry a request that failed at {target}",
                             "{node} no reintenta una petición que falló en {target}"};
  static constexpr Text because{"the connection had opened, and retry-on does not cover this failure",
                                "la conexión llegó a abrirse, y retry-on no incluye este fallo"};
  NodeId target;
  static void fields(Fields<NotRetried>& f) {
    f("target", &NotRetried::target, {"the target of the failed attempt", "el destino del intento fallido"});
  }
};

}  // namespace netsplit::balancing
