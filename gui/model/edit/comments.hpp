#pragma once
// Carries the comments of a scenario file over to the file that is saved from it.

#include <string>
#include <string_view>
#include <vector>

namespace netsplit::gui {

struct FileComment {
  /// With its delimiters.
  std::string text;
  /// The pointer of the value that it describes. It has an item's name instead of its position.
  std::string anchor;
};

/// Lists the comments of a JSON text in UTF-8. O(size).
std::vector<FileComment> comments_of(std::string_view json);
/// Puts each comment above its value. If the value is gone, its nearest parent gets the comment.
std::string with_comments(const std::string& json, const std::vector<FileComment>& comments);

}  // namespace netsplit::gui
