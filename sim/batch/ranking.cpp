#include "sim/batch/ranking.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <tuple>

namespace netsplit::batch {
namespace {

/// What two cells are compared by.
enum class By : std::uint8_t {
  never,  ///< in how many runs it never came: that is later than any time
  value,
};

/// Nothing for a run that does not tell. A claim that was true already may have come at any time.
std::optional<double> read(const Reading& reading, By by) {
  if (by == By::value || reading.already) return reading.value;
  if (!reading.never && !reading.value) return {};
  return reading.never ? 1 : 0;
}

/// Two configurations seed by seed, where both have a run.
Paired paired_by_seed(const Readings& first, const Readings& second, std::uint64_t seeds, By by) {
  std::vector<std::optional<double>> of_first, of_second;
  auto other = second.begin();
  for (const Reading& reading : first) {
    while (other != second.end() && other->run % seeds < reading.run % seeds) ++other;
    if (other == second.end()) break;
    if (other->run % seeds != reading.run % seeds) continue;
    of_first.push_back(read(reading, by));
    of_second.push_back(read(*other, by));
  }
  return paired(of_first, of_second);
}

/// Whether the seeds tell apart two cells that were picked from so many rows.
bool cells_differ(const Table& table, const RankedColumn& in, std::pair<std::size_t, std::size_t> pair, By by,
                  double level) {
  const Paired p = paired_by_seed(in.readings[pair.first], in.readings[pair.second], table.seeds, by);
  // A difference of less than 1 % can be certain, but it decides nothing.
  constexpr double kLeastRelevant = 0.01;
  const auto& own = in.cells[pair.first].estimate;
  if (by == By::value && !in.column.is_flag && own &&
      std::fabs(p.difference.mean) < kLeastRelevant * std::fabs(own->mean))
    return false;
  // If nothing is drawn, every difference is real. With one seed, every difference counts too.
  if (!table.is_drawn) return p.difference.mean != 0;
  return (by == By::never || in.column.is_flag ? p.chance_of_counts() : p.chance()) <= level;
}

/// Orders the cells of a column. Returns nothing if the cell has nothing to compare.
std::optional<double> badness(const RankedColumn& in, std::size_t row, By by) {
  const TableCell& cell = in.cells[row];
  const std::size_t timed = cell.runs - cell.already;
  // The few runs that are left are no fair sample.
  if (cell.already > timed) return {};
  if (by == By::never && timed > 0) return static_cast<double>(cell.never) / static_cast<double>(timed);
  if (by == By::never || !cell.estimate) return {};
  return in.column.better == Better::more ? -cell.estimate->mean : cell.estimate->mean;
}

/// Returns the scores of these rows among themselves, by row of the table.
std::map<std::size_t, int> scores_of(std::span<const Table> tables, const Rows& rows) {
  std::map<std::size_t, int> scores;
  for (const std::size_t r : rows) scores[r] = 0;
  for (const Table& table : tables)
    for (std::size_t c = 0; c < table.ranked.size(); ++c) {
      const std::vector<int> places = places_in(table, c, rows);
      for (std::size_t i = 0; i < rows.size(); ++i) scores[rows[i]] += places[i];
    }
  return scores;
}

template <class Is>
Rows rows_where(const Rows& rows, Is is) {
  Rows found;
  std::copy_if(rows.begin(), rows.end(), std::back_inserter(found), is);
  return found;
}

/// Returns the rows with the smallest key.
template <class Key>
Rows least_by(const Rows& rows, Key key) {
  if (rows.empty()) return {};
  auto least = key(rows.front());
  for (const std::size_t r : rows) least = std::min(least, key(r));
  return rows_where(rows, [&](std::size_t r) { return key(r) == least; });
}

class Judging {
 public:
  Judging(std::span<const Table> tables, const Rows& group) : tables_(tables), group_(group) {
    for (const std::size_t r : group) failures_[r] = failures_of(tables, r);
    measured_ = rows_where(group, [&](std::size_t r) { return of(r).runs > 0; });
    scores_ = scores_of(tables, group);
  }

  Standings standings() const {
    Standings s;
    const Rows deciding = least_by(measured_, [&](std::size_t r) { return of(r).is_left_to_operator; });
    s.candidates = rows_where(deciding, [&](std::size_t r) { return !of(r).is_warned; });
    s.finalists = fewest_bad_ends(least_by(s.candidates, [&](std::size_t r) { return harm(r); }));
    const auto merits = scores_of(tables_, s.finalists);
    s.leaders = least_by(s.finalists, [&](std::size_t r) { return -merits.at(r); });
    s.unlucky = rows_where(s.candidates, [&](std::size_t r) {
      const std::size_t leader = s.leaders.front();
      return !merits.contains(r) && of(r).went_well < of(leader).went_well &&
             !fails_more(r, leader, &Caution::went_well);
    });
    s.result = result_of(s, deciding);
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
    constexpr std::size_t kLeastRuns = 3;
    BySeed of_a, of_b;
    bool is_drawn = false;
    for (const Table& table : tables_) {
      const BySeed &first = table.rows[a].caution.*well, &second = table.rows[b].caution.*well;
      const Paired here = paired(first, second);
      if (here.less >= kLeastRuns && here.less == here.difference.count) return true;
      of_a.insert(of_a.end(), first.begin(), first.end());
      of_b.insert(of_b.end(), second.begin(), second.end());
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

  /// Times differ significantly after few seeds, but counts of runs do not. The score would then prefer a
  /// fast row that often fails an expectation.
  bool needs_more_seeds(std::size_t leader, const Rows& finalists) const {
    constexpr double kOftenFailed = 0.1;  // share of the runs
    for (const Table& table : tables_)
      for (std::size_t c = 0; c < table.ranked.size(); ++c) {
        const RankedColumn& in = table.ranked[c];
        if (!in.column.is_flag || in.column.better == Better::neutral) continue;
        const auto own = badness(in, leader, By::value);
        const double perfect = in.column.better == Better::more ? -1 : 0;
        const auto never_fails = [&](std::size_t r) { return badness(in, r, By::value) == perfect; };
        if (!own || *own < perfect + kOftenFailed) continue;
        const std::vector<int> places = places_in(table, c, finalists);
        if (std::count(places.begin(), places.end(), 1) == 0 &&
            std::any_of(finalists.begin(), finalists.end(), never_fails))
          return true;
      }
    return false;
  }

  Result result_of(const Standings& s, const Rows& deciding) const {
    if (measured_.size() < group_.size()) return Result::no_runs;
    if (s.leaders.empty()) return Result::warned;
    const std::size_t leader = s.leaders.front();
    if (of(leader).harmed_scenarios == tables_.size()) return Result::harm;
    const auto failure = [&](std::size_t r) { return std::pair(harm(r), of(r).bad_ends > 0); };
    const auto any = [](const Rows& rows, auto is) { return std::any_of(rows.begin(), rows.end(), is); };
    if (any(deciding, [&](std::size_t r) { return failure(r) < failure(leader); }) && tables_.size() == 1 &&
        of(leader).bad_ends > 0)
      return Result::bad_end;
    if (bad_share(leader) == 1 && any(measured_, [&](std::size_t r) { return bad_share(r) < 1; }))
      return Result::bad_end;
    if (needs_more_seeds(leader, s.finalists)) return Result::few_seeds;
    if (s.leaders.size() == measured_.size()) return Result::equal;
    const bool is_ahead = any(s.unlucky, [&](std::size_t r) { return scores_.at(r) < scores_.at(leader); });
    if (s.leaders.size() + s.unlucky.size() == measured_.size() && !is_ahead) return Result::chance;
    return Result::recommended;
  }

  /// Waiting for an operator sorts like a bad end in every run.
  Rows order_of(const Standings& s) const {
    const auto key = [&](std::size_t r) {
      const bool leads = std::binary_search(s.leaders.begin(), s.leaders.end(), r);
      return std::tuple(!(leads && s.result == Result::recommended), of(r).runs == 0, harm(r),
                        of(r).is_left_to_operator ? 1.0 : bad_share(r), of(r).is_warned, !leads,
                        -scores_.at(r), r);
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
    std::erase_if(worst,
                  [&](std::size_t r) { return std::binary_search(s.leaders.begin(), s.leaders.end(), r); });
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

void find_contrast(const Rows& order, Table& table) {
  for (std::size_t i = 1; i < order.size(); ++i)
    for (const RankedColumn& in : table.ranked) {
      if (in.column.better == Better::neutral || in.column.is_flag) continue;
      const Paired p = paired_by_seed(in.readings[order[0]], in.readings[order[i]], table.seeds, By::value);
      const bool first_is_better =
          in.column.better == Better::less ? p.difference.mean < 0 : p.difference.mean > 0;
      if (!first_is_better ||
          !cells_differ(table, in, {order[0], order[i]}, By::value, level_for(order.size())))
        continue;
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
  for (std::size_t c = 0; c < table.ranked.size(); ++c) {
    const std::vector<int> places = places_in(table, c, group);
    for (std::size_t i = 0; i < group.size(); ++i) {
      TableRow& row = table.rows[group[i]];
      row.cells[c].is_best = table.ranked[c].cells[group[i]].is_best = places[i] > 0;
      row.cells[c].is_worst = table.ranked[c].cells[group[i]].is_worst = places[i] < 0;
      row.score += places[i];
    }
  }
  const Standings standings = standings_of({&table, 1}, group);
  for (const std::size_t r : standings.worst) table.rows[r].mark = Mark::worst;
  if (standings.result == Standings::Result::recommended)
    for (const std::size_t r : standings.leaders) table.rows[r].mark = Mark::best;
  if (!table.contrast) find_contrast(standings.order, table);
}

}  // namespace

Failures failures_of(std::span<const Table> tables, std::size_t row) {
  Failures all;
  for (const Table& table : tables) {
    const Caution& c = table.rows[row].caution;
    all.harmed_scenarios += c.harms.empty() ? 0U : 1U;
    all.harms += c.harms.size();
    all.runs += c.runs;
    all.bad_ends += c.bad_ends();
    all.went_well += static_cast<std::size_t>(
        std::count(c.went_well.begin(), c.went_well.end(), std::optional<double>(1)));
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
  const RankedColumn& in = table.ranked[column];
  std::vector<int> places(rows.size(), 0);
  if (in.column.better == Better::neutral) return places;
  // A column with "never" is tested twice: by its counts, and by its times.
  const double looks =
      std::any_of(rows.begin(), rows.end(), [&](std::size_t r) { return in.cells[r].never > 0; }) ? 2 : 1;
  for (const By by : {By::never, By::value}) {
    const Rows known = rows_where(rows, [&](std::size_t r) { return badness(in, r, by).has_value(); });
    if (known.size() < 2) continue;
    // Of rows with equal counts, the times decide which is best.
    const auto key = [&](std::size_t r) { return std::pair(badness(in, r, by), badness(in, r, By::value)); };
    const auto [least, most] = std::minmax_element(
        known.begin(), known.end(), [&](std::size_t a, std::size_t b) { return key(a) < key(b); });
    if (!cells_differ(table, in, {*least, *most}, by, level_for(known.size()) / looks)) continue;
    // If two rows differ, at most all but one are equal (Shaffer, 1986).
    const double level = level_for(known.size() - 1) / looks;
    const auto are_alike = [&](std::size_t a, std::size_t b) {
      return !cells_differ(table, in, {a, b}, By::never, level) &&
             !cells_differ(table, in, {a, b}, By::value, level);
    };
    for (std::size_t i = 0; i < rows.size(); ++i)
      if (badness(in, rows[i], by))
        places[i] = are_alike(rows[i], *least) ? 1 : are_alike(rows[i], *most) ? -1 : 0;
    break;
  }
  return places;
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
