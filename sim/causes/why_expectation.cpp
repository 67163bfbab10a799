// The analysis of an expectation as one chain, for reports and for users of the library.

#include "sim/causes/analysis.hpp"

namespace netsplit {

WhyChain why_expectation(const Simulation& simulation, const Story& story, std::size_t index,
                         const std::vector<FaultId>* to_blame) {
  return causes::analyse(simulation, story, index,
                         {to_blame == nullptr ? std::vector<FaultId>() : *to_blame, to_blame})
      .as_chain();
}

}  // namespace netsplit
