// Elections (5.2, 5.4.1), pre-votes (thesis 9.6) and the transfer of leadership (thesis 3.10).
#include "sim/protocols/raft/server.hpp"

namespace netsplit::raft {

/// Thesis 4.2.2: the cluster may need a removed server until its removal is committed.
bool Server::may_stand() const {
  return configuration().is_voter(self_) || log().configuration_at(state_.commit).is_voter(self_);
}

void Server::time_out(Host& host) {
  if (is_leader()) return;
  restart_election_timer(host);
  if (!may_stand()) return follow(host, kNobody);
  if (!rules_.has_pre_vote) return stand(host, false);
  const bool is_repeated = std::holds_alternative<PreCandidate>(role_);
  role_ = PreCandidate{};
  if (!is_repeated) host.mark(PreVote{state_.term + 1});
  ask_voters(host, {.term = state_.term + 1, .last = log().last(), .is_pre_vote = true});
  handle(host, self_, Vote{.term = state_.term + 1, .is_granted = true, .is_pre_vote = true});
}

void Server::stand(Host& host, bool is_transfer) {
  ++state_.term;
  state_.vote = self_;
  role_ = Candidate{};
  restart_election_timer(host);
  host.mark(Campaign{state_.term, rules_.has_pre_vote && !is_transfer});
  ask_voters(host, {.term = state_.term, .last = log().last(), .is_transfer = is_transfer});
  host.send(self_, Vote{.term = state_.term, .is_granted = true});
}

void Server::ask_voters(Host& host, const RequestVote& request) const {
  for (const NodeId voter : set_union(configuration().voters, configuration().old_voters))
    if (voter != self_) host.send(voter, request);
}

void Server::handle(Host& host, NodeId from, const RequestVote& request) {
  const bool is_free =
      request.term > state_.term || state_.vote == from || (state_.vote == kNobody && leader() == kNobody);
  const bool is_up_to_date =
      has(Bug::longer_log_wins) ? request.last.index >= log().last().index : request.last >= log().last();
  const bool grants = is_free && is_up_to_date;
  if (grants && !request.is_pre_vote) {
    restart_election_timer(host);
    if (std::exchange(state_.vote, from) != from) host.mark(Voted{state_.term, from});
  }
  if (is_free && !is_up_to_date) host.mark(VoteRefused{from});
  host.send(from, Vote{grants ? request.term : state_.term, grants, request.is_pre_vote});
}

/// As in etcd, a candidate follows as soon as it cannot win. In a joint configuration, one lost half is
/// enough.
void Server::count_refusal(Host& host, NodeId from, const Vote& vote) {
  const auto loses = [&](auto* asking) {
    if (asking == nullptr || vote.term != state_.term || contains(asking->granted, from)) return false;
    insert(asking->refused, from);
    return !configuration().has_quorum([&](NodeId voter) { return !contains(asking->refused, voter); });
  };
  if (vote.is_pre_vote ? loses(std::get_if<PreCandidate>(&role_)) : loses(std::get_if<Candidate>(&role_)))
    follow(host, kNobody);
}

void Server::handle(Host& host, NodeId from, const Vote& vote) {
  if (!vote.is_granted) return count_refusal(host, from, vote);
  // Its own vote arrives when its term is on disk.
  const auto wins = [&](NodeSet& granted) {
    insert(granted, from);
    return contains(granted, self_) &&
           configuration().has_quorum([&](NodeId node) { return contains(granted, node); });
  };
  if (vote.is_pre_vote) {
    auto* const asking = std::get_if<PreCandidate>(&role_);
    if (asking != nullptr && vote.term == state_.term + 1 && wins(asking->granted)) stand(host, false);
  } else if (auto* const candidate = std::get_if<Candidate>(&role_);
             candidate != nullptr && wins(candidate->granted)) {
    host.mark(Elected{state_.term, candidate->granted});
    become_leader(host);
  }
}

/// 8: the empty entry lets the leader commit the entries of earlier terms.
void Server::become_leader(Host& host) {
  role_ = Leader{.next_heartbeat = host.now() + rules_.heartbeat,
                 .next_quorum_check = host.now() + rules_.election_timeout};
  Leader& leader = std::get<Leader>(role_);
  append(host, leader, {});
  for (Progress& member : leader.members) member.is_active = false;
}

void Server::handle(Host& host, NodeId from, const TransferRequest& request) {
  auto* const leader = std::get_if<Leader>(&role_);
  if (leader == nullptr) return pass_to_leader(host, from, request);
  if (!configuration().is_voter(request.target))
    return host.mark(Refused{.reason = Refused::Reason::no_voter, .target = request.target});
  if (leader->transfer_to == request.target) return;
  leader->transfer_to = request.target == self_ ? kNobody : request.target;
  if (leader->transfer_to == kNobody) return;
  leader->transfer_ends = host.now() + rules_.election_timeout;
  host.mark(Transfer{request.target});
  Progress& target = *leader->find(request.target);
  if (target.match == log().last().index) host.send(target.node, TimeoutNow{state_.term});
  else send_entries(host, target);
}

void Server::handle(Host& host, NodeId, const TimeoutNow&) {
  if (std::holds_alternative<Follower>(role_) && configuration().is_voter(self_)) stand(host, true);
}

}  // namespace netsplit::raft
