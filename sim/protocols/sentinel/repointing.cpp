// The leader points the other replicas to the new primary, parallel-syncs at a time. Source: Redis 7.0,
// sentinelFailoverReconfNextSlave and sentinelFailoverDetectEnd.

#include <algorithm>

#include "sim/base/check.hpp"
#include "sim/protocols/sentinel/sentinel.hpp"

namespace netsplit::sentinel {
namespace {

constexpr Duration kRepointTimeout = std::chrono::seconds{10};  // SENTINEL_SLAVE_RECONF_TIMEOUT

}  // namespace

void Sentinel::begin_repointing(Ctx& ctx, NodeId promoted) {
  repointing_ = Repointing{ctx.now() + ctx.config().failover_timeout};
  for (const auto& [node, server] : servers_)
    if (node != durable.primary && node != promoted) repointing_->waiting.push_back(node);
  // The real order is that of a hash table with a random seed. It does not prefer the replicas that answer.
  shuffle(ctx.random(), std::span(repointing_->waiting));
  durable.primary = promoted;
  failover_.reset();
  repoint(ctx);
}

void Sentinel::repoint(Ctx& ctx) {
  CHECK(repointing_ && !failover_, "the repointing follows the promotion, and excludes an election");
  std::vector<NodeId>& waiting = repointing_->waiting;
  std::vector<Repointing::Told>& told = repointing_->told;
  const auto follows = [&](NodeId replica) { return servers_.at(replica).info.follows == durable.primary; };
  const auto is_down = [&](NodeId server) { return servers_.at(server).is_down; };
  std::erase_if(told, [&](const Repointing::Told& one) {
    return follows(one.replica) && servers_.at(one.replica).info.link_down_for == Duration{0};
  });
  // The real leader gives up on a silent replica only while it has a free place. So it never does with
  // parallel-syncs 1.
  if (told.size() < ctx.config().parallel_syncs)
    std::erase_if(told, [&](const Repointing::Told& one) {
      return !follows(one.replica) && ctx.now() - one.at > kRepointTimeout;
    });
  const bool is_late = ctx.now() > repointing_->deadline && !is_down(durable.primary);
  for (auto next = waiting.begin(); next != waiting.end();) {
    if (servers_.at(*next).is_disconnected || (!is_late && told.size() >= ctx.config().parallel_syncs)) {
      ++next;
      continue;
    }
    admin::tell<admin::Port>(ctx, *next, admin::Replicate{durable.primary});
    told.push_back({*next, ctx.now()});
    next = waiting.erase(next);
  }
  const bool are_all_done =
      std::ranges::all_of(waiting, is_down) && std::ranges::all_of(told, is_down, &Repointing::Told::replica);
  if (is_late || (are_all_done && !is_down(durable.primary))) adopt(ctx, durable.primary);
  else note_blocked_replicas(ctx);
}

void Sentinel::note_blocked_replicas(Ctx& ctx) {
  AwaitsReplicas blocked;
  for (const Repointing::Told& one : repointing_->told)
    if (servers_.at(one.replica).is_down) insert(blocked.silent, one.replica);
  for (const NodeId replica : repointing_->waiting)
    if (!servers_.at(replica).is_down) insert(blocked.waiting, replica);
  if (blocked.silent.size() < ctx.config().parallel_syncs || blocked.waiting.empty() ||
      std::exchange(repointing_->has_marked_wait, true))
    return;
  ctx.mark(blocked, {.says = {}, .marks = {last_mark_}});
}

}  // namespace netsplit::sentinel
