#include "sim/story/cause_recorder.hpp"

#include <algorithm>
#include <iterator>
#include <optional>

namespace netsplit::causes {
namespace {

std::optional<MessageCounter> counter_of(Drop drop) {
  switch (drop) {
    case Drop::cut: return MessageCounter::cut;
    case Drop::loss:
    case Drop::degraded: return MessageCounter::lost;
    case Drop::queue_full: return MessageCounter::queue_full;
    case Drop::corrupted: return MessageCounter::corrupted;
    case Drop::too_big: return MessageCounter::too_big;
    case Drop::unknown_format: return MessageCounter::unknown_format;
    case Drop::rejected: return MessageCounter::rejected;
    case Drop::moved: return MessageCounter::moved;
    default: return {};
  }
}

/// Ignores a number that is lower than `first`.
void put_at(std::vector<RowId>& all, std::uint64_t number, std::uint64_t first, RowId row) {
  if (number < first) return;
  const auto position = static_cast<std::size_t>(number - first);
  if (position >= all.size()) all.resize(position + position / 4 + 1, kNoRow);
  all[position] = row;
}

}  // namespace

Recorder::Recorder(const Simulation& simulation, SimTime from, std::size_t most_rows)
    : simulation_(simulation),
      blueprint_(simulation.blueprint()),
      most_rows_(most_rows),
      fields_(blueprint_.scenario.node_count()),
      states_(fields_.size()) {
  graph_.from = from;
  const Expectations& plan = *blueprint_.expectations;
  for (const Expectation& expectation : plan.expectations)
    walk(
        plan.watches[expectation.watch].claim,
        [&](const Operand& operand, const facts::Quantified*) { watch(operand); },
        [](const facts::Quantified&) {});
}

void Recorder::watch(const Operand& operand) {
  const auto watch_field = [&](NodeId node, FieldRef field) {
    if (field.layer == kNoLayer) return;
    if (operand.is_size || operand.type != ValueType::number ||
        std::holds_alternative<operands::ItsField>(operand.source))
      states_[node.index()].try_emplace(field);
    if (operand.is_size) return;
    // A flag matters only if it may show replicated data.
    const bool has_copies = std::ranges::any_of(blueprint_.protocols[field.layer.index()]->stored,
                                                [](const Stored& s) { return s.is_replicated; });
    if (operand.type != ValueType::number && (operand.type != ValueType::flag || !has_copies)) return;
    graph_.contributions[Source::field(field)];
    const std::pair<FieldRef, std::int64_t> entry{field, 0};
    if (std::ranges::contains(fields_[node.index()], entry)) return;
    // The other replicas show which writes change the field.
    const NodeRange group = blueprint_.scenario.groups[blueprint_.group_of[node.index()].index()].nodes();
    for (const NodeId one : has_copies ? nodes_of({group}) : NodeSet{node})
      fields_[one.index()].push_back(entry);
  };
  if (const auto* one = std::get_if<operands::NodeField>(&operand.source)) watch_field(one->node, one->field);
  if (const auto* its = std::get_if<operands::ItsField>(&operand.source))
    for (const auto& place : its->places)
      for (const NodeId node : nodes_of({place.nodes})) watch_field(node, place.field);
  const auto* const value = std::get_if<operands::MetricValue>(&operand.source);
  const auto* const statistic = std::get_if<operands::MetricStatistic>(&operand.source);
  if (value == nullptr && statistic == nullptr) return;
  const MetricInfo& metric =
      blueprint_.expectations->vocabulary->metrics()[value != nullptr ? value->metric : statistic->metric];
  const auto of = static_cast<std::uint32_t>(metric.of);
  if (metric.kind == MetricInfo::Kind::measure) graph_.contributions[{Source::Kind::measure, of}];
  if (metric.kind == MetricInfo::Kind::total) graph_.contributions[{Source::Kind::total, of}];
  if (metric.kind != MetricInfo::Kind::counter) return;
  graph_.contributions[{Source::Kind::counter, of}];
  counts_messages_ = true;
}

bool Recorder::enter(EventId cause, SimTime now) {
  if (cause == event_ && now == now_) return is_recording_;
  settle();
  event_ = cause;
  now_ = now;
  if (!is_recording_ && now >= graph_.from && graph_.until == kForever) {
    is_recording_ = true;
    graph_.first_event = graph_.from == kStart ? 0 : simulation_.next_event().value - 1;
  } else if (is_recording_ && graph_.rows.size() >= most_rows_) {
    is_recording_ = false;
    graph_.until = now;
  }
  handler_ = current_ = decided_ = is_recording_ ? graph_.row_of(cause) : kNoRow;
  return is_recording_;
}

void Recorder::settle() {
  const NodeId node = std::exchange(touched_, kNobody);
  if (node == kNobody) return;
  if (graph_.changes_until == kForever) note_states(node);
  for (auto& [field, last] : fields_[node.index()]) {
    const std::int64_t value = simulation_.number(node, field);
    // A digest uses all 64 bits, so the difference may wrap.
    const auto change =
        static_cast<std::int64_t>(static_cast<std::uint64_t>(value) - static_cast<std::uint64_t>(last));
    if (change != 0) contribute(Source::field(field), {.amount = change, .row = decided_, .node = node});
    last = value;
  }
}

void Recorder::note_states(NodeId node) {
  for (auto& [field, last] : states_[node.index()]) {
    Value value = simulation_.nodes().is_up(node) ? simulation_.read(node, field) : Value{};
    const Value before = std::exchange(last, std::move(value));
    if (now_ == kStart) continue;
    if (before.number != last.number || before.word != last.word)
      graph_.changes.push_back({now_, event_, field, node, kNobody, last.number != 0 || !last.word.empty()});
    if (before.nodes == last.nodes) continue;
    NodeSet changed;
    std::set_symmetric_difference(before.nodes.begin(), before.nodes.end(), last.nodes.begin(),
                                  last.nodes.end(), std::back_inserter(changed));
    for (const NodeId member : changed)
      graph_.changes.push_back({now_, event_, field, node, member, contains(last.nodes, member)});
  }
  if (graph_.changes.size() >= most_rows_) graph_.changes_until = now_;
}

void Recorder::contribute(Source source, Contribution contribution) {
  const auto found = graph_.contributions.find(source);
  if (found == graph_.contributions.end()) return;
  contribution.time = now_;
  if (++contributions_ <= most_rows_) found->second.push_back(contribution);
  else graph_.contributions_until = std::min(graph_.contributions_until, now_);
}

RowId Recorder::add(const Row& row, RowId parent) {
  const RowId id = graph_.rows.add(row);
  Row& added = graph_.rows[id];
  added.parent = parent;
  added.time = std::max(row.time, now_);
  added.event = static_cast<std::int32_t>(event_.value - graph_.first_event);
  return id;
}

void Recorder::remember(EventId event, RowId row) {
  put_at(graph_.of_event, event.value, graph_.first_event, row);
  if (row != kNoRow && row + 1 == graph_.rows.size())
    graph_.rows[row].event = static_cast<std::int32_t>(event.value - graph_.first_event);
}

RowId Recorder::extend(EventId event, Row row) {
  const RowId last = graph_.row_of(event);
  row.link = last;
  while (row.link != kNoRow && graph_.rows[row.link].kind != Row::Kind::sent &&
         graph_.rows[row.link].kind != Row::Kind::armed)
    row.link = graph_.rows[row.link].parent;
  const RowId id = add(row, last);
  remember(event, id);
  return id;
}

void Recorder::begin_handler(RowId row) {
  settle();
  handler_ = current_ = decided_ = row;
  touched_ = graph_.rows[row].node;
  scopes_.clear();
}

void Recorder::continue_at(RowId row) {
  if (decided_ == current_ && scopes_.empty()) decided_ = row;
  current_ = row;
}

void Recorder::on(const Record& r, std::uint32_t mark) {
  if (r.kind == RecordKind::indication || r.kind == RecordKind::request) return;
  RowId row = kNoRow;
  if (enter(r.kind == RecordKind::fault_begins ? r.event : r.cause, r.time)) row = add_record(r, mark);
  else if (touched_ == kNobody) touched_ = r.node;
  if (counts_messages_) count_message(r, row);
}

/// Returns the row of a message's record.
RowId Recorder::add_record(const Record& r, std::uint32_t mark) {
  Row row{.record = r.kind,
          .index = r.index,
          .layer = r.layer,
          .node = r.node,
          .other = r.other,
          .fault = r.fault};
  const auto as = [&](Row::Kind kind, auto detail) -> const Row& {
    row.kind = kind;
    row.detail = static_cast<std::uint8_t>(detail);
    return row;
  };
  switch (r.kind) {
    case RecordKind::sent:
    case RecordKind::duplicated: return add_sent(r, as(Row::Kind::sent, r.about));
    case RecordKind::delivered: begin_handler(extend(r.event, as(Row::Kind::delivered, 0))); return current_;
    case RecordKind::dropped: return extend(r.event, as(Row::Kind::dropped, r.drop));
    case RecordKind::altered:
      return extend(r.event, as(Row::Kind::tampered, r.fault == kNoFault ? Row::kMisread : Row::kAltered));
    case RecordKind::held:
    case RecordKind::parked:
      // A lane has noted its stall already. Its packets have no rows.
      if (const RowId last = graph_.row_of(r.event);
          last != kNoRow &&
          (graph_.rows[last].kind != Row::Kind::stalled || graph_.rows[last].fault != r.fault))
        extend(r.event, as(Row::Kind::stalled, Drop::none));
      break;
    case RecordKind::released:
      remember(r.event, graph_.row_of(EventId{static_cast<std::uint64_t>(r.a)}));
      break;
    case RecordKind::timer: add_fired(r, row); break;
    case RecordKind::mark:
      row.number = mark;
      put_at(graph_.of_mark, mark, 0, add(as(Row::Kind::mark, 0), current_));
      break;
    case RecordKind::missing: add(as(Row::Kind::missing, 0), current_); break;
    case RecordKind::operation: add_operation(r, row); break;
    case RecordKind::fault_begins:
    case RecordKind::fault_ends:
      begin_handler(add(row, kNoRow));
      remember(r.event, current_);
      break;
    case RecordKind::connected:
    case RecordKind::connection_ended:
    case RecordKind::stream_broken:
      row.number = lane_number(Label::of_words(r.about, static_cast<std::uint64_t>(r.b)));
      // If a handler closes a connection, that handler is the cause.
      if (const RowId last = std::exchange(last_on_connection_, kNoRow); touched_ != r.node)
        begin_handler(add(as(Row::Kind::connection, 0), last));
      else add(as(Row::Kind::closed, 0), current_);
      break;
    case RecordKind::queued:
    case RecordKind::send_blocked:
    case RecordKind::send_resumed:
    case RecordKind::struck:
    case RecordKind::repaired: break;
    default: add_node_event(r, as(Row::Kind::node, 0));
  }
  return kNoRow;
}

RowId Recorder::add_sent(const Record& r, Row row) {
  const bool is_injected =
      r.fault != kNoFault && effect_of(simulation_.step_of(r.fault).verb) == VerbEffect::taps_links;
  row.number = static_cast<std::uint32_t>(r.b);
  row.fault = kNoFault;
  remember(r.event, add(row, current_));
  if (!is_injected && r.kind == RecordKind::sent) return graph_.rows.size() - 1;
  return extend(r.event, {.kind = Row::Kind::tampered,
                          .detail = is_injected ? Row::kInjected : Row::kDuplicated,
                          .node = r.other,
                          .other = r.node,
                          .fault = is_injected ? r.fault : kNoFault});
}

void Recorder::add_fired(const Record& r, Row row) {
  row.kind = Row::Kind::fired;
  begin_handler(extend(r.event, row));
  Row& fired = graph_.rows[current_];
  if (r.b != 0) fired.detail = Row::kRepeats;
  if (fired.link == kNoRow) return;
  Row& armed = graph_.rows[fired.link];
  fired.detail = armed.detail;
  armed.until = now_;
}

void Recorder::add_operation(const Record& r, Row row) {
  const auto outcome = static_cast<Outcome>(r.index);
  if (outcome == Outcome::discard) return;
  row.detail = r.index;
  row.index = static_cast<const OperationRecord*>(r.body)->operation;
  if (outcome == Outcome::invoke) {
    if (graph_.of_operation.empty()) graph_.first_operation = r.about;
    row.kind = Row::Kind::invoked;
    current_ = add(row, current_);
    return put_at(graph_.of_operation, r.about, graph_.first_operation, current_);
  }
  row.kind = Row::Kind::ended;
  row.link = graph_.row_of(OperationId{r.about});
  if (row.link == kNoRow || graph_.rows[row.link].kind != Row::Kind::invoked) return;
  put_at(graph_.of_operation, r.about, graph_.first_operation, add(row, current_));
  // An operation that ends at once is no cause of what follows.
  if (current_ == row.link) current_ = graph_.rows[row.link].parent;
}

void Recorder::add_node_event(const Record& r, Row row) {
  // One step may act on several nodes, and none of them follows from another.
  const RowId parent = touched_ == r.node ? current_ : graph_.row_of(event_);
  const RowId id = add(row, parent);
  graph_.lives[r.node].push_back(id);
  if (r.kind == RecordKind::crashed || r.kind == RecordKind::left) release_all(r.node, LayerId{0});
  if (r.kind == RecordKind::stopped_above)
    release_all(r.node, LayerId{static_cast<std::uint16_t>(r.layer.value + 1)});
  begin_handler(id);
}

void Recorder::count_message(const Record& r, RowId row) {
  const auto count = [&](MessageCounter counter) {
    contribute(Source::counter(counter), {.amount = 1, .row = row, .node = r.node});
  };
  if (r.kind == RecordKind::sent) count(MessageCounter::sent);
  if (r.kind == RecordKind::duplicated) count(MessageCounter::duplicated);
  if (r.kind == RecordKind::delivered) count(MessageCounter::delivered);
  if (r.kind == RecordKind::altered && r.fault == kNoFault) count(MessageCounter::misread);
  if (r.kind != RecordKind::dropped) return;
  count(MessageCounter::dropped);
  if (const auto counter = counter_of(r.drop)) count(*counter);
}

}  // namespace netsplit::causes
