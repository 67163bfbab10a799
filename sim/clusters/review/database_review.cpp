// Runs the catalogue of a database with the user's settings, and with the changes that may help.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/advice/search/processes.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/review/reviewed_system.hpp"

namespace netsplit::review {
namespace {

constexpr Text kLeftOut{"Not tested: {}", "Sin probar: {}"};
constexpr Text kOtherServers{
    "the file gives {0} {0:server|servers}, but the runs have {1}",
    "el archivo indica {0} {0:servidor|servidores}, pero las ejecuciones tienen {1}"},
    kOtherArbiters{"the file gives {0} {0:arbiter|arbiters}, but the runs have {1}",
                   "el archivo indica {0} {0:árbitro|árbitros}, pero las ejecuciones tienen {1}"},
    kCountedArbiters{"There {0:is|are} {0} {0:arbiter|arbiters}, as in {1}.",
                     "Hay {0} {0:árbitro|árbitros}, como indica {1}."};
constexpr Text kOfWrapper{"If these files belong to a chart, an operator or a template, {}.",
                          "Si estos archivos son de un chart, un operador o una plantilla, {}."};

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

void contradict(const config::Settings::Count& count, const UserText& why, config::Settings& settings) {
  settings.add_unread(count.source.key, count.source.origin, why);
}

/// Adds the numbers of servers and arbiters that the request leaves out. A number that contradicts the files
/// gets an entry in Settings::unread. Throws BadInput.
void take_counts(config::Settings& settings, advice::ClusterRequest& request) {
  const auto servers = settings.servers, arbiters = settings.arbiters;
  if (servers && !request.nodes && request.members.empty())
    request.nodes = {servers->number, servers->number};
  const advice::Cluster cluster = advice::read_cluster(request);
  if (servers && servers->number != cluster.size())
    contradict(*servers,
               request.names.noted(say(kOtherServers, servers->number, cluster.size()), config::Field::nodes),
               settings);
  if (!arbiters) return;
  if (request.arbiter_zones.empty() && arbiters->number <= advice::kMostArbiters && arbiters->number > 0) {
    if (arbiters->number != cluster.arbiters.size())
      request.arbiter_zones = advice::arbiter_zones_for(cluster, arbiters->number);
    return settings.assumed.push_back(
        say(kCountedArbiters, arbiters->number, config::place_text(arbiters->source.origin)));
  }
  // Patroni learns the other members of etcd from those in its file.
  const bool may_be_more = settings.product.family == config::Family::patroni;
  if (arbiters->number > cluster.arbiters.size() ||
      (arbiters->number < cluster.arbiters.size() && !may_be_more))
    contradict(*arbiters,
               request.names.noted(say(kOtherArbiters, arbiters->number, cluster.arbiters.size()),
                                   config::Field::arbiter_zones),
               settings);
}

class ReviewedDatabase final : public ReviewedSystem {
 public:
  void check_fields(const advice::ClusterRequest& request) const override {
    if (request.has_lease) throw request.names.error(config::Field::lease, say(kOnlyForAkka));
  }

  advice::Cluster fit_cluster(config::Settings& settings, advice::ClusterRequest& request) const override {
    const bool has_arbiter_zones = !request.arbiter_zones.empty();
    request.system = advice::system_called(config::Product{settings.product.family}.name());
    take_counts(settings, request);
    advice::Cluster cluster = advice::read_cluster(request);
    cluster.product = settings.product.name();
    cluster.are_arbiters_assumed = !has_arbiter_zones;
    return cluster;
  }

  PendingReview begin(config::Settings settings, const advice::Campaign& campaign, const Registry& registry,
                      const ReviewOptions& options) const override {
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

  std::vector<std::string> lines(const config::Parameters& to, const config::Settings& from) const override {
    return config::database_lines(to.values, from.parameters.values, printable(from.root));
  }

  std::string unread_hint(const config::Product& product, Language language) const override {
    return format(language, kOfWrapper, config::live_settings_hint(product.family));
  }
};

}  // namespace

const ReviewedSystem& reviewed_database() {
  static const ReviewedDatabase system;
  return system;
}

}  // namespace netsplit::review
