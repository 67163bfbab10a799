// The leader's part of replication (5.3), the commit rule (5.4.2) and reads (thesis 6.4).
#include "sim/protocols/raft/server.hpp"

namespace netsplit::raft {
namespace {

/// The leader sends at most this many batches ahead of the acknowledgements. etcd: maxInflightMsgs.
constexpr Index kMostBatchesInFlight = 512;

bool has_window(const Progress& peer, const Rules& rules) {
  return peer.next - peer.match <= kMostBatchesInFlight * rules.batch;
}

}  // namespace

bool Server::propose(Host& host, const consensus::Command& command) {
  if (auto* const leading = std::get_if<Leader>(&role_)) {
    if (leading->transfer_to != kNobody) return false;
    append(host, *leading, {.command = command});
    return true;
  }
  if (leader() != kNobody) host.send(leader(), Proposal{command});
  return leader() != kNobody;
}

/// Thesis 10.2.1: the leader writes to its disk while the followers write to theirs.
void Server::append(Host& host, Leader& leader, Entry entry) {
  const bool is_command = entry.has_command();
  entry.term = state_.term;
  state_.log.append(std::move(entry));
  if (!is_command) track_members(leader);
  broadcast_entries(host, leader);
  host.send(self_, Appended{state_.term, true, log().last().index});
}

void Server::send_entries(Host& host, Progress& peer) const {
  using Mode = Progress::Mode;
  if (peer.node == self_ || peer.mode == Mode::probing || peer.mode == Mode::snapshot) return;
  if (peer.next <= log().base()) {
    if (!peer.is_active) return;
    peer.mode = Mode::snapshot;
    peer.snapshot_sent = host.now();
    peer.next = log().snapshot().last.index + 1;
    return host.send(peer.node, InstallSnapshot{state_.term, log().snapshot()});
  }
  const Position previous{log().at(peer.next - 1).term, peer.next - 1};
  const bool may_send = peer.mode == Mode::probe || has_window(peer, rules_);
  Append message{state_.term, previous, state_.commit, log().after(previous, may_send ? rules_.batch : 0)};
  if (peer.mode == Mode::probe) peer.mode = Mode::probing;
  else peer.next += message.entries.size();
  host.send(peer.node, std::move(message));
}

void Server::broadcast_entries(Host& host, Leader& leader) const {
  for (Progress& peer : leader.members)
    if (peer.mode != Progress::Mode::replicate || has_window(peer, rules_)) send_entries(host, peer);
}

/// A heartbeat checks no log, so it may commit only entries that the follower has acknowledged.
void Server::broadcast_heartbeat(Host& host, const Leader& leader) const {
  for (const Progress& peer : leader.members) {
    const Index commit = has(Bug::trusts_commit_index) ? state_.commit : std::min(state_.commit, peer.match);
    if (peer.node != self_) host.send(peer.node, Heartbeat{state_.term, commit, leader.read_round});
  }
}

void Server::handle(Host& host, NodeId from, const Appended& answer) {
  auto* const leader = std::get_if<Leader>(&role_);
  Progress* const peer = leader != nullptr ? leader->find(from) : nullptr;
  if (peer == nullptr) return;
  peer->is_active = true;
  if (!answer.is_accepted) return step_back(host, *peer, answer);
  const Index index = std::min(answer.index, log().last().index);
  if (index < peer->match || (index == peer->match && peer->mode != Progress::Mode::probing)) return;

  peer->match = index;
  peer->next = std::max(peer->next, index + 1);
  if (peer->next == index + 1) peer->mode = Progress::Mode::replicate;
  while (from != self_ && peer->mode == Progress::Mode::replicate && peer->next <= log().last().index &&
         has_window(*peer, rules_))
    send_entries(host, *peer);
  if (from == leader->transfer_to && index == log().last().index) host.send(from, TimeoutNow{state_.term});
  if (index > state_.commit) advance_commit(host, *leader);
}

/// End of 5.3: the hint skips all entries that cannot agree.
void Server::step_back(Host& host, Progress& peer, const Appended& refusal) const {
  const bool is_late = refusal.index <= peer.match || peer.mode == Progress::Mode::snapshot ||
                       (peer.mode != Progress::Mode::replicate && refusal.index != peer.next - 1);
  if (is_late) return;
  const Index hinted = refusal.hint.term == 0 ? refusal.hint.index : log().last_within(refusal.hint).index;
  peer.next = std::max(std::min({refusal.index, hinted + 1, peer.next}), peer.match + 1);
  peer.mode = Progress::Mode::probe;
  send_entries(host, peer);
}

void Server::advance_commit(Host& host, Leader& leader) {
  Index stored = state_.commit;
  for (const Progress& member : leader.members) {
    const auto has_it = [&](NodeId voter) { return leader.find(voter)->match >= member.match; };
    if (member.match > stored && configuration().has_quorum(has_it)) stored = member.match;
  }
  // Figure 8: a later leader can still overwrite an entry of an earlier term, even on a majority.
  if (stored == state_.commit || (log().at(stored).term != state_.term && !has(Bug::commits_by_count)))
    return;

  const Index before = std::exchange(state_.commit, stored);
  if (!std::exchange(leader.has_committed, true)) host.mark(FirstCommit{log().at(stored).term, stored});
  broadcast_entries(host, leader);
  for (const PendingRead& early : std::exchange(leader.early_reads, {}))
    handle(host, early.origin, ReadRequest{early.read});
  if (log().last_change() <= stored &&
      (log().last_change() > before || (configuration().is_joint() && rules_.leaves_joint)))
    continue_change(host, leader);
}

void Server::handle(Host& host, NodeId from, const HeartbeatReply& reply) {
  auto* const leader = std::get_if<Leader>(&role_);
  Progress* const peer = leader != nullptr ? leader->find(from) : nullptr;
  if (peer == nullptr) return;
  peer->is_active = true;
  // The last message or its answer may be lost.
  const bool is_overdue =
      peer->mode == Progress::Mode::snapshot && host.now() - peer->snapshot_sent >= rules_.election_timeout;
  if (peer->mode == Progress::Mode::probing || is_overdue) peer->mode = Progress::Mode::probe;
  if (peer->match < log().last().index) send_entries(host, *peer);
  peer->read_round = std::max(peer->read_round, reply.round);
  answer_reads(host, *leader);
}

void Server::handle(Host& host, NodeId from, const ReadRequest& request) {
  auto* const leading = std::get_if<Leader>(&role_);
  if (leading == nullptr) {
    if (from == self_ && leader() != kNobody) host.send(leader(), request);
    return;
  }
  // Until then, its commit index may lack entries that the previous leader has committed.
  if (!has_committed_in_term() && !has(Bug::reads_at_once))
    return leading->early_reads.push_back({from, request.read});
  const bool is_only_voter = configuration().has_quorum([&](NodeId voter) { return voter == self_; });
  const bool asks = rules_.reads == Reads::index && !is_only_voter;
  leading->reads.push_back({from, request.read, state_.commit, asks ? ++leading->read_round : 0});
  if (asks) broadcast_heartbeat(host, *leading);
  answer_reads(host, *leading);
}

/// A majority that answers a later heartbeat proves that no newer leader had committed when the read came.
void Server::answer_reads(Host& host, Leader& leader) const {
  for (; !leader.reads.empty(); leader.reads.pop_front()) {
    const PendingRead& first = leader.reads.front();
    const auto confirms = [&](NodeId voter) {
      return voter == self_ || leader.find(voter)->read_round >= first.round;
    };
    if (!configuration().has_quorum(confirms)) return;
    const ReadAnswer answer{first.read, first.index};
    if (first.origin == self_) host.allow_read(answer);
    else host.send(first.origin, answer);
  }
}

}  // namespace netsplit::raft
