#include "sim/protocols/entity_store/entity_store.hpp"

#include <fmt/format.h>

#include <utility>

namespace netsplit::entity_store {

static_assert(Protocol<EntityStore>);

using primary_backup::Entry;

namespace {

/// Names have 16 letters. Keys that are so far apart share an entity, which keeps them apart.
constexpr std::int64_t kNames = 1'000'000'000'000;

Label entity_of(std::int64_t key) { return Label(fmt::format("key-{}", key % kNames)); }

Entry entry_of(NodeId client, const Put& put) {
  return {
      .client = client, .operation = put.operation, .oldest = put.oldest, .key = put.key, .value = put.value};
}

}  // namespace

std::uint32_t Known::wire_bytes() const {
  std::size_t bytes = registers.values.size() * 16;
  for (const auto& [client, session] : registers.sessions) bytes += 12 + session.done.size() * 8;
  return static_cast<std::uint32_t>(bytes);
}

void EntityStore::Config::fields(Fields<Config>& f) {
  f("snapshot-every", &Config::snapshot_every,
    {"writes between two snapshots of an entity; 0: no snapshots",
     "escrituras entre dos instantáneas de una entidad; 0: sin instantáneas"})
      .may_lower()
      .may_become("100");
}

// At the node that the client asks.

void EntityStore::on_message(Ctx& ctx, NodeId client, const Put& put) {
  ctx.request(TellEntity{entity_of(put.key), Parcel::of(Wish{client, put})});
}

void EntityStore::on_message(Ctx& ctx, NodeId client, const Get& get) {
  ctx.request(TellEntity{entity_of(get.key), Parcel::of(Wish{client, get})});
}

void EntityStore::on_message(Ctx& ctx, NodeId, const Done& done) {
  if (done.call == RegisterCall::put) ctx.send(done.client, PutOk{done.operation});
  else ctx.send(done.client, GetOk{done.operation, done.value});
}

// At the node of the entity.

void EntityStore::on_indication(Ctx& ctx, const EntityStarts& starts) {
  Live& live = live_[starts.entity];
  live = {};
  if (!ctx.use<Journaling>()) return;
  live.is_busy = true;
  ctx.request(RecoverEntity{starts.entity});
}

void EntityStore::on_indication(Ctx& ctx, const EntityRecovered& past) {
  const auto live = live_.find(past.entity);
  if (live == live_.end()) return;
  if (!past.parcel.empty()) live->second.registers = past.parcel.open<Known>().registers;
  for (const Parcel& event : past.events) live->second.registers.apply(event.open<Written>().write);
  live->second.since_snapshot = static_cast<std::uint32_t>(past.events.size());
  live->second.is_busy = false;
  go_on(ctx, live);
}

void EntityStore::on_indication(Ctx& ctx, const ForEntity& message) {
  const auto live = live_.find(message.entity);
  if (live == live_.end() || message.parcel.as<Wish>() == nullptr) return;
  live->second.waiting.push_back({message.from, message.parcel.open<Wish>()});
  go_on(ctx, live);
}

/// One after the other, until a write has to be kept first.
void EntityStore::go_on(Ctx& ctx, Lives::iterator live) {
  Live& entity = live->second;
  while (!entity.is_busy && !entity.waiting.empty()) {
    const auto& [client, call] = entity.waiting.front().wish;
    const auto* const put = std::get_if<Put>(&call);
    // Who sends a write again wants it once.
    const bool is_new = put != nullptr && !entity.registers.holds(client, put->operation);
    if (is_new && ctx.use<Journaling>()) {
      entity.is_busy = true;
      return ctx.request(PersistEvent{live->first, Parcel::of(Written{entry_of(client, *put)})});
    }
    if (is_new) entity.registers.apply(entry_of(client, *put));
    take_next(ctx, live);
  }
  if (entity.is_busy || !entity.is_stopping) return;
  const Label label = live->first;
  end(ctx, live);
  ctx.request(EntityStopped{label});
}

void EntityStore::take_next(Ctx& ctx, Lives::iterator live) {
  answer(ctx, live->second, live->second.waiting.front());
  live->second.waiting.pop_front();
}

void EntityStore::answer(Ctx& ctx, const Live& live, const Asked& asked) {
  const auto* const get = std::get_if<Get>(&asked.wish.call);
  if (get == nullptr) {
    const OperationId operation = std::get<Put>(asked.wish.call).operation;
    return ctx.send(asked.by, Done{asked.wish.client, RegisterCall::put, operation});
  }
  const auto value = live.registers.values.find(get->key);
  ctx.send(asked.by, Done{asked.wish.client, RegisterCall::get, get->operation,
                          value == live.registers.values.end() ? kUnwritten : value->second});
}

void EntityStore::on_indication(Ctx& ctx, const EventPersisted& event) {
  const auto live = live_.find(event.entity);
  if (live == live_.end() || !live->second.is_busy) return;
  Live& entity = live->second;
  const Wish& wish = entity.waiting.front().wish;
  entity.registers.apply(entry_of(wish.client, std::get<Put>(wish.call)));
  const std::uint32_t often = ctx.config().snapshot_every;
  if (often != 0 && ++entity.since_snapshot >= often) {
    entity.since_snapshot = 0;
    ctx.request(SaveSnapshot{event.entity, Parcel::of(Known{entity.registers})});
  }
  take_next(ctx, live);
  entity.is_busy = false;
  go_on(ctx, live);
}

/// It does not know any more what it has been told: it stops, and begins anew with the next request.
void EntityStore::on_indication(Ctx& ctx, const JournalFailed& failure) {
  const auto live = live_.find(failure.entity);
  if (live == live_.end()) return;
  end(ctx, live);
  ctx.request(EntityStopped{failure.entity});
}

void EntityStore::on_indication(Ctx& ctx, const EntityStops& stops) {
  const auto live = live_.find(stops.entity);
  if (live == live_.end()) return;
  if (stops.is_over) return end(ctx, live);
  live->second.is_stopping = true;
  go_on(ctx, live);
}

void EntityStore::end(Ctx& ctx, Lives::iterator live) {
  if (ctx.use<Journaling>()) ctx.request(ReleaseJournal{live->first});
  live_.erase(live);
}

void EntityStore::views(Views<EntityStore>& v) {
  v.table("registers", {"keys active on this node", "claves activas en este nodo"})
      .column("key", ValueType::number, {"the key of the register", "la clave del registro"})
      .column("value", ValueType::number, {"the last value written", "el último valor escrito"})
      .rows([](const EntityStore& s, ViewRows& rows) {
        for (const auto& [label, live] : s.live_)
          for (const auto& [key, value] : live.registers.values) rows.add(key, value);
      });
}

}  // namespace netsplit::entity_store

namespace netsplit::protocols {
ProtocolInfo entity_store() { return describe<EntityStore>(); }
}  // namespace netsplit::protocols
