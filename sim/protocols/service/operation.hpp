#pragma once
// What a scenario declares of a service: its operations, their steps, and its limits.

#include <cstdint>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/node/advice.hpp"
#include "sim/node/fields.hpp"
#include "sim/protocols/resilience/bulkhead.hpp"
#include "sim/protocols/resilience/circuit_breaker.hpp"
#include "sim/protocols/resilience/retry.hpp"
#include "sim/protocols/resilience/retry_budget.hpp"
#include "sim/protocols/services/request_connections.hpp"

namespace netsplit::microservice {

/// A step's `row` that stands for the key of the request.
inline constexpr std::int64_t kKeyOfRequest = -1;

struct Work {
  static constexpr std::string_view name = "work";
  static constexpr Text help{"uses the processor", "usa el procesador"};
  Law takes = Constant{Duration{0}};
  static void fields(Fields<Work>& f);
};

struct Call {
  static constexpr std::string_view name = "call";
  static constexpr Text help{"calls another service, a server or a balancer",
                             "llama a otro servicio, a un servidor o a un balanceador"};
  NodeSet to;
  Label operation;
  std::uint32_t shards = 1;
  bool each = false;
  bool parallel = false;
  bool optional = false;
  static void fields(Fields<Call>& f);
};

struct Read {
  static constexpr std::string_view name = "read";
  static constexpr Text help{"reads a row; the request fails if the row does not exist",
                             "lee una fila; la petición falla si la fila no existe"};
  Label table;
  std::int64_t row = kKeyOfRequest;
  std::int64_t at_least = 0;
  bool for_update = false;
  bool from_replica = false;
  static void fields(Fields<Read>& f);
};

struct Sum {
  static constexpr std::string_view name = "sum";
  static constexpr Text help{"reads the sum of a table", "lee la suma de una tabla"};
  Label table;
  std::int64_t at_least = 0;
  static void fields(Fields<Sum>& f);
};

struct Write {
  static constexpr std::string_view name = "write";
  static constexpr Text help{
      "writes a value that the service computes: the value that it read, or 0, plus `add`",
      "escribe un valor que calcula el servicio: el valor que leyó, o 0, más `add`"};
  Label table;
  std::int64_t row = kKeyOfRequest;
  std::int64_t add = 1;
  static void fields(Fields<Write>& f);
};

struct Update {
  static constexpr std::string_view name = "update";
  static constexpr Text help{"lets the database add to a row, in one statement",
                             "hace que la base de datos sume a una fila, en una sola sentencia"};
  Label table;
  std::int64_t row = kKeyOfRequest;
  std::int64_t add = 1;
  std::int64_t at_least = 0;
  static void fields(Fields<Update>& f);
};

struct Begin {
  static constexpr std::string_view name = "begin";
  static constexpr Text help{"begins a transaction, which keeps its connection until the commit",
                             "empieza una transacción, que conserva su conexión hasta confirmarse"};
};

struct Commit {
  static constexpr std::string_view name = "commit";
  static constexpr Text help{"commits the transaction", "confirma la transacción"};
};

struct TakeLease {
  static constexpr std::string_view name = "lease";
  static constexpr Text help{"takes the lease, and releases it when the request ends",
                             "toma la concesión, y la libera al terminar la petición"};
  bool fencing = false;
  Duration renew_every{0};
  static void fields(Fields<TakeLease>& f);
};

struct Step {
  std::variant<Work, Call, Read, Sum, Write, Update, Begin, Commit, TakeLease> does;
  static void fields(Fields<Step>& f);
};

struct Operation {
  Label name;
  Law work = Constant{Duration{0}};
  std::vector<Step> steps;
  static void fields(Fields<Operation>& f);
};

struct Settings {
  std::vector<Operation> operations;
  /// Tomcat's maxThreads. It refuses only beyond maxConnections (8192) plus acceptCount (100).
  std::uint32_t workers = 200;
  std::uint32_t queue = 8092;
  /// The default of Resilience4j's time limiter.
  Duration timeout = std::chrono::seconds{1};
  std::variant<resilience::NoRetry, resilience::Retry> retry;
  std::variant<resilience::NoBreaker, resilience::BreakerSettings> breaker;
  std::variant<resilience::NoBulkhead, resilience::BulkheadSettings> bulkhead;
  NodeSet database;
  NodeSet replicas;
  /// The defaults of HikariCP.
  std::uint32_t pool = 10;
  Duration pool_timeout = std::chrono::seconds{30};
  Duration query_timeout = std::chrono::seconds{5};
  std::uint32_t transaction_retries = 0;
  Duration lease_timeout = std::chrono::seconds{30};
  serving::Carrier transport = serving::Carrier::tcp;
  bool breaker_counts_overload = true;
  std::variant<resilience::NoBudget, resilience::BudgetSettings> retry_budget;
  static void fields(Fields<Settings>& f);
};

/// The mistakes in a service's operations, each with its fix (mistakes.cpp).
std::vector<UserText> mistakes_of(const Settings& settings, const Surroundings& around);

}  // namespace netsplit::microservice
