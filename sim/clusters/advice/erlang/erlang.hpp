#pragma once
// Erlang nodes as the subject of a study: an idle mesh, whose connections time out. Erlang has no resolver,
// so no settings compete, and only a review tests changes.

#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {

/// The node sets that steps can name, in the order of Placement::texts.
inline constexpr std::string_view kMeshPlaceholders[] = {"{hit}", "{next}"};

class Erlang final : public Subject {
 public:
  // mesh.cpp
  std::vector<Placement> placements(const CatalogueEntry& entry, const Cluster& cluster) const override;
  HealthyCluster healthy(const CatalogueEntry& entry, const Cluster& cluster,
                         const Placement& placement) const override;
  void add_axes(const Cluster& cluster, Study& study, batch::Plan& plan) const override;
  std::vector<std::string> measures(const Study& study) const override;
  Outcome outcome(const MeasuredRun& run, const Trial& trial, const Study& study) const override;
  /// Each scenario lasts until its last timeout.
  Duration quiet_time(const Blueprint&) const override { return Duration{0}; }

  // kernel_keys.cpp
  Erlang();
  UserText ending(const Outcome& outcome, const Study& study) const override;
  UserText consequence(const Outcome& outcome, bool is_certain, const Study& study) const override;
  std::vector<UserText> untested(const Advice& advice) const override;
  Candidate candidate(const batch::Configuration& configuration, const std::vector<std::string>& labels,
                      const Study& study, const batch::Plan& plan) const override;
  std::vector<Variation> variations(const Candidate& candidate, const Study& study) const override;
  std::vector<std::string> lines(const Candidate& candidate, const Study& study) const override;
  std::vector<std::string> changed_lines(const Candidate& to, const Candidate& from,
                                         const Study& study) const override;
  KeyChanges key_changes(const config::Parameters& to, const config::Parameters* from,
                         const Study& study) const override;
  std::string change(const Candidate& to, const Candidate& from, const Study& study) const override;
};

/// A running node has lost a connection because of a pause or a cut that ends. `replay` ranks with it too.
inline constexpr Ending kLostConnection = Ending::degraded;

}  // namespace netsplit::advice
