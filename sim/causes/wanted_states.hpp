#pragma once
// The states that a failed expectation has missed, as its claim declares them.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/story/story.hpp"

namespace netsplit::causes {

/// A field that the claim needs otherwise than it was.
struct WantedState {
  enum class Change : std::uint8_t {
    more,    ///< a flag on, a higher number, a further member
    less,    ///< the opposite
    either,  ///< a certain value
  };
  std::string name;
  Change change = Change::more;
  /// The nodes that lack it, and that run at WantedStates::until. Not empty.
  NodeSet nodes{};
  /// For a set: the members that the claim names.
  NodeSet members{};
};

struct WantedStates {
  std::vector<WantedState> all{};
  /// The claim would hold if one of the nodes had its state.
  bool is_one_enough = false;
  /// The period in which the states were missing.
  SimTime from{}, until{};
  /// The states came at the end of that period.
  bool came = false;
  /// An event has just broken the claim, so nothing was withheld.
  bool is_broken = false;
  /// For failed requests: the property of the role that no node had, as a position in the vocabulary.
  std::optional<std::size_t> vacancy{};

  /// The nodes of all states with that name.
  NodeSet nodes_of_state(const std::string& name) const;
};

/// Whether the metric is a time without service. A probing client adds that time to a total.
bool is_outage(const MetricInfo& metric, const Blueprint& blueprint);

/// If the claim reads failed requests or
/// an outage, these are the states of a role that no node had while most requests failed. Requires a failed
/// expectation with a witness.
WantedStates wanted_states(const Simulation& simulation, const Story& story, std::size_t expectation);

}  // namespace netsplit::causes
