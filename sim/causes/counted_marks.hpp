#pragma once
// Explains numbers whose changes are marks.

#include <cstddef>

#include "sim/causes/walk/groups.hpp"
#include "sim/causes/why.hpp"

namespace netsplit::causes {

/// The chain of a mark that the expectation counts, that belongs to its total, or that discarded its write.
/// Empty if there is no such mark. O(n) in the story's marks.
WhyChain why_counted(const Simulation& simulation, const Story& story, std::size_t expectation);

struct NumberPaths {
  const Shortfall& shortfall;
  /// Must not be empty.
  const Groups& groups;
};
/// The chain that belongs beside the paths of a number. `of_state` is the result of why_state(). It stays
/// only if its mark is counted, or came with the first change of a group. May be empty.
WhyChain why_number(const Simulation& simulation, const Story& story, const Walker& walker,
                    std::size_t expectation, const NumberPaths& paths, WhyChain of_state);

}  // namespace netsplit::causes
