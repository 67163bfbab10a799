#include "sim/clusters/transcript.hpp"

#include <string_view>
#include <utility>

namespace netsplit::clusters {
namespace {

constexpr std::string_view kBlanks = " \t\r\n";

/// Whether an object begins here: curl -v also prints lines such as "{ [570 bytes data]".
bool begins_object(std::string_view text, std::size_t at) {
  const std::size_t next = text.find_first_not_of(kBlanks, at + 1);
  return text[at] == '{' && next != std::string_view::npos && text[next] == '"';
}

/// The position after the bracket that closes the object; the end of the text if none does.
std::size_t end_of_object(std::string_view text, std::size_t at) {
  std::size_t depth = 0;
  bool in_string = false;
  for (; at < text.size(); ++at) {
    const char c = text[at];
    if (in_string) {
      if (c == '\\') ++at;
      else if (c == '"') in_string = false;
    } else if (c == '"') {
      in_string = true;
    } else if (c == '{') {
      ++depth;
    } else if (c == '}' && --depth == 0) {
      return at + 1;
    }
  }
  return text.size();
}

}  // namespace

Transcript answers_in(std::string text) {
  Transcript found;
  std::size_t begin = 0, end = 0;
  for (std::size_t at = text.find('{'); at != std::string::npos; at = text.find('{', at)) {
    if (!begins_object(text, at)) {
      ++at;
      continue;
    }
    const std::size_t after = end_of_object(text, at);
    // Headers may hold JSON too, and so does the answer to a wrong request.
    const bool is_answer = std::string_view(text).substr(at, after - at).contains("\"members\"");
    if (is_answer) ++found.answers;
    if (is_answer || found.answers == 0) {
      begin = at;
      end = after;
    }
    at = after;
  }
  if (end == 0) return found;
  for (std::size_t i = 0; i < text.size(); ++i)
    if ((i < begin || i >= end) && text[i] != '\n' && text[i] != '\r') text[i] = ' ';
  found.json = std::move(text);
  return found;
}

}  // namespace netsplit::clusters
