#pragma once
// The place that the program was called from: language, terminal, colours; and how it speaks there.

#include <atomic>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/called.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::cli {

struct Terminal {
  /// The language of sentences. Numbers that are read never depend on it.
  Language language = Language::english;
  bool colour = false, ascii = false;
  /// Standard error is a terminal: progress may be shown there.
  bool progress = false;
  /// How the program is called in lines to be copied.
  std::string program = program_as_called();
  /// For the end of such a line: " --lang es" if the language was given as a flag.
  std::string language_flag{};
  /// What --program has started.
  LoadedPrograms programs{};

  /// From the environment (LC_ALL, LC_MESSAGES, LANG, NO_COLOR, TERM) and, wherever they stand among the
  /// arguments, --lang, --color and --ascii. Throws BadInput for values they do not have.
  static Terminal of(const std::vector<std::string>& arguments);
};

/// Makes sure that the standard streams are there, and that a reader who leaves ends the program quietly.
void prepare_streams();

/// To standard output, at once. Throws OutputError when it cannot be written.
void print(const Terminal& terminal, std::string_view text);
/// The same for what programs read: no character is changed for the terminal's sake.
void print_bytes(std::string_view text);
/// A line to standard error: "netsplit: …".
void complain(const Terminal& terminal, std::string_view text);
void complain(const Terminal& terminal, const Problems& problems);

/// While it lives, the first Ctrl-C and every SIGTERM are only noted. The second Ctrl-C ends the program, and
/// so does a handler of a protocol that does not come back after the first signal.
class Interrupts {
 public:
  Interrupts();
  ~Interrupts();
  Interrupts(const Interrupts&) = delete;
  Interrupts& operator=(const Interrupts&) = delete;
  /// The signal that came, or 0.
  static int signal();
};

/// The exit codes of docs/reference/exit-codes.md.
namespace exit_code {
inline constexpr int as_stated = 0, not_as_stated = 1, bad_input = 2, nondeterminism = 3, check_failed = 4;
/// The same may work later: EX_TEMPFAIL of sysexits.h, which schedulers take as a reason to try again.
inline constexpr int try_again = 75;
/// Ended by a signal: 128 and its number, as shells have it.
constexpr int interrupted(int signal) { return 128 + signal; }
}  // namespace exit_code

}  // namespace netsplit::cli
