#include "sim/grading/assign.hpp"

#include <map>
#include <set>

#include "sim/base/random.hpp"
#include "sim/base/say.hpp"
#include "sim/course/handout.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kNoSolvableVersion{
    "none of {} random versions of the exercise has a solution; correct \"vary\"",
    "ninguna de {} versiones del ejercicio elegidas al azar tiene solución; corrija \"vary\""};
constexpr Text kOtherName{"participant {0} is {1} in the list, but {2} in the key",
                          "el participante {0} es {1} en la lista, pero {2} en la clave"};
constexpr Text kOtherNameHint{
    "if it is one person, correct the name in key.json; otherwise correct the number",
    "si es la misma persona, corrija el nombre en key.json; si no, corrija el número"};
constexpr int kMostVersions = 30, kMostDraws = 1000;

/// One student's exercise before its run.
struct Lot {
  std::size_t student = 0, lesson = 0;
  course::Choice options;
  /// The seed of the run, and that of further versions.
  std::uint64_t seed = 0;
};

course::Choice draw_options(const course::Exercise& exercise, Stream& stream) {
  course::Choice options;
  for (const course::Puzzle::Setting& setting : exercise.varied)
    options.push_back(stream.below(setting.options.size()));
  return options;
}

course::Choice draw_unused(const course::Exercise& exercise, Stream& stream, std::set<course::Choice>& used) {
  for (int draw = 0;; ++draw) {
    if (draw == kMostDraws) used.clear();
    if (course::Choice options = draw_options(exercise, stream); used.insert(options).second) return options;
  }
}

/// Returns Key::Version::least, or nothing if the exercise has no solution.
std::optional<std::size_t> least_solution(const course::Exercise& exercise) {
  const auto* const puzzle = std::get_if<course::Puzzle>(&exercise.kind);
  if (puzzle == nullptr) return 0;
  course::PuzzleJudge judge(exercise);
  std::multimap<std::size_t, course::Choice> by_size;
  for (const course::Choice& choice : course::choices_of(*puzzle))
    by_size.emplace(puzzle->smallest ? choice[*puzzle->smallest] : 0, choice);
  for (const auto& [size, choice] : by_size)
    if (judge.reaches_goal(choice)) return size;
  return {};
}

Json run_lot(Lot lot, const course::Lesson& lesson, const course::Exercise& pattern) {
  Stream stream(lot.seed);
  for (int tried = 0; tried < kMostVersions; ++tried, lot.options = draw_options(pattern, stream)) {
    course::Exercise exercise = course::version_of(pattern, lot.options);
    const auto least = least_solution(exercise);
    if (!least) continue;
    if (std::holds_alternative<course::Mystery>(exercise.kind)) exercise.run.overrides.seed = lot.seed;
    const course::Case mystery =
        std::holds_alternative<course::Mystery>(exercise.kind) ? course::case_of(exercise) : course::Case{};
    Json result{{"task", course::to_json(course::task_of(lesson, exercise, mystery))},
                {"set", exercise.run.overrides.sets},
                {"least", static_cast<std::int64_t>(*least)}};
    // Only the key gets the hidden seed of a program. A puzzle keeps its seed, because students repeat its
    // run.
    if (std::holds_alternative<course::Programming>(exercise.kind)) exercise.run.overrides.seed = lot.seed;
    if (const auto seed = exercise.run.overrides.seed) result.add("seed", *seed);
    return result;
  }
  course::refuse(pattern.run, say(kNoSolvableVersion, kMostVersions));
}

std::vector<Lot> draw_lots(const Key& key, const course::Course& course, std::size_t first,
                           const std::function<std::uint64_t()>& random) {
  // Every reader of JSON keeps 53 bits.
  const auto seed = [&] { return random() >> 12U; };
  std::vector<Lot> lots;
  for (std::size_t lesson = 0; lesson < key.lessons.size(); ++lesson) {
    const auto& exercise = lesson_of(key.lessons[lesson], course).exercise;
    if (!exercise || key.lessons[lesson].digest.empty()) continue;
    Stream stream(random());
    std::set<course::Choice> used;
    // The course shows the solution of its own version.
    used.emplace(exercise->varied.size());
    // All programs face the same seeds.
    const std::uint64_t common = first == 0 ? seed() : key.students.front().versions[lesson].seed.value_or(1);
    for (std::size_t student = first; student < key.students.size(); ++student)
      lots.push_back({student, lesson, draw_unused(*exercise, stream, used),
                      std::holds_alternative<course::Programming>(exercise->kind) ? common : seed()});
  }
  return lots;
}

}  // namespace

Key::Lesson assigned(const course::Lesson& lesson) {
  Key::Lesson result{
      .id = lesson.id, .digest = digest_of(lesson), .has_stages = !lab_file_of(lesson).empty()};
  for (const course::LessonRun& part : lesson.runs) {
    const auto blueprint = course::prepare(part.run);
    for (const Bookmark& stop : blueprint->scenario.bookmarks)
      if (stop.question) result.questions.push_back(stop.question->id.text());
  }
  return result;
}

std::vector<std::optional<std::size_t>> find_students(const Key& key, const std::vector<Person>& listed) {
  const course::Roster roster(key.people());
  std::vector<std::optional<std::size_t>> found;
  found.reserve(listed.size());
  for (const Person& one : listed)
    if (const auto known = found.emplace_back(roster.with_number(one.participant))) {
      const std::string& name = key.students[*known].person.name;
      // With anonymous submissions, the name is "Participant 417".
      const course::Roster listed({Person{name}});
      if (!listed.find(one, course::Likeness::rotated) && !name.ends_with(one.participant))
        throw BadInput("--students", say(kOtherName, one.participant, shown(one.name), shown(name)),
                       say(kOtherNameHint));
    }
  for (std::size_t i = 0; i < listed.size(); ++i)
    for (const std::size_t namesake : roster.with_name(listed[i], course::Likeness::strict))
      if (!found[i] && !std::ranges::contains(found, std::optional(namesake))) found[i] = namesake;
  return found;
}

std::vector<std::string> deal(Key& key, const course::Course& course, const std::vector<Person>& people,
                              const std::function<std::uint64_t()>& random, const Crew& crew) {
  const std::size_t first = key.students.size();
  std::vector<Json> sheets;
  for (const Person& person : people)
    key.students.push_back({person, random(), std::vector<Key::Version>(key.lessons.size())});
  const course::Roster roster(key.people());
  for (std::size_t i = first; i < key.students.size(); ++i) {
    course::Handout handout{course.name, key.name, key.students[i].person.name, key.students[i].code};
    if (roster.with_name({handout.student}, course::Likeness::strict).size() > 1)
      handout.student += fmt::format(" (#{})", i + 1);
    for (const Key::Lesson& lesson : key.lessons)
      if (!lesson.questions.empty()) handout.lessons.push_back(lesson.id);
    sheets.push_back(course::head_of(handout));
  }
  const std::vector<Lot> lots = draw_lots(key, course, first, random);
  const std::vector<Json> results = crew.map(lots.size(), [&](std::size_t i) {
    const course::Lesson& lesson = lesson_of(key.lessons[lots[i].lesson], course);
    return run_lot(lots[i], lesson, lesson.exercise.value());
  });
  for (std::size_t i = 0; i < lots.size(); ++i) {
    if (const Json* error = results[i].find("error"))
      throw BadInput(printable(course.file), unpacked(*error));
    Key::Version& version = key.students[lots[i].student].versions[lots[i].lesson];
    for (const Json& set : results[i].find("set")->items()) version.sets.push_back(set.text());
    if (const Json* seed = results[i].find("seed")) version.seed = seed->integer();
    version.least = static_cast<std::size_t>(results[i].find("least")->integer());
    sheets[lots[i].student - first]["tasks"].push(*results[i].find("task"));
  }
  std::vector<std::string> texts;
  texts.reserve(sheets.size());
  for (const Json& sheet : sheets) texts.push_back(to_json_text(sheet) + "\n");
  return texts;
}

std::size_t versions_in(const Key& key, std::size_t lesson) {
  std::set<std::vector<std::string>> versions;
  for (const Key::Student& student : key.students) versions.insert(student.versions[lesson].sets);
  return versions.size();
}

}  // namespace netsplit::grading
