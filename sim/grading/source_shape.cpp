#include "sim/grading/source_shape.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

#include "sim/base/ascii.hpp"
#include "sim/base/fingerprint.hpp"

namespace netsplit::grading {
namespace {

constexpr std::size_t kFewestShapeTokens = 100;
/// These words are no names: nobody can replace them without changing what the program does.
constexpr std::string_view kFixedWords =
    " and or not in is if elif else unless case cond switch for while do end break continue return try catch except def"
    " defp fn lambda class record new True False None true false nil null min max any all ";

bool is_in_word(char c) {
  return is_letter(c) || is_digit(c) || c == '_' || static_cast<unsigned char>(c) > 127;
}

/// The length of the text up to and including `end`. Without it, all of the text counts.
std::size_t length_through(std::string_view text, std::size_t from, std::string_view end) {
  const std::size_t found = text.find(end, from);
  return found == std::string_view::npos ? text.size() : found + end.size();
}

/// Requires a text that begins with a quotation mark. A line's end closes the string, so a stray mark costs
/// only its line.
std::size_t length_of_string(std::string_view text) {
  std::size_t at = 1;
  while (at < text.size() && text[at] != text[0] && text[at] != '\n') at += text[at] == '\\' ? 2U : 1U;
  return std::min(at + 1, text.size());
}

/// Zero unless the text begins with white space, a comment or a string of several lines.
std::size_t length_of_filler(std::string_view text, bool is_java) {
  if (static_cast<unsigned char>(text[0]) <= ' ') return 1;
  if (text.starts_with(is_java ? "//" : "#")) return length_through(text, 1, "\n");
  if (is_java && text.starts_with("/*")) return length_through(text, 2, "*/");
  if (text.starts_with(R"(""")") || text.starts_with("'''"))
    return length_through(text, 3, text.substr(0, 3));
  for (const std::string_view attribute : {"@doc ", "@moduledoc "})
    if (text.starts_with(attribute)) {
      const std::string_view rest = text.substr(attribute.size());
      const bool is_short = rest.starts_with('"') && !rest.starts_with(R"(""")");
      return attribute.size() + (is_short ? length_of_string(rest) : 0);
    }
  return 0;
}

std::vector<std::string_view> tokens_of(const SourceFile& file) {
  std::vector<std::string_view> tokens;
  for (std::string_view rest = file.text; !rest.empty();) {
    std::size_t length = length_of_filler(rest, file.path.ends_with(".java"));
    if (length == 0) {
      if (rest[0] == '"' || rest[0] == '\'') length = length_of_string(rest);
      else
        length =
            static_cast<std::size_t>(std::find_if_not(rest.begin(), rest.end(), is_in_word) - rest.begin());
      length = std::max<std::size_t>(length, 1);
      tokens.push_back(rest.substr(0, length));
    }
    rest.remove_prefix(length);
  }
  return tokens;
}

/// Strings count as names, because they name messages, timers and saved values.
std::string_view without_name(std::string_view token) {
  if (token[0] == '"' || token[0] == '\'') return "\"";
  const bool is_name =
      is_in_word(token[0]) && !is_digit(token[0]) && !kFixedWords.contains(" " + std::string(token) + " ");
  return is_name ? "_" : token;
}

}  // namespace

bool have_same_code(const SourceFile& one, const SourceFile& other) {
  return tokens_of(one) == tokens_of(other);
}

std::optional<std::uint64_t> shape_of(const SourceFile& file) {
  const std::vector<std::string_view> tokens = tokens_of(file);
  if (tokens.size() < kFewestShapeTokens) return {};
  Fingerprint shape;
  for (const std::string_view token : tokens) shape.add(without_name(token));
  return shape.value();
}

}  // namespace netsplit::grading
