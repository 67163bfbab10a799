#include "sim/report/report.hpp"

#include <algorithm>
#include <memory>
#include <set>

#include "sim/base/display.hpp"
#include "sim/explain/why_text.hpp"
#include "sim/node/registry.hpp"
#include "sim/report/expectation_notes.hpp"
#include "sim/report/report_json.hpp"
#include "sim/report/report_text.hpp"
#include "sim/run/library.hpp"
#include "sim/scenario/json.hpp"
#include "tests/causes/told_file.hpp"
#include "tests/run/watchers.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace {

using namespace netsplit;
using namespace netsplit::test;
using namespace std::chrono_literals;

std::vector<std::string> lines(const std::string& text) {
  std::vector<std::string> all(1);
  for (const char c : text) {
    if (c == '\n') all.emplace_back();
    else all.back() += c;
  }
  all.pop_back();
  return all;
}

bool has(const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; }

ExpectationSpec expecting(ExpectationSpec::Mode mode, std::string claim) {
  ExpectationSpec spec;
  spec.mode = mode;
  spec.claim.text = std::move(claim);
  return spec;
}

/// Four nodes, a split of ten seconds, and one expectation of each outcome.
ScenarioBuilder four() {
  ScenarioBuilder builder = watchers(4);
  builder.step(10s, verbs::Split{sides({0, 1}, {2, 3})}, "cable").lasts = 10s;
  auto& all = builder.scenario().expectations;
  all.push_back(expecting(ExpectationSpec::Mode::eventually, "n1.alarmed"));
  all.push_back(expecting(ExpectationSpec::Mode::never, "some of all: alarmed"));
  all.back().fails = {"a split does this", "una partición hace esto"};
  all.push_back(expecting(ExpectationSpec::Mode::never, "n3.alarmed"));
  return builder;
}

TEST_CASE("marks of several nodes that say the same make one line, the verb in the plural") {
  const Told told(four());
  const RunReport report = make_report(told.simulation, told.story);
  const auto line = std::find_if(report.happened.begin(), report.happened.end(),
                                 [](const auto& h) { return h.says.en == "n1 and n2 miss n3 and n4"; });
  REQUIRE(line != report.happened.end());
  CHECK(line->says.es == "n1 y n2 echan de menos a n3 y n4");
  CHECK(line->marks.size() == 4);
  CHECK(has(line->because.en, "all dropped by «cable»"));
  CHECK(line->reason.kind == "missing");
  CHECK(line->reason.message == "tick");
  CHECK(line->reason.faults == std::vector<std::string>{"cable"});
  const auto alarm = std::find_if(report.happened.begin(), report.happened.end(),
                                  [](const auto& h) { return h.title.en == "alarm"; });
  REQUIRE(alarm != report.happened.end());
  CHECK(alarm->reason.kind == "mark");
  REQUIRE(alarm->reason.line);
  CHECK(report.happened.at(*alarm->reason.line).title.en == "missed");
}

TEST_CASE("a reason that counts no messages is told which ones were lost") {
  Simulation simulation = test::simulation_from(R"({"length": "1min", "network": {"delay": "1ms"},
    "nodes": {"db": {"names": "a..c", "stack": ["primary-replica"]}, "watch": {"stack": ["orchestrator"]}},
    "timeline": [{"name": "cut", "at": "30s", "split": "a | b, c, watch"}]})");
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  const RunReport report = make_report(simulation, story);
  const auto fence = std::find_if(report.happened.begin(), report.happened.end(),
                                  [](const auto& h) { return h.title.en == "fence"; });
  REQUIRE(fence != report.happened.end());
  CHECK(fence->because.en ==
        "its role as primary was not confirmed in time (3 “ask” messages were dropped by «cut»)");
}

TEST_CASE("an expectation without a sentence is shown by its name, and its claim below") {
  ScenarioBuilder builder = four();
  builder.scenario().expectations[2].name = "n3 is not alarmed by the cable";
  const Told told(builder);
  const auto text = lines(to_text(make_report(told.simulation, told.story), {.verbose = true}));
  const auto line = std::find_if(text.begin(), text.end(), [](const std::string& l) {
    return has(l, " 3  n3 is not alarmed by the cable");
  });
  REQUIRE(line != text.end());
  CHECK(has(*(line + 1), "never n3.alarmed"));
  CHECK(std::all_of(text.begin(), text.end(), [](const std::string& l) { return display_width(l) <= 80; }));
}

struct Kept {
  static constexpr std::string_view name = "kept";
  static constexpr std::string_view spanish = "guarda";
  static constexpr Text says{"{node} keeps {letters} {letters:letter|letters}",
                             "{node} guarda {letters} {letters:carta|cartas}"};
  std::int64_t letters = 0;
  static void fields(Fields<Kept>& f) { f("letters", &Kept::letters, {"how many", "cuántas"}); }
};

struct Keeper {
  static constexpr std::string_view name = "keeper";
  static constexpr Text about{"keeps letters", "guarda cartas"};
  using Marks = List<Kept>;
  void on_start(Context<Keeper>& ctx) { ctx.mark(Kept{3}); }
  static void observe(Observed<Keeper>& o) {
    o.flag("full", [](const Keeper&) { return true; }, {"no more fit", "no caben más"}).spanish("lleno");
  }
};

TEST_CASE("a number that several nodes give in one line is not told as if it were the sum") {
  ScenarioBuilder builder(30s);
  builder.group("n", 2, {describe<Keeper>()});
  const Told told(builder);
  const RunReport report = make_report(told.simulation, told.story);
  REQUIRE(report.happened.size() == 1);
  CHECK(report.happened[0].says.en == "n1 and n2 keep 3 letters (per node)");
  CHECK(report.happened[0].says.es == "n1 y n2 guardan 3 cartas (por nodo)");
}

TEST_CASE("names of marks and flags are said in Spanish to people, and to programs as they are declared") {
  ScenarioBuilder builder(30s);
  builder.group("n", 1, {describe<Keeper>()});
  const Told told(builder);
  const RunReport report = make_report(told.simulation, told.story);
  CHECK(report.happened.at(0).title.en == "kept");
  CHECK(report.happened.at(0).title.es == "guarda");
  CHECK(report.lanes.at(0).words.en == "full throughout");
  CHECK(report.lanes.at(0).words.es == "lleno todo el tiempo");
  CHECK(has(to_json(report), "\"kept\""));
}

TEST_CASE("a store that a cut keeps from hearing anything is not said to be silent") {
  Simulation simulation = simulation_from(R"({"length": "60s",
    "nodes": {"copy": {"names": "a..c", "stack": ["phi-accrual", "membership", {"split-brain": {"stable-after": "7s"}},
                "replicated-data", "singleton", {"sharding": {"number-of-shards": 50}}, "journal", "entity-store"]},
              "ann": {"stack": [{"register-client": {"servers": "a", "rate": "5/s", "retries": 0}}]},
              "disk": {"stack": ["journal-store"]}},
    "network": {"delay": "10ms"},
    "timeline": [{"name": "cut", "at": "40s", "split": "a | disk", "for": "20s"}]})");
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  story.settle();
  const RunReport report = make_report(simulation, story);
  const auto silent = std::find_if(report.happened.begin(), report.happened.end(),
                                   [](const auto& h) { return h.title.en == "store-silent"; });
  REQUIRE(silent != report.happened.end());
  CHECK(has(silent->because.en, "dropped by «cut»"));
}

TEST_CASE("a cut that touched nothing says so") {
  ScenarioBuilder builder = watchers(4);
  builder.step(10s, verbs::Split{sides({0, 1}, {2, 3})}, "cable").lasts = 10s;
  builder.step(25s + 500ms, verbs::Split{sides({0}, {1})}, "idle").lasts = 1ms;
  const Told told(builder);
  const RunReport report = make_report(told.simulation, told.story);
  REQUIRE(report.faults.size() == 2);
  CHECK(report.faults[0].receipt.taken > 0);
  CHECK(report.faults[0].changed.size() == 4);
  CHECK(!report.faults[1].receipt.touched());
  CHECK(report.has_idle_fault());
  const auto text = lines(to_text(report));
  const auto idle =
      std::find_if(text.begin(), text.end(), [](const auto& l) { return has(l, "had no effect"); });
  REQUIRE(idle != text.end());
  CHECK(has(*idle, "idle"));
  CHECK(has(to_text(report, {.color = true}), "\033[33mhad no effect"));
  CHECK(has(to_text(report, {.language = Language::spanish}), "no tuvo efecto"));
}

TEST_CASE("verdicts: held, failed as intended, failed") {
  const Told told(four());
  const RunReport report = make_report(told.simulation, told.story);
  REQUIRE(report.expected.size() == 3);
  CHECK(report.as_stated() == 2);
  CHECK(!report.all_as_stated());
  const std::string text = to_text(report);
  CHECK(has(text, "  ok      1  eventually"));
  CHECK(has(text, "in this scenario:\n  fails   2  never some of all: alarmed"));
  CHECK(has(text, "  FAILED  3  never"));
  CHECK(has(text, "Expectations: 2 of 3 as expected"));
  CHECK(has(text, "Result: NOT as expected: 1 of 3 expectations failed."));
  CHECK(has(text, "Explain expectation 3:  ./netsplit why watchers.json 3"));
  CHECK(has(report.expected[2].why.en, "«cable» began at 10 s"));
  CHECK(report.expected[2].see == "./netsplit why watchers.json 3");
  CHECK(report.expected[0].see.empty());
}

TEST_CASE("a failed claim of all names those of whom it is not true, and counts them all") {
  const Simulation s = test::run_text(R"({"length": "9s", "nodes": {"n": {"count": 60, "stack": ["gossip"]}},
    "timeline": [{"at": "1s", "crash": "n11..n30"}],
    "expect": [{"at": "5s", "that": "all of n: up"}, {"at": "5s", "that": "none of n: up"}]})");
  const auto rows = judged_expectations(s);
  CHECK(rows[0].first.en == "at 5 s: all of n: up: not true of n11, n12, n13, n14, n15, n16 and 14 more");
  CHECK(rows[1].first.en == "at 5 s: none of n: up: true of n1, n2, n3, n4, n5, n6 and 34 more");
}

TEST_CASE("the English and the Spanish report have the same lines") {
  const Told told(four());
  const RunReport report = make_report(told.simulation, told.story);
  const auto en = lines(to_text(report)), es = lines(to_text(report, {.language = Language::spanish}));
  REQUIRE(en.size() == es.size());
  for (std::size_t i = 0; i < en.size(); ++i) CHECK(en[i].empty() == es[i].empty());
  CHECK(has(to_text(report, {.language = Language::spanish}), "10,00 s"));
  CHECK(!has(to_text(report, {.language = Language::spanish}), "10.00 s"));
}

TEST_CASE("a report fits a terminal of 80 columns") {
  const Told told(four());
  const RunReport report = make_report(told.simulation, told.story);
  for (const Language language : {Language::english, Language::spanish})
    for (const std::string& line : lines(to_text(report, {.language = language}))) {
      INFO(line);
      CHECK(display_width(line) <= 80);
    }
}

TEST_CASE("an ASCII report holds no other bytes, and a plain one no escapes") {
  const Told told(four());
  const RunReport report = make_report(told.simulation, told.story);
  const std::string ascii = to_text(report, {.ascii = true});
  CHECK(std::all_of(ascii.begin(), ascii.end(), [](char c) { return static_cast<unsigned char>(c) < 0x80; }));
  CHECK(!has(to_text(report), "\033"));
}

TEST_CASE("a quiet report is one line") {
  const Told told(four());
  CHECK(to_text(make_report(told.simulation, told.story), {.quiet = true}) ==
        "FAILED  built: 2 of 3 as expected\n");
}

TEST_CASE("of a crowd of marks twelve are told, and the first of each later kind, unless all are asked for") {
  ScenarioBuilder builder = watchers(2);
  auto& flap = builder.step(3s, verbs::Split{sides({0}, {1})}, "flap");
  flap.lasts = 3s;
  flap.every = 4s;
  flap.times = 6;
  builder.scenario().length = 60s;
  const Told told(builder);
  RunReport report = make_report(told.simulation, told.story);
  REQUIRE(told.story.marks().size() > 24);
  RunReport::Happening late;
  late.title = {"late", "tarde"};
  late.says = {"something new", "algo nuevo"};
  report.happened.push_back(late);
  late.says = {"the same once more", "lo mismo otra vez"};
  report.happened.push_back(late);
  CHECK(has(to_text(report), "something new"));
  CHECK(!has(to_text(report), "the same once more"));
  CHECK(has(to_text(report), "more: --details"));
  CHECK(!has(to_text(report, {.verbose = true}), "more: --details"));
  CHECK(has(to_text(report), "flap ×6"));
}

TEST_CASE("no line of the story stands before a cause of one of its marks") {
  for (const char* name : {"field/one-mistake-before-a-cut", "sharding/4-failures"}) {
    const ToldFile told(name);
    std::vector<std::size_t> line_of(told.story.marks().size());
    const auto happened = make_happenings(told.simulation, told.story);
    for (std::size_t line = 0; line < happened.size(); ++line)
      for (const std::uint32_t mark : happened[line].marks) line_of[mark] = line;
    for (std::size_t mark = 0; mark < line_of.size(); ++mark) {
      const std::uint32_t cause = told.story.marks()[mark].reason.mark;
      if (cause == SentMessage::kNoMark) continue;
      INFO(name << ": " << happened[line_of[mark]].says.en << " < " << happened[line_of[cause]].says.en);
      CHECK(line_of[cause] <= line_of[mark]);
    }
  }
}

TEST_CASE("a line can be told while it happens, with those that have done it by then") {
  const ToldFile told("gossip/who-fell");
  std::size_t grown = 0;
  for (const RunReport::Happening& line : make_happenings(told.simulation, told.story, true)) {
    if (line.so_far.empty()) continue;
    ++grown;
    const auto& marks = told.story.marks();
    CHECK(line.so_far.back().until == marks[line.marks.back()].time);
    CHECK(line.so_far.front().until > line.time);
    const std::string first = told.simulation.blueprint().node_name(marks[line.marks.front()].node);
    CHECK(line.so_far.front().says.en.find(first + " ") == 0);
  }
  CHECK(grown > 5);
}

TEST_CASE("decisions, and what an expectation rests on, are told before routine") {
  const auto text = [](const ToldFile& told) {
    return to_text(make_report(told.simulation, told.story), {});
  };
  CHECK(has(text(ToldFile("sharding/4-failures", "auto-down")),
            "c decides to mark a and b as Down (auto-down)"));
  CHECK(has(text(ToldFile("sharding/4-failures")), "majority: 3 of 5"));
  CHECK(has(text(ToldFile("sharding/5-persisted")), "c gets an answer from ann on c: visit 4"));
}

TEST_CASE("the picture has columns of a round time, and one row for nodes that did the same") {
  const Told told(four());
  const RunReport report = make_report(told.simulation, told.story);
  CHECK(report.picture.column == 1s);
  CHECK(report.picture.columns == 30);
  REQUIRE(report.picture.lanes.size() == 2);
  CHECK(report.picture.lanes[0].cells == std::string(10, ' ') + std::string(10, '=') + std::string(10, ' '));
  CHECK(report.picture.lanes[1].name.en == "n1, n2, n3, n4");
  // Alarmed from 11.51 s: a column shows what lasted longest in it.
  CHECK(report.picture.lanes[1].cells == std::string(12, '.') + std::string(8, '=') + std::string(10, '.'));
}

TEST_CASE("what comes and goes within a column looks different from what lasts") {
  ScenarioBuilder builder = watchers(4);
  auto& flap = builder.step(10s, verbs::Crash{nodes({0})}, "flap");
  flap.lasts = 100ms;
  flap.every = 200ms;
  flap.times = 20;
  const Told told(builder);
  const RunReport report = make_report(told.simulation, told.story);
  CHECK(report.picture.lanes.at(0).cells.substr(9, 6) == " ~~~~ ");
}

TEST_CASE("lanes have sixty columns and show who was alarmed when") {
  const Told told(four());
  const RunReport report = make_report(told.simulation, told.story);
  std::size_t nodes = 0;
  for (const auto& lane : report.lanes) {
    CHECK(lane.cells.size() == 60);
    if (lane.kind != RunReport::Lane::Kind::node) continue;
    ++nodes;
    // 30 s in 60 columns: off until 11.51 s, on until 20.01 s.
    CHECK(lane.cells == std::string(23, '.') + std::string(17, '=') + std::string(20, '.'));
    CHECK(lane.words.en == "alarmed 11.51 s–20.01 s");
  }
  CHECK(nodes == 4);
  CHECK(report.lanes[0].kind == RunReport::Lane::Kind::fault);
  CHECK(report.lanes[0].cells == std::string(20, ' ') + std::string(20, '=') + std::string(20, ' '));
}

TEST_CASE("many nodes share one lane that counts") {
  ScenarioBuilder builder = watchers(13);
  builder.step(10s, verbs::Crash{nodes({0})}, "power");
  const Told told(builder);
  const RunReport report = make_report(told.simulation, told.story);
  const auto lane = std::find_if(report.lanes.begin(), report.lanes.end(),
                                 [](const auto& l) { return l.kind == RunReport::Lane::Kind::group; });
  REQUIRE(lane != report.lanes.end());
  CHECK(lane->cells.front() == '.');
  CHECK(lane->cells.back() == '+');
  CHECK(lane->words.en == "alarmed: 0 to 12 of 13");
}

TEST_CASE("an expectation's sentence stands above its claim, in the text and in the JSON") {
  ScenarioBuilder builder = four();
  auto& all = builder.scenario().expectations;
  all[0].says = {"n1 misses somebody", "n1 echa de menos a alguien"};
  all[1].says = {
      "nobody ever misses anybody, however long the cable is cut and whoever is behind it at that time", ""};
  const Told told(builder);
  const RunReport report = make_report(told.simulation, told.story);
  const std::string text = to_text(report, {.verbose = true});
  const std::size_t sentence = text.find("  ok      1  n1 misses somebody  ");
  REQUIRE(sentence != std::string::npos);
  const std::string below = text.substr(text.find('\n', sentence) + 1);
  CHECK(below.find("eventually n1.alarmed\n") == 13);
  CHECK(has(text, "at that time\n             never some of all: alarmed\n"));
  CHECK(has(text, "  FAILED  3  never n3.alarmed"));
  CHECK(!has(to_text(report), "eventually n1.alarmed"));
  CHECK(has(to_text(report, {.language = Language::spanish}), "n1 echa de menos a alguien"));
  for (std::size_t begin = 0; begin < text.size(); begin = text.find('\n', begin) + 1)
    CHECK(display_width(text.substr(begin, text.find('\n', begin) - begin)) <= kPageWidth);
  Problems problems;
  const auto json = read_json(to_json(report), "report.json", problems);
  REQUIRE(json);
  CHECK(json->at("/expectations/0/says/es")->text() == "n1 echa de menos a alguien");
  CHECK(json->at("/expectations/2/says") == nullptr);
}

TEST_CASE("the JSON of a report reads back with what the text says") {
  const Told told(four());
  const RunReport report = make_report(told.simulation, told.story, {.overrides = {"--set", "a b=1"}});
  Problems problems;
  const auto json = read_json(to_json(report), "report.json", problems);
  REQUIRE(json);
  CHECK(problems.empty());
  CHECK(json->at("/expectations/1/verdict")->text() == "failed");
  CHECK(json->at("/expectations/1/as-stated")->boolean());
  CHECK(json->at("/faults/0/cut")->integer() == static_cast<std::int64_t>(report.faults[0].receipt.taken));
  CHECK(json->at("/faults/0/begin")->integer() == 10'000'000'000);
  CHECK(json->at("/fingerprint")->text().size() == 16);
  CHECK(json->at("/replay")->text() == "./netsplit run watchers.json --set 'a b=1' --seed 1");
  CHECK(json->members().front().key == "format");
}

TEST_CASE("of a cut that draws other sides each time the report and why tell each") {
  ScenarioBuilder builder = watchers(4);
  NodeSelection one{{{NodeSelection::Term::Kind::any, {{NodeId{0}, 4}}, 1, 0}}, {}, "any 1 of all"};
  NodeSelection rest{{{NodeSelection::Term::Kind::rest, {{NodeId{0}, 4}}, 0, 0}}, {}, "rest"};
  Step& step = builder.step(
      2s, verbs::Split{{Pairs::Kind::sides, {std::move(one), std::move(rest)}, "any 1 of all | rest"}},
      "cable");
  step.lasts = 2s;
  step.every = 4s;
  step.times = 6;
  const Told told(builder);
  const RunReport report = make_report(told.simulation, told.story);
  CHECK(report.faults[0].scope.en == "any 1 of all | rest, redrawn");
  const std::string why = why_fault_text(told.simulation, told.story, FaultId{0}, Language::english);
  std::set<std::string> scopes;
  for (const RunReport::Happening& h : report.happened) {
    if (h.kind != RunReport::Happening::Kind::fault_begins) continue;
    const std::string sides = h.says.en.substr(0, h.says.en.find(" for"));
    CHECK(has(why, "  " + sides + "\n"));
    scopes.insert(sides);
  }
  CHECK(scopes.size() > 2);
}

TEST_CASE("why tells the walk of an expectation, what a fault did, and refuses what is not there") {
  const Told told(four());
  const std::string text = why_text(told.simulation, told.story, 3, Language::english);
  CHECK(has(text, "3  never n3.alarmed: failed"));
  CHECK(has(text, "all of them were dropped by «cable»"));
  CHECK(has(why_text(told.simulation, told.story, 2, Language::spanish), "como prevé el escenario"));
  CHECK_THROWS_AS(why_text(told.simulation, told.story, 4, Language::english), BadInput);
  CHECK_THROWS_AS(why_text(told.simulation, told.story, 0, Language::english), BadInput);
  std::string fault = why_fault_text(told.simulation, told.story, FaultId{0}, Language::english);
  std::replace(fault.begin(), fault.end(), '\n', ' ');
  CHECK(has(fault, "What it caused on n1, n2, n3 and n4"));
}

}  // namespace

TEST_CASE("a failed check in an explanation becomes a note") {
  CHECK(note_if_broken([] {}).empty());
  const UserText note = note_if_broken([] { throw CheckFailed("row 7 has no outcome"); });
  CHECK(note.en.ends_with("row 7 has no outcome"));
  CHECK(note.es.starts_with("netsplit no ha podido"));
}
