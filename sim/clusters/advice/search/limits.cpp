#include "sim/clusters/advice/search/limits.hpp"

#include "sim/clusters/advice/subject.hpp"

#include <algorithm>
#include <cmath>

namespace netsplit::advice {
namespace {

/// So many runs confirm the lower side of a limit.
constexpr std::size_t kLimitRuns = 20;
/// So many measure the outage at a stated limit.
constexpr std::size_t kOutageRuns = 8;
constexpr int kFirstProbeSeconds = 40, kLongestProbeSeconds = 1280;

/// Bisects over whole seconds: first with one run for each duration, and then with more.
class LimitSearch {
 public:
  /// A run fails if its ending is `harm` or worse. Requires at least one fault.
  LimitSearch(RunCache& cache, RowIndex row, const FaultList& faults, Ending harm)
      : cache_(cache), row_(row), harm_(harm), trials_(last_draws(cache, faults.front())) {
    // Only a pause of its holder can double the singleton.
    if (harm >= Ending::unsafe_for_a_while)
      trials_.erase(std::remove_if(trials_.begin() + 1, trials_.end(),
                                   [&](TrialIndex t) { return !cache.study().trials[t].hits_oldest; }),
                    trials_.end());
    for (const FaultIndex fault : faults)
      for (const TrialIndex trial : cache.trials_of(fault)) note(cache.runs(row, trial));
  }

  /// Nothing while runs are missing. The stated limit keeps `demanded` seconds if the runs do, and never
  /// exceeds `tolerated`.
  std::optional<Limit> run(int demanded, std::optional<double> tolerated) {
    int low = 0;
    for (int seconds = kFirstProbeSeconds; !failure_ && seconds <= kLongestProbeSeconds; seconds *= 2)
      if (passes(seconds, 1)) low = seconds;
    for (const std::size_t runs : {std::size_t{1}, std::size_t{4}, kLimitRuns}) {
      if (!failure_) break;
      low = std::min(low, high_ - 1);
      for (int step = 1; low > 0 && !passes(low, runs); step *= 2) low = std::max(0, high_ - step);
      while (high_ - low > 1)
        if (const int middle = (low + high_) / 2; passes(middle, runs)) low = middle;
    }
    if (is_waiting_) return {};
    Limit limit{std::min(low, high_ - 1), failure_};
    limit.stated = std::clamp(demanded, with_margin(limit.passes), limit.passes);
    if (tolerated) limit.stated = std::min(limit.stated, static_cast<int>(*tolerated));
    if (!failure_ || harm_ >= Ending::unsafe_for_a_while || limit.stated == 0) return limit;
    const auto runs = cache_.probe(row_, trials_, std::chrono::seconds{limit.stated},
                                   cache_.seeds_for(kOutageRuns, trials_.size()));
    if (!runs) return {};
    limit.outage = std::ranges::max(*runs, {}, &Outcome::outage).outage;
    return limit;
  }

 private:
  /// Returns whether none of the runs fails.
  bool note(const std::vector<Outcome>& runs) {
    bool all_pass = true;
    for (const Outcome& run : runs) {
      if (run.ending < harm_ || !run.lasted) continue;
      all_pass = false;
      if (!failure_ || run.lasted < failure_->lasted) failure_ = run;
      // This pause was too long as soon as the successor had started.
      const double harmful = harm_ >= Ending::unsafe_for_a_while
                                 ? std::min(*run.lasted, run.failover.value_or(*run.lasted))
                                 : *run.lasted;
      high_ = std::min(high_, std::max(1, static_cast<int>(std::ceil(harmful))));
    }
    return all_pass;
  }

  /// Once runs are missing, it orders no more and lets the loops run out.
  bool passes(int seconds, std::size_t runs) {
    if (is_waiting_) return true;
    const std::vector<TrialIndex> trials = runs == 1 ? std::vector{trials_.front()} : trials_;
    const auto outcomes =
        cache_.probe(row_, trials, std::chrono::seconds{seconds}, cache_.seeds_for(runs, trials.size()));
    is_waiting_ = !outcomes;
    if (is_waiting_ || note(*outcomes)) return true;
    high_ = std::min(high_, seconds);
    return false;
  }

  RunCache& cache_;
  RowIndex row_;
  Ending harm_;
  std::vector<TrialIndex> trials_;
  /// The shortest run that failed, and the shortest whole duration that is known to fail.
  std::optional<Outcome> failure_;
  int high_ = kLongestProbeSeconds + 1;
  bool is_waiting_ = false;
};

bool find_limit(RunCache& cache, RowIndex row, std::optional<Limit> Limits::* which, FaultKind kind,
                Ending harm) {
  const FaultList faults = cache.faults_that([&](const Fault& fault) {
    return fault.kind == kind && fault.longest > Duration{0} && !fault.is_aside;
  });
  // Nothing happens until the operator acts.
  if (faults.empty() || cache.row(row).candidate.availability == Availability::needs_operator) return true;
  const Rules& rules = rules_of(cache.study());
  if (harm >= Ending::unsafe_for_a_while && !rules.has_pause_limit) return true;
  if (cache.row(row).single_point && !rules.has_one_timeout) return true;
  Limits limits = cache.row(row).limits;
  const auto goal = cache.study().goal.find(kind == FaultKind::pause ? Demand::pause : Demand::cut);
  const bool keeps_goal = goal != cache.study().goal.end() && rules.has_one_timeout;
  const auto tolerated =
      subject_of(cache.study().system).tolerated(kind, cache.row(row).candidate, cache.study());
  limits.*which = LimitSearch(cache, row, faults, harm)
                      .run(keeps_goal ? static_cast<int>(in_seconds(goal->second)) : 0, tolerated);
  cache.set_limits(row, limits);
  return (limits.*which).has_value();
}

}  // namespace

std::vector<TrialIndex> last_draws(const RunCache& cache, FaultIndex fault) {
  const IdVector<TrialIndex, Trial>& all = cache.study().trials;
  std::vector<TrialIndex> trials = cache.trials_of(fault);
  std::erase_if(trials, [&](TrialIndex t) {
    const TrialIndex next{t.index() + 1};
    return next < all.next_id() && all[next].fault == fault && all[next].hits_oldest == all[t].hits_oldest &&
           all[next].size == all[t].size;
  });
  return trials;
}

bool find_doubling(RunCache& cache, RowIndex row) {
  return find_limit(cache, row, &Limits::doubling, FaultKind::pause, Ending::unsafe_for_a_while);
}

bool find_limits(RunCache& cache, RowIndex row) {
  const bool has_pause = find_limit(cache, row, &Limits::pause, FaultKind::pause, Ending::recovered);
  const bool has_cut = find_limit(cache, row, &Limits::cut, FaultKind::network, Ending::recovered);
  return find_doubling(cache, row) && has_pause && has_cut;
}

}  // namespace netsplit::advice
