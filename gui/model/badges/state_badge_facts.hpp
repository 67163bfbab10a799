#pragma once
// Lines of a badge that no protocol can declare, because only the simulation knows them.

#include <optional>
#include <vector>

#include "gui/model/badges/state_badge.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

/// Returns these lines by NodeId, each only if the scenario uses the feature:
/// - the version of the node's format, if the scenario names formats;
/// - whether the node has its new setting, if nodes get one setting at different times;
/// - the address that the node uses for the first node that moves;
/// - the node's zone and the price of the traffic that has left the zone, if the scenario has prices.
/// O(nodes × steps).
std::vector<std::vector<BadgeLine>> node_facts(const Simulation& simulation);

/// The cores of a node with a size. Nothing if every size of the price list has one core.
std::optional<BadgeLine> cores_line(const Simulation& simulation, NodeId node);

}  // namespace netsplit::gui
