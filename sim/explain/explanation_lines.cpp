#include "sim/explain/explanation_lines.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/causes/violating_operation.hpp"
#include "sim/causes/why.hpp"
#include "sim/explain/mark_index.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/explain/short_answer.hpp"
#include "sim/report/idle_fault.hpp"
#include "sim/report/report_text.hpp"
#include "sim/report/warnings/run_warnings.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/sentences.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kExpectVerdictIntended{"fails on purpose", "no se cumple, como prevé el escenario"};
constexpr Text kScenarioNote{"The scenario's note: {}", "Nota del escenario: {}"};
constexpr Text kScenarioHint{"Hint: {}", "Pista: {}"};
constexpr Text kCameTrue{"It came true at {}.", "Se cumplió a los {}."};
constexpr Text kWasTrue{"It was already true at {}, when its time began.",
                        "Ya se cumplía a los {}, cuando empezó su plazo."};
constexpr Text kWhyFaultNothing{"{0} was active {1}, and had no effect", "{0} actuó {1}, y no tuvo efecto"};
constexpr Text kWhyFaultIntruded{
    "{0} was active {1}. Messages overheard: {2}. Messages altered, forged or replayed: {3}.",
    "{0} actuó {1}. Mensajes escuchados: {2}. Mensajes alterados, falsificados o repetidos: {3}."};
constexpr Text kWhyFaultTook{"{0} was active {1}, and stopped {2} {2:message|messages}.",
                             "{0} actuó {1}, y detuvo {2} {2:mensaje|mensajes}."};
constexpr Text kWhyFaultReset{
    "{0} acted {1}. Connections reset: {2}. Attempts to connect refused: {3}. Messages lost: {4}.",
    "{0} actuó {1}. Conexiones cortadas con un reset: {2}. Intentos de conexión rechazados: {3}. Mensajes perdidos: {4}."};
constexpr Text kWhyFaultDelayed{"{0} was active {1}, and delayed {2} {2:message|messages}.",
                                "{0} actuó {1}, y retrasó {2} {2:mensaje|mensajes}."};
constexpr Text kWhyFaultActed{"{0} acted on {2} {1}.", "{0} actuó sobre {2} {1}."};
constexpr Text kWhyFaultCaused{"What it caused on {}:", "Lo que provocó en {}:"};
constexpr Text kWhyFaultName{"«{}»", "«{}»"}, kWhyRemark{"({})", "({})"};
constexpr Text kAgainAt{
    "This happened again at {}. To ask about one of these, write its time before the sentence.",
    "Esto volvió a pasar a los {}. Para preguntar por una de esas veces, escriba su tiempo delante "
    "de la frase."};
constexpr Text kTheOther{"The other node:", "El otro nodo:"};
constexpr Text kMoreOfIt{"… and {} more", "… y {} más"};

constexpr std::size_t kMostConsequences = 12, kMostDraws = 20, kMostTimes = 8;

using TimedLine = causes::Analysis::Event;
using PartKind = ExplanationLine::Kind;

/// Calls `text` for each language.
template <class Function>
UserText in_each_language(const Function& text) {
  return {text(Language::english), text(Language::spanish)};
}

void add_events(Explanation& answer, const std::vector<TimedLine>& lines, const Blueprint& blueprint) {
  const int decimals = moment_decimals(blueprint.scenario.length);
  for (const TimedLine& line : lines) {
    const auto when = [&](Language language) { return seconds_text(line.time - kStart, language, decimals); };
    answer.lines.push_back({PartKind::event, line.text, false, line.time, in_each_language(when)});
    for (const UserText& remark : line.remarks)
      answer.lines.push_back({PartKind::remark, say(kWhyRemark, remark)});
  }
}

/// Leaves the lines from that position on to --details, as one paragraph.
void make_minor(Explanation& answer, std::size_t position) {
  if (position != 0 && position < answer.lines.size()) answer.lines[position].begins_paragraph = true;
  for (; position < answer.lines.size(); ++position) answer.lines[position].is_minor = true;
}

void add_chain(Explanation& answer, const WhyChain& chain, const Story& story, const Blueprint& blueprint) {
  add_events(answer, causes::events_of(chain, story, blueprint), blueprint);
  if (!chain.meanwhile.empty()) answer.lines.push_back({PartKind::text, chain.meanwhile, true});
  for (const WhyChain& other : chain.also) {
    answer.lines.push_back({PartKind::title, say(kTheOther)});
    add_chain(answer, other, story, blueprint);
  }
  if (!chain.besides.empty()) answer.lines.push_back({PartKind::text, chain.besides, true});
}

/// The numbered lines replace the chain.
void add_minor_chain(Explanation& answer, const WhyChain& chain, const Story& story,
                     const Blueprint& blueprint) {
  const std::size_t first = answer.lines.size();
  add_chain(answer, chain, story, blueprint);
  make_minor(answer, first);
}

/// For each fault, adds its last end up to `until` after which connections backed off, unless the chain shows
/// it.
void add_waits_after_faults(Explanation& answer, const std::vector<FaultId>& faults, SimTime until,
                            const Story& story, const Blueprint& blueprint) {
  constexpr Text kAfterEnd{"At {0}, {1}; {2}.", "A los {0}, {1}; {2}."};
  for (const FaultId fault : faults) {
    const auto last =
        std::find_if(story.backoffs().rbegin(), story.backoffs().rend(),
                     [&](const RetransmissionWait& b) { return b.healed == fault && b.seen <= until; });
    const auto shows_it = [&](const WhyChain& branch) {
      return !branch.steps.empty() && branch.steps.front().fault == fault &&
             branch.steps.front().time == last->seen;
    };
    if (last == story.backoffs().rend() || std::ranges::any_of(answer.chain.branches, shows_it)) continue;
    answer.lines.push_back({PartKind::text,
                            say(kAfterEnd, time_text(last->seen, blueprint), fault_ends(fault, blueprint),
                                backoff_text(fault, last->seen, story, blueprint)),
                            true});
  }
}

Text verdict_word(const Judgement& judgement, const ExpectationSpec& spec) {
  if (judgement.verdict == Verdict::held) return sentence::expect_verdict_held;
  if (judgement.verdict == Verdict::not_reached) return sentence::expect_verdict_not_reached;
  return spec.fails.empty() ? sentence::expect_verdict_failed : kExpectVerdictIntended;
}

/// Begins an explanation with the expectation and its verdict.
Explanation with_heading(const RunReport::Expected& row, const ExpectationSpec& spec) {
  const UserText claim = in_each_language([&](Language language) { return claim_text(row, language); });
  // A negative sentence before its verdict reads as a statement in Spanish.
  constexpr Text kOfSentence{"{}  {}: {}", "{}  «{}»: {}"}, kOfCondition{"{}  {}: {}", "{}  {}: {}"};
  const UserText& what = row.says.empty() ? claim : row.says;
  const UserText heading = say(row.says.empty() ? kOfCondition : kOfSentence, row.number, what,
                               say(verdict_word(row.judgement, spec)));
  return {row.subject(), what, {{PartKind::heading, heading}}};
}

void add_parts(Explanation& answer, const causes::Analysis::Group& group) {
  constexpr Text kTook{"This one took {}:", "Este caso tardó {}:"},
      kElsewhere{"elsewhere", "en otras partes"};
  constexpr std::size_t kMostParts = 5;
  answer.lines.push_back({PartKind::text, say(kTook, both(to_three_digits(group.took)))});
  Duration left = group.took;
  for (std::size_t i = 0; i < std::min(group.parts.size(), kMostParts); ++i) {
    const bool is_rest = i + 1 == kMostParts && group.parts.size() > kMostParts;
    const Duration time = is_rest ? left : group.parts[i].time;
    left -= time;
    const double percent = 100 * static_cast<double>(time.count()) / static_cast<double>(group.took.count());
    answer.lines.push_back(
        {.kind = PartKind::part,
         .text = is_rest ? say(kElsewhere) : group.parts[i].where,
         .when = joined(both(to_three_digits(time)), " ", both(fmt::format("{:3.0f} %", percent)))});
  }
}

/// Divides a number by the ends of its paths. Only the load of a bottleneck belongs to the short answer.
void add_groups(Explanation& answer) {
  constexpr Text kOfGroup{"{0}: {1}.", "{0}: {1}."},
      kOnlyGroup{"The recorded path: {}.", "El camino registrado: {}."};
  const causes::Analysis& analysis = answer.analysis;
  if (analysis.bottleneck && !analysis.bottleneck->load.empty())
    answer.lines.push_back({PartKind::text, analysis.bottleneck->load, true});
  const std::size_t first = answer.lines.size();
  // With one group, the heading has given the number already.
  if (!analysis.summary.empty() && (analysis.groups.size() > 1 || analysis.counted != "value"))
    answer.lines.push_back({PartKind::text, analysis.summary});
  for (std::size_t i = 0; i < std::min(analysis.groups.size(), causes::Analysis::kShown); ++i) {
    const causes::Analysis::Group& group = analysis.groups[i];
    answer.lines.push_back({PartKind::text, group.size.empty() ? say(kOnlyGroup, group.says)
                                                               : say(kOfGroup, group.size, group.says)});
    if (i == 0 && group.parts.size() > 1) add_parts(answer, group);
  }
  if (!analysis.rest.empty()) answer.lines.push_back({PartKind::text, analysis.rest});
  make_minor(answer, first);
}

/// The condition with its limit, and the whole figure, if the heading and the first failure lack them.
void add_facts(Explanation& answer, const RunReport::Expected& row, const Simulation& simulation) {
  constexpr Text kCondition{"condition: {}", "condición: {}"}, kInAll{"in all, {}", "en total, {}"};
  if (!row.says.empty())
    answer.lines.push_back({PartKind::detail, say(kCondition, in_each_language([&](Language language) {
                                                    return claim_text(row, language);
                                                  }))});
  if (!row.first.empty()) answer.lines.push_back({PartKind::detail, row.first});
  const UserText figure = figure_text(row.judgement, simulation.blueprint());
  const bool is_unsaid =
      row.judgement.verdict == Verdict::held || offence_in(simulation, row.number - 1).operation != nullptr;
  if (is_unsaid && !figure.empty())
    answer.lines.push_back({PartKind::detail, row.first.empty() ? figure : say(kInAll, figure)});
}

/// Lists the nodes of each occurrence, if the fault chooses them again each time.
void add_draws(Explanation& answer, FaultId fault, const Story& story, const Blueprint& blueprint) {
  if (fault.index() >= blueprint.steps.size() || !draws_anew(blueprint.step(fault))) return;
  std::size_t shown = 0;
  for (const FaultMoment& moment : story.moments()) {
    if (moment.fault != fault || !moment.begins || ++shown > kMostDraws) continue;
    answer.lines.push_back({PartKind::occurrence, fault_scope(fault, blueprint, moment.occurrence), false,
                            moment.time, time_text(moment.time, blueprint)});
  }
  if (shown > kMostDraws) answer.lines.push_back({PartKind::occurrence, {"…", "…"}});
}

UserText listed_nodes(const NodeSet& nodes, const Blueprint& blueprint) {
  return in_each_language([&](Language language) { return list_in_sentence(nodes, blueprint, language); });
}

/// One sentence about the direct effect of a fault that began.
UserText direct_effect(const UserText& title, const Receipt& receipt, const Simulation& simulation) {
  const UserText span = span_text(receipt.first_begin, receipt.last_end);
  const auto count = [](std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); };
  const std::uint64_t delayed = receipt.held + receipt.delayed;
  if (!receipt.touched())
    return joined(with_because(say(kWhyFaultNothing, title, span), idle_reason(receipt.fault, simulation)),
                  "", {".", "."});
  if (receipt.overheard + receipt.tampered != 0)
    return say(kWhyFaultIntruded, title, span, count(receipt.overheard), count(receipt.tampered));
  if (!receipt.nodes.empty())
    return say(kWhyFaultActed, title, span, listed_nodes(receipt.nodes, simulation.blueprint()));
  if (receipt.reset + receipt.refused != 0)
    return say(kWhyFaultReset, title, span, count(receipt.reset), count(receipt.refused),
               count(receipt.taken));
  if (receipt.taken == 0 && delayed != 0) return say(kWhyFaultDelayed, title, span, count(delayed));
  return say(kWhyFaultTook, title, span, count(receipt.taken));
}

}  // namespace

Explanation describe_expectation(const Simulation& simulation, const Story& story, std::size_t index,
                                 causes::Analysis analysis, const std::vector<UserText>& findings) {
  Explanation answer = expectation_details(simulation, story, index, std::move(analysis));
  put_answer_first(answer, {.findings = findings}, simulation, story);
  return answer;
}

Explanation expectation_details(const Simulation& simulation, const Story& story, std::size_t index,
                                causes::Analysis analysis) {
  RunReport::Expected row = judged_expectations(simulation).at(index);
  if (row.judgement.verdict != Verdict::held)
    if (UserText note = early_failure_note(simulation, index); !note.empty())
      row.notes.push_back(std::move(note));
  const Judgement& judgement = row.judgement;
  const ExpectationSpec& spec = simulation.blueprint().scenario.expectations[index];
  Explanation answer = with_heading(row, spec);
  std::vector<ExplanationLine>& lines = answer.lines;
  add_facts(answer, row, simulation);
  if (row.is_explained) lines.push_back({PartKind::detail, say(kScenarioNote, spec.fails)});
  for (const UserText& note : row.notes) lines.push_back({PartKind::detail, say(sentence::note, note)});
  answer.operations = row.operations;
  for (const ClientOperation& one : row.operations)
    lines.push_back({PartKind::operation, joined(one.says, ": ", one.span)});
  answer.chain = analysis.as_chain();
  answer.analysis = std::move(analysis);
  if (const WhyChain& chain = answer.analysis.chain; !chain.steps.empty()) {
    add_minor_chain(answer, chain, story, simulation.blueprint());
  } else if (judgement.verdict == Verdict::held && spec.mode == ExpectationSpec::Mode::eventually) {
    lines.push_back({PartKind::detail, say(*judgement.decided == *judgement.opened ? kWasTrue : kCameTrue,
                                           time_text(*judgement.decided, simulation.blueprint()))});
  }
  add_groups(answer);
  if (judgement.verdict != Verdict::held && answer.chain.steps.empty() && !row.hint.empty() &&
      !row.is_explained)
    lines.push_back({PartKind::text, say(kScenarioHint, row.hint)});
  return answer;
}

Explanation describe_chain(const WhyChain& chain, const Story& story, const Blueprint& blueprint) {
  Explanation answer{.subject = chain, .what = chain.what, .chain = chain};
  if (answer.what.empty() && !chain.steps.empty()) answer.what = chain.steps.front().sentence;
  add_chain(answer, chain, story, blueprint);
  return answer;
}

void add_mark_events(Explanation& answer, const MarkLine& line, const Simulation& simulation,
                     const Story& story) {
  const Blueprint& blueprint = simulation.blueprint();
  answer.chain = why_mark(simulation, story, line.marks.front());
  answer.what = answer.chain.what;
  std::vector<UserText> findings;
  for (const ExplanationLine& finding : std::exchange(answer.lines, {})) findings.push_back(finding.text);
  const ToldMark& mark = story.marks()[line.marks.front()];
  constexpr Text kMarkHeading{"At {0}, {1}.", "A los {0}, {1}."};
  answer.lines.push_back(
      {PartKind::heading, say(kMarkHeading, time_text(mark.time, blueprint), says_of(mark, blueprint))});
  add_minor_chain(answer, answer.chain, story, blueprint);
  add_waits_after_faults(answer, mark.faults, mark.time, story, blueprint);
  // A user cannot ask for one of two times that look the same.
  UserText last = time_text(mark.time, blueprint), times;
  std::size_t count = 0;
  for (std::size_t i = 0; i < line.also_at.size() && count <= kMostTimes; ++i) {
    const UserText time = time_text(line.also_at[i], blueprint);
    if (time.en != last.en) times = joined(times, ", ", ++count > kMostTimes ? UserText{"…", "…"} : time);
    last = time;
  }
  if (count != 0) answer.lines.push_back({PartKind::text, say(kAgainAt, times), true});
  put_answer_first(answer, {.findings = findings}, simulation, story);
}

Explanation describe_fault(const Simulation& simulation, const Story& story, FaultId fault) {
  const Blueprint& blueprint = simulation.blueprint();
  const Receipt& receipt = simulation.receipts()[fault.index()];
  const UserText name = fault_title(fault, blueprint);
  const UserText title =
      with_remark(say(kWhyFaultName, name), scope_beside(name, fault_scope(fault, blueprint)));
  Explanation answer{fault, name};
  if (receipt.begun == 0) {
    const Text& why =
        is_ruled_out(fault, blueprint) ? sentence::fault_ruled_out : sentence::fault_never_began;
    answer.lines.push_back({PartKind::status, joined(title, ": ", say(why))});
    return answer;
  }
  answer.lines.push_back({PartKind::text, direct_effect(title, receipt, simulation)});
  if (receipt.touched()) add_draws(answer, fault, story, blueprint);
  add_waits_after_faults(answer, {fault}, kForever, story, blueprint);
  return answer;
}

void add_consequences(Explanation& answer, FaultId fault, const Deeds* anyway, const Simulation& simulation,
                      const Story& story) {
  if (!simulation.receipts()[fault.index()].touched()) return;
  const Blueprint& blueprint = simulation.blueprint();
  // What also happens without the fault, but at another time, is a consequence if its reasons name the fault.
  const auto is_its = [&](std::uint32_t position) {
    const ToldMark& mark = story.marks()[position];
    if (anyway != nullptr && !anyway->nearest(mark)) return true;
    return std::binary_search(mark.faults.begin(), mark.faults.end(), fault) &&
           (anyway == nullptr || !anyway->has_near(mark));
  };
  NodeSet reached_nodes;
  for (std::uint32_t i = 0; i < story.marks().size(); ++i)
    if (is_its(i)) insert(reached_nodes, story.marks()[i].node);
  std::vector<TimedLine> lines;
  std::size_t caused = 0;
  for (const RunReport::Happening& h : make_happenings(simulation, story)) {
    if (!h.marks.empty() && std::all_of(h.marks.begin(), h.marks.end(), is_its)) {
      if (++caused <= kMostConsequences) lines.push_back({h.time, with_reason(h.says, h.because)});
      continue;
    }
    // The line may also name nodes that do the same without the fault.
    for (const std::uint32_t position : h.marks) {
      if (!is_its(position) || ++caused > kMostConsequences) continue;
      const ToldMark& mark = story.marks()[position];
      lines.push_back({mark.time, with_reason(says_of(mark, blueprint), because_of(mark, story, blueprint))});
    }
  }
  std::stable_sort(lines.begin(), lines.end(),
                   [](const TimedLine& a, const TimedLine& b) { return a.time < b.time; });
  if (lines.empty()) return;
  answer.lines.push_back(
      {PartKind::finding, say(kWhyFaultCaused, listed_nodes(reached_nodes, blueprint)), true});
  add_events(answer, lines, blueprint);
  if (caused > lines.size())
    answer.lines.push_back({PartKind::omitted, say(kMoreOfIt, caused - lines.size())});
}

}  // namespace netsplit
