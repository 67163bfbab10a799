#pragma once
// The cause graph of a run: one row for each thing that happened, with the row that it followed from.

#include <cstddef>
#include <cstdint>
#include <map>
#include <tuple>
#include <vector>

#include "sim/base/cause_note.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/random.hpp"
#include "sim/check/world.hpp"
#include "sim/trace/record.hpp"

namespace netsplit::causes {

/// A position in Graph::items.
using ItemId = std::uint32_t;
inline constexpr ItemId kNoItem = 0xffffffffU;

/// One resource or stored value.
struct Item {
  /// kNobody for replicated data.
  NodeId node;
  /// The first layer that used it, and the position in its table. Without a layer, an EngineResource.
  LayerId layer;
  std::uint8_t index = 0;
  Which which;
};

struct Row {
  enum class Kind : std::uint8_t {
    step,        ///< a step of the timeline begins or ends
    node,        ///< a node starts, stops, or gets a command or setting; see `record`
    call,        ///< a layer handles what another layer passed on
    sent,        ///< node to other. number: bytes. `detail`: the port's position
    delivered,   ///< link: the `sent` row, as for the next four kinds
    dropped,     ///< detail: the Drop
    stalled,     ///< a fault or a lost packet holds a message or timer back. detail: the Drop, or none
    delayed,     ///< a fault makes the next link slower
    tampered,    ///< detail: a Tampering
    connection,  ///< a connection with `other` opens or ends. number: lane_number()
    closed,      ///< the same, but a handler has ended it
    armed,       ///< until: when it is due or was disarmed. detail: a TimerUse
    fired,       ///< link: the `armed` row, or the row of a job that give_up() ends. detail: a TimerUse
    missing,     ///< nothing came from `other`
    mark,        ///< number: its position in Story::marks()
    invoked,
    ended,  ///< detail: the Outcome. link: the `invoked` row
    wait,   ///< until: the end of the wait. number: `has` << 16 | `needs`, as for `decide`
    take,   ///< until: the release. link: the row that ended the wait. number: the bytes on a link
    refuse,
    resumed,  ///< a job that was put aside continues
    wrote,    ///< link: the node's previous write. number: Which::part
    copied,   ///< link: the `sent` row of the message that brought it
    read,     ///< link: the node's last write, as for `decide`
    decide,
  };
  enum TimerUse : std::uint8_t { kPlain, kDeadline, kRepeats };
  enum Tampering : std::uint8_t { kAltered, kMisread, kInjected, kOverheard, kDuplicated };
  /// The `detail` of a wait, take or refuse that is beside its message's path.
  static constexpr std::uint8_t kFragment = 1;

  Kind kind = Kind::step;
  RecordKind record = RecordKind::start;
  std::uint8_t index = 0, detail = 0;
  LayerId layer = kNoLayer;
  NodeId node = kNobody, other = kNobody;
  /// The step behind it.
  FaultId fault = kNoFault;
  ItemId item = kNoItem;
  /// Its meaning depends on the kind, as that of `detail` does. Read both through the functions below.
  std::uint32_t number = 0;
  /// Always earlier rows.
  RowId parent = kNoRow, link = kNoRow;
  /// The event's number in the trace, less Graph::first_event.
  std::int32_t event = 0;
  /// A queue that computes its times ahead adds rows of the future, so rows are only roughly sorted by time.
  SimTime time{}, until = kForever;

  struct Quorum {
    std::uint32_t has = 0, needs = 0;
  };
  /// Whether the row is about a resource or a decision.
  bool has_quorum() const {
    return is(Kind::wait, Kind::take, Kind::refuse, Kind::resumed, Kind::read, Kind::decide);
  }
  Quorum quorum() const {
    INVARIANT(has_quorum(), "only resources and decisions count answers");
    return {.has = number >> 16U, .needs = number & 0xffffU};
  }
  std::uint32_t bytes() const {
    INVARIANT(is(Kind::sent, Kind::wait, Kind::take, Kind::refuse),
              "only a message or the use of a link has a size");
    return number;
  }
  /// The position in Story::marks().
  std::uint32_t mark() const {
    INVARIANT(is(Kind::mark), "this row is no mark");
    return number;
  }
  /// See lane_number().
  std::uint32_t lane() const {
    INVARIANT(is(Kind::connection, Kind::closed), "only a connection has a lane");
    return number;
  }
  /// See Which::part.
  std::uint32_t part() const {
    INVARIANT(is(Kind::wrote, Kind::copied), "only a write has a part");
    return number;
  }
  Drop drop() const {
    INVARIANT(is(Kind::dropped, Kind::stalled), "this row has lost no packet");
    return static_cast<Drop>(detail);
  }
  Outcome outcome() const {
    INVARIANT(is(Kind::ended), "only the end of an operation has an outcome");
    return static_cast<Outcome>(detail);
  }
  TimerUse timer_use() const {
    INVARIANT(is(Kind::armed, Kind::fired), "this row is no timer");
    return static_cast<TimerUse>(detail);
  }
  Tampering tampering() const {
    INVARIANT(is(Kind::tampered), "nobody has tampered with this row's message");
    return static_cast<Tampering>(detail);
  }
  bool is_fragment() const { return is(Kind::wait, Kind::take, Kind::refuse) && detail == kFragment; }

 private:
  template <class... Kinds>
  bool is(Kinds... kinds) const {
    return ((kind == kinds) || ...);
  }
};

inline std::uint32_t lane_number(const Label& lane) {
  return static_cast<std::uint32_t>(combine(lane.first_word(), lane.second_word()));
}

/// A value that expectations read.
struct Source {
  enum class Kind : std::uint8_t { measure, total, counter, field };
  Kind kind = Kind::measure;
  /// A slot of the Vocabulary, a MessageCounter, or a field's layer and position.
  std::uint32_t of = 0;

  static Source field(FieldRef ref) {
    return {Kind::field, std::uint32_t{ref.layer.value} << 16 | ref.index};
  }
  static Source counter(MessageCounter which) { return {Kind::counter, static_cast<std::uint32_t>(which)}; }
  friend auto operator<=>(const Source&, const Source&) = default;
};

/// One change of such a value.
struct Contribution {
  SimTime time{};
  std::int64_t amount = 0;
  /// kNoRow outside of the recorded time.
  RowId row = kNoRow;
  /// For traffic, `other` is the far end of the link.
  NodeId node = kNobody, other = kNobody;
};

/// One change of a field, or of one member of a set, that an expectation reads.
struct StateChange {
  SimTime time{};
  EventId event = kNoEvent;
  FieldRef field;
  /// `member` is kNobody unless the field is a set.
  NodeId node = kNobody, member = kNobody;
  /// The set now has the member, or the field is not false, 0 or empty.
  bool is_set = false;
};

/// Grows in blocks, so a reference to a row stays valid.
class Rows {
 public:
  RowId add(const Row& row) {
    if (size_ % kBlock == 0) blocks_.emplace_back().reserve(kBlock);
    blocks_.back().push_back(row);
    return size_++;
  }
  RowId size() const { return size_; }
  auto& operator[](this auto& self, RowId id) { return self.blocks_[id / kBlock][id % kBlock]; }

 private:
  static constexpr RowId kBlock = 2048;
  std::vector<std::vector<Row>> blocks_;
  RowId size_ = 0;
};

/// The state of a lane's sender until its next phase.
struct SenderPhase {
  SimTime from{};
  SenderState state;
  /// The slowest link of the route. kNoItem if no link has a bandwidth.
  ItemId link = kNoItem;
};

struct Graph {
  Rows rows;
  std::vector<Item> items;
  /// The recorded time. `until` is kForever unless the limit of rows was reached.
  SimTime from{}, until = kForever;
  /// Has an entry for each value that an expectation reads.
  std::map<Source, std::vector<Contribution>> contributions;
  /// Contributions after this time were not kept.
  SimTime contributions_until = kForever;
  /// The versions of `wrote` and `copied` rows.
  std::map<RowId, std::uint64_t> versions;
  /// The `node` rows of each node, in order.
  std::map<NodeId, std::vector<RowId>> lives;
  /// For each lane with congestion control, in order.
  std::map<ItemId, std::vector<SenderPhase>> senders;

  std::uint64_t first_event = 0, first_operation = 0;
  /// The last row of each message, timer or step, from `first_event` on.
  std::vector<RowId> of_event;
  /// The `ended` row of each operation from `first_operation` on, or its `invoked` row while it is open.
  std::vector<RowId> of_operation;
  /// The rows of marks, by their positions in Story::marks().
  std::vector<RowId> of_mark;
  /// In order, and as many as there may be rows. Changes after `changes_until` were not kept.
  std::vector<StateChange> changes;
  SimTime changes_until = kForever;

  RowId row_of(EventId event) const { return at(of_event, event.value - first_event); }
  RowId row_of(OperationId operation) const { return at(of_operation, operation.value - first_operation); }
  RowId row_of_mark(std::uint32_t mark) const { return at(of_mark, mark); }
  EventId event_of(RowId row) const {
    return EventId{first_event + static_cast<std::uint64_t>(rows[row].event)};
  }
  bool is_whole() const { return from == kStart && until == kForever; }

 private:
  static RowId at(const std::vector<RowId>& all, std::uint64_t position) {
    return position < all.size() ? all[static_cast<std::size_t>(position)] : kNoRow;
  }
};

}  // namespace netsplit::causes
