#include "sim/grading/key.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/course/csv.hpp"
#include "sim/course/reader.hpp"
#include "sim/labs/lab.hpp"
#include "sim/run/version.hpp"
#include "sim/scenario/saved_text.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kNoKey{"this is not the whole key of an assignment",
                      "esto no es la clave completa de una tarea"};
constexpr Text kNoKeyHint{"name the file key.json that `netsplit assign` wrote",
                          "indique el archivo key.json que escribió `netsplit assign`"};
constexpr Text kLessonLost{"the course no longer has the lesson {} as it was assigned",
                           "el curso ya no tiene la lección {} tal como se asignó"};
constexpr Text kLessonLostHint{"restore the lesson and its exercise", "restaure la lección y su ejercicio"};
constexpr std::int64_t kKeyFormat = 1;

Key::Student read_student(course::FileReader& reader, const Spot& spot) {
  const KeyInfo keys[] = {{"name"}, {"participant"}, {"code"}, {"versions"}};
  const ObjectReader object(reader, spot, keys);
  Key::Student student{{reader.word_at(object, "name"), reader.word_at(object, "participant")},
                       read_fingerprint(reader.word_at(object, "code")).value_or(0)};
  reader.each(object, "versions", [&](const Spot& one) {
    const KeyInfo of_version[] = {{"set"}, {"seed"}, {"least"}};
    const ObjectReader parts(reader, one, of_version);
    student.versions.push_back({reader.words_at(parts, "set")});
    if (const auto seed = parts.find("seed"))
      student.versions.back().seed = reader.read_whole(*seed, 0, INT64_MAX);
    if (const auto least = parts.find("least"))
      student.versions.back().least =
          static_cast<std::size_t>(reader.read_whole(*least, 0, INT32_MAX).value_or(0));
  });
  return student;
}

void add_lab(const labs::Lab& lab, Fingerprint& digest) {
  for (const std::string& check : lab.checks()) digest.add(saved_text(check, kLargestFile).value_or(""));
  for (const labs::Stage& stage : lab.stages)
    for (const labs::Stage* const part : stage.parts()) {
      const labs::Stage::Storm storm = part->storm.value_or(labs::Stage::Storm{});
      digest.add(fmt::format("{} {} {} {} {} {}", part->name, part->points, part->runs, storm.until.count(),
                             storm.scale.count(), to_json_text(part->tree)));
      for (const hunt::StormKind kind : storm.kinds) digest.add(name_of_storm(kind));
      if (storm.repeats_commands) digest.add("repeat-commands");
    }
}

}  // namespace

std::vector<Person> Key::people() const {
  std::vector<Person> all;
  all.reserve(students.size());
  for (const Student& student : students) all.push_back(student.person);
  return all;
}

Key read_key(const std::string& file) {
  Problems problems;
  const auto tree = read_json_file(file, problems);
  if (!tree) throw BadInput(std::move(problems));
  if (tree->find("students") == nullptr) throw BadInput(printable(file), say(kNoKey), say(kNoKeyHint));
  course::FileReader reader(file, problems);
  const Spot root(*tree);
  const KeyInfo keys[] = {{"format"}, {"assignment"}, {"course"}, {"assigned"}, {"students"}};
  const ObjectReader object(reader, root, keys);
  if (const auto format = object.find("format")) reader.read_whole(*format, 1, kKeyFormat);
  Key key{reader.word_at(object, "assignment"), reader.word_at(object, "course")};
  reader.each(object, "assigned", [&](const Spot& spot) {
    const KeyInfo of_lesson[] = {{"lesson"}, {"questions"}, {"digest"}, {"stages"}};
    const ObjectReader parts(reader, spot, of_lesson);
    key.lessons.push_back({reader.word_at(parts, "lesson"), reader.words_at(parts, "questions"),
                           reader.word_at(parts, "digest")});
    if (const auto stages = parts.find("stages"))
      key.lessons.back().has_stages = reader.read_flag(*stages).value_or(false);
  });
  reader.each(object, "students",
              [&](const Spot& spot) { key.students.push_back(read_student(reader, spot)); });
  if (problems.has_errors()) throw BadInput(std::move(problems));
  const auto is_empty = [](const Key::Lesson& lesson) {
    return lesson.questions.empty() && lesson.digest.empty();
  };
  if (key.students.empty() || std::ranges::all_of(key.lessons, is_empty) ||
      std::ranges::any_of(key.students,
                          [&](const Key::Student& one) { return one.versions.size() != key.lessons.size(); }))
    throw BadInput(printable(file), say(kNoKey), say(kNoKeyHint));
  return key;
}

std::string key_text(const Key& key) {
  Json json{{"format", kKeyFormat}, {"assignment", key.name}, {"course", key.course}};
  for (const Key::Lesson& lesson : key.lessons) {
    Json one{{"lesson", lesson.id}, {"questions", lesson.questions}};
    if (!lesson.digest.empty()) one.add("digest", lesson.digest);
    if (lesson.has_stages) one.add("stages", true);
    json["assigned"].push(std::move(one));
  }
  for (const Key::Student& student : key.students) {
    Json one{{"name", student.person.name}, {"code", hex_groups(student.code)}};
    if (!student.person.participant.empty()) one.add("participant", student.person.participant);
    for (const Key::Version& version : student.versions) {
      Json run = Json::object().add("set", version.sets);
      if (version.seed) run.add("seed", *version.seed);
      if (version.least != 0) run.add("least", static_cast<std::int64_t>(version.least));
      one["versions"].push(std::move(run));
    }
    json["students"].push(std::move(one));
  }
  return to_pretty_json(json) + "\n";
}

std::string lab_file_of(const course::Exercise& exercise) {
  const auto* const program = std::get_if<course::Programming>(&exercise.kind);
  return program == nullptr ? "" : program->lab_file;
}

std::string lab_file_of(const course::Lesson& lesson) {
  return lesson.exercise ? lab_file_of(*lesson.exercise) : "";
}

std::string digest_of(const course::Lesson& lesson) {
  if (!lesson.exercise) return {};
  const course::Exercise& exercise = *lesson.exercise;
  Problems ignored;
  Fingerprint digest;
  digest.add(fmt::format("{} {} {}", version(), exercise.kind.index(), exercise.run.overrides.variant));
  digest.add(to_json_text(read_json_file(exercise.run.path, ignored).value_or(Json())));
  if (const auto* puzzle = std::get_if<course::Puzzle>(&exercise.kind)) {
    digest.add(fmt::format("{} {} {}", static_cast<int>(puzzle->goal), puzzle->smallest.has_value(),
                           fmt::join(puzzle->expectations, ",")));
    for (const course::Puzzle::Setting& setting : puzzle->settings)
      for (const course::Puzzle::Setting::Option& option : setting.options)
        digest.add(setting.name + option.value);
  }
  if (const auto* mystery = std::get_if<course::Mystery>(&exercise.kind))
    digest.add(fmt::to_string(mystery->within.count()));
  if (const auto* program = std::get_if<course::Programming>(&exercise.kind))
    digest.add(fmt::format("{}", fmt::join(program->needs, ",")));
  if (const std::string file = lab_file_of(lesson); !file.empty()) add_lab(labs::read_lab(file), digest);
  digest.add(fmt::to_string(exercise.points));
  return hex_groups(digest.value());
}

const course::Lesson& lesson_of(const Key::Lesson& assigned, const course::Course& course) {
  const auto lesson = std::ranges::find(course.lessons, assigned.id, &course::Lesson::id);
  if (lesson == course.lessons.end() || (assigned.has_stages && lab_file_of(*lesson).empty()) ||
      (!assigned.digest.empty() && (!lesson->exercise || lesson->exercise->run.path.empty())))
    throw BadInput(printable(course.file), say(kLessonLost, shown(assigned.id)), say(kLessonLostHint));
  return *lesson;
}

}  // namespace netsplit::grading
