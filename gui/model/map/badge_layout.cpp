#include "gui/model/map/badge_layout.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

#include "gui/model/map/layout.hpp"

namespace netsplit::gui {
namespace {

// In units of a badge's letters.
constexpr double kTableWidth = 11.5, kValuesWidth = 9.5, kMainWidth = 7.5, kShortWidth = 5.5;
/// Above and below a node, for its crown.
constexpr double kCrownRoom = 0.9;
constexpr double kCellGap = 0.7, kBandGap = 0.4, kCutGap = 3.4;

/// Columns keep badges out of the way of messages. They win if their letters have this share of those of
/// rows.
constexpr double kColumnsShare = 0.75;
constexpr std::ptrdiff_t kMostWholeBadges = 12;
constexpr std::size_t kMostInPairs = 6;
/// Up to this many single nodes zigzag. In other runs, single nodes with equal stacks share a band.
constexpr std::size_t kMostZigzagNodes = 4;

/// Which badges are below their nodes: those of strips with one cell, those of strips with room for it, or
/// all.
enum class Below : std::uint8_t { single, roomy, all };

/// One way to fill the grid. A strip is a column or a row of cells.
struct GridPlan {
  double letters = 0;
  BadgeForm form = BadgeForm::whole;
  Below below = Below::single;
  bool has_columns = false;
  std::size_t per_strip = 1;
};

/// A node with its name and its badge.
struct GridCell {
  NodeId node;
  BadgeSide side = BadgeSide::right;
  Point size{0, 0};
  /// The middle of the node within the cell, and its distance from the badge.
  Point middle{0, 0};
  double apart = 0;
};

struct GridStrip {
  std::vector<GridCell> cells;
  /// Across the strip: the room before it, and its own. Along the strip: the sum of its cells.
  double gap = 0, across = 0, along = 0;
};

class BadgeGrid {
 public:
  BadgeGrid(const std::vector<NodeSet>& bands, const std::vector<BadgeShape>& shapes,
            const BadgeLimits& limits, const GridPlan& plan)
      : shapes_(shapes),
        limits_(limits),
        plan_(plan),
        radius_(std::max(badge_size::radius, limits.least_radius / plan.letters)),
        room_{(plan.has_columns ? limits.picture.x : limits.picture.y) / plan.letters,
              (plan.has_columns ? limits.picture.y : limits.picture.x) / plan.letters} {
    double gap = 0;
    for (const NodeSet& band : bands) {
      for (std::size_t i = 0; i < band.size(); ++i) {
        if (i % plan.per_strip == 0) strips_.push_back({{}, std::exchange(gap, 0)});
        strips_.back().cells.push_back({band[i]});
      }
      gap = band.empty() ? kCutGap : kBandGap;
    }
    for (std::size_t s = 0; s < strips_.size(); ++s) {
      GridStrip& strip = strips_[s];
      const BadgeSide side = side_in(s);
      for (GridCell& cell : strip.cells) {
        cell = cell_of(cell.node, side);
        strip.across = std::max(strip.across, plan.has_columns ? cell.size.x : cell.size.y);
        strip.along += plan.has_columns ? cell.size.y : cell.size.x;
      }
      needed_ = {needed_.x + strip.gap + strip.across, std::max(needed_.y, strip.along)};
    }
  }

  bool fits() const { return needed_.x <= room_.x && needed_.y <= room_.y; }

  /// Spreads the room that is left evenly between the strips, and between the cells of each.
  BadgeLayout layout() const {
    const double letters = plan_.letters, spare = (room_.x - needed_.x) / static_cast<double>(strips_.size());
    BadgeLayout made{letters, radius_ * letters, plan_.form, std::vector<BadgeLayout::Place>(shapes_.size())};
    double across = spare / 2;
    // Single nodes zigzag, so that messages do not pass through the one in the middle.
    const bool zigzags = strips_.size() > 2 && strips_.size() == shapes_.size();
    for (const GridStrip& strip : strips_) {
      across += strip.gap;
      const double between = (room_.y - strip.along) / static_cast<double>(strip.cells.size());
      double along = between * (!zigzags ? 0.5 : (&strip - strips_.data()) % 2 == 0 ? 0.1 : 0.9);
      for (const GridCell& cell : strip.cells) {
        const Point corner = plan_.has_columns ? Point{across + (strip.across - cell.size.x) / 2, along}
                                               : Point{along, across + (strip.across - cell.size.y) / 2};
        made.places[cell.node.index()] = {
            {(corner.x + cell.middle.x) * letters, (corner.y + cell.middle.y) * letters},
            cell.side,
            cell.apart * letters};
        along += between + (plan_.has_columns ? cell.size.y : cell.size.x);
      }
      across += strip.across + spare;
    }
    return made;
  }

 private:
  /// In columns, badges point away from the middle, where the messages travel.
  BadgeSide side_in(std::size_t strip) const {
    if (plan_.below == Below::all) return BadgeSide::below;
    if (!plan_.has_columns || strips_.size() == 1) return BadgeSide::right;
    if (strips_[strip].cells.size() == 1) return BadgeSide::below;
    if (plan_.below == Below::roomy) {
      double height = 0;
      for (const GridCell& cell : strips_[strip].cells) height += cell_of(cell.node, BadgeSide::below).size.y;
      if (height <= room_.y) return BadgeSide::below;
    }
    return strip < strips_.size() / 2 ? BadgeSide::left : BadgeSide::right;
  }

  GridCell cell_of(NodeId node, BadgeSide side) const {
    const double name = limits_.name_widths.empty() ? 0 : limits_.name_widths[node.index()] / plan_.letters;
    const Point badge = badge_extent(shapes_[node.index()], plan_.form);
    const Point half{std::max(radius_ + badge_size::tie / 2, name / 2),
                     radius_ + std::max(kCrownRoom, limits_.name_height / plan_.letters)};
    const double apart = std::max(radius_ + badge_size::tie, side == BadgeSide::below ? 0 : half.x);
    if (badge.x == 0)
      return {node, side, {2 * half.x + kCellGap, 2 * half.y}, {half.x + kCellGap / 2, half.y}};
    if (side == BadgeSide::below) {
      const Point size{std::max(2 * half.x, badge.x) + kCellGap, half.y + apart + badge.y + kCellGap};
      return {node, side, size, {size.x / 2, half.y}, apart};
    }
    const Point size{half.x + apart + badge.x + kCellGap, std::max(2 * half.y, badge.y + kCellGap)};
    const double inset = kCellGap / 2 + half.x;
    return {node, side, size, {side == BadgeSide::right ? inset : size.x - inset, size.y / 2}, apart};
  }

  const std::vector<BadgeShape>& shapes_;
  const BadgeLimits& limits_;
  GridPlan plan_;
  double radius_;
  /// x is across the strips, y along them.
  Point room_, needed_{0, 0};
  std::vector<GridStrip> strips_;
};

/// Whether a step acts on a link between two of these nodes.
bool has_fault_among(const NodeSet& nodes, const Blueprint& blueprint) {
  const auto touches = [&](const NodeSet& side) { return set_difference(nodes, side).size() < nodes.size(); };
  return std::ranges::any_of(blueprint.steps, [&](const ResolvedStep& step) {
    return std::ranges::any_of(step.pairs,
                               [&](const PairRule& rule) { return touches(rule.from) && touches(rule.to); });
  });
}

/// Whether two groups are single nodes with the same protocols, such as two kinds of clients.
bool are_alike_singles(const Group& a, const Group& b) {
  const auto is_same = [](const StackEntry& x, const StackEntry& y) {
    return x.protocol->name == y.protocol->name;
  };
  return a.count == 1 && b.count == 1 &&
         std::equal(a.stack.begin(), a.stack.end(), b.stack.begin(), b.stack.end(), is_same);
}

/// The sides of the first cut that parts the network, in both directions or else in one.
std::vector<NodeSet> sides_of_cut(const Blueprint& blueprint) {
  std::vector<NodeSet> sides = parting_sides(blueprint);
  for (const ResolvedStep& step : blueprint.steps)
    if (sides.empty() && step.sides.size() == 2 &&
        2 * (step.sides[0].size() + step.sides[1].size()) > blueprint.scenario.node_count())
      sides = step.sides;
  return sides;
}

/// The grid with the largest letters. Long strips come before short ones.
std::optional<BadgeLayout> best_grid(BadgeForm form, bool has_columns, const std::vector<NodeSet>& bands,
                                     const std::vector<BadgeShape>& shapes, const BadgeLimits& limits) {
  std::size_t longest = 0;
  for (const NodeSet& band : bands) longest = std::max(longest, band.size());
  // In a single line, messages would pass through other nodes.
  if (bands.size() == 1) longest = (longest + 1) / 2;
  for (auto letters = static_cast<int>(limits.most_letters); letters >= limits.least_letters; --letters)
    for (const Below below : {Below::single, Below::all, Below::roomy})
      for (std::size_t per_strip = longest; per_strip > 0; --per_strip) {
        const BadgeGrid grid(bands, shapes, limits,
                             {static_cast<double>(letters), form, below, has_columns, per_strip});
        if (grid.fits()) return grid.layout();
      }
  return {};
}

/// Nodes in the order of their bands, clockwise from the upper left, with their badges outside. Nothing if
/// two overlap.
std::optional<BadgeLayout> ring_of(BadgeForm form, double letters, const std::vector<NodeSet>& bands,
                                   const std::vector<BadgeShape>& shapes, const BadgeLimits& limits) {
  constexpr double kLeastRingShare = 0.17;
  BadgeLayout ring{letters, std::max(badge_size::radius * letters, limits.least_radius), form,
                   std::vector<BadgeLayout::Place>(shapes.size())};
  double apart = ring.radius + badge_size::tie * letters;
  for (const double name : limits.name_widths) apart = std::max(apart, name / 2);
  Point cell{0, 2 * (ring.radius + limits.name_height)};
  for (const BadgeShape& shape : shapes) {
    const Point badge = badge_extent(shape, form);
    cell = {std::max(cell.x, badge.x * letters), std::max(cell.y, (badge.y + kBandGap) * letters)};
  }
  const Point reach{limits.picture.x / 2 - apart - cell.x, (limits.picture.y - cell.y) / 2};
  if (reach.x < kLeastRingShare * limits.picture.x || reach.y <= 0) return {};
  const double step = 2 * std::numbers::pi / static_cast<double>(shapes.size());
  std::vector<Point> corners;
  for (const NodeSet& band : bands)
    for (const NodeId node : band) {
      const double angle = (static_cast<double>(corners.size()) - 0.5) * step;
      const Point at{limits.picture.x / 2 + reach.x * std::sin(angle),
                     limits.picture.y / 2 - reach.y * std::cos(angle)};
      const bool is_left = at.x < limits.picture.x / 2 - 1;
      const Point corner{at.x - apart - (is_left ? cell.x : 0), at.y};
      for (const Point& other : corners)
        if (std::abs(other.x - corner.x) < cell.x + 2 * apart && std::abs(other.y - corner.y) < cell.y)
          return {};
      corners.push_back(corner);
      ring.places[node.index()] = {at, is_left ? BadgeSide::left : BadgeSide::right, apart};
    }
  return ring;
}

}  // namespace

Point badge_extent(const BadgeShape& shape, BadgeForm form) {
  if (shape.lines == 0 || (form == BadgeForm::bar && !shape.has_bar)) return {0, 0};
  if (form == BadgeForm::bar) return {kShortWidth, badge_size::line + badge_size::margin};
  if (form != BadgeForm::whole)
    return {kMainWidth, static_cast<double>(std::min(shape.lines, main_values(form))) * badge_size::line +
                            (shape.has_bar ? badge_size::thin_bar : 0) + badge_size::margin};
  return {shape.is_table ? kTableWidth : kValuesWidth,
          static_cast<double>(shape.lines) * badge_size::line + 2 * badge_size::margin};
}

NodeSet idle_nodes(const Recording& recording) {
  const Blueprint& blueprint = *recording.blueprint;
  if (!recording.is_over || recording.is_cut_short || recording.flights.empty()) return {};
  std::vector<bool> takes_part(blueprint.scenario.groups.size());
  for (const Flight& flight : recording.flights)
    for (const NodeId node : {flight.from, flight.to})
      if (node.index() < blueprint.group_of.size())
        takes_part[blueprint.group_of[node.index()].index()] = true;
  NodeSet idle;
  for (std::uint32_t n = 0; n < blueprint.scenario.node_count(); ++n)
    if (!takes_part[blueprint.group_of[n].index()]) idle.push_back(NodeId{n});
  return idle;
}

std::vector<NodeSet> badge_bands(const Blueprint& blueprint, const std::vector<BadgeShape>& shapes,
                                 const NodeSet& idle) {
  const auto has_badge = [&](NodeId node) { return shapes[node.index()].lines > 0; };
  std::vector<NodeSet> bands;
  const auto add = [&](const NodeSet& band) {
    if (!band.empty()) bands.push_back(band);
  };
  const std::vector<NodeSet> sides = sides_of_cut(blueprint);
  NodeSet others = nodes_of({NodeRange{NodeId{0}, blueprint.scenario.node_count()}});
  for (const NodeSet& side : sides) {
    NodeSet with, without;
    for (const NodeId node : side) (has_badge(node) ? with : without).push_back(node);
    if (bands.empty()) std::swap(with, without);
    else bands.emplace_back();
    add(with);
    add(without);
    others = set_difference(others, side);
  }
  if (!sides.empty()) {
    add(others);
    return bands;
  }
  const Group* before = nullptr;
  for (const Group& group : blueprint.scenario.groups) {
    const NodeSet nodes = set_difference(nodes_of({group.nodes()}), idle);
    if (nodes.empty()) continue;
    const Group* const last = std::exchange(before, &group);
    if (last != nullptr && blueprint.scenario.node_count() > kMostZigzagNodes &&
        are_alike_singles(*last, group)) {
      bands.back().push_back(group.first);
      continue;
    }
    // In pairs, so that a cut link does not pass through a third node.
    if (has_badge(nodes.front()) && nodes.size() <= kMostInPairs && has_fault_among(nodes, blueprint)) {
      for (std::size_t i = 0; i < nodes.size(); ++i) {
        if (i % 2 == 0) bands.emplace_back();
        bands.back().push_back(nodes[i]);
      }
      continue;
    }
    // Groups without badges share a band.
    if (bands.empty() || has_badge(nodes.front()) || has_badge(bands.back().front())) bands.emplace_back();
    bands.back() = set_union(bands.back(), nodes);
  }
  add(idle);
  return bands;
}

std::optional<BadgeLayout> lay_out_badges(BadgeForm form, const std::vector<NodeSet>& bands,
                                          const std::vector<BadgeShape>& shapes, const BadgeLimits& limits) {
  // A table of entries has no main values.
  if (main_values(form) != 0 && std::ranges::any_of(shapes, &BadgeShape::is_table)) return {};
  const auto drawn =
      std::ranges::count_if(shapes, [&](const BadgeShape& shape) { return badge_extent(shape, form).x > 0; });
  if (drawn == 0 || (form != BadgeForm::bar && drawn > kMostWholeBadges)) return {};
  if (limits.is_ring) {
    for (auto letters = static_cast<int>(limits.most_letters); letters >= limits.least_letters; --letters)
      if (auto ring = ring_of(form, letters, bands, shapes, limits)) return ring;
    return {};
  }
  auto columns = best_grid(form, true, bands, shapes, limits),
       rows = best_grid(form, false, bands, shapes, limits);
  if (columns && (!rows || columns->letters >= kColumnsShare * rows->letters)) return columns;
  return rows;
}

}  // namespace netsplit::gui
