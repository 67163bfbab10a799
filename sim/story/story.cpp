#include "sim/story/story.hpp"

#include <algorithm>
#include <utility>

#include "sim/node/effects.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/cause_recorder.hpp"
#include "sim/story/subjects.hpp"
#include "sim/story/usage_log.hpp"

namespace netsplit {
namespace {

/// The fault that took the last message between two nodes that did not arrive, in either direction; kNoFault
/// if all have arrived since then.
FaultId last_taker(const MessageLog& log, NodeId a, NodeId b, PortId port, SimTime since) {
  FaultId taker = kNoFault;
  SimTime taken = since;
  for (const auto& [from, to] : {std::pair(a, b), std::pair(b, a)})
    log.look_back(from, to, port, [&, after = taken](const SentMessage& m) {
      const bool is_lost = m.fate != SentMessage::Fate::delivered && m.fault != kNoFault;
      if (is_lost && m.sent >= taken) {
        taker = m.fault;
        taken = m.sent;
      }
      return !is_lost && m.sent >= after;
    });
  return taker;
}

/// When the clock of the record's node showed the time `a`, as near as its drift allows.
SimTime true_time(const Record& r, const Simulation& simulation) {
  const LocalTime shown{Duration{r.a}};
  if (!simulation.nodes().has_clocks()) return SimTime{shown.time_since_epoch()};
  return std::max(kStart, r.time - (simulation.nodes().clock(r.node).local(r.time) - shown));
}

}  // namespace

void add_fault(std::vector<FaultId>& faults, FaultId fault) {
  if (fault == kNoFault) return;
  const auto place = std::lower_bound(faults.begin(), faults.end(), fault);
  if (place == faults.end() || *place != fault) faults.insert(place, fault);
}

void add_faults(std::vector<FaultId>& faults, const std::vector<FaultId>& others) {
  for (const FaultId fault : others) add_fault(faults, fault);
}

Story::Story(const Simulation& simulation, const StoryLimits& limits)
    : simulation_(simulation),
      limits_(limits),
      names_(simulation.shared_blueprint()),
      detail_(simulation.blueprint().scenario.node_count() <= limits.nodes_in_detail),
      messages_(limits.messages),
      lanes_(simulation, limits.nodes_with_lanes),
      spreads_(simulation.blueprint()),
      operations_(simulation.blueprint().scenario.groups.size()) {
  if (detail_) usage_ = std::make_shared<causes::UsageLog>(simulation);
  if (detail_ && limits.rows != 0 && !simulation.blueprint().scenario.expectations.empty())
    causes_ = std::make_shared<causes::Recorder>(simulation, limits.rows_from, limits.rows);
  for (const Group& group : simulation.blueprint().scenario.groups)
    for (std::uint32_t i = 0; group.absent && i < group.count && troubles_.size() < limits_.moments; ++i)
      keep_trouble({Trouble::Kind::absent, NodeId{group.first.value + i}, kNoFault, kStart, kForever});
}

void Story::settle() {
  lanes_.settle();
  if (causes_) causes_->settle();
}

const causes::Graph* Story::graph() const { return causes_ ? &causes_->graph() : nullptr; }
causes::RowId Story::current_row() const { return causes_ ? causes_->current_row() : causes::kNoRow; }

void Story::on(const causes::Note& note) {
  if (causes_) causes_->on(note);
  if (usage_) usage_->on(note);
}

void Story::on(const Record& r) {
  // Nearly all records of a large run are of these kinds. It keeps only their delays and bytes.
  if (!detail_ && !lanes_.watches() && lanes_.properties() == 0) {
    if (r.kind == RecordKind::timer) return;
    if (r.kind == RecordKind::sent) return send(r);
    if (r.kind == RecordKind::delivered) return hear(r);
  }
  if (causes_) causes_->on(r, static_cast<std::uint32_t>(marks_.size()));
  if (usage_) usage_->on(r);
  lanes_.on(r);
  begin_event(r);
  switch (r.kind) {
    case RecordKind::sent:
    case RecordKind::duplicated:
    case RecordKind::released: send(r); break;
    case RecordKind::delivered: hear(r); break;
    case RecordKind::dropped:
    case RecordKind::held:
    case RecordKind::parked:
    case RecordKind::queued:
      if (detail_) messages_.ended(r);
      break;
    case RecordKind::timer:
      if (!detail_) break;
      trigger_ = {reason_of_timer(r), r.node};
      // Only a supervisor's timers fire during a pause. It then reacts to the pause.
      if (simulation_.nodes().is_paused(r.node))
        if (const Trouble* pause = trouble_of(r.node, r.time, r.time, Trouble::Kind::paused))
          trigger_.reason = {.kind = Reason::Kind::fault, .fault = pause->by};
      break;
    case RecordKind::sigterm:
      if (r.fault != kNoFault) trigger(r, Reason::Kind::fault);
      break;
    case RecordKind::start:
      // A node that a fault restarts, or had stopped, starts because of the fault.
      if (trigger_.node != r.node || trigger_.reason.fault == kNoFault) trigger(r, Reason::Kind::start);
      break;
    case RecordKind::configured: disturb(r, Disturbance::Kind::configured); [[fallthrough]];
    case RecordKind::command: trigger(r, Reason::Kind::fault); break;
    case RecordKind::clock: disturb(r, Disturbance::Kind::clock); break;
    case RecordKind::slowed: disturb(r, Disturbance::Kind::slowed); break;
    case RecordKind::restarted:
    case RecordKind::resumed:
    case RecordKind::joined:
      end_trouble(r);
      if (r.b == kOfProcessOnly) break;
      trigger(r, r.fault == kNoFault ? Reason::Kind::start : Reason::Kind::fault);
      // The end of a crash has no fault of its own; what the node finds then is the crash's doing.
      if (const Trouble* over = trouble_of(r.node, r.time, r.time); r.fault == kNoFault && over != nullptr) {
        const std::vector<FaultId> later = detail_ ? others_behind(*over, kForever) : std::vector<FaultId>{};
        const FaultId last = later.empty() ? over->by : later.back();
        trigger_.reason.fault = last;
        if (detail_ && last != kNoFault) fault_of_event_.emplace(event_, last);
      }
      break;
    case RecordKind::crashed:
      add_trouble(r, Trouble::Kind::crashed);
      if (r.b == kOfProcessOnly && r.fault != kNoFault) trigger(r, Reason::Kind::fault);
      break;
    case RecordKind::left:
      add_trouble(r, Trouble::Kind::absent);
      trigger(r, r.fault == kNoFault ? Reason::Kind::unknown : Reason::Kind::fault);
      break;
    case RecordKind::exited: add_trouble(r, Trouble::Kind::exited); break;
    case RecordKind::stream_broken:
    case RecordKind::connected:
    case RecordKind::connection_ended: hear_of_connection(r); break;
    case RecordKind::paused: add_trouble(r, Trouble::Kind::paused); break;
    case RecordKind::missing:
      if (detail_ && !exchanges_.contains(r.layer)) exchanges_.emplace(r.layer, exchanges_of(r.layer));
      if (detail_) missing_.push_back({r.other, r.node, r.layer, r.time, true_time(r, simulation_)});
      if (detail_) add_backoffs(r);
      break;
    case RecordKind::mark: add_mark(r); break;
    case RecordKind::indication:
      if (detail_) reach(faults_of(reason_for(r)), r.node);
      break;
    case RecordKind::operation: end_operation(r); break;
    case RecordKind::fault_begins:
    case RecordKind::fault_ends:
      if (detail_) fault_of_event_.emplace(r.event, r.fault);
      if (detail_ && r.kind == RecordKind::fault_ends) add_backoffs(r);
      if (moments_.size() < limits_.moments)
        moments_.push_back(
            {r.time, r.fault, r.event, r.kind == RecordKind::fault_begins, static_cast<std::uint32_t>(r.a),
             r.kind == RecordKind::fault_begins ? trigger_of_step(*this, r, simulation_.blueprint())
                                                : SentMessage::kNoMark});
      break;
    default: break;
  }
}

void Story::begin_event(const Record& r) {
  const EventId event = r.kind == RecordKind::fault_begins ? r.event : r.cause;
  if (event == event_) return;
  event_ = event;
  now_ = r.time;
  // Most events of a large run have no trigger, and a Reason is too large to clear for nothing.
  if (trigger_.node != kNobody || trigger_.reason.kind != Reason::Kind::unknown) trigger_ = {};
  missing_.clear();
}

void Story::trigger(const Record& r, Reason::Kind kind) {
  trigger_ = {{.kind = kind, .fault = r.fault, .layer = r.layer, .timer = r.index}, r.node};
}

void Story::hear_of_connection(const Record& r) {
  SimTime& last = connection_news_[{r.node, r.other}];
  const SimTime since = std::exchange(last, r.time);
  // A node may also end one because of what it was told.
  if (trigger_.reason.kind != Reason::Kind::unknown) return;
  // A restarted node has to connect again, so its own crash counts beside what kept it from connecting.
  FaultId fault = r.fault;
  std::vector<FaultId> others;
  for (const NodeId end : {r.other, r.node}) {
    const Trouble* const gone = trouble_of(end, since, r.time);
    if (gone != nullptr && fault == kNoFault) fault = gone->by;
    else if (gone != nullptr && end == r.node && gone->kind == Trouble::Kind::crashed)
      add_fault(others, gone->by);
  }
  const std::size_t ports = detail_ ? simulation_.blueprint().wiring->ports.size() : 0;
  for (std::size_t p = 0; p < ports && fault == kNoFault; ++p)
    fault = last_taker(messages_, r.node, r.other, PortId{static_cast<std::uint16_t>(p)}, since);
  if (fault != kNoFault) trigger_ = {{.kind = Reason::Kind::fault, .fault = fault, .others = others}, r.node};
}

void Story::hear(const Record& r) {
  if (r.a > 0) delays_.add(Duration{r.a});
  if (!detail_) return;
  messages_.ended(r);
  trigger(r, Reason::Kind::message);
  if (const SentMessage* message = messages_.find(r.event)) {
    trigger_.reason.message = *message;
    trigger_.reason.mark = message->sender_mark;
    trigger_.reason.fault = message->sender_fault;
  } else {
    trigger_.reason.kind = Reason::Kind::unknown;
  }
}

void Story::send(const Record& r) {
  // A message that is dropped at once has no delay, nor has one to the node itself.
  if (r.kind == RecordKind::sent && r.a > 0) delays_.add(Duration{r.a});
  if (r.kind != RecordKind::released && r.node != r.other) bytes_ += static_cast<std::uint64_t>(r.b);
  if (!detail_) return;
  const PortId port = r.kind == RecordKind::released
                          ? kNoPort
                          : simulation_.stacks().wiring(r.layer).ports[static_cast<std::size_t>(r.about)];
  messages_.sent(r, port, r.kind == RecordKind::released ? MessageLog::Origin{} : origin_of(r));
}

void Story::reach(const std::vector<FaultId>& faults, NodeId node) {
  for (const FaultId fault : faults) {
    std::vector<bool>& nodes = reached_[fault];
    if (nodes.empty()) nodes.resize(simulation_.blueprint().scenario.node_count(), false);
    nodes[node.index()] = true;
  }
}

NodeSet Story::reached_by(FaultId fault) const {
  NodeSet nodes;
  const auto found = reached_.find(fault);
  if (found == reached_.end()) return nodes;
  for (std::uint32_t i = 0; i < found->second.size(); ++i)
    if (found->second[i]) nodes.push_back(NodeId{i});
  return nodes;
}

void Story::add_trouble(const Record& r, Trouble::Kind kind) {
  if (kind == Trouble::Kind::crashed) {
    // A crash ends a pause; a node's own exit is told first, then that it is down.
    end_trouble(r, Trouble::Kind::paused);
    const Trouble* last = trouble_of(r.node, r.time, r.time);
    if (last != nullptr && last->kind == Trouble::Kind::exited && last->end == kForever) return;
  }
  if (troubles_.size() < limits_.moments) keep_trouble({kind, r.node, r.fault, r.time, kForever, event_});
}

void Story::keep_trouble(const Trouble& trouble) {
  troubles_of_node_[trouble.node].push_back(static_cast<std::uint32_t>(troubles_.size()));
  troubles_.push_back(trouble);
}

/// Ends the troubles that a node is in; those of one kind, if it is given.
void Story::end_trouble(const Record& r, std::optional<Trouble::Kind> kind) {
  const auto found = troubles_of_node_.find(r.node);
  if (found == troubles_of_node_.end()) return;
  const std::vector<std::uint32_t>& all = found->second;
  for (auto t = all.rbegin(); t != all.rend() && troubles_[*t].end == kForever; ++t)
    if (!kind || troubles_[*t].kind == *kind) troubles_[*t].end = r.time;
}

void Story::disturb(const Record& r, Disturbance::Kind kind) {
  if (disturbances_kept_ >= limits_.moments) return;
  ++disturbances_kept_;
  disturbances_[r.node].push_back({kind, r.node, r.fault, r.time});
}

const Trouble* Story::trouble_of(NodeId node, SimTime since, SimTime until,
                                 std::optional<Trouble::Kind> kind) const {
  const auto found = troubles_of_node_.find(node);
  if (found == troubles_of_node_.end()) return nullptr;
  const std::vector<std::uint32_t>& all = found->second;
  auto after = std::upper_bound(all.begin(), all.end(), until, [this](SimTime wanted, std::uint32_t t) {
    return wanted < troubles_[t].begin;
  });
  while (after != all.begin()) {
    const Trouble& trouble = troubles_[*--after];
    if (trouble.end < since) break;
    if (!kind || trouble.kind == *kind) return &trouble;
  }
  return nullptr;
}

const Trouble* Story::trouble_by(FaultId fault, SimTime at, NodeId but) const {
  const auto found = std::find_if(troubles_.begin(), troubles_.end(), [&](const Trouble& t) {
    return t.by == fault && t.node != but && t.begin <= at && t.end >= at;
  });
  return found == troubles_.end() ? nullptr : &*found;
}

void Story::end_operation(const Record& r) {
  const auto outcome = static_cast<Outcome>(r.index);
  if (outcome == Outcome::invoke || outcome == Outcome::discard) return;
  const Blueprint& blueprint = simulation_.blueprint();
  const auto length = static_cast<double>(std::max<std::int64_t>(blueprint.scenario.length.count(), 1));
  const double part = static_cast<double>(ns(r.time)) / length;
  const std::size_t column = std::min(kColumns - 1, static_cast<std::size_t>(part * kColumns));
  Ended& ended = operations_[blueprint.group_of[r.node.index()].index()][column];
  ++(outcome == Outcome::ok ? ended.ok : outcome == Outcome::fail ? ended.failed : ended.unknown);
}

std::uint32_t Story::position_of(MarkId mark) const {
  const auto found = position_of_mark_.find(mark.value);
  return found == position_of_mark_.end() ? SentMessage::kNoMark : found->second;
}

std::vector<std::uint32_t> Story::marks_of(EventId event) const {
  // Events are handled in the order of time, not of their numbers: no binary search by event.
  std::vector<std::uint32_t> found;
  for (std::uint32_t i = 0; i < marks_.size(); ++i)
    if (marks_[i].event == event) found.push_back(i);
  return found;
}

std::pair<SimTime, SimTime> Story::span_of(FaultId fault, SimTime t) const {
  SimTime begin = kForever, end = kForever;
  for (const FaultMoment& moment : moments_) {
    if (moment.fault != fault) continue;
    if (moment.begins && moment.time <= t) {
      begin = moment.time;
      end = kForever;
    } else if (!moment.begins && begin != kForever && end == kForever) {
      end = moment.time;
    }
  }
  return {begin == kForever ? kStart : begin, end};
}

std::uint32_t Story::occurrence_of(FaultId fault, SimTime t) const {
  const auto begun = std::find_if(moments_.rbegin(), moments_.rend(), [&](const FaultMoment& moment) {
    return moment.fault == fault && moment.begins && moment.time <= t;
  });
  return begun == moments_.rend() ? 0 : begun->occurrence;
}

std::uint32_t Story::last_mark(NodeId node, LayerId layer, SimTime until) const {
  const auto after = std::upper_bound(marks_.begin(), marks_.end(), until,
                                      [](SimTime wanted, const ToldMark& m) { return wanted < m.time; });
  for (auto i = after; i != marks_.begin();) {
    --i;
    if (i->node == node && (layer == kNoLayer || i->layer == layer))
      return static_cast<std::uint32_t>(i - marks_.begin());
  }
  return SentMessage::kNoMark;
}

}  // namespace netsplit
