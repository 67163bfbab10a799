#include "sim/cli/course/dialogue.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <fmt/ranges.h>
#include <algorithm>
#include <iostream>
#include <sstream>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/has_words.hpp"
#include "sim/base/say.hpp"
#include "sim/course/markup.hpp"
#include "sim/course/quiz.hpp"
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

void Dialogue::markup(const UserText& text) const {
  using Kind = course::TextSpan::Kind;
  std::string words;
  for (const course::TextSpan& span : course::spans_of(text.in(terminal_.language))) {
    if (span.kind < Kind::code_block) words += course::plain_text(span);
    else paragraph(both(std::exchange(words, {})));
    if (span.kind != Kind::code_block) continue;
    std::istringstream code(span.text);
    print(terminal_, "\n");
    for (std::string line; std::getline(code, line);) print(terminal_, "    " + printable(line) + "\n");
  }
  paragraph(both(words));
}

void Dialogue::list(const Text& title, const std::vector<UserText>& items) const {
  if (!items.empty()) paragraph(say(title), Ink::bold);
  for (const UserText& item : items) write(course::plain_text(item), Ink::plain, "- ");
}

void Dialogue::table(const std::vector<std::vector<UserText>>& rows) const {
  std::vector<std::string> lines(rows.size());
  std::size_t width = 0;
  for (std::size_t column = 0; column < rows.front().size(); ++column) {
    for (std::size_t row = 0; row < rows.size(); ++row)
      lines[row] = pad_right(lines[row], width + 2) + in(rows[row][column]);
    for (const std::string& line : lines) width = std::max(width, display_width(line));
  }
  if (width <= kPageWidth) return print(terminal_, fmt::format("{}\n", fmt::join(lines, "\n")));
  for (std::size_t row = 1; row < rows.size(); ++row) {
    write(rows[row].front(), Ink::plain, "  ");
    for (std::size_t column = 1; column < rows[row].size(); ++column)
      write(joined(rows.front()[column], ": ", rows[row][column]), Ink::plain, "    ");
  }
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
    line = std::string(trimmed(line));
    // A terminal has shown the line already.
    if (isatty(STDIN_FILENO) == 0) print(terminal_, printable(line) + "\n");
    if (accept(line)) return line;
    write(say(retry), Ink::yellow);
  }
}

std::optional<std::size_t> Dialogue::choose(const std::vector<UserText>& options, bool may_skip) const {
  const std::vector<std::string> labels = option_labels(options, terminal_.language);
  for (std::size_t i = 0; i < options.size(); ++i) write(options[i], Ink::plain, "  " + labels[i] + ") ");
  std::vector<std::vector<std::string>> wordings;
  wordings.reserve(options.size());
  for (const UserText& option : options) wordings.push_back({in(option), option.in(terminal_.language)});
  std::optional<std::size_t> chosen;
  const auto accept = [&](const std::string& line) {
    const std::string typed = plain_letters(line);
    for (std::size_t i = 0; i < options.size() && !chosen; ++i)
      if (typed == labels[i] || typed == labels[i] + ")") chosen = i;
    if (!chosen) chosen = course::closest_option(line, wordings);
    return chosen || (may_skip && line.empty());
  };
  ask(may_skip ? kChooseOrSkipPrompt : kChoosePrompt, accept, kChooseAgain);
  return chosen;
}

}  // namespace netsplit::cli
