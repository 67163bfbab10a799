#include "sim/story/message_log.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace netsplit {
namespace {

/// Pairs of nodes and ports that are told apart; messages of further ones have no ordinal.
constexpr std::size_t kMostWays = 200'000;

}  // namespace

void MessageLog::sent(const Record& r, PortId port, const Origin& origin) {
  SentMessage message{.id = r.event,
                      .cause = r.cause,
                      .from = r.node,
                      .to = r.other,
                      .layer = r.layer,
                      .port = port,
                      .index = r.index,
                      .fault = r.fault,
                      .sent = r.time,
                      .takes = Duration{r.a},
                      .bytes = static_cast<std::uint32_t>(std::min<std::int64_t>(r.b, 0xffffffff)),
                      .sender_mark = origin.mark,
                      .sender_fault = origin.fault};
  if (r.kind == RecordKind::released) {
    // It goes on under another number; its first one is done with.
    SentMessage* before = edit(EventId{static_cast<std::uint64_t>(r.a)});
    if (before == nullptr) return;
    message = *before;
    message.id = r.event;
    message.fate = SentMessage::Fate::under_way;
    message.takes = Duration{0};
    before->ordinal = 0;
  }
  // A second copy is the same message to whoever counts them.
  if (r.kind == RecordKind::duplicated && !log_.empty()) message.ordinal = log_.back().ordinal;
  append(message);
}

void MessageLog::append(SentMessage message) {
  const bool again = message.ordinal != 0;
  const auto key = std::make_tuple(message.from, message.to, message.port);
  auto way = ways_.find(key);
  if (way == ways_.end() && ways_.size() < kMostWays) way = ways_.emplace(key, Way{}).first;
  if (way != ways_.end()) {
    auto& ordinals = way->second.ordinals;
    if (ordinals.size() <= message.index) ordinals.resize(message.index + std::size_t{1}, 0);
    if (!again) message.ordinal = ++ordinals[message.index];
    message.earlier = way->second.last;
    way->second.last = forgotten_ + log_.size() + 1;
  }
  log_.push_back(message);
  if (log_.size() > most_) {
    log_.pop_front();
    ++forgotten_;
  }
}

const SentMessage* MessageLog::find(EventId id) const {
  const auto place = std::lower_bound(log_.begin(), log_.end(), id,
                                      [](const SentMessage& m, EventId wanted) { return m.id < wanted; });
  return place != log_.end() && place->id == id ? &*place : nullptr;
}

void MessageLog::ended(const Record& r) {
  SentMessage* message = edit(r.event);
  if (message == nullptr) return;
  message->ended = r.time;
  // The fault that held it is the reason, although a crash has closed its connection since.
  if (message->fate == SentMessage::Fate::held && r.drop == Drop::stream_reset && r.fault == kNoFault) return;
  // One that arrived after all keeps the fault that had held it up.
  if (r.kind != RecordKind::delivered || r.fault != kNoFault) message->fault = r.fault;
  message->drop = r.drop;
  switch (r.kind) {
    case RecordKind::delivered: message->fate = SentMessage::Fate::delivered; break;
    case RecordKind::held: message->fate = SentMessage::Fate::held; break;
    case RecordKind::parked: message->fate = SentMessage::Fate::parked; break;
    case RecordKind::queued: message->fate = SentMessage::Fate::queued; break;
    default: message->fate = SentMessage::Fate::dropped; break;
  }
}

const SentMessage* MessageLog::in_front_of(NodeId from, NodeId to, SimTime sent) const {
  constexpr std::size_t kFarthest = 100'000;
  constexpr std::uint32_t kLarge = 10'000;
  const SentMessage* largest = nullptr;
  std::size_t steps = 0;
  for (auto m = log_.rbegin(); m != log_.rend() && steps < kFarthest; ++m, ++steps) {
    const bool was_under_way = m->sent <= sent && m->ended > sent;
    if (m->from == from && m->to == to && was_under_way && m->bytes >= kLarge &&
        (largest == nullptr || m->bytes > largest->bytes))
      largest = &*m;
  }
  return largest;
}

const SentMessage* MessageLog::lost_of(EventId cause, SimTime time) const {
  auto m = std::lower_bound(log_.begin(), log_.end(), time,
                            [](const SentMessage& sent, SimTime wanted) { return sent.sent < wanted; });
  for (; m != log_.end() && m->sent == time; ++m)
    if (m->cause == cause && m->fate == SentMessage::Fate::dropped) return &*m;
  return nullptr;
}

const SentMessage* MessageLog::most_delayed(NodeId client, SimTime begin, SimTime end) const {
  const SentMessage* slowest = nullptr;
  std::set<EventId> followed;
  for (const SentMessage& m : log_) {
    if (m.fate != SentMessage::Fate::delivered || m.sent < begin || m.ended > end) continue;
    if ((m.from != client || m.sent != begin) && !followed.contains(m.cause)) continue;
    followed.insert(m.id);
    if (slowest == nullptr || m.ended - m.sent > slowest->ended - slowest->sent) slowest = &m;
  }
  return slowest;
}

MessageLog::Tally MessageLog::tally(NodeId from, NodeId to, PortId port, SimTime begin, SimTime end) const {
  Tally tally;
  look_back(from, to, port, [&](const SentMessage& m) {
    if (m.sent < begin) return false;
    if (m.sent >= end) return true;
    ++tally.sent;
    // A connection may deliver a held message long after the fault.
    if (m.fate == SentMessage::Fate::delivered && (m.fault == kNoFault || m.ended <= end)) ++tally.delivered;
    return true;
  });
  return tally;
}

}  // namespace netsplit
