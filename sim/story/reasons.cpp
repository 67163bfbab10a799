// How the story finds the reason for a mark. Reasons are events: the message that was heard, the timer that
// went off, the fault that acted, the messages that should have come; never what merely went before.

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/base/because.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/mark_sentence.hpp"
#include "sim/story/story.hpp"
#include "sim/story/subjects.hpp"

namespace netsplit {
namespace {

/// Begins a `comes_of` that lists the marks with which a peer stops sending.
constexpr std::string_view kAfterSilence = "silence after ";

bool names_a_node(const MarkInfo& mark) {
  return std::any_of(mark.fields.begin(), mark.fields.end(),
                     [](const FieldInfo& f) { return f.type == FieldType::node; });
}

bool share_a_node_field(const MarkInfo& a, const MarkInfo& b) {
  for (const FieldInfo& one : a.fields)
    for (const FieldInfo& other : b.fields)
      if (one.type == FieldType::node && one.name == other.name) return true;
  return false;
}

/// Whether both name the same nodes where they have a field of one name. One that names nobody speaks of its
/// own node, `who`.
bool speak_of_the_same(const MarkInfo& a, const std::vector<TraceField>& of_a, const std::string& who,
                       const MarkInfo& b, const std::vector<TraceField>& of_b) {
  if (!names_a_node(a)) {
    const auto is_who = [&](const TraceField& f) { return f.value.word == who; };
    return !names_a_node(b) || std::any_of(of_b.begin(), of_b.end(), is_who);
  }
  for (std::size_t i = 0; i < of_a.size(); ++i)
    for (std::size_t j = 0; j < of_b.size(); ++j)
      if (a.fields[i].type == FieldType::node && a.fields[i].name == b.fields[j].name &&
          !(of_a[i].value == of_b[j].value))
        return false;
  return true;
}

/// Whether the mark is of the record's kind, or declares that it comes of it: neither is its reason.
bool is_like_or_after(const Record& r, const ToldMark& mark, const Blueprint& blueprint) {
  if (r.kind != RecordKind::mark || mark.layer != r.layer) return false;
  const std::vector<MarkInfo>& marks = blueprint.protocols[r.layer.index()]->marks;
  return mark.index == r.index || marks[mark.index].comes_of == marks[r.index].name;
}

/// The fault with whose end the trouble ended.
FaultId last_holder(const Story& story, const Trouble& trouble) {
  const std::vector<FaultId> later = story.others_behind(trouble, kForever);
  return later.empty() ? trouble.by : later.back();
}

/// The fault that had kept away what its sender sent before: it took the message before this one, or had
/// stopped the sender. kNoFault if none has since then.
FaultId last_obstacle(const Story& story, const SentMessage& heard, SimTime since) {
  const Trouble* const away = story.trouble_of(heard.from, since, heard.sent);
  FaultId taken_by = kNoFault;
  SimTime taken{};
  story.messages().look_back(heard.from, heard.to, heard.port, [&](const SentMessage& m) {
    if (m.sent >= heard.sent) return true;
    if (m.sent >= since && m.fate != SentMessage::Fate::delivered) {
      taken_by = m.fault;
      taken = m.sent;
    }
    return false;
  });
  if (taken_by != kNoFault && (away == nullptr || away->end < taken)) return taken_by;
  return away == nullptr ? kNoFault : last_holder(story, *away);
}

/// The crash of its sender, if this is the first message of its kind that has arrived from the new instance.
FaultId restart_behind(const Story& story, const SentMessage& heard) {
  const Trouble* const crash = story.trouble_of(heard.from, kStart, heard.sent, Trouble::Kind::crashed);
  if (crash == nullptr) return kNoFault;
  bool is_first = true;
  story.messages().look_back(heard.from, heard.to, heard.port, [&](const SentMessage& m) {
    if (m.sent < crash->end) return false;
    is_first = m.sent >= heard.sent || m.index != heard.index || m.fate != SentMessage::Fate::delivered;
    return is_first;
  });
  return is_first ? last_holder(story, *crash) : kNoFault;
}

/// The crash of the mark's node, if the new instance begins by repeating the first mark that the node made in
/// that layer, as when it joins again. Otherwise kNoFault. O(marks) for a node that has crashed.
FaultId restart_repeated_by(const Story& story, const ToldMark& mark) {
  const Trouble* const crash = story.trouble_of(mark.node, kStart, mark.time, Trouble::Kind::crashed);
  if (crash == nullptr) return kNoFault;
  const auto is_own = [&](const ToldMark& m) { return m.node == mark.node && m.layer == mark.layer; };
  const auto& marks = story.marks();
  const auto last = std::find_if(marks.rbegin(), marks.rend(), is_own);
  if (last == marks.rend() || last->time > crash->begin) return kNoFault;
  return std::ranges::find_if(marks, is_own)->index == mark.index ? last_holder(story, *crash) : kNoFault;
}

}  // namespace

void Story::add_mark(const Record& r) {
  ++marks_told_;
  MarkSpread* const spread = spreads_.add(r);
  const bool is_thinned =
      spread != nullptr && spread->nodes > MarkSpread::kFewNodes && limits_.thins_spreads && !detail_;
  if (is_thinned || marks_.size() >= limits_.marks) return;
  if (spread != nullptr) spread->kept.push_back(static_cast<std::uint32_t>(marks_.size()));
  ToldMark mark{.time = r.time,
                .event = event_,
                .node = r.node,
                .layer = r.layer,
                .index = r.index,
                .fields = names_.fields(r),
                .id = MarkId{r.about},
                .behind = position_of(r.behind)};
  // A reason may name fields of its mark, as {indirect}.
  if (r.because != nullptr) mark.because = filled(r.because->says, mark, simulation_.blueprint());
  if (detail_) {
    const Reason seen = reason_for(r);
    // A silence stays the reason, unless the author gives a sentence of their own.
    const bool has_causes = r.because != nullptr && !(seen.absence && r.because->says.empty());
    mark.reason = has_causes ? reason_among(r, seen) : seen;
    if (mark.reason.mark != SentMessage::kNoMark) mark.reason.mark = mark_about(r, mark.reason.mark);
    if (mark.reason.kind == Reason::Kind::message || r.because == nullptr || r.because->causes.empty())
      follow_declared(r, mark.reason);
    const std::uint32_t begun = begun_by(r);
    if (begun != SentMessage::kNoMark && mark.reason.message && mark.reason.fault == kNoFault) {
      // It is over because the obstacle is gone.
      mark.reason.fault = last_obstacle(*this, *mark.reason.message, marks_[begun].time);
      if (mark.reason.mark == SentMessage::kNoMark && mark.reason.fault == kNoFault) mark.reason.mark = begun;
    }
    // A restarted node repeats its request to join until one arrives.
    if (mark.reason.kind == Reason::Kind::message && mark.reason.mark == SentMessage::kNoMark &&
        mark.reason.fault == kNoFault)
      mark.reason.fault = restart_behind(*this, *mark.reason.message);
    mark.faults = faults_of(mark.reason);
    if (has_causes) {
      add_faults(mark.faults, faults_of_causes(r));
      Reason declared;
      follow_declared(r, declared);
      add_faults(mark.faults, faults_of(declared));
    }
    // The given causes may lead nowhere, while the message at hand is the first of a restarted node.
    if (mark.faults.empty() && seen.kind == Reason::Kind::message && seen.mark == SentMessage::kNoMark)
      add_fault(mark.faults, restart_behind(*this, *seen.message));
    // They may also end at a message of unknown origin, while a mark of this node has set the timer.
    if (seen.absence || (mark.faults.empty() && seen.kind == Reason::Kind::timer))
      add_faults(mark.faults, faults_of(seen));
    if (mark.faults.empty() && seen.kind == Reason::Kind::message)
      add_fault(mark.faults, restart_repeated_by(*this, mark));
    if (mark.reason.absence) add_further_reasons(r, mark);
    if (begun != SentMessage::kNoMark) {
      add_faults(mark.faults, marks_[begun].faults);
      marks_[begun].ended = r.time;
    }
    reach(mark.faults, r.node);
  }
  const auto position = static_cast<std::uint32_t>(marks_.size());
  position_of_mark_.emplace(r.about, position);
  marks_.push_back(std::move(mark));
  if (detail_) mark_of_event_[event_] = position;
  // The next mark of this layer must name what it misses itself.
  std::erase_if(missing_, [&](const Missing& m) { return m.layer == r.layer; });
}

/// What a node sends follows from what it marked in this event or, if it marked nothing, from what brought
/// the event about.
MessageLog::Origin Story::origin_of(const Record& message) const {
  const std::uint32_t mark = position_of(message.behind);
  if (mark != SentMessage::kNoMark) return {mark, kNoFault};
  if (trigger_.node != message.node) return {};
  return {trigger_.reason.mark, trigger_.reason.fault};
}

/// Of the marks of an event the last that the node, or for kNobody anybody, made in that layer or, if there
/// is none, in one below it, or else in any; kNoMark if it made none.
std::uint32_t Story::mark_in(EventId event, NodeId node, LayerId layer) const {
  const auto last = mark_of_event_.find(event);
  std::uint32_t below = SentMessage::kNoMark, above = SentMessage::kNoMark;
  // The marks of an event stand behind each other.
  for (std::size_t i = last == mark_of_event_.end() ? 0 : last->second + std::size_t{1}; i-- > 0;) {
    const ToldMark& m = marks_[i];
    if (m.event != event) break;
    if (m.node != node && node != kNobody) continue;
    if (m.layer == layer) return static_cast<std::uint32_t>(i);
    std::uint32_t& last_there = m.layer < layer ? below : above;
    if (last_there == SentMessage::kNoMark) last_there = static_cast<std::uint32_t>(i);
  }
  return below != SentMessage::kNoMark ? below : above;
}

/// Of marks of one kind that a node made in one event, as of each member that it removed, the one that names
/// whom `r` names; the given one if none does.
std::uint32_t Story::mark_about(const Record& r, std::uint32_t mark) const {
  const Blueprint& blueprint = simulation_.blueprint();
  Subjects subjects = subjects_of(blueprint.protocols[r.layer.index()]->marks[r.index], names_.fields(r));
  // If the mark has no node field, use the node that made it.
  if (subjects.empty()) subjects.push_back(names_.node(r.node));
  return alike_about(*this, mark, subjects, blueprint);
}

/// One that was armed once tells of what armed it; one that goes on by itself only of the time.
Reason Story::reason_of_timer(const Record& r) const {
  Reason reason{.kind = Reason::Kind::timer, .layer = r.layer, .timer = r.index};
  if (!detail_ || r.b != 0) return reason;
  const EventId armed{static_cast<std::uint64_t>(r.a)};
  reason.mark = position_of(r.behind);
  if (reason.mark == SentMessage::kNoMark) reason.mark = mark_in(armed, r.node, r.layer);
  if (reason.mark != SentMessage::kNoMark) return reason;
  const Reason of_armed = reason_of(armed);
  reason.message = of_armed.message;
  reason.mark = of_armed.mark;
  reason.fault = of_armed.fault;
  return reason;
}

Reason Story::reason_of(EventId event) const {
  if (const SentMessage* message = messages_.find(event))
    return {.kind = Reason::Kind::message,
            .mark = message->sender_mark,
            .fault = message->sender_fault,
            .message = *message};
  const auto fault = fault_of_event_.find(event);
  if (fault != fault_of_event_.end()) return {.kind = Reason::Kind::fault, .fault = fault->second};
  return {};
}

bool Story::is_about_another(const Record& r, const ToldMark& mark) const {
  if (r.kind != RecordKind::mark || mark.layer != r.layer) return false;
  const std::vector<MarkInfo>& kinds = simulation_.blueprint().protocols[r.layer.index()]->marks;
  const bool is_related =
      ends_state(kinds[r.index], kinds[mark.index]) || ends_state(kinds[mark.index], kinds[r.index]);
  return is_related && !speak_of_the_same(kinds[r.index], names_.fields(r), names_.node(r.node),
                                          kinds[mark.index], mark.fields);
}

Reason Story::reason_for(const Record& r) const {
  if (!missing_.empty() && missing_.back().layer == r.layer && missing_.back().node == r.node)
    return reason_of_silence(r);
  // The last mark of another kind that the node made before it in the same event.
  for (std::uint32_t i = position_of(r.behind); i != SentMessage::kNoMark; i = marks_[i].behind)
    if (!is_like_or_after(r, marks_[i], simulation_.blueprint()) && !is_about_another(r, marks_[i]))
      return {.kind = Reason::Kind::mark, .mark = i};
  return trigger_.node == r.node ? trigger_.reason : Reason{};
}

Reason Story::reason_among(const Record& r, const Reason& otherwise) const {
  for (const MarkId mark : r.because->marks) {
    const std::uint32_t known = position_of(mark);
    if (known == SentMessage::kNoMark) continue;
    // The node learns of another node's mark from the message that it is handling.
    if (marks_[known].node != r.node && trigger_.node == r.node &&
        trigger_.reason.kind == Reason::Kind::message)
      return {.kind = Reason::Kind::message, .mark = known, .message = trigger_.reason.message};
    return {.kind = Reason::Kind::mark, .mark = known};
  }
  // What leads on tells more than a message that nothing is known of.
  std::optional<Reason> dead_end;
  for (const EventId cause : r.because->causes) {
    // No event, but what befell the node itself: its clock was set.
    if (cause == kNoEvent) {
      const Disturbance* const set = last_disturbance(r.node, [](const Disturbance& d) {
        return d.kind == Disturbance::Kind::clock && d.by != kNoFault;
      });
      if (set != nullptr) return {.kind = Reason::Kind::fault, .fault = set->by};
      continue;
    }
    // Work that takes longer is no event of its own: its handler names itself as the cause.
    if (cause == event_ && r.fault != kNoFault) return {.kind = Reason::Kind::fault, .fault = r.fault};
    std::uint32_t mark = mark_in(cause, r.node, r.layer);
    // What another node came to report, of which this one heard by others.
    if (mark == SentMessage::kNoMark) mark = mark_in(cause, kNobody, r.layer);
    Reason by_mark{.kind = Reason::Kind::mark, .mark = mark};
    // What a protocol above made of the same news is no reason for those below.
    if (mark != SentMessage::kNoMark && marks_[mark].layer <= r.layer) return by_mark;
    Reason reason = reason_of(cause);
    if (reason.mark != SentMessage::kNoMark || reason.fault != kNoFault) return reason;
    if (mark != SentMessage::kNoMark && reason.kind == Reason::Kind::unknown) return by_mark;
    if (reason.kind != Reason::Kind::unknown && !dead_end) dead_end = std::move(reason);
  }
  return dead_end ? *dead_end : otherwise;
}

std::vector<FaultId> Story::faults_of_causes(const Record& r) const {
  std::vector<FaultId> faults;
  const auto add = [&](std::uint32_t mark) { add_faults(faults, faults_through(mark)); };
  for (const MarkId mark : r.because->marks)
    if (const std::uint32_t known = position_of(mark); known != SentMessage::kNoMark) add(known);
  for (const EventId cause : r.because->causes) {
    if (cause == kNoEvent) continue;
    std::uint32_t mark = mark_in(cause, r.node, r.layer);
    if (mark == SentMessage::kNoMark) mark = mark_in(cause, kNobody, r.layer);
    if (mark != SentMessage::kNoMark) mark = mark_about(r, mark);
    const Reason reason = mark == SentMessage::kNoMark ? reason_of(cause) : Reason{.mark = mark};
    add_fault(faults, reason.fault);
    if (reason.mark != SentMessage::kNoMark) add(reason.mark);
  }
  return faults;
}

bool ends_state(const MarkInfo& later, const MarkInfo& earlier) {
  return (", " + later.ends + ", ").contains(", " + earlier.name + ", ");
}

std::uint32_t Story::begun_by(const Record& r) const {
  constexpr std::size_t kFarthest = 2000;
  const std::vector<MarkInfo>& kinds = simulation_.blueprint().protocols[r.layer.index()]->marks;
  const MarkInfo& info = kinds[r.index];
  if (info.ends.empty()) return SentMessage::kNoMark;
  const std::vector<TraceField> fields = names_.fields(r);
  const std::size_t first = marks_.size() > kFarthest ? marks_.size() - kFarthest : 0;
  for (std::size_t i = marks_.size(); i-- > first;) {
    const ToldMark& m = marks_[i];
    if (m.node != r.node || m.layer != r.layer || !ends_state(info, kinds[m.index])) continue;
    if (!names_a_node(info) || speak_of_the_same(info, fields, names_.node(r.node), kinds[m.index], m.fields))
      return static_cast<std::uint32_t>(i);
  }
  return SentMessage::kNoMark;
}

/// A mark may declare which other one it comes of: one that a node made long before it sent what this one
/// heard, or that this node made itself. Of news that others pass on it is the latest one about this node, or
/// by or about one that the mark names.
void Story::follow_declared(const Record& r, Reason& reason) const {
  constexpr std::size_t kFarthest = 2000;
  const ProtocolInfo& protocol = *simulation_.blueprint().protocols[r.layer.index()];
  const MarkInfo& info = protocol.marks[r.index];
  if (info.comes_of.empty()) return;
  if (info.comes_of.starts_with(kAfterSilence)) {
    if (!reason.absence || trouble_behind(*reason.absence) != nullptr || !reason.absence->is_only_under_way())
      return;
    // The last message may have arrived a little after the mark.
    for (std::size_t i = marks_.size();
         i-- > 0 && marks_[i].time >= missing_.back().since - (r.time - missing_.back().since) / 4;) {
      const std::string& name =
          simulation_.blueprint().protocols[marks_[i].layer.index()]->marks[marks_[i].index].name;
      if (marks_[i].node != reason.absence->silent || !(info.comes_of + ",").contains(" " + name + ","))
        continue;
      reason = {.kind = Reason::Kind::mark, .mark = static_cast<std::uint32_t>(i)};
      break;
    }
    return;
  }
  if (reason.kind == Reason::Kind::absence) return;
  const std::vector<TraceField> fields = names_.fields(r);
  const std::size_t first = marks_.size() > kFarthest ? marks_.size() - kFarthest : 0;
  const std::string who = names_.node(r.node);
  const auto speaks_of_this_node = [&](const ToldMark& m) {
    return std::any_of(m.fields.begin(), m.fields.end(),
                       [&](const TraceField& f) { return f.value.word == who; });
  };
  const auto is_by_one_named = [&](const ToldMark& m) {
    return std::any_of(fields.begin(), fields.end(),
                       [&](const TraceField& f) { return f.value.word == names_.node(m.node); });
  };
  std::uint32_t passed_on = SentMessage::kNoMark;
  const auto take = [&](std::uint32_t mark) {
    if (!reason.message) reason = {.kind = Reason::Kind::mark};
    reason.mark = mark;
  };
  for (std::size_t i = marks_.size(); i-- > first;) {
    const ToldMark& m = marks_[i];
    const ProtocolInfo& of = *simulation_.blueprint().protocols[m.layer.index()];
    // Whoever sent what this one heard may run another protocol.
    if (of.name != protocol.name && reason.kind != Reason::Kind::message) continue;
    if (of.marks[m.index].name != info.comes_of) continue;
    if (!speak_of_the_same(info, fields, who, of.marks[m.index], m.fields)) continue;
    const bool is_heard = reason.kind == Reason::Kind::message;
    if (is_heard && m.time > reason.message->sent) continue;
    // "b marks a as Up" comes of "a joins": the earlier mark is by the node that this one names.
    if (!is_heard && !share_a_node_field(info, of.marks[m.index]) && names_a_node(info)) {
      if (is_by_one_named(m)) return take(static_cast<std::uint32_t>(i));
      continue;
    }
    if (m.node == (is_heard ? reason.message->from : r.node)) return take(static_cast<std::uint32_t>(i));
    if (is_heard && passed_on == SentMessage::kNoMark &&
        (speaks_of_this_node(m) || is_by_one_named(m) || share_a_node_field(info, of.marks[m.index])))
      passed_on = static_cast<std::uint32_t>(i);
  }
  if (passed_on != SentMessage::kNoMark) take(passed_on);
}

std::vector<FaultId> Story::faults_of(const Reason& reason) const {
  std::vector<FaultId> faults;
  add_fault(faults, reason.fault);
  // Who held up what was heard.
  if (reason.message) add_fault(faults, reason.message->fault);
  if (reason.mark != SentMessage::kNoMark) add_faults(faults, faults_through(reason.mark));
  add_faults(faults, reason.others);
  if (reason.absence) add_faults(faults, faults_of(*reason.absence));
  return faults;
}

}  // namespace netsplit
