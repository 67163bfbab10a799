#include "sim/protocols/bank/bank.hpp"

#include <fmt/format.h>

#include <optional>
#include <string>
#include <utility>

#include "sim/base/random.hpp"

namespace netsplit::banking {

static_assert(Protocol<Bank>);

namespace {

/// More is no amount: sums of what was tampered with must not run over.
constexpr Money kMostMoved{1'000'000'000'000'000};

/// Identifies an event that moves money. The same movement has the same key on each instance of its entity.
std::optional<std::int64_t> movement_key(const Parcel& event) {
  const auto key = [](const OrderId& order, std::uint32_t account) {
    return static_cast<std::int64_t>(combine(combine(order.client.value, order.number), account));
  };
  if (const auto* moved = event.as<Moved>()) return key(moved->order, moved->account);
  if (const auto* transferred = event.as<Transferred>()) return key(transferred->order, transferred->from);
  return {};
}

}  // namespace

void InnerRefused::fields(Fields<InnerRefused>& f) {
  f("object", &InnerRefused::object, {"the requested object", "el objeto solicitado"});
  f("root", &InnerRefused::root, {"the root of its aggregate", "la raíz de su agregado"});
}

void Bank::Config::fields(Fields<Config>& f) {
  f.word("transfer", &Config::transfer, transfer_words,
         {"how a transfer works: as a separate entity that updates one account after the other, or as one "
          "change to an aggregate of all accounts",
          "cómo funciona una transferencia: como una entidad aparte que actualiza una cuenta tras otra, o "
          "como un solo cambio en un agregado con todas las cuentas"});
  f("accounts", &Config::accounts, {"accounts, numbered from 0", "cuentas, numeradas desde 0"})
      .at_least(2)
      .at_most(10'000'000);
  f("opening", &Config::opening, {"opening balance of each account", "saldo inicial de cada cuenta"})
      .at_least(0)
      .at_most(kMostMoved.micro_usd);
  f.word("delivery", &Config::delivery, delivery_words,
         {"whether a transfer resends a message that an account has not answered",
          "si una transferencia reenvía un mensaje al que una cuenta no ha respondido"})
      .may_become("at-least-once");
  f("redeliver-interval", &Config::redeliver_interval,
    {"time after which an unanswered message is resent",
     "tiempo tras el que se reenvía un mensaje sin respuesta"})
      .at_least(std::chrono::milliseconds{1})
      .tunable();
  f("idempotent", &Config::idempotent,
    {"a duplicate transfer is applied only once", "una transferencia duplicada se aplica una sola vez"})
      .may_become("true");
  f("persistent", &Config::persistent,
    {"entities store their events in the journal; otherwise they lose their state when they stop",
     "las entidades guardan sus eventos en el diario; si no, pierden su estado al detenerse"})
      .may_become("true");
  f("snapshot-every", &Config::snapshot_every,
    {"events between two snapshots of an entity; 0: no snapshots",
     "eventos entre dos instantáneas de una entidad; 0: sin instantáneas"})
      .may_lower()
      .may_become("100");
}

std::vector<UserText> Bank::advise(const Config& config, const Surroundings&) {
  if (config.idempotent || config.delivery == Delivery::at_most_once) return {};
  return {
      {"with delivery \"at-least-once\" messages can arrive twice, and an account that is not "
       "idempotent pays twice; set \"idempotent\" to true, or \"delivery\" to \"at-most-once\"",
       "con delivery \"at-least-once\" un mensaje puede llegar dos veces, y una cuenta que no es "
       "idempotente paga dos veces; ponga \"idempotent\" a true, o \"delivery\" a \"at-most-once\""}};
}

Rules Bank::rules(Ctx& ctx) {
  const Config& config = ctx.config();
  return {config.opening, config.accounts, config.idempotent, config.delivery == Delivery::at_least_once};
}

// What clients say.

void Bank::on_message(Ctx& ctx, NodeId client, const OrderTransfer& order) {
  const Config& config = ctx.config();
  const bool can_be = order.from < config.accounts && order.to < config.accounts && order.from != order.to &&
                      order.amount > Money{0} && order.amount <= kMostMoved;
  if (!can_be) return ctx.send(client, TransferEnded{order.operation, false});
  Label entity = kRoot;
  if (config.transfer == TransferAs::saga) {
    std::string number = fmt::format("t{}-{}", client.value, order.number);
    // Who does not tell repetitions apart takes each one for a transfer of its own.
    if (!config.idempotent && order.attempt > 1) number += fmt::format(".{}", order.attempt);
    entity = Label(number);
  }
  const Repeats repeats = config.delivery == Delivery::at_most_once ? Repeats::never
                          : order.is_repeated                       ? Repeats::always
                                                                    : Repeats::while_it_runs;
  ctx.request(TellEntity{entity, Parcel::of(Begin{client, order, repeats})});
}

void Bank::on_message(Ctx& ctx, NodeId client, const AskBalance& question) {
  if (question.account >= ctx.config().accounts) return ctx.send(client, NotARoot{question.operation, kRoot});
  const bool is_root = ctx.config().transfer == TransferAs::saga;
  ctx.request(
      TellEntity{is_root ? account_label(question.account) : kRoot, Parcel::of(Ask{client, question})});
}

/// An account is a root itself where transfers are sagas; what is within it has no address.
void Bank::on_message(Ctx& ctx, NodeId client, const AskObject& question) {
  const std::string object = question.object.text();
  const bool is_saga = ctx.config().transfer == TransferAs::saga;
  if (const auto account = account_of(question.object); account && is_saga)
    return on_message(ctx, client, AskBalance{question.operation, *account});
  const Label root = is_saga ? Label(object.substr(0, object.find('/'))) : kRoot;
  ctx.add(0, 1);
  ctx.mark(InnerRefused{question.object, root});
  ctx.send(client, NotARoot{question.operation, root});
}

// The life of an entity.

Bank::State Bank::newborn(const Label& entity) {
  if (entity == kRoot) return Ledger{};
  if (const auto account = account_of(entity)) return Account{.number = *account};
  return Transfer{.entity = entity};
}

void Bank::on_indication(Ctx& ctx, const EntityStarts& starts) {
  const auto [live, is_new] = live_.try_emplace(starts.entity);
  if (!is_new) return;
  live->second.state = newborn(starts.entity);
  live->second.life = ++lives_;
  by_life_[lives_] = starts.entity;
  live->second.is_busy = live->second.has_journal = ctx.config().persistent;
  if (live->second.has_journal) return ctx.request(RecoverEntity{starts.entity});
  wake(ctx, live);
}

void Bank::on_indication(Ctx& ctx, const EntityRecovered& recovered) {
  const auto live = live_.find(recovered.entity);
  if (live == live_.end()) return;
  std::visit(
      [&](auto& state) {
        using Entity = std::decay_t<decltype(state)>;
        if (!recovered.parcel.empty()) state = recovered.parcel.open<Entity>();
        for (const Parcel& event : recovered.events) state.apply(event);
      },
      live->second.state);
  ctx.wrote(kPast, {.label = recovered.entity});
  live->second.since_snapshot = static_cast<std::uint32_t>(recovered.events.size());
  live->second.is_busy = false;
  wake(ctx, live);
}

void Bank::wake(Ctx& ctx, Lives::iterator live) {
  take(ctx, live, std::visit([&](const auto& state) { return state.wake(rules(ctx)); }, live->second.state));
  go_on(ctx, live);
}

void Bank::on_indication(Ctx& ctx, const ForEntity& message) {
  const auto live = live_.find(message.entity);
  if (live == live_.end()) return;
  live->second.waiting.push_back(message.parcel);
  go_on(ctx, live);
}

/// Takes what waits, one message after the other, until an event has to be kept first.
void Bank::go_on(Ctx& ctx, Lives::iterator live) {
  Live& entity = live->second;
  while (!entity.is_busy && !entity.waiting.empty()) {
    const Parcel message = std::move(entity.waiting.front());
    entity.waiting.pop_front();
    ctx.read(kPast, {.label = live->first});
    take(ctx, live,
         std::visit([&](const auto& state) { return state.hear(message, rules(ctx)); }, entity.state));
  }
  if (entity.is_busy || !entity.is_stopping) return;
  const Label label = live->first;
  end(ctx, live);
  ctx.request(EntityStopped{label});
}

void Bank::take(Ctx& ctx, Lives::iterator live, Step step) {
  Live& entity = live->second;
  entity.step = std::move(step);
  if (!entity.step.event.empty() && entity.has_journal) {
    entity.is_busy = true;
    return ctx.request(PersistEvent{live->first, entity.step.event});
  }
  carry_out(ctx, live);
}

void Bank::on_indication(Ctx& ctx, const EventPersisted& persisted) {
  const auto live = live_.find(persisted.entity);
  if (live == live_.end() || !live->second.is_busy) return;
  live->second.is_busy = false;
  carry_out(ctx, live);
  go_on(ctx, live);
}

/// The event is kept: the state changes, and others are told.
void Bank::carry_out(Ctx& ctx, Lives::iterator live) {
  Live& entity = live->second;
  const Step step = std::exchange(entity.step, Step{});
  if (!step.event.empty()) {
    std::visit([&](auto& state) { state.apply(step.event); }, entity.state);
    const auto movement = entity.has_journal ? std::nullopt : movement_key(step.event);
    if (movement && entity.unsaved.insert(*movement).second) ctx.hold(0, *movement);
    const std::uint32_t often = ctx.config().snapshot_every;
    if (often != 0 && ++entity.since_snapshot >= often && entity.has_journal) {
      entity.since_snapshot = 0;
      std::visit([&](const auto& state) { ctx.request(SaveSnapshot{live->first, Parcel::of(state)}); },
                 entity.state);
    }
  }
  for (const Letter& letter : step.letters) {
    if (const auto* inside = std::get_if<ToEntity>(&letter)) {
      ctx.request(TellEntity{inside->entity, inside->parcel});
    } else {
      const auto& outside = std::get<ToClient>(letter);
      std::visit([&](const auto& answer) { ctx.send(outside.client, answer); }, outside.answer);
    }
  }
  const auto* transfer = std::get_if<Transfer>(&entity.state);
  // Only what was said: a client who orders again and again must not put it off for ever.
  if (!step.letters.empty() && transfer != nullptr && transfer->is_under_way() &&
      ctx.config().delivery == Delivery::at_least_once)
    ctx.arm(Timer::redeliver, ctx.config().redeliver_interval, About{entity.life});
  if (step.is_over) ctx.request(PassivateEntity{live->first});
}

void Bank::on_timer(Ctx& ctx, Timer, About life) {
  const auto label = by_life_.find(life.value);
  if (label == by_life_.end()) return;
  const auto live = live_.find(label->second);
  // Busy: it is about to say something anyway.
  if (live->second.is_busy) return;
  take(ctx, live, std::visit([](const auto& state) { return state.remind(); }, live->second.state));
}

void Bank::on_indication(Ctx& ctx, const EntityStops& stops) {
  const auto live = live_.find(stops.entity);
  if (live == live_.end()) return;
  if (stops.is_over) return end(ctx, live);
  live->second.is_stopping = true;
  go_on(ctx, live);
}

void Bank::on_indication(Ctx& ctx, const JournalFailed& failed) {
  const auto live = live_.find(failed.entity);
  if (live == live_.end()) return;
  ctx.add(1, static_cast<std::int64_t>(live->second.waiting.size()));
  end(ctx, live);
  ctx.request(EntityStopped{failed.entity});
}

void Bank::end(Ctx& ctx, Lives::iterator live) {
  ctx.disarm(Timer::redeliver, About{live->second.life});
  if (live->second.has_journal) ctx.request(ReleaseJournal{live->first});
  for (const std::int64_t movement : live->second.unsaved) ctx.let_go(0, movement);
  by_life_.erase(live->second.life);
  live_.erase(live);
}

void Bank::badge(const Bank& self, Badge& b) {
  std::vector<BadgeResident> accounts;
  const auto add = [&](std::string key, std::size_t number, Money balance) {
    accounts.push_back(
        {std::move(key), fmt::to_string(number), Value::quantity(Unit::money, balance.micro_usd)});
  };
  for (const auto& [label, live] : self.live_) {
    if (const auto* account = std::get_if<Account>(&live.state))
      add(label.text(), account->number, account->balance);
    const auto* ledger = std::get_if<Ledger>(&live.state);
    for (std::size_t i = 0; ledger != nullptr && i < ledger->balances.size(); ++i)
      add(fmt::to_string(i), i, ledger->balances[i]);
  }
  b.residents({"account|accounts", "la cuenta|las cuentas"}, std::move(accounts));
}

void Bank::observe(Observed<Bank>& o) {
  o.number("lives", [](const Bank& b) { return b.live_.size(); },
           {"accounts and transfers active on this node", "cuentas y transferencias activas en este nodo"});
  o.number("under-way",
           [](const Bank& b) {
             std::int64_t count = 0;
             for (const auto& [label, live] : b.live_) {
               const auto* transfer = std::get_if<Transfer>(&live.state);
               count += transfer != nullptr && transfer->is_under_way() ? 1 : 0;
             }
             return count;
           },
           {"transfers in progress on this node", "transferencias en curso en este nodo"});
}

void Bank::views(Views<Bank>& v) {
  v.table("accounts", {"accounts active on this node", "cuentas activas en este nodo"})
      .column("account", ValueType::number, {"the account number", "el número de cuenta"})
      .column("balance", ValueType::number, {"the balance", "el saldo"}, Unit::money)
      .column("waiting", ValueType::number,
              {"messages queued for the account", "mensajes en cola para la cuenta"})
      .rows([](const Bank& b, ViewRows& rows) {
        for (const auto& [label, live] : b.live_) {
          if (const auto* account = std::get_if<Account>(&live.state))
            rows.add(account->number, account->balance.micro_usd, live.waiting.size());
          const auto* ledger = std::get_if<Ledger>(&live.state);
          for (std::size_t i = 0; ledger != nullptr && i < ledger->balances.size(); ++i)
            rows.add(i, ledger->balances[i].micro_usd, live.waiting.size());
        }
      });
  v.table("transfers", {"transfers active on this node", "transferencias activas en este nodo"})
      .column("transfer", ValueType::word, {"the name of the transfer", "el nombre de la transferencia"})
      .column("from", ValueType::number, {"the account that pays", "la cuenta que paga"})
      .column("to", ValueType::number, {"the account that receives", "la cuenta que recibe"})
      .column("amount", ValueType::number, {"the amount", "el importe"}, Unit::money)
      .column("stage", ValueType::word, {"the stage of the transfer", "la fase de la transferencia"})
      .rows([](const Bank& b, ViewRows& rows) {
        for (const auto& [label, live] : b.live_)
          if (const auto* t = std::get_if<Transfer>(&live.state))
            rows.add(label.text(), t->order.order.from, t->order.order.to, t->order.order.amount.micro_usd,
                     kStages[static_cast<std::size_t>(t->stage)]);
      });
}

}  // namespace netsplit::banking

namespace netsplit::protocols {
ProtocolInfo bank() { return describe<Bank>(); }
}  // namespace netsplit::protocols
