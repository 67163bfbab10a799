#include "sim/protocols/membership/membership.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"

namespace netsplit {

static_assert(Protocol<ClusterMembership>);

namespace membership {
namespace {

void add_transport_fields(Fields<ClusterMembership::Config>& f) {
  using Config = ClusterMembership::Config;
  using std::chrono::milliseconds;
  static constexpr std::string_view kTransports[] = {"tcp", "datagrams"};
  f.word("transport", &Config::transport, kTransports,
         {"tcp: two connections to each member, as in Artery; datagrams: nothing is retransmitted",
          "tcp: dos conexiones con cada miembro, como en Artery; datagrams: no se retransmite nada"});
  const auto time = [&f](const char* name, Duration Config::* member, const Text& help) {
    return f(name, member, help).at_least(milliseconds{1}).at_most(std::chrono::hours{24 * 365});
  };
  const auto count = [&f](const char* name, std::uint32_t Config::* member, const Text& help) {
    f(name, member, help).at_least(1);
  };
  time("connection-timeout", &Config::connection_timeout,
       {"time after which a connect fails", "tiempo tras el que falla un intento de conexión"});
  time("outbound-restart-backoff", &Config::outbound_restart_backoff,
       {"least delay before a failed connection is opened again",
        "espera mínima antes de reabrir una conexión que ha fallado"});
  time("handshake-timeout", &Config::handshake_timeout,
       {"time after which the messages to a node that has never answered are dropped",
        "tiempo tras el que se descartan los mensajes para un nodo que nunca ha respondido"});
  count("outbound-message-queue-size", &Config::outbound_message_queue_size,
        {"ordinary messages that can wait for one member",
         "mensajes ordinarios que caben en la cola hacia un miembro"});
  count("outbound-control-queue-size", &Config::outbound_control_queue_size,
        {"control messages that can wait for one member",
         "mensajes de control que caben en la cola hacia un miembro"});
  time("stop-quarantined-after-idle", &Config::stop_quarantined_after_idle,
       {"idle time after which the connections to a quarantined node are aborted",
        "tiempo de inactividad tras el que se abortan las conexiones con un nodo en cuarentena"});
  time("stop-idle-outbound-after", &Config::stop_idle_outbound_after,
       {"idle time after which the connections to any node are closed",
        "tiempo de inactividad tras el que se cierran las conexiones con cualquier nodo"});
  time("tcp-rto-max", &Config::tcp_rto_max,
       {"longest time between two retransmissions; net.ipv4.tcp_rto_max_ms in Linux",
        "tiempo máximo entre dos retransmisiones; net.ipv4.tcp_rto_max_ms en Linux"})
      .at_least(std::chrono::seconds{1})
      .at_most(std::chrono::seconds{120});
}

}  // namespace

void ClusterMembership::Config::fields(Fields<Config>& f) {
  using std::chrono::milliseconds;
  f("seed-nodes", &Config::seed_nodes,
    {"the nodes that a joining node contacts; the first one may found a cluster; default: the first "
     "three nodes",
     "los nodos a los que un nodo pide entrar; el primero puede fundar un clúster; por defecto, los "
     "tres primeros nodos"})
      .synonyms("seeds")
      .names_peers();
  f("seed-node-timeout", &Config::seed_node_timeout,
    {"time without an answer from any seed node before a node retries or founds a cluster",
     "tiempo sin respuesta de ningún nodo semilla tras el que un nodo reintenta o funda un clúster"})
      .at_least(milliseconds{1})
      .may_raise();
  f("retry-unsuccessful-join-after", &Config::retry_unsuccessful_join_after,
    {"time after which a node that was not admitted tries to join again",
     "tiempo tras el que un nodo no admitido vuelve a intentar entrar"})
      .at_least(milliseconds{1})
      .may_lower();
  f("periodic-tasks-initial-delay", &Config::periodic_tasks_initial_delay,
    {"delay before the first gossip and the first leader actions",
     "espera antes del primer rumor y de las primeras acciones del líder"});
  f("gossip-interval", &Config::gossip_interval,
    {"time between two rounds of gossip", "tiempo entre dos rondas de rumores"})
      .at_least(milliseconds{1})
      .may_lower();
  f("leader-actions-interval", &Config::leader_actions_interval,
    {"time between two rounds of leader actions", "tiempo entre dos rondas de acciones del líder"})
      .at_least(milliseconds{1});
  f("allow-weakly-up-members", &Config::allow_weakly_up_members,
    {"time without convergence after which the leader marks joining nodes as WeaklyUp; 0: never",
     "tiempo sin convergencia tras el que el líder da un alta provisional a los nodos que entran; 0: nunca"})
      .on_means(std::chrono::seconds{7})
      .off_means(Duration{0})
      .may_lower()
      .may_become("7s");
  f("min-nr-of-members", &Config::min_nr_of_members,
    {"minimum cluster size before any member is marked as Up",
     "tamaño mínimo del clúster para dar de alta a algún miembro"})
      .at_least(1)
      .may_raise();
  f("quarantine-removed-node-after", &Config::quarantine_removed_node_after,
    {"time after its removal until a member that left gracefully is quarantined (ignored)",
     "tiempo desde que se elimina a un miembro que salió ordenadamente hasta que se le pone en "
     "cuarentena (se le ignora)"});
  f("quarantine-notice", &Config::quarantine_notice,
    {"whether a member that removes a downed node tells it so, as Pekko always does",
     "si el miembro que elimina a un nodo dado de baja se lo comunica, como hace siempre Pekko"});
  f("monitored-by-nr-of-members", &Config::monitored_by_nr_of_members,
    {"how many members watch each member", "cuántos miembros vigilan a cada miembro"})
      .at_least(1);
  f("prune-gossip-tombstones-after", &Config::prune_gossip_tombstones_after,
    {"how long a removed member is remembered as removed",
     "cuánto tiempo se recuerda que un miembro fue eliminado"});
  f("cluster-exiting-timeout", &Config::cluster_exiting_timeout,
    {"how long a leaving node waits for the layers above to hand over their work",
     "cuánto espera un nodo que sale a que las capas superiores traspasen su trabajo"})
      .may_raise();
  f("lane", &Config::lane,
    {"a lane for all membership messages; it turns the TCP transport off",
     "un carril para todos los mensajes de pertenencia; desactiva el transporte TCP"});
  f("discovery", &Config::discovery,
    {"how a starting node finds its cluster", "cómo encuentra su clúster un nodo que arranca"})
      .may_become("bootstrap")
      .reviewed();
  f("shutdown-after-unsuccessful-join-seed-nodes", &Config::shutdown_after_unsuccessful_join_seed_nodes,
    {"time after which a node that no seed node has admitted exits; 0s: never",
     "tiempo tras el que termina un nodo al que ningún nodo semilla ha admitido; 0s: nunca"})
      .off_means(Duration{0})
      .may_raise();
  f("app-version", &Config::app_version,
    {"announces the version of its pod, so that shards go to new pods",
     "anuncia la versión de su pod, para que los fragmentos vayan a los pods nuevos"})
      .may_become("true");
  f("pod-deletion-cost", &Config::pod_deletion_cost,
    {"makes a rollout delete the pods of the oldest members last",
     "hace que un despliegue elimine al final los pods de los miembros más antiguos"})
      .may_become("true");
  add_transport_fields(f);
}

std::optional<RemotingSettings> ClusterMembership::remoting(const Config& config) {
  if (config.transport == Transport::datagrams || !config.lane.none()) return {};
  return static_cast<const RemotingSettings&>(config);
}

void ClusterMembership::observe(Observed<ClusterMembership>& o) {
  o.word("status", [](const ClusterMembership& m) { return word_of(m.status_); }, kMemberStatuses,
         {"its own status: joining, up …; removed before it has joined",
          "su propio estado: joining, up …; removed antes de entrar"});
  o.flag("leads", [](const ClusterMembership& m) { return m.is_in() && m.leader_ == m.state_.self.node; },
         {"this node is the leader in its own view", "este nodo es el líder según su propia vista"})
      .spanish("lidera");
  o.flag(
       "converged",
       [](const ClusterMembership& m) { return m.is_in() && m.state_.is_converged(m.exiting_confirmed_); },
       {"in this node's view, all members agree and any unreachable member is on its way out of the cluster",
        "según la vista de este nodo, todos los miembros están de acuerdo y los inalcanzables ya están "
        "saliendo del clúster"})
      .spanish("de acuerdo");
  o.nodes("former-lives", [](const ClusterMembership& m) -> const NodeSet& { return m.former_lives_; },
          {"nodes listed twice as members: their previous instance and their current one",
           "nodos que figuran dos veces como miembros: su instancia anterior y la actual"});
}

void ClusterMembership::views(Views<ClusterMembership>& v) {
  v.table("members", {"the members of its cluster, as this node knows them",
                      "los miembros de su clúster, tal como este nodo los conoce"})
      .column("member", ValueType::nodes, {"the member", "el miembro"})
      .column("status", ValueType::word, {"the status of the member", "el estado del miembro"})
      .column("reachable", ValueType::flag,
              {"no node reports the member as unreachable", "ningún nodo da al miembro por inalcanzable"})
      .column("unreachable-by", ValueType::nodes,
              {"the nodes that report the member as unreachable",
               "los nodos que dan al miembro por inalcanzable"})
      .column("seen", ValueType::flag,
              {"the member has seen this list, according to this node",
               "el miembro ha visto esta lista, según este nodo"})
      .column("number", ValueType::number,
              {"the order in which the member became Up: lower is older; 0: not Up yet",
               "el orden en que se dio de alta al miembro: menor es más antiguo; 0: aún sin alta"})
      .rows([](const ClusterMembership& m, ViewRows& rows) {
        const Gossip& gossip = m.state_.gossip;
        for (std::size_t i = 0; i < gossip.members().size(); ++i) {
          const Member& member = gossip.members()[i];
          NodeSet observers;
          for (const UniqueAddress& observer : gossip.reachability().observers_of(member.id))
            insert(observers, observer.node);
          rows.add(member.id.node, word_of(member.status), gossip.reachability().is_reachable(member.id),
                   observers, gossip.is_seen_by(i),
                   member.up_number == Member::kNoNumber ? 0 : member.up_number);
        }
      });
}

/// A node hears of its own detector at once.
Reaction ClusterMembership::reaction(const Config&) {
  return {.within = Duration{0}, .shown = {{"unreachable", Reaction::Calm::nobody}}};
}

bool ClusterMembership::serves() const {
  return !exiting_ && (status_ == MemberStatus::up || status_ == MemberStatus::weakly_up ||
                       status_ == MemberStatus::leaving);
}

/// Nodes that start together do not gossip in the same instant: each draws its place within an interval.
void ClusterMembership::arm_periodic_tasks(Ctx& ctx) {
  const Config& config = ctx.config();
  const auto arm = [&](Timer timer, Duration& running, Duration period) {
    if (running == period) return;
    const Duration place{
        static_cast<std::int64_t>(ctx.random().below(static_cast<std::uint64_t>(period.count())))};
    ctx.arm_every(timer, std::max(config.periodic_tasks_initial_delay, period) + place, period, {});
    running = period;
  };
  arm(Timer::gossip, gossip_interval_, config.gossip_interval);
  arm(Timer::leader_actions, leader_actions_interval_, config.leader_actions_interval);
}

std::vector<Mismatch> ClusterMembership::mismatches(const Config& config, const Surroundings& around) {
  constexpr Text kNoFounder{
      "only the first seed node can found the cluster, but {} is absent and never starts",
      "solo el primer nodo semilla puede fundar el clúster, pero «{}» está ausente y nunca arranca"};
  constexpr Text kOtherSeeds{"leave it out of \"seed-nodes\", or start it",
                             "quítelo de \"seed-nodes\" o arránquelo"};
  const Deployment& deployment = *around.deployment;
  if (config.seed_nodes.size() < 2 || deployment.never_starts(around.first) ||
      !deployment.never_starts(config.seed_nodes.front()))
    return {};
  return {{say(kNoFounder, deployment.name(config.seed_nodes.front())), say(kOtherSeeds)}};
}

void ClusterMembership::on_start(Ctx& ctx) {
  state_.self = {.node = ctx.self(), .address = ctx.address(), .uid = ctx.uid()};
  heartbeats_ = HeartbeatSender(state_.self, ctx.config().monitored_by_nr_of_members);
  remoting_ = remoting(ctx.config());
  ctx.request(WatchLives{});
  on_configured(ctx);
  update_pod(ctx);
  if (std::holds_alternative<BootstrapSettings>(ctx.config().discovery)) begin_bootstrap(ctx);
  else begin_joining(ctx);
}

void ClusterMembership::on_configured(Ctx& ctx) {
  if (remoting(ctx.config()) != remoting_) ctx.meet_limit(0);
  min_nr_of_members_ = ctx.config().min_nr_of_members;
  arm_periodic_tasks(ctx);
}

void ClusterMembership::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::gossip:
      if (!is_in()) return;
      gossip_round(ctx);
      if (!needs_speed_up()) return;
      ctx.arm(Timer::speed_up, ctx.config().gossip_interval / 3, About{1});
      ctx.arm(Timer::speed_up, ctx.config().gossip_interval * 2 / 3, About{2});
      return;
    case Timer::speed_up:
      if (needs_speed_up()) gossip_round(ctx);
      return;
    case Timer::leader_actions:
      if (is_in()) lead(ctx);
      return;
    case Timer::ask_seeds: return ask_seeds(ctx);
    case Timer::seeds_silent:
      if (is_first_seed(ctx)) return found_cluster(ctx);
      note_silent_seeds(ctx);
      return seek(ctx);
    case Timer::no_welcome: return seek(ctx);
    case Timer::quarantine:
      for (const UniqueAddress& life : AddressSet(to_quarantine_)) {
        if (static_cast<std::uint64_t>(life.uid) != subject.value) continue;
        erase(to_quarantine_, life);
        insert(quarantined_, life);
        ctx.quarantine_streams(life.node, life.uid);
      }
      choose_watched(ctx);
      return;
    case Timer::tell_downed:
      for (const UniqueAddress& id : std::exchange(just_downed_, {})) gossip_to(ctx, id);
      return;
    case Timer::look_up: return look_up(ctx);
    case Timer::look_up_fails: return fail_look_up(ctx);
    case Timer::contact: return probe_contact_points(ctx);
    case Timer::join_fails:
      if (is_in()) return;
      ctx.mark(JoinFailed{});
      return ctx.exit();
    case Timer::shut_down: return shut_down_when_down(ctx);
    case Timer::exiting_timeout: return complete_exit(ctx);
    case Timer::exit:
      if (exit_holds_ == 0 || exit_waits_) return complete_exit(ctx);
      exit_waits_ = true;
      return ctx.arm(Timer::exit, ctx.config().cluster_exiting_timeout);
  }
}

void ClusterMembership::on_indication(Ctx& ctx, const k8s::HealthProbe& probe) {
  ctx.request(k8s::Alive{probe.number});
}
void ClusterMembership::on_indication(Ctx& ctx, const Suspect&) { reap(ctx); }
void ClusterMembership::on_indication(Ctx& ctx, const Restore&) { reap(ctx); }

void ClusterMembership::on_request(Ctx& ctx, const DownMember& request) {
  const Members& members = state_.gossip.members();
  const auto life = std::find_if(members.begin(), members.end(), [&](const Member& m) {
    return m.id.node == request.member && (request.uid == 0 || m.id.uid == request.uid);
  });
  if (life != members.end()) down(ctx, *life);
}
void ClusterMembership::on_request(Ctx& ctx, const ReleaseExit&) {
  if (exit_holds_ != 0 && --exit_holds_ == 0 && exit_waits_) complete_exit(ctx);
}
void ClusterMembership::on_command(Ctx& ctx, const DownCommand& command) {
  if (const Member* member = member_at(command.member)) down(ctx, *member);
}
void ClusterMembership::on_command(Ctx& ctx, const LeaveCommand&) { leave(ctx); }

bool ClusterMembership::was_removed(NodeId node, std::int64_t uid) const {
  return std::ranges::any_of(state_.gossip.tombstones(), [&](const Tombstone& removed) {
    return removed.node.node == node && removed.node.uid == uid;
  });
}

const Member* ClusterMembership::member_at(NodeId node) const {
  const Members& members = state_.gossip.members();
  const auto place = std::lower_bound(members.begin(), members.end(), node,
                                      [](const Member& m, NodeId n) { return m.id.node < n; });
  return place == members.end() || place->id.node != node ? nullptr : &*place;
}

bool ClusterMembership::is_former(const Member& member) const {
  if (member.id.node == state_.self.node) return member.id != state_.self;
  if (state_.gossip.reachability().status(member.id) == ReachabilityStatus::terminated) return true;
  const Members& members = state_.gossip.members();
  return std::any_of(members.begin(), members.end(), [&](const Member& other) {
    return other.id.node == member.id.node && other.id != member.id && is_older(member, other);
  });
}

}  // namespace membership
}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo membership() { return describe<ClusterMembership>(); }
}  // namespace netsplit::protocols
