// The log on its way: from the primary over a connection to each replica, which applies it when it is due.

#include "sim/protocols/primary_replica/primary_replica.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/services/lost_connection.hpp"

namespace netsplit::primary_replica {

namespace {
constexpr Text kSilent{"nothing has arrived from it for {}", "no ha llegado nada de él en {}"};
constexpr Text kKeepsThem{"it does not discard its own writes automatically",
                          "no descarta por su cuenta sus propias escrituras"};
constexpr Text kPrimaryLostThem{"the primary had them, and has lost them",
                                "el primario las tenía, y las ha perdido"};

/// The history says that a client's write is gone.
void discard(Context<PrimaryReplica>& ctx, const Entry& entry) {
  ctx.history(entry.operation, Outcome::discard, static_cast<std::size_t>(RegisterCall::put), entry.key,
              entry.value);
}
/// The job that applies the write after `before` others. Jobs of clients have small numbers.
std::uint64_t job_of_write(std::uint64_t before) { return ~before; }

}  // namespace

/// MySQL: SOURCE_CONNECT_RETRY, 60 s. PostgreSQL: wal_retrieve_retry_interval, 5 s.
Duration PrimaryReplica::Config::reconnects_after() const {
  if (retry != Duration{0}) return retry;
  if (engine == Engine::redis) return std::chrono::seconds{1};
  return std::holds_alternative<SemiSync>(replication) ? std::chrono::seconds{60} : std::chrono::seconds{5};
}

void PrimaryReplica::append(const Written& write) {
  durable.log.append(write.entry);
  durable.times.push_back(write.at);
}

std::vector<Written> PrimaryReplica::writes_after(Index index) const {
  std::vector<Written> writes;
  for (const Entry& entry : durable.log.after(index)) {
    const std::uint64_t before = index.value + writes.size();
    if (before == flushed().value) break;
    writes.push_back({entry, durable.times[static_cast<std::size_t>(before)]});
  }
  return writes;
}

/// One that stands since the roles were others is of no use: nobody is told of it again.
void PrimaryReplica::connect(Ctx& ctx) const {
  if (is_connected() || is_detached_ || !is_running()) return;
  if (ctx.connection(durable.follows, kLogLane).is_open()) ctx.close(durable.follows, kLogLane);
  // The choice of a failover manager can depend on TCP's silence after a cut.
  ConnectionSettings tcp = kLinuxTcp;
  if (ctx.config().connect_timeout > Duration{0}) tcp.set_up = ctx.config().connect_timeout;
  if (ctx.peers<admin::Reports>().empty()) ctx.open(durable.follows, kLogLane);
  else ctx.open(durable.follows, kLogLane, tcp);
}

void PrimaryReplica::on_connected(Ctx& ctx, NodeId peer, Lane lane) {
  if (lane != kLogLane || replica() == nullptr || peer != durable.follows || is_detached_) return;
  replica()->link = Replica::Link::connected;
  replica()->heard = ctx.now();
  ctx.send(peer, StartStreaming{durable.log.runs()}, kLogLane);
}

void PrimaryReplica::on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  if (lane != kLogLane) return;
  if (primary() != nullptr) primary()->copying.erase(peer);
  // With fewer replicas others may take their places, or those that are left may be too few.
  Standbys* const connected = own_standbys();
  if (const auto lost = connected != nullptr ? connected->extract(peer) : Standbys::node_type{};
      lost && primary() != nullptr) {
    primary()->lost_standby = peer;
    primary()->lost_heard = primary()->absent[peer] = lost.mapped().heard;
    advance(ctx, *primary());
  }
  if (state() == admin::State::stopping) finish_halt(ctx);
  if (replica() == nullptr || peer != durable.follows) return;
  lose_primary(ctx, *replica(), lost_connection(why));
  if (!stays_out_) ctx.arm(Timer::connect, ctx.config().reconnects_after());
}

void PrimaryReplica::lose_primary(Ctx& ctx, Replica& own, const UserText& why) const {
  if (std::exchange(own.link, Replica::Link::none) == Replica::Link::streaming) {
    own.lost_primary = ctx.now();
    ctx.mark(Disconnected{durable.follows}, {why, {}});
  }
  own.was_away = true;
}

/// Six signs of life in a silence. Source: PostgreSQL, wal_receiver_status_interval 10 s,
/// wal_receiver_timeout 60 s. A replica of Redis reports once a second.
void PrimaryReplica::arm_signs_of_life(Ctx& ctx) {
  const Duration sixth = std::max(ctx.config().silence / 6, Duration{1});
  ctx.arm_every(Timer::alive, ctx.config().engine == Engine::redis
                                  ? std::min<Duration>(sixth, std::chrono::seconds{1})
                                  : sixth);
}

void PrimaryReplica::send_signs_of_life(Ctx& ctx) {
  const Duration silence = ctx.config().silence;
  if (is_connected() && ctx.now() - replica()->heard >= silence) {
    ctx.missing(durable.follows, replica()->heard);
    lose_primary(ctx, *replica(), say(kSilent, duration_text(silence)));
    return ctx.close(durable.follows, kLogLane);
  }
  report(ctx);
  for (const auto& [node, replica] : standbys()) {
    if (ctx.now() - replica.heard >= silence) ctx.close(node, kLogLane);
    else ship(ctx, node, flushed());
  }
}

// As the primary.

void PrimaryReplica::on_message(Ctx& ctx, NodeId from, const StartStreaming& start) {
  if (primary() == nullptr) return ctx.close(from, kLogLane);
  const Index agreed = durable.log.agrees_with(start.runs).value_or(Index{});
  if (has_expired(ctx, agreed)) return ctx.send(from, Expired{flushed().value - agreed.value}, kLogLane);
  // Redis cannot continue the stream of a replica with writes that it lacks. Source: replication.c,
  // masterTryPartialResynchronization.
  const bool has_diverged = !start.runs.empty() && start.runs.back().last > agreed;
  const Duration delay = ctx.config().full_copy_delay;
  if (!has_diverged || ctx.config().engine != Engine::redis || delay == Duration{0})
    return stream_to(ctx, from, agreed);
  // The delay lets further replicas share the copy.
  if (primary()->copying.empty()) ctx.arm(Timer::copy, delay);
  primary()->standbys.erase(from);
  primary()->copying[from] = agreed;
}

void PrimaryReplica::stream_to(Ctx& ctx, NodeId replica, Index agreed) {
  primary()->copying.erase(replica);
  primary()->standbys[replica] = {agreed, Index{}, flushed(), ctx.now()};
  primary()->absent.erase(replica);
  ship(ctx, replica, agreed);
}

void PrimaryReplica::send_copies(Ctx& ctx) {
  if (primary() == nullptr) return;
  for (const auto& [replica, agreed] : std::exchange(primary()->copying, {})) stream_to(ctx, replica, agreed);
}

/// A replica that has nothing gets a copy of the database, not the log.
bool PrimaryReplica::has_expired(Ctx& ctx, Index index) const {
  const Duration keep = ctx.config().log_keep;
  if (keep == Duration{0} || index == Index{} || index >= flushed()) return false;
  return ctx.wall() - durable.times[static_cast<std::size_t>(index.value)] > keep;
}

/// Replicas get a write when the primary's disk has it. Source: PostgreSQL, XLogSendPhysical in walsender.c.
void PrimaryReplica::flush(Ctx& ctx) {
  if (durable.unflushed == 0) return;
  const Index previous = flushed();
  durable.unflushed = 0;
  for (const auto& [node, replica] : standbys()) ship(ctx, node, previous);
}

void PrimaryReplica::forget_unflushed(Ctx& ctx) {
  if (durable.unflushed == 0) return;
  const Removed removed = durable.log.truncate(flushed());
  durable.unflushed = 0;
  durable.times.resize(static_cast<std::size_t>(durable.log.last().value));
  for (const Entry& entry : removed.entries) discard(ctx, entry);
  ctx.mark(Forgot{removed.entries.size()});
}

void PrimaryReplica::ship(Ctx& ctx, NodeId to, Index previous) const {
  ctx.send(to, Ship{durable.epoch, previous, writes_after(previous)}, kLogLane);
}

// As a replica.

void PrimaryReplica::on_message(Ctx& ctx, NodeId from, const Ship& ship) {
  if (from != durable.follows || !is_connected()) return;
  replica()->heard = ctx.now();
  // The connection keeps the order, so only a replayed message can leave a gap or repeat a write.
  if (ship.previous > durable.log.last() || (is_streaming() && ship.previous != durable.log.last())) return;
  if (!is_streaming() && !join(ctx, *replica(), ship)) return;
  for (const Written& write : ship.writes) append(write);
  durable.epoch = ship.epoch;
  apply(ctx);
  if (ctx.records_causes() && ctx.config().apply_delay == Duration{0})
    for (std::uint64_t i =
             std::max<std::uint64_t>(ship.previous.value, durable.log.committed().value + applying_.size());
         i < durable.log.last().value; ++i)
      ctx.wait(kApplier, job_of_write(i));
  report(ctx);
}

void PrimaryReplica::on_message(Ctx& ctx, NodeId from, const Expired& expired) {
  if (from != durable.follows || !is_connected()) return;
  stays_out_ = true;
  ctx.mark(LeftBehind{expired.missing, from});
  ctx.close(from, kLogLane);
}

void PrimaryReplica::report(Ctx& ctx) const {
  if (is_streaming())
    ctx.send(durable.follows, Received{durable.log.last(), durable.log.committed()}, kLogLane);
}

bool PrimaryReplica::join(Ctx& ctx, Replica& own, const Ship& ship) {
  if (const std::uint64_t extra = durable.log.last().value - ship.previous.value; extra != 0) {
    // Within an epoch a primary never has less than its replicas, unless its disk is gone.
    const bool is_emptied = ship.epoch == durable.epoch && ctx.config().engine != Engine::redis;
    if (is_emptied || !ctx.config().rewinds || (!durable.may_rewind && !durable.is_blank)) {
      stays_out_ = true;
      ctx.mark(StayedOut{extra, durable.follows}, {say(is_emptied ? kPrimaryLostThem : kKeepsThem), {}});
      ctx.close(durable.follows, kLogLane);
      return false;
    }
    rewind(ctx, ship);
  }
  own.link = Replica::Link::streaming;
  durable.is_blank = false;
  if (own.was_away) ctx.mark(Followed{durable.follows, ship.writes.size()});
  own.was_away = false;
  return true;
}

void PrimaryReplica::rewind(Ctx& ctx, const Ship& ship) {
  const Removed removed = durable.log.truncate(ship.previous);
  for (std::size_t i = 0; i < removed.entries.size(); ++i)
    ctx.release(kApplier, job_of_write(ship.previous.value + i));
  durable.times.resize(static_cast<std::size_t>(ship.previous.value));
  std::vector<OperationId> kept;
  kept.reserve(ship.writes.size());
  for (const Written& write : ship.writes) kept.push_back(write.entry.operation);
  std::sort(kept.begin(), kept.end());
  Rewound rewound{0, durable.follows};
  for (const Entry& entry : removed.entries) {
    // Its client may have sent it to the new primary too.
    if (std::binary_search(kept.begin(), kept.end(), entry.operation)) continue;
    ++rewound.count;
    discard(ctx, entry);
  }
  dropped_ += rewound.count;
  if (rewound.count == 0) return;
  ctx.mark(rewound);
  last_drop_ = {.after = removed.after.value, .count = rewound.count, .at = ctx.now()};
}

/// Two writes to one key are applied one after the other. Source: mysql/mysql-server, rpl_trx_tracking.cc,
/// Writeset_trx_dependency_tracker.
bool PrimaryReplica::may_apply_next(Ctx& ctx) const {
  const ReplicatedLog& log = durable.log;
  const Index next{log.committed().value + applying_.size() + 1};
  if (next > log.last() || applying_.size() >= ctx.config().apply_workers) return false;
  for (Index i{log.committed().value + 1}; i < next; ++i.value)
    if (log.at(i).key == log.at(next).key) return false;
  return true;
}

void PrimaryReplica::apply(Ctx& ctx) {
  const Config& config = ctx.config();
  while (may_apply_next(ctx)) {
    const std::uint64_t before = durable.log.committed().value + applying_.size();
    const WallTime made = durable.times[static_cast<std::size_t>(before)];
    // Whoever is to lead does not dawdle.
    const Duration delay =
        state() == admin::State::promoting ? Duration{0} : made + config.apply_delay - ctx.wall();
    const Duration takes = ctx.work(draw(config.apply_time, ctx.random().unit()));
    if (applying_.empty() && delay <= Duration{0} && takes == Duration{0}) {
      apply_one(ctx);
      continue;
    }
    // A worker that sleeps through `apply-delay` is not busy.
    const auto scope =
        config.apply_delay == Duration{0} ? ctx.take(kApplier, job_of_write(before)) : causes::Scope(nullptr);
    if (config.apply_delay == Duration{0}) ctx.put_aside(job_of_write(before));
    delay_applying(ctx);
    const LocalTime done = ctx.now() + std::max(delay, Duration{0}) + takes;
    // A worker that is done early waits. Source: MySQL, replica_preserve_commit_order.
    applying_.push_back(applying_.empty() ? done : std::max(done, applying_.back()));
    if (applying_.size() == 1) ctx.arm(Timer::apply, done - ctx.now());
  }
  std::erase_if(reading_, [&](const Reading& reading) {
    if (reading.index > durable.log.committed()) return false;
    const auto scope = ctx.take(kOwnWrite, reading.get.operation.value);
    answer(ctx, reading.client, reading.get);
    return true;
  });
  if (state() == admin::State::promoting && durable.log.committed() == durable.log.last()) lead(ctx);
}

/// A pause delays the workers' writes. A worker that sleeps through `apply-delay` wakes on time.
void PrimaryReplica::delay_applying(const Ctx& ctx) {
  const Duration paused = ctx.now() - ctx.running_time();
  const Duration delay = paused - std::exchange(paused_before_, paused);
  if (delay == Duration{0} || ctx.config().apply_delay > Duration{0}) return;
  for (LocalTime& done : applying_) done += delay;
}

void PrimaryReplica::end_apply(Ctx& ctx) {
  delay_applying(ctx);
  if (applying_.front() > ctx.now()) return ctx.arm(Timer::apply, applying_.front() - ctx.now());
  do {
    applying_.pop_front();
    // The write that the worker was at may have been dropped meanwhile.
    if (durable.log.committed() < durable.log.last()) apply_one(ctx);
  } while (!applying_.empty() && applying_.front() <= ctx.now());
  if (!applying_.empty()) ctx.arm(Timer::apply, applying_.front() - ctx.now());
  apply(ctx);
  report(ctx);
}

void PrimaryReplica::apply_one(Ctx& ctx) {
  ReplicatedLog& log = durable.log;
  const Duration lag = ctx.wall() - durable.times[static_cast<std::size_t>(log.committed().value)];
  const auto scope = ctx.resume(job_of_write(log.committed().value));
  ctx.release(kApplier, job_of_write(log.committed().value));
  log.commit({log.committed().value + 1});
  if (ctx.records_causes())
    ctx.copied(kValue, {log.at(log.committed()).key}, log.at(log.committed()).operation.value);
  ctx.measure(0, std::max(lag, Duration{0}));
}

}  // namespace netsplit::primary_replica
