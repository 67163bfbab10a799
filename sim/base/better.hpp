#pragma once
// Says how comparisons judge a metric: which direction is good, and whether a value above 0 is harm.

#include <cstdint>

namespace netsplit {

enum class Better : std::uint8_t { neutral, more, less };

/// `compare` does not recommend a setting that does harm, and the report of a run lists harm first.
enum class Harm : std::uint8_t {
  by_name,    ///< not declared: the name decides (docs/extending/protocol.md)
  none,       ///< an ordinary cost, whatever its name is
  lost_data,  ///< counts confirmed data that was lost
  violation,  ///< must never happen: two primaries, money that vanishes
};

/// What a metric means to reports and comparisons. They ask for a role, never for a name.
enum class MetricRole : std::uint8_t {
  none,
  // States.
  split_cluster,  ///< two clusters serve
  two_holders,    ///< two nodes have what only one may have
  no_holder,      ///< no node has it
  stopped,        ///< no node serves
  decided,        ///< a resolver of split brains has decided
  routine,        ///< it is part of normal work, so pictures leave it out
  // Counts.
  members,         ///< members of a cluster that run
  killed_members,  ///< running members that the cluster shut down
  lost_writes,     ///< acknowledged writes that a server discarded
  missing_writes,  ///< the same, and those that the primary lacks at the end
  second_writer,   ///< writes that a replaced primary acknowledged. A state is harm only with them
  effects,         ///< operations that only log an effect, and are no requests
  // Times.
  outage,         ///< no client got an answer
  write_outage,   ///< no client got a write acknowledged
  response_time,  ///< from a client's request to its answer
  // Answers.
  declined,    ///< requests with a regular negative answer, such as a lack of funds. They are no failure
  anomalies,   ///< stale, wrong or repeated results. Reports list them as harm, and `compare` as a cost
  unanswered,  ///< requests that still wait at the end of the run
};

/// Harm implies that less is better.
constexpr Better direction_of(Better declared, Harm harm) {
  return harm == Harm::lost_data || harm == Harm::violation ? Better::less : declared;
}

}  // namespace netsplit
