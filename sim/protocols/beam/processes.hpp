#pragma once
// The processes of an Erlang node: their pids and names, messages, calls, links and monitors.

#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/protocols/beam/commands.hpp"
#include "sim/protocols/beam/distribution.hpp"

namespace netsplit::erlang {

/// Positions in Beam::operations.
enum class Operation : std::uint8_t { ping, connect, call, register_name };

/// What the parts of a node need during one handler.
struct Runtime {
  Ctx& ctx;
  Distribution& distribution;
};

class Processes {
 public:
  /// The newest process that a timeline calls so. Starts it if there is none.
  Pid find_or_spawn(const Ctx& ctx, Label label);

  void run(Runtime node, const DoPing& ping);
  void run(Runtime node, const DoConnect& connect);
  void run(Runtime node, const DoCall& call);
  void run(Runtime node, const DoSend& send);
  void run(Runtime node, const DoSpawn& command);
  void run(Runtime node, const DoKill& kill);
  void run(Runtime node, const DoMonitor& monitor);
  void run(Runtime node, const DoLink& link);
  /// `owner` is null if the global name is not registered.
  void send_global(Runtime node, const DoSendGlobal& send, const Pid* owner);
  void register_locally(const Ctx& ctx, Label label);

  void on(Runtime node, NodeId from, const Message& message);
  void on(Runtime node, NodeId from, const Request& request);
  void on(Runtime node, NodeId from, const Reply& reply);
  void on(Runtime node, NodeId from, const SpawnRequest& request);
  void on(Runtime node, NodeId from, const SpawnReply& reply);
  void on(Runtime node, NodeId from, const Watch& watch);
  void on(Runtime node, NodeId from, const ProcessDown& down);
  void on(Runtime node, NodeId from, const Conflict& conflict);
  void on_up(Ctx& ctx, NodeId peer);
  /// A connection, or an attempt to open one, has ended. `mark` says why.
  void on_down(Runtime node, NodeId peer, MarkId mark);
  void on_call_timeout(Ctx& ctx, OperationId call);

  /// Adds the processes, their links and their monitors.
  void show(Badge& b) const;
  std::size_t count() const { return processes_.size(); }
  std::uint64_t received() const { return received_; }
  std::uint64_t discarded() const { return discarded_; }

 private:
  struct Process {
    Label label;
    bool is_registered = false;
  };
  /// One end of a monitor or a link.
  struct Tie {
    /// The process at this end. 0 for a monitor that this node has set.
    std::uint32_t process = 0;
    NodeId peer;
    /// The name of the process at the other end, if this end knows it.
    Label other{};
    std::uint32_t reference = 0;
    bool is_link = false, is_origin = false;
  };
  struct Awaited {
    NodeId peer;
    Operation operation = Operation::ping;
    LocalTime since{};
  };

  Pid spawn(const Ctx& ctx, Label label);
  /// The number of the process. 0 if there is none.
  std::uint32_t find(const Target& target) const;
  /// With the pid that this node has. Without a pid if it has none.
  Target target_of(NodeId node, Label label) const;
  OperationId await(Ctx& ctx, NodeId peer, Operation operation);
  void complete(Ctx& ctx, OperationId id, Outcome outcome);
  void discard(Ctx& ctx, Label process, const Text& why);
  void watch(Runtime node, const Tie& tie);
  void fire(Runtime node, const Tie& tie, ExitReason reason, MarkId mark);
  void end_process(Runtime node, std::uint32_t process, ExitReason reason, const Because& because);

  std::uint32_t creation_ = 0, last_number_ = 0;
  std::map<std::uint32_t, Process> processes_;
  /// The pids that this node has, by node and label. They may be stale.
  std::map<std::pair<NodeId, Label>, Pid> pids_;
  std::map<Label, std::uint32_t> registered_;
  std::vector<Tie> ties_;
  std::map<OperationId, Awaited> awaited_;
  std::uint64_t received_ = 0, discarded_ = 0;
  /// The processes whose last message was discarded, sorted.
  std::vector<Label> discarding_;
};

}  // namespace netsplit::erlang
