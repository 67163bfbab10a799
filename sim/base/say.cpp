#include "sim/base/say.hpp"

#include <algorithm>
#include <cstddef>

#include "sim/base/gap.hpp"

namespace netsplit {
namespace {

/// The first | that stands in no gap.
std::size_t first_bar(std::string_view text) {
  int depth = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '{') ++depth;
    if (text[i] == '}') --depth;
    if (text[i] == '|' && depth == 0) return i;
  }
  return std::string_view::npos;
}

}  // namespace

std::string_view counted(std::string_view shown, std::string_view one_and_many) {
  const std::size_t bar = first_bar(one_and_many);
  if (bar == std::string_view::npos) return one_and_many;
  if (shown == "1") return one_and_many.substr(0, bar);
  const std::string_view others = one_and_many.substr(bar + 1);
  const std::size_t second = first_bar(others);
  if (second == std::string_view::npos) return others;
  return shown == "0" ? others.substr(second + 1) : others.substr(0, second);
}

std::string choose_counted(std::string_view sentence, std::initializer_list<bool> is_one) {
  std::string chosen;
  for (std::size_t i = 0; i < sentence.size(); ++i) {
    if (sentence[i] != '{') {
      chosen += sentence[i];
      continue;
    }
    if (sentence.substr(i, 2) == "{{") {
      chosen += "{{";
      ++i;
      continue;
    }
    std::size_t argument = 0, colon = i + 1;
    for (; colon < sentence.size() && sentence[colon] >= '0' && sentence[colon] <= '9'; ++colon)
      argument = argument * 10 + static_cast<std::size_t>(sentence[colon] - '0');
    const std::size_t close = std::min(closing_of_gap(sentence, i), sentence.size());
    const std::string_view gap = sentence.substr(i, close + 1 - i);
    if (colon == i + 1 || sentence.substr(colon, 1) != ":" || !gap.contains('|')) {
      chosen += gap;
    } else {
      const bool one = argument < is_one.size() && is_one.begin()[argument];
      chosen += counted(one ? "1" : "", sentence.substr(colon + 1, close - colon - 1));
    }
    i = close;
  }
  return chosen;
}

/// Spanish says "a los 2 s", but "al cabo de 1 s", and "desde 1 s". gui/web/assets/run/data.js does the same.
static std::string without_plural_before_one(std::string text) {
  constexpr std::string_view kPlural = " los 1 ";
  for (std::size_t at = text.find(kPlural); at != std::string::npos; at = text.find(kPlural, at + 1)) {
    const bool follows_a = at > 0 && (text[at - 1] == 'a' || text[at - 1] == 'A') &&
                           (at == 1 || text[at - 2] == ' ' || text[at - 2] == '(');
    text.replace(at, kPlural.size(), follows_a ? "l cabo de 1 " : " 1 ");
  }
  return text;
}

std::string detail::fill_gaps(std::string_view sentence, std::initializer_list<bool> is_one,
                              fmt::format_args arguments) {
  std::string text = !sentence.contains('|') ? fmt::vformat(sentence, arguments)
                                             : fmt::vformat(choose_counted(sentence, is_one), arguments);
  return !sentence.contains("los {") ? text : without_plural_before_one(std::move(text));
}

}  // namespace netsplit
