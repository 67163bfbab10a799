// Histories of kind "set": `add`, `remove`, `contains` and `read`, each key a set of its own. Elements are
// judged one by one, and a read of the whole set counts as a look at each of them, as in Jepsen's checker
// `set-full` (jepsen/src/jepsen/checker.clj), whose "lost" this is. It knows no removals; with them, an
// element is a register of whether it is there.

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/sorted_set.hpp"
#include "sim/check/histories/register.hpp"
#include "sim/check/history_kind.hpp"

namespace netsplit {
namespace {

enum class SetCall : std::uint8_t { add, remove, contains, read };
/// By SetCall. They begin with an element; `contains` ends with whether it is there.
constexpr KnownOperation kSetCalls[] = {
    {"add"}, {"remove"}, {"contains"}, {"read", Carries::number, Carries::numbers}};

/// Somebody was told whether an element is in the set.
struct Look {
  const Operation* operation = nullptr;
  bool found = false;
};

/// All about one element. An operation that failed did not happen, and is not here.
struct Element {
  /// Adds and removes.
  std::vector<const Operation*> updates;
  std::vector<Look> looks;
};

struct WholeRead {
  const Operation* operation = nullptr;
  OperationValue::Numbers elements;
  /// The first element that for_each_element has not come to.
  std::size_t next = 0;
};

struct OneSet {
  /// Without the looks of whole reads.
  std::map<std::int64_t, Element> elements;
  std::vector<WholeRead> reads;
};

std::map<std::int64_t, OneSet> sets_of(const HistoryView& view) {
  std::map<std::int64_t, OneSet> sets;
  view.for_each([&](const Operation& o) {
    const bool is_look = o.is(SetCall::contains) || o.is(SetCall::read);
    if (o.outcome == Outcome::fail || (is_look && !o.acknowledged())) return;
    OneSet& set = sets[o.key];
    if (o.is(SetCall::contains)) {
      set.elements[o.argument].looks.push_back({&o, o.result != 0});
    } else if (!is_look) {
      set.elements[o.argument].updates.push_back(&o);
    } else {
      OperationValue::Numbers all = *view.result(o)->numbers();
      std::sort(all.begin(), all.end());
      all.erase(std::unique(all.begin(), all.end()), all.end());
      set.reads.push_back({&o, std::move(all)});
    }
  });
  return sets;
}

/// Calls f(const Element&) for each element that somebody added, removed, asked for or found.
template <class F>
void for_each_element(const HistoryView& view, F&& f) {
  for (auto& [key, set] : sets_of(view)) {
    OperationValue::Numbers all;
    for (const auto& [element, known] : set.elements) all.push_back(element);
    for (const WholeRead& read : set.reads)
      if (!std::includes(all.begin(), all.end(), read.elements.begin(), read.elements.end()))
        all = set_union(all, read.elements);
    for (const std::int64_t element : all) {
      Element about = std::move(set.elements[element]);
      for (WholeRead& read : set.reads) {
        const bool found = read.next < read.elements.size() && read.elements[read.next] == element;
        about.looks.push_back({read.operation, found});
        read.next += found ? 1 : 0;
      }
      f(std::as_const(about));
    }
  }
}

/// Of the updates that had ended when the look began, the one that began last; null if there was none.
const Operation* last_settled(const Element& element, const Look& look) {
  const Operation* last = nullptr;
  for (const Operation* u : element.updates)
    if (u->acknowledged() && u->precedes(*look.operation) && (!last || last->invoked_at < u->invoked_at))
      last = u;
  return last;
}

/// Whether some order of the updates explains what one look found: an update that may have made it so had
/// begun before the look ended, and was not certainly followed by another before the look began. At first no
/// element is there.
bool is_explained(const Element& element, const Look& look) {
  const Operation* last = last_settled(element, look);
  if (!look.found && last == nullptr) return true;
  return std::any_of(element.updates.begin(), element.updates.end(), [&](const Operation* u) {
    const bool is_overwritten = last != nullptr && u->acknowledged() && u->precedes(*last);
    return u->is(SetCall::add) == look.found && u->invoked_at < look.operation->ended_at && !is_overwritten;
  });
}

HistoryFinding number_of(std::vector<OperationId> offenders) {
  std::sort(offenders.begin(), offenders.end());
  return {static_cast<std::int64_t>(offenders.size()), std::move(offenders)};
}

/// Elements that the look which began last did not find, though it should have. Their adds speak for them.
HistoryFinding find_lost_elements(const HistoryView& view, const CheckLimits&) {
  std::vector<OperationId> adds;
  for_each_element(view, [&](const Element& element) {
    const auto last = std::max_element(
        element.looks.begin(), element.looks.end(),
        [](const Look& a, const Look& b) { return a.operation->invoked_at < b.operation->invoked_at; });
    if (last == element.looks.end() || last->found || is_explained(element, *last)) return;
    const OperationId add = last_settled(element, *last)->id;
    if (view.counts(add)) adds.push_back(add);
  });
  return number_of(std::move(adds));
}

/// Elements that a look found though it should not have. The first such look speaks for each.
HistoryFinding find_unexpected_elements(const HistoryView& view, const CheckLimits&) {
  std::vector<OperationId> looks;
  for_each_element(view, [&](const Element& element) {
    OperationId first = kNoOperation;
    for (const Look& look : element.looks) {
      const OperationId id = look.operation->id;
      const bool is_earlier = first == kNoOperation || id < first;
      if (look.found && is_earlier && view.counts(id) && !is_explained(element, look)) first = id;
    }
    if (first != kNoOperation) looks.push_back(first);
  });
  return number_of(std::move(looks));
}

/// The element as a register: 1 while it is in the set. Looks that began and ended while nothing was done to
/// it, between the same updates, must all find the same: of those that do, one is enough.
std::vector<RegisterOperation> as_register(const Element& element) {
  using Kind = RegisterOperation::Kind;
  std::vector<RegisterOperation> all;
  const auto add = [&](Kind kind, const Operation& o, bool is_there) {
    all.push_back({kind, o.id, 0, is_there ? 1 : 0, o.outcome, o.invoked_at, o.ended_at});
  };
  for (const Operation* u : element.updates) add(Kind::put, *u, u->is(SetCall::add));
  std::set<std::pair<std::size_t, bool>> quiet;
  for (const Look& look : element.looks) {
    std::size_t before = 0, after = 0;
    for (const Operation* u : element.updates) {
      before += u->acknowledged() && u->precedes(*look.operation) ? 1 : 0;
      after += look.operation->precedes(*u) ? 1 : 0;
    }
    const bool is_quiet = before + after == element.updates.size();
    if (!is_quiet || quiet.emplace(before, look.found).second) add(Kind::get, *look.operation, look.found);
  }
  return all;
}

/// Once the search for one element was given up, others are only looked through for what no order can
/// explain.
HistoryFinding find_order_of_each_element(const HistoryView& view, const CheckLimits& limits) {
  HistoryFinding found{1};
  for_each_element(view, [&](const Element& element) {
    if (found.value == 0) return;
    const auto wrong = std::find_if(element.looks.begin(), element.looks.end(),
                                    [&](const Look& look) { return !is_explained(element, look); });
    if (wrong != element.looks.end()) {
      found = {0, {wrong->operation->id}};
    } else if (found.value) {
      const auto result = check_linearizable(as_register(element), limits.most_configurations);
      if (result.verdict == Linearizable::undecided) found = {};
      if (result.verdict == Linearizable::no) found = {0, {result.operation}};
    }
  });
  return found;
}

constexpr HistoryMetric kMetricsOfSet[] = {
    {.name = "set.lost",
     .spanish = "elementos perdidos",
     .says = {"elements with a confirmed add and no remove that are missing from the last read, at the end",
              "elementos con alta confirmada y sin baja que faltan en la última lectura, al final"},
     .better = Better::less,
     .check = find_lost_elements,
     .may_be_undecided = true,
     .offence = {"{1} adds {3}, and the last read misses it", "{1} añade {3}, y en la última lectura falta"},
     .role = MetricRole::anomalies,
     .amount = {"the last read lacks {} added {0:element|elements}",
                "a la última lectura le {0:falta|faltan} {0} {0:elemento añadido|elementos añadidos}"}},
    {.name = "set.unexpected",
     .spanish = "elementos inesperados",
     .says =
         {"elements that a read found although they were never added or were permanently removed, at the end",
          "elementos que aparecieron en una lectura sin haberse añadido o tras eliminarse definitivamente, al final"},
     .better = Better::less,
     .check = find_unexpected_elements,
     .may_be_undecided = true,
     .offence = {"{1} finds an element that was never added or was permanently removed",
                 "{1} encuentra un elemento que nunca se añadió o que se eliminó definitivamente"},
     .role = MetricRole::anomalies,
     .amount = {"reads find {} {0:element|elements} that should not be there",
                "las lecturas encuentran {} {0:elemento que no debería|elementos que no deberían} estar"}},
    {.name = "set.elements-linearizable",
     .spanish = "elementos linealizables",
     .says = {"whether the history of each element is linearizable, at the end",
              "si el historial de cada elemento es linealizable, al final"},
     .better = Better::more,
     .type = ValueType::flag,
     .check = find_order_of_each_element,
     .may_be_undecided = true,
     .offence = {"no order of the operations explains what {1} was told",
                 "ningún orden de las operaciones explica lo que se le dijo a {1}"}}};

}  // namespace

namespace histories {
HistoryKind set_history() { return {"set", kSetCalls, kMetricsOfSet}; }
}  // namespace histories

}  // namespace netsplit
