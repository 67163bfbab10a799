#include "sim/protocols/load/load.hpp"

#include "sim/base/law.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/services/arrivals.hpp"

namespace netsplit {

static_assert(Protocol<Load>);

namespace {
constexpr Text kInVain{"retries do not help", "los reintentos no sirven"};
}  // namespace

/// The mean of the badge follows about so many answers.
constexpr int kRecentAnswers = 32;

void Load::Config::fields(Fields<Config>& f) {
  f("targets", &Config::targets,
    {"target servers or balancers; each request goes to one of them at random",
     "servidores o balanceadores de destino; cada petición va a uno de ellos al azar"})
      .synonyms("target, to, server, servers")
      .required()
      .sends_to(serving::Port::name);
  f("rate", &Config::rate, {"mean rate of new requests", "tasa media de peticiones nuevas"})
      .synonyms("rps, qps")
      .restarts("next");
  f("arrivals", &Config::arrivals,
    {"the arrival process of requests", "el proceso de llegada de las peticiones"})
      .restarts("next");
  f("patience", &Config::patience,
    {"timeout for each attempt; 0s: no limit", "plazo de cada intento; 0s: sin límite"})
      .synonyms("timeout, deadline")
      .awaits_answer()
      .tunable();
  f("history", &Config::history,
    {"records the history of operations; without it, runs of many millions of requests need less memory",
     "registra el historial de operaciones; sin él, las ejecuciones de muchos millones de peticiones "
     "necesitan menos memoria"});
  f("retry", &Config::retry,
    {"whether refused, failed and timed-out requests are retried",
     "si se reintentan las peticiones rechazadas, fallidas o sin respuesta a tiempo"})
      .synonyms("retries")
      .may_become("off,retry");
  f("retry-budget", &Config::retry_budget,
    {"limit on retries across all requests", "límite de reintentos para el conjunto de las peticiones"})
      .may_become("budget");
  constexpr std::int64_t kMostKeys = 1'000'000'000;
  f("operation", &Config::operation,
    {"the operation of a service that each request asks for; default: its first one",
     "la operación de un servicio que solicita cada petición; por defecto, la primera"});
  f("keys", &Config::keys,
    {"number of keys, such as customers; each request is about a random one",
     "número de claves, por ejemplo clientes; cada petición trata de una al azar"})
      .at_least(1)
      .at_most(kMostKeys);
  f("first-key", &Config::first_key, {"the lowest key", "la clave más baja"}).at_most(kMostKeys);
  f.word("transport", &Config::transport, serving::kCarriers, serving::kCarrierHelp);
}

void Load::on_start(Ctx& ctx) {
  // Answers to what was asked before a crash must not meet a number in use.
  next_ = ctx.random().next() >> 1;
  on_configured(ctx);
}

void Load::on_configured(Ctx& ctx) {
  operation_ = serving::operation_code(ctx.config().operation);
  ctx.disarm(Timer::next);
  arm_next(ctx);
  seat_users(ctx);
}

void Load::arm_next(Ctx& ctx) {
  const Config& config = ctx.config();
  if (std::holds_alternative<Closed>(config.arrivals)) return;
  if (const auto* renewal = std::get_if<Renewal>(&config.arrivals))
    return ctx.arm(Timer::next, draw(renewal->interval, ctx.random().unit()));
  arm_arrival(ctx, Timer::next, config.rate,
              std::holds_alternative<Steady>(config.arrivals) ? Pauses::equal : Pauses::exponential);
}

void Load::seat_users(Ctx& ctx) {
  const auto* closed = std::get_if<Closed>(&ctx.config().arrivals);
  if (closed == nullptr) return;
  if (seated_.size() < closed->users) seated_.resize(closed->users, false);
  for (std::uint32_t user = 0; user < closed->users; ++user) {
    if (seated_[user]) continue;
    seated_[user] = true;
    think(ctx, user);
  }
}

void Load::think(Ctx& ctx, std::uint32_t user) {
  const auto* closed = std::get_if<Closed>(&ctx.config().arrivals);
  if (closed == nullptr || user >= closed->users) {
    seated_[user] = false;
    return;
  }
  ctx.arm(Timer::think, draw(closed->think, ctx.random().unit()), About{user});
}

void Load::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::next: arm_next(ctx); return ask(ctx, kNoUser);
    case Timer::think: return ask(ctx, static_cast<std::uint32_t>(subject.value));
    case Timer::retry: return send(ctx, pending_.extract(subject.value).mapped());
    case Timer::patience: break;
  }
  const auto request = pending_.find(subject.value);
  const Pending& given_up = request->second;
  ctx.missing(given_up.target, given_up.sent);
  const Heard& heard = heard_[given_up.target];
  last_failure_ = {given_up.target, given_up.sent, heard.at >= given_up.sent ? heard.event : kNoEvent};
  const serving::RequestConnections::Ticket ticket = given_up.ticket;
  fail(ctx, request, serving::Result::unanswered);
  connections_.give_up(ctx, ticket);
}

void Load::on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  const auto lost = connections_.ended(ctx, peer, lane, why);
  const auto request = lost ? pending_.find(lost->number) : pending_.end();
  if (request == pending_.end() || request->second.waits) return;
  ctx.disarm(Timer::patience, About{request->first});
  last_failure_ = {peer, request->second.sent, kNoEvent, why != ConnectionEnd::timed_out};
  fail(ctx, request, lost->result);
}

void Load::ask(Ctx& ctx, std::uint32_t user) {
  if (ctx.config().targets.empty()) return;
  if (const auto* budget = std::get_if<resilience::BudgetSettings>(&ctx.config().retry_budget))
    budget_.earn(*budget, ctx.now());
  const std::uint32_t keys = ctx.config().keys;
  const auto drawn = keys == 1 ? 0 : static_cast<std::uint32_t>(ctx.random().below(keys));
  send(ctx, {.operation = kNoOperation, .user = user, .key = ctx.config().first_key + drawn});
}

void Load::send(Ctx& ctx, Pending request) {
  const Config& config = ctx.config();
  const std::size_t n = config.targets.size();
  if (n != 0) request.target = config.targets[n == 1 ? 0 : static_cast<std::size_t>(ctx.random().below(n))];
  const std::uint64_t number = ++next_;
  const bool again = request.attempts++ > 0;
  request.waits = false;
  request.sent = ctx.now();
  if (!again) {
    request.begun = request.sent;
    if (config.history) request.operation = ctx.invoke(0, request.target.value, 0);
  }
  request.timed = config.patience > Duration{0};
  request.ticket =
      connections_.send(ctx, config.transport, request.target,
                        serving::Request{number, config.patience, again, operation_, request.key});
  pending_[number] = request;
  if (!unserved_since_) unserved_since_ = ctx.now();
  if (request.timed) ctx.arm(Timer::patience, config.patience, About{number});
  retries_.send(ctx, again, last_failure_);
}

void Load::on_message(Ctx& ctx, NodeId from, const serving::Reply& reply) {
  heard_[from] = {ctx.now(), ctx.cause()};
  const auto request = pending_.find(connections_.answered(reply.number, ctx.now()));
  if (request == pending_.end() || request->second.waits) return;
  if (request->second.timed) ctx.disarm(Timer::patience, About{request->first});
  if (reply.result == serving::Result::ok) {
    const Duration took = ctx.now() - request->second.begun;
    ctx.measure(0, took);
    unserved_since_.reset();
    recent_response_ = done_ == 0 ? took : recent_response_ + (took - recent_response_) / kRecentAnswers;
    return end(ctx, request, reply.result);
  }
  last_failure_ = {from, request->second.sent, ctx.cause(), reply.result != serving::Result::unanswered};
  fail(ctx, request, reply.result);
}

void Load::fail(Ctx& ctx, Requests::iterator request, serving::Result result) {
  if (result == serving::Result::unanswered) request->second.may_be_done = true;
  const auto wait = next_attempt(ctx, request->second);
  if (!wait) return end(ctx, request, result);
  ++retried_;
  request->second.waits = true;
  ctx.arm(Timer::retry, *wait, About{request->first});
}

std::optional<Duration> Load::next_attempt(Ctx& ctx, const Pending& request) {
  const auto* retry = std::get_if<resilience::Retry>(&ctx.config().retry);
  if (retry == nullptr) return std::nullopt;
  const auto wait = retry->next(request.attempts, ctx.random());
  const auto* budget = std::get_if<resilience::BudgetSettings>(&ctx.config().retry_budget);
  if (wait && budget != nullptr && !budget_.spend(ctx, *budget)) return std::nullopt;
  return wait;
}

void Load::end(Ctx& ctx, Requests::iterator request, serving::Result result) {
  const Pending ended = request->second;
  pending_.erase(request);
  const bool served = result == serving::Result::ok;
  const Outcome outcome = served ? Outcome::ok : ended.may_be_done ? Outcome::info : Outcome::fail;
  if (ended.operation != kNoOperation) ctx.history(ended.operation, outcome, 0, ended.target.value, 0);
  if (!served) ctx.measure_failure(0);
  ++(served ? done_ : ended.may_be_done ? unknown_ : result == serving::Result::refused ? refused_ : failed_);
  tell_of_outage(ctx, served);
  if (ended.user != kNoUser) think(ctx, ended.user);
}

void Load::tell_of_outage(Ctx& ctx, bool served) {
  using Turn = resilience::Lately::Turn;
  if (!served) ++unserved_;
  const Turn turn = outage_.add(!served);
  const Outage outage{last_failure_.target};
  if (turn == Turn::begins && retries_.storm() != kNoEvent)
    ctx.mark(outage, {.says = say(kInVain), .causes = {retries_.storm()}});
  else if (turn == Turn::begins) serving::tell(ctx, outage, last_failure_);
  if (turn == Turn::ends) ctx.mark(OutageEnds{unserved_});
  if (!outage_.holds()) unserved_ = 0;
}

void Load::badge(const Load& self, Badge& b) {
  // The last response time is stale once a request has waited much longer.
  const Duration waited =
      std::chrono::round<std::chrono::seconds>(b.now() - self.unserved_since_.value_or(b.now()));
  if (waited > std::max<Duration>(std::chrono::seconds{1}, 2 * self.recent_response_)) {
    const Value time = Value::quantity(Unit::duration, waited.count());
    b.harm({"no success for", "sin éxito"}, time);
    b.caption(
        CaptionRank::waiting,
        {"No request from {0} has succeeded for {1}.", "Ninguna petición de {0} tiene éxito desde hace {1}."},
        {time});
  } else {
    b.count({"response", "respuesta"}, self.done_ == 0
                                           ? Value::text("–")
                                           : Value::quantity(Unit::duration, self.recent_response_.count()));
  }
  b.harm({"failed", "fallidas"}, self.refused_ + self.failed_ + self.unknown_);
}

void Load::observe(Observed<Load>& o) {
  o.number("pending", [](const Load& l) { return l.pending_.size(); },
           {"requests that wait for an answer", "peticiones que esperan respuesta"});
  o.number("done", [](const Load& l) { return l.done_; },
           {"requests that were served", "peticiones atendidas"});
  o.number("refused", [](const Load& l) { return l.refused_; },
           {"requests that were refused", "peticiones rechazadas"});
  o.number("failed", [](const Load& l) { return l.failed_; },
           {"requests answered with an error", "peticiones respondidas con un error"});
  o.number("unknown", [](const Load& l) { return l.unknown_; },
           {"requests with an unknown outcome", "peticiones con resultado desconocido"});
  o.number("retried", [](const Load& l) { return l.retried_; }, {"retries", "reintentos"});
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo load() { return describe<Load>(); }
}  // namespace netsplit::protocols
