// Readers of the verbs that speak of a protocol: `set` changes its parameters, `do` gives it a command.

#include "sim/scenario/verb_readers.hpp"

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/program_defaults.hpp"
#include "sim/scenario/reading.hpp"
#include "sim/scenario/sentences.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>
#include <utility>

namespace netsplit {
namespace {

constexpr Text kStepNoLayer{"{} does not name a protocol", "{} no nombra ningún protocolo"};
constexpr Text kStepNoLayerHint{"write protocol.name", "escriba protocolo.nombre"};
constexpr Text kStepLayerDiffers{"{0} is {1} on some of these nodes and {2} on others",
                                 "{0} es {1} en unos de estos nodos y {2} en otros"};
constexpr Text kStepUnknownLayer{"no node runs the protocol {}", "ningún nodo ejecuta el protocolo {}"};
constexpr Text kStepLayerRenamed{"the protocol {} has another name on these nodes",
                                 "el protocolo {} tiene otro nombre en estos nodos"};
constexpr Text kStepLayerNames{"use {}", "use {}"};
constexpr Text kStepLayerElsewhere{"none of the nodes {0} runs {1}", "ninguno de los nodos {0} ejecuta {1}"};
constexpr Text kRolloutAgain{"a rollout (\"one-by-one\") cannot be repeated with \"every\"",
                             "un despliegue nodo a nodo (\"one-by-one\") no se puede repetir con \"every\""};
constexpr Text kRolloutStopsWhat{"\"stop-after\" needs \"one-by-one\"",
                                 "\"stop-after\" necesita \"one-by-one\""};
constexpr Text kStepSetsProgram{
    "{} selects defaults, so it cannot change during a run",
    "{} elige valores por defecto, así que no puede cambiar durante una ejecución"};
constexpr Text kStepSetsProgramHint{"set the single parameters, or use a variant",
                                    "cambie los parámetros uno a uno, o use una variante"};
constexpr Text kStepUnknownCommand{"there is no command {}", "no existe la orden {}"};
constexpr Text kStepUnknownField{"this command has no field {}", "esta orden no tiene el campo {}"};

}  // namespace

std::map<std::string, std::string> command_examples(const Scenario& scenario) {
  std::map<std::string, std::string> examples;
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack) {
      if (entry.protocol == nullptr) continue;
      for (const CommandInfo& command : entry.protocol->commands) {
        const std::string name = entry.name + "." + command.name;
        std::string keys = fmt::format(R"("do": "{}", "on": …)", name);
        for (const FieldInfo& field : command.fields)
          keys += fmt::format(field.required ? fmt::runtime(R"(, "{}": …)") : fmt::runtime(R"( [, "{}": …])"),
                              field.name);
        examples.emplace(name, std::move(keys));
      }
    }
  return examples;
}

namespace verb_reading {

/// "heartbeat.timeout": a layer's name and a name within it.
template <class Item>
std::optional<std::pair<std::string, std::string>> layer_and_name(const StepReading& at,
                                                                  std::vector<Item> ProtocolInfo::* items) {
  const auto text = at.reading.read_text(at.value);
  if (!text || !at.reading.stacks_known) return {};
  const auto dot = text->find('.');
  if (dot != std::string::npos) return std::pair{text->substr(0, dot), text->substr(dot + 1)};
  std::set<std::string> all, fitting;
  std::string layer;
  for (const Group& group : at.reading.scenario.groups)
    for (const StackEntry& entry : group.stack)
      for (const Item& item : (*entry.protocol).*items) {
        all.insert(entry.name + "." + item.name);
        if (item.name != *text) continue;
        fitting.insert(entry.name + "." + item.name);
        layer = entry.name;
      }
  const std::string names = fmt::format("{}", fmt::join(fitting.empty() ? all : fitting, ", "));
  at.reading.error(at.value, say(kStepNoLayer, shown(*text)),
                   all.empty()
                       ? say(kStepNoLayerHint)
                       : say(fitting.size() == 1 ? kStepLayerNames : sentence::read_known_are, names));
  if (fitting.size() != 1) return {};
  return std::pair{layer, *text};
}

/// Requires ranges in normal form.
bool touches(const NodeRanges& nodes, const Group& group) {
  const auto beyond = std::partition_point(
      nodes.begin(), nodes.end(), [&](const NodeRange& range) { return range.end() <= group.first.value; });
  return beyond != nodes.end() && beyond->first.value < group.first.value + group.count;
}

/// How the layers of that protocol are called, each name once, in the order of the file.
std::vector<std::string> names_of_protocol(const StepReading& at, std::string_view protocol) {
  std::vector<std::string> names;
  for (const Group& group : at.reading.scenario.groups)
    for (const StackEntry& entry : group.stack)
      if (entry.protocol->name == protocol &&
          std::find(names.begin(), names.end(), entry.name) == names.end())
        names.push_back(entry.name);
  return names;
}

/// The protocol under that name in the stacks of these nodes.
std::shared_ptr<const ProtocolInfo> protocol_at(const StepReading& at, const std::string& layer,
                                                const NodeSelection& nodes) {
  std::shared_ptr<const ProtocolInfo> found;
  const NodeRanges reach = nodes.reach();
  for (const Group& group : at.reading.scenario.groups) {
    for (const StackEntry& entry : group.stack) {
      if (entry.name != layer || !touches(reach, group)) continue;
      if (found != nullptr && found != entry.protocol) {
        at.reading.error(at.value, say(kStepLayerDiffers, layer, found->name, entry.protocol->name));
        return nullptr;
      }
      found = entry.protocol;
    }
  }
  if (found != nullptr) return found;
  std::vector<std::string> known;
  for (const Group& group : at.reading.scenario.groups) {
    for (const StackEntry& entry : group.stack) known.push_back(entry.name);
  }
  const std::vector<std::string> names = names_of_protocol(at, layer);
  if (std::find(known.begin(), known.end(), layer) == known.end() && !names.empty()) {
    at.reading.error(at.value, say(kStepLayerRenamed, shown(layer)),
                     say(kStepLayerNames, fmt::format("{}", fmt::join(names, ", "))));
  } else if (std::find(known.begin(), known.end(), layer) == known.end()) {
    at.reading.unknown(at.value, kStepUnknownLayer, layer, known);
  } else {
    at.reading.error(at.value, say(kStepLayerElsewhere, shown(nodes.text), layer));
  }
  return nullptr;
}

/// The first layer of that name on these nodes. Requires that protocol_at() has found it.
const StackEntry& first_layer_at(const StepReading& at, const std::string& layer,
                                 const NodeSelection& nodes) {
  const NodeRanges reach = nodes.reach();
  const auto& groups = at.reading.scenario.groups;
  const auto has_it = [&](const Group& group) {
    return touches(reach, group) && std::ranges::count(group.stack, layer, &StackEntry::name) > 0;
  };
  return *std::ranges::find(std::ranges::find_if(groups, has_it)->stack, layer, &StackEntry::name);
}

/// Node after node, and how many.
verbs::Set read_rollout(const StepReading& at) {
  verbs::Set set;
  const auto one_by_one = at.step.find("one-by-one"), stop_after = at.step.find("stop-after");
  if (one_by_one) set.one_by_one = at.reading.read_law(*one_by_one);
  if (one_by_one && at.step.find("every")) at.reading.error(*one_by_one, say(kRolloutAgain));
  if (!stop_after) return set;
  if (!one_by_one) at.reading.error(*stop_after, say(kRolloutStopsWhat));
  set.stop_after = static_cast<std::uint32_t>(at.reading.read_whole(*stop_after, 1, kMostNodes).value_or(0));
  return set;
}

/// "node.format" is no layer's parameter: it is what the nodes speak, whatever runs on them.
constexpr std::string_view kFormat = "node.format";

std::optional<Verb> read_set_format(const StepReading& at) {
  const auto on = at.step.find("on"), to = at.step.find("to");
  auto nodes = on ? at.reading.read_nodes(*on, States::allowed) : std::nullopt;
  const auto format = to ? read_format(at.reading, *to) : std::nullopt;
  verbs::Set set = read_rollout(at);
  if (!nodes || !format) return {};
  set.nodes = std::move(*nodes);
  set.layer = "node";
  set.text = kFormat;
  set.format = format;
  return set;
}

std::optional<Verb> read_set(const StepReading& at) {
  if (at.value->is_string() && at.value->text() == kFormat) return read_set_format(at);
  const auto name = layer_and_name(at, &ProtocolInfo::parameters);
  const auto on = at.step.find("on"), to = at.step.find("to");
  auto nodes = on ? at.reading.read_nodes(*on, States::allowed) : std::nullopt;
  verbs::Set set = read_rollout(at);
  if (!name || !nodes) return {};
  const auto protocol = protocol_at(at, name->first, *nodes);
  if (protocol == nullptr) return {};
  const auto& fields = protocol->parameters;
  const auto field =
      std::find_if(fields.begin(), fields.end(), [&](const FieldInfo& f) { return f.name == name->second; });
  if (field == fields.end()) {
    std::vector<std::string> known;
    for (const FieldInfo& f : fields) known.push_back(name->first + "." + f.name);
    return at.reading.unknown(at.value, sentence::read_unknown_parameter, at.value->text(), known),
           std::nullopt;
  }
  if (!field->program_defaults.empty())
    return at.reading.error(at.value, say(kStepSetsProgram, shown(at.value->text())),
                            say(kStepSetsProgramHint)),
           std::nullopt;
  auto value = to ? at.reading.read_field(*to, *field) : std::nullopt;
  if (!value) return {};
  set.layer = name->first;
  set.field = static_cast<std::size_t>(field - fields.begin());
  set.value =
      with_program_defaults(at.reading, first_layer_at(at, set.layer, *nodes), set.field, std::move(*value));
  set.nodes = std::move(*nodes);
  set.text = at.value->text();
  return set;
}

std::vector<verbs::Do::Argument> arguments_in(const FieldValues& values,
                                              const std::vector<FieldInfo>& fields) {
  std::vector<verbs::Do::Argument> arguments;
  for (std::size_t i = 0; i < values.size(); ++i) {
    const FieldInfo& field = fields[values[i].first];
    if (const auto* const nodes = std::get_if<NodeSelection>(&values[i].second);
        nodes != nullptr && nodes->has_states())
      arguments.push_back({i, field.name, field.type == FieldType::node});
  }
  return arguments;
}

std::optional<Verb> read_do(const StepReading& at) {
  const auto name = layer_and_name(at, &ProtocolInfo::commands);
  const auto on = at.step.find("on");
  auto nodes = on ? at.reading.read_nodes(*on, States::allowed) : std::nullopt;
  if (!name || !nodes) return {};
  const auto protocol = protocol_at(at, name->first, *nodes);
  if (protocol == nullptr) return {};
  const auto& commands = protocol->commands;
  const auto command = std::find_if(commands.begin(), commands.end(),
                                    [&](const CommandInfo& c) { return c.name == name->second; });
  if (command == commands.end()) {
    std::vector<std::string> known;
    for (const CommandInfo& c : commands) known.push_back(name->first + "." + c.name);
    return at.reading.unknown(at.value, kStepUnknownCommand, at.value->text(), known), std::nullopt;
  }
  std::vector<std::string_view> own{at.value.key()};
  const bool takes_title = std::any_of(command->fields.begin(), command->fields.end(),
                                       [](const FieldInfo& field) { return field.name == "title"; });
  for (const KeyInfo& key : keys_of_step(*find_verb("do")))
    if (key.word != "do" && (key.word != "title" || !takes_title)) own.push_back(key.word);
  verbs::Do step{
      std::move(*nodes),
      name->first,
      static_cast<std::size_t>(command - commands.begin()),
      at.reading.read_fields(at.step.spot(), command->fields, kStepUnknownField, own, States::allowed),
      at.value->text(),
      takes_title};
  step.arguments = arguments_in(step.values, command->fields);
  for (const FieldInfo& field : command->fields)
    if (const Json* const given = at.step.spot()->find(field.name);
        given != nullptr && std::ranges::count(step.arguments, field.name, &verbs::Do::Argument::name) == 0)
      step.text += " " + (given->is_string() ? given->text() : to_json_text(*given));
  return step;
}

}  // namespace verb_reading
}  // namespace netsplit
