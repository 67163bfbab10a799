// Drives the server, and connects it to the state machine above.
#include "sim/protocols/raft/raft.hpp"
#include "sim/base/say.hpp"

namespace netsplit::raft {
namespace {

constexpr Duration kReadRetry = std::chrono::milliseconds{500};    // etcd: readIndexRetryTime
constexpr Duration kLongestHandOver = std::chrono::seconds{7};     // etcd: ReqTimeout
constexpr Duration kLongestAdvanceWait = std::chrono::seconds{5};  // etcd: adjustTicks
constexpr std::size_t kMostHeldProposals = 4096;                   // etcd: maxPendingProposals

constexpr Text kNoLeaderHeard{"the election timeout passed without a leader",
                              "venció el plazo de elección sin que hubiera líder"};
constexpr Text kNoMajority{"the last attempt found no majority within the election timeout",
                           "el último intento no reunió una mayoría dentro del plazo de elección"};
constexpr Text kPreVoteWon{"a majority would vote for it", "una mayoría lo votaría"};

/// A candidate that was silent for so many election timeouts begins a new series of requests.
constexpr int kRoundsBetweenSeries = 4;

bool refuses_learner(const Mark& mark) {
  const auto* const refused = std::get_if<Refused>(&mark);
  return refused != nullptr && refused->learner != kNobody;
}

void permit(Raft::Ctx& ctx, const consensus::AskToRead& read) {
  ctx.read(Raft::kEntry, {.key = read.key});
  ctx.indicate(consensus::Readable{read.operation});
}

}  // namespace

static_assert(Protocol<Raft>);

Duration Raft::Runtime::draw_election_timeout() {
  const Config& config = ctx_.config();
  const Duration spread = config.longest_election_timeout() - config.election_timeout;
  return config.election_timeout + Duration{static_cast<std::int64_t>(
                                       ctx_.random().below(static_cast<std::uint64_t>(spread.count()) + 1))};
}

void Raft::Runtime::allow_read(const ReadAnswer& answer) {
  if (const auto read = raft_.reads_.extract(answer.read))
    raft_.allowed_reads_.push_back({.request = read.mapped().request, .index = answer.index});
}

void Raft::on_start(Ctx& ctx) {
  started_ = ctx.cause();
  durable.first_voters = ctx.config().voters;
  step(ctx, [&](Host& host) {
    const bool is_new = server().self() == kNobody;
    durable.server = Server(host, ctx.self(), ctx.config().rules(), recover(ctx));
    known_change_ = server().log().last_change();
    ctx.wrote(kLeader);
    for (const NodeId member : server().log().configuration().members())
      if (member > ctx.self() || (member < ctx.self() && !is_new)) dial(ctx, member);
    if (is_new && ctx.config().first_candidate != kNobody) {
      if (ctx.config().first_candidate == ctx.self()) durable.server.time_out(host);
    } else if (server().log().configuration().members().size() == 1) {
      advance_ticks(ctx, 1);
    } else if (ctx.config().advances_ticks) {
      advances_until_ = ctx.now() + kLongestAdvanceWait;
    }
  });
}

void Raft::on_configured(Ctx& ctx) { durable.server.set_rules(ctx.config().rules()); }

/// A leader hands over to the voter with the longest log, and exits when it hears from the next leader.
void Raft::on_leave(Ctx& ctx) {
  const auto* const leader = std::get_if<Leader>(&server().role());
  if (leader == nullptr) return;
  const Progress* best = nullptr;
  for (const Progress& member : leader->members) {
    if (member.node == ctx.self() || !server().log().configuration().is_voter(member.node)) continue;
    if (best == nullptr ||
        std::tie(member.match, links_[member.node].heard) > std::tie(best->match, links_[best->node].heard))
      best = &member;
  }
  if (best == nullptr) return;
  is_leaving_ = true;
  ctx.delay_exit();
  ctx.arm(Timer::hand_over, kLongestHandOver);
  step(ctx, [&](Host& host) { durable.server.transfer(host, best->node); });
}

void Raft::on_timer(Ctx& ctx, Timer timer, About subject) {
  step(ctx, [&](Host& host) {
    switch (timer) {
      case Timer::election:
      case Timer::heartbeat: return wake(ctx, host);
      case Timer::sync: return end_sync(ctx, host);
      case Timer::proposals: return propose_held(ctx, host);
      case Timer::reads: is_read_timer_armed_ = false; return repeat_reads(ctx, host, kReadRetry);
      case Timer::link: return check_link(ctx, subject.node());
      case Timer::hand_over: return ctx.allow_exit();
    }
  });
}

void Raft::notice_pause(Ctx& ctx) {
  if (ctx.now() - ctx.config().heartbeat <= wakes_at_) return;
  proposes_from_ = ctx.now() + ctx.config().heartbeat;
  durable.server.shift_election(ctx.now() - std::exchange(wakes_at_, ctx.now()));
}

/// Skips all but `left` ticks of the shortest election timeout. Source: etcd, adjustTicks.
void Raft::advance_ticks(Ctx& ctx, std::int64_t left) {
  advances_until_ = LocalTime::min();
  durable.server.shift_election(
      std::min(left * ctx.config().heartbeat - ctx.config().election_timeout, Duration{0}));
}

void Raft::wake(Ctx& ctx, Host& host) {
  wakes_at_ = LocalTime::max();
  if (ctx.now() >= server().next_wake() && !server().is_leader()) explain_timeout(ctx);
  durable.server.wake(host);
  election_reason_ = nullptr;
}

void Raft::explain_timeout(Ctx& ctx) {
  const Configuration& members = server().log().configuration();
  if (known_leader_ != kNobody) {
    ctx.missing(known_leader_, server().heard_leader());
    if (contains(members.learners, ctx.self()) &&
        !server().log().configuration_at(server().persistent().commit).is_voter(ctx.self()))
      ctx.mark(LearnerWaits{});
    return;
  }
  const bool has_asked = !std::holds_alternative<Follower>(server().role());
  const auto has_answered = [&](NodeId voter) {
    return voter == ctx.self() || links_[voter].heard >= asked_voters_;
  };
  if (has_asked && !members.has_quorum(has_answered) && !std::exchange(has_marked_unanswered_, true)) {
    NodeSet silent = set_union(members.voters, members.old_voters);
    std::erase_if(silent, has_answered);
    mark(ctx, shortage<Unanswered>(members, silent));
    ctx.wrote(kLeader);
  }
  election_reason_ = has_asked ? &kNoMajority : &kNoLeaderHeard;
}

void Raft::note_change(Ctx& ctx) {
  const Log& log = server().log();
  known_change_ = log.last_change();
  if (known_change_ > log.snapshot().last.index &&
      log.configuration().voters != log.configuration_at(known_change_ - 1).voters)
    durable.changed_voters = ctx.cause();
}

void Raft::finish_step(Ctx& ctx, Host& host) {
  if (std::exchange(known_leader_, server().leader()) != server().leader()) {
    ctx.wrote(kLeader);
    has_marked_unanswered_ = false;
    refused_candidates_.clear();
    ignored_candidates_.clear();
    knows_leader_since_ = ctx.now();
    ctx.indicate(consensus::LeaderChanged{server().is_leader(), ctx.config().election_timeout});
    propose_held(ctx, host);
    repeat_reads(ctx, host, Duration{0});
    if (is_leaving_ && known_leader_ != kNobody) ctx.allow_exit();
  }
  if (known_change_ != server().log().last_change()) note_change(ctx);
  durable.evidence.note(server());
  apply(ctx);
  if (!syncing_ && (has_unsynced_writes() || !outbox_.empty())) begin_sync(ctx);
  if (!reads_.empty() && !std::exchange(is_read_timer_armed_, true)) ctx.arm(Timer::reads, kReadRetry);
  // The timer fires at least once in each tick, so that its delay measures a pause.
  if (server().next_wake() < wakes_at_) {
    wakes_at_ = std::min(server().next_wake(), ctx.now() + ctx.config().tick());
    ctx.arm(server().is_leader() ? Timer::heartbeat : Timer::election,
            std::max(wakes_at_ - ctx.now(), Duration{0}));
  }
}

/// Names the nodes whose silence led to the mark. Returns the event that made the server wait for them, or
/// kNoEvent.
EventId Raft::note_silences(Ctx& ctx, const Mark& mark) {
  const auto note_if_silent = [&](NodeId peer) {
    if (ctx.now() - links_[peer].heard > ctx.config().election_timeout / 2)
      ctx.missing(peer, links_[peer].heard);
  };
  if (refuses_learner(mark)) note_if_silent(std::get<Refused>(mark).learner);
  if (const auto* failed = std::get_if<TransferFailed>(&mark)) {
    note_if_silent(failed->target);
    return began_transfer_;
  }
  if (const auto* lost = std::get_if<LostQuorum>(&mark))
    for (const NodeId voter : lost->silent) ctx.missing(voter, links_[voter].heard);
  else if (const auto* unanswered = std::get_if<Unanswered>(&mark))
    for (const NodeId voter : unanswered->silent) ctx.missing(voter, asked_voters_);
  else return kNoEvent;
  return durable.changed_voters;
}

/// Returns nothing if netsplit finds the reason by itself.
std::optional<Because> Raft::explain(Ctx& ctx, const Mark& mark) {
  if (const EventId decision = note_silences(ctx, mark); decision != kNoEvent)
    return Because{.says = {}, .causes = {decision}};
  if (std::holds_alternative<LogLost>(mark))
    return Because{.says = say(LogLost::because), .causes = {started_}};
  if (refuses_learner(mark)) return Because{.says = say(Refused::kBehind)};
  const auto* const campaign = std::get_if<Campaign>(&mark);
  const Text* const reason =
      campaign != nullptr && campaign->follows_pre_vote ? &kPreVoteWon : election_reason_;
  if (reason == nullptr) return {};
  return Because{.says = say(*reason),
                 .causes = {last_mark_ == MarkId{} ? started_ : ctx.cause()},
                 .marks = {attempts_after_}};
}

/// Marks the first request of each series. Requests that cross with the election of the leader do not count.
void Raft::note_ignored(Ctx& ctx, const VoteIgnored& ignored) {
  if (ctx.now() - knows_leader_since_ < ctx.config().election_timeout) return;
  const auto [last, is_first] = ignored_candidates_.try_emplace(ignored.candidate, ctx.now());
  const Duration gap = ctx.now() - std::exchange(last->second, ctx.now());
  if (!is_first && gap <= kRoundsBetweenSeries * ctx.config().longest_election_timeout()) return;
  const MarkId before = ctx.last_mark();
  ctx.mark(ignored);
  // This rule has taken over, so a later refusal is news again.
  erase(refused_candidates_, ignored.candidate);
  ctx.follow(before);
}

void Raft::mark(Ctx& ctx, const Mark& mark) {
  if (const auto* ignored = std::get_if<VoteIgnored>(&mark)) return note_ignored(ctx, *ignored);
  // A refused vote changes nothing at this server, so no later mark follows from it.
  if (const auto* refused = std::get_if<VoteRefused>(&mark)) {
    if (!contains(refused_candidates_, refused->candidate)) ctx.mark(*refused);
    insert(refused_candidates_, refused->candidate);
    return;
  }
  std::optional<Because> because = explain(ctx, mark);
  std::visit([&](const auto& one) { because ? ctx.mark(one, std::move(*because)) : ctx.mark(one); }, mark);
  last_mark_ = ctx.last_mark();
  if (std::exchange(election_reason_, nullptr) != &kNoMajority) attempts_after_ = last_mark_;
  marked_term_ = server().persistent().term;
  if (const auto* truncate = std::get_if<Truncate>(&mark)) drop_entries(ctx, truncate->index);
  // A vote or a truncation in the same handler follows from the message.
  if (std::holds_alternative<Deposed>(mark)) ctx.follow(MarkId{});
  if (std::holds_alternative<Transfer>(mark)) {
    began_transfer_ = ctx.cause();
    ctx.wrote(kTransfer);
  }
  if (std::holds_alternative<TransferFailed>(mark)) ctx.wrote(kTransfer);
  if (std::holds_alternative<LogLost>(mark)) ctx.exit();
  if (std::holds_alternative<Installed>(mark)) {
    // A snapshot is written at once, together with the term.
    durable.synced = written();
    if (syncing_) syncing_ = written();
  }
}

void Raft::apply(Ctx& ctx) {
  const Log& log = server().log();
  if (applied_ < log.snapshot().last.index) {
    applied_ = image_wanted_ = log.snapshot().last.index;
    ctx.indicate(consensus::LoadImage{log.snapshot().image});
  }
  while (applied_ < server().persistent().commit)
    if (const Entry& entry = log.at(++applied_); entry.has_command()) {
      ctx.copied(kEntry, {.key = entry.command.key}, entry.command.operation.value);
      // A write exists from its commit on.
      if (server().is_leader()) ctx.wrote(kEntry, {.key = entry.command.key}, entry.command.operation.value);
      ctx.indicate(consensus::Apply{entry.command});
    }
  if (applied_ >= image_wanted_ + ctx.config().snapshot_count) {
    image_wanted_ = applied_;
    ctx.indicate(consensus::WantImage{applied_});
  }
  std::erase_if(allowed_reads_, [&](const Read& allowed) {
    if (allowed.index <= applied_) permit(ctx, allowed.request);
    return allowed.index <= applied_;
  });
}

void Raft::on_request(Ctx& ctx, const consensus::SaveImage& request) {
  if (request.index <= server().log().snapshot().last.index || request.index > applied_) return;
  durable.server.compact(request.index, request.image, ctx.config().kept_entries);
  // A snapshot is written at once, together with the log and the term.
  durable.synced = written();
  if (syncing_) syncing_ = written();
}

void Raft::on_request(Ctx& ctx, const consensus::Propose& request) {
  step(ctx, [&](Host& host) { propose(ctx, host, request); });
}

/// etcd queues proposals apart from other messages. After a pause, it therefore learns of a new leader first.
void Raft::on_message(Ctx& ctx, NodeId from, const Proposal& proposal) {
  hear(ctx, from);
  hold(ctx, {proposal.command, LocalTime::max()});
  notice_pause(ctx);
  ctx.arm(Timer::proposals, std::max(proposes_from_, ctx.now()) - ctx.now());
}

void Raft::propose(Ctx& ctx, Host& host, const consensus::Propose& request) {
  if (server().leader() == kNobody) return hold(ctx, request);
  if (server().is_leader()) ctx.put_aside(request.command.operation.value);
  if (!durable.server.propose(host, request.command)) ctx.decide(kTransfer);
}

void Raft::hold(Ctx& ctx, const consensus::Propose& request) {
  if (server().leader() == kNobody) ctx.decide(kLeader);
  while (!held_.empty() && held_.front().deadline <= ctx.now()) held_.pop_front();
  if (request.deadline == LocalTime::max() && held_.size() >= kMostHeldProposals) return;
  ctx.put_aside(request.command.operation.value);
  held_.push_back(request);
}

void Raft::propose_held(Ctx& ctx, Host& host) {
  for (; server().leader() != kNobody && !held_.empty(); held_.pop_front()) {
    if (held_.front().deadline <= ctx.now()) continue;
    const auto scope = ctx.resume(held_.front().command.operation.value);
    propose(ctx, host, held_.front());
  }
}

void Raft::on_request(Ctx& ctx, const consensus::AskToRead& request) {
  if (request.may_be_stale) return permit(ctx, request);
  reads_[request.operation] = {request, ctx.now()};
  if (server().leader() == kNobody) ctx.decide(kLeader);
  step(ctx, [&](Host& host) { durable.server.read(host, request.operation); });
}

void Raft::repeat_reads(Ctx& ctx, Host& host, Duration older_than) {
  for (auto next = reads_.begin(); next != reads_.end();) {
    // The server may answer at once, which removes the read.
    const auto read = next++;
    if (read->second.request.deadline <= ctx.now()) reads_.erase(read);
    else if (ctx.now() - read->second.asked >= older_than &&
             (older_than == Duration{0} || !server().is_leader()))
      durable.server.read(host, read->first);
  }
}

}  // namespace netsplit::raft

namespace netsplit::protocols {

ProtocolInfo raft() { return describe<raft::Raft>(); }

}  // namespace netsplit::protocols
