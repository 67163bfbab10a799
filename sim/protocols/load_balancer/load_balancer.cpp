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
constexpr Text kSlowChecks{
    "{checks} {checks:health check|health checks in a row} timed out, although the server still sends replies",
    "{checks} {checks:comprobación no tuvo|comprobaciones seguidas no tuvieron} respuesta a tiempo, "
    "aunque el servidor sigue enviando respuestas"};
constexpr Text kBadChecks{"{checks} health checks in a row failed or timed out",
                          "{checks} comprobaciones seguidas fallaron o no tuvieron respuesta a tiempo"};
constexpr Text kExtraLoad{"it also gets the requests of the targets that are out",
                          "además recibe las peticiones de los destinos retirados"};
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
    if (known) health.back().ejection = health_[before].ejection;
    if (std::holds_alternative<NoDetection>(config.outlier_detection)) health.back().ejection = {};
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
  if (checks != nullptr) {
    ctx.arm_every(Timer::check, checks->interval);
    check_all(ctx);
  }
  if (const auto* reported = std::get_if<ReportedLoad>(&config.policy)) {
    ctx.arm_every(Timer::report, reported->period);
    ask_loads(ctx);
  }
}

void LoadBalancer::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::request: return end(ctx, subject.value, serving::Result::unanswered);
    case Timer::report: return ask_loads(ctx);
    case Timer::check: return check_all(ctx);
    case Timer::outliers: return end_ejections(ctx);
    case Timer::penalty: {
      const std::size_t fined = place_of(penalties_.extract(subject.value).mapped());
      if (fined < targets_.size()) --targets_[fined].connections;
      return;
    }
    case Timer::check_timeout: break;
  }
  const std::size_t place = place_of(subject.node());
  if (place == targets_.size()) return;
  const Health& health = health_[place];
  if (health.heard < health.asked_at) {
    ctx.missing(subject.node(), health.asked_at);
    return judge(ctx, place, false);
  }
  judge(ctx, place, false, why_slow(place));
}

/// A target that still answers requests is only slow. It also does the work of the targets that are out.
Because LoadBalancer::why_slow(std::size_t place) const {
  const Health& health = health_[place];
  const Text& words = health.has_denied ? kBadChecks : kSlowChecks;
  Because because{.says = {std::string(words.en), std::string(words.es)}, .causes = {health.heard_in}};
  // Errors show that it has a trouble of its own.
  if (health.has_denied || health.has_erred) return because;
  // Checks that began before a target went out say nothing about the extra load.
  const Health* last = nullptr;
  for (const Health& other : health_)
    if (!other.up && other.out_since < health.asked_at &&
        (last == nullptr || other.out_since > last->out_since))
      last = &other;
  const bool is_in_panic = in_.size() > up_.size();
  if (last == nullptr || is_in_panic) return because;
  because.says.en.append("; ").append(kExtraLoad.en);
  because.says.es.append("; ").append(kExtraLoad.es);
  because.causes.push_back(last->taken_out_in);
  return because;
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
    budget_.earn(*budget);
  forward(ctx, request);
}

std::size_t LoadBalancer::choose(Ctx& ctx, const Forwarded& request) {
  if (ctx.config().sticky && request.visit && request.retries == 0) {
    const std::size_t place = place_of(request.visit->cookies.server);
    if (place < targets_.size() && std::binary_search(in_.begin(), in_.end(), place)) return place;
  }
  return chooser_.choose(ctx.config().policy, targets_, in_, place_of(request.target), ctx.random());
}

void LoadBalancer::forward(Ctx& ctx, Forwarded request) {
  if (in_.empty()) {
    ++refused_;
    if (!without_target_) ctx.mark(NoTarget{});
    without_target_ = true;
    return answer(ctx, request, serving::Result::refused);
  }
  without_target_ = false;
  const std::size_t place = choose(ctx, request);
  Target& target = targets_[place];
  const Duration timeout = ctx.config().timeout;
  const std::uint64_t id = ++next_;
  ++target.connections;
  request.target = target.node;
  request.timed = timeout > Duration{0};
  request.sent = ctx.now();
  const bool again = request.again || request.retries > 0;
  if (request.visit) ctx.send(target.node, visits::Visit{id, request.visit->wish, request.visit->cookies});
  else
    ctx.send(target.node,
             serving::Request{id, patience(ctx, request), again, request.operation, request.key});
  if (request.timed) ctx.arm(Timer::request, timeout, About{id});
  pending_[id] = request;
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

bool LoadBalancer::may_retry(Ctx& ctx, const Forwarded& request) {
  if (request.retries >= ctx.config().retries || in_.empty()) return false;
  const auto* budget = std::get_if<resilience::BudgetSettings>(&ctx.config().retry_budget);
  return budget == nullptr || budget_.spend(*budget);
}

void LoadBalancer::hear(Ctx& ctx, NodeId from) {
  const std::size_t place = place_of(from);
  if (place == targets_.size()) return;
  health_[place].heard = ctx.now();
  health_[place].heard_in = ctx.cause();
}

void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::Reply& reply) {
  hear(ctx, from);
  end(ctx, reply.number, reply.result);
}

/// Who is to log in was served well, as far as the balancer is concerned.
void LoadBalancer::on_message(Ctx& ctx, NodeId from, const visits::Visited& visited) {
  hear(ctx, from);
  end(ctx, visited.number,
      visited.verdict == visits::Verdict::failed ? serving::Result::failed : serving::Result::ok, visited);
}

void LoadBalancer::answer(Ctx& ctx, const Forwarded& request, serving::Result result,
                          const visits::Visited& visited) {
  if (!request.visit) return ctx.send(request.client, serving::Reply{request.number, result});
  visits::Visited reply = visited;
  reply.number = request.number;
  reply.cookies.server = request.target;
  if (result == serving::Result::refused) reply.verdict = visits::Verdict::refused;
  if (result == serving::Result::failed || result == serving::Result::unanswered)
    reply.verdict = visits::Verdict::failed;
  ctx.send(request.client, reply);
}

void LoadBalancer::end(Ctx& ctx, std::uint64_t id, serving::Result result, const visits::Visited& visited) {
  const auto found = pending_.find(id);
  if (found == pending_.end()) return;
  Forwarded request = found->second;
  pending_.erase(found);
  if (request.timed) ctx.disarm(Timer::request, About{id});
  note_answer(request, result);
  watch_for_outlier(ctx, request.target, result);
  if (const Duration penalty = ctx.config().error_penalty;
      result == serving::Result::failed && penalty > Duration{0}) {
    penalties_[id] = request.target;
    ctx.arm(Timer::penalty, penalty, About{id});
  } else if (const std::size_t place = place_of(request.target); place < targets_.size()) {
    --targets_[place].connections;
  }
  if (result == serving::Result::unanswered) request.may_be_done = true;
  if (result != serving::Result::ok && may_retry(ctx, request)) {
    ++retried_;
    ++request.retries;
    return forward(ctx, request);
  }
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

/// Asked for the whole way, a balancer is as well as the best of its targets.
void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::Check& check) {
  ctx.send(from, serving::Checked{check.number, !check.deep || !up_.empty()});
}

/// Who has not answered the last check is not asked again until that is over.
void LoadBalancer::check_all(Ctx& ctx) {
  const Checks& checks = std::get<Checks>(ctx.config().health);
  for (std::size_t place = 0; place < targets_.size(); ++place) {
    if (health_[place].asked != 0 || contains(durable.unready, targets_[place].node)) continue;
    const NodeId target = targets_[place].node;
    health_[place].asked = ++next_;
    health_[place].asked_at = ctx.now();
    ctx.send(target, serving::Check{next_, checks.kind == CheckKind::deep});
    ctx.arm(Timer::check_timeout, checks.timeout, target);
  }
}

void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::Checked& checked) {
  hear(ctx, from);
  const std::size_t place = place_of(from);
  if (place == targets_.size() || health_[place].asked != checked.number) return;
  ctx.disarm(Timer::check_timeout, from);
  health_[place].has_denied = !checked.well;
  judge(ctx, place, checked.well);
}

void LoadBalancer::judge(Ctx& ctx, std::size_t place, bool well, const Because& because) {
  const auto* checks = std::get_if<Checks>(&ctx.config().health);
  if (checks == nullptr) return;
  Health& health = health_[place];
  health.asked = 0;
  if (std::exchange(health.is_new, false)) {
    health.up = well;
    health.was_never_up = !well;
    return count_up(ctx);
  }
  if (well == health.up) {
    health.contrary = 0;
    return;
  }
  if (++health.contrary < (health.up ? checks->fall : checks->rise)) return;
  const std::uint32_t in_a_row = health.contrary;
  health.up = well;
  health.contrary = 0;
  health.out_since = ctx.now();
  health.taken_out_in = ctx.cause();
  if (std::exchange(health.was_never_up, false)) ctx.mark(TakeIn{targets_[place].node, in_a_row});
  else if (well) ctx.mark(PutBack{targets_[place].node, in_a_row});
  else if (because.says.empty()) ctx.mark(TakeOut{targets_[place].node, in_a_row});
  else ctx.mark(TakeOut{targets_[place].node, in_a_row}, because);
  count_up(ctx);
}

/// A pod is a target only while it is ready: one that comes back is another one, of which nothing is known.
void LoadBalancer::on_message(Ctx& ctx, NodeId from, const pods::PodIs& pod) {
  const bool is_ready = pod.state == pods::State::ready;
  NodeSet& unready = durable.unready;
  if (contains(unready, from) != is_ready) return;
  if (is_ready) std::erase(unready, from);
  else unready.insert(std::lower_bound(unready.begin(), unready.end(), from), from);
  const std::size_t place = place_of(from);
  if (place == targets_.size()) return;
  if (is_ready) {
    health_[place] = Health{.heard = ctx.now()};
    ctx.disarm(Timer::check_timeout, from);
  }
  count_up(ctx);
}

void LoadBalancer::count_up(Ctx& ctx) {
  const bool was_in_panic = in_.size() > up_.size();
  // Until the first check ends, any target is better than none.
  const bool are_all_new =
      std::all_of(health_.begin(), health_.end(), [](const Health& h) { return h.is_new; });
  up_.clear();
  in_.clear();
  for (std::uint32_t place = 0; place < health_.size(); ++place) {
    if (contains(durable.unready, targets_[place].node)) continue;
    in_.push_back(place);
    const Health& health = health_[place];
    if (health.up && !health.ejection.is_out && (!health.is_new || are_all_new)) up_.push_back(place);
  }
  const auto all = static_cast<std::uint32_t>(in_.size());
  const double enough = ctx.config().healthy_panic_threshold.value * static_cast<double>(all);
  // 7 % of 100 targets is a little more than 7 in floating point.
  if (static_cast<double>(up_.size()) >= enough - 1e-6) {
    in_ = up_;
    return;
  }
  if (!was_in_panic) ctx.mark(Panics{static_cast<std::uint32_t>(up_.size()), all});
}

std::size_t LoadBalancer::place_of(NodeId node) const {
  const auto found = std::lower_bound(targets_.begin(), targets_.end(), node,
                                      [](const Target& target, NodeId n) { return target.node < n; });
  return found == targets_.end() || found->node != node ? targets_.size()
                                                        : static_cast<std::size_t>(found - targets_.begin());
}

void LoadBalancer::badge(const LoadBalancer& self, Badge& b) {
  b.count({"connections", "conexiones"}, self.pending_.size());
  b.harm({"refused", "rechazadas"}, self.refused_);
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
           {"requests retried on another target", "peticiones reintentadas en otro destino"});
}

}  // namespace netsplit::balancing

namespace netsplit::protocols {
ProtocolInfo load_balancer() { return describe<LoadBalancer>(); }
}  // namespace netsplit::protocols
