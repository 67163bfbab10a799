// The cause in an answer depends neither on names nor on nodes that have no contact with the failure.

#include <fmt/format.h>

#include <iterator>
#include <string>

#include "sim/base/random.hpp"
#include "tests/causes/analysed.hpp"
#include "tests/support/catch.hpp"

namespace renaming_test {
namespace {

using namespace netsplit;

struct Question {
  const char* stack;
  const char* expectation;
};

constexpr Question kQuestions[] = {
    {R"({"quorum-store": {"write-quorum": 1, "read-quorum": 1}}, {"register-client": {"keys": 2}})",
     R"("finally": "reads.stale == 0")"},
    {R"("heartbeat", "primary-backup")", R"("finally": "a.primary")"},
    {R"("heartbeat", "primary-backup", "register-client")", R"("finally": "register.not-ok == 0")"},
    {R"("heartbeat")", R"("always": "c.suspects == {}")"},
    {R"("swim")", R"("always": "all of n: n in members", "from": "9s")"},
    {R"("raft", "raft-store", "register-client")", R"("finally": "count(pre-vote) < 2")"},
    {R"("raft", "raft-store", "register-client")", R"("finally": "register.not-ok == 0")"},
};

constexpr const char* kFaults[] = {R"("split": "a | b, c")", R"("crash": "a")", R"("pause": "a")",
                                   R"("cut": "a - c")"};
constexpr const char* kNames[] = {"worker-0", "account-1", "suspect", "promote", "reads-stale"};

/// With a `process`, two more nodes run it, and suffer faults of their own.
std::string scenario(std::uint64_t seed, const std::string& step, const std::string& process) {
  Stream random(combine(hash_name("renaming"), seed));
  const Question& question = kQuestions[seed % std::size(kQuestions)];
  const char* const fault = kFaults[random.below(std::size(kFaults))];
  const auto begin = 10 + random.below(3), other = 3 + random.below(15);
  const std::string strangers = fmt::format(
      R"(, {{"at": "1s", "do": "beam.spawn", "on": "x", "process": "{0}"}},
         {{"at": "2s", "do": "beam.link", "on": "y", "to": "x", "process": "{0}", "from": "boss"}},
         {{"at": "{1}s", "do": "beam.kill", "on": "x", "process": "{0}"}}, {{"at": "{1}s", "crash": "y"}})",
      process, other);
  return fmt::format(
      R"({{"seed": {}, "length": "30s", "nodes": {{"n": {{"names": "a..c", "stack": [{}]}}{}}},
      "timeline": [{{"name": "{}", "at": "{}s", {}, "for": "12s"}}{}], "expect": [{{{}}}]}})",
      seed, question.stack, process.empty() ? "" : R"(, "vm": {"names": "x, y", "stack": ["beam"]})", step,
      begin, fault, process.empty() ? "" : strangers, question.expectation);
}

/// All facts of an answer that contain no step's name.
std::string facts_of(const causes::Analysis& analysis) {
  std::string facts;
  for (const FaultId fault : analysis.faults) facts += fmt::format("fault {}; ", fault.index());
  for (const auto& group : analysis.groups)
    facts += fmt::format("{} {} {}; ", group.end, group.amount, group.resource);
  for (const auto& step : analysis.steps)
    facts += fmt::format("{} {} {}; ", step.kind, step.node, ns(step.time));
  for (const auto& gap : analysis.gaps) facts += gap.kind + "; ";
  return facts;
}

TEST_CASE("other names, and an unconnected group with its own faults, change no cause") {
  int explained = 0;
  for (std::uint64_t seed = 1; seed <= 42; ++seed) {
    INFO("seed " << seed);
    const test::Analysed plain(scenario(seed, "outage", ""));
    if (!plain.has_failed()) continue;
    explained += plain.analysis.faults.empty() ? 0 : 1;
    for (const char* const process : {"worker", kNames[seed % 2]}) {
      const test::Analysed crowded(scenario(seed, kNames[seed % std::size(kNames)], process));
      CHECK(facts_of(crowded.analysis) == facts_of(plain.analysis));
    }
  }
  CHECK(explained >= 20);
}

}  // namespace
}  // namespace renaming_test
