// Queues, timers, cells, machines, the tray, and the captions that they bring.

#include <fmt/format.h>

#include <map>
#include <numeric>
#include <random>
#include <regex>
#include <set>

#include "gui/model/playback/run_comparison.hpp"
#include "gui/model/slides/scene_slides.hpp"
#include "sim/programs/load.hpp"
#include "sim/story/inspect.hpp"
#include "tests/gui/model/scene/shown.hpp"
#include "tests/support/catch.hpp"

namespace scene_test {
namespace {

TEST_CASE("a queue has a dot for each request and each free slot") {
  Shown run(scene_input("two-servers"));
  const auto moment = run.player.at(kStart + 25300ms);
  const auto dots = [&](std::uint32_t node, netsplit::Paint fill) {
    return std::ranges::count_if(run.scene.value().shapes(moment), [&](const Shape& s) {
      return s.node.value == node && s.kind == Shape::Kind::box && s.depth == Depth::mark && s.fill == fill;
    });
  };
  CHECK(dots(2, netsplit::Paint::accent) == 50 + 1);
  CHECK(dots(3, netsplit::Paint::none) == 50);
  CHECK(run.caption(25300ms) == "web1 is full and refuses requests, while web2 has nothing to do.");
  CHECK(run.scene.value().caption(moment).stressed.es == "web1 está lleno y rechaza peticiones");
  // Reports come every 10 s.
  CHECK(run.count("4.7 s", 25300ms) == 1);
}

TEST_CASE("four sites show their whole logs") {
  Shown run(scene_input("tsae"));
  CHECK(run.count("milk", 5s) == 1);
  CHECK(run.count("milk", 20s) == 4);
  CHECK(run.caption(5s) == "No node has all the entries.");
  CHECK(run.caption(20s) == "A and C lack entries that B and D have.");
}

TEST_CASE("a machine has a row for each node, and a healthy failover has one unique role") {
  Shown run(scene_input("patroni"));
  CHECK(run.box("db2").x == Approx(run.box("etcd2").x));
  CHECK(run.box("db2").width == Approx(run.box("agent2").width));
  CHECK(run.count("replica", 27s) == 2);
  CHECK(run.caption(27s) == "db1 still takes writes, but its last 34 have reached no replica.");
  CHECK(run.caption(35s).starts_with("There is no primary, and the lease of agent1 lasts 5."));
  CHECK(run.caption(50s) == "db3 is the primary, and lacks 47 writes that db1 has.");
  CHECK(std::ranges::count(run.scene.value().shapes(run.player.at(kStart + 50s)), netsplit::Paint::text,
                           &Shape::fill) == 1);
}

TEST_CASE("the tray holds the accounts of a crashed node until they start again") {
  Shown run(scene_input("bank-crash"));
  CHECK(run.count("On no node: 2 accounts", 39s) == 0);
  CHECK(run.count("stable-after", 50s) == 2);
  CHECK(run.caption(60s) == "Accounts 3 and 5 live nowhere, and 101 messages wait.");
  CHECK(run.count("604 USD", 60s) == 1);
  CHECK(run.count("On no node: 2 accounts", 60s) == 1);
  CHECK(run.count("On no node: 2 accounts", 70s) == 0);
  CHECK(Shown("sharding/4-failures").count("On no node: 22 entities", 80s) == 1);
}

TEST_CASE("a client shows no response time during an outage") {
  Shown run(
      R"({"length": "50s", "nodes": {"users": {"stack": [{"load": {"targets": "web", "rate": "20/s"}}]}, "web": {"stack": [{"server": {"service": "1ms"}}]}},
    "timeline": [{"at": "10s", "crash": "web"}]})");
  CHECK(run.count("response", 9s) == 1);
  CHECK(run.count("response", 40s) == 0);
  CHECK(run.count("no success for", 40s) == 1);
  CHECK(run.count("30 s", 40s) == 1);
}

TEST_CASE("the times of a run with an outage are no improvement") {
  const auto outcome = [](const char* steps) {
    return netsplit::gui::outcome_of(
        blueprint_from(fmt::format(R"({{"length": "30s", "timeline": [{}], "nodes": {{
      "users": {{"stack": [{{"load": {{"targets": "web", "rate": "11/s", "patience": "10s"}}}}]}}, "web": {{"stack": [{{"server": {{"service": "100ms"}}}}]}}}}}})",
                                   steps)));
  };
  std::size_t times = 0;
  for (const auto& delta :
       deltas(outcome(R"({"at": "1s", "crash": "web"})"), outcome(""), netsplit::Language::english))
    if (delta.name.find("p99") != std::string::npos) {
      ++times;
      CHECK(delta.better == 0);
    }
  CHECK(times > 0);
}

TEST_CASE("a lesson has no set notation, and its slides have a page for each answer") {
  Shown run("netsplits/two-halves");
  const auto blueprint = run.player.recording().blueprint;
  const auto explainer = netsplit::gui::lesson_explainer(blueprint);
  netsplit::gui::play_despite_failure(*explainer);
  const auto lesson = make_lesson(run.player.recording(), *explainer);
  for (const auto& line : lesson.lines) CHECK(line.says.en.find('{') == std::string::npos);
  std::size_t answers = 0;
  for (const Shapes& page : stop_slides(run.player, lesson, netsplit::Language::english).pages)
    for (const Shape& shape : page) answers += shape.text.en.starts_with("Answer:") ? 1 : 0;
  CHECK(answers > 0);
  CHECK(answers == lesson.answers.size());
}

TEST_CASE("a time axis fits early stops") {
  netsplit::Bookmark stop;
  stop.at = 5s;
  CHECK(netsplit::gui::axis_end({stop}, kStart + 10min) == kStart + 15s);
  CHECK(netsplit::gui::axis_end({stop}, kStart + 20s) == kStart + 20s);
  CHECK(netsplit::gui::axis_end({}, kStart + 20s) == kStart + 20s);
}

TEST_CASE("a program declares cells and timers") {
  const std::string file = netsplit::tests::source_dir() + "/tests/data/scenes/diary.py";
  const auto programs = netsplit::programs::start_programs({netsplit::programs::command_for(file)}, {});
  Shown run(R"({"length": "10s", "nodes": {"n": {"names": "a, b", "stack": ["diary"]}}})", kWindow, programs);
  const auto cells = run.player.at(kStart + 4500ms).state_badges.at(0).lines.at(0).entries;
  REQUIRE(cells.size() == 2);
  CHECK(cells[0].look == netsplit::gui::BadgeItem::Look::settled);
  CHECK(cells[1].look == netsplit::gui::BadgeItem::Look::unsettled);
  CHECK(cells[1].colour == 2);
  CHECK(run.count("2 tea", 4500ms) == 2);
  CHECK(run.count("1.5 s", 4500ms) == 2);
}

/// A fault lasts from 12 s to 22 s.
std::string drawn_system(std::size_t kind, std::mt19937& random) {
  const auto count = 2 + random() % 8, places = 3 + random() % 200, rate = 5 + random() % 90;
  const Strings nodes{
      fmt::format(
          R"("users": {{"stack": [{{"load": {{"rate": "{}/s", "targets": "front"}}}}]}}, "front": {{"stack": ["load-balancer"]}},
        "n": {{"count": {}, "stack": [{{"server": {{"service": "100ms", "queue": {{"bounded": {{"places": {}}}}}}}}}]}})",
          rate, count, places),
      fmt::format(
          R"("n": {{"count": {}, "stack": ["raft", "raft-store"]}}, "app": {{"stack": ["register-client"]}})",
          count),
      fmt::format(
          R"("n": {{"count": {}, "stack": ["primary-replica"]}}, "app": {{"near": "n1", "stack": ["register-client"]}})",
          count),
      fmt::format(R"("n": {{"count": {}, "stack": ["tsae"]}})", count),
      fmt::format(
          R"("n": {{"count": {}, "stack": ["phi-accrual", "membership", "split-brain", "replicated-data", "singleton", "sharding", "journal", "bank"]}}, "db": {{"stack": ["journal-store"]}},
        "app": {{"stack": [{{"bank-client": {{"begin": "6s"}}}}]}})",
          count),
      fmt::format(
          R"("n": {{"count": {}, "stack": [{{"swim": {{"suspicion": true, "suspicion-timeout": "6s"}}}}]}})",
          count + 1),
      fmt::format(
          R"("n": {{"count": {}, "stack": ["heartbeat", "primary-backup"]}}, "app": {{"near": "n1", "stack": ["register-client"]}})",
          count),
      fmt::format(
          R"("n": {{"count": {}, "stack": ["quorum-store"]}}, "app": {{"near": "n1", "stack": ["register-client"]}})",
          count + 1)};
  const char* const fault = random() % 2 == 0 ? R"("crash": "n2")" : R"("split": "n1 | rest")";
  return fmt::format(
      R"({{"length": "24s", "nodes": {{{}}}, "network": {{"delay": "5ms"}}, "timeline": [{}{{"at": "12s", {}, "for": "10s"}}]}})",
      nodes[kind],
      kind == 3
          ? R"({"at": "1s", "do": "tsae.write", "on": "n", "text": "milk", "every": "3s", "times": 7}, )"
          : "",
      fault);
}

/// An observed field at the running nodes that have it.
std::vector<std::int64_t> values_of(const netsplit::Simulation& run, const std::string& field) {
  std::vector<std::int64_t> values;
  for (netsplit::NodeId node{0}; node.value < run.blueprint().scenario.node_count(); ++node.value) {
    if (!run.is_up(node)) continue;
    const netsplit::NodeState state = inspect(run, node);
    for (const auto& layer : state.layers)
      for (const auto& one : layer.fields)
        if (run.blueprint().protocols[layer.layer.index()]->name + "." + one.field->name == field)
          values.push_back(one.value.number);
  }
  return values;
}

std::int64_t sum_of(const std::vector<std::int64_t>& values) {
  return std::accumulate(values.begin(), values.end(), std::int64_t{0});
}

/// Compares the figures of a caption with the fields that conditions read. Returns how many it has compared.
/// The tests above have the figures that no field gives: the times of timers, and the residents.
std::size_t compare_figures(const std::string& caption, const netsplit::Simulation& run) {
  std::size_t compared = 0;
  std::smatch found;
  const auto expect = [&](const char* pattern, const auto& truth) {
    if (!std::regex_search(caption, found, std::regex(pattern))) return;
    ++compared;
    CHECK(std::stoll(found[1]) == static_cast<std::int64_t>(truth()));
  };
  const std::vector<std::int64_t> queues = values_of(run, "server.queue"),
                                  digests = values_of(run, "tsae.digest"),
                                  logs = values_of(run, "primary-replica.received");
  std::vector<std::int64_t> long_queues = queues;
  std::erase_if(long_queues, [](std::int64_t length) { return length < 10; });
  expect(R"(^(\d+) requests? \w+ in service)", [&] { return sum_of(values_of(run, "server.busy")); });
  expect(R"(in service, and (\d+) wait)", [&] { return sum_of(queues); });
  expect(R"(^(\d+) requests wait at)", [&] { return sum_of(long_queues); });
  expect(R"(wait at (\d+) nodes)", [&] { return long_queues.size(); });
  expect(R"((\d+) messages? (wait|back))", [&] { return sum_of(values_of(run, "sharding.kept")); });
  // A replica that is down has no fields.
  if (logs.size() > 1)
    expect(R"(its last (\d+) have)",
           [&] { return logs.front() - *std::max_element(logs.begin() + 1, logs.end()); });
  expect(R"(The (\d+) copies)", [&] { return digests.size(); });
  expect(R"((\d+) different states)", [&] { return std::set(digests.begin(), digests.end()).size(); });
  expect(R"((\d+) requests? did not succeed)", [&] {
    std::int64_t failed = 0;
    run.judge().measured().operations().for_each([&](const netsplit::Operation& o) {
      failed += !o.acknowledged() && o.ended > run.now() - 5s && o.ended <= run.now() ? 1 : 0;
    });
    return failed;
  });
  const std::uint32_t members = run.blueprint().scenario.groups.front().count;
  expect(R"(of the (\d+) that it needs\.)", [&] { return members / 2 + 1; });
  expect(R"(separates n1 from (\d+) nodes)",
         [&] { return !queues.empty() ? run.blueprint().scenario.node_count() - 1 : members - 1; });
  expect(R"(^(\d+) requests? \w+ succeeded)", [&] {
    std::int64_t succeeded = 0;
    run.judge().measured().operations().for_each(
        [&](const netsplit::Operation& o) { succeeded += o.acknowledged() ? 1 : 0; });
    return succeeded;
  });
  return compared;
}

/// Holds the caption of each moment with a mark against that mark. Returns how many it has compared.
std::size_t compare_with_marks(Shown& run) {
  // By the name of a mark, alone or after its protocol: the captions that it contradicts.
  // @ stands for the node that has made it.
  const std::map<std::string, std::string> denials{
      {"suspect", R"(no node has noticed|members see each other|but [^.]*\b@\b[^.]* not noticed)"},
      {"promote", "[Tt]here is no primary"},
      {"elected", "[Tt]here is no leader|@ asks for votes"},
      {"discard", "^(?!.* drops )"},
      {"quorum-store.falls-short", "^(?!.* no quorum)"}};
  constexpr std::size_t kMostOfOneMark = 3;
  const netsplit::gui::Recording& recording = run.player.recording();
  std::map<std::string, std::size_t> seen;
  std::size_t compared = 0;
  for (const netsplit::gui::Entry& entry : recording.entries) {
    const netsplit::Record& mark = entry.record;
    if (mark.kind != netsplit::RecordKind::mark) continue;
    const auto& protocol = *recording.blueprint->protocols[mark.layer.index()];
    std::string name = protocol.marks[mark.index].name;
    if (!denials.contains(name)) name = fmt::format("{}.{}", protocol.name, name);
    if (!denials.contains(name) || ++seen[name] > kMostOfOneMark) continue;
    const std::string denial =
        std::regex_replace(denials.at(name), std::regex("@"), recording.blueprint->node_name(mark.node));
    const std::string caption = run.scene.value().caption(run.player.after(entry.event)).says.en;
    CAPTURE(name, denial, caption, mark.time.time_since_epoch().count());
    CHECK_FALSE(std::regex_search(caption, std::regex(denial)));
    ++compared;
  }
  return compared;
}

TEST_CASE("generated systems have no overlap, no clipped text, and captions that agree with the run",
          "[slow]") {
  std::size_t compared = 0, marks = 0;
  for (std::uint32_t seed = 0; seed < 64; ++seed) {
    std::mt19937 random(seed);
    const std::string text = drawn_system(seed % 8, random);
    CAPTURE(seed, text);
    Shown run(text, seed % 5 == 3 ? kPhone : kWindow);
    marks += compare_with_marks(run);
    for (const Duration time : {5s, 13s, 17s, 21s}) {
      const auto moment = run.player.at(kStart + time);
      const std::string caption = run.scene.value().caption(moment).says.en;
      CAPTURE(time.count(), caption);
      CHECK(flaws_of(run.scene.value(), moment).empty());
      CHECK(netsplit::gui::tests::clipped_in(run.scene.value().shapes(moment)).empty());
      compared += compare_figures(caption, run.player.simulation());
    }
  }
  CHECK(compared > 40);
  CHECK(marks > 40);
}

}  // namespace
}  // namespace scene_test
