#include "gui/model/map/packed_layout.hpp"

#include <algorithm>
#include <tuple>

#include "gui/model/map/layout.hpp"

namespace netsplit::gui {
namespace {

/// Between two clusters, beside the distance that any two nodes have. Unit: that distance.
constexpr double kClusterGap = 0.35;

/// Clusters that stand beside each other.
struct PackedRow {
  std::size_t begin = 0, end = 0;
  /// Nodes above each other.
  std::size_t high = 1;
};

std::size_t packed_columns(std::size_t nodes, std::size_t high) { return (nodes + high - 1) / high; }

/// In distances between nodes.
double packed_width(const PackedRow& row, const std::vector<std::size_t>& sizes) {
  double columns = 0;
  for (std::size_t c = row.begin; c < row.end; ++c)
    columns += static_cast<double>(packed_columns(sizes[c], row.high));
  return columns - 1 + kClusterGap * static_cast<double>(row.end - row.begin - 1);
}

double packed_height(const std::vector<PackedRow>& rows) {
  double high = 0;
  for (const PackedRow& row : rows) high += static_cast<double>(row.high);
  return high - 1 + kClusterGap * static_cast<double>(rows.size() - 1);
}

/// In so many rows, about as many nodes in each.
std::vector<PackedRow> packed_rows(const std::vector<std::size_t>& sizes, std::size_t count) {
  std::size_t all = 0;
  for (const std::size_t size : sizes) all += size;
  std::vector<PackedRow> rows(1);
  std::size_t placed = 0;
  for (std::size_t c = 0; c < sizes.size(); ++c) {
    const bool is_full = placed * count >= all * rows.size(),
               is_needed = sizes.size() - c <= count - rows.size();
    if (c != 0 && rows.size() < count && (is_full || is_needed)) rows.push_back({c, c});
    rows.back().end = c + 1;
    placed += sizes[c];
  }
  return rows;
}

/// Makes each row as low as its width allows; whether all of them have room with nodes so far apart.
bool fit_rows(std::vector<PackedRow>& rows, const std::vector<std::size_t>& sizes, double apart, double width,
              double height) {
  for (PackedRow& row : rows) {
    const std::size_t most = *std::max_element(sizes.begin() + static_cast<std::ptrdiff_t>(row.begin),
                                               sizes.begin() + static_cast<std::ptrdiff_t>(row.end));
    row.high = 1;
    while (row.high < most && packed_width(row, sizes) * apart > width) ++row.high;
    if (packed_width(row, sizes) * apart > width) return false;
  }
  return packed_height(rows) * apart <= height;
}

std::vector<Point> packed_points(const std::vector<PackedRow>& rows, const std::vector<std::size_t>& sizes) {
  std::vector<Point> points;
  const double high = packed_height(rows);
  double top = 0;
  const auto share = [](double at, double of) { return of > 0 ? at / of : 0.5; };
  for (const PackedRow& row : rows) {
    const double wide = packed_width(row, sizes);
    double left = 0;
    for (std::size_t c = row.begin; c < row.end; ++c) {
      const std::size_t columns = packed_columns(sizes[c], row.high);
      for (std::size_t column = 0; column < columns; ++column) {
        // As many in each as can be; a shorter one stands in the middle.
        const std::size_t nodes = sizes[c] / columns + (column < sizes[c] % columns ? 1 : 0);
        const double above = static_cast<double>(row.high - nodes) / 2;
        for (std::size_t n = 0; n < nodes; ++n)
          points.push_back({share(left + static_cast<double>(column), wide),
                            share(top + above + static_cast<double>(n), high)});
      }
      left += static_cast<double>(columns) + kClusterGap;
    }
    top += static_cast<double>(row.high) + kClusterGap;
  }
  return points;
}

}  // namespace

std::vector<Point> packed_layout(const std::vector<std::size_t>& sizes, double width, double height) {
  std::vector<Point> best;
  double furthest = 0;
  for (std::size_t count = 1; count <= sizes.size(); ++count) {
    std::vector<PackedRow> rows = packed_rows(sizes, count);
    double low = 0, high = std::max(width, height);
    constexpr int kRounds = 24;
    for (int round = 0; round < kRounds; ++round) {
      const double middle = (low + high) / 2;
      (fit_rows(rows, sizes, middle, width, height) ? low : high) = middle;
    }
    // Sides beside each other are parted by a straight line: they are rather that.
    constexpr double kWorthIt = 1.15;
    if (!best.empty() && low < furthest * kWorthIt) continue;
    fit_rows(rows, sizes, low, width, height);
    furthest = low;
    best = packed_points(rows, sizes);
  }
  return best;
}

std::vector<Point> packed_places(const Blueprint& blueprint, double width, double height) {
  const std::size_t nodes = blueprint.scenario.node_count();
  std::vector<std::size_t> side, cluster(nodes);
  const std::vector<NodeSet> sides = parting_sides(blueprint);
  // Others stand beside none of them.
  side.assign(nodes, sides.size());
  for (std::size_t s = 0; s < sides.size(); ++s)
    for (const NodeId node : sides[s]) side[node.index()] = s;
  const std::vector<MapCluster> clusters = clusters_of(blueprint.scenario);
  for (std::size_t c = 0; c < clusters.size(); ++c)
    for (const NodeId node : clusters[c].nodes) cluster[node.index()] = c;
  std::vector<std::size_t> order(nodes);
  for (std::size_t n = 0; n < nodes; ++n) order[n] = n;
  const auto place = [&](std::size_t n) { return std::tuple(side[n], cluster[n], n); };
  std::sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) { return place(a) < place(b); });
  std::vector<std::size_t> sizes;
  for (std::size_t i = 0; i < nodes; ++i) {
    const std::size_t n = order[i], before = i == 0 ? n : order[i - 1];
    // Groups of one node each are no clusters.
    const bool are_single =
        clusters[cluster[n]].nodes.size() == 1 && clusters[cluster[before]].nodes.size() == 1;
    const bool is_first = i == 0 || side[n] != side[before] || (cluster[n] != cluster[before] && !are_single);
    if (is_first) sizes.push_back(0);
    ++sizes.back();
  }
  const std::vector<Point> in_order = packed_layout(sizes, width, height);
  std::vector<Point> points(nodes);
  for (std::size_t i = 0; i < nodes; ++i) points[order[i]] = in_order[i];
  return points;
}

}  // namespace netsplit::gui
