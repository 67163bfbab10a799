#pragma once
// A mailbox: the messages that an actor has not handled yet, in the order in which they came. Bounded,
// somebody loses a message when it is full.

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/base/time.hpp"
#include "sim/node/parcel.hpp"
#include "sim/protocols/actors/reference.hpp"

namespace netsplit::actors {

/// What happens to a message that finds the mailbox full. Akka's mailboxes drop the new one.
enum class Overflow : std::uint8_t {
  drop_new,
  drop_oldest,  ///< the one that has waited longest makes room
  refuse,       ///< drops the new one and tells its sender
};
inline constexpr std::string_view kOverflows[] = {"drop-new", "drop-oldest", "refuse"};

/// An alternative of a parameter, Akka's default.
struct Unbounded {
  static constexpr std::string_view name = "unbounded";
  static constexpr Text help{"no limit on waiting messages", "sin límite de mensajes en espera"};
};
/// An alternative of a parameter. The default is Akka's `mailbox-capacity`.
struct Bounded {
  static constexpr std::string_view name = "bounded";
  static constexpr Text help{"a limited number of messages can wait",
                             "admite un número limitado de mensajes en espera"};
  std::uint32_t capacity = 1000;
  Overflow overflow = Overflow::drop_new;
  static void fields(Fields<Bounded>& f) {
    f("capacity", &Bounded::capacity,
      {"maximum number of waiting messages, not counting the one being handled",
       "máximo de mensajes en espera, sin contar el que se atiende"})
        .at_least(1)
        .may_raise();
    f.word("overflow", &Bounded::overflow, kOverflows,
           {"which message a full mailbox drops, and whether its sender is notified",
            "qué mensaje descarta un buzón lleno, y si se avisa a su emisor"});
  }
};
using MailboxBound = std::variant<Unbounded, Bounded>;

/// A message with its sender, as it lies in a mailbox.
struct Envelope {
  ActorRef sender;
  Parcel parcel;
  LocalTime arrived{};
  /// Its number among the messages of its node.
  std::uint64_t job = 0;
};

/// Empty, it takes 32 bytes.
class Mailbox {
 public:
  /// A message that found no place, or lost it.
  struct Lost {
    Envelope envelope;
    bool tells_sender = false;
  };

  bool empty() const { return first_ == envelopes_.size(); }
  std::size_t size() const { return envelopes_.size() - first_; }

  /// Nothing if all have room. Amortised O(1). A bound that has become smaller drops nobody who waits.
  std::optional<Lost> put(Envelope envelope, const MailboxBound& bound) {
    const auto* bounded = std::get_if<Bounded>(&bound);
    if (bounded == nullptr || size() < bounded->capacity) {
      envelopes_.push_back(std::move(envelope));
      return std::nullopt;
    }
    if (bounded->overflow != Overflow::drop_oldest)
      return Lost{std::move(envelope), bounded->overflow == Overflow::refuse};
    Lost oldest{take()};
    envelopes_.push_back(std::move(envelope));
    return oldest;
  }

  /// Keeps the `most` that have waited longest. Returns the others, in their order.
  std::vector<Envelope> shrink(std::size_t most) {
    if (size() <= most) return {};
    const auto end = envelopes_.begin() + static_cast<std::ptrdiff_t>(first_ + most);
    std::vector<Envelope> lost(std::make_move_iterator(end), std::make_move_iterator(envelopes_.end()));
    envelopes_.erase(end, envelopes_.end());
    return lost;
  }

  /// The one that has waited longest. Requires that it is not empty.
  Envelope take() {
    INVARIANT(!empty(), "the mailbox is empty");
    Envelope envelope = std::move(envelopes_[first_++]);
    if (first_ * 2 >= envelopes_.size()) {
      envelopes_.erase(envelopes_.begin(), envelopes_.begin() + static_cast<std::ptrdiff_t>(first_));
      first_ = 0;
    }
    return envelope;
  }

 private:
  /// Those before `first_` are gone; at most half of them all.
  std::vector<Envelope> envelopes_;
  std::size_t first_ = 0;
};

}  // namespace netsplit::actors
