// The parameters of a database, and what it shows to claims and people.

#include <fmt/format.h>

#include "sim/protocols/database/database.hpp"

namespace netsplit::sql {
namespace {

constexpr std::string_view kIsolationLevels[] = {"read-uncommitted", "read-committed", "repeatable-read",
                                                 "serializable"};
constexpr Text kLockTimeoutHelp{"a statement fails after waiting this long for a lock; 0s: no limit",
                                "una sentencia falla tras esperar un bloqueo este tiempo; 0s: sin límite"};

}  // namespace

void WithVersions::fields(Fields<WithVersions>& f) {
  f("deadlock-timeout", &WithVersions::deadlock_timeout,
    {"a statement looks for a deadlock after waiting this long",
     "una sentencia busca un interbloqueo tras esperar este tiempo"})
      .may_lower();
  f("lock-timeout", &WithVersions::lock_timeout, kLockTimeoutHelp).tunable().may_become("1s");
}

void WithLocks::fields(Fields<WithLocks>& f) {
  f("lock-timeout", &WithLocks::lock_timeout, kLockTimeoutHelp).tunable().may_become("1s");
}

void Database::Config::fields(Fields<Config>& f) {
  f.list("tables", &Config::tables,
         {R"(the tables, as in {"stock": {"rows": 100}}; a row holds one whole number)",
          R"(las tablas, como en {"stock": {"rows": 100}}; cada fila guarda un número entero)"})
      .required();
  f("concurrency", &Config::concurrency,
    {"how concurrent transactions are kept apart", "cómo se aíslan las transacciones concurrentes"});
  f.word("isolation", &Config::isolation, kIsolationLevels,
         {"the isolation level of all transactions", "el nivel de aislamiento de todas las transacciones"})
      .may_become("serializable");
  f("max-connections", &Config::max_connections,
    {"further connections are refused", "las conexiones que superan este número se rechazan"})
      .at_least(1)
      .at_most(100'000)
      .may_raise();
  f("query", &Config::query,
    {"processor time for a statement, on one core", "tiempo de procesador por sentencia, en un núcleo"})
      .synonyms("service-time, query-time");
  f("flush", &Config::flush,
    {"time that the disk needs to store a commit", "tiempo que tarda el disco en guardar una transacción"});
  f("group-commit", &Config::group_commit,
    {"commits that wait for the disk share one flush",
     "las transacciones que esperan al disco comparten una misma escritura"})
      .may_become("true");
  f("idle-timeout", &Config::idle_timeout,
    {"rolls back a transaction that sends no statement for this long; 0s: never",
     "anula una transacción que pasa este tiempo sin enviar sentencias; 0s: nunca"})
      .tunable()
      .may_become("5s");
  f("checkpoint-interval", &Config::checkpoint_interval,
    {"time between checkpoints; recovery replays the commits since the last one",
     "tiempo entre puntos de control; la recuperación repite las transacciones posteriores al último"})
      .at_least(std::chrono::milliseconds{1})
      .may_lower();
  f("replay", &Config::replay,
    {"time that recovery needs for each commit", "tiempo que necesita la recuperación por transacción"})
      .at_most(std::chrono::seconds{1});
  f("tcp-keepalives-idle", &Config::tcp_keepalives_idle,
    {"silence after which the database tests a connection, and so finds a client whose host has crashed",
     "silencio tras el que la base de datos comprueba una conexión, y así descubre a un cliente cuya máquina ha caído"})
      .at_least(std::chrono::seconds{1})
      .may_lower()
      .may_become("60s");
}

void Database::observe(Observed<Database>& o) {
  o.number("connections", [](const Database& d) { return d.connections_; },
           {"open connections", "conexiones abiertas"});
  o.number("transactions", [](const Database& d) { return d.open_.size(); },
           {"open transactions", "transacciones abiertas"});
  o.number("blocked", [](const Database& d) { return d.transactions_.waiting(); },
           {"statements that wait for a lock", "sentencias que esperan un bloqueo"});
  o.number("commits", [](const Database& d) { return d.commits_; },
           {"commits since the last start", "transacciones confirmadas desde el último arranque"});
  o.number("refused", [](const Database& d) { return d.refused_; },
           {"connections refused", "conexiones rechazadas"});
  o.number(
      "load", [](const Database& d) { return d.load_.share(); },
      {"share of the last second in which the processor worked",
       "parte del último segundo en que trabajó el procesador"},
      Unit::proportion);
  o.number("sum",
           [](const Database& d) {
             std::uint64_t sum = 0;
             for (const Table& table : d.tables_)
               sum += static_cast<std::uint64_t>(d.transactions_.sum(table.name));
             return static_cast<std::int64_t>(sum);
           },
           {"sum of all committed rows", "suma de todas las filas confirmadas"});
}

void Database::views(Views<Database>& v) {
  v.table("rows", {"the rows that were written", "las filas que se han escrito"})
      .column("table", ValueType::word, {"the table", "la tabla"})
      .column("key", ValueType::number, {"the key", "la clave"})
      .column("value", ValueType::number, {"the value on disk", "el valor en disco"})
      .keys(2)
      .rows([](const Database& d, ViewRows& rows) {
        for (const auto& [row, cell] : d.durable.rows) rows.add(row.table, row.key, cell.value);
      });
}

/// A tiny database shows its rows. Any other shows how busy it is.
void Database::badge(const Database& self, Badge& b) {
  std::uint64_t rows = 0;
  for (const Table& table : self.tables_) rows += table.rows;
  if (rows == 0 || rows > Badge::kMostRows) {
    b.percent({"load", "carga"}, self.load_.percent());
    b.count({"connections", "conexiones"}, self.connections_);
  } else {
    for (const Table& table : self.tables_)
      for (std::int64_t key = table.first_key; key < std::int64_t{table.first_key} + table.rows; ++key)
        b.row({.name = Value::text(table.rows == 1 ? table.name.text()
                                                   : fmt::format("{} {}", table.name.text(), key)),
               .value = Value::count(self.transactions_.latest({table.name, key}).value_or(Cell{}).value)});
  }
  if (self.lost_ != 0) b.harm({"lost updates", "cambios perdidos"}, self.lost_);
  else b.harm({"refused", "rechazadas"}, self.refused_);
}

}  // namespace netsplit::sql
