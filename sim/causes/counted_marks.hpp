#pragma once
// Explains numbers whose changes are marks.

#include <cstddef>

#include "sim/causes/why.hpp"

namespace netsplit::causes {

/// The chain of a mark that the expectation counts, that belongs to its total, or that discarded its write.
/// Empty if there is no such mark. O(n) in the story's marks.
WhyChain why_counted(const Simulation& simulation, const Story& story, std::size_t expectation);

}  // namespace netsplit::causes
