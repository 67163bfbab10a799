#pragma once
// Divides the time for which a state lasted, by a walk back from the event that ended it.

#include <cstddef>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"

namespace netsplit::causes {

struct DurationPart {
  /// Identifies the part in other runs too: a layer, the kind of the wait, and its mark, timer or resource.
  using Key = std::tuple<std::string, int, std::string>;
  Key key;
  Duration time{0};
  /// Follows the time: "until b suspects a". Empty if no reason is recorded.
  UserText says;
  /// The layer that waited. May be kNoLayer.
  LayerId layer = kNoLayer;
  /// How often the path has this wait.
  int count = 1;
  /// The end of its last wait, and the mark that ended it, if one did.
  SimTime end{};
  std::uint32_t mark = SentMessage::kNoMark;
  /// The settings that shortened it in further runs: "split-brain.stable-after is 20s". May be empty.
  UserText settings{};
};

struct DividedTime {
  SimTime from{}, until{};
  /// The property that held in this time. Empty for the wait of an `eventually`.
  std::string property{};
  /// The time of the property's other periods.
  Duration other_periods{0};
  /// In the order of time. They add up to the whole time.
  std::vector<DurationPart> parts{};
  /// During the walk: the time that has no part yet.
  Duration unexplained{0};
  /// The steps that led to the marks on the path, ascending.
  std::vector<FaultId> faults{};
};

/// Divides the time until an `eventually` came true, or the longest period of a property, outage or measure
/// that the expectation reads. Returns nothing if there is no such time, or if it did not end. O(rows of the
/// graph).
std::optional<DividedTime> divide_time(const Simulation& simulation, const Story& story,
                                       std::size_t expectation);

}  // namespace netsplit::causes
