#include "sim/causes/state_paths.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/setup/field_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kSilenceIsKept{"nothing has arrived from {0} since {1} began at {2}",
                              "no llega nada de {0} desde que empezó {1}, a los {2}"};
constexpr Text kNoNewAttempt{
    "since the end of {0}, {1} and {2} have sent each other no message of this protocol",
    "desde el fin de {0}, {1} y {2} no se han enviado ningún mensaje de este protocolo"};

/// The fault that stops the awaited messages at that time, or kNoFault.
FaultId keeper_of(const Absence& silence, const Story& story, SimTime time) {
  if (const Trouble* const trouble = story.trouble_of(silence.silent, time, time);
      trouble != nullptr && trouble->end > time)
    return trouble->by;
  FaultId keeper = kNoFault;
  story.messages().look_back(silence.from, silence.to, silence.port, [&](const SentMessage& message) {
    if (message.sent > time || message.fate == SentMessage::Fate::under_way) return true;
    if (message.fate != SentMessage::Fate::delivered) keeper = message.fault;
    return false;
  });
  return keeper;
}

class StatePaths {
 public:
  StatePaths(const Blueprint& blueprint, const Story& story, Walker& walker, WhyChain& chain)
      : blueprint_(blueprint), story_(story), walker_(walker), chain_(chain) {}

  Groups find(const Claim& claim, const Witness& witness) {
    Grouping grouping(walker_);
    if (chain_.mark != SentMessage::kNoMark) {
      const ToldMark* mark = &story_.marks()[chain_.mark];
      while (mark->reason.mark != SentMessage::kNoMark) mark = &story_.marks()[mark->reason.mark];
      if (const std::optional<Absence>& absence = mark->reason.absence) {
        add_silence(*absence, grouping);
        if (witness.event == kNoEvent) add_lasting_silence(*absence, witness.time);
      }
    } else if (witness.since && witness.since->event != kNoEvent &&
               (chain_.steps.empty() || chain_.is_unmarked)) {
      const RowId row = walker_.graph().row_of(witness.since->event);
      if (Cause cause = row == kNoRow ? Cause{} : walker_.cause_of(row);
          cause.is_found() && chain_.steps.size() < 2) {
        grouping.add({std::move(cause), 1, row, at(row).time});
        chain_ = {};
      }
    }
    if (grouping.empty() && witness.event == kNoEvent) add_open_wait(claim, witness, grouping);
    return {.counted = Groups::Counted::events, .all = grouping.take()};
  }

 private:
  const Row& at(RowId row) const { return walker_.at(row); }

  /// The layer that has the state may wait for a condition on behalf of its node.
  void add_open_wait(const Claim& claim, const Witness& witness, Grouping& grouping) {
    const NodeSet nodes = concerned_in(witness);
    const std::vector<LayerId> layers = layers_of(claim);
    const Graph& graph = walker_.graph();
    for (ItemId item = 0; item < graph.items.size() && witness.time < graph.until; ++item) {
      const Item& awaited = graph.items[item];
      const auto is_its = [&](LayerId layer) {
        return blueprint_.protocols[layer.index()]->name == blueprint_.protocols[awaited.layer.index()]->name;
      };
      if (awaited.layer == kNoLayer || !contains(nodes, awaited.which.peer) ||
          std::ranges::none_of(layers, is_its))
        continue;
      for (const RowId id : walker_.rows_of(item))
        if (at(id).kind == Row::Kind::wait && at(id).time < witness.time && at(id).until > witness.time &&
            walker_.resource_of(id)->kind == Resource::Kind::condition)
          return grouping.add({walker_.cause_of_delay(id, witness.time), 1, id, witness.time});
    }
  }

  /// Finds the first message that did not come, or the timer that should have sent it.
  void add_silence(const Absence& absence, Grouping& grouping) {
    for (RowId id = 0; id < walker_.graph().rows.size(); ++id) {
      const Row& row = at(id);
      if (row.node != absence.from) continue;
      const bool is_message = absence.count != 0 && row.kind == Row::Kind::sent && row.other == absence.to &&
                              row.time == absence.first_sent && row.layer == absence.layer;
      const bool is_unsent = absence.count == 0 && absence.disturbance && row.kind == Row::Kind::wait &&
                             row.layer == kNoLayer && row.index == kProcessor && row.time < absence.noticed &&
                             row.until >= absence.noticed;
      if (!is_message && !is_unsent) continue;
      if (Cause cause = walker_.cause_of_delay(id, absence.noticed); cause.resource != kNoRow)
        grouping.add({std::move(cause), 1, id, absence.noticed});
      return;
    }
  }

  /// Adds a sentence if a silence outlasted its fault, although both nodes ran.
  void add_lasting_silence(const Absence& absence, SimTime until) {
    const std::vector<FaultId> faults = story_.faults_of(absence);
    const SimTime end = faults.size() == 1 ? story_.span_of(faults.front(), until).second : kForever;
    if (end >= until || absence.port == kNoPort || story_.messages().size() >= StoryLimits{}.messages) return;
    for (const auto& [from, to] : {std::pair(absence.from, absence.to), std::pair(absence.to, absence.from)})
      if (story_.trouble_of(from, end + Duration{1}, until) != nullptr ||
          story_.messages().tally(from, to, absence.port, end, until).sent != 0)
        return;
    const UserText silence =
        say(kNoNewAttempt, fault_in_sentence(faults.front(), blueprint_),
            name_in_sentence(absence.from, blueprint_), name_in_sentence(absence.to, blueprint_));
    chain_.branches.emplace_back().steps.push_back(
        {.sentence = silence, .time = until, .event = silence, .is_own_event = true});
  }

  const Blueprint& blueprint_;
  const Story& story_;
  Walker& walker_;
  WhyChain& chain_;
};

}  // namespace

WhyChain why_kept(WhyChain chain, const Simulation& simulation, const Story& story, SimTime until) {
  if (chain.mark == SentMessage::kNoMark || chain.is_only_meanwhile) return chain;
  const ToldMark& mark = story.marks()[chain.mark];
  if (!mark.reason.absence || mark.ended <= until) return chain;
  const Absence& silence = *mark.reason.absence;
  const FaultId keeper = keeper_of(silence, story, until);
  const FaultId first = chain.steps.back().fault;
  if (keeper == kNoFault || keeper == first ||
      (first != kNoFault && story.span_of(first, mark.time).second >= until))
    return chain;
  const auto [begin, end] = story.span_of(keeper, until);
  if (end < until || silence.since > begin) return chain;
  const Blueprint& blueprint = simulation.blueprint();
  const UserText says = says_of(mark, blueprint);
  WhyChain kept{.what = chain.what, .mark = chain.mark, .faults_besides = chain.faults_besides};
  kept.steps = {{.sentence = says, .brief = says, .time = mark.time, .event = says, .mark = chain.mark}};
  const UserText begins = fault_begins(keeper, blueprint, story.occurrence_of(keeper, begin));
  const UserText since = say(kSilenceIsKept, name_in_sentence(silence.silent, blueprint),
                             fault_in_sentence(keeper, blueprint), time_text(begin, blueprint));
  kept.steps.push_back({.sentence = begins, .brief = since, .time = begin, .fault = keeper, .event = begins});
  kept.branches.emplace_back().steps.push_back(
      {.sentence = since, .time = until, .event = since, .is_own_event = true});
  add_fault(kept.faults_besides, keeper);
  kept.start = WhyChain::Start::keeper;
  return kept;
}

Groups paths_of_state(const Simulation& simulation, const Story& story, Walker& walker,
                      std::size_t expectation, WhyChain& chain) {
  const Expectations& plan = simulation.judge().plan();
  return StatePaths(simulation.blueprint(), story, walker, chain)
      .find(plan.watches[plan.expectations[expectation].watch].claim,
            *simulation.judge().judgements()[expectation].witness);
}

}  // namespace netsplit::causes
