// netsplit lab --debug: starts the user's program on one node's events of a failing run. The program's module
// repeats them.

#include <fmt/ranges.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/course/lab_parts.hpp"
#include "sim/course/csv.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/programs/load.hpp"
#include "sim/scenario/saved_text.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoReplay{"this is not the file of a failing run's events",
                         "este no es el archivo de eventos de una ejecución que falla"};
constexpr Text kNoReplayHint{
    "name the file NAME.failure.jsonl that `netsplit lab` has written, as it was written",
    "indique el archivo NOMBRE.failure.jsonl que escribió `netsplit lab`, sin modificarlo"};
constexpr Text kNodeWithoutEvents{"no node {} runs your program in this run. Choose from {}",
                                  "en esta ejecución, ningún nodo {} ejecuta su programa. Elija entre {}"};
constexpr Text kNoEventTime{"{} is no time. Copy one from the events, such as 3.229s",
                            "{} no es un tiempo. Copie uno de los eventos, como 3,229s"};
constexpr Text kNoEventThen{
    "node {} has no event at that time. Its nearest one is at {}",
    "el nodo {} no tiene ningún evento en ese instante. El más cercano ocurre a los {}"};
constexpr Text kForEditors{
    "To use the debugger of an editor, start your program there with these variables:",
    "Para usar el depurador de un editor, inicie allí su programa con estas variables:"};
constexpr Text kNoDebugShell{"/bin/sh cannot be started", "no se puede iniciar /bin/sh"};

struct ReplayedNode {
  std::string name;
  /// The times of its events, as the file has them.
  std::vector<std::string> times;
};

/// The node that --node names, or else the one of the file's first line.
ReplayedNode replayed_node(const std::string& file, const Arguments& arguments) {
  constexpr std::size_t kLargestReplay = 1'000'000'000;
  const std::string text = saved_text(file, kLargestReplay).value_or("");
  std::string_view rest = text;
  const auto text_at = [&](const Json& line, const char* key) {
    const Json* const value = line.find(key);
    if (value == nullptr || !value->is_string())
      throw BadInput(printable(file), say(kNoReplay), say(kNoReplayHint));
    return value->text();
  };
  const Json head = json_or_text(take_line(rest));
  ReplayedNode node{arguments.value("--node").value_or(text_at(head, "node")), {}};
  std::set<std::string> nodes;
  while (!rest.empty()) {
    const std::string_view written = take_line(rest);
    if (written.empty()) continue;
    const Json line = json_or_text(written);
    if (*nodes.insert(text_at(line, "node")).first == node.name) node.times.push_back(text_at(line, "time"));
  }
  if (head.find("replay") == nullptr || nodes.empty())
    throw BadInput(printable(file), say(kNoReplay), say(kNoReplayHint));
  if (node.times.empty())
    throw BadInput("--node", say(kNodeWithoutEvents, shown(node.name),
                                 printable(fmt::to_string(fmt::join(nodes, ", ")))));
  return node;
}

/// Reads a time as the events show it in either language. A bare number counts seconds.
std::optional<Duration> shown_time(std::string text) {
  std::erase(text, ' ');
  std::ranges::replace(text, ',', '.');
  if (!text.empty() && is_digit(text.back())) text += 's';
  return hunt::time_in(Json{{"at", text}}, "at");
}

/// The time of --at, as the file has it.
std::string chosen_time(const std::string& typed, const ReplayedNode& node) {
  const auto wanted = shown_time(typed);
  if (!wanted) throw BadInput("--at", say(kNoEventTime, shown(typed)));
  const auto distance = [&](const std::string& time) {
    return std::chrono::abs(shown_time(time).value_or(Duration{0}) - *wanted);
  };
  const std::string& nearest = *std::ranges::min_element(node.times, {}, distance);
  if (distance(nearest) > std::chrono::microseconds{500})
    throw BadInput("--at", say(kNoEventThen, shown(node.name), printable(nearest)));
  return nearest;
}

}  // namespace

int debug_node(const Arguments& arguments, const Dialogue& dialogue) {
  const std::string file = arguments.value("--debug").value(),
                    modules = programs::programs_folder() + "/modules";
  const ReplayedNode node = replayed_node(file, arguments);
  std::vector<std::pair<const char*, std::string>> variables{
      {"NETSPLIT_REPLAY", std::filesystem::absolute(file).string()},
      {"NETSPLIT_NODE", node.name},
      {"NETSPLIT_MODULES", modules},
      {"PYTHONPATH", modules},
      {"PYTHONHASHSEED", "0"}};
  if (const auto at = arguments.value("--at"))
    variables.emplace_back("NETSPLIT_STOP", chosen_time(*at, node));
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
