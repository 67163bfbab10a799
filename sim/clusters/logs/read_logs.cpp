#include "sim/clusters/logs/read_logs.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/settings.hpp"
#include "sim/clusters/logs/log_text.hpp"
#include "sim/clusters/logs/records.hpp"
#include "sim/clusters/logs/streams.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::logs {
namespace {

namespace fs = std::filesystem;

constexpr Text kBrokenJson{
    "the JSON is damaged or cut short at line {}, so records may be missing. Export it again",
    "el JSON está dañado o incompleto en la línea {}, así que pueden faltar entradas. Vuelva a exportarlo"};
constexpr Text kLongRecord{
    "a record at line {} has more than {} MB, so the rest of that line was not read. Export one record in each line",
    "una entrada de la línea {} tiene más de {} MB, así que no se ha leído el resto de esa línea. Exporte una entrada por línea"};
constexpr Text kBrokenEnd{
    "the file is cut short at line {}, which was not read. Copy or export it again",
    "el archivo se interrumpe en la línea {}, que no se ha leído. Vuelva a copiarlo o a exportarlo"};
constexpr Text kNotText{
    "the file is damaged at line {}, so lines may be missing. Copy it again",
    "el archivo está dañado en la línea {}, así que pueden faltar líneas. Vuelva a copiarlo"};
constexpr Text kNotTextAtStart{
    "line {} is not text. If this is a log, it is damaged and may lack lines. Copy it again",
    "la línea {} no es texto. Si es un registro, está dañado y pueden faltarle líneas. Vuelva a copiarlo"};
constexpr Text kPackedSettings{
    "netsplit reads no settings from an archive. Unpack this file, and give it with the logs",
    "netsplit no lee ajustes de un archivo comprimido. Extraiga este archivo y apórtelo junto a los registros"};
constexpr Text kRecordNumbers{"{} is one long line, so its places count records.",
                              "{} ocupa una sola línea, así que sus posiciones cuentan entradas."};
constexpr Text kUnreadableLog{"this cannot be read. Check its permissions",
                              "no se puede leer. Revise sus permisos"};
constexpr Text kEmptyLog{"this file is empty. If it should have lines, copy it again",
                         "este archivo está vacío. Si debería tener líneas, vuelva a copiarlo"};
constexpr Text kManyFiles{"this folder has more than {} files", "esta carpeta tiene más de {} archivos"};

bool is_usual_settings(const std::string& path) {
  constexpr std::string_view kUsualSettings[] = {"application.conf", "akka.conf",       "pekko.conf",
                                                 "akka.hocon",       "App.config",      "vm.args",
                                                 "sys.config",       "advanced.config", "rabbitmq.conf"};
  return std::ranges::contains(kUsualSettings, fs::path(path).filename().string());
}

/// Whether the text is JSON, but not one object in each line. Such lines can be mixed with plain ones.
bool is_json_document(std::string_view head) {
  head = trimmed_start(head);
  while (head.find_first_of(kCommentSigns) == 0)
    head = trimmed_start(head.substr(std::min(head.find('\n'), head.size())));
  const bool is_array = head.starts_with('[');
  if (is_array) head = trimmed_start(head.substr(1));
  if (!head.starts_with('{') || !trimmed_start(head.substr(1)).starts_with('"')) return false;
  const std::string_view first = head.substr(0, head.find_first_of("\r\n"));
  return is_array || !trimmed(first).ends_with('}') || trimmed_start(head.substr(first.size())).empty();
}

/// Whether the first block of a file has no text. A crashed host can leave a file of zeros.
bool is_blank(std::string_view head) {
  using std::string_view_literals::operator""sv;
  return head.find_first_not_of(" \t\r\n\0"sv) == std::string_view::npos;
}

/// logrotate's copytruncate can leave zeros before the first line. Zeros within that line mean a binary file,
/// or UTF-16 without its mark.
bool begins_with_text(std::string_view head) {
  const std::string_view first = head.substr(std::min(head.find_first_not_of('\0'), head.size()));
  return first.find('\0') >= first.find('\n');
}

/// Whether a last line without a line end stops in the middle. Its addresses may then be cut too.
bool is_cut_short(std::string_view line) {
  const auto count = [&](char c) { return std::ranges::count(line, c); };
  // The code of a colour has an open bracket.
  return line.ends_with('\0') || count('{') > count('}') || count('[') - count('\x1b') > count(']');
}

/// Calls `add` for each line that has a line end, and returns the rest. It drops the part of a line beyond
/// kLongestRecord.
template <class Add>
std::string cut_lines(std::string_view block, const Blocks& rest, Add add) {
  const char line_end = !block.contains('\n') && block.contains('\r') ? '\r' : '\n';
  std::string begun;
  for (; !block.empty(); block = rest()) {
    for (std::size_t end = block.find(line_end); end != std::string_view::npos; end = block.find(line_end)) {
      add(begun.empty() ? block.substr(0, end) : begun.append(block.substr(0, end)));
      begun.clear();
      block.remove_prefix(end + 1);
    }
    if (begun.size() < kLongestRecord) begun += block;
  }
  return begun;
}

/// A container runtime cuts a long line into parts: "TIME stdout P …", and at last "TIME stdout F …".
void add_plain_line(std::string_view line, std::string& parts, StreamSplitter& splitter) {
  constexpr std::string_view kPart = " stdout P ";
  const std::string_view rest = line.substr(std::min(line.find(' '), line.size()));
  const bool is_part = rest.starts_with(kPart) || rest.starts_with(" stderr P ");
  if (!is_part && parts.empty()) return splitter.add_line(line);
  if (parts.size() < kLongestRecord)
    parts += parts.empty() ? line : rest.substr(std::min(kPart.size(), rest.size()));
  splitter.add_line(is_part ? "" : std::exchange(parts, {}));
}

/// Reads plain lines, or the rows of CSV if one of the first lines is a header. Returns a warning if the file
/// ends within a record or is damaged, or an empty text.
UserText read_lines(std::string_view head, const Blocks& rest, StreamSplitter& splitter) {
  constexpr std::uint64_t kLastHeaderLine = 6;
  std::optional<CsvHeader> header;
  std::uint64_t number = 0, first_of_row = 0, first_damaged = 0;
  std::string row;
  const auto end_row = [&] {
    LogRecord record = header->record_of(std::exchange(row, {}));
    record.line = first_of_row;
    splitter.add_record(record);
  };
  const auto add = [&](std::string_view line) {
    if (++number > 1 && first_damaged == 0 && line.contains('\0')) first_damaged = number;
    if (!header) {
      if (number <= kLastHeaderLine) header = csv_header(line);
      return add_plain_line(line, row, splitter);
    }
    // A cell in quotes can span lines.
    const bool is_odd = std::ranges::count(line, '"') % 2 == 1;
    const bool goes_on =
        row.empty() ? is_odd && (line.starts_with('"') || line.contains(std::string{header->separator, '"'}))
                    : !is_odd;
    if (row.empty()) first_of_row = number;
    row.append(line) += '\n';
    if (!goes_on || row.size() > kLongestRecord) end_row();
  };
  const std::string last = cut_lines(head, rest, add);
  // A single line was pasted, not copied from a file.
  const bool is_last_cut = number > 0 && is_cut_short(last);
  if (!last.empty() && !is_last_cut) add(last);
  // A picture or a program has such bytes from its start.
  constexpr std::size_t kLinesOfHeader = 3;
  if (first_damaged > 0)
    return say(first_damaged <= kLinesOfHeader ? kNotTextAtStart : kNotText, first_damaged);
  if (is_last_cut) return say(kBrokenEnd, number + 1);
  return header && !row.empty() ? say(kBrokenEnd, first_of_row) : UserText{};
}

/// Sources: Patroni's ha.py, Redis's sentinel.c, and the packages of etcd.
std::optional<UnreadProduct> unread_product_in(std::string_view head) {
  constexpr UnreadProduct kPatroni{"Patroni", "postgres", "patroni.yml"},
      kSentinel{"Redis Sentinel", "redis", "sentinel.conf"}, kEtcd{"etcd", "raft", ""};
  // Patroni quotes the errors of etcd, so its words come first.
  constexpr std::pair<std::string_view, UnreadProduct> kSigns[] = {{"Lock owner: ", kPatroni},
                                                                   {"no action. I am (", kPatroni},
                                                                   {"leader lock", kPatroni},
                                                                   {"/patroni/", kPatroni},
                                                                   {"sdown ", kSentinel},
                                                                   {"odown master ", kSentinel},
                                                                   {"+switch-master ", kSentinel},
                                                                   {"+monitor master ", kSentinel},
                                                                   {"Sentinel ID is ", kSentinel},
                                                                   {"etcdserver", kEtcd},
                                                                   {"rafthttp", kEtcd},
                                                                   {"raft.node: ", kEtcd},
                                                                   {"\"logger\":\"raft\"", kEtcd}};
  for (const auto& [words, product] : kSigns)
    if (head.contains(words)) return product;
  return {};
}

/// Returns why a part was not read, or an empty text.
UserText read_records(const std::string& name, std::string_view head, const Blocks& rest,
                      StreamSplitter& splitter, Logs& logs) {
  if (!logs.unread_product) logs.unread_product = unread_product_in(head);
  splitter.begin_file(name);
  if (!is_json_document(head)) return read_lines(head, rest, splitter);
  const bool is_one_line = head.find('\n') > head.find_last_not_of(" \r\n");
  std::uint64_t records = 0;
  const auto error = read_json_records(head, rest, [&](LogRecord& record) {
    if (is_one_line) record.line = ++records;
    splitter.add_record(record);
  });
  if (records > 1) logs.assumed.push_back(say(kRecordNumbers, name));
  if (!error) return {};
  return error->is_too_long ? say(kLongRecord, error->line, kLongestRecord >> 20U)
                            : say(kBrokenJson, error->line);
}

/// Adds a warning for each kind of damage.
void read_log(const std::string& name, std::string_view first_bytes, const Blocks& bytes,
              StreamSplitter& splitter, Logs& logs, Problems& warnings) {
  LogText text(first_bytes, bytes);
  const std::string_view head = text.next();
  if (is_blank(head)) logs.empty_files.push_back(name);
  if (!begins_with_text(head)) {
    warnings.add(problem_of(printable(name), not_text_at(1), Severity::warning));
    logs.lacks_lines = true;
    return;
  }
  if (const UserText lost = read_records(
          name, head, [&] { return text.next(); }, splitter, logs);
      !lost.empty()) {
    warnings.add({printable(name), {}, "", lost, {}, Severity::warning});
    logs.lacks_lines = true;
  }
  logs.lacks_lines = logs.lacks_lines || text.may_lack_lines();
  if (text.bad_line() != 0)
    warnings.add(problem_of(printable(name), not_text_at(text.bad_line()), Severity::warning));
}

}  // namespace

std::vector<std::string> files_below(const std::string& folder) {
  std::vector<std::string> files;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (at->path().filename().string().starts_with('.')) at.disable_recursion_pending();
    else if (at->is_regular_file(ignored)) files.push_back(at->path().string());
    if (files.size() > kMostLogFiles) throw BadInput(printable(folder), say(kManyFiles, kMostLogFiles));
  }
  if (error) throw BadInput(printable(folder), say(kUnreadableLog));
  std::ranges::sort(files);
  return files;
}

LogFiles find_log_files(const std::vector<std::string>& paths) {
  LogFiles found;
  for (const std::string& word : paths) {
    const std::string path = example_path(word);
    std::error_code error;
    if (path != "-" && !fs::exists(path, error)) throw BadInput(printable(path), say(kFileMissing));
    for (const std::string& file : fs::is_directory(path, error) ? files_below(path) : std::vector{path}) {
      if (!config::is_settings_name(file)) found.logs.push_back(file);
      else if (file == path || is_usual_settings(file)) found.settings.push_back(file);
      if (fs::is_regular_file(file, error)) found.bytes += fs::file_size(file, error);
    }
  }
  return found;
}

Logs read_logs(const std::vector<std::string>& paths, Problems& warnings,
               const std::function<void(std::uint64_t)>& progress) {
  Logs logs;
  StreamSplitter splitter(logs);
  std::uint64_t bytes = 0;
  const auto warn = [&](const std::string& name, const UserText& text) {
    if (!text.empty()) warnings.add({printable(name), {}, "", text, {}, Severity::warning});
    return !text.empty();
  };
  const FileReader read = [&](const std::string& name, std::string_view head, const Blocks& rest) {
    const auto counted = [&](std::string_view block) {
      if (progress) progress(bytes += block.size());
      return block;
    };
    if (is_usual_settings(name)) warn(name, say(kPackedSettings));
    else read_log(name, counted(head), [&] { return counted(rest()); }, splitter, logs, warnings);
  };
  for (const std::string& path : paths) {
    std::ifstream file;
    if (path != "-") file.open(path, std::ios::binary);
    std::istream& input = path == "-" ? std::cin : file;
    if (file.fail()) throw BadInput(printable(path), say(kUnreadableLog));
    const std::size_t empty_before = logs.empty_files.size();
    if (warn(path, unpack(path == "-" ? "stdin" : path, input, read))) {
      logs.lacks_lines = true;
      logs.empty_files.resize(empty_before);
    }
    for (std::size_t f = empty_before; f < logs.empty_files.size(); ++f)
      warn(logs.empty_files[f], say(kEmptyLog));
    if (input.bad()) throw BadInput(printable(path), say(kUnreadableLog));
  }
  splitter.finish();
  return logs;
}

Logs read_log_texts(const std::vector<config::SourceFile>& files) {
  Logs logs;
  StreamSplitter splitter(logs);
  Problems ignored;
  for (const config::SourceFile& file : files)
    read_log(file.path, file.text, [] { return std::string_view{}; }, splitter, logs, ignored);
  splitter.finish();
  return logs;
}

}  // namespace netsplit::logs
