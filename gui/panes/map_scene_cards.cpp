// The places of nodes and messages in a map with cards.

#include <QLineF>

#include <algorithm>
#include <utility>

#include "gui/panes/map_scene.hpp"
#include "gui/panes/shape_painter.hpp"

namespace netsplit::gui {
namespace {

/// In seconds of the viewer's time.
constexpr double kMarkStays = 2;
constexpr double kProjectorZoom = 1.2;

}  // namespace

bool MapScene::update_cards(const Desk& desk, bool has_changed) {
  // A layout that the user chose matters more than cards.
  if (!is_for_class() || layout_ != usual_layout(*blueprint_) || !moment_ ||
      moment_->blueprint != blueprint_ || !recording_ || recording_->blueprint != blueprint_) {
    stage_ = nullptr;
    cards_of_.reset();
    return false;
  }
  if (has_changed || cards_of_.lock() != recording_) {
    stage_ = nullptr;
    cards_of_ = recording_;
    const double foot = size_.height() - MapLegend::height_below_cards(desk.theme(), size_);
    cards_ = scenes::Scene::of(
        *recording_, {{static_cast<double>(size_.width()), foot}, theme_.projector ? kProjectorZoom : 1});
  }
  if (!cards_) return false;
  legend_.fill(*cards_, desk, size_, *recording_);
  const scenes::Stage& now = cards_->stage_at(*moment_);
  const double scale = now.arrangement.scale;
  if (std::exchange(stage_, &now) != &now) {
    cuts_are_stale_ = true;
    radius_ = 20 * scale;
    at_.clear();
    for (std::uint32_t n = 0; n < moment_->nodes.size(); ++n) at_.push_back(card_box(NodeId{n}).center());
    names_.assign(at_.size(), {});
    areas_.clear();
  }
  frontier_ = scenes::division_at(*moment_, cards_->cast()).empty() ? std::vector<Outline>()
                                                                    : now.arrangement.placed.walls;
  for (Outline& wall : frontier_)
    for (Point& p : wall) p = {p.x * scale, p.y * scale};
  return true;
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

QRectF MapScene::card_box(NodeId node) const {
  const std::vector<std::uint32_t>& card_of = cards_->cast().card_of;
  if (node.index() >= card_of.size() || card_of[node.index()] == kNone) return {};
  return in_pixels(stage_->arrangement.placed.cards[card_of[node.index()]], stage_->arrangement.scale);
}

QPolygonF MapScene::card_route(NodeId from, NodeId to) const {
  if (!is_drawn(from) || !is_drawn(to) || at(from) == at(to)) return {};
  return in_pixels(stage_->message_route(from, to, cards_->cast()), stage_->arrangement.scale);
}

NodeSet MapScene::frame_at(QPointF point) const {
  NodeSet nodes;
  if (stage_ == nullptr) return nodes;
  for (const scenes::Frame& frame : stage_->arrangement.placed.frames) {
    if (frame.name.empty() || !in_pixels(frame.box, stage_->arrangement.scale).contains(point)) continue;
    nodes.clear();
    for (const std::size_t card : frame.cards) nodes = set_union(nodes, cards_->cast().cards[card].nodes);
  }
  return nodes;
}

MapScene::Spot MapScene::spot_between_cards(const Token& token, const Flight& flight, double length) const {
  const double scale = stage_->arrangement.scale;
  const scenes::Path route = stage_->message_route(flight.from, flight.to, cards_->cast());
  // It stays clear of both cards.
  const double edge = std::min(0.5, (8 + length / scale / 2) / std::max(1.0, scenes::length_of(route)));
  double share = edge + token.share * (1 - 2 * edge);
  if (token.is_lost) share = lost_at(flight.drop) == LostAt::target ? 1 - edge : stage_->wall_share(route);
  const QPolygonF behind = in_pixels(scenes::start_of(route, share), scale);
  return {behind.back(), -QLineF(behind[behind.size() - 2], behind.back()).angle()};
}

}  // namespace netsplit::gui
