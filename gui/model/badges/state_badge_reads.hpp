#pragma once
// Lines of a badge that count the node's bad reads. No node can notice these: only the history of all clients
// shows them.

#include <vector>

#include "gui/model/badges/state_badge.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

class BadReads {
 public:
  BadReads() = default;
  /// Finds the stale reads, and those that break a guarantee which an expectation names. Requires a finished
  /// run. O(n log n) for n operations.
  explicit BadReads(const Simulation& simulation);

  /// Adds the reads that have ended by `now` to the badges of their clients. A node without a badge gets
  /// none.
  void add_to(std::vector<StateBadge>& badges, const Blueprint& blueprint, SimTime now) const;

 private:
  struct Guarantee {
    Text label;
    /// Its checker finds only the first bad read, so there is no count.
    bool is_flag = false;
    bool is_staleness = false;
    /// By NodeId: when the node's bad reads ended, ascending.
    std::vector<std::vector<SimTime>> ends;
    /// By group: whether one of its nodes has a bad read.
    std::vector<bool> concerns;
  };
  std::vector<Guarantee> broken_;
};

}  // namespace netsplit::gui
