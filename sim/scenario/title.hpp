#pragma once
// What people read as the name of a scenario, of a step or of a variant: its `title`. `name` is what commands
// and other steps call it. Nodes, parameters and data have their display names in `words`.

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit {

/// A text, or one in each language, of a file that need not be sound. Null says nothing.
UserText text_in(const Json* said);

/// The title that an object of a file has; `name` in a language that it has none for. One text is for both.
UserText title_in(const Json& object, const std::string& name);

/// Something that has a name for commands and one for people.
struct Called {
  std::string name;
  UserText title;
};

/// `"slow-db" (slow database)`: both, where they are not the same.
UserText name_and_title(const Called& called);

/// A hint for a name that is none: which one was probably meant, else the first few. What was typed may be
/// near to a title, which a screen has shown.
UserText names_to_choose(std::string_view typed, const std::vector<Called>& known);

/// Scenario::words.
using DisplayWords = std::map<std::string, UserText, std::less<>>;

/// Whether with_display_words() can find it: letters, digits, `-` and `_`.
bool is_one_word(std::string_view text);

/// Replaces each whole word of the text that has a display name in that language. A number at the end of a
/// word stays: "till3" becomes "caja3". Words that `.` or `=` join, as in "shop.sales", stay. O(length × log
/// words).
std::string with_display_words(std::string_view text, const DisplayWords& words, Language language);

}  // namespace netsplit
