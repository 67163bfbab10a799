#include "sim/protocols/swim/swim.hpp"

#include <utility>

namespace netsplit::swim {

static_assert(Protocol<Swim>);

namespace {

/// All, in the base unit of a share.
constexpr std::int64_t kWholeShare = 1'000'000'000'000;
constexpr std::string_view kSelections[] = {"random", "round-robin"};
constexpr std::string_view kReports[] = {"faulty", "suspect"};
constexpr std::string_view kSendErrors[] = {"counts", "ignored"};

}  // namespace

void Swim::Config::fields(Fields<Config>& f) {
  using std::chrono::microseconds;
  f("period", &Config::period,
    {"the protocol period: one round of pinging, from the ping to the verdict",
     "el periodo del protocolo: una ronda, del ping al veredicto"})
      .synonyms("interval, probe-interval")
      .at_least(microseconds{1})
      .awaits_answer()
      .tunable();
  f("timeout", &Config::timeout,
    {"after this long without an ack others are asked to ping; less than the period",
     "pasado este tiempo sin respuesta se pide a otros que pregunten; menor que el periodo"})
      .at_least(microseconds{1})
      .may_raise();
  f("indirect", &Config::indirect,
    {"k: how many others are asked; 0: none", "k: a cuántos otros se pide; 0: a ninguno"})
      .may_raise()
      .may_become("3");
  f("suspicion", &Config::suspicion,
    {"a failed round raises a suspicion, which the member may refute; if off, the member is declared "
     "faulty at once",
     "una ronda fallida crea una sospecha, que el miembro puede refutar; si se desactiva, se le da "
     "por caído de inmediato"})
      .may_become("true");
  f("suspicion-timeout", &Config::suspicion_timeout,
    {"a suspect that has not refuted for this long is declared faulty",
     "quien no refuta la sospecha en este tiempo se da por caído"})
      .at_least(microseconds{1})
      .tunable();
  f.word("selection", &Config::selection, kSelections,
         {"the target of each round: a random member, or each member in turn in a shuffled order",
          "el destino de cada ronda: un miembro al azar, o todos por turno en un orden aleatorio"})
      .may_become("round-robin");
  f.word("phase", &Config::phase, kPeriodPhases, kPeriodPhaseHelp);
  f("lambda", &Config::lambda,
    {"each update is passed on lambda log(n + 1) times, rounded up; natural logarithm",
     "cada noticia se pasa lambda log(n + 1) veces, redondeado hacia arriba; logaritmo natural"})
      .at_least(1)
      .at_most(1000)
      .may_raise();
  f("updates-per-message", &Config::updates_per_message,
    {"updates that a message carries at most; 0: each member learns by its own rounds only",
     "noticias que lleva un mensaje a lo sumo; 0: cada miembro aprende solo de sus rondas"})
      .may_raise();
  f("reconnect", &Config::reconnect,
    {"how often one of the removed members is still pinged; 0: never, as in the paper",
     "cada cuánto se hace ping a uno de los miembros eliminados; 0: nunca, como en el artículo"})
      .may_lower()
      .may_become("30s");
  f.word("report", &Config::report, kReports,
         {"the members reported as suspected to the protocols above: faulty members, or suspects too",
          "qué miembros se notifican como sospechosos a los protocolos superiores: los caídos, o también "
          "los que están bajo sospecha"});
  f.word("send-error", &Config::send_error, kSendErrors,
         {"a ping that cannot be sent because all outgoing links are cut: it counts against its target, or "
          "is ignored",
          "un ping que no puede enviarse porque todos los enlaces de salida están cortados: cuenta contra "
          "su destino, o se ignora"});
}

void Swim::on_start(Ctx& ctx) {
  if (durable.has_lived) ++durable.incarnation;
  NodeSet others(ctx.peers().begin(), ctx.peers().end());
  std::erase(others, ctx.self());
  order_ = ProbeOrder(std::move(others));
  self_ = ctx.self();
  const Update self{self_, durable.incarnation, State::alive, self_};
  if (durable.incarnation > 0) known_.set(self);
  // Acks that are still under way to its former life are of no round of this one.
  round_.sequence = std::uint64_t{durable.incarnation} << 32;
  if (durable.has_lived) buffer_.add(self);
  durable.has_lived = true;
  arm_timers(ctx);
}

void Swim::on_message(Ctx& ctx, NodeId from, const Ping& ping) {
  hear(ctx, ping.updates);
  // The sender may have missed a refutation that nobody passes on any more. Then only this ack corrects it.
  for (const Update& news : ping.updates)
    if (news.member == self_ && news.state == State::faulty && reconnect_ != Duration{0})
      buffer_.add(known_[self_]);
  ctx.send(from, Ack{ctx.self(), ping.initiator, ping.sequence, news_for(ctx, from)});
}

void Swim::on_message(Ctx& ctx, NodeId from, const PingReq& request) {
  hear(ctx, request.updates);
  ctx.send(request.target, Ping{from, request.sequence, news_for(ctx, request.target)});
}

void Swim::on_message(Ctx& ctx, NodeId, const Ack& ack) {
  hear(ctx, ack.updates);
  if (ack.initiator != ctx.self())
    return ctx.send(ack.initiator,
                    Ack{ack.target, ack.initiator, ack.sequence, news_for(ctx, ack.initiator)});
  if (ack.sequence == round_.sequence && ack.target == round_.target) round_.acked = true;
}

void Swim::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::period: end_round(ctx); return begin_round(ctx);
    case Timer::timeout: return ask_others(ctx);
    case Timer::reconnect: return try_to_reconnect(ctx);
    case Timer::suspicion: break;
  }
  const Update suspect = known_[subject.node()];
  apply(ctx, {suspect.member, suspect.incarnation, State::faulty, ctx.self()});
}

/// A suspicion that is under way keeps its term.
void Swim::on_configured(Ctx& ctx) {
  arm_timers(ctx);
  for (const Update& known : known_.differing())
    if (known.member != ctx.self()) report(ctx, known.member);
}

void Swim::arm_timers(Ctx& ctx) {
  const Config& config = ctx.config();
  if (period_ != config.period) {
    period_ = config.period;
    const Duration phase = config.phase == Phase::lock_step ? period_ - ctx.now().time_since_epoch() % period_
                                                            : draw_phase(ctx.random(), period_);
    ctx.arm_every(Timer::period, phase, period_, {});
  }
  if (reconnect_ == config.reconnect) return;
  reconnect_ = config.reconnect;
  if (reconnect_ == Duration{0}) ctx.disarm(Timer::reconnect);
  else ctx.arm_every(Timer::reconnect, reconnect_);
}

void Swim::end_round(Ctx& ctx) {
  if (round_.target == kNobody) return;
  ++rounds_;
  ctx.measure(kNoAck, round_.acked ? 0 : kWholeShare);
  if (round_.acked) return;
  ++failed_rounds_;
  for (const NodeId helper : round_.helpers) ctx.missing(helper, round_.asked);
  ctx.missing(round_.target, round_.begun);
  // Without helpers, the removal of the other members is part of the reason.
  Because because;
  if (round_.helpers.empty() && ctx.config().indirect > 0)
    for (const Update& known : known_.differing())
      if (known.state == State::faulty) because.marks.push_back(known.origin);
  ctx.mark(NoAck{round_.target, static_cast<std::uint32_t>(round_.helpers.size())}, because);
  accuse(ctx, round_.target);
}

void Swim::begin_round(Ctx& ctx) {
  round_ = {round_.sequence + 1, kNobody, ctx.now()};
  if (order_.empty()) return;
  round_.target =
      ctx.config().selection == Selection::random ? order_.any(ctx.random()) : order_.next(ctx.random());
  if (ctx.config().send_error == SendError::ignored) {
    const bool could_send = !std::exchange(cannot_send_, ctx.is_cut_off());
    if (cannot_send_) {
      if (could_send) ctx.mark(CannotSend{});
      round_.target = kNobody;
      return;
    }
  }
  ctx.send(round_.target, Ping{ctx.self(), round_.sequence, news_for(ctx, round_.target)});
  ctx.arm(Timer::timeout, ctx.config().timeout);
}

void Swim::ask_others(Ctx& ctx) {
  if (round_.acked || round_.target == kNobody) return;
  round_.helpers = order_.some(ctx.random(), ctx.config().indirect, round_.target);
  round_.asked = ctx.now();
  for (const NodeId helper : round_.helpers)
    ctx.send(helper, PingReq{round_.target, round_.sequence, news_for(ctx, helper)});
}

/// Pings outside of the rounds: whoever is alive hears that it was declared faulty, and refutes with its ack.
void Swim::try_to_reconnect(Ctx& ctx) {
  const NodeSet faulty = members_in(State::faulty);
  if (faulty.empty()) return;
  const NodeId one = faulty[static_cast<std::size_t>(ctx.random().below(faulty.size()))];
  ctx.send(one, Ping{ctx.self(), 0, news_for(ctx, one)});
}

}  // namespace netsplit::swim

namespace netsplit::protocols {
ProtocolInfo swim() { return describe<Swim>(); }
}  // namespace netsplit::protocols
