#include "gui/model/scene/writes_bar.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Text kWritesRange{"writes 1–{}", "escrituras 1–{}"},
    kWritesCount{"{0} {0:write|writes}", "{0} {0:escritura|escrituras}"},
    kWritesNew{"{} new", "{0} {0:nueva|nuevas}"}, kWritesOnlyHere{"{} only here", "{} solo aquí"},
    kWritesLost{"{} lost", "{0} {0:perdida|perdidas}"}, kWritesMissing{"{} missing", "{0:falta|faltan} {0}"};
/// A bar has so many lengths, because a page stores each of them.
constexpr double kWritesSteps = 60;
/// The longest bar leaves this share of its room for the number of a short part.
constexpr double kBesideLongestBar = 0.16;
constexpr double kWritesGap = 3, kWritesCaption = 19, kThinBar = 10;
constexpr Lettering kWritesLetters{15, Paint::dim, false, Align::centre};

std::string writes_figure(std::uint64_t count) { return count_text(static_cast<std::int64_t>(count)); }

Paint soft_tone(Paint colour) {
  constexpr std::pair<Paint, Paint> kTones[] = {{Paint::side1, Paint::side1_soft},
                                                {Paint::side2, Paint::side2_soft},
                                                {Paint::side3, Paint::side3_soft}};
  for (const auto& [strong, soft] : kTones)
    if (strong == colour) return soft;
  return Paint::accent_soft;
}

/// The two parts of a bar.
struct WritesParts {
  std::uint64_t common = 0, rest = 0;
  UserText words{};
  Paint colour = Paint::none;
};

WritesParts parts_of(const WritesLook& writes, Paint colour) {
  if (writes.is_dropping)
    return {writes.dropped_after, writes.dropped, say(kWritesLost, writes_figure(writes.dropped)),
            Paint::harm};
  const std::uint64_t rest = writes.length - writes.everywhere;
  if (writes.only_here > 0 && (writes.is_alone || !writes.is_source))
    return {writes.length - writes.only_here, writes.only_here,
            say(kWritesOnlyHere, writes_figure(writes.only_here)),
            colour == Paint::accent ? Paint::wait : colour};
  if (rest > 0) return {writes.everywhere, rest, say(kWritesNew, writes_figure(rest)), colour};
  if (writes.missing > 0)
    return {writes.length, 0, say(kWritesMissing, writes_figure(writes.missing)), Paint::dim};
  return {writes.length};
}

/// The number stands in its part if it fits, and else beside it.
void label_rest(const WritesParts& parts, const Box& part, Box beside, Shapes& shapes) {
  if (parts.words.empty()) return;
  const Lettering inside{15, Paint::surface, true, Align::centre};
  if (0.8 * text_width(parts.words, inside) + 8 <= part.width)
    return shapes.push_back(text_shape(parts.words, part.grown(-3), inside));
  beside.take_left(kWritesGap);
  const bool fits = 0.8 * text_width(parts.words, inside) <= beside.width;
  if (fits || parts.rest > 0)
    shapes.push_back(
        text_shape(fits ? parts.words : both(writes_figure(parts.rest)), beside, {15, parts.colour, true}));
}

}  // namespace

Point writes_size(const WritesLook& writes) {
  const WritesParts parts = parts_of(writes, Paint::accent);
  return {0.85 * (text_width(say(kWritesCount, writes_figure(writes.length)), {14}) +
                  text_width(parts.words, {14, Paint::text, true})) +
              10,
          kWritesCaption + kThinBar + 2};
}

void draw_writes(const WritesLook& writes, Box room, WritesStyle style, Paint colour, Shapes& shapes) {
  const WritesParts parts = parts_of(writes, colour);
  if (style == WritesStyle::captioned) {
    Box row = room.take_top(kWritesCaption);
    const UserText count = say(kWritesCount, writes_figure(writes.length));
    const Lettering right{14, parts.colour, true, Align::right};
    const double own = text_width(parts.words, right);
    if (own > 0)
      shapes.push_back(
          text_shape(parts.words, row.take_right(row.width * own / (own + text_width(count, {14}))), right));
    shapes.push_back(text_shape(count, row, {14, Paint::dim}));
    room.height = std::min(room.height, kThinBar);
  }
  const double whole = room.width * (style == WritesStyle::captioned ? 1 : 1 - kBesideLongestBar);
  const auto width_of = [&](std::uint64_t count) {
    const double share =
        static_cast<double>(count) / static_cast<double>(std::max<std::uint64_t>(writes.longest, 1));
    return whole * std::round(share * kWritesSteps) / kWritesSteps;
  };
  const double radius = std::min(6.0, room.height / 3);
  const Box common = room.take_left(std::max(width_of(parts.common) - kWritesGap, kWritesGap));
  room.take_left(kWritesGap);
  const Box rest = room.take_left(parts.rest == 0 ? 0 : std::max(width_of(parts.rest), kWritesGap));
  shapes.push_back(
      box_shape(Depth::fill, common, radius, style == WritesStyle::labelled ? Paint::sunken : Paint::border));
  const bool is_pale = style == WritesStyle::plain && !writes.is_dropping;
  if (parts.rest > 0)
    shapes.push_back(box_shape(Depth::fill, rest, radius, is_pale ? soft_tone(parts.colour) : parts.colour,
                               {parts.colour}));
  // Writes that only this follower has are at risk, so they get their number in a thin bar too.
  if (style == WritesStyle::plain && (writes.is_dropping || (writes.only_here > 0 && !writes.is_source)))
    label_rest(parts, {}, Box::around(room.middle(), {room.width, kWritesCaption}), shapes);
  if (style != WritesStyle::labelled) return;
  const UserText range = say(kWritesRange, writes_figure(parts.common));
  if (parts.common > 0 && 0.85 * text_width(range, kWritesLetters) <= common.width)
    shapes.push_back(text_shape(range, common, kWritesLetters));
  label_rest(parts, rest, room, shapes);
}

}  // namespace netsplit::gui::scenes
