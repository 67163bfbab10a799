#include "sim/protocols/server/server.hpp"

#include <algorithm>

#include "sim/base/law.hpp"

namespace netsplit {

static_assert(Protocol<Server>);

using Leave = resilience::CircuitBreaker::Leave;

namespace {

constexpr std::int64_t kWhole = 1'000'000'000'000;

/// The sum of `stages` draws, each scaled to 1/stages: the same mean, less spread. Stages of an exponential
/// law make an Erlang law.
Duration draw_service(Stream& stream, const Law& law, std::uint32_t stages) {
  if (stages == 1) return draw(law, stream.unit());
  Duration sum{0};
  for (std::uint32_t i = 0; i < stages; ++i) sum += draw(law, stream.unit()) / stages;
  return sum;
}

}  // namespace

void Server::Config::fields(Fields<Config>& f) {
  f("service", &Config::service,
    {"time that a worker needs for a request", "tiempo que necesita un trabajador por petición"})
      .synonyms("service-time, processing-time, latency, delay");
  f("stages", &Config::stages,
    {"random draws that add up to a service time, each with an equal share of the mean: 2 exponential "
     "stages give Erlang-2",
     "valores aleatorios que suman un tiempo de servicio, cada uno con igual parte de la media: 2 "
     "etapas exponenciales dan una Erlang-2"})
      .at_least(1)
      .at_most(1000);
  f("workers", &Config::workers, {"requests served at a time", "peticiones que atiende a la vez"})
      .synonyms("threads, concurrency")
      .at_least(1)
      .at_most(1'000'000)
      .may_raise();
  f("queue", &Config::queue, {"capacity of the queue", "capacidad de la cola"})
      .synonyms("queue-size, backlog")
      .may_become("bounded");
  f("depends-on", &Config::depends_on,
    {"servers that it depends on: each request calls one of them, in turn, while its worker waits",
     "servidores de los que depende: cada petición llama a uno, por turno, mientras su trabajador espera"})
      .synonyms("calls, downstream, dependency, backend")
      .forwards_to(serving::Port::name);
  f("dependency-timeout", &Config::dependency_timeout,
    {"how long a worker waits for a dependency", "cuánto espera un trabajador a una dependencia"})
      .at_least(std::chrono::microseconds{1})
      .awaits_answer()
      .tunable();
  f("breaker", &Config::breaker,
    {"circuit breaker: while the dependency fails, requests do not call it and fail at once, in error-time",
     "circuit breaker: mientras la dependencia falla, las peticiones no la llaman y fallan al "
     "momento, en error-time"})
      .synonyms("circuit-breaker")
      .may_become("circuit-breaker");
  f("errors", &Config::errors,
    {"requests that it answers with an error; they take error-time instead of the service time",
     "peticiones que responde con un error; tardan error-time en vez del tiempo de servicio"})
      .synonyms("error-rate");
  f("error-time", &Config::error_time,
    {"time that a worker needs for such an error", "tiempo que necesita un trabajador para un error así"});
  f.word("transport", &Config::transport, serving::kCarriers, serving::kCarrierHelp);
}

void Server::on_start(Ctx& ctx) {
  // Answers to what was asked before a crash must not meet a number in use.
  next_asked_ = ctx.config().depends_on.empty() ? 0 : ctx.random().next() >> 1;
  line_changed_ = ctx.now();
  on_configured(ctx);
}

void Server::on_leave(Ctx& ctx) {
  is_closing_ = true;
  ctx.wrote(kClosing);
  if (requests() > 0) ctx.delay_exit();
}

/// Fewer workers: those too many finish what they have. More workers: they begin at once.
void Server::on_configured(Ctx& ctx) {
  const std::uint32_t workers = ctx.config().workers;
  const auto* bounded = std::get_if<Bounded>(&ctx.config().queue);
  places_ = bounded == nullptr ? 0 : bounded->places;
  if (workers_.size() < workers) workers_.resize(workers);
  idle_.clear();
  for (std::uint32_t w = workers; w-- > 0;)
    if (!workers_[w].busy) idle_.push_back(w);
  if (ctx.config().errors.value <= 0) set_to_err_in_ = kNoEvent;
  else if (set_to_err_in_ == kNoEvent) set_to_err_in_ = ctx.cause();
  take_waiting(ctx);
  meter(ctx);
}

void Server::on_message(Ctx& ctx, NodeId from, const serving::Request& request) {
  ctx.measure(4, requests());
  retry_load_.note_arrival(request.again);
  if (request.again) last_retry_ = ctx.cause();
  const Job job{from, request.number, ctx.now(), false, request.patience, request.again, ctx.cause()};
  if (admit(ctx, job)) return;
  if (!is_closing_) {
    ++refused_;
    refused_at_ = ctx.now();
    refuse_begins(ctx);
  }
  answer(ctx, job, serving::Result::refused);
}

void Server::on_message(Ctx& ctx, NodeId from, const serving::Check& check) {
  const Job job{from, check.number, ctx.now(), true};
  if (!check.deep && !is_closing_) return answer(ctx, job, serving::Result::ok);
  if (!admit(ctx, job)) answer(ctx, job, serving::Result::refused);
}

void Server::on_indication(Ctx& ctx, const Probe& probe) {
  const Job job{kNobody, probe.number, ctx.now(), true};
  if (!admit(ctx, job)) answer(ctx, job, serving::Result::refused);
}

void Server::on_message(Ctx& ctx, NodeId from, const serving::AskLoad&) {
  ctx.send(from, serving::LoadIs{requests()});
}

bool Server::admit(Ctx& ctx, Job job) {
  if (is_closing_) {
    ctx.decide(kClosing);
    return false;
  }
  job.id = ++admitted_;
  if (!idle_.empty()) {
    const std::uint32_t worker = idle_.back();
    idle_.pop_back();
    begin(ctx, worker, job);
    return true;
  }
  const auto* bounded = std::get_if<Bounded>(&ctx.config().queue);
  if (bounded != nullptr && waiting_.size() >= bounded->places) {
    ctx.refuse(kWorker);
    return false;
  }
  ctx.wait(kWorker, job.id);
  count_line(ctx.now());
  waiting_.push_back(job);
  meter(ctx);
  return true;
}

void Server::begin(Ctx& ctx, std::uint32_t worker, const Job& job) {
  const auto scope = ctx.take(kWorker, job.id);
  const LocalTime now = ctx.now();
  Worker& taken = workers_[worker];
  taken.busy = true;
  taken.job = job;
  taken.began = now;
  ++busy_;
  if (!job.is_check) {
    ctx.measure(0, now - job.arrived);
    ctx.measure(3, now == job.arrived ? 0 : kWhole);
  }
  taken.errs = errs_at_once(ctx, taken);
  const Duration usual = taken.errs ? ctx.config().error_time
                                    : draw_service(ctx.random(), ctx.config().service, ctx.config().stages);
  const Duration takes = ctx.work(usual);
  ctx.arm(Timer::done, takes, About{worker});
  meter(ctx);
  if (!job.is_check) tell_of_wait(ctx, job, takes > usual);
}

bool Server::errs_at_once(Ctx& ctx, Worker& worker) {
  const Config& config = ctx.config();
  if (config.errors.value > 0 && ctx.random().unit() < config.errors.value) {
    ctx.decide(kErrors);
    return true;
  }
  const bool guarded = std::holds_alternative<resilience::BreakerSettings>(config.breaker);
  worker.leave = guarded && !config.depends_on.empty() ? breaker_.call() : Leave::given;
  if (worker.leave == Leave::refused) ctx.decide(kBreaker);
  return worker.leave == Leave::refused;
}

void Server::on_timer(Ctx& ctx, Timer timer, About subject) {
  if (timer == Timer::breaker) return breaker_.attempt_reset();
  const auto worker = static_cast<std::uint32_t>(subject.value);
  if (timer == Timer::dependency) {
    connections_.give_up(ctx, workers_[worker].ticket);
    return hear_dependency(ctx, worker, false, false);
  }
  if (workers_[worker].errs) return finish(ctx, worker, serving::Result::failed);
  if (ctx.config().depends_on.empty()) return finish(ctx, worker, serving::Result::ok);
  ask_dependency(ctx, worker);
}

void Server::ask_dependency(Ctx& ctx, std::uint32_t worker) {
  const Config& config = ctx.config();
  Worker& asking = workers_[worker];
  asking.asked = ++next_asked_;
  asking.asked_at = ctx.now();
  asking.dependency = config.depends_on[turn_++ % config.depends_on.size()];
  asking.ticket =
      connections_.send(ctx, config.transport, asking.dependency,
                        serving::Request{next_asked_, config.dependency_timeout, asking.job.again});
  ctx.arm(Timer::dependency, config.dependency_timeout, About{worker});
  ++asking_;
  meter(ctx);
}

std::optional<std::uint32_t> Server::worker_that_asked(std::uint64_t number) const {
  for (std::uint32_t w = 0; number != 0 && w < workers_.size(); ++w)
    if (workers_[w].busy && workers_[w].asked == number) return w;
  return {};
}

void Server::on_message(Ctx& ctx, NodeId, const serving::Reply& reply) {
  dependency_heard_ = ctx.now();
  const auto worker = worker_that_asked(connections_.answered(reply.number, ctx.now()));
  if (!worker) return;
  ctx.disarm(Timer::dependency, About{*worker});
  hear_dependency(ctx, *worker, reply.result == serving::Result::ok, true);
}

void Server::on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  const auto lost = connections_.ended(ctx, peer, lane, why);
  const auto worker = lost ? worker_that_asked(lost->number) : std::nullopt;
  if (!worker) return;
  ctx.disarm(Timer::dependency, About{*worker});
  hear_dependency(ctx, *worker, false, false);
}

void Server::hear_dependency(Ctx& ctx, std::uint32_t worker, bool went_well, bool answered) {
  const Worker& asking = workers_[worker];
  if (const auto* settings = std::get_if<resilience::BreakerSettings>(&ctx.config().breaker)) {
    if (went_well) {
      if (breaker_.succeed(asking.leave)) ctx.mark(DependencyCalled{});
    } else if (const auto wait = breaker_.fail(asking.leave, *settings, ctx.random())) {
      if (asking.leave == Leave::given) {
        failed_trials_ = 0;
        ctx.mark(DependencySkipped{settings->max_failures});
      } else {
        note_failed_trial(ctx, asking, answered);
      }
      ctx.wrote(kBreaker);
      ctx.arm(Timer::breaker, *wait);
    }
  }
  if (!went_well) {
    dependency_failed_ = ctx.cause();
    silent_ = answered || dependency_heard_ > asking.asked_at ? kNobody : asking.dependency;
    silent_since_ = dependency_heard_;
  }
  finish(ctx, worker, went_well ? serving::Result::ok : serving::Result::failed);
}

void Server::finish(Ctx& ctx, std::uint32_t worker, serving::Result result) {
  Worker& done = workers_[worker];
  if (!done.job.is_check) {
    ctx.measure(1, ctx.now() - done.began);
    ctx.measure(2, ctx.now() - done.job.arrived);
    ++(result == serving::Result::ok ? served_ : failed_);
    tell_of_failures(ctx, done, result != serving::Result::ok);
    tell_of_retries(ctx);
  }
  answer(ctx, done.job, result);
  ctx.release(kWorker, done.job.id);
  done.busy = false;
  if (done.asked != 0) --asking_;
  done.asked = 0;
  --busy_;
  meter(ctx);
  if (worker < ctx.config().workers) idle_.push_back(worker);
  take_waiting(ctx);
  if (is_closing_ && requests() == 0) ctx.allow_exit();
}

void Server::take_waiting(Ctx& ctx) {
  while (!idle_.empty() && !waiting_.empty()) {
    count_line(ctx.now());
    const Job job = waiting_.front();
    waiting_.pop_front();
    const std::uint32_t worker = idle_.back();
    idle_.pop_back();
    begin(ctx, worker, job);
  }
  if (refusing_) refuse_ends(ctx);
}

void Server::refuse_begins(Ctx& ctx) {
  if (refusing_) return;
  refusing_ = true;
  refused_before_ = refused_ - 1;
  ctx.mark(Overload{static_cast<std::uint32_t>(waiting_.size())});
}

void Server::refuse_ends(Ctx& ctx) {
  const auto* bounded = std::get_if<Bounded>(&ctx.config().queue);
  if (bounded != nullptr && waiting_.size() > bounded->places / 2) return;
  refusing_ = false;
  ctx.mark(Relief{refused_ - refused_before_});
}

void Server::answer(Ctx& ctx, const Job& job, serving::Result result) const {
  const bool is_well = result == serving::Result::ok;
  // Without configured errors, only the dependency or its breaker makes a job fail.
  const bool lacks_dependency = result == serving::Result::failed && set_to_err_in_ == kNoEvent;
  if (job.is_check && job.from == kNobody) ctx.request(ProbeAnswer{job.number, is_well});
  else if (job.is_check)
    serving::reply(ctx, job.from, serving::Checked{job.number, is_well, lacks_dependency});
  else serving::reply(ctx, job.from, serving::Reply{job.number, result});
}

void Server::meter(Ctx& ctx) const {
  if (const auto pod = ctx.use<Container>())
    pod->work_is(ctx.running_time(), {busy_ - asking_, std::max(ctx.config().workers, busy_), requests(),
                                      static_cast<std::uint32_t>(waiting_.size())});
}

void Server::count_line(LocalTime now) {
  line_time_ += (now - line_changed_) * static_cast<std::int64_t>(waiting_.size());
  line_changed_ = now;
}

void Server::badge(const Server& self, Badge& b) {
  b.queue({.length = self.waiting_.size(),
           .places = self.places_,
           .in_service = self.busy_,
           .workers = b.config<Config>().workers,
           .served = self.served_,
           .refused = self.refused_,
           .refused_at = self.refused_at_});
  resilience::show_open_breaker(Timer::breaker,
                                std::get_if<resilience::BreakerSettings>(&b.config<Config>().breaker), b);
}

void Server::observe(Observed<Server>& o) {
  o.number("queue", [](const Server& s) { return s.waiting_.size(); },
           {"requests in the queue", "peticiones en la cola"});
  o.number("busy", [](const Server& s) { return s.busy_; }, {"busy workers", "trabajadores ocupados"});
  o.number("served", [](const Server& s) { return s.served_; }, {"requests served", "peticiones atendidas"});
  o.number(
      "refused", [](const Server& s) { return s.refused_; },
      {"requests refused because the queue was full", "peticiones rechazadas porque la cola estaba llena"});
  o.number("failed", [](const Server& s) { return s.failed_; },
           {"requests answered with an error", "peticiones respondidas con un error"});
  o.number(
      "queued", [](const Server& s) { return s.line_time_.count(); },
      {"total waiting time of all requests, up to the last change of the queue",
       "tiempo total de espera de todas las peticiones, hasta el último cambio de la cola"},
      Unit::duration);
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo server() { return describe<Server>(); }
}  // namespace netsplit::protocols
