#include "sim/node/advice.hpp"

#include <algorithm>

#include "sim/node/registry.hpp"

namespace netsplit {
namespace {

void add_named_nodes(const FieldInfo& field, const FieldValue& value, std::uint64_t seed,
                     std::vector<NamedNodes>& found) {
  if (const auto* nodes = std::get_if<NodeSelection>(&value);
      nodes != nullptr && field.node_use != NodeUse::any) {
    found.push_back({&field, nodes->resolve(seed)});
  } else if (const auto* chosen = std::get_if<std::shared_ptr<const ChosenValue>>(&value)) {
    for (const auto& [place, part] : (*chosen)->fields)
      add_named_nodes(field.choices[(*chosen)->alternative].fields[place], part, seed, found);
  } else if (const auto* listed = std::get_if<std::shared_ptr<const ListedValue>>(&value)) {
    for (const FieldValues& item : (*listed)->items)
      for (const auto& [place, part] : item) add_named_nodes(field.item_fields[place], part, seed, found);
  }
}

}  // namespace

std::vector<NamedNodes> named_nodes(const std::vector<FieldInfo>& fields, const FieldValues& values,
                                    std::uint64_t seed) {
  std::vector<NamedNodes> found;
  for (const auto& [place, value] : values) add_named_nodes(fields[place], value, seed, found);
  return found;
}

bool Deployment::runs(NodeId node, std::string_view protocol) const {
  return std::ranges::any_of(layers(node),
                             [&](const Layer& layer) { return layer.protocol->name == protocol; });
}

bool Deployment::uses(NodeId node, std::string_view service) const {
  return std::ranges::any_of(layers(node),
                             [&](const Layer& layer) { return has_name(layer.protocol->uses, service); });
}

}  // namespace netsplit
