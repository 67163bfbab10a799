#include "sim/report/typed_answer.hpp"

#include <algorithm>
#include <cmath>
#include <optional>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/comma_list.hpp"
#include "sim/base/quantity_units.hpp"

namespace netsplit {
namespace {

constexpr std::pair<std::string_view, std::string_view> kUnitWords[] = {
    {"ns", "nanosecond, nanoseconds, nanosegundo, nanosegundos"},
    {"us", "microsecond, microseconds, microsegundo, microsegundos"},
    {"ms", "msec, millisecond, milliseconds, milisegundo, milisegundos"},
    {"s", "sec, secs, second, seconds, seg, segs, segundo, segundos"},
    {"min", "mins, minute, minutes, minuto, minutos"},
    {"h", "hour, hours, hora, horas"},
    {"d", "day, days, día, días, dia, dias"},
    {"b", "byte, bytes"},
    {"%", "percent, per cent, por ciento"},
    {"usd", "$, dollar, dollars, dólar, dólares, dolar, dolares"}};

/// Signs that spreadsheets and phones put into numbers.
constexpr std::pair<std::string_view, std::string_view> kNumberSigns[] = {
    {"\t", " "}, {"\u00a0", " "}, {"\u2009", " "}, {"\u202f", " "}, {"\u2019", "'"}, {"\u2212", "-"}};

constexpr double kLargestAnswer = 9e18;

/// Reads a text under one assumption about its decimal mark.
class AnswerReader {
 public:
  AnswerReader(std::string_view text, char decimal_mark, const AnswerUnits& units)
      : rest_(text), mark_(decimal_mark), units_(units) {}

  std::optional<std::int64_t> read() {
    skip_spaces();
    const bool is_negative = take("-");
    if (!is_negative) take("+");
    if (units_.contains("$") && take("$")) skip_spaces();
    const auto size = is_time() && rest_.contains(':') ? minutes_and_seconds() : pieces();
    if (!size || !std::isfinite(*size) || *size >= kLargestAnswer) return {};
    return std::llround(is_negative ? -*size : *size);
  }

 private:
  bool is_time() const { return units_.contains("min"); }
  bool take(std::string_view any_of) {
    if (rest_.find_first_of(any_of) != 0) return false;
    rest_.remove_prefix(1);
    return true;
  }
  void skip_spaces() { rest_.remove_prefix(std::min(rest_.find_first_not_of(' '), rest_.size())); }
  std::size_t digits_at(std::size_t begin) const {
    std::size_t count = 0;
    while (begin + count < rest_.size() && is_digit(rest_[begin + count])) ++count;
    return count;
  }
  /// Appends the next digits to `number`.
  double take_digits(double number) {
    for (; !rest_.empty() && is_digit(rest_.front()); rest_.remove_prefix(1))
      number = number * 10 + (rest_.front() - '0');
    return number;
  }

  /// "1 200", "1'200.5", ",5", "1,2e+03"
  std::optional<double> number() {
    const std::size_t leading = digits_at(0);
    const bool may_have_groups = leading >= 1 && leading <= 3 && rest_.front() != '0';
    double value = take_digits(0);
    while (may_have_groups && digits_at(1) == 3 && take(mark_ == '.' ? ", '" : ". '"))
      value = take_digits(value);
    const std::size_t decimals = take({&mark_, 1}) ? digits_at(0) : 0;
    if (leading + decimals == 0) return {};
    value = take_digits(value);
    int exponent = -static_cast<int>(decimals);
    if (take("e")) {
      const bool is_small = take("-");
      if (!is_small) take("+");
      if (digits_at(0) == 0 || digits_at(0) > 2) return {};
      exponent += static_cast<int>(take_digits(0)) * (is_small ? -1 : 1);
    }
    double scale = 1;
    for (int i = 0; i < std::abs(exponent); ++i) scale *= 10;
    return exponent < 0 ? value / scale : value * scale;
  }

  /// "20", "20 %", "2 min 30 s". Only a time has several pieces, and their units get smaller.
  std::optional<double> pieces() {
    std::optional<double> sum;
    for (std::int64_t previous = 0; !rest_.empty();) {
      const auto value = number();
      skip_spaces();
      std::string_view word = rest_.substr(0, rest_.find_first_of("0123456789"));
      rest_.remove_prefix(word.size());
      word = word.substr(0, word.find_last_not_of(' ') + 1);
      const auto unit = units_.find(word);
      if (!value || unit == units_.end()) return {};
      if ((sum || !rest_.empty()) && (!is_time() || word.empty())) return {};
      if (sum && unit->second >= previous) return {};
      previous = unit->second;
      sum = sum.value_or(0) + *value * static_cast<double>(unit->second);
    }
    return sum;
  }

  /// "1:30", "1:02:03.5"
  std::optional<double> minutes_and_seconds() {
    double minutes = 0;
    for (int part = 0; part < 2 && digits_at(0) > 0 && rest_.substr(digits_at(0)).starts_with(':'); ++part) {
      minutes = minutes * 60 + take_digits(0);
      take(":");
    }
    const auto seconds = number();
    skip_spaces();
    if (!seconds || !rest_.empty()) return {};
    return (minutes * 60 + *seconds) * static_cast<double>(units_.at("s"));
  }

  std::string_view rest_;
  char mark_;
  const AnswerUnits& units_;
};

}  // namespace

AnswerUnits answer_units(Unit unit) {
  AnswerUnits units = {{"", 1}};
  for (const quantity_units::UnitName& name : quantity_units::kUnits)
    if (name.unit == unit) units[lower_case(name.text)] = name.factor;
  for (const auto& [symbol, words] : kUnitWords)
    if (const auto known = units.find(symbol); known != units.end())
      for (const std::string_view word : split_at_commas(words)) units[std::string(word)] = known->second;
  for (const std::string_view bare : {"s", "%", "usd"})
    if (const auto known = units.find(bare); known != units.end()) units[""] = known->second;
  return units;
}

std::vector<std::int64_t> typed_readings(std::string_view typed, Unit unit) {
  std::string text = lower_case(typed);
  for (const auto& [sign, plain] : kNumberSigns)
    for (auto at = text.find(sign); at != std::string::npos; at = text.find(sign, at))
      text.replace(at, sign.size(), plain);
  const AnswerUnits units = answer_units(unit);
  std::vector<std::int64_t> readings;
  for (const char mark : {'.', ','})
    if (const auto value = AnswerReader(text, mark, units).read()) readings.push_back(*value);
  if (readings.size() < 2) return readings;
  if (std::abs(readings[0]) > std::abs(readings[1])) std::swap(readings[0], readings[1]);
  // A count has no decimals.
  if (readings[0] == readings[1] || unit == Unit::none) readings.erase(readings.begin());
  return readings;
}

}  // namespace netsplit
