#pragma once
// The service of a replicated log: all nodes apply the same commands in the same order.

#include "sim/base/ids.hpp"
#include "sim/base/shared.hpp"
#include "sim/base/time.hpp"
#include "sim/node/list.hpp"

#include <cstdint>
#include <string_view>
#include <vector>

namespace netsplit::consensus {

/// A client's write. The log only compares its operation.
struct Command {
  NodeId client = kNobody;
  OperationId operation{};
  /// The oldest operation for which the client still waits.
  OperationId oldest{};
  std::int64_t key = 0, value = 0;
};

/// The content of a state machine, in a format of its own. Empty: the initial state.
using Image = Shared<std::vector<std::int64_t>>;

/// Request: append a command. It may be lost without notice.
struct Propose {
  static constexpr std::string_view name = "propose";
  Command command;
  /// A node without a leader holds the command until then.
  LocalTime deadline{};
};

/// Request: indicate Readable as soon as a local read is linearizable.
struct AskToRead {
  static constexpr std::string_view name = "ask-to-read";
  OperationId operation;
  /// Only `why` uses it.
  std::int64_t key = 0;
  LocalTime deadline{};
  /// Readable then follows at once, and promises nothing.
  bool may_be_stale = false;
};

/// Request: the answer to WantImage.
struct SaveImage {
  static constexpr std::string_view name = "save-image";
  std::uint64_t index = 0;
  Image image;
};

/// Indication: apply this command. A restart repeats the commands since the last image.
struct Apply {
  static constexpr std::string_view name = "apply";
  Command command;
};

/// Indication: the state machine has every write that ended before this read began.
struct Readable {
  static constexpr std::string_view name = "readable";
  OperationId operation;
};

/// Indication: the log needs an image of the state machine, to drop old entries.
struct WantImage {
  static constexpr std::string_view name = "want-image";
  std::uint64_t index = 0;
};

/// Indication: replace the state machine.
struct LoadImage {
  static constexpr std::string_view name = "load-image";
  Image image;
};

/// Indication: a leader has overwritten an applied command. This needs a bug or a lost disk.
struct Overwritten {
  static constexpr std::string_view name = "overwritten";
  Command command;
};

/// Indication: this node has learned of another leader, or has lost its leader.
struct LeaderChanged {
  static constexpr std::string_view name = "leader-changed";
  bool is_self = false;
  Duration election_timeout{0};
};

class Service {
 public:
  static constexpr std::string_view name = "consensus";
  using Requests = List<Propose, AskToRead, SaveImage>;
  using Indications = List<Apply, Readable, WantImage, LoadImage, Overwritten, LeaderChanged>;

  /// False for a learner and for a node outside the cluster.
  virtual bool is_voter() const = 0;

 protected:
  ~Service() = default;
};

}  // namespace netsplit::consensus
