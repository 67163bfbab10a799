#pragma once
// Reads numbers from text, in every locale alike. Blanks and a leading "+" are not accepted.

#include <charconv>
#include <memory>
#include <optional>
#include <string_view>
#include <type_traits>

namespace netsplit {

/// Replaces std::from_chars() for a double where the C++ library lacks it. gui/web/engine defines it.
std::from_chars_result decimal_from_chars(const char* first, const char* last, double& value);

/// Removes the number at the start of the text. If there is none, or if it does not fit, the text stays as it
/// is. `base` applies only to integers.
template <class Number>
std::optional<Number> take_number(std::string_view& text, [[maybe_unused]] int base = 10) {
  Number number{};
  const char *const first = std::to_address(text.begin()), *const last = first + text.size();
  std::from_chars_result read{};
  if constexpr (std::is_integral_v<Number>) read = std::from_chars(first, last, number, base);
  else if constexpr (requires { std::from_chars(first, last, number); })
    read = std::from_chars(first, last, number);
  else read = decimal_from_chars(first, last, number);
  if (read.ec != std::errc{}) return std::nullopt;
  text.remove_prefix(static_cast<std::size_t>(read.ptr - first));
  return number;
}

/// Reads the number at the start of the text, and ignores what follows it.
template <class Number>
std::optional<Number> parse_leading_number(std::string_view text) {
  return take_number<Number>(text);
}

/// Reads the whole text as a number. Empty if anything follows it, or if it does not fit.
template <class Number>
std::optional<Number> parse_number(std::string_view text, int base = 10) {
  const auto number = take_number<Number>(text, base);
  return text.empty() ? number : std::nullopt;
}

}  // namespace netsplit
