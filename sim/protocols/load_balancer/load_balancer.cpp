#include "sim/protocols/load_balancer/load_balancer.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"

namespace netsplit::balancing {

static_assert(Protocol<LoadBalancer>);

namespace {
constexpr Text kLooksIdle{
    "that target returns errors faster than the others answer, so it looks idle",
    "ese destino devuelve errores antes de que los demás respondan, y por eso parece libre"};
constexpr Text kTwoLayers{"two layers retry, so their attempts multiply",
                          "reintentan dos capas, y sus intentos se multiplican"};
}  // namespace

void LoadBalancer::on_start(Ctx& ctx) {
  // Answers to what was asked before a crash must not meet a number in use.
  next_ = ctx.random().next() >> 1;
  on_configured(ctx);
}

/// Targets that stay keep what is known of them. Rhythms begin anew.
void LoadBalancer::on_configured(Ctx& ctx) {
  const Config& config = ctx.config();
  const auto serving = ctx.peers<serving::Port>();
  const NodeSet nodes = !config.targets.empty()
                            ? config.targets
                            : set_difference(NodeSet(serving.begin(), serving.end()), {ctx.self()});
  std::vector<Target> targets;
  std::vector<Health> health;
  const auto* checks = std::get_if<Checks>(&config.health);
  for (const NodeId node : nodes) {
    const std::size_t before = place_of(node);
    const bool known = before < targets_.size();
    targets.push_back(known ? targets_[before] : Target{.node = node});
    health.push_back(known && checks != nullptr ? health_[before] : Health{.heard = ctx.now()});
    if (!known && checks != nullptr) health.back().is_new = checks->check_first;
    // HAProxy takes a new target out at its first failed check.
    if (!known && checks != nullptr && config.is_haproxy()) health.back().contrary = checks->fall - 1;
    const bool has_detection = std::holds_alternative<ConsecutiveErrors>(config.outlier_detection),
               is_passive = std::holds_alternative<PassiveChecks>(config.outlier_detection);
    health.back().ejection = known && has_detection ? health_[before].ejection : Ejection{};
    health.back().passive = known && is_passive ? health_[before].passive : PassiveRecord{};
  }
  if (checks == nullptr)
    for (const Target& target : targets_) ctx.disarm(Timer::check_timeout, target.node);
  targets_ = std::move(targets);
  health_ = std::move(health);
  count_up(ctx);
  ctx.disarm(Timer::check);
  ctx.disarm(Timer::report);
  ctx.disarm(Timer::outliers);
  if (const auto* detection = std::get_if<ConsecutiveErrors>(&config.outlier_detection))
    ctx.arm_every(Timer::outliers, detection->interval);
  if (checks != nullptr) start_checks(ctx, *checks);
  if (const auto* reported = std::get_if<ReportedLoad>(&config.policy)) {
    ctx.arm_every(Timer::report, reported->period);
    ask_loads(ctx);
  }
}

void LoadBalancer::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::connect:
    case Timer::request: return time_out(ctx, subject.value);
    case Timer::retry: return retry_after_wait(ctx, subject.value);
    case Timer::fail_timeout: return end_block(ctx, subject.node());
    case Timer::next_check: return check(ctx, place_of(subject.node()));
    case Timer::pod_silent:
      if (!contains(durable.published, subject.node())) set_ready(ctx, subject.node(), false);
      return;
    case Timer::report: return ask_loads(ctx);
    case Timer::check: return check_all(ctx);
    case Timer::outliers: return end_ejections(ctx);
    case Timer::penalty: {
      const std::size_t fined = place_of(penalties_.extract(subject.value).mapped());
      if (fined < targets_.size()) --targets_[fined].connections;
      return;
    }
    case Timer::check_timeout: return on_check_timeout(ctx, subject.node());
  }
}

void LoadBalancer::time_out(Ctx& ctx, std::uint64_t id) {
  const Forwarded& request = pending_.at(id);
  const serving::RequestConnections::Ticket ticket = request.ticket;
  end(ctx, id,
      {serving::Result::unanswered, request.is_connecting ? FailureKind::connect : FailureKind::no_answer});
  connections_.give_up(ctx, ticket);
}

void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::Request& request) {
  Forwarded first{.client = from,
                  .number = request.number,
                  .again = request.again,
                  .operation = request.operation,
                  .key = request.key};
  if (request.patience > Duration{0}) first.until = ctx.now() + request.patience;
  begin(ctx, first);
}

void LoadBalancer::on_message(Ctx& ctx, NodeId from, const visits::Visit& visit) {
  begin(ctx, {.client = from, .number = visit.number, .visit = visit});
}

void LoadBalancer::begin(Ctx& ctx, const Forwarded& request) {
  if (const auto* budget = std::get_if<resilience::BudgetSettings>(&ctx.config().retry_budget))
    budget_.earn(*budget, ctx.now());
  forward(ctx, request);
}

std::size_t LoadBalancer::choose(Ctx& ctx, const Forwarded& request) {
  if (ctx.config().sticky && request.visit && request.retries == 0) {
    const std::size_t place = place_of(request.visit->cookies.server);
    if (place < targets_.size() && std::binary_search(in_.begin(), in_.end(), place)) return place;
  }
  if (!request.tried.empty())
    return chooser_.choose(ctx.config().policy, targets_, untried(request), targets_.size(), ctx.random());
  return chooser_.choose(ctx.config().policy, targets_, in_, place_of(request.target), ctx.random());
}

void LoadBalancer::forward(Ctx& ctx, Forwarded request) {
  if (in_.empty()) {
    ctx.decide(kRotation);
    ++refused_;
    if (!without_target_) ctx.mark(NoTarget{});
    without_target_ = true;
    return answer(ctx, request, serving::Result::refused);
  }
  without_target_ = false;
  if (in_.size() < targets_.size()) ctx.read(kRotation);
  const std::size_t place = choose(ctx, request);
  attempt(ctx, std::move(request), place);
}

void LoadBalancer::attempt(Ctx& ctx, Forwarded request, std::size_t place) {
  Target& target = targets_[place];
  const Duration timeout = ctx.config().timeout, connect_timeout = ctx.config().connect_timeout;
  const std::uint64_t id = ++next_;
  ++target.connections;
  request.target = target.node;
  request.sent = ctx.now();
  const bool again = request.again || request.retries > 0;
  const bool watches_connects =
      connect_timeout > Duration{0} || ctx.config().retry_on == FailureKind::connect;
  const auto send = [&](const auto& message) { return send_to(ctx, target.node, message, watches_connects); };
  request.ticket =
      request.visit
          ? send(visits::Visit{id, request.visit->wish, request.visit->cookies})
          : send(serving::Request{id, patience(ctx, request), again, request.operation, request.key});
  request.is_connecting = connections_.has_new_connection(request.ticket);
  const bool has_own_limit = request.is_connecting && connect_timeout > Duration{0};
  request.timer.reset();
  if (has_own_limit || timeout > Duration{0}) request.timer = has_own_limit ? Timer::connect : Timer::request;
  if (request.timer) ctx.arm(*request.timer, has_own_limit ? connect_timeout : timeout, About{id});
  pending_[id] = request;
  note_passive_attempt(ctx, place);
  retries_.send(ctx, request.retries > 0, last_failure_);
  if (stacked_.add(request.again && request.retries > 0) == resilience::Lately::Turn::begins) {
    Because because{.says = say(kTwoLayers)};
    if (last_failure_.heard != kNoEvent) because.causes.push_back(last_failure_.heard);
    ctx.mark(serving::StackedRetries{request.client}, because);
  }
  note_share(ctx, place);
}

Duration LoadBalancer::patience(Ctx& ctx, const Forwarded& request) {
  const Duration timeout = ctx.config().timeout;
  if (request.until == kNever) return timeout;
  const Duration left = std::max(request.until - ctx.now(), Duration{1});
  return timeout > Duration{0} ? std::min(timeout, left) : left;
}

void LoadBalancer::hear(Ctx& ctx, NodeId from) {
  const std::size_t place = place_of(from);
  if (place == targets_.size()) return;
  health_[place].heard = ctx.now();
  health_[place].heard_in = ctx.cause();
  health_[place].unanswered = 0;
  health_[place].is_marked_silent = false;
}

void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::Reply& reply) {
  hear(ctx, from);
  const std::uint64_t number = connections_.answered(ctx, reply.number, ctx.config().keep_alive);
  // Checks and requests share one series of numbers, in which 0 means no check.
  if (number == 0 || !end_check(ctx, from, {number, reply.result == serving::Result::ok}))
    end(ctx, number, {reply.result});
}

void LoadBalancer::on_connected(Ctx& ctx, NodeId peer, Lane lane) {
  const auto number = connections_.number_on(peer, lane);
  if (!number) return;
  if (const auto found = pending_.find(*number); found != pending_.end()) {
    Forwarded& request = found->second;
    request.is_connecting = false;
    if (request.timer != Timer::connect) return;
    ctx.disarm(*std::exchange(request.timer, {}), About{*number});
    if (ctx.config().timeout == Duration{0}) return;
    request.timer = Timer::request;
    return ctx.arm(Timer::request, ctx.config().timeout, About{*number});
  }
  const std::size_t place = place_of(peer);
  if (place < targets_.size() && health_[place].asked == *number) on_check_connected(ctx, place);
}

void LoadBalancer::on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  const auto lost = connections_.ended(ctx, peer, lane, why);
  if (!lost) return;
  const std::size_t place = place_of(peer);
  if (place == targets_.size() || health_[place].asked != lost->number)
    return end(ctx, lost->number,
               {lost->result,
                lost->result == serving::Result::refused ? FailureKind::connect : FailureKind::no_answer});
  ctx.disarm(Timer::check_timeout, peer);
  ctx.missing(peer, health_[place].asked_at);
  judge(ctx, place, false);
}

/// Who is to log in was served well, as far as the balancer is concerned.
void LoadBalancer::on_message(Ctx& ctx, NodeId from, const visits::Visited& visited) {
  hear(ctx, from);
  end(ctx, connections_.answered(ctx, visited.number, ctx.config().keep_alive),
      {visited.verdict == visits::Verdict::failed ? serving::Result::failed : serving::Result::ok}, visited);
}

void LoadBalancer::answer(Ctx& ctx, const Forwarded& request, serving::Result result,
                          const visits::Visited& visited) {
  if (!request.visit) return serving::reply(ctx, request.client, serving::Reply{request.number, result});
  visits::Visited reply = visited;
  reply.number = request.number;
  reply.cookies.server = request.target;
  if (result == serving::Result::refused) reply.verdict = visits::Verdict::refused;
  if (result == serving::Result::failed || result == serving::Result::unanswered)
    reply.verdict = visits::Verdict::failed;
  serving::reply(ctx, request.client, reply);
}

void LoadBalancer::end(Ctx& ctx, std::uint64_t id, Ending ending, const visits::Visited& visited) {
  const serving::Result result = ending.result;
  const auto found = pending_.find(id);
  if (found == pending_.end()) return;
  Forwarded request = std::move(found->second);
  pending_.erase(found);
  if (request.timer) ctx.disarm(*request.timer, About{id});
  note_answer(request, result);
  if (result == serving::Result::refused || result == serving::Result::unanswered)
    note_kept_target(ctx, request);
  watch_for_outlier(ctx, request.target, result);
  judge_passively(ctx, request, ending);
  if (const Duration penalty = ctx.config().error_penalty;
      result == serving::Result::failed && penalty > Duration{0}) {
    penalties_[id] = request.target;
    ctx.arm(Timer::penalty, penalty, About{id});
  } else if (const std::size_t place = place_of(request.target); place < targets_.size()) {
    --targets_[place].connections;
  }
  if (result == serving::Result::unanswered) request.may_be_done = true;
  if (result == serving::Result::ok) not_retried_.add(false);
  else if (retry(ctx, request, ending)) return;
  ++(result == serving::Result::ok ? served_ : result == serving::Result::refused ? refused_ : failed_);
  const bool is_unclear = result != serving::Result::ok && request.may_be_done;
  answer(ctx, request, is_unclear ? serving::Result::unanswered : result, visited);
}

void LoadBalancer::note_answer(const Forwarded& request, serving::Result result) {
  const std::size_t place = place_of(request.target);
  if (place == targets_.size()) return;
  Health& health = health_[place];
  const bool is_error = result == serving::Result::failed;
  if (result != serving::Result::unanswered) health.has_erred = is_error;
  if (result != serving::Result::ok)
    last_failure_ = {request.target, request.sent, health.heard >= request.sent ? health.heard_in : kNoEvent,
                     is_error || result == serving::Result::refused};
  if (health.errs.add(is_error) == resilience::Lately::Turn::none) return;
  health.got = 0;
  health.all_got = handed_;
  health.is_sinkhole = false;
}

void LoadBalancer::note_share(Ctx& ctx, std::size_t place) {
  constexpr std::uint64_t kEnough = 50;
  ++handed_;
  Health& health = health_[place];
  if (!health.errs.holds() || health.is_sinkhole || ++health.got < kEnough) return;
  const std::uint64_t all = handed_ - health.all_got;
  if (2 * health.got * in_.size() >= 3 * all && in_.size() > 1) {
    health.is_sinkhole = true;
    ctx.mark(Sinkhole{targets_[place].node, health.got, all},
             {.says = say(kLooksIdle), .causes = {health.heard_in}});
  }
  health.got = 0;
  health.all_got = handed_;
}

void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::AskLoad&) {
  ctx.send(from, serving::LoadIs{static_cast<std::uint32_t>(pending_.size())});
}

void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::LoadIs& load) {
  hear(ctx, from);
  if (const std::size_t place = place_of(from); place < targets_.size())
    targets_[place].reported = load.requests;
}

void LoadBalancer::ask_loads(Ctx& ctx) {
  for (const Target& target : targets_) ctx.send(target.node, serving::AskLoad{});
}

std::size_t LoadBalancer::place_of(NodeId node) const {
  const auto found = std::lower_bound(targets_.begin(), targets_.end(), node,
                                      [](const Target& target, NodeId n) { return target.node < n; });
  return found == targets_.end() || found->node != node ? targets_.size()
                                                        : static_cast<std::size_t>(found - targets_.begin());
}

void LoadBalancer::badge(const LoadBalancer& self, Badge& b) {
  if (const auto* const reported = std::get_if<ReportedLoad>(&b.config<Config>().policy)) {
    b.headings({"reported load", "carga declarada"}, {});
    for (const Target& target : self.targets_)
      b.row({.name = Value::set({target.node}), .value = Value::count(target.reported)});
    b.timer({"the next report", "el próximo informe"}, Timer::report, reported->period);
  } else {
    b.count({"connections", "conexiones"}, self.pending_.size());
  }
  b.harm({"refused", "rechazadas"}, self.refused_);
  NodeSet left_out;
  for (std::uint32_t place = 0; place < self.targets_.size(); ++place)
    if ((self.health_[place].out_since > LocalTime{} || self.health_[place].passive.is_blocked) &&
        !std::binary_search(self.in_.begin(), self.in_.end(), place))
      left_out.push_back(self.targets_[place].node);
  if (!left_out.empty() && self.durable.published.empty())
    b.caption(CaptionRank::activity,
              {"{0} {0:has|have} taken {1} out of rotation.", "{0} {0:ha|han} sacado a {1} de la rotación."},
              {Value::set(left_out)});
}

void LoadBalancer::observe(Observed<LoadBalancer>& o) {
  o.nodes("healthy",
          [](const LoadBalancer& b) {
            NodeSet up;
            for (const std::uint32_t place : b.up_) up.push_back(b.targets_[place].node);
            return up;
          },
          {"targets marked as healthy", "destinos que figuran como sanos"});
  o.number("connections", [](const LoadBalancer& b) { return b.pending_.size(); },
           {"requests in progress at the targets", "peticiones en curso en los destinos"});
  o.number("served", [](const LoadBalancer& b) { return b.served_; },
           {"successful requests", "peticiones atendidas con éxito"});
  o.number("refused", [](const LoadBalancer& b) { return b.refused_; },
           {"requests refused by the balancer or by a target",
            "peticiones rechazadas por el balanceador o por un destino"});
  o.number("failed", [](const LoadBalancer& b) { return b.failed_; },
           {"requests that timed out or failed", "peticiones sin respuesta a tiempo, o fallidas"});
  o.number("retried", [](const LoadBalancer& b) { return b.retried_; },
           {"retries of requests", "reintentos de peticiones"});
}

}  // namespace netsplit::balancing

namespace netsplit::protocols {
ProtocolInfo load_balancer() { return describe<LoadBalancer>(); }
}  // namespace netsplit::protocols
