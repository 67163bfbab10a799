#include "sim/batch/run_lengths.hpp"

#include <algorithm>

#include "sim/batch/stored_runs.hpp"

namespace netsplit::batch {
namespace {

/// In seconds, by row of the table.
std::vector<double> mean_lengths(const std::vector<RunFacts>& runs, const Prepared& prepared) {
  std::vector<double> sums(prepared.configurations_each()), counts(sums.size());
  for (const RunFacts& run : runs) {
    const std::size_t row = run.id / prepared.plan.seeds.count() % sums.size();
    sums[row] += std::chrono::duration<double>(run.ended - kStart).count();
    ++counts[row];
  }
  for (std::size_t row = 0; row < sums.size(); ++row) sums[row] /= std::max(counts[row], 1.0);
  return sums;
}

bool is_running_cost(const Column& column, const Prepared& prepared) {
  if (column.kind != Column::Kind::measure || column.unit == Unit::none) return false;
  const MeasureEntry& entry = prepared.measures[prepared.measure_by_name.at(column.of)];
  return entry.meaning.is(MeasureKind::amount) && harm_of(entry) == Harm::none;
}

/// The names of the states that keep the column growing while they hold.
std::vector<std::string> states_behind(const Column& column, const Prepared& prepared) {
  if (column.meaning.is(MeasureKind::state_time)) return {column.meaning.subject};
  std::vector<std::string> stalls;
  for (const MeasureEntry& entry : prepared.measures)
    if (entry.meaning.is_outage() && entry.meaning.is(MeasureKind::state) &&
        (column.kind == Column::Kind::failed || column.meaning.role == entry.meaning.role))
      stalls.push_back(entry.name);
  return stalls;
}

}  // namespace

void level_lengths(const Prepared& prepared, const Store& store, Table& table) {
  std::vector<RunFacts> runs = store.runs();
  std::erase_if(runs, [&](const RunFacts& run) {
    return !tells(run.ending) || prepared.configuration_of(run.id).scenario != table.scenario;
  });
  const std::vector<double> lengths = mean_lengths(runs, prepared);
  const double longest = std::ranges::max(lengths);
  if (std::ranges::min(lengths) == longest) return;
  StoredRuns stored(prepared, store);
  for (std::size_t c = 0; c < table.columns.size(); ++c) {
    const Column& column = table.columns[c];
    const std::vector<std::string> states = states_behind(column, prepared);
    std::vector<double> lasting(lengths.size());
    for (const RunFacts& run : runs)
      if (std::ranges::any_of(states,
                              [&](const std::string& state) { return stored.value(run.id, state) > 0; }))
        ++lasting[run.id / prepared.plan.seeds.count() % lasting.size()];
    for (std::size_t r = 0; r < lengths.size(); ++r) {
      TableCell& cell = table.rows[r].cells[c];
      if (!cell.estimate || lengths[r] == 0) continue;
      const double mean = cell.estimate->mean;
      const double further = (longest - lengths[r]) * lasting[r] / static_cast<double>(cell.runs);
      if (column.kind == Column::Kind::failed) cell.levelled = mean * lengths[r] + further;
      else if (!states.empty() && !column.is_flag) cell.levelled = mean + further;
      else if (is_running_cost(column, prepared)) cell.levelled = mean / lengths[r];
    }
  }
}

}  // namespace netsplit::batch
