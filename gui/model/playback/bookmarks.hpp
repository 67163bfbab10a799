#pragma once
// Bookmarks of a scenario: moments to stop at when it is shown, each with what is to be seen there. They are
// in its file, and edits of them change nothing of the run.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/time.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit::gui {

/// In the order of time; those of one moment in the order of the file.
std::vector<Bookmark> bookmarks_of(const Scenario& scenario);

// Bookmarks of one moment are stops one after the other. `nth` says which of them: 0 is the first. The lists
// are those of bookmarks_of().

/// How many bookmarks the playhead has reached.
std::size_t count_reached(const std::vector<Bookmark>& bookmarks, SimTime t, std::size_t nth = 0);
/// The bookmark at exactly this time; null if there is none.
const Bookmark* bookmark_at(const std::vector<Bookmark>& bookmarks, SimTime t, std::size_t nth = 0);
/// The next one (the one before, if `by` is below 0); null if there is none.
const Bookmark* next_bookmark(const std::vector<Bookmark>& bookmarks, SimTime from, int by,
                              std::size_t nth = 0);
/// Which of the bookmarks of its moment it is. Requires an element of the list.
std::size_t nth_of(const std::vector<Bookmark>& bookmarks, const Bookmark& bookmark);

/// Sets a bookmark in a scenario's tree, or takes away the one that is there.
void toggle_bookmark(Json& tree, SimTime t, std::size_t nth = 0);
/// Notes at a bookmark what is to be seen, in this language, and sets the bookmark if there was none. The
/// other language's words stay. Empty: nothing.
void note_bookmark(Json& tree, SimTime t, const std::string& says, Language language, std::size_t nth = 0);

/// A question as a form has it.
struct WrittenQuestion {
  /// In the order of Question::answer.
  enum class Kind : std::uint8_t { options, number, node };
  struct Option {
    std::string says, claim;
    Duration at{0};
  };
  std::string text;
  Kind kind = Kind::options;
  /// The measure of a number and its tolerance, or the flag of a node.
  std::string claim, within;
  std::vector<Option> options;
};
/// Writes a question at a bookmark in this language, and sets the bookmark if there was none. The other
/// language stays, for the question and for each option whose words or claim are unchanged.
void ask_at_bookmark(Json& tree, SimTime t, const WrittenQuestion& question, Language language,
                     std::size_t nth = 0);

}  // namespace netsplit::gui
