#include "sim/explain/short_answer.hpp"

#include <algorithm>
#include <utility>

#include "sim/causes/state_paths.hpp"
#include "sim/explain/decisions.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

using AnswerKind = ExplanationLine::Kind;

constexpr Text kFurtherLines{"… and {0} more {0:line|lines}", "… y {0} {0:línea|líneas} más"};
constexpr Text kFurtherTitle{"The further lines:", "Las demás líneas:"};
constexpr Text kMarksCut{"The run has {0} marks. These lines cover only the first {1}.",
                         "La ejecución tiene {0} marcas. Estas líneas solo cubren las {1} primeras."};
constexpr Text kDetailsTitle{"Details", "Detalles"};

/// The time of the failure, or the end of the state that the expectation is about.
SimTime end_of_question(const Judgement& judgement, const AnswerParts& parts, const Simulation& simulation) {
  constexpr int kMainPeriod = 10;
  if (const auto& time = parts.time)
    return kMainPeriod * time->other_periods > time->until - time->from ? simulation.now() : time->until;
  return judgement.witness ? judgement.witness->time : simulation.now();
}

DecisionScope scope_of(std::size_t expectation, const Explanation& answer, const AnswerParts& parts,
                       const Simulation& simulation) {
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  DecisionScope scope{.steps = disturbing_steps(simulation, answer.causes),
                      .needed = answer.causes,
                      .until = end_of_question(judgement, parts, simulation)};
  // A step that the result does not need counts only if it lasts into the time of those that it needs.
  SimTime first_needed = answer.causes.empty() ? kStart : kForever;
  for (const FaultId step : answer.causes)
    first_needed = std::min(first_needed, simulation.receipts()[step.index()].first_begin);
  std::erase_if(scope.steps, [&](FaultId step) {
    const Receipt& receipt = simulation.receipts()[step.index()];
    return receipt.last_end < first_needed && receipt.last_end > receipt.first_begin;
  });
  for (const FaultId step : scope.steps)
    scope.from = std::min(scope.from, simulation.receipts()[step.index()].first_begin);
  if (parts.calm != nullptr) scope.routine = parts.calm->kinds();
  const bool fails_anyway = parts.calm != nullptr && parts.calm->verdict(expectation) == Verdict::failed &&
                            !awaits_reaction(simulation.blueprint().scenario.expectations[expectation]);
  // Then the routine may be the cause.
  if (judgement.verdict == Verdict::failed && (fails_anyway || scope.from > scope.until)) {
    scope.from = kStart;
    scope.routine.emplace();
  }
  if (judgement.witness) scope.named = causes::concerned_in(*judgement.witness);
  const Expectations& plan = simulation.judge().plan();
  causes::for_each_field(
      plan.watches[plan.expectations[expectation].watch].claim,
      [&](FieldRef, NodeRange nodes) { scope.named = set_union(scope.named, nodes_of({nodes})); });
  if (parts.time) scope.waits = parts.time->parts;
  return scope;
}

Decisions decisions_of(const Explanation& answer, const AnswerParts& parts, const Simulation& simulation,
                       const Story& story) {
  RecordedChain chain(simulation, story);
  const auto* const index = std::get_if<ExpectationIndex>(&answer.subject);
  if (index == nullptr) {
    chain.add(answer.chain);
    return select_decisions(simulation, story, chain,
                            {.steps = answer.causes,
                             .needed = answer.causes,
                             .from = kStart,
                             .until = story.marks()[answer.chain.mark].time,
                             .asked_mark = answer.chain.mark});
  }
  const Judgement& judgement = simulation.judge().judgements()[index->value];
  if (judgement.verdict == Verdict::not_reached) return {};
  chain.add(answer.analysis.chain);
  if (judgement.verdict == Verdict::failed && judgement.witness) {
    chain.add_holders(index->value);
    if (judgement.witness->event == kNoEvent) chain.add_waiting_connections(judgement.witness->time);
  }
  if (parts.time) chain.add(*parts.time);
  chain.add_largest_group(answer.analysis);
  return select_decisions(simulation, story, chain, scope_of(index->value, answer, parts, simulation));
}

ExplanationLine line_of(const AnswerStep& step, AnswerKind kind, const Blueprint& blueprint) {
  const int decimals = moment_decimals(blueprint.scenario.length);
  return {.kind = kind,
          .text = step.says,
          .time = step.time,
          .when = {seconds_text(step.time - kStart, Language::english, decimals),
                   seconds_text(step.time - kStart, Language::spanish, decimals)},
          .is_minor = kind != AnswerKind::step,
          .is_highlighted = step.is_highlighted};
}

std::vector<ExplanationLine> lines_of(const Decisions& decisions, const Story& story,
                                      const Blueprint& blueprint) {
  std::vector<ExplanationLine> lines;
  for (const AnswerStep& step : decisions.listed) {
    lines.push_back(line_of(step, AnswerKind::step, blueprint));
    lines.back().number = lines.size();
  }
  if (lines.empty()) return lines;
  lines.front().begins_paragraph = true;
  if (!decisions.rest.empty()) {
    lines.push_back({AnswerKind::omitted, say(kFurtherLines, decisions.rest.size())});
    lines.push_back({.text = say(kFurtherTitle), .begins_paragraph = true, .is_minor = true});
  }
  for (const AnswerStep& step : decisions.rest) lines.push_back(line_of(step, AnswerKind::event, blueprint));
  if (story.marks_told() > story.marks().size())
    lines.push_back({AnswerKind::text, say(kMarksCut, story.marks_told(), story.marks().size()), true});
  return lines;
}

}  // namespace

void put_answer_first(Explanation& answer, const AnswerParts& parts, const Simulation& simulation,
                      const Story& story) {
  Decisions decisions = decisions_of(answer, parts, simulation, story);
  std::vector<ExplanationLine> lines;
  lines.reserve(parts.findings.size());
  for (const UserText& finding : parts.findings) lines.push_back({AnswerKind::finding, finding});
  std::ranges::move(lines_of(decisions, story, simulation.blueprint()), std::back_inserter(lines));
  answer.steps = std::move(decisions.listed);
  answer.quoted_step = decisions.quoted;
  if (decisions.quoted) answer.sentence = answer.steps[*decisions.quoted].says;
  const auto has_marks = [](const AnswerStep& step) {
    return std::holds_alternative<MarkLine>(step.subject);
  };
  // A limit of the recording is no gap in the protocols' decisions.
  if (std::ranges::any_of(answer.steps, has_marks))
    std::erase_if(answer.analysis.gaps, [](const auto& gap) { return gap.kind != "unrecorded"; });
  for (const auto& gap : answer.analysis.gaps) lines.push_back({AnswerKind::text, gap.says, true});
  const auto body = std::ranges::find_if(answer.lines, [](const ExplanationLine& line) {
    return line.kind != AnswerKind::heading && line.kind != AnswerKind::detail &&
           line.kind != AnswerKind::operation;
  });
  if (!lines.empty() && !answer.operations.empty()) lines.front().begins_paragraph = true;
  answer.lines.insert(body, lines.begin(), lines.end());
  put_details_last(answer);
}

void put_details_last(Explanation& answer) {
  std::erase_if(answer.lines, [](const ExplanationLine& line) { return line.kind == AnswerKind::details; });
  const auto first = std::stable_partition(answer.lines.begin(), answer.lines.end(),
                                           [](const ExplanationLine& line) { return !line.is_minor; });
  if (first == answer.lines.end()) return;
  first->begins_paragraph = false;
  answer.lines.insert(first, {.kind = AnswerKind::details, .text = say(kDetailsTitle), .is_minor = true});
}

}  // namespace netsplit
