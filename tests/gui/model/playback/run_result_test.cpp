// The result of a run, held against the checkers of its history.

#include "gui/model/playback/run_result.hpp"

#include <fmt/format.h>

#include <map>
#include <random>

#include "sim/base/display.hpp"
#include "sim/report/measures/run_ending.hpp"
#include "tests/gui/model/scene/shown.hpp"
#include "tests/support/catch.hpp"

namespace result_test {
namespace {

using netsplit::Simulation;
using netsplit::gui::RunResult;

RunResult result_of_file(const std::string& source) {
  Simulation run(scene_test::blueprint_from(source));
  run.run();
  return netsplit::gui::result_of(run, run.blueprint().scenario.expectations.size());
}

/// Nothing if the run has no such metric, or if its checker is undecided.
std::optional<std::int64_t> metric_of(const Simulation& run, const std::string& name) {
  const auto& vocabulary = *run.judge().plan().vocabulary;
  const std::size_t metric = vocabulary.metric(name);
  if (metric == vocabulary.metrics().size()) return {};
  const auto value = run.judge().measured().metric(metric, run, run.now());
  return value ? std::optional(value->number) : std::nullopt;
}

TEST_CASE("a result begins with the harm that lasts, and keeps the other facts") {
  const RunResult result = result_of_file("netsplits/two-halves");
  CHECK(result.lead.en == "249 confirmed writes are lost");
  CHECK(result.rest.en == "for 57.1 s, two nodes are primary at once");
  CHECK(result.condition == "writes.acknowledged-lost == 0");
  CHECK(result.whole().en.find("“no confirmed write is lost” is not met") != std::string::npos);
}

TEST_CASE("stale reads, a global name on two nodes, and moved keys are results") {
  const RunResult stale = result_of_file(scene_test::scene_input("quorum"));
  CHECK(stale.lead.en == "14 reads are stale");
  CHECK(stale.condition == "reads.stale == 0");
  CHECK(result_of_file(scene_test::scene_input("global")).lead.en ==
        "for 15.2 s, two processes have the same global name");
  CHECK(result_of_file(scene_test::scene_input("ring"))
            .lead.en.starts_with("148 keys move; the move takes 9."));
}

struct DrawnStore {
  std::string text;
  bool promises_linearizability = false;
};

/// A store with clients on both sides of a fault.
DrawnStore drawn_store(std::size_t kind, std::mt19937& random) {
  const auto one_of = [&](std::initializer_list<const char*> words) {
    return *(words.begin() + random() % words.size());
  };
  const auto from_to = [&](unsigned least, unsigned most) {
    return least + static_cast<unsigned>(random() % (most - least + 1));
  };
  std::string client = fmt::format(R"({{"register-client": {{"rate": "3/s", "keys": 2, "patience": "{}"}}}})",
                                   one_of({"2s", "60s"}));
  const std::vector<std::string> stacks{
      fmt::format(R"({{"quorum-store": {{"read-quorum": {}, "write-quorum": {}}}}})", from_to(1, 3),
                  from_to(1, 3)),
      fmt::format(R"("heartbeat", {{"primary-backup": {{"replication": "{}"}}}})", one_of({"sync", "async"})),
      fmt::format(R"("raft", {{"raft-store": {{"consistency": "{}"}}}})",
                  one_of({"linearizable", "serializable"})),
      R"("sharded-store")",
      fmt::format(
          R"("phi-accrual", "membership", "split-brain", "replicated-data", "singleton", "sharding", "journal", {{"bank": {{"persistent": {}}}}})",
          one_of({"true", "false"}))};
  const bool is_bank = kind == 4;
  if (is_bank) client = R"({"bank-client": {"begin": "6s"}})";
  return {
      fmt::format(
          R"({{"length": "{}s", "seed": {}, "network": {{"delay": "10ms"}}, "nodes": {{"n": {{"count": 3, "stack": [{}]}}, {}
    "west": {{"near": "n1", "stack": [{}]}}, "east": {{"near": "n3", "stack": [{}]}}}}, "timeline": [{{"at": "12s", {}, "for": "{}s"}}]}})",
          is_bank ? 80 : 40, from_to(1, 1000), stacks[kind],
          is_bank ? R"("db": {"stack": ["journal-store"]},)" : "", client, client,
          one_of({R"("split": "n1 | n2, n3")", R"("crash": "n1")", R"("pause": "n1")"}), from_to(5, 40)),
      kind == 2 || kind == 3};
}

TEST_CASE("the result of a generated run names each loss and each checker that its history fails", "[slow]") {
  // The words for each count.
  const std::pair<std::string, std::string> counts[] = {{"writes.acknowledged-lost", " confirmed write"},
                                                        {"reads.stale", " read"},
                                                        {"balances.wrong", " reported balance"},
                                                        {"unsaved-movements.unheld", " movement"}};
  std::map<std::string, std::size_t> found;
  for (std::uint32_t seed = 0; seed < 100; ++seed) {
    std::mt19937 random(seed);
    const DrawnStore store = drawn_store(seed % 5, random);
    const Simulation run = netsplit::test::run_text(store.text);
    const RunResult result = netsplit::gui::result_of(run, 0);
    const std::string whole = result.whole().en;
    CAPTURE(seed, store.text, whole);
    const auto says = [&](const std::string& words) { return whole.find(words) != std::string::npos; };
    for (const auto& [metric, words] : counts) {
      const std::int64_t count = metric_of(run, metric).value_or(0);
      CHECK((count > 0) == says(netsplit::count_text(count) + words));
      found[metric] += count > 0 ? 1 : 0;
      if (count > 0) CHECK(result.is_bad);
    }
    if (metric_of(run, "writes.acknowledged-lost") > 0)
      CHECK(result.lead.en.find("confirmed write") != std::string::npos);
    if (store.promises_linearizability && metric_of(run, "register.linearizable") == 0) {
      ++found["register.linearizable"];
      CHECK((says(" stale") || says("not linearizable")));
    }
    std::int64_t waiting = 0;
    run.judge().measured().operations().for_each([&](const netsplit::Operation& request) {
      waiting += request.outcome == netsplit::Outcome::invoke &&
                         run.now() - request.invoked >= std::chrono::seconds{5}
                     ? 1
                     : 0;
    });
    CHECK((waiting > 0) == says("for an answer"));
    found["waiting"] += waiting > 0 ? 1 : 0;
    CHECK((waiting == 0 || !says("no request fails")));
    // The line has no name of a metric, and no third sentence.
    for (const auto& metric : run.judge().plan().vocabulary->metrics())
      if (metric.name.find_first_of(".-") != std::string::npos) CHECK_FALSE(says(metric.name));
    CHECK((result.lead.en + result.rest.en).find(". ") == std::string::npos);
  }
  CHECK(found.size() == 6);
  for (const auto& [kind, runs] : found) {
    CAPTURE(kind);
    CHECK(runs > 0);
  }
}

}  // namespace
}  // namespace result_test
