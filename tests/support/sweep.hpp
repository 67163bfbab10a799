#pragma once
// The scenarios for a test case with the tag [sweep], and the seeds of the group `sweeps`.

#include <cstdint>
#include <filesystem>
#include <vector>

namespace netsplit::tests {

/// True in the group `sweeps`, which sets NETSPLIT_SWEEP=all.
bool sweeps_all();

/// The first seed for drawn cases. `./netsplit test` derives it from the commit for the group `sweeps`.
/// Default: 1.
std::uint64_t first_seed();

/// All shipped scenarios if sweeps_all(). Otherwise, for each protocol, its scenario with the fewest events,
/// and every scenario without a golden run. The paths are absolute and sorted.
std::vector<std::filesystem::path> swept_scenarios();

}  // namespace netsplit::tests
