#pragma once
// The limits of a lab, and the text that states them below its task.

#include "sim/labs/lab.hpp"

namespace netsplit::labs {

inline constexpr std::int64_t kMostRunEvents = 1'000'000;

/// The default limit of a run. It needs no program, because it reads only the length and the names of the
/// nodes.
std::uint64_t growing_limit(const Json& tree);

/// The summary of a node's actions and of the limits, which follows the task. Markup.
UserText basics(const Lab& lab);

/// The real time that a program gets for all stages when it is marked. Half of it may be processor time of
/// one process. It grows with the events that the runs may have. Unit: seconds.
int allowed_seconds(const Lab& lab);

}  // namespace netsplit::labs
