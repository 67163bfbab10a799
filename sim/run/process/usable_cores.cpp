#include "sim/run/process/usable_cores.hpp"

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string_view>

#include "sim/base/parse_number.hpp"
#include "sim/base/platform.hpp"

namespace netsplit {
namespace {

namespace fs = std::filesystem;

/// Nothing for other texts, as "max" and "-1".
std::optional<std::int64_t> positive(std::string_view text) {
  const auto number = parse_number<std::int64_t>(text);
  return number > 0 ? number : std::nullopt;
}

/// The processor time that a group grants within a period, as cores; nothing where it is not bounded.
std::optional<unsigned> quota_of(const fs::path& group) {
  std::string time, period;
  // The second version of control groups has one file, "200000 100000"; the first has two.
  if (std::ifstream both(group / "cpu.max"); !(both >> time >> period)) {
    std::ifstream(group / "cpu.cfs_quota_us") >> time;
    std::ifstream(group / "cpu.cfs_period_us") >> period;
  }
  const auto granted = positive(time), within = positive(period);
  if (!granted || !within) return {};
  return static_cast<unsigned>((*granted + *within - 1) / *within);
}

/// The least quota of the groups that the process is in, and of those around them.
std::optional<unsigned> granted_cores(const CoresOf& of) {
  std::optional<unsigned> least;
  std::ifstream own(of.own);
  // "0::/user.slice" in the second version, "4:cpu,cpuacct:/docker/x" in the first.
  for (std::string line; std::getline(own, line);) {
    const auto first = line.find(':'), second = line.find(':', first + 1);
    if (second == std::string::npos) continue;
    const std::string kinds = "," + line.substr(first + 1, second - first - 1) + ",";
    if (kinds != ",," && !kinds.contains(",cpu,")) continue;
    const fs::path root = kinds == ",," ? fs::path(of.groups) : fs::path(of.groups) / "cpu";
    // A container sees its own group as the root, whatever it is called outside.
    fs::path group = fs::path(line.substr(second + 1)).relative_path();
    while (true) {
      if (const auto cores = quota_of(root / group)) least = std::min(*cores, least.value_or(*cores));
      if (group.empty()) break;
      group = group.parent_path();
    }
  }
  return least;
}

}  // namespace

unsigned usable_cores(const CoresOf& of) {
  unsigned cores = platform::bound_cores();
  if (const auto granted = granted_cores(of)) cores = std::min(cores, *granted);
  return std::max(1U, cores);
}

}  // namespace netsplit
