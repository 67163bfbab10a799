#pragma once
// The rules of one Raft server, without a network, a disk or a state machine.
//
// Numbers such as 5.2 are sections of Ongaro and Ousterhout, "In search of an understandable consensus
// algorithm", extended version. "Thesis" is Ongaro, "Consensus: bridging theory and practice".

#include "sim/protocols/raft/marks.hpp"

#include <list>
#include <variant>

namespace netsplit::raft {

/// A known mistake, for teaching and for testing `hunt`. Each one disables one rule.
enum class Bug : std::uint8_t {
  none,
  forgets_vote,
  counts_late_votes,
  longer_log_wins,
  commits_by_count,
  answers_before_sync,
  skips_log_check,
  always_truncates,
  trusts_commit_index,
  reads_at_once,
  changes_at_once
};

enum class Reads : std::uint8_t { index, lease };

struct Rules {
  Duration heartbeat{}, election_timeout{};
  bool has_pre_vote = false, checks_quorum = false;
  Reads reads = Reads::index;
  /// The most entries in one message.
  std::uint32_t batch = 64;
  Bug bug = Bug::none;
  /// The leader ends a joint configuration as soon as it is committed. etcd: AutoLeave.
  bool leaves_joint = true;
  /// Each newer term restarts the election timer, also if the server refuses its vote. etcd: becomeFollower.
  bool term_restarts_timer = true;
};

/// The server's only way to act.
class Host {
 public:
  virtual LocalTime now() const = 0;
  virtual Duration draw_election_timeout() = 0;
  /// A Vote and an Appended may leave only when Server::persistent() is on disk. The server also sends these
  /// two to itself, to learn of its own writes. It gets them after the current call.
  virtual void send(NodeId to, Message message) = 0;
  /// Truncate comes before the log changes, and every other mark after its change.
  virtual void mark(const Mark& mark) = 0;
  /// The read is linearizable once the state machine has applied that index.
  virtual void allow_read(const ReadAnswer& answer) = 0;

 protected:
  ~Host() = default;
};

/// The state that figure 2 keeps on disk. etcd also keeps the commit index.
struct Persistent {
  Term term = 0;
  NodeId vote = kNobody;
  Index commit = 0;
  Log log{};
};

/// The leader's knowledge of one member, which may be the leader itself.
struct Progress {
  enum class Mode : std::uint8_t {
    probe,      ///< the next message looks for the place where the logs agree
    probing,    ///< it waits for the answer to that message
    replicate,  ///< it sends entries without waiting
    snapshot,   ///< it waits for the answer to a snapshot
  };
  NodeId node;
  Index next = 1, match = 0;
  Mode mode = Mode::probe;
  LocalTime snapshot_sent{};
  /// It has answered since the last check of the quorum.
  bool is_active = false;
  std::uint64_t read_round = 0;
};

struct PendingRead {
  NodeId origin;
  OperationId read;
  Index index = 0;
  std::uint64_t round = 0;
};

struct Follower {
  NodeId leader = kNobody;
};

struct PreCandidate {
  NodeSet granted{}, refused{};
};

struct Candidate {
  NodeSet granted{}, refused{};
};

struct Leader {
  /// Sorted by node.
  std::vector<Progress> members{};
  LocalTime next_heartbeat{}, next_quorum_check{};
  NodeId transfer_to = kNobody;
  LocalTime transfer_ends{};
  bool has_committed = false;
  /// Reads that wait for the first commit of the term, and reads that wait for their round.
  std::vector<PendingRead> early_reads{};
  std::list<PendingRead> reads{};
  std::uint64_t read_round = 0;

  /// Null for a node that is no member.
  Progress* find(NodeId node);
};

using Role = std::variant<Follower, PreCandidate, Candidate, Leader>;
inline constexpr std::string_view kRoles[] = {"follower", "pre-candidate", "candidate", "leader"};

class Server {
 public:
  Server() = default;
  /// Starts as a follower.
  Server(Host& host, NodeId self, const Rules& rules, Persistent persistent);

  NodeId self() const { return self_; }
  const Role& role() const { return role_; }
  bool is_leader() const { return std::holds_alternative<Leader>(role_); }
  /// kNobody if it knows none.
  NodeId leader() const {
    const auto* const follower = std::get_if<Follower>(&role_);
    return follower != nullptr ? follower->leader : is_leader() ? self_ : kNobody;
  }
  const Persistent& persistent() const { return state_; }
  const Log& log() const { return state_.log; }
  /// The time of the last message from a leader.
  LocalTime heard_leader() const { return heard_leader_; }
  /// The host calls wake() at this time. Any call can change it.
  LocalTime next_wake() const;
  /// When the election timeout last restarted.
  LocalTime election_began() const { return election_began_; }

  void set_rules(const Rules& rules) { rules_ = rules; }
  void wake(Host& host);
  /// etcd counts ticks. A pause makes a server miss them (`by` > 0), and a start skips some (`by` < 0).
  void shift_election(Duration by) {
    election_due_ += by;
    trusts_leader_until_ += by;
  }
  /// Acts as if the election timeout had passed.
  void time_out(Host& host);
  template <class M>
  void receive(Host& host, NodeId from, const M& message) {
    const Term known = state_.term;
    if constexpr (requires { message.term; })
      if (message.term != known && !accepts_term(host, from, message, message.term)) return;
    handle(host, from, message);
    if (state_.term != known && rules_.term_restarts_timer && election_began_ != host.now())
      restart_election_timer(host);
  }
  /// Appends the command, or sends it to the leader. False if there is no leader, or during a transfer.
  bool propose(Host& host, const consensus::Command& command);
  /// Leads to Host::allow_read(), unless a message is lost or the leader changes.
  void read(Host& host, OperationId read) { handle(host, self_, ReadRequest{read}); }
  /// A follower sends these two to the leader. A refusal is a mark.
  void change_members(Host& host, std::vector<MemberChange> changes) {
    handle(host, self_, ChangeRequest{std::move(changes)});
  }
  void transfer(Host& host, NodeId target) { handle(host, self_, TransferRequest{target}); }
  void compact(Index index, consensus::Image image, std::uint32_t kept) {
    state_.log.compact(index, std::move(image), kept);
  }
  /// Takes a role without an election, for conformance cases. A leader's log must end with its own entry.
  void assume(Host& host, Role role);

 private:
  bool has(Bug bug) const { return rules_.bug == bug; }
  const Configuration& configuration() const { return state_.log.configuration(); }

  // server.cpp: terms and timers.
  bool accepts_term(Host& host, NodeId from, const Message& message, Term term);
  void answer_old_term(Host& host, NodeId from, const Message& message) const;
  void follow(Host& host, NodeId leader);
  void restart_election_timer(Host& host);
  void check_quorum(Host& host, Leader& leader);
  void handle(Host&, NodeId, const KeepAlive&) {}

  // election.cpp
  bool may_stand() const;
  void stand(Host& host, bool is_transfer);
  void ask_voters(Host& host, const RequestVote& request) const;
  void count_refusal(Host& host, NodeId from, const Vote& vote);
  void become_leader(Host& host);
  void handle(Host& host, NodeId from, const RequestVote& request);
  void handle(Host& host, NodeId from, const Vote& vote);
  void handle(Host& host, NodeId from, const TransferRequest& request);
  void handle(Host& host, NodeId from, const TimeoutNow&);

  // following.cpp
  void handle(Host& host, NodeId from, const Append& append);
  void handle(Host& host, NodeId from, const Heartbeat& heartbeat);
  void handle(Host& host, NodeId from, const InstallSnapshot& install);
  void truncate(Host& host, Index index);

  // leading.cpp
  void append(Host& host, Leader& leader, Entry entry);
  void send_entries(Host& host, Progress& peer) const;
  void broadcast_entries(Host& host, Leader& leader) const;
  void broadcast_heartbeat(Host& host, const Leader& leader) const;
  void step_back(Host& host, Progress& peer, const Appended& refusal) const;
  void advance_commit(Host& host, Leader& leader);
  bool has_committed_in_term() const { return state_.log.has({state_.term, state_.commit}); }
  void handle(Host& host, NodeId from, const Appended& answer);
  void handle(Host& host, NodeId from, const HeartbeatReply& reply);
  void handle(Host& host, NodeId, const Proposal& proposal) { propose(host, proposal.command); }
  void handle(Host& host, NodeId from, const ReadRequest& request);
  static void handle(Host& host, NodeId, const ReadAnswer& answer) { host.allow_read(answer); }
  void answer_reads(Host& host, Leader& leader) const;

  // changes.cpp
  void handle(Host& host, NodeId from, const ChangeRequest& request);
  std::optional<Refused> objection(Leader& leader, const Configuration& next) const;
  void track_members(Leader& leader) const;
  void continue_change(Host& host, Leader& leader);
  void pass_to_leader(Host& host, NodeId from, Message command) const;

  NodeId self_ = kNobody;
  Rules rules_;
  Persistent state_;
  Role role_;
  LocalTime election_began_{}, election_due_{}, heard_leader_{}, trusts_leader_until_{};
};

}  // namespace netsplit::raft
