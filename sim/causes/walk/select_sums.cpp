// The contributions to totals, counters and fields.

#include <algorithm>
#include <utility>

#include "sim/causes/walk/selection.hpp"

namespace netsplit::causes {

Groups Selection::select() {
  const Operand& operand = *shortfall_.operand;
  if (const auto* statistic = std::get_if<operands::MetricStatistic>(&operand.source))
    return of_statistic(*statistic);
  if (const std::set<ItemId> items = copies_shown(); !items.empty())
    if (Groups groups = of_copies(items); !groups.all.empty() || shortfall_.other != nullptr) return groups;
  if (shortfall_.is_equality && shortfall_.other != nullptr)
    if (Groups groups = of_difference(); !groups.all.empty()) return groups;
  if (const auto* value = std::get_if<operands::MetricValue>(&operand.source))
    return of_metric(value->metric);
  if (const auto* count = std::get_if<operands::MarkCount>(&operand.source)) return of_marks(*count);
  return shortfall_.nodes.empty() ? Groups{} : of_field();
}

const MetricInfo& Selection::metric(std::size_t position) const {
  return simulation_.judge().plan().vocabulary->metrics()[position];
}

Contributions Selection::kept(Source source, const NodeSet& nodes) const {
  Contributions all;
  if (const auto found = graph_.contributions.find(source); found != graph_.contributions.end())
    for (const Contribution& one : found->second)
      if ((one.time >= from_ || source.kind == Source::Kind::field) && one.time <= until_ &&
          (nodes.empty() || contains(nodes, one.node)))
        all.push_back(one);
  return all;
}

Contributions Selection::changes_of(const Operand& operand, NodeSet nodes) const {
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

bool Selection::is_level(const Contributions& changes) const {
  return std::ranges::any_of(changes, [&](const Contribution& one) {
    return one.amount < 0 && (one.row == kNoRow || at(one.row).kind != Row::Kind::node);
  });
}

Groups Selection::of_sum(const Contributions& changes) {
  if (is_level(changes)) return {};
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

Groups Selection::of_too_little(const Contributions& changes) {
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

Groups Selection::of_marks(const operands::MarkCount& count) {
  // The story has the reasons of the marks that were made.
  if (shortfall_.is_too_high) return {};
  Contributions marks;
  for (RowId id = 0; id < graph_.rows.size(); ++id)
    if (at(id).kind == Row::Kind::mark &&
        std::binary_search(count.marks.begin(), count.marks.end(), MarkRef{at(id).layer, at(id).index}))
      marks.push_back({at(id).time, 1, id, at(id).node});
  return of_too_little(marks);
}

Groups Selection::of_difference() {
  std::map<RowId, std::pair<std::int64_t, Contributions>> by_origin;
  for (const Operand* side : {shortfall_.operand, shortfall_.other}) {
    const Contributions changes = changes_of(*side, shortfall_.nodes);
    if (changes.empty() && (side == shortfall_.operand ? shortfall_.value : shortfall_.limit) != 0) return {};
    for (const Contribution& one : changes) {
      auto& [sum, all] = by_origin[one.row == kNoRow ? kNoRow : walker_.origin_of(one.row)];
      // A digest is no sum.
      constexpr std::int64_t kLargest = std::int64_t{1} << 40;
      if (one.amount > kLargest || one.amount < -kLargest) return {};
      sum += (side == shortfall_.operand) == shortfall_.is_too_high ? one.amount : -one.amount;
      all.push_back(one);
    }
  }
  std::map<RowId, RowId> failures;
  for (const RowId end : graph_.of_operation)
    if (end != kNoRow && at(end).kind == Row::Kind::ended && at(end).outcome() > Outcome::ok)
      failures.emplace(at(end).link, end);
  for (const auto& [origin, entry] : by_origin) {
    if (entry.first == 0) continue;
    Path path{.amount = entry.first};
    for (const Contribution& one : entry.second)
      if (!path.cause.is_found())
        path = {one.row == kNoRow ? Cause{} : walker_.cause_of(one.row), entry.first, one.row, one.time};
    if (path.cause.end == Cause::End::source && failures.contains(origin))
      path.cause = cause_of_failure(failures.at(origin));
    if (path.cause.end == Cause::End::source)
      if (Cause later = walker_.cause_of_delay(path.row, until_); later.is_found())
        path.cause = std::move(later);
    grouping_.add(std::move(path));
  }
  Groups groups = result(Counted::difference, shortfall_.operand->unit);
  // Changes that cancel out explain nothing.
  std::erase_if(groups.all, [](const PathGroup& group) { return group.amount == 0; });
  return groups;
}

std::set<ItemId> Selection::copies_shown() const {
  const FieldRef field =
      shortfall_.nodes.empty() ? FieldRef{} : field_of(*shortfall_.operand, shortfall_.nodes.front());
  if (field.layer == kNoLayer || graph_.versions.empty()) return {};
  const auto& layers = simulation_.blueprint().wiring->layers;
  const auto is_copy = [&](ItemId item) {
    return item != kNoItem && graph_.items[item].node == kNobody &&
           layers[graph_.items[item].layer.index()].name == layers[field.layer.index()].name;
  };
  std::set<ItemId> written, copied;
  const auto* const distinct = std::get_if<operands::Distinct>(&shortfall_.operand->source);
  if (distinct != nullptr && distinct->is_sum) return {};
  if (distinct != nullptr && distinct->of == ValueType::number)
    for (ItemId item = 0; item < graph_.items.size(); ++item)
      if (is_copy(item)) written.insert(item);
  const bool is_of_each = std::holds_alternative<operands::ItsField>(shortfall_.operand->source);
  for (const Contribution& one :
       is_of_each ? changes_of(*shortfall_.operand, nodes_of({{NodeId{0}, simulation_.nodes().size()}}))
                  : kept(Source::field(field))) {
    if (one.row == kNoRow || at(one.row).kind == Row::Kind::node) continue;
    std::vector<RowId> rows =
        at(one.row).kind == Row::Kind::wrote ? std::vector{one.row} : walker_.children(one.row);
    std::erase_if(rows,
                  [&](RowId row) { return !is_copy(at(row).item) || at(row).kind > Row::Kind::copied; });
    if (rows.empty()) return {};
    // One message may bring several values, of which the field shows only some.
    for (const RowId row : rows) (rows.size() == 1 ? written : copied).insert(at(row).item);
  }
  return written.empty() ? copied : written;
}

Groups Selection::of_copies(const std::set<ItemId>& items) {
  NodeSet nodes = shortfall_.nodes;

  const bool is_compared =
      shortfall_.other != nullptr || std::holds_alternative<operands::Distinct>(shortfall_.operand->source);
  if (const auto* one =
          shortfall_.other == nullptr ? nullptr : std::get_if<operands::NodeField>(&shortfall_.other->source))
    insert(nodes, one->node);
  for (const NodeId node : nodes) {
    std::optional<Cause> missing, concurrent;
    for (const ItemId item : items) {
      if (missing) break;
      missing = walker_.missing_write(item, node, until_);
      if (!concurrent && !is_compared) concurrent = walker_.concurrent_writes(item, until_);
    }
    if (until_ >= graph_.until) missing = Cause{};
    if (const auto& cause = missing ? missing : concurrent) grouping_.add({*cause, 1, kNoRow, until_});
  }
  return result(Counted::nodes);
}

Groups Selection::of_field() {
  const Contributions changes = changes_of(*shortfall_.operand, shortfall_.nodes);
  if (shortfall_.operand->type != ValueType::number) return {};
  if (!is_level(changes)) return of_sum(changes);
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

bool Selection::is_open(RowId job) {
  if (at(job).kind == Row::Kind::wait) return at(job).until > until_;
  if (!open_operations_) {
    open_operations_.emplace();
    for_each_operation(
        [&](const Operation& o) { return o.ended > until_; },
        [&](const Operation& o) { open_operations_->insert(invocation_of(graph_.row_of(o.id))); });
  }
  return open_operations_->contains(job);
}

}  // namespace netsplit::causes
