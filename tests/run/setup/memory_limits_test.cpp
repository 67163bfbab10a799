// Scenarios that are refused before they run: too many nodes for a table of pairs, parameters that never
// work.

#include <fmt/format.h>

#include <string>

#include "sim/node/registry.hpp"
#include "sim/run/library.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;

namespace {

/// Tells why so many nodes cannot run the protocol; empty if they can.
std::string refusal(std::uint32_t nodes, const std::string& protocol) {
  Problems problems;
  const auto tree = read_json(fmt::format(R"({{"name": "x", "length": "1s", "nodes": {{"n": {{"count": {},
    "stack": [{}]}}}}}})",
                                          nodes, protocol),
                              "x.json", problems);
  REQUIRE(tree);
  const auto blueprint = blueprint_of(*tree, "x.json", make_registry(), {}, {}, problems);
  CHECK((blueprint == nullptr) == problems.has_errors());
  return problems.has_errors() ? problems.to_text(Language::english) : "";
}

}  // namespace

TEST_CASE(
    "a table of pairs that no machine has room for is refused before the run, with the number that fits") {
  const std::string said = refusal(10'000, R"("heartbeat")");
  INFO(said);
  CHECK(said.find("10 000 nodes would take 28 GB") != std::string::npos);
  CHECK(said.find("At most 7559 nodes") != std::string::npos);
  CHECK(refusal(7'559, R"("heartbeat")").empty());
}

TEST_CASE("who watches a few others may be many") {
  CHECK(refusal(100'000, R"({"heartbeat": {"monitor": {"ring": {"k": 2}}}})").empty());
  CHECK(refusal(10'000, R"("swim")").empty());
  CHECK(refusal(100'000, R"("swim")").find("swim") != std::string::npos);
}

TEST_CASE("parameters with which nothing can ever work are errors that name the remedy") {
  const auto says = [](const std::string& protocol, std::uint32_t nodes, const std::string& remedy) {
    const std::string said = refusal(nodes, protocol);
    INFO(said);
    CHECK(said.find(remedy) != std::string::npos);
  };
  says(R"({"quorum-store": {"write-quorum": 4}})", 5, "Write at most 3");
  says(R"({"quorum-store": {"read-quorum": 4}})", 5, "Write at most 3");
  says(R"("phi-accrual", "membership", {"replicated-data": {"read-level": {"from": {"nodes": 4}}}})", 3,
       "Write at most 3");
  says(R"("tsae")", 1, "add a node");
  says(R"({"tsae": {"partner": "distance"}})", 3, "choose another partner");
  says(R"({"gossip": {"partner": "distance"}})", 3, "choose another partner");
  CHECK(refusal(3, R"("quorum-store")").empty());
}
