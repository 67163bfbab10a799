#pragma once
// Decides which passes of a run prove nothing. Every command gets its verdicts through this.

#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit {

struct Untested {
  std::size_t expectation = 0;
  Mistake mistake = Mistake::short_run;
  /// For Mistake::early_fault and Mistake::short_run.
  FaultId fault = kNoFault;
};

/// The expectations that held, but that a mistake has kept from their test. Requires a judged run that has
/// reached its end.
std::vector<Untested> untested_passes(const Simulation& simulation);

/// The layer that declares the expectation as an invariant, also if the file restates it by its name, as a
/// hunt does. Otherwise kNoLayer.
LayerId declaring_layer(const ExpectationSpec& spec, const Blueprint& blueprint);

/// The positions of the link rules that carried no message, unless the scenario means that.
std::vector<std::size_t> idle_link_rules(const Simulation& simulation);

/// Whether the scenario's configuration has caused drops of this kind, and the scenario does not mean that.
bool has_undeliverable(const Simulation& simulation, Drop drop);

/// Whether a run may end while the protocols have yet to react to a fault that lasts.
bool may_end_before_reaction(const Blueprint& blueprint);

}  // namespace netsplit
