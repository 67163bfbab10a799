#include "gui/model/catalogue/autosave.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <filesystem>
#include <system_error>

#include "sim/base/random.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

namespace fs = std::filesystem;

/// Another one for each file, and for each copy of it that was left.
std::string copy_name(const std::string& folder, const std::string& path, int number) {
  std::error_code none;
  const std::string whole = path == kUntitled ? path : fs::absolute(path, none).lexically_normal().string();
  const std::string stem = path == "-" ? "stdin" : fs::path(path).stem().string();
  return fmt::format("{}/{}-{:08x}-{}.json", folder, stem, hash_name(whole) & 0xffffffffU, number);
}

}  // namespace

void Rescue::keep(const Draft& draft) {
  if (!draft.has_tree()) return drop();
  const Json* const name = draft.tree().find("name");
  const Json scenario = name != nullptr ? *name : Json();
  if (!draft.is_edited()) {
    saved_name_ = scenario;
    return drop();
  }
  // Another recipe has another name, and no longer belongs to the file.
  const std::string owner =
      saved_name_.is_null() || scenario == saved_name_ ? draft.path() : std::string(kUntitled);
  std::error_code none;
  fs::create_directories(folder_, none);
  int number = 1;
  std::string path = copy_name(folder_, owner, number);
  while (path != copy_ && fs::exists(path, none)) path = copy_name(folder_, owner, ++number);
  try {
    write_file(path, draft.text_for(path));
  } catch (const OutputError&) {
    return;
  }
  if (path != copy_) drop();
  copy_ = path;
}

std::string Rescue::left_of(const std::string& path) const {
  std::error_code none;
  std::string left;
  // A copy that was restored leaves a gap in the numbers.
  constexpr int kMostCopies = 50;
  for (int number = 1; number <= kMostCopies; ++number)
    if (std::string copy = copy_name(folder_, path, number); copy != copy_ && fs::exists(copy, none))
      left = std::move(copy);
  return left;
}

void Rescue::drop() {
  std::error_code none;
  if (!copy_.empty()) fs::remove(copy_, none);
  copy_.clear();
}

std::string rescue_folder() {
  const char* const state = std::getenv("XDG_STATE_HOME");
  if (state != nullptr && *state == '/') return std::string(state) + "/netsplit";
  const char* const home = std::getenv("HOME");
  if (home != nullptr && *home == '/') return std::string(home) + "/.local/state/netsplit";
  std::error_code none;
  return fs::temp_directory_path(none).string();
}

}  // namespace netsplit::gui
