// From a wait to the holders of its resource, and on to what they wait for.

#include <algorithm>
#include <bit>

#include "sim/causes/walk/walker.hpp"

namespace netsplit::causes {
namespace {

/// The holders are looked at so many times during a wait.
constexpr std::size_t kHolderSamples = 10;
/// Waits share a result if they span about the same takes: their ends may differ by 1/kGrain of their length.
constexpr std::uint32_t kGrain = 4;

/// A message, a later attempt, or a request to a lower protocol.
bool hands_work_on(const Row& row, LayerId waiting) {
  return row.kind == Row::Kind::sent || row.kind == Row::Kind::resumed ||
         (row.kind == Row::Kind::call && row.layer < waiting);
}

}  // namespace

const Walker::Queue& Walker::queue_of(ItemId item) const {
  const auto [found, is_new] = queues_.try_emplace(item);
  Queue& queue = found->second;
  if (!is_new) return queue;
  for (const RowId id : of_item_[item]) {
    const Row& row = at(id);
    if (row.until == row.time) continue;
    if (row.kind == Row::Kind::take) queue.takes.push_back(id);
    if (row.kind != Row::Kind::wait) continue;
    if (queue.backlogs.empty() || queue.backlogs.back().second < row.time)
      queue.backlogs.emplace_back(row.time, row.until);
    else queue.backlogs.back().second = std::max(queue.backlogs.back().second, row.until);
  }
  // After a crash, work may begin before the bookings that were lost.
  std::stable_sort(queue.takes.begin(), queue.takes.end(),
                   [&](RowId a, RowId b) { return at(a).time < at(b).time; });
  for (const RowId id : queue.takes)
    queue.released.push_back(std::max(queue.released.empty() ? kStart : queue.released.back(), at(id).until));
  queue.is_fifo = std::is_sorted(queue.takes.begin(), queue.takes.end(),
                                 [&](RowId a, RowId b) { return at(a).until < at(b).until; });
  return queue;
}

RowId Walker::holder_at(ItemId item, SimTime time, std::size_t choice) const {
  const Queue& queue = queue_of(item);
  const auto first =
      queue.takes.begin() +
      (std::lower_bound(queue.released.begin(), queue.released.end(), time) - queue.released.begin());
  const auto end =
      std::partition_point(first, queue.takes.end(), [&](RowId id) { return at(id).time < time; });
  const auto chosen_of = [&](std::size_t count) {
    return (2 * (choice * 7 % kHolderSamples) + 1) * count / (2 * kHolderSamples);
  };
  if (queue.is_fifo)
    return first == end
               ? kNoRow
               : first[static_cast<std::ptrdiff_t>(chosen_of(static_cast<std::size_t>(end - first)))];
  // One job that never ends would make the search linear, so it looks at both ends only.
  constexpr std::ptrdiff_t kFarthest = 512;
  std::vector<RowId> holders;
  for (auto take = first; take != end;
       take = take - first == kFarthest && end - take > kFarthest ? end - kFarthest : take + 1)
    if (at(*take).until >= time) holders.push_back(*take);
  return holders.empty() ? kNoRow : holders[chosen_of(holders.size())];
}

std::pair<SimTime, SimTime> Walker::backlog_of(RowId row) {
  const auto& backlogs = queue_of(at(row).item).backlogs;
  const SimTime time = at(row).time;
  const auto found = std::partition_point(backlogs.begin(), backlogs.end(),
                                          [&](const auto& one) { return one.second < time; });
  return found == backlogs.end() || found->first > time ? std::pair(time, time) : *found;
}

std::optional<SenderState> Walker::sender_in(const Span& span) const {
  const auto found = graph_.senders.find(at(span.row).item);
  if (found == graph_.senders.end()) return {};
  const std::vector<SenderPhase>& phases = found->second;
  const auto phase_at = [&](SimTime time) {
    const auto next = std::partition_point(phases.begin(), phases.end(),
                                           [&](const SenderPhase& one) { return one.from <= time; });
    return next == phases.begin() ? SenderPhase{} : next[-1];
  };
  constexpr std::int64_t kSamples = 64;
  std::map<std::pair<SendLimit, FaultId>, std::pair<std::int64_t, SenderState>> votes;
  std::int64_t limited = 0;
  for (std::int64_t i = 0; i < kSamples; ++i) {
    // Even steps could fall into the same part of each round trip.
    const SimTime time =
        span.from + span.length() / (kSamples * kSamples) * (i * kSamples + i * 39 % kSamples);
    const SenderPhase phase = phase_at(time);
    if (phase.state.limit == SendLimit::none ||
        (phase.link != kNoItem && holder_at(phase.link, time, 0) != kNoRow))
      continue;
    ++limited;
    auto& vote = votes[{phase.state.limit, phase.state.fault}];
    vote = {vote.first + 1, phase.state};
  }
  if (3 * limited < kSamples) return {};
  SenderState state = std::max_element(votes.begin(), votes.end(), [](const auto& a, const auto& b) {
                        return a.second.first < b.second.first;
                      })->second.second;
  state.losses = phase_at(span.until).state.losses;
  return state;
}

Span Walker::holder_span(RowId take, SimTime time) const {
  const Row& row = at(take);
  if (row.layer == kNoLayer && row.index != kLane) return {Span::Kind::work, take, row.time, time};
  const Span span = locate(take, time);
  if (row.layer != kNoLayer || span.row != take || span.kind == Span::Kind::window) return span;
  // A message holds its lane while its fragments cross a link.
  for (const RowId fragment : children(take))
    if (at(fragment).is_fragment() && at(fragment).item != kNoItem &&
        at(fragment).kind != Row::Kind::refuse && at(fragment).time < time && at(fragment).until >= time)
      return {Span::Kind::wait, fragment, at(fragment).time, time};
  return span;
}

/// Finds where the holders spent most of the time. Returns nothing if the resource mostly had no holder.
std::optional<Stage> Walker::holders_of(const Span& wait) {
  std::map<std::pair<Place, FaultId>, std::vector<Stage>> votes;
  std::size_t held = 0;
  // At one instant, a resource of the engine has one holder.
  const std::size_t samples = wait.from == wait.until && at(wait.row).layer == kNoLayer ? 1 : kHolderSamples;
  for (std::size_t i = 0; i < samples; ++i) {
    const SimTime time =
        wait.from + wait.length() / (2 * std::int64_t{kHolderSamples}) * static_cast<std::int64_t>(2 * i + 1);
    RowId holder = holder_at(at(wait.row).item, time, i);
    // A burst fills a resource within one instant.
    const bool is_burst = holder == kNoRow && wait.from == wait.until;
    if (is_burst) holder = holder_at(at(wait.row).item, time + Duration{1}, i);
    if (holder == kNoRow) continue;
    ++held;
    const Span span = holder_span(holder, is_burst ? time + Duration{1} : time);
    votes[{place_of(span), at(span.row).fault}].push_back({.role = Stage::Role::holders, .span = span});
  }
  if (2 * held < samples) return {};
  const std::vector<Stage>& most =
      std::max_element(votes.begin(), votes.end(), [](const auto& a, const auto& b) {
        return a.second.size() < b.second.size();
      })->second;
  return most[most.size() / 2];
}

Cause Walker::follow_holders(const Span& wait) {
  const auto holders = holders_of(wait);
  // Small messages do not hold their lane while they wait for its window.
  if (!holders && sender_in(wait)) return cause_of(Span{Span::Kind::window, wait.row, wait.from, wait.until});
  if (!holders) return cause_of_condition(wait);
  const Span& span = holders->span;
  if (span.kind == Span::Kind::wait &&
      std::ranges::any_of(waits_, [&](RowId row) { return at(row).item == at(span.row).item; }))
    return {Cause::End::circle, wait.row, kNoFault, wait.row, {*holders}};
  Cause cause = after(*holders, cause_of(span));
  if (cause.resource == kNoRow) cause.resource = wait.row;
  if (cause.end == Cause::End::work || cause.end == Cause::End::transit || cause.end == Cause::End::timer) {
    cause.end = Cause::End::bottleneck;
    cause.row = wait.row;
  }
  return cause;
}

Cause Walker::cause_of_wait(const Span& span) {
  const Row& row = at(span.row);
  const Stage stage{Stage::Role::span, span};
  if (span.kind == Span::Kind::condition) return after(stage, cause_of_condition(span));
  const std::vector<RowId>& takes = queue_of(row.item).takes;
  const auto takes_before = [&](SimTime time) {
    return static_cast<RowId>(
        std::partition_point(takes.begin(), takes.end(), [&](RowId id) { return at(id).time < time; }) -
        takes.begin());
  };
  const RowId first = takes_before(span.from), last = takes_before(span.until);
  const RowId grain = std::bit_floor((last - first) / kGrain + 1);
  const std::tuple key(row.item, first / grain * grain, last / grain * grain);
  // One holder may stay for long, and its state may change. So only waits for several holders share.
  const bool shares = last > first + 1 && waits_.empty();
  if (const auto known = of_holders_.find(key); shares && known != of_holders_.end())
    return after(stage, known->second);

  waits_.push_back(span.row);
  Cause cause = follow_holders(span);
  // A queue outlasts the fault that filled it.
  const SimTime begin = backlog_of(span.row).first;
  if (cause.end == Cause::End::bottleneck && cause.fault == kNoFault && begin < span.from &&
      waits_.size() == 1) {
    const Duration length = span.until - begin;
    for (const int part : {2, 8, 32}) {
      Cause earlier = follow_holders({span.kind, span.row, begin, begin + length / part});
      if (earlier.fault == kNoFault ||
          story_.span_of(earlier.fault, span.from).first > begin + length / part / 8)
        continue;
      cause = std::move(earlier);
      cause.stages.push_back({Stage::Role::backlog, {span.kind, span.row, begin, span.from}});
      break;
    }
  }
  waits_.pop_back();
  if (shares) of_holders_.emplace(key, cause);
  return after(stage, std::move(cause));
}

/// Nobody holds what the job waits for. The cause is in the messages that were sent for it, in the state that
/// made it wait, or in what ended the wait.
Cause Walker::cause_of_condition(const Span& wait) {
  const Row& row = at(wait.row);
  const auto with_wait = [&](Cause cause) {
    if (cause.resource == kNoRow) cause.resource = wait.row;
    return cause;
  };
  const bool is_condition =
      resource_of(wait.row) != nullptr && resource_of(wait.row)->kind == Resource::Kind::condition;
  const SimTime middle = wait.from + wait.length() / 2 + Duration{1};
  // Later jobs may rely on the messages of the first one.
  const std::vector<RowId>& rows = of_item_[row.item];
  const SimTime begin = backlog_of(wait.row).first;
  const auto oldest = std::find_if(
      std::partition_point(rows.begin(), rows.end(), [&](RowId id) { return at(id).time < begin; }),
      rows.end(), [&](RowId id) { return at(id).kind == Row::Kind::wait; });
  for (const RowId job :
       {wait.row, oldest != rows.end() && at(*oldest).until >= middle ? *oldest : wait.row}) {
    // The messages of a repeating timer serve no single job.
    if (!is_condition || at(job).parent == kNoRow ||
        (at(handler_of(job)).kind == Row::Kind::fired && at(handler_of(job)).timer_use() == Row::kRepeats))
      continue;
    const std::vector<RowId> siblings = children(at(job).parent);
    for (auto sent = siblings.rbegin(); sent != siblings.rend(); ++sent) {
      if (at(*sent).time >= middle || !hands_work_on(at(*sent), row.layer)) continue;
      const Span span = locate(*sent, middle);
      if (job != wait.row && is_discard(span.row)) break;
      // A request passes several nodes, and the middle may fall into a short step between two long ones.
      if (at(*sent).kind == Row::Kind::call && span.kind <= Span::Kind::transit)
        return with_wait(cause_of_delay(*sent, middle));
      if (span.kind < Span::Kind::timer && span.kind != Span::Kind::condition)
        return with_wait(cause_of(span));
      // An earlier attempt says nothing about the last one.
      if (at(*sent).kind == Row::Kind::resumed) break;
    }
  }
  if (row.parent != kNoRow && at(row.parent).kind == Row::Kind::read && at(row.parent).link != kNoRow)
    return with_wait(cause_of_decision(row.parent));
  for (const RowId take : children(wait.row))
    if (at(take).kind == Row::Kind::take && at(take).layer != kNoLayer && at(take).link != kNoRow)
      if (Cause cause = cause_of_change(at(take).link); cause.is_found()) return with_wait(std::move(cause));
  Cause cause{is_condition ? Cause::End::condition : Cause::End::gap, wait.row, kNoFault, wait.row};
  // The holder of another resource may wait because of a decision of its own.
  if (const RowId before = row.parent == kNoRow ? kNoRow : at(row.parent).parent;
      before != kNoRow && at(before).kind == Row::Kind::decide)
    return with_wait(cause_of_decision(before));
  return cause;
}

}  // namespace netsplit::causes
