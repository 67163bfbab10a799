// What a teacher presses in class does what it is for, and takes nothing of the lesson away.

#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QMenu>
#include <QScrollArea>
#include <QScrollBar>

#include "gui/window/dialogs/run_dialog.hpp"
#include "gui/window/main_window/header.hpp"
#include "sim/words/fault_text.hpp"
#include "tests/gui/window/open_lesson.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using namespace netsplit::gui::tests;
using namespace std::chrono_literals;

TEST_CASE("a bookmark changes nothing of the run, so the questions stay; a step by hand takes them away") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  l.w.desk.seek(SimTime{45s});
  REQUIRE(l.w.settle());
  const auto run = l.w.desk.recording();
  const std::size_t bookmarks = l.w.desk.bookmarks().size();
  const QString question = QStringLiteral("How long after the cut"), by_hand = QStringLiteral("by hand");
  REQUIRE(l.says(question));
  QTest::keyClick(&l.w.window, Qt::Key_B);
  CHECK(l.w.desk.bookmarks().size() == bookmarks + 1);
  CHECK(l.says(question));
  QTest::keyClick(&l.w.window, Qt::Key_Z, Qt::ControlModifier);
  CHECK(l.w.desk.bookmarks().size() == bookmarks);
  CHECK(l.w.desk.recording() == run);
  CHECK(l.says(question));
  REQUIRE_FALSE(l.w.desk
                    .change([](Json& tree) {
                      Json step = *step_in(tree, FaultId{0});
                      step.add("title", "a cable");
                      replace_step(tree, FaultId{0}, std::move(step));
                    })
                    .has_errors());
  REQUIRE(l.w.settle());
  CHECK(l.says(question));
  const auto crash = [&](Json& tree) {
    Json step = Json::object();
    step.add("at", "45s").add("crash", "a");
    add_step(tree, std::move(step), l.w.desk.blueprint()->scenario);
  };
  REQUIRE_FALSE(l.w.desk.change(crash).has_errors());
  REQUIRE(l.w.settle());
  CHECK_FALSE(l.says(question));
  CHECK(l.says(by_hand));
}

TEST_CASE("the key of bookmarks does not take a question away") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  l.w.desk.seek(SimTime{41s});
  REQUIRE(l.w.settle());
  const std::size_t bookmarks = l.w.desk.bookmarks().size();
  QTest::keyClick(&l.w.window, Qt::Key_B);
  CHECK(l.w.desk.bookmarks().size() == bookmarks);
  CHECK(l.says(QStringLiteral("How long after the cut")));
}

TEST_CASE("an answer that is refused is mended where it stands, and the complaint goes with the question") {
  OpenLesson l("scenarios/arena/3-2.json", Language::spanish);
  REQUIRE(l.settled);
  l.w.desk.seek(SimTime{41s});
  REQUIRE(l.w.settle());
  auto* number = l.view->findChild<QLineEdit*>();
  const QString complaint = QStringLiteral("«veinte» no es válido");
  number->setFocus();
  QTest::keyClicks(number, QStringLiteral("veinte"));
  QTest::keyClick(number, Qt::Key_Return);
  REQUIRE(l.says(complaint));
  CHECK(l.w.window.focusWidget() == number);
  CHECK(number->selectedText() == QStringLiteral("veinte"));
  // Page Down leads on from there too, and back there nothing is left of it.
  QTest::keyClick(number, Qt::Key_PageDown);
  CHECK(l.w.desk.now() == SimTime{50s});
  CHECK(l.w.window.focusWidget() != number);
  CHECK_FALSE(l.says(complaint));
  l.w.desk.seek(SimTime{41s});
  CHECK_FALSE(l.says(complaint));
  number->setFocus();
  QTest::keyClicks(number, QStringLiteral("24"));
  QTest::keyClick(number, Qt::Key_Return);
  CHECK(l.says(QStringLiteral("Respuesta dada: 24")));
  CHECK(l.w.window.focusWidget() != number);
}

TEST_CASE("where a class is asked what comes, the line of time names what is wrong when it begins") {
  Overrides overrides;
  overrides.sets = {"strategy=auto-down"};
  OpenLesson l("scenarios/arena/3-2.json", Language::spanish, overrides);
  REQUIRE(l.settled);
  auto* bar = l.bar();
  const QString wrong = QStringLiteral("dos clústeres");
  const int high = bar->height();
  l.w.desk.seek(SimTime{50s});
  REQUIRE(l.w.settle());
  CHECK_FALSE(bar->names().contains(wrong));
  l.w.desk.seek(l.w.desk.blueprint()->end());
  REQUIRE(l.w.settle());
  CHECK(bar->names().contains(wrong));
  CHECK(bar->height() == high);
}

TEST_CASE(
    "steps without a row of their own are faults only if all of them are, and none was just made by hand") {
  OpenLesson l("scenarios/arena/rolling-restart.json", Language::spanish);
  REQUIRE(l.settled);
  l.w.desk.set_projector(true);
  auto* bar = l.bar();
  CHECK(bar->names().contains(QStringLiteral("otros pasos")));
  CHECK_FALSE(bar->names().contains(QStringLiteral("otros fallos")));
  const auto crash = [&](Json& tree) {
    Json step = Json::object();
    step.add("at", "25s").add("crash", "a").add("for", "2s");
    add_step(tree, std::move(step), l.w.desk.blueprint()->scenario);
  };
  REQUIRE_FALSE(l.w.desk.change(crash).has_errors());
  REQUIRE(l.w.settle());
  const FaultId last{static_cast<std::uint32_t>(l.w.desk.blueprint()->scenario.timeline.size() - 1)};
  CHECK(bar->names().contains(l.w.desk.text(fault_title(last, *l.w.desk.blueprint()))));
  l.w.desk.set_projector(false);
}

TEST_CASE("what opens over a lesson has its large letters, and room on the screen") {
  OpenLesson l("scenarios/arena/3-2.json", Language::spanish);
  REQUIRE(l.settled);
  QMenu* file = l.w.window.header().menu().actions().front()->menu();
  const auto opened = [&](QWidget* parts) {
    parts->show();
    QCoreApplication::processEvents();
    const int letters = parts->fontInfo().pixelSize();
    parts->hide();
    return letters;
  };
  QPushButton* compare = l.button(QStringLiteral("Comparar"));
  REQUIRE(compare != nullptr);
  auto* rivals = l.view->findChild<QMenu*>(QString(), Qt::FindDirectChildrenOnly);
  REQUIRE(rivals != nullptr);
  const int small = opened(file);
  CHECK(opened(rivals) == small);
  l.w.desk.set_projector(true);
  const int large = l.w.desk.theme().text_size();
  CHECK(large > small);
  CHECK(opened(file) == large);
  CHECK(opened(rivals) == large);
  compare->click();
  CHECK(rivals->actions().size() >= 2);
  CHECK(rivals->width() <= l.w.window.width());
  rivals->close();
  for (const auto& [key, modifier] :
       {std::pair(Qt::Key_F1, Qt::NoModifier), std::pair(Qt::Key_R, Qt::ControlModifier)}) {
    l.w.window.activateWindow();
    REQUIRE(QTest::qWaitForWindowActive(&l.w.window, netsplit::tests::kHangMs));
    QTest::keyClick(&l.w.window, key, modifier);
    auto* dialog = l.w.window.findChild<QDialog*>();
    REQUIRE(dialog != nullptr);
    QCoreApplication::processEvents();
    for (const QLabel* label : dialog->findChildren<QLabel*>())
      if (label->isVisible()) CHECK(label->fontInfo().pixelSize() == large);
    for (const QLineEdit* line : dialog->findChildren<QLineEdit*>())
      CHECK(line->fontInfo().pixelSize() == large);
    CHECK(dialog->width() <= 1366);
    CHECK(dialog->height() <= 768);
    for (const QScrollArea* area : dialog->findChildren<QScrollArea*>())
      CHECK(area->verticalScrollBar()->maximum() == 0);
    dialog->reject();
    delete dialog;
  }
  l.w.desk.set_projector(false);
  CHECK(opened(file) == small);
}
