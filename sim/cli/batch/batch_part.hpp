#pragma once
// A batch on several machines: each runs a part of the plan; `batch status` tells how far they are, and
// `batch merge` makes one results file of theirs.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/batch/part.hpp"
#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// --part K/N; else, where a results file goes on, the part that it holds. Throws BadInput.
std::optional<batch::Part> part_of(const Arguments& arguments);

/// Whether the first word is `word`, "merge" or "status", and means that. A folder of scenarios may have that
/// name.
bool is_about_parts(const Arguments& arguments, std::string_view word);
/// Throws BadInput if a flag of `batch` is given that is not among these.
void check_only_flags(const Arguments& arguments, const std::vector<std::string_view>& flags);

/// "3,17,20-29", as job arrays are written.
std::string ranges_text(const std::vector<std::uint64_t>& numbers);

/// `batch merge PART… -o ALL.sqlite`. Returns 1 if runs are missing, and says which parts to run again.
int merge_parts(const Arguments& arguments, const Terminal& terminal);
/// `batch status PART…`. Returns 1 if runs are missing.
int show_status(const Arguments& arguments, const Terminal& terminal);

}  // namespace netsplit::cli
