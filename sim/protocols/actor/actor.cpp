#include "sim/protocols/actor/actor.hpp"

#include "sim/base/say.hpp"

namespace netsplit::acting {

static_assert(Protocol<Actor>);

namespace {

constexpr Text kReversed{"min-backoff is longer than max-backoff: swap them",
                         "min-backoff es mayor que max-backoff: intercámbielos"};
constexpr Text kNothingToGuard{
    "the circuit breaker has no calls to protect: list in `calls` the nodes that these actors call",
    "el circuit breaker no protege ninguna llamada: indique en `calls` los nodos a los que llaman "
    "estos actores"};
constexpr Text kOwnParent{"an actor cannot be its own parent: name another path in `parent`",
                          "un actor no puede ser su propio padre: ponga otra ruta en `parent`"};
constexpr Text kNeverWell{"every message fails: lower `failures`",
                          "todos los mensajes fallan: baje `failures`"};

}  // namespace

std::vector<UserText> Actor::refuse(const Config& config, const Surroundings&) {
  std::vector<UserText> refusals;
  const auto* backoff = std::get_if<actors::RestartWithBackoff>(&config.supervision);
  if (backoff != nullptr && backoff->min_backoff > backoff->max_backoff) refusals.push_back(say(kReversed));
  if (config.parent == config.path) refusals.push_back(say(kOwnParent));
  return refusals;
}

std::vector<Mismatch> Actor::mismatches(const Config& config, const Surroundings&) {
  if (!config.calls.empty() || !std::holds_alternative<resilience::BreakerSettings>(config.breaker))
    return {};
  return {{say(kNothingToGuard), {}}};
}

std::vector<UserText> Actor::advise(const Config& config, const Surroundings&) {
  std::vector<UserText> advice;
  if (config.failures.value >= 1.0) advice.push_back(say(kNeverWell));
  return advice;
}

void Actor::observe(Observed<Actor>& o) {
  o.flag("lives", [](const Actor& a) { return a.uid_ != 0; },
         {"actors of this kind are running on this node", "hay actores de esta clase en marcha en este nodo"})
      .spanish("con actores");
}

}  // namespace netsplit::acting

namespace netsplit::protocols {
ProtocolInfo actor() { return describe<Actor>(); }
}  // namespace netsplit::protocols
