// The queue of a connection: fragments, the limit zdbbl, and the senders that it suspends.

#include <algorithm>
#include <utility>

#include "sim/protocols/beam/beam.hpp"

namespace netsplit::erlang {
namespace {

std::int64_t size_of_signal(const Signal& signal) {
  return std::visit([](const auto& one) { return static_cast<std::int64_t>(wire_bytes(one)); }, signal);
}

void write_signal(Ctx& ctx, NodeId to, const Signal& signal, Lane lane) {
  std::visit([&](const auto& one) { ctx.send(to, one, lane); }, signal);
}

}  // namespace

void Distribution::enqueue(Link& link, Signal signal) {
  link.queued += size_of_signal(signal);
  link.queue.push_back(std::move(signal));
}

void Distribution::enqueue_piece(const Ctx& ctx, Link& link, Outgoing& outgoing) {
  if (ctx.config().fragments && outgoing.left > Fragment::kBytes) {
    outgoing.left -= Fragment::kBytes;
    return enqueue(link, Fragment{});
  }
  Message last = outgoing.message;
  last.bytes = static_cast<std::uint32_t>(std::exchange(outgoing.left, 0));
  enqueue(link, last);
}

/// A lane takes a piece of any size. The part of a fragment beyond the socket's buffer counts as still
/// queued. Without fragments, the port's driver holds the whole message, and it does not count.
bool Distribution::is_busy(const Ctx& ctx, const Link& link) {
  const std::int64_t beyond = ctx.config().fragments ? link.in_socket - Beam::kSocketBuffer : 0;
  return link.queued + std::max<std::int64_t>(beyond, 0) >= ctx.config().zdbbl.count;
}

void Distribution::send(Ctx& ctx, NodeId to, Signal signal) {
  if (to == ctx.self()) return write_signal(ctx, to, signal, {});
  connect(ctx, to);
  enqueue(links_.at(to), std::move(signal));
  to_flush_.push_back(to);
}

void Distribution::send_if_connected(Ctx& ctx, NodeId to, Signal signal) {
  if (to == ctx.self() || contains(connected_, to)) send(ctx, to, std::move(signal));
}

void Distribution::post(Ctx& ctx, std::uint32_t process, NodeId to, const Message& message) {
  std::list<Outgoing>& outbox = outboxes_[process];
  outbox.push_back({to, message, message.bytes});
  if (outbox.size() == 1) begin_sending(ctx, process);
}

void Distribution::begin_sending(Ctx& ctx, std::uint32_t process) {
  std::list<Outgoing>& outbox = outboxes_.at(process);
  for (; !outbox.empty(); outbox.pop_front()) {
    Outgoing& outgoing = outbox.front();
    if (!outgoing.began) {
      outgoing.began = ctx.now();
      outgoing.message.sent = ctx.wall();
    }
    if (outgoing.to == ctx.self()) {
      ctx.send(outgoing.to, outgoing.message);
    } else {
      connect(ctx, outgoing.to);
      Link& link = links_.at(outgoing.to);
      if (link.phase == Link::Phase::up) {
        link.senders.push_back(process);
        return to_flush_.push_back(outgoing.to);
      }
      // The queue of a pending connection has no limit.
      while (outgoing.left > 0) enqueue_piece(ctx, link, outgoing);
    }
    ctx.measure(Beam::kBlocked, ctx.now() - *outgoing.began);
  }
  outboxes_.erase(process);
}

void Distribution::end_sending(Ctx& ctx, std::uint32_t process) {
  std::list<Outgoing>& outbox = outboxes_.at(process);
  ctx.measure(Beam::kBlocked, ctx.now() - outbox.front().began.value_or(ctx.now()));
  outbox.pop_front();
  begin_sending(ctx, process);
}

/// A message that was partly written is lost. One that was still waiting opens a new connection.
void Distribution::release_senders(Ctx& ctx, const std::vector<std::uint32_t>& senders) {
  for (const std::uint32_t process : senders) {
    const Outgoing& outgoing = outboxes_.at(process).front();
    if (outgoing.left == outgoing.message.bytes) begin_sending(ctx, process);
    else end_sending(ctx, process);
  }
}

void Distribution::forget_sender(std::uint32_t process) {
  const auto outbox = outboxes_.extract(process);
  if (outbox) std::erase(links_.at(outbox.mapped().front().to).senders, process);
}

void Distribution::flush(Ctx& ctx) {
  ++flushes_;
  while (!to_flush_.empty())
    for (const NodeId peer : std::exchange(to_flush_, {}))
      if (Link* link = link_in(peer, Link::Phase::up)) flush(ctx, peer, *link);
}

void Distribution::flush(Ctx& ctx, NodeId peer, Link& link) {
  // The socket does not count what the current handler has sent.
  if (std::exchange(link.flush_number, flushes_) != flushes_)
    link.in_socket = ctx.connection(peer, kDistributionLane).queued.count;
  Activity& activity = activities_[static_cast<std::size_t>(place_of(peer))];
  for (;;) {
    for (; !link.queue.empty() && link.in_socket <= Beam::kSocketBuffer; link.queue.pop_front()) {
      const std::int64_t bytes = size_of_signal(link.queue.front());
      write_signal(ctx, peer, link.queue.front(), kDistributionLane);
      link.queued -= bytes;
      link.in_socket += bytes;
      activity.has_written = true;
    }
    if (link.senders.empty() || is_busy(ctx, link)) break;
    // All suspended senders continue together, with one piece each.
    for (const std::uint32_t process : std::exchange(link.senders, {})) {
      Outgoing& outgoing = outboxes_.at(process).front();
      const bool writes = outgoing.left > 0;
      if (writes) enqueue_piece(ctx, link, outgoing);
      const bool fills_queue = writes && outgoing.message.bytes > Fragment::kBytes && is_busy(ctx, link);
      if (outgoing.left > 0 || fills_queue) link.senders.push_back(process);
      else end_sending(ctx, process);
    }
  }
  activity.has_queue = !link.queue.empty();
  if (link.senders.empty()) link.is_reported_busy = link.is_reported_busy && !link.queue.empty();
  else if (!std::exchange(link.is_reported_busy, true)) ctx.mark(BusyPort{peer});
}

std::size_t Distribution::suspended() const { return outboxes_.size(); }

}  // namespace netsplit::erlang
