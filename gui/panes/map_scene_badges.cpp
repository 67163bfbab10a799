// The places of nodes in a map with badges, and the marks that the badges show.

#include <QFontMetricsF>

#include <algorithm>
#include <optional>
#include <utility>

#include "gui/panes/map_scene.hpp"

namespace netsplit::gui {
namespace {

/// The letters of a badge's values, in pixels. A picture for a class has larger ones than a pane.
constexpr double kLeastBadgeLetters = 13, kLeastProjectedLetters = 18, kMostBadgeLetters = 16;
/// On a projector, letters of this size are still better than no badges.
constexpr double kLastProjectedLetters = 15;
/// Up to this many nodes have their whole names, and are large enough for a class.
constexpr std::size_t kMostNamedNodes = 12;
/// Pixels. A small picture is that of a magnified screen, which also magnifies the nodes and letters.
constexpr double kLeastClassRadius = 30.5, kLeastLowRadius = 20.5, kLeastLowLetters = 9, kLowPicture = 350,
                 kNarrowPicture = 600;
/// Up to this many nodes are as large as those, if the badges fit beside them.
constexpr std::size_t kMostLargeNodes = 30;
/// The height of the scene's line, in units of a pane's text.
constexpr double kSceneLineHeight = 2;
/// In seconds of the viewer's time.
constexpr double kMarkStays = 2;

struct Attempt {
  BadgeForm form = BadgeForm::whole;
  BadgeLimits limits;
  /// Neighbouring bands are joined up to this many nodes.
  std::size_t joined = 0;
};

/// In the order of preference. Few nodes give up large letters, large nodes and then their own columns
/// before their labels. Nodes whose colours show their groups stay large.
std::vector<Attempt> attempts_of(const BadgeLimits& large, bool is_crowd, const Moment* moment) {
  BadgeLimits small_letters = large;
  small_letters.least_letters = std::min(large.least_letters, kLastProjectedLetters);
  BadgeLimits small_nodes = small_letters;
  if (moment == nullptr || !moment->has_beliefs)
    small_nodes.least_radius = std::min(large.least_radius, kLeastLowRadius);
  std::vector<Attempt> attempts;
  for (const BadgeForm form : kBadgeForms) {
    if (!is_crowd && form == BadgeForm::bar)
      for (const std::size_t joined : {0U, 2U, 3U})
        attempts.insert(attempts.end(), {{BadgeForm::two_values, small_nodes, joined},
                                         {BadgeForm::one_value, small_nodes, joined}});
    attempts.push_back({form, large});
    if (!is_crowd) attempts.push_back({form, small_letters});
  }
  if (!is_crowd) attempts.push_back({BadgeForm::bar, small_nodes});
  return attempts;
}

/// An empty band, which is a cut, keeps its neighbours apart.
std::vector<NodeSet> joined_bands(const std::vector<NodeSet>& bands, std::size_t most) {
  std::vector<NodeSet> all;
  for (const NodeSet& band : bands) {
    if (all.empty() || all.back().empty() || band.empty() || all.back().size() + band.size() > most)
      all.push_back(band);
    else all.back() = set_union(all.back(), band);
  }
  return all;
}

}  // namespace

bool MapScene::take_badge_shapes() {
  if (!moment_ || moment_->blueprint != blueprint_) return false;
  std::vector<BadgeShape> shapes = badge_shapes_;
  reserve_room(shapes, moment_->state_badges, *blueprint_);
  return std::exchange(badge_shapes_, shapes) != shapes && !moment_->state_badges.empty();
}

bool MapScene::take_idle_nodes() {
  if (!is_for_class() || !recording_ || !recording_->is_over || idle_of_.lock() == recording_) return false;
  idle_of_ = recording_;
  const NodeSet before = std::exchange(idle_, idle_nodes(*recording_));
  return before != idle_;
}

void MapScene::remember_moment(const Desk& desk) {
  if (!desk.is_playing() || !moment_ || moment_->state_badges.empty()) return recent_.clear();
  if (!recent_.empty() &&
      (recent_.back()->blueprint != moment_->blueprint || recent_.back()->time > moment_->time))
    recent_.clear();
  const Duration stays{static_cast<std::int64_t>(kMarkStays * desk.speed() * 1e9)};
  // Eight samples are enough to end a mark in time.
  if (recent_.empty() || moment_->time - recent_.back()->time >= stays / 8) recent_.push_back(moment_);
  while (recent_.size() > 1 && moment_->time - recent_[1]->time >= stays) recent_.pop_front();
}

std::vector<BadgeLine> MapScene::badge_lines(NodeId node) const {
  std::vector<BadgeLine> lines = moment_->state_badges[node.index()].lines;
  for (BadgeLine& line : lines) {
    if (!line.shows_changes()) continue;
    const BadgeLine plain = without_marks(line);
    const auto is_same = [&](const BadgeLine& other) { return without_marks(other) == plain; };
    if (recent_.empty() ? !moment_->has_lasting_marks
                        : std::ranges::any_of(recent_.front()->state_badges[node.index()].lines, is_same))
      line = plain;
  }
  return lines;
}

bool MapScene::has_dots() const { return is_for_class() && !badge_layout_ && !moment_->state_badges.empty(); }

bool MapScene::place_with_badges(double foot) {
  badge_layout_.reset();
  scene_line_room_ = {};
  // Links and a layout that the user chose matter more than badges.
  if (!is_for_class() || layout_ == MapLayout::links || layout_ != usual_layout(*blueprint_) ||
      badge_shapes_.size() != blueprint_->scenario.node_count())
    return false;
  std::vector<BadgeShape> shapes = badge_shapes_;
  for (const NodeId node : idle_) shapes[node.index()] = {};
  const double edge = 8 * theme_.scale();
  const double head =
      std::ranges::any_of(shapes, &BadgeShape::has_scene_line) ? kSceneLineHeight * theme_.text_size() : 0;
  const QRectF picture(edge, std::max(edge, head), size_.width() - 2 * edge,
                       foot - edge - std::max(edge, head));
  BadgeLimits limits{.picture = {picture.width(), picture.height()},
                     .least_letters = theme_.projector ? kLeastProjectedLetters : kLeastBadgeLetters,
                     .most_letters = std::max(kLeastBadgeLetters, kMostBadgeLetters * theme_.scale())};
  const bool is_magnified = size_.height() < kLowPicture || size_.width() < kNarrowPicture;
  if (is_magnified && !theme_.projector) limits.least_letters = kLeastLowLetters;
  const bool is_crowd = shapes.size() > kMostNamedNodes;
  if (shapes.size() <= kMostLargeNodes)
    limits.least_radius = is_magnified ? kLeastLowRadius : kLeastClassRadius;
  is_crowded_ = is_crowd;
  const QFontMetricsF metrics(theme_.font(theme_.text_size(), true));
  for (std::uint32_t n = 0; n < shapes.size(); ++n)
    limits.name_widths.push_back(metrics.horizontalAdvance(written_name(NodeId{n})) + 8);
  limits.name_height = is_crowd ? 0 : metrics.height() + 3;
  limits.is_ring = moment_ && moment_->has_connections && shapes.size() > 2;
  const std::vector<NodeSet> bands = badge_bands(*blueprint_, shapes, idle_);
  for (const Attempt& attempt : attempts_of(limits, is_crowd, moment_.get()))
    if (!badge_layout_)
      badge_layout_ =
          lay_out_badges(attempt.form, joined_bands(bands, attempt.joined), shapes, attempt.limits);
  if (!badge_layout_) return false;
  inner_ = picture;
  scene_line_room_ = QRectF(edge, 0, picture.width(), head);
  places_.clear();
  for (const BadgeLayout::Place& place : badge_layout_->places)
    places_.push_back({place.at.x / inner_.width(), place.at.y / inner_.height()});
  radius_ = badge_layout_->radius;
  has_room_ = !is_crowded_;
  return true;
}

QRectF MapScene::badge_room(NodeId node) const {
  if (!badge_layout_ || contains(idle_, node)) return {};
  const Point extent = badge_extent(badge_shapes_[node.index()], badge_layout_->form);
  const QSizeF size(extent.x * badge_layout_->letters, extent.y * badge_layout_->letters);
  const BadgeLayout::Place& place = badge_layout_->places[node.index()];
  if (place.side == BadgeSide::below) return {at(node) + QPointF(-size.width() / 2, place.apart), size};
  const double left = place.side == BadgeSide::right ? place.apart : -place.apart - size.width();
  return {at(node) + QPointF(left, -size.height() / 2), size};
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
