#pragma once
// Some of a table's rows, as a sentence names them.

#include <cstddef>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/batch/table.hpp"

namespace netsplit::batch {

/// The labels of all rows, in the table's order.
using RowLabels = std::vector<std::vector<std::string>>;

/// "all", "3s" for all rows that have this label, "all but manual, none", "0s keep-oldest, 1s keep-oldest".
/// What is the same in each row is left out. Requires rows in ascending order.
std::string rows_text(const std::vector<std::size_t>& rows, const RowLabels& labels, Language language);

/// Returns the labels of all rows of a table.
RowLabels labels_of(const Table& table);

}  // namespace netsplit::batch
