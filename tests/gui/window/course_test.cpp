// A course in the window, and the dialog that writes a question.

#include <QAbstractButton>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QTableWidget>
#include <QTimer>

#include <algorithm>

#include "gui/window/course/course_view.hpp"
#include "gui/window/dialogs/ask_dialog.hpp"
#include "gui/window/dialogs/question_dialog.hpp"
#include "tests/cli/course/small_course.hpp"
#include "tests/gui/window/open_lesson.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;

namespace course_window_test {

struct OpenCourse {
  explicit OpenCourse(const std::string& text = netsplit::tests::small_course())
      : desk(Language::english), window(desk) {
    window.resize(1366, 768);
    window.show();
    window.activateWindow();
    REQUIRE(QTest::qWaitForWindowActive(&window, netsplit::tests::kHangMs));
    REQUIRE_FALSE(window.open_course(netsplit::tests::write_small_course(folder, text)).has_errors());
  }
  template <class Widget>
  Widget* find(const QString& words) const {
    for (Widget* widget : window.findChildren<Widget*>())
      if (widget->isVisible() &&
          (widget->text().simplified().contains(words) || widget->accessibleName().contains(words)))
        return widget;
    return nullptr;
  }
  bool says(const QString& words) const {
    return QTest::qWaitFor([&] { return find<QLabel>(words) != nullptr; }, netsplit::tests::kHangMs);
  }
  void press(const QString& words) const {
    INFO(words.toStdString());
    REQUIRE(
        QTest::qWaitFor([&] { return find<QAbstractButton>(words) != nullptr; }, netsplit::tests::kHangMs));
    find<QAbstractButton>(words)->click();
    settle();
  }
  void page_down() {
    QTest::keyClick(&window, Qt::Key_PageDown);
    settle();
  }
  void settle() const {
    QTest::qWait(10);
    REQUIRE(
        QTest::qWaitFor([this] { return !desk.blueprint() || desk.is_settled(); }, netsplit::tests::kHangMs));
  }
  /// Completes the open dialog that saves answers, and returns the file.
  std::string saved_as(const char* name) const {
    auto* dialog = dynamic_cast<AskDialog*>(window.course_view().findChild<QDialog*>());
    REQUIRE(dialog != nullptr);
    const QString path = QString::fromStdString(folder / "ana.csv");
    QTimer::singleShot(0, dialog, [&] {
      auto* files = dialog->findChild<QFileDialog*>();
      files->findChild<QLineEdit*>(QStringLiteral("fileNameEdit"))->setText(path);
      static_cast<QDialog*>(files)->accept();
    });
    dialog->answered(QString::fromUtf8(name));
    REQUIRE(says(QStringLiteral("Your answers are in ") + path));
    return netsplit::tests::text_of(path.toStdString());
  }
  netsplit::tests::Folder folder;
  Desk desk;
  MainWindow window;
};

}  // namespace course_window_test

using namespace course_window_test;

TEST_CASE("a clicker goes through a lesson, its results and its further runs to the next lesson") {
  OpenCourse c;
  CHECK(c.says(QStringLiteral("0 of 2 lessons done")));
  c.page_down();
  CHECK(c.says(QStringLiteral("A cable breaks.")));
  c.page_down();
  REQUIRE(c.window.shows_lesson());
  for (int i = 0; i < 5 && c.window.shows_lesson(); ++i) c.page_down();
  REQUIRE(c.window.course_view().page() == CourseView::Page::results);
  CHECK(c.says(QStringLiteral("Will b suspect a?")));
  CHECK(c.find<QLabel>(QStringLiteral("You said")) == nullptr);
  const QLabel* takeaway = c.find<QLabel>(QStringLiteral("Silence is <b>not</b> death."));
  REQUIRE(takeaway != nullptr);
  CHECK(takeaway->textFormat() == Qt::PlainText);
  const std::size_t tries = c.window.findChild<Student*>()->course()->find("cut")->tries.size();
  REQUIRE(tries > 0);
  for (std::size_t i = 0; i < tries; ++i) {
    c.page_down();
    REQUIRE(c.window.shows_lesson());
    if (i == 0) CHECK(c.desk.blueprint()->scenario.variant == "patient");
    for (int press = 0; press < 5 && c.window.shows_lesson(); ++press) c.page_down();
  }
  c.page_down();
  CHECK(c.says(QStringLiteral("Builds on: 1 The cut")));
  QTest::keyClick(&c.window, Qt::Key_PageUp);
  CHECK(c.says(QStringLiteral("Will b suspect a?")));
  c.page_down();
  CHECK(c.says(QStringLiteral("Builds on: 1 The cut")));
  c.press(QStringLiteral("All lessons"));
  CHECK(c.find<QAbstractButton>(QStringLiteral("1 The cut, 30 min, done")) != nullptr);
}

TEST_CASE("a student continues a lesson where it stopped, and sees the answers beside the truth") {
  OpenCourse c;
  c.press(QStringLiteral("Start"));
  c.press(QStringLiteral("Start"));
  c.page_down();
  c.press(QStringLiteral("no"));
  c.page_down();
  QTest::keyClick(&c.window, Qt::Key_End, Qt::AltModifier);
  CHECK(c.says(QStringLiteral("You stopped here")));
  c.press(QStringLiteral("Continue"));
  CHECK(c.desk.now() == SimTime{std::chrono::seconds{12}});
  c.press(QStringLiteral("To the end"));
  c.press(QStringLiteral("Results"));
  CHECK(c.says(QStringLiteral("✘ wrong")));
  c.press(QStringLiteral("Watch"));
  CHECK(c.desk.blueprint()->scenario.variant == "patient");
  CHECK(c.says(QStringLiteral("Wait longer.")));
  c.desk.seek(c.desk.blueprint()->end());
  c.press(QStringLiteral("Back to the lesson"));
  CHECK(c.says(QStringLiteral("✘ wrong")));
  CHECK(c.says(QStringLiteral("The results of the first run")));
  CHECK(c.find<QAbstractButton>(QStringLiteral("✔ Seen")) != nullptr);
}

TEST_CASE("Page Up leads from the start of a lesson's run to its introduction") {
  OpenCourse c;
  c.page_down();
  c.page_down();
  REQUIRE(c.window.shows_lesson());
  for (int i = 0; i < 5 && c.window.shows_lesson(); ++i) {
    QTest::keyClick(&c.window, Qt::Key_PageUp);
    c.settle();
  }
  CHECK_FALSE(c.window.shows_lesson());
  CHECK(c.says(QStringLiteral("A cable breaks.")));
}

TEST_CASE("the heading of a further run has no settings") {
  const OpenCourse c(R"({"lessons": [{"name": "cut", "scenario": "small",
    "try": [{"says": "Wait less.", "set": {"timeout": "2s"}}]}]})");
  CourseView& view = c.window.course_view();
  view.show_page(CourseView::Page::results, c.window.findChild<Student*>()->course()->find("cut"));
  // The results wait for the true answers.
  CHECK(c.find<QLabel>(QStringLiteral("Wait less.")) == nullptr);
  c.press(QStringLiteral("Watch"));
  CHECK(c.says(QStringLiteral("Lesson 1 of 1")));
  CHECK(c.says(QStringLiteral("Wait less.")));
  CHECK(c.find<QLabel>(QStringLiteral("timeout=")) == nullptr);
}

TEST_CASE("the window saves the answers of all lessons, and confirms that") {
  OpenCourse c;
  c.press(QStringLiteral("Start"));
  c.press(QStringLiteral("Start"));
  c.page_down();
  c.press(QStringLiteral("no"));
  for (int i = 0; i < 5 && c.window.shows_lesson(); ++i) c.page_down();
  c.press(QStringLiteral("All lessons"));
  c.press(QStringLiteral("Save the answers of all lessons"));
  CHECK(netsplit::tests::has(c.saved_as("Ana"), R"("Will b suspect a?","no","wrong")"));
}

TEST_CASE("the window judges a tuning and a diagnosis") {
  const OpenCourse c;
  CourseView& view = c.window.course_view();
  const course::Course& course = *c.window.findChild<Student*>()->course();
  view.show_page(CourseView::Page::exercise, course.find("cut"));
  c.press(QStringLiteral("Check"));
  CHECK(c.says(QStringLiteral("Not yet")));
  view.widget()->findChild<QComboBox*>()->setCurrentIndex(1);
  c.press(QStringLiteral("Check"));
  CHECK(c.says(QStringLiteral("Solved")));

  view.show_page(CourseView::Page::exercise, course.find("patience"));
  c.press(QStringLiteral("Check"));
  CHECK(c.says(QStringLiteral("Choose a node")));
  for (QComboBox* box : view.widget()->findChildren<QComboBox*>()) box->setCurrentIndex(1);
  view.widget()->findChild<QLineEdit*>()->setText(QStringLiteral("21"));
  c.press(QStringLiteral("Check"));
  CHECK(c.says(QStringLiteral("it crashed")));
  const auto labels = view.widget()->findChildren<QLabel*>();
  CHECK(std::count_if(labels.begin(), labels.end(),
                      [](const QLabel* label) { return label->text() == QStringLiteral("✔ right"); }) == 2);
}

TEST_CASE("a missing scenario gives an error that names the lesson, and the course stays open") {
  const OpenCourse c(R"({"lessons": [{"name": "lost", "scenario": "gone"}]})");
  c.press(QStringLiteral("Start"));
  c.press(QStringLiteral("Start"));
  CHECK(c.says(QStringLiteral("lesson 1 \"lost\": there is no scenario")));
  CHECK(c.window.course_view().isVisible());
}

TEST_CASE("a question that is written in the window gets its answer from the run") {
  gui::tests::OpenLesson l("scenarios/netsplits/two-halves.json");
  l.w.desk.seek(SimTime{std::chrono::seconds{10}});
  l.w.window.activateWindow();
  REQUIRE(QTest::qWaitForWindowActive(&l.w.window, netsplit::tests::kHangMs));
  QTest::keyClick(&l.w.window, Qt::Key_B, Qt::ControlModifier | Qt::ShiftModifier);
  auto* dialog = dynamic_cast<QuestionDialog*>(l.w.window.findChild<QDialog*>());
  REQUIRE(dialog != nullptr);
  dialog->findChild<QLineEdit*>()->setText(QStringLiteral("Is c the primary at 1 min?"));
  const auto write_row = [dialog](int row, const char* says, const char* claim) {
    int column = 0;
    for (const char* cell : {says, claim, "1:00"})
      dialog->findChild<QTableWidget*>()->setItem(row, column++,
                                                  new QTableWidgetItem(QString::fromUtf8(cell)));
  };
  write_row(0, "it is", "c.primry");
  write_row(1, "it is not", "not c.primary");
  QPushButton* ok = dialog->findChild<QDialogButtonBox*>()->button(QDialogButtonBox::Ok);
  ok->click();
  REQUIRE(dialog->isVisible());
  write_row(0, "it is", "c.primary");
  ok->click();
  REQUIRE(l.w.settle());
  REQUIRE(l.button(QStringLiteral("Show the answer")) != nullptr);
  l.button(QStringLiteral("Show the answer"))->click();
  CHECK(l.says(QStringLiteral("The answer: it is")));
  CHECK_FALSE(l.says(QStringLiteral("The answer: it is not")));
  CHECK(l.w.desk.draft().is_edited());
}

TEST_CASE("a lesson shows its picture in the introduction, and its summary before the next lesson") {
  OpenCourse c(netsplit::tests::pictured_course());
  const auto colour_of_picture = [&] {
    for (QWidget* picture : c.window.findChildren<QWidget*>(QStringLiteral("picture")))
      if (picture->isVisible()) return picture->grab().toImage().pixelColor(picture->rect().center());
    return QColor();
  };
  c.page_down();
  CHECK(c.says(QStringLiteral("A red square.")));
  CHECK(colour_of_picture() == QColor(Qt::red));
  c.page_down();
  for (int i = 0; i < 5 && c.window.shows_lesson(); ++i) c.page_down();
  REQUIRE(c.says(QStringLiteral("Will b suspect a?")));
  c.page_down();
  CHECK(c.says(QStringLiteral("A blue square.")));
  CHECK(colour_of_picture() == QColor(Qt::blue));
  c.page_down();
  CHECK(c.says(QStringLiteral("2 second")));
}

TEST_CASE("paging through a finished lesson keeps its answers, with their run") {
  OpenCourse c;
  const Student& student = *c.window.findChild<Student*>();
  const course::Lesson& lesson = student.course()->lessons[0];
  for (const bool answers : {true, false}) {
    c.window.course_view().show_page(CourseView::Page::introduction, &lesson);
    c.press(QStringLiteral("Start"));
    c.page_down();
    if (answers) c.press(QStringLiteral("no"));
    for (int i = 0; i < 5 && c.window.shows_lesson(); ++i) c.page_down();
    const course::Answers stored = student.progress().answers_in(lesson.runs[0]);
    REQUIRE(stored.size() == 1);
    CHECK(stored[0].answer.en == "no");
    CHECK(stored[0].is_right == false);
    CHECK(stored[0].run == course::quiz_of(course::prepare(lesson.run)).fingerprint);
  }
}

TEST_CASE("an ampersand in an option is no shortcut") {
  OpenCourse c(R"({"lessons": [{"scenario": "small", "set": {"/bookmarks/0/options/0/says": "only R&D"}}]})");
  for (int i = 0; i < 3; ++i) c.page_down();
  const auto* option = c.find<QAbstractButton>(QStringLiteral("only R&&D"));
  REQUIRE(option != nullptr);
  CHECK(option->shortcut().isEmpty());
}

TEST_CASE("a lesson is done only after its last run, which ends with the table and the takeaway") {
  OpenCourse c;
  REQUIRE_FALSE(
      c.window.open_course(netsplit::tests::source_dir() + "/docs/examples/class/course.json").has_errors());
  const Student& student = *c.window.findChild<Student*>();
  c.press(QStringLiteral("Start"));
  CHECK(c.says(QStringLiteral("&lt;b&gt;text")));
  c.press(QStringLiteral("Start"));
  for (int i = 0; i < 5 && c.window.shows_lesson(); ++i) c.page_down();
  CHECK(c.says(QStringLiteral("The pause was longer.")));
  CHECK(c.find<QLabel>(QStringLiteral("Wait longer")) == nullptr);
  CHECK(student.progress().done.empty());
  c.press(QStringLiteral("Next run"));
  CHECK(c.says(QStringLiteral("The timeout is 5 s.")));
  for (int i = 0; i < 5 && c.window.shows_lesson(); ++i) c.page_down();
  CHECK(c.says(QStringLiteral("suspicions")));
  CHECK(c.says(QStringLiteral("Wait longer")));
  CHECK(student.progress().done.size() == 1);
}

TEST_CASE("the window fills in a sheet, and saves the file to hand in") {
  OpenCourse c;
  const std::string folder = netsplit::tests::source_dir() + "/docs/examples/class/";
  REQUIRE_FALSE(c.window.open_course(folder + "course.json").has_errors());
  CourseView& view = c.window.course_view();
  view.open_assignment(folder + "sheet.json");
  for (QComboBox* box : view.widget()->findChildren<QComboBox*>()) QTest::keyClick(box, Qt::Key_Down);
  view.widget()->findChild<QLineEdit*>()->setText(QStringLiteral("21"));
  c.press(QStringLiteral("Save the file"));
  const std::string saved = c.saved_as("Ana Ruiz");
  for (const char* cells : {R"("timeout","1 s")", R"("mystery/node","1")", R"("21 s")", "167c c83d"})
    CHECK(netsplit::tests::has(saved, cells));
}
