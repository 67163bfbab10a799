#include "gui/model/scene/item_dots.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Text kItemsStay{"{0} {0:stays|stay}", "{0} se {0:queda|quedan}"}, kItemsHeld{"{0} {1}", "{0} {1}"},
    kItemsOfDue{"{0} of {1} {2}", "{0} de {1} {2}"}, kItemsMustMove{"{} must move", "{} por trasladar"},
    kItemsHaveMoved{"{0} {0:has|have} moved", "{0} ya {0:salió|salieron}"}, kItemsEach{"● = {}", "● = {}"};
constexpr std::uint64_t kMostItemDots = 250;
/// A page stores each different shape once, so full blocks of dots cost it nothing in later frames.
constexpr std::uint64_t kDotsInShape = 24;
constexpr double kItemsRow = 20, kWidestPitch = 14, kNarrowestPitch = 3;

/// A dot stands for so many items.
std::uint64_t items_in_dot(const ItemsLook& items) {
  std::uint64_t each = 1;
  while (items.most > kMostItemDots * each) each *= 10;
  return each;
}

std::string items_figure(std::uint64_t count) { return count_text(static_cast<std::int64_t>(count)); }

UserText held_words(const ItemsLook& items) {
  const std::uint64_t held = items.held();
  if (items.awaited > 0)
    return say(kItemsOfDue, items_figure(held), items_figure(held + items.awaited), items.plural);
  if (items.leaving > 0) return say(kItemsStay, items_figure(held - items.leaving));
  return say(kItemsHeld, items_figure(held), held == 1 ? items.singular : items.plural);
}

UserText moving_words(const ItemsLook& items) {
  if (items.leaving > 0) return say(kItemsMustMove, items_figure(items.leaving));
  return items.left > 0 ? say(kItemsHaveMoved, items_figure(items.left)) : UserText{};
}

/// Fills a box with dots, column by column.
class DotGrid {
 public:
  DotGrid(const Box& room, std::uint64_t most, std::uint64_t each, Shapes& shapes)
      : room_(room), each_(each), shapes_(shapes) {
    // Each of the up to six kinds rounds its number of dots up.
    const auto places = static_cast<double>(each == 1 ? most : most / each + 6);
    while (pitch_ > kNarrowestPitch &&
           std::floor(room.width / pitch_) * std::floor(room.height / pitch_) < places)
      pitch_ -= 0.5;
    rows_ = std::max<std::uint64_t>(1, static_cast<std::uint64_t>(room.height / pitch_));
  }

  void add(std::uint64_t items, Paint fill, Edge edge = {}) {
    const std::uint64_t first = next_;
    for (; next_ < first + (items + each_ - 1) / each_; ++next_) {
      if (next_ == first || next_ % kDotsInShape == 0)
        shapes_.push_back(dots_shape(0.37 * pitch_, fill, edge));
      const std::uint64_t column = next_ / rows_;
      shapes_.back().points.push_back({room_.x + pitch_ * (static_cast<double>(column) + 0.5),
                                       room_.y + pitch_ * (static_cast<double>(next_ % rows_) + 0.5)});
    }
  }

 private:
  Box room_;
  std::uint64_t each_, rows_ = 1, next_ = 0;
  double pitch_ = kWidestPitch;
  Shapes& shapes_;
};

}  // namespace

Paint owner_colour(NodeId node) {
  constexpr Paint kOwners[] = {Paint::side1, Paint::side3, Paint::side2, Paint::accent, Paint::dim};
  return kOwners[node.index() % std::size(kOwners)];
}

Point items_size(const ItemsLook& items, bool is_large) {
  constexpr double kDotRows = 5;
  const double pitch = is_large ? 10 : 7, widest = is_large ? 320 : 190;
  const double dots = std::ceil(static_cast<double>(items.most) / static_cast<double>(items_in_dot(items)));
  const double words = text_width(held_words(items), {14, Paint::text, true}) +
                       text_width(moving_words(items), {14, Paint::text, true}) +
                       (items_in_dot(items) > 1 ? 56 : 0);
  const double width = std::max(0.9 * words + 8, std::min(widest, pitch * std::ceil(dots / kDotRows)));
  return {width, kItemsRow + pitch * std::clamp(std::ceil(dots * pitch / width), 1.0, kDotRows) + 2};
}

void draw_items(const ItemsLook& items, Box room, bool has_owners, Shapes& shapes) {
  INVARIANT(items.held() + items.left + items.awaited <= items.most, "the grid has a place for each item");
  const std::uint64_t each = items_in_dot(items);
  Box row = room.take_top(kItemsRow);
  if (each > 1)
    shapes.push_back(
        text_shape(say(kItemsEach, each), row.take_right(56), {14, Paint::dim, false, Align::right}));
  const UserText held = held_words(items), moving = moving_words(items);
  const Lettering left{14, items.is_up ? Paint::text : Paint::dim, true},
      right{14, items.leaving > 0 ? Paint::wait : Paint::dim, items.leaving > 0, Align::right};
  if (const double own = text_width(moving, right); own > 0)
    shapes.push_back(
        text_shape(moving, row.take_right(row.width * own / (own + text_width(held, left))), right));
  shapes.push_back(text_shape(held, row, left));
  const auto colour_of = [&](NodeId owner) {
    if (!items.is_up) return Paint::line;
    return has_owners ? owner_colour(owner) : Paint::accent;
  };
  DotGrid grid(room, items.most, each, shapes);
  grid.add(items.staying, colour_of(items.node));
  for (const auto& [owner, count] : items.arrived) grid.add(count, colour_of(owner));
  grid.add(items.leaving, Paint::wait_fill);
  grid.add(items.left + items.awaited, Paint::none, {Paint::line, 0.7});
}

}  // namespace netsplit::gui::scenes
