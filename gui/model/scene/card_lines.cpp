#include "gui/model/scene/card_lines.hpp"

#include <algorithm>

#include "gui/model/badges/badge_parts.hpp"
#include "gui/model/scene/short_names.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::scenes {
namespace {

using BadgeLines = std::vector<BadgeLine>;

bool shows_marks(const BadgeLine& line, NodeId node, const CardState& state) {
  if (state.earlier == nullptr) return state.moment.has_lasting_marks;
  return std::ranges::none_of(state.earlier->state_badges[node.index()].lines, [&](const BadgeLine& other) {
    return without_marks(other) == without_marks(line);
  });
}

/// The card of several clients shows the sum of each harm, and of each count that all of them have.
BadgeLines summed_counts(const Card& card, const Moment& moment) {
  BadgeLines sums;
  for (const NodeId node : card.nodes)
    for (const BadgeLine& line : moment.state_badges[node.index()].lines) {
      const bool is_count = line.kind == BadgeLine::Kind::count && line.is_number;
      if (!is_count && (line.kind != BadgeLine::Kind::harm || line.count == 0)) continue;
      auto sum =
          std::ranges::find_if(sums, [&](const BadgeLine& other) { return other.label == line.label; });
      if (sum == sums.end()) sum = sums.insert(sum, {line.kind, line.label});
      sum->count += line.count;
      ++sum->places;
      sum->value = both(count_text(static_cast<std::int64_t>(sum->count)));
    }
  std::erase_if(sums, [&](const BadgeLine& sum) {
    return sum.kind == BadgeLine::Kind::count && sum.places < card.nodes.size();
  });
  return sums;
}

/// A small card has its main values, with their bar. A running timer takes the place of the last value.
BadgeLines few_lines(BadgeLines all, std::size_t count) {
  // A row without its table needs the table's heading.
  for (BadgeLine& line : all)
    if (line.kind == BadgeLine::Kind::value && all.front().kind == BadgeLine::Kind::heading)
      line.label = joined(all.front().label, " ", line.label);
  const auto timer =
      count == 0 ? all.end() : std::ranges::find(all, BadgeLine::Kind::timer, &BadgeLine::kind);
  BadgeLines lines = main_lines(all, count - (timer == all.end() ? 0 : 1));
  if (timer != all.end()) lines.push_back(*timer);
  const auto bar = std::ranges::find_if(all, &BadgeLine::is_bar);
  if (bar == all.end()) return lines;
  const auto labelled =
      std::ranges::find_if(lines, [&](const BadgeLine& line) { return line.label == bar->label; });
  if (labelled != lines.end()) lines.insert(labelled + 1, *bar);
  else if (lines.empty()) lines.push_back(*bar);
  return lines;
}

}  // namespace

BadgeLines card_lines(const Cast& cast, const Card& card, Form form, const CardState& state) {
  const Moment& moment = state.moment;
  const NodeLook& look = moment.nodes[card.node().index()];
  BadgeLines lines;
  if (!moment.state_badges.empty())
    lines =
        card.nodes.size() == 1 ? moment.state_badges[card.node().index()].lines : summed_counts(card, moment);
  if (card.has_view && (card.has_log || !has_view_dots(cast, form)) && !look.together.empty())
    lines.push_back({BadgeLine::Kind::count, say(kCardSees),
                     say(kOfPlaces, look.together.size(), cast.members_for(look, moment))});
  // The dots of a compact queue need its figures.
  const bool has_small_queue =
      form == Form::compact && std::ranges::contains(lines, BadgeLine::Kind::queue, &BadgeLine::kind);
  if (form > Form::compact)
    lines = few_lines(std::move(lines), form == Form::two_values ? 2 : form == Form::one_value ? 1 : 0);
  else if (card.has_log) lines = few_lines(std::move(lines), 2);
  else
    std::erase_if(
        lines, [&](const BadgeLine& line) { return line.is_summary && (line.is_bar() || !has_small_queue); });
  for (BadgeLine& line : lines) {
    if (line.shows_changes() && !shows_marks(line, card.node(), state)) line = without_marks(line);
    for (UserText* const text : {&line.label, &line.value, &line.was}) *text = cast.shown(*text);
    for (BadgeItem& entry : line.entries) {
      if (!entry.text.empty()) entry.shown = cast.shown(entry.shown.empty() ? both(entry.text) : entry.shown);
      entry.label = cast.shown(entry.label);
    }
    if (!state.colours.empty()) line.colour = state.colours[card.node().index()];
    line.has_owners = cast.has_moves;
  }
  return lines;
}

BadgeLines take_columns(BadgeLines& lines) {
  constexpr std::ptrdiff_t kMostLogRows = 4;
  if (std::ranges::count(lines, BadgeLine::Kind::log, &BadgeLine::kind) <= kMostLogRows) return {};
  BadgeLines logs = lines;
  std::erase_if(logs, [](const BadgeLine& line) { return line.kind != BadgeLine::Kind::log; });
  std::erase_if(lines, [](const BadgeLine& line) {
    return line.kind == BadgeLine::Kind::log || line.kind == BadgeLine::Kind::heading;
  });
  std::vector<std::string> names;
  for (const BadgeLine& log : logs) names.push_back(log.label.in(Language::english));
  names = short_names(std::move(names));
  for (std::size_t i = 0; i < logs.size(); ++i) logs[i].label = both(names[i]);
  return logs;
}

}  // namespace netsplit::gui::scenes
