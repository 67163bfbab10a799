#include "sim/run/faults/aim.hpp"

#include <utility>

#include "sim/scenario/node_states.hpp"

namespace netsplit {
namespace {

/// A node that is down has no state but `down`.
bool is_in_state(RunState& run, NodeId node, const NodeSelection::Term& term) {
  if (term.state == "down" || term.state == "up")
    return (run.nodes.is_up(node) == (term.state == "up")) != term.is_negated;
  const auto field = find_state(run.blueprint->scenario.groups[run.group_of(node).index()], term.state);
  if (!field || !run.nodes.is_up(node) || field->height >= run.nodes.stopped_from(node)) return false;
  const LayerId layer{static_cast<std::uint16_t>(run.group(node).bottom.value + field->height)};
  const Value value = field->info->read(run.stacks.population(layer).observed(run.local(layer, node)));
  return (value.type == ValueType::flag ? value.is_true() : value.word == term.state) != term.is_negated;
}

bool is_triggered(const StepTrigger& trigger, NodeId node, const NodeSelection::Term& term) {
  if (term.mark_field.empty()) return node == trigger.node;
  const auto named = trigger.subjects.find(term.mark_field);
  return named != trigger.subjects.end() && contains(named->second, node);
}

}  // namespace

StepTrigger trigger_of(const RunState& run, const MadeMark& mark) {
  StepTrigger trigger{mark.node};
  for (const FieldInfo& field : run.blueprint->protocols[mark.layer.index()]->marks[mark.index].fields)
    if (field.type == FieldType::node || field.type == FieldType::nodes)
      trigger.subjects[field.name] =
          std::get<NodeSelection>(field.get(mark.body)).resolve(run.blueprint->seed);
  return trigger;
}

void aim(RunState& run, const DueStep& due) {
  const Blueprint& blueprint = *run.blueprint;
  if (due.fault.index() >= blueprint.steps.size()) return;
  const Step& step = blueprint.step(due.fault);
  std::vector<NodeSelection> selections = selections_of(step.verb);
  for (NodeSelection& selection : selections)
    selection = selection.narrowed([&](NodeId node, const NodeSelection::Term& term) {
      return term.state == NodeSelection::kTrigger ? is_triggered(due.trigger, node, term)
                                                   : is_in_state(run, node, term);
    });
  std::vector<NodeSet> sides = resolve_sides(selections, seed_of_draws(step, due.occurrence, blueprint.seed));
  if (selects_by_state(step.verb)) {
    // The arguments of a command are no sides: a node may get a command about itself.
    if (!std::holds_alternative<verbs::Do>(step.verb)) separate(sides, selections_of(step.verb));
    blueprint.found->record(due.fault, due.occurrence, sides);
  }
  run.drawn_anew[due.fault] =
      std::make_shared<const ResolvedStep>(resolved_with(due.fault, std::move(sides), blueprint));
}

}  // namespace netsplit
