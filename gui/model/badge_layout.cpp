#include "gui/model/badge_layout.hpp"

#include <algorithm>

#include "gui/model/layout.hpp"

namespace netsplit::gui {
namespace {

// In units of a badge's letters.
constexpr double kTableWidth = 11.5, kValuesWidth = 9.5, kShortWidth = 5.5;
/// Above and below a node, for its crown.
constexpr double kCrownRoom = 0.9;
constexpr double kCellGap = 0.7, kBandGap = 1.4;

/// One way to fill the grid. A strip is a column or a row of cells.
struct GridPlan {
  bool is_short = false, is_below = false, has_columns = false;
  std::size_t per_strip = 1;
  /// Half the size of a node with its name, and the distance from its middle to its badge.
  Point half_node{0, 0};
  double apart = 0;
};

struct GridStrip {
  NodeSet nodes;
  /// Across the strip: the room before it, and its own. Along the strip: the sum of its cells.
  double gap = 0, across = 0, along = 0;
};

Point cell_of(const BadgeShape& shape, const GridPlan& plan) {
  const Point badge = badge_extent(shape, plan.is_short), half = plan.half_node;
  if (badge.x == 0) return {2 * half.x + kCellGap, 2 * half.y};
  if (plan.is_below)
    return {std::max(2 * half.x, badge.x) + kCellGap, half.y + plan.apart + badge.y + kCellGap};
  return {half.x + plan.apart + badge.x + kCellGap, std::max(2 * half.y, badge.y + kCellGap)};
}

std::vector<GridStrip> strips_of(const std::vector<NodeSet>& bands, const std::vector<BadgeShape>& shapes,
                                 const GridPlan& plan) {
  std::vector<GridStrip> strips;
  for (const NodeSet& band : bands)
    for (std::size_t i = 0; i < band.size(); ++i) {
      if (i % plan.per_strip == 0) strips.push_back({{}, i == 0 && !strips.empty() ? kBandGap : 0});
      const Point cell = cell_of(shapes[band[i].index()], plan);
      GridStrip& strip = strips.back();
      strip.nodes.push_back(band[i]);
      strip.across = std::max(strip.across, plan.has_columns ? cell.x : cell.y);
      strip.along += plan.has_columns ? cell.y : cell.x;
    }
  return strips;
}

/// The size of all strips: x is across them, y along them.
Point extent_of(const std::vector<GridStrip>& strips) {
  Point extent{0, 0};
  for (const GridStrip& strip : strips)
    extent = {extent.x + strip.gap + strip.across, std::max(extent.y, strip.along)};
  return extent;
}

/// Spreads the room that is left evenly between the strips, and between the cells of each.
std::vector<Point> places_in_grid(const std::vector<GridStrip>& strips, const std::vector<BadgeShape>& shapes,
                                  const GridPlan& plan, Point room, double letters) {
  std::vector<Point> places(shapes.size());
  const double spare = (room.x / letters - extent_of(strips).x) / static_cast<double>(strips.size());
  double across = spare / 2;
  for (const GridStrip& strip : strips) {
    across += strip.gap;
    const double between = (room.y / letters - strip.along) / static_cast<double>(strip.nodes.size());
    double along = between / 2;
    for (const NodeId node : strip.nodes) {
      const Point cell = cell_of(shapes[node.index()], plan);
      const Point corner = plan.has_columns ? Point{across + (strip.across - cell.x) / 2, along}
                                            : Point{along, across + (strip.across - cell.y) / 2};
      const Point within = plan.is_below ? Point{cell.x / 2, plan.half_node.y}
                                         : Point{kCellGap / 2 + plan.half_node.x, cell.y / 2};
      places[node.index()] = {(corner.x + within.x) * letters, (corner.y + within.y) * letters};
      along += between + (plan.has_columns ? cell.y : cell.x);
    }
    across += strip.across + spare;
  }
  return places;
}

/// The first grid that fits with these letters. Columns come before rows, and long strips before short ones.
std::optional<BadgeLayout> grid_with(double letters, bool is_short, const std::vector<NodeSet>& bands,
                                     const std::vector<BadgeShape>& shapes, const BadgeLimits& limits) {
  const double radius = std::max(badge_size::radius, limits.least_radius / letters);
  const Point half_node{std::max(radius + badge_size::tie / 2, limits.name.x / letters / 2),
                        radius + std::max(kCrownRoom, limits.name.y / letters)};
  std::size_t longest = 0;
  for (const NodeSet& band : bands) longest = std::max(longest, band.size());
  for (const bool has_columns : {true, false})
    for (const bool is_below : {false, true})
      for (std::size_t per_strip = longest; per_strip > 0; --per_strip) {
        const double apart = std::max(radius + badge_size::tie, is_below ? 0 : half_node.x);
        const GridPlan plan{is_short, is_below, has_columns, per_strip, half_node, apart};
        const std::vector<GridStrip> strips = strips_of(bands, shapes, plan);
        const Point needed = extent_of(strips);
        const Point room = has_columns ? limits.picture : Point{limits.picture.y, limits.picture.x};
        if (needed.x * letters > room.x || needed.y * letters > room.y) continue;
        return BadgeLayout{letters,  radius * letters, apart * letters,
                           is_short, is_below,         places_in_grid(strips, shapes, plan, room, letters)};
      }
  return {};
}

}  // namespace

Point badge_extent(const BadgeShape& shape, bool is_short) {
  if (shape.lines == 0 || (is_short && !shape.has_bar)) return {0, 0};
  if (is_short) return {kShortWidth, badge_size::line + badge_size::margin};
  return {shape.is_table ? kTableWidth : kValuesWidth,
          static_cast<double>(shape.lines) * badge_size::line + 2 * badge_size::margin};
}

std::vector<NodeSet> badge_bands(const Blueprint& blueprint) {
  if (!parting_sides(blueprint).empty()) return circle_parts(blueprint);
  std::vector<NodeSet> bands;
  for (const Group& group : blueprint.scenario.groups)
    if (group.count > 0) bands.push_back(nodes_of({group.nodes()}));
  return bands;
}

std::optional<BadgeLayout> lay_out_badges(const std::vector<NodeSet>& bands,
                                          const std::vector<BadgeShape>& shapes, const BadgeLimits& limits) {
  for (const bool is_short : {false, true}) {
    if (std::ranges::none_of(shapes,
                             [&](const BadgeShape& shape) { return badge_extent(shape, is_short).x > 0; }))
      continue;
    for (auto letters = static_cast<int>(limits.most_letters); letters >= limits.least_letters; --letters)
      if (auto layout = grid_with(letters, is_short, bands, shapes, limits)) return layout;
  }
  return {};
}

}  // namespace netsplit::gui
