#pragma once
// Plans the batch that gives advice for a cluster, and finds its scenarios again by their names.

#include <optional>
#include <string>
#include <vector>

#include "sim/batch/plan.hpp"
#include "sim/clusters/advice/trials.hpp"

namespace netsplit::advice {

/// A cluster with the faults that were chosen for it.
struct Campaign {
  ClusterRequest request;
  Cluster cluster;
  RepairTimes times{};
  std::vector<PlacedFault> faults{};
};

/// `names` are faults of the catalogue, or those of group_cuts(). No names choose the whole catalogue. Throws
/// BadInput.
Campaign campaign_for(const ClusterRequest& request, const Cluster& cluster,
                      const std::vector<std::string>& names);

struct StudyOptions {
  /// The scenarios will be files in this folder. If it is empty, named_scenario() finds them.
  std::string folder;
  /// The user has chosen the seeds.
  bool keeps_seeds = false;
  /// The plan has only the settings of the user, so it compares no outages.
  bool has_one_setting = false;
};

/// Adds the scenarios, and the seeds unless the user has chosen them.
void add_scenarios(const Campaign& campaign, const StudyOptions& options, batch::Plan& plan);

/// Adds the scenarios and the study. Also adds strategies and timeouts, unless the plan sets them.
Study add_study(const Campaign& campaign, const StudyOptions& options, batch::Plan& plan);

/// Adds the user's present settings. The value of a parameter that the study varies competes with the others.
/// Any other applies to all rows. The plan's own settings, and the axes that `kept` names, stay as they are.
void add_present_settings(const std::vector<std::string>& sets, const std::vector<std::string>& kept,
                          batch::Plan& plan);

/// Returns the scenario for "members.json#half-cut" or "cluster#crash.oldest&nodes=9". Nothing for any other
/// path, and if such a file exists. Throws BadInput. Display names are for pictures: the title of its fault,
/// and "Kubernetes".
std::optional<Json> named_scenario(const std::string& path, bool has_display_names = false);

}  // namespace netsplit::advice
