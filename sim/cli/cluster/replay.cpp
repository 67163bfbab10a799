// netsplit replay FILE…: a timeline from a cluster's logs, and the faults that fit it.

#include <fmt/ranges.h>

#include "sim/base/say.hpp"
#include "sim/cli/batch/out_folder.hpp"
#include "sim/cli/cluster/config_flags.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/clusters/inquiry/inquiry.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kReplayReading{"reading the logs: {} MB", "leyendo los registros: {} MB"},
    kReplayOf{"{} of {}", "{} de {}"};
constexpr Text kReplaySearching{"searching for faults: {} runs", "buscando fallos: {} ejecuciones"};
constexpr Text kReplayNotWritten{"{} was not written, because no fault fits",
                                 "no se escribió {}, porque no encaja ningún fallo"};
constexpr Text kReplayWatch{"To watch explanation {}:\n  {}\n", "Para ver la explicación {}:\n  {}\n"};
constexpr Text kReplayMore{"More: --details, or a page with --out DIR.\n",
                           "Más: --details, o una página con --out DIR.\n"},
    kReplayMoreOrSave{"More: --details, a page with --out DIR, or the run as a scenario with -o FILE.\n",
                      "Más: --details, una página con --out DIR, o el escenario con -o ARCHIVO.\n"};
constexpr Text kReplayPick{"choose an explanation from 1 to {}", "elija una explicación de 1 a {}"};

inquiry::Request replay_request(const Arguments& arguments) {
  advice::TypedFields typed = typed_fields(arguments, config::Field::clock, config::Field::details);
  if (const auto nodes = arguments.value("--nodes")) typed.emplace_back(config::Field::nodes, *nodes);
  return read_request(inquiry::Job::replay, typed, {});
}

/// `bar` and `terminal` must outlive the result. `all_bytes` is the size of the logs, without pipes.
inquiry::Means showing_progress(ProgressBar& bar, const Terminal& terminal, std::uint64_t all_bytes) {
  constexpr std::uint64_t kMegabyte = 1'000'000;
  const auto go_on = [&](std::uint64_t runs) {
    bar.show_line(format(terminal.language, kReplaySearching, runs));
    return true;
  };
  const auto read_on = [&bar, &terminal, all_bytes](std::uint64_t bytes) {
    const std::string done = fmt::to_string(bytes / kMegabyte);
    bar.show_line(
        format(terminal.language, kReplayReading,
               bytes > all_bytes ? done : format(terminal.language, kReplayOf, done, all_bytes / kMegabyte)));
    return true;
  };
  const auto warn = [&](const Problems& warnings) {
    bar.clear();
    if (!warnings.empty()) complain(terminal, warnings);
  };
  return {.go_on = go_on, .read_on = read_on, .warn = warn};
}

int replay_logs(const Arguments& arguments, const Terminal& terminal) {
  const Language language = terminal.language;
  const auto output = arguments.value("--output");
  if (output) check_output_path(arguments, "--output", *output, FileKind::scenario);
  const std::uint64_t pick = whole_number("--pick", arguments.value("--pick").value_or("1"));
  const auto out = arguments.value("--out");
  if (out) check_report_folder(arguments, *out);
  const inquiry::Request request = replay_request(arguments);
  const inquiry::Input input =
      inquiry::read_input(inquiry::Job::replay, arguments.words(), settings_request(arguments));
  if (!input.settings) check_needs_no_settings(arguments);
  if (!input.warnings().empty()) complain(terminal, input.warnings());
  const Registry registry = registry_with(terminal.programs);
  ProgressBar bar(terminal, arguments.has("--quiet"));
  inquiry::Inquiry asked(input, request, registry, showing_progress(bar, terminal, input.logs.bytes));
  asked.finish();
  bar.clear();
  const incident::Replay& found = *asked.replay();
  const std::vector<incident::Explanation>& all = found.explanations.all;
  if (!all.empty() && (pick == 0 || pick > all.size()))
    throw BadInput("--pick", say(kReplayPick, all.size()));
  if (output && !all.empty()) {
    for (const auto* files : {&found.sources, &input.logs.settings})
      for (const std::string& file : *files) check_not_input("--output", *output, file, Input::other);
    write_file(*output, stamped_scenario(to_pretty_json(all[pick - 1].scenario) + "\n"));
  }
  const bool is_json = arguments.has("--json");
  std::string text = replay_text(found, arguments.has("--details"), language, terminal.colour && !is_json);
  if (!is_json && output && !all.empty())
    text += format(language, kReplayWatch, pick, printable(terminal.program + " gui " + shell_file(*output)));
  else if (!is_json && !arguments.has("--details"))
    text += format(language, all.empty() ? kReplayMore : kReplayMoreOrSave);
  if (output != "-" && is_json)
    print_bytes(
        to_report_json(replay_json(found, language).add("page", asked.panels({language})).add("text", text)));
  else if (output != "-") print(terminal, text);
  if (out) write_report(*out, asked.html({language}));
  if (output && all.empty()) complain(terminal, format(language, kReplayNotWritten, printable(*output)));
  return !all.empty() || (found.finding == incident::Finding::no_fault && !output) ? exit_code::as_stated
                                                                                   : exit_code::not_as_stated;
}

}  // namespace

Command replay_command() {
  Command command;
  command.word = "replay";
  command.about = {"Say from a cluster's logs what state it is in, and find the faults that fit them.",
                   "Indica el estado de un clúster según sus registros y halla los fallos que encajan."};
  command.usage = "FILE… [flags]";
  command.more = {
      "FILE is a log of Akka, Pekko, Akka.NET or Erlang, a folder or an archive of logs, or - for standard input. A log can be text, JSON or CSV. netsplit first states the clusters and singletons at the end of the logs. It then searches for the simplest faults whose run gives the same lines. It lists all that fit, and shows which settings would have changed the outcome (docs/guides/clusters.md).",
      "FILE es un registro de Akka, Pekko, Akka.NET o Erlang, una carpeta o un archivo comprimido de registros, o - para la entrada estándar. Un registro puede ser texto, JSON o CSV. netsplit indica primero los clústeres y las instancias únicas al final de los registros. Después busca los fallos más sencillos cuya ejecución da las mismas líneas. Enumera los que encajan y muestra qué ajustes habrían cambiado el resultado (docs/guides/clusters.md)."};
  command.exit = {"0 explained or no fault, 1 nothing fits well, 2 wrong input",
                  "0 explicado o sin fallos, 1 nada encaja bien, 2 entrada incorrecta"};
  command.flags = config_flags();
  const std::vector<Flag> own = {
      {"--nodes",
       "",
       "N",
       {"the cluster had N members, even if the logs name fewer",
        "el clúster tenía N miembros, aunque los registros nombren menos"}},
      {"--excerpt", "", "", {"the logs may lack lines", "a los registros les pueden faltar líneas"}},
      {"--clock",
       "",
       "NAME=TIME",
       {"this node's clock is ahead by TIME: shop-2=-7s (repeatable)",
        "el reloj de este nodo va adelantado ese tiempo: shop-2=-7s (se puede repetir)"},
       true},
      {"--from",
       "",
       "TIME",
       {"replay the first incident after this time: 02:10",
        "reproduce el primer incidente tras esta hora: 02:10"}},
      {"--until",
       "",
       "TIME",
       {"leave out the lines after this time", "omite las líneas posteriores a esta hora"}},
      {"--ended",
       "",
       "TIME",
       {"the time at which the fault ended, if no line shows it",
        "la hora a la que terminó el fallo, si ninguna línea la muestra"}},
      {"--output",
       "-o",
       "FILE",
       {"write a scenario, with the observations as expectations",
        "escribe un escenario, con las observaciones como expectativas"}},
      {"--out", "", "DIR", {"write report.html into this folder", "escribe report.html en esta carpeta"}},
      {"--pick",
       "",
       "N",
       {"with -o: write explanation N. Default: 1", "con -o: escribe la explicación N. Por defecto, 1"}},
      {"--details",
       "",
       "",
       {"also print every known line, and all other settings",
        "imprime también cada línea conocida y todos los demás ajustes"}},
      {"--json", "", "", {"print the answer as JSON", "imprime la respuesta como JSON"}},
      {"--quiet", "-q", "", {"show no progress", "no muestra el progreso"}}};
  command.flags.append_range(own);
  command.common_flags = {"--config", "--nodes", "--excerpt", "--from", "--until",
                          "--output", "--out",   "--details", "--json"};
  command.examples = {{"replay docs/examples/split --out incident",
                       {"the logs of a real Pekko cluster, with its settings",
                        "los registros de un clúster real de Pekko, con sus ajustes"}}};
  command.least_words = 1;
  command.most_words = kAnyNumber;
  command.act = replay_logs;
  return command;
}

}  // namespace netsplit::cli
