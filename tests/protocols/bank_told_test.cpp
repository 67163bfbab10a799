// What a user is told of a bank whose other half is missing, and of why it came out as it did.

#include <fmt/format.h>

#include <string>

#include "sim/causes/why.hpp"
#include "sim/explain/why_text.hpp"
#include "sim/report/report.hpp"
#include "sim/run/library.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/story/story.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace bank_told_test {

using namespace netsplit;

namespace {

/// A bank of three nodes with ten accounts, and one customer.
std::string bank(const std::string& client, const std::string& database, const std::string& more = "") {
  return fmt::format(R"({{"name": "bank", "length": "40s", "nodes": {{
    "n": {{"names": "a..c", "stack": ["phi-accrual", "membership", "replicated-data", "singleton",
      {{"sharding": {{"number-of-shards": 10}}}}, "journal", "bank"]}},
    "customer": {{"stack": [{{"bank-client": {{"begin": "10s" {}}}}}]}} {}}} {}}})",
                     client, database, more);
}
const std::string kDatabase = R"(, "database": {"stack": ["journal-store", "bank-books"]})";

std::shared_ptr<const Blueprint> read(const std::string& text, Problems& problems) {
  const auto json = read_json(text, "test.json", problems);
  REQUIRE(json);
  auto scenario = read_scenario(*json, "test.json", make_registry(), {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(scenario);
  return make_blueprint(std::move(*scenario), 1, {}, problems);
}
std::string advice_on(const std::string& text) {
  Problems problems, advice;
  const auto blueprint = read(text, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint);
  advice.add(model_mistakes(*blueprint));
  advice.add(advice_for(*blueprint));
  return advice.to_text(Language::english);
}
bool tells(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

}  // namespace

TEST_CASE("a journal without any store, and customers with more accounts than the bank, are warned of") {
  CHECK(advice_on(bank("", kDatabase)).empty());
  CHECK(tells(advice_on(bank("", "")), "journal of n: no node has a journal-store"));
  CHECK(advice_on(bank(R"(, "accounts": 5)", kDatabase)).empty());
  CHECK(tells(advice_on(bank(R"(, "accounts": 20)", kDatabase)),
              "bank-client of customer: it uses 20 accounts, and the bank has 10"));
}

TEST_CASE("a claim about money names the protocol that knows of it") {
  const std::string store = R"(, "database": {"stack": ["journal-store"]})";
  for (const char* claim : {"money.lost == 0USD", "count(money-lost) == 0"}) {
    Problems problems;
    CHECK(read(bank("", store, fmt::format(R"(, "expect": [{{"finally": "{}"}}])", claim)), problems) ==
          nullptr);
    const std::string said = problems.to_text(Language::english);
    INFO(said);
    CHECK(tells(said, "that has it: bank-books"));
    CHECK_FALSE(tells(said, "no node"));
  }
}

TEST_CASE("events that a power cut took are traced to it") {
  Problems problems;
  const auto blueprint =
      read(bank("", R"(, "database": {"stack": [{"journal-store": {"sync": "periodic"}}]})",
                R"(, "timeline": [{"name": "power-cut", "at": "18s", "crash": "database", "for": "1s"}],
              "expect": [{"finally": "events.unsynced-lost == 0"}])"),
           problems);
  REQUIRE(blueprint);
  Simulation simulation(blueprint);
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  const std::string why = why_text(simulation, story, 1, Language::english);
  INFO(why);
  CHECK(tells(why, "synced to the disk"));
  CHECK(tells(why, "database was down because of «power-cut»"));
}

TEST_CASE("a wrong balance is traced to the events that a power cut took from that account") {
  Problems problems;
  const ScenarioFile file(netsplit::tests::source_dir() + "/scenarios/bank/unsynced.json");
  const auto blueprint = file.blueprint(make_registry(), {}, {}, problems);
  REQUIRE(blueprint);
  Simulation simulation(blueprint);
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  const std::string why = why_text(simulation, story, 1, Language::english);
  INFO(why);
  CHECK(tells(why, "a balance of account 7"));
  CHECK(tells(why, "database replays account-7 without"));
  CHECK(tells(why, "database has lost 214 confirmed events"));
  CHECK(tells(why, "«power cut» begins: database is down"));
}

TEST_CASE("expectations about money fail where it is lost, and where no books could tell") {
  const auto held = [](const std::string& scenario, const std::string& set) {
    Problems problems;
    const ScenarioFile file(netsplit::tests::source_dir() + "/scenarios/bank/" + scenario);
    const auto blueprint = file.blueprint(make_registry(), {.sets = {set}}, {}, problems);
    INFO(problems.to_text(Language::english));
    REQUIRE(blueprint);
    Simulation simulation(blueprint);
    simulation.run();
    std::string all;
    for (const Judgement& one : simulation.judge().judgements())
      all += one.verdict == Verdict::held ? '+' : '-';
    return all;
  };
  // All members are dead in the end, so that customers wait for ever. Their money is in transit, and not
  // lost.
  CHECK(held("3-2.json", "strategy=down-all") == "++++-");
  CHECK(held("3-2.json", "bank.persistent=false") == "---++");
  CHECK(held("in-flight.json", "split-brain.strategy=down-all") == "+++-+");
}

TEST_CASE("why money came from nowhere begins where it first did") {
  Problems problems;
  const ScenarioFile file(netsplit::tests::source_dir() + "/scenarios/bank/3-2.json");
  const auto blueprint = file.blueprint(make_registry(), {{}, {}, "auto-down"}, {}, problems);
  REQUIRE(blueprint);
  Simulation simulation(blueprint);
  Story story(simulation);
  simulation.observe(&story);
  simulation.run();
  const std::string why = why_text(simulation, story, 2, Language::english);
  INFO(why);
  CHECK(tells(why, "came from nowhere, because"));
  CHECK(tells(why, "two instances"));
}

}  // namespace bank_told_test
