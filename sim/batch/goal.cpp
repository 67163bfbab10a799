#include "sim/batch/goal.hpp"

#include <fmt/ranges.h>

#include <cmath>
#include <map>

#include "sim/batch/answer_parts.hpp"
#include "sim/batch/conditions.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kUseCheapest{"Use {}.", "Use {}."};
constexpr Text kIsCheapest{"{} is the cheapest here. That is no recommendation of a strategy.",
                           "{} es lo más barato aquí. No es una recomendación de estrategia."};
constexpr Text kHasLeast{
    " Of the rows that met all expectations in every run and did no harm, it has the least “{}”: {}.",
    " De las filas que cumplieron siempre las expectativas y no causaron daños, es la de menor «{}»: {}."};
constexpr Text kHasLeastOfAll{
    " It has the least “{}”: {}. The scenario has no expectation, so nothing shows that this is enough.",
    " Es la opción de menor «{}»: {}. El escenario no tiene expectativas, así que nada indica que baste."};
constexpr Text kHasValue{" “{}” is {}.", " «{}» vale {}."};
constexpr Text kAsCheap{" {} is about as cheap.", " Con {} el coste es casi igual."};
constexpr Text kCheaperFails{" {} is cheaper, but fails {}.", " {} cuesta menos, pero incumple {}."};
constexpr Text kCheapEndsBadly{" It ended badly in {} of {} runs.", " Acabó mal en {} de {} ejecuciones."};
constexpr Text kCheapIsWarned{" It has a warning: see --details.", " Tiene un aviso: véase --details."};
constexpr Text kNoneIsEnough{
    "No recommendation. No row met all expectations in every run without harm.",
    "No hay recomendación. Ninguna fila cumplió siempre las expectativas sin causar daños."};
constexpr Text kNoneHasCost{
    "No recommendation. No row that met the expectations has a value of “{}” in every run.",
    "No hay recomendación. Ninguna fila que cumple las expectativas tiene un valor de «{}» en todas sus ejecuciones."};
constexpr Text kVariantsDiffer{" The variants differ in their nodes, network or faults.",
                               " Las variantes difieren en sus nodos, su red o sus fallos."};
constexpr Text kAllCostAlike{"No recommendation. All rows have the same “{}”.",
                             "No hay recomendación. Todas las filas tienen el mismo valor de «{}»."};
constexpr Text kUnderConditions{"With {}: {}", "Con {}: {}"};
constexpr Text kHoldsFrom{"{0} from {1} on.", "{0} a partir de {1}."},
    kHoldsUpTo{"{0} up to {1}.", "{0} hasta {1}."},
    kHoldsBetween{"{0} from {1} to {2}.", "{0} desde {1} hasta {2}."},
    kHoldsOnly{"{0} only with {1}.", "{0} solo con {1}."},
    kHoldsNever{"no value of {} meets all expectations.",
                "ningún valor de {} cumple todas las expectativas."},
    kHoldsAlways{"{0} with every value of {1}.", "{0} con todos los valores de {1}."};
constexpr Text kOneHolds{"“{}” holds", "«{}» se cumple"},
    kAllHold{"All expectations hold", "Todas las expectativas se cumplen"};
constexpr Text kNeighbourFails{" {} fails {}.", " Con {} se incumple {}."};
constexpr Text kTrafficPrice{
    " The price: {4} sends {0} messages. {1} {3}with {2} (--minimize messages.sent).",
    " El precio: {4} envía {0} mensajes. {1} {3}con {2} (--minimize messages.sent)."};
constexpr Text kMeetsToo{"also meets the expectations, ", "también cumple las expectativas, "},
    kGetsBy{"runs ", "funciona "};

class GoalAnswers : AnswerParts {
 public:
  using AnswerParts::AnswerParts;

  Cheapest cheapest(std::string_view cost) const {
    std::set<std::optional<double>> prices;
    for (std::size_t r = 0; r < first_.rows.size(); ++r)
      prices.insert(price(cost, r) ? std::optional(price(cost, r)->mean) : std::nullopt);
    if (prices.size() == 1 && prices.begin()->has_value()) return {words(kAllCostAlike, cost)};
    const Rows fixed = fixed_labels(cost), free = varying_without(fixed);
    const std::vector<Rows> groups = rows_by(fixed);
    Cheapest found;
    for (Rows rows : groups) {
      const std::string conditions = name(rows.front(), fixed);
      const bool can_meet = std::ranges::any_of(rows, [&](std::size_t r) { return is_enough(r); });
      std::erase_if(rows, [&](std::size_t r) { return !price(cost, r); });
      std::ranges::stable_sort(rows, {}, [&](std::size_t r) {
        return std::pair(price(cost, r)->mean, first_.rows[r].caution.contestant.changes);
      });
      const auto best = std::ranges::find_if(rows, [&](std::size_t r) { return is_enough(r); });
      std::string text = words(can_meet ? kNoneHasCost : kNoneIsEnough, cost);
      if (best != rows.end()) {
        found.rows.push_back(*best);
        text = about_cheapest(cost, rows, best, free.empty() ? Rows{0} : free, found.rows.size() > 1);
      }
      found.answer += (found.answer.empty() ? "" : " ") +
                      (fixed.empty() ? text : words(kUnderConditions, conditions, text));
    }
    if (!left_out_.empty()) found.answer += words(kVariantsDiffer);
    if (found.rows.size() == groups.size() && distinct_names(found.rows, free).size() == 1) {
      Winner& winner =
          found.winner.emplace(Winner{found.rows.front(), "", may_recommend(found.rows.front())});
      for (const std::size_t l : free)
        winner.label += (winner.label.empty() ? "" : " ") + first_.rows[winner.row].labels[l];
    }
    return found;
  }

  std::string thresholds() const {
    Rows scales = varying_without({});
    std::erase_if(scales, [&](std::size_t l) { return !is_scale(l); });
    std::ranges::stable_sort(scales, {}, [&](std::size_t l) { return !is_size(l); });
    if (scales.empty() || !rows_with(&Failures::lacks_runs).empty()) return "";
    const Rows others = varying_without({scales.front()});
    const std::vector<Rows> groups = rows_by(others);
    const auto is_mixed = [&](const Rows& rows) {
      return std::ranges::any_of(rows, [&](std::size_t r) { return holds(r) != holds(rows.front()); });
    };
    if (groups.size() > kMostNamed + 1 || std::ranges::none_of(groups, is_mixed)) return "";
    std::vector<std::string> sentences;
    for (const Rows& rows : groups) {
      const std::string text = threshold(rows, scales.front());
      if (text.empty()) return "";
      sentences.push_back(others.empty() ? text : words(kUnderConditions, name(rows.front(), others), text));
    }
    return fmt::to_string(fmt::join(sentences, " "));
  }

  std::string traffic(std::size_t leader) const {
    constexpr double kWideRatio = 3;
    if (first_.messages.empty()) return "";
    std::size_t least = leader;
    for (const std::size_t r : standings_.front().finalists)
      if (is_enough(r) && first_.messages[r] < first_.messages[least]) least = r;
    if (first_.messages[leader] <= kWideRatio * first_.messages[least]) return "";
    const auto sent = [&](std::size_t r) { return count_text(std::llround(first_.messages[r])); };
    return words(kTrafficPrice, sent(leader), name(least), sent(least),
                 expectations().empty() ? kGetsBy : kMeetsToo, name(leader));
  }

 private:
  std::size_t first_axis() const { return prepared_.plan.variants.size() > 1 ? 1 : 0; }
  const std::vector<ExpectationEntry>& expectations() const {
    return prepared_.configurations.front().expectations;
  }
  bool is_size(std::size_t label) const {
    return label >= first_axis() && is_number_of_nodes(prepared_.plan.axes[label - first_axis()], prepared_);
  }
  bool holds(std::size_t row) const {
    return worst_unmet(row).empty() && !failures_of(tables_, row).breaks_constraint;
  }
  bool is_enough(std::size_t row) const {
    const Failures failures = failures_of(tables_, row);
    return holds(row) && failures.harms == 0 && !failures.lacks_runs && !failures.is_historical;
  }

  Rows varying_without(const Rows& labels) const {
    Rows varying = conditions_;
    varying.append_range(choices_);
    std::ranges::sort(varying);
    std::erase_if(varying, [&](std::size_t l) { return contains_row(labels, l); });
    return varying;
  }

  std::vector<Rows> rows_by(const Rows& labels) const {
    std::vector<Rows> groups;
    std::map<std::string, std::size_t> known;
    for (std::size_t r = 0; r < first_.rows.size(); ++r) {
      const auto [group, is_new] = known.emplace(name(r, labels), groups.size());
      if (is_new) groups.emplace_back();
      groups[group->second].push_back(r);
    }
    return groups;
  }

  static const RankedColumn& column(const Table& table, std::string_view key) {
    return *std::ranges::find_if(table.ranked, [&](const RankedColumn& in) { return in.column.key == key; });
  }

  /// The conditions that get an answer for each of their values. Users choose a number of nodes if they
  /// pay for it, or if nothing else is left to choose.
  Rows fixed_labels(std::string_view cost) const {
    const auto axis = axis_called(cost, prepared_.plan);
    const bool buys_nodes = !axis && (choices_.empty() || column(first_, cost).column.unit == Unit::money);
    Rows fixed = conditions_;
    // A lower rate of requests is less work, not a cheaper way to do it.
    for (const std::size_t l : choices_)
      if (const auto number = number_of(first_.rows.front().labels[l]); number && number->unit == Unit::rate)
        fixed.push_back(l);
    std::erase_if(fixed, [&](std::size_t l) {
      return (axis && l == *axis + first_axis()) || (buys_nodes && (is_size(l) || l < first_axis()));
    });
    return varying_without(fixed).empty() ? Rows{} : fixed;
  }

  /// The mean over the scenarios. Nothing if a run has no value.
  std::optional<Estimate> price(std::string_view cost, std::size_t row) const {
    Estimate sum;
    if (const auto axis = axis_called(cost, prepared_.plan)) {
      const auto number = number_of(first_.rows[row].labels[*axis + first_axis()]);
      if (!number) return {};
      sum.mean = number->number;
      return sum;
    }
    for (const Table& table : tables_) {
      const TableCell& cell = column(table, cost).cells[row];
      if (!cell.estimate || cell.never > 0) return {};
      sum.mean += cell.estimate->mean / static_cast<double>(tables_.size());
      sum.half_width += cell.estimate->half_width / static_cast<double>(tables_.size());
    }
    return sum;
  }

  /// `rows` are sorted by their cost.
  std::string about_cheapest(std::string_view cost, const Rows& rows, Rows::const_iterator best,
                             const Rows& labels, bool is_short) const {
    const auto axis = axis_called(cost, prepared_.plan);
    const Estimate own = *price(cost, *best);
    const std::string value = axis ? first_.rows[*best].labels[*axis + first_axis()]
                                   : short_cell({own, 0, 1}, column(first_, cost).column, language_);
    std::string text = words(may_recommend(*best) ? kUseCheapest : kIsCheapest, name(*best, labels)) +
                       words(is_short                 ? kHasValue
                             : expectations().empty() ? kHasLeastOfAll
                                                      : kHasLeast,
                             cost, value);
    const Failures failures = failures_of(tables_, *best);
    if (failures.bad_ends > 0) text += words(kCheapEndsBadly, failures.bad_ends, failures.runs);
    if (failures.is_warned) text += words(kCheapIsWarned);
    if (const auto next = std::find_if(best + 1, rows.end(), [&](std::size_t r) { return is_enough(r); });
        next != rows.end() && price(cost, *next)->mean <= own.mean + own.half_width)
      text += words(kAsCheap, name(*next, labels));
    if (best != rows.begin() && price(cost, best[-1])->mean < own.mean && !worst_unmet(best[-1]).empty())
      text += words(kCheaperFails, name(best[-1], labels), worst_unmet(best[-1]));
    return text;
  }

  /// Whether the label's values are counts, sizes, rates, or amounts of a condition.
  bool is_scale(std::size_t label) const {
    const auto first = number_of(first_.rows.front().labels[label]);
    return first &&
           (first->unit == Unit::none || first->unit == Unit::bytes || first->unit == Unit::rate ||
            first_.conditions[label]) &&
           std::ranges::all_of(first_.rows, [&](const TableRow& row) {
             const auto own = number_of(row.labels[label]);
             return own && own->unit == first->unit;
           });
  }

  /// Empty if the values that hold have a gap.
  std::string threshold(Rows rows, std::size_t label) const {
    std::ranges::sort(rows, {},
                      [&](std::size_t r) { return number_of(first_.rows[r].labels[label])->number; });
    const auto is_good = [&](std::size_t r) { return holds(r); };
    const auto from = std::ranges::find_if(rows, is_good), to = std::find_if_not(from, rows.end(), is_good);
    if (from == rows.end()) return words(kHoldsNever, label_name(label));
    if (std::any_of(to, rows.end(), is_good)) return "";
    const bool is_one =
        tables_.size() == 1 && expectations().size() == 1 && !expectations().front().name.empty();
    const std::string what = is_one ? words(kOneHolds, expectations().front().name) : words(kAllHold);
    const auto value = [&](std::size_t r) { return name(r, {label}); };
    const auto fails = [&](std::size_t r) {
      return worst_unmet(r).empty() ? "" : words(kNeighbourFails, value(r), worst_unmet(r));
    };
    if (from == rows.begin() && to == rows.end()) return words(kHoldsAlways, what, label_name(label));
    if (to == rows.end()) return words(kHoldsFrom, what, value(*from)) + fails(from[-1]);
    if (from == rows.begin()) return words(kHoldsUpTo, what, value(to[-1])) + fails(*to);
    return words(to - from == 1 ? kHoldsOnly : kHoldsBetween, what, value(*from), value(to[-1]));
  }
};

}  // namespace

std::optional<std::size_t> axis_called(std::string_view name, const Plan& plan) {
  for (std::size_t a = 0; a < plan.axes.size(); ++a)
    if (const std::string& own = plan.axes[a].name;
        own == name || own.substr(own.find_last_of("./") + 1) == name)
      return a;
  return {};
}

Cheapest cheapest_row(std::string_view cost, const std::vector<Table>& tables, const Prepared& prepared,
                      Language language) {
  return GoalAnswers(tables, prepared, language).cheapest(cost);
}

std::string threshold_text(const std::vector<Table>& tables, const Prepared& prepared, Language language) {
  return GoalAnswers(tables, prepared, language).thresholds();
}

std::string traffic_text(std::size_t leader, const std::vector<Table>& tables, const Prepared& prepared,
                         Language language) {
  return GoalAnswers(tables, prepared, language).traffic(leader);
}

}  // namespace netsplit::batch
