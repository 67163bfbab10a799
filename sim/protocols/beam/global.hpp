#pragma once
// Erlang's module `global`: the full mesh, names for all nodes, and the prevention of overlapping partitions.
// Source: Erlang/OTP 25.2.3, global.erl.

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "sim/protocols/beam/processes.hpp"

namespace netsplit::erlang {

class Global {
 public:
  void on_nodeup(Runtime node, NodeId peer);
  /// `mark` says why the connection or the attempt has ended.
  void on_down(Runtime node, const LinkEvent& event, MarkId mark);
  void register_name(Ctx& ctx, const Registration& registration);
  void forget_process(const Pid& pid);

  void on(Runtime node, NodeId from, const GlobalCall& call);
  void on(Runtime node, NodeId from, const GlobalReply& reply);
  void on(Runtime node, NodeId from, const InitConnect&);
  void on(Runtime node, NodeId from, const LockSet& lock);
  void on(Runtime node, NodeId from, const Exchange& exchange);
  void on(Runtime node, NodeId from, const Resolved& resolved);
  void on(Runtime node, NodeId from, const NewNodes& news);
  void on(Runtime node, NodeId from, const InSync&);
  void on(Runtime node, NodeId from, const LostConnection& report);
  void on(Runtime node, NodeId from, const RemoveConnection& request);
  void wake_registrar() { registrar_state_ = RegistrarState::idle; }
  void wake_locker(Ctx& ctx);
  /// Lets the registrar and the locker continue until both wait. Each handler ends with it.
  void advance(Runtime node);

  const std::map<Label, Registration>& names() const { return names_; }
  /// Tells the run which names this node's own processes have gained or lost since the last call.
  void report_own_names(Ctx& ctx);
  const NodeSet& known() const { return known_; }
  /// The mark with which this node asked the peer to disconnect. Nothing if it has not.
  std::optional<MarkId> expulsion_of(NodeId peer) const;

 private:
  /// The merging of this node's partition with that of a newly connected node.
  struct Session {
    std::uint32_t number = 0;
    /// The peer has sent init-connect.
    bool is_pending = false;
    bool is_locked = false;
    std::optional<std::vector<Registration>> his_names{};
    std::optional<NameChanges> own_changes{};
    std::optional<Resolved> his_result{};
  };
  /// Calls of several nodes, one round after another. A round ends when each node has answered or is lost.
  struct Rounds {
    struct Round {
      GlobalCall::Kind kind;
      NodeSet nodes;
    };
    GlobalCall call{};
    std::list<Round> next{};
    NodeSet awaited{};
    /// The nodes to unlock: all that were asked for the lock, or after a refusal those that granted it.
    NodeSet asked{}, granted{};
    bool is_refused = false;
  };
  enum class RegistrarState : std::uint8_t { idle, locking, backing_off, sleeping, finishing };
  enum class LockerState : std::uint8_t {
    idle,
    offering,
    answering,
    awaiting_partner,
    exchanging,
    unlocking
  };

  // global.cpp: the mesh and the names

  void begin_session(Runtime node, NodeId peer);
  void end_session(NodeId peer);
  bool is_potentially_known(NodeId peer) const;
  void continue_session(Runtime node, NodeId peer);
  /// Returns the changes for this partition and those for the other one.
  std::pair<NameChanges, NameChanges> compare_names(Runtime node, NodeId peer,
                                                    const std::vector<Registration>& his);
  void apply(Runtime node, const NameChanges& changes);
  void learn(Runtime node, const NodeSet& nodes);
  void forget(NodeId peer);
  void report_loss(Runtime node, NodeId peer, MarkId mark);
  void broadcast(Runtime node, const LostConnection& report, NodeId except);

  // global_lock.cpp: the lock, and the two processes that take it

  bool serve(Runtime node, NodeId from, const GlobalCall& call);
  void release_lock_of(NodeId peer);
  Rounds& rounds_of(Agent agent) { return agent == Agent::registrar ? registrar_ : locker_; }
  /// Starts the next rounds. Returns whether all have ended.
  bool run_rounds(Runtime node, Rounds& rounds);
  static void plan_unlock(const Ctx& ctx, Rounds& rounds, const NodeSet& nodes);
  /// These return whether they have changed their state.
  bool step_registrar(Runtime node);
  bool step_locker(Runtime node);
  bool step_idle_locker(Runtime node);
  void lock_partition(const Ctx& ctx, NodeId partner, LockerState state);
  NodeSet candidates() const;

  /// The other nodes of this partition. A connection to one of them may still be pending.
  NodeSet known_;
  /// Those of them for which a failed attempt counts as a lost connection.
  NodeSet syncing_;
  std::map<NodeId, Session> sessions_;
  /// Nodes whose init-connect came while they had no session.
  NodeSet early_;
  std::uint32_t last_number_ = 0;
  std::map<Label, Registration> names_;
  /// The sorted hashes of the own names that report_own_names() has last reported.
  std::vector<std::int64_t> held_names_;
  bool have_names_changed_ = false;
  /// Nodes whose loss this node will not report, each with the mark that began their removal.
  std::map<NodeId, MarkId> removing_;
  /// By reporter and lost node: the creation and number of the last report.
  std::map<std::pair<NodeId, NodeId>, std::pair<std::uint32_t, std::uint32_t>> reports_;

  LockId lock_;
  /// Sorted. Empty: the lock is free.
  std::vector<std::pair<NodeId, Agent>> lock_holders_;

  Rounds registrar_, locker_;
  RegistrarState registrar_state_ = RegistrarState::idle;
  std::list<std::pair<OperationId, Registration>> registrations_;
  std::uint32_t retries_ = 0;
  bool is_name_granted_ = false;

  LockerState locker_state_ = LockerState::idle;
  NodeId partner_ = kNobody;
  std::uint32_t partner_session_ = 0;
  std::list<std::pair<NodeId, LockSet>> mailbox_;
  /// Each message to the locker restarts its wait.
  bool restarts_wait_ = false, has_just_synced_ = false;
};

}  // namespace netsplit::erlang
