#pragma once
// Keeps the length of a run out of a ranking. With "settle", rows with longer timeouts run for longer.

#include "sim/batch/table.hpp"

namespace netsplit::batch {

/// Fills TableCell::levelled. A state that holds at the end counts until the end of the longest run. A share
/// of failed requests is weighted by the length, and a running cost is divided by it.
void level_lengths(const Prepared& prepared, const Store& store, Table& table);

}  // namespace netsplit::batch
