#include "sim/explain/answer_steps.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/causes/mark_reason.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/subjects.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kTimePasses{"it takes {0} {1}", "pasan {0} {1}"};
/// A step with its reason may be as long as two lines of a terminal.
constexpr std::size_t kLongestStep = 125;
constexpr std::size_t kMostNodesOfStep = 16;

/// The first few messages that the silence has missed.
std::vector<EventId> missed_messages(const Absence& absence, const Story& story) {
  std::vector<EventId> missed;
  story.messages().look_back(absence.from, absence.to, absence.port, [&](const SentMessage& message) {
    if (absence.count == 0 || message.sent < absence.first_sent) return false;
    if (message.sent < absence.noticed) missed.insert(missed.begin(), message.id);
    return true;
  });
  missed.resize(std::min(missed.size(), Absence::kOrdinals));
  return missed;
}

bool withholds_something(const ToldMark& mark, const Blueprint& blueprint) {
  return !blueprint.protocols[mark.layer.index()]->marks[mark.index].withholds.empty();
}

}  // namespace

StepChooser::StepChooser(const Simulation& simulation, const Story& story, std::vector<FaultId> causes)
    : simulation_(simulation),
      blueprint_(simulation.blueprint()),
      story_(story),
      causes_(std::move(causes)) {}

void StepChooser::add_node(AnswerStep& step, NodeId node) const {
  if (node == kNobody || step.nodes.size() >= kMostNodesOfStep) return;
  if (const std::string& name = blueprint_.node_name(node); std::ranges::count(step.nodes, name) == 0)
    step.nodes.push_back(name);
}

AnswerStep StepChooser::step_of_mark(const ToldMark& mark) const {
  AnswerStep step{
      .time = mark.time, .says = says_of(mark, blueprint_), .event = mark.event, .node = mark.node};
  add_node(step, mark.node);
  const std::vector<std::string>& names = blueprint_.scenario.node_names;
  for (const std::string& subject : subjects_of(mark, blueprint_))
    if (const auto found = std::ranges::find(names, subject); found != names.end())
      add_node(step, NodeId{static_cast<std::uint32_t>(found - names.begin())});
  if (const auto& message = mark.reason.message) {
    add_node(step, message->from);
    step.messages.push_back(message->id);
  }
  if (const auto& absence = mark.reason.absence) {
    add_node(step, absence->silent);
    step.messages = missed_messages(*absence, story_);
  }
  return step;
}

void StepChooser::add_mark(std::uint32_t position, Rank rank, bool has_reason) {
  if (position >= story_.marks().size()) return;
  const ToldMark& mark = story_.marks()[position];
  // A repetition adds nothing.
  const auto is_same = [&](const Candidate& known) {
    return known.mark != SentMessage::kNoMark && are_alike(story_.marks()[known.mark], mark) &&
           subjects_of(story_.marks()[known.mark], blueprint_) == subjects_of(mark, blueprint_);
  };
  if (rank == Rank::result)
    std::erase_if(candidates_,
                  [&](const Candidate& known) { return known.step.fault == kNoFault && is_same(known); });
  else if (std::ranges::any_of(candidates_, is_same)) return;
  AnswerStep step = step_of_mark(mark);
  UserText whole = with_rule(mark, blueprint_);
  // A mark that misses a set of nodes names them itself.
  if (mark.reason.absence && !mark.misses_a_set && rule_of(mark, blueprint_).empty()) {
    const SilenceAccount silence = silence_account(*mark.reason.absence, story_, blueprint_);
    whole = with_reason(step.says,
                        silence.trouble != nullptr ? words_of(*silence.trouble, blueprint_) : silence.brief);
  }
  if (has_reason && display_width(whole.in(Language::english)) <= kLongestStep) step.says = std::move(whole);
  candidates_.push_back({std::move(step), rank, position});
}

void StepChooser::add_fault(FaultId fault, SimTime until) {
  const SimTime begin = story_.span_of(fault, until).first;
  if (begin > until ||
      std::ranges::any_of(candidates_, [&](const Candidate& known) { return known.step.fault == fault; }))
    return;
  const std::uint32_t occurrence = story_.occurrence_of(fault, begin);
  AnswerStep step{.time = begin, .says = fault_begins(fault, blueprint_, occurrence), .fault = fault};
  for (const NodeId node : simulation_.receipts()[fault.index()].nodes) add_node(step, node);
  if (step.nodes.empty() && fault.index() < blueprint_.steps.size())
    for (const NodeSet& side : named_sides(fault, occurrence, blueprint_).value_or(std::vector<NodeSet>{}))
      for (const NodeId node : side) add_node(step, node);
  const auto moment = std::ranges::find_if(story_.moments(), [&](const FaultMoment& one) {
    return one.fault == fault && one.begins && one.time == begin;
  });
  const bool is_triggered = moment != story_.moments().end() && moment->trigger < story_.marks().size();
  if (is_triggered) {
    step.says = with_reason(step.says, says_of(story_.marks()[moment->trigger], blueprint_));
    // It says all that the mark itself would say.
    std::erase_if(candidates_, [&](const Candidate& known) {
      return known.mark == moment->trigger && known.rank != Rank::result;
    });
  }
  const bool is_cause = causes_.empty() || may_blame(fault, &causes_);
  candidates_.push_back({std::move(step), is_cause ? Rank::cause : Rank::aside,
                         is_triggered ? moment->trigger : SentMessage::kNoMark});
}

void StepChooser::add_events(const std::vector<causes::Analysis::Event>& events, std::uint32_t quoted) {
  for (const causes::Analysis::Event& event : events) {
    const bool is_result =
        &event == &events.back() || (event.mark == quoted && quoted != SentMessage::kNoMark);
    const bool is_step_begin =
        event.fault != kNoFault && story_.span_of(event.fault, event.time).first == event.time;
    // A churn stops its nodes long after it has begun.
    const bool follows_begin = event.fault != kNoFault && event.stopped != kNobody &&
                               effect_of(simulation_.step_of(event.fault).verb) != VerbEffect::churns_nodes;
    if (event.mark < story_.marks().size()) {
      const ToldMark& mark = story_.marks()[event.mark];
      add_mark(event.mark,
               is_result              ? Rank::result
               : mark.because.empty() ? Rank::event
                                      : Rank::decision,
               event.mark != quoted);
      if (event.fault != kNoFault) add_fault(event.fault, event.time);
    } else if ((is_step_begin && event.message == kNoEvent) || follows_begin) {
      add_fault(event.fault, event.time);
    } else {
      AnswerStep step{.time = event.time, .says = event.text, .event = event.event, .node = event.node};
      for (const NodeId node : {event.node, event.other, event.stopped}) add_node(step, node);
      if (event.message != kNoEvent) step.messages.push_back(event.message);
      // The beginning of a request shows no mechanism.
      const bool is_routine = event.node != kNobody && event.other == kNobody && event.message == kNoEvent &&
                              event.fault == kNoFault && event.remarks.empty();
      // A wait that outlasts its fault explains why the end of the fault did not help.
      const bool follows_end =
          event.fault != kNoFault && story_.span_of(event.fault, event.time).second == event.time;
      const Rank rank = follows_end ? Rank::decision : is_routine ? Rank::aside : Rank::event;
      candidates_.push_back({step, is_result ? Rank::result : rank});
      // The last remark on a wait says what its holders do.
      if (event.node == kNobody || event.remarks.empty()) continue;
      step.says = event.remarks.back();
      candidates_.push_back({std::move(step), Rank::event});
    }
  }
}

void StepChooser::add_parts(const causes::DividedTime& time, std::uint32_t quoted) {
  has_parts_ = true;
  add_mark(quoted, Rank::result, false);
  constexpr std::int64_t kSmallShare = 20;
  const auto longest = std::ranges::max_element(time.parts, {}, &causes::DurationPart::time);
  for (const causes::DurationPart& part : time.parts) {
    if (part.mark == quoted && quoted != SentMessage::kNoMark) continue;
    const bool is_small = kSmallShare * part.time < time.until - time.from;
    const bool has_mark = part.mark < story_.marks().size();
    AnswerStep step = has_mark ? step_of_mark(story_.marks()[part.mark]) : AnswerStep{.time = part.end};
    // The first sentence has the length of the longest part.
    if (!has_mark || (&part != &*longest && !is_small))
      step.says = say(kTimePasses, both(to_three_digits(part.time)), part.says);
    const Rank rank = &part == &*longest ? Rank::result : is_small ? Rank::filler : Rank::decision;
    candidates_.push_back({std::move(step), rank, part.mark});
  }
  for (const FaultId fault : time.faults) add_fault(fault, time.until);
}

void StepChooser::add_filler(SimTime time, const UserText& says) {
  candidates_.push_back({{.time = time, .says = says}, Rank::filler});
}

/// A path of messages or writes has no marks. Adds the last two decisions that the fault brought about at the
/// nodes of the steps, up to the next cause. A mark that withholds nothing counts only if it is about the
/// node of a refusal, because many marks of a fault have nothing to do with the result.
void StepChooser::add_effects(FaultId fault, SimTime until) {
  const SimTime begin = story_.span_of(fault, until).first;
  Subjects concerned, refused;
  for (const Candidate& known : candidates_) {
    if (known.step.fault != kNoFault) continue;
    concerned.insert(concerned.end(), known.step.nodes.begin(), known.step.nodes.end());
    if (known.mark == SentMessage::kNoMark) continue;
    const ToldMark& mark = story_.marks()[known.mark];
    if (known.rank != Rank::result && may_blame(fault, &mark.faults) &&
        mark.time <= story_.span_of(fault, until).second)
      return;
    if (known.rank == Rank::result && withholds_something(mark, blueprint_))
      refused = subjects_of(mark, blueprint_);
  }
  for (const FaultId other : causes_)
    if (const SimTime next = simulation_.receipts()[other.index()].first_begin; next > begin)
      until = std::min(until, next);
  const std::size_t before = candidates_.size();
  for (std::size_t i = story_.marks().size(); i-- > 0 && candidates_.size() < before + 2;) {
    const ToldMark& mark = story_.marks()[i];
    if (mark.time < begin || mark.time >= until || !may_blame(fault, &mark.faults)) continue;
    const bool is_own_decision = withholds_something(mark, blueprint_) &&
                                 std::ranges::count(concerned, blueprint_.node_name(mark.node)) != 0;
    if (is_own_decision || is_about(mark, refused, blueprint_))
      add_mark(static_cast<std::uint32_t>(i), Rank::decision, true);
  }
}

std::vector<AnswerStep> StepChooser::choose() {
  if (candidates_.empty()) return {};
  SimTime until = kStart;
  for (const Candidate& one : candidates_)
    if (one.rank != Rank::filler) until = std::max(until, one.step.time);
  for (const FaultId fault : causes_) {
    add_fault(fault, std::max(until, simulation_.receipts()[fault.index()].first_begin));
    if (!has_parts_) add_effects(fault, until);
  }
  // Of equally important events, the first effect and those nearest to the result stay.
  std::vector<std::size_t> order(candidates_.size());
  for (std::size_t i = 0; i < order.size(); ++i) order[i] = i;
  const auto first_event = static_cast<std::size_t>(
      std::ranges::find(candidates_, Rank::event, &Candidate::rank) - candidates_.begin());
  std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    return std::tuple(candidates_[a].rank, a != first_event, b) <
           std::tuple(candidates_[b].rank, b != first_event, a);
  });
  order.resize(std::min(order.size(), kMostAnswerSteps));
  while (order.size() > kLeastAnswerSteps && candidates_[order.back()].rank >= Rank::aside) order.pop_back();
  const auto place = [&](std::size_t i) {
    return std::tuple(candidates_[i].step.time, candidates_[i].step.fault == kNoFault, i);
  };
  std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return place(a) < place(b); });
  std::vector<AnswerStep> steps;
  steps.reserve(order.size());
  for (const std::size_t i : order) steps.push_back(std::move(candidates_[i].step));
  return steps;
}

}  // namespace netsplit
