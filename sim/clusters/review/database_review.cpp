// Runs the catalogue of a database with the user's settings, and with the changes that may help.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/advice/search/processes.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/review/examination.hpp"

namespace netsplit::review {
namespace {

constexpr Text kLeftOut{"Not tested: {}", "Sin probar: {}"};

Finding database_finding(const advice::Assessment& own) {
  if (own.unsafe)
    return own.unsafe->outcome.ending == advice::Ending::unsafe_at_end ? Finding::two_primaries
                                                                       : Finding::lost_writes;
  if (!own.candidate.warning.empty()) return Finding::warned;
  return own.single_point ? Finding::single_point : Finding::safe;
}

/// The defaults, with the rules of the user's version.
advice::Settings version_of(advice::Settings own) {
  std::erase_if(own, [](const auto& setting) { return setting.first != config::kAdjustsTimers; });
  return own;
}

Review concluded(Review review, const std::shared_ptr<Examination>& examination, advice::Search& search,
                 const advice::Cluster& cluster) {
  const advice::Advice& advice = examination->advice = search.advice();
  review.examination = examination;
  review.runs = advice.search_runs;
  review.finding = database_finding(advice.rows[advice::kOwnRow]);
  review.fails_strictly =
      advice.rows[advice::kOwnRow].single_point || !advice.rows[advice::kOwnRow].missed.empty();
  if (advice.focus != advice::kOwnRow)
    review.fix = config::Parameters{.values = advice.rows[advice.focus].candidate.settings};
  describe_runs(*examination, review);
  review.assumed = review.settings.assumed;
  std::ranges::copy(cluster.assumed, std::back_inserter(review.assumed));
  for (const UserText& text : advice::subject_of(cluster.system).untested(advice))
    review.assumed.push_back(say(kLeftOut, text));
  return review;
}

}  // namespace

PendingReview begin_database_review(config::Settings settings, const advice::Campaign& campaign,
                                    const Registry& registry, const ReviewOptions& options) {
  Review review{std::move(settings)};
  config::Values& own = review.settings.parameters.values;
  if (own.erase(config::kLocation) > 0) own.merge(advice::locations_in(campaign.cluster));
  const auto examination = std::make_shared<Examination>(
      Examination{prepare_review(review.settings.parameters, campaign, registry)});
  const advice::Study study = study_in(examination->prepared, campaign.request.names);
  const auto search = std::make_shared<advice::Search>(
      study, examination->prepared, registry,
      advice::SearchOptions{.keeps_rows = options.is_exhaustive,
                            .is_exhaustive = options.is_exhaustive,
                            .purpose = advice::Purpose::review,
                            .defaults = version_of(own),
                            .changes = advice::database_changes(own, study)});
  return {search, [review, examination, search, cluster = campaign.cluster, &options]() mutable {
            finish_search(*search, options);
            return concluded(std::move(review), examination, *search, cluster);
          }};
}

}  // namespace netsplit::review
