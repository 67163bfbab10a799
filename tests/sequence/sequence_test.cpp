// The rows of sequence diagrams, and their layout.

#include "sim/sequence/sequence.hpp"

#include <algorithm>

#include "tests/causes/told_file.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::sequence {
namespace {

Sequence usual_sequence(const char* scenario) {
  const auto blueprint = test::ToldFile::blueprint(scenario, "");
  Explainer explainer(blueprint);
  explainer.play();
  return sequence_of(blueprint, usual_focus(explainer, blueprint->scenario.expectations.size()));
}

TEST_CASE("a takeover shows the cut, the lost heartbeats and the promotion, in this order") {
  const auto blueprint = test::ToldFile::blueprint("netsplits/two-halves", "");
  Explainer explainer(blueprint);
  explainer.play();
  const Sequence made = sequence_of(blueprint, usual_focus(explainer, 0));
  auto row = made.rows.begin();
  for (const char* words : {"«cut» begins", "3 × beat", "c suspects a", "c becomes primary"}) {
    INFO(words);
    row = std::find_if(row, made.rows.end(), [&](const Row& r) {
      return (r.name.en + r.note.en).find(words) != std::string::npos;
    });
    REQUIRE(row != made.rows.end());
  }
  CHECK(made.rows.back().kind == Row::Kind::violation);
  CHECK(made.hidden_messages > 0);
}

TEST_CASE("an election among five shows both votes that the leader needed") {
  const Sequence made = usual_sequence("raft/leader-dies");
  const auto with = [&](const char* words) {
    return std::ranges::find_if(made.rows,
                                [&](const Row& row) { return row.note.en.find(words) != std::string::npos; });
  };
  const auto stands = with("stands for election"), wins = with("becomes leader");
  REQUIRE(wins != made.rows.end());
  REQUIRE(stands < wins);
  CHECK(std::count_if(stands + 1, wins + 1, [&](const Row& row) {
          return row.node == wins->node && row.body.en.ends_with("granted yes, pre-vote no");
        }) == 2);
}

TEST_CASE("a period has a row for each message that the trace has in it") {
  struct Counter final : Observer {
    TimeWindow window{SimTime{std::chrono::milliseconds{29'700}}, SimTime{std::chrono::milliseconds{30'300}}};
    std::vector<std::pair<NodeId, NodeId>> ends;
    void on(const Record& r) override {
      if (window.has(r.time) && r.node != r.other &&
          (r.kind == RecordKind::delivered || r.kind == RecordKind::dropped))
        ends.emplace_back(r.other, r.node);
    }
  } trace;
  const auto blueprint = test::ToldFile::blueprint("netsplits/two-halves", "");
  Simulation run(blueprint);
  run.observe(&trace);
  run.run();
  const Sequence made =
      sequence_of(blueprint, {.title = {"<b>", "<b>"}, .window = trace.window, .folds_routine = false});
  std::vector<std::pair<NodeId, NodeId>> drawn;
  for (const Row& row : made.rows)
    if (row.sender != kNobody) drawn.emplace_back(row.sender, row.node);
  REQUIRE(made.rows_left_out == 0);
  CHECK(drawn.size() > 10);
  CHECK((drawn == trace.ends));
  CHECK(to_svg(slides_of(made, Language::english), Language::english).find("<b>") == std::string::npos);
}

TEST_CASE("arrows leave at their senders, and all texts are legible and apart") {
  for (const char* scenario :
       {"netsplits/two-halves", "raft/figure-8", "arena/3-2", "scaling/services", "beam/links"}) {
    INFO(scenario);
    const Sequence made = usual_sequence(scenario);
    CHECK(made.rows.size() > 2);
    CHECK(std::ranges::is_sorted(made.rows, {}, &Row::time));
    for (const Row& row : made.rows)
      if (row.sent_in) CHECK(made.rows[*row.sent_in].node == row.sender);
    for (pictures::Shapes texts : slides_of(made, Language::english).pages) {
      std::erase_if(texts, [](const pictures::Shape& shape) { return shape.text.empty(); });
      for (const pictures::Shape& text : texts) {
        INFO(text.text.en);
        CHECK(text.lettering.size >= 16);
        CHECK(pictures::kSlide.contains({text.box.right(), text.box.bottom()}));
        CHECK(std::ranges::count_if(texts, [&](const pictures::Shape& other) {
                return other.box.grown(-0.1).overlaps(text.box);
              }) <= 1);
      }
    }
  }
}

}  // namespace
}  // namespace netsplit::sequence
