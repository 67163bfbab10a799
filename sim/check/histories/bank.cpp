// Histories of kind "bank", after Jepsen's workload of that name (jepsen/src/jepsen/tests/bank.clj): money
// goes from account to account, and whoever reads all of them finds the same total. Here a customer may also
// ask for one balance, which has to follow from the transfers.
//
// `transfer`, under its number, begins with {from, to, amount}. `balance`, under an account, ends with {what
// is on it, what it was opened with}. `read` ends with what all accounts were opened with, and then all
// balances.

#include <algorithm>
#include <map>
#include <numeric>
#include <span>
#include <utility>
#include <vector>

#include "sim/check/history_kind.hpp"

namespace netsplit {
namespace {

enum class MoneyCall : std::uint8_t { transfer, balance, read };
/// By MoneyCall.
constexpr KnownOperation kMoneyCalls[] = {
    {"transfer", Carries::numbers, Carries::number},
    {"balance", Carries::number, Carries::numbers},
    {"read", Carries::number, Carries::numbers},
};

/// Amounts by when they came into effect, or may have: sums up to a moment are found by search.
class Flow {
 public:
  void add(std::uint64_t moment, std::int64_t amount) { amounts_.emplace_back(moment, amount); }
  void add_up() {
    std::sort(amounts_.begin(), amounts_.end());
    for (std::size_t i = 1; i < amounts_.size(); ++i) amounts_[i].second += amounts_[i - 1].second;
  }
  /// Requires add_up().
  std::int64_t before(std::uint64_t moment) const {
    const auto end = std::lower_bound(amounts_.begin(), amounts_.end(), std::pair(moment, INT64_MIN));
    return end == amounts_.begin() ? 0 : std::prev(end)->second;
  }

 private:
  std::vector<std::pair<std::uint64_t, std::int64_t>> amounts_;
};

/// What transfers did to one account: for certain, by when they were acknowledged, and perhaps, by when they
/// were ordered.
struct Flows {
  Flow surely_in, surely_out, maybe_in, maybe_out;
};

std::map<std::int64_t, Flows> flows_of(const HistoryView& view) {
  std::map<std::int64_t, Flows> accounts;
  view.for_each([&](const Operation& o) {
    if (!o.is(MoneyCall::transfer) || o.outcome == Outcome::fail) return;
    const OperationValue::Numbers& order = *view.argument(o)->numbers();
    Flows &from = accounts[order.at(0)], &to = accounts[order.at(1)];
    const std::int64_t amount = order.at(2);
    from.maybe_out.add(o.invoked_at, amount);
    to.maybe_in.add(o.invoked_at, amount);
    if (!o.acknowledged()) return;
    from.surely_out.add(o.ended_at, amount);
    to.surely_in.add(o.ended_at, amount);
  });
  for (auto& [account, flows] : accounts)
    for (Flow* flow : {&flows.surely_in, &flows.surely_out, &flows.maybe_in, &flows.maybe_out})
      flow->add_up();
  return accounts;
}

/// Balances that are too low, or too high, whatever became of the transfers that were under way.
HistoryFinding find_wrong_balances(const HistoryView& view, const CheckLimits&) {
  const std::map<std::int64_t, Flows> accounts = flows_of(view);
  std::vector<OperationId> wrong;
  view.for_each([&](const Operation& o) {
    if (!o.is(MoneyCall::balance) || !o.acknowledged() || !view.counts(o.id)) return;
    const OperationValue::Numbers& answer = *view.result(o)->numbers();
    std::int64_t least = answer.at(1), most = answer.at(1);
    if (const auto found = accounts.find(o.key); found != accounts.end()) {
      const Flows& flows = found->second;
      least += flows.surely_in.before(o.invoked_at) - flows.maybe_out.before(o.ended_at);
      most += flows.maybe_in.before(o.ended_at) - flows.surely_out.before(o.invoked_at);
    }
    if (answer.at(0) < least || answer.at(0) > most) wrong.push_back(o.id);
  });
  return {static_cast<std::int64_t>(wrong.size()), wrong};
}

/// Calls f(operation, total that ought to be there, balances) for each read of all accounts.
template <class F>
void for_each_read(const HistoryView& view, F&& f) {
  view.for_each([&](const Operation& o) {
    if (!o.is(MoneyCall::read) || !o.acknowledged() || !view.counts(o.id)) return;
    const OperationValue::Numbers& all = *view.result(o)->numbers();
    f(o, all.at(0), std::span(all).subspan(1));
  });
}

HistoryFinding find_wrong_totals(const HistoryView& view, const CheckLimits&) {
  std::vector<OperationId> wrong;
  for_each_read(view, [&](const Operation& o, std::int64_t total, std::span<const std::int64_t> balances) {
    if (std::accumulate(balances.begin(), balances.end(), std::int64_t{0}) != total) wrong.push_back(o.id);
  });
  return {static_cast<std::int64_t>(wrong.size()), wrong};
}

HistoryFinding find_overdrawn(const HistoryView& view, const CheckLimits&) {
  std::vector<OperationId> wrong;
  for_each_read(view, [&](const Operation& o, std::int64_t, std::span<const std::int64_t> balances) {
    if (std::any_of(balances.begin(), balances.end(), [](std::int64_t b) { return b < 0; }))
      wrong.push_back(o.id);
  });
  view.for_each([&](const Operation& o) {
    if (o.is(MoneyCall::balance) && o.acknowledged() && view.counts(o.id) &&
        view.result(o)->numbers()->at(0) < 0)
      wrong.push_back(o.id);
  });
  std::sort(wrong.begin(), wrong.end());
  return {static_cast<std::int64_t>(wrong.size()), wrong};
}

constexpr HistoryMetric kMoneyMetrics[] = {
    {.name = "balances.wrong",
     .spanish = "saldos erróneos",
     .says = {"reported balances that no outcome of the transfers explains, at the end",
              "saldos comunicados que ningún resultado de las transferencias explica, al final"},
     .better = Better::less,
     .check = find_wrong_balances,
     .offence = {"{1} is told a balance of account {2} that does not follow from the transfers",
                 "a {1} le dicen un saldo de la cuenta {2} que no se sigue de las transferencias"},
     .role = MetricRole::anomalies,
     .amount = {"{} reported {0:balance is|balances are} wrong",
                "{} {0:saldo comunicado es erróneo|saldos comunicados son erróneos}"}},
    {.name = "balances.negative",
     .spanish = "saldos negativos",
     .says = {"answers and reads that showed a negative balance, at the end",
              "respuestas y lecturas que mostraron un saldo negativo, al final"},
     .better = Better::less,
     .check = find_overdrawn,
     .offence = {"{1} finds a negative balance in an account",
                 "{1} encuentra un saldo negativo en una cuenta"},
     .role = MetricRole::anomalies,
     .amount = {"{} {0:answer shows|answers show} a negative balance",
                "{} {0:respuesta muestra|respuestas muestran} un saldo negativo"}},
    {.name = "totals.wrong",
     .spanish = "totales erróneos",
     .says = {"reads of all accounts whose sum differed from the initial total, at the end",
              "lecturas de todas las cuentas cuya suma no coincidía con el total inicial, al final"},
     .better = Better::less,
     .check = find_wrong_totals,
     .offence = {"{1} reads all accounts, and their sum differs from the initial total",
                 "{1} lee todas las cuentas, y su suma no coincide con el total inicial"}}};

}  // namespace

namespace histories {
HistoryKind bank_history() { return {"bank", kMoneyCalls, kMoneyMetrics}; }
}  // namespace histories

}  // namespace netsplit
