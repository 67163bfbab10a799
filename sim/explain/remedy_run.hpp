#pragma once
// One run of the search for remedies, and its scenario.

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit {

/// The first step of the timeline that does more than set the scene. kForever if there is none.
SimTime first_disturbance(const Simulation& simulation);

bool has_random_times(const Scenario& scenario);

/// Other times for the faults of a scenario.
struct Retiming {
  Duration shift{0};
  /// Scales the length of each fault, and all times after the first disturbance.
  std::int64_t percent = 100;
  /// Also scales the times by which a fault holds messages back.
  bool scales_delays = false;
  Duration longer_by{0};
};

/// Moves the steps and the expectations from `first` on. `scenario` must have the blueprint's expectations.
/// If a step has a random time, no step moves.
void retime(Scenario& scenario, const Blueprint& blueprint, SimTime first, const Retiming& times);

/// A run that notes who runs and leads just before its first disturbance.
class RemedyRun {
 public:
  /// For each node: whether it is up, and then whether it has each role that only one node should have.
  using Start = std::vector<bool>;

  RemedyRun(std::shared_ptr<const Blueprint> blueprint, SimTime first);

  Simulation& simulation() { return simulation_; }
  /// Runs a few events. It stops once at the first disturbance.
  void play_briefly();
  /// Nothing before the first disturbance, and in a run without one.
  const std::optional<Start>& start() const { return start_; }

 private:
  Simulation simulation_;
  SimTime first_;
  std::optional<Start> start_;
};

/// Adds a last expectation to the scenario: the claim of that one still holds at the end.
void expect_at_end(Scenario& scenario, std::size_t expectation);

}  // namespace netsplit
