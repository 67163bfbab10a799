#include "sim/protocols/swim/swim.hpp"

#include <utility>

namespace netsplit::swim {

static_assert(Protocol<Swim>);

namespace {

/// All, in the base unit of a share.
constexpr std::int64_t kWholeShare = 1'000'000'000'000;
/// The addresses with which a member joins. Three is the usual number of Consul's servers.
constexpr std::size_t kJoinAddresses = 3;

}  // namespace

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
  // The join. It tells a member that starts late whom the others have removed, perhaps itself.
  if (ctx.config().like != Program::none)
    for (const NodeId peer : some_alive(ctx, kJoinAddresses, kNobody)) push_pull(ctx, peer);
}

void Swim::on_message(Ctx& ctx, NodeId from, const Ping& ping) {
  hear(ctx, ping.updates);
  // The sender may have missed a refutation that nobody passes on any more. Then only this ack corrects it.
  for (const Update& news : ping.updates)
    if (news.member == self_ && news.state == State::faulty && reconnect_ != Duration{0} &&
        ctx.config().like == Program::none)
      buffer_.add(known_[self_]);
  ctx.send(from, Ack{ctx.self(), ping.initiator, ping.sequence, news_for(ctx, from)});
}

void Swim::on_message(Ctx& ctx, NodeId from, const PingReq& request) {
  hear(ctx, request.updates);
  ctx.send(request.target, Ping{from, request.sequence, news_for(ctx, request.target)});
  if (ctx.config().awareness_max_multiplier == 1) return;
  helped_[from] = request.sequence;
  ctx.arm(Timer::nack, ctx.config().timeout, from);
}

void Swim::on_message(Ctx& ctx, NodeId, const Ack& ack) {
  hear(ctx, ack.updates);
  if (const auto helped = helped_.find(ack.initiator);
      helped != helped_.end() && helped->second == ack.sequence) {
    helped_.erase(helped);
    ctx.disarm(Timer::nack, ack.initiator);
  }
  if (ack.initiator != ctx.self())
    return ctx.send(ack.initiator,
                    Ack{ack.target, ack.initiator, ack.sequence, news_for(ctx, ack.initiator)});
  if (ack.sequence == round_.sequence && ack.target == round_.target) round_.acked = true;
}

void Swim::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::period:
      if (!round_.acked && round_.further_periods > 0) {
        --round_.further_periods;
        return;
      }
      end_round(ctx);
      return begin_round(ctx);
    case Timer::gossip: return gossip(ctx, ctx.config().gossip_nodes);
    case Timer::push_pull:
      for (const NodeId peer : some_alive(ctx, 1, kNobody)) push_pull(ctx, peer);
      return push_pull_later(ctx);
    case Timer::nack: return send_nack(ctx, subject.node());
    case Timer::tcp_timeout: return end_push_pull(ctx, subject.node());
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
  if (std::exchange(gossip_interval_, config.gossip_interval) != config.gossip_interval) {
    if (gossip_interval_ == Duration{0}) ctx.disarm(Timer::gossip);
    else ctx.arm_every(Timer::gossip, draw_phase(ctx.random(), gossip_interval_), gossip_interval_, {});
  }
  if (std::exchange(push_pull_interval_, config.push_pull_interval) != config.push_pull_interval) {
    if (push_pull_interval_ == Duration{0}) ctx.disarm(Timer::push_pull);
    else ctx.arm(Timer::push_pull, push_pull_interval_ + draw_phase(ctx.random(), push_pull_interval_));
  }
  if (reconnect_ == config.reconnect) return;
  reconnect_ = config.reconnect;
  if (reconnect_ == Duration{0}) ctx.disarm(Timer::reconnect);
  else ctx.arm_every(Timer::reconnect, first_period(ctx, config.phase, reconnect_), reconnect_, {});
}

void Swim::end_round(Ctx& ctx) {
  if (round_.target == kNobody) return;
  ++rounds_;
  ctx.measure(kNoAck, round_.acked ? 0 : kWholeShare);
  end_tcp_ping(ctx);
  if (round_.acked) return change_awareness(ctx, -1);
  ++failed_rounds_;
  change_awareness(
      ctx, round_.helpers.empty() ? 1 : std::max<std::int64_t>(std::ssize(round_.helpers) - round_.nacks, 0));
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
  round_.further_periods = awareness_;
  Ping ping{ctx.self(), round_.sequence, news_for(ctx, round_.target)};
  // memberlist tells a suspect of the suspicion in each ping, so that it can refute at once.
  if (const Update known = known_[round_.target];
      known.state == State::suspect && ctx.config().like != Program::none)
    ping.updates.push_back(known);
  ctx.send(round_.target, ping);
  ctx.arm(Timer::timeout, ctx.config().timeout);
}

void Swim::ask_others(Ctx& ctx) {
  if (round_.acked || round_.target == kNobody) return;
  round_.helpers = ctx.config().like != Program::none
                       ? some_alive(ctx, ctx.config().indirect, round_.target)
                       : order_.some(ctx.random(), ctx.config().indirect, round_.target);
  if (ctx.config().tcp_pings) ping_by_tcp(ctx);
  round_.asked = ctx.now();
  for (const NodeId helper : round_.helpers)
    ctx.send(helper, PingReq{round_.target, round_.sequence, news_for(ctx, helper)});
}

/// The paper's protocol pings a removed member, which then refutes with its ack. Serf exchanges whole lists
/// with it. Serf skips attempts, so that the cluster makes about one for each removed member and interval.
void Swim::try_to_reconnect(Ctx& ctx) {
  NodeSet faulty = members_in(State::faulty);
  std::erase_if(faulty, [&](NodeId member) { return known_[member].is_farewell(); });
  if (faulty.empty()) return;
  const NodeId one = faulty[static_cast<std::size_t>(ctx.random().below(faulty.size()))];
  if (ctx.config().like == Program::none) ctx.send(one, Ping{ctx.self(), 0, news_for(ctx, one)});
  else if (ctx.random().below(order_.size() + 1) < faulty.size()) push_pull(ctx, one);
}

}  // namespace netsplit::swim

namespace netsplit::protocols {
ProtocolInfo swim() { return describe<Swim>(); }
}  // namespace netsplit::protocols
