#include "gui/window/builder/fault_canvas.hpp"

#include <QKeyEvent>
#include <QMouseEvent>

#include <algorithm>
#include <cmath>
#include <limits>
#include <set>
#include <utility>

#include "gui/model/builder/tiers.hpp"
#include "gui/model/builder/values.hpp"
#include "gui/window/builder/controls.hpp"
#include "gui/window/panes/map_painter.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kCanvasCut{"Draw a line between the nodes, or click a node or a zone",
                          "Trace una línea entre los nodos, o pulse un nodo o una zona"};
constexpr Text kCanvasSelect{
    "Click a node, a zone or a line for its settings. Draw a line to cut the network",
    "Pulse un nodo, una zona o una línea para ver sus ajustes. Trace una línea para cortar la red"};
constexpr Text kCanvasWall{"Draw a new line, click a zone, or drag a node across the cut",
                           "Trace otra línea, pulse una zona o arrastre un nodo al otro lado del corte"};
constexpr Text kCanvasClick{"Click a node, a zone or a machine", "Pulse un nodo, una zona o una máquina"};
constexpr Text kCanvasLink{"Drag from one node to another to cut their link",
                           "Arrastre de un nodo a otro para cortar su enlace"};
constexpr Text kCanvasKeys{
    "Node {} · arrows move · Space marks it · Z marks its zone · Enter applies the tool",
    "Nodo «{}» · flechas: mover · Espacio: marcar · Z: marcar su zona · Intro: aplicar"};
/// A shorter stroke is a click, and a longer one than kCanvasSnip is a split. Unit: pixels.
constexpr double kCanvasClickReach = 12, kCanvasSnip = 90;
constexpr int kCanvasHintHeight = 24;
constexpr double kCanvasZoom = 1.25;

double stroke_extent(const QPolygonF& stroke) {
  return std::max(stroke.boundingRect().width(), stroke.boundingRect().height());
}

/// The nodes of its zone, or else those of its group.
NodeSet zone_around(NodeId node, const Blueprint& blueprint) {
  const Group& own = blueprint.scenario.groups[blueprint.group_of[node.index()].index()];
  NodeRanges ranges;
  for (const Group& group : blueprint.scenario.groups)
    if (&group == &own || (!own.zone.empty() && group.zone == own.zone)) ranges.push_back(group.nodes());
  return nodes_of(normal(ranges));
}

}  // namespace

FaultCanvas::FaultCanvas(Workbench& bench) : Pane(bench.desk()), bench_(bench) {
  setObjectName(QStringLiteral("build-scene"));
  setFocusPolicy(Qt::TabFocus);
  setMouseTracking(true);
  setMinimumHeight(5 * kCanvasHintHeight);
  connect(&bench, &Workbench::edited, this, [this] {
    marked_.clear();
    hovered_ = kNobody;
    setAccessibleName(desk().text(kCanvasClick));
  });
}

void FaultCanvas::set_tool(std::string_view verb) {
  tool_ = verb;
  update();
}

const MapScene& FaultCanvas::scene() {
  // The old picture stays until the new run is there.
  if (!desk().moment()) return scene_;
  // An edit can change zones and links, so each run gets a layout of its own.
  if (std::exchange(shown_, desk().blueprint()) != desk().blueprint()) {
    scene_ = MapScene();
    scene_.set_zoom(kCanvasZoom);
  }
  scene_.update(desk(), size() - QSize(0, kCanvasHintHeight));
  return scene_;
}

bool FaultCanvas::is_ready() {
  return scene().has_moment() && bench_.blueprint() &&
         scene_.count() == bench_.blueprint()->scenario.node_count() && !drawn_nodes().empty();
}

NodeSet FaultCanvas::drawn_nodes() const {
  NodeSet nodes;
  for (std::uint32_t n = 0; n < scene_.count(); ++n)
    if (scene_.is_drawn(NodeId{n})) nodes.push_back(NodeId{n});
  return nodes;
}

NodeSet FaultCanvas::nodes_at(QPointF point) const {
  const NodeId node = scene_.node_at(point);
  if (node != kNobody) return {node};
  const NodeSet framed = scene_.frame_at(point);
  if (framed.empty()) return {};
  // A cut can divide a zone into two frames. Each of them stands for the whole zone.
  const bool is_zone =
      !shown_->scenario.groups[shown_->group_of[framed.front().index()].index()].zone.empty();
  return set_union(framed, is_zone ? zone_around(framed.front(), *shown_) : NodeSet{});
}

Part FaultCanvas::part_at(QPointF point) const {
  if (!scene_.has_moment()) return {};
  if (const NodeId node = scene_.node_at(point); node != kNobody) return {Part::Kind::node, {node}};
  const double scale = scene_.stage().arrangement.scale;
  const auto near =
      scenes::Box::around({point.x() / scale, point.y() / scale}, {kCanvasClickReach, kCanvasClickReach});
  const scenes::Cast& cast = scene_.cards()->cast();
  for (const scenes::CallLine& line : scene_.stage().lines) {
    if (!scenes::passes_through(line.path, near)) continue;
    Part link{Part::Kind::link};
    for (const std::size_t call : line.calls) {
      link.nodes = set_union(link.nodes, cast.cards[cast.calls[call].caller].nodes);
      link.peers = set_union(link.peers, cast.cards[cast.calls[call].callee].nodes);
    }
    return link;
  }
  const NodeSet framed = nodes_at(point);
  if (framed.empty() ||
      shown_->scenario.groups[shown_->group_of[framed.front().index()].index()].zone.empty())
    return {};
  return {Part::Kind::zone, framed};
}

FaultId FaultCanvas::shown_split() const {
  const auto run = desk().recording();
  if (!run) return kNoFault;
  for (const Band& band : run->bands)
    if (band.kind == Band::Kind::fault && band.begin <= desk().now() && desk().now() < band.end &&
        word_of(run->blueprint->step(band.fault).verb) == "split" &&
        run->blueprint->steps[band.fault.index()].sides.size() == 2)
      return band.fault;
  return kNoFault;
}

std::optional<QLineF> FaultCanvas::wall_at(QPointF point) const {
  if (shown_split() == kNoFault) return {};
  const double x = point.x(), y = point.y(), reach = kCanvasClickReach;
  for (const scenes::Path& wall : scene_.frontier())
    if (scenes::first_crossing({x - reach, y}, {x + reach, y}, {wall}) ||
        scenes::first_crossing({x, y - reach}, {x, y + reach}, {wall}))
      return QLineF(wall.front().x, wall.front().y, wall.back().x, wall.back().y);
  return {};
}

NodeSet FaultCanvas::smaller_side(const QLineF& line) const {
  NodeSet left, right;
  for (const NodeId node : drawn_nodes()) {
    const QPointF to = scene_.at(node) - line.p1();
    (line.dx() * to.y() > line.dy() * to.x() ? left : right).push_back(node);
  }
  return left.size() <= right.size() ? left : right;
}

NodeSet FaultCanvas::cable_under(const QLineF& stroke) const {
  if (stroke.length() > kCanvasSnip || !desk().recording()) return {};
  std::set<NodeSet> crossed;
  for (const Flight& flight : desk().recording()->flights) {
    if (flight.from == kNobody || flight.to == kNobody) continue;
    if (stroke.intersects({scene_.at(flight.from), scene_.at(flight.to)}) == QLineF::BoundedIntersection)
      crossed.insert({std::min(flight.from, flight.to), std::max(flight.from, flight.to)});
    if (crossed.size() > 1) return {};
  }
  return crossed.empty() ? NodeSet{} : *crossed.begin();
}

const Text& FaultCanvas::hint() const {
  if (tool_ == kSelectTool) return kCanvasSelect;
  if (tool_ == "cut" || tool_ == "reset") return kCanvasLink;
  if (tool_ != "split") return kCanvasClick;
  return shown_split() == kNoFault ? kCanvasCut : kCanvasWall;
}

void FaultCanvas::paintEvent(QPaintEvent*) {
  if (!scene().has_moment() || drawn_nodes().empty()) return;
  const Theme& theme = desk().theme();
  const NodeSet nodes = drawn_nodes();
  MapGesture gesture;
  gesture.chosen = set_union(marked_, set_union(bench_.part().nodes, bench_.part().peers));
  gesture.hovered = hasFocus() ? nodes[cursor_ % nodes.size()] : hovered_;
  QPainter painter(this);
  painter.save();
  MapPainter(painter, scene_, desk()).draw(gesture);
  painter.restore();
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(QPen(theme.colour(Paint::harm), 3, Qt::DashLine, Qt::RoundCap));
  if (const auto wall = stroke_.isEmpty() ? std::nullopt : wall_at(stroke_.front()))
    painter.drawLine(wall->translated(stroke_.back() - stroke_.front()));
  else painter.drawPolyline(stroke_);
  painter.setFont(theme.font(kSmallText));
  draw_words(painter, QRectF(0, height() - kCanvasHintHeight, width(), kCanvasHintHeight),
             hasFocus() ? desk().text(kCanvasKeys, shown_->node_name(gesture.hovered)) : desk().text(hint()),
             theme.colour(Paint::dim), Qt::AlignHCenter);
  if (hasFocus()) draw_focus(painter, theme, rect());
}

void FaultCanvas::mousePressEvent(QMouseEvent* event) {
  if (event->button() == Qt::LeftButton) stroke_ = QPolygonF({event->position()});
  if (event->button() == Qt::RightButton && is_ready()) bench_.select_part(part_at(event->position()));
}

void FaultCanvas::mouseMoveEvent(QMouseEvent* event) {
  if (!is_ready()) return;
  if (!stroke_.isEmpty()) stroke_.push_back(event->position());
  const NodeId before = std::exchange(hovered_, scene_.node_at(event->position()));
  setCursor(hovered_ != kNobody          ? Qt::PointingHandCursor
            : wall_at(event->position()) ? Qt::SizeAllCursor
                                         : Qt::CrossCursor);
  if (before != hovered_ || !stroke_.isEmpty()) update();
}

void FaultCanvas::mouseReleaseEvent(QMouseEvent* event) {
  QPolygonF stroke = std::exchange(stroke_, {});
  update();
  if (stroke.isEmpty() || !is_ready()) return;
  stroke.push_back(event->position());
  if (stroke_extent(stroke) > kCanvasClickReach) return finish_drag(stroke);
  const NodeSet nodes = nodes_at(stroke.front());
  if (event->modifiers() != Qt::NoModifier) toggle_marks(nodes);
  else if (tool_ == kSelectTool) bench_.select_part(part_at(stroke.front()));
  else if (!nodes.empty()) bench_.draw_fault(verb(), set_union(marked_, nodes));
}

void FaultCanvas::finish_drag(const QPolygonF& stroke) {
  const QLineF line(stroke.front(), stroke.back());
  const NodeId node = scene_.node_at(line.p1());
  if (tool_ == "cut" || tool_ == "reset") {
    const NodeId other = scene_.node_at(line.p2());
    const NodeSet ends =
        node != kNobody && other != kNobody ? set_union(NodeSet{node}, NodeSet{other}) : cable_under(line);
    return ends.size() == 2 ? bench_.draw_fault(verb(), ends) : bench_.tell({say(kCanvasLink)});
  }
  if (node != kNobody && shown_split() != kNoFault &&
      scenes::first_crossing({line.x1(), line.y1()}, {line.x2(), line.y2()}, scene_.frontier())) {
    const NodeSet side = bench_.blueprint()->steps[shown_split().index()].sides.front();
    return set_side(contains(side, node) ? set_difference(side, NodeSet{node})
                                         : set_union(side, NodeSet{node}));
  }
  if (const auto wall = wall_at(line.p1()))
    return set_side(smaller_side(wall->translated(line.p2() - line.p1())));
  const bool is_loop = line.length() < stroke_extent(stroke) / 2;
  if (is_loop || verb() != "split") {
    const NodeSet inside = scene_.nodes_in(is_loop ? stroke : QPolygonF(stroke.boundingRect()));
    if (!inside.empty()) bench_.draw_fault(verb(), inside);
  } else if (const NodeSet cable = cable_under(line); !cable.empty()) {
    bench_.draw_fault("cut", cable);
  } else {
    bench_.draw_fault(verb(), smaller_side(line));
  }
}

void FaultCanvas::set_side(const NodeSet& side) {
  const Path path{"timeline", fmt::format("{}", shown_split().index()), "split"};
  bench_.apply([&](Json& tree) { put_value(tree, path, sides_text(side, *bench_.blueprint())); });
}

void FaultCanvas::toggle_marks(const NodeSet& nodes) {
  marked_ =
      set_difference(nodes, marked_).empty() ? set_difference(marked_, nodes) : set_union(marked_, nodes);
}

void FaultCanvas::move_cursor(QPointF direction) {
  const NodeSet nodes = drawn_nodes();
  const QPointF from = scene_.at(nodes[cursor_]);
  double nearest = std::numeric_limits<double>::max();
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const QPointF to = scene_.at(nodes[i]) - from;
    const double ahead = QPointF::dotProduct(to, direction);
    // A step aside counts double.
    const double distance = ahead + 2 * std::abs(to.x() * direction.y() - to.y() * direction.x());
    if (ahead < 1 || distance >= nearest) continue;
    nearest = distance;
    cursor_ = i;
  }
}

void FaultCanvas::keyPressEvent(QKeyEvent* event) {
  if (!is_ready()) return event->ignore();
  const NodeSet nodes = drawn_nodes();
  cursor_ %= nodes.size();
  switch (event->key()) {
    case Qt::Key_Right: move_cursor({1, 0}); break;
    case Qt::Key_Down: move_cursor({0, 1}); break;
    case Qt::Key_Left: move_cursor({-1, 0}); break;
    case Qt::Key_Up: move_cursor({0, -1}); break;
    case Qt::Key_Space: toggle_marks({nodes[cursor_]}); break;
    case Qt::Key_Z: toggle_marks(zone_around(nodes[cursor_], *bench_.blueprint())); break;
    case Qt::Key_Escape: marked_.clear(); break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
      if (tool_ == kSelectTool && marked_.empty()) bench_.select_part({Part::Kind::node, {nodes[cursor_]}});
      else bench_.draw_fault(verb(), marked_.empty() ? NodeSet{nodes[cursor_]} : marked_);
      break;
    default: return event->ignore();
  }
  update();
}

}  // namespace netsplit::gui::builder
