// Questions of bookmarks as a file has them, and what the reader says of mistakes in them.

#include "sim/scenario/question.hpp"

#include <fmt/format.h>

#include "tests/scenario/world.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace {

constexpr std::string_view kWhoGoesOn = R"("ask": {"en": "Which side goes on?", "es": "¿Qué lado sigue?"},
  "options": [{"says": "a and b", "if": {"at": "100s", "that": "some of a..b: up"}},
              {"says": "neither", "if": {"at": "2min", "that": "none of all: up"}}])";

/// What is wrong with one bookmark of a scenario, on line 2 of the file.
std::string wrong_bookmark(std::string_view members) {
  return wrong(fmt::format("\"bookmarks\": [\n{{\"at\": \"50s\", {}}}]", members));
}

bool tells(const std::string& problems, std::string_view part) {
  INFO(problems);
  return problems.find(part) != std::string::npos;
}

}  // namespace

TEST_CASE("a bookmark asks by options, by a number or by a node") {
  const Scenario s = good(fmt::format(R"("bookmarks": [{{"at": "50s", {}, "points": 2}},
    {{"at": "60s", "says": "look", "ask": "How many?", "number": "messages.sent", "within": "20%"}},
    {{"at": "70s", "ask": "Who runs?", "node": "up"}}, {{"at": "80s", "says": "the end is near"}}])",
                                      kWhoGoesOn));
  REQUIRE(s.bookmarks.size() == 4);
  const Question& first = *s.bookmarks[0].question;
  CHECK(first.text.es == "¿Qué lado sigue?");
  CHECK(first.points == 2);
  const auto& options = std::get<std::vector<Question::Option>>(first.answer);
  REQUIRE(options.size() == 2);
  CHECK(options[0].says.en == "a and b");
  CHECK(options[0].at == 100s);
  CHECK(options[1].that.text == "none of all: up");
  const Question& second = *s.bookmarks[1].question;
  CHECK(second.points == 1);
  CHECK(std::get<Question::Number>(second.answer).metric.text == "messages.sent");
  CHECK(std::get<Question::Number>(second.answer).within == Probability{0.2});
  CHECK(std::get<Question::Node>(s.bookmarks[2].question->answer).flag.text == "up");
  CHECK_FALSE(s.bookmarks[3].question.has_value());
}

TEST_CASE("a bookmark that says nothing shows its question") {
  const Scenario s = good(R"("bookmarks": [{"at": "1s", "ask": "Who runs?", "node": "up"},
    {"at": "2s", "says": "look", "ask": "Who runs?", "node": "up"}, {"at": "3s"}])");
  CHECK(s.bookmarks[0].words().en == "Who runs?");
  CHECK(s.bookmarks[1].words().en == "look");
  CHECK(s.bookmarks[2].words().empty());
}

TEST_CASE("questions change neither the scenario's hash nor its expectations") {
  const Scenario silent = good(""),
                 asks = good(fmt::format("\"bookmarks\": [{{\"at\": \"50s\", {}}}]", kWhoGoesOn));
  CHECK(asks.hash == silent.hash);
  CHECK(asks.expectations.empty());
}

TEST_CASE("a question has one kind of answer, and two options or more") {
  CHECK(tells(wrong_bookmark(R"("ask": "Who?")"), "s.json:2 /bookmarks/0/ask: this question has no answer"));
  CHECK(tells(wrong_bookmark(R"("ask": "Who?", "node": "up", "number": "messages.sent")"),
              "a question has one kind of answer, not both \"number\" and \"node\""));
  CHECK(tells(
      wrong_bookmark(R"("ask": "Who?", "options": [{"says": "a", "if": {"at": "60s", "that": "a.up"}}])"),
      "at least two options"));
  CHECK(tells(wrong_bookmark(R"("node": "up")"), "Add \"ask\""));
  CHECK(tells(wrong_bookmark(R"("ask": "Who?", "node": "up", "within": "20%")"),
              "\"within\" needs \"number\""));
  CHECK(tells(wrong_bookmark(R"("ask": "Who?", "nodes": "up")"), "Did you mean \"node\"?"));
}

TEST_CASE("a wrong claim of a question is pointed at, with what to write instead") {
  CHECK(tells(wrong_bookmark(R"("ask": "Who?", "node": "upp")"), "s.json:2:39 /bookmarks/0/node: "));
  CHECK(tells(wrong_bookmark(R"("ask": "Who?", "node": "upp")"), "Did you mean up?"));
  CHECK(tells(wrong_bookmark(R"("ask": "Who?", "node": "a.up")"), "such as \"up\""));
  CHECK(tells(wrong_bookmark(R"("ask": "How many?", "number": "mesages.sent")"),
              "Did you mean messages.sent?"));
  CHECK(tells(wrong_bookmark(R"("ask": "How many?", "number": "a.up")"), "a.up is true or false"));
  CHECK(tells(wrong_bookmark(R"("ask": "Who?", "options": [{"says": "a", "if": {"at": "60s", "that": "f.up"}},
                                {"says": "b", "if": {"at": "60s", "that": "b.up"}}])"),
              "/bookmarks/0/options/0/if/that: there is no node \"f\""));
}

TEST_CASE("all mistakes of all questions are told at once, with those of the rest of the file") {
  const std::string problems = wrong(R"("seed": -1, "bookmarks": [
    {"at": "3min", "ask": "Who?", "node": "upp"},
    {"at": "50s", "ask": "Who?", "options": [{"says": "a", "if": {"at": "121s", "that": "a.up"}}, {"if": {"that": "a.app"}}]}])");
  for (const std::string_view part : {"/seed", "/bookmarks/0/at: the run ends before \"3min\"",
                                      "/bookmarks/0/node", "/options/0/if/at: the run ends",
                                      "/options/1: \"says\" is missing", "/options/1/if: \"at\" is missing"})
    CHECK(tells(problems, part));
}

TEST_CASE("a setting from outside may leave the questions behind") {
  const std::string asks = fmt::format("\"bookmarks\": [{{\"at\": \"50s\", {}}}]", kWhoGoesOn);
  CHECK(good(asks, {.sets = {"/length=20s"}}).bookmarks.size() == 1);
  CHECK(good(asks, {.sets = {"/nodes/member/names=c..e"}}).node_names.size() == 3);
}

TEST_CASE("an unknown protocol is one mistake, not one more for each question") {
  const std::string problems = wrong(R"("nodes": {"a": {"stack": ["paxos"]}},
    "bookmarks": [{"at": "50s", "ask": "Who?", "node": "loud"}])");
  CHECK(tells(problems, "paxos"));
  CHECK_FALSE(tells(problems, "/bookmarks"));
}
