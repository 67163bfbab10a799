#include "sim/clusters/incident/search.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/clusters/address.hpp"
#include "sim/clusters/incident/proposals.hpp"
#include "sim/clusters/incident/scenario.hpp"
#include "sim/clusters/incident/system.hpp"

namespace netsplit::incident {
namespace {

// Costs are in lines that differ.
constexpr double kCostOfFault = 1.5, kCostOfRepeat = 0.6, kCostOfGuess = 0.4, kCostOfLocalCut = 0.8,
                 kTie = 1.2, kPerfect = 0.2, kImpossible = 1e9;
constexpr std::uint64_t kSearchWork = 12'000'000, kWorkOfPair = 8000;  // simulated events

/// Whether the others already have the fault, or have stopped one of its nodes at that time.
bool is_redundant(const Fault& fault, const Faults& others) {
  const auto overlap = [](const Span& a, const Span& b) {
    return a.start < b.end.value_or(a.start + 1) && b.start < a.end.value_or(b.start + 1);
  };
  return std::ranges::any_of(others, [&](const Fault& other) {
    const bool share_nodes = other.those.empty() && fault.those.empty() && other.kind != FaultKind::leave &&
                             !set_intersection(other.these, fault.these).empty();
    return other == fault || (share_nodes && overlap(other.spans.front(), fault.spans.front()));
  });
}

/// Whether one more fault could at least tie.
bool leaves_room(const Fit& fit) {
  return fit.cost >= kCostOfFault || std::ranges::any_of(fit.missed, [](const Observation& o) {
           return o.kind == Kind::unreachable && o.certainty == 1;
         });
}

/// A beam search that adds one fault at each level. Better hypotheses get more seeds.
class BeamSearch {
 public:
  BeamSearch(const Incident& incident, const Model& model, Runner& runner, std::uint64_t work_limit)
      : incident_(incident), model_(model), runner_(runner), work_limit_(work_limit) {}

  std::vector<Hypothesis> run(std::size_t depth) {
    // Loss comes first, because the search for exact faults can use up all the work on its many lines.
    std::vector<Faults> lossy;
    for (const Fault& loss : loss_proposals(incident_, model_))
      lossy.emplace_back(incident_.logged).push_back(loss);
    lossy = ranked(lossy, 6, kWidest);
    const std::vector<Faults> series = depth > 1 ? best_series() : std::vector<Faults>{};
    // Only fewer faults can beat a series that fits. with_rivals() finds its ties.
    if (!series.empty() && !leaves_room(tried_.at(series.front()).best.fit))
      depth = std::min(depth, series.front().size() - incident_.logged.size() - 1);
    std::vector<Faults> beam = narrow({incident_.logged}), all = beam;
    for (std::size_t level = 0;
         level < depth && !beam.empty() && (level == 0 || leaves_room(tried_.at(all.front()).best.fit));
         ++level) {
      std::vector<Faults> next;
      for (const Faults& faults : beam)
        for (const Fault& fault : proposals_for(tried_.at(faults).best.fit.missed, incident_, model_))
          if (!is_redundant(fault, faults)) next.emplace_back(faults).push_back(fault);
      beam = narrow(next);
      all = ranked(set_union(sorted(all), sorted(beam)), 1, kWidest);
      beam.resize(std::min<std::size_t>(beam.size(), 6));
    }
    all = ranked(set_union(sorted(all), sorted(series)), 1, kWidest);
    // A tie must not be lost to a few unlucky seeds.
    const double bound = cost_of(all.front()) + 8;
    std::erase_if(all, [&](const Faults& faults) { return cost_of(faults) > bound; });
    all = ranked(all, kMostSeeds, kWidest);
    for (std::size_t f = incident_.logged.size();
         f < all.front().size() && tried_.at(all.front()).best.fit.is_good; ++f)
      all = ranked(with_rivals(all, f), kMostSeeds, 2 * kWidest);

    std::vector<Hypothesis> found;
    for (const auto& list : {all, lossy})
      for (const Faults& faults : list) found.push_back(tried_.at(faults).best);
    return found;
  }

 private:
  static constexpr std::size_t kWidest = 24, kMostSeeds = 24;
  struct Tried {
    Hypothesis best;
    std::uint64_t seeds = 0;
  };

  static std::vector<Faults> sorted(std::vector<Faults> all) {
    std::ranges::sort(all);
    return all;
  }
  double cost_of(const Faults& faults) const { return tried_.at(faults).best.cost; }

  std::vector<Faults> best_series() {
    std::vector<Faults> all = series_proposals(incident_, model_);
    for (Faults& faults : all)
      faults.insert(faults.begin(), incident_.logged.begin(), incident_.logged.end());
    return narrow(all);
  }

  /// Whether the fault cuts a link between two processes on one host.
  bool cuts_within_host(const Fault& fault) const {
    const auto host_of = [&](NodeId node) {
      return clusters::parse_address(incident_.members[node.index()].address)
          .value_or(clusters::HostPort{})
          .host;
    };
    return fault.is_cut() && std::ranges::any_of(fault.these, [&](NodeId one) {
             return !host_of(one).empty() && std::ranges::contains(fault.those, host_of(one), host_of);
           });
  }

  double complexity(const Faults& faults) const {
    double cost = 0;
    for (std::size_t f = incident_.logged.size(); f < faults.size(); ++f)
      cost += kCostOfFault + 0.05 * static_cast<int>(faults[f].kind) +
              kCostOfRepeat * static_cast<double>(faults[f].spans.size() - 1) +
              (faults[f].spans.back().is_end_guessed ? kCostOfGuess : 0) +
              (cuts_within_host(faults[f]) ? kCostOfLocalCut : 0);
    return cost;
  }

  void attempt(const Faults& faults, std::uint64_t seeds) {
    if (!tried_.contains(faults))
      tried_[faults] = {{model_, faults, 1, {kImpossible, incident_.seen}, kImpossible}};
    Tried& tried = tried_.at(faults);
    // The work of a run grows with the square of the members.
    if (incident_.members.size() > 10) seeds = (seeds + 3) / 4;
    while (tried.seeds < seeds && tried.best.fit.cost > kPerfect && runner_.work() < work_limit_) {
      const ScenarioWriter writer(incident_, model_, faults);
      const auto run = runner_.run(writer.scenario(++tried.seeds), writer.zero());
      if (!run) return;
      if (const Fit fit = compare(*run, incident_, model_, faults); fit.cost < tried.best.fit.cost)
        tried.best = {model_, faults, tried.seeds, fit, fit.cost + complexity(faults)};
    }
  }

  /// Returns the best ones after so many seeds. Of those with equal effects and as many starts and ends, it
  /// keeps one.
  std::vector<Faults> ranked(std::vector<Faults> all, std::uint64_t seeds, std::size_t most) {
    for (const Faults& faults : all) attempt(faults, seeds);
    std::ranges::stable_sort(all, {}, [&](const Faults& faults) { return cost_of(faults); });
    std::set<std::pair<decltype(effects_of({}, true)), std::size_t>> known;
    std::erase_if(all, [&](const Faults& faults) {
      std::size_t moments = 0;
      for (const Fault& fault : faults)
        moments += 2 * fault.spans.size() - (fault.is_cut() && fault.has_open_end() ? 1 : 0);
      return !known.emplace(effects_of(faults, true), moments).second;
    });
    all.resize(std::min(all.size(), most));
    return all;
  }

  /// Adds the best hypothesis with each other fault in place of one of its own. The beam may have dropped it.
  std::vector<Faults> with_rivals(std::vector<Faults> all, std::size_t position) {
    const Faults best = all.front();
    for (const Fault& rival : rivals_of(best[position], incident_, model_)) {
      Faults other = best;
      other[position] = rival;
      attempt(other, 3);
      // An unlucky seed changes the decision, but not the suspicions.
      if (std::ranges::count_if(tried_.at(other).best.fit.missed, &Observation::is_suspicion) <= 1 &&
          cost_of(other) < cost_of(best) + 12)
        all.push_back(std::move(other));
    }
    return all;
  }

  std::vector<Faults> narrow(const std::vector<Faults>& level) {
    constexpr std::size_t kRefined = 4;
    std::vector<Faults> all = ranked(ranked(level, 1, kWidest), 3, kWidest), varied = all;
    for (std::size_t h = 0; h < std::min(all.size(), kRefined); ++h) {
      const Fit& fit = tried_.at(all[h]).best.fit;
      for (std::size_t f = incident_.logged.size(); f < all[h].size() && fit.cost > 0.5; ++f)
        for (const Fault& variation : variations_of(all[h][f], fit.missed, model_))
          varied.emplace_back(all[h])[f] = variation;
      attempt(all[h], 10);
    }
    return ranked(varied, 3, kWidest);
  }

  const Incident& incident_;
  const Model& model_;
  Runner& runner_;
  std::uint64_t work_limit_;
  std::map<Faults, Tried> tried_;
};

void keep_ties(std::vector<Hypothesis>& all) {
  std::erase_if(all, [](const Hypothesis& one) { return !one.fit.is_good || one.faults.empty(); });
  std::ranges::stable_sort(all, {}, &Hypothesis::cost);
  if (all.empty()) return;
  const Hypothesis best = all.front();
  std::set<decltype(effects_of({}, true))> known;
  std::erase_if(all, [&](const Hypothesis& one) {
    // Several exact faults can imitate random loss.
    const bool is_tie =
        one.cost <= best.cost + kTie || (one.fit.is_loose && one.faults.size() < best.faults.size());
    return !is_tie || !known.insert(effects_of(one.faults, true)).second;
  });
}

}  // namespace

std::vector<std::tuple<FaultKind, NodeId, NodeId>> effects_of(const Faults& faults, bool with_directions) {
  std::set<std::tuple<FaultKind, NodeId, NodeId>> effects;
  for (const Fault& fault : faults) {
    const FaultKind kind = fault.rejects ? FaultKind::reset : fault.is_cut() ? FaultKind::link : fault.kind;
    for (const NodeId from : fault.these) {
      if (fault.those.empty()) effects.emplace(kind, from, from);
      for (const NodeId to : fault.those) {
        effects.emplace(kind, from, to);
        if (fault.kind != FaultKind::one_way || !with_directions) effects.emplace(kind, to, from);
      }
    }
  }
  return {effects.begin(), effects.end()};
}

bool Found::is_plain() const {
  return !ties.empty() && ties.front().fit.cost < 1 && ties.front().faults.size() == 1;
}

Found search(const Incident& incident, const std::vector<Model>& models, Runner& runner) {
  const std::uint64_t limit =
      runner.work() + kSearchWork + kWorkOfPair * incident.members.size() * incident.members.size();
  Found found;
  // With several models, each gets its chance with one fault before any gets more.
  for (const std::size_t depth :
       models.size() > 1 ? std::vector<std::size_t>{1, kMostInferred} : std::vector{kMostInferred})
    for (std::size_t m = 0; m < models.size() &&
                            !(found.is_plain() && (depth > 1 || !incident.system->rules.searches_all_models));
         ++m) {
      if (depth > 1 && !found.ties.empty() && found.ties.front().fit.cost < 1) break;
      for (Hypothesis& one : BeamSearch(incident, models[m], runner, limit).run(depth)) {
        one.cost += m == 0 ? 0 : kCostOfGuess / 2;
        if (!one.faults.empty() && one.cost < (found.closest ? found.closest->cost : kImpossible))
          found.closest = one;
        found.ties.push_back(std::move(one));
      }
      keep_ties(found.ties);
    }
  found.is_cut_short = runner.work() >= limit;
  return found;
}

void bound_ends(Hypothesis& hypothesis, const Incident& incident, Runner& runner) {
  const Model& model = hypothesis.model;
  const std::uint64_t seeds = incident.members.size() > 10 ? 1 : 8;
  const auto fits = [&](const Faults& faults) {
    const ScenarioWriter writer(incident, model, faults);
    for (std::uint64_t seed = hypothesis.seed; seed < hypothesis.seed + seeds; ++seed)
      if (const auto run = runner.run(writer.scenario(seed), writer.zero()))
        if (const Fit fit = compare(*run, incident, model, faults);
            fit.is_good && fit.cost <= hypothesis.fit.cost + 2 * kTie)
          return true;
    return false;
  };
  for (std::size_t f = 0; f < hypothesis.faults.size(); ++f) {
    if (!hypothesis.faults[f].is_cut()) continue;
    Span& span = hypothesis.faults[f].spans.back();
    if (span.end)
      span.latest_end = first_crossing(hypothesis.faults[f],
                                       std::max(span.start, *span.end - model.slack() - 0.5), incident);
    Faults shorter = hypothesis.faults;
    double too_early = span.start + 1;
    for (double enough = span.latest_end.value_or(span.end.value_or(incident.period.until));
         enough - too_early > model.slack();) {
      const double middle = (too_early + enough) / 2;
      shorter[f].spans.back().end = middle;
      (fits(shorter) ? enough : too_early) = middle;
    }
    // The start is uncertain too.
    span.earliest_end = std::max(span.start + 1, too_early - model.slack() / 2);
  }
}

}  // namespace netsplit::incident
