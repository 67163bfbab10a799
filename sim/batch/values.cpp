#include "sim/batch/values.hpp"

#include <algorithm>
#include <expected>
#include <limits>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/base/typed_quantity.hpp"
#include "sim/batch/sentences.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kRangeUnits{"{0} and {1} have different kinds of unit",
                           "{0} y {1} tienen unidades de distinta clase"};
constexpr Text kRangeNoStep{"the range {0} has no step. Write {1}",
                            "el rango {0} no tiene paso. Escriba {1}"};
constexpr Text kRangeStep{"the step of {} must be greater than 0", "el paso de {} debe ser mayor que 0"};
constexpr Text kRangeTooMany{"the range {0} has more than {1} values",
                             "el rango {0} tiene más de {1} valores"};
constexpr Text kRangeDescends{"the range {0} ends before it begins", "el rango {0} acaba antes de empezar"};
constexpr Text kSeedsNone{"{} is not a range of seeds", "{} no es un rango de semillas"};
constexpr Text kSeedsEmpty{"the range {} is empty", "el rango {} está vacío"};

void add_problem(const std::string& where, UserText message, UserText hint, Problems& problems) {
  Problem problem;
  problem.file = where;
  problem.message = std::move(message);
  problem.hint = std::move(hint);
  problems.add(std::move(problem));
}

/// The parts between commas; one inside brackets or quotes belongs to its part.
std::vector<std::string_view> parts_of(std::string_view text) {
  std::vector<std::string_view> parts;
  std::size_t begin = 0;
  int depth = 0;
  bool quoted = false;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    if (i == text.size() || (text[i] == ',' && depth == 0 && !quoted)) {
      parts.push_back(trimmed(text.substr(begin, i - begin)));
      begin = i + 1;
      continue;
    }
    if (text[i] == '"') quoted = !quoted;
    if (quoted) continue;
    if (text[i] == '(' || text[i] == '[' || text[i] == '{') ++depth;
    if (text[i] == ')' || text[i] == ']' || text[i] == '}') --depth;
  }
  return parts;
}

/// Whether a comma between two parts probably separates thousands or decimals of one number, as in "1,000ms".
/// A share may be a bare number, so that "1,100%" is two.
bool is_rest_of_number(std::string_view before, std::string_view part) {
  const auto rest = parse_quantity(part);
  return parse_number<std::uint64_t>(before) && rest && rest->unit != Unit::proportion &&
         probable_quantities(fmt::format("{},{}", before, part), {}).size() > 1;
}

/// An end of a range or its step: a quantity, or a plain decimal of `decimals` digits behind its point,
/// scaled to a whole number.
struct RangeNumber {
  Unit unit = Unit::none;
  std::int64_t value = 0;
  int decimals = 0;
};

constexpr int kMostDecimals = 9;

std::optional<RangeNumber> plain_number(std::string_view text) {
  RangeNumber number;
  std::string digits(text);
  if (const auto point = digits.find('.'); point != std::string::npos) {
    number.decimals = static_cast<int>(digits.size() - point - 1);
    digits.erase(point, 1);
    if (number.decimals == 0 || number.decimals > kMostDecimals) return {};
  }
  const auto value = parse_number<decltype(number.value)>(digits);
  if (!value) return {};
  number.value = *value;
  return number;
}

std::optional<RangeNumber> range_number(std::string_view text) {
  if (const auto plain = plain_number(text)) return plain;
  const auto parsed = parse_quantity(text);
  if (parsed) return RangeNumber{parsed->unit, parsed->value, 0};
  return {};
}

/// To the same number of decimals. Nothing if it does not fit.
bool scale(RangeNumber& number, int decimals) {
  for (; number.decimals < decimals; ++number.decimals)
    if (__builtin_mul_overflow(number.value, std::int64_t{10}, &number.value)) return false;
  return true;
}

std::string written(Unit unit, std::int64_t value, int decimals) {
  if (unit != Unit::none) return netsplit::to_text(Quantity{unit, value});
  if (decimals == 0) return fmt::format("{}", value);
  std::string digits = fmt::format("{:0{}}", value < 0 ? -value : value, decimals + 1);
  digits.insert(digits.size() - static_cast<std::size_t>(decimals), ".");
  return (value < 0 ? "-" : "") + digits;
}

struct RangeText {
  std::string_view first, last, step;
};

/// "A..B" or "A..B step S" whose ends are numbers; nothing for what is no range at all.
std::optional<RangeText> range_of(std::string_view text) {
  const auto dots = text.find("..");
  if (dots == std::string_view::npos) return {};
  const auto step = text.find(" step ", dots);
  RangeText range;
  range.first = trimmed(text.substr(0, dots));
  range.last = trimmed(text.substr(dots + 2, step == std::string_view::npos ? step : step - dots - 2));
  if (step != std::string_view::npos) range.step = trimmed(text.substr(step + 6));
  if (!range_number(range.first) || !range_number(range.last)) return {};
  return range;
}

/// The values of a range, or what is wrong with it.
std::expected<std::vector<std::string>, UserText> expand(const RangeText& text, std::string_view all) {
  RangeNumber first = *range_number(text.first), last = *range_number(text.last);
  if (first.unit != last.unit) return std::unexpected(say(kRangeUnits, shown(text.first), shown(text.last)));
  RangeNumber step{first.unit, 1, 0};
  if (!text.step.empty()) {
    const auto read = range_number(text.step);
    if (!read || read->unit != first.unit)
      return std::unexpected(say(kRangeUnits, shown(text.first), shown(text.step)));
    step = *read;
  } else if (first.unit != Unit::none || first.decimals + last.decimals > 0) {
    const std::size_t unit = std::min(text.first.find_first_not_of("+-.0123456789"), text.first.size());
    const std::string_view one = first.unit == Unit::none ? "0.1" : "1";
    return std::unexpected(
        say(kRangeNoStep, shown(all),
            shown(fmt::format("{} step {}{}", all, one, std::string_view(text.first).substr(unit)))));
  }
  if (step.value <= 0) return std::unexpected(say(kRangeStep, shown(all)));
  const int decimals = std::max({first.decimals, last.decimals, step.decimals});
  if (!scale(first, decimals) || !scale(last, decimals) || !scale(step, decimals))
    return std::unexpected(say(kRangeTooMany, shown(all), kMostValuesOfAxis));
  if (last.value < first.value) return std::unexpected(say(kRangeDescends, shown(all)));
  const auto span = static_cast<std::uint64_t>(last.value) - static_cast<std::uint64_t>(first.value);
  if (span / static_cast<std::uint64_t>(step.value) >= kMostValuesOfAxis)
    return std::unexpected(say(kRangeTooMany, shown(all), kMostValuesOfAxis));
  std::vector<std::string> values;
  const std::uint64_t steps = span / static_cast<std::uint64_t>(step.value);
  for (std::uint64_t i = 0; i <= steps; ++i)
    values.push_back(written(first.unit, first.value + static_cast<std::int64_t>(i) * step.value, decimals));
  return values;
}

}  // namespace

std::optional<SeedRange> read_seeds(std::string_view text, const std::string& where, Problems& problems) {
  constexpr std::uint64_t kMost = std::numeric_limits<std::int64_t>::max();
  const auto dots = text.find("..");
  const auto first = parse_number<std::uint64_t>(trimmed(text.substr(0, dots)));
  const auto last =
      dots == std::string_view::npos ? first : parse_number<std::uint64_t>(trimmed(text.substr(dots + 2)));
  if (!first || !last || *first > kMost || *last > kMost) {
    add_problem(where, say(kSeedsNone, shown(text)), say(sentence::seeds_hint), problems);
    return {};
  }
  if (*last < *first) {
    add_problem(where, say(kSeedsEmpty, shown(text)), say(sentence::seeds_hint), problems);
    return {};
  }
  return SeedRange{*first, *last};
}

std::string to_text(const SeedRange& seeds) { return fmt::format("{}..{}", seeds.first, seeds.last); }

std::string setting_of(const Json& value) { return value.is_string() ? value.text() : to_json_text(value); }

std::optional<ValueNumber> number_of(std::string_view value) {
  const auto read = range_number(value);
  if (!read) return {};
  double number = static_cast<double>(read->value);
  for (int i = 0; i < read->decimals; ++i) number /= 10;
  // A rate is kept as the time between two: more a second is less of that.
  if (read->unit == Unit::rate) number = 1 / number;
  return ValueNumber{read->unit, number};
}

NamedValue named_value(std::string_view text) {
  const auto equals = text.find_first_of("=([{\"");
  if (equals == std::string_view::npos || equals == 0 || text[equals] != '=') return {{}, text};
  const std::string_view value = text.substr(equals + 1);
  const auto open = value.find_first_of("=([{\"");
  const bool is_enclosed = open != std::string_view::npos && value[open] != '=' &&
                           (open == 0 || value[open] == '(') &&
                           std::string_view(")]}\"").find(value.back()) != std::string_view::npos;
  return is_enclosed ? NamedValue{text.substr(0, equals), value} : NamedValue{{}, text};
}

std::optional<std::vector<std::string>> read_values(std::string_view text, const std::string& where,
                                                    Problems& problems) {
  std::vector<std::string> values;
  text = trimmed(text);
  if (!text.empty() && text.front() == '[') {
    const Json list = json_or_text(text);
    if (list.is_array()) {
      for (const Json& item : list.items()) values.push_back(setting_of(item));
      if (values.empty())
        add_problem(where, say(sentence::axis_no_values), say(sentence::axis_hint), problems);
      if (values.empty()) return {};
      return values;
    }
  }
  const std::vector<std::string_view> parts = parts_of(text);
  for (std::size_t i = 0; i < parts.size(); ++i) {
    const std::string_view part = parts[i];
    if (i > 0 && is_rest_of_number(parts[i - 1], part)) {
      const std::string number = fmt::format("{},{}", parts[i - 1], part);
      add_problem(where, describe(parse_quantity(number).error()), {}, problems);
      return {};
    }
    const auto range = range_of(part);
    if (part.empty()) {
      add_problem(where, say(sentence::axis_no_values), say(sentence::axis_hint), problems);
      return {};
    }
    if (!range) {
      values.emplace_back(part);
      continue;
    }
    auto expanded = expand(*range, part);
    if (!expanded) {
      add_problem(where, std::move(expanded.error()), {}, problems);
      return {};
    }
    const auto& more = expanded.value();
    values.insert(values.end(), more.begin(), more.end());
  }
  if (values.size() > kMostValuesOfAxis) {
    add_problem(where, say(kRangeTooMany, shown(text), kMostValuesOfAxis), {}, problems);
    return {};
  }
  return values;
}

}  // namespace netsplit::batch
