// Reads course.json: chapters, lessons, and what lessons refer to.

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/course/reader.hpp"
#include "sim/run/version.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kLessonOwner{"lesson {0} {1}", "lección {0} {1}"};
constexpr Text kNewerFormat{"this course has format {0}, and netsplit {1} reads format {2}",
                            "este curso tiene el formato {0}, y netsplit {1} lee el formato {2}"};
constexpr Text kNewerFormatHint{"install a newer netsplit", "instale una versión más reciente de netsplit"};
constexpr Text kOtherVersion{
    "the course was written for netsplit {0}, and this is {1}: see the changelog",
    "el curso se escribió para netsplit {0} y este es el {1}: consulte el registro de cambios"};
constexpr Text kNoLessons{"the course has no lesson", "el curso no tiene ninguna lección"};
constexpr Text kNoLessonsHint{"add \"lessons\": [{{\"scenario\": \"two-halves\"}}]",
                              "añada \"lessons\": [{{\"scenario\": \"two-halves\"}}]"};
constexpr Text kTooManyLessons{"a course has at most {} lessons", "un curso tiene como máximo {} lecciones"};
constexpr Text kChaptersAndLessons{"a course has \"chapters\" or \"lessons\", not both",
                                   "un curso tiene \"chapters\" o \"lessons\", no las dos cosas"};
constexpr Text kChaptersAndLessonsHint{"move these lessons into a chapter",
                                       "ponga estas lecciones en un capítulo"};
constexpr Text kLessonNameTwice{"lesson {0} has the name {1} too", "la lección {0} también se llama {1}"};
constexpr Text kLessonNameTwiceHint{"give each lesson its own \"name\"",
                                    "dé a cada lección su propio \"name\""};
constexpr Text kLessonIdTwice{"lesson {0} has the id {1} too", "la lección {0} también tiene el id {1}"};
constexpr Text kLessonIdTwiceHint{"give each lesson its own \"id\"", "dé a cada lección su propio \"id\""};
constexpr Text kBuildsOnNothing{"{0} builds on {1}, but no earlier lesson has that name",
                                "{0} se apoya en {1}, pero ninguna lección anterior se llama así"};
constexpr Text kBuildsOnNothingHint{"remove the name from \"builds-on\", or put that lesson first",
                                    "quite el nombre de \"builds-on\" o ponga antes esa lección"};
constexpr Text kNoSuchClaim{"{0}: there is no statement {1}", "{0}: no existe la afirmación {1}"};
constexpr Text kNoSuchClaimHint{"remove the number, or add the statement to the file that \"claims\" names",
                                "quite el número o añada la afirmación al archivo que indica \"claims\""};
constexpr Text kLessonsHelp{"the lessons of the chapter", "las lecciones del capítulo"};
constexpr Text kScenarioHelp{"the scenario that the lesson runs", "el escenario que ejecuta la lección"};
constexpr Text kSaysHelp{"what to look for in this run", "qué hay que observar en esta ejecución"};

constexpr std::int64_t kCourseFormat = 2, kLongestLesson = 6000;
constexpr std::size_t kMostLessons = 1000;

class CourseReader {
 public:
  CourseReader(const std::string& file, Problems& problems) : reader_(file, problems), problems_(problems) {
    course_.file = file;
  }

  Course read(const Spot& root) {
    if (!has_known_format(root)) return {};
    const KeyInfo keys[] = {{"format"}, {"netsplit"}, {"name"},     {"title"},
                            {"about"},  {"claims"},   {"chapters"}, {"lessons"}};
    const ObjectReader object(reader_, root, keys);
    if (!object) return {};
    read_head(object);
    reader_.each(object, "chapters", [this](const Spot& chapter) { read_chapter(chapter); });
    if (const auto lessons = object.find("lessons"); lessons && object.find("chapters")) {
      reader_.error_at_key(*lessons, say(kChaptersAndLessons), say(kChaptersAndLessonsHint));
    } else if (lessons) {
      read_lessons(object, {});
    }
    if (course_.lessons.empty() && !problems_.has_errors())
      reader_.error(root, say(kNoLessons), say(kNoLessonsHint));
    return course_;
  }

  /// Begins each message about a lesson with the lesson's number and name.
  Problem with_lesson(Problem problem) const {
    for (const Lesson& lesson : course_.lessons) {
      const Problem& origin = lesson.run.origin;
      const bool is_inside =
          problem.file == origin.file && (problem.pointer + "/").starts_with(origin.pointer + "/");
      if (is_inside && !problem.message.en.starts_with(origin.message.en))
        problem.message = joined(origin.message, ": ", problem.message);
    }
    return problem;
  }

 private:
  bool has_known_format(const Spot& root) {
    const Json* format = root->find("format");
    if (format == nullptr || !format->is_integer() || format->integer() <= kCourseFormat) return true;
    reader_.error(root, say(kNewerFormat, format->integer(), version(), kCourseFormat),
                  say(kNewerFormatHint));
    return false;
  }

  void read_head(const ObjectReader& object) {
    const std::filesystem::path file(course_.file);
    if (const auto format = object.find("format"))
      reader_.has_markup = reader_.read_whole(*format, 1, kCourseFormat) > 1;
    if (const std::string written = reader_.word_at(object, "netsplit");
        !written.empty() && written != version())
      reader_.advice = say(kOtherVersion, printable(written), version());
    course_.name = reader_.word_at(object, "name");
    if (course_.name.empty())
      course_.name = std::filesystem::weakly_canonical(std::filesystem::absolute(file))
                         .parent_path()
                         .filename()
                         .string();
    course_.title = reader_.text_at(object, "title");
    if (course_.title.empty()) course_.title = both(course_.name);
    course_.about = reader_.text_at(object, "about");
    if (const std::string claims = reader_.word_at(object, "claims"); !claims.empty()) {
      const std::size_t errors = problems_.errors();
      course_.claims_file = (file.parent_path() / claims).string();
      course_.claims = read_claims(course_.claims_file, reader_.advice, problems_);
      knows_claims_ = problems_.errors() == errors;
    }
    for (std::size_t i = 0; i < course_.claims.size(); ++i) claims_[course_.claims[i].number] = i;
  }

  void read_chapter(const Spot& spot) {
    const KeyInfo keys[] = {{"title"}, {"lessons", KeyKind::any, kLessonsHelp, true}};
    const ObjectReader object(reader_, spot, keys);
    read_lessons(object, reader_.text_at(object, "title"));
  }

  /// A chapter without lessons is left out.
  void read_lessons(const ObjectReader& object, const UserText& title) {
    const std::size_t before = course_.lessons.size();
    reader_.each(object, "lessons", [this](const Spot& lesson) {
      if (++lessons_seen_ <= kMostLessons) add_lesson(lesson);
      else if (lessons_seen_ == kMostLessons + 1) reader_.error(lesson, say(kTooManyLessons, kMostLessons));
    });
    if (course_.lessons.size() > before) course_.chapters.push_back(title);
  }

  /// A string names the lesson's own file.
  void add_lesson(const Spot& spot) {
    if (!spot->is_string()) return course_.lessons.push_back(read_lesson(reader_, spot));
    const std::string& file = course_.lesson_files.emplace_back(reader_.beside(spot->text()));
    const auto tree = read_json_file(file, problems_);
    FileReader reader(file, problems_);
    reader.advice = reader_.advice;
    reader.has_markup = reader_.has_markup;
    reader.folder = reader_.folder;
    if (tree) course_.lessons.push_back(read_lesson(reader, Spot(*tree)));
  }

  Lesson read_lesson(FileReader& reader, const Spot& spot) {
    const auto keys = with_run_keys({{"name"},
                                     {"id"},
                                     {"title"},
                                     {"scenario", KeyKind::any, kScenarioHelp, true},
                                     {"minutes"},
                                     {"builds-on"},
                                     {"before"},
                                     {"after"},
                                     {"takeaway"},
                                     {"objectives"},
                                     {"reading"},
                                     {"runs"},
                                     {"columns"},
                                     {"try"},
                                     {"claims"},
                                     {"exercise"},
                                     {"picture"},
                                     {"summary"}});
    const ObjectReader object(reader, spot, keys);
    Lesson lesson;
    lesson.number = course_.lessons.size() + 1;
    lesson.chapter = course_.chapters.size();
    lesson.name = read_name(reader, object);
    lesson.id = read_id(reader, object, lesson.name);
    reader.owner = say(kLessonOwner, lesson.number, shown(lesson.name));
    lesson.run = reader.read_run(object, {});
    lesson.title = reader.text_at(object, "title");
    if (lesson.title.empty()) lesson.title = both(lesson.name);
    lesson.before = reader.markup_at(object, "before");
    lesson.takeaway = reader.markup_at(object, "takeaway");
    reader.each(object, "objectives",
                [&](const Spot& one) { lesson.objectives.push_back(reader.read_markup(one)); });
    reader.each(object, "reading",
                [&](const Spot& one) { lesson.reading.push_back(reader.read_markup(one)); });
    read_runs(reader, object, lesson);
    if (const auto minutes = object.find("minutes"))
      lesson.minutes = reader.read_whole(*minutes, 1, kLongestLesson).value_or(1);
    reader.each(object, "builds-on", [&](const Spot& name) { add_basis(reader, name, lesson); });
    reader.each(object, "claims", [&](const Spot& number) { add_claim(reader, number, lesson); });
    reader.each(object, "try", [&](const Spot& one) {
      const auto of_try = with_run_keys({{"says", KeyKind::any, kSaysHelp, true}});
      const ObjectReader parts(reader, one, of_try);
      lesson.tries.push_back({reader.text_at(parts, "says"), reader.read_run(parts, lesson.run)});
    });
    if (const auto exercise = object.find("exercise"))
      lesson.exercise = read_exercise(reader, *exercise, lesson.run);
    if (const auto picture = object.find("picture"))
      lesson.picture = read_picture(reader, *picture, lesson.run);
    if (const auto summary = object.find("summary"))
      lesson.summary = read_picture(reader, *summary, lesson.run);
    return lesson;
  }

  /// Default: the name of the scenario's file.
  std::string read_name(FileReader& reader, const ObjectReader& object) {
    std::string name = reader.word_at(object, "name");
    if (name.empty() && object)
      if (const Json* scenario = object.spot()->find("scenario");
          scenario != nullptr && scenario->is_string())
        name = std::filesystem::path(scenario->text()).stem().string();
    if (const Lesson* other = name.empty() ? nullptr : course_.find(name))
      reader.error(object.spot(), say(kLessonNameTwice, other->number, shown(name)),
                   say(kLessonNameTwiceHint));
    return name;
  }

  std::string read_id(FileReader& reader, const ObjectReader& object, const std::string& name) {
    std::string id = reader.word_at(object, "id");
    if (id.empty()) id = name;
    for (const Lesson& other : course_.lessons)
      if (other.id == id && other.name != name)
        reader.error(object.spot(), say(kLessonIdTwice, other.number, shown(id)), say(kLessonIdTwiceHint));
    return id;
  }

  void add_basis(FileReader& reader, const Spot& spot, Lesson& lesson) {
    const auto name = reader.read_text(spot);
    if (!name) return;
    if (const Lesson* basis = course_.find(*name)) lesson.builds_on.push_back(basis->number - 1);
    else
      reader.mistake({}, spot, say(kBuildsOnNothing, reader.owner, shown(*name)), say(kBuildsOnNothingHint));
  }

  void add_claim(FileReader& reader, const Spot& spot, Lesson& lesson) {
    const auto number = reader.read_whole(spot, 0, INT32_MAX);
    if (!number || !knows_claims_) return;
    if (const auto found = claims_.find(*number); found != claims_.end())
      lesson.claims.push_back(found->second);
    else reader.error(spot, say(kNoSuchClaim, reader.owner, *number), say(kNoSuchClaimHint));
  }

  FileReader reader_;
  Problems& problems_;
  Course course_;
  /// Positions by number.
  std::map<std::int64_t, std::size_t> claims_;
  /// False after an error in the claims' file, so that one error does not become a hundred.
  bool knows_claims_ = true;
  std::size_t lessons_seen_ = 0;
};

}  // namespace

std::optional<Course> read_course(const std::string& file, Problems& problems) {
  const auto tree = read_json_file(file, problems);
  if (!tree) return {};
  Problems found;
  CourseReader reader(file, found);
  Course course = reader.read(Spot(*tree));
  for (const Problem& problem : found.sorted()) problems.add(reader.with_lesson(problem));
  if (found.has_errors() || problems.has_errors()) return {};
  return course;
}

}  // namespace netsplit::course
