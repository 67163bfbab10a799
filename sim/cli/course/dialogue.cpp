#include "sim/cli/course/dialogue.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <iostream>

#include "sim/base/ascii.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/course/words.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kChoosePrompt{"Your choice: ", "Su elección: "};
constexpr Text kChooseOrSkipPrompt{"Your answer (Enter skips): ", "Su respuesta (Intro para saltarla): "};
constexpr Text kChooseAgain{"Type the number or letter before one of the options.",
                            "Escriba el número o la letra de una de las opciones."};

/// Numbers; or letters, if an option itself begins with a number.
std::vector<std::string> option_labels(const std::vector<UserText>& options, Language language) {
  constexpr std::size_t kLetters = 26;
  const bool has_numbers = std::any_of(options.begin(), options.end(), [&](const UserText& option) {
    return !option.empty() && is_digit(option.in(language).front());
  });
  std::vector<std::string> labels;
  labels.reserve(options.size());
  for (std::size_t i = 0; i < options.size(); ++i)
    labels.push_back(has_numbers && options.size() <= kLetters ? std::string(1, static_cast<char>('a' + i))
                                                               : fmt::to_string(i + 1));
  return labels;
}

}  // namespace

std::string Dialogue::in(const UserText& text) const {
  return printable(one_line(with_display_words(text.in(terminal_.language), words_, terminal_.language)));
}

void Dialogue::write(const UserText& text, Ink ink, const std::string& lead) const {
  TextPage page(terminal_.colour);
  page.wrapped(lead + in(text), display_width(lead), ink);
  print(terminal_, page.text());
}

void Dialogue::paragraph(const UserText& text, Ink ink) const {
  if (text.empty()) return;
  print(terminal_, "\n");
  write(text, ink);
}

void Dialogue::compare(const UserText& asked, const UserText& said, const UserText& truth,
                       std::optional<bool> is_right) const {
  write(asked, Ink::plain, !is_right ? "– " : *is_right ? "✔ " : "✘ ");
  if (!said.empty())
    write(joined(say(course::words::you_said), ": ", said),
          !is_right   ? Ink::plain
          : *is_right ? Ink::green
                      : Ink::red,
          "    ");
  if (!truth.empty() && (!is_right.value_or(false) || said.en != truth.en))
    write(joined(say(course::words::it_was), ": ", truth), Ink::plain, "    ");
}

std::string Dialogue::ask(const Text& prompt, const std::function<bool(const std::string&)>& accept,
                          const Text& retry) const {
  for (;;) {
    print(terminal_, prompt.in(terminal_.language));
    std::string line;
    if (!std::getline(std::cin, line)) {
      print(terminal_, "\n");
      throw EndOfInput{};
    }
    line.erase(line.find_last_not_of(" \t\r") + 1);
    line.erase(0, line.find_first_not_of(" \t"));
    // A terminal has shown the line already.
    if (isatty(STDIN_FILENO) == 0) print(terminal_, printable(line) + "\n");
    if (accept(line)) return line;
    write(say(retry), Ink::yellow);
  }
}

std::optional<std::size_t> Dialogue::choose(const std::vector<UserText>& options, bool may_skip) const {
  const std::vector<std::string> labels = option_labels(options, terminal_.language);
  for (std::size_t i = 0; i < options.size(); ++i) write(options[i], Ink::plain, "  " + labels[i] + ") ");
  std::optional<std::size_t> chosen;
  const auto accept = [&](const std::string& line) {
    const std::string typed = lower_case(line);
    for (std::size_t i = 0; i < options.size() && !chosen; ++i)
      if (typed == labels[i] || typed == labels[i] + ")") chosen = i;
    for (std::size_t i = 0; i < options.size() && !chosen; ++i)
      if (typed == lower_case(in(options[i])) || typed == lower_case(options[i].in(terminal_.language)))
        chosen = i;
    return chosen || (may_skip && line.empty());
  };
  ask(may_skip ? kChooseOrSkipPrompt : kChoosePrompt, accept, kChooseAgain);
  return chosen;
}

}  // namespace netsplit::cli
