#pragma once
// Chooses the few events that an answer shows, and gives each its nodes and messages.

#include <vector>

#include "sim/causes/durations.hpp"
#include "sim/explain/explanation.hpp"

namespace netsplit {

inline constexpr std::size_t kLeastAnswerSteps = 3, kMostAnswerSteps = 5;

class StepChooser {
 public:
  /// `causes`: the steps of the timeline that the answer must show.
  StepChooser(const Simulation& simulation, const Story& story, std::vector<FaultId> causes);

  /// `events` are in the order of time, and the last one is the result. The first sentence has the rule of
  /// the mark `quoted` already.
  void add_events(const std::vector<causes::Analysis::Event>& events, std::uint32_t quoted);
  /// `quoted`: the refusal that the longest part waited for, if there is one.
  void add_parts(const causes::DividedTime& time, std::uint32_t quoted);
  /// Adds a step that is shown only if there are too few others.
  void add_filler(SimTime time, const UserText& says);

  /// At most kMostAnswerSteps, in the order of time. Empty if nothing was added.
  std::vector<AnswerStep> choose();

 private:
  /// From the most important to the least.
  enum class Rank : std::uint8_t { result, cause, decision, event, aside, filler };
  struct Candidate {
    AnswerStep step;
    Rank rank = Rank::event;
    std::uint32_t mark = SentMessage::kNoMark;
  };

  void add_fault(FaultId fault, SimTime until);
  void add_mark(std::uint32_t position, Rank rank, bool has_reason);
  void add_effects(FaultId fault, SimTime until);
  AnswerStep step_of_mark(const ToldMark& mark) const;
  void add_node(AnswerStep& step, NodeId node) const;

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const Story& story_;
  std::vector<FaultId> causes_;
  std::vector<Candidate> candidates_;
  /// The parts of a time cover all of it, so no fault needs further events.
  bool has_parts_ = false;
};

}  // namespace netsplit
