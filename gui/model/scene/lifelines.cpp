#include "gui/model/scene/lifelines.hpp"

#include <algorithm>
#include <iterator>

#include "gui/model/scene/cast.hpp"
#include "sim/base/invariant.hpp"

namespace netsplit::gui::scenes {
namespace {

using ArrowKind = Lifelines::Arrow::Kind;

/// By node: the entry of its point of the cut, or kNone, which is after all entries.
using CutEntries = std::vector<std::uint32_t>;

CutEntries add_events(const Recording& recording, const Cast& cast, Lifelines& lines) {
  CutEntries cuts(cast.card_of.size(), kNone);
  for (const auto& [entry, label] : recording.mark_labels) {
    const Record& mark = recording.entries[entry].record;
    if (cast.card_of[mark.node.index()] == kNone) continue;
    const std::optional<MarkLook>& look =
        cast.blueprint->protocols[mark.layer.index()]->marks[mark.index].look;
    const bool is_cut = look && look->is_cut && cuts[mark.node.index()] == kNone;
    if (is_cut) cuts[mark.node.index()] = entry;
    lines.events.push_back({mark.node, mark.time, cast.shown(label), is_cut});
  }
  return cuts;
}

ArrowKind kind_of_arrow(const Flight& flight, const CutEntries& cuts) {
  if (flight.message != nullptr && flight.message->look && flight.message->look->is_marker)
    return ArrowKind::marker;
  const bool is_sent_before = flight.begin < cuts[flight.from.index()],
             is_received_before = flight.end < cuts[flight.to.index()];
  if (flight.fate != Flight::Fate::delivered || is_sent_before == is_received_before) return ArrowKind::plain;
  return is_sent_before ? ArrowKind::in_transit : ArrowKind::backwards;
}

SimTime arrival_of(const Flight& flight, const Recording& recording) {
  if (flight.fate == Flight::Fate::delivered) return flight.ended;
  if (flight.takes > Duration{0}) return flight.sent + flight.takes;
  return flight.fate == Flight::Fate::under_way ? recording.end() + recording.longest : flight.ended;
}

}  // namespace

Lifelines::Period Lifelines::period_at(SimTime now) const {
  SimTime last = first.from;
  if (const auto next = std::ranges::upper_bound(arrows, now, {}, &Arrow::sent); next != arrows.begin())
    last = std::max(last, std::prev(next)->sent);
  if (const auto next = std::ranges::upper_bound(events, now, {}, &Event::time); next != events.begin())
    last = std::max(last, std::prev(next)->time);
  const Duration length = first.until - first.from;
  INVARIANT(length > Duration{0}, "a diagram has a period");
  const Duration shift = last <= first.until ? Duration{0} : (last - first.from) / length * length;
  return {first.from + shift, first.until + shift};
}

bool Lifelines::has(Arrow::Kind kind) const { return std::ranges::contains(arrows, kind, &Arrow::kind); }

bool Lifelines::has_cut() const { return std::ranges::any_of(events, &Event::is_cut); }

std::optional<Lifelines> lifelines_of(const Recording& recording, const Cast& cast) {
  const Scenario& scenario = cast.blueprint->scenario;
  if (!scenario.diagram) return {};
  Lifelines lines{
      .first = {kStart + scenario.diagram->from, kStart + scenario.diagram->until.value_or(scenario.length)},
      .shows_delays = scenario.diagram->shows_delays};
  const CutEntries cuts = add_events(recording, cast, lines);
  for (const Flight& flight : recording.flights) {
    // A held message goes on as a new flight.
    if (cast.use_of(flight) < MessageUse::shown || flight.fate == Flight::Fate::held) continue;
    const UserText name{recording.message_name(flight.name, Language::english),
                        recording.message_name(flight.name, Language::spanish)};
    lines.arrows.push_back({.from = flight.from,
                            .to = flight.to,
                            .sent = flight.sent,
                            .arrives = arrival_of(flight, recording),
                            .label = flight.label == kNone ? cast.shown(name) : cast.labels[flight.label],
                            .kind = kind_of_arrow(flight, cuts),
                            .is_lost = flight.fate == Flight::Fate::dropped,
                            .is_delivered = flight.fate == Flight::Fate::delivered});
  }
  return lines;
}

}  // namespace netsplit::gui::scenes
