// Whole answers, against the page "Split Brain Resolver" of Pekko's manual.

#include "sim/scenario/json.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

namespace manual_test {

using namespace netsplit;
using namespace netsplit::tests;

Json answer(std::vector<std::string> words) {
  words.insert(words.begin(), {"review", "--json", "-q", "--seeds", "1..1"});
  const Ended ended = call(words);
  INFO(ended.err);
  REQUIRE(ended.code <= 1);
  return json_or_text(ended.out);
}

Json row_of(Json& all, const char* label) {
  for (Json& row : all["rows"].items())
    if (row["label"] == label) return row;
  FAIL("no row " << label);
  return {};
}

TEST_CASE("three zones get the defaults, and each other strategy fails as the manual says", "[slow]") {
  Json all = answer({"--nodes", "6", "--zones", "3"});
  CHECK(all["recommended"] == "keep-majority");
  // The manual expects a failover of about 45 s.
  CHECK(all["failover-seconds"].number() > 44);
  CHECK(all["failover-seconds"].number() < 52);
  CHECK(row_of(all, "keep-oldest")["single-point-of-failure"] == "zone-crash");
  CHECK(row_of(all, "static-quorum 4")["single-point-of-failure"] == "rollout-crash");
  CHECK(row_of(all, "down-all")["single-point-of-failure"] == "crash");
  CHECK(row_of(all, "keep-majority")["faults"]["majority-crash"]["worst"] == "all-stop");
  Json lease = row_of(all, "lease-majority")["faults"];
  CHECK(lease["majority-crash"]["worst"] == "some-left");
  CHECK(lease["crash-without-lease"]["worst"] == "all-stop");
  // A removed member finds its quarantine notice, and does not take the released lease.
  CHECK(lease["freeze"]["worst"] == "two-singletons");
}

TEST_CASE("two sites need a lease at a third one", "[slow]") {
  CHECK(answer({"--nodes", "4", "--zones", "2", "--lease"})["recommended"] == "lease-majority");
  Json inside = answer({"--nodes", "4", "--zones", "east,west", "--lease-zone", "west"});
  CHECK(inside["recommended"].is_null());
  CHECK(has(inside["answer"].text(), "needs a third site"));
}

TEST_CASE("a long pause needs a longer stable-after", "[slow]") {
  // The member must survive the pause.
  CHECK(answer({"--nodes", "3", "--longest-pause", "80s"})["recommended"] == "keep-majority 80s");
}

}  // namespace manual_test
