#pragma once
// Describes what a configuration enters into a comparison: its strategy, its detectors, and the faults that
// test them.

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "sim/scenario/scenario.hpp"

namespace netsplit::batch {

struct Contestant {
  /// The strategy of its resolver of split brains. Empty if it has none.
  std::string strategy;
  /// It uses an alternative that the modelled system no longer has.
  bool is_historical = false;
  /// How far its parameters are from the protocols' defaults. Another alternative counts twice.
  std::size_t changes = 0;
  /// Equal for configurations whose failure detectors have the same parameters.
  std::string detectors;
  /// These concern the nodes that run a resolver.
  bool has_crash = false, has_partition = false;
  /// The only step is a crash of fewer than half of these nodes.
  bool is_minority_crash = false;
  /// Equal for configurations whose strategies have the same name and parameters.
  std::string strategy_setting;
  /// The settings that its protocols offer for a comparison, as values of --over.
  std::set<std::string> compared;
  /// Its assumed parameters by their names for --set, with their defaults. Nothing if the scenario sets the
  /// parameter in the first layer that has it.
  std::map<std::string, std::optional<Duration>> assumed{};
};

/// `seed` draws the nodes of the steps.
Contestant contestant_of(const Scenario& scenario, std::uint64_t seed);

}  // namespace netsplit::batch
