// The layout rule and the content of scenes.

#include "gui/model/scene/scene.hpp"

#include <algorithm>
#include <fstream>
#include <iterator>

#include "gui/model/playback/player.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/gui/model/scene/flaws.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/run_text.hpp"
#include "tests/support/sweep.hpp"

namespace scene_test {
namespace {

using namespace std::chrono_literals;
using namespace netsplit::gui::scenes;
using netsplit::Duration;
using netsplit::kStart;
using netsplit::gui::Player;
using netsplit::gui::scenes::Scene;
using netsplit::gui::tests::flaws_of;
using Strings = std::vector<std::string>;

/// The scene's part of a window of 1366x768, and of a phone.
constexpr Room kWindow{{1010, 520}}, kPhone{{386, 394}};

/// `source` is the text of a scenario, or its path.
std::shared_ptr<const netsplit::Blueprint> blueprint_from(const std::string& source) {
  if (source.front() == '{') return netsplit::test::simulation_from(source).shared_blueprint();
  const std::string path =
      source.front() == '/' ? source : netsplit::tests::source_dir() + "/scenarios/" + source + ".json";
  std::ifstream file(path);
  netsplit::Problems problems;
  const auto json = read_json(std::string{std::istreambuf_iterator<char>(file), {}}, path, problems);
  const auto scenario = read_scenario(json.value(), path, netsplit::make_registry(), {}, problems);
  return make_blueprint(scenario.value(), scenario->seed, {}, problems);
}

struct Shown {
  explicit Shown(const std::string& source, const Room& room = kWindow) : player(blueprint_from(source)) {
    player.record();
    scene = Scene::of(player.recording(), room);
  }
  const Arrangement& at(Duration time) {
    return scene.value().stage_at(player.at(kStart + time)).arrangement;
  }
  Box box(const std::string& name, Duration time = 0s) {
    const std::vector<Card>& cards = scene.value().cast().cards;
    const auto card = std::ranges::find_if(cards, [&](const Card& one) { return one.name.en == name; });
    return at(time).placed.cards.at(static_cast<std::size_t>(card - cards.begin()));
  }
  std::ptrdiff_t count(const std::string& text, Duration time) {
    return std::ranges::count_if(scene.value().shapes(player.at(kStart + time)),
                                 [&](const Shape& s) { return s.text.en == text; });
  }

  Player player;
  std::optional<Scene> scene;
};

TEST_CASE("a node stands behind its callers, and a crash moves no card") {
  Shown shop("scaling/services");
  CHECK(shop.box("buyers").right() < shop.box("orders").x);
  CHECK(shop.box("orders").x == shop.box("catalogue").x);
  CHECK(shop.box("orders").right() < shop.box("login").x);
  CHECK(shop.box("users", 27s).y == shop.box("users").y);
  CHECK(shop.count("down at 20 s", 27s) == 1);
}

TEST_CASE("the state on a card has the Spanish name that the scenario gives it") {
  Shown raft("raft/leader-dies");
  CHECK(std::ranges::any_of(raft.scene.value().shapes(raft.player.at(kStart + 3s)),
                            [](const Shape& s) { return s.text.es == "seguidor"; }));
}

TEST_CASE("zones and machines are frames") {
  CHECK(Shown("scaling/countries").count("zone Chile", 1s) == 1);
  CHECK(Shown("beam/name-twice").count("machine h2", 1s) == 1);
}

TEST_CASE("a split has a wall between its sides, and a node that both reach stands at its foot") {
  Shown bank("bank/3-2");
  const Path wall = bank.at(50s).placed.walls.at(0);
  CHECK(bank.box("b").right() < wall.front().x);
  CHECK(bank.box("c").x > wall.front().x);
  CHECK(bank.box("database").y > wall.back().y);
}

TEST_CASE("two cuts at once give three sides") {
  Shown run(R"({"length": "30s", "nodes": {"n": {"names": "a..e", "stack": ["heartbeat"]}},
    "timeline": [{"at": "5s", "split": "a, b | c..e"}, {"at": "15s", "split": "d | rest"}]})");
  CHECK(run.at(10s).placed.walls.size() == 1);
  CHECK(run.at(20s).placed.walls.size() == 2);
  CHECK(run.count("2 of 5 nodes", 20s) == 2);
}

TEST_CASE("twenty peers stand in a ring, each beside the next") {
  Shown ring("gossip/who-fell");
  const std::vector<Box>& cards = ring.at(0s).placed.cards;
  for (std::size_t i = 0; i < cards.size(); ++i) {
    CHECK(cards[i].grown(cards[i].height).overlaps(cards[(i + 1) % cards.size()]));
    CHECK_FALSE(cards[i].contains(ring.at(0s).whole.middle()));
  }
}

TEST_CASE("processes appear in their nodes, with their links and their end") {
  Shown links("beam/links");
  CHECK(links.count("worker", 11s) == 1);
  CHECK(links.count("link", 11s) == 1);
  CHECK(links.count("monitor", 11s) == 1);
  CHECK(links.count("ended", 11s) == 0);
  CHECK(links.count("ended", 29s) == 2);
}

TEST_CASE("a subject selects titles, badges and messages, and an unused lease is not drawn") {
  Shown split("arena/3-2");
  CHECK(split.count("leader", 50s) == 2);
  CHECK(split.count("singleton", 50s) == 1);
  CHECK(split.count("epoch", 50s) == 0);
  CHECK(split.count("lease1", 50s) == 0);
  CHECK(split.scene->shows_message("gossip"));
  CHECK_FALSE(split.scene->shows_message("join"));
  CHECK_FALSE(Shown("crdt/shopping-list").scene->shows_message("heartbeat"));
  CHECK(netsplit::test::errors_in(
            R"("length": "1s", "subject": ["hartbeat"], "nodes": {"n": {"stack": ["heartbeat"]}})")
            .find("Did you mean \"heartbeat\"") != std::string::npos);
}

TEST_CASE("many equal clients fold into one card, and a crowd has no cards") {
  CHECK(Shown("lessons/marketplace").count("12 × morning", 1s) == 1);
  CHECK_FALSE(Shown(R"({"length": "1s", "nodes": {"n": {"count": 30, "stack": ["heartbeat"]}}})").scene);
}

TEST_CASE("long names keep the words that differ") {
  Shown run(
      R"({"length": "2s", "nodes": {"n": {"names": "billing-server-for-north, billing-server-for-south", "stack": ["heartbeat"]}}})");
  CHECK(run.count("…south", 1s) == 1);
  CHECK(run.count("s", 1s) == 2);
}

TEST_CASE("the test for overlaps finds a label on another card") {
  Shape card = box_shape(Depth::card, {0, 0, 50, 50}, 0, netsplit::gui::Paint::surface);
  card.node = netsplit::NodeId{0};
  CHECK(netsplit::gui::tests::overlaps_in({card, text_shape({"x", "x"}, {40, 0, 30, 20}, {})},
                                          {0, 0, 99, 99}) == Strings{"x covers card 0"});
}

TEST_CASE("no cards or labels overlap, and no message crosses another card", "[slow][sweep]") {
  for (const auto& file : netsplit::tests::swept_scenarios()) {
    const auto blueprint = blueprint_from(file.string());
    if (blueprint->scenario.node_count() > netsplit::gui::Moment::kMostInScene) continue;
    Player player(blueprint);
    player.record();
    for (const Room& room : {kWindow, kPhone}) {
      INFO(file << " in a width of " << room.size.x);
      const auto scene = Scene::of(player.recording(), room);
      CHECK((scene || blueprint->scenario.node_count() > 10));
      Strings flaws;
      for (int part = 0; scene && flaws.empty() && part <= 7; ++part)
        flaws = flaws_of(*scene, player.at(kStart + (blueprint->end() - kStart) * part / 7));
      CAPTURE(flaws);
      CHECK(flaws.empty());
    }
  }
}

}  // namespace
}  // namespace scene_test
