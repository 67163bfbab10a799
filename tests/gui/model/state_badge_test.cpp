// What badges show, and where they stand.

#include "gui/model/state_badge.hpp"

#include <chrono>
#include <string>
#include <vector>

#include "gui/model/badge_layout.hpp"
#include "gui/model/player.hpp"
#include "sim/node/badge.hpp"
#include "sim/story/fault_text.hpp"
#include "tests/story/told_file.hpp"
#include "tests/support/catch.hpp"

namespace state_badge_test {
namespace {

using namespace netsplit;
using namespace netsplit::gui;
using namespace std::chrono_literals;
using netsplit::test::ToldFile;
using Entries = std::vector<std::string>;

std::vector<StateBadge> badges_at(const std::string& scenario, Duration time) {
  Player player(ToldFile::blueprint(scenario, ""));
  player.record();
  return player.at(kStart + time).state_badges;
}

struct Box {
  double left, top, right, bottom;
  bool overlaps(const Box& b) const {
    return left < b.right && b.left < right && top < b.bottom && b.top < bottom;
  }
};

/// Each node, and each badge.
std::vector<Box> boxes_of(const BadgeLayout& layout, const std::vector<BadgeShape>& shapes) {
  std::vector<Box> boxes;
  const double r = layout.radius, apart = layout.apart;
  for (std::size_t n = 0; n < shapes.size(); ++n) {
    const Point at = layout.places[n], extent = badge_extent(shapes[n], layout.is_short);
    boxes.push_back({at.x - r, at.y - r, at.x + r, at.y + r});
    const double width = extent.x * layout.letters, height = extent.y * layout.letters;
    const Point corner =
        layout.is_below ? Point{at.x - width / 2, at.y + apart} : Point{at.x + apart, at.y - height / 2};
    if (width > 0) boxes.push_back({corner.x, corner.y, corner.x + width, corner.y + height});
  }
  return boxes;
}

TEST_CASE("a log has a gap for each entry that another site has, and a session fills the gaps") {
  const auto before = badges_at("tsae/three-logs", 19s), after = badges_at("tsae/three-logs", 25s);
  REQUIRE(before.size() == 3);
  // The first line has the headings.
  CHECK(before[0].lines[1].entries == Entries{"a1", "a2", "a3"});
  CHECK(before[0].lines[2].entries == Entries{"b1", ""});
  CHECK(before[0].lines[3].entries == Entries{"c1", "", ""});
  CHECK(before[1].lines[1].entries == Entries{"a1", "", ""});
  CHECK(before[0].sentence.en.find("C: c1, 2 missing") != std::string::npos);
  CHECK(before[0].sentence.es.find("C: c1, faltan 2") != std::string::npos);
  for (std::size_t line = 1; line <= 3; ++line)
    CHECK(after[0].lines[line].entries == after[1].lines[line].entries);
  CHECK(after[2].lines[1].entries == Entries{"a1", "", ""});
}

TEST_CASE("the phones show two lists during the cut, and one after it") {
  const auto split = badges_at("crdt/shopping-list", 43s), merged = badges_at("crdt/shopping-list", 80s);
  CHECK(split[0].sentence.en == "list: milk; money: 70; dinner: 8");
  CHECK(split[4].sentence.en == "list: tea, milk; money: 60; dinner: 9");
  for (const StateBadge& badge : merged) CHECK(badge.sentence.en == "list: tea, milk; money: 30; dinner: 9");
}

TEST_CASE("a server shows its queue, and its refusals only once there are some") {
  const auto early = badges_at("lessons/scale-out", 1s), late = badges_at("lessons/scale-out", 60s);
  CHECK(early[0].shape.lines == 0);
  CHECK(early[2].lines.back().kind == BadgeLine::Kind::value);
  CHECK(late[2].lines.back().kind == BadgeLine::Kind::harm);
  CHECK(late[2].lines[1].places == 50);
  CHECK(late[2].lines[1].count > 40);
  CHECK(early[2].shape == late[2].shape);
}

TEST_CASE("a run has no badges if no protocol declares one, or if it only serves one that places shards") {
  CHECK(badges_at("netsplits/two-halves", 20s).empty());
  CHECK(badges_at("sharding/4-failures", 20s).empty());
}

TEST_CASE("a badge keeps three rows and the last three entries of each, and counts the others") {
  Badge badge;
  for (int row = 0; row < 5; ++row) badge.row({Value::text("row"), {{"1"}, {"2"}, {"3"}, {"4"}}});
  REQUIRE(badge.rows().size() == 3);
  CHECK(badge.rows_left_out() == 2);
  CHECK(badge.rows()[0].earlier == 1);
  CHECK(badge.rows()[0].entries.front().text == "2");
}

TEST_CASE("no badge covers a node or another badge, and all are in the picture") {
  const BadgeShape queue{.lines = 4, .has_bar = true}, table{.lines = 4, .is_table = true};
  int whole = 0, shortened = 0, refused = 0;
  for (const Point picture : {Point{830, 520}, Point{380, 420}, Point{500, 250}})
    for (const BadgeShape& shape : {queue, table})
      for (const std::uint32_t count : {1U, 2U, 3U, 5U, 12U, 30U, 100U}) {
        std::vector<BadgeShape> shapes(count + 1, shape);
        shapes[0] = {};
        const std::vector<NodeSet> bands{{NodeId{0}}, nodes_of({NodeRange{NodeId{1}, count}})};
        const auto layout =
            lay_out_badges(bands, shapes, {picture, 11, 24, count <= 12 ? 30.0 : 0.0, {70, 20}});
        ++(!layout ? refused : layout->is_short ? shortened : whole);
        if (!layout) continue;
        INFO(count << " nodes in " << picture.x << " x " << picture.y);
        const std::vector<Box> boxes = boxes_of(*layout, shapes);
        for (std::size_t i = 0; i < boxes.size(); ++i) {
          REQUIRE((boxes[i].left >= 0 && boxes[i].top >= 0 && boxes[i].right <= picture.x &&
                   boxes[i].bottom <= picture.y));
          for (std::size_t j = 0; j < i; ++j) REQUIRE_FALSE(boxes[i].overlaps(boxes[j]));
        }
      }
  CHECK(whole > 0);
  CHECK(shortened > 0);
  CHECK(refused > 0);
}

TEST_CASE("a command reads as its sentence, behind its title if it has one") {
  const auto blueprint = ToldFile::blueprint("crdt/shopping-list", "");
  CHECK(fault_begins(FaultId{1}, *blueprint).en == "a adds tea to list");
  CHECK(fault_begins(FaultId{1}, *blueprint).es == "«a» añade tea a list");
  CHECK(fault_begins(FaultId{5}, *blueprint).en == "«tea bought»: a removes tea from list");
  CHECK(command_sentence(FaultId{0}, *blueprint).empty());
}

}  // namespace
}  // namespace state_badge_test
