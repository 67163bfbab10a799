#include "sim/hunt/finding.hpp"

#include <algorithm>
#include <memory>
#include <utility>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/explain/explainer.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/run/library.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::hunt {
namespace {

constexpr Text kChainThen{"{0}. Then {1}", "{0}. Después, {1}"};
constexpr Text kFindingTitle{"{} (simplified)", "{} (simplificado)"};
constexpr Text kAbout{"`netsplit hunt` reduced \"{1}\" to this scenario, and noted at the time: {0}",
                      "`netsplit hunt` redujo «{1}» a este escenario y anotó entonces: {0}"};
constexpr Text kAboutUnfinished{
    "`netsplit hunt` was interrupted while it reduced \"{1}\", and noted at the time: {0}",
    "`netsplit hunt` se interrumpió mientras reducía «{1}» y anotó entonces: {0}"};
constexpr Text kBrokenNeverCame{"The expectation {0} had not come true by {1}",
                                "La expectativa {0} se incumple: a los {1} aún no se había cumplido"};
constexpr Text kBrokenAt{"The expectation {0} is violated at {1}",
                         "La expectativa {0} se incumple a los {1}"};
constexpr Text kSeenOn{"seen on {}", "se observa en {}"};
constexpr Text kBrokenSeen{"{0} ({1})", "{0} ({1})"};
constexpr Text kBrokenByItself{"{0}, without any fault.", "{0}, sin ningún fallo."};
constexpr Text kBrokenUnexplained{"{0}, after {1}.", "{0}, tras {1}."};
constexpr Text kBrokenBecause{"{0}: {1}.", "{0}: {1}."};
constexpr Text kBrokenAfter{"{0}: after {1}, {2}.", "{0}: tras {1}, {2}."};

/// The values that broke the expectation. A flag is left out if the other values say more about it.
UserText seen_of(const RunReport::Expected& expected) {
  const auto& witness = expected.judgement.witness;
  const bool flag_first = expected.seen.size() > 1 && witness->readings.front().value &&
                          witness->readings.front().value->type == ValueType::flag;
  UserText seen;
  for (std::size_t i = flag_first ? 1 : 0; i < expected.seen.size(); ++i)
    seen = joined(seen, "; ", expected.seen[i]);
  return seen;
}

/// The main links of a chain in the order of time.
UserText story_of(const WhyChain& chain) {
  const std::vector<UserText> links = main_links(chain);
  UserText text;
  for (auto link = links.rbegin(); link != links.rend(); ++link)
    text = text.empty() ? *link : say(kChainThen, text, *link);
  return text;
}

/// "cut and pause-1": the faults that began, in the order of time.
UserText faults_of(const Simulation& simulation) {
  std::vector<Receipt> begun;
  for (const Receipt& receipt : simulation.receipts())
    if (receipt.begun != 0 && is_fault(word_of(simulation.step_of(receipt.fault).verb)))
      begun.push_back(receipt);
  std::stable_sort(begun.begin(), begun.end(),
                   [](const Receipt& a, const Receipt& b) { return a.first_begin < b.first_begin; });
  std::vector<UserText> named;
  for (const Receipt& receipt : begun) named.push_back(fault_title(receipt.fault, simulation.blueprint()));
  UserText all;
  for (std::size_t i = 0; i < named.size(); ++i) {
    const bool last = i + 1 == named.size();
    all.en += (i == 0 ? "" : last ? " and " : ", ") + named[i].en;
    all.es += (i == 0 ? "" : last ? " y " : ", ") + named[i].es;
  }
  return all;
}

/// The events that broke the run's only expectation. Empty if they merely happened at the same time.
WhyChain cause_of_violation(Explainer& explainer) {
  explainer.work(ExpectationIndex{0});
  const Explanation answer = explainer.explain(ExpectationIndex{0});
  return answer.chain.is_only_meanwhile && !answer.blamed ? WhyChain{} : answer.chain;
}

bool is_broken(const Simulation& simulation) {
  return simulation.state() == Simulation::State::finished &&
         simulation.judge().judgements().front().verdict == Verdict::failed;
}

/// The events of a chain from the cause to the effect. A node that only carries out the event before it needs
/// no reason.
std::vector<WhyStep> events_of(const WhyChain& chain) {
  std::vector<WhyStep> events;
  for (auto step = chain.steps.rbegin(); step != chain.steps.rend(); ++step) {
    // The report has its own line for the violation.
    if (step->event.empty() ||
        (chain.is_unmarked && &*step == &chain.steps.front() && chain.steps.size() > 1))
      continue;
    const bool carries_out =
        !step->is_decision &&
        std::any_of(events.begin(), events.end(), [](const WhyStep& e) { return e.is_decision; });
    if (carries_out && events.back().is_decision && events.back().time == step->time) continue;
    events.push_back(*step);
    if (carries_out) events.back().event = step->brief;
  }
  return events;
}

/// "two clusters serve at once (a and d)"; empty if the failed claim does not begin with a property that is
/// true.
UserText state_of(const Simulation& simulation) {
  const auto& witness = simulation.judge().judgements().front().witness;
  if (!witness || witness->readings.empty()) return {};
  const auto& first = witness->readings.front();
  if (!first.value || first.value->type != ValueType::flag || !first.value->is_true()) return {};
  for (const auto& property : simulation.judge().plan().vocabulary->properties()) {
    if (property.name != first.text) continue;
    const auto& found = witness->readings.back().nodes;
    if (!found) return say(property.says);
    const auto nodes = [&](Language language) {
      return list_names(found->first_having, simulation.blueprint(), language);
    };
    return with_remark(say(property.says),
                       say(kSeenOn, UserText{nodes(Language::english), nodes(Language::spanish)}));
  }
  return {};
}

/// The name, the sentence and the seed stand in front, as people read it.
Json dressed(const Shrunk& shrunk, const Quarry& quarry, const UserText& sentence) {
  Json about = Json::object();
  const std::string& what = quarry.expectation.empty() ? quarry.claim : quarry.expectation;
  const UserText text =
      say(shrunk.complete || shrunk.has_spent_budget ? kAbout : kAboutUnfinished, sentence, quarry.name);
  about.add("en", text.en).add("es", text.es);
  Json dressed = Json::object();
  const UserText title = say(kFindingTitle, quarry.name);
  dressed.add("name", quarry.name + ": " + what)
      .add("title", Json{{"en", title.en}, {"es", title.es}})
      .add("about", std::move(about))
      .add("seed", shrunk.candidate.seed);
  for (const JsonMember& member : shrunk.candidate.tree.members())
    if (dressed.find(member.key) == nullptr) dressed.add(member.key, member.value);
  if (const UserText& says = quarry.says; !says.empty()) {
    const bool has_both = !says.en.empty() && !says.es.empty();
    dressed.find("expect")->items().front().add("says", has_both ? Json{{"en", says.en}, {"es", says.es}}
                                                                 : Json(says.en.empty() ? says.es : says.en));
  }
  return dressed;
}

/// Why the only expectation of a run failed, in one sentence.
UserText sentence_of(const Simulation& simulation, const WhyChain& chain, const Quarry& quarry,
                     bool by_itself) {
  const Blueprint& blueprint = simulation.blueprint();
  const auto rows = judged_expectations(simulation);
  const RunReport::Expected& row = rows.front();
  const bool never_came = blueprint.scenario.expectations.front().mode == ExpectationSpec::Mode::eventually;
  const SimTime when = row.judgement.decided.value_or(simulation.now());
  const UserText words = quarry.says.empty() ? UserText{quarry.claim, quarry.claim} : quarry.says;
  const UserText claim{"“" + words.en + "”", "«" + words.in(Language::spanish) + "»"};
  UserText what = say(never_came ? kBrokenNeverCame : kBrokenAt, claim, time_text(when, blueprint));
  const UserText seen = seen_of(row);
  if (!seen.empty()) what = say(kBrokenSeen, what, seen);
  if (by_itself) return say(kBrokenByItself, what);
  const UserText story_text = story_of(chain);
  if (story_text.empty()) return say(kBrokenUnexplained, what, faults_of(simulation));
  const bool leads_to_fault = std::any_of(chain.steps.begin(), chain.steps.end(),
                                          [](const WhyStep& step) { return step.fault != kNoFault; });
  if (leads_to_fault) return say(kBrokenBecause, what, story_text);
  return say(kBrokenAfter, what, faults_of(simulation), story_text);
}

/// A storm can leave a fault without effect, which makes the verdict "not tested". `despite` then names
/// another fault.
Shrunk with_verdict(Shrunk shrunk, const Trials& trials) {
  const auto blueprint = trials.blueprint(shrunk.candidate);
  for (const Step& step : blueprint->scenario.timeline) {
    if (trials.run(shrunk.candidate).broken()) break;
    shrunk.candidate.tree.find("expect")->items().front().add("despite", step.name);
  }
  return shrunk;
}

/// Most findings have none of the idle steps that the hunt has permitted.
Shrunk without_idle_permit(const Shrunk& shrunk, const Trials& trials) {
  Shrunk plain = shrunk;
  Json* const meant = plain.candidate.tree.find("on-purpose");
  if (meant == nullptr) return shrunk;
  std::erase(meant->items(), Json(word_of(Mistake::idle_step)));
  if (meant->items().empty()) drop(plain.candidate.tree, "on-purpose");
  return trials.blueprint(plain.candidate) ? plain : shrunk;
}

}  // namespace

Finding make_finding(const Quarry& quarry, const Shrunk& found, const Registry& registry,
                     const RunLimits& limits) {
  const Trials trials(quarry.file, registry, limits);
  const Shrunk shrunk = with_verdict(without_idle_permit(found, trials), trials);
  Explainer first(trials.blueprint(shrunk.candidate), {.is_brief = true, .finds_remedies = false});
  first.play();
  INVARIANT(is_broken(first.simulation()), "what a hunt has found does not break the expectation any more");
  Finding finding;
  finding.sentence = sentence_of(first.simulation(), cause_of_violation(first), quarry, shrunk.by_itself);
  finding.text = to_pretty_json(dressed(shrunk, quarry, finding.sentence)) + "\n";

  Problems problems;
  const auto again = read_json(finding.text, quarry.file, problems);
  INVARIANT(again, "what a hunt would write is no JSON");
  auto blueprint = blueprint_of(*again, quarry.file, registry, {}, limits, problems);
  INVARIANT(blueprint, problems.to_text(Language::english));
  Explainer second(with_quoted_names(*blueprint), {.is_brief = true, .finds_remedies = false});
  second.play();
  INVARIANT(
      second.simulation().fingerprint() == first.simulation().fingerprint() && is_broken(second.simulation()),
      "the small scenario runs another way when it is read again");
  finding.blueprint = blueprint;
  finding.report = second.report();
  const WhyChain chain = cause_of_violation(second);
  finding.events = events_of(chain);
  // Two nodes have one role: the other one has its own events.
  for (const WhyChain& other : chain.also)
    for (const WhyStep& step : events_of(other))
      finding.events.insert(std::ranges::upper_bound(finding.events, step.time, {}, &WhyStep::time), step);
  finding.state = state_of(second.simulation());
  return finding;
}

}  // namespace netsplit::hunt
