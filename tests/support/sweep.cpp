#include "tests/support/sweep.hpp"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <map>
#include <set>
#include <sstream>
#include <string>

#include "sim/base/parse_number.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/library.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "tests/support/paths.hpp"

namespace netsplit::tests {
namespace {

/// Returns the number of events in each scenario's first golden run.
std::map<std::filesystem::path, std::uint64_t> golden_events() {
  std::map<std::filesystem::path, std::uint64_t> events;
  std::ifstream table(source_dir() + "/tests/golden/scenarios.tsv");
  for (std::string line; std::getline(table, line);) {
    std::string file, variant, seed, fingerprint;
    std::uint64_t count = 0;
    if (std::istringstream(line) >> file >> variant >> seed >> fingerprint >> count && variant == "base")
      events.emplace(source_dir() + "/" + file, count);
  }
  return events;
}

std::vector<std::filesystem::path> shortest_of_each_protocol(std::vector<std::filesystem::path> files) {
  auto events = golden_events();
  std::ranges::stable_sort(files, {}, [&](const std::filesystem::path& file) { return events[file]; });
  const Registry registry = make_registry();
  std::set<std::string> covered;
  std::set<std::filesystem::path> chosen;
  for (const auto& file : files) {
    Problems problems;
    const auto blueprint = ScenarioFile(file.string()).blueprint(registry, {}, {}, problems);
    if (!blueprint || events[file] == 0) {
      chosen.insert(file);
      continue;
    }
    for (const Group& group : blueprint->scenario.groups)
      for (const StackEntry& layer : group.stack)
        if (covered.emplace(layer.protocol->name).second) chosen.insert(file);
  }
  return {chosen.begin(), chosen.end()};
}

}  // namespace

bool sweeps_all() {
  const char* const extent = std::getenv("NETSPLIT_SWEEP");
  return extent != nullptr && std::string(extent) == "all";
}

std::uint64_t first_seed() {
  const char* const seed = std::getenv("NETSPLIT_SEED");
  return seed == nullptr ? 1 : parse_number<std::uint64_t>(seed).value();
}

std::vector<std::filesystem::path> swept_scenarios() {
  std::vector<std::filesystem::path> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(source_dir() + "/scenarios"))
    if (entry.path().extension() == ".json") files.push_back(entry.path());
  std::ranges::sort(files);
  return sweeps_all() ? files : shortest_of_each_protocol(files);
}

}  // namespace netsplit::tests
