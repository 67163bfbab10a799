// Selects the contributions that explain a number: all of a sum, the slow ones of a percentile, and the
// failed attempts of a number that is too low.

#include <algorithm>
#include <functional>
#include <set>
#include <utility>

#include "sim/causes/walk/groups.hpp"

namespace netsplit::causes {
namespace {

using Counted = Groups::Counted;
using Contributions = std::vector<Contribution>;
using OperationTest = std::function<bool(const Operation&)>;

class Selection {
 public:
  Selection(const Simulation& simulation, Walker& walker, const Shortfall& shortfall, const Witness& witness)
      : simulation_(simulation),
        walker_(walker),
        graph_(walker.graph()),
        shortfall_(shortfall),
        measured_(simulation.judge().measured()),
        from_(simulation.judge().plan().measure_from),
        until_(witness.time),
        grouping_(walker) {}

  Groups select() {
    const Operand& operand = *shortfall_.operand;
    if (const auto* statistic = std::get_if<operands::MetricStatistic>(&operand.source))
      return of_statistic(*statistic);
    if (is_copy() && shortfall_.other != nullptr) return of_copies();
    if (shortfall_.is_equality && shortfall_.other != nullptr)
      if (Groups groups = of_difference(); !groups.all.empty()) return groups;
    if (const auto* value = std::get_if<operands::MetricValue>(&operand.source))
      return of_metric(value->metric);
    if (const auto* count = std::get_if<operands::MarkCount>(&operand.source)) return of_marks(*count);
    return shortfall_.nodes.empty() ? Groups{} : of_field();
  }

 private:
  const MetricInfo& metric(std::size_t position) const {
    return simulation_.judge().plan().vocabulary->metrics()[position];
  }
  const Row& at(RowId row) const { return walker_.at(row); }
  Groups result(Counted counted, Unit unit = Unit::none) { return {counted, unit, grouping_.take()}; }

  Contributions kept(Source source, const NodeSet& nodes = {}) const {
    Contributions all;
    if (const auto found = graph_.contributions.find(source); found != graph_.contributions.end())
      for (const Contribution& one : found->second)
        if ((one.time >= from_ || source.kind == Source::Kind::field) && one.time <= until_ &&
            (nodes.empty() || contains(nodes, one.node)))
          all.push_back(one);
    return all;
  }

  /// The changes of a field, total or counter. A crash takes back what a field had counted.
  Contributions changes_of(const Operand& operand, NodeSet nodes) const {
    if (const auto* value = std::get_if<operands::MetricValue>(&operand.source)) {
      const MetricInfo& info = metric(value->metric);
      if (info.kind != MetricInfo::Kind::total && info.kind != MetricInfo::Kind::counter) return {};
      return kept({info.kind == MetricInfo::Kind::total ? Source::Kind::total : Source::Kind::counter,
                   static_cast<std::uint32_t>(info.of)});
    }
    if (const auto* one = std::get_if<operands::NodeField>(&operand.source)) nodes = {one->node};
    std::set<FieldRef> fields;
    for (const NodeId node : nodes) fields.insert(field_of(operand, node));
    Contributions all;
    for (const FieldRef field : fields)
      for (const Contribution& one : kept(Source::field(field), nodes)) all.push_back(one);
    return all;
  }

  // Operations

  void for_each_operation(const OperationTest& counts,
                          const std::function<void(const Operation&)>& each) const {
    measured_.operations().for_each([&](const Operation& o) {
      if (o.invoked >= simulation_.judge().plan().measure_from && o.invoked <= until_ && counts(o)) each(o);
    });
  }
  static OperationTest operations_of(const MetricInfo& info) {
    const bool is_any =
        info.kind > MetricInfo::Kind::latency || info.operation == MetricInfo::kEveryOperation;
    return [&info, is_any](const Operation& o) {
      return o.history == info.of && (is_any || o.operation == info.operation);
    };
  }
  RowId invocation_of(RowId row) const {
    return row != kNoRow && at(row).kind == Row::Kind::ended ? at(row).link : row;
  }

  /// Where the work of an operation is. A client may send before it records the operation.
  Cause cause_of_open(RowId invoked, SimTime time) {
    const std::vector<RowId> effects = walker_.children(invoked);
    const bool is_bare =
        std::ranges::all_of(effects, [&](RowId row) { return at(row).kind == Row::Kind::armed; });
    return walker_.cause_of_delay(is_bare && at(invoked).parent != kNoRow ? at(invoked).parent : invoked,
                                  time);
  }

  Cause cause_of_failure(RowId row) {
    const RowId invoked = invocation_of(row);
    if (row == invoked || at(row).time > until_) return cause_of_open(invoked, until_);
    if (Cause cause = walker_.cause_of(row, invoked); cause.end != Cause::End::source) return cause;
    // An answer said no. The node that sent it knows why.
    RowId decider = walker_.handler_of(row);
    if (at(decider).kind == Row::Kind::fired || !walker_.time_to(row, at(invoked).time, invoked)) {
      Cause open = cause_of_open(invoked, at(row).time),
            ended = walker_.cause_of_change(at(row).parent == kNoRow ? row : at(row).parent);
      return open.is_found() || !ended.is_found() ? open : ended;
    }
    NodeSet passed{at(row).node};
    for (RowId id = row; id != kNoRow && id > invoked; id = at(id).parent) {
      if (at(id).kind != Row::Kind::sent || contains(passed, at(id).node)) continue;
      insert(passed, at(id).node);
      decider = walker_.handler_of(id);
    }
    return {Cause::End::gap, decider};
  }

  void add_failure(const Operation& o) {
    const RowId row = graph_.row_of(o.id);
    const SimTime time = std::min(o.ended, until_);
    const bool is_recorded = row != kNoRow && time < graph_.until;
    grouping_.add({is_recorded ? cause_of_failure(row) : Cause{}, 1,
                   is_recorded && o.ended > until_ ? invocation_of(row) : row, time});
  }

  /// Too few operations succeeded: they failed, or else they were slow.
  Groups of_too_few(const OperationTest& counts, std::int64_t lacking) {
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
      is_closed_loop =
          is_closed_loop || (invoked != kNoRow && at(invoked).parent != kNoRow &&
                             at(walker_.origin_of(at(invoked).parent)).kind == Row::Kind::invoked);
    });
    Groups groups = result(Counted::time, Unit::duration);
    // Time limits the number only if an operation begins when another one ends.
    groups.is_unlinked = !is_closed_loop;
    return groups;
  }

  Groups of_offenders(std::size_t position) {
    const MetricInfo& info = metric(position);
    const auto counts = simulation_.judge().plan().vocabulary->declared(info).counts;
    const std::span<const OperationId> named = measured_.offenders(position);
    const std::set<OperationId> offenders(named.begin(), named.end());
    std::map<std::uint64_t, RowId> write_of;
    for (const auto& [row, version] : graph_.versions)
      if (at(row).kind == Row::Kind::wrote) write_of.emplace(version, row);
    for_each_operation(operations_of(info), [&](const Operation& o) {
      const SimTime time = o.discarded ? std::max(o.discarded_time, o.ended) : o.ended;
      if (time > until_ || !(counts != nullptr ? counts(o) : offenders.contains(o.id))) return;
      const RowId row = graph_.row_of(o.id);
      Cause cause = row == kNoRow ? Cause{}
                    : o.discarded ? Cause{Cause::End::source, invocation_of(row)}
                                  : walker_.cause_of(row, invocation_of(row));
      // A write is discarded on the word of a node that never had it.
      const RowId word = o.discarded ? graph_.row_of(o.discarded_event) : kNoRow;
      if (const auto write = write_of.find(o.id.value);
          write != write_of.end() && word != kNoRow && at(word).kind == Row::Kind::delivered && !o.outranked)
        cause = walker_.cause_of_lack(write->second, at(word).other, at(word).time).value_or(cause);
      grouping_.add({std::move(cause), 1, row, time});
    });
    return result(Counted::value);
  }

  Groups of_metric(std::size_t position) {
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
    if (info.kind == Kind::tally || info.kind == Kind::finding) return of_offenders(position);
    if (info.kind != Kind::failed && info.kind != Kind::unknown && info.kind != Kind::not_ok) return {};
    for_each_operation(operations_of(info), [&](const Operation& o) {
      const bool counts = o.outcome == Outcome::fail
                              ? info.kind != Kind::unknown
                              : o.outcome == Outcome::info && info.kind != Kind::failed;
      if (counts && o.ended <= until_) add_failure(o);
    });
    return result(Counted::value);
  }

  // Statistics

  Contribution latency_of(const Operation& o) const {
    return {o.ended, (o.ended - o.invoked).count(), o.ended < graph_.until ? graph_.row_of(o.id) : kNoRow,
            o.client};
  }

  std::optional<std::vector<TimePart>> parts_of(const Contribution& value) const {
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

  /// The cause is in the part that exceeds its usual time the most.
  Path path_of_latency(const Contribution& value) {
    Path path{.row = value.row, .time = value.time, .took = Duration{value.amount}};
    if (value.row == kNoRow || value.time - path.took < graph_.from) return path;
    path.parts = parts_of(value).value_or(std::vector<TimePart>{});
    if (!path.parts.empty()) {
      const auto excess = [&](const TimePart& part) {
        return part.time - usual_[walker_.place_of(part.longest)];
      };
      path.cause = walker_.cause_of(
          std::max_element(path.parts.begin(), path.parts.end(), [&](const TimePart& a, const TimePart& b) {
            return excess(a) < excess(b);
          })->longest);
      return path;
    }
    // The path belongs to other work. The operation's own work shows where the edge is missing.
    RowId ended = value.row;
    for (const RowId child : walker_.children(value.row))
      if (at(child).kind == Row::Kind::ended && at(at(child).link).time == value.time - path.took)
        ended = child;
    path.cause = {Cause::End::gap, walker_.handler_of(value.row)};
    if (at(ended).kind == Row::Kind::ended && path.took > Duration{0})
      path.cause = cause_of_open(at(ended).link, value.time);
    return path;
  }

  bool is_beyond(std::int64_t value) const {
    return value == shortfall_.value ||
           (shortfall_.is_too_high ? value > shortfall_.limit : value < shortfall_.limit);
  }

  void find_usual_times(const Contributions& values) {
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

  Groups of_statistic(const operands::MetricStatistic& statistic) {
    const MetricInfo& info = metric(statistic.metric);
    if (info.kind == MetricInfo::Kind::spread) return of_throughput(info);
    const bool is_latency = info.unit == Unit::duration;
    if (is_latency && !shortfall_.is_too_high) return {};
    const StatisticPeriod period = statistic.period.value_or(StatisticPeriod{});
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

  /// Selects the operations of the seconds in which too few succeeded.
  Groups of_throughput(const MetricInfo& info) {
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

  // Sums and fields

  Groups of_sum(const Contributions& changes) {
    if (!shortfall_.is_too_high) return of_too_little(changes);
    for (const Contribution& one : changes) {
      const bool is_of_message = one.row != kNoRow && at(one.row).kind == Row::Kind::sent;
      grouping_.add({one.row == kNoRow ? Cause{}
                     : is_of_message   ? walker_.cause_of(one.row)
                                       : walker_.cause_of_change(one.row),
                     one.amount, one.row, one.time});
    }
    return result(Counted::value, shortfall_.operand->unit);
  }

  /// The changes show which operations or messages raise the number. Those that failed explain what it lacks.
  Groups of_too_little(const Contributions& changes) {
    std::set<std::pair<LayerId, std::uint8_t>> messages;
    NodeSet clients;
    for (const Contribution& one : changes) {
      if (one.row == kNoRow) continue;
      if (const Row& origin = at(walker_.origin_of(one.row)); origin.kind == Row::Kind::invoked)
        insert(clients, origin.node);
      if (const Row& handler = at(walker_.handler_of(one.row)); handler.kind == Row::Kind::delivered)
        messages.emplace(handler.layer, handler.index);
    }
    // The field may belong to a client that never succeeded.
    for_each_operation(
        [&](const Operation& o) { return changes.empty() && contains(shortfall_.nodes, o.client); },
        [&](const Operation& o) {
          const RowId row = graph_.row_of(o.id);
          if (row != kNoRow && at(row).layer == field_of(*shortfall_.operand, o.client).layer)
            insert(clients, o.client);
        });
    if (!clients.empty())
      return of_too_few([&](const Operation& o) { return contains(clients, o.client); },
                        shortfall_.operand->unit == Unit::none ? shortfall_.limit - shortfall_.value : 0);
    for (RowId id = 0; id < graph_.rows.size(); ++id) {
      const Row& row = at(id);
      if (row.kind == Row::Kind::dropped && row.time <= until_ && messages.contains({row.layer, row.index}) &&
          (shortfall_.nodes.empty() || contains(shortfall_.nodes, row.node)))
        grouping_.add({walker_.cause_of(id), 1, id, row.time});
    }
    return result(Counted::messages);
  }

  Groups of_marks(const operands::MarkCount& count) {
    // The story has the reasons of the marks that were made.
    if (shortfall_.is_too_high) return {};
    Contributions marks;
    for (RowId id = 0; id < graph_.rows.size(); ++id)
      if (at(id).kind == Row::Kind::mark &&
          std::binary_search(count.marks.begin(), count.marks.end(), MarkRef{at(id).layer, at(id).index}))
        marks.push_back({at(id).time, 1, id, at(id).node});
    return of_too_little(marks);
  }

  /// Two sums should be equal. The changes of one request cancel out, unless something went wrong with it.
  Groups of_difference() {
    std::map<RowId, std::pair<std::int64_t, Contributions>> by_origin;
    for (const Operand* side : {shortfall_.operand, shortfall_.other}) {
      const Contributions changes = changes_of(*side, shortfall_.nodes);
      if (changes.empty() && (side == shortfall_.operand ? shortfall_.value : shortfall_.limit) != 0)
        return {};
      for (const Contribution& one : changes) {
        auto& [sum, all] = by_origin[one.row == kNoRow ? kNoRow : walker_.origin_of(one.row)];
        // A digest is no sum.
        constexpr std::int64_t kLargest = std::int64_t{1} << 40;
        if (one.amount > kLargest || one.amount < -kLargest) return {};
        sum += (side == shortfall_.operand) == shortfall_.is_too_high ? one.amount : -one.amount;
        all.push_back(one);
      }
    }
    for (const auto& [origin, entry] : by_origin) {
      if (entry.first == 0) continue;
      Path path{.amount = entry.first};
      for (const Contribution& one : entry.second)
        if (!path.cause.is_found())
          path = {one.row == kNoRow ? Cause{} : walker_.cause_of(one.row), entry.first, one.row, one.time};
      if (path.cause.end == Cause::End::source)
        if (Cause later = walker_.cause_of_delay(path.row, until_); later.is_found())
          path.cause = std::move(later);
      grouping_.add(std::move(path));
    }
    return result(Counted::difference, shortfall_.operand->unit);
  }

  /// Whether the field shows replicated data: its layer has such data, and only writes change the field.
  bool is_copy() const {
    if (shortfall_.nodes.empty()) return false;
    const FieldRef field = field_of(*shortfall_.operand, shortfall_.nodes.front());
    if (field.layer == kNoLayer ||
        std::ranges::none_of(simulation_.blueprint().protocols[field.layer.index()]->stored,
                             [](const Stored& s) { return s.is_replicated; }))
      return false;
    return std::ranges::all_of(kept(Source::field(field)), [&](const Contribution& one) {
      if (one.row == kNoRow || at(one.row).kind == Row::Kind::wrote || at(one.row).kind == Row::Kind::node)
        return true;
      return std::ranges::any_of(walker_.children(one.row),
                                 [&](RowId child) { return at(child).kind == Row::Kind::copied; });
    });
  }

  Groups of_copies() {
    NodeSet nodes = shortfall_.nodes;
    const auto& layers = simulation_.blueprint().wiring->layers;
    const std::string& layer = layers[field_of(*shortfall_.operand, nodes.front()).layer.index()].name;
    const bool is_compared =
        shortfall_.other != nullptr || std::holds_alternative<operands::Distinct>(shortfall_.operand->source);
    if (const auto* one = shortfall_.other == nullptr
                              ? nullptr
                              : std::get_if<operands::NodeField>(&shortfall_.other->source))
      insert(nodes, one->node);
    for (const NodeId node : nodes) {
      std::optional<Cause> missing, concurrent;
      for (ItemId item = 0; item < graph_.items.size() && !missing && until_ < graph_.until; ++item) {
        if (graph_.items[item].node != kNobody || layers[graph_.items[item].layer.index()].name != layer)
          continue;
        missing = walker_.missing_write(item, node, until_);
        if (!concurrent && !is_compared) concurrent = walker_.concurrent_writes(item, until_);
      }
      if (until_ >= graph_.until) missing = Cause{};
      if (const auto& cause = missing ? missing : concurrent) grouping_.add({*cause, 1, kNoRow, until_});
    }
    return result(Counted::nodes);
  }

  Groups of_field() {
    if (is_copy())
      if (Groups groups = of_copies(); !groups.all.empty()) return groups;
    const Contributions changes = changes_of(*shortfall_.operand, shortfall_.nodes);
    const auto falls = [&](const Contribution& one) {
      return one.amount < 0 && (one.row == kNoRow || at(one.row).kind != Row::Kind::node);
    };
    if (std::ranges::none_of(changes, falls)) return of_sum(changes);
    if (!shortfall_.is_too_high) return {};
    // A level is too high because work that raised it has not ended.
    for (const Contribution& one : changes) {
      if (one.amount <= 0 || one.row == kNoRow || until_ >= graph_.until) continue;
      for (const RowId job : walker_.children(one.row))
        if (is_open(job)) add_open(job);
        else if (at(job).kind == Row::Kind::take || at(job).kind == Row::Kind::read)
          for (const RowId inner : walker_.children(job))
            if (is_open(inner)) add_open(inner);
    }
    if (until_ >= graph_.until) grouping_.add({.time = until_});
    return result(Counted::jobs);
  }

  bool is_open(RowId job) {
    if (at(job).kind == Row::Kind::wait) return at(job).until > until_;
    if (!open_operations_) {
      open_operations_.emplace();
      for_each_operation(
          [&](const Operation& o) { return o.ended > until_; },
          [&](const Operation& o) { open_operations_->insert(invocation_of(graph_.row_of(o.id))); });
    }
    return open_operations_->contains(job);
  }

  void add_open(RowId job) {
    grouping_.add(
        {walker_.cause_of_delay(job, std::max(until_, at(job).time + Duration{1})), 1, job, at(job).time});
  }

  const Simulation& simulation_;
  Walker& walker_;
  const Graph& graph_;
  const Shortfall& shortfall_;
  const Measured& measured_;
  SimTime from_, until_;
  Grouping grouping_;
  /// The mean time that values within the limit spend at each place.
  std::map<Walker::Place, Duration> usual_;
  std::optional<std::set<RowId>> open_operations_;
};

}  // namespace

Groups group_paths(const Simulation& simulation, Walker& walker, const Shortfall& shortfall,
                   const Witness& witness) {
  return Selection(simulation, walker, shortfall, witness).select();
}

}  // namespace netsplit::causes
