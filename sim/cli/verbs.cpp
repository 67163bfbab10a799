#include <algorithm>

#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/output_paths.hpp"

namespace netsplit::cli {

namespace {

/// Gives --force to the commands that write files, and --program to those that read protocols.
std::vector<Command> with_shared_flags(std::vector<Command> all) {
  constexpr std::string_view kWriters[] = {"run",      "check",  "why",    "verify", "hunt",
                                           "validate", "replay", "course", "lab",    "grade"};
  for (Command& command : all)
    if (std::ranges::contains(kWriters, command.word)) command.flags.push_back(kForceFlag);
  constexpr std::string_view kWithout[] = {"new", "conform", "gui", "completion"};
  for (Command& command : all)
    if (!std::ranges::contains(kWithout, command.word) &&
        !std::ranges::contains(command.flags, kProgramFlag.name, &Flag::name))
      command.flags.push_back(kProgramFlag);
  return all;
}

}  // namespace

std::span<const Command> commands() {
  static const std::vector<Command> all = with_shared_flags(
      {run_command(),      check_command(),  why_command(),     show_command(),     verify_command(),
       audit_command(),    batch_command(),  compare_command(), hunt_command(),     list_command(),
       describe_command(), schema_command(), new_command(),     validate_command(), decide_command(),
       review_command(),   replay_command(), conform_command(), gui_command(),      page_command(),
       course_command(),   lab_command(),    assign_command(),  grade_command(),    completion_command()});
  return all;
}

}  // namespace netsplit::cli
