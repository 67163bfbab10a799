#pragma once
// Explanations as text, for a program that runs the simulation itself. These functions repeat no run.
// Explainer gives the complete answer.

#include <string>
#include <vector>

#include "sim/causes/why.hpp"

namespace netsplit {

/// The page that `why FILE N` prints; N counts from 1. Throws BadInput if there is no such expectation.
/// `colour`: names that the blueprint marks are set off. `to_blame`: as for why_expectation. `answer`: what
/// other runs have shown; it stands before the reasons.
std::string why_text(const Simulation& simulation, const Story& story, std::size_t number, Language language,
                     bool colour = false, const std::vector<FaultId>* to_blame = nullptr,
                     const std::vector<UserText>& answer = {});
/// The same of a fault: what it did, and what came of it. `without`: the story of the same run without it;
/// then that is what only happens with it, else all whose reasons lead to it. `difference`: finished lines
/// that compare the two runs; they come before the consequences.
std::string why_fault_text(const Simulation& simulation, const Story& story, FaultId fault, Language language,
                           const Story* without = nullptr, bool colour = false,
                           const std::string& difference = {});
/// The same of a mark; `also_at`: when else the same was marked.
std::string why_mark_text(const Simulation& simulation, const Story& story, std::uint32_t mark,
                          const std::vector<SimTime>& also_at, Language language, bool colour = false);
/// The events of any chain, from the cause to the effect.
std::string why_chain_text(const WhyChain& chain, const Story& story, const Blueprint& blueprint,
                           Language language, bool colour = false);

}  // namespace netsplit
