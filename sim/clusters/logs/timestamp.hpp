#pragma once
// Finds the time in a log line, whatever its layout.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace netsplit::logs {

inline constexpr double kDay = 86'400;  // seconds

struct Timestamp {
  /// Since midnight, as written.
  double seconds = 0;
  /// Days since 1970. `other_day` is set if the date can also be read with the day first.
  std::optional<std::int32_t> day{}, other_day{};
  /// Seconds east of UTC.
  std::optional<std::int32_t> zone{};
  bool has_fraction = false;
  /// The offset behind it.
  std::size_t end = 0;
};

/// Returns the first HH:MM:SS of a text, with the date before it.
std::optional<Timestamp> first_timestamp(std::string_view text);
/// Returns the time of a line. A program's own time wins over a coarser one that a collector has put before
/// it.
std::optional<Timestamp> line_timestamp(std::string_view line);
/// The same for the two fields of a record. Either may be empty.
std::optional<Timestamp> record_timestamp(std::string_view time, std::string_view text);

/// Returns the value of a key in a line of JSON, without quotes. `key` includes its quotes. It remains
/// for programs that use the library.
std::string_view json_field(std::string_view line, std::string_view key);

/// "02:10:38" and "2026-03-14", from seconds since 1970.
std::string clock_text(double time);
std::string date_text(double time);

}  // namespace netsplit::logs
