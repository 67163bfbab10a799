#pragma once
// The replicated logs of all nodes, in columns that align.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit::gui {

struct LogCell {
  /// Nothing if the node no longer lists these entries, as after a snapshot.
  std::optional<std::int64_t> term{};
  /// Only for a column of one entry.
  std::string content{};
  bool is_committed = false;
};

struct LogTable {
  static constexpr std::size_t kMostColumns = 8, kMostLogs = 9;
  /// A stretch of entries that is alike on each node.
  struct Column {
    std::int64_t first = 0, last = 0;
  };
  /// The last ones.
  std::vector<Column> columns;
  /// By node: a cell for each column, up to the end of its log. Empty if the run shows no logs.
  std::vector<std::optional<std::vector<LogCell>>> rows;

  bool has(NodeId node) const { return node.index() < rows.size() && rows[node.index()]; }
};

/// Reads the log views of the shown layers that have a number, a word, and one mark for the whole log. A
/// crashed node keeps its last state.
LogTable log_table(const Simulation& simulation);

}  // namespace netsplit::gui
