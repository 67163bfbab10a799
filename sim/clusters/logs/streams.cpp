#include "sim/clusters/logs/streams.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/logs/records.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::logs {
namespace {

constexpr Text kTooManyEvents{"the logs have more than {} lines about the cluster",
                              "los registros tienen más de {} líneas sobre el clúster"};
constexpr Text kTooManyHint{"keep only the hours of the incident, for example with grep",
                            "deje solo las horas del incidente, por ejemplo con grep"};
constexpr Text kSkippedRepeats{
    "The logs are long, so the timeline lacks some lines about failed connections, ignored gossip and a blocked leader.",
    "Los registros son largos, así que la cronología omite algunas líneas sobre conexiones fallidas, gossip ignorado y un líder bloqueado."};
constexpr Text kMonthFirst{"Dates with slashes have the month first.",
                           "En las fechas con barras, el mes va primero."};

constexpr std::size_t kMostStreams = 2000, kMostSeconds = 12'000'000, kLongestPrefix = 120,
                      kLongestWrap = 100;

std::string without_colours(std::string_view line) {
  std::string plain;
  for (std::size_t at = line.find('\x1b'); at != std::string_view::npos; at = line.find('\x1b')) {
    plain += line.substr(0, at);
    line.remove_prefix(std::min(line.find_first_not_of("[;0123456789", at + 1), line.size() - 1) + 1);
  }
  return plain += line;
}

/// Tickets and chats turn spaces into these.
constexpr std::string_view kNoBreakSpace = "\u00a0";

std::string with_plain_spaces(std::string_view line) {
  std::string plain;
  for (std::size_t at = line.find(kNoBreakSpace); at != std::string_view::npos;
       at = line.find(kNoBreakSpace)) {
    plain.append(line.substr(0, at)) += ' ';
    line.remove_prefix(at + kNoBreakSpace.size());
  }
  return plain += line;
}

/// The result may lie in `storage`.
std::string_view plain_line(std::string_view line, std::string& storage) {
  if (line.contains('\x1b')) line = storage = without_colours(line);
  if (line.contains(kNoBreakSpace)) line = storage = with_plain_spaces(line);
  while (line.ends_with(' ') || line.ends_with('\r') || line.ends_with('\t') || line.ends_with('\n'))
    line.remove_suffix(1);
  return line;
}

/// A table without a header can have the time in its last column.
std::optional<Timestamp> time_in_last_cell(std::string_view line) {
  line.remove_prefix(line.find_last_of(",;\t") + 1);
  return line.starts_with('"') || (!line.empty() && is_digit(line[0])) ? first_timestamp(line) : std::nullopt;
}

/// Undoes the escapes in a message that a collector has quoted.
std::string unescaped(std::string_view line) {
  constexpr std::pair<std::string_view, char> kEscapes[] = {
      {"\\/", '/'},     {"\\\"", '"'},    {"\\n", ' '},      {"\\u003e", '>'},
      {"\\u003E", '>'}, {"\\u003d", '='}, {"\\u0027", '\''}, {"\\", '\\'}};
  std::string text;
  for (std::size_t at = line.find('\\'); at != std::string_view::npos; at = line.find('\\')) {
    const auto* const escape = std::ranges::find_if(
        kEscapes, [&](const auto& known) { return line.substr(at).starts_with(known.first); });
    text.append(line.substr(0, at)) += escape->second;
    line.remove_prefix(at + escape->first.size());
  }
  return text += line;
}

/// Returns the time of a line. A line without a date is the nearest such time to the line before it.
double time_in(const LogStream& stream, const Timestamp& stamp) {
  const double time = stamp.seconds - stamp.zone.value_or(0);
  if (stamp.day) return time + *stamp.day * kDay + stream.midnights;
  // The first day is not 0, so that times stay positive.
  if (!stream.stamp) return time + 1000 * kDay;
  // A sparse log can be silent for most of a day, but time goes back only a little.
  return time + kDay * std::ceil((stream.now - time - kDay / 4) / kDay);
}

}  // namespace

void StreamSplitter::begin_file(const std::string& path) {
  read_message();
  logs_.files.push_back(path);
  heading_ = path;
  open_.clear();
  line_ = 0;
}

LogStream& StreamSplitter::stream_for(std::string_view prefix, const std::optional<Timestamp>& stamp) {
  const bool is_full = streams_.size() >= kMostStreams;
  if (is_full && !open_.contains(prefix)) prefix = {};
  if (const auto known = open_.find(prefix); known != open_.end()) {
    LogStream& stream = *known->second;
    // Where files were joined with cat, the time jumps back, or the layout changes.
    const bool is_other = stamp && stream.stamp && !(stream.has_prefix && stream.has_date) &&
                          ((stream.now > stream.first + 10 && time_in(stream, *stamp) < stream.now - 10) ||
                           (stamp->day && !stream.has_date));
    if (!is_other || is_full) return stream;
  }
  streams_.push_back({prefix.empty() ? heading_ : std::string(prefix), !prefix.empty()});
  return *(open_[std::string(prefix)] = &streams_.back());
}

void StreamSplitter::advance(LogStream& stream, const Timestamp& stamp) {
  // 04/03 follows 03/03 if the day is first.
  if (stream.stamp && stream.stamp->other_day && stamp.day &&
      stamp.other_day.value_or(*stamp.day) == *stream.stamp->other_day + 1)
    stream.midnights += (*stream.stamp->day + 1 - *stamp.day) * kDay;
  stream.now = time_in(stream, stamp);
  if (!stream.stamp) stream.first = stream.now;
  stream.stamp = stamp;
  stream.has_date = stream.has_date || stamp.day;
  stream.has_zone = stream.has_zone || stamp.zone;
  has_unclear_date_ = has_unclear_date_ || (stamp.other_day && stamp.other_day != stamp.day);
  const auto second = static_cast<std::uint32_t>(std::clamp(stream.now, 0.0, 4.2e9));
  if ((stream.active.empty() || stream.active.back() != second) && ++seconds_ < kMostSeconds)
    stream.active.push_back(second);
}

void StreamSplitter::add_line(std::string_view line) {
  ++line_;
  ++logs_.lines;
  std::string storage;
  line = plain_line(line, storage);
  if (line.ends_with('}') && add_json_line(line)) return;
  if (line.starts_with("==> ") && line.ends_with(" <==")) {
    read_message();
    heading_ = line.substr(4, std::min(line.size() - 7, kLongestPrefix) - 1);
    return open_.clear();
  }
  const auto words = search_.find(line);
  // A time behind the key words belongs to the message.
  auto stamp = line_timestamp(words && !line.ends_with('}') ? line.substr(0, words->at) : line);
  if (words && !stamp) stamp = time_in_last_cell(line);
  const std::string_view prefix = collector_prefix(line);
  add_text(line, words.has_value(), stamp, prefix,
           is_warning(prefix.empty() ? line : line.substr(line.find(prefix) + prefix.size())));
}

/// Returns whether the line is JSON, perhaps behind the prefix of a collector.
bool StreamSplitter::add_json_line(std::string_view line) {
  const std::string_view before = line.substr(0, line.starts_with('{') ? 0 : line.find("{\""));
  if (before.size() == line.size() || search_.find(before)) return false;
  const bool has_time = line_timestamp(before).has_value();
  bool has_records = false;
  read_json_records(line.substr(before.size()), {}, [&](LogRecord& record) {
    // An application can log any data behind its own time.
    if (has_time && !search_.find(record[Part::text]) && record[Part::level].empty()) return;
    if (has_time) record.offer({Part::time, 1}, before);
    add_fields(record, collector_prefix(before));
    has_records = true;
  });
  return has_records;
}

void StreamSplitter::add_record(const LogRecord& record) {
  line_ = record.line;
  ++logs_.lines;
  add_fields(record, {});
}

void StreamSplitter::add_fields(const LogRecord& record, std::string_view prefix) {
  std::string storage;
  std::string_view text = plain_line(record[record[Part::text].empty() ? Part::other : Part::text], storage);
  const std::string source = (!prefix.empty() ? std::string(prefix)
                              : record[Part::host].empty() || record[Part::program].empty()
                                  ? record[Part::host] + record[Part::program]
                                  : record[Part::host] + " " + record[Part::program])
                                 .substr(0, kLongestPrefix);
  // A collector can wrap a program's own JSON.
  bool is_wrapper = false;
  if (text.starts_with('{'))
    read_json_records(text, {}, [&](LogRecord& inner) {
      inner.inherit(record);
      add_fields(inner, source);
      is_wrapper = true;
    });
  if (is_wrapper) return;
  const auto words = search_.find(text);
  const auto stamp = record_timestamp(record[Part::date].empty() || record[Part::time].find(':') > 2
                                          ? record[Part::time]
                                          : record[Part::date] + " " + record[Part::time],
                                      text.substr(0, words ? words->at : kLongestPrefix));
  const bool warns = is_warning(record[Part::level].empty() ? text : record[Part::level]);
  if (words) {
    storage = fmt::format("akkaAddress={} {}", record[Part::address], text);
    std::ranges::replace(storage, '\n', ' ');
    text = std::string_view(storage).substr(record[Part::address].empty() ? storage.find(' ') : 0);
  }
  add_text(text, words.has_value(), stamp, source, warns);
}

void StreamSplitter::add_text(std::string_view text, bool has_words, const std::optional<Timestamp>& stamp,
                              std::string_view prefix, bool warns) {
  if (pending_.stream != nullptr) {
    std::string& begun = pending_.text;
    if (!stamp && !has_words && line_ < pending_.line + kLongestWrap && begun.size() < kMostMentions &&
        (std::ranges::count(begun, '[') > std::ranges::count(begun, ']') || text.contains("://"))) {
      (begun += ' ') += text.substr(std::min(text.find_first_not_of(" \t"), text.size()));
      return;
    }
    read_message();
  }
  if (!stamp && !has_words) return;
  LogStream& stream = stream_for(prefix, stamp);
  if (stamp) advance(stream, *stamp);
  if (has_words) pending_ = {unescaped(text), &stream, line_, warns};
  else if (warns) note_unknown_warning(line_);
}

void StreamSplitter::note_unknown_warning(std::uint64_t line) {
  if (logs_.unknown_warnings++ > 0) return;
  logs_.first_unknown.file = static_cast<std::uint32_t>(logs_.files.size() - 1);
  logs_.first_unknown.line = line;
}

void StreamSplitter::read_message() {
  LogStream* const stream = std::exchange(pending_.stream, nullptr);
  const auto words = stream == nullptr ? std::nullopt : search_.find(pending_.text);
  if (!words) return;
  const NodeId writer = messages_.writer_of(pending_.text, *words);
  if (writer != kNobody && (stream->writers.empty() || stream->writers.back().second != writer) &&
      stream->writers.size() < kMostStreams)
    stream->writers.emplace_back(pending_.line, writer);
  auto event = messages_.read(pending_.text, *words);
  if (!event && pending_.warns) note_unknown_warning(pending_.line);
  if (!event) return;
  if (is_repetitive(event->kind) && (2 * events_ > kMostEvents || 2 * mentions_ > kMostMentions)) {
    has_skipped_ = true;
    return;
  }
  mentions_ += event->peers.size() + event->members.size() + event->records.size();
  if (++events_ > kMostEvents || mentions_ > kMostMentions)
    throw BadInput(printable(logs_.files.back()), say(kTooManyEvents, events_ - 1), say(kTooManyHint));
  event->node = writer;
  event->time = stream->now;
  event->has_time = stream->stamp.has_value();
  event->file = static_cast<std::uint32_t>(logs_.files.size() - 1);
  event->line = pending_.line;
  stream->events.push_back(std::move(*event));
}

void StreamSplitter::finish() {
  read_message();
  if (has_skipped_) logs_.assumed.push_back(say(kSkippedRepeats));
  if (has_unclear_date_) logs_.assumed.push_back(say(kMonthFirst));
  merge_streams(std::move(streams_), logs_);
}

}  // namespace netsplit::logs
