#pragma once
// Handler calls: what makes them, what they want, and layers that wait because their send buffer is full.

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/node/effects.hpp"
#include "sim/run/holdings.hpp"
#include "sim/run/parts.hpp"
#include "sim/run/timers.hpp"

namespace netsplit {

/// A handler call that waits its turn.
struct PendingCall {
  LayerId layer;
  Call::Kind kind;
  /// Apart from `kind`: read together, two bytes that were just written one by one hold the processor up.
  alignas(4) std::uint8_t index;
  NodeId from;
  About about;
  BodyId body;
  /// The body goes when this call has been made.
  bool last_use;
  /// How many calls of the same event led to it, one by the other.
  std::uint16_t depth = 0;
  /// The last mark before it was queued.
  MarkId behind{};
  /// The row of the cause graph that queued it.
  causes::RowId row = causes::kNoRow;
};

/// A value.
class Calls {
 public:
  explicit Calls(const Wiring& wiring) : timers_(wiring) {}

  /// Has a message handled that is at its node, or keeps it while its layer waits for room.
  void take_in(const Parts& parts, const Event& event, const Tag& tag, Duration took);
  /// Has a message handled that is at its node. Requires that its layer does not wait for room.
  void let_in(const Parts& parts, const Event& event, const Tag& tag, Duration took);
  /// Has the end of a timer handled; false if the timer was disarmed or replaced.
  bool end_timer(const Parts& parts, const Event& event, const Tag& tag);
  /// Has the end of a timer handled, now or when its node has time for it. Requires is_awaited(). `in_turn`:
  /// it has waited for the node's processor.
  void fire(const Parts& parts, const Event& event, const Tag& tag, bool in_turn = false);
  /// Whether the timer that this event is the end of was neither disarmed nor replaced.
  bool is_awaited(const Event& event, const Tag& tag) { return is_awaited(slot_of(event, tag), event); }
  /// Starts all protocols of a node, bottom first; what they indicate comes after.
  void start_node(const Parts& parts, NodeId node);
  /// Makes a call, then those that queue up behind it: indications and requests, in order.
  void make_calls(const Parts& parts, NodeId node, const PendingCall& first);
  /// Makes a call with all that belongs to an event, or keeps it while its layer waits for room.
  void make_or_keep(const Parts& parts, NodeId node, const PendingCall& call);

  /// Has the layer hear nothing more until it has room on its stream to `to`.
  void send_blocked(RunState& run, NodeId node, LayerId layer, NodeId to);
  /// Lets the layer go on, unless it waits for room on another stream too.
  void send_resumed(const Parts& parts, NodeId node, LayerId layer, NodeId to);
  void stream_broken(const Parts& parts, NodeId from, NodeId to, const std::vector<LayerId>& users);

  /// Tells layers what became of a connection with `peer`: after the handler at hand, if there is one.
  void tell_connection(const Parts& parts, NodeId node, const std::vector<LayerId>& layers, NodeId peer,
                       const ConnectionNews& news, bool in_handler);

  // shutdown.cpp: SIGTERM, and processes under a supervisor

  /// Sends SIGTERM to the node's process. A supervisor gets its on_leave first. Requires a layer.
  void terminate(const Parts& parts, NodeId node);
  /// Stops the layers above the node's supervisor, and queues its on_process_ended. `has_failed`: the trace
  /// shows a crash, and later a restart.
  void stop_process(const Parts& parts, NodeId node, bool has_failed);
  /// Forgets the shutdown and the postponed calls of a process that has ended.
  void forget_process(RunState& run, NodeId node);
  /// Makes the calls that a supervisor caused while its process was paused.
  void make_postponed(const Parts& parts, NodeId node);
  /// Makes the calls that were queued outside of a handler.
  void make_queued(const Parts& parts, NodeId node);

  const Timers& timers() const { return timers_; }
  const Holdings& holdings() const { return holdings_; }
  /// The node holds nothing any more.
  void let_go_all(RunState& run, NodeId node) { holdings_.let_go_all(run, node, 0); }
  /// Disarms all timers of a node.
  void clear_timers(const RunState& run, NodeId node);
  /// Finds anew when the node's timers end, after its clock has changed.
  void reschedule_timers(RunState& run, NodeId node);
  /// Notes for the cause graph that the fault stops the work which the node has begun.
  void note_stalled_work(RunState& run, NodeId node, FaultId fault) const;
  /// Delays the node's work timers by the length of a pause that ends now.
  void delay_work(RunState& run, NodeId node, LocalTime paused_since);
  /// Forgets what was kept for layers of a node that are gone, those from that height on.
  void end_waiting(const Parts& parts, NodeId node, std::uint16_t from_height, Drop why, FaultId fault);
  /// How many events and calls are kept for layers of the node.
  std::size_t kept(NodeId node) const;

 private:
  /// A thing that a layer will handle when there is room again: an event, or a call if it has a body or a
  /// kind of its own.
  struct KeptBack {
    Event event;
    PendingCall call;
    bool is_event = true;
    Duration took{0};
    EventId cause = kNoEvent;
  };
  struct WaitingLayer {
    /// Connections whose buffers it waits for.
    std::uint32_t full = 0;
    std::deque<KeptBack> kept;
  };

  // calls.cpp: handler calls and what they want

  /// Where the timer is kept that this event is an end of; null if it has an `about`.
  [[gnu::always_inline]] TimerSlot* slot_of(const Event& event, const Tag& tag) {
    if (tag.kind != EventKind::timer) return nullptr;
    return &timers_.used_slot(tag.layer, event.node, tag.index);
  }
  bool is_awaited(const TimerSlot* slot, const Event& event) const {
    return event.id() == (slot != nullptr ? slot->event() : timers_.at(event.data).armed.event);
  }
  void go_off(const Parts& parts, const Event& event, const Tag& tag, TimerSlot* slot);
  [[gnu::always_inline]] inline void go_off_inlined(const Parts& parts, const Event& event, const Tag& tag,
                                                    TimerSlot* slot);
  void queue(const RunState& run, const PendingCall& call) {
    calls_.push_back(call);
    calls_.back().depth = static_cast<std::uint16_t>(depth_ + 1);
    calls_.back().behind = run.last_mark;
    if (run.takes_notes()) calls_.back().row = run.listener.value->current_row();
  }
  /// make_calls(), and its parts: inlined, as most events are one call.
  [[gnu::always_inline]] inline void call_at_once(const Parts& parts, NodeId node, const PendingCall& first);
  [[gnu::always_inline]] inline void make_call(const Parts& parts, const PendingCall& call,
                                               const Frame& frame);
  [[gnu::always_inline]] inline Frame frame_for(const Parts& parts, NodeId node, LayerId layer);
  void make_queued(const Parts& parts, Frame& frame);
  void after_event(const Parts& parts, EventId event, NodeId node) const {
    if (parts.run.judge.is_watching(parts.run.stacks.touched())) parts.above.after_event(event, node);
  }
  void apply(const Parts& parts, const std::vector<Effect>& effects, NodeId node, LayerId layer);
  /// The effects of on_configured, without those on timers that go on (kept_timers.cpp).
  [[gnu::cold]] std::vector<Effect> without_needless_restarts(RunState& run, const Frame& frame,
                                                              std::size_t parameter);
  void apply_arm(RunState& run, const Effect& effect, NodeId node, LayerId layer);
  void apply_disarm(RunState& run, const Effect& effect, NodeId node, LayerId layer);
  /// Replaces the timer's event with one at its deadline.
  void reschedule_timer(RunState& run, ArmedTimer& timer, LayerId layer, NodeId node, std::uint8_t index,
                        std::uint32_t entry);
  /// Voids all timers of one layer of a node.
  void clear_timers(const RunState& run, LayerId layer, NodeId node);
  /// `slowed_by`: what made work take longer that the same handler began before.
  void apply_mark(const Parts& parts, const Effect& effect, NodeId node, LayerId layer, FaultId slowed_by);
  void apply_history(RunState& run, const Effect& effect, NodeId node, LayerId layer);
  void apply_copies(RunState& run, const Effect& effect, NodeId node, LayerId layer);
  static void note_untaken_parcel(RunState& run, const Effect& effect, NodeId node, LayerId layer);
  void queue_hearers(RunState& run, const Effect& effect, NodeId node, LayerId layer);
  void queue_request(RunState& run, const Effect& effect, NodeId node, LayerId layer);
  [[gnu::always_inline]] inline void schedule_timer(RunState& run, ArmedTimer& timer, LayerId layer,
                                                    NodeId node, std::uint8_t index, std::uint32_t entry);

  // calls_notes.cpp: notes for the cause graph. All require RunState::takes_notes().

  /// Call it before the effect is applied.
  void note_effect(RunState& run, const Effect& effect, NodeId node, LayerId layer, FaultId slowed_by);
  static void note_call(const RunState& run, NodeId node, const PendingCall& call);

  // stops.cpp: layers that stop what is above them

  /// What `index` says of a Call::Kind::stop that is no handler call: the last words are spoken.
  static constexpr std::uint8_t kStopNow = 1, kStartAgain = 2, kNextLeave = 3;
  void apply_stop(const Parts& parts, NodeId node, LayerId layer);
  void stop_above(const Parts& parts, NodeId node, LayerId layer);
  void start_above(RunState& run, NodeId node, LayerId layer);

  // shutdown.cpp

  struct Shutdown {
    /// The layers from this height on have had their on_leave.
    std::uint16_t height = 0;
    bool is_delayed = false;
  };
  void apply_exit(const Parts& parts, const Effect& effect, NodeId node, LayerId layer);
  void begin_shutdown(RunState& run, NodeId node, LayerId by);
  void queue_next_leave(const RunState& run, NodeId node);
  void continue_shutdown(const Parts& parts, NodeId node);
  [[gnu::cold]] void apply_signal(const Parts& parts, const Effect& effect, NodeId node, LayerId layer);

  // waiting.cpp: layers that wait for room in a send buffer

  bool waits(const RunState& run, NodeId node, LayerId layer) const {
    return run.nodes.waits(node) && waiting_.contains({node, layer});
  }
  void keep_waiting(RunState& run, NodeId node, LayerId layer, const Event& event, Duration took);
  void keep_waiting(RunState& run, NodeId node, PendingCall call);
  void go_on(const Parts& parts, NodeId node, LayerId layer);

  Timers timers_;
  /// The last mark before a timer was armed, by layer, node, timer and subject; only while the run is
  /// watched.
  std::map<std::tuple<LayerId, NodeId, std::uint8_t, std::uint64_t>, MarkId> armed_behind_;
  std::uint64_t next_operation_ = 0;
  Transient<Effects> effects_;
  std::map<std::pair<NodeId, LayerId>, WaitingLayer> waiting_;
  /// Calls of the event at hand, and the next of them to be made.
  std::vector<PendingCall> calls_;
  std::size_t next_call_ = 0;
  /// That of the call at hand.
  std::uint16_t depth_ = 0;
  /// The layer whose stop_above() waits for the last words of those above; its start_above() waits too.
  LayerId stopping_ = kNoLayer;
  Holdings holdings_;
  std::map<NodeId, Shutdown> shutdowns_;
  std::map<NodeId, std::vector<PendingCall>> postponed_;
  /// Nodes whose supervisor has not yet restarted a crashed process.
  NodeSet failed_processes_;
  /// The node at hand has ended within the event: what its handlers still wanted is void.
  bool node_ended_ = false;
};

}  // namespace netsplit
