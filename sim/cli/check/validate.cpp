// netsplit validate [FILE]: experiments through the simulator, held against published values and closed
// forms.

#include <fmt/format.h>

#include <algorithm>
#include <cstdio>

#include "sim/base/display.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/validate/table.hpp"
#include "sim/validate/validate.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kValidateOnlyUnknown{"no entry has an id that begins with {}",
                                    "ninguna entrada tiene un id que empiece por {}"};
constexpr Text kValidateProgress{"{0} of {1} done; waiting for {2}",
                                 "{0} de {1} terminadas; esperando a {2}"};

/// Where the table stands in a page that has more than it.
constexpr std::string_view kTableBegins = "<!-- generated: validation -->", kTableEnds = "<!-- end -->";

/// The entries of a file, or those that are shipped. Throws BadInput if none can be read.
std::vector<validation::Paper> read_entries(const Arguments& arguments) {
  Problems reading, problems;
  const bool given = !arguments.words().empty();
  const std::string name = given ? arguments.words()[0] : "papers.json";
  const auto json =
      given ? read_json_file(name, reading) : read_json(validation::shipped_papers(), name, reading);
  if (!json) throw BadInput(std::move(reading));
  std::vector<validation::Paper> papers =
      validation::read_papers(*json, name == "-" ? "stdin" : name, problems, reading);
  if (papers.empty() && !problems.has_errors())
    problems.add({name, {}, {}, say(sentence::nothing_to_check), {}});
  if (problems.has_errors()) throw BadInput(std::move(problems));
  return papers;
}

/// The words of --only; each must begin the id of some entry. Throws BadInput.
std::vector<std::string> wanted_families(const Arguments& arguments,
                                         const std::vector<validation::Paper>& papers) {
  std::vector<std::string> wanted;
  for (const std::string& value : arguments.values("--only")) {
    for (std::size_t at = 0; at <= value.size();) {
      const std::size_t end = std::min(value.find(',', at), value.size());
      wanted.push_back(value.substr(at, end - at));
      at = end + 1;
    }
  }
  for (const std::string& word : wanted) {
    const bool known = std::any_of(papers.begin(), papers.end(),
                                   [&](const validation::Paper& paper) { return paper.is_of(word); });
    if (known && !word.empty()) continue;
    std::vector<std::string> names;
    for (const validation::Experiment& experiment : validation::experiments())
      if (experiment.family != word) names.emplace_back(experiment.family);
    for (const validation::Paper& paper : papers) names.push_back(paper.id);
    const auto near = nearest(word, std::span<const std::string>(names));
    throw BadInput("--only", say(kValidateOnlyUnknown, shown(word)),
                   near ? say(sentence::did_you_mean, *near) : UserText{});
  }
  return wanted;
}

std::vector<const validation::Paper*> choose(const Arguments& arguments,
                                             const std::vector<validation::Paper>& papers) {
  const std::vector<std::string> wanted = wanted_families(arguments, papers);
  std::vector<const validation::Paper*> chosen;
  for (const validation::Paper& paper : papers) {
    const auto* experiment = validation::experiment_for(paper, validation::experiments());
    if (arguments.has("--quick") && (experiment == nullptr || !experiment->is_quick)) continue;
    const bool asked =
        wanted.empty() ||
        std::any_of(wanted.begin(), wanted.end(), [&](const std::string& word) { return paper.is_of(word); });
    if (asked) chosen.push_back(&paper);
  }
  return chosen;
}

/// The table alone, or a page with the table where its old one stood.
std::string page_with(const std::string& table, const std::string& path) {
  std::string page = "\n" + table + "\n";
  if (const auto old = read_file(path)) {
    const std::string& text = *old;
    const auto begin = text.find(kTableBegins);
    const auto end = begin == std::string::npos ? begin : text.find(kTableEnds, begin);
    if (end != std::string::npos)
      return text.substr(0, begin) + std::string(kTableBegins) + "\n" + page + text.substr(end);
  }
  return table;
}

int validate_entries(const Arguments& arguments, const Terminal& terminal) {
  const auto markdown = arguments.value("--markdown");
  if (markdown) check_output_path(arguments, "--markdown", *markdown, FileKind::validation);
  if (markdown && !arguments.words().empty())
    check_not_input("--markdown", *markdown, arguments.words()[0], Input::other);
  const std::vector<validation::Paper> papers = read_entries(arguments);
  const std::vector<const validation::Paper*> chosen = choose(arguments, papers);
  if (chosen.empty()) throw BadInput("validate", say(sentence::nothing_to_check));

  const Interrupts interrupts;
  const unsigned jobs = jobs_of(arguments);
  const validation::TextTable table(chosen, terminal.language);
  print(terminal, table.head());
  std::vector<validation::Result> results;
  validation::Tally tally;
  ProgressBar bar(terminal, !terminal.progress);
  const auto go_on = [&](std::size_t done) {
    if (results.size() < chosen.size())
      bar.show_line(format(terminal.language, kValidateProgress, done, chosen.size(),
                           printable(chosen[results.size()]->id)));
    return Interrupts::signal() == 0;
  };
  try {
    const auto take = [&](const validation::Result& result) {
      bar.clear();
      tally.add(result.verdict);
      print(terminal, table.rows(results.emplace_back(result), terminal.colour));
    };
    validation::run_experiments(chosen, jobs, go_on, take, terminal.programs);
  } catch (const validation::Interrupted&) {
    bar.clear();
  }
  // A table that broke off does not replace a whole one.
  if (markdown && Interrupts::signal() == 0)
    write_file(*markdown, page_with(validation::to_markdown(results, terminal.language), *markdown));
  print(terminal,
        format(terminal.language, sentence::validate_closing, tally.passed, tally.failed, tally.skipped) +
            "\n");
  if (Interrupts::signal() != 0) return exit_code::interrupted(Interrupts::signal());
  return tally.failed == 0 ? exit_code::as_stated : exit_code::not_as_stated;
}

}  // namespace

Command validate_command() {
  Command command;
  command.word = "validate";
  command.about = {"Compare the simulator's results with published measurements.",
                   "Compara los resultados del simulador con mediciones publicadas."};
  command.usage = "[FILE] [flags]";
  command.more = {
      "Without FILE it uses the shipped measurements. FILE is a JSON list of entries with id, "
      "parameters, metric, value and tolerance. Each experiment is repeated until its 95 % confidence "
      "interval is within a third of the tolerance. Ctrl-C ends with the table so far. Exit code: 0 if "
      "nothing failed, 1 if an entry failed.",
      "Sin FILE usa las mediciones incluidas. FILE es una lista JSON de entradas con id, parameters, "
      "metric, value y tolerance. Cada experimento se repite hasta que su intervalo de confianza del "
      "95 % cabe en un tercio de la tolerancia. Ctrl-C termina con la tabla hasta ahí. Código de "
      "salida: 0 si no falló nada, 1 si falló una entrada."};
  command.flags = {
      {"--only",
       "",
       "FAMILY,…",
       {"use only the entries whose id begins with one of these words",
        "usa solo las entradas cuyo id empieza por una de estas palabras"},
       true},
      {"--quick",
       "",
       "",
       {"use only the families with short experiments: a minute in total",
        "usa solo las familias con experimentos cortos: un minuto en total"}},
      {"--markdown",
       "",
       "FILE",
       {"also write the table as Markdown. In an existing page it replaces only the table between the marks "
        "<!-- generated: validation --> and <!-- end -->",
        "escribe también la tabla en Markdown. En una página existente sustituye solo la tabla entre las "
        "marcas <!-- generated: validation --> y <!-- end -->"}},
      kProcessesFlag};
  command.examples = {{"validate --only md1,phi", {"two families", "dos familias"}},
                      {"validate --quick", {"what CI runs", "lo que ejecuta la CI"}},
                      {"validate --markdown validation.md",
                       {"write the whole table as a page", "escribir la tabla entera como página"}}};
  command.most_words = 1;
  command.act = validate_entries;
  return command;
}

}  // namespace netsplit::cli
