#include "sim/batch/overview.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <set>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kShortFailed{"requests not ok", "peticiones sin éxito"};
constexpr Text kShortLeft{"nodes left", "nodos vivos"};
constexpr Text kShortLeftOf{"nodes left of {}", "nodos vivos de {}"};
constexpr Text kShortAsStated{"runs as expected", "ejecuciones según lo previsto"};
constexpr Text kShortTook{"time until {}", "tiempo hasta cumplir la expectativa {}"};
constexpr Text kShortLost{"confirmed writes lost", "escrituras perdidas"};
constexpr Text kShortBadEnd{"bad end", "mal final"};
constexpr Text kShortNever{"never", "nunca"};
constexpr Text kShortAlways{"always", "siempre"};
constexpr Text kShortWaits{"operator", "operador"};
constexpr Text kShortWarning{"warning", "aviso"};
constexpr Text kShortSoFar{"{} so far", "aún {}"};
constexpr Text kLegendAgainst{"! marks a worse result.", "! señala un resultado peor."};
constexpr Text kLegendEnds{"Bad end: a run ended in the state {}.",
                           "Mal final: una ejecución acabó en el estado {}."};
constexpr Text kLegendState{"“{}”", "«{}»"};
constexpr Text kLegendOr{" or ", " o "};
constexpr Text kShortInSome{"{0} in {1}/{2}", "{0} en {1}/{2}"};
constexpr Text kLegendBest{"* marks a better one.", "* señala uno mejor."};

constexpr std::size_t kMostColumns = 7, kLeastValueColumns = 2;

const MeasureEntry* entry_of(const Column& column, const Prepared& prepared) {
  const auto known = prepared.measure_by_name.find(column.of);
  const bool is_measure = column.kind == Column::Kind::measure && known != prepared.measure_by_name.end();
  return is_measure ? &prepared.measures[known->second] : nullptr;
}

/// Returns the share of runs that is a quarter of the way from the best to the worst cell of a column of
/// flags.
double good_share(const std::vector<TableCell>& cells, Better better) {
  double least = 1, most = 0;
  for (const TableCell& cell : cells)
    if (cell.estimate) {
      least = std::min(least, cell.estimate->mean);
      most = std::max(most, cell.estimate->mean);
    }
  return better == Better::more ? (least + 3 * most) / 4 : (3 * least + most) / 4;
}

/// With few seeds, a cell can be alike to the best one and still be far from it.
bool is_near_best(const TableCell& cell, const Column& column, double good) {
  if (!column.is_flag || !cell.estimate) return true;
  return (cell.estimate->mean >= good) == (column.better == Better::more);
}

/// Names the most frequent bad state of each row. Empty if no run ended badly.
std::string bad_ends_legend(const Table& table, const Prepared& prepared, Language language) {
  std::set<std::uint32_t> states;
  for (const TableRow& row : table.rows)
    if (!row.caution.ends.empty()) states.insert(row.caution.ends.front().measure);
  std::string names;
  for (const std::uint32_t m : states)
    names.append(names.empty() ? "" : kLegendOr.in(language))
        .append(format(language, kLegendState, plain_name(prepared.measures[m])));
  return names.empty() ? "" : format(language, kLegendEnds, names);
}

/// One column of the short table, by row of the table.
struct ShortColumn {
  std::string heading;
  std::vector<std::string> cells;
  std::string signs;
  /// It shows an expectation, so it stays even if the table gets too wide.
  bool is_required = false;
};

/// A difference can be certain and still vanish in the rounding. Equal cells then get no opposite signs.
void drop_signs_of_equal_cells(ShortColumn& column) {
  std::map<std::string, std::set<char>> signs;
  for (std::size_t r = 0; r < column.cells.size(); ++r) signs[column.cells[r]].insert(column.signs[r]);
  for (std::size_t r = 0; r < column.cells.size(); ++r)
    if (const std::set<char>& own = signs[column.cells[r]]; own.contains('*') && own.contains('!'))
      column.signs[r] = ' ';
}

class Shortening {
 public:
  Shortening(const Table& table, const Prepared& prepared, Language language)
      : table_(table), prepared_(prepared), language_(language) {
    for (const Rows& group : groups_of(table)) {
      Rows order = standings_of({&table, 1}, group).order;
      std::stable_partition(order.begin(), order.end(),
                            [&](std::size_t r) { return table.rows[r].mark == Mark::best; });
      order_.append_range(order);
    }
  }

  Grid of_own_columns() const {
    std::vector<ShortColumn> columns;
    for (const RankedColumn& in : table_.ranked) {
      columns.push_back(column_of(in.column, in.cells));
      // These cells have no unit.
      if (in.column.meaning.is(MeasureKind::state_time))
        columns.back().heading = in.column.heading.in(language_);
      for (std::size_t r = 0; r < in.cells.size(); ++r)
        columns.back().cells[r] = cell_text(in.cells[r], in.column, language_);
    }
    // Harm decides first, so it is shown even if nobody asked for it.
    for (const std::uint32_t measure : main_harms({&table_, 1}, order_, prepared_))
      for (const Beside& of : table_.beside)
        if (of.column.key == prepared_.measures[measure].name)
          columns.push_back(column_of(of.column, of.cells));
    Grid grid = grid_with(columns);
    fit_headings(grid);
    return grid;
  }

  Grid unranked() const {
    Grid grid;
    grid.labels = table_.label_names.size();
    for (const UserText& name : table_.label_names) grid.headings.push_back(name.in(language_));
    for (const TableRow& row : table_.rows) grid.cells.push_back(row.labels);
    grid.marks.resize(table_.rows.size());
    for (const RankedColumn& in : table_.ranked) {
      grid.headings.push_back(in.column.heading.in(language_));
      for (std::size_t r = 0; r < in.cells.size(); ++r)
        grid.cells[r].push_back(short_cell(in.cells[r], in.column, language_));
    }
    fit_headings(grid);
    return grid;
  }

  Grid of_chosen_columns() const {
    std::vector<ShortColumn> columns = chosen();
    const std::size_t labels = std::min(table_.label_names.size(), kMostColumns - kLeastValueColumns);
    while (columns.size() + labels > kMostColumns && !columns.back().is_required) columns.pop_back();
    for (;; columns.pop_back()) {
      Grid grid = grid_with(columns);
      if (fit_headings(grid) || columns.size() <= kLeastValueColumns || columns.back().is_required)
        return grid;
    }
  }

 private:
  /// Gives the headings as much room as the page has. Returns whether the grid fits.
  bool fit_headings(Grid& grid) const {
    for (const auto& [width, pads] : {std::pair{32U, true}, {12U, true}, {8U, true}, {8U, false}}) {
      grid.heading_width = width;
      grid.pads_headings = pads;
      if (!fits_width(grid, language_, kPageWidth)) continue;
      const bool has_whole_labels =
          to_text(grid, false, language_, kPageWidth) == to_text(grid, false, language_, 2 * kPageWidth);
      if (has_whole_labels) return true;
    }
    return fits_width(grid, language_, kPageWidth);
  }

  /// Returns the numbers that the rules read: harm, bad ends, expectations and the other columns.
  std::vector<ShortColumn> chosen() const {
    std::vector<ShortColumn> columns;
    for (const std::uint32_t measure : main_harms({&table_, 1}, order_, prepared_)) {
      const auto add = [&](const auto& all) {
        for (const auto& of : all)
          if (of.column.key == prepared_.measures[measure].name) {
            columns.push_back(column_of(of.column, of.cells));
            return true;
          }
        return false;
      };
      if (!add(table_.ranked)) add(table_.beside);
    }
    const bool has_bad_ends = std::any_of(table_.rows.begin(), table_.rows.end(), [](const TableRow& row) {
      return row.caution.is_left_to_operator || !row.caution.ends.empty();
    });
    if (has_bad_ends) columns.push_back(bad_ends());
    bool has_expectations = false;
    for (const RankedColumn& in : table_.ranked)
      if (in.column.kind == Column::Kind::held && !is_about_harm(in.column)) {
        columns.push_back(column_of(in.column, in.cells));
        columns.back().is_required = has_expectations = true;
      }
    std::vector<const RankedColumn*> rest, alike;
    for (const RankedColumn& in : table_.ranked) {
      const MeasureEntry* const entry = entry_of(in.column, prepared_);
      const bool is_told =
          in.column.kind == Column::Kind::held ||
          (entry != nullptr && (harm_of(*entry) != Harm::none || (has_bad_ends && in.column.is_flag)));
      const bool is_of_one_operation =
          in.column.meaning.kind == MeasureKind::latency && !in.column.meaning.operation.empty();
      const bool is_for_details = is_of_one_operation || repeats_label(in) ||
                                  (in.column.kind == Column::Kind::as_stated &&
                                   (has_expectations || in.column.better == Better::neutral));
      if (!is_told && !is_for_details)
        (rows_differ(in) || (in.column.meaning.main && in.cells.front().never > 0) ||
                 in.column.key == kFalseSuspicions
             ? rest
             : alike)
            .push_back(&in);
    }
    std::stable_partition(rest.begin(), rest.end(),
                          [](const RankedColumn* in) { return in->column.counts_failures(); });
    for (const RankedColumn* in : rest.empty() && !has_expectations ? alike : rest)
      columns.push_back(column_of(in->column, in->cells));
    return columns;
  }

  /// Whether the column only counts the nodes that a label sets.
  bool repeats_label(const RankedColumn& in) const {
    for (std::size_t l = 0; l < table_.label_names.size() && in.column.meaning.counts_nodes(); ++l) {
      const auto is_label = [&](std::size_t r) {
        const auto count = number_of(table_.rows[r].labels[l]);
        return count && in.cells[r].estimate && in.cells[r].estimate->mean == count->number;
      };
      if (std::ranges::all_of(order_, is_label)) return true;
    }
    return false;
  }

  /// Whether an expectation only forbids a violation. The columns of harm then show its result.
  bool is_about_harm(const Column& held) const {
    const auto& expectations = prepared_.configurations[table_.rows.front().configuration].expectations;
    if (held.number > expectations.size()) return false;
    const ExpectationEntry& expectation = expectations[held.number - 1];
    const auto state = prepared_.measure_by_name.find(expectation.claim + ".seconds");
    return expectation.mode == "never" && state != prepared_.measure_by_name.end() &&
           is_doubling(prepared_.measures[state->second]);
  }

  ShortColumn column_of(const Column& column, const std::vector<TableCell>& cells) const {
    ShortColumn made{short_heading(column, table_, prepared_).in(language_), {}, {}};
    const MeasureEntry* const entry = entry_of(column, prepared_);
    const Harm harm = entry == nullptr || column.is_flag ? Harm::none : harm_of(*entry);
    const double good = good_share(cells, column.better);
    for (std::size_t r = 0; r < cells.size(); ++r) {
      const TableCell& cell = cells[r];
      std::string text = short_cell(cell, column, language_);
      char sign = cell.is_best && is_near_best(cell, column, good) ? '*' : cell.is_worst ? '!' : ' ';
      if (harm != Harm::none) sign = cell.estimate && cell.estimate->most != 0 ? '!' : ' ';
      if (harm != Harm::none && is_doubling(*entry) && cell.estimate && sign == ' ')
        text = kShortNever.in(language_);
      // The mean of all runs would make a rare, long violation look short.
      if (harm == Harm::violation && cell.not_zero > 0 && cell.not_zero < cell.runs) {
        TableCell affected = cell;
        affected.estimate->mean *= static_cast<double>(cell.runs) / static_cast<double>(cell.not_zero);
        text = format(language_, kShortInSome, short_cell(affected, column, language_), cell.not_zero,
                      cell.runs);
      }
      if (harm == Harm::lost_data && column.meaning.role != MetricRole::missing_writes &&
          lasting_violation(table_.rows[r], prepared_) != nullptr) {
        text = format(language_, kShortSoFar, text);
        sign = '!';
      }
      made.cells.push_back(std::move(text));
      made.signs += sign;
    }
    if (harm == Harm::none) drop_signs_of_equal_cells(made);
    return made;
  }

  ShortColumn bad_ends() const {
    ShortColumn made{std::string(kShortBadEnd.in(language_)), {}, {}};
    for (const TableRow& row : table_.rows) {
      const std::size_t bad = row.caution.bad_ends(), runs = row.caution.runs;
      const Text& word = row.caution.is_left_to_operator ? kShortWaits
                         : bad == 0                      ? kShortNever
                                                         : kShortAlways;
      if (runs == 0) made.cells.emplace_back("-");
      else if (row.caution.is_left_to_operator || bad == 0 || bad == runs)
        made.cells.emplace_back(word.in(language_));
      else made.cells.push_back(fmt::format("{}/{}", bad, runs));
      made.signs += bad > 0 || row.caution.is_left_to_operator ? '!' : ' ';
    }
    return made;
  }

  Grid grid_with(const std::vector<ShortColumn>& columns) const {
    Grid grid;
    grid.labels = table_.label_names.size();
    for (const UserText& name : table_.label_names) grid.headings.push_back(name.in(language_));
    for (const ShortColumn& column : columns) grid.headings.push_back(column.heading);
    for (const std::size_t r : order_) {
      grid.cells.push_back(table_.rows[r].labels);
      grid.signs.emplace_back(grid.labels, ' ');
      const bool shows_warning = table_.rows[r].caution.is_warned && table_.rows[r].mark == Mark::none;
      grid.marks.push_back(shows_warning ? std::string(kShortWarning.in(language_))
                                         : mark_text(table_.rows[r].mark, language_));
      for (const ShortColumn& column : columns) {
        grid.cells.back().push_back(column.cells[r]);
        grid.signs.back() += column.signs[r];
      }
    }
    return grid;
  }

  const Table& table_;
  const Prepared& prepared_;
  Language language_;
  Rows order_;
};

}  // namespace

std::vector<std::uint32_t> main_harms(std::span<const Table> tables, const Rows& rows,
                                      const Prepared& prepared) {
  std::vector<std::uint32_t> violations, losses;
  std::vector<const TableRow*> open;
  for (const Table& table : tables)
    for (const std::size_t r : rows) {
      open.push_back(&table.rows[r]);
      for (const std::uint32_t m : table.rows[r].caution.harms)
        if (!is_harm(prepared.measures[m]) && !std::ranges::contains(losses, m)) losses.push_back(m);
    }
  for (;;) {
    std::map<std::uint32_t, std::size_t> counts;
    for (const TableRow* row : open)
      for (const std::uint32_t m : row->caution.harms)
        if (is_harm(prepared.measures[m])) ++counts[m];
    if (counts.empty()) break;
    const std::uint32_t widest =
        std::max_element(counts.begin(), counts.end(), [](const auto& a, const auto& b) {
          return a.second < b.second;
        })->first;
    violations.push_back(widest);
    std::erase_if(open, [&](const TableRow* row) { return row->caution.has_harm(widest); });
  }
  // The missing writes include the lost ones.
  const auto role_of = [&](std::uint32_t m) { return prepared.measures[m].meaning.role; };
  if (std::ranges::contains(losses, MetricRole::missing_writes, role_of))
    std::erase_if(losses, [&](std::uint32_t m) { return role_of(m) == MetricRole::lost_writes; });
  violations.append_range(losses);
  return violations;
}

const MeasureEntry* lasting_violation(const TableRow& row, const Prepared& prepared) {
  for (const BadEnd& end : row.caution.ends)
    if (harm_of(prepared.measures[end.measure]) == Harm::violation) return &prepared.measures[end.measure];
  return nullptr;
}

bool rows_differ(const RankedColumn& in) {
  const TableCell *least = nullptr, *most = nullptr;
  bool any_never = false;
  for (const TableCell& cell : in.cells) {
    if (cell.is_best) return true;
    any_never = any_never || (cell.runs > 0 && cell.never == cell.runs);
    if (!cell.estimate) continue;
    if (least == nullptr || cell.estimate->mean < least->estimate->mean) least = &cell;
    if (most == nullptr || cell.estimate->mean > most->estimate->mean) most = &cell;
  }
  return least != nullptr && (any_never || are_apart(*least->estimate, *most->estimate, in.cells.size()));
}

const RankedColumn* nodes_left(const Table& table) {
  const auto is_of_nodes = [](const RankedColumn& in) { return in.column.meaning.counts_nodes(); };
  if (std::count_if(table.ranked.begin(), table.ranked.end(), is_of_nodes) != 1) return nullptr;
  return &*std::find_if(table.ranked.begin(), table.ranked.end(), is_of_nodes);
}

UserText short_heading(const Column& column, const Table& table, const Prepared& prepared) {
  const auto is_failed = [](const RankedColumn& in) { return in.column.kind == Column::Kind::failed; };
  if (column.kind == Column::Kind::as_stated) return say(kShortAsStated);
  if (column.kind == Column::Kind::failed &&
      std::count_if(table.ranked.begin(), table.ranked.end(), is_failed) == 1)
    return say(kShortFailed);
  if (const RankedColumn* left = nodes_left(table); left != nullptr && left->column.key == column.key)
    return column.key == "up(member)" || column.key == "up(role member)"
               ? say(kShortLeft)
               : say(kShortLeftOf, column.key.substr(3, column.key.size() - 4));
  if (column.meaning.role == MetricRole::lost_writes) return say(kShortLost);
  const auto& expectations = prepared.configurations[table.rows.front().configuration].expectations;
  if (column.kind == Column::Kind::took && column.number <= expectations.size())
    return say(kShortTook, UserText{name_or_number(expectations[column.number - 1], column.number),
                                    fmt::to_string(column.number)});
  const MeasureEntry* const entry = entry_of(column, prepared);
  return entry != nullptr && entry->meaning.is(MeasureKind::state_time) ? plain_name(*entry) : column.heading;
}

std::string short_cell(const TableCell& cell, const Column& column, Language language) {
  if (column.is_flag || !cell.estimate) return cell_text(cell, column, language);
  const double mean = cell.estimate->mean;
  std::string text;
  if (column.unit == Unit::proportion) text = percent_text(mean, language);
  else if (column.unit == Unit::duration && mean != 0 && std::fabs(mean) < 0.1)
    text = number_text(mean * 1e3, 3, language) + " ms";
  else if (column.unit == Unit::duration) text = number_text(mean, 3, language) + " s";
  else if (std::fabs(mean) < 10) text = number_text(mean, 2, language);
  else text = count_text(std::llround(mean));
  if (column.unit == Unit::money) text += " USD";
  if (column.unit == Unit::bytes) text += " B";
  const std::string left_out = left_out_text(cell, column, language);
  return left_out.empty() ? text : text + ", " + left_out;
}

Overview unranked_overview(const Table& table, const Prepared& prepared, Language language) {
  return {Shortening(table, prepared, language).unranked(), {}};
}

Overview overview_of(const Table& table, const Prepared& prepared, Language language, bool keeps_columns) {
  const Shortening shortening(table, prepared, language);
  Overview overview{keeps_columns ? shortening.of_own_columns() : shortening.of_chosen_columns(), {}};
  overview.grid.keeps_labels_apart = true;
  const std::string signs =
      std::accumulate(overview.grid.signs.begin(), overview.grid.signs.end(), std::string());
  if (signs.contains('!')) overview.legend = kLegendAgainst.in(language);
  if (signs.contains('*'))
    overview.legend.append(overview.legend.empty() ? "" : " ").append(kLegendBest.in(language));
  if (const std::string ends = bad_ends_legend(table, prepared, language); !ends.empty() && !keeps_columns)
    overview.legend.append(" ").append(ends);
  return overview;
}

}  // namespace netsplit::batch
