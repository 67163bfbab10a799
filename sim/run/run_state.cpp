#include "sim/run/run_state.hpp"

#include <utility>
#include "sim/net/network.hpp"

namespace netsplit {
namespace {

Stacks make_stacks(const Blueprint& blueprint) {
  Stacks stacks(blueprint.wiring);
  for (const Group& group : blueprint.scenario.groups)
    for (const StackEntry& entry : group.stack)
      stacks.add(
          entry.protocol->make({blueprint.seed, entry.name, group.first, group.count, entry.parameters}));
  return stacks;
}

/// Adds an empty receipt for each step that has none.
void add_receipts(const Blueprint& blueprint, std::vector<Receipt>& receipts) {
  for (std::size_t f = receipts.size(); f < blueprint.steps.size(); ++f)
    receipts.emplace_back().fault = FaultId{static_cast<std::uint32_t>(f)};
}

}  // namespace

RunState::RunState(std::shared_ptr<const Blueprint> made)
    : blueprint(std::move(made)),
      wired(blueprint->wiring.get()),
      one_group(blueprint->wiring->groups.size() == 1),
      stacks(make_stacks(*blueprint)),
      nodes(blueprint->scenario.node_count()),
      judge(blueprint->expectations) {
  add_receipts(*blueprint, receipts);
  for (const Group& group : blueprint->scenario.groups)
    for (std::uint32_t i = 0; group.size && i < group.count; ++i)
      resize(NodeId{group.first.value + i}, *group.size);
}

void RunState::replace_blueprint(std::shared_ptr<const Blueprint> other, std::size_t shared) {
  blueprint = std::move(other);
  wired = blueprint->wiring.get();
  judge.replace_plan(blueprint->expectations);
  receipts.resize(shared);
  add_receipts(*blueprint, receipts);
}

void RunState::set_status(NodeId node, NodeStatus status) {
  const bool was_up = nodes.is_up(node);
  nodes.set_status(node, status);
  stacks.touch_all();
  if (was_up != nodes.is_up(node)) machines.set_up(node, !was_up);
  if (was_up && !nodes.is_up(node)) judge.on_stop(node, now());
}

void RunState::resize(NodeId node, std::size_t size) {
  const Scenario& scenario = blueprint->scenario;
  const NodeSize& chosen = scenario.cost->sizes[size];
  if (nodes.is_up(node)) machines.set_up(node, false);
  machines.equip(node, {chosen.cores, chosen.an_hour, scenario.groups[group_of(node).index()].scalability});
  if (nodes.is_up(node)) machines.set_up(node, true);
}

LayerId RunState::layer_named(NodeId node, const std::string& name) const {
  const GroupWiring& g = group(node);
  for (std::uint16_t h = 0; h < g.height; ++h) {
    const LayerId layer{static_cast<std::uint16_t>(g.bottom.value + h)};
    if (wiring().layers[layer.index()].name == name) return layer;
  }
  return kNoLayer;
}

const Step& RunState::step_of(FaultId fault) const {
  const std::size_t own = blueprint->steps.size();
  return fault.index() < own ? blueprint->step(fault) : added[fault.index() - own]->step;
}

const ResolvedStep& RunState::resolved(FaultId fault) const {
  if (const auto drawn = drawn_anew.find(fault); drawn != drawn_anew.end()) return *drawn->second;
  const std::size_t own = blueprint->steps.size();
  return fault.index() < own ? blueprint->steps[fault.index()] : added[fault.index() - own]->where;
}

// Telling may change what watches, though nothing here.
void RunState::tell(Record record) {  // NOLINT(readability-make-member-function-const)
  record.time = scheduler.now();
  if (record.cause == kNoEvent) record.cause = current;
  if (record.behind == MarkId{}) record.behind = last_mark;
  observer.value->on(record);
}

void RunState::note(causes::Note note) const {
  note.time = scheduler.now();
  note.cause = current;
  listener.value->on(note);
}

void RunState::touch(FaultId fault, NodeId node) {
  if (fault != kNoFault) insert(effect_of(fault).nodes, node);
}

void RunState::park(const Event& event, NodeId node) {
  PausedNode& waiting = paused[node];
  if (waiting.by != kNoFault) ++effect_of(waiting.by).parked;
  waiting.events.push_back(event);
  if (is_watched())
    tell({.kind = RecordKind::parked, .event = event.id(), .node = node, .fault = waiting.by});
}

void count_if_false(RunState& run, const Network& network, NodeId watcher, NodeId suspect) {
  const Scenario& scenario = run.blueprint->scenario;
  if (suspect.value >= scenario.node_count() || run.scheduler.now() < SimTime{scenario.measure_from}) return;
  if (run.nodes.is_up(suspect) && network.reaches(watcher, suspect) && network.reaches(suspect, watcher))
    ++run.counters.false_suspicions;
}

}  // namespace netsplit
