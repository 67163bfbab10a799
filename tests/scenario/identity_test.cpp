// A scenario stays the same one when its texts are edited, and reports and plans of earlier versions know it.

#include "sim/scenario/identity.hpp"

#include <fstream>
#include <set>
#include <sstream>
#include <string>

#include "sim/base/fingerprint.hpp"
#include "sim/batch/plan.hpp"
#include "sim/run/library.hpp"
#include "sim/run/version.hpp"
#include "tests/batch/batches.hpp"
#include "tests/scenario/world.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace identity_test {
namespace {

using namespace netsplit;
using namespace netsplit::tests;

constexpr const char* kPlain = R"("about": "A cut.", "sources": ["a page"],
  "nodes": {"member": {"names": "a..c", "stack": ["pulse"]}},
  "timeline": [{"name": "cut", "at": "10s", "title": "a cut", "split": "a | b..c", "for": "5s"}],
  "expect": [{"name": "beat", "says": "it beats", "never": "a.up", "hint": "look at a", "fails": "a is up"}])";

std::string edited(std::string text, const std::string& was, const std::string& is) {
  const auto at = text.find(was);
  REQUIRE(at != std::string::npos);
  return text.replace(at, was.size(), is);
}

TEST_CASE("texts for people are no part of a scenario's identity, and what it expects is") {
  const std::uint64_t hash = good(kPlain).hash;
  for (const char* const text : {"A cut.", "a page", "a cut", "it beats", "look at a", "a is up"}) {
    INFO(text);
    CHECK(good(edited(kPlain, text, "something else")).hash == hash);
  }
  CHECK(good(edited(kPlain, R"(, "fails": "a is up")", "")).hash != hash);
  CHECK(good(edited(kPlain, "\"a.up\"", "\"b.up\"")).hash != hash);
  CHECK(good(edited(kPlain, "10s", "11s")).hash != hash);
}

TEST_CASE("shipped scenarios are known by the hashes that reports of commit 527c6886 have") {
  // What they do has changed since.
  const std::set<std::string> others = {
      "scenarios/arena/one-signal/crash.json",    "scenarios/arena/one-signal/cut.json",
      "scenarios/arena/one-signal/pause.json",    "scenarios/netsplits/bridge.json",
      "scenarios/protocols/register.json",        "scenarios/sharding/one-journal.json",
      "scenarios/sharding/specs/remembered.json", "scenarios/crdt/shopping-list.json",
      "scenarios/field/missed-beats.json",        "scenarios/field/one-back-one-gone.json"};
  std::ifstream table(source_dir() + "/tests/compat/527c6886/scenarios.tsv");
  const Registry registry = make_registry();
  std::string line;
  std::size_t known = 0;
  while (std::getline(table, line)) {
    std::istringstream cells(line);
    std::string file, variant, seed, fingerprint, events, hash;
    if (line.starts_with('#')) continue;
    for (std::string* cell : {&file, &variant, &seed, &fingerprint, &events, &hash})
      std::getline(cells, *cell, '\t');
    if (others.contains(file)) continue;
    const ScenarioFile scenario(source_dir() + "/" + file);
    const Overrides overrides{{}, {}, variant};
    Problems problems;
    const auto blueprint = scenario.blueprint(registry, overrides, {}, problems);
    REQUIRE(blueprint);
    INFO(file << " " << variant << ": run tests/dev/former_texts.py after you edit texts");
    CHECK(scenario.has_hash(*read_fingerprint(hash), overrides, blueprint->scenario));
    CHECK_FALSE(scenario.has_hash(blueprint->scenario.hash + 1, overrides, blueprint->scenario));
    ++known;
  }
  CHECK(known > 300);
}

TEST_CASE("a plan's results are also those of a plan whose scenarios have other texts") {
  const std::string file = R"({"about": "A cut.", "length": "1s", "nodes": {"a": {"stack": ["heartbeat"]}}})";
  const batch::Plan plan = plan_over({{"x.json", file}});
  const batch::Plan other_text = plan_over({{"x.json", edited(file, "A cut.", "Nothing.")}});
  const batch::Plan other_run = plan_over({{"x.json", edited(file, "1s", "2s")}});
  const std::uint64_t stored = batch::hash_with_topologies(plan);
  CHECK(stored != batch::hash_with_topologies(other_text));
  CHECK(batch::have_same_runs(plan, stored, other_text));
  CHECK_FALSE(batch::have_same_runs(plan, stored, other_run));
  // A topology beside it has changed since.
  CHECK_FALSE(batch::have_same_runs(plan, stored + 1, other_text));

  const std::uint64_t written = batch::hash_of(plan.scenarios[0]);
  CHECK(batch::is_hash_of(written, other_text.scenarios[0]));
  CHECK_FALSE(batch::is_hash_of(written, other_run.scenarios[0]));
}

}  // namespace
}  // namespace identity_test
