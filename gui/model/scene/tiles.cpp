#include "gui/model/scene/tiles.hpp"

#include <algorithm>
#include <cmath>
#include <map>

#include "gui/model/scene/badge_shapes.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

/// A narrower tile has no name. One below `kLeastEdgedTile` is a plain square.
constexpr double kLeastNamedTile = 24, kLeastEdgedTile = 12;

class Tile {
 public:
  Tile(const Cast& cast, const Card& card, const CardState& state, Shapes& shapes)
      : cast_(cast),
        card_(card),
        moment_(state.moment),
        look_(moment_.nodes[card.node().index()]),
        colour_(state.colours[card.node().index()]),
        shapes_(shapes) {
    if (!moment_.state_badges.empty() && card.nodes.size() == 1)
      badge_ = &moment_.state_badges[card.node().index()];
    if (!has_view()) return;
    const auto is_there = [&](NodeId node) {
      const NodeLook& other = moment_.nodes[node.index()];
      return other.status == NodeStatus::up && !other.is_stopped && moment_.gets_to(node, card.node()) &&
             moment_.gets_to(card.node(), node);
    };
    reached_ = std::ranges::count_if(look_.together, is_there);
    is_mistaken_ = reached_ < std::ssize(look_.together) || std::ranges::any_of(look_.failed, is_there);
  }

  void draw(const Box& box) {
    if (box.width < kLeastEdgedTile) return shapes_.push_back(box_shape(Depth::card, box, 0, plain_colour()));
    const std::optional<Condition> condition = condition_of(card_.node(), moment_, cast_);
    const bool is_large = box.width >= kLeastTileWithBar;
    const Paint ground = condition                   ? condition->ground
                         : is_mistaken_ && !is_large ? Paint::wait_soft
                         : has_flag()                ? (is_large ? Paint::accent_soft : Paint::accent)
                                                     : Paint::surface;
    shapes_.push_back(box_shape(Depth::card, box, std::min(9.0, box.height / 6), ground,
                                condition      ? Edge{condition->ink, 1.5, Stroke::dashed}
                                : is_mistaken_ ? Edge{Paint::wait, 1.5}
                                : has_flag()   ? Edge{Paint::accent, 1.5}
                                               : Edge{is_large ? Paint::border : Paint::none}));
    Box room = box.grown(is_large ? -std::min(box.height / 8, (box.height - 30) / 2) : -2);
    const Paint ink = ground == Paint::accent ? Paint::surface : condition ? condition->ink : Paint::text;
    if (!is_large) {
      if (bar() != nullptr)
        draw_level(room.width < kLeastNamedTile ? room : room.take_left(std::round(room.width / 4)));
      return draw_name(room, {14, ink, true, Align::centre});
    }
    draw_name(room.take_top(0.52 * room.height), {15, ink, true});
    if (condition) shapes_.push_back(text_shape(condition->words, room, {14, ink}));
    else if (has_view()) draw_view(room);
    else if (badge_ != nullptr) draw_value(room);
  }

 private:
  bool has_view() const { return card_.has_view && !look_.together.empty(); }
  bool has_flag() const { return !moment_.filled_by.empty() && look_.view != kNoView; }
  const BadgeLine* bar() const { return badge_ != nullptr ? badge_->bar() : nullptr; }

  Paint plain_colour() const {
    if (look_.status != NodeStatus::up) return look_.status == NodeStatus::down ? Paint::harm : Paint::border;
    return is_mistaken_ || look_.is_paused ? Paint::wait : has_flag() ? Paint::accent : Paint::line;
  }

  void draw_name(Box row, const Lettering& lettering) {
    const double side = std::min({20.0, row.height, row.width < kLeastNamedTile ? row.width : row.width / 3});
    for (auto title = look_.titles.rbegin(); title != look_.titles.rend() && row.width >= side; ++title)
      title_pill(*title, false).draw(Box::around(row.take_right(side + 1).middle(), {side, side}), shapes_);
    const auto brief = cast_.short_names.find(card_.node());
    const bool is_long =
        (lettering.align == Align::left ? 0.62 : 0.85) * text_width(card_.name, lettering) > row.width &&
        card_.nodes.size() == 1;
    const UserText& name = is_long && brief != cast_.short_names.end() ? brief->second : card_.name;
    if (row.width + 4 >= kLeastNamedTile && row.height >= 14)
      shapes_.push_back(text_shape(name, row, lettering));
  }

  void draw_level(Box room) {
    const BadgeLine& line = *bar();
    if (line.count == 0) return;
    room.take_top(
        std::floor((room.height - 2) * (1 - static_cast<double>(line.count) /
                                                static_cast<double>(std::max(line.places, line.count)))));
    shapes_.push_back(box_shape(Depth::fill, room, 0,
                                line.is_full || line.kind == BadgeLine::Kind::lost_bar ? Paint::harm
                                : has_flag()                                           ? Paint::surface
                                                                                       : Paint::accent));
  }

  void draw_value(Box row) {
    if (bar() != nullptr) {
      shapes_.push_back(text_shape(bar()->value, row.take_right(32), {14, Paint::dim, false, Align::right}));
      return draw_badge_line(*bar(), row, Paint::text, shapes_);
    }
    for (BadgeLine& line : main_lines(badge_->lines, 1)) {
      for (UserText* const text : {&line.label, &line.value}) *text = cast_.shown(*text);
      draw_badge_line(without_marks(line), row, Paint::text, shapes_);
    }
  }

  void draw_view(Box row) {
    const std::ptrdiff_t seen = std::ssize(look_.together);
    shapes_.push_back(text_shape(both(count_text(seen)), row.take_right(26),
                                 {14, is_mistaken_ ? Paint::wait : Paint::dim, is_mistaken_, Align::right}));
    Box track = Box::around(row.middle(), {row.width, 8});
    const double each = track.width / static_cast<double>(cast_.members_for(look_, moment_));
    shapes_.push_back(box_shape(Depth::fill, track, 2, Paint::sunken));
    shapes_.push_back(box_shape(Depth::ink, Box::around(track.middle(), {1.5, 14}), 0, Paint::text));
    shapes_.push_back(
        box_shape(Depth::mark, track.take_left(each * static_cast<double>(reached_)), 2, colour_));
    if (seen > reached_)
      shapes_.push_back(box_shape(Depth::mark, track.take_left(each * static_cast<double>(seen - reached_)),
                                  2, Paint::wait_soft, {Paint::wait}));
  }

  const Cast& cast_;
  const Card& card_;
  const Moment& moment_;
  const NodeLook& look_;
  Paint colour_;
  Shapes& shapes_;
  const StateBadge* badge_ = nullptr;
  /// The nodes of its view that run, and that it reaches in both directions.
  std::ptrdiff_t reached_ = 0;
  bool is_mistaken_ = false;
};

}  // namespace

void draw_tile(const Cast& cast, const Card& card, const Box& box, const CardState& state, Shapes& shapes) {
  const std::size_t first = shapes.size();
  Tile(cast, card, state, shapes).draw(box);
  for (std::size_t i = first; i < shapes.size(); ++i) shapes[i].node = card.node();
}

UserText usual_state(const Frame& frame, const Cast& cast, const Moment& moment) {
  constexpr Text kInState{"{0} {1}", "{0} {1}"}, kRunning{"{} running", "{} en marcha"};
  std::map<std::string_view, std::size_t> counts;
  std::size_t running = 0, most = 0;
  const UserText* usual = nullptr;
  for (const std::size_t card : frame.cards)
    for (const NodeId node : cast.cards[card].nodes) {
      const NodeLook& look = moment.nodes[node.index()];
      if (look.status != NodeStatus::up || look.is_stopped) continue;
      ++running;
      if (look.state.empty() || ++counts[look.state.in(Language::english)] <= most) continue;
      ++most;
      usual = &look.state;
    }
  return usual != nullptr ? say(kInState, most, cast.shown(*usual)) : say(kRunning, running);
}

}  // namespace netsplit::gui::scenes
