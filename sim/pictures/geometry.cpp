#include "sim/pictures/geometry.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <tuple>

namespace netsplit::pictures {
namespace {

/// A detour turns at one of these distances from a card. Cards are more than twice the last one apart.
constexpr double kDetourMargins[] = {14, 3};

double distance(Point a, Point b) { return std::sqrt((b.x - a.x) * (b.x - a.x) + (b.y - a.y) * (b.y - a.y)); }
Point between(Point a, Point b, double share) {
  return {a.x + (b.x - a.x) * share, a.y + (b.y - a.y) * share};
}

/// The shares of a segment at which it enters and leaves a box (Liang and Barsky). It misses the box unless
/// the first is smaller.
std::pair<double, double> clip(Point a, Point b, const Box& box) {
  double enters = 0, leaves = 1;
  for (const auto& [begin, change, size] :
       {std::tuple{a.x - box.x, b.x - a.x, box.width}, {a.y - box.y, b.y - a.y, box.height}}) {
    if (change == 0 && (begin <= 0 || begin >= size)) return {1, 0};
    if (change == 0) continue;
    const double low = -begin / change, high = (size - begin) / change;
    enters = std::max(enters, std::min(low, high));
    leaves = std::min(leaves, std::max(low, high));
  }
  return {enters, leaves};
}

bool crosses(Point a, Point b, const Box& box) {
  const auto [enters, leaves] = clip(a, b, box);
  return enters < leaves;
}

bool is_clear(const Path& path, std::span<const Box> obstacles) {
  return std::ranges::none_of(obstacles, [&](const Box& box) { return passes_through(path, box); });
}

/// Joins the facing sides of two boxes. Requires boxes that are side by side.
Path level_curve(const Box& from, const Box& to) {
  constexpr int kPieces = 12;
  const auto port = [](const Box& own, const Box& other) {
    // Lines from different heights keep their order. A high box meets a line at the line's own height.
    const double slack = std::max(0.0, own.height - other.height) / 2,
                 rise = other.middle().y - own.middle().y;
    const double shift =
        std::abs(rise) <= slack ? rise : std::clamp(rise / 9, -own.height / 3, own.height / 3);
    return Point{own.x < other.x ? own.right() : own.x, own.middle().y + shift};
  };
  const Point a = port(from, to), b = port(to, from);
  if (std::abs(a.y - b.y) < 1) return {a, b};
  Path path;
  for (int i = 0; i <= kPieces; ++i) {
    const double t = static_cast<double>(i) / kPieces;
    path.push_back({between(a, b, 1.5 * t * (1 - t) + t * t * t).x, between(a, b, t * t * (3 - 2 * t)).y});
  }
  return path;
}

Path upright_curve(const Box& from, const Box& to) {
  Path path = level_curve({from.y, from.x, from.height, from.width}, {to.y, to.x, to.height, to.width});
  for (Point& p : path) std::swap(p.x, p.y);
  return path;
}

/// Dijkstra's algorithm on the corners of the obstacles. The straight line if they leave no gap.
Path detour(Point from, Point to, std::span<const Box> obstacles, double margin) {
  Path spots{to, from};
  for (const Box& obstacle : obstacles) {
    const Box b = obstacle.grown(margin);
    spots.insert(spots.end(), {{b.x, b.y}, {b.right(), b.y}, {b.x, b.bottom()}, {b.right(), b.bottom()}});
  }
  std::vector<double> cost(spots.size(), std::numeric_limits<double>::infinity());
  std::vector<std::size_t> next(spots.size());
  std::vector<bool> is_done(spots.size());
  cost[0] = 0;
  for (std::size_t at = 0; at != 1;) {
    is_done[at] = true;
    std::size_t best = 1;
    for (std::size_t i = 1; i < spots.size(); ++i) {
      if (is_done[i]) continue;
      const double through = cost[at] + distance(spots[at], spots[i]);
      if (through < cost[i] &&
          std::ranges::none_of(obstacles, [&](const Box& b) { return crosses(spots[at], spots[i], b); })) {
        cost[i] = through;
        next[i] = at;
      }
      if (cost[i] + distance(spots[i], from) < cost[best] + distance(spots[best], from)) best = i;
    }
    at = best;
  }
  Path path{from};
  for (std::size_t at = 1; at != 0; at = next[at]) path.push_back(spots[next[at]]);
  return path;
}

/// Removes the part of a path that lies in the box where it ends.
Path up_to(Path path, const Box& box) {
  while (path.size() > 2 && box.contains(path[path.size() - 2])) path.pop_back();
  const Point last = path[path.size() - 2];
  path.back() = between(last, path.back(), clip(last, path.back(), box).first);
  return path;
}

Path with_round_corners(const Path& path) {
  constexpr double kRadius = 24;
  Path round{path.front()};
  for (std::size_t i = 1; i + 1 < path.size(); ++i) {
    const auto towards = [&](Point p) {
      return between(path[i], p, std::min(0.5, kRadius / std::max(1.0, distance(path[i], p))));
    };
    const Point a = towards(path[i - 1]), b = towards(path[i + 1]);
    round.insert(round.end(), {a, between(path[i], between(a, b, 0.5), 0.5), b});
  }
  round.push_back(path.back());
  return round;
}

}  // namespace

Box Box::take_top(double amount) {
  y += amount;
  height -= amount;
  return {x, y - amount, width, amount};
}

Box Box::take_left(double amount) {
  amount = std::min(amount, width);
  x += amount;
  width -= amount;
  return {x - amount, y, amount, height};
}

Box Box::take_right(double amount) {
  amount = std::min(amount, width);
  width -= amount;
  return {right(), y, amount, height};
}

double length_of(const Path& path) {
  double length = 0;
  for (std::size_t i = 1; i < path.size(); ++i) length += distance(path[i - 1], path[i]);
  return length;
}

Path start_of(const Path& path, double share) {
  double left = share * length_of(path);
  Path start{path.front()};
  for (std::size_t i = 1; i < path.size(); ++i) {
    const double piece = distance(path[i - 1], path[i]);
    start.push_back(left < piece ? between(path[i - 1], path[i], left / piece) : path[i]);
    left -= piece;
    if (left <= 0) break;
  }
  return start;
}

Path reversed(Path path) {
  std::reverse(path.begin(), path.end());
  return path;
}

bool passes_through(const Path& path, const Box& box) {
  for (std::size_t i = 1; i < path.size(); ++i)
    if (crosses(path[i - 1], path[i], box)) return true;
  return false;
}

std::optional<double> first_crossing(Point from, Point to, const std::vector<Path>& lines) {
  const auto turn = [](Point a, Point b, Point c) {
    return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
  };
  std::optional<double> first;
  for (const Path& line : lines)
    for (std::size_t i = 0; i + 1 < line.size(); ++i) {
      const Point p = line[i], q = line[i + 1];
      const double a = turn(p, q, from), b = turn(p, q, to);
      const double c = turn(from, to, p), d = turn(from, to, q);
      if ((a > 0) == (b > 0) || (c > 0) == (d > 0)) continue;
      const double share = a / (a - b);
      if (!first || share < *first) first = share;
    }
  return first;
}

Path route(const Box& from, const Box& to, std::span<const Box> obstacles, bool curved) {
  std::vector<Box> others;
  for (const Box& box : obstacles)
    if (!box.overlaps(from) && !box.overlaps(to)) others.push_back(box.grown(1));
  const Point gap{std::max(to.x - from.right(), from.x - to.right()),
                  std::max(to.y - from.bottom(), from.y - to.bottom())};
  constexpr double kLeastCurve = 30;
  if (Path path = level_curve(from, to); curved && gap.x > kLeastCurve && is_clear(path, others)) return path;
  if (Path path = upright_curve(from, to); curved && gap.y > kLeastCurve && is_clear(path, others))
    return path;
  Path path{from.middle(), to.middle()};
  for (const double margin : kDetourMargins)
    if (!is_clear(path, others)) path = detour(from.middle(), to.middle(), others, margin);
  path = reversed(up_to(reversed(up_to(path, to)), from));
  const Path round = with_round_corners(path);
  return is_clear(round, others) ? round : path;
}

}  // namespace netsplit::pictures
