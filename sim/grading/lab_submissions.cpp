#include "sim/grading/lab_submissions.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <tuple>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/course/stored_files.hpp"

namespace netsplit::grading {
namespace {

namespace fs = std::filesystem;

constexpr Text kNoSubmissions{"there is no file here", "aquí no hay ningún archivo"};
constexpr Text kNoSubmissionsHint{"name a folder with one file or one folder for each student",
                                  "indique una carpeta con un archivo o una carpeta por estudiante"};
constexpr Text kManySubmissions{"there are more than {} submissions here", "aquí hay más de {} entregas"};
constexpr Text kOnlyEmpty{"not marked: {} is empty", "sin calificar: {} está vacío"};
constexpr Text kOtherLanguage{"not marked: no text file ends in {1}. The submission has {0}",
                              "sin calificar: ningún archivo de texto termina en {1}. La entrega tiene {0}"};
constexpr Text kHugeSubmission{"not marked: a program may have at most {} files and {} MB",
                               "sin calificar: un programa puede tener como máximo {} archivos y {} MB"};
constexpr Text kTwinName{"{} has the same name. Both are marked. Decide which one counts",
                         "{} tiene el mismo nombre. Se califican las dos entregas. Decida cuál cuenta"};

constexpr std::size_t kMostProgramFiles = 200, kMostProgramMegabytes = 2, kListedFiles = 3;
constexpr std::size_t kMostProgramBytes = kMostProgramMegabytes * 1'000'000;
/// Moodle puts it between the student and the kind of submission.
constexpr std::string_view kMoodleMark = "_assignsubmission_";

/// Version control, editors, interpreters and macOS make these folders.
bool is_tool_folder(const std::string& name) {
  return (name.starts_with('.') && name != "." && name != "..") || name == "__pycache__" ||
         name == "__MACOSX" || name == "site-packages" || name == "_build";
}

/// False for the folder itself.
bool is_inside(const fs::path& path, const fs::path& folder) {
  std::error_code none;
  const fs::path way = fs::relative(path, folder, none);
  return !way.empty() && *way.begin() != ".." && way != ".";
}

struct FoundFile {
  /// The parts of its path. None is "..".
  std::vector<std::string> parts;
  /// Nothing for a binary or a very large file.
  std::optional<std::string> text;
};

FoundFile found_file(const course::StoredFile& stored) {
  std::string path = stored.inner_path;
  // Some ZIP programs of Windows write their own separator.
  std::ranges::replace(path, '\\', '/');
  FoundFile file;
  for (const fs::path& part : fs::path(path).relative_path())
    if (part != "." && part != ".." && !part.empty()) file.parts.push_back(part.string());
  if (stored.text && stored.text->find('\0') == std::string::npos) file.text = stored.text;
  return file;
}

/// A ZIP file of the class's folder has that folder at its top.
void unwrap(std::vector<FoundFile>& files) {
  const std::string top = files.front().parts.front();
  if (top.find(kMoodleMark) == std::string::npos && std::ranges::all_of(files, [&](const FoundFile& file) {
        return file.parts.size() > 1 && file.parts.front() == top;
      }))
    for (FoundFile& file : files) file.parts.erase(file.parts.begin());
}

/// Removes the part of the path that names the owner, and returns the owner's empty submission.
LabSubmission take_owner(std::vector<std::string>& parts) {
  const auto moodle = std::ranges::find_if(
      parts, [](const std::string& part) { return part.find(kMoodleMark) != std::string::npos; });
  if (moodle == parts.end()) {
    const fs::path top = parts.front();
    const bool has_extension = parts.size() == 1 || lower_case(top.extension().string()) == ".zip";
    if (parts.size() > 1) parts.erase(parts.begin());
    return {{has_extension ? top.stem().string() : top.string()}, top.string()};
  }
  parts.erase(parts.begin(), moodle);
  const std::string top = parts.front(), owner = top.substr(0, top.find(kMoodleMark));
  // Without "Download submissions in folders", the name of the file follows the kind.
  const std::size_t kind_end = top.find('_', owner.size() + kMoodleMark.size());
  parts.front() = kind_end == std::string::npos ? "" : top.substr(kind_end + 1);
  if (parts.front().empty() || parts.front() == "..") parts.erase(parts.begin());
  if (parts.empty()) parts.push_back(top);
  return {course::submitter_of(top).value_or(Person{owner}), owner};
}

bool is_program(const SourceFile& file) {
  return language_of(fs::path(file.path).extension().string()) != nullptr;
}
bool is_blank(const SourceFile& file) { return file.text.find_first_not_of(" \t\r\n") == std::string::npos; }

/// A copy of netsplit's module, for the student's editor, would hide the module of this version.
bool is_module_copy(const fs::path& path) {
  std::error_code none;
  return fs::is_regular_file(fs::path(programs::programs_folder()) / "modules" / path.filename(), none);
}

UserText lack_of_program(const std::vector<std::string>& names, const std::vector<SourceFile>& texts) {
  if (const auto empty = std::ranges::find_if(texts, is_program); empty != texts.end())
    return say(kOnlyEmpty, shown(empty->path, 80));
  std::vector<std::string> listed, extensions;
  for (const std::string& name : names)
    if (listed.size() <= kListedFiles) listed.push_back(listed.size() < kListedFiles ? shown(name, 80) : "…");
  for (const programs::ProgramLanguage& language : programs::kProgramLanguages)
    extensions.emplace_back(language.extension);
  return say(kOtherLanguage, fmt::to_string(fmt::join(listed, ", ")),
             fmt::to_string(fmt::join(extensions, ", ")));
}

/// Takes the programs, and then other text files as long as they fit.
void add_files(const std::vector<FoundFile>& found, LabSubmission& submission) {
  std::vector<std::string> names;
  std::vector<SourceFile> texts;
  for (const FoundFile& file : found) {
    fs::path path = names.emplace_back(fmt::to_string(fmt::join(file.parts, "/")));
    if (const std::string extension = lower_case(path.extension().string());
        language_of(extension) != nullptr)
      path.replace_extension(extension);
    if (file.text && !is_module_copy(path)) texts.push_back({path.string(), *file.text});
  }
  std::ranges::sort(names);
  std::ranges::sort(texts, {}, [](const SourceFile& file) {
    return std::tuple(!is_program(file), is_program(file) ? 0 : file.text.size(),
                      std::string_view(file.path));
  });
  if (std::ranges::none_of(texts,
                           [](const SourceFile& file) { return is_program(file) && !is_blank(file); })) {
    submission.defect = lack_of_program(names, texts);
    return;
  }
  std::size_t bytes = 0;
  for (SourceFile& file : texts) {
    bytes += file.text.size();
    if (bytes <= kMostProgramBytes && submission.files.size() < kMostProgramFiles) {
      submission.files.push_back(std::move(file));
    } else if (is_program(file)) {
      submission.files.clear();
      submission.defect = say(kHugeSubmission, kMostProgramFiles, kMostProgramMegabytes);
      return;
    }
  }
}

/// The plain name, without the " (1)" that a browser adds to a second download.
std::string name_of_original(const Person& person) {
  const std::string& name = person.name;
  const std::size_t open = name.rfind('(');
  const bool is_copy = open != std::string::npos && open > 0 && name.ends_with(')') &&
                       name.find_first_not_of("0123456789", open + 1) == name.size() - 1;
  return course::plain_name(is_copy ? name.substr(0, open) : name);
}

/// Requires that equal names are neighbours.
void note_twins(std::vector<LabSubmission>& all) {
  for (std::size_t i = 1; i < all.size(); ++i) {
    LabSubmission &first = all[i - 1], &second = all[i];
    if (name_of_original(first.person) != name_of_original(second.person) ||
        course::have_other_numbers(first.person, second.person))
      continue;
    first.has_twin = second.has_twin = true;
    first.remarks.push_back(say(kTwinName, shown(second.place, 80)));
    second.remarks.push_back(say(kTwinName, shown(first.place, 80)));
  }
}

}  // namespace

std::vector<LabSubmission> find_lab_submissions(const std::string& place, const std::string& output) {
  std::vector<FoundFile> files;
  const bool has_output = is_inside(output, place);
  course::visit_files(place, {true, is_tool_folder}, [&](const course::StoredFile& stored) {
    if (has_output && is_inside(stored.path, output)) return;
    if (FoundFile file = found_file(stored); !file.parts.empty()) files.push_back(std::move(file));
  });
  if (files.empty()) throw BadInput(printable(place), say(kNoSubmissions), say(kNoSubmissionsHint));
  if (!fs::is_directory(place)) unwrap(files);
  std::map<std::string, std::pair<LabSubmission, std::vector<FoundFile>>> by_place;
  for (FoundFile& file : files) {
    const LabSubmission owner = take_owner(file.parts);
    by_place.try_emplace(owner.place, owner, std::vector<FoundFile>{})
        .first->second.second.push_back(std::move(file));
  }
  if (by_place.size() > kMostStudents) throw BadInput(printable(place), say(kManySubmissions, kMostStudents));
  std::vector<LabSubmission> all;
  all.reserve(by_place.size());
  for (auto& [name, one] : by_place) {
    add_files(one.second, one.first);
    all.push_back(std::move(one.first));
  }
  std::ranges::sort(all, {}, [](const LabSubmission& one) {
    return std::tuple(name_of_original(one.person), one.person.name.size(), one.place);
  });
  note_twins(all);
  return all;
}

}  // namespace netsplit::grading
