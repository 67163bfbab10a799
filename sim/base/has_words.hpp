#pragma once
// Finds texts by words that somebody typed.

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

namespace netsplit {

/// Lower case, without the accents and the marks of Spanish: what somebody types in a hurry.
std::string plain_letters(std::string_view text);

/// How well a text fits the typed words, from the worst to the best.
enum class Fit : std::uint8_t {
  none,
  /// Each typed word begins a word of the text.
  words,
  /// The typed words follow one another in the text. The last one may be unfinished, and words may be joined:
  /// "split brain", "split-brain" and "splitbrain" are the same.
  begun_phrase,
  /// The typed words follow one another in the text, each in the singular or the plural.
  phrase
};

/// Ignores case and accents. Every text fits an empty search.
Fit fit_of(std::string_view text, std::string_view typed);

/// How something fits that has several texts, the most important ones first.
struct Found {
  Fit fit = Fit::none;
  /// The position of the first text that fits best, or the number of texts if only all of them together fit.
  std::size_t place = 0;
};
Found search_in(std::span<const std::string> texts, std::string_view typed);
/// Whether a search should show the first one earlier.
bool is_better(const Found& a, const Found& b);

/// Whether the text fits at all.
bool has_words(std::string_view text, std::string_view typed);

}  // namespace netsplit
