// Chooses the mark that explains the state in which an expectation was judged.

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <tuple>

#include "sim/causes/analysis.hpp"
#include "sim/causes/counted_marks.hpp"
#include "sim/causes/state_paths.hpp"
#include "sim/causes/why.hpp"
#include "sim/causes/why_two_holders.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/subjects.hpp"

namespace netsplit {
namespace {

/// A property that was read: the protocol that declares it, as singleton does no-instance, and the nodes in
/// which it was seen, as the two of two-clusters; null and none if no property was read.
ClaimedOf property_in(const Simulation& simulation, const Witness& witness) {
  const Blueprint& blueprint = simulation.blueprint();
  const Vocabulary& vocabulary = *blueprint.expectations->vocabulary;
  ClaimedOf of;
  for (const Finding& reading : witness.readings) {
    const std::size_t metric = vocabulary.metric(reading.text);
    if (metric == vocabulary.metrics().size()) continue;
    const MetricInfo& info = vocabulary.metrics()[metric];
    if (info.kind != MetricInfo::Kind::property && info.kind != MetricInfo::Kind::property_seconds &&
        info.kind != MetricInfo::Kind::property_after)
      continue;
    if (of.home == nullptr) of.home = vocabulary.properties()[info.of].home;
    if (reading.nodes) of.nodes = set_union(of.nodes, reading.nodes->first_having);
  }
  of.nodes = set_union(of.nodes, holders_of_one_thing(simulation, witness));
  return of;
}

/// Nodes that the claim names as values: b of `b in a.suspects`.
NodeSet named_in(const Claim& claim) {
  NodeSet named;
  walk(
      claim,
      [&](const Operand& operand, const facts::Quantified*) {
        const auto* literal = std::get_if<operands::Literal>(&operand.source);
        if (literal != nullptr && operand.type == ValueType::nodes)
          named = set_union(named, literal->value.nodes);
      },
      [](const facts::Quantified&) {});
  return named;
}

/// Returns nothing unless the seconds of a condition were read.
std::optional<SimTime> end_of_condition(const Simulation& simulation, const Story& story,
                                        const Witness& witness) {
  const Vocabulary& vocabulary = *simulation.blueprint().expectations->vocabulary;
  for (const Finding& reading : witness.readings) {
    const std::size_t metric = vocabulary.metric(reading.text);
    if (metric == vocabulary.metrics().size() || !story.lanes().watches() ||
        vocabulary.metrics()[metric].kind != MetricInfo::Kind::property_seconds)
      continue;
    const std::vector<LaneLog::Change>& changes = story.lanes().property(vocabulary.metrics()[metric].of);
    const SimTime begin = witness.since ? witness.since->time : witness.time;
    const auto end = std::find_if(changes.begin(), changes.end(), [&](const LaneLog::Change& c) {
      return c.at >= begin && c.to == LaneState::off;
    });
    return end == changes.end() ? kForever : end->at;
  }
  return {};
}

/// Of a node that is down at that moment: what took it down. Empty if all are up. If others are up, this may
/// not be what decided. `to_blame`: the faults without which the claim holds, if that was tried.
WhyChain why_down(const Simulation& simulation, const Story& story, const NodeSet& nodes, SimTime time,
                  const std::vector<FaultId>* to_blame = nullptr) {
  WhyChain first;
  bool are_all_down = true;
  for (const NodeId node : nodes) {
    const Trouble* trouble = story.trouble_of(node, time, time);
    const bool is_down = trouble != nullptr && trouble->end > time;
    are_all_down = are_all_down && is_down;
    if (!is_down || !first.what.empty()) continue;
    const bool has_exited = trouble->kind == Trouble::Kind::exited;
    WhyChain chain = has_exited ? why_turn(simulation, story, {trouble->begin, trouble->event, node})
                                : why_trouble(simulation, story, *trouble, time);
    const FaultId fault = has_exited ? trouble->by : chain.steps.front().fault;
    if (fault == kNoFault || may_blame(fault, to_blame)) first = std::move(chain);
  }
  first.is_only_meanwhile = !first.what.empty() && !are_all_down;
  return first;
}

/// Several nodes may report the same. If the mark's report was withdrawn, returns the last one that stands.
std::uint32_t standing_report(const Story& story, std::uint32_t mark, SimTime until,
                              const Blueprint& blueprint) {
  const ToldMark& given = story.marks()[mark];
  const Vocabulary& vocabulary = *blueprint.expectations->vocabulary;
  const Subjects subjects = subjects_of(given, blueprint);
  for (std::size_t i = story.marks().size(); given.ended <= until && !subjects.empty() && i-- > 0;) {
    const ToldMark& m = story.marks()[i];
    if (m.time <= until && m.ended > until && m.index == given.index &&
        vocabulary.first_namesake(m.layer) == vocabulary.first_namesake(given.layer) &&
        subjects_of(m, blueprint) == subjects)
      return static_cast<std::uint32_t>(i);
  }
  return mark;
}

/// A node that is down cannot withdraw its report. Adds the reason why it is down as a branch.
void add_lost_witness(const Simulation& simulation, const Story& story, SimTime until,
                      const std::vector<FaultId>* to_blame, WhyChain& chain) {
  const ToldMark& mark = story.marks()[chain.mark];
  const std::vector<MarkInfo>& kinds = simulation.blueprint().protocols[mark.layer.index()]->marks;
  const auto ends_it = [&](const MarkInfo& later) { return ends_state(later, kinds[mark.index]); };
  if (subjects_of(mark, simulation.blueprint()).empty() || std::ranges::none_of(kinds, ends_it)) return;
  WhyChain down = why_down(simulation, story, {mark.node}, until, to_blame);
  if (mark.ended <= until || down.steps.empty()) return;
  add_fault(down.faults_besides, down.steps.back().fault);
  add_branch(chain, std::move(down));
}

/// The last mark in which a node said, since it became so, why it stays so: a reason that the layer gave
/// whose field was read. kNoMark if there is none.
std::uint32_t reason_given_since(const Story& story, const NodeSet& nodes, const std::vector<LayerId>& read,
                                 const Turn& turn, SimTime until, const Blueprint& blueprint) {
  for (std::size_t i = story.marks().size(); i-- > 0 && story.marks()[i].time > turn.time;) {
    const ToldMark& mark = story.marks()[i];
    const bool is_read = std::ranges::contains(read, mark.layer);
    if (mark.time > until || mark.ended <= until || mark.because.empty() || !is_read ||
        !contains(nodes, mark.node))
      continue;
    if (blueprint.protocols[mark.layer.index()]->marks[mark.index].ends.empty())
      return static_cast<std::uint32_t>(i);
  }
  return SentMessage::kNoMark;
}

/// The recorded change that keeps a field as the claim found it. That is the one with which
/// the claim turned. If it was undone, it is the next change in the same direction that has lasted. Null if
/// there is none.
const causes::StateChange* lasting_change(const Story& story, const Witness& witness, const Claim& claim) {
  using causes::StateChange;
  if (story.graph() == nullptr || story.graph()->changes_until <= witness.time) return nullptr;
  std::set<std::pair<FieldRef, NodeId>> read;
  causes::for_each_field(claim, [&](FieldRef field, NodeRange nodes) {
    for (const NodeId node : nodes_of({nodes})) read.emplace(field, node);
  });
  const NodeSet named = named_in(claim);
  const StateChange* turn = nullptr;
  std::map<std::tuple<FieldRef, NodeId, NodeId>, const StateChange*> last;
  for (const StateChange& change : story.graph()->changes) {
    if (change.time > witness.time || !read.contains({change.field, change.node})) continue;
    if (change.event == witness.since->event && (turn == nullptr || contains(named, change.member)))
      turn = &change;
    if (turn != nullptr) last[{change.field, change.node, change.member}] = &change;
  }
  const StateChange* first = nullptr;
  for (const auto& [key, change] : last)
    if (change->is_set == turn->is_set && contains(named, change->member) == contains(named, turn->member) &&
        (first == nullptr || change < first))
      first = change;
  return first;
}

/// Explains how the state began.
WhyChain why_begun(const Simulation& simulation, const Story& story, std::size_t index,
                   const std::vector<FaultId>* to_blame) {
  const Judgement& judgement = simulation.judge().judgements()[index];
  if (judgement.verdict == Verdict::not_reached || !judgement.witness) return {};
  const Witness& witness = *judgement.witness;
  const Blueprint& blueprint = simulation.blueprint();
  const Expectations& all = *blueprint.expectations;
  const Claim& claim = all.watches[all.expectations[index].watch].claim;
  // An event that broke it tells all. A state that was looked at has lasted, and may have more reasons than
  // the first.
  const bool was_broken = witness.event != kNoEvent;
  const NodeSet concerned = causes::concerned_in(witness);
  if (!was_broken) {
    // Of several nodes that are down, the one with which the claim turned explains it.
    const auto has_turned_it = [&](const Trouble& t) {
      return witness.since && t.event != kNoEvent && t.event == witness.since->event &&
             t.end > witness.time && t.by != kNoFault && may_blame(t.by, to_blame) &&
             contains(concerned, t.node);
    };
    if (const auto last = std::ranges::find_if(story.troubles(), has_turned_it);
        last != story.troubles().end())
      return why_trouble(simulation, story, *last, witness.time);
    if (WhyChain chain = why_down(simulation, story, concerned, witness.time, to_blame); !chain.what.empty())
      return chain;
  }
  // A state that the run began with has no cause among its events.
  if (witness.since &&
      (was_broken || witness.since->time != kStart || judgement.verdict != Verdict::failed)) {
    ClaimedOf of = property_in(simulation, witness);
    const NodeSet holders = of.nodes;
    of.seen = witness.time;
    // After a failure, the chain also includes the last mark of the condition's layers.
    if (judgement.verdict == Verdict::failed) of.layers = causes::layers_of(claim);
    // The node of the change occurs in all its own marks, so it cannot select among them.
    of.nodes = set_difference(of.nodes, NodeSet{witness.since->node});
    of.nodes = set_union(of.nodes, named_in(claim));
    Turn turn = *witness.since;
    if (const causes::StateChange* const change =
            was_broken ? nullptr : lasting_change(story, witness, claim)) {
      turn = {change->time, change->event, change->node};
      if (change->member != kNobody) of.nodes = {change->member};
    }
    WhyChain chain = why_turn(simulation, story, turn, of);
    // A number began to grow with the first.
    const auto is_number = [](const Finding& f) {
      return f.value && f.value->type == ValueType::number && !f.is_size;
    };
    const auto is_set = [](const Finding& f) { return f.value && f.value->type == ValueType::nodes; };
    if (chain.mark != SentMessage::kNoMark && !was_broken && of.home == nullptr &&
        std::ranges::none_of(witness.readings, is_number)) {
      // Which nodes are in a set follows from what was marked of each of them.
      const auto given =
          reason_given_since(story, concerned, of.layers, *witness.since, witness.time, blueprint);
      if (given != SentMessage::kNoMark && std::ranges::none_of(witness.readings, is_set))
        return why_mark(simulation, story, given);
      chain = why_mark(simulation, story, standing_report(story, chain.mark, witness.time, blueprint));
      add_lost_witness(simulation, story, witness.time, to_blame, chain);
      return chain;
    }
    if (holders.size() >= 2) add_other_holder(simulation, story, holders, witness.time, chain);
    if (!chain.steps.empty()) return chain;
  }
  if (judgement.verdict != Verdict::failed) return {};
  // The state never changed. Its own layer may have said why, but no edge proves it.
  WhyChain chain = why_mark(simulation, story,
                            reason_given_since(story, concerned, causes::layers_of(claim),
                                               {judgement.opened.value_or(kStart)}, witness.time, blueprint));
  chain.is_only_meanwhile = true;
  return std::ranges::any_of(chain.faults_besides, [&](FaultId fault) { return may_blame(fault, to_blame); })
             ? chain
             : WhyChain{};
}

/// Finds the mark that shows why a state lasted: the state's protocol missed nodes that it needed, and a
/// fault of the chain contributed to that. Without a chain, all faults of `to_blame` must have contributed.
/// kNoMark if there is none.
std::uint32_t mark_of_blockage(const Simulation& simulation, const Story& story, std::size_t index,
                               const WhyChain& chain, const std::vector<FaultId>* to_blame) {
  const Judgement& judgement = simulation.judge().judgements()[index];
  if (judgement.verdict != Verdict::failed || !judgement.witness) return SentMessage::kNoMark;
  const Witness& witness = *judgement.witness;
  const Blueprint& blueprint = simulation.blueprint();
  const Expectations& all = *blueprint.expectations;
  const std::vector<LayerId> layers = causes::layers_of(all.watches[all.expectations[index].watch].claim);
  const ProtocolInfo* const home = property_in(simulation, witness).home;
  const NodeSet concerned = causes::concerned_in(witness);
  const SimTime end = std::min(witness.time, end_of_condition(simulation, story, witness).value_or(kForever));
  const SimTime begin = witness.since ? witness.since->time : kStart;
  const auto is_linked = [&](const std::vector<FaultId>& faults) {
    if (!chain.steps.empty())
      return std::ranges::any_of(faults, [&](FaultId fault) { return names_fault(chain, fault); });
    // A wait that begins with its fault cannot be tested without it.
    if (to_blame == nullptr || to_blame->empty())
      return std::ranges::any_of(faults, [&](FaultId fault) {
        return story.span_of(fault, witness.time).first == judgement.opened;
      });
    return std::ranges::all_of(*to_blame, [&](FaultId fault) { return may_blame(fault, &faults); });
  };
  for (std::size_t i = story.marks().size(); i-- > 0 && story.marks()[i].time > begin;) {
    const ToldMark& mark = story.marks()[i];
    if ((!mark.misses_a_set && mark.further.empty()) || mark.time > end) continue;
    const bool is_read = blueprint.protocols[mark.layer.index()].get() == home ||
                         (std::ranges::contains(layers, mark.layer) &&
                          (contains(concerned, mark.node) || is_about(mark, concerned, blueprint)));
    if (is_read && is_linked(mark.faults))
      return i == chain.mark ? SentMessage::kNoMark : static_cast<std::uint32_t>(i);
  }
  return SentMessage::kNoMark;
}

}  // namespace

NodeSet causes::concerned_in(const Witness& witness) {
  NodeSet concerned;
  for (const Finding& reading : witness.readings) {
    if (reading.nodes) {
      const Finding::Nodes& nodes = *reading.nodes;
      concerned = set_union(concerned, nodes.first_having.empty() ? nodes.first_lacking : nodes.first_having);
    } else if (const NodeId owner = reading.owner; owner != kNobody) {
      insert(concerned, owner);
    }
  }
  return concerned;
}

void causes::for_each_field(const Claim& claim, const std::function<void(FieldRef, NodeRange)>& each) {
  walk(
      claim,
      [&](const Operand& operand, const facts::Quantified*) {
        if (const auto* one = std::get_if<operands::NodeField>(&operand.source))
          each(one->field, {one->node, 1});
        if (const auto* its = std::get_if<operands::ItsField>(&operand.source))
          for (const operands::ItsField::Place& place : its->places) each(place.field, place.nodes);
      },
      [](const facts::Quantified&) {});
}

std::vector<LayerId> causes::layers_of(const Claim& claim) {
  std::vector<LayerId> layers;
  for_each_field(claim, [&](FieldRef field, NodeRange) { layers.push_back(field.layer); });
  std::erase(layers, kNoLayer);
  return layers;
}

WhyChain causes::why_state(const Simulation& simulation, const Story& story, std::size_t index,
                           const std::vector<FaultId>* to_blame) {
  WhyChain chain = why_counted(simulation, story, index);
  if (chain.steps.empty()) chain = why_begun(simulation, story, index, to_blame);
  const std::uint32_t mark = mark_of_blockage(simulation, story, index, chain, to_blame);
  if (mark == SentMessage::kNoMark) return chain;
  if (chain.steps.empty()) return why_mark(simulation, story, mark);
  // A node that is down was only a guess. The event that began the state now has a link to it.
  if (const auto& since = simulation.judge().judgements()[index].witness->since;
      chain.is_only_meanwhile && since)
    if (WhyChain begun = why_turn(simulation, story, *since);
        begun.mark != SentMessage::kNoMark && story.marks()[begun.mark].misses_a_set)
      chain = std::move(begun);
  add_branch(chain, why_mark(simulation, story, mark));
  return chain;
}

}  // namespace netsplit
