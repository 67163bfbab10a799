// Chooses the part of a run that a sequence diagram shows.

#include <algorithm>
#include <set>

#include "sim/base/name_marks.hpp"
#include "sim/causes/state_paths.hpp"
#include "sim/sequence/sequence.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::sequence {
namespace {

constexpr Text kHowItBreaks{"How “{}” breaks", "Cómo se incumple «{}»"},
    kOneCase{"One case against “{}”", "Un caso en contra de «{}»"},
    kViolated{"Violated: {}", "Se incumple: {}"}, kAfterFault{"After {}", "Después de {}"};

UserText unmarked(const UserText& text) { return {plain_names(text.en), plain_names(text.es)}; }

void add_chain_marks(const WhyChain& chain, std::vector<std::uint32_t>& marks) {
  marks.push_back(chain.mark);
  for (const auto* others : {&chain.also, &chain.branches})
    for (const WhyChain& other : *others) add_chain_marks(other, marks);
}

/// Adds the marks and their reasons to the path. Returns the latest one, or null.
const ToldMark* add_reasons(std::vector<std::uint32_t> open, const Story& story, Focus& focus) {
  std::set<std::uint32_t> found;
  while (!open.empty()) {
    const std::uint32_t position = open.back();
    open.pop_back();
    if (position >= story.marks().size() || !found.insert(position).second) continue;
    const ToldMark& mark = story.marks()[position];
    focus.path.push_back(mark.event);
    open.push_back(mark.reason.mark);
    for (const Reason& further : mark.further) open.push_back(further.mark);
  }
  return found.empty() ? nullptr : &story.marks()[*found.rbegin()];
}

void end_with(EventId event, NodeId node, SimTime time, Focus& focus) {
  focus.window.until = time;
  focus.last = event;
  if (event != kNoEvent) focus.path.push_back(event);
  if (node != kNobody) focus.nodes = set_union(focus.nodes, {node});
}

void add_read_fields(const Watch& watch, const Expectations& plan, Focus& focus) {
  focus.reads_pairs = focus.reads_pairs || watch.pairs;
  if (watch.pairs) return;
  for (const VarietyPlan& variety : plan.varieties)
    for (const operands::ItsField::Place& place : variety.places)
      if (variety.watch && &plan.watches[*variety.watch] == &watch && place.field.layer != kNoLayer)
        focus.fields.emplace_back(place.field, place.nodes);
  causes::for_each_field(watch.claim, [&](FieldRef field, NodeRange nodes) {
    if (field.layer != kNoLayer) focus.fields.emplace_back(field, nodes);
  });
  for (std::size_t w = 0; w < plan.property_of_watch.size(); ++w)
    if (std::ranges::contains(watch.properties, plan.property_of_watch[w]))
      add_read_fields(plan.watches[w], plan, focus);
}

/// A number has many contributions. The diagram shows the example of the largest group.
void add_example(const causes::Analysis& analysis, Focus& focus) {
  SimTime until = !focus.has_goal() ? kStart : focus.window.until;
  for (const causes::Analysis::Step& step : analysis.steps) {
    if (analysis.groups.empty() || !std::ranges::contains(analysis.groups.front().path, step.row)) continue;
    if (step.event != kNoEvent) focus.path.push_back(step.event);
    focus.window.until = until = std::max(until, step.time);
  }
}

void add_operations(const std::vector<ClientOperation>& operations, const Scenario& scenario, Focus& focus) {
  for (const ClientOperation& operation : operations) {
    const auto client = std::ranges::find(scenario.node_names, plain_names(operation.client));
    for (const SimTime time : {operation.begin, operation.end}) {
      if (time == kForever || client == scenario.node_names.end()) continue;
      focus.window.until = focus.has_goal() ? std::max(focus.window.until, time) : time;
      focus.operations.emplace_back(time,
                                    NodeId{static_cast<std::uint32_t>(client - scenario.node_names.begin())});
    }
  }
}

void add_answer_steps(const std::vector<AnswerStep>& steps, Focus& focus) {
  for (AnswerStep step : steps) {
    step.says = unmarked(step.says);
    if (step.event != kNoEvent) focus.path.push_back(step.event);
    focus.window.from = std::min(focus.window.from, step.time);
    if (step.event != kNoEvent && step.time > focus.window.until)
      end_with(step.event, step.node, step.time, focus);
    focus.steps.push_back(std::move(step));
  }
}

void add_verdict_of(std::size_t index, const Simulation& run, Focus& focus) {
  const ExpectationSpec& spec = run.blueprint().scenario.expectations[index];
  const Judgement& judgement = run.judge().judgements()[index];
  const Expectations& plan = run.judge().plan();
  // By Mode. They are keys of the file.
  constexpr const char* kModeKeys[] = {"always: ", "never: ", "eventually: ", "finally: ", ""};
  const UserText says =
      spec.says.empty() ? both(kModeKeys[static_cast<std::size_t>(spec.mode)] + spec.claim.text) : spec.says;
  const bool has_failed = judgement.verdict == Verdict::failed;
  if (has_failed) focus.title = say(kHowItBreaks, says);
  if (!judgement.witness) return;
  const Witness& witness = *judgement.witness;
  const Watch& watch = plan.watches[plan.expectations[index].watch];
  if (witness.event == kNoEvent && !watch.metrics.empty() && focus.has_goal()) {
    if (has_failed && focus.operations.empty()) focus.title = say(kOneCase, says);
    else if (has_failed) focus.violation = say(kViolated, says);
    return;
  }
  focus.nodes = set_union(focus.nodes, causes::concerned_in(witness));
  if (witness.since && witness.since->event != kNoEvent) focus.path.push_back(witness.since->event);
  end_with(witness.event, witness.node, witness.time, focus);
  if (!focus.has_goal())
    focus.window.from =
        judgement.opened.value_or(kStart) < witness.time ? judgement.opened.value_or(kStart) : kStart;
  if (!has_failed) return;
  focus.violation = say(kViolated, says);
  add_read_fields(watch, plan, focus);
}

}  // namespace

Focus focus_of(const Explainer& explainer, const Explanation& explanation) {
  const Story& story = explainer.story();
  Focus focus{unmarked(explanation.what)};
  if (const auto* fault = std::get_if<FaultId>(&explanation.subject)) {
    focus.title = say(kAfterFault, unmarked(fault_in_sentence(*fault, explainer.simulation().blueprint())));
    const auto began = std::ranges::find(story.moments(), *fault, &FaultMoment::fault);
    focus.window.from = began == story.moments().end() ? kForever : began->time;
    return focus;
  }
  std::vector<std::uint32_t> marks;
  add_chain_marks(explanation.chain, marks);
  add_chain_marks(explanation.analysis.chain, marks);
  if (const ToldMark* mark = add_reasons(std::move(marks), story, focus))
    end_with(mark->event, mark->node, mark->time, focus);
  add_example(explanation.analysis, focus);
  add_operations(explanation.operations, explainer.simulation().blueprint().scenario, focus);
  if (const auto* record = std::get_if<Record>(&explanation.subject))
    end_with(record->event != kNoEvent ? record->event : record->cause, record->node, record->time, focus);
  if (const auto* index = std::get_if<ExpectationIndex>(&explanation.subject))
    add_verdict_of(index->value, explainer.simulation(), focus);
  add_answer_steps(explanation.steps, focus);
  return focus;
}

Focus usual_focus(const Explainer& explainer, std::size_t expectations) {
  const Simulation& run = explainer.simulation();
  const std::vector<Judgement>& judgements = run.judge().judgements();
  std::optional<std::size_t> first;
  for (std::size_t e = 0; e < expectations; ++e)
    if (judgements[e].verdict == Verdict::failed &&
        (!first || judgements[e].decided.value_or(kForever) < judgements[*first].decided.value_or(kForever)))
      first = e;
  if (first) return focus_of(explainer, explainer.explain(ExpectationIndex{*first}));
  for (const RunReport::Harm& harm : make_report(run, explainer.story(), {}).harm) {
    if (!harm.subject) continue;
    Focus focus = focus_of(explainer, explainer.explain(*harm.subject));
    focus.violation = unmarked(harm.says);
    return focus;
  }
  const std::vector<FaultMoment>& moments = explainer.story().moments();
  return {run.blueprint().scenario.called(), {moments.empty() ? kStart : moments.front().time, kForever}};
}

}  // namespace netsplit::sequence
