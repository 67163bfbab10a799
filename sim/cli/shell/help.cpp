// The pages of --help.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/run/called.hpp"
#include "sim/run/version.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kHelpBegin{
    "netsplit shows what a partition, a crash or a pause does to a cluster.\n"
    "It runs models, not your application.\n\n"
    "Usage: {0} COMMAND …          To begin: {0} run two-halves\n",
    "netsplit muestra qué le hace a un clúster una partición, una caída o una pausa.\n"
    "Ejecuta modelos, no su aplicación.\n\n"
    "Uso: {0} COMANDO …            Para empezar: {0} run two-halves\n"};
constexpr Text kHelpEnd{"Help for a command: {0} COMMAND --help    Version: {0} --version\n",
                        "Ayuda de un comando: {0} COMANDO --help   Versión: {0} --version\n"};
constexpr Text kHelpAllCommands{"All commands: {} --help --all\n", "Todos los comandos: {} --help --all\n"};
constexpr Text kHelpAllFlags{"All {} flags: {} {} --help --all\n", "Las {} opciones: {} {} --help --all\n"};
constexpr Text kHelpUsage{"Usage", "Uso"};
constexpr Text kHelpExamples{"Examples", "Ejemplos"};
constexpr Text kHelpFlags{"Flags", "Opciones"};
constexpr Text kHelpOtherFlags{"Other flags", "Otras opciones"};
constexpr Text kHelpExit{"Exit code", "Código de salida"};
constexpr Text kHelpHelp{"print this page", "imprime esta página"};

struct Summary {
  std::string_view word;
  /// The shortest page that lists the command.
  HelpLength page;
  Text does;
};

struct Topic {
  Text title;
  std::vector<Summary> commands;
};

const std::vector<Topic>& topics() {
  constexpr HelpLength kCommon = HelpLength::common, kRare = HelpLength::all;
  static const std::vector<Topic> all = {
      {{"Watch", "Ver"},
       {{"run",
         kCommon,
         {"run a scenario and report what happened", "ejecuta un escenario e informa de lo que pasó"}},
        {"why",
         kCommon,
         {"explain an expectation, an event or a fault", "explica una expectativa, un evento o un fallo"}},
        {"gui",
         kCommon,
         {"play a scenario in a window, and cut cables by hand",
          "lo ejecuta en una ventana y permite cortar cables"}},
        {"list",
         kCommon,
         {"find scenarios, protocols, faults and metrics", "busca escenarios, protocolos, fallos y medidas"}},
        {"show",
         kRare,
         {"print what a node knows at one moment", "imprime lo que sabe un nodo en un momento dado"}}}},
      {{"Operate", "Operar"},
       {{"review",
         kCommon,
         {"check the settings of your cluster, or choose them",
          "revisa los ajustes de su clúster, o los elige"}},
        {"replay",
         kCommon,
         {"find out from a cluster's logs what failed", "deduce de los registros de un clúster qué falló"}},
        {"decide",
         kRare,
         {"predict which side of an Akka or Pekko cluster survives",
          "predice qué lado de un clúster Akka o Pekko sobrevive"}}}},
      {{"Experiment", "Investigar"},
       {{"new",
         kCommon,
         {"create a scenario, a course, a protocol or a strategy",
          "crea un escenario, curso, protocolo o estrategia"}},
        {"describe",
         kCommon,
         {"explain a protocol, a fault or a scenario file", "explica un protocolo, un fallo o un escenario"}},
        {"compare",
         kCommon,
         {"find a scenario's best setting, over many random seeds", "busca el mejor ajuste de un escenario"}},
        {"hunt",
         kCommon,
         {"find faults that break an expectation", "busca cortes y caídas que hagan fallar una expectativa"}},
        {"check",
         kRare,
         {"run scenarios with all variants: ok or FAILED",
          "ejecuta escenarios y variantes, y dice cuáles fallan"}},
        {"batch",
         kRare,
         {"run thousands of seeds and settings into one file",
          "ejecuta miles de semillas y guarda los resultados"}},
        {"notebook",
         kRare,
         {"run a Jupyter notebook and draw its charts", "ejecuta un cuaderno de Jupyter con sus gráficas"}}}},
      {{"Teach", "Enseñar"},
       {{"course",
         kCommon,
         {"follow a course: lessons, predictions and exercises",
          "sigue un curso: lecciones, predicciones y ejercicios"}},
        {"lab",
         kCommon,
         {"write a protocol, and let its stages find your bugs",
          "pone a prueba su protocolo en una práctica"}},
        {"page",
         kCommon,
         {"turn scenarios into lessons for any browser",
          "convierte escenarios en lecciones para el navegador"}},
        {"assign",
         kRare,
         {"make an assignment with other numbers for each student",
          "crea una tarea con otros números para cada estudiante"}},
        {"grade",
         kRare,
         {"mark the answers of a class, also for Moodle", "califica a una clase, también para Moodle"}}}},
      {{"Trust", "Comprobar"},
       {{"verify",
         kRare,
         {"check that saved results can still be reproduced",
          "repite ejecuciones guardadas y compara el resultado"}},
        {"audit",
         kRare,
         {"check that a scenario is deterministic", "detecta protocolos que no son deterministas"}},
        {"validate",
         kRare,
         {"compare results with published measurements", "compara los resultados con mediciones publicadas"}},
        {"conform",
         kRare,
         {"run Apache Pekko's test cases on netsplit's models",
          "ejecuta los casos de prueba de Apache Pekko en netsplit"}}}},
      {{"Set up", "Configurar"},
       {{"schema",
         kRare,
         {"print the JSON Schema, for completion in an editor",
          "imprime el JSON Schema, para el autocompletado"}},
        {"completion",
         kRare,
         {"print completions for bash or zsh, or the man page",
          "genera el autocompletado (bash, zsh) o el manual"}}}},
  };
  return all;
}

/// What only ./netsplit of a checkout can do.
constexpr std::string_view kOfCheckout[] = {"notebook"};
constexpr Text kForDevelopers{"Commands for working on netsplit itself:",
                              "Comandos para trabajar en el propio netsplit:"};
constexpr std::string_view kOfDevelopers = "setup build test bench asan fmt tidy package clean";

/// Whether ./netsplit of a checkout has started this program.
bool is_from_checkout() {
  const char* const home = std::getenv("NETSPLIT_HOME");
  std::error_code none;
  return home != nullptr && program_name() == "netsplit" &&
         std::filesystem::is_regular_file(std::filesystem::path(home) / "netsplit", none);
}

constexpr std::size_t kHelpWidth = 80, kFlagWidth = 24;

/// Lines of the page's width. All but the first have this indent.
std::string wrap(std::string_view text, std::size_t indent) {
  return fmt::format("{}",
                     fmt::join(lines_within(text, kHelpWidth - indent), "\n" + std::string(indent, ' ')));
}

std::string row(const std::string& left, std::string_view right) {
  const std::string start = display_width(left) > kFlagWidth - 2
                                ? "  " + left + "\n" + std::string(kFlagWidth + 2, ' ')
                                : "  " + pad_right(left, kFlagWidth);
  return start + wrap(right, kFlagWidth + 2) + "\n";
}

std::string flag_text(const Flag& flag) {
  std::string text = flag.letter.empty() ? "" : std::string(flag.letter) + ", ";
  text += flag.name;
  if (!flag.value.empty()) text += " " + std::string(flag.value);
  return text;
}

std::string examples_of(const Command& command, const Terminal& terminal) {
  std::vector<std::pair<std::string, std::string>> lines;
  std::size_t left = 0, right = 0;
  for (const Example& example : command.examples) {
    lines.emplace_back(fmt::format("{} {}", terminal.program, example.line),
                       example.says.in(terminal.language));
    left = std::max(left, display_width(lines.back().first));
    right = std::max(right, display_width(lines.back().second));
  }
  const bool is_table = left + right + 4 <= kHelpWidth;
  std::string page;
  for (const auto& [line, says] : lines)
    page += is_table ? fmt::format("  {}  {}\n", pad_right(line, left), says)
                     : fmt::format("  {}\n      {}\n", line, wrap(says, 6));
  return page;
}

Text heading_of(FlagGroup group, const Command& command, bool is_first) {
  switch (group) {
    case FlagGroup::run: return {"Change the run", "Cambiar la ejecución"};
    case FlagGroup::files: return {"Write files", "Escribir archivos"};
    case FlagGroup::cluster: return {"Describe the cluster", "Describir el clúster"};
    case FlagGroup::goal: return {"State your goal", "Indicar su objetivo"};
    case FlagGroup::faults: return {"Choose the faults", "Elegir los fallos"};
    case FlagGroup::settings:
      return {"Read the settings of a real system", "Leer los ajustes de un sistema real"};
    case FlagGroup::batch: return {"Choose the runs", "Elegir las ejecuciones"};
    case FlagGroup::store: return {"Store the results", "Guardar los resultados"};
    case FlagGroup::without_file: return {"Only without a file", "Solo sin archivo"};
    case FlagGroup::own: break;
  }
  if (!command.flags_title.empty()) return command.flags_title;
  return is_first ? kHelpFlags : kHelpOtherFlags;
}

/// Returns the flags of the short page. --lang is on every page.
std::vector<Flag> common_flags_of(const Command& command) {
  std::vector<Flag> flags = all_flags(command);
  std::erase_if(flags, [&](const Flag& flag) {
    return flag.name != "--lang" && std::ranges::count(command.common_flags, flag.name) == 0;
  });
  INVARIANT(flags.size() == command.common_flags.size() + 1, "a common flag is not a flag of its command");
  return flags;
}

/// The flags under their headings, in the order in which their first ones were declared.
std::string flags_of(const Command& command, std::vector<Flag> flags, Language language) {
  flags.push_back({"--help", "-h", "", kHelpHelp});
  std::vector<FlagGroup> groups;
  for (const Flag& flag : flags)
    if (std::find(groups.begin(), groups.end(), flag.group) == groups.end()) groups.push_back(flag.group);
  std::string page;
  for (const FlagGroup group : groups) {
    page += fmt::format("\n{}\n", heading_of(group, command, group == groups[0]).in(language));
    for (const Flag& flag : flags)
      if (flag.group == group)
        page += row(translated(flag_text(flag), language), translated(flag.help.in(language), language));
  }
  return page;
}

}  // namespace

std::string_view summary(const Command& command, Language language) {
  for (const Topic& topic : topics())
    for (const Summary& known : topic.commands)
      if (known.word == command.word) return known.does.in(language);
  return command.about.in(language);
}

std::string translated(std::string_view text, Language language) {
  static constexpr std::pair<std::string_view, std::string_view> kWords[] = {
      {"SCENARIO", "ESCENARIO"}, {"FILE", "ARCHIVO"},        {"FILES", "ARCHIVOS"}, {"NAME", "NOMBRE"},
      {"VALUE", "VALOR"},        {"VALUES", "VALORES"},      {"WORD", "PALABRA"},   {"LIST", "LISTA"},
      {"TIME", "MOMENTO"},       {"FOLDER", "CARPETA"},      {"DIR", "CARPETA"},    {"PAGE", "PÁGINA"},
      {"TITLE", "TÍTULO"},       {"CONDITION", "CONDICIÓN"}, {"NODE", "NODO"},      {"NODES", "NODOS"},
      {"METRIC", "MÉTRICA"},     {"KIND", "TIPO"},           {"KINDS", "TIPOS"},    {"WHEN", "CUÁNDO"},
      {"RESULTS", "RESULTADOS"}, {"PART", "PARTE"},          {"TABLE", "TABLA"},    {"ALL", "CONJUNTO"},
      {"REPORT", "INFORME"},     {"EVENT", "EVENTO"},        {"COURSE", "CURSO"},   {"LESSON", "LECCIÓN"},
      {"flags", "opciones"}};
  if (language != Language::spanish) return std::string(text);
  std::string page;
  while (!text.empty()) {
    const auto* const end = std::find_if_not(text.begin(), text.end(), is_letter);
    const std::string_view word = text.substr(0, static_cast<std::size_t>(end - text.begin()));
    const auto* const known =
        std::find_if(std::begin(kWords), std::end(kWords), [&](const auto& w) { return w.first == word; });
    // "[flags]" is a placeholder, "flags" is not.
    const bool is_one = known != std::end(kWords) && (word != "flags" || page.ends_with('['));
    page += is_one ? known->second : word.empty() ? text.substr(0, 1) : word;
    text.remove_prefix(std::max<std::size_t>(word.size(), 1));
  }
  return page;
}

std::string as_sentence(std::string_view text) {
  std::string sentence(text);
  if (!sentence.empty() && sentence[0] >= 'a' && sentence[0] <= 'z')
    sentence[0] = static_cast<char>(sentence[0] - 'a' + 'A');
  if (!sentence.empty() && sentence.back() != '.') sentence += '.';
  return sentence;
}

std::vector<Flag> under_heading(FlagGroup group, std::vector<Flag> flags) {
  for (Flag& flag : flags) flag.group = group;
  return flags;
}

std::string help(const Terminal& terminal, HelpLength length) {
  constexpr std::size_t kTopic = 13, kWord = 12;
  const Language language = terminal.language;
  const auto all = commands();
  const bool is_checkout = is_from_checkout();
  const auto is_here = [&](std::string_view word) {
    const bool is_own =
        std::find(std::begin(kOfCheckout), std::end(kOfCheckout), word) != std::end(kOfCheckout);
    return is_own ? is_checkout
                  : std::any_of(all.begin(), all.end(), [&](const Command& c) { return c.word == word; });
  };
  std::string page = format(language, kHelpBegin, terminal.program) + "\n";
  for (const Topic& topic : topics()) {
    std::string_view title = topic.title.in(language);
    for (const Summary& command : topic.commands) {
      if (!is_here(command.word) || command.page > length) continue;
      page += fmt::format("{}{}{}\n", pad_right(std::exchange(title, ""), kTopic),
                          pad_right(command.word, kWord), command.does.in(language));
    }
  }
  if (is_checkout && length == HelpLength::all)
    page += fmt::format("\n{}\n  {}\n", kForDevelopers.in(language), kOfDevelopers);
  page += "\n" + format(language, kHelpEnd, terminal.program);
  if (length == HelpLength::common) page += format(language, kHelpAllCommands, terminal.program);
  return page;
}

std::string help(const Command& command, const Terminal& terminal, HelpLength length) {
  const Language language = terminal.language;
  const auto in = [&](const Text& text) { return translated(text.in(language), language); };
  std::string page = wrap(as_sentence(in(command.about)), 0) + "\n";
  const std::string usage = fmt::format("{}: {} {} {}", kHelpUsage.in(language), terminal.program,
                                        command.word, translated(command.usage, language));
  const std::string operands = in(command.operands);
  page += wrap(usage, 7);
  if (!operands.empty())
    page += display_width(usage) + 4 + display_width(operands) <= kHelpWidth
                ? "    " + operands
                : "\n       " + wrap(operands, 7);
  page += "\n";
  if (!command.more.empty()) page += "\n" + wrap(in(command.more), 0) + "\n";
  const bool is_short = length == HelpLength::common && !command.common_flags.empty();
  page += flags_of(command, is_short ? common_flags_of(command) : all_flags(command), language);
  if (is_short)
    page += "\n" + format(language, kHelpAllFlags, all_flags(command).size(), terminal.program, command.word);
  if (!command.examples.empty())
    page += fmt::format("\n{}\n", kHelpExamples.in(language)) + examples_of(command, terminal);
  if (!command.exit.empty())
    page += "\n" + wrap(fmt::format("{}: {}", kHelpExit.in(language), command.exit.in(language)), 0) + "\n";
  return page;
}

}  // namespace netsplit::cli
