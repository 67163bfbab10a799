// A service's use of its database and of the lease: statements and fencing numbers.

#include <algorithm>
#include <utility>

#include "sim/protocols/service/service.hpp"

namespace netsplit::microservice {
namespace {

/// The wait before asking for the lease again: after a refusal, and without an answer.
constexpr Duration kAfterLeaseRefusal = std::chrono::milliseconds{100};
constexpr Duration kAfterLeaseSilence = std::chrono::seconds{1};

/// The condition of a step that reads. 0: none.
std::int64_t least_value_of(const Step& step) {
  if (const auto* read = std::get_if<Read>(&step.does)) return read->at_least;
  const auto* sum = std::get_if<Sum>(&step.does);
  return sum == nullptr ? 0 : sum->at_least;
}

}  // namespace

sql::Statement Service::statement_of(const Job& job) {
  const auto& step = job.plan->steps[job.step].does;
  const auto row_of = [&](const auto& on) {
    return sql::Row{on.table, on.row == kKeyOfRequest ? job.request.key : on.row};
  };
  if (const auto* read = std::get_if<Read>(&step))
    return {read->for_update ? sql::Verb::read_for_update : sql::Verb::read, row_of(*read)};
  if (const auto* sum = std::get_if<Sum>(&step)) return {sql::Verb::sum, {sum->table}};
  if (const auto* update = std::get_if<Update>(&step))
    return {sql::Verb::update, row_of(*update), update->add, update->at_least};
  const auto* write = std::get_if<Write>(&step);
  if (write == nullptr) return {sql::Verb::commit};
  const auto known = job.read.find(row_of(*write));
  if (known == job.read.end()) return {sql::Verb::write, row_of(*write), write->add};
  return {sql::Verb::write, known->first, known->second.value + write->add, 0, known->second.version};
}

void Service::query(Ctx& ctx, JobId id, Job& job) {
  const sql::Statement statement = statement_of(job);
  if (statement.verb == sql::Verb::commit && !job.link) {
    job.begun_at.reset();
    return next_step(id, job);
  }
  if (!job.link) borrow(ctx, id, job);
  if (!job.link) return;
  Link& link = *job.link;
  const auto connection = connections_.find(link.session.connection);
  if (connection == connections_.end()) return fail_statement(ctx, id, job, sql::Status::connection_lost);
  const Lane lane = connection->second.lane;
  link.sent = statement;
  job.stopwatch.wait_for(Phase::query, link.database);
  ctx.send(link.database,
           sql::Query{link.session, link.position, statement, !job.begun_at, job.fence, statement.verb,
                      !lane.none()},
           lane);
  if (ctx.config().query_timeout > Duration{0}) ctx.arm(Timer::query, ctx.config().query_timeout, About{id});
}

void Service::roll_back(Ctx& ctx, Job& job) {
  if (!job.link) return;
  if (const auto connection = connections_.find(job.link->session.connection);
      connection != connections_.end())
    ctx.send(job.link->database, sql::Rollback{job.link->session}, connection->second.lane);
  give_back(ctx, job);
}

void Service::on_message(Ctx& ctx, NodeId from, const sql::Result& result) {
  const auto connection = connections_.find(result.connection);
  if (connection == connections_.end() || connection->second.database != from) return;
  const auto job = jobs_.find(connection->second.user);
  if (job == jobs_.end()) return;
  const std::optional<Link>& link = job->second.link;
  if (!link || !link->sent || link->session.transaction != result.transaction ||
      link->position != result.position)
    return;
  ctx.disarm(Timer::query, About{job->first});
  end_statement(ctx, job->first, result.status, result.cell);
  drive(ctx);
}

void Service::end_statement(Ctx& ctx, JobId id, sql::Status status, const sql::Cell& cell) {
  Job& job = jobs_.at(id);
  if (!job.link) return;
  if (status != sql::Status::ok && status != sql::Status::unchanged)
    return fail_statement(ctx, id, job, status);
  queries_fail_.add(false);
  const sql::Statement statement = std::exchange(job.link->sent, std::nullopt).value_or(sql::Statement{});
  ++job.link->position;
  const bool changes = statement.verb >= sql::Verb::write;
  const bool is_of_one_row = statement.verb != sql::Verb::sum && statement.verb != sql::Verb::commit;
  if (is_of_one_row && status == sql::Status::ok)
    job.read[statement.row] = {cell.value, cell.version + (changes ? 1 : 0)};
  if (statement.verb == sql::Verb::commit) job.begun_at.reset();
  if (!job.begun_at) {
    job.has_acted = job.has_acted || changes;
    give_back(ctx, job);
  }
  const std::int64_t least = least_value_of(job.plan->steps[job.step]);
  job.is_declined = status == sql::Status::unchanged || (least != 0 && cell.value < least);
  if (job.is_declined && declines_.add(true) == resilience::Lately::Turn::begins)
    ctx.mark(Declines{statement.row.table, std::max(least, statement.at_least)});
  next_step(id, job);
}

void Service::fail_statement(Ctx& ctx, JobId id, Job& job, sql::Status status) {
  const Link link = job.link.value_or(Link{});
  // The driver closes a socket that has timed out, and the database then rolls back.
  const bool is_broken = status == sql::Status::timeout || status == sql::Status::connection_lost;
  const auto connection = connections_.find(link.session.connection);
  const bool is_unanswered = status == sql::Status::timeout || connection == connections_.end();
  if (is_broken && connection != connections_.end() && !connection->second.lane.none())
    discard(ctx, link.session.connection, status);
  if (status == sql::Status::timeout || (status == sql::Status::no_row && job.begun_at)) roll_back(ctx, job);
  else give_back(ctx, job);

  const bool may_repeat = status == sql::Status::conflict || status == sql::Status::deadlock;
  if (may_repeat && job.transaction_retries < ctx.config().transaction_retries) {
    ++job.transaction_retries;
    ++retried_;
    if (job.begun_at) job.read = job.read_before;
    job.step = job.begun_at.value_or(job.step);
    return ready_.push_back(id);
  }
  if (queries_fail_.add(true) == resilience::Lately::Turn::begins) {
    if (status == sql::Status::timeout && link.database != ctx.self())
      ctx.missing(link.database, ctx.now() - ctx.config().query_timeout);
    ctx.mark(QueryFails{link.database, status});
  }
  const sql::Verb verb = link.sent.value_or(sql::Statement{}).verb;
  const bool may_commit = verb == sql::Verb::commit || (!job.begun_at && verb >= sql::Verb::write);
  fail(id, job, is_unanswered && may_commit ? serving::Result::unanswered : serving::Result::failed);
}

void Service::want_lease(Ctx& ctx, JobId id, Job& job) {
  // A repeated transaction has the lease already.
  if (std::exchange(job.wants_lease, true)) return next_step(id, job);
  if (ctx.config().lease_timeout > Duration{0})
    ctx.arm(Timer::lease_timeout, ctx.config().lease_timeout, About{id});
  if (was_refused_) ctx.read(kGrant);
  ctx.wait(kLease, id);
  lease_queue_.push_back(id);
  if (lease_queue_.size() > 1) return;
  first_question_ = next_ + 1;
  ask_for_lease(ctx);
}

void Service::ask_for_lease(Ctx& ctx) {
  const Peers services = ctx.peers<leasing::Port>();
  if (!services.empty()) ctx.send(services.front(), leasing::Acquire{++next_, was_refused_});
  ctx.arm(Timer::lease, kAfterLeaseSilence);
}

void Service::on_message(Ctx& ctx, NodeId from, const leasing::Answer& answer) {
  if (lease_queue_.empty()) {
    if (answer.granted) ctx.send(from, leasing::Release{answer.fence});
    return;
  }
  // A grant without a fencing number is forged.
  if (answer.number < first_question_ || (answer.granted && answer.fence == 0)) return;
  if (granted_ != 0) {
    // A repeated question has renewed the lease. The job keeps its number, as the lease may have lapsed
    // between.
    granted_ = std::max(granted_, answer.fence);
    // After a refusal the lease is lost. The request goes on without knowing it.
    return answer.granted ? renew_later(ctx) : ctx.disarm(Timer::lease);
  }
  was_refused_ = !answer.granted;
  if (was_refused_) ctx.wrote(kGrant);
  if (was_refused_) return ctx.arm(Timer::lease, kAfterLeaseRefusal);
  granted_ = answer.fence;
  const JobId id = lease_queue_.front();
  ctx.disarm(Timer::lease);
  ctx.disarm(Timer::lease_timeout, About{id});
  Job& job = jobs_.at(id);
  const auto& step = std::get<TakeLease>(job.plan->steps[job.step].does);
  if (step.fencing) job.fence = answer.fence;
  renew_every_ = step.renew_every;
  renew_later(ctx);
  ctx.take(kLease, id).keep();
  next_step(id, job);
  drive(ctx);
}

void Service::renew_later(Ctx& ctx) const {
  if (renew_every_ > Duration{0}) ctx.arm(Timer::lease, renew_every_);
}

void Service::leave_lease(Ctx& ctx, JobId id) {
  const bool was_first = lease_queue_.front() == id;
  std::erase(lease_queue_, id);
  ctx.release(kLease, id);
  if (!was_first) return;
  ctx.disarm(Timer::lease);
  was_refused_ = false;
  if (granted_ != 0)
    ctx.send(ctx.peers<leasing::Port>().front(), leasing::Release{std::exchange(granted_, 0)});
  first_question_ = next_ + 1;
  // Waiting as long as refused nodes do gives each of them a chance.
  if (!lease_queue_.empty()) ctx.arm(Timer::lease, kAfterLeaseRefusal);
}

}  // namespace netsplit::microservice
