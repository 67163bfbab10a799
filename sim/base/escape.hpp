#pragma once
// Texts inside markup: what a reader of XML, SVG or Markdown would take for its own signs is escaped.

#include <cstdint>
#include <string>
#include <string_view>

namespace netsplit {

/// For texts, and for attributes in double quotes: & < > ". It keeps line breaks.
std::string html_escaped(std::string_view text);

/// The same, but control characters become spaces: XML has none, not even escaped.
std::string xml_escaped(std::string_view text);

/// Where a text of JSON will stand.
enum class JsonPlace : std::uint8_t { file, script };
/// Appends the text in quotation marks, on one line. For a script, it also escapes < > & U+2028 and U+2029.
void add_quoted(std::string& out, std::string_view text, JsonPlace place = JsonPlace::file);

/// For formats in which a line is a thing of its own: what ends one there, and all other control characters,
/// become spaces.
std::string one_line(std::string_view text);

/// For a cell of a table in Markdown: what begins markup there, < and * and | for some, stands behind a
/// backslash. Line breaks become spaces.
std::string markdown_cell(std::string_view text);

/// The same for a paragraph or a heading in Markdown: nor does its beginning make a list, a heading or a
/// quotation of it.
std::string markdown_text(std::string_view text);

/// Code inside a paragraph in Markdown, between more backticks than it has in a row.
std::string markdown_code(std::string_view code);

/// For text inside LaTeX, also where a row of a table begins with [ or *, which \\ would take for its own.
std::string latex_escaped(std::string_view text);

/// For a field of a CSV file (RFC 4180). A text that a spreadsheet would take for a formula, as =1+1 or
/// -50ms, has an apostrophe before it; numbers are left alone.
std::string csv_field(std::string_view text);

}  // namespace netsplit
