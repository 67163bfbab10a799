#pragma once
// The agent of Patroni beside one PostgreSQL server. In each loop it renews its lease, inspects its server,
// and then leads, follows or races for the leader key.

#include <optional>

#include "sim/node/badge.hpp"
#include "sim/protocols/patroni/messages.hpp"
#include "sim/protocols/patroni/quorum.hpp"
#include "sim/protocols/services/leased_keys.hpp"
#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::patroni {

struct Patroni {
  static constexpr std::string_view name = "patroni";
  static constexpr std::string_view real_programs = "Patroni";
  static constexpr std::string_view settings_file = "patroni.yml";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view synonyms = "PostgreSQL, Postgres, Spilo";
  static constexpr Text about{
      "fails PostgreSQL over: the agent with the leader key in etcd has the primary",
      "releva al primario de PostgreSQL: lo tiene el agente con la clave de líder en etcd"};
  static constexpr Guarantee guarantees[] = {
      {"stops first",
       {"An agent that runs stops its primary before its leader key can expire.",
        "Un agente en marcha para su primario antes de que pueda caducar su clave de líder."}},
      {"synchronous mode",
       {"With `synchronous-mode`, no acknowledged write is lost while the disks survive.",
        "Con `synchronous-mode` no se pierde ninguna escritura confirmada mientras sobrevivan los discos."}}};
  enum Limit : std::uint8_t { kSilent, kCrashed };
  static constexpr Text model_limits[] = {
      admin::kSilentServer,
      {"Patroni would start a dead server again, but the step crash keeps it down. To let Patroni start it, use \"do\": \"primary-replica.kill\"",
       "Patroni volvería a arrancar un servidor muerto, pero el paso crash lo mantiene caído. Para que lo arranque, use \"do\": \"primary-replica.kill\""}};

  struct Config {
    Duration ttl = std::chrono::seconds{30}, loop_wait = std::chrono::seconds{10},
             retry_timeout = std::chrono::seconds{10}, primary_start_timeout = std::chrono::seconds{300};
    Bytes maximum_lag_on_failover{1'048'576}, wal_per_write{1024};
    bool synchronous_mode = false, synchronous_mode_strict = false, failsafe_mode = false,
         use_pg_rewind = false, watchdog = false, nofailover = false;
    std::uint32_t synchronous_node_count = 1;
    bool quorum_commit = false, synchronous_commit = true, adjusts_timers = true;
    bool check_timeline = false, failsafe_allowed = true;
    static void fields(Fields<Config>& f);

    struct Timers {
      Duration ttl, loop_wait, retry_timeout;
    };
    /// The timers that the agent uses.
    Timers timers() const;
    bool has_quorum() const { return synchronous_mode && quorum_commit; }
  };

  static constexpr bool may_delay_exit = true, depends_on_name = true;
  using Serves = List<Port, leased_keys::Replies, admin::Reports>;
  using Calls = List<leased_keys::Port, admin::Port>;
  using Marks = List<Races, Acquires, Releases, LosesStore, FindsStore, Demotes, StaysInFailsafe,
                     NamesReplicas, LosesReplica, Abstains, HasNewName, KeepsKey, YieldsToFailsafe>;
  enum class Timer : std::uint8_t { loop, store, server, agents, replica, exit };
  static constexpr std::string_view timer_names[] = {"loop", "store", "server", "agents", "replica", "exit"};

  using Ctx = Context<Patroni>;
  void on_start(Ctx& ctx);
  void on_leave(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer);
  void on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_message(Ctx& ctx, NodeId from, const leased_keys::Content& content);
  void on_message(Ctx& ctx, NodeId from, const leased_keys::Freed&);
  void on_message(Ctx& ctx, NodeId from, const admin::Report& report);
  void on_message(Ctx& ctx, NodeId, const admin::Ready&) { wake(ctx); }
  void on_message(Ctx& ctx, NodeId from, const AskPosition&);
  void on_message(Ctx& ctx, NodeId from, const Position& position);
  void on_message(Ctx& ctx, NodeId from, const Failsafe&);
  void on_message(Ctx& ctx, NodeId from, const FailsafeAnswer& answer);

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static std::vector<UserText> advise_on_timers(const Config& config);
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static Reaction reaction(const Config& config) {
    const Config::Timers timers = config.timers();
    return {timers.ttl + timers.loop_wait, {}, 2 * timers.loop_wait};
  }
  static void observe(Observed<Patroni>& o);
  static void badge(const Patroni& self, Badge& b);

 private:
  /// A key stores a set of agents as bits. The key kSync has the leader's number and the quorum above
  /// the bits of the synchronous replicas.
  static constexpr std::uint32_t kMostAgents = 30;
  enum Key : std::uint8_t { kLeader, kSync, kFailsafe, kTimeline, kPosition, kNoFailover };
  /// The part of the loop that waits for an answer or a timer.
  enum class Step : std::uint8_t {
    sleeping,
    asking_store,
    inspecting,
    racing,
    calling_failsafe,
    awaiting_replica,
    leaving
  };

  // The loop and its calls: patroni.cpp.
  void begin_loop(Ctx& ctx);
  void sleep(Ctx& ctx);
  void wake(Ctx& ctx);
  void ask_store(Ctx& ctx, const leased_keys::Request& request);
  void try_member(Ctx& ctx);
  void try_next_member(Ctx& ctx);
  void inspect(Ctx& ctx);
  /// Starts the step `racing` or `calling_failsafe`.
  void call_agents(Ctx& ctx, Step step, const NodeSet& agents);
  /// `objection` is empty if the answer allows the agent to go on.
  void take_answer(Ctx& ctx, NodeId agent, const UserText& objection);
  template <class M>
  void order(Ctx& ctx, const M& message) const {
    admin::tell<admin::Port>(ctx, server_, message);
  }

  // The rules: decisions.cpp. Each of them ends with a call or with sleep().
  void decide(Ctx& ctx);
  void act_without_store(Ctx& ctx);
  void finish_calls(Ctx& ctx);
  void race(Ctx& ctx);
  void follow(Ctx& ctx, NodeId leader);
  void lead(Ctx& ctx);
  /// `rival` is the agent whose answer is the reason.
  void abstain(Ctx& ctx, const UserText& why, NodeId rival = kNobody);
  void demote(Ctx& ctx, const Because& because);
  void release(Ctx& ctx, const Text& why);
  /// Returns false if the key has that value.
  bool store(Ctx& ctx, Key key, std::int64_t value);
  /// Empty if the agent may have the key.
  Text unfitness(const Ctx& ctx) const;
  void feed_watchdog(Ctx& ctx, bool is_leading) const;

  // The synchronous modes: synchronous.cpp. Those that return a bool return false if the loop goes on.
  bool store_rule(Ctx& ctx, const RaceRule& rule);
  bool prepare_promotion(Ctx& ctx);
  bool choose_replicas(Ctx& ctx);
  bool adjust_quorum(Ctx& ctx);
  QuorumView quorum_view(const Ctx& ctx) const;
  /// Changes the replicas that the primary waits for.
  void wait_for(Ctx& ctx, const CommitRule& rule);
  bool await_replica(Ctx& ctx, Duration time);
  /// Its leader is kNobody outside of the synchronous modes.
  RaceRule race_rule(const Ctx& ctx) const;
  /// The agents that the rule names as its leader or as a voter.
  NodeSet electors(const RaceRule& rule) const;
  /// Empty if the race has given enough votes.
  UserText lack_of_votes(const Ctx& ctx) const;

  static std::int64_t bits_of(const NodeSet& agents, const Ctx& ctx);
  static NodeSet agents_in(std::int64_t bits, const Ctx& ctx);
  /// The agents that have got a new name since the key was written. The key does not refer to them.
  NodeSet strangers_to(Key key) const;
  /// The holder of the leader key, which may be the former name of that agent.
  NodeId leader() const { return content_.keys[kLeader].holder; }
  /// kNobody if no agent has the name in the leader key.
  NodeId named_leader() const { return contains(strangers_to(kLeader), leader()) ? kNobody : leader(); }
  bool is_initialised() const { return content_.keys[kTimeline].revision != 0; }

  NodeId server_ = kNobody;
  Step step_ = Step::sleeping;
  LocalTime next_loop_{}, began_{};
  leased_keys::Content content_;
  admin::Report report_;

  leased_keys::Request request_;
  /// A position among the members of the store.
  std::size_t member_ = 0;
  LocalTime asked_store_{};
  std::uint32_t silent_inspections_ = 0;
  /// The agents that this one waits for, and those that wait for its position.
  NodeSet pending_, askers_;
  UserText objection_;
  NodeId objector_ = kNobody;
  /// In a race: the agents whose servers run and are not ahead.
  NodeSet votes_;
  /// With quorum commit: the replicas that have caught up, and the time before which a new leader drops none.
  NodeSet caught_up_;
  std::optional<LocalTime> keeps_voters_until_;

  /// The agents with a lease when there last was a leader.
  NodeSet members_;
  LocalTime failsafe_until_{};
  /// It has marked YieldsToFailsafe since it last saw a leader.
  bool has_yielded_ = false;
  std::optional<LocalTime> down_since_;
  bool has_store_ = true, has_key_ = false, is_in_failsafe_ = false, has_abstained_ = false;
  /// The reason of its last refusal.
  UserText abstained_for_;
  /// These serve `why`.
  MarkId lost_store_{}, race_{}, new_name_{};
};

}  // namespace netsplit::patroni
