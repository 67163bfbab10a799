#pragma once
// Authors write what one node does: "{node} suspects {peer}". When several nodes do it, the verb changes.

#include <string>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit {

/// The sentence for several subjects: the present-tense verb behind "{node}" in the plural, adverbs between
/// them ("no longer", "ya no", "se") skipped. What follows no rule of these languages stays as it is.
std::string for_many(std::string_view sentence, Language language);

/// "3–4 s" of "3 s" and "4 s"; with two units "57.9 ms–64 s".
std::string range_text(const std::string& low, const std::string& high);

}  // namespace netsplit
