#include "gui/panes/map_scene.hpp"

#include <QFontMetricsF>
#include <QLineF>

#include <algorithm>
#include <cmath>

#include "gui/model/packed_layout.hpp"

namespace netsplit::gui {
namespace {

/// For how long a lost message stays, of simulated time at the speed of the window; and at most.
constexpr double kLinger = 0.4;
constexpr double kMostLinger = 5;

/// Above the uppermost node is room for its crown: a share of the height, and, in terms of a text's size,
/// what crown and node take of it.
constexpr double kTopShare = 0.18, kCrown = 22, kLargest = 24;
/// In a picture for a class nodes come closer to each other than be smaller. Unit: pixels.
constexpr double kLeastForClass = 30, kRoomForClass = kLeastForClass / 0.38;

Point in_model(QPointF p) { return {p.x(), p.y()}; }

}  // namespace

QString MapScene::name(NodeId node) const { return QString::fromStdString(blueprint_->node_name(node)); }

void MapScene::update(const Desk& desk, QSize size) {
  const RunInSight run = desk.in_sight(run_);
  if (!run.blueprint) return;
  const bool other_run = blueprint_ != run.blueprint;
  const int text_before = theme_.text_size();
  theme_ = desk.theme();
  theme_.zoom = 1;
  const double fitting = kTopShare * size.height() / ((kCrown + kLargest) * theme_.scale());
  if (zoom_ > 1) theme_.zoom = std::clamp(fitting, 0.8, zoom_);
  const bool other_look = size != size_ || theme_.text_size() != text_before;
  blueprint_ = run.blueprint;
  recording_ = run.recording;
  size_ = size;
  if (run.moment && run.moment->blueprint == blueprint_) moment_ = run.moment;
  bool other_places = at_.empty() || other_look;
  if (other_run && (path_ != desk.draft().path() || laid_out_.size() != blueprint_->scenario.node_count())) {
    // An edit by hand leaves nodes where they are.
    path_ = desk.draft().path();
    if (moment_ && moment_->blueprint != blueprint_) moment_.reset();
    layout_ = usual_layout(*blueprint_);
    laid_out_.clear();
    badge_shapes_.clear();
  }
  if (take_badge_shapes()) other_places = true;
  if (laid_out_.empty()) {
    lay_out_nodes();
    other_places = true;
  }
  if (moment_) {
    const double foot = legend_.top();
    legend_.fill(*moment_, desk, theme_, size, recording_.get());
    other_places = other_places || legend_.top() != foot;
  }
  if (other_places) place_nodes();
  cuts_are_stale_ = cuts_are_stale_ || other_places || other_run;
  if (!has_moment()) return;
  if (cuts_are_stale_ || reaches_ != moment_->reaches) {
    cuts_are_stale_ = false;
    reaches_ = moment_->reaches;
    cuts_ = cuts_of(*moment_);
    find_routes();
    outline_cuts();
  }
  tokens_.clear();
  if (recording_) {
    const double linger = std::min(kMostLinger, kLinger * desk.speed());
    tokens_ =
        tokens_at(*recording_, desk.now(), Duration{static_cast<std::int64_t>(linger * 1e9)}, kMostTokens);
    // Over a topology a queue's packets are not those between its two nodes alone.
    if (moment_ && blueprint_ && topology_of(*blueprint_) == nullptr)
      leave_out_waiting(tokens_, *recording_, moment_->queues);
  }
  legend_.name_messages(token_names(), desk);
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
  if (!place_with_badges(foot)) place_without_badges(foot);
  for (const auto& [node, place] : moved_[{path_, layout_}])
    if (node.index() < places_.size()) places_[node.index()] = place;
  at_.clear();
  for (const Point& p : places_)
    at_.emplace_back(inner_.x() + p.x * inner_.width(), inner_.y() + p.y * inner_.height());
  place_names();
}

void MapScene::place_without_badges(double foot) {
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
  for (std::uint32_t n = 0; n < at_.size(); ++n) taken.push_back(badge_room(NodeId{n}));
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
      for (int s = badge_layout_ ? 0 : 1; s < steps; ++s) {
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
    for (const Point& corner : badge_corners(NodeId{n}, radius_)) inside[cuts_.side[n]].push_back(corner);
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
    if (area.containsPoint(at_[n], Qt::OddEvenFill)) nodes.push_back(NodeId{n});
  return nodes;
}

QPointF MapScene::middle_of(const NodeSet& nodes) const {
  QPointF sum;
  for (const NodeId node : nodes) sum += at(node);
  return nodes.empty() ? sum : sum / static_cast<double>(nodes.size());
}

void MapScene::find_routes() {
  const Topology* topology = topology_of(*blueprint_);
  routes_ = topology == nullptr ? Routes() : blueprint_->routes;
  closed_links_.clear();
  ways_.clear();
  if (topology == nullptr || reaches_.empty()) return;
  for (LinkIndex link = 0; link < topology->link_count(); ++link)
    if (!moment_->can_reach(topology->from(link), topology->to(link))) closed_links_.push_back(link);
  open_routes_ = routes_.with_down(closed_links_, {});
}

const QPolygonF& MapScene::way_of(const Flight& flight, bool is_lost) const {
  const bool by_cut = is_lost && lost_at(flight.drop) == LostAt::frontier;
  constexpr std::size_t kMostWays = 20'000;
  if (ways_.size() >= kMostWays) ways_.clear();
  QPolygonF& way = ways_[{flight.from, flight.to, by_cut}];
  if (!way.isEmpty()) return way;
  way << at(flight.from);
  if (const Topology* topology = routes_.topology().get()) {
    std::vector<LinkIndex> path;
    if (!by_cut && !closed_links_.empty()) path = open_routes_.path(flight.from, flight.to);
    if (path.empty()) path = routes_.path(flight.from, flight.to);
    for (const LinkIndex link : path) {
      way << at(topology->to(link));
      // The rest of its way was closed.
      if (by_cut && std::binary_search(closed_links_.begin(), closed_links_.end(), link)) break;
    }
  }
  if (way.size() < 2) way << at(flight.to);
  return way;
}

MapScene::Spot MapScene::spot_of(const Token& token, const Flight& flight, double length) const {
  const QPolygonF& way = way_of(flight, token.is_lost);
  const auto hops = static_cast<double>(way.size() - 1);
  double share = token.share * hops;
  if (token.is_lost) {
    const LostAt where = lost_at(flight.drop);
    const QPointF a = way[way.size() - 2], b = way.back();
    // On the last of its links, which is all of its way without a topology.
    const double there =
        where == LostAt::half_way ? 0.5 : first_crossing(in_model(a), in_model(b), frontier_).value_or(0.5);
    share = where == LostAt::target ? hops : where == LostAt::half_way ? hops / 2 : hops - 1 + there;
  }
  const auto hop = std::min(static_cast<qsizetype>(share), way.size() - 2);
  const QLineF link(way[hop], way[hop + 1]);
  // From the edge of the one to that of the other: on a node it would hide its name.
  const double edge =
      link.length() > 0 ? std::min(0.45, (radius_ + 7 * theme_.scale() + length / 2) / link.length()) : 0;
  const double on_link = std::clamp(share - static_cast<double>(hop), 0.0, 1.0);
  const bool stays = token.is_lost && lost_at(flight.drop) == LostAt::frontier;
  // The angle of Qt's lines goes against the clock.
  return {link.pointAt(stays ? on_link : edge + on_link * (1 - 2 * edge)), -link.angle()};
}

std::vector<std::uint16_t> MapScene::token_names() const {
  std::vector<std::uint16_t> names;
  // Those that are drawn later lie on top. Of what sets out together only the last one is seen.
  std::vector<QPointF> above;
  const bool may_cover = tokens_.size() <= kMostTriangles;
  const double near = 3 * theme_.scale();
  for (std::size_t i = tokens_.size(); i-- > 0;) {
    const Token& token = tokens_[i];
    const Flight& flight = recording_->flights[token.flight];
    if (token.is_lost || flight.from == flight.to || recording_->bytes_of(flight) >= kLargeMessage) continue;
    if (may_cover) {
      const QPointF spot = spot_of(token, flight).at;
      const bool is_covered = std::any_of(above.begin(), above.end(),
                                          [&](QPointF other) { return QLineF(spot, other).length() < near; });
      if (is_covered) continue;
      above.push_back(spot);
    }
    if (std::find(names.begin(), names.end(), flight.name) == names.end()) names.push_back(flight.name);
  }
  std::sort(names.begin(), names.end());
  return names;
}

int MapScene::token_at(QPointF point, const Recording& recording) const {
  int nearest = -1;
  double least = 8 * theme_.scale();
  for (std::size_t i = 0; i < tokens_.size(); ++i) {
    const double distance =
        QLineF(spot_of(tokens_[i], recording.flights[tokens_[i].flight]).at, point).length();
    if (distance < least) least = distance, nearest = static_cast<int>(i);
  }
  return nearest;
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
  if (inner_.isEmpty() || node.index() >= places_.size()) return;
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
