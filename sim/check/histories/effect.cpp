// Histories of kind "effect": `do` is something that was really done. Its key and its value say together
// what: done again, by whomever, it has both again.

#include <set>
#include <utility>
#include <vector>

#include "sim/check/history_kind.hpp"

namespace netsplit {
namespace {

constexpr KnownOperation kEffectCalls[] = {{"do"}};

/// Calls f(operation, whether it was done before) for each that counts.
template <class F>
void for_each_effect(const HistoryView& view, F&& f) {
  std::set<std::pair<std::int64_t, std::int64_t>> done;
  view.for_each([&](const Operation& o) {
    if (!o.acknowledged()) return;
    const bool is_new = done.emplace(o.key, o.argument).second;
    if (view.counts(o.id)) f(o, !is_new);
  });
}

HistoryFinding find_effects(const HistoryView& view, const CheckLimits&) {
  std::int64_t effects = 0;
  for_each_effect(view, [&](const Operation&, bool is_again) { effects += is_again ? 0 : 1; });
  return {effects};
}

HistoryFinding find_repeated(const HistoryView& view, const CheckLimits&) {
  std::vector<OperationId> again;
  for_each_effect(view, [&](const Operation& o, bool is_again) {
    if (is_again) again.push_back(o.id);
  });
  return {static_cast<std::int64_t>(again.size()), again};
}

constexpr HistoryMetric kEffectMetrics[] = {
    {.name = "effects",
     .spanish = "efectos",
     .says = {"messages that took effect, each counted once, at the end",
              "mensajes que surtieron efecto, contados una sola vez, al final"},
     .better = Better::more,
     .check = find_effects},
    {.name = "effects.repeated",
     .spanish = "efectos repetidos",
     .says = {"times that a message's effect was repeated, by any actor, at the end",
              "veces que algún actor repitió el efecto de un mensaje, al final"},
     .better = Better::less,
     .check = find_repeated,
     .offence = {"{1} does again what had been done already", "{1} vuelve a hacer lo que ya estaba hecho"},
     .role = MetricRole::anomalies,
     .amount = {"{} {0:message takes|messages take} effect again",
                "{} {0:mensaje vuelve|mensajes vuelven} a surtir efecto"}}};

}  // namespace

namespace histories {
HistoryKind effect_history() { return {"effect", kEffectCalls, kEffectMetrics, false, MetricRole::effects}; }
}  // namespace histories

}  // namespace netsplit
