// The rows for notes: resources, timers and stored values.

#include <algorithm>

#include "sim/story/cause_recorder.hpp"

namespace netsplit::causes {
namespace {

Source network_measure(NetworkMeasure measure) {
  return {Source::Kind::measure, static_cast<std::uint32_t>(measure)};
}

}  // namespace

void Recorder::on(const Note& note) {
  const RowId row = enter(note.cause, note.time) ? add_note(note) : kNoRow;
  const auto slot = [](std::size_t position) { return static_cast<std::uint32_t>(position); };
  const auto count = [&](Source source, std::int64_t amount) {
    contribute(source, {.amount = amount, .row = row, .node = note.node});
  };
  const Vocabulary& vocabulary = *blueprint_.expectations->vocabulary;
  switch (note.kind) {
    case NoteKind::measured:
      return count({Source::Kind::measure, slot(vocabulary.measure_of(note.layer, note.index))}, note.amount);
    case NoteKind::added:
      return count({Source::Kind::total, slot(vocabulary.total_of(note.layer, note.index))}, note.amount);
    case NoteKind::overheard: return count(Source::counter(MessageCounter::overheard), 1);
    case NoteKind::believed: return count(Source::counter(MessageCounter::forged), 1);
    case NoteKind::crossed: return count_crossing(note, row);
    default: return;
  }
}

/// Returns the row to which the note's contribution belongs.
RowId Recorder::add_note(const Note& note) {
  if (note.layer == kNoLayer && note.kind <= NoteKind::take) return add_engine_use(note);
  switch (note.kind) {
    case NoteKind::wait: {
      Row row = row_for(note, Row::Kind::wait);
      // A client may repeat a request that is still waiting.
      const auto open =
          open_.try_emplace({note.node, note.layer, note.index, note.job, row.item}, kNoRow).first;
      row.link = open->second;
      open->second = add(row, current_);
      break;
    }
    case NoteKind::take: add_take(note); break;
    case NoteKind::release: release(note); break;
    case NoteKind::refuse: continue_at(add(row_for(note, Row::Kind::refuse), current_)); break;
    case NoteKind::end_scope:
      if (scopes_.empty()) break;
      if (note.index == 0) current_ = scopes_.back();
      scopes_.pop_back();
      break;
    case NoteKind::put_aside: aside_[{note.node, note.layer, note.job}] = current_; break;
    case NoteKind::resume:
    case NoteKind::give_up: resume(note); break;
    case NoteKind::wrote:
    case NoteKind::copied:
    case NoteKind::read:
    case NoteKind::decide: add_value(note); break;
    case NoteKind::crossed: return add_crossing(note);
    case NoteKind::stalled:
      return extend(note.message, {.kind = Row::Kind::stalled,
                                   .record = note.drop == 0 ? RecordKind::parked : RecordKind::held,
                                   .detail = note.drop,
                                   .node = note.node,
                                   .fault = note.fault});
    case NoteKind::rebooked: rebook(note); break;
    case NoteKind::armed: add_armed(note); break;
    case NoteKind::disarmed:
      if (const RowId armed = graph_.row_of(note.message); armed != kNoRow) graph_.rows[armed].until = now_;
      break;
    case NoteKind::renumbered: remember(note.message, graph_.row_of(EventId{note.job})); break;
    case NoteKind::call:
      begin_handler(
          add({.kind = Row::Kind::call, .index = note.index, .layer = note.layer, .node = note.node},
              static_cast<RowId>(note.job)));
      break;
    case NoteKind::connection: last_on_connection_ = graph_.row_of(note.message); break;
    case NoteKind::overheard:
      // It changes nothing for the message, so it is beside its path.
      return add(
          {.kind = Row::Kind::tampered, .detail = Row::kOverheard, .node = note.node, .fault = note.fault},
          graph_.row_of(note.message));
    case NoteKind::believed: return graph_.row_of(note.message);
    case NoteKind::limited: {
      const SenderState& state = *note.sender;
      const Note link{.index = kLink, .node = state.link_from, .which = {.peer = state.link_to}};
      const ItemId lane = item_of(note);
      graph_.senders[lane].push_back({now_, state, link.node == kNobody ? kNoItem : item_of(link)});
      break;
    }
    case NoteKind::measured:
    case NoteKind::added: break;
  }
  return current_;
}

ItemId Recorder::item_of(const Note& note) {
  const bool is_value = note.kind >= NoteKind::wrote && note.kind <= NoteKind::decide;
  NodeId node = note.node;
  std::uint64_t what = std::uint64_t{note.layer.value} << 16 | (is_value ? 256U : 0U) | note.index;
  if (note.layer != kNoLayer) {
    const ProtocolInfo& protocol = *blueprint_.protocols[note.layer.index()];
    if (is_value && protocol.stored[note.index].is_replicated) {
      node = kNobody;
      what = combine(blueprint_.wiring->layers[note.layer.index()].name_hash,
                     hash_name(protocol.stored[note.index].name));
    } else if (!is_value && protocol.resources[note.index].kind == Resource::Kind::processor) {
      what = ~std::uint64_t{0};
    }
  }
  const auto [found, is_new] =
      items_.try_emplace({node, what, note.which.key, note.which.peer, note.which.label},
                         static_cast<ItemId>(graph_.items.size()));
  if (is_new) graph_.items.push_back({node, note.layer, note.index, note.which});
  return found->second;
}

Row Recorder::row_for(const Note& note, Row::Kind kind) {
  return {.kind = kind,
          .index = note.index,
          .detail = note.is_fragment ? Row::kFragment : std::uint8_t{0},
          .layer = note.layer,
          .node = note.node,
          .other = note.which.peer,
          .fault = note.fault,
          .item = item_of(note),
          .number = note.kind == NoteKind::crossed ? static_cast<std::uint32_t>(note.amount)
                                                   : note.which.has << 16 | note.which.needs};
}

/// A wait or take of a lane or processor. It belongs to a message or timer, never to the current handler.
RowId Recorder::add_engine_use(const Note& note) {
  const bool is_wait = note.kind == NoteKind::wait;
  Row row = row_for(note, is_wait ? Row::Kind::wait : Row::Kind::take);
  if (!is_wait && note.is_timed) row.until = now_ + note.lasts;
  const Claim claim{note.node, kNoLayer, note.index,
                    note.message == kNoEvent ? ~note.job : note.message.value, row.item};
  const auto waited = open_.extract(claim);
  if (waited) graph_.rows[waited.mapped()].until = now_;
  const RowId id =
      note.message != kNoEvent ? extend(note.message, row) : add(row, waited ? waited.mapped() : current_);
  if (row.until == kForever) open_.emplace(claim, id);
  if (is_wait) return id;
  if (note.message == kNoEvent) aside_[{note.node, kNoLayer, note.job}] = id;
  else
    contribute(network_measure(note.index == kLane ? NetworkMeasure::head_of_line : NetworkMeasure::cpu_wait),
               {.amount = waited ? (now_ - graph_.rows[waited.mapped()].time).count() : 0,
                .row = id,
                .node = note.node});
  return id;
}

void Recorder::add_take(const Note& note) {
  scopes_.push_back(current_);
  if (note.is_timed) {
    current_ = add_booking(note, current_);
    return;
  }
  Row row = row_for(note, Row::Kind::take);
  const auto [open, is_new] =
      open_.try_emplace({note.node, note.layer, note.index, note.job, row.item}, current_);
  if (!is_new) {
    if (graph_.rows[open->second].kind == Row::Kind::take) return;
    close(open->second);
    row.link = current_;
  }
  current_ = open->second = add(row, open->second);
  if (blueprint_.protocols[note.layer.index()]->resources[note.index].kind != Resource::Kind::condition)
    return;
  graph_.rows[current_].until = now_;
  open_.erase(open);
}

RowId Recorder::add_booking(const Note& note, RowId parent) {
  Row row = row_for(note, Row::Kind::wait);
  row.until = detail::later(now_, note.waits);
  if (note.waits > Duration{0}) parent = add(row, parent);
  row.kind = Row::Kind::take;
  row.time = row.until;
  row.until = detail::later(row.time, note.lasts);
  return add(row, parent);
}

void Recorder::rebook(const Note& note) {
  if (note.message == kNoEvent) return;
  const SimTime starts = detail::later(now_, note.waits), leaves = detail::later(starts, note.lasts);
  RowId id = graph_.row_of(note.message);
  if (id != kNoRow && graph_.rows[id].kind == Row::Kind::delayed) {
    graph_.rows[id].time = leaves;
    id = graph_.rows[id].parent;
  }
  if (id == kNoRow || graph_.rows[id].kind != Row::Kind::take || graph_.rows[id].index != kLink) return;
  Row& take = graph_.rows[id];
  take.until = leaves;
  if (note.fault != kNoFault) take.fault = note.fault;
  if (take.time <= now_) return;
  Row& wait = graph_.rows[take.parent];
  INVARIANT(wait.kind == Row::Kind::wait, "a packet that has not begun to leave waits");
  take.time = wait.until = starts;
  wait.fault = take.fault;
}

RowId Recorder::add_crossing(const Note& note) {
  const bool is_on_path = note.message != kNoEvent && !note.is_fragment;
  const auto drop = static_cast<Drop>(note.drop);
  const auto* const degrade =
      note.fault == kNoFault ? nullptr : std::get_if<verbs::Degrade>(&simulation_.step_of(note.fault).verb);
  RowId last = graph_.row_of(note.message);
  if (note.is_timed) {
    Note queued = note;
    if (degrade != nullptr && !degrade->change.bandwidth) queued.fault = kNoFault;
    last =
        drop == Drop::queue_full ? add(row_for(queued, Row::Kind::refuse), last) : add_booking(queued, last);
    if (is_on_path) remember(note.message, last);
  }
  if (is_on_path && drop == Drop::none && note.fault != kNoFault &&
      (degrade == nullptr || degrade->change.delay || degrade->change.extra_delay))
    extend(note.message, {.kind = Row::Kind::delayed,
                          .node = note.node,
                          .other = note.which.peer,
                          .fault = note.fault,
                          .time = note.is_timed ? graph_.rows[last].until : now_});
  return last;
}

void Recorder::count_crossing(const Note& note, RowId row) {
  const auto count = [&](Source source, std::int64_t amount) {
    contribute(source, {.amount = amount, .row = row, .node = note.node, .other = note.which.peer});
  };
  const auto drop = static_cast<Drop>(note.drop);
  if (note.is_timed) count(network_measure(NetworkMeasure::found), note.which.has);
  if (drop == Drop::cut || drop == Drop::queue_full) return;
  if (note.is_timed) {
    count(network_measure(NetworkMeasure::wait), note.waits.count());
    count(network_measure(NetworkMeasure::sojourn), (note.waits + note.lasts).count());
    count(Source::counter(MessageCounter::bytes), note.amount);
  }
  // All three keep bytes. Prices are applied to the sums, as in the bill.
  if (counts_messages_ && blueprint_.zones != nullptr)
    for (const MessageCounter counter :
         {MessageCounter::bytes_between_zones, MessageCounter::cost_traffic, MessageCounter::cost_total})
      count(Source::counter(counter), note.amount);
}

void Recorder::add_armed(const Note& note) {
  Row row{.kind = Row::Kind::armed,
          .index = note.index,
          .layer = note.layer,
          .node = note.node,
          .fault = note.fault,
          .until = detail::later(now_, note.lasts)};
  if (current_ != kNoRow) {
    const Row& parent = graph_.rows[current_];
    row.time = parent.time;
    const Row& before =
        parent.kind == Row::Kind::invoked && handler_ != kNoRow ? graph_.rows[handler_] : parent;
    if (before.kind == Row::Kind::fired && before.layer == note.layer && before.index == note.index)
      row.detail = Row::kRepeats;
  }
  if (note.amount != 0) row.detail = Row::kRepeats;
  for (const Deadline& deadline : blueprint_.protocols[note.layer.index()]->deadlines)
    if (deadline.timer == note.index) row.detail = note.lasts > Duration{0} ? Row::kDeadline : Row::kPlain;
  remember(note.message, add(row, current_));
}

void Recorder::add_value(const Note& note) {
  const bool is_write = note.kind == NoteKind::wrote || note.kind == NoteKind::copied;
  Row row = row_for(note, note.kind == NoteKind::wrote    ? Row::Kind::wrote
                          : note.kind == NoteKind::copied ? Row::Kind::copied
                          : note.kind == NoteKind::read   ? Row::Kind::read
                                                          : Row::Kind::decide);
  const bool is_replicated = graph_.items[row.item].node == kNobody;
  if (const auto last = last_write_.find(row.item); last != last_write_.end()) row.link = last->second;
  if (note.kind == NoteKind::copied && handler_ != kNoRow &&
      graph_.rows[handler_].kind == Row::Kind::delivered)
    row.link = graph_.rows[handler_].link;
  if (is_write) row.number = note.which.part;
  const RowId id = add(row, current_);
  if (is_write && is_replicated) graph_.versions.emplace_hint(graph_.versions.end(), id, note.job);
  if (is_write && !is_replicated) last_write_[row.item] = id;
  else if (note.kind != NoteKind::copied) continue_at(id);
}

void Recorder::resume(const Note& note) {
  // A sender that had no room continues behind its last message.
  if (note.message != kNoEvent) {
    current_ = graph_.row_of(note.message);
    while (current_ != kNoRow &&
           (graph_.rows[current_].time > now_ || graph_.rows[current_].kind == Row::Kind::delivered))
      current_ = graph_.rows[current_].parent;
    return;
  }
  if (note.kind == NoteKind::resume && note.layer != kNoLayer) scopes_.push_back(current_);
  const auto job = aside_.extract({note.node, note.layer, note.job});
  if (!job || job.mapped() == kNoRow) return;
  current_ = job.mapped();
  if (note.kind == NoteKind::give_up)
    current_ = add({.kind = Row::Kind::fired,
                    .record = RecordKind::timer,
                    .index = note.index,
                    .detail = Row::kDeadline,
                    .layer = note.layer,
                    .node = note.node,
                    .link = current_},
                   current_);
  else if (graph_.rows[current_].time != now_)
    current_ = add({.kind = Row::Kind::resumed, .layer = note.layer, .node = note.node}, current_);
}

void Recorder::close(RowId row) {
  Rows& rows = graph_.rows;
  rows[row].until = now_;
  for (; rows[row].kind == Row::Kind::wait && rows[row].layer != kNoLayer && rows[row].link != kNoRow;
       row = rows[row].link)
    rows[rows[row].link].until = now_;
}

void Recorder::release(const Note& note) {
  const std::uint64_t job = note.message == kNoEvent ? note.job : note.message.value;
  const Claim last{note.node, note.layer, note.index, job, kNoItem};
  for (auto open = open_.lower_bound({note.node, note.layer, note.index, job, 0});
       open != open_.end() && open->first < last; open = open_.erase(open))
    close(open->second);
}

void Recorder::release_all(NodeId node, LayerId lowest) {
  for (auto open = open_.lower_bound({node, lowest, 0, 0, 0});
       open != open_.end() && std::get<NodeId>(open->first) == node; open = open_.erase(open))
    close(open->second);
  aside_.erase(aside_.lower_bound({node, lowest, 0}),
               aside_.lower_bound({NodeId{node.value + 1}, LayerId{0}, 0}));
}

}  // namespace netsplit::causes
