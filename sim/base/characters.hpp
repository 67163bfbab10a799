#pragma once
// Characters of UTF-8 texts that need care where people read them, and file names, which may be no UTF-8 at
// all.

#include <cstddef>
#include <string>
#include <string_view>

namespace netsplit {

struct Utf8Character {
  char32_t code = U'\uFFFD';
  /// 0 if the text begins with no character (RFC 3629: no surrogates, nothing overlong), or is empty.
  std::size_t bytes = 0;
};
Utf8Character first_character(std::string_view text);
inline std::size_t character_length(std::string_view text) { return first_character(text).bytes; }

/// Bytes of the control character that the text begins with; 0 if it begins with none. Control characters are
/// those of ASCII and Latin-1, the separators of lines and paragraphs, and those that reverse the order of
/// the text around them (U+202A to U+202E, U+2066 to U+2069).
std::size_t control_length(std::string_view text);

/// A file name as UTF-8, for formats that hold only text. A byte that is no UTF-8 becomes "\xF1". Other names
/// stay as they are, except for a backslash before an x, which becomes "\x5C".
std::string path_text(std::string_view path);
/// The file name of which path_text() made this text.
std::string path_of_text(std::string_view text);

/// A stored JSON document that has file names byte by byte: the same document in UTF-8,
/// with these names as path_text() has them.
std::string json_with_path_texts(std::string_view document);

}  // namespace netsplit
