#include "sim/protocols/heartbeat/heartbeat.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/services/clock_jump.hpp"
#include "sim/protocols/services/lost_connection.hpp"

namespace netsplit {

static_assert(Protocol<Heartbeat>);

namespace {

constexpr Text kNoLane{"broken-lane does nothing without a lane: write \"lane\": \"beats\"",
                       "broken-lane no hace nada sin un carril: escriba \"lane\": \"beats\""};
constexpr Text kNoConnection{"connection needs a lane: write \"lane\": \"beats\"",
                             "connection necesita un carril: escriba \"lane\": \"beats\""};
constexpr Text kClockOfBeats{
    "clock has no effect with alive-on any-traffic: other traffic is timed only with the monotonic clock",
    "clock no tiene efecto con alive-on any-traffic: la llegada del resto del tráfico solo se mide "
    "con el reloj monótono"};
constexpr Text kLaneBroke{"the lane to that node broke", "se rompió el carril hacia ese nodo"};
constexpr Text kSuspectsAll{
    "timeout {0} is not longer than interval {1}: every node is suspected between two heartbeats",
    "timeout {0} no es mayor que interval {1}: entre dos latidos se sospecha de todos los nodos"};

}  // namespace

std::vector<UserText> Heartbeat::advise(const Config& config, const Surroundings& around) {
  std::vector<UserText> advice;
  // The timeout must suit the intervals of the other nodes.
  Duration interval = around.deployment == nullptr ? config.interval : Duration::max();
  for (const NodeId node : around.deployment == nullptr ? NodeSet{} : around.deployment->groups())
    if (const Config* other = around.deployment->config<Heartbeat>(node);
        other != nullptr && (node != around.first || around.count > 1 || around.nodes == 1))
      interval = std::min(interval, other->interval);
  if (config.timeout <= interval)
    advice.push_back(say(kSuspectsAll, duration_text(config.timeout), duration_text(interval)));
  return advice;
}

std::vector<Mismatch> Heartbeat::mismatches(const Config& config, const Surroundings&) {
  std::vector<Mismatch> found;
  if (config.broken_lane == BrokenLane::suspects && config.lane.none()) found.push_back({say(kNoLane), {}});
  if (config.connection && config.lane.none()) found.push_back({say(kNoConnection), {}});
  if (config.clock == SilenceClock::wall && config.alive_on == SignOfLife::any_traffic)
    found.push_back({say(kClockOfBeats), {}});
  return found;
}

void Heartbeat::on_start(Context<Heartbeat>& ctx) {
  begin_watching(ctx);
  send_beats(ctx);
}

void Heartbeat::on_message(Context<Heartbeat>& ctx, NodeId from, const Beat&) {
  const auto watched = std::lower_bound(monitored_.begin(), monitored_.end(), from);
  if (watched == monitored_.end() || *watched != from) return;
  const auto place = static_cast<std::size_t>(watched - monitored_.begin());
  const Duration silence = ctx.now() - heard_[place];
  heard_[place] = ctx.now();
  if (!ahead_.empty()) ahead_[place] = ahead_of(ctx.now(), ctx.wall());
  ctx.arm(Timer::deadline, ctx.config().timeout, from);
  if (contains(suspected_, from)) trust(ctx, from, silence);
}

void Heartbeat::trust(Context<Heartbeat>& ctx, NodeId peer, Duration silence) {
  std::erase(suspected_, peer);
  ctx.mark(HeartbeatRestore{peer, silence});
  ctx.indicate(Restore{peer});
}

LocalTime Heartbeat::last_sign(Context<Heartbeat>& ctx, std::size_t place) const {
  if (ctx.config().alive_on == SignOfLife::beats) return heard_[place];
  return std::max(heard_[place], ctx.heard(monitored_[place]));
}

/// Whoever is suspected and has sent something since is trusted again. Traffic that is no beat tells no
/// protocol that it came, so this is looked up with each beat that the node sends.
void Heartbeat::restore_whoever_speaks(Context<Heartbeat>& ctx) {
  for (std::size_t place = 0; place < monitored_.size(); ++place) {
    const NodeId peer = monitored_[place];
    const LocalTime sign = last_sign(ctx, place);
    if (!contains(suspected_, peer) || sign + ctx.config().timeout <= ctx.now()) continue;
    const Duration silence = sign - heard_[place];
    heard_[place] = sign;
    ctx.arm(Timer::deadline, sign + ctx.config().timeout - ctx.now(), peer);
    trust(ctx, peer, silence);
  }
}

void Heartbeat::on_timer(Context<Heartbeat>& ctx, Timer timer, About subject) {
  const bool any_traffic = ctx.config().alive_on == SignOfLife::any_traffic;
  if (timer == Timer::beat) {
    if (any_traffic) restore_whoever_speaks(ctx);
    else if (!ahead_.empty()) suspect_by_wall_clock(ctx);
    return send_beats(ctx);
  }
  const NodeId peer = subject.node();
  const auto watched = std::lower_bound(monitored_.begin(), monitored_.end(), peer);
  const auto place = static_cast<std::size_t>(watched - monitored_.begin());
  const LocalTime heard = last_sign(ctx, place);
  if (any_traffic && heard + ctx.config().timeout > ctx.now())
    return ctx.arm(Timer::deadline, heard + ctx.config().timeout - ctx.now(), peer);
  // Set back, it has yet to show the end of the term.
  const Duration rest = ctx.config().timeout - (ctx.now() - heard) - jump_since_beat(ctx, place);
  if (rest > Duration{0}) return ctx.arm(Timer::deadline, rest, peer);
  const auto missed = static_cast<std::uint32_t>((ctx.now() - heard) / ctx.config().interval);
  insert(suspected_, peer);
  ctx.missing(peer, heard);
  ctx.mark(HeartbeatSuspect{peer, missed});
  ctx.indicate(Suspect{peer, missed});
}

Duration Heartbeat::jump_since_beat(Context<Heartbeat>& ctx, std::size_t place) const {
  return ahead_.empty() ? Duration{0} : ahead_of(ctx.now(), ctx.wall()) - ahead_[place];
}

/// No timer runs on the wall clock: whether it has jumped over the end of a term is looked up with each beat
/// that the node sends.
void Heartbeat::suspect_by_wall_clock(Context<Heartbeat>& ctx) {
  for (std::size_t place = 0; place < monitored_.size(); ++place) {
    const NodeId peer = monitored_[place];
    const Duration silence = ctx.now() - heard_[place], jump = jump_since_beat(ctx, place);
    if (jump <= Duration{0} || silence + jump < ctx.config().timeout || contains(suspected_, peer)) continue;
    ctx.disarm(Timer::deadline, peer);
    insert(suspected_, peer);
    const auto missed = static_cast<std::uint32_t>(silence / ctx.config().interval);
    ctx.mark(HeartbeatSuspect{peer, missed}, {clock_jumped(silence + jump, silence), {kNoEvent}});
    ctx.indicate(Suspect{peer, missed});
  }
}

void Heartbeat::on_broken(Context<Heartbeat>& ctx, NodeId peer) { take_for_lost(ctx, peer, say(kLaneBroke)); }

void Heartbeat::on_ended(Context<Heartbeat>& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  if (lane == ctx.config().lane) take_for_lost(ctx, peer, lost_connection(why));
}

void Heartbeat::on_connected(Context<Heartbeat>& ctx, NodeId peer, Lane lane) {
  const Config& config = ctx.config();
  if (config.connection && lane == config.lane && contains(watchers_, peer)) ctx.send(peer, Beat{}, lane);
}

void Heartbeat::take_for_lost(Context<Heartbeat>& ctx, NodeId peer, const UserText& why) {
  if (ctx.config().broken_lane == BrokenLane::waits || !contains(monitored_, peer) ||
      contains(suspected_, peer))
    return;
  ctx.disarm(Timer::deadline, peer);
  insert(suspected_, peer);
  ctx.mark(HeartbeatSuspect{peer, 0}, {why, {}});
  ctx.indicate(Suspect{peer, 0});
}

/// A new interval begins with a beat at once; a new timeout counts from now on. Whoever was suspected and is
/// still watched stays suspected until it beats.
void Heartbeat::on_configured(Context<Heartbeat>& ctx) {
  const NodeSet suspected = suspected_;
  const Duration interval = interval_;
  for (const NodeId peer : monitored_) ctx.disarm(Timer::deadline, peer);
  begin_watching(ctx);
  for (const NodeId peer : suspected) {
    if (contains(monitored_, peer)) ctx.disarm(Timer::deadline, peer);
    else ctx.indicate(Restore{peer});
  }
  suspected_ = set_intersection(suspected, monitored_);
  if (interval != interval_) send_beats(ctx);
}

void Heartbeat::begin_watching(Context<Heartbeat>& ctx) {
  const Config& config = ctx.config();
  const NodeSet before = std::exchange(monitored_, watched_by(ctx.self(), ctx.peers(), config.monitor));
  watchers_ = watchers_of(ctx.self(), ctx.peers(), config.monitor);
  const auto heard_before = heard_;
  heard_.assign(monitored_.size(), ctx.now());
  const bool by_wall = config.clock == SilenceClock::wall && config.alive_on == SignOfLife::beats;
  ahead_.assign(by_wall ? monitored_.size() : 0, ahead_of(ctx.now(), ctx.wall()));
  for (std::size_t place = 0; place < monitored_.size(); ++place) {
    const NodeId peer = monitored_[place];
    // A new configuration is no sign of life.
    if (const auto old = std::lower_bound(before.begin(), before.end(), peer);
        old != before.end() && *old == peer)
      heard_[place] = heard_before[static_cast<std::size_t>(old - before.begin())];
    ctx.arm(Timer::deadline, std::max(config.timeout - (ctx.now() - heard_[place]), Duration{0}), peer);
    if (config.alive_on == SignOfLife::any_traffic) ctx.listen(peer);
  }
  if (interval_ == config.interval) return;
  interval_ = config.interval;
  ctx.arm_every(Timer::beat, first_period(ctx, config.phase, interval_), interval_, {});
}

/// Where there is no connection it is asked for; the first beat goes when it stands.
void Heartbeat::send_beats(Context<Heartbeat>& ctx) {
  const Config& config = ctx.config();
  const bool connects = config.connection && !config.lane.none();
  for (const NodeId watcher : watchers_) {
    if (!connects || ctx.connection(watcher, config.lane).is_open()) ctx.send(watcher, Beat{}, config.lane);
    else ctx.open(watcher, config.lane);
  }
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo heartbeat() { return describe<Heartbeat>(); }
}  // namespace netsplit::protocols
