// Places tiles.

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "gui/model/map/layout.hpp"
#include "gui/model/scene/tiles.hpp"
#include "gui/model/scene/tray.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr double kWidestTile = 130, kLeastWideTile = 44, kNarrowestTile = 3, kTileMargin = 10;
/// The room that a frame takes around its content, with the gap to the next one.
constexpr Point kAroundFrame{28, 50};
constexpr std::size_t kMostTileFrames = 24, kMostLargeInColumn = 6, kMostInSmallTier = 3;

Point tile_size(double width) { return {width, width < kLeastWideTile ? width : std::max(30.0, width / 2)}; }
std::size_t divided_up(std::size_t a, std::size_t b) { return (a + b - 1) / b; }

class TileLayout {
 public:
  TileLayout(const Cast& cast, const Division& division) : cast_(cast), is_split_(!division.empty()) {
    std::set<std::string> zones;
    for (const Card& card : cast.cards) zones.insert(card.zone);
    const bool has_zones = zones.size() > 1 && zones.size() <= kMostTileFrames;
    std::map<std::tuple<std::uint32_t, NodeRole, std::size_t, std::string>, Cards> parts;
    for (std::size_t c = 0; c < cast.cards.size(); ++c) {
      const Card& card = cast.cards[c];
      parts[{is_split_ ? division[c] : 0, card.role,
             card.is_peer() ? 0 : std::min(card.tier, kMostTileFrames), has_zones ? card.zone : ""}]
          .push_back(c);
    }
    for (auto& [key, cards] : parts) {
      const std::string& zone = std::get<std::string>(key);
      sides_[std::get<0>(key)].push_back(grids_.size());
      grids_.push_back({{zone.empty() ? Frame::Kind::group : Frame::Kind::zone,
                         zone.empty() ? group_name(cards) : zone, std::move(cards)}});
    }
  }

  /// Nothing if tiles of that width do not fit.
  std::optional<Placed> place(double width, const Box& room) {
    for (std::size_t lanes = 1; lanes * lanes <= 2 * grids_.size(); ++lanes)
      for (const Direction direction : {Direction::across, Direction::down}) {
        shape_grids(width, direction, lanes, room);
        const Block block = build(direction, lanes);
        if (block.size().x <= room.width && block.size().y <= room.height) return fill(block, room);
      }
    return {};
  }

 private:
  struct Grid {
    Frame frame;
    Point tile{};
    double gap = 0;
    std::size_t columns = 1;

    Point corner_of(std::size_t column, std::size_t row) const {
      return {static_cast<double>(column) * (tile.x + gap), static_cast<double>(row) * (tile.y + gap)};
    }
  };

  std::string group_name(const Cards& cards) const {
    const GroupId group = cast_.cards[cards.front()].group;
    return group == cast_.cards[cards.back()].group ? cast_.blueprint->scenario.groups[group.index()].name
                                                    : "";
  }

  /// Frames follow each other in `direction`, and `lanes` of them share the other extent.
  void shape_grids(double width, Direction direction, std::size_t lanes, Box room) {
    if (is_split_) room = {0, 0, room.width - kAroundFrame.x, room.height - kAroundFrame.y};
    if (sides_.contains(kNone)) room = {0, 0, 0.7 * room.width, 0.7 * room.height};
    const Point lane{room.width / static_cast<double>(lanes) - kAroundFrame.x,
                     room.height / static_cast<double>(lanes) - kAroundFrame.y};
    for (Grid& grid : grids_) {
      const std::size_t count = grid.frame.cards.size();
      const bool is_small_tier =
          count <= kMostInSmallTier && !cast_.cards[grid.frame.cards.front()].is_peer();
      grid.tile = tile_size(is_small_tier ? std::max(width, kLeastTileWithBar) : width);
      grid.gap = std::clamp(std::round(grid.tile.x / 14), 1.0, 8.0);
      const auto fitting = [&](double extent, double tile) {
        return static_cast<std::size_t>(std::max(1.0, extent / (tile + grid.gap)));
      };
      const std::size_t rows = direction == Direction::down
                                   ? divided_up(count, fitting(lane.x, grid.tile.x))
                                   : std::min(fitting(lane.y, grid.tile.y),
                                              width < kLeastTileWithBar ? count : kMostLargeInColumn);
      grid.columns = divided_up(count, rows);
    }
  }

  /// A grid counts as one card here, and a frame lists its grids.
  Block build(Direction direction, std::size_t lanes) const {
    const Gap between =
        std::ranges::all_of(grids_,
                            [&](const Grid& grid) { return cast_.cards[grid.frame.cards.front()].is_peer(); })
            ? Gap{10, 14}
            : Gap{26, 70};
    std::vector<Block> blocks;
    Block shared;
    for (const auto& [side, numbers] : sides_) {
      std::vector<Block> frames, columns;
      for (const std::size_t number : numbers) {
        const Grid& grid = grids_[number];
        const Point end = grid.corner_of(grid.columns, divided_up(grid.frame.cards.size(), grid.columns));
        frames.push_back(Block::framed(Block::card(number, {end.x - grid.gap, end.y - grid.gap}),
                                       {grid.frame.kind, grid.frame.name, {number}}));
        if (frames.size() == lanes || number == numbers.back())
          columns.push_back(Block::stack(turned(direction), std::exchange(frames, {}), {10, 14}));
      }
      Block block = Block::stack(direction, std::move(columns), between);
      if (side == kNone) {
        shared = std::move(block);
        continue;
      }
      if (!blocks.empty()) blocks.push_back(Block::wall());
      blocks.push_back(is_split_ ? Block::framed(std::move(block), {Frame::Kind::side, "", numbers})
                                 : std::move(block));
    }
    return Block::stack(turned(direction), {Block::stack(direction, std::move(blocks), {4, 50}), shared},
                        {12, 24});
  }

  Placed fill(const Block& block, const Box& room) const {
    Placed placed{std::vector<Box>(grids_.size())};
    block.place(room, placed);
    const std::vector<Box> areas = std::exchange(placed.cards, std::vector<Box>(cast_.cards.size()));
    for (std::size_t number = 0; number < grids_.size(); ++number) {
      const Grid& grid = grids_[number];
      for (std::size_t i = 0; i < grid.frame.cards.size(); ++i) {
        const Point corner = grid.corner_of(i % grid.columns, i / grid.columns);
        placed.cards[grid.frame.cards[i]] = {std::round(areas[number].x) + corner.x,
                                             std::round(areas[number].y) + corner.y, grid.tile.x,
                                             grid.tile.y};
      }
    }
    for (Frame& frame : placed.frames)
      for (const std::size_t number : std::exchange(frame.cards, {}))
        frame.cards.insert(frame.cards.end(), grids_[number].frame.cards.begin(),
                           grids_[number].frame.cards.end());
    return placed;
  }

  const Cast& cast_;
  bool is_split_;
  std::vector<Grid> grids_;
  /// By side: its grids.
  std::map<std::uint32_t, Cards> sides_;
};

Placed linked_tiles(const Blueprint& blueprint, const Box& room) {
  constexpr double kLargest = 40;
  const Box inner = room.grown(-std::min({kLargest, room.width / 2, room.height / 2}) / 2);
  Path spots = lay_out(MapLayout::links, blueprint);
  if (spots.size() <= kMostBadgeNodes)
    keep_apart(spots, 0.7 * std::sqrt(inner.width * inner.height / static_cast<double>(spots.size())),
               inner.width, inner.height);
  // Two squares may be diagonal neighbours.
  const double side =
      std::clamp(0.68 * least_distance(spots, inner.width, inner.height), kNarrowestTile, kLargest);
  Placed placed;
  for (const Point& p : spots)
    placed.cards.push_back(
        Box::around({inner.x + p.x * inner.width, inner.y + p.y * inner.height}, {side, side}));
  return placed;
}

}  // namespace

Arrangement arrange_tiles(const Cast& cast, const Division& division, const Room& room, double head) {
  const bool has_links = usual_layout(*cast.blueprint) == MapLayout::links;
  Arrangement made{has_links ? Arrangement::Kind::topology : Arrangement::Kind::grids, Form::tile};
  TileLayout layout(cast, division);
  // The frames shrink before a few nodes lose their names.
  const auto narrowest = [&] {
    return cast.cards.size() <= kMostCards && made.scale > 0.7 ? kLeastWideTile : kNarrowestTile;
  };
  for (made.scale = room.zoom;; made.scale *= 0.88) {
    made.whole = {0, 0, room.size.x / made.scale, room.size.y / made.scale};
    Box inside = made.whole.grown(-kTileMargin);
    inside.take_top(head);
    if (cast.has_tray) inside.height -= kTrayRow;
    if (std::min(inside.width, inside.height) < kLeastWideTile) continue;
    std::optional<Placed> placed;
    if (has_links) placed = linked_tiles(*cast.blueprint, inside);
    for (auto width = static_cast<int>(kWidestTile); !placed && width >= narrowest();
         width -= width > kLeastWideTile ? 2 : 1)
      placed = layout.place(width, inside);
    if (!placed) continue;
    made.placed = std::move(*placed);
    return made;
  }
}

}  // namespace netsplit::gui::scenes
