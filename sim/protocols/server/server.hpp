#pragma once
// A queueing server, as in Kendall's notation G/G/c/K: a line, served first come first served by workers,
// whose service times are drawn from a law.

#include <cstdint>
#include <deque>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/resilience/circuit_breaker.hpp"
#include "sim/protocols/resilience/lately.hpp"
#include "sim/protocols/resilience/retry_load.hpp"
#include "sim/protocols/server/marks.hpp"
#include "sim/protocols/services/pods.hpp"
#include "sim/protocols/services/request_connections.hpp"
#include "sim/protocols/services/serving.hpp"

namespace netsplit {

struct Server {
  static constexpr std::string_view name = "server";
  static constexpr Appearance appearance{NodeRole::service};
  static constexpr std::string_view synonyms =
      "web server, app server, HTTP server, backend, worker, servidor";
  static constexpr Text about{
      "serves requests: a queue, workers, and a distribution of service times",
      "atiende peticiones: una cola, trabajadores y una distribución de tiempos de servicio"};
  static constexpr Guarantee guarantees[] = {
      {"in order",
       {"Requests start in order of arrival; none waits while a worker is idle.",
        "Las peticiones empiezan a atenderse por orden de llegada; ninguna espera si hay un trabajador libre."}},
      {"every request is answered",
       {"A request that arrives is answered once, unless the server crashes.",
        "Toda petición que llega recibe una respuesta, salvo que el servidor caiga."}}};

  /// Any number of requests may wait.
  struct Unbounded {
    static constexpr std::string_view name = "unbounded";
    static constexpr Text help{"the queue has no limit", "la cola no tiene límite"};
  };
  /// Who finds the line full is refused.
  struct Bounded {
    static constexpr std::string_view name = "bounded";
    static constexpr Text help{"the queue has a limit; further requests are refused",
                               "la cola tiene un límite; las peticiones que no caben se rechazan"};
    std::uint32_t places = 100;
    static void fields(Fields<Bounded>& f) {
      f("places", &Bounded::places,
        {"capacity of the queue, not counting requests in service",
         "capacidad de la cola, sin contar las peticiones que se están atendiendo"})
          .tunable();
    }
  };

  struct Config {
    Law service = Exponential{std::chrono::milliseconds{100}, Duration{0}};
    std::uint32_t stages = 1;
    std::uint32_t workers = 1;
    std::variant<Unbounded, Bounded> queue;
    NodeSet depends_on;
    Duration dependency_timeout = std::chrono::milliseconds{500};
    std::variant<resilience::NoBreaker, resilience::BreakerSettings> breaker;
    Probability errors{0.0};
    Duration error_time = std::chrono::milliseconds{1};
    serving::Carrier transport = serving::Carrier::tcp;
    static void fields(Fields<Config>& f);
  };

  using Serves = List<serving::Port, serving::Replies>;
  using MayUse = List<Container>;
  using Marks = List<Overload, Relief, TooLate, InTime, Metastable, Failing, Mended, DependencySkipped,
                     DependencyCalled, DependencyStillSkipped>;
  enum class Timer : std::uint8_t { done, dependency, breaker };
  static constexpr std::string_view timer_names[] = {"service-done", "dependency", "breaker"};
  static constexpr Timer work_timers[] = {Timer::done};
  enum Awaited : std::uint8_t { kWorker };
  static constexpr causes::Resource resources[] = {{.name = "worker",
                                                    .says = {"a worker", "un trabajador"},
                                                    .capacity = "workers",
                                                    .places = "queue.places"}};
  enum Remembered : std::uint8_t { kClosing, kBreaker, kErrors };
  static constexpr causes::Stored stored[] = {
      {.name = "closing",
       .says = {"{node} is shutting down, and refuses new requests",
                "{node} se está apagando y rechaza las peticiones nuevas"}},
      {.name = "breaker",
       .says = {"the circuit breaker of {node} is open", "el circuit breaker de {node} está abierto"},
       .setting = "breaker.reset-timeout"},
      {.name = "errors",
       .says = {"{node} is set to answer with errors", "{node} está configurado para responder con errores"},
       .setting = "errors"}};
  static constexpr causes::Deadline deadlines[] = {{Timer::dependency, "dependency-timeout"}};
  static constexpr Measure measures[] = {
      {"wait",
       Unit::duration,
       {"time in the queue; 0 for a request that is served at once",
        "tiempo en la cola; 0 si la petición se atiende al llegar"},
       "espera en la cola"},
      {"service", Unit::duration, {"time with a worker", "tiempo con un trabajador"}, "tiempo de servicio"},
      {"sojourn",
       Unit::duration,
       {"time in the server: wait and service", "tiempo en el servidor: espera y servicio"},
       "tiempo en el servidor"},
      {"waited",
       Unit::proportion,
       {"1 if the request had to wait, otherwise 0; the mean is the probability of waiting",
        "1 si la petición tuvo que esperar y 0 si no; la media es la probabilidad de esperar"},
       "peticiones que esperan"},
      {"found",
       Unit::none,
       {"requests in the server when one arrives", "peticiones en el servidor al llegar otra"},
       "peticiones por delante"}};

  static constexpr bool may_delay_exit = true;

  /// Refuses new requests, and finishes those that it has.
  void on_leave(Context<Server>& ctx);
  void on_start(Context<Server>& ctx);
  void on_configured(Context<Server>& ctx);
  void on_message(Context<Server>& ctx, NodeId from, const serving::Request& request);
  void on_message(Context<Server>& ctx, NodeId from, const serving::Check& check);
  void on_message(Context<Server>& ctx, NodeId from, const serving::AskLoad&);
  void on_message(Context<Server>& ctx, NodeId from, const serving::Reply& reply);
  void on_message(Context<Server>&, NodeId, const serving::Checked&) {}
  void on_message(Context<Server>&, NodeId, const serving::LoadIs&) {}
  void on_ended(Context<Server>& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_indication(Context<Server>& ctx, const Probe& probe);
  void on_timer(Context<Server>& ctx, Timer timer, About worker);

  static void observe(Observed<Server>& o);
  static void badge(const Server& self, Badge& b);

 private:
  using Ctx = Context<Server>;
  /// A job to serve: a request, or a deep health check, which is no customer of the measures. A probe of the
  /// pod is a check that comes from nobody.
  struct Job {
    NodeId from;
    std::uint64_t number = 0;
    LocalTime arrived{};
    bool is_check = false;
    /// These as in the request.
    Duration patience{0};
    bool again = false;
    /// The event in which it came.
    EventId came_in = kNoEvent;
    /// Its number among the admitted jobs.
    std::uint64_t id = 0;
  };
  struct Worker {
    bool busy = false;
    Job job;
    LocalTime began{};
    /// Its answer will be an error: it does not serve.
    bool errs = false;
    /// The request to a dependency that this worker waits for; 0 while it waits for none.
    std::uint64_t asked = 0;
    LocalTime asked_at{};
    NodeId dependency = kNobody;
    serving::RequestConnections::Ticket ticket = 0;
    resilience::CircuitBreaker::Leave leave{};
  };

  /// False if there is no room.
  bool admit(Ctx& ctx, Job job);
  void begin(Ctx& ctx, std::uint32_t worker, const Job& job);
  /// Whether a request that a worker takes now is answered with an error at once.
  bool errs_at_once(Ctx& ctx, Worker& worker);
  void ask_dependency(Ctx& ctx, std::uint32_t worker);
  /// The worker that waits for the answer to that request. O(workers).
  std::optional<std::uint32_t> worker_that_asked(std::uint64_t number) const;
  /// What became of the question to a dependency; `answered`: it said that it failed.
  void hear_dependency(Ctx& ctx, std::uint32_t worker, bool went_well, bool answered);
  void finish(Ctx& ctx, std::uint32_t worker, serving::Result result);
  /// Gives idle workers to those who wait.
  void take_waiting(Ctx& ctx);
  void refuse_begins(Ctx& ctx);
  void refuse_ends(Ctx& ctx);
  void answer(Ctx& ctx, const Job& job, serving::Result result) const;
  /// Says to the pod that it runs in, if it runs in one, what it does now.
  void meter(Ctx& ctx) const;

  // What it tells of itself (telling.cpp).
  void tell_of_failures(Ctx& ctx, const Worker& done, bool failed);
  /// A worker begins with this request; `slowed`: that takes longer than usual.
  void tell_of_wait(Ctx& ctx, const Job& job, bool slowed);
  void note_failed_trial(Ctx& ctx, const Worker& worker, bool was_answered);
  void tell_of_retries(Ctx& ctx);

  std::uint32_t requests() const { return static_cast<std::uint32_t>(waiting_.size()) + busy_; }
  /// Adds up the line's length over the time since it last changed. Call before it changes.
  void count_line(LocalTime now);

  std::deque<Job> waiting_;
  /// The capacity of the queue, for the badge. 0: no limit.
  std::uint32_t places_ = 0;
  std::vector<Worker> workers_;
  /// Those of the configured workers that do nothing; the last one is taken first.
  std::vector<std::uint32_t> idle_;
  std::uint32_t busy_ = 0;
  /// Those of them that wait for a dependency.
  std::uint32_t asking_ = 0;
  std::uint64_t next_asked_ = 0, admitted_ = 0;
  std::size_t turn_ = 0;
  bool refusing_ = false, is_closing_ = false;
  std::uint64_t refused_before_ = 0;
  std::uint64_t served_ = 0;
  std::uint64_t refused_ = 0;
  std::optional<LocalTime> refused_at_;
  std::uint64_t failed_ = 0;
  Duration line_time_{0};
  LocalTime line_changed_{};

  serving::RequestConnections connections_;
  resilience::CircuitBreaker breaker_;
  /// Failed trial calls since the breaker opened.
  std::uint32_t failed_trials_ = 0;
  /// The event that last gave `errors` a value above 0. kNoEvent while it is 0.
  EventId set_to_err_in_ = kNoEvent;
  /// Requests that failed.
  resilience::Lately failing_{16, 2};
  std::uint64_t failed_before_ = 0;
  /// How the last question to a dependency failed: whom it asked and when, if nothing came from there.
  NodeId silent_ = kNobody;
  LocalTime silent_since_{};
  LocalTime dependency_heard_{};
  EventId dependency_failed_;
  /// Requests that were served after their senders had given up.
  resilience::Lately late_{2, 0};
  std::uint64_t wasted_ = 0;
  resilience::RetryLoad retry_load_;
  EventId last_retry_;
  bool metastable_ = false;
};

}  // namespace netsplit
