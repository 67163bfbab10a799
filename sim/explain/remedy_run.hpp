#pragma once
// One run of the search for remedies, and the tests that a change must pass.

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit {

/// The first step of the timeline that does more than set the scene. kForever if there is none.
SimTime first_disturbance(const Simulation& simulation);

/// The same scenario with each step and each expectation from `first` on moved by `shift`. Returns nothing
/// if a step has a random time, because another seed then moves it.
std::optional<Scenario> shifted(const Blueprint& blueprint, SimTime first, Duration shift);

/// The last mark with which a manager refused a role such as `primary`, unless a node has taken it since.
struct LastRefusal {
  std::string name{}, role{};
  void note(MarkRef made, const Blueprint& blueprint);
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

/// Whether the changed run serves less than half as many requests after the first disturbance, or fails more
/// of them before it.
bool stalls(const Simulation& before, const Simulation& after, SimTime first);

/// Whether the changed run holds only because it does less: it stops serving, gives its harm another name, or
/// leaves its requests open. A new warning or an untested expectation counts too.
bool avoids_the_test(const Simulation& before, const Simulation& after);

struct RemedyPrice {
  /// Lists the expectations, requests and harms that are worse. May be empty.
  UserText says{};
  /// More data is lost, or a guarantee is violated for longer.
  bool does_harm = false;
};

/// Adds a last expectation to the scenario: the claim of that one still holds at the end.
void expect_at_end(Scenario& scenario, std::size_t expectation);

/// Only the first `stated` expectations count.
RemedyPrice price_of_change(const Simulation& before, const Simulation& after, std::size_t stated);

/// The names of the harms, and of the bad states at the end.
std::vector<std::string> harms_of(const Simulation& simulation);

}  // namespace netsplit
