#pragma once
// The folder to which `grade` writes. It belongs to one lab or one assignment.

#include <filesystem>
#include <string>
#include <vector>

#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

/// "week-3" and "week-3.zip" give "week-3-marks". If another lab has that folder, "-LAB" is appended.
std::filesystem::path usual_marks_folder(const std::string& place, const std::string& lab);

/// Throws BadInput if the marks of `name` would replace other marks or a teacher's file, without --force.
void check_marks_folder(const Arguments& arguments, const std::filesystem::path& folder,
                        const std::string& name);

/// A line at the end of marks.html. It has the hash of a table, so that a later run notices an edit.
std::string seal_of(const char* file, std::string_view table);
/// The seal that the page in the folder has for that table. Empty if it has none.
std::string stored_seal(const std::filesystem::path& folder, const char* file);

/// Records the lab in the folder, which must exist.
void name_lab_of_folder(const std::filesystem::path& folder, const std::string& lab);

/// The folders at the top of `place` that hold the marks of a lab.
std::vector<std::string> marks_folders_in(const std::string& place);

}  // namespace netsplit::cli
