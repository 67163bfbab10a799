// Blocks a target after failed requests, as nginx does. Source: ngx_http_upstream_round_robin.c.

#include <algorithm>
#include <chrono>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/load_balancer/load_balancer.hpp"

namespace netsplit::balancing {
namespace {

constexpr Text kFailsReached{"{0} {0:request|requests} failed there, and max-fails is {1}",
                             "allí {0:falló|fallaron} {0} {0:petición|peticiones}, y max-fails es {1}"};
constexpr Text kTrialFails{"the trial request failed", "falló la petición de prueba"};

/// nginx keeps these times in whole seconds, so a block lasts up to one second longer than `fail_timeout`.
constexpr std::chrono::seconds kClockStep{1};

LocalTime whole_seconds(LocalTime time) { return std::chrono::floor<std::chrono::seconds>(time); }

}  // namespace

void PassiveChecks::fields(Fields<PassiveChecks>& f) {
  f("max-fails", &PassiveChecks::max_fails,
    {"failed requests that block a target; 0: never",
     "peticiones fallidas que bloquean un destino; 0: nunca"})
      .tunable();
  f("fail-timeout", &PassiveChecks::fail_timeout,
    {"how long a target is blocked, and how long its failures count",
     "cuánto dura el bloqueo de un destino, y cuánto tiempo cuentan sus fallos"})
      .tunable();
}

void LoadBalancer::note_passive_attempt(Ctx& ctx, std::size_t place) {
  const auto* settings = std::get_if<PassiveChecks>(&ctx.config().outlier_detection);
  PassiveRecord& record = health_[place].passive;
  if (settings == nullptr || whole_seconds(ctx.now()) - record.checked <= settings->fail_timeout) return;
  record.checked = whole_seconds(ctx.now());
  if (!settings->blocks(record)) return;
  // This request is the trial. The target gets no other one until it has succeeded.
  record.is_on_trial = true;
  block(ctx, place, *settings);
}

void LoadBalancer::judge_passively(Ctx& ctx, const Forwarded& request, Ending ending) {
  const NodeId target = request.target;
  const auto* settings = std::get_if<PassiveChecks>(&ctx.config().outlier_detection);
  const std::size_t place = place_of(target);
  if (settings == nullptr || place == targets_.size() || targets_.size() == 1) return;
  PassiveRecord& record = health_[place].passive;
  CHECK(record.failed <= record.checked, "each failure counts as a check");
  // An answer counts as a failure only if it is retried: ngx_http_upstream_test_next.
  const bool retries_answer =
      ctx.config().retry_on == FailureKind::answer &&
      request.retries < std::min<std::size_t>(ctx.config().retries, targets_.size() - 1);
  if (ending.result == serving::Result::ok || (ending.failure == FailureKind::answer && !retries_answer)) {
    if (record.failed >= record.checked) return;
    const bool was_blocked = record.is_blocked;
    record = {.failed = record.failed, .checked = record.checked};
    if (!was_blocked) return;
    ctx.disarm(Timer::fail_timeout, target);
    return count_up(ctx);
  }
  ++record.fails;
  record.failed = record.checked = whole_seconds(ctx.now());
  if (!settings->blocks(record)) return;
  if (record.is_on_trial || !record.is_blocked) {
    record.blocked_since = ctx.now();
    ctx.mark(Ejects{target, record.fails},
             {.says = record.is_on_trial ? say(kTrialFails)
                                         : say(kFailsReached, record.fails, settings->max_fails)});
  }
  record.is_on_trial = false;
  block(ctx, place, *settings);
}

void LoadBalancer::block(Ctx& ctx, std::size_t place, const PassiveChecks& settings) {
  PassiveRecord& record = health_[place].passive;
  const LocalTime end = whole_seconds(record.checked + settings.fail_timeout) + kClockStep;
  CHECK(settings.blocks(record), "only a target that has reached max-fails is blocked");
  CHECK(end > ctx.now(), "a block begins at a check, so it ends in the future");
  ctx.arm(Timer::fail_timeout, end - ctx.now(), targets_[place].node);
  if (!std::exchange(record.is_blocked, true)) count_up(ctx);
}

void LoadBalancer::end_block(Ctx& ctx, NodeId target) {
  const std::size_t place = place_of(target);
  if (place == targets_.size()) return;
  PassiveRecord& record = health_[place].passive;
  if (!std::exchange(record.is_blocked, false)) return;
  if (!record.is_on_trial) ctx.mark(EjectionEnds{target, ctx.now() - record.blocked_since});
  count_up(ctx);
}

}  // namespace netsplit::balancing
