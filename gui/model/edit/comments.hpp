#pragma once
// Carries the comments of a scenario file over to the file that is saved from it.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit::gui {

struct FileComment {
  /// With its delimiters.
  std::string text;
  /// The pointer of the value that it describes. It has an item's name instead of its position.
  std::string anchor;
  /// `after` is on the value's last line. `opening` and `closing` are inside its brackets. `below` ends the
  /// file.
  enum class Side : std::uint8_t { above, after, opening, closing, below };
  Side side = Side::above;
};

/// Lists the comments of a JSON text in UTF-8. O(size).
std::vector<FileComment> comments_of(std::string_view json);
/// Puts each comment at its value. If the value is gone, its nearest parent gets the comment.
std::string with_comments(const std::string& json, const std::vector<FileComment>& comments);

}  // namespace netsplit::gui
