#include "sim/protocols/database/database.hpp"

#include <algorithm>

#include "sim/base/law.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/services/numbered_lane.hpp"

namespace netsplit::sql {

static_assert(Protocol<Database>);

namespace {

/// Positions in Database::measures and Database::totals.
constexpr std::size_t kStatementTime = 0, kLockWait = 1;
constexpr std::size_t kLostUpdates = 0, kDeadlocks = 1, kSerializationFailures = 2;

template <class Ctx>
void refuse_query(Ctx& ctx, NodeId client, const Query& query, Status status, Lane lane = {}) {
  ctx.send(client, Result{query.session.transaction, query.session.connection, query.position, status}, lane);
}

std::size_t lock_of(const Row& row) {
  return row.key == Locks::kWholeTable ? Database::kTableLock : Database::kRowLock;
}

About keepalive_subject(NodeId client, std::uint32_t connection) {
  return About{std::uint64_t{client.value} << 32 | connection};
}

}  // namespace

std::vector<Mismatch> Database::mismatches(const Config&, const Surroundings& around) {
  constexpr Text kUnreplicated{
      "primary-replica does not copy its rows, so the replicas never get a write",
      "primary-replica no copia sus filas, así que las réplicas nunca reciben una escritura"};
  constexpr Text kAddRows{"put replicated-rows between primary-replica and database",
                          "ponga replicated-rows entre primary-replica y database"};
  const Deployment& deployment = *around.deployment;
  if (!deployment.runs(around.first, "primary-replica") || deployment.runs(around.first, "replicated-rows"))
    return {};
  return {{say(kUnreplicated), say(kAddRows)}};
}

void Database::on_start(Ctx& ctx) {
  tables_ = ctx.config().tables;
  transactions_ = Transactions(tables_, durable.rows);
  on_configured(ctx);
  ctx.arm_every(Timer::load, LoadMeter::kPeriod);
  if (durable.logged == 0) return;
  is_recovering_ = true;
  ctx.mark(Recovering{durable.logged});
  ctx.wrote(kRecovery);
  ctx.arm(Timer::recovery, ctx.config().replay * static_cast<std::int64_t>(durable.logged));
}

void Database::on_configured(Ctx& ctx) {
  max_connections_ = ctx.config().max_connections;
  ctx.arm_every(Timer::checkpoint, ctx.config().checkpoint_interval);
}

Database::Connection* Database::connect(Ctx& ctx, NodeId client, const Session& session) {
  Client& known = clients_[client];
  if (std::exchange(known.life, session.life) != session.life) {
    for (auto& [number, connection] : known.connections)
      if (connection.lane.none()) abandon(ctx, connection);
    connections_ -= static_cast<std::uint32_t>(
        std::erase_if(known.connections, [](const auto& entry) { return entry.second.lane.none(); }));
  }
  if (const auto found = known.connections.find(session.connection); found != known.connections.end())
    return &found->second;
  if (connections_ >= max_connections_) {
    ctx.decide(kConnections, {.key = max_connections_});
    if (!std::exchange(is_full_, true)) ctx.mark(ConnectionsFull{max_connections_});
    return nullptr;
  }
  is_full_ = false;
  ++connections_;
  return &known.connections[session.connection];
}

void Database::abandon(Ctx& ctx, Connection& connection) {
  const auto open = open_.find(std::exchange(connection.transaction, 0));
  if (open == open_.end() || open->second.phase == Open::Phase::committing) return;
  transactions_.rollback(open->first);
  forget(ctx, open->first);
}

void Database::on_message(Ctx& ctx, NodeId client, const Login& login) {
  const std::uint32_t number = login.session.connection;
  const Lane lane = client == ctx.self() ? Lane{} : numbered_lane(kLanePrefix, number);
  // The message may have waited for the processor while its connection ended.
  if (!lane.none() && !ctx.connection(client, lane).is_open()) return;
  if (is_recovering_) ctx.decide(kRecovery);
  if (is_recovering_) return ctx.send(client, LoginResult{number, Status::recovering}, lane);
  Connection* const connection = connect(ctx, client, login.session);
  ctx.send(client, LoginResult{number, connection == nullptr ? Status::too_many_connections : Status::ok},
           lane);
  if (connection == nullptr) {
    ++refused_;
  } else {
    connection->heard = ctx.now();
    if (std::exchange(connection->lane, lane) != lane)
      ctx.arm(Timer::keepalive, ctx.config().tcp_keepalives_idle, keepalive_subject(client, number));
  }
  wake(ctx);
}

void Database::on_ended(Ctx& ctx, NodeId client, Lane lane, ConnectionEnd) {
  const auto number = lane_number(kLanePrefix, lane);
  if (!number) return;
  const auto ended = clients_[client].connections.extract(*number);
  if (!ended) return;
  --connections_;
  ctx.disarm(Timer::keepalive, keepalive_subject(client, *number));
  abandon(ctx, ended.mapped());
  wake(ctx);
}

void Database::probe_idle_connection(Ctx& ctx, About subject) {
  const NodeId client{static_cast<std::uint32_t>(subject.value >> 32)};
  Connection& connection = clients_.at(client).connections.at(static_cast<std::uint32_t>(subject.value));
  const Duration idle = ctx.config().tcp_keepalives_idle;
  if (ctx.now() - connection.heard >= idle) {
    ctx.send(client, Keepalive{}, connection.lane);
    connection.heard = ctx.now();
  }
  ctx.arm(Timer::keepalive, connection.heard + idle - ctx.now(), subject);
}

void Database::on_message(Ctx& ctx, NodeId client, const Query& query) {
  if (query.has_logged_in && !clients_[client].connections.contains(query.session.connection)) return;
  if (is_recovering_) ctx.decide(kRecovery);
  if (is_recovering_) return refuse_query(ctx, client, query, Status::recovering);
  Connection* const connection = connect(ctx, client, query.session);
  if (connection == nullptr) {
    ++refused_;
    refuse_query(ctx, client, query, Status::too_many_connections);
    return wake(ctx);
  }
  if (query.session.transaction > connection->number) {
    abandon(ctx, *connection);
    *connection = {.number = query.session.transaction, .lane = connection->lane};
    const bool has_versions = std::holds_alternative<WithVersions>(ctx.config().concurrency);
    if (query.position == 0)
      connection->transaction =
          transactions_.begin({has_versions ? Concurrency::versions : Concurrency::locks,
                               ctx.config().isolation, query.autocommit});
    if (query.position == 0) open_[connection->transaction].client = client;
  }
  wake(ctx);
  const bool is_duplicate =
      query.session.transaction < connection->number || query.position < connection->next_position;
  if (is_duplicate) return;
  connection->heard = ctx.now();
  connection->next_position = query.position + 1;
  const auto found = open_.find(connection->transaction);
  if (found == open_.end())
    return refuse_query(ctx, client, query, Status::connection_lost, connection->lane);
  if (query.position > 0 && found->second.phase != Open::Phase::idle) return;

  found->second = {.client = client,
                   .query = query,
                   .arrived = ctx.now(),
                   .arrived_in = ctx.cause(),
                   .lane = connection->lane};
  ctx.disarm(Timer::idle, About{found->first});
  const bool is_commit = query.statement.verb == Verb::commit;
  const Duration work = is_commit ? Duration{0} : ctx.work(draw(ctx.config().query, ctx.random().unit()));
  const Duration done = processor_.add(ctx.running_time(), work);
  const auto scope = ctx.book(kProcessor, {done, work});
  ctx.arm(Timer::query, done, About{found->first});
}

void Database::on_message(Ctx& ctx, NodeId client, const Rollback& rollback) {
  const auto known = clients_.find(client);
  if (known == clients_.end() || known->second.life != rollback.session.life) return;
  const auto found = known->second.connections.find(rollback.session.connection);
  if (found == known->second.connections.end() || found->second.number > rollback.session.transaction) return;
  abandon(ctx, found->second);
  // A statement that the rollback has overtaken must not begin the transaction.
  found->second.number = rollback.session.transaction;
  wake(ctx);
}

void Database::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::query: execute(ctx, subject.value); break;
    case Timer::deadlock: end_deadlocks(ctx, subject.value); break;
    case Timer::lock_timeout: abort(ctx, subject.value, Status::lock_timeout); break;
    case Timer::idle:
      transactions_.rollback(subject.value);
      forget(ctx, subject.value);
      break;
    case Timer::flush: end_flush(ctx); break;
    case Timer::checkpoint: durable.logged = is_recovering_ ? durable.logged : 0; break;
    case Timer::recovery:
      is_recovering_ = false;
      durable.logged = 0;
      ctx.mark(Recovered{});
      break;
    case Timer::keepalive: probe_idle_connection(ctx, subject); break;
    case Timer::load: load_.sample(processor_, ctx.running_time()); break;
  }
  wake(ctx);
}

void Database::execute(Ctx& ctx, TransactionId id) {
  Open& open = open_.at(id);
  Statement statement = open.query.statement;
  if (const auto replication = ctx.use<RowReplication>(); replication && replication->is_replica()) {
    if (statement.verb != Verb::read || !open.query.autocommit) return abort(ctx, id, Status::read_only);
    return ctx.request(FetchRow{id, statement.row});
  }
  if (statement.verb == Verb::commit) {
    open.executed = {};
    return commit(ctx, id);
  }
  if (!passes_fence(ctx, open)) return abort(ctx, id, Status::fenced);
  // A write of the lease's last holder may be on its way to the disk: the new holder must wait for it.
  if (open.query.fence != 0 && statement.verb == Verb::read) statement.verb = Verb::read_for_update;
  const auto executed = transactions_.execute(id, statement);
  note_locks(ctx, id);
  if (!executed) return block(ctx, id);
  if (executed->status == Status::no_row) ctx.decide(kRows, {statement.row.key, statement.row.table});
  if (executed->status == Status::conflict) return abort(ctx, id, Status::conflict);
  open.executed = *executed;
  if (open.query.autocommit) return commit(ctx, id);
  open.phase = Open::Phase::idle;
  if (ctx.config().idle_timeout > Duration{0}) ctx.arm(Timer::idle, ctx.config().idle_timeout, About{id});
  answer(ctx, open, *executed);
}

void Database::note_locks(Ctx& ctx, TransactionId id) const {
  if (!ctx.records_causes()) return;
  for (const Row& row : transactions_.locks().held_by(id))
    ctx.take(lock_of(row), id, {row.key, row.table}).keep();
}

bool Database::passes_fence(Ctx& ctx, const Open& open) {
  const std::uint32_t fence = open.query.fence;
  if (fence == 0) return true;
  std::uint32_t& highest = durable.fences[open.query.statement.row.table];
  highest = std::max(highest, fence);
  if (fence < highest) ctx.mark(Fenced{open.client, fence, highest});
  return fence == highest;
}

void Database::block(Ctx& ctx, TransactionId id) {
  Open& open = open_.at(id);
  open.phase = Open::Phase::blocked;
  open.blocked_since = ctx.now();
  if (ctx.records_causes()) {
    const Row& row = transactions_.locks().awaited_by(id);
    ctx.wait(lock_of(row), id, {row.key, row.table});
    ctx.put_aside(id);
  }
  const auto& concurrency = ctx.config().concurrency;
  const Duration limit = std::visit([](const auto& with) { return with.lock_timeout; }, concurrency);
  if (limit > Duration{0}) ctx.arm(Timer::lock_timeout, limit, About{id});
  if (const auto* versions = std::get_if<WithVersions>(&concurrency))
    ctx.arm(Timer::deadlock, versions->deadlock_timeout, About{id});
  else end_deadlocks(ctx, id);
}

void Database::end_deadlocks(Ctx& ctx, TransactionId id) {
  while (const auto victim = transactions_.deadlock_victim(id)) {
    const auto scope = ctx.resume(*victim);
    ctx.decide(kDeadlock);
    ctx.add(kDeadlocks, 1);
    ctx.mark(Deadlock{open_.at(*victim).client});
    abort(ctx, *victim, Status::deadlock);
  }
}

void Database::wake(Ctx& ctx) {
  for (auto granted = transactions_.take_granted(); !granted.empty(); granted = transactions_.take_granted())
    for (const TransactionId id : granted) {
      ctx.disarm(Timer::deadlock, About{id});
      ctx.disarm(Timer::lock_timeout, About{id});
      Open& open = open_.at(id);
      const auto scope = ctx.resume(id);
      note_locks(ctx, id);
      ctx.measure(kLockWait, ctx.now() - open.blocked_since);
      open.phase = Open::Phase::computing;
      execute(ctx, id);
    }
}

void Database::commit(Ctx& ctx, TransactionId id) {
  if (!transactions_.prepare(id)) return abort(ctx, id, Status::conflict);
  open_.at(id).phase = Open::Phase::committing;
  if (transactions_.writes(id).empty()) return confirm(ctx, id);
  log_.push_back(id);
  ctx.wait(kDisk, id);
  start_flush(ctx);
}

void Database::start_flush(Ctx& ctx) {
  if (flushing_ != 0 || log_.empty()) return;
  flushing_ = ctx.config().group_commit ? log_.size() : 1;
  for (std::size_t i = 0; ctx.records_causes() && i < flushing_; ++i) {
    const auto scope = ctx.take(kDisk, log_[i]);
    ctx.put_aside(log_[i]);
  }
  ctx.arm(Timer::flush, draw(ctx.config().flush, ctx.random().unit()));
}

void Database::end_flush(Ctx& ctx) {
  for (; flushing_ > 0; --flushing_) {
    const TransactionId id = log_.front();
    log_.pop_front();
    const auto scope = ctx.resume(id);
    ctx.release(kDisk, id);
    Writes writes = transactions_.writes(id);
    for (const auto& [row, cell] : writes) durable.rows[row] = cell;
    ++durable.logged;
    if (ctx.use<RowReplication>()) ctx.request(ShipRows{id, std::move(writes)});
    else confirm(ctx, id);
  }
  start_flush(ctx);
}

void Database::on_indication(Ctx& ctx, const RowsShipped& shipped) {
  confirm(ctx, shipped.transaction);
  wake(ctx);
}

void Database::on_indication(Ctx& ctx, const RowFetched& fetched) {
  const auto open = open_.find(fetched.transaction);
  if (open == open_.end()) return;
  if (!fetched.is_allowed) return abort(ctx, open->first, Status::read_only);
  const auto cell = fetched.cell ? fetched.cell : transactions_.latest(open->second.query.statement.row);
  open->second.executed = {cell ? Status::ok : Status::no_row, cell.value_or(Cell{})};
  commit(ctx, open->first);
}

void Database::confirm(Ctx& ctx, TransactionId id) {
  const Open& open = open_.at(id);
  for (const Transactions::Overwrite& overwrite : transactions_.commit(id)) {
    lost_ += static_cast<std::uint64_t>(overwrite.count);
    ctx.add(kLostUpdates, overwrite.count);
    ctx.mark(LostUpdate{open.client, overwrite.row.table, overwrite.row.key},
             {.says = {}, .causes = {open.arrived_in}});
  }
  ++commits_;
  answer(ctx, open, open.executed);
  forget(ctx, id);
}

void Database::abort(Ctx& ctx, TransactionId id, Status status) {
  if (status == Status::read_only) ctx.decide(kReadOnly);
  if (status == Status::fenced) ctx.decide(kFence);
  if (status == Status::conflict) {
    ctx.decide(kConflict);
    ctx.add(kSerializationFailures, 1);
  }
  transactions_.rollback(id);
  answer(ctx, open_.at(id), {status});
  forget(ctx, id);
}

void Database::forget(Ctx& ctx, TransactionId id) {
  ctx.release(kRowLock, id);
  ctx.release(kTableLock, id);
  const Open::Phase phase = open_.extract(id).mapped().phase;
  if (phase == Open::Phase::committing) return;
  for (const Timer timer : {Timer::query, Timer::deadlock, Timer::lock_timeout, Timer::idle})
    ctx.disarm(timer, About{id});
}

void Database::answer(Ctx& ctx, const Open& open, const Transactions::Executed& executed) {
  const Query& query = open.query;
  ctx.measure(kStatementTime, ctx.now() - open.arrived);
  ctx.send(open.client,
           Result{query.session.transaction, query.session.connection, query.position, executed.status,
                  executed.cell},
           open.lane);
}

}  // namespace netsplit::sql

namespace netsplit::protocols {
ProtocolInfo database() { return describe<sql::Database>(); }
}  // namespace netsplit::protocols
