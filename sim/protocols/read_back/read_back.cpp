#include "sim/protocols/read_back/read_back.hpp"

#include <algorithm>

namespace netsplit {

static_assert(Protocol<ReadBack>);

namespace {

/// All of a proportion, in its base unit.
constexpr std::int64_t kAllFresh = 1'000'000'000'000;

}  // namespace

void ReadBack::Config::fields(Fields<Config>& f) {
  f("after", &Config::after,
    {"time from the acknowledgement of a write to the read",
     "tiempo desde la confirmación de una escritura hasta la lectura"});
  f("versions", &Config::versions,
    {"how many of the last writes count as fresh", "cuántas de las últimas escrituras valen como recientes"})
      .at_least(1);
  f("pause", &Config::pause,
    {"time from the end of a read to the next write",
     "tiempo desde el final de una lectura hasta la escritura siguiente"});
  f("patience", &Config::patience, {"timeout of an operation", "tiempo máximo de espera de una operación"})
      .at_least(std::chrono::microseconds{1})
      .awaits_answer()
      .may_raise();
}

void ReadBack::on_start(Context<ReadBack>& ctx) {
  const Peers clients = ctx.peers(), servers = ctx.peers<RegisterPort>();
  place_ = std::lower_bound(clients.begin(), clients.end(), ctx.self()) - clients.begin();
  clients_ = static_cast<std::int64_t>(clients.size());
  for (const NodeId wanted : {ctx.self(), ctx.near()})
    if (server_ == kNobody && std::binary_search(servers.begin(), servers.end(), wanted)) server_ = wanted;
  if (servers.empty()) return;
  if (server_ == kNobody) server_ = servers[static_cast<std::size_t>(place_) % servers.size()];
  ctx.arm(Timer::write, ctx.config().pause);
}

void ReadBack::on_timer(Context<ReadBack>& ctx, Timer timer) {
  if (timer == Timer::write) return write(ctx);
  if (timer == Timer::read) return read(ctx);
  // A read that nobody answered has changed nothing; a write may have.
  end(ctx, call_ == RegisterCall::put ? Outcome::info : Outcome::fail, value_);
  ctx.arm(Timer::write, ctx.config().pause);
}

void ReadBack::write(Context<ReadBack>& ctx) {
  call_ = RegisterCall::put;
  value_ = durable.writes++ * clients_ + place_ + 1;
  waits_for_ = ctx.invoke(static_cast<std::size_t>(call_), place_, value_);
  ctx.send(server_, Put{waits_for_, waits_for_, place_, value_, ctx.wall()});
  ctx.arm(Timer::patience, ctx.config().patience);
}

void ReadBack::read(Context<ReadBack>& ctx) {
  call_ = RegisterCall::get;
  waits_for_ = ctx.invoke(static_cast<std::size_t>(call_), place_, kUnwritten);
  ctx.send(server_, Get{waits_for_, place_});
  ctx.arm(Timer::patience, ctx.config().patience);
}

void ReadBack::end(Context<ReadBack>& ctx, Outcome outcome, std::int64_t value) {
  ctx.history(waits_for_, outcome, static_cast<std::size_t>(call_), place_, value);
  ctx.disarm(Timer::patience);
  waits_for_ = kNoOperation;
}

void ReadBack::on_message(Context<ReadBack>& ctx, NodeId, const PutOk& reply) {
  if (reply.operation != waits_for_) return;
  end(ctx, Outcome::ok, value_);
  if (ctx.config().after == Duration{0}) return read(ctx);
  ctx.arm(Timer::read, ctx.config().after);
}

void ReadBack::on_message(Context<ReadBack>& ctx, NodeId, const GetOk& reply) {
  if (reply.operation != waits_for_) return;
  end(ctx, Outcome::ok, reply.value);
  // Its values are clients_ apart; an unwritten key is behind all writes.
  const std::int64_t behind = (value_ - reply.value + clients_ - 1) / clients_;
  const bool is_fresh = behind < std::int64_t{ctx.config().versions};
  stale_ += is_fresh ? 0 : 1;
  ctx.measure(0, is_fresh ? kAllFresh : 0);
  ctx.measure(1, behind);
  ctx.arm(Timer::write, ctx.config().pause);
}

/// It asks the same server again the next time.
void ReadBack::on_message(Context<ReadBack>& ctx, NodeId, const NotPrimary& reply) {
  if (reply.operation != waits_for_) return;
  end(ctx, Outcome::fail, value_);
  ctx.arm(Timer::write, ctx.config().pause);
}

void ReadBack::badge(const ReadBack& self, Badge& b) {
  b.stored({"written", "escritos"}, static_cast<std::uint64_t>(self.durable.writes));
  b.harm({"stale", "antiguas"}, static_cast<std::uint64_t>(self.stale_));
}

void ReadBack::observe(Observed<ReadBack>& o) {
  o.number("written", [](const ReadBack& c) { return c.durable.writes; },
           {"writes that it has begun", "escrituras que ha empezado"});
  o.number("stale", [](const ReadBack& c) { return c.stale_; },
           {"reads that returned a stale value", "lecturas que devolvieron un valor antiguo"});
}

namespace protocols {
ProtocolInfo read_back() { return describe<ReadBack>(); }
}  // namespace protocols

}  // namespace netsplit
