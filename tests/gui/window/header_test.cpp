// The header, and the room that it leaves for the views.

#include "gui/window/main_window/header.hpp"

#include <QApplication>
#include <QMenu>

#include <QTreeWidget>

#include "gui/window/main_window/param_chips.hpp"
#include "gui/window/panes/map_pane.hpp"
#include "tests/gui/window/open_lesson.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using namespace netsplit::gui::tests;

TEST_CASE("the tabs of the header switch the view, and follow it") {
  OpenLesson l("scenarios/arena/3-2.json");
  const Header& header = l.w.window.header();
  header.tab(Header::Mode::inspect).click();
  CHECK(l.w.window.pane("inspector")->isVisible());
  CHECK_FALSE(header.tab(Header::Mode::watch).isChecked());
  l.w.window.show_lesson(true);
  Overrides other;
  other.seed = 2;
  REQUIRE_FALSE(l.w.desk.compare_with(other).has_errors());
  REQUIRE(l.w.settle());
  CHECK(header.tab(Header::Mode::compare).isChecked());
  header.tab(Header::Mode::watch).click();
  CHECK_FALSE(l.w.desk.rival().has_value());
  header.tab(Header::Mode::build).click();
  CHECK(header.tab(Header::Mode::build).isChecked());
}

TEST_CASE("a param in the header runs the chosen value") {
  OpenLesson l("scenarios/arena/3-2.json");
  auto* menu = l.w.window.header().params().findChild<QMenu*>();
  for (const QString& value :
       {QStringLiteral("static-quorum"), QStringLiteral("keep-oldest"), QStringLiteral("keep-majority")}) {
    REQUIRE(l.button(QStringLiteral("strategy: ")) != nullptr);
    l.button(QStringLiteral("strategy: "))->click();
    menu->close();
    for (QAction* action : menu->actions())
      if (action->text().startsWith(value + QLatin1Char(' '))) action->trigger();
    QCoreApplication::processEvents();
    REQUIRE(l.w.settle());
    CHECK(l.button(QStringLiteral("strategy: ") + value) != nullptr);
  }
  CHECK(l.w.desk.draft().overrides().sets.empty());
}

TEST_CASE("the header shows the value that a variant gives to a param") {
  Overrides overrides;
  overrides.variant = "scale out";
  const OpenLesson l("scenarios/lessons/scale-out.json", Language::english, overrides);
  CHECK(std::ranges::any_of(l.w.window.header().findChildren<QPushButton*>(), [](const QPushButton* chip) {
    return chip->accessibleName() == QStringLiteral("servers: 4");
  }));
}

TEST_CASE("Alt with a letter opens that menu, in the language of the window") {
  OpenLesson l("scenarios/netsplits/two-halves.json");
  l.w.desk.set_language(Language::spanish);
  REQUIRE(QTest::qWaitForWindowActive(&l.w.window, netsplit::tests::kHangMs));
  QTest::keyClick(&l.w.window, Qt::Key_A, Qt::AltModifier);
  auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
  REQUIRE(menu != nullptr);
  CHECK(menu->title() == QStringLiteral("&Archivo"));
  menu->close();
}

TEST_CASE("the scene has most of a laptop's screen, and the answers need no scrolling") {
  OpenLesson l("scenarios/arena/3-2.json", Language::spanish);
  l.w.desk.seek(SimTime{std::chrono::seconds{50}});
  REQUIRE(l.w.settle());
  CHECK(l.view->map().width() >= 1000);
  CHECK(l.view->map().height() >= 570);
  for (const bool projector : {true, false}) {
    l.w.desk.set_projector(projector);
    const QPushButton* below_answers = l.button(QStringLiteral("la respuesta"));
    REQUIRE(below_answers != nullptr);
    CHECK(QTest::qWaitFor([&] { return below_answers->visibleRegion() == QRegion(below_answers->rect()); },
                          netsplit::tests::kHangMs));
  }
}

TEST_CASE("the inspector has whole labels after it was filled behind the lesson") {
  OpenLesson l("scenarios/arena/3-2.json");
  l.w.desk.select({NodeId{0}, kNobody, kNone});
  REQUIRE(l.w.settle());
  l.w.window.show_lesson(false);
  QCoreApplication::processEvents();
  const auto* tree = l.w.window.pane("inspector")->findChild<QTreeWidget*>();
  CHECK(tree->columnWidth(0) >= static_cast<const QAbstractItemView*>(tree)->sizeHintForColumn(0));
}
