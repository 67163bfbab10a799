#include "sim/words/text_page.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit {
namespace {

std::string_view ansi(Ink ink) {
  switch (ink) {
    case Ink::plain: return "";
    case Ink::bold: return "\033[1m";
    case Ink::dim: return "\033[2m";
    case Ink::green: return "\033[32m";
    case Ink::yellow: return "\033[33m";
    case Ink::red: return "\033[31m";
  }
  return "";
}

constexpr std::string_view kNoInk = "\033[0m", kNameInk = "\033[0;1m";

}  // namespace

void TextPage::begin(std::string_view text) {
  line_.clear();
  width_ = 0;
  add(text);
}

void TextPage::add(std::string_view text, Ink ink) {
  width_ += display_width(text);
  if (!color_) {
    line_ += plain_names(text);
    return;
  }
  const bool inked = ink != Ink::plain && !text.empty();
  if (inked) line_ += ansi(ink);
  // What is bold as a whole cannot set anything off.
  const std::string after = std::string(kNoInk) + std::string(ansi(ink));
  line_ += ink == Ink::bold ? set_names_off(text, "", "") : set_names_off(text, kNameInk, after);
  if (inked) line_ += kNoInk;
}

void TextPage::right(std::string_view text) {
  const std::size_t wanted = width_ + 2 + display_width(text);
  add(std::string(wanted < kPageWidth ? kPageWidth - wanted + 2 : 2, ' '));
  add(text);
}

void TextPage::end() {
  // Spaces at the end of a line help nobody.
  line_.erase(line_.find_last_not_of(' ') + 1);
  text_ += line_ + "\n";
  line_.clear();
  width_ = 0;
}

void TextPage::line(std::string_view text, Ink ink) {
  begin("");
  add(text, ink);
  end();
}

/// Whether the text begins with a unit of time or with a percent sign.
static bool begins_with_unit(std::string_view text) {
  const std::string_view word = text.substr(0, text.find_first_of(" ,.;:)"));
  return word == "s" || word == "ms" || word == "min" || word == "h" || word == "%";
}

/// Where the word ends that the text begins with. The spaces in "3 891" and "55 s" are no end.
static std::size_t end_of_word(std::string_view text) {
  const auto is_digit = [&](std::size_t i) { return i < text.size() && text[i] >= '0' && text[i] <= '9'; };
  std::size_t end = text.find(' ');
  while (end != std::string_view::npos && end != 0 && is_digit(end - 1) &&
         ((is_digit(end + 1) && is_digit(end + 2) && is_digit(end + 3)) ||
          begins_with_unit(text.substr(end + 1))))
    end = text.find(' ', end + 1);
  return std::min(end, text.size());
}

void TextPage::wrapped(std::string_view text, std::size_t indent, Ink ink) {
  // Leading spaces are the first line's indentation, not words.
  const std::size_t first = std::min(text.find_first_not_of(' '), text.size());
  std::string current(text.substr(0, first));
  bool empty = true;
  text.remove_prefix(first);
  while (!text.empty()) {
    const std::size_t word_end = end_of_word(text);
    const std::size_t next = std::min(text.find_first_not_of(' ', word_end), text.size());
    const std::string_view word = text.substr(0, word_end);
    if (!empty && display_width(current) + display_width(word) > kPageWidth) {
      line(current, ink);
      current = std::string(indent, ' ');
    }
    current += word;
    // Several spaces within a line are columns: kept as they are.
    current += text.substr(word_end, next - word_end);
    empty = false;
    text.remove_prefix(next);
  }
  line(current, ink);
}

void TextPage::title(std::string_view text, std::string_view remark) {
  line("");
  begin("");
  add(text, Ink::bold);
  if (!remark.empty()) right(remark);
  end();
}

void Table::write(TextPage& page) const {
  TextRows cells;
  cells.reserve(rows_.size());
  for (const Row& row : rows_) cells.push_back(row.cells);
  const std::vector<std::size_t> widths = column_widths(cells);
  for (const Row& row : rows_) {
    page.begin("");
    for (std::size_t c = 0; c < row.cells.size(); ++c) {
      const bool left = c == 0 || c + 1 == row.cells.size();
      const std::string cell = left ? pad_right(row.cells[c], widths[c]) : pad_left(row.cells[c], widths[c]);
      page.add(c == 0 ? "" : "  ");
      // The header is a heading; of other rows, what is told apart by colour stands last.
      page.add(cell, &row == rows_.data() && c == 0 ? Ink::bold
                     : c + 1 == row.cells.size()    ? row.ink
                                                    : Ink::plain);
    }
    page.end();
  }
}

}  // namespace netsplit
