// Chooses the mark that explains the state in which an expectation was judged.

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "sim/causes/analysis.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/causes/state_paths.hpp"
#include "sim/causes/violating_operation.hpp"
#include "sim/causes/why.hpp"
#include "sim/causes/why_two_holders.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/subjects.hpp"
#include "sim/words/fault_text.hpp"

namespace netsplit {
namespace {

constexpr Text kLastsToTheEnd{"It lasts to the end of the run.", "Dura hasta el final de la ejecución."};
constexpr Text kNotWithdrawn{"This report was not withdrawn: {0} because of {1}, {2}.",
                             "Ese aviso no se retiró: {0} por {1}, {2}."};
constexpr Text kEndedAt{"It ended at {}.", "Acabó a los {}."};
constexpr Text kEndedBy{"What ended it: {}.", "Lo que acabó con ello: {}."};

/// Finds the first mark that belongs to a total that the claim read and that is not 0. kNoMark if there is
/// none.
std::uint32_t mark_of_metric(const Story& story, const Witness& witness, const Blueprint& blueprint) {
  for (const Finding& reading : witness.readings) {
    if (!reading.value || reading.value->number == 0) continue;
    std::string wanted = reading.text;
    std::replace(wanted.begin(), wanted.end(), '.', '-');
    const Vocabulary& vocabulary = *blueprint.expectations->vocabulary;
    const std::size_t metric = vocabulary.metric(reading.text);
    if (metric < vocabulary.metrics().size() && !vocabulary.metrics()[metric].mark.empty())
      wanted = vocabulary.metrics()[metric].mark;
    for (std::uint32_t i = 0; i < story.marks().size() && story.marks()[i].time <= witness.time; ++i) {
      const ToldMark& mark = story.marks()[i];
      if (blueprint.protocols[mark.layer.index()]->marks[mark.index].name == wanted) return i;
    }
  }
  return SentMessage::kNoMark;
}

/// The mark of the event that the claim counts, as `count(rewind)` does. kNoMark if there is none.
std::uint32_t counted_mark(const Story& story, EventId event, const Claim& claim) {
  std::uint32_t found = SentMessage::kNoMark;
  const auto look = [&](const Operand& operand, const facts::Quantified*) {
    const auto* count = std::get_if<operands::MarkCount>(&operand.source);
    if (count == nullptr) return;
    for (const std::uint32_t position : story.marks_of(event)) {
      const ToldMark& mark = story.marks()[position];
      if (std::binary_search(count->marks.begin(), count->marks.end(), MarkRef{mark.layer, mark.index}) &&
          (count->by_anyone || contains(count->by, mark.node)))
        found = position;
    }
  };
  walk(claim, look, [](const facts::Quantified&) {});
  return found;
}

/// Whether the operation read a replicated value. The graph then knows which write it has missed.
bool reads_a_copy(const causes::Graph* graph, OperationId operation) {
  const causes::RowId end = graph == nullptr ? causes::kNoRow : graph->row_of(operation);
  for (causes::RowId id = end; id != causes::kNoRow && id > graph->rows[end].link;
       id = graph->rows[id].parent)
    if (const causes::Row& row = graph->rows[id];
        row.kind == causes::Row::Kind::read && graph->items[row.item].node == kNobody)
      return true;
  return false;
}

/// The last mark before an operation's answer that names what it was about: account-7 of a question for the
/// balance of 7. kNoMark if there is none.
std::uint32_t mark_of_subject(const Story& story, const Operation& operation, const Blueprint& blueprint) {
  const std::string ending = fmt::format("-{}", operation.key);
  std::uint32_t last = SentMessage::kNoMark;
  for (std::uint32_t i = 0; i < story.marks().size() && story.marks()[i].time <= operation.ended; ++i) {
    const ToldMark& mark = story.marks()[i];
    const std::vector<FieldInfo>& fields = blueprint.protocols[mark.layer.index()]->marks[mark.index].fields;
    for (std::size_t f = 0; f < fields.size(); ++f)
      if (fields[f].type == FieldType::label && mark.fields[f].value.word.ends_with(ending)) last = i;
  }
  return last;
}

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

struct TimedCondition {
  const ProtocolInfo* home = nullptr;
  SimTime end = kForever;
};

/// Finds the condition whose seconds were read.
std::optional<TimedCondition> condition_of(const Simulation& simulation, const Story& story,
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
    return TimedCondition{vocabulary.properties()[vocabulary.metrics()[metric].of].home,
                          end == changes.end() ? kForever : end->at};
  }
  return {};
}

/// What ended the condition whose seconds were read, as a sentence; empty if none were.
UserText end_of_condition(const Simulation& simulation, const Story& story, const Witness& witness) {
  const auto condition = condition_of(simulation, story, witness);
  if (!condition) return {};
  if (condition->end == kForever) return say(kLastsToTheEnd);
  const Blueprint& blueprint = simulation.blueprint();
  for (std::uint32_t i = 0; i < story.marks().size() && story.marks()[i].time <= condition->end; ++i)
    if (story.marks()[i].time == condition->end &&
        blueprint.protocols[story.marks()[i].layer.index()].get() == condition->home)
      return say(kEndedBy, why_mark(simulation, story, i).steps.front().sentence);
  return say(kEndedAt, time_text(condition->end, blueprint));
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

/// Where an answer was lost: what stopped the first node that was asked in vain from then on. Empty if the
/// others live.
UserText asked_in_vain(const Simulation& simulation, const Story& story, const Turn& since, SimTime until) {
  const SentMessage* const lost = story.lost_of(since.event, since.time);
  if (lost == nullptr) return {};
  for (const Trouble& trouble : story.troubles()) {
    if (trouble.kind != Trouble::Kind::exited || trouble.begin < since.time || trouble.end <= until) continue;
    if (story.messages().tally(lost->from, trouble.node, lost->port, trouble.begin, until).sent == 0)
      continue;
    return why_down(simulation, story, {trouble.node}, until).steps.front().sentence;
  }
  return {};
}

/// The nodes that the claim is about: those that it names, or else those in the sets that it read.
NodeSet in_question(const Witness& witness, const Claim& claim) {
  NodeSet nodes = named_in(claim);
  if (!nodes.empty()) return nodes;
  for (const Finding& reading : witness.readings)
    if (reading.value && reading.value->type == ValueType::nodes)
      nodes = set_union(nodes, reading.value->nodes);
  return nodes;
}

/// Returns the mark if its state still lasts, as a suspicion does until the node is trusted again. Otherwise
/// returns the last such mark of another node whose state lasts, if there is one.
std::uint32_t still_so(const Story& story, std::uint32_t mark, SimTime until, const Blueprint& blueprint) {
  const ToldMark& given = story.marks()[mark];
  if (given.ended > until) return mark;
  const Subjects subjects = subjects_of(given, blueprint);
  for (std::size_t i = story.marks().size(); i-- > 0;) {
    const ToldMark& m = story.marks()[i];
    if (m.time <= until && m.ended > until && m.index == given.index &&
        blueprint.protocols[m.layer.index()]->name == blueprint.protocols[given.layer.index()]->name &&
        subjects_of(m, blueprint) == subjects)
      return static_cast<std::uint32_t>(i);
  }
  return mark;
}

/// If the chain's mark is another node's report, and that node went down before it withdrew the report, adds
/// the fault that took it down.
void add_lost_witness(const Story& story, const NodeSet& concerned, SimTime until, const Blueprint& blueprint,
                      const std::vector<FaultId>* to_blame, WhyChain& chain) {
  const ToldMark& mark = story.marks()[chain.mark];
  const std::vector<MarkInfo>& kinds = blueprint.protocols[mark.layer.index()]->marks;
  const auto ends_it = [&](const MarkInfo& later) { return ends_state(later, kinds[mark.index]); };
  const bool is_report = !subjects_of(mark, blueprint).empty() && std::ranges::any_of(kinds, ends_it);
  if (!is_report || mark.ended <= until || contains(concerned, mark.node)) return;
  const Trouble* const trouble = story.trouble_of(mark.node, until, until);
  if (trouble == nullptr || trouble->by == kNoFault) return;
  add_besides(chain,
              say(kNotWithdrawn, words_of(*trouble, blueprint), fault_in_sentence(trouble->by, blueprint),
                  span_text(trouble->begin, trouble->end)),
              trouble->by, to_blame);
}

/// A node may mark the same of several others, one after the other: it suspects them, or takes them out. The
/// last mark about a node in question explains the state. If none is about these, the last one whose state
/// lasts does.
std::uint32_t last_alike(const Story& story, std::uint32_t mark, const NodeSet& in_question, SimTime until,
                         const Blueprint& blueprint) {
  const ToldMark& first = story.marks()[mark];
  if (subjects_of(first, blueprint).empty()) return mark;
  std::uint32_t about_one = SentMessage::kNoMark, lasting = SentMessage::kNoMark;
  // One event may have such a mark for each of several nodes.
  for (std::uint32_t i = story.marks_of(first.event).front();
       i < story.marks().size() && story.marks()[i].time <= until; ++i) {
    if (!are_alike(story.marks()[i], first)) continue;
    mark = i;
    if (story.marks()[i].ended > until) lasting = i;
    if (is_about(story.marks()[i], in_question, blueprint)) about_one = i;
  }
  if (about_one != SentMessage::kNoMark) return about_one;
  return lasting != SentMessage::kNoMark ? lasting : mark;
}

/// The last mark in which a node said, since it became so, why it stays so: a reason that the layer gave
/// whose field was read. kNoMark if there is none.
std::uint32_t reason_given_since(const Story& story, const NodeSet& nodes, const std::vector<LayerId>& read,
                                 const Turn& turn, SimTime until, const Blueprint& blueprint) {
  for (std::size_t i = story.marks().size(); i-- > 0 && story.marks()[i].time > turn.time;) {
    const ToldMark& mark = story.marks()[i];
    const bool is_read = std::find(read.begin(), read.end(), mark.layer) != read.end();
    if (mark.time > until || mark.ended <= until || mark.because.empty() || !is_read ||
        !contains(nodes, mark.node))
      continue;
    if (blueprint.protocols[mark.layer.index()]->marks[mark.index].ends.empty())
      return static_cast<std::uint32_t>(i);
  }
  return SentMessage::kNoMark;
}

/// Explains how the state began.
WhyChain why_begun(const Simulation& simulation, const Story& story, std::size_t index,
                   const std::vector<FaultId>* to_blame) {
  const Judgement& judgement = simulation.judge().judgements()[index];
  if (judgement.verdict == Verdict::not_reached) return {};
  const Offence offence = offence_in(simulation, index);
  if (const Operation* o = offence.operation; o != nullptr && o->discarded) {
    const std::vector<std::uint32_t> marks = story.marks_of(o->discarded_event);
    return marks.empty() ? WhyChain{} : why_mark(simulation, story, marks.front());
  }
  if (!judgement.witness) return {};
  const Witness& witness = *judgement.witness;
  const Blueprint& blueprint = simulation.blueprint();
  const Expectations& all = *blueprint.expectations;
  const Claim& claim = all.watches[all.expectations[index].watch].claim;
  if (offence.operation != nullptr && offence.operation->acknowledged() &&
      !reads_a_copy(story.graph(), offence.operation->id))
    if (const auto mark = mark_of_subject(story, *offence.operation, blueprint); mark != SentMessage::kNoMark)
      return why_mark(simulation, story, mark);
  if (const std::uint32_t mark = mark_of_metric(story, witness, blueprint); mark != SentMessage::kNoMark)
    return why_mark(simulation, story, mark);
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
    if (const std::uint32_t mark = counted_mark(story, witness.since->event, claim);
        mark != SentMessage::kNoMark)
      return why_mark(simulation, story, mark);
    ClaimedOf of = property_in(simulation, witness);
    const NodeSet holders = of.nodes;
    of.seen = witness.time;
    // After a failure, the chain also includes the last mark of the condition's layers.
    if (judgement.verdict == Verdict::failed) of.layers = causes::layers_of(claim);
    // The node of the change occurs in all its own marks, so it cannot select among them.
    of.nodes = set_difference(of.nodes, NodeSet{witness.since->node});
    of.nodes = set_union(of.nodes, named_in(claim));
    WhyChain chain = why_turn(simulation, story, *witness.since, of);
    // A number began to grow with the first.
    const auto is_number = [](const Finding& f) {
      return f.value && f.value->type == ValueType::number && !f.is_size;
    };
    const auto is_set = [](const Finding& f) { return f.value && f.value->type == ValueType::nodes; };
    const bool counts = std::any_of(witness.readings.begin(), witness.readings.end(), is_number);
    const bool is_turn_of_property = of.home != nullptr;
    if (chain.mark != SentMessage::kNoMark && !was_broken && !counts && !is_turn_of_property) {
      // Which nodes are in a set follows from what was marked of each of them.
      const std::uint32_t given =
          std::any_of(witness.readings.begin(), witness.readings.end(), is_set)
              ? SentMessage::kNoMark
              : reason_given_since(story, concerned, of.layers, *witness.since, witness.time, blueprint);
      if (given != SentMessage::kNoMark) return why_mark(simulation, story, given);
      const std::uint32_t last =
          last_alike(story, chain.mark, in_question(witness, claim), witness.time, blueprint);
      chain = why_mark(simulation, story, still_so(story, last, witness.time, blueprint));
      add_lost_witness(story, concerned, witness.time, blueprint, to_blame, chain);
      return chain;
    }
    if (!chain.steps.empty()) {
      if (holders.size() == 2) add_other_holder(simulation, story, holders, witness.time, to_blame, chain);
      if (chain.meanwhile.empty()) chain.meanwhile = end_of_condition(simulation, story, witness);
      if (chain.meanwhile.empty() && !was_broken)
        chain.meanwhile = asked_in_vain(simulation, story, *witness.since, witness.time);
      return chain;
    }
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
  const SimTime end =
      std::min(witness.time, condition_of(simulation, story, witness).value_or(TimedCondition{}).end);
  const SimTime begin = witness.since ? witness.since->time : kStart;
  const auto is_linked = [&](const std::vector<FaultId>& faults) {
    if (!chain.steps.empty())
      return std::ranges::any_of(faults, [&](FaultId fault) { return names_fault(chain, fault); });
    return to_blame != nullptr && !to_blame->empty() &&
           std::ranges::all_of(*to_blame, [&](FaultId fault) { return may_blame(fault, &faults); });
  };
  for (std::size_t i = story.marks().size(); i-- > 0 && story.marks()[i].time > begin;) {
    const ToldMark& mark = story.marks()[i];
    if ((!mark.misses_a_set && mark.further.empty()) || mark.time > end) continue;
    const bool is_read = blueprint.protocols[mark.layer.index()].get() == home ||
                         (std::ranges::count(layers, mark.layer) != 0 &&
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

std::vector<LayerId> causes::layers_of(const Claim& claim) {
  std::vector<LayerId> layers;
  walk(
      claim,
      [&](const Operand& operand, const facts::Quantified*) {
        if (const auto* one = std::get_if<operands::NodeField>(&operand.source))
          layers.push_back(one->field.layer);
        if (const auto* its = std::get_if<operands::ItsField>(&operand.source))
          for (const operands::ItsField::Place& place : its->places) layers.push_back(place.field.layer);
      },
      [](const facts::Quantified&) {});
  std::erase(layers, kNoLayer);
  return layers;
}

WhyChain causes::why_state(const Simulation& simulation, const Story& story, std::size_t index,
                           const std::vector<FaultId>* to_blame) {
  WhyChain chain = why_begun(simulation, story, index, to_blame);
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
