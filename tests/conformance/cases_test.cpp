// The reference implementation's own cases, and that a case which is not met is said to have failed.

#include <fmt/format.h>

#include <string>

#include "sim/conformance/cases.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::clusters;

namespace {

const std::string kData = netsplit::tests::source_dir() + "/docs/examples/conformance/";

std::vector<CaseResult> run_file(const std::string& name) {
  Problems problems;
  const auto json = read_json_file(kData + name, problems);
  REQUIRE(json);
  auto results = run_cases(*json, name, problems, [] { return true; });
  CHECK_FALSE(problems.has_errors());
  return results;
}

std::vector<CaseResult> run_text(const std::string& text, Problems& problems) {
  const auto json = read_json(text, "cases.json", problems);
  REQUIRE(json);
  return run_cases(*json, "cases.json", problems, [] { return true; });
}

CaseResult run_one(const std::string& section, const std::string& text) {
  Problems problems;
  const auto results = run_text(fmt::format(R"({{"sections": {{"{}": [{}]}}}})", section, text), problems);
  CHECK_FALSE(problems.has_errors());
  REQUIRE(results.size() == 1);
  return results[0];
}

}  // namespace

TEST_CASE("a case of shard allocation tells what came out instead, and what is wrong in it", "[sharding]") {
  const auto detail = [](const std::string& text) { return run_one("shard_allocation_new", text).detail.en; };
  CHECK(
      detail(
          R"({"id": "x", "allocations": {"A": ["1"], "B": []}, "allocate": "2", "expect": {"region": "A"}})") ==
      "region: B instead of A");
  CHECK(detail(R"({"id": "x", "allocations": {"A": ["1", "2"], "B": []}, "expect": {"rebalance": []}})") ==
        "rebalance: [1] instead of []");
  CHECK(detail(R"({"id": "x", "allocations": {"A": ["1", "2"], "B": []},
                   "expect": {"rebalance": ["1"], "counts_after": {"A": 2, "B": 0}}})") ==
        "A: 1 instead of 2");
  CHECK(
      detail(
          R"({"id": "x", "allocations": {"A": []}, "versions": {"A": "1.0-M1"}, "expect": {"rebalance": []}})") ==
      "netsplit does not know \"1.0-M1\" in such a case");
  CHECK(detail(R"({"id": "x", "allocations": {"A": 3}, "expect": {}})") ==
        "line 1: expected a list, found a number");
  CHECK(detail(R"({"id": "x", "threshold": 1, "allocations": {}, "expect": {}})") ==
        "netsplit does not know \"threshold\" in such a case");
}

TEST_CASE("our own cases of replicated types pass, and each type has one") {
  const auto results = run_file("crdt.json");
  CHECK(results.size() == 20);
  for (const CaseResult& result : results) {
    INFO(result.id << ": " << result.detail.en);
    CHECK(result.outcome == clusters::Outcome::passed);
  }
}

TEST_CASE("a case of a replicated type tells what came out instead, and what is wrong in it") {
  constexpr std::string_view kText =
      R"({{"id": "x", "type": "{}", "program": [{{"let": "a", "from": "empty", "do": [{}]}}, {{"check": "a", {}}}]}})";
  const auto detail = [&](std::string_view type, std::string_view change, std::string_view check) {
    return run_one("crdt", fmt::format(kText, type, change, check)).detail.en;
  };
  CHECK(detail("gcounter", R"(["inc", "n1", 2])", R"("value": 3)") == "value: [2] instead of [3]");
  CHECK(detail("gcounter", R"(["inc", "n1", 2])", R"("state": {"n2": 2})") ==
        "state: [n1=2] instead of [n2=2]");
  CHECK(detail("orset", R"(["add", "n1", "tea"])", R"("lacks": ["tea"])") == "tea: true instead of false");
  CHECK(detail("orset", R"(["add", "n1", "tea"])", R"("same_as": "empty")") ==
        "a same as empty: false instead of true");
  CHECK(detail("ormultimap", R"(["bind", "n1", "k", "A"])", R"("entries": {})") ==
        "entries: [k] instead of []");
  CHECK(detail("ormultimap", R"(["bind", "n1", "k", "A"])", R"("entries": {"k": ["B"]})") ==
        "k: [A] instead of [B]");

  CHECK(detail("orset", R"(["add", "n1"])", R"("is": [])") ==
        "line 1: this list is too short for what it says");
  CHECK(detail("orset", R"(["merge", "b"])", R"("is": [])") == "line 1: \"b\" is not known here");
  CHECK(detail("gcounter", R"(["inc", "n1", -1])", R"("value": 0)") == "line 1: a GCounter only grows");
  CHECK(detail("gset", R"(["add", "seventeen letters"])", R"("is": [])") ==
        "line 1: \"seventeen letters\" is too long here: at most 16 bytes");
  CHECK(detail("gset", R"(["shrink", "tea"])", R"("is": [])") ==
        "netsplit does not know \"shrink\" in such a case");
  CHECK(detail("tree", "", R"("is": [])") == "netsplit does not know \"tree\" in such a case");
}

TEST_CASE("an operation that a type refuses is the result of its case, and the others are judged") {
  Problems problems;
  const auto results = run_text(R"({"sections": {"crdt": [
    {"id": "before", "type": "gcounter", "program": [{"let": "a", "from": "empty", "do": [["inc", "n1", 2]]}, {"check": "a", "value": 2}]},
    {"id": "refused", "type": "ormap", "program": [
      {"let": "a", "from": "empty", "do": [["put", "n1", "k", {"orset": [["n1", "x"]]}]]},
      {"let": "b", "from": "a", "do": [["put", "n1", "k", {"orset": [["n1", "y"]]}]]},
      {"check": "a", "has-keys": ["k"]}]},
    {"id": "used", "type": "gcounter", "program": [
      {"let": "a", "from": "empty", "do": [["inc", "n1", -2]]},
      {"let": "b", "from": "a", "do": []},
      {"check": "a", "error": "IllegalArgumentException"},
      {"check": "b", "value": 0}]},
    {"id": "not refused", "type": "gcounter", "program": [{"let": "a", "from": "empty", "do": [], "error": true}]},
    {"id": "still wrong", "type": "gcounter", "program": [{"let": "a", "from": "empty", "do": [["inc"]], "error": true}]}],
  "heartbeat_history": [
    {"id": "nothing to average", "max_sample_size": 3, "intervals_ms": [], "mean": 0},
    {"id": "after", "max_sample_size": 3, "intervals_ms": [4, 6], "mean": 5}]}})",
                                problems);
  REQUIRE(results.size() == 7);
  CHECK(results[0].outcome == clusters::Outcome::passed);
  CHECK(results[1].outcome == clusters::Outcome::failed);
  CHECK(results[1].detail.en == "line 5: an ORSet is changed with update(); put() would lose its history");
  CHECK(results[1].detail.es == "línea 5: un ORSet se cambia con update(); put() perdería su historial");
  CHECK(results[2].detail.en == "line 8: a GCounter only grows");
  CHECK(results[3].detail.en == "error: false instead of true");
  CHECK(results[4].detail.en == "line 13: this list is too short for what it says");
  CHECK(results[5].outcome == clusters::Outcome::failed);
  CHECK(results[5].detail.en.find("the mean of no gaps") != std::string::npos);
  CHECK(results[6].outcome == clusters::Outcome::passed);
}

TEST_CASE("numbers and lists that no code can take fail their case, with the bounds") {
  CHECK(run_one("heartbeat_history", R"({"id": "x", "max_sample_size": 0, "intervals_ms": [1], "mean": 1})")
            .detail.en == "line 1: a whole number from 1 to 1000000 is wanted here");
  CHECK(run_one("ddata_write", R"({"id": "x", "remote_replicas": [], "level": "all", "replies": {},
                "expect": {"result": "success", "message": "write"}})")
            .detail.en == "line 1: this list is empty");
  Problems problems;
  const auto results = run_text(R"({"cases": [
    {"id": "nobody", "kind": "decision", "members": {"a": {}}, "own_side": []},
    {"id": "for ever", "kind": "timeline", "strategy": {"name": "keep-majority"}, "self": "a", "member_info": {"a": {}},
     "settings": {"stable_after_ms": 0, "down_all_when_unstable_ms": 0, "auto_tick_ms": 1}, "steps": [],
     "expect": [{"from": 0, "to": 900000000000, "down": []}]}]})",
                                problems);
  REQUIRE(results.size() == 2);
  CHECK(results[0].detail.en == "line 2: this list is empty");
  CHECK(results[1].detail.en == "line 4: more than 1000000 ticks until the end of the case");
}

TEST_CASE("replies of a write name replicas, the first that are asked, and all others") {
  const auto result = [](const std::string& level, const std::string& replies) {
    const CaseResult written =
        run_one("ddata_write", fmt::format(R"({{"id": "w", "remote_replicas": ["a", "b", "c", "d"],
                 "level": "{}", "replies": {}, "expect": {{"result": "success"}}}})",
                                           level, replies));
    CHECK(written.outcome != clusters::Outcome::skipped);
    return written.detail.en;
  };
  const std::string too_few = "result: timeout instead of success";
  CHECK(result("all", R"({"others": "ack"})") == "");
  CHECK(result("all", R"({"a": "ack", "others": "ack"})") == "");
  CHECK(result("all", R"({"others": "ack", "a": "none"})") == too_few);
  CHECK(result("majority", R"({"first two": "ack", "others": "nack"})") == "");
  CHECK(result("majority", R"({"first two": "nack", "others": "ack"})") == "");
  CHECK(result("majority", R"({"first two": "nack", "c": "ack", "others": "none"})") == too_few);
}

TEST_CASE("a value in a map has one type, and says what is wrong in it") {
  const auto detail = [](const std::string& value) {
    return run_one(
               "crdt",
               R"({"id": "x", "type": "ormap", "program": [{"let": "a", "from": "empty", "do": [["put", "n1", "k", )" +
                   value + R"(]]}, {"check": "a", "has-keys": ["k"]}]})")
        .detail.en;
  };
  CHECK(detail(R"({"gcounter": [["n1", -3]]})") == "line 1: a GCounter only grows");
  CHECK(detail("{}") == "line 1: an object with one type is wanted here: {\"gset\": [\"tea\"]}");
  CHECK(detail(R"({"lww_register": []})") == "line 1: this list is too short for what it says");
  CHECK(detail(R"({"tree": {}})") == "netsplit does not know \"tree\" in such a case");
  CHECK(detail(R"({"gset": 3})") == "line 1: expected a list, found a number");
}

TEST_CASE("a case that is not met has failed, and says what came out instead") {
  const CaseResult clock = run_one(
      "version_clocks",
      R"({"id": "x", "let": {"a": {"increments": ["1"]}, "b": {"increments": []}}, "checks": [["before", "a", "b", true]]})");
  CHECK(clock.outcome == clusters::Outcome::failed);
  CHECK(clock.detail.en == "a before b: false instead of true");
  const CaseResult ring = run_one(
      "heartbeat_ring",
      R"({"id": "r", "nodes": ["a", "b"], "unreachable": [], "monitored_by": 1, "expect": {"receivers": {"a": ["a"]}}})");
  CHECK(ring.detail.en == "a: [b] instead of [a]");
  const CaseResult phi = run_one(
      "phi",
      R"({"id": "p", "kind": "phi", "time_diff_ms": 0, "mean_ms": 0, "std_ms": 10, "cdf": 0.6, "tolerance": 0.01})");
  CHECK(phi.outcome == clusters::Outcome::failed);
}

TEST_CASE("a case that says more than is known is skipped, one that is not in the format has failed") {
  const CaseResult more = run_one(
      "heartbeat_ring", R"({"id": "r", "nodes": ["a"], "monitored_by": 1, "expect": {"colour": "red"}})");
  CHECK(more.outcome == clusters::Outcome::skipped);
  CHECK(more.detail.en == "netsplit does not know \"colour\" in such a case");
  const CaseResult wrong =
      run_one("heartbeat_ring", R"({"id": "r", "nodes": "a", "monitored_by": 1, "expect": {}})");
  CHECK(wrong.outcome == clusters::Outcome::failed);
  CHECK(wrong.detail.en == "line 1: expected a list, found a text");
  const CaseResult stranger = run_one(
      "membership",
      R"({"id": "m", "kind": "leader", "members": {"a": {}}, "self": "a", "unreachable_records": [["a", "z"]], "expect": {}})");
  CHECK(stranger.outcome == clusters::Outcome::failed);
  CHECK(run_one("sharding", R"({"id": "s"})").outcome == clusters::Outcome::skipped);
  CHECK(run_one("phi", "{}").detail.en == "line 1: \"id\" is missing");
}

TEST_CASE("a file without cases is a problem") {
  for (const std::string text :
       {"[]", "{}", R"({"cases": 3})", R"({"cases": [{}]})", R"({"sections": {"phi": {}}})"}) {
    Problems problems;
    CHECK(run_text(text, problems).empty());
    CHECK(problems.has_errors());
  }
}

TEST_CASE("counts of a resolver: up and leaving, unless a query says otherwise") {
  Problems problems;
  const auto results = run_text(R"({"cases": [
    {"id": "all", "kind": "member-sets", "unreachable": ["c"],
     "members": {"a": {"status": "up"}, "b": {"status": "leaving"}, "c": {"status": "up"}, "d": {"status": "joining"},
                 "e": {"status": "exiting"}},
     "queries": [{"set": "members", "expect": ["a", "b", "c"]}, {"set": "reachable", "expect": ["a", "b"]},
                 {"set": "unreachable", "expect": ["c"]}, {"set": "joining", "expect": ["d"]},
                 {"set": "members", "count_possibly_up": true, "drop_possibly_exiting": true, "expect": ["a", "c", "d"]}]},
    {"id": "wrong", "kind": "member-sets", "members": {"a": {"status": "up"}}, "unreachable": [],
     "queries": [{"set": "members", "expect": []}]},
    {"id": "later", "kind": "member-updates", "steps": [["add", "a", "joining"], ["add", "b", "up"], ["add", "a", "up"], ["remove", "b"]],
     "expect": {"statuses": {"a": "up"}}},
    {"id": "unheard", "kind": "member-updates", "story": []}]})",
                                problems);
  REQUIRE(results.size() == 4);
  CHECK(results[0].detail.en == "");
  CHECK(results[0].outcome == clusters::Outcome::passed);
  CHECK(results[1].outcome == clusters::Outcome::failed);
  CHECK(results[2].outcome == clusters::Outcome::passed);
  CHECK(results[3].outcome == clusters::Outcome::skipped);
}

TEST_CASE("a member that is removed or downed has seen nothing") {
  constexpr std::string_view kText =
      R"({{"id": "x", "kind": "{}", "members": {{"a": {{}}, "b": {{}}}}, "seen": ["a", "b"], "node": "b",
    "expect": {{"statuses": {}, "seen": ["a"]}}}})";
  CHECK(run_one("membership", fmt::format(kText, "mark-down", R"({"a": "up", "b": "down"})")).detail.en ==
        "");
  CHECK(run_one("membership", fmt::format(kText, "remove", R"({"a": "up"})")).detail.en == "");
  CHECK(run_one("membership", fmt::format(kText, "remove", R"({"b": "up"})")).outcome ==
        clusters::Outcome::failed);
  CHECK(
      run_one(
          "membership",
          R"({"id": "y", "kind": "youngest", "members": {"a": {"up_number": 3}, "b": {"up_number": 7}, "c": {}},
    "expect": {"youngest": "b"}})")
          .outcome == clusters::Outcome::passed);
}
