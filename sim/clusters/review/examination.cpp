#include "sim/clusters/review/examination.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/comparison.hpp"
#include "sim/clusters/advice/page/verdict.hpp"
#include "sim/clusters/advice/search/processes.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/review/reviewed_system.hpp"

namespace netsplit::review {
namespace {

constexpr Text kWarnedOf{"Warning: {}.", "Aviso: {}."};
constexpr Text kNotConfirmed{
    "The advised change passed this test, but no new seeds have confirmed it as a remedy.",
    "El cambio aconsejado superó esta prueba, pero no se ha confirmado como remedio con semillas nuevas."};
constexpr Text kOnlyByChoice{
    "The change in the table passes this test, but it adds a single point of failure.",
    "El cambio de la tabla supera esta prueba, pero añade un punto único de fallo."};
constexpr Text kNamedCentre{"This review covers only the data centre {0}, with {1} members. ",
                            "Esta revisión solo abarca el centro de datos {0}, con {1} miembros. "},
    kAnyCentre{
        "This review covers only one data centre, and takes all {0} members and their zones to be in it. ",
        "Esta revisión solo abarca un centro de datos, y supone que los {0} miembros y sus zonas están en él. "},
    kOwnPartitions{"{}Each data centre resolves its own partitions. ",
                   "{}Cada centro resuelve sus propias particiones. "};

template <class Say>
UserText in_both(const advice::Advice& advice, Say say_with) {
  return {say_with(advice::Wording(advice, Language::english)),
          say_with(advice::Wording(advice, Language::spanish))};
}

Risk risk_of(const Examination& examination, const advice::Risk& found) {
  const advice::Advice& advice = examination.advice;
  const advice::Cell& cell = advice.rows[advice::kOwnRow].cells[found.fault];
  const advice::Fault& about = advice.study.faults[found.fault];
  Risk risk{about.name, about.title,
            in_both(advice, [&](const advice::Wording& words) { return words.ending(*cell.worst); }),
            cell.share};
  risk.says = in_both(advice, [&](const advice::Wording& words) {
    return advice::as_sentences({words.condition(found.fault) + ", " + words.consequence(cell)});
  });
  risk.is_unsafe = advice::counts_as_unsafe(advice, advice::kOwnRow, found.fault);
  risk.is_usual = advice::is_usual(advice, advice::kOwnRow, found.fault) && !risk.is_unsafe;
  risk.runs = cell.runs;
  risk.harmed = cell.like_worst;
  const advice::Cell& fixed = advice.rows[advice.focus].cells[found.fault];
  if (found.remedy) set_remedy(advice, *found.remedy, risk);
  // The fix's runs can lack a rare loss by chance, so passing the rule does not make the fix a remedy.
  else if (const bool is_choice = advice::price_of_choice(advice).has_value();
           risk.is_unsafe && fixed.worst && !fixed.is_unsafe &&
           (is_choice || !advice::rules_of(advice.study).excuses_defaults))
    risk.without_remedy = say(is_choice ? kOnlyByChoice : kNotConfirmed);
  else
    risk.without_remedy = in_both(advice, [&](const advice::Wording& words) {
      return words.without_remedy(advice::kOwnRow, found.fault);
    });
  const advice::FurtherRun source = advice::source_of(*cell.worst, advice, examination.prepared);
  risk.scenario = examination.prepared.plan.scenarios[source.trial.index()].path;
  risk.overrides = source.overrides;
  if (const std::string_view set = advice::rules_of(advice.study).expects_no_stop;
      cell.ending() == advice::Ending::stopped && !set.empty())
    risk.overrides.sets.emplace_back(set);
  return risk;
}

/// Returns false if a run did not finish.
bool run_on_threads(advice::Search& search, const ReviewOptions& options, std::uint64_t earlier) {
  for (std::vector<advice::RunOrder> orders = search.next(options.jobs); !orders.empty();
       orders = search.next(options.jobs)) {
    std::vector<advice::RunResult> results(orders.size());
    options.on_threads(orders.size(), [&](std::size_t o) { results[o] = search.run(orders[o]); });
    options.progress(earlier + search.advice().search_runs);
    if (!std::ranges::all_of(results, &advice::RunResult::has_finished)) return false;
    for (std::size_t o = 0; o < orders.size(); ++o) search.take(o, results[o]);
  }
  return true;
}

/// Leaves out the zones of other data centres, and returns a sentence that says what is left. Empty for a
/// cluster with one data centre. Throws BadInput.
UserText keep_one_centre(const config::Settings& settings, advice::ClusterRequest& request) {
  if (!settings.data_centre) return {};
  const advice::Cluster cluster = advice::read_cluster(request);
  const auto zone = std::ranges::find(cluster.zones, *settings.data_centre, &advice::Zone::name);
  // These fields name members or zones that may be in another data centre.
  const bool is_plain = request.members.empty() && request.roles.empty() && !request.lease_zone;
  if (zone == cluster.zones.end() || zone->members.size() < 2 || !is_plain)
    return say(kOwnPartitions, say(kAnyCentre, cluster.size()));
  request.zones.clear();
  request.nodes = {zone->members.size(), zone->members.size()};
  return say(kOwnPartitions, say(kNamedCentre, shown(zone->name), zone->members.size()));
}

/// Takes the size and the workload from the manifests, unless the user has given them. Throws BadInput.
void add_manifests(const config::Settings& settings, advice::ClusterRequest& request) {
  constexpr Text kTwoWorkloads{"the files have both a Deployment and a StatefulSet",
                               "los archivos tienen un Deployment y un StatefulSet"},
      kTwoWorkloadsHint{"say which one runs the members: deployment or stateful-set",
                        "indique cuál ejecuta los miembros: deployment o stateful-set"};
  const config::Manifests& manifests = settings.manifests;
  if (const auto size = manifests.size(); size && !request.nodes && request.members.empty())
    request.set(config::Field::nodes, fmt::to_string(*size));
  // Seed nodes need the fixed addresses of a StatefulSet.
  if (request.workload || manifests.kinds.empty() || request.seed_nodes ||
      request.discovery == config::kSeedNodes)
    return;
  if (manifests.kinds.size() > 1)
    throw request.names.error(config::Field::workload, say(kTwoWorkloads), say(kTwoWorkloadsHint));
  request.set(config::Field::workload, *manifests.kinds.begin());
}

/// A review that has left out a deciding key gives no pass.
Review closed(Review review, UserText scope) {
  if (!scope.empty()) review.scope = std::move(scope);
  if (review.settings.unread.empty()) return review;
  if (review.finding >= Finding::no_resolver && review.finding <= Finding::safe)
    review.finding = Finding::not_understood;
  return review;
}

}  // namespace

Examination prepare_review(const config::Parameters& own, const advice::Campaign& campaign,
                           const Registry& registry) {
  batch::Plan plan;
  plan.sets = own.sets("");
  advice::Study study = advice::add_study(campaign, {.has_one_setting = true}, plan);
  plan.axes.clear();
  Problems problems;
  auto prepared = batch::prepare(std::move(plan), registry, problems);
  if (!prepared)
    throw BadInput(campaign.request.names.is_command_line() ? "review" : "",
                   problems.sorted().front().message, problems.sorted().front().hint);
  return {std::move(*prepared), {std::move(study)}};
}

void finish_search(advice::Search& search, const ReviewOptions& options, std::uint64_t earlier) {
  const auto go_on = [&](std::uint64_t runs) {
    options.progress(earlier + runs);
    return true;
  };
  if (options.on_threads ? !run_on_threads(search, options, earlier)
                         : !advice::run_search(search, options.jobs, go_on))
    throw BadInput("", say(advice::kUnfinishedRuns));
}

void set_remedy(const advice::Advice& advice, advice::RowIndex row, Risk& risk) {
  risk.remedy = advice.rows[row].candidate.settings;
  risk.price = in_both(advice, [&](const advice::Wording& words) {
    return words.price(advice::kOwnRow, row, advice.study.faults.size());
  });
}

void describe_runs(const Examination& examination, Review& review) {
  const advice::Advice& advice = examination.advice;
  const advice::Assessment& row = advice.rows[advice::kOwnRow];
  const advice::Study& study = advice.study;
  for (const advice::Risk& risk : advice::risks_of(advice, advice::kOwnRow))
    review.risks.push_back(risk_of(examination, risk));
  std::ranges::stable_sort(review.risks, {},
                           [](const Risk& risk) { return std::pair(!risk.is_unsafe, risk.is_usual); });
  if (review.finding >= Finding::single_point && review.settings.read.empty() &&
      review.settings.not_modelled.empty() && !review.settings.is_complete)
    review.finding = Finding::not_read;
  review.cluster = study.title;
  review.is_partial = study.is_partial;
  if (!row.candidate.warning.empty()) review.facts.push_back(say(kWarnedOf, row.candidate.warning));
  if (UserText times =
          in_both(advice, [](const advice::Wording& words) { return words.times(advice::kOwnRow); });
      !times.empty())
    review.facts.push_back(std::move(times));
}

std::optional<advice::Advice> compare_settings(config::Settings from, const config::Parameters& to,
                                               std::size_t members, const Registry& registry,
                                               const ReviewOptions& options) try {
  advice::ClusterRequest request{.nodes = advice::SizeRange{members, members}};
  request.has_lease = from.parameters.strategy == "lease-majority" || to.strategy == "lease-majority";
  const advice::Cluster cluster = system_of(from.product).fit_cluster(from, request);
  const Examination planned =
      prepare_review(from.parameters, advice::campaign_for(request, cluster, {}), registry);
  advice::Search search(planned.advice.study, planned.prepared, registry,
                        {.purpose = advice::Purpose::review, .changes = {to}, .only_compares = true});
  finish_search(search, options);
  if (search.advice().focus == advice::kOwnRow) return {};
  return search.advice();
} catch (const BadInput&) {
  return {};
}

PendingReview begin_review(config::Settings settings, advice::ClusterRequest request,
                           const LoadedPrograms& programs, const Registry& registry,
                           const ReviewOptions& options) {
  const ReviewedSystem& system = system_of(settings.product);
  system.check_fields(request);
  request.add_facts_of(settings);
  add_manifests(settings, request);
  const UserText scope = keep_one_centre(settings, request);
  advice::Cluster cluster = system.fit_cluster(settings, request);
  cluster.programs = programs;
  const PendingReview pending =
      system.begin(std::move(settings), advice::campaign_for(request, cluster, {}), registry, options);
  return {pending.search, [finish = pending.finish, scope] { return closed(finish(), scope); }};
}

}  // namespace netsplit::review
