#include "sim/clusters/review/short_hunt.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/search.hpp"
#include "sim/hunt/vary.hpp"

namespace netsplit::review {
namespace {

constexpr Text kHuntedCut{"a cut lasts {}", "un corte dura {}"},
    kHuntedCuts{"{} network cuts begin within {}", "empiezan {} cortes de red en {}"};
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

/// A clause that says when the cuts must happen.
UserText title_of(const hunt::Candidate& cuts) {
  std::vector<Duration> starts;
  Duration longest{0};
  for (const Json& step : cuts.tree.find("timeline")->items())
    if (const auto at = hunt::time_in(step, "at"); at && step.find("split") != nullptr) {
      insert(starts, *at);
      longest =
          std::max(longest, hunt::time_in(step, "for").value_or(*hunt::time_in(cuts.tree, "length") - *at));
    }
  const auto text = [](Duration time) {
    return duration_text(std::chrono::ceil<std::chrono::seconds>(time));
  };
  const std::size_t count = hunt::fault_count(cuts.tree);
  if (count == 1 || starts.empty()) return say(kHuntedCut, text(longest));
  return say(kHuntedCuts, count, text(starts.back() - starts.front()));
}

class ShortHunt {
 public:
  ShortHunt(const advice::Campaign& campaign, const Registry& registry, const ReviewOptions& options,
            Review& review)
      : registry_(registry),
        options_(options),
        review_(review),
        trials_("cluster", registry, {}),
        runs_(std::clamp<std::uint64_t>(25'000 / (campaign.cluster.size() * campaign.cluster.size()), 20,
                                        1000)) {
    advice::ClusterRequest request = campaign.request;
    request.faults.clear();
    batch::Plan plan;
    advice::add_former_plan(advice::campaign_for(request, campaign.cluster, {"crash"}), {}, plan);
    path_ = plan.scenarios.front().path;
    tree_ = json_or_text(plan.scenarios.front().text);
    tree_["timeline"].items().pop_back();
  }

  /// Returns the first failing scenario, without the cuts that it does not need.
  std::optional<hunt::Candidate> find(const config::Parameters& parameters) {
    const hunt::Quarry quarry = quarry_for(parameters);
    const hunt::Variation variation(quarry, trials_.blueprint({quarry.tree, 1}), {hunt::Kind::split});
    const auto number = options_.on_threads ? first_on_threads(variation) : first_in_processes(variation);
    review_.hunted += number.value_or(runs_);
    if (!number) return {};
    hunt::Candidate found = variation.draw(*number);
    for (std::size_t step = found.tree["timeline"].items().size(); step-- > tree_["timeline"].items().size();)
      if (hunt::Candidate fewer{hunt::without_step(found.tree, step), found.seed};
          trials_.run(fewer).broken())
        found = std::move(fewer);
    return found;
  }

  /// Returns the share of seeds in which these cuts leave two clusters.
  double share(hunt::Candidate cuts, const config::Parameters& parameters) const {
    cuts.tree["nodes"] = *quarry_for(parameters).tree.find("nodes");
    double broken = 0;
    for (std::uint64_t n = 0; n < kConfirmingSeeds; ++n, ++cuts.seed)
      broken += trials_.run(cuts).broken() ? 1 : 0;
    return broken / kConfirmingSeeds;
  }

  const std::string& path() const { return path_; }

 private:
  // These two return the lowest number whose draw leaves two clusters.
  std::optional<std::uint64_t> first_in_processes(const hunt::Variation& variation) const {
    const auto go_on = [&](const hunt::Tally& tally) {
      options_.progress(review_.runs + review_.hunted + tally.runs);
      return true;
    };
    return hunt::search([&](std::uint64_t n) { return variation.draw(n); }, trials_,
                        {1, runs_, options_.jobs, go_on})
        .found;
  }

  std::optional<std::uint64_t> first_on_threads(const hunt::Variation& variation) const {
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

  hunt::Quarry quarry_for(const config::Parameters& parameters) const {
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

  const Registry& registry_;
  const ReviewOptions& options_;
  Review& review_;
  hunt::Trials trials_;
  std::uint64_t runs_;
  std::string path_;
  Json tree_;
};

}  // namespace

void add_hunt(const advice::Campaign& campaign, const config::Parameters& defaults,
              const std::vector<config::Parameters>& remedies, const Registry& registry,
              const ReviewOptions& options, Review& review) {
  const config::Parameters& own = review.settings.parameters;
  ShortHunt search(campaign, registry, options, review);
  auto cuts = search.find(own);
  if (!cuts) return;
  Risk risk{"hunt", title_of(*cuts), say(kHuntedHarm), search.share(*cuts, own)};
  risk.is_hunted = true;
  risk.says = say(kHuntedRisk, risk.title);
  risk.runs = kConfirmingSeeds;
  risk.harmed = static_cast<std::size_t>(std::lround(risk.share * kConfirmingSeeds));
  // Another timeout may only move the bad moment, so settings also get retimed cuts and a hunt of their own.
  const auto withstands = [&](const config::Parameters& other) {
    const std::chrono::duration<double> extra{other.seconds(config::kStableAfter) -
                                              own.seconds(config::kStableAfter)};
    return std::ranges::all_of(retimings(*cuts, std::chrono::round<std::chrono::milliseconds>(extra)),
                               [&](const hunt::Candidate& one) { return search.share(one, other) == 0; }) &&
           !search.find(other);
  };
  risk.is_unsafe = withstands(defaults);
  risk.is_usual = !risk.is_unsafe;
  if (const auto remedy = std::ranges::find_if(remedies, withstands); remedy != remedies.end())
    risk.remedy = *remedy;
  risk.scenario = search.path();
  risk.overrides = {cuts->seed, own.sets(""), ""};
  risk.overrides.sets.insert(
      risk.overrides.sets.end(),
      {"/name=hunt", "/about=" + risk.title.en, "/length=" + cuts->tree["length"].text(),
       "/timeline=" + to_json_text(cuts->tree["timeline"])});
  if (risk.is_unsafe) {
    review.finding = Finding::two_clusters;
    if (!review.fix || !withstands(*review.fix)) review.fix = risk.remedy;
  }
  review.risks.insert(review.risks.begin(), std::move(risk));
}

}  // namespace netsplit::review
