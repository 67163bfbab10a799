#pragma once
// Notes for the cause graph and for the use of resources. They add what records leave out: who waits for
// what, and which write a decision read. A note never changes a run.

#include <cstdint>

#include "sim/base/ids.hpp"
#include "sim/base/label.hpp"
#include "sim/base/time.hpp"

namespace netsplit::causes {

/// The position of a row in the cause graph.
using RowId = std::uint32_t;
inline constexpr RowId kNoRow = 0xffffffffU;

/// Versions for Context::copied(): every write that the message's sender had, or only those that it made.
inline constexpr std::uint64_t kAllOfSender = ~std::uint64_t{0}, kOwnOfSender = kAllOfSender - 1;

/// Which one of a protocol's resources or stored values is meant. Sentences use the members as gaps.
struct Which {
  /// These three identify it.
  std::int64_t key = 0;
  Label label{};
  NodeId peer = kNobody;
  /// The state of a condition: "2 of 3 regions". Range [0, 65535].
  std::uint32_t has = 0, needs = 0;
  /// The capacity of a resource, if no parameter of the protocol gives it.
  std::uint32_t capacity = 0;
  /// The part of a value that a write changes. Writes of different parts do not conflict.
  std::uint32_t part = 0;
};

/// The engine's resources, as Note::index of a note without a layer.
enum EngineResource : std::uint8_t { kLink, kLane, kProcessor };

/// What keeps a sender with congestion control from sending its next packet.
enum class SendLimit : std::uint8_t { none, congestion_window, receive_window, timeout };

/// The state of such a sender from one time on.
struct SenderState {
  SendLimit limit = SendLimit::none;
  /// The packets that its connection has lost so far.
  std::uint32_t losses = 0;
  /// The step that degrades its route, or that took its last packet.
  FaultId fault = kNoFault;
  /// The route's round trip without queues, and the ends of its slowest link.
  Duration round_trip{0};
  NodeId link_from = kNobody, link_to = kNobody;
};

struct Note {
  enum class Kind : std::uint8_t {
    // Resources: layer, index, which, job. The engine gives `message` instead of a job where it has one.
    wait,
    take,     ///< with `is_timed`, the job gets it after `waits`, and releases it after `lasts` more
    release,  ///< ends the job's waits and holds, for any `which`
    refuse,
    end_scope,  ///< ends a protocol's take or resume. index 1: later effects still belong to that job
    put_aside,
    resume,
    give_up,  ///< index: the timer
    // Stored values: layer, index, which, and the version as job.
    wrote,
    copied,
    read,
    decide,
    // The engine.
    crossed,   ///< a packet of `amount` bytes was offered to the link to which.peer. `is_timed`: it has a
               ///< bandwidth
    stalled,   ///< a packet of `message` did not get to node: drop, fault. Drop::none: the node is paused
    armed,     ///< message: the timer's event; index; lasts; fault: what slowed its work; amount 1: periodic
    disarmed,  ///< message: the timer's event
    renumbered,  ///< message: a timer's new event; job: its former one
    call,        ///< a queued handler call begins; job: the row that queued it; index: its Call::Kind
    connection,  ///< precedes the record of a connection's end; message: the last one sent on it
    overheard,   ///< message, fault
    believed,    ///< the target accepts a `message` that an intruder made or changed
    measured,    ///< index, amount
    added,       ///< index: a total; amount
    limited,     ///< the `sender` of a lane has a new state
    rebooked,    ///< the link of a queued `message` has a new speed: waits, lasts, fault
  };
  Kind kind = Kind::wait;
  std::uint8_t index = 0;
  LayerId layer = kNoLayer;
  NodeId node = kNobody;
  Which which{};
  std::uint64_t job = 0;
  EventId message = kNoEvent;
  std::int64_t amount = 0;
  bool is_timed = false;
  Duration waits{0}, lasts{0};
  /// The packet is not the last fragment of its message.
  bool is_fragment = false;
  /// A value of Drop.
  std::uint8_t drop = 0;
  FaultId fault = kNoFault;
  /// The run fills in these two.
  SimTime time{};
  EventId cause = kNoEvent;
  const SenderState* sender = nullptr;
};

/// Receives the notes of a run, in order with its records.
class Listener {
 public:
  virtual ~Listener() = default;
  virtual void on(const Note& note) = 0;
  /// The row from which the current effect follows.
  virtual RowId current_row() const = 0;
};

}  // namespace netsplit::causes
