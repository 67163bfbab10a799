#pragma once
// The file of answers that a student hands in. Writing it again loses none of its answers.

#include <string>
#include <vector>

#include "sim/cli/shell/command.hpp"
#include "sim/course/answer_file.hpp"

namespace netsplit::cli {

/// Throws BadInput if the file cannot be written, or if it is no table of answers and --force is missing.
void check_answers_output(const Arguments& arguments, const std::string& file);

/// The rows that the file has now. With --force, there are none. Throws BadInput if an answer in it has
/// another name than `who`.
std::vector<course::SavedAnswer> earlier_answers(const Arguments& arguments, const std::string& file,
                                                 const std::string& who);

}  // namespace netsplit::cli
