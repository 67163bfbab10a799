#include "sim/protocols/split_brain/split_brain.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"

namespace netsplit {

static_assert(Protocol<SplitBrain>);

namespace {

constexpr Duration kTick = std::chrono::seconds{1};
constexpr Text kNoLeaseService{"no node runs the protocol `lease`",
                               "ningún nodo ejecuta el protocolo `lease`"};

constexpr Text kLongEnough{"{1:that node has|these nodes have} been unreachable for {0}",
                           "{1:ese nodo lleva|esos nodos llevan} {0} {1:inalcanzable|inalcanzables}"};
constexpr Text kAtOnce{
    "{0:that node is|these nodes are} unreachable, and the waiting time is 0",
    "{0:ese nodo es inalcanzable|esos nodos son inalcanzables}, y el tiempo de espera es 0"};
constexpr Text kFormerLife{"{0}; it is the previous instance of that node",
                           "{0}; es la instancia anterior de ese nodo"};
constexpr Text kFormerLives{
    "{0}; {1} of them {1:is a previous instance|are previous instances}",
    "{0}; {1} de ellos {1:es una instancia anterior|son instancias anteriores} de su nodo"};

/// A rule, and what Akka and Pekko call the decision.
constexpr Text kGotLease{"it got the lease; {0}", "obtuvo la concesión; {0}"};
constexpr Text kByTheirName{"{0} ({1})", "{0} ({1})"};

/// A node that is two members goes down as one of them: its name alone does not tell as which.
UserText with_former_lives(const ResolverAction& action, const Members& all) {
  const auto lives_on = [&](const UniqueAddress& gone) {
    return std::any_of(all.begin(), all.end(), [&](const Member& m) {
      return m.id.node == gone.node && std::count(action.nodes.begin(), action.nodes.end(), m.id) == 0;
    });
  };
  const auto former = std::count_if(action.nodes.begin(), action.nodes.end(), lives_on);
  if (former == 0) return action.because;
  return action.nodes.size() == 1 ? say(kFormerLife, action.because)
                                  : say(kFormerLives, action.because, former);
}

ResolverSettings settings_of(const SplitBrain::Config& config) {
  ResolverSettings settings;
  settings.stable_after = config.stable_after;
  settings.down_all_when_unstable = unstable_margin(config.stable_after);
  if (std::holds_alternative<UnstableOff>(config.down_all_when_unstable))
    settings.down_all_when_unstable = Duration{0};
  else if (const auto* after = std::get_if<UnstableAfter>(&config.down_all_when_unstable))
    settings.down_all_when_unstable = after->margin;
  if (const auto lease = config.strategy.lease_times()) settings.release_after = lease->release_after;
  return settings;
}

/// As set; unless it is, a resolver's is stable-after, and there is none without one.
Duration margin_of(const SplitBrain::Config& config) {
  const Duration by_itself = config.strategy.decide() ? config.stable_after : Duration{0};
  return removal_margin(config.down_removal_margin, by_itself);
}

Member member_of(const MemberEvent& event) {
  return {.id = {.node = event.member, .address = event.address, .uid = event.uid},
          .up_number = event.up_number,
          .status = static_cast<MemberStatus>(event.status)};
}

ResolverInput::Kind kind_of(MemberChange change) {
  using Kind = ResolverInput::Kind;
  switch (change) {
    case MemberChange::joined: return Kind::joined;
    case MemberChange::weakly_up: return Kind::weakly_up;
    case MemberChange::up: return Kind::up;
    case MemberChange::left: return Kind::left;
    case MemberChange::exited: return Kind::exited;
    case MemberChange::downed: return Kind::downed;
    case MemberChange::removed: return Kind::removed;
    case MemberChange::unreachable: return Kind::unreachable;
    case MemberChange::reachable: break;
  }
  return Kind::reachable;
}

/// The first event in which somebody came to say that it cannot be reached: often not the node that acts on
/// it. kNoEvent if nobody does.
EventId first_said(const Reachability& reachability, const UniqueAddress& id) {
  EventId first = kNoEvent;
  for (const Reachability::Record& r : reachability.records())
    if (r.subject == id && r.status != ReachabilityStatus::reachable && r.cause != kNoEvent &&
        (first == kNoEvent || r.cause < first))
      first = r.cause;
  return first;
}

/// Returns for each subject the event in which `observer` reported it as unreachable, or else first_said().
std::map<UniqueAddress, EventId> said_by(const Reachability& reachability, const UniqueAddress& observer) {
  std::map<UniqueAddress, EventId> own, first;
  for (const Reachability::Record& r : reachability.records()) {
    if (r.status == ReachabilityStatus::reachable || r.cause == kNoEvent) continue;
    EventId& known = (r.observer == observer ? own : first).try_emplace(r.subject, r.cause).first->second;
    known = std::min(known, r.cause);
  }
  own.merge(first);
  return own;
}

/// The oldest open report keeps the cluster unstable, and only its observer can withdraw it. Returns the
/// reports about that observer.
std::vector<EventId> reports_of_first_observer(const Reachability& reachability) {
  std::vector<Reachability::Record> open;
  for (const Reachability::Record& r : reachability.records())
    if (r.status != ReachabilityStatus::reachable && r.cause != kNoEvent) open.push_back(r);
  std::ranges::stable_sort(open, {}, &Reachability::Record::cause);
  std::vector<EventId> reports;
  for (const Reachability::Record& r : open)
    if (r.subject == open.front().observer) reports.push_back(r.cause);
  return reports;
}

/// Drops the latest change if it has postponed nothing: the waiting time of the one before it is not over.
void drop_idle(auto& changes, LocalTime now, Duration stable_after) {
  if (changes.size() > 1 && now - changes[1].time <= stable_after) changes.erase(changes.begin());
}

/// Records of the own data centre's members about each other.
Reachability reachability_for(const MembershipState& state) {
  return state.gossip.reachability().all_reachable() ? Reachability{} : state.dc_reachability();
}

}  // namespace

void SplitBrainDecision::fields(Fields<SplitBrainDecision>& f) {
  f.word("decision", &SplitBrainDecision::decision, kDecisions, {"the decision", "la decisión"})
      .said(kDecisionsSaid);
  f("down", &SplitBrainDecision::down, {"the nodes to down", "los nodos que se dan de baja"});
  f("here", &SplitBrainDecision::here,
    {"members that it reaches and that count", "miembros que alcanza y que cuentan"});
  f("members", &SplitBrainDecision::members, {"members that count", "miembros que cuentan"});
  f("indirect", &SplitBrainDecision::indirect,
    {"nodes that only some members can reach", "nodos que solo algunos miembros alcanzan"});
}

void SplitBrain::Config::fields(Fields<Config>& f) {
  using std::chrono::milliseconds;
  f("strategy", &Config::strategy,
    {"how the surviving side is chosen", "cómo se elige el lado que sobrevive"})
      .synonyms("downing, active-strategy")
      .compared()
      .may_become("keep-majority")
      .reviewed();
  f("stable-after", &Config::stable_after,
    {"time without changes that is required before a decision",
     "tiempo sin cambios necesario antes de decidir"})
      .may_raise()
      .reviewed();
  f("down-all-when-unstable", &Config::down_all_when_unstable,
    {"downs all nodes if reachability keeps changing",
     "da de baja a todos los nodos si la alcanzabilidad no se estabiliza"})
      .time_means(UnstableAfter::name)
      .may_become("on");
  f("down-removal-margin", &Config::down_removal_margin,
    {"time from a removal until other nodes take over; 0: same as stable-after, or no wait with auto-down",
     "tiempo desde una eliminación hasta que otros nodos toman el relevo; 0: igual que stable-after, "
     "o sin espera con auto-down"})
      .off_means(Duration{0})
      .may_raise();
  f("lease-operation-timeout", &Config::lease_operation_timeout,
    {"time without an answer from the lease service that counts as a refusal",
     "tiempo sin respuesta del servicio de concesiones que cuenta como rechazo"})
      .at_least(milliseconds{1})
      .may_raise();
  f("lease-heartbeat-interval", &Config::lease_heartbeat_interval,
    {"how often the holder renews its lease", "cada cuánto renueva el titular su concesión"})
      .at_least(milliseconds{1});
}

void SplitBrain::badge(const SplitBrain& self, Badge& b) {
  b.timer({"auto-down", "auto-down"}, Timer::auto_down, self.auto_down_after_, BadgeTimer::Kind::awaited);
  const auto decides =
      self.resolver_ && self.resolver_->is_responsible() ? self.resolver_->decides_at() : std::nullopt;
  if (!decides) return;
  BadgeTimer timer{{"stable-after", "stable-after"},
                   *decides - b.config<Config>().stable_after,
                   *decides,
                   BadgeTimer::Kind::awaited};
  if (self.removal_margin_ > Duration{0}) timer.after.push_back({kRemovalMarginLabel, self.removal_margin_});
  b.timer(std::move(timer));
}

void SplitBrain::observe(Observed<SplitBrain>& o) {
  o.flag("responsible", [](const SplitBrain& s) { return s.resolver_ && s.resolver_->is_responsible(); },
         {"its decisions count: it is the leader and is up",
          "sus decisiones cuentan: es el líder y está activo"})
      .spanish("responsable");
  o.flag("has-decided", [](const SplitBrain& s) { return s.has_decided_; },
         {"it has downed a node since it started", "ha dado de baja a algún nodo desde que arrancó"})
      .spanish("ha decidido");
  o.flag("holds-lease", [](const SplitBrain& s) { return s.holds_lease_; },
         {"it holds the lease, according to its own state", "tiene la concesión, según su propio estado"})
      .spanish("con concesión");
}

SplitBrain::SplitBrain(const Config& config)
    : decide_(config.strategy.decide()), removal_margin_(margin_of(config)) {}

void SplitBrain::on_start(Ctx& ctx) {
  if (const auto* timed = ctx.config().strategy.as<AutoDown>()) {
    auto_down_after_ = timed->auto_down_unreachable_after;
    auto_down_.emplace(auto_down_after_);
  }
  if (!decide_) return;
  resolver_.emplace(ctx.use<const ClusterView>()->state().self, settings_of(ctx.config()), ctx.now());
  ctx.arm_every(Timer::tick, kTick);
}

/// Another strategy takes effect with the next restart; times at once.
void SplitBrain::on_configured(Ctx& ctx) {
  removal_margin_ = margin_of(ctx.config());
  if (resolver_) resolver_->configure(settings_of(ctx.config()));
}

void SplitBrain::on_indication(Ctx& ctx, const MemberEvent& event) {
  if (resolver_) resolver_->hear({.kind = kind_of(event.change), .member = member_of(event)}, ctx.now());
  if (event.change == MemberChange::unreachable) note_change(ctx);
  else if (resolver_ && resolver_->view().unreachable().empty()) changes_.clear();
  if (!auto_down_) return;
  const Member member = member_of(event);
  if (event.change == MemberChange::unreachable) lost_[member.id] = ctx.cause();
  if (event.change == MemberChange::unreachable) auto_down(ctx, auto_down_->unreachable(member, ctx.now()));
  if (event.change == MemberChange::reachable || event.change == MemberChange::removed) forget(member.id);
  wait_for_auto_down(ctx);
}

void SplitBrain::on_indication(Ctx& ctx, const LeaderChanged& leader) {
  const bool leads = leader.leader == ctx.self();
  if (resolver_) resolver_->hear({.kind = ResolverInput::Kind::leader, .is_leader = leads}, ctx.now());
  if (auto_down_) auto_down(ctx, auto_down_->leads(leads));
}

void SplitBrain::forget(const UniqueAddress& id) {
  auto_down_->forget(id);
  lost_.erase(id);
}

void SplitBrain::note_change(Ctx& ctx) {
  constexpr std::size_t kKept = 8;
  if (!changes_.empty() && changes_.front().event == ctx.cause()) return;
  drop_idle(changes_, ctx.now(), ctx.config().stable_after);
  changes_.insert(changes_.begin(), {ctx.cause(), ctx.now()});
  if (changes_.size() > kKept) changes_.pop_back();
}

/// Its time may be over already: a node that was paused hears of members before its timers.
void SplitBrain::wait_for_auto_down(Ctx& ctx) {
  if (const auto due = auto_down_->due()) ctx.arm(Timer::auto_down, std::max(*due - ctx.now(), Duration{0}));
}

void SplitBrain::auto_down(Ctx& ctx, const AddressSet& nodes) {
  if (nodes.empty()) return;
  has_decided_ = true;
  AutoDowned decision{.after = auto_down_after_};
  std::vector<EventId> causes;
  const Reachability reachability = reachability_for(ctx.use<const ClusterView>()->state());
  for (const UniqueAddress& id : nodes) {
    insert(decision.down, id.node);
    const EventId said = first_said(reachability, id);
    causes.push_back(said != kNoEvent ? said : lost_[id]);
  }
  const std::size_t count = decision.down.size();
  ctx.mark(decision, {decision.after == Duration{0} ? say(kAtOnce, count)
                                                    : say(kLongEnough, duration_text(decision.after), count),
                      causes});
  for (const UniqueAddress& id : nodes) ctx.request(DownMember{id.node, id.uid});
}

void SplitBrain::on_timer(Ctx& ctx, Timer timer) {
  switch (timer) {
    case Timer::tick: return tick(ctx);
    case Timer::auto_down:
      auto_down(ctx, auto_down_->tick(ctx.now()));
      wait_for_auto_down(ctx);
      return;
    case Timer::acquire: {
      const NodeId lease = lease_node(ctx);
      if (lease == kNobody) return lease_answered(ctx, false);
      ctx.mark(LeaseAsked{});
      ctx.send(lease, leasing::Acquire{++question_});
      asking_ = true;
      return ctx.arm(Timer::lease_silent, ctx.config().lease_operation_timeout);
    }
    case Timer::lease_silent: return lease_answered(ctx, false);
    case Timer::renew:
      if (holds_lease_) ctx.send(lease_node(ctx), leasing::Acquire{++question_});
      return;
  }
}

NodeId SplitBrain::lease_node(Ctx& ctx) const {
  const auto services = ctx.peers<leasing::Port>();
  return services.empty() ? kNobody : services.front();
}

void SplitBrain::tick(Ctx& ctx) {
  // Looked up when it matters: what was said before does not change a decision now.
  if (resolver_->may_decide(ctx.now())) {
    const MembershipState& state = ctx.use<const ClusterView>()->state();
    resolver_->hear({.kind = ResolverInput::Kind::reachability, .reachability = reachability_for(state)},
                    ctx.now());
    resolver_->hear({.kind = ResolverInput::Kind::seen, .seen = state.gossip.seen()}, ctx.now());
  }
  carry_out(ctx, resolver_->tick(decide_, holds_lease_, ctx.now()));
}

void SplitBrain::carry_out(Ctx& ctx, const std::vector<ResolverAction>& actions) {
  for (const ResolverAction& action : actions) {
    switch (action.kind) {
      case ResolverAction::Kind::ask_for_lease: ctx.arm(Timer::acquire, action.after); break;
      case ResolverAction::Kind::release_lease:
        if (holds_lease_) ctx.send(lease_node(ctx), leasing::Release{});
        set_holds_lease(ctx, false);
        ctx.disarm(Timer::renew);
        break;
      case ResolverAction::Kind::down: decide_down(ctx, action); break;
    }
  }
}

void SplitBrain::decide_down(Ctx& ctx, const ResolverAction& action) {
  // All who are to go are down already, and wait for their removal.
  if (action.nodes.empty()) return;
  SplitBrainDecision decision{.decision = action.decision};
  for (const UniqueAddress& id : action.nodes) insert(decision.down, id.node);
  decision.here = resolver_->view().reachable_count({});
  decision.members = decision.here + resolver_->view().unreachable_count({});
  for (const UniqueAddress& id : action.indirect) insert(decision.indirect, id.node);
  // Who cannot be reached would go anyway; why others go along is told by what was reported.
  const AddressSet& unreachable = resolver_->view().unreachable();
  const bool takes_others = !set_difference(normal(action.nodes), unreachable).empty();
  // The last change sets the time of a decision. Only instability needs all of them.
  std::vector<EventId> causes;
  const bool is_unstable = action.decision == Decision::down_all;
  if (is_unstable) drop_idle(changes_, ctx.now(), ctx.config().stable_after);
  for (const Change& change : changes_)
    if (is_unstable || causes.empty()) causes.push_back(change.event);
  causes.insert(takes_others ? causes.begin() : causes.end(), action.causes.begin(), action.causes.end());
  const MembershipState& state = ctx.use<const ClusterView>()->state();
  const auto reports = said_by(state.gossip.reachability(), state.self);
  for (const UniqueAddress& id : unreachable)
    if (const auto said = reports.find(id); said != reports.end()) causes.push_back(said->second);
  if (is_unstable)
    for (const EventId report : reports_of_first_observer(state.gossip.reachability()))
      causes.push_back(report);
  const UserText rule = with_former_lives(action, resolver_->view().all());
  const UserText why = holds_lease_ ? say(kGotLease, rule) : rule;
  ctx.mark(decision, {say(kByTheirName, why, word_of(action.decision)), causes});
  has_decided_ = true;
  for (const UniqueAddress& id : action.nodes) ctx.request(DownMember{id.node, id.uid});
}

/// The others have done without it: whatever its own view says, it is not in their cluster any more.
void SplitBrain::on_indication(Ctx& ctx, const QuarantinedBy& quarantined) {
  if (!resolver_ || std::exchange(is_quarantined_, true)) return;
  // Being told so is the reason, not what it believes of the others itself.
  changes_ = {{quarantined.cause == kNoEvent ? ctx.cause() : quarantined.cause, ctx.now()}};
  decide_down(ctx, {.decision = Decision::down_self_quarantined_by_remote,
                    .because = say(strategy_text::quarantined),
                    .nodes = {resolver_->view().self()}});
}

void SplitBrain::on_message(Ctx& ctx, NodeId, const leasing::Answer& answer) {
  if (answer.number != question_) return;
  if (asking_) return lease_answered(ctx, answer.granted);
  if (!answer.granted) set_holds_lease(ctx, false);
}

void SplitBrain::set_holds_lease(Ctx& ctx, bool holds) {
  if (holds == holds_lease_) return;
  holds_lease_ = holds;
  holds ? ctx.hold(0, lease_node(ctx).value) : ctx.let_go(0, lease_node(ctx).value);
}

void SplitBrain::lease_answered(Ctx& ctx, bool granted) {
  asking_ = false;
  ++question_;
  set_holds_lease(ctx, granted);
  ctx.disarm(Timer::lease_silent);
  if (granted) ctx.arm_every(Timer::renew, ctx.config().lease_heartbeat_interval);
  else if (lease_node(ctx) == kNobody) ctx.mark(LeaseFailed{}, {say(kNoLeaseService)});
  else ctx.mark(LeaseFailed{});
  carry_out(ctx, resolver_->lease_answered(decide_, granted, ctx.now()));
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo split_brain() { return describe<SplitBrain>(); }
}  // namespace netsplit::protocols
