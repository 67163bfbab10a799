#pragma once
// Edits the protocols of a tier and their parameters. It uses only what the protocols declare.

#include <optional>
#include <string>
#include <vector>

#include "gui/model/builder/tiers.hpp"
#include "gui/model/builder/values.hpp"

namespace netsplit::gui::builder {

struct Layer {
  Tier tier;
  std::size_t position = 0;
  const StackEntry& entry() const { return tier.stack[position]; }
};

struct Parameter {
  Layer layer;
  std::size_t field = 0;
  const FieldInfo& info() const { return layer.entry().protocol->parameters[field]; }
  /// "split-brain.strategy"
  std::string setting() const { return layer.entry().name + "." + info().name; }
  /// One for each group of the tier.
  std::vector<Path> paths() const;
  /// The values to compare. They include `chosen`, unless that is empty.
  std::vector<ChoiceInfo> alternatives(const std::string& chosen = "") const;
};

/// The parameters of all layers, from the lowest up.
std::vector<Parameter> parameters_in(const std::vector<Tier>& tiers);

/// Adds a step that gives the command "LAYER.NAME" to those of the nodes that have it.
void add_command(Json& tree, const Blueprint& before, const NodeSet& nodes, const std::string& name,
                 SimTime at);

/// Adds a protocol with providers of the services that it needs. They get the highest place with the fewest
/// mistakes. A client gets targets outside the tier. Requires a known name.
void add_layer(Json& tree, const Blueprint& before, const Tier& tier, const std::string& protocol);
/// An empty name removes the layer.
void replace_layer(Json& tree, const Blueprint& before, const Layer& layer, const std::string& protocol);
/// The protocols that provide the same service, including this one.
std::vector<std::string> substitutes_of(const ProtocolInfo& protocol, const Scenario& scenario);

/// The setting that a protocol declares as worth comparing, or else any choice. Of several, the one with the
/// most alternatives.
std::optional<Parameter> main_choice(const Json& tree, const Scenario& scenario);
/// Sets an alternative with the usual values of its required fields. Adds a node for a service that it needs,
/// and removes the one that was added for another alternative.
void choose(Json& tree, const Blueprint& before, const Parameter& parameter, const std::string& alternative);
/// Adds a node for each service that any alternative needs.
void add_services(Json& tree, const Blueprint& before, const Parameter& parameter);
/// Updates the values that were the usual ones for the nodes `before`.
void follow_usual_values(Json& tree, const Tier& tier, const std::vector<std::string>& before,
                         const std::vector<std::string>& after);

}  // namespace netsplit::gui::builder
