#pragma once
// Akka, Pekko and Akka.NET as the subject of a study: a split brain resolver, and a cluster singleton above
// it.

#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/config/settings.hpp"

namespace netsplit::advice {

/// With sharding, each member visits so many entities a second.
inline constexpr int kVisitsPerSecond = 1;

class Akka final : public Subject {
 public:
  Akka();
  const Terms& terms_for(const Study& study) const override;

  std::vector<Placement> placements(const CatalogueEntry& entry, const Cluster& cluster) const override {
    return placements_of(entry, cluster);
  }
  UserText ending(const Outcome& outcome, const Study& study) const override;
  UserText consequence(const Outcome& outcome, bool is_certain, const Study& study) const override;
  UserText harm(const Outcome& outcome, const Study& study) const override;
  std::string needs(const Advice& advice, Language language) const override;
  std::vector<UserText> untested(const Advice& advice) const override;
  HealthyCluster healthy(const CatalogueEntry& entry, const Cluster& cluster,
                         const Placement& placement) const override;
  void add_axes(const Cluster& cluster, Study& study, batch::Plan& plan) const override;
  Candidate candidate(const batch::Configuration& configuration, const std::vector<std::string>& labels,
                      const Study& study, const batch::Plan& plan) const override;
  std::vector<Variation> variations(const Candidate& candidate, const Study& study) const override;
  std::vector<std::string> sets_for(const config::Parameters& settings, const Fault& fault,
                                    const Trial& trial, const Json& scenario) const override;
  std::vector<std::string> lines(const Candidate& candidate, const Study& study) const override;
  std::vector<std::string> changed_lines(const Candidate& to, const Candidate& from,
                                         const Study& study) const override;
  KeyChanges key_changes(const config::Parameters& to, const config::Parameters* from,
                         const Study& study) const override;
  std::string change(const Candidate& to, const Candidate& from, const Study& study) const override;
  std::size_t passing_warnings(const Candidate& candidate, const Trial& trial,
                               const Study& study) const override;
  std::string slowing_key(const Candidate& candidate) const override;
  std::vector<std::string> measures(const Study& study) const override;
  Outcome outcome(const MeasuredRun& run, const Trial& trial, const Study& study) const override;
  Duration quiet_time(const Blueprint& blueprint) const override;
  std::shared_ptr<std::vector<bool>> consult(Scenario& own, std::span<const Scenario> rivals,
                                             std::uint64_t seed) const override;
};

/// The ending of a run with a singleton, whose clients reach all members. `left` of them were not downed.
Ending akka_ending(const RunEnding& ending, std::size_t left, std::size_t members);

/// The values of stable-after that are worth a test, in seconds and ascending.
std::vector<std::int64_t> stable_after_seconds(const Cluster& cluster);

}  // namespace netsplit::advice
