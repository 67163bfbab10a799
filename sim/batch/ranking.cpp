#include "sim/batch/ranking.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <tuple>

#include "sim/batch/shortlist.hpp"

namespace netsplit::batch {
namespace {

/// Returns the scores of these rows among themselves, by row of the table. Scores only sort the losers.
std::map<std::size_t, int> scores_of(std::span<const Table> tables, const Rows& rows) {
  std::map<std::size_t, int> scores;
  for (const std::size_t r : rows) scores[r] = 0;
  for (const Table& table : tables) {
    const Differences differences(table, rows);
    for (std::size_t c = 0; c < table.ranked.size(); ++c) {
      const std::vector<int> places = differences.places(c);
      for (std::size_t i = 0; i < rows.size(); ++i) scores[rows[i]] += places[i];
    }
  }
  return scores;
}

template <class Is>
Rows rows_where(const Rows& rows, Is is) {
  Rows found;
  std::copy_if(rows.begin(), rows.end(), std::back_inserter(found), is);
  return found;
}

/// A column of an earlier kind decides before any column of a later kind.
enum class Priority : std::uint8_t { expectation, loss, speed_or_cost };

Priority priority_of(const Column& column) {
  if (column.kind == Column::Kind::held || column.kind == Column::Kind::as_stated)
    return Priority::expectation;
  // Fewer messages must not outrank the time until all know.
  if (column.meaning.main && column.meaning.is(MeasureKind::time_until)) return Priority::loss;
  return column.kind == Column::Kind::failed || column.unit == Unit::none ? Priority::loss
                                                                          : Priority::speed_or_cost;
}

/// Compares some rows in the columns of all tables.
class Rivalry {
 public:
  Rivalry(std::span<const Table> tables, const Rows& rows) : tables_(tables) {
    for (const Table& table : tables) differences_.emplace_back(table, rows);
  }

  bool is_beaten(std::size_t row, Priority priority) const {
    return any([&](const Differences& in, std::size_t c, Priority own) {
      return own == priority && !in.betters_of(row, c).empty();
    });
  }
  bool is_better_somewhere(std::size_t a, std::size_t b) const {
    return any([&](const Differences& in, std::size_t c, Priority) { return in.beats(a, b, c); });
  }
  /// Whether another row is better in some column, and worse in none.
  bool is_dominated(std::size_t row) const {
    return any([&](const Differences& in, std::size_t c, Priority) {
      return std::ranges::any_of(in.betters_of(row, c),
                                 [&](std::size_t r) { return !is_better_somewhere(row, r); });
    });
  }

 private:
  template <class Is>
  bool any(Is is) const {
    for (std::size_t t = 0; t < tables_.size(); ++t)
      for (std::size_t c = 0; c < tables_[t].ranked.size(); ++c)
        if (is(differences_[t], c, priority_of(tables_[t].ranked[c].column))) return true;
    return false;
  }

  std::span<const Table> tables_;
  std::vector<Differences> differences_;
};

class Judging {
 public:
  Judging(std::span<const Table> tables, const Rows& group) : tables_(tables), group_(group) {
    for (const std::size_t r : group) failures_[r] = failures_of(tables, r);
    measured_ = rows_where(group, [&](std::size_t r) { return of(r).runs > 0; });
    std::ranges::sort(measured_, {}, [&](std::size_t r) { return preference(r); });
    scores_ = scores_of(tables, group);
  }

  Standings standings() const {
    Standings s;
    const Rows deciding = least_by(
        measured_, [&](std::size_t r) { return std::pair(of(r).is_left_to_operator, of(r).is_historical); });
    s.candidates = rows_where(deciding, [&](std::size_t r) { return !of(r).is_warned; });
    s.finalists = fewest_bad_ends(least_by(s.candidates, [&](std::size_t r) {
      return Objections{of(r).is_historical, harm(r), of(r).breaks_constraint, of(r).stops_after_crash};
    }));
    const bool is_decided = choose_leaders(s);
    s.unlucky = rows_where(s.candidates, [&](std::size_t r) {
      const std::size_t leader = s.leaders.front();
      return !is_among(s.finalists, r) && of(r).stops_after_crash == of(leader).stops_after_crash &&
             (of(r).went_well < of(leader).went_well ||
              (of(r).breaks_constraint && harm(r) == harm(leader))) &&
             !fails_more(r, leader, &Caution::went_well) && !fails_more(r, leader, &Caution::met_constraints);
    });
    s.result = failure_of(s, deciding).value_or(is_decided ? Result::recommended : Result::trade_off);
    if (s.result == Result::recommended) s.result = confirm_leaders(s);
    s.order = order_of(s);
    s.worst = worst_of(s);
    return s;
  }

 private:
  using Result = Standings::Result;
  using BySeed = std::vector<std::optional<double>>;

  const Failures& of(std::size_t r) const { return failures_.at(r); }
  std::pair<std::size_t, std::size_t> harm(std::size_t r) const {
    return {of(r).harmed_scenarios, of(r).harms};
  }
  double bad_share(std::size_t r) const {
    return static_cast<double>(of(r).bad_ends) / static_cast<double>(std::max<std::size_t>(of(r).runs, 1));
  }

  /// Whether row `a` fails more often than row `b`, beyond chance. A scenario counts as proof if `a` fails in
  /// all of at least three runs, and `b` in none.
  bool fails_more(std::size_t a, std::size_t b, BySeed Caution::* well) const {
    BySeed of_a, of_b;
    bool is_drawn = false;
    for (const Table& table : tables_) {
      const BySeed &first = table.rows[a].caution.*well, &second = table.rows[b].caution.*well;
      const Paired here = paired(first, second);
      if (here.less >= kLeastProof && here.less == here.difference.count) return true;
      of_a.append_range(first);
      of_b.append_range(second);
      is_drawn = is_drawn || table.is_drawn;
    }
    const Paired all = paired(of_a, of_b);
    return all.less > all.greater && (!is_drawn || all.chance_of_counts() <= level_for(measured_.size()));
  }

  /// If a row never ended badly, only such rows remain. Otherwise chance drops no row.
  Rows fewest_bad_ends(const Rows& rows) const {
    Rows fewest = least_by(rows, [&](std::size_t r) { return bad_share(r); });
    if (fewest.empty() || of(fewest.front()).bad_ends == 0) return fewest;
    return rows_where(rows, [&](std::size_t r) {
      return bad_share(r) == bad_share(fewest.front()) ||
             !fails_more(r, fewest.front(), &Caution::ended_well);
    });
  }

  static bool is_among(const Rows& rows, std::size_t r) { return std::ranges::contains(rows, r); }

  /// Orders equally good rows, whatever their order in the plan: defaults first, then longer times and
  /// smaller numbers.
  std::tuple<std::size_t, std::vector<double>, std::vector<std::string>> preference(std::size_t r) const {
    const TableRow& row = tables_.front().rows[r];
    std::vector<double> sizes;
    sizes.reserve(row.labels.size());
    for (const std::string& label : row.labels) {
      const Json value = json_or_text(label);
      sizes.push_back(value.is_number()
                          ? value.number()
                          : -static_cast<double>(time_of_label(label).value_or(Duration{0}).count()));
    }
    return {row.caution.contestant.changes, sizes, row.labels};
  }

  /// Keeps the finalists that no other one beats, priority by priority. Returns false if each is beaten in
  /// some column of one priority.
  bool choose_leaders(Standings& s) const {
    s.leaders = s.finalists;
    for (const Priority priority : {Priority::expectation, Priority::loss, Priority::speed_or_cost}) {
      const Rivalry rivalry(tables_, s.leaders);
      Rows unbeaten = rows_where(s.leaders, [&](std::size_t r) { return !rivalry.is_beaten(r, priority); });
      if (unbeaten.empty()) {
        s.leaders = least_by(s.leaders, [&](std::size_t r) { return rivalry.is_dominated(r); });
        return false;
      }
      s.leaders = std::move(unbeaten);
    }
    return true;
  }

  /// Returns the reason why even the leaders are not good enough, if there is one.
  std::optional<Result> failure_of(const Standings& s, const Rows& deciding) const {
    if (std::ranges::any_of(group_, [&](std::size_t r) { return of(r).lacks_runs; })) return Result::no_runs;
    if (s.leaders.empty()) return Result::warned;
    const std::size_t leader = s.leaders.front();
    if (of(leader).harmed_scenarios == tables_.size()) return Result::harm;
    const auto failure = [&](std::size_t r) { return std::pair(harm(r), of(r).bad_ends > 0); };
    if (tables_.size() == 1 && of(leader).bad_ends > 0 &&
        std::ranges::any_of(deciding, [&](std::size_t r) { return failure(r) < failure(leader); }))
      return Result::bad_end;
    if (bad_share(leader) == 1 &&
        std::ranges::any_of(measured_, [&](std::size_t r) { return bad_share(r) < 1; }))
      return Result::bad_end;
    return {};
  }

  /// Drops the leaders that a row dominates which may have lost by chance, and says whether the rest stand
  /// out.
  Result confirm_leaders(Standings& s) const {
    Rows rivals = s.finalists;
    rivals.append_range(s.unlucky);
    const Rivalry rivalry(tables_, rivals);
    Rows sound = rows_where(s.leaders, [&](std::size_t r) { return !rivalry.is_dominated(r); });
    if (sound.empty()) return Result::few_seeds;
    s.leaders = std::move(sound);
    const std::size_t leader = s.leaders.front();
    if (of(leader).unmet_scenarios > 0) return Result::unmet;
    if (s.leaders.size() == measured_.size()) return Result::equal;
    const bool is_ahead =
        std::ranges::any_of(s.unlucky, [&](std::size_t r) { return rivalry.is_better_somewhere(leader, r); });
    if (s.leaders.size() + s.unlucky.size() == measured_.size() && !is_ahead) return Result::chance;
    return Result::recommended;
  }

  /// Waiting for an operator sorts like a bad end in every run.
  Rows order_of(const Standings& s) const {
    const auto key = [&](std::size_t r) {
      const bool leads = is_among(s.leaders, r);
      const bool wins = leads && s.result == Result::recommended;
      return std::tuple(!(wins && r == s.leaders.front()), !wins, of(r).runs == 0, harm(r),
                        of(r).breaks_constraint, of(r).is_left_to_operator ? 1.0 : bad_share(r),
                        of(r).is_warned, !leads, -scores_.at(r), r);
    };
    Rows order = group_;
    std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return key(a) < key(b); });
    return order;
  }

  /// Failures that may be chance do not make a row worst. Neither does a warning.
  Rows worst_of(const Standings& s) const {
    if (measured_.empty() || s.result == Result::few_seeds) return {};
    const std::size_t safest =
        least_by(measured_, [&](std::size_t r) { return of(r).runs - of(r).went_well; }).front();
    const bool all_fail_always = of(safest).went_well == 0;
    std::map<std::size_t, std::tuple<double, double, double, int>> goodness;
    for (const std::size_t r : measured_) {
      const double counts = all_fail_always || fails_more(r, safest, &Caution::went_well) ? -1 : 0;
      goodness[r] = {counts * static_cast<double>(of(r).harmed_scenarios),
                     counts * static_cast<double>(of(r).harms), bad_share(r) == 1 ? counts : 0,
                     scores_.at(r)};
    }
    Rows worst = least_by(measured_, [&](std::size_t r) { return goodness.at(r); });
    if (worst.size() == measured_.size()) return {};
    std::erase_if(worst, [&](std::size_t r) { return is_among(s.leaders, r); });
    worst = least_by(worst, [&](std::size_t r) { return !of(r).breaks_constraint; });
    // The sort also uses differences that may be chance. A mark above other rows would contradict it.
    const auto last = s.order.end() - static_cast<std::ptrdiff_t>(worst.size());
    return std::is_permutation(worst.begin(), worst.end(), last) ? worst : Rows{};
  }

  std::span<const Table> tables_;
  const Rows& group_;
  /// The rows of the group that have runs.
  Rows measured_;
  std::map<std::size_t, Failures> failures_;
  std::map<std::size_t, int> scores_;
};

void find_contrast(const Rows& order, const Differences& differences, Table& table) {
  for (std::size_t i = 1; i < order.size(); ++i)
    for (std::size_t c = 0; c < table.ranked.size(); ++c) {
      const RankedColumn& in = table.ranked[c];
      if (in.column.is_flag || !differences.beats(order[0], order[i], c)) continue;
      const Paired p = paired_values(table, in, order[0], order[i]);
      if (in.column.better == Better::less ? p.difference.mean >= 0 : p.difference.mean <= 0) continue;
      table.contrast = Contrast{order[0], order[i], in.column, p};
      return;
    }
}

void find_worst_seed(Table& table) {
  for (std::size_t c = 0; c < table.columns.size(); ++c) {
    const Column& column = table.columns[c];
    if (column.better == Better::neutral || column.is_flag) continue;
    double least = 0, most = 0;
    bool any = false;
    std::optional<WorstSeed> worst;
    for (std::size_t r = 0; r < table.rows.size(); ++r)
      for (const Reading& reading : table.ranked[c].readings[r]) {
        if (!reading.value) continue;
        least = any ? std::min(least, *reading.value) : *reading.value;
        most = any ? std::max(most, *reading.value) : *reading.value;
        any = true;
        const bool is_worse = !worst || (column.better == Better::less ? *reading.value > worst->value
                                                                       : *reading.value < worst->value);
        if (is_worse) worst = WorstSeed{r, column, reading.run, *reading.value};
      }
    if (any && least < most) {
      table.worst_seed = worst;
      return;
    }
  }
}

void mark_group(const Rows& group, Table& table) {
  const Differences differences(table, group);
  for (std::size_t c = 0; c < table.ranked.size(); ++c) {
    const std::vector<int> places = differences.places(c);
    for (std::size_t i = 0; i < group.size(); ++i) {
      TableRow& row = table.rows[group[i]];
      // Two clusters lose their writes only when somebody joins them.
      const bool is_pending = table.columns[c].meaning.role == MetricRole::lost_writes &&
                              !row.caution.harms.empty() && !row.caution.ends.empty();
      row.cells[c].is_best = table.ranked[c].cells[group[i]].is_best = places[i] > 0 && !is_pending;
      row.cells[c].is_worst = table.ranked[c].cells[group[i]].is_worst = places[i] < 0;
      row.score += places[i];
    }
  }
  const Standings standings = standings_of({&table, 1}, group);
  for (const std::size_t r : standings.worst) table.rows[r].mark = Mark::worst;
  if (standings.result == Standings::Result::recommended)
    for (const std::size_t r : standings.leaders) table.rows[r].mark = Mark::best;
  if (!table.contrast) find_contrast(standings.order, differences, table);
}

}  // namespace

Failures failures_of(std::span<const Table> tables, std::size_t row) {
  Failures all;
  for (const Table& table : tables) {
    const Caution& c = table.rows[row].caution;
    all.harmed_scenarios += c.harms.empty() ? 0U : 1U;
    all.harms += c.kinds_of_harm;
    all.runs += c.runs;
    all.bad_ends += c.bad_ends();
    all.went_well += static_cast<std::size_t>(
        std::count(c.went_well.begin(), c.went_well.end(), std::optional<double>(1)));
    all.lacks_runs = all.lacks_runs || c.runs == 0;
    all.is_historical = all.is_historical || c.contestant.is_historical;
    all.breaks_constraint =
        all.breaks_constraint || std::ranges::contains(c.met_constraints, std::optional<double>(0));
    all.stops_after_crash =
        all.stops_after_crash || (c.contestant.is_minority_crash && c.runs > 0 && c.bad_ends() == c.runs);
    all.unmet_scenarios +=
        std::ranges::any_of(c.unmet, [&](const BadEnd& e) { return 2 * e.runs > c.runs; }) ? 1U : 0U;
    all.is_warned = all.is_warned || c.is_warned;
    all.is_left_to_operator = all.is_left_to_operator || c.is_left_to_operator;
  }
  return all;
}

std::vector<Rows> groups_of(const Table& table) {
  std::vector<Rows> groups;
  std::map<std::vector<std::string>, std::size_t> known;
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    std::vector<std::string> conditions{table.rows[r].variant_conditions};
    for (std::size_t l = 0; l < table.conditions.size(); ++l)
      if (table.conditions[l]) conditions.push_back(table.rows[r].labels[l]);
    const auto [group, is_new] = known.emplace(std::move(conditions), groups.size());
    if (is_new) groups.emplace_back();
    groups[group->second].push_back(r);
  }
  return groups;
}

Standings standings_of(std::span<const Table> tables, const Rows& group) {
  return Judging(tables, group).standings();
}

std::vector<int> places_in(const Table& table, std::size_t column, const Rows& rows) {
  return Differences(table, rows).places(column);
}

std::optional<Duration> time_of_label(std::string_view label) {
  const auto read = parse_quantity(label, {Unit::duration, false});
  return read ? std::optional(duration_of(*read)) : std::nullopt;
}

void rank(std::vector<std::vector<Readings>> readings, std::uint64_t seeds, Table& table) {
  table.seeds = seeds;
  table.ranked.clear();
  for (std::size_t c = 0; c < table.columns.size(); ++c) {
    table.ranked.push_back({table.columns[c], {}, std::move(readings[c])});
    for (const TableRow& row : table.rows) table.ranked.back().cells.push_back(row.cells[c]);
  }
  for (const Rows& group : groups_of(table)) mark_group(group, table);
  if (!table.worst_seed) find_worst_seed(table);
}

}  // namespace netsplit::batch
