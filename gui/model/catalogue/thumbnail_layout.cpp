#include "gui/model/catalogue/thumbnail_layout.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <numbers>
#include <set>
#include <utility>

#include "gui/model/map/layout.hpp"

namespace netsplit::gui {
namespace {

constexpr std::size_t kThumbMostInTiers = 30, kThumbMostInMesh = 6, kThumbMostCalls = 24;

/// The caller and its target, as positions in Sketch::nodes.
using ThumbCalls = std::set<std::pair<std::size_t, std::size_t>>;

/// The nodes that parameters name, also inside choices and lists.
std::vector<NodeId> thumb_named_nodes(const FieldValues& values, std::uint64_t seed) {
  std::vector<NodeId> named;
  const auto add = [&](const auto& nodes) { named.append_range(nodes); };
  for (const auto& [field, value] : values) {
    if (const auto* nodes = std::get_if<NodeSelection>(&value)) add(nodes->resolve(seed));
    if (const auto* chosen = std::get_if<std::shared_ptr<const ChosenValue>>(&value))
      add(thumb_named_nodes((*chosen)->fields, seed));
    if (const auto* list = std::get_if<std::shared_ptr<const ListedValue>>(&value))
      for (const FieldValues& item : (*list)->items) add(thumb_named_nodes(item, seed));
  }
  return named;
}

/// Omits nodes that name each other: they are peers.
ThumbCalls thumb_calls(const Sketch& sketch, const Blueprint& blueprint) {
  ThumbCalls named, calls;
  for (const Group& group : blueprint.scenario.groups)
    for (const StackEntry& layer : group.stack)
      for (const NodeId to : thumb_named_nodes(layer.parameters, blueprint.seed))
        for (const NodeId from : nodes_of({group.nodes()})) named.emplace(from.index(), to.index());
  for (const auto& [from, to] : named) {
    const NodeRole caller = sketch.nodes[from].role, target = sketch.nodes[to].role;
    if (caller < target ||
        (caller == NodeRole::service && target >= NodeRole::balancer && !named.contains({to, from})))
      calls.emplace(from, to);
  }
  // A client or a balancer that names no target calls the nodes of the next role.
  for (std::size_t from = 0; from < sketch.nodes.size(); ++from) {
    const NodeRole own = sketch.nodes[from].role;
    if (own > NodeRole::balancer ||
        std::ranges::any_of(calls, [&](const auto& call) { return call.first == from; }))
      continue;
    NodeRole next = NodeRole::registry;
    for (const Sketch::Node& node : sketch.nodes)
      if (node.role > own) next = std::min(next, node.role);
    for (std::size_t to = 0; to < sketch.nodes.size(); ++to)
      if (sketch.nodes[to].role == next) calls.emplace(from, to);
  }
  return calls;
}

/// Nodes that stand together, in columns or in a ring.
struct ThumbTier {
  std::vector<std::size_t> nodes;
  bool is_ring = false;

  std::size_t columns() const { return is_ring ? 3 : (nodes.size() + 3) / 4; }
};

std::vector<ThumbTier> thumb_tiers(const Sketch& sketch, const ThumbCalls& calls) {
  // A target ranks after its callers. The few rounds bound a cycle.
  constexpr int kRounds = 3, kRanksOfRole = 100;
  std::vector<int> ranks(sketch.nodes.size());
  std::ranges::transform(sketch.nodes, ranks.begin(),
                         [](const Sketch::Node& node) { return static_cast<int>(node.role) * kRanksOfRole; });
  std::vector<std::size_t> last_caller(sketch.nodes.size());
  for (int round = 0; round < kRounds; ++round)
    for (const auto& [from, to] : calls) {
      ranks[to] = std::max(ranks[to], ranks[from] + 1);
      last_caller[to] = from;
    }
  std::map<std::pair<std::uint32_t, int>, ThumbTier> sorted;
  for (std::size_t n = 0; n < sketch.nodes.size(); ++n) {
    const Sketch::Node& node = sketch.nodes[n];
    if (sketch.sides > 1 && node.side == kOnNoSide) continue;
    const int rank = ranks[n];
    // The last side is mirrored, so that its clients stand outside too.
    ThumbTier& tier = sorted[{node.side, sketch.sides > 1 && node.side + 1 == sketch.sides ? -rank : rank}];
    tier.nodes.push_back(n);
    tier.is_ring = sketch.sides < 2 && tier.nodes.size() > 2 &&
                   (node.role == NodeRole::member || node.role == NodeRole::runtime);
  }
  std::vector<ThumbTier> tiers;
  tiers.reserve(sorted.size());
  for (auto& [key, tier] : sorted) {
    // In the order of their callers, fewer lines cross.
    std::ranges::sort(tier.nodes, {}, [&](std::size_t n) { return std::pair(last_caller[n], n); });
    tiers.push_back(std::move(tier));
  }
  if (tiers.size() != 1) return tiers;
  const std::vector<std::size_t> all = tiers.front().nodes;
  if (all.size() == 2) return {{{all[0]}}, {{all[1]}}};
  return {{all, all.size() > 2}};
}

/// The place of a tier's node. The unit of x is a column.
Point thumb_place(const ThumbTier& tier, std::size_t nth, double height) {
  const std::size_t count = tier.nodes.size();
  if (tier.is_ring) {
    const double angle = 2 * std::numbers::pi * static_cast<double>(nth) / static_cast<double>(count);
    return {1 + std::sin(angle),
            count == 3 ? std::min(1.0, static_cast<double>(nth)) : (1 - std::cos(angle)) / 2};
  }
  const std::size_t rows = (count + tier.columns() - 1) / tier.columns(), column = nth / rows;
  const auto gaps = static_cast<double>(rows - 1);
  return {static_cast<double>(column),
          height * (0.5 + (static_cast<double>(nth % rows) - gaps / 2) / std::max(gaps, 2.0))};
}

void thumb_place_tiers(Sketch& sketch, const std::vector<ThumbTier>& tiers) {
  double left = 0;
  std::uint32_t side = sketch.nodes[tiers.front().nodes.front()].side;
  std::vector<Sketch::Node*> neutral;
  for (Sketch::Node& node : sketch.nodes)
    if (sketch.sides > 1 && node.side == kOnNoSide) neutral.push_back(&node);
  for (const ThumbTier& tier : tiers) {
    if (const auto own = sketch.nodes[tier.nodes.front()].side; std::exchange(side, own) != own)
      sketch.walls.push_back(left++);
    for (std::size_t i = 0; i < tier.nodes.size(); ++i) {
      const Point place = thumb_place(tier, i, neutral.size() > 1 ? 0.7 : 1);
      sketch.nodes[tier.nodes[i]].at = {left + place.x, place.y};
    }
    left += static_cast<double>(tier.columns());
  }
  const auto scaled = [span = left - 1](double x) {
    return 0.5 + (x - span / 2) / std::max(span, std::min(span + 1, 3.0));
  };
  for (Sketch::Node& node : sketch.nodes) node.at.x = scaled(node.at.x);
  for (double& wall : sketch.walls) wall = scaled(wall);
  // Nodes that all sides reach stand at the foot of the wall.
  for (std::size_t i = 0; i < neutral.size(); ++i)
    neutral[i]->at = {neutral.size() == 1 && !sketch.walls.empty()
                          ? sketch.walls.front()
                          : static_cast<double>(i + 1) / static_cast<double>(neutral.size() + 1),
                      1};
}

void thumb_add_lines(Sketch& sketch, const std::vector<ThumbTier>& tiers, const ThumbCalls& calls) {
  const auto add = [&](Sketch::Way::Kind kind, std::size_t from, std::size_t to) {
    if (sketch.nodes[from].side == sketch.nodes[to].side)
      sketch.ways.push_back({kind, sketch.nodes[from].at, sketch.nodes[to].at});
  };
  std::set<std::size_t> in_ring;
  for (const ThumbTier& tier : tiers) {
    if (!tier.is_ring) continue;
    in_ring.insert(tier.nodes.begin(), tier.nodes.end());
    const std::size_t count = tier.nodes.size();
    for (std::size_t a = 0; a < count && count <= kThumbMostInMesh; ++a)
      for (std::size_t b = a + 1; b < count; ++b) add(Sketch::Way::Kind::link, tier.nodes[a], tier.nodes[b]);
  }
  if (calls.size() > kThumbMostCalls) return;
  for (const auto& [from, to] : calls)
    if (!in_ring.contains(from) && !in_ring.contains(to)) add(Sketch::Way::Kind::call, from, to);
  if (calls.empty() && sketch.nodes.size() == 2) add(Sketch::Way::Kind::link, 0, 1);
}

}  // namespace

Sketch arranged_sketch(Sketch sketch, const Blueprint& blueprint) {
  const Topology* topology = topology_of(blueprint);
  if (topology != nullptr || sketch.nodes.size() > kThumbMostInTiers) {
    const std::vector<Point> places = lay_out(usual_layout(blueprint), blueprint);
    for (std::size_t n = 0; n < places.size(); ++n) sketch.nodes[n].at = places[n];
    if (topology != nullptr)
      for (const Edge& edge : topology->edges())
        sketch.ways.push_back({Sketch::Way::Kind::link, places[edge.a.index()], places[edge.b.index()]});
    return sketch;
  }
  const ThumbCalls calls = thumb_calls(sketch, blueprint);
  const std::vector<ThumbTier> tiers = thumb_tiers(sketch, calls);
  if (tiers.empty()) return sketch;
  thumb_place_tiers(sketch, tiers);
  thumb_add_lines(sketch, tiers, calls);
  return sketch;
}

}  // namespace netsplit::gui
