#pragma once
// Searches for the simplest faults whose run gives the observations of an incident.

#include <cstdint>
#include <vector>

#include "sim/clusters/incident/fit.hpp"

namespace netsplit::incident {

struct Hypothesis {
  Model model;
  /// Incident::logged, and then the inferred ones.
  Faults faults;
  /// The best of the seeds that were tried.
  std::uint64_t seed = 1;
  Fit fit{};
  /// The cost of the fit, and of each inferred fault.
  double cost = 0;
};

struct Found {
  /// All that fit about as well as the best one, which is first. Empty if nothing fits.
  std::vector<Hypothesis> ties;
  /// The search has used up its work, so it may have missed some.
  bool is_cut_short = false;
  /// The best one, even if it fits poorly.
  std::optional<Hypothesis> closest{};

  /// No other model or clock could give a clearly simpler answer.
  bool is_plain() const;
};

inline constexpr std::size_t kMostInferred = 3;

/// Deterministic. It tries further models only while the answer is not plain.
Found search(const Incident& incident, const std::vector<Model>& models, Runner& runner);

/// Sets the earliest and the latest end of each cut. It bisects, so it assumes that the ends that fit have no
/// gap.
void bound_ends(Hypothesis& hypothesis, const Incident& incident, Runner& runner);

/// Returns what the faults break first, in a form that can be compared. Equal results mean equal
/// explanations.
std::vector<std::tuple<FaultKind, NodeId, NodeId>> effects_of(const Faults& faults, bool with_directions);

}  // namespace netsplit::incident
