#include "gui/model/recording/log_table.hpp"

#include <algorithm>
#include <map>
#include <set>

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

std::vector<LogTable::Column> log_columns(const std::map<NodeId, ViewRows>& logs) {
  constexpr auto kMost = static_cast<std::int64_t>(LogTable::kMostColumns);
  std::set<std::int64_t> ends{0};
  for (const auto& [node, log] : logs) {
    ends.insert({committed_in(log), last_entry_of(log)});
    const std::vector<ViewRows::Row>& rows = log.rows();
    for (std::size_t i = 0; i < rows.size(); ++i)
      if (i == 0 || rows[i][kLogTerm].number != rows[i - 1][kLogTerm].number)
        ends.insert(rows[i][kLogPosition].number - 1);
  }
  if (const std::int64_t longest = *ends.rbegin(); longest <= kMost)
    for (std::int64_t entry = 1; entry < longest; ++entry) ends.insert(entry);
  while (std::ssize(ends) > kMost + 1) ends.erase(ends.begin());
  std::vector<LogTable::Column> columns;
  for (auto end = std::next(ends.begin()); end != ends.end(); ++end)
    columns.push_back({*std::prev(end) + 1, *end});
  return columns;
}

}  // namespace

LogTable log_table(const Simulation& simulation) {
  const std::map<NodeId, ViewRows> logs = read_replicated_logs(simulation);
  if (logs.empty()) return {};
  LogTable table{log_columns(logs), {}};
  table.rows.resize(simulation.blueprint().scenario.node_count());
  for (const auto& [node, log] : logs) {
    std::vector<LogCell>& cells = table.rows[node.index()].emplace();
    for (const LogTable::Column& column : table.columns) {
      if (column.last > last_entry_of(log)) break;
      cells.push_back({.is_committed = column.last <= committed_in(log)});
      const auto row = std::ranges::find_if(
          log.rows(), [&](const ViewRows::Row& one) { return one[kLogPosition].number == column.last; });
      if (row == log.rows().end()) continue;
      cells.back().term = (*row)[kLogTerm].number;
      if (column.first == column.last) cells.back().content = (*row)[kLogContent].word;
    }
  }
  return table;
}

}  // namespace netsplit::gui
