#include "sim/protocols/tsae/replica_log.hpp"

#include <algorithm>
#include <numeric>

#include "sim/base/random.hpp"

namespace netsplit::tsae {
namespace {

void raise(Stamps& to, const Stamps& others) {
  for (std::size_t i = 0; i < to.size(); ++i) to[i] = std::max(to[i], others[i]);
}

}  // namespace

ReplicaLog::ReplicaLog(std::size_t sites, std::size_t self)
    : self_(self), logs_(sites), summary_(sites, 0), acknowledged_(sites, 0) {}

void ReplicaLog::write(Entry entry, std::int64_t clock) {
  entry.stamp = std::max(clock, std::max(summary_[self_], logs_[self_].last_stamp()) + 1);
  summary_[self_] = entry.stamp;
  logs_[self_].write(entry);
  digest_ = 0;
}

void ReplicaLog::begin_session(std::int64_t clock) {
  summary_[self_] = std::max(summary_[self_], clock);
  acknowledged_[self_] = *std::min_element(summary_.begin(), summary_.end());
}

std::vector<Entry> ReplicaLog::missing(const Stamps& summary) const {
  std::vector<Entry> lacks;
  for (std::size_t origin = 0; origin < logs_.size(); ++origin) {
    if (logs_[origin].last_stamp() <= summary[origin]) continue;
    const std::vector<Entry> later = logs_[origin].after(summary[origin]);
    lacks.append_range(later);
  }
  return lacks;
}

std::vector<Entry> ReplicaLog::take(const std::vector<Entry>& entries,
                                    const std::vector<std::size_t>& origins, const Stamps& summary,
                                    const Stamps& acknowledged) {
  std::vector<Entry> fresh;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const std::size_t origin = origins[i];
    if (entries[i].stamp <= logs_[origin].last_stamp()) continue;
    logs_[origin].take(entries[i]);
    fresh.push_back(entries[i]);
  }
  if (!fresh.empty()) digest_ = 0;
  raise(summary_, summary);
  raise(acknowledged_, acknowledged);
  return fresh;
}

std::int64_t ReplicaLog::all_have() const {
  return *std::min_element(acknowledged_.begin(), acknowledged_.end());
}

std::uint32_t ReplicaLog::purge() {
  const std::int64_t line = all_have();
  std::uint32_t purged = 0;
  for (SiteLog& log : logs_) purged += log.purge(line);
  return purged;
}

std::size_t ReplicaLog::size() const {
  return std::accumulate(logs_.begin(), logs_.end(), std::size_t{0},
                         [](std::size_t sum, const SiteLog& log) { return sum + log.size(); });
}

std::uint64_t ReplicaLog::digest() const {
  if (digest_ == 0)
    for (const SiteLog& log : logs_) digest_ = combine(digest_, static_cast<std::uint64_t>(log.last_stamp()));
  return digest_;
}

}  // namespace netsplit::tsae
