// Where work is at some time, and how the time of a path divides.

#include <algorithm>
#include <utility>

#include "sim/causes/walk/walker.hpp"

namespace netsplit::causes {
namespace {

/// One request may set off the traffic of a whole cluster.
constexpr std::size_t kMostVisits = 4000;

/// Whether the row is a side effect, and does not carry the work on.
bool is_beside(const Row& row) {
  switch (row.kind) {
    case Row::Kind::mark:
    case Row::Kind::missing:
    case Row::Kind::closed:
    case Row::Kind::ended:
    case Row::Kind::copied: return true;
    case Row::Kind::armed: return row.timer_use() == Row::kRepeats;
    case Row::Kind::tampered: return row.tampering() == Row::kOverheard;
    case Row::Kind::wait:
    case Row::Kind::take:
    case Row::Kind::refuse: return row.is_fragment();
    default: return false;
  }
}

/// The end of the pause that stalled the row, at the latest `until`.
SimTime resumption_after(const Graph& graph, const Row& stalled, SimTime until) {
  if (const auto life = graph.lives.find(stalled.node); life != graph.lives.end())
    for (const RowId id : life->second)
      if (const Row& row = graph.rows[id]; row.record == RecordKind::resumed && row.time >= stalled.time)
        until = std::min(until, row.time);
  return until;
}

/// Work or a large message that was stalled continues after the pause, or after its sender's last timeout.
/// Returns that time up to `until`, which may be empty.
Span sending_after(const Graph& graph, const Row& stalled, SimTime until) {
  Span rest{Span::Kind::work, stalled.parent, until, until};
  if (rest.row == kNoRow) return rest;
  const Row& before = graph.rows[rest.row];
  const auto sender = before.kind == Row::Kind::take ? graph.senders.find(before.item) : graph.senders.end();
  const bool is_sent = sender != graph.senders.end();
  if (stalled.record == RecordKind::parked && (is_sent || before.kind == Row::Kind::armed))
    rest.from = resumption_after(graph, stalled, until);
  if (stalled.record == RecordKind::parked || !is_sent) return rest;
  bool was_stalled = false;
  for (const SenderPhase& phase : sender->second) {
    if (phase.from > until) break;
    const bool is_stalled = phase.state.limit == SendLimit::timeout && phase.state.fault == stalled.fault;
    if (is_stalled) rest.from = until;
    else if (was_stalled && phase.from > stalled.time) rest.from = phase.from;
    was_stalled = is_stalled;
  }
  return rest;
}

}  // namespace

/// Adds the time from a row to the next one of its path, which may be kNoRow.
void Walker::add_spans(RowId id, RowId next, SimTime until, std::vector<Span>& spans) const {
  const Row& row = at(id);
  const auto add = [&](Span::Kind kind) { spans.push_back({kind, id, row.time, until}); };
  const auto add_use = [&](Span use) {
    if (sender_in(use)) use.kind = Span::Kind::window;
    spans.push_back(use);
  };
  if (next != kNoRow && (at(next).kind == Row::Kind::connection ||
                         (at(next).kind == Row::Kind::fired && at(next).timer_use() == Row::kDeadline)))
    return spans.push_back({Span::Kind::deadline, next, row.time, until});
  switch (row.kind) {
    case Row::Kind::sent:
    case Row::Kind::delayed:
    case Row::Kind::tampered: return add(Span::Kind::transit);
    case Row::Kind::stalled: {
      const Span rest = sending_after(graph_, row, until);
      spans.push_back({Span::Kind::stalled, id, row.time, rest.from});
      if (rest.from < until) add_use(rest);
      return;
    }
    case Row::Kind::dropped: return add(Span::Kind::lost);
    case Row::Kind::wait: {
      const Resource* const resource = resource_of(id);
      return add(resource != nullptr && resource->kind == Resource::Kind::condition ? Span::Kind::condition
                                                                                    : Span::Kind::wait);
    }
    case Row::Kind::take:
      if (row.layer != kNoLayer || row.index == kProcessor) return add(Span::Kind::work);
      add_use({Span::Kind::work, id, row.time, std::min(row.until, until)});
      if (row.until < until) spans.push_back({Span::Kind::transit, id, row.until, until});
      return;
    case Row::Kind::armed: {
      const bool is_work =
          row.fault != kNoFault || (row.parent != kNoRow && at(row.parent).kind == Row::Kind::take);
      return add(is_work ? Span::Kind::work : Span::Kind::timer);
    }
    default: return add(Span::Kind::timer);
  }
}

std::vector<TimePart> Walker::parts_of(const std::vector<Span>& spans) const {
  std::vector<TimePart> parts;
  std::vector<Place> places;
  RowId last_sent = kNoRow;
  for (const Span& span : spans) {
    if (span.until == span.from) continue;
    const Place place = place_of(span);
    const auto position = static_cast<std::size_t>(std::ranges::find(places, place) - places.begin());
    if (position == places.size()) {
      places.push_back(place);
      parts.push_back({span});
    }
    TimePart& part = parts[position];
    part.time += span.length();
    // A message that is forwarded has several spans.
    const RowId sent = span.kind == Span::Kind::transit ? sending_of(span.row) : kNoRow;
    if (sent == kNoRow || std::exchange(last_sent, sent) != sent) ++part.count;
    if (span.length() > part.longest.length()) part.longest = span;
  }
  std::sort(parts.begin(), parts.end(), [](const TimePart& a, const TimePart& b) {
    return std::tie(a.time, a.longest.from, a.longest.row) > std::tie(b.time, b.longest.from, b.longest.row);
  });
  return parts;
}

std::optional<std::vector<TimePart>> Walker::time_to(RowId row, SimTime from, RowId origin) const {
  // A node measures with its own clock, which may drift.
  const Duration slack = origin == kNoRow && has_clocks_ ? (at(row).time - from) / 100 : Duration{0};
  std::vector<Span> spans;
  for (; origin == kNoRow ? at(row).time > from + slack : row > origin; row = at(row).parent) {
    const RowId parent = at(row).parent;
    if (parent == kNoRow) return {};
    if (at(parent).time != at(row).time) add_spans(parent, row, at(row).time, spans);
  }
  // A client may send before it records the operation.
  if (origin == kNoRow ? at(row).time < from - slack : row != origin && row != at(origin).parent) return {};
  return parts_of(spans);
}

/// What the work does at a row from which nothing has followed by that time.
Span Walker::open_span(RowId id, SimTime time) const {
  const Row& row = at(id);
  const bool is_on_link = row.layer == kNoLayer && row.item != kNoItem && row.index == kLink;
  const bool is_at_node = !is_on_link && (row.kind == Row::Kind::wait || row.kind == Row::Kind::take ||
                                          row.kind == Row::Kind::armed);
  if (is_at_node)
    if (const RowId stop = stop_of(row.node, row.time + Duration{1}, std::min(time, row.until));
        stop != kNoRow && stop > id)
      return {Span::Kind::lost, stop, at(stop).time, time};
  if (row.kind == Row::Kind::refuse || row.kind == Row::Kind::decide)
    return {Span::Kind::rejected, id, row.time, time};
  const bool is_message =
      row.kind >= Row::Kind::sent && row.kind <= Row::Kind::tampered && row.kind != Row::Kind::delivered;
  const bool is_open = is_at_node && row.until >= time &&
                       (row.kind != Row::Kind::take || first_child_[id] == kNoRow ||
                        at(first_child_[id]).kind == Row::Kind::resumed);
  if (!is_message && !is_open && (row.layer != kNoLayer || row.item == kNoItem))
    return {Span::Kind::nowhere, id, row.time, time};
  std::vector<Span> spans;
  add_spans(id, kNoRow, time, spans);
  return spans.back();
}

SimTime Walker::end_of(const Span& span) const {
  if (span.kind == Span::Kind::deadline) return span.until;
  if (span.kind == Span::Kind::stalled &&
      sending_after(graph_, at(span.row), span.until + Duration{1}).from == span.until)
    return span.until;
  const RowId id = span.kind == Span::Kind::work && is_beside(at(span.row)) && at(span.row).item != kNoItem &&
                           at(span.row).parent != kNoRow
                       ? at(span.row).parent
                       : span.row;
  SimTime end = span.kind != Span::Kind::transit && at(id).until >= span.until ? at(id).until : kForever;
  for (const RowId next : children(id))
    if (at(next).time >= span.until && !is_beside(at(next))) end = std::min(end, at(next).time);
  return end;
}

bool Walker::is_discard(RowId row) const {
  return at(row).kind == Row::Kind::decide && at(row).parent != kNoRow &&
         at(at(row).parent).kind == Row::Kind::resumed;
}

Span Walker::locate(RowId from, SimTime time, NodeId peer) const {
  // The first four kinds are equal: of work that is alive, the newest counts.
  const auto rank = [](const Span& span) {
    return std::pair(std::max(span.kind, Span::Kind::transit), ~span.row);
  };
  std::optional<Span> best;
  std::vector<RowId> open{from};
  for (std::size_t visited = 0; visited < std::min(open.size(), kMostVisits); ++visited) {
    const RowId id = open[visited];
    const std::size_t before = open.size();
    for (RowId child = first_child_[id]; child != kNoRow; child = next_sibling_[child]) {
      const Row& row = at(child);
      if (row.time >= time || is_beside(row)) continue;
      // The timer that began the job is armed again for the next job.
      if (id == from && row.kind == Row::Kind::armed && at(id).kind == Row::Kind::fired &&
          at(id).layer == row.layer && at(id).index == row.index)
        continue;
      if (row.kind == Row::Kind::armed && row.timer_use() == Row::kDeadline &&
          (row.until >= time || first_child_[child] == kNoRow))
        continue;
      if (id != from || peer == kNobody || row.kind != Row::Kind::sent || row.other == peer)
        open.push_back(child);
    }
    if (open.size() != before) continue;
    // The other traces of a discarded job no longer matter.
    if (is_discard(id)) return open_span(id, time);
    if (const Span span = open_span(id, time); !best || rank(span) < rank(*best)) best = span;
  }
  return best.value_or(Span{Span::Kind::nowhere, from, at(from).time, time});
}

Cause Walker::cause_of_delay(RowId from, SimTime time, NodeId peer) {
  if (time > graph_.until) return {};
  time = std::max(time, at(from).time + Duration{1});
  const Span last = locate(from, time, peer);
  if (last.kind == Span::Kind::nowhere) {
    // A handler may ignore an answer that says no, or that was damaged.
    const Cause cause = last.row == from ? Cause{} : cause_of(last.row, from + 1);
    return cause.is_found() ? cause : ending(Cause::End::gap, handler_of(last.row));
  }
  if (last.kind == Span::Kind::lost || last.kind == Span::Kind::rejected) return cause_of(last);
  std::vector<Span> spans;
  add_spans(last.row, kNoRow, time, spans);
  for (RowId row = last.row; row != from; row = at(row).parent)
    add_spans(at(row).parent, row, at(row).time, spans);
  const std::vector<TimePart> parts = parts_of(spans);
  return parts.empty() ? cause_of(last) : cause_of(parts.front());
}

}  // namespace netsplit::causes
