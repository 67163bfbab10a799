// Threads at work: an actor handles a message, calls outside if it must, and fails now and then.

#include <algorithm>
#include <utility>

#include "sim/base/law.hpp"
#include "sim/protocols/actor_system/actor_system.hpp"

namespace netsplit::actor_system {

using actors::ActorNumber;
using Leave = resilience::CircuitBreaker::Leave;

namespace {
/// Who waits no longer than this for a thread does not notice.
constexpr Duration kShortWait = std::chrono::milliseconds{100};
}  // namespace

void ActorSystem::give_threads(Ctx& ctx, std::size_t dispatcher) {
  while (const auto number = dispatchers_[dispatcher].begin()) {
    // Stopped or started anew, it may have lost what it was to do.
    Actor& actor = actor_of(*number);
    end_own_wait(ctx, *number);
    if (!actor.mailbox.empty() && !actor.then) {
      work(ctx, *number);
      continue;
    }
    dispatchers_[dispatcher].finish(*number, false);
    actor.state = std::exchange(actor.then, std::nullopt).value_or(State::idle);
  }
}

void ActorSystem::submit(Ctx& ctx, ActorNumber number) {
  actor_of(number).state = State::due;
  actor_of(number).due_since = ctx.now();
  dispatchers_[kind_of(number).dispatcher].submit(number);
  give_threads(ctx, kind_of(number).dispatcher);
  watch(ctx, number);
}

/// One at a time is enough: who comes later waits longer.
void ActorSystem::watch(Ctx& ctx, ActorNumber number) {
  Kind& kind = kind_of(number);
  if (actor_of(number).state != State::due) return;
  begin_own_wait(ctx, number, kThread);
  if (kind.is_watched) return;
  kind.is_watched = true;
  ctx.arm(Timer::thread, std::max(mean(kind.settings.service), kShortWait), About{number});
}

/// If the actor that is watched still waits, threads are short.
void ActorSystem::tell_of_threads(Ctx& ctx, ActorNumber number) {
  Kind& kind = kind_of(number);
  const Actor& actor = actor_of(number);
  kind.is_watched = false;
  const Duration enough = std::max(mean(kind.settings.service), kShortWait);
  if (actor.state != State::due || actor.mailbox.empty() || ctx.now() - actor.due_since < enough) return;
  if (!kind.short_at || ctx.now() - *kind.short_at > kCalm)
    ctx.mark(ThreadsShort{kind.settings.path, dispatchers_[kind.dispatcher].threads()});
  kind.short_at = ctx.now();
}

void ActorSystem::work(Ctx& ctx, ActorNumber number) {
  Kind& kind = kind_of(number);
  Actor& actor = actor_of(number);
  actor.state = State::busy;
  actor.at = actor.mailbox.take();
  const auto scope = ctx.take(kActor, actor.at.job, which_actor(number));
  ctx.take(kThread, actor.at.job, which_thread(number)).keep();
  --waiting_;
  ctx.measure(0, ctx.now() - actor.at.arrived);
  if (const auto* bounded = std::get_if<actors::Bounded>(&kind.settings.mailbox);
      actor.was_full && (bounded == nullptr || actor.mailbox.size() <= bounded->capacity / 2)) {
    actor.was_full = false;
    if (--kind.full == 0) tell_of_room(ctx, kind);
  }
  ctx.arm(Timer::handled, ctx.work(draw(kind.settings.service, ctx.random().unit())), About{number});
}

void ActorSystem::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::handled: {
      const Kind& kind = kind_of(subject.value);
      const bool fails = kind.settings.failures.value > 0.0 && ctx.random().chance(kind.settings.failures);
      if (fails || actor_of(subject.value).is_broken) return fail(ctx, subject.value);
      if (!kind.settings.calls.empty()) return call_out(ctx, subject.value);
      return finish(ctx, subject.value, serving::Result::ok);
    }
    case Timer::call: return hear(ctx, subject.value, false);
    case Timer::reset: return kinds_[static_cast<std::size_t>(subject.value)].breaker.attempt_reset();
    case Timer::thread: return tell_of_threads(ctx, subject.value);
    case Timer::restart: return restart(ctx, subject.value);
  }
}

/// The thread waits for the answer. Open, the breaker answers in the place of who is called.
void ActorSystem::call_out(Ctx& ctx, ActorNumber number) {
  Kind& kind = kind_of(number);
  const bool guarded = std::holds_alternative<resilience::BreakerSettings>(kind.settings.breaker);
  const Leave leave = guarded ? kind.breaker.call() : Leave::given;
  if (leave == Leave::refused) {
    ctx.decide(kBreaker, {.label = kind.settings.path});
    return finish(ctx, number, serving::Result::failed);
  }
  actor_of(number).leave = leave;
  calls_[++next_call_] = number;
  ctx.send(kind.settings.calls[kind.turn++ % kind.settings.calls.size()], serving::Request{next_call_});
  ctx.arm(Timer::call, kind.settings.call_timeout, About{next_call_});
}

void ActorSystem::on_message(Ctx& ctx, NodeId, const serving::Reply& reply) {
  if (!calls_.contains(reply.number)) return;
  ctx.disarm(Timer::call, About{reply.number});
  hear(ctx, reply.number, reply.result == serving::Result::ok);
}

void ActorSystem::hear(Ctx& ctx, std::uint64_t call, bool went_well) {
  const ActorNumber number = calls_.at(call);
  calls_.erase(call);
  Kind& kind = kind_of(number);
  if (const auto* settings = std::get_if<resilience::BreakerSettings>(&kind.settings.breaker)) {
    const Leave leave = actor_of(number).leave;
    const std::uint32_t failures = kind.breaker.failures() + 1;
    if (went_well) {
      if (kind.breaker.succeed(leave)) ctx.mark(BreakerClosed{kind.settings.path});
    } else if (const auto wait = kind.breaker.fail(leave, *settings, ctx.random())) {
      if (leave == Leave::given) ctx.mark(BreakerOpened{kind.settings.path, failures});
      ctx.wrote(kBreaker, {.label = kind.settings.path});
      ctx.arm(Timer::reset, *wait, About{number >> 32});
    }
  }
  finish(ctx, number, went_well ? serving::Result::ok : serving::Result::failed);
}

/// The message is handled, or handed to a child. What came again does again what it did, unless the actors
/// remember it.
void ActorSystem::finish(Ctx& ctx, ActorNumber number, serving::Result result) {
  const Kind& kind = kind_of(number);
  const actors::Envelope& at = actor_of(number).at;
  const acting::Task& task = task_of(at);
  if (result == serving::Result::ok && task.asker != acting::Task::Asker::balancer) {
    if (const std::size_t children = children_of(kind.settings.path); children < kinds_.size()) {
      hand_over(ctx, number, children);
      return go_on(ctx, number);
    }
    bool is_new = true;
    if (kind.settings.deduplicates && task.settled > 0) {
      actors::Deduplication& memory = durable.handled[{kind.settings.path, at.sender.node}];
      is_new = !memory.has(task.number);
      memory.handled(task.number, task.settled);
    }
    if (task.settled > 0) ++(is_new ? durable.effects : durable.repeats);
    if (is_new) take_effect(ctx, at);
  }
  answer(ctx, at, result);
  go_on(ctx, number);
}

/// No node knows what others have done, or what it did itself before its disk was lost: the history does.
void ActorSystem::take_effect(Ctx& ctx, const actors::Envelope& at) const {
  const acting::Task& task = task_of(at);
  const auto which =
      static_cast<std::int64_t>(task.operation == kNoOperation ? task.number : task.operation.value);
  const auto sender = static_cast<std::int64_t>(at.sender.node.value);
  ctx.history(ctx.invoke(0, which, sender), Outcome::ok, 0, which, sender);
}

/// The message is lost, and nobody is told.
void ActorSystem::fail(Ctx& ctx, ActorNumber number) {
  ctx.decide(kFailure, {.label = kind_of(number).settings.path});
  ctx.add(kFailures, 1);
  if (kind_of(number).lives && !is_gone(actor_of(number))) supervise(ctx, number);
  go_on(ctx, number);
}

void ActorSystem::free_thread(Ctx& ctx, ActorNumber number, State then) {
  const std::size_t dispatcher = kind_of(number).dispatcher;
  dispatchers_[dispatcher].finish(number, false);
  actor_of(number).state = then;
  give_threads(ctx, dispatcher);
}

void ActorSystem::go_on(Ctx& ctx, ActorNumber number) {
  Actor& actor = actor_of(number);
  ctx.release(kActor, actor.at.job);
  ctx.release(kThread, actor.at.job);
  if (actor.then) return free_thread(ctx, number, *std::exchange(actor.then, std::nullopt));
  const bool has_more = !actor.mailbox.empty();
  const std::size_t dispatcher = kind_of(number).dispatcher;
  if (dispatchers_[dispatcher].finish(number, has_more)) return work(ctx, number);
  actor.state = has_more ? State::due : State::idle;
  actor.due_since = ctx.now();
  give_threads(ctx, dispatcher);
  watch(ctx, number);
}

causes::Which ActorSystem::which_actor(ActorNumber number) {
  return {static_cast<std::int64_t>(number), kind_of(number).settings.path};
}

causes::Which ActorSystem::which_thread(ActorNumber number) {
  const actors::Dispatcher& dispatcher = dispatchers_[kind_of(number).dispatcher];
  return {.label = dispatcher.name(), .capacity = kind_of(number).dispatcher == 0 ? 0 : dispatcher.threads()};
}

void ActorSystem::begin_own_wait(Ctx& ctx, ActorNumber number, Awaited resource) {
  if (!ctx.records_causes()) return;
  const auto scope = ctx.take(kActor, own_job(number), which_actor(number));
  ctx.wait(resource, own_job(number), resource == kThread ? which_thread(number) : which_actor(number));
}

void ActorSystem::end_own_wait(Ctx& ctx, ActorNumber number) {
  for (const Awaited resource : {kActor, kThread, kRestart}) ctx.release(resource, own_job(number));
}

}  // namespace netsplit::actor_system
