#include "gui/model/scene/badge_shapes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

using LineKind = BadgeLine::Kind;

constexpr Lettering kLabelLetters{14, Paint::dim}, kValueLetters{16, Paint::text, true, Align::right},
    kEntryLetters{14, Paint::text, true, Align::centre},
    kFormerLetters{13, Paint::dim, false, Align::right, true};
constexpr double kValueGap = 8, kEntryGap = 3, kLogCell = 62;

bool is_list(const BadgeLine& line) { return line.kind == LineKind::log || line.kind == LineKind::set; }
double entry_width(const BadgeItem& entry) {
  return std::max(26.0, text_width(entry.shown, kEntryLetters) + 8) + kEntryGap;
}

double entries_width(const BadgeLine& line) {
  double width = 0;
  for (const BadgeItem& entry : line.entries) width += entry_width(entry);
  return width;
}

UserText label_of(const BadgeLine& line) {
  return line.earlier == 0 ? line.label : joined(line.label, " ", both(fmt::format("+{}", line.earlier)));
}

Lettering value_lettering(const BadgeLine& line, Paint ink) {
  if (line.kind == LineKind::heading || is_list(line))
    return {14, is_list(line) ? ink : Paint::dim, false, Align::right};
  Lettering lettering = kValueLetters;
  lettering.ink = line.kind == LineKind::harm ? Paint::harm : line.is_new ? Paint::accent : ink;
  return lettering;
}

void draw_bar(const BadgeLine& line, const Box& room, Shapes& shapes) {
  Box bar = Box::around(room.middle(), {room.width, std::min(6.0, room.height)});
  shapes.push_back(box_shape(Depth::fill, bar, 3, Paint::sunken));
  if (line.count == 0) return;
  bar.width = std::max(3.0, bar.width * static_cast<double>(line.count) /
                                static_cast<double>(std::max(line.places, line.count)));
  if (line.kind == LineKind::lost_bar)
    shapes.push_back(box_shape(Depth::mark, bar, 3, Paint::none, {Paint::harm, 1, Stroke::dashed}));
  else shapes.push_back(box_shape(Depth::mark, bar, 3, line.is_full ? Paint::harm : Paint::accent));
}

/// A log begins at the left, so that the logs of all nodes align. A set ends at the right, as a value does.
void draw_entries(const BadgeLine& line, Box room, Paint ink, Shapes& shapes) {
  const double needed = entries_width(line), share = std::min(1.0, room.width / needed);
  if (line.kind == LineKind::set) room = room.take_right(needed);
  for (const BadgeItem& entry : line.entries) {
    const Box box = room.take_left(entry_width(entry) * share).grown(-kEntryGap / 2);
    const bool is_added = entry.change == BadgeItem::Change::added;
    Lettering lettering = kEntryLetters;
    lettering.is_struck = entry.change == BadgeItem::Change::removed;
    lettering.ink = is_added ? Paint::accent : lettering.is_struck ? Paint::dim : ink;
    if (entry.text.empty())
      shapes.push_back(box_shape(Depth::fill, box, 5, Paint::none, {Paint::line, 1, Stroke::dashed}));
    else if (is_added) shapes.push_back(box_shape(Depth::fill, box, 5, Paint::accent_soft, {Paint::accent}));
    else if (!lettering.is_struck) shapes.push_back(box_shape(Depth::fill, box, 5, Paint::sunken));
    if (!entry.text.empty()) shapes.push_back(text_shape(entry.shown, box, lettering));
  }
}

/// The strong and the soft tone.
std::pair<Paint, Paint> term_colours(const LogCell& cell) {
  constexpr std::pair<Paint, Paint> kInTurn[] = {{Paint::side3, Paint::side3_soft},
                                                 {Paint::side1, Paint::side1_soft},
                                                 {Paint::side2, Paint::side2_soft},
                                                 {Paint::wait, Paint::wait_soft}};
  return cell.term ? kInTurn[static_cast<std::size_t>(*cell.term) % std::size(kInTurn)]
                   : std::pair{Paint::dim, Paint::sunken};
}

}  // namespace

double log_width(const LogTable& logs) {
  return kLogCell * std::clamp(static_cast<double>(logs.columns.size()), 4.0, 6.0);
}

void draw_log(const LogTable& logs, NodeId node, Box room, Shapes& shapes) {
  if (!logs.has(node) || logs.columns.empty()) return;
  const double width = std::min(kLogCell, room.width / static_cast<double>(logs.columns.size()));
  const bool is_folded = logs.columns.back().last > std::ssize(logs.columns),
             has_two_rows = room.height >= 30;
  auto column = logs.columns.begin();
  for (const LogCell& cell : logs.rows[node.index()].value_or(std::vector<LogCell>{})) {
    const auto [first, last] = *column++;
    const auto [strong, soft] = term_colours(cell);
    const Paint ink = cell.is_committed ? Paint::surface : strong;
    Box box = room.take_left(width);
    box.take_right(kEntryGap);
    shapes.push_back(cell.is_committed ? box_shape(Depth::fill, box, 6, strong)
                                       : box_shape(Depth::fill, box, 6, soft, {strong, 1.2, Stroke::dashed}));
    box = box.grown(-2);
    shapes.push_back(text_shape(both(cell.term ? fmt::to_string(*cell.term) : "…"),
                                box.take_top(box.height * (has_two_rows ? 0.56 : 1)),
                                {17, ink, true, Align::centre}));
    const std::string below = !is_folded      ? cell.content
                              : first == last ? fmt::format("#{}", first)
                                              : fmt::format("#{}–{}", first, last);
    if (has_two_rows) shapes.push_back(text_shape(both(below), box, {12, ink, false, Align::centre}));
  }
}

Point size_of(const BadgeLine& line) {
  if (line.is_bar()) return {0, 10};
  const double value = line.value.empty() ? 0 : text_width(line.value, value_lettering(line, Paint::text));
  return {text_width(label_of(line), kLabelLetters) + kValueGap + entries_width(line) + value +
              (is_list(line) ? kValueGap : 0),
          is_list(line) ? 24.0 : 20.0};
}

void draw_badge_line(const BadgeLine& line, Box room, Paint ink, Shapes& shapes) {
  if (line.is_bar()) return draw_bar(line, room, shapes);
  const double share = std::min(1.0, room.width / size_of(line).x);
  const UserText label = label_of(line);
  shapes.push_back(text_shape(label, room.take_left(share * text_width(label, kLabelLetters)),
                              {kLabelLetters.size, line.kind == LineKind::harm ? Paint::harm : Paint::dim}));
  room.take_left(share * kValueGap);
  if (!line.value.empty()) {
    const Lettering lettering = value_lettering(line, ink);
    // A box that does not change with the value keeps pages small.
    const Box box = room.take_right(line.is_new || is_list(line) ? share * text_width(line.value, lettering)
                                                                 : room.width);
    if (line.is_new)
      shapes.push_back(box_shape(Depth::fill, {box.x - 4, box.y + 1, box.width + 8, box.height - 2}, 5,
                                 Paint::accent_soft, {Paint::accent}));
    shapes.push_back(text_shape(line.value, box, lettering));
    room.take_right(share * kValueGap);
  }
  if (!line.entries.empty()) draw_entries(line, room, ink, shapes);
  else if (!line.was.empty() && text_width(line.was, kFormerLetters) <= room.width)
    shapes.push_back(text_shape(line.was, room, kFormerLetters));
}

}  // namespace netsplit::gui::scenes
