// The replicas that a primary waits for, and the names in the store that decide a race. Source: Patroni,
// ha.py and postgresql/sync.py.

#include "sim/base/say.hpp"
#include "sim/protocols/patroni/patroni.hpp"

namespace netsplit::patroni {
namespace {

constexpr Duration kReplicaWait = std::chrono::seconds{2};  // _process_multisync_replication
constexpr Duration kVoterWait = std::chrono::seconds{1};    // _process_quorum_replication
/// The leader's number and the quorum are each below this.
constexpr std::int64_t kNumberRange = 32;

/// Those of the agents that have one of these servers.
NodeSet with_server_in(NodeSet agents, const NodeSet& servers, const Patroni::Ctx& ctx) {
  std::erase_if(agents, [&](NodeId agent) { return !contains(servers, admin::server_of(ctx, agent)); });
  return agents;
}

admin::WaitFor waiting_for(const CommitRule& rule, const Patroni::Ctx& ctx) {
  const Patroni::Config& config = ctx.config();
  const std::size_t least = config.synchronous_mode && config.synchronous_mode_strict ? 1 : 0;
  admin::WaitFor order{.count = static_cast<std::uint32_t>(std::max(rule.count, least)),
                       .is_ignored = !config.synchronous_commit};
  for (const NodeId agent : rule.replicas) insert(order.replicas, admin::server_of(ctx, agent));
  return order;
}

}  // namespace

RaceRule Patroni::race_rule(const Ctx& ctx) const {
  const std::int64_t value = ctx.config().synchronous_mode ? content_.keys[kSync].value : 0;
  const std::int64_t above = value >> kMostAgents;
  if (above == 0) return {};
  const std::int64_t position = above % kNumberRange - 1;
  CHECK(position >= 0 && position < std::ssize(ctx.peers()));
  return {ctx.peers()[static_cast<std::size_t>(position)], agents_in(value, ctx),
          static_cast<std::size_t>(above / kNumberRange)};
}

NodeSet Patroni::electors(const RaceRule& rule) const {
  return set_difference(set_union(rule.voters, {rule.leader}), strangers_to(kSync));
}

bool Patroni::store_rule(Ctx& ctx, const RaceRule& rule) {
  CHECK(rule.leader == ctx.self() && rule.quorum <= rule.voters.size());
  const auto position = std::find(ctx.peers().begin(), ctx.peers().end(), rule.leader) - ctx.peers().begin();
  const std::int64_t above = static_cast<std::int64_t>(rule.quorum) * kNumberRange + position + 1;
  return store(ctx, kSync,
               ctx.config().synchronous_mode ? (above << kMostAgents) + bits_of(rule.voters, ctx) : 0);
}

UserText Patroni::lack_of_votes(const Ctx& ctx) const {
  constexpr Text kFormerNames{"the store lists the voters of quorum commit under their former names",
                              "el almacén tiene a los votantes del cuórum con sus nombres anteriores"};
  constexpr Text kFewVotes{
      "it has compared its log with {} of the {} servers that quorum commit requires, itself included",
      "ha comparado su registro con {} de los {} servidores que exige la confirmación por cuórum, incluido el suyo"};
  const RaceRule rule = race_rule(ctx);
  if (!ctx.config().has_quorum() || rule.leader == kNobody) return {};
  const std::size_t votes = set_intersection(votes_, electors(rule)).size();
  const bool was_leader = rule.leader == ctx.self() && contains(electors(rule), ctx.self());
  if (votes > rule.quorum || was_leader) return {};
  const NodeSet with_renamed = set_intersection(votes_, set_union(rule.voters, {rule.leader}));
  return with_renamed.size() > rule.quorum ? say(kFormerNames) : say(kFewVotes, votes, rule.quorum + 1);
}

/// With quorum commit, the store keeps its names, so the new primary must wait for them from its first write.
bool Patroni::prepare_promotion(Ctx& ctx) {
  caught_up_.clear();
  keeps_voters_until_.reset();
  const bool inherits = ctx.config().has_quorum();
  if (!inherits && store_rule(ctx, {ctx.self()})) return true;
  order(ctx, waiting_for(inherits ? commit_rule_after(race_rule(ctx), ctx.self()) : CommitRule{}, ctx));
  return false;
}

void Patroni::wait_for(Ctx& ctx, const CommitRule& rule) {
  const admin::WaitFor waits = waiting_for(rule, ctx);
  for (const NodeId replica : set_difference(report_.waits_for.replicas, waits.replicas)) {
    if (!ctx.config().synchronous_mode) break;
    ctx.missing(replica, began_ - ctx.config().timers().ttl);
    ctx.mark(LosesReplica{replica});
  }
  if (!waits.replicas.empty()) ctx.mark(NamesReplicas{waits.replicas});
  order(ctx, waits);
  report_.waits_for = waits;
}

bool Patroni::await_replica(Ctx& ctx, Duration time) {
  if (ctx.now() >= next_loop_) return false;
  step_ = Step::awaiting_replica;
  ctx.arm(Timer::replica, time);
  return true;
}

/// A replica leaves the store before the server stops waiting for it. It enters the store when it has all
/// acknowledged writes.
bool Patroni::choose_replicas(Ctx& ctx) {
  const std::size_t wanted = ctx.config().synchronous_mode ? ctx.config().synchronous_node_count : 0;
  const NodeSet streaming = with_server_in(content_.clients, report_.replicas, ctx);
  NodeSet picked = with_server_in(streaming, report_.waits_for.replicas, ctx);
  picked.resize(std::min(picked.size(), wanted));
  if (store_rule(ctx, {ctx.self(), with_server_in(picked, report_.current, ctx)})) return true;
  for (const NodeSet& next : {with_server_in(streaming, report_.current, ctx), streaming})
    for (const NodeId agent : next)
      if (picked.size() < wanted) insert(picked, agent);
  const CommitRule rule{picked, picked.size()};
  if (waiting_for(rule, ctx) == report_.waits_for) return false;
  wait_for(ctx, rule);
  return !picked.empty() && await_replica(ctx, kReplicaWait);
}

QuorumView Patroni::quorum_view(const Ctx& ctx) const {
  const NodeSet named =
                    with_server_in({ctx.peers().begin(), ctx.peers().end()}, report_.waits_for.replicas, ctx),
                streaming = with_server_in(content_.clients, report_.replicas, ctx),
                tagged = agents_in(content_.keys[kNoFailover].value, ctx);
  QuorumView view{.self = ctx.self(),
                  .race = race_rule(ctx),
                  .commit = {named, std::min<std::size_t>(report_.waits_for.count, named.size())},
                  .active = set_difference(streaming, tagged),
                  .wanted = ctx.config().synchronous_node_count};
  // A server that is never promoted confirms writes only if the others are too few.
  for (const NodeId agent : streaming)
    if (view.active.size() < view.wanted) insert(view.active, agent);
  view.confirmed = set_intersection(set_intersection(caught_up_, named), view.active).size();
  return view;
}

/// A new leader stores its own name at once. It then gives the voters one loop to follow it.
bool Patroni::adjust_quorum(Ctx& ctx) {
  caught_up_ = with_server_in(set_union(caught_up_, with_server_in(content_.clients, report_.current, ctx)),
                              report_.waits_for.replicas, ctx);
  for (;;) {
    const QuorumView view = quorum_view(ctx);
    if (view.race.leader != ctx.self() && view.race.leader != kNobody)
      keeps_voters_until_ = ctx.now() + ctx.config().timers().loop_wait;
    else if (ctx.now() <= keeps_voters_until_) return false;
    const auto change = next_quorum_change(view);
    if (!change) {
      if (waiting_for(view.commit, ctx) != report_.waits_for) wait_for(ctx, view.commit);
      return view.race.leader == ctx.self() && store_rule(ctx, view.race);
    }
    if (const auto* const race = std::get_if<RaceRule>(&*change)) return store_rule(ctx, *race);
    const auto* const commit = std::get_if<CommitRule>(&*change);
    if (commit == nullptr) return await_replica(ctx, kVoterWait);
    CHECK(*commit != view.commit);
    wait_for(ctx, *commit);
  }
}

}  // namespace netsplit::patroni
