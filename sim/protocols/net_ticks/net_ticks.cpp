#include "sim/protocols/net_ticks/net_ticks.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/services/lost_connection.hpp"

namespace netsplit {

static_assert(Protocol<NetTicks>);

namespace {

constexpr Text kSilent{"nothing arrived on the connection for {0} ticks of {1}",
                       "no llegó nada por la conexión en {0} tics de {1}"};
constexpr Text kNeedsName{"net-ticks needs a name for its connection: write \"lane\": \"dist\"",
                          "net-ticks necesita un nombre para su conexión: escriba \"lane\": \"dist\""};

}  // namespace

std::vector<Mismatch> NetTicks::mismatches(const Config& config, const Surroundings&) {
  if (config.lane.none()) return {{say(kNeedsName), {}}};
  return {};
}

void NetTicks::on_start(Context<NetTicks>& ctx) {
  const Config& config = ctx.config();
  monitored_ = watched_by(ctx.self(), ctx.peers(), config.monitor);
  for (const NodeId peer : monitored_) ctx.open(peer, config.lane, {.set_up = config.set_up});
  tick_from_now(ctx);
}

std::vector<NetTicks::Line>::iterator NetTicks::line_with(NodeId peer) {
  return std::lower_bound(lines_.begin(), lines_.end(), peer,
                          [](const Line& line, NodeId p) { return line.peer < p; });
}

void NetTicks::on_connected(Context<NetTicks>& ctx, NodeId peer, Lane lane) {
  if (lane != ctx.config().lane) return;
  const auto at = line_with(peer);
  if (at == lines_.end() || at->peer != peer) lines_.insert(at, Line{.peer = peer, .heard = ctx.now()});
  ctx.disarm(Timer::retry, peer);
  if (!contains(suspected_, peer)) return;
  std::erase(suspected_, peer);
  ctx.mark(NetTicksRestore{peer});
  ctx.indicate(Restore{peer});
}

void NetTicks::on_ended(Context<NetTicks>& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  if (lane != ctx.config().lane) return;
  std::erase_if(lines_, [&](const Line& line) { return line.peer == peer; });
  if (!contains(monitored_, peer)) return;
  ctx.arm(Timer::retry, ctx.config().retry, peer);
  if (!contains(suspected_, peer)) suspect(ctx, peer, lost_connection(why));
}

void NetTicks::suspect(Context<NetTicks>& ctx, NodeId peer, const UserText& why) {
  insert(suspected_, peer);
  ctx.mark(NetTicksSuspect{peer}, {why, {}});
  ctx.indicate(Suspect{peer, 0});
}

void NetTicks::on_message(Context<NetTicks>& ctx, NodeId from, const NetTick&) {
  if (const auto line = line_with(from); line != lines_.end() && line->peer == from) line->heard = ctx.now();
}

void NetTicks::on_timer(Context<NetTicks>& ctx, Timer timer, About subject) {
  if (timer == Timer::tick) return look_at_lines(ctx);
  ctx.open(subject.node(), ctx.config().lane, {.set_up = ctx.config().set_up});
}

/// Whoever has sent nothing for so many ticks is lost; a line on which nothing went out gets a tick. Source:
/// Erlang/OTP, send_tick() of dist_util.
void NetTicks::look_at_lines(Context<NetTicks>& ctx) {
  const Config& config = ctx.config();
  for (Line& line : lines_) {
    const ConnectionState now = ctx.connection(line.peer, config.lane);
    line.quiet = now.received == line.received ? line.quiet + 1 : 0;
    line.received = now.received;
    if (line.quiet >= config.intensity) {
      ctx.missing(line.peer, line.heard);
      if (contains(monitored_, line.peer) && !contains(suspected_, line.peer))
        suspect(ctx, line.peer, say(kSilent, config.intensity, duration_text(tick(config))));
      ctx.close(line.peer, config.lane);
      continue;
    }
    const bool is_idle = now.sent == line.sent && now.queued == Bytes{0};
    line.sent = now.sent;
    if (!is_idle) continue;
    ctx.send(line.peer, NetTick{}, config.lane);
    ++line.sent;
  }
}

void NetTicks::on_configured(Context<NetTicks>& ctx) { tick_from_now(ctx); }

void NetTicks::tick_from_now(Context<NetTicks>& ctx) {
  const Duration period = tick(ctx.config());
  ctx.arm_every(Timer::tick, first_period(ctx, ctx.config().phase, period), period, {});
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo net_ticks() { return describe<NetTicks>(); }
}  // namespace netsplit::protocols
