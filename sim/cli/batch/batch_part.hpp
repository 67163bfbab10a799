#pragma once
// Splits a batch across machines. Each runs a part of the plan. `batch status` shows their progress, and
// `batch merge` combines their results files.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/batch/part.hpp"
#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// Returns the part given by --part K/N, or else the part stored in a resumed results file. Throws BadInput.
std::optional<batch::Part> part_of(const Arguments& arguments);

/// Whether the first argument is the subcommand `word` ("merge" or "status"), and not a scenario folder of
/// that name.
bool is_about_parts(const Arguments& arguments, std::string_view word);
/// Throws BadInput if a flag of `batch` is given that is not among these.
void check_only_flags(const Arguments& arguments, const std::vector<std::string_view>& flags);

/// Formats numbers in the syntax of job arrays: "3,17,20-29".
std::string ranges_text(const std::vector<std::uint64_t>& numbers);

/// `batch merge PART… -o ALL.sqlite`. Returns 1 if runs are missing, and says which parts to run again.
int merge_parts(const Arguments& arguments, const Terminal& terminal);
/// `batch status PART…`. Returns 1 if runs are missing.
int show_status(const Arguments& arguments, const Terminal& terminal);

}  // namespace netsplit::cli
