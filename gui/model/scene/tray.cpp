#include "gui/model/scene/tray.hpp"

#include <algorithm>
#include <map>

#include "gui/model/badges/badge_parts.hpp"
#include "gui/model/scene/badge_shapes.hpp"
#include "gui/model/scene/gauges.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

constexpr Text kTrayTitle{"On no node: {0} {1}", "En ningún nodo: {0} {1}"},
    kPhaseLeft{"{0} of {1} left", "quedan {0} de {1}"}, kPhaseLater{"then {}", "después, {}"};

struct LastHome {
  const ResidentLook* resident;
  std::size_t node;
  std::uint32_t life;
  /// The first sample in which its node ran without it.
  SimTime missed = kForever;

  bool stands_at(const Moment& moment) const {
    return moment.nodes[node].runs() && moment.nodes[node].incarnation == life;
  }
};

/// A resident that leaves a running node has stopped or moved by itself, unless that node is shutting down.
void follow_residents(const Moment& moment, std::map<std::string_view, LastHome>& homes) {
  constexpr Duration kLongestShutdown = std::chrono::seconds{10};
  for (auto& [key, home] : homes) home.missed = std::min(home.missed, moment.time);
  std::erase_if(homes, [&](const auto& home) {
    return home.second.stands_at(moment) && moment.time - home.second.missed > kLongestShutdown;
  });
  for (std::size_t n = 0; n < moment.state_badges.size(); ++n)
    for (const ResidentLook& one : moment.state_badges[n].residents)
      if (moment.nodes[n].runs())
        homes.insert_or_assign(one.key, LastHome{&one, n, moment.nodes[n].incarnation});
}

/// A node that went down since `before` may have got residents that no sample has seen.
void add_last_states(const Moment& before, const Moment& moment,
                     std::map<std::string_view, LastHome>& homes) {
  for (std::size_t n = 0; n < moment.state_badges.size(); ++n)
    for (const ResidentLook& one : moment.state_badges[n].residents)
      if (before.nodes[n].runs() && !moment.nodes[n].runs())
        homes.insert_or_assign(one.key, LastHome{&one, n, kNone});
}

void draw_phases(const TimerLook& timer, const Cast& cast, Box room, Shapes& shapes) {
  const double width = room.width / static_cast<double>(1 + timer.before.size() + timer.after.size());
  const auto draw = [&](const UserText& label, const UserText& below, double share, bool is_running) {
    Box box = room.take_left(width).take_left(width - 6);
    shapes.push_back(text_shape(cast.shown(without_article(label)), box.take_top(22),
                                {14, is_running ? Paint::text : Paint::dim, is_running}));
    draw_timer_bar(share, box.take_top(14), shapes);
    shapes.push_back(
        text_shape(below, box.take_top(24), {14, is_running ? Paint::wait : Paint::dim, is_running}));
  };
  const BadgeLine line = timer_line(timer);
  for (const BadgeTimer::Phase& phase : timer.before) draw(say(phase.label), both(phase.length), 0, false);
  draw(timer.label, say(kPhaseLeft, line.value, time_left_text(timer.length)),
       static_cast<double>(line.count) / static_cast<double>(line.places), true);
  for (const BadgeTimer::Phase& phase : timer.after)
    draw(say(phase.label), say(kPhaseLater, both(phase.length)), 1, false);
}

}  // namespace

Tray tray_at(const Moment& moment, const Cast& cast) {
  Tray tray;
  std::map<std::string_view, LastHome> homes;
  if (std::ranges::all_of(moment.nodes,
                          [](const NodeLook& look) { return look.runs() && look.incarnation == 0; }))
    return tray;
  const Moment* before = cast.samples.front().get();
  const auto follow = [&](const Moment& next) {
    add_last_states(*before, next, homes);
    follow_residents(next, homes);
    for (const StateBadge& badge : next.state_badges)
      if (!badge.residents_noun.empty()) tray.noun = badge.residents_noun;
    before = &next;
  };
  for (const auto& sample : cast.samples)
    if (sample->time < moment.time) follow(*sample);
  follow(moment);
  for (const auto& [key, home] : homes) {
    if (home.stands_at(moment)) continue;
    tray.residents.push_back(*home.resident);
    if (home.life != kNone) tray.residents.back().value = {};
  }
  std::ranges::sort(tray.residents, is_named_before);
  return tray;
}

const TimerLook* awaited_timer(const Moment& moment) {
  const TimerLook* first = nullptr;
  for (const StateBadge& badge : moment.state_badges)
    for (const TimerLook& timer : badge.timers)
      if (timer.kind == BadgeTimer::Kind::awaited && (first == nullptr || timer.left < first->left))
        first = &timer;
  return first;
}

void draw_tray(const Tray& tray, const Moment& moment, const Cast& cast, const Box& box, Shapes& shapes) {
  constexpr double kResidentGap = 12;
  if (tray.residents.empty()) return;
  shapes.push_back(box_shape(Depth::frame, box, 12, Paint::surface, {Paint::wait_fill, 1.8, Stroke::dashed}));
  Box room = Box::around(box.middle(), {box.width - 24, box.height - 12});
  if (const TimerLook* const timer = awaited_timer(moment))
    draw_phases(*timer, cast, room.take_right(std::min(380.0, room.width / 2)), shapes);
  room.take_right(kResidentGap);
  const std::size_t count = tray.residents.size();
  shapes.push_back(text_shape(say(kTrayTitle, count, without_article(noun_for(count, tray.noun))),
                              room.take_top(27), {16, Paint::wait, true}));
  room = room.take_top(28);
  std::vector<BadgeLine> whole;
  BadgeLine names{.kind = BadgeLine::Kind::set, .look = BadgeItem::Look::homeless};
  double needed = 0;
  for (const ResidentLook& one : tray.residents) {
    whole.push_back(resident_line(one, tray.noun, names.look));
    whole.back().label = cast.shown(whole.back().label);
    needed += size_of(whole.back(), true).x + kResidentGap;
    names.entries.push_back({.shown = cast.shown(both(one.name)), .look = names.look});
  }
  if (needed > room.width) return draw_badge_line(names, room, Paint::text, shapes);
  for (const BadgeLine& line : whole) {
    draw_badge_line(line, room.take_left(size_of(line, true).x), Paint::text, shapes, true);
    room.take_left(kResidentGap);
  }
}

}  // namespace netsplit::gui::scenes
