#include "sim/cli/course/marks_folder.hpp"

#include <fmt/format.h>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kEditedMarks{"this table was edited after netsplit wrote it",
                            "esta tabla se editó después de que netsplit la escribiera"};
constexpr Text kEditedMarksHint{
    "rename it to keep your changes, or add --force to replace it",
    "cámbiele el nombre para conservar sus cambios, o añada --force para sustituirla"};
constexpr Text kOtherMarks{"this folder has the marks of {}", "esta carpeta tiene las calificaciones de {}"};
constexpr Text kOtherMarksHint{"name another folder with -o, or add --force to replace them",
                               "indique otra carpeta con -o, o añada --force para sustituirlas"};
/// `grade --student` writes a seed and feedback, but no page of marks.
constexpr const char* kLabNameFile = "lab.txt";

std::string seal_begin(const char* file) { return fmt::format("<!-- {}: ", file); }

/// The lab or the assignment whose marks are in the folder, escaped for HTML. Empty if there is none.
std::string subject_of_marks(const std::filesystem::path& folder) {
  if (const std::string page = (folder / "marks.html").string(); is_own_file(page, FileKind::marks_page)) {
    // <title>Marks: NAME</title>
    const std::string text = read_file(page).value_or("");
    const std::size_t colon = text.find(": ", text.find("<title>"));
    if (colon != std::string::npos) return text.substr(colon + 2, text.find("</title>") - colon - 2);
  }
  if (is_free_path((folder / "seed.txt").string())) return {};
  return html_escaped(trimmed(read_text_file((folder / kLabNameFile).string()).value_or("")));
}

}  // namespace

std::filesystem::path usual_marks_folder(const std::string& place, const std::string& lab) {
  std::filesystem::path first = std::filesystem::path(place).lexically_normal();
  if (!first.has_filename()) first = first.parent_path();
  if (first.filename() == "." || first.filename() == "..") {
    first /= "marks";
  } else {
    if (!std::filesystem::is_directory(first)) first.replace_extension();
    first += "-marks";
  }
  const std::filesystem::path further = first.string() + "-" + lab;
  const std::string subject = subject_of_marks(first), wanted = html_escaped(lab);
  if (subject == wanted) return first;
  return subject.empty() && subject_of_marks(further) != wanted ? first : further;
}

void check_marks_folder(const Arguments& arguments, const std::filesystem::path& folder,
                        const std::string& name) {
  const std::string subject = subject_of_marks(folder);
  if (!subject.empty() && subject != html_escaped(name) && !arguments.has(kForceFlag.name))
    throw BadInput(printable(folder.string()), say(kOtherMarks, shown(subject)), say(kOtherMarksHint));
  const auto path = [&](const char* file) { return (folder / file).string(); };
  if (arguments.has("--lab")) check_replaceable(arguments, "--output", path(kLabNameFile), !subject.empty());
  if (arguments.has("--student")) return;
  const bool has_page = is_own_file(path("marks.html"), FileKind::marks_page);
  check_replaceable(arguments, "--output", path("marks.html"), has_page);
  check_replaceable(arguments, "--output", path("marks.csv"),
                    is_own_file(path("marks.csv"), FileKind::marks_table));
  if (arguments.has("--moodle")) check_replaceable(arguments, "--output", path("moodle.csv"), has_page);
  const std::string page = read_file(path("marks.html")).value_or("");
  const auto check_seal = [&](const char* file) {
    if (page.contains(seal_begin(file)) && !is_free_path(path(file)) && !arguments.has(kForceFlag.name) &&
        !page.contains(seal_of(file, read_file(path(file)).value_or(""))))
      throw BadInput(printable(path(file)), say(kEditedMarks), say(kEditedMarksHint));
  };
  check_seal("marks.csv");
  if (arguments.has("--moodle")) check_seal("moodle.csv");
}

std::string seal_of(const char* file, std::string_view table) {
  return fmt::format("{}{:016x} -->\n", seal_begin(file), hash_name(table));
}

std::string stored_seal(const std::filesystem::path& folder, const char* file) {
  const std::string page = read_file((folder / "marks.html").string()).value_or("");
  const std::size_t begin = page.find(seal_begin(file));
  return begin == std::string::npos ? "" : page.substr(begin, page.find('\n', begin) - begin) + "\n";
}

void name_lab_of_folder(const std::filesystem::path& folder, const std::string& lab) {
  write_file((folder / kLabNameFile).string(), lab + "\n");
}

std::vector<std::string> marks_folders_in(const std::string& place) {
  std::vector<std::string> folders;
  std::error_code none;
  for (const auto& entry : std::filesystem::directory_iterator(place, none))
    if (!is_free_path((entry.path() / "seed.txt").string()) && !subject_of_marks(entry.path()).empty())
      folders.push_back(entry.path().string());
  return folders;
}

}  // namespace netsplit::cli
