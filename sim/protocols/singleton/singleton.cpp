#include "sim/protocols/singleton/singleton.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"

namespace netsplit {
namespace {

constexpr Text kNobodyHandsOver{
    "{{node}} is now the oldest member, and the previous one did not answer {0} requests to hand over",
    "{{node}} es ahora el miembro más antiguo, y el anterior no respondió a {0} peticiones de relevo"};
constexpr Text kLeaves{"{{node}} leaves the cluster", "{{node}} deja el clúster"};
constexpr Text kLeavesAfter{"{{node}} leaves the cluster, and the singleton takes {0} to stop",
                            "{{node}} deja el clúster, y la instancia tarda {0} en detenerse"};

}  // namespace

static_assert(Protocol<Singleton>);

void Singleton::Config::fields(Fields<Config>& f) {
  using std::chrono::milliseconds;
  f("hand-over-retry-interval", &Config::hand_over_retry_interval,
    {"time between two hand-over requests", "tiempo entre dos peticiones de relevo"})
      .at_least(milliseconds{1});
  f("min-number-of-hand-over-retries", &Config::min_number_of_hand_over_retries,
    {"minimum number of hand-over requests before it starts again",
     "número mínimo de peticiones de relevo antes de empezar de nuevo"})
      .at_least(1)
      .may_raise();
  f("removal-margin", &Config::removal_margin,
    {"time after a member's removal until its instance counts as stopped; 0: the resolver's margin",
     "tiempo desde que se elimina un miembro hasta que su instancia se da por detenida; 0: el margen "
     "de la resolución de cerebro dividido"})
      .may_raise();
  f("stopping", &Config::stopping,
    {"time that the instance takes to stop", "tiempo que tarda la instancia en detenerse"});
  f("role", &Config::role,
    {"only on these nodes; by default on those of the `role` of `sharding` above it, or on all",
     "solo en estos nodos; por defecto, en los del `role` de `sharding` por encima, o en todos"})
      .filters_peers();
  f("use-lease", &Config::use_lease,
    {"the instance runs only while its node holds a lease",
     "la instancia solo se ejecuta mientras su nodo tiene una concesión"});
  f("lease-retry-interval", &Config::lease_retry_interval,
    {"time from a refusal until the next request", "tiempo desde un rechazo hasta la siguiente petición"})
      .at_least(milliseconds{1})
      .may_lower();
  f("lease-heartbeat-timeout", &Config::lease_heartbeat_timeout,
    {"time without a renewal until another node can take the lease",
     "tiempo sin renovación hasta que otro nodo puede tomar la concesión"})
      .at_least(milliseconds{1})
      .may_raise();
  f("lease-heartbeat-interval", &Config::lease_heartbeat_interval,
    {"how often the holder renews its lease", "cada cuánto renueva el titular su concesión"})
      .at_least(milliseconds{1});
  f("lease-operation-timeout", &Config::lease_operation_timeout,
    {"time without an answer that counts as a refusal", "tiempo sin respuesta que cuenta como rechazo"})
      .at_least(milliseconds{1})
      .may_raise();
}

void Singleton::views(Views<Singleton>& v) {
  v.placement("instance", {"where the instance runs or should run, and this node's state",
                           "dónde se ejecuta o debería ejecutarse la instancia, y el estado de este nodo"})
      .rows([](const Singleton& s, ViewRows& rows) {
        static constexpr std::string_view kStates[] = {"start",  "younger",    "becoming-oldest",
                                                       "oldest", "was-oldest", "handing-over",
                                                       "end",    "stopping",   "stopped"};
        const NodeId holder = s.runs_ ? s.self_.node : s.by_age_.empty() ? kNobody : s.by_age_.front().node;
        rows.add("instance", holder, kStates[static_cast<std::size_t>(s.state_)]);
      });
}

void Singleton::badge(const Singleton& self, Badge& b) {
  if (self.state_ == State::becoming_oldest)
    b.timer(kRemovalMarginLabel, Timer::margin, self.armed_margin_, BadgeTimer::Kind::awaited);
}

Duration Singleton::margin(Ctx& ctx) const {
  if (ctx.config().removal_margin > Duration{0}) return ctx.config().removal_margin;
  const auto downing = ctx.use<const Downing>();
  return downing ? downing->removal_margin() : Duration{0};
}

std::uint32_t Singleton::most_hand_over_retries(Ctx& ctx) const {
  const auto in_margin = static_cast<std::uint32_t>(margin(ctx) / ctx.config().hand_over_retry_interval);
  return std::max(ctx.config().min_number_of_hand_over_retries, in_margin + 3);
}

void Singleton::go_to(Ctx& ctx, State state) {
  if (state_ == State::oldest && state != State::oldest && ctx.config().use_lease) release_lease(ctx);
  state_ = state;
  retries_ = 0;
  if (state == State::becoming_oldest || state == State::was_oldest)
    ctx.arm(Timer::retry, ctx.config().hand_over_retry_interval);
  else ctx.disarm(Timer::retry);
  next_change(ctx);
}

void Singleton::start_instance(Ctx& ctx, const UserText& why, EventId cause) {
  if (ctx.config().use_lease && state_ != State::oldest) {
    ask_for_lease(ctx);
    return go_to(ctx, State::oldest);
  }
  runs_ = true;
  const InstanceStarted started{previous_.empty() ? kNobody : previous_.front().node};
  if (cause != kNoEvent) ctx.mark(started, {why, {cause}});
  else if (why.empty()) ctx.mark(started);
  else ctx.mark(started, {why});
  ctx.indicate(InstanceChanged{true});
  previous_.clear();
  go_to(ctx, State::oldest);
}

/// `then` is the state while it stops.
void Singleton::stop_instance(Ctx& ctx, State then) {
  go_to(ctx, then);
  if (!runs_ || ctx.config().stopping == Duration{0}) return instance_stopped(ctx);
  ctx.arm(Timer::stopped, ctx.config().stopping);
}

void Singleton::end_instance(Ctx& ctx) {
  if (!std::exchange(runs_, false)) return;
  const Duration stopping = ctx.config().stopping;
  if (left_ == kNoEvent) ctx.mark(InstanceStopped{});
  else if (stopping == Duration{0}) ctx.mark(InstanceStopped{}, {say(kLeaves), {left_}});
  else ctx.mark(InstanceStopped{}, {say(kLeavesAfter, duration_text(stopping)), {left_}});
  ctx.indicate(InstanceChanged{false});
}

void Singleton::instance_stopped(Ctx& ctx) {
  end_instance(ctx);
  if (state_ == State::handing_over) return hand_over_done(ctx);
  state_ = State::stopped;
  release_exit(ctx);
}

void Singleton::hand_over(Ctx& ctx, NodeId to) {
  hand_over_to_ = to;
  if (to != kNobody && runs_) ctx.send(to, HandOverInProgress{});
  if (!runs_ || !asks_before_stop_ || !self_.goes) return stop_instance(ctx, State::handing_over);
  go_to(ctx, State::handing_over);
  ctx.indicate(StopWanted{});
}

void Singleton::on_request(Ctx& ctx, const ReadyToStop&) {
  if (state_ == State::handing_over) stop_instance(ctx, State::handing_over);
}

void Singleton::hand_over_done(Ctx& ctx) {
  if (hand_over_to_ != kNobody) ctx.send(hand_over_to_, HandOverDone{});
  release_exit(ctx);
  previous_.clear();
  go_to(ctx, hand_over_to_ == kNobody ? State::younger : State::end);
}

void Singleton::release_exit(Ctx& ctx) {
  if (!holds_exit_) return;
  holds_exit_ = false;
  ctx.request(ReleaseExit{});
}

void Singleton::on_indication(Ctx& ctx, const MemberEvent& event) {
  const bool is_self = event.member == ctx.self() && event.uid == ctx.uid();
  note(ctx, event);
  if (event.change == MemberChange::left && is_self) left_ = ctx.cause();
  const Elder member{event.up_number, event.member, event.uid, false, event.cause};
  if (event.change == MemberChange::removed && !is_self) {
    if (state_ == State::younger || state_ == State::becoming_oldest) {
      leaving_.push_back(member);
      armed_margin_ = margin(ctx);
      ctx.arm(Timer::margin, armed_margin_, About{static_cast<std::uint64_t>(event.uid)});
    } else {
      removed_.push_back(member);
      if (state_ == State::was_oldest && !exits_ && new_oldest_.is(member)) hand_over(ctx, kNobody);
    }
  }
  if (event.change == MemberChange::downed && is_self) {
    if (state_ == State::oldest || state_ == State::was_oldest) stop_instance(ctx, State::stopping);
    else if (state_ == State::start || state_ == State::younger || state_ == State::becoming_oldest)
      state_ = State::stopped;
  }
  if (event.change == MemberChange::exited && is_self) {
    exits_ = true;
    if (state_ == State::oldest || state_ == State::was_oldest || state_ == State::handing_over) {
      holds_exit_ = true;
      ctx.use<Membership>()->hold_exit();
    }
    leave_ages(self_);
  }
  next_change(ctx);
}

/// SIGTERM. Pekko runs the task singleton-exiting-1 as soon as the member is leaving. So this node no longer
/// counts itself, and never asks for an instance that it could not keep.
void Singleton::on_leave(Ctx& ctx) {
  if (state_ == State::start || state_ == State::stopping || state_ == State::stopped) return;
  exits_ = true;
  leave_ages(self_);
  next_change(ctx);
}

void Singleton::on_message(Ctx& ctx, NodeId from, const HandOverToMe&) {
  if (is_turned_away(ctx, from)) return;
  switch (state_) {
    // Probably restarted: what ran here before does not run any more. Who leaves is no judge of that.
    case State::younger:
      if (!self_.goes) ctx.send(from, HandOverDone{});
      return;
    case State::oldest:
    case State::was_oldest: return hand_over(ctx, from);
    case State::handing_over:
      if (from == hand_over_to_) ctx.send(from, HandOverInProgress{});
      return;
    default: return;
  }
}

void Singleton::on_message(Ctx& ctx, NodeId from, const HandOverInProgress&) {
  if (!is_turned_away(ctx, from) && state_ == State::becoming_oldest) ctx.disarm(Timer::retry);
}

void Singleton::on_message(Ctx& ctx, NodeId from, const HandOverDone&) {
  if (is_turned_away(ctx, from) || state_ != State::becoming_oldest || previous_.empty() ||
      previous_.front().node != from)
    return;
  // A new instance of a removed member may answer. Then the removal is the reason, and the answer only ends
  // the wait.
  const auto removed =
      std::find_if(leaving_.begin(), leaving_.end(), [&](const Elder& e) { return e.is(previous_.front()); });
  constexpr Text kWrongMemberAsked{
      "it asked a member that had left within the removal margin, and a new process at that address answered that it has no instance",
      "preguntó a un miembro que había salido dentro del margen de eliminación, y un proceso nuevo con esa dirección respondió que no tiene ninguna instancia"};
  const auto is_listed = [&](const Elder& e) {
    return std::ranges::any_of(all_, [&](const Elder& member) { return member.is(e); });
  };
  if (removed != leaving_.end() && std::any_of(previous_.begin() + 1, previous_.end(), is_listed))
    return start_instance(ctx, say(kWrongMemberAsked), ctx.cause());
  start_instance(ctx, {}, removed == leaving_.end() ? kNoEvent : removed->gone_for);
}

void Singleton::on_message(Ctx& ctx, NodeId from, const TakeOverFromMe&) {
  if (is_turned_away(ctx, from)) return;
  if (state_ == State::oldest) return ctx.send(from, HandOverToMe{});
  if (state_ != State::becoming_oldest || !contains(ctx.use<const Membership>()->members(), from)) return;
  if (!previous_.empty() && previous_.front().node != from) return;
  ctx.send(from, HandOverToMe{});
  if (!previous_.empty()) return;
  const auto known =
      std::find_if(by_age_.begin(), by_age_.end(), [&](const Elder& e) { return e.node == from; });
  previous_.push_back(known == by_age_.end() ? Elder{.node = from} : *known);
}

void Singleton::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::retry: return retry(ctx);
    case Timer::stopped: return instance_stopped(ctx);
    case Timer::ask_lease: return ask_for_lease(ctx);
    case Timer::resend_lease: return send_lease_request(ctx);
    case Timer::lease_silent: return lease_answered(ctx, std::nullopt);
    case Timer::margin: break;
  }
  const auto gone = std::find_if(leaving_.begin(), leaving_.end(), [&](const Elder& e) {
    return static_cast<std::uint64_t>(e.uid) == subject.value;
  });
  if (gone == leaving_.end()) return;
  const Elder elder = *gone;
  leaving_.erase(gone);
  removed_for_good(ctx, elder);
}

void Singleton::retry(Ctx& ctx) {
  ++retries_;
  const std::uint32_t most = most_hand_over_retries(ctx);
  if (state_ == State::becoming_oldest) {
    if (retries_ > most)
      return all_removed(previous_) ? start_instance(ctx, say(kNobodyHandsOver, most)) : start_again(ctx);
    if (!previous_.empty()) ctx.send(previous_.front().node, HandOverToMe{});
  } else if (state_ == State::was_oldest) {
    const bool is_over = retries_ > std::max(most, 4U) - 3;
    if (exits_ && (is_over || new_oldest_.node == kNobody)) return stop_instance(ctx, State::stopping);
    if (is_over) return start_again(ctx);
    if (new_oldest_.node != kNobody) ctx.send(new_oldest_.node, TakeOverFromMe{});
  }
  ctx.arm(Timer::retry, ctx.config().hand_over_retry_interval);
}

/// Nothing that was expected has happened: back to the beginning, without the instance.
void Singleton::start_again(Ctx& ctx) {
  end_instance(ctx);
  state_ = State::start;
  begin(ctx);
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo singleton() { return describe<Singleton>(); }
}  // namespace netsplit::protocols
