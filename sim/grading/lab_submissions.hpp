#pragma once
// Sorts the plain files of a folder into the programs of students and teams.

#include <string>
#include <vector>

#include "sim/grading/sandbox.hpp"

namespace netsplit::grading {

/// The files of one student or team.
struct LabSubmission {
  /// The name comes from the path. Only Moodle's paths have a participant number.
  Person person;
  /// Its file or folder, inside the folder of the class.
  std::string place;
  /// Empty exactly if there is a defect.
  std::vector<SourceFile> files{};
  /// Why it cannot be marked.
  UserText defect{};
  /// What the teacher should look at.
  std::vector<UserText> remarks{};
  /// Another submission has the same name, and no number tells them apart.
  bool has_twin = false;
};

/// Each file, folder or ZIP file at the top of `place` is one submission. In a platform's download, the name
/// in the path decides. Leaves out the folders `outputs`. The result is sorted by name. Throws BadInput.
std::vector<LabSubmission> find_lab_submissions(const std::string& place,
                                                const std::vector<std::string>& outputs);

}  // namespace netsplit::grading
