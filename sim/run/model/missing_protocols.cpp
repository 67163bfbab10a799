#include "sim/run/model/missing_protocols.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/run/setup/field_text.hpp"

namespace netsplit {
namespace {

constexpr Text kOfLayer{"{0} of {1}: {2}", "{0} de {1}: {2}"};
constexpr Text kOfAnyLayer{"{0}: {1}", "{0}: {1}"};
constexpr Text kDiffer{"{0} of {1} has the {2} {3}, and {4} of {5} has {6}",
                       "{0} de {1} tiene {2} {3}, y {4} de {5} tiene {6}"};

Problem warning_at(const Blueprint& blueprint, const StackEntry& entry, UserText what, UserText remedy) {
  return {.file = blueprint.scenario.file,
          .place = entry.place,
          .pointer = "",
          .message = std::move(what),
          .hint = std::move(remedy),
          .severity = Severity::warning};
}

const StackEntry* layer_of(const Group& group, std::string_view protocol) {
  const auto found = std::find_if(group.stack.begin(), group.stack.end(),
                                  [&](const StackEntry& entry) { return entry.protocol->name == protocol; });
  return found == group.stack.end() ? nullptr : &*found;
}

using Layers = std::vector<std::pair<const Group*, const StackEntry*>>;

/// Returns the value that the layers of `need.protocol` set for those that need them: the smallest number, or
/// the first word. Also returns the layer that has it.
std::optional<std::pair<Value, Layers::value_type>> wanted_value(const Blueprint& blueprint, const Need& need,
                                                                 const Layers& others) {
  std::optional<std::pair<Value, Layers::value_type>> wanted;
  for (const auto& layer : others) {
    if (!need.beside.empty() && layer_of(*layer.first, need.beside) == nullptr) continue;
    const auto value = layer_setting(blueprint, *layer.first, *layer.second, need.parameter);
    if (value && (!wanted || value->number < wanted->first.number)) wanted = {*value, layer};
    if (need.kind == Need::Kind::same) break;
  }
  return wanted;
}

/// Warns about each of these layers that does not get what its protocol needs.
void check_need(const Blueprint& blueprint, const Need& need, const Layers& layers, const Layers& others,
                Problems& problems) {
  if (need.kind == Need::Kind::everywhere)
    for (const auto& [group, entry] : others)
      if (layer_of(*group, layers.front().second->protocol->name) == nullptr)
        problems.add(warning_at(blueprint, *entry, say(need.says, group->name, layers.front().first->name),
                                say(need.remedy)));
  if (need.kind != Need::Kind::as_many && need.kind != Need::Kind::same) return;
  const auto wanted = wanted_value(blueprint, need, others);
  if (!wanted) return;
  for (const auto& [group, entry] : layers) {
    const auto own = layer_setting(blueprint, *group, *entry, need.parameter);
    if (own && need.kind == Need::Kind::as_many && own->number > wanted->first.number) {
      problems.add(warning_of_layer(blueprint, *group, *entry,
                                    say(need.says, own->number, wanted->first.number), say(need.remedy)));
    } else if (own && need.kind == Need::Kind::same) {
      const auto shown = [&](const Value& value) { return words_of(value, blueprint, Language::english); };
      if (shown(*own) == shown(wanted->first)) continue;
      problems.add(
          warning_at(blueprint, *entry,
                     say(kDiffer, entry->name, group->name, need.parameter, shown(*own),
                         wanted->second.second->name, wanted->second.first->name, shown(wanted->first)),
                     say(need.remedy)));
    }
  }
}

}  // namespace

std::optional<Value> layer_setting(const Blueprint& blueprint, const Group& group, const StackEntry& entry,
                                   std::string_view parameter) {
  const auto& parameters = entry.protocol->parameters;
  const auto field = std::find_if(parameters.begin(), parameters.end(),
                                  [&](const FieldInfo& info) { return info.name == parameter; });
  if (field == parameters.end()) return {};
  const auto one = entry.protocol->make({blueprint.seed, entry.name, group.first, 1, entry.parameters});
  return to_value(*field, field->get(one->config(0)), blueprint);
}

Problem warning_of_layer(const Blueprint& blueprint, const Group& group, const StackEntry& entry,
                         const UserText& what, UserText remedy) {
  Problem warning =
      warning_at(blueprint, entry, say(kOfLayer, entry.name, group.name, what), std::move(remedy));
  warning.for_any_group = say(kOfAnyLayer, entry.name, what);
  return warning;
}

void advise_counterparts(const Blueprint& blueprint, Problems& problems) {
  // By system and protocol.
  std::map<std::pair<std::string_view, std::string_view>, Layers> by_protocol;
  for (const Group& group : blueprint.scenario.groups)
    for (const StackEntry& entry : group.stack)
      by_protocol[{group.system, entry.protocol->name}].emplace_back(&group, &entry);
  for (const auto& [name, layers] : by_protocol)
    for (const Need& need : layers.front().second->protocol->needs) {
      const auto others = by_protocol.find({name.first, need.protocol});
      check_need(blueprint, need, layers, others == by_protocol.end() ? Layers{} : others->second, problems);
    }
}

}  // namespace netsplit
