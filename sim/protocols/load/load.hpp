#pragma once
// Load: a source of requests, open (they come whatever happened to earlier ones) or closed (users who think,
// ask and wait), and how each of them ended.

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/load/marks.hpp"
#include "sim/protocols/resilience/lately.hpp"
#include "sim/protocols/resilience/retry.hpp"
#include "sim/protocols/resilience/retry_budget.hpp"
#include "sim/protocols/services/request_connections.hpp"
#include "sim/protocols/services/retrying.hpp"
#include "sim/protocols/services/serving.hpp"

namespace netsplit {

struct Load {
  static constexpr std::string_view name = "load";
  static constexpr Appearance appearance{NodeRole::client};
  static constexpr std::string_view synonyms =
      "client, users, HTTP client, load generator, workload, cliente";
  static constexpr Text about{
      "sends requests, at random times or from users who wait for each answer, and records the history",
      "envía peticiones, en instantes aleatorios o desde usuarios que esperan cada respuesta, y "
      "registra el historial"};
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::p99, .of = "response", .says = {"p99 of {}", "p99 de {}"}};
  static constexpr Guarantee guarantees[] = {
      {"honest history",
       {"A request ends as ok if it was served, as fail if the answer was a refusal or an error, and as "
        "info if its outcome is unknown.",
        "Una petición acaba en ok si se atendió, en fail si la respuesta fue un rechazo o un error, y en "
        "info si se desconoce su resultado."}},
      {"open",
       {"A slow server does not reduce the request rate, except with `closed` arrivals.",
        "Un servidor lento no reduce la tasa de peticiones, salvo con llegadas `closed`."}}};

  struct Poisson {
    static constexpr std::string_view name = "poisson";
    static constexpr Text help{"at random times, with mean rate `rate`",
                               "en instantes aleatorios, con tasa media `rate`"};
  };
  struct Steady {
    static constexpr std::string_view name = "steady";
    static constexpr Text help{"at regular intervals, with rate `rate`",
                               "a intervalos regulares, con tasa `rate`"};
  };
  struct Renewal {
    static constexpr std::string_view name = "renewal";
    static constexpr Text help{"intervals drawn from a distribution; `rate` is ignored",
                               "intervalos según una distribución; `rate` se ignora"};
    Law interval = Constant{std::chrono::seconds{1}};
    static void fields(Fields<Renewal>& f) {
      f("interval", &Renewal::interval, {"time between two requests", "tiempo entre dos peticiones"});
    }
  };
  struct Closed {
    static constexpr std::string_view name = "closed";
    static constexpr Text help{
        "users who think, send a request and wait for the answer; `rate` is ignored",
        "usuarios que piensan, envían una petición y esperan la respuesta; `rate` se ignora"};
    std::uint32_t users = 10;
    Law think = Exponential{std::chrono::seconds{1}, Duration{0}};
    static void fields(Fields<Closed>& f) {
      f("users", &Closed::users, {"number of users", "número de usuarios"}).at_least(1).at_most(1'000'000);
      f("think", &Closed::think,
        {"time from an answer to the user's next request",
         "tiempo desde una respuesta hasta la siguiente petición"});
    }
  };

  struct Config {
    NodeSet targets;
    Rate rate{std::chrono::milliseconds{200}};
    std::variant<Poisson, Steady, Renewal, Closed> arrivals;
    Duration patience = std::chrono::seconds{10};
    bool history = true;
    std::variant<resilience::NoRetry, resilience::Retry> retry;
    std::variant<resilience::NoBudget, resilience::BudgetSettings> retry_budget;
    Label operation{};
    std::uint32_t keys = 1;
    std::uint32_t first_key = 0;
    serving::Carrier transport = serving::Carrier::tcp;
    static void fields(Fields<Config>& f);
  };

  /// Command: one request, in addition to those of `arrivals`.
  struct OneRequest {
    static constexpr std::string_view name = "request";
    static constexpr Text help{"sends one request", "envía una petición"};
    static constexpr Text says{"{node} sends a request", "{node} envía una petición"};
  };

  using Commands = List<OneRequest>;
  using Serves = List<serving::Replies>;
  using Calls = List<serving::Port>;
  using Marks = List<Outage, OutageEnds, serving::RetryStorm, serving::RetriesFade, serving::BudgetSpent>;
  enum class Timer : std::uint8_t { next, patience, think, retry };
  static constexpr std::string_view timer_names[] = {"next", "patience", "think", "retry"};
  static constexpr causes::Deadline deadlines[] = {{Timer::patience, "patience"}};
  static constexpr std::string_view operations[] = {"call"};
  static constexpr std::string_view history = "request";
  static constexpr std::string_view spanish_history = "peticiones";
  static constexpr std::string_view spanish_operations[] = {"llamadas"};
  static constexpr Measure measures[] = {
      {"response",
       Unit::duration,
       {"response time of requests", "tiempo de respuesta de las peticiones"},
       "tiempo de respuesta",
       MetricRole::response_time}};

  void on_start(Context<Load>& ctx);
  void on_configured(Context<Load>& ctx);
  void on_command(Context<Load>& ctx, const OneRequest&) { ask(ctx, kNoUser); }
  void on_timer(Context<Load>& ctx, Timer timer, About subject);
  void on_message(Context<Load>& ctx, NodeId from, const serving::Reply& reply);
  void on_message(Context<Load>&, NodeId, const serving::Checked&) {}
  void on_message(Context<Load>&, NodeId, const serving::LoadIs&) {}
  void on_ended(Context<Load>& ctx, NodeId peer, Lane lane, ConnectionEnd why);

  static void observe(Observed<Load>& o);
  static void badge(const Load& self, Badge& b);

 private:
  using Ctx = Context<Load>;
  static constexpr std::uint32_t kNoUser = 0xffffffffU;
  struct Pending {
    /// kNoOperation if the history is off.
    OperationId operation;
    NodeId target;
    /// The first attempt, and the last one.
    LocalTime begun{}, sent{};
    std::uint32_t user = kNoUser;
    std::uint32_t attempts = 0;
    bool timed = false;
    /// An attempt got no answer: it may have been done.
    bool may_be_done = false;
    /// For its next attempt.
    bool waits = false;
    std::uint32_t key = 0;
    serving::RequestConnections::Ticket ticket = 0;
  };
  struct Heard {
    LocalTime at{};
    EventId event;
  };
  using Requests = std::map<std::uint64_t, Pending>;

  /// The next arrival; none of a closed source.
  void arm_next(Ctx& ctx);
  /// Users that are configured and not there yet begin to think.
  void seat_users(Ctx& ctx);
  /// Until the user's next request. A user beyond those configured leaves.
  void think(Ctx& ctx, std::uint32_t user);
  void ask(Ctx& ctx, std::uint32_t user);
  /// An attempt; the first one begins the operation.
  void send(Ctx& ctx, Pending request);
  /// An attempt did not go well: there is another one, or the request ends.
  void fail(Ctx& ctx, Requests::iterator request, serving::Result result);
  /// The wait before the next attempt, if there may be one.
  std::optional<Duration> next_attempt(Ctx& ctx, const Pending& request);
  void end(Ctx& ctx, Requests::iterator request, serving::Result result);
  void tell_of_outage(Ctx& ctx, bool served);

  Requests pending_;
  serving::RequestConnections connections_;
  std::uint64_t next_ = 0;
  std::uint32_t operation_ = 0;
  /// By user: thinks or waits for an answer.
  std::vector<bool> seated_;
  std::uint64_t done_ = 0;
  std::uint64_t refused_ = 0;
  std::uint64_t failed_ = 0;
  std::uint64_t unknown_ = 0;
  std::uint64_t retried_ = 0;
  /// A moving average of the successful answers, for the badge.
  Duration recent_response_{0};
  /// When it sent its first request since the last success.
  std::optional<LocalTime> unserved_since_;
  serving::MarkedBudget budget_;

  /// By target: the last thing that came from there.
  std::map<NodeId, Heard> heard_;
  serving::Failure last_failure_;
  serving::RetryWatch retries_;
  resilience::Lately outage_{48, 16};
  std::uint64_t unserved_ = 0;
};

}  // namespace netsplit
