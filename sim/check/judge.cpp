#include "sim/check/judge.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"

namespace netsplit {
Judge::Judge(std::shared_ptr<const Expectations> plan)
    : plan_(std::move(plan)),
      measured_(plan_),
      states_(plan_->expectations.size()),
      followed_(plan_->watches.size()),
      faults_(plan_->vocabulary->faults().size()),
      due_(kStart) {
  for (std::size_t e = 0; e < states_.size(); ++e) {
    const Window& window = plan_->expectations[e].window;
    State& s = states_[e];
    if (window.begin.kind == WindowMoment::Kind::time) s.opens_at = detail::just_after(window.begin.time);
    if (window.by) s.closes_at = detail::just_after(*window.by);
    if (window.until && window.until->kind == WindowMoment::Kind::time) s.closes_at = window.until->time;
  }
  if (!plan_->sample_of.empty()) next_sample_ = kStart;
}

void Judge::replace_plan(std::shared_ptr<const Expectations> plan) {
  INVARIANT(plan->expectations.size() == states_.size() && plan->watches.size() == followed_.size(),
            "the new plan has the same expectations");
  plan_ = std::move(plan);
  measured_.replace_plan(plan_);
  faults_.resize(plan_->vocabulary->faults().size());
  if (started_) find_next_due();
}

// Time.

void Judge::act_until(const World& world, SimTime next) {
  if (!started_) follow_properties(world);
  started_ = true;
  if (!measuring_ && next >= plan_->measure_from) {
    measuring_ = true;
    if (plan_->measure_from > kStart) measured_.begin(world);
  }
  for (std::size_t e = 0; e < states_.size(); ++e) act_on_times(world, e, next);
  take_samples(world, next);
  find_next_due();
}

void Judge::follow_properties(const World& world) {
  see_values(world, kNobody);
  const Scene scene{world, measured_, kStart};
  for (std::size_t w = 0; w < plan_->property_of_watch.size(); ++w) {
    followed_[w].open = true;
    ++following_;
    if (plan_->watches[w].is_restless()) ++restless_;
    set_property(w, look_anew(w, scene), kStart);
  }
  for (std::size_t w = plan_->property_of_watch.size(); follows_all_ && w < plan_->watches.size(); ++w) {
    if (!is_kept_followed(w)) continue;
    follow(w);
    followed_[w].truth = look_anew(w, scene);
  }
  update_watching();
}

/// Opens and closes at times before `next`. The state has been the same since the last event.
void Judge::act_on_times(const World& world, std::size_t e, SimTime next) {
  State& s = states_[e];
  const Expectation& expectation = plan_->expectations[e];
  if (s.phase == Phase::waiting && s.opens_at <= next && s.opens_at <= s.closes_at) {
    const SimTime begin = expectation.window.begin.time;
    enter(e, begin);
    open(e, Scene{world, measured_, begin}, kNoEvent, kNobody);
    if (expectation.mode == ExpectationSpec::Mode::at) close(e, begin, &world);
    update_watching();
  }
  if (s.phase != Phase::closed && s.closes_at <= next) {
    const bool leaves_out = expectation.window.until.has_value();
    close(e, leaves_out ? s.closes_at : s.closes_at - Duration{1}, &world);
  }
  if (s.phase == Phase::closed) find_undercounts(e, world);
}

void Judge::take_samples(const World& world, SimTime next) {
  while (detail::just_after(next_sample_) <= next && next_sample_ <= plan_->end) {
    const Scene scene{world, measured_, next_sample_};
    for (const Operand& operand : plan_->sample_of) {
      const auto value = read(operand, scene, kNobody);
      samples_.push_back(value ? SampledValue{value->number, value->unit != Unit::duration ||
                                                                 value->number != kNoAnswer.count()}
                               : SampledValue{});
    }
    next_sample_ = detail::later(next_sample_, plan_->sample_every);
  }
}

void Judge::find_next_due() {
  due_ = kForever;
  if (!measuring_) due_ = std::min(due_, plan_->measure_from);
  if (next_sample_ <= plan_->end) due_ = std::min(due_, detail::just_after(next_sample_));
  for (const State& s : states_) {
    if (s.phase == Phase::waiting) due_ = std::min(due_, s.opens_at);
    if (s.phase != Phase::closed) due_ = std::min(due_, s.closes_at);
  }
}

// Events.

void Judge::on_mark(SimTime now, LayerId layer, std::uint8_t mark, NodeId node, EventId) {
  if (!plan_ || plan_->marks.empty()) return;
  const auto found = plan_->marks.find(MarkRef{layer, mark});
  if (found == plan_->marks.end()) return;
  for (const MarkUses::Count& count : found->second.counts) {
    if (now < plan_->measure_from || !(count.by_anyone || contains(count.by, node))) continue;
    measured_.count_mark(count.slot);
    if (count.watch) mark_dirty(*count.watch);
  }
  for (const std::size_t e : found->second.closes)
    if (++states_[e].marks_to_end == plan_->expectations[e].window.until->occurrence) end_window(e, now);
  for (const std::size_t e : found->second.opens)
    if (++states_[e].marks_to_begin == plan_->expectations[e].window.begin.occurrence) begin_window(e, now);
}

void Judge::on_operation(const OperationRecord& record) {
  if (!plan_ || plan_->vocabulary->histories().empty() || !measured_.add(record)) return;
  for (const std::size_t w : plan_->operation_watches) mark_dirty(w);
}

void Judge::add_measure(std::size_t slot, std::int64_t value, NodeId node) {
  if (now_ < plan_->measure_from) return;
  measured_.add_measure(slot, value);
  if (!plan_->periods.empty()) measured_.add_to_periods(slot, now_, value, node);
  for (const std::size_t w : plan_->operation_watches) mark_dirty(w);
}

void Judge::add_total(std::size_t slot, std::int64_t amount) {
  if (now_ >= plan_->measure_from) change_total(slot, amount);
}

void Judge::change_total(std::size_t slot, std::int64_t amount) {
  measured_.add_total(slot, amount);
  for (const std::size_t w : plan_->operation_watches) mark_dirty(w);
}

void Judge::on_fault_begins(SimTime now, FaultId fault, EventId) {
  if (fault.index() >= faults_.size()) return;
  FaultState& f = faults_[fault.index()];
  f.first_begin = std::min(f.first_begin, now);
  measured_.fault_begins(now);
  fault_moment(WindowMoment::Kind::fault, fault, ++f.begun, now);
}

void Judge::on_fault_ends(SimTime now, FaultId fault, EventId) {
  if (fault.index() >= faults_.size()) return;
  fault_moment(WindowMoment::Kind::fault_end, fault, ++faults_[fault.index()].ended, now);
}

void Judge::on_fault_effect(FaultId fault) {
  if (fault.index() >= faults_.size()) return;
  SimTime& first = faults_[fault.index()].first_effect;
  first = std::min(first, now_);
}

void Judge::fault_moment(WindowMoment::Kind kind, FaultId fault, std::uint32_t occurrence, SimTime now) {
  measured_.reach({kind, now, fault, {}, occurrence});
  const auto is_it = [&](const WindowMoment& m) {
    return m.kind == kind && m.fault == fault && m.occurrence == occurrence;
  };
  for (std::size_t e = 0; e < states_.size(); ++e) {
    const Window& window = plan_->expectations[e].window;
    if (window.until && is_it(*window.until)) end_window(e, now);
    if (is_it(window.begin)) begin_window(e, now);
  }
}

/// Counts all that the watch rests on anew.
Truth Judge::look_anew(std::size_t w, const Scene& scene) {
  const Watch& watch = plan_->watches[w];
  if (!watch.pairs) return evaluate_anew(watch, scene, followed_[w].counts);
  count_pairs(*watch.pairs, followed_[w].pairs, scene.world);
  return truth_of(w, scene);
}

/// As far as what it rests on is up to date.
Truth Judge::truth_of(std::size_t w, const Scene& scene) {
  Followed& followed = followed_[w];
  if (plan_->watches[w].pairs) return followed.pairs.yes != 0 ? Truth::yes : Truth::no;
  return evaluate_again(plan_->watches[w], scene, followed.counts);
}

void Judge::look_at_all(const Scene& scene) {
  for (std::size_t w = 0; w < followed_.size(); ++w) {
    if (!followed_[w].open) continue;
    look_anew(w, scene);
    followed_[w].dirty = any_dirty_ = true;
  }
}

void Judge::look_at_node(const Scene& scene, NodeId touched, LayerMask layers) {
  const std::size_t group = plan_->group_of(touched);
  if (group >= plan_->subscriptions.size()) return;
  for (const Subscription& s : plan_->subscriptions[group]) {
    if (!layers.overlaps(s.layers)) continue;
    Followed& followed = followed_[s.watch];
    if (!followed.open) continue;
    bool changed = false;
    if (s.flag.layer != kNoLayer) {
      const bool has = scene.world.number(touched, s.flag) != 0;
      changed = followed.counts[s.quantifier].set(touched.value + s.shift, has ? Truth::yes : Truth::no);
    } else {
      changed = see_again(s, followed, scene, touched);
    }
    if (changed) followed.dirty = any_dirty_ = true;
  }
}

/// Notes what the node shows, or all nodes, where a claim counts or adds their values.
void Judge::see_values(const World& world, NodeId touched) {
  for (std::size_t v = 0; v < plan_->varieties.size(); ++v) {
    const VarietyPlan& plan = plan_->varieties[v];
    const std::int64_t sum = measured_.sum(v);
    bool changed = false;
    const auto see = [&](NodeId node, FieldRef field) {
      changed = measured_.show(v, node.index(), shown_value(world, node, field, plan.type)) || changed;
    };
    for (const operands::ItsField::Place& place : plan.places) {
      if (touched == kNobody)
        for (std::uint32_t i = 0; i < place.nodes.count; ++i)
          see(NodeId{place.nodes.first.value + i}, place.field);
      else if (touched >= place.nodes.first && touched.value < place.nodes.end()) see(touched, place.field);
    }
    if (plan.is_sum) changed = measured_.sum(v) != sum;
    if (changed && plan.watch) mark_dirty(*plan.watch);
  }
}

void Judge::settle(const World& world, SimTime now, EventId event, NodeId touched, LayerMask layers) {
  const Scene scene{world, measured_, now};
  if (!plan_->varieties.empty()) see_values(world, touched);
  if (following_ != 0) {
    touched == kNobody ? look_at_all(scene) : look_at_node(scene, touched, layers);
    if (any_dirty_ || restless_ != 0) evaluate_dirty(scene, event, touched);
  }
  if (!opening_.empty()) open_windows(scene, event, touched);
}

/// Has those that open with this event look at the state it has left.
void Judge::open_windows(const Scene& scene, EventId event, NodeId touched) {
  for (const std::size_t e : opening_)
    if (states_[e].phase == Phase::opening) open(e, scene, event, touched);
  opening_.clear();
  update_watching();
}

/// Brings what the subscription is of up to date with the node. Whether the watch is to be evaluated.
bool Judge::see_again(const Subscription& s, Followed& followed, const Scene& scene, NodeId touched) const {
  if (s.quantifier == Subscription::kWhole) return s.node == kNobody || s.node == touched;
  const Watch& watch = plan_->watches[s.watch];
  if (s.quantifier == Subscription::kPairs)
    return recount_pairs(*watch.pairs, followed.pairs, scene.world, touched);
  return recount(watch.quantifiers[s.quantifier], followed.counts[s.quantifier], scene, touched);
}

void Judge::evaluate_dirty(const Scene& scene, EventId event, NodeId touched) {
  const std::size_t properties = plan_->property_of_watch.size();
  // Properties come before what reads them, so that one pass is enough.
  const bool has_restless = restless_ != 0;
  for (Followed& followed : followed_) {
    if (!followed.dirty && !has_restless) continue;
    const auto w = static_cast<std::size_t>(&followed - followed_.data());
    if (!followed.open || !(followed.dirty || plan_->watches[w].is_restless())) continue;
    followed.dirty = false;
    const Truth truth = truth_of(w, scene);
    if (follows_all_) note_turn(w, truth, {scene.now, event, touched});
    if (w < properties) {
      set_property(w, truth, scene.now);
    } else {
      followed.truth = truth;
      const State& s = states_[w - properties];
      const bool counts = s.phase == Phase::open && !s.decided;
      if (counts && !plan_->expectations[w - properties].is_judged_once())
        note(w - properties, truth, scene, event, touched);
    }
  }
  any_dirty_ = false;
}

void Judge::note_turn(std::size_t watch, Truth truth, const Turn& turn) {
  Followed& followed = followed_[watch];
  if (followed.truth == truth) return;
  followed.turned = turn;
  if (truth == Truth::yes) followed.came_true = turn;
}

void Judge::mark_dirty(std::size_t watch) {
  if (!followed_[watch].open) return;
  followed_[watch].dirty = any_dirty_ = true;
}

void Judge::set_property(std::size_t watch, Truth truth, SimTime now) {
  Followed& followed = followed_[watch];
  const std::size_t property = plan_->property_of_watch[watch];
  if (started_ && followed.truth == truth) return;
  followed.truth = truth;
  measured_.set_property(property, truth, now);
  for (std::size_t w = watch + 1; w < followed_.size(); ++w) {
    const auto& read = plan_->watches[w].properties;
    if (std::find(read.begin(), read.end(), property) != read.end()) mark_dirty(w);
  }
}

}  // namespace netsplit
