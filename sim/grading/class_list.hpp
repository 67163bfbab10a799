#pragma once
// Reads the students of a class from a list or a table. docs/teaching/grade.md has the rules.

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/course/csv.hpp"
#include "sim/course/person.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::grading {

using course::Person;

inline constexpr std::size_t kMostStudents = 2000;

/// Says that the column of the names is uncertain, and asks for --name-column.
struct UncertainColumn : BadInput {
  UncertainColumn(const std::string& file, UserText message, UserText hint, std::string rows)
      : BadInput(file, std::move(message), std::move(hint)), first_rows(std::move(rows)) {}
  /// The numbers of the columns and the first rows, as printable lines.
  std::string first_rows;
};

/// A file's rows from its column titles on.
class ClassTable {
 public:
  /// `name_column` is as in ListOptions. Without it and without a known title, the table has no rows. A table
  /// without titles gets a first row of empty ones. Throws BadInput if the file is no text, or lacks that
  /// column.
  explicit ClassTable(const std::string& file, const std::string& name_column = {});

  const std::string& text() const { return text_; }
  /// Each has at least as many cells as the first one.
  const std::vector<course::Cells>& rows() const { return rows_; }
  /// The titles are in the form of course::plain_name().
  std::optional<std::size_t> column(std::initializer_list<std::string_view> titles) const;
  std::optional<std::size_t> identifier_column() const { return column({"identifier", "identificador"}); }
  /// The given name first. With anonymous submissions, the identifier is the name.
  const std::vector<std::size_t>& name_columns() const { return name_columns_; }
  Person person_in(const course::Cells& row) const;
  /// Throws UncertainColumn.
  [[noreturn]] void ask_for_column(const UserText& cause) const;

 private:
  /// `columns_in` gets each possible row of titles. It returns how sure that row is, from 1, and its columns
  /// of names.
  void find_titles(
      const std::function<std::pair<int, std::vector<std::size_t>>(const course::Cells&)>& columns_in);
  void choose_columns(const std::string& wish);

  std::string file_, text_;
  std::vector<course::Cells> rows_;
  std::vector<std::size_t> name_columns_;
};

struct ListOptions {
  /// The title or the number of the column of names, or several with commas between them. Empty: the titles
  /// decide.
  std::string name_column{};
  /// Gets a sentence for each row that is no student, and for each other doubt. May be empty.
  std::function<void(const UserText&)> tell{};
};

/// Reads one name per line, or a table with a column of names. Leaves out the rows that do not look like the
/// others. Throws UncertainColumn, or BadInput if the file could mean anything else.
std::vector<Person> read_class_list(const std::string& file, const ListOptions& options = {});

}  // namespace netsplit::grading
