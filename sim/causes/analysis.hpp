#pragma once
// The causes of an expectation's verdict, as a value. `why` prints it, and `why --json` has the same content.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/cause_note.hpp"
#include "sim/causes/why.hpp"

namespace netsplit::causes {

/// A change of the scenario that may cure a failure. Only a repeated run can tell.
struct Lever {
  enum class Kind : std::uint8_t { raise, lower, speed, bandwidth };
  Kind kind = Kind::raise;
  /// `raise` and `lower` change that parameter of a layer.
  LayerId layer = kNoLayer;
  std::string setting{};
  /// For `speed`, a group of nodes. For `bandwidth`, the two ends of a link.
  NodeSet nodes{}, peers{};
  /// `lower` begins with this value if the parameter is 0, which means "off".
  Duration if_off{0};

  friend bool operator==(const Lever&, const Lever&) = default;
};

struct Analysis {
  /// A row of the cause graph, or a step of a chain of marks.
  struct Step {
    RowId row = kNoRow, parent = kNoRow;
    std::string kind;
    SimTime time{};
    /// The time since its parent.
    Duration duration{0};
    /// The number of its message, timer or step in the trace.
    EventId event = kNoEvent;
    /// Names. Each may be empty.
    std::string node{}, resource{}, step{};
  };
  struct Event {
    SimTime time{};
    UserText text;
    std::vector<UserText> remarks{};
    FaultId fault = kNoFault;
  };
  struct Part {
    Duration time{0};
    UserText where;
  };
  /// Contributions whose paths have the same end.
  struct Group {
    std::string end;
    std::int64_t amount = 0;
    std::string resource{}, step{};
    std::vector<std::string> nodes{};
    /// The amount with its share, and the cause as a clause.
    UserText size{}, says{};
    /// The rows of one example, from its beginning. Only the first kShown groups have one.
    std::vector<RowId> path{};
    /// The end of that example's path: its time, its event and its message. The last two may be none.
    SimTime time{};
    EventId event = kNoEvent, message = kNoEvent;
    /// The steps of the timeline that acted on the example, and its marks as positions in Story::marks().
    std::vector<FaultId> faults{};
    std::vector<std::uint32_t> marks{};
    /// For a latency: the example's, and where its time went.
    Duration took{0};
    std::vector<Part> parts{};
  };
  static constexpr std::size_t kShown = 3;
  struct Bottleneck {
    std::string resource, node, peer, setting;
    /// Sentences about its load.
    UserText load{};
  };
  /// Something that the recorded edges do not explain.
  struct Gap {
    /// "handler", "step", "unchanged" or "unrecorded".
    std::string kind;
    UserText says;
    std::string protocol{}, handler{}, step{};
  };

  /// What the amounts count, as a word for programs and as a sentence.
  std::string counted{};
  UserText summary{};
  std::vector<Group> groups{};
  /// The sum of the groups after the first kShown. Empty if there are none.
  UserText rest{};
  /// The marks that led to a state. May be empty.
  WhyChain chain{};
  std::vector<Step> steps{};
  std::optional<Bottleneck> bottleneck{};
  std::vector<Gap> gaps{};
  /// The most promising comes first.
  std::vector<Lever> levers{};
  /// The steps of the timeline that lie on a path, ascending.
  std::vector<FaultId> faults{};
  /// The marks on the paths, as positions in Story::marks().
  std::vector<std::uint32_t> marks{};
  /// The time of the first contribution that the graph lacks.
  std::optional<SimTime> first_unrecorded{};
  /// The largest group in one clause. Empty if the chain says it all, or if that group explains nothing.
  UserText reason{};
  /// `reason` as a chain, with the marks or the fault before it.
  WhyChain chain_of_reason{};

  /// The answer as one chain: the marks, or else the example of the largest group.
  WhyChain as_chain() const { return chain.steps.empty() && !reason.empty() ? chain_of_reason : chain; }
};

/// What the runs without each step have shown.
struct Confirmed {
  /// The expectation holds without any one of these. A step that only touches a path is shown if it is here.
  std::vector<FaultId> needed{};
  /// As for why_expectation().
  const std::vector<FaultId>* to_blame = nullptr;
  /// Without one of these it still fails, but its number is less than half. They are shown too.
  std::vector<FaultId> weighty{};
  /// For the run without deadlines: the deadline that the expectation missed.
  std::optional<SimTime> deadline{};
};

/// Requires a finished run. O(n) in the rows of the story's graph.
Analysis analyse(const Simulation& simulation, const Story& story, std::size_t expectation,
                 const Confirmed& confirmed = {});

/// The steps of a chain from the cause to the effect. A fault that stopped messages gets an event of its own.
std::vector<Analysis::Event> events_of(const WhyChain& chain, const Story& story, const Blueprint& blueprint);

/// The chain of marks that led to the state in which an expectation was judged. Empty if there is none.
WhyChain why_state(const Simulation& simulation, const Story& story, std::size_t index,
                   const std::vector<FaultId>* to_blame = nullptr);

}  // namespace netsplit::causes
