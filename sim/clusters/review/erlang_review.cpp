// Runs the catalogue of Erlang with the user's settings. Erlang has no resolver, so there is no verdict.

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/fix.hpp"
#include "sim/clusters/review/reviewed_system.hpp"

namespace netsplit::review {
namespace {

constexpr Text kErlangNodes{"{} Erlang nodes", "{} nodos Erlang"};
constexpr Text kOverlapsStay{
    "prevent_overlapping_partitions is off, so the names of global can differ between nodes after a link fails.",
    "prevent_overlapping_partitions está desactivado, así que los nombres de global pueden diferir entre nodos cuando falla un enlace."};
constexpr Text kOverlapsPrevented{
    "prevent_overlapping_partitions is on. Keep it on if you use global, whose names it keeps consistent.",
    "prevent_overlapping_partitions está activado. No lo desactive si usa global, porque mantiene coherentes sus nombres."};
constexpr Text kWithoutLibcluster{
    "Not checked: libcluster. netsplit does not read its settings, and these runs have no discovery. Your nodes may reconnect where these stay apart.",
    "Sin comprobar: libcluster. netsplit no lee sus ajustes, y estas ejecuciones no tienen descubrimiento. Sus nodos pueden reconectarse donde estos siguen separados."};
constexpr Text kIdleMesh{
    "All nodes have these settings. They are connected to each other, and send only ticks.",
    "Todos los nodos tienen estos ajustes. Están conectados entre sí y solo envían ticks."};
constexpr Text kRabbitVerdict{
    "netsplit does not model how RabbitMQ handles partitions. This review covers only Erlang's connections.",
    "netsplit no modela cómo trata RabbitMQ las particiones. Esta revisión solo cubre las conexiones de Erlang."};
constexpr Text kChangeKernelKey{
    "Change {}, with the steps below. As a flag of the VM, the key reads",
    "Cambie {}, con los pasos de abajo. Como opción de la VM, la clave se escribe así"},
    kChangeInRabbit{"Change {}, with the steps below. In rabbitmq.conf, the key reads",
                    "Cambie {}, con los pasos de abajo. En rabbitmq.conf, la clave se escribe así"},
    kChangeInElixir{"Remove the value from {}, and put this flag into vm.args, with the steps below",
                    "Quite el valor de {} y ponga esta opción en vm.args, con los pasos de abajo"},
    kRemoveFrom{"Remove this key from {}", "Quite esta clave de {}"};
constexpr Text kBriefFaults{"Pauses and brief cuts last up to {}",
                            "Las pausas y los cortes breves duran hasta {}"};

Review erlang_concluded(Review review, const std::shared_ptr<Examination>& examination,
                        advice::Search& search) {
  const advice::Advice& advice = examination->advice = search.advice();
  const config::Settings& settings = review.settings;
  review.examination = examination;
  review.runs = advice.search_runs;
  describe_runs(*examination, review);
  review.finding = settings.product.family == config::Family::rabbitmq ? Finding::rabbitmq : Finding::erlang;
  review.only_lists_risks = review.finding == Finding::erlang;
  review.has_other_flaw =
      std::ranges::any_of(review.risks, [](const Risk& risk) { return risk.remedy.has_value(); });
  const config::Parameters& own = settings.parameters;
  review.remarks.push_back(say(
      own == config::with_value(own, config::kPreventOverlap, "false") ? kOverlapsStay : kOverlapsPrevented));
  if (settings.has_libcluster) review.remarks.insert(review.remarks.begin(), say(kWithoutLibcluster));
  std::ranges::copy(review.remarks, std::back_inserter(review.facts));
  review.assumed = settings.assumed;
  review.assumed.push_back(say(kIdleMesh));
  review.assumed.push_back(advice.study.names.sentence(
      say(kBriefFaults, duration_text(advice.study.longest_pause)), config::Field::longest_pause));
  return review;
}

/// RabbitMQ's users write the key into rabbitmq.conf, and all others into vm.args.
std::string line_of(const config::Change& change, const config::Settings& files) {
  return files.product.family == config::Family::rabbitmq && !change.removes_key ? change.text()
                                                                                 : change.flag();
}

const Text& heading_for(const config::Settings& files) {
  if (files.product.family == config::Family::rabbitmq) return kChangeInRabbit;
  return files.is_elixir ? kChangeInElixir : kChangeKernelKey;
}

class ReviewedErlang final : public ReviewedSystem {
 public:
  void check_fields(const advice::ClusterRequest& request) const override {
    using config::Field;
    for (const Field field : {Field::failover, Field::longest_cut, Field::discovery, Field::seed_nodes,
                              Field::expendable, Field::sharding})
      if (request.has(field)) throw request.names.error(field, say(kOnlyForAkka));
    if (request.has_lease) throw request.names.error(Field::lease, say(kOnlyForAkka));
    constexpr Text kNotForErlang{"this flag does not apply to Erlang", "esta opción no vale para Erlang"};
    for (const Field field : {Field::zones, Field::zone, Field::surge, Field::lease_zone, Field::faults,
                              Field::workload, Field::min_ready, Field::roles})
      if (request.has(field)) throw request.names.error(field, say(kNotForErlang));
  }

  /// Only the number of nodes and the longest pause count.
  advice::Cluster fit_cluster(config::Settings&, advice::ClusterRequest& request) const override {
    const std::size_t nodes = advice::read_cluster(request).size();
    request = advice::ClusterRequest{.names = request.names,
                                     .nodes = advice::SizeRange{nodes, nodes},
                                     .system = std::string(advice::kErlang),
                                     .goal = request.goal};
    return advice::read_cluster(request);
  }

  PendingReview begin(config::Settings settings, const advice::Campaign& campaign, const Registry& registry,
                      const ReviewOptions& options) const override {
    const auto examination =
        std::make_shared<Examination>(prepare_review(settings.parameters, campaign, registry));
    advice::Study study = examination->advice.study;
    study.title = say(kErlangNodes, study.members());
    const auto search = std::make_shared<advice::Search>(
        study, examination->prepared, registry, advice::SearchOptions{.purpose = advice::Purpose::review});
    return {search, [settings = std::move(settings), examination, search, &options] {
              finish_search(*search, options);
              return erlang_concluded({settings}, examination, *search);
            }};
  }

  std::vector<std::string> lines(const config::Parameters& to, const config::Settings& from) const override {
    std::vector<std::string> all;
    for (const config::Change& change : config::changes_to(to, from)) all.push_back(change.text());
    return all;
  }

  std::vector<std::string> shown_lines(const config::Parameters& to,
                                       const config::Settings& from) const override {
    std::vector<std::string> all;
    for (const config::Change& change : config::changes_to(to, from)) all.push_back(line_of(change, from));
    return all;
  }

  std::optional<advice::Page::Fix> fix_of_one_key(const config::Change& change, const std::string& place,
                                                  const config::Settings& from,
                                                  Language language) const override {
    const config::Procedure steps = config::procedure_from({change}, from);
    if (change.removes_key)
      return advice::fix_with(format(language, kRemoveFrom, place), {change.key}, steps, language);
    if (steps.rollout != config::Rollout::live) return {};
    return advice::fix_with(format(language, heading_for(from), place), {line_of(change, from)}, steps,
                            language);
  }

  void amend(const Review& review, advice::Page& page) const override {
    if (review.finding == Finding::rabbitmq) page.verdict = {{format(page.language, kRabbitVerdict)}};
  }
};

}  // namespace

const ReviewedSystem& reviewed_erlang() {
  static const ReviewedErlang system;
  return system;
}

}  // namespace netsplit::review
