// Whether a lesson can be read where it is shown: on low screens, on magnified ones, on a projector.

#include "tests/gui/window/lesson_room.hpp"

#include <QRegularExpression>

#include "gui/model/catalogue/shelves.hpp"
#include "gui/window/lesson/time_bar.hpp"
#include "gui/window/panes/story_pane.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using namespace netsplit::gui::tests;

namespace {

struct Screen {
  const char* name;
  /// Without the bars of a desktop.
  QSize size;
  double magnified;
  bool is_projected;
};

constexpr Screen kScreens[] = {{"1366x768", {1366, 728}, 1, false},
                               {"1366x768 at 150 %", {910, 486}, 1.5, false},
                               {"1366x768, projected", {1366, 728}, 1, true},
                               {"1920x1080 at 150 %", {1280, 694}, 1.5, false}};

}  // namespace

TEST_CASE("at every stop of the lessons that are taught first, all has room on every screen", "[slow]") {
  Desk desk(Language::english);
  MainWindow window(desk);
  window.show_lesson(true);
  window.show();
  auto* view = window.findChild<LessonView*>();
  const auto settle = [&] {
    const bool is_settled = QTest::qWaitFor([&] { return desk.is_settled(); }, netsplit::tests::kHangMs);
    QCoreApplication::processEvents();
    return is_settled;
  };
  constexpr std::size_t kShelves = 4;
  for (std::size_t shelf = 0; shelf < kShelves; ++shelf)
    for (const std::string& name : taught_shelves()[shelf].scenarios) {
      REQUIRE_FALSE(window.open(project_file("scenarios/" + name + ".json"), {}).has_errors());
      REQUIRE(settle());
      for (const Screen& screen : kScreens) {
        desk.set_projector(screen.is_projected);
        window.resize(screen.size);
        for (const Language language : {Language::english, Language::spanish}) {
          desk.set_language(language);
          for (const Bookmark& stop : desk.bookmarks()) {
            desk.seek(kStart + stop.at);
            REQUIRE(settle());
            INFO(name << " on " << screen.name << ", at " << stop.at.count() / 1'000'000 << " ms");
            const std::vector<std::string> found = cramped(*view, screen.magnified);
            CAPTURE(found);
            CHECK(found.empty());
          }
        }
      }
      desk.set_projector(false);
    }
}

TEST_CASE("the story, its reasons and the names of faults are in letters for a class, not for a desk") {
  OpenWindow w("scenarios/arena/3-2.json");
  w.window.show_lesson(true);
  REQUIRE(w.settle());
  auto* view = w.window.findChild<LessonView*>();
  const int for_a_desk = w.desk.theme().text_size();
  const TimeBar* bar = nullptr;
  const StoryPane* told = nullptr;
  for (QWidget* part : view->findChildren<QWidget*>()) {
    if (bar == nullptr) bar = dynamic_cast<TimeBar*>(part);
    if (told == nullptr) told = dynamic_cast<StoryPane*>(part);
  }
  REQUIRE((bar != nullptr && told != nullptr));
  CHECK(bar->letters() > for_a_desk);
  auto* story = told->findChild<QTextBrowser*>();
  w.desk.seek(SimTime{std::chrono::seconds{50}});
  REQUIRE(w.settle());
  const QRegularExpression sizes(QStringLiteral("font-size:([0-9]+)px"));
  auto found = sizes.globalMatch(story->toHtml());
  REQUIRE(found.hasNext());
  while (found.hasNext()) CHECK(found.next().captured(1).toInt() > for_a_desk);
}

TEST_CASE("on a projector, the further runs of the scaling lessons keep the labels of their badges") {
  Desk desk(Language::spanish);
  desk.set_projector(true);
  MainWindow window(desk);
  window.show_lesson(true);
  window.resize(1366, 768);
  window.show();
  for (const auto& [name, variant] : {std::pair{"login", "clone the others"},
                                      {"shared-database", "six clones"},
                                      {"large-or-small", "one joins"}}) {
    INFO(name);
    Overrides overrides;
    overrides.variant = variant;
    REQUIRE_FALSE(window.open(project_file(std::string("scenarios/scaling/") + name + ".json"), overrides)
                      .has_errors());
    desk.seek(SimTime{std::chrono::seconds{25}});
    REQUIRE(QTest::qWaitFor([&] { return desk.is_settled(); }, netsplit::tests::kHangMs));
    QCoreApplication::processEvents();
    const MapScene& scene = window.findChild<LessonView*>()->map().scene();
    REQUIRE(scene.cards() != nullptr);
    CHECK(scene.stage().arrangement.form != scenes::Form::token);
  }
}
