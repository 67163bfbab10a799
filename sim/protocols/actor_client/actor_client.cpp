#include "sim/protocols/actor_client/actor_client.hpp"

#include "sim/protocols/services/arrivals.hpp"

namespace netsplit::acting {

static_assert(Protocol<ActorClient>);

using actors::ActorRef;
using actors::AtLeastOnce;
using actors::DeliveryId;

namespace {
/// Tells messages that are sent once from those of the outbox, which are numbered from 1.
constexpr std::uint64_t kOnce = std::uint64_t{1} << 63;
constexpr Text kNoSystem{"that node has no actors: list in `at` nodes that run an `actor-system`",
                         "ese nodo no tiene actores: indique en `at` nodos con un `actor-system`"};
}  // namespace

void ActorClient::Config::fields(Fields<Config>& f) {
  f("at", &Config::at,
    {"nodes that run the actors; each message goes to one of them at random",
     "nodos que ejecutan los actores; cada mensaje va a uno de ellos al azar"})
      .required()
      .sends_to(Port::name);
  f("path", &Config::path, {"the path of the actors on those nodes", "la ruta de los actores en esos nodos"});
  f("rate", &Config::rate,
    {"mean rate of new messages, sent at random times",
     "tasa media de mensajes nuevos, enviados en instantes aleatorios"});
  f("messages", &Config::messages,
    {"total number of messages; 0: no limit", "número total de mensajes; 0: sin límite"});
  f("delivery", &Config::delivery, {"the delivery guarantee", "la garantía de entrega"})
      .may_become("at-least-once");
  f("patience", &Config::patience,
    {"timeout for the answer to a message that is sent only once",
     "plazo de respuesta para un mensaje que se envía una sola vez"})
      .at_least(std::chrono::microseconds{1})
      .awaits_answer()
      .may_raise();
  f.word("holds", &Config::holds, holds_words,
         {"how the client addresses the actors: by node and path (any actor at that path), by the first "
          "reference it got, or by a new reference after each timeout",
          "cómo identifica el cliente a los actores: por nodo y ruta (cualquier actor de esa ruta), por la "
          "primera referencia que obtuvo o por una referencia nueva cada vez que vence un plazo"});
}

void ActorClient::on_start(Ctx& ctx) {
  // Answers to what was told before a crash must not meet a number in use.
  next_ = ctx.random().next() >> 1;
  targets::tell_of_wrong<Port>(ctx, ctx.config().at, kNoSystem);
  on_configured(ctx);
}

void ActorClient::on_configured(Ctx& ctx) {
  ctx.disarm(Timer::next);
  ctx.disarm(Timer::redeliver);
  arm_next(ctx);
  if (const auto* settings = std::get_if<AtLeastOnce>(&ctx.config().delivery))
    ctx.arm_every(Timer::redeliver, settings->redeliver_interval / 2);
  if (ctx.config().holds != Holds::path && reference_.node == kNobody) look_for(ctx);
}

void ActorClient::arm_next(Ctx& ctx) const {
  const Config& config = ctx.config();
  if (config.messages == 0 || durable.told < config.messages) arm_arrival(ctx, Timer::next, config.rate);
}

void ActorClient::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::next: tell(ctx); return arm_next(ctx);
    case Timer::redeliver: return redeliver(ctx);
    case Timer::identify: return look_for(ctx);
    case Timer::patience: break;
  }
  const Pending given_up = *pending_.take(ctx, subject.value);
  ctx.missing(given_up.to, given_up.sent);
  end(ctx, given_up, Outcome::info);
  if (ctx.config().holds == Holds::newest_reference) look_for(ctx);
}

ActorRef ActorClient::target(Ctx& ctx) {
  const Config& config = ctx.config();
  if (config.holds != Holds::path) return reference_;
  const std::size_t n = config.at.size();
  return {config.at[n == 1 ? 0 : static_cast<std::size_t>(ctx.random().below(n))], config.path};
}

void ActorClient::send(Ctx& ctx, const ActorRef& to, const Parcel& task) {
  if (to.node != kNobody) ctx.send(to.node, Tell{to.path, to.uid, task});
}

void ActorClient::tell(Ctx& ctx) {
  const Config& config = ctx.config();
  if (config.at.empty()) return;
  ++durable.told;
  const ActorRef to = target(ctx);
  const std::uint64_t key = ctx.random().next();
  const Pending pending{ctx.invoke(0, to.node == kNobody ? 0 : to.node.value, 0), to.node, ctx.now()};
  if (const auto* settings = std::get_if<AtLeastOnce>(&config.delivery)) {
    const auto id = durable.outbox.deliver(
        to,
        [&](DeliveryId number) {
          return Parcel::of(Task{.number = number,
                                 .settled = durable.outbox.settled(),
                                 .key = key,
                                 .operation = pending.operation});
        },
        ctx.now(), *settings);
    if (!id) return end(ctx, pending, Outcome::fail);
    durable.unconfirmed.emplace(*id, pending);
    return send(ctx, to, durable.outbox.unconfirmed().at(*id).parcel);
  }
  if (to.node == kNobody) return end(ctx, pending, Outcome::fail);
  const std::uint64_t number = kOnce | ++next_;
  pending_.add(number, pending);
  send(ctx, to, Parcel::of(Task{.number = number, .key = key, .operation = pending.operation}));
  pending_.wait(ctx, number, config.patience);
}

/// By path it goes to the same node again, which may remember it; by reference to where the actors are now,
/// as far as this client knows.
void ActorClient::redeliver(Ctx& ctx) {
  const auto* settings = std::get_if<AtLeastOnce>(&ctx.config().delivery);
  const std::vector<DeliveryId> overdue = durable.outbox.redeliver(ctx.now(), *settings);
  resent_ += overdue.size();
  for (const DeliveryId id : overdue) {
    const actors::Outbox::Unconfirmed& message = durable.outbox.unconfirmed().at(id);
    send(ctx, ctx.config().holds == Holds::path ? message.to : reference_, message.parcel);
  }
  if (!overdue.empty() && ctx.config().holds == Holds::newest_reference) look_for(ctx);
}

/// Until somebody answers.
void ActorClient::look_for(Ctx& ctx) {
  for (const NodeId node : ctx.config().at) ctx.send(node, Identify{ctx.config().path});
  ctx.arm(Timer::identify, ctx.config().patience);
}

void ActorClient::on_message(Ctx& ctx, NodeId from, const ActorIdentity& identity) {
  ctx.disarm(Timer::identify);
  const ActorRef found{from, identity.path, identity.uid};
  if (found == reference_) return;
  if (reference_.node != kNobody && ctx.config().holds != Holds::newest_reference) return;
  reference_ = found;
  ctx.mark(FoundActor{identity.path, from});
}

void ActorClient::on_message(Ctx& ctx, NodeId, const Answer& answer) {
  if ((answer.number & kOnce) == 0) {
    // Refused or failed, it is sent again.
    if (answer.result != serving::Result::ok || !durable.outbox.confirm(answer.number)) return;
    const auto confirmed = durable.unconfirmed.extract(answer.number);
    return end(ctx, confirmed.mapped(), Outcome::ok);
  }
  const auto answered = pending_.take(ctx, answer.number);
  if (!answered) return;
  end(ctx, *answered,
      answer.result == serving::Result::ok        ? Outcome::ok
      : answer.result == serving::Result::refused ? Outcome::fail
                                                  : Outcome::info);
}

void ActorClient::end(Ctx& ctx, const Pending& pending, Outcome outcome) {
  const Duration took = ctx.now() - pending.sent;
  if (outcome == Outcome::ok) ctx.measure(0, took);
  ctx.measure(1, took);
  ctx.history(pending.operation, outcome, 0, pending.to == kNobody ? 0 : pending.to.value, 0);
  if (outcome != Outcome::ok) ctx.measure_failure(0);
  ++(outcome == Outcome::ok ? done_ : outcome == Outcome::fail ? refused_ : unknown_);
}

void ActorClient::badge(const ActorClient& self, Badge& b) {
  if (self.reference_.node != kNobody)
    b.value({"sends to", "envía al nodo"}, Value::set({self.reference_.node}));
  else b.count({"waiting", "en espera"}, self.pending_.size() + self.durable.unconfirmed.size());
  const std::uint64_t failed = self.refused_ + self.unknown_;
  if (failed == 0 && self.resent_ > 0) b.count({"resent", "reenviados"}, self.resent_);
  else b.harm({"failed", "fallidos"}, failed);
}

void ActorClient::observe(Observed<ActorClient>& o) {
  o.number("pending", [](const ActorClient& c) { return c.pending_.size() + c.durable.unconfirmed.size(); },
           {"messages that wait for an answer", "mensajes que esperan respuesta"});
  o.number("done", [](const ActorClient& c) { return c.done_; },
           {"messages that were handled", "mensajes atendidos"});
  o.number("refused", [](const ActorClient& c) { return c.refused_; },
           {"messages that were refused or had no recipient", "mensajes rechazados o sin destinatario"});
  o.number("unknown", [](const ActorClient& c) { return c.unknown_; },
           {"messages that failed or were abandoned", "mensajes fallidos o dados por perdidos"});
}

}  // namespace netsplit::acting

namespace netsplit::protocols {
ProtocolInfo actor_client() { return describe<ActorClient>(); }
}  // namespace netsplit::protocols
