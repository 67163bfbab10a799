#pragma once
// A scene in the pixels of its pane, with its messages and its legend.

#include <QPolygonF>
#include <QRectF>
#include <QSize>

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "gui/model/map/layout.hpp"
#include "gui/model/map/tokens.hpp"
#include "gui/model/scene/scene.hpp"
#include "gui/window/desk/desk.hpp"
#include "gui/window/panes/map_legend.hpp"

namespace netsplit::gui {

class MapScene {
 public:
  /// Takes in what the desk has, for a pane of that size.
  void update(const Desk& desk, QSize size);

  /// The desk's, as large as this map is drawn.
  const Theme& theme() const { return theme_; }
  /// For a class; a low map is drawn less large, so that its nodes have room.
  void set_zoom(double most) { zoom_ = most; }
  bool is_for_class() const { return zoom_ > 1; }
  /// In the desk's language; for a class with the scenario's display names.
  QString text(const UserText& words) const;
  /// Of the open run if nobody says otherwise.
  void set_run(Which run) { run_ = run; }
  bool is_of_open_run() const { return run_ == Which::own; }

  /// Whether there is anything to draw. The moment may be the last one of the run before an edit by hand,
  /// until there is one of the new run.
  bool has_moment() const { return stage_ != nullptr; }
  const Moment& moment() const { return *moment_; }
  const Blueprint& blueprint() const { return *blueprint_; }
  /// May be null.
  const std::shared_ptr<const Recording>& recording() const { return recording_; }

  // Nodes.
  std::size_t count() const { return at_.size(); }
  QPointF at(NodeId node) const { return at_[node.index()]; }
  QString name(NodeId node) const;
  const MapLegend& legend() const { return legend_; }
  /// Names all messages, or as many as have room, if "and 2 more" is there.
  bool open_legend_at(QPointF point);
  /// kNobody if there is none.
  NodeId node_at(QPointF point) const;
  NodeSet nodes_in(const QPolygonF& area) const;

  // Cards.
  /// Null without a moment.
  const scenes::Scene* cards() const { return stage_ != nullptr ? &*cards_ : nullptr; }
  /// These four require a moment.
  const scenes::Stage& stage() const { return *stage_; }
  /// While the run plays, the mark of a change stays for two seconds.
  scenes::Shapes shapes() const {
    return cards_->shapes(*moment_, recent_.empty() ? nullptr : recent_.front().get(),
                          stop_ ? &*stop_ : nullptr);
  }
  /// Empty if the node has no card.
  QRectF card_box(NodeId node) const;
  QPolygonF card_route(NodeId from, NodeId to) const;
  bool is_drawn(NodeId node) const { return has_moment() && !card_box(node).isEmpty(); }
  /// The nodes of the zone or machine at a point. Empty if there is none.
  NodeSet frame_at(QPointF point) const;
  /// The walls of the split that acts.
  const std::vector<scenes::Path>& frontier() const { return frontier_; }

  // Messages.
  static constexpr std::size_t kMostTokens = 2000, kMostTriangles = 300;
  const std::vector<Token>& tokens() const { return tokens_; }
  /// Positions of the names of those that are in sight in a shape and colour of their own, ascending: not of
  /// what a node sends to itself, of what was lost or lies under another, nor of what is drawn large.
  std::vector<std::uint16_t> token_names() const;
  /// Its line has its name, so it needs no shape of its own. Requires a moment.
  bool is_dot(const Flight& flight) const {
    return is_for_class() && cards_->cast().use_of(flight) == scenes::MessageUse::on_line;
  }
  struct Spot {
    QPointF at;
    /// The direction of its way, in degrees; 0 is to the right.
    double heading = 0;
  };
  /// Of something that long, in pixels, which stays between the two nodes.
  Spot spot_of(const Token& token, const Flight& flight) const;
  /// Position among tokens(); -1 if there is none.
  int token_at(QPointF point, const Recording& recording) const;

 private:
  void update_cards(const Desk& desk, bool has_other_room);
  void remember_moment(const Desk& desk);

  // map_scene_tokens.cpp
  void find_tokens(const Desk& desk);
  Spot spot_between_cards(const Token& token, const Flight& flight) const;
  void find_routes();
  /// The places that a message goes through, of which it takes each link in the same time. Over a topology
  /// the shortest way that is open now; what a cut took went the usual one, up to where it is closed.
  const QPolygonF& way_of(const Flight& flight, bool is_lost) const;

  Which run_ = Which::own;
  std::shared_ptr<const Blueprint> blueprint_;
  std::shared_ptr<const Recording> recording_;
  std::shared_ptr<const Moment> moment_;
  std::string path_;
  QSize size_;
  Theme theme_;
  Language language_ = Language::english;
  double zoom_ = 1;
  std::optional<scenes::Scene> cards_;
  std::weak_ptr<const Recording> cards_of_;
  /// In `cards_`.
  const scenes::Stage* stage_ = nullptr;
  /// While the run plays: the moments of the last two seconds, the oldest first.
  std::deque<std::shared_ptr<const Moment>> recent_;
  /// The stop of a lesson at which the playhead stands.
  std::optional<Bookmark> stop_;
  std::vector<QPointF> at_;
  std::vector<scenes::LegendEntry> signs_;
  MapLegend legend_;
  /// The routes were found for these cuts.
  std::optional<std::vector<bool>> reaches_;
  std::vector<scenes::Path> frontier_;
  std::vector<Token> tokens_;
  /// Over no topology without one. The pane's own: the engine's thread asks others.
  Routes routes_, open_routes_;
  std::vector<LinkIndex> closed_links_;
  /// Those asked for since places or routes changed: from, to, and whether a cut took it.
  mutable std::map<std::tuple<NodeId, NodeId, bool>, QPolygonF> ways_;
};

}  // namespace netsplit::gui
