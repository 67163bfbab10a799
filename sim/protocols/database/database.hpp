#pragma once
// A relational database on one node: connections, a processor, transactions, a log on a disk, and recovery.

#include <cstdint>
#include <deque>
#include <map>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/database/marks.hpp"
#include "sim/protocols/database/transactions.hpp"
#include "sim/protocols/services/processor.hpp"

namespace netsplit::sql {

struct WithVersions {
  static constexpr std::string_view name = "versions";
  static constexpr Text help{
      "readers use versions and never wait; conflicting writers fail, as in PostgreSQL",
      "los lectores usan versiones y nunca esperan; los escritores en conflicto fallan, como en PostgreSQL"};
  /// PostgreSQL's deadlock_timeout and lock_timeout.
  Duration deadlock_timeout = std::chrono::seconds{1};
  Duration lock_timeout{0};
  static void fields(Fields<WithVersions>& f);
};

struct WithLocks {
  static constexpr std::string_view name = "locks";
  static constexpr Text help{
      "conflicting transactions wait for locks, as in MySQL's InnoDB",
      "las transacciones en conflicto esperan a los bloqueos, como en InnoDB de MySQL"};
  /// innodb_lock_wait_timeout.
  Duration lock_timeout = std::chrono::seconds{50};
  static void fields(Fields<WithLocks>& f);
};

struct Database : SharedProcessor {
  static constexpr std::string_view name = "database";
  static constexpr std::string_view real_programs = "PostgreSQL, MySQL";
  static constexpr Appearance appearance{NodeRole::store};
  static constexpr std::string_view synonyms = "DB, SQL, Postgres, PostgreSQL, MySQL, base de datos";
  static constexpr Text about{
      "a database: connections, transactions with isolation levels, a disk, and recovery",
      "una base de datos: conexiones, transacciones con niveles de aislamiento, un disco y recuperación"};
  static constexpr Guarantee guarantees[] = {
      {"atomic and durable",
       {"A confirmed transaction survives a crash, unless the disk is lost. A transaction takes effect whole or not at all.",
        "Una transacción confirmada sobrevive a una caída, salvo que se pierda el disco. Una transacción tiene efecto entera o no lo tiene."}},
      {"isolated",
       {"At `serializable`, the committed transactions have the result of some serial order. Lower levels allow anomalies.",
        "Con `serializable`, las transacciones confirmadas dan el resultado de algún orden en serie. Los niveles inferiores admiten anomalías."}}};

  struct Config {
    std::vector<Table> tables;
    std::variant<WithVersions, WithLocks> concurrency;
    Isolation isolation = Isolation::read_committed;
    /// PostgreSQL's default.
    std::uint32_t max_connections = 100;
    Law query = Exponential{std::chrono::milliseconds{1}, Duration{0}};
    Law flush = Constant{std::chrono::milliseconds{2}};
    bool group_commit = true;
    Duration idle_timeout{0};
    /// PostgreSQL's checkpoint_timeout.
    Duration checkpoint_interval = std::chrono::minutes{5};
    Duration replay = std::chrono::microseconds{100};
    /// The default of Linux.
    Duration tcp_keepalives_idle = std::chrono::hours{2};
    static void fields(Fields<Config>& f);
  };

  struct Durable {
    /// The rows that were ever written.
    std::map<Row, Cell> rows;
    /// By table: the highest fencing number seen.
    std::map<Label, std::uint32_t> fences;
    /// Commits since the last checkpoint.
    std::uint64_t logged = 0;
  };
  Durable durable;

  using Serves = List<Port, Logins>;
  using Calls = List<Replies, LoginReplies>;
  using Provides = List<SharedProcessor>;
  using MayUse = List<RowReplication>;
  using Marks = List<LostUpdate, Deadlock, Fenced, Recovering, Recovered, ConnectionsFull>;
  enum class Timer : std::uint8_t {
    query,
    deadlock,
    lock_timeout,
    idle,
    flush,
    checkpoint,
    recovery,
    load,
    keepalive
  };
  static constexpr std::string_view timer_names[] = {
      "query", "deadlock", "lock-timeout", "idle", "flush", "checkpoint", "recovery", "load", "keepalive"};
  static constexpr Timer work_timers[] = {Timer::query, Timer::recovery};
  enum Awaited : std::uint8_t { kProcessor, kRowLock, kTableLock, kDisk };
  static constexpr causes::Resource resources[] = {
      {.name = "processor",
       .says = {"the processor", "el procesador"},
       .kind = causes::Resource::Kind::processor},
      {.name = "row-lock",
       .says = {"the lock on row {key} of {label}", "el bloqueo de la fila {key} de {label}"},
       .freed_by = "idle-timeout",
       .kind = causes::Resource::Kind::lock},
      {.name = "table-lock",
       .says = {"the lock on the table {label}", "el bloqueo de la tabla {label}"},
       .freed_by = "idle-timeout",
       .kind = causes::Resource::Kind::lock},
      {.name = "disk", .says = {"the disk", "el disco"}, .kind = causes::Resource::Kind::lock}};
  enum Remembered : std::uint8_t { kRecovery, kConnections, kRows, kConflict, kDeadlock, kReadOnly, kFence };
  static constexpr causes::Stored stored[] = {
      {.name = "recovery",
       .says = {"{node} is replaying its log, and refuses statements",
                "{node} está reaplicando su registro y rechaza las sentencias"}},
      {.name = "connections",
       .says = {"{node} has reached its max-connections of {key}",
                "{node} ha alcanzado su max-connections de {key}"}},
      {.name = "rows",
       .says = {"the table {label} of {node} has no row {key}",
                "la tabla {label} de {node} no tiene la fila {key}"}},
      {.name = "conflict",
       .says = {"{node} rolls the transaction back, because of a concurrent write",
                "{node} anula la transacción por una escritura concurrente"}},
      {.name = "deadlock",
       .says = {"{node} rolls the transaction back to end a deadlock",
                "{node} anula la transacción para resolver un interbloqueo"}},
      {.name = "read-only",
       .says = {"{node} is a replica, and refuses the statement",
                "{node} es una réplica y rechaza la sentencia"}},
      {.name = "fence",
       .says = {"{node} has seen a higher fencing number",
                "{node} ha visto un número de concesión más alto"}}};
  static constexpr causes::Deadline deadlines[] = {
      {Timer::lock_timeout, "concurrency.lock-timeout"}, {Timer::idle, "idle-timeout"}, {Timer::deadlock}};
  static constexpr Measure measures[] = {{"statement",
                                          Unit::duration,
                                          {"time from the arrival of a statement to its result",
                                           "tiempo desde que llega una sentencia hasta su resultado"},
                                          "tiempo por sentencia"},
                                         {"lock-wait",
                                          Unit::duration,
                                          {"time that a statement waited for a lock, if it had to",
                                           "tiempo que esperó un bloqueo una sentencia, si tuvo que esperar"},
                                          "espera de bloqueos"}};
  static constexpr Total totals[] = {
      {.name = "lost-updates",
       .says = {"committed writes that another write replaced without having read them",
                "escrituras confirmadas que otra escritura reemplazó sin haberlas leído"},
       .better = Better::less,
       .spanish = "actualizaciones perdidas",
       .harm = Harm::violation,
       .mark = "lost-update",
       .amount = {"{} committed {0:update is|updates are} lost",
                  "se {0:pierde|pierden} {0} {0:actualización confirmada|actualizaciones confirmadas}"}},
      {.name = "deadlocks",
       .says = {"transactions rolled back to end a deadlock",
                "transacciones anuladas para resolver un interbloqueo"},
       .better = Better::less,
       .spanish = "interbloqueos",
       .harm = Harm::none,
       .mark = "deadlock"},
      {.name = "serialization-failures",
       .says = {"transactions rolled back because of a concurrent write",
                "transacciones anuladas por una escritura concurrente"},
       .better = Better::less,
       .spanish = "fallos de serialización",
       .harm = Harm::none}};

  static std::vector<Mismatch> mismatches(const Config&, const Surroundings& around);

  void on_start(Context<Database>& ctx);
  void on_configured(Context<Database>& ctx);
  void on_message(Context<Database>& ctx, NodeId client, const Query& query);
  void on_message(Context<Database>& ctx, NodeId client, const Rollback& rollback);
  void on_message(Context<Database>& ctx, NodeId client, const Login& login);
  void on_ended(Context<Database>& ctx, NodeId client, Lane lane, ConnectionEnd);
  void on_indication(Context<Database>& ctx, const RowsShipped& shipped);
  void on_indication(Context<Database>& ctx, const RowFetched& fetched);
  void on_timer(Context<Database>& ctx, Timer timer, About subject);
  WorkQueue& processor() override { return processor_; }

  static void observe(Observed<Database>& o);
  static void views(Views<Database>& v);
  static void badge(const Database& self, Badge& b);

 private:
  using Ctx = Context<Database>;
  struct Connection {
    /// The client's number of its last transaction, and ours. Ours is 0 after the end.
    std::uint64_t number = 0;
    TransactionId transaction = 0;
    std::uint32_t next_position = 0;
    /// None for a client on this node, and for one that sends datagrams.
    Lane lane{};
    LocalTime heard{};
  };
  struct Client {
    std::int64_t life = 0;
    std::map<std::uint32_t, Connection> connections;
  };
  /// A transaction and its last statement.
  struct Open {
    enum class Phase : std::uint8_t { computing, blocked, idle, committing };
    NodeId client;
    Query query;
    Phase phase = Phase::computing;
    LocalTime arrived{}, blocked_since{};
    EventId arrived_in = kNoEvent;
    /// What an autocommit statement returns after its commit.
    Transactions::Executed executed{};
    Lane lane{};
  };

  /// Null if the limit allows no further connection.
  Connection* connect(Ctx& ctx, NodeId client, const Session& session);
  /// Rolls back the connection's transaction, unless its commit has begun.
  void abandon(Ctx& ctx, Connection& connection);
  void probe_idle_connection(Ctx& ctx, About subject);
  void execute(Ctx& ctx, TransactionId id);
  /// Tells `why` about the transaction's locks. Those that it had before change nothing.
  void note_locks(Ctx& ctx, TransactionId id) const;
  bool passes_fence(Ctx& ctx, const Open& open);
  void block(Ctx& ctx, TransactionId id);
  void end_deadlocks(Ctx& ctx, TransactionId id);
  /// Executes the statements that have got their locks.
  void wake(Ctx& ctx);
  void commit(Ctx& ctx, TransactionId id);
  void start_flush(Ctx& ctx);
  void end_flush(Ctx& ctx);
  void confirm(Ctx& ctx, TransactionId id);
  /// Rolls back, and answers with the reason.
  void abort(Ctx& ctx, TransactionId id, Status status);
  void forget(Ctx& ctx, TransactionId id);
  static void answer(Ctx& ctx, const Open& open, const Transactions::Executed& executed);

  Transactions transactions_;
  std::map<NodeId, Client> clients_;
  std::map<TransactionId, Open> open_;
  /// Commits that wait for the disk. The first `flushing_` are being written.
  std::deque<TransactionId> log_;
  std::size_t flushing_ = 0;
  WorkQueue processor_;
  LoadMeter load_;
  bool is_recovering_ = false;
  std::vector<Table> tables_;
  std::uint32_t connections_ = 0, max_connections_ = 0;
  std::uint64_t commits_ = 0, refused_ = 0, lost_ = 0;
  /// It has refused the last new connection.
  bool is_full_ = false;
};

}  // namespace netsplit::sql
