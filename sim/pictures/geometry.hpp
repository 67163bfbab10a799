#pragma once
// Boxes and paths of a scene, and routes around boxes.

#include <optional>
#include <span>
#include <vector>

#include "sim/net/layout.hpp"

namespace netsplit::pictures {

struct Box {
  double x = 0, y = 0, width = 0, height = 0;

  static Box around(Point middle, Point size) {
    return {middle.x - size.x / 2, middle.y - size.y / 2, size.x, size.y};
  }
  double right() const { return x + width; }
  double bottom() const { return y + height; }
  Point middle() const { return {x + width / 2, y + height / 2}; }
  Box grown(double by) const { return {x - by, y - by, width + 2 * by, height + 2 * by}; }
  bool contains(Point p) const { return x <= p.x && p.x <= right() && y <= p.y && p.y <= bottom(); }
  bool overlaps(const Box& b) const {
    return x < b.right() && b.x < right() && y < b.bottom() && b.y < bottom();
  }
  /// Each removes a strip from this box, and returns the strip.
  Box take_top(double amount);
  Box take_left(double amount);
  Box take_right(double amount);
};

/// At least two points.
using Path = std::vector<Point>;

double length_of(const Path& path);
/// The beginning of a path, up to a share of its length. Range of `share`: [0, 1].
Path start_of(const Path& path, double share);
Path reversed(Path path);
bool passes_through(const Path& path, const Box& box);
/// The share of a segment at which it first crosses one of the lines.
std::optional<double> first_crossing(Point from, Point to, const std::vector<Path>& lines);

/// A path from the edge of one box to the edge of another that passes through no obstacle. It ignores the
/// obstacles inside the two boxes. A `curved` path leaves and arrives at right angles. O(n³) for a detour.
Path route(const Box& from, const Box& to, std::span<const Box> obstacles, bool curved);

}  // namespace netsplit::pictures
