// A course in the window: opens its runs, and follows the student through them.

#include <QStatusBar>

#include <algorithm>
#include <utility>

#include "gui/window/course/course_view.hpp"
#include "gui/window/lesson/lesson_view.hpp"
#include "gui/window/lesson/question_card.hpp"
#include "gui/window/main_window/header.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/start/remembered.hpp"
#include "gui/window/start/start_page.hpp"
#include "gui/window/start/ways_in.hpp"
#include "sim/course/words.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kLessonOfCourse{"Lesson {} of {}", "Lección {} de {}"};
constexpr Text kBackToLesson{"Back to the lesson ▶", "Volver a la lección ▶"};

bool is_same_run(const Draft& draft, const course::Run& run) {
  const Overrides& own = draft.overrides();
  return !draft.is_other_run() && own.variant == run.overrides.variant && own.sets == run.overrides.sets &&
         own.seed == run.overrides.seed;
}

}  // namespace

void MainWindow::connect_course() {
  connect(&start_->ways(), &WaysIn::lessons_asked, this, &MainWindow::show_course);
  connect(&start_->ways(), &WaysIn::next_lesson_asked, this, [this] {
    show_course();
    if (student_->course() == nullptr) return;
    if (const course::Lesson* next = student_->progress().next_in(*student_->course())) course_->go_on(*next);
  });
  connect(course_, &CourseView::scenarios_asked, this, [this] { show_start_page(true); });
  connect(course_, &CourseView::lesson_run_asked, this, &MainWindow::open_lesson_run);
  connect(course_, &CourseView::further_run_asked, this,
          [this](const course::Lesson& lesson, const course::Run& run, const UserText& says) {
            if (open_course_run({&lesson, run, false})) lesson_->set_course({says, kBackToLesson});
          });
  connect(lesson_, &LessonView::end_passed, this, &MainWindow::leave_course_run, Qt::QueuedConnection);
  lesson_->card().on_answer = [this](const course::GivenAnswer& given) {
    if (const course::LessonRun* part = attempted_run())
      student_->update(
          [&](course::Progress& progress) { course::add_answer(progress.attempts[part->id], given); });
  };
  connect(&desk_, &Desk::changed, this, [this](Change change) {
    if (course_run_ && desk_.draft().path() != course_run_->run.path) forget_course_run();
    if (change == Change::moment) note_progress();
  });
  connect(student_, &Student::warned, this,
          [this](const UserText& warning) { statusBar()->showMessage(desk_.text(warning), 10'000); });
  // A course in the current folder comes first, then the last one, then the shipped one.
  for (const std::string& file : {course::find_course("."), remembered_course(), course::default_course()})
    if (student_->course() == nullptr && !file.empty()) student_->open(file);
}

void MainWindow::fill_course_card() {
  const course::Course* open = student_->course();
  if (open == nullptr) return;
  const course::Progress& progress = student_->progress();
  WaysIn::CourseCard card{
      .title = say(course::words::all_done),
      .about = joined(open->title, " · ",
                      say(course::words::lessons_done, progress.done_in(*open), open->lessons.size())),
      .warning = student_->warning(),
      .chapters = open->chapters.size(),
      .chapter = open->chapters.size()};
  if (const course::Lesson* next = progress.next_in(*open)) {
    card.place = joined(say(kLessonOfCourse, next->number, open->lessons.size()), " · ",
                        both(course::minutes_text(next->minutes)));
    card.title = next->title;
    card.go_on = progress.run_in(*next) ? course::words::go_on : course::words::start;
    card.chapter = next->chapter;
  }
  start_->ways().set_course(std::move(card));
}

Problems MainWindow::open_course(const std::string& file) {
  Problems problems = student_->open(file);
  if (problems.has_errors()) return problems;
  forget_course_run();
  remember_course(file);
  show_course();
  if (!problems.empty())
    statusBar()->showMessage(QString::fromStdString(problems.sorted().front().to_text(desk_.language())),
                             20'000);
  return problems;
}

void MainWindow::show_course() {
  if (student_->course() == nullptr) return ask_open();
  course_->show_page(CourseView::Page::lessons);
  show_view(View::course);
}

bool MainWindow::open_course_run(CourseRun opened) {
  if (!may_drop_edits()) return false;
  try {
    // Its errors name the lesson.
    course::prepare(opened.run);
  } catch (const BadInput& error) {
    show_problems(error.problems());
    return false;
  }
  if (const Problems problems = open(opened.run.path, opened.run.overrides); problems.has_errors())
    return show_problems(problems), false;
  show_view(View::lesson);
  header_->set_lesson(say(kLessonOfCourse, opened.lesson->number, student_->course()->lessons.size()),
                      opened.lesson->title);
  course_run_ = std::move(opened);
  return true;
}

void MainWindow::open_lesson_run(const course::Lesson& lesson, std::size_t position, bool is_review) {
  const course::LessonRun& part = lesson.runs[position];
  if (!open_course_run({&lesson, part.run, true, !is_review, position})) return;
  if (!is_review) student_->update([&](course::Progress& progress) { progress.begin(part); });
  const UserText place = say(kLessonOfCourse, lesson.number, student_->course()->lessons.size());
  if (lesson.runs.size() == 1) header_->set_lesson(place, lesson.title);
  else
    header_->set_lesson(joined(place, " · ", say(course::words::run_of, position + 1, lesson.runs.size())),
                        part.title.empty() ? lesson.title : part.title);
  // The description of a scenario may give its answers away, and the student has read the introduction.
  lesson_->set_course(
      {lesson.before.empty() && part.says.empty() ? desk_.blueprint()->scenario.about : part.says,
       course::words::to_results});
  const Duration at = student_->progress().lesson == part.id ? student_->progress().at : Duration{0};
  lesson_->card().set_answers(is_review ? student_->progress().answers_in(part)
                                        : student_->progress().attempt_in(part));
  desk_.seek(is_review ? desk_.blueprint()->end() : std::min(kStart + at, desk_.blueprint()->end()));
}

void MainWindow::forget_course_run() {
  if (!std::exchange(course_run_, std::nullopt)) return;
  lesson_->set_course({});
  header_->set_lesson({}, {});
}

const course::LessonRun* MainWindow::attempted_run() const {
  const bool counts = course_run_ && course_run_->is_attempt && is_same_run(desk_.draft(), course_run_->run);
  return counts ? &course_run_->lesson->runs[course_run_->position] : nullptr;
}

void MainWindow::note_progress() {
  const course::LessonRun* part = attempted_run();
  const Bookmark* stop = desk_.current_stop();
  if (part == nullptr || stop == nullptr || stop->at == student_->progress().at) return;
  student_->update([&](course::Progress& progress) { progress.reach(*part, stop->at); });
}

void MainWindow::leave_course_run() {
  if (!course_run_) return;
  if (course_run_->is_own) {
    if (std::exchange(course_run_->is_attempt, false))
      student_->update([this](course::Progress& progress) {
        progress.finish(*course_run_->lesson, course_run_->position);
      });
    course_->show_results(*course_run_->lesson, course_run_->position);
  } else if (course_->page() == CourseView::Page::results) {
    course_->come_back();
  }
  show_view(View::course);
}

void MainWindow::go_before_course_run() {
  if (!course_run_->is_own) return leave_course_run();
  if (course_run_->position > 0) course_->show_results(*course_run_->lesson, course_run_->position - 1);
  else course_->show_page(CourseView::Page::introduction, course_run_->lesson);
  show_view(View::course);
}

}  // namespace netsplit::gui
