#pragma once
// Drives a search with child processes.

#include <functional>

#include "sim/clusters/advice/search/search.hpp"

namespace netsplit::advice {

/// Returns false if a run did not finish, or if `go_on` returned false. That gets the number of runs so far.
/// For a process without other threads.
bool run_search(Search& search, unsigned jobs, const std::function<bool(std::uint64_t)>& go_on);

/// A result on its way from another process.
std::string result_bytes(const RunResult& result);
RunResult result_in(std::string_view text, const RunOrder& order);

}  // namespace netsplit::advice
