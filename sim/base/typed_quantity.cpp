#include "sim/base/typed_quantity.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/probable_unit.hpp"
#include "sim/base/quantity_units.hpp"

namespace netsplit {
namespace {

constexpr std::string_view kDigits = "0123456789";

std::string_view without_spaces_around(std::string_view text) {
  while (!text.empty() && text.front() == ' ') text.remove_prefix(1);
  while (!text.empty() && text.back() == ' ') text.remove_suffix(1);
  return text;
}

/// The spaces and signs of typeset numbers as a keyboard has them.
std::string as_from_a_keyboard(std::string_view text) {
  constexpr std::pair<std::string_view, char> kTypeset[] = {
      {"\u00a0", ' '}, {"\u2007", ' '}, {"\u2009", ' '}, {"\u202f", ' '}, {"\u2212", '-'}, {"\u2019", '\''}};
  std::string plain;
  while (!text.empty()) {
    const auto* sign = std::find_if(std::begin(kTypeset), std::end(kTypeset),
                                    [&](const auto& typeset) { return text.starts_with(typeset.first); });
    const bool is_typeset = sign != std::end(kTypeset);
    plain += is_typeset ? sign->second : text.front();
    text.remove_prefix(is_typeset ? sign->first.size() : 1);
  }
  return plain;
}

std::string without(std::string_view text, char separator) {
  std::string rest(text);
  std::erase(rest, separator);
  return rest;
}

/// Whether the separator stands before each three digits but the first one to three, as in 1,000,000.
bool are_thousands(std::string_view digits, char separator) {
  const std::size_t first = digits.find(separator);
  if (first == std::string_view::npos || first == 0 || first > 3 || digits[0] == '0') return false;
  for (std::size_t i = first; i < digits.size(); i += 4) {
    const std::string_view group = digits.substr(i + 1, 3);
    const bool ends = i + 4 == digits.size() || (i + 4 < digits.size() && digits[i + 4] == separator);
    if (digits[i] != separator || group.size() < 3 || !ends || group.contains(separator)) return false;
  }
  return true;
}

/// The decimal numbers that digits with commas and points may mean.
std::vector<std::string> numbers_of(const std::string& digits) {
  const auto commas = std::count(digits.begin(), digits.end(), ',');
  const auto points = std::count(digits.begin(), digits.end(), '.');
  if (commas + points == 0) return {digits};
  if (commas > 0 && points > 0) {  // The last one is the decimal sign: 1,000.5 and 1.000,5.
    const std::size_t last = digits.find_last_of(",.");
    const char decimal = digits[last], thousands = decimal == ',' ? '.' : ',';
    const std::string_view whole = std::string_view(digits).substr(0, last);
    if (!are_thousands(whole, thousands)) return {};
    return {without(whole, thousands) + "." + digits.substr(last + 1)};
  }
  const char separator = commas > 0 ? ',' : '.';
  const bool thousands = are_thousands(digits, separator);
  if (commas + points > 1)
    return thousands ? std::vector{without(digits, separator)} : std::vector<std::string>{};
  std::string decimal = digits;
  std::replace(decimal.begin(), decimal.end(), ',', '.');
  if (decimal.front() == '.') decimal.insert(0, "0");
  // One point is a decimal point in this language.
  if (!thousands || separator == '.') return {decimal};
  return {without(digits, separator), decimal};
}

/// The unit below, for "1h30" and "1m30": what a last number without a unit counts.
std::string_view next_smaller(std::string_view unit) {
  return unit == "d" ? "h" : unit == "h" ? "min" : unit == "min" ? "s" : "";
}

/// "1:30" as "1min 30s", "1:30:00" as "1h 30min 00s". Empty if it is no time of a clock.
std::string from_clock(std::string_view text) {
  constexpr std::string_view kUnits[] = {"s", "min", "h"};
  const auto colons = static_cast<std::size_t>(std::count(text.begin(), text.end(), ':'));
  if (colons == 0 || colons > 2) return {};
  std::string parts;
  for (std::size_t i = colons + 1; i-- > 0;) {
    const std::string_view part = text.substr(0, text.find(':'));
    const bool is_first = i == colons;
    const std::size_t whole = std::min(part.find('.'), part.size());
    if (whole == 0 || (!is_first && (whole != 2 || part[0] > '5'))) return {};
    parts += std::string(part) + std::string(kUnits[i]) + " ";
    text.remove_prefix(std::min(part.size() + 1, text.size()));
  }
  return parts;
}

}  // namespace

std::string probable_duration(std::string_view typed) {
  const std::string clock = from_clock(typed);
  const std::string all = lower_case(clock.empty() ? typed : std::string_view(clock));
  std::string_view text = all;
  if (text.starts_with("pt")) text.remove_prefix(2);  // ISO 8601
  std::int64_t sum = 0;
  std::size_t parts = 0;
  const quantity_units::UnitName* unit = nullptr;
  for (; !(text = without_spaces_around(text)).empty(); ++parts) {
    const std::string_view number = text.substr(0, text.find_first_not_of("0123456789."));
    text = without_spaces_around(text.substr(number.size()));
    const std::string_view word = text.substr(0, text.find_first_of("0123456789. "));
    text.remove_prefix(word.size());
    const quantity_units::UnitName* const larger = unit;
    unit = quantity_units::find_unit(word.empty() && larger != nullptr ? next_smaller(larger->text) : word);
    if (unit == nullptr) unit = quantity_units::find_unit(probable_unit(word, Unit::duration));
    const bool is_decimal = !number.empty() && is_digit(number.front()) && is_digit(number.back()) &&
                            number.find('.') == number.rfind('.');
    if (!is_decimal || unit == nullptr || unit->unit != Unit::duration) return {};
    if (larger != nullptr && larger->factor <= unit->factor) return {};
    const auto read = parse_quantity(std::string(number) + std::string(unit->text), {Unit::duration, false});
    if (!read || __builtin_add_overflow(sum, read->value, &sum)) return {};
  }
  return parts > 1 ? to_text({Unit::duration, sum}) : std::string();
}

std::vector<std::string> probable_quantities(std::string_view typed, QuantityRules rules) {
  const std::string plain = as_from_a_keyboard(typed);
  std::string_view text = without_spaces_around(plain);
  if (rules.wanted == Unit::none || rules.wanted == Unit::duration)
    if (std::string duration = probable_duration(text); !duration.empty()) return {std::move(duration)};

  const std::string sign(text.substr(0, text.starts_with('-') || text.starts_with('+') ? 1 : 0));
  text.remove_prefix(sign.size());
  const std::size_t end = std::min(text.find_first_not_of("0123456789., _'"), text.size());
  const std::size_t last = text.substr(0, end).find_last_of(kDigits);
  if (last == std::string_view::npos) return {};
  const std::string_view unit = without_spaces_around(text.substr(last + 1));
  std::string digits;
  for (const char c : text.substr(0, last + 1))
    if (c != ' ' && c != '_' && c != '\'') digits += c;

  std::vector<std::string> found;
  for (const std::string& number : numbers_of(digits)) {
    std::string meant = sign + number + std::string(unit);
    if (meant == typed) continue;
    const QuantityOrError read = parse_quantity(meant, rules);
    if (!read) meant = read.error().kind == QuantityError::Kind::unknown_unit ? read.error().suggestion : "";
    if (!meant.empty()) found.push_back(std::move(meant));
  }
  // More than the whole is hardly meant where less can be.
  const auto is_too_much = [&](const std::string& meant) {
    const QuantityOrError read = parse_quantity(meant, rules);
    return read->value > quantity_units::kWhole;
  };
  if (rules.wanted == Unit::proportion && found.size() > 1) std::erase_if(found, is_too_much);
  return found;
}

}  // namespace netsplit
