// What it costs to write a run down: the same run alone, with its trace, and with each export.

#include <stdexcept>
#include <string>

#include "sim/run/library.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/story/run_export.hpp"
#include "sim/trace/json_lines.hpp"
#include "tests/bench/bench.hpp"

namespace netsplit::bench {
namespace {

/// A replicated register under load, and a cut: messages, timers, marks and operations.
constexpr std::string_view kWritten = R"({
  "name": "written down", "length": "20min",
  "nodes": {
    "replica": {"names": "a..e", "stack": ["heartbeat", "primary-backup"]},
    "client": {"names": "c1..c8", "stack": [{"register-client": {"rate": "10/s"}}]}
  },
  "network": {"delay": {"lognormal": {"median": "20ms", "p99": "60ms"}}},
  "timeline": [{"name": "cut", "at": "5min", "split": "a..b | c..e", "for": "5min"}],
  "expect": []
})";

std::shared_ptr<const Blueprint> written_down() {
  Problems problems;
  const auto json = read_json(std::string(kWritten), "written-down.json", problems);
  auto blueprint =
      json ? blueprint_of(*json, "written-down.json", make_registry(), {}, {}, problems) : nullptr;
  if (!blueprint) throw std::runtime_error(problems.to_text(Language::english));
  return blueprint;
}

/// Operations are events. Whatever it takes to write them is in the time, but for the disk.
template <class Watch>
BenchRow run_watched(const Watch& watch) {
  Simulation simulation(written_down());
  const double t0 = cpu_seconds();
  watch(simulation);
  return {"", "", static_cast<double>(simulation.counters().events), cpu_seconds() - t0,
          simulation.fingerprint()};
}

BenchRow run_alone() {
  return run_watched([](Simulation& simulation) { simulation.run(); });
}

BenchRow run_traced() {
  return run_watched([](Simulation& simulation) {
    const BlueprintNames names(simulation.shared_blueprint());
    OutputFile file("/dev/null");
    JsonLines trace(names, file);
    simulation.observe(&trace);
    simulation.run();
    file.close();
  });
}

BenchRow run_exported(const ExportFormat& format) {
  return run_watched([&](Simulation& simulation) {
    RunExport written(format, "/dev/null", simulation, TimeWindow{});
    simulation.observe(&written);
    simulation.run();
    written.close();
  });
}

}  // namespace

std::vector<BenchCase> export_cases() {
  std::vector<BenchCase> cases = {{"export", "none", run_alone, "export"},
                                  {"export", "--trace", run_traced, "export"}};
  for (const ExportFormat& format : export_formats())
    cases.push_back(
        {"export", std::string(format.flag), [&format] { return run_exported(format); }, "export"});
  return cases;
}

}  // namespace netsplit::bench
