#pragma once
// Marks as the result of a task in a child process.

#include "sim/grading/marking.hpp"

namespace netsplit::grading {

Json packed_marks(const std::vector<Mark>& marks);
/// Reads one mark of packed_marks(). The error of a task gives an unmarked one.
Mark unpacked_mark(const Json& result, std::size_t part);

}  // namespace netsplit::grading
