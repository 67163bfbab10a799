#pragma once
// Completes an analysis with its chain of marks, and with the gaps that the chain leaves.

#include <cstddef>

#include "sim/causes/analysis.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::causes {

inline constexpr Text kGapUnlinked{"Gap: nothing records that these events decided the result.",
                                   "Laguna: no consta que estos eventos decidieran el resultado."};
inline constexpr Text kGapLasts{"Gap: nothing records why the state lasted after that.",
                                "Laguna: no consta por qué el estado duró después de eso."};

struct JudgedExpectation {
  const Simulation& simulation;
  const Story& story;
  std::size_t index = 0;
};

/// Whether the chain only shows how a state began, before its time and without a fault. The state may then
/// last for another reason. Requires a witness.
bool begins_too_early(const WhyChain& chain, const Judgement& judgement);

/// Adds the steps, faults, marks and gaps of `result.chain`.
void finish_with_chain(Analysis& result, const JudgedExpectation& judged, const Confirmed& confirmed);

}  // namespace netsplit::causes
