#pragma once
// The folder of --out.

#include <string>

#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// Creates the folder if it does not exist. Throws BadInput if that fails.
void make_folder(const std::string& folder);
/// Checks that make_folder() would succeed. Leaves no empty folder, because the command may be interrupted.
void check_folder(const std::string& folder);
/// The same for a folder that gets only report.html. Also throws BadInput if that file is not a report of
/// netsplit.
void check_report_folder(const Arguments& arguments, const std::string& folder);
/// Whether the folder holds what `compare --out` writes.
bool is_comparison_folder(const std::string& folder);
void write_report(const std::string& folder, const std::string& html);

}  // namespace netsplit::cli
