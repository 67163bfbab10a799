// The lesson: what a newcomer begins with, and what a class sees.

#include "gui/window/lesson/lesson_view.hpp"
#include "gui/window/lesson/rival_map.hpp"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTextBrowser>

#include <algorithm>

#include "gui/window/panes/map_pane.hpp"
#include "gui/window/sentences.hpp"
#include "tests/gui/window/open_lesson.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using namespace netsplit::gui::tests;
using namespace std::chrono_literals;

TEST_CASE("a lesson begins where its author begins, and plays up to the next question") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  REQUIRE(l.w.settle());
  CHECK(l.w.desk.now() == SimTime{29s});
  CHECK(l.says(QStringLiteral("The five nodes form one cluster")));
  l.w.desk.set_speed(1000);
  l.w.desk.play(true);
  CHECK(QTest::qWaitFor([&] { return !l.w.desk.is_playing(); }, netsplit::tests::kHangMs));
  CHECK(l.w.desk.now() == SimTime{41s});
  CHECK(l.says(QStringLiteral("How long after the cut")));
}

TEST_CASE("an answer is held against the run when the run has shown it") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  l.w.desk.seek(SimTime{50s});
  REQUIRE(l.w.settle());
  QPushButton* wrong = l.button(QStringLiteral("both, each on its own"));
  REQUIRE(wrong != nullptr);
  wrong->click();
  CHECK(l.says(QStringLiteral("Play on to see")));
  CHECK_FALSE(l.says(QStringLiteral("✘")));
  // At 75 s the next question is asked; at 90 s this one is decided.
  l.w.desk.seek(SimTime{80s});
  CHECK_FALSE(l.says(QStringLiteral("✘")));
  l.w.desk.seek(SimTime{95s});
  CHECK(l.says(QStringLiteral("✘ You said both, each on its own. Right answer: c, d and e")));
}

TEST_CASE("a typed number is judged as soon as the run has shown it, not at its end") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  l.w.desk.seek(SimTime{41s});
  REQUIRE(l.w.settle());
  auto* number = l.view->findChild<QLineEdit*>();
  REQUIRE(number->isVisible());
  QTest::keyClicks(number, QStringLiteral("24"));
  QTest::keyClick(number, Qt::Key_Return);
  CHECK(l.says(QStringLiteral("Play on to see")));
  // What answers nothing takes no answer away.
  number->setText(QStringLiteral("twelve"));
  QTest::keyClick(number, Qt::Key_Return);
  CHECK(l.says(QStringLiteral("\"twelve\" is not valid")));
  CHECK(l.says(QStringLiteral("Your answer: 24.")));
  l.w.desk.seek(SimTime{60s});
  CHECK_FALSE(l.says(QStringLiteral("✔")));
  // The first node decides at 64 s.
  l.w.desk.seek(SimTime{65s});
  CHECK(l.says(QStringLiteral("✔ Right")));
}

TEST_CASE("the story of a lesson ends at the playhead, and a click on a line goes there") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  l.w.desk.seek(SimTime{45s});
  REQUIRE(l.w.settle());
  CHECK(l.story().contains(QStringLiteral("suspect")));
  CHECK_FALSE(l.story().contains(QStringLiteral("shuts down")));
  l.w.desk.seek(SimTime{70s});
  CHECK(l.story().contains(QStringLiteral("shuts down")));
}

TEST_CASE("a line of the story names only those that have done it by then") {
  OpenLesson l("scenarios/gossip/who-fell.json");
  REQUIRE(l.settled);
  l.w.desk.seek(SimTime{23'000ms});
  REQUIRE(l.w.settle());
  CHECK(l.story().contains(QStringLiteral("learns that")));
  CHECK_FALSE(l.story().contains(QStringLiteral("s13")));
  l.w.desk.seek(SimTime{23'500ms});
  REQUIRE(l.w.settle());
  CHECK(l.story().contains(QStringLiteral("s13")));
  CHECK_FALSE(l.story().contains(QStringLiteral("s14")));
}

TEST_CASE("nodes of a lesson are large on a projector, and everything else is one key away") {
  OpenLesson l("scenarios/arena/3-2.json", Language::spanish);
  REQUIRE(l.settled);
  l.w.desk.set_projector(true);
  l.w.desk.seek(SimTime{50s});
  REQUIRE(l.w.settle());
  REQUIRE(l.view->map().scene().cards() != nullptr);
  CHECK(l.view->map().scene().stage().arrangement.scale >= 1);
  CHECK_FALSE(l.w.window.pane("events")->isVisible());
  l.w.window.show_lesson(false);
  CHECK(l.w.window.pane("beliefs")->isVisible());
  CHECK_FALSE(l.view->isVisible());
  l.w.desk.set_projector(false);
}

TEST_CASE("nodes of a lesson are large with twenty-six of them too, and every sign is explained in full") {
  for (const bool projector : {false, true}) {
    OpenLesson l("scenarios/lessons/marketplace.json", Language::spanish);
    REQUIRE(l.settled);
    l.w.desk.set_projector(projector);
    l.w.desk.seek(SimTime{50s});
    REQUIRE(l.w.settle());
    const MapScene& scene = l.view->map().scene();
    CHECK(scene.count() == 26);
    REQUIRE(scene.cards() != nullptr);
    CHECK(scene.card_box(NodeId{0}).height() >= 60);
    const auto& items = scene.legend().items();
    CHECK(std::any_of(items.begin(), items.end(), [](const MapLegend::Item& item) {
      return item.words == QStringLiteral("bajo sospecha");
    }));
    const QFontMetricsF metrics(scene.theme().font(scene.legend().letters()));
    for (const MapLegend::Item& item : items) {
      CHECK(item.box.width() >= metrics.horizontalAdvance(item.words));
      CHECK(l.view->map().rect().contains(item.box.toRect()));
    }
    l.w.desk.set_projector(false);
  }
}

TEST_CASE("the story tells trouble from repairs, and the description begins it") {
  OpenLesson l("scenarios/bank/3-2.json");
  REQUIRE(l.settled);
  l.w.desk.set_projector(true);
  l.w.desk.seek(l.w.desk.blueprint()->end());
  REQUIRE(l.w.settle());
  const QString html = l.view->findChild<QTextBrowser*>()->toHtml();
  CHECK(html.contains(l.w.desk.theme().bad().name()));
  CHECK(html.contains(l.w.desk.theme().good().name()));
  CHECK(l.story().contains(l.w.desk.text(l.w.desk.blueprint()->scenario.about)));
  l.w.desk.set_projector(false);
}

TEST_CASE("two runs stand side by side where they part, at one instant, with what each came to above them") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  Overrides overrides;
  overrides.sets = {"strategy=auto-down"};
  REQUIRE_FALSE(l.w.desk.compare_with(overrides).has_errors());
  REQUIRE(l.w.settle());
  const auto& rival = l.w.desk.rival();
  CHECK(l.w.desk.now() == rival->parts_at());
  CHECK(l.view->rival_map().isVisible());
  CHECK(std::abs(l.view->rival_map().width() - l.view->map().width()) <= 1);
  CHECK(l.view->rival_map().scene().at(NodeId{3}) == l.view->map().scene().at(NodeId{3}));
  CHECK(l.says(QStringLiteral("✔ held")));
  CHECK(l.says(QStringLiteral("✘ failed")));
  CHECK(l.says(QStringLiteral("At 53.9\u00a0s they diverge")));
  CHECK_FALSE(l.view->findChild<QTextBrowser*>()->isVisible());
  // Both play on together; in one of them nobody is left out by 80 s.
  l.w.desk.seek(SimTime{80s});
  REQUIRE(l.w.settle());
  REQUIRE(rival->moment);
  CHECK(rival->moment->time == l.w.desk.moment()->time);
  CHECK(rival->moment->nodes[0].status == NodeStatus::up);
  CHECK(l.w.desk.moment()->nodes[0].status != NodeStatus::up);
  l.w.desk.drop_rival();
  CHECK_FALSE(l.view->rival_map().isVisible());
  CHECK(l.view->findChild<QTextBrowser*>()->isVisible());
}

TEST_CASE("two runs are judged by what speaks against each of them") {
  OpenLesson l("scenarios/fallacies/1-reliable.json");
  REQUIRE(l.settled);
  Overrides overrides;
  overrides.variant = "retry";
  REQUIRE_FALSE(l.w.desk.compare_with(overrides).has_errors());
  REQUIRE(l.w.settle());
  const auto judged = deltas(l.w.desk.rival()->own, l.w.desk.rival()->other, Language::english);
  for (const int better : {1, -1}) {
    const auto found = std::find_if(judged.begin(), judged.end(),
                                    [&](const Delta& d) { return d.is_verdict && d.better == better; });
    REQUIRE(found != judged.end());
    CHECK(l.says(QString::fromStdString(found->name)));
  }
}

TEST_CASE("a lesson's panel says what was changed of the scenario") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  CHECK_FALSE(l.says(QStringLiteral("strategy=")));
  Overrides overrides;
  overrides.sets = {"strategy=keep-oldest"};
  REQUIRE_FALSE(l.w.desk.open(l.w.desk.draft().with(overrides)).has_errors());
  REQUIRE(l.w.settle());
  CHECK(l.says(QStringLiteral("strategy=keep-oldest")));
}

TEST_CASE("a lesson stays one after a visit to the start page, and Space plays it") {
  OpenLesson l("scenarios/arena/3-2.json");
  REQUIRE(l.settled);
  QTest::keyClick(&l.w.window, Qt::Key_Home, Qt::AltModifier);
  REQUIRE_FALSE(l.view->isVisible());
  REQUIRE_FALSE(l.w.window.open(project_file("scenarios/netsplits/two-halves.json"), {}).has_errors());
  CHECK(l.w.window.shows_lesson());
  CHECK(l.view->isVisible());
  REQUIRE(l.w.settle());
  QTest::keyClick(&l.w.window, Qt::Key_Space);
  CHECK(l.w.desk.is_playing());
  QTest::keyClick(&l.w.window, Qt::Key_End);
  CHECK(l.w.desk.now() == l.w.desk.blueprint()->end());
}

TEST_CASE("two questions at one moment are asked one after the other, and judged each by its own answer") {
  OpenLesson l("tests/data/questions.json");
  REQUIRE(l.settled);
  const auto play = [&] {
    l.w.desk.set_speed(1000);
    l.w.desk.play(true);
    REQUIRE(QTest::qWaitFor([&] { return !l.w.desk.is_playing(); }, netsplit::tests::kHangMs));
    REQUIRE(l.w.settle());
  };
  l.w.desk.seek(SimTime{10s});
  for (const char* said : {"Look at a.", "Look at b.", "What becomes of a?"}) {
    play();
    CHECK(l.says(QString::fromLatin1(said)));
  }
  l.button(QStringLiteral("a falls"))->click();
  l.button(QStringLiteral("Next question"))->click();
  QCoreApplication::processEvents();  // It shows the new offers.
  CHECK(l.w.desk.now() == SimTime{29s});
  CHECK(l.says(QStringLiteral("What becomes of b?")));
  CHECK_FALSE(l.says(QStringLiteral("Your answer")));
  l.button(QStringLiteral("b falls"))->click();
  l.button(QStringLiteral("Back"))->click();
  CHECK(l.says(QStringLiteral("Your answer: a falls")));
  l.w.desk.seek(SimTime{36s});
  CHECK(l.says(QStringLiteral("What becomes of a? <b>✔ Right: a falls")));
  CHECK(l.says(QStringLiteral("✘ You said b falls. Right answer: b stays")));
}
