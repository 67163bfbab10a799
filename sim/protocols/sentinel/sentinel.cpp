// Watches the servers, and corrects those with a wrong role.
#include "sim/protocols/sentinel/sentinel.hpp"

#include "sim/base/say.hpp"
#include "sim/protocols/primary_replica/primary_replica.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit::sentinel {
namespace {

constexpr Duration kTiltTrigger = std::chrono::seconds{2}, kTiltPeriod = std::chrono::seconds{30};

Duration ping_period(const Sentinel::Config& config) {
  return std::min(kPingPeriod, config.down_after_milliseconds);
}

}  // namespace

static_assert(Protocol<Sentinel>);

void Sentinel::Config::fields(Fields<Config>& f) {
  f("quorum", &Config::quorum,
    {"sentinels that must suspect the primary before an election",
     "centinelas que deben sospechar del primario para que haya elección"})
      .at_least(1)
      .may_lower()
      .may_become("2")
      .reviewed();
  f("down-after-milliseconds", &Config::down_after_milliseconds,
    {"time without an answer after which a sentinel suspects a server",
     "tiempo sin respuesta tras el que un centinela sospecha de un servidor"})
      .at_least(std::chrono::milliseconds{100})
      .synonyms("down-after")
      .compared("5s,30s")
      .may_lower()
      .may_become("30s")
      .reviewed();
  f("failover-timeout", &Config::failover_timeout,
    {"limit for a promotion; after an election, the next one waits twice as long",
     "plazo de una promoción; tras una elección, la siguiente espera el doble"})
      .at_least(std::chrono::milliseconds{100})
      .may_lower();
  f("parallel-syncs", &Config::parallel_syncs,
    {"replicas that the leader points to the new primary at a time",
     "réplicas que el líder dirige a la vez al nuevo primario"})
      .at_least(1U)
      .may_raise();
}

std::vector<UserText> Sentinel::refuse(const Config&, const Surroundings& around) {
  constexpr Text kNoRedis{
      "no node runs primary-replica. Add a group of servers with \"engine\": \"redis\"",
      "ningún nodo ejecuta primary-replica. Añada un grupo de servidores con \"engine\": \"redis\""};
  if (around.deployment->nodes_serving(admin::Port::name) == 0) return {say(kNoRedis)};
  return admin::misplaced(around, false);
}

std::vector<UserText> Sentinel::advise(const Config& config, const Surroundings& around) {
  constexpr Text kHighQuorum{
      "the quorum is {0}, but there {1:is|are} only {1} {1:sentinel|sentinels}, so no failover can begin. Set it to {2}, or add sentinels",
      "el cuórum es {0}, pero solo hay {1} {1:centinela|centinelas}, así que no puede empezar ningún relevo. Póngalo a {2} o añada centinelas"};
  if (config.quorum <= around.nodes) return {};
  return {say(kHighQuorum, config.quorum, around.nodes, around.nodes / 2 + 1)};
}

std::vector<Mismatch> Sentinel::mismatches(const Config&, const Surroundings& around) {
  for (const NodeId node : around.deployment->groups())
    if (const auto* server = around.deployment->config<PrimaryReplica>(node);
        server != nullptr && server->engine != primary_replica::Engine::redis)
      return {
          {say(Text{"its servers do not replicate as Redis does", "sus servidores no replican como Redis"}),
           say(Text{"give primary-replica \"engine\": \"redis\"",
                    "ponga \"engine\": \"redis\" en primary-replica"})}};
  return {};
}

void Sentinel::on_start(Ctx& ctx) {
  adopt(ctx, durable.primary == kNobody ? ctx.peers<admin::Port>().front() : durable.primary);
  next_tick_ = ctx.now() + draw_phase(ctx.random(), kPingPeriod);
  ctx.arm(Timer::tick, next_tick_ - ctx.now());
}

/// Forgets all that it knew of the servers.
void Sentinel::adopt(Ctx& ctx, NodeId primary) {
  durable.primary = primary;
  for (const NodeId node : ctx.peers<admin::Port>())
    servers_[node] = {.info = {node == primary ? admin::State::primary : admin::State::replica},
                      .pinged = ctx.now() - kPingPeriod,
                      .dialled = ctx.now() - kPingPeriod,
                      .heard = ctx.now(),
                      .has_role_since = ctx.now(),
                      .follows_since = ctx.now()};
  peers_.clear();
  failover_.reset();
  repointing_.reset();
  is_agreed_ = false;
  stands_from_ = {};
}

/// The real timer fires 10 to 19 times a second, at random. While the primary answers, only the pings need
/// it.
void Sentinel::on_timer(Ctx& ctx, Timer timer) {
  if (ctx.now() - next_tick_ > kTiltTrigger) {
    acts_from_ = ctx.now() + kTiltPeriod;
    is_tilted_ = true;
    ctx.mark(Tilts{});
  } else if (ctx.now() >= acts_from_ && std::exchange(is_tilted_, false)) {
    ctx.mark(TiltEnds{});
  }
  const bool is_alert = servers_.at(durable.primary).unanswered || suspects() || failover_;
  if (ctx.now() >= acts_from_) {
    for (auto& [node, server] : servers_) judge(ctx, node, server);
    repointing_ ? repoint(ctx) : seek_agreement(ctx);
  }
  for (auto& [node, server] : servers_) ping(ctx, node, server);
  if (ctx.now() >= next_hello_) say_hello(ctx);
  next_tick_ = ctx.now() + (is_alert ? kPingPeriod / static_cast<std::int64_t>(10 + ctx.random().below(10))
                                     : ping_period(ctx.config()));
  ctx.arm(timer, next_tick_ - ctx.now());
}

bool Sentinel::is_info_due(const Ctx& ctx, NodeId node) const {
  const Server& server = servers_.at(node);
  const bool is_urgent = node != durable.primary &&
                         (is_agreed_ || failover_ || repointing_ || server.info.link_down_for > Duration{0});
  return !server.informed || ctx.now() - *server.informed >= (is_urgent ? kPingPeriod : kInfoPeriod);
}

void Sentinel::ping(Ctx& ctx, NodeId node, Server& server) const {
  if (ctx.now() - server.pinged < ping_period(ctx.config()) && (server.unanswered || !is_info_due(ctx, node)))
    return;
  const admin::Inspect inspect{{durable.primary, durable.config_epoch}};
  server.pinged = ctx.now();
  server.unanswered = server.unanswered.value_or(ctx.now());
  // It replaces a connection that is silent for half of down-after, and one that has not opened.
  const bool is_open = ctx.connection(node, admin::lane_between(ctx.self(), node)).is_open();
  if (is_open ? ctx.now() - std::max(*server.unanswered, server.dialled) <=
                    ctx.config().down_after_milliseconds / 2
              : ctx.now() - server.dialled < kPingPeriod)
    return admin::tell<admin::Port>(ctx, node, inspect);
  server.dialled = ctx.now();
  admin::call<admin::Port>(ctx, node, inspect);
}

void Sentinel::on_ended(Ctx& ctx, NodeId peer, Lane, ConnectionEnd why) {
  const auto found = servers_.find(peer);
  if (found == servers_.end()) return;
  found->second.unanswered = found->second.unanswered.value_or(ctx.now());
  if (why == ConnectionEnd::refused) found->second.is_disconnected = true;
}

void Sentinel::judge(Ctx& ctx, NodeId node, Server& server) {
  constexpr Text kIsReplica{"it keeps answering as a replica", "sigue respondiendo como réplica"};
  const Duration limit = ctx.config().down_after_milliseconds;
  const bool is_silent = server.unanswered && ctx.now() - *server.unanswered > limit;
  const bool is_down = is_silent || (node == durable.primary && !server.info.is_primary() &&
                                     ctx.now() - server.has_role_since > limit + 2 * kInfoPeriod);
  if (std::exchange(server.is_down, is_down) == is_down) return;
  if (is_down) server.suspected = ctx.now();
  if (node != durable.primary) return;
  if (!is_down)
    return ctx.mark(UpAgain{node}, {say(Text{"it has answered a ping", "ha respondido a un ping"}), {}});
  if (is_silent) ctx.missing(node, server.heard);
  is_silent ? ctx.mark(SubjectivelyDown{node}) : ctx.mark(SubjectivelyDown{node}, {say(kIsReplica), {}});
  last_mark_ = ctx.last_mark();
}

void Sentinel::on_message(Ctx& ctx, NodeId from, const admin::Report& report) {
  servers_.at(from).is_disconnected = !report.is_running();
  if (!report.is_running()) return;
  on_message(ctx, from, Hello{report.notice.primary, report.notice.epoch, report.notice.epoch});
  Server& server = servers_.at(from);
  note_restart(ctx, from, report);
  server.unanswered.reset();
  server.heard = ctx.now();
  if (!is_info_due(ctx, from)) return;
  if (report.is_primary() != server.info.is_primary()) server.has_role_since = ctx.now();
  if (report.follows != server.info.follows) server.follows_since = ctx.now();
  server.info = report;
  server.informed = server.pinged;
  if (ctx.now() < acts_from_ || from == durable.primary) return;
  if (failover_ && failover_->chosen == from && report.is_primary()) finish_failover(ctx, *failover_);
  else if (repointing_) repoint(ctx);
  else correct(ctx, from, server);
}

void Sentinel::note_restart(Ctx& ctx, NodeId node, const admin::Report& report) {
  Server& server = servers_.at(node);
  const bool has_restarted =
      std::exchange(server.run_id, report.run_id).value_or(report.run_id) != report.run_id;
  // In tilt mode, a sentinel suspects nobody, however long the silence was.
  if (!has_restarted || node != durable.primary || !report.is_primary() || server.is_down || is_tilted_)
    return;
  ctx.mark(RestartUnsuspected{node});
  ctx.follow({});
}

/// It first waits for a newer configuration that would explain the server's role.
void Sentinel::correct(Ctx& ctx, NodeId node, const Server& server) const {
  const Server& primary = servers_.at(durable.primary);
  const bool is_sane = !primary.is_down && primary.info.is_primary() && primary.informed &&
                       ctx.now() - *primary.informed < 2 * kInfoPeriod;
  const Duration wait = server.info.is_primary() ? 4 * kHelloPeriod : ctx.config().failover_timeout;
  if (!is_sane || server.info.follows == durable.primary ||
      ctx.now() - std::max(server.follows_since, server.suspected) <= wait)
    return;
  if (server.info.is_primary())
    ctx.mark(Converts{node}, {.says = say(Converts::because), .marks = {last_mark_}});
  admin::tell<admin::Port>(ctx, node, admin::Replicate{durable.primary});
}

void Sentinel::say_hello(Ctx& ctx) {
  next_hello_ = ctx.now() + kHelloPeriod;
  for (const NodeId peer : ctx.peers<Port>())
    if (peer != ctx.self())
      ctx.send(peer, Hello{durable.primary, durable.config_epoch, durable.current_epoch});
}

void Sentinel::on_message(Ctx& ctx, NodeId, const Hello& hello) {
  durable.current_epoch = std::max(durable.current_epoch, hello.current_epoch);
  if (hello.config_epoch <= durable.config_epoch) return;
  durable.config_epoch = hello.config_epoch;
  if (hello.primary == durable.primary) return;
  adopt(ctx, hello.primary);
  ctx.mark(Switches{hello.primary});
  last_mark_ = ctx.last_mark();
}

void Sentinel::observe(Observed<Sentinel>& o) {
  o.nodes("master",
          [](const Sentinel& s) { return s.servers_.empty() ? NodeSet{} : NodeSet{s.durable.primary}; },
          {"the server that it names as the primary", "el servidor que señala como primario"});
  o.flag("suspects-master", [](const Sentinel& s) { return s.suspects(); },
         {"that server does not answer (SDOWN)", "ese servidor no responde (SDOWN)"})
      .spanish("sospecha");
  o.number("config-epoch", [](const Sentinel& s) { return s.durable.config_epoch; },
           {"the epoch of the last failover that it knows", "la época del último relevo que conoce"});
}

void Sentinel::badge(const Sentinel& self, Badge& b) {
  if (!self.servers_.empty()) b.value({"primary", "primario"}, Value::set({self.durable.primary}));
  const auto primary = self.servers_.find(self.durable.primary);
  const LocalTime since =
      primary == self.servers_.end() ? b.now() : primary->second.unanswered.value_or(b.now());
  if (self.suspects()) b.state({"suspects", "sospecha"});
  if (self.suspects() || b.now() - since <= kPingPeriod)
    b.value({"epoch", "época"}, self.durable.config_epoch);
  else
    b.timer({{"down-after", "down-after"},
             since,
             since + b.config<Config>().down_after_milliseconds,
             BadgeTimer::Kind::awaited});
}

}  // namespace netsplit::sentinel

namespace netsplit::protocols {
ProtocolInfo sentinel() { return describe<netsplit::sentinel::Sentinel>(); }
}  // namespace netsplit::protocols
