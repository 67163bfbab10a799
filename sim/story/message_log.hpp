#pragma once
// Remembers what became of each message: the memory behind "why did nothing come from a". It forgets the
// oldest messages when it is full, so a long run costs no more than its limit.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <tuple>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/story/absence.hpp"
#include "sim/story/sent_message.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

class MessageLog {
 public:
  /// Keeps the last `most` messages, about 90 bytes each.
  explicit MessageLog(std::size_t most) : most_(most) {}

  /// What led to a message: a mark, or a fault that acted on its sender.
  struct Origin {
    std::uint32_t mark = SentMessage::kNoMark;
    FaultId fault = kNoFault;
  };
  void sent(const Record& record, PortId port, const Origin& origin);
  void ended(const Record& record);
  /// Null if it is not known, or no longer. Valid until the next message is sent.
  const SentMessage* find(EventId id) const;
  /// Calls f(message) for each message that `from` sent to `to` on a port, the newest first, until it returns
  /// false; for the last 10,000 at most.
  template <class F>
  void look_back(NodeId from, NodeId to, PortId port, F&& f) const {
    constexpr std::size_t kFarthest = 10'000;
    const auto way = ways_.find(std::make_tuple(from, to, port));
    std::uint64_t place = way == ways_.end() ? 0 : way->second.last;
    for (std::size_t steps = 0; place > forgotten_ && steps < kFarthest; ++steps) {
      const SentMessage& message = log_[static_cast<std::size_t>(place - 1 - forgotten_)];
      place = message.earlier;
      // One that was held goes on under another number.
      if (message.ordinal != 0 && !f(message)) return;
    }
  }
  /// The largest message that `from` had sent to `to` before and that was still under way then, if it is at
  /// least 10 kB: what comes behind it waits. Null if there is none.
  const SentMessage* in_front_of(NodeId from, NodeId to, SimTime sent) const;
  /// The first message that was sent in handling that event and was dropped; null if there is none.
  const SentMessage* lost_of(EventId cause, SimTime time) const;
  /// Follows what `client` sent at `begin` from node to node. Returns the slowest of these messages that
  /// arrived by `end`; null if there is none. O(n log n).
  const SentMessage* most_delayed(NodeId client, SimTime begin, SimTime end) const;
  /// As absence_of().
  Absence absence(NodeId from, NodeId to, PortId port, SimTime noticed, SimTime begin = kStart) const {
    return absence_of(*this, from, to, port, noticed, begin);
  }
  struct Tally {
    std::uint64_t sent = 0, delivered = 0;
  };
  /// Counts what `from` sent to `to` on a port from `begin` on and before `end`.
  Tally tally(NodeId from, NodeId to, PortId port, SimTime begin, SimTime end) const;
  std::size_t size() const { return log_.size(); }

 private:
  struct Way {
    std::uint64_t last = 0;
    /// By position in the port's list of messages.
    std::vector<std::uint32_t> ordinals;
  };
  void append(SentMessage message);
  SentMessage* edit(EventId id) { return const_cast<SentMessage*>(find(id)); }

  std::size_t most_;
  /// Ascending by id; the first one has place `forgotten_`.
  std::deque<SentMessage> log_;
  std::uint64_t forgotten_ = 0;
  std::map<std::tuple<NodeId, NodeId, PortId>, Way> ways_;
};

}  // namespace netsplit
