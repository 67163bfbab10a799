#pragma once
// Writes the scenarios in which a cluster meets a fault.

#include <string>
#include <vector>

#include "sim/clusters/advice/catalogue.hpp"
#include "sim/clusters/advice/cluster.hpp"

namespace netsplit::advice {

/// No step of a trial acts within this time before the scenario's `length`.
inline constexpr Duration kSpareTime = std::chrono::seconds{10};

struct TrialScenario {
  /// "crash.oldest", "pause.other.3".
  std::string name;
  Trial trial;
  Json scenario;
  /// In a range of sizes: the fields of this size. Otherwise empty.
  TypedFields fields{};
};

/// A fault in one cluster. Its title has no placeholders, and its rate is that of the whole cluster.
struct PlacedFault {
  Fault fault;
  /// Empty if the fault cannot happen there.
  std::vector<TrialScenario> trials;
};

PlacedFault place_fault(const CatalogueEntry& entry, const Cluster& cluster);

/// Returns the value of --set that lengthens a trial's scenario.
std::string longer_by(const Json& scenario, Duration more);
/// Returns the values of --set that make the fault last for that time. Requires Fault::longest, and the
/// scenario of its last draw.
std::vector<std::string> lasting(const Json& scenario, const Fault& fault, Duration time);

}  // namespace netsplit::advice
