#pragma once
// Finds the rows of a class list that do not look like the others: headings, sums and the rows of a platform.
// It compares forms, and knows no words.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/course/person.hpp"

namespace netsplit::grading {

struct ListedRow {
  course::Person person;
  /// The row, for a message.
  std::string text{};
  /// An empty line stands above it.
  bool follows_gap = false;
  /// The name has several columns, and the given name or all surnames are empty.
  bool lacks_part_of_name = false;
  /// The cells beside the name. All rows of a list have the same number.
  std::vector<std::string> others{};
};

enum class Oddity : std::uint8_t {
  none,
  doubtful_name,  ///< a student, but it could also be a sum
  no_name,
  lacks_cells,
  odd_name,
};

/// False for a text with signs or numbers that no name has.
bool looks_like_name(const std::string& text);

/// One entry for each row. A row with a participant number is never odd. With `trusts_names`, the form of a
/// name does not count. O(cells × log rows).
std::vector<Oddity> find_oddities(const std::vector<ListedRow>& rows, bool trusts_names);

}  // namespace netsplit::grading
