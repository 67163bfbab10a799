// The half of display.hpp that counts columns: UTF-8 texts on a terminal.

#include "sim/base/display.hpp"

#include <algorithm>
#include <iterator>

#include "sim/base/characters.hpp"
#include "sim/base/whole_numbers.hpp"

namespace netsplit {
namespace {

struct Range {
  char32_t first;
  char32_t last;
};

/// Combining marks and invisible characters.
constexpr Range kNoColumn[] = {{0x00, 0x1f},     {0x7f, 0x9f},      {0xad, 0xad},     {0x300, 0x36f},
                               {0x483, 0x489},   {0x591, 0x5bd},    {0x610, 0x61a},   {0x64b, 0x65f},
                               {0x1ab0, 0x1aff}, {0x1dc0, 0x1dff},  {0x200b, 0x200f}, {0x202a, 0x202e},
                               {0x2060, 0x2064}, {0x20d0, 0x20ff},  {0xfe00, 0xfe0f}, {0xfe20, 0xfe2f},
                               {0xfeff, 0xfeff}, {0xe0100, 0xe01ef}};

/// The characters that are wide or fullwidth in Unicode 14 (UAX #11). A range also spans unassigned codes.
/// The browser cannot link utf8proc, so a test compares this table with it.
constexpr Range kTwoColumns[] = {
    {0x1100, 0x115f},   {0x231a, 0x231b},   {0x2329, 0x232a},   {0x23e9, 0x23ec},   {0x23f0, 0x23f0},
    {0x23f3, 0x23f3},   {0x25fd, 0x25fe},   {0x2614, 0x2615},   {0x2648, 0x2653},   {0x267f, 0x267f},
    {0x2693, 0x2693},   {0x26a1, 0x26a1},   {0x26aa, 0x26ab},   {0x26bd, 0x26be},   {0x26c4, 0x26c5},
    {0x26ce, 0x26ce},   {0x26d4, 0x26d4},   {0x26ea, 0x26ea},   {0x26f2, 0x26f3},   {0x26f5, 0x26f5},
    {0x26fa, 0x26fa},   {0x26fd, 0x26fd},   {0x2705, 0x2705},   {0x270a, 0x270b},   {0x2728, 0x2728},
    {0x274c, 0x274c},   {0x274e, 0x274e},   {0x2753, 0x2755},   {0x2757, 0x2757},   {0x2795, 0x2797},
    {0x27b0, 0x27b0},   {0x27bf, 0x27bf},   {0x2b1b, 0x2b1c},   {0x2b50, 0x2b50},   {0x2b55, 0x2b55},
    {0x2e80, 0x303e},   {0x3041, 0x3247},   {0x3250, 0x4dbf},   {0x4e00, 0xa4c6},   {0xa960, 0xa97c},
    {0xac00, 0xd7a3},   {0xf900, 0xfad9},   {0xfe10, 0xfe6b},   {0xff01, 0xff60},   {0xffe0, 0xffe6},
    {0x16fe0, 0x18d08}, {0x1aff0, 0x1b2fb}, {0x1f004, 0x1f004}, {0x1f0cf, 0x1f0cf}, {0x1f18e, 0x1f18e},
    {0x1f191, 0x1f19a}, {0x1f200, 0x1f320}, {0x1f32d, 0x1f335}, {0x1f337, 0x1f37c}, {0x1f37e, 0x1f393},
    {0x1f3a0, 0x1f3ca}, {0x1f3cf, 0x1f3d3}, {0x1f3e0, 0x1f3f0}, {0x1f3f4, 0x1f3f4}, {0x1f3f8, 0x1f43e},
    {0x1f440, 0x1f440}, {0x1f442, 0x1f4fc}, {0x1f4ff, 0x1f53d}, {0x1f54b, 0x1f54e}, {0x1f550, 0x1f567},
    {0x1f57a, 0x1f57a}, {0x1f595, 0x1f596}, {0x1f5a4, 0x1f5a4}, {0x1f5fb, 0x1f64f}, {0x1f680, 0x1f6c5},
    {0x1f6cc, 0x1f6cc}, {0x1f6d0, 0x1f6d2}, {0x1f6d5, 0x1f6df}, {0x1f6eb, 0x1f6ec}, {0x1f6f4, 0x1f6fc},
    {0x1f7e0, 0x1f7f0}, {0x1f90c, 0x1f93a}, {0x1f93c, 0x1f945}, {0x1f947, 0x1f9ff}, {0x1fa70, 0x1faf6},
    {0x20000, 0x3fffd}};

template <std::size_t N>
bool within(const Range (&ranges)[N], char32_t code) {
  const Range* const found = std::ranges::lower_bound(ranges, code, {}, &Range::last);
  return found != std::end(ranges) && code >= found->first;
}

std::size_t columns_of(char32_t code) {
  if (code >= 0x20 && code < 0x7f) return 1;
  if (within(kNoColumn, code)) return 0;
  return within(kTwoColumns, code) ? 2 : 1;
}

/// Calls use(code, bytes) for each character.
template <class Use>
void for_each_character(std::string_view utf8, Use use) {
  while (!utf8.empty()) {
    const Utf8Character c = first_character(utf8);
    const std::size_t bytes = std::max<std::size_t>(c.bytes, 1);
    use(c.code, utf8.substr(0, bytes));
    utf8.remove_prefix(bytes);
  }
}

struct Likeness {
  std::u32string_view symbols;
  char ascii;
};

constexpr Likeness kLikenesses[] = {
    {U"━═▬", '='},
    {U"─‐‑‒–—−╌┄", '-'},
    {U"│┃║╎┆", '|'},
    {U"┌┐└┘├┤┬┴┼╭╮╰╯╋", '+'},
    {U"·•∙․", '.'},
    {U"█▓■▉▇▆▅●", '#'},
    {U"▒░▄▃▂▁", ':'},
    {U"✂", '%'},
    {U"✔✓", '+'},
    {U"✘✗✕✖×", 'x'},
    {U"…≈±", '~'},
    {U"«»“”„", '"'},
    {U"‘’‚′´", '\''},
    {U"→►▶▸›", '>'},
    {U"←◄◀‹", '<'},
    {U"↑▲", '^'},
    {U"↓▼", 'v'},
    {U"áàâäãå", 'a'},
    {U"éèêë", 'e'},
    {U"íìîï", 'i'},
    {U"óòôöõ", 'o'},
    {U"úùûü", 'u'},
    {U"ñ", 'n'},
    {U"ç", 'c'},
    {U"ÁÀÂÄÃÅ", 'A'},
    {U"ÉÈÊË", 'E'},
    {U"ÍÌÎÏ", 'I'},
    {U"ÓÒÔÖÕ", 'O'},
    {U"ÚÙÛÜ", 'U'},
    {U"Ñ", 'N'},
    {U"Ç", 'C'},
    {U"¿", '?'},
    {U"¡", '!'},
    {U"µμ", 'u'},
    {U"ºª°", 'o'},
    {U"÷", '/'},
    {U"≤", '<'},
    {U"≥", '>'},
    {U"\u00a0\u2009\u202f", ' '},
};

char ascii_like(char32_t code) {
  for (const Likeness& likeness : kLikenesses) {
    if (likeness.symbols.find(code) != std::u32string_view::npos) return likeness.ascii;
  }
  return '?';
}

}  // namespace

std::size_t display_width(std::string_view utf8) {
  std::size_t columns = 0;
  for_each_character(utf8, [&](char32_t code, std::string_view) { columns += columns_of(code); });
  return columns;
}

std::string pad_right(std::string_view utf8, std::size_t columns) {
  const std::size_t width = display_width(utf8);
  return std::string(utf8) + std::string(columns > width ? columns - width : 0, ' ');
}

std::string pad_left(std::string_view utf8, std::size_t columns) {
  const std::size_t width = display_width(utf8);
  return std::string(columns > width ? columns - width : 0, ' ') + std::string(utf8);
}

std::vector<std::string> lines_within(std::string_view text, std::size_t width) {
  std::vector<std::string> lines(1);
  while (!text.empty()) {
    const std::size_t end = std::min(text.find(' '), text.size());
    const std::string_view word = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    if (!lines.back().empty() && display_width(lines.back()) + 1 + display_width(word) > width)
      lines.emplace_back();
    if (!lines.back().empty()) lines.back() += ' ';
    lines.back() += word;
  }
  return lines;
}

std::size_t before_number(std::string_view utf8, std::size_t cut) {
  const auto is_digit = [&](std::size_t i) { return i < utf8.size() && utf8[i] >= '0' && utf8[i] <= '9'; };
  // What stands between two digits of a number; a space does before three of them.
  const auto joins = [&](std::size_t i) {
    if (i == 0 || i >= utf8.size() || !is_digit(i - 1) || !is_digit(i + 1)) return false;
    if (utf8[i] == ' ') return is_digit(i + 2) && is_digit(i + 3) && !is_digit(i + 4);
    return utf8[i] == '.' || utf8[i] == ',' || utf8[i] == ':';
  };
  const auto is_part = [&](std::size_t i) { return is_digit(i) || joins(i); };
  if (cut == 0 || !is_part(cut) || !is_part(cut - 1)) return cut;
  while (cut > 0 && is_part(cut - 1)) --cut;
  return cut;
}

std::string shorten(std::string_view utf8, std::size_t columns) {
  if (display_width(utf8) <= columns) return std::string(utf8);
  if (columns == 0) return {};
  std::string kept;
  std::size_t used = 0;
  bool full = false;
  for_each_character(utf8, [&](char32_t code, std::string_view bytes) {
    const std::size_t width = columns_of(code);
    full = full || used + width > columns - 1;
    if (full) return;
    kept += bytes;
    used += width;
  });
  if (const std::size_t end = before_number(utf8, kept.size()); end != 0) kept.resize(end);
  return kept + "…";
}

std::string to_ascii(std::string_view utf8) {
  std::string out;
  for_each_character(utf8, [&](char32_t code, std::string_view bytes) {
    if (code < 0x80) {
      out += bytes;
    } else {
      out.append(columns_of(code), ascii_like(code));
    }
  });
  return out;
}

}  // namespace netsplit
