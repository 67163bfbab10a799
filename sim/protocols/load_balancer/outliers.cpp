// Decides which servers a balancer ejects for their errors, and for how long. Source: Envoy,
// source/common/upstream/outlier_detection_impl.cc.

#include "sim/protocols/load_balancer/outliers.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/load_balancer/load_balancer.hpp"

namespace netsplit::balancing {

void ConsecutiveErrors::fields(Fields<ConsecutiveErrors>& f) {
  f("errors", &ConsecutiveErrors::errors,
    {"requests in a row that fail, are refused or get no answer",
     "peticiones seguidas que fallan, se rechazan o quedan sin respuesta"})
      .at_least(1)
      .tunable();
  f("interval", &ConsecutiveErrors::interval,
    {"time between two checks for expired ejections",
     "tiempo entre dos revisiones de las expulsiones vencidas"})
      .at_least(std::chrono::microseconds{1});
  f("base-ejection-time", &ConsecutiveErrors::base_ejection_time,
    {"duration of a target's first ejection; the nth lasts n times as long",
     "duración de la primera expulsión de un destino; la enésima dura n veces lo que la primera"})
      .tunable();
  f("max-ejection-time", &ConsecutiveErrors::max_ejection_time,
    {"maximum duration of an ejection", "duración máxima de una expulsión"});
  f("max-ejection-percent", &ConsecutiveErrors::max_ejection_percent,
    {"largest share of the targets that may be out", "porcentaje máximo de destinos que pueden estar fuera"})
      .may_become("50%");
  f("always-eject-one-host", &ConsecutiveErrors::always_eject_one_host,
    {"one target may be ejected even if that exceeds max-ejection-percent",
     "se puede expulsar un destino aunque eso supere max-ejection-percent"})
      .may_become("true");
}

bool ConsecutiveErrors::allows_ejection(std::ptrdiff_t out, std::size_t targets) const {
  // Uses the same rounding tolerance as count_up().
  return (out == 0 && always_eject_one_host) ||
         static_cast<double>(out + 1) <= max_ejection_percent.value * static_cast<double>(targets) + 1e-6;
}

std::vector<UserText> LoadBalancer::advise(const Config& config, const Surroundings& around) {
  constexpr Text kEjectsNobody{
      "with {} targets, max-ejection-percent allows no ejection; raise it, or set always-eject-one-host",
      "con {} destinos, max-ejection-percent no permite ninguna expulsión; auméntelo o active always-eject-one-host"};
  const auto* settings = std::get_if<ConsecutiveErrors>(&config.outlier_detection);
  const std::size_t targets = !config.targets.empty() || around.deployment == nullptr
                                  ? config.targets.size()
                                  : around.deployment->nodes_serving(serving::Port::name) - 1;
  if (settings == nullptr || targets == 0 || settings->allows_ejection(0, targets)) return {};
  return {say(kEjectsNobody, targets)};
}

void LoadBalancer::watch_for_outlier(Ctx& ctx, NodeId target, serving::Result result) {
  const auto* settings = std::get_if<ConsecutiveErrors>(&ctx.config().outlier_detection);
  const std::size_t place = place_of(target);
  if (settings == nullptr || place == targets_.size()) return;
  Ejection& ejection = health_[place].ejection;
  if (result == serving::Result::ok) ejection.errors_in_a_row = 0;
  else ++ejection.errors_in_a_row;
  if (ejection.is_out || ejection.errors_in_a_row < settings->errors) return;
  const auto out =
      std::count_if(health_.begin(), health_.end(), [](const Health& h) { return h.ejection.is_out; });
  if (!settings->allows_ejection(out, health_.size())) {
    if (!std::exchange(ejection.was_denied, true))
      ctx.mark(EjectionDenied{target, static_cast<std::uint32_t>(out),
                              static_cast<std::uint32_t>(health_.size())});
    return;
  }
  ctx.mark(Ejects{target, ejection.errors_in_a_row});
  ejection = {.is_out = true, .since = ctx.now(), .times = ejection.times + 1};
  count_up(ctx);
}

void LoadBalancer::end_ejections(Ctx& ctx) {
  const auto* settings = std::get_if<ConsecutiveErrors>(&ctx.config().outlier_detection);
  if (settings == nullptr) return;
  for (std::size_t place = 0; place < health_.size(); ++place) {
    Ejection& ejection = health_[place].ejection;
    if (!ejection.is_out) {
      if (ejection.times > 0) --ejection.times;
      continue;
    }
    const Duration out = ctx.now() - ejection.since;
    if (out < settings->max_ejection_time && out / ejection.times < settings->base_ejection_time) continue;
    ejection.is_out = false;
    ejection.errors_in_a_row = 0;
    ctx.mark(EjectionEnds{targets_[place].node, out});
    count_up(ctx);
  }
}

}  // namespace netsplit::balancing
