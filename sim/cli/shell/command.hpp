#pragma once
// A verb of the program as data: its words, its flags, what --help teaches of it, and what it does.

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/cli/shell/terminal.hpp"

namespace netsplit::cli {

/// The headings under which --help has flags.
enum class FlagGroup { own, run, files, cluster, goal, faults, settings, batch, store, without_file };

/// A flag. With a value it is written "--seed 7" or "--seed=7".
struct Flag {
  /// "--quiet".
  std::string_view name;
  /// "-q", or empty.
  std::string_view letter;
  /// The name of its value in the help ("N"); empty: it takes none.
  std::string_view value;
  Text help;
  /// May be given more than once.
  bool repeats = false;
  FlagGroup group = FlagGroup::own;
};

/// A command line without its verb, sorted into flags and words.
class Arguments {
 public:
  bool has(std::string_view flag) const;
  /// The value, or nothing if the flag was not given.
  std::optional<std::string> value(std::string_view flag) const;
  std::vector<std::string> values(std::string_view flag) const;
  /// The words that are no flags: files, names, numbers.
  const std::vector<std::string>& words() const { return words_; }

  void add(std::string flag, std::string value) { given_.emplace_back(std::move(flag), std::move(value)); }
  void add_word(std::string word) { words_.push_back(std::move(word)); }

 private:
  std::vector<std::pair<std::string, std::string>> given_;
  std::vector<std::string> words_;
};

struct Example {
  std::string_view line;
  Text says;
};

struct Command {
  std::string_view word;
  /// A sentence.
  Text about;
  /// The words behind the verb: "SCENARIO N". Placeholders are in capitals, and help translates them.
  std::string_view usage;
  /// Explains the placeholders; may be empty.
  Text operands = {};
  /// More help, beyond the sentence; may be empty.
  Text more;
  std::vector<Flag> flags;
  std::vector<Example> examples;
  /// The heading of its own flags; empty: "Flags".
  Text flags_title = {};
  /// What each exit code means; may be empty.
  Text exit = {};
  /// What its words may name, as `list` calls it, for completion: "protocols verbs". Where the usage has
  /// SCENARIO or FILE, these are scenarios.
  std::string_view names = {};
  /// The words that can follow it as they are, for completion. Empty: those of the usage.
  std::string_view choices = {};
  /// A flag with which it needs no words.
  std::string_view alone = {};
  /// How many words it takes.
  std::size_t least_words = 0, most_words = 0;
  /// Returns the exit code.
  int (*act)(const Arguments& arguments, const Terminal& terminal) = nullptr;
  /// Instead: gets all that follows the verb as it stands, --help too.
  int (*hand_on)(const std::vector<std::string>& words, const Terminal& terminal) = nullptr;
  /// `act` starts the programs of --program itself.
  bool starts_programs = false;
  /// The flags that --help shows without --all. Empty: all of them.
  std::vector<std::string_view> common_flags = {};
};

inline constexpr std::size_t kAnyNumber = ~std::size_t{0};

/// All verbs, in the order in which they are taught.
std::span<const Command> commands();

/// Its own flags, and those of every verb.
std::vector<Flag> all_flags(const Command& command);

/// Sorts what follows the verb. Throws BadInput: unknown flags (with the nearest name), missing values, too
/// many or too few words.
Arguments parse(const Command& command, const std::vector<std::string>& rest);

inline constexpr Flag kProgramFlag{"--program",
                                   "",
                                   "CMD",
                                   {"add your protocol or strategy: 'python3 mine.py'",
                                    "añade su protocolo o estrategia: 'python3 mine.py'"},
                                   true};
/// Starts the programs of that flag, and then acts. Throws BadInput.
int act_with_programs(const Command& command, const Arguments& arguments, const Terminal& terminal);

/// Returns the flags with that heading.
std::vector<Flag> under_heading(FlagGroup group, std::vector<Flag> flags);

/// `--help` shows the common commands or flags, and `--help --all` shows all.
enum class HelpLength { common, all };

/// The pages of `netsplit --help` and `netsplit VERB --help`.
std::string help(const Terminal& terminal, HelpLength length = HelpLength::common);
std::string help(const Command& command, const Terminal& terminal, HelpLength length = HelpLength::common);

/// The text with its placeholders in that language: "FILE" is "ARCHIVO" in Spanish.
std::string translated(std::string_view text, Language language);

/// The text with a capital and a full stop.
std::string as_sentence(std::string_view text);

/// What the command does, in a few words: "create a scenario, a protocol or a strategy".
std::string_view summary(const Command& command, Language language);

/// A whole number of a flag, 0..most. Throws BadInput.
std::uint64_t whole_number(std::string_view flag, const std::string& text,
                           std::uint64_t most = ~std::uint64_t{0});

// One file a verb.
Command run_command();
Command check_command();
Command why_command();
Command show_command();
Command verify_command();
Command audit_command();
Command batch_command();
Command compare_command();
Command hunt_command();
Command list_command();
Command describe_command();
Command schema_command();
Command new_command();
Command validate_command();
Command conform_command();
Command decide_command();
Command review_command();
Command replay_command();
Command completion_command();
Command gui_command();
Command page_command();
Command course_command();
Command assign_command();
Command grade_command();
Command lab_command();

}  // namespace netsplit::cli
