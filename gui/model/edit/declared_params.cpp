#include "gui/model/edit/declared_params.hpp"

#include <fmt/format.h>
#include <algorithm>
#include <optional>
#include <set>

#include "gui/model/builder/values.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/setup/field_text.hpp"

namespace netsplit::gui {
namespace {

/// A value as --set takes it.
std::string as_setting(const Json& value) {
  if (value.is_string()) return value.text();
  if (value.is_boolean()) return value.boolean() ? "true" : "false";
  return value.is_number() ? std::string(value.number_text()) : std::string();
}

/// A parameter of a layer of the scenario.
struct ParamTaker {
  const Group* group = nullptr;
  const StackEntry* entry = nullptr;
  std::size_t field = 0;
  const FieldInfo& info() const { return entry->protocol->parameters[field]; }
};

std::optional<ParamTaker> parameter_of(const Blueprint& blueprint, const std::string& layer,
                                       const std::string& name) {
  for (const Group& group : blueprint.scenario.groups)
    for (const StackEntry& entry : group.stack) {
      if (entry.name != layer && entry.protocol->name != layer) continue;
      const auto& fields = entry.protocol->parameters;
      const auto found =
          std::find_if(fields.begin(), fields.end(), [&](const FieldInfo& f) { return f.name == name; });
      if (found != fields.end())
        return ParamTaker{&group, &entry, static_cast<std::size_t>(found - fields.begin())};
    }
  return {};
}

/// Where "$name" stands as the whole value of a protocol's parameter.
std::optional<ParamTaker> taker_of(const std::string& param, const Json& tree, const Blueprint& blueprint) {
  const Json* groups = tree.find("nodes");
  if (groups == nullptr || !groups->is_object()) return {};
  for (const JsonMember& group : groups->members()) {
    const Json* stack = group.value.find("stack");
    if (stack == nullptr || !stack->is_array()) continue;
    for (const Json& entry : stack->items()) {
      if (!entry.is_object()) continue;
      for (const JsonMember& layer : entry.members()) {
        if (!layer.value.is_object()) continue;
        for (const JsonMember& parameter : layer.value.members())
          if (parameter.value.is_string() && parameter.value.text() == "$" + param)
            if (auto taker = parameter_of(blueprint, layer.key, parameter.key)) return taker;
      }
    }
  }
  return {};
}

void add_chosen(const ParamTaker& taker, const Blueprint& blueprint, DeclaredParam& param) {
  if (taker.info().type != FieldType::choice) return;
  for (const auto& [field, value] : taker.entry->parameters) {
    if (field != taker.field) continue;
    const std::string word = to_value(taker.info(), value, blueprint).word;
    const auto chosen = std::ranges::find(param.choices, word, &DeclaredParam::Choice::value);
    if (chosen == param.choices.end()) continue;
    param.setting = taker.entry->name + "." + taker.info().name;
    param.node = taker.group->first;
    param.chosen = *chosen;
  }
}

std::vector<DeclaredParam::Choice> choices_of(const FieldInfo& field) {
  std::vector<DeclaredParam::Choice> choices;
  if (field.type == FieldType::flag) choices = {{"true", {}}, {"false", {}}};
  for (const std::string& word : field.words) choices.push_back({word, {}});
  for (const ChoiceInfo& choice : field.choices)
    choices.push_back({choice.name, choice.help,
                       std::any_of(choice.fields.begin(), choice.fields.end(),
                                   [](const FieldInfo& own) { return own.required; })});
  return choices;
}

/// Adds the places at which a value is exactly `reference`.
void find_uses(const Json& value, const std::string& reference, const builder::Path& path,
               std::vector<builder::Path>& uses) {
  if (value.is_string() && value.text() == reference) uses.push_back(path);
  for (std::size_t i = 0; value.is_array() && i < value.items().size(); ++i)
    find_uses(value.items()[i], reference, builder::below(path, fmt::to_string(i)), uses);
  if (!value.is_object()) return;
  for (const JsonMember& member : value.members())
    if (!path.empty() || member.key != "variants")
      find_uses(member.value, reference, builder::below(path, member.key), uses);
}

/// If the uses of a param have different values, lists them.
std::string value_in_run(const DeclaredParam& param, const Json& written, const Json& settled) {
  if (!param.setting.empty()) return param.chosen.value;
  std::vector<builder::Path> uses;
  find_uses(written, "$" + param.name, {}, uses);
  if (uses.empty()) uses.push_back({"params", param.name});
  std::set<std::string> seen{""};
  std::string text;
  for (const builder::Path& use : uses)
    if (const std::string value = builder::field_text(builder::value_at(settled, use));
        seen.insert(value).second)
      text += (text.empty() ? "" : " / ") + value;
  return text.empty() ? "–" : text;
}

}  // namespace

std::vector<DeclaredParam> declared_params(const Draft& draft, const Blueprint& blueprint) {
  std::vector<DeclaredParam> found;
  const Json* params = draft.has_tree() ? draft.tree().find("params") : nullptr;
  if (params == nullptr || !params->is_object()) return found;
  const Json settled = draft.settled_tree();
  for (const JsonMember& member : params->members()) {
    DeclaredParam param{member.key, as_setting(member.value), {}, {}, {}};
    if (param.usual.empty()) continue;
    param.value = param.usual;
    for (const std::string& set : draft.overrides().sets)
      if (set.rfind(param.name + "=", 0) == 0) param.value = set.substr(param.name.size() + 1);
    if (const auto taker = taker_of(param.name, draft.tree(), blueprint)) {
      param.help = taker->info().help;
      param.choices = choices_of(taker->info());
      add_chosen(*taker, blueprint, param);
    }
    param.used = value_in_run(param, draft.tree(), settled);
    found.push_back(std::move(param));
  }
  return found;
}

std::vector<DeclaredParam> alternative_params(const Draft& draft, const Blueprint& blueprint) {
  std::vector<DeclaredParam> params = declared_params(draft, blueprint);
  std::erase_if(params, [&](const DeclaredParam& param) { return param.setting.empty(); });
  return params;
}

UserText chosen_text(const std::vector<DeclaredParam>& params, const NodeSet& idle) {
  std::string text;
  for (const DeclaredParam& param : params)
    if (!contains(idle, param.node))
      text += (text.empty() ? "" : ", ") + param.name + ": " + param.chosen.value;
  return {text, text};
}

}  // namespace netsplit::gui
