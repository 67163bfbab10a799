#pragma once
// The shipped scenarios for `list`, and the search for them.

#include <string>

#include "sim/base/text.hpp"
#include "sim/cli/describe/field_words.hpp"

namespace netsplit::cli {

/// The name and the description of each shipped scenario.
Rows scenario_rows(Language language);

/// Returns the scenarios that match the typed words, best first. Searches names, titles, descriptions,
/// variants, protocols and technical terms, in that order and in both languages.
Rows scenarios_with(const std::string& typed, Language language);

/// A line for each row, of at most 80 columns. `is_cut` becomes true if a sentence does not fit.
std::string one_line_each(const Rows& rows, bool& is_cut);

}  // namespace netsplit::cli
