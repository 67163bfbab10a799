// Finds the course that the words of a command name.

#include <fmt/ranges.h>

#include <filesystem>

#include "sim/base/say.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kCourseUnknown{"there is no course {}", "no existe el curso {}"};
constexpr Text kFolderWithoutCourse{"the folder {} has no course.json with lessons",
                                    "la carpeta {} no tiene un course.json con lecciones"};
constexpr Text kFolderWithoutCourseHint{"check the name of the file: some editors add .txt",
                                        "compruebe el nombre del archivo: algunos editores añaden .txt"};
constexpr Text kCourseUnknownHint{"name a folder with a course.json, or a shipped course: {}",
                                  "indique una carpeta con un course.json, o un curso incluido: {}"};

}  // namespace

void refuse_folder(const std::string& word) {
  if (std::error_code none; std::filesystem::is_directory(word, none))
    throw BadInput("course", say(kFolderWithoutCourse, shown(word, 100)), say(kFolderWithoutCourseHint));
}

std::string course_file_of(const std::vector<std::string>& words) {
  if (std::string named = words.empty() ? std::string() : course::find_course(words[0]); !named.empty())
    return named;
  std::error_code none;
  // The reader reports what a file lacks.
  if (!words.empty() && std::filesystem::is_regular_file(words[0], none)) return words[0];
  const bool may_be_lesson =
      words.empty() || (words.size() == 1 && words[0].find_first_of("/.") == std::string::npos);
  if (std::string usual = may_be_lesson ? course::default_course() : std::string(); !usual.empty())
    return usual;
  if (!words.empty()) refuse_folder(words[0]);
  throw BadInput("course", say(kCourseUnknown, shown(words.empty() ? "course.json" : words[0], 100)),
                 say(kCourseUnknownHint, fmt::format("{}", fmt::join(course::shipped_courses(), ", "))));
}

namespace {

course::Course read_named_course(const std::string& word, const Terminal& terminal, Problems& problems) {
  // With a second word, the first one cannot be a lesson.
  auto course = course::read_course(course_file_of({word, ""}), problems);
  if (!course) throw BadInput(std::move(problems));
  course::use_programs(*course, terminal.programs);
  return std::move(*course);
}

}  // namespace

course::Course course_called(const std::string& word, const Terminal& terminal) {
  Problems warnings;
  return read_named_course(word, terminal, warnings);
}

course::Course faultless_course_called(const std::string& word, const Terminal& terminal) {
  Problems problems;
  course::Course course = read_named_course(word, terminal, problems);
  if (problems.refuse_mistakes()) throw BadInput(std::move(problems));
  return course;
}

}  // namespace netsplit::cli
