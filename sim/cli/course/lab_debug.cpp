// netsplit lab --debug: starts the user's program on one node's events of a failing run. The program's module
// repeats them.

#include <fmt/ranges.h>
#include <unistd.h>

#include <cstdio>
#include <set>

#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/course/lab_parts.hpp"
#include "sim/course/csv.hpp"
#include "sim/programs/load.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoReplay{"this is not the file of a failing run's events",
                         "este no es el archivo de eventos de una ejecución que falla"};
constexpr Text kNoReplayHint{
    "name the file NAME.failure.jsonl that `netsplit lab` has written, as it was written",
    "indique el archivo NOMBRE.failure.jsonl que escribió `netsplit lab`, sin modificarlo"};
constexpr Text kNodeWithoutEvents{"no node {} runs your program in this run. Choose from {}",
                                  "en esta ejecución, ningún nodo {} ejecuta su programa. Elija entre {}"};
constexpr Text kForEditors{
    "To use the debugger of an editor, start your program there with these variables:",
    "Para usar el depurador de un editor, inicie allí su programa con estas variables:"};
constexpr Text kNoDebugShell{"/bin/sh cannot be started", "no se puede iniciar /bin/sh"};

/// The node that --node names, or else the one of the file's first line.
std::string replayed_node(const std::string& file, const Arguments& arguments) {
  constexpr std::size_t kLargestReplay = 1'000'000'000;
  const std::string text = course::saved_text(file, kLargestReplay).value_or("");
  std::string_view rest = text;
  const auto node_of = [&](const Json& line) {
    const Json* const node = line.find("node");
    if (node == nullptr || !node->is_string())
      throw BadInput(printable(file), say(kNoReplay), say(kNoReplayHint));
    return node->text();
  };
  const Json head = json_or_text(take_line(rest));
  std::string node = arguments.value("--node").value_or(node_of(head));
  std::set<std::string> nodes;
  while (!rest.empty())
    if (const std::string_view line = take_line(rest); !line.empty())
      nodes.insert(node_of(json_or_text(line)));
  if (head.find("replay") == nullptr || nodes.empty())
    throw BadInput(printable(file), say(kNoReplay), say(kNoReplayHint));
  if (!nodes.contains(node))
    throw BadInput("--node",
                   say(kNodeWithoutEvents, shown(node), printable(fmt::to_string(fmt::join(nodes, ", ")))));
  return node;
}

}  // namespace

int debug_node(const Arguments& arguments, const Dialogue& dialogue) {
  const std::string file = arguments.value("--debug").value(),
                    modules = programs::programs_folder() + "/modules";
  const std::pair<const char*, std::string> variables[] = {
      {"NETSPLIT_REPLAY", std::filesystem::absolute(file).string()},
      {"NETSPLIT_NODE", replayed_node(file, arguments)},
      {"NETSPLIT_MODULES", modules},
      {"PYTHONPATH", modules},
      {"PYTHONHASHSEED", "0"}};
  dialogue.write(say(kForEditors));
  std::string script = "own=$PYTHONPATH; export PYTHONDONTWRITEBYTECODE=1";
  for (const auto& [name, value] : variables) {
    print(dialogue.terminal(), fmt::format("  {}={}\n", name, printable(value)));
    script += fmt::format(" {}={}", name, shell_word(value));
  }
  print(dialogue.terminal(), "\n");
  std::fflush(stdout);
  script +=
      "; PYTHONPATH=$PYTHONPATH${own:+:$own}; " + std::string(programs::kJavaFunction) + "; eval \"$1\"";
  execl("/bin/sh", "sh", "-c", script.c_str(), "sh", arguments.value("--program").value().c_str(), nullptr);
  throw BadInput("--debug", say(kNoDebugShell));
}

}  // namespace netsplit::cli
