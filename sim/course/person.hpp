#pragma once
// A student's identity, and the search for a student whose name is written in another way.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace netsplit::course {

struct Person {
  std::string name;
  /// Moodle's number for this person in one assignment. May be empty.
  std::string participant{};
};

/// Evens out case, spacing and the encoding of accents. The accents themselves stay.
std::string strict_name(std::string_view name);
/// Two spellings are one name if this is equal. It is the strict_name(), with "Ana Muñoz" for "Muñoz, Ana".
std::string identity_name(std::string_view name);
/// Lower case without accents, with hyphens between the words: "ana-munoz". Other scripts stay.
std::string plain_name(std::string_view name);
/// The words of plain_name().
std::vector<std::string> name_words(std::string_view name);
/// Replaces each run of white space with one blank, and removes invisible characters and the blanks at both
/// ends.
std::string tidy_spaces(std::string_view text);

/// Whether both have a participant number, and the numbers differ.
bool have_other_numbers(const Person& a, const Person& b);
/// The person in a path of "Download all submissions": "Ana Ruiz_417_assignsubmission_file".
std::optional<Person> submitter_of(const std::string& path);

/// How closely two names agree, the closest first.
enum class Likeness : std::uint8_t {
  strict,
  plain,
  rotated,     ///< one has the surnames first
  same_words,  ///< in any order
};

class Roster {
 public:
  explicit Roster(const std::vector<Person>& people);

  /// The person with that participant number. O(people).
  std::optional<std::size_t> with_number(const std::string& participant) const;
  /// The people with the closest name, except those with another number. O(people).
  std::vector<std::size_t> with_name(const Person& wanted, Likeness loosest) const;
  /// The person with that number, or else the only one with the closest name. O(people).
  std::optional<std::size_t> find(const Person& wanted, Likeness loosest) const;

 private:
  std::vector<Person> people_;
  /// By person and by Likeness.
  std::vector<std::vector<std::string>> spellings_;
};

}  // namespace netsplit::course
