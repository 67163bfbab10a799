#pragma once
// The scenarios for a test case with the tag [sweep].

#include <filesystem>
#include <vector>

namespace netsplit::tests {

/// True in the group `sweeps`, which sets NETSPLIT_SWEEP=all.
bool sweeps_all();

/// All shipped scenarios if sweeps_all(). Otherwise, for each protocol, its scenario with the fewest events,
/// and every scenario without a golden run. The paths are absolute and sorted.
std::vector<std::filesystem::path> swept_scenarios();

}  // namespace netsplit::tests
