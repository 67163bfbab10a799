#pragma once
// Reads the number that a student types as an answer. Pages have the same grammar in
// gui/web/assets/run/quiz.js. tests/data/typed_answers.json tests both.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/quantity.hpp"

namespace netsplit {

/// The words that may follow a number, in lower case, with their factors to the base unit. The empty word has
/// the factor of a bare number.
using AnswerUnits = std::map<std::string, std::int64_t, std::less<>>;
AnswerUnits answer_units(Unit unit);

/// Returns the values that the whole text can mean, in the base unit. "6.200 s" has two, because the point
/// may separate thousands. Empty if the text is not one number, as in "1-9".
std::vector<std::int64_t> typed_readings(std::string_view typed, Unit unit);

}  // namespace netsplit
