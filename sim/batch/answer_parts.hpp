#pragma once
// The parts that a recommendation and its notes share: the standings, and the names of rows, harms and
// columns.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/overview.hpp"

namespace netsplit::batch {

class AnswerParts {
 public:
  /// Ranks each group of rows. The arguments must outlive the object. Requires at least one table.
  AnswerParts(const std::vector<Table>& tables, const Prepared& prepared, Language language)
      : tables_(tables), prepared_(prepared), first_(tables.front()), language_(language) {
    // Variants may differ in choices and in conditions. The answer is about the first ones that can be
    // compared.
    const std::vector<Rows> groups = groups_of(first_);
    const auto contest =
        std::find_if(groups.begin(), groups.end(), [](const Rows& g) { return g.size() > 1; });
    const bool has_mixed_variants = prepared.plan.variants.size() > 1 && !first_.conditions.front();
    for (const Rows& group : groups) {
      if (has_mixed_variants && contest != groups.end() &&
          first_.rows[group.front()].variant_conditions != first_.rows[contest->front()].variant_conditions)
        left_out_.append_range(group);
      else standings_.push_back(standings_of(tables, group));
    }
    for (std::size_t l = 0; l < first_.conditions.size(); ++l) {
      const auto differs = [&](const TableRow& row) {
        return row.labels[l] != first_.rows.front().labels[l];
      };
      if (std::any_of(first_.rows.begin(), first_.rows.end(), differs))
        (first_.conditions[l] || contest == groups.end() ? conditions_ : choices_).push_back(l);
    }
    const std::size_t first_axis = prepared.plan.variants.size() > 1 ? 1 : 0;
    for (const std::size_t l : choices_)
      if (l >= first_axis && is_strategy_axis(prepared, l - first_axis)) strategies_.push_back(l);
  }

 protected:
  using Result = Standings::Result;

  static constexpr Text kWith{" with ", " con "};
  static constexpr Text kVariantNamed{"“{}”", "«{}»"};
  static constexpr Text kAnd{"{} and {}", "{} y {}"};
  static constexpr Text kNoteMore{"{} and {} more", "{} y {} más"};
  static constexpr Text kNeverHad{"never had {}", "nunca hubo {}"};
  static constexpr Text kLostNoWrite{"lost no confirmed write", "no se perdió ninguna escritura confirmada"};
  static constexpr Text kNoSecondWriter{"had no write on a replaced primary",
                                        "ningún primario sustituido confirmó escrituras"};
  static constexpr Text kKeptAtZero{"kept “{}” at 0", "«{}» se quedó en 0"};
  static constexpr Text kHad{"had {}", "hubo {}"};
  static constexpr Text kLostSome{"lost confirmed writes", "se perdieron escrituras confirmadas"};
  static constexpr Text kAboveZero{"had “{}” above 0", "«{}» fue mayor que 0"};
  /// A sentence names this many rows, conditions or scenarios, and counts the others.
  static constexpr std::size_t kMostNamed = 3;

  static bool contains_row(const Rows& rows, std::size_t row) { return std::ranges::contains(rows, row); }
  static std::string count_of(std::size_t n) { return count_text(static_cast<std::int64_t>(n)); }
  template <class... A>
  std::string words(const Text& text, const A&... arguments) const {
    return format(language_, text, arguments...);
  }

  /// "a, b and c", or "a, b, c and 2 more".
  std::string listed(std::vector<std::string> parts) const {
    if (parts.size() < 2) return parts.empty() ? "" : parts.front();
    if (parts.size() > kMostNamed + 1)
      return words(kNoteMore, fmt::format("{}", fmt::join(parts.begin(), parts.begin() + kMostNamed, ", ")),
                   parts.size() - kMostNamed);
    return words(kAnd, fmt::format("{}", fmt::join(parts.begin(), parts.end() - 1, ", ")), parts.back());
  }

  const std::string& label_name(std::size_t label) const { return first_.label_names[label].in(language_); }
  bool has_resolver() const { return with_role(prepared_.measures, MetricRole::decided) != nullptr; }
  bool has_register() const { return with_role(prepared_.measures, MetricRole::lost_writes) != nullptr; }
  bool is_strategy(std::size_t label) const { return contains_row(strategies_, label); }
  /// "keep-oldest", "timeout=4s", "stable-after=7s with keep-oldest".
  std::string name(std::size_t row, const Rows& labels) const {
    std::vector<std::string> parts;
    for (const std::size_t l : labels) {
      const std::string& value = first_.rows[row].labels[l];
      if (l == 0 && prepared_.plan.variants.size() > 1) parts.push_back(words(kVariantNamed, value));
      else
        parts.push_back(is_strategy(l) && !json_or_text(value).is_number() ? value
                                                                           : label_name(l) + "=" + value);
    }
    return fmt::format("{}", fmt::join(parts, kWith.in(language_)));
  }
  std::string name(std::size_t row) const { return name(row, choices_); }
  /// Names the rows in their order, without duplicates.
  std::vector<std::string> distinct_names(const Rows& rows, const Rows& labels) const {
    std::vector<std::string> names;
    std::set<std::string> known;
    for (const std::size_t r : rows)
      if (std::string own = name(r, labels); known.insert(own).second) names.push_back(std::move(own));
    return names;
  }
  /// Names only the settings in which a row differs from the leader.
  std::string rival_name(std::size_t row, std::size_t leader) const {
    Rows labels = choices_;
    std::erase_if(labels,
                  [&](std::size_t l) { return first_.rows[row].labels[l] == first_.rows[leader].labels[l]; });
    return name(row, labels);
  }

  bool has_run(bool Contestant::* fault) const {
    return std::ranges::any_of(prepared_.configurations,
                               [&](const Configuration& c) { return c.contestant.*fault; });
  }
  /// A strategy needs several faults, with a crash and a partition among them, and must exist in the real
  /// system.
  bool may_recommend(std::size_t row) const {
    if (!compares_strategies(prepared_) && strategies_.empty()) return true;
    return tables_.size() > 1 && has_run(&Contestant::has_crash) && has_run(&Contestant::has_partition) &&
           !failures_of(tables_, row).is_historical;
  }
  /// Names the scenario if there are several.
  std::string where(const Table& table) const {
    return tables_.size() == 1 ? "" : " (" + prepared_.scenarios[table.scenario].title.in(language_) + ")";
  }
  /// "“calm” in 15 of 20 runs": the constraint that the row failed most often. Empty if there is none.
  std::string worst_unmet(std::size_t row) const {
    constexpr Text kUnmetIn{"“{0}” in {1} of {2} runs{3}", "«{0}» en {1} de {2} ejecuciones{3}"};
    std::string text;
    std::size_t most = 0;
    for (const Table& table : tables_)
      for (const BadEnd& unmet : table.rows[row].caution.unmet) {
        if (unmet.runs <= most) continue;
        most = unmet.runs;
        const ExpectationEntry& entry =
            prepared_.configurations[table.rows[row].configuration].expectations[unmet.measure];
        text = words(kUnmetIn, entry.name.empty() ? entry.mode + " " + entry.claim : entry.name,
                     count_of(most), count_of(table.rows[row].caution.runs), where(table));
      }
    return text;
  }

  Rows rows_with(bool Failures::* flag) const {
    Rows rows;
    for (std::size_t r = 0; r < first_.rows.size(); ++r)
      if (failures_of(tables_, r).*flag) rows.push_back(r);
    return rows;
  }

  /// "had two primaries" or, if it did not occur, "never had two primaries".
  std::string harm_clause(std::uint32_t measure, bool occurred) const {
    const MeasureEntry& entry = prepared_.measures[measure];
    if (entry.meaning.counts_lost_writes()) return words(occurred ? kLostSome : kLostNoWrite);
    if (entry.meaning.role == MetricRole::second_writer && !occurred) return words(kNoSecondWriter);
    const bool is_duplicate = entry.meaning.role == MetricRole::split_cluster ||
                              entry.meaning.role == MetricRole::two_holders ||
                              (is_doubling(entry) && entry.meaning.role == MetricRole::second_writer);
    return words(is_duplicate ? (occurred ? kHad : kNeverHad) : (occurred ? kAboveZero : kKeptAtZero),
                 plain_name(entry));
  }

  /// A column in which one row is better than another.
  struct Lead {
    const Table* table = nullptr;
    const RankedColumn* in = nullptr;
    std::size_t better = 0, worse = 0;
  };
  /// Finds the first column in which `row` is ahead of another one of `rows`, or behind it. "As expected"
  /// comes last, because a single expectation says more. So does a column whose marks show no difference.
  std::optional<Lead> first_lead(std::size_t row, const Rows& rows, bool is_ahead) const {
    std::optional<Lead> lead;
    for (const Table& table : tables_) {
      const Differences differences(table, rows);
      for (std::size_t c = 0; c < table.ranked.size(); ++c)
        for (const std::size_t other : rows) {
          const auto [better, worse] = is_ahead ? std::pair(row, other) : std::pair(other, row);
          if (!differences.beats(better, worse, c)) continue;
          lead = Lead{&table, &table.ranked[c], better, worse};
          if (table.ranked[c].column.kind != Column::Kind::as_stated && !table.ranked[c].cells[worse].is_best)
            return lead;
        }
    }
    return lead;
  }
  /// Sentences put this in quotation marks, so an expectation has only its name.
  UserText heading(const Lead& lead) const {
    const Column& column = lead.in->column;
    const auto& expectations = prepared_.configurations[lead.table->rows.front().configuration].expectations;
    if (column.kind != Column::Kind::held || column.number > expectations.size())
      return short_heading(column, *lead.table, prepared_);
    const std::string shown = name_or_number(expectations[column.number - 1], column.number);
    return {shown, shown};
  }
  std::string value(const Lead& lead, std::size_t row) const {
    return short_cell(lead.in->cells[row], lead.in->column, language_);
  }

  const std::vector<Table>& tables_;
  const Prepared& prepared_;
  const Table& first_;
  Language language_;
  /// One for each group of rows with the same conditions.
  std::vector<Standings> standings_;
  /// The rows of variants with other conditions than those of the standings.
  Rows left_out_;
  /// The labels that differ between rows.
  std::vector<std::size_t> choices_, conditions_;
  /// The choices that set the strategy against split brains.
  std::vector<std::size_t> strategies_;
};

}  // namespace netsplit::batch
