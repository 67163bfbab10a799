#pragma once
// Finds the comparison with which an expectation failed.

#include <cstddef>
#include <cstdint>
#include <optional>

#include "sim/run/simulation.hpp"
#include "sim/story/cause_graph.hpp"

namespace netsplit::causes {

/// A number that is too high or too low.
struct Shortfall {
  /// For a share, its part.
  const Operand* operand = nullptr;
  /// The other side, if it is no constant.
  const Operand* other = nullptr;
  bool is_too_high = true;
  /// Both are 0 for a share.
  std::int64_t value = 0, limit = 0;
  bool is_equality = false;
  /// For a field: the nodes at which the comparison failed.
  NodeSet nodes{};
};

/// The first one of a failed expectation. Returns nothing if only flags, sets or words decided it.
std::optional<Shortfall> shortfall_of(const Simulation& simulation, const Graph& graph,
                                      std::size_t expectation);

/// The field that an operand reads at that node. Has no layer if it reads none.
FieldRef field_of(const Operand& operand, NodeId node);

}  // namespace netsplit::causes
