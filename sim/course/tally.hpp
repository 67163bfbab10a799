#pragma once
// Counts what a class predicted, question by question. It keeps no names.

#include <cstddef>
#include <string>
#include <vector>

#include "sim/course/course.hpp"

namespace netsplit::course {

/// The answers to one question in one run.
struct Tally {
  struct Count {
    UserText answer;
    std::size_t students = 0;
    /// Nothing if the truth is not known.
    std::optional<bool> is_right;
  };
  /// The lesson, with the variant of a further run; or the scenario of a run that the course does not have.
  UserText heading;
  UserText question;
  /// Empty if it is not known.
  UserText truth;
  /// The most frequent answer first.
  std::vector<Count> counts;
  /// Students without an answer, and those who answered after they saw the result. `counts` has neither.
  std::size_t blank = 0, late = 0;
  /// The course has no such run, so the verdicts are those of the files.
  bool is_foreign = false;

  std::size_t answered() const;
  std::size_t right() const;
};

/// In the order of the course. Of a student's two files for the same run, the newer one counts. `notes` gets
/// a warning for each file that does not count. `places` are those of read_hand_ins(). Throws BadInput and
/// RunFailed.
std::vector<Tally> tally(const Course& course, const std::vector<std::string>& places, Problems& notes);

}  // namespace netsplit::course
