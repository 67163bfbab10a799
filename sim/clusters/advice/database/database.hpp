#pragma once
// PostgreSQL and Redis as the subject of a study: a primary, its replicas, and a failover manager. Clients
// measure all results.

#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {

/// The node sets that steps can name, in the order of Placement::texts.
inline constexpr std::string_view kHostPlaceholders[] = {"{hit}",  "{rest}",     "{server}",   "{agent}",
                                                         "{next}", "{replicas}", "{arbiters}", "{majority}"};

class Database final : public Subject {
 public:
  // hosts.cpp
  void check_size(const ClusterRequest& request) const override;
  /// Adds the arbiters and the accepted loss.
  void complete(const ClusterRequest& request, Cluster& cluster) const override;
  std::vector<Placement> placements(const CatalogueEntry& entry, const Cluster& cluster) const override;
  HealthyCluster healthy(const CatalogueEntry& entry, const Cluster& cluster,
                         const Placement& placement) const override;

  // managers.cpp
  void add_axes(const Cluster& cluster, Study& study, batch::Plan& plan) const override;
  Candidate candidate(const batch::Configuration& configuration, const std::vector<std::string>& labels,
                      const Study& study, const batch::Plan& plan) const override;
  std::vector<Variation> variations(const Candidate& candidate, const Study& study) const override;
  std::vector<std::string> lines(const Candidate& candidate, const Study& study) const override;
  std::vector<std::string> changed_lines(const Candidate& to, const Candidate& from,
                                         const Study& study) const override;
  KeyChanges key_changes(const config::Parameters& to, const config::Parameters* from,
                         const Study& study) const override;
  std::string change(const Candidate& to, const Candidate& from, const Study& study) const override;
  std::optional<double> tolerated(FaultKind kind, const Candidate& candidate,
                                  const Study& study) const override;

  // results.cpp
  /// `arbiter_noun` is as Profile::arbiters.
  explicit Database(const Text& arbiter_noun);
  const Terms& terms_for(const Study& study) const override;
  UserText ending(const Outcome& outcome, const Study& study) const override;
  std::string_view ending_key(const Outcome& outcome) const override;
  UserText consequence(const Outcome& outcome, bool is_certain, const Study& study) const override;
  UserText harm(const Outcome& outcome, const Study& study) const override;
  UserText manager(const Cluster& cluster) const override;
  CommitPath commit_path(const Candidate& candidate) const override;
  std::string needs(const Advice& advice, Language language) const override;
  std::vector<UserText> untested(const Advice& advice) const override;
  std::vector<std::string> measures(const Study& study) const override;
  Outcome outcome(const MeasuredRun& run, const Trial& trial, const Study& study) const override;
  Duration quiet_time(const Blueprint& blueprint) const override;
};

/// Such an outage has lasted about as long as the faults of the catalogue.
inline constexpr Duration kLongestOutage = std::chrono::seconds{95};
inline constexpr std::size_t kMostServers = 9;
/// The param with the protocol of the agents.
inline constexpr const char* kManagerParam = "manager";

/// Gives the daemons of repmgr their zone as their location.
config::Values locations_in(const Cluster& cluster);
/// The changes that a review tries, the smallest first.
std::vector<config::Parameters> database_changes(const config::Values& own, const Study& study);

}  // namespace netsplit::advice
