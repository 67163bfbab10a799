#pragma once
// Selects the lines of an answer from the lines of "What happened". It quotes them, and composes no cause.

#include <cstddef>
#include <optional>
#include <set>
#include <vector>

#include "sim/explain/calm_run.hpp"
#include "sim/explain/recorded_chain.hpp"

namespace netsplit {

inline constexpr std::size_t kMostAnswerSteps = 10;

struct DecisionScope {
  /// The steps of the timeline that may be listed, and those of them that the result needs.
  std::vector<FaultId> steps{}, needed{};
  /// Marks outside of this period are listed only if they are on the chain.
  SimTime from = kForever, until = kStart;
  /// The kinds to leave out. Nothing: leave out the marks whose recorded reasons reach no fault.
  std::optional<std::set<MarkKind>> routine{};
  /// The nodes that the question names. Each of their refusals up to `until` is listed or counted.
  NodeSet named{};
  /// The parts of a time. A line that ends one of them names its settings.
  std::vector<causes::DurationPart> waits{};
  /// For a question about a mark: its position. The lines of the chain then have no other marks. Only earlier
  /// decisions of other kinds are added, if a needed step led to them.
  std::optional<std::uint32_t> asked_mark{};
};

struct Decisions {
  /// Both are in the order of time. `listed` has at most kMostAnswerSteps.
  std::vector<AnswerStep> listed{}, rest{};
  /// The position in `listed` of the highlighted line that says most. Nothing if no line is highlighted.
  std::optional<std::size_t> quoted{};
};

/// Keeps the first line of each kind for each node, with a count. The lines of the chain and the refusals get
/// their places first. O(n log n) in the marks.
Decisions select_decisions(const Simulation& simulation, const Story& story, const RecordedChain& chain,
                           const DecisionScope& scope);

}  // namespace netsplit
