#pragma once
// At-least-once delivery: the sender keeps a message and sends it again until the receiver has confirmed it.
// So it may come twice, and the receiver leaves out what it has handled. Source: apache/pekko,
// persistence/AtLeastOnceDelivery.scala, which leaves the second part to its users.

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/base/time.hpp"
#include "sim/node/parcel.hpp"
#include "sim/protocols/actors/reference.hpp"

namespace netsplit::actors {

/// Numbers an outbox's messages, from 1.
using DeliveryId = std::uint64_t;

/// An alternative of a parameter: a message is sent once, and nobody asks what became of it.
struct AtMostOnce {
  static constexpr std::string_view name = "at-most-once";
  static constexpr Text help{"sent once; it may be lost", "se envía una vez; puede perderse"};
};
/// An alternative of a parameter. Names and defaults are those of pekko.persistence.at-least-once-delivery.
struct AtLeastOnce {
  static constexpr std::string_view name = "at-least-once";
  static constexpr Text help{"resent until it is confirmed; it may arrive twice",
                             "se reenvía hasta que se confirma; puede llegar dos veces"};
  Duration redeliver_interval = std::chrono::seconds{5};
  std::uint32_t redelivery_burst_limit = 10'000;
  std::uint32_t max_unconfirmed_messages = 100'000;
  static void fields(Fields<AtLeastOnce>& f) {
    f("redeliver-interval", &AtLeastOnce::redeliver_interval,
      {"time after which an unconfirmed message is resent",
       "tiempo tras el que se reenvía un mensaje sin confirmar"})
        .at_least(std::chrono::microseconds{2})
        .tunable();
    f("redelivery-burst-limit", &AtLeastOnce::redelivery_burst_limit,
      {"maximum number of messages resent at once", "máximo de mensajes que se reenvían de una vez"})
        .at_least(1);
    f("max-unconfirmed-messages", &AtLeastOnce::max_unconfirmed_messages,
      {"maximum number of unconfirmed messages; further messages are not accepted",
       "máximo de mensajes sin confirmar; no se admiten más"})
        .at_least(1)
        .may_raise();
  }
};

/// The sender's part. As the messages of a durable actor it belongs into durable state; else a crash loses
/// it.
///
///   if (auto id = outbox.deliver(to, parcel, ctx.now(), settings)) …        // send, with id and
///   outbox.settled() for (DeliveryId id : outbox.redeliver(ctx.now(), settings)) …           // each
///   redeliver_interval / 2: send again outbox.confirm(id); // the receiver has handled it
class Outbox {
 public:
  struct Unconfirmed {
    ActorRef to;
    Parcel parcel;
    /// The last time.
    LocalTime sent{};
    std::uint32_t attempts = 1;
  };

  /// By their numbers.
  const std::map<DeliveryId, Unconfirmed>& unconfirmed() const { return unconfirmed_; }
  /// All messages below this number are confirmed: receivers need not remember them.
  DeliveryId settled() const { return unconfirmed_.empty() ? last_ + 1 : unconfirmed_.begin()->first; }

  /// The message is on its way from now on: `make(id)` gives its parcel, which tells the receiver what to
  /// confirm. Nothing if max_unconfirmed_messages are under way.
  template <class Make>
  std::optional<DeliveryId> deliver(ActorRef to, Make make, LocalTime now, const AtLeastOnce& settings) {
    if (unconfirmed_.size() >= settings.max_unconfirmed_messages) return std::nullopt;
    Unconfirmed message{to, Parcel(make(last_ + 1)), now};
    unconfirmed_.emplace(++last_, std::move(message));
    return last_;
  }

  /// True for the first confirmation of that message.
  bool confirm(DeliveryId id) { return unconfirmed_.erase(id) != 0; }

  /// Those that are to be sent again now, ascending: last sent redeliver_interval ago or before.
  /// O(unconfirmed).
  std::vector<DeliveryId> redeliver(LocalTime now, const AtLeastOnce& settings) {
    std::vector<DeliveryId> overdue;
    for (auto& [id, message] : unconfirmed_) {
      if (now - message.sent < settings.redeliver_interval) continue;
      if (overdue.size() == settings.redelivery_burst_limit) break;
      message.sent = now;
      ++message.attempts;
      overdue.push_back(id);
    }
    return overdue;
  }

 private:
  std::map<DeliveryId, Unconfirmed> unconfirmed_;
  DeliveryId last_ = 0;
};

/// The receiver's part: what it has handled of one sender. It must last as long as what the messages did: an
/// effect that survives a crash without it is repeated.
class Deduplication {
 public:
  /// Handled before: confirm it again, and do nothing else.
  bool has(DeliveryId id) const { return id < settled_ || handled_.contains(id); }
  /// How many it remembers.
  std::size_t size() const { return handled_.size(); }

  /// It is handled now. `settled` is what the sender's outbox said when it sent this. Not to be called
  /// before: what was only begun when an actor failed has to come again.
  void handled(DeliveryId id, DeliveryId settled) {
    settled_ = std::max(settled_, settled);
    handled_.erase(handled_.begin(), handled_.lower_bound(settled_));
    if (id >= settled_) handled_.insert(id);
  }

 private:
  DeliveryId settled_ = 1;
  std::set<DeliveryId> handled_;
};

}  // namespace netsplit::actors
