// The follower's part of replication (5.3) and of snapshots (7).
#include "sim/protocols/raft/server.hpp"

namespace netsplit::raft {

void Server::handle(Host& host, NodeId from, const Append& append) {
  if (is_leader()) return;
  follow(host, from);
  Index index = append.previous.index;
  // A planted bug can commit a wrong entry, which the paper's rule then overwrites.
  const Index settled = std::max(log().snapshot().last.index, has(Bug::none) ? state_.commit : 0);
  if (index < settled) return host.send(from, Appended{state_.term, true, state_.commit});
  if (has(Bug::skips_log_check) ? !log().covers(index) : !log().has(append.previous))
    return host.send(from, Appended{state_.term, false, index, log().last_within(append.previous)});

  // A late message must not shorten the log, so only a conflict removes entries.
  for (const Entry& entry : append.entries) {
    if (log().has({entry.term, ++index})) continue;
    truncate(host, index - 1);
    state_.log.append(entry);
  }
  if (has(Bug::always_truncates)) truncate(host, index);
  // The entries after this message may still be those of another leader.
  const Index agreed = has(Bug::trusts_commit_index) ? log().last().index : index;
  state_.commit = std::max(state_.commit, std::min(append.commit, agreed));
  host.send(from, Appended{state_.term, true, index});
}

void Server::truncate(Host& host, Index index) {
  if (index >= log().last().index) return;
  host.mark(Truncate{index, log().last().index - index, leader()});
  state_.log.truncate(index);
  state_.commit = std::min(state_.commit, index);
}

void Server::handle(Host& host, NodeId from, const Heartbeat& heartbeat) {
  if (is_leader()) return;
  follow(host, from);
  if (heartbeat.commit > log().last().index && has(Bug::none)) return host.mark(LogLost{});
  state_.commit = std::max(state_.commit, std::min(heartbeat.commit, log().last().index));
  host.send(from, HeartbeatReply{state_.term, heartbeat.round});
}

void Server::handle(Host& host, NodeId from, const InstallSnapshot& install) {
  if (is_leader()) return;
  follow(host, from);
  const Position last = install.snapshot.last;
  if (last.index > state_.commit) {
    state_.commit = last.index;
    if (!log().has(last)) {
      state_.log = Log(install.snapshot);
      host.mark(Installed{last.index});
    }
  }
  host.send(from, Appended{state_.term, true, state_.commit});
}

}  // namespace netsplit::raft
