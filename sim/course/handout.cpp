#include "sim/course/handout.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <sstream>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/program_languages.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/course/answer_file.hpp"
#include "sim/course/csv.hpp"
#include "sim/course/markup.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/course/reader.hpp"
#include "sim/course/words.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr bool names_all_extensions(std::string_view sentence) {
  return std::all_of(std::begin(kProgramLanguages), std::end(kProgramLanguages),
                     [&](const ProgramLanguage& language) { return sentence.contains(language.extension); });
}
static_assert(names_all_extensions(words::no_program.en) && names_all_extensions(words::no_program.es));

constexpr Text kProgramField{"Your program", "Su programa"};
constexpr Text kTaskPoints{"{0} {0:point|points}", "{0} {0:punto|puntos}"};
constexpr Text kHandoutCourse{
    "it belongs to the course {0}, and this course is {1}. A course without a \"name\" has the name of its folder",
    "pertenece al curso {0}, y este curso es {1}. Un curso sin \"name\" se llama como su carpeta"};
constexpr std::int64_t kHandoutFormat = 1, kShareSteps = 1000;
/// In the order of Handout::Field::Kind.
constexpr std::string_view kFieldKinds[] = {"choice", "time", "program"};

Json text_json(const UserText& text) {
  return Json{{"en", text.in(Language::english)}, {"es", text.in(Language::spanish)}};
}

Handout::Field read_field(FileReader& reader, const Spot& spot) {
  const KeyInfo keys[] = {{"id"}, {"title"}, {"kind"}, {"options"}};
  const ObjectReader object(reader, spot, keys);
  Handout::Field field{reader.word_at(object, "id"), reader.text_at(object, "title")};
  if (const auto kind = object.find("kind"))
    field.kind = static_cast<Handout::Field::Kind>(reader.read_word(*kind, kFieldKinds).value_or(0));
  reader.each(object, "options", [&](const Spot& option) {
    field.options.push_back(in_both_languages(reader.read_user_text(option)));
  });
  return field;
}

Case::Curve read_curve(FileReader& reader, const Spot& spot) {
  const KeyInfo keys[] = {{"title"}, {"largest"}, {"shares"}};
  const ObjectReader object(reader, spot, keys);
  Case::Curve curve{reader.text_at(object, "title"), {}, reader.text_at(object, "largest")};
  reader.each(object, "shares", [&](const Spot& share) {
    curve.shares.push_back(static_cast<double>(reader.read_whole(share, 0, kShareSteps).value_or(0)) /
                           kShareSteps);
  });
  curve.shares.resize(Case::kIntervals);
  return curve;
}

Handout::Task read_task(FileReader& reader, const Spot& spot) {
  const KeyInfo keys[] = {{"lesson"}, {"title"}, {"text"}, {"fields"}, {"set"}, {"length-ns"}, {"curves"}};
  const ObjectReader object(reader, spot, keys);
  Handout::Task task{reader.word_at(object, "lesson"), reader.text_at(object, "title"),
                     reader.text_at(object, "text")};
  reader.each(object, "fields", [&](const Spot& field) { task.fields.push_back(read_field(reader, field)); });
  task.sets = reader.words_at(object, "set");
  reader.each(object, "curves",
              [&](const Spot& curve) { task.clues.curves.push_back(read_curve(reader, curve)); });
  const auto length = object.find("length-ns");
  task.clues.length = Duration{length ? reader.read_whole(*length, 1, INT64_MAX).value_or(1) : 1};
  return task;
}

/// A run that cannot start must not keep the student from handing in.
bool lacks_answers(const LessonRun& part, const Progress& progress) try {
  return std::ranges::count_if(progress.answers_in(part),
                               [](const GivenAnswer& one) { return !one.answer.empty(); }) <
         std::ranges::count_if(
             prepare(part.run)->scenario.bookmarks,
             [](const Bookmark& stop) { return stop.question.has_value(); });
} catch (const BadInput&) {
  return true;
}

/// Whether the source loads a file from its own folder, which is not handed in.
bool loads_neighbour(std::string_view source, const std::filesystem::path& file,
                     const ProgramLanguage& language) {
  const auto is_beside = [&](const std::string& name) {
    std::error_code none;
    return !name.starts_with("netsplit.") && name != file.filename() &&
           std::filesystem::is_regular_file(file.parent_path() / name, none);
  };
  while (!source.empty()) {
    std::string line(take_line(source));
    std::ranges::replace_if(line, [](char c) { return c == ',' || c == '(' || c == '"'; }, ' ');
    std::istringstream words(line.substr(0, line.find('#')));
    std::string verb;
    words >> verb;
    const bool is_import = language.name == "python" && (verb == "import" || verb == "from");
    for (std::string name; words >> name && name != "import";) {
      if (verb.starts_with("Code.") && is_beside(name)) return true;
      std::ranges::replace(name, '.', '/');
      if (is_import && (is_beside(name + ".py") || is_beside(name + "/__init__.py"))) return true;
    }
  }
  return false;
}

}  // namespace

Handout::Task task_of(const Lesson& lesson, const Exercise& exercise, const Case& mystery) {
  using Kind = Handout::Field::Kind;
  Handout::Task task{lesson.id, with_remark(heading_of(lesson), say(kTaskPoints, exercise.points)),
                     plain_text(exercise.task)};
  const std::string id = lesson.id + "/";
  if (const auto* puzzle = std::get_if<Puzzle>(&exercise.kind)) {
    task.sets = exercise.run.overrides.sets;
    for (const Puzzle::Setting& setting : puzzle->settings) {
      task.fields.push_back({id + setting.name, setting.title});
      for (const Puzzle::Setting::Option& option : setting.options)
        task.fields.back().options.push_back(option.title);
    }
  } else if (std::holds_alternative<Mystery>(exercise.kind)) {
    task.clues.length = mystery.length;
    task.clues.curves = mystery.curves;
    task.fields = {
        {id + "node", say(kAskWhere), Kind::choice, mystery.nodes},
        {id + "fault", say(kAskWhat), Kind::choice, fault_kinds()},
        {id + "time", with_remark(say(kAskWhen), joined(both("±"), " ", both(mystery.within))), Kind::time}};
  } else {
    task.text = joined(task.text, "\n\n", plain_text(programming_steps(exercise)));
    task.fields = {{id + "program", say(kProgramField), Kind::program}};
  }
  return task;
}

Json to_json(const Handout::Task& task) {
  Json json{{"lesson", task.lesson},
            {"title", text_json(task.title)},
            {"text", text_json(task.text)},
            {"set", task.sets}};
  for (const Handout::Field& field : task.fields) {
    Json options = Json::array();
    for (const UserText& option : field.options) options.push(text_json(option));
    json["fields"].push(Json{{"id", field.id},
                             {"title", text_json(field.title)},
                             {"kind", std::string(kFieldKinds[static_cast<std::size_t>(field.kind)])},
                             {"options", options}});
  }
  if (!task.clues.curves.empty()) json.add("length-ns", task.clues.length.count());
  for (const Case::Curve& curve : task.clues.curves) {
    Json shares = Json::array();
    for (const double share : curve.shares)
      shares.push(static_cast<std::int64_t>(std::llround(share * kShareSteps)));
    json["curves"].push(
        Json{{"title", text_json(curve.title)}, {"largest", text_json(curve.largest)}, {"shares", shares}});
  }
  return json;
}

Json head_of(const Handout& handout) {
  return Json{
      {"format", kHandoutFormat},   {"assignment", handout.name},       {"course", handout.course},
      {"student", handout.student}, {"code", hex_groups(handout.code)}, {"predictions", handout.lessons},
      {"tasks", Json::array()}};
}

Handout read_handout(const std::string& file, const Course& course) {
  Problems problems;
  const auto tree = read_json_file(file, problems);
  if (!tree) throw BadInput(std::move(problems));
  if (tree->find("student") == nullptr) throw BadInput(printable(file), say(words::no_handout));
  FileReader reader(file, problems);
  const Spot root(*tree);
  const KeyInfo keys[] = {{"format"}, {"assignment"},  {"course"}, {"student"},
                          {"code"},   {"predictions"}, {"tasks"}};
  const ObjectReader object(reader, root, keys);
  if (const auto format = object.find("format")) reader.read_whole(*format, 1, kHandoutFormat);
  Handout handout{reader.word_at(object, "course"), reader.word_at(object, "assignment"),
                  reader.word_at(object, "student"),
                  read_fingerprint(reader.word_at(object, "code")).value_or(0),
                  reader.words_at(object, "predictions")};
  reader.each(object, "tasks", [&](const Spot& task) { handout.tasks.push_back(read_task(reader, task)); });
  if (problems.has_errors()) throw BadInput(std::move(problems));
  if (handout.course != course.name)
    throw BadInput(printable(file), say(words::no_handout),
                   say(kHandoutCourse, shown(handout.course), shown(course.name)));
  return handout;
}

std::string progress_id(const Handout& handout) {
  return std::string(kAssignmentPrefix) + hex_groups(handout.code);
}

GivenAnswer answer_to(const Handout::Field& field, const Handout& handout, const Progress& progress) {
  if (const auto kept = progress.answers.find(progress_id(handout)); kept != progress.answers.end())
    for (const GivenAnswer& answer : kept->second)
      if (answer.question_id == field.id) return answer;
  return {.question_id = field.id, .question = field.title, .run = handout.code};
}

void keep_answer(Progress& progress, const Handout& handout, const Handout::Field& field,
                 GivenAnswer answer) {
  Answers& kept = progress.answers[progress_id(handout)];
  std::erase_if(kept, [&](const GivenAnswer& old) { return old.question_id == field.id; });
  answer.question_id = field.id;
  answer.question = field.title;
  answer.run = handout.code;
  if (!answer.answer.empty()) kept.push_back(std::move(answer));
}

void take_answers(Progress& progress, const Handout& handout, const std::vector<SavedAnswer>& rows) {
  for (const Handout::Task& task : handout.tasks)
    for (const Handout::Field& field : task.fields)
      for (const SavedAnswer& row : rows) {
        if (!row.is_exercise() || row.given.question_id != field.id || row.given.answer.empty()) continue;
        const auto option =
            field.kind == Handout::Field::Kind::choice ? option_by_words(field, row.given) : std::nullopt;
        keep_answer(progress, handout, field, option ? option_answer(field, *option) : row.given);
      }
}

GivenAnswer option_answer(const Handout::Field& field, std::size_t option) {
  return {.option_id = fmt::to_string(option + 1), .answer = field.options[option]};
}

GivenAnswer time_answer(Duration time) {
  return {.answer = both(fmt::format("{} s", std::chrono::duration<double>(time).count()))};
}

std::optional<std::size_t> option_by_words(const Handout::Field& field, const GivenAnswer& answer) {
  std::vector<std::vector<std::string>> wordings;
  for (const UserText& option : field.options) {
    wordings.push_back({option.en, option.es});
    // Two options may have the same words.
    if (answer.option_id == fmt::to_string(wordings.size()) &&
        std::ranges::contains(wordings.back(), answer.answer.en))
      return wordings.size() - 1;
  }
  return closest_option(answer.answer.en, wordings);
}

std::expected<GivenAnswer, UserText> program_answer(const std::string& file) {
  const std::string extension = lower_case(std::filesystem::path(file).extension().string());
  const auto text = read_text_file(file, {kLargestProgram});
  const std::string source = text.value_or("");
  const auto* const language = std::ranges::find(kProgramLanguages, extension, &ProgramLanguage::extension);
  if (language == std::end(kProgramLanguages)) return std::unexpected(say(words::no_program));
  if (!text && text.error().kind == ReadError::Kind::not_text) {
    const Problem problem = problem_of(printable(file), text.error());
    return std::unexpected(UserText{problem.to_text(Language::english), problem.to_text(Language::spanish)});
  }
  if (source.empty() || loads_neighbour(source, file, *language))
    return std::unexpected(say(words::no_program));
  return GivenAnswer{.option_id = extension, .answer = both(source)};
}

UserText program_note(const GivenAnswer& answer) {
  return answer.answer.empty() ? UserText{}
                               : say(words::program_kept, std::ranges::count(answer.answer.en, '\n'));
}

std::optional<Run> run_of(const Handout::Task& task, const Handout& handout, const Course& course,
                          const Progress& progress) {
  const auto lesson = std::ranges::find(course.lessons, task.lesson, &Lesson::id);
  if (lesson == course.lessons.end() || !lesson->exercise ||
      !std::holds_alternative<Puzzle>(lesson->exercise->kind))
    return {};
  Exercise exercise = *lesson->exercise;
  exercise.run.overrides.sets = task.sets;
  Choice choice;
  for (const Handout::Field& field : task_of(*lesson, exercise, {}).fields) {
    const auto option = option_by_words(field, answer_to(field, handout, progress));
    if (!option) return {};
    choice.push_back(*option);
  }
  return PuzzleJudge(exercise).report_of(choice);
}

UserText unfinished_lessons(const Handout& handout, const Course& course, const Progress& progress) {
  const auto has_skipped = [&](const LessonRun& part) { return lacks_answers(part, progress); };
  UserText list;
  for (const Lesson& lesson : course.lessons)
    if (std::ranges::contains(handout.lessons, lesson.id) && std::ranges::any_of(lesson.runs, has_skipped))
      list = joined(list, "; ", heading_of(lesson));
  return list.empty() ? list : say(words::lessons_missing, list);
}

std::string hand_in_table(const Handout& handout, const Course& course, const Progress& progress,
                          Language language) {
  Progress part;
  for (const Lesson& lesson : course.lessons)
    if (std::ranges::contains(handout.lessons, lesson.id))
      part.answers.merge(part_of(progress, lesson).answers);
  for (const Handout::Task& task : handout.tasks)
    for (const Handout::Field& field : task.fields)
      part.answers[progress_id(handout)].push_back(answer_to(field, handout, progress));
  return answer_table(handout.student, course, part, language);
}

}  // namespace netsplit::course
