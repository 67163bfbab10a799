// The election of a sentinel, and its promotion of a replica.

#include "sim/base/check.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/sentinel/sentinel.hpp"
#include "sim/protocols/services/period_phase.hpp"

namespace netsplit::sentinel {
namespace {

constexpr Duration kLongestElection = std::chrono::seconds{10}, kDesync = std::chrono::seconds{1},
                   kValidity = 5 * kPingPeriod;

constexpr Text kNotElected{
    "it has {0} {0:vote|votes}, and needs {1}: a majority of all {2} sentinels, even with a lower quorum",
    "tiene {0} {0:voto|votos} y necesita {1}: la mayoría de los {2} centinelas, aunque quorum sea menor"},
    kFewerThanQuorum{
        "it has {0} {0:vote|votes}, and needs {1}: the quorum, which exceeds a majority of the sentinels",
        "tiene {0} {0:voto|votos} y necesita {1}: el valor de quorum, que supera la mayoría de los centinelas"},
    kNoGoodReplica{"it reaches no replica", "no alcanza ninguna réplica"},
    kOnlyPriorityZero{"each replica that it reaches has replica-priority 0",
                      "todas las réplicas que alcanza tienen replica-priority 0"},
    kLinkDownTooLong{
        "each eligible replica lost its link to the primary over 10 times down-after-milliseconds before the primary was suspected",
        "todas las réplicas candidatas perdieron el enlace con el primario más de 10 veces down-after-milliseconds antes de sospecharse de él"},
    kNotPromoted{"the chosen replica has not answered as a primary within failover-timeout",
                 "la réplica elegida no ha respondido como primario dentro de failover-timeout"};

std::size_t majority_of_sentinels(const Sentinel::Ctx& ctx) { return ctx.peers<Port>().size() / 2 + 1; }

std::size_t votes_needed(const Sentinel::Ctx& ctx) {
  return std::max<std::size_t>(ctx.config().quorum, majority_of_sentinels(ctx));
}

}  // namespace

void Sentinel::seek_agreement(Ctx& ctx) {
  const Config& config = ctx.config();
  std::erase_if(peers_, [&](const auto& peer) { return ctx.now() - peer.second.heard > kValidity; });
  const auto agreeing =
      1 + std::ranges::count_if(peers_, [](const auto& peer) { return peer.second.opinion.is_down; });
  if (!std::exchange(is_agreed_, suspects() && std::cmp_greater_equal(agreeing, config.quorum)) &&
      is_agreed_) {
    ctx.mark(ObjectivelyDown{durable.primary},
             {.says = say(ObjectivelyDown::because), .marks = {last_mark_}});
    last_mark_ = ctx.last_mark();
  }
  note_missed_quorum(ctx, agreeing);
  const bool stands = is_agreed_ && !failover_ && ctx.now() >= stands_from_;
  if (stands) {
    const LocalTime start = ctx.now() + draw_phase(ctx.random(), kDesync);
    failover_ =
        Failover{++durable.current_epoch, start + std::min(kLongestElection, config.failover_timeout)};
    stands_from_ = start + 2 * config.failover_timeout;
    ctx.mark(TriesFailover{durable.current_epoch},
             {.says = say(TriesFailover::because), .marks = {last_mark_}});
    last_mark_ = ctx.last_mark();
    vote_for(ctx, ctx.self(), durable.current_epoch);
  } else if (failover_) {
    advance(ctx, *failover_);
  }
  if (!is_agreed_) lacked_quorum_ = ctx.now();
  if (!suspects()) return;
  for (const NodeId peer : ctx.peers<Port>())
    if (peer != ctx.self() &&
        (stands || !peers_.contains(peer) || ctx.now() - peers_.at(peer).heard >= kPingPeriod))
      ctx.send(peer, IsDown{durable.primary, failover_ ? durable.current_epoch : 0});
  note_delayed_election(ctx);
}

/// In a usual failover the voters wait too, but the winner names a new primary within seconds.
void Sentinel::note_delayed_election(Ctx& ctx) {
  if (failover_ || ctx.now() >= stands_from_ || ctx.now() - lacked_quorum_ <= kLongestElection) return;
  // The wait is no obstacle if the next attempt would fail too.
  const bool would_lose_again = durable.vote.leader == ctx.self() && peers_.size() + 1 < votes_needed(ctx);
  if (would_lose_again || best_replica(ctx) == kNobody ||
      std::exchange(marked_wait_, stands_from_) > ctx.now())
    return;
  ctx.mark(DelaysElection{std::chrono::ceil<std::chrono::seconds>(stands_from_ - ctx.now())},
           {.says = say(DelaysElection::because), .marks = {last_mark_}});
  ctx.follow({});
}

void Sentinel::note_missed_quorum(Ctx& ctx, std::int64_t agreeing) {
  // While the others promote a replica, they stop answering for the old primary. So a sentinel that has
  // seen a quorum reports none as missing.
  has_judged_quorum_ = suspects() && (has_judged_quorum_ || is_agreed_);
  if (!suspects() || ctx.now() - servers_.at(durable.primary).suspected <= kValidity ||
      std::exchange(has_judged_quorum_, true))
    return;
  ctx.mark(QuorumMissed{durable.primary, agreeing, static_cast<std::int64_t>(ctx.config().quorum)},
           {.says = {}, .marks = {last_mark_}});
}

/// The first candidate of an epoch gets the vote, even if the primary looks healthy from here.
void Sentinel::vote_for(Ctx& ctx, NodeId candidate, std::uint32_t epoch) {
  durable.current_epoch = std::max(durable.current_epoch, epoch);
  if (durable.vote.epoch >= epoch || durable.current_epoch > epoch) return;
  durable.vote = {candidate, epoch};
  if (candidate != ctx.self())
    stands_from_ = ctx.now() + draw_phase(ctx.random(), kDesync) + 2 * ctx.config().failover_timeout;
}

void Sentinel::on_message(Ctx& ctx, NodeId from, const IsDown& question) {
  // Until its failover ends, the real leader still watches the old primary.
  if (question.primary != durable.primary || repointing_) return ctx.send(from, Opinion{question.primary});
  vote_for(ctx, from, question.epoch);
  ctx.send(from, Opinion{question.primary, suspects() && ctx.now() >= acts_from_, durable.vote});
}

void Sentinel::on_message(Ctx& ctx, NodeId from, const Opinion& opinion) {
  if (opinion.primary == durable.primary) peers_[from] = {opinion, ctx.now()};
}

std::size_t Sentinel::own_votes(const Ctx& ctx, std::uint32_t epoch) const {
  const auto count = [&](const Vote& vote) {
    return vote.leader == ctx.self() && vote.epoch == epoch ? 1U : 0U;
  };
  std::size_t votes = count(durable.vote);
  for (const auto& [node, peer] : peers_) votes += count(peer.opinion.vote);
  return votes;
}

/// One phase in each tick. No phase tests again whether the primary is down.
void Sentinel::advance(Ctx& ctx, Failover& failover) {
  CHECK(failover.epoch <= durable.current_epoch, "a sentinel's epoch does not fall");
  CHECK((failover.chosen != kNobody) == (failover.phase >= Failover::Phase::promoting),
        "a replica is chosen after the election, and before the promotion");
  switch (failover.phase) {
    case Failover::Phase::electing: {
      const std::size_t votes = own_votes(ctx, failover.epoch), needed = votes_needed(ctx);
      if (votes >= needed) failover.phase = Failover::Phase::selecting;
      if (votes >= needed || ctx.now() <= failover.deadline) return;
      if (suspects() && peers_.size() + 1 >= needed) ctx.mark(SplitVote{});
      if (needed > majority_of_sentinels(ctx)) return give_up(ctx, say(kFewerThanQuorum, votes, needed));
      return give_up(ctx, say(kNotElected, votes, needed, ctx.peers<Port>().size()));
    }
    case Failover::Phase::selecting:
      failover.chosen = best_replica(ctx);
      failover.phase = Failover::Phase::promoting;
      if (failover.chosen == kNobody) give_up(ctx, why_no_replica(ctx));
      return;
    case Failover::Phase::promoting:
      ctx.mark(Promotes{failover.chosen}, {.says = say(Promotes::because), .marks = {last_mark_}});
      admin::tell<admin::Port>(ctx, failover.chosen, admin::BecomePrimary{});
      failover.phase = Failover::Phase::awaiting;
      failover.deadline = ctx.now() + ctx.config().failover_timeout;
      return;
    case Failover::Phase::awaiting:
      if (ctx.now() > failover.deadline) give_up(ctx, say(kNotPromoted));
  }
}

Sentinel::Fitness Sentinel::fitness_of(const Ctx& ctx, NodeId node) const {
  const auto& server = servers_.at(node);
  const bool is_fresh = !server.is_down && ctx.now() - server.heard <= kValidity && server.informed &&
                        ctx.now() - *server.informed <= (suspects() ? kValidity : 3 * kInfoPeriod);
  if (node == durable.primary || !is_fresh) return Fitness::not_reached;
  if (server.info.priority == 0) return Fitness::priority_zero;
  const Duration longest_down =
      10 * ctx.config().down_after_milliseconds +
      (suspects() ? ctx.now() - servers_.at(durable.primary).suspected : Duration{0});
  return server.info.link_down_for > longest_down ? Fitness::link_down_too_long : Fitness::fit;
}

NodeId Sentinel::best_replica(const Ctx& ctx) const {
  const auto rank = [](const admin::Report& info) {
    return std::tuple(info.priority, ~info.position, info.run_id);
  };
  NodeId best = kNobody;
  for (const auto& [node, server] : servers_)
    if (fitness_of(ctx, node) == Fitness::fit &&
        (best == kNobody || rank(server.info) < rank(servers_.at(best).info)))
      best = node;
  return best;
}

/// Names the rule that excluded the fittest replica.
UserText Sentinel::why_no_replica(const Ctx& ctx) const {
  Fitness best = Fitness::not_reached;
  for (const auto& [node, server] : servers_) best = std::max(best, fitness_of(ctx, node));
  INVARIANT(best != Fitness::fit, "a fit replica would have been chosen");
  return say(best == Fitness::not_reached     ? kNoGoodReplica
             : best == Fitness::priority_zero ? kOnlyPriorityZero
                                              : kLinkDownTooLong);
}

void Sentinel::give_up(Ctx& ctx, const UserText& why) {
  ctx.mark(Abstains{}, {.says = why, .marks = {last_mark_}});
  last_mark_ = ctx.last_mark();
  failover_.reset();
}

void Sentinel::finish_failover(Ctx& ctx, Failover failover) {
  CHECK(failover.chosen != kNobody && failover.chosen != durable.primary, "a failover changes the primary");
  ctx.mark(Switches{failover.chosen});
  last_mark_ = ctx.last_mark();
  durable.config_epoch = failover.epoch;
  begin_repointing(ctx, failover.chosen);
  say_hello(ctx);
}

}  // namespace netsplit::sentinel
