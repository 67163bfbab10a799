#include "gui/model/catalogue/thumbnail.hpp"

#include <algorithm>
#include <cmath>
#include <string>
#include <type_traits>
#include <variant>

#include "gui/model/map/layout.hpp"
#include "gui/model/recording/group_look.hpp"

namespace netsplit::gui {
namespace {

using Mark = Sketch::Mark;
using Way = Sketch::Way;

/// Pairs of nodes that are drawn one by one; of more, one way stands for all, unless it would lead nowhere.
constexpr std::size_t kMostSketchedWays = 4, kMostWaysWithin = 50;
/// Of so few nodes all links are drawn: without them the picture would be a few lonely dots.
constexpr std::uint32_t kFewNodes = 3;

bool parts_sides(const Step& step) {
  const auto* split = std::get_if<verbs::Split>(&step.verb);
  return split != nullptr && split->pairs.kind == Pairs::Kind::sides;
}

/// What a step does to the nodes that it names.
Mark mark_of(const Verb& verb) {
  return std::visit(
      [](const auto& of) {
        using T = std::decay_t<decltype(of)>;
        if constexpr (std::is_same_v<T, verbs::Crash> || std::is_same_v<T, verbs::Resize>) return Mark::down;
        else if constexpr (std::is_same_v<T, verbs::Pause>) return Mark::paused;
        else if constexpr (std::is_same_v<T, verbs::Slow>) return Mark::slow;
        else if constexpr (std::is_same_v<T, verbs::Skew>) return Mark::clock;
        else if constexpr (std::is_same_v<T, verbs::Move>) return Mark::moves;
        else if constexpr (std::is_same_v<T, verbs::Set> || std::is_same_v<T, verbs::Do>) return Mark::told;
        else if constexpr (std::is_same_v<T, verbs::Join> || std::is_same_v<T, verbs::Leave> ||
                           std::is_same_v<T, verbs::Churn>)
          return Mark::absent;
        else return Mark::none;
      },
      verb);
}

/// What a step does to the ways that it names.
Way::Kind way_of(const Verb& verb) {
  if (std::holds_alternative<verbs::Split>(verb) || std::holds_alternative<verbs::Cut>(verb))
    return Way::Kind::cut;
  return std::holds_alternative<verbs::Intrude>(verb) ? Way::Kind::overheard : Way::Kind::troubled;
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

void add_links(Sketch& sketch, const Blueprint& blueprint) {
  const auto link = [&](NodeId a, NodeId b) {
    sketch.ways.push_back({Way::Kind::link, sketch.nodes[a.index()].at, sketch.nodes[b.index()].at, true});
  };
  if (const Topology* topology = topology_of(blueprint)) {
    for (const Edge& edge : topology->edges()) link(edge.a, edge.b);
    return;
  }
  const std::uint32_t count = blueprint.scenario.node_count();
  for (std::uint32_t a = 0; count <= kFewNodes && a < count; ++a)
    for (std::uint32_t b = a + 1; b < count; ++b) link(NodeId{a}, NodeId{b});
}

void add_nodes(Sketch& sketch, const Blueprint& blueprint) {
  for (const Point& at : lay_out(usual_layout(blueprint), blueprint))
    sketch.nodes.push_back({blueprint.scenario.node_names[sketch.nodes.size()], at});
  std::vector<std::string> kinds;
  for (const Group& group : blueprint.scenario.groups) {
    std::string protocols;
    for (const StackEntry& layer : group.stack) protocols += layer.protocol->name + " ";
    const auto known = std::find(kinds.begin(), kinds.end(), protocols);
    const auto kind = static_cast<std::uint32_t>(known - kinds.begin());
    if (known == kinds.end()) kinds.push_back(protocols);
    for (const NodeId node : nodes_of({group.nodes()})) {
      sketch.nodes[node.index()].kind = kind;
      if (group.absent) sketch.nodes[node.index()].mark = Mark::absent;
    }
  }
}

}  // namespace

Sketch sketch_of(const Blueprint& blueprint) {
  Sketch sketch;
  add_nodes(sketch, blueprint);
  add_links(sketch, blueprint);
  const std::size_t drawn = step_to_draw(blueprint);
  if (drawn == blueprint.scenario.timeline.size()) return sketch;
  const Step& step = blueprint.scenario.timeline[drawn];
  const ResolvedStep& placed = blueprint.steps[drawn];
  if (parts_sides(step)) {
    const NodeSet believers = believers_of(blueprint);
    for (const NodeSet& side : placed.sides) {
      const NodeSet group = set_intersection(side, believers);
      for (const NodeId node : side) {
        sketch.nodes[node.index()].side = sketch.sides;
        sketch.nodes[node.index()].view = group.empty() ? sketch.sides : look_of_group(group, believers);
      }
      ++sketch.sides;
    }
    return sketch;
  }
  for (const PairRule& rule : placed.pairs) add_ways(sketch, rule, way_of(step.verb));
  if (const auto* intrude = std::get_if<verbs::Intrude>(&step.verb); intrude != nullptr)
    if (intrude->by != kNobody) sketch.nodes[intrude->by.index()].mark = Mark::intrudes;
  const Mark mark = mark_of(step.verb);
  for (const NodeId node : placed.nodes)
    if (mark != Mark::none) sketch.nodes[node.index()].mark = mark;
  return sketch;
}

}  // namespace netsplit::gui
