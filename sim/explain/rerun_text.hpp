#pragma once
// Describes how an expectation's result changes when each fault is left out.

#include <cstddef>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/explain/reruns.hpp"

namespace netsplit {

/// Whether the step ends a fault, as `heal` and `restart` do.
bool is_repair(FaultId step, const Blueprint& blueprint);
/// Whether the step is a command without a name, such as the first request of a run.
bool sets_the_scene(FaultId step, const Blueprint& blueprint);
/// Whether the expectation awaits a reaction to a step. It also fails without that step, which proves
/// nothing.
bool awaits_reaction(const ExpectationSpec& spec);
/// Leaves out the repairs, unless there is no other cause. A fault with `for` includes its end too.
std::vector<FaultId> without_repairs(std::vector<FaultId> causes, const Blueprint& blueprint);

/// The first number that a `finally` or an `at` has read: "request.outage is 11 s". Otherwise empty.
UserText figure_text(const Judgement& judgement, const Blueprint& blueprint);

/// "Tested: without «cut», OUTCOME." Requires at least one fault.
UserText cause_text(const std::vector<UserText>& faults, const UserText& outcome);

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

/// For a report: names the faults without which a failed expectation holds, if the chain does not name them.
/// Empty if there are none.
UserText further_causes(const WhyChain& chain, const Simulation& simulation, std::size_t expectation,
                        const OtherRuns& others);

}  // namespace netsplit
