#pragma once
// Explains a state that is missing, late or never ends, from the marks that declare it as withheld.

#include "sim/causes/analysis.hpp"

namespace netsplit::causes {

struct Withholding {
  /// Begins at the last refusal that still stands. Without one, it names the nodes that should have decided
  /// and did not run. Empty if there is neither.
  WhyChain refusal{};
  /// Names another node that has the wanted role. It explains less than any recorded path. May be empty.
  WhyChain holder{};
};

/// Requires a failed expectation with a witness. O(marks).
Withholding why_withheld(const Simulation& simulation, const Story& story, std::size_t expectation,
                         const Confirmed& confirmed);

}  // namespace netsplit::causes
