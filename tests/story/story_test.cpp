#include "sim/story/story.hpp"

#include <algorithm>

#include "sim/causes/why.hpp"
#include "tests/run/watchers.hpp"
#include "tests/support/catch.hpp"

namespace {

using namespace netsplit;
using namespace netsplit::test;
using namespace std::chrono_literals;

std::string english(const WhyChain& chain) {
  std::string text;
  for (const WhyStep& step : chain.steps) text += step.sentence.en + "\n";
  return text;
}

struct Question {
  static constexpr std::string_view name = "question";
};
struct Answer {
  static constexpr std::string_view name = "answer";
};
struct TalkPort {
  static constexpr std::string_view name = "talk";
  using Messages = List<Question, Answer>;
};
struct NoAnswer {
  static constexpr std::string_view name = "no-answer";
  static constexpr Text says{"{node} has no answer", "{node} no tiene respuesta"};
};

/// The first node asks the second one each second, and marks it when no answer has come after 2.5 s.
struct Asker {
  static constexpr std::string_view name = "asker";
  static constexpr Text about{"asks", "pregunta"};
  using Serves = List<TalkPort>;
  using Marks = List<NoAnswer>;
  enum class Timer : std::uint8_t { ask, silence };
  static constexpr std::string_view timer_names[] = {"ask", "silence"};

  void on_start(Context<Asker>& ctx) {
    if (ctx.self() != ctx.peers().front()) return;
    ctx.arm_every(Timer::ask, 1s);
    ctx.arm(Timer::silence, 2500ms);
  }
  void on_timer(Context<Asker>& ctx, Timer timer, About) {
    const NodeId other = ctx.peers().back();
    if (timer == Timer::ask) return ctx.send(other, Question{});
    ctx.missing(other, heard);
    ctx.mark(NoAnswer{});
  }
  void on_message(Context<Asker>& ctx, NodeId from, const Question&) { ctx.send(from, Answer{}); }
  void on_message(Context<Asker>& ctx, NodeId, const Answer&) {
    heard = ctx.now();
    ctx.arm(Timer::silence, 2500ms);
  }
  LocalTime heard{};
};

ScenarioBuilder askers() {
  ScenarioBuilder builder(30s);
  builder.group("n", 2, {describe<Asker>()});
  return builder;
}

TEST_CASE("an answer that never came is traced to the questions that did not arrive") {
  ScenarioBuilder builder = askers();
  builder.step(10s, verbs::Cut{sides({0}, {1}, Pairs::Kind::one_way)}, "snip");
  const Told told(builder);
  REQUIRE(told.story.marks().size() == 1);
  const auto& absence = told.story.marks()[0].reason.absence;
  REQUIRE(absence);
  CHECK(absence->from == NodeId{0});
  CHECK(absence->to == NodeId{1});
  CHECK(absence->shares[0].drop == Drop::cut);
  CHECK(told.story.marks()[0].faults == std::vector<FaultId>{FaultId{0}});
  CHECK(english(why_mark(told.simulation, told.story, 0)).find("n2 did not answer ") != std::string::npos);
}

TEST_CASE("questions that found the other one down are told as its being down") {
  ScenarioBuilder builder = askers();
  builder.step(10s, verbs::Crash{nodes({1})}, "power");
  const Told told(builder);
  REQUIRE(told.story.marks().size() == 1);
  CHECK(english(why_mark(told.simulation, told.story, 0)).find("n2 was down") != std::string::npos);
}

struct Remark {
  static constexpr std::string_view name = "remark";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} is slow", "{node} va lento"};
};

/// Works for half of each second, and remarks on it when that takes longer.
template <bool talks>
struct Digger {
  static constexpr std::string_view name = "digger";
  static constexpr Text about{"digs", "cava"};
  using Serves = List<TalkPort>;
  using Marks = List<Remark>;
  enum class Timer : std::uint8_t { dig };
  static constexpr std::string_view timer_names[] = {"dig"};

  void on_start(Context<Digger>& ctx) { ctx.arm_every(Timer::dig, 1s); }
  void on_timer(Context<Digger>& ctx, Timer, About) {
    if (ctx.work(500ms) > 500ms && talks)
      ctx.mark(Remark{}, {.says = {"digging takes longer", "cavar tarda más"}, .causes = {ctx.cause()}});
  }
  void on_message(Context<Digger>&, NodeId, const Question&) {}
  void on_message(Context<Digger>&, NodeId, const Answer&) {}
};

template <bool talks>
ScenarioBuilder diggers() {
  ScenarioBuilder builder(10s);
  builder.group("n", 1, {describe<Digger<talks>>()});
  builder.step(5s, verbs::Slow{nodes({0}), 10'000}, "clay").lasts = 1500ms;
  return builder;
}

TEST_CASE("a mark that names slow work as its cause is traced to what slowed it") {
  const Told told(diggers<true>());
  REQUIRE(told.story.marks().size() == 2);
  CHECK(told.story.marks()[0].reason.kind == Reason::Kind::fault);
  CHECK(told.story.marks()[0].faults == std::vector<FaultId>{FaultId{0}});
  CHECK(english(why_mark(told.simulation, told.story, 0)).find("digging takes longer") != std::string::npos);
}

TEST_CASE("a mark outside of the fingerprint leaves it as it was") {
  CHECK(Told(diggers<true>()).simulation.fingerprint() == Told(diggers<false>()).simulation.fingerprint());
}

TEST_CASE("a mark after silence is traced to the messages that a cut took, and to the cut") {
  ScenarioBuilder builder = watchers();
  builder.step(10s, verbs::Split{sides({0}, {1})}, "cable").lasts = 10s;
  const Told told(builder);
  const auto& marks = told.story.marks();
  // Both miss each other, raise the alarm, and hear each other again.
  REQUIRE(marks.size() == 6);
  const ToldMark& missed = marks[0];
  REQUIRE(missed.reason.kind == Reason::Kind::absence);
  // Beats leave at whole seconds: #9 was the last to come, at 9.01 s, and 2.5 s later #10 and #11 were
  // missed.
  CHECK(missed.reason.absence->ordinals == std::vector<std::uint32_t>{10, 11});
  CHECK(missed.reason.absence->is_uniform());
  CHECK(missed.reason.absence->shares[0].drop == Drop::cut);
  CHECK(missed.reason.absence->since == SimTime{9s + 10ms});
  CHECK(missed.faults == std::vector<FaultId>{FaultId{0}});
  // The alarm follows from it within the event.
  CHECK(marks[1].reason.kind == Reason::Kind::mark);
  CHECK(marks[1].reason.mark == 0);
  // Being heard again follows from a message.
  CHECK(marks[4].reason.kind == Reason::Kind::message);
  CHECK(told.story.reached_by(FaultId{0}) == NodeSet{NodeId{0}, NodeId{1}});

  const WhyChain chain = why_mark(told.simulation, told.story, 1);
  REQUIRE(chain.steps.size() == 3);
  CHECK(chain.steps[0].sentence.en.find(" raises the alarm") != std::string::npos);
  CHECK(chain.steps[1].sentence.en.find("2 “tick” messages") != std::string::npos);
  CHECK(chain.steps[2].sentence.en ==
        "all of them were dropped by «cable», which was active from 10 s to 20 s");
  CHECK(chain.steps[2].fault == FaultId{0});
  CHECK(chain.meanwhile.empty());
  CHECK(brief_of(chain).en.find("«cable» began at 10 s") != std::string::npos);
}

TEST_CASE("silence of a node that was down is explained by its crash, of a paused one by its pause") {
  ScenarioBuilder builder = watchers();
  SECTION("crash") {
    builder.step(10s, verbs::Crash{nodes({1})}, "power");
    const Told told(builder);
    REQUIRE(told.story.marks().size() == 2);
    const std::string text = english(why_mark(told.simulation, told.story, 0));
    CHECK(text.find("nothing arrived from n2: n2 was down") != std::string::npos);
    CHECK(text.find("because of «power», since 10 s") != std::string::npos);
    CHECK(told.story.reached_by(FaultId{0}) == NodeSet{NodeId{0}});
  }
  SECTION("pause") {
    builder.step(10s, verbs::Pause{nodes({1})}, "gc").lasts = 5s;
    const Told told(builder);
    REQUIRE(!told.story.marks().empty());
    const std::string text = english(why_mark(told.simulation, told.story, 0));
    CHECK(text.find("n2 was paused because of «gc», from 10 s to 15 s") != std::string::npos);
  }
}

TEST_CASE("a story knows the last trouble of each node at any time, and of each kind") {
  ScenarioBuilder builder = watchers();
  builder.step(4s, verbs::Pause{nodes({1})}, "gc").lasts = 2s;
  builder.step(8s, verbs::Pause{nodes({1})}, "long gc").lasts = 9s;
  builder.step(10s, verbs::Crash{nodes({1})}, "power").lasts = 5s;
  builder.step(12s, verbs::Crash{nodes({0})}, "fuse").lasts = 5s;
  const Told told(builder);
  const auto begin_of = [&](std::uint32_t node, SimTime since, SimTime until,
                            std::optional<Trouble::Kind> kind = {}) {
    const Trouble* const found = told.story.trouble_of(NodeId{node}, since, until, kind);
    return found == nullptr ? kForever : found->begin;
  };
  CHECK(begin_of(1, kStart, SimTime{3s}) == kForever);
  CHECK(begin_of(1, SimTime{5s}, SimTime{5s}) == SimTime{4s});
  CHECK(begin_of(1, SimTime{7s}, SimTime{7s}) == kForever);
  CHECK(begin_of(1, SimTime{5s}, SimTime{9s}) == SimTime{8s});
  CHECK(begin_of(1, SimTime{5s}, SimTime{11s}) == SimTime{10s});
  CHECK(begin_of(1, SimTime{5s}, SimTime{11s}, Trouble::Kind::paused) == SimTime{8s});
  CHECK(begin_of(1, SimTime{11s}, SimTime{11s}, Trouble::Kind::paused) == kForever);
  CHECK(begin_of(0, kStart, SimTime{29s}) == SimTime{12s});
}

TEST_CASE("what waits in a queue is told as under way, not as silence of its sender") {
  ScenarioBuilder builder = watchers();
  Step& slow = builder.step(10s, verbs::Degrade{sides({0}, {1}, Pairs::Kind::one_way), {}}, "crawl");
  slow.lasts = 10s;
  std::get<verbs::Degrade>(slow.verb).change.bandwidth = Bandwidth{2};
  const Told told(builder);
  const auto& marks = told.story.marks();
  const auto missed = std::find_if(marks.begin(), marks.end(), [](const ToldMark& m) {
    return m.node == NodeId{1} && m.reason.kind == Reason::Kind::absence;
  });
  REQUIRE(missed != marks.end());
  REQUIRE(missed->reason.absence->shares[0].fate == SentMessage::Fate::under_way);
  CHECK(missed->reason.absence->shares[0].longest > 3s);
  const std::string chain =
      english(why_mark(told.simulation, told.story, static_cast<std::uint32_t>(missed - marks.begin())));
  INFO(chain);
  CHECK(chain.find("still in transit, with a delay of up to") != std::string::npos);
  CHECK(chain.find("sent nothing") == std::string::npos);
}

TEST_CASE("messages lost on the link itself are blamed on no fault") {
  ScenarioBuilder builder = watchers();
  builder.loss(1.0);
  const Told told(builder);
  REQUIRE(!told.story.marks().empty());
  const ToldMark& missed = told.story.marks()[0];
  REQUIRE(missed.reason.absence);
  CHECK(missed.reason.absence->shares[0].drop == Drop::loss);
  CHECK(missed.faults.empty());
  CHECK(english(why_mark(told.simulation, told.story, 0)).find("lost on the link") != std::string::npos);
}

TEST_CASE("lanes know to the nanosecond when a flag was on, a node down or paused") {
  ScenarioBuilder builder = watchers();
  builder.step(10s, verbs::Split{sides({0}, {1})}, "cable").lasts = 10s;
  builder.step(25s, verbs::Crash{nodes({1})}, "power");
  const Told told(builder);
  const LaneLog& lanes = told.story.lanes();
  REQUIRE(lanes.watches());
  CHECK(lanes.flag(GroupId{0}).name.en == "alarmed");
  const auto& n2 = lanes.changes(NodeId{1});
  REQUIRE(n2.size() == 4);
  CHECK(n2[0].to == LaneState::off);
  CHECK(n2[1].to == LaneState::on);
  CHECK(n2[1].at == SimTime{11s + 510ms});
  CHECK(n2[2].to == LaneState::off);
  CHECK(n2[2].at == SimTime{20s + 10ms});
  CHECK(n2[3].to == LaneState::down);
  CHECK(n2[3].at == SimTime{25s});
}

TEST_CASE("lanes show that all nodes were down at once") {
  ScenarioBuilder builder = watchers();
  builder.step(10s, verbs::Crash{nodes({0, 1})}, "power").lasts = 10s;
  const Told told(builder);
  for (const NodeId node : {NodeId{0}, NodeId{1}}) {
    CHECK(told.story.lanes().at(node, SimTime{15s}) == LaneState::down);
    CHECK(told.story.lanes().at(node, SimTime{25s}) != LaneState::down);
  }
}

TEST_CASE("a story keeps within its limits and counts what it does not keep") {
  ScenarioBuilder builder = watchers();
  builder.step(10s, verbs::Split{sides({0}, {1})}, "cable").lasts = 10s;
  Simulation simulation = builder.simulation();
  Story story(simulation, {.messages = 4, .marks = 3});
  simulation.observe(&story);
  simulation.run();
  story.settle();
  CHECK(story.marks().size() == 3);
  CHECK(story.marks_told() == 6);
  CHECK(story.messages().size() == 4);
  // The log still knows some of the three that were cut, and does not invent the rest.
  REQUIRE(story.marks()[0].reason.absence);
  CHECK(story.marks()[0].reason.absence->count <= 4);
}

TEST_CASE("watching a run does not change its fingerprint") {
  ScenarioBuilder builder = watchers(4);
  builder.step(10s, verbs::Split{sides({0, 1}, {2, 3})}, "cable").lasts = 10s;
  Simulation bare = builder.simulation();
  bare.run();
  const Told told(builder);
  CHECK(told.simulation.fingerprint() == bare.fingerprint());
}

}  // namespace
