// The verdicts of the exercises tune, break and mystery.

#include <chrono>

#include "sim/course/mystery.hpp"
#include "sim/course/puzzle.hpp"
#include "tests/course/written.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::tests;
using namespace std::chrono_literals;

namespace exercises_test {

using Result = course::Attempt::Result;

course::Exercise exercise_in(const WrittenCourse& written) {
  return written.read().lessons.at(0).exercise.value_or(course::Exercise{});
}

std::string mystery_with(const std::string& timeline) {
  return one_lesson(
      R"json("exercise": {"mystery": "Find it.", "within": "2s", "watch": [{"of": "count(suspect)", "change": true}],
      "set": {"/expect": [], "/bookmarks": [], "/variants": {}, "/timeline": [)json" +
      timeline + "]}}");
}

}  // namespace exercises_test

using namespace exercises_test;

TEST_CASE("to tune is to make the expectations hold") {
  const WrittenCourse written;
  course::PuzzleJudge judge(exercise_in(written));
  const course::Attempt slow = judge.judge({0});
  CHECK(slow.result == Result::missed);
  CHECK(slow.checks.at(0).sign() == "✘");
  CHECK(judge.judge({1}).result == Result::solved);
}

TEST_CASE("only the smallest fault that defeats an expectation solves a break") {
  // A timeout of 3 s notices a cut of 6 s, but no cut of 1 s.
  const WrittenCourse written(
      one_lesson(R"json("exercise": {"break": "Make b suspect a.", "smallest": "/timeline/0/for",
      "set": {"/expect": [{"name": "calm", "never": "a in b.suspects"}], "/variants": {}},
      "settings": [{"name": "/timeline/0/split", "values": ["c | a, b", {"title": "a alone", "value": "a | b, c"}]},
                   {"name": "/timeline/0/for", "values": ["1s", "6s", "9s"]}]})json"));
  course::PuzzleJudge judge(exercise_in(written));
  CHECK(judge.judge({1, 0}).result == Result::missed);
  CHECK(judge.judge({0, 2}).result == Result::missed);
  CHECK(judge.judge({1, 2}).result == Result::not_smallest);
  REQUIRE(judge.solutions() == std::vector<course::Choice>{{1, 1}});
  CHECK(has(judge.words_of({1, 1}).en, "a alone"));
}

TEST_CASE("an attempt shows the value that was measured, and its run can be watched without stops") {
  const WrittenCourse written(one_lesson(R"json("exercise": {"tune": "Suspect nobody.",
      "set": {"/expect": [{"name": "calm", "finally": "count(suspect) == 0"}], "/variants": {}},
      "settings": [{"name": "timeout", "values": ["3s"]}]})json"));
  course::PuzzleJudge judge(exercise_in(written));
  CHECK(judge.judge({0}).checks.at(0).says.en == "calm (measured: 4)");
  CHECK(course::prepare(course::without_stops(judge.run_of({0})))->scenario.bookmarks.empty());
}

TEST_CASE("a mystery offers the groups that its curves watch, unless the culprit is elsewhere") {
  const auto case_with = [](const std::string& victim) {
    const WrittenCourse written(R"({"lessons": [{"scenario": ")" + source_dir() +
                                R"(/scenarios/lessons/health-checks", "exercise": {
        "mystery": "Find it.", "watch": [{"of": "web1.served"}], "set": {"/length": "20s", "/expect": [],
        "/bookmarks": [], "/variants": {}, "/timeline": [{"at": "5s", "crash": ")" +
                                victim + R"("}]}}}]})");
    return course::case_of(exercise_in(written));
  };
  const course::Case server = case_with("web3"), database = case_with("db");
  CHECK(server.nodes.size() == 3);
  CHECK(server.nodes.at(server.culprits.at(0)).en == "web3");
  CHECK(database.nodes.size() == 6);
  CHECK(database.nodes.at(database.culprits.at(0)).es == "BD");
}

TEST_CASE("an exercise that names an unknown expectation is refused") {
  const WrittenCourse written(one_lesson(
      R"("exercise": {"tune": "x", "expect": ["seen"], "settings": [{"name": "timeout", "values": ["3s"]}]})"));
  CHECK_THROWS_AS(course::PuzzleJudge(exercise_in(written)).judge({0}), BadInput);
}

TEST_CASE("a diagnosis earns a point each for the node, the kind and the time") {
  const WrittenCourse written(mystery_with(R"({"at": "20s", "pause": "b", "for": "10s"})"));
  const course::Case mystery = course::case_of(exercise_in(written));
  const auto rights = [&](const course::Diagnosis& diagnosis) {
    std::string signs;
    for (const course::Finding& part : course::judge(mystery, diagnosis)) signs += part.is_right ? '+' : '-';
    return signs;
  };
  CHECK(rights({1, 1, 22s}) == "+++");
  CHECK(rights({1, 0, 18s}) == "+-+");
  CHECK(rights({2, 1, 22001ms}) == "-+-");
  CHECK(mystery.ends == 30s);
  // Nothing changes in the first half, and the suspicions come within 4 s of the pause.
  const std::vector<double>& shares = mystery.curves.at(0).shares;
  const auto first =
      std::find_if(shares.begin(), shares.end(), [](double share) { return share > 0; }) - shares.begin();
  CHECK(first >= 30);
  CHECK(first <= 36);
}

TEST_CASE("the smaller side of a split is the node that was cut off") {
  const WrittenCourse written(mystery_with(R"({"at": "20s", "split": "a, b | c"})"));
  const course::Case mystery = course::case_of(exercise_in(written));
  CHECK(mystery.culprits == std::vector<std::size_t>{2});
  CHECK(course::kFaultKinds.at(mystery.kind).en == "it was cut off");
}

TEST_CASE("a mystery needs exactly one fault of a kind that can be named") {
  for (const char* timeline : {"", R"({"at": "5s", "crash": "a"}, {"at": "9s", "crash": "b"})",
                               R"({"at": "5s", "hold": "a - b"})"}) {
    const WrittenCourse written(mystery_with(timeline));
    CHECK_THROWS_AS(course::case_of(exercise_in(written)), BadInput);
  }
}
