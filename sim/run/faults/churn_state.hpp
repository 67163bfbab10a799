#pragma once
// The state of faults that cause random events while they are active: churn and weather.

#include <cstdint>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/random.hpp"

namespace netsplit {

/// One node of a churn, by its position among the fault's nodes.
struct ChurnedNode {
  Stream draws;
  /// The event that next takes the node down or brings it up. kNoEvent when the churn is over.
  EventId next = kNoEvent;
  /// If true, the next event brings the node up.
  bool is_down = false;
};

/// The state of one active weather fault.
struct WeatherState {
  /// One kind of trouble: its random stream, and the event of its next strike.
  struct Source {
    Stream draws;
    EventId next = kNoEvent;
  };
  /// A strike that is not repaired yet.
  struct Ongoing {
    EventId repair = kNoEvent;
    std::uint32_t number = 0;
    NodeId node = kNobody;
    NodeId other = kNobody;
    bool cuts = false;
  };
  /// By position among the preset's troubles.
  std::vector<Source> sources;
  std::vector<Ongoing> ongoing;
  std::uint32_t strikes = 0;
};

}  // namespace netsplit
