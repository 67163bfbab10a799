#include "sim/causes/why_record.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/causes/silence_text.hpp"
#include "sim/node/effects.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/subjects.hpp"
#include "sim/trace/json_lines.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/message_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kMessageFate{"the message was {}", "el mensaje {}"};
constexpr Text kMessageArrived{"The message arrived at {}.", "El mensaje llegó a los {}."};
constexpr Text kMessageNeverArrived{"The message did not arrive: it was {}.", "El mensaje no llegó: {}."};
constexpr Text kMessageInTransit{"The message was still in transit at the end of the run.",
                                 "El mensaje seguía en camino al terminar la ejecución."};
constexpr Text kMessageDelayedBy{"The message was delayed by {}.", "El mensaje se retrasó por {}."};
constexpr Text kOperationLostMessage{"For this operation, {1} sent {0} to {2}. At {3}, that message was {4}.",
                                     "Para esta operación, {1} envió a {2} {0}. A los {3}, ese mensaje {4}."};
constexpr Text kOperationLastMessage{
    "For this operation, {1} sent {0} to {2}, which arrived at {3}. No earlier message of it is known to be lost.",
    "Para esta operación, {1} envió a {2} {0}, que llegó a los {3}. No consta que se perdiera ningún mensaje anterior."};
constexpr Text kTimerRepeats{
    "{0:it had already expired at {1}, and was set again|it had expired {0} times before, first at {1}, and was set again each time}",
    "{0:ya había vencido a los {1} y se reprogramó|ya había vencido {0} veces, la primera a los {1}, y cada vez se reprogramó}"};
constexpr Text kTimerWaited{"it was due at {}, but the node was paused",
                            "debía vencer a los {}, pero el nodo estaba en pausa"};
constexpr Text kWaitingMessage{"the event is a message: at {0}, {1}",
                               "el evento es un mensaje: a los {0}, {1}"};
constexpr Text kNoEarlierCause{"No earlier cause is recorded.", "No hay registrada ninguna causa anterior."};
constexpr Text kTrailGoesOn{"The list has earlier causes. To see them, ask about its first line.",
                            "La lista tiene causas anteriores. Para verlas, pregunte por su primera línea."};
constexpr Text kTrailForgotten{
    "Earlier causes are not known: `why` keeps the last million records.",
    "No se conocen las causas anteriores: `why` conserva el último millón de registros."};

/// Requests and replies of a client form one chain that begins with the run.
constexpr std::size_t kMostRecordSteps = 8;

/// Whether the record says why a handler runs, or why something else happens to its node in the same event.
bool is_trigger(RecordKind kind) {
  switch (kind) {
    case RecordKind::delivered:
    case RecordKind::timer:
    case RecordKind::start:
    case RecordKind::command:
    case RecordKind::configured:
    case RecordKind::restarted:
    case RecordKind::resumed:
    case RecordKind::joined:
    case RecordKind::left:
    case RecordKind::exited:
    case RecordKind::sigterm:
    case RecordKind::started_above:
    case RecordKind::send_resumed:
    case RecordKind::stream_broken:
    case RecordKind::connected:
    case RecordKind::connection_ended:
    case RecordKind::fault_begins:
    case RecordKind::fault_ends: return true;
    default: return false;
  }
}

bool is_waiting(RecordKind kind) { return kind == RecordKind::parked || kind == RecordKind::queued; }

bool is_of_connection(RecordKind kind) {
  return kind == RecordKind::stream_broken || kind == RecordKind::connected ||
         kind == RecordKind::connection_ended;
}

/// Walks from the last record of a trail towards the first.
class TrailWalk {
 public:
  TrailWalk(const Simulation& simulation, const Story& story, const BlueprintNames& names,
            const std::deque<Record>& records)
      : simulation_(simulation), story_(story), names_(names), records_(records) {}

  WhyChain walk(const UserText& last_text) {
    std::optional<std::size_t> next = records_.size() - 1;
    while (next && chain_.steps.size() < kMostRecordSteps) {
      const Record& record = records_[*next];
      add_line(chain_.steps.empty() ? last_text : record_text(record, names_), record.time);
      next = step_back(*next);
    }
    if (next) chain_.besides = say(kTrailGoesOn);
    else if (chain_.steps.size() == 1 && chain_.besides.empty()) chain_.besides = say(kNoEarlierCause);
    return std::move(chain_);
  }

  /// Why a `dropped`, `held`, `parked` or `queued` message did not arrive: "lost on the link".
  UserText fate(const Record& r) const {
    using Fate = SentMessage::Fate;
    const Fate fate = r.kind == RecordKind::held     ? Fate::held
                      : r.kind == RecordKind::parked ? Fate::parked
                      : r.kind == RecordKind::queued ? Fate::queued
                                                     : Fate::dropped;
    return fate_of(
        {.from = r.other, .to = r.node, .fate = fate, .drop = r.drop, .fault = r.fault, .ended = r.time},
        story_, names_.blueprint());
  }

  /// For the end of an operation: follows the messages from its beginning on. Returns the first one that was
  /// dropped, or else the last one that arrived or began to wait. Null if there is none.
  const Record* last_of_operation() const {
    const Record& end = records_.back();
    const auto invoke = find_before(records_.size() - 1, [&](const Record& r) {
      return r.kind == RecordKind::operation && r.about == end.about &&
             static_cast<Outcome>(r.index) == Outcome::invoke;
    });
    if (!invoke) return nullptr;
    const std::set<EventId> attempts = events_between(*invoke);
    std::set<EventId> sent;
    const Record* last = nullptr;
    for (std::size_t i = *invoke; i < records_.size(); ++i) {
      const Record& r = records_[i];
      if (r.kind == RecordKind::sent && (attempts.contains(r.cause) || sent.contains(r.cause)))
        sent.insert(r.event);
      if (!sent.contains(r.event)) continue;
      if (r.kind == RecordKind::dropped) return &r;
      if (r.kind == RecordKind::delivered || r.kind == RecordKind::held) last = &r;
    }
    return last;
  }

 private:
  template <class Test>
  std::optional<std::size_t> find_before(std::size_t position, const Test& test) const {
    while (position-- > 0)
      if (test(records_[position])) return position;
    return {};
  }

  /// The event of the record at `first`, and the messages and timers that lead from it to the last record.
  /// For an operation, these are its attempts.
  std::set<EventId> events_between(std::size_t first) const {
    std::map<EventId, EventId> cause_of;
    for (std::size_t i = first; i < records_.size(); ++i) {
      const Record& r = records_[i];
      if (r.kind == RecordKind::sent) cause_of[r.event] = r.cause;
      if (r.kind == RecordKind::timer && r.b == 0)
        cause_of[r.event] = EventId{static_cast<std::uint64_t>(r.a)};
    }
    const EventId begin = records_[first].cause;
    std::set<EventId> events{begin};
    for (EventId event = records_.back().cause; event != begin;) {
      const auto cause = cause_of.find(event);
      if (cause == cause_of.end() || !events.insert(event).second) return {begin};
      event = cause->second;
    }
    return events;
  }

  void add_line(const UserText& text, SimTime time) {
    chain_.steps.push_back({.sentence = text, .brief = text, .time = time, .event = text});
  }

  void append(const WhyChain& earlier) {
    chain_.steps.insert(chain_.steps.end(), earlier.steps.begin(), earlier.steps.end());
    chain_.meanwhile = earlier.meanwhile;
    chain_.besides = earlier.besides;
  }

  void add_fault_line(FaultId fault, SimTime time) {
    if (fault == kNoFault) return;
    const SimTime begin = story_.span_of(fault, time).first;
    add_line(fault_begins(fault, names_.blueprint(), story_.occurrence_of(fault, begin)), begin);
  }

  void add_trouble(NodeId node, SimTime time) {
    if (const Trouble* const trouble = story_.trouble_of(node, time, time))
      append(why_stopped(simulation_, story_, *trouble, time));
  }

  /// Returns the position of the record that caused this one. If the cause is a mark or a fault, adds its
  /// steps and returns nothing.
  std::optional<std::size_t> step_back(std::size_t position) {
    const Record& r = records_[position];
    switch (r.kind) {
      case RecordKind::dropped:
      case RecordKind::held:
        chain_.steps.push_back({.sentence = say(kMessageFate, fate(r))});
        if (r.drop == Drop::node_down || r.drop == Drop::node_absent || r.drop == Drop::crashed)
          add_trouble(r.node, r.time);
        else if (r.drop == Drop::stream_reset && r.fault == kNoFault) return cause_of_reset(position);
        else add_fault_line(r.fault, r.time);
        return {};
      case RecordKind::parked:
      case RecordKind::queued:
        if (const auto sent = sending_of(position))
          chain_.steps.push_back(
              {.sentence = say(kWaitingMessage, time_text(records_[*sent].time, names_.blueprint()),
                               record_text(records_[*sent], names_))});
        [[fallthrough]];
      case RecordKind::altered: add_fault_line(r.fault, r.time); return {};
      case RecordKind::fault_begins:
      case RecordKind::fault_ends: return {};
      case RecordKind::delivered: return known(sending_of(position));
      case RecordKind::duplicated:
        return known(find_before(position, [](const Record& sent) { return sent.kind == RecordKind::sent; }));
      case RecordKind::timer:
        if (add_pause(position) || r.b != 0) return {};
        return cause_of_timer(position);
      case RecordKind::missing:
        if (add_silence(r)) return {};
        break;
      default: break;
    }
    return cause_within(r.cause, position);
  }

  /// The record with which the message at `position` left, or went on after it was held.
  std::optional<std::size_t> sending_of(std::size_t position) const {
    return find_before(position, [event = records_[position].event](const Record& r) {
      return r.event == event && (r.kind == RecordKind::sent || r.kind == RecordKind::duplicated ||
                                  r.kind == RecordKind::released);
    });
  }

  /// If the timer was due while its node was paused, adds that pause and returns true.
  bool add_pause(std::size_t position) {
    const Record& timer = records_[position];
    const auto parked = find_before(position, [&](const Record& r) {
      return r.kind == RecordKind::parked && r.event == timer.event && r.layer == kNoLayer;
    });
    if (!parked) return false;
    chain_.steps.push_back(
        {.sentence = say(kTimerWaited, time_text(records_[*parked].time, names_.blueprint()))});
    add_trouble(timer.node, records_[*parked].time);
    return true;
  }

  /// A message is lost with its connection. If a fault had held it until then, that fault is the cause.
  std::optional<std::size_t> cause_of_reset(std::size_t position) {
    const Record& r = records_[position];
    const SentMessage* const message = story_.messages().find(r.event);
    if (message != nullptr && message->fate == SentMessage::Fate::held) {
      add_fault_line(message->fault, r.time);
      return {};
    }
    return find_before(position, [&](const Record& other) {
      return other.cause == r.cause && is_of_connection(other.kind) && other.node == r.other &&
             other.other == r.node;
    });
  }

  /// Skips the earlier times of a timer that sets itself again, and counts them in a remark.
  std::optional<std::size_t> cause_of_timer(std::size_t position) {
    const Record& timer = records_[position];
    const auto set_in = [&](std::size_t of) { return EventId{static_cast<std::uint64_t>(records_[of].a)}; };
    std::size_t repeats = 0;
    while (story_.position_of(records_[position].behind) == SentMessage::kNoMark) {
      const auto earlier = trigger_of(set_in(position), position);
      if (!earlier) break;
      const Record& other = records_[*earlier];
      if (other.kind != RecordKind::timer || other.layer != timer.layer || other.index != timer.index ||
          other.b != 0)
        break;
      position = *earlier;
      ++repeats;
    }
    if (repeats > 0)
      chain_.steps.push_back(
          {.sentence = say(kTimerRepeats, repeats, time_text(records_[position].time, names_.blueprint()))});
    return cause_within(set_in(position), position);
  }

  /// The last trigger before the record, in the handling of `event` at the record's node.
  std::optional<std::size_t> trigger_of(EventId event, std::size_t position) const {
    const NodeId node = records_[position].node;
    return find_before(position, [&](const Record& other) {
      const EventId handled = other.kind == RecordKind::fault_begins ? other.event : other.cause;
      return handled == event && is_trigger(other.kind) && (other.node == node || other.node == kNobody);
    });
  }

  /// The cause of the record within the handling of `event`: a mark, a trigger or a fault.
  std::optional<std::size_t> cause_within(EventId event, std::size_t position) {
    const Record& r = records_[position];
    if (const std::uint32_t mark = story_.position_of(r.behind); mark != SentMessage::kNoMark) {
      // Of several such marks in one event, the cause is the one about the receiver, or else about the node
      // itself.
      const Subjects about{names_.node(r.kind == RecordKind::sent ? r.other : r.node)};
      append(why_mark(simulation_, story_, alike_about(story_, mark, about, names_.blueprint())));
      return {};
    }
    if (const auto trigger = trigger_of(event, position)) return trigger;
    if (r.kind == RecordKind::timer) return known({});
    if (r.kind == RecordKind::slowed && r.fault != kNoFault &&
        story_.span_of(r.fault, r.time).second == r.time) {
      add_line(fault_ends(r.fault, names_.blueprint()), r.time);
      return {};
    }
    if ((r.kind == RecordKind::restarted || r.kind == RecordKind::resumed) && r.fault == kNoFault)
      add_trouble(r.node, r.time);
    // The fault of a message with a delay only slowed it down. An intruder's message has no delay.
    else if (r.kind != RecordKind::sent || r.a == 0) add_fault_line(r.fault, r.time);
    return {};
  }

  /// Adds what became of the missing messages, if the node marked something because of them.
  bool add_silence(const Record& missing) {
    for (const std::uint32_t position : story_.marks_of(missing.cause)) {
      const ToldMark& mark = story_.marks()[position];
      const std::optional<Absence>& absence = mark.reason.absence;
      if (mark.node != missing.node || !absence || absence->silent != missing.other) continue;
      const SilenceAccount account = silence_account(*absence, story_, names_.blueprint());
      chain_.steps.push_back({.sentence = joined(account.what, "; ", account.fates)});
      if (account.trouble != nullptr)
        append(why_trouble(simulation_, story_, *account.trouble, missing.time));
      else add_fault_line(account.fault, missing.time);
      return true;
    }
    return false;
  }

  /// Passes the position on. If there is none and the trail is full, notes that the cause was forgotten.
  std::optional<std::size_t> known(std::optional<std::size_t> position) {
    if (!position && records_.size() >= RecordTrail::kMostRecords) chain_.besides = say(kTrailForgotten);
    return position;
  }

  const Simulation& simulation_;
  const Story& story_;
  const BlueprintNames& names_;
  const std::deque<Record>& records_;
  WhyChain chain_;
};

/// Whether the record ends an operation without success.
bool is_failed_operation(const Record& r) {
  const auto outcome = static_cast<Outcome>(r.index);
  return r.kind == RecordKind::operation && (outcome == Outcome::fail || outcome == Outcome::info);
}

}  // namespace

WhyChain why_stopped(const Simulation& simulation, const Story& story, const Trouble& trouble, SimTime at) {
  WhyChain chain = why_trouble(simulation, story, trouble, at);
  const FaultId fault = chain.steps.front().fault;
  const std::vector<std::uint32_t> marks = story.marks_of(trouble.event);
  if (fault != kNoFault) {
    const SimTime begin = story.span_of(fault, chain.steps.front().time).first;
    const UserText begins = fault_begins(fault, simulation.blueprint(), story.occurrence_of(fault, begin));
    chain.steps.push_back({.sentence = begins, .brief = begins, .time = begin, .event = begins});
  } else if (trouble.kind == Trouble::Kind::exited && !marks.empty()) {
    const WhyChain exit = why_mark(simulation, story, marks.back());
    chain.steps.insert(chain.steps.end(), exit.steps.begin(), exit.steps.end());
  }
  return chain;
}

RecordTrail::RecordTrail(const Simulation& simulation, const Story& story, RecordTest matches)
    : simulation_(simulation),
      story_(story),
      names_(simulation.shared_blueprint()),
      matches_(std::move(matches)) {}

void RecordTrail::on(const Record& record) {
  Record kept = record;
  kept.body = nullptr;
  kept.because = nullptr;
  if (is_found_) {
    const Record& asked = records_.back();
    if (asked.kind != RecordKind::sent) return;
    // A released message has a new number.
    const EventId number = outcome_ ? outcome_->event : asked.event;
    const bool is_its =
        record.kind == RecordKind::released
            ? static_cast<std::uint64_t>(record.a) == number.value
            : record.event == number && (is_of_message(record.kind) || is_waiting(record.kind));
    if (is_its) outcome_ = kept;
    return;
  }
  if (is_of_connection(record.kind) && record.fault == kNoFault)
    kept.fault = story_.fault_at_hand(record.node);
  records_.push_back(kept);
  if (records_.size() > kMostRecords) records_.pop_front();
  is_found_ = matches_(record);
  if (is_found_) found_text_ = record_text(record, names_);
}

WhyChain RecordTrail::chain() const {
  const Blueprint& blueprint = names_.blueprint();
  const Record& asked = records_.back();
  TrailWalk walk(simulation_, story_, names_, records_);
  WhyChain chain = walk.walk(found_text_);
  UserText remark;
  if (asked.kind == RecordKind::sent) {
    if (!outcome_ || outcome_->kind == RecordKind::released) remark = say(kMessageInTransit);
    else if (outcome_->kind == RecordKind::delivered)
      remark = say(kMessageArrived, time_text(outcome_->time, blueprint));
    else remark = say(kMessageNeverArrived, walk.fate(*outcome_));
  } else if (asked.kind == RecordKind::delivered) {
    const SentMessage* const message = story_.messages().find(asked.event);
    if (message != nullptr && message->fault != kNoFault)
      remark = say(kMessageDelayedBy, fault_in_sentence(message->fault, blueprint));
  } else if (const Record* const last = is_failed_operation(asked) ? walk.last_of_operation() : nullptr) {
    const bool has_arrived = last->kind == RecordKind::delivered;
    remark = say(has_arrived ? kOperationLastMessage : kOperationLostMessage,
                 one_message(message_of(*last, blueprint).message), name_in_sentence(last->other, blueprint),
                 name_in_sentence(last->node, blueprint), time_text(last->time, blueprint),
                 has_arrived ? UserText{} : walk.fate(*last));
  }
  chain.besides = joined(remark, " ", chain.besides);
  return chain;
}

}  // namespace netsplit
