#pragma once
// Describes how an expectation's result changes when each fault is left out.

#include <cstddef>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/explain/reruns.hpp"

namespace netsplit {

/// Whether the step ends a fault, as `heal` and `restart` do.
bool is_repair(FaultId step, const Blueprint& blueprint);
/// Leaves out the repairs, unless there is no other cause. A fault with `for` includes its end too.
std::vector<FaultId> without_repairs(std::vector<FaultId> causes, const Blueprint& blueprint);

/// "Tested: without «cut», OUTCOME." Requires at least one fault.
UserText cause_text(const std::vector<UserText>& faults, const Text& outcome);

/// Names the faults without which the verdict or its value is different. Otherwise says that no fault makes a
/// difference, or that the runs were skipped.
std::vector<UserText> without_each_fault(const Simulation& simulation, std::size_t expectation,
                                         const OtherRuns& others);

/// The steps without which the expectation has the other verdict.
std::vector<FaultId> needed_steps(const Simulation& simulation, std::size_t expectation,
                                  const OtherRuns& others);

/// The steps without which the first number that the expectation reads is less than half.
std::vector<FaultId> weighty_steps(const Simulation& simulation, std::size_t expectation,
                                   const OtherRuns& others);

/// Says that the failure does not need the first cause of the chain. Empty if it does.
UserText spare_cause(const WhyChain& chain, const Simulation& simulation, std::size_t expectation,
                     const OtherRuns& others);

/// Names the faults without which a failed expectation holds, if no recorded event leads to them.
/// Empty if there are none.
UserText gap_in_chain(const Simulation& simulation, const Story& story, std::size_t expectation,
                      const OtherRuns& others);

/// For a report: the same for faults that the steps of the reason do not name.
UserText further_causes(const Simulation& simulation, const Story& story, std::size_t expectation,
                        const OtherRuns& others);
UserText further_causes(const WhyChain& chain, const Simulation& simulation, std::size_t expectation,
                        const OtherRuns& others);

}  // namespace netsplit
