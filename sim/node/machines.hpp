#pragma once
// The sizes of nodes during a run: how fast each node works, and what the nodes that are up cost.

#include <cstdint>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/base/units.hpp"

namespace netsplit {

/// How well a program uses several cores: the parameters of the universal scalability law (Gunther, Guerrilla
/// Capacity Planning, 2007). With a crosstalk of 0 it is Amdahl's law.
struct Scalability {
  /// Share of the work that runs on one core (sigma).
  Probability serial{0};
  /// Share of the work that each ordered pair of cores adds to exchange state (kappa).
  Probability crosstalk{0};
};

/// A value. A node without a size has one core and no price of its own.
class Machines {
 public:
  struct Machine {
    /// 0: the node has no size.
    std::uint32_t cores = 0;
    Money an_hour{};
    Scalability scalability{};
  };

  /// Whether any node has a size.
  bool any() const { return !by_node_.empty(); }
  /// Gives the node a size, or another one. Requires that it is not counted as up.
  void equip(NodeId node, const Machine& machine);
  /// Counts the node as up, or no longer. Requires that this is a change.
  void set_up(NodeId node, bool is_up);

  /// The time that work takes at this node if it takes `on_one_core` on one core.
  Duration scaled(NodeId node, Duration on_one_core) const;
  /// The nodes with a size that are up, and what they cost together.
  std::uint32_t up() const { return up_; }
  Money an_hour() const { return an_hour_; }

 private:
  const Machine* find(NodeId node) const;

  std::vector<Machine> by_node_;
  std::uint32_t up_ = 0;
  Money an_hour_{};
};

}  // namespace netsplit
