#pragma once
// Plans and runs the batches that the builder offers.

#include <functional>
#include <map>
#include <string>

#include "gui/model/builder/stacks.hpp"
#include "sim/batch/plan.hpp"

namespace netsplit::gui::builder {

/// Flags of `compare --nodes`, without their dashes. A switch has an empty value.
using ClusterFlags = std::map<std::string, std::string>;

/// Whether the choice is the strategy of a cluster.
bool is_strategy(const Parameter& choice);
/// The study of `compare --nodes N --zones LIST` for these members, with their settings and their network.
/// Throws BadInput.
batch::Plan usual_faults_plan(const Json& tree, const Tier& members, const Scenario& scenario,
                              const ClusterFlags& flags = {});
/// Searches a study on all cores. Returns the `page` and the `risks` as `review --json` has them, and the
/// report as `html`. Returns null if `go_on` has cancelled it. Throws BadInput.
Json study_report(batch::Plan plan, const LoadedPrograms& programs, Language language,
                  const std::function<bool()>& go_on);

inline constexpr std::uint64_t kManySeeds = 100;
/// Every alternative of the main choice, with seeds 1 to kManySeeds.
batch::Plan many_seeds_plan(Json tree, const Blueprint& blueprint);

/// Writes a new results file. `go_on` receives the progress, in [0, 1], and cancels by returning false.
/// Throws BadInput and OutputError.
void run_study(batch::Plan plan, const std::string& path, const std::function<bool(double)>& go_on,
               const LoadedPrograms& programs = {});

}  // namespace netsplit::gui::builder
