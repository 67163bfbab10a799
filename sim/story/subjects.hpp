#pragma once
// The nodes that a mark is about. An event can have a mark for each of several nodes. Where a cause is
// only known as an event, these functions choose among its marks.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/story/story.hpp"

namespace netsplit {

/// Names of nodes.
using Subjects = std::vector<std::string>;

/// The nodes that the fields of such a mark name, in the order of the fields.
Subjects subjects_of(const MarkInfo& info, const std::vector<TraceField>& fields);
Subjects subjects_of(const ToldMark& mark, const Blueprint& blueprint);

bool is_about(const ToldMark& mark, const Subjects& subjects, const Blueprint& blueprint);
bool is_about(const ToldMark& mark, const NodeSet& nodes, const Blueprint& blueprint);

/// The mark that a step has waited for, or SentMessage::kNoMark. `begin` is the record of the step's start.
std::uint32_t trigger_of_step(const Story& story, const Record& begin, const Blueprint& blueprint);

/// Whether one node made both marks, and they are of one kind.
bool are_alike(const ToldMark& a, const ToldMark& b);

/// Of a mark and those of its event that are alike, returns one that is about one of the subjects. Prefers
/// the given one, and returns it if none is. Marks are positions in Story::marks().
std::uint32_t alike_about(const Story& story, std::uint32_t mark, const Subjects& subjects,
                          const Blueprint& blueprint);

}  // namespace netsplit
