#pragma once
// Who holds which thing, as protocols say by Context::hold. What comes of it are totals of the protocol,
// which claims read.

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/run/run_state.hpp"

namespace netsplit {

/// A thing that one node held came to be held by a second one.
struct DoubleHold {
  SimTime time{};
  LayerId layer;
  std::uint8_t holding = 0;
  NodeId first, second;
};

/// A value.
class Holdings {
 public:
  /// The node holds the thing from now on; nothing happens if it does already.
  void hold(RunState& run, NodeId node, LayerId layer, std::uint8_t holding, std::int64_t key);
  /// Throws CheckFailed if the node does not hold it.
  void let_go(RunState& run, NodeId node, LayerId layer, std::uint8_t holding, std::int64_t key);
  /// All that the node's layers hold from that height on.
  void let_go_all(RunState& run, NodeId node, std::uint16_t from_height);
  /// The first 1000 of the run, in the order of time.
  const std::vector<DoubleHold>& double_holds() const { return double_holds_; }

 private:
  /// The layer's name, its system and the holding's place in its list, as a hash; and the thing's key.
  using Thing = std::pair<std::uint64_t, std::int64_t>;
  struct Held {
    LayerId layer;
    std::uint8_t holding;
    Thing thing;
    friend auto operator<=>(const Held&, const Held&) = default;
  };
  void end(RunState& run, NodeId node, const Held& held);

  std::map<Thing, std::set<NodeId>> holders_;
  std::map<NodeId, std::set<Held>> held_;
  /// By the first half of Thing: the most holders that one thing has had at once.
  std::map<std::uint64_t, std::size_t> most_;
  std::vector<DoubleHold> double_holds_;
};

}  // namespace netsplit
