#pragma once
// One Redis Sentinel. A quorum of sentinels declares the primary down, and a majority elects the one that
// replaces it.

#include <map>
#include <optional>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/protocols/sentinel/messages.hpp"
#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::sentinel {

// These periods do not depend on any setting. Source: Redis 7.0, sentinel.c.
inline constexpr Duration kPingPeriod = std::chrono::seconds{1}, kHelloPeriod = std::chrono::seconds{2},
                          kInfoPeriod = std::chrono::seconds{10};

struct Sentinel {
  static constexpr std::string_view name = "sentinel";
  static constexpr std::string_view real_programs = "Redis";
  static constexpr std::string_view settings_file = "sentinel.conf";
  static constexpr Appearance appearance{NodeRole::registry};
  static constexpr std::string_view synonyms = "Redis, Valkey, centinela";
  static constexpr Text about{
      "fails Redis over: a quorum detects the failure, and a majority authorises the promotion",
      "releva al primario de Redis: un cuórum detecta el fallo, y la mayoría autoriza la promoción"};
  static constexpr Guarantee guarantees[] = {
      {"one failover in an epoch",
       {"A promotion needs the votes of a majority of all sentinels. The highest epoch wins everywhere.",
        "Una promoción necesita los votos de la mayoría de todos los centinelas. La época más alta se impone en todos."}}};

  struct Config {
    std::uint32_t quorum = 2;
    Duration down_after_milliseconds = std::chrono::seconds{30}, failover_timeout = std::chrono::seconds{180};
    std::uint32_t parallel_syncs = 1;
    static void fields(Fields<Config>& f);
  };
  /// Sentinel writes these into its settings file.
  struct Durable {
    NodeId primary = kNobody;
    std::uint32_t config_epoch = 0, current_epoch = 0;
    Vote vote;
  };
  Durable durable;

  using Serves = List<admin::Reports, Port>;
  using Calls = List<admin::Port>;
  using Marks =
      List<SubjectivelyDown, UpAgain, ObjectivelyDown, TriesFailover, Promotes, Switches, Converts, SplitVote,
           Tilts, Abstains, QuorumMissed, TiltEnds, DelaysElection, RestartUnsuspected, AwaitsReplicas>;
  enum class Timer : std::uint8_t { tick };
  static constexpr std::string_view timer_names[] = {"tick"};

  using Ctx = Context<Sentinel>;
  void on_start(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer);
  void on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_message(Ctx& ctx, NodeId from, const admin::Report& report);
  static void on_message(Ctx&, NodeId, const admin::Ready&) {}
  void on_message(Ctx& ctx, NodeId from, const Hello& hello);
  void on_message(Ctx& ctx, NodeId from, const IsDown& question);
  void on_message(Ctx& ctx, NodeId from, const Opinion& opinion);

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static Reaction reaction(const Config& config) {
    return {config.down_after_milliseconds + 2 * kPingPeriod, {}, 2 * kInfoPeriod};
  }
  static void observe(Observed<Sentinel>& o);
  static void badge(const Sentinel& self, Badge& b);

 private:
  /// A report serves as the answer to PING. It also counts as INFO if one is due.
  struct Server {
    admin::Report info{};
    LocalTime pinged{}, dialled{}, heard{};
    /// When it took its present role and its present primary.
    LocalTime has_role_since{}, follows_since{};
    /// The last INFO, and the oldest ping without an answer.
    std::optional<LocalTime> informed{}, unanswered{};
    /// When `is_down` was last set.
    LocalTime suspected{};
    bool is_down = false;
    /// The run id in its last answer.
    std::optional<std::int64_t> run_id{};
    /// Its process has refused a connection since its last answer. A silent server counts as connected.
    bool is_disconnected = false;
  };
  struct Peer {
    Opinion opinion;
    LocalTime heard;
  };
  struct Failover {
    enum class Phase : std::uint8_t { electing, selecting, promoting, awaiting };
    std::uint32_t epoch = 0;
    LocalTime deadline{};
    Phase phase = Phase::electing;
    NodeId chosen = kNobody;
  };
  /// The leader's work after the promotion. A replica is in at most one list, and leaves both once it streams
  /// from the new primary.
  struct Repointing {
    struct Told {
      NodeId replica;
      LocalTime at;
    };
    LocalTime deadline{};
    /// In the order in which they get their turn.
    std::vector<NodeId> waiting{};
    std::vector<Told> told{};
    bool has_marked_wait = false;
  };

  // Watching the servers: sentinel.cpp.
  void adopt(Ctx& ctx, NodeId primary);
  void ping(Ctx& ctx, NodeId node, Server& server) const;
  bool is_info_due(const Ctx& ctx, NodeId node) const;
  void judge(Ctx& ctx, NodeId node, Server& server);
  void correct(Ctx& ctx, NodeId node, const Server& server) const;
  void note_restart(Ctx& ctx, NodeId node, const admin::Report& report);
  void say_hello(Ctx& ctx);
  bool suspects() const { return servers_.contains(durable.primary) && servers_.at(durable.primary).is_down; }

  // The election and the promotion: failover.cpp.
  void seek_agreement(Ctx& ctx);
  void note_missed_quorum(Ctx& ctx, std::int64_t agreeing);
  void note_delayed_election(Ctx& ctx);
  void vote_for(Ctx& ctx, NodeId candidate, std::uint32_t epoch);
  void advance(Ctx& ctx, Failover& failover);
  std::size_t own_votes(const Ctx& ctx, std::uint32_t epoch) const;
  /// The tests of sentinelSelectSlave, in their order. Each value but the last excludes a replica.
  enum class Fitness : std::uint8_t { not_reached, priority_zero, link_down_too_long, fit };
  Fitness fitness_of(const Ctx& ctx, NodeId node) const;
  NodeId best_replica(const Ctx& ctx) const;
  UserText why_no_replica(const Ctx& ctx) const;
  void give_up(Ctx& ctx, const UserText& why);
  void finish_failover(Ctx& ctx, Failover failover);

  // The other replicas after a promotion: repointing.cpp.
  void begin_repointing(Ctx& ctx, NodeId promoted);
  void repoint(Ctx& ctx);
  void note_blocked_replicas(Ctx& ctx);

  std::map<NodeId, Server> servers_;
  std::map<NodeId, Peer> peers_;
  std::optional<Failover> failover_;
  std::optional<Repointing> repointing_;
  bool is_agreed_ = false, has_judged_quorum_ = false, is_tilted_ = false;
  LocalTime next_tick_{}, next_hello_{}, acts_from_{}, stands_from_{};
  /// The end of the last wait that DelaysElection has reported, and the last tick without a quorum.
  LocalTime marked_wait_{}, lacked_quorum_{};
  MarkId last_mark_{};
};

}  // namespace netsplit::sentinel
