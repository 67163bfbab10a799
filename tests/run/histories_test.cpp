// Histories that protocols record: what operations carry, what a claim reads of them, and what is refused.

#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "sim/report/report.hpp"
#include "tests/run/pantry.hpp"

#include "tests/support/catch.hpp"

namespace netsplit::test {
namespace {

using namespace std::chrono_literals;

std::optional<Value> found_out(const Simulation& s, std::string_view metric) {
  return s.judge().measured().metric(s.judge().plan().vocabulary->metric(metric), s, s.now());
}

/// What the run fails with.
std::string broken_by(const std::string& claim, PantryCall what) {
  ScenarioBuilder builder = pantries(claim);
  visit(builder, 1s, 0, what, 1);
  Simulation s = builder.simulation();
  try {
    s.run();
  } catch (const CheckFailed& failure) {
    CHECK_FALSE(failure.says().es.empty());
    return failure.what();
  }
  return "";
}

}  // namespace

TEST_CASE("a claim reads what its kind of history finds out about sets") {
  const auto verdict = [](const std::string& claim, bool is_cut) {
    Simulation s = with_visits(pantries(claim), is_cut).simulation();
    s.run();
    CHECK(s.bodies().live() == 0);
    return s.judge().judgements().at(0).verdict;
  };
  CHECK(verdict("set.lost == 1 and set.unexpected == 1 and not set.elements-linearizable", true) ==
        Verdict::held);
  CHECK(verdict("set.lost == 0 and set.unexpected == 0 and set.elements-linearizable", false) ==
        Verdict::held);
  CHECK(verdict("set.read.ok == 1 and set.ok == 4", true) == Verdict::held);
}

TEST_CASE("a report names the first operation that speaks against the history") {
  const auto first = [](const std::string& claim) {
    Simulation s = with_visits(pantries(claim), true).simulation();
    s.run();
    return judged_expectations(s).at(0).first;
  };
  const UserText lost = first("set.lost == 0");
  CHECK(lost.en == "first failure at 1.5 s: p1 adds 2, and the last read misses it");
  CHECK(lost.es == "primer incumplimiento a los 1,5 s: p1 añade 2, y en la última lectura falta");
  CHECK(first("set.unexpected == 0").en ==
        "first failure at 4 s: p2 finds an element that was never added or was permanently removed");
  CHECK(first("set.elements-linearizable").en ==
        "first failure at 4 s: no order of the operations explains what p2 was told");
}

TEST_CASE("a copy of a simulation goes on with the history that it had") {
  ScenarioBuilder builder = with_visits(pantries("set.lost == 1"), true);
  visit(builder, 5s, 0, kLook);
  Simulation s = builder.simulation();
  s.run(~0ULL, SimTime{4500ms});
  Simulation copy = s;
  copy.run();
  // The last read is now that of the node that has it.
  CHECK(found_out(copy, "set.lost") == Value::count(0));
  CHECK(copy.judge().judgements().at(0).verdict == Verdict::failed);
  CHECK(found_out(s, "set.lost") == Value::count(1));
}

TEST_CASE("what a kind of history cannot judge is an error where a claim asks for its judgement") {
  const std::string claim = "set.lost == 0";
  CHECK(broken_by(claim, kStore).empty());
  CHECK(broken_by(claim, kThrowAway) ==
        "a history of kind set has no operation throw-away, only add, remove, contains, read");
  CHECK(broken_by(claim, kLookForNumber) ==
        "in a history of kind set, read ends with a list of numbers, not with a number");
  CHECK(broken_by(claim, kEndNothing) == "an operation ended without having begun, in a history of kind set");
  // Without such a claim it is recorded and counted, as in a history of any name.
  for (const PantryCall what : {kThrowAway, kLookForNumber, kEndNothing}) CHECK(broken_by("", what).empty());
  CHECK(broken_by("", kStoreWord) == "in a history of kind set, add begins with a number, not with a word");
}

TEST_CASE("nothing is said of a history that its kind cannot judge") {
  ScenarioBuilder builder = with_visits(pantries(""), true);
  visit(builder, 5s, 0, kThrowAway, 2);
  Simulation s = builder.simulation();
  s.run();
  CHECK_FALSE(found_out(s, "set.lost"));
  CHECK(found_out(s, "set.throw-away.ok") == Value::count(1));
}

}  // namespace netsplit::test
