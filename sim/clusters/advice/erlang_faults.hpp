#pragma once
// The faults with which `review` tests the settings of Erlang nodes. "erlang#link&nodes=3" names a scenario.

#include <cstddef>
#include <span>
#include <string_view>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::advice {

struct ErlangFault {
  std::string_view name;
  /// `harm` has happened if the expectation fails. The gap of `title` is the longest pause.
  Text title, harm;
  /// JSON. The fault hits the node n1.
  std::string_view timeline, expectation;
};

inline constexpr std::string_view kErlangFile = "erlang";

/// The first one measures the time to notice a crash.
std::span<const ErlangFault> erlang_faults();
Json erlang_scenario(const ErlangFault& fault, std::size_t nodes, Duration longest_pause);

}  // namespace netsplit::advice
