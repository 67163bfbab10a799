// The judge's windows: how they open and close, and what verdicts come of it.

#include <algorithm>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/check/judge.hpp"

namespace netsplit {
namespace {

using Mode = ExpectationSpec::Mode;

/// Whether a failure shows a wrong state. An expectation that waits for a fault's effect, or is meant to
/// fail, needs that effect.
bool is_violation_whatever_faults_did(const Expectation& expectation) {
  if (expectation.meant_to_fail || expectation.mode == Mode::eventually) return false;
  return !expectation.is_judged_once() ||
         (expectation.despite.empty() && expectation.window.begin.fault == kNoFault);
}

bool checks_empty_history(const Claim& claim, const Measured& measured) {
  bool is_found = false;
  const auto look = [&](const Operand& operand, const facts::Quantified*) {
    const auto* const value = std::get_if<operands::MetricValue>(&operand.source);
    is_found = is_found || (value != nullptr && measured.checks_empty_history(value->metric));
  };
  walk(claim, look, [](const facts::Quantified&) {});
  return is_found;
}

}  // namespace

/// The moment of its opening; its claim is looked at after the event.
void Judge::enter(std::size_t e, SimTime now) {
  State& s = states_[e];
  s.phase = Phase::opening;
  s.opened = now;
  if (const auto within = plan_->expectations[e].window.within) {
    s.closes_at = detail::just_after(detail::later(now, *within));
    due_ = std::min(due_, s.closes_at);
  }
}

void Judge::begin_window(std::size_t e, SimTime now) {
  if (states_[e].phase != Phase::waiting) return;
  enter(e, now);
  opening_.push_back(e);
  update_watching();
}

void Judge::end_window(std::size_t e, SimTime now) {
  if (states_[e].phase != Phase::closed) close(e, now, nullptr);
  // For find_undercounts(), which needs a world.
  due_ = std::min(due_, now);
}

void Judge::find_undercounts(std::size_t e, const World& world) {
  State& s = states_[e];
  if (std::exchange(s.has_undercounts, true)) return;
  const Vocabulary& vocabulary = *plan_->vocabulary;
  const auto value_of = [&](std::size_t metric) {
    return measured_.metric(metric, world, now_).value_or(Value::count(0)).number;
  };
  const auto compare = [&](const Operand& operand, const facts::Quantified*) {
    const auto* part = std::get_if<operands::MetricValue>(&operand.source);
    if (part == nullptr || vocabulary.metrics()[part->metric].part_of.empty()) return;
    const std::int64_t all = value_of(vocabulary.metric(vocabulary.metrics()[part->metric].part_of));
    if (all > value_of(part->metric)) s.judgement.undercounts.emplace_back(part->metric, all);
  };
  walk(plan_->watches[plan_->expectations[e].watch].claim, compare, [](const facts::Quantified&) {});
}

/// Requires a phase of `opening`.
void Judge::open(std::size_t e, const Scene& scene, EventId event, NodeId touched) {
  State& s = states_[e];
  const Expectation& expectation = plan_->expectations[e];
  s.phase = Phase::open;
  if (expectation.is_judged_once()) return;
  follow(expectation.watch);
  Followed& followed = followed_[expectation.watch];
  const Truth truth = evaluate_anew(plan_->watches[expectation.watch], scene, followed.counts);
  if (follows_all_) note_turn(expectation.watch, truth, {scene.now, event, touched});
  followed.truth = truth;
  followed.dirty = false;
  note(e, truth, scene, event, touched);
}

void Judge::follow(std::size_t watch) {
  Followed& followed = followed_[watch];
  if (followed.open) return;
  followed.open = true;
  ++following_;
  if (plan_->watches[watch].is_restless()) ++restless_;
  update_watching();
}

/// Whether the claim is followed from the start to the end of the run, whatever its window. Statistics are
/// not: they come of all that there was, and to look at them after each event takes long.
bool Judge::is_kept_followed(std::size_t watch) const {
  return follows_all_ && !plan_->watches[watch].at_end_only && !plan_->watches[watch].reads_statistics;
}

/// The claim has this truth in a state within the window.
void Judge::note(std::size_t e, Truth truth, const Scene& scene, EventId event, NodeId touched) {
  State& s = states_[e];
  if (truth == Truth::unknown) return;
  (truth == Truth::yes ? s.seen_true : s.seen_false) = true;
  const Mode mode = plan_->expectations[e].mode;
  if (mode == Mode::always && truth == Truth::no) decide(e, Verdict::failed, scene, event, touched);
  if (mode == Mode::never && truth == Truth::yes) decide(e, Verdict::failed, scene, event, touched);
  if (mode == Mode::eventually && truth == Truth::yes) decide(e, Verdict::held, scene, event, touched);
}

void Judge::decide(std::size_t e, Verdict verdict, const Scene& scene, EventId event, NodeId touched) {
  State& s = states_[e];
  const std::size_t watch = plan_->expectations[e].watch;
  s.decided = true;
  s.judgement.verdict = verdict;
  s.judgement.decided = scene.now;
  s.judgement.witness = std::make_shared<const Witness>(witness_of(watch, scene, event, touched));
  stop_following(watch);
}

Witness Judge::witness_of(std::size_t w, const Scene& scene, EventId event, NodeId touched) const {
  const Watch& watch = plan_->watches[w];
  Witness witness{scene.now, event, touched, readings_of(watch, scene, *plan_)};
  if (!is_kept_followed(w)) return witness;
  witness.since = followed_[w].turned;
  if (!watch.reads_time) return witness;
  // How long something was true began when it last became true.
  for (const std::size_t property : watch.properties) {
    const auto& all = plan_->property_of_watch;
    const auto place = static_cast<std::size_t>(std::find(all.begin(), all.end(), property) - all.begin());
    const Turn& turn = followed_[place].came_true;
    if (turn.event != kNoEvent) witness.since = turn;
  }
  return witness;
}

void Judge::stop_following(std::size_t watch) {
  Followed& followed = followed_[watch];
  if (!followed.open || is_kept_followed(watch)) return;
  followed.open = followed.dirty = false;
  followed.counts.clear();
  --following_;
  if (plan_->watches[watch].is_restless()) --restless_;
  update_watching();
}

/// The window closes. Without a world its claim is not looked at again: the event at hand lies outside.
void Judge::close(std::size_t e, SimTime at, const World* world) {
  State& s = states_[e];
  const Expectation& expectation = plan_->expectations[e];
  const Watch& watch = plan_->watches[expectation.watch];
  const Phase before = std::exchange(s.phase, Phase::closed);
  s.closed = at;
  if (before == Phase::waiting) {
    s.judgement.unreached = Unreached::began_too_late;
    return;
  }
  if (s.decided) return;
  if (world && before == Phase::open) {
    const Scene scene{*world, measured_, at};
    if (expectation.is_judged_once()) {
      std::vector<Headcount> counts;
      const Truth truth = evaluate_anew(watch, scene, counts);
      if (truth != Truth::unknown) {
        decide(e, truth == Truth::yes ? Verdict::held : Verdict::failed, scene, kNoEvent, kNobody);
        return;
      }
    } else if (watch.reads_time) {
      note(e, evaluate_again(watch, scene, followed_[expectation.watch].counts), scene, kNoEvent, kNobody);
      if (s.decided) return;
    }
  }
  stop_following(expectation.watch);
  const bool measured =
      expectation.mode == Mode::never || expectation.mode == Mode::eventually ? s.seen_false : s.seen_true;
  s.decided = measured;
  if (!measured) {
    s.judgement.unreached = Unreached::nothing_measured;
    return;
  }
  s.judgement.verdict = expectation.mode == Mode::eventually ? Verdict::failed : Verdict::held;
  s.judgement.decided = at;
  if (world && s.judgement.verdict == Verdict::failed) {
    const Scene scene{*world, measured_, at};
    s.judgement.witness =
        std::make_shared<const Witness>(witness_of(expectation.watch, scene, kNoEvent, kNobody));
  }
}

// The end.

void Judge::finish(const World& world, SimTime end) {
  INVARIANT(plan_ != nullptr && !finished_, "a run is judged once");
  finished_ = true;
  now_ = end;
  measured_.finish(world, end);
  act_until(world, detail::just_after(end));
  for (std::size_t e = 0; e < states_.size(); ++e) {
    State& s = states_[e];
    const bool to_the_end = !plan_->expectations[e].window.ends_before_the_run();
    if (s.phase == Phase::open && to_the_end && end >= plan_->end) close(e, end, &world);
    find_undercounts(e, world);
    judge_in_the_end(e, world, end);
    judgements_.push_back(s.judgement);
  }
}

void Judge::judge_in_the_end(std::size_t e, const World& world, SimTime end) {
  State& s = states_[e];
  Judgement& j = s.judgement;
  const Expectation& expectation = plan_->expectations[e];
  const bool began = s.phase == Phase::open || s.phase == Phase::opening;
  if (s.phase == Phase::closed) j.closed = s.closed;
  if (j.unreached != Unreached::began_too_late && s.phase != Phase::waiting) j.opened = s.opened;
  if (s.decided) {
    j.unreached = Unreached::no;
  } else {
    j.verdict = Verdict::not_reached;
    if (began) j.unreached = Unreached::never_ended;
  }
  // A verdict on a claim whose fault did nothing would be about another run than the one that was meant.
  const bool has_failed = j.verdict == Verdict::failed;
  if (j.verdict != Verdict::not_reached && !(has_failed && is_violation_whatever_faults_did(expectation))) {
    const SimTime closed = s.phase == Phase::closed ? s.closed : end;
    // A fault that begins after a failure cannot take it back.
    j.fault = without_effect(e, world, has_failed && expectation.despite.empty() ? *j.decided : closed);
    if (j.fault != kNoFault) {
      j.verdict = Verdict::not_reached;
      j.unreached = Unreached::fault_without_effect;
    }
  }
  j.of = expectation.points;
  if (j.verdict == Verdict::held &&
      checks_empty_history(plan_->watches[expectation.watch].claim, measured_)) {
    j.verdict = Verdict::not_reached;
    j.unreached = Unreached::nothing_succeeded;
  }
  j.as_stated = j.verdict == (expectation.meant_to_fail ? Verdict::failed : Verdict::held);
  j.points = j.as_stated ? expectation.points : 0;
}

/// The first fault that this expectation is to stand up to and that did nothing, or kNoFault.
FaultId Judge::without_effect(std::size_t e, const World& world, SimTime closed) const {
  const Expectation& expectation = plan_->expectations[e];
  if (expectation.whatever_faults_did) return kNoFault;
  for (const FaultId fault : expectation.despite)
    if (fault.index() >= faults_.size() || faults_[fault.index()].first_effect > closed) return fault;
  if (!expectation.despite.empty()) return kNoFault;
  for (std::size_t f = 0; f < faults_.size(); ++f) {
    const bool began_before = faults_[f].first_begin < closed;
    const FaultId fault{static_cast<std::uint32_t>(f)};
    if (began_before && faults_[f].first_effect == kForever && world.concerns(fault, e)) return fault;
  }
  return kNoFault;
}

void Judge::withdraw(std::size_t expectation, std::uint8_t mistake, FaultId fault) {
  INVARIANT(finished_ && judgements_[expectation].verdict == Verdict::held, "only a pass can be untested");
  Judgement& judgement = judgements_[expectation];
  judgement.verdict = Verdict::not_reached;
  judgement.unreached = Unreached::mistake;
  judgement.mistake = mistake;
  judgement.fault = fault;
  judgement.as_stated = false;
  judgement.points = 0;
}

const std::vector<Judgement>& Judge::judgements() const {
  INVARIANT(finished_, "the run has not been judged yet");
  return judgements_;
}

bool Judge::all_as_stated() const {
  const auto& all = judgements();
  return std::all_of(all.begin(), all.end(), [](const Judgement& j) { return j.as_stated; });
}

std::size_t Judge::sample_rows() const {
  return plan_ && !plan_->sample_of.empty() ? samples_.size() / plan_->sample_of.size() : 0;
}

SampledValue Judge::sample(std::size_t row, std::size_t column) const {
  return samples_[row * plan_->sample_of.size() + column];
}

}  // namespace netsplit
