#pragma once
// Hunts for cuts that leave two clusters, beyond those of the catalogue.

#include "sim/clusters/review/review.hpp"

namespace netsplit::review {

/// Adds a risk if it finds one. `remedies` are the settings that may remove it, and `defaults` are Pekko's.
void add_hunt(const advice::Campaign& campaign, const config::Parameters& defaults,
              const std::vector<config::Parameters>& remedies, const Registry& registry,
              const ReviewOptions& options, Review& review);

}  // namespace netsplit::review
