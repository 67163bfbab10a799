#include "gui/model/edit/comments.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/scenario/json.hpp"

namespace netsplit::gui {
namespace {

using CommentSide = FileComment::Side;

struct AnchoredValue {
  const Json* value;
  /// `key` is the text before the value: empty in a list.
  std::string anchor, key;
};

std::vector<AnchoredValue> anchored_children(const Json& value, const std::string& anchor) {
  std::vector<AnchoredValue> children;
  if (value.is_object())
    for (const JsonMember& member : value.members())
      children.push_back(
          {&member.value, pointer_to(anchor, member.key), to_json_text(Json(member.key)) + ": "});
  for (std::size_t i = 0; value.is_array() && i < value.items().size(); ++i) {
    const Json* name = value.items()[i].find("name");
    const bool is_named = name != nullptr && name->is_string();
    children.push_back(
        {&value.items()[i], is_named ? pointer_to(anchor, name->text()) : pointer_to(anchor, i), {}});
  }
  return children;
}

/// Lists the anchors in the order of the text.
void add_comment_anchors(const Json& value, const std::string& anchor, std::vector<std::string>& anchors) {
  anchors.push_back(anchor);
  for (const AnchoredValue& child : anchored_children(value, anchor))
    add_comment_anchors(*child.value, child.anchor, anchors);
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

/// Follows the pieces of a valid JSON text, and gives each comment the value beside it.
class CommentFinder {
 public:
  explicit CommentFinder(const Json& tree) { add_comment_anchors(tree, "", anchors_); }

  void read(std::string_view piece) {
    const char first = piece[0];
    if (first == '#' || first == '/') return waiting_.push_back(piece);
    if (first == '\n' && std::exchange(line_has_code_, false))
      place(last_, previous_ == '{' || previous_ == '[' ? CommentSide::opening : CommentSide::after);
    // White space, or a byte order mark.
    if (first <= ' ' || first > '~') return;
    if (first == '}' || first == ']') close();
    else if (first == ',') place(last_, CommentSide::after);
    else if (open_.empty() || previous_ == ':' || previous_ == '[' ||
             (previous_ == ',' && open_.back().second == '['))
      begin_value(first);
    previous_ = first;
    line_has_code_ = first != ':';
  }

  std::vector<FileComment> finish() {
    place("", CommentSide::below);
    return std::move(comments_);
  }

 private:
  void begin_value(char first) {
    if (next_ < anchors_.size()) last_ = anchors_[next_++];
    place(last_, CommentSide::above);
    if (first == '{' || first == '[') open_.emplace_back(last_, first);
  }

  void close() {
    if (open_.empty()) return;
    last_ = open_.back().first;
    open_.pop_back();
    place(last_, CommentSide::closing);
  }

  void place(const std::string& anchor, CommentSide side) {
    for (const std::string_view text : std::exchange(waiting_, {}))
      comments_.push_back({std::string(text), anchor, side});
  }

  std::vector<std::string> anchors_;
  std::size_t next_ = 0;
  /// The anchor and the bracket of each open list or object.
  std::vector<std::pair<std::string, char>> open_;
  std::string last_;
  char previous_ = ' ';
  bool line_has_code_ = false;
  std::vector<std::string_view> waiting_;
  std::vector<FileComment> comments_;
};

/// Writes as to_pretty_json() does, but unfolds each list or object that has a comment inside.
class CommentWriter {
 public:
  CommentWriter(const Json& tree, const std::vector<FileComment>& comments) {
    std::vector<std::string> anchors;
    add_comment_anchors(tree, "", anchors);
    const std::set<std::string> present(anchors.begin(), anchors.end());
    for (auto [text, anchor, side] : comments) {
      for (; !present.contains(anchor); side = CommentSide::above) anchor.resize(anchor.rfind('/'));
      texts_[{anchor, side}].push_back(text);
      if (side == CommentSide::opening || side == CommentSide::closing) unfolded_.insert(anchor);
      while (!anchor.empty()) unfolded_.insert(anchor.erase(anchor.rfind('/')));
    }
  }

  std::string lines_of(const AnchoredValue& at, const std::string& indent, const char* comma) {
    constexpr std::size_t kWidth = 99;
    const Json& value = *at.value;
    const std::string inner = indent + "  ";
    std::string text = take(at.anchor, CommentSide::above, indent);
    if (unfolded_.contains(at.anchor) && (value.is_array() || value.is_object())) {
      text += indent + at.key + (value.is_array() ? "[" : "{") + line_end(at.anchor, CommentSide::opening);
      const auto children = anchored_children(value, at.anchor);
      for (const AnchoredValue& child : children)
        text += lines_of(child, inner, &child == &children.back() ? "" : ",");
      text += take(at.anchor, CommentSide::closing, inner) + indent + (value.is_array() ? "]" : "}");
    } else {
      // An edit may have replaced the brackets by a plain value.
      for (const auto side : {CommentSide::opening, CommentSide::closing})
        text += take(at.anchor, side, indent);
      text += indent + at.key;
      for (const char letter :
           to_pretty_json(value, kWidth - std::min(kWidth / 2, indent.size() + at.key.size()))) {
        text += letter;
        if (letter == '\n') text += indent;
      }
    }
    return text + comma + line_end(at.anchor, CommentSide::after) +
           take(at.anchor, CommentSide::below, indent);
  }

 private:
  std::string take(const std::string& anchor, CommentSide side, const std::string& indent) {
    std::string lines;
    for (const std::string& text : std::exchange(texts_[{anchor, side}], {}))
      lines.append(indent).append(text).append("\n");
    return lines;
  }

  std::string line_end(const std::string& anchor, CommentSide side) {
    const std::string lines = take(anchor, side, " ");
    return lines.empty() ? "\n" : lines;
  }

  std::map<std::pair<std::string, CommentSide>, std::vector<std::string>> texts_;
  std::set<std::string> unfolded_{""};
};

}  // namespace

std::vector<FileComment> comments_of(std::string_view json) {
  if (!has_comments(json)) return {};
  Problems ignored;
  CommentFinder finder(read_json(json, "", ignored).value_or(Json()));
  while (!json.empty()) {
    const std::size_t length = json_piece_length(json);
    finder.read(json.substr(0, length));
    json.remove_prefix(length);
  }
  return finder.finish();
}

std::string with_comments(const std::string& json, const std::vector<FileComment>& comments) {
  if (comments.empty()) return json;
  Problems ignored;
  const auto tree = read_json(json, "", ignored);
  return tree ? CommentWriter(*tree, comments).lines_of({&*tree, {}, {}}, "", "") : json;
}

}  // namespace netsplit::gui
