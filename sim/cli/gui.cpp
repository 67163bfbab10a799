// netsplit gui: hands on to the window, a program of its own beside this one, which needs Qt.

#include "sim/base/say.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/exec_program.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoProgram{"there is no window beside this program",
                          "no hay ninguna ventana junto a este programa"};
constexpr Text kNoProgramHint{
    "the command `page SCENARIO` writes the run for a browser. For the window, use a clone, the Debian package netsplit-gui or netsplit_program(… WINDOW)",
    "el comando `page ESCENARIO` genera la ejecución para un navegador. Para tener la ventana, use un clon, el paquete Debian netsplit-gui o netsplit_program(… WINDOW)"};

int open_window(const std::vector<std::string>& words, const Terminal&) {
  hand_on("gui", words, say(kNoProgram), say(kNoProgramHint));
}

}  // namespace

Command gui_command() {
  Command command;
  command.word = "gui";
  command.about = {
      "Run a scenario in a window: watch, step back, cut cables, ask why.",
      "Ejecuta un escenario en una ventana: mirar, retroceder, cortar cables, preguntar por qué."};
  command.usage = "[SCENARIO] [flags]";
  command.examples = {
      {"gui arena/3-2", {"a scenario that came with the program", "un escenario que viene con el programa"}}};
  command.hand_on = open_window;
  return command;
}

}  // namespace netsplit::cli
