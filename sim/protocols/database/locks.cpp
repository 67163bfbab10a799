#include "sim/protocols/database/locks.hpp"

#include <algorithm>
#include <utility>

namespace netsplit::sql {
namespace {

bool modes_conflict(unsigned one, unsigned other) {
  const unsigned both = one | other;
  return both != Locks::shared && both != Locks::intent;
}

}  // namespace

std::vector<TransactionId> Locks::blockers(const Lock& lock, const Claim& claim, std::size_t ahead,
                                           bool is_one_enough) {
  std::vector<TransactionId> found;
  bool holds_it = false;
  for (const Claim& holder : lock.holders) {
    if (holder.id == claim.id) holds_it = true;
    else if (modes_conflict(holder.modes, claim.modes)) found.push_back(holder.id);
  }
  // A holder does not queue behind those that wait for it.
  if (holds_it) return found;
  for (std::size_t i = 0; i < ahead && (found.empty() || !is_one_enough); ++i)
    if (modes_conflict(lock.queue[i].modes, claim.modes)) found.push_back(lock.queue[i].id);
  return found;
}

bool Locks::acquire(TransactionId id, const Row& row, Mode mode) {
  Lock& lock = locks_[row];
  const Claim claim{id, mode};
  if (blockers(lock, claim, lock.queue.size(), true).empty()) {
    grant(row, lock, claim);
    return true;
  }
  lock.queue.push_back(claim);
  awaited_[id] = row;
  return false;
}

void Locks::grant(const Row& row, Lock& lock, const Claim& claim) {
  for (Claim& holder : lock.holders)
    if (holder.id == claim.id) {
      holder.modes |= claim.modes;
      return;
    }
  lock.holders.push_back(claim);
  held_[claim.id].push_back(row);
}

void Locks::release(TransactionId id) {
  std::erase(granted_, id);
  if (const auto wait = awaited_.extract(id); !wait.empty()) leave(id, wait.mapped());
  if (const auto held = held_.extract(id); !held.empty())
    for (const Row& row : held.mapped()) leave(id, row);
}

void Locks::leave(TransactionId id, const Row& row) {
  const auto found = locks_.find(row);
  if (found == locks_.end()) return;
  Lock& lock = found->second;
  const auto is_own = [id](const Claim& claim) { return claim.id == id; };
  std::erase_if(lock.holders, is_own);
  std::erase_if(lock.queue, is_own);
  for (std::size_t i = 0; i < lock.queue.size();) {
    const Claim claim = lock.queue[i];
    if (!blockers(lock, claim, i, true).empty()) {
      ++i;
      continue;
    }
    lock.queue.erase(lock.queue.begin() + static_cast<std::ptrdiff_t>(i));
    grant(row, lock, claim);
    awaited_.erase(claim.id);
    granted_.push_back(claim.id);
  }
  if (lock.holders.empty()) locks_.erase(found);
}

std::vector<TransactionId> Locks::take_granted() { return std::exchange(granted_, {}); }

std::vector<TransactionId> Locks::circle_through(TransactionId id) const {
  // The wait that closes a circle is always that of a transaction with locks.
  if (!held_.contains(id)) return {};
  std::map<TransactionId, TransactionId> reached_from;
  std::vector<TransactionId> reached{id};
  for (std::size_t next = 0; next < reached.size(); ++next) {
    const TransactionId waiter = reached[next];
    const auto row = awaited_.find(waiter);
    if (row == awaited_.end()) continue;
    const Lock& lock = locks_.at(row->second);
    const auto claim =
        std::find_if(lock.queue.begin(), lock.queue.end(), [&](const Claim& c) { return c.id == waiter; });
    for (const TransactionId blocker :
         blockers(lock, *claim, static_cast<std::size_t>(claim - lock.queue.begin()), false)) {
      if (blocker == id) {
        std::vector<TransactionId> circle{id};
        for (TransactionId member = waiter; member != id; member = reached_from.at(member))
          circle.push_back(member);
        return circle;
      }
      if (reached_from.emplace(blocker, waiter).second) reached.push_back(blocker);
    }
  }
  return {};
}

}  // namespace netsplit::sql
