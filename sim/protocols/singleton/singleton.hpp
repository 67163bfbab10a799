#pragma once
// Cluster singleton: one instance, on the oldest member, handed over when the oldest leaves and started anew
// when it was removed. Source: apache/pekko, cluster-tools, ClusterSingletonManager.scala.

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/downing.hpp"
#include "sim/protocols/services/lease.hpp"
#include "sim/protocols/services/membership.hpp"
#include "sim/protocols/services/single.hpp"

namespace netsplit {

/// To the one that has the instance: give it to me.
struct HandOverToMe {
  static constexpr std::string_view name = "hand-over-to-me";
  static constexpr std::string_view spanish = "una petición de relevo|peticiones de relevo";
};
/// I am stopping it.
struct HandOverInProgress {
  static constexpr std::string_view name = "hand-over-in-progress";
  static constexpr std::string_view spanish = "un relevo en curso|relevos en curso";
  static constexpr std::string_view answers = "hand-over-to-me";
};
/// It is stopped: yours.
struct HandOverDone {
  static constexpr std::string_view name = "hand-over-done";
  static constexpr std::string_view spanish = "un relevo terminado|relevos terminados";
  static constexpr std::string_view answers = "hand-over-to-me";
};
/// From one that leaves to the next oldest: ask me for it.
struct TakeOverFromMe {
  static constexpr std::string_view name = "take-over-from-me";
  static constexpr std::string_view spanish = "un ofrecimiento de relevo|ofrecimientos de relevo";
};

struct SingletonPort {
  static constexpr std::string_view name = "singleton";
  static constexpr RemoteStream remote_stream = RemoteStream::ordinary;
  using Messages = List<HandOverToMe, HandOverInProgress, HandOverDone, TakeOverFromMe>;
};

/// Mark: the instance starts on a node.
struct InstanceStarted {
  static constexpr std::string_view name = "starts";
  static constexpr std::string_view spanish = "arranca";
  static constexpr std::string_view withholds = "others.instance";
  static constexpr std::string_view settings = "removal-margin";
  static constexpr Text says{"the singleton starts on {node}", "la instancia única arranca en {node}"};
  static constexpr Text because{"{node} is now the oldest member", "{node} es ahora el miembro más antiguo"};
  /// Who had it, as far as it knows.
  NodeId former = kNobody;
  static void fields(Fields<InstanceStarted>& f) {
    f("former", &InstanceStarted::former, {"the node that ran it before", "el nodo que la ejecutaba antes"});
  }
};

/// Mark: the instance stops on a node.
struct InstanceStopped {
  static constexpr std::string_view name = "stops";
  static constexpr std::string_view spanish = "se detiene";
  static constexpr Text says{"the singleton stops on {node}", "la instancia única se detiene en {node}"};
};

/// Marked once, until the node gets the lease.
struct WaitsForLease {
  static constexpr std::string_view name = "waits-for-lease";
  static constexpr std::string_view spanish = "sin concesión";
  static constexpr std::string_view withholds = "node.instance, node.coordinates";
  static constexpr bool in_fingerprint = false;
  static constexpr std::string_view settings = "lease-retry-interval";
  static constexpr Text says{"{node} waits for the lease of the singleton",
                             "{node} espera la concesión de la instancia única"};
};

struct Singleton : Single, OrderlyStop {
  static constexpr std::string_view name = "singleton";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr Appearance appearance{.title = {"singleton", "singleton"}};
  static constexpr std::string_view synonyms = "cluster singleton, instancia única";
  static constexpr Text about{"cluster singleton of Akka and Pekko: one instance, on the oldest member",
                              "instancia única de Akka y Pekko: una sola, en el miembro más antiguo"};
  static constexpr MainResult main_result{.kind = MainResult::Kind::time_in,
                                          .of = "no-instance",
                                          .says = {"no instance for {}", "sin instancia durante {}"}};
  static constexpr Guarantee guarantees[] = {
      {"one instance",
       {"Within one cluster at most one instance runs. The next oldest member starts it after a "
        "hand-over, or `removal-margin` after the previous one was removed. Two clusters run two instances.",
        "En un clúster se ejecuta como mucho una instancia. El siguiente miembro en antigüedad la "
        "arranca tras el relevo, o `removal-margin` después de eliminarse el anterior. Dos clústeres "
        "ejecutan dos instancias."}}};
  static constexpr Property properties[] = {
      {"double-authority",
       "at least 2 of all: instance",
       {"the singleton runs on two nodes", "la instancia única se ejecuta en dos nodos"},
       Better::less,
       "dos instancias",
       Harm::violation,
       MetricRole::two_holders},
      {"no-instance",
       "none of all: instance",
       {"the singleton runs nowhere", "la instancia única no se ejecuta en ningún nodo"},
       Better::less,
       "sin instancia",
       Harm::none,
       MetricRole::no_holder}};

  static constexpr Need needs[] = {
      {.protocol = "lease",
       .parameter = "use-lease",
       .says = {"no node runs lease, so the singleton never starts",
                "ningún nodo ejecuta lease, así que la instancia única nunca arranca"},
       .remedy = {"add a node whose stack has lease, or turn use-lease off",
                  "añada un nodo con lease en su pila, o desactive use-lease"}}};

  /// Named as under pekko.cluster.singleton; reference.conf has the same defaults. `stopping` is the
  /// instance's own.
  struct Config {
    Duration hand_over_retry_interval = std::chrono::seconds{1};
    std::uint32_t min_number_of_hand_over_retries = 15;
    Duration removal_margin{0};
    Duration stopping{0};
    NodeSet role;
    bool use_lease = false;
    Duration lease_retry_interval = std::chrono::seconds{5};
    Duration lease_heartbeat_timeout = std::chrono::seconds{120};
    Duration lease_heartbeat_interval = std::chrono::seconds{12};
    Duration lease_operation_timeout = std::chrono::seconds{5};
    static void fields(Fields<Config>& f);
  };

  using Serves = List<SingletonPort, leasing::SingletonReplies>;
  using Calls = List<leasing::SingletonRequests>;
  using Uses = List<Membership>;
  using MayUse = List<Downing>;
  using Provides = List<Single, OrderlyStop>;
  using Marks = List<InstanceStarted, InstanceStopped, WaitsForLease>;
  enum class Timer : std::uint8_t { retry, margin, stopped, ask_lease, resend_lease, lease_silent };
  static constexpr std::string_view timer_names[] = {"retry",     "margin",       "stopped",
                                                     "ask-lease", "resend-lease", "lease-silent"};
  using Ctx = Context<Singleton>;

  static Reaction reaction(const Config& config) {
    const Duration lease =
        config.use_lease ? config.lease_heartbeat_timeout + config.lease_retry_interval : Duration{0};
    return {.shown = {}, .afterwards = config.removal_margin + config.hand_over_retry_interval + lease};
  }

  void on_start(Ctx& ctx) { role_ = ctx.config().role; }
  void on_configured(Ctx& ctx) { role_ = ctx.config().role; }
  void on_timer(Ctx& ctx, Timer timer, About subject);
  void on_leave(Ctx& ctx);
  void on_indication(Ctx& ctx, const MemberEvent& event);
  void on_message(Ctx& ctx, NodeId from, const HandOverToMe&);
  void on_message(Ctx& ctx, NodeId from, const HandOverInProgress&);
  void on_message(Ctx& ctx, NodeId from, const HandOverDone&);
  void on_message(Ctx& ctx, NodeId from, const TakeOverFromMe&);
  void on_message(Ctx& ctx, NodeId from, const leasing::AnswerForSingleton& answer);
  void on_request(Ctx& ctx, const ReadyToStop&);
  void ask_before_stop() override { asks_before_stop_ = true; }

  bool runs_here() const override { return runs_; }
  NodeSet role() const override { return role_.empty() ? role_above_ : role_; }
  void serve(const NodeSet& role) override { role_above_ = role; }
  static void views(Views<Singleton>& v);
  static void badge(const Singleton& self, Badge& b);

 private:
  enum class State : std::uint8_t {
    start,            ///< not up yet
    younger,          ///< somebody else is the oldest
    becoming_oldest,  ///< waits for those who were
    oldest,           ///< has the instance, or waits for its lease
    was_oldest,       ///< has the instance, and somebody else ought to
    handing_over,     ///< stops it
    end,              ///< has handed over
    stopping,         ///< stops it, for nobody
    stopped,
  };
  /// A member that has been up, in one of its lives.
  struct Elder {
    std::int32_t up_number = 0;
    NodeId node = kNobody;
    std::int64_t uid = 0;
    /// Down or on its way out.
    bool goes = false;
    /// The event for which it was removed.
    EventId gone_for = kNoEvent;
    bool is(const Elder& other) const { return node == other.node && uid == other.uid; }
  };
  using Elders = std::vector<Elder>;

  // Who is the oldest: oldest.cpp.
  void note(Ctx& ctx, const MemberEvent& event);
  void leave_ages(const Elder& elder);
  void begin(Ctx& ctx);
  void next_change(Ctx& ctx);
  void oldest_changed(Ctx& ctx, const Elder& oldest);
  void removed_for_good(Ctx& ctx, const Elder& elder);
  bool all_removed(const Elders& elders) const;

  // Steps of this node: singleton.cpp.
  void go_to(Ctx& ctx, State state);
  /// `why`: what is told instead of its being the oldest.
  void start_instance(Ctx& ctx, const UserText& why = {}, EventId cause = kNoEvent);
  void stop_instance(Ctx& ctx, State then);
  void end_instance(Ctx& ctx);
  void instance_stopped(Ctx& ctx);
  void hand_over(Ctx& ctx, NodeId to);
  void hand_over_done(Ctx& ctx);
  void retry(Ctx& ctx);
  void start_again(Ctx& ctx);
  void release_exit(Ctx& ctx);
  Duration margin(Ctx& ctx) const;
  std::uint32_t most_hand_over_retries(Ctx& ctx) const;

  // The optional lease: leasing.cpp.
  void ask_for_lease(Ctx& ctx);
  void send_lease_request(Ctx& ctx) const;
  /// Nothing stands for a lease service that has not answered.
  void lease_answered(Ctx& ctx, std::optional<bool> answer);
  void end_lease_request(Ctx& ctx);
  void release_lease(Ctx& ctx);

  /// The number of the open request for the lease.
  std::uint32_t lease_request_ = 0;
  /// Its own, and that of the layer above that it serves.
  NodeSet role_, role_above_;
  State state_ = State::start;
  bool runs_ = false;
  /// When it heard that its own node leaves.
  EventId left_ = kNoEvent;
  /// Oldest first: everybody until removed, and those of them who have not exited since this node came up.
  Elders all_, by_age_;
  Elder self_;
  /// Others that have been the oldest, the latest first.
  Elders previous_;
  /// In state was_oldest: who is the oldest now.
  Elder new_oldest_;
  /// Those who are removed, and those whose margin is not over.
  Elders removed_, leaving_;
  /// The length of the last removal margin, for the badge.
  Duration armed_margin_{0};
  /// Heads of by_age_ that have not been acted on; one at a time, when the last one is dealt with.
  std::vector<Elder> changes_;
  NodeId hand_over_to_ = kNobody;
  std::uint32_t retries_ = 0;
  bool exits_ = false;
  bool holds_exit_ = false;
  bool asks_before_stop_ = false;
  bool waits_for_lease_ = false;
};

}  // namespace netsplit
