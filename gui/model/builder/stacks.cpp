#include "gui/model/builder/stacks.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <limits>
#include <utility>

#include "gui/model/builder/faults.hpp"
#include "gui/model/builder/repair.hpp"
#include "gui/model/edit/draft.hpp"
#include "sim/hunt/edit/tree.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr std::string_view kNoNodes = "{}";

/// A value that the reader accepts for a required field, so that its form can appear.
Json starting_value(const FieldInfo& field, const std::vector<std::string>& nodes) {
  if (field.usual != nullptr) return typed_value(field.usual(nodes).value);
  if (field.has_named_items()) {
    Json item = Json::object();
    for (std::size_t i = 1; i < field.item_fields.size(); ++i)
      if (field.item_fields[i].required)
        item.add(field.item_fields[i].name, starting_value(field.item_fields[i], nodes));
    return Json::object().add("main", std::move(item));
  }
  switch (field.type) {
    case FieldType::node:
    case FieldType::nodes: return nodes.front();
    case FieldType::integer: return std::max<std::int64_t>(1, field.least.value_or(1));
    case FieldType::duration:
    case FieldType::law: return "1s";
    case FieldType::rate: return "1/s";
    case FieldType::label: return "x";
    case FieldType::bytes: return "1kB";
    case FieldType::money: return "1USD";
    case FieldType::word: return field.words.empty() ? "x" : field.words.front();
    default: return {};
  }
}

/// The nodes to which a new layer of `tier` sends. Prefers a balancer that serves the field's port, then
/// another such group, then any node outside the tier. Without one, a set of nodes is empty.
Json starting_target(const FieldInfo& field, const Tier& tier, const Scenario& scenario) {
  const auto fitness = [&](const Group& group) {
    int most = 0;
    for (const StackEntry& entry : group.stack)
      if (has_name(entry.protocol->serves, field.port))
        most = std::max(most, entry.protocol->appearance.role == NodeRole::balancer ? 2 : 1);
    return most;
  };
  const Group* best = nullptr;
  for (const Group& group : scenario.groups)
    if (!std::ranges::contains(tier.groups, group.name) &&
        (best == nullptr || fitness(group) > fitness(*best)))
      best = &group;
  const bool is_set = field.type == FieldType::nodes;
  if (best == nullptr) return is_set ? std::string(kNoNodes) : scenario.node_names.front();
  return is_set && fitness(*best) > 0 ? best->name : scenario.node_names[best->first.index()];
}

/// `value_of` returns the starting value of a field, or null.
Json with_required_fields(const std::string& word, const std::vector<FieldInfo>& fields,
                          const std::function<Json(const FieldInfo&)>& value_of) {
  Json values = Json::object();
  for (const FieldInfo& field : fields)
    if (Json value = field.required ? value_of(field) : Json(); !value.is_null())
      values.add(field.name, std::move(value));
  if (values.members().empty()) return word;
  return Json::object().add(word, std::move(values));
}

Json new_layer(const ProtocolInfo& protocol, const Tier& tier, const Scenario& scenario) {
  return with_required_fields(protocol.name, protocol.parameters, [&](const FieldInfo& field) {
    return field.node_use == NodeUse::target ? starting_target(field, tier, scenario)
                                             : starting_value(field, scenario.node_names);
  });
}

void push_with_providers(Registry::Protocols& stack, const std::shared_ptr<const ProtocolInfo>& protocol,
                         const Registry& registry) {
  for (std::size_t use = 0; use < protocol->required_uses; ++use) {
    const std::string& service = protocol->uses[use].name;
    const auto provides = [&](const auto& other) { return other && has_name(other->provides, service); };
    if (std::ranges::any_of(stack, provides)) continue;
    auto provider = registry.find(protocol->usual_provider);
    for (const auto& other : registry.all())
      if (!provides(provider) && !has_name(other->uses, service)) provider = other;
    if (provides(provider)) push_with_providers(stack, provider, registry);
  }
  stack.push_back(protocol);
}

Json written_stack(const Json& tree, const Tier& tier) {
  return *value_at(tree, {"nodes", tier.groups.front(), "stack"});
}

void put_stack(Json& tree, const Tier& tier, const Json& stack) {
  for (const std::string& group : tier.groups) put_value(tree, {"nodes", group, "stack"}, stack);
}

void provide_service(Json& tree, const Scenario& scenario, std::string_view protocol, bool is_needed) {
  const std::string name = fmt::format("{}-service", protocol);
  const Json added = Json::object().add("stack", Json::array().push(protocol));
  Json& groups = tree["nodes"];
  if (const Json* there = groups.find(name)) {
    if (!is_needed && *there == added) hunt::drop(groups, name);
    return;
  }
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack)
      if (entry.protocol->name == protocol) return;
  if (is_needed) groups.add(name, added);
}

std::vector<Need> services_for(const Parameter& parameter) {
  std::vector<Need> needs = parameter.layer.entry().protocol->needs;
  std::erase_if(needs, [&](const Need& need) {
    return need.kind != Need::Kind::runs || need.parameter != parameter.info().name;
  });
  return needs;
}

std::vector<Parameter> choices_in(const Tier& tier) {
  std::vector<Parameter> found = parameters_in({tier});
  std::erase_if(found,
                [](const Parameter& one) { return !one.info().is_compared && one.info().choices.empty(); });
  return found;
}

}  // namespace

std::vector<Parameter> parameters_in(const std::vector<Tier>& tiers) {
  std::vector<Parameter> all;
  for (const Tier& tier : tiers)
    for (std::size_t position = 0; position < tier.stack.size(); ++position)
      for (std::size_t field = 0; field < tier.stack[position].protocol->parameters.size(); ++field)
        all.push_back({{tier, position}, field});
  return all;
}

std::vector<Path> Parameter::paths() const {
  std::vector<Path> all;
  all.reserve(layer.tier.groups.size());
  for (const std::string& group : layer.tier.groups)
    all.push_back({"nodes", group, "stack", fmt::format("{}", layer.position), layer.entry().protocol->name,
                   info().name});
  return all;
}

std::vector<ChoiceInfo> Parameter::alternatives(const std::string& chosen) const {
  if (!info().choices.empty()) return info().choices;
  // "60s" and "1min" are one value.
  const auto normal = [](const std::string& text) {
    const auto read = parse_quantity(text);
    return read.has_value() ? to_text(read.value()) : text;
  };
  std::vector<ChoiceInfo> all;
  for (const std::string& value : info().values_to_compare())
    all.push_back({normal(value) == normal(chosen) ? chosen : value, {}, {}});
  if (!chosen.empty() && !has_name(all, chosen)) all.push_back({chosen, {}, {}});
  return all;
}

void add_layer(Json& tree, const Blueprint& before, const Tier& tier, const std::string& protocol) {
  const Registry registry = registry_with(before.scenario.programs);
  Registry::Protocols all;
  for (const StackEntry& entry : tier.stack) all.push_back(entry.protocol);
  push_with_providers(all, registry.find(protocol), registry);
  Json stack = written_stack(tree, tier);
  for (std::size_t i = tier.stack.size(); i < all.size(); ++i)
    stack.push(new_layer(*all[i], tier, before.scenario));
  Json best = stack;
  std::size_t fewest = std::numeric_limits<std::size_t>::max();
  for (auto below = std::ssize(tier.stack); below >= 0; --below) {
    Json tried = stack;
    std::rotate(tried.items().begin() + below, tried.items().begin() + std::ssize(tier.stack),
                tried.items().end());
    put_stack(tree, tier, tried);
    Problems problems;
    const auto blueprint = read_edited(tree, before, problems);
    if (const std::size_t mistakes = blueprint ? blueprint->scenario.refusals.size() : fewest;
        mistakes < fewest) {
      fewest = mistakes;
      best = std::move(tried);
    }
  }
  put_stack(tree, tier, best);
}

void add_command(Json& tree, const Blueprint& before, const NodeSet& nodes, const std::string& name,
                 SimTime at) {
  Json step{{"at", time_in_file(at)}, {"do", name}};
  // A field that names a node usually means another one.
  std::vector<std::string> names = before.scenario.node_names;
  if (names.size() > 1) std::erase(names, before.node_name(nodes.front()));
  NodeSet able;
  for (const NodeId node : nodes)
    for (const StackEntry& entry : before.scenario.groups[before.group_of[node.index()].index()].stack)
      for (const CommandInfo& command : entry.protocol->commands) {
        if (entry.name + "." + command.name != name) continue;
        insert(able, node);
        for (const FieldInfo& field : command.fields)
          if (field.required) step.add(field.name, starting_value(field, names));
      }
  add_step(tree, step.add("on", target_text(able, before)));
}

void replace_layer(Json& tree, const Blueprint& before, const Layer& layer, const std::string& protocol) {
  Json stack = written_stack(tree, layer.tier);
  const auto entry = stack.items().begin() + static_cast<std::ptrdiff_t>(layer.position);
  if (protocol.empty()) stack.items().erase(entry);
  else
    *entry = new_layer(*registry_with(before.scenario.programs).find(protocol), layer.tier, before.scenario);
  put_stack(tree, layer.tier, stack);
  drop_broken(tree, before);
}

std::vector<std::string> substitutes_of(const ProtocolInfo& protocol, const Scenario& scenario) {
  if (protocol.provides.empty()) return {protocol.name};
  std::vector<std::string> names;
  const Registry registry = registry_with(scenario.programs);
  for (const auto& other : registry.all())
    if (has_name(other->provides, protocol.provides.front().name)) names.push_back(other->name);
  return names;
}

std::optional<Parameter> main_choice(const Json& tree, const Scenario& scenario) {
  std::optional<Parameter> best;
  const auto rank = [](const Parameter& one) {
    return std::tuple(one.info().is_compared, !one.layer.tier.is_client, one.alternatives().size());
  };
  for (const Tier& tier : tiers_of(tree, scenario))
    for (const Parameter& parameter : choices_in(tier))
      if (!best || rank(parameter) > rank(*best)) best = parameter;
  if (!best) return {};
  // Other tiers with the same layer, such as late joiners, must use the same alternative.
  Layer& layer = best->layer;
  for (const Group& group : scenario.groups) {
    if (contains(layer.tier.nodes, group.first) || group.stack.size() <= layer.position ||
        group.stack[layer.position].name != layer.entry().name)
      continue;
    layer.tier.groups.push_back(group.name);
    if (!group.absent) layer.tier.nodes = set_union(layer.tier.nodes, nodes_of({group.nodes()}));
  }
  return best;
}

void choose(Json& tree, const Blueprint& before, const Parameter& parameter, const std::string& alternative) {
  const auto& choices = parameter.info().choices;
  const auto choice = std::ranges::find(choices, alternative, &ChoiceInfo::name);
  const std::vector<std::string> nodes = names_of(parameter.layer.tier.nodes, before.scenario);
  const auto value_of = [&](const FieldInfo& field) { return starting_value(field, nodes); };
  const Json value = choice == choices.end() ? typed_value(alternative)
                                             : with_required_fields(alternative, choice->fields, value_of);
  for (const Path& path : parameter.paths())
    if (word_in(value_at(tree, path)) != alternative) put_value(tree, path, value);
  for (const Need& need : services_for(parameter)) {
    const Json* timeline = tree.find("timeline");
    const bool is_named =
        timeline != nullptr && to_json_text(*timeline).contains(fmt::format("{}-service", need.protocol));
    provide_service(tree, before.scenario, need.protocol, is_named || need.alternative == alternative);
  }
}

void add_services(Json& tree, const Blueprint& before, const Parameter& parameter) {
  for (const Need& need : services_for(parameter))
    provide_service(tree, before.scenario, need.protocol, true);
}

void follow_usual_values(Json& tree, const Tier& tier, const std::vector<std::string>& before,
                         const std::vector<std::string>& after) {
  for (const Parameter& parameter : choices_in(tier))
    for (const ChoiceInfo& choice : parameter.info().choices)
      for (const FieldInfo& field : choice.fields) {
        if (field.usual == nullptr) continue;
        for (const Path& chosen : parameter.paths()) {
          const Path path = below(below(chosen, choice.name), field.name);
          if (field_text(value_at(tree, path)) == field.usual(before).value)
            put_value(tree, path, starting_value(field, after));
        }
      }
}

}  // namespace netsplit::gui::builder
