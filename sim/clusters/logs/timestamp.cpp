#include "sim/clusters/logs/timestamp.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <cmath>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/clusters/logs/records.hpp"

namespace netsplit::logs {
namespace {

/// Whether the text has this shape at an offset. In a shape, 9 is a digit and ? is any character.
bool has_shape(std::string_view text, std::size_t at, std::string_view shape) {
  if (at > text.size() || text.size() - at < shape.size()) return false;
  for (const char wanted : shape)
    if (const char c = text[at++]; wanted == '9' ? !is_digit(c) : wanted != '?' && wanted != c) return false;
  return true;
}

int two_digits(std::string_view text, std::size_t at) { return (text[at] - '0') * 10 + text[at + 1] - '0'; }

struct DatePart {
  int value = 0;
  /// 0 for the name of a month.
  std::size_t digits = 0;
  char separator = ' ';
};

/// Removes the last number or name of a month, and the separators behind it. Its value is 0 if there is none.
DatePart take_date_part(std::string_view& text) {
  constexpr std::string_view kMonths = "JanFebMarAprMayJunJulAugSepOctNovDec";
  DatePart part;
  for (int n = 0;
       n < 3 && !text.empty() && !is_digit(text.back()) && (!is_letter(text.back()) || text.back() == 'T');
       ++n) {
    part.separator = text.back();
    text.remove_suffix(1);
  }
  for (int weight = 1; part.digits < 5 && !text.empty() && is_digit(text.back());
       weight *= 10, ++part.digits) {
    part.value += weight * (text.back() - '0');
    text.remove_suffix(1);
  }
  if (part.digits > 0 || text.size() < 3) return part;
  if (const std::size_t at = kMonths.find(text.substr(text.size() - 3));
      at != std::string_view::npos && at % 3 == 0) {
    part.value = static_cast<int>(at / 3 + 1);
    text.remove_suffix(3);
  }
  return part;
}

std::optional<std::int32_t> day_number(const DatePart& year, const DatePart& month, const DatePart& day) {
  if (year.value < 1970 || year.value > 2100 || month.value > 12 || day.value > 31 || day.digits == 0)
    return {};
  const auto date = std::chrono::year{year.value} / month.value / day.value;
  if (!date.ok()) return {};
  return static_cast<std::int32_t>(std::chrono::sys_days{date}.time_since_epoch().count());
}

void read_date(std::string_view before, Timestamp& stamp) {
  const DatePart third = take_date_part(before), second = take_date_part(before),
                 first = take_date_part(before);
  if (first.digits == 4) {
    stamp.day = day_number(first, second, third);
    return;
  }
  const auto month_first = day_number(third, first, second), day_first = day_number(third, second, first);
  stamp.day = month_first && (first.separator == '/' || !day_first) ? month_first : day_first;
  if (first.separator == '/' && month_first) stamp.other_day = day_first;
}

void read_zone(std::string_view text, Timestamp& stamp) {
  if (text.starts_with(' ')) text.remove_prefix(1);
  if (text.starts_with("UTC") || text.starts_with("GMT")) {
    stamp.zone = 0;
    text.remove_prefix(3);
  }
  if (text.starts_with('Z') && (text.size() == 1 || !is_letter(text[1]))) stamp.zone = 0;
  if (text.empty() || (text[0] != '+' && text[0] != '-') || !has_shape(text, 1, "99")) return;
  const int minutes = has_shape(text, 3, ":99")  ? two_digits(text, 4)
                      : has_shape(text, 3, "99") ? two_digits(text, 3)
                                                 : 0;
  if (two_digits(text, 1) <= 14 && minutes % 15 == 0)
    stamp.zone = (text[0] == '-' ? -60 : 60) * (two_digits(text, 1) * 60 + minutes);
}

/// Reads seconds, milliseconds, microseconds or nanoseconds since 1970.
std::optional<Timestamp> epoch_timestamp(std::string_view text) {
  if (!has_shape(text, 0, "9999999999")) return {};
  double time = parse_leading_number<double>(text).value_or(0);
  while (time > 4e9) time /= 1000;
  if (time < 1e9) return {};
  return Timestamp{.seconds = std::fmod(time, kDay),
                   .day = static_cast<std::int32_t>(time / kDay),
                   .zone = 0,
                   .has_fraction = true};
}

/// Returns a collector's time, or the program's own in the text if that is finer.
Timestamp finer_of(const Timestamp& outer, std::string_view text) {
  constexpr std::size_t kBetween = 90;  // bytes
  if (outer.has_fraction) return outer;
  const auto inner = first_timestamp(text.substr(0, kBetween));
  // The two clocks can differ by a time zone and a short delay. Any other time is a part of the message.
  const bool is_own = inner && inner->has_fraction &&
                      std::abs(std::remainder(inner->seconds - outer.seconds, 900)) < 60 &&
                      (inner->day || !outer.day);
  return is_own ? *inner : outer;
}

}  // namespace

std::optional<Timestamp> first_timestamp(std::string_view text) {
  for (std::size_t colon = text.find(':', 1); colon != std::string_view::npos;
       colon = text.find(':', colon + 1)) {
    if (!has_shape(text, colon - 1, "9:99:99") || has_shape(text, colon + 6, "9") ||
        has_shape(text, colon - 3, "99"))
      continue;
    const std::size_t begin = has_shape(text, colon - 2, "9") ? colon - 2 : colon - 1;
    const int hour = begin == colon - 2 ? two_digits(text, begin) : text[begin] - '0';
    if (hour > 23 || text[colon + 1] > '5' || text[colon + 4] > '6') continue;
    Timestamp stamp{.seconds = hour * 3600.0 + two_digits(text, colon + 1) * 60 + two_digits(text, colon + 4),
                    .end = colon + 6};
    stamp.has_fraction = has_shape(text, stamp.end, ".9") || has_shape(text, stamp.end, ",9") ||
                         has_shape(text, stamp.end, ":999");
    for (double weight = 0.1; stamp.has_fraction && has_shape(text, ++stamp.end, "9"); weight *= 0.1)
      stamp.seconds += weight * (text[stamp.end] - '0');
    if (has_shape(text, stamp.end, " PM") && hour < 12) stamp.seconds += kDay / 2;
    if (has_shape(text, stamp.end, " AM") && hour == 12) stamp.seconds -= kDay / 2;
    read_zone(text.substr(stamp.end), stamp);
    read_date(text.substr(0, begin), stamp);
    return stamp;
  }
  return {};
}

std::string_view json_field(std::string_view line, std::string_view key) {
  const std::size_t at = line.find(key);
  if (at == std::string_view::npos) return {};
  line.remove_prefix(std::min(line.find_first_not_of(": ", at + key.size()), line.size()));
  return line.starts_with('"') ? line.substr(1, line.find('"', 1) - 1)
                               : line.substr(0, line.find_first_of(",}"));
}

std::optional<Timestamp> line_timestamp(std::string_view line) {
  constexpr std::size_t kHead = 200;  // bytes
  std::optional<Timestamp> stamp;
  if (line.starts_with('{'))
    read_json_records(line, {}, [&](const LogRecord& record) {
      stamp = record_timestamp(record[Part::time], record[Part::text]);
    });
  if (stamp) return stamp;
  stamp = first_timestamp(line.substr(0, kHead));
  return stamp ? finer_of(*stamp, line.substr(stamp->end)) : epoch_timestamp(line);
}

std::optional<Timestamp> record_timestamp(std::string_view time, std::string_view text) {
  if (const auto stamp = first_timestamp(time)) return finer_of(*stamp, text);
  const auto stamp = epoch_timestamp(time);
  return stamp ? stamp : first_timestamp(text);
}

std::string clock_text(double time) {
  const auto second = static_cast<std::int64_t>(time - kDay * std::floor(time / kDay));
  return fmt::format("{:02}:{:02}:{:02}", second / 3600, second / 60 % 60, second % 60);
}

std::string date_text(double time) {
  const std::chrono::year_month_day date{
      std::chrono::sys_days{std::chrono::days{static_cast<std::int64_t>(time / kDay)}}};
  return fmt::format("{}-{:02}-{:02}", static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                     static_cast<unsigned>(date.day()));
}

}  // namespace netsplit::logs
