#include "gui/model/scene/replica_layout.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "sim/base/invariant.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr double kNarrowestColumn = 236, kWidestColumn = 440, kColumnGap = 24, kSideGap = 88,
                 kColumnMargin = 10;
constexpr double kColumnPadding = 14, kColumnTitle = 30, kBelowClients = 46, kBelowHolder = 34;
constexpr double kNarrowestClient = 190, kWidestClient = 240, kClientGap = 10;
/// A line that passes cards runs at this distance from them, inside their frame.
constexpr double kBesideCards = 8;
constexpr double kLeastReplicaScale = 0.62;

/// The replicas of one zone on one side.
struct ReplicaColumn {
  std::string zone;
  Cards holders, followers;

  double height() const {
    return kColumnTitle + kColumnPadding +
           (kHolderHeight + kBelowHolder) * static_cast<double>(holders.size()) +
           (kFollowerHeight + 1) * static_cast<double>(followers.size()) -
           (followers.empty() ? kBelowHolder : 1);
  }
};

struct ReplicaSide {
  Cards clients;
  std::vector<ReplicaColumn> columns;

  double width(double column) const {
    return std::max(static_cast<double>(columns.size()) * (column + kColumnGap) - kColumnGap,
                    static_cast<double>(clients.size()) * (kNarrowestClient + kClientGap) - kClientGap);
  }
};

/// Where a holder stands, from the highest layout to the lowest.
enum class HolderPlace : std::uint8_t { above, beside, among };

class ReplicaArranger {
 public:
  ReplicaArranger(const Cast& cast, const Division& division, HolderPlace place) {
    const bool has_zones = std::ranges::any_of(
        cast.cards, [&](const Card& card) { return card.has_writes && !card.zone.empty(); });
    for (std::size_t c = 0; c < cast.cards.size(); ++c) {
      const Card& card = cast.cards[c];
      ReplicaSide& side = sides_[division.empty() ? 0 : division[c]];
      if (!card.has_writes) {
        side.clients.push_back(c);
        has_clients_ = true;
        continue;
      }
      const std::string zone = has_zones ? card.zone : "";
      const bool is_holder = card.is_holder && place != HolderPlace::among;
      auto column = std::ranges::find_if(side.columns, [&](const ReplicaColumn& one) {
        return one.zone == zone && (place != HolderPlace::beside || one.holders.empty() != is_holder);
      });
      if (column == side.columns.end()) column = side.columns.insert(column, {zone, {}, {}});
      (is_holder ? column->holders : column->followers).push_back(c);
    }
  }

  Point size(double column) const {
    Point size{-kSideGap, 0};
    for (const auto& [number, side] : sides_) {
      size.x += side.width(column) + kSideGap;
      for (const ReplicaColumn& one : side.columns) size.y = std::max(size.y, one.height());
    }
    return {size.x, size.y + clients_height()};
  }

  void place(const Box& room, bool is_divided, Placed& placed) const {
    double column = kWidestColumn;
    while (column > kNarrowestColumn && size(column).x > room.width) column -= 2;
    Box rest = Box::around(room.middle(), size(column));
    for (const auto& [number, side] : sides_) {
      if (number != sides_.begin()->first) {
        const double x = rest.take_left(kSideGap).middle().x;
        placed.walls.push_back({{x, rest.y}, {x, rest.bottom()}});
      }
      Box own = rest.take_left(side.width(column));
      place_clients(side.clients, own.take_top(clients_height()), placed);
      own = Box::around(
          own.middle(),
          {static_cast<double>(side.columns.size()) * (column + kColumnGap) - kColumnGap, own.height});
      for (const ReplicaColumn& one : side.columns) {
        place_column(one, own.take_left(column), is_divided, placed);
        own.take_left(kColumnGap);
      }
    }
  }

 private:
  double clients_height() const { return has_clients_ ? kClientHeight + kBelowClients : 0; }

  static void place_clients(const Cards& clients, Box row, Placed& placed) {
    const auto count = static_cast<double>(clients.size());
    const double each = std::min(kWidestClient + kClientGap, (row.width + kClientGap) / std::max(count, 1.0));
    row = {row.middle().x - (each * count - kClientGap) / 2, row.y, each * count, kClientHeight};
    for (const std::size_t client : clients)
      placed.cards[client] = row.take_left(each).take_left(each - kClientGap);
  }

  static void place_column(const ReplicaColumn& column, Box room, bool is_divided, Placed& placed) {
    room.height = column.height();
    Frame frame{is_divided ? Frame::Kind::side : Frame::Kind::replicas, column.zone, column.holders, room};
    if (!column.zone.empty()) frame.kind = Frame::Kind::zone;
    frame.cards.append_range(column.followers);
    placed.frames.push_back(std::move(frame));
    room = {room.x + kColumnPadding, room.y + kColumnTitle, room.width - 2 * kColumnPadding, room.height};
    for (const std::size_t holder : column.holders)
      placed.cards[holder] = room.take_top(kHolderHeight + kBelowHolder).take_top(kHolderHeight);
    for (const std::size_t follower : column.followers)
      placed.cards[follower] = room.take_top(kFollowerHeight + 1).take_top(kFollowerHeight);
  }

  std::map<std::uint32_t, ReplicaSide> sides_;
  bool has_clients_ = false;
};

const Frame& column_of(const Placed& placed, std::size_t card) {
  const auto found = std::ranges::find_if(
      placed.frames, [&](const Frame& frame) { return std::ranges::contains(frame.cards, card); });
  INVARIANT(found != placed.frames.end(), "each replica stands in a column");
  return *found;
}

Path route_from_client(const Box& client, const Placed& placed, std::size_t replica) {
  const Box& to = placed.cards[replica];
  const Point start{client.middle().x, client.bottom()};
  const double turn = start.y + 16;
  if (!heads_column(placed, replica)) {
    const double x = to.right() + kBesideCards;
    return {start, {start.x, turn}, {x, turn}, {x, to.middle().y}, {to.right(), to.middle().y}};
  }
  // The title of the frame stands at the left.
  const double x = std::clamp(start.x, std::min(to.x + 140, to.right() - 30), to.right() - 30);
  if (x == start.x) return {start, {x, to.y}};
  return {start, {start.x, turn}, {x, turn}, {x, to.y}};
}

/// Requires that `upper` stands above `lower`. One line serves all followers below a holder.
Path route_in_column(const Placed& placed, std::size_t upper, std::size_t lower) {
  const Box &from = placed.cards[upper], &to = placed.cards[lower];
  const Cards& cards = column_of(placed, upper).cards;
  const std::size_t next = *(std::ranges::find(cards, upper) + 1);
  if (from.height == kHolderHeight && (next == lower || placed.cards[next].height == kFollowerHeight))
    return {{from.middle().x, from.bottom()}, {from.middle().x, placed.cards[next].y}};
  const double x = from.x - kBesideCards;
  return {{from.x, from.middle().y}, {x, from.middle().y}, {x, to.middle().y}, {to.x, to.middle().y}};
}

Path route_between_columns(const Box& left, const Box& right) {
  const Point start{left.right(), left.middle().y}, end{right.x, right.middle().y};
  if (std::abs(start.y - end.y) < 1) return {start, end};
  const double x = std::max(std::lerp(start.x, end.x, 0.5), end.x - 2 * kColumnPadding);
  return {start, {x, start.y}, {x, end.y}, end};
}

}  // namespace

std::optional<Arrangement> arrange_replicas(const Cast& cast, const Division& division, const Room& room,
                                            double head) {
  if (!cast.has_only_replicas || std::ranges::contains(division, kNone)) return {};
  for (const HolderPlace place : {HolderPlace::above, HolderPlace::beside, HolderPlace::among}) {
    const ReplicaArranger arranger(cast, division, place);
    const Point least = arranger.size(kNarrowestColumn);
    const double fits =
        std::min(room.size.x / (least.x + 2 * kColumnMargin), room.size.y / (least.y + head + kColumnMargin));
    if (fits < room.least_scale(kLeastReplicaScale)) continue;
    Arrangement made{.kind = Arrangement::Kind::replicas,
                     .form = Form::compact,
                     .client_form = Form::compact,
                     .scale = room.scale_within(fits)};
    made.whole = {0, 0, room.size.x / made.scale, room.size.y / made.scale};
    made.placed.cards.resize(cast.cards.size());
    arranger.place({kColumnMargin, head + kColumnMargin / 2, made.whole.width - 2 * kColumnMargin,
                    made.whole.height - head - kColumnMargin},
                   !division.empty(), made.placed);
    return made;
  }
  return {};
}

bool heads_column(const Placed& placed, std::size_t card) {
  return std::ranges::any_of(placed.frames, [&](const Frame& frame) { return frame.cards.front() == card; });
}

Path replica_route(const Cast& cast, const Placed& placed, std::size_t from, std::size_t to) {
  const Box &a = placed.cards[from], &b = placed.cards[to];
  const bool is_from_client = !cast.cards[from].has_writes, is_to_client = !cast.cards[to].has_writes;
  if (is_from_client && is_to_client) return {a.middle(), b.middle()};
  if (is_from_client) return route_from_client(a, placed, to);
  if (is_to_client) return reversed(route_from_client(b, placed, from));
  if (a.x == b.x)
    return a.y < b.y ? route_in_column(placed, from, to) : reversed(route_in_column(placed, to, from));
  return a.x < b.x ? route_between_columns(a, b) : reversed(route_between_columns(b, a));
}

}  // namespace netsplit::gui::scenes
