#pragma once
// The result of an attempt for each stage, for autograders and for tables of marks.

#include <optional>

#include "sim/labs/attempt.hpp"

namespace netsplit::labs {

/// Says why the stage has this status. For the failed stage, it has the broken rule and the hint.
UserText stage_feedback(const StageResult& result, const Attempt& attempt, const Lab& lab);

/// The JSON of `lab --json`. docs/teaching/grade.md has the format.
Json result_json(const Lab& lab, const Attempt& attempt, Language language);
/// The same for a program of which no stage has run. Without `points`, it was not marked.
Json result_without_runs(const Lab& lab, std::optional<std::int64_t> points, const UserText& reason,
                         Language language);

}  // namespace netsplit::labs
