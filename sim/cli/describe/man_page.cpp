// The man page of the program. Source of the macros: man(7).

#include <fmt/format.h>

#include "sim/cli/describe/generated_help.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/run/called.hpp"
#include "sim/run/version.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kManual{"User Commands", "Órdenes de usuario"};
constexpr Text kNameHeading{"NAME", "NOMBRE"};
constexpr Text kSynopsis{"SYNOPSIS", "SINOPSIS"};
constexpr Text kVerb{"COMMAND", "COMANDO"};
constexpr Text kDescription{"DESCRIPTION", "DESCRIPCIÓN"};
constexpr Text kWhatItIs{
    "Simulates a distributed system with its nodes, links and faults, and reports what happened and why. The same scenario and "
    "seed give the same run on every machine. A scenario is a JSON file, or the name of one that came with the program: "
    "arena/3-2.",
    "Simula un sistema distribuido con sus nodos, enlaces y fallos, e informa de lo que pasó y por qué. El mismo escenario con "
    "la misma semilla da la misma ejecución en cualquier máquina. Un escenario es un archivo JSON, o el nombre de uno que viene "
    "con el programa: arena/3-2."};
constexpr Text kVerbs{"COMMANDS", "COMANDOS"};
constexpr Text kEverywhere{"FLAGS OF EVERY COMMAND", "OPCIONES DE TODOS LOS COMANDOS"};
constexpr Text kExitCodes{"EXIT STATUS", "ESTADO DE SALIDA"};
constexpr Text kExamples{"EXAMPLES", "EJEMPLOS"};
struct ExitCode {
  int code;
  Text says;
};
constexpr ExitCode kCodes[] = {
    {exit_code::as_stated, {"everything is as expected", "todo según lo previsto"}},
    {exit_code::not_as_stated, {"something is not as expected", "algo no es lo previsto"}},
    {exit_code::bad_input,
     {"wrong input, or a file that cannot be written",
      "entrada incorrecta, o un archivo que no se puede escribir"}},
    {exit_code::nondeterminism,
     {"two runs differ that should be equal", "difieren dos ejecuciones que debían ser iguales"}},
    {exit_code::check_failed,
     {"a protocol or netsplit itself crashed", "falló un protocolo o el propio netsplit"}}};

/// No letter of a user's text is a command to troff.
std::string plain(std::string_view text) {
  std::string safe;
  for (const char c : text) {
    if (c == '\\') safe += "\\e";
    else if (c == '-') safe += "\\-";
    else if (c == '|') safe += "|\\:";  // a long list of words may be broken there
    else safe += c;
  }
  if (!safe.empty() && (safe[0] == '.' || safe[0] == '\'')) safe.insert(0, "\\&");
  return safe;
}

std::string flag_item(const Flag& flag, Language language) {
  std::string names = flag.letter.empty() ? "" : fmt::format("\\fB{}\\fR, ", plain(flag.letter));
  names += fmt::format("\\fB{}\\fR", plain(flag.name));
  if (!flag.value.empty()) names += fmt::format(" \\fI{}\\fR", plain(translated(flag.value, language)));
  return fmt::format(".TP\n{}\n{}\n", names, plain(translated(flag.help.in(language), language)));
}

std::string verb_section(const Command& command, Language language) {
  const std::string program = plain(program_name());
  std::string text =
      fmt::format(".SS {}\n\\fB{} {}\\fR {}\n.PP\n{}\n", plain(command.word), program, plain(command.word),
                  plain(translated(command.usage, language)), plain(as_sentence(command.about.in(language))));
  if (!command.more.empty())
    text += fmt::format(".PP\n{}\n", plain(translated(command.more.in(language), language)));
  for (const Flag& flag : command.flags) text += flag_item(flag, language);
  return text;
}

}  // namespace

std::string man_page(Language language) {
  const std::string program = program_name();
  std::string page = fmt::format(".TH \"{}\" 1 \"\" \"netsplit {}\" \"{}\"\n", plain(program),
                                 plain(version()), kManual.in(language));
  const auto section = [&](const Text& heading) { page += fmt::format(".SH {}\n", heading.in(language)); };
  section(kNameHeading);
  // The second program is the one that the verb `page` starts. It has no other page.
  page +=
      fmt::format("{0}, {0}\\-page \\- {1}\n", plain(program), plain(sentence::about_program.in(language)));
  section(kSynopsis);
  page += fmt::format("\\fB{}\\fR \\fI{}\\fR …\n", plain(program), kVerb.in(language));
  section(kDescription);
  page += plain(kWhatItIs.in(language)) + "\n";
  section(kVerbs);
  for (const Command& command : commands()) page += verb_section(command, language);
  section(kEverywhere);
  for (const Flag& flag : terminal_flags()) page += flag_item(flag, language);
  section(kExitCodes);
  for (const ExitCode& exit : kCodes)
    page += fmt::format(".TP\n\\fB{}\\fR\n{}\n", exit.code, plain(exit.says.in(language)));
  section(kExamples);
  for (const Command& command : commands())
    for (const Example& example : command.examples)
      page += fmt::format(".TP\n\\fB{} {}\\fR\n{}\n", plain(program), plain(example.line),
                          plain(example.says.in(language)));
  return page;
}

}  // namespace netsplit::cli
