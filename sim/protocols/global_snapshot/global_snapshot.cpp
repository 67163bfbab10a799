#include "sim/protocols/global_snapshot/global_snapshot.hpp"

#include <utility>

#include "sim/base/sorted_set.hpp"
#include "sim/protocols/services/arrivals.hpp"

namespace netsplit::global_snapshot {
namespace {

using Ctx = Context<GlobalSnapshot>;

constexpr Duration kLateMarkerDelay = std::chrono::milliseconds{500};
constexpr std::uint64_t kLargestRandomPaymentUsd = 20;

/// A lane delivers in order and without loss. Datagrams do neither.
Lane channel(const Ctx& ctx) { return ctx.config().is_ordered ? Lane("channel") : Lane{}; }

}  // namespace

void GlobalSnapshot::on_start(Ctx& ctx) {
  // A bank that has lost its state stays out, so it has no channels.
  if (ctx.has_restarted()) return ctx.meet_limit(kLostState);
  is_open_ = true;
  opening_ = balance_ = ctx.config().balance;
  incoming_ = outgoing_ = ctx.neighbours();
  for (const NodeId neighbour : outgoing_) ctx.send(neighbour, Hello{}, channel(ctx));
  arm_arrival(ctx, Timer::pay, ctx.config().rate);
}

void GlobalSnapshot::on_timer(Ctx& ctx, Timer timer) {
  switch (timer) {
    case Timer::pay: return pay_at_random(ctx);
    case Timer::late_markers: return send_markers(ctx);
  }
}

/// A marker after lost payments would close the channel without them.
void GlobalSnapshot::on_broken(Ctx& ctx, NodeId peer) {
  erase(outgoing_, peer);
  ctx.meet_limit(kLostState);
}

// The computation.

void GlobalSnapshot::on_command(Ctx& ctx, const Pay& pay) {
  if (!contains(outgoing_, pay.to)) return ctx.mark(HasNoChannel{pay.to});
  balance_.micro_usd -= pay.amount.micro_usd;
  ctx.send(pay.to, Payment{pay.amount, part_.has_value()}, channel(ctx));
}

void GlobalSnapshot::pay_at_random(Ctx& ctx) {
  if (outgoing_.empty()) return;
  const NodeId to = outgoing_[static_cast<std::size_t>(ctx.random().below(outgoing_.size()))];
  const auto usd = static_cast<std::int64_t>(1 + ctx.random().below(kLargestRandomPaymentUsd));
  on_command(ctx, Pay{to, Money{usd * kMicroUsdInUsd}});
  arm_arrival(ctx, Timer::pay, ctx.config().rate);
}

void GlobalSnapshot::on_message(Ctx& ctx, NodeId from, const Payment& payment) {
  if (!contains(incoming_, from)) return;
  balance_.micro_usd += payment.amount.micro_usd;
  if (!part_ && payment.is_after_cut) {
    ctx.mark(CrossesBackwards{payment.amount, from});
    ctx.add(kBackwardPayments, 1);
  }
  if (!part_ || ctx.config().bug == Bug::no_channels) return;
  // The payment left before its payer recorded, and arrives after this node did. Neither balance has it.
  if (contains(part_->open, from) || (ctx.config().bug == Bug::closes_late && !part_->open.empty())) {
    part_->in_transit[from].micro_usd += payment.amount.micro_usd;
    ctx.mark(InTransit{payment.amount, from});
    ctx.add(kRecordedMoney, payment.amount);
  }
}

// The snapshot.

void GlobalSnapshot::on_command(Ctx& ctx, const Start&) {
  if (part_ || !is_open_) return;
  record(ctx);
  if (incoming_.empty()) ctx.mark(Finishes{});
}

/// The marker-sending rule: a marker leaves on each channel before any further payment.
void GlobalSnapshot::record(Ctx& ctx) {
  CHECK(!part_, "a node records once");
  part_ = Part{balance_, incoming_, {}};
  ctx.mark(Records{balance_});
  ctx.add(kRecordedMoney, balance_);
  if (ctx.config().bug == Bug::late_marker) ctx.arm(Timer::late_markers, kLateMarkerDelay);
  else send_markers(ctx);
}

void GlobalSnapshot::send_markers(Ctx& ctx) const {
  for (const NodeId neighbour : outgoing_) ctx.send(neighbour, Marker{}, channel(ctx));
}

/// The marker-receiving rule: the first marker makes the node record, and each one closes its channel.
void GlobalSnapshot::on_message(Ctx& ctx, NodeId from, const Marker&) {
  if (!contains(part_ ? part_->open : incoming_, from)) return;
  if (!part_) record(ctx);
  erase(part_->open, from);
  if (part_->open.empty()) ctx.mark(Finishes{});
}

Money GlobalSnapshot::Part::total() const {
  Money sum = balance;
  for (const auto& [payer, amount] : in_transit) sum.micro_usd += amount.micro_usd;
  return sum;
}

}  // namespace netsplit::global_snapshot

namespace netsplit::protocols {
ProtocolInfo global_snapshot() { return describe<global_snapshot::GlobalSnapshot>(); }
}  // namespace netsplit::protocols
