#include "sim/clusters/logs/records.hpp"

#include <algorithm>
#include <map>

#include "sim/base/ascii.hpp"
#include "sim/base/csv_rows.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::logs {
namespace {

/// By Part, the preferred name first. They come from Logback, Log4j, Serilog, Docker, journald, Elastic,
/// Loki, Splunk, Datadog, Graylog, OpenTelemetry, and the log services of AWS, Azure and Google.
constexpr std::string_view kFieldNames[] = {
    "renderedmessage formattedmessage message msg m log line textpayload logmessage logentry shortmessage body bodystringvalue content raw text mensaje",
    "timestamp time t ts timemillis epochsecond realtimetimestamp timegenerated timegeneratedutc timeunixnano tsns datetime hora",
    "date fecha",
    "podname pod logstreamname logstream hostname host computer machinename instance server nodename node servidor equipo nodo",
    "containername container syslogidentifier appname program ident",
    "akkaaddress pekkoaddress akkasource pekkosource",
    "level loglevel severity severitytext levelname l nivel",
    "labels tags ddtags"};

std::string_view take_word(std::string_view& text) {
  const std::string_view word = text.substr(0, text.find(' '));
  text.remove_prefix(std::min(text.find_first_not_of(' ', word.size()), text.size()));
  return word;
}

std::map<std::string_view, FieldRole> known_fields() {
  constexpr std::size_t kFirstRank = 30;
  std::map<std::string_view, FieldRole> roles;
  for (std::size_t part = 0; part < std::size(kFieldNames); ++part) {
    std::size_t rank = kFirstRank;
    for (std::string_view names = kFieldNames[part]; !names.empty();)
      roles[take_word(names)] = {static_cast<Part>(part), rank--};
  }
  return roles;
}

bool is_lower_name(std::string_view word) {
  return !word.empty() && is_letter(word[0]) && std::ranges::all_of(word, [](char c) {
    return (c >= 'a' && c <= 'z') || is_digit(c) || c == '-' || c == '.' || c == '/' || c == '_';
  });
}

bool is_level(std::string_view word) {
  constexpr std::string_view kLevels[] = {"trace", "debug",    "info",  "notice", "warn",  "warning",
                                          "error", "critical", "fatal", "stdout", "stderr"};
  return std::ranges::contains(kLevels, lower_case(word));
}

/// Both words lie in one line.
std::string_view from_to(std::string_view first, std::string_view last) {
  return last.empty() ? first
                      : std::string_view(&*first.begin(),
                                         static_cast<std::size_t>(last.data() - first.data()) + last.size());
}

/// Reads "host program[812]:". The number changes with a restart, so it is left out.
std::string_view syslog_source(std::string_view rest, bool needs_number) {
  const std::string_view host = take_word(rest), tag = take_word(rest);
  if (!tag.ends_with(needs_number ? "]:" : ":") || host.find_first_of("[:") != std::string_view::npos ||
      is_level(host))
    return {};
  return from_to(host, tag.substr(0, tag.find_first_of("[:")));
}

/// `stamp` is the first word of the line, and `rest` follows it.
std::string_view source_after_time(std::string_view stamp, std::string_view rest) {
  // rsyslog and `aws logs tail` write 2026-06-17T14:19:20.200000+00:00.
  const bool is_of_collector = stamp.size() == 32;
  if (const std::string_view source = syslog_source(rest, !is_of_collector); !source.empty()) return source;
  const std::string_view word = take_word(rest);
  // Heroku and Fly write app[web.1].
  return word.starts_with("app[") || (is_of_collector && is_lower_name(word) && !is_level(word))
             ? word
             : std::string_view{};
}

/// Reads the value of a label in logfmt (pod=a), Loki ({pod="a"}), Grafana ({"pod": "a"}) or Datadog (pod:a).
std::string_view label_in(std::string_view labels, std::string_view key) {
  for (std::size_t at = labels.find(key); at != std::string_view::npos; at = labels.find(key, at + 1)) {
    std::string_view rest = labels.substr(at + key.size());
    if (rest.starts_with('"')) rest.remove_prefix(1);
    if ((at > 0 && is_letter(labels[at - 1])) || rest.find_first_of(":=") != 0) continue;
    rest.remove_prefix(std::min(rest.find_first_not_of(" \"", 1), rest.size()));
    return rest.substr(0, rest.find_first_of("\" ,}"));
  }
  return {};
}

std::string_view pod_in_labels(std::string_view labels) {
  const std::string_view pod = label_in(labels, "pod");
  return pod.empty() ? label_in(labels, "pod_name") : pod;
}

/// Reads the pod or the host among the labels of a line. Its message may have such words before a colon.
std::string_view labelled_source(std::string_view line) {
  for (const std::string_view key : {"pod=", "pod_name=", "hostname=", "host="})
    if (const std::size_t at = line.find(key); at != std::string_view::npos)
      return label_in(line.substr(at), key.substr(0, key.size() - 1));
  return {};
}

/// Returns the number of words in the time that journalctl writes before the host, or 0.
int words_in_journal_time(std::string_view line) {
  // short, and RFC 3164: "Mar 14 03:11:01"
  if (line.size() > 16 && line[3] == ' ' && line[9] == ':') return 3;
  // short-full: "Sat 2026-03-14 03:11:01 UTC"
  if (line.size() > 24 && is_letter(line[0]) && line[3] == ' ' && line[8] == '-' && line[17] == ':') return 4;
  // short-unix: "1773457861.123456"
  return line.size() > 18 && line.find_first_not_of("0123456789") == 10 && line[10] == '.' && line[17] == ' '
             ? 1
             : 0;
}

}  // namespace

FieldRole role_of(std::string_view name) {
  static const auto roles = known_fields();
  const std::size_t dot = name.rfind('.');
  // "kubernetes.pod.name" is a "podname".
  for (const std::size_t begin : {name.substr(0, dot).rfind('.') + 1, dot + 1}) {
    std::string plain;
    for (const char c : name.substr(begin))
      if (is_letter(c)) plain += lower_case(c);
    const auto known = roles.find(plain);
    if (known == roles.end()) continue;
    // "message" wins over "error.message".
    constexpr std::size_t kDepths = 8;
    const auto depth = std::min(static_cast<std::size_t>(std::ranges::count(name, '.')), kDepths - 1);
    return {known->second.part, known->second.rank * kDepths - depth};
  }
  return {};
}

void LogRecord::offer(FieldRole role, std::string_view value) {
  constexpr std::size_t kLongestTime = 40;
  if (role.part == Part::labels) {
    role = role_of("pod");
    value = pod_in_labels(value);
  }
  // A date with a time is one under any name.
  if ((role.part == Part::other || role.part == Part::date) && (*this)[Part::time].empty() &&
      value.size() <= kLongestTime &&
      record_timestamp(role.part == Part::date || value.contains(':') ? value : "", "")
          .value_or(Timestamp{})
          .day)
    role = {Part::time, 1};
  const auto part = static_cast<std::size_t>(role.part);
  const std::size_t rank = role.part == Part::other ? value.size() : role.rank;
  if (rank <= ranks_[part] || value.empty()) return;
  ranks_[part] = rank;
  values_[part] = value;
}

void LogRecord::inherit(const LogRecord& outer) {
  for (const Part part : {Part::time, Part::host, Part::program, Part::level}) offer({part, 1}, outer[part]);
}

LogRecord CsvHeader::record_of(std::string_view row) const {
  LogRecord record;
  for (std::vector<std::string>& cells : split_rows(row, separator)) {
    // Some programs do not quote the message.
    const auto text = std::ranges::find(columns, Part::text, &FieldRole::part) - columns.begin();
    if (const auto extra = std::ssize(cells) - std::ssize(columns); extra > 0 && text < std::ssize(columns)) {
      const auto first = cells.begin() + text;
      for (auto more = first + 1; more <= first + extra; ++more) (*first += separator) += *more;
      cells.erase(first + 1, first + 1 + extra);
    }
    for (std::size_t c = 0; c < std::min(cells.size(), columns.size()); ++c) {
      cells[c] = std::string(trimmed(cells[c], " "));
      record.offer(columns[c], cells[c]);
    }
  }
  return record;
}

std::optional<CsvHeader> csv_header(std::string_view line) {
  constexpr std::size_t kLongestHeader = 20'000;
  if (line.size() > kLongestHeader || line.find_first_of("{=") != std::string_view::npos ||
      line_timestamp(line))
    return {};
  CsvHeader header{
      std::ranges::max(std::string_view(",;\t|"), {}, [&](char c) { return std::ranges::count(line, c); })};
  for (const std::vector<std::string>& names : split_rows(line, header.separator))
    for (const std::string& name : names) header.columns.push_back(role_of(name));
  if (header.columns.size() < 2 || std::ranges::min(header.columns, {}, &FieldRole::part).part > Part::time)
    return {};
  return header;
}

std::string_view collector_prefix(std::string_view line) {
  constexpr std::size_t kHead = 200;
  line = line.substr(0, kHead);
  // kubectl and sbt
  if (line.starts_with("[pod/") || line.starts_with("[JVM-") || line.starts_with("[info] [JVM-"))
    return line.substr(0, line.find(']', 6));
  const bool has_priority = line.starts_with('<') && line.find('>') < 5;
  if (has_priority) line.remove_prefix(line.find('>') + 1);
  std::string_view rest = line;
  const std::string_view first = take_word(rest);
  // RFC 5424: "<14>1 TIME host program"
  if (has_priority && first == "1") {
    take_word(rest);
    const std::string_view host = take_word(rest);
    return from_to(host, take_word(rest));
  }
  // "TIME host program[1]:"
  if (int words = words_in_journal_time(line); words > 0) {
    while (--words > 0) take_word(rest);
    return syslog_source(rest, false);
  }
  // grep
  if (const std::size_t end = first.find(".log:"); end != std::string_view::npos) return first.substr(0, end);
  if (rest.starts_with('{') && !rest.starts_with("{\""))
    return labelled_source(rest.substr(0, rest.find('}')));
  if (first.size() > 18 && first[10] == 'T' && is_digit(first[0])) return source_after_time(first, rest);
  if (first.contains('=')) return labelled_source(line);
  // Docker Compose and Swarm
  if (rest.starts_with('|') && is_lower_name(first.substr(0, 1))) return first;
  // stern: "pod container"
  const std::string_view second = take_word(rest);
  return is_lower_name(first) && first.contains('-') && is_lower_name(second) && !is_level(second)
             ? from_to(first, second)
             : std::string_view{};
}

bool is_warning(std::string_view head) {
  constexpr std::string_view kLevels[] = {"WARN", "WRN",   "ERR",      "FATAL",   "CRIT",
                                          "warn", "error", "critical", "Warning", "Error"};
  // The level is among the first words.
  int words = 0;
  for (std::size_t at = 0; at + 1 < head.size() && words < 4; ++at) {
    if (!is_letter(head[at]) || !is_letter(head[at + 1])) continue;
    const std::string_view rest = head.substr(at);
    if (rest.starts_with("INF") || rest.starts_with("info") || rest.starts_with("DEBUG")) return false;
    if (std::ranges::any_of(kLevels, [&](std::string_view level) { return rest.starts_with(level); }))
      return true;
    while (at < head.size() && is_letter(head[at])) ++at;
    ++words;
  }
  return false;
}

}  // namespace netsplit::logs
