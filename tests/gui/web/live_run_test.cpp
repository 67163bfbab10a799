// A scenario that a page runs by itself: what it answers is the run that the program has.

#include "gui/web/live/live_run.hpp"

#include <algorithm>
#include <cmath>
#include <fstream>
#include <iterator>
#include <vector>

#include "sim/run/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace live_run_test {

using namespace netsplit;
using namespace netsplit::gui;

std::string scenario_text(const std::string& scenario) {
  std::ifstream in(netsplit::tests::source_dir() + "/scenarios/" + scenario, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

Json asked(const char* what, const std::string& scenario) {
  return Json{{"ask", what}, {"file", scenario}, {"text", scenario_text(scenario)}};
}

Json answer_of(LiveRun& run, const Json& question) {
  Problems problems;
  const std::string answer = run.answer(to_json_text(question));
  auto json = read_json(answer, "answer", problems);
  INFO(answer.substr(0, 500));
  REQUIRE(json);
  return std::move(*json);
}

std::string fingerprint_of(const std::string& text) {
  LiveRun run;
  const Json answer = answer_of(run, Json{{"ask", "fingerprint"}, {"file", "x.json"}, {"text", text}});
  REQUIRE(answer.find("fingerprint") != nullptr);
  return answer.find("fingerprint")->text();
}

/// "4474 ec62 c81d a261" as the page shows it.
std::string shown_fingerprint(const Json& answer) {
  std::string shown;
  for (const char c : answer.at("/run/fingerprint")->text())
    if (c != ' ') shown += c;
  return shown;
}

/// Applies one edit of the builder to the question's text.
Json edit(LiveRun& run, Json& question, const Json& parts) {
  Json asked = Json(question)
                   .add("ask", "build")
                   .add("open", Json::array({Json("section:lines")}))
                   .add("chosen", Json::array());
  for (const JsonMember& part : parts.members()) asked.add(part.key, part.value);
  Json answer = answer_of(run, asked);
  INFO(to_json_text(answer));
  REQUIRE(answer.find("text") != nullptr);
  question.add("text", *answer.find("text"));
  return answer;
}

Json first_reason_of_result(LiveRun& run) {
  for (;;) {
    Json why = answer_of(run, {{"ask", "why"}, {"result", true}});
    if (why.at("/steps/0") != nullptr) return why;
    REQUIRE(why.find("tried") != nullptr);
  }
}

}  // namespace live_run_test

using namespace live_run_test;

TEST_CASE("what is done by hand in a page is a scenario, and its file the run that was seen") {
  LiveRun run;
  Json question = asked("run", "netsplits/two-halves.json");
  const Json first = answer_of(run, question);
  CHECK(first.find("difference") == nullptr);
  CHECK(shown_fingerprint(first) == fingerprint_of(scenario_text("netsplits/two-halves.json")));

  // Links of earlier versions have such steps.
  question.add("steps", json_or_text(R"([{"at": "10000000001ns", "crash": "a, b"}])"));
  const Json second = answer_of(run, question);
  CHECK(shown_fingerprint(second) != shown_fingerprint(first));
  CHECK(second.at("/difference/at")->integer() == 10'000'000);
  CHECK_FALSE(second.at("/difference/rows")->items().empty());

  question.add("ask", "save");
  const Json saved = answer_of(run, question);
  CHECK(saved.find("name")->text() == "two-halves-by-hand.json");
  CHECK(fingerprint_of(saved.find("text")->text()) == shown_fingerprint(second));
}

TEST_CASE("the command for an unsaved text names the file that the page saves") {
  LiveRun run;
  Json question = asked("run", "arena/3-2.json");
  question.add("seed", "9");
  CHECK(answer_of(run, question).at("/run/command")->text() == "./netsplit run arena/3-2.json --seed 9");
  question.add("unsaved", true);
  CHECK(answer_of(run, question).at("/run/command")->text() == "./netsplit run 3-2-by-hand.json --seed 9");
}

TEST_CASE("who waits for a page's run is told how much is done, until it is all there") {
  std::vector<double> told;
  LiveRun run([&](double share) { told.push_back(share); });
  answer_of(run, asked("run", "arena/3-2.json"));
  REQUIRE(told.size() > 10);
  CHECK(std::is_sorted(told.begin(), told.end()));
  CHECK(told.front() < 0.1);
  CHECK(told.back() > 0.95);
  CHECK(told.back() <= 1);
}

TEST_CASE("a page is told how long a run of minutes would take, and keeps the run before") {
  LiveRun run;
  Json question = asked("run", "arena/3-2.json");
  question.add("asks", true);
  REQUIRE(answer_of(run, question).find("run") != nullptr);
  Problems problems;
  auto long_one = read_json(scenario_text("arena/3-2.json"), "long.json", problems);
  REQUIRE(long_one);
  long_one->add("length", "30000h");
  question.add("text", to_json_text(*long_one));
  const Json answer = answer_of(run, question);
  CHECK(answer.find("run") == nullptr);
  REQUIRE(answer.find("takes") != nullptr);
  CHECK(answer.find("takes")->integer() > 60);
  const Json why = answer_of(run, Json{{"ask", "why"}, {"line", 0}});
  CHECK_FALSE(why.find("lines")->items().empty());
}

TEST_CASE("a page offers what a scenario may be run with, and takes it") {
  LiveRun run;
  Json question = asked("run", "arena/3-2.json");
  const Json answer = answer_of(run, question);
  const Json& strategy = answer.at("/setup/params")->items().front();
  CHECK(strategy.find("name")->text() == "strategy");
  CHECK(strategy.find("choices")->items().size() > 5);
  question.add("sets", Json::array({"strategy=auto-down"})).add("seed", "7");
  const Json other = answer_of(run, question);
  CHECK(other.at("/setup/seed")->text() == "7");
  CHECK(other.at("/setup/params/0/value")->text() == "auto-down");
  CHECK(shown_fingerprint(other) != shown_fingerprint(answer));
}

TEST_CASE("a page is told why, and what is wrong") {
  LiveRun run;
  const Json question = asked("run", "netsplits/two-halves.json");
  const Json answer = answer_of(run, question);
  const auto lines = answer.at("/run/happened")->items().size();
  REQUIRE(lines > 1);
  const Json why = answer_of(run, Json{{"ask", "why"}, {"line", lines - 1}});
  CHECK_FALSE(why.find("lines")->items().empty());
  CHECK_FALSE(answer_of(run, Json{{"ask", "why"}, {"expected", 0}}).find("lines") == nullptr);

  Json broken = question;
  broken.add("text", "{\"nodes\": 3,\n \"network\": {\"delay\": 350}}");
  CHECK(answer_of(run, broken).at("/problems/0")->text().find(":2") != std::string::npos);
  broken.add("text", "{\"nodes\": ");
  CHECK_FALSE(answer_of(run, broken).find("problems") == nullptr);
  Json seed = question;
  seed.add("seed", "many");
  CHECK(answer_of(run, seed).at("/problems/1")->text().find("entero") != std::string::npos);
  for (const char* nonsense : {"", "{}", "{\"ask\": \"dance\"}", "[", "{\"ask\": \"why\"}"})
    CHECK(run.answer(nonsense).find("trouble") != std::string::npos);
}

TEST_CASE("a page builds a cluster of seven, and shows how each strategy ends with a drawn cut") {
  LiveRun run;
  Json question = asked("build", "netsplits/two-halves.json");
  const auto build = [&](const char* key, const char* value) {
    return answer_of(run, Json(question).add("ask", "build").add(key, value));
  };
  question.add("text", *build("recipe", "akka").find("text"));
  const auto resize = [&](const char* count) {
    Json row = Json(question).add("row", "nodes").add("value", count).add("at", 0);
    return answer_of(run, row.add("open", Json::array()).add("chosen", Json::array()));
  };
  for (const char* wrong : {"0", "", "7x", "201"}) CHECK(resize(wrong).find("problems") != nullptr);
  question.add("text", *resize("7").find("text"));
  CHECK(answer_of(run, question.add("ask", "run")).at("/run/nodes")->items().size() == 7);

  question.add("steps", json_or_text(R"([{"at": "30s", "split": "f, g | rest"}])")).add("ask", "endings");
  const auto own_ending = [&] {
    const Json answer = answer_of(run, question);
    for (const Json& row : answer.find("rows")->items())
      if (row.find("chosen")->integer() == 1) return row.at("/brief/0")->text();
    return std::string();
  };
  // Together with the recipe's cut there are three sides, and none has a majority.
  CHECK(own_ending() == "all stop");
  question.add("replaces", true);
  CHECK(own_ending() == "5 left");
  CHECK(json_or_text(build("alternative", "down-all").find("text")->text()).at("/params/strategy")->text() ==
        "down-all");
}

TEST_CASE("an empty system gets groups and lines, and a crash of its database fails requests") {
  LiveRun run;
  Json question{{"ask", "run"}, {"file", "mine.json"}};
  edit(run, question, {{"recipe", "empty"}});
  for (const char* protocol : {"load", "server", "server"})
    edit(run, question, {{"row", "add-group"}, {"value", protocol}});
  edit(run, question, {{"row", "line.load.load.targets"}, {"value", "server"}});
  edit(run, question, {{"row", "line.server.server.depends-on"}, {"value", "server-2"}});
  edit(run, question, {{"verb", "crash"}, {"chosen", Json::array({Json(2)})}, {"at", 20'400'000}});
  CHECK(json_or_text(question["text"].text()).at("/timeline/0/at")->text() == "20s");
  const Json answer = answer_of(run, question);
  CHECK(answer.at("/run/nodes")->items().size() == 3);
  CHECK(answer.at("/run/result/lead/0")->text().ends_with("requests fail"));
}

TEST_CASE("the result of a run with invariants counts and explains only what the user sees") {
  LiveRun run;
  const Json answer = answer_of(run, asked("run", "../tests/data/scenes/patroni.json"));
  CHECK(answer.at("/run/result/lead/0")->text() == "47 confirmed writes are missing at the end");
  CHECK(to_json_text(*answer.at("/run/result/others")).find("” is not met") != std::string::npos);
  const Json why = first_reason_of_result(run);
  CHECK(why.at("/steps/0/at")->integer() == 20'000'000);
}

/// Two workers share the runs, as in a page. The first one collects them.
Json finished_study(LiveRun& first, const Json& question) {
  LiveRun second;
  Json table = answer_of(first, question), figures = Json::array();
  REQUIRE(table.find("total") != nullptr);
  REQUIRE(answer_of(second, question) == table);
  for (std::int64_t run = 0; run < table["total"].integer(); ++run)
    figures.push(answer_of(run % 2 == 0 ? first : second, {{"ask", "study"}, {"run", run}})["figures"]);
  return answer_of(first, {{"ask", "study"}, {"figures", figures}});
}

TEST_CASE("a study's share of failed requests follows the length of the outage") {
  LiveRun run;
  Json question{{"ask", "study"},
                {"file", "x.json"},
                {"setting", "/timeline/0/for"},
                {"values", "10s, 40s"},
                {"seeds", "3"}};
  question.add("text", R"({"length": "100500ms", "nodes": {"app": {"stack": [{"server": {"service": "1us"}}]},
    "u": {"stack": [{"load": {"targets": "app", "arrivals": "steady", "rate": "10/s", "patience": "50ms"}}]}},
    "timeline": [{"at": "20s", "crash": "app", "for": "1s"}]})");
  const Json answer = finished_study(run, question);
  CHECK(answer.find("done")->integer() == 6);
  CHECK(std::abs(std::stod(answer.at("/columns/0/cells/0/0")->text()) - 10) < 0.5);
  CHECK(std::abs(std::stod(answer.at("/columns/0/cells/1/0")->text()) - 40) < 0.5);
  for (const char* wrong : {"10", "", "1s..13s step 1s"})
    CHECK(answer_of(run, Json(question).add("values", wrong)).find("problems") != nullptr);
}

TEST_CASE("a study does not let a run without a result look good") {
  LiveRun run;
  Json question{{"ask", "study"},
                {"file", "x.json"},
                {"setting", "/network/delay"},
                {"values", "1s, 20s"},
                {"seeds", "2"}};
  // The second download is still in transit at the end.
  question.add("text",
               R"({"length": "10s", "nodes": {"shop": {"stack": ["bulk"]}, "ana": {"stack": ["bulk"]}},
    "network": {"delay": "1s"}, "expect": [{"finally": "max(bulk.delay) < 5s"}],
    "timeline": [{"at": "1s", "do": "bulk.send", "on": "shop", "to": "ana", "size": "1kB"}]})");
  const std::string text = to_json_text(finished_study(run, question));
  CHECK(text.find("with 20s, no run has measured it") != std::string::npos);
  CHECK(text.find("untested expectation: 0 % with 1s, and 100 % with 20s") != std::string::npos);
}

TEST_CASE("the parts of a web application connect themselves in any order") {
  LiveRun run;
  std::vector<std::string> buttons{"add:balancer", "add:db", "add:users", "add:web"};
  for (bool has_next = true; has_next; has_next = std::next_permutation(buttons.begin(), buttons.end())) {
    Json question{{"file", "mine.json"}};
    edit(run, question, {{"recipe", "empty"}});
    for (const std::string& button : buttons) edit(run, question, {{"row", button}});
    const Json tree = json_or_text(question["text"].text());
    CHECK(tree.at("/nodes/users/stack/0/load/targets")->text() == "balancer");
    CHECK(tree.at("/nodes/balancer/stack/0/load-balancer/targets")->text() == "web");
    CHECK(tree.at("/nodes/web/stack/0/server/depends-on")->text() == "db");
  }
}

TEST_CASE("an exact fault begins at the playhead, also near the ends of the run") {
  for (const std::int64_t at : {200'000, 41'370'000, 118'000'000}) {
    LiveRun run;
    Json question = asked("build", "netsplits/two-halves.json");
    question.add("verb", "crash").add("chosen", Json::array({Json(2)})).add("open", Json::array());
    const Json answer = answer_of(run, question.add("at", at).add("keeps", true).add("exact", true));
    CHECK(answer.find("at")->integer() == at);
    CHECK(json_or_text(answer.find("text")->text()).find("timeline")->items().size() == 2);
  }
}

TEST_CASE("a cut with peers cuts only the links to them") {
  LiveRun run;
  Json question = asked("build", "netsplits/two-halves.json");
  question.add("verb", "cut").add("chosen", Json::array({Json(0)})).add("keeps", true);
  const Json answer = answer_of(run, question.add("peers", Json::array({Json(2), Json(4)})));
  CHECK(json_or_text(answer.find("text")->text()).at("/timeline/1/cut")->text() == "a - {c, e}");
}

TEST_CASE("a cluster that has downed itself is explained by that decision") {
  LiveRun run;
  Json question{{"ask", "run"}, {"file", "mine.json"}};
  edit(run, question, {{"recipe", "akka"}});
  edit(run, question,
       {{"verb", "crash"}, {"chosen", Json::array({Json(4)})}, {"at", 30'000'000}, {"keeps", true}});
  CHECK(answer_of(run, question).at("/run/result/lead/0")->text() ==
        "at the end, no node takes part in a cluster");
  const Json why = first_reason_of_result(run);
  CHECK(to_json_text(*why.find("steps")).find("minority: 2 of 5") != std::string::npos);
}

TEST_CASE("a page warns of a fault on a node that nobody talks to") {
  LiveRun run;
  const Json answer =
      answer_of(run, {{"ask", "run"}, {"text", R"({"length": "9s", "timeline": [{"at": "3s", "pause": "n1"}],
    "nodes": {"n": {"count": 3, "stack": ["beam"]}}})"}});
  CHECK(answer.at("/run/result/warning/0")->text().find("no message goes to or from n1") !=
        std::string::npos);
}

TEST_CASE("groups with different values are compared one by one") {
  LiveRun run;
  Json question{{"ask", "settings"}, {"file", "mine.json"}};
  edit(run, question, {{"recipe", "web"}});
  CHECK(run.answer(to_json_text(question)).find(R"("name":"server.workers")") == std::string::npos);
  edit(run, question, {{"setting", "db/server.workers"}, {"value", "3"}});
  const Json tree = json_or_text(question["text"].text());
  CHECK(tree.at("/nodes/db/stack/0/server/workers")->integer() == 3);
  CHECK(tree.at("/nodes/app/stack/0/server/workers")->integer() == 4);
}

TEST_CASE("a question about a bad state does not hide that state from the result") {
  LiveRun run;
  const Json answer = answer_of(run, asked("run", "deploys/second-cluster.json"));
  CHECK(answer.at("/run/result/lead/0")->text().find("and until the end, ") != std::string::npos);
}
