#pragma once
// Marks programs with the stages of a lab.

#include "sim/grading/lab_submissions.hpp"
#include "sim/labs/lab.hpp"

namespace netsplit::grading {

/// The ending of the feedback file with the JSON of `lab --json`.
inline constexpr const char* kResultEnding = ".result.json";

/// One mark for all stages, as a lesson's exercise has it. Requires a file with a program.
Mark whole_lab_mark(const std::string& lab_file, const std::vector<SourceFile>& files, std::uint64_t seed,
                    const ProgramRules& rules);

/// Marks all submissions, or only the one at that position. Each stage is an item, and the first mark of a
/// student has the feedback. Throws BadInput if no program can start.
Marks mark_lab(const labs::Lab& lab, const std::vector<LabSubmission>& submissions, std::uint64_t seed,
               const ProgramRules& rules, const Crew& crew, std::optional<std::size_t> only = {});

}  // namespace netsplit::grading
