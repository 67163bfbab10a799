#include "sim/check/clients.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace netsplit {
namespace {

/// The time between two successes, and the part of it in which clients were trying.
struct AnswerGap {
  SimTime begin, end;
  SimTime first_try = kForever, last_try = kStart;
  OperationId first = kNoOperation;

  Duration tried() const { return first == kNoOperation ? Duration{0} : last_try - first_try; }
};

std::vector<AnswerGap> long_gaps_between(std::vector<SimTime> successes) {
  if (!std::is_sorted(successes.begin(), successes.end())) std::ranges::sort(successes);
  std::vector<AnswerGap> gaps;
  SimTime before = kStart;
  for (const SimTime success : successes) {
    if (success - before >= kShortestOutage) gaps.push_back({before, success});
    before = success;
  }
  gaps.push_back({before, kForever});
  return gaps;
}

std::vector<OperationId> writes_not_in(const KeptWrites& kept, LayerId store, const Operations& operations) {
  std::vector<bool> is_listed(operations.size() + 1);
  for (const OperationId write : kept.listed)
    if (write.index() < is_listed.size()) is_listed[write.index()] = true;
  std::vector<OperationId> absent;
  NodeSet has_listed;
  operations.for_each([&](const Operation& write) {
    if (is_listed[write.id.index()]) {
      insert(has_listed, write.client);
      return;
    }
    if (write.store != store || !write.acknowledged() || write.discarded) return;
    const auto limit = kept.unlisted_before.find(write.client);
    const bool is_compacted =
        limit != kept.unlisted_before.end() && write.id < limit->second && contains(has_listed, write.client);
    if (!is_compacted) absent.push_back(write.id);
  });
  return absent;
}

/// The last gap has no end.
std::vector<AnswerGap> gaps_in(const HistoryView& view, bool (*is_wanted)(const Operation&)) {
  std::vector<SimTime> successes;
  std::vector<const Operation*> troubled;
  const auto end_of = [&](const Operation& o) { return o.outcome == Outcome::invoke ? view.end() : o.ended; };
  view.for_each([&](const Operation& o) {
    if (!is_wanted(o)) return;
    if (o.acknowledged()) successes.push_back(o.ended);
    const bool has_failed = o.outcome == Outcome::fail || o.outcome == Outcome::info;
    if ((has_failed || end_of(o) - o.invoked >= kShortestOutage) && view.counts(o.id)) troubled.push_back(&o);
  });
  if (troubled.empty()) return {};
  std::vector<AnswerGap> gaps = long_gaps_between(std::move(successes));
  const auto first_after = [&](SimTime time) {
    return std::partition_point(gaps.begin(), gaps.end(),
                                [&](const AnswerGap& gap) { return gap.end <= time; });
  };
  std::map<NodeId, SimTime> first_success;
  view.for_each([&](const Operation& o) {
    if (is_wanted(o) && o.acknowledged()) first_success.try_emplace(o.client, o.ended);
  });
  // A client's wait for its first success belongs to the start-up, unless a fault prolongs it.
  const auto begin_of = [&](const Operation& o) {
    const auto first = first_success.find(o.client);
    if (first == first_success.end() || o.invoked >= first->second) return o.invoked;
    return std::max(o.invoked, view.calm_until());
  };
  for (const Operation* o : troubled) {
    const SimTime begin = begin_of(*o), end = end_of(*o);
    if (begin > end) continue;
    for (auto gap = first_after(begin); gap != gaps.end() && gap->begin < end; ++gap) {
      if (gap->first == kNoOperation) gap->first = o->id;
      gap->first_try = std::min(gap->first_try, std::max(gap->begin, begin));
      gap->last_try = std::max(gap->last_try, std::min(gap->end, end));
    }
  }
  return gaps;
}

}  // namespace

HistoryFinding find_stall(const HistoryView& view, bool (*is_wanted)(const Operation&)) {
  const std::vector<AnswerGap> gaps = gaps_in(view, is_wanted);
  if (gaps.empty() || gaps.back().tried() < kShortestStall) return {0};
  return {1, {gaps.back().first}};
}

HistoryFinding find_outage(const HistoryView& view, bool (*is_wanted)(const Operation&)) {
  HistoryFinding outage{0};
  for (const AnswerGap& gap : gaps_in(view, is_wanted)) {
    if (gap.tried() < kShortestOutage) continue;
    *outage.value += outage.amounts.emplace_back(gap.tried().count());
    outage.offenders.push_back(gap.first);
  }
  return outage;
}

std::map<LayerId, AbsentWrites> absent_writes(const Operations& operations, const Vocabulary& vocabulary,
                                              const World& world) {
  struct Copies {
    std::vector<std::pair<NodeId, KeptWrites>> primaries, standbys;
    /// A node is down or lists nothing, so it may have writes that all standbys lack.
    bool is_partial = false;
  };
  std::map<LayerId, Copies> stores;
  const auto ask = [&](NodeId node, const LayerEntry& layer) {
    const void* const object = world.is_up(node) ? world.last_object(node, layer.id) : nullptr;
    auto kept = object == nullptr ? std::nullopt : layer.protocol->kept_writes(object);
    Copies& copies = stores[vocabulary.first_namesake(layer.id)];
    if (!kept) copies.is_partial = true;
    else (kept->is_standby ? copies.standbys : copies.primaries).emplace_back(node, std::move(*kept));
  };
  for (const GroupEntry& group : vocabulary.groups())
    for (const LayerEntry& layer : group.layers)
      if (layer.protocol->kept_writes != nullptr)
        for (const NodeId node : nodes_of({group.nodes})) ask(node, layer);
  std::map<LayerId, AbsentWrites> fewest;
  for (const auto& [store, copies] : stores)
    for (const auto& [node, kept] :
         copies.primaries.empty() && !copies.is_partial ? copies.standbys : copies.primaries) {
      std::vector<OperationId> absent = writes_not_in(kept, store, operations);
      if (!fewest.contains(store) || absent.size() < fewest[store].writes.size())
        fewest[store] = {node, std::move(absent)};
    }
  return fewest;
}

}  // namespace netsplit
