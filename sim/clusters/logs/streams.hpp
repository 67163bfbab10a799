#pragma once
// Divides the lines of a file into streams. A stream is the output of one process, as far as the file shows
// it.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/clusters/logs/messages.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::logs {

class LogRecord;

struct LogStream {
  /// The prefix of its lines, or the path of its file.
  std::string label;
  bool has_prefix = false;
  std::deque<Event> events{};
  /// Each change of the writer that its lines name, with the line.
  std::vector<std::pair<std::uint64_t, NodeId>> writers{};
  std::deque<std::uint32_t> active{};
  std::optional<Timestamp> stamp{};
  /// The times of its first and its latest line, and the time that midnights have added.
  double first = 0, now = 0, midnights = 0;
  bool has_date = false, has_zone = false;
};

/// Events, and the addresses in them.
inline constexpr std::size_t kMostEvents = 100'000, kMostMentions = 2'000'000;

class StreamSplitter {
 public:
  /// The logs must outlive it.
  explicit StreamSplitter(Logs& logs) : logs_(logs), messages_(logs) {}

  void begin_file(const std::string& path);
  /// Throws BadInput beyond kMostEvents.
  void add_line(std::string_view line);
  /// The same for a record, which has its own line number.
  void add_record(const LogRecord& record);
  /// Moves the events into the logs, finds their writers, and names the nodes.
  void finish();

 private:
  LogStream& stream_for(std::string_view prefix, const std::optional<Timestamp>& stamp);
  void advance(LogStream& stream, const Timestamp& stamp);
  bool add_json_line(std::string_view line);
  void add_fields(const LogRecord& record, std::string_view prefix);
  void add_text(std::string_view text, bool has_words, const std::optional<Timestamp>& stamp,
                std::string_view prefix, bool warns);
  void note_unknown_warning(std::uint64_t line);
  void read_message();

  Logs& logs_;
  MessageReader messages_;
  KeyWordSearch search_;
  std::deque<LogStream> streams_;
  /// The streams of the current file, by their prefixes.
  std::map<std::string, LogStream*, std::less<>> open_;
  std::string heading_;
  std::uint64_t line_ = 0;
  std::size_t events_ = 0, mentions_ = 0, seconds_ = 0;
  bool has_skipped_ = false, has_unclear_date_ = false;
  /// A message that may continue on the next line.
  struct {
    std::string text;
    LogStream* stream = nullptr;
    std::uint64_t line = 0;
    bool warns = false;
  } pending_;
};

/// The second half of StreamSplitter::finish().
void merge_streams(std::deque<LogStream> streams, Logs& logs);

}  // namespace netsplit::logs
