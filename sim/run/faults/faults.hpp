#pragma once
// Faults: what the steps of a timeline do to a running simulation, how long it lasts, and how it is undone.

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "sim/run/agreement.hpp"
#include "sim/run/bill.hpp"
#include "sim/run/faults/churn_state.hpp"
#include "sim/run/faults/overlaps.hpp"
#include "sim/run/faults/timeline.hpp"
#include "sim/run/parts.hpp"

namespace netsplit {

/// A value.
class Faults {
 public:
  /// Plans the steps that have a time of their own. To be called once, before the first event.
  void begin(const RunState& run);

  /// When the next step is due; kForever if none is.
  SimTime next_time() const { return timeline_.next_time(); }
  /// Takes the next step from the timeline and does what it says. Requires next_time() < kForever.
  void run_step(const Parts& parts);
  /// Adds a step, to act now. Returns its number.
  FaultId act(const Parts& parts, Step step, ResolvedStep where);
  /// Plans the steps that wait for this mark.
  void plan_after_mark(const RunState& run, LayerId layer, std::uint8_t mark, EventId cause);
  /// Lets a churn or a weather go on: their events.
  void turn_churn(const Parts& parts, const Event& event);
  void turn_weather(const Parts& parts, const Event& event);

  /// Takes a node down; kNoFault: it stops by itself. One that is down already is held down by this fault
  /// too.
  void crash(const Parts& parts, NodeId node, FaultId fault, bool loses_disk = false);
  /// Brings a node back that is down, whatever holds it down. kNoFault: no fault does it.
  void restart(const Parts& parts, NodeId node, FaultId fault, bool loses_disk = false);
  /// The end of a node's own absence, after a move or a restart that it planned itself.
  void come_back(const Parts& parts, NodeId node);

  /// For how long until `now` nodes that were configured alike differed because of `set`.
  Duration disagreement(SimTime now) const { return agreement_.disagreement(now); }
  /// For how long nodes without a size were up.
  const UpTime& up_time() const { return up_time_; }
  /// The same for nodes with a size. Each counts once for each millionth of a dollar that it costs an hour.
  const UpTime& priced_time() const { return priced_time_; }

 private:
  // faults.cpp: what steps do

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

  // node_life.cpp: nodes that come and go, crashed or not; pause.cpp: those that stand still

  void construct_node(const Parts& parts, NodeId node, bool keep_durable);
  void take_down(const Parts& parts, NodeId node, NodeStatus status, FaultId fault);
  void join(const Parts& parts, NodeId node, FaultId fault);
  void leave(const Parts& parts, NodeId node, FaultId fault);
  void move(const Parts& parts, NodeId node, FaultId fault, Duration away);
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

  // rollout.cpp: configuration that changes

  Agreement::Parameter& agreement_on(const Parts& parts, const verbs::Set& set);
  void note_configured(const Parts& parts, NodeId node, const verbs::Set& set);
  void roll_on(const Parts& parts, FaultId fault, std::uint32_t position, std::uint32_t occurrence);

  // churn.cpp and weather.cpp: faults that go on by chance while they last

  void begin_churn(const Parts& parts, FaultId fault);
  void end_churn(const Parts& parts, FaultId fault);
  void begin_weather(const Parts& parts, FaultId fault);
  void strike(const Parts& parts, FaultId fault, std::size_t trouble);
  void end_weather(const Parts& parts, FaultId fault);

  Timeline timeline_;
  /// How often each mark that a step waits for has been seen: by step.
  std::vector<std::uint32_t> marks_seen_;
  Holds holds_;
  std::map<FaultId, std::vector<ChurnedNode>> churns_;
  std::map<FaultId, WeatherState> weathers_;
  UpTime up_time_, priced_time_;
  Agreement agreement_;
};

}  // namespace netsplit
