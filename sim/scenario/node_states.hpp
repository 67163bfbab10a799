#pragma once
// The states by which a step can select nodes, as in `any 1 of server that is leader`. A state is a flag of a
// protocol, or one of the declared words of a field.

#include "sim/scenario/scenario.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace netsplit {

class Reading;
class Spot;

/// The field that shows a state.
struct StateField {
  /// The position of its layer in the stack.
  std::size_t height = 0;
  const ObservationInfo* info = nullptr;
};

/// Searches the stack from the top. Nothing if no layer has that state.
std::optional<StateField> find_state(const Group& group, std::string_view state);
/// The states of a group's protocols, sorted. `up` and `down` are not among them.
std::vector<std::string> states_of(const Group& group);

/// The fields with nodes of the marks that have this name, which may begin with that of a layer.
std::map<std::string, FieldType> subject_fields(const Scenario& scenario, const std::string& name);

/// The sides of a step, or its nodes as the first side, followed by the arguments of a command. Empty for
/// `heal` and `release`.
std::vector<NodeSelection> selections_of(const Verb& verb);
bool selects_by_state(const Verb& verb);
/// Takes the nodes that a side has found by their state out of the other sides. `sides` resolves
/// `selections`.
void separate(std::vector<NodeSet>& sides, const std::vector<NodeSelection>& selections);

/// The values of a command whose arguments have these nodes. Nothing if an argument has no node, or too many.
std::optional<FieldValues> command_values(const verbs::Do& command, const std::vector<NodeSet>& arguments);

/// Reports the states of a step that none of its nodes can have.
void check_states(Reading& reading, const Spot& spot, const Step& step);
/// Shows how to select by state, if a word that was taken for a node is a state. Otherwise empty.
UserText state_hint(const Scenario& scenario, std::string_view word);

}  // namespace netsplit
