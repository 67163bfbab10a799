#include "sim/protocols/bank_books/bank_books.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/bank/account.hpp"
#include "sim/protocols/bank/transfer.hpp"

namespace netsplit::banking {

static_assert(Protocol<BankBooks>);

using journaling::Entry;
using journaling::FilterMode;

void MoneyCreated::fields(Fields<MoneyCreated>& f) {
  f("amount", &MoneyCreated::amount, {"the amount", "el importe"});
  f("entity", &MoneyCreated::entity,
    {"the entity whose journal shows it", "la entidad en cuyo diario aparece"});
}
void MoneyLost::fields(Fields<MoneyLost>& f) {
  f("amount", &MoneyLost::amount, {"the amount", "el importe"});
  f("entity", &MoneyLost::entity, {"the entity whose journal shows it", "la entidad en cuyo diario aparece"});
}

void BankBooks::Config::fields(Fields<Config>& f) {
  f("refresh", &Config::refresh,
    {"time between two reads of the journal", "tiempo entre dos lecturas del diario"})
      .at_least(std::chrono::milliseconds{1})
      .may_lower();
  f("event-time", &Config::event_time, {"time to process each event", "tiempo para procesar cada evento"});
  f.word(
      "replay-filter", &Config::replay_filter, journaling::kFilterModes,
      {"which events count when a journal had two writers; must match the bank's journals",
       "qué eventos cuentan cuando un diario tuvo dos escritores; debe coincidir con los diarios del banco"});
  f("overdue-after", &Config::overdue_after,
    {"time after which money in transit counts as lost, if the bank or the client does not repeat its messages",
     "tiempo tras el que el dinero en tránsito cuenta como perdido, si el banco o el cliente no repiten sus mensajes"});
}

std::vector<UserText> BankBooks::refuse(const Config&, const Surroundings& around) {
  if (around.nodes < 2) return {};
  return {
      {"a transfer is recorded in two journals, and books on several nodes do not see both; put the "
       "journal-store and the books on one node",
       "una transferencia se anota en dos diarios, y unos libros repartidos en varios nodos no ven los "
       "dos; ponga el journal-store y los libros en un solo nodo"}};
}

void BankBooks::on_start(Ctx& ctx) {
  const std::size_t entries = ctx.use<EventLog>()->entries();
  for (; known_ < entries; ++known_) count(ctx, known_);
  for (const auto& [order, transfer] : durable.open)
    if (transfer.is_debited) tally_.set_in_transit(order, true);
  came_.assign(entries, ctx.now());
  tell_totals(ctx, {}, false);
  ctx.arm_every(Timer::refresh, ctx.config().refresh);
}

void BankBooks::on_indication(Ctx& ctx, const LogGrew&) {
  const auto log = ctx.use<EventLog>();
  for (; known_ < log->entries(); ++known_) {
    const bool has_two_writers = count(ctx, known_);
    follow_transfer(ctx, log->entry(known_));
    tell_totals(ctx, log->entry(known_).entity, has_two_writers);
    came_.push_back(ctx.now());
  }
}

// Money is in transit from a transfer's debit until its credit, its end, or the time when it is overdue.

void BankBooks::follow_transfer(Ctx& ctx, const Entry& entry) {
  if (const auto* begin = entry.parcel.as<Begin>()) {
    durable.open.try_emplace(begin->id(), OpenTransfer{account_label(begin->order.to), begin->repeats});
  } else if (const auto* moved = entry.parcel.as<Moved>()) {
    note_alive(ctx, entry.entity);
    const auto open = durable.open.find(moved->order);
    if (open == durable.open.end()) return;
    if (!tally_.awaits_credit(moved->order)) close_transfer(moved->order);
    else if (!open->second.is_debited) note_debit(ctx, moved->order, open->second);
  } else if (const auto* advanced = entry.parcel.as<Advanced>();
             advanced != nullptr && advanced->stage >= Stage::done) {
    const Entry& first = ctx.use<EventLog>()->entry(journals_.at(entry.entity).front().position);
    if (const auto* begun = first.parcel.as<Begin>()) close_transfer(begun->id());
  }
}

void BankBooks::note_debit(Ctx& ctx, const OrderId& order, OpenTransfer& transfer) {
  transfer.is_debited = true;
  tally_.set_in_transit(order, true);
  if (transfer.repeats == Repeats::never) transfer.awaited_since = ctx.now();
  if (transfer.repeats == Repeats::while_it_runs) durable.unheard.emplace(transfer.payee, order);
}

/// The account works, so a transfer that still runs reaches it soon.
void BankBooks::note_alive(Ctx& ctx, const Label& account) {
  const auto [first, last] = durable.unheard.equal_range(account);
  for (auto waiting = first; waiting != last; ++waiting)
    if (const auto open = durable.open.find(waiting->second); open != durable.open.end())
      open->second.awaited_since = ctx.now();
  durable.unheard.erase(first, last);
}

void BankBooks::close_transfer(const OrderId& order) {
  if (durable.open.erase(order) != 0) tally_.set_in_transit(order, false);
}

void BankBooks::write_off_overdue(Ctx& ctx) {
  constexpr Text kNobodyRepeats{
      "the transfer is overdue, and the bank or the client does not repeat its messages",
      "la transferencia ha vencido, y el banco o el cliente no repiten sus mensajes"};
  std::vector<std::pair<OrderId, Label>> overdue;
  for (const auto& [order, transfer] : durable.open)
    if (transfer.awaited_since && ctx.now() - *transfer.awaited_since >= ctx.config().overdue_after)
      overdue.emplace_back(order, transfer.payee);
  for (const auto& [order, payee] : overdue) {
    close_transfer(order);
    const Money lost{tally_.sums().missing.micro_usd - durable.counted.missing.micro_usd};
    tell_totals(ctx, payee, false);
    if (lost > Money{0} && !std::exchange(durable.told_lost, true))
      ctx.mark(MoneyLost{lost, payee}, {say(kNobodyRepeats)});
  }
}

// What counts is what a replay of the whole journal would bring.

bool BankBooks::count(Ctx& ctx, std::size_t position) {
  const Entry& entry = ctx.use<EventLog>()->entry(position);
  if (entry.is_snapshot) return false;
  tally_.write(entry.parcel);
  std::vector<Seen>& events = journals_[entry.entity];
  const Seen seen{{entry.sequence, entry.writer}, position, false};
  const auto is_same_writer = [&](const Seen& other) { return other.stamp.writer == entry.writer; };
  // One writer after the other, each with higher numbers: nothing is left out.
  const bool is_plain =
      events.empty() ||
      (events.back().stamp.sequence < entry.sequence &&
       (is_same_writer(events.back()) || std::none_of(events.begin(), events.end(), is_same_writer)));
  const auto place = std::upper_bound(events.begin(), events.end(), seen, [](const Seen& a, const Seen& b) {
    return std::pair(a.stamp.sequence, a.position) < std::pair(b.stamp.sequence, b.position);
  });
  Seen& added = *events.insert(place, seen);
  if (is_plain || ctx.config().replay_filter != FilterMode::repair_by_discard_old) {
    turn(ctx, added, true);
    return false;
  }
  count_again(ctx, events);
  return true;
}

void BankBooks::count_again(Ctx& ctx, std::vector<Seen>& events) {
  std::vector<journaling::Stamp> stamps;
  stamps.reserve(events.size());
  for (const Seen& seen : events) stamps.push_back(seen.stamp);
  const std::vector<bool> stands = journaling::standing_events(stamps);
  for (std::size_t i = 0; i < events.size(); ++i) turn(ctx, events[i], stands[i]);
}

void BankBooks::turn(Ctx& ctx, Seen& seen, bool counts) {
  has_discarded_ = has_discarded_ || !counts;
  if (seen.counts == counts) return;
  seen.counts = counts;
  tally_.count(ctx.use<EventLog>()->entry(seen.position).parcel, counts ? 1 : -1);
}

void BankBooks::tell_totals(Ctx& ctx, const Label& entity, bool has_two_writers) {
  const Tally::Sums now = tally_.sums();
  const Tally::Sums before = std::exchange(durable.counted, now);
  if (now == before) return;
  ctx.add(0, Money{now.missing.micro_usd - before.missing.micro_usd});
  ctx.add(1, Money{now.created.micro_usd - before.created.micro_usd});
  ctx.add(2, now.doubled - before.doubled);
  ctx.add(3, now.undone - before.undone);
  ctx.add(4, Money{now.in_transit.micro_usd - before.in_transit.micro_usd});
  const Because payer_twice{
      .says = {"the paying account has two instances, and the writes of the older instance do not count",
               "la cuenta que pagó tiene dos instancias, y lo que escribió la más antigua no cuenta"}};
  const Because payee_twice{
      .says = {"it has two instances, and the writes of the older instance do not count",
               "tiene dos instancias, y lo que escribió la más antigua no cuenta"}};
  const Because twice{.says = {"it accepted the same money twice", "aceptó dos veces el mismo dinero"}};
  if (now.created > before.created && !std::exchange(durable.told_created, true))
    ctx.mark(MoneyCreated{now.created, entity}, has_discarded_ ? payer_twice : twice);
  if (has_two_writers && now.missing > before.missing && !std::exchange(durable.told_lost, true))
    ctx.mark(MoneyLost{Money{now.missing.micro_usd - before.missing.micro_usd}, entity}, payee_twice);
}

// The read side.

void BankBooks::on_timer(Ctx& ctx, Timer timer) {
  const auto log = ctx.use<EventLog>();
  if (timer == Timer::refresh) {
    write_off_overdue(ctx);
    if (reading_ != shown_ || log->entries() == shown_) return;
    reading_ = log->entries();
    const auto count = static_cast<std::int64_t>(reading_ - shown_);
    return ctx.arm(Timer::read, ctx.work(ctx.config().event_time * count));
  }
  const std::size_t count = reading_ - shown_;
  for (; shown_ < reading_; ++shown_) balances_.apply(log->entry(shown_).parcel);
  for (std::size_t i = 0; i < count; ++i) ctx.measure(0, ctx.now() - came_[i]);
  came_.erase(came_.begin(), came_.begin() + static_cast<std::ptrdiff_t>(count));
}

void BankBooks::on_message(Ctx& ctx, NodeId client, const ReadBooks& read) {
  BooksSay say{read.operation, balances_.opened, {}};
  say.balances.reserve(balances_.of.size());
  for (const auto& [account, balance] : balances_.of) say.balances.push_back(balance);
  ctx.send(client, say);
}

void BankBooks::badge(const BankBooks& self, Badge& b) {
  std::int64_t sum = 0;
  for (const auto& [account, balance] : self.balances_.of) sum += balance.micro_usd;
  b.count({"total", "total"}, Value::quantity(Unit::money, sum));
}

void BankBooks::observe(Observed<BankBooks>& o) {
  o.number("behind", [](const BankBooks& b) { return b.known_ - b.shown_; },
           {"events that the books do not show yet", "eventos que los libros aún no muestran"});
  o.number(
      "lowest",
      [](const BankBooks& b) {
        std::int64_t lowest = b.balances_.of.empty() ? 0 : b.balances_.of.begin()->second.micro_usd;
        for (const auto& [account, balance] : b.balances_.of) lowest = std::min(lowest, balance.micro_usd);
        return lowest;
      },
      {"the lowest balance in the books", "el saldo más bajo de los libros"}, Unit::money);
  o.number(
      "sum",
      [](const BankBooks& b) {
        std::int64_t sum = 0;
        for (const auto& [account, balance] : b.balances_.of) sum += balance.micro_usd;
        return sum;
      },
      {"the sum of all balances in the books", "la suma de todos los saldos de los libros"}, Unit::money);
}

void BankBooks::views(Views<BankBooks>& v) {
  v.table("balances", {"accounts as the books show them", "las cuentas tal como las muestran los libros"})
      .column("account", ValueType::number, {"the account number", "el número de cuenta"})
      .column("balance", ValueType::number, {"the balance", "el saldo"}, Unit::money)
      .rows([](const BankBooks& b, ViewRows& rows) {
        for (const auto& [account, balance] : b.balances_.of) rows.add(account, balance.micro_usd);
      });
}

}  // namespace netsplit::banking

namespace netsplit::protocols {
ProtocolInfo bank_books() { return describe<BankBooks>(); }
}  // namespace netsplit::protocols
