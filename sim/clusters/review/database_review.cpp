// Runs the catalogue of a database with the user's settings, and with the changes that may help.

#include <fmt/ranges.h>

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/advice/search/processes.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/review/database/cluster_of_files.hpp"
#include "sim/clusters/review/reviewed_system.hpp"

namespace netsplit::review {
namespace {

constexpr Text kLeftOut{"Not tested: {}", "Sin probar: {}"};
constexpr Text kManualFailover{"Failover is manual: repmgr promotes no replica by itself. ",
                               "El relevo es manual: repmgr no promueve ninguna réplica por sí solo. "};
constexpr Text kDeniedFailsafe{
    "{} ({}) does not show that each server may call the others, so failsafe_mode does nothing in the runs. If the list has all servers, {}.",
    "{} ({}) no muestra que cada servidor pueda llamar a los demás, así que failsafe_mode no actúa en las ejecuciones. Si la lista incluye todos los servidores, {}."};
constexpr Text kCrowdedHost{
    "By their addresses, {0} of the {1} {2} share a host ({3}). No failover is possible without that host, so give each its own, and review that layout.",
    "Según sus direcciones, {0} de los {1} {2} comparten máquina ({3}). Sin ella no es posible ningún relevo, así que dé a cada uno la suya y revise esa distribución."};
constexpr Text kPrimaryIsThere{
    "The runs have the primary on that host. If it is elsewhere, a cut can cause a failover and lose writes.",
    "En las ejecuciones, el primario está en esa máquina. Si está en otra, un corte puede causar un relevo y perder escrituras."};
constexpr Text kOfWrapper{"If these files belong to a chart, an operator or a template, {}.",
                          "Si estos archivos son de un chart, un operador o una plantilla, {}."};
constexpr Text kNeverWrites{
    "Your cluster accepts no write, even without a fault: min-replicas-to-write is {0}, but with {1} servers the primary has only {2} {2:replica|replicas}.",
    "Su clúster no acepta ninguna escritura, ni siquiera sin fallos: min-replicas-to-write vale {0}, pero con {1} servidores el primario solo tiene {2} {2:réplica|réplicas}."},
    kFewerReplicas{"{} Otherwise, set min-replicas-to-write to {}.",
                   "{} Si no, ponga min-replicas-to-write a {}."},
    kMoreServers{"If you have more servers, or can add some, review that cluster",
                 "Si tiene más servidores, o puede añadirlos, revise ese clúster"};

constexpr const char *kReplicasToWrite = "primary-replica.min-replicas-to-write",
                     *kLagOfReplicas = "primary-replica.min-replicas-max-lag";

/// The settings of the runs. They are the user's own, unless there is a correction.
struct TestedSettings {
  config::Parameters parameters;
  std::optional<advice::Correction> correction;
};

/// Replaces a min-replicas-to-write that the healthy cluster cannot meet, because its runs would blame each
/// fault for the outage. Patroni has no such value: it waits for at most the replicas that it has, or for
/// one.
TestedSettings tested_settings(config::Parameters own, const advice::Cluster& cluster,
                               const config::FieldNames& names) {
  const std::size_t servers = cluster.size();
  // A lag of 0 turns the check off.
  if (!own.values.contains(kReplicasToWrite) || own.seconds(kLagOfReplicas, 1) == 0 ||
      own.number(kReplicasToWrite) < static_cast<double>(servers))
    return {std::move(own), std::nullopt};
  // With half of the servers as replicas, the primary is in a majority.
  const std::string written = std::exchange(own.values[kReplicasToWrite], fmt::to_string(servers / 2));
  return {std::move(own),
          advice::Correction{
              say(kNeverWrites, written, servers, servers - 1),
              say(kFewerReplicas, names.sentence(say(kMoreServers), config::Field::nodes), servers / 2)}};
}

Finding database_finding(const advice::Assessment& own) {
  if (own.unsafe)
    return own.unsafe->outcome.ending == advice::Ending::unsafe_at_end ? Finding::two_primaries
                                                                       : Finding::lost_writes;
  if (!own.candidate.warning.empty()) return Finding::warned;
  return own.single_point ? Finding::single_point : Finding::safe;
}

/// The defaults, with the rules of the user's version.
config::Parameters version_of(config::Values own) {
  std::erase_if(own, [](const auto& setting) { return setting.first != config::kAdjustsTimers; });
  return {.values = std::move(own)};
}

Review concluded(Review review, const std::shared_ptr<Examination>& examination, advice::Search& search,
                 const advice::Cluster& cluster) {
  const advice::Advice& advice = examination->advice = search.advice();
  review.examination = examination;
  review.runs = advice.search_runs;
  const bool is_corrected = advice.study.correction.has_value();
  review.finding = is_corrected ? Finding::warned : database_finding(advice.rows[advice::kOwnRow]);
  if (!review.settings.defects.empty()) review.finding = std::min(review.finding, Finding::lost_writes);
  review.has_other_flaw = !advice.rows[advice::kOwnRow].missed.empty();
  if (advice.focus != advice::kOwnRow || is_corrected)
    review.fix = advice.rows[advice.focus].candidate.settings;
  describe_runs(*examination, review);
  review.assumed = review.settings.assumed;
  std::ranges::copy(cluster.assumed, std::back_inserter(review.assumed));
  for (const UserText& text : advice::subject_of(cluster.system).untested(advice))
    review.assumed.push_back(say(kLeftOut, text));
  return review;
}

/// Adds what follows from the files and the cluster together, without a run.
void add_facts_of_files(const advice::ClusterRequest& request, const advice::Cluster& cluster,
                        Review& review) {
  config::Settings& settings = review.settings;
  const config::FieldNames& names = request.names;
  if (const auto& admitted = settings.admitted_servers; admitted && admitted->number < cluster.size()) {
    const config::KeyNote& list = admitted->source;
    settings.parameters.values["patroni.failsafe-allowed"] = "false";
    (settings.parameters.values.contains("patroni.failsafe-mode") ? review.remarks : settings.assumed)
        .push_back(say(kDeniedFailsafe, list.key, config::place_text(list.origin),
                       names.instruction(config::Field::harmless, list.key)));
  }
  const config::Hosts& hosts = settings.layout.hosts;
  if (const auto most = std::ranges::max_element(hosts, {}, &config::Host::arbiters);
      most != hosts.end() && most->arbiters > 1 && 2 * most->arbiters >= cluster.arbiters.size()) {
    review.remarks.push_back(say(kCrowdedHost, most->arbiters, cluster.arbiters.size(),
                                 advice::subject_of(cluster.system).arbiters(),
                                 config::place_text(settings.layout.origin)));
    if (most->servers > 0) review.remarks.push_back(say(kPrimaryIsThere));
  }
  review.facts = review.remarks;
}

class ReviewedDatabase final : public ReviewedSystem {
 public:
  void check_fields(const advice::ClusterRequest& request) const override {
    if (request.has_lease) throw request.names.error(config::Field::lease, say(kOnlyForAkka));
  }

  advice::Cluster fit_cluster(config::Settings& settings, advice::ClusterRequest& request) const override {
    request.system = advice::system_called(config::Product{settings.product.family}.name());
    advice::Cluster cluster = cluster_of_files(settings, request);
    cluster.product = settings.product.name();
    if (settings.product.is_valkey) cluster.name = "Valkey";
    return cluster;
  }

  PendingReview begin(config::Settings settings, const advice::Campaign& campaign, const Registry& registry,
                      const ReviewOptions& options) const override {
    Review review{std::move(settings)};
    add_facts_of_files(campaign.request, campaign.cluster, review);
    review.scope = review.settings.planned;
    config::Values& own = review.settings.parameters.values;
    if (own.erase(config::kLocation) > 0) own.merge(advice::locations_in(campaign.cluster));
    const TestedSettings tested =
        tested_settings(review.settings.parameters, campaign.cluster, campaign.request.names);
    const auto examination =
        std::make_shared<Examination>(prepare_review(tested.parameters, campaign, registry));
    advice::Study study = examination->advice.study;
    study.correction = tested.correction;
    const auto search = std::make_shared<advice::Search>(
        study, examination->prepared, registry,
        advice::SearchOptions{.is_exhaustive = options.is_exhaustive,
                              .purpose = advice::Purpose::review,
                              .defaults = version_of(own),
                              .changes = advice::database_changes(tested.parameters.values, study)});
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

  void amend(const Review& review, advice::Page& page) const override {
    const config::Settings& settings = review.settings;
    if (settings.product.family == config::Family::repmgr && review.finding != Finding::not_read &&
        !settings.parameters.values.contains("repmgr.failover"))
      page.verdict.insert(page.verdict.begin(), {format(page.language, kManualFailover)});
  }
};

}  // namespace

const ReviewedSystem& reviewed_database() {
  static const ReviewedDatabase system;
  return system;
}

}  // namespace netsplit::review
