#pragma once
// Where everything of the map is, in pixels of its pane: nodes, their names, sides of a cut. Reckoned anew
// only when the run, the size or the cuts are others.

#include <QPolygonF>
#include <QRectF>
#include <QSize>

#include <deque>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

#include "gui/desk.hpp"
#include "gui/model/map/contour.hpp"
#include "gui/model/map/cuts.hpp"
#include "gui/model/map/layout.hpp"
#include "gui/model/map/tokens.hpp"
#include "gui/model/scene/scene.hpp"
#include "gui/panes/map_legend.hpp"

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
  bool has_moment() const { return moment_ != nullptr && places_.size() == moment_->nodes.size(); }
  const Moment& moment() const { return *moment_; }
  const Blueprint& blueprint() const { return *blueprint_; }
  /// May be null.
  const std::shared_ptr<const Recording>& recording() const { return recording_; }

  // Nodes.
  std::size_t count() const { return at_.size(); }
  QPointF at(NodeId node) const { return at_[node.index()]; }
  double radius() const { return radius_; }
  /// The middle of its crown.
  QPointF crown_at(NodeId node) const { return at(node) - QPointF(0, radius_ + 11 * theme_.scale()); }
  /// Words under the nodes have room.
  bool has_room_for_words() const { return has_room_; }
  /// Where the name is written; an empty one if there is no room for it, inside the shape if `is_inside`.
  const QRectF& name_box(NodeId node) const { return names_[node.index()].box; }
  bool is_inside(NodeId node) const { return names_[node.index()].inside; }
  QString name(NodeId node) const;
  /// What is written there: in a crowd of replica1 to replica40 their numbers.
  QString written_name(NodeId node) const;
  /// Nodes stand as close as they can.
  bool is_crowded() const { return is_crowded_; }
  /// The rest of such a name, over the first of them.
  struct Caption {
    QRectF box;
    QString words;
  };
  const std::vector<Caption>& captions() const { return captions_; }
  const MapLegend& legend() const { return legend_; }
  /// Names all messages, or as many as have room, if "and 2 more" is there.
  bool open_legend_at(QPointF point);
  /// kNobody if there is none.
  NodeId node_at(QPointF point) const;
  NodeSet nodes_in(const QPolygonF& area) const;

  // Cards. A picture for a class has them, unless it has too many nodes.
  /// Null without cards.
  const scenes::Scene* cards() const { return stage_ != nullptr ? &*cards_ : nullptr; }
  /// These four require cards.
  const scenes::Stage& stage() const { return *stage_; }
  /// While the run plays, the mark of a change stays for two seconds.
  scenes::Shapes shapes() const {
    return cards_->shapes(*moment_, recent_.empty() ? nullptr : recent_.front().get());
  }
  /// Empty if the node has no card.
  QRectF card_box(NodeId node) const;
  QPolygonF card_route(NodeId from, NodeId to) const;
  bool is_drawn(NodeId node) const { return stage_ == nullptr || !card_box(node).isEmpty(); }
  /// The nodes of the zone or machine at a point. Empty if there is none.
  NodeSet frame_at(QPointF point) const;
  /// There is no room for badges, so the area of a dot in each node shows its bar.
  bool has_dots() const { return is_for_class() && stage_ == nullptr && !moment_->state_badges.empty(); }

  // Cuts.
  const CutPicture& cuts() const { return cuts_; }
  /// By side; empty where another side's nodes would lie in it.
  const std::vector<QPolygonF>& areas() const { return areas_; }
  const std::vector<Outline>& frontier() const { return frontier_; }
  QPointF middle_of(const NodeSet& nodes) const;

  // Messages.
  static constexpr std::size_t kMostTokens = 2000, kMostTriangles = 300;
  const std::vector<Token>& tokens() const { return tokens_; }
  /// Positions of the names of those that are in sight in a shape and colour of their own, ascending: not of
  /// what a node sends to itself, of what was lost or lies under another, nor of what is drawn large.
  std::vector<std::uint16_t> token_names() const;
  struct Spot {
    QPointF at;
    /// The direction of its way, in degrees; 0 is to the right.
    double heading = 0;
  };
  /// Of something that long, in pixels, which stays between the two nodes.
  Spot spot_of(const Token& token, const Flight& flight, double length = 0) const;
  /// Position among tokens(); -1 if there is none.
  int token_at(QPointF point, const Recording& recording) const;

  // The layout.
  MapLayout layout() const { return layout_; }
  void set_layout(MapLayout layout);
  void next_layout();
  /// Puts a node elsewhere, for as long as the window is open.
  void move(NodeId node, QPointF to);
  void forget_moves();

 private:
  /// Returns whether the legend has another height than before.
  bool fill_legend(const Desk& desk);
  void find_tokens(const Desk& desk);
  void lay_out_nodes();
  void place_nodes();
  void place_dots(double foot);
  // map_scene_cards.cpp
  /// Returns whether the picture has cards.
  bool update_cards(const Desk& desk, bool has_changed);
  void remember_moment(const Desk& desk);
  Spot spot_between_cards(const Token& token, const Flight& flight, double length) const;

  /// Those of the cut that parts the network, where nodes stand now.
  bool sides_have_room() const;
  /// For a picture for a class in which they would be small, or the sides of a cut lie in each other: in all
  /// of its room, as far apart as it allows.
  std::vector<Point> roomy_places() const;
  void place_names();
  void place_captions(const std::vector<QRectF>& taken);
  void outline_cuts();
  void add_edges(const std::vector<std::vector<Point>>& inside, std::vector<Point>& points,
                 std::vector<std::uint32_t>& side_of) const;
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
  MapLayout layout_ = MapLayout::circle;
  /// In the unit square, as laid out, and as they stand in a picture of this size, moved by hand.
  std::vector<Point> laid_out_, places_;
  std::map<std::pair<std::string, MapLayout>, std::map<NodeId, Point>> moved_;
  std::optional<scenes::Scene> cards_;
  std::weak_ptr<const Recording> cards_of_;
  /// In `cards_`. Null while the nodes are dots.
  const scenes::Stage* stage_ = nullptr;
  /// While the run plays: the moments of the last two seconds, the oldest first.
  std::deque<std::shared_ptr<const Moment>> recent_;
  QRectF inner_;
  std::vector<QPointF> at_;
  double radius_ = 0;
  bool has_room_ = false, is_crowded_ = false;
  struct Name {
    QRectF box;
    bool inside = false;
  };
  std::vector<Name> names_;
  std::vector<Caption> captions_;
  MapLegend legend_;
  /// For which cuts_ and what follows were made; and that something else has changed since.
  bool cuts_are_stale_ = true;
  std::vector<bool> reaches_;
  CutPicture cuts_;
  std::vector<QPolygonF> areas_;
  std::vector<Outline> frontier_;
  std::vector<Token> tokens_;
  /// Over no topology without one. The pane's own: the engine's thread asks others.
  Routes routes_, open_routes_;
  std::vector<LinkIndex> closed_links_;
  /// Those asked for since places or routes changed: from, to, and whether a cut took it.
  mutable std::map<std::tuple<NodeId, NodeId, bool>, QPolygonF> ways_;
};

}  // namespace netsplit::gui
