// Terms and timers: the rules for all roles (5.1).
#include "sim/protocols/raft/server.hpp"

namespace netsplit::raft {

Progress* Leader::find(NodeId node) {
  const auto found = std::partition_point(members.begin(), members.end(),
                                          [&](const Progress& member) { return member.node < node; });
  return found != members.end() && found->node == node ? &*found : nullptr;
}

Server::Server(Host& host, NodeId self, const Rules& rules, Persistent persistent)
    : self_(self),
      rules_(rules),
      state_(std::move(persistent)),
      heard_leader_(host.now()),
      trusts_leader_until_(heard_leader_ + rules.election_timeout) {
  if (has(Bug::forgets_vote)) state_.vote = kNobody;
  restart_election_timer(host);
}

void Server::assume(Host& host, Role role) {
  role_ = std::move(role);
  if (is_leader() || std::holds_alternative<Candidate>(role_)) state_.vote = self_;
  if (!is_leader()) return;
  state_.log.truncate(log().last().index - 1);
  become_leader(host);
}

/// Handles a term that differs from the server's own. Returns whether the message still counts.
bool Server::accepts_term(Host& host, NodeId from, const Message& message, Term term) {
  const auto* const request = std::get_if<RequestVote>(&message);
  const auto* const vote = std::get_if<Vote>(&message);
  if (term < state_.term) {
    answer_old_term(host, from, message);
    return vote != nullptr && has(Bug::counts_late_votes);
  }
  // Thesis 4.2.3: a server that hears its leader lets no candidate disturb it.
  const bool hears_leader = is_leader() || (leader() != kNobody && host.now() < trusts_leader_until_);
  if (request != nullptr && !request->is_transfer && rules_.checks_quorum && hears_leader) {
    host.mark(VoteIgnored{from, leader()});
    return false;
  }
  // Thesis 9.6: the term of a pre-vote has not begun.
  if (request != nullptr ? request->is_pre_vote : vote != nullptr && vote->is_pre_vote && vote->is_granted)
    return true;

  state_.term = term;
  state_.vote = kNobody;
  if (is_leader()) host.mark(Deposed{term, from});
  follow(host, kNobody);
  return true;
}

/// As in etcd, only a sender that could not learn of the newer term from a request for votes gets an answer.
void Server::answer_old_term(Host& host, NodeId from, const Message& message) const {
  const bool is_from_leader =
      std::holds_alternative<Append>(message) || std::holds_alternative<Heartbeat>(message);
  if (is_from_leader && (rules_.checks_quorum || rules_.has_pre_vote || !may_stand()))
    host.send(from, Appended{state_.term});
  if (const auto* request = std::get_if<RequestVote>(&message); request != nullptr && request->is_pre_vote)
    host.send(from, Vote{.term = state_.term, .is_pre_vote = true});
}

/// A server that learns of no leader keeps its election timer. receive() restarts it for a newer term.
void Server::follow(Host& host, NodeId leader) {
  if (leader != kNobody || is_leader()) {
    heard_leader_ = host.now();
    trusts_leader_until_ = heard_leader_ + rules_.election_timeout;
    restart_election_timer(host);
  }
  role_ = Follower{leader};
}

void Server::restart_election_timer(Host& host) {
  election_began_ = host.now();
  election_due_ = host.now() + host.draw_election_timeout();
}

LocalTime Server::next_wake() const {
  const auto* const leader = std::get_if<Leader>(&role_);
  return leader != nullptr ? leader->next_heartbeat : election_due_;
}

void Server::wake(Host& host) {
  const LocalTime now = host.now();
  if (now < next_wake()) return;
  auto* const leader = std::get_if<Leader>(&role_);
  if (leader == nullptr) return time_out(host);
  // etcd counts ticks, and a paused process misses them.
  leader->next_quorum_check += now - leader->next_heartbeat;
  leader->next_heartbeat = now + rules_.heartbeat;
  if (now >= leader->transfer_ends && leader->transfer_to != kNobody)
    host.mark(TransferFailed{std::exchange(leader->transfer_to, kNobody)});
  if (now >= leader->next_quorum_check) check_quorum(host, *leader);
  if (is_leader()) broadcast_heartbeat(host, *leader);
}

/// Thesis 6.2.
void Server::check_quorum(Host& host, Leader& leader) {
  leader.next_quorum_check = host.now() + rules_.election_timeout;
  NodeSet silent;
  for (Progress& member : leader.members)
    if (!std::exchange(member.is_active, false) && member.node != self_ &&
        configuration().is_voter(member.node))
      silent.push_back(member.node);
  if (!rules_.checks_quorum ||
      configuration().has_quorum([&](NodeId node) { return !contains(silent, node); }))
    return;
  follow(host, kNobody);
  host.mark(shortage<LostQuorum>(configuration(), silent));
}

}  // namespace netsplit::raft
