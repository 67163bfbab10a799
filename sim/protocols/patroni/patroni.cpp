// The agent's loop, and its calls to the store, to its server and to the other agents.
#include "sim/protocols/patroni/patroni.hpp"

#include "sim/base/say.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit::patroni {
namespace {

/// Source: ha.py, fetch_node_status. A call of the failsafe mode has two tries.
constexpr Duration kAgentTimeout = std::chrono::seconds{2};
constexpr Duration kAfterRefusal = std::chrono::milliseconds{100};

}  // namespace

static_assert(Protocol<Patroni>);

void Patroni::on_start(Ctx& ctx) {
  server_ = admin::server_of(ctx, ctx.self());
  member_ = static_cast<std::size_t>(ctx.random().below(ctx.peers<leased_keys::Port>().size()));
  if (ctx.name_number() != 0) {
    ctx.mark(HasNewName{}, {say(HasNewName::because), {ctx.cause()}});
    new_name_ = ctx.last_mark();
  }
  begin_loop(ctx);
  // Real agents do not start in the same instant.
  if (server_ != ctx.peers<admin::Port>().front())
    next_loop_ = ctx.now() + draw_phase(ctx.random(), ctx.config().timers().loop_wait);
}

/// On SIGTERM, it stops its server and then gives up its lease.
void Patroni::on_leave(Ctx& ctx) {
  step_ = Step::leaving;
  order(ctx, admin::Halt{.is_clean = true});
  admin::call<leased_keys::Port>(ctx, ctx.peers<leased_keys::Port>()[member_],
                                 leased_keys::Request{leased_keys::Verb::revoke});
  ctx.delay_exit();
  ctx.arm(Timer::exit, kAgentTimeout);
}

void Patroni::begin_loop(Ctx& ctx) {
  began_ = ctx.now();
  next_loop_ = ctx.now() + ctx.config().timers().loop_wait;
  ask_store(ctx, {.verb = leased_keys::Verb::renew,
                  .value = ctx.config().timers().ttl.count(),
                  .revision = ctx.name_number()});
}

void Patroni::sleep(Ctx& ctx) {
  step_ = Step::sleeping;
  ctx.arm(Timer::loop, std::max(next_loop_ - ctx.now(), Duration{0}));
}

void Patroni::wake(Ctx& ctx) {
  next_loop_ = ctx.now();
  if (step_ == Step::sleeping) begin_loop(ctx);
}

void Patroni::on_timer(Ctx& ctx, Timer timer) {
  if (timer == Timer::exit) ctx.allow_exit();
  else if (timer == Timer::loop && step_ == Step::sleeping) begin_loop(ctx);
  else if (timer == Timer::store && step_ == Step::asking_store) try_next_member(ctx);
  else if (timer == Timer::agents && (step_ == Step::racing || step_ == Step::calling_failsafe))
    finish_calls(ctx);
  else if ((timer == Timer::server && step_ == Step::inspecting) ||
           (timer == Timer::replica && step_ == Step::awaiting_replica))
    inspect(ctx);
}

void Patroni::on_ended(Ctx& ctx, NodeId peer, Lane, ConnectionEnd why) {
  constexpr Text kRefused{"{} refuses the connection", "{} rechaza la conexión"};
  if (why != ConnectionEnd::refused) return;
  if (peer == server_) {
    ctx.meet_limit(kCrashed);
    return on_message(ctx, peer, admin::Report{admin::State::starting});
  }
  if (step_ == Step::asking_store && peer == ctx.peers<leased_keys::Port>()[member_])
    ctx.arm(Timer::store, kAfterRefusal);
  take_answer(ctx, peer, step_ == Step::racing ? UserText{} : say(kRefused, ctx.name_of(peer)));
}

// The store.

void Patroni::ask_store(Ctx& ctx, const leased_keys::Request& request) {
  step_ = Step::asking_store;
  request_ = request;
  asked_store_ = ctx.now();
  try_member(ctx);
}

void Patroni::try_member(Ctx& ctx) {
  const Peers members = ctx.peers<leased_keys::Port>();
  const Duration all = ctx.config().timers().retry_timeout;
  const Duration share =
      all / static_cast<std::int64_t>(std::max<std::size_t>(members.size(), 3)) + Duration{1};
  admin::call<leased_keys::Port>(ctx, members[member_], request_);
  ctx.arm(Timer::store,
          std::min(std::max<Duration>(share, std::chrono::seconds{1}), asked_store_ + all - ctx.now()));
}

void Patroni::try_next_member(Ctx& ctx) {
  const Peers members = ctx.peers<leased_keys::Port>();
  admin::hang_up(ctx, members[member_]);
  member_ = (member_ + 1) % members.size();
  if (ctx.now() - asked_store_ < ctx.config().timers().retry_timeout) return try_member(ctx);
  if (request_.verb != leased_keys::Verb::renew) return sleep(ctx);
  has_key_ = false;
  if (std::exchange(has_store_, false)) {
    for (const NodeId member : members) ctx.missing(member, asked_store_);
    ctx.mark(LosesStore{server_});
    lost_store_ = ctx.last_mark();
  }
  inspect(ctx);
}

void Patroni::on_message(Ctx& ctx, NodeId, const leased_keys::Content& content) {
  if (step_ == Step::leaving) ctx.allow_exit();
  if (step_ != Step::asking_store) return;
  ctx.disarm(Timer::store);
  if (!std::exchange(has_store_, true)) ctx.mark(FindsStore{});
  content_ = content;
  has_key_ = named_leader() == ctx.self();
  is_in_failsafe_ = false;
  if (leader() != kNobody) {
    members_ = content.clients;
    has_abstained_ = false;
  }
  switch (request_.verb) {
    case leased_keys::Verb::renew: return inspect(ctx);
    case leased_keys::Verb::revoke: return sleep(ctx);
    case leased_keys::Verb::acquire:
      if (!has_key_) return follow(ctx, named_leader());
      ctx.mark(Acquires{},
               {.says = say(Text{"it has won the race", "ha ganado la carrera"}), .marks = {race_}});
      return decide(ctx);
    case leased_keys::Verb::put_if:
      return has_key_ && content.keys.at(request_.key).value == request_.value ? lead(ctx) : sleep(ctx);
  }
}

/// Only a follower watches the key.
void Patroni::on_message(Ctx& ctx, NodeId, const leased_keys::Freed&) {
  if (leader() != kNobody && !has_key_) wake(ctx);
}

// The server.

/// The loop hangs while the server is silent.
void Patroni::inspect(Ctx& ctx) {
  step_ = Step::inspecting;
  if (silent_inspections_++ == 0) order(ctx, admin::Inspect{});
  else admin::call<admin::Port>(ctx, server_, admin::Inspect{});
  if (silent_inspections_ == 3) ctx.meet_limit(kSilent);
  ctx.arm(Timer::server, kAgentTimeout);
}

void Patroni::on_message(Ctx& ctx, NodeId, const admin::Report& report) {
  const bool counts = report.is_running() && !ctx.config().nofailover;
  for (const NodeId asker : std::exchange(askers_, {}))
    admin::reply(ctx, asker, Position{report.is_primary(), counts, counts ? report.position : 0});
  if (step_ != Step::inspecting) return;
  ctx.disarm(Timer::server);
  silent_inspections_ = 0;
  report_ = report;
  decide(ctx);
}

// The other agents.

void Patroni::call_agents(Ctx& ctx, Step step, const NodeSet& agents) {
  step_ = step;
  objection_ = {};
  objector_ = kNobody;
  pending_ = set_difference(agents, NodeSet{ctx.self()});
  for (const NodeId agent : pending_)
    step == Step::racing ? admin::call<Port>(ctx, agent, AskPosition{})
                         : admin::call<Port>(ctx, agent, Failsafe{});
  if (pending_.empty()) finish_calls(ctx);
  else ctx.arm(Timer::agents, step == Step::racing ? kAgentTimeout : 2 * kAgentTimeout);
}

void Patroni::take_answer(Ctx& ctx, NodeId agent, const UserText& objection) {
  if (step_ == Step::leaving || std::erase(pending_, agent) == 0) return;
  if (objection_.empty() && !objection.empty()) {
    objection_ = objection;
    objector_ = agent;
  }
  if (pending_.empty()) finish_calls(ctx);
}

void Patroni::on_message(Ctx& ctx, NodeId from, const AskPosition&) {
  insert(askers_, from);
  order(ctx, admin::Inspect{});
}

void Patroni::on_message(Ctx& ctx, NodeId from, const Position& position) {
  constexpr Text kHasPrimary{"{} still has a primary", "{} aún tiene un primario"},
      kIsAhead{"the server of {} has a longer log", "el servidor de {} tiene un registro más largo"};
  // The former leader may have writes that it never acknowledged.
  const bool is_ahead = position.writes > report_.position &&
                        (race_rule(ctx).leader != from || contains(strangers_to(kSync), from));
  if (position.can_be_promoted && position.writes <= report_.position) insert(votes_, from);
  take_answer(ctx, from,
              position.is_primary || is_ahead
                  ? say(position.is_primary ? kHasPrimary : kIsAhead, ctx.name_of(from))
                  : UserText{});
}

void Patroni::on_message(Ctx& ctx, NodeId from, const Failsafe&) {
  using Verdict = FailsafeAnswer::Verdict;
  // Source: api.py, check_access. It guards each POST, but not the GET of a race.
  if (!ctx.config().failsafe_allowed) return admin::reply(ctx, from, FailsafeAnswer{Verdict::denied});
  const bool accepts = ctx.config().failsafe_mode && !report_.is_primary();
  if (accepts) failsafe_until_ = ctx.now() + ctx.config().timers().ttl;
  admin::reply(ctx, from, FailsafeAnswer{accepts ? Verdict::accepted : Verdict::rejected});
}

void Patroni::on_message(Ctx& ctx, NodeId from, const FailsafeAnswer& answer) {
  constexpr Text kRejects{"{} does not accept it as the leader", "{} no lo acepta como líder"},
      kDenies{"{} denies it access to the REST API", "{} le deniega el acceso a la API REST"};
  switch (answer.verdict) {
    case FailsafeAnswer::Verdict::accepted: return take_answer(ctx, from, {});
    case FailsafeAnswer::Verdict::rejected: return take_answer(ctx, from, say(kRejects, ctx.name_of(from)));
    case FailsafeAnswer::Verdict::denied: return take_answer(ctx, from, say(kDenies, ctx.name_of(from)));
  }
}

}  // namespace netsplit::patroni

namespace netsplit::protocols {
ProtocolInfo patroni() { return describe<netsplit::patroni::Patroni>(); }
}  // namespace netsplit::protocols
