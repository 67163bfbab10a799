#include "sim/check/operations.hpp"

#include <algorithm>

namespace netsplit {
namespace {

void set_discarded(Operation& operation, const OperationRecord& by) {
  operation.discarded = true;
  operation.discarded_by = by.node;
  operation.discarded_time = by.time;
  operation.discarded_event = by.event;
}

void set_kept(Operation& operation) {
  operation.discarded = false;
  operation.discarded_by = kNobody;
  operation.discarded_time = kForever;
  operation.discarded_event = kNoEvent;
}

}  // namespace

const Operation& Operations::add(const OperationRecord& record, std::uint16_t history,
                                 std::uint16_t operation, std::uint8_t in_kind, std::uint16_t part) {
  const std::size_t index = record.id.index();
  table_.resize(index + 1);
  Operation& entry = table_.edit(index);
  const auto outcome = static_cast<Outcome>(record.outcome);
  const std::uint64_t place = next_place_++;
  if (outcome == Outcome::discard) {
    if (!entry.discarded) set_discarded(entry, record);
    return entry;
  }
  if (outcome == Outcome::invoke) {
    entry.id = record.id;
    entry.known = true;
    entry.history = history;
    entry.operation = operation;
    entry.in_kind = in_kind;
    entry.part = part;
    entry.client = record.node;
    entry.key = record.key;
    entry.argument = record.value;
    if (record.carried != nullptr)
      carried_by(entry).argument = std::make_shared<const OperationValue>(*record.carried);
    entry.invoked = record.time;
    entry.invoked_at = place;
    if (const auto highest = highest_.find({history, part, record.key}); highest != highest_.end())
      floors_[record.id] = highest->second;
    return entry;
  }
  if (entry.known && entry.outcome == Outcome::invoke) {
    // Whoever answered after the discard had taken it anew: its client had sent it to the next server too.
    if (entry.discarded && !entry.outranked && record.heard_sent > entry.discarded_time) set_kept(entry);
    if (const auto rank = ranks_.find(record.id); rank != ranks_.end()) {
      if (outcome == Outcome::ok) {
        WriteRank& highest =
            highest_.try_emplace({entry.history, entry.part, entry.key}, rank->second).first->second;
        highest = std::max(highest, rank->second);
      }
      ranks_.erase(rank);
    }
    floors_.erase(record.id);
    entry.outcome = outcome;
    entry.ended = record.time;
    entry.ended_at = place;
    entry.result = record.value;
    if (record.carried != nullptr)
      carried_by(entry).result = std::make_shared<const OperationValue>(*record.carried);
  }
  return entry;
}

void Operations::rank(const OperationRecord& write, const WriteRank& rank) {
  const Operation* const known = find(write.id);
  if (known == nullptr || known->outcome != Outcome::invoke) return;
  ranks_[write.id] = rank;
  const auto floor = floors_.find(write.id);
  const bool is_outranked = floor != floors_.end() && rank < floor->second;
  if (is_outranked == known->outranked) return;
  Operation& entry = table_.edit(write.id.index());
  is_outranked ? set_discarded(entry, write) : set_kept(entry);
  entry.outranked = is_outranked;
}

const Operation* Operations::count_copies(OperationId write, std::int32_t change) {
  if (find(write) == nullptr) return nullptr;
  Operation& entry = table_.edit(write.index());
  entry.copies += change;
  return change < 0 && entry.copies == 0 ? &entry : nullptr;
}

void Operations::acknowledge(OperationId write, const PrimaryTerm& by) {
  const Operation* const known = find(write);
  if (known == nullptr || known->outcome != Outcome::invoke) return;
  const auto [own, is_new] = replaced_at_.try_emplace(by, Operation::kOpen);
  if (is_new)
    for (auto& [other, place] : replaced_at_)
      if (other.store == by.store && other != by) place = std::min(place, next_place_);
  Operation& entry = table_.edit(write.index());
  entry.store = by.store;
  entry.is_by_replaced_primary = own->second <= entry.invoked_at;
}

SimTime Operations::waited_until(const Operation& operation, SimTime end) const {
  if (operation.outcome != Outcome::invoke) return operation.ended;
  const auto stops = stops_.find(operation.client);
  if (stops == stops_.end()) return end;
  const auto next = std::ranges::lower_bound(stops->second, operation.invoked);
  return next == stops->second.end() ? end : *next;
}

Operations::Carried& Operations::carried_by(Operation& operation) {
  if (operation.carried == 0) {
    operation.carried = static_cast<std::uint32_t>(std::max<std::size_t>(carried_.size(), 1));
    carried_.resize(operation.carried + std::size_t{1});
  }
  return carried_.edit(operation.carried);
}

}  // namespace netsplit
