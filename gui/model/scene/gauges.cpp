#include "gui/model/scene/gauges.hpp"

#include <algorithm>
#include <cmath>
#include <numbers>

#include "gui/model/badges/badge_parts.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Text kWorkerFree{"free", "libre"}, kWorkerPaused{"paused", "en pausa"},
    kRefusedNow{"{} refused", "{0} {0:rechazada|rechazadas}"},
    kRefusedEarlier{"{} refused earlier", "{0} {0:rechazada|rechazadas} antes"},
    kDotScale{"● = {}", "● = {}"};
constexpr std::uint64_t kMostDots = 50;
constexpr double kLargeDot = 16, kSmallDot = 7.5, kQueueText = 21, kWorkerColumn = 76, kServedColumn = 62,
                 kDotMargin = 4;

struct Dots {
  Dots(const QueueLook& queue, bool is_large) {
    const std::uint64_t most = std::max(queue.length, queue.places);
    while (most > kMostDots * each) each *= 10;
    all = (most + each - 1) / each;
    taken = (queue.length + each - 1) / each;
    columns = is_large ? 10 : queue.places > 0 && all <= 20 ? 15 : 25;
    rows = queue.places == 0 ? kMostDots / columns : (all + columns - 1) / columns;
    INVARIANT(taken <= all && all <= rows * columns, "each dot has a slot");
  }
  /// A dot stands for `each` items.
  std::uint64_t each = 1, all = 0, taken = 0, columns = 0, rows = 0;
};

/// Slots fill from the exit, at the right. Messages that a node holds back have no exit.
void draw_dots(const QueueLook& queue, const Dots& dots, const Box& room, Shapes& shapes) {
  const double pitch =
      std::min(room.height / static_cast<double>(dots.rows), room.width / static_cast<double>(dots.columns));
  const bool is_held = queue.workers == 0;
  for (std::uint64_t i = 0; i < dots.all; ++i) {
    const std::uint64_t column = i / dots.rows;
    const double x = pitch * (static_cast<double>(column) + 0.5);
    const Box dot = Box::around({is_held ? room.x + x : room.right() - x,
                                 room.middle().y + pitch * (static_cast<double>(i % dots.rows) + 0.5 -
                                                            static_cast<double>(dots.rows) / 2)},
                                {0.76 * pitch, 0.76 * pitch});
    shapes.push_back(i < dots.taken
                         ? box_shape(Depth::mark, dot, pitch, is_held ? Paint::wait_fill : Paint::accent)
                         : box_shape(Depth::mark, dot, pitch, Paint::none, {Paint::line, pitch / kLargeDot}));
  }
}

UserText queue_figure(std::uint64_t count) { return both(count_text(static_cast<std::int64_t>(count))); }

void draw_worker(const QueueLook& queue, Box room, Shapes& shapes) {
  constexpr Lettering kBelow{14, Paint::dim, false, Align::centre};
  room = Box::around(room.middle(), {room.width, std::min(56.0, room.height)});
  Box served = room.take_right(kServedColumn);
  const Box ring = Box::around(room.take_top(room.height - 18).middle(), {34, 34});
  draw_ring(std::min(1.0, static_cast<double>(queue.in_service) / static_cast<double>(queue.workers)), ring,
            Paint::accent, shapes);
  if (queue.in_service == 1) shapes.push_back(box_shape(Depth::mark, ring.grown(-10), 9, Paint::accent));
  if (queue.in_service > 1)
    shapes.push_back(
        text_shape(queue_figure(queue.in_service), ring.grown(-5), {14, Paint::accent, true, Align::centre}));
  for (const double x : {ring.x - 4, ring.right() + 14}) {
    shapes.push_back(arrow_shape({{x - 8, ring.middle().y}, {x, ring.middle().y}}, Paint::line));
    shapes.back().depth = Depth::mark;
  }
  const Text& working = queue.in_service > 0 ? kInServiceLabel : kWorkerFree;
  shapes.push_back(text_shape(say(queue.is_paused ? kWorkerPaused : working), room, kBelow));
  shapes.push_back(text_shape(queue_figure(queue.served), served.take_top(served.height - 18),
                              {20, Paint::text, true, Align::centre}));
  shapes.push_back(text_shape(say(kServedLabel), served, kBelow));
}

void draw_refusals(const QueueLook& queue, Box row, Shapes& shapes) {
  if (queue.refused == 0) return;
  if (queue.is_refusing)
    Pill{{}, Paint::surface, Paint::harm, Paint::none, Icon::cross}.draw(
        Box::around(row.take_left(24).middle(), {17, 17}), shapes);
  shapes.push_back(
      text_shape(say(queue.is_refusing ? kRefusedNow : kRefusedEarlier, queue_figure(queue.refused)), row,
                 {14, queue.is_refusing ? Paint::harm : Paint::dim, queue.is_refusing}));
}

}  // namespace

Point queue_size(const BadgeLine& line, bool is_large) {
  const Dots dots(line.queue, is_large);
  const auto rows = static_cast<double>(dots.rows);
  if (!is_large)
    return {(line.queue.places > 20 ? 160.0 : 120.0) + (dots.each > 1 ? 56 : 0),
            std::max(dots.each > 1 ? 16.0 : 0.0, kSmallDot * rows + 1)};
  return {kLargeDot * static_cast<double>(dots.columns) + 2 * kDotMargin + kWorkerColumn + kServedColumn,
          std::max(56.0, kLargeDot * rows + 2 * kDotMargin) + 2 * kQueueText};
}

void draw_queue(const BadgeLine& line, Box room, bool is_large, Shapes& shapes) {
  const QueueLook& queue = line.queue;
  const Dots dots(queue, is_large);
  const UserText scale = say(kDotScale, dots.each);
  const auto draw_scale = [&](Box& row) {
    if (dots.each > 1)
      shapes.push_back(text_shape(scale, row.take_right(text_width(scale, {14}) + 3),
                                  {14, Paint::dim, false, Align::right}));
  };
  if (!is_large) {
    draw_scale(room);
    if (queue.places == 0 && queue.workers > 0)
      shapes.push_back(box_shape(Depth::fill, room, 4, Paint::canvas));
    return draw_dots(queue, dots, room, shapes);
  }
  Box head = room.take_top(kQueueText);
  draw_scale(head);
  const bool is_full = queue.places != 0 && queue.length >= queue.places;
  shapes.push_back(
      text_shape(joined(line.value, " ", line.label), head, {16, is_full ? Paint::harm : Paint::text, true}));
  Box slots = room.take_top(room.height - kQueueText);
  draw_worker(queue, slots.take_right(kWorkerColumn + kServedColumn), shapes);
  slots = Box::around(
      slots.middle(),
      {slots.width, std::min(slots.height, kLargeDot * static_cast<double>(dots.rows) + 2 * kDotMargin)});
  shapes.push_back(box_shape(Depth::fill, slots, 8, queue.length > 0 ? Paint::accent_soft : Paint::canvas));
  draw_dots(queue, dots, slots.grown(-kDotMargin), shapes);
  room.take_top(3);
  draw_refusals(queue, room, shapes);
}

void draw_tally(const BadgeLine& line, const Box& room, Shapes& shapes) {
  const double each = room.width / static_cast<double>(std::max(line.places, line.needed)),
               gap = std::min(2.0, each / 4);
  const Paint too_few = line.is_full ? Paint::harm : Paint::wait_fill;
  const Paint fill = line.count >= line.needed ? Paint::side2 : too_few;
  for (std::uint64_t i = 0; i < std::max(line.places, line.needed); ++i) {
    const Box box =
        Box::around({room.x + each * (static_cast<double>(i) + 0.5), room.middle().y}, {each - 2 * gap, 7});
    shapes.push_back(i < line.count ? box_shape(Depth::fill, box, 2, fill)
                                    : box_shape(Depth::fill, box, 2, Paint::sunken, {Paint::border}));
  }
  shapes.push_back(box_shape(
      Depth::mark,
      Box::around({room.x + each * static_cast<double>(line.needed), room.middle().y}, {2, room.height}), 0,
      Paint::text));
}

void draw_timer_bar(double share, Box bar, Shapes& shapes) {
  shapes.push_back(box_shape(Depth::fill, bar, bar.height, Paint::sunken, {Paint::border}));
  if (share > 0)
    shapes.push_back(box_shape(Depth::mark, bar.take_right(share * bar.width), bar.height, Paint::wait_fill));
}

void draw_ring(double share, const Box& square, Paint ink, Shapes& shapes) {
  constexpr int kPieces = 24;
  const double width = std::max(3.0, square.width / 9), radius = (square.width - width) / 2;
  shapes.push_back(
      box_shape(Depth::fill, square.grown(-width / 2), radius, Paint::none, {Paint::border, width}));
  if (share <= 0) return;
  Path arc;
  for (int i = 0; i <= std::ceil(share * kPieces); ++i) {
    const double angle = 2 * std::numbers::pi * i / kPieces;
    arc.push_back(
        {square.middle().x - radius * std::sin(angle), square.middle().y - radius * std::cos(angle)});
  }
  shapes.push_back(path_shape(std::move(arc), {ink, width}));
  shapes.back().depth = Depth::mark;
}

}  // namespace netsplit::gui::scenes
