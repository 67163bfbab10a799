// The page that the window opens with.

#include <QApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <algorithm>

#include "gui/model/catalogue/shelves.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "gui/window/start/remembered.hpp"
#include "gui/window/start/scenario_button.hpp"
#include "gui/window/start/shelf_view.hpp"
#include "gui/window/start/start_page.hpp"
#include "gui/window/start/ways_in.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using netsplit::gui::tests::project_file;

namespace start_page_test {

/// Where the shipped scenarios are, as the program's wrapper says it.
struct Home {
  Home() { qputenv("NETSPLIT_HOME", netsplit::tests::source_dir().c_str()); }
  ~Home() { qunsetenv("NETSPLIT_HOME"); }
};

struct Page : Home {
  explicit Page(Language language = Language::english, QSize size = {1366, 700})
      : desk(language), page(desk) {
    apply_style(desk.theme());
    page.resize(size);
    page.show();
    page.activateWindow();
    REQUIRE(QTest::qWaitFor([this] { return page.is_complete(); }, netsplit::tests::kHangMs));
  }
  QLineEdit* filter() { return page.findChild<QLineEdit*>(); }
  ScenarioButton* focused() { return dynamic_cast<ScenarioButton*>(page.focusWidget()); }
  Desk desk;
  StartPage page;
};

std::string name_of(const ScenarioButton* button) { return button == nullptr ? "" : button->card().name; }

}  // namespace start_page_test

using namespace start_page_test;

TEST_CASE("the start page has every shipped scenario, the first lesson first") {
  const Page p;
  const auto shown = p.page.shelves().shown();
  CHECK(shown.size() > 100);
  CHECK(name_of(shown.front()) == "netsplits/two-halves");
  for (const Shelf& shelf : taught_shelves())
    for (const std::string& name : shelf.scenarios) {
      INFO(name);
      const auto button = std::ranges::find(shown, name, start_page_test::name_of);
      REQUIRE(button != shown.end());
      CHECK((*button)->card().headline.en.ends_with('?'));
      CHECK((*button)->card().headline.es.find("¿") != std::string::npos);
    }
}

TEST_CASE("the hint in the search field can be read where a dark palette leaves it black") {
  const QPalette before = QApplication::palette();
  QPalette dark(QColor(0x30, 0x30, 0x30));
  dark.setColor(QPalette::PlaceholderText, QColor(0, 0, 0, 128));
  QApplication::setPalette(dark);
  {
    Page p;
    const QPalette field = p.filter()->palette();
    CHECK(p.desk.theme().dark);
    CHECK(field.color(QPalette::PlaceholderText).lightness() > field.color(QPalette::Base).lightness() + 80);
  }
  QApplication::setPalette(before);
  apply_style(Theme{});
}

TEST_CASE("words filter the page, and Enter opens the first that is found") {
  Page p(Language::spanish);
  const QSignalSpy chosen(&p.page, &StartPage::chosen);
  QTest::keyClicks(p.filter(), QStringLiteral("falacias ADMINISTRADOR"));
  REQUIRE(p.page.shelves().shown().size() == 1);
  CHECK(name_of(p.page.shelves().shown().front()) == "fallacies/6-administrator");
  QTest::keyClicks(p.filter(), QStringLiteral(" bibliotecario"));
  CHECK(p.page.shelves().shown().empty());
  p.filter()->clear();
  QTest::keyClicks(p.filter(), QStringLiteral("FALACIAS linea"));
  const auto shown = p.page.shelves().shown();
  REQUIRE_FALSE(shown.empty());
  CHECK(shown.size() < 9);
  QTest::keyClick(p.filter(), Qt::Key_Return);
  REQUIRE(chosen.count() == 1);
  CHECK(chosen[0][0].toString().toStdString() == shown.front()->card().path);
}

TEST_CASE("arrows go from scenario to scenario, letters back to the filter") {
  Page p;
  const auto shown = p.page.shelves().shown();
  QTest::keyClick(p.filter(), Qt::Key_Down);
  REQUIRE(p.focused() == shown[0]);
  QTest::keyClick(p.focused(), Qt::Key_Right);
  CHECK(p.focused() == shown[1]);
  QTest::keyClick(p.focused(), Qt::Key_Down);
  REQUIRE(p.focused() != nullptr);
  CHECK(p.focused()->x() == shown[1]->x());
  CHECK(p.focused()->y() > shown[1]->y());
  QTest::keyClick(p.focused(), Qt::Key_Up);
  CHECK(p.focused() == shown[1]);
  const QSignalSpy chosen(&p.page, &StartPage::chosen);
  QTest::keyClick(p.focused(), Qt::Key_Return);
  CHECK(chosen.count() == 1);
  QTest::keyClick(p.focused(), Qt::Key_End);
  CHECK(p.focused() == shown.back());
  QTest::keyClick(p.focused(), Qt::Key_Home);
  QTest::keyClick(p.focused(), Qt::Key_Up);
  CHECK(p.page.focusWidget() == p.filter());
  QTest::keyClick(p.filter(), Qt::Key_Down);
  QTest::keyClick(p.focused(), Qt::Key_B);
  CHECK(p.page.focusWidget() == p.filter());
  CHECK(p.filter()->text() == QStringLiteral("b"));
}

TEST_CASE("a click opens a scenario, and each button sends its signal") {
  const Page p;
  const QSignalSpy chosen(&p.page, &StartPage::chosen), file(&p.page, &StartPage::open_asked),
      results(&p.page, &StartPage::results_asked);
  const QSignalSpy fresh(&p.page.ways(), &WaysIn::new_scenario_asked),
      copy(&p.page.ways(), &WaysIn::copy_example_asked),
      cluster(&p.page.ways(), &WaysIn::describe_cluster_asked);
  QTest::mouseClick(p.page.shelves().shown()[3], Qt::LeftButton);
  CHECK(chosen.count() == 1);
  for (QPushButton* button : p.page.findChildren<QPushButton*>()) QTest::mouseClick(button, Qt::LeftButton);
  for (const QSignalSpy* spy : {&file, &results, &fresh, &copy, &cluster}) CHECK(spy->count() == 1);
  // The last button is the topic of real incidents.
  CHECK(name_of(p.page.shelves().next()).starts_with("incidents/"));
}

TEST_CASE("on every screen, a card has its whole headline, and the description in its tool tip", "[slow]") {
  for (const Language language : {Language::english, Language::spanish})
    for (const QSize size : {QSize(1366, 700), QSize(1920, 1000), QSize(911, 460)}) {
      Page p(language, size);
      for (const bool projector : {false, true}) {
        p.desk.set_projector(projector);
        QCoreApplication::processEvents();
        CHECK(p.page.minimumSizeHint().width() <= size.width());
        for (const ScenarioButton* button : p.page.shelves().shown()) {
          INFO(name_of(button));
          const QString about = p.desk.text(button->card().about);
          const UserText& headline = button->card().headline;
          if (!headline.empty()) CHECK(button->lines().join(QString()) == p.desk.text(headline));
          CHECK_FALSE(button->lines().isEmpty());
          CHECK(button->toolTip().contains(about.toHtmlEscaped()));
          CHECK(button->height() >= button->wanted_height());
          CHECK(button->geometry().right() < p.page.width());
        }
      }
      p.desk.set_projector(false);
    }
}

TEST_CASE("scenarios that were opened are at the top the next time, the last one first") {
  const QTemporaryDir folder;
  QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder.path());
  QCoreApplication::setOrganizationName(QStringLiteral("netsplit-test"));
  {
    Page p;
    for (const char* name : {"arena/2-2", "arena/3-2"})
      REQUIRE_FALSE(p.desk.open(project_file(std::string("scenarios/") + name + ".json"), {}).has_errors());
    REQUIRE(QTest::qWaitFor([&] { return p.desk.is_settled(); }, netsplit::tests::kHangMs));
  }
  remember_scenario("/no/such/file.json");
  remember_scenario(project_file("scenarios/arena/2-2.json"));
  const Page p;
  QCoreApplication::setOrganizationName(QString());
  const auto shown = p.page.shelves().shown();
  CHECK(name_of(shown[0]) == "arena/2-2");
  CHECK(name_of(shown[1]) == "arena/3-2");
  CHECK(name_of(shown[2]) == "netsplits/two-halves");
}

TEST_CASE("the window opens with the start page, a scenario takes its place, and a key brings it back") {
  const Home home;
  Desk desk(Language::english);
  MainWindow window(desk);
  window.resize(1366, 768);
  window.show();
  REQUIRE(QTest::qWaitForWindowActive(&window, netsplit::tests::kHangMs));
  StartPage& page = window.start_page();
  CHECK(page.isVisible());
  CHECK_FALSE(window.pane("map")->isVisible());
  REQUIRE(QTest::qWaitFor([&] { return page.is_complete(); }, netsplit::tests::kHangMs));
  page.shelves().shown().front()->click();
  REQUIRE(QTest::qWaitFor([&] { return desk.is_settled(); }, netsplit::tests::kHangMs));
  CHECK_FALSE(page.isVisible());
  CHECK(window.pane("map")->isVisible());
  CHECK(window.pane("inspector")->isVisible());
  QTest::keyClick(&window, Qt::Key_Home, Qt::AltModifier);
  CHECK(window.focusWidget() == page.tools()->findChild<QLineEdit*>());
  CHECK(page.isVisible());
  QTest::keyClick(&window, Qt::Key_Escape);
  CHECK(window.pane("map")->isVisible());
}

TEST_CASE("keys of the window work on the start page, but for those that write and press") {
  const Home home;
  Desk desk(Language::english);
  MainWindow window(desk);
  window.resize(1366, 768);
  window.show();
  window.activateWindow();
  REQUIRE(QTest::qWaitForWindowActive(&window, netsplit::tests::kHangMs));
  const StartPage& page = window.start_page();
  auto* filter = page.tools()->findChild<QLineEdit*>();
  QTest::keyClick(filter, Qt::Key_F5);
  CHECK(desk.theme().projector);
  QTest::keyClick(filter, Qt::Key_F5);
  CHECK_FALSE(desk.theme().projector);
  QTest::keyClick(filter, Qt::Key_L, Qt::ControlModifier);
  CHECK(desk.language() == Language::spanish);
  QTest::keyClicks(filter, QStringLiteral("w b"));
  CHECK(filter->text() == QStringLiteral("w b"));
  page.disconnect(&window);
  const QSignalSpy asked(&page, &StartPage::open_asked);
  auto* button = page.tools()->findChild<QPushButton*>(QStringLiteral("open"));
  button->setFocus();
  for (const auto key : {Qt::Key_Space, Qt::Key_Return}) QTest::keyClick(button, key);
  CHECK(asked.count() == 2);
  CHECK_FALSE(desk.is_playing());
}
