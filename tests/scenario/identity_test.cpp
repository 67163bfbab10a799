// A scenario stays the same one when its texts are edited, and reports and plans of earlier versions know it.

#include "sim/scenario/identity.hpp"

#include <string>

#include "sim/batch/plan.hpp"
#include "tests/batch/batches.hpp"
#include "tests/scenario/world.hpp"
#include "tests/support/catch.hpp"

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
