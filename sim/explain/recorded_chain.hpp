#pragma once
// Collects the marks, faults and other events that recorded edges link to a result. An answer highlights
// them.

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/causes/durations.hpp"
#include "sim/explain/explanation.hpp"

namespace netsplit {

class RecordedChain {
 public:
  /// Both must outlive this object.
  RecordedChain(const Simulation& simulation, const Story& story);

  /// Adds the chain with its branches. A chain that only says what happened meanwhile adds nothing.
  void add(const WhyChain& chain);
  /// Adds the marks that ended the parts of a time.
  void add(const causes::DividedTime& time);
  /// Adds the path of the largest group. Its cause becomes an event if it is a bottleneck, or if no mark was
  /// added before.
  void add_largest_group(const causes::Analysis& analysis);
  /// Adds a connection that still waits at that time, if a silence of the chain lasts because of it.
  void add_waiting_connections(SimTime until);
  /// If several nodes have a state that the failed expectation forbids, adds how each one got it.
  void add_holders(std::size_t expectation);

  /// By position in Story::marks(): whether the mark leads to the result, and does not only end a wait.
  const std::map<std::uint32_t, bool>& marks() const { return marks_; }
  /// Each fault with the beginning of its occurrence.
  const std::set<std::pair<FaultId, SimTime>>& faults() const { return faults_; }
  /// Events that have no mark and are no fault.
  const std::vector<AnswerStep>& events() const { return events_; }

 private:
  void add_mark(std::uint32_t position, bool leads_to_result);
  void add_fault_at(FaultId fault, SimTime time);
  void add_event(AnswerStep event);
  void add_if_delayed(const SentMessage& message);
  void add_longest_delay(NodeId to, SimTime until);

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const Story& story_;
  std::map<std::uint32_t, bool> marks_;
  std::set<std::pair<FaultId, SimTime>> faults_;
  std::vector<AnswerStep> events_;
};

}  // namespace netsplit
