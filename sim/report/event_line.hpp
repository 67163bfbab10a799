#pragma once
// The sentence and the reason of a line of "What happened". Several marks may share one line.

#include <cstddef>
#include <string>

#include "sim/report/report.hpp"
#include "sim/story/story.hpp"

namespace netsplit {

inline constexpr std::size_t kNoPeer = ~std::size_t{0};

/// The position of the only node field in the mark's sentence, or kNoPeer. Marks that differ in this field
/// may share a line.
std::size_t peer_field(const MarkInfo& info);

/// The name of the node in that field; empty for kNoPeer.
std::string peer_of(const ToldMark& mark, std::size_t peer);

/// Sets `says` and `because` of a line from its `marks`. With `as_it_comes`, sets `so_far` too.
void word_line(const Story& story, const Blueprint& blueprint, bool as_it_comes, RunReport::Happening& line);

}  // namespace netsplit
