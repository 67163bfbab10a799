#include "sim/protocols/two_phase_commit/two_phase_commit.hpp"

#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"

namespace netsplit::two_phase_commit {
namespace {

using Ctx = Context<TwoPhaseCommit>;

constexpr Text kAllSaidYes{"all participants voted yes", "todos los participantes votaron que sí"},
    kOneSaidNo{"a participant voted no", "un participante votó que no"},
    kVoteMissing{"a vote did not arrive in time", "un voto no llegó a tiempo"},
    kCanCommit{"nothing prevents a commit", "nada impide confirmar"},
    kRefuses{"the parameter refuses lists it", "figura en el parámetro refuses"},
    kNoRecord{"it was asked, and has no commit on its disk",
              "le han preguntado, y no tiene ninguna confirmación en su disco"};

}  // namespace

void TwoPhaseCommit::take_roles(const Ctx& ctx) {
  coordinator_ = ctx.config().coordinator == kNobody ? ctx.peers().front() : ctx.config().coordinator;
  is_coordinator_ = coordinator_ == ctx.self();
  participants_.assign(ctx.peers().begin(), ctx.peers().end());
  erase(participants_, coordinator_);
}

void TwoPhaseCommit::on_start(Ctx& ctx) {
  take_roles(ctx);
  const Config& config = ctx.config();
  if (config.bug == Bug::forgets_vote && is_in_doubt()) durable.has_voted_yes = false;
  if (config.bug == Bug::forgets_decision && is_coordinator_) durable.outcome = Decision::none;

  if (is_in_doubt()) ctx.arm_every(Timer::ask, config.ask_every);
  if (is_coordinator_ && durable.outcome == Decision::commit && !durable.has_ended) announce(ctx);
  if (!is_coordinator_ && config.book_every > Duration{0}) ctx.arm_every(Timer::booking, config.book_every);
}

void TwoPhaseCommit::on_timer(Ctx& ctx, Timer timer) {
  switch (timer) {
    case Timer::votes:
      for (const NodeId silent : set_difference(participants_, yes_))
        ctx.missing(silent, ctx.now() - ctx.config().vote_timeout);
      return decide(ctx, Decision::abort, kVoteMissing);
    case Timer::announce: return announce(ctx);
    case Timer::ask: return ask(ctx);
    case Timer::booking: return book(ctx);
  }
}

// The coordinator.

void TwoPhaseCommit::on_command(Ctx& ctx, const Begin&) {
  if (!is_coordinator_ || durable.has_begun) return ctx.meet_limit(kOneTransaction);
  durable.has_begun = true;
  phase_ = Phase::voting;
  ctx.mark(Asks{});
  for (const NodeId participant : participants_) ctx.send(participant, Prepare{});
  ctx.arm(Timer::votes, ctx.config().vote_timeout);
  if (participants_.empty()) decide(ctx, Decision::commit, kAllSaidYes);
}

void TwoPhaseCommit::on_message(Ctx& ctx, NodeId from, const Vote& vote) {
  if (phase_ != Phase::voting) return;
  if (!vote.is_yes) return decide(ctx, Decision::abort, kOneSaidNo);
  insert(yes_, from);
  if (yes_ == participants_) decide(ctx, Decision::commit, kAllSaidYes);
}

/// The transaction commits at the moment at which the decision is on the disk.
void TwoPhaseCommit::decide(Ctx& ctx, Decision outcome, const Text& why) {
  CHECK(is_coordinator_ && this->outcome() == Decision::none, "only the coordinator decides, and only once");
  if (outcome == Decision::commit) durable.outcome = outcome;
  if (phase_ == Phase::voting) ctx.arm(Timer::announce, ctx.config().send_delay);
  phase_ = outcome == Decision::commit ? Phase::idle : Phase::aborted;
  ctx.disarm(Timer::votes);
  ctx.mark(Decides{outcome}, {say(why)});
}

/// An abort is sent once. A participant that misses it asks.
void TwoPhaseCommit::announce(Ctx& ctx) {
  const NodeSet rest = set_difference(participants_, acknowledged_);
  for (const NodeId participant : rest) ctx.send(participant, Announce{outcome()});
  if (outcome() == Decision::commit && !rest.empty()) ctx.arm(Timer::announce, ctx.config().ask_every);
}

void TwoPhaseCommit::on_message(Ctx&, NodeId from, const Ack&) {
  insert(acknowledged_, from);
  if (acknowledged_ == participants_) durable.has_ended = true;
}

// A participant.

void TwoPhaseCommit::on_message(Ctx& ctx, NodeId from, const Prepare&) {
  if (is_coordinator_) return;
  if (!durable.has_voted_yes && durable.outcome == Decision::none) {
    // After a yes, the participant must be able to go either way, whatever happens to it.
    durable.has_voted_yes = !contains(ctx.config().refusers, ctx.self());
    durable.voted = ctx.now();
    ctx.mark(Votes{durable.has_voted_yes}, {say(durable.has_voted_yes ? kCanCommit : kRefuses)});
    if (durable.has_voted_yes) ctx.arm_every(Timer::ask, ctx.config().ask_every);
    else finish(ctx, Decision::abort);
  }
  ctx.send(from, Vote{durable.outcome != Decision::abort});
}

void TwoPhaseCommit::on_message(Ctx& ctx, NodeId from, const Announce& announce) {
  if (is_coordinator_) return;
  if (durable.outcome == Decision::none) finish(ctx, announce.outcome);
  if (from == coordinator_ && announce.outcome == Decision::commit) ctx.send(from, Ack{});
}

/// A participant in doubt may not decide alone, so it can only ask.
void TwoPhaseCommit::ask(Ctx& ctx) {
  if (ctx.config().bug == Bug::timeout_commits) return finish(ctx, Decision::commit);
  if (ctx.config().bug == Bug::timeout_aborts) return finish(ctx, Decision::abort);
  if (++rounds_of_asking_ == 2) {
    ctx.missing(coordinator_, durable.voted);
    ctx.mark(Blocked{});
  }
  for (const NodeId peer : ctx.peers())
    if (peer == coordinator_ || (peer != ctx.self() && ctx.config().asks_peers)) ctx.send(peer, Ask{});
}

void TwoPhaseCommit::finish(Ctx& ctx, Decision outcome) {
  CHECK(!is_coordinator_ && durable.outcome == Decision::none, "a participant applies one outcome");
  durable.outcome = outcome;
  waiting_bookings_ = 0;
  ctx.disarm(Timer::ask);
  ctx.mark(Finishes{outcome});
  if (outcome == Decision::commit) ctx.add(kCommits, 1);
}

void TwoPhaseCommit::book(Ctx& ctx) {
  if (!is_in_doubt()) return;
  ++waiting_bookings_;
  ctx.add(kDelayedBookings, 1);
}

// Both.

void TwoPhaseCommit::on_message(Ctx& ctx, NodeId from, const Ask&) {
  // A coordinator without a record has not committed. A participant that has not voted can still refuse.
  if (outcome() == Decision::none && phase_ != Phase::voting && !is_in_doubt()) {
    if (is_coordinator_) decide(ctx, Decision::abort, kNoRecord);
    else finish(ctx, Decision::abort);
  }
  if (outcome() == Decision::none) ctx.send(from, Unknown{});
  else ctx.send(from, Announce{outcome()});
}

}  // namespace netsplit::two_phase_commit

namespace netsplit::protocols {
ProtocolInfo two_phase_commit() { return describe<two_phase_commit::TwoPhaseCommit>(); }
}  // namespace netsplit::protocols
