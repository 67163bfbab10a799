#pragma once
// Geometry of a map: the outline around the nodes of one side, and the border between sides. Lengths have the
// same unit as the points.

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/net/layout.hpp"

namespace netsplit::gui {

using Outline = std::vector<Point>;

/// The corners of the smallest convex polygon around the points, in order; fewer than three if they lie on a
/// line. O(n log n).
Outline convex_hull(std::vector<Point> points);
/// The convex hull of circles of that radius around the points. Its corners are round.
Outline rounded_hull(const std::vector<Point>& points, double radius);
bool lies_in(const Outline& convex, Point point);
/// The distance between two convex outlines, or 0 if they meet. Each may also be a line or a point. O(corners
/// of a × corners of b).
double room_between(const Outline& a, const Outline& b);
/// The smallest distance between the hulls of any two groups. Infinity for fewer than two groups.
double least_room(const std::vector<std::vector<Point>>& groups);

/// frontier() returns the lines that are equally far from points of different sides, in a box from (0, 0) to
/// (width, height). It joins lines that meet and smooths their corners. A point whose side is kNoFrontier
/// occupies an area but gets no border. Requires a side for each point. O(n² log n).
inline constexpr std::uint32_t kNoFrontier = 0xffffffffU;
std::vector<Outline> frontier(const std::vector<Point>& points, const std::vector<std::uint32_t>& side,
                              double width, double height);

/// Returns where the segment from `from` to `to` first crosses one of the lines, as a fraction of its length.
/// Returns nothing if it crosses none.
std::optional<double> first_crossing(Point from, Point to, const std::vector<Outline>& lines);

}  // namespace netsplit::gui
