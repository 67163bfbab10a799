#include "gui/model/scene/links.hpp"

#include <algorithm>
#include <cmath>
#include <set>
#include <variant>

#include "gui/model/map/layout.hpp"
#include "gui/model/scene/call_lines.hpp"
#include "gui/model/scene/message_labels.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Edge kGivenUpEdge{Paint::harm, 1.6, Stroke::dotted}, kOpenEdge{Paint::line, 2.2};
/// More faulty links are drawn thin, and without signs.
constexpr std::size_t kMostSignedLinks = 8;
constexpr Text kLinkQueue{"{} queued", "{} en cola"};

using CardPair = std::pair<std::size_t, std::size_t>;

class LinkDrawer {
 public:
  LinkDrawer(const Cast& cast, const Stage& stage, const Moment& moment, bool has_walls)
      : cast_(cast), stage_(stage), moment_(moment), has_walls_(has_walls) {
    if (has_grids()) return;
    if (const Topology* const topology = topology_of(*cast.blueprint))
      for (LinkIndex link = 0; link < topology->link_count(); ++link)
        linked_.insert(ordered(cards_of(topology->from(link), topology->to(link))));
    else
      for (const Call& call : cast.calls) linked_.insert(ordered({call.caller, call.callee}));
  }

  Shapes draw() {
    draw_faulty_links();
    for (Shape& shape : shapes_)
      if (has_grids() && shape.depth == Depth::line) shape.depth = Depth::mark;
    draw_intrusions();
    draw_queues();
    draw_ties();
    for (const CardPair& link : linked_)
      if (stage_.arrangement.kind == Arrangement::Kind::topology && !drawn_.contains(link))
        shapes_.push_back(path_shape(route_of(link),
                                     stage_.arrangement.form == Form::tile ? Edge{Paint::line} : kOpenEdge));
    for (Shape& shape : label_shapes(cast_, stage_, moment_, taken_)) shapes_.push_back(std::move(shape));
    for (Shape& shape : call_shapes(cast_, stage_, moment_, has_walls_, drawn_, taken_))
      shapes_.push_back(std::move(shape));
    for (const ConnectionLook& end : moment_.connections) draw_connection(end);
    return std::move(shapes_);
  }

 private:
  bool has_grids() const { return stage_.arrangement.kind == Arrangement::Kind::grids; }
  static CardPair ordered(CardPair pair) {
    return {std::min(pair.first, pair.second), std::max(pair.first, pair.second)};
  }
  CardPair cards_of(NodeId from, NodeId to) const {
    return {cast_.card_of[from.index()], cast_.card_of[to.index()]};
  }
  const Path& route_of(CardPair pair) const { return stage_.route_between(pair.first, pair.second); }

  void label(const Path& path, const Pill& pill) {
    const auto box = stage_.free_spot(path, pill.size(), taken_);
    if (box) pill.draw(taken_.emplace_back(*box), shapes_);
  }

  bool is_behind_wall(CardPair pair) const { return has_walls_ && stage_.are_apart(pair.first, pair.second); }

  void draw_faulty_links() {
    std::map<CardPair, LinkLook::Kind> faulty;
    for (const LinkLook& link : moment_.links) {
      const CardPair pair = cards_of(link.from, link.to);
      // A single cut shows even if no message ever takes that link.
      const bool is_single = (moment_.links.size() <= 2 || has_grids()) && ordered(pair).second != kNone &&
                             pair.first != pair.second;
      if ((!is_single && !linked_.contains(ordered(pair))) || is_behind_wall(pair) ||
          moment_.is_vacant(link.from) || moment_.is_vacant(link.to))
        continue;
      LinkLook::Kind& worst = faulty.try_emplace(pair, link.kind).first->second;
      worst = std::min(worst, link.kind);
      // Many lines would hide the tiles. The head names their fault.
      if (has_grids() && faulty.size() > 2 * kMostSignedLinks) return;
    }
    const bool are_few = faulty.size() <= 2 * kMostSignedLinks;
    for (const auto& [pair, kind] : faulty) {
      const auto back = faulty.find({pair.second, pair.first});
      const bool is_one_way = back == faulty.end() || back->second != kind,
                 is_cut = kind == LinkLook::Kind::cut;
      if (!is_one_way && pair != ordered(pair)) continue;
      drawn_.insert(ordered(pair));
      const Paint ink = is_cut ? Paint::harm : Paint::wait;
      shapes_.push_back(path_shape(route_of(pair), {ink, are_few ? 2.0 : 1.0, Stroke::dashed}));
      if (is_one_way) shapes_.push_back(arrow_shape(route_of(pair), ink));
      if (are_few)
        label(route_of(pair), {{},
                               Paint::surface,
                               ink,
                               Paint::none,
                               is_cut                         ? Icon::cross
                               : kind == LinkLook::Kind::held ? Icon::pause
                                                              : Icon::loss});
    }
  }

  void draw_intrusions() {
    const Blueprint& blueprint = *cast_.blueprint;
    for (std::size_t f = 0; f < std::min(blueprint.steps.size(), moment_.acting.size()); ++f) {
      if (!moment_.acting[f] || effect_of(blueprint.scenario.timeline[f].verb) != VerbEffect::taps_links)
        continue;
      for (const CardPair& link : linked_) {
        const NodeId a = cast_.cards[link.first].node(), b = cast_.cards[link.second].node();
        const auto has_it = [&](const PairRule& rule) {
          return (contains(rule.from, a) && contains(rule.to, b)) ||
                 (contains(rule.from, b) && contains(rule.to, a));
        };
        if (std::ranges::none_of(blueprint.steps[f].pairs, has_it) || !drawn_.insert(link).second) continue;
        shapes_.push_back(path_shape(route_of(link), kGivenUpEdge));
        label(route_of(link), {{}, Paint::surface, Paint::harm, Paint::none, Icon::search});
      }
    }
  }

  void draw_queues() {
    for (const Network::Queue& queue : moment_.queues) {
      const CardPair pair = cards_of(queue.from, queue.to);
      if (queue.packets < 2 || !linked_.contains(ordered(pair))) continue;
      Path start = start_of(route_of(pair), 0.6);
      // Beside the line, where it hides no message.
      const bool is_level =
          std::abs(start.back().x - start.front().x) > std::abs(start.back().y - start.front().y);
      for (Point& p : start) p = is_level ? Point{p.x, p.y - 30} : Point{p.x + 62, p.y};
      label(start, {say(kLinkQueue, queue.packets - 1), Paint::wait, Paint::wait_soft});
    }
  }

  /// Each half of a tie shows whether its end still has it.
  void draw_ties() {
    for (std::uint32_t n = 0; n < moment_.state_badges.size(); ++n)
      for (const BadgeTie& tie : moment_.state_badges[n].ties) {
        if (tie.peer.index() >= cast_.card_of.size()) continue;
        const CardPair pair = cards_of(NodeId{n}, tie.peer);
        const bool is_mutual =
            std::ranges::any_of(moment_.state_badges[tie.peer.index()].ties, [&](const BadgeTie& back) {
              return back.peer == NodeId{n} && back.peer_part == tie.part && back.part == tie.peer_part &&
                     back.kind.en == tie.kind.en;
            });
        if (!linked_.contains(ordered(pair)) || (is_mutual && pair != ordered(pair))) continue;
        // A connected peer that lacks the tie has not given it up.
        if (!is_mutual && std::ranges::contains(moment_.connections, ConnectionLook{tie.peer, NodeId{n}}))
          continue;
        const Arrangement& all = stage_.arrangement;
        const auto row = [&](std::size_t card, const std::string& part) {
          return part_row(cast_.cards[card], all.placed.cards[card], all.form_of(cast_.cards[card]), part);
        };
        const Path path =
            route(row(pair.first, tie.part), row(pair.second, tie.peer_part), stage_.obstacles, true);
        const Edge held{Paint::accent, 2};
        shapes_.push_back(path_shape(start_of(path, 0.5), held));
        shapes_.push_back(path_shape(start_of(reversed(path), 0.5), is_mutual ? held : kGivenUpEdge));
        label(path, {say(tie.kind), Paint::accent, Paint::surface, Paint::border});
      }
  }

  void draw_connection(const ConnectionLook& end) {
    const CardPair pair = cards_of(end.node, end.peer);
    if (!linked_.contains(ordered(pair)) || (!end.is_open && drawn_.contains(ordered(pair)))) return;
    Edge edge = end.is_open ? kOpenEdge : kGivenUpEdge;
    if (cast_.cards.size() > kMostSignedLinks) edge.width = 1;
    shapes_.push_back(path_shape(start_of(route_of(pair), 0.5), edge));
  }

  const Cast& cast_;
  const Stage& stage_;
  const Moment& moment_;
  bool has_walls_;
  /// The links of a topology, or else the pairs that exchange messages. And those that are drawn as faulty.
  std::set<CardPair> linked_, drawn_;
  std::vector<Box> taken_;
  Shapes shapes_;
};

}  // namespace

Shapes link_shapes(const Cast& cast, const Stage& stage, const Moment& moment, bool has_walls) {
  return LinkDrawer(cast, stage, moment, has_walls).draw();
}

}  // namespace netsplit::gui::scenes
