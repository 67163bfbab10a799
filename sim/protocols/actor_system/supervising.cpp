// What becomes of actors that fail: their supervisor restarts them, stops them, lets them go on, or fails in
// their place.

#include <limits>

#include "sim/base/say.hpp"
#include "sim/protocols/actor_system/actor_system.hpp"

namespace netsplit::actor_system {

using actors::ActorNumber;
using actors::Directive;

namespace {

constexpr Text kTooOften{"it has failed too often", "ha fallado demasiadas veces"};
constexpr Text kChildFailed{"a child failed, and the failure was escalated to its parent",
                            "falló un hijo, y el fallo pasó a su padre"};

template <class Mark>
void tell(Context<ActorSystem>& ctx, const Mark& mark, const Text* why) {
  if (why == nullptr) ctx.mark(mark);
  else ctx.mark(mark, {.says = say(*why)});
}

}  // namespace

void ActorSystem::supervise(Ctx& ctx, ActorNumber number, bool by_child) {
  Kind& kind = kind_of(number);
  Actor& actor = actor_of(number);
  const auto decision = actor.supervision.fail(kind.settings.supervision, ctx.now(), ctx.random());
  const Text* const why = by_child ? &kChildFailed : nullptr;
  // What a parent knows is whole if only its child has failed.
  actor.is_broken = decision.directive == Directive::resume && (!by_child || actor.is_broken);
  switch (decision.directive) {
    case Directive::resume:
      if (is_news(ctx, kind)) tell(ctx, ActorResumed{kind.settings.path}, why);
      return;
    case Directive::restart:
      ++restarts_;
      stop_children(ctx, number);
      if (decision.after == Duration{0}) {
        if (is_news(ctx, kind)) tell(ctx, ActorRestarted{kind.settings.path}, why);
        return;
      }
      ctx.arm(Timer::restart, decision.after, About{number});
      retire(number, State::away);
      begin_own_wait(ctx, number, kRestart);
      for (const actors::Envelope& lost : actor.mailbox.shrink(room_while_away(kind, actor))) {
        --waiting_;
        ctx.release(kActor, lost.job);
        drop(ctx, lost.sender.node, kind.settings.path, Unheard::stash_full);
      }
      return;
    case Directive::stop: return stop_failed(ctx, number, why);
    case Directive::escalate: return escalate(ctx, number);
  }
}

/// It is, after a time without a failure.
bool ActorSystem::is_news(Ctx& ctx, Kind& kind) {
  const bool is_first = !kind.failed_at || ctx.now() - *kind.failed_at > kCalm;
  kind.failed_at = ctx.now();
  return is_first;
}

void ActorSystem::stop_failed(Ctx& ctx, ActorNumber number, const Text* why) {
  Kind& kind = kind_of(number);
  empty(ctx, actor_of(number));
  const ActorStopped stopped{kind.settings.path, --kind.left};
  const bool had_chances = !std::holds_alternative<actors::Stop>(kind.settings.supervision);
  // Children are created again: that one is gone is no news each time.
  if (kind.settings.parent.empty() || is_news(ctx, kind)) tell(ctx, stopped, had_chances ? &kTooOften : why);
  retire(number, State::gone);
  stop_children(ctx, number);
}

/// Its parent fails in its place. Where nobody created it, all of its kind begin anew. Those at work finish
/// what they are at.
void ActorSystem::escalate(Ctx& ctx, ActorNumber number) {
  Kind& kind = kind_of(number);
  if (!kind.settings.parent.empty()) {
    supervise(ctx, number_of(find(kind.settings.parent), actor_of(number).parent), true);
    // A parent that goes on lets it go on, too.
    actor_of(number).is_broken = !is_gone(actor_of(number));
    return;
  }
  const std::uint64_t before = waiting_;
  for (std::size_t i = 0; i < kind.actors.size(); ++i) {
    Actor& actor = kind.actors[i];
    empty(ctx, actor);
    actor.is_broken = false;
    actor.supervision = {};
    stop_children(ctx, number_of(number >> 32, i));
  }
  ctx.mark(Escalated{kind.settings.path, before - waiting_});
}

void ActorSystem::restart(Ctx& ctx, ActorNumber number) {
  Kind& kind = kind_of(number);
  Actor& actor = actor_of(number);
  if (!kind.lives || actor.then.value_or(actor.state) != State::away) return;
  end_own_wait(ctx, number);
  if (is_news(ctx, kind)) ctx.mark(ActorRestarted{kind.settings.path});
  // It has not let go of its thread yet.
  if (actor.then) return actor.then.reset();
  actor.state = State::idle;
  if (!actor.mailbox.empty()) submit(ctx, number);
}

/// How many messages may wait for an actor that is away until its restart. Without a limit for any other
/// actor.
std::size_t ActorSystem::room_while_away(const Kind& kind, const Actor& actor) {
  const auto* backoff = std::get_if<actors::RestartWithBackoff>(&kind.settings.supervision);
  if (backoff == nullptr || actor.then.value_or(actor.state) != State::away)
    return std::numeric_limits<std::size_t>::max();
  return backoff->stash_capacity;
}

void ActorSystem::retire(ActorNumber number, State to) {
  Actor& actor = actor_of(number);
  if (actor.state == State::busy || actor.state == State::due) actor.then = to;
  else actor.state = to;
}

}  // namespace netsplit::actor_system
