#include "gui/model/recording/log_table.hpp"

#include <algorithm>
#include <map>

#include "gui/model/badges/state_badge.hpp"

namespace netsplit::gui {
namespace {

enum LogField : std::uint8_t { kLogPosition, kLogTerm, kLogContent, kLogFields };

bool has_cells(const ViewInfo& view) {
  return view.kind == ViewKind::log && view.columns.size() == kLogFields &&
         view.columns[kLogTerm].type == ValueType::number &&
         view.columns[kLogContent].type == ValueType::word;
}

std::int64_t committed_in(const ViewRows& log) { return log.reaches().front().position; }
std::int64_t last_entry_of(const ViewRows& log) {
  return log.rows().empty() ? committed_in(log) : log.rows().back()[kLogPosition].number;
}

std::map<NodeId, ViewRows> read_replicated_logs(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  std::map<NodeId, ViewRows> logs;
  for (std::size_t l = 0; l < blueprint.protocols.size(); ++l) {
    const LayerId layer{static_cast<std::uint16_t>(l)};
    const auto& views = blueprint.protocols[l]->views;
    const auto view = std::ranges::find_if(views, has_cells);
    if (view == views.end() || !is_subject(layer, blueprint)) continue;
    const LayerWiring& wiring = blueprint.wiring->layers[l];
    if (is_background(wiring.group, blueprint)) continue;
    const std::uint32_t count = blueprint.scenario.groups[wiring.group.index()].count;
    if (logs.size() + count > LogTable::kMostLogs) return {};
    for (std::uint32_t n = 0; n < count; ++n) {
      const NodeId node{wiring.first.value + n};
      if (simulation.nodes().status(node) == NodeStatus::absent ||
          wiring.height >= simulation.nodes().stopped_from(node))
        continue;
      ViewRows log(view->columns);
      view->read(simulation.stacks().population(layer).observed(n), log);
      if (log.reaches().size() == 1 && log.reaches().front().node == kNobody)
        logs.emplace(node, std::move(log));
    }
  }
  return logs;
}

LogCell log_cell(const ViewRows& log, std::int64_t position) {
  LogCell cell{.is_committed = position <= committed_in(log)};
  for (const ViewRows::Row& row : log.rows())
    if (row[kLogPosition].number == position)
      cell = {row[kLogTerm].number, row[kLogContent].word, cell.is_committed};
  return cell;
}

}  // namespace

LogTable log_table(const Simulation& simulation) {
  const std::map<NodeId, ViewRows> logs = read_replicated_logs(simulation);
  if (logs.empty()) return {};
  LogTable table;
  table.rows.resize(simulation.blueprint().scenario.node_count());
  for (const auto& [node, log] : logs) {
    const std::int64_t own = last_entry_of(log);
    std::int64_t longest = own;
    for (const auto& [other, its_log] : logs)
      if (other != node && simulation.reaches(other, node))
        longest = std::max(longest, last_entry_of(its_log));
    const std::int64_t before = std::max<std::int64_t>(0, longest - std::int64_t{Badge::kMostEntries});
    LogRow row{std::min(own, before), std::min(own, before) <= committed_in(log), before > 0};
    for (std::int64_t position = before + 1; position <= own; ++position)
      row.cells.push_back(log_cell(log, position));
    row.missing = static_cast<std::size_t>(longest - std::max(own, before));
    table.rows[node.index()] = std::move(row);
  }
  return table;
}

}  // namespace netsplit::gui
