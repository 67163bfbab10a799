#include "sim/protocols/visits/visits.hpp"

#include <fmt/format.h>

#include <string>

#include "sim/protocols/services/arrivals.hpp"

namespace netsplit::entity_visits {

static_assert(Protocol<Visits>);

void Visits::Config::fields(Fields<Config>& f) {
  f("rate", &Config::rate,
    {"mean rate of the node's visits, made at random times; default: none",
     "tasa media de visitas del nodo, hechas en momentos al azar; por defecto, ninguna"});
  f("entities", &Config::entities,
    {"number of entities that it visits automatically, one at random each time: e0, e1 and so on",
     "número de entidades que visita automáticamente, una al azar cada vez: e0, e1, etc."})
      .at_least(1);
  f("patience", &Config::patience,
    {"how long a visitor waits for an answer", "cuánto espera un visitante la respuesta"})
      .at_least(std::chrono::milliseconds{1})
      .may_raise();
}

void Visits::on_start(Ctx& ctx) {
  // Answers to a life before must not meet a number in use.
  next_number_ = ctx.random().next() >> 1;
  arm_next(ctx);
}

void Visits::on_configured(Ctx& ctx) {
  ctx.disarm(Timer::next);
  arm_next(ctx);
}

void Visits::arm_next(Ctx& ctx) { arm_arrival(ctx, Timer::next, ctx.config().rate); }

void Visits::on_timer(Ctx& ctx, Timer timer) {
  if (timer == Timer::patience) return give_up(ctx);
  arm_next(ctx);
  visit(ctx, Label(fmt::format("e{}", ctx.random().below(ctx.config().entities))), false);
}

void Visits::on_command(Ctx& ctx, const VisitCommand& command) { visit(ctx, command.entity, true); }

void Visits::visit(Ctx& ctx, const Label& entity, bool is_told_of) {
  ctx.add(kMade, 1);
  ctx.add(kUnanswered, 1);
  pending_.emplace_hint(pending_.end(), ++next_number_, Pending{ctx.invoke(0, 0, 0), ctx.now()});
  if (pending_.size() == 1) wait_for_oldest(ctx);
  ctx.put_aside(next_number_);
  ctx.request(TellEntity{entity, Parcel::of(Visit{next_number_, is_told_of})});
}

void Visits::wait_for_oldest(Ctx& ctx) {
  if (!pending_.empty())
    ctx.arm(Timer::patience, pending_.begin()->second.since + ctx.config().patience - ctx.now());
}

void Visits::give_up(Ctx& ctx) {
  while (!pending_.empty() && pending_.begin()->second.since + ctx.config().patience <= ctx.now()) {
    ctx.give_up(Timer::patience, pending_.begin()->first);
    ctx.history(pending_.begin()->second.operation, Outcome::info, 0, 0, 0);
    pending_.erase(pending_.begin());
    is_denied_ = true;
    ctx.add(kGivenUp, 1);
  }
  wait_for_oldest(ctx);
}

void Visits::on_indication(Ctx& ctx, const EntityStarts& start) {
  Host& host = hosts_[start.entity];
  host = {};
  if (!ctx.use<Journaling>()) return;
  host.is_busy = true;
  ctx.request(RecoverEntity{start.entity});
}

void Visits::on_indication(Ctx& ctx, const ForEntity& message) {
  if (message.parcel.as<Visit>() == nullptr) return;
  Host& host = hosts_.at(message.entity);
  const Waiting visit{message.from, message.parcel.open<Visit>()};
  if (!ctx.use<Journaling>()) return answer(ctx, message.entity, host, visit);
  host.waiting.push_back(visit);
  go_on(ctx, message.entity, host);
}

void Visits::answer(Ctx& ctx, const Label& entity, Host& host, const Waiting& visit) {
  ctx.send(visit.from, Visited{entity, ++host.visits, visit.visit.number, visit.visit.is_told_of});
}

void Visits::on_indication(Ctx& ctx, const EntityStops& stop) {
  Host* const host = hosts_.find(stop.entity);
  if (host == nullptr) return;
  if (!stop.is_over && ctx.use<Journaling>()) {
    host->stops = true;
    return go_on(ctx, stop.entity, *host);
  }
  hosts_.erase(stop.entity);
  if (!stop.is_over) ctx.request(EntityStopped{stop.entity});
  else if (ctx.use<Journaling>()) ctx.request(ReleaseJournal{stop.entity});
}

void Visits::on_message(Ctx& ctx, NodeId from, const Visited& answer) {
  if (ctx.use<const Membership>() && is_turned_away(ctx, from)) return;
  ctx.add(kUnanswered, -1);
  if (answer.is_told_of) ctx.mark(Answered{answer.entity, from, answer.count});
  last_ = answer;
  last_host_ = from;
  const auto visit = pending_.extract(answer.number);
  if (visit.empty()) return;
  is_denied_ = false;
  ctx.history(visit.mapped().operation, Outcome::ok, 0, 0, answer.count);
  ctx.measure(0, ctx.now() - visit.mapped().since);
}

void Visits::observe(Observed<Visits>& o) {
  o.flag("denied", [](const Visits& v) { return v.is_denied_; },
         {"its last finished visit got no answer", "su última visita terminada no tuvo respuesta"})
      .spanish("sin respuesta");
  o.number("last-count", [](const Visits& v) { return v.last_.count; },
           {"visit count of the last entity that answered",
            "número de visitas de la última entidad que respondió"});
  o.nodes("last-host",
          [](const Visits& v) { return v.last_host_ == kNobody ? NodeSet{} : NodeSet{v.last_host_}; },
          {"the node of that entity", "el nodo de esa entidad"});
}

void Visits::views(Views<Visits>& v) {
  v.table("visits", {"entities that live on this node", "entidades que viven en este nodo"})
      .column("entity", ValueType::word, {"which entity", "qué entidad"})
      .column("visits", ValueType::number, {"its visit count", "su número de visitas"})
      .rows([](const Visits& s, ViewRows& rows) {
        for (const auto& [entity, host] : s.hosts_) rows.add(entity.text(), host.visits);
      });
}

}  // namespace netsplit::entity_visits

namespace netsplit::protocols {
ProtocolInfo visits() { return describe<Visits>(); }
}  // namespace netsplit::protocols
