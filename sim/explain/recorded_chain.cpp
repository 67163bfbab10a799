#include "sim/explain/recorded_chain.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "sim/causes/silence_text.hpp"
#include "sim/causes/state_paths.hpp"
#include "sim/causes/wanted_states.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/story/cause_graph.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/message_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kLateMessage{"{0} receives {1}, which {2} sent at {3}; {4} acted while it was in transit",
                            "{0} recibe {1}, que {2} envió a los {3}; {4} actuó mientras estaba en tránsito"};
constexpr Text kHolderFromStart{"{0} has the role “{1}” from the start",
                                "{0} tiene el papel «{1}» desde el principio"};

/// The shortest time in which a message of that port has passed between the two nodes.
Duration shortest_transit(const SentMessage& message, const Story& story) {
  Duration shortest = message.ended - message.sent;
  for (const auto& [from, to] : {std::pair(message.from, message.to), std::pair(message.to, message.from)})
    story.messages().look_back(from, to, message.port, [&](const SentMessage& other) {
      if (other.fate == SentMessage::Fate::delivered) shortest = std::min(shortest, other.ended - other.sent);
      return true;
    });
  return shortest;
}

/// The fault during which a delivered message took far longer than usual, or kNoFault. The trace names no
/// fault for a message that an impaired link holds back.
FaultId fault_of_delay(const SentMessage& message, const Story& story, const Blueprint& blueprint) {
  constexpr int kFarLonger = 4;
  if (message.fate != SentMessage::Fate::delivered) return kNoFault;
  FaultId fault = message.fault;
  for (const FaultMoment& moment : story.moments()) {
    if (fault != kNoFault || moment.time > message.sent) break;
    const Step& step = blueprint.scenario.timeline[moment.fault.index()];
    if (!moment.begins || effect_of(step.verb) != VerbEffect::impairs_links ||
        story.span_of(step.id, moment.time).second <= message.sent)
      continue;
    const auto sides = named_sides(step.id, moment.occurrence, blueprint);
    const auto is_named = [&](NodeId node) {
      return std::ranges::any_of(*sides, [&](const NodeSet& side) { return contains(side, node); });
    };
    if (sides && is_named(message.from) && is_named(message.to)) fault = step.id;
  }
  if (fault == kNoFault) return fault;
  return message.ended - message.sent > kFarLonger * shortest_transit(message, story) ? fault : kNoFault;
}

/// The event with which the node got the state that it has at that time. Nothing if it lacks the state.
std::optional<Turn> beginning_of_state(NodeId node, const std::string& state, SimTime time,
                                       const Claim& claim, const Simulation& simulation, const Story& story) {
  const auto is_it = [&](FieldRef field) {
    const ObservationInfo* const info = simulation.judge().plan().vocabulary->observation(field);
    return info != nullptr && info->name == state && info->type == ValueType::flag;
  };
  std::optional<Turn> turn;
  const auto note = [&](bool has_it, SimTime at, EventId event) {
    if (at <= time) turn = has_it ? std::optional(Turn{at, event, node}) : std::nullopt;
  };
  if (story.lanes().watches() &&
      is_it(story.lanes().flag(simulation.blueprint().group_of[node.index()]).field)) {
    for (const LaneLog::Change& change : story.lanes().changes(node))
      note(change.to == LaneState::on, change.at, change.event);
  } else if (story.graph() != nullptr) {
    // The graph lacks the state at the start. It is the opposite of the first change, or else that at the
    // end.
    bool has_it_at_end = false;
    causes::for_each_field(claim, [&](FieldRef field, NodeRange nodes) {
      if (is_it(field) && contains(nodes_of({nodes}), node) && simulation.nodes().is_up(node))
        has_it_at_end = story.graph()->changes_until == kForever && simulation.read(node, field).number != 0;
    });
    const std::vector<causes::StateChange>& changes = story.graph()->changes;
    const auto is_own = [&](const causes::StateChange& one) { return one.node == node && is_it(one.field); };
    const auto first = std::ranges::find_if(changes, is_own);
    note(first == changes.end() ? has_it_at_end : !first->is_set, kStart, kNoEvent);
    for (auto change = first; change != changes.end(); ++change)
      if (is_own(*change)) note(change->is_set, change->time, change->event);
  }
  return turn;
}

}  // namespace

RecordedChain::RecordedChain(const Simulation& simulation, const Story& story)
    : simulation_(simulation), blueprint_(simulation.blueprint()), story_(story) {}

void RecordedChain::add_fault_at(FaultId fault, SimTime time) {
  if (fault != kNoFault) faults_.emplace(fault, story_.span_of(fault, time).first);
}

void RecordedChain::add_event(AnswerStep event) {
  const auto is_same = [&](const AnswerStep& known) {
    return std::tie(known.time, known.event, known.fault, known.nodes) ==
           std::tie(event.time, event.event, event.fault, event.nodes);
  };
  if (std::ranges::any_of(events_, is_same)) return;
  auto& own = std::get<WhyChain>(event.subject);
  own.steps.insert(own.steps.begin(), {.sentence = event.says, .time = event.time, .event = event.says});
  events_.push_back(std::move(event));
}

void RecordedChain::add_if_delayed(const SentMessage& message) {
  const FaultId fault = fault_of_delay(message, story_, blueprint_);
  if (fault == kNoFault) return;
  add_fault_at(fault, message.ended);
  add_event({.time = message.ended,
             .says = say(kLateMessage, name_in_sentence(message.to, blueprint_),
                         one_message(message.port, message.index, blueprint_),
                         name_in_sentence(message.from, blueprint_), time_text(message.sent, blueprint_),
                         fault_in_sentence(fault, blueprint_)),
             .nodes = {blueprint_.node_name(message.to), blueprint_.node_name(message.from)},
             .messages = {message.id},
             .event = message.id,
             .node = message.to,
             .subject = WhyChain{.steps = why_mark(simulation_, story_, message.sender_mark).steps}});
}

void RecordedChain::add_mark(std::uint32_t position, bool leads_to_result) {
  if (position >= story_.marks().size()) return;
  marks_[position] = marks_[position] || leads_to_result;
  if (const auto& heard = story_.marks()[position].reason.message) add_if_delayed(*heard);
}

void RecordedChain::add(const WhyChain& chain) {
  if (chain.is_only_meanwhile) return;
  for (auto step = chain.steps.begin(); step != chain.steps.end(); ++step) {
    add_mark(step->mark, true);
    add_fault_at(step->fault, step->time);
    if (step->is_own_event)
      add_event({.time = step->time,
                 .says = step->event,
                 .fault = step->fault,
                 .subject = WhyChain{.steps = {step + 1, chain.steps.end()}}});
  }
  for (const WhyChain& other : chain.also) add(other);
  for (const WhyChain& branch : chain.branches) add(branch);
}

void RecordedChain::add(const causes::DividedTime& time) {
  for (const causes::DurationPart& part : time.parts) add_mark(part.mark, false);
  for (const FaultId fault : time.faults) add_fault_at(fault, time.until);
}

void RecordedChain::add_largest_group(const causes::Analysis& analysis) {
  if (analysis.reason.empty()) return;
  const causes::Analysis::Group& group = analysis.groups.front();
  for (const FaultId fault : group.faults) add_fault_at(fault, group.time);
  for (const std::uint32_t mark : group.marks) add(why_mark(simulation_, story_, mark));
  // The line of a fault says already that its node is down.
  const bool is_only_down = group.end == "down" && !group.faults.empty();
  if (!analysis.bottleneck && (!marks_.empty() || is_only_down)) return;
  AnswerStep cause{.time = group.time, .says = group.says, .nodes = group.nodes, .event = group.event};
  if (group.message != kNoEvent) cause.messages.push_back(group.message);
  if (!group.faults.empty()) cause.subject = why_fault(simulation_, story_, group.faults.front());
  if (analysis.bottleneck) std::get<WhyChain>(cause.subject).meanwhile = analysis.bottleneck->load;
  add_event(std::move(cause));
}

/// A node may act on several messages, and its mark records only the last one.
void RecordedChain::add_longest_delay(NodeId to, SimTime until) {
  std::optional<SentMessage> longest;
  for (PortId port{0}; port.index() < blueprint_.wiring->ports.size(); ++port.value)
    for (NodeId from{0}; from.value < blueprint_.scenario.node_count(); ++from.value)
      story_.messages().look_back(from, to, port, [&](const SentMessage& message) {
        if (message.fate != SentMessage::Fate::delivered || message.ended > until) return true;
        if (!longest || message.ended - message.sent > longest->ended - longest->sent) longest = message;
        return true;
      });
  if (longest) add_if_delayed(*longest);
}

void RecordedChain::add_waiting_connections(SimTime until) {
  for (const RetransmissionWait& wait : story_.backoffs()) {
    const auto is_its_silence = [&](const auto& link) {
      const ToldMark& mark = story_.marks()[link.first];
      const auto& silence = mark.reason.absence;
      return silence && mark.ended >= wait.until &&
             std::minmax(silence->from, silence->to) == std::minmax(wait.from, wait.to);
    };
    if (wait.healed == kNoFault || wait.seen > until || wait.until <= until ||
        std::ranges::none_of(marks_, is_its_silence))
      continue;
    add_event(
        {.time = wait.seen,
         .says = joined(fault_ends(wait.healed, blueprint_), "; ", backoff_text({&wait, 1}, blueprint_)),
         .fault = wait.healed});
  }
}

void RecordedChain::add_holders(std::size_t expectation) {
  constexpr std::size_t kMostHolders = 4;
  const causes::WantedStates wanted = causes::wanted_states(simulation_, story_, expectation);
  const Expectations& plan = simulation_.judge().plan();
  const Claim& claim = plan.watches[plan.expectations[expectation].watch].claim;
  const SimTime time = wanted.is_broken ? wanted.until : wanted.from;
  for (const causes::WantedState& state : wanted.all) {
    if (state.change != causes::WantedState::Change::less) continue;
    std::vector<Turn> turns;
    for (const NodeId node : wanted.nodes_of_state(state.name))
      if (const auto turn = beginning_of_state(node, state.name, time, claim, simulation_, story_))
        turns.push_back(*turn);
    // A holder that broke the claim may have lost the state at once. Its chain is the main one.
    const bool has_rival = wanted.is_broken && wanted.nodes_of_state(state.name).size() > 1;
    if (turns.size() < (has_rival ? 1 : 2) || turns.size() > kMostHolders) continue;
    for (const Turn& turn : turns) {
      add(why_turn(simulation_, story_, turn));
      if (turn.time != kStart) add_longest_delay(turn.node, turn.time);
      else
        add_event({.says = say(kHolderFromStart, name_in_sentence(turn.node, blueprint_), state.name),
                   .nodes = {blueprint_.node_name(turn.node)},
                   .node = turn.node});
    }
  }
}

}  // namespace netsplit
