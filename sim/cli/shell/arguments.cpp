// The command line, taken apart by CLI11; what is wrong with it is said in our own words.

#include <CLI/CLI.hpp>

#include <fmt/ranges.h>
#include <algorithm>
#include <deque>
#include <iterator>

#include "sim/base/encoding.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kFlagUnknown{"{0} is not a flag of {1}", "{0} no es una opción de {1}"};
constexpr Text kWordMissing{"{} is missing", "falta {}"};
constexpr Text kFlagSeeHelp{"to list the flags: {} {} --help{}", "para ver las opciones: {} {} --help{}"};
constexpr Text kArgumentTooLong{"this argument has more than {} bytes",
                                "este argumento tiene más de {} bytes"};
constexpr Text kArgumentTooMany{"{} is one word too many", "{} sobra"};
constexpr Text kFlagNoValue{"this flag takes no value", "esta opción no lleva valor"};
constexpr Text kFlagValueMissing{"the value is missing", "falta el valor"};
constexpr Text kArgumentUnclear{"the arguments cannot be read", "no se pueden leer los argumentos"};
constexpr Text kFlagNotUtf8{"{} is not valid UTF-8", "{} no es UTF-8 válido"};
constexpr Text kFlagNotUtf8Hint{"set the terminal to UTF-8", "configure la terminal en UTF-8"};
constexpr Text kFlagTwice{"this flag is given twice", "esta opción se da dos veces"};
constexpr Text kFlagWholeNumber{"{0} is not a whole number from 0 to {1}",
                                "{0} no es un número entero de 0 a {1}"};

std::string spelling(const Flag& flag) {
  std::string names(flag.name);
  if (!flag.letter.empty()) names = std::string(flag.letter) + "," + names;
  return names;
}

UserText usage_of(const Command& command) {
  const std::string usage = fmt::format("{} {} {}", program_as_called(), command.word, command.usage);
  return {usage, translated(usage, Language::spanish)};
}

/// "SCENARIO is missing", by the placeholders of the usage.
UserText missing_word(const Command& command, std::size_t given) {
  std::string_view usage = command.usage;
  for (; given > 0; --given) usage.remove_prefix(std::min(usage.find(' '), usage.size() - 1) + 1);
  std::string_view word = usage.substr(0, usage.find(' '));
  if (word.ends_with("…")) word.remove_suffix(std::string_view("…").size());
  const bool is_placeholder = !word.empty() && word[0] >= 'A' && word[0] <= 'Z';
  return is_placeholder ? say(kWordMissing, UserText{std::string(word), translated(word, Language::spanish)})
                        : say(sentence::argument_missing);
}

[[noreturn]] void unknown_flag(const Command& command, const std::string& given) {
  const std::string name = given.substr(0, given.find('='));
  std::vector<std::string_view> known = {"--help"};
  for (const Flag& flag : all_flags(command)) known.push_back(flag.name);
  const auto near = nearest(name, std::span<const std::string_view>(known));
  constexpr Text kFlagOfOthers{"it is a flag of: {}", "es una opción de: {}"};
  constexpr std::size_t kMostOwners = 3;
  std::vector<std::string_view> owners;
  for (const Command& other : commands())
    if (std::ranges::contains(other.flags, name, &Flag::name)) owners.push_back(other.word);
  // --all is also a flag of --help.
  if (!near && name != "--all" && !owners.empty() && owners.size() <= kMostOwners)
    throw BadInput("", say(kFlagUnknown, shown(name), command.word),
                   say(kFlagOfOthers, fmt::to_string(fmt::join(owners, ", "))));
  throw BadInput("", say(kFlagUnknown, shown(name), command.word),
                 near ? say(sentence::did_you_mean, *near)
                      : say(kFlagSeeHelp, program_as_called(), command.word,
                            command.common_flags.empty() ? "" : " --all"));
}

/// Names of files may have any bytes. All other values go into texts.
void check_text(const Flag& flag, const std::string& value) {
  constexpr std::string_view kNamesOfFiles[] = {"FILE", "FOLDER", "DIR", "PAGE", "TABLE"};
  if (std::find(std::begin(kNamesOfFiles), std::end(kNamesOfFiles), flag.value) != std::end(kNamesOfFiles))
    return;
  if (!decode_text(value, Encoding{}))
    throw BadInput(std::string(flag.name), say(kFlagNotUtf8, shown(value)), say(kFlagNotUtf8Hint));
}

/// CLI11 splits a word such as "[a, b]" into a list. A log line can look like that, so this mark hides its
/// end.
constexpr char kEndOfWord = '\0';

std::vector<std::string> for_cli11(const std::vector<std::string>& words) {
  std::vector<std::string> reversed(words.rbegin(), words.rend());
  for (std::string& word : reversed)
    if (word.starts_with('[')) word += kEndOfWord;
  return reversed;
}

std::string as_typed(std::string word) {
  if (word.ends_with(kEndOfWord)) word.pop_back();
  return word;
}

void check_words(const Command& command, const std::vector<std::string>& words) {
  constexpr std::size_t kLongest = 4096;  // bytes: no system has longer paths
  for (const std::string& word : words)
    if (word.size() > kLongest) throw BadInput(shown(word), say(kArgumentTooLong, kLongest));
  if (words.size() < command.least_words)
    throw BadInput(std::string(command.word), missing_word(command, words.size()),
                   say(sentence::argument_usage, usage_of(command)));
  if (words.size() > command.most_words)
    throw BadInput(std::string(command.word), say(kArgumentTooMany, shown(words[command.most_words])),
                   say(sentence::argument_usage, usage_of(command)));
}

}  // namespace

std::vector<Flag> all_flags(const Command& command) {
  std::vector<Flag> flags = command.flags;
  for (const Flag& flag : terminal_flags()) flags.push_back(flag);
  return flags;
}

bool Arguments::has(std::string_view flag) const {
  return std::any_of(given_.begin(), given_.end(), [&](const auto& g) { return g.first == flag; });
}

std::optional<std::string> Arguments::value(std::string_view flag) const {
  for (const auto& [name, value] : given_)
    if (name == flag) return value;
  return {};
}

std::vector<std::string> Arguments::values(std::string_view flag) const {
  std::vector<std::string> found;
  for (const auto& [name, value] : given_)
    if (name == flag) found.push_back(value);
  return found;
}

Arguments parse(const Command& command, const std::vector<std::string>& rest) {
  const std::vector<Flag> flags = all_flags(command);
  CLI::App app;
  app.set_help_flag();
  app.allow_extras();
  std::vector<std::string> words;
  app.add_option("words", words);
  std::deque<std::vector<std::string>> values(flags.size());
  std::vector<CLI::Option*> options;
  for (std::size_t f = 0; f < flags.size(); ++f) {
    const Flag& flag = flags[f];
    options.push_back(flag.value.empty()
                          ? app.add_flag(spelling(flag))->disable_flag_override()
                          : app.add_option(spelling(flag), values[f])->allow_extra_args(false));
  }
  try {
    app.parse(for_cli11(rest));
  } catch (const CLI::ParseError& error) {
    const std::string_view what = error.what();
    for (const Flag& flag : flags)
      if (what.substr(0, what.find_first_of(":= ")) == flag.name)
        throw BadInput(std::string(flag.name), say(flag.value.empty() ? kFlagNoValue : kFlagValueMissing));
    throw BadInput(std::string(command.word), say(kArgumentUnclear),
                   say(sentence::argument_usage, usage_of(command)));
  }
  // "--" only says that no flag follows.
  for (const std::string& extra : app.remaining())
    if (extra.size() > 1 && extra[0] == '-' && extra != "--") unknown_flag(command, extra);

  Arguments arguments;
  for (std::size_t f = 0; f < flags.size(); ++f) {
    const Flag& flag = flags[f];
    if (!flag.value.empty() && !flag.repeats && values[f].size() > 1)
      throw BadInput(std::string(flag.name), say(kFlagTwice));
    for (const std::string& value : values[f]) {
      if (std::ranges::count(flags, value, &Flag::name) > 0)
        throw BadInput(std::string(flag.name), say(kFlagValueMissing));
      check_text(flag, as_typed(value));
      arguments.add(std::string(flag.name), as_typed(value));
    }
    if (flag.value.empty() && options[f]->count() > 0) arguments.add(std::string(flag.name), "");
  }
  for (std::string& word : words) arguments.add_word(word = as_typed(word));
  if (!words.empty() || command.alone.empty() || !arguments.has(command.alone)) check_words(command, words);
  return arguments;
}

std::uint64_t whole_number(std::string_view flag, const std::string& text, std::uint64_t most) {
  const auto number = parse_number<std::uint64_t>(text);
  if (!number || *number > most) throw BadInput(std::string(flag), say(kFlagWholeNumber, shown(text), most));
  return *number;
}

}  // namespace netsplit::cli
