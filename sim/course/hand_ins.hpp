#pragma once
// Reads the files that students have handed in, from folders and ZIP files. It writes nothing.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/encoding.hpp"
#include "sim/course/answer_file.hpp"

namespace netsplit::course {

struct HandIn {
  /// The path as the user would write it, and its part inside the named folder or ZIP file.
  std::string path, inner_path;
  /// Unit: seconds since 1970.
  std::int64_t modified = 0;
  std::vector<SavedAnswer> rows{};
  /// Why rows are missing.
  Problems problems{};
  bool is_blank = false;
  /// The file cannot be read, or is no text. It has no rows then.
  std::optional<ReadError> error{};
  /// With an error: the characters that can be read. They may show whose file this is.
  std::string legible{};
};

/// Each place is a folder, a ZIP file or a table. Leaves out hidden files and links. Returns the oldest file
/// first; of equal times, the longer name is later: "a.csv", "a (1).csv". Throws BadInput if a place is
/// missing, and if it is a ZIP file that is damaged or too large.
std::vector<HandIn> read_hand_ins(const std::vector<std::string>& places);

}  // namespace netsplit::course
