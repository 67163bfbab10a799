// Runs the catalogue with the user's settings, with Pekko's defaults, and with the changes that may help.

#include <algorithm>
#include <cmath>
#include <deque>

#include "sim/base/display.hpp"
#include "sim/batch/runner.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/review/short_hunt.hpp"

namespace netsplit::review {
namespace {

using advice::Ending;
using config::Parameters;

constexpr Text kEveryoneHasRole{"All members have the strategy's role (--members).",
                                "Todos los miembros tienen el rol de la estrategia (--members)."};
constexpr Text kNobodyHasRole{"no member has the strategy's role {}",
                              "ningún miembro tiene el rol de la estrategia, {}"};
constexpr Text kOldestIsReferee{"The referee is the oldest member.", "El árbitro es el miembro más antiguo."};
constexpr Text kTooFewMembers{"min-nr-of-members is {}, so a cluster of {} members never comes up",
                              "min-nr-of-members vale {}, así que un clúster de {} miembros nunca arranca"};
constexpr Text kUnfinished{"some runs with these settings did not finish",
                           "algunas ejecuciones con estos ajustes no terminaron"};
constexpr Text kFailover{"After a crash, the singleton runs again within {}.",
                         "Tras una caída, la instancia única vuelve a funcionar en {} como máximo."};
constexpr Text kPauseSurvived{"No member was downed in pauses of up to {}.",
                              "No hubo ninguna baja con pausas de hasta {}."};
constexpr Text kPauseDoubles{"A pause of the oldest member gives two singletons from {} on.",
                             "Una pausa del miembro más antiguo da dos instancias a partir de {}."};
constexpr Text kNeedsUpgrade{
    "{} does not include the resolver, so the change below needs a newer version.",
    "{} no incluye el resolutor, así que el cambio de abajo necesita una versión más reciente."};
constexpr Text kWarnedOf{"Warning: {}.", "Aviso: {}."};
constexpr Text kSafePause{
    "Pauses last up to {}, and one of {} must not give two singletons (--longest-pause).",
    "Las pausas duran hasta {}, y una de {} no debe dar dos instancias (--longest-pause)."};
constexpr Text kNeedsThird{
    "No tested setting without a lease survives the loss of any member or zone. That takes at least three members, in one zone or in three.",
    "Ningún ajuste probado sin concesión resiste la pérdida de cualquier miembro o zona. Hacen falta al menos tres miembros, en una zona o en tres."};

/// The runs of one setting.
struct Tested {
  Parameters parameters;
  batch::Prepared prepared;
  advice::Advice advice;

  const advice::Assessment& row() const { return advice.rows.front(); }
  Ending ending(std::size_t fault) const { return row().cells[fault].worst->ending; }
};

/// Returns the changes to try, the smallest first.
std::vector<Parameters> alternatives_to(const Parameters& own, const Parameters& defaults,
                                        const advice::Cluster& cluster) {
  const double now = own.seconds(config::kStableAfter, 20);
  const double enough = std::max(
      {now, 20.0, 5 * std::ceil(advice::in_seconds(advice::safe_pause(cluster.longest_pause)) / 10)});
  const auto waiting = [](const Parameters& base, double seconds) {
    return config::with_value(base, config::kStableAfter, fmt::format("{}s", seconds));
  };
  std::vector<Parameters> singles = config::single_resets(own, cluster.size()), all;
  singles.push_back(config::with_strategy(own, "keep-majority"));
  if (own.has_resolver()) singles.push_back(waiting(own, enough));
  const auto add = [&](const Parameters& one) {
    if (one != own && std::ranges::count(all, one) == 0) all.push_back(one);
  };
  for (const Parameters& one : singles) add(one);
  for (const Parameters& one : singles) add(waiting(one, enough));
  add(waiting(defaults, enough));
  if (own.has_resolver()) add(waiting(own, std::max(45.0, enough)));
  add(waiting(config::with_strategy(own, "lease-majority"), enough));
  return all;
}

class AkkaReviewer {
 public:
  AkkaReviewer(config::Settings settings, advice::Campaign campaign, const Registry& registry,
               const ReviewOptions& options)
      : review_{std::move(settings)},
        campaign_(std::move(campaign)),
        registry_(registry),
        options_(options) {}

  Review run() {
    review_.settings.parameters = parameters_in(campaign_.cluster, review_.settings);
    // Restarts do not count in the rule, so only the user's settings meet them.
    const auto is_restart = [](const auto& placed) {
      return placed.fault.kind == advice::FaultKind::restart;
    };
    std::ranges::stable_sort(campaign_.faults, {}, is_restart);
    const Tested& own = test(review_.settings.parameters);
    if (!std::ranges::all_of(campaign_.faults, is_restart)) std::erase_if(campaign_.faults, is_restart);
    // The settings for joining do not affect these faults.
    for (const auto& [parameter, value] : own.parameters.values)
      if (parameter.starts_with("membership.") && !parameter.ends_with("-interval"))
        defaults_.values[parameter] = value;
    alternatives_ = alternatives_to(own.parameters, defaults_, campaign_.cluster);
    for (const advice::Risk& risk : advice::risks_of(own.advice))
      // Without a lease, that fault is an ordinary crash.
      if (own.parameters.strategy == "lease-majority" ||
          own.advice.study.faults[risk.fault].name != "crash-without-lease")
        add_risk(own, risk.fault);
    conclude(own);
    if (own.parameters.has_resolver() && review_.finding != Finding::two_clusters) {
      std::erase_if(alternatives_, [&](const Parameters& other) { return !test(other).row().passes(); });
      add_hunt(campaign_, defaults_, alternatives_, registry_, options_, review_);
    }
    describe(own);
    if (review_.finding >= Finding::single_point && review_.settings.read.empty() &&
        review_.settings.not_modelled.empty())
      review_.finding = Finding::not_read;
    std::ranges::stable_sort(review_.risks, {},
                             [](const Risk& risk) { return std::pair(!risk.is_unsafe, risk.is_usual); });
    return std::move(review_);
  }

 private:
  const Tested& test(const Parameters& parameters) {
    if (const auto known = std::ranges::find(tested_, parameters, &Tested::parameters);
        known != tested_.end())
      return *known;
    batch::Plan plan;
    plan.sets = parameters.sets("");
    advice::add_study(campaign_, {}, plan);
    auto study = advice::study_of(plan);
    Problems problems;
    auto prepared = batch::prepare(std::move(plan), registry_, problems);
    if (!prepared)
      throw BadInput("review", problems.sorted().front().message, problems.sorted().front().hint);
    batch::Store store("", *prepared);
    const auto go_on = [&](const batch::Progress& progress) {
      options_.progress(review_.runs + progress.done());
      return true;
    };
    review_.runs += batch::run_batch(*prepared, registry_, store, {options_.jobs, {}, go_on}).done();
    advice::Advice advice =
        study ? advice::advice_for(std::move(*study), *prepared, store) : advice::Advice{};
    if (advice.finding == advice::Finding::incomplete) throw BadInput("review", say(kUnfinished));
    return tested_.emplace_back(Tested{parameters, std::move(*prepared), std::move(advice)});
  }

  /// Whether `other` has no failure of the rule that `own` lacks.
  static bool adds_no_failure(const Tested& other, const Tested& own) {
    const advice::Assessment &row = other.row(), &before = own.row();
    for (std::size_t f = 0; f < row.cells.size(); ++f)
      if (row.cells[f].is_unsafe && (!before.cells[f].is_unsafe || other.ending(f) > own.ending(f)))
        return false;
    return (row.candidate.warning.empty() || !before.candidate.warning.empty()) &&
           (!row.single_point || !before.passes());
  }

  void add_risk(const Tested& own, std::size_t fault) {
    const advice::Cell& cell = own.row().cells[fault];
    const advice::Fault& about = own.advice.study.faults[fault];
    const Tested& usual = test(defaults_);
    const auto harm = [&](Language language) {
      return advice::Wording(own.advice, language).ending(*cell.worst);
    };
    Risk risk{about.name, about.title, {harm(Language::english), harm(Language::spanish)}, cell.share};
    // A pause that the user has named must be safe, whatever the defaults do.
    const bool is_required =
        about.kind == advice::FaultKind::pause && campaign_.request.value("longest-pause");
    const bool is_shared = usual.ending(fault) == own.ending(fault);
    risk.is_unsafe = cell.is_unsafe && (is_required || !is_shared || !usual.row().cells[fault].is_unsafe);
    risk.is_usual = is_shared && !risk.is_unsafe;
    const auto removes = [&](const Parameters& other) {
      const Tested& tested = test(other);
      const bool is_better = risk.is_unsafe
                                 ? !tested.row().cells[fault].is_unsafe
                                 : tested.ending(fault) < std::min(own.ending(fault), Ending::cut_off);
      const bool is_united = own.ending(fault) == Ending::two_clusters && !risk.is_unsafe &&
                             tested.ending(fault) < Ending::two_clusters;
      return (is_better || is_united) && adds_no_failure(tested, own);
    };
    if (const auto remedy = std::ranges::find_if(alternatives_, removes); remedy != alternatives_.end())
      risk.remedy = *remedy;
    risk.scenario = own.prepared.plan.scenarios[own.prepared.configuration_of(cell.worst->run).scenario].path;
    risk.overrides = own.prepared.overrides_of(cell.worst->run);
    if (own.ending(fault) == Ending::all_stop)
      risk.overrides.sets.emplace_back(R"(/expect/-={"finally":"not nobody-serves"})");
    if (risk.is_unsafe)
      review_.finding =
          std::min(review_.finding, own.ending(fault) == Ending::two_clusters ? Finding::two_clusters
                                                                              : Finding::two_singletons);
    review_.risks.push_back(std::move(risk));
  }

  void conclude(const Tested& own) {
    const advice::Assessment& row = own.row();
    Finding& finding = review_.finding;
    if (!row.candidate.warning.empty()) finding = std::min(finding, Finding::warned);
    if (row.single_point || own.parameters.strategy == "none")
      finding =
          std::min(finding, own.parameters.strategy == "none" ? Finding::no_resolver : Finding::single_point);
    if (finding == Finding::safe) return;
    // A lease needs a service that the user may not have.
    const auto is_at_hand = [&](const Parameters& other) {
      return other.strategy != "lease-majority" || other.strategy == own.parameters.strategy;
    };
    auto fix = std::ranges::find_if(alternatives_, [&](const Parameters& other) {
      return is_at_hand(other) && test(other).row().passes();
    });
    if (fix == alternatives_.end()) {
      if (test(defaults_).row().single_point) review_.facts.push_back(say(kNeedsThird));
      if (finding != Finding::single_point)
        fix = std::ranges::find_if(alternatives_, [&](const Parameters& other) {
          return is_at_hand(other) && test(other).row().is_safe();
        });
    }
    if (fix != alternatives_.end()) review_.fix = *fix;
  }

  void describe(const Tested& own) {
    const advice::Assessment& row = own.row();
    const advice::Study& study = own.advice.study;
    review_.cluster = study.title;
    review_.is_partial = study.is_partial;
    if (!row.candidate.warning.empty())
      review_.facts.insert(review_.facts.begin(), say(kWarnedOf, row.candidate.warning));
    if (row.failover && !row.single_point)
      review_.facts.push_back(say(kFailover, advice::Wording::at_most(row.failover)));
    if (row.pause_survived && own.parameters.strategy != "none")
      review_.facts.push_back(say(kPauseSurvived, advice::Wording::at_least(row.pause_survived)));
    if (row.pause_doubling)
      review_.facts.push_back(say(kPauseDoubles, advice::Wording::at_least(row.pause_doubling)));
    if (const config::Product& product = review_.settings.product;
        review_.fix && !product.has_resolver() && !own.parameters.has_resolver())
      review_.facts.push_back(say(kNeedsUpgrade, product.name()));
    const auto english = advice::Wording(own.advice, Language::english).discovery_advice(),
               spanish = advice::Wording(own.advice, Language::spanish).discovery_advice();
    for (std::size_t i = 0; i < english.size(); ++i) review_.restarts.push_back({english[i], spanish[i]});
    review_.assumed = review_.settings.assumed;
    if (review_.settings.assumed_transport.empty()) review_.assumed.push_back(say(advice::kAssumedTransport));
    review_.assumed.push_back(say(kSafePause, duration_text(study.longest_pause),
                                  duration_text(advice::safe_pause(study.longest_pause))));
    std::ranges::copy(campaign_.cluster.assumed, std::back_inserter(review_.assumed));
  }

  Review review_;
  advice::Campaign campaign_;
  const Registry& registry_;
  const ReviewOptions& options_;
  Parameters defaults_{"keep-majority"};
  std::vector<Parameters> alternatives_;
  std::deque<Tested> tested_;
};

}  // namespace

Parameters parameters_in(const advice::Cluster& cluster, config::Settings& settings) {
  Parameters parameters = settings.parameters;
  const clusters::ModelledCluster& model = cluster.model;
  if (!settings.role.empty()) {
    const std::size_t with_role = model.with_role(settings.role).size();
    if (with_role == 0 && !model.telling_roles().empty())
      throw BadInput("--members", say(kNobodyHasRole, shown(settings.role)));
    if (with_role == 0) settings.assumed.push_back(say(kEveryoneHasRole));
    else if (with_role < cluster.size()) parameters.of_strategy["role"] = "role " + settings.role;
  }
  if (parameters.strategy == "keep-referee") {
    const auto referee = model.live.find(settings.referee);
    if (!referee) settings.assumed.push_back(say(kOldestIsReferee));
    parameters.of_strategy["address"] = model.members[referee ? referee->index() : model.oldest].name;
  }
  if (const auto least = parameters.values.find("membership.min-nr-of-members");
      least != parameters.values.end() && std::stoul(least->second) > cluster.size())
    throw BadInput("--nodes", say(kTooFewMembers, least->second, cluster.size()));
  return parameters;
}

Review review_akka(config::Settings settings, const advice::Campaign& campaign, const Registry& registry,
                   const ReviewOptions& options) {
  return AkkaReviewer(std::move(settings), campaign, registry, options).run();
}

}  // namespace netsplit::review
