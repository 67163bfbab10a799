#include "sim/protocols/sessions/sessions.hpp"
#include "sim/protocols/services/request_connections.hpp"
#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::sessions {

static_assert(Protocol<Sessions>);

using visits::Verdict;
using visits::Visit;
using visits::Wish;

namespace {
constexpr Text kNoStore{"that node does not store log-ins: in `kept-by`, name nodes that run `sessions`",
                        "ese nodo no guarda sesiones: indique en `kept-by` nodos que ejecuten `sessions`"};
}  // namespace

void Sessions::Config::fields(Fields<Config>& f) {
  f("kept-by", &Config::kept_by, {"where log-ins are stored", "dónde se guardan las sesiones"})
      .may_become("replicated");
}

void Sessions::on_start(Ctx& ctx) {
  // Answers to what was asked before a crash must not meet a number in use.
  next_ = ctx.random().next() >> 1;
  if (const auto* store = std::get_if<Store>(&ctx.config().kept_by))
    targets::tell_of_wrong<Port>(ctx, {store->at}, kNoStore);
  if (const auto* replicated = std::get_if<Replicated>(&ctx.config().kept_by))
    targets::tell_of_wrong<Port>(ctx, replicated->with, kNoStore);
  for (const NodeId other : others(ctx)) admin::tell<Port>(ctx, other, AskForAll{});
}

NodeSet Sessions::others(Ctx& ctx) const {
  const auto* replicated = std::get_if<Replicated>(&ctx.config().kept_by);
  if (replicated == nullptr) return {};
  const auto all = ctx.peers();
  NodeSet others = replicated->with.empty() ? NodeSet(all.begin(), all.end()) : replicated->with;
  std::erase(others, ctx.self());
  return others;
}

void Sessions::on_message(Ctx& ctx, NodeId from, const Visit& visit) {
  switch (visit.wish) {
    case Wish::log_in: return log_in(ctx, from, visit);
    case Wish::log_out: log_out(ctx, visit); return answer(ctx, from, visit, Verdict::ok);
    case Wish::page: return serve(ctx, from, visit);
  }
}

void Sessions::log_in(Ctx& ctx, NodeId visitor, const Visit& visit) {
  Visit known = visit;
  known.cookies.session = ctx.random().next() | 1;
  known.cookies.expires = 0;
  const auto& kept_by = ctx.config().kept_by;
  if (const auto* store = std::get_if<Store>(&kept_by))
    return admin::tell<Port>(ctx, store->at,
                             Keep{known.cookies.session, wait_for_store(ctx, *store, visitor, known)});
  if (const auto* token = std::get_if<Token>(&kept_by))
    known.cookies.expires = ns(ctx.wall() + token->lifetime);
  else sessions_.insert(known.cookies.session);
  for (const NodeId other : others(ctx)) admin::tell<Port>(ctx, other, Keep{known.cookies.session, 0});
  answer(ctx, visitor, known, Verdict::ok);
}

/// Of a token there is nothing to forget.
void Sessions::log_out(Ctx& ctx, const Visit& visit) {
  sessions_.erase(visit.cookies.session);
  if (const auto* store = std::get_if<Store>(&ctx.config().kept_by))
    admin::tell<Port>(ctx, store->at, Forget{visit.cookies.session});
  for (const NodeId other : others(ctx)) admin::tell<Port>(ctx, other, Forget{visit.cookies.session});
}

void Sessions::serve(Ctx& ctx, NodeId visitor, const Visit& visit) {
  const auto& kept_by = ctx.config().kept_by;
  if (const auto* store = std::get_if<Store>(&kept_by))
    return admin::tell<Port>(ctx, store->at,
                             LookFor{visit.cookies.session, wait_for_store(ctx, *store, visitor, visit)});
  if (std::holds_alternative<Token>(kept_by))
    return answer(ctx, visitor, visit,
                  ns(ctx.wall()) < visit.cookies.expires ? Verdict::ok : Verdict::expired);
  answer(ctx, visitor, visit, sessions_.contains(visit.cookies.session) ? Verdict::ok : Verdict::unknown);
}

void Sessions::answer(Ctx& ctx, NodeId visitor, const Visit& visit, Verdict verdict) const {
  serving::reply(ctx, visitor, visits::Visited{visit.number, verdict, visit.cookies});
}

std::uint64_t Sessions::wait_for_store(Ctx& ctx, const Store& store, NodeId visitor, const Visit& visit) {
  asked_[++next_] = {visitor, visit, ctx.now()};
  ctx.arm(Timer::store, store.timeout, About{next_});
  return next_;
}

void Sessions::on_timer(Ctx& ctx, Timer, About subject) {
  const auto late = asked_.extract(subject.value);
  if (const auto* store = std::get_if<Store>(&ctx.config().kept_by)) {
    ctx.missing(store->at, late.mapped().since);
    admin::hang_up(ctx, store->at);
  }
  answer(ctx, late.mapped().visitor, late.mapped().visit, Verdict::failed);
}

void Sessions::on_message(Ctx& ctx, NodeId, const Found& found) {
  const auto asked = asked_.extract(found.number);
  if (asked.empty()) return;
  ctx.disarm(Timer::store, About{found.number});
  answer(ctx, asked.mapped().visitor, asked.mapped().visit, found.is_known ? Verdict::ok : Verdict::unknown);
}

void Sessions::on_message(Ctx& ctx, NodeId from, const Keep& keep) {
  sessions_.insert(keep.session);
  if (keep.number != 0) admin::reply(ctx, from, Found{keep.number, true});
}

void Sessions::on_message(Ctx&, NodeId, const Forget& forget) { sessions_.erase(forget.session); }

void Sessions::on_message(Ctx& ctx, NodeId from, const LookFor& look) {
  admin::reply(ctx, from, Found{look.number, sessions_.contains(look.session)});
}

void Sessions::on_message(Ctx& ctx, NodeId from, const AskForAll&) {
  // It has restarted, so it does not know the connection to it.
  if (!sessions_.empty()) admin::hang_up(ctx, from);
  if (!sessions_.empty()) admin::reply(ctx, from, All{{sessions_.begin(), sessions_.end()}});
}

void Sessions::on_message(Ctx&, NodeId, const All& all) {
  sessions_.insert(all.sessions.begin(), all.sessions.end());
}

void Sessions::on_message(Ctx& ctx, NodeId from, const serving::Request& request) {
  serving::reply(ctx, from, serving::Reply{request.number, serving::Result::ok});
}

void Sessions::on_message(Ctx& ctx, NodeId from, const serving::Check& check) {
  serving::reply(ctx, from, serving::Checked{check.number, true});
}

void Sessions::on_message(Ctx& ctx, NodeId from, const serving::AskLoad&) {
  ctx.send(from, serving::LoadIs{static_cast<std::uint32_t>(asked_.size())});
}

void Sessions::badge(const Sessions& self, Badge& b) {
  b.items({.noun = {"session|sessions", "sesión|sesiones"}, .staying = self.sessions_.size()});
}

void Sessions::observe(Observed<Sessions>& o) {
  o.number("sessions", [](const Sessions& s) { return s.sessions_.size(); },
           {"log-ins that it stores", "sesiones que guarda"});
}

}  // namespace netsplit::sessions

namespace netsplit::protocols {
ProtocolInfo sessions() { return describe<Sessions>(); }
}  // namespace netsplit::protocols
