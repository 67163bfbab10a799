// Replicated values: which writes a node had, and what kept the others away.

#include <algorithm>

#include "sim/causes/walk/walker.hpp"

namespace netsplit::causes {
namespace {

/// The walk looks at the last writes of a value, and at the first messages after a write.
constexpr std::size_t kMostWrites = 32;
constexpr int kMostCarriers = 200;

}  // namespace

const std::map<NodeId, RowId>& Walker::arrivals_of(RowId write) {
  const auto [found, is_new] = arrivals_.try_emplace(write);
  std::map<NodeId, RowId>& arrivals = found->second;
  if (!is_new) return arrivals;
  arrivals[at(write).node] = write;
  const std::vector<RowId>& rows = of_item_[at(write).item];
  std::size_t replicas = 0;
  for (const LayerWiring& layer : blueprint_.wiring->layers)
    if (layer.name == blueprint_.wiring->layers[at(write).layer.index()].name)
      replicas += blueprint_.scenario.groups[layer.group.index()].count;
  for (auto id = std::upper_bound(rows.begin(), rows.end(), write);
       id != rows.end() && arrivals.size() < replicas; ++id) {
    const Row& row = at(*id);
    if (row.kind != Row::Kind::copied || arrivals.contains(row.node)) continue;
    const std::uint64_t version = graph_.versions.at(*id);
    const auto sender = row.link == kNoRow ? arrivals.end() : arrivals.find(at(row.link).node);
    const bool was_known = sender != arrivals.end() && sender->second < row.link;
    if (version == kAllOfSender   ? was_known
        : version == kOwnOfSender ? was_known && sender->second == write
                                  : version == graph_.versions.at(write))
      arrivals[row.node] = *id;
  }
  return arrivals;
}

bool Walker::has(NodeId node, RowId write, SimTime time) {
  const auto& arrivals = arrivals_of(write);
  const auto found = arrivals.find(node);
  return found != arrivals.end() && at(found->second).time <= time;
}

/// The newest comes first.
std::vector<RowId> Walker::last_writes(ItemId item, SimTime time) const {
  const std::vector<RowId>& rows = of_item_[item];
  std::vector<RowId> writes;
  auto id = std::partition_point(rows.begin(), rows.end(), [&](RowId row) { return at(row).time <= time; });
  while (id != rows.begin() && writes.size() < kMostWrites)
    if (at(*--id).kind == Row::Kind::wrote) writes.push_back(*id);
  return writes;
}

/// The message that the write set off for the node. Otherwise the first message of that layer that did not
/// arrive from a node with the write. If there is none, the writer's last message, if a fault still holds it.
Span Walker::carrier_of(RowId write, NodeId node, SimTime time) {
  const auto name_of_layer = [&](RowId row) {
    return blueprint_.wiring->layers[at(row).layer.index()].name_hash;
  };
  const auto state_of = [&](RowId last) {
    while (at(last).kind != Row::Kind::delivered && first_child_[last] != kNoRow &&
           at(first_child_[last]).time < time)
      last = first_child_[last];
    return last;
  };
  const std::vector<RowId>& sent = sent_to_[node.index()];
  Span first;
  int count = 0;
  for (auto id = std::upper_bound(sent.begin(), sent.end(), write);
       id != sent.end() && at(*id).time < time && count < kMostCarriers; ++id) {
    if (name_of_layer(*id) != name_of_layer(write) || !has(at(*id).node, write, at(*id).time)) continue;
    ++count;
    const RowId last = state_of(*id);
    RowId before = *id;
    while (before != kNoRow && before > write) before = at(before).parent;
    if (before == write) {
      // The write has arrived, and may wait in a queue of the node.
      for (const RowId job : at(last).kind == Row::Kind::delivered ? children(last) : std::vector<RowId>{})
        if (at(job).kind == Row::Kind::wait || at(job).kind == Row::Kind::take)
          if (const Span span = locate(job, time); span.kind <= Span::Kind::work) return span;
      return open_span(last, time);
    }
    if (first.row == kNoRow && at(last).kind != Row::Kind::delivered) first = open_span(last, time);
  }
  // A log sends an entry before it is written, or waits for the answer to an earlier message.
  const auto end = std::make_reverse_iterator(std::upper_bound(sent.begin(), sent.end(), write));
  const auto limit = end + std::min<std::ptrdiff_t>(kMostCarriers, sent.rend() - end);
  const auto earlier = std::find_if(end, limit, [&](RowId id) {
    return at(id).node == at(write).node && name_of_layer(id) == name_of_layer(write);
  });
  if (earlier == limit || (count != 0 && at(*earlier).time != at(write).time)) return first;
  const RowId last = state_of(*earlier);
  if (at(last).kind == Row::Kind::delivered || at(last).kind == Row::Kind::dropped) return first;
  const Span held = open_span(last, time);
  return cause_of(held).fault != kNoFault ? held : first;
}

std::optional<Cause> Walker::cause_of_lack(RowId write, NodeId node, SimTime time) {
  if (has(node, write, time)) return {};
  Cause cause{Cause::End::stale,
              write,
              kNoFault,
              kNoRow,
              {{Stage::Role::lacks, {.row = write, .from = time, .until = time}, node}}};
  Span span = carrier_of(write, node, time);
  // The only copy may have ended with its node.
  if (const RowId stop = stop_of(at(write).node, at(write).time + Duration{1}, time);
      span.row == kNoRow && stop != kNoRow && arrivals_of(write).size() <= 1)
    span = {Span::Kind::lost, stop, at(stop).time, time};
  if (span.row != kNoRow) {
    const Cause fate = cause_of(span);
    cause.fault = fate.fault;
    cause.resource = fate.resource;
    cause.stages.append_range(fate.stages);
  }
  cause.stages.push_back(event(write));
  if (const auto arrival = arrivals_of(write).find(node); arrival != arrivals_of(write).end())
    cause = after(event(arrival->second), std::move(cause));
  return cause;
}

std::optional<Cause> Walker::missing_write(ItemId item, NodeId node, SimTime time) {
  RowId oldest = kNoRow;
  for (const RowId write : last_writes(item, time)) {
    if (!has(node, write, time)) oldest = write;
    else if (at(write).node != node) break;
  }
  return oldest == kNoRow ? std::nullopt : cause_of_lack(oldest, node, time);
}

std::optional<Cause> Walker::concurrent_writes(ItemId item, SimTime time) {
  const std::vector<RowId> writes = last_writes(item, time);
  std::vector<std::uint32_t> parts;
  for (auto later = writes.begin(); later != writes.end(); ++later) {
    // Only the last write of a part counts, because it has replaced those that it knew.
    if (std::ranges::contains(parts, at(*later).part())) continue;
    parts.push_back(at(*later).part());
    for (auto earlier = later + 1; earlier != writes.end(); ++earlier) {
      const RowId ruling = stored_of(*later)->conflict.en.empty() ? *earlier : *later;
      if (at(*earlier).part() != at(*later).part() || stored_of(ruling)->conflict.en.empty()) continue;
      auto cause = cause_of_lack(*earlier, at(*later).node, at(*later).time);
      if (!cause) continue;
      cause->end = Cause::End::concurrent;
      cause->row = ruling;
      return after(event(*later), std::move(*cause));
    }
  }
  return {};
}

}  // namespace netsplit::causes
