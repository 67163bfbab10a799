// The places of messages in a map.

#include <QLineF>

#include <algorithm>
#include <vector>

#include "gui/window/panes/map_scene.hpp"
#include "gui/window/panes/shape_painter.hpp"

namespace netsplit::gui {
namespace {

/// A lost message stays for so many seconds of the viewer's time. For a class, so does a fast one.
constexpr double kLinger = 0.4;
/// In simulated seconds.
constexpr double kMostLinger = 5;

}  // namespace

void MapScene::find_tokens(const Desk& desk) {
  const Duration linger{static_cast<std::int64_t>(std::min(kMostLinger, kLinger * desk.speed()) * 1e9)};
  tokens_ = tokens_at(*recording_, desk.now(), linger, kMostTokens);
  // Over a topology a queue's packets are not those between its two nodes alone.
  if (topology_of(*blueprint_) == nullptr) leave_out_waiting(tokens_, *recording_, moment_->queues);
  const auto is_shown = [&](const Flight& flight) {
    const scenes::MessageUse use = cards_->cast().use_of(flight);
    return use >= scenes::MessageUse::shown || (use == scenes::MessageUse::routine && desk.shows_routine());
  };
  if (is_for_class()) slow_down(tokens_, *recording_, desk.now(), linger, is_shown);
  const std::vector<std::uint32_t>& card_of = cards_->cast().card_of;
  std::erase_if(tokens_, [&](const Token& token) {
    const Flight& flight = recording_->flights[token.flight];
    if (!is_drawn(flight.from) || !is_drawn(flight.to) || at(flight.from) == at(flight.to)) return true;
    if (!is_for_class()) return false;
    if (!stage_->has_route(card_of[flight.from.index()], card_of[flight.to.index()]) || !is_shown(flight))
      return true;
    // A message without a route has taken no link, and its cross would blame a healthy one.
    if (flight.drop == Drop::no_route) return true;
    // A message that has arrived must not seem to pass a cut that began since.
    return !token.is_lost && flight.ended <= desk.now() && !moment_->gets_to(flight.from, flight.to);
  });
}

void MapScene::find_routes() {
  const Topology* topology = topology_of(*blueprint_);
  routes_ = topology == nullptr ? Routes() : blueprint_->routes;
  closed_links_.clear();
  ways_.clear();
  if (topology == nullptr || moment_->reaches.empty()) return;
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

MapScene::Spot MapScene::spot_between_cards(const Token& token, const Flight& flight) const {
  const double scale = stage_->arrangement.scale;
  const scenes::Path route = stage_->message_route(flight.from, flight.to, cards_->cast());
  // It stays clear of both cards.
  const double edge = std::min(0.5, 8 / std::max(1.0, scenes::length_of(route)));
  double share = edge + token.share * (1 - 2 * edge);
  if (token.is_lost) share = lost_at(flight.drop) == LostAt::target ? 1 - edge : stage_->wall_share(route);
  const QPolygonF behind = in_pixels(scenes::start_of(route, share), scale);
  return {behind.back(), -QLineF(behind[behind.size() - 2], behind.back()).angle()};
}

MapScene::Spot MapScene::spot_of(const Token& token, const Flight& flight) const {
  // In a topology, the route changes with the faults.
  if (stage_->arrangement.kind != scenes::Arrangement::Kind::topology)
    return spot_between_cards(token, flight);
  const QPolygonF& way = way_of(flight, token.is_lost);
  const auto hops = static_cast<double>(way.size() - 1);
  double share = token.share * hops;
  if (token.is_lost) {
    const LostAt where = lost_at(flight.drop);
    share = where == LostAt::target ? hops : where == LostAt::half_way ? hops / 2 : hops - 0.5;
  }
  const auto hop = std::min(static_cast<qsizetype>(share), way.size() - 2);
  const QLineF link(way[hop], way[hop + 1]);
  // From the edge of the one to that of the other: on a node it would hide its name.
  const double edge =
      link.length() > 0
          ? std::min(0.45, (20 * stage_->arrangement.scale + 7 * theme_.scale()) / link.length())
          : 0;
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
    if (token.is_lost || is_dot(flight) || flight.from == flight.to ||
        recording_->bytes_of(flight) >= kLargeMessage)
      continue;
    if (may_cover) {
      const QPointF spot = spot_of(token, flight).at;
      const bool is_covered = std::any_of(above.begin(), above.end(),
                                          [&](QPointF other) { return QLineF(spot, other).length() < near; });
      if (is_covered) continue;
      above.push_back(spot);
    }
    if (!std::ranges::contains(names, flight.name)) names.push_back(flight.name);
  }
  std::sort(names.begin(), names.end());
  return names;
}

int MapScene::token_at(QPointF point, const Recording& recording) const {
  if (&recording != recording_.get()) return -1;
  int nearest = -1;
  double least = 8 * theme_.scale();
  for (std::size_t i = 0; i < tokens_.size(); ++i) {
    const double distance =
        QLineF(spot_of(tokens_[i], recording.flights[tokens_[i].flight]).at, point).length();
    if (distance < least) least = distance, nearest = static_cast<int>(i);
  }
  return nearest;
}

}  // namespace netsplit::gui
