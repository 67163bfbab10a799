#include "sim/cli/scenario_files.hpp"

#include <algorithm>
#include <filesystem>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kCheckNoScenarios{"this directory has no scenario (*.json)",
                                 "este directorio no tiene ningún escenario (*.json)"};

namespace fs = std::filesystem;

bool is_json_name(const fs::path& path) { return lower_case(path.extension().string()) == ".json"; }

/// Whether a file that reads as JSON may be meant as a scenario; one that does not read may be one too.
/// Reports have a length as well, and a fingerprint.
bool may_be_scenario(const std::string& path) {
  Problems problems;
  const auto json = read_json_file(path, problems);
  if (!json || problems.has_errors()) return true;
  const bool has_parts = json->find("nodes") != nullptr || json->find("length") != nullptr;
  return has_parts && json->find("fingerprint") == nullptr;
}

/// Every scenario below a directory.
std::vector<std::string> scenarios_below(const std::string& directory) {
  std::vector<std::string> found;
  std::error_code none;
  for (const auto& entry :
       fs::recursive_directory_iterator(directory, fs::directory_options::skip_permission_denied)) {
    if (!is_json_name(entry.path()) || !entry.is_regular_file(none)) continue;
    const std::string path = entry.path().lexically_normal().generic_string();
    if (may_be_scenario(path)) found.push_back(path);
  }
  std::sort(found.begin(), found.end());
  if (found.empty()) throw BadInput(directory, say(kCheckNoScenarios));
  return found;
}

}  // namespace

std::vector<std::string> scenario_files(const std::vector<std::string>& words) {
  std::vector<std::string> files;
  for (const std::string& typed : words) {
    const std::string word = scenario_path(typed);
    std::error_code none;
    if (!fs::is_directory(word, none)) {
      files.push_back(word);
      continue;
    }
    const std::vector<std::string> found = scenarios_below(word);
    files.insert(files.end(), found.begin(), found.end());
  }
  return files;
}

std::vector<std::string> short_names(const std::vector<std::string>& files) {
  namespace fs = std::filesystem;
  fs::path shared = fs::path(files.front()).parent_path();
  for (const std::string& file : files)
    while (!shared.empty() && file.rfind(shared.string() + "/", 0) != 0)
      shared = shared == shared.parent_path() ? fs::path() : shared.parent_path();
  const std::size_t skipped = shared.empty() ? 0 : shared.string().size() + 1;
  std::vector<std::string> names;
  for (const std::string& file : files) {
    std::string name = file.substr(skipped);
    if (name.ends_with(".json")) name.resize(name.size() - 5);
    names.push_back(printable(name));
  }
  return names;
}

std::string replaced_settings(const std::string& path, const std::string& variant,
                              const std::vector<std::string>& sets) {
  std::error_code error;
  if (variant.empty() || sets.empty() || !std::filesystem::is_regular_file(path, error)) return {};
  Problems problems;
  const std::optional<Json> tree = read_json_file(path, problems);
  const Json* own = tree ? &*tree : nullptr;
  for (const std::string& key : {std::string("variants"), variant, std::string("set")})
    own = own != nullptr && own->is_object() ? own->find(key) : nullptr;
  if (own == nullptr || !own->is_object()) return {};
  std::string text;
  for (const JsonMember& setting : own->members()) {
    const auto replaces = [&](const std::string& set) { return set.starts_with(setting.key + "="); };
    if (std::none_of(sets.begin(), sets.end(), replaces)) continue;
    text += (text.empty() ? "" : ", ") + setting.key + "=" +
            (setting.value.is_string() ? setting.value.text() : to_json_text(setting.value));
  }
  return text;
}

}  // namespace netsplit::cli
