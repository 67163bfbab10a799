// Runs the catalogue with the user's settings, with Pekko's defaults, and with the changes that may help.

#include <algorithm>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/clusters/advice/page/verdict.hpp"
#include "sim/clusters/advice/search/processes.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/config/system_keys.hpp"
#include "sim/clusters/review/reviewed_system.hpp"
#include "sim/clusters/review/short_hunt.hpp"

namespace netsplit::review {
namespace {

using advice::Ending;
using config::Parameters;

constexpr Text kEveryoneHasRole{"All members have the strategy's role",
                                "Todos los miembros tienen el rol de la estrategia"};
constexpr Text kNobodyHasRole{"no member has the strategy's role {}",
                              "ningún miembro tiene el rol de la estrategia, {}"};
constexpr Text kOldestIsReferee{"The referee is the oldest member.", "El árbitro es el miembro más antiguo."};
constexpr Text kTooFewMembers{"min-nr-of-members is {}, so a cluster of {} members never comes up",
                              "min-nr-of-members vale {}, así que un clúster de {} miembros nunca arranca"};
constexpr Text kPauseDoubles{"A pause of the oldest member can give two singletons if it exceeds {}.",
                             "Una pausa del miembro más antiguo puede dar dos instancias si supera los {}."};
constexpr Text kSafePause{"Pauses last up to {}, and one of {} must not give two singletons",
                          "Las pausas duran hasta {}, y una de {} no debe dar dos instancias"};

constexpr Text kNeedsUpgrade{
    "{} does not include the resolver, so this change needs version {} or later.",
    "{} no incluye el resolutor, así que este cambio necesita la versión {} o una posterior."};

/// Returns the changes to try, the smallest first.
std::vector<Parameters> alternatives_to(const Parameters& own, Parameters defaults,
                                        const advice::Study& study, const advice::Cluster& cluster) {
  const double now = own.seconds(config::kStableAfter);
  const double enough =
      std::max({now, defaults.seconds(config::kStableAfter),
                5 * std::ceil(advice::in_seconds(advice::safe_pause(cluster.longest_pause)) / 10)});
  const auto waiting = [](const Parameters& base, double seconds) {
    return config::with_value(base, config::kStableAfter, fmt::format("{}s", seconds));
  };
  std::vector<Parameters> singles = config::single_resets(own, cluster.size()), all;
  singles.push_back(config::with_strategy(own, "keep-majority"));
  if (own.has_resolver()) singles.push_back(waiting(own, enough));
  for (const std::string& role : study.lasting_roles)
    if (!cluster.expendable.empty())
      singles.push_back({"keep-majority", {{"role", "role " + role}}, own.values});
  // A change cannot name these keys, so they stay.
  for (const auto& [parameter, value] : own.values)
    if (!cluster_key_of(parameter)) defaults.values[parameter] = value;
  const auto add = [&](const Parameters& one) {
    if (one != own && !std::ranges::contains(all, one)) all.push_back(one);
  };
  for (const Parameters& one : singles) add(one);
  for (const Parameters& one : singles) add(waiting(one, enough));
  add(waiting(defaults, enough));
  if (own.has_resolver()) add(waiting(own, std::max(45.0, enough)));
  std::vector<std::int64_t> times = advice::stable_after_seconds(cluster);
  std::ranges::stable_sort(
      times, {}, [&](std::int64_t seconds) { return std::fabs(static_cast<double>(seconds) - now); });
  singles.insert(singles.begin(), own);
  singles.push_back(defaults);
  for (const Parameters& base : singles)
    for (const std::int64_t seconds : times)
      if (!cluster.goal.empty() && base.has_resolver()) add(waiting(base, static_cast<double>(seconds)));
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

  advice::Search& begin() {
    const Parameters own = review_.settings.parameters =
        parameters_in(campaign_.cluster, names(), review_.settings);
    // The settings for joining do not affect these faults.
    for (const auto& [parameter, value] : own.values)
      if (parameter.starts_with("membership.") && !parameter.ends_with("-interval"))
        defaults_.values[parameter] = value;
    examination_ = std::make_shared<Examination>(prepare(own));
    advice::Study study = examination_->advice.study;
    study.system = review_.settings.product.name();
    study.has_lease =
        study.has_lease || own.strategy == "lease-majority" || own.values.contains(config::kUseLease);
    if (!review_.settings.assumed_transport.empty()) study.transport = {};
    review_.settings.discovery = study.restarts.discovery;
    review_.settings.has_workload = !study.restarts.is_workload_assumed;
    return search_.emplace(study, examination_->prepared, registry_, search_options(own, study));
  }

  Review run(advice::Search& search) {
    const Parameters own = review_.settings.parameters;
    finish(search);
    conclude(search.advice());
    ShortHunt hunter(campaign_, registry_, options_, review_);
    // A hunt cannot reject the defaults, so it would change neither the exit code nor the fix.
    const bool is_settled = own == defaults_ || (review_.has_unsafe_fault() && review_.fix == defaults_);
    if (own.has_resolver() && review_.finding != Finding::two_clusters &&
        (!is_settled || options_.is_exhaustive))
      hunt_own(hunter, search);
    if (review_.fix && std::ranges::none_of(review_.risks, &Risk::is_unsafe)) hunt_fix(hunter, search);
    examination_->advice = search.advice();
    note_hunted_risks(hunter, examination_->advice);
    review_.examination = examination_;
    describe(*examination_);
    return std::move(review_);
  }

 private:
  const config::FieldNames& names() const { return campaign_.request.names; }

  Examination prepare(const Parameters& own) const {
    // The smallest cluster of a range must come up too.
    if (const auto sizes = advice::requests_by_size(campaign_.request); sizes.size() > 1) {
      config::Settings copy = review_.settings;
      parameters_in(advice::read_cluster(sizes.back()), names(), copy);
    }
    return prepare_review(own, campaign_, registry_);
  }

  advice::SearchOptions search_options(const Parameters& own, const advice::Study& study) const {
    advice::SearchOptions options{
        .is_exhaustive = options_.is_exhaustive, .purpose = advice::Purpose::review, .defaults = defaults_};
    if (!study.restarts.discovery.empty() && study.restarts.discovery != config::kBootstrap)
      options.defaults.values.emplace(config::kDiscovery, config::kBootstrap);
    // Fixed addresses are no default, so their risk in a rollout is not a usual one.
    if (study.restarts.keeps_addresses)
      options.defaults.values.emplace(config::kPreStop, defaults_.text(config::kStableAfter));
    options.changes = alternatives_to(own, defaults_, study, campaign_.cluster);
    return options;
  }

  void finish(advice::Search& search) {
    finish_search(search, options_, review_.hunted);
    review_.runs = search.advice().search_runs;
  }

  void conclude(const advice::Advice& advice) {
    const advice::Assessment& own = advice.rows[advice::kOwnRow];
    const auto note = [&](Finding finding) { review_.finding = std::min(review_.finding, finding); };
    for (const advice::FaultIndex f : own.cells.ids())
      if (advice::counts_as_unsafe(advice, advice::kOwnRow, f))
        note(own.cells[f].ending() == Ending::unsafe_at_end ? Finding::two_clusters
                                                            : Finding::two_singletons);
    if (!own.candidate.warning.empty()) note(Finding::warned);
    if (review_.settings.parameters.strategy == "none") note(Finding::no_resolver);
    if (own.single_point) note(Finding::single_point);
    review_.has_other_flaw = advice::has_restart_risk(advice, advice::kOwnRow) || !own.missed.empty();
    review_.fix.reset();
    if (advice.focus != advice::kOwnRow) review_.fix = advice.rows[advice.focus].candidate.settings;
  }

  /// The hunt restarts no member.
  static Parameters as_hunted(Parameters parameters) {
    for (const char* of_restarts : {config::kDiscovery, config::kPreStop})
      parameters.values.erase(of_restarts);
    return parameters;
  }

  /// Moves the choice to a row that withstands the cuts which split `flawed`, or else to the user's settings.
  /// The present choice is preferred. Returns whether there is such a row.
  bool choose_against(ShortHunt& hunter, advice::Search& search, const Parameters& flawed) {
    const advice::Advice& advice = search.advice();
    std::vector<advice::RowIndex> rows = advice.rows.ids();
    std::erase_if(rows, [&](advice::RowIndex r) {
      const advice::Assessment& row = advice.rows[r];
      return r == advice::kOwnRow || row.candidate.is_variation || !row.is_available() || !row.passes() ||
             row.missed.size() > advice.rows[advice.focus].missed.size();
    });
    const auto settings_of = [&](advice::RowIndex r) { return advice.rows[r].candidate.settings; };
    const Parameters chosen = as_hunted(settings_of(advice.focus));
    std::ranges::stable_sort(rows, {}, [&](advice::RowIndex r) { return settings_of(r) != chosen; });
    const auto found = std::ranges::find_if(
        rows, [&](advice::RowIndex r) { return hunter.withstands(settings_of(r), flawed); });
    const advice::RowIndex row = found == rows.end() ? advice::kOwnRow : *found;
    search.choose(row);
    finish(search);
    const bool helps = row != advice::kOwnRow && search.advice().rows[row].passes();
    if (!helps) search.choose(advice::kOwnRow);
    finish(search);
    return helps;
  }

  /// Cuts that the defaults withstand make the user's settings unsafe.
  void hunt_own(ShortHunt& hunter, advice::Search& search) {
    const Parameters own = review_.settings.parameters;
    std::optional<Risk> risk = hunter.risk_of(own);
    if (!risk) return;
    if (hunter.withstands(defaults_, own)) {
      risk->is_unsafe = true;
      risk->is_usual = false;
      review_.finding = Finding::two_clusters;
      if (choose_against(hunter, search, own)) set_remedy(search.advice(), search.advice().focus, *risk);
      conclude(search.advice());
    }
    review_.risks.push_back(std::move(*risk));
  }

  /// A fix must pass its own review.
  void hunt_fix(ShortHunt& hunter, advice::Search& search) {
    const Parameters fix = as_hunted(review_.fix.value());
    if (fix == review_.settings.parameters ||
        config::with_value(fix, config::kStableAfter, defaults_.text(config::kStableAfter)) == defaults_ ||
        !hunter.risk_of(fix) || !hunter.withstands(defaults_, fix))
      return;
    choose_against(hunter, search, fix);
    conclude(search.advice());
  }

  /// The settings of the answer always get a hunt, whatever the verdict is.
  void note_hunted_risks(ShortHunt& hunter, advice::Advice& advice) {
    const Parameters chosen = as_hunted(review_.fix.value_or(review_.settings.parameters));
    const auto risk = chosen.has_resolver() ? hunter.risk_of(chosen) : std::nullopt;
    if (risk && review_.fix) advice.hunted.push_back({advice.focus, risk->title});
    else if (risk && review_.risks.empty()) review_.risks.push_back(*risk);
    for (const Risk& own : review_.risks)
      if (!own.is_unsafe) advice.hunted.push_back({advice::kOwnRow, own.title});
  }

  void describe(const Examination& examination) {
    const advice::Advice& advice = examination.advice;
    const advice::Assessment& row = advice.rows[advice::kOwnRow];
    const advice::Study& study = advice.study;
    describe_runs(examination, review_);
    if (row.pause_doubling)
      review_.facts.push_back(say(kPauseDoubles, advice::Wording::at_least(row.pause_doubling)));
    const auto english = advice::Wording(advice, Language::english).discovery_advice(),
               spanish = advice::Wording(advice, Language::spanish).discovery_advice();
    for (std::size_t i = 0; i < english.size(); ++i) review_.restarts.push_back({english[i], spanish[i]});
    review_.assumed = review_.settings.assumed;
    if (review_.settings.assumed_transport.empty()) review_.assumed.push_back(say(advice::kAssumedTransport));
    review_.assumed.push_back(names().sentence(say(kSafePause, duration_text(study.longest_pause),
                                                   duration_text(advice::safe_pause(study.longest_pause))),
                                               config::Field::longest_pause));
    std::ranges::copy(campaign_.cluster.assumed, std::back_inserter(review_.assumed));
  }

  Review review_;
  std::shared_ptr<Examination> examination_;
  std::optional<advice::Search> search_;
  advice::Campaign campaign_;
  const Registry& registry_;
  const ReviewOptions& options_;
  Parameters defaults_{"keep-majority"};
};

/// Puts neighbouring keys with the same path into a block, so that the lines fit a terminal.
std::vector<std::string> in_blocks(const std::vector<std::string>& flat) {
  std::vector<std::string> lines;
  std::string open;
  for (const std::string& line : flat) {
    if (line.starts_with('#')) {
      lines.insert(lines.begin(), line);
      continue;
    }
    const std::size_t value = line.find(" = ") + 2;
    if (open.empty() || !line.starts_with(open + ".")) {
      if (!open.empty()) lines.emplace_back("}");
      open = line.substr(0, line.rfind('.', value));
      lines.push_back(open + " {");
    }
    const std::string key = "  " + line.substr(open.size() + 1, value - open.size() - 1);
    if (key.size() + line.size() - value + 2 <= kPageWidth) lines.push_back(key + line.substr(value));
    else lines.insert(lines.end(), {key, "   " + line.substr(value)});
  }
  if (!open.empty()) lines.emplace_back("}");
  return lines;
}

class ReviewedAkka final : public ReviewedSystem {
 public:
  PendingReview begin(config::Settings settings, const advice::Campaign& campaign, const Registry& registry,
                      const ReviewOptions& options) const override {
    const auto reviewer = std::make_shared<AkkaReviewer>(std::move(settings), campaign, registry, options);
    const std::shared_ptr<advice::Search> search(reviewer, &reviewer->begin());
    return {search, [reviewer, search] { return reviewer->run(*search); }};
  }

  std::vector<std::string> lines(const config::Parameters& to, const config::Settings& from) const override {
    std::vector<std::string> all;
    for (const config::Change& change : config::changes_to(to, from)) all.push_back(change.line(from.root));
    return all;
  }

  std::vector<std::string> shown_lines(const config::Parameters& to,
                                       const config::Settings& from) const override {
    return in_blocks(lines(to, from));
  }

  bool has_blocks() const override { return true; }

  void amend(const Review& review, advice::Page& page) const override {
    const config::Product& product = review.settings.product;
    if (review.fix && !product.has_resolver() && !review.settings.parameters.has_resolver())
      page.leads.push_back(format(page.language, kNeedsUpgrade, product.name(),
                                  product.family == config::Family::akka ? "2.6.6" : "1.4"));
  }
};

}  // namespace

Parameters parameters_in(const advice::Cluster& cluster, const config::FieldNames& names,
                         config::Settings& settings) {
  Parameters parameters = settings.parameters;
  const clusters::ModelledCluster& model = cluster.model;
  if (!settings.role.empty()) {
    const std::size_t with_role = model.with_role(settings.role).size();
    if (with_role == 0 && !model.telling_roles().empty())
      throw names.error(config::Field::members, say(kNobodyHasRole, shown(settings.role)));
    if (with_role == 0)
      settings.assumed.push_back(names.sentence(say(kEveryoneHasRole), config::Field::members));
    else if (with_role < cluster.size()) parameters.of_strategy["role"] = "role " + settings.role;
  }
  if (parameters.strategy == "keep-referee") {
    const auto referee = model.live.find(settings.referee);
    if (!referee) settings.assumed.push_back(say(kOldestIsReferee));
    parameters.of_strategy["address"] = model.members[referee ? referee->index() : model.oldest].name;
  }
  if (const double least = parameters.number("membership.min-nr-of-members");
      least > static_cast<double>(cluster.size()))
    throw names.error(config::Field::nodes, say(kTooFewMembers, fmt::to_string(least), cluster.size()));
  return parameters;
}

const ReviewedSystem& reviewed_akka() {
  static const ReviewedAkka system;
  return system;
}

}  // namespace netsplit::review
