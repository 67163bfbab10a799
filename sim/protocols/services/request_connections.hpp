#pragma once
// The TCP connections on which a client sends requests, as in HTTP/1.1 with keep-alive. A connection carries
// one request at a time. A client that gives up closes it.

#include <cstdint>
#include <map>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/node/connection.hpp"
#include "sim/protocols/services/serving.hpp"

namespace netsplit::serving {

enum class Carrier : std::uint8_t { tcp, datagrams };
inline constexpr std::string_view kCarriers[] = {"tcp", "datagrams"};
inline constexpr Text kCarrierHelp{
    "tcp: a lost packet delays a request, and a dead process refuses it; datagrams: both lose it",
    "tcp: un paquete perdido retrasa la petición, y un proceso muerto la rechaza; datagrams: en ambos casos se pierde"};

/// The lane on which to answer the request with that number. No lane if it came as a datagram.
Lane lane_of(std::uint64_t number);

/// Sends an answer on the connection of its request.
template <class Ctx, class Answer>
void reply(Ctx& ctx, NodeId client, const Answer& answer) {
  ctx.send(client, answer, lane_of(answer.number));
}

/// For a client that treats a failed connect differently from a missing answer.
inline constexpr ConnectionSettings kTcpToKernel = [] {
  ConnectionSettings settings = kLinuxTcp;
  settings.connects_in_pause = true;
  return settings;
}();

/// The client's side. On the wire, a request's number is a ticket that names its connection. A value.
class RequestConnections {
 public:
  using Ticket = std::uint64_t;

  /// Sends on an idle connection, or on a new one. `request.number` must be below 2^63 + 2^62.
  template <class ToPort = Port, class Ctx, class Message>
  Ticket send(Ctx& ctx, Carrier carrier, NodeId target, Message request,
              const ConnectionSettings& tcp = kLinuxTcp) {
    if (carrier == Carrier::datagrams || target == ctx.self()) {
      ctx.send(target, request);
      return request.number;
    }
    std::vector<std::uint32_t>& idle = idle_[target];
    if (!idle.empty() && ctx.now() - slots_[idle.back()].idle_since > kKeepAlive) close_idle(ctx, target);
    const bool is_new = idle.empty();
    const Slot& slot = occupy({ctx.self(), target}, idle, request.number);
    if (is_new) ctx.template open<ToPort>(target, slot.lane, tcp);
    request.number = slot.ticket;
    ctx.send(target, request, slot.lane);
    return slot.ticket;
  }

  /// Frees the connection of an answer, and returns the client's own number of the request. Returns a number
  /// that no request has if the client has given up.
  std::uint64_t answered(Ticket ticket, LocalTime now);

  /// The same, but without `keeps_alive` it closes the connection.
  template <class Ctx>
  std::uint64_t answered(Ctx& ctx, Ticket ticket, bool keeps_alive) {
    Slot* const slot = busy_slot(ticket);
    if (keeps_alive || slot == nullptr) return answered(ticket, ctx.now());
    close(ctx, *slot);
    return slot->number;
  }

  /// Opens a new connection, and sends nothing. It counts as an unanswered request with that number.
  template <class Ctx>
  Ticket connect(Ctx& ctx, NodeId target, std::uint64_t number) {
    std::vector<std::uint32_t> none_idle;
    const Slot& slot = occupy({ctx.self(), target}, none_idle, number);
    ctx.template open<Port>(target, slot.lane, kTcpToKernel);
    return slot.ticket;
  }

  /// The client's own number of the unanswered request on that connection, if it has one.
  std::optional<std::uint64_t> number_on(NodeId peer, Lane lane) const;

  /// Whether the unanswered request had to open its connection first.
  bool has_new_connection(Ticket ticket) {
    const Slot* const slot = busy_slot(ticket);
    return slot != nullptr && slot->is_new;
  }

  /// Closes the connection of an unanswered request.
  template <class Ctx>
  void give_up(Ctx& ctx, Ticket ticket) {
    if (Slot* const slot = busy_slot(ticket)) close(ctx, *slot);
  }

  /// A request whose connection has ended. It is `refused` if the connection never opened.
  struct Lost {
    std::uint64_t number = 0;
    Result result = Result::unanswered;
  };
  /// Call it from on_ended.
  template <class Ctx>
  std::optional<Lost> ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
    // A host that has restarted knows none of the others either.
    if (why == ConnectionEnd::reset) close_idle(ctx, peer);
    return release(peer, lane, why);
  }

 private:
  /// Tomcat's keepAliveTimeout.
  static constexpr Duration kKeepAlive = std::chrono::seconds{60};
  struct Slot {
    enum class State : std::uint8_t { unused, busy, idle, closing };
    State state = State::unused;
    NodeId target = kNobody;
    Lane lane;
    std::uint64_t number = 0;
    Ticket ticket = 0;
    LocalTime idle_since{};
    /// Its last request has opened it.
    bool is_new = false;
  };
  struct Ends {
    NodeId client, target;
  };

  const Slot& occupy(Ends ends, std::vector<std::uint32_t>& idle, std::uint64_t number);
  Slot* busy_slot(Ticket ticket);
  /// The position of that connection's slot. Nothing if this client has not opened it.
  std::optional<std::uint32_t> position_of(NodeId peer, Lane lane) const;
  std::optional<Lost> release(NodeId peer, Lane lane, ConnectionEnd why);

  /// The slot is used again only after its on_ended.
  template <class Ctx>
  static void close(Ctx& ctx, Slot& slot) {
    slot.state = Slot::State::closing;
    ctx.close(slot.target, slot.lane);
  }
  template <class Ctx>
  void close_idle(Ctx& ctx, NodeId target) {
    std::vector<std::uint32_t>& idle = idle_[target];
    for (const std::uint32_t position : idle) close(ctx, slots_[position]);
    idle.clear();
  }

  std::vector<Slot> slots_;
  std::vector<std::uint32_t> unused_;
  /// By target. The most recently used connection is last.
  std::map<NodeId, std::vector<std::uint32_t>> idle_;
};

}  // namespace netsplit::serving
