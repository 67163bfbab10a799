// Changes, reads and deletions, and the replicas that they wait for. Source: apache/pekko,
// ddata/Replicator.scala, ReadWriteAggregator.

#include <algorithm>
#include <charconv>
#include <iterator>
#include <span>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/replicated_data/replicated_data.hpp"

namespace netsplit::replicated_data {
namespace {

constexpr Text kDeleted{"a deleted key cannot be used again", "una clave borrada no se puede volver a usar"};
constexpr Text kOtherType{"its type, {}, does not support this change", "su tipo, {}, no admite este cambio"};
constexpr Text kNoSuchType{"this change cannot create a key", "este cambio no puede crear una clave"};

constexpr Text kOutside{"it has no replica: it is not one of the nodes of `role`",
                        "no tiene réplica: no es uno de los nodos de `role`"};

constexpr Text kTooFew{"there are {} replicas in all", "en total hay {} réplicas"};
constexpr Text kAllRefused{"the key has another type on other replicas",
                           "la clave tiene otro tipo en otras réplicas"};

/// Registers are numbered by those who use them. Long numbers are written with letters, as a key has 16
/// bytes.
Label register_key(std::int64_t key) {
  constexpr std::int64_t kLong = 1'000'000'000'000'000;
  char text[Label::kMostLetters] = {'#'};
  char* const first = key < kLong ? text : text + 1;
  const auto end = std::to_chars(first, std::end(text), key, key < kLong ? 10 : 36);
  return Label({text, static_cast<std::size_t>(end.ptr - text)});
}

std::int64_t number_in(const Envelope* envelope) {
  const auto* const value = envelope && envelope->data ? std::get_if<LWWRegister>(&*envelope->data) : nullptr;
  return value == nullptr ? kUnwritten : value->value();
}

}  // namespace

HeldValues ReplicatedData::held_values() const {
  HeldValues held;
  for (const auto& [label, value] : durable.values) {
    const std::string text(label.text());
    const auto key = text.starts_with('#') ? parse_number<std::int64_t>(text.substr(1), 36)
                                           : parse_number<std::int64_t>(text);
    if (key) held.push_back({*key, number_in(find(label)), !keeps_values_});
  }
  return held;
}

// What users ask for.

void ReplicatedData::on_message(Ctx& ctx, NodeId client, const Put& put) {
  change(ctx, register_key(put.key), {.call = Change::Call::write, .number = put.value}, Type::lww_register,
         {client, put.operation});
}
void ReplicatedData::on_message(Ctx& ctx, NodeId client, const Get& get) {
  read(ctx, register_key(get.key), {client, get.operation});
}
void ReplicatedData::on_command(Ctx& ctx, const SwitchOn& command) {
  change(ctx, command.key, {.call = Change::Call::switch_on});
}
void ReplicatedData::on_command(Ctx& ctx, const Increment& command) {
  const Change what{.call = Change::Call::increment, .entry = command.entry, .number = command.by};
  const bool grows = command.as == Increment::As::g_counter && command.entry.empty();
  change(ctx, command.key, what, grows ? Type::g_counter : usual_type(what), {});
}
void ReplicatedData::on_command(Ctx& ctx, const Add& command) {
  const Change what{.call = Change::Call::add, .entry = command.entry, .element = command.element};
  const Type grows = command.entry.empty() ? Type::g_set : Type::or_map;
  change(ctx, command.key, what, command.as == Add::As::grows_only ? grows : usual_type(what), {});
}
void ReplicatedData::on_command(Ctx& ctx, const Remove& command) {
  change(ctx, command.key,
         {.call = Change::Call::remove, .entry = command.entry, .element = command.element});
}
void ReplicatedData::on_command(Ctx& ctx, const Assign& command) {
  change(ctx, command.key, {.call = Change::Call::write, .entry = command.entry, .number = command.value});
}
void ReplicatedData::on_command(Ctx& ctx, const Look& command) { read(ctx, command.key, {}); }

void ReplicatedData::on_command(Ctx& ctx, const Delete& command) {
  if (lacks_replica(ctx, command.key)) return refuse(ctx, command.key, {}, say(kOutside));
  const Envelope* const held = find(command.key);
  if (held != nullptr && !held->data) return refuse(ctx, command.key, {}, say(kDeleted));
  put(command.key, Shared(Envelope::deleted()));
  replicate(ctx, command.key, {}, {}, usual_write(ctx));
}

// What layers above ask for.

void ReplicatedData::on_request(Ctx& ctx, const WriteData& request) {
  const Change what{.call = Change::Call::place, .document = {request.parcel, request.digest}};
  change(ctx, request.key, {&what, 1}, Type::lww_document, {.above = request.number},
         {request.level, request.timeout});
}

void ReplicatedData::on_request(Ctx& ctx, const ChangeDataSet& request) {
  INVARIANT(!request.added.empty() || !request.removed.empty(), "a set was to be changed by nothing");
  std::vector<Change> changes;
  changes.reserve(request.added.size() + request.removed.size());
  for (const Label& element : request.added) changes.push_back({.element = element});
  for (const Label& element : request.removed)
    changes.push_back({.call = Change::Call::remove, .element = element});
  change(ctx, request.key, changes, Type::or_set, {.above = request.number},
         {request.level, request.timeout});
}

void ReplicatedData::on_request(Ctx& ctx, const ReadData& request) {
  read(ctx, request.key, {.above = request.number}, {request.level, request.timeout});
}

void ReplicatedData::change(Ctx& ctx, const Label& key, std::span<const Change> changes, Type if_new,
                            const Caller& caller, const Terms<WriteLevel>& terms) {
  if (lacks_replica(ctx, key)) return refuse(ctx, key, caller, say(kOutside));
  const Writer writer{self_, &versions_, wall_ms(ctx)};
  const Envelope* const held = find(key);
  if (held != nullptr && !held->data) return refuse(ctx, key, caller, say(kDeleted));
  std::optional<Data> data = held == nullptr ? std::nullopt : held->data;
  for (const Change& what : changes) {
    if (!data) {
      data = replicated_data::begin(if_new, what, writer);
      if (!data) return refuse(ctx, key, caller, say(kNoSuchType));
    } else if (!replicated_data::change(*data, what, writer)) {
      return refuse(ctx, key, caller, say(kOtherType, name_of(*data)));
    }
  }
  if (const auto* written = std::get_if<LWWRegister>(&*data); written != nullptr && caller.client != kNobody)
    ctx.rank(caller.id, {written->timestamp(), -std::int64_t{written->node().node.value}});
  std::optional<Delta> delta = take_delta(*data);
  if (has_deltas(*data) && ctx.config().delta_crdt) replicator_of(key).deltas.add(key, delta);
  else delta.reset();
  Envelope changed = held == nullptr ? Envelope{data, {}} : *held;
  // As in Pekko, a value that was overwritten in a map is merged with the one before.
  if (held != nullptr) merge(*changed.data, *data);
  put(key, Shared(std::move(changed)));
  for (const Change& what : ctx.records_causes() ? changes : changes.first(0)) {
    const auto part = static_cast<std::uint32_t>(hash_name(what.entry.text() + "/" + what.element.text()));
    const Remembered kind = what.call == Change::Call::remove  ? kRemoval
                            : what.call == Change::Call::write ? kAssignment
                                                               : kValue;
    ctx.wrote(kind, {.label = key, .part = part}, caller.id.value);
  }
  replicate(ctx, key, std::move(delta), caller, terms);
}

void ReplicatedData::refuse(Ctx& ctx, const Label& key, const Caller& caller, const UserText& why) {
  if (caller.above) ctx.indicate(DataWritten{*caller.above, false});
  else if (caller.client == kNobody) ctx.mark(Refuses{key}, Because{why});
  else ctx.send(caller.client, NotPrimary{caller.id, kNobody});
}

// Operations.

template <class Level>
Answers ReplicatedData::answers(Ctx& ctx, const Replicator& replicator, const Level& level, bool in_order) {
  const bool by_age = replicator.prefers_oldest;
  const AddressSet& out_of_reach = replicator.replicas.unreachable();
  std::vector<NodeId> order = replicator.replicas.to_ask(leaves_out_exiting(level), by_age);
  NodeSet others = order;
  std::sort(others.begin(), others.end());
  std::vector<NodeId> unreachable;
  std::erase_if(order, [&](NodeId node) {
    const auto is_it = [&](const UniqueAddress& id) { return id.node == node; };
    if (std::none_of(out_of_reach.begin(), out_of_reach.end(), is_it)) return false;
    unreachable.push_back(node);
    return true;
  });
  if (!in_order && !by_age) {
    shuffle(ctx.random(), std::span(order));
    shuffle(ctx.random(), std::span(unreachable));
  }
  order.append_range(unreachable);
  return {needed(level, static_cast<std::uint32_t>(others.size() + 1)), others, order};
}

/// Sends the value under the key to as many replicas as the write level says; a delta of it, where that will
/// do.
void ReplicatedData::replicate(Ctx& ctx, const Label& key, std::optional<Delta> delta, const Caller& caller,
                               const Terms<WriteLevel>& terms) {
  const Shared<Envelope>& envelope = durable.values.at(key).envelope;
  Operation operation{
      .key = key, .caller = caller, .timeout = terms.timeout, .write = Write{0, self_, key, envelope}};
  // Deltas go to the same replicas each time, as those that miss one cannot take the next.
  const bool in_order = delta && needs_order(*delta);
  if (delta) {
    const std::uint64_t number = replicator_of(key).deltas.last(key);
    const DeltaEnvelope change{Shared(std::move(*delta)), envelope->notes, number, number};
    if (in_order) operation.delta = Deltas{0, self_, {{key, change}}};
    else operation.write->what = change;
  }
  operation.answers = answers(ctx, replicator_of(key), terms.level, in_order);
  begin(ctx, std::move(operation));
}

void ReplicatedData::read(Ctx& ctx, const Label& key, const Caller& caller, const Terms<ReadLevel>& terms) {
  if (lacks_replica(ctx, key)) {
    if (caller.above) return ctx.indicate(DataRead{*caller.above, false, {}, {}});
    return refuse(ctx, key, caller, say(kOutside));
  }
  Operation operation{.key = key,
                      .caller = caller,
                      .timeout = terms.timeout,
                      .answers = answers(ctx, replicator_of(key), terms.level, false)};
  if (const auto held = durable.values.find(key); held != durable.values.end())
    operation.found = held->second.envelope;
  begin(ctx, std::move(operation));
}

void ReplicatedData::begin(Ctx& ctx, Operation operation) {
  const Request request = ++durable.requests;
  operation.since = ctx.now();
  const Operation& begun = operations_[request] = std::move(operation);
  for (const NodeId replica : begun.answers.at_once()) ask(ctx, begun, replica, request);
  if (!begun.answers.is_enough() && !begun.answers.is_hopeless()) {
    ctx.arm(Timer::ask_others, begun.timeout / 5, About{request});
    ctx.arm(Timer::late, begun.timeout, About{request});
  }
  look_at_answers(ctx, request);
}

void ReplicatedData::ask(Ctx& ctx, const Operation& operation, NodeId replica, Request request) const {
  if (operation.delta) {
    Deltas deltas = *operation.delta;
    deltas.request = request;
    return ctx.send(replica, deltas);
  }
  if (!operation.write) return ctx.send(replica, Read{request, self_, operation.key});
  Write write = *operation.write;
  write.request = request;
  ctx.send(replica, write);
}

void ReplicatedData::ask_others(Ctx& ctx, Request request) {
  Operation& operation = operations_.at(request);
  // From now on the value itself, also to those who have not taken its delta.
  const bool began_with_delta = std::exchange(operation.delta, std::nullopt).has_value();
  if (began_with_delta)
    for (const NodeId replica : operation.answers.at_once())
      if (operation.answers.waits_for(replica)) ask(ctx, operation, replica, request);
  for (const NodeId replica : operation.answers.later()) ask(ctx, operation, replica, request);
}

void ReplicatedData::on_message(Ctx& ctx, NodeId from, const WriteAck& ack) {
  const auto found = operations_.find(ack.request);
  if (found == operations_.end()) return;
  if (ack.is_done) found->second.answers.yes(from);
  else found->second.answers.no(from);
  look_at_answers(ctx, ack.request);
}

void ReplicatedData::on_message(Ctx& ctx, NodeId from, const DeltaNack& nack) {
  const auto found = operations_.find(nack.request);
  if (found == operations_.end()) return;
  Write write = *found->second.write;
  write.request = nack.request;
  ctx.send(from, write);
}

void ReplicatedData::on_message(Ctx& ctx, NodeId from, const ReadResult& result) {
  const auto place = operations_.find(result.request);
  if (place == operations_.end()) return;
  Operation& operation = place->second;
  if (result.found) {
    if (operation.found) operation.found->edit().merge(**result.found, wall_ms(ctx));
    else operation.found = result.found;
  }
  operation.answers.yes(from);
  look_at_answers(ctx, result.request);
}

void ReplicatedData::look_at_answers(Ctx& ctx, Request request) {
  const Answers& answers = operations_.at(request).answers;
  if (answers.is_enough()) succeed(ctx, take_out(ctx, request));
  else if (answers.is_hopeless()) fall_short(ctx, take_out(ctx, request));
}

ReplicatedData::Operation ReplicatedData::take_out(Ctx& ctx, Request request) {
  Operation operation = std::move(operations_.at(request));
  operations_.erase(request);
  ctx.disarm(Timer::ask_others, About{request});
  ctx.disarm(Timer::late, About{request});
  return operation;
}

void ReplicatedData::succeed(Ctx& ctx, const Operation& operation) {
  const NodeId client = operation.caller.client;
  short_keys_.erase(operation.key);
  ctx.measure(operation.write ? 0 : 1, ctx.now() - operation.since);
  if (operation.write) {
    if (client != kNobody) ctx.send(client, PutOk{operation.caller.id});
    return tell_above(ctx, operation, true);
  }
  // What was read is in this node's own replica before anybody hears of it.
  if (operation.found) take_in(ctx, operation.key, *operation.found);
  ctx.read(kValue, {.label = operation.key});
  if (client != kNobody) ctx.send(client, GetOk{operation.caller.id, number_in(find(operation.key))});
  tell_above(ctx, operation, true);
}

void ReplicatedData::tell_above(Ctx& ctx, const Operation& operation, bool is_enough) const {
  if (!operation.caller.above) return;
  const std::uint64_t number = *operation.caller.above;
  if (operation.write) return ctx.indicate(DataWritten{number, is_enough});
  DataRead result{number, is_enough, {}, {}};
  const Envelope* const held = find(operation.key);
  if (held != nullptr && held->data) {
    if (const auto* const document = std::get_if<LWWDocument>(&*held->data))
      result.parcel = document->value().parcel;
    else if (const auto* const set = std::get_if<ORSet>(&*held->data)) result.elements = set->elements();
  }
  ctx.indicate(result);
}

/// Whoever has a change keeps it: it spreads all the same.
void ReplicatedData::fall_short(Ctx& ctx, const Operation& operation) {
  const Answers& answers = operation.answers;
  tell_above(ctx, operation, false);
  ctx.add(0, 1);
  if (!short_keys_.insert(operation.key).second) return;
  const FallsShort mark{operation.key, answers.count(), answers.needed()};
  if (answers.needed() > answers.replicas()) ctx.mark(mark, Because{say(kTooFew, answers.replicas())});
  else if (answers.is_hopeless()) ctx.mark(mark, Because{say(kAllRefused)});
  else {
    const std::vector<NodeId>& asked = answers.at_once();
    const auto silent =
        std::find_if(asked.begin(), asked.end(), [&](NodeId n) { return answers.waits_for(n); });
    if (silent != asked.end()) ctx.missing(*silent, operation.since);
    ctx.mark(mark);
  }
}

}  // namespace netsplit::replicated_data
