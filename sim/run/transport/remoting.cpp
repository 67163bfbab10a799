// Source: apache/pekko, remote/artery: Association.scala, Handshake.scala and tcp/ArteryTcpTransport.scala.

#include "sim/run/transport/remoting.hpp"

#include <algorithm>
#include <utility>

#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

constexpr Duration kHandshakeRetryInterval = std::chrono::seconds{1};  // handshake-retry-interval
/// After that many quick restarts, the ordinary stream drops its queue. The control stream has no limit.
constexpr std::uint32_t kMostOrdinaryRestarts = 3;
constexpr std::uint64_t kStreamRestartHash = hash_name("stream restarts");

/// Doubles up to five times the least back-off, and adds up to a tenth at random.
Duration restart_delay(Duration least, std::uint32_t restarts, Stream random) {
  const Duration delay = std::min(least * (1 << std::min(restarts, 3U)), 5 * least);
  return delay + Duration{static_cast<std::int64_t>(
                     random.below(static_cast<std::uint64_t>(delay.count() / 10 + 1)))};
}

std::optional<Associations::OfGroup> remoting_of(const Group& group, std::uint64_t seed) {
  for (std::size_t height = 0; height < group.stack.size(); ++height) {
    const StackEntry& entry = group.stack[height];
    if (!entry.protocol->remoting) continue;
    const auto one = entry.protocol->make({seed, entry.name, group.first, 1, entry.parameters});
    if (const auto settings = entry.protocol->remoting(one->config(0)))
      return Associations::OfGroup{*settings, static_cast<std::uint16_t>(height)};
  }
  return {};
}

/// The unsent messages that the kernel's send buffer has not taken. Requires a connection that sends.
std::size_t unsent_beyond_socket(const Connection& c) {
  // SO_SNDBUF of a new Linux connection with an MTU of 1500, and an estimate of Artery's envelope.
  constexpr std::int64_t kSocketBuffer = 69'120, kEnvelope = 100;
  const StreamSender& sender = c.flow->sender;
  if (sender.unsent() == 0 || c.messages.empty()) return 0;
  const std::int64_t each = sender.backlog() / std::ssize(c.messages) + kEnvelope;
  return sender.unsent() - std::min(sender.unsent(), static_cast<std::size_t>(kSocketBuffer / each));
}

}  // namespace

Associations::Associations(const Blueprint& blueprint) {
  for (const Group& group : blueprint.scenario.groups) groups.push_back(remoting_of(group, blueprint.seed));
  if (std::ranges::none_of(groups, [](const auto& group) { return group.has_value(); })) return;
  group_of = blueprint.group_of;
  numbers = PairIndex(group_of.size());
  declared.resize(blueprint.protocols.size());
  for (std::size_t layer = 0; layer < declared.size(); ++layer) {
    if (!groups[blueprint.wiring->layers[layer].group.index()]) continue;
    for (const PortInfo& port : blueprint.protocols[layer]->serves)
      for (const MessageInfo& message : port.messages) declared[layer].push_back(message.remote_stream);
  }
}

std::optional<RemoteStreamId> Remoting::find(NodeId from, NodeId to) const {
  const std::size_t number = associations_.numbers.find(from, to);
  if (number == associations_.all.size()) return {};
  return static_cast<RemoteStreamId>(2 * number);
}

Connection* Remoting::connection(RemoteStreamId id) const {
  const auto* const active = std::get_if<Association::Active>(&stream(id));
  return active == nullptr ? nullptr : &streams_.connections[active->connection];
}

/// Returns the control stream to the peer's present address. A new address has a new association.
RemoteStreamId Remoting::associate(RunState& run, NodeId from, NodeId to) {
  const std::size_t number = associations_.numbers.find_or_add(from, to);
  if (number == associations_.all.size()) associations_.all.emplace_back();
  const auto id = static_cast<RemoteStreamId>(2 * number);
  if (const Address address = transport_.addresses().known(from, to); address != association(id).address) {
    close_both(run, id);
    association(id) = {.address = address};
  }
  return id;
}

/// Nothing can observe an idle stream, so it stops only when it is needed again.
void Remoting::note_use(RunState& run, RemoteStreamId id) {
  Association& a = association(id);
  const RemotingSettings& limits = settings(sender(id));
  if (run.now() - std::exchange(a.last_used, run.now()) >= limits.stop_idle_outbound_after)
    close_both(run, id);
  if (a.is_quarantined) arm(run, Timer::abort, id, limits.stop_quarantined_after_idle);
}

void Remoting::send(RunState& run, const PacketKey& key, RemoteStream kind, std::uint32_t tag, BodyId body,
                    const LeavingMessage& leaving) {
  const RemoteStreamId id = associate(run, key.from, key.to) + static_cast<RemoteStreamId>(kind);
  note_use(run, id);
  if (!send_quietly(run, id, key, tag, body, leaving))
    enqueue(run, id, transport_.begin_transit(run, key, tag, body, leaving.record(key.from, key.to)));
}

void Remoting::enqueue(RunState& run, RemoteStreamId id, std::uint32_t message) {
  const ConnectionIndex index = connect(run, id);
  Connection& c = streams_.connections[index];
  const RemotingSettings& limits = settings(c.from);
  Lanes lanes = transport_.lanes();
  if (c.remote()->waiting + (c.sends() ? unsent_beyond_socket(c) : 0) >=
      (is_control(id) ? limits.outbound_control_queue_size : limits.outbound_message_queue_size)) {
    const StreamMessage t = streams_.messages.take(message);
    const auto stall = lanes.stall_of(c);
    return transport_.drop_packet(run, t.event(run.now(), c.from, c.to), unpack(t.tag), Drop::queue_full,
                                  stall ? stall->fault : kNoFault);
  }
  c.messages.push_back(message);
  ++c.remote()->waiting;
  if (!association(id).peer_life && c.remote()->handshake_timer == kNoEvent) {
    c.remote()->handshake_deadline = run.now() + limits.handshake_timeout;
    repeat_handshake(run, id);
  }
  flush(run, id);
  // The reply to a handshake needs the peer's own control stream.
  const auto back = c.sends() && c.remote()->waiting != 0 ? find(c.to, c.from) : std::nullopt;
  lanes.note_sending(run, index, message,
                     lanes.stall_of(back && connection(*back) != nullptr ? *connection(*back) : c));
}

ConnectionIndex Remoting::add_connection(const RunState& run, RemoteStreamId id) {
  const ConnectionIndex index = transport_.lanes().add_connection(
      run, sender(id), target(id), is_control(id) ? Lane{"control"} : Lane{"ordinary"});
  Connection& c = streams_.connections[index];
  c.to_address = association(id).address;
  // A serial from the counter of all connections would change the draws of the others.
  c.serial = static_cast<std::uint32_t>(mix64(static_cast<std::uint64_t>(ns(run.now()))));
  c.use = RemoteUse{.stream = id};
  stream(id) = Association::Active{index};
  return index;
}

/// Returns the stream's connection. A closed stream begins to connect.
ConnectionIndex Remoting::connect(RunState& run, RemoteStreamId id) {
  if (!std::holds_alternative<Association::Closed>(stream(id))) return activate(run, id);
  const auto closed = std::get<Association::Closed>(stream(id));
  const ConnectionIndex index = add_connection(run, id);
  Connection& c = streams_.connections[index];
  c.remote()->restarts = closed.restarts;
  c.remote()->restarted_at = closed.restart_at;
  c.opened_at = std::max(run.now(), closed.restart_at);
  if (c.opened_at == run.now()) transport_.lanes().ask(run, index);
  else transport_.lanes().look_again(run, index);
  return index;
}

bool Remoting::accepts_connections(const RunState& run, NodeId node) const {
  return of_group(node).height < run.nodes.stopped_from(node);
}

void Remoting::on_connected(RunState& run, ConnectionIndex index) {
  Connection& c = streams_.connections[index];
  const RemoteStreamId id = c.remote()->stream;
  c.flow->sender.limit_timeout(settings(c.from).tcp_rto_max);
  association(id).peer_life ? flush(run, id) : repeat_handshake(run, id);
}

/// Writes to the socket all that no longer has to wait. A paused process does that when it resumes.
void Remoting::flush(RunState& run, RemoteStreamId id) {
  if (run.nodes.is_paused(sender(id))) {
    arm(run, Timer::resume, id, Duration{0});
    return;
  }
  Association& a = association(id);
  const bool replies = a.owes_reply && is_control(id);
  if (!replies && connection(id) == nullptr) return;
  const ConnectionIndex index = connect(run, id);
  Connection& c = streams_.connections[index];
  if (!c.sends()) return;
  if (replies) {
    c.flow->sender.add(kHandshakeReply, kHeaderBytes);
    a.owes_reply = false;
  }
  for (; a.peer_life && c.remote()->waiting != 0; --c.remote()->waiting) {
    const std::uint32_t message = c.messages[c.messages.size() - c.remote()->waiting];
    c.flow->sender.add(message, streams_.messages[message].bytes);
  }
  transport_.lanes().pump(run, index);
}

/// Artery repeats its handshake among the messages, so each message makes its sender known.
void Remoting::on_received(RunState& run, ConnectionIndex index, std::uint32_t message) {
  const Connection& c = streams_.connections[index];
  // The process at either end may be gone by now.
  if (!c.known || c.state == Connection::State::over) return;
  const std::uint32_t life = run.nodes.incarnation(c.from);
  transport_.learn(c.to, c.from, c.from_address);
  const RemoteStreamId back = associate(run, c.to, c.from);
  Association& a = association(back);
  if (!a.meet(life) && message != kHandshakeRequest) return;
  if (message == kHandshakeRequest) {
    note_use(run, back);
    a.owes_reply = true;
  }
  for (const RemoteStreamId id : both_streams(back)) flush(run, id);
}

void Remoting::repeat_handshake(RunState& run, RemoteStreamId id) {
  Connection& c = *connection(id);
  const Duration left = c.remote()->handshake_deadline - run.now();
  if (left <= Duration{0}) return close(run, id);
  c.remote()->handshake_timer =
      arm(run, Timer::handshake, id, c.sends() ? std::min(left, kHandshakeRetryInterval) : left);
  if (!c.sends() || !c.flow->sender.is_done()) return;
  c.flow->sender.add(kHandshakeRequest, kHeaderBytes);
  flush(run, id);
}

void Remoting::on_failed(RunState& run, ConnectionIndex index) {
  Connection& c = streams_.connections[index];
  const RemoteUse use = *c.remote();
  const RemoteStreamId id = use.stream;
  run.hash(kStreamRestartHash + c.to.value, c.from);
  const Duration least = settings(c.from).outbound_restart_backoff;
  const std::uint32_t restarts = run.now() - use.restarted_at > least ? 0 : use.restarts;
  if (!is_control(id) && restarts == kMostOrdinaryRestarts) return close(run, id);

  // The messages in the socket are lost, and so is the one that began a failed connect. The queue remains.
  const std::uint32_t kept =
      use.waiting - (use.waiting != 0 && !c.sends() && association(id).peer_life ? 1 : 0);
  auto queue = std::exchange(c.messages, {});
  for (; queue.size() > kept; queue.pop_front()) c.messages.push_back(queue.front());
  const auto stall = c.last_stall;
  const Stream random(combine(
      combine(run.blueprint->seed ^ kStreamRestartHash, std::uint64_t{c.from.value} << 32U | c.to.value),
      static_cast<std::uint64_t>(ns(run.now())) + id % 2));
  close(run, id);
  stream(id) = Association::Closed{run.now() + restart_delay(least, restarts, random), restarts + 1};
  if (queue.empty()) return;

  Connection& next = streams_.connections[connect(run, id)];
  next.messages = std::move(queue);
  next.last_stall = stall;
  next.remote()->waiting = kept;
  next.remote()->handshake_timer = use.handshake_timer;
  next.remote()->handshake_deadline = use.handshake_deadline;
}

/// Drops the messages that wait. Packets in flight may still arrive.
void Remoting::close(RunState& run, RemoteStreamId id) {
  const auto* const quiet = std::get_if<Association::Quiet>(&stream(id));
  if (connection(id) != nullptr || (quiet != nullptr && quiet->in_flight != 0))
    transport_.lanes().abandon(run, activate(run, id));
  stream(id) = Association::Closed{};
  if (is_control(id)) association(id).owes_reply = false;
}

void Remoting::close_both(RunState& run, RemoteStreamId id) {
  for (const RemoteStreamId each : both_streams(id)) close(run, each);
}

void Remoting::quarantine(RunState& run, NodeId node, NodeId peer, std::int64_t uid) {
  const auto id = find(node, peer);
  if (!id) return;
  Association& a = association(*id);
  if (!a.peer_life || incarnation_uid(run.blueprint->seed, peer, *a.peer_life) != uid) return;
  a.is_quarantined = true;
  note_use(run, *id);
}

EventId Remoting::arm(RunState& run, Timer timer, RemoteStreamId id, Duration delay) const {
  return run.scheduler.schedule(run.now() + delay,
                                pack(EventKind::stream_timer, static_cast<std::uint8_t>(timer), kNoLayer),
                                sender(id), id);
}

bool Remoting::is_awaited(const Event& event) const {
  const Association& a = association(event.data);
  const Connection* const c = connection(event.data);
  switch (static_cast<Timer>(unpack(event.tag()).index)) {
    case Timer::handshake: return !a.peer_life && c != nullptr && c->remote()->handshake_timer == event.id();
    case Timer::abort:
      return a.is_quarantined && event.time - a.last_used >= settings(event.node).stop_quarantined_after_idle;
    case Timer::resume: break;
  }
  return c != nullptr || a.owes_reply;
}

void Remoting::on_timer(RunState& run, const Event& event) {
  if (run.nodes.is_paused(event.node)) return run.park(event, event.node);
  switch (static_cast<Timer>(unpack(event.tag()).index)) {
    case Timer::handshake: return repeat_handshake(run, event.data);
    case Timer::abort: return close_both(run, event.data);
    case Timer::resume: return flush(run, event.data);
  }
}

void Remoting::before_hang_up(RunState& run, NodeId node) {
  if (!associations_.has_remoting(node)) return;
  for (NodeId peer{0}; peer.value < run.nodes.size(); ++peer.value) {
    const auto inbound = find(peer, node);
    if (!inbound || !transport_.network().reaches(node, peer)) continue;
    for (const RemoteStreamId id : both_streams(*inbound))
      if (std::holds_alternative<Association::Quiet>(stream(id))) activate(run, id);
  }
}

void Remoting::forget(RunState& run, NodeId node) {
  if (!associations_.has_remoting(node)) return;
  for (NodeId peer{0}; peer.value < run.nodes.size(); ++peer.value) {
    if (const auto outbound = find(node, peer)) {
      close_both(run, *outbound);
      association(*outbound) = {};
    }
    const auto inbound = find(peer, node);
    if (!inbound) continue;
    for (const RemoteStreamId id : both_streams(*inbound)) {
      const auto* const quiet = std::get_if<Association::Quiet>(&stream(id));
      if (quiet == nullptr) continue;
      if (quiet->in_flight == 0) stream(id) = Association::HalfOpen{};
      else activate(run, id);
    }
  }
}

}  // namespace netsplit
