#pragma once
// What the books of a bank make of its events.

#include <cstdint>
#include <map>
#include <vector>

#include "sim/protocols/bank/messages.hpp"

namespace netsplit::banking {

/// The balances of all accounts, by their events.
struct Balances {
  std::map<std::uint32_t, Money> of;
  /// What all accounts were opened with.
  Money opened;

  void apply(const Parcel& event);
};

/// What has come of each transfer: whether what left one account has reached the other.
class Tally {
 public:
  /// Sums over all transfers.
  struct Sums {
    /// Taken from an account, and brought to none. It leaves out the money in transit.
    Money missing;
    /// Brought to an account, and taken from none.
    Money created;
    /// Transfers for which somebody has paid twice.
    std::int64_t doubled = 0;
    /// Transfers that were done, as far as their entities know, and of which not both sides count.
    std::int64_t undone = 0;
    /// Taken from an account by a transfer that may still pay it in.
    Money in_transit{};
    friend bool operator==(const Sums&, const Sums&) = default;
  };

  /// Somebody has written the event.
  void write(const Parcel& event) { add(event, 1, &Sides::written); }
  /// It counts, or, by a `sign` of -1, counts no more.
  void count(const Parcel& event, int sign) { add(event, sign, &Sides::counted); }
  /// Whether the transfer's debit is written, and its credit is not.
  bool awaits_credit(const OrderId& order) const;
  /// While a transfer is in transit, one debit of it is not missing.
  void set_in_transit(const OrderId& order, bool is_in_transit);
  const Sums& sums() const { return sums_; }

 private:
  /// How often one account has paid, and the other was paid.
  struct Legs {
    std::int32_t taken = 0, given = 0;
    bool is_done() const { return taken > 0 && given > 0; }
  };
  struct Sides {
    Legs written, counted;
    Money amount;
    bool is_in_transit = false;
  };
  /// Replaces the sides of a transfer, and its part of the sums.
  void update(Sides& sides, const Sides& next);
  void add(const Parcel& event, int sign, Legs Sides::* which);
  static Sums of(const Sides& sides);

  std::map<OrderId, Sides> transfers_;
  Sums sums_;
};

}  // namespace netsplit::banking
