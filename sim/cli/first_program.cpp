// The program that a new clone builds first: it runs a scenario and says why, and knows no live clusters. It
// has the protocols that ./netsplit found in its first scenarios. If it meets another one, the whole program
// takes over.

#include <unistd.h>

#include <cstdlib>
#include <string>
#include <vector>

#include "sim/base/platform.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/course/predict.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kWholeProgram{"this command needs the full program", "esto necesita el programa completo"};
constexpr Text kWholeProgramHint{"build it: ./netsplit build", "compílelo: ./netsplit build"};

/// Gives the same command line to ./netsplit again, which then builds the whole program and starts it.
[[noreturn]] void start_whole_program() {
  std::vector<std::string> words = platform::command_line();
  std::vector<char*> pointers;
  pointers.reserve(words.size() + 1);
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  const char* home = std::getenv("NETSPLIT_HOME");
  setenv("NETSPLIT_WHOLE", "1", 1);
  if (home != nullptr && !words.empty()) execv((std::string(home) + "/netsplit").c_str(), pointers.data());
  throw BadInput("netsplit", say(kWholeProgram), say(kWholeProgramHint));
}

template <Command (*kCommand)()>
int act(const Arguments& arguments, const Terminal& terminal) {
  try {
    return kCommand().act(arguments, terminal);
  } catch (const ProtocolLeftOut&) {
    start_whole_program();
  }
}

template <Command (*kCommand)()>
Command with_fallback() {
  Command command = kCommand();
  command.act = act<kCommand>;
  return command;
}

}  // namespace

std::span<const Command> commands() {
  static const std::vector<Command> all = {with_fallback<run_command>(), with_fallback<why_command>()};
  return all;
}

int act_with_programs(const Command&, const Arguments&, const Terminal&) { start_whole_program(); }

void predict_run(const std::shared_ptr<const Blueprint>&, const Arguments&, const Terminal&) {
  start_whole_program();
}

ScenarioFile scenario_file(const std::string& path) { return ScenarioFile(scenario_path(path)); }

ScenarioFile configured_scenario(const std::string& path, const Arguments& arguments, const Terminal&,
                                 Overrides&) {
  if (arguments.has("--config") || arguments.has("--product") || arguments.has("--env"))
    start_whole_program();
  return scenario_file(path);
}

}  // namespace netsplit::cli
