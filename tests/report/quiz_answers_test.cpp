// What a run answers to its scenario's questions, and that asking changes nothing of it.

#include "sim/report/quiz_answers.hpp"

#include <fmt/format.h>

#include <string>

#include "sim/run/library.hpp"
#include "sim/scenario/json.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;

namespace {

/// Three replicas, of which a is cut off from 10 s to 20 s; b takes over.
std::shared_ptr<const Blueprint> asked(const std::string& question, const std::string& more = "") {
  const std::string text = fmt::format(R"({{"length": "40s", "seed": 3,
    "nodes": {{"replica": {{"names": "a..c", "stack": ["heartbeat", "primary-backup"]}},
              "client": {{"near": "a", "stack": ["register-client"]}}}},
    "timeline": [{{"name": "cut", "at": "10s", "split": "a | b..c", "for": "10s"}}{}],
    "expect": [{{"eventually": "b.primary", "despite": "cut"}}],
    "bookmarks": [{{"at": "5s", "says": "calm"}}{}]}})",
                                       more, question.empty() ? "" : ", {" + question + "}");
  Problems problems;
  const auto json = read_json(text, "test.json", problems);
  REQUIRE(json);
  auto blueprint = blueprint_of(*json, "test.json", make_registry(), {}, {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint);
  return blueprint;
}

Answer answer_to(const std::string& question, const std::string& more = "") {
  const auto blueprint = asked(question, more);
  Simulation run(with_answers(blueprint));
  run.run();
  const std::vector<Answer> answers = answers_of(run, *blueprint);
  REQUIRE(answers.size() == 1);
  CHECK(answers[0].bookmark == 1);
  CHECK(answers[0].right.empty() != answers[0].trouble.empty());
  return answers[0];
}

std::string options(const std::string& first, const std::string& second, const std::string& at = "18s") {
  return fmt::format(R"("at": "12s", "ask": "Who?", "options": [
    {{"says": {{"en": "one", "es": "uno"}}, "if": {{"at": "{0}", "that": "{1}"}}}},
    {{"says": {{"en": "two", "es": "dos"}}, "if": {{"at": "{0}", "that": "{2}"}}}}])",
                     at, first, second);
}

}  // namespace

TEST_CASE("the right option is the only one whose claim holds at its time") {
  CHECK(answer_to(options("b.primary", "c.primary")).right.es == "uno");
  CHECK(answer_to(options("c.primary", "b.primary")).right.en == "two");
  CHECK(answer_to(options("b.primary", "not b.primary", "11s")).right.en == "two");
}

TEST_CASE("a question without a true option, or with two, has no answer, and says why") {
  CHECK(answer_to(options("c.primary", "not c.up")).trouble.en == "none of its options comes true");
  CHECK(answer_to(options("b.primary", "b.up")).trouble.es == "se cumplen «uno» y «dos»");
}

TEST_CASE("the answer to a number is its value at the end of the run") {
  const auto number = [](const std::string& rest) {
    return answer_to(R"("at": "12s", "ask": "How much?", "number": )" + rest);
  };
  CHECK(number("\"count(promote)\"").right.en == "1");
  CHECK(number("\"count(promote)\", \"within\": \"20%\"").right.en == "1 (allowed error: ± 20 %)");
  CHECK(number("\"p99(cpu.wait)\"").trouble.en == "p99(cpu.wait) has no value in this run");
}

TEST_CASE("the answer to a node is the only one that has the flag on at the bookmark") {
  CHECK(answer_to(R"("at": "5s", "ask": "Who leads?", "node": "primary")").right.en == "a");
  CHECK(answer_to(R"("at": "30s", "ask": "Who leads?", "node": "primary")").right.en == "b");
  CHECK(answer_to(R"("at": "18s", "ask": "Who leads?", "node": "primary")").trouble.en ==
        "more than one node has primary on: a and b");
  CHECK(answer_to(R"("at": "40s", "ask": "Who leads?", "node": "primary")").right.en == "b");
  const std::string crash = R"(, {"at": "25s", "crash": "all"})";
  CHECK(answer_to(R"("at": "30s", "ask": "Who leads?", "node": "up")", crash).trouble.en ==
        "no node has up on");
}

TEST_CASE("a fault without effect leaves the answers as they are") {
  const std::string idle = R"(, {"name": "idle", "at": "11s", "cut": "b -> client", "for": "1us"})";
  CHECK(answer_to(options("b.primary", "c.primary"), idle).right.en == "one");
}

TEST_CASE("a run that is asked is the same run, and its expectations are judged alike") {
  const auto silent = asked(""), asks = asked(options("b.primary", "c.primary"));
  CHECK(with_answers(silent) == silent);
  Simulation a(silent), b(asks), c(with_answers(asks));
  for (Simulation* run : {&a, &b, &c}) run->run();
  CHECK(b.fingerprint() == a.fingerprint());
  CHECK(c.fingerprint() == a.fingerprint());
  CHECK(c.counters().events == a.counters().events);
  CHECK(b.judge().judgements().size() == 1);
  REQUIRE(c.judge().judgements().size() == 3);
  CHECK(c.judge().judgements()[0].verdict == a.judge().judgements()[0].verdict);
}
