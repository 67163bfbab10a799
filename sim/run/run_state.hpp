#pragma once
// Shared by all parts of a running simulation: the clock, the nodes, the event at hand, and the accounts that
// are kept of the run. Each part gets it with each call and keeps no pointer to it, so that a copy is a
// snapshot.

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/cause_note.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/check/judge.hpp"
#include "sim/engine/scheduler.hpp"
#include "sim/node/bodies.hpp"
#include "sim/node/stack.hpp"
#include "sim/run/event_tag.hpp"
#include "sim/run/faults/receipt.hpp"
#include "sim/run/node_table.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/run/whereabouts.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

using NoteKind = causes::Note::Kind;

/// A member that a copy does not take over.
template <class T>
struct Transient {
  T value{};
  Transient() = default;
  Transient(const Transient&) {}
  Transient& operator=(const Transient&) { return *this; }
};

/// A value. Copies share the blueprint, and are watched by nobody.
struct RunState {
  /// Before the first event: all nodes are up, and no protocol has started.
  explicit RunState(std::shared_ptr<const Blueprint> blueprint);
  /// For Simulation::continue_as(). The receipts of the first `shared` steps stay.
  void replace_blueprint(std::shared_ptr<const Blueprint> other, std::size_t shared);

  std::shared_ptr<const Blueprint> blueprint;
  /// The blueprint's own, which all copies share: each event looks it up several times.
  const Wiring* wired = nullptr;
  /// All nodes run the same stack: no need to look up whose.
  bool one_group = false;
  Scheduler scheduler;
  Stacks stacks;
  Bodies bodies;
  NodeTable nodes;
  Machines machines;
  /// By NodeId: the node's first start is still in the queue. Steps at 0 s come before it.
  std::vector<bool> awaits_start;

  /// The event or step at hand, and how many packets it has sent.
  EventId current = kNoEvent;
  std::uint32_t ordinal = 0;
  /// When the message was sent that is being handled; kStart while there is none.
  SimTime heard_sent = kStart;
  /// What records name as `behind`; kept only while the run is watched.
  MarkId last_mark{};
  /// For whoever explains a failure.
  Busy busy;

  Fingerprint fingerprint;
  Counters counters;
  Judge judge;
  /// By FaultId.
  std::vector<Receipt> receipts;
  Oddities oddities;
  std::map<MarkRef, MarkTally> tallies;
  Transient<Observer*> observer;
  Transient<causes::Listener*> listener;

  /// Steps that were added by hand, numbered after the blueprint's.
  struct AddedStep {
    Step step;
    ResolvedStep where;
  };
  std::vector<std::shared_ptr<const AddedStep>> added;
  /// Steps that draw anew each time, as they are since the last time; none before the second.
  std::map<FaultId, std::shared_ptr<const ResolvedStep>> drawn_anew;
  /// Events that wait for their node to go on, and the fault that paused it.
  struct PausedNode {
    FaultId by = kNoFault;
    std::vector<Event> events;
  };
  std::map<NodeId, PausedNode> paused;

  SimTime now() const { return scheduler.now(); }
  const Wiring& wiring() const { return *wired; }
  const LayerWiring& layer(LayerId layer) const { return wiring().layers[layer.index()]; }
  GroupId group_of(NodeId node) const { return one_group ? GroupId{0} : blueprint->group_of[node.index()]; }
  /// Whether a running layer of the node may delay its exit. Any other process dies of SIGTERM, even if it
  /// hangs.
  bool handles_sigterm(NodeId node) const {
    const GroupWiring& g = group(node);
    for (std::uint16_t h = 0; h < g.height && h < nodes.stopped_from(node); ++h)
      if (layer(LayerId{static_cast<std::uint16_t>(g.bottom.value + h)}).may_delay_exit) return true;
    return false;
  }
  /// Whether the lowest layer of the node is a supervisor.
  bool is_supervised(NodeId node) const {
    return group(node).height != 0 && layer(group(node).bottom).supervises;
  }
  const GroupWiring& group(NodeId node) const { return wiring().groups[group_of(node).index()]; }
  /// The node's place in the layer's group.
  std::uint32_t local(LayerId layer, NodeId node) const {
    return node.value - wiring().layers[layer.index()].first.value;
  }
  /// The node's layer of that name; kNoLayer if it has none. O(height).
  LayerId layer_named(NodeId node, const std::string& name) const;

  /// Changes the node's status, and with it what the nodes cost.
  void set_status(NodeId node, NodeStatus status);
  /// Gives the node the size at that position of the price list.
  void resize(NodeId node, std::size_t size);

  /// A step of the blueprint, or one that was added by hand.
  const Step& step_of(FaultId fault) const;
  const ResolvedStep& resolved(FaultId fault) const;

  /// Who sent the message that this event delivers.
  NodeId sender(const Event& event, const Tag& tag) const {
    return tag.kind == EventKind::bare_message ? NodeId{event.data} : bodies.packet(BodyId{event.data}).from;
  }

  /// Adds something that has happened to the run's fingerprint.
  [[gnu::always_inline]] void hash(std::uint64_t what, NodeId node) {
    fingerprint.add(static_cast<std::uint64_t>(ns(scheduler.now())));
    fingerprint.add(what + node.value * 0x9e3779b97f4a7c15ULL);
  }
  /// Does not count the event at hand, as nobody awaited it: a timer that was disarmed, work that was broken
  /// off.
  void no_event() { --counters.events; }
  /// Asked before each tell(), so that an unwatched run makes no records.
  bool is_watched() const { return observer.value != nullptr; }
  /// Hands a record to the observer. Requires is_watched().
  void tell(Record record);
  bool takes_notes() const { return listener.value != nullptr; }
  /// Hands a note to the listener. Requires takes_notes().
  void note(causes::Note note) const;

  /// The receipt of a fault that has an effect right now.
  Receipt& effect_of(FaultId fault) {
    Receipt& receipt = receipts[fault.index()];
    if (!receipt.touched()) judge.on_fault_effect(fault);
    return receipt;
  }
  /// Notes on the fault's receipt, if it is one, that it acted on the node.
  void touch(FaultId fault, NodeId node);
  /// Keeps an event of a paused node until it goes on.
  void park(const Event& event, NodeId node);
};

class Network;

/// Counts a suspicion as false if the suspect runs, and both nodes reach each other.
void count_if_false(RunState& run, const Network& network, NodeId watcher, NodeId suspect);

}  // namespace netsplit
