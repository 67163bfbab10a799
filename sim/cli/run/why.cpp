// netsplit why FILE WHAT: walks from an expectation or a mark back to what brought it about, or on from a
// fault.

#include <algorithm>

#include "sim/cli/run/run_files.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/explain/explainer.hpp"
#include "sim/explain/parse_question.hpp"
#include "sim/run/model/model_check.hpp"

namespace netsplit::cli {
namespace {

/// Replaces the minor lines by the ways to learn more.
void hide_details(Explanation& explanation, const Terminal& terminal) {
  constexpr Text kSeeDetails{"--details lists all recorded events.",
                             "--details muestra todos los eventos registrados."};
  constexpr Text kHighlightLegend{
      "▸ marks a refusal, or a line on the recorded chain to the result.",
      "▸ señala una negativa, o una línea de la cadena registrada que lleva al resultado."};
  constexpr Text kAskLine{"Explain a line: {0} why … {1}.{2}", "Para explicar una línea: {0} why … {1}.{2}"};
  const bool has_details =
      std::erase_if(explanation.lines, [](const ExplanationLine& line) { return line.is_minor; }) != 0;
  const auto* const index = std::get_if<ExpectationIndex>(&explanation.subject);
  const auto& steps = explanation.steps;
  const std::size_t first = explanation.lines.size();
  if (std::ranges::any_of(steps, &AnswerStep::is_highlighted))
    explanation.lines.push_back({.text = say(kHighlightLegend)});
  if (const auto quoted = explanation.quoted_step;
      index != nullptr && quoted && std::holds_alternative<MarkLine>(steps[*quoted].subject))
    explanation.lines.push_back(
        {ExplanationLine::Kind::status, say(kAskLine, terminal.program, index->value + 1, *quoted + 1)});
  if (has_details) explanation.lines.push_back({.text = say(kSeeDetails)});
  if (first < explanation.lines.size()) explanation.lines[first].begins_paragraph = true;
}

int why(const Arguments& arguments, const Terminal& terminal) {
  check_output_paths(arguments.words()[0], arguments);
  const auto plain = load(arguments.words()[0], overrides_of(arguments), limits_of(arguments), terminal);
  if (const Problems advice = advice_for(*plain); !advice.empty()) complain(terminal, advice);
  const bool is_json = arguments.has("--json");
  Explainer explainer(is_json           ? plain
                      : terminal.colour ? with_marked_names(*plain)
                                        : with_quoted_names(*plain));
  SubjectSearch search(arguments.words()[1], explainer);
  int signal = run_to_end(explainer, terminal);
  if (signal != 0 && search.awaits_record()) return exit_code::interrupted(signal);

  WhySubject subject = search.result();
  const auto work = [&](const KeepGoing& keep_going) { explainer.work(subject, keep_going); };
  if (signal == 0) signal = repeat_runs(terminal, work);
  if (search.names_a_line()) {
    if (signal != 0) return exit_code::interrupted(signal);
    subject = search.line_of(explainer.explain(subject));
    signal = repeat_runs(terminal, work);
  }
  Explanation explanation = explainer.explain(subject);
  if (const auto diagram = arguments.value("--diagram"); diagram && signal == 0)
    write_diagram(*diagram, explainer, sequence::focus_of(explainer, explanation), terminal.language);
  if (!is_json && !arguments.has("--details")) hide_details(explanation, terminal);
  if (is_json) print_bytes(to_json(explanation));
  else if (!takes_stdout(arguments))
    print(terminal, to_text(explanation, terminal.language, terminal.colour));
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
      "N is the number of an expectation in the report, and N.4 is line 4 of its answer. NAME is the name of a fault or an expectation, a line of the "
      "report such as \"c suspects a\", a line of a trace between single quotes, a `subject` of the JSON report, or a mark: promote#2 is the second promotion. Use the same flags as with "
      "`run`, so that both have the same run.",
      "N es el número de una expectativa en el informe, y N.4 es la línea 4 de su respuesta. NAME es el nombre de un fallo o de una expectativa, una línea "
      "del informe como \"c sospecha de a\", una línea de una traza entre comillas simples, un `subject` del informe JSON o una marca: promote#2 es la segunda promoción. Use las mismas opciones "
      "que con `run`, para que la ejecución sea la misma."};
  command.exit = {"0 explained, 2 wrong input, 4 protocol crashed",
                  "0 explicado, 2 entrada incorrecta, 4 falló un protocolo"};
  command.flags = scenario_flags();
  command.flags.push_back(
      {"--json", "", "", {"print the explanation as JSON", "imprime la explicación como JSON"}});
  command.flags.push_back({"--details",
                           "",
                           "",
                           {"also list the further lines, the whole chain of events and more remedies",
                            "muestra también las demás líneas, toda la cadena de eventos y más remedios"}});
  command.flags.push_back(diagram_flag());
  command.examples = {
      {"why two-halves 5", {"the fifth expectation", "la quinta expectativa"}},
      {"why two-halves cut", {"the effect of a fault", "el efecto de un fallo"}},
      {"why two-halves \"c becomes primary\"", {"a line of the report", "una línea del informe"}}};
  command.least_words = command.most_words = 2;
  command.act = why;
  return command;
}

}  // namespace netsplit::cli
