#pragma once
// Runs the scenarios of an incident, and records what their nodes would have logged.

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "sim/clusters/incident/incident.hpp"
#include "sim/node/registry.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit {
struct RunEnding;
}

namespace netsplit::incident {

struct Run {
  /// In the order of time, which is that of the logs.
  std::vector<Observation> events;
  /// By expectation of the scenario.
  std::vector<bool> failed;
};

class Runner {
 public:
  /// The registry must outlive it. `progress` gets the number of runs so far.
  explicit Runner(const Registry& registry, std::function<void(std::uint64_t)> progress = {})
      : registry_(registry), progress_(std::move(progress)) {}

  /// `zero` is the time of the logs at its start. Nothing if its steps contradict each other. It fills
  /// `ending` unless that is null.
  std::optional<Run> run(const Json& scenario, double zero, RunEnding* ending = nullptr);

  std::uint64_t runs() const { return runs_; }
  /// Simulated events, as a measure of work that is the same on every machine.
  std::uint64_t work() const { return work_; }

 private:
  const Registry& registry_;
  std::function<void(std::uint64_t)> progress_;
  std::uint64_t runs_ = 0, work_ = 0;
};

}  // namespace netsplit::incident
