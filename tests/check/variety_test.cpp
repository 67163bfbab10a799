// Claims that count the different values of a field: whether replicas have converged.

#include "sim/check/variety.hpp"

#include <set>
#include <string>

#include "sim/base/random.hpp"
#include "sim/check/parser.hpp"
#include "tests/check/fake_world.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::tests {
namespace {

using Mode = ExpectationSpec::Mode;

Court counting(const std::string& claim, Mode mode = Mode::eventually) {
  return Court(Court::one({.mode = mode, .claim = claim}));
}

std::string wrong_with(const std::string& claim) {
  const auto read = parse_claim(claim, *make_vocabulary());
  return read ? "" : read.error().message.en + " | " + read.error().hint.en;
}

}  // namespace

TEST_CASE("replicas agree from the moment at which they show one value") {
  Court c = counting("distinct(term of member) == 1");
  // All of them show 0 before the first event.
  CHECK(c.finish().verdict == Verdict::held);
  Court changing(
      Court::one({.mode = Mode::eventually, .claim = "distinct(term of member) == 1", .from = "1s"}));
  changing.set(1, kA, kTerm, Value::count(5));
  for (const NodeId node : {kB, kC, kD}) changing.set(2 + node.value, node, kTerm, Value::count(5));
  CHECK(changing.judge.measured().distinct(0) == 2);
  // The last one that differed is down: it shows nothing.
  changing.up(9, kE, false);
  const Judgement judgement = changing.finish();
  CHECK(judgement.verdict == Verdict::held);
  CHECK(judgement.decided == at(9));
}

TEST_CASE("the count of different values is that of looking at all nodes, after every event") {
  for (const FieldRef field : {kTerm, kRole, kMembers}) {
    const std::string name = field == kTerm ? "term" : field == kRole ? "role" : "members";
    Court c = counting("distinct(" + name + " of a, c..e) > 9");
    Stream random = stream_for(field.index, "variety", NodeId{0});
    const auto value = [&]() -> Value {
      const std::uint64_t drawn = random.below(3);
      if (field == kTerm) return Value::count(static_cast<std::int64_t>(drawn));
      if (field == kRole) return Value::text(std::string(drawn, 'x'));
      return Value::set(NodeSet(drawn, kB));
    };
    bool up[5] = {true, true, true, true, true};
    for (std::int64_t t = 1; t < 90; ++t) {
      const auto node = static_cast<std::uint32_t>(random.below(5));
      if (random.below(4) == 0) c.up(t, NodeId{node}, up[node] = !up[node]);
      else c.set(t, NodeId{node}, field, value());
      std::set<std::pair<std::string, std::size_t>> seen;
      for (const std::uint32_t n : {0U, 2U, 3U, 4U}) {
        if (!up[n]) continue;
        const Value now = c.world.read(NodeId{n}, field);
        seen.emplace(now.word + std::to_string(now.number), now.nodes.size());
      }
      REQUIRE(c.judge.measured().distinct(0) == static_cast<std::int64_t>(seen.size()));
    }
  }
}

TEST_CASE("what is no field of the nodes cannot be counted") {
  CHECK(wrong_with("distinct(term of member) == 1").empty());
  CHECK(wrong_with("distinct(term member) == 1") ==
        "expected \"of\" and nodes after the field, found \"member\" | write \"distinct(term of NODES)\"");
  CHECK(
      wrong_with("distinct(two-primaries of member) == 1") ==
      "not every one of these nodes has the field \"two-primaries\" | `netsplit describe conditions` explains how to "
      "write conditions");
  CHECK_FALSE(wrong_with("distinct(trem of member) == 1").empty());
  CHECK_FALSE(wrong_with("distinct(term of member) == yes").empty());
}

}  // namespace netsplit::tests
