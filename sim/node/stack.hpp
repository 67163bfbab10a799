#pragma once
// The protocol stacks of all groups: which populations there are, and how they are wired to each
// other. Wiring is by index, never by pointer, so that a copy of the simulation stands on its own.

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/layer_mask.hpp"
#include "sim/node/parcel.hpp"
#include "sim/node/population.hpp"

namespace netsplit {

/// Where a request, an indication or a service call goes: a layer, and the index it has there.
struct Route {
  LayerId layer = kNoLayer;
  std::uint8_t index = 0;
};

/// Says who serves a port in a group: the layer, and where the port's messages begin among all messages that
/// the layer serves.
struct PortEntry {
  LayerId layer = kNoLayer;
  std::uint8_t first_message = 0;
};

/// How one layer is wired. Lists go by the positions that the protocol's own lists have.
struct LayerWiring {
  GroupId group;
  /// The group's first node.
  NodeId first;
  /// The node that the group stands near, or kNobody.
  NodeId near = kNobody;
  /// Position in the stack, bottom is 0.
  std::uint16_t height = 0;
  /// The name in the scenario.
  std::string name;
  std::uint64_t name_hash = 0;
  /// Provider of each used service; layer kNoLayer if an optional one is not there.
  std::vector<Route> uses;
  /// Provider of each request it may make: service after service.
  std::vector<Route> requests;
  /// Who hears each indication that this layer may give, bottom first.
  std::vector<std::vector<Route>> hearers;
  /// Ports on which this layer may send: the served ones, then the called ones.
  std::vector<PortId> ports;
  /// For each of them, a position in Wiring::peers. Empty if the scenario has one system.
  std::vector<std::size_t> peer_lists;
  /// Hashes of (port name, message name) for each message it receives, of its timers, of its commands
  /// and of its marks: what the fingerprint takes instead of numbers. 0 for a mark that it leaves out.
  std::vector<std::uint64_t> message_hashes, timer_hashes, command_hashes, mark_hashes;
  /// Finds the parcel in each message it receives; empty if none of them carries one.
  std::vector<ParcelIn> parcels;
  std::uint8_t timers = 0;
  /// Its protocol has an on_stop.
  bool has_last_word = false;
  /// As in ProtocolInfo. Only the lowest layer of a stack can supervise.
  bool supervises = false, may_delay_exit = false;
};

struct GroupWiring {
  std::string name;
  NodeId first;
  std::uint32_t count = 0;
  /// First layer of the group's stack, and how many there are.
  LayerId bottom;
  std::uint16_t height = 0;
  /// By PortId.
  std::vector<PortEntry> ports;
};

/// Immutable once built; shared by all copies of a simulation.
struct Wiring {
  std::vector<GroupWiring> groups;
  std::vector<LayerWiring> layers;
  std::vector<std::string> ports;
  std::vector<std::uint64_t> port_hashes;
  /// By PortId: the nodes that serve it, ascending. The lists of single systems follow.
  std::vector<std::vector<NodeId>> peers;
};

class Stacks {
 public:
  Stacks() = default;
  explicit Stacks(std::shared_ptr<const Wiring> wiring) : wiring_(std::move(wiring)) {}
  Stacks(const Stacks& other) : wiring_(other.wiring_) {
    layers_.reserve(other.layers_.size());
    for (const auto& layer : other.layers_) layers_.push_back(layer->clone());
  }
  Stacks(Stacks&&) noexcept = default;
  Stacks& operator=(const Stacks& other) {
    if (this != &other) *this = Stacks(other);
    return *this;
  }
  Stacks& operator=(Stacks&&) noexcept = default;

  void add(std::unique_ptr<Population> population) { layers_.push_back(std::move(population)); }

  Population& population(LayerId layer) {
    touched_.add(layer);
    return *layers_[layer.index()];
  }
  const Population& population(LayerId layer) const { return *layers_[layer.index()]; }
  const Wiring& wiring() const { return *wiring_; }
  const LayerWiring& wiring(LayerId layer) const { return wiring_->layers[layer.index()]; }
  std::size_t size() const { return layers_.size(); }

  /// The provider that `layer` is wired to for its used service number `slot`; null if none.
  void* service(LayerId layer, std::size_t slot, std::uint32_t local) {
    const Route route = wiring(layer).uses[slot];
    if (route.layer == kNoLayer) return nullptr;
    return population(route.layer).service(route.index, local);
  }
  /// The same for a caller that only reads.
  const void* service(LayerId layer, std::size_t slot, std::uint32_t local) const {
    const Route route = wiring(layer).uses[slot];
    return route.layer == kNoLayer ? nullptr : layers_[route.layer.index()]->service(route.index, local);
  }

  /// The layers that were handed out for writing since clear_touched(). The others still show the same
  /// fields.
  LayerMask touched() const { return touched_; }
  void clear_touched() { touched_ = {}; }
  /// For a change of which layers run: a crash, a pause, a stop, and their ends.
  void touch_all() { touched_ = LayerMask::all(); }

  /// Nodes that serve the layer's port number `slot`, the asking node included.
  std::span<const NodeId> peers(LayerId layer, std::size_t slot) const {
    const LayerWiring& wired = wiring(layer);
    return wiring_->peers[wired.peer_lists.empty() ? wired.ports[slot].index() : wired.peer_lists[slot]];
  }

 private:
  std::shared_ptr<const Wiring> wiring_;
  std::vector<std::unique_ptr<Population>> layers_;
  LayerMask touched_ = LayerMask::all();
};

}  // namespace netsplit
