#include "gui/window/course/course_view.hpp"

#include <QBoxLayout>
#include <QLabel>
#include <QMessageBox>
#include <QPushButton>
#include <QScrollBar>

#include <QFileDialog>
#include "gui/window/course/assignment_form.hpp"
#include "gui/window/course/exercise_form.hpp"
#include "gui/window/course/save_answers.hpp"
#include "gui/window/course/syllabus.hpp"
#include "sim/course/answer_file.hpp"
#include "sim/course/display_names.hpp"
#include "sim/course/markup.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/course/words.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kAllScenarios{"All scenarios", "Todos los escenarios"};
constexpr Text kHowALessonGoes{
    "If the run stops at a question, answer it. Continue with the buttons below the picture or with Page Down.",
    "Si la ejecución se detiene en una pregunta, respóndala. Continúe con los botones que hay bajo el dibujo, o con Av Pág."};
constexpr Text kNoQuestionsInLesson{"This lesson has no questions.", "Esta lección no tiene preguntas."};
constexpr Text kOpenRun{"▶ Watch", "▶ Ver"};
constexpr Text kBackToResults{"◀ Back to the lesson", "◀ Volver a la lección"};
constexpr Text kQuestionUnanswerable{"none in this run: {}", "ninguna en esta ejecución: {}"};

/// The width of a paragraph that is easy to read. Unit: pixels at the usual text size.
constexpr double kReadingWidth = 760;

std::tuple<Language, bool, bool> look_of(const Desk& desk) {
  return {desk.language(), desk.theme().projector, desk.theme().dark};
}

/// A column in the middle of the page.
Sheet narrow(const Sheet& sheet) {
  auto* column = new QWidget;
  column->setMaximumWidth(static_cast<int>(kReadingWidth * sheet.desk().theme().scale()));
  const Sheet row = sheet.row();
  row.stretch();
  row.layout().addWidget(column, 100);
  row.stretch();
  return Sheet(sheet.desk(), new QVBoxLayout(column)).column();
}

}  // namespace

CourseView::CourseView(const Desk& desk, Student& student)
    : desk_(desk), student_(student), look_(look_of(desk)) {
  setWidgetResizable(true);
  setFrameShape(QFrame::NoFrame);
  connect(&desk, &Desk::changed, this, [this] {
    if (std::exchange(look_, look_of(desk_)) != look_of(desk_) && widget() != nullptr) build();
  });
}

void CourseView::select(const course::Lesson* lesson, std::size_t run) {
  if (lesson == lesson_ && run == run_) return;
  lesson_ = lesson;
  run_ = run;
  next_try_ = 0;
  seen_tries_.clear();
  background_.reset();
  quiz_.reset();
  trouble_ = {};
}

void CourseView::show_page(Page page, const course::Lesson* lesson) {
  page_ = page;
  select(lesson, lesson == nullptr ? 0 : lesson->runs.size() - 1);
  if (page == Page::introduction) next_try_ = 0;
  if (page == Page::results) find_answers();
  build();
}

void CourseView::show_results(const course::Lesson& lesson, std::size_t run) {
  page_ = Page::results;
  select(&lesson, run);
  find_answers();
  build();
}

void CourseView::open_assignment(const std::string& file) {
  handout_ = course::read_handout(file, *student_.course());
  show_page(Page::assignment);
}

void CourseView::ask_for_assignment() {
  const QString file =
      QFileDialog::getOpenFileName(this, QString(), QString(), QStringLiteral("JSON (*.json)"));
  try {
    if (!file.isEmpty()) open_assignment(file.toStdString());
  } catch (const BadInput& error) {
    QMessageBox box(QMessageBox::Warning, QStringLiteral("netsplit"),
                    QString::fromStdString(error.problems().to_text(desk_.language())), QMessageBox::Ok,
                    this);
    box.setTextFormat(Qt::PlainText);
    box.exec();
  }
}

void CourseView::begin_runs() {
  Q_EMIT lesson_run_asked(*lesson_, student_.progress().run_in(*lesson_).value_or(0), false);
}

void CourseView::go_on(const course::Lesson& lesson) {
  show_page(Page::introduction, &lesson);
  if (student_.progress().run_in(lesson)) begin_runs();
}

void CourseView::go_to_next_lesson() {
  const course::Lesson* next = student_.course()->after(*lesson_);
  show_page(next != nullptr ? Page::introduction : Page::lessons, next);
}

void CourseView::go_to_previous_lesson() {
  const course::Course& course = *student_.course();
  for (const course::Lesson& earlier : course.lessons) {
    if (course.after(earlier) != lesson_ || !student_.progress().done.contains(earlier.id)) continue;
    show_page(Page::results, &earlier);
    next_try_ = earlier.tries.size();
    return;
  }
  show_page(Page::lessons);
}

void CourseView::open_try(std::size_t position) {
  next_try_ = position + 1;
  seen_tries_.insert(position);
  const course::Try& further = lesson_->tries[position];
  Q_EMIT further_run_asked(*lesson_, further.run, further.says);
}

void CourseView::turn(int by) {
  QScrollBar* bar = verticalScrollBar();
  if (bar->value() != (by > 0 ? bar->maximum() : bar->minimum()))
    return bar->triggerAction(by > 0 ? QScrollBar::SliderPageStepAdd : QScrollBar::SliderPageStepSub);
  switch (page_) {
    case Page::lessons:
      if (const course::Lesson* next = student_.progress().next_in(*student_.course());
          next != nullptr && by > 0)
        go_on(*next);
      break;
    case Page::introduction:
      if (by > 0) begin_runs();
      else go_to_previous_lesson();
      break;
    case Page::results:
      // A second press of a clicker must not skip results that are not there yet.
      if (by < 0) Q_EMIT lesson_run_asked(*lesson_, run_, true);
      else if (!quiz_ && trouble_.empty()) break;
      else if (has_next_run()) Q_EMIT lesson_run_asked(*lesson_, run_ + 1, false);
      else if (next_try_ < lesson_->tries.size()) open_try(next_try_);
      else if (lesson_->summary) show_page(Page::summary, lesson_);
      else go_to_next_lesson();
      break;
    case Page::assignment: break;
    case Page::summary:
    case Page::exercise:
      if (by > 0) go_to_next_lesson();
      else show_page(Page::results, lesson_);
      break;
  }
}

void CourseView::build() {
  auto* content = new QWidget;
  QPalette paper = palette();
  paper.setColor(QPalette::Window, desk_.theme().background());
  content->setPalette(paper);
  content->setAutoFillBackground(true);
  const Sheet sheet = Sheet(desk_, new QVBoxLayout(content)).column();
  switch (page_) {
    case Page::lessons: build_lessons(sheet); break;
    case Page::introduction: build_introduction(sheet); break;
    case Page::results: build_results(sheet); break;
    case Page::summary: build_summary(sheet); break;
    case Page::exercise: build_exercise(sheet); break;
    case Page::assignment: build_assignment(sheet); break;
  }
  sheet.stretch();
  // A button of the old page may have asked for this one.
  if (QWidget* old = takeWidget()) old->deleteLater();
  setWidget(content);
  setFocusProxy(nullptr);
  for (QPushButton* button : content->findChildren<QPushButton*>())
    if (button->property("is_main").toBool()) setFocusProxy(button);
  if (isVisible()) setFocus();
}

void CourseView::build_lessons(const Sheet& sheet) {
  const Sheet buttons =
      add_next_lesson(sheet, student_, [this](const course::Lesson& lesson) { go_on(lesson); });
  buttons.button(say(kAllScenarios), [this] { Q_EMIT scenarios_asked(); });
  sheet.text(student_.course()->about, Sheet::Style::remark);
  add_chapters(sheet, student_,
               [this](const course::Lesson& lesson) { show_page(Page::introduction, &lesson); });
  const Sheet last = sheet.row();
  last.button(say(course::words::open_assignment), [this] { ask_for_assignment(); });
  if (student_.progress().done.empty() && student_.progress().lesson.empty()) return last.stretch();
  if (course::has_answers(student_.progress()))
    last.button(say(course::words::save_all_answers), [this] {
      ask_to_save_answers(this, desk_, student_.course()->name,
                          [all = *student_.course(), progress = student_.progress()](const std::string& who,
                                                                                     Language language) {
                            return course::answer_table(who, all, progress, language);
                          });
    });
  last.button(say(course::words::start_over), [this] {
    if (QMessageBox::question(this, QStringLiteral("netsplit"), desk_.text(course::words::ask_start_over)) !=
        QMessageBox::Yes)
      return;
    student_.update([](course::Progress& progress) { progress = {}; });
    build();
  });
  last.stretch();
}

void CourseView::build_introduction(const Sheet& sheet) {
  const course::Course& course = *student_.course();
  const Sheet text = lesson_->picture ? sheet.beside(*lesson_->picture) : narrow(sheet);
  text.text(joined(course.chapters[lesson_->chapter], " · ", both(course::minutes_text(lesson_->minutes))),
            Sheet::Style::remark);
  text.text(course::heading_of(*lesson_), Sheet::Style::title);
  text.text(course::bases_of(*lesson_, course), Sheet::Style::remark);
  text.markup(lesson_->before);
  text.list(course::words::objectives, lesson_->objectives);
  text.text(lesson_->picture ? lesson_->picture->says : say(kHowALessonGoes), Sheet::Style::remark);
  if (student_.progress().done.contains(lesson_->id) &&
      course::has_answers(course::part_of(student_.progress(), *lesson_)))
    text.text(say(course::words::answers_stay), Sheet::Style::remark);
  const Sheet buttons = text.row();
  const bool is_begun = student_.progress().run_in(*lesson_).has_value();
  buttons.button(say(is_begun ? course::words::go_on : course::words::start), [this] { begin_runs(); }, true);
  if (student_.progress().done.contains(lesson_->id))
    buttons.button(say(course::words::to_results), [this] { show_page(Page::results, lesson_); });
  buttons.button(say(course::words::all_lessons), [this] { show_page(Page::lessons); });
  buttons.stretch();
  text.stretch();
}

void CourseView::find_answers() {
  if (background_) return;
  background_.emplace().run([run = lesson_->runs[run_].run] { return course::quiz_of(course::prepare(run)); },
                            [this](const course::Quiz& quiz) {
                              quiz_ = quiz;
                              if (page_ == Page::results) build();
                            },
                            [this](const UserText& why) {
                              trouble_ = why;
                              if (page_ == Page::results) build();
                            });
}

void CourseView::add_answers(const Sheet& sheet) {
  sheet.text(trouble_);
  if (!quiz_) return;
  if (quiz_->items.empty()) sheet.text(say(kNoQuestionsInLesson), Sheet::Style::remark);
  const auto shown = [&words = quiz_->blueprint->scenario.words](const UserText& text) {
    return course::with_display_names(text, words);
  };
  for (const course::Prediction& prediction :
       course::predictions_of(*quiz_, student_.progress().answers_in(lesson_->runs[run_]))) {
    const course::GivenAnswer& given = prediction.given;
    Sheet::Comparison answers{shown(prediction.heading()), shown(given.answer), shown(given.right_answer),
                              given.is_right};
    if (!prediction.is_earlier) {
      const Answer& truth = prediction.item->answer;
      if (truth.right.empty()) answers.truth = shown(say(kQuestionUnanswerable, truth.trouble));
      if (const auto number = truth.value ? course::number_in(given.answer.en, *truth.value) : std::nullopt)
        answers.numbers = {static_cast<double>(*number), static_cast<double>(truth.value->number)};
    }
    sheet.compare(answers);
  }
}

void CourseView::add_tries(const Sheet& sheet) {
  if (!lesson_->tries.empty()) sheet.text(say(course::words::try_this), Sheet::Style::remark);
  for (std::size_t i = 0; i < lesson_->tries.size(); ++i) {
    const Sheet row = sheet.row();
    // A projector has room for the whole text of the next run only.
    const bool is_short = desk_.theme().projector && i != next_try_;
    const UserText& says = lesson_->tries[i].says;
    row.layout().setStretchFactor(is_short ? row.line(says) : row.text(says), 1);
    row.button(say(seen_tries_.contains(i) ? course::words::seen : kOpenRun), [this, i] { open_try(i); });
  }
}

void CourseView::add_claims(const Sheet& sheet) {
  if (lesson_->claims.empty()) return;
  auto* list = new QWidget;
  const Sheet rows(desk_, new QVBoxLayout(list));
  rows.layout().setContentsMargins(0, 0, 0, 0);
  sheet.button(say(course::words::claims), [list] { list->setVisible(!list->isVisible()); })
      ->setCheckable(true);
  sheet.layout().addWidget(list);
  list->hide();
  for (const std::size_t position : lesson_->claims) {
    const course::Claim& claim = student_.course()->claims[position];
    const Sheet row = rows.card().row();
    const Sheet words = row.column(1);
    words.text(claim.says, Sheet::Style::heading);
    words.text(joined(say(course::words::verdict, course::name_of(claim.verdict)), " ",
                      joined(claim.note, " ", claim.figure)));
    if (claim.run)
      row.button(say(kOpenRun), [this, &claim] {
        const course::Run& run = *claim.run;
        Q_EMIT further_run_asked(*lesson_, run.overrides.sets.empty() ? run : course::without_stops(run),
                                 claim.says);
      });
  }
}

void CourseView::build_results(const Sheet& sheet) {
  const Sheet head = sheet.row();
  head.layout().setStretchFactor(head.text(course::heading_of(*lesson_), Sheet::Style::title), 1);
  const bool is_last = !has_next_run() && student_.course()->after(*lesson_) == nullptr;
  head.button(say(course::words::all_lessons), [this] { show_page(Page::lessons); }, is_last);
  if (has_next_run())
    head.button(
        say(course::words::next_run), [this] { Q_EMIT lesson_run_asked(*lesson_, run_ + 1, false); }, true);
  else if (!is_last) head.button(say(course::words::next_lesson), [this] { go_to_next_lesson(); }, true);
  // The explanation follows the answers, so it waits for them.
  if (!quiz_ && trouble_.empty()) {
    sheet.text(say(course::words::running), Sheet::Style::remark);
    return;
  }
  const Sheet both_sides = sheet.row();
  const Sheet left = has_next_run() ? narrow(both_sides.column()) : both_sides.column(3);
  left.text(course::heading_of(*lesson_, run_), Sheet::Style::heading);
  both_sides.layout().setSpacing(24);
  if (!seen_tries_.empty() && run_ == 0) left.text(say(course::words::first_run), Sheet::Style::remark);
  add_answers(left);
  left.markup(lesson_->runs[run_].after);
  const Sheet buttons = left.row();
  buttons.button(say(course::words::back_to_run), [this] { Q_EMIT lesson_run_asked(*lesson_, run_, true); });
  if (quiz_ && !quiz_->items.empty() && !has_next_run())
    buttons.button(say(course::words::save_answers), [this] { save_answers(); });
  buttons.stretch();
  if (!has_next_run()) {
    add_claims(left);
    add_conclusion(both_sides.column(lesson_->columns.empty() ? 2 : 3));
  }
  left.stretch();
}

void CourseView::add_conclusion(const Sheet& sheet) {
  sheet.table(course::table_of(*lesson_));
  if (!lesson_->takeaway.empty()) sheet.text(say(course::words::takeaway), Sheet::Style::remark);
  sheet.markup(lesson_->takeaway, Sheet::Style::title);
  add_tries(sheet);
  const Sheet onward = sheet.row();
  if (lesson_->summary)
    onward.button(say(course::words::summary), [this] { show_page(Page::summary, lesson_); });
  if (lesson_->exercise)
    onward.button(say(course::words::exercise), [this] { show_page(Page::exercise, lesson_); });
  onward.stretch();
  sheet.list(course::words::reading, lesson_->reading);
  sheet.stretch();
}

void CourseView::build_summary(const Sheet& sheet) {
  const Sheet text = sheet.beside(*lesson_->summary);
  text.text(joined(say(course::words::summary), ": ", lesson_->title), Sheet::Style::title);
  text.text(lesson_->summary->says);
  text.markup(lesson_->takeaway, Sheet::Style::heading);
  const Sheet buttons = text.row();
  const bool is_last = student_.course()->after(*lesson_) == nullptr;
  buttons.button(
      say(is_last ? course::words::all_lessons : course::words::next_lesson), [this] { go_to_next_lesson(); },
      true);
  buttons.button(say(kBackToResults), [this] { show_page(Page::results, lesson_); });
  buttons.stretch();
  text.stretch();
}

void CourseView::build_exercise(const Sheet& sheet) {
  const course::Exercise& exercise = *lesson_->exercise;
  // Curves need the whole width.
  const Sheet page = std::holds_alternative<course::Mystery>(exercise.kind) ? sheet : narrow(sheet);
  const Sheet head = page.row();
  head.layout().setStretchFactor(
      head.text(joined(say(course::words::exercise), ": ", lesson_->title), Sheet::Style::title), 1);
  head.button(say(kBackToResults), [this] { show_page(Page::results, lesson_); });
  page.markup(exercise.task);
  if (std::holds_alternative<course::Programming>(exercise.kind)) {
    page.markup(course::programming_steps(exercise));
    return;
  }
  page.layout().addWidget(make_exercise_form(desk_, exercise, [this, &exercise](const course::Run& run) {
    Q_EMIT further_run_asked(*lesson_, run, course::plain_text(exercise.task));
  }));
}

void CourseView::build_assignment(const Sheet& sheet) {
  const course::Handout& handout = handout_.value();
  const Sheet head = sheet.row();
  head.layout().setStretchFactor(head.text(both(handout.name + ": " + handout.student), Sheet::Style::title),
                                 1);
  head.button(say(course::words::all_lessons), [this] { show_page(Page::lessons); });
  const auto save = [this, &handout] {
    ask_to_save_answers(
        this, desk_, handout.name,
        [handout, all = *student_.course(), progress = student_.progress()](const std::string&,
                                                                            Language language) {
          return course::hand_in_table(handout, all, progress, language);
        },
        handout.student);
  };
  head.button(say(course::words::hand_in), save, true);
  sheet.text(course::unfinished_lessons(handout, *student_.course(), student_.progress()));
  add_assignment(sheet, handout, student_, [this](const course::Handout::Task& task, const course::Run& run) {
    Q_EMIT further_run_asked(*std::ranges::find(student_.course()->lessons, task.lesson, &course::Lesson::id),
                             run, task.text);
  });
}

void CourseView::save_answers() {
  ask_to_save_answers(this, desk_, lesson_->name,
                      [all = *student_.course(), own = course::part_of(student_.progress(), *lesson_),
                       quiz = *quiz_](const std::string& who, Language language) {
                        return course::has_answers(own) ? course::answer_table(who, all, own, language)
                                                        : course::answer_table(who, quiz, {}, language);
                      });
}

}  // namespace netsplit::gui
