#include "sim/protocols/phi_accrual/phi_accrual.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"

namespace netsplit {

static_assert(Protocol<PhiAccrual>);

namespace {

constexpr Text kLifeIsOver{"the node has restarted and joined as a new member",
                           "el nodo se ha reiniciado y ha entrado como un miembro nuevo"};
constexpr std::string_view kTails[] = {"logistic", "normal"};
/// The phi that a mark shows in place of an infinite one.
constexpr std::uint32_t kMostPhiShown = 1'000'000;

std::int64_t milliseconds(Duration d) { return d / std::chrono::milliseconds{1}; }
std::int64_t milliseconds(LocalTime t) { return milliseconds(t.time_since_epoch()); }

PhiSettings settings_of(const PhiAccrual::Config& config) {
  return {.threshold = config.threshold,
          .max_sample_size = config.max_sample_size,
          .min_std_deviation_ms = static_cast<double>(milliseconds(config.min_std_deviation)),
          .acceptable_heartbeat_pause_ms = milliseconds(config.acceptable_heartbeat_pause),
          .first_heartbeat_estimate_ms = milliseconds(config.heartbeat_interval),
          .tail = config.tail};
}

}  // namespace

void PhiAccrual::Config::fields(Fields<Config>& f) {
  using std::chrono::milliseconds;
  f("heartbeat-interval", &Config::heartbeat_interval,
    {"time between heartbeats to a monitored node; also the first estimate of the interval between replies",
     "tiempo entre latidos a un nodo vigilado; es también la estimación inicial del intervalo entre respuestas"})
      .at_least(milliseconds{1});
  f("threshold", &Config::threshold,
    {"value of phi at or above which a node counts as unreachable",
     "valor de phi a partir del cual un nodo se considera inalcanzable"})
      .between(1, 300)
      .may_raise();
  f("max-sample-size", &Config::max_sample_size,
    {"number of stored intervals between replies", "número de intervalos entre respuestas que se guardan"})
      .at_least(2)
      .at_most(1'000'000);
  f("min-std-deviation", &Config::min_std_deviation,
    {"lower limit for the standard deviation", "valor mínimo de la desviación típica"})
      .at_least(milliseconds{1})
      .may_raise();
  f("acceptable-heartbeat-pause", &Config::acceptable_heartbeat_pause,
    {"tolerated silence, added to the mean interval before suspicion grows",
     "silencio tolerado, que se suma al intervalo medio antes de que crezca la sospecha"})
      .tunable();
  f("expected-response-after", &Config::expected_response_after,
    {"if a node has never replied, the detector assumes one reply this long after the first heartbeat",
     "si un nodo nunca ha respondido, el detector supone una respuesta pasado este tiempo desde el "
     "primer latido"})
      .at_least(milliseconds{1});
  f("unreachable-nodes-reaper-interval", &Config::unreachable_nodes_reaper_interval,
    {"time between checks of phi; suspicion begins and ends only at a check",
     "tiempo entre comprobaciones de phi; la sospecha solo empieza o acaba en una comprobación"})
      .at_least(milliseconds{1});
  f.word("tail", &Config::tail, kTails,
         {"the distribution used for phi: Akka's approximation or the exact normal distribution",
          "la distribución con la que se calcula phi: la aproximación de Akka o la normal exacta"});
  f("monitor", &Config::monitor, {"which nodes each node monitors", "a qué nodos vigila cada nodo"});
  f.word("phase", &Config::phase, kPeriodPhases, kPeriodPhaseHelp);
}

void PhiAccrual::on_start(Context<PhiAccrual>& ctx) { use_config(ctx); }

void PhiAccrual::on_message(Context<PhiAccrual>& ctx, NodeId from, const PhiHeartbeat& heartbeat) {
  if (std::find(quarantined_.begin(), quarantined_.end(), Life{from, heartbeat.uid}) != quarantined_.end())
    return;
  ctx.send(from, PhiHeartbeatRsp{ctx.uid()});
}

void PhiAccrual::on_message(Context<PhiAccrual>& ctx, NodeId from, const PhiHeartbeatRsp& rsp) {
  Watched* watched = find(from);
  if (watched == nullptr) return;
  // Who answers is another life of that node.
  watched->former = watched->uid.value_or(rsp.uid) != rsp.uid;
  if (watched->former) return;
  watched->detector.heartbeat(milliseconds(ctx.now()));
  watched->heard = ctx.now();
}

void PhiAccrual::on_timer(Context<PhiAccrual>& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::heartbeat: return ask_everybody(ctx);
    case Timer::reaper: return judge_everybody(ctx);
    case Timer::expected_response: break;
  }
  // Without a first heartbeat phi stays 0 for ever, and a node that was dead from the start would never be
  // noticed: so a first one is made up.
  Watched* watched = find(subject.node());
  if (watched != nullptr && !watched->detector.is_monitoring())
    watched->detector.heartbeat(milliseconds(ctx.now()));
}

/// Other settings judge the gaps seen so far; max-sample-size is that of nodes not watched before.
void PhiAccrual::on_configured(Context<PhiAccrual>& ctx) { use_config(ctx); }

void PhiAccrual::on_request(Context<PhiAccrual>& ctx, const WatchLives& request) {
  is_told_whom_ = true;
  quarantined_ = request.quarantined;
  NodeSet nodes;
  for (const Life& life : request.lives) {
    nodes.push_back(life.node);
    Watched* known = find(life.node);
    // Somebody else, at the same node.
    if (known != nullptr && known->uid != life.uid) forget(ctx, life.node, *known);
  }
  watch(ctx, std::move(nodes));
  for (std::size_t i = 0; i < watched_.size(); ++i) {
    watched_[i].uid = request.lives[i].uid;
    watched_[i].former = request.lives[i].former;
  }
}

void PhiAccrual::forget(Context<PhiAccrual>& ctx, NodeId peer, Watched& watched) {
  watched = {PhiDetector(settings_of(ctx.config())), ctx.now(), false, watched.former, watched.uid};
  ctx.disarm(Timer::expected_response, peer);
  if (!suspects(peer)) return;
  std::erase(suspected_, peer);
  ctx.indicate(Restore{peer});
}

bool PhiAccrual::is_available(NodeId node, LocalTime now) const {
  const Watched* watched = find(node);
  return watched == nullptr || watched->detector.is_available(milliseconds(now));
}

void PhiAccrual::use_config(Context<PhiAccrual>& ctx) {
  const Config& config = ctx.config();
  watch(ctx, is_told_whom_ ? monitored_ : watched_by(ctx.self(), ctx.peers(), config.monitor));
  const Duration asks = config.heartbeat_interval, looks = config.unreachable_nodes_reaper_interval;
  if (heartbeat_interval_ == asks && reaper_interval_ == looks) return;
  // Both timers of a node are as if it had started that much earlier.
  const Duration earlier = asks - first_period(ctx, config.phase, asks);
  if (heartbeat_interval_ != asks) ctx.arm_every(Timer::heartbeat, asks - earlier, asks, {});
  if (reaper_interval_ != looks) ctx.arm_every(Timer::reaper, looks - earlier % looks, looks, {});
  heartbeat_interval_ = asks;
  reaper_interval_ = looks;
}

void PhiAccrual::watch(Context<PhiAccrual>& ctx, NodeSet nodes) {
  const PhiSettings settings = settings_of(ctx.config());
  const NodeSet before = std::exchange(monitored_, std::move(nodes));
  std::vector<Watched> watched;
  for (const NodeId peer : monitored_) {
    const auto known = std::lower_bound(before.begin(), before.end(), peer);
    if (known != before.end() && *known == peer)
      watched.push_back(std::move(watched_[static_cast<std::size_t>(known - before.begin())]));
    else watched.push_back({PhiDetector(settings), ctx.now(), false, false, {}});
    watched.back().detector.use(settings);
  }
  watched_ = std::move(watched);
  for (const NodeId peer : set_difference(suspected_, monitored_)) {
    std::erase(suspected_, peer);
    ctx.indicate(Restore{peer});
  }
}

void PhiAccrual::ask_everybody(Context<PhiAccrual>& ctx) {
  for (std::size_t i = 0; i < monitored_.size(); ++i) {
    ctx.send(monitored_[i], PhiHeartbeat{ctx.uid()});
    if (!std::exchange(watched_[i].asked, true))
      ctx.arm(Timer::expected_response, ctx.config().expected_response_after, monitored_[i]);
  }
}

void PhiAccrual::judge_everybody(Context<PhiAccrual>& ctx) {
  const std::int64_t now = milliseconds(ctx.now());
  for (std::size_t i = 0; i < monitored_.size(); ++i) {
    const bool available = watched_[i].detector.is_available(now);
    if (available == !suspects(monitored_[i])) continue;
    if (available) restore(ctx, monitored_[i], watched_[i]);
    else suspect(ctx, monitored_[i], watched_[i]);
  }
}

void PhiAccrual::suspect(Context<PhiAccrual>& ctx, NodeId peer, const Watched& watched) {
  const double phi = watched.detector.phi(milliseconds(ctx.now()));
  const auto shown = phi < kMostPhiShown ? static_cast<std::uint32_t>(phi) : kMostPhiShown;
  const auto missed =
      static_cast<std::uint32_t>((ctx.now() - watched.heard) / ctx.config().heartbeat_interval);
  suspected_.insert(std::upper_bound(suspected_.begin(), suspected_.end(), peer), peer);
  ctx.missing(peer, watched.heard);
  if (watched.former) ctx.mark(PhiSuspect{peer, missed, shown, 1}, {say(kLifeIsOver), {}});
  else ctx.mark(PhiSuspect{peer, missed, shown, 0});
  ctx.indicate(Suspect{peer, missed});
}

void PhiAccrual::restore(Context<PhiAccrual>& ctx, NodeId peer, const Watched& watched) {
  std::erase(suspected_, peer);
  ctx.mark(PhiRestore{peer, watched.former ? 1U : 0U});
  ctx.indicate(Restore{peer});
}

void PhiAccrual::views(Views<PhiAccrual>& v) {
  v.table("watched", {"the monitored nodes and their measurements", "los nodos vigilados y sus mediciones"})
      .column("peer", ValueType::nodes, {"the monitored node", "el nodo vigilado"})
      .column("suspected", ValueType::flag, {"whether the node is suspected", "si se sospecha del nodo"})
      .column("heard", ValueType::number,
              {"time of its last sign of life, by the local clock",
               "instante de su última señal de vida, según el reloj local"},
              Unit::duration)
      .column("gaps", ValueType::number,
              {"number of stored intervals between replies",
               "número de intervalos entre respuestas que se guardan"})
      .column("mean", ValueType::number, {"mean of the intervals", "media de los intervalos"}, Unit::duration)
      .column("deviation", ValueType::number,
              {"standard deviation of the intervals", "desviación típica de los intervalos"}, Unit::duration)
      .rows([](const PhiAccrual& p, ViewRows& rows) {
        const auto nanoseconds = [](double ms) { return static_cast<std::int64_t>(ms * 1e6); };
        for (std::size_t i = 0; i < p.monitored_.size(); ++i) {
          const Watched& watched = p.watched_[i];
          const PhiHistory& history = watched.detector.history();
          const bool any = history.size() > 0;
          rows.add(p.monitored_[i], p.suspects(p.monitored_[i]), watched.heard.time_since_epoch().count(),
                   history.size(), any ? nanoseconds(history.mean()) : 0,
                   any ? nanoseconds(history.deviation()) : 0);
        }
      });
}

/// After replies that came regularly, the last one right before the fault: until phi reaches the threshold,
/// and then until the next look at it.
Reaction PhiAccrual::reaction(const Config& config) {
  constexpr double kFarOut = 40;  // deviations beyond the mean: phi is over 300, the highest threshold
  const PhiSettings settings = settings_of(config);
  const auto mean =
      static_cast<double>(settings.first_heartbeat_estimate_ms + settings.acceptable_heartbeat_pause_ms);
  auto low = static_cast<std::int64_t>(mean);
  auto high = static_cast<std::int64_t>(mean + kFarOut * settings.min_std_deviation_ms) + 1;
  while (low < high) {
    const std::int64_t middle = (low + high) / 2;
    const double level =
        netsplit::phi(static_cast<double>(middle), mean, settings.min_std_deviation_ms, config.tail);
    if (level < settings.threshold) low = middle + 1;
    else high = middle;
  }
  return {.within = std::chrono::milliseconds{low} + config.unreachable_nodes_reaper_interval,
          .shown = {{"suspects", Reaction::Calm::nobody}}};
}

const PhiAccrual::Watched* PhiAccrual::find(NodeId peer) const {
  const auto at = std::lower_bound(monitored_.begin(), monitored_.end(), peer);
  if (at == monitored_.end() || *at != peer) return nullptr;
  return &watched_[static_cast<std::size_t>(at - monitored_.begin())];
}

PhiAccrual::Watched* PhiAccrual::find(NodeId peer) {
  return const_cast<Watched*>(std::as_const(*this).find(peer));
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo phi_accrual() { return describe<PhiAccrual>(); }
}  // namespace netsplit::protocols
