#pragma once
// Turns the builder's gestures into steps of the timeline.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui::builder {

struct Period {
  SimTime begin{};
  /// kForever if the fault never ends.
  SimTime end = kForever;
  friend bool operator==(const Period&, const Period&) = default;
};

/// The faults that happen in this run.
std::vector<FaultId> faults_of(const Blueprint& blueprint);
/// Lasts 60 s or a third of the run.
Period period_from(SimTime begin, const Blueprint& blueprint);
/// That period from the playhead's second. Near either end of the run, it starts after a sixth of the run
/// instead.
Period period_at(SimTime playhead, const Blueprint& blueprint);
/// The same start, with the length of the fault that the new one replaces, if that has a length of its own.
Period period_in_place_of(FaultId replaced, SimTime playhead, const Blueprint& blueprint);

/// "zone west", "host h1" or "a..c".
std::string target_text(const NodeSet& nodes, const Blueprint& blueprint);
/// "zone west | rest": it names the smaller side. Throws BadInput if one side is empty.
std::string sides_text(const NodeSet& side, const Blueprint& blueprint);
/// "client - {a, b}": the links between two sets of nodes.
std::string links_text(const NodeSet& nodes, const NodeSet& peers, const Blueprint& blueprint);
/// A step of any verb on these nodes, with the other values of the verb's example. "cut" with two nodes cuts
/// their cable. Throws BadInput. Requires a known verb.
Json fault_step(std::string_view verb, const NodeSet& nodes, Period period, const Blueprint& blueprint);
/// "zone west is cut off"
UserText fault_label(FaultId fault, const Blueprint& blueprint);

/// Appends the step, and removes all other faults and their repairs. It inherits the name of a fault with the
/// same verb, so that expectations keep their meaning.
void replace_faults(Json& tree, const Blueprint& before, Json step);
/// Also removes the parts of the scenario that name the step.
void drop_step(Json& tree, FaultId step, const Blueprint& before);
/// The faults that the user has not made by hand.
std::vector<FaultId> written_faults(const Blueprint& blueprint);
/// Switches off written_faults(). They stay in the file, because a lesson's questions name them.
void switch_off_written_faults(Json& tree, const Blueprint& before);
/// A step that keeps its begin also keeps its trigger.
void set_period(Json& tree, FaultId fault, Period before, Period after);

}  // namespace netsplit::gui::builder
