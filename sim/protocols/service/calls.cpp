// A service's calls of other services: the choice of a target, timeouts, retries, breakers and bulkheads.

#include <algorithm>
#include <bit>
#include <string>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/service/service.hpp"

namespace netsplit::microservice {
namespace {

using Passage = resilience::CircuitBreaker::Leave;

constexpr Text kAnswersWithError{"{target} answers with an error", "{target} responde con un error"};
constexpr Text kConnectionFails{"the connection to {target} is refused or breaks",
                                "la conexión con {target} se rechaza o se corta"};
constexpr Text kTrialFailed{"trial call {0} {1}; the next one must wait {2}",
                            "la llamada de prueba {0} {1}; la siguiente debe esperar {2}"},
    kTrialRefused{"was refused", "fue rechazada"}, kTrialErred{"got an error", "recibió un error"},
    kTrialBroken{"lost its connection", "perdió su conexión"};

}  // namespace

const Call& Service::step_of(const OpenCall& call) const {
  return std::get<Call>(jobs_.at(call.job).plan->steps[call.step].does);
}

/// Starts the current call and the parallel ones after it. The job goes on when all have ended.
void Service::start_calls(Ctx& ctx, JobId id, Job& job) {
  const std::vector<Step>& steps = job.plan->steps;
  const std::size_t first = job.step;
  for (; job.step < steps.size(); ++job.step) {
    const auto* call = std::get_if<Call>(&steps[job.step].does);
    if (call == nullptr || (job.step > first && !call->parallel)) break;
    const auto targets = static_cast<std::uint32_t>(call->to.size());
    const std::uint32_t parts = call->each ? targets : std::min(call->shards, targets);
    for (std::uint32_t i = 0; i < (call->each ? parts : std::min(parts, 1U)); ++i) {
      const std::uint32_t part = call->each ? i : job.request.key % parts, size = targets / parts;
      ++job.open_calls;
      start_call(ctx, {.job = id, .step = job.step, .first = part * size, .count = size});
    }
  }
  if (job.open_calls == 0) ready_.push_back(id);
}

void Service::start_call(Ctx& ctx, const OpenCall& call) {
  using Entry = resilience::Bulkhead::Entry;
  const std::uint64_t number = ++next_;
  OpenCall& open = calls_[number] = call;
  open.id = number;
  // Parallel calls do not follow from each other.
  const auto scope = ctx.resume(number);
  if (const auto* budget = std::get_if<resilience::BudgetSettings>(&ctx.config().retry_budget))
    dependencies_[step_of(call).to[call.first]].budget.earn(*budget, ctx.now());
  Entry entry = Entry::entered;
  if (const auto* limits = std::get_if<resilience::BulkheadSettings>(&ctx.config().bulkhead)) {
    Dependency& dependency = dependencies_[step_of(call).to[call.first]];
    entry = dependency.bulkhead.enter(number, *limits);
    open.is_in_bulkhead = entry != Entry::refused;
    const causes::Which which{.peer = step_of(call).to[call.first]};
    if (entry == Entry::entered) ctx.take(kBulkhead, number, which).keep();
    else if (entry == Entry::refused) ctx.refuse(kBulkhead, which);
    else ctx.wait(kBulkhead, number, which);
    if (dependency.bulkhead_refusals.add(entry == Entry::refused) == resilience::Lately::Turn::begins)
      ctx.mark(BulkheadFull{which.peer, dependency.bulkhead.inside()});
  }
  if (entry == Entry::entered) attempt(ctx, number);
  // A call that fails at once ends in an event of its own, so that no handler recurses.
  if (entry == Entry::refused) ctx.arm(Timer::call, Duration{0}, About{number});
}

bool Service::choose_target(Ctx& ctx, OpenCall& call) {
  const NodeSet& to = step_of(call).to;
  const bool has_breakers = std::holds_alternative<resilience::BreakerSettings>(ctx.config().breaker);
  // A retry goes to the target after the one that failed.
  const std::uint64_t turn =
      call.target == kNobody
          ? dependencies_[to[call.first]].turn++
          : static_cast<std::uint64_t>(std::lower_bound(to.begin(), to.end(), call.target) - to.begin()) -
                call.first + 1;
  for (std::uint32_t i = 0; i < call.count; ++i) {
    const NodeId target = to[call.first + (turn + i) % call.count];
    call.leave = has_breakers ? breakers_[target].call() : Passage::given;
    if (call.leave == Passage::refused) continue;
    // The next target does not take the whole share of those that were skipped.
    if (call.target == kNobody) dependencies_[to[call.first]].turn += i;
    call.target = target;
    return true;
  }
  ctx.decide(kBreaker, {.peer = to[call.first]});
  return false;
}

void Service::attempt(Ctx& ctx, std::uint64_t number) {
  auto renumbered = calls_.extract(number);
  renumbered.key() = ++next_;
  OpenCall& call = calls_.insert(std::move(renumbered)).position->second;
  if (!choose_target(ctx, call)) return ctx.arm(Timer::call, Duration{0}, About{next_});
  const Job& job = jobs_.at(call.job);
  const Duration timeout = ctx.config().timeout;
  call.awaits_reply = true;
  call.sent = ctx.now();
  const bool again = call.attempts++ > 0 || job.request.again;
  call.ticket =
      requests_.send(ctx, ctx.config().transport, call.target,
                     serving::Request{next_, timeout, again, job.plan->called[call.step], job.request.key});
  if (timeout > Duration{0}) ctx.arm(Timer::call, timeout, About{next_});
  call_retries_.send(ctx, call.attempts > 1, last_failure_);
}

void Service::on_message(Ctx& ctx, NodeId, const serving::Reply& reply) {
  const std::uint64_t number = requests_.answered(reply.number, ctx.now());
  const auto call = calls_.find(number);
  if (call == calls_.end() || !call->second.awaits_reply) return;
  ctx.disarm(Timer::call, About{number});
  call->second.has_reply = true;
  end_attempt(ctx, number, reply.result);
  drive(ctx);
}

void Service::end_attempt(Ctx& ctx, std::uint64_t number, serving::Result result) {
  OpenCall& call = calls_.at(number);
  // A call that a breaker or a bulkhead has stopped is not retried.
  if (!std::exchange(call.awaits_reply, false)) return end_call(ctx, number, result);
  note_attempt(ctx, call, result);
  requests_.give_up(ctx, call.ticket);
  call.has_reply = call.has_lost_connection = false;
  call.may_be_done = call.may_be_done || result == serving::Result::unanswered;
  const auto* retry = std::get_if<resilience::Retry>(&ctx.config().retry);
  const auto wait = result == serving::Result::ok || retry == nullptr
                        ? std::nullopt
                        : retry->next(call.attempts, ctx.random());
  const auto* budget = std::get_if<resilience::BudgetSettings>(&ctx.config().retry_budget);
  if (!wait || (budget != nullptr && !dependencies_[step_of(call).to[call.first]].budget.spend(ctx, *budget)))
    return end_call(ctx, number, result);
  ++retried_;
  ctx.arm(Timer::retry, *wait, About{number});
}

void Service::note_failed_trial(Ctx& ctx, const OpenCall& call, serving::Result result, Duration wait) {
  const std::uint32_t trial = ++failed_trials_[call.target];
  if (!std::has_single_bit(trial)) return;
  const BreakerStaysOpen mark{.target = call.target,
                              .wait = wait,
                              .timeout = ctx.config().timeout,
                              .trial = trial,
                              .opened = requests_.has_new_connection(call.ticket) ? 1U : 0U};
  const auto mark_with = [&](const Text& how) {
    ctx.mark(mark, {.says = say(kTrialFailed, trial, how, duration_text(wait))});
  };
  if (result == serving::Result::refused) return mark_with(kTrialRefused);
  if (call.has_reply) return mark_with(kTrialErred);
  if (call.has_lost_connection) return mark_with(kTrialBroken);
  // Only a declared reason gets the remark on why the target was silent.
  ctx.mark(mark);
}

/// The breaker counts every error, as Resilience4j does. A target that answers with a refusal marks that
/// itself.
void Service::note_attempt(Ctx& ctx, const OpenCall& call, serving::Result result) {
  using Turn = resilience::Lately::Turn;
  const bool has_failed = result != serving::Result::ok;
  if (has_failed)
    last_failure_ = {call.target, call.sent, call.has_reply ? ctx.cause() : kNoEvent,
                     call.has_reply || call.has_lost_connection};
  const bool is_overload = result == serving::Result::refused && call.has_reply;
  const Turn turn =
      is_overload ? Turn::none : calls_fail_.try_emplace(call.target, 1, 0).first->second.add(has_failed);
  if (turn == Turn::ends) ctx.mark(CallsSucceed{call.target});
  if (turn == Turn::begins && call.has_reply)
    ctx.mark(CallsFail{call.target},
             {.says = {std::string(kAnswersWithError.en), std::string(kAnswersWithError.es)},
              .causes = {ctx.cause()}});
  if (has_failed && !call.has_reply) ctx.missing(call.target, call.sent);
  if (turn == Turn::begins && call.has_lost_connection)
    ctx.mark(CallsFail{call.target},
             {.says = {std::string(kConnectionFails.en), std::string(kConnectionFails.es)}});
  else if (turn == Turn::begins && !call.has_reply) ctx.mark(CallsFail{call.target});

  const auto* settings = std::get_if<resilience::BreakerSettings>(&ctx.config().breaker);
  if (settings == nullptr) return;
  resilience::CircuitBreaker& breaker = breakers_[call.target];
  if (!has_failed || (is_overload && !ctx.config().breaker_counts_overload)) {
    if (breaker.succeed(call.leave)) ctx.mark(BreakerCloses{call.target});
  } else if (const auto wait = breaker.fail(call.leave, *settings, ctx.random())) {
    if (call.leave == Passage::given) {
      failed_trials_.erase(call.target);
      ctx.mark(BreakerOpens{call.target});
    } else {
      note_failed_trial(ctx, call, result, *wait);
    }
    ctx.wrote(kBreaker, {.peer = call.target});
    ctx.arm(Timer::breaker, *wait, call.target);
  }
}

void Service::end_call(Ctx& ctx, std::uint64_t number, serving::Result result) {
  const OpenCall call = calls_.extract(number).mapped();
  const Call& step = step_of(call);
  if (call.is_in_bulkhead) {
    ctx.release(kBulkhead, call.id);
    if (const auto next = dependencies_[step.to[call.first]].bulkhead.leave()) {
      const auto scope = ctx.take(kBulkhead, *next, {.peer = step.to[call.first]});
      attempt(ctx, *next);
    }
  }
  Job& job = jobs_.at(call.job);
  if (result != serving::Result::ok && call.may_be_done) result = serving::Result::unanswered;
  job.has_acted = job.has_acted || result != serving::Result::refused;
  // Parallel calls count for the one that ends last.
  job.stopwatch.wait_for(Phase::call, call.target);
  // The results are in order of severity.
  if (!step.optional) job.result = std::max(job.result, result);
  // The request fails because of this call, also if a parallel one ends later.
  if (!step.optional && result != serving::Result::ok) ctx.put_aside(call.job);
  if (--job.open_calls == 0) ready_.push_back(call.job);
}

}  // namespace netsplit::microservice
