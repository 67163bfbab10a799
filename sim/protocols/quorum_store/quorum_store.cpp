#include "sim/protocols/quorum_store/quorum_store.hpp"

#include <algorithm>
#include <limits>
#include <span>
#include <utility>

namespace netsplit {

static_assert(Protocol<QuorumStore>);

void QuorumStore::on_start(Ctx& ctx) {
  if (ctx.has_host_survived()) sync();
  forget_unsynced(ctx);
  if (!durable.hints.empty()) ctx.arm(Timer::hand_over, ctx.config().hand_over_every);
}

void QuorumStore::on_timer(Ctx& ctx, Timer timer, About subject) {
  if (timer == Timer::late) return pass_over(ctx, subject.value);
  if (timer == Timer::hand_over) return hand_over(ctx);
  if (timer == Timer::speculate) return speculate(ctx, subject.value);
  if (timer == Timer::sync) return sync();
  const auto [to, letter] = letters_.at(subject.value);
  letters_.erase(subject.value);
  std::visit([&, receiver = to](const auto& message) { ctx.send(receiver, message); }, letter);
}

void QuorumStore::post(Ctx& ctx, const quorum_store::Leg& leg, NodeId to, const Letter& letter) {
  const Duration takes = quorum_store::draw_leg(leg, ctx.random());
  if (takes == Duration{0}) return std::visit([&](const auto& message) { ctx.send(to, message); }, letter);
  letters_.emplace(++letters_posted_, std::pair(to, letter));
  ctx.arm(Timer::leg, takes, About{letters_posted_});
}

std::vector<NodeId> QuorumStore::replicas_of(Ctx& ctx, std::int64_t key) {
  const Peers nodes = ctx.peers();
  const std::size_t wanted = ctx.config().replicas;
  const std::size_t count = wanted == 0 ? nodes.size() : std::min(wanted, nodes.size());
  const std::size_t own = static_cast<std::size_t>(key) % nodes.size();
  std::vector<NodeId> replicas;
  replicas.reserve(count);
  for (std::size_t i = 0; i < count; ++i) replicas.push_back(nodes[(own + i) % nodes.size()]);
  return replicas;
}

// As the coordinator.

void QuorumStore::on_message(Ctx& ctx, NodeId client, const Put& put) {
  const bool is_clients = ctx.config().stamped_by == StampedBy::client;
  if (!is_clients) stamped_ = std::max(stamped_ + 1, ns(ctx.wall()));
  const quorum_store::Version version = is_clients ? quorum_store::Version{ns(put.written), kNobody}
                                                   : quorum_store::Version{stamped_, ctx.self()};
  note_if_outdated(ctx, put, version, is_clients ? client : ctx.self());
  ctx.wrote(kValue, {put.key}, put.operation.value);
  ctx.rank(put.operation, {version.time, is_clients ? put.value : std::int64_t{ctx.self().value}});
  begin(ctx, {.kind = RegisterCall::put,
              .client = client,
              .id = put.operation,
              .key = put.key,
              .entry = {put.value, version, put.operation},
              .needed = ctx.config().write_quorum});
}

/// A replica cannot tell a slow clock from a slow message. The coordinator can: the write that it stores
/// began earlier and arrived earlier, so only a clock can have given it the later timestamp.
void QuorumStore::note_if_outdated(Ctx& ctx, const Put& put, quorum_store::Version version, NodeId clock) {
  constexpr Duration kEpisodeGap = std::chrono::minutes{1};
  const auto held = durable.entries.find(put.key);
  if (held == durable.entries.end() || held->second.version.time <= version.time ||
      held->second.write.value >= put.operation.value)
    return;
  if (ctx.now() < std::exchange(outdated_until_, ctx.now() + kEpisodeGap)) return;
  ctx.mark(quorum_store::WriteOutdated{put.key, clock, Duration{held->second.version.time - version.time}});
  ctx.follow({});
}

void QuorumStore::on_message(Ctx& ctx, NodeId client, const Get& get) {
  begin(ctx, {.kind = RegisterCall::get,
              .client = client,
              .id = get.operation,
              .key = get.key,
              .needed = ctx.config().read_quorum});
}

void QuorumStore::begin(Ctx& ctx, Operation operation) {
  const Config& config = ctx.config();
  std::vector<NodeId> replicas = replicas_of(ctx, operation.key);
  const bool reads_as_writes = operation.kind == RegisterCall::put || config.reads_ask == ReadsAsk::same;
  const bool asks_quorum =
      reads_as_writes ? config.asks == Asks::quorum : config.reads_ask == ReadsAsk::quorum;
  if (asks_quorum && operation.needed < replicas.size()) {
    shuffle(ctx.random(), std::span(replicas));
    // Cassandra reads only from replicas that it takes as alive: ReplicaLayout.forTokenReadLiveSorted.
    if (operation.kind == RegisterCall::get)
      std::stable_partition(replicas.begin(), replicas.end(),
                            [&](NodeId node) { return !contains(silent_, node); });
    operation.spare.assign(replicas.begin() + operation.needed, replicas.end());
    replicas.resize(operation.needed);
  }
  const bool speculates = operation.kind == RegisterCall::get && !operation.spare.empty() &&
                          config.speculative_retry != Duration{0};
  operation.since = ctx.now();
  for (const NodeId replica : replicas) operation.asked.push_back({.node = replica});
  const std::uint64_t request = ++durable.requests;
  Operation& begun = operations_[request] = std::move(operation);
  for (const Asked& asked : begun.asked) ask(ctx, request, begun, asked);
  if (config.sloppy) ask_others(ctx, request, begun);
  ctx.arm(Timer::late, config.timeout, About{request});
  if (speculates) ctx.arm(Timer::speculate, config.speculative_retry, About{request});
}

/// A read whose replicas are slow is sent to one more.
void QuorumStore::speculate(Ctx& ctx, std::uint64_t request) {
  const auto found = operations_.find(request);
  if (found == operations_.end() || found->second.answers >= found->second.needed) return;
  Operation& operation = found->second;
  operation.asked.push_back({.node = operation.spare.front()});
  ask(ctx, request, operation, operation.asked.back());
}

void QuorumStore::ask(Ctx& ctx, std::uint64_t request, const Operation& operation, const Asked& asked) {
  const Config& config = ctx.config();
  if (operation.kind == RegisterCall::put)
    post(ctx, config.write_leg, asked.node,
         quorum_store::Store{request, operation.key, operation.entry, asked.instead_of});
  else post(ctx, config.read_leg, asked.node, quorum_store::Fetch{request, operation.key});
}

/// Asks the next node that is no replica in the place of each that is silent. False if there was nobody to
/// ask.
bool QuorumStore::ask_others(Ctx& ctx, std::uint64_t request, Operation& operation) {
  const Peers nodes = ctx.peers();
  const auto is_silent = [&](NodeId node) { return contains(silent_, node); };
  const std::vector<NodeId> replicas = replicas_of(ctx, operation.key);
  const std::size_t own = static_cast<std::size_t>(operation.key) % nodes.size();
  std::vector<Asked> others;
  std::size_t next = replicas.size();
  for (Asked& asked : operation.asked) {
    if (asked.has_answered || asked.is_replaced || !is_silent(asked.node)) continue;
    const auto is_taken = [&](NodeId node) {
      const auto is_it = [&](const Asked& one) { return one.node == node; };
      return is_silent(node) || std::any_of(operation.asked.begin(), operation.asked.end(), is_it);
    };
    while (next < nodes.size() && is_taken(nodes[(own + next) % nodes.size()])) ++next;
    if (next == nodes.size()) break;
    asked.is_replaced = true;
    others.push_back({.node = nodes[(own + next++) % nodes.size()],
                      .instead_of = asked.instead_of == kNobody ? asked.node : asked.instead_of});
  }
  for (const Asked& other : others) {
    operation.asked.push_back(other);
    ask(ctx, request, operation, other);
  }
  return !others.empty();
}

void QuorumStore::on_message(Ctx& ctx, NodeId from, const quorum_store::Stored& stored) {
  hear(ctx, from, stored.request, nullptr);
}
void QuorumStore::on_message(Ctx& ctx, NodeId from, const quorum_store::Fetched& fetched) {
  hear(ctx, from, fetched.request, &fetched.entry);
}

void QuorumStore::hear(Ctx& ctx, NodeId from, std::uint64_t request, const quorum_store::Entry* read) {
  erase(silent_, from);
  const auto found = operations_.find(request);
  if (found == operations_.end()) return;
  Operation& operation = found->second;
  const auto repair = std::find(operation.repairs.begin(), operation.repairs.end(), from);
  if (read == nullptr && repair != operation.repairs.end()) {
    operation.repairs.erase(repair);
    if (operation.repairs.empty()) answer(ctx, operation);
  } else {
    const auto asked = std::find_if(operation.asked.begin(), operation.asked.end(),
                                    [&](const Asked& one) { return one.node == from; });
    if (asked == operation.asked.end() || asked->has_answered) return;
    asked->has_answered = true;
    if (read != nullptr) {
      asked->read = *read;
      keep_newer(operation.entry, *read);
    }
    if (++operation.answers == operation.needed) {
      operation.value = operation.entry.value;
      if (!repair_first(ctx, request, operation)) answer(ctx, operation);
    }
  }
  if (operation.answers == operation.asked.size() && operation.repairs.empty()) finish(ctx, request);
}

/// Gives the newest value to replicas that answered with an older one, and waits for them. False if there are
/// none. Source: apache/cassandra, BlockingReadRepair.java.
bool QuorumStore::repair_first(Ctx& ctx, std::uint64_t request, Operation& operation) {
  const Config& config = ctx.config();
  if (operation.kind == RegisterCall::put || !config.read_repair || !config.blocking_repair) return false;
  for (Asked& asked : operation.asked) {
    if (!asked.has_answered || !asked.read.is_older_than(operation.entry)) continue;
    asked.read = operation.entry;
    operation.repairs.push_back(asked.node);
    ctx.add(1, 1);
    post(ctx, config.write_leg, asked.node,
         quorum_store::Store{request, operation.key, operation.entry, asked.instead_of});
  }
  return !operation.repairs.empty();
}

void QuorumStore::note_tally(const Operation& operation) {
  last_tally_ = {operation.kind == RegisterCall::put ? Text{"write", "escritura"} : Text{"read", "lectura"},
                 operation.counted(), operation.needed,
                 std::max<std::size_t>(operation.asked.size(), operation.needed), true};
}

void QuorumStore::answer(Ctx& ctx, const Operation& operation) {
  note_tally(operation);
  short_keys_.erase(operation.key);
  ctx.measure(operation.kind == RegisterCall::put ? 0 : 1, ctx.now() - operation.since);
  if (operation.kind == RegisterCall::put) ctx.send(operation.client, PutOk{operation.id});
  else ctx.send(operation.client, GetOk{operation.id, operation.value});
}

/// Time is up for those who have not answered.
void QuorumStore::pass_over(Ctx& ctx, std::uint64_t request) {
  Operation& operation = operations_.at(request);
  for (const Asked& asked : operation.asked)
    if (!asked.has_answered) insert(silent_, asked.node);
  for (const NodeId node : operation.repairs) insert(silent_, node);
  if (ctx.config().sloppy && operation.answers < operation.needed && ask_others(ctx, request, operation))
    return ctx.arm(Timer::late, ctx.config().timeout, About{request});
  finish(ctx, request);
}

void QuorumStore::finish(Ctx& ctx, std::uint64_t request) {
  const Operation operation = std::move(operations_.at(request));
  operations_.erase(request);
  ctx.disarm(Timer::late, About{request});
  if (operation.counted() < operation.needed) {
    ctx.add(0, 1);
    ++missed_;
    note_tally(operation);
    if (short_keys_.insert(operation.key).second) {
      const auto silent = std::find_if(operation.asked.begin(), operation.asked.end(), [&](const Asked& one) {
        return operation.repairs.empty() ? !one.has_answered : one.node == operation.repairs.front();
      });
      if (silent != operation.asked.end()) ctx.missing(silent->node, operation.since);
      ctx.mark(quorum_store::FallsShort{operation.key, operation.counted(), operation.needed});
    }
  }
  for (const Asked& asked : operation.asked) {
    if (asked.instead_of != kNobody) continue;
    if (operation.kind == RegisterCall::put) {
      const auto has_it = [&](const Asked& one) { return one.instead_of == asked.node && one.has_answered; };
      if (asked.has_answered) unhinted_.erase(asked.node);
      if (asked.has_answered || !ctx.config().hints ||
          std::any_of(operation.asked.begin(), operation.asked.end(), has_it))
        continue;
      if (!is_hint_window_over(ctx, asked.node)) keep_hint(ctx, asked.node, operation.key, operation.entry);
      else if (unhinted_.insert(asked.node).second) ctx.mark(quorum_store::HintsStop{asked.node});
    } else if (ctx.config().read_repair && asked.has_answered && asked.read.is_older_than(operation.entry)) {
      ctx.add(1, 1);
      ctx.send(asked.node, quorum_store::Repair{operation.key, operation.entry});
    }
  }
}

// As a replica, or in the place of one.

void QuorumStore::keep(Ctx& ctx, std::int64_t key, const quorum_store::Entry& entry) {
  quorum_store::Entry& held = durable.entries[key];
  const bool is_newer = held.is_older_than(entry);
  if (const auto* const periodic = std::get_if<Periodic>(&ctx.config().sync);
      periodic != nullptr && is_newer) {
    if (durable.unsynced.empty()) ctx.arm(Timer::sync, periodic->interval);
    durable.unsynced.try_emplace(key, held);
  }
  if (is_newer) held = entry;
  ctx.copied(kValue, {key}, entry.write.value);
  ctx.count_copies(entry.write, 1);
  if (durable.unsynced.contains(key)) durable.unsynced_writes.push_back(entry.write);
}

void QuorumStore::sync() {
  durable.unsynced.clear();
  durable.unsynced_writes.clear();
}

void QuorumStore::forget_unsynced(Ctx& ctx) {
  for (const OperationId write : std::exchange(durable.unsynced_writes, {})) ctx.count_copies(write, -1);
  const auto unsynced = std::exchange(durable.unsynced, {});
  for (const auto& [key, on_disk] : unsynced) {
    if (on_disk.version == quorum_store::Version{}) durable.entries.erase(key);
    else durable.entries[key] = on_disk;
  }
  if (!unsynced.empty()) ctx.mark(quorum_store::Forgets{static_cast<std::uint32_t>(unsynced.size())});
}

void QuorumStore::on_message(Ctx& ctx, NodeId from, const quorum_store::Store& store) {
  if (store.instead_of != kNobody) keep_hint(ctx, store.instead_of, store.key, store.entry);
  else keep(ctx, store.key, store.entry);
  post(ctx, ctx.config().ack_leg, from, quorum_store::Stored{store.request});
}

void QuorumStore::on_message(Ctx& ctx, NodeId from, const quorum_store::Fetch& fetch) {
  quorum_store::Entry newest;
  if (const auto found = durable.entries.find(fetch.key); found != durable.entries.end())
    newest = found->second;
  if (!durable.hints.empty())
    for (const NodeId replica : replicas_of(ctx, fetch.key))
      if (const auto hint = durable.hints.find({replica, fetch.key}); hint != durable.hints.end())
        keep_newer(newest, hint->second);
  ctx.read(kValue, {fetch.key});
  post(ctx, ctx.config().response_leg, from, quorum_store::Fetched{fetch.request, newest});
}

void QuorumStore::on_message(Ctx& ctx, NodeId, const quorum_store::Repair& repair) {
  keep(ctx, repair.key, repair.entry);
}

// Hints.

/// Source: apache/cassandra, conf/cassandra.yaml, max_hint_window and hint_window_persistent_enabled.
bool QuorumStore::is_hint_window_over(Ctx& ctx, NodeId replica) const {
  const Duration window = ctx.config().max_hint_window;
  const auto since = durable.hinted_since.find(replica);
  return window != Duration{0} && since != durable.hinted_since.end() && ctx.wall() - since->second > window;
}

void QuorumStore::keep_hint(Ctx& ctx, NodeId replica, std::int64_t key, const quorum_store::Entry& entry) {
  if (durable.hints.empty()) ctx.arm(Timer::hand_over, ctx.config().hand_over_every);
  ctx.count_copies(entry.write, 1);
  durable.hinted_since.try_emplace(replica, ctx.wall());
  keep_newer(durable.hints[{replica, key}], entry);
}

/// Sends each replica what is kept for it; whoever does not answer gets it again the next time.
void QuorumStore::hand_over(Ctx& ctx) {
  for (auto hint = durable.hints.begin(); hint != durable.hints.end();) {
    const NodeId replica = hint->first.first;
    quorum_store::HandOver over;
    for (; hint != durable.hints.end() && hint->first.first == replica; ++hint)
      over.writes.push_back({hint->first.second, hint->second});
    ctx.send(replica, over);
  }
  if (!durable.hints.empty()) ctx.arm(Timer::hand_over, ctx.config().hand_over_every);
}

void QuorumStore::on_message(Ctx& ctx, NodeId from, const quorum_store::HandOver& over) {
  for (const auto& [key, entry] : over.writes) keep(ctx, key, entry);
  ctx.send(from, quorum_store::HandedOver{over.writes});
}

void QuorumStore::on_message(Ctx& ctx, NodeId from, const quorum_store::HandedOver& over) {
  erase(silent_, from);
  std::uint32_t count = 0;
  for (const auto& [key, entry] : over.writes) {
    const auto hint = durable.hints.find({from, key});
    if (hint == durable.hints.end() || entry.is_older_than(hint->second)) continue;
    durable.hints.erase(hint);
    ++count;
  }
  const auto left = durable.hints.lower_bound({from, std::numeric_limits<std::int64_t>::min()});
  if (left == durable.hints.end() || left->first.first != from) durable.hinted_since.erase(from);
  if (count != 0) ctx.mark(quorum_store::HandsOver{count, from});
}

namespace protocols {
ProtocolInfo quorum_store() { return describe<QuorumStore>(); }
}  // namespace protocols

}  // namespace netsplit
