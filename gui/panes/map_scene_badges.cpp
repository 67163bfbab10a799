// The places of nodes in a map with badges.

#include <QFontMetricsF>

#include <algorithm>
#include <utility>

#include "gui/panes/map_scene.hpp"

namespace netsplit::gui {
namespace {

/// The letters of a badge's values, in pixels. A picture for a class has larger ones than a pane.
constexpr double kLeastBadgeLetters = 13, kLeastProjectedLetters = 18, kMostBadgeLetters = 16;
/// Up to this many nodes have their whole names, and are large enough for a class.
constexpr std::size_t kMostNamedNodes = 12;
/// Pixels. A low picture is that of a magnified screen, which also magnifies the nodes.
constexpr double kLeastClassRadius = 30.5, kLeastLowRadius = 20.5, kLowPicture = 350;

}  // namespace

bool MapScene::take_badge_shapes() {
  if (!moment_ || moment_->blueprint != blueprint_) return false;
  std::vector<BadgeShape> shapes = badge_shapes_;
  reserve_room(shapes, moment_->state_badges, *blueprint_);
  return std::exchange(badge_shapes_, shapes) != shapes && !moment_->state_badges.empty();
}

bool MapScene::place_with_badges(double foot) {
  badge_layout_.reset();
  if (std::ranges::all_of(badge_shapes_, [](const BadgeShape& shape) { return shape.lines == 0; }))
    return false;
  // Links and a layout that the user chose matter more than badges.
  if (layout_ == MapLayout::links || layout_ != usual_layout(*blueprint_) ||
      badge_shapes_.size() != blueprint_->scenario.node_count())
    return false;
  const double edge = 8 * theme_.scale();
  const QRectF picture(edge, edge, size_.width() - 2 * edge, foot - 2 * edge);
  BadgeLimits limits{.picture = {picture.width(), picture.height()},
                     .least_letters = theme_.projector ? kLeastProjectedLetters : kLeastBadgeLetters,
                     .most_letters = std::max(kLeastBadgeLetters, kMostBadgeLetters * theme_.scale())};
  if (badge_shapes_.size() <= kMostNamedNodes) {
    if (zoom_ > 1) limits.least_radius = size_.height() < kLowPicture ? kLeastLowRadius : kLeastClassRadius;
    const QFontMetricsF metrics(theme_.font(theme_.text_size(), true));
    for (std::uint32_t n = 0; n < badge_shapes_.size(); ++n)
      limits.name = {std::max(limits.name.x, metrics.horizontalAdvance(name(NodeId{n})) + 8),
                     metrics.height() + 3};
  }
  badge_layout_ = lay_out_badges(badge_bands(*blueprint_), badge_shapes_, limits);
  if (!badge_layout_) return false;
  inner_ = picture;
  places_.clear();
  for (const Point& place : badge_layout_->places)
    places_.push_back({place.x / inner_.width(), place.y / inner_.height()});
  radius_ = badge_layout_->radius;
  is_crowded_ = badge_shapes_.size() > kMostNamedNodes;
  has_room_ = !is_crowded_;
  return true;
}

QRectF MapScene::badge_room(NodeId node) const {
  if (!badge_layout_) return {};
  const double letters = badge_layout_->letters, apart = badge_layout_->apart;
  const Point extent = badge_extent(badge_shapes_[node.index()], badge_layout_->is_short);
  const QSizeF size(extent.x * letters, extent.y * letters);
  return {at(node) + (badge_layout_->is_below ? QPointF(-size.width() / 2, apart)
                                              : QPointF(apart, -size.height() / 2)),
          size};
}

std::vector<Point> MapScene::badge_corners(NodeId node, double inset) const {
  const QRectF room = badge_room(node);
  if (room.isEmpty()) return {};
  const double x = std::max(0.0, room.width() / 2 - inset), y = std::max(0.0, room.height() / 2 - inset);
  const QPointF middle = room.center();
  return {{middle.x() - x, middle.y() - y},
          {middle.x() + x, middle.y() - y},
          {middle.x() - x, middle.y() + y},
          {middle.x() + x, middle.y() + y}};
}

}  // namespace netsplit::gui
