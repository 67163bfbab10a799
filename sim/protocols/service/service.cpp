#include "sim/protocols/service/service.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/law.hpp"
#include "sim/protocols/services/numbered_lane.hpp"
#include "sim/protocols/services/request_connections.hpp"

namespace netsplit::microservice {

static_assert(Protocol<Service>);

void Service::on_start(Ctx& ctx) {
  // Answers to what was asked before a crash must not meet a number in use.
  next_ = ctx.random().next() >> 1;
  ctx.arm_every(Timer::load, LoadMeter::kPeriod);
  on_configured(ctx);
}

void Service::on_configured(Ctx& ctx) {
  const Config& config = ctx.config();
  places_ = std::uint64_t{config.workers} + config.queue;
  plans_.clear();
  for (const Operation& operation : config.operations) {
    Plan plan;
    const auto* fixed = std::get_if<Constant>(&operation.work);
    if (fixed == nullptr || fixed->value > Duration{0}) plan.steps.push_back({Work{operation.work}});
    plan.steps.append_range(operation.steps);
    for (const Step& step : plan.steps) {
      const auto* call = std::get_if<Call>(&step.does);
      plan.called.push_back(serving::operation_code(
          call == nullptr || call->operation.empty() ? operation.name : call->operation));
      uses_lease_ = uses_lease_ || std::holds_alternative<TakeLease>(step.does);
    }
    const auto shared = std::make_shared<const Plan>(std::move(plan));
    plans_.emplace(0, shared);
    plans_.emplace(serving::operation_code(operation.name), shared);
  }
  fill_pools(ctx);
  drive(ctx);
}

void Service::on_leave(Ctx& ctx) {
  is_closing_ = true;
  ctx.wrote(kClosing);
  if (!jobs_.empty()) ctx.delay_exit();
}

void Service::on_indication(Ctx& ctx, const Probe& probe) {
  const auto plan = plans_.find(probe.operation);
  const bool is_unknown = probe.operation != 0 && plan == plans_.end();
  if (is_unknown) ctx.decide(kOperations);
  if (is_unknown || is_closing_ || jobs_.size() >= places_)
    return ctx.request(ProbeAnswer{probe.number, false});
  jobs_.emplace(++next_, Job{.client = kNobody,
                             .request = {probe.number},
                             .plan = probe.operation == 0 ? std::make_shared<const Plan>() : plan->second,
                             .arrived = ctx.now()});
  admission_.push_back(next_);
  if (jobs_.size() > ctx.config().workers) ctx.wait(kWorker, next_);
  drive(ctx);
}

void Service::on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  if (const auto number = lane_number(sql::kLanePrefix, lane); number && connections_.contains(*number)) {
    const JobId user = connections_.at(*number).user;
    discard(ctx, *number, sql::Status::connection_lost);
    // A job that is between two statements finds the loss at the next one.
    if (user != 0 && jobs_.at(user).link->sent) {
      ctx.disarm(Timer::query, About{user});
      end_statement(ctx, user, sql::Status::connection_lost, {});
    }
  } else if (const auto lost = requests_.ended(ctx, peer, lane, why); lost && calls_.contains(lost->number)) {
    ctx.disarm(Timer::call, About{lost->number});
    calls_.at(lost->number).has_lost_connection = true;
    end_attempt(ctx, lost->number, lost->result);
  }
  drive(ctx);
}

void Service::on_message(Ctx& ctx, NodeId from, const serving::Request& request) {
  const auto plan = plans_.find(request.operation);
  if (plan == plans_.end()) {
    if (!std::exchange(has_marked_unknown_, true)) ctx.mark(UnknownOperation{from});
    ++failed_;
    ctx.decide(kOperations);
    return serving::reply(ctx, from, serving::Reply{request.number, serving::Result::failed});
  }
  retry_load_.note_arrival(request.again);
  if (request.again) last_retry_ = ctx.cause();
  if (is_closing_) ctx.decide(kClosing);
  if (is_closing_ || !has_room(ctx))
    return serving::reply(ctx, from, serving::Reply{request.number, serving::Result::refused});
  jobs_.emplace(++next_, Job{.client = from,
                             .request = request,
                             .plan = plan->second,
                             .arrived = ctx.now(),
                             .stopwatch = Stopwatch(ctx.now())});
  admission_.push_back(next_);
  if (jobs_.size() > ctx.config().workers) ctx.wait(kWorker, next_);
  drive(ctx);
}

bool Service::has_room(Ctx& ctx) {
  const bool is_full = jobs_.size() >= places_;
  const resilience::Lately::Turn turn = refusals_.add(is_full);
  if (turn == resilience::Lately::Turn::begins) {
    refused_before_ = refused_;
    ctx.mark(Overloaded{static_cast<std::uint32_t>(jobs_.size())});
  }
  if (turn == resilience::Lately::Turn::ends) ctx.mark(Relieved{refused_ - refused_before_});
  if (!is_full) return true;
  ++refused_;
  refused_at_ = ctx.now();
  ctx.refuse(kWorker);
  return false;
}

void Service::on_message(Ctx& ctx, NodeId from, const serving::Check& check) const {
  serving::reply(ctx, from,
                 serving::Checked{check.number, !is_closing_ && (!check.deep || jobs_.size() < places_)});
}

void Service::on_message(Ctx& ctx, NodeId from, const serving::AskLoad&) const {
  ctx.send(from, serving::LoadIs{static_cast<std::uint32_t>(jobs_.size())});
}

void Service::on_timer(Ctx& ctx, Timer timer, About subject) {
  const std::uint64_t id = subject.value;
  switch (timer) {
    case Timer::work:
      --computing_;
      next_step(id, jobs_.at(id));
      break;
    case Timer::call:
      end_attempt(ctx, id,
                  calls_.at(id).awaits_reply ? serving::Result::unanswered : serving::Result::failed);
      break;
    case Timer::retry: attempt(ctx, id); break;
    case Timer::breaker: breakers_[subject.node()].attempt_reset(); break;
    case Timer::pool: {
      Job& job = jobs_.at(id);
      std::erase(pools_.at(std::exchange(job.awaited_pool, kNobody)).waiting, id);
      ctx.release(kConnection, id);
      fail(id, job, serving::Result::failed);
      break;
    }
    case Timer::query: end_statement(ctx, id, sql::Status::timeout, {}); break;
    case Timer::lease: ask_for_lease(ctx); break;
    case Timer::lease_timeout: fail(id, jobs_.at(id), serving::Result::failed); break;
    case Timer::login: discard(ctx, static_cast<std::uint32_t>(id), sql::Status::timeout); break;
    case Timer::refill:
      pools_.at(subject.node()).is_filling = false;
      fill(ctx, subject.node());
      break;
    case Timer::load: load_.sample(processor(ctx), ctx.running_time()); break;
  }
  drive(ctx);
}

void Service::drive(Ctx& ctx) {
  for (;;) {
    JobId id = 0;
    if (!ready_.empty()) {
      id = ready_.front();
      ready_.pop_front();
    } else if (!admission_.empty() && jobs_.size() - admission_.size() < ctx.config().workers) {
      id = admission_.front();
      admission_.pop_front();
      const auto admitted = ctx.take(kWorker, id);
      ctx.put_aside(id);
      if (const Job& job = jobs_.at(id); job.client != kNobody) ctx.measure(kWait, ctx.now() - job.arrived);
    } else {
      break;
    }
    const auto scope = ctx.resume(id);
    advance(ctx, id);
    if (!ready_.empty() && ready_.back() == id) ctx.put_aside(id);
  }
  if (const auto pod = ctx.use<Container>())
    pod->work_is(ctx.running_time(), {computing_ > 0 ? 1U : 0U, 1, static_cast<std::uint32_t>(jobs_.size())});
  if (is_closing_ && jobs_.empty()) ctx.allow_exit();
}

void Service::advance(Ctx& ctx, JobId id) {
  Job& job = jobs_.at(id);
  job.stopwatch.lap(ctx.now());
  if (job.result != serving::Result::ok || job.is_declined || job.step == job.plan->steps.size())
    return finish(ctx, id);
  const auto& step = job.plan->steps[job.step].does;
  if (const auto* work = std::get_if<Work>(&step)) {
    ++computing_;
    const Duration usual = draw(work->takes, ctx.random().unit()), takes = ctx.work(usual);
    if (takes > usual) retry_load_.note_slow_work();
    job.stopwatch.work(takes);
    const Duration done = processor(ctx).add(ctx.running_time(), takes);
    const auto scope = ctx.book(kProcessor, {done, takes});
    ctx.arm(Timer::work, done, About{id});
  } else if (std::holds_alternative<Call>(step)) {
    start_calls(ctx, id, job);
  } else if (std::holds_alternative<TakeLease>(step)) {
    job.stopwatch.wait_for(Phase::lease);
    want_lease(ctx, id, job);
  } else if (std::holds_alternative<Begin>(step)) {
    job.begun_at = job.step;
    job.read_before = job.read;
    next_step(id, job);
  } else {
    query(ctx, id, job);
  }
}

void Service::next_step(JobId id, Job& job) {
  ++job.step;
  ready_.push_back(id);
}

void Service::fail(JobId id, Job& job, serving::Result result) {
  job.result = result;
  ready_.push_back(id);
}

void Service::finish(Ctx& ctx, JobId id) {
  Job job = std::move(jobs_.extract(id).mapped());
  ctx.release(kWorker, id);
  if (job.link) roll_back(ctx, job);
  if (job.wants_lease) leave_lease(ctx, id);
  if (job.client == kNobody)
    return ctx.request(ProbeAnswer{job.request.number, job.result == serving::Result::ok});
  if (job.result == serving::Result::refused && job.has_acted) job.result = serving::Result::failed;
  const bool is_ok = job.result == serving::Result::ok;
  if (is_ok) {
    ctx.measure(kResponse, ctx.now() - job.arrived);
    time_spent_.add(job.stopwatch);
  }
  if (is_ok && !job.is_declined) {
    ctx.add(0, 1);
    declines_.add(false);
  }
  ++(!is_ok ? failed_ : job.is_declined ? declined_ : served_);
  serving::reply(ctx, job.client, serving::Reply{job.request.number, job.result});
  if (is_ok) watch_retry_load(ctx, job);
}

void Service::watch_retry_load(Ctx& ctx, const Job& job) {
  const Duration patience = job.request.patience;
  // Without a queue here, the delay comes from a service that this one calls.
  late_answers_.add(patience > Duration{0} && ctx.now() - job.arrived > patience && waiting() > 0);
  if (!late_answers_.holds() && std::exchange(has_retry_overload_, false)) ctx.mark(RetryOverloadEnds{});
  const auto round = retry_load_.note_served(late_answers_.holds());
  if (!round || std::exchange(has_retry_overload_, true)) return;
  const auto percent = static_cast<std::uint32_t>(std::uint64_t{100} * round->retries / round->came);
  ctx.mark(RetryOverload{round->served, round->came, percent}, {.says = {}, .causes = {last_retry_}});
}

WorkQueue& Service::processor(Ctx& ctx) {
  const auto shared = ctx.use<SharedProcessor>();
  return shared ? shared->processor() : own_processor_;
}

std::size_t Service::waiting() const {
  std::size_t count = admission_.size() + (computing_ > 0 ? computing_ - 1 : 0) + lease_queue_.size() -
                      (granted_ != 0 ? 1 : 0);
  for (const auto& [database, pool] : pools_) count += pool.waiting.size();
  return count;
}

void Service::badge(const Service& self, Badge& b) {
  resilience::show_open_breaker(Timer::breaker,
                                std::get_if<resilience::BreakerSettings>(&b.config<Config>().breaker), b);
  if (self.uses_lease_) {
    if (self.granted_ != 0) b.value({"lease no.", "concesión n.º"}, self.granted_);
    else
      b.value({"lease", "concesión"}, self.lease_queue_.empty() ? Text{"no", "no"} : Text{"waits", "espera"});
    b.count({"served", "atendidas"}, self.served_);
  } else {
    b.percent({"load", "carga"}, self.load_.percent());
    // A short queue shows its places. Otherwise the waits for the processor and the pool matter more.
    constexpr std::uint64_t kMostPlaces = 50;
    const std::uint64_t places = b.config<Config>().queue <= kMostPlaces ? b.config<Config>().queue : 0;
    const std::size_t length =
        places > 0 ? self.admission_.size() : std::min(self.jobs_.size(), self.waiting());
    b.queue({.length = length,
             .places = places,
             .in_service = self.jobs_.size() - length,
             .workers = b.config<Config>().workers,
             .served = self.served_,
             .refused = self.refused_,
             .refused_at = self.refused_at_});
  }
}

void Service::views(Views<Service>& v) {
  v.table("time", {"where the time of a successful request goes, since the node's last start",
                   "en qué se va el tiempo de una petición correcta, desde el último arranque del nodo"})
      .column("phase", ValueType::word,
              {"work, or what the request waits for", "el trabajo, o lo que espera la petición"})
      .column("node", ValueType::nodes,
              {"the called node or the database", "el nodo llamado o la base de datos"})
      .column("mean", ValueType::number, {"mean time for each request", "tiempo medio por petición"},
              Unit::duration)
      .column("share", ValueType::number,
              {"share of the time in the service", "parte del tiempo en el servicio"}, Unit::proportion)
      .keys(2)
      .rows([](const Service& s, ViewRows& rows) { s.time_spent_.add_rows(rows); });
}

void Service::observe(Observed<Service>& o) {
  o.number("requests", [](const Service& s) { return s.jobs_.size(); },
           {"requests in progress or in the queue", "peticiones en curso o en la cola"});
  o.number("queue", [](const Service& s) { return s.waiting(); },
           {"requests that wait for a worker, the processor, a connection or the lease",
            "peticiones que esperan un trabajador, el procesador, una conexión o la concesión"});
  o.number(
      "load", [](const Service& s) { return s.load_.share(); },
      {"share of the last second in which the processor worked",
       "parte del último segundo en que trabajó el procesador"},
      Unit::proportion);
  o.number("served", [](const Service& s) { return s.served_; },
           {"requests that ran all of their steps", "peticiones que completaron todos sus pasos"});
  o.number("declined", [](const Service& s) { return s.declined_; },
           {"requests that ended at an `at-least` condition",
            "peticiones que terminaron en una condición `at-least`"});
  o.number(
      "refused", [](const Service& s) { return s.refused_; },
      {"requests refused because the queue was full", "peticiones rechazadas porque la cola estaba llena"});
  o.number("failed", [](const Service& s) { return s.failed_; },
           {"requests that failed in a step", "peticiones que fallaron en un paso"});
  o.number("retried", [](const Service& s) { return s.retried_; },
           {"retries of calls and transactions", "reintentos de llamadas y transacciones"});
}

}  // namespace netsplit::microservice

namespace netsplit::protocols {
ProtocolInfo service() { return describe<microservice::Service>(); }
}  // namespace netsplit::protocols
