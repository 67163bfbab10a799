#pragma once
// Locks on rows and tables, with a queue for each, and the search for deadlocks.

#include <cstdint>
#include <map>
#include <span>
#include <vector>

#include "sim/protocols/services/sql.hpp"

namespace netsplit::sql {

using TransactionId = std::uint64_t;

/// A value. A transaction keeps its locks until release(), and waits for at most one.
class Locks {
 public:
  /// `intent` is a lock on a table that announces writes to its rows. It conflicts only with `shared`.
  enum Mode : std::uint8_t { shared = 1, exclusive = 2, intent = 4 };
  /// The key that stands for a whole table.
  static constexpr std::int64_t kWholeTable = -1;

  /// Returns false if the transaction must wait. take_granted() names it when it has the lock.
  bool acquire(TransactionId id, const Row& row, Mode mode);
  bool is_locked(const Row& row) const { return locks_.contains(row); }
  /// Frees its locks and ends its wait.
  void release(TransactionId id);
  /// The transactions whose wait has ended since the last call, in order.
  std::vector<TransactionId> take_granted();
  /// Transactions that wait for each other in a circle, this one first. Empty if there is no such circle.
  /// O(waiting transactions squared).
  std::vector<TransactionId> circle_through(TransactionId id) const;
  /// The locks of a transaction, in the order in which it got them.
  std::span<const Row> held_by(TransactionId id) const {
    const auto found = held_.find(id);
    return found == held_.end() ? std::span<const Row>() : found->second;
  }
  /// Requires that the transaction waits.
  const Row& awaited_by(TransactionId id) const { return awaited_.at(id); }
  std::size_t waiting() const { return awaited_.size(); }

 private:
  struct Claim {
    TransactionId id = 0;
    /// Bits of Mode.
    unsigned modes = 0;
  };
  struct Lock {
    std::vector<Claim> holders;
    std::vector<Claim> queue;
  };

  /// The holders, and the first `ahead` claims of the queue, that keep this claim waiting. With
  /// `is_one_enough` the search ends at the first.
  static std::vector<TransactionId> blockers(const Lock& lock, const Claim& claim, std::size_t ahead,
                                             bool is_one_enough);
  void grant(const Row& row, Lock& lock, const Claim& claim);
  void leave(TransactionId id, const Row& row);

  std::map<Row, Lock> locks_;
  std::map<TransactionId, std::vector<Row>> held_;
  std::map<TransactionId, Row> awaited_;
  std::vector<TransactionId> granted_;
};

}  // namespace netsplit::sql
