#pragma once
// Cluster membership as in Akka and Pekko Cluster: members gossip who belongs to the cluster, a leader that
// nobody elects moves them on when all agree, and whom a failure detector suspects is unreachable until
// somebody downs it. Source: apache/pekko, cluster/ClusterDaemon.scala.

#include <cstdint>
#include <map>
#include <string_view>

#include "sim/node/protocol.hpp"
#include "sim/protocols/membership/bootstrap.hpp"
#include "sim/protocols/membership/cluster_view.hpp"
#include "sim/protocols/membership/heartbeat_ring.hpp"
#include "sim/protocols/membership/messages.hpp"
#include "sim/protocols/services/failure_detector.hpp"
#include "sim/protocols/services/kubernetes.hpp"
#include "sim/protocols/services/life_watch.hpp"
#include "sim/protocols/services/membership.hpp"

namespace netsplit::membership {

/// Command: an operator downs a member, by way of this node.
struct DownCommand {
  static constexpr std::string_view name = "down";
  static constexpr Text says{"an operator downs {member} through {node}",
                             "un operador da de baja a {member} desde {node}"};
  static constexpr Text help{"an operator downs a member through this node",
                             "un operador da de baja a un miembro, a través de este nodo"};
  NodeId member = kNobody;
  static void fields(Fields<DownCommand>& f) {
    f("member", &DownCommand::member, {"the member to down", "el miembro que se da de baja"}).required();
  }
};

/// Command: this node leaves the cluster in good order, and exits.
struct LeaveCommand {
  static constexpr std::string_view name = "leave";
  static constexpr Text says{"{node} gets the command to leave the cluster",
                             "{node} recibe la orden de dejar el clúster"};
  static constexpr Text help{"leave the cluster gracefully and exit",
                             "sale del clúster ordenadamente y termina"};
};

struct ClusterMembership : Membership, ClusterView {
  static constexpr std::string_view name = "membership";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr Appearance appearance{NodeRole::member, "status"};
  static constexpr std::string_view usual_provider = "phi-accrual";
  static constexpr std::string_view synonyms =
      "Akka cluster, Pekko cluster, Akka, Pekko, cluster, clúster, pertenencia";
  static constexpr Text about{
      "cluster membership as in Akka and Pekko: gossip, convergence, a leader chosen by address",
      "pertenencia a un clúster como en Akka y Pekko: rumores, convergencia, líder elegido por su dirección"};
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::time_in, .of = "blocked", .says = {"blocked for {}", "bloqueado durante {}"}};
  static constexpr Guarantee guarantees[] = {
      {"one list",
       {"While all members can reach each other, they converge on the same member list.",
        "Mientras todos los miembros se alcanzan, todos acaban teniendo la misma lista."}},
      {"no removal without agreement",
       {"A member is removed only when it is down or exiting and all other reachable members have seen "
        "that. While a member is unreachable and not down, no member becomes Up or is removed.",
        "Un miembro solo se elimina cuando está de baja o de salida y todos los demás miembros "
        "alcanzables lo saben. Mientras un miembro sea inalcanzable y no esté de baja, no se da de alta "
        "ni se elimina a ninguno."}}};
  static constexpr Property properties[] = {
      {"nobody-serves",
       "none of all: serves",
       {"no node takes part in a cluster", "ningún nodo participa en un clúster"},
       Better::less,
       "nadie en servicio",
       Harm::none,
       MetricRole::stopped},
      {"one-cluster",
       "some of all: serves and not apart",
       {"some nodes are serving, and all of them list each other as members",
        "algunos nodos prestan servicio, y todos ellos se reconocen entre sí como miembros"},
       Better::more,
       "un clúster"},
      {"blocked",
       "some of all: serves and not unreachable == {}",
       {"an unreachable member blocks all changes of the membership",
        "un miembro inalcanzable bloquea todas las altas y bajas"},
       Better::less,
       "bloqueado"}};
  static constexpr Total totals[] = {
      {"members.killed",
       Unit::none,
       {"members that were running, and shut down because they had been downed",
        "miembros que estaban en marcha y se apagaron porque se les había dado de baja"},
       Better::less,
       "miembros apagados",
       Harm::none,
       "",
       MetricRole::killed_members}};

  static constexpr Text model_limits[] = {
      {"the transport and its settings cannot change during a run, so the step has no effect on them",
       "el transporte y sus ajustes no pueden cambiar durante una ejecución, así que el paso no les afecta"}};

  enum class Transport : std::uint8_t { tcp, datagrams };
  /// Named as under pekko.cluster; reference.conf has the same defaults.
  struct Config : RemotingSettings {
    NodeSet seed_nodes;
    Duration seed_node_timeout = std::chrono::seconds{5};
    Duration retry_unsuccessful_join_after = std::chrono::seconds{10};
    Duration periodic_tasks_initial_delay = std::chrono::seconds{1};
    Duration gossip_interval = std::chrono::seconds{1};
    Duration leader_actions_interval = std::chrono::seconds{1};
    Duration allow_weakly_up_members = std::chrono::seconds{7};
    std::uint32_t min_nr_of_members = 1;
    Duration quarantine_removed_node_after = std::chrono::seconds{5};
    std::uint32_t monitored_by_nr_of_members = 9;
    Duration prune_gossip_tombstones_after = std::chrono::hours{24};
    Duration cluster_exiting_timeout = std::chrono::seconds{10};
    Lane lane;
    bool quarantine_notice = true;
    std::variant<FixedSeeds, BootstrapSettings> discovery;
    Duration shutdown_after_unsuccessful_join_seed_nodes{0};
    bool app_version = false, pod_deletion_cost = false;
    Transport transport = Transport::tcp;
    static void fields(Fields<Config>& f);
  };

  static constexpr FormedWhen formed{"status", "up"};

  using Serves = List<Port, ContactPoint, k8s::PodLists>;
  using Calls = List<k8s::Api>;
  using Uses = List<FailureDetector>;
  using MayUse = List<LifeWatch, k8s::OwnPod>;
  using Provides = List<Membership, ClusterView>;
  using Marks = List<Joined, Promoted, WeaklyPromoted, Downed, Removed, ShutDown, Exited, Stuck,
                     BootstrapWaits, JoinFailed, SeedsSilent, TooFewMembers, SeedAnswers>;
  using Commands = List<DownCommand, LeaveCommand>;
  /// A node that was downed or leaves stops by itself.
  static constexpr bool may_exit = true, depends_on_name = true;
  static constexpr bool may_delay_exit = true;
  enum class Timer : std::uint8_t {
    gossip,
    speed_up,
    leader_actions,
    ask_seeds,
    seeds_silent,
    no_welcome,
    exit,
    quarantine,
    exiting_timeout,
    look_up,
    look_up_fails,
    contact,
    join_fails,
    tell_downed,
    shut_down,
  };
  static constexpr std::string_view timer_names[] = {
      "gossip",        "speed-up", "leader-actions", "ask-seeds",       "seeds-silent",
      "no-welcome",    "exit",     "quarantine",     "exiting-timeout", "look-up",
      "look-up-fails", "contact",  "join-fails",     "tell-downed",     "shut-down"};
  enum Awaited : std::uint8_t { kConvergence };
  static constexpr causes::Resource resources[] = {
      {.name = "convergence",
       .says = {"the leader's next move of {peer}", "que el líder cambie el estado de {peer}"},
       .kind = causes::Resource::Kind::condition}};
  enum Remembered : std::uint8_t { kBlocked };
  static constexpr causes::Stored stored[] = {
      {.name = "blocked",
       .says = {"the leader, {node}, has no convergence", "el líder, {node}, no tiene convergencia"}}};
  using Ctx = Context<ClusterMembership>;

  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static std::vector<UserText> advise(const Config& config, const Surroundings& around);

  void on_start(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer, About subject);
  void on_configured(Ctx& ctx);
  void on_leave(Ctx& ctx);
  void on_message(Ctx& ctx, NodeId from, const k8s::PodList& list);
  void on_message(Ctx& ctx, NodeId from, const AskSeedNodes&) const;
  void on_message(Ctx& ctx, NodeId from, const SeedNodesAre& answer);
  static void on_indication(Ctx& ctx, const k8s::HealthProbe& probe);
  void on_message(Ctx& ctx, NodeId from, const InitJoin&);
  void on_message(Ctx& ctx, NodeId from, const InitJoinAck&);
  void on_message(Ctx& ctx, NodeId from, const InitJoinNack&);
  void on_message(Ctx& ctx, NodeId from, const Join& join);
  void on_message(Ctx& ctx, NodeId from, const Welcome& welcome);
  void on_message(Ctx& ctx, NodeId from, const GossipEnvelope& envelope);
  void on_message(Ctx& ctx, NodeId from, const GossipStatus& status);
  void on_message(Ctx& ctx, NodeId from, const ExitingConfirmed& confirmed);
  void on_message(Ctx& ctx, NodeId from, const Quarantine& quarantine);
  void on_indication(Ctx& ctx, const Suspect& suspect);
  void on_indication(Ctx& ctx, const Restore& restore);
  void on_request(Ctx& ctx, const DownMember& request);
  void on_request(Ctx& ctx, const ReleaseExit&);
  void on_request(Ctx& ctx, const TurnAway& request);
  void on_command(Ctx& ctx, const DownCommand& command);
  void on_command(Ctx& ctx, const LeaveCommand&);

  // For other layers.
  const NodeSet& members() const override { return members_; }
  const NodeSet& up_members() const override { return up_members_; }
  const NodeSet& unreachable() const override { return unreachable_; }
  NodeId leader() const override { return leader_; }
  NodeId oldest() const override { return oldest_; }
  bool serves() const override;
  std::uint32_t min_nr_of_members() const override { return min_nr_of_members_; }
  void hold_exit() override { ++exit_holds_; }
  bool has_quarantined(NodeId node) const override;
  bool was_removed(NodeId node, std::int64_t uid) const override;
  std::uint64_t stamp() const override { return stamp_; }
  const MembershipState& state() const override { return state_; }
  static void observe(Observed<ClusterMembership>& o);
  static void views(Views<ClusterMembership>& v);
  /// Formats in which GET /cluster/members of the management port would answer.
  static constexpr std::string_view answers[] = {"pekko", "akka"};
  AnswerTree answer(const AnswerNaming& naming) const;
  static Reaction reaction(const Config& config);
  static std::optional<RemotingSettings> remoting(const Config& config);

 private:
  void arm_periodic_tasks(Ctx& ctx);

  // Finding a cluster: bootstrap.cpp.
  void begin_bootstrap(Ctx& ctx);
  void look_up(Ctx& ctx);
  void fail_look_up(Ctx& ctx);
  void probe_contact_points(Ctx& ctx);
  void end_bootstrap(Ctx& ctx);

  // Deploys: in_a_pod.cpp.
  static std::uint32_t own_version(Ctx& ctx);
  void update_pod(Ctx& ctx) const;

  // Getting in: joining.cpp.
  void begin_joining(Ctx& ctx);
  void seek(Ctx& ctx);
  void note_silent_seeds(Ctx& ctx);
  void ask_seeds(Ctx& ctx);
  void found_cluster(Ctx& ctx);
  /// `why_founder` is the reason of a node that admits itself. Null: the usual one.
  void admit(Ctx& ctx, const UniqueAddress& node, std::uint32_t app_version,
             const Text* why_founder = nullptr);
  void retire_former_life(Ctx& ctx, const Member& former);
  NodeSet seeds(Ctx& ctx) const;
  bool is_first_seed(Ctx& ctx) const;
  bool is_in() const { return !state_.gossip.members().empty(); }

  // Telling each other: gossiping.cpp.
  void gossip_round(Ctx& ctx);
  bool needs_speed_up() const;
  bool is_alone() const { return state_.gossip.members().size() == 1; }
  void take_in(const Gossip& remote, ClockOrder order);
  void gossip_to(Ctx& ctx, const UniqueAddress& node);
  void status_to(Ctx& ctx, const UniqueAddress& node);
  void gossip_to_some(Ctx& ctx, std::size_t n);
  /// Whether the life may be listened to: it is a member, and can be reached. Who was removed is told so.
  bool listens_to(Ctx& ctx, const UniqueAddress& from);
  /// Tells a life that was removed that it was.
  void turn_away(Ctx& ctx, const UniqueAddress& life) const;
  void announce_quarantine(Ctx& ctx, const UniqueAddress& life) const;
  /// The life that has been a member for longest; null if none of that node is one.
  const Member* member_at(NodeId node) const;
  /// Whether that life of the node is over for certain: it has restarted, or come back at another address.
  bool is_former(const Member& member) const;
  AddressSet lives_that_are_over(Ctx& ctx) const;

  // Moving members on: leading.cpp.
  void lead(Ctx& ctx);
  void note_what_blocks();
  /// Marks whom it waits for as a leader.
  void tell_who_blocks(Ctx& ctx) const;
  void act_on_convergence(Ctx& ctx);
  void note_too_few_members(Ctx& ctx);
  void move_weakly_up(Ctx& ctx);
  /// That the member had to go is why something is done with it.
  Because departure_of(NodeId member) const;
  void shut_down_when_down(Ctx& ctx);
  void down(Ctx& ctx, const Member& member);
  void leave(Ctx& ctx);
  void begin_exit(Ctx& ctx);
  void complete_exit(Ctx& ctx);

  // Publishing changes: publishing.cpp.
  /// The gossip after a change of this node's own.
  void update(Gossip gossip);
  /// Tells the layers above and below what is different from the last time.
  void publish(Ctx& ctx);
  bool can_down_in_place(const UniqueAddress& id) const;
  void down_in_place(Ctx& ctx, const UniqueAddress& id);
  void reap_former_suspects(Ctx& ctx);
  void tell_member_events(Ctx& ctx, const Members& before);
  void tell_reachability(Ctx& ctx);
  void tell(Ctx& ctx, const Member& member, MemberChange change);
  void adopt(Gossip gossip);
  void refresh_lists();
  void choose_watched(Ctx& ctx);
  /// Unreachable are those members whom the detector below suspects.
  void reap(Ctx& ctx);
  const Member* self_member() const { return state_.gossip.member(state_.self); }

  MembershipState state_;
  /// As they were at the start.
  std::optional<RemotingSettings> remoting_;
  /// As it was told last.
  Gossip published_;
  AddressSet published_unreachable_;
  HeartbeatSender heartbeats_;
  AddressSet exiting_confirmed_;
  /// Unreachable members that this node has downed in the current instant.
  AddressSet just_downed_;
  /// Lives that were removed and are not listened to, and those that soon will not be.
  AddressSet quarantined_, to_quarantine_;
  /// By member that has to go: the event in which this node learnt it.
  std::map<NodeId, EventId> departures_;
  /// By life that was removed: that event.
  std::map<UniqueAddress, EventId> removed_for_;
  /// Whom the detector below has been told to watch.
  AddressSet watched_, told_quarantined_;

  // While it seeks a cluster.
  std::optional<Bootstrapping> bootstrap_;
  /// The seed nodes that a contact point has named.
  NodeSet discovered_;
  NodeSet nacks_;
  /// The timeouts of the seed nodes, and the leader's rounds below min-nr-of-members.
  std::uint32_t rounds_without_seed_ = 0, rounds_without_members_ = 0;
  NodeId joining_with_ = kNobody;

  /// This node is on its way out, and does what must be done before.
  bool exiting_ = false;
  bool exit_waits_ = false;
  /// It has got SIGTERM.
  bool is_terminating_ = false;
  std::uint32_t min_nr_of_members_ = 1;
  std::uint32_t exit_holds_ = 0;
  std::uint32_t rounds_without_convergence_ = 0;
  /// The events in which the members that blocked these rounds were found unreachable.
  std::vector<EventId> blocked_by_;
  std::uint32_t rounds_down_ = 0;

  MemberStatus status_ = MemberStatus::removed;
  std::uint64_t stamp_ = 0;
  NodeSet members_, up_members_, unreachable_, former_lives_;
  NodeId leader_ = kNobody, oldest_ = kNobody;
  Duration gossip_interval_{0}, leader_actions_interval_{0};
};

}  // namespace netsplit::membership

namespace netsplit {
using membership::ClusterMembership;
}  // namespace netsplit
