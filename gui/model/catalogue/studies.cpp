#include "gui/model/catalogue/studies.hpp"

#include <fmt/format.h>

#include <map>
#include <utility>
#include <vector>

#include "sim/advice/candidates.hpp"
#include "sim/advice/study_plan.hpp"
#include "sim/batch/prepare.hpp"
#include "sim/batch/row.hpp"
#include "sim/batch/store.hpp"

namespace netsplit::gui::builder {

bool is_strategy(const Parameter& choice) { return choice.setting() == advice::kStrategyParameter; }

batch::Plan usual_faults_plan(const Tier& members, const Scenario& scenario) {
  advice::ClusterRequest request{"", {{"nodes", fmt::format("{}", members.nodes.size())}}};
  std::map<std::string, std::size_t> sizes;
  std::vector<std::string> order;
  for (const Group& group : scenario.groups) {
    if (!contains(members.nodes, group.first)) continue;
    if (!sizes.contains(group.zone)) order.push_back(group.zone);
    sizes[group.zone] += group.count;
  }
  std::string zones;
  for (const std::string& zone : order)
    zones += fmt::format("{}{}={}", zones.empty() ? "" : ",", zone, sizes[zone]);
  if (sizes.size() > 1 && !sizes.contains("")) request.flags.emplace_back("zones", zones);
  batch::Plan plan;
  advice::add_study(advice::campaign_for(request, advice::read_cluster(request), {}), {}, plan);
  return plan;
}

batch::Plan many_seeds_plan(Json tree, const Blueprint& blueprint) {
  batch::Plan plan;
  if (const auto choice = main_choice(tree, blueprint.scenario)) {
    add_services(tree, blueprint, *choice);
    plan.axes = {{choice->setting(), {std::string(batch::kAllAlternatives)}}};
  }
  plan.scenarios = {{blueprint.scenario.file, to_json_text(tree)}};
  plan.seeds = {1, kManySeeds};
  return plan;
}

void run_study(batch::Plan plan, const std::string& path, const std::function<bool(double)>& go_on) {
  constexpr std::size_t kRowsInWrite = 100;
  const Registry registry = make_registry();
  Problems problems;
  const auto prepared = batch::prepare(std::move(plan), registry, problems);
  if (!prepared) throw BadInput(std::move(problems));
  batch::Store store(path, *prepared);
  // run_batch() forks, which a program with threads must not do.
  batch::RowMaker maker(*prepared, registry);
  std::vector<batch::Row> rows;
  for (std::uint64_t id = 0; id < prepared->rows(); ++id) {
    if (!go_on(static_cast<double>(id) / static_cast<double>(prepared->rows()))) return;
    rows.push_back(maker.make(id));
    if (rows.size() == kRowsInWrite) store.write(std::exchange(rows, {}));
  }
  store.write(rows);
}

}  // namespace netsplit::gui::builder
