// Histories of kind "request": calls that are served or not. Their checkers measure the throughput and the
// outage.

#include <algorithm>
#include <map>
#include <set>

#include "sim/check/clients.hpp"
#include "sim/check/history_kind.hpp"

namespace netsplit {
namespace {

constexpr KnownOperation kRequestCalls[] = {{"call"}, {"tell"}, {"page"}, {"log-in"}, {"log-out"}};

/// For each whole second between the first and the last request: the requests that were served in it.
std::vector<std::int64_t> served_per_second(const HistoryView& view) {
  // More seconds than this would take more memory than the history of a sparse run.
  constexpr std::int64_t kMostSeconds = 10'000'000;
  const auto second_of = [](SimTime time) -> std::int64_t {
    return (time - kStart) / std::chrono::seconds{1};
  };
  std::map<std::int64_t, std::int64_t> served;
  std::optional<std::int64_t> first;
  std::int64_t last = 0;
  view.for_each([&](const Operation& request) {
    if (request.acknowledged()) ++served[second_of(request.ended)];
    if (!view.counts(request.id)) return;
    first = std::min(first.value_or(second_of(request.invoked)), second_of(request.invoked));
    last = std::max(last, second_of(request.invoked));
  });
  if (!first) return {};
  // The first and the last second are incomplete.
  std::vector<std::int64_t> counts;
  for (std::int64_t second = *first + 1; second < std::min(last, *first + kMostSeconds); ++second) {
    const auto found = served.find(second);
    counts.push_back(found == served.end() ? 0 : found->second);
  }
  return counts;
}

/// The finding of the kind of request that fares worst. Pages may succeed while no log-in does.
HistoryFinding worst_kind(const HistoryView& view,
                          HistoryFinding (*find)(const HistoryView&, const OperationFilter&)) {
  std::set<std::uint8_t> kinds;
  view.for_each([&](const Operation& request) { kinds.insert(request.in_kind); });
  HistoryFinding worst{0};
  for (const std::uint8_t kind : kinds)
    if (HistoryFinding own = find(view, [kind](const Operation& request) { return request.in_kind == kind; });
        own.value > worst.value)
      worst = std::move(own);
  return worst;
}

HistoryFinding find_request_outage(const HistoryView& view, const CheckLimits&) {
  return worst_kind(view, find_outage);
}

HistoryFinding find_request_stall(const HistoryView& view, const CheckLimits&) {
  return worst_kind(view, find_stall);
}

constexpr HistoryMetric kRequestMetrics[] = {
    {.name = "request.per-second",
     .spanish = "respuestas por segundo",
     .says = {"requests served in each second of the run",
              "peticiones atendidas en cada segundo de la ejecución"},
     .better = Better::more,
     .measure = served_per_second,
     .is_throughput = true},
    {.name = "request.outage",
     .spanish = "tiempo sin respuesta",
     .says = {"time in which requests waited or failed and none succeeded, at the end",
              "tiempo en que las peticiones esperaron o fallaron sin que ninguna tuviera éxito, al final"},
     .better = Better::less,
     .check = find_request_outage,
     .offence = {"an outage begins with a request from client {1}",
                 "la interrupción empieza con una petición del cliente {1}"},
     .harm = Harm::none,
     .role = MetricRole::outage,
     .unit = Unit::duration},
    {.name = "request.stalled",
     .spanish = "peticiones sin respuesta",
     .says =
         {"whether requests waited or failed for 5 s or more and none succeeded afterwards, at the end",
          "si las peticiones esperaron o fallaron durante 5 s o más y después ninguna tuvo éxito, al final"},
     .better = Better::less,
     .type = ValueType::flag,
     .check = find_request_stall,
     .offence = {"no request succeeds after one from client {1} begins",
                 "ninguna petición tiene éxito desde que empieza una del cliente {1}"},
     .harm = Harm::none,
     .role = MetricRole::outage}};

}  // namespace

namespace histories {
HistoryKind request_history() {
  return {"request", kRequestCalls, kRequestMetrics, true, MetricRole::none, true};
}
}  // namespace histories
}  // namespace netsplit
