// netsplit why FILE WHAT: walks from an expectation or a mark back to what brought it about, or on from a
// fault.

#include <optional>
#include <string>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/asked_about.hpp"
#include "sim/cli/command.hpp"
#include "sim/cli/scenario_flags.hpp"
#include "sim/cli/sentences.hpp"
#include "sim/cli/what_if.hpp"
#include "sim/run/without.hpp"
#include "sim/story/fault_text.hpp"
#include "sim/story/overdue.hpp"
#include "sim/story/report_text.hpp"
#include "sim/story/sentences.hpp"
#include "sim/story/story.hpp"
#include "sim/story/why.hpp"
#include "sim/story/without_text.hpp"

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

int why(const Arguments& arguments, const Terminal& terminal) {
  const std::string& what = arguments.words()[1];
  auto blueprint = load(arguments.words()[0], overrides_of(arguments), limits_of(arguments), terminal);
  const auto [fault, number] = asked_about(what, *blueprint);
  blueprint = terminal.colour ? with_marked_names(*blueprint) : with_quoted_names(*blueprint);
  Simulation simulation(blueprint);
  Story story(simulation);
  simulation.observe(&story);
  int signal = run_to_end(simulation, terminal);
  simulation.observe(nullptr);
  story.settle();
  if (number) {
    if (signal == 0) signal = explain(simulation, story, *number, terminal);
    else print(terminal, why_text(simulation, story, *number, terminal.language, terminal.colour));
  } else if (fault == kNoFault) {
    const AskedLine line = line_asked_about(what, simulation, story);
    if (signal == 0) signal = tell_mark_without_each_fault(simulation, story, line, terminal);
    print(terminal,
          why_mark_text(simulation, story, line.mark, line.also_at, terminal.language, terminal.colour));
  } else if (signal != 0 || !simulation.receipts()[fault.index()].touched()) {
    print(terminal, why_fault_text(simulation, story, fault, terminal.language, nullptr, terminal.colour));
  } else {
    Simulation other(without(*blueprint, fault, simulation.receipts()[fault.index()].last_end));
    Story other_story(other);
    other.observe(&other_story);
    signal = run_to_end(other, terminal);
    other.observe(nullptr);
    const std::string difference = signal == 0 ? difference_text(simulation, other, fault, terminal) : "";
    print(terminal, why_fault_text(simulation, story, fault, terminal.language, &other_story, terminal.colour,
                                   difference));
  }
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
      "report such as \"c suspects a\", or a mark: promote#2 is the second promotion. Use the same flags as with "
      "`run`, so that both have the same run.",
      "N es el número de una expectativa en el informe. NAME es el nombre de un fallo o de una expectativa, una línea "
      "del informe como \"c sospecha de a\", o una marca: promote#2 es la segunda promoción. Use las mismas opciones "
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
