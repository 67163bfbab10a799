#include "gui/web/sites/course_site.hpp"

#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/sites/course_data.hpp"
#include "sim/base/ascii.hpp"
#include "sim/base/escape.hpp"
#include "sim/course/quiz.hpp"

namespace netsplit::gui {
namespace {

/// Far below the limit of file systems, 255 bytes.
constexpr std::size_t kLongestPageName = 80;

/// Gives each distinct run a page.
class RunPages {
 public:
  struct Entry {
    std::string file;
    course::Run run;
    std::vector<PageRole> roles;
  };

  /// Returns the address of the role. Only the first role of a page needs no query.
  std::string add(const course::Run& run, const course::Lesson& lesson, const PageRole& role) {
    std::error_code none;
    const Key key{std::filesystem::weakly_canonical(run.path, none).string(), run.overrides.variant,
                  run.overrides.sets, run.overrides.seed};
    const auto [place, is_new] = places_.emplace(key, entries_.size());
    if (is_new) entries_.push_back({file_for(lesson, role), run, {}});
    Entry& entry = entries_[place->second];
    entry.roles.push_back(role);
    return is_new ? entry.file : fmt::format("{}?as={}", entry.file, role_name(entry.roles.back()));
  }

  const std::vector<Entry>& entries() const { return entries_; }

 private:
  using Key = std::tuple<std::string, std::string, std::vector<std::string>, std::optional<std::uint64_t>>;

  /// In lower case, because some file systems ignore case.
  std::string file_for(const course::Lesson& lesson, const PageRole& role) {
    std::string stem;
    for (const char c : lower_case(lesson.name.substr(0, kLongestPageName))) {
      if ((c >= 'a' && c <= 'z') || is_digit(c)) stem += c;
      else if (!stem.empty() && stem.back() != '-') stem += '-';
    }
    if (stem.empty()) stem = "lesson";
    if (role.try_number > 0) stem += fmt::format("-try-{}", role.try_number);
    if (role.run > 0) stem += fmt::format("-run-{}", role.run + 1);
    std::string file = stem + ".html";
    for (int n = 2; !files_.insert(file).second; ++n) file = fmt::format("{}-{}.html", stem, n);
    return file;
  }

  std::map<Key, std::size_t> places_;
  std::vector<Entry> entries_;
  std::set<std::string> files_{"index.html"};
};

/// Adds the lesson's errors and warnings to `problems`. The result is complete only without errors.
LessonParts examine_lesson(const course::Lesson& lesson, Problems& problems) {
  LessonParts parts;
  const auto attempt = [&](const course::Run& run, const auto& work) {
    // A missing scenario is reported once for the lesson.
    if (&run != &lesson.runs.front().run && run.path.empty() &&
        run.scenario == lesson.runs.front().run.scenario)
      return;
    try {
      work();
    } catch (const BadInput& error) {
      problems.add(error.problems());
    }
  };
  for (const course::LessonRun& part : lesson.runs)
    attempt(part.run, [&] {
      const course::Quiz quiz = course::quiz_of(course::prepare(part.run));
      for (const Problem& problem : course::unanswerable(quiz, part.run)) problems.add(problem);
      parts.questions.push_back(questions_of(quiz));
    });
  for (const course::Try& other : lesson.tries)
    attempt(other.run, [&] {
      const auto blueprint = course::prepare(other.run);
      if (!course::has_questions(blueprint->scenario)) return;
      for (Problem& problem : course::unanswerable(course::quiz_of(blueprint), other.run)) {
        problem.severity = Severity::warning;
        problems.add(std::move(problem));
      }
    });
  if (lesson.exercise)
    attempt(lesson.exercise->run, [&] { parts.exercise = exercise_data(*lesson.exercise); });
  return parts;
}

}  // namespace

std::optional<Syllabus> make_syllabus(const course::Course& course, Language language,
                                      const std::function<bool(const course::Lesson&)>& goes_on) {
  Problems problems;
  std::vector<LessonParts> parts;
  for (const course::Lesson& lesson : course.lessons) {
    if (goes_on && !goes_on(lesson)) return {};
    parts.push_back(examine_lesson(lesson, problems));
  }
  if (problems.has_errors()) throw BadInput(std::move(problems));

  // Lessons come first, so that a shared page has the name of a lesson.
  RunPages pages;
  for (const course::Lesson& lesson : course.lessons)
    for (std::size_t i = 0; i < lesson.runs.size(); ++i)
      parts[lesson.number - 1].runs.push_back(
          pages.add(lesson.runs[i].run, lesson, {.lesson = lesson.number - 1, .run = i}));
  for (const course::Lesson& lesson : course.lessons)
    for (std::size_t i = 0; i < lesson.tries.size(); ++i)
      parts[lesson.number - 1].tries.push_back(
          pages.add(lesson.tries[i].run, lesson, {lesson.number - 1, i + 1}));

  Syllabus syllabus;
  syllabus.warnings = std::move(problems);
  for (const RunPages::Entry& entry : pages.entries())
    syllabus.pages.push_back({entry.file, entry.run, run_page_data(course, parts, entry.roles)});
  syllabus.start_page = fill_page(syllabus_markup(), {{"lang", language == Language::spanish ? "es" : "en"},
                                                      {"title", html_escaped(course.title.in(language))},
                                                      {"style", std::string(kSyllabusStyleFile)},
                                                      {"script", std::string(kSyllabusScriptFile)},
                                                      {"data", start_page_data(course, parts)}});
  return syllabus;
}

std::vector<std::pair<std::string_view, std::string_view>> syllabus_files() {
  static const std::string of_lessons = with_paints(run_page_style()),
                           of_syllabus = with_paints(syllabus_style());
  return {{kStyleFile, of_lessons},
          {kScriptFile, run_page_script()},
          {kSyllabusStyleFile, of_syllabus},
          {kSyllabusScriptFile, syllabus_script()}};
}

}  // namespace netsplit::gui
