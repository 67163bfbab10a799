#pragma once
// What all kinds of storms need to know of a scenario: its servers, its time scale, and when it sends
// messages.

#include "sim/hunt/edit/node_text.hpp"
#include "sim/hunt/storm.hpp"

namespace netsplit::hunt {

/// The longest fault, in units of the time scale.
inline constexpr int kLongestFault = 4;

struct StormSetting {
  /// The times of the first and the last message in a run without a storm.
  struct Messages {
    Duration first{}, last{};
  };
  std::shared_ptr<const Blueprint> example;
  Bounds bounds;
  /// The nodes that faults strike: all but the clients.
  NodeSet pool{};
  /// The time in which the protocols react to a fault.
  Duration scale{};
  /// A power of ten. Drawn times are multiples of it.
  Duration grain{1};
  /// Nothing if no message is sent before the latest fault.
  std::optional<Messages> messages{};

  const Scenario& scenario() const { return example->scenario; }
  std::string text_of(const NodeSet& nodes) const { return text_of_nodes(nodes, scenario()); }
  /// Whether the protocols fall silent before or soon after the earliest fault, as after a single decision.
  bool has_early_messages() const;
};

/// May run the scenario once.
StormSetting storm_setting(const Quarry& quarry, const Trials& trials, const StormOptions& options);

/// Requires a list that is not empty.
template <class List>
const auto& one_of(const List& all, Stream& stream) {
  return all[static_cast<std::size_t>(stream.below(std::size(all)))];
}

}  // namespace netsplit::hunt
