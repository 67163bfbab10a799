// The contributions to the metrics of operations, and to statistics.

#include <algorithm>
#include <utility>

#include "sim/causes/walk/selection.hpp"
#include "sim/check/clients.hpp"
#include "sim/check/final_state.hpp"

namespace netsplit::causes {

void Selection::for_each_operation(const OperationTest& counts,
                                   const std::function<void(const Operation&)>& each) const {
  measured_.operations().for_each([&](const Operation& o) {
    if (o.invoked >= simulation_.judge().plan().measure_from && o.invoked <= until_ && counts(o)) each(o);
  });
}

OperationTest Selection::operations_of(const MetricInfo& info) {
  const bool is_any = info.kind > MetricInfo::Kind::latency || info.operation == MetricInfo::kEveryOperation;
  return [&info, is_any](const Operation& o) {
    return o.history == info.of && (is_any || o.operation == info.operation);
  };
}

RowId Selection::invocation_of(RowId row) const {
  return row != kNoRow && at(row).kind == Row::Kind::ended ? at(row).link : row;
}

Cause Selection::cause_of_failure(RowId row) {
  const RowId invoked = invocation_of(row);
  return row == invoked || at(row).time > until_ ? walker_.cause_of_open(invoked, until_)
                                                 : walker_.cause_of_failure(row);
}

void Selection::add_failure(const Operation& o) {
  const RowId row = graph_.row_of(o.id);
  const SimTime time = std::min(o.ended, until_);
  const bool is_recorded = row != kNoRow && time < graph_.until;
  grouping_.add({is_recorded ? cause_of_failure(row) : Cause{}, 1,
                 is_recorded && o.ended > until_ ? invocation_of(row) : row, time});
}

Groups Selection::of_too_few(const OperationTest& counts, std::int64_t lacking) {
  const auto has_failed = [&](const Operation& o) { return !o.acknowledged() || o.ended > until_; };
  std::int64_t failures = 0;
  for_each_operation(counts, [&](const Operation& o) { failures += has_failed(o) ? 1 : 0; });
  if (failures > 0 && 2 * failures >= lacking) {
    for_each_operation([&](const Operation& o) { return counts(o) && has_failed(o); },
                       [&](const Operation& o) { add_failure(o); });
    return result(Counted::failures);
  }
  bool is_closed_loop = false;
  for_each_operation(counts, [&](const Operation& o) {
    const RowId row = graph_.row_of(o.id), invoked = invocation_of(row);
    const SimTime end = std::min(o.ended, until_);
    Path path = has_failed(o) ? Path{row == kNoRow || end >= graph_.until ? Cause{} : cause_of_failure(row),
                                     1, row, end}
                              : path_of_latency(latency_of(o));
    path.amount = (end - o.invoked).count();
    grouping_.add(std::move(path));
    const RowId before = invoked == kNoRow ? kNoRow : at(invoked).parent;
    if (before == kNoRow || at(walker_.origin_of(before)).kind != Row::Kind::invoked) return;
    is_closed_loop = true;
    // The think time before an operation limits their number as its own time does.
    if (const Row& timer = at(walker_.handler_of(before));
        timer.kind == Row::Kind::fired && timer.timer_use() == Row::kPlain && timer.link != kNoRow) {
      const Span pause{Span::Kind::timer, timer.link, at(timer.link).time, timer.time};
      grouping_.add({{Cause::End::timer, pause.row, kNoFault, kNoRow, {{Stage::Role::span, pause}}},
                     pause.length().count(),
                     invoked,
                     o.invoked});
    }
  });
  Groups groups = result(Counted::time, Unit::duration);
  // Time limits the number only if an operation begins when another one ends.
  groups.is_unlinked = !is_closed_loop;
  return groups;
}

Groups Selection::of_offenders(std::size_t position) {
  const MetricInfo& info = metric(position);
  const auto counts = simulation_.judge().plan().vocabulary->declared(info).counts;
  const std::span<const OperationId> named = measured_.offenders(position);
  const std::set<OperationId> offenders(named.begin(), named.end());
  const auto absent =
      absent_writes(measured_.operations(), *simulation_.judge().plan().vocabulary, simulation_);
  // The path of such a write's answer does not say why the write did harm.
  const bool is_about_primaries =
      info.role == MetricRole::missing_writes || info.role == MetricRole::second_writer;
  std::map<std::uint64_t, RowId> write_of;
  for (const auto& [row, version] : graph_.versions)
    if (at(row).kind == Row::Kind::wrote) write_of.emplace(version, row);
  for_each_operation(operations_of(info), [&](const Operation& o) {
    const SimTime time = o.discarded ? std::max(o.discarded_time, o.ended) : o.ended;
    if (time > until_ || !(counts != nullptr ? counts(o) : offenders.contains(o.id))) return;
    const RowId row = graph_.row_of(o.id);
    Cause cause = row == kNoRow                       ? Cause{}
                  : o.discarded || is_about_primaries ? Cause{Cause::End::source, invocation_of(row)}
                                                      : walker_.cause_of(row, invocation_of(row));
    if (cause.end == Cause::End::source && !o.discarded && !is_about_primaries)
      cause = walker_.cause_of_answer(row).value_or(cause);
    // A write is discarded on the word of a node that never had it.
    const RowId word = o.discarded ? graph_.row_of(o.discarded_event) : kNoRow;
    if (const auto write = write_of.find(o.id.value);
        write != write_of.end() && word != kNoRow && at(word).kind == Row::Kind::delivered && !o.outranked)
      cause = walker_.cause_of_lack(write->second, at(word).other, at(word).time).value_or(cause);
    else if (write != write_of.end() && o.is_absent && absent.contains(o.store))
      cause =
          walker_.cause_of_lack(write->second, absent.at(o.store).primary, simulation_.now()).value_or(cause);
    grouping_.add({std::move(cause), 1, row, time});
  });
  // A report shows the first violation, so that is the example.
  Groups groups = result(Counted::value);
  for (PathGroup& group : groups.all)
    std::swap(group.samples.front(), group.samples[(group.samples.size() - 1) / 2]);
  return groups;
}

Groups Selection::of_outages(std::size_t position) {
  const HistoryFinding& outages = measured_.finding(position);
  for (std::size_t i = 0; i < outages.amounts.size(); ++i) {
    const Operation& first = *measured_.operations().find(outages.offenders[i]);
    const RowId row = graph_.row_of(first.id);
    const SimTime time = std::min(first.ended, first.invoked + kShortestOutage);
    Cause cause;
    if (row != kNoRow)
      cause = first.acknowledged() ? walker_.cause_of_open(invocation_of(row), time) : cause_of_failure(row);
    grouping_.add({std::move(cause), outages.amounts[i], row, time});
  }
  return result(Counted::value, Unit::duration);
}

Groups Selection::of_metric(std::size_t position) {
  using Kind = MetricInfo::Kind;
  const MetricInfo& info = metric(position);
  if (info.kind == Kind::counter) {
    const auto counter = static_cast<MessageCounter>(info.of);
    if (counter >= MessageCounter::bytes)
      return shortfall_.is_too_high ? group_traffic(simulation_, walker_, counter, shortfall_.value, until_)
                                    : Groups{};
  }
  if (info.kind == Kind::counter || info.kind == Kind::total)
    return of_sum(changes_of(*shortfall_.operand, {}));
  if (!shortfall_.is_too_high)
    return info.kind == Kind::ok ? of_too_few(operations_of(info), shortfall_.limit - shortfall_.value)
                                 : Groups{};
  if (info.kind == Kind::finding && info.unit == Unit::duration) return of_outages(position);
  if (info.kind == Kind::tally || info.kind == Kind::finding) return of_offenders(position);
  if (info.kind != Kind::failed && info.kind != Kind::unknown && info.kind != Kind::not_ok) return {};
  for_each_operation(operations_of(info), [&](const Operation& o) {
    const bool counts = o.outcome == Outcome::fail ? info.kind != Kind::unknown
                                                   : o.outcome == Outcome::info && info.kind != Kind::failed;
    if (counts && o.ended <= until_) add_failure(o);
  });
  return result(Counted::value);
}

Contribution Selection::latency_of(const Operation& o) const {
  return {o.ended, (o.ended - o.invoked).count(), o.ended < graph_.until ? graph_.row_of(o.id) : kNoRow,
          o.client};
}

std::optional<std::vector<TimePart>> Selection::parts_of(const Contribution& value) const {
  if (value.row == kNoRow) return {};
  const Row& last = at(value.row);
  if (last.layer == kNoLayer && last.kind == Row::Kind::take) {
    // A measure of the network: the wait, and perhaps the transmission.
    const Duration waited = at(last.parent == kNoRow ? value.row : last.parent).kind == Row::Kind::wait
                                ? last.time - at(last.parent).time
                                : Duration{0};
    std::vector<TimePart> parts =
        walker_.time_to(value.row, last.time - waited).value_or(std::vector<TimePart>{});
    if (const Duration rest = Duration{value.amount} - waited; rest > Duration{0})
      parts.push_back({{Span::Kind::work, value.row, last.time, last.time + rest}, rest, 1});
    return parts;
  }
  return walker_.time_to(value.row, value.time - Duration{value.amount},
                         last.kind == Row::Kind::ended ? last.link : kNoRow);
}

Path Selection::path_of_latency(const Contribution& value) {
  Path path{.row = value.row, .time = value.time, .took = Duration{value.amount}};
  if (value.row == kNoRow || value.time - path.took < graph_.from) return path;
  path.parts = parts_of(value).value_or(std::vector<TimePart>{});
  if (!path.parts.empty()) {
    const auto excess = [&](const TimePart& part) {
      return part.time - usual_[walker_.place_of(part.longest)];
    };
    path.cause = walker_.cause_of(
        *std::max_element(path.parts.begin(), path.parts.end(),
                          [&](const TimePart& a, const TimePart& b) { return excess(a) < excess(b); }));
    return path;
  }
  // The path belongs to other work. The operation's own work shows where the edge is missing.
  RowId ended = value.row;
  for (const RowId child : walker_.children(value.row))
    if (at(child).kind == Row::Kind::ended && at(at(child).link).time == value.time - path.took)
      ended = child;
  path.cause = {Cause::End::gap, walker_.handler_of(value.row)};
  if (at(ended).kind == Row::Kind::ended && path.took > Duration{0})
    path.cause = walker_.cause_of_open(at(ended).link, value.time);
  return path;
}

bool Selection::is_beyond(std::int64_t value) const {
  return value == shortfall_.value ||
         (shortfall_.is_too_high ? value > shortfall_.limit : value < shortfall_.limit);
}

void Selection::find_usual_times(const Contributions& values) {
  constexpr std::size_t kSamples = 200;
  std::int64_t count = 0;
  for (std::size_t i = 0; i < values.size(); i += values.size() / kSamples + 1) {
    const auto parts = is_beyond(values[i].amount) ? std::nullopt : parts_of(values[i]);
    if (!parts) continue;
    ++count;
    for (const TimePart& part : *parts) usual_[walker_.place_of(part.longest)] += part.time;
  }
  for (auto& [place, time] : usual_) time /= std::max<std::int64_t>(count, 1);
}

Groups Selection::of_statistic(const operands::MetricStatistic& statistic) {
  const MetricInfo& info = metric(statistic.metric);
  if (info.kind == MetricInfo::Kind::spread) return of_throughput(info);
  const bool is_latency = info.unit == Unit::duration;
  if (is_latency && !shortfall_.is_too_high) return {};
  const StatisticPeriod period = statistic.period.value_or(StatisticPeriod{});
  if (is_latency && shortfall_.value == kNoAnswer.count()) {
    // The failed requests decide, not the slow ones.
    const auto [begin, end] =
        statistic.slot ? measured_.span_of(*statistic.slot) : std::pair(kStart, kForever);
    const auto clients = simulation_.judge().plan().vocabulary->nodes_behind(statistic.metric);
    const Duration fair_wait = longest_fair_wait(measured_.operations());
    const auto is_measured = [&](const Operation& o) {
      return info.kind == MetricInfo::Kind::latency
                 ? operations_of(info)(o)
                 : !clients || !ranges_intersection(*clients, {{o.client, 1}}).empty();
    };
    for_each_operation(is_measured, [&](const Operation& o) {
      const bool is_young = o.outcome == Outcome::invoke && until_ - o.invoked < fair_wait;
      if (!o.acknowledged() && !o.is_declined && !is_young && o.invoked >= begin && o.invoked < end &&
          period.covers(o.client))
        add_failure(o);
    });
    return result(Counted::value);
  }
  if (statistic.slot) {
    from_ = std::max(from_, measured_.span_of(*statistic.slot).first);
    until_ = std::min(until_, measured_.span_of(*statistic.slot).second - Duration{1});
  }
  Contributions values;
  if (info.kind == MetricInfo::Kind::measure)
    values = kept({Source::Kind::measure, static_cast<std::uint32_t>(info.of)}, period.nodes);
  else
    for_each_operation(operations_of(info), [&](const Operation& o) {
      if (o.acknowledged() && o.ended >= from_ && o.ended <= until_ && period.covers(o.client))
        values.push_back(latency_of(o));
    });
  if (is_latency) find_usual_times(values);
  for (const Contribution& value : values)
    if (is_beyond(value.amount))
      grouping_.add(is_latency ? path_of_latency(value)
                               : Path{value.row == kNoRow ? Cause{} : walker_.cause_of(value.row), 1,
                                      value.row, value.time});
  return result(Counted::beyond);
}

Groups Selection::of_throughput(const MetricInfo& info) {
  if (shortfall_.is_too_high || !simulation_.judge().plan().vocabulary->declared(info).is_throughput)
    return {};
  const auto second_of = [](SimTime time) { return (time - kStart) / std::chrono::seconds{1}; };
  std::map<std::int64_t, std::int64_t> served;
  for_each_operation(operations_of(info),
                     [&](const Operation& o) { served[second_of(o.ended)] += o.acknowledged() ? 1 : 0; });
  const auto counts = [&](const Operation& o) {
    return o.history == info.of && is_beyond(served[second_of(o.invoked)]);
  };
  std::map<std::int64_t, std::int64_t> lacking;
  for_each_operation(counts, [&](const Operation& o) {
    lacking[second_of(o.invoked)] = shortfall_.limit - served[second_of(o.invoked)];
  });
  std::int64_t sum = 0;
  for (const auto& [second, count] : lacking) sum += count;
  return of_too_few(counts, sum);
}

}  // namespace netsplit::causes
