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

/// Harm implies that less is better.
constexpr Better direction_of(Better declared, Harm harm) {
  return harm == Harm::lost_data || harm == Harm::violation ? Better::less : declared;
}

}  // namespace netsplit
