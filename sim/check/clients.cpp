#include "sim/check/clients.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace netsplit {
namespace {

/// The time between two successes, and the part of it in which clients were trying.
struct AnswerGap {
  SimTime begin, end;
  /// The client of the success at its end.
  NodeId ended_by = kNobody;
  /// The clients that waited or failed in it.
  NodeSet troubled;
  SimTime first_try = kForever, last_try = kStart;
  OperationId first = kNoOperation;

  Duration tried() const { return first == kNoOperation ? Duration{0} : last_try - first_try; }
};

/// Requires ascending successes, each with its client.
std::vector<AnswerGap> long_gaps_between(const std::vector<std::pair<SimTime, NodeId>>& successes) {
  std::vector<AnswerGap> gaps;
  SimTime before = kStart;
  for (const auto& [success, client] : successes) {
    if (success - before >= kShortestOutage) gaps.push_back({before, success, client});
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

/// The outcomes of one client's operations.
struct ClientRecord {
  /// Ascending.
  std::vector<SimTime> successes;
  /// In the order of their beginnings.
  std::vector<const Operation*> troubled;
};

/// Whether the client's failures in the gap are part of a streak during which other clients were served.
bool fails_alone(const ClientRecord& client, const AnswerGap& gap) {
  const auto next = std::ranges::lower_bound(client.successes, gap.end);
  const SimTime from = next == client.successes.begin() ? kStart : *std::prev(next);
  const SimTime until = next == client.successes.end() ? kForever : *next;
  const auto first = std::ranges::lower_bound(client.troubled, from, {}, &Operation::invoked);
  const auto last = std::ranges::lower_bound(client.troubled, until, {}, &Operation::invoked);
  return first != last && ((*first)->ended < gap.begin || (*std::prev(last))->invoked > gap.end);
}

/// The gap is a normal pause if the client that ends it saw no trouble and kept its usual pace, and all
/// others fail alone.
bool is_normal_pause(const AnswerGap& gap, const std::map<NodeId, ClientRecord>& clients) {
  // A Poisson process exceeds ten mean intervals once in 22 000 times.
  constexpr std::int64_t kMostIntervals = 10;
  if (gap.ended_by == kNobody || contains(gap.troubled, gap.ended_by)) return false;
  const std::vector<SimTime>& served = clients.at(gap.ended_by).successes;
  if (served.size() < 2 ||
      (gap.end - gap.begin) / kMostIntervals > (served.back() - served.front()) / (std::ssize(served) - 1))
    return false;
  return std::ranges::all_of(gap.troubled,
                             [&](NodeId client) { return fails_alone(clients.at(client), gap); });
}

/// The last gap has no end.
std::vector<AnswerGap> gaps_in(const HistoryView& view, const OperationFilter& is_wanted) {
  std::vector<const Operation*> troubled;
  view.for_each([&](const Operation& o) {
    const bool has_failed = o.outcome == Outcome::fail || o.outcome == Outcome::info;
    if ((has_failed || view.waited_until(o) - o.invoked >= kShortestOutage) && is_wanted(o) &&
        view.counts(o.id))
      troubled.push_back(&o);
  });
  if (troubled.empty()) return {};
  std::vector<std::pair<SimTime, NodeId>> successes;
  view.for_each([&](const Operation& o) {
    if (o.acknowledged() && is_wanted(o)) successes.emplace_back(o.ended, o.client);
  });
  std::ranges::sort(successes);
  std::map<NodeId, ClientRecord> clients;
  for (const auto& [time, client] : successes) clients[client].successes.push_back(time);
  std::vector<AnswerGap> gaps = long_gaps_between(successes);
  const auto first_after = [&](SimTime time) {
    return std::partition_point(gaps.begin(), gaps.end(),
                                [&](const AnswerGap& gap) { return gap.end <= time; });
  };
  for (const Operation* o : troubled) {
    ClientRecord& client = clients[o->client];
    client.troubled.push_back(o);
    // A client's wait for its first success belongs to the start-up, unless a fault prolongs it.
    const bool is_starting = !client.successes.empty() && o->invoked < client.successes.front();
    const SimTime begin = is_starting ? std::max(o->invoked, view.calm_until()) : o->invoked,
                  end = view.waited_until(*o);
    if (begin > end) continue;
    for (auto gap = first_after(begin); gap != gaps.end() && gap->begin < end; ++gap) {
      if (gap->first == kNoOperation) gap->first = o->id;
      gap->first_try = std::min(gap->first_try, std::max(gap->begin, begin));
      gap->last_try = std::max(gap->last_try, std::min(gap->end, end));
      insert(gap->troubled, o->client);
    }
  }
  std::erase_if(gaps, [&](const AnswerGap& gap) { return is_normal_pause(gap, clients); });
  return gaps;
}

}  // namespace

HistoryFinding find_stall(const HistoryView& view, const OperationFilter& is_wanted) {
  const std::vector<AnswerGap> gaps = gaps_in(view, is_wanted);
  if (gaps.empty() || gaps.back().tried() < kShortestStall) return {0};
  return {1, {gaps.back().first}};
}

HistoryFinding find_outage(const HistoryView& view, const OperationFilter& is_wanted) {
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
