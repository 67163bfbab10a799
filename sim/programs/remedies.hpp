#pragma once
// Reads what a program declares for the remedies of `why`: `remedy` of a parameter, and `settings` of a mark.

#include <string>

#include "sim/programs/values.hpp"

namespace netsplit::programs {

/// Reads the schema of parameters, with the key `remedy` of each. Throws CheckFailed.
Schema parameter_schema(const Line& declared);

/// Returns the key `settings` of the mark, which may be empty. Throws CheckFailed if it names no parameter.
std::string read_settings(const std::string& name, const Line& mark, const Schema& params);

}  // namespace netsplit::programs
