#include "sim/explain/reruns.hpp"

#include <algorithm>
#include <exception>
#include <utility>

#include "sim/causes/analysis.hpp"
#include "sim/explain/blame.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/run/setup/without_step.hpp"

namespace netsplit {

std::vector<FaultId> faults_at_work(const Simulation& simulation) {
  std::vector<FaultId> faults;
  for (const Receipt& receipt : simulation.receipts())
    if (receipt.begun != 0 && receipt.touched() &&
        receipt.fault.index() < simulation.blueprint().steps.size())
      faults.push_back(receipt.fault);
  return faults;
}

std::shared_ptr<const Blueprint> without_all(const Simulation& simulation,
                                             const std::vector<FaultId>& steps) {
  std::shared_ptr<const Blueprint> blueprint = simulation.shared_blueprint();
  for (const FaultId step : steps)
    blueprint = without(*blueprint, step, simulation.receipts()[step.index()].last_end);
  return blueprint;
}

std::vector<std::size_t> open_expectations(const Simulation& simulation, const Story& story) {
  std::vector<std::size_t> open;
  if (!simulation.judge().is_finished()) return open;
  for (std::size_t e = 0; e < simulation.blueprint().scenario.expectations.size(); ++e)
    if (simulation.judge().judgements()[e].verdict == Verdict::failed)
      if (const WhyChain chain = causes::why_state(simulation, story, e);
          chain.steps.empty() || chain.is_only_meanwhile)
        open.push_back(e);
  return open;
}

OtherRuns::OtherRuns(const Simulation& simulation, std::vector<std::size_t> open, std::uint64_t most_events)
    : simulation_(simulation),
      open_(std::move(open)),
      faults_(faults_at_work(simulation)),
      has_clients_(simulation.judge().measured().operations().size() != 0) {
  if (simulation.counters().events * faults_.size() <= most_events) return;
  too_long_ = std::exchange(faults_, {}).size();
}

double OtherRuns::share() const {
  if (is_over() || faults_.empty()) return 1;
  const auto count = [](SimTime t) { return static_cast<double>((t - kStart).count()); };
  const double of_this =
      playing_ == nullptr ? 0 : count(playing_->now()) / std::max(count(playing_->blueprint().end()), 1.0);
  // The one without all of them is rarely needed.
  return std::min((static_cast<double>(next_) + of_this) / static_cast<double>(faults_.size()), 1.0);
}

void OtherRuns::play(const std::function<bool()>& keep_going) {
  constexpr std::uint64_t kAtOnce = 4096;
  while (!is_over()) {
    if (next_ == faults_.size() && !asks_for_none_at_all()) {
      ++next_;
      return;
    }
    try {
      if (playing_ == nullptr) playing_ = std::make_unique<Simulation>(next_blueprint());
      Simulation::State state = Simulation::State::running;
      while (state == Simulation::State::running) {
        if (keep_going && !keep_going()) return;
        state = run_briefly(*playing_, kAtOnce, playing_->blueprint().end());
      }
      // Nobody knows how a run that reached its limit of events would have ended.
      if (state == Simulation::State::finished) take(*playing_);
      else has_failed_ = has_failed_ || next_ < faults_.size();
    } catch (const std::exception&) {
      // A protocol of the user's own that breaks without the fault: this run has ended well, and is told.
      has_failed_ = has_failed_ || next_ < faults_.size();
    }
    playing_.reset();
    ++next_;
  }
}

std::shared_ptr<const Blueprint> OtherRuns::next_blueprint() const {
  return without_all(simulation_, next_ < faults_.size() ? std::vector{faults_[next_]} : faults_);
}

void OtherRuns::take(const Simulation& other) {
  const auto judged = other.judge().judgements();
  std::vector<Judgement> judgements(judged.begin(), judged.end());
  if (next_ == faults_.size()) {
    without_all_ = std::move(judgements);
    return;
  }
  One one{faults_[next_], std::move(judgements), {}};
  if (has_clients_ && may_be_to_blame(simulation_, other)) one.toll = toll_of(simulation_, other);
  runs_.push_back(std::move(one));
}

bool OtherRuns::fails_in_all(std::size_t expectation) const {
  return std::all_of(runs_.begin(), runs_.end(),
                     [&](const One& one) { return one.judgements[expectation].verdict == Verdict::failed; });
}

/// Each fault would do by itself, or none is to blame.
bool OtherRuns::asks_for_none_at_all() const {
  return !has_failed_ && runs_.size() > 1 &&
         std::any_of(open_.begin(), open_.end(), [&](std::size_t e) { return fails_in_all(e); });
}

std::optional<std::vector<FaultId>> OtherRuns::to_blame(std::size_t expectation) const {
  if (!is_complete() || runs_.empty()) return {};
  std::vector<TriedWithout> tried;
  tried.reserve(runs_.size());
  for (const One& one : runs_)
    tried.push_back(
        {one.fault, one.judgements[expectation].verdict == Verdict::failed, one.toll ? one.toll->failed : 0});
  return culprits(tried, [&] { return fails_without_faults(expectation); });
}

bool OtherRuns::fails_without_faults(std::size_t expectation) const {
  return !without_all_.empty() && without_all_[expectation].verdict == Verdict::failed;
}

WhyChain why_expectation(const Simulation& simulation, const Story& story, std::size_t expectation,
                         const OtherRuns& others) {
  const auto blamed = others.to_blame(expectation);
  return why_expectation(simulation, story, expectation, blamed ? &*blamed : nullptr);
}

void add_other_runs(const Simulation& simulation, const Story& story, const OtherRuns& others,
                    RunReport& report) {
  for (const OtherRuns::One& one : others.runs()) report.faults[one.fault.index()].toll = one.toll;
  for (RunReport::Expected& row : report.expected)
    if (others.too_long() != 0) row.meanwhile = {};
    else if (!row.meanwhile.empty())
      row.meanwhile = brief_of(why_expectation(simulation, story, row.number - 1, others));
}

}  // namespace netsplit
