#pragma once
// The register logic that `primary-backup` and `register` share: client operations that wait for a commit,
// replication of entries, and the report of discarded writes. The two differ in how they choose the primary.

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>

#include "sim/node/badge.hpp"
#include "sim/protocols/primary_backup/messages.hpp"
#include "sim/protocols/primary_backup/replicated_log.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit::primary_backup {

/// The operations that a primary answers once its log is committed far enough.
class WaitingClients {
 public:
  /// Appends a write to the log, unless it is a duplicate. Returns whether it was appended.
  bool put(ReplicatedLog& log, Epoch epoch, NodeId client, const Put& put) {
    const bool is_new = !log.holds(client, put.operation);
    if (is_new) log.append({epoch, client, put.operation, put.oldest, put.key, put.value});
    const bool waits = std::any_of(waiting_.begin(), waiting_.end(),
                                   [&](const Waiting& w) { return w.operation == put.operation; });
    if (!waits) waiting_.push_back({log.last(), client, put.operation, RegisterCall::put, put.key});
    return is_new;
  }

  /// Makes a read wait for the writes before it, so that it never returns a write that is not committed.
  void get(const ReplicatedLog& log, NodeId client, const Get& get) {
    waiting_.push_back({log.last(), client, get.operation, RegisterCall::get, get.key});
  }

  /// Answers the operations that the committed part of the log covers. For `term`, see
  /// Context::acknowledge().
  template <class Ctx>
  void answer(Ctx& ctx, const ReplicatedLog& log, std::optional<std::int64_t> term = {}) {
    const auto& values = log.registers().values;
    for (; !waiting_.empty() && waiting_.front().index <= log.committed(); waiting_.pop_front()) {
      const Waiting& first = waiting_.front();
      if (first.kind == RegisterCall::put) {
        if (term) ctx.acknowledge(first.operation, *term);
        ctx.send(first.client, PutOk{first.operation});
        continue;
      }
      const auto found = values.find(first.key);
      ctx.send(first.client, GetOk{first.operation, found == values.end() ? kUnwritten : found->second});
    }
  }

  void clear() { waiting_.clear(); }
  std::size_t size() const { return waiting_.size(); }

 private:
  struct Waiting {
    Index index;
    NodeId client;
    OperationId operation;
    RegisterCall kind;
    std::int64_t key = 0;
  };
  /// Ordered by index.
  std::deque<Waiting> waiting_;
};

/// Returns the message with all entries after `previous`.
inline Replicate entries_after(Index previous, const ReplicatedLog& log, Epoch epoch) {
  return {epoch, previous, log.epoch_at(previous), log.committed(), log.after(previous)};
}

/// Appends the primary's entries to a backup's log, and returns the entries that they replace. Returns
/// nothing if the backup has to catch up first. `is_joined`: the log is known to be a prefix of the
/// primary's.
inline std::optional<Removed> append_entries(ReplicatedLog& log, const Replicate& replicate, bool is_joined) {
  const Index previous = replicate.previous;
  if (previous > log.last()) return {};
  if (!is_joined && (previous < log.base() || log.epoch_at(previous) != replicate.previous_epoch)) return {};
  Removed removed;
  if (!is_joined) removed = log.truncate(previous);
  // A joined backup may have the first of these entries already: messages can overtake each other.
  const auto known = static_cast<std::size_t>(log.last().value - previous.value);
  for (std::size_t i = known; i < replicate.entries.size(); ++i) log.append(replicate.entries[i]);
  return removed;
}

/// Records removed writes as discarded, and marks them. `is_kept` finds the writes that the new primary has
/// too, because their clients sent them again.
template <class Ctx, class IsKept>
Discard report_discarded(Ctx& ctx, const Removed& removed, NodeId primary, IsKept is_kept) {
  Discard discard{0, 0, 0, primary};
  for (std::size_t i = 0; i < removed.entries.size(); ++i) {
    const Entry& entry = removed.entries[i];
    if (is_kept(entry)) continue;
    if (discard.count++ == 0) discard.epoch = entry.epoch.number;
    if (i < removed.committed) ++discard.acknowledged;
    ctx.history(entry.operation, Outcome::discard, static_cast<std::size_t>(RegisterCall::put), entry.key,
                entry.value);
  }
  if (discard.count > 0) ctx.mark(discard);
  return discard;
}

}  // namespace netsplit::primary_backup
