// The walk from an effect towards the past.

#include <algorithm>
#include <array>
#include <utility>

#include "sim/base/connection_end.hpp"
#include "sim/causes/walk/walker.hpp"

namespace netsplit::causes {
namespace {

/// Two nodes that answer each other for ever make a path without a beginning.
constexpr int kLongestPath = 1000;

bool begins_path(const Row& row) {
  return row.parent == kNoRow || row.kind == Row::Kind::invoked ||
         (row.kind == Row::Kind::fired && row.timer_use() == Row::kRepeats);
}

bool begins_handler(const Row& row) {
  return row.kind <= Row::Kind::call || row.kind == Row::Kind::delivered || row.kind == Row::Kind::fired ||
         row.kind == Row::Kind::connection;
}

bool is_stop(RecordKind kind) {
  return kind == RecordKind::crashed || kind == RecordKind::left || kind == RecordKind::stopped_above;
}

bool is_start(RecordKind kind) {
  return kind == RecordKind::restarted || kind == RecordKind::joined || kind == RecordKind::started_above;
}

}  // namespace

Walker::Walker(const Simulation& simulation, const Story& story)
    : Walker(simulation, story, *story.graph()) {}

Walker::Walker(const Simulation& simulation, const Story& story, const Graph& graph)
    : blueprint_(simulation.blueprint()),
      story_(story),
      graph_(graph),
      has_clocks_(simulation.nodes().has_clocks()),
      first_child_(graph_.rows.size(), kNoRow),
      next_sibling_(graph_.rows.size(), kNoRow),
      of_item_(graph_.items.size()),
      sent_to_(blueprint_.scenario.node_count()) {
  for (RowId id = graph_.rows.size(); id-- > 0;)
    if (const RowId parent = at(id).parent; parent != kNoRow)
      next_sibling_[id] = std::exchange(first_child_[parent], id);
  for (RowId id = 0; id < graph_.rows.size(); ++id) {
    const Row& row = at(id);
    if (row.item != kNoItem) of_item_[row.item].push_back(id);
    if (row.kind == Row::Kind::closed) closings_[row.lane()].push_back(id);
    if (row.kind == Row::Kind::sent && !graph_.versions.empty()) sent_to_[row.other.index()].push_back(id);
  }
}

const Resource* Walker::resource_of(RowId id) const {
  const Row& row = at(id);
  if (row.item == kNoItem || row.layer == kNoLayer || row.kind >= Row::Kind::wrote) return nullptr;
  return &blueprint_.protocols[row.layer.index()]->resources[row.index];
}

const Stored* Walker::stored_of(RowId id) const {
  const Row& row = at(id);
  return row.kind < Row::Kind::wrote ? nullptr : &blueprint_.protocols[row.layer.index()]->stored[row.index];
}

std::string_view Walker::item_name(RowId row) const {
  constexpr std::array kOfEngine{"link", "lane", "cpu"};
  if (const Resource* const resource = resource_of(row)) return resource->name;
  if (const Stored* const stored = stored_of(row)) return stored->name;
  return at(row).item == kNoItem ? "" : kOfEngine.at(at(row).index);
}

RowId Walker::sending_of(RowId row) const {
  for (; row != kNoRow && at(row).kind != Row::Kind::sent; row = at(row).parent)
    if (at(row).kind == Row::Kind::invoked ||
        (at(row).kind == Row::Kind::armed && at(row).timer_use() != Row::kPlain))
      return kNoRow;
  return row;
}

Walker::Place Walker::place_of(const Span& span) const {
  const Row& row = at(span.row);
  if (span.kind == Span::Kind::transit)
    if (const RowId id = sending_of(span.row); id != kNoRow) {
      const GroupId from = blueprint_.group_of[at(id).node.index()],
                    to = blueprint_.group_of[at(id).other.index()];
      return {static_cast<int>(span.kind), "", std::min(from, to), std::max(from, to)};
    }
  if (span.kind == Span::Kind::transit || row.node == kNobody)
    return {static_cast<int>(span.kind), "", {}, {}};
  const bool is_timer = row.kind == Row::Kind::armed || row.kind == Row::Kind::fired;
  return {static_cast<int>(span.kind),
          is_timer ? blueprint_.protocols[row.layer.index()]->timers[row.index] : item_name(span.row),
          blueprint_.group_of[row.node.index()],
          {}};
}

std::vector<RowId> Walker::children(RowId row) const {
  std::vector<RowId> all;
  for (RowId child = first_child_[row]; child != kNoRow; child = next_sibling_[child]) all.push_back(child);
  return all;
}

RowId Walker::origin_of(RowId row) const {
  for (int steps = 0; steps < kLongestPath && !begins_path(at(row)); ++steps) row = at(row).parent;
  return row;
}

RowId Walker::handler_of(RowId row) const {
  while (!begins_handler(at(row)) && at(row).parent != kNoRow) row = at(row).parent;
  return row;
}

Cause Walker::after(const Stage& stage, Cause cause) {
  const bool repeats = !cause.stages.empty() && cause.stages.front().span.row == stage.span.row &&
                       cause.stages.front().role <= Stage::Role::span;
  if (repeats) cause.stages.front() = stage;
  else cause.stages.insert(cause.stages.begin(), stage);
  return cause;
}

Cause Walker::cause_of(RowId row, RowId origin) {
  const Descent descent(depth_);
  if (descent.is_too_deep()) return ending(Cause::End::gap, handler_of(row));
  for (int steps = 0;; row = at(row).parent) {
    if (auto cause = trouble_at(row)) return std::move(*cause);
    const bool is_last =
        origin == kNoRow ? begins_path(at(row)) : at(row).parent == kNoRow || at(row).parent < origin;
    if (is_last || ++steps == kLongestPath) break;
  }
  const bool is_timer = at(row).kind == Row::Kind::armed || at(row).kind == Row::Kind::fired;
  const bool repeats = is_timer && at(row).timer_use() == Row::kRepeats;
  const bool is_cut =
      at(row).parent == kNoRow && at(row).kind != Row::Kind::step && !repeats && graph_.from != kStart;
  return is_cut ? Cause{} : ending(Cause::End::source, row);
}

std::optional<Cause> Walker::trouble_at(RowId id) {
  const Row& row = at(id);
  switch (row.kind) {
    case Row::Kind::dropped: return cause_of_loss(id);
    case Row::Kind::tampered: return ending(Cause::End::tampered, id);
    case Row::Kind::refuse: return cause_of_wait({Span::Kind::wait, id, row.time, row.time});
    case Row::Kind::decide: return cause_of_decision(id);
    case Row::Kind::connection:
      if (row.record != RecordKind::connected) return cause_of_connection(id);
      break;
    case Row::Kind::fired:
      if (row.timer_use() == Row::kDeadline) return cause_of_deadline(id);
      break;
    case Row::Kind::node:
      if (is_stop(row.record) || row.record == RecordKind::sigterm) return cause_of_stop(id);
      if (const RowId stop = is_start(row.record) ? stop_of(row.node, row.time, row.time) : kNoRow; stop < id)
        return after(event(id), cause_of_stop(stop));
      break;
    case Row::Kind::read:
      if (!stored_of(id)->is_replicated) break;
      if (auto cause = missing_write(row.item, row.node, row.time))
        return after(event(id), std::move(*cause));
      return concurrent_writes(row.item, row.time);
    default: break;
  }
  return {};
}

Cause Walker::cause_of_deadline(RowId fired) {
  const RowId link = at(fired).link;
  const RowId begin = link == kNoRow || at(link).kind != Row::Kind::armed ? link : at(link).parent;
  if (begin == kNoRow) return {};
  // The handler may have begun work for several peers.
  NodeId peer = kNobody;
  if (const RowId sent = link - 1;
      at(link).kind == Row::Kind::armed && begins_path(at(begin)) && at(begin).kind != Row::Kind::invoked)
    for (RowId child = first_child_[begin]; child <= sent; child = next_sibling_[child])
      if (at(child).kind == Row::Kind::sent) peer = at(child).other;
  return after(event(fired), cause_of_delay(begin, at(fired).time, peer));
}

RowId Walker::stop_of(NodeId node, SimTime from, SimTime until) const {
  const auto life = graph_.lives.find(node);
  if (life == graph_.lives.end()) return kNoRow;
  RowId stop = kNoRow;
  for (const RowId id : life->second) {
    const Row& row = at(id);
    if (row.time > until) break;
    if (is_stop(row.record) && stop == kNoRow) stop = id;
    if (is_start(row.record) && row.time < from) stop = kNoRow;
  }
  return stop;
}

Cause Walker::cause_of_stop(RowId stop) {
  Cause cause = ending(Cause::End::down, stop);
  if (at(stop).record == RecordKind::stopped_above)
    for (const RowId start : graph_.lives.at(at(stop).node))
      if (start > stop && at(start).record == RecordKind::started_above) {
        cause.stages.push_back(event(start));
        break;
      }
  if (cause.fault != kNoFault || at(stop).parent == kNoRow) return cause;
  // The node or its supervisor has decided it.
  const Cause earlier = cause_of_change(at(stop).parent);
  cause.fault = earlier.fault;
  if (earlier.is_found()) cause.stages.append_range(earlier.stages);
  return cause;
}

Cause Walker::cause_of_loss(RowId id) {
  const Row& row = at(id);
  const auto drop = row.drop();
  if (row.parent != kNoRow) {
    const Row& before = at(row.parent);
    if (drop == Drop::queue_full && before.kind == Row::Kind::refuse)
      return cause_of_wait({Span::Kind::wait, row.parent, before.time, before.time});
    if (drop == Drop::rejected) return after(event(id), cause_of(row.parent));
    if (drop == Drop::stream_reset && before.kind == Row::Kind::stalled)
      return after(event(id), cause_of_loss(row.parent));
    if (drop == Drop::stream_reset && before.kind == Row::Kind::take && before.index == kLane)
      if (auto closing = cause_of_closing(id, lane_number(graph_.items[before.item].which.label), row.parent))
        return after(event(id),
                     after({Stage::Role::span, {Span::Kind::work, row.parent, before.time, row.time}},
                           std::move(*closing)));
    if (drop == Drop::stream_reset && before.kind == Row::Kind::wait)
      return after(event(id), cause_of_wait({Span::Kind::wait, row.parent, before.time, row.time}));
  }
  if (drop == Drop::node_down || drop == Drop::node_absent || drop == Drop::stopped ||
      drop == Drop::crashed || drop == Drop::stream_reset)
    if (const RowId stop = stop_of(row.node, row.time, row.time); stop != kNoRow)
      return after(event(id), cause_of_stop(stop));
  return ending(Cause::End::lost, id);
}

Cause Walker::cause_of_connection(RowId id) {
  const Row& row = at(id);
  // Only a host that has restarted resets a connection that it no longer knows.
  SimTime since = row.parent == kNoRow ? row.time : std::min(row.time, at(row.parent).time);
  if (const Trouble* const crash = story_.trouble_of(row.other, kStart, row.time, Trouble::Kind::crashed);
      crash != nullptr && static_cast<ConnectionEnd>(row.index) == ConnectionEnd::reset &&
      row.record == RecordKind::connection_ended && row.parent != kNoRow &&
      at(row.parent).kind != Row::Kind::stalled)
    since = std::min(since, crash->begin);
  if (const RowId stop = stop_of(row.other, since, row.time); stop != kNoRow)
    return after(event(id), cause_of_stop(stop));
  if (row.parent != kNoRow && at(row.parent).kind == Row::Kind::stalled)
    return after(event(id), cause_of_loss(row.parent));
  if (auto closing = cause_of_closing(id, row.lane(), row.parent == kNoRow ? 0 : row.parent))
    return after(event(id), std::move(*closing));
  return ending(row.fault == kNoFault ? Cause::End::gap : Cause::End::connection, id);
}

std::optional<Cause> Walker::cause_of_closing(RowId row, std::uint32_t lane, RowId since) {
  const std::vector<RowId>& all = closings_[lane];
  for (auto id = std::make_reverse_iterator(std::lower_bound(all.begin(), all.end(), row));
       id != all.rend() && *id >= since; ++id)
    if (std::minmax(at(*id).node, at(*id).other) == std::minmax(at(row).node, at(row).other) &&
        at(*id).parent != kNoRow) {
      Cause cause = cause_of_change(at(*id).parent);
      return cause.is_found() ? std::optional(std::move(cause)) : std::nullopt;
    }
  return {};
}

Cause Walker::cause_of_decision(RowId id) {
  Cause cause = ending(Cause::End::decision, id);
  const Row& row = at(id);
  if (row.link != kNoRow) {
    const Cause earlier = cause_of_change(row.link);
    if (earlier.is_found() || (earlier.end == Cause::End::source && earlier.fault != kNoFault)) {
      cause.fault = earlier.fault;
      cause.resource = earlier.resource;
      cause.stages.append_range(earlier.stages);
    }
  }
  const auto life = graph_.lives.find(row.node);
  if (life == graph_.lives.end()) return cause;
  for (const RowId set : life->second)
    if (set < id && at(set).record == RecordKind::configured && at(set).layer == row.layer &&
        blueprint_.protocols[row.layer.index()]->parameters[at(set).index].name == stored_of(id)->setting)
      cause.fault = at(set).fault;
  return cause;
}

Cause Walker::cause_of(const TimePart& part) { return cause_of(part.longest); }

Cause Walker::cause_of(const Span& span) {
  const Descent descent(depth_);
  const Row& row = at(span.row);
  const Stage stage{Stage::Role::span, span};
  if (descent.is_too_deep()) return ending(Cause::End::gap, handler_of(span.row));
  switch (span.kind) {
    case Span::Kind::wait:
    case Span::Kind::condition: return cause_of_wait(span);
    case Span::Kind::window:
      return {Cause::End::window, span.row, sender_in(span).value_or(SenderState{}).fault, kNoRow, {stage}};
    case Span::Kind::work:
      // The time on a lane is that of its fragments on a link.
      if (row.layer == kNoLayer && row.index == kLane)
        if (const Span on_link = holder_span(span.row, span.from + span.length() / 2);
            on_link.kind == Span::Kind::wait)
          return after({Stage::Role::span, {Span::Kind::work, on_link.row, span.from, span.until}},
                       cause_of_wait(on_link));
      return {Cause::End::work, span.row, row.fault, kNoRow, {stage}};
    case Span::Kind::transit:
      return {Cause::End::transit,
              span.row,
              row.kind == Row::Kind::delayed ? row.fault : kNoFault,
              kNoRow,
              {stage}};
    case Span::Kind::stalled: return after(stage, cause_of_loss(span.row));
    case Span::Kind::timer:
      // A job that is put aside until its next attempt waits because of the present one.
      if (row.kind != Row::Kind::armed)
        if (const Span attempt = locate(span.row, span.from + span.length() / 2);
            attempt.kind < Span::Kind::timer && attempt.row != span.row)
          return after(stage, cause_of(attempt));
      // A back-off follows from the attempt that failed.
      if (Cause earlier = cause_of(span.row); earlier.is_found()) return after(stage, std::move(earlier));
      return {Cause::End::timer, span.row, kNoFault, kNoRow, {stage}};
    case Span::Kind::lost:
    case Span::Kind::rejected:
    case Span::Kind::deadline: return cause_of(span.row);
    case Span::Kind::nowhere: break;
  }
  return ending(Cause::End::gap, span.row);
}

/// A client may send before it records the operation.
Cause Walker::cause_of_open(RowId invoked, SimTime time) {
  const std::vector<RowId> effects = children(invoked);
  const bool is_bare =
      std::ranges::all_of(effects, [&](RowId row) { return at(row).kind == Row::Kind::armed; });
  return cause_of_delay(is_bare && at(invoked).parent != kNoRow ? at(invoked).parent : invoked, time);
}

Cause Walker::cause_of_failure(RowId row) {
  const RowId invoked = at(row).link;
  if (Cause last = cause_of(row, invoked); last.end != Cause::End::source) {
    // An attempt that waited at a server was nearer to success than one that was lost. A plain refusal says
    // least.
    const auto weight = [](const Cause& cause) {
      if (cause.resource != kNoRow) return 2;
      if (cause.end == Cause::End::decision && cause.fault == kNoFault) return 0;
      return cause.end == Cause::End::lost || cause.end == Cause::End::down ? 1 : 2;
    };
    for (RowId id = row; weight(last) < 2 && id != kNoRow && id > invoked; id = at(id).parent) {
      if (at(id).kind != Row::Kind::fired || at(id).timer_use() != Row::kDeadline) continue;
      Cause earlier = cause_of_deadline(id);
      if (earlier.is_found() && weight(earlier) > weight(last) &&
          (earlier.resource != kNoRow || weight(earlier) == 1))
        last = std::move(earlier);
    }
    return last;
  }
  // An answer said no. The node that sent it knows why.
  RowId decider = handler_of(row);
  if (at(decider).kind == Row::Kind::fired || !time_to(row, at(invoked).time, invoked)) {
    const Cause open = cause_of_open(invoked, at(row).time),
                ended = cause_of_change(at(row).parent == kNoRow ? row : at(row).parent);
    return open.is_found() || !ended.is_found() ? open : ended;
  }
  NodeSet passed{at(row).node};
  for (RowId id = row; id != kNoRow && id > invoked; id = at(id).parent) {
    if (at(id).kind != Row::Kind::sent || contains(passed, at(id).node)) continue;
    insert(passed, at(id).node);
    decider = handler_of(id);
  }
  return {Cause::End::gap, decider};
}

}  // namespace netsplit::causes
