// Changes of members (6; thesis, chapter 4). A configuration applies as soon as it is in the log.
#include "sim/protocols/raft/server.hpp"

namespace netsplit::raft {

void Server::pass_to_leader(Host& host, NodeId from, Message command) const {
  if (from != self_) return;
  if (leader() == kNobody) host.mark(Refused{Refused::Reason::no_leader});
  else host.send(leader(), std::move(command));
}

void Server::handle(Host& host, NodeId from, const ChangeRequest& request) {
  auto* const leader = std::get_if<Leader>(&role_);
  if (leader == nullptr) return pass_to_leader(host, from, request);
  const Configuration settled = configuration().leave_joint().value_or(configuration());
  auto next = settled.change_directly(request.changes);
  if (!next) next = settled.enter_joint(request.changes);
  if (!next) return host.mark(LastVoter{});
  // Several servers may have passed the same command on.
  if (*next == settled && (log().last_change() > state_.commit || configuration().is_joint())) return;
  if (const auto refusal = objection(*leader, *next)) return host.mark(*refusal);
  host.mark(ChangeBegun{next->voters});
  append(host, *leader, {.configuration = std::make_shared<const Configuration>(std::move(*next))});
}

std::optional<Refused> Server::objection(Leader& leader, const Configuration& next) const {
  using Reason = Refused::Reason;
  // Erratum to thesis 4.1: an earlier leader may have begun a change that this log lacks.
  if (!has_committed_in_term() && !has(Bug::changes_at_once)) return Refused{Reason::new_leader};
  if (log().last_change() > state_.commit || configuration().is_joint() || leader.transfer_to != kNobody)
    return Refused{Reason::busy};
  if (next == configuration()) return Refused{Reason::no_change};
  // etcd: readyPercent.
  for (const NodeId promoted : set_intersection(next.voters, configuration().learners))
    if (10 * leader.find(promoted)->match < 9 * state_.commit) return Refused{Reason::behind, promoted};
  return {};
}

/// A removed server gets entries until its removal is committed, so that it usually learns of it.
void Server::track_members(Leader& leader) const {
  std::vector<Progress> members;
  for (const NodeId node :
       set_union(configuration().members(), log().configuration_at(state_.commit).members())) {
    const Progress* const known = leader.find(node);
    members.push_back(
        known != nullptr ? *known : Progress{.node = node, .next = log().last().index, .is_active = true});
  }
  leader.members = std::move(members);
  if (!configuration().is_voter(leader.transfer_to)) leader.transfer_to = kNobody;
}

/// Requires that the newest configuration is committed. It may end the leader's role.
void Server::continue_change(Host& host, Leader& leader) {
  if (auto next = configuration().leave_joint())
    return append(host, leader, {.configuration = std::make_shared<const Configuration>(std::move(*next))});
  track_members(leader);
  host.mark(MembersChanged{configuration().voters, configuration().learners.size()});
  if (configuration().is_voter(self_)) return;
  follow(host, kNobody);
  host.mark(Resigned{});
}

}  // namespace netsplit::raft
