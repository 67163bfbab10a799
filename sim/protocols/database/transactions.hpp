#pragma once
// Rows and the transactions on them, without time or messages: what each isolation level sees, waits for and
// refuses. The levels follow PostgreSQL (`versions`) and InnoDB (`locks`), as github.com/ept/hermitage tests
// them.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "sim/protocols/database/locks.hpp"

namespace netsplit::sql {

enum class Concurrency : std::uint8_t { versions, locks };
enum class Isolation : std::uint8_t { read_uncommitted, read_committed, repeatable_read, serializable };

/// The rows `first_key` to `first_key + rows - 1` exist from the start, each with `value`.
struct Table {
  Label name;
  std::uint32_t rows = 1000;
  std::uint32_t first_key = 0;
  std::int64_t value = 0;
  static void fields(Fields<Table>& f);
};

/// A value.
class Transactions {
 public:
  struct Rules {
    Concurrency concurrency = Concurrency::versions;
    Isolation isolation = Isolation::read_committed;
    /// The transaction has a single statement.
    bool autocommit = false;
  };
  struct Executed {
    /// ok, no_row, unchanged or conflict.
    Status status = Status::ok;
    Cell cell{};
  };
  /// A write that replaced `count` commits which its program had not read.
  struct Overwrite {
    Row row;
    std::int64_t count = 0;
  };

  Transactions() = default;
  /// `changed`: the committed rows that differ from the tables' first values.
  Transactions(const std::vector<Table>& tables, const std::map<Row, Cell>& changed);

  TransactionId begin(const Rules& rules);
  /// Returns nothing if the statement must wait for a lock. Execute it again when take_granted() names the
  /// transaction. After a conflict, roll back. O(log rows); `sum` is O(changed rows).
  std::optional<Executed> execute(TransactionId id, const Statement& statement);
  /// Decides whether it may commit. Transactions with writes must commit in the order of this call.
  bool prepare(TransactionId id);
  /// Its rows as they are after its commit.
  Writes writes(TransactionId id) const;
  /// Requires prepare(id).
  std::vector<Overwrite> commit(TransactionId id);
  void rollback(TransactionId id);

  std::vector<TransactionId> take_granted() { return locks_.take_granted(); }
  /// The transaction to roll back if this one is in a deadlock. With `versions` it is this one; with `locks`,
  /// the one with the fewest changed rows.
  std::optional<TransactionId> deadlock_victim(TransactionId id) const;
  const Locks& locks() const { return locks_; }
  std::size_t waiting() const { return locks_.waiting(); }
  /// The committed state of a row. Nothing if it does not exist.
  std::optional<Cell> latest(const Row& row) const { return as_of(row, kNow); }
  /// The committed sum of a table.
  std::int64_t sum(const Label& table) const;

 private:
  /// Counts the transactions that have committed.
  using Tick = std::uint64_t;
  static constexpr Tick kNow = ~Tick{0};
  struct Version {
    Tick since = 0;
    Cell cell;
  };
  struct Stored {
    /// Oldest first. Versions that no snapshot can see are removed.
    std::vector<Version> versions;
    /// The value of a transaction that has not committed yet.
    std::optional<std::int64_t> dirty;
  };
  struct Transaction {
    Rules rules;
    std::optional<Tick> snapshot{};
    /// By row: the number of commits that the write replaces unseen.
    std::map<Row, std::int64_t> written{};
    /// The rest serves `versions` at `serializable`. A sum reads the key Locks::kWholeTable.
    std::set<Row> read{};
    /// Its place in the order of commits. 0 before prepare().
    std::uint64_t prepared = 0;
    /// It read a row that a concurrent transaction has overwritten and committed first.
    bool missed_earlier_commit = false;
    Tick ended = 0;
  };

  std::optional<Cell> first_value(const Row& row) const;
  std::optional<Cell> as_of(const Row& row, Tick tick) const;
  /// What a read without a lock returns.
  std::optional<Cell> visible(const Transaction& reader, const Row& row) const;
  /// The transaction's own write, or the last commit.
  std::optional<Cell> current(const Transaction& writer, const Row& row) const;
  std::int64_t visible_sum(const Transaction& reader, const Label& table) const;
  std::optional<Executed> read(TransactionId id, const Statement& statement);
  std::optional<Executed> change(TransactionId id, const Statement& statement);
  void take_snapshot(Transaction& transaction);
  bool is_serializable(Transaction& transaction) const;
  void end(TransactionId id, bool has_committed);
  Tick oldest_snapshot() const { return snapshots_.empty() ? clock_ : *snapshots_.begin(); }

  std::map<Label, Table> tables_;
  std::map<Row, Stored> rows_;
  Locks locks_;
  std::map<TransactionId, Transaction> active_;
  /// Committed serializable transactions that overlap an active one, in order.
  std::deque<Transaction> recent_;
  std::multiset<Tick> snapshots_;
  Tick clock_ = 0;
  TransactionId last_id_ = 0;
  std::uint64_t last_prepared_ = 0;
};

}  // namespace netsplit::sql
