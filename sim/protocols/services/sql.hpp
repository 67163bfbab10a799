#pragma once
// The ports of a database, and the service that copies its rows to replicas. A row holds one whole number.

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/label.hpp"
#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"

namespace netsplit::sql {

struct Row {
  Label table;
  std::int64_t key = 0;
  friend auto operator<=>(const Row&, const Row&) = default;
};

struct Cell {
  std::int64_t value = 0;
  /// The number of commits that have written the row.
  std::int64_t version = 0;
};

enum class Verb : std::uint8_t { read, read_for_update, sum, write, update, commit };
inline constexpr std::string_view kVerbs[] = {"read", "read-for-update", "sum", "write", "update", "commit"};

struct Statement {
  Verb verb = Verb::read;
  /// `sum` ignores the key.
  Row row{};
  /// write: the new value. update: the amount to add.
  std::int64_t value = 0;
  /// update: a row with a lower value stays as it is. 0: no condition.
  std::int64_t at_least = 0;
  /// write: the version from which the program computed the value. It only serves to count lost updates.
  std::optional<std::int64_t> based_on{};
};

/// Identifies a transaction of a client.
struct Session {
  /// Context::uid() of the client. A new life ends those connections of the old one that have no lane.
  std::int64_t life = 0;
  /// Grows during a life. A new transaction on a connection ends the one before it.
  std::uint64_t transaction = 0;
  /// The client's number of the connection. A Login opens it, or else its first query.
  std::uint32_t connection = 0;
};

struct Query {
  static constexpr std::string_view name = "query";
  static constexpr MessageLook look{{"queries", "consultas"}};
  static constexpr std::string_view spanish = "una consulta|consultas";
  Session session;
  /// The number of earlier statements in the transaction.
  std::uint32_t position = 0;
  Statement statement;
  /// The statement is a whole transaction.
  bool autocommit = false;
  /// The fencing number of the client's lease. 0: none.
  std::uint32_t fence = 0;
  /// Repeats the statement's verb for traces.
  Verb verb = Verb::read;
  /// A Login has opened the connection, so the query must not open it again.
  bool has_logged_in = false;
  static constexpr std::size_t wire_bytes() { return 64; }
  static void fields(Fields<Query>& f) {
    f.word("verb", &Query::verb, kVerbs, {"the kind of statement", "el tipo de sentencia"});
  }
};

/// Has no answer.
struct Rollback {
  static constexpr std::string_view name = "rollback";
  static constexpr std::string_view spanish = "una anulación|anulaciones";
  Session session;
};

struct Port {
  static constexpr std::string_view name = "sql";
  using Messages = List<Query, Rollback>;
};

/// Every status after `unchanged` ends the transaction without effect.
enum class Status : std::uint8_t {
  ok,
  no_row,
  unchanged,
  conflict,
  deadlock,
  lock_timeout,
  fenced,
  too_many_connections,
  connection_lost,
  recovering,
  read_only,
  timeout,  ///< only the client finds this, and the effect is unknown
};
inline constexpr std::string_view kStatuses[] = {"ok",
                                                 "no-row",
                                                 "unchanged",
                                                 "conflict",
                                                 "deadlock",
                                                 "lock-timeout",
                                                 "fenced",
                                                 "too-many-connections",
                                                 "connection-lost",
                                                 "recovering",
                                                 "read-only",
                                                 "timeout"};

struct Result {
  static constexpr std::string_view name = "result";
  static constexpr std::string_view spanish = "un resultado|resultados";
  static constexpr std::string_view answers = "query";
  std::uint64_t transaction = 0;
  std::uint32_t connection = 0;
  std::uint32_t position = 0;
  Status status = Status::ok;
  Cell cell{};
  static constexpr std::size_t wire_bytes() { return 32; }
  static void fields(Fields<Result>& f) {
    f.word("status", &Result::status, kStatuses, {"how the statement ended", "cómo terminó la sentencia"});
  }
};

struct Replies {
  static constexpr std::string_view name = "sql-replies";
  using Messages = List<Result>;
};

/// Connection 7 uses the lane "sql7".
inline constexpr std::string_view kLanePrefix = "sql";

/// Opens a session on a connection. On an open one it is a test of life, as JDBC's isValid().
struct Login {
  static constexpr std::string_view name = "login";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un inicio de sesión|inicios de sesión";
  Session session;
};
struct Logins {
  static constexpr std::string_view name = "sql-login";
  using Messages = List<Login>;
};

struct LoginResult {
  static constexpr std::string_view name = "login-result";
  static constexpr std::string_view spanish =
      "una respuesta al inicio de sesión|respuestas al inicio de sesión";
  static constexpr std::string_view answers = "login";
  std::uint32_t connection = 0;
  Status status = Status::ok;
  static void fields(Fields<LoginResult>& f) {
    f.word("status", &LoginResult::status, kStatuses, {"ok, or the error", "ok, o el error"});
  }
};
/// A probe of TCP. It ends the connection if the client's host no longer has it.
struct Keepalive {
  static constexpr std::string_view name = "keepalive";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una sonda de conexión|sondas de conexión";
};
struct LoginReplies {
  static constexpr std::string_view name = "sql-login-replies";
  using Messages = List<LoginResult, Keepalive>;
};

using Writes = std::vector<std::pair<Row, Cell>>;

/// Request, on the primary: copy these committed rows to the replicas.
struct ShipRows {
  static constexpr std::string_view name = "ship-rows";
  std::uint64_t transaction = 0;
  Writes writes;
};
/// Indication: the replication has acknowledged all rows of the transaction.
struct RowsShipped {
  static constexpr std::string_view name = "rows-shipped";
  std::uint64_t transaction = 0;
};
/// Request, on a replica: read this node's copy of the row.
struct FetchRow {
  static constexpr std::string_view name = "fetch-row";
  std::uint64_t transaction = 0;
  Row row;
};
struct RowFetched {
  static constexpr std::string_view name = "row-fetched";
  std::uint64_t transaction = 0;
  /// False if the replication refuses reads at this node.
  bool is_allowed = true;
  /// Nothing: no write of the row has arrived.
  std::optional<Cell> cell{};
};

struct RowReplication {
  static constexpr std::string_view name = "row-replication";
  using Requests = List<ShipRows, FetchRow>;
  using Indications = List<RowsShipped, RowFetched>;

  virtual ~RowReplication() = default;
  virtual bool is_replica() const = 0;
};

}  // namespace netsplit::sql
