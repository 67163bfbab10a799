#include "sim/protocols/clock_sync/clock_sync.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/say.hpp"

namespace netsplit::clock_sync {
namespace {

using Ctx = Context<ClockSync>;

constexpr Text kHasPassed{"the reading minus the bound has passed that stamp",
                          "la lectura menos la cota ha superado esa marca"},
    kTooEarly{"the parameter bug cuts the wait short", "el parámetro bug acorta la espera"};

/// The most that the true time can differ from a time that a drifting clock has measured, rounded up.
Duration largest_drift(Duration measured, Probability max_drift) {
  if (max_drift.value == 0) return Duration{0};
  const double drift = static_cast<double>(ns(measured)) * max_drift.value / (1 - max_drift.value);
  return Duration{static_cast<std::int64_t>(std::ceil(drift)) + 1};
}

}  // namespace

void ClockSync::on_start(Ctx& ctx) {
  server_ = ctx.config().server == kNobody ? ctx.peers().front() : ctx.config().server;
  is_server_ = server_ == ctx.self();
  if (is_server_ || ctx.config().poll == Duration{0}) return;
  on_command(ctx, Sync{});
  ctx.arm_every(Timer::poll, ctx.config().poll);
}

void ClockSync::on_timer(Ctx& ctx, Timer timer, About about) {
  switch (timer) {
    case Timer::poll: return on_command(ctx, Sync{});
    case Timer::commit_wait: return wait_or_confirm(ctx, about.operation());
  }
}

// Cristian's method.

void ClockSync::on_command(Ctx& ctx, const Sync&) {
  if (!is_server_) ctx.send(server_, AskTime{ctx.now()});
}

void ClockSync::on_message(Ctx& ctx, NodeId from, const AskTime& ask) {
  ctx.send(from, Time{ask.asked, ctx.wall().time_since_epoch()});
}

/// The client cannot know how the round trip was divided, so it assumes halves.
void ClockSync::on_message(Ctx& ctx, NodeId, const Time& answer) {
  if (sample_ && answer.asked <= sample_->asked) return;
  // The old estimate has drifted furthest now.
  read_clock(ctx);
  const Duration round_trip = ctx.now() - answer.asked;
  const Duration reading =
      answer.time + (ctx.config().bug == Bug::ignores_delay ? Duration{0} : round_trip / 2);
  // The answer took at least min-delay, and at most the round trip less min-delay.
  if (round_trip < 2 * ctx.config().min_delay) ctx.meet_limit(kTooFast);
  const Duration bound = std::max(round_trip - round_trip / 2 - ctx.config().min_delay, Duration{0});
  sample_ = {answer.asked, ctx.now(), WallTime{reading}, bound};
  ctx.mark(Adjusts{reading, answer.time, round_trip});
  read_clock(ctx);
}

/// The estimate runs on the monotonic clock, so a step of the wall clock does not move it.
std::optional<ClockSync::Interval> ClockSync::interval(LocalTime now, WallTime wall,
                                                       const Config& config) const {
  if (is_server_) return Interval{wall};
  if (!sample_) return {};
  Duration bound = sample_->bound;
  if (config.bug != Bug::ignores_drift) bound += largest_drift(now - sample_->asked, config.max_drift);
  return Interval{sample_->estimate + (now - sample_->answered), bound};
}

/// Records the reading. See sim/check/histories/timestamps.cpp.
std::optional<ClockSync::Interval> ClockSync::read_clock(Ctx& ctx) const {
  const auto now = interval(ctx.now(), ctx.wall(), ctx.config());
  if (now) ctx.history(ctx.invoke(kRead, 0, ns(now->reading)), Outcome::ok, kRead, 0, ns(now->bound));
  return now;
}

// Commit wait.

/// The stamp is the latest time that it can be, so it is not in the past.
void ClockSync::on_command(Ctx& ctx, const Write& write) {
  const auto now = read_clock(ctx);
  if (!now) {
    ctx.add(kRefusedWrites, 1);
    return ctx.mark(LacksBound{});
  }
  last_stamp_ = now->latest();
  const OperationId id = ctx.invoke(kWrite, 0, ns(last_stamp_));
  writes_[id] = {last_stamp_, ctx.now(), write.then};
  ctx.mark(Stamps{last_stamp_.time_since_epoch(), now->reading.time_since_epoch(), now->bound});
  ctx.measure(kBound, now->bound);
  wait_or_confirm(ctx, id);
}

/// The write is confirmed when its stamp is certainly in the past. Every later write then gets a larger one.
void ClockSync::wait_or_confirm(Ctx& ctx, OperationId id) {
  const OpenWrite write = writes_.at(id);
  const auto now = interval(ctx.now(), ctx.wall(), ctx.config());
  CHECK(now.has_value(), "a node with an open write has a bound");
  const WallTime passed = ctx.config().bug == Bug::half_wait ? now->reading : now->earliest();
  // The bound can grow during the wait, so the timer checks again.
  if (passed <= write.stamp && ctx.config().bug != Bug::no_wait)
    return ctx.arm(Timer::commit_wait, write.stamp - passed + Duration{1}, About{id});
  writes_.erase(id);
  ctx.history(id, Outcome::ok, kWrite, 0, ns(write.stamp));
  ctx.mark(Confirms{write.stamp.time_since_epoch()},
           {say(now->earliest() > write.stamp ? kHasPassed : kTooEarly)});
  ctx.measure(kWait, ctx.now() - write.began);
  if (write.then != kNobody) ctx.send(write.then, YourTurn{});
}

}  // namespace netsplit::clock_sync

namespace netsplit::protocols {
ProtocolInfo clock_sync() { return describe<clock_sync::ClockSync>(); }
}  // namespace netsplit::protocols
