// The plans that clusters of many shapes get.

#include "sim/clusters/advice/study_plan.hpp"

#include <cmath>

#include "sim/batch/prepare.hpp"
#include "sim/run/library.hpp"
#include "tests/support/catch.hpp"

namespace study_plan_test {

using namespace netsplit;
using namespace netsplit::advice;

batch::Plan plan_for(const TypedFields& typed, batch::Plan plan = {}) {
  const ClusterRequest request = cluster_request(typed);
  add_study(campaign_for(request, read_cluster(request), {}), {}, plan);
  return plan;
}

TEST_CASE("each fault hits the oldest member and another one, with shares that add up to 1") {
  const Registry registry = make_registry();
  for (const auto& [nodes, zones] : {std::pair{"2", "1"},
                                     {"2", "2"},
                                     {"3", "2"},
                                     {"4", "3"},
                                     {"5", "1=1,b=1,c=3"},
                                     {"8", "1"},
                                     {"30", "7"}}) {
    INFO(nodes << " nodes, zones " << zones);
    batch::Plan fixed;
    fixed.sets = {"strategy=keep-majority", "stable-after=20s"};
    const batch::Plan plan =
        plan_for({{Field::nodes, nodes}, {Field::zones, zones}, {Field::lease_zone, "1"}}, fixed);
    Problems problems;
    const auto prepared = batch::prepare(plan, registry, problems);
    REQUIRE(problems.to_text(Language::english).empty());
    for (const batch::Configuration& c : prepared->configurations) CHECK(c.advice.empty());
    const Study study = study_of(plan).value();
    for (const FaultIndex f : study.faults.ids()) {
      double oldest = 0, other = 0;
      for (const Trial& trial : study.trials)
        if (trial.fault == f) (trial.hits_oldest ? oldest : other) += trial.share;
      INFO(study.faults[f].name);
      // Faults in pods always hit the founder.
      CHECK((study.faults[f].kind == FaultKind::restart ? oldest : std::min(oldest, other)) > 0);
      CHECK(std::fabs(oldest + other - 1) < 1e-9);
    }
  }
}

TEST_CASE("the grid of nine members has at most 4400 runs") {
  const batch::Plan plan = plan_for({{Field::nodes, "9"}, {Field::zones, "3"}});
  REQUIRE(plan.axes.size() == 2);
  CHECK(plan.axes[0].values.size() == 5);
  CHECK(plan.axes[1].values == std::vector<std::string>{"13s", "20s", "45s"});
  CHECK(plan.scenarios.size() * 5 * 3 * plan.seeds.count() <= 4400);
}

TEST_CASE("the name of each scenario leads back to it") {
  const batch::Plan plan = plan_for({{Field::nodes, "4"},
                                     {Field::zones, "r&d=1,b#2=3"},
                                     {Field::surge, "2"},
                                     {Field::longest_pause, "1min"}});
  for (const batch::PlannedScenario& scenario : plan.scenarios)
    CHECK(to_pretty_json(named_scenario(scenario.path).value()) + "\n" == scenario.text);
}

TEST_CASE("a study survives its plan, and a damaged one is refused") {
  batch::Plan plan = plan_for({{Field::nodes, "3"}});
  CHECK(to_json(study_of(plan).value()) == plan.study);
  plan.study.set("/trials/0/fault", 99);
  CHECK_THROWS_AS(study_of(plan), BadInput);
}

}  // namespace study_plan_test
