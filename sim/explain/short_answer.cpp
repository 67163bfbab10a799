#include "sim/explain/short_answer.hpp"

#include <algorithm>
#include <utility>

#include "sim/causes/mark_reason.hpp"
#include "sim/causes/path_text.hpp"
#include "sim/causes/refusals.hpp"
#include "sim/explain/answer_steps.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

using AnswerKind = ExplanationLine::Kind;

constexpr Text kFirstSentence{"Reason: {}.", "Motivo: {}."};
constexpr Text kDuringFault{"during {0}, {1}", "durante {0}, {1}"},
    kAfterFaults{"after {0}, {1}", "tras {0}, {1}"};
constexpr Text kTwoFaults{"{0} and {1}", "{0} y {1}"};
constexpr Text kMostOfWait{"it takes {0}, and {1} of that passes {2}",
                           "tarda {0}, y {1} de ese tiempo pasan {2}"};
constexpr Text kWholeWait{"it takes {0} {2}", "pasan {0} {2}"};
constexpr Text kMostOfState{"{3} lasts {0}, and {1} of that passes {2}",
                            "{3} dura {0}, y {1} de ese tiempo pasan {2}"};
constexpr Text kWholeState{"{3} lasts {0}, {2}", "{3} dura {0}, {2}"};
constexpr Text kWaitForRefusal{"it takes {0}, because {1}", "tarda {0}, porque {1}"};
constexpr Text kStateForRefusal{"{2} lasts {0}, because {1}", "{2} dura {0}, porque {1}"};
constexpr Text kNextLargest{"The next largest part is {0}: {1}.", "La siguiente parte es de {0}: {1}."};
constexpr Text kDetailsTitle{"Details", "Detalles"};
/// By ExpectationSpec::Mode.
constexpr Text kJudged[] = {{"the expectation fails", "la expectativa deja de cumplirse"},
                            {"the expectation fails", "la expectativa deja de cumplirse"},
                            {"the time of the expectation ends", "se acaba el plazo de la expectativa"},
                            {"the run ends", "termina la ejecución"},
                            {"the expectation is checked", "se comprueba la expectativa"}};

/// The first sentence without its faults.
struct Clause {
  UserText text{};
  SimTime time = kStart;
  /// The mark whose rule it gives.
  std::uint32_t quoted = SentMessage::kNoMark;
  /// It needs no fault in front.
  bool is_complete = false;
};

/// A result has a rule of its own, follows from a decision, or follows from the next step.
Clause clause_of_marks(const WhyChain& chain, const Story& story, const Blueprint& blueprint) {
  // A shorter rule, such as "it was downed", says less than the decision behind it.
  constexpr std::size_t kShortestRule = 40;
  const WhyStep& result = chain.steps.front();
  if (!chain.verdict.empty())
    return {chain.verdict, result.time,
            chain.start == WhyChain::Start::event ? SentMessage::kNoMark : chain.mark,
            chain.start != WhyChain::Start::event || !chain.meanwhile.empty()};
  if (result.mark >= story.marks().size())
    return {chain.steps.size() == 1 ? result.sentence : brief_of(chain), result.time, result.mark, true};
  const ToldMark& mark = story.marks()[result.mark];
  const UserText says = says_of(mark, blueprint), rule = rule_of(mark, blueprint);
  const auto decision = std::ranges::find_if(chain.steps, &WhyStep::is_decision);
  if (decision != chain.steps.end() && decision != chain.steps.begin() &&
      display_width(rule.in(Language::english)) < kShortestRule) {
    const ToldMark& decided = story.marks()[decision->mark];
    const UserText why = with_pronoun(decided.because, decided, blueprint);
    return {with_reason(says, with_remark(says_of(decided, blueprint), why)), result.time, decision->mark};
  }
  const auto first = std::find_if(chain.steps.rbegin(), chain.steps.rend(),
                                  [&](const WhyStep& step) { return step.mark < story.marks().size(); });
  if (first->mark != result.mark && !result.is_decision &&
      display_width(rule.in(Language::english)) < kShortestRule) {
    const ToldMark& origin = story.marks()[first->mark];
    const UserText why = with_pronoun(rule_of(origin, blueprint), origin, blueprint);
    return {with_reason(says, with_remark(says_of(origin, blueprint), why)), result.time, first->mark};
  }
  if (!rule.empty()) return {with_rule(mark, blueprint), result.time, result.mark};
  const UserText reason =
      reason_words(mark, story, blueprint, mark.reason.absence ? Length::whole : Length::brief).text;
  return {with_reason(says, with_pronoun(reason, mark, blueprint)), result.time, result.mark};
}

Clause clause_of_time(const causes::DividedTime& time, const Story& story, const Blueprint& blueprint) {
  const causes::DurationPart& longest =
      *std::ranges::max_element(time.parts, {}, &causes::DurationPart::time);
  const Duration whole = time.until - time.from;
  if (const std::uint32_t refusal =
          longest.mark < story.marks().size()
              ? causes::refusal_during(story.marks()[longest.mark], longest.time, story, blueprint)
              : SentMessage::kNoMark;
      refusal != SentMessage::kNoMark) {
    const ToldMark& mark = story.marks()[refusal];
    const UserText why = with_remark(says_of(mark, blueprint), rule_of(mark, blueprint));
    return {say(time.property.empty() ? kWaitForRefusal : kStateForRefusal, both(to_three_digits(whole)), why,
                time.property),
            time.until, refusal};
  }
  const bool is_all = to_three_digits(longest.time) == to_three_digits(whole);
  const Text& sentence =
      time.property.empty() ? (is_all ? kWholeWait : kMostOfWait) : (is_all ? kWholeState : kMostOfState);
  return {say(sentence, both(to_three_digits(whole)), both(to_three_digits(longest.time)), longest.says,
              time.property),
          time.until};
}

/// Puts the faults in front of the clause. Three or more are left to the sentence about the repeated runs.
UserText with_faults(const Clause& clause, const std::vector<FaultId>& faults, const Simulation& simulation,
                     const Story& story) {
  if (clause.is_complete || faults.empty() || faults.size() > 2) return clause.text;
  const auto named = [&](FaultId fault) {
    return fault_in_sentence(fault, simulation.blueprint(), simulation.receipts()[fault.index()].first_begin);
  };
  if (std::ranges::any_of(
          faults, [&](FaultId fault) { return story.span_of(fault, clause.time).first > clause.time; }))
    return clause.text;
  if (faults.size() == 2)
    return say(kAfterFaults, say(kTwoFaults, named(faults[0]), named(faults[1])), clause.text);
  const SimTime end = story.span_of(faults.front(), clause.time).second;
  return say(end != kForever && end > clause.time ? kDuringFault : kAfterFaults, named(faults.front()),
             clause.text);
}

UserText listed_steps(const std::vector<FaultId>& faults, const Blueprint& blueprint) {
  UserText list;
  for (const FaultId fault : faults) list = joined(list, ", ", fault_in_sentence(fault, blueprint));
  return list;
}

/// The step with whose beginning or end the time of the expectation begins. A run without it tests nothing.
FaultId opening_step(const Explanation& answer, const Simulation& simulation) {
  const auto* const index = std::get_if<ExpectationIndex>(&answer.subject);
  if (index == nullptr) return kNoFault;
  const Expectation& stated = simulation.judge().plan().expectations[index->value];
  return stated.mode == ExpectationSpec::Mode::eventually ? stated.window.begin.fault : kNoFault;
}

std::vector<causes::Analysis::Event> events_with_others(const WhyChain& chain, const Story& story,
                                                        const Blueprint& blueprint) {
  std::vector<causes::Analysis::Event> events = causes::events_of(chain, story, blueprint);
  for (const WhyChain& other : chain.also) {
    const auto more = causes::events_of(other, story, blueprint);
    events.insert(events.begin(), more.begin(), more.end());
  }
  std::stable_sort(events.begin(), events.end(),
                   [](const auto& a, const auto& b) { return a.time < b.time; });
  return events;
}

/// A time that only lasts until a fault ends does not show what the work waited for.
bool waits_for_resource(const Explanation& answer, const causes::DividedTime& time) {
  return answer.analysis.bottleneck && !answer.analysis.reason.empty() &&
         std::ranges::max_element(time.parts, {}, &causes::DurationPart::time)->layer == kNoLayer;
}

void find_answer(Explanation& answer, const AnswerParts& parts, const Simulation& simulation,
                 const Story& story) {
  const Blueprint& blueprint = simulation.blueprint();
  const causes::Analysis& analysis = answer.analysis;
  const auto* const index = std::get_if<ExpectationIndex>(&answer.subject);
  const WhyChain& chain = index != nullptr ? analysis.chain : answer.chain;
  std::vector<FaultId> shown = answer.causes, named = answer.causes;
  add_fault(shown, opening_step(answer, simulation));
  // Without the fault that calls for a reaction, the reaction is missing too. So no repeated run confirms it.
  if (chain.start == WhyChain::Start::refusal || chain.start == WhyChain::Start::partial_refusal)
    for (const WhyStep& step : chain.steps) add_fault(shown, step.fault);
  StepChooser chooser(simulation, story, shown);
  Clause clause;
  if (parts.time && chain.start != WhyChain::Start::refusal && !waits_for_resource(answer, *parts.time)) {
    if (!analysis.reason.empty() && analysis.groups.front().size.empty())
      answer.lines.push_back(
          {.text = say(kFirstSentence, analysis.reason), .begins_paragraph = true, .is_minor = true});
    clause = clause_of_time(*parts.time, story, blueprint);
    // "After «cut», it took 5 s" must count from that fault.
    const Duration near = (parts.time->until - parts.time->from) / 10;
    std::erase_if(named, [&](FaultId fault) {
      return std::chrono::abs(story.span_of(fault, parts.time->until).first - parts.time->from) > near;
    });
    chooser.add_parts(*parts.time, clause.quoted);
  } else if (!chain.steps.empty() && !chain.is_only_meanwhile) {
    clause = clause_of_marks(chain, story, blueprint);
    if (!analysis.reason.empty()) chooser.add_events(analysis.groups.front().events, SentMessage::kNoMark);
    chooser.add_events(events_with_others(chain, story, blueprint), clause.quoted);
    // The marks say what happened, and the path says why a message was late.
    if (!analysis.reason.empty() && analysis.bottleneck)
      clause.text = joined(clause.text, "; ", analysis.reason);
  } else if (!analysis.reason.empty()) {
    const causes::Analysis::Group& largest = analysis.groups.front();
    clause = {analysis.reason, largest.events.empty() ? simulation.now() : largest.events.back().time};
    std::erase_if(named, [&](FaultId fault) { return fault_name(fault, blueprint) == largest.step; });
    if (largest.step.empty() && analysis.groups.size() == 1)
      clause.text = with_remark(clause.text, listed_steps(std::exchange(named, {}), blueprint));
    chooser.add_events(largest.events, SentMessage::kNoMark);
  } else {
    return;
  }
  if (index != nullptr)
    if (const Judgement& judgement = simulation.judge().judgements()[index->value];
        judgement.verdict == Verdict::failed && judgement.witness &&
        (!parts.time || chain.start == WhyChain::Start::refusal))
      chooser.add_filler(
          judgement.witness->time,
          say(kJudged[static_cast<std::size_t>(blueprint.scenario.expectations[index->value].mode)]));
  answer.sentence = say(kFirstSentence, with_faults(clause, named, simulation, story));
  answer.steps = chooser.choose();
}

}  // namespace

void put_answer_first(Explanation& answer, const AnswerParts& parts, const Simulation& simulation,
                      const Story& story) {
  find_answer(answer, parts, simulation, story);
  std::vector<ExplanationLine> lines;
  if (!answer.sentence.empty()) lines.push_back({AnswerKind::finding, answer.sentence});
  for (const UserText& finding : parts.findings)
    lines.push_back({answer.sentence.empty() ? AnswerKind::finding : AnswerKind::text, finding});
  // The first sentence names only the largest part.
  if (const auto& groups = answer.analysis.groups; !answer.analysis.reason.empty() && !parts.time &&
                                                   groups.size() > 1 && !groups[1].size.empty() &&
                                                   2 * groups[1].amount > groups[0].amount)
    lines.push_back({AnswerKind::text, say(kNextLargest, groups[1].size, groups[1].says)});
  const int decimals = moment_decimals(simulation.blueprint().scenario.length);
  for (std::size_t i = 0; i < answer.steps.size(); ++i) {
    const AnswerStep& step = answer.steps[i];
    lines.push_back({.kind = AnswerKind::step,
                     .text = step.says,
                     .begins_paragraph = i == 0,
                     .time = step.time,
                     .when = {seconds_text(step.time - kStart, Language::english, decimals),
                              seconds_text(step.time - kStart, Language::spanish, decimals)},
                     .number = i + 1});
  }
  const auto body = std::ranges::find_if(answer.lines, [](const ExplanationLine& line) {
    return line.kind != AnswerKind::heading && line.kind != AnswerKind::detail &&
           line.kind != AnswerKind::operation;
  });
  if (!lines.empty()) lines.front().begins_paragraph = body != answer.lines.begin();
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
