#include "sim/clusters/logs/read_logs.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iostream>

#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/settings.hpp"
#include "sim/clusters/logs/streams.hpp"
#include "sim/scenario/sentences.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::logs {
namespace {

namespace fs = std::filesystem;

constexpr Text kCompressed{"this file is compressed, so netsplit skips it",
                           "este archivo está comprimido, así que netsplit lo omite"};
constexpr Text kCompressedHint{"unpack it first, for example with gunzip",
                               "descomprímalo antes, por ejemplo con gunzip"};
constexpr Text kUnreadableLog{"this cannot be read. Check its permissions",
                              "no se puede leer. Revise sus permisos"};
constexpr Text kManyFiles{"this folder has more than {} files", "esta carpeta tiene más de {} archivos"};

constexpr std::size_t kBlock = std::size_t{256} << 10U, kLongestLine = std::size_t{2} << 20U,
                      kMostFiles = 2000;

bool is_compressed(std::string_view head) {
  constexpr std::string_view kMagic[] = {"\x1f\x8b", "PK\x03\x04", "BZh9", "\3757zXZ", "\x28\xb5\x2f\xfd"};
  return std::ranges::any_of(kMagic, [&](std::string_view magic) { return head.starts_with(magic); });
}

/// Joins the lines that span blocks. It drops the part of a line beyond kLongestLine.
class LineCutter {
 public:
  /// `head` is the first block.
  LineCutter(std::string_view head, StreamSplitter& splitter)
      : splitter_(splitter),
        end_(head.find('\n') == std::string_view::npos && head.find('\r') != std::string_view::npos ? '\r'
                                                                                                    : '\n') {
    if (head.starts_with("\xff\xfe") || (head.size() > 1 && head[0] != 0 && head[1] == 0))
      utf16_mark_ = "\xff\xfe";
    if (head.starts_with("\xfe\xff") || (head.size() > 1 && head[0] == 0 && head[1] != 0))
      utf16_mark_ = "\xfe\xff";
  }

  void add(std::string_view block) {
    std::string converted;
    if (!utf16_mark_.empty()) block = converted = as_utf8(std::string(utf16_mark_).append(block));
    if (block.starts_with("\ufeff")) block.remove_prefix(3);
    for (std::size_t end = block.find(end_); end != std::string_view::npos; end = block.find(end_)) {
      splitter_.add_line(begun_.empty() ? block.substr(0, end) : begun_.append(block.substr(0, end)));
      begun_.clear();
      block.remove_prefix(end + 1);
    }
    if (begun_.size() < kLongestLine) begun_ += block;
  }
  void finish() {
    if (!begun_.empty()) splitter_.add_line(begun_);
  }

 private:
  StreamSplitter& splitter_;
  char end_;
  std::string_view utf16_mark_;
  std::string begun_;
};

std::vector<std::string> files_below(const std::string& folder) {
  std::vector<std::string> files;
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    if (at->path().filename().string().starts_with('.')) at.disable_recursion_pending();
    else if (at->is_regular_file(ignored)) files.push_back(at->path().string());
    if (files.size() > kMostFiles) throw BadInput(printable(folder), say(kManyFiles, kMostFiles));
  }
  if (error) throw BadInput(printable(folder), say(kUnreadableLog));
  std::ranges::sort(files);
  return files;
}

}  // namespace

LogFiles find_log_files(const std::vector<std::string>& paths) {
  constexpr std::string_view kUsualSettings[] = {"application.conf", "akka.conf",       "pekko.conf",
                                                 "akka.hocon",       "App.config",      "vm.args",
                                                 "sys.config",       "advanced.config", "rabbitmq.conf"};
  LogFiles found;
  for (const std::string& word : paths) {
    const std::string path = example_path(word);
    std::error_code error;
    if (path != "-" && !fs::exists(path, error)) throw BadInput(printable(path), say(sentence::file_missing));
    for (const std::string& file : fs::is_directory(path, error) ? files_below(path) : std::vector{path}) {
      if (!config::is_settings_name(file)) found.logs.push_back(file);
      else if (file == path || std::ranges::count(kUsualSettings, fs::path(file).filename().string()) > 0)
        found.settings.push_back(file);
      if (fs::is_regular_file(file, error)) found.bytes += fs::file_size(file, error);
    }
  }
  return found;
}

Logs read_logs(const std::vector<std::string>& paths, Problems& warnings,
               const std::function<void(std::uint64_t)>& progress) {
  Logs logs;
  StreamSplitter splitter(logs);
  std::string buffer(kBlock, '\0');
  std::uint64_t bytes = 0;
  for (const std::string& path : paths) {
    std::ifstream file;
    if (path != "-") file.open(path, std::ios::binary);
    std::istream& input = path == "-" ? std::cin : file;
    if (file.fail()) throw BadInput(printable(path), say(kUnreadableLog));
    const auto next = [&] {
      input.read(buffer.data(), kBlock);
      if (input.bad()) throw BadInput(printable(path), say(kUnreadableLog));
      return std::string_view(buffer).substr(0, static_cast<std::size_t>(input.gcount()));
    };
    std::string_view block = next();
    if (is_compressed(block)) {
      warnings.add({printable(path), {}, "", say(kCompressed), say(kCompressedHint), Severity::warning});
      continue;
    }
    splitter.begin_file(path == "-" ? "stdin" : path);
    LineCutter lines(block, splitter);
    for (; !block.empty(); block = next()) {
      lines.add(block);
      bytes += block.size();
      if (progress) progress(bytes);
    }
    lines.finish();
  }
  splitter.finish();
  return logs;
}

Logs read_log_texts(const std::vector<config::SourceFile>& files) {
  Logs logs;
  StreamSplitter splitter(logs);
  for (const config::SourceFile& file : files) {
    splitter.begin_file(file.path);
    LineCutter lines(file.text, splitter);
    lines.add(file.text);
    lines.finish();
  }
  splitter.finish();
  return logs;
}

}  // namespace netsplit::logs
