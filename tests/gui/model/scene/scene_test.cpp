// The layout rule and the content of scenes.

#include "gui/model/scene/scene.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <random>
#include <set>

#include "gui/model/scene/short_names.hpp"
#include "tests/gui/model/scene/shown.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/sweep.hpp"

namespace scene_test {
namespace {

/// The scene's part of a window of 1920x1080. It has room for whole cards.
constexpr Room kLargeWindow{{1420, 830}};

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
  Shown bank("bank/3-2", kLargeWindow);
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
  Shown links("beam/links", kLargeWindow);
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
  CHECK(split.use_of("gossip") == MessageUse::routine);
  CHECK(split.use_of("put") == MessageUse::on_line);
  CHECK(split.use_of("replicate") == MessageUse::routine);
  const Shown joining("arena/weakly-up");
  CHECK(joining.use_of("gossip") == MessageUse::on_line);
  CHECK(joining.use_of("heartbeat") == MessageUse::hidden);
  CHECK(netsplit::test::errors_in(
            R"("length": "1s", "subject": ["hartbeat"], "nodes": {"n": {"stack": ["heartbeat"]}})")
            .find("Did you mean \"heartbeat\"") != std::string::npos);
}

TEST_CASE("many equal clients fold into one card") {
  CHECK(Shown("lessons/marketplace").count("12 × morning", 1s) == 1);
}

TEST_CASE("a tile is amber until its view agrees with the network") {
  Shown run(R"({"length": "12s", "nodes": {"n": {"count": 30, "stack": ["heartbeat"]}},
    "timeline": [{"at": "2s", "split": "n1..n10 | rest"}]})");
  const auto amber = [&](Duration time) {
    return std::ranges::count_if(run.scene.value().shapes(run.player.at(kStart + time)), [](const Shape& s) {
      return s.depth == Depth::card && s.ink == netsplit::Paint::wait;
    });
  };
  CHECK(run.at(1s).form == Form::tile);
  CHECK(amber(1s) == 0);
  CHECK(amber(2100ms) == 30);
  CHECK(amber(12s) == 0);
  CHECK(run.count("10 of 30 nodes", 12s) == 1);
  CHECK(run.count("20", 12s) == 20);
}

TEST_CASE("logs align, and a crashed server keeps its entries") {
  Shown raft("raft/figure-8");
  CHECK(raft.box("s1").x == Approx(raft.box("s5").x));
  const netsplit::gui::LogTable logs = raft.player.at(kStart + 9500ms).logs;
  Strings terms;
  for (const auto& row : logs.rows) {
    if (!row) continue;
    terms.emplace_back();
    for (const netsplit::gui::LogCell& cell : row->cells)
      terms.back() += fmt::format("{}{}", cell.term.value_or(0), cell.is_committed ? "!" : "");
  }
  CHECK(terms == Strings{"1!13", "1!13", "1!1", "1", "12"});
}

TEST_CASE("a long log keeps its last six entries, and folds the others") {
  Shown raft("raft/leader-dies");
  const netsplit::gui::LogRow row = raft.player.at(kStart + 9s).logs.rows.at(0).value();
  CHECK(row.cells.size() == 6);
  CHECK(row.folded == 25);
  CHECK(raft.count("#1–25", 9s) == 5);
}

TEST_CASE("a pod shows its version and its readiness") {
  Shown rollout("deploys/rolling-update");
  // Three pods, and their deployment.
  CHECK(rollout.count("v1", 39s) == 3);
  CHECK(rollout.count("no process", 39s) == 0);
  CHECK(rollout.count("ready", 39s) == 4);
}

TEST_CASE("a short name is the part that differs") {
  CHECK(short_names({"cart-a1", "cart-b1", "cart-c1"}) == Strings{"a1", "b1", "c1"});
  CHECK(short_names({"10.0.0.1", "10.0.0.2"}) == Strings{"1", "2"});
  CHECK(short_names({"10.0.1.1", "10.0.2.2"}) == Strings{"1.1", "2.2"});
  CHECK(short_names({"replica3", "replica12"}) == Strings{"r3", "12"});
  CHECK(short_names({"madrid.example", "milan.example"}) == Strings{"ma", "mi"});
}

TEST_CASE("a way crosses the nearest line first, and misses a line beside it") {
  CHECK(first_crossing({0, 0}, {10, 0}, {{{4, -5}, {4, 5}}, {{2, -5}, {2, 5}}}).value_or(0) == Approx(0.2));
  CHECK_FALSE(first_crossing({0, 0}, {10, 0}, {{{4, 1}, {4, 5}}}));
}

/// Peers with similar names in up to four zones. A split and a cut begin after 100 ms.
std::string drawn_scenario(std::size_t nodes, std::mt19937& random) {
  const Strings stems{"n", "cart-", "billing-server-for-the-region-", "replica"};
  const std::string& stem = stems[random() % stems.size()];
  const std::size_t zones = 1 + random() % std::min<std::size_t>(4, nodes);
  Strings groups, names;
  for (std::size_t zone = 0; zone < zones; ++zone) {
    Strings own;
    for (std::size_t n = zone; n < nodes; n += zones)
      own.push_back(fmt::format("{}{}{}", stem, "abcd"[zone], n / zones + 1));
    groups.push_back(
        fmt::format(R"("g{0}": {{"names": "{1}", "zone": "{2}zone{0}", "stack": ["heartbeat"]}})", zone,
                    fmt::join(own, ", "), stem));
    names.insert(names.end(), own.begin(), own.end());
  }
  const auto apart = names.begin() + static_cast<std::ptrdiff_t>(1 + random() % (nodes - 1));
  return fmt::format(
      R"({{"length": "300ms", "nodes": {{{}}}, "timeline": [{{"at": "100ms", "cut": "{} -> {}"}}, {{"at": "200ms", "split": "{} | rest"}}]}})",
      fmt::join(groups, ", "), names.front(), names.back(), fmt::join(names.begin(), apart, ", "));
}

TEST_CASE("generated scenes have unique short names, free titles, and no line through a wall") {
  for (const std::size_t nodes : {2U, 3U, 4U, 5U, 7U, 9U, 12U, 18U, 24U, 25U, 41U, 70U, 129U, 200U})
    for (const Room& room : {kWindow, kPhone}) {
      std::mt19937 random(nodes * static_cast<std::size_t>(room.size.x));
      const std::string text = drawn_scenario(nodes, random);
      CAPTURE(nodes, room.size.x, text.substr(0, 400));
      Shown run(text, room);
      const Scene& scene = run.scene.value();
      std::set<std::string> names;
      for (const auto& [node, name] : scene.cast().short_names) names.insert(name.en);
      CHECK(names.size() == nodes);
      for (const Duration time : {150ms, 250ms}) {
        const Strings flaws = flaws_of(scene, run.player.at(kStart + time));
        CAPTURE(flaws);
        CHECK(flaws.empty());
      }
      const std::vector<Path> walls = run.at(250ms).placed.walls;
      CHECK(walls.size() == 1);
      for (const Shape& line : scene.shapes(run.player.at(kStart + 250ms)))
        for (std::size_t i = 1; i < line.points.size(); ++i)
          CHECK_FALSE(first_crossing(line.points[i - 1], line.points[i], walls));
    }
}

TEST_CASE("long names keep the words that differ") {
  Shown run(
      R"({"length": "2s", "nodes": {"n": {"names": "billing-server-for-north, billing-server-for-south", "stack": ["heartbeat"]}}})");
  CHECK(run.count("…south", 1s) == 1);
  CHECK(run.count("s", 1s) == 2);
}

TEST_CASE("the test for overlaps finds a label on another card") {
  Shape card = box_shape(Depth::card, {0, 0, 50, 50}, 0, netsplit::Paint::surface);
  card.node = netsplit::NodeId{0};
  CHECK(netsplit::gui::tests::overlaps_in({card, text_shape({"x", "x"}, {40, 0, 30, 20}, {})},
                                          {0, 0, 99, 99}) == Strings{"x covers card 0"});
}

TEST_CASE("no cards or labels overlap, and no message crosses another card", "[slow][sweep]") {
  for (const auto& file : netsplit::tests::swept_scenarios()) {
    const auto blueprint = blueprint_from(file.string());
    if (blueprint->scenario.node_count() > netsplit::gui::kMostBadgeNodes) continue;
    Player player(blueprint);
    player.record();
    for (const Room& room : {kWindow, kPhone}) {
      INFO(file << " in a width of " << room.size.x);
      const auto scene = Scene::of(player.recording(), room);
      CHECK(scene);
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
