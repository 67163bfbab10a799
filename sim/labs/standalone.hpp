#pragma once
// A copy of a lab for a browser or an autograder.

#include <string>
#include <utility>
#include <vector>

#include "sim/labs/lab.hpp"

namespace netsplit::labs {

/// The lab without its task, as the names and texts of the files of one folder. Its own folder may also hold
/// a solution.
std::vector<std::pair<std::string, std::string>> standalone_files(const Lab& lab);

}  // namespace netsplit::labs
