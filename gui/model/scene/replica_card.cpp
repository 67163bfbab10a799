#include "gui/model/scene/replica_card.hpp"

#include <algorithm>
#include <utility>

#include "gui/model/scene/card_lines.hpp"
#include "gui/model/scene/replica_layout.hpp"
#include "gui/model/scene/writes_bar.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

class ReplicaCard {
 public:
  ReplicaCard(const Cast& cast, const Card& card, const CardState& state)
      : cast_(cast),
        card_(card),
        look_(state.moment.nodes[card.node().index()]),
        badge_(state.moment.state_badges[card.node().index()]),
        colour_(state.colours[card.node().index()]),
        condition_(condition_of(card.node(), state.moment, cast)),
        lines_(card_lines(cast, card, Form::compact, state)) {
    const auto title = std::ranges::find(look_.titles, true, &NodeTitle::is_unique);
    if (title != look_.titles.end()) title_ = title_pill(*title, true);
  }

  Shapes draw(const Box& box) {
    const bool is_holder = box.height == kHolderHeight;
    Edge edge = title_ ? Edge{Paint::accent, 2} : Edge{Paint::border, 1.2};
    if (condition_) edge = {condition_->ink, 1.5, Stroke::dashed};
    shapes_.push_back(box_shape(Depth::card, box, box.height == kFollowerHeight ? 6 : 12,
                                condition_ ? condition_->ground : Paint::surface, edge));
    Box room = Box::around(box.middle(), {box.width - 24, box.height - (is_holder ? 22 : 12)});
    if (card_.has_writes) {
      draw_head(room.take_top(is_holder ? 34 : 24));
      room.take_top(is_holder ? 10 : 5);
      if (badge_.writes)
        draw_writes(*badge_.writes, room, is_holder ? WritesStyle::labelled : WritesStyle::plain, colour_,
                    shapes_);
    } else {
      draw_client(room);
    }
    for (Shape& shape : shapes_) shape.node = card_.node();
    return std::move(shapes_);
  }

 private:
  /// A harm, or else the first value that the bar does not show. May be null.
  const BadgeLine* main_line() const {
    const BadgeLine* found = nullptr;
    for (const BadgeLine& line : lines_) {
      if (line.kind == BadgeLine::Kind::harm) return &line;
      const bool is_value =
          line.kind == BadgeLine::Kind::value || (line.kind == BadgeLine::Kind::count && !card_.has_writes);
      if (found == nullptr && is_value) found = &line;
    }
    return found;
  }

  void draw_icon(const Box& tile) {
    const bool is_pale = !condition_ && !card_.has_writes;
    const Icon own = card_.has_writes ? Icon::store : role_icon(card_.role);
    const Paint ground = is_pale ? Paint::sunken : colour_;
    shapes_.push_back(box_shape(Depth::fill, tile, card_.has_writes ? tile.width / 4 : tile.width,
                                condition_ ? condition_->ink : ground));
    shapes_.push_back(icon_shape(condition_ ? condition_->icon : own, tile.grown(-tile.width / 6),
                                 is_pale ? Paint::dim : Paint::surface));
  }

  void draw_name(Box& row, double size, double most) {
    const Lettering letters{size, Paint::text, true};
    draw_icon(row.take_left(row.height));
    row.take_left(9);
    shapes_.push_back(text_shape(
        card_.name, row.take_left(std::min(most * row.width, text_width(card_.name, letters))), letters));
    row.take_left(7);
  }

  /// Leaves out words that do not fit.
  void add_words(const UserText& words, Box& row, const Lettering& letters) {
    const double width = text_width(words, letters);
    if (words.empty() || 0.8 * width > row.width) return;
    const bool is_right = letters.align == Align::right;
    shapes_.push_back(text_shape(words, is_right ? row.take_right(width) : row.take_left(width), letters));
    if (is_right) row.take_right(6);
    else row.take_left(6);
  }

  void draw_head(Box row) {
    if (title_) title_->draw(Box::around(row.take_right(title_->size().x).middle(), title_->size()), shapes_);
    draw_name(row, row.height > 30 ? 22 : 17, 0.7);
    if (condition_) return add_words(condition_->words, row, {14, condition_->ink, true});
    const BadgeLine* const line = main_line();
    const UserText value = line == nullptr ? UserText{} : joined(line->label, " ", line->value);
    const bool is_harm = line != nullptr && line->kind == BadgeLine::Kind::harm;
    if (title_) return add_words(value, row, {15, is_harm ? Paint::harm : Paint::dim});
    add_words(cast_.shown(badge_.state.empty() ? look_.state : badge_.state), row, {15, Paint::dim});
    add_words(value, row, {14, is_harm ? Paint::harm : Paint::dim, is_harm, Align::right});
  }

  void draw_client(Box row) {
    draw_name(row, 17, 0.5);
    if (condition_) return add_words(condition_->words, row, {14, condition_->ink, true, Align::right});
    const BadgeLine* const line = main_line();
    if (line == nullptr) return;
    const bool is_harm = line->kind == BadgeLine::Kind::harm;
    const Lettering number{17, is_harm ? Paint::harm : Paint::text, true, Align::right},
        word{14, is_harm ? Paint::harm : Paint::dim, false, Align::right};
    // The box of the number does not change with it, which keeps pages small.
    const double room =
        std::max(row.width - text_width(line->label, word) - 5, text_width(line->value, number));
    Box right = row;
    shapes_.push_back(text_shape(line->value, right.take_left(room), number));
    right.take_left(5);
    if (0.63 * text_width(line->label, word) <= right.width)
      shapes_.push_back(text_shape(line->label, right, {14, word.ink}));
  }

  const Cast& cast_;
  const Card& card_;
  const NodeLook& look_;
  const StateBadge& badge_;
  Paint colour_;
  std::optional<Condition> condition_;
  std::vector<BadgeLine> lines_;
  std::optional<Pill> title_;
  Shapes shapes_;
};

}  // namespace

Shapes replica_card_shapes(const Cast& cast, const Card& card, const Box& box, const CardState& state) {
  return ReplicaCard(cast, card, state).draw(box);
}

}  // namespace netsplit::gui::scenes
