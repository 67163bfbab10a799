// A replica: what it holds, takes in and passes on. Source: apache/pekko, ddata/Replicator.scala.

#include <algorithm>
#include <utility>

#include "sim/protocols/replicated_data/replicated_data.hpp"

namespace netsplit::replicated_data {
namespace {

std::uint64_t part_of(const Label& key, std::uint64_t parts) { return crdt::digest_of(key) % parts; }

}  // namespace

const Envelope* ReplicatedData::find(const Label& key) const {
  const auto found = durable.values.find(key);
  return found == durable.values.end() ? nullptr : &*found->second.envelope;
}

const Apart* ReplicatedData::apart_of(const Label& key) const {
  const auto apart =
      std::find_if(apart_.begin(), apart_.end(), [&](const Apart& a) { return begins_with(key, a.begin); });
  return apart == apart_.end() ? nullptr : &*apart;
}

void ReplicatedData::sort_in(const Label& key, Held& held) const {
  const Apart* const apart = apart_of(key);
  held.replicator = place_of(key);
  held.is_durable = apart != nullptr && apart->is_durable;
}

std::pair<ReplicatedData::Held&, bool> ReplicatedData::place(const Label& key) {
  const auto [found, is_new] = durable.values.try_emplace(key);
  if (is_new) sort_in(key, found->second);
  return {found->second, is_new};
}

void ReplicatedData::put(const Label& key, Shared<Envelope> envelope) {
  Held& held = place(key).first;
  held.envelope = std::move(envelope);
  note_change(key, held);
}

void ReplicatedData::note_change(const Label& key, Held& held) {
  DeltaLog& deltas = replicators_[held.replicator].deltas;
  if (!held.envelope->data) deltas.forget(key);
  const std::uint64_t own = deltas.last(key);
  if (held.envelope->notes.deltas[self_] < own) held.envelope.edit().notes.deltas.raise(self_, own);
  held.digest = held.envelope->digest();
  const std::uint64_t data = held.envelope->data ? digest_of(*held.envelope->data) : Envelope::kDeleted;
  const Tally before =
      std::exchange(held.tally, held.envelope->data ? tally_of(*held.envelope->data) : Tally{});
  tally_.elements += held.tally.elements - before.elements;
  tally_.total += held.tally.total - before.total;
  digest_ -= std::exchange(held.part, combine(crdt::digest_of(key), data));
  digest_ += held.part;
}

bool ReplicatedData::take_in(Ctx& ctx, const Label& key, const Shared<Envelope>& theirs) {
  ctx.copied(kValue, {.label = key});
  const auto [held, is_new] = place(key);
  if (is_new) held.envelope = theirs;
  else if (!held.envelope->data || held.envelope.is(theirs)) return true;
  else if (!held.envelope.edit().merge(*theirs, wall_ms(ctx))) return false;
  if (!held.envelope->notes.pruning.empty()) held.envelope.edit().note_seen(ctx.self());
  note_change(key, held);
  return true;
}

bool ReplicatedData::take_in(Ctx& ctx, const Label& key, const DeltaEnvelope& delta) {
  ctx.copied(kValue, {.label = key}, causes::kOwnOfSender);
  const auto [held, is_new] = place(key);
  if (is_new) held.envelope = Shared(Envelope::of(delta));
  else if (!held.envelope->data) return true;
  else if (!held.envelope.edit().apply(delta, wall_ms(ctx))) return false;
  if (!held.envelope->notes.pruning.empty()) held.envelope.edit().note_seen(ctx.self());
  note_change(key, held);
  return true;
}

// Operations of others. A message of a life that is no member any more is none.

bool ReplicatedData::listens_to(Ctx& ctx, const UniqueAddress& from, const Label& key) const {
  return !is_turned_away(ctx, from.node) && replicator_of(key).replicas.knows(from);
}

void ReplicatedData::on_message(Ctx& ctx, NodeId from, const Write& write) {
  if (!listens_to(ctx, write.from, write.key)) return;
  const bool is_done =
      std::visit([&](const auto& what) { return take_in(ctx, write.key, what); }, write.what);
  ctx.send(from, WriteAck{write.request, is_done});
}

void ReplicatedData::on_message(Ctx& ctx, NodeId from, const Read& read) {
  if (!listens_to(ctx, read.from, read.key)) return;
  const auto held = durable.values.find(read.key);
  ReadResult result{read.request, {}};
  if (held != durable.values.end()) result.found = held->second.envelope;
  ctx.send(from, result);
}

// Deltas.

void ReplicatedData::send_deltas(Ctx& ctx, Replicator& replicator) {
  const AddressSet nodes = set_difference(replicator.replicas.all(), replicator.replicas.unreachable());
  for (const DeltaLog::Post& post : replicator.deltas.next(nodes, ctx.config().max_delta_size)) {
    Deltas deltas{0, self_, {}};
    for (const DeltaLog::Group& group : post.groups)
      deltas.deltas.push_back({group.key, {group.delta, find(group.key)->notes, group.first, group.last}});
    ctx.send(post.to.node, deltas);
  }
}

void ReplicatedData::on_message(Ctx& ctx, NodeId from, const Deltas& deltas) {
  // All of them are of one replicator.
  const Label& first = deltas.deltas.front().key;
  if (!listens_to(ctx, deltas.from, first)) return;
  if (!ctx.config().delta_crdt) {
    if (deltas.request != 0) ctx.send(from, DeltaNack{deltas.request});
    return;
  }
  // What was taken over from a removed node must not be merged again.
  const auto is_pruned = [&](const KeyedDelta& one) {
    const Envelope* const held = find(one.key);
    return held != nullptr && held->notes.pruning.count(deltas.from) != 0;
  };
  if (replicator_of(first).removed.count(deltas.from) != 0 ||
      std::any_of(deltas.deltas.begin(), deltas.deltas.end(), is_pruned))
    return;
  for (const KeyedDelta& one : deltas.deltas) take_in(ctx, from, deltas, one);
}

/// Some types take each node's deltas in their order only: what comes after a gap waits for gossip.
void ReplicatedData::take_in(Ctx& ctx, NodeId from, const Deltas& deltas, const KeyedDelta& one) {
  const auto answer = [&](const auto& message) {
    if (deltas.request != 0) ctx.send(from, message);
  };
  if (!needs_order(*one.delta.delta))
    return answer(WriteAck{deltas.request, take_in(ctx, one.key, one.delta)});
  const Envelope* const held = find(one.key);
  const std::uint64_t had = held == nullptr ? 0 : held->notes.deltas[deltas.from];
  if (had >= one.delta.last) return answer(WriteAck{deltas.request});
  if (one.delta.first > had + 1) return answer(DeltaNack{deltas.request});
  DeltaEnvelope delta = one.delta;
  delta.notes.deltas = {};
  delta.notes.deltas.raise(deltas.from, delta.last);
  answer(WriteAck{deltas.request, take_in(ctx, one.key, delta)});
}

// Gossip of digests, and of the values that differ.

void ReplicatedData::gossip(Ctx& ctx, std::uint8_t place) {
  Replicator& replicator = replicators_[place];
  const AddressSet others = replicator.replicas.all();
  if (others.empty()) return;
  const auto keys = static_cast<std::uint64_t>(
      std::count_if(durable.values.begin(), durable.values.end(),
                    [&](const auto& value) { return value.second.replicator == place; }));
  // Pekko starts the application's replicator when the application first uses it.
  if (keys == 0 && place == 0 && !apart_.empty()) return;
  const UniqueAddress& to = others[static_cast<std::size_t>(ctx.random().below(others.size()))];
  const std::uint64_t parts = std::max<std::uint64_t>(keys / replicator.max_delta_elements, 1);
  for (std::uint64_t i = 0; i < std::min<std::uint64_t>(parts, 10); ++i) {
    if (std::exchange(replicator.parts, parts) == parts) ++replicator.part;
    else replicator.part = ctx.random().below(parts);
    Status status{.digests = {},
                  .part = static_cast<std::uint32_t>(replicator.part % parts),
                  .parts = static_cast<std::uint32_t>(parts),
                  .to = to.uid,
                  .from = self_.uid,
                  .replicator = place};
    for (const auto& [key, held] : durable.values)
      if (held.replicator == place && part_of(key, parts) == status.part)
        status.digests.emplace_back(key, held.digest);
    ctx.send(to.node, status);
  }
}

void ReplicatedData::on_message(Ctx& ctx, NodeId from, const Status& status) {
  if (status.to != self_.uid || status.replicator >= replicators_.size()) return;
  std::vector<Label> differ, missing_there;
  Status missing_here{{}, status.part, status.parts, status.from, self_.uid, status.replicator};
  auto theirs = status.digests.begin();
  const auto lacks_before = [&](const Label* key) {
    for (; theirs != status.digests.end() && (key == nullptr || theirs->first < *key); ++theirs)
      missing_here.digests.emplace_back(theirs->first, Envelope::kNoValue);
  };
  for (const auto& [key, held] : durable.values) {
    if (held.replicator != status.replicator || part_of(key, status.parts) != status.part) continue;
    lacks_before(&key);
    if (theirs == status.digests.end() || theirs->first != key) missing_there.push_back(key);
    else if ((theirs++)->second != held.digest) differ.push_back(key);
  }
  lacks_before(nullptr);

  Gossip gossip{{}, !differ.empty(), status.from, self_.uid};
  for (const std::vector<Label>* keys : {&differ, &missing_there})
    for (const Label& key : *keys)
      if (gossip.values.size() < replicators_[status.replicator].max_delta_elements)
        gossip.values.emplace_back(key, durable.values.at(key).envelope);
  if (!gossip.values.empty()) ctx.send(from, gossip);
  if (!missing_here.digests.empty()) ctx.send(from, missing_here);
}

void ReplicatedData::on_message(Ctx& ctx, NodeId from, const Gossip& gossip) {
  if (gossip.to != self_.uid) return;
  Gossip back{{}, false, gossip.from, self_.uid};
  for (const auto& [key, theirs] : gossip.values) {
    const bool had_it = find(key) != nullptr;
    take_in(ctx, key, theirs);
    const Shared<Envelope>& mine = durable.values.at(key).envelope;
    if (gossip.send_back && (had_it || !mine->notes.pruning.empty())) back.values.emplace_back(key, mine);
  }
  if (!back.values.empty()) ctx.send(from, back);
}

}  // namespace netsplit::replicated_data
