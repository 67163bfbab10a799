#include "sim/batch/contest.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "sim/node/registry.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/verbs.hpp"

namespace netsplit::batch {
namespace {

using Chosen = std::shared_ptr<const ChosenValue>;

/// Tells numbers, flags, words and choices apart. Empty for other values.
std::string value_key(const FieldValue& value) {
  if (const auto* flag = std::get_if<bool>(&value)) return fmt::to_string(*flag);
  if (const auto* number = std::get_if<std::int64_t>(&value)) return fmt::to_string(*number);
  if (const auto* word = std::get_if<std::size_t>(&value)) return fmt::to_string(*word);
  if (const auto* chosen = std::get_if<Chosen>(&value)) return fmt::to_string((*chosen)->alternative);
  return "";
}

void add_layer(const StackEntry& entry, std::set<std::string>& changed, Contestant& contestant) {
  const ProtocolInfo& protocol = *entry.protocol;
  const bool is_detector = has_name(protocol.provides, "failure-detector");
  if (is_detector) contestant.detectors += protocol.name;
  const auto defaults = protocol.make({1, protocol.name, NodeId{0}, 1, {}});
  for (std::size_t p = 0; p < protocol.parameters.size(); ++p) {
    const FieldInfo& field = protocol.parameters[p];
    const FieldValue usual = field.get(defaults->config(0));
    const auto given =
        std::ranges::find_if(entry.parameters, [&](const auto& one) { return one.first == p; });
    const FieldValue& value = given == entry.parameters.end() ? usual : given->second;
    const std::string name = entry.name + "." + field.name;
    const auto* chosen = std::get_if<Chosen>(&value);
    if (field.is_compared)
      contestant.compared.insert(
          fmt::format("{}={}", name, field.compared_values.empty() ? "all" : field.compared_values));
    if (field.is_assumed && field.type == FieldType::duration)
      contestant.assumed.emplace(name, given == entry.parameters.end()
                                           ? std::optional(Duration{std::get<std::int64_t>(usual)})
                                           : std::nullopt);
    if (is_detector) contestant.detectors += " " + value_key(value);
    if (value_key(value) != value_key(usual) && changed.insert(name).second)
      contestant.changes += chosen != nullptr ? 2 : 1;
    if (chosen == nullptr) continue;
    if (given != entry.parameters.end() && !(*chosen)->fields.empty() && changed.insert(name + "()").second)
      ++contestant.changes;
    const ChoiceInfo& choice = field.choices[(*chosen)->alternative];
    contestant.is_historical = contestant.is_historical || choice.is_historical;
    if (!field.is_compared || !has_name(protocol.provides, "downing")) continue;
    contestant.strategy = contestant.strategy_setting = choice.name;
    for (const auto& [position, own] : (*chosen)->fields)
      contestant.strategy_setting += fmt::format(" {}={}", position, value_key(own));
  }
}

void add_faults(const Scenario& scenario, const NodeSet& members, std::uint64_t seed,
                Contestant& contestant) {
  const auto members_in = [&](const NodeSet& nodes) {
    return nodes.size() - set_difference(nodes, members).size();
  };
  for (const Step& step : scenario.timeline) {
    if (effect_of(step.verb) == VerbEffect::stops_nodes) {
      const std::size_t crashed = members_in(selections_of(step.verb).front().resolve(seed));
      contestant.has_crash = contestant.has_crash || crashed > 0;
      contestant.is_minority_crash =
          scenario.timeline.size() == 1 && step.times < 2 && crashed > 0 && 2 * crashed < members.size();
    }
    if (effect_of(step.verb) != VerbEffect::cuts_links) continue;
    const auto sides = resolve_sides(pairs_of(step.verb)->sides, seed);
    if (std::ranges::count_if(sides, [&](const NodeSet& side) { return members_in(side) > 0; }) > 1)
      contestant.has_partition = true;
  }
}

}  // namespace

Contestant contestant_of(const Scenario& scenario, std::uint64_t seed) {
  Contestant contestant;
  std::set<std::string> changed;
  NodeRanges members;
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack) {
      add_layer(entry, changed, contestant);
      if (has_name(entry.protocol->provides, "downing")) members.push_back(group.nodes());
    }
  if (!members.empty()) add_faults(scenario, nodes_of(normal(members)), seed, contestant);
  return contestant;
}

}  // namespace netsplit::batch
