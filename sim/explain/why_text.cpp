// Prints the page of the verb `why`.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/violating_operation.hpp"
#include "sim/causes/why.hpp"
#include "sim/explain/mark_index.hpp"
#include "sim/explain/overdue.hpp"
#include "sim/report/report_text.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/sentences.hpp"
#include "sim/words/text_page.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kExpectVerdictIntended{"fails on purpose", "no se cumple, como prevé el escenario"};
constexpr Text kWhyNoExpectation{"there is no expectation {0}; the scenario has {1}",
                                 "no hay expectativa {0}; el escenario tiene {1}"};
constexpr Text kWhyNoReason{"No recorded event explains it.", "Ningún evento registrado lo explica."};
constexpr Text kNothingRecorded{"No node recorded an event {}.", "Ningún nodo registró un evento {}."};
constexpr Text kScenarioNote{"The scenario's note: {}", "Nota del escenario: {}"};
constexpr Text kScenarioHint{"Hint: {}", "Pista: {}"};
constexpr Text kCameTrue{"It came true at {}.", "Se cumplió a los {}."};
constexpr Text kWasTrue{"It was already true at {}, when its time began.",
                        "Ya se cumplía a los {}, cuando empezó su plazo."};
constexpr Text kWhyNoDetail{"This run has too many nodes, so no reasons were recorded.",
                            "Esta ejecución tiene demasiados nodos, y no se registraron los motivos."};
constexpr Text kWhyFaultNothing{"{0} was active {1}, and had no effect.", "{0} actuó {1}, y no tuvo efecto."};
constexpr Text kWhyFaultIntruded{
    "{0} was active {1}. Messages overheard: {2}. Messages altered, forged or replayed: {3}.",
    "{0} actuó {1}. Mensajes escuchados: {2}. Mensajes alterados, falsificados o repetidos: {3}."};
constexpr Text kWhyFaultTook{"{0} was active {1}, and stopped {2} {2:message|messages}.",
                             "{0} actuó {1}, y detuvo {2} {2:mensaje|mensajes}."};
constexpr Text kWhyFaultDelayed{"{0} was active {1}, and delayed {2} {2:message|messages}.",
                                "{0} actuó {1}, y retrasó {2} {2:mensaje|mensajes}."};
constexpr Text kWhyFaultActed{"{0} acted on {2} {1}.", "{0} actuó sobre {2} {1}."};
constexpr Text kWhyFaultCaused{"What it caused on {}:", "Lo que provocó en {}:"};
constexpr Text kWhyFaultName{"«{}»", "«{}»"};
constexpr Text kWhyRemark{"({})", "({})"};

constexpr Text kAgainAt{
    "This happened again at {}. To ask about one of these, write its time before the sentence.",
    "Esto volvió a pasar a los {}. Para preguntar por una de esas veces, escriba su tiempo delante "
    "de la frase."};

constexpr Text kTheOther{"The other node:", "El otro nodo:"};
constexpr Text kMoreOfIt{"… and {} more", "… y {} más"};

constexpr std::size_t kMostConsequences = 12;
constexpr std::size_t kMostDraws = 20;
constexpr std::size_t kMostTimes = 8;

/// A line of a list in the order of time.
struct TimedLine {
  SimTime time;
  UserText event;
  /// A sentence below it; may be empty.
  UserText remark{};
};

void write_lines(TextPage& page, const std::vector<TimedLine>& lines, const Blueprint& blueprint,
                 Language language) {
  const auto time = [&](const TimedLine& line) {
    return seconds_text(line.time - kStart, language, moment_decimals(blueprint.scenario.length));
  };
  std::size_t width = 0;
  for (const TimedLine& line : lines) width = std::max(width, 2 + display_width(time(line)));
  for (const TimedLine& line : lines) {
    page.wrapped(pad_left(time(line), width) + "  " + line.event.in(language), width + 2);
    if (line.remark.empty()) continue;
    page.wrapped(std::string(width + 2, ' ') + format(language, kWhyRemark, line.remark), width + 2);
  }
}

/// The steps of a chain from the cause to the effect. A fault that stopped messages gets a line of its own.
std::vector<TimedLine> lines_of_chain(const WhyChain& chain, const Story& story, const Blueprint& blueprint) {
  std::vector<TimedLine> lines;
  for (const WhyStep& step : chain.steps) {
    if (!step.event.empty() || lines.empty()) {
      lines.push_back({step.time, step.event.empty() ? step.sentence : step.event});
      continue;
    }
    lines.back().remark = step.sentence;
    if (step.fault != kNoFault)
      lines.push_back(
          {step.time, fault_begins(step.fault, blueprint, story.occurrence_of(step.fault, step.time))});
  }
  std::reverse(lines.begin(), lines.end());
  return lines;
}

void write_chain(TextPage& page, const WhyChain& chain, const Story& story, const Blueprint& blueprint,
                 Language language) {
  const auto write_remark = [&](const UserText& remark) {
    if (remark.empty()) return;
    page.line("");
    page.wrapped(remark.in(language), 0);
  };
  write_lines(page, lines_of_chain(chain, story, blueprint), blueprint, language);
  write_remark(chain.meanwhile);
  for (const WhyChain& other : chain.also) {
    page.title(kTheOther.in(language), "");
    write_chain(page, other, story, blueprint, language);
  }
  write_remark(chain.besides);
}

Text verdict_word(const Judgement& judgement, const ExpectationSpec& spec) {
  if (judgement.verdict == Verdict::held) return sentence::expect_verdict_held;
  if (judgement.verdict == Verdict::not_reached) return sentence::expect_verdict_not_reached;
  return spec.fails.empty() ? sentence::expect_verdict_failed : kExpectVerdictIntended;
}

/// The expectation with its verdict.
void write_heading(TextPage& page, const RunReport::Expected& row, const ExpectationSpec& spec,
                   Language language) {
  const std::string claim = claim_text(row, language);
  // A negative sentence before its verdict reads as a statement in Spanish.
  const std::string says = language == Language::spanish ? "«" + row.says.in(language) + "»" : row.says.en;
  page.wrapped(fmt::format("{}  {}: {}", row.number, row.says.empty() ? claim : says,
                           verdict_word(row.judgement, spec).in(language)),
               3);
}

/// The sentence for an expectation that has no chain of events.
UserText no_reason(const Story& story, const Judgement& judgement, const ExpectationSpec& spec) {
  if (!story.has_detail()) return say(kWhyNoDetail);
  if (spec.mode != ExpectationSpec::Mode::eventually || !judgement.opened || !judgement.witness ||
      story.marks_told() != story.marks().size())
    return say(kWhyNoReason);
  const SimTime begin = *judgement.opened, end = judgement.witness->time;
  const auto is_within = [&](const ToldMark& mark) { return mark.time >= begin && mark.time <= end; };
  return std::ranges::any_of(story.marks(), is_within) ? say(kWhyNoReason)
                                                       : say(kNothingRecorded, span_text(begin, end));
}

/// Of a fault that draws other nodes each time, when it acted on which.
void write_draws(TextPage& page, FaultId fault, const Story& story, const Blueprint& blueprint,
                 Language language) {
  if (fault.index() >= blueprint.steps.size() || !draws_anew(blueprint.step(fault))) return;
  std::size_t shown = 0;
  for (const FaultMoment& moment : story.moments()) {
    if (moment.fault != fault || !moment.begins || ++shown > kMostDraws) continue;
    page.wrapped(fmt::format("    {}  {}", time_text(moment.time, blueprint).in(language),
                             fault_scope(fault, blueprint, moment.occurrence).in(language)),
                 8);
  }
  if (shown > kMostDraws) page.line("    …");
}

}  // namespace

std::string why_text(const Simulation& simulation, const Story& story, std::size_t number, Language language,
                     bool colour, const std::vector<FaultId>* to_blame, const std::vector<UserText>& answer) {
  const auto rows = make_expected(simulation, story, "");
  if (number == 0 || number > rows.size()) throw BadInput("why", say(kWhyNoExpectation, number, rows.size()));
  const RunReport::Expected& row = rows[number - 1];
  const ExpectationSpec& spec = simulation.blueprint().scenario.expectations[number - 1];
  TextPage page(colour);
  write_heading(page, row, spec, language);
  if (!row.first.empty()) page.wrapped("   " + row.first.in(language), 3);
  if (row.is_explained) page.wrapped("   " + format(language, kScenarioNote, spec.fails), 3);
  for (const UserText& note : row.notes) page.wrapped("   " + format(language, sentence::note, note), 3);
  for (const std::string& line : drawn(row.operations, language)) page.line("   " + line);
  if (!answer.empty()) page.line("");
  for (const UserText& sentence : answer) page.wrapped(sentence.in(language), 0, Ink::bold);
  const WhyChain chain = why_expectation(simulation, story, number - 1, to_blame);
  // The first failure says why a write lost to an earlier one.
  const Operation* const offender = offence_in(simulation, number - 1).operation;
  const bool is_outranked = offender != nullptr && offender->outranked;
  if (!chain.steps.empty()) {
    page.line("");
    if (chain.is_only_meanwhile) page.line(sentence::why_meanwhile.in(language));
    write_chain(page, chain, story, simulation.blueprint(), language);
  } else if (row.judgement.verdict != Verdict::held && row.operations.empty() && !row.is_explained &&
             !is_outranked && row.notes.empty()) {
    page.line("");
    page.wrapped(no_reason(story, row.judgement, spec).in(language), 0);
    if (!row.hint.empty()) page.wrapped(format(language, kScenarioHint, row.hint), 0);
  } else if (row.judgement.verdict == Verdict::held && spec.mode == ExpectationSpec::Mode::eventually) {
    const Judgement& held = row.judgement;
    page.line("   " + format(language, *held.decided == *held.opened ? kWasTrue : kCameTrue,
                             time_text(*held.decided, simulation.blueprint())));
  }
  return page.text();
}

std::string why_overdue_text(const Simulation& simulation, const Simulation& patient, const Story& story,
                             std::size_t expectation, Language language, bool colour) {
  const RunReport::Expected row = judged_expectations(simulation)[expectation];
  const ExpectationSpec& spec = simulation.blueprint().scenario.expectations[expectation];
  TextPage page(colour);
  write_heading(page, row, spec, language);
  if (row.is_explained) page.wrapped("   " + format(language, kScenarioNote, spec.fails), 3);
  page.line("");
  page.wrapped(format(language, kOverdueSentence, overdue_text(simulation, patient, expectation)), 0,
               Ink::bold);
  const WhyChain chain = why_expectation(patient, story, expectation);
  if (chain.steps.empty()) return page.text();
  page.line("");
  write_chain(page, chain, story, patient.blueprint(), language);
  return page.text();
}

std::string why_mark_text(const Simulation& simulation, const Story& story, std::uint32_t mark,
                          const std::vector<SimTime>& also_at, Language language, bool colour) {
  TextPage page(colour);
  write_chain(page, why_mark(simulation, story, mark), story, simulation.blueprint(), language);
  const auto shown = [&](SimTime time) { return time_text(time, simulation.blueprint()).in(language); };
  // Times that look the same cannot be told apart by who asks.
  std::vector<std::string> times = {shown(story.marks()[mark].time)};
  for (std::size_t i = 0; i < also_at.size() && times.size() <= kMostTimes + 1; ++i)
    if (const std::string time = shown(also_at[i]); time != times.back()) times.push_back(time);
  times.erase(times.begin());
  if (times.empty()) return page.text();
  if (times.size() > kMostTimes) times.back() = "…";
  page.line("");
  page.wrapped(format(language, kAgainAt, fmt::format("{}", fmt::join(times, ", "))), 0);
  return page.text();
}

std::string why_chain_text(const WhyChain& chain, const Story& story, const Blueprint& blueprint,
                           Language language, bool colour) {
  TextPage page(colour);
  write_chain(page, chain, story, blueprint, language);
  return page.text();
}

std::string why_fault_text(const Simulation& simulation, const Story& story, FaultId fault, Language language,
                           const Story* without, bool colour, const std::string& difference) {
  const Blueprint& blueprint = simulation.blueprint();
  const Receipt& receipt = simulation.receipts()[fault.index()];
  TextPage page(colour);
  const UserText name = fault_title(fault, blueprint);
  const UserText title =
      with_remark(say(kWhyFaultName, name), scope_beside(name, fault_scope(fault, blueprint)));
  if (receipt.begun == 0) {
    const Text& why =
        is_ruled_out(fault, blueprint) ? sentence::fault_ruled_out : sentence::fault_never_began;
    page.line(title.in(language) + ": " + std::string(why.in(language)));
    return page.text();
  }
  const UserText span = span_text(receipt.first_begin, receipt.last_end);
  if (!receipt.touched()) {
    page.wrapped(format(language, kWhyFaultNothing, title, span), 0);
    return page.text();
  }
  std::optional<Deeds> anyway;
  if (without != nullptr) anyway.emplace(*without, story, blueprint);
  // What also happens without the fault, but at another time, is a consequence if its reasons name the fault.
  const auto is_its = [&](std::uint32_t position) {
    const ToldMark& mark = story.marks()[position];
    if (anyway && !anyway->nearest(mark)) return true;
    return std::binary_search(mark.faults.begin(), mark.faults.end(), fault) &&
           (!anyway || !anyway->has_near(mark));
  };
  NodeSet reached_nodes;
  for (std::uint32_t i = 0; i < story.marks().size(); ++i)
    if (is_its(i)) insert(reached_nodes, story.marks()[i].node);
  const auto count = [](std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); };
  const std::uint64_t delayed = receipt.held + receipt.delayed;
  const bool only_delays = receipt.taken == 0 && delayed != 0;
  page.wrapped(receipt.overheard + receipt.tampered != 0
                   ? format(language, kWhyFaultIntruded, title, span, count(receipt.overheard),
                            count(receipt.tampered))
               : receipt.nodes.empty() ? format(language, only_delays ? kWhyFaultDelayed : kWhyFaultTook,
                                                title, span, count(only_delays ? delayed : receipt.taken))
                                       : format(language, kWhyFaultActed, title, span,
                                                list_in_sentence(receipt.nodes, blueprint, language)),
               0);
  write_draws(page, fault, story, blueprint, language);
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
  if (lines.empty()) return page.text() + difference;
  TextPage consequences(colour);
  consequences.line("");
  consequences.wrapped(
      format(language, kWhyFaultCaused, list_in_sentence(reached_nodes, blueprint, language)), 0, Ink::bold);
  write_lines(consequences, lines, blueprint, language);
  if (caused > lines.size()) consequences.line("  " + format(language, kMoreOfIt, caused - lines.size()));
  return page.text() + difference + consequences.text();
}

}  // namespace netsplit
