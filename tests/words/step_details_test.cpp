// The texts of a step name each of its keys.

#include <fmt/format.h>

#include <set>
#include <string>

#include "sim/scenario/verbs.hpp"
#include "sim/words/fault_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace step_details_test {

using namespace netsplit;

/// A step, one of its keys, and two values that must read differently.
struct KeyCase {
  const char* step;
  const char* key;
  const char* one;
  const char* other;
};

constexpr const char *kDegrade = R"("degrade": "all", "mtu": "900B")",
                     *kLossy = R"("degrade": "all", "loss": "10%")",
                     *kSet = R"("set": "heartbeat.timeout", "on": "all", "to": "5s")",
                     *kReplay = R"("intrude": "replay", "by": "c", "on": "all")";
constexpr KeyCase kKeyCases[] = {
    {R"("split": "a | b")", "in-flight", R"("drop")", R"("hold")"},
    {R"("split": "a | b")", "how", R"("drop")", R"("reject")"},
    {R"("cut": "a -> b")", "in-flight", R"("hold")", R"("deliver")"},
    {R"("cut": "a -> b")", "how", R"("drop")", R"("reject")"},
    {R"("crash": "a")", "disk", R"("kept")", R"("lost")"},
    {R"("crash": "a")", "how", R"("host")", R"("process")"},
    {R"("crash": "a", "disk": "lost")", "how", R"("host")", R"("process")"},
    {R"("crash": "a", "for": "1s")", "identity", R"("kept")", R"("new")"},
    {R"("restart": "d")", "disk", R"("kept")", R"("lost")"},
    {R"("restart": "d")", "identity", R"("kept")", R"("new")"},
    {R"("slow": "a")", "factor", "2", "3"},
    {R"("leave": "a")", "grace", R"("30s")", R"("5s")"},
    {R"("leave": "a")", "disk", R"("kept")", R"("lost")"},
    {R"("leave": "a", "for": "1s")", "identity", R"("kept")", R"("new")"},
    {R"("move": "a")", "away", R"("1s")", R"("2s")"},
    {R"("resize": "a")", "to", R"("small")", R"("big")"},
    {R"("resize": "a", "to": "big")", "away", R"("1s")", R"("2s")"},
    {R"("churn": "a", "down": "1s")", "up", R"("1s")", R"("2s")"},
    {R"("churn": "a", "up": "1s")", "down", R"("1s")", R"("2s")"},
    {R"("churn": "a", "up": "1s", "down": "1s")", "disk", R"("kept")", R"("lost")"},
    {R"("skew": "a")", "drift", R"("1ppm")", R"("2ppm")"},
    {R"("skew": "a")", "step", R"("1s")", R"("2s")"},
    {kDegrade, "delay", R"("1s")", R"("2s")"},
    {kDegrade, "extra-delay", R"("1s")", R"("2s")"},
    {kDegrade, "loss", R"("1%")", R"("2%")"},
    {kLossy, "duplicate", R"("1%")", R"("2%")"},
    {kLossy, "bandwidth", R"("1Mbit/s")", R"("2Mbit/s")"},
    {R"("degrade": "all", "bandwidth": "1Mbit/s")", "buffer", R"("10kB")", R"("20kB")"},
    {R"("degrade": "all", "bandwidth": "1Mbit/s")", "buffer-packets", "10", "20"},
    {kLossy, "bursts", R"({"to-bad": "1%", "to-good": "10%"})", R"({"to-bad": "5%", "to-good": "10%"})"},
    {kLossy, "jitter", R"("1s")", R"("2s")"},
    {kLossy, "reorder", R"({"chance": "50%", "by": "1s"})", R"({"chance": "50%", "by": "3s"})"},
    {kLossy, "corrupt", R"("1%")", R"("2%")"},
    {kLossy, "mtu", R"("500B")", R"("600B")"},
    {R"("weather": "data-centre")", "on", R"("a - b")", R"("a - c")"},
    {R"("weather": "data-centre", "on": "all")", "speed", "1", "2"},
    {R"("set": "heartbeat.timeout", "to": "5s")", "on", R"("a")", R"("b")"},
    {R"("set": "heartbeat.timeout", "on": "a")", "to", R"("5s")", R"("6s")"},
    {R"("set": "node.format", "on": "a")", "to", "1", "2"},
    {kSet, "one-by-one", R"("1s")", R"("2s")"},
    {R"("set": "heartbeat.timeout", "on": "all", "to": "5s", "one-by-one": "1s")", "stop-after", "1", "2"},
    {R"("do": "register-client.get", "key": 1)", "on", R"("a")", R"("b")"},
    {R"("intrude": "replay", "on": "all")", "by", R"("a")", R"("b")"},
    {R"("intrude": "replay", "by": "c")", "on", R"("a - b")", R"("a -> b")"},
    {kReplay, "chance", R"("10%")", R"("20%")"},
    {kReplay, "lag", R"("1s")", R"("2s")"},
    {kReplay, "message", R"("put")", R"("get")"},
    {R"("intrude": "alter", "by": "c", "on": "all", "message": "put")", "field", R"("key")", R"("value")"},
    {R"("intrude": "alter", "by": "c", "on": "all", "message": "put", "field": "key")", "to", "1", "2"},
};

Simulation with_step(const KeyCase& key, const char* value) {
  return test::simulation_from(fmt::format(
      R"({{"length": "10s", "cost": {{"sizes": {{"small": {{"cores": 1, "hour": "1USD"}}, "big": {{"cores": 2, "hour": "2USD"}}}}}},
          "nodes": {{"n": {{"names": "a, b, c, d", "stack": ["heartbeat", "primary-backup", "register-client"]}}}},
          "timeline": [{{"at": "2s", {}, "{}": {}}}, {{"at": "1s", "crash": "d"}}]}})",
      key.step, key.key, value));
}

TEST_CASE("the scope and the sentence of a step change with each of its keys") {
  std::set<std::string> tried;
  const FaultId step{0};
  for (const KeyCase& key : kKeyCases) {
    INFO(key.step << ", " << key.key);
    const Simulation one = with_step(key, key.one), other = with_step(key, key.other);
    for (const Language language : {Language::english, Language::spanish}) {
      CHECK(fault_scope(step, one.blueprint()).in(language) !=
            fault_scope(step, other.blueprint()).in(language));
      CHECK(fault_begins(step, one.blueprint(), 0).in(language) !=
            fault_begins(step, other.blueprint(), 0).in(language));
    }
    tried.insert(fmt::format("{} {}", word_of(one.blueprint().step(step).verb), key.key));
  }
  for (const VerbInfo& verb : verb_infos())
    for (const KeyInfo& key : verb.details) {
      INFO("add a row to kKeyCases for the key " << key.word << " of " << verb.word);
      CHECK(tried.contains(fmt::format("{} {}", verb.word, key.word)));
    }
}

TEST_CASE("a degrade that holds messages back is not named by its loss alone") {
  const Simulation run =
      with_step({kLossy, "reorder", "", ""}, R"({"chance": "50%", "by": {"uniform": ["2s", "4s"]}})");
  CHECK(fault_scope(FaultId{0}, run.blueprint()).en.ends_with(": loss 10 %, 50 % held back by 3 s"));
}

}  // namespace step_details_test
