#pragma once
// Applies the steps of a timeline to a running simulation, and undoes them when they end.

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/run/agreement.hpp"
#include "sim/run/bill.hpp"
#include "sim/run/faults/aim.hpp"
#include "sim/run/faults/churn_state.hpp"
#include "sim/run/faults/overlaps.hpp"
#include "sim/run/faults/timeline.hpp"
#include "sim/run/parts.hpp"

namespace netsplit {

/// Has value semantics: a copy is independent of the original.
class Faults {
 public:
  /// Schedules the steps that have a fixed time. Call it once, before the first event.
  void begin(const RunState& run);
  /// Schedules the blueprint's steps from position `first` on, in place of those that were scheduled there.
  /// Requires that none of these has begun.
  void plan_steps(const RunState& run, std::size_t first);

  /// When the next step is due; kForever if none is.
  SimTime next_time() const { return timeline_.next_time(); }
  /// Removes the next step from the timeline and executes it. Requires next_time() < kForever.
  void run_step(const Parts& parts);
  /// Adds a step that is due now. Returns its id.
  FaultId act(const Parts& parts, Step step, ResolvedStep where);
  /// Plans the steps that wait for this mark.
  void plan_after_mark(const RunState& run, const MadeMark& mark, EventId cause);
  /// These two handle the events of an active churn or weather fault.
  void turn_churn(const Parts& parts, const Event& event);
  void turn_weather(const Parts& parts, const Event& event);

  /// Takes a node down. kNoFault means that the node stops by itself. If the node is already down, this fault
  /// also holds it down.
  void crash(const Parts& parts, NodeId node, FaultId fault, bool loses_disk = false);
  /// Restarts a node that is down, even if faults hold it down. kNoFault means that no step caused the
  /// restart.
  void restart(const Parts& parts, NodeId node, FaultId fault);
  /// Brings a node back after a move, or after a restart that the node scheduled itself.
  void come_back(const Parts& parts, NodeId node);
  /// Ends the process of a running node, and closes its connections. A supervisor keeps running; otherwise
  /// the node goes down. `has_failed`: the process was not told to end.
  void end_process(const Parts& parts, NodeId node, FaultId fault, bool has_failed);
  /// Handles an event of the kind `restart`: a restart, the end of a grace period, or a postponed join.
  void on_lifecycle_event(const Parts& parts, const Event& event);

  /// The total time until `now` in which `set` made initially equal nodes have different settings.
  Duration disagreement(SimTime now) const { return agreement_.disagreement(now); }
  /// The uptime of nodes without a size.
  const UpTime& up_time() const { return up_time_; }
  /// The uptime of nodes with a size, weighted by each node's price in millionths of a dollar per hour.
  const UpTime& priced_time() const { return priced_time_; }

 private:
  // faults.cpp: executing steps

  void begin_step(const Parts& parts, const DueStep& due);
  void draw_anew(const Parts& parts, const DueStep& due);
  void end_step(const Parts& parts, const DueStep& due);
  void act_on(const Parts& parts, FaultId fault);
  void plan_after(const RunState& run, Moment::Kind kind, FaultId fault, EventId cause);
  void skew(const Parts& parts, NodeId node, FaultId fault, const verbs::Skew& skew);
  void configure(const Parts& parts, NodeId node, FaultId fault, const verbs::Set& set);
  void command(const Parts& parts, NodeId node, FaultId fault, const verbs::Do& verb);
  void end_condition(const Parts& parts, FaultId fault);
  void end_slow(const Parts& parts, FaultId fault);
  void ended(RunState& run, FaultId fault);
  void lose_disks(const Parts& parts, const NodeSet& nodes);

  // node_lifecycle.cpp: starting and stopping nodes; pause.cpp: pausing them

  void construct_node(const Parts& parts, NodeId node, bool keep_durable);
  void take_down(const Parts& parts, NodeId node, NodeStatus status, FaultId fault);
  void join(const Parts& parts, NodeId node, FaultId fault);
  void leave(const Parts& parts, NodeId node, FaultId fault, Duration grace = verbs::Leave::kUsualGrace);
  void finish_leave(const Parts& parts, NodeId node);
  void hold_absent(RunState& run, NodeId node, FaultId fault);
  void crash_process(const Parts& parts, NodeId node, FaultId fault, bool loses_disk);
  void drop_process_state(const Parts& parts, NodeId node, Drop why, FaultId fault);
  void move(const Parts& parts, NodeId node, FaultId fault, Duration away);
  void plan_new_name(RunState& run, NodeId node, FaultId fault);
  void take_new_name(const Parts& parts, NodeId node);
  void resize(const Parts& parts, NodeId node, FaultId fault, const verbs::Resize& verb);
  void bring_back(const Parts& parts, NodeId node, FaultId fault, Duration after);
  void count_up_time(const RunState& run);
  void pause(const Parts& parts, NodeId node, FaultId fault);
  void resume(const Parts& parts, NodeId node, FaultId fault);
  void hold_too(RunState& run, Holds::State state, NodeId node, FaultId fault);
  void keep_absent(RunState& run, NodeId node, FaultId fault);
  void let_go(const Parts& parts, Holds::State state, NodeId node, FaultId fault, FaultId by = kNoFault);
  void no_longer_held(RunState& run, Holds::State state, NodeId node);
  void ended_if_over(RunState& run, FaultId fault);
  void topology_changes(const Parts& parts);

  // rollout.cpp: configuration changes

  Agreement::Parameter& agreement_on(const Parts& parts, const verbs::Set& set);
  void note_configured(const Parts& parts, NodeId node, const verbs::Set& set);
  void roll_on(const Parts& parts, FaultId fault, std::uint32_t position, std::uint32_t occurrence);

  // churn.cpp and weather.cpp: faults that cause random events

  void begin_churn(const Parts& parts, FaultId fault);
  void end_churn(const Parts& parts, FaultId fault);
  void begin_weather(const Parts& parts, FaultId fault);
  void strike(const Parts& parts, FaultId fault, std::size_t trouble);
  void end_weather(const Parts& parts, FaultId fault);

  Timeline timeline_;
  /// By step: how often the mark that the step waits for has occurred.
  std::vector<std::uint32_t> marks_seen_;
  Holds holds_;
  struct Leaving {
    FaultId fault = kNoFault;
    bool is_graceful = false;
  };
  /// The nodes that have got SIGTERM from a step, and still run.
  std::map<NodeId, Leaving> leaving_;
  /// The steps that start a node again as soon as it has left.
  std::map<NodeId, FaultId> rejoining_;
  /// The absent nodes whose durable state waits for them.
  NodeSet kept_disks_;
  /// The nodes that start under a new name next time, and the step that said so.
  std::map<NodeId, FaultId> new_names_;
  std::map<FaultId, std::vector<ChurnedNode>> churns_;
  std::map<FaultId, WeatherState> weathers_;
  UpTime up_time_, priced_time_;
  Agreement agreement_;
  /// A step has erased a disk at some time.
  bool has_lost_disks_ = false;
  /// A step revises the queues of links once, at its end, however many hosts it kills.
  bool is_in_step_ = false;
};

}  // namespace netsplit
