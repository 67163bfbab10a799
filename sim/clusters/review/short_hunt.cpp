#include "sim/clusters/review/short_hunt.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::review {
namespace {

constexpr Text kHuntedSplit{"the links between {{{}}} and {{{}}} fail for {}",
                            "fallan los enlaces entre {{{}}} y {{{}}} durante {}"},
    kHuntedOneWay{"the messages from {{{}}} to {{{}}} are lost for {}",
                  "se pierden los mensajes de {{{}}} a {{{}}} durante {}"},
    kHuntedLater{"{}, and {} after that begins, {}", "{} y, {} después de su inicio, {}"};
constexpr Text kHuntedHarm{"two clusters", "dos clústeres"};
constexpr Text kHuntedRisk{"If {}, the cluster can split into two clusters.",
                           "Si {}, el clúster puede dividirse en dos clústeres."};
constexpr std::uint64_t kConfirmingSeeds = 20;

/// Returns the cuts with `extra` more time after each of the moments. Requires that no gap becomes negative.
hunt::Candidate stretched(hunt::Candidate cuts, const std::vector<Duration>& moments, Duration extra) {
  const auto moved = [&](Duration time) {
    return time + extra * std::ranges::count_if(moments, [&](Duration moment) { return moment < time; });
  };
  for (Json& step : cuts.tree["timeline"].items())
    if (const auto at = hunt::time_in(step, "at"), lasts = hunt::time_in(step, "for"); at && lasts)
      step.add("at", hunt::text_of_time(moved(*at)))
          .add("for", hunt::text_of_time(moved(*at + *lasts) - moved(*at)));
  cuts.tree.add("length", hunt::text_of_time(moved(*hunt::time_in(cuts.tree, "length"))));
  return cuts;
}

/// Returns the cuts, and the same cuts in the rhythm of a stable-after that is longer by `extra`.
std::vector<hunt::Candidate> retimings(const hunt::Candidate& cuts, Duration extra) {
  std::vector<Duration> moments;
  for (const Json& step : cuts.tree.find("timeline")->items())
    if (const auto at = hunt::time_in(step, "at"), lasts = hunt::time_in(step, "for"); at && lasts)
      moments = set_union(moments, {*at, *at + *lasts});
  std::vector<std::vector<Duration>> choices{{}};
  for (std::size_t m = 0; m + 1 < moments.size() && extra != Duration{0}; ++m)
    for (std::size_t c = choices.size(); c-- > 0 && moments[m + 1] + extra > moments[m];)
      choices.push_back(set_union(choices[c], {moments[m]}));
  std::vector<hunt::Candidate> all;
  all.reserve(choices.size());
  for (const std::vector<Duration>& choice : choices) all.push_back(stretched(cuts, choice, extra));
  return all;
}

/// A clause that says which links fail, and when.
UserText title_of(const hunt::Candidate& cuts) {
  using Tenths = std::chrono::duration<std::int64_t, std::deci>;
  const auto text = [](Duration time) { return duration_text(std::chrono::ceil<Tenths>(time)); };
  std::multimap<Duration, UserText> clauses;
  for (const Json& step : cuts.tree.find("timeline")->items()) {
    const bool is_one_way = step.find("cut") != nullptr;
    const Json* const sides = step.find(is_one_way ? "cut" : "split");
    if (sides == nullptr) continue;
    const std::string_view separator = is_one_way ? " -> " : " | ";
    const std::size_t middle = sides->text().find(separator);
    INVARIANT(middle != std::string::npos, "a drawn cut has two sides");
    clauses.emplace(
        hunt::time_in(step, "at").value(),
        say(is_one_way ? kHuntedOneWay : kHuntedSplit, sides->text().substr(0, middle),
            sides->text().substr(middle + separator.size()), text(hunt::time_in(step, "for").value())));
  }
  INVARIANT(!clauses.empty(), "a healthy cluster does not split");
  UserText title = clauses.begin()->second;
  for (auto next = std::next(clauses.begin()); next != clauses.end(); ++next)
    title = say(kHuntedLater, title, text(next->first - std::prev(next)->first), next->second);
  return title;
}

}  // namespace

ShortHunt::ShortHunt(const advice::Campaign& campaign, const Registry& registry, const ReviewOptions& options,
                     Review& review)
    : registry_(registry),
      options_(options),
      review_(review),
      trials_("cluster", registry, {}),
      runs_(
          std::clamp<std::uint64_t>(25'000 / (campaign.cluster.size() * campaign.cluster.size()), 20, 1000)) {
  advice::ClusterRequest request = campaign.request;
  request.faults.clear();
  // The hunt looks only for two clusters.
  advice::Cluster cluster = campaign.cluster;
  request.has_sharding = cluster.has_sharding = false;
  batch::Plan plan;
  advice::add_scenarios(advice::campaign_for(request, cluster, {"crash"}), {}, plan);
  path_ = plan.scenarios.front().path;
  tree_ = json_or_text(plan.scenarios.front().text);
  tree_["timeline"].items().pop_back();
}

std::optional<Risk> ShortHunt::risk_of(const config::Parameters& parameters) {
  auto cuts = find(parameters);
  if (!cuts) return {};
  Risk risk{"hunt", title_of(*cuts), say(kHuntedHarm), share(*cuts, parameters)};
  risk.is_hunted = risk.is_usual = true;
  risk.says = say(kHuntedRisk, risk.title);
  risk.without_remedy = say(advice::no_remedy_text(advice::NoRemedy::none_confirmed));
  risk.runs = kConfirmingSeeds;
  risk.harmed = static_cast<std::size_t>(std::lround(risk.share * kConfirmingSeeds));
  risk.scenario = path_;
  risk.overrides = {cuts->seed, parameters.sets(""), ""};
  risk.overrides.sets.insert(
      risk.overrides.sets.end(),
      {"/name=hunt", "/about=" + risk.title.en, "/length=" + cuts->tree["length"].text(),
       "/timeline=" + to_json_text(cuts->tree["timeline"])});
  return risk;
}

/// Another timeout may only move the bad moment, so the cuts also run in the rhythm of that timeout.
bool ShortHunt::withstands(const config::Parameters& other, const config::Parameters& own) {
  const std::chrono::duration<double> extra{other.seconds(config::kStableAfter) -
                                            own.seconds(config::kStableAfter)};
  return std::ranges::all_of(
             retimings(find(own).value(), std::chrono::round<std::chrono::milliseconds>(extra)),
             [&](const hunt::Candidate& one) { return share(one, other) == 0; }) &&
         !find(other);
}

std::optional<hunt::Candidate> ShortHunt::find(const config::Parameters& parameters) {
  for (const auto& [hunted, cuts] : found_)
    if (hunted == parameters) return cuts;
  const hunt::Quarry quarry = quarry_for(parameters);
  const hunt::Variation variation(quarry, trials_.blueprint({quarry.tree, 1}), {hunt::Kind::split});
  const auto number = options_.on_threads ? first_on_threads(variation) : first_in_processes(variation);
  review_.hunted += number.value_or(runs_);
  if (!number) return found_.emplace_back(parameters, std::nullopt).second;
  hunt::Candidate found = variation.draw(*number);
  for (std::size_t step = found.tree["timeline"].items().size(); step-- > tree_["timeline"].items().size();)
    if (hunt::Candidate fewer{hunt::without_step(found.tree, step), found.seed}; trials_.run(fewer).broken())
      found = std::move(fewer);
  return found_.emplace_back(parameters, std::move(found)).second;
}

double ShortHunt::share(hunt::Candidate cuts, const config::Parameters& parameters) const {
  cuts.tree["nodes"] = *quarry_for(parameters).tree.find("nodes");
  double broken = 0;
  for (std::uint64_t n = 0; n < kConfirmingSeeds; ++n, ++cuts.seed)
    broken += trials_.run(cuts).broken() ? 1 : 0;
  return broken / kConfirmingSeeds;
}

std::optional<std::uint64_t> ShortHunt::first_in_processes(const hunt::Variation& variation) const {
  const auto go_on = [&](const hunt::Tally& tally) {
    options_.progress(review_.runs + review_.hunted + tally.runs);
    return true;
  };
  return hunt::search([&](std::uint64_t n) { return variation.draw(n); }, trials_,
                      {1, runs_, options_.jobs, go_on})
      .found;
}

std::optional<std::uint64_t> ShortHunt::first_on_threads(const hunt::Variation& variation) const {
  constexpr std::uint64_t kRunsInRound = 64;
  for (std::uint64_t done = 0; done < runs_; done += kRunsInRound) {
    std::vector<hunt::Outcome> outcomes(std::min(kRunsInRound, runs_ - done));
    options_.on_threads(outcomes.size(),
                        [&](std::size_t o) { outcomes[o] = trials_.run(variation.draw(done + o + 1)); });
    options_.progress(review_.runs + review_.hunted + done + outcomes.size());
    for (std::size_t o = 0; o < outcomes.size(); ++o)
      if (outcomes[o].broken()) return done + o + 1;
  }
  return {};
}

hunt::Quarry ShortHunt::quarry_for(const config::Parameters& parameters) const {
  using std::chrono::seconds;
  // The cuts begin when the cluster has formed, and can outlast two decisions.
  const Duration earliest = seconds{35} + seconds{5} * std::ssize(tree_.find("timeline")->items());
  const Duration latest =
      earliest + seconds{20 + 3 * static_cast<std::int64_t>(parameters.seconds(config::kStableAfter))};
  Json tree = tree_;
  tree.add("length", config::time_value(latest + seconds{10}));
  Problems problems;
  auto quarry = hunt::read_quarry(tree, path_, "1", {.sets = parameters.sets("")}, registry_, {}, problems);
  if (!quarry) throw BadInput(std::move(problems));
  quarry->bounds.earliest = earliest;
  quarry->bounds.latest = latest;
  return std::move(*quarry);
}

}  // namespace netsplit::review
