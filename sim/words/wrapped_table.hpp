#pragma once
// Fits a table into the width of a page by wrapping its cells.

#include "sim/words/text_table.hpp"

namespace netsplit {

/// Leading spaces of a cell indent all its lines. `has_numbers`: the inner columns stand right.
std::string wrapped_table(const TextRows& rows, bool has_numbers = false);

}  // namespace netsplit
