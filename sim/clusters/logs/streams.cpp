#include "sim/clusters/logs/streams.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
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

/// Returns the prefix of kubectl, Docker Compose, grep, sbt or syslog, or the host of a JSON line.
std::string_view stream_prefix(std::string_view line, bool is_json) {
  if (is_json)
    for (const std::string_view key : {"pod_name\"", "hostname\"", "HOSTNAME\"", "host\""})
      if (const std::string_view host = json_field(line, key); !host.empty())
        return host.substr(0, kLongestPrefix);
  line = line.substr(0, kLongestPrefix);
  if (is_json) return {};
  if (line.starts_with("[pod/") || line.starts_with("[JVM-") || line.starts_with("[info] [JVM-"))
    return line.substr(0, line.find(']', 6));
  // "Mar 14 03:11:01 host program[1]:"
  if (line.size() > 16 && line[3] == ' ' && line[9] == ':' && line[15] == ' ' &&
      line.find("]: ") != std::string_view::npos)
    return line.substr(16, line.find(' ', 16) - 16);
  const std::string_view word = line.substr(0, line.find(' '));
  if (const std::size_t end = word.find(".log:"); end != std::string_view::npos) return word.substr(0, end);
  const std::size_t next = line.find_first_not_of(' ', word.size());
  return next != std::string_view::npos && line[next] == '|' && line[0] >= 'a' && line[0] <= 'z'
             ? word
             : std::string_view{};
}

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

/// Undoes the escapes of JSON that occur in messages.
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
    const bool is_other = stamp && stream.stamp &&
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
  if (line.find('\x1b') != std::string_view::npos) line = plain_ = without_colours(line);
  if (line.find(kNoBreakSpace) != std::string_view::npos) line = plain_ = with_plain_spaces(line);
  while (line.ends_with(' ') || line.ends_with('\r') || line.ends_with('\t')) line.remove_suffix(1);
  const auto words = search_.find(line);
  // A time behind the key words belongs to the message.
  const auto stamp = line_timestamp(words && !line.ends_with('}') ? line.substr(0, words->at) : line);
  if (pending_.stream != nullptr) {
    std::string& text = pending_.text;
    if (!stamp && !words && line_ < pending_.line + kLongestWrap && text.size() < kMostMentions &&
        (std::ranges::count(text, '[') > std::ranges::count(text, ']') ||
         line.find("://") != std::string_view::npos)) {
      (text += ' ') += line.substr(std::min(line.find_first_not_of(" \t"), line.size()));
      return;
    }
    read_message();
  }
  if (line.starts_with("==> ") && line.ends_with(" <==")) {
    heading_ = line.substr(4, std::min(line.size() - 7, kLongestPrefix) - 1);
    open_.clear();
  }
  if (!stamp && !words) return;
  LogStream& stream = stream_for(stream_prefix(line, line.starts_with('{')), stamp);
  if (stamp) advance(stream, *stamp);
  if (words) pending_ = {unescaped(line), &stream, line_};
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
