// Reasons are true, in drawn scenarios over the shipped protocols: without a fault that the reason of a mark
// names, the same does not happen at that time; without any other fault, it still does.

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "sim/base/random.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"
#include "tests/causes/counterfactuals.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace drawn_blame_test {
namespace {

using namespace netsplit;
using test::Counterfactuals;
using Score = test::BlameScore;

/// Five nodes, a to e, of one of these stacks; behind some of them stand clients.
constexpr const char* kNodes[] = {
    R"("n": {"names": "a..e", "stack": ["heartbeat"]})",
    R"("n": {"names": "a..e", "stack": ["phi-accrual"]})",
    R"("n": {"names": "a..e", "stack": ["swim"]})",
    R"("n": {"names": "a..e", "stack": ["nfd-s"]})",
    R"("n": {"names": "a..e", "stack": ["net-ticks"]})",
    R"("n": {"names": "a..e", "stack": ["heartbeat", "primary-backup"]}, "app": {"stack": ["register-client"]})",
    R"("n": {"names": "a..e", "stack": ["phi-accrual", "membership", "singleton"]})",
    R"("n": {"names": "a..e", "stack": ["phi-accrual", "membership", {"split-brain": {"strategy": "keep-majority"}}, "singleton"]})",
    R"("n": {"names": "a..e", "stack": [{"primary-replica": {"replication": "sync", "silence": "6s", "retry": "5s"}}]},
       "watch": {"stack": ["orchestrator"]}, "app": {"stack": ["register-client"]})",
    R"("n": {"names": "a..e", "stack": ["server"]},
       "lb": {"stack": [{"load-balancer": {"targets": "n", "timeout": "1s", "health": {"checks": {"interval": "2s", "timeout": "1s", "fall": 2, "rise": 2}}}}]},
       "users": {"stack": [{"load": {"targets": "lb", "rate": "20/s", "patience": "2s"}}]})",
};

constexpr std::size_t kSwim = 2;

std::string node_in(Stream& random) { return std::string(1, static_cast<char>('a' + random.below(5))); }

/// One fault, as a step with `for` or as two steps, as Jepsen writes them.
std::string fault(Stream& random, std::size_t number) {
  const std::string name =
      fmt::format(R"("name": "f{}", "at": "{}ms")", number, 20'000 + 500 * random.below(80));
  const std::string lasts = fmt::format(R"("for": "{}s")", 3 + random.below(25));
  switch (random.below(5)) {
    case 0: return fmt::format(R"({{{}, "crash": "{}", {}}})", name, node_in(random), lasts);
    case 1: return fmt::format(R"({{{}, "pause": "{}", {}}})", name, node_in(random), lasts);
    case 2: return fmt::format(R"({{{}, "split": "a..b | c..e", {}}})", name, lasts);
    case 3: {
      const std::string one = node_in(random), other = one == "a" ? "b" : "a";
      return fmt::format(R"({{{}, "cut": "{} - {}", {}}})", name, one, other, lasts);
    }
    default: {
      const std::string one = node_in(random), other = one == "a" ? "b" : "a";
      return fmt::format(R"({{{}, "degrade": "{} -> {}", "loss": "100%", {}}})", name, one, other, lasts);
    }
  }
}

Stream random_of(std::uint64_t number) { return Stream(combine(hash_name("drawn blame"), number)); }
std::size_t stack_of(std::uint64_t number) { return random_of(number).below(std::size(kNodes)); }

enum class Members : std::uint8_t { tcp, datagrams };

std::string drawn_scenario(std::uint64_t number, Members members = Members::tcp) {
  Stream random = random_of(number);
  std::string nodes = kNodes[random.below(std::size(kNodes))];
  constexpr std::string_view kLayer = R"("membership")";
  if (const std::size_t at = nodes.find(kLayer); at != std::string::npos && members == Members::datagrams)
    nodes.replace(at, kLayer.size(), R"({"membership": {"transport": "datagrams"}})");
  std::string faults;
  const std::size_t count = 1 + random.below(3);
  for (std::size_t i = 0; i < count; ++i) faults += (i == 0 ? "" : ", ") + fault(random, i + 1);
  return fmt::format(R"({{"name": "drawn", "seed": {}, "length": "80s", "nodes": {{{}}}, "timeline": [{}]}})",
                     number, nodes, faults);
}

void judge(std::uint64_t number, Members members, Score& score) {
  const Counterfactuals runs(test::simulation_from(drawn_scenario(number, members)));
  SimTime first = kForever;
  for (const Receipt& receipt : runs.simulation().receipts())
    if (receipt.begun != 0) first = std::min(first, receipt.first_begin);
  for (const ToldMark& mark : runs.story().marks())
    if (mark.time >= first) runs.judge(mark, std::to_string(number), score);
}

/// Judges the scenarios whose stack, a position in kNodes, is accepted.
template <class Accepts>
Score judge(std::uint64_t first, std::uint64_t count, Accepts accepts, Members members = Members::tcp) {
  Score score;
  for (std::uint64_t i = first; i < first + count; ++i)
    if (accepts(stack_of(i))) judge(i, members, score);
  return score;
}

void print(const std::string& title, const Score& score) {
  fmt::print("{}: {} right, {} wrong, {} with several sufficient faults: {:.2f} %\n", title, score.right,
             score.wrong.size(), score.several, 100 * score.share());
}

TEST_CASE("reasons name the faults that made the difference, in a few drawn scenarios") {
  const Score score = judge(1, 25, [](std::size_t) { return true; });
  for (const std::string& wrong : score.wrong) UNSCOPED_INFO(wrong);
  CHECK(score.right > 100);
  CHECK(score.share() >= 0.95);
}

/// Checks that the marks of that kind have right reasons in a drawn scenario. Requires such a mark.
void check_reasons(std::uint64_t number, std::string_view name) {
  const Counterfactuals runs(test::simulation_from(drawn_scenario(number)));
  const Blueprint& blueprint = runs.simulation().blueprint();
  Score score;
  for (const ToldMark& mark : runs.story().marks())
    if (blueprint.protocols[mark.layer.index()]->marks[mark.index].name == name)
      runs.judge(mark, std::to_string(number), score);
  CAPTURE(score.wrong);
  CHECK(score.wrong.empty());
  CHECK(score.right > 0);
}

TEST_CASE("a primary that lacks replicas names the fault of each absent one") {
  // A cut has taken one replica, and a split takes the others.
  check_reasons(1023, "lacks-replicas");
}

TEST_CASE("a member that joins again names its crash") {
  // Its first request only downs its former instance.
  check_reasons(1934, "joined");
}

TEST_CASE("a singleton that starts after the removal margin names the fault behind the removal") {
  // Its node has learnt from gossip that the former oldest member was downed.
  check_reasons(1918, "starts");
}

/// Prints the share and each wrong reason: `netsplit_tests "[.blame-search]"`. NETSPLIT_BLAME_RUNS sets how
/// many scenarios; with NETSPLIT_BLAME_SHOW=N it prints scenario N instead.
TEST_CASE("reasons name the faults that made the difference, in many drawn scenarios", "[.blame-search]") {
  if (const char* const shown = std::getenv("NETSPLIT_BLAME_SHOW"))
    return fmt::print("{}\n", drawn_scenario(std::strtoull(shown, nullptr, 10)));
  const char* const runs = std::getenv("NETSPLIT_BLAME_RUNS");
  const std::uint64_t count = runs == nullptr ? 1000 : std::strtoull(runs, nullptr, 10);
  // In swim, any fault can change which member a node pings later. No reason names that.
  const Score swim = judge(1000, count, [](std::size_t stack) { return stack == kSwim; });
  const auto is_other = [](std::size_t stack) { return stack != kSwim; };
  const Score others = judge(1000, count, is_other, Members::datagrams);
  // With back-off, one fault more often postpones the decision about another. No reason names that either.
  const Score over_tcp = judge(1000, count, is_other, Members::tcp);
  for (const std::string& wrong : over_tcp.wrong) fmt::print("TCP: {}\n", wrong);
  Score all{swim.right + others.right, swim.several + others.several, others.wrong};
  all.wrong.insert(all.wrong.end(), swim.wrong.begin(), swim.wrong.end());
  for (const std::string& wrong : all.wrong) fmt::print("{}\n", wrong);
  print("swim", swim);
  print("other stacks", others);
  print("all", all);
  print("other stacks, with members over TCP", over_tcp);
  CHECK(over_tcp.share() >= 0.978);
  CHECK(others.share() >= 0.98);
  CHECK(all.share() >= 0.97);
}

}  // namespace
}  // namespace drawn_blame_test
