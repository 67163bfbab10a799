#include "gui/model/scene/blocks.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/model/scene/shape.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr double kFramePadding = 9, kFrameTitle = 22, kLeastTitledFrame = 104;

/// Exchanges the coordinates for a stack that runs down, so that x is along it.
Point along(Direction direction, Point p) { return direction == Direction::across ? p : Point{p.y, p.x}; }

}  // namespace

Box Frame::title() const {
  // By Kind: the room for the icon and the words before the name.
  constexpr double kBeforeName[] = {66, 92, 124, 26};
  return title_row().take_left(kBeforeName[static_cast<std::size_t>(std::min(kind, Kind::group))] +
                               text_width({name, name}, {14, Paint::text, true}));
}

Block Block::card(std::size_t number, Point size) {
  Block block;
  block.kind_ = Kind::card;
  block.card_ = number;
  block.least_ = block.most_ = size;
  return block;
}

Block Block::wall() {
  Block block;
  block.kind_ = Kind::wall;
  block.least_ = block.most_ = {2, 2};
  return block;
}

Block Block::stack(Direction direction, std::vector<Block> blocks, Gap gap) {
  std::erase_if(blocks, [](const Block& block) { return block.is_empty(); });
  if (blocks.empty()) return {};
  Point least{-gap.least, 0}, most{-gap.most, 0};
  for (const Block& block : blocks) {
    const Point low = along(direction, block.least_), high = along(direction, block.most_);
    least = {least.x + gap.least + low.x, std::max(least.y, low.y)};
    most = {most.x + gap.most + high.x, std::max(most.y, high.y)};
  }
  Block block;
  block.least_ = along(direction, least);
  block.most_ = along(direction, most);
  block.blocks_ = std::move(blocks);
  block.direction_ = direction;
  block.gap_ = gap;
  return block;
}

Block Block::figure(std::vector<Block> blocks, Path spots, double gap) {
  constexpr double kTiny = 1e-6;
  Block block;
  block.kind_ = Kind::figure;
  Point low = spots.front(), high = low;
  double factor = 0;
  for (std::size_t a = 0; a < spots.size(); ++a) {
    const Point size = blocks[a].least_;
    low = {std::min(low.x, spots[a].x), std::min(low.y, spots[a].y)};
    high = {std::max(high.x, spots[a].x), std::max(high.y, spots[a].y)};
    block.cell_ = {std::max(block.cell_.x, size.x), std::max(block.cell_.y, size.y)};
    for (std::size_t b = 0; b < a; ++b)
      factor = std::max(
          factor,
          std::min(((size.x + blocks[b].least_.x) / 2 + gap) / (std::abs(spots[a].x - spots[b].x) + kTiny),
                   ((size.y + blocks[b].least_.y) / 2 + gap) / (std::abs(spots[a].y - spots[b].y) + kTiny)));
  }
  for (Point& p : spots)
    p = {(p.x - low.x) / (high.x - low.x + kTiny), (p.y - low.y) / (high.y - low.y + kTiny)};
  const Point span{factor * (high.x - low.x), factor * (high.y - low.y)};
  block.least_ = {span.x + block.cell_.x, span.y + block.cell_.y};
  block.most_ = {2 * span.x + block.cell_.x, 2 * span.y + block.cell_.y};
  block.blocks_ = std::move(blocks);
  block.spots_ = std::move(spots);
  return block;
}

Block Block::framed(Block block, Frame frame) {
  if (block.is_empty()) return {};
  const auto padded = [&](Point size) {
    return Point{std::max(size.x + 2 * kFramePadding, frame.has_title() ? kLeastTitledFrame : 0),
                 size.y + 2 * kFramePadding + (frame.has_title() ? kFrameTitle : 0)};
  };
  Block outer;
  outer.kind_ = Kind::frame;
  outer.least_ = padded(block.least_);
  outer.most_ = padded(block.most_);
  outer.blocks_.push_back(std::move(block));
  outer.frame_ = std::move(frame);
  return outer;
}

void Block::fix_extent(Direction direction, double extent) {
  Block cell = stack(turned(direction), {*this}, {});
  cell.least_ = along(direction, {extent, along(direction, least_).y});
  cell.most_ = along(direction, {extent, along(direction, most_).y});
  *this = std::move(cell);
}

void Block::place(const Box& room, Placed& placed) const {
  const Box box =
      Box::around(room.middle(), {std::clamp(room.width, least_.x, std::max(least_.x, most_.x)),
                                  std::clamp(room.height, least_.y, std::max(least_.y, most_.y))});
  if (kind_ == Kind::card) placed.cards[card_] = box;
  if (kind_ == Kind::stack) place_stack(box, placed);
  if (kind_ == Kind::figure) place_figure(box, placed);
  if (kind_ != Kind::frame) return;
  placed.frames.push_back(frame_);
  placed.frames.back().box = box;
  Box inside = box.grown(-kFramePadding);
  if (frame_.has_title()) inside.take_top(kFrameTitle);
  blocks_.front().place(inside, placed);
}

void Block::place_stack(const Box& box, Placed& placed) const {
  const Point size = along(direction_, {box.width, box.height});
  const double least = along(direction_, least_).x,
               spread = (size.x - least) / std::max(1.0, along(direction_, most_).x - least);
  Point at = along(direction_, {box.x, box.y});
  for (const Block& block : blocks_) {
    const double extent =
        std::lerp(along(direction_, block.least_).x, along(direction_, block.most_).x, spread);
    if (block.kind_ == Kind::wall)
      placed.walls.push_back(
          {along(direction_, {at.x + 1, at.y - 6}), along(direction_, {at.x + 1, at.y + size.y + 6})});
    block.place(Box::around(along(direction_, {at.x + extent / 2, at.y + size.y / 2}),
                            along(direction_, {extent, size.y})),
                placed);
    at.x += extent + std::lerp(gap_.least, gap_.most, spread);
  }
}

void Block::place_figure(const Box& box, Placed& placed) const {
  for (std::size_t i = 0; i < blocks_.size(); ++i)
    blocks_[i].place({box.x + spots_[i].x * (box.width - cell_.x),
                      box.y + spots_[i].y * (box.height - cell_.y), cell_.x, cell_.y},
                     placed);
}

}  // namespace netsplit::gui::scenes
