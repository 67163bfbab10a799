#include "sim/grading/lab_submissions.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <tuple>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/course/stored_files.hpp"
#include "sim/grading/submission_paths.hpp"
#include "sim/grading/submissions.hpp"

namespace netsplit::grading {
namespace {

namespace fs = std::filesystem;

constexpr Text kNoSubmissions{"there is no file here", "aquí no hay ningún archivo"};
constexpr Text kNoSubmissionsHint{"name a folder with one file or one folder for each student",
                                  "indique una carpeta con un archivo o una carpeta por estudiante"};
constexpr Text kManySubmissions{"there are more than {} submissions here", "aquí hay más de {} entregas"};
constexpr Text kOnlyEmpty{"not marked: {} is empty", "sin calificar: {} está vacío"};
constexpr Text kOtherLanguage{
    "not marked: the submission has only {0}. A program is a text file with one of these endings: {1}",
    "sin calificar: la entrega solo contiene {0}. Un programa es un archivo de texto con una de estas extensiones: {1}"};
constexpr Text kClosedArchive{
    "not marked: {} is damaged, too large, or no ZIP file. Unpack it by hand",
    "sin calificar: {} está dañado, es demasiado grande o no es un ZIP. Descomprímalo a mano"};
constexpr Text kNoFiles{"not marked: the submission has no files",
                        "sin calificar: la entrega no contiene archivos"};
constexpr Text kOnlySubmission{
    "this is the only submission. If it is the folder of the whole class, give grade that folder",
    "esta es la única entrega. Si es la carpeta de toda la clase, pase a grade esa carpeta"};
constexpr Text kHugeSubmission{"not marked: a program may have at most {} files and {} MB",
                               "sin calificar: un programa puede tener como máximo {} archivos y {} MB"};
constexpr Text kTwinName{
    "this row is {}, and {} has the same name. Both are marked. Decide which one counts",
    "esta fila es {}, y {} tiene el mismo nombre. Se califican las dos entregas. Decida cuál cuenta"};

constexpr std::size_t kMostProgramFiles = 200, kMostProgramMegabytes = 2, kListedFiles = 3;
constexpr std::size_t kMostProgramBytes = kMostProgramMegabytes * 1'000'000;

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
  std::optional<ReadError> error;
};

FoundFile found_file(const course::StoredFile& stored) {
  std::string path = stored.inner_path;
  // Some ZIP programs of Windows write their own separator.
  std::ranges::replace(path, '\\', '/');
  FoundFile file;
  for (const fs::path& part : fs::path(path).relative_path())
    if (part != "." && part != ".." && !part.empty()) file.parts.push_back(part.string());
  if (stored.error) file.error = stored.error;
  else file.text = stored.text;
  return file;
}

/// The ZIP file of a folder has that folder at its top, and has its name.
void unwrap(std::vector<FoundFile>& files, const fs::path& zip) {
  if (std::ranges::all_of(files, [&](const FoundFile& file) {
        return file.parts.size() > 1 && file.parts.front() == zip.stem();
      }))
    for (FoundFile& file : files) file.parts.erase(file.parts.begin());
}

bool is_archive(const std::string& name) {
  constexpr std::string_view kExtensions[] = {".zip", ".rar", ".7z", ".tar", ".gz", ".tgz", ".xz"};
  return std::ranges::contains(kExtensions, lower_case(fs::path(name).extension().string()));
}

/// Windows leaves these in folders.
bool is_system_file(const std::string& name) { return name == "Thumbs.db" || name == "desktop.ini"; }

bool is_blank(const SourceFile& file) { return file.text.find_first_not_of(" \t\r\n") == std::string::npos; }

/// A copy of netsplit's module, for the student's editor, would hide the module of this version.
bool is_module_copy(const fs::path& path) {
  std::error_code none;
  return fs::is_regular_file(fs::path(programs::programs_folder()) / "modules" / path.filename(), none);
}

UserText lack_of_program(const std::vector<std::string>& names, const std::vector<SourceFile>& texts) {
  if (const auto empty = std::ranges::find_if(texts, is_program); empty != texts.end())
    return say(kOnlyEmpty, shown(empty->path, 80));
  if (const auto archive = std::ranges::find_if(names, is_archive); archive != names.end())
    return say(kClosedArchive, shown(*archive, 80));
  if (names.empty()) return say(kNoFiles);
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
        programs::language_of(extension) != nullptr) {
      path.replace_extension(extension);
      if (file.error && file.error->kind == ReadError::Kind::not_text && !is_module_copy(path)) {
        submission.defect = unread_file_remark(names.back(), *file.error);
        return;
      }
    }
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

/// The folders at the top of `place` in which none of the files lies.
std::set<std::string> folders_without_files(const std::string& place, const std::vector<std::string>& outputs,
                                            const std::vector<FoundFile>& files) {
  std::set<std::string> folders;
  std::error_code none;
  for (const auto& entry : fs::directory_iterator(place, none))
    if (entry.is_directory(none) && !is_tool_folder(entry.path().filename()) &&
        std::ranges::none_of(outputs, [&](const std::string& output) {
          return is_inside(fs::path(output) / "file", entry.path());
        }))
      folders.insert(entry.path().filename());
  for (const FoundFile& file : files) folders.erase(file.parts.front());
  return folders;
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
    first.remarks.push_back(say(kTwinName, shown(first.place, 80), shown(second.place, 80)));
    second.remarks.push_back(say(kTwinName, shown(second.place, 80), shown(first.place, 80)));
  }
}

}  // namespace

std::vector<LabSubmission> find_lab_submissions(const std::string& place,
                                                const std::vector<std::string>& outputs) {
  std::vector<FoundFile> files;
  std::vector<std::string> inner = outputs;
  std::erase_if(inner, [&](const std::string& output) { return !is_inside(output, place); });
  course::visit_files(place, {true, is_tool_folder}, [&](const course::StoredFile& stored) {
    if (std::ranges::any_of(inner, [&](const std::string& output) { return is_inside(stored.path, output); }))
      return;
    if (FoundFile file = found_file(stored); !file.parts.empty() && !is_system_file(file.parts.back()))
      files.push_back(std::move(file));
  });
  std::map<std::string, std::pair<LabSubmission, std::vector<FoundFile>>> by_place;
  const auto files_of = [&](const OwnedPath& path) -> std::vector<FoundFile>& {
    return by_place.try_emplace(path.place, LabSubmission{path.owner, path.place}, std::vector<FoundFile>{})
        .first->second.second;
  };
  if (!fs::is_directory(place)) unwrap(files, place);
  for (FoundFile& file : files) {
    const OwnedPath path = owned_path(file.parts);
    files_of(path).push_back({path.parts, std::move(file.text), std::move(file.error)});
  }
  for (const std::string& folder : folders_without_files(place, outputs, files))
    files_of(owned_path({folder, "file"}));
  if (by_place.empty()) throw BadInput(printable(place), say(kNoSubmissions), say(kNoSubmissionsHint));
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
  if (all.size() == 1 && all[0].files.size() > 1) all[0].remarks.push_back(say(kOnlySubmission));
  return all;
}

}  // namespace netsplit::grading
