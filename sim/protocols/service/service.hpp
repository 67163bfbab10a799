#pragma once
// An application server. It handles a request by following the steps of an operation: it works, calls other
// services, queries a database, and takes a lease.

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/resilience/lately.hpp"
#include "sim/protocols/resilience/retry_load.hpp"
#include "sim/protocols/service/marks.hpp"
#include "sim/protocols/service/operation.hpp"
#include "sim/protocols/service/time_spent.hpp"
#include "sim/protocols/services/lease.hpp"
#include "sim/protocols/services/pods.hpp"
#include "sim/protocols/services/processor.hpp"
#include "sim/protocols/services/retrying.hpp"
#include "sim/protocols/services/serving.hpp"
#include "sim/protocols/services/sql.hpp"

namespace netsplit::microservice {

struct Service {
  static constexpr std::string_view name = "service";
  static constexpr std::string_view real_programs = "Tomcat, HikariCP, Resilience4j";
  static constexpr Appearance appearance{NodeRole::service};
  static constexpr std::string_view synonyms = "microservice, application";
  static constexpr Text about{
      "handles requests by working, calling other services and querying a database",
      "atiende peticiones: trabaja, llama a otros servicios y consulta una base de datos"};
  static constexpr Guarantee guarantees[] = {
      {"every request is answered",
       {"A request that arrives is answered once, unless the service crashes or a timeout is 0s.",
        "Toda petición que llega recibe una respuesta, salvo que el servicio caiga o un plazo sea 0s."}},
      {"honest answers",
       {"A refused request had no effect. If a call or a commit may have had an effect, the answer says that the outcome is unknown.",
        "Una petición rechazada no ha tenido efecto. Si una llamada o una confirmación pudo tener efecto, la respuesta indica que se desconoce el resultado."}}};

  using Config = Settings;
  /// Replies first: what a target leaves unanswered is missing on that port.
  using Serves = List<serving::Replies, serving::Port, sql::Replies, leasing::Replies, sql::LoginReplies>;
  using Calls = List<sql::Port, leasing::Port, sql::Logins>;
  using MayUse = List<SharedProcessor, Container>;
  static constexpr bool may_delay_exit = true;
  using Marks =
      List<Overloaded, Relieved, CallsFail, CallsSucceed, QueryFails, Declines, PoolExhausted, PoolFree,
           BreakerOpens, BreakerCloses, UnknownOperation, CannotConnect, RetryOverload, RetryOverloadEnds,
           CallStorm, CallStormFades, BreakerStaysOpen, BulkheadFull, serving::BudgetSpent>;
  enum class Timer : std::uint8_t {
    work,
    call,
    retry,
    breaker,
    pool,
    query,
    lease,
    lease_timeout,
    load,
    login,
    refill
  };
  static constexpr std::string_view timer_names[] = {"work", "call",  "retry", "breaker",
                                                     "pool", "query", "lease", "lease-timeout",
                                                     "load", "login", "refill"};
  static constexpr Timer work_timers[] = {Timer::work};
  enum Awaited : std::uint8_t { kWorker, kProcessor, kConnection, kBulkhead, kLease };
  static constexpr causes::Resource resources[] = {
      {.name = "worker", .says = {"a worker", "un trabajador"}, .capacity = "workers", .places = "queue"},
      {.name = "processor",
       .says = {"the processor", "el procesador"},
       .kind = causes::Resource::Kind::processor},
      {.name = "connection",
       .says = {"a connection to {peer}", "una conexión con {peer}"},
       .capacity = "pool"},
      {.name = "bulkhead",
       .says = {"a place in the bulkhead for {peer}", "una plaza del bulkhead para {peer}"},
       .capacity = "bulkhead.max-concurrent-calls",
       .places = "bulkhead.max-waiting"},
      {.name = "lease", .says = {"the lease", "la concesión"}, .kind = causes::Resource::Kind::lock}};
  enum Remembered : std::uint8_t { kClosing, kBreaker, kOperations, kPool, kGrant };
  static constexpr causes::Stored stored[] = {
      {.name = "closing",
       .says = {"{node} is shutting down, and refuses new requests",
                "{node} se está apagando y rechaza las peticiones nuevas"}},
      {.name = "breaker",
       .says = {"the circuit breaker of {node} for {peer} is open",
                "el circuit breaker de {node} para {peer} está abierto"},
       .setting = "breaker.reset-timeout"},
      {.name = "operations",
       .says = {"{node} does not have the requested operation", "{node} no tiene la operación pedida"}},
      {.name = "pool",
       .says = {"{node} cannot connect to {peer}", "{node} no consigue conectarse con {peer}"}},
      {.name = "grant", .says = {"{node} was refused the lease", "a {node} se le negó la concesión"}}};
  static constexpr causes::Deadline deadlines[] = {{Timer::call, "timeout"},
                                                   {Timer::pool, "pool-timeout"},
                                                   {Timer::query, "query-timeout"},
                                                   {Timer::lease_timeout, "lease-timeout"},
                                                   {Timer::login}};
  enum Measured : std::uint8_t { kResponse, kWait, kPoolWait };
  static constexpr Measure measures[] = {
      {"response",
       Unit::duration,
       {"time from the arrival of a request to its successful answer",
        "tiempo desde que llega una petición hasta su respuesta correcta"},
       "tiempo en el servicio",
       MetricRole::response_time},
      {"wait",
       Unit::duration,
       {"time that a request waits for a worker", "tiempo que espera una petición a un trabajador"},
       "espera de un trabajador"},
      {"pool-wait",
       Unit::duration,
       {"time that a request waits for a connection", "tiempo que espera una petición a una conexión"},
       "espera de una conexión"}};

  static constexpr Total totals[] = {
      {.name = "completed",
       .says = {"requests that ran all of their steps, at all services",
                "peticiones que completaron todos sus pasos, en todos los servicios"},
       .spanish = "peticiones completadas",
       .harm = Harm::none}};

  void on_start(Context<Service>& ctx);
  void on_configured(Context<Service>& ctx);
  void on_message(Context<Service>& ctx, NodeId from, const serving::Request& request);
  void on_message(Context<Service>& ctx, NodeId from, const serving::Check& check) const;
  void on_message(Context<Service>& ctx, NodeId from, const serving::AskLoad&) const;
  void on_message(Context<Service>& ctx, NodeId from, const serving::Reply& reply);
  void on_message(Context<Service>&, NodeId, const serving::Checked&) {}
  void on_message(Context<Service>&, NodeId, const serving::LoadIs&) {}
  void on_message(Context<Service>& ctx, NodeId from, const sql::Result& result);
  void on_message(Context<Service>& ctx, NodeId from, const leasing::Answer& answer);
  void on_message(Context<Service>& ctx, NodeId from, const sql::LoginResult& result);
  void on_message(Context<Service>&, NodeId, const sql::Keepalive&) {}
  void on_indication(Context<Service>& ctx, const Probe& probe);
  void on_ended(Context<Service>& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  /// Refuses new requests, and finishes those that it has.
  void on_leave(Context<Service>& ctx);
  void on_timer(Context<Service>& ctx, Timer timer, About subject);

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around) {
    return mistakes_of(config, around);
  }
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static void observe(Observed<Service>& o);
  static void views(Views<Service>& v);
  static void badge(const Service& self, Badge& b);

 private:
  using Ctx = Context<Service>;
  using JobId = std::uint64_t;
  /// An operation whose own work is its first step. Requests keep it, so `set` affects only later ones.
  struct Plan {
    std::vector<Step> steps;
    /// By step: the operation that a call asks for.
    std::vector<std::uint32_t> called;
  };
  /// A request's hold on a connection.
  struct Link {
    NodeId database;
    sql::Session session;
    std::uint32_t position = 0;
    /// The statement whose result is due.
    std::optional<sql::Statement> sent{};
  };
  struct Job {
    /// kNobody for a probe of the pod, which needs a worker and has no steps.
    NodeId client;
    serving::Request request;
    std::shared_ptr<const Plan> plan;
    LocalTime arrived{};
    Stopwatch stopwatch{};
    /// The step that is running or runs next.
    std::size_t step = 0;
    serving::Result result = serving::Result::ok;
    bool is_declined = false;
    /// An earlier step may have changed something.
    bool has_acted = false;
    std::uint32_t open_calls = 0;
    /// The step `begin` of the open transaction.
    std::optional<std::size_t> begun_at{};
    std::uint32_t transaction_retries = 0;
    std::optional<Link> link{};
    /// The rows that it has read or written, now and when its transaction began.
    std::map<sql::Row, sql::Cell> read{}, read_before{};
    /// The database whose pool it waits for, and since when.
    NodeId awaited_pool = kNobody;
    LocalTime waits_since{};
    bool wants_lease = false;
    std::uint32_t fence = 0;
  };
  struct OpenCall {
    JobId job = 0;
    /// Its position in the job's plan.
    std::size_t step = 0;
    /// Its targets, as positions in Call::to.
    std::uint32_t first = 0, count = 0;
    std::uint32_t attempts = 0;
    NodeId target = kNobody;
    LocalTime sent{};
    resilience::CircuitBreaker::Leave leave{};
    bool awaits_reply = false, has_reply = false, has_lost_connection = false, is_in_bulkhead = false,
         may_be_done = false;
    serving::RequestConnections::Ticket ticket = 0;
    /// The number that it had before its first attempt.
    std::uint64_t id = 0;
  };
  /// The state for one set of targets, which its first node identifies.
  struct Dependency {
    std::uint64_t turn = 0;
    resilience::Bulkhead bulkhead;
    resilience::Lately bulkhead_refusals{1, 0};
    serving::MarkedBudget budget;
  };
  struct PooledConnection {
    /// `testing`: it was idle for long, and must answer before a job gets it.
    enum class State : std::uint8_t { opening, free, testing, used };
    NodeId database;
    /// None if the database is on this node, or accepts only datagrams.
    Lane lane;
    State state = State::opening;
    JobId user = 0;
    /// When it last entered a state other than `used`.
    LocalTime since{};
  };
  struct Pool {
    /// The next one to use is last.
    std::vector<std::uint32_t> free;
    std::deque<JobId> waiting;
    /// All of its connections, and those that are being tested or used.
    std::uint32_t size = 0, testing = 0, used = 0;
    /// It is opening a connection, or waits to try that again.
    bool is_filling = false;
    /// The wait after the last attempt. 0 if that succeeded.
    Duration back_off{0};
  };

  // service.cpp: requests and their steps

  /// Runs the requests that can go on, and admits waiting ones. Each handler ends with it.
  void drive(Ctx& ctx);
  /// Starts the job's current step, or ends the job.
  void advance(Ctx& ctx, JobId id);
  void next_step(JobId id, Job& job);
  void fail(JobId id, Job& job, serving::Result result);
  void finish(Ctx& ctx, JobId id);
  /// Returns whether there is room for another request, and marks when that changes.
  bool has_room(Ctx& ctx);
  /// Counts a job that has succeeded, and marks when retries keep the service overloaded.
  void watch_retry_load(Ctx& ctx, const Job& job);
  WorkQueue& processor(Ctx& ctx);
  /// Requests that wait for a worker, the processor, a connection or the lease.
  std::size_t waiting() const;

  // calls.cpp: calls of other services

  void start_calls(Ctx& ctx, JobId id, Job& job);
  void start_call(Ctx& ctx, const OpenCall& call);
  void attempt(Ctx& ctx, std::uint64_t number);
  /// Chooses a target whose breaker lets the call through. False if there is none.
  bool choose_target(Ctx& ctx, OpenCall& call);
  void end_attempt(Ctx& ctx, std::uint64_t number, serving::Result result);
  void note_failed_trial(Ctx& ctx, const OpenCall& call, serving::Result result, Duration wait);
  void note_attempt(Ctx& ctx, const OpenCall& call, serving::Result result);
  void end_call(Ctx& ctx, std::uint64_t number, serving::Result result);
  const Call& step_of(const OpenCall& call) const;

  // pool.cpp: connections to databases

  void fill_pools(Ctx& ctx);
  void fill(Ctx& ctx, NodeId database);
  void log_in(Ctx& ctx, std::uint32_t number, Duration timeout);
  /// Gives the job a connection, or queues it for one.
  void borrow(Ctx& ctx, JobId id, Job& job);
  void serve_waiting(Ctx& ctx, Pool& pool);
  void lend(Ctx& ctx, Pool& pool, JobId id);
  bool needs_test(const Ctx& ctx, std::uint32_t number) const;
  void give_back(Ctx& ctx, Job& job);
  void make_free(Ctx& ctx, std::uint32_t number);
  /// Closes a connection after an error, and replaces it.
  void discard(Ctx& ctx, std::uint32_t number, sql::Status error);

  // queries.cpp: the database and the lease

  void query(Ctx& ctx, JobId id, Job& job);
  static sql::Statement statement_of(const Job& job);
  void roll_back(Ctx& ctx, Job& job);
  void end_statement(Ctx& ctx, JobId id, sql::Status status, const sql::Cell& cell);
  void fail_statement(Ctx& ctx, JobId id, Job& job, sql::Status status);
  void want_lease(Ctx& ctx, JobId id, Job& job);
  void ask_for_lease(Ctx& ctx);
  /// Arms the next renewal of the lease, if the holder wants one.
  void renew_later(Ctx& ctx) const;
  void leave_lease(Ctx& ctx, JobId id);

  /// By operation code. The first operation is also under 0.
  std::map<std::uint32_t, std::shared_ptr<const Plan>> plans_;
  std::map<JobId, Job> jobs_;
  /// Jobs without a worker, and jobs that can go on.
  std::deque<JobId> admission_, ready_;
  /// Numbers jobs, attempts, transactions and requests for the lease.
  std::uint64_t next_ = 0;
  WorkQueue own_processor_;
  LoadMeter load_;
  std::size_t computing_ = 0;

  /// By the number of the last attempt.
  std::map<std::uint64_t, OpenCall> calls_;
  std::map<NodeId, Dependency> dependencies_;
  std::map<NodeId, resilience::CircuitBreaker> breakers_;
  /// By target, for the marks.
  std::map<NodeId, resilience::Lately> calls_fail_;
  /// The failed trial calls since the breaker of each target opened.
  std::map<NodeId, std::uint32_t> failed_trials_;
  serving::Failure last_failure_;
  serving::BasicRetryWatch<CallStorm, CallStormFades> call_retries_;
  serving::RequestConnections requests_;
  std::map<NodeId, Pool> pools_;
  std::map<std::uint32_t, PooledConnection> connections_;
  std::uint64_t replica_turn_ = 0;

  /// The first job holds the lease or asks for it: the lease service knows only nodes.
  std::deque<JobId> lease_queue_;
  /// The number of the last grant. 0: the node does not believe that it holds the lease.
  std::uint32_t granted_ = 0;
  /// Answers to earlier questions were meant for another job.
  std::uint64_t first_question_ = 0;
  bool was_refused_ = false;
  Duration renew_every_{0};

  std::uint64_t served_ = 0, declined_ = 0, refused_ = 0, failed_ = 0, retried_ = 0;
  std::optional<LocalTime> refused_at_;
  TimeSpent time_spent_;
  /// The value of `refused_` when the last overload began.
  std::uint64_t refused_before_ = 0;
  resilience::Lately refusals_{1, 0}, declines_{1, 0}, queries_fail_{1, 0}, pool_waits_{48, 0};
  /// Answers after their client's timeout, while other requests waited.
  resilience::Lately late_answers_{2, 0};
  resilience::RetryLoad retry_load_;
  /// The arrival of the last retry.
  EventId last_retry_;
  bool has_retry_overload_ = false;
  bool has_marked_unknown_ = false, uses_lease_ = false, is_closing_ = false;
  std::uint64_t places_ = 0;
};

}  // namespace netsplit::microservice
