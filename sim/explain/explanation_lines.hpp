#pragma once
// Writes the lines of an explanation from one run. run_difference.hpp adds those that compare two runs.

#include <cstddef>
#include <vector>

#include "sim/explain/explanation.hpp"
#include "sim/explain/mark_index.hpp"

namespace netsplit {

/// An expectation's verdict, the short answer with the `findings` of repeated runs, and the details.
Explanation describe_expectation(const Simulation& simulation, const Story& story, std::size_t index,
                                 causes::Analysis analysis, const std::vector<UserText>& findings = {});

/// The same without the short answer. Call put_answer_first() next.
Explanation expectation_details(const Simulation& simulation, const Story& story, std::size_t index,
                                causes::Analysis analysis);

/// The events of a chain, from the cause to the effect.
Explanation describe_chain(const WhyChain& chain, const Story& story, const Blueprint& blueprint);

/// Adds the short answer for the line's first mark, its events, and the other times of the same sentence.
/// The lines that the answer has so far become its findings.
void add_mark_events(Explanation& answer, const MarkLine& line, const Simulation& simulation,
                     const Story& story);

/// When a fault was active, and what it acted on.
Explanation describe_fault(const Simulation& simulation, const Story& story, FaultId fault);

/// Adds the events that a fault caused. `anyway` has the marks of the run without the fault. If it is null,
/// all events whose reasons lead to the fault count.
void add_consequences(Explanation& answer, FaultId fault, const Deeds* anyway, const Simulation& simulation,
                      const Story& story);

}  // namespace netsplit
