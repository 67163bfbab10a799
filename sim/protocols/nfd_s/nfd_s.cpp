#include "sim/protocols/nfd_s/nfd_s.hpp"

#include <algorithm>
#include <utility>

#include "sim/protocols/services/clock_jump.hpp"

namespace netsplit {

static_assert(Protocol<NfdS>);

namespace {

/// The greatest i with i * interval <= time; a wall clock may show a time before 0.
std::int64_t multiples(Duration time, Duration interval) {
  const std::int64_t quotient = time / interval;
  return time % interval < Duration{0} ? quotient - 1 : quotient;
}

/// How long until the clock shows a later multiple of `interval`; never 0.
Duration until_next(Duration time, Duration interval) {
  return (multiples(time, interval) + 1) * interval - time;
}

Duration clock_of(Context<NfdS>& ctx) { return ctx.wall().time_since_epoch(); }

}  // namespace

void NfdS::Config::fields(Fields<Config>& f) {
  using std::chrono::microseconds;
  f("interval", &Config::interval,
    {"eta: time between two heartbeats; heartbeat i leaves at i * interval",
     "eta: tiempo entre dos latidos; el latido i sale en i * interval"})
      .at_least(microseconds{1})
      .may_lower();
  f("shift", &Config::shift,
    {"delta: from the sending time of a heartbeat to its freshness point; may exceed the interval",
     "delta: del envío de un latido a su punto de frescura; puede superar el intervalo"})
      .at_least(microseconds{1})
      .tunable();
  f("monitor", &Config::monitor, {"which nodes each node watches", "qué nodos vigila cada nodo"});
  f.word("phase", &Config::phase, kPeriodPhases, kPeriodPhaseHelp);
}

void NfdS::on_start(Context<NfdS>& ctx) {
  ahead_ = ahead_of(ctx.now(), ctx.wall());
  choose_phase(ctx);
  begin_watching(ctx);
  arm_next_beat(ctx);
  arm_freshness_points(ctx);
}

std::size_t NfdS::place_of(NodeId peer) const {
  const auto at = std::lower_bound(monitored_.begin(), monitored_.end(), peer);
  return at == monitored_.end() || *at != peer ? monitored_.size()
                                               : static_cast<std::size_t>(at - monitored_.begin());
}

void NfdS::on_message(Context<NfdS>& ctx, NodeId from, const NfdHeartbeat& heartbeat) {
  const std::size_t place = place_of(from);
  if (place == monitored_.size()) return;
  const Config& config = ctx.config();
  Watched& watched = watched_[place];
  watched.heard = ctx.now();
  if (heartbeat.sigma <= watched.freshest) return;
  const Duration phase = phase_of(config, watched);
  watched.freshest = heartbeat.sigma;
  if (phase_of(config, watched) != phase) arm_next_freshness_point(ctx, phase_of(config, watched), from);
  if (!suspects(from)) return;
  if (watched.freshest < due(config, watched, clock_of(ctx))) return;
  count_suspicion(ctx.now());
  std::erase(suspected_, from);
  const Duration lasted = ctx.now() - *watched.since;
  ctx.measure(kSuspicion, lasted);
  ctx.mark(NfdTrust{from, multiples(heartbeat.sigma.time_since_epoch(), config.interval), lasted});
  ctx.indicate(Restore{from});
}

void NfdS::on_timer(Context<NfdS>& ctx, Timer timer, About subject) {
  const bool of_all = subject.none();
  switch (timer) {
    case Timer::beat: {
      const Duration interval = ctx.config().interval;
      const WallTime sigma{phase_ + multiples(clock_of(ctx) - phase_, interval) * interval};
      for (const NodeId watcher : watchers_) ctx.send(watcher, NfdHeartbeat{sigma});
      return arm_next_beat(ctx);
    }
    case Timer::freshness: {
      const std::size_t place = of_all ? 0 : place_of(subject.node());
      // One from before `phase` or `monitor` was changed.
      if (of_all != (ctx.config().phase == PeriodPhase::lock_step) || (!of_all && place == monitored_.size()))
        return;
      // A heartbeat that arrives at this very instant counts, and may yet be behind this timer in the queue.
      ctx.arm(Timer::verdict, Duration{0}, subject);
      return arm_next_freshness_point(ctx, of_all ? Duration{0} : phase_of(ctx.config(), watched_[place]),
                                      subject);
    }
    case Timer::verdict: break;
  }
  look_at_clocks(ctx);
  if (of_all) {
    count_suspicion(ctx.now());
    for (std::size_t place = 0; place < monitored_.size(); ++place) judge(ctx, place);
  } else if (const std::size_t place = place_of(subject.node()); place < monitored_.size()) {
    count_suspicion(ctx.now(), place);
    judge(ctx, place);
  }
}

/// Suspicions stay; who was trusted is judged again at the first freshness point of a heartbeat sent from now
/// on.
void NfdS::on_configured(Context<NfdS>& ctx) {
  choose_phase(ctx);
  begin_watching(ctx);
  arm_next_beat(ctx);
  arm_freshness_points(ctx);
}

void NfdS::look_at_clocks(Context<NfdS>& ctx) {
  const Duration ahead = ahead_of(ctx.now(), ctx.wall());
  if (ahead == ahead_) return;
  jump_ = ahead - std::exchange(ahead_, ahead);
  jumped_ = ctx.now();
}

void NfdS::choose_phase(Context<NfdS>& ctx) {
  if (ctx.config().phase == PeriodPhase::lock_step) phase_ = Duration{0};
  else if (phase_ == Duration{0}) phase_ = draw_phase(ctx.random(), ctx.config().interval);
}

void NfdS::begin_watching(Context<NfdS>& ctx) {
  const Monitor& monitor = ctx.config().monitor;
  count_suspicion(ctx.now());
  const NodeSet before = std::exchange(monitored_, watched_by(ctx.self(), ctx.peers(), monitor));
  const std::vector<Watched> known = std::exchange(watched_, {});
  watchers_ = watchers_of(ctx.self(), ctx.peers(), monitor);
  // Heartbeats that left before now may have found nobody listening: the first that is due is the next one.
  const Duration interval = ctx.config().interval, clock = clock_of(ctx);
  const WallTime last{ctx.config().phase == PeriodPhase::random ? clock
                                                                : multiples(clock, interval) * interval};
  for (const NodeId peer : monitored_) {
    Watched watched{last, ctx.now(), std::nullopt, ctx.now()};
    const auto at = std::lower_bound(before.begin(), before.end(), peer);
    if (suspects(peer)) watched = known[static_cast<std::size_t>(at - before.begin())];
    watched_.push_back(watched);
  }
  for (const NodeId peer : set_difference(suspected_, monitored_)) {
    std::erase(suspected_, peer);
    ctx.indicate(Restore{peer});
  }
}

void NfdS::arm_next_beat(Context<NfdS>& ctx) {
  ctx.arm(Timer::beat, until_next(clock_of(ctx) - phase_, ctx.config().interval));
}

void NfdS::arm_freshness_points(Context<NfdS>& ctx) {
  if (ctx.config().phase == PeriodPhase::lock_step) return arm_next_freshness_point(ctx, Duration{0}, {});
  for (std::size_t place = 0; place < monitored_.size(); ++place)
    arm_next_freshness_point(ctx, phase_of(ctx.config(), watched_[place]), monitored_[place]);
}

Duration NfdS::phase_of(const Config& config, const Watched& watched) {
  if (config.phase == PeriodPhase::lock_step) return Duration{0};
  const Duration freshest = watched.freshest.time_since_epoch();
  return freshest - multiples(freshest, config.interval) * config.interval;
}

void NfdS::arm_next_freshness_point(Context<NfdS>& ctx, Duration phase, About subject) {
  const Config& config = ctx.config();
  ctx.arm(Timer::freshness, until_next(clock_of(ctx) - config.shift - phase, config.interval), subject);
}

void NfdS::judge(Context<NfdS>& ctx, std::size_t place) {
  const Config& config = ctx.config();
  const NodeId peer = monitored_[place];
  Watched& watched = watched_[place];
  const Duration clock = clock_of(ctx);
  const WallTime sigma = due(config, watched, clock);
  if (watched.freshest >= sigma || suspects(peer)) return;
  const std::int64_t number = multiples(sigma.time_since_epoch(), config.interval);
  const auto missed =
      static_cast<std::uint32_t>(number - multiples(watched.freshest.time_since_epoch(), config.interval));
  suspected_.insert(std::upper_bound(suspected_.begin(), suspected_.end(), peer), peer);
  if (watched.since) ctx.measure(kRecurrence, ctx.now() - *watched.since);
  watched.since = watched.counted = ctx.now();
  ++suspicions_;
  const Duration silence = ctx.now() - watched.heard;
  // Whom it trusted at the freshness point before.
  const Duration jump = ctx.now() - jumped_ <= config.interval ? jump_ : Duration{0};
  if (jump != Duration{0} && watched.freshest >= due(config, watched, clock - jump)) {
    ctx.mark(NfdSuspect{peer, number, missed}, {clock_jumped(silence + jump, silence), {kNoEvent}});
  } else {
    ctx.missing(peer, watched.heard);
    ctx.mark(NfdSuspect{peer, number, missed});
  }
  ctx.indicate(Suspect{peer, missed});
}

WallTime NfdS::due(const Config& config, const Watched& watched, Duration time) {
  const Duration phase = phase_of(config, watched);
  return WallTime{phase + multiples(time - config.shift - phase, config.interval) * config.interval};
}

void NfdS::count_suspicion(LocalTime now) {
  for (std::size_t place = 0; place < monitored_.size(); ++place) count_suspicion(now, place);
}

void NfdS::count_suspicion(LocalTime now, std::size_t place) {
  if (!suspects(monitored_[place])) return;
  suspecting_ += now - watched_[place].counted;
  watched_[place].counted = now;
}

void NfdS::observe(Observed<NfdS>& o) {
  o.number("suspicions", [](const NfdS& d) { return d.suspicions_; },
           {"suspicions so far; a suspicion is a mistake if the suspected node was alive",
            "sospechas hasta ahora; una sospecha es un error si el nodo estaba vivo"});
  o.number(
      "suspecting", [](const NfdS& d) { return d.suspecting_.count(); },
      {"time spent suspecting, summed over the watched nodes, up to the last freshness point or trust",
       "tiempo pasado sospechando, sumado sobre los nodos vigilados, hasta el último punto de frescura"},
      Unit::duration);
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo nfd_s() { return describe<NfdS>(); }
}  // namespace netsplit::protocols
