#pragma once
// A database with one primary and its replicas, as MySQL and PostgreSQL have them: the primary ships its log,
// replicas apply it and answer reads, and somebody else decides who takes over.

#include <cstdint>
#include <deque>
#include <map>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/primary_replica/messages.hpp"
#include "sim/protocols/primary_replica/replication.hpp"
#include "sim/protocols/primary_replica/roles.hpp"
#include "sim/protocols/services/failover.hpp"
#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::primary_replica {

/// What a replica does with a read.
enum class Reads : std::uint8_t {
  any,         ///< answers from what it has applied
  own_writes,  ///< the same, once it has applied what that client has written through it
  primary,     ///< refuses, and names the primary
};

enum class Engine : std::uint8_t { sql, redis };

struct PrimaryReplica {
  static constexpr std::string_view name = "primary-replica";
  static constexpr std::string_view real_programs = "PostgreSQL, Redis, MySQL";
  static constexpr Appearance appearance{NodeRole::store};
  static constexpr std::string_view synonyms =
      "leader-follower, master-slave, read replica, Redis, MySQL, Postgres, PostgreSQL";
  static constexpr Text about{
      "database with a primary and replicas: synchronous or asynchronous log shipping",
      "base de datos con un primario y réplicas: el registro se envía de forma síncrona o asíncrona"};
  static constexpr MainResult main_result{.kind = MainResult::Kind::time_in,
                                          .of = "no-primary",
                                          .says = {"no primary for {}", "sin primario durante {}"}};
  static constexpr Guarantee guarantees[] = {
      {"what is confirmed stays",
       {"A write that replicas have confirmed survives a crash of the primary, if one of those replicas "
        "is promoted.",
        "Una escritura confirmada por réplicas sobrevive a la caída del primario si se promueve una de "
        "esas réplicas."}},
      {"same order",
       {"Replicas apply writes in the primary's order, so they show an earlier state of the primary.",
        "Las réplicas aplican las escrituras en el orden del primario, así que muestran un estado "
        "anterior del primario."}},
      {"nobody takes over alone",
       {"Only a command promotes a replica. A primary keeps its role until a command changes it.",
        "Una réplica solo se promueve mediante una orden. Un primario conserva su papel hasta que una "
        "orden lo cambia."}}};
  static constexpr Property properties[] = {
      {"two-primaries",
       "at least 2 of all: primary",
       {"two nodes accept writes at once", "dos nodos aceptan escrituras a la vez"},
       Better::less,
       "dos primarios",
       Harm::violation,
       MetricRole::second_writer},
      {"no-primary",
       "none of all: primary",
       {"no node accepts writes", "ningún nodo acepta escrituras"},
       Better::less,
       "sin primario",
       Harm::none,
       MetricRole::no_holder}};

  struct Config {
    Replication replication;
    /// 0: before it is acknowledged.
    Duration flush_delay{0};
    /// 0: without end.
    Duration log_keep{0};
    Reads reads = Reads::any;
    /// 0: as long as it takes.
    Duration own_writes_timeout{0};
    bool forwards_writes = false;
    Duration apply_delay{0};
    Law apply_time = Constant{Duration{0}};
    std::uint32_t apply_workers = 1;
    Duration silence = std::chrono::seconds{60};
    /// 0: that of the system which `replication` belongs to.
    Duration retry{0};
    bool rewinds = true;
    Duration start_time = std::chrono::seconds{3};
    Engine engine = Engine::sql;
    bool appendonly = true;
    std::uint32_t min_replicas_to_write = 0, replica_priority = 100;
    /// 0: the limit of TCP.
    Duration connect_timeout{0};
    Duration min_replicas_max_lag = std::chrono::seconds{10};
    /// Only for Redis. Source: redis.conf of Redis 7, repl-diskless-sync-delay.
    Duration full_copy_delay = std::chrono::seconds{5};
    Duration reconnects_after() const;
    static void fields(Fields<Config>& f);
  };

  /// On disk: the log, who leads and whom it follows.
  struct Durable {
    /// Whom it follows; itself if it is the primary, kNobody before the first start.
    NodeId follows = kNobody;
    Epoch epoch;
    ReplicatedLog log;
    /// When each write of the log was made.
    std::vector<WallTime> times;
    /// As the primary: the last writes of the log that are not on the disk yet. A crash takes them.
    std::uint64_t unflushed = 0;
    /// It may lead only as long as its lease runs.
    bool is_leased = false;
    /// These come from a manager.
    NodeId supervisor = kNobody;
    bool may_rewind = true, is_blank = true;
    std::optional<admin::WaitFor> waits_for{};
    /// No epoch up to this one may be used again.
    std::uint32_t spent_epoch = 0;
  };
  Durable durable;

  using Serves = List<Port, RegisterPort, failover::Port, admin::Port>;
  using Calls = List<RegisterReplies, failover::Reports, admin::Reports, RegisterErrors>;
  using Marks =
      List<Promoted, Demoted, Fenced, Disconnected, Followed, Rewound, StayedOut, FellBack, WaitsAgain,
           LeftBehind, Forgot, LacksReplicas, HasReplicas, Stopped, Started, RefusesWrites, StartsEmpty>;
  using Commands = List<failover::Promote, failover::Follow, Kill, Start>;
  enum class Timer : std::uint8_t {
    alive,
    connect,
    apply,
    late,
    lease,
    flush,
    own_writes,
    start,
    watchdog,
    copy
  };
  static constexpr std::string_view timer_names[] = {"alive", "connect",    "apply", "late",     "lease",
                                                     "flush", "own-writes", "start", "watchdog", "copy"};
  static constexpr Timer work_timers[] = {Timer::start};
  enum Awaited : std::uint8_t { kConfirmation, kOwnWrite, kApplier };
  static constexpr causes::Resource resources[] = {
      {.name = "confirmation",
       .says = {"the confirmation of replicas ({needs} needed, {has} connected)",
                "la confirmación de las réplicas (necesarias: {needs}; conectadas: {has})"},
       .kind = causes::Resource::Kind::condition},
      {.name = "own-write",
       .says = {"its client's last write", "la última escritura de su cliente"},
       .kind = causes::Resource::Kind::condition},
      {.name = "apply-worker",
       .says = {"an apply worker", "un hilo de aplicación"},
       .capacity = "apply-workers"}};
  enum Remembered : std::uint8_t { kValue, kRole, kReplicas };
  static constexpr causes::Stored stored[] = {
      {.name = "value", .says = {"the key {key}", "la clave {key}"}, .is_replicated = true},
      {.name = "role",
       .says = {"{node} is not the primary, and refuses the request",
                "{node} no es el primario y rechaza la petición"}},
      {.name = "replicas", .says = {"{node} has too few replicas", "{node} no tiene réplicas suficientes"}}};
  static constexpr causes::Deadline deadlines[] = {{Timer::late, "replication.timeout"},
                                                   {Timer::own_writes, "own-writes-timeout"}};
  static constexpr Measure measures[] = {
      {"lag",
       Unit::duration,
       {"time from a write at the primary until a replica applies it, by their wall clocks",
        "tiempo desde una escritura en el primario hasta que la aplica una réplica, según sus relojes"},
       "retraso de réplica"},
      {"behind",
       Unit::none,
       {"writes that a replica had not applied yet, measured at each of its reports to the primary",
        "escrituras que una réplica aún no había aplicado, medidas cada vez que informa al primario"},
       "escrituras sin aplicar"},
      {"wait",
       Unit::duration,
       {"time from the arrival of a write at the primary to its acknowledgement",
        "tiempo desde que una escritura llega al primario hasta que se confirma"},
       "espera de la confirmación"}};
  static constexpr Total totals[] = {
      {"writes.unconfirmed",
       Unit::none,
       {"writes that were acknowledged before any replica had confirmed them",
        "escrituras que se confirmaron al cliente antes de que lo hiciera ninguna réplica"},
       Better::less,
       "escrituras sin réplica"}};
  static constexpr const auto& operations = kRegisterOperations;
  static constexpr std::string_view history = kRegisterHistory;
  static constexpr std::string_view spanish_history = kSpanishRegisterHistory;
  static constexpr const auto& spanish_operations = kSpanishRegisterOperations;

  void on_start(Context<PrimaryReplica>& ctx);
  void on_configured(Context<PrimaryReplica>& ctx);
  void on_timer(Context<PrimaryReplica>& ctx, Timer timer, About subject);
  void on_connected(Context<PrimaryReplica>& ctx, NodeId peer, Lane lane);
  void on_ended(Context<PrimaryReplica>& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_message(Context<PrimaryReplica>& ctx, NodeId client, const Put& put);
  void on_message(Context<PrimaryReplica>& ctx, NodeId client, const Get& get);
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const PassOn& write);
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const Passed& write);
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const StartStreaming& start);
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const Ship& ship);
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const Received& received);
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const Expired& expired);
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const failover::Ask& ask);
  void on_message(Context<PrimaryReplica>& ctx, NodeId, const failover::Promote&) { promote(ctx); }
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const failover::Follow& order);
  void on_command(Context<PrimaryReplica>& ctx, const failover::Promote&) { promote(ctx); }
  void on_command(Context<PrimaryReplica>& ctx, const failover::Follow& order);
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const admin::Inspect& call);
  void on_message(Context<PrimaryReplica>& ctx, NodeId, const admin::BecomePrimary&) { promote(ctx); }
  void on_message(Context<PrimaryReplica>& ctx, NodeId, const admin::Replicate& order);
  void on_message(Context<PrimaryReplica>& ctx, NodeId, const admin::Halt& order) { halt(ctx, order); }
  void on_message(Context<PrimaryReplica>& ctx, NodeId, const admin::Launch&) { launch(ctx); }
  void on_message(Context<PrimaryReplica>& ctx, NodeId from, const admin::Supervise& order);
  void on_message(Context<PrimaryReplica>& ctx, NodeId, const admin::WaitFor& order);
  void on_command(Context<PrimaryReplica>& ctx, const Kill&) { halt(ctx, {}); }
  void on_command(Context<PrimaryReplica>& ctx, const Start&) { launch(ctx); }

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  std::optional<KeptWrites> kept_writes() const {
    KeptWrites kept = durable.log.writes();
    kept.is_standby = !takes_writes();
    return kept;
  }
  static void observe(Observed<PrimaryReplica>& o);
  static void badge(const PrimaryReplica& self, Badge& b);
  static void views(Views<PrimaryReplica>& v);

 private:
  using Ctx = Context<PrimaryReplica>;
  /// A client's read that waits for this replica to apply the log up to `index`.
  struct Reading {
    Index index;
    NodeId client;
    Get get;
  };

  // The roles: roles.cpp. Only the functions that begin with `become` assign role_.
  admin::State state() const { return static_cast<admin::State>(role_.index()); }
  bool is_running() const { return state() <= admin::State::primary; }
  /// Null in any other role.
  auto* primary(this auto& self) { return std::get_if<Primary>(&self.role_); }
  auto* replica(this auto& self) { return std::get_if<Replica>(&self.role_); }
  bool takes_writes() const { return primary() != nullptr && !primary()->is_fenced; }
  bool is_connected() const { return replica() != nullptr && replica()->link != Replica::Link::none; }
  bool is_streaming() const { return replica() != nullptr && replica()->link == Replica::Link::streaming; }
  /// Null unless it is the primary or is stopping.
  Standbys* own_standbys();
  /// Empty in those other roles.
  const Standbys& standbys() const;
  void become_replica(Ctx& ctx, bool was_away);
  void become_promoting();
  void become_primary(Ctx& ctx, bool is_fenced);
  void become_stopping(const admin::Halt& order);
  void become_halted();
  void become_starting();

  // Clients: primary_replica.cpp.
  void write(Ctx& ctx, Primary& own, NodeId client, NodeId by, const Put& put);
  void answer(Ctx& ctx, NodeId client, const Get& get) const;
  void refuse(Ctx& ctx, NodeId client, OperationId operation) const;
  /// A read has waited too long for what its client has written: the primary is to answer it.
  void stop_reading(Ctx& ctx, OperationId operation);
  /// Shows and acknowledges what enough replicas have.
  void advance(Ctx& ctx, Primary& own);
  void acknowledge(Ctx& ctx, const Waiting& waiting) const;
  /// Replicas that must have a write before its client hears of it.
  std::size_t needed(Ctx& ctx, const Primary& own) const;
  /// How far each replica has the log that counts as one of them.
  std::vector<Index> confirmations(Ctx& ctx) const;
  /// The end of the log that as many replicas have as a client waits for; 0 if too few are connected.
  Index confirmed(Ctx& ctx, const Primary& own) const;
  /// Marks it when clients begin to wait because too few replicas are connected, and when that is over.
  void tell_lack(Ctx& ctx, Primary& own);
  /// Applies min-replicas-to-write.
  bool has_good_replicas(Ctx& ctx, Primary& own);
  void stop_waiting_if_late(Ctx& ctx);
  void wait_again_if_caught_up(Ctx& ctx, Primary& own);

  // The log on its way: shipping.cpp.
  void append(const Written& write);
  /// Those that are on the primary's disk.
  std::vector<Written> writes_after(Index index) const;
  Index flushed() const { return {durable.log.last().value - durable.unflushed}; }
  void flush(Ctx& ctx);
  /// After a crash: the log ends where the disk does.
  void forget_unflushed(Ctx& ctx);
  /// Whether writes after `index` have been removed from the log.
  bool has_expired(Ctx& ctx, Index index) const;
  void ship(Ctx& ctx, NodeId to, Index previous) const;
  void arm_signs_of_life(Ctx& ctx);
  void send_signs_of_life(Ctx& ctx);
  void connect(Ctx& ctx) const;
  void lose_primary(Ctx& ctx, Replica& own, const UserText& why) const;
  /// As a replica: takes its log back to where it agrees with the primary's. False if it does not do so.
  bool join(Ctx& ctx, Replica& own, const Ship& ship);
  /// Drops the writes after those that the primary has too.
  void rewind(Ctx& ctx, const Ship& ship);
  /// Applies what is due, and comes back when the next write is.
  void apply(Ctx& ctx);
  /// Whether a worker may begin with the next write.
  bool may_apply_next(Ctx& ctx) const;
  void end_apply(Ctx& ctx);
  void stream_to(Ctx& ctx, NodeId replica, Index agreed);
  void send_copies(Ctx& ctx);
  /// Closes the connections of the replicas that wait for a full copy.
  void end_copies(Ctx& ctx);
  void delay_applying(const Ctx& ctx);
  void apply_one(Ctx& ctx);
  void report(Ctx& ctx) const;

  // Who leads: failover.cpp.
  void recover(Ctx& ctx);
  void end_sessions(Ctx& ctx);
  void close_log(Ctx& ctx);
  void promote(Ctx& ctx);
  void lead(Ctx& ctx);
  void follow(Ctx& ctx, NodeId primary);
  void fence_if_expired(Ctx& ctx);

  // The orders of a manager: managed.cpp.
  /// `why` may be empty.
  void halt(Ctx& ctx, const admin::Halt& order, const Text& why = {});
  void finish_halt(Ctx& ctx);
  void launch(Ctx& ctx);
  void finish_launch(Ctx& ctx);

  Role role_;
  // The rest outlasts a change of the role.
  admin::Notice notice_;
  /// It follows nobody, until it is told to.
  bool is_detached_ = false;
  /// It has writes that its primary lacks, and keeps them.
  bool stays_out_ = false;
  LocalTime leased_until_{};
  /// Who asked last, and when: whoever asks prolongs the lease.
  NodeId asked_by_ = kNobody;
  LocalTime asked_at_{};
  /// When each write that a worker is at will be done, in their order.
  std::deque<LocalTime> applying_;
  /// The node's time in pauses that `applying_` already includes.
  Duration paused_before_{0};
  /// The place of each client's last write that went through this replica.
  std::map<NodeId, Index> written_;
  std::vector<Reading> reading_;
  /// The writes that its rewinds have dropped, for the badge.
  std::uint64_t dropped_ = 0;
  std::optional<BadgeWrites::Drop> last_drop_;
};

}  // namespace netsplit::primary_replica

namespace netsplit {
using primary_replica::PrimaryReplica;
}  // namespace netsplit
