#include "gui/window/panes/map_scene.hpp"

#include <algorithm>
#include <utility>

#include "gui/window/panes/shape_painter.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {
namespace {

/// In seconds of the viewer's time.
constexpr double kMarkStays = 2;
constexpr double kProjectorZoom = 1.2;
/// In a lower picture, the messages for a class are smaller than usual. Unit: pixels.
constexpr double kUsualMapHeight = 256;

}  // namespace

QString MapScene::text(const UserText& words) const {
  const std::string& said = words.in(language_);
  return QString::fromStdString(
      is_for_class() ? with_display_words(said, blueprint_->scenario.words, language_) : said);
}

QString MapScene::name(NodeId node) const { return text({blueprint_->node_name(node), {}}); }

void MapScene::update(const Desk& desk, QSize size) {
  const RunInSight run = desk.in_sight(run_);
  if (run.moment && run.moment->blueprint == run.blueprint && run.recording &&
      run.recording->blueprint == run.blueprint) {
    blueprint_ = run.blueprint;
    recording_ = run.recording;
    moment_ = run.moment;
    path_ = desk.draft().path();
  } else if (path_ != desk.draft().path()) {
    // After an edit, the cards stay until the new run has a state. Those of another file do not.
    moment_.reset();
  }
  const bool has_other_room =
      std::exchange(size_, size) != size || theme_.projector != desk.theme().projector;
  theme_ = desk.theme();
  theme_.zoom = 1;
  if (is_for_class())
    theme_.zoom = std::clamp(size.height() / (kUsualMapHeight * theme_.scale()), 0.8, zoom_);
  language_ = desk.language();
  const Bookmark* const stop = is_for_class() && !desk.rival() ? desk.bookmark_here() : nullptr;
  stop_ =
      stop != nullptr && moment_ && moment_->time == kStart + stop->at ? std::optional(*stop) : std::nullopt;
  remember_moment(desk);
  update_cards(desk, has_other_room);
  if (!has_moment()) return;
  if (reaches_ != moment_->reaches) {
    reaches_ = moment_->reaches;
    find_routes();
  }
  find_tokens(desk);
  legend_.name_messages(token_names(), desk);
}

void MapScene::update_cards(const Desk& desk, bool has_other_room) {
  if (has_other_room || !moment_ || !cards_ || cards_of_.lock() != recording_) {
    stage_ = nullptr;
    cards_.reset();
    at_.clear();
    tokens_.clear();
    frontier_.clear();
    if (!moment_) return;
    cards_of_ = recording_;
    const double foot = size_.height() - MapLegend::height_below_cards(desk.theme(), size_);
    cards_ = scenes::Scene::of(
        *recording_, {{static_cast<double>(size_.width()), foot}, theme_.projector ? kProjectorZoom : 1},
        is_for_class());
    if (!cards_) return;
    signs_ = cards_->legend();
  }
  legend_.fill(signs_, desk, size_, *recording_);
  const scenes::Stage& now = cards_->stage_at(*moment_);
  if (std::exchange(stage_, &now) != &now) {
    reaches_.reset();
    at_.clear();
    for (std::uint32_t n = 0; n < moment_->nodes.size(); ++n) at_.push_back(card_box(NodeId{n}).center());
  }
  frontier_ = cards_->division(*moment_).empty() ? std::vector<scenes::Path>() : now.arrangement.placed.walls;
  for (scenes::Path& wall : frontier_)
    for (Point& p : wall) p = {p.x * now.arrangement.scale, p.y * now.arrangement.scale};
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

bool MapScene::open_legend_at(QPointF point) {
  if (legend_.more().words.isEmpty() || !legend_.more().box.contains(point)) return false;
  legend_.open(!legend_.is_open());
  return true;
}

NodeId MapScene::node_at(QPointF point) const {
  for (std::uint32_t n = 0; n < at_.size(); ++n)
    if (card_box(NodeId{n}).contains(point)) return NodeId{n};
  return kNobody;
}

NodeSet MapScene::nodes_in(const QPolygonF& area) const {
  NodeSet nodes;
  for (std::uint32_t n = 0; n < at_.size(); ++n)
    if (is_drawn(NodeId{n}) && area.containsPoint(at_[n], Qt::OddEvenFill)) nodes.push_back(NodeId{n});
  return nodes;
}

}  // namespace netsplit::gui
