#include "sim/protocols/database/transactions.hpp"

#include <algorithm>
#include <utility>

namespace netsplit::sql {
namespace {

using Executed = Transactions::Executed;

/// Whether conflicts are found by comparing what transactions read and wrote.
bool tracks_reads(const Transactions::Rules& rules) {
  return rules.concurrency == Concurrency::versions && rules.isolation == Isolation::serializable;
}

bool locks_tables(const Transactions::Rules& rules) {
  return rules.concurrency == Concurrency::locks && rules.isolation == Isolation::serializable;
}

Executed read_result(const std::optional<Cell>& cell) {
  return cell ? Executed{Status::ok, *cell} : Executed{Status::no_row};
}

/// Why a statement that needs an existing row does nothing with this one; ok if it may go on.
Status precondition(const Statement& statement, const std::optional<Cell>& cell) {
  if (statement.verb == Verb::write) return Status::ok;
  if (!cell) return Status::no_row;
  return statement.at_least != 0 && cell->value < statement.at_least ? Status::unchanged : Status::ok;
}

/// Sums of huge tables wrap around instead of overflowing.
std::int64_t wrapping_sum(std::int64_t a, std::int64_t b) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

}  // namespace

void Table::fields(Fields<Table>& f) {
  constexpr std::int64_t kMost = 1'000'000'000;
  f("name", &Table::name, {"the name of the table", "el nombre de la tabla"});
  f("rows", &Table::rows,
    {"number of rows at the start; default: 1000", "número de filas al principio; por defecto: 1000"})
      .at_most(kMost);
  f("first-key", &Table::first_key,
    {"the key of the first row; default: 0", "la clave de la primera fila; por defecto: 0"})
      .at_most(kMost);
  f("value", &Table::value,
    {"the value of each row at the start; default: 0", "el valor de cada fila al principio; por defecto: 0"})
      .at_least(-kMost)
      .at_most(kMost);
}

Transactions::Transactions(const std::vector<Table>& tables, const std::map<Row, Cell>& changed) {
  for (const Table& table : tables) tables_[table.name] = table;
  for (const auto& [row, cell] : changed) rows_[row].versions.push_back({0, cell});
}

std::optional<Cell> Transactions::first_value(const Row& row) const {
  const auto found = tables_.find(row.table);
  if (found == tables_.end()) return {};
  const Table& table = found->second;
  if (row.key < table.first_key || row.key - table.first_key >= table.rows) return {};
  return Cell{table.value, 0};
}

std::optional<Cell> Transactions::as_of(const Row& row, Tick tick) const {
  if (const auto stored = rows_.find(row); stored != rows_.end()) {
    const std::vector<Version>& versions = stored->second.versions;
    const auto later = std::partition_point(versions.begin(), versions.end(),
                                            [tick](const Version& v) { return v.since <= tick; });
    if (later != versions.begin()) return std::prev(later)->cell;
  }
  return first_value(row);
}

std::optional<Cell> Transactions::current(const Transaction& writer, const Row& row) const {
  const std::optional<Cell> committed = latest(row);
  if (!writer.written.contains(row)) return committed;
  return Cell{rows_.at(row).dirty.value_or(0), committed.value_or(Cell{}).version};
}

std::optional<Cell> Transactions::visible(const Transaction& reader, const Row& row) const {
  if (reader.written.contains(row)) return current(reader, row);
  if (reader.rules.concurrency == Concurrency::locks && reader.rules.isolation == Isolation::read_uncommitted)
    if (const auto stored = rows_.find(row); stored != rows_.end())
      if (const std::optional<std::int64_t>& dirty = stored->second.dirty)
        return Cell{*dirty, latest(row).value_or(Cell{}).version + 1};
  return as_of(row, reader.snapshot.value_or(kNow));
}

std::int64_t Transactions::visible_sum(const Transaction& reader, const Label& table) const {
  const auto declared = tables_.find(table);
  std::int64_t sum = declared == tables_.end() ? 0 : declared->second.value * declared->second.rows;
  for (auto stored = rows_.lower_bound({table, 0}); stored != rows_.end() && stored->first.table == table;
       ++stored)
    sum = wrapping_sum(sum, visible(reader, stored->first).value_or(Cell{}).value -
                                first_value(stored->first).value_or(Cell{}).value);
  return sum;
}

std::int64_t Transactions::sum(const Label& table) const {
  return visible_sum(Transaction{.rules = {}}, table);
}

TransactionId Transactions::begin(const Rules& rules) {
  active_.emplace(++last_id_, Transaction{.rules = rules});
  return last_id_;
}

void Transactions::take_snapshot(Transaction& transaction) {
  if (transaction.snapshot || transaction.rules.isolation < Isolation::repeatable_read ||
      locks_tables(transaction.rules))
    return;
  transaction.snapshot = clock_;
  snapshots_.insert(clock_);
}

std::optional<Executed> Transactions::execute(TransactionId id, const Statement& statement) {
  Transaction& transaction = active_.at(id);
  const bool only_reads = statement.verb == Verb::read || statement.verb == Verb::sum;
  // PostgreSQL takes its snapshot at the first statement, InnoDB at the first read without a lock.
  if (only_reads || transaction.rules.concurrency == Concurrency::versions) take_snapshot(transaction);
  return only_reads ? read(id, statement) : change(id, statement);
}

std::optional<Executed> Transactions::read(TransactionId id, const Statement& statement) {
  Transaction& reader = active_.at(id);
  const bool is_sum = statement.verb == Verb::sum;
  const Row target = is_sum ? Row{statement.row.table, Locks::kWholeTable} : statement.row;
  if (locks_tables(reader.rules) && !reader.rules.autocommit && !locks_.acquire(id, target, Locks::shared))
    return {};
  if (tracks_reads(reader.rules)) reader.read.insert(target);
  return read_result(is_sum ? Cell{visible_sum(reader, target.table), 0} : visible(reader, target));
}

std::optional<Executed> Transactions::change(TransactionId id, const Statement& statement) {
  Transaction& writer = active_.at(id);
  const Row& row = statement.row;
  const bool has_versions = writer.rules.concurrency == Concurrency::versions;
  if (tracks_reads(writer.rules)) writer.read.insert(row);
  // With versions, a row that does not match in the snapshot is not locked.
  if (const Status status = precondition(statement, visible(writer, row));
      has_versions && status != Status::ok)
    return Executed{status};
  // InnoDB's sum locks rows. So a writer that waits for a row must not block the sum of that row's holder.
  if (locks_.is_locked(row) && !locks_.acquire(id, row, Locks::exclusive)) return {};
  if (locks_tables(writer.rules) && !locks_.acquire(id, {row.table, Locks::kWholeTable}, Locks::intent))
    return {};
  if (!locks_.acquire(id, row, Locks::exclusive)) return {};

  const auto stored = rows_.find(row);
  const bool has_commits = stored != rows_.end() && !stored->second.versions.empty();
  if (has_versions && has_commits && stored->second.versions.back().since > writer.snapshot.value_or(kNow))
    return Executed{Status::conflict};
  const std::optional<Cell> before = current(writer, row);
  if (const Status status = precondition(statement, before); status != Status::ok) return Executed{status};
  Cell cell = before.value_or(Cell{});
  if (statement.verb == Verb::read_for_update) return Executed{Status::ok, cell};

  cell.value = statement.verb == Verb::write ? statement.value : wrapping_sum(cell.value, statement.value);
  rows_[row].dirty = cell.value;
  std::int64_t& unseen = writer.written[row];
  unseen = std::max(unseen, cell.version - statement.based_on.value_or(cell.version));
  return Executed{Status::ok, cell};
}

/// Serializable snapshot isolation (Cahill, Röhm and Fekete, SIGMOD 2008; Ports and Grittner, VLDB 2012).
/// Each anomaly has three concurrent transactions: A misses a write of B, B misses a write of C, and C
/// commits first. A and C may be the same. The last of A and B to commit is refused.
bool Transactions::is_serializable(Transaction& transaction) const {
  const auto misses = [](const Transaction& reader, const Transaction& writer) {
    return std::any_of(writer.written.begin(), writer.written.end(), [&](const auto& write) {
      return reader.read.contains(write.first) ||
             reader.read.contains({write.first.table, Locks::kWholeTable});
    });
  };
  std::vector<const Transaction*> concurrent;
  for (auto other = recent_.rbegin();
       other != recent_.rend() && other->ended > transaction.snapshot.value_or(kNow); ++other)
    concurrent.push_back(&*other);
  for (const auto& [id, other] : active_)
    if (other.prepared != 0) concurrent.push_back(&other);

  std::uint64_t first_missed = ~std::uint64_t{0}, last_that_misses = 0;
  for (const Transaction* other : concurrent) {
    if (misses(*other, transaction)) last_that_misses = std::max(last_that_misses, other->prepared);
    if (!misses(transaction, *other)) continue;
    if (other->missed_earlier_commit) return false;
    first_missed = std::min(first_missed, other->prepared);
    transaction.missed_earlier_commit = true;
  }
  return first_missed > last_that_misses;
}

bool Transactions::prepare(TransactionId id) {
  Transaction& transaction = active_.at(id);
  if (tracks_reads(transaction.rules) && !is_serializable(transaction)) return false;
  transaction.prepared = ++last_prepared_;
  return true;
}

Writes Transactions::writes(TransactionId id) const {
  const Transaction& transaction = active_.at(id);
  Writes all;
  for (const auto& [row, unseen] : transaction.written) {
    const Cell cell = current(transaction, row).value_or(Cell{});
    all.emplace_back(row, Cell{cell.value, cell.version + 1});
  }
  return all;
}

std::vector<Transactions::Overwrite> Transactions::commit(TransactionId id) {
  std::vector<Overwrite> overwrites;
  for (const auto& [row, unseen] : active_.at(id).written)
    if (unseen > 0) overwrites.push_back({row, unseen});
  const Writes written = writes(id);
  ++clock_;
  for (const auto& [row, cell] : written) rows_.at(row).versions.push_back({clock_, cell});
  end(id, true);
  for (const auto& [row, cell] : written) {
    std::vector<Version>& versions = rows_.at(row).versions;
    const auto later = std::partition_point(versions.begin(), versions.end(),
                                            [&](const Version& v) { return v.since <= oldest_snapshot(); });
    if (later != versions.begin()) versions.erase(versions.begin(), std::prev(later));
  }
  return overwrites;
}

void Transactions::rollback(TransactionId id) { end(id, false); }

void Transactions::end(TransactionId id, bool has_committed) {
  Transaction transaction = std::move(active_.extract(id).mapped());
  for (const auto& [row, unseen] : transaction.written) rows_.at(row).dirty.reset();
  if (transaction.snapshot) snapshots_.erase(snapshots_.find(*transaction.snapshot));
  locks_.release(id);
  transaction.ended = clock_;
  if (has_committed && tracks_reads(transaction.rules)) recent_.push_back(std::move(transaction));
  while (!recent_.empty() && recent_.front().ended <= oldest_snapshot()) recent_.pop_front();
}

std::optional<TransactionId> Transactions::deadlock_victim(TransactionId id) const {
  const std::vector<TransactionId> circle = locks_.circle_through(id);
  if (circle.empty()) return {};
  if (active_.at(id).rules.concurrency == Concurrency::versions) return id;
  return *std::min_element(circle.begin(), circle.end(), [&](TransactionId a, TransactionId b) {
    return active_.at(a).written.size() < active_.at(b).written.size();
  });
}

}  // namespace netsplit::sql
