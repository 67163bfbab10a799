#include "sim/cli/shell/exec_program.hpp"

#include <unistd.h>

#include "sim/base/installed.hpp"
#include "sim/run/called.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::cli {

void hand_on(const std::string& verb, const std::vector<std::string>& words, const UserText& missing,
             const UserText& hint) {
  const std::string program = program_file().string() + "-" + verb;
  std::string called = program_as_called() + "-" + verb;
  std::vector<std::string> copies = words;
  std::vector<char*> arguments = {called.data()};
  for (std::string& word : copies) arguments.push_back(word.data());
  arguments.push_back(nullptr);
  execv(program.c_str(), arguments.data());
  throw BadInput(verb, missing, hint);
}

}  // namespace netsplit::cli
