// netsplit run FILE: runs a scenario, checks its expectations and prints the report.

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/course/predict.hpp"
#include "sim/cli/run/run_files.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/explain/explainer.hpp"
#include "sim/report/idle_fault.hpp"
#include "sim/report/numbers/chart.hpp"
#include "sim/report/report.hpp"
#include "sim/report/report_json.hpp"
#include "sim/report/report_text.hpp"
#include "sim/run/called.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNothingInWindow{"--window {}: nothing happened then; the files are empty",
                                "--window {}: en ese tiempo no pasó nada; los archivos están vacíos"};
constexpr Text kRunIdleFault{"--strict: «{0}» had no effect", "--strict: «{0}» no tuvo efecto"};

constexpr Text kPredictNeedsStreams{"the questions need standard input and output",
                                    "las preguntas necesitan la entrada y la salida estándar"};
constexpr Text kPredictNeedsStreamsHint{"name files instead of -, and leave out --json",
                                        "indique archivos en vez de - y quite --json"};
constexpr Text kOnlyWithPredict{"this flag needs --predict", "esta opción necesita --predict"};

void check_predict_flags(const std::string& path, const Arguments& arguments) {
  if (arguments.has("--predict") && (path == "-" || arguments.has("--json") || takes_stdout(arguments)))
    throw BadInput("--predict", say(kPredictNeedsStreams), say(kPredictNeedsStreamsHint));
  for (const Flag& flag : answer_file_flags())
    if (arguments.has(flag.name) && !arguments.has("--predict"))
      throw BadInput(std::string(flag.name), say(kOnlyWithPredict));
}

bool is_verbose(const Arguments& arguments) {
  return arguments.has("--details") || arguments.has("--verbose");
}

TextOptions text_options(const Arguments& arguments, const Terminal& terminal) {
  TextOptions options;
  options.language = terminal.language;
  options.ascii = terminal.ascii;
  options.color = terminal.colour;
  options.lanes = !arguments.has("--no-lanes");
  options.verbose = is_verbose(arguments);
  options.quiet = arguments.has("--quiet");
  options.command_flags = terminal.language_flag;
  return options;
}

/// Prints each reason why it does not.
bool passes_strict(const Simulation& simulation, const RunReport& report, const Problems& advice,
                   const Terminal& terminal) {
  for (const RunReport::Fault& fault : report.faults)
    if (!fault.ruled_out && !fault.receipt.touched())
      complain(terminal, printable(with_because(say(kRunIdleFault, fault.title),
                                                idle_reason(fault.receipt.fault, simulation))
                                       .in(terminal.language)));
  for (const UserText& warning : report.warnings)
    complain(terminal, "--strict: " + printable(plain_names(warning.in(terminal.language))));
  if (!advice.empty())
    complain(terminal, "--strict: " + format(terminal.language, sentence::model_warnings, advice.count()));
  return !report.has_idle_fault() && report.warnings.empty() && advice.empty();
}

void write_plot(const RunReport& report, const Arguments& arguments, const Terminal& terminal) {
  constexpr Text kNoPlot{"--plot: no file was written. {}", "--plot: no se escribió ningún archivo. {}"};
  const auto path = arguments.value("--plot");
  if (!path) return;
  if (report.numbers) write_file(*path, numbers::chart_svg(*report.numbers, {terminal.language}));
  else complain(terminal, format(terminal.language, kNoPlot, numbers::kNothingToChart));
}

int run(const Arguments& arguments, const Terminal& terminal) {
  if (arguments.words().empty()) {
    print(terminal, legend_text(terminal.language));
    return exit_code::as_stated;
  }
  const std::string& path = arguments.words()[0];
  Overrides overrides = overrides_of(arguments);
  check_output_paths(path, arguments);
  check_predict_flags(path, arguments);
  const ScenarioFile file = configured_scenario(path, arguments, terminal, overrides);
  for (const std::string& settings : arguments.values("--config")) check_outputs_keep(settings, arguments);
  Problems advice;
  const auto blueprint = load(file, overrides, limits_of(arguments), terminal, advice);
  check_outputs_keep(blueprint->scenario.topology_file, arguments);
  advice.add(advice_for(*blueprint));
  if (!advice.empty()) complain(terminal, advice);
  if (arguments.has("--predict")) predict_run(blueprint, arguments, terminal);

  const bool quiet = arguments.has("--quiet");
  const bool has_story = !quiet || arguments.has("--plot") || arguments.has("--diagram");
  const bool has_text = !quiet && !arguments.has("--json") && !takes_stdout(arguments);
  Explainer explainer(!has_text         ? blueprint
                      : terminal.colour ? with_marked_names(*blueprint)
                                        : with_quoted_names(*blueprint),
                      {.finds_reasons = has_story, .thins_spreads = has_text && !is_verbose(arguments)});
  RunFiles files(arguments, explainer.simulation(), terminal.language);
  if (!files.observers().empty()) explainer.observe(files.observers());
  int signal = run_to_end(explainer, terminal);
  files.close();
  if (files.is_window_empty())
    complain(terminal, format(terminal.language, kNothingInWindow, *arguments.value("--window")));

  ReportOptions options;
  options.program = arguments.has("--json") ? program_in_reports() : terminal.program;
  options.overrides = given_overrides(overrides);
  options.with_details = is_verbose(arguments);
  options.with_warnings = !quiet || arguments.has("--strict") || arguments.has("--json");
  options.with_numbers = has_story;
  options.with_metrics = arguments.has("--json");
  RunReport report;
  if (signal != 0) report = explainer.report(options);
  else
    signal = repeat_runs(
        terminal, [&](const KeepGoing& keep_going) { report = explainer.report(options, keep_going); });
  write_plot(report, arguments, terminal);
  if (const auto diagram = arguments.value("--diagram"); diagram && signal == 0)
    write_diagram(*diagram, explainer, files.diagram_focus(explainer), terminal.language);
  if (arguments.has("--json")) print_bytes(to_json(report));
  else if (!takes_stdout(arguments)) print(terminal, to_text(report, text_options(arguments, terminal)));
  if (has_text && arguments.has("--legend")) print(terminal, "\n" + legend_text(terminal.language));

  if (signal != 0) return exit_code::interrupted(signal);
  if (arguments.has("--strict") && !passes_strict(explainer.simulation(), report, advice, terminal))
    return exit_code::not_as_stated;
  return report.all_as_stated() ? exit_code::as_stated : exit_code::not_as_stated;
}

}  // namespace

Command run_command() {
  Command command;
  command.word = "run";
  command.about = {"Run a scenario and report what happened, and why.",
                   "Ejecuta un escenario e informa de lo que pasó y por qué."};
  command.usage = "SCENARIO [flags]";
  command.operands = sentence::operand_scenario;
  command.more = {
      "The same scenario, seed and version of netsplit give the same run, event by event. The report ends with "
      "the run's fingerprint. Ctrl-C ends the run and prints the report up to that moment.",
      "El mismo escenario, con la misma semilla y la misma versión de netsplit, da la misma ejecución, evento a "
      "evento. El informe termina con la huella de la ejecución. Ctrl-C termina la ejecución e imprime el informe "
      "hasta ese momento."};
  command.flags_title = {"Change the report", "Cambiar el informe"};
  command.exit = {"0 as expected, 1 not as expected, 2 wrong input, 4 protocol crashed",
                  "0 lo previsto, 1 no, 2 entrada errónea, 4 falló un protocolo"};
  command.flags = scenario_flags();
  for (const Flag& flag : config_flags()) command.flags.emplace_back(flag).group = FlagGroup::run;
  command.flags.push_back({"--json", "", "", {"print the report as JSON", "imprime el informe como JSON"}});
  for (Flag& flag : run_file_flags()) command.flags.push_back(std::move(flag));
  for (Flag& flag : answer_file_flags()) {
    flag.group = FlagGroup::files;
    command.flags.push_back(flag);
  }
  const std::vector<Flag> own = {
      {"--predict",
       "",
       "",
       {"first ask the scenario's questions, and judge your answers",
        "hace antes las preguntas del escenario y corrige sus respuestas"}},
      {"--no-lanes", "", "", {"leave out the picture", "omite el dibujo"}},
      {"--details",
       "",
       "",
       {"add every event, what each expectation states, and the eight fallacies",
        "añade cada evento, lo que afirma cada expectativa y las ocho falacias"}},
      {"--verbose", "-v", "", {"the same as --details", "lo mismo que --details"}},
      {"--legend", "", "", {"explain the signs of the report", "explica los signos del informe"}},
      {"--quiet",
       "-q",
       "",
       {"print one line: as expected, or not", "imprime una línea: si el resultado fue el previsto"}},
      {"--strict",
       "",
       "",
       {"exit with 1 for a warning or an idle fault", "sale con 1 por un aviso o un fallo sin efecto"}}};
  command.flags.insert(command.flags.end(), own.begin(), own.end());
  command.common_flags = {"--seed",   "--set",   "--variant", "--program", "--config",  "--json", "--details",
                          "--legend", "--quiet", "--strict",  "--svg",     "--diagram", "--plot", "--trace"};
  command.examples = {{"run two-halves", {"a network partition", "una partición de la red"}},
                      {"run two-halves --seed 7 --set timeout=5s", {"more patience", "con más paciencia"}},
                      {"run two-halves --svg split.svg -q", {"a picture", "un dibujo"}}};
  command.least_words = command.most_words = 1;
  command.alone = "--legend";
  command.act = run;
  return command;
}

}  // namespace netsplit::cli
