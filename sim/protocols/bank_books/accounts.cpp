#include "sim/protocols/bank_books/accounts.hpp"

#include <algorithm>
#include <cstdlib>

namespace netsplit::banking {

void Balances::apply(const Parcel& event) {
  if (const auto* o = event.as<Opened>()) {
    for (std::uint32_t i = 0; i < o->accounts; ++i) of[o->account + i] = o->each;
    opened.micro_usd += o->each.micro_usd * o->accounts;
  } else if (const auto* moved = event.as<Moved>()) {
    of[moved->account].micro_usd += moved->amount.micro_usd;
  } else if (const auto* transferred = event.as<Transferred>()) {
    of[transferred->from].micro_usd -= transferred->amount.micro_usd;
    of[transferred->to].micro_usd += transferred->amount.micro_usd;
  }
}

void Tally::update(Sides& sides, const Sides& next) {
  const Sums before = of(sides), after = of(next);
  sides = next;
  sums_.missing.micro_usd += after.missing.micro_usd - before.missing.micro_usd;
  sums_.created.micro_usd += after.created.micro_usd - before.created.micro_usd;
  sums_.in_transit.micro_usd += after.in_transit.micro_usd - before.in_transit.micro_usd;
  sums_.doubled += after.doubled - before.doubled;
  sums_.undone += after.undone - before.undone;
}

bool Tally::awaits_credit(const OrderId& order) const {
  const auto found = transfers_.find(order);
  return found != transfers_.end() && found->second.written.taken > 0 && found->second.written.given == 0;
}

void Tally::set_in_transit(const OrderId& order, bool is_in_transit) {
  Sides& sides = transfers_[order];
  Sides next = sides;
  next.is_in_transit = is_in_transit;
  update(sides, next);
}

void Tally::add(const Parcel& event, int sign, Legs Sides::* which) {
  const auto change = [&](const OrderId& order, Money amount, Legs by) {
    Sides& sides = transfers_[order];
    Sides next = sides;
    next.amount = amount;
    (next.*which).taken += by.taken;
    (next.*which).given += by.given;
    update(sides, next);
  };
  if (const auto* moved = event.as<Moved>()) {
    const bool is_taken = moved->amount.micro_usd < 0;
    change(moved->order, Money{std::abs(moved->amount.micro_usd)},
           {is_taken ? sign : 0, is_taken ? 0 : sign});
  } else if (const auto* transferred = event.as<Transferred>()) {
    change(transferred->order, transferred->amount, {sign, sign});
  }
}

Tally::Sums Tally::of(const Sides& sides) {
  const auto [taken, given] = sides.counted;
  const std::int64_t amount = sides.amount.micro_usd;
  const std::int64_t in_transit = sides.is_in_transit && taken > given ? amount : 0;
  return {.missing = Money{std::max(taken - given, 0) * amount - in_transit},
          .created = Money{std::max(given - taken, 0) * amount},
          .doubled = taken > 1 ? 1 : 0,
          .undone = sides.written.is_done() && !sides.counted.is_done() ? 1 : 0,
          .in_transit = Money{in_transit}};
}

}  // namespace netsplit::banking
