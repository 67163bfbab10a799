#pragma once
// Writes the scenarios in which a cluster meets a fault.

#include <string>
#include <vector>

#include "sim/clusters/advice/catalogue.hpp"
#include "sim/clusters/advice/cluster.hpp"
#include "sim/clusters/usual_splits.hpp"

namespace netsplit::advice {

struct TrialScenario {
  /// "crash.oldest", "pause.other.3", "halves".
  std::string name;
  Trial trial;
  Json scenario;
};

/// A fault in one cluster. Its title has no placeholders, and its rate is that of the whole cluster.
struct PlacedFault {
  Fault fault;
  /// Empty if the fault cannot happen there.
  std::vector<TrialScenario> trials;
};

PlacedFault place_fault(const CatalogueEntry& entry, const Cluster& cluster);

/// The same for a fixed split. It has one scenario, and the rate of the most similar shipped fault.
PlacedFault place_fault(const clusters::UsualSplit& split, const Cluster& cluster);

}  // namespace netsplit::advice
