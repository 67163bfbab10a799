#include "sim/scenario/node_states.hpp"

#include "sim/base/say.hpp"
#include "sim/base/sorted_set.hpp"
#include "sim/scenario/reading.hpp"

#include <algorithm>

namespace netsplit {
namespace {

constexpr Text kUnknownState{"these nodes have no state {}", "estos nodos no tienen el estado {}"};
constexpr Text kTriggerWithoutMark{
    "\"that {}\" needs \"after\" with a mark, not with a step or a time",
    "\"that {}\" necesita \"after\" con una marca, no con un paso ni con un instante"};
constexpr Text kNoSuchSubject{"the mark {0} has no field {1} that names a node",
                              "la marca {0} no tiene ningún campo {1} que nombre un nodo"};
constexpr Text kSubjectsAre{"write \"that node\" for the node that makes the mark{}",
                            "escriba \"that node\" para el nodo que hace la marca{}"};
constexpr Text kOtherSubject{"{}, or \"that {}\"", "{}, o \"that {}\""};
constexpr Text kSubjectIsSet{"{0} takes one node, but \"that {1}\" is a set of nodes",
                             "{0} admite un solo nodo, pero \"that {1}\" es un conjunto de nodos"};
constexpr Text kStateMeant{"write \"any 1 of {0} that is {1}\"", "escriba \"any 1 of {0} that is {1}\""};

void check_trigger(Reading& reading, const Spot& spot, const Moment& moment, const std::string& field) {
  if (moment.kind != Moment::Kind::after_mark)
    return reading.error(spot, say(kTriggerWithoutMark, field.empty() ? "node" : field));
  if (field.empty() || !contains(reading.marks, moment.mark)) return;
  const auto fields = subject_fields(reading.scenario, moment.mark);
  if (fields.contains(field)) return;
  UserText others;
  for (const auto& known : fields) others = say(kOtherSubject, others, known.first);
  reading.error(spot, say(kNoSuchSubject, shown(moment.mark), shown(field)), say(kSubjectsAre, others));
}

void check_arguments(Reading& reading, const Spot& spot, const Moment& moment, const verbs::Do& command) {
  for (const verbs::Do::Argument& argument : command.arguments) {
    if (!argument.is_one_node) continue;
    const std::string& name =
        std::get<NodeSelection>(command.values[argument.value].second).terms.front().mark_field;
    const auto fields = subject_fields(reading.scenario, moment.mark);
    if (const auto field = fields.find(name); field != fields.end() && field->second == FieldType::nodes)
      reading.error(spot, say(kSubjectIsSet, shown(argument.name), name));
  }
}

void check_state(Reading& reading, const Spot& spot, const Step& step, const NodeSelection::Term& term) {
  if (term.state.empty()) return;
  if (term.state == NodeSelection::kTrigger)
    return check_trigger(reading, spot, step.moment, term.mark_field);
  std::vector<std::string> known{"down", "up"};
  for (const Group& group : reading.scenario.groups)
    if (!ranges_intersection(term.pool, {group.nodes()}).empty()) known = set_union(known, states_of(group));
  if (!contains(known, term.state)) reading.unknown(spot, kUnknownState, term.state, known);
}

}  // namespace

std::optional<StateField> find_state(const Group& group, std::string_view state) {
  for (std::size_t height = group.stack.size(); height-- > 0;) {
    if (group.stack[height].protocol == nullptr) continue;
    for (const ObservationInfo& field : group.stack[height].protocol->observations)
      if ((field.type == ValueType::flag && field.name == state) || std::ranges::contains(field.words, state))
        return StateField{height, &field};
  }
  return {};
}

std::vector<std::string> states_of(const Group& group) {
  std::vector<std::string> states;
  for (const StackEntry& layer : group.stack) {
    if (layer.protocol == nullptr) continue;
    for (const ObservationInfo& field : layer.protocol->observations) {
      if (field.type == ValueType::flag) insert(states, field.name);
      for (const std::string_view word : field.words)
        if (is_name(word) && word != "up" && word != "down") insert(states, std::string(word));
    }
  }
  return states;
}

std::map<std::string, FieldType> subject_fields(const Scenario& scenario, const std::string& name) {
  std::map<std::string, FieldType> fields;
  for (const Group& group : scenario.groups)
    for (const StackEntry& layer : group.stack)
      for (const MarkInfo& mark : layer.protocol->marks)
        for (const FieldInfo& field : mark.fields)
          if ((mark.name == name || layer.name + "." + mark.name == name) &&
              (field.type == FieldType::node || field.type == FieldType::nodes))
            fields.emplace(field.name, field.type);
  return fields;
}

std::vector<NodeSelection> selections_of(const Verb& verb) {
  if (const auto* const command = std::get_if<verbs::Do>(&verb)) {
    std::vector<NodeSelection> all{command->nodes};
    for (const verbs::Do::Argument& argument : command->arguments)
      all.push_back(std::get<NodeSelection>(command->values[argument.value].second));
    return all;
  }
  return std::visit(
      [](const auto& one) -> std::vector<NodeSelection> {
        if constexpr (requires { one.pairs; }) return one.pairs.sides;
        else if constexpr (requires { one.nodes; }) return {one.nodes};
        else return {};
      },
      verb);
}

bool selects_by_state(const Verb& verb) {
  return std::ranges::any_of(selections_of(verb), &NodeSelection::has_states);
}

void separate(std::vector<NodeSet>& sides, const std::vector<NodeSelection>& selections) {
  for (std::size_t found = 0; found < sides.size(); ++found)
    for (std::size_t other = 0; other < sides.size(); ++other)
      // One set on both sides means the links among its nodes.
      if (selections[found].has_states() && selections[found].text != selections[other].text)
        sides[other] = set_difference(sides[other], sides[found]);
}

std::optional<FieldValues> command_values(const verbs::Do& command, const std::vector<NodeSet>& arguments) {
  if (arguments.size() != command.arguments.size()) return {};
  FieldValues values = command.values;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (arguments[i].empty() || (command.arguments[i].is_one_node && arguments[i].size() > 1)) return {};
    values[command.arguments[i].value].second = select(arguments[i], "");
  }
  return values;
}

void check_states(Reading& reading, const Spot& spot, const Step& step) {
  if (!reading.stacks_known) return;
  if (const auto* const command = std::get_if<verbs::Do>(&step.verb))
    check_arguments(reading, spot, step.moment, *command);
  for (const NodeSelection& selection : selections_of(step.verb)) {
    for (const NodeSelection::Term& term : selection.terms) check_state(reading, spot, step, term);
    for (const NodeSelection::Term& term : selection.but) check_state(reading, spot, step, term);
  }
}

UserText state_hint(const Scenario& scenario, std::string_view word) {
  for (const Group& group : scenario.groups)
    if (find_state(group, word)) return say(kStateMeant, group.name, word);
  return {};
}

}  // namespace netsplit
