#pragma once
// Reads the records of structured logs. The names of keys and columns declare what their values are.

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/clusters/logs/unpack.hpp"

namespace netsplit::logs {

inline constexpr std::size_t kLongestRecord = std::size_t{2} << 20U;  // bytes

/// `address` is the writer's address in the cluster. `labels` is a list that may name the pod. `other` is a
/// field with an unknown name.
enum class Part : std::uint8_t { text, time, date, host, program, address, level, labels, other };

struct FieldRole {
  Part part = Part::other;
  /// Of several fields for one part, the highest rank wins.
  std::size_t rank = 0;
};

/// `name` may be a path with dots. Case and punctuation do not matter.
FieldRole role_of(std::string_view name);

class LogRecord {
 public:
  /// Of the fields with unknown names, it keeps the longest.
  void offer(FieldRole role, std::string_view value);
  /// Takes the parts that it lacks from the record around it.
  void inherit(const LogRecord& outer);
  const std::string& operator[](Part part) const { return values_[static_cast<std::size_t>(part)]; }

  /// The line on which it begins, from 1.
  std::uint64_t line = 0;

 private:
  static constexpr std::size_t kParts = static_cast<std::size_t>(Part::other) + 1;
  std::array<std::string, kParts> values_;
  std::array<std::size_t, kParts> ranks_{};
};

/// Around JSON, a line that begins with one of these is a comment, or a fence of Markdown.
inline constexpr std::string_view kCommentSigns = "#/`";

using RecordSink = std::function<void(LogRecord&)>;

struct JsonError {
  std::uint64_t line = 0;
  /// A value has more than kLongestRecord bytes.
  bool is_too_long = false;
};

/// Reads JSON values until the end. A record is an element of an array, or a top-level object, that has a
/// message or a time. `rest` may be empty. After an error it goes on at the next line. Returns the first
/// error.
std::optional<JsonError> read_json_records(std::string_view head, const Blocks& rest, const RecordSink& sink);

struct CsvHeader {
  char separator = ',';
  std::vector<FieldRole> columns{};

  LogRecord record_of(std::string_view row) const;
};

/// Nothing unless the line has several column names, and one of them is that of a message or a time.
std::optional<CsvHeader> csv_header(std::string_view line);

/// Returns the host and the program that a collector has put before a line, with a blank between them. Either
/// may be missing.
std::string_view collector_prefix(std::string_view line);

/// Whether a level, or the start of a line, says warning or worse.
bool is_warning(std::string_view head);

}  // namespace netsplit::logs
