#pragma once
// A load balancer: hands each request to one of its targets, by a policy, and the answer back. Targets are
// servers or balancers; health checks take out those that do not answer well.

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/load_balancer/marks.hpp"
#include "sim/protocols/load_balancer/outliers.hpp"
#include "sim/protocols/load_balancer/policies.hpp"
#include "sim/protocols/resilience/lately.hpp"
#include "sim/protocols/resilience/retry_budget.hpp"
#include "sim/protocols/services/kubernetes.hpp"
#include "sim/protocols/services/period_phase.hpp"
#include "sim/protocols/services/pods.hpp"
#include "sim/protocols/services/request_connections.hpp"
#include "sim/protocols/services/retrying.hpp"
#include "sim/protocols/services/serving.hpp"
#include "sim/protocols/services/visits.hpp"

namespace netsplit::balancing {

/// The real program whose defaults and fixed rules apply.
enum class Program : std::uint8_t { none, haproxy, nginx, haproxy_until_3_2, nginx_until_1_29_6 };

enum class CheckKind : std::uint8_t {
  shallow,  ///< the process answers
  deep,     ///< the check takes the path of a request
  connect,  ///< the kernel accepts a connection, also for a process that hangs
};

/// How far a failed attempt came. Retrying one kind implies retrying the kinds before it.
enum class FailureKind : std::uint8_t {
  connect,    ///< no connection opened
  no_answer,  ///< the timeout passed, or the connection broke
  answer,     ///< the target answered with an error or a refusal
};

struct Off {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"all targets always stay in rotation",
                             "todos los destinos siguen siempre en el reparto"};
};
/// The defaults are those of HAProxy (inter, rise, fall), with a time-out of half the interval.
struct Checks {
  static constexpr std::string_view name = "checks";
  static constexpr Text help{"checks each target periodically", "comprueba cada destino periódicamente"};
  Duration interval = std::chrono::seconds{2};
  /// 0: the interval.
  Duration timeout = std::chrono::seconds{1};
  std::uint32_t rise = 2;
  std::uint32_t fall = 3;
  CheckKind kind = CheckKind::shallow;
  bool check_first = false;
  /// If set, a check is a request for this operation, and `kind` has no effect.
  Label operation{};
  PeriodPhase phase = PeriodPhase::random;
  Duration time_limit() const { return timeout > Duration{0} ? timeout : interval; }
  static void fields(Fields<Checks>& f);
};

struct LoadBalancer {
  static constexpr std::string_view name = "load-balancer";
  static constexpr std::string_view real_programs = "HAProxy, nginx, Envoy";
  static constexpr Appearance appearance{NodeRole::balancer};
  static constexpr std::string_view synonyms =
      "balancer, LB, proxy, HAProxy, nginx, Envoy, load balancing, balanceo de carga, balanceador";
  static constexpr Text about{
      "distributes requests among servers or other balancers, based on a policy and their health",
      "reparte peticiones entre servidores u otros balanceadores, según una política y su salud"};
  static constexpr Guarantee guarantees[] = {
      {"every request is answered",
       {"Each request is answered once, by a target or by the balancer after its timeout. This does not "
        "hold if the balancer crashes or has no timeout.",
        "Cada petición recibe una sola respuesta, de un destino o del balanceador al vencer su plazo. "
        "Esto no se cumple si el balanceador cae o no tiene plazo."}},
      {"only who is in",
       {"A request goes to a target that is marked as healthy at that moment.",
        "Una petición va a un destino que figura como sano en ese momento."}}};

  struct Config {
    NodeSet targets;
    Policy policy;
    std::variant<Off, Checks> health;
    Duration timeout = std::chrono::seconds{10};
    std::uint32_t retries = 0;
    std::variant<resilience::NoBudget, resilience::BudgetSettings> retry_budget;
    Duration error_penalty{0};
    bool sticky = false;
    Probability healthy_panic_threshold{0};
    OutlierDetection outlier_detection;
    serving::Carrier transport = serving::Carrier::tcp;
    Program like = Program::none;
    /// The last kind of failure that is retried.
    FailureKind retry_on = FailureKind::answer;
    bool redispatch = true;
    /// 0: `timeout` also covers the opening of the connection.
    Duration connect_timeout{0};
    bool keep_alive = true;
    bool is_haproxy() const { return like == Program::haproxy || like == Program::haproxy_until_3_2; }
    bool is_nginx() const { return like == Program::nginx || like == Program::nginx_until_1_29_6; }
    /// 0: no limit.
    Duration time_to_connect() const { return connect_timeout > Duration{0} ? connect_timeout : timeout; }
    static void fields(Fields<Config>& f);
  };

  struct Durable {
    /// Targets that are pods and not ready.
    NodeSet unready;
    /// Pods whose readiness comes from their deployment, not from themselves.
    NodeSet published;
  };
  Durable durable;

  /// Replies first: what a target leaves unanswered is missing on that port.
  using Serves =
      List<serving::Replies, serving::Port, visits::Port, visits::Replies, pods::Watch, k8s::EndpointWatch>;
  using Marks = List<TakeOut, PutBack, NoTarget, Sinkhole, serving::RetryStorm, serving::RetriesFade, Panics,
                     Ejects, EjectionEnds, serving::StackedRetries, TakeIn, serving::BudgetSpent,
                     StaleEndpoint, UncheckedTarget, EjectionDenied, NotRetried>;
  enum class Timer : std::uint8_t {
    request,
    report,
    check,
    check_timeout,
    penalty,
    outliers,
    pod_silent,
    connect,
    retry,
    next_check,
    fail_timeout
  };
  static constexpr std::string_view timer_names[] = {"request", "report",     "check",       "check-timeout",
                                                     "penalty", "outliers",   "pod-silent",  "connect",
                                                     "retry",   "next-check", "fail-timeout"};
  enum Remembered : std::uint8_t { kRotation };
  static constexpr causes::Stored stored[] = {
      {.name = "rotation", .says = {"{node} has no healthy target", "{node} no tiene ningún destino sano"}}};
  static constexpr causes::Deadline deadlines[] = {{Timer::request, "timeout"},
                                                   {Timer::check_timeout, "health.timeout"},
                                                   {Timer::connect, "connect-timeout"}};

  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static std::vector<UserText> advise(const Config& config, const Surroundings& around);

  void on_start(Context<LoadBalancer>& ctx);
  void on_configured(Context<LoadBalancer>& ctx);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const serving::Reply& reply);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const serving::Checked& checked);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const serving::LoadIs& load);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const serving::Request& request);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const serving::Check& check);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const serving::AskLoad&);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const visits::Visit& visit);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const visits::Visited& visited);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const pods::PodIs& pod);
  void on_message(Context<LoadBalancer>& ctx, NodeId from, const k8s::Endpoints& endpoints);
  void on_connected(Context<LoadBalancer>& ctx, NodeId peer, Lane lane);
  void on_ended(Context<LoadBalancer>& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_timer(Context<LoadBalancer>& ctx, Timer timer, About subject);

  static void observe(Observed<LoadBalancer>& o);
  static void badge(const LoadBalancer& self, Badge& b);

 private:
  using Ctx = Context<LoadBalancer>;
  static constexpr LocalTime kNever = LocalTime::max();
  /// A request that a target is on.
  struct Forwarded {
    NodeId client;
    std::uint64_t number = 0;
    NodeId target = kNobody;
    std::uint32_t retries = 0;
    /// The timer that limits the attempt now.
    std::optional<Timer> timer{};
    /// Where it is a browser's.
    std::optional<visits::Visit> visit;
    LocalTime sent{};
    /// When its client gives up; kNever if that is not known.
    LocalTime until = kNever;
    /// Its client has asked before.
    bool again = false;
    /// A target got it and did not answer.
    bool may_be_done = false;
    /// As in the request.
    std::uint32_t operation = 0, key = 0;
    serving::RequestConnections::Ticket ticket = 0;
    /// The attempt has a new connection that is not open yet.
    bool is_connecting = false;
    /// With nginx: the targets that it has failed at.
    NodeSet tried{};
  };
  /// How an attempt ended.
  struct Ending {
    serving::Result result = serving::Result::ok;
    /// Has no meaning for Result::ok.
    FailureKind failure = FailureKind::answer;
  };
  /// The checks' opinion of a target, by its place among the targets.
  struct Health {
    bool up = true;
    /// The check that is not answered yet; 0 if there is none.
    std::uint64_t asked = 0;
    /// Checks in a row that contradict `up`.
    std::uint32_t contrary = 0;
    LocalTime asked_at{};
    /// When the last message of any kind came.
    LocalTime heard{};
    EventId heard_in;
    /// If it is not `up`: when, and in which event, it was taken out of rotation.
    LocalTime out_since{};
    EventId taken_out_in;
    /// Its last answer to a check was "not well"; its last answer to a request was an error.
    bool has_denied = false, has_erred = false;
    /// Answers that were errors.
    resilience::Lately errs{16, 2};
    /// Requests that it, and all targets, got since it errs or since that was last looked at.
    std::uint64_t got = 0;
    std::uint64_t all_got = 0;
    bool is_sinkhole = false;
    Ejection ejection;
    PassiveRecord passive;
    /// With `check-first`: its first check has not ended yet.
    bool is_new = false;
    /// It failed that check and has not been in rotation yet.
    bool was_never_up = false;
    serving::RequestConnections::Ticket check_ticket = 0;
    /// The open check passes as soon as its connection opens.
    bool only_connects = false;
    /// Requests that failed since its last message, and when the first of them was sent.
    std::uint32_t unanswered = 0;
    LocalTime silent_since{};
    bool is_marked_silent = false;
  };
  /// A pod of a deployment that has reported its end.
  struct EndingPod {
    LocalTime since{};
    EventId heard_in;
    bool is_marked = false;
  };

  /// A client's request.
  void begin(Ctx& ctx, const Forwarded& request);
  void forward(Ctx& ctx, Forwarded request);
  /// How long anybody waits for the answer to what is sent now.
  static Duration patience(Ctx& ctx, const Forwarded& request);
  /// Sends the request to that target.
  void attempt(Ctx& ctx, Forwarded request, std::size_t place);
  /// Sends a request or a check. With `watches_connect`, a failed connect differs from a missing answer.
  template <class Message>
  serving::RequestConnections::Ticket send_to(Ctx& ctx, NodeId target, const Message& message,
                                              bool watches_connect) {
    return connections_.send(ctx, ctx.config().transport, target, message,
                             watches_connect ? serving::kTcpToKernel : kLinuxTcp);
  }
  void time_out(Ctx& ctx, std::uint64_t id);

  // retries.cpp
  /// Starts another attempt, now or after a wait, if the settings allow one. Returns whether it did.
  bool retry(Ctx& ctx, Forwarded request, Ending ending);
  void retry_after_wait(Ctx& ctx, std::uint64_t id);
  /// The places of the targets in rotation that the request has not tried, ascending.
  std::vector<std::uint32_t> untried(const Forwarded& request) const;

  // passive_checks.cpp
  void note_passive_attempt(Ctx& ctx, std::size_t place);
  void judge_passively(Ctx& ctx, const Forwarded& request, Ending ending);
  void block(Ctx& ctx, std::size_t place, const PassiveChecks& settings);
  void end_block(Ctx& ctx, NodeId target);

  /// For the reports: how an attempt failed, and which target draws requests by failing.
  void note_answer(const Forwarded& request, serving::Result result);
  void note_share(Ctx& ctx, std::size_t place);
  /// Ejects a target that fails too often (outliers.cpp).
  void watch_for_outlier(Ctx& ctx, NodeId target, serving::Result result);
  void end_ejections(Ctx& ctx);
  /// A place among the targets. Who is stuck to a target that is up goes there again.
  std::size_t choose(Ctx& ctx, const Forwarded& request);
  /// It ended at its target: so it is answered, or tried elsewhere. `visited` is what a visit brought.
  void end(Ctx& ctx, std::uint64_t id, Ending ending, const visits::Visited& visited = {});
  static void answer(Ctx& ctx, const Forwarded& request, serving::Result result,
                     const visits::Visited& visited = {});
  void ask_loads(Ctx& ctx);
  void start_checks(Ctx& ctx, const Checks& checks);
  void check_all(Ctx& ctx);
  void check(Ctx& ctx, std::size_t place);
  void judge(Ctx& ctx, std::size_t place, bool well, const Because& because = {});
  /// Judges the answer to a check. Returns false if its number belongs to no check that is open.
  bool end_check(Ctx& ctx, NodeId from, const serving::Checked& checked);
  Because why_slow(std::size_t place) const;
  void set_ready(Ctx& ctx, NodeId pod, bool is_ready);
  /// Marks the rule that keeps the target of a failed request in rotation.
  void note_kept_target(Ctx& ctx, const Forwarded& request);
  void on_check_connected(Ctx& ctx, std::size_t place);
  void on_check_timeout(Ctx& ctx, NodeId target);
  void hear(Ctx& ctx, NodeId from);
  /// Lists those that are up, and those that get requests.
  void count_up(Ctx& ctx);
  /// The target's place; targets_.size() if it is none.
  std::size_t place_of(NodeId node) const;

  /// Ascending.
  std::vector<Target> targets_;
  std::vector<Health> health_;
  /// Places of the targets that are up, ascending.
  std::vector<std::uint32_t> up_;
  /// Places of the targets that get requests: those that are up, or all of them in panic.
  std::vector<std::uint32_t> in_;
  Chooser chooser_;
  serving::RequestConnections connections_;
  std::map<std::uint64_t, Forwarded> pending_;
  /// Requests that wait before a retry at the same target. They count as no target's connections.
  std::map<std::uint64_t, Forwarded> waiting_;
  std::uint64_t next_ = 0;
  bool without_target_ = false;
  std::uint64_t served_ = 0;
  std::uint64_t refused_ = 0;
  std::uint64_t failed_ = 0;
  std::uint64_t retried_ = 0;
  serving::MarkedBudget budget_;
  /// Errors that still count as connections, by the number of their requests.
  std::map<std::uint64_t, NodeId> penalties_;

  std::map<NodeId, EndingPod> ending_pods_;
  Duration endpoints_lag_{0};
  std::uint64_t handed_ = 0;
  serving::Failure last_failure_;
  serving::RetryWatch retries_;
  /// Of the last 64 requests that it sent: retries of what its client had retried already.
  resilience::Lately stacked_{16, 4};
  /// Requests whose failure `retry-on` does not cover.
  resilience::Lately not_retried_{1, 0};
};

}  // namespace netsplit::balancing

namespace netsplit {
using balancing::LoadBalancer;
}  // namespace netsplit
