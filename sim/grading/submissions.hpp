#pragma once
// Finds each student's answers among the files that a class has handed in.

#include "sim/base/encoding.hpp"
#include "sim/course/answer_file.hpp"
#include "sim/grading/key.hpp"

namespace netsplit::grading {

struct Submission {
  /// The file with the exercises. Empty if there is none.
  std::string file{};
  course::Answers exercises{};
  /// The position of a namesake, if the exercises answer that student's sheet.
  std::optional<std::size_t> other_sheet{};
  /// The rows of each file that has some.
  std::vector<std::vector<course::SavedAnswer>> predictions{};
  /// What the teacher should look at.
  std::vector<UserText> remarks{};
  /// A table of answers is no text in UTF-8, so the student cannot be marked.
  bool has_unread_file = false;
};

struct Submissions {
  /// In the order of the key.
  std::vector<Submission> of_students;
  /// A sentence for each file that belongs to no student.
  std::vector<UserText> strays{};
};

/// Names the file, and says how to repair it.
UserText unread_file_remark(const std::string& path, const ReadError& error);

/// A file belongs to the student of its Moodle folder, or else to the one that its path or its name column
/// names, or else to the owner of its sheet. Of two answers, the later one counts. `place` and the errors are
/// those of course::read_hand_ins().
Submissions find_submissions(const std::string& place, const Key& key);

}  // namespace netsplit::grading
