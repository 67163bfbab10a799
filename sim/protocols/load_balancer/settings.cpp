// The parameters of a load balancer.

#include "sim/base/say.hpp"
#include "sim/node/registry.hpp"
#include "sim/protocols/load_balancer/load_balancer.hpp"

namespace netsplit::balancing {
namespace {
constexpr std::string_view kCheckKinds[] = {"shallow", "deep", "connect"};
constexpr std::string_view kBalancerPrograms[] = {"none", "haproxy", "nginx", "haproxy-3.2", "nginx-1.29.6"};
constexpr std::string_view kRetriedFailures[] = {"connect-failure", "no-answer", "any-failure"};

/// Sources: the configuration manual of HAProxy 2.6, and those of nginx 1.22's modules for proxies and
/// upstreams. nginx has no limit on tries, but it tries each server once. HAProxy 3.3 made
/// `balance random` the default, and nginx 1.29.7 `keepalive`.
constexpr ProgramDefault kBalancerDefaults[] = {
    {"haproxy", "policy", "power-of-d"},
    {"haproxy-3.2", "policy", "round-robin"},
    {"haproxy", "timeout", "0s"},
    {"haproxy", "retries", "3"},
    {"haproxy", "retry-on", "connect-failure"},
    {"haproxy", "redispatch", "false"},
    {"haproxy", "keep-alive", "false"},
    {"haproxy", "health.kind", "connect"},
    {"haproxy", "health.timeout", "0s"},
    {"nginx", "timeout", "60s"},
    {"nginx", "connect-timeout", "60s"},
    {"nginx", "retries", "1000"},
    {"nginx", "retry-on", "no-answer"},
    {"nginx-1.29.6", "keep-alive", "false"},
    {"nginx", "outlier-detection", "passive"},
};
}  // namespace

void Checks::fields(Fields<Checks>& f) {
  f("interval", &Checks::interval,
    {"time between two checks of a target", "tiempo entre dos comprobaciones de un destino"})
      .at_least(std::chrono::microseconds{1})
      .may_lower();
  f("timeout", &Checks::timeout,
    {"time after which an unanswered check fails; 0s: the interval",
     "tiempo tras el que falla una comprobación sin respuesta; 0s: el intervalo"})
      .tunable();
  f("rise", &Checks::rise,
    {"successful checks in a row that put a target back into rotation",
     "comprobaciones correctas seguidas que devuelven un destino al reparto"})
      .at_least(1)
      .tunable();
  f("fall", &Checks::fall,
    {"failed checks in a row that take a target out of rotation",
     "comprobaciones fallidas seguidas que retiran un destino del reparto"})
      .at_least(1)
      .tunable();
  f.word(
       "kind", &Checks::kind, kCheckKinds,
       {"shallow: the process answers; deep: the check follows the same path as a request; connect: the host accepts a connection",
        "shallow: responde el proceso; deep: la comprobación sigue el mismo camino que una petición; connect: la máquina acepta una conexión"})
      .may_become("shallow,deep");
  f("operation", &Checks::operation,
    {"the operation of a service that each check runs, with its calls and queries; it replaces kind",
     "la operación de un servicio que ejecuta cada comprobación, con sus llamadas y consultas; sustituye a kind"});
  f("check-first", &Checks::check_first,
    {"a new target gets no requests until it has passed a check; use it for servers that join later",
     "un destino nuevo no recibe peticiones hasta que supera una comprobación; sirve para servidores que entran más tarde"})
      .may_become("true");
  f.word("phase", &Checks::phase, kPeriodPhases, kPeriodPhaseHelp);
}

std::vector<Mismatch> LoadBalancer::mismatches(const Config& config, const Surroundings& around) {
  constexpr Text kNoServers{"no other node serves requests", "ningún otro nodo atiende peticiones"};
  constexpr Text kAddServers{"add nodes with server, service or sessions",
                             "añada nodos con server, service o sessions"};
  constexpr Text kLoops{"without \"targets\", it also sends requests to {}, which sends them back",
                        "sin \"targets\", también envía peticiones a «{}», que se las devuelve"};
  constexpr Text kNameTargets{"name the servers in \"targets\"", "nombre los servidores en \"targets\""};
  const Deployment& deployment = *around.deployment;
  if (!config.targets.empty()) return {};
  if (around.count > 1)
    return {{say(kLoops, deployment.name(NodeId{around.first.value + 1})), say(kNameTargets)}};
  bool has_server = false;
  for (const NodeId node : deployment.groups()) {
    if (node == around.first || !deployment.serves(node, serving::Port::name)) continue;
    has_server = true;
    const Config* other = deployment.config<LoadBalancer>(node);
    bool leads_back = other != nullptr && other->targets.empty();
    for (const Deployment::Layer& layer : deployment.layers(node))
      for (const NamedNodes& named : layer.named)
        leads_back = leads_back || (has_name(layer.protocol->serves, serving::Port::name) &&
                                    contains(named.nodes, around.first));
    if (leads_back) return {{say(kLoops, deployment.name(node)), say(kNameTargets)}};
  }
  if (has_server) return {};
  return {{say(kNoServers), say(kAddServers)}};
}

void LoadBalancer::Config::fields(Fields<Config>& f) {
  f("targets", &Config::targets,
    {"target servers or balancers; default: all except this balancer",
     "servidores o balanceadores de destino; por defecto, todos menos este balanceador"})
      .synonyms("backends, servers, upstreams")
      .forwards_to(serving::Port::name);
  f("policy", &Config::policy, {"how a target is chosen", "cómo se elige un destino"})
      .synonyms("algorithm, strategy")
      .compared()
      .may_become("least-connections,round-robin");
  f("health", &Config::health,
    {"how the balancer detects which targets are healthy",
     "cómo detecta el balanceador qué destinos están sanos"})
      .synonyms("health-check, health-checks")
      .may_become("checks");
  f("timeout", &Config::timeout,
    {"how long a target may take to answer; 0s: no limit",
     "cuánto puede tardar un destino en responder; 0s: sin límite"})
      .awaits_answer()
      .tunable();
  f("retries", &Config::retries,
    {"further attempts after a failure that retry-on covers",
     "intentos adicionales tras un fallo incluido en retry-on"})
      .tunable()
      .may_become("1");
  f("retry-budget", &Config::retry_budget,
    {"limit on retries across all requests", "límite de reintentos para el conjunto de las peticiones"})
      .may_become("budget");
  f("error-penalty", &Config::error_penalty,
    {"how long an error counts as an active request, so that a target that fails fast does not look idle",
     "cuánto tiempo cuenta un error como petición en curso, para que un destino que falla rápido no "
     "parezca libre"})
      .may_raise()
      .may_become("1s");
  f("healthy-panic-threshold", &Config::healthy_panic_threshold,
    {"if the share of healthy targets is below this, all targets get requests, healthy or not; 0%: never",
     "si el porcentaje de destinos sanos es menor que este, todos reciben peticiones, sanos o no; 0%: nunca"})
      .may_become("50%");
  f("sticky", &Config::sticky,
    {"a cookie sends each browser to its previous target, while that target is in rotation",
     "una cookie envía cada navegador a su destino anterior, mientras este siga en el reparto"})
      .may_become("true");
  f("outlier-detection", &Config::outlier_detection,
    {"whether errors take a target out of rotation", "si los errores retiran un destino del reparto"})
      .may_become("consecutive-5xx");
  f.word("transport", &Config::transport, serving::kCarriers, serving::kCarrierHelp);
  f.word(
       "like", &Config::like, kBalancerPrograms,
       {"the real program whose rules and defaults apply; add any version, as in nginx-1.22; without one: the newest",
        "el programa real cuyas reglas y valores por defecto se aplican; admite cualquier versión, como nginx-1.22; sin ella, la más reciente"})
      .with_version()
      .selects_defaults(kBalancerDefaults);
  f.word(
       "retry-on", &Config::retry_on, kRetriedFailures,
       {"connect-failure: only if no connection opened; no-answer: also after a timeout or a broken connection; any-failure: also after an error",
        "connect-failure: solo si no se abrió la conexión; no-answer: también tras un plazo vencido o una conexión rota; any-failure: también tras un error"})
      .synonyms("proxy-next-upstream")
      .may_become("no-answer,any-failure");
  f("redispatch", &Config::redispatch,
    {"a retry goes to another target; otherwise to the same one",
     "el reintento va a otro destino; si no, al mismo"})
      .may_become("true");
  f("connect-timeout", &Config::connect_timeout,
    {"how long a connection may take to open; 0s: that time is a part of timeout",
     "cuánto puede tardar en abrirse una conexión; 0s: ese tiempo forma parte de timeout"})
      .awaits_answer()
      .tunable();
  f("keep-alive", &Config::keep_alive,
    {"a connection to a target is used again; otherwise each request opens a new one",
     "la conexión con un destino se reutiliza; si no, cada petición abre una nueva"});
}

}  // namespace netsplit::balancing
