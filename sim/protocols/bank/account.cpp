#include "sim/protocols/bank/account.hpp"

#include <fmt/format.h>

#include <string>

#include "sim/base/parse_number.hpp"

namespace netsplit::banking {

constexpr std::string_view kAccountPrefix = "account-";

Label account_label(std::uint32_t account) { return Label(fmt::format("{}{}", kAccountPrefix, account)); }

std::optional<std::uint32_t> account_of(const Label& entity) {
  const std::string text = entity.text();
  if (text.rfind(kAccountPrefix, 0) != 0) return {};
  return parse_number<std::uint32_t>(std::string_view(text).substr(kAccountPrefix.size()));
}

Step Account::wake(const Rules& rules) const {
  if (is_open) return {};
  return {.event = Parcel::of(Opened{number, 1, rules.opening})};
}

Step Account::hear(const Parcel& message, const Rules& rules) const {
  if (const auto* ask = message.as<Ask>())
    return {.letters = {ToClient{ask->client, BalanceIs{ask->question.operation, balance, opening}}}};
  const auto& move = message.open<Move>();
  const auto answer = [&](bool is_done) {
    return Letter{ToEntity{move.transfer, Parcel::of(MoveEnded{move.amount, is_done})}};
  };
  if (const auto known = moves.find(move.order); known != moves.end() && rules.is_idempotent)
    return {.letters = {answer(known->second)}};
  if (balance.micro_usd + move.amount.micro_usd < 0)
    return {.event = Parcel::of(Refused{move.order}), .letters = {answer(false)}};
  return {.event = Parcel::of(Moved{number, move.order, move.amount}), .letters = {answer(true)}};
}

void Account::apply(const Parcel& event) {
  if (const auto* opened = event.as<Opened>()) {
    is_open = true;
    opening = balance = opened->each;
  } else if (const auto* refused = event.as<Refused>()) {
    moves[refused->order] = false;
  } else {
    const auto& moved = event.open<Moved>();
    balance.micro_usd += moved.amount.micro_usd;
    moves[moved.order] = true;
  }
}

}  // namespace netsplit::banking
