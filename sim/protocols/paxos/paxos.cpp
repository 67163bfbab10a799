#include "sim/protocols/paxos/paxos.hpp"

#include <algorithm>

#include "sim/base/sorted_set.hpp"

namespace netsplit::paxos {
namespace {

using Ctx = Context<Paxos>;

/// Of n nodes, the one at position i owns the ballots i + 1, i + 1 + n, and so on.
Ballot own_ballot_above(Ballot floor, const Ctx& ctx) {
  const Peers all = ctx.peers();
  const Ballot first = static_cast<Ballot>(std::ranges::find(all, ctx.self()) - all.begin()) + 1;
  return floor < first ? first : first + ((floor - first) / all.size() + 1) * all.size();
}

NodeSet acceptors_of(const Ctx& ctx) {
  const NodeSet& named = ctx.config().acceptors;
  return named.empty() ? NodeSet(ctx.peers().begin(), ctx.peers().end()) : named;
}

}  // namespace

void Paxos::on_start(Ctx& ctx) {
  acceptors_ = acceptors_of(ctx);
  if (ctx.config().bug == Bug::forgets_promise) durable.promised = 0;
  if (ctx.config().bug == Bug::forgets_accepted) {
    durable.accepted = 0;
    durable.value = {};
  }
}

void Paxos::on_command(Ctx& ctx, const Propose& propose) {
  if (durable.learned) return;
  wish_ = propose.value;
  record(ctx, kPropose, 0, wish_);
  start_ballot(ctx);
}

// Phase 1a: the proposer asks for promises.
void Paxos::start_ballot(Ctx& ctx) {
  durable.ballot = own_ballot_above(std::max(durable.ballot, highest_seen_), ctx);
  attempt_ = Attempt{};
  ctx.mark(Starts{durable.ballot});
  for (const NodeId acceptor : acceptors_) ctx.send(acceptor, Prepare{durable.ballot});
  // Without the random part, two proposers can overtake each other for ever.
  const auto jitter = ctx.random().below(static_cast<std::uint64_t>(ns(ctx.config().jitter)) + 1);
  ctx.arm(Timer::retry, ctx.config().retry + Duration{static_cast<std::int64_t>(jitter)});
}

// Phase 1b: an acceptor promises to ignore lower ballots, and reports what it has accepted.
void Paxos::on_message(Ctx& ctx, NodeId from, const Prepare& prepare) {
  if (prepare.ballot <= durable.promised) return ctx.send(from, Refuse{durable.promised});
  durable.promised = prepare.ballot;
  ctx.mark(Promises{prepare.ballot});
  ctx.send(from, Promise{prepare.ballot, durable.accepted, durable.value});
}

void Paxos::on_message(Ctx& ctx, NodeId from, const Promise& promise) {
  const bool counts = promise.ballot == durable.ballot || ctx.config().bug == Bug::counts_old_promises;
  if (!attempt_ || attempt_->value || !counts) return;
  attempt_->promises[from] = promise;
  if (attempt_->promises.size() == majority()) propose(ctx);
}

// Phase 2a: the reported value with the highest ballot may be chosen already, so it replaces the own one.
void Paxos::propose(Ctx& ctx) {
  CHECK(attempt_ && !attempt_->value, "a ballot has one value");
  const Bug bug = ctx.config().bug;
  std::optional<Adopts> adopted;
  for (const auto& [acceptor, promise] : attempt_->promises) {
    if (promise.accepted == 0 || bug == Bug::keeps_own_value) continue;
    if (!adopted || (bug == Bug::adopts_lowest ? promise.accepted < adopted->accepted
                                               : promise.accepted > adopted->accepted))
      adopted = {durable.ballot, promise.value, acceptor, promise.accepted};
  }
  attempt_->value = adopted ? adopted->value : wish_;
  if (adopted) ctx.mark(*adopted);
  else ctx.mark(Proposes{durable.ballot, wish_});
  for (const NodeId acceptor : acceptors_) ctx.send(acceptor, Accept{durable.ballot, *attempt_->value});
}

// Phase 2b: an acceptor accepts, unless it has promised a higher ballot.
void Paxos::on_message(Ctx& ctx, NodeId from, const Accept& accept) {
  if (accept.ballot < durable.promised && ctx.config().bug != Bug::ignores_promise) {
    ctx.mark(Rejects{accept.ballot, durable.promised, from});
    return ctx.send(from, Refuse{durable.promised});
  }
  // This ballot's prepare may have been lost.
  if (ctx.config().bug != Bug::accept_is_no_promise)
    durable.promised = std::max(durable.promised, accept.ballot);
  durable.accepted = accept.ballot;
  durable.value = accept.value;
  ctx.mark(Accepts{accept.ballot, accept.value});
  record(ctx, kAccept, accept.ballot, accept.value);
  ctx.send(from, Accepted{accept.ballot, accept.value});
}

// The proposer is also the learner: a value is chosen when a majority has accepted it in one ballot.
void Paxos::on_message(Ctx& ctx, NodeId from, const Accepted& accepted) {
  if (durable.learned) return;
  NodeSet& acceptors = accepted_by_[accepted.ballot];
  insert(acceptors, from);
  if (acceptors.size() < majority()) return;
  durable.learned = accepted.value;
  attempt_.reset();
  ctx.disarm(Timer::retry);
  ctx.mark(Learns{accepted.ballot, accepted.value});
  record(ctx, kLearn, accepted.ballot, accepted.value);
}

void Paxos::on_message(Ctx&, NodeId, const Refuse& refuse) {
  highest_seen_ = std::max(highest_seen_, refuse.promised);
}

/// See sim/check/histories/ballots.cpp.
void Paxos::record(Ctx& ctx, Act act, Ballot ballot, const Label& value) const {
  const auto key = static_cast<std::int64_t>(ballot);
  const OperationId id = ctx.invoke(act, key, OperationValue(std::string_view(value.text())));
  ctx.history(id, Outcome::ok, act, key, static_cast<std::int64_t>(majority()));
}

}  // namespace netsplit::paxos

namespace netsplit::protocols {
ProtocolInfo paxos() { return describe<paxos::Paxos>(); }
}  // namespace netsplit::protocols
