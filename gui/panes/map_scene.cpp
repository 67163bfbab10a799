#include "gui/panes/map_scene.hpp"

#include <QFontMetricsF>
#include <QLineF>

#include <algorithm>
#include <cmath>

#include "gui/model/map/packed_layout.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {
namespace {

/// Above the uppermost node is room for its crown: a share of the height, and, in terms of a text's size,
/// what crown and node take of it.
constexpr double kTopShare = 0.18, kCrown = 22, kLargest = 24;
/// In a picture for a class nodes come closer to each other than be smaller. Unit: pixels.
constexpr double kLeastForClass = 30, kRoomForClass = kLeastForClass / 0.38;

Point in_model(QPointF p) { return {p.x(), p.y()}; }

}  // namespace

QString MapScene::text(const UserText& words) const {
  const std::string& said = words.in(language_);
  return QString::fromStdString(
      is_for_class() ? with_display_words(said, blueprint_->scenario.words, language_) : said);
}

QString MapScene::name(NodeId node) const { return text({blueprint_->node_name(node), {}}); }

void MapScene::update(const Desk& desk, QSize size) {
  RunInSight run = desk.in_sight(run_);
  if (!run.blueprint) return;
  // After an edit, the cards stay until the new run has a state.
  const bool is_complete = run.moment && run.moment->blueprint == run.blueprint && run.recording &&
                           run.recording->blueprint == run.blueprint;
  if (stage_ != nullptr && !is_complete && path_ == desk.draft().path())
    run = {blueprint_, recording_, moment_};
  const bool other_run = blueprint_ != run.blueprint;
  const bool other_links =
      other_run && blueprint_ &&
      (usual_layout(*blueprint_) != usual_layout(*run.blueprint) || layout_ == MapLayout::links);
  const int text_before = theme_.text_size();
  theme_ = desk.theme();
  theme_.zoom = 1;
  const double fitting = kTopShare * size.height() / ((kCrown + kLargest) * theme_.scale());
  if (zoom_ > 1) theme_.zoom = std::clamp(fitting, 0.8, zoom_);
  const bool other_look = size != size_ || theme_.text_size() != text_before || language_ != desk.language();
  language_ = desk.language();
  blueprint_ = run.blueprint;
  recording_ = run.recording;
  size_ = size;
  if (run.moment && run.moment->blueprint == blueprint_) moment_ = run.moment;
  bool other_places = at_.empty() || other_look;
  if (other_run && (other_links || path_ != desk.draft().path() ||
                    laid_out_.size() != blueprint_->scenario.node_count())) {
    // An edit by hand leaves nodes where they are.
    path_ = desk.draft().path();
    if (moment_ && moment_->blueprint != blueprint_) moment_.reset();
    layout_ = usual_layout(*blueprint_);
    laid_out_.clear();
  }
  remember_moment(desk);
  if (laid_out_.empty()) {
    lay_out_nodes();
    other_places = true;
  }
  const bool had_cards = stage_ != nullptr;
  if (!update_cards(desk, other_places)) {
    if (fill_legend(desk) || had_cards) other_places = true;
    if (other_places) place_nodes();
  }
  cuts_are_stale_ = cuts_are_stale_ || other_places || other_run;
  if (!has_moment()) return;
  if (cuts_are_stale_ || reaches_ != moment_->reaches) {
    cuts_are_stale_ = false;
    reaches_ = moment_->reaches;
    cuts_ = cuts_of(*moment_);
    find_routes();
    if (stage_ == nullptr) outline_cuts();
  }
  find_tokens(desk);
  legend_.name_messages(token_names(), desk);
}

bool MapScene::fill_legend(const Desk& desk) {
  if (!moment_) return false;
  const double foot = legend_.top();
  legend_.fill(*moment_, desk, theme_, size_, recording_.get(), is_for_class());
  return legend_.top() != foot;
}

bool MapScene::open_legend_at(QPointF point) {
  if (legend_.more().words.isEmpty() || !legend_.more().box.contains(point)) return false;
  legend_.open(!legend_.is_open());
  return true;
}

void MapScene::lay_out_nodes() {
  laid_out_ = lay_out(layout_, *blueprint_);
  places_ = laid_out_;
}

void MapScene::place_nodes() {
  const double foot = moment_ ? legend_.top() : size_.height();
  place_dots(foot);
  for (const auto& [node, place] : moved_[{path_, layout_}])
    if (node.index() < places_.size()) places_[node.index()] = place;
  at_.clear();
  for (const Point& p : places_)
    at_.emplace_back(inner_.x() + p.x * inner_.width(), inner_.y() + p.y * inner_.height());
  place_names();
}

void MapScene::place_dots(double foot) {
  const double s = theme_.scale();
  // Names beside and below the outermost nodes, and a crown above.
  const double side = std::min(size_.width() * 0.1, 52 * s),
               top = std::min(52 * s, size_.height() * kTopShare), bottom = std::min(46 * s, foot * 0.18);
  const double height = std::max(40.0, foot - top - bottom);
  // A circle stays something like one in a flat pane.
  const double width = std::min(std::max(40.0, size_.width() - 2 * side), 2.4 * height);
  inner_ = QRectF((size_.width() - width) / 2, top, width, height);
  places_ = laid_out_;
  double spacing = least_distance(places_, width, height);
  // The uppermost one has room for a crown.
  const auto radius_in = [&] {
    double room = spacing * 0.3;
    if (zoom_ > 1) room = std::max(room, std::min(spacing * 0.38, kLeastForClass));
    return std::clamp(std::min(room, inner_.top() - kCrown * s), 2.5 * s, kLargest * s);
  };
  radius_ = radius_in();
  is_crowded_ = zoom_ > 1 && (spacing < kRoomForClass || !sides_have_room());
  if (is_crowded_) {
    const double above = kLeastForClass + kCrown * s, around = kLeastForClass + 7 * s;
    inner_ = QRectF(around, above, std::max(40.0, size_.width() - 2 * around),
                    std::max(40.0, foot - above - around));
    places_ = roomy_places();
    spacing = least_distance(places_, inner_.width(), inner_.height());
    radius_ = radius_in();
  }
  has_room_ = spacing >= 76 * s;
}

bool MapScene::sides_have_room() const {
  // Linked nodes stand where their links lead.
  if (layout_ == MapLayout::links) return true;
  std::vector<std::vector<Point>> sides;
  for (const NodeSet& nodes : parting_sides(*blueprint_)) {
    std::vector<Point>& side = sides.emplace_back();
    for (const NodeId node : nodes) {
      const Point& place = places_[node.index()];
      side.push_back({place.x * inner_.width(), place.y * inner_.height()});
    }
  }
  return least_room(sides) > 2 * radius_;
}

std::vector<Point> MapScene::roomy_places() const {
  if (layout_ != MapLayout::links) return packed_places(*blueprint_, inner_.width(), inner_.height());
  std::vector<Point> places = laid_out_;
  // With more there is no such room.
  constexpr std::size_t kMostApart = 60;
  if (places.size() <= kMostApart) keep_apart(places, kRoomForClass, inner_.width(), inner_.height());
  return places;
}

QString MapScene::written_name(NodeId node) const {
  const QString whole = name(node);
  // The number of the only one of its kind would tell nothing.
  if (!is_crowded_ || blueprint_->scenario.groups[blueprint_->group_of[node.index()].index()].count < 2)
    return whole;
  qsizetype number = whole.size();
  while (number > 0 && whole[number - 1].isDigit()) --number;
  return number == whole.size() ? whole : whole.mid(number);
}

void MapScene::place_captions(const std::vector<QRectF>& taken) {
  const QFontMetricsF metrics(theme_.font(theme_.small_text_size(), true));
  for (const Group& group : blueprint_->scenario.groups) {
    const QString whole = name(group.first), number = written_name(group.first);
    if (group.count < 2 || number == whole) continue;
    const QString words = whole.left(whole.size() - number.size());
    const double width = metrics.horizontalAdvance(words) + 2;
    const QPointF p = at(group.first);
    QRectF box(p.x() - width / 2, p.y() - radius_ - metrics.height() - 1, width, metrics.height());
    box.moveLeft(std::clamp(box.left(), 1.0, std::max(1.0, size_.width() - width)));
    const bool is_free = box.top() >= 0 && std::none_of(taken.begin(), taken.end(),
                                                        [&](const QRectF& t) { return t.intersects(box); });
    if (is_free) captions_.push_back({box, words});
  }
}

void MapScene::place_names() {
  names_.assign(at_.size(), {});
  captions_.clear();
  constexpr std::size_t kMostNames = 200;
  if (at_.size() > kMostNames) return;
  const QFontMetricsF metrics(theme_.font(theme_.text_size(), true));
  const double r = radius_, height = metrics.height();
  const QRectF picture(0, 0, size_.width(), moment_ ? legend_.top() : size_.height());
  std::vector<QRectF> taken;
  for (const QPointF& p : at_) taken.emplace_back(p.x() - r, p.y() - r, 2 * r, 2 * r);
  for (std::uint32_t n = 0; n < at_.size(); ++n) {
    const QPointF p = at_[n];
    const double width = metrics.horizontalAdvance(written_name(NodeId{n})) + 4;
    // A number of two digits stands in its node: beside it, there is no room in a crowd.
    if (width <= (is_crowded_ ? 1.7 : 1.5) * r && height <= 1.5 * r) {
      names_[n] = {QRectF(p.x() - r, p.y() - r, 2 * r, 2 * r), true};
      continue;
    }
    const double left = std::clamp(p.x() - width / 2, 1.0, std::max(1.0, size_.width() - width - 1));
    const QRectF choices[] = {{left, p.y() + r + 2, width, height},
                              {left, p.y() - r - height - 2, width, height},
                              {p.x() + r + 3, p.y() - height / 2, width, height},
                              {p.x() - r - 3 - width, p.y() - height / 2, width, height}};
    for (const QRectF& box : choices) {
      const bool fits =
          picture.contains(box) &&
          std::none_of(taken.begin(), taken.end(), [&](const QRectF& t) { return t.intersects(box); });
      if (!fits) continue;
      names_[n].box = box;
      taken.push_back(box);
      break;
    }
  }
  if (is_crowded_) place_captions(taken);
}

/// Where each side has a ground of its own, the line between them keeps off their edges as it does off nodes:
/// it would run through a wide side whose nodes stand far apart.
void MapScene::add_edges(const std::vector<std::vector<Point>>& inside, std::vector<Point>& points,
                         std::vector<std::uint32_t>& side_of) const {
  constexpr std::size_t kMostNodes = 32;  // with more, they fill their ground
  if (points.size() > kMostNodes) return;
  for (std::size_t a = 0; a < areas_.size(); ++a)
    for (std::size_t b = 0; b <= a; ++b)
      if (areas_[b].isEmpty() || (a != b && areas_[a].intersects(areas_[b]))) return;
  for (std::uint32_t side = 0; side < cuts_.sides; ++side) {
    const Outline hull = convex_hull(inside[side]);
    for (std::size_t i = 0; i < hull.size(); ++i) {
      const Point from = hull[i], to = hull[(i + 1) % hull.size()];
      const int steps = static_cast<int>(std::hypot(to.x - from.x, to.y - from.y) / std::max(radius_, 1.0));
      for (int s = 1; s < steps; ++s) {
        const double share = static_cast<double>(s) / steps;
        points.push_back({from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share});
        side_of.push_back(side);
      }
    }
  }
}

void MapScene::outline_cuts() {
  areas_.clear();
  frontier_.clear();
  if (!cuts_.is_divided()) return;
  std::vector<Point> points;
  for (const QPointF& p : at_) points.push_back(in_model(p));
  std::vector<std::vector<Point>> inside(cuts_.sides);
  for (std::uint32_t n = 0; n < points.size(); ++n) {
    if (cuts_.side[n] == CutPicture::kNoSide) continue;
    inside[cuts_.side[n]].push_back(points[n]);
  }
  std::vector<Outline> hulls;
  for (const std::vector<Point>& side : inside) hulls.push_back(convex_hull(side));
  for (std::size_t side = 0; side < hulls.size(); ++side) {
    // Closer where others are near, with room for the line between them.
    double room = (is_crowded_ ? 6 : 14) * theme_.scale();
    constexpr double kOwnShare = 0.8;
    for (std::size_t other = 0; other < hulls.size(); ++other)
      if (other != side)
        room = std::min(room, kOwnShare * (room_between(hulls[side], hulls[other]) / 2 - radius_));
    QPolygonF area;
    if (room > 0)
      for (const Point& p : rounded_hull(inside[side], radius_ + room)) area << QPointF(p.x, p.y);
    areas_.push_back(area);
  }
  std::vector<Point> places = points;
  std::vector<std::uint32_t> side_of = cuts_.side;
  add_edges(inside, places, side_of);
  frontier_ = gui::frontier(places, side_of, size_.width(), size_.height());
  if (!frontier_.empty()) return;
  // Others stand between all sides: a line among those that have one.
  std::vector<Point> sided;
  std::vector<std::uint32_t> sides;
  for (std::size_t n = 0; n < points.size(); ++n) {
    if (cuts_.side[n] == CutPicture::kNoSide) continue;
    sided.push_back(points[n]);
    sides.push_back(cuts_.side[n]);
  }
  frontier_ = gui::frontier(sided, sides, size_.width(), size_.height());
}

NodeId MapScene::node_at(QPointF point) const {
  if (stage_ != nullptr) {
    for (const scenes::Card& card : cards_->cast().cards)
      if (card_box(card.node()).contains(point)) return card.node();
    return kNobody;
  }
  NodeId nearest = kNobody;
  double least = std::max(radius_ * 1.25, 5.0);
  for (std::uint32_t n = 0; n < at_.size(); ++n) {
    const double distance = QLineF(at_[n], point).length();
    if (distance < least) least = distance, nearest = NodeId{n};
  }
  return nearest;
}

NodeSet MapScene::nodes_in(const QPolygonF& area) const {
  NodeSet nodes;
  for (std::uint32_t n = 0; n < at_.size(); ++n)
    if (is_drawn(NodeId{n}) && area.containsPoint(at_[n], Qt::OddEvenFill)) nodes.push_back(NodeId{n});
  return nodes;
}

QPointF MapScene::middle_of(const NodeSet& nodes) const {
  QPointF sum;
  for (const NodeId node : nodes) sum += at(node);
  return nodes.empty() ? sum : sum / static_cast<double>(nodes.size());
}

void MapScene::set_layout(MapLayout layout) {
  layout_ = layout;
  laid_out_.clear();
}

void MapScene::next_layout() {
  if (!blueprint_) return;
  const std::vector<MapLayout> all = layouts_for(*blueprint_);
  const auto found = std::find(all.begin(), all.end(), layout_);
  set_layout(found == all.end() || found + 1 == all.end() ? all.front() : *(found + 1));
}

void MapScene::move(NodeId node, QPointF to) {
  if (stage_ != nullptr || inner_.isEmpty() || node.index() >= places_.size()) return;
  const Point place{std::clamp((to.x() - inner_.x()) / inner_.width(), 0.0, 1.0),
                    std::clamp((to.y() - inner_.y()) / inner_.height(), 0.0, 1.0)};
  moved_[{path_, layout_}][node] = place;
  places_[node.index()] = place;
  at_.clear();  // All that follows is reckoned anew.
}

void MapScene::forget_moves() {
  moved_.erase({path_, layout_});
  laid_out_.clear();
}

}  // namespace netsplit::gui
