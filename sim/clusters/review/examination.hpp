#pragma once
// A review in steps, so that a browser can make its runs. The reviews of all systems share them.

#include "sim/clusters/advice/page/page.hpp"
#include "sim/clusters/advice/search/search.hpp"
#include "sim/clusters/review/review.hpp"

namespace netsplit::review {

/// A review whose runs have not begun.
struct PendingReview {
  /// The caller may make its runs first.
  std::shared_ptr<advice::Search> search;
  /// Makes the remaining runs, once. Throws BadInput.
  std::function<Review()> finish;
};

/// `registry` and `options` must outlive the result. Throws BadInput.
PendingReview begin_review(config::Settings settings, advice::ClusterRequest request,
                           const LoadedPrograms& programs, const Registry& registry,
                           const ReviewOptions& options);

/// Runs the catalogue with both settings, in a cluster of so many members. The focus of the result is the
/// change. Nothing if the catalogue cannot run with them.
std::optional<advice::Advice> compare_settings(config::Settings from, const config::Parameters& to,
                                               std::size_t members, const Registry& registry,
                                               const ReviewOptions& options);

/// `program` begins the commands.
advice::Page page_of(const Review& review, const std::string& program, Language language);

/// Plans the catalogue with the user's settings alone. The advice has only its study. Throws BadInput.
Examination prepare_review(const config::Parameters& own, const advice::Campaign& campaign,
                           const Registry& registry);
/// Makes the runs of a search. `earlier` runs count for the progress. Throws BadInput if a run does not
/// finish.
void finish_search(advice::Search& search, const ReviewOptions& options, std::uint64_t earlier = 0);
/// Adds the risks and the times of the user's settings. Requires Review::finding.
void describe_runs(const Examination& examination, Review& review);
void set_remedy(const advice::Advice& advice, advice::RowIndex row, Risk& risk);

}  // namespace netsplit::review
