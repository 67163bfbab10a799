// A failed claim about a history is drawn: the operations that show why.

#include "sim/causes/violating_operation.hpp"

#include <string>

#include "sim/report/report.hpp"
#include "sim/report/report_json.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/problem.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace netsplit::test {
namespace {

/// a writes 1 and, when a cut has parted it from b, 2; b goes on reading its own copy.
Simulation parted(const std::string& claims) {
  return run_text(R"({"name": "parted", "length": "20s", "network": {"delay": "10ms"},
    "nodes": {"site": {"names": "a, b", "stack": [
      {"quorum-store": {"replicas": 0, "write-quorum": 1, "read-quorum": 1}}, {"register-client": {"rate": "0/s"}}]}},
    "timeline": [
      {"at": "1s", "do": "register-client.put", "on": "a", "key": 7, "value": 1},
      {"name": "cut", "at": "2s", "split": "a | b"},
      {"at": "3s", "do": "register-client.put", "on": "a", "key": 7, "value": 2},
      {"at": "4s", "do": "register-client.get", "on": "b", "key": 7}],
    "expect": [)" +
                  claims + "]}");
}

std::vector<std::string> lines(const std::string& claim, Language language) {
  return drawn(judged_expectations(parted(claim)).at(0).operations, language);
}

}  // namespace

TEST_CASE("a register that is not linearizable shows the smallest offending window") {
  const std::string claim = R"({"finally": "register.linearizable"})";
  CHECK(lines(claim, Language::english) ==
        std::vector<std::string>{"a writes 1  ━━━━━                       at 1.000 s",
                                 "a writes 2          ━━━━━               at 3.000 s",
                                 "b reads 1                   ━━━━━       at 4.000 s"});
  CHECK(lines(claim, Language::spanish).back() == "b lee 1                      ━━━━━       a los 4,000 s");
  const auto row = judged_expectations(parted(claim)).at(0);
  CHECK(row.first.en ==
        "first failure at 4 s: b reads 1 under key 7, which no order of the operations explains");
}

TEST_CASE(
    "a stale read shows what it read and what had replaced it; an expectation that held shows nothing") {
  const auto rows = judged_expectations(parted(
      R"({"finally": "reads.stale == 0"}, {"finally": "register.sequential"}, {"finally": "reads.stale == 1"})"));
  CHECK(rows.at(0).operations.size() == 3);
  CHECK(rows.at(0).first.en == "first failure at 4 s: b reads 1 under key 7, which had been replaced");
  CHECK(rows.at(1).operations.empty());
  CHECK(rows.at(2).operations.empty());
}

TEST_CASE("the JSON report has the operations that are drawn") {
  RunReport report;
  report.expected = judged_expectations(parted(R"({"finally": "reads.stale == 0"})"));
  Problems problems;
  const auto json = read_json(to_json(report), "report", problems);
  REQUIRE(json);
  const auto text = [&](const std::string& place) {
    return to_json_text(*json->at("/expectations/0/operations/" + place));
  };
  CHECK(text("0/operation") == "\"put\"");
  CHECK(text("2/client") == "\"b\"");
  CHECK(text("2/key") == "7");
  CHECK(text("2/value") == "1");
  CHECK(text("2/begin") == "4000000000");
}

TEST_CASE("a claim reads how many versions behind reads were, when the run is over") {
  const Simulation s = parted(R"({"finally": "max(reads.versions-behind) == 1"})");
  CHECK(s.judge().judgements().at(0).verdict == Verdict::held);
}

TEST_CASE("a bar of a write without an answer ends in a question mark") {
  const ClientOperation write{
      .client = "a", .says = {"a writes 1", ""}, .span = {"from 1 s, no answer", ""}, .began_at = 1};
  const ClientOperation read{
      .client = "b", .says = {"b reads 1", ""}, .span = {"2 s to 3 s", ""}, .began_at = 2, .ended_at = 3};
  CHECK(drawn({write, read}, Language::english) ==
        std::vector<std::string>{"a writes 1  ━━━━━━━━━━━━━?  from 1 s, no answer",
                                 "b reads 1       ━━━━━       2 s to 3 s"});
  CHECK(drawn(std::vector<ClientOperation>(14, read), Language::english).back() == "and 2 more operations");
}

}  // namespace netsplit::test
