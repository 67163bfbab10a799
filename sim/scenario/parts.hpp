#pragma once
// The parts of a file, in the order in which they are read: each fills its part of the scenario and
// reports what is wrong with it.

#include "sim/scenario/reading.hpp"

namespace netsplit {

/// Groups, names, stacks. Fills scenario.groups, scenario.node_names and reading.names.
void read_groups(Reading& reading, const Spot& nodes);
/// `layers` counts the entries of all stacks.
void read_stack(Reading& reading, Group& group, const Spot& stack, std::size_t& layers);
/// Providers of services, ports served twice, protocols twice. `stack` is where the group's stack stands.
void check_stack(Reading& reading, const Spot& stack, const Group& group);
/// Reads what an object says of links, by the keys that it has.
LinkChange read_link_change(Reading& reading, const ObjectReader& object);
/// Requires that the nodes are known. Fills scenario.network.topology.
void read_topology(Reading& reading, const Spot& spot);
/// Requires that the nodes are known. Reads the file that `spot` names: its links, and what they are like.
std::optional<TopologyKind> read_graphml_topology(Reading& reading, const Spot& spot);
/// Reads what a node speaks and understands: `2`, or `{"speaks": 2, "reads": [1]}`.
std::optional<Format> read_format(Reading& reading, const Spot& spot);
/// Reads what the network says of formats and of those who translate them.
void read_wire(Reading& reading, const ObjectReader& network);
/// Requires that the groups are known. Fills scenario.network.zones.
void read_zones(Reading& reading, const Spot& spot);
void read_network(Reading& reading, const Spot& network);
/// Reads what messages cost the processors of a group.
void read_cpu(Reading& reading, const Spot& spot, Group& group);
/// Requires that groups and network are known. Fills scenario.cost.
void read_cost(Reading& reading, const Spot& cost);
/// Reads a price list: the name of a published one, or an object of sizes.
std::vector<NodeSize> read_price_list(Reading& reading, const Spot& spot);
/// Requires that the cost is read. Returns the position of the named size in the price list.
std::optional<std::size_t> read_size(Reading& reading, const Spot& spot);
/// Requires that groups and cost are read. Fills the size and the scalability of each group.
void read_group_sizes(Reading& reading, const Spot& nodes);
/// Reads the price of an hour; 0 after an error.
Money read_hourly_price(Reading& reading, const Spot& spot);
/// Names of steps: "cut, crash", or a list.
std::vector<FaultId> read_faults(Reading& reading, const Spot& spot);
void read_timeline(Reading& reading, const Spot& timeline);
/// Finds mistakes that steps make together: heal before split, restart of a node that is up, moments that
/// never come.
void check_timeline(Reading& reading, const Spot& timeline);
void read_expectations(Reading& reading, const Spot& expectations);
/// Appends the invariants of the scenario's protocols. An expectation of the file replaces the one of its
/// name.
void add_invariants(Scenario& scenario);
/// Requires that the variants are read. Marks the invariants that this variant is meant to break.
void mark_failing_invariants(Scenario& scenario, const std::string& variant);
void read_sample(Reading& reading, const Spot& sample);
/// Requires that groups are known. Fills scenario.bookmarks. Their times and the claims of their questions
/// are checked only where the scenario is `as_written`: settings from outside may have made it too short or
/// too small for them, and a run does not need them.
void read_bookmarks(Reading& reading, const Spot& bookmarks, bool as_written);
/// The tables of one bookmark. Where the scenario is not `as_written`, what nobody has any more is left out.
std::vector<TableSpec> read_tables(Reading& reading, const Spot& tables, bool as_written);
void read_variants(Reading& reading, const Spot& variants);
/// Requires that the variants are read. Fills scenario.comparison.
/// `written` is the file before any setting. A constraint may name an expectation that a setting has
/// replaced.
void read_comparison(Reading& reading, const Spot& spot, const Json& written);

/// Every mark that the scenario's stacks can make, sorted: "promote" and "primary-backup.promote".
std::vector<std::string> marks_of(const Scenario& scenario);

}  // namespace netsplit
