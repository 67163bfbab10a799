// Decides which targets are in rotation: by health checks, and by the readiness of pods.

#include <algorithm>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/load_balancer/load_balancer.hpp"

namespace netsplit::balancing {
namespace {

constexpr Text kSlowChecks{
    "{checks} {checks:health check|health checks in a row} timed out, although the server still sends replies",
    "{checks} {checks:comprobación no tuvo|comprobaciones seguidas no tuvieron} respuesta a tiempo, "
    "aunque el servidor sigue enviando respuestas"};
constexpr Text kBadChecks{"{checks} health checks in a row failed or timed out",
                          "{checks} comprobaciones seguidas fallaron o no tuvieron respuesta a tiempo"};
constexpr Text kDeepCheckFails{
    "{0} {0:health check|health checks in a row} failed: a deep check also needs the server's dependency, which fails",
    "{0} {0:comprobación salió|comprobaciones seguidas salieron} mal: una comprobación profunda también necesita la dependencia del servidor, que falla"};
constexpr Text kExtraLoad{"it also gets the requests of the targets that are out",
                          "además recibe las peticiones de los destinos retirados"};
constexpr Text kOperationIsLate{
    "{0} {0:health check|health checks in a row} failed, and the operation \"{1}\" did not end within {2}",
    "{0} {0:comprobación salió|comprobaciones seguidas salieron} mal, y la operación \"{1}\" no terminó en {2}"};
constexpr Text kOperationFails{
    "{0} {0:health check|health checks in a row} failed, and the operation \"{1}\" returned an error",
    "{0} {0:comprobación salió|comprobaciones seguidas salieron} mal, y la operación \"{1}\" devolvió un error"};

/// The time in which the connection of a check must open, if that has a limit of its own. Source: HAProxy's
/// configuration manual, `timeout check`.
std::optional<Duration> check_connect_limit(const LoadBalancer::Config& config) {
  const auto* checks = std::get_if<Checks>(&config.health);
  if (!config.is_haproxy() || checks == nullptr || checks->timeout == Duration{0}) return {};
  const Duration limit = config.time_to_connect();
  return limit > Duration{0} ? std::min(limit, checks->interval) : checks->interval;
}

}  // namespace

void LoadBalancer::on_check_timeout(Ctx& ctx, NodeId target) {
  const std::size_t place = place_of(target);
  if (place == targets_.size()) return;
  const Health& health = health_[place];
  const bool is_silent = health.heard < health.asked_at;
  const auto* checks = std::get_if<Checks>(&ctx.config().health);
  const bool runs_operation = checks != nullptr && !checks->operation.empty();
  if (is_silent || runs_operation) ctx.missing(target, health.asked_at);
  if (runs_operation)
    judge(ctx, place, false,
          {.says = say(kOperationIsLate, checks->fall, checks->operation.text(),
                       duration_text(checks->time_limit()))});
  else judge(ctx, place, false, is_silent ? Because{} : why_slow(place));
  connections_.give_up(ctx, health.check_ticket);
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

/// Asked for the whole way, a balancer is as well as the best of its targets.
void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::Check& check) {
  serving::reply(ctx, from, serving::Checked{check.number, !check.deep || !up_.empty()});
}

/// HAProxy spreads its first checks over one interval. After that, each target has its own rhythm.
void LoadBalancer::start_checks(Ctx& ctx, const Checks& checks) {
  const Duration first = first_period(ctx, checks.phase, checks.interval);
  if (!ctx.config().is_haproxy()) {
    ctx.arm_every(Timer::check, first, checks.interval, {});
    return check_all(ctx);
  }
  for (std::int64_t place = 0; place < std::ssize(targets_); ++place)
    ctx.arm(Timer::next_check, (first + checks.interval / std::ssize(targets_) * place) % checks.interval,
            targets_[static_cast<std::size_t>(place)].node);
}

void LoadBalancer::check_all(Ctx& ctx) {
  for (std::size_t place = 0; place < targets_.size(); ++place) check(ctx, place);
}

/// A target gets no new check while one is open. `place` may be that of no target.
void LoadBalancer::check(Ctx& ctx, std::size_t place) {
  const auto* checks = std::get_if<Checks>(&ctx.config().health);
  if (checks == nullptr || place == targets_.size()) return;
  const NodeId target = targets_[place].node;
  Health& health = health_[place];
  if (health.asked != 0 || contains(durable.unready, target)) return;
  health.asked = ++next_;
  health.asked_at = ctx.now();
  health.only_connects =
      checks->kind == CheckKind::connect && checks->operation.empty() && target != ctx.self();
  const auto to_connect = check_connect_limit(ctx.config());
  const auto send = [&](const auto& message) {
    return send_to(ctx, target, message, to_connect.has_value());
  };
  if (health.only_connects) health.check_ticket = connections_.connect(ctx, target, next_);
  else if (checks->operation.empty())
    health.check_ticket = send(serving::Check{next_, checks->kind == CheckKind::deep});
  else
    health.check_ticket = send(
        serving::Request{next_, checks->time_limit(), false, serving::operation_code(checks->operation)});
  const bool is_connecting = to_connect && connections_.has_new_connection(health.check_ticket);
  ctx.arm(Timer::check_timeout, is_connecting ? *to_connect : checks->time_limit(), target);
}

void LoadBalancer::on_check_connected(Ctx& ctx, std::size_t place) {
  const NodeId target = targets_[place].node;
  if (health_[place].only_connects) {
    connections_.give_up(ctx, health_[place].check_ticket);
    end_check(ctx, target, {health_[place].asked, true});
  } else if (check_connect_limit(ctx.config())) {
    ctx.arm(Timer::check_timeout, std::get<Checks>(ctx.config().health).timeout, target);
  }
}

void LoadBalancer::on_message(Ctx& ctx, NodeId from, const serving::Checked& checked) {
  hear(ctx, from);
  end_check(ctx, from,
            {connections_.answered(ctx, checked.number, ctx.config().keep_alive), checked.well,
             checked.lacks_dependency});
}

bool LoadBalancer::end_check(Ctx& ctx, NodeId from, const serving::Checked& checked) {
  const bool is_well = checked.well;
  const std::size_t place = place_of(from);
  if (place == targets_.size() || health_[place].asked != checked.number) return false;
  ctx.disarm(Timer::check_timeout, from);
  health_[place].has_denied = !is_well;
  const auto* checks = std::get_if<Checks>(&ctx.config().health);
  if (checks != nullptr && checked.lacks_dependency)
    judge(ctx, place, false, {.says = say(kDeepCheckFails, checks->fall)});
  else if (is_well || checks == nullptr || checks->operation.empty()) judge(ctx, place, is_well);
  else judge(ctx, place, false, {.says = say(kOperationFails, checks->fall, checks->operation.text())});
  return true;
}

void LoadBalancer::judge(Ctx& ctx, std::size_t place, bool well, const Because& because) {
  const auto* checks = std::get_if<Checks>(&ctx.config().health);
  if (checks == nullptr) return;
  Health& health = health_[place];
  health.asked = 0;
  if (ctx.config().is_haproxy()) ctx.arm(Timer::next_check, checks->interval, targets_[place].node);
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
  if (contains(durable.published, from)) {
    if (pod.state == pods::State::ending) ending_pods_.try_emplace(from, EndingPod{ctx.now(), ctx.cause()});
    if (pod.state == pods::State::ready) ending_pods_.erase(from);
    return;
  }
  set_ready(ctx, from, pod.state == pods::State::ready);
  if (pod.state == pods::State::ready) ctx.arm(Timer::pod_silent, k8s::kNodeMonitorGracePeriod, from);
}

void LoadBalancer::on_message(Ctx& ctx, NodeId, const k8s::Endpoints& endpoints) {
  endpoints_lag_ = endpoints.lag;
  durable.published = set_union(durable.published, endpoints.all);
  for (const NodeId pod : endpoints.all) set_ready(ctx, pod, contains(endpoints.ready, pod));
}

void LoadBalancer::note_kept_target(Ctx& ctx, const Forwarded& request) {
  constexpr std::uint32_t kSilentRequests = 5;
  if (contains(durable.published, request.target)) {
    const auto pod = ending_pods_.find(request.target);
    if (pod != ending_pods_.end() && request.sent >= pod->second.since &&
        !std::exchange(pod->second.is_marked, true))
      ctx.mark(StaleEndpoint{request.target, endpoints_lag_}, {.says = {}, .causes = {pod->second.heard_in}});
    return;
  }
  const std::size_t place = place_of(request.target);
  if (place == targets_.size() || contains(durable.unready, request.target) ||
      !std::holds_alternative<Off>(ctx.config().health) ||
      !std::holds_alternative<NoDetection>(ctx.config().outlier_detection))
    return;
  Health& health = health_[place];
  if (health.is_marked_silent || health.heard >= request.sent) return;
  if (health.unanswered++ == 0) health.silent_since = request.sent;
  // If all targets are silent, a health check would not help.
  const auto has_answered = [&](const Health& other) { return other.heard > health.silent_since; };
  if (health.unanswered < kSilentRequests || std::ranges::none_of(health_, has_answered)) return;
  health.is_marked_silent = true;
  ctx.missing(request.target, health.silent_since);
  ctx.mark(UncheckedTarget{request.target});
}

void LoadBalancer::set_ready(Ctx& ctx, NodeId pod, bool is_ready) {
  NodeSet& unready = durable.unready;
  if (contains(unready, pod) != is_ready) return;
  if (is_ready) std::erase(unready, pod);
  else unready.insert(std::lower_bound(unready.begin(), unready.end(), pod), pod);
  const std::size_t place = place_of(pod);
  if (place == targets_.size()) return;
  if (is_ready) {
    health_[place] = Health{.heard = ctx.now()};
    ctx.disarm(Timer::check_timeout, pod);
    if (ctx.config().is_haproxy()) ctx.arm(Timer::next_check, Duration{0}, pod);
  }
  count_up(ctx);
}

void LoadBalancer::count_up(Ctx& ctx) {
  ctx.wrote(kRotation);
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
    if (health.up && !health.ejection.is_out && !health.passive.is_blocked && (!health.is_new || are_all_new))
      up_.push_back(place);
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

}  // namespace netsplit::balancing
