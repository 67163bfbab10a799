#include "sim/grading/submission_paths.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>

#include "sim/base/ascii.hpp"

namespace netsplit::grading {
namespace {

/// A platform's prefix of a file or a folder.
struct PlatformName {
  course::Person owner;
  std::string place;
  /// The student's own name of the file. May be empty.
  std::string own;
};

/// The text after the next underscore. Empty if there is none.
std::string after_underscore(const std::string& name, std::size_t from) {
  const std::size_t underscore = name.find('_', from);
  return underscore == std::string::npos ? "" : name.substr(underscore + 1);
}

/// "Ana Ruiz_417_assignsubmission_file", and then "_main.py" unless the download has folders.
std::optional<PlatformName> moodle_name(const std::string& name) {
  constexpr std::string_view kMark = "_assignsubmission_";
  const std::size_t mark = name.find(kMark);
  if (mark == std::string::npos) return {};
  const std::string place = name.substr(0, mark);
  return PlatformName{course::submitter_of(name).value_or(course::Person{place}), place,
                      after_underscore(name, mark + kMark.size())};
}

/// Canvas adds "-1" to the name of a file that is handed in again. No module can have such a name.
std::string without_version(const std::filesystem::path& file) {
  const std::string stem = file.stem().string();
  const std::size_t hyphen = stem.find_last_not_of("0123456789");
  const bool has_version =
      hyphen != std::string::npos && hyphen > 0 && hyphen + 1 < stem.size() && stem[hyphen] == '-';
  return has_version ? stem.substr(0, hyphen) + file.extension().string() : file.string();
}

/// "ruizana_340934_208490284_main.py", with the numbers of the user and of the file. "LATE_" may precede
/// them.
std::optional<PlatformName> canvas_name(const std::string& name) {
  constexpr std::size_t kShortestFileNumber = 4;
  const auto take = [](std::string& rest) {
    std::string word = rest.substr(0, rest.find('_'));
    rest = after_underscore(rest, 0);
    return word;
  };
  std::string rest = name;
  const std::string student = take(rest);
  if (lower_case(rest).starts_with("late_")) take(rest);
  const std::string user = take(rest), file = take(rest);
  if (user.empty() || file.size() < kShortestFileNumber || rest.empty() ||
      !std::ranges::all_of(user + file, is_digit))
    return {};
  return PlatformName{{student + " " + user}, student + "_" + user, without_version(rest)};
}

/// "Lab 1_aruiz_attempt_2027-01-03-10-00-00", and then "_main.py", or ".txt" for the platform's own note.
std::optional<PlatformName> blackboard_name(const std::string& name) {
  constexpr std::string_view kMark = "_attempt_";
  constexpr std::size_t kTimeLength = 19;
  const std::size_t mark = name.find(kMark), student = name.substr(0, mark).rfind('_');
  if (mark == std::string::npos || student == std::string::npos) return {};
  const std::size_t end = mark + kMark.size() + kTimeLength;
  if (std::min(name.find_first_not_of("0123456789-", mark + kMark.size()), name.size()) != end) return {};
  return PlatformName{
      {name.substr(student + 1, mark - student - 1)}, name.substr(0, end), after_underscore(name, end)};
}

}  // namespace

OwnedPath owned_path(std::vector<std::string> parts) {
  for (auto part = parts.begin(); part != parts.end(); ++part) {
    std::optional<PlatformName> name = moodle_name(*part);
    // A student's own files could have the other two forms.
    if (!name && part == parts.begin()) name = canvas_name(*part);
    if (!name && part == parts.begin()) name = blackboard_name(*part);
    if (!name) continue;
    std::vector<std::string> inner(part + 1, parts.end());
    if (name->own.find_first_not_of('.') != std::string::npos) inner.insert(inner.begin(), name->own);
    if (inner.empty()) inner.push_back(*part);
    return {name->owner, name->place, inner};
  }
  const std::filesystem::path top = parts.front();
  const bool has_extension = parts.size() == 1 || lower_case(top.extension().string()) == ".zip";
  if (parts.size() > 1) parts.erase(parts.begin());
  return {{has_extension ? top.stem().string() : top.string()}, top.string(), parts};
}

}  // namespace netsplit::grading
