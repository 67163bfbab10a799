#include "sim/clusters/inquiry/input.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "sim/base/encoding.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/scenario/json_source.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::inquiry {
namespace {

constexpr Text kNoSettingsInFolder{"this folder has no settings file that netsplit reads",
                                   "esta carpeta no tiene ningún archivo de ajustes que netsplit lea"},
    kNoSettingsHint{"it reads files such as application.conf, vm.args, patroni.yml and redis.conf",
                    "lee archivos como application.conf, vm.args, patroni.yml y redis.conf"};
constexpr Text kFilesDisagree{
    "the files of this folder give a key different values, and netsplit cannot tell which one counts",
    "los archivos de esta carpeta dan valores distintos a una clave, y netsplit no puede saber cuál vale"},
    kFilesDisagreeHint{"choose only the files that your cluster loads",
                       "elija solo los archivos que carga su clúster"};

/// Only so many files of a folder are opened to find its job.
constexpr std::size_t kMostOpenedFiles = 200;

bool is_folder(const std::string& path) {
  std::error_code none;
  return std::filesystem::is_directory(path, none);
}

bool is_log_file(const std::string& path) {
  constexpr std::size_t kHeadBytes = std::size_t{1} << 20U;
  std::error_code none;
  if (!std::filesystem::is_regular_file(path, none) || config::is_settings_name(path)) return false;
  if (path.ends_with(".log")) return true;
  std::string head(kHeadBytes, '\0');
  std::ifstream file(path, std::ios::binary);
  head.resize(static_cast<std::size_t>(file.read(head.data(), kHeadBytes).gcount()));
  return is_cluster_log(decode_damaged_text(head));
}

/// An archive is not unpacked to find out whether it has logs.
bool may_have_logs(const std::string& path) {
  constexpr std::string_view kPacked[] = {".gz", ".tgz", ".tar", ".zip", ".bz2", ".xz", ".zst"};
  return std::ranges::contains(kPacked, std::filesystem::path(path).extension().string()) ||
         is_log_file(path);
}

std::vector<std::string> first_files_below(const std::string& folder) {
  std::vector<std::string> files = logs::files_below(folder);
  files.resize(std::min(files.size(), kMostOpenedFiles));
  return files;
}

bool is_for_review(const std::string& path) {
  if (!is_folder(path)) return config::is_settings_file(path);
  const std::vector<std::string> files = first_files_below(path);
  return std::ranges::none_of(files, may_have_logs) && std::ranges::any_of(files, config::is_settings_file);
}

/// Replaces each folder by its settings files.
std::vector<std::string> settings_files(const std::vector<std::string>& paths, bool is_reversed) {
  std::vector<std::string> all;
  for (const std::string& word : paths) {
    const std::string path = example_path(word);
    std::vector<std::string> files{path};
    if (is_folder(path)) {
      files = logs::files_below(path);
      std::erase_if(files, std::not_fn(config::is_settings_file));
    }
    if (files.empty()) throw BadInput(printable(path), say(kNoSettingsInFolder), say(kNoSettingsHint));
    if (is_reversed) std::ranges::reverse(files);
    all.append_range(files);
  }
  return all;
}

/// Each once. The order of the hosts' files decides which of them is combined with which.
std::vector<config::Parameters> all_parameters(const config::Settings& settings) {
  std::vector<config::Parameters> all{settings.parameters};
  for (const config::Settings& other : settings.others)
    if (!std::ranges::contains(all, other.parameters)) all.push_back(other.parameters);
  return all;
}

/// A folder does not say which of its files overrides the others. So the result must not depend on their
/// order.
config::Settings reviewed_settings(const std::vector<std::string>& paths, config::SettingsRequest reader) {
  reader.reads_databases = true;
  reader.paths = settings_files(paths, false);
  config::Settings settings = config::read_settings(reader);
  const std::vector<std::string> in_order = std::exchange(reader.paths, settings_files(paths, true));
  // Standard input can be read only once.
  if (reader.paths == in_order || std::ranges::contains(paths, "-") ||
      std::ranges::is_permutation(all_parameters(config::read_settings(reader)), all_parameters(settings)))
    return settings;
  const config::Origin folder{
      *std::ranges::find_if(paths, [](const std::string& word) { return is_folder(example_path(word)); })};
  settings.warnings.add(config::warning_at(folder, say(kFilesDisagree), say(kFilesDisagreeHint)));
  settings.add_unread(config::WholeFile{}, folder, say(kFilesDisagree));
  return settings;
}

/// A drop may have further files, as a folder does. Each of those gets a warning.
config::Settings dropped_settings(const std::vector<std::string>& paths, config::SettingsRequest reader) {
  constexpr Text kNotSettings{"this is no settings file, so the review leaves it out",
                              "no es un archivo de ajustes, así que la revisión lo deja fuera"};
  std::vector<std::string> read, others;
  for (const std::string& path : paths) (is_for_review(example_path(path)) ? read : others).push_back(path);
  if (read.empty()) return reviewed_settings(paths, std::move(reader));
  config::Settings settings = reviewed_settings(read, std::move(reader));
  for (const std::string& path : others) settings.warnings.add(config::warning_at({path}, say(kNotSettings)));
  return settings;
}

}  // namespace

Problems Input::warnings() const {
  if (!settings) return {};
  Problems all = settings->warnings;
  for (const config::Settings& other : settings->others)
    for (const Problem& warning : other.warnings.sorted()) {
      const auto line = [](const Problem& problem) { return problem.to_text(Language::english); };
      if (!std::ranges::contains(all.sorted(), line(warning), line)) all.add(warning);
    }
  return all;
}

Job job_for(const std::vector<std::string>& paths) {
  const auto is_for_replay = [](const std::string& path) {
    return !is_for_review(path) && (is_folder(path) || may_have_logs(path));
  };
  const bool has_settings = paths.empty() || std::ranges::any_of(paths, is_for_review);
  return has_settings && std::ranges::none_of(paths, is_for_replay) ? Job::review : Job::replay;
}

bool is_cluster_path(const std::string& path) try {
  return is_for_review(path) ||
         std::ranges::any_of(is_folder(path) ? first_files_below(path) : std::vector{path}, may_have_logs);
} catch (const BadInput&) {
  return false;
}

Input read_input(Job job, const std::vector<std::string>& paths, config::SettingsRequest reader) {
  INVARIANT(job != Job::compare, "the job has files");
  if (job == Job::review && reader.names.is_command_line())
    return {job, reviewed_settings(paths, std::move(reader))};
  if (job == Job::review) return {job, dropped_settings(paths, std::move(reader))};
  Input input{job, {}, logs::find_log_files(paths)};
  if (reader.paths.empty()) reader.paths = input.logs.settings;
  else input.logs.settings = reader.paths;
  for (std::string& path : reader.paths) path = example_path(path);
  if (!reader.paths.empty()) input.settings = config::read_settings(reader);
  return input;
}

}  // namespace netsplit::inquiry
