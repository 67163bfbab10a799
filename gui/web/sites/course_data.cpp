#include "gui/web/sites/course_data.hpp"

#include <fmt/format.h>
#include <boost/archive/iterators/base64_from_binary.hpp>
#include <boost/archive/iterators/transform_width.hpp>

#include <cmath>
#include <cstdint>
#include <string_view>
#include <utility>
#include <variant>

#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/pages/page_json.hpp"
#include "sim/base/say.hpp"
#include "sim/course/display_names.hpp"
#include "sim/course/markup.hpp"
#include "sim/course/mystery.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/course/words.hpp"

namespace netsplit::gui {
namespace {

/// By the names that the scripts use.
constexpr std::pair<std::string_view, Text> kSyllabusTexts[] = {
    {"lessonsDone", course::words::lessons_done},
    {"timeLeft", course::words::time_left},
    {"beginHere", course::words::begin_here},
    {"stoppedHere", course::words::stopped_here},
    {"upNext", course::words::up_next},
    {"allDone", course::words::all_done},
    {"done", course::words::done},
    {"start", course::words::start},
    {"goOn", course::words::go_on},
    {"allLessons", course::words::all_lessons},
    {"nextLesson", course::words::next_lesson},
    {"nextRun", course::words::next_run},
    {"objectives", course::words::objectives},
    {"reading", course::words::reading},
    {"allRuns", course::words::all_runs},
    {"openAssignment", course::words::open_assignment},
    {"handIn", course::words::hand_in},
    {"noHandout", course::words::no_handout},
    {"lessonsMissing", course::words::lessons_missing},
    {"notText", kFileIsNoText},
    {"noProgram", course::words::no_program},
    {"programKept", course::words::program_kept},
    {"toResults", course::words::to_results},
    {"backToRun", course::words::back_to_run},
    {"buildsOn", course::words::builds_on},
    {"youSaid", course::words::you_said},
    {"itWas", course::words::it_was},
    {"score", course::words::score},
    {"explanation", course::words::explanation},
    {"takeaway", course::words::takeaway},
    {"tryThis", course::words::try_this},
    {"firstRun", course::words::first_run},
    {"seen", course::words::seen},
    {"claims", course::words::claims},
    {"exercise", course::words::exercise},
    {"summary", course::words::summary},
    {"check", course::words::check},
    {"largest", course::words::largest},
    {"yourAssignment", {"Your assignment: {0}", "Su tarea: {0}"}},
    {"saveAnswers", course::words::save_answers},
    {"saveAllAnswers", course::words::save_all_answers},
    {"yourName", course::words::ask_name},
    {"answersFile", course::words::answers_file},
    {"startOver", course::words::start_over},
    {"reallyStartOver", course::words::ask_start_over},
    {"language", {"Language", "Idioma"}},
    {"find", {"Search the lessons", "Buscar en las lecciones"}},
    {"nothingFound", {"No lesson has these words.", "Ninguna lección tiene esas palabras."}},
    {"found", {"Lessons found: {0}", "Lecciones encontradas: {0}"}},
    {"questionOf", {"Question {0} of {1}: {2}", "Pregunta {0} de {1}: {2}"}},
    {"results", {"Results", "Resultados"}},
    {"backToResults", {"Back to the lesson", "Volver a la lección"}},
    {"right", {"right", "correcta"}},
    {"wrong", {"wrong", "incorrecta"}},
    {"tooLow", {"too low", "por debajo"}},
    {"tooHigh", {"too high", "por encima"}},
    {"held", {"holds", "se cumple"}},
    {"failed", {"fails", "falla"}},
    {"undecided", {"not decided", "sin decidir"}},
    {"fault", {"the fault", "el fallo"}},
    {"pointAtTime", {"Point at the curves to set the time.", "Señale las curvas para fijar el instante."}},
};

/// The names of the texts for course::Attempt::Check::Outcome, in its order.
constexpr const char* kOutcomeNames[] = {"held", "failed", "undecided"};

/// Curves are sent in thousandths of their largest value.
constexpr double kCurveSteps = 1000;

std::int64_t signed_count(std::size_t count) { return static_cast<std::int64_t>(count); }

/// Opens the object that each page of a course has.
PageJson begin_course_data(const course::Course& course) {
  PageJson out;
  out.open('{').key("name").text(course.name).key("title").text(course.title).key("texts").open('{');
  // The scripts fill the gaps, so say() must not.
  for (const auto& [name, text] : kSyllabusTexts)
    out.key(name).text(UserText{std::string(text.en), std::string(text.es)});
  out.close('}');
  return out;
}

/// For markup.js.
void write_markup(const UserText& markup, PageJson& out) {
  out.open('[');
  for (const Language language : {Language::english, Language::spanish}) {
    out.open('[');
    for (const course::TextSpan& span : course::spans_of(markup.in(language)))
      out.open('[')
          .number(static_cast<std::int64_t>(span.kind))
          .text(span.text)
          .text(span.address)
          .close(']');
    out.close(']');
  }
  out.close(']');
}

void write_markup_list(const std::vector<UserText>& items, PageJson& out) {
  out.open('[');
  for (const UserText& item : items) write_markup(item, out);
  out.close(']');
}

void write_text_list(const std::vector<UserText>& texts, PageJson& out) {
  out.open('[');
  for (const UserText& text : texts) out.text(text);
  out.close(']');
}

/// The attempts are in the order of choices_of().
void write_puzzle(const course::Exercise& exercise, PageJson& out) {
  const auto& puzzle = std::get<course::Puzzle>(exercise.kind);
  out.key("settings").open('[');
  for (const course::Puzzle::Setting& setting : puzzle.settings) {
    out.open('{').key("title").text(setting.title).key("options").open('[');
    for (const course::Puzzle::Setting::Option& option : setting.options) out.text(option.title);
    out.close(']').close('}');
  }
  out.close(']').key("attempts").open('[');
  course::PuzzleJudge judge(exercise);
  for (const course::Choice& choice : course::choices_of(puzzle)) {
    using Result = course::Attempt::Result;
    const course::Attempt attempt = judge.judge(choice);
    const char* near_miss = attempt.result == Result::not_smallest ? "nearly" : "missed";
    out.open('{').key("result").text(attempt.result == Result::solved ? "solved" : near_miss);
    out.key("verdict").text(attempt.verdict).key("checks").open('[');
    for (const course::Attempt::Check& check : attempt.checks)
      out.open('[')
          .text(check.says)
          .text(kOutcomeNames[static_cast<std::size_t>(check.outcome)])
          .text(std::string(check.sign()))
          .close(']');
    out.close(']').close('}');
  }
  out.close(']');
}

void write_mystery(const course::Case& mystery, PageJson& out) {
  out.key("length").time(kStart + mystery.length).key("within").time(kStart + mystery.within);
  out.key("begins").time(kStart + mystery.begins).key("ends").time(kStart + mystery.ends);
  out.key("kind").number(signed_count(mystery.kind)).key("culprits").open('[');
  for (const std::size_t node : mystery.culprits) out.number(signed_count(node));
  out.close(']').key("nodes").open('[');
  for (const UserText& node : mystery.nodes) out.text(node);
  out.close(']').key("kinds").open('[');
  for (const Text& kind : course::kFaultKinds) out.text(say(kind));
  out.close(']').key("findings").open('[');
  for (const course::Finding& finding : course::judge(mystery, {}))
    out.open('{').key("asked").text(finding.asked).key("truth").text(finding.truth).close('}');
  out.close(']').key("curves").open('[');
  for (const course::Case::Curve& curve : mystery.curves) {
    out.open('{').key("title").text(curve.title).key("largest").text(curve.largest).key("shares").open('[');
    for (const double share : curve.shares) out.number(std::llround(share * kCurveSteps));
    out.close(']').close('}');
  }
  out.close(']');
}

/// A data URL in Base64 (RFC 2397 and 4648). In an <img>, an SVG file can neither run scripts nor load files.
std::string address_of(const course::Picture::Image& image) {
  namespace iterators = boost::archive::iterators;
  using Base64 = iterators::base64_from_binary<iterators::transform_width<std::string::const_iterator, 6, 8>>;
  std::string address = fmt::format("data:{};base64,", image.media_type);
  std::copy(Base64(image.content.begin()), Base64(image.content.end()), std::back_inserter(address));
  address.append((3 - image.content.size() % 3) % 3, '=');
  return address;
}

void write_picture(std::string_view key, const std::optional<course::Picture>& picture, PageJson& out) {
  if (!picture) return;
  out.key(key)
      .open('{')
      .key("says")
      .text(picture->says)
      .key("addresses")
      .open('[')
      .text(address_of(picture->english));
  if (picture->spanish.content != picture->english.content) out.text(address_of(picture->spanish));
  out.close(']').close('}');
}

/// The keys that both kinds of page have.
void write_lesson_head(const course::Lesson& lesson, const LessonParts& parts, PageJson& out) {
  out.key("name").text(lesson.id).key("heading").text(course::heading_of(lesson));
  write_markup(lesson.takeaway, out.key("takeaway"));
  out.key("runs").open('[');
  for (std::size_t i = 0; i < lesson.runs.size(); ++i) {
    const course::LessonRun& part = lesson.runs[i];
    out.open('{').key("id").text(part.id.substr(lesson.id.size())).key("address").text(parts.runs[i]);
    out.key("heading").text(course::heading_of(lesson, i)).key("says").text(part.says);
    write_markup(part.after, out.key("after"));
    write_text_list(parts.questions[i], out.key("questions"));
    out.close('}');
  }
  out.close(']');
}

void write_lesson_claims(const course::Course& course, const course::Lesson& lesson, PageJson& out) {
  out.key("claims").open('[');
  for (const std::size_t position : lesson.claims) {
    const course::Claim& claim = course.claims[position];
    out.open('{').key("says").text(claim.says).key("verdict").text(say(course::name_of(claim.verdict)));
    out.key("note").text(claim.note).key("figure").text(claim.figure).close('}');
  }
  out.close(']');
}

}  // namespace

std::string role_name(const PageRole& role) {
  if (role.run > 0) return fmt::format("{}-{}", role.lesson + 1, role.run + 1);
  return role.try_number == 0 ? fmt::format("{}", role.lesson + 1)
                              : fmt::format("{}.{}", role.lesson + 1, role.try_number);
}

std::vector<UserText> questions_of(const course::Quiz& quiz) {
  std::vector<UserText> questions;
  questions.reserve(quiz.items.size());
  for (const course::Quiz::Item& item : quiz.items)
    questions.push_back(
        course::with_display_names(item.bookmark.question->text, quiz.blueprint->scenario.words));
  return questions;
}

std::string exercise_data(const course::Exercise& exercise) {
  PageJson out;
  write_markup(exercise.task, out.open('{').key("task"));
  if (std::holds_alternative<course::Programming>(exercise.kind))
    write_markup(course::programming_steps(exercise), out.key("steps"));
  else if (std::holds_alternative<course::Puzzle>(exercise.kind)) write_puzzle(exercise, out);
  else write_mystery(course::case_of(exercise), out);
  return out.close('}').take();
}

std::string start_page_data(const course::Course& course, const std::vector<LessonParts>& parts) {
  PageJson out = begin_course_data(course);
  out.key("answerHead").open('[');
  for (const Text& title : course::answer_words::columns) out.text(say(title));
  out.close(']').key("about").text(course.about).key("chapters").open('[');
  for (const UserText& title : course.chapters) out.text(title);
  out.close(']').key("lessons").open('[');
  for (const course::Lesson& lesson : course.lessons) {
    const LessonParts& own = parts[lesson.number - 1];
    write_lesson_head(lesson, own, out.open('{'));
    out.key("number").number(signed_count(lesson.number)).key("chapter").number(signed_count(lesson.chapter));
    out.key("title").text(lesson.title).key("minutes").number(lesson.minutes);
    write_markup(lesson.before, out.key("before"));
    write_markup_list(lesson.objectives, out.key("objectives"));
    out.key("tries").number(signed_count(lesson.tries.size())).key("buildsOn").open('[');
    for (const std::size_t basis : lesson.builds_on) out.number(signed_count(basis));
    out.close(']');
    write_picture("picture", lesson.picture, out);
    write_picture("summary", lesson.summary, out);
    if (!own.exercise.empty()) out.key("exercise").value(own.exercise);
    out.close('}');
  }
  return out.close(']').close('}').take();
}

std::string run_page_data(const course::Course& course, const std::vector<LessonParts>& parts,
                          const std::vector<PageRole>& roles) {
  PageJson out = begin_course_data(course);
  out.key("roles").open('[');
  for (const PageRole& role : roles) {
    const course::Lesson& lesson = course.lessons[role.lesson];
    write_lesson_head(lesson, parts[role.lesson], out.open('{'));
    out.key("isIntroduced").number(lesson.before.empty() ? 0 : 1);
    out.key("role").text(role_name(role)).key("tryNumber").number(signed_count(role.try_number));
    out.key("tries").open('[');
    for (std::size_t i = 0; i < lesson.tries.size(); ++i) {
      out.open('{').key("says").text(lesson.tries[i].says);
      out.key("address").text(parts[role.lesson].tries[i]).close('}');
    }
    out.close(']');
    write_lesson_claims(course, lesson, out);
    write_markup_list(lesson.reading, out.key("reading"));
    out.key("position").number(signed_count(role.run)).key("table").open('[');
    for (const std::vector<UserText>& row : course::table_of(lesson)) write_text_list(row, out);
    out.close(']');
    out.key("hasSummary").number(lesson.summary ? 1 : 0);
    if (lesson.exercise) out.key("task").text(course::plain_text(lesson.exercise->task));
    if (const course::Lesson* next = course.after(lesson)) {
      out.key("next").open('{').key("name").text(next->id).key("heading").text(course::heading_of(*next));
      out.key("takes").text(course::minutes_text(next->minutes)).close('}');
    }
    out.close('}');
  }
  return out.close(']').close('}').take();
}

}  // namespace netsplit::gui
