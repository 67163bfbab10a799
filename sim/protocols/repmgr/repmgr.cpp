// Source of the rules: repmgr 5.3, repmgrd-physical.c.
#include "sim/protocols/repmgr/repmgr.hpp"

#include "sim/base/check.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit::repmgr {
namespace {

/// The time of `repmgr standby promote` beside its connections. Fitted to measurements.
constexpr Duration kPromoteCommand = std::chrono::seconds{1};

constexpr Text kManual{"failover is manual", "failover vale manual"},
    kZeroPriority{"its priority is 0", "su priority vale 0"},
    kNoCandidate{"its own server does not answer", "su propio servidor no responde"},
    kOtherLocation{"it reaches no node in the primary's location",
                   "no alcanza ningún nodo en la ubicación del primario"},
    kStillSeen{"{} still sees the primary", "{} aún ve al primario"},
    kFewVisible{"it reaches only {} of {} replicas and witnesses",
                "solo alcanza {} de {} réplicas y testigos"},
    kBetterReplica{"{} is the better candidate", "{} es mejor candidato"},
    kOnlyElection{"{}; repmgr holds no second election", "{}; repmgr no repite la elección"};

}  // namespace

static_assert(Protocol<Repmgr>);

void Repmgr::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kModes[] = {"manual", "automatic"};
  f.word("failover", &Config::failover, kModes,
         {"whether the daemon may promote its server", "si el demonio puede promover su servidor"})
      .compared()
      .may_become("automatic,manual")
      .reviewed();
  f("monitor-interval-secs", &Config::monitor_interval_secs,
    {"time between two checks of the primary", "tiempo entre dos comprobaciones del primario"})
      .at_least(std::chrono::seconds{1});
  f("connect-timeout", &Config::connect_timeout,
    {"time after which a silent node counts as unreachable",
     "tiempo tras el que un nodo en silencio se da por inalcanzable"})
      .at_least(std::chrono::seconds{1});
  f("reconnect-attempts", &Config::reconnect_attempts,
    {"further checks before an election", "comprobaciones adicionales antes de una elección"})
      .at_most(10000)
      .may_lower();
  f("reconnect-interval", &Config::reconnect_interval,
    {"time between two of these checks", "tiempo entre dos de esas comprobaciones"})
      .may_lower();
  f("priority", &Config::priority,
    {"among equal logs, the highest number wins; 0 is never promoted",
     "a igual registro gana el número más alto; el 0 nunca se promueve"});
  f("location", &Config::location,
    {"a failover needs a reachable node in the primary's location",
     "un relevo exige alcanzar algún nodo en la ubicación del primario"});
  f("primary-visibility-consensus", &Config::primary_visibility_consensus,
    {"no failover while another node sees the primary", "no hay relevo mientras otro nodo vea al primario"})
      .may_become("true")
      .reviewed();
  f("child-nodes-connected-min-count", &Config::child_nodes_connected_min_count,
    {"the daemon stops a primary with fewer replicas; 0: never",
     "el demonio para un primario con menos réplicas; 0: nunca"})
      .may_become("1");
  f("child-nodes-disconnect-timeout", &Config::child_nodes_disconnect_timeout,
    {"how long the replicas must be missing for that", "cuánto tiempo deben faltar las réplicas para eso"})
      .may_lower();
  f("witness", &Config::witness,
    {"the node has no replica, and only counts in elections",
     "el nodo no tiene réplica, y solo cuenta en las elecciones"});
}

std::vector<UserText> Repmgr::refuse(const Config& config, const Surroundings& around) {
  constexpr Text kNoDatabase{"no node runs primary-replica. Add a group of servers",
                             "ningún nodo ejecuta primary-replica. Añada un grupo de servidores"},
      kOrWitness{"{}. For a witness, set \"witness\": true", "{}. Para un testigo, ponga \"witness\": true"},
      kOwnHost{"give a witness a \"host\" without a server", "ponga el testigo en un \"host\" sin servidor"};
  if (around.deployment->nodes_serving(admin::Port::name) == 0) return {say(kNoDatabase)};
  if (std::vector<UserText> errors = admin::misplaced(around, false); !errors.empty()) return errors;
  const std::vector<UserText> lacks = admin::misplaced(around, true);
  if (config.witness != lacks.empty()) return {};
  return {config.witness ? say(kOwnHost) : say(kOrWitness, lacks.front())};
}

Reaction Repmgr::reaction(const Config& config) {
  return {config.monitor_interval_secs + 3 * config.connect_timeout +
              config.reconnect_attempts * (config.connect_timeout + config.reconnect_interval),
          {}};
}

void Repmgr::on_start(Ctx& ctx) {
  server_ = admin::server_of(ctx, ctx.self());
  if (durable.primary == kNobody) durable.primary = ctx.peers<admin::Port>().front();
  for (const NodeId daemon : ctx.peers<Port>())
    if (daemon != ctx.self()) admin::call<Port>(ctx, daemon, AskNode{});
  enter(ctx, Phase::watching, draw_phase(ctx.random(), ctx.config().monitor_interval_secs));
}

void Repmgr::enter(Ctx& ctx, Phase phase, Duration after) {
  CHECK(phase != Phase::electing || phase_ == Phase::retrying, "an election follows the last retry");
  CHECK(phase != Phase::promoting || (phase_ == Phase::electing && server_ != kNobody),
        "only the winner of an election promotes, and a witness never wins");
  CHECK(phase == Phase::watching || durable.primary != server_, "a daemon does not miss its own server");
  phase_ = phase;
  ctx.arm(Timer::monitor, after);
}

void Repmgr::on_timer(Ctx& ctx, Timer timer) {
  if (timer == Timer::monitor) return begin_round(ctx);
  if (timer == Timer::connect) return finish_round(ctx);
  CHECK(phase_ == Phase::promoting, "nothing interrupts the command that promotes");
  ctx.mark(Promotes{server_}, {.says = say(Promotes::because), .marks = {last_mark_}});
  admin::tell<admin::Port>(ctx, server_, admin::BecomePrimary{});
  for (const NodeId daemon : siblings(ctx)) admin::call<Port>(ctx, daemon, FollowMe{});
  const NodeId former = durable.primary;
  follow(ctx, server_);
  ctx.mark(LeavesPrimary{former});
}

NodeSet Repmgr::siblings(const Ctx& ctx) const {
  NodeSet found;
  for (const NodeId daemon : ctx.peers<Port>())
    if (const NodeId server = admin::server_of(ctx, daemon);
        daemon != ctx.self() && server != durable.primary && !contains(durable.inactive, server))
      found.push_back(daemon);
  return found;
}

void Repmgr::begin_round(Ctx& ctx) {
  reports_.clear();
  records_.clear();
  pending_ = {server_};
  if (phase_ != Phase::electing) insert(pending_, durable.primary);
  const NodeSet others = phase_ >= Phase::electing ? siblings(ctx) : NodeSet{};
  for (const NodeId daemon : others) insert(pending_, admin::server_of(ctx, daemon));
  std::erase(pending_, kNobody);
  for (const NodeId server : pending_) admin::call<admin::Port>(ctx, server, admin::Inspect{});
  for (const NodeId daemon : phase_ == Phase::electing ? others : NodeSet{}) {
    admin::call<Port>(ctx, daemon, AskNode{});
    insert(pending_, daemon);
  }
  ctx.arm(Timer::connect, ctx.config().connect_timeout);
}

void Repmgr::take_answer(Ctx& ctx, NodeId from) {
  if (std::erase(pending_, from) > 0 && pending_.empty()) finish_round(ctx);
}

void Repmgr::on_ended(Ctx& ctx, NodeId peer, Lane, ConnectionEnd why) {
  if (why == ConnectionEnd::refused) take_answer(ctx, peer);
}

void Repmgr::on_message(Ctx& ctx, NodeId from, const admin::Report& report) {
  if (report.is_running()) reports_[from] = report;
  // A former primary that streams again has rejoined.
  if (from == durable.primary) durable.inactive = set_difference(durable.inactive, report.replicas);
  take_answer(ctx, from);
}

void Repmgr::on_message(Ctx& ctx, NodeId from, const AskNode&) const {
  const Config& config = ctx.config();
  admin::reply(ctx, from,
               NodeRecord{config.location, config.priority,
                          ctx.now() - saw_primary_ < 2 * config.monitor_interval_secs});
}

void Repmgr::on_message(Ctx& ctx, NodeId from, const NodeRecord& record) {
  records_[from] = record;
  durable.locations[admin::server_of(ctx, from)] = record.location;
  take_answer(ctx, from);
}

/// A node that still sees or awaits the old primary ignores it.
void Repmgr::on_message(Ctx& ctx, NodeId from, const FollowMe&) {
  const NodeId primary = admin::server_of(ctx, from);
  if (phase_ == Phase::degraded && ctx.config().failover == Failover::automatic) return follow(ctx, primary);
  if (phase_ == Phase::watching && primary != durable.primary)
    ctx.mark(KeepsUpstream{primary, durable.primary});
}

void Repmgr::follow(Ctx& ctx, NodeId primary) {
  insert(durable.inactive, std::exchange(durable.primary, primary));
  std::erase(durable.inactive, primary);
  if (server_ != kNobody && server_ != primary)
    admin::tell<admin::Port>(ctx, server_, admin::Replicate{primary});
  pending_.clear();
  ctx.disarm(Timer::connect);
  enter(ctx, Phase::watching, ctx.config().monitor_interval_secs);
}

void Repmgr::finish_round(Ctx& ctx) {
  const Config& config = ctx.config();
  ctx.disarm(Timer::connect);
  silent_rounds_ = contains(pending_, server_) ? silent_rounds_ + 1 : 0;
  if (silent_rounds_ == 2) ctx.meet_limit(0);
  for (const NodeId silent : std::exchange(pending_, {})) admin::hang_up(ctx, silent);
  if (const auto own = reports_.find(server_); own != reports_.end()) {
    // An operator may have promoted or redirected the server.
    const NodeId primary = own->second.is_primary() ? server_ : own->second.follows;
    if (primary != durable.primary && primary != kNobody) return follow(ctx, primary);
    check_children(ctx, own->second);
  }
  if (const auto seen = reports_.find(durable.primary);
      seen != reports_.end() || durable.primary == server_) {
    if (server_ == kNobody && !seen->second.is_primary() && seen->second.follows != kNobody)
      return follow(ctx, seen->second.follows);
    if (phase_ != Phase::watching) ctx.mark(Finds{durable.primary});
    saw_primary_ = ctx.now();
    return enter(ctx, Phase::watching, config.monitor_interval_secs);
  }
  for (const auto& [server, report] : reports_)
    if (report.is_primary() && (config.failover == Failover::automatic || config.witness))
      return follow(ctx, server);
  miss_primary(ctx);
}

void Repmgr::miss_primary(Ctx& ctx) {
  const Config& config = ctx.config();
  switch (phase_) {
    case Phase::watching:
      ctx.missing(durable.primary, saw_primary_);
      ctx.mark(Misses{durable.primary});
      last_mark_ = ctx.last_mark();
      attempts_ = 0;
      return enter(ctx, Phase::retrying, Duration{0});
    case Phase::retrying:
      if (++attempts_ < config.reconnect_attempts)
        return enter(ctx, Phase::retrying, config.reconnect_interval);
      ctx.mark(GivesUp{durable.primary}, {.says = say(GivesUp::because), .marks = {last_mark_}});
      last_mark_ = ctx.last_mark();
      return enter(ctx, config.witness ? Phase::degraded : Phase::electing, Duration{0});
    case Phase::electing:
      if (const auto [why, rival] = objection(ctx); !why.empty()) {
        ctx.mark(Abstains{server_, rival}, {.says = why, .marks = {last_mark_}});
        return enter(ctx, Phase::degraded, config.monitor_interval_secs);
      }
      note_ignored_sighting(ctx);
      // The command that promotes looks for a primary once more.
      return enter(ctx, Phase::promoting, Duration{0});
    case Phase::promoting: return ctx.arm(Timer::promote, kPromoteCommand);
    case Phase::degraded: return enter(ctx, Phase::degraded, config.monitor_interval_secs);
  }
}

void Repmgr::note_ignored_sighting(Ctx& ctx) {
  const auto seen = std::ranges::find_if(records_, [](const auto& each) { return each.second.sees_primary; });
  if (seen == records_.end() || ctx.config().primary_visibility_consensus) return;
  ctx.mark(IgnoresSighting{seen->first, durable.primary},
           {.says = say(IgnoresSighting::because), .marks = {last_mark_}});
  last_mark_ = ctx.last_mark();
}

Repmgr::Objection Repmgr::objection(const Ctx& ctx) const {
  const Config& config = ctx.config();
  if (config.failover == Failover::manual) return {say(kManual)};
  if (config.priority == 0) return {say(kZeroPriority)};
  if (!reports_.contains(server_)) return {say(kOnlyElection, say(kNoCandidate))};
  const auto location_of = [&](NodeId server) {
    return durable.locations.contains(server) ? durable.locations.at(server) : config.location;
  };
  const NodeSet others = siblings(ctx);
  bool sees_location = location_of(durable.primary) == config.location;
  std::size_t visible = 1;
  // The lower id wins a tie.
  auto best = std::tuple(reports_.at(server_).position, config.priority, ~server_.value);
  for (const NodeId daemon : others) {
    const NodeId server = admin::server_of(ctx, daemon);
    if (server == kNobody ? !records_.contains(daemon) : !reports_.contains(server)) continue;
    const NodeRecord record =
        records_.contains(daemon) ? records_.at(daemon) : NodeRecord{location_of(server)};
    ++visible;
    sees_location = sees_location || record.location == location_of(durable.primary);
    if (config.primary_visibility_consensus && record.sees_primary)
      return {say(kOnlyElection, say(kStillSeen, ctx.name_of(daemon)))};
    if (server != kNobody && record.priority > 0)
      best = std::max(best, std::tuple(reports_.at(server).position, record.priority, ~server.value));
  }
  if (!sees_location) return {say(kOnlyElection, say(kOtherLocation))};
  if (2 * visible <= others.size() + 1)
    return {say(kOnlyElection, say(kFewVisible, visible, others.size() + 1))};
  const NodeId winner{~std::get<2>(best)};
  return winner == server_ ? Objection{} : Objection{say(kBetterReplica, ctx.name_of(winner)), winner};
}

void Repmgr::check_children(Ctx& ctx, const admin::Report& own) {
  constexpr Duration kCheckInterval = std::chrono::seconds{5};  // child_nodes_check_interval
  if (ctx.now() - checked_children_ < kCheckInterval) return;
  checked_children_ = ctx.now();
  if (!own.is_primary() || own.replicas.size() >= ctx.config().child_nodes_connected_min_count)
    return lacks_children_since_.reset();
  lacks_children_since_ = lacks_children_since_.value_or(ctx.now());
  if (ctx.now() - *lacks_children_since_ < ctx.config().child_nodes_disconnect_timeout) return;
  for (const NodeId server : ctx.peers<admin::Port>())
    if (server != server_ && !contains(own.replicas, server)) ctx.missing(server, *lacks_children_since_);
  lacks_children_since_.reset();
  ctx.mark(StopsPrimary{server_});
  admin::tell<admin::Port>(ctx, server_, admin::Halt{.is_clean = true});
}

void Repmgr::observe(Observed<Repmgr>& o) {
  static constexpr std::string_view kPhases[] = {"watching", "retrying", "electing", "promoting", "degraded"};
  o.word("monitoring", [](const Repmgr& r) { return kPhases[static_cast<std::size_t>(r.phase_)]; }, kPhases,
         {"what the daemon is doing", "lo que está haciendo el demonio"});
  o.nodes(
      "upstream",
      [](const Repmgr& r) { return r.durable.primary == kNobody ? NodeSet{} : NodeSet{r.durable.primary}; },
      {"the primary that it watches", "el primario que vigila"});
}

void Repmgr::badge(const Repmgr& self, Badge& b) {
  if (self.durable.primary != kNobody) b.value({"watches", "vigila a"}, Value::set({self.durable.primary}));
  b.harm({"failed attempts", "intentos fallidos"}, self.phase_ == Phase::watching ? 0 : self.attempts_);
}

}  // namespace netsplit::repmgr

namespace netsplit::protocols {
ProtocolInfo repmgr() { return describe<netsplit::repmgr::Repmgr>(); }
}  // namespace netsplit::protocols
