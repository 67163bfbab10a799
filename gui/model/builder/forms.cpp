#include "gui/model/builder/forms.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/scenario/field_units.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

/// Labels for the keys of the scenario language that every user meets.
constexpr std::pair<std::string_view, Text> kFormLabels[] = {
    {"at", {"Starts at", "Empieza a los"}}, {"for", {"Lasts", "Dura"}},
    {"name", {"Name", "Nombre"}},           {"length", {"Length", "Duración"}},
    {"seed", {"Seed", "Semilla"}},          {"delay", {"Delay", "Retardo"}},
    {"loss", {"Loss", "Pérdida"}},          {"split", {"Sides", "Lados"}},
    {"cut", {"Links", "Enlaces"}},          {"degrade", {"Links", "Enlaces"}},
    {"crash", {"Nodes", "Nodos"}},          {"pause", {"Nodes", "Nodos"}},
    {"slow", {"Nodes", "Nodos"}},           {"reset", {"Links", "Enlaces"}},
    {"factor", {"Factor", "Factor"}}};

/// Forms omit these keys, whose values are nested objects.
constexpr KeyKind kNestedKinds[] = {KeyKind::bursts,  KeyKind::reorder, KeyKind::link_rules,
                                    KeyKind::streams, KeyKind::gateway, KeyKind::user_text};

Field field_at(const Json& tree, const std::vector<Path>& paths, const Text& help) {
  const std::string& name = paths.front().back();
  Field field{name, both(name), declared_help(help), field_text(value_at(tree, paths.front()))};
  field.is_main = !field.value.empty();
  field.write = [paths](Json& edited, const std::string& text) {
    for (const Path& path : paths) put_value(edited, path, typed_value(text));
  };
  return field;
}

Field key_field(const Json& tree, const Path& object, const KeyInfo& key) {
  Field field = field_at(tree, {below(object, std::string(key.word))}, key.help);
  for (const auto& [word, label] : kFormLabels)
    if (word == key.word) field.label = say(label);
  field.is_main = field.is_main || key.required || key.word == "for";
  std::vector<std::string_view> words(words_of(key.kind).begin(), words_of(key.kind).end());
  if (key.kind == KeyKind::topology) words = bare_topologies();
  if (!words.empty()) field.choices = {""};
  field.choices.insert(field.choices.end(), words.begin(), words.end());
  if (key.word == "loss" || key.word == "duplicate") field.usual = "0%";
  return field;
}

std::vector<Field> key_fields(const Json& tree, const Path& object, std::span<const KeyInfo> keys) {
  std::vector<Field> fields;
  for (const KeyInfo& key : keys)
    if (!std::ranges::contains(kNestedKinds, key.kind)) fields.push_back(key_field(tree, object, key));
  return fields;
}

Field declared_field(const Json& tree, const std::vector<Path>& paths, const FieldInfo& info) {
  Field field = field_at(tree, paths, info.help);
  field.is_main = field.is_main || info.required;
  field.choices = info.words;
  if (info.type == FieldType::flag) field.choices = {"true", "false"};
  for (const ChoiceInfo& choice : info.choices) field.choices.push_back(choice.name);
  return field;
}

/// Empty for a value that has no short text.
std::string default_text(const FieldInfo& info, const FieldValue& value) {
  constexpr double kWhole = 1e12;
  if (const auto* flag = std::get_if<bool>(&value)) return *flag ? "true" : "false";
  if (const auto* word = std::get_if<std::size_t>(&value))
    return *word < info.words.size() ? info.words[*word] : "";
  const auto* number = std::get_if<std::int64_t>(&value);
  if (number == nullptr || (info.type == FieldType::rate && *number <= 0)) return {};
  if (info.is_decimal || exceeds_whole(info)) return fmt::format("{}", static_cast<double>(*number) / kWhole);
  return unit_of(info.type) == Unit::none ? fmt::format("{}", *number)
                                          : to_text(Quantity{unit_of(info.type), *number});
}

/// The field of an alternative or of a list's item, which has that key in the parameter's value.
Field inner_field(const Json& tree, const Parameter& parameter, const std::string& key,
                  const FieldInfo& info) {
  std::vector<Path> paths = parameter.paths();
  for (Path& path : paths) path = below(below(path, key), info.name);
  Field field = declared_field(tree, paths, info);
  field.name = fmt::format("{}.{}.{}", parameter.info().name, key, info.name);
  if (parameter.info().has_named_items()) field.label = both(key + ": " + info.name);
  return field;
}

}  // namespace

std::vector<Field> parameter_fields(const Json& tree, const std::shared_ptr<const Blueprint>& blueprint,
                                    const Parameter& parameter) {
  const StackEntry& entry = parameter.layer.entry();
  const FieldInfo& info = parameter.info();
  const auto population = entry.protocol->make(
      {blueprint->seed, entry.name, parameter.layer.tier.nodes.front(), 1, entry.parameters});
  const FieldValue value = info.get(population->config(0));
  std::vector<Field> fields{declared_field(tree, parameter.paths(), info)};
  if (fields[0].value.empty()) fields[0].usual = default_text(info, value);
  if (const Json* items = value_at(tree, parameter.paths().front()); items != nullptr && items->is_object())
    for (const JsonMember& item : items->members())
      for (std::size_t i = 1; i < info.item_fields.size(); ++i)
        fields.push_back(inner_field(tree, parameter, item.key, info.item_fields[i]));
  const auto* chosen = std::get_if<std::shared_ptr<const ChosenValue>>(&value);
  if (chosen == nullptr) return fields;
  const ChoiceInfo& choice = info.choices[(*chosen)->alternative];
  fields[0].value = choice.name;
  fields[0].help = declared_help(choice.help);
  fields[0].write = [blueprint, parameter](Json& edited, const std::string& word) {
    choose(edited, *blueprint, parameter, word);
  };
  for (std::size_t i = 0; i < choice.fields.size(); ++i) {
    fields.push_back(inner_field(tree, parameter, choice.name, choice.fields[i]));
    for (const auto& [position, own] : (*chosen)->fields)
      if (position == i && fields.back().value.empty())
        fields.back().usual = default_text(choice.fields[i], own);
  }
  return fields;
}

std::vector<Field> network_fields(const Json& tree) {
  std::vector<Field> fields = key_fields(tree, {"network"}, keys_of("network"));
  for (Field& field : fields)
    if (field.name == "delay") field.usual = "1ms";
  return fields;
}

Field host_field(const Json& tree, const Tier& tier) {
  std::vector<Path> paths;
  paths.reserve(tier.groups.size());
  for (const std::string& group : tier.groups) paths.push_back({"nodes", group, "host"});
  const auto keys = keys_of("group");
  return field_at(tree, paths, std::ranges::find(keys, "host", &KeyInfo::word)->help);
}

std::vector<Field> run_fields(const Json& tree) {
  std::vector<Field> fields;
  for (const KeyInfo& key : keys_of("scenario")) {
    if (key.word == "name" || key.word == "length" || key.word == "seed")
      fields.push_back(key_field(tree, {}, key));
    if (key.word == "seed") fields.back().usual = "1";
  }
  return fields;
}

std::vector<Field> step_fields(const Json& tree, const Scenario& scenario, FaultId step) {
  const Path path{"timeline", fmt::format("{}", step.index())};
  const VerbInfo& verb = *find_verb(hunt::verb_of(*value_at(tree, path)));
  std::vector<KeyInfo> keys = keys_of_step(verb);
  std::erase_if(keys, [&](const KeyInfo& key) {
    return key.word == verb.word || (key.word == "for" && verb.undone_by.empty());
  });
  keys.insert(keys.begin(), {verb.word, verb.argument, verb.help, true});
  std::vector<Field> fields = key_fields(tree, path, keys);
  if (verb.word != "do") return fields;
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack)
      for (const CommandInfo& command : entry.protocol->commands) {
        const std::string name = entry.name + "." + command.name;
        if (std::ranges::contains(fields[0].choices, name)) continue;
        fields[0].choices.push_back(name);
        if (name != fields[0].value) continue;
        for (const FieldInfo& info : command.fields)
          fields.push_back(declared_field(tree, {below(path, info.name)}, info));
      }
  return fields;
}

std::vector<Field> link_fields(const Json& tree, const std::string& pairs) {
  std::vector<Field> fields = key_fields(tree, {"network", "links", pairs}, keys_of("link rule"));
  std::erase_if(fields, [](const Field& field) {
    return !field.is_main && field.name != "delay" && field.name != "loss" && field.name != "bandwidth";
  });
  return fields;
}

FormRow row_of(const std::string& id, const Field& field) {
  return {field.choices.empty() ? FormRow::Kind::text : FormRow::Kind::list,
          id,
          field.label,
          field.value,
          {},
          field.choices,
          field.help,
          field.usual,
          field.write};
}

UserText declared_help(const Text& help) {
  UserText text{std::string(help.en), std::string(help.in(Language::spanish))};
  std::erase(text.en, '`');
  std::erase(text.es, '`');
  return text;
}

}  // namespace netsplit::gui::builder
