#pragma once
// Finds the owner of a file from its path in the folder of a class.

#include <string>
#include <vector>

#include "sim/course/person.hpp"

namespace netsplit::grading {

struct OwnedPath {
  /// Only Moodle's paths have a participant number.
  course::Person owner;
  /// Equal for all files of one submission: its file, its folder, or the platform's prefix.
  std::string place;
  /// The path inside the submission. Not empty.
  std::vector<std::string> parts;
};

/// Knows the names that Moodle, Canvas and Blackboard give the files of a download. Otherwise the first part
/// is the owner. Requires at least one part. No part may be empty or "..", and none of the result's is.
OwnedPath owned_path(std::vector<std::string> parts);

}  // namespace netsplit::grading
