#pragma once
// Plans and runs the batches that the builder offers.

#include <functional>
#include <string>

#include "gui/model/builder/stacks.hpp"
#include "sim/clusters/advice/request.hpp"

namespace netsplit::gui::builder {

/// Whether the choice is the strategy of a cluster.
bool is_strategy(const Parameter& choice);
/// The study of `review --nodes N --zones LIST` for these members, with their settings and their network.
/// Throws BadInput.
batch::Plan usual_faults_plan(const Json& tree, const Tier& members, const Scenario& scenario,
                              advice::ClusterRequest request = {});

inline constexpr std::uint64_t kManySeeds = 100;
/// Every alternative of the main choice, with seeds 1 to kManySeeds.
batch::Plan many_seeds_plan(Json tree, const Blueprint& blueprint);

/// Writes a new results file. `go_on` receives the progress, in [0, 1], and cancels by returning false.
/// Throws BadInput and OutputError.
void run_study(batch::Plan plan, const std::string& path, const std::function<bool(double)>& go_on,
               const LoadedPrograms& programs = {});

}  // namespace netsplit::gui::builder
