#include "sim/causes/chain_analysis.hpp"

#include <algorithm>

#include "sim/run/simulation.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kGapOfStep{
    "Gap: no recorded path leads back to {}, although the failure needs it.",
    "Laguna: ningún camino registrado lleva hasta {}, aunque sin ello la expectativa se cumple."};
constexpr Text kGapUnchanged{"Gap: no recorded event or refusal leads to this result.",
                             "Laguna: ningún evento ni negativa registrados llevan a este resultado."};
constexpr Text kGapNoDetail{"This run has too many nodes, so no reasons were recorded.",
                            "Esta ejecución tiene demasiados nodos, y no se registraron los motivos."};

/// Adds the steps, faults and marks of a chain. Such steps have no rows.
void add_chain(const WhyChain& chain, const Simulation& simulation, const Story& story, Analysis& result) {
  const Blueprint& blueprint = simulation.blueprint();
  add_faults(result.faults, chain.faults_besides);
  const std::size_t first = result.steps.size();
  if (!chain.steps.empty() && chain.steps.back().fault != kNoFault) {
    const WhyStep& root = chain.steps.back();
    result.steps.push_back({.kind = "step",
                            .time = story.span_of(root.fault, root.time).first,
                            .step = fault_name(root.fault, blueprint)});
  }
  for (auto step = chain.steps.rbegin(); step != chain.steps.rend(); ++step) {
    add_fault(result.faults, step->fault);
    result.steps.push_back(
        {.kind = "reason",
         .time = step->time,
         .duration = result.steps.size() == first ? Duration{0} : step->time - result.steps.back().time,
         .step = step->fault == kNoFault ? "" : fault_name(step->fault, blueprint)});
  }
  for (std::uint32_t mark = chain.mark; mark != SentMessage::kNoMark; mark = story.marks()[mark].reason.mark)
    result.marks.push_back(mark);
  for (const WhyChain& other : chain.also) add_chain(other, simulation, story, result);
  for (const WhyChain& branch : chain.branches) add_chain(branch, simulation, story, result);
}

/// Whether the chain only says that a node was down, although the node runs again at that time.
bool ends_in_past_trouble(const WhyChain& chain, const Story& story, SimTime time) {
  if (chain.steps.size() != 1 || chain.mark != SentMessage::kNoMark || chain.is_unmarked ||
      chain.start != WhyChain::Start::event)
    return false;
  const WhyStep& step = chain.steps.front();
  if (step.stopped != kNobody) return story.trouble_of(step.stopped, time, time) == nullptr;
  return story.span_of(step.fault, time).second < time;
}

}  // namespace

std::vector<Analysis::Event> events_of(const WhyChain& chain, const Story& story,
                                       const Blueprint& blueprint) {
  std::vector<Analysis::Event> events;
  for (const WhyStep& step : chain.steps) {
    if (!step.event.empty() || events.empty()) {
      events.push_back({step.time, step.event.empty() ? step.sentence : step.event, {}, step.fault});
      continue;
    }
    events.back().remarks = {step.sentence};
    if (step.fault != kNoFault)
      events.push_back({step.time,
                        fault_begins(step.fault, blueprint, story.occurrence_of(step.fault, step.time)),
                        {},
                        step.fault});
  }
  std::reverse(events.begin(), events.end());
  for (const WhyChain& branch : chain.branches)
    for (Analysis::Event& event : events_of(branch, story, blueprint)) {
      const auto is_same = [&](const Analysis::Event& e) {
        return e.time == event.time && e.text.en == event.text.en;
      };
      if (std::ranges::any_of(events, is_same)) continue;
      // A branch without a mark of its own leads to a step, so it comes first among events of the same time.
      const auto is_later = [&](const Analysis::Event& e) {
        return branch.mark == SentMessage::kNoMark ? e.time >= event.time : e.time > event.time;
      };
      const auto place = std::ranges::find_if(events, is_later);
      events.insert(place, std::move(event));
    }
  return events;
}

bool begins_too_early(const WhyChain& chain, const Judgement& judgement) {
  return judgement.witness->event == kNoEvent && chain.start == WhyChain::Start::event &&
         !chain.steps.empty() && chain.steps.front().time < judgement.opened.value_or(kStart) &&
         chain.faults_besides.empty() && chain.steps.back().fault == kNoFault;
}

void finish_with_chain(Analysis& result, const JudgedExpectation& judged, const Confirmed& confirmed) {
  const auto& [simulation, story, index] = judged;
  const Judgement& judgement = simulation.judge().judgements()[index];
  const bool has_failed = judgement.verdict == Verdict::failed;
  add_chain(result.chain, simulation, story, result);
  WhyChain& chain = result.chain;
  if (result.groups.empty() && chain.steps.empty()) {
    if (has_failed)
      result.gaps.push_back({story.has_detail() ? "unchanged" : "unrecorded",
                             say(story.has_detail() ? kGapUnchanged : kGapNoDetail)});
    return;
  }
  if (!has_failed && confirmed.needed.empty()) return;
  if (chain.is_only_meanwhile ||
      (chain.is_unmarked && chain.steps.size() == 1 && chain.steps.front().fault == kNoFault))
    result.gaps.push_back({"unchanged", say(chain.is_only_meanwhile ? kGapUnchanged : kGapUnlinked)});
  if (has_failed && result.groups.empty() && judgement.witness &&
      ends_in_past_trouble(chain, story, judgement.witness->time)) {
    result.gaps.push_back({"unchanged", say(kGapLasts)});
    chain.is_only_meanwhile = true;
  }
  for (const FaultId step : confirmed.needed)
    if (!std::binary_search(result.faults.begin(), result.faults.end(), step))
      result.gaps.push_back(
          {.kind = "step",
           .says = say(kGapOfStep, fault_in_sentence(step, simulation.blueprint(),
                                                     simulation.receipts()[step.index()].first_begin)),
           .step = fault_name(step, simulation.blueprint())});
}

}  // namespace netsplit::causes
