#include "gui/model/catalogue/thumbnail.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

#include "gui/model/catalogue/thumbnail_layout.hpp"
#include "gui/model/scene/card.hpp"

namespace netsplit::gui {
namespace {

using Mark = Sketch::Mark;
using Way = Sketch::Way;

/// Pairs of nodes that are drawn one by one; of more, one way stands for all, unless it would lead nowhere.
constexpr std::size_t kMostSketchedWays = 4, kMostWaysWithin = 50;

bool parts_sides(const Step& step) {
  const auto* split = std::get_if<verbs::Split>(&step.verb);
  return split != nullptr && split->pairs.kind == Pairs::Kind::sides;
}

/// What a step does to the nodes that it names.
Mark mark_of(const Verb& verb) {
  switch (effect_of(verb)) {
    case VerbEffect::stops_nodes: return Mark::down;
    case VerbEffect::reboots_nodes:
      return std::holds_alternative<verbs::Move>(verb) ? Mark::moves : Mark::down;
    case VerbEffect::pauses_nodes: return Mark::paused;
    case VerbEffect::slows_nodes: return Mark::slow;
    case VerbEffect::skews_clocks: return Mark::clock;
    case VerbEffect::sets_parameters:
    case VerbEffect::gives_commands: return Mark::told;
    case VerbEffect::adds_nodes:
    case VerbEffect::removes_nodes:
    case VerbEffect::churns_nodes: return Mark::absent;
    case VerbEffect::cuts_links:
    case VerbEffect::holds_messages:
    case VerbEffect::impairs_links:
    case VerbEffect::varies_links:
    case VerbEffect::resets_connections:
    case VerbEffect::taps_links:
    case VerbEffect::restores_links:
    case VerbEffect::restarts_nodes:
    case VerbEffect::resumes_nodes: break;
  }
  return Mark::none;
}

/// What a step does to the ways that it names.
Way::Kind way_of(const Verb& verb) {
  if (effect_of(verb) == VerbEffect::cuts_links) return Way::Kind::cut;
  return effect_of(verb) == VerbEffect::taps_links ? Way::Kind::overheard : Way::Kind::troubled;
}

/// The step that the picture shows: the first split, else the first fault, else the first that tells nodes
/// something; the end if there is none.
std::size_t step_to_draw(const Blueprint& blueprint) {
  const auto& timeline = blueprint.scenario.timeline;
  const auto first = [&](const auto& counts) {
    for (std::size_t i = 0; i < timeline.size(); ++i)
      if (blueprint.steps[i].happens && counts(timeline[i], blueprint.steps[i])) return i;
    return timeline.size();
  };
  const std::size_t split = first([](const Step& step, const ResolvedStep&) { return parts_sides(step); });
  if (split < timeline.size()) return split;
  const std::size_t fault = first([](const Step& step, const ResolvedStep& placed) {
    const Mark mark = mark_of(step.verb);
    return !placed.pairs.empty() || (mark != Mark::none && mark != Mark::told);
  });
  if (fault < timeline.size()) return fault;
  return first([](const Step& step, const ResolvedStep&) { return mark_of(step.verb) != Mark::none; });
}

Point middle_of(const NodeSet& nodes, const Sketch& sketch) {
  Point sum;
  for (const NodeId node : nodes) {
    sum.x += sketch.nodes[node.index()].at.x;
    sum.y += sketch.nodes[node.index()].at.y;
  }
  const auto count = static_cast<double>(std::max<std::size_t>(nodes.size(), 1));
  return {sum.x / count, sum.y / count};
}

void add_ways(Sketch& sketch, const PairRule& rule, Way::Kind kind) {
  const std::size_t pairs = rule.from.size() * rule.to.size();
  const Point from_all = middle_of(rule.from, sketch), to_all = middle_of(rule.to, sketch);
  const bool is_within = std::hypot(from_all.x - to_all.x, from_all.y - to_all.y) < 0.1;
  if (pairs > (is_within ? kMostWaysWithin : kMostSketchedWays)) {
    sketch.ways.push_back({kind, from_all, to_all, rule.both_ways});
    return;
  }
  for (const NodeId from : rule.from)
    for (const NodeId to : rule.to)
      if (from != to)
        sketch.ways.push_back(
            {kind, sketch.nodes[from.index()].at, sketch.nodes[to.index()].at, rule.both_ways});
}

void add_nodes(Sketch& sketch, const Blueprint& blueprint) {
  for (const std::string& name : blueprint.scenario.node_names) sketch.nodes.push_back({name, {}});
  for (const Group& group : blueprint.scenario.groups) {
    for (const NodeId node : nodes_of({group.nodes()})) {
      sketch.nodes[node.index()].role = scenes::role_of(group);
      if (group.absent) sketch.nodes[node.index()].mark = Mark::absent;
    }
  }
}

}  // namespace

SketchTile sketch_tile(const Sketch::Node& node) {
  constexpr std::array kOfSides = {Paint::side1, Paint::side2, Paint::side3};
  const Icon icon = scenes::role_icon(node.role);
  switch (node.mark) {
    case Mark::down: return {Icon::crash, Paint::harm};
    case Mark::paused: return {Icon::pause, Paint::harm};
    case Mark::slow:
    case Mark::clock: return {Icon::slow, Paint::harm};
    case Mark::moves: return {Icon::drag, Paint::harm};
    case Mark::intrudes: return {Icon::search, Paint::harm};
    case Mark::absent: return {icon, Paint::line};
    case Mark::told:
    case Mark::none: break;
  }
  if (node.role == NodeRole::client) return {icon, Paint::surface};
  return {icon, node.side == kOnNoSide ? Paint::accent : kOfSides[node.side % kOfSides.size()]};
}

Sketch sketch_of(const Blueprint& blueprint) {
  Sketch sketch;
  add_nodes(sketch, blueprint);
  const std::size_t drawn = step_to_draw(blueprint);
  if (drawn == blueprint.scenario.timeline.size()) return arranged_sketch(std::move(sketch), blueprint);
  const Step& step = blueprint.scenario.timeline[drawn];
  const ResolvedStep& placed = blueprint.steps[drawn];
  if (parts_sides(step)) {
    for (const NodeSet& side : placed.sides) {
      for (const NodeId node : side) sketch.nodes[node.index()].side = sketch.sides;
      ++sketch.sides;
    }
    return arranged_sketch(std::move(sketch), blueprint);
  }
  sketch = arranged_sketch(std::move(sketch), blueprint);
  for (const PairRule& rule : placed.pairs) add_ways(sketch, rule, way_of(step.verb));
  if (const auto* intrude = std::get_if<verbs::Intrude>(&step.verb); intrude != nullptr)
    if (intrude->by != kNobody) sketch.nodes[intrude->by.index()].mark = Mark::intrudes;
  const Mark mark = mark_of(step.verb);
  for (const NodeId node : placed.nodes)
    if (mark != Mark::none) sketch.nodes[node.index()].mark = mark;
  return sketch;
}

}  // namespace netsplit::gui
