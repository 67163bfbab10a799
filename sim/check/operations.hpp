#pragma once
// The operations of a run's clients, one entry each, put together from the records of the history.

#include <cstdint>
#include <map>
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/operation_value.hpp"
#include "sim/base/pages.hpp"
#include "sim/base/time.hpp"
#include "sim/node/effects.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

/// One period in which a node is the primary of a store.
struct PrimaryTerm {
  LayerId store = kNoLayer;
  NodeId node = kNobody;
  std::int64_t term = 0;
  friend auto operator<=>(const PrimaryTerm&, const PrimaryTerm&) = default;
};

/// One operation of a client, from its invocation to its end, if it came.
struct Operation {
  static constexpr std::uint64_t kOpen = 0xffffffffffffffffULL;
  static constexpr std::uint8_t kNotInKind = 0xff;

  OperationId id;
  /// Which history, and which operation of it: positions in Vocabulary::histories() and its operations.
  std::uint16_t history = 0;
  std::uint16_t operation = 0;
  /// Its client's system: a position in HistoryInfo::parts.
  std::uint16_t part = 0;
  /// Outcome::invoke while it is open.
  Outcome outcome = Outcome::invoke;
  bool discarded = false;
  /// It is discarded because a write that had been acknowledged before it began ranks higher.
  bool outranked = false;
  /// The copies that replicas have reported with Context::count_copies().
  std::int32_t copies = 0;
  bool known = false;
  /// Which operation of its kind of history it is: a position in HistoryKind::operations, or kNotInKind.
  std::uint8_t in_kind = kNotInKind;
  NodeId client = kNobody;
  /// Where Operations keeps what it carried beside numbers; 0: nothing.
  std::uint32_t carried = 0;
  std::int64_t key = 0;
  /// The value that it began with (what a put writes), and the one that it ended with (what a get read).
  std::int64_t argument = 0, result = 0;
  SimTime invoked{};
  SimTime ended = kForever;
  /// Places in the order of the whole history: "before" means a smaller number.
  std::uint64_t invoked_at = 0;
  std::uint64_t ended_at = kOpen;
  /// The first discard, unless the operation was answered by a server that took it later.
  NodeId discarded_by = kNobody;
  SimTime discarded_time = kForever;
  EventId discarded_event = kNoEvent;
  /// The store whose primary acknowledged it, as Vocabulary::first_namesake() gives it.
  LayerId store = kNoLayer;
  /// A later primary had acknowledged a write before this one began.
  bool is_by_replaced_primary = false;
  /// The primary lacks it. Known only when the run is over.
  bool is_absent = false;
  /// It failed with a regular negative answer, such as a lack of funds.
  bool is_declined = false;

  /// For the enum with which a kind of history names its operations.
  template <class E>
  bool is(E operation_of_kind) const {
    return in_kind == static_cast<std::uint8_t>(operation_of_kind);
  }
  bool acknowledged() const { return outcome == Outcome::ok; }
  /// Whether this one ended before the other began.
  bool precedes(const Operation& other) const { return ended_at < other.invoked_at; }
};

/// By id. Grows with the history; copies share what they have in common.
class Operations {
 public:
  std::size_t size() const { return table_.size() < 2 ? 0 : table_.size() - 1; }
  /// Null when no record named it.
  const Operation* find(OperationId id) const {
    return id.index() < table_.size() && table_[id.index()].known ? &table_[id.index()] : nullptr;
  }
  /// Puts a record into its entry. `history`, `operation` and `in_kind` as in Operation; a record that ends
  /// what has ended already changes nothing but the place in the order. Returns the entry as it is now.
  const Operation& add(const OperationRecord& record, std::uint16_t history, std::uint16_t operation,
                       std::uint8_t in_kind = Operation::kNotInKind, std::uint16_t part = 0);

  /// A store ranks an open write; with a new rank where its client has sent it again.
  void rank(const OperationRecord& write, const WriteRank& rank);
  /// Returns the write if it has just lost its last copy, otherwise null.
  const Operation* count_copies(OperationId write, std::int32_t change);
  /// Ignores a write that has already ended.
  void acknowledge(OperationId write, const PrimaryTerm& by);
  void set_absent(OperationId write) { table_.edit(write.index()).is_absent = true; }

  void set_declined(OperationId operation) { table_.edit(operation.index()).is_declined = true; }
  /// The node has stopped, so it waits for none of its open operations any more.
  void note_stop(NodeId node, SimTime time) { stops_[node].push_back(time); }
  /// When its client stopped waiting: at its end, at the client's stop, or else at `end`. O(log n).
  SimTime waited_until(const Operation& operation, SimTime end) const;

  /// What it began with, and what it ended with, where that is more than a whole number; else null.
  const OperationValue* argument(const Operation& operation) const {
    return operation.carried == 0 ? nullptr : carried_[operation.carried].argument.get();
  }
  const OperationValue* result(const Operation& operation) const {
    return operation.carried == 0 ? nullptr : carried_[operation.carried].result.get();
  }

  /// Calls f(const Operation&) for each one known, in the order of their ids.
  template <class F>
  void for_each(F&& f) const {
    for (std::size_t i = 1; i < table_.size(); ++i)
      if (table_[i].known) f(table_[i]);
  }

 private:
  struct Carried {
    std::shared_ptr<const OperationValue> argument, result;
  };

  /// The history, its part and a key.
  using Key = std::tuple<std::uint16_t, std::uint16_t, std::int64_t>;

  Carried& carried_by(Operation& operation);

  Pages<Operation> table_;
  /// From 1 on. Most operations carry numbers alone and have no entry.
  Pages<Carried> carried_;
  std::uint64_t next_place_ = 0;
  /// Ascending. Only nodes with a history have an entry.
  std::map<NodeId, std::vector<SimTime>> stops_;
  /// The highest rank of an acknowledged write, by key. Empty where no store ranks its writes.
  std::map<Key, WriteRank> highest_;
  /// Of open operations: the highest rank of their key when they began, and the rank that they have
  /// themselves.
  std::map<OperationId, WriteRank> floors_, ranks_;
  /// For each term: the place in the history at which the next term first acknowledged, or Operation::kOpen.
  std::map<PrimaryTerm, std::uint64_t> replaced_at_;
};

}  // namespace netsplit
