// Replaces sim/clusters/config/defaults.cpp, because the fuzzers link no protocols.

#include "sim/clusters/config/defaults.hpp"

namespace netsplit::config {

// The reader looks at the resolver's keys only if there is a strategy.
std::string_view default_of(std::string_view parameter) {
  return parameter == "split-brain.strategy" ? "keep-majority" : "";
}
double default_seconds(std::string_view /*parameter*/) { return 0; }
double default_number(std::string_view /*parameter*/) { return 0; }

}  // namespace netsplit::config
