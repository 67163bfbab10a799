#include <QFontMetricsF>
#include <QPixmap>
#include <QPixmapCache>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

#include "gui/panes/map_painter.hpp"

namespace netsplit::gui {
namespace {

/// Smaller ones are drawn without marks.
constexpr double kSmall = 7;
/// With more nodes, tracing each outline takes too long for a moving picture.
constexpr std::size_t kMostTracedNodes = 40;

/// Draws node_shape() with the painter's pen and brush, from a cached picture.
void stamp_shape(QPainter& painter, int shape, QPointF at, double radius) {
  const double pixels = painter.device()->devicePixelRatioF(),
               half = std::ceil(1.7 * radius + painter.pen().widthF());
  const QString key = QString::asprintf("node %d %.2f %.2f %x %x %d %.2f", shape, radius, pixels,
                                        painter.brush().color().rgba(), painter.pen().color().rgba(),
                                        static_cast<int>(painter.pen().style()), painter.pen().widthF());
  QPixmap stamp;
  if (!QPixmapCache::find(key, &stamp)) {
    const auto side = static_cast<int>(std::ceil(2 * half * pixels));
    stamp = QPixmap(side, side);
    stamp.setDevicePixelRatio(pixels);
    stamp.fill(Qt::transparent);
    QPainter own(&stamp);
    own.setRenderHint(QPainter::Antialiasing);
    own.setPen(painter.pen());
    own.setBrush(painter.brush());
    own.drawPath(node_shape(shape, {half, half}, radius));
    own.end();
    QPixmapCache::insert(key, stamp);
  }
  painter.drawPixmap(at - QPointF(half, half), stamp);
}

/// Writes words around `at` with the painter's pen and font, from a cached picture.
void stamp_words(QPainter& painter, const QString& words, QPointF at) {
  const double pixels = painter.device()->devicePixelRatioF();
  const QString key = QString::asprintf("words %d %d %x ", painter.font().pixelSize(),
                                        static_cast<int>(100 * pixels), painter.pen().color().rgba()) +
                      words;
  QPixmap stamp;
  if (!QPixmapCache::find(key, &stamp)) {
    const QFontMetricsF metrics(painter.font());
    const QSizeF size(std::ceil(metrics.horizontalAdvance(words)) + 4, std::ceil(metrics.height()));
    stamp = QPixmap((size * pixels).toSize());
    stamp.setDevicePixelRatio(pixels);
    stamp.fill(Qt::transparent);
    QPainter own(&stamp);
    own.setPen(painter.pen());
    own.setFont(painter.font());
    own.drawText(QRectF({}, size), Qt::AlignCenter, words);
    own.end();
    QPixmapCache::insert(key, stamp);
  }
  painter.drawPixmap(at - QPointF(stamp.width(), stamp.height()) / (2 * pixels), stamp);
}

/// Exports keep their shapes and words as vectors.
bool uses_stamps(const QPainter& painter, const MapScene& scene) {
  return scene.count() > kMostTracedNodes && painter.device()->devType() == QInternal::Widget;
}

/// The word under a node: its flag, or a badge of one line that has found no room of its own.
QString word_under(NodeId node, const MapScene& scene, Language language) {
  const NodeLook& look = scene.moment().nodes[node.index()];
  constexpr std::size_t kMostWithValues = 30;
  if (scene.count() <= kMostWithValues && scene.has_dots() && look.status == NodeStatus::up &&
      !look.acts_alone) {
    const StateBadge& badge = scene.moment().state_badges[node.index()];
    if (badge.shape.lines == 1 && badge.lines.size() == 1) return scene.text(badge_sentence(badge, false));
  }
  return QString::fromStdString(look.badge.in(language));
}

}  // namespace

QPainterPath node_shape(int shape, QPointF middle, double radius) {
  QPainterPath path;
  if (shape == 0) {
    path.addEllipse(middle, radius, radius);
    return path;
  }
  // Corners, where the first one is, how much larger it is than the circle, so that all look alike in size,
  // and how far in every other corner is.
  struct Corners {
    int count;
    double turn, larger, inner;
  };
  static constexpr Corners kShapes[] = {{0, 0, 1, 1},     {4, 0.125, 1.25, 1}, {3, 0, 1.4, 1},
                                        {4, 0, 1.25, 1},  {5, 0, 1.15, 1},     {10, 0, 1.35, 0.55},
                                        {3, 0.5, 1.4, 1}, {12, 0, 1, 1}};
  const Corners& c = kShapes[shape % 8];
  QPolygonF corners;
  for (int i = 0; i < c.count; ++i) {
    const double angle =
        2 * std::numbers::pi * (static_cast<double>(i) / c.count + c.turn) - std::numbers::pi / 2;
    const double far = c.larger * (i % 2 == 0 ? 1 : c.inner);
    corners << middle + QPointF(std::cos(angle), std::sin(angle)) * radius * far;
  }
  // The middle of a triangle is not that of its box.
  if (c.count == 3) corners.translate(0, radius * (c.turn == 0 ? 0.2 : -0.2));
  if (c.count == 12) {
    constexpr double kArm = 0.42, kEnd = 1.05;
    corners.clear();
    for (const auto& [x, y] : {std::pair{-kArm, -kEnd},
                               {kArm, -kEnd},
                               {kArm, -kArm},
                               {kEnd, -kArm},
                               {kEnd, kArm},
                               {kArm, kArm},
                               {kArm, kEnd},
                               {-kArm, kEnd},
                               {-kArm, kArm},
                               {-kEnd, kArm},
                               {-kEnd, -kArm},
                               {-kArm, -kArm}})
      corners << middle + QPointF(x, y) * radius;
  }
  path.addPolygon(corners);
  path.closeSubpath();
  return path;
}

void MapPainter::draw_nodes(const MapGesture& gesture) {
  const Moment& moment = scene_.moment();
  const NodeId selected = desk_.selection().node;
  const std::vector<bool> failed = held_for_failed(moment, selected);
  for (std::uint32_t n = 0; n < scene_.count(); ++n) {
    const NodeId node{n};
    const double r = scene_.radius();
    if (node == selected || contains(gesture.chosen, node)) {
      const bool chosen = contains(gesture.chosen, node);
      painter_.setPen(QPen(theme_.selected(), 3 * scale_, chosen ? Qt::DashLine : Qt::SolidLine));
      painter_.setBrush(Qt::NoBrush);
      painter_.drawEllipse(scene_.at(node), r + 6 * scale_, r + 6 * scale_);
    }
    painter_.setOpacity(reasons_.empty() || reasons_.tells_of(node) ? 1 : kDim);
    draw_node(node, failed[n]);
    painter_.setOpacity(1);
  }
}

void MapPainter::draw_crowns() {
  const std::vector<Lead> leading = leads(scene_.moment());
  if (scene_.radius() < kSmall * scale_ || (scene_.is_for_class() && are_equals(scene_.moment()))) return;
  for (std::uint32_t n = 0; n < scene_.count(); ++n) {
    if (leading[n] == Lead::none) continue;
    painter_.setOpacity(reasons_.empty() || reasons_.tells_of(NodeId{n}) ? 1 : kDim);
    draw_crown(scene_.crown_at(NodeId{n}), 9 * scale_, leading[n] == Lead::itself);
  }
  painter_.setOpacity(1);
}

void MapPainter::draw_names(const MapGesture& gesture) {
  const NodeId selected = desk_.selection().node;
  std::vector<std::vector<PlacedItem>> placed = placed_items(scene_.moment());
  const auto dim = [&](NodeId node) {
    painter_.setOpacity(reasons_.empty() || reasons_.tells_of(node) ? 1 : kDim * 2);
  };
  std::vector<QRectF> boxes;
  // A node without a word that others have would seem to lack what it says: all have it, or none.
  QStringList without_room;
  badges_.clear();
  for (std::uint32_t n = 0; n < scene_.count(); ++n) {
    const NodeId node{n};
    dim(node);
    draw_placed(std::move(placed[n]), node);
    boxes.push_back(badge_box(node));
    badges_ << word_under(node, scene_, desk_.language());
    if (boxes.back().isEmpty()) without_room << badges_.back();
  }
  for (std::uint32_t n = 0; n < scene_.count(); ++n) {
    const NodeId node{n};
    dim(node);
    draw_name(node, node == selected || node == gesture.hovered);
    if (without_room.contains(badges_[n])) badges_[n].clear();
    else draw_badge(boxes[n], badges_[n]);
    draw_parked(scene_.moment().nodes[n], scene_.at(node), scene_.radius());
  }
  painter_.setOpacity(1);
  painter_.setFont(theme_.font(theme_.small_text_size(), true));
  painter_.setPen(theme_.dim_text());
  for (const MapScene::Caption& caption : scene_.captions()) {
    // The outline of a side does not cross it out.
    painter_.fillRect(caption.box, theme_.background());
    painter_.drawText(caption.box, Qt::AlignCenter, caption.words);
  }
}

QPainterPath MapPainter::outline_of(NodeId node) const {
  const NodeLook& look = scene_.moment().nodes[node.index()];
  const bool has_view = look.status == NodeStatus::up && look.view != kNoView;
  return node_shape(has_view ? Theme::shape(look.view) : 0, scene_.at(node), scene_.radius());
}

void MapPainter::draw_node(NodeId node, bool is_failed) {
  const NodeLook& look = scene_.moment().nodes[node.index()];
  const QPointF at = scene_.at(node);
  const double r = scene_.radius();
  const bool is_up = look.status == NodeStatus::up, has_view = is_up && look.view != kNoView;
  if (is_failed && look.status != NodeStatus::absent) draw_failed_ring(at, r + 4 * scale_, 3.5 * scale_);
  const double pen = std::min(theme_.line_width() * 1.2, r * 0.3);
  painter_.setPen(QPen(is_up ? theme_.text() : theme_.dim_text(), pen,
                       look.status == NodeStatus::absent ? Qt::DashLine : Qt::SolidLine));
  painter_.setBrush(has_view ? theme_.view(look.view) : is_up ? theme_.grid() : theme_.background());
  if (uses_stamps(painter_, scene_)) stamp_shape(painter_, has_view ? Theme::shape(look.view) : 0, at, r);
  else painter_.drawPath(outline_of(node));
  if (is_up) draw_bar_as_dot(node);
  draw_condition(look, at, r);
}

void MapPainter::draw_bar_as_dot(NodeId node) {
  const BadgeLine* const bar = scene_.has_dots() ? scene_.moment().state_badges[node.index()].bar() : nullptr;
  if (bar == nullptr || bar->count == 0) return;
  const double share =
      static_cast<double>(bar->count) / static_cast<double>(std::max(bar->places, bar->count));
  draw_dot(scene_.at(node), scene_.radius() * std::sqrt(share));
}

void MapPainter::draw_dot(QPointF at, double radius) {
  QColor ink = theme_.text();
  // The node's name stays readable on it.
  ink.setAlpha(theme_.dark ? 80 : 90);
  painter_.setPen(Qt::NoPen);
  painter_.setBrush(ink);
  if (uses_stamps(painter_, scene_)) stamp_shape(painter_, 0, at, radius);
  else painter_.drawEllipse(at, radius, radius);
}

void MapPainter::draw_failed_ring(QPointF at, double radius, double width) {
  painter_.setPen(QPen(theme_.dim_text(), width, Qt::DotLine));
  painter_.setBrush(Qt::NoBrush);
  painter_.drawEllipse(at, radius, radius);
}

void MapPainter::draw_condition(const NodeLook& look, QPointF at, double r) {
  if (look.status == NodeStatus::down) {
    painter_.setPen(QPen(theme_.bad(), std::min(2.4 * scale_, r * 0.4)));
    const double d = r * 0.7;
    painter_.drawLine(at + QPointF(-d, -d), at + QPointF(d, d));
    painter_.drawLine(at + QPointF(-d, d), at + QPointF(d, -d));
  } else if (look.is_paused) {
    // At its upper right, so that the name can be read.
    const QPointF corner = at + QPointF(r * 0.85, -r * 0.85);
    const double h = std::max(3.0, std::min(7 * scale_, r * 0.6));
    painter_.setPen(QPen(theme_.text(), 1));
    painter_.setBrush(theme_.background());
    painter_.drawEllipse(corner, h * 1.2, h * 1.2);
    painter_.setPen(QPen(theme_.held(), h * 0.4));
    for (const double x : {-h * 0.35, h * 0.35})
      painter_.drawLine(corner + QPointF(x, -h * 0.6), corner + QPointF(x, h * 0.6));
  }
}

void MapPainter::draw_parked(const NodeLook& look, QPointF at, double r) {
  if (look.parked != 0 && r >= kSmall * scale_) {
    const QFontMetricsF metrics(theme_.font(theme_.small_text_size(), true));
    const QString count = QString::number(look.parked);
    const double width = metrics.horizontalAdvance(count) + 6 * scale_;
    draw_pill(QRectF(at.x() + r * 0.6, at.y() + r * 0.45, width, metrics.height()), count, theme_.held());
  }
}

void MapPainter::draw_crown(QPointF middle, double size, bool filled) {
  QPolygonF crown;
  for (const auto& [x, y] :
       {std::pair{-1.0, 0.7}, {-1.1, -0.5}, {-0.5, 0.1}, {0.0, -0.8}, {0.5, 0.1}, {1.1, -0.5}, {1.0, 0.7}})
    crown << middle + QPointF(x, y) * size;
  painter_.setPen(QPen(theme_.text(), 1.3 * scale_));
  painter_.setBrush(filled ? QBrush(QColor(0xff, 0xc4, 0x00)) : QBrush(theme_.background()));
  painter_.drawPolygon(crown);
}

void MapPainter::draw_name(NodeId node, bool anyway) {
  const NodeLook& look = scene_.moment().nodes[node.index()];
  QRectF box = scene_.name_box(node);
  if (box.isEmpty() && !anyway) return;
  const bool inside = scene_.is_inside(node);
  painter_.setFont(theme_.font(theme_.text_size(), true));
  const QString name = anyway ? scene_.name(node) : scene_.written_name(node);
  if (box.isEmpty() || (anyway && name != scene_.written_name(node))) {
    const QFontMetricsF metrics(painter_.font());
    const double width = metrics.horizontalAdvance(name) + 10 * scale_, height = metrics.height() + 2;
    box = QRectF(scene_.at(node).x() - width / 2, scene_.at(node).y() - scene_.radius() - height - 3, width,
                 height);
    const QRectF all(painter_.viewport());
    if (box.top() < all.top()) box.moveTop(scene_.at(node).y() + scene_.radius() + 3);
    box.moveLeft(std::clamp(box.left(), all.left(), std::max(all.left(), all.right() - width)));
    draw_pill(box, name, theme_.text());
    return;
  }
  const bool is_up = look.status == NodeStatus::up;
  const int shape = is_up && look.view != kNoView ? Theme::shape(look.view) : 0;
  // A triangle is wider at its foot, and a diamond has a corner there.
  if (inside && shape == 2) box.translate(0, scene_.radius() * 0.25);
  if (inside && shape == 6) box.translate(0, scene_.radius() * -0.25);
  if (!inside && shape == 3 && std::abs(box.center().x() - scene_.at(node).x()) < scene_.radius())
    box.translate(0, scene_.radius() * (box.top() > scene_.at(node).y() ? 0.25 : -0.25));
  if (!inside) {
    // Lines that pass below a name do not cross it out.
    QColor paper = theme_.background();
    paper.setAlpha(200);
    painter_.setPen(Qt::NoPen);
    painter_.setBrush(paper);
    painter_.drawRoundedRect(box, 3, 3);
  }
  if (inside && look.status == NodeStatus::down) {
    // The name stands before the cross.
    const double width = QFontMetricsF(painter_.font()).horizontalAdvance(name) + 4;
    painter_.fillRect(QRectF(box.center().x() - width / 2, box.center().y() - 7 * scale_, width, 14 * scale_),
                      theme_.background());
  }
  const QColor fill = !is_up                 ? theme_.background()
                      : look.view == kNoView ? theme_.grid()
                                             : theme_.view(look.view);
  painter_.setPen(inside ? Theme::ink_on(fill) : is_up ? theme_.text() : theme_.dim_text());
  if (uses_stamps(painter_, scene_)) stamp_words(painter_, name, box.center());
  else painter_.drawText(box, Qt::AlignCenter, name);
}

bool MapPainter::is_free(const QRectF& box, NodeId own) const {
  const double r = scene_.radius(), crown = 21 * scale_;
  const QPointF it = scene_.at(own);
  if (box.intersects(QRectF(it.x() - 0.9 * r, it.y() - r - crown, 1.8 * r, 1.9 * r + crown))) return false;
  for (std::uint32_t n = 0; n < scene_.count(); ++n) {
    if (NodeId{n} == own) continue;
    const QPointF at = scene_.at(NodeId{n});
    if (box.intersects(QRectF(at.x() - r, at.y() - r, 2 * r, 2 * r))) return false;
    if (box.intersects(scene_.name_box(NodeId{n}))) return false;
  }
  const auto is_taken = [&](const QRectF& other) { return other.intersects(box); };
  const QRectF picture =
      QRectF(painter_.viewport()).adjusted(0, 0, 0, scene_.legend().top() - painter_.viewport().height());
  return picture.contains(box) && std::none_of(taken_.begin(), taken_.end(), is_taken);
}

QRectF MapPainter::badge_box(NodeId node) {
  const QString text = word_under(node, scene_, desk_.language());
  if (text.isEmpty() || scene_.radius() < kSmall * scale_) return {};
  // Its colour says it, and the legend what that is.
  if (scene_.is_crowded() && !scene_.moment().filled_by.empty()) return {};
  const QPointF at = scene_.at(node);
  const double r = scene_.radius();
  painter_.setFont(theme_.font(theme_.small_text_size(), true));
  const QFontMetricsF metrics(painter_.font());
  const QRectF& name = scene_.name_box(node);
  const bool is_named_below = !scene_.is_inside(node) && name.top() > at.y();
  const double width = metrics.horizontalAdvance(text) + 8 * scale_, height = metrics.height();
  const double right = painter_.viewport().right() - 1.0;
  // Below, or beside it, where it covers no other node or name.
  const double below = is_named_below ? name.bottom() : at.y() + r + 4 * scale_;
  const QPointF corners[] = {{at.x() - width / 2, below},
                             {at.x() + r + 6 * scale_, at.y() - r - height / 2},
                             {at.x() - r - 6 * scale_ - width, at.y() - r - height / 2},
                             {at.x() - r / 2, below},
                             {at.x() + r / 2 - width, below}};
  for (const QPointF& corner : corners) {
    QRectF place(corner, QSizeF(width, height));
    place.moveLeft(std::clamp(place.left(), 1.0, std::max(1.0, right - width)));
    if (!is_free(place, node)) continue;
    taken_.push_back(place);
    return place;
  }
  // The tool tip has it.
  return {};
}

void MapPainter::draw_badge(const QRectF& box, const QString& text) {
  QColor paper = theme_.background();
  paper.setAlpha(200);
  painter_.setPen(Qt::NoPen);
  painter_.setBrush(paper);
  painter_.drawRoundedRect(box, 3, 3);
  painter_.setPen(theme_.text());
  painter_.setFont(theme_.font(theme_.small_text_size(), true));
  painter_.drawText(box, Qt::AlignCenter, text);
}

void MapPainter::draw_pill(const QRectF& box, const QString& text, const QColor& area) {
  painter_.setPen(Qt::NoPen);
  painter_.setBrush(area);
  painter_.drawRoundedRect(box, box.height() / 2, box.height() / 2);
  painter_.setPen(Theme::ink_on(area));
  painter_.setFont(theme_.font(theme_.small_text_size(), true));
  painter_.drawText(box, Qt::AlignCenter, text);
}

}  // namespace netsplit::gui
