#include "gui/model/scene/card.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "gui/model/scene/badge_shapes.hpp"
#include "gui/model/scene/card_lines.hpp"
#include "gui/model/scene/cells.hpp"
#include "gui/model/scene/gauges.hpp"
#include "gui/model/scene/item_dots.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

/// By NodeRole.
constexpr Text kRoleWords[] = {{"node", "nodo"},        {"client", "cliente"}, {"balancer", "balanceador"},
                               {"service", "servicio"}, {"node", "nodo"},      {"node", "nodo"},
                               {"store", "almacén"},    {"control", "control"}};
constexpr Text kCardDown{"down", "caído"};
constexpr Text kCardShutDown{"shut down", "apagado"};
constexpr Text kCardAbsent{"absent", "ausente"};
constexpr Text kCardPaused{"paused", "en pausa"};
constexpr Text kCardSlow{"slow", "lento"};
constexpr Text kCardIntruder{"intruder", "intruso"};
constexpr Text kCardNoProcess{"no process", "sin proceso"};
constexpr Text kCardSince{"{0} at {1}", "{0} a los {1}"};
constexpr Text kPartEnded{"ended", "terminó"};

constexpr std::size_t kMostViewDots = 9;
constexpr double kViewDot = 22, kViewLabel = 36, kViewRow = 27, kPartRow = 27, kCurveRow = 26, kStateRow = 17;
constexpr double kWidestCard = 344, kLogValues = 150, kLogRow = 22, kReceiverWidth = 210;
constexpr Lettering kStateLetters{14, Paint::dim}, kPartLetters{14, Paint::text, true};

bool is_large(Form form) { return form <= Form::card; }
double padding_of(Form form) { return is_large(form) ? 11 : 6; }
double head_of(Form form) { return is_large(form) ? 44 : 24; }
Lettering name_lettering(Form form) { return {is_large(form) ? 18.0 : 15.0, Paint::text, true}; }

/// The content of one card at one moment.
class CardContent {
 public:
  CardContent(const Cast& cast, const Card& card, Form form, const CardState& state)
      : cast_(cast),
        card_(card),
        form_(form),
        state_(state),
        look_(state.moment.nodes[card.node().index()]),
        condition_(condition_of(card.node(), state.moment, cast)) {
    if (!state.moment.state_badges.empty() && card.nodes.size() == 1)
      badge_ = &state.moment.state_badges[card.node().index()];
    lines_ = card_lines(cast, card, form, state);
    columns_ = take_columns(lines_);
    for (const NodeTitle& title : look_.titles)
      if (titles_.size() < 2) titles_.push_back(title_pill(title, form < Form::token));
    // A small head has no second row for the state.
    const bool names_state = !is_large(form) && !is_wide() && form < Form::token && !lines_.empty();
    if (names_state && titles_.empty() && !condition_ &&
        (!card.host.empty() || (badge_ != nullptr && badge_->writes)) && !own_state().empty())
      titles_.push_back({own_state(), Paint::dim, Paint::sunken});
  }

  Point size() const {
    if (is_wide())
      return {head_width() + kLogValues + kLogWidth + 4 * padding_of(form_),
              (is_large(form_) ? 42 : 36) + 2 * padding_of(form_)};
    const double name = text_width(card_.name, name_lettering(form_)),
                 word = text_width(word_below(), kStateLetters);
    const auto title = [&](std::size_t i) { return i < titles_.size() ? titles_[i].size().x + 3 : 0; };
    Point size{is_large(form_) ? std::max({124.0, 48 + name + title(0), 48 + word + title(1)})
                               : 28 + name + title(0) + title(1),
               head_of(form_) + foot()};
    const auto add = [&](Point row) { size = {std::max(size.x, row.x), size.y + row.y}; };
    if (has_state_row()) add({0.8 * word, kStateRow});
    if (has_dots())
      add({kViewLabel + kViewDot * static_cast<double>(set_union(look_.together, look_.failed).size()),
           kViewRow});
    // A large card has room for a former value, or for an element that was removed.
    for (const BadgeLine& line : lines_)
      add({size_of(line, is_large(form_)).x +
               (is_large(form_) && line.shows_changes() && line.look == BadgeItem::Look::plain ? 36 : 0),
           size_of(line, is_large(form_)).y});
    if (!columns_.empty()) add(columns_size(columns_));
    for (const auto& part : card_.parts)
      if (form_ <= Form::compact)
        add({text_width(cast_.shown(both(part.first)), kPartLetters) + (is_large(form_) ? 110 : 60), 0});
    return {std::min(kWidestCard, size.x + 2 * padding_of(form_)), size.y + 2 * padding_of(form_) - 2};
  }

  Shapes draw(const Box& box) {
    shapes_.push_back(box_shape(
        Depth::card, box, is_large(form_) ? 12 : 9, condition_ ? condition_->ground : Paint::surface,
        condition_ ? Edge{condition_->ink, 1.5, Stroke::dashed} : Edge{Paint::border, 1.2}));
    Box room = box.grown(-padding_of(form_));
    room.height += 2;
    if (is_wide()) draw_across(room);
    else draw_downward(room, box);
    for (Shape& shape : shapes_) shape.node = card_.node();
    return std::move(shapes_);
  }

 private:
  void draw_downward(Box room, const Box& box) {
    draw_head(room.take_top(head_of(form_)));
    room.height -= foot();
    draw_body(room);
    if (has_curve()) draw_curve({room.x, room.bottom() + 4, room.width, kCurveRow - 7});
    if (has_log_row())
      draw_log(state_.moment.logs, card_.node(), {room.x, room.bottom() + 2, room.width, kLogRow - 4},
               shapes_);
    for (const auto& [name, since] : card_.parts)
      if (form_ <= Form::compact) draw_part(name, since, part_row(card_, box, form_, name));
  }

  void draw_across(Box room) {
    Box head = room.take_left(head_width());
    draw_head(head.take_top(head_of(form_)));
    if (!is_large(form_)) draw_state(head);
    room.take_left(padding_of(form_));
    draw_body(room.take_left(kLogValues));
    room.take_left(padding_of(form_));
    room.height -= 2;
    draw_log(state_.moment.logs, card_.node(), room, shapes_);
  }

  bool is_wide() const { return card_.has_log && form_ <= Form::compact; }
  double head_width() const {
    return (is_large(form_) ? 140 : 96) + text_width(card_.name, name_lettering(form_));
  }
  bool has_log_row() const { return card_.has_log && !is_wide() && form_ != Form::token; }
  bool is_up() const { return look_.status == NodeStatus::up; }
  bool has_flag() const { return look_.shows_flag && !look_.badge.empty(); }
  bool has_dots() const { return card_.has_view && !is_wide() && has_view_dots(cast_, form_); }
  bool has_curve() const {
    return form_ == Form::with_curve && !(card_.curve.empty() && card_.failures.empty());
  }
  bool has_state_row() const {
    return !is_large(form_) && !is_wide() && form_ != Form::token &&
           (look_.status == NodeStatus::down || look_.is_paused || condition_ ||
            (lines_.empty() && (!own_state().empty() || has_flag())));
  }
  double foot() const {
    return (has_curve() ? kCurveRow : 0) + (has_log_row() ? kLogRow : 0) +
           (form_ <= Form::compact ? kPartRow * static_cast<double>(card_.parts.size()) : 0);
  }

  UserText own_state() const {
    return cast_.shown(badge_ != nullptr && !badge_->state.empty() ? badge_->state : look_.state);
  }

  const TimerLook* ring() const {
    if (badge_ == nullptr || condition_) return nullptr;
    const auto found = std::ranges::find(badge_->timers, BadgeTimer::Kind::ring, &TimerLook::kind);
    return found == badge_->timers.end() ? nullptr : &*found;
  }

  UserText word_below() const {
    if (condition_) return condition_->words;
    if (UserText state = own_state(); !state.empty()) {
      const bool is_said =
          std::ranges::any_of(titles_, [&](const Pill& title) { return title.text == state; });
      return is_said ? UserText{} : state;
    }
    const bool is_title =
        std::ranges::any_of(look_.titles, [&](const NodeTitle& t) { return t.word == look_.badge; });
    return !has_flag() || is_title ? say(kRoleWords[static_cast<std::size_t>(card_.role)]) : look_.badge;
  }

  Paint own_colour() const {
    const Paint side = state_.colours[card_.node().index()];
    return cast_.has_moves && card_.has_items && side == Paint::accent ? owner_colour(card_.node()) : side;
  }

  void draw_icon(const Box& tile) {
    const double side = tile.width;
    if (const TimerLook* const timer = ring()) {
      draw_ring(std::chrono::duration<double>(timer->left) / timer->length, tile, Paint::wait_fill, shapes_);
      return shapes_.push_back(icon_shape(role_icon(card_.role), tile.grown(-side / 4), Paint::dim));
    }
    // A token has no room for the word of its flag.
    const bool is_pale =
        !condition_ && (card_.role == NodeRole::client ||
                        (form_ == Form::token && !state_.moment.filled_by.empty() && look_.view == kNoView));
    shapes_.push_back(box_shape(Depth::fill, tile, card_.role == NodeRole::client ? side : side / 4,
                                condition_ ? condition_->ink
                                : is_pale  ? Paint::sunken
                                           : own_colour()));
    shapes_.push_back(icon_shape(condition_ ? condition_->icon : role_icon(card_.role), tile.grown(-side / 6),
                                 is_pale ? Paint::dim : Paint::surface));
  }

  void draw_head(Box room) {
    const double side = is_large(form_) ? 39 : 22;
    const Box tile{room.x, room.y, side, side};
    room.take_left(is_large(form_) ? 48 : 28);
    draw_icon(tile);
    Box first = room.take_top(21);
    for (std::size_t i = 0; i < titles_.size(); ++i) {
      Box& row = i == 1 && is_large(form_) ? room : first;
      titles_[i].draw(Box::around(row.take_right(titles_[i].size().x).middle(), {titles_[i].size().x, 20}),
                      shapes_);
      row.take_right(3);
    }
    shapes_.push_back(text_shape(card_.name, first, name_lettering(form_)));
    if (is_large(form_)) draw_state(room.take_top(20));
  }

  void draw_state(const Box& row) {
    shapes_.push_back(
        text_shape(word_below(), row, {kStateLetters.size, condition_ ? condition_->ink : Paint::dim}));
  }

  /// Lines that no sample had make all rows a little lower, and the last of them may be left out. Items take
  /// the spare room.
  void draw_body(Box room) {
    constexpr double kLeastRowShare = 0.88;
    double needed = (has_state_row() ? kStateRow : 0) + (has_dots() ? kViewRow : 0);
    for (const BadgeLine& line : lines_) needed += size_of(line, is_large(form_)).y;
    if (!columns_.empty()) needed += columns_size(columns_).y;
    const double share = std::clamp(room.height / std::max(needed, 1.0), kLeastRowShare, 1.0),
                 spare = std::max(0.0, room.height - needed);
    const auto fits = [&](double height) { return share * height <= room.height + 1; };
    if (has_state_row() && fits(kStateRow)) draw_state(room.take_top(share * kStateRow));
    if (has_dots() && fits(kViewRow)) draw_view(room.take_top(share * kViewRow));
    if (!columns_.empty() && fits(columns_size(columns_).y))
      draw_columns(columns_, room.take_top(share * columns_size(columns_).y), shapes_);
    for (const BadgeLine& line : lines_)
      if (const double height = size_of(line, is_large(form_)).y; fits(height))
        draw_badge_line(line,
                        room.take_top(share * height + (line.kind == BadgeLine::Kind::items ? spare : 0)),
                        is_up() ? Paint::text : Paint::dim, shapes_, is_large(form_));
  }

  void draw_view(Box row) {
    if (look_.together.empty()) return;
    shapes_.push_back(text_shape(say(kCardSees), row.take_left(kViewLabel), kStateLetters));
    for (const NodeId node : set_union(look_.together, look_.failed)) {
      if (row.width < kViewDot - 1) return;
      const Box dot =
          Box::around(row.take_left(kViewDot).middle(), {kViewDot - 2, std::min(row.height, kViewDot - 2)});
      const auto name = cast_.short_names.find(node);
      const Paint ink = draw_view_dot(node, dot);
      shapes_.push_back(
          text_shape(name != cast_.short_names.end() ? name->second : both(cast_.blueprint->node_name(node)),
                     dot.grown(-1), {14, ink, true, Align::centre}));
    }
  }

  /// Returns the colour of the name in it.
  Paint draw_view_dot(NodeId node, const Box& dot) {
    const auto draw = [&](Paint fill, Edge edge, Paint ink) {
      shapes_.push_back(box_shape(Depth::fill, dot, kViewDot, fill, edge));
      return ink;
    };
    if (!contains(look_.together, node))
      return draw(Paint::none, {Paint::harm, 1, Stroke::dotted}, Paint::harm);
    if (contains(look_.doubted, node))
      return draw(Paint::wait_soft, {Paint::wait, 1, Stroke::dashed}, Paint::wait);
    return draw(state_.colours[card_.node().index()], {}, Paint::surface);
  }

  void draw_curve(const Box& box) {
    shapes_.push_back(box_shape(Depth::fill, {box.x, box.bottom(), box.width, 1}, 0, Paint::border));
    const auto add = [&](Path points, Depth depth, Paint fill, Paint ink) {
      for (Point& p : points) p = {box.x + p.x * box.width, box.bottom() - p.y * box.height};
      shapes_.push_back({.kind = Shape::Kind::curve,
                         .depth = depth,
                         .box = box,
                         .fill = fill,
                         .ink = ink,
                         .line_width = 1.5,
                         .points = std::move(points)});
    };
    add(card_.curve, Depth::fill, Paint::accent_soft, Paint::accent);
    Path failures = card_.failures;
    for (Point& p : failures) p.y /= 2;
    if (!failures.empty()) add(failures, Depth::mark, Paint::harm, Paint::none);
  }

  void draw_part(const std::string& name, SimTime since, Box row) {
    const auto part = std::ranges::find(badge_->parts, name, &BadgePart::name);
    const bool exists = part != badge_->parts.end(), has_failed = !exists || part->has_failed;
    if (!exists && state_.moment.time <= since) return;
    row = Box::around(row.middle(), {row.width - 2 * padding_of(form_), kPartRow - 3});
    if (exists && !part->parent.empty()) {
      const Box indent = row.take_left(14);
      shapes_.push_back(path_shape(
          {{indent.x + 6, indent.y - 3}, {indent.x + 6, indent.middle().y}, {row.x, indent.middle().y}},
          {Paint::line, 1.5}));
      shapes_.back().depth = Depth::mark;
    }
    shapes_.push_back(
        has_failed ? box_shape(Depth::fill, row, 12, Paint::harm_soft, {Paint::harm, 1, Stroke::dashed})
                   : box_shape(Depth::fill, row, 12, Paint::canvas));
    shapes_.push_back(icon_shape(has_failed ? Icon::cross : Icon::process,
                                 row.take_left(row.height).grown(-3),
                                 has_failed ? Paint::harm : state_.colours[card_.node().index()]));
    row.take_right(8);
    const UserText state = exists && part->count != 1 ? both(fmt::format("× {}", part->count))
                           : !is_large(form_)         ? UserText{}
                                                      : say(exists ? part->state : kPartEnded);
    if (!state.empty())
      shapes_.push_back(text_shape(state, row.take_right(text_width(state, kStateLetters)),
                                   {14, has_failed ? Paint::harm : Paint::dim, false, Align::right}));
    shapes_.push_back(
        text_shape(cast_.shown(both(name)), row, {14, has_failed ? Paint::harm : Paint::text, true}));
  }

  const Cast& cast_;
  const Card& card_;
  Form form_;
  const CardState& state_;
  const NodeLook& look_;
  std::optional<Condition> condition_;
  /// Null for folded clients, and in a run without badges.
  const StateBadge* badge_ = nullptr;
  std::vector<BadgeLine> lines_, columns_;
  std::vector<Pill> titles_;
  Shapes shapes_;
};

}  // namespace

std::optional<Condition> condition_of(NodeId node, const Moment& moment, const Cast& cast) {
  const NodeLook& look = moment.nodes[node.index()];
  if (look.status == NodeStatus::absent)
    return Condition{say(kCardAbsent), Icon::off, Paint::dim, Paint::canvas};
  std::optional<Condition> found;
  if (look.is_stopped) found = {say(kCardNoProcess), Icon::off, Paint::dim, Paint::canvas};
  for (const Band& band : cast.bands) {
    if (band.begin > moment.time) break;
    if (band.kind == Band::Kind::crashed && band.node == node && look.status == NodeStatus::down) {
      const UserText since = short_time(band.begin);
      if (band.fault == kNoFault) found = {say(kCardShutDown), Icon::off, Paint::dim, Paint::canvas};
      else found = {say(kCardSince, say(kCardDown), since), Icon::crash, Paint::harm, Paint::harm_soft};
    }
    if (found || band.kind != Band::Kind::fault || band.end <= moment.time ||
        band.fault.index() >= cast.blueprint->steps.size())
      continue;
    const Verb& verb = cast.blueprint->step(band.fault).verb;
    if (effect_of(verb) == VerbEffect::slows_nodes &&
        contains(resolved_at(band.fault, band.occurrence, *cast.blueprint).nodes, node))
      found = {say(kCardSlow), Icon::slow, Paint::wait, Paint::surface};
    if (const auto* const intrude = std::get_if<verbs::Intrude>(&verb);
        intrude != nullptr && intrude->by == node)
      found = {say(kCardIntruder), Icon::search, Paint::harm, Paint::surface};
  }
  if (look.is_paused) return Condition{say(kCardPaused), Icon::pause, Paint::wait, Paint::wait_soft};
  return found;
}

Pill title_pill(const NodeTitle& title, bool has_word) {
  const Pill pill{title.word, title.is_unique ? Paint::surface : Paint::text,
                  title.is_unique ? Paint::text : Paint::sunken};
  return has_word ? pill : Pill{{}, pill.ink, pill.fill, Paint::none, Icon::leader};
}

Point card_size(const Cast& cast, const Card& card, Form form, const CardState& state) {
  return CardContent(cast, card, form, state).size();
}

std::vector<Point> card_sizes(const Cast& cast, Form form) {
  std::vector<Point> of_group(cast.blueprint->scenario.groups.size());
  for (const auto& moment : cast.samples) {
    const CardState state{*moment, {}};
    for (const Card& card : cast.cards) {
      const Point size = card_size(cast, card, form, state);
      Point& most = of_group[card.group.index()];
      most = {std::max(most.x, size.x), std::max(most.y, size.y)};
    }
  }
  std::vector<Point> sizes;
  for (const Card& card : cast.cards) {
    Point& size = sizes.emplace_back(of_group[card.group.index()]);
    // Cards that stand in one column are equally wide.
    for (const Card& other : cast.cards)
      if ((other.role == card.role && other.tier == card.tier) ||
          (cast.has_machines && !card.host.empty() && !other.host.empty()))
        size.x = std::max(size.x, of_group[other.group.index()].x);
    // A single receiver faces a column of senders, so it is high and narrow.
    if (card.is_receiver && form <= Form::compact &&
        std::ranges::count_if(cast.cards, &Card::is_receiver) == 1)
      size = {std::min(size.x, kReceiverWidth), size.y * std::max(1.0, size.x / kReceiverWidth)};
  }
  return sizes;
}

Shapes card_shapes(const Cast& cast, const Card& card, const Box& box, Form form, const CardState& state) {
  return CardContent(cast, card, form, state).draw(box);
}

Box part_row(const Card& card, const Box& box, Form form, const std::string& part) {
  const auto found = std::ranges::find_if(card.parts, [&](const auto& one) { return one.first == part; });
  if (form > Form::compact || found == card.parts.end()) return box;
  return {box.x,
          box.bottom() - padding_of(form) + 3 - kPartRow * static_cast<double>(card.parts.end() - found),
          box.width, kPartRow};
}

bool has_view_dots(const Cast& cast, Form form) {
  constexpr double kWidestInDot = 28;
  return form <= Form::compact && !cast.seen.empty() && cast.seen.size() <= kMostViewDots &&
         std::ranges::all_of(cast.short_names, [](const auto& name) {
           return text_width(name.second, {14, Paint::text, true}) <= kWidestInDot;
         });
}

UserText short_time(SimTime t) {
  const auto seconds = std::chrono::floor<std::chrono::seconds>(t - kStart);
  return duration_text(seconds.count() >= 100 ? Duration{seconds} : to_three_digits(t - kStart));
}

Icon role_icon(NodeRole role) {
  constexpr Icon kByRole[] = {Icon::member, Icon::client,  Icon::balancer, Icon::service,
                              Icon::member, Icon::runtime, Icon::store,    Icon::registry};
  return kByRole[static_cast<std::size_t>(role)];
}

}  // namespace netsplit::gui::scenes
