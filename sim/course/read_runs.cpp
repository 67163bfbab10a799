// Reads the runs of a lesson, with their rows in its table.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/course/reader.hpp"

namespace netsplit::course {
namespace {

constexpr Text kRunIdTwice{"another run of this lesson has the same id",
                           "otra ejecución de esta lección tiene el mismo id"};
constexpr Text kRunIdHint{"give it its own \"id\"; only one run may have none",
                          "dele su propio \"id\"; solo una ejecución puede no tenerlo"};
constexpr Text kRowLength{
    "this run has {0} {0:cell|cells} in \"row\", and the lesson has {1} {1:column|columns}",
    "esta ejecución tiene {0} {0:celda|celdas} en \"row\", y la lección tiene {1} {1:columna|columnas}"};
constexpr Text kKeyOfRun{"a lesson with \"runs\" cannot have this key",
                         "una lección con \"runs\" no puede tener esta clave"};
constexpr Text kKeyOfRunHint{"move it into a run", "pásela a una ejecución"};
constexpr Text kKindOfCause{"the name of a step, or settings", "el nombre de un paso, o ajustes"};

void read_cause(FileReader& reader, const Spot& spot, LessonRun& part) {
  if (!spot->is_string() && !spot->is_object()) return reader.wrong_kind(spot, kKindOfCause);
  LessonRun::Control& control =
      part.control.emplace(LessonRun::Control{part.run, spot->is_string() ? spot->text() : ""});
  if (spot->is_string()) return;
  for (const JsonMember& member : spot->members())
    control.run.overrides.sets.push_back(member.key + "=" + setting_text(member.value));
}

void read_cell(FileReader& reader, const Spot& spot, LessonRun& part) {
  if (spot->find("of") == nullptr && spot->find("until") == nullptr)
    return part.row.push_back(in_both_languages(reader.read_user_text(spot)));
  part.measurements.push_back(read_measurement(reader, spot, part.run));
  part.row.push_back(quantity_words(part.measurements.back().value));
}

LessonRun read_lesson_run(FileReader& reader, const Spot& spot, const Lesson& lesson) {
  const auto keys = with_run_keys({{"id"}, {"title"}, {"says"}, {"stops"}, {"without"}, {"after"}, {"row"}});
  const ObjectReader object(reader, spot, keys);
  const std::string id = reader.word_at(object, "id");
  LessonRun part{.id = id.empty() ? lesson.id : lesson.id + "/" + id,
                 .run = reader.read_run(object, lesson.run),
                 .after = reader.markup_at(object, "after"),
                 .title = reader.text_at(object, "title"),
                 .says = reader.text_at(object, "says")};
  if (std::ranges::contains(lesson.runs, part.id, &LessonRun::id))
    reader.error(spot, say(kRunIdTwice), say(kRunIdHint));
  part.run.shows_stops = !object.find("stops");
  if (const auto stops = object.find("stops"))
    part.run.overrides.sets.push_back(std::string(kStopsSetting) + to_json_text(stops->json()));
  if (const auto cause = object.find("without")) read_cause(reader, *cause, part);
  reader.each(object, "row", [&](const Spot& cell) { read_cell(reader, cell, part); });
  if (part.row.size() != lesson.columns.size())
    reader.error(spot, say(kRowLength, part.row.size(), lesson.columns.size()));
  return part;
}

}  // namespace

void read_runs(FileReader& reader, const ObjectReader& object, Lesson& lesson) {
  reader.each(object, "columns", [&](const Spot& title) {
    lesson.columns.push_back(in_both_languages(reader.read_user_text(title)));
  });
  reader.each(object, "runs",
              [&](const Spot& one) { lesson.runs.push_back(read_lesson_run(reader, one, lesson)); });
  if (lesson.runs.empty()) {
    lesson.columns.clear();
    return lesson.runs.push_back({lesson.id, lesson.run, reader.markup_at(object, "after")});
  }
  for (const std::string_view key : {"variant", "set", "seed", "after"})
    if (const auto misplaced = object.find(key))
      reader.error_at_key(*misplaced, say(kKeyOfRun), say(kKeyOfRunHint));
}

}  // namespace netsplit::course
