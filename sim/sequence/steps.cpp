#include "sim/sequence/steps.hpp"

#include <algorithm>

namespace netsplit::sequence {
namespace {

bool begins_step(RecordKind kind) {
  return kind == RecordKind::start || kind == RecordKind::delivered || kind == RecordKind::timer ||
         kind == RecordKind::command;
}
bool is_fault_row(RecordKind kind) {
  return kind == RecordKind::fault_begins || kind == RecordKind::fault_ends || kind == RecordKind::exited ||
         kind == RecordKind::resumed;
}

class Selector {
 public:
  Selector(const StepLog& log, const Focus& focus) : log_(log), focus_(focus) {
    if (const Noted* last = log.of(focus.last); last != nullptr && last->record.time == focus.window.until)
      last_tick_ = last->tick;
  }

  /// The steps of the window. A routine step counts only if it has a mark.
  Selection period(bool folds_routine) {
    for (const Noted& noted : log_.all()) {
      const RecordKind kind = noted.record.kind;
      if (!is_inside(noted)) continue;
      if (kind == RecordKind::mark ||
          ((kind == RecordKind::sent || kind == RecordKind::delivered || kind == RecordKind::dropped) &&
           !(folds_routine && log_.is_routine(noted))))
        rows_.emplace(noted.step, 1);
    }
    return finish();
  }

  Selection marks(bool with_causes) {
    for (const Noted& noted : log_.all())
      if (noted.record.kind == RecordKind::mark) keep(&noted, with_causes);
    keep_quorums(with_causes);
    return finish();
  }

  Selection path(bool with_causes) {
    for (const EventId event : focus_.path) keep(log_.of(event), with_causes);
    for (const Noted& noted : log_.all())
      if (noted.record.kind == RecordKind::operation &&
          std::ranges::contains(focus_.operations, std::pair(noted.record.time, noted.record.node)))
        keep(&noted, with_causes);
    keep_quorums(with_causes);
    if (with_causes) keep_attempts();
    return finish();
  }

  /// Adds each step with a mark in the causal past of the nodes.
  Selection past() {
    std::map<NodeId, Number> known;
    for (const NodeId node : focus_.nodes) known[node] = kNoNumber;
    for (auto noted = log_.all().rbegin(); noted != log_.all().rend(); ++noted) {
      const Record& r = noted->record;
      if (!is_inside(*noted) || noted->step >= known[r.node]) continue;
      if (r.kind == RecordKind::mark) keep(&*noted, true);
      if (r.kind == RecordKind::delivered && noted->origin != kNoNumber)
        known[r.other] = std::max(known[r.other], noted->origin + 1);
    }
    return path(true);
  }

 private:
  /// Keeps the fate of the messages that the timers of the path sent, such as the attempts of a client.
  void keep_attempts() {
    for (const Noted& noted : log_.all()) {
      const Noted* sending = noted.record.kind != RecordKind::timer ? log_.at(noted.origin) : nullptr;
      const Noted* step = sending != nullptr ? log_.at(sending->step) : nullptr;
      if (step != nullptr && step->record.kind == RecordKind::timer &&
          std::ranges::contains(focus_.path, step->record.event))
        keep(&noted, false);
    }
  }

  /// An arrival with a mark or an ended operation may complete a quorum. Keeps the arrivals of its kind since
  /// the node's previous one. Of a routine kind, those of the last round trip count.
  void keep_quorums(bool with_causes) {
    std::map<NodeId, const Noted*> deciding;
    for (auto noted = log_.all().rbegin(); noted != log_.all().rend(); ++noted) {
      const Record& r = noted->record;
      if (r.kind == RecordKind::mark || r.kind == RecordKind::operation)
        deciding[r.node] = rows_.contains(noted->step) ? log_.at(noted->step) : nullptr;
      const Noted* next = r.kind == RecordKind::delivered ? deciding[r.node] : nullptr;
      const Noted* sending = next != nullptr ? log_.at(next->origin) : nullptr;
      if (sending == nullptr) continue;
      const Record& last = next->record;
      if (last.kind == r.kind && last.layer == r.layer && last.index == r.index && last.other != r.other &&
          (!log_.is_routine(*noted) || last.time - r.time <= 2 * (last.time - sending->record.time)))
        keep(&*noted, with_causes);
    }
  }

  bool is_inside(const Noted& noted) const {
    return focus_.window.has(noted.record.time) && noted.tick <= last_tick_;
  }

  /// The causes reach back to a routine message or timer.
  void keep(const Noted* noted, bool with_causes) {
    while (noted != nullptr && is_inside(*noted)) {
      noted = log_.at(noted->step);
      if (noted == nullptr || !rows_.emplace(noted->number, 1).second || !with_causes ||
          log_.is_routine(*noted))
        return;
      const bool is_timer = noted->record.kind == RecordKind::timer;
      noted = log_.at(noted->origin);
      if (is_timer && noted != nullptr && noted->record.kind != RecordKind::delivered) return;
    }
  }

  /// Adds the faults, the lost messages of the steps, and those that they missed.
  Selection finish() {
    // By receiver, sender and layer: the first loss since the last arrival, and the number of its kind.
    std::map<std::tuple<NodeId, NodeId, LayerId>, std::pair<const Noted*, std::size_t>> lost;
    std::map<FaultId, SimTime> began;
    for (const Noted& noted : log_.all()) {
      const Record& r = noted.record;
      if (!is_inside(noted)) continue;
      if (r.kind == RecordKind::fault_begins) began[r.fault] = r.time;
      if (r.kind == RecordKind::fault_ends && began[r.fault] == r.time) continue;
      if (is_fault_row(r.kind)) rows_.emplace(noted.number, 1);
      if (r.kind == RecordKind::delivered) lost.erase({r.node, r.other, r.layer});
      if (r.kind == RecordKind::missing && rows_.contains(noted.step)) {
        // If no answer was lost, the questions may have been.
        auto silence = lost.extract({r.node, r.other, r.layer});
        if (!silence) silence = lost.extract({r.other, r.node, r.layer});
        if (!silence) continue;
        rows_.emplace(silence.mapped().first->number, silence.mapped().second);
        if (!log_.is_routine(*silence.mapped().first)) keep(log_.at(silence.mapped().first->origin), true);
      }
      if (r.kind != RecordKind::dropped || rows_.contains(noted.number)) continue;
      if (const Noted* sending = log_.at(noted.origin);
          sending != nullptr && rows_.contains(sending->step) && !log_.is_routine(noted)) {
        rows_.emplace(noted.number, 1);
        continue;
      }
      auto& [first, count] = lost.try_emplace({r.node, r.other, r.layer}, &noted, 0).first->second;
      if (first->record.index == r.index && first->record.drop == r.drop && first->record.fault == r.fault)
        ++count;
    }
    std::erase_if(rows_, [&](const auto& row) { return log_.at(row.first) == nullptr; });
    return std::exchange(rows_, {});
  }

  const StepLog& log_;
  const Focus& focus_;
  std::uint64_t last_tick_ = kNoNumber;
  Selection rows_;
};

}  // namespace

StepLog::StepLog(const std::shared_ptr<const Blueprint>& blueprint, const Focus& focus) {
  Simulation run(blueprint);
  run.observe(this);
  for (Number first = 0; run.now() <= focus.window.until && run.step(); ++tick_) {
    open_.clear();
    if (run.now() < focus.window.from) first = count_;
    if (!focus.has_goal() && count_ - first > kMostRecords / 2) break;
  }
}

const Noted* StepLog::at(Number number) const {
  return number < count_ && count_ - number <= records_.size()
             ? &records_[records_.size() - static_cast<std::size_t>(count_ - number)]
             : nullptr;
}

const Noted* StepLog::of(EventId event) const {
  const auto found = ended_.find(event);
  return found == ended_.end() ? nullptr : at(found->second);
}

StepLog::Sort StepLog::sort_of(const Record& record) {
  return {record.kind, record.layer, record.index, record.kind == RecordKind::sent ? record.about : 0};
}

bool StepLog::is_routine(const Noted& noted) const {
  const Noted* sorted = noted.record.kind == RecordKind::delivered || noted.record.kind == RecordKind::dropped
                            ? at(noted.origin)
                            : &noted;
  return sorted != nullptr && routine_.contains(sort_of(sorted->record));
}

void StepLog::on(const Record& record) {
  constexpr std::size_t kRoutineFrom = 21;
  if (records_.size() == kMostRecords) {
    if (of(records_.front().record.event) == &records_.front()) ended_.erase(records_.front().record.event);
    records_.pop_front();
  }
  records_.push_back({record, count_, tick_, count_});
  ++count_;
  records_.back().record.body = records_.back().record.because = nullptr;
  link(records_.back());
  if ((record.kind == RecordKind::sent || record.kind == RecordKind::timer) &&
      ++counts_[{sort_of(record), record.node, record.other}] == kRoutineFrom)
    routine_.insert(sort_of(record));
}

void StepLog::link(Noted& noted) {
  const Record& r = noted.record;
  const EventId earlier{static_cast<std::uint64_t>(r.a)};
  if (r.kind == RecordKind::sent || r.kind == RecordKind::duplicated) sent_[r.event] = noted.number;
  if (r.kind == RecordKind::released)
    if (const auto sending = sent_.extract(earlier)) sent_[r.event] = sending.mapped();
  if (r.kind == RecordKind::delivered || r.kind == RecordKind::dropped)
    if (const auto sending = sent_.extract(r.event)) noted.origin = sending.mapped();
  if (const Noted* arming = r.kind == RecordKind::timer ? of(earlier) : nullptr)
    noted.origin = arming->number;
  if (begins_step(r.kind)) {
    const Noted* sending = at(noted.origin);
    if (r.kind == RecordKind::delivered && r.node == r.other && sending != nullptr &&
        sending->record.time == r.time)
      noted.step = sending->step;
    open_[r.node] = noted.step;
  } else if (r.kind == RecordKind::sent || r.kind == RecordKind::duplicated || r.kind == RecordKind::mark ||
             r.kind == RecordKind::missing || r.kind == RecordKind::operation) {
    noted.step = open_.try_emplace(r.node, noted.number).first->second;
  }
  if ((begins_step(r.kind) || r.kind == RecordKind::dropped) && r.event != kNoEvent)
    ended_[r.event] = noted.number;
  if (r.kind == RecordKind::mark && r.cause != kNoEvent) ended_.emplace(r.cause, noted.number);
}

Selection select_rows(const StepLog& log, const Focus& focus) {
  Selector selector(log, focus);
  const auto has_steps = [&](const Selection& rows) {
    return std::ranges::any_of(
        rows, [&](const auto& row) { return !is_fault_row(log.at(row.first)->record.kind); });
  };
  // The widest selection wins that fits on two slides.
  const auto fits = [&](const Selection& rows) {
    return has_steps(rows) && rows.size() < 2 * kRowsOfSlide - 4;
  };
  if (focus.has_goal()) {
    if (Selection rows = selector.past(); fits(rows)) return rows;
    if (Selection rows = selector.path(true); fits(rows)) return rows;
    return selector.path(false);
  }
  if (!focus.folds_routine) return selector.period(false);
  if (Selection rows = selector.period(true); fits(rows)) return rows;
  if (Selection rows = selector.marks(true); fits(rows)) return rows;
  if (Selection rows = selector.marks(false); has_steps(rows)) return rows;
  return selector.period(false);
}

}  // namespace netsplit::sequence
