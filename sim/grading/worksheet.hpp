#pragma once
// The offline grading worksheet of Moodle's activity "Assignment", in English or Spanish.

#include "sim/grading/class_list.hpp"

namespace netsplit::grading {

class Worksheet {
 public:
  /// Throws BadInput.
  explicit Worksheet(const std::string& file);

  /// One for each row.
  const std::vector<Person>& people() const { return people_; }
  /// For each student, the position in people(). A row belongs to a student only if each is the other's best
  /// match.
  std::vector<std::optional<std::size_t>> rows_of(std::vector<Person> students) const;
  /// The positions in people() of a group's members. Empty if the worksheet has no such group.
  std::vector<std::size_t> members_of(const std::string& group) const;
  /// Moodle's status if it says that the submission was late. Otherwise empty.
  std::string late_status(std::size_t person) const;
  /// `share` of the maximum grade. Each line of `feedback` is plain text. A grade or a comment that is
  /// already there stays. Returns false if that grade differs.
  bool fill(std::size_t person, double share, const std::vector<std::string>& feedback);
  /// UTF-8 with commas, which are the defaults of Moodle's upload. A name that a spreadsheet would compute
  /// gets an apostrophe.
  std::string text() const;

 private:
  std::vector<course::Cells> rows_;
  std::vector<Person> people_;
  std::vector<double> maxima_;
  std::size_t grade_ = 0;
  std::optional<std::size_t> feedback_, status_, group_;
};

}  // namespace netsplit::grading
