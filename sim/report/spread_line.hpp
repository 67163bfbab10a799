#pragma once
// The one line of "What happened" that stands for a mark of many nodes. It gives their course, and no names.

#include "sim/report/report.hpp"
#include "sim/story/story.hpp"

namespace netsplit {

/// Sets the sentence, the count and the span of a line whose `marks` are the last kept ones of the spread.
/// With `as_it_comes`, it also adds the shares to `so_far`. It clears a reason that was read from only some
/// marks.
void word_spread(const MarkSpread& spread, const Story& story, const Blueprint& blueprint, bool as_it_comes,
                 RunReport::Happening& line);

}  // namespace netsplit
