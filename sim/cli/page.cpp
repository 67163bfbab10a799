// netsplit page: hands on to the program that writes pages, beside this one.

#include "sim/base/say.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/exec_program.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/scenario_flags.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoPages{"there is no {} beside this program", "no hay ningún {} junto a este programa"};
constexpr Text kNoPagesHint{
    "Debian's package netsplit has it; with protocols of your own, cmake --build builds it beside your program",
    "está en el paquete netsplit; con protocolos propios, cmake --build lo compila junto a su programa"};

int write_pages(const std::vector<std::string>& words, const Terminal&) {
  std::vector<std::string> rest = {"page"};
  rest.append_range(words);
  hand_on("page", rest, say(kNoPages, "netsplit-page"), say(kNoPagesHint));
}

std::vector<Flag> page_flags() {
  std::vector<Flag> flags = {
      {"--output",
       "-o",
       "PAGE",
       {"the page to write; for several lessons or a course, a folder. Default: the name of the scenario or course",
        "la página que se escribe; para varias lecciones o un curso, una carpeta. Por defecto, el nombre del "
        "escenario o del curso"}},
      {"--app",
       "",
       "",
       {"write the whole application: compare, review, replay, all scenarios and a course",
        "escribe la aplicación completa: compare, review, replay, todos los escenarios y un curso"}},
      {"--python",
       "",
       "",
       {"with --app: add the labs in Python. They need a web server",
        "con --app: añade las prácticas en Python. Necesitan un servidor web"}},
      {"--manual",
       "",
       "",
       {"with --app: add the manual, with a search", "con --app: añade el manual, con buscador"}},
      {"--at", "", "TIME", {"open the lesson at this time: 45s", "abre la lección en ese momento: 45s"}},
      {"--recorded",
       "",
       "",
       {"write a smaller page that plays the run but cannot change it",
        "escribe una página más pequeña, que reproduce la ejecución sin poder cambiarla"}},
      {"--engine",
       "",
       "FILE",
       {"use this netsplit-engine.js. Default: the one of this netsplit",
        "usa este netsplit-engine.js. Por defecto, el de este netsplit"}},
  };
  for (const Flag& flag : scenario_flags()) flags.push_back(flag);
  return flags;
}

}  // namespace

Command page_command() {
  Command command;
  command.word = "page";
  command.about = {"Turn scenarios into lessons for any browser: watch, answer questions, cut cables.",
                   "Convierte escenarios en lecciones para el navegador: mirar, responder, cortar cables."};
  command.usage = "SCENARIO…|COURSE -o PAGE";
  command.operands = {"SCENARIO, COURSE: a name, a file or a folder",
                      "SCENARIO, COURSE: un nombre, un archivo o una carpeta"};
  command.exit = {"0 written, 2 wrong input, 4 protocol crashed",
                  "0 escrito, 2 entrada incorrecta, 4 falló un protocolo"};
  command.flags = page_flags();
  command.flags.push_back(kForceFlag);
  command.examples = {
      {"page arena/3-2 -o lesson.html",
       {"one file, which needs no network", "un solo archivo, que no necesita red"}},
      {"page scenarios/lessons scenarios/arena -o course",
       {"a folder for a web site, with a start page", "una carpeta para un sitio web, con página de inicio"}},
      {"page distributed-systems -o site",
       {"a course: lessons in order, with results and exercises",
        "un curso: lecciones en orden, con resultados y ejercicios"}},
  };
  command.least_words = 0;
  command.most_words = kAnyNumber;
  command.hand_on = write_pages;
  return command;
}

}  // namespace netsplit::cli
