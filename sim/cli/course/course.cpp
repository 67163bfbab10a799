// netsplit course: lists the lessons of a course, takes a student through one, and serves the teacher.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/base/suggest.hpp"
#include "sim/cli/course/answers_output.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/cli/course/predict.hpp"
#include "sim/cli/run/run_files.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/course/answer_file.hpp"
#include "sim/course/documents.hpp"
#include "sim/course/markup.hpp"
#include "sim/course/progress_file.hpp"
#include "sim/course/words.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/file_kind.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kAnswersOfOtherSheet{"this file has the answers to another sheet",
                                    "este archivo tiene las respuestas de otra tarea"};
constexpr Text kAnswersOfOtherSheetHint{"name another file with --answers",
                                        "indique otro archivo con --answers"};
constexpr Text kCourseOrLessonUnknown{"there is no course or lesson {}",
                                      "no existe ningún curso ni lección {}"};
constexpr Text kLessonUnknown{"there is no lesson {}", "no existe la lección {}"};
constexpr Text kLessonUnknownHint{"write a number from 1 to {}, a lesson's name, or next",
                                  "escriba un número del 1 al {}, el nombre de una lección o next"};
constexpr Text kCourseNeedsLesson{"this flag needs a lesson", "esta opción necesita una lección"};
constexpr Text kCourseIsWhole{"this flag applies to the whole course: leave the lesson out",
                              "esta opción se aplica a todo el curso: no indique la lección"};
constexpr Text kCourseOneFlag{"this flag cannot be combined with {}",
                              "esta opción no se puede combinar con {}"};
constexpr Text kLessonWithoutExercise{"lesson {} has no exercise", "la lección {} no tiene ejercicio"};
constexpr Text kLessonHead{"Lesson {0} of {1}: {2} ({3})", "Lección {0} de {1}: {2} ({3})"};
constexpr Text kLessonPaused{"You stopped in this lesson. To continue:",
                             "Ha dejado la lección a medias. Para continuar:"};
constexpr Text kLessonPicture{"The window and the pages show a picture here: {}",
                              "La ventana y las páginas muestran aquí una imagen: {}"};
constexpr Text kLessonWatch{"To watch this run in a window:", "Para ver esta ejecución en una ventana:"};
constexpr Text kLessonWatchInCourse{"To watch this run, open its lesson in the window:",
                                    "Para ver esta ejecución, abra su lección en la ventana:"};
constexpr Text kCourseRestarted{"Your progress in this course is deleted.",
                                "Se ha borrado su progreso en este curso."};
constexpr Text kCourseNoAnswers{"you have no answers in a finished lesson",
                                "no tiene respuestas en ninguna lección terminada"};
constexpr Text kCourseNoAnswersHint{"finish a lesson first", "termine antes una lección"};

constexpr Text kSheetUnfinished{"The input ended before the last field.",
                                "La entrada terminó antes del último campo."};

constexpr std::string_view kCourseFlags[] = {"--check", "--statement", "--assignment", "--claims",
                                             "--notes", "--collect",   "--restart"};

/// The word for a course that the user has not named.
std::string default_word(const course::Course& course) {
  return course::find_course(course.name) == course.file ? course.name : course.file;
}

/// A student's session with one course.
class Student {
 public:
  /// `named`: the word by which the user named the course; may be empty.
  Student(const course::Course& course, const std::string& named, const Dialogue& dialogue)
      : course_(course),
        dialogue_(dialogue),
        command_(dialogue.terminal().program + " course" + (named.empty() ? "" : " " + shell_file(named))),
        window_command_(printable(fmt::format("{} gui {}{}", dialogue.terminal().program,
                                              shell_file(named.empty() ? default_word(course) : named),
                                              dialogue.terminal().language_flag))),
        file_(course::progress_path(course), [&terminal = dialogue.terminal()](const UserText& warning) {
          complain(terminal, warning.in(terminal.language));
        }) {}

  void list() const {
    dialogue_.write(course_.title, Ink::bold);
    if (!course_.about.empty()) dialogue_.write(course_.about);
    std::size_t title_width = 0;
    for (const course::Lesson& lesson : course_.lessons)
      title_width = std::max(title_width, display_width(dialogue_.in(lesson.title)));
    const course::Lesson* next = progress().next_in(course_);
    for (const course::Lesson& lesson : course_.lessons) {
      if (lesson.number == 1 || course_.lessons[lesson.number - 2].chapter != lesson.chapter) {
        print(dialogue_.terminal(), "\n");
        if (!course_.chapters[lesson.chapter].empty())
          dialogue_.write(course_.chapters[lesson.chapter], Ink::bold);
      }
      const char* sign = &lesson == next ? ">" : progress().done.contains(lesson.id) ? "✔" : " ";
      print(dialogue_.terminal(),
            fmt::format("{} {:>2}  {}  {}  {}\n", sign, lesson.number,
                        pad_right(dialogue_.in(lesson.title), title_width),
                        pad_left(course::minutes_text(lesson.minutes), 6), printable(lesson.name)));
    }
    print_next(next);
  }

  /// Null if `word` is "next" and all lessons are done. Throws BadInput.
  const course::Lesson* lesson_called(const std::string& word, const Text& unknown) const {
    if (const course::Lesson* named = course_.find(word)) return named;
    if (word == "next") return progress().next_in(course_);
    std::vector<std::string> names;
    for (const course::Lesson& lesson : course_.lessons) {
      if (word == fmt::to_string(lesson.number)) return &lesson;
      names.push_back(lesson.name);
    }
    refuse_folder(word);
    const auto near = nearest(word, std::span<const std::string>(names));
    throw BadInput("course", say(unknown, shown(word)),
                   near ? say(sentence::did_you_mean, *near) : say(kLessonUnknownHint, names.size()));
  }

  void take(const course::Lesson& lesson, const Arguments& arguments) {
    std::vector<course::Quiz> quizzes;
    quizzes.reserve(lesson.runs.size());
    for (const course::LessonRun& part : lesson.runs)
      quizzes.push_back(course::quiz_of(course::prepare(part.run)));
    check_answer_file(quizzes, arguments);
    print_head(lesson);
    dialogue_.list(course::words::objectives, lesson.objectives);
    dialogue_.markup(lesson.before.empty() ? course::as_markup(quizzes.front().blueprint->scenario.about)
                                           : lesson.before);
    print_caption(lesson.picture);
    if (progress().done.contains(lesson.id) && course::has_answers(course::part_of(progress(), lesson)))
      dialogue_.paragraph(say(course::words::answers_stay), Ink::dim);

    std::size_t run = progress().run_in(lesson).value_or(0);
    // A single run writes the file of --answers itself, as `run --predict` does.
    const bool is_single = lesson.runs.size() == 1;
    while (run < lesson.runs.size() &&
           take_run(lesson, run, quizzes[run], is_single ? arguments : Arguments{}))
      ++run;
    const course::Progress own = course::part_of(progress(), lesson);
    if (!is_single && arguments.has("--answers") && course::has_answers(own)) save_answers(own, arguments);
    if (run < lesson.runs.size()) {
      dialogue_.paragraph(say(kLessonPaused));
      return print_command(word_for(lesson));
    }
    print_end(lesson);
    print_next(course_.after(lesson) != nullptr ? course_.after(lesson) : progress().next_in(course_));
  }

  void exercise(const course::Lesson& lesson) const {
    if (!lesson.exercise) throw BadInput("--exercise", say(kLessonWithoutExercise, lesson.number));
    if (!std::holds_alternative<course::Programming>(lesson.exercise->kind))
      course::prepare(lesson.exercise->run);
    dialogue_.write(joined(say(course::words::exercise), ": ", course::heading_of(lesson)), Ink::bold);
    try {
      do_exercise(*lesson.exercise, dialogue_);
    } catch (const EndOfInput&) {
      return;  // The student gives up.
    }
  }

  /// Writes the file of --answers. Throws BadInput if there are no answers.
  void save_answers(const course::Progress& saved, const Arguments& arguments) const {
    if (!course::has_answers(saved))
      throw BadInput("--answers", say(kCourseNoAnswers), say(kCourseNoAnswersHint));
    const std::string file = arguments.value("--answers").value_or(""),
                      who = arguments.value("--name").value_or("");
    const Language language = dialogue_.terminal().language;
    write_file(file, course::with_earlier_answers(course::answer_table(who, course_, saved, language),
                                                  earlier_answers(arguments, file, who), language));
    dialogue_.write(say(course::words::answers_saved, file));
  }

  void hand_in(const std::string& sheet, const Arguments& arguments) {
    const course::Handout handout = course::read_handout(sheet, course_);
    const std::string file =
        arguments.value("--answers").value_or(std::filesystem::path(sheet).stem().string() + ".csv");
    check_answers_output(arguments, file);
    const std::vector<course::SavedAnswer> earlier = earlier_answers(arguments, file, handout.student);
    for (const course::SavedAnswer& row : earlier)
      if (row.is_exercise() && row.given.run != handout.code && !row.given.answer.empty())
        throw BadInput(printable(file), say(kAnswersOfOtherSheet), say(kAnswersOfOtherSheetHint));
    // The file may come from another computer. It is never behind the progress, because each answer is saved.
    if (!earlier.empty())
      file_.update([&](course::Progress& now) { course::take_answers(now, handout, earlier); });
    const Language language = dialogue_.terminal().language;
    const auto save = [&] {
      write_file(file, course::with_earlier_answers(
                           course::hand_in_table(handout, course_, progress(), language), earlier, language));
    };
    try {
      do_assignment(handout, course_, file_, dialogue_, [&] {
        if (!is_free_path(file)) save();
      });
    } catch (const EndOfInput&) {
      dialogue_.write(say(kSheetUnfinished), Ink::yellow);
    }
    dialogue_.paragraph(course::unfinished_lessons(handout, course_, progress()), Ink::yellow);
    save();
    dialogue_.paragraph(say(course::words::answers_saved, file));
  }

  void restart() {
    file_.update([](course::Progress& now) { now = {}; });
    dialogue_.write(say(kCourseRestarted));
  }

  const course::Progress& progress() const { return file_.progress(); }

 private:
  /// False if the input ends first.
  bool take_run(const course::Lesson& lesson, std::size_t run, const course::Quiz& quiz,
                const Arguments& arguments) {
    const course::LessonRun& part = lesson.runs[run];
    dialogue_.paragraph(course::heading_of(lesson, run), Ink::bold);
    if (!part.says.empty()) dialogue_.write(part.says);
    const PredictionListener listener{
        [&](Duration at) { file_.update([&](course::Progress& now) { now.reach(part, at); }); },
        [&](const course::GivenAnswer& given) {
          file_.update([&](course::Progress& now) { course::add_answer(now.attempts[part.id], given); });
        }};
    try {
      ask_predictions(quiz, progress().attempt_in(part), dialogue_.terminal(), listener);
    } catch (const EndOfInput&) {
      return false;
    }
    file_.update([&](course::Progress& now) { now.finish(lesson, run); });
    conclude_predictions(quiz, progress().answers_in(part), arguments, dialogue_.terminal());
    dialogue_.markup(part.after);
    print_watch(part.run);
    return true;
  }

  void print_watch(const course::Run& run) const {
    const Terminal& terminal = dialogue_.terminal();
    const bool is_long = has_long_command(run);
    dialogue_.paragraph(say(is_long ? kLessonWatchInCourse : kLessonWatch));
    print(terminal, fmt::format("  {}\n", is_long ? window_command_ : run_line(run, terminal, "gui")));
  }

  /// The lesson's number, unless another lesson has that as its name.
  std::string word_for(const course::Lesson& lesson) const {
    const std::string number = fmt::to_string(lesson.number);
    return course_.find(number) == nullptr ? number : printable(shell_word(lesson.name));
  }

  void print_command(const std::string& words) const {
    print(dialogue_.terminal(),
          fmt::format("  {} {}{}\n", command_, words, dialogue_.terminal().language_flag));
  }

  void print_head(const course::Lesson& lesson) const {
    dialogue_.write(say(kLessonHead, lesson.number, course_.lessons.size(), lesson.title,
                        course::minutes_text(lesson.minutes)),
                    Ink::bold);
    if (const UserText bases = course::bases_of(lesson, course_); !bases.empty())
      dialogue_.write(bases, Ink::dim);
  }

  void print_caption(const std::optional<course::Picture>& picture) const {
    if (picture) dialogue_.paragraph(say(kLessonPicture, picture->says), Ink::dim);
  }

  void print_end(const course::Lesson& lesson) const {
    const Terminal& terminal = dialogue_.terminal();
    if (!lesson.columns.empty()) {
      dialogue_.paragraph(say(course::words::all_runs), Ink::bold);
      dialogue_.table(course::table_of(lesson));
    }
    if (!lesson.takeaway.empty())
      dialogue_.paragraph(joined(say(course::words::takeaway), ": ", course::plain_text(lesson.takeaway)),
                          Ink::bold);
    dialogue_.list(course::words::reading, lesson.reading);
    if (!lesson.tries.empty()) dialogue_.paragraph(say(course::words::try_this), Ink::bold);
    for (const course::Try& further : lesson.tries) {
      dialogue_.write(further.says, Ink::plain, "- ");
      print(terminal,
            "  " + run_line(further.run, terminal) + (has_questions(further.run) ? " --predict" : "") + "\n");
    }
    print_caption(lesson.summary);
    if (!lesson.exercise) return;
    dialogue_.paragraph(say(course::words::exercise), Ink::bold);
    dialogue_.markup(lesson.exercise->task);
    print_command(word_for(lesson) + " --exercise");
  }

  /// False for a broken run: its own command reports that.
  static bool has_questions(const course::Run& run) {
    try {
      return course::has_questions(course::prepare(run)->scenario);
    } catch (const BadInput&) {
      return false;
    }
  }

  void print_next(const course::Lesson* next) const {
    const UserText done =
        say(course::words::lessons_done, progress().done_in(course_), course_.lessons.size());
    if (next == nullptr) return dialogue_.paragraph(say(course::words::all_done));
    dialogue_.paragraph(
        joined(done, ". ",
               say(course::words::time_left, course::minutes_text(progress().minutes_left_in(course_)))));
    dialogue_.write(joined(say(progress().heading_for(*next)), ": ", course::heading_of(*next)));
    print_command(word_for(*next));
  }

  const course::Course& course_;
  const Dialogue& dialogue_;
  std::string command_, window_command_;
  course::ProgressFile file_;
};

void check_course_flags(const Arguments& arguments, bool has_lesson) {
  std::string_view first;
  for (const std::string_view flag : kCourseFlags) {
    if (!arguments.has(flag)) continue;
    if (has_lesson) throw BadInput(std::string(flag), say(kCourseIsWhole));
    if (!first.empty()) throw BadInput(std::string(flag), say(kCourseOneFlag, first));
    first = flag;
  }
  if (arguments.has("--exercise")) {
    if (!has_lesson) throw BadInput("--exercise", say(kCourseNeedsLesson));
    first = "--exercise";
  }
  if (arguments.has("--answers") && !first.empty() && first != "--assignment")
    throw BadInput("--answers", say(kCourseOneFlag, first));
  check_answer_flags(arguments);
}

int act_on_course(const Arguments& arguments, const Terminal& terminal) {
  const std::vector<std::string>& words = arguments.words();
  const std::string file = course_file_of(words);
  const bool is_named = !words.empty() && (file == words[0] || !course::find_course(words[0]).empty());
  const bool has_lesson = words.size() > (is_named ? 1U : 0U);
  Problems problems;
  auto course = course::read_course(file, problems);
  if (course) course::use_programs(*course, terminal.programs);
  if (!course) throw BadInput(std::move(problems));
  const Dialogue dialogue(terminal);
  Student student(*course, is_named ? words[0] : "", dialogue);
  const course::Lesson* lesson =
      has_lesson ? student.lesson_called(words.back(), is_named ? kLessonUnknown : kCourseOrLessonUnknown)
                 : nullptr;
  check_course_flags(arguments, has_lesson);
  // A mistake does not keep students from their lessons.
  if (arguments.has("--check") && problems.refuse_mistakes()) throw BadInput(std::move(problems));
  if (arguments.has("--check")) return check_whole(*course, problems, dialogue);
  const auto notes =
      arguments.has("--notes") ? course::notes_document(*course, terminal.language, problems) : std::nullopt;
  if (arguments.has("--notes")) problems.refuse_mistakes();
  if (problems.has_errors()) throw BadInput(std::move(problems));
  if (!problems.empty() && lesson == nullptr) complain(terminal, problems);

  if (notes) print(terminal, *notes);
  else if (arguments.has("--claims")) print(terminal, course::claims_document(*course, terminal.language));
  else if (arguments.has("--collect")) print_tally(*course, arguments.values("--collect"), dialogue);
  else if (const auto sheet = arguments.value("--assignment")) student.hand_in(*sheet, arguments);
  else if (arguments.has("--restart")) student.restart();
  else if (const auto number = arguments.value("--statement")) print_statement(*course, *number, dialogue);
  else if (arguments.has("--answers") && !has_lesson) student.save_answers(student.progress(), arguments);
  else if (lesson == nullptr) student.list();
  else if (arguments.has("--exercise")) student.exercise(*lesson);
  else student.take(*lesson, arguments);
  return exit_code::as_stated;
}

}  // namespace

Command course_command() {
  Command command;
  command.word = "course";
  command.about = {"Follow a course: lessons in order, with predictions and exercises.",
                   "Sigue un curso: lecciones en orden, con predicciones y ejercicios."};
  command.usage = "[COURSE] [LESSON]";
  command.operands = {
      "COURSE: a folder with a course.json, or a shipped course. Default: course.json of the current folder, "
      "otherwise distributed-systems. LESSON: a number, a name, or next",
      "COURSE: una carpeta con un course.json, o un curso incluido. Por defecto, el course.json de la carpeta "
      "actual o, si no lo hay, distributed-systems. LESSON: un número, un nombre o next"};
  command.more = {
      "Without a lesson, it lists the lessons and marks those that you have done; with --answers, it saves your answers to all of them. The commands gui and page also take a course.",
      "Si no se indica una lección, muestra la lista y marca las que ya ha hecho; con --answers, guarda sus respuestas a todas ellas. Los comandos gui y page también aceptan un curso."};
  command.flags = {
      {"--exercise", "", "", {"do the exercise of the lesson", "hace el ejercicio de la lección"}}};
  for (const Flag& flag : answer_file_flags()) command.flags.push_back(flag);
  const std::vector<Flag> of_course = {
      {"--assignment",
       "",
       "FILE",
       {"fill in your sheet, and save the CSV file to hand in",
        "rellena su hoja de la tarea y guarda el archivo CSV para entregar"}},
      {"--restart", "", "", {"delete your progress in the course", "borra su progreso en el curso"}},
      {"--claims",
       "",
       "",
       {"print the statements of the course with their verdicts and figures, as Markdown",
        "imprime en Markdown las afirmaciones del curso, con sus veredictos y cifras"}},
      {"--statement",
       "",
       "N",
       {"print statement N, and measure its figure", "imprime la afirmación N y mide su cifra"}},
      {"--notes",
       "",
       "",
       {"print the teacher's notes with all answers, as Markdown",
        "imprime en Markdown las notas para el docente, con todas las respuestas"}},
      {"--collect",
       "",
       "FOLDER",
       {"count the answers that students saved, and print them beside the truth",
        "cuenta las respuestas que guardaron los estudiantes y las muestra junto a las correctas"},
       true},
      {"--check",
       "",
       "",
       {"run every lesson, exercise and figure, and report what is wrong",
        "ejecuta todas las lecciones, ejercicios y cifras, e informa de los errores"}}};
  command.flags.append_range(of_course);
  command.exit = {"0 done, 1 --check found an error, 2 wrong input, 4 protocol crashed",
                  "0 hecho, 1 --check halló un error, 2 entrada errónea, 4 falló un protocolo"};
  command.examples = {{"course", {"the lessons of the shipped course", "las lecciones del curso incluido"}},
                      {"course next", {"continue where you stopped", "continúa donde lo dejó"}},
                      {"course 1 --exercise", {"the exercise of lesson 1", "el ejercicio de la lección 1"}}};
  command.most_words = 2;
  command.act = act_on_course;
  return command;
}

}  // namespace netsplit::cli
