#pragma once
// Starts the user's programs. docs/reference/line-protocol.md describes what they read and write.
//
// A command runs with the user's rights. Pass only commands that the user has typed or chosen, never one from
// a file.

#include <chrono>
#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/base/program_languages.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::programs {

enum class Remark : std::uint8_t { printed, warning };

/// An event in the line protocol, without its id.
struct WatchedEvent {
  std::string protocol, node, line;
};

struct LoadOptions {
  /// Called on the thread that simulates, also in a worker process. It must not call a program.
  std::function<void(Remark, const UserText&)> tell{};
  /// The longest time that a program may compute or sleep before it answers. The declaration may take three
  /// times as long.
  Duration patience = std::chrono::seconds{10};
  /// Called before a protocol's program gets the event.
  std::function<void(WatchedEvent)> watch{};
};

/// A program has ended before its declaration, and has printed several lines of errors. The message has them
/// on one line.
struct StartFailed : BadInput {
  StartFailed(const std::string& flag, const UserText& message, const UserText& without_output,
              std::string lines)
      : BadInput(flag, message), brief(BadInput(flag, without_output).problems()), output(std::move(lines)) {}
  /// The same problem without the errors, and the errors as printable lines.
  Problems brief;
  std::string output;
};

/// Pass the result to registry_with(). Throws BadInput.
LoadedPrograms start_programs(const std::vector<std::string>& commands, const LoadOptions& options);
/// Returns a warning for each program that no scenario has used.
std::vector<UserText> unused_programs(const LoadedPrograms& programs);

/// Ends a run in which a check has failed itself. Its author may be to blame, or fields of an unexpected
/// form.
struct CheckCrashed : CheckFailed {
  using CheckFailed::CheckFailed;
};

/// Why a rule of a check last failed in a run. Empty if it never has, or if there is no such rule.
UserText objection_of_check(const Stacks& stacks, const std::string& rule);

/// Returns the folder with modules/, templates/, exercises/ and labs/. Empty if netsplit's files are not
/// found.
std::string programs_folder();
/// Reads a file of that folder, and translates the comments of a skeleton. Throws BadInput.
std::string shipped_program(const std::string& name, Language of_comments);

using netsplit::kProgramLanguages;
using netsplit::ProgramLanguage;
/// The language with this extension, such as ".py". Null if there is none.
const ProgramLanguage* language_of(std::string_view extension);

/// Shell code that precedes a program's command. With it, `java FILE.java` finds the module.
inline constexpr std::string_view kJavaFunction =
    R"(java() { case $1 in *.java) sh "$NETSPLIT_MODULES/netsplit_java.sh" start "$@" ;; *) command java "$@" ;; esac; })";

/// Returns the command that runs a file: "python3 mine.py". A file of another language must be executable.
std::string command_for(const std::string& path);

}  // namespace netsplit::programs
