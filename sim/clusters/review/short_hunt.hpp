#pragma once
// Hunts for cuts that leave two clusters, beyond those of the catalogue.

#include "sim/clusters/review/review.hpp"
#include "sim/hunt/search.hpp"
#include "sim/hunt/vary.hpp"

namespace netsplit::review {

class ShortHunt {
 public:
  /// It counts its runs in `review`. The references must outlive the object.
  ShortHunt(const advice::Campaign& campaign, const Registry& registry, const ReviewOptions& options,
            Review& review);

  /// Returns the risk of the first cuts that split a cluster with these settings. It is a usual risk without
  /// a remedy. Only the first call for the settings makes the hunt's runs.
  std::optional<Risk> risk_of(const config::Parameters& parameters);
  /// Whether `other` survives the cuts that split `own`, and a hunt of its own. Requires a risk of `own`.
  bool withstands(const config::Parameters& other, const config::Parameters& own);

 private:
  /// Returns the first failing scenario, without the cuts that it does not need.
  std::optional<hunt::Candidate> find(const config::Parameters& parameters);
  /// Returns the share of seeds in which these cuts leave two clusters.
  double share(hunt::Candidate cuts, const config::Parameters& parameters) const;
  // These two return the lowest number whose draw leaves two clusters.
  std::optional<std::uint64_t> first_in_processes(const hunt::Variation& variation) const;
  std::optional<std::uint64_t> first_on_threads(const hunt::Variation& variation) const;
  hunt::Quarry quarry_for(const config::Parameters& parameters) const;

  const Registry& registry_;
  const ReviewOptions& options_;
  Review& review_;
  hunt::Trials trials_;
  std::uint64_t runs_;
  std::string path_;
  Json tree_;
  std::vector<std::pair<config::Parameters, std::optional<hunt::Candidate>>> found_;
};

}  // namespace netsplit::review
