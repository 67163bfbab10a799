// netsplit completion: what shells and `man` read of the program. Sources: bash(1), "Programmable
// Completion"; zshcompsys(1), _arguments and _describe.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/suggest.hpp"
#include "sim/cli/describe/generated_help.hpp"
#include "sim/cli/new/templates.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/run/called.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoCompletion{"there is none for {}", "no hay ninguna para {}"};

/// A filter that adds "two-halves" to "netsplits/two-halves", unless another scenario ends in that name too.
constexpr std::string_view kWithShortNames =
    "awk -F/ '{ print } NF > 1 { n[$NF]++ } END { for (w in n) if (n[w] == 1) print w }'";

/// The words that can follow a verb: its choices, or those of its usage line that are typed as they stand:
/// "protocol", "strategy" and "scenario" of "protocol NAME | strategy NAME | scenario NAME".
std::vector<std::string> literal_words(const Command& command) {
  const std::string_view usage = command.choices.empty() ? command.usage : command.choices;
  std::vector<std::string> words;
  std::string word;
  const auto end_word = [&] {
    if (word == "flags") word.clear();
    if (!word.empty() && !std::ranges::contains(words, word)) words.push_back(word);
    word.clear();
  };
  bool is_placeholder = false;
  for (const char c : usage) {
    const bool is_small = (c >= 'a' && c <= 'z') || (c == '-' && !word.empty());
    const bool is_separator = c == ' ' || c == '|' || c == '[' || c == ']' || c == '(' || c == ')';
    if (is_separator) {
      if (is_placeholder) word.clear();
      end_word();
      is_placeholder = false;
    } else if (is_small) {
      word += c;
    } else {
      is_placeholder = true;
    }
  }
  if (is_placeholder) word.clear();
  end_word();
  return words;
}

std::string_view names_for(const Command& command) {
  if (!command.names.empty()) return command.names;
  const auto takes = [&](std::string_view placeholder) { return command.usage.contains(placeholder); };
  return takes("FILE") || takes("SCENARIO") ? "scenarios" : "";
}

std::vector<Flag> completed_flags(const Command& command) {
  std::vector<Flag> flags = all_flags(command);
  flags.push_back({"--help", "-h", "", {"its page of help", "su página de ayuda"}});
  return flags;
}

/// The values that a flag lists itself: "en|es".
std::string values_of(const Flag& flag) {
  if (flag.name == "--color") return "auto always never";
  if (flag.name == "--template") {
    std::vector<std::string_view> names;
    for (const ScenarioTemplate& one : scenario_templates()) names.push_back(one.name);
    return fmt::format("{}", fmt::join(names, " "));
  }
  std::string values(flag.value);
  const bool is_list = values.contains('|');
  const bool is_typed =
      std::none_of(values.begin(), values.end(), [](char c) { return c >= 'A' && c <= 'Z'; });
  if (!is_list || !is_typed) return {};
  std::replace(values.begin(), values.end(), '|', ' ');
  return values;
}

/// A function's name for a program's: "my-raft" has "_my_raft".
std::string function_name(std::string program) {
  for (char& c : program)
    if (c == '-' || c == '.') c = '_';
  return "_" + program;
}

/// Inside '…' of a shell, in a place where zsh takes ':', '[' and ']' for its own.
std::string zsh_text(std::string_view text) {
  std::string safe;
  for (const char c : text) {
    if (c == '\'') safe += "'\\''";
    else if (c == ':' || c == '[' || c == ']' || c == '\\') safe += {'\\', c};
    else safe += c;
  }
  return safe;
}

int completion(const Arguments& arguments, const Terminal& terminal) {
  const std::string& what = arguments.words()[0];
  if (what == "man") print_bytes(man_page(terminal.language));
  else if (what == "bash") print_bytes(bash_completion());
  else if (what == "zsh") print_bytes(zsh_completion(terminal.language));
  else
    throw BadInput("completion", say(kNoCompletion, shown(what)),
                   say(sentence::flag_choices, "bash, zsh, man"));
  return exit_code::as_stated;
}

}  // namespace

std::string bash_completion() {
  const std::string program = program_name(), function = function_name(program);
  std::string verbs, cases, values;
  for (const Command& command : commands()) {
    verbs += fmt::format("{}{}", verbs.empty() ? "" : " ", command.word);
    std::string flags;
    for (const Flag& flag : completed_flags(command)) {
      flags += fmt::format(" {}", flag.name);
      const std::string choices = values_of(flag);
      const std::string line =
          fmt::format("    {}) COMPREPLY=($(compgen -W '{}' -- \"$word\")); return ;;\n", flag.name, choices);
      if (!choices.empty() && !values.contains(line)) values += line;
    }
    cases += fmt::format("    {}) flags='{}' words='{}' lists='{}' ;;\n", command.word, flags.substr(1),
                         fmt::join(literal_words(command), " "), names_for(command));
  }
  return fmt::format(R"sh(# bash completion for {0}
{1}() {{
  local word=${{COMP_WORDS[COMP_CWORD]}} before=${{COMP_WORDS[COMP_CWORD-1]}} verb=${{COMP_WORDS[1]}} flags= words= lists= list
  # As typed, they may have quotes, backslashes and ~.
  local program=${{COMP_WORDS[0]//[\\\"\']/}} file=${{word//[\\\"\']/}}
  if ((COMP_CWORD == 1)); then
    COMPREPLY=($(compgen -W '{2} --help --version' -- "$word"))
    return
  fi
  case $before in
{3}  esac
  case $verb in
{4}  esac
  if [[ $word == -* ]]; then
    COMPREPLY=($(compgen -W "$flags" -- "$word"))
    return
  fi
  for list in $lists; do words+=" $("${{program/#\~/$HOME}}" list "$list" --names 2>/dev/null | {5})"; done
  compopt -o filenames 2>/dev/null
  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$file"; compgen -f -- "$file")
}}
complete -F {1} {0}
)sh",
                     program, function, verbs, values, cases, kWithShortNames);
}

std::string zsh_completion(Language language) {
  const std::string program = program_name(), function = function_name(program);
  std::string verbs, cases;
  for (const Command& command : commands()) {
    verbs += fmt::format("    '{}:{}'\n", command.word, zsh_text(summary(command, language)));
    cases += fmt::format("    {}) _arguments -S", command.word);
    for (const Flag& flag : completed_flags(command)) {
      const std::string repeats = flag.repeats ? "*" : "", help = zsh_text(flag.help.in(language));
      std::string value;
      if (const std::string choices = values_of(flag); !choices.empty())
        value = fmt::format(":value:({})", choices);
      else if (!flag.value.empty()) value = fmt::format(":{}:_files", zsh_text(flag.value));
      cases += fmt::format(" \\\n      '{}{}[{}]{}'", repeats, flag.name, help, value);
    }
    const std::vector<std::string> words = literal_words(command);
    if (!words.empty()) cases += fmt::format(" \\\n      '1:word:({})'", fmt::join(words, " "));
    const std::string_view lists = names_for(command);
    cases += lists.empty() ? " \\\n      '*:file:_files' ;;\n"
                           : fmt::format(" \\\n      '*:file: {}_names {}' ;;\n", function, lists);
  }
  return fmt::format(R"sh(#compdef {0}
{1}_names() {{
  local list
  local -a names
  for list in "$@"; do names+=(${{(f)"$({0} list $list --names 2>/dev/null | {4})"}}); done
  _alternative 'files:file:_files' "names:name:(${{names}})"
}}
{1}() {{
  local -a verbs=(
{2}  )
  if ((CURRENT == 2)); then
    _describe verb verbs
    return
  fi
  local verb=$words[2]
  shift words
  ((CURRENT--))
  case $verb in
{3}  esac
}}
{1} "$@"
)sh",
                     program, function, verbs, cases, kWithShortNames);
}

Command completion_command() {
  Command command;
  command.word = "completion";
  command.about = {"Print the completion of commands for bash or zsh, or the man page.",
                   "Imprime el autocompletado para bash o zsh, o la página de manual."};
  command.usage = "bash|zsh|man";
  command.more = {
      "An installed netsplit already has all three. In a checkout, or for a program of your own, use these commands.",
      "Un netsplit instalado ya tiene los tres. En una copia de las fuentes, o para un programa propio, sirven estos "
      "comandos."};
  command.exit = {"0 printed, 2 unknown word", "0 impreso, 2 palabra desconocida"};
  command.examples = {
      {"completion bash > netsplit.bash", {"then: source netsplit.bash", "después: source netsplit.bash"}},
      {"completion man > netsplit.1", {"then: man -l netsplit.1", "después: man -l netsplit.1"}}};
  command.least_words = command.most_words = 1;
  command.act = completion;
  return command;
}

}  // namespace netsplit::cli
