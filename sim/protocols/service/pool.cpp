// A service's pools of database connections. Source: HikariCP 2.7.9, HikariPool.java. A pool opens all of its
// connections in the background, one at a time. Requests wait for a connection, and never open one.

#include <algorithm>
#include <utility>

#include "sim/protocols/service/service.hpp"
#include "sim/protocols/services/numbered_lane.hpp"

namespace netsplit::microservice {
namespace {

/// ALIVE_BYPASS_WINDOW_MS and validationTimeout.
constexpr Duration kTrustedIdle = std::chrono::milliseconds{500},
                   kValidationTimeout = std::chrono::seconds{5};
/// The waits between failed attempts grow by half, within these bounds.
constexpr Duration kFirstRefill = std::chrono::milliseconds{250}, kLongestRefill = std::chrono::seconds{10};
/// connectTimeout of PostgreSQL's JDBC driver.
constexpr Duration kLoginTimeout = std::chrono::seconds{10};

bool accepts_logins(const Context<Service>& ctx, NodeId database) {
  const Peers all = ctx.peers<sql::Logins>();
  return std::binary_search(all.begin(), all.end(), database);
}

}  // namespace

void Service::fill_pools(Ctx& ctx) {
  const Config& config = ctx.config();
  for (const NodeId database : set_union(config.database, config.replicas)) fill(ctx, database);
  if (config.database.empty() && accepts_logins(ctx, ctx.self())) fill(ctx, ctx.self());
}

void Service::fill(Ctx& ctx, NodeId database) {
  Pool& pool = pools_[database];
  while (!pool.is_filling && pool.size < ctx.config().pool) {
    // The numbers differ in each life, as the ports of real connections do.
    const auto number = static_cast<std::uint32_t>(++next_);
    const bool logs_in = ctx.config().transport == serving::Carrier::tcp && accepts_logins(ctx, database);
    const Lane lane = logs_in && database != ctx.self() ? numbered_lane(sql::kLanePrefix, number) : Lane{};
    connections_[number] = {database, lane};
    ++pool.size;
    pool.is_filling = logs_in;
    if (!lane.none()) ctx.open<sql::Port>(database, lane, kLinuxTcp);
    if (logs_in) log_in(ctx, number, kLoginTimeout);
    else make_free(ctx, number);
  }
  serve_waiting(ctx, pool);
}

void Service::log_in(Ctx& ctx, std::uint32_t number, Duration timeout) {
  PooledConnection& connection = connections_.at(number);
  connection.since = ctx.now();
  ctx.send(connection.database, sql::Login{{ctx.uid(), 0, number}}, connection.lane);
  if (!connection.lane.none()) ctx.arm(Timer::login, timeout, About{number});
}

void Service::on_message(Ctx& ctx, NodeId from, const sql::LoginResult& result) {
  using State = PooledConnection::State;
  const auto found = connections_.find(result.connection);
  if (found == connections_.end() || found->second.database != from) return;
  const State state = found->second.state;
  if (state != State::opening && state != State::testing) return;
  if (result.status == sql::Status::ok) {
    ctx.disarm(Timer::login, About{result.connection});
    Pool& pool = pools_.at(from);
    if (state == State::testing) --pool.testing;
    else pool.is_filling = false;
    if (state == State::opening) pool.back_off = Duration{0};
    make_free(ctx, result.connection);
    fill(ctx, from);
  } else {
    discard(ctx, result.connection, result.status);
  }
  drive(ctx);
}

void Service::discard(Ctx& ctx, std::uint32_t number, sql::Status error) {
  const PooledConnection connection = connections_.extract(number).mapped();
  Pool& pool = pools_.at(connection.database);
  --pool.size;
  ctx.disarm(Timer::login, About{number});
  switch (connection.state) {
    case PooledConnection::State::opening:
      if (pool.back_off == Duration{0}) {
        if (error == sql::Status::timeout || error == sql::Status::connection_lost)
          ctx.missing(connection.database, connection.since);
        ctx.mark(CannotConnect{connection.database, error});
      }
      ctx.wrote(kPool, {.peer = connection.database});
      pool.back_off = std::clamp(pool.back_off * 3 / 2, kFirstRefill, kLongestRefill);
      ctx.arm(Timer::refill, pool.back_off, connection.database);
      break;
    case PooledConnection::State::free: std::erase(pool.free, number); break;
    case PooledConnection::State::testing: --pool.testing; break;
    case PooledConnection::State::used:
      --pool.used;
      ctx.release(kConnection, connection.user);
      break;
  }
  if (!connection.lane.none()) ctx.close(connection.database, connection.lane);
  fill(ctx, connection.database);
}

void Service::borrow(Ctx& ctx, JobId id, Job& job) {
  const Config& config = ctx.config();
  NodeId database =
      config.database.empty() ? ctx.self() : config.database[job.request.key % config.database.size()];
  const auto* read = std::get_if<Read>(&job.plan->steps[job.step].does);
  if (read != nullptr && read->from_replica && !config.replicas.empty())
    database = config.replicas[replica_turn_++ % config.replicas.size()];

  Pool& pool = pools_[database];
  const bool is_exhausted = pool.used >= config.pool;
  const resilience::Lately::Turn turn = pool_waits_.add(is_exhausted);
  if (turn == resilience::Lately::Turn::begins) ctx.mark(PoolExhausted{database, config.pool});
  if (turn == resilience::Lately::Turn::ends) ctx.mark(PoolFree{});
  job.waits_since = ctx.now();
  if (!is_exhausted && !pool.free.empty() && !needs_test(ctx, pool.free.back())) {
    ctx.take(kConnection, id, {.peer = database}).keep();
    return lend(ctx, pool, id);
  }
  if (pool.back_off > Duration{0}) ctx.read(kPool, {.peer = database});
  ctx.wait(kConnection, id, {.peer = database});
  job.awaited_pool = database;
  job.stopwatch.wait_for(Phase::connection, database);
  pool.waiting.push_back(id);
  if (config.pool_timeout > Duration{0}) ctx.arm(Timer::pool, config.pool_timeout, About{id});
  if (pool.size == 0 && !pool.is_filling) ctx.arm(Timer::refill, Duration{0}, database);
  serve_waiting(ctx, pool);
}

bool Service::needs_test(const Ctx& ctx, std::uint32_t number) const {
  const PooledConnection& connection = connections_.at(number);
  return !connection.lane.none() && ctx.now() - connection.since > kTrustedIdle;
}

void Service::serve_waiting(Ctx& ctx, Pool& pool) {
  while (!pool.waiting.empty() && !pool.free.empty() && pool.used < ctx.config().pool) {
    const std::uint32_t number = pool.free.back();
    if (needs_test(ctx, number)) {
      if (pool.testing >= pool.waiting.size()) return;
      pool.free.pop_back();
      ++pool.testing;
      connections_.at(number).state = PooledConnection::State::testing;
      log_in(ctx, number, kValidationTimeout);
      continue;
    }
    const JobId id = pool.waiting.front();
    pool.waiting.pop_front();
    ctx.disarm(Timer::pool, About{id});
    const auto scope = ctx.take(kConnection, id, {.peer = jobs_.at(id).awaited_pool});
    ctx.put_aside(id);
    lend(ctx, pool, id);
    ready_.push_back(id);
  }
}

void Service::lend(Ctx& ctx, Pool& pool, JobId id) {
  const std::uint32_t number = pool.free.back();
  pool.free.pop_back();
  ++pool.used;
  PooledConnection& connection = connections_.at(number);
  connection.state = PooledConnection::State::used;
  connection.user = id;
  Job& job = jobs_.at(id);
  job.awaited_pool = kNobody;
  job.link = Link{connection.database, {ctx.uid(), ++next_, number}};
  ctx.measure(kPoolWait, ctx.now() - job.waits_since);
}

void Service::make_free(Ctx& ctx, std::uint32_t number) {
  PooledConnection& connection = connections_.at(number);
  connection = {connection.database, connection.lane, PooledConnection::State::free, 0, ctx.now()};
  pools_.at(connection.database).free.push_back(number);
}

void Service::give_back(Ctx& ctx, Job& job) {
  const std::optional<Link> link = std::exchange(job.link, std::nullopt);
  if (!link || !connections_.contains(link->session.connection)) return;
  Pool& pool = pools_.at(link->database);
  --pool.used;
  ctx.release(kConnection, connections_.at(link->session.connection).user);
  make_free(ctx, link->session.connection);
  serve_waiting(ctx, pool);
}

}  // namespace netsplit::microservice
