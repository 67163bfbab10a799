#pragma once
// Records what a fault did: the receipt that every fault of a run gets, so that one that touched nothing
// shows.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/time.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

struct Receipt {
  FaultId fault = kNoFault;
  /// How often it began, and when first; when it last ended (kForever: it did not).
  std::uint32_t begun = 0;
  SimTime first_begin = kForever;
  SimTime last_end = kForever;
  /// Messages that it took (cut, or lost to a degraded line), held back, delayed, doubled.
  std::uint64_t taken = 0, held = 0, delayed = 0, doubled = 0;
  /// Handler calls that it made wait: messages and timers of paused nodes.
  std::uint64_t parked = 0;
  /// Messages that an intruder overheard, and those that it altered, forged or sent again.
  std::uint64_t overheard = 0, tampered = 0;
  /// Faults that it ended: by heal and release.
  std::uint64_t ended = 0;
  /// Nodes that it acted on itself: crashed, restarted, paused, resumed, skewed, set, commanded.
  NodeSet nodes;
  /// Packets of lanes that it dropped or delayed, with retransmissions and acknowledgements.
  std::uint64_t segments = 0;
  /// Connections that it reset, and attempts to connect that it refused.
  std::uint64_t reset = 0, refused = 0;

  /// Whether it had any effect at all.
  bool touched() const {
    return taken + held + delayed + doubled + parked + overheard + tampered + ended + segments + reset != 0 ||
           !nodes.empty();
  }
};

struct ProtocolInfo;

/// The first signs that a run has left what its model describes.
struct Oddities {
  struct Pair {
    NodeId from, to;
  };
  /// By Drop: the first message with that fate.
  std::optional<Pair> first_dropped[kDropKinds];
  struct UntakenParcel {
    NodeId node;
    LayerId layer;
    std::string name;
  };
  /// The first parcel for which its node had no protocol.
  std::optional<UntakenParcel> untaken;
  /// The first step that found a formed cluster, or no cluster at all.
  SimTime formed_by = kForever;
  /// The first node that `leave` killed at the end of its grace period.
  NodeId killed = kNobody;
  struct Limit {
    /// Belongs to the blueprint.
    const ProtocolInfo* protocol = nullptr;
    std::size_t limit = 0;
    NodeId node;
    SimTime time{};
  };
  /// Each limit once, in the order of time.
  std::vector<Limit> limits;

  [[gnu::cold]] void meet(const Limit& met) {
    for (const Limit& known : limits)
      if (known.protocol == met.protocol && known.limit == met.limit) return;
    limits.push_back(met);
  }
};

/// How often a layer has set a mark, and when.
struct MarkTally {
  std::int64_t count = 0;
  SimTime first = kForever, last{};
};

/// Totals of a run. Every message sent or doubled is delivered, dropped for one cause, or in flight.
struct Counters {
  std::uint64_t events = 0;
  std::uint64_t sent = 0, duplicated = 0, delivered = 0;
  /// By Drop.
  std::uint64_t dropped[kDropKinds] = {};
  /// Messages that their target took for something else, and those that a gateway translated.
  std::uint64_t misread = 0, translated = 0;
  /// Forged, altered or replayed messages that their target accepted.
  std::uint64_t forgeries = 0;
  /// Times that an intruder overheard a message in clear, and sealed.
  std::uint64_t overheard = 0, overheard_sealed = 0;
  std::uint64_t timers = 0, marks = 0, operations = 0;
  /// How often links were cut or healed, and nodes went down or came up.
  std::uint64_t topology_changes = 0;
  /// How often a failure detector suspected a node that was up, and that no cut separated from it.
  std::uint64_t false_suspicions = 0;

  std::uint64_t dropped_total() const {
    std::uint64_t sum = 0;
    for (const std::uint64_t d : dropped) sum += d;
    return sum;
  }
  /// Messages that were too big for their way, or in a format that their target does not read.
  std::uint64_t refused() const {
    return dropped[static_cast<std::size_t>(Drop::too_big)] +
           dropped[static_cast<std::size_t>(Drop::unknown_format)];
  }
  std::uint64_t in_flight() const { return sent + duplicated - delivered - dropped_total(); }
};

}  // namespace netsplit
