// Logs as bars, items, labels, tallies and vectors, in the families that declare them.

#include "gui/model/slides/scene_slides.hpp"
#include "tests/gui/model/scene/shown.hpp"
#include "tests/support/catch.hpp"

namespace scene_test {
namespace {

using netsplit::Paint;

std::size_t dots_of(Shown& run, Duration time, Paint fill) {
  std::size_t dots = 0;
  for (const Shape& shape : run.scene.value().shapes(run.player.at(kStart + time)))
    dots += shape.kind == Shape::Kind::dots && shape.fill == fill ? shape.points.size() : 0;
  return dots;
}

TEST_CASE("clients stand above the primary of their side, and its followers below it") {
  Shown run("netsplits/two-halves", kLaptopPage);
  CHECK(run.box("w1, w2").bottom() < run.box("a").y);
  CHECK(run.box("a").bottom() < run.box("b").y);
  CHECK(run.box("c").y == run.box("a").y);
  CHECK(run.box("d").x == run.box("c").x);
  for (const Duration time : {20s, 60s})
    for (const Shape& line : run.scene.value().shapes(run.player.at(kStart + time)))
      for (std::size_t i = 1; i < line.points.size() && line.fill == Paint::none; ++i)
        CHECK((line.points[i].x == Approx(line.points[i - 1].x) ||
               line.points[i].y == Approx(line.points[i - 1].y)));
  CHECK(run.count("sees", 60s) == 0);
  CHECK(run.count("heartbeats", 60s) == 1);
}

TEST_CASE("two logs share a grey part, and a dropped part is red for 3 s") {
  Shown run("netsplits/two-halves", kLaptopPage);
  CHECK(run.caption(60s) == "a and c are both primary, and each has writes that the other lacks.");
  CHECK(run.count("writes 1–283", 60s) == 2);
  CHECK(run.count("121 new", 60s) == 1);
  CHECK(run.count("143 new", 60s) == 1);
  CHECK(run.caption(92s) == "Node a drops 249 confirmed writes.");
  CHECK(run.count("249 lost", 92s) == 2);
  CHECK(run.count("249 lost", 95s) == 0);
}

TEST_CASE("the animation of a split brain ends with the dropped writes") {
  Shown run("netsplits/two-halves");
  const auto explainer = netsplit::gui::lesson_explainer(run.player.recording().blueprint);
  netsplit::gui::play_despite_failure(*explainer);
  const std::string svg =
      animated_svg(run.player, make_lesson(run.player.recording(), *explainer), netsplit::Language::english);
  CHECK(svg.find("249 confirmed writes") != std::string::npos);
  CHECK(svg.find(">29 s<") != std::string::npos);
  CHECK(svg.find(">28 s<") == std::string::npos);
}

TEST_CASE("keys that move have a dot each, and their messages have labels") {
  Shown run(scene_input("ring"), kLaptopPage);
  CHECK(run.caption(13s) == "148 of 600 keys move to node d: 32 have arrived, and 116 have not.");
  CHECK(dots_of(run, 13s, Paint::wait_fill) == 116);
  CHECK(dots_of(run, 13s, Paint::none) == 116 + 32);
  CHECK(run.box("d").x >= run.box("a").right() + 150);
  CHECK(run.count("50 keys", 13s) == 2);
  CHECK(run.count("10.2 MB", 13s) == 2);
  CHECK(run.use_of("ask") == MessageUse::routine);
  CHECK(run.caption(30s) == "148 of 600 keys have moved to node d.");
}

TEST_CASE("a dot stands for a hundred keys if a node has thousands") {
  Shown run(
      R"({"length": "2s", "nodes": {"n": {"count": 2, "stack": [{"sharded-store": {"keys": 10000}}]}}})");
  CHECK(run.count("● = 100", 1s) == 2);
  CHECK(dots_of(run, 1s, Paint::accent) == Approx(100).margin(2));
}

TEST_CASE("a held message shows its content, beside the vector that holds it back") {
  Shown run(scene_input("causal"));
  CHECK(run.caption(3s) == "eva holds back a message from ben until an earlier one from ana arrives.");
  CHECK(run.count("“yes”", 3s) == 1);
  CHECK(run.count("“lunch?”", 3s) == 1);
  CHECK(run.count("vector", 3s) == 3);
  CHECK(run.count("copy(with-past(note))", 3s) == 0);
}

TEST_CASE("a tally counts the answers against the quorum") {
  Shown run("studies/cap-dial");
  CHECK(run.count("2 of 3 needed", 20s) == 2);
  CHECK(run.count("3 of 3 needed", 20s) == 3);
  CHECK(run.caption(20s) == "a and b find no quorum: 3 replicas of the key must answer, but 2 do.");
}

TEST_CASE("a suspicion of SWIM shows before its member is removed") {
  Shown run(scene_input("swim"));
  CHECK(run.caption(14300ms).starts_with("Node d is down, and 5 nodes suspect it."));
  CHECK(run.count("suspicion of d", 14300ms) == 5);
}

TEST_CASE("candidates on two sides get no common sentence, and a start is no harm") {
  Shown run(scene_input("raft"));
  CHECK(run.caption(7500ms).find("s2 and s5") == std::string::npos);
  Shown start("raft/leader-dies");
  CHECK(start.scene.value().caption(start.player.at(kStart)).stressed.empty());
}

TEST_CASE("a global name on two nodes, and an open breaker, are harm") {
  CHECK(Shown(scene_input("global")).caption(25s) == "Global name cron exists on two nodes at once.");
  Shown run(scene_input("breaker"));
  CHECK(run.caption(20s).starts_with("The circuit breaker of shop is open"));
  CHECK(run.count("open breaker", 20s) == 1);
  CHECK(run.count("free", 20s) == 0);
}

TEST_CASE("a node that is down shows what it has on its disk") {
  Shown run(R"({"length": "9s", "nodes": {"n": {"count": 2, "stack": [{"sharded-store": {"keys": 40}}]}},
    "timeline": [{"at": "2s", "crash": "n2"}]})");
  CHECK(dots_of(run, 8s, Paint::line) > 0);
  CHECK(dots_of(run, 8s, Paint::line) + dots_of(run, 8s, Paint::accent) == 40);
}

}  // namespace
}  // namespace scene_test
