#pragma once
// The text of a JSON file as the reader walks over it: where each token begins and ends, and what
// is wrong where the reading stopped.

#include "sim/base/text.hpp"
#include "sim/scenario/problem.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit {

class Json;

/// What to write instead of some bytes of a text, on one line.
struct Repair {
  std::size_t offset = 0;
  std::size_t length = 0;
  std::string text;
};

/// A repair that was made: behind it, the columns of its line differ from those of the file.
struct Shift {
  std::size_t offset = 0;
  std::uint32_t line = 0;
  std::int64_t columns = 0;
};

/// Stands somewhere in a text of valid UTF-8 and knows line and column.
class Cursor {
 public:
  explicit Cursor(std::string_view text, const std::vector<Shift>* shifts = nullptr)
      : text_(text), shifts_(shifts) {}

  /// In the file as it is, without its repairs.
  Place place() const { return shifts_ == nullptr || shifts_->empty() ? place_ : shifted_place(); }
  std::size_t offset() const { return offset_; }
  bool at_end() const { return offset_ == text_.size(); }
  std::string_view rest() const { return text_.substr(offset_); }
  /// The byte here, NUL at the end.
  char peek() const { return at_end() ? '\0' : text_[offset_]; }

  void advance(std::size_t bytes);
  /// Over spaces, tabs and ends of lines.
  void skip_space();
  /// Over these and the separators: to the next token that is a value, a name or a bracket.
  void skip_separators();

 private:
  Place shifted_place() const;

  std::string_view text_;
  const std::vector<Shift>* shifts_;
  std::size_t offset_ = 0;
  Place place_{1, 1};
};

constexpr bool is_json_digit(char c) { return c >= '0' && c <= '9'; }

/// Bytes of the number that the text begins with, 0 if it begins with none.
std::size_t number_length(std::string_view text);
/// Bytes of the string that the text begins with, its quotes included. Without a closing quote: all.
std::size_t string_length(std::string_view text);

/// JSON as people write it, made strict: comments (//, /* */ and #) and commas before a closing bracket
/// become spaces, so that lines and columns stay. Nothing when there are none.
std::optional<std::string> without_comments(std::string_view text);

/// Where a reading stopped: the last good token, and what surrounds it.
struct Stop {
  enum class After { nothing, opening, name, value };

  /// At the beginning of the last good token and right behind it.
  Cursor last;
  Cursor end;
  After after = After::nothing;
  /// The innermost open bracket, '{' or '['; '\0' outside.
  char bracket = '\0';
  Place bracket_place;
  /// The last name that was read.
  std::string name;
};

/// An error in a text, in our own words.
struct Complaint {
  Place place;
  UserText message;
  UserText hint;
  /// What was meant, where that is plain: the reading can go on with it and find the next error.
  std::optional<Repair> repair{};
};

/// Looks at the text behind the last good token, which is not what JSON wants there. Its parts are in
/// json_explain.cpp.
Complaint explain(const Stop& stop);

/// Says what the text is if it is plainly something else than JSON: YAML, Markdown, XML, the head of an HTTP
/// answer. Its parts are in json_foreign.cpp.
std::optional<Complaint> explain_foreign_file(std::string_view text);
/// The same for JSON that was given as a scenario: a report, a node's answer, a file of another program.
/// Nothing if it may be meant as a scenario.
std::optional<Complaint> explain_foreign_scenario(const Json& root);

/// Whether the text has a usual log line of Akka, Pekko or Erlang.
bool is_cluster_log(std::string_view text);

/// The bytes of a file that JSON is to be read from; "-" is standard input. Nothing, and a problem, if there
/// are none.
std::optional<std::string> read_json_bytes(const std::string& path, Problems& problems);

}  // namespace netsplit
