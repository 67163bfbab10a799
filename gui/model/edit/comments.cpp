#include "gui/model/edit/comments.hpp"

#include <algorithm>
#include <cstdint>
#include <map>

#include "sim/scenario/json.hpp"

namespace netsplit::gui {
namespace {

using AnchorLines = std::map<std::string, std::uint32_t>;

void add_comment_anchors(const Json& value, const std::string& anchor, AnchorLines& lines) {
  lines.emplace(anchor, value.place().line);
  if (value.is_object())
    for (const JsonMember& member : value.members())
      add_comment_anchors(member.value, pointer_to(anchor, member.key), lines);
  for (std::size_t i = 0; value.is_array() && i < value.items().size(); ++i) {
    const Json* name = value.items()[i].find("name");
    const bool is_named = name != nullptr && name->is_string();
    add_comment_anchors(value.items()[i], is_named ? pointer_to(anchor, name->text()) : pointer_to(anchor, i),
                        lines);
  }
}

AnchorLines comment_anchors(std::string_view json) {
  Problems ignored;
  AnchorLines lines;
  add_comment_anchors(read_json(json, "", ignored).value_or(Json()), "", lines);
  return lines;
}

/// The length of the string, comment or other character that the text begins with.
std::size_t json_piece_length(std::string_view text) {
  if (text[0] == '#' || text.starts_with("//")) return std::min(text.find_first_of("\r\n"), text.size());
  if (text.starts_with("/*")) return std::min(text.find("*/", 2), text.size() - 2) + 2;
  if (text[0] != '"') return 1;
  std::size_t end = 1;
  while (end < text.size() && text[end] != '"') end += text[end] == '\\' ? 2U : 1U;
  return std::min(end + 1, text.size());
}

}  // namespace

std::vector<FileComment> comments_of(std::string_view json) {
  if (!has_comments(json)) return {};
  // A parent sorts before its children, so each line gets its outermost value.
  std::map<std::uint32_t, std::string> by_line;
  for (const auto& [anchor, line] : comment_anchors(json)) by_line.emplace(line, anchor);
  std::vector<FileComment> comments;
  for (std::uint32_t line = 1; !json.empty();) {
    const std::string_view piece = json.substr(0, json_piece_length(json));
    if (piece[0] == '#' || piece[0] == '/') {
      const auto next = by_line.lower_bound(line);
      comments.push_back({std::string(piece), next == by_line.end() ? "" : next->second});
    }
    line += static_cast<std::uint32_t>(std::ranges::count(piece, '\n'));
    json.remove_prefix(piece.size());
  }
  return comments;
}

std::string with_comments(const std::string& json, const std::vector<FileComment>& comments) {
  if (comments.empty()) return json;
  const AnchorLines lines = comment_anchors(json);
  std::map<std::uint32_t, std::vector<std::string>> above;
  for (const FileComment& comment : comments) {
    std::string anchor = comment.anchor;
    while (!lines.contains(anchor)) anchor.resize(anchor.rfind('/'));
    above[lines.at(anchor)].push_back(comment.text);
  }
  std::string text;
  std::string_view rest = json;
  for (std::uint32_t number = 1; !rest.empty(); ++number) {
    const std::string_view line = rest.substr(0, std::min(rest.find('\n'), rest.size() - 1) + 1);
    for (const std::string& comment : above[number])
      text.append(line.substr(0, line.find_first_not_of(' '))).append(comment).append("\n");
    text += line;
    rest.remove_prefix(line.size());
  }
  return text;
}

}  // namespace netsplit::gui
