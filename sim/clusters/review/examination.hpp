#pragma once
// The steps that the reviews of Akka and of a database share.

#include "sim/clusters/advice/search/search.hpp"
#include "sim/clusters/review/review.hpp"

namespace netsplit::review {

/// Plans the catalogue with the user's settings alone. Throws BadInput.
batch::Prepared prepare_review(const config::Parameters& own, const advice::Campaign& campaign,
                               const Registry& registry);
/// Throws BadInput if a run does not finish.
void finish_search(advice::Search& search, const ReviewOptions& options, Review& review);
/// Adds the risks and the times of the user's settings. Requires Review::finding.
void describe_runs(const Examination& examination, Review& review);
void set_remedy(const advice::Advice& advice, std::size_t row, Risk& risk);

}  // namespace netsplit::review
