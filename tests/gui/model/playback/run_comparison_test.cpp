// The outcomes of two runs, named as tables of batches name them.

#include "gui/model/playback/run_comparison.hpp"

#include <algorithm>

#include "tests/gui/model/hand_made.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::gui;

namespace {

gui::Outcome outcome_with(const Overrides& overrides) {
  Problems problems;
  return outcome_of(Draft(netsplit::tests::source_dir() + "/scenarios/arena/3-2.json", overrides, problems)
                        .blueprint(problems));
}

gui::Outcome outcome_of_seed(std::uint64_t seed) {
  Overrides overrides;
  overrides.seed = seed;
  return outcome_with(overrides);
}

gui::Outcome outcome_under(const std::string& strategy) {
  Overrides overrides;
  overrides.sets = {"strategy=" + strategy};
  return outcome_with(overrides);
}

bool has(const std::vector<Delta>& all, const std::string& name) {
  return std::any_of(all.begin(), all.end(), [&](const Delta& delta) { return delta.name == name; });
}

}  // namespace

TEST_CASE("measures in which two runs differ have names in both languages") {
  const gui::Outcome first = outcome_of_seed(1), second = outcome_of_seed(2);
  const auto english = deltas(first, second, Language::english);
  const auto spanish = deltas(first, second, Language::spanish);
  REQUIRE(english.size() == spanish.size());
  CHECK(has(english, "messages sent"));
  CHECK(has(spanish, "mensajes enviados"));
  CHECK(has(english, "decided after"));
  CHECK(has(spanish, "decidido tras"));
}

TEST_CASE("two strategies are judged as compare does: by harm and lost writes before what is expected") {
  const gui::Outcome majority = outcome_under("keep-majority");
  const Delta split = deltas(majority, outcome_under("auto-down"), Language::english).front();
  CHECK(split.is_verdict);
  CHECK(split.name == "there are never two clusters at once");
  CHECK(split.better == 1);
  // The scenario expects the majority to live on. The oldest keeps all writes, and is best for `compare`.
  const Delta lost = deltas(majority, outcome_under("keep-oldest"), Language::english).front();
  CHECK(lost.name == "confirmed writes lost");
  CHECK(lost.better == -1);
}

TEST_CASE("what judges two runs at a glance has something against each of them, if there is anything") {
  const auto verdict = [](const char* name, int better) {
    return Delta{name, "held", "failed", better, true};
  };
  const std::vector<Delta> all = {
      verdict("a", 1), verdict("b", 1), verdict("c", 1), {"size", "1", "2", 1}, verdict("d", -1)};
  const auto names = [](const std::vector<Delta>& some) {
    std::string names;
    for (const Delta& delta : some) names += delta.name;
    return names;
  };
  CHECK(names(judging(all, 4)) == "abcd");
  CHECK(names(judging(all, 3)) == "abd");
  // A measure is one of them only if it is the gravest.
  CHECK(names(judging({{"lost", "0", "3", 1}, {"size", "1", "2", 1}}, 3)) == "lost");
  CHECK(judging({}, 3).empty());
}

TEST_CASE(
    "an expectation that one of two runs did not reach speaks for neither, and comes after the figures") {
  const auto shipped = [](std::string_view cut) {
    Problems problems;
    Draft draft(netsplit::tests::source_dir() + "/scenarios/arena/3-2.json", {}, problems);
    if (!cut.empty())
      draft.edit([&](Json& tree) {
        Json step = Json::object();
        step.add("at", "29s").add("split", std::string(cut));
        add_step(tree, std::move(step));
      });
    return outcome_of(draft.blueprint(problems));
  };
  // The scenario's own cut, a second later, finds nothing left to cut.
  const auto found = deltas(shipped("a,b | c,d,e"), shipped(""), Language::english);
  const auto unreached = [](const Delta& delta) { return delta.first == "not tested"; };
  REQUIRE(std::any_of(found.begin(), found.end(), unreached));
  CHECK_FALSE(unreached(found.front()));
  for (const Delta& delta : found)
    if (unreached(delta)) CHECK(delta.better == 0);
}
