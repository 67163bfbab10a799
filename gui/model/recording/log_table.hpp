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
  std::string content{};
  bool is_committed = false;
};

struct LogRow {
  /// The number of entries before the cells, and whether all of them are committed.
  std::int64_t folded = 0;
  bool is_fold_committed = true;
  /// Whether the rows of its side begin with the folded entries.
  bool has_fold = false;
  std::vector<LogCell> cells{};
  /// The further cells of the longest log of its side.
  std::size_t missing = 0;
};

struct LogTable {
  static constexpr std::size_t kMostLogs = 9;
  /// By node. The cells of the nodes that reach each other align. Empty if the run shows no logs.
  std::vector<std::optional<LogRow>> rows;

  bool has(NodeId node) const { return node.index() < rows.size() && rows[node.index()]; }
};

/// Reads the log views of the shown layers that have a number, a word, and one mark for the whole log. A
/// crashed node keeps its last state.
LogTable log_table(const Simulation& simulation);

}  // namespace netsplit::gui
