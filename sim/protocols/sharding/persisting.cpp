// The state of sharding in a journal, where there is one below: each change of the coordinator's table is an
// event, and so is each entity that is remembered. Source: apache/pekko, cluster-sharding,
// ShardCoordinator.scala, PersistentShardCoordinator, and
// internal/EventSourcedRememberEntitiesShardStore.scala.

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/sharding/sharding.hpp"

namespace netsplit::sharding {
namespace {

constexpr Label kCoordinatorJournal("/coordinator");
constexpr std::string_view kShardJournal = "/shard/";
constexpr std::uint64_t kEventsPerSnapshot = 1000;

// Pekko's `coordinator-failure-backoff`: doubled with each failure in a row up to five times its length, and
// up to a fifth more by chance. Source: apache/pekko, pattern/internal/BackoffOnStopSupervisor.scala.
constexpr Duration kCoordinatorBackoff = std::chrono::seconds{5};
constexpr std::int64_t kMostBackoffs = 5, kChancePart = 5;

constexpr Text kAllocated{"shard {} is already allocated: two coordinators have written there",
                          "el fragmento {} ya está asignado: han escrito ahí dos coordinadores"};
constexpr Text kNotAllocated{"shard {} is not allocated: two coordinators have written there",
                             "el fragmento {} no está asignado: han escrito ahí dos coordinadores"};
constexpr Text kRegistered{"a region is already registered: two coordinators have written there",
                           "una región ya está registrada: han escrito ahí dos coordinadores"};
constexpr Text kNotRegistered{
    "shard {} is allocated to a region that is not registered: two coordinators have written there",
    "el fragmento {} se asigna a una región no registrada: han escrito ahí dos coordinadores"};

/// What has become of the names that a shard remembers.
struct NamesChanged {
  static constexpr std::string_view name = "entities-changed";
  static constexpr std::string_view spanish = "un cambio de entidades|cambios de entidades";
  std::vector<Label> started, stopped;
  std::size_t wire_bytes() const {
    constexpr std::size_t kName = 16;
    return (started.size() + stopped.size()) * kName;
  }
};

/// A shard has a region for the first time, or another one.
struct ShardNoted {
  static constexpr std::string_view name = "shard-noted";
  static constexpr std::string_view spanish = "una nota de fragmento|notas de fragmentos";
  Shard shard = 0;
};

Label journal_of(Shard shard) { return Label(fmt::format("{}{}", kShardJournal, shard)); }

/// Nothing if it is the journal of something else.
std::optional<Shard> shard_of_journal(const Label& journal) {
  const std::string name = journal.text();
  if (!name.starts_with(kShardJournal)) return {};
  return parse_number<Shard>(std::string_view(name).substr(kShardJournal.size()));
}

/// Why one coordinator cannot have made this change of that table; nothing if it can.
std::optional<UserText> contradiction(Table& table, const Change& change) {
  const bool has_region = table.find(change.region) != nullptr;
  switch (change.kind) {
    case Change::Kind::region_came: return has_region ? std::optional(say(kRegistered)) : std::nullopt;
    case Change::Kind::allocated:
      if (!has_region) return say(kNotRegistered, change.shard);
      return table.has(change.shard) ? std::optional(say(kAllocated, change.shard)) : std::nullopt;
    case Change::Kind::released:
      return has_region && table.has(change.shard) ? std::nullopt
                                                   : std::optional(say(kNotAllocated, change.shard));
    default: return {};
  }
}

}  // namespace

// The coordinator.

void Sharding::recall_table(Ctx& ctx) { ctx.request(RecoverEntity{kCoordinatorJournal}); }

void Sharding::table_recalled(Ctx& ctx, const EntityRecovered& past) {
  if (!coordinator_ || coordinator_->phase != Coordinator::Phase::reads) return;
  Table table = past.parcel.empty() ? Table{} : past.parcel.open<Table>();
  for (const Parcel& event : past.events) {
    const auto& change = event.open<Change>();
    if (auto wrong = contradiction(table, change)) {
      if (!std::exchange(told_of_contradiction_, true)) ctx.mark(Contradicts{}, {.says = std::move(*wrong)});
      return fail_coordinator(ctx);
    }
    // Of a region that is not there nothing has to go.
    if (change.kind != Change::Kind::region_went || table.find(change.region) != nullptr)
      apply(table, change, remembers(ctx));
  }
  told_of_contradiction_ = false;
  coordinator_->events = past.events.size();
  take_table(ctx, table);
}

void Sharding::persist_change(Ctx& ctx) {
  Change event = *coordinator_->storing;
  event.asker = kNobody;
  ctx.request(PersistEvent{kCoordinatorJournal, Parcel::of(event)});
}

void Sharding::change_persisted(Ctx& ctx) {
  if (!coordinator_ || !coordinator_->storing) return;
  if (++coordinator_->events % kEventsPerSnapshot == 0) {
    Table table = coordinator_->table;
    apply(table, *coordinator_->storing, remembers(ctx));
    ctx.request(SaveSnapshot{kCoordinatorJournal, Parcel::of(std::move(table))});
  }
  change_is_stored(ctx);
}

/// It does not know any more what is written, and begins anew.
void Sharding::fail_coordinator(Ctx& ctx) {
  stop_coordinator(ctx);
  if (ctx.now() - coordinator_since_ >= kCoordinatorBackoff) failures_ = 0;
  const std::int64_t times = std::min(std::int64_t{1} << std::min(failures_++, 3U), kMostBackoffs);
  const Duration wait = kCoordinatorBackoff * times;
  const auto by_chance = ctx.random().below(static_cast<std::uint64_t>(wait.count() / kChancePart));
  ctx.arm(Timer::coordinator_restart, wait + Duration{static_cast<std::int64_t>(by_chance)});
}

void Sharding::leave_table(Ctx& ctx) {
  if (ctx.use<Journaling>())
    ctx.request(ReleaseJournal{journals_table(ctx) ? kCoordinatorJournal : kShardsJournal});
}

// With the table in replicated data: all shards that have ever had a region. Source: apache/pekko,
// internal/EventSourcedRememberEntitiesCoordinatorStore.scala.

void Sharding::shards_recalled(Ctx& ctx, const EntityRecovered& past) {
  if (!coordinator_) return;
  coordinator_->has_recalled = true;
  std::vector<Shard> shards;
  shards.reserve(past.events.size());
  for (const Parcel& event : past.events) shards.push_back(event.open<ShardNoted>().shard);
  if (coordinator_->write_shard.number != 0) persist_shard(ctx);
  remembered(ctx, shards);
}

/// A journal that has not been read yet cannot be written.
void Sharding::persist_shard(Ctx& ctx) {
  if (coordinator_->has_recalled)
    ctx.request(PersistEvent{kShardsJournal, Parcel::of(ShardNoted{coordinator_->storing->shard})});
}

void Sharding::shard_persisted(Ctx& ctx) {
  if (!coordinator_ || !coordinator_->storing) return;
  coordinator_->write_shard.number = 0;
  if (coordinator_->table_operation.number == 0) change_is_stored(ctx);
}

// The shards of this region.

void Sharding::recall_names(Ctx& ctx, Shard shard, OwnShard& own) {
  own.unread = 1;
  ctx.request(RecoverEntity{journal_of(shard)});
}

void Sharding::persist_names(Ctx& ctx, Shard shard, OwnShard& own) {
  NamesChanged change;
  for (const Label& name : own.batch)
    (own.entities.at(name).state == Entity::State::ends ? change.stopped : change.started).push_back(name);
  own.writes = 1;
  ctx.request(PersistEvent{journal_of(shard), Parcel::of(std::move(change))});
}

void Sharding::leave_names(Ctx& ctx, Shard shard) {
  if (remembers(ctx) && ctx.use<Journaling>()) ctx.request(ReleaseJournal{journal_of(shard)});
}

// What the journal says. Entities of the layers above are none of this one's business.

void Sharding::on_indication(Ctx& ctx, const EntityRecovered& past) {
  if (past.entity == kCoordinatorJournal) return table_recalled(ctx, past);
  if (past.entity == kShardsJournal) return shards_recalled(ctx, past);
  const auto shard = shard_of_journal(past.entity);
  const auto own = shard ? shards_.find(*shard) : shards_.end();
  if (own == shards_.end() || own->second.unread == 0) return;
  std::set<Label> names;
  for (const Parcel& event : past.events) {
    const auto& change = event.open<NamesChanged>();
    names.insert(change.started.begin(), change.started.end());
    for (const Label& name : change.stopped) names.erase(name);
  }
  for (const Label& name : names) own->second.entities.try_emplace(name);
  own->second.unread = 0;
  entities_recalled(ctx, *shard, own->second);
}

void Sharding::on_indication(Ctx& ctx, const EventPersisted& event) {
  if (event.entity == kCoordinatorJournal) return change_persisted(ctx);
  if (event.entity == kShardsJournal) return shard_persisted(ctx);
  const auto shard = shard_of_journal(event.entity);
  const auto own = shard ? shards_.find(*shard) : shards_.end();
  if (own != shards_.end() && !own->second.batch.empty()) batch_written(ctx, *shard, own->second);
}

void Sharding::on_indication(Ctx& ctx, const JournalFailed& failure) {
  if (coordinator_ && (failure.entity == kCoordinatorJournal || failure.entity == kShardsJournal))
    return fail_coordinator(ctx);
  const auto shard = shard_of_journal(failure.entity);
  if (shard && shards_.contains(*shard)) shard_failed(ctx, *shard);
}

}  // namespace netsplit::sharding
