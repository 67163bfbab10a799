#pragma once
// Classifies and converts characters as ASCII does, whatever the locale.

#include <string>
#include <string_view>

namespace netsplit {

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }

/// Other characters than A to Z stay as they are.
constexpr char lower_case(char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; }
inline std::string lower_case(std::string_view text) {
  std::string lower(text);
  for (char& c : lower) c = lower_case(c);
  return lower;
}

inline constexpr std::string_view kBlankCharacters = " \t\r\n";

/// These return a part of their argument, without the blanks at its start, its end, or both.
constexpr std::string_view trimmed_start(std::string_view text, std::string_view blanks = kBlankCharacters) {
  const std::size_t first = text.find_first_not_of(blanks);
  return text.substr(first == std::string_view::npos ? text.size() : first);
}
constexpr std::string_view trimmed_end(std::string_view text, std::string_view blanks = kBlankCharacters) {
  return text.substr(0, text.find_last_not_of(blanks) + 1);
}
constexpr std::string_view trimmed(std::string_view text, std::string_view blanks = kBlankCharacters) {
  return trimmed_end(trimmed_start(text, blanks), blanks);
}

}  // namespace netsplit
