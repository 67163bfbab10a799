// The runs of an order share their calm start. Each must equal the run that a user repeats from its command.

#include "sim/clusters/advice/search/search.hpp"

#include "sim/batch/prepare.hpp"
#include "sim/clusters/advice/study_plan.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/support/catch.hpp"

namespace orders_test {

using namespace netsplit;
using namespace netsplit::advice;

/// Holds the first rounds of a search against runs from the start. Returns the number of copied runs.
std::size_t check_search(const TypedFields& typed, int rounds) {
  const Registry registry = make_registry();
  const ClusterRequest request = cluster_request(typed);
  batch::Plan plan;
  add_study(campaign_for(request, read_cluster(request), {}), {}, plan);
  Problems problems;
  const batch::Prepared prepared = batch::prepare(plan, registry, problems).value();
  Search search(study_of(plan).value(), prepared, registry, {});
  batch::RowMaker maker(prepared, registry);
  std::size_t copied = 0;
  for (int round = 0; round < rounds; ++round) {
    const std::vector<RunOrder> orders = search.next(1);
    for (std::size_t o = 0; o < orders.size(); ++o) {
      const RunResult result = search.run(orders[o]);
      REQUIRE(result.rows.size() == orders[o].rows());
      REQUIRE(result.has_finished());
      copied += orders[o].trials.size() - 1;
      auto row = result.rows.begin();
      for (const TrialOrder& one : orders[o].trials)
        for (const std::vector<std::string>& sets : one.settings) {
          const std::string& path = plan.scenarios[one.trial.index()].path;
          INFO(path << ", seed " << orders[o].seed << ", " << sets.front());
          Scenario scenario = read_scenario(prepared.scenarios[one.trial.index()].tree, path, registry,
                                            {orders[o].seed, sets, ""}, problems)
                                  .value();
          const batch::Row whole = maker.make(std::move(scenario), orders[o].seed, [&](Simulation& run) {
            run.run(~std::uint64_t{0}, row->ended);
          });
          CHECK(row->fingerprint == whole.fingerprint);
          CHECK(row->events == whole.events);
          CHECK(row->values == whole.values);
          ++row;
        }
      search.take(o, result);
    }
  }
  return copied;
}

TEST_CASE("a run that begins as a copy has the fingerprint and the measures of a whole one", "[slow]") {
  CHECK(check_search({{Field::nodes, "3"}, {Field::zones, "3"}}, 3) > 50);
  CHECK(check_search({{Field::system, "postgres"}, {Field::nodes, "3"}}, 2) > 50);
  CHECK(check_search({{Field::system, "redis"}, {Field::nodes, "3"}}, 4) > 50);
}

}  // namespace orders_test
