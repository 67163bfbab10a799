#pragma once
// One run of the search for remedies, and its scenario.

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/node/withheld.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

/// The first step of the timeline that does more than set the scene. kForever if there is none.
SimTime first_disturbance(const Simulation& simulation);

bool has_random_times(const Scenario& scenario);
/// The same scenario with each step and each expectation from `first` on moved by `shift`. Requires steps
/// without random times.
Scenario shifted(const Blueprint& blueprint, SimTime first, Duration shift);

/// The last mark with which a manager refused a role such as `primary`, unless a node has taken it since.
class LastRefusal {
 public:
  void note(MarkRef made, const Blueprint& blueprint);
  /// Empty if there is none.
  const std::string& name() const { return name_; }

 private:
  std::string name_, role_;
  /// The declarations of the marks that it has seen.
  std::map<MarkRef, std::vector<Withheld>> withheld_;
};

/// A run that notes who runs and leads just before its first disturbance.
class RemedyRun final : private Observer {
 public:
  /// For each node: whether it is up, and then whether it has each role that only one node should have.
  using Start = std::vector<bool>;

  RemedyRun(std::shared_ptr<const Blueprint> blueprint, SimTime first);

  Simulation& simulation() { return simulation_; }
  /// Runs a few events. It stops once at the first disturbance.
  void play_briefly();
  /// Nothing before the first disturbance, and in a run without one.
  const std::optional<Start>& start() const { return start_; }
  /// From now on, notes the refusals of roles such as `primary`. Call it before the run.
  void watch_refusals() { simulation_.observe(this); }
  const LastRefusal& last_refusal() const { return refusal_; }

 private:
  void on(const Record& record) override;

  LastRefusal refusal_;
  Simulation simulation_;
  SimTime first_;
  std::optional<Start> start_;
};

/// Adds a last expectation to the scenario: the claim of that one still holds at the end.
void expect_at_end(Scenario& scenario, std::size_t expectation);

}  // namespace netsplit
