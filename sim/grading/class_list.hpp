#pragma once
// Reads the students of a class from a list or a table. docs/teaching/grade.md has the rules.

#include <optional>
#include <string>
#include <vector>

#include "sim/course/csv.hpp"
#include "sim/course/person.hpp"

namespace netsplit::grading {

using course::Person;

inline constexpr std::size_t kMostStudents = 2000;

/// A file's rows from its column titles on.
class ClassTable {
 public:
  /// Without a known title, the table has no rows. Throws BadInput if the file is no text.
  explicit ClassTable(const std::string& file);

  const std::string& text() const { return text_; }
  /// Each has at least as many cells as the first one.
  const std::vector<course::Cells>& rows() const { return rows_; }
  /// The titles are in the form of course::plain_name().
  std::optional<std::size_t> column(std::initializer_list<std::string_view> titles) const;
  std::optional<std::size_t> identifier_column() const { return column({"identifier", "identificador"}); }
  /// The given name first. With anonymous submissions, the identifier is the name.
  const std::vector<std::size_t>& name_columns() const { return name_columns_; }
  Person person_in(const course::Cells& row) const;

 private:
  std::string text_;
  std::vector<course::Cells> rows_;
  std::vector<std::size_t> name_columns_;
};

/// Reads one name per line, or a table with a column of names. Throws BadInput if the file could mean
/// anything else.
std::vector<Person> read_class_list(const std::string& file);

}  // namespace netsplit::grading
