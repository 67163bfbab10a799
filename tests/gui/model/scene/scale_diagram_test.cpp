// Diagrams to scale, and the slots of cards.

#include <fmt/format.h>

#include "gui/model/scene/scale_layout.hpp"
#include "tests/gui/model/scene/shown.hpp"
#include "tests/support/catch.hpp"

namespace scene_test {
namespace {

using ArrowKind = Lifelines::Arrow::Kind;

/// Bank b records at 2 s. Its marker reaches a at 3 s, or at 4 s if `marker_delay` is 2s.
std::string two_banks(const std::string& marker_delay, const std::string& payments) {
  return fmt::format(R"({{"length": "6s", "diagram": {{}}, "network": {{"delay": "1s"}},
    "nodes": {{"bank": {{"names": "a, b", "stack": [{{"global-snapshot": {{"ordered": false}}}}]}}}},
    "timeline": [{{"at": "1900ms", "degrade": "b -> a", "delay": "{}", "for": "200ms"}}, {},
                 {{"at": "2s", "do": "global-snapshot.start", "on": "b"}}]}})",
                     marker_delay, payments);
}

std::string payment(const char* at, const char* from, const char* to, int usd) {
  return fmt::format(
      R"({{"at": "{}", "do": "global-snapshot.pay", "on": "{}", "to": "{}", "amount": "{}USD"}})", at, from,
      to, usd);
}

ArrowKind kind_of(const std::string& label, const Shown& run) {
  const std::vector<Lifelines::Arrow>& arrows = run.scene.value().cast().lifelines.value().arrows;
  const auto found = std::ranges::find_if(arrows, [&](const auto& arrow) { return arrow.label.en == label; });
  REQUIRE(found != arrows.end());
  return found->kind;
}

TEST_CASE("a diagram tells how each message lies to the cut") {
  const Shown run(two_banks("2s", payment("500ms", "a", "b", 1) + "," + payment("1500ms", "a", "b", 2) + "," +
                                      payment("2400ms", "b", "a", 3) + "," + payment("4500ms", "b", "a", 4)));
  CHECK(kind_of("1 USD", run) == ArrowKind::plain);
  CHECK(kind_of("2 USD", run) == ArrowKind::in_transit);
  CHECK(kind_of("3 USD", run) == ArrowKind::backwards);
  CHECK(kind_of("4 USD", run) == ArrowKind::plain);
  CHECK(kind_of("marker", run) == ArrowKind::marker);
}

TEST_CASE("the order of events decides for a payment at the instant of the cut") {
  // The payment leaves at 2 s, but before b records. It is slow too, and arrives with the marker.
  Shown run(two_banks("2s", payment("2s", "b", "a", 5)));
  CHECK(kind_of("5 USD", run) == ArrowKind::plain);
  CHECK(run.count("records 95 USD", 5s) == 1);
  CHECK(run.count("records 105 USD", 5s) == 1);
}

TEST_CASE("a diagram is to scale, and no message is to the right of now") {
  Shown run("classics/global-snapshot");
  const Scene& scene = run.scene.value();
  for (const Duration now : {5800ms, 7200ms, 8250ms, 9400ms}) {
    const TimePlane plane(scene.cast(), run.at(now), scene.cast().lifelines.value().first, 0);
    CHECK(std::abs(plane.x(kStart + 8s) - plane.x(kStart + 7s) -
                   (plane.x(kStart + 7s) - plane.x(kStart + 5s)) / 2) < 1e-6);
    std::size_t arrows = 0;
    for (const Shape& shape : scene.shapes(run.player.at(kStart + now))) {
      const bool is_arrow = shape.kind == Shape::Kind::path && shape.points.size() == 2 &&
                            shape.points[0].x != shape.points[1].x && shape.points[0].y != shape.points[1].y;
      arrows += is_arrow ? 1 : 0;
      if (is_arrow) CHECK(shape.points[1].x <= plane.x(kStart + now) + 1e-6);
    }
    CHECK(arrows > 0);
  }
}

TEST_CASE("a diagram shows the error and the bound of a clock, and the delays") {
  Shown run("classics/physical-clocks");
  CHECK(run.count("reads 65 ms: 30 ms behind", 95ms) == 1);
  CHECK(run.count("reads 230 ms: 30 ms ahead", 200ms) == 1);
  CHECK(run.count("reads 200 ms: right", 200ms) == 1);
  CHECK(run.count("± 50 ms", 200ms) == 2);
  CHECK(run.count("took 80 ms", 200ms) == 1);
  CHECK(run.count("took 80 ms", 170ms) == 0);
}

TEST_CASE("no words of a diagram cover each other") {
  for (const char* const name :
       {"classics/physical-clocks", "classics/global-snapshot", "lessons/answer-first"})
    for (const Room& room : {kWindow, kPhone}) {
      Shown run(name, room);
      const Duration length = run.player.recording().blueprint->scenario.length;
      for (int step = 0; step <= 40; ++step) {
        const auto moment = run.player.at(kStart + length * step / 40);
        CAPTURE(name, room.size.x, step);
        const Strings overlaps = netsplit::gui::tests::overlaps_in(
            run.scene.value().shapes(moment), run.scene.value().stage_at(moment).arrangement.whole);
        CAPTURE(overlaps);
        CHECK(overlaps.empty());
      }
    }
}

TEST_CASE("a diagram moves on to the period of its last event") {
  const Shown run("lessons/answer-first");
  const Lifelines& lines = run.scene.value().cast().lifelines.value();
  CHECK(lines.period_at(kStart + 9s).from == kStart);
  CHECK(lines.period_at(kStart + 10s).from == kStart + 8s);
  CHECK(lines.period_at(kStart + 15s).from == kStart + 8s);
}

TEST_CASE("a caption names both a commit and an abort") {
  Shown run(R"({"length": "20s", "network": {"delay": "1s"},
    "nodes": {"n": {"names": "a..c", "stack": [{"two-phase-commit": {"bug": "timeout-aborts"}}]}},
    "timeline": [{"at": "1s", "do": "two-phase-commit.begin", "on": "a"},
                 {"at": "2900ms", "cut": "a, b -> c", "for": "10s"}]})");
  CHECK(run.caption(19s) == "Node b has committed. Node c has aborted.");
}

TEST_CASE("a node that is down shows only its durable slots") {
  Shown commit("classics/two-phase-commit");
  CHECK(commit.count("on its disk", 11500ms) == 1);
  CHECK(commit.count("?", 11500ms) == 3);
  CHECK(commit.count("I don’t know", 11500ms) == 1);
  Shown paxos("classics/paxos");
  CHECK(paxos.count("from a", 4400ms) == 1);
  CHECK(paxos.count("from a", 4600ms) == 0);
  CHECK(paxos.count("last ballot", 4600ms) == 1);
}

}  // namespace
}  // namespace scene_test
