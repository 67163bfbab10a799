// What a comparison recommends, from runs that a test makes up.

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <string>
#include <vector>

#include "sim/batch/answer.hpp"
#include "sim/batch/conditions.hpp"
#include "sim/batch/overview.hpp"
#include "tests/batch/batches.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace {

std::string cluster(const std::string& name, const std::string& expect = "") {
  return R"({"name": ")" + name + R"(", "length": "1s", "nodes": {
    "member": {"names": "a..c", "stack": ["phi-accrual", {"membership": {"seed-nodes": "a"}}, "split-brain",
                                          "register"]},
    "west": {"names": "w1", "stack": ["register-client"]}}, "expect": [)" +
         expect + "]}";
}

struct RunOf {
  std::size_t scenario = 0;
  std::string stable_after, strategy;
  std::uint64_t seed = 0;
};

constexpr std::uint64_t kSeeds = 8;

struct Settings {
  std::vector<std::string> durations = {"10s", "20s"}, strategies = {"keep-majority", "keep-oldest"};
};

/// Two durations and two strategies under eight seeds; `value` says what a run has of a measure.
class Compared {
 public:
  using Value = std::function<std::int64_t(const std::string& measure, const RunOf&)>;

  Compared(std::vector<std::string> scenarios, const Value& value, const Settings& settings = {})
      : prepared_(tests::prepared(plan(std::move(scenarios), settings))), store_("", prepared_) {
    std::vector<batch::Row> rows;
    rows.reserve(prepared_.rows());
    for (std::uint64_t id = 0; id < prepared_.rows(); ++id) {
      const batch::Configuration& c = prepared_.configuration_of(id);
      batch::Row& row = rows.emplace_back();
      row.id = id;
      row.fingerprint = id;
      for (const char* name : {"two-clusters.seconds", "two-clusters", "blocked.seconds", "nobody-serves",
                               "members.killed", "writes.acknowledged-lost"})
        if (const auto of = value(name, {c.scenario, c.values[0], c.values[1], id % kSeeds}); of != 0)
          row.values.emplace_back(prepared_.measure_by_name.at(name), of);
    }
    store_.write(rows);
  }

  std::vector<batch::Table> tables(const char* columns = "members.killed") const {
    Problems problems;
    std::vector<batch::Table> tables;
    tables.reserve(prepared_.scenarios.size());
    for (std::size_t s = 0; s < prepared_.scenarios.size(); ++s)
      tables.push_back(
          batch::make_table(prepared_, store_, s, batch::columns_of(columns, prepared_, problems)));
    return tables;
  }
  std::string answer(const char* columns = "members.killed") const {
    return batch::answer_of(tables(columns), prepared_, Language::english);
  }
  /// The notes, a line each.
  std::string notes(const char* columns = "members.killed") const {
    const auto all = batch::answer_notes(tables(columns), prepared_, Language::english, "netsplit");
    CHECK(all.size() <= batch::kMostAnswerNotes);
    std::string lines;
    for (const batch::AnswerNote& note : all) lines += note.line() + "\n";
    return lines;
  }
  batch::Grid overview() const {
    return batch::overview_of(batch::make_default_table(prepared_, store_, 0, Language::english), prepared_,
                              Language::english)
        .grid;
  }

 private:
  static batch::Plan plan(std::vector<std::string> scenarios, const Settings& settings) {
    batch::Plan plan;
    plan.scenarios.reserve(scenarios.size());
    for (std::string& text : scenarios)
      plan.scenarios.push_back({fmt::format("{}.json", plan.scenarios.size()), std::move(text)});
    plan.axes = {{"split-brain.stable-after", settings.durations},
                 {"split-brain.strategy", settings.strategies}};
    plan.seeds = {1, kSeeds};
    return plan;
  }

  batch::Prepared prepared_;
  batch::Store store_;
};

constexpr std::int64_t kSecond = 1'000'000'000;

}  // namespace

TEST_CASE("rare failures give no recommendation and no marks, and the notes name them") {
  for (const std::string failure : {"two-clusters.seconds", "writes.acknowledged-lost", "nobody-serves"}) {
    const Compared compared({cluster("one")}, [&](const std::string& measure, const RunOf& at) {
      return measure == failure && at.stable_after == "10s" && at.strategy == "keep-oldest" && at.seed == 3
                 ? 1
                 : 0;
    });
    INFO(failure << ": " << compared.answer() << "\n" << compared.notes());
    CHECK(begins(compared.answer(), "No recommendation. Only rare failures separate the rows."));
    CHECK(has(compared.notes(), "stable-after=10s with keep-oldest failed in only 1 of 8 runs."));
    const std::vector<batch::Table> tables = compared.tables();
    for (const batch::TableRow& row : tables.front().rows) CHECK(row.mark == batch::Mark::none);
  }
}

TEST_CASE("a killed member is a bad end only where the scenario expects all members to survive") {
  const auto killed_early = [](const std::string& measure, const RunOf& at) -> std::int64_t {
    return measure == "members.killed" && at.stable_after == "10s" ? 1 : 0;
  };
  const std::string stays = R"({"name": "nobody has to go", "finally": "members.killed == 0"})";
  CHECK(Compared({cluster("brief", stays), cluster("other")}, killed_early, {.strategies = {"keep-majority"}})
            .answer() == "Use stable-after=20s for these 2 scenarios. It never ended badly.");
  CHECK(Compared({cluster("long"), cluster("other")}, killed_early).answer("two-clusters.seconds") ==
        "No recommendation. These runs show no clear difference.");
}

TEST_CASE("harm decides before the score, whatever columns are shown") {
  const Compared compared({cluster("one")},
                          [](const std::string& measure, const RunOf& at) -> std::int64_t {
                            const bool is_majority = at.strategy == "keep-majority";
                            if (measure == "members.killed") return is_majority ? 2 : 3;
                            return measure == "writes.acknowledged-lost" && is_majority ? 29 : 0;
                          },
                          {.durations = {"20s"}});
  CHECK(begins(compared.answer(), "keep-oldest did best for this scenario. It lost no confirmed write."));
  CHECK(has(compared.notes(), "The price: “members killed” is 3, against 2 with keep-majority."));
}

TEST_CASE("if every setting did harm, none is recommended, and a note names the least bad one") {
  const Compared compared({cluster("one")},
                          [](const std::string& measure, const RunOf& at) -> std::int64_t {
                            return measure == "writes.acknowledged-lost" ? (at.stable_after == "20s" ? 29 : 3)
                                                                         : 0;
                          },
                          {.strategies = {"keep-majority"}});
  CHECK(compared.answer("writes.acknowledged-lost") ==
        "No recommendation. Every setting lost confirmed writes.");
  CHECK(has(compared.notes("writes.acknowledged-lost"), "take stable-after=10s."));
}

TEST_CASE("of several scenarios, the setting with harm in the fewest leads, and a note names them") {
  const Compared compared({cluster("one"), cluster("other"), cluster("third")},
                          [](const std::string& measure, const RunOf& at) {
                            const bool is_harmed = at.scenario == 1 || at.strategy == "keep-majority";
                            return measure == "two-clusters.seconds" && is_harmed ? kSecond : 0;
                          },
                          {.durations = {"20s"}});
  CHECK(begins(compared.answer(),
               "keep-oldest did best for these 3 scenarios. It did the least harm: in 1 of them."));
  CHECK(has(compared.notes(), "keep-oldest did harm in: other.\n"));
}

TEST_CASE("a harmless leader with bad ends: the notes name the state, and a rival with more good runs") {
  const Compared compared({cluster("one"), cluster("other"), cluster("hopeless")},
                          [](const std::string& measure, const RunOf& at) {
                            if (at.scenario == 2) return measure == "nobody-serves" ? 1 : 0;
                            if (at.strategy == "keep-oldest")
                              return measure == "nobody-serves" && at.scenario == 1 ? 1 : 0;
                            return measure == "two-clusters.seconds" && at.scenario == 0 && at.seed < 5 ? 1
                                                                                                        : 0;
                          },
                          {.durations = {"20s"}});
  CHECK(begins(compared.answer(), "keep-oldest did best for these 3 scenarios."));
  CHECK(has(compared.notes(), "keep-oldest ended in the state “nobody serves” in: other.\n"));
  CHECK(has(compared.notes(), "All rows ended badly in: hopeless.\n"));
  CHECK(has(compared.notes(), "keep-majority had more good runs (11 of 24), but did harm in others.\n"));
}

TEST_CASE("a strategy that wins without a partition is not recommended") {
  const Compared compared({cluster("one")},
                          [](const std::string& measure, const RunOf& at) {
                            return measure == "nobody-serves" && at.strategy == "keep-oldest" ? 1 : 0;
                          },
                          {.durations = {"20s"}});
  CHECK(has(compared.answer(), "This is not a recommendation: neither a crash nor a partition was run."));
}

TEST_CASE("a setting with bad ends is not recommended while one with a warning has none") {
  const Compared compared({cluster("one")},
                          [](const std::string& measure, const RunOf& at) {
                            return measure == "nobody-serves" && at.stable_after == "10s" && at.seed < 2 ? 1
                                                                                                         : 0;
                          },
                          {.durations = {"3s", "10s"}});
  CHECK(compared.answer() == "No recommendation. Every setting without a warning ended badly in some runs.");
  CHECK(has(compared.notes(), "There is a warning about 3s:"));
  CHECK(has(compared.notes(), "2 of 8 runs ended in the state “nobody serves”."));
  const std::vector<batch::Table> tables = compared.tables();
  for (const batch::TableRow& row : tables.front().rows) CHECK(row.mark == batch::Mark::none);
}

TEST_CASE("a loss counts before a time, and a note gives the time as the price") {
  const auto trade = [](const std::string& measure, const RunOf& at) -> std::int64_t {
    const std::int64_t seconds = std::stoi(at.stable_after);
    if (measure == "members.killed") return 4 - seconds / 10;
    return measure == "blocked.seconds" ? seconds * kSecond : 0;
  };
  const Compared compared({cluster("one")}, trade, {{"10s", "20s", "30s"}, {"keep-majority"}});
  CHECK(begins(compared.answer("members.killed,blocked.seconds"), "Use stable-after=30s for this scenario."));
  CHECK(has(compared.notes("members.killed,blocked.seconds"), "The price: “blocked” is 30 s, against 20 s"));
}

TEST_CASE("if all settings ended badly equally often, the score decides, and a note gives the bad ends") {
  const Compared compared({cluster("one")},
                          [](const std::string& measure, const RunOf& at) -> std::int64_t {
                            if (measure == "members.killed") return at.stable_after == "10s" ? 1 : 2;
                            return measure == "nobody-serves" && at.seed < 2 ? 1 : 0;
                          },
                          {.strategies = {"keep-oldest"}});
  CHECK(
      compared.answer() ==
      "Use stable-after=10s for this scenario. It is better in “members killed”: 1, against 2 with stable-after=20s.");
  CHECK(has(compared.notes(), "With stable-after=10s, 2 of 8 runs ended in the state “nobody serves”."));
}

TEST_CASE("a strategy that always ends badly is not recommended over waiting for an operator") {
  const Compared compared({cluster("one")},
                          [](const std::string& measure, const RunOf& at) {
                            return measure == "nobody-serves" && at.strategy == "keep-majority" ? 1 : 0;
                          },
                          {{"20s"}, {"keep-majority", "manual"}});
  CHECK(compared.answer() ==
        "No recommendation. Every strategy that decides by itself ended badly in some runs.");
  CHECK(has(compared.notes(), "With manual, an operator must decide"));
}

TEST_CASE("the short table is sorted by the rules, and shows why a lasting split has lost nothing yet") {
  const Compared compared(
      {cluster("one")},
      [](const std::string& measure, const RunOf& at) -> std::int64_t {
        if (at.strategy == "auto-down")
          return measure == "two-clusters.seconds" ? 9 * kSecond : measure == "two-clusters" ? 1 : 0;
        return measure == "writes.acknowledged-lost" && at.strategy == "keep-majority" ? 60 : 0;
      },
      {{"20s"}, {"auto-down", "keep-majority", "manual", "keep-oldest"}});
  const batch::Grid grid = compared.overview();
  INFO(batch::to_text(grid, false, Language::english));
  using Cells = std::vector<std::string>;
  REQUIRE(grid.headings.size() >= 5);
  const auto column = [&](std::size_t c) {
    Cells cells;
    for (std::size_t r = 0; r < grid.cells.size(); ++r) cells.push_back(grid.signed_cell(r, c));
    return cells;
  };
  CHECK(column(1) == Cells{"keep-oldest", "manual", "keep-majority", "auto-down"});
  CHECK(column(2) == Cells{"never", "never", "never", "9 s !"});
  CHECK(column(3) == Cells{"0", "0", "60 !", "0 so far !"});
  CHECK(column(4) == Cells{"never", "operator !", "never", "always !"});
  CHECK(grid.marks == Cells{"best", "", "", "worst"});
  CHECK(has(compared.notes(), "auto-down ends with two clusters: joining them discards one side's writes."));
}

TEST_CASE("the network, the timeline and the number of nodes are conditions, and protocols are choices") {
  batch::Plan plan =
      plan_over({{"x.json", R"({"length": "9s", "params": {"n": 3, "outage": "2s", "wait": "4s"},
    "nodes": {"n": {"count": "$n", "stack": [{"heartbeat": {"timeout": "$wait"}}]}},
    "timeline": [{"at": "1s", "crash": "any 1 of n", "for": "$outage"}],
    "variants": {"large": {"set": {"n": 5}}, "slow": {"set": {"heartbeat.interval": "1500ms"}}}})"}});
  plan.axes = {{"outage", {"2s"}},
               {"/params/outage", {"2s"}},
               {"/network/loss", {"1%"}},
               {"wait", {"5s"}},
               {"heartbeat.phase", {"random"}}};
  plan.variants = {"", "large"};
  CHECK(batch::conditions_of(prepared(plan)) == std::vector{true, true, true, true, false, false});
  plan.variants.emplace_back("slow");
  CHECK_FALSE(batch::conditions_of(prepared(plan)).front());
}

TEST_CASE("a strategy that needs a lease is refused where no node runs it") {
  const auto problems = [](const std::string& scenario) {
    batch::Plan plan = plan_over({{"x.json", scenario}});
    plan.axes = {{"split-brain.strategy", {"keep-majority", "lease-majority"}}};
    return problems_of(plan);
  };
  CHECK(begins(problems(cluster("none")), "x.json:2: split-brain of member: no node runs lease"));
  CHECK(problems(replaced(cluster("one"), "\"west\": {", "\"l\": {\"stack\": [\"lease\"]}, \"west\": {"))
            .empty());
}

TEST_CASE("advice that all groups share names none of them, and counts those who join later") {
  batch::Plan plan = plan_over({{"x.json", R"({"length": "1s", "nodes": {
    "first": {"names": "a..c", "stack": ["phi-accrual", {"membership": {"seed-nodes": "a"}}, "split-brain"]},
    "later": {"names": "d, e", "absent": true,
              "stack": ["phi-accrual", {"membership": {"seed-nodes": "a"}}, "split-brain"]}}})"}});
  plan.axes = {{"split-brain.stable-after", {"3s", "7s"}}};
  const auto lines = batch::advice_lines(prepared(std::move(plan)), {}, {{"3s"}, {"7s"}}, Language::english);
  REQUIRE(lines.size() == 1);
  INFO(lines[0]);
  CHECK(begins(lines[0], "warning: 3s: split-brain: stable-after 3 s is short for 5 members: "));
}

TEST_CASE("of a live cluster's short pause the answer is the duration that kills nobody") {
  const std::string members = source_dir() + "/docs/examples/members/a.json";
  const Ended ended =
      call({"review", "--members", members, "--splits", "pause,crash", "--strategies",
            "keep-majority,keep-oldest", "--over", "stable-after=7s,20s", "--seeds", "1..3", "--lang", "en"});
  INFO(ended.out << ended.err);
  CHECK(has(ended.out, "keep-majority with stable-after = 20s"));
  // What is said of the split has to be true of each duration.
  CHECK_FALSE(has(ended.out, "shorter than stable-after"));
}
