// What the map has room for, in the sizes in which a class sees it.

#include <algorithm>
#include <set>

#include "gui/window/panes/map_painter.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using netsplit::gui::tests::OpenWindow;

namespace {

/// The network of a lesson on 1366x768, of one on a projector, and of one of two runs there.
constexpr QSize kMaps[] = {{846, 580}, {750, 505}, {683, 393}};

bool go_to(OpenWindow& w, int seconds) {
  w.desk.seek(SimTime{std::chrono::seconds{seconds}});
  return w.settle();
}

std::set<std::uint16_t> named(const MapLegend& legend) {
  std::set<std::uint16_t> names;
  for (const MapLegend::Message& message : legend.messages()) names.insert(message.name);
  return names;
}

}  // namespace

TEST_CASE("the foot of a map has at most six entries, and counts the messages that it does not name") {
  OpenWindow w("scenarios/arena/2-2-1.json");
  w.desk.set_shows_routine(true);
  REQUIRE((w.settle() && go_to(w, 55)));
  for (const bool projector : {false, true}) {
    w.desk.set_projector(projector);
    for (const QSize size : kMaps) {
      MapScene scene;
      scene.set_zoom(1.25);
      scene.update(w.desk, size);
      const std::vector<std::uint16_t> seen = scene.token_names();
      REQUIRE(seen.size() >= 3);
      const MapLegend& legend = scene.legend();
      const std::size_t unnamed = seen.size() - legend.messages().size();
      CHECK(legend.items().size() + legend.messages().size() + (unnamed == 0 ? 0 : 1) <= 6);
      // On a small projector, the signs may fill all lines.
      if (!projector)
        CHECK(legend.more().words == (unnamed == 0 ? QString() : QStringLiteral("and %1 more").arg(unnamed)));
      for (const MapLegend::Message& message : scene.legend().messages())
        CHECK(QRectF(QPointF(), size).contains(message.box));
    }
  }
}

TEST_CASE("where a narrow map has no room for all messages it counts the others, and a click names them") {
  Overrides together;
  together.sets = {"phi-accrual.phase=lock-step"};
  OpenWindow w("scenarios/arena/3-2.json", Language::english, together);
  REQUIRE((w.settle() && go_to(w, 55)));
  MapScene scene;
  constexpr QSize kNarrow(130, 400);
  scene.update(w.desk, kNarrow);
  const std::vector<std::uint16_t> seen = scene.token_names();
  const std::size_t few = scene.legend().messages().size();
  REQUIRE(few < seen.size());
  CHECK(scene.legend().more().words == QStringLiteral("and %1 more").arg(seen.size() - few));
  REQUIRE(scene.open_legend_at(scene.legend().more().box.center()));
  scene.update(w.desk, kNarrow);
  // In a lower picture one message may cover another.
  const std::vector<std::uint16_t> still_seen = scene.token_names();
  CHECK(still_seen.size() > few);
  CHECK(named(scene.legend()) == std::set<std::uint16_t>(still_seen.begin(), still_seen.end()));
  REQUIRE(scene.open_legend_at(scene.legend().more().box.center()));
  scene.update(w.desk, kNarrow);
  CHECK(scene.legend().messages().size() == few);
}

TEST_CASE("the sides of a cut have a wall where a class sees them") {
  struct Cut {
    const char* scenario;
    int seconds;
  };
  // The last one is of forty nodes in rows.
  for (const Cut& cut :
       {Cut{"scenarios/arena/3-2.json", 55}, Cut{"scenarios/bank/3-2.json", 55},
        Cut{"scenarios/field/one-mistake-before-a-cut.json", 33}, Cut{"scenarios/gossip/rumor.json", 1}}) {
    OpenWindow w(cut.scenario);
    REQUIRE((w.settle() && go_to(w, cut.seconds)));
    for (const bool projector : {false, true}) {
      w.desk.set_projector(projector);
      for (const QSize size : kMaps) {
        MapScene scene;
        scene.set_zoom(projector ? 1.25 : 1.5);
        scene.update(w.desk, size);
        INFO(cut.scenario << " in " << size.width() << "x" << size.height());
        CHECK(scene.frontier().size() == 1);
      }
    }
  }
}

TEST_CASE("each of forty-two nodes has its number where a projector shows them") {
  OpenWindow w("scenarios/studies/crash-or-cut.json");
  REQUIRE(w.settle());
  w.desk.set_projector(true);
  MapScene scene;
  scene.set_zoom(1.25);
  scene.update(w.desk, {750, 575});
  std::set<NodeId> labelled;
  for (const scenes::Shape& shape : scene.shapes())
    if (shape.node != kNobody && !shape.text.empty()) labelled.insert(shape.node);
  w.desk.set_projector(false);
  CHECK(labelled.size() == scene.cards()->cast().cards.size());
}

TEST_CASE("five tables have room on a projector") {
  OpenWindow w("scenarios/quorum/baskets.json");
  w.desk.set_projector(true);
  REQUIRE((w.settle() && go_to(w, 59)));
  MapScene scene;
  scene.set_zoom(1.25);
  scene.update(w.desk, kMaps[1]);
  w.desk.set_projector(false);
  REQUIRE(scene.cards() != nullptr);
  CHECK(scene.stage().arrangement.form <= scenes::Form::compact);
}
