#include "sim/protocols/bank_client/bank_client.hpp"

#include <algorithm>

#include "sim/protocols/services/arrivals.hpp"

namespace netsplit::banking {

static_assert(Protocol<BankClient>);

void ClientTransfer::fields(Fields<ClientTransfer>& f) {
  f("from", &ClientTransfer::from, {"the account that pays", "la cuenta que paga"}).required();
  f("to", &ClientTransfer::to, {"the account that receives", "la cuenta que recibe"}).required();
  f("amount", &ClientTransfer::amount, {"the amount", "el importe"}).at_least(1);
}
void ClientAsk::fields(Fields<ClientAsk>& f) {
  f("object", &ClientAsk::object,
    {"the name of the object: account-3, or an object inside it, such as account-3/limit",
     "el nombre del objeto: account-3, o un objeto interno, como account-3/limit"})
      .required();
}

void BankClient::Config::fields(Fields<Config>& f) {
  f("bank", &Config::bank,
    {"the nodes that the client asks, in turn; default: all bank nodes, starting with its `near` node",
     "los nodos a los que pregunta el cliente, por turno; por defecto, todos los del banco, empezando "
     "por su nodo `near`"})
      .sends_to(Port::name);
  f("begin", &Config::begin,
    {"delay after the client starts, to give the cluster time to form",
     "espera tras arrancar el cliente, para dar tiempo a que se forme el clúster"});
  f("accounts", &Config::accounts, {"accounts in use, numbered from 0", "cuentas en uso, numeradas desde 0"})
      .at_least(2);
  f("transfers", &Config::transfers,
    {"mean rate of transfers, ordered at random times",
     "tasa media de transferencias, pedidas en instantes aleatorios"});
  f("balances", &Config::balances,
    {"how often it asks an account for its balance", "cada cuánto pregunta su saldo a una cuenta"});
  f("reads", &Config::reads,
    {"how often it reads all balances in the books", "cada cuánto lee todos los saldos en los libros"});
  f("most", &Config::most,
    {"the maximum amount of a transfer; all whole-dollar amounts up to it are equally likely",
     "el importe máximo de una transferencia; todos los importes en dólares enteros hasta él son "
     "igual de probables"})
      .at_least(1'000'000);
  f("patience", &Config::patience, {"how long it waits for an answer", "cuánto espera una respuesta"})
      .at_least(std::chrono::milliseconds{1})
      .awaits_answer()
      .tunable();
  f("retries", &Config::retries,
    {"the client retries a transfer, with the same number, until it gets an answer",
     "el cliente reintenta una transferencia, con el mismo número, hasta obtener respuesta"})
      .may_become("true");
}

void BankClient::on_start(Ctx& ctx) {
  if (ctx.config().begin == Duration{0}) return begin(ctx);
  ctx.arm(Timer::begin, ctx.config().begin);
}

void BankClient::on_configured(Ctx& ctx) {
  if (has_begun_) begin(ctx);
}

void BankClient::begin(Ctx& ctx) {
  has_begun_ = true;
  arm_next(ctx, Timer::transfer, ctx.config().transfers);
  arm_next(ctx, Timer::balance, ctx.config().balances);
  arm_next(ctx, Timer::read, ctx.config().reads);
}

void BankClient::arm_next(Ctx& ctx, Timer timer, Rate rate) {
  ctx.disarm(timer);
  arm_arrival(ctx, timer, rate);
}

void BankClient::on_timer(Ctx& ctx, Timer timer, About subject) {
  const Config& config = ctx.config();
  switch (timer) {
    case Timer::begin: return begin(ctx);
    case Timer::transfer: {
      arm_next(ctx, timer, config.transfers);
      const auto from = static_cast<std::uint32_t>(ctx.random().below(config.accounts));
      const auto others = static_cast<std::uint32_t>(ctx.random().below(config.accounts - 1));
      const auto dollars = static_cast<std::uint64_t>(config.most.micro_usd / 1'000'000);
      const auto amount = static_cast<std::int64_t>(ctx.random().below(dollars) + 1) * 1'000'000;
      return order(ctx, from, (from + 1 + others) % config.accounts, Money{amount});
    }
    case Timer::balance:
      arm_next(ctx, timer, config.balances);
      return ask(ctx, static_cast<std::uint32_t>(ctx.random().below(config.accounts)), {});
    case Timer::read: {
      arm_next(ctx, timer, config.reads);
      const OperationId id = ctx.invoke(static_cast<std::size_t>(BankCall::read), 0, 0);
      return send(ctx, id, pending_.add(id, {.call = BankCall::read}));
    }
    case Timer::patience: break;
  }
  const OperationId id = subject.operation();
  Pending& pending = *pending_.find(id);
  if (pending.asked != kNobody && pending.asked == teller(ctx)) ++teller_;
  if (pending.call == BankCall::transfer && config.retries) {
    ++pending.order.attempt;
    return send(ctx, id, pending);
  }
  // A question has changed nothing; a transfer may have been done, or may still be.
  const bool may_be_done = pending.call == BankCall::transfer;
  ctx.history(id, may_be_done ? Outcome::info : Outcome::fail, static_cast<std::size_t>(pending.call),
              pending.key, 0);
  unknown_ += may_be_done ? 1 : 0;
  pending_.take(ctx, id);
}

void BankClient::on_command(Ctx& ctx, const ClientTransfer& command) {
  order(ctx, command.from, command.to, command.amount);
}
void BankClient::on_command(Ctx& ctx, const ClientAsk& command) {
  ask(ctx, account_of(command.object).value_or(0), command.object);
}

void BankClient::order(Ctx& ctx, std::uint32_t from, std::uint32_t to, Money amount) {
  const std::uint64_t number = ++durable.ordered;
  const auto key = static_cast<std::int64_t>(number);
  const OperationId id =
      ctx.invoke(static_cast<std::size_t>(BankCall::transfer), key,
                 OperationValue::Numbers{std::int64_t{from}, std::int64_t{to}, amount.micro_usd});
  const OrderTransfer transfer{id, number, 1, from, to, amount, ctx.config().retries};
  send(ctx, id, pending_.add(id, {BankCall::transfer, key, transfer, {}}));
}

void BankClient::ask(Ctx& ctx, std::uint32_t account, const Label& object) {
  const OperationId id = ctx.invoke(static_cast<std::size_t>(BankCall::balance), account, 0);
  send(ctx, id, pending_.add(id, {BankCall::balance, account, {}, object}));
}

/// The node of the bank that it asks now; kNobody if there is none.
NodeId BankClient::teller(Ctx& ctx) {
  const NodeSet& named = ctx.config().bank;
  const Peers all = ctx.peers<Port>();
  const std::size_t count = named.empty() ? all.size() : named.size();
  if (count == 0) return kNobody;
  if (teller_ == kNone) {
    const auto near = std::lower_bound(all.begin(), all.end(), ctx.near());
    const bool is_near = named.empty() && near != all.end() && *near == ctx.near();
    teller_ = is_near ? static_cast<std::size_t>(near - all.begin()) : ctx.self().value % count;
  }
  return named.empty() ? all[teller_ % count] : named[teller_ % count];
}

void BankClient::send(Ctx& ctx, OperationId id, Pending& pending) {
  pending_.wait(ctx, id, ctx.config().patience);
  if (pending.call == BankCall::read) {
    const Peers books = ctx.peers<BooksPort>();
    if (!books.empty()) ctx.send(books.front(), ReadBooks{id});
    return;
  }
  const NodeId node = pending.asked = teller(ctx);
  if (node == kNobody) return;
  if (pending.call == BankCall::transfer) ctx.send(node, pending.order);
  else if (pending.object.empty()) ctx.send(node, AskBalance{id, static_cast<std::uint32_t>(pending.key)});
  else ctx.send(node, AskObject{id, pending.object});
}

void BankClient::on_message(Ctx& ctx, NodeId, const TransferEnded& ended) {
  const auto found = pending_.take(ctx, ended.operation);
  if (!found) return;
  ctx.history(ended.operation, ended.is_done ? Outcome::ok : Outcome::fail,
              static_cast<std::size_t>(BankCall::transfer), found->key, found->order.amount.micro_usd);
  ++(ended.is_done ? done_ : refused_);
  if (!ended.is_done) ctx.add(0, 1);
}

void BankClient::on_message(Ctx& ctx, NodeId, const BalanceIs& balance) {
  const auto found = pending_.take(ctx, balance.operation);
  if (!found) return;
  ctx.history(balance.operation, Outcome::ok, static_cast<std::size_t>(BankCall::balance), found->key,
              OperationValue::Numbers{balance.balance.micro_usd, balance.opening.micro_usd});
  told_ = balance.balance;
}

void BankClient::on_message(Ctx& ctx, NodeId, const NotARoot& refused) {
  const auto found = pending_.take(ctx, refused.operation);
  if (!found) return;
  ctx.history(refused.operation, Outcome::fail, static_cast<std::size_t>(BankCall::balance), found->key, 0);
}

void BankClient::on_message(Ctx& ctx, NodeId, const BooksSay& books) {
  const auto found = pending_.take(ctx, books.operation);
  if (!found) return;
  OperationValue::Numbers balances{books.opened.micro_usd};
  balances.reserve(books.balances.size() + 1);
  for (const Money balance : books.balances) balances.push_back(balance.micro_usd);
  ctx.history(books.operation, Outcome::ok, static_cast<std::size_t>(BankCall::read), 0, balances);
}

void BankClient::badge(const BankClient& self, Badge& b) {
  // One request is nearly always in transit.
  if (self.pending_.size() > 1) b.count({"pending", "pendientes"}, self.pending_.size());
  else b.count({"done", "completadas"}, self.done_);
  b.harm({"unanswered", "sin respuesta"}, self.unknown_);
}

void BankClient::observe(Observed<BankClient>& o) {
  o.number(
      "pending", [](const BankClient& c) { return c.pending_.size(); },
      {"transfers and queries that wait for an answer", "transferencias y consultas que esperan respuesta"});
  o.number("done", [](const BankClient& c) { return c.done_; },
           {"completed transfers", "transferencias completadas"});
  o.number("refused", [](const BankClient& c) { return c.refused_; },
           {"transfers that were refused", "transferencias rechazadas"});
  o.number(
      "told", [](const BankClient& c) { return c.told_.micro_usd; },
      {"the last balance received from an account", "el último saldo recibido de una cuenta"}, Unit::money);
  o.number("unknown", [](const BankClient& c) { return c.unknown_; },
           {"transfers without an answer", "transferencias sin respuesta"});
}

}  // namespace netsplit::banking

namespace netsplit::protocols {
ProtocolInfo bank_client() { return describe<BankClient>(); }
}  // namespace netsplit::protocols
