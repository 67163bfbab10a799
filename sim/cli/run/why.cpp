// netsplit why FILE WHAT: walks from an expectation or a mark back to what brought it about, or on from a
// fault.

#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/causes/why.hpp"
#include "sim/causes/why_record.hpp"
#include "sim/cli/run/asked_about.hpp"
#include "sim/cli/run/what_if.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/explain/overdue.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/report/report_text.hpp"
#include "sim/report/warnings/model_check.hpp"
#include "sim/run/setup/without_step.hpp"
#include "sim/story/story.hpp"
#include "sim/trace/observers.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/sentences.hpp"

namespace netsplit::cli {
namespace {

/// Runs the scenario without deadlines, to see whether an expectation comes true later.
struct PatientRun {
  PatientRun(const Blueprint& blueprint, const Terminal& terminal)
      : simulation(without_deadlines(blueprint)), story(simulation) {
    simulation.observe(&story);
    signal = run_to_end(simulation, terminal);
    simulation.observe(nullptr);
    story.settle();
  }
  Simulation simulation;
  Story story;
  int signal = 0;
};

/// Prints why an expectation came out as it did. The number of a signal that ended it, or 0.
int explain(const Simulation& simulation, const Story& story, std::size_t number, const Terminal& terminal) {
  const std::size_t expectation = number - 1;
  const auto tell = [&](const std::vector<FaultId>* blamed, const std::vector<UserText>& answer) {
    print(terminal, why_text(simulation, story, number, terminal.language, terminal.colour, blamed, answer));
  };
  if (simulation.judge().judgements()[expectation].verdict == Verdict::not_reached) {
    tell(nullptr, {});
    return 0;
  }
  // If no single event decided it, only the runs without each fault show which one is to blame.
  const bool is_open = why_expectation(simulation, story, expectation).is_only_meanwhile;
  OtherRuns others(simulation, is_open ? std::vector{expectation} : std::vector<std::size_t>(),
                   kMostEventsAsked);
  const int signal = run_to_end(others, terminal);
  const auto blamed = is_open ? others.to_blame(expectation) : std::nullopt;
  const std::vector<FaultId>* const to_blame = blamed ? &*blamed : nullptr;
  std::vector<UserText> answer;
  if (signal == 0 && missed_deadline(simulation, expectation)) {
    const PatientRun patient(simulation.blueprint(), terminal);
    if (patient.signal != 0) return patient.signal;
    const UserText late = overdue_text(simulation, patient.simulation, expectation);
    if (!late.empty() && why_expectation(simulation, story, expectation, to_blame).steps.empty()) {
      print(terminal, why_overdue_text(simulation, patient.simulation, patient.story, expectation,
                                       terminal.language, terminal.colour));
      return 0;
    }
    if (!late.empty()) answer.push_back(say(kOverdueSentence, late));
  }
  if (signal == 0) {
    for (UserText& sentence : without_each_fault(simulation, expectation, others))
      answer.push_back(std::move(sentence));
    if (UserText gap = gap_in_chain(simulation, story, expectation, others); !gap.empty())
      answer.push_back(std::move(gap));
  }
  tell(to_blame, answer);
  return signal;
}

/// Prints what a fault did, and what is different without it. Returns the signal that interrupted that, or 0.
int explain_fault(const Simulation& simulation, const Story& story, FaultId fault, const Terminal& terminal) {
  const Receipt& receipt = simulation.receipts()[fault.index()];
  if (!receipt.touched()) {
    print(terminal, why_fault_text(simulation, story, fault, terminal.language, nullptr, terminal.colour));
    return 0;
  }
  Simulation other(without(simulation.blueprint(), fault, receipt.last_end));
  Story other_story(other);
  other.observe(&other_story);
  const int signal = run_to_end(other, terminal);
  other.observe(nullptr);
  const std::string difference = signal == 0 ? difference_text(simulation, other, fault, terminal) : "";
  print(terminal, why_fault_text(simulation, story, fault, terminal.language, &other_story, terminal.colour,
                                 difference));
  return signal;
}

/// A mark, a fault, the number of an expectation, or the events up to any other line.
using Question = std::variant<AskedLine, FaultId, std::size_t, WhyChain>;

/// Marks and faults have better answers than other records: these include runs without each fault.
Question question_of_trace(const RecordTrail& trail, const Story& story) {
  const Record* const record = trail.found();
  if (record == nullptr) refuse_trace_line();
  if (record->kind == RecordKind::fault_begins || record->kind == RecordKind::fault_ends)
    return record->fault;
  const std::uint32_t mark =
      record->kind == RecordKind::mark ? story.position_of(MarkId{record->about}) : SentMessage::kNoMark;
  if (mark != SentMessage::kNoMark) return AskedLine{mark};
  return trail.chain();
}

/// Prints the answer. `signal` is the one that interrupted the run, or 0. Returns it, or a later one.
int print_answer(const Question& question, const Simulation& simulation, const Story& story, int signal,
                 const Terminal& terminal) {
  if (const auto* const number = std::get_if<std::size_t>(&question)) {
    if (signal == 0) return explain(simulation, story, *number, terminal);
    print(terminal, why_text(simulation, story, *number, terminal.language, terminal.colour));
  } else if (const auto* const line = std::get_if<AskedLine>(&question)) {
    if (signal == 0) signal = tell_mark_without_each_fault(simulation, story, *line, terminal);
    print(terminal,
          why_mark_text(simulation, story, line->mark, line->also_at, terminal.language, terminal.colour));
  } else if (const auto* const fault = std::get_if<FaultId>(&question)) {
    if (signal == 0) return explain_fault(simulation, story, *fault, terminal);
    print(terminal, why_fault_text(simulation, story, *fault, terminal.language, nullptr, terminal.colour));
  } else {
    print(terminal, why_chain_text(std::get<WhyChain>(question), story, simulation.blueprint(),
                                   terminal.language, terminal.colour));
  }
  return signal;
}

int why(const Arguments& arguments, const Terminal& terminal) {
  const std::string& what = arguments.words()[1];
  const auto plain = load(arguments.words()[0], overrides_of(arguments), limits_of(arguments), terminal);
  if (const Problems mistakes = check_model(*plain); !mistakes.empty()) complain(terminal, mistakes);
  const auto blueprint = terminal.colour ? with_marked_names(*plain) : with_quoted_names(*plain);
  const bool is_of_trace = is_trace_line(what);
  const auto [fault, number] = is_of_trace ? AskedAbout{} : asked_about(what, *plain);
  RecordTest matches;
  if (is_of_trace) matches = record_in_trace(what, plain);
  else if (!number && fault == kNoFault) matches = record_in_sentence(what, blueprint);

  Simulation simulation(blueprint);
  Story story(simulation);
  std::optional<RecordTrail> trail;
  Observers observers;
  observers.add(story);
  if (matches) observers.add(trail.emplace(simulation, story, std::move(matches)));
  simulation.observe(&observers);
  int signal = run_to_end(simulation, terminal);
  simulation.observe(nullptr);
  story.settle();
  if (is_of_trace && signal != 0 && trail->found() == nullptr) return exit_code::interrupted(signal);

  Question question = fault;
  if (number) question = *number;
  else if (is_of_trace) question = question_of_trace(*trail, story);
  else if (fault == kNoFault)
    std::visit([&](const auto& found) { question = found; },
               line_asked_about(what, simulation, story, trail ? &*trail : nullptr));
  signal = print_answer(question, simulation, story, signal, terminal);
  return signal != 0 ? exit_code::interrupted(signal) : exit_code::as_stated;
}

}  // namespace

Command why_command() {
  Command command;
  command.word = "why";
  command.about = {"Explain an expectation, an event or a fault of a run.",
                   "Explica una expectativa, un evento o un fallo de una ejecución."};
  command.usage = "SCENARIO N|NAME [flags]";
  command.more = {
      "N is the number of an expectation in the report. NAME is the name of a fault or an expectation, a line of the "
      "report such as \"c suspects a\", a line of a trace between single quotes, or a mark: promote#2 is the second promotion. Use the same flags as with "
      "`run`, so that both have the same run.",
      "N es el número de una expectativa en el informe. NAME es el nombre de un fallo o de una expectativa, una línea "
      "del informe como \"c sospecha de a\", una línea de una traza entre comillas simples, o una marca: promote#2 es la segunda promoción. Use las mismas opciones "
      "que con `run`, para que la ejecución sea la misma."};
  command.exit = {"0 explained, 2 wrong input, 4 protocol crashed",
                  "0 explicado, 2 entrada incorrecta, 4 falló un protocolo"};
  command.flags = scenario_flags();
  command.examples = {
      {"why two-halves 5", {"the fifth expectation", "la quinta expectativa"}},
      {"why two-halves cut", {"the effect of a fault", "el efecto de un fallo"}},
      {"why two-halves \"c becomes primary\"", {"a line of the report", "una línea del informe"}}};
  command.least_words = command.most_words = 2;
  command.act = why;
  return command;
}

}  // namespace netsplit::cli
