#pragma once
// A simulation is a value: a copy is a snapshot, and goes on to the same end. It runs the events of
// one blueprint, one after the other, and lets faults act between them. What happens in an event is done by
// its parts: RunState, Transport, Processors, Calls and Faults.

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "sim/check/world.hpp"
#include "sim/run/bill.hpp"
#include "sim/run/calls.hpp"
#include "sim/run/faults/faults.hpp"
#include "sim/run/parts.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

class Simulation final : public World {
 public:
  explicit Simulation(std::shared_ptr<const Blueprint> blueprint);
  /// A snapshot: everything but the observer.
  Simulation(const Simulation&);
  Simulation& operator=(const Simulation&);
  Simulation& operator=(Simulation&&) noexcept;
  ~Simulation() override;

  const Blueprint& blueprint() const { return *run_.blueprint; }
  std::shared_ptr<const Blueprint> shared_blueprint() const { return run_.blueprint; }
  SimTime now() const { return run_.scheduler.now(); }

  enum class State { running, finished, out_of_events };
  /// Handles at most `events` events (timeline steps included) up to and including `until`; then, if it
  /// was not out of events, all at or before `until` has happened. Throws CheckFailed.
  State run(std::uint64_t events, SimTime until);
  /// To the end, without pause.
  State run() { return run(~std::uint64_t{0}, run_.blueprint->end()); }
  /// One event or step. False when the run is over.
  bool step();
  State state() const { return state_; }
  /// Judges what is left to judge, as if the run ended now. Called by run() at the end; by hand after an
  /// interruption.
  void finish();

  /// Adds a step to the timeline, to act now: what a hand in a window does. Returns its number; its
  /// moment is ignored, its id and an empty name are given by the simulation.
  FaultId act(Step step, ResolvedStep where);
  /// Goes on as a run of `other`, with the events and the fingerprint of a whole one. The timelines have
  /// their first `shared` steps in common. Requires can_share_start(), and a time before the
  /// end_of_shared_start() of both blueprints (shared_start.hpp).
  void continue_as(std::shared_ptr<const Blueprint> other, std::size_t shared);
  /// A step of the blueprint, or one that was added by hand.
  const Step& step_of(FaultId fault) const { return run_.step_of(fault); }
  const ResolvedStep& resolved(FaultId fault) const { return run_.resolved(fault); }

  /// Watches from now on; null ends it. The observer must outlive the simulation or be taken off.
  void observe(Observer* observer) {
    run_.observer.value = observer;
    run_.listener.value = observer == nullptr ? nullptr : observer->listener();
    if (observer != nullptr && observer->asks_since_when() && run_.counters.events == 0)
      run_.judge.follow_all();
  }

  std::uint64_t fingerprint() const { return run_.fingerprint.value(); }
  const Counters& counters() const { return run_.counters; }
  const Oddities& oddities() const { return run_.oddities; }
  /// Has only the marks that were set.
  const std::map<MarkRef, MarkTally>& tallies() const { return run_.tallies; }
  const Busy& busy() const { return run_.busy; }
  /// By FaultId.
  const std::vector<Receipt>& receipts() const { return run_.receipts; }
  const Judge& judge() const { return run_.judge; }
  const NodeTable& nodes() const { return run_.nodes; }
  const Addresses& addresses() const { return transport_.addresses(); }
  const Network& network() const { return transport_.network(); }
  const Transport& transport() const { return transport_; }
  const Stacks& stacks() const { return run_.stacks; }
  const Bodies& bodies() const { return run_.bodies; }
  std::size_t pending() const { return run_.scheduler.pending(); }
  /// The number that the next message or timer gets.
  EventId next_event() const { return run_.scheduler.next_id(); }
  const Timers& timers() const { return calls_.timers(); }
  const std::vector<DoubleHold>& double_holds() const { return calls_.holdings().double_holds(); }
  /// Events of the node that wait: until it goes on, has room in its send buffers, or has time for them.
  std::size_t parked(NodeId node) const;
  /// For how long nodes that were configured alike differed because of `set`.
  Duration disagreement() const { return faults_.disagreement(run_.scheduler.now()); }
  /// The cost of the run until now.
  Bill bill() const;
  /// Bytes held for nodes, apart from pending events and bodies.
  std::size_t node_memory_bytes() const;

  // World: what claims read.
  Value read(NodeId node, FieldRef field) const override;
  std::int64_t number(NodeId node, FieldRef field) const override;
  const NodeSet* nodes(NodeId node, FieldRef field) const override;
  bool is_up(NodeId node) const override { return run_.nodes.is_up(node); }
  bool has_lost_disk(NodeId node) const override { return run_.nodes.has_lost_disk(node); }
  std::int64_t counter(std::size_t index) const override;
  const void* object(NodeId node, LayerId layer) const override;
  const void* last_object(NodeId node, LayerId layer) const override;
  LocalTime local_time(NodeId node, SimTime time) const override { return run_.nodes.local(node, time); }
  bool concerns(FaultId fault, std::size_t expectation) const override;
  /// Over several hops: by the routes that packets take now.
  bool reaches(NodeId from, NodeId to) const override;
  std::uint64_t reach_stamp() const override { return transport_.reach_stamp(run_); }

 private:
  /// Hands what the parts ask to the methods below.
  friend class Above;
  Parts parts() { return {run_, transport_, processors_, calls_, Above(*this)}; }

  bool next_shuffled(SimTime limit, Event& event);
  void shuffle_batch();
  /// Inlined into the loop, the only place that calls it.
  [[gnu::always_inline]] inline void handle(const Parts& parts, const Event& event);
  void handle_parked(const Event& event);
  bool is_awaited(const Event& event, const Tag& tag);
  void note_formation();
  void find_touched();
  void fetch_ahead();
  State run_loop(std::uint64_t events, SimTime until);
  void check_time_goes_on(const Event& event);
  void after_event(EventId event, NodeId node);
  /// A part of the looks that the judge takes after each event.
  [[gnu::always_inline]] inline const void* observed(NodeId node, LayerId layer) const;
  const ObservationInfo& observation(FieldRef field) const;

  RunState run_;
  Transport transport_;
  Processors processors_;
  Calls calls_;
  Faults faults_;
  /// Events of one instant in their shuffled order, if ties are shuffled.
  std::vector<Event> batch_;
  std::size_t next_in_batch_ = 0;
  State state_ = State::running;
  bool judged_ = false;
  /// Finds what an event will touch: as far from the first of its kind as the event's node, index and data
  /// say.
  struct Places {
    const std::byte* first = nullptr;
    std::ptrdiff_t by_node = 0, by_index = 0, by_data = 0;

    const void* of(std::ptrdiff_t node, const Event& event, const Tag& tag) const {
      return first + node * by_node + tag.index * by_index + event.data * by_data;
    }
  };
  /// Holds for a layer where the state of its nodes lies and, by EventKind, what is read before it: a
  /// message's body or a timer. For fetching ahead; found anew from time to time, as some of it grows and
  /// moves.
  struct Touched {
    Places state;
    /// Most timers draw; where nothing ever does, it is the state again.
    Places stream;
    std::array<Places, 4> before;
  };
  std::vector<Touched> touched_;
  /// Upcoming events that have been fetched ahead.
  std::uint32_t fetched_ = 0;
  /// When time was last seen to go on. Each further look at the same instant that finds an event which was
  /// planned after the look before is counted.
  struct Standstill {
    SimTime at = kForever;
    EventId planned_from;
    std::uint32_t looks = 0;
  };
  Standstill standstill_;
};

}  // namespace netsplit
