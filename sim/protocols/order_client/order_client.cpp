#include "sim/protocols/order_client/order_client.hpp"

#include <algorithm>
#include <utility>

#include "sim/protocols/services/arrivals.hpp"

namespace netsplit {

static_assert(Protocol<OrderClient>);

namespace {

constexpr std::string_view kOrderRhythms[] = {"poisson", "steady"};
/// The step of the order itself, in what the tries are told apart by.
constexpr std::uint32_t kOrderStep = 0xffffffffU;
/// A try is not given longer, however often the time is multiplied.
constexpr Duration kLongestPatience = std::chrono::hours{1};
/// The size of such an answer matters more than its delay. Unit: bytes.
constexpr std::uint32_t kLargeAnswer = 100'000;
/// A million of them cannot overflow what is summed up.
constexpr std::int64_t kHighestPrice = 1'000'000'000'000;

NodeId one_of(const NodeSet& nodes, Stream& random) {
  return nodes[nodes.size() == 1 ? 0 : static_cast<std::size_t>(random.below(nodes.size()))];
}

}  // namespace

void Buy::fields(Fields<Buy>& f) {
  f("amount", &Buy::amount,
    {"the amount of the order; 0USD: use `price`", "el importe del pedido; 0USD: se usa `price`"})
      .at_least(0)
      .at_most(kHighestPrice);
}
void GaveUp::fields(Fields<GaveUp>& f) {
  f("order", &GaveUp::order, {"the order number", "el número del pedido"});
  f("shop", &GaveUp::shop, {"the shop that did not answer", "la tienda que no respondió"});
  f("tries", &GaveUp::tries, {"number of attempts", "número de intentos"});
}
void Misbilled::fields(Fields<Misbilled>& f) {
  f("order", &Misbilled::order, {"the order number", "el número del pedido"});
  f("asked", &Misbilled::asked, {"the amount ordered", "el importe del pedido"});
  f("billed", &Misbilled::billed, {"the amount on the receipt", "el importe del recibo"});
}

void Hasty::fields(Fields<Hasty>& f) {
  f("given", &Hasty::given, {"how long the client waited", "cuánto esperó el cliente"});
  f("took", &Hasty::took, {"how long the answer took", "cuánto tardó la respuesta"});
}
void SlowPage::fields(Fields<SlowPage>& f) {
  f("took", &SlowPage::took, {"time since the first look-up", "tiempo desde la primera consulta"});
  f("questions", &SlowPage::questions, {"number of sequential look-ups", "número de consultas sucesivas"});
}

void OrderClient::Rfc6298::fields(Fields<Rfc6298>& f) {
  f("least", &Rfc6298::least, {"minimum timeout", "plazo mínimo"}).at_least(std::chrono::milliseconds{1});
  f("most", &Rfc6298::most, {"maximum timeout", "plazo máximo"})
      .at_least(std::chrono::milliseconds{1})
      .at_most(kLongestPatience);
}

void OrderClient::Config::fields(Fields<Config>& f) {
  f("shop", &Config::shop,
    {"the shops; each order goes to one of them at random",
     "las tiendas; cada pedido va a una de ellas al azar"})
      .required()
      .sends_to(ordering::Port::name);
  f("catalogue", &Config::catalogue,
    {"the node that answers look-ups; default: the shop",
     "el nodo que responde a las consultas; por defecto, la tienda"})
      .sends_to(ordering::Port::name);
  f("rate", &Config::rate, {"mean rate of new orders", "tasa media de pedidos nuevos"});
  f.word("arrivals", &Config::arrivals, kOrderRhythms,
         {"when orders start: at random times or at regular intervals",
          "cuándo empiezan los pedidos: en instantes aleatorios o a intervalos regulares"});
  f("orders", &Config::orders,
    {"total number of orders; 0: no limit", "número total de pedidos; 0: sin límite"});
  f("price", &Config::price, {"the price of an order", "el precio de un pedido"})
      .at_least(0)
      .at_most(kHighestPrice);
  f("items", &Config::items,
    {"items looked up before each order", "artículos que consulta antes de cada pedido"})
      .at_most(10'000);
  f("batch", &Config::batch,
    {"looks up all items at once, not one after the other",
     "consulta todos los artículos a la vez, no uno tras otro"})
      .may_become("true");
  f("timeout", &Config::timeout, {"timeout for an attempt", "plazo de un intento"})
      .at_least(std::chrono::microseconds{1})
      .at_most(kLongestPatience)
      .tunable();
  f("timeouts", &Config::timeouts, {"how timeouts are calculated", "cómo se calculan los plazos"})
      .may_become("rfc-6298");
  f("back-off", &Config::back_off,
    {"factor by which the timeout grows with each retry, up to 1h",
     "factor por el que se multiplica el plazo en cada reintento, hasta 1h"})
      .at_least(1)
      .at_most(100)
      .may_raise();
  f("tries", &Config::tries,
    {"total number of attempts; 1: no retries", "número total de intentos; 1: sin reintentos"})
      .at_least(1)
      .at_most(1000)
      .may_raise();
  f("look-up-size", &Config::look_up_size, {"bytes of a look-up", "bytes de una consulta"})
      .at_least(1)
      .at_most(4'000'000'000);
  f("order-size", &Config::order_size, {"bytes of an order", "bytes de un pedido"})
      .at_least(1)
      .at_most(4'000'000'000);
}

void OrderClient::on_start(Ctx& ctx) { arm_next(ctx); }

/// Only another rhythm draws anew: setting anything else moves no order.
void OrderClient::on_configured(Ctx& ctx) {
  if (ctx.config().rate == rate_ && ctx.config().arrivals == arrivals_) return;
  ctx.disarm(Timer::next);
  arm_next(ctx);
}

void OrderClient::arm_next(Ctx& ctx) {
  rate_ = ctx.config().rate;
  arrivals_ = ctx.config().arrivals;
  arm_arrival(ctx, Timer::next, rate_, arrivals_ == Arrivals::steady ? Pauses::equal : Pauses::exponential);
}

void OrderClient::on_timer(Ctx& ctx, Timer timer, About subject) {
  if (timer == Timer::answer) return unanswered(ctx, subject.value);
  const Config& config = ctx.config();
  if (config.orders != 0 && durable.placed >= config.orders) return;
  arm_next(ctx);
  buy(ctx, config.price);
}

void OrderClient::on_command(Ctx& ctx, const Buy& command) {
  buy(ctx, command.amount == Money{} ? ctx.config().price : command.amount);
}

void OrderClient::buy(Ctx& ctx, Money amount) {
  const Config& config = ctx.config();
  if (config.shop.empty()) return;
  const std::uint64_t order = ++durable.placed;
  Purchase& purchase = pending_[order];
  purchase.operation = ctx.invoke(0, static_cast<std::int64_t>(order), amount.micro_usd);
  purchase.shop = one_of(config.shop, ctx.random());
  purchase.catalogue = config.catalogue.empty() ? purchase.shop : one_of(config.catalogue, ctx.random());
  purchase.amount = amount;
  purchase.look_ups = config.batch ? std::min(config.items, 1U) : config.items;
  purchase.items = config.batch ? config.items : 1U;
  purchase.began = ctx.now();
  ask(ctx, order, purchase);
}

void OrderClient::ask(Ctx& ctx, std::uint64_t order, Purchase& purchase) {
  const Config& config = ctx.config();
  purchase.given = patience(config, purchase);
  purchase.sent_before = std::exchange(purchase.sent, ctx.now());
  ++purchase.tries;
  ctx.arm(Timer::answer, purchase.given, About{order});
  if (purchase.step == purchase.look_ups) {
    const auto bytes = static_cast<std::uint32_t>(config.order_size.count);
    ctx.send(purchase.shop, ordering::Order{order, purchase.amount, ctx.self(), purchase.tries, bytes});
  } else {
    const auto bytes = static_cast<std::uint32_t>(config.look_up_size.count);
    ctx.send(purchase.catalogue,
             ordering::LookUp{order, purchase.step, purchase.tries, purchase.items, bytes});
  }
}

Duration OrderClient::patience(const Config& config, const Purchase& purchase) const {
  if (const auto* learnt = std::get_if<Rfc6298>(&config.timeouts))
    return round_trip_.timeout(config.timeout, {learnt->least, learnt->most});
  Duration time = config.timeout;
  for (std::uint32_t i = 0; i < purchase.tries && time < kLongestPatience; ++i) time *= config.back_off;
  return std::min(time, kLongestPatience);
}

void OrderClient::on_message(Ctx& ctx, NodeId, const ordering::Items& items) {
  Purchase* purchase = answered(ctx, items.order, items.step, items.attempt);
  if (purchase == nullptr) return;
  ++purchase->step;
  if (items.bytes >= kLargeAnswer) downloaded_.count += items.bytes;
  if (purchase->step == purchase->look_ups) {
    const Duration took = ctx.now() - purchase->began;
    ctx.measure(0, took);
    last_page_ = took;
    if (took > std::chrono::seconds{1} && !std::exchange(had_slow_page_, true))
      ctx.mark(SlowPage{took, purchase->look_ups});
  }
  ask(ctx, items.order, *purchase);
}

void OrderClient::on_message(Ctx& ctx, NodeId, const ordering::Receipt& receipt) {
  Purchase* purchase = answered(ctx, receipt.order, kOrderStep, receipt.attempt);
  if (purchase == nullptr) return;
  ctx.measure(1, ctx.now() - purchase->began);
  repeats_.add(false);
  spent_.micro_usd += purchase->amount.micro_usd;
  if (receipt.amount != purchase->amount) {
    ++misbilled_;
    ctx.mark(Misbilled{receipt.order, purchase->amount, receipt.amount});
  }
  ctx.disarm(Timer::answer, About{receipt.order});
  end(ctx, pending_.find(receipt.order), Outcome::ok);
}

OrderClient::Purchase* OrderClient::answered(Ctx& ctx, std::uint64_t order, std::uint32_t step,
                                             std::uint32_t attempt) {
  const bool is_needless = given_up_.erase({order, step, attempt}) != 0;
  if (is_needless) ++needless_;
  const auto found = pending_.find(order);
  if (found == pending_.end()) {
    if (step == kOrderStep && abandoned_.erase(order) != 0) ++late_receipts_;
    return nullptr;
  }
  Purchase& purchase = found->second;
  const std::uint32_t waits_for = purchase.step == purchase.look_ups ? kOrderStep : purchase.step;
  if (step != waits_for) return nullptr;
  tell_of_haste(ctx, purchase, attempt, is_needless);
  if (purchase.tries == 1) {
    const Duration took = ctx.now() - purchase.sent;
    ctx.measure(2, took);
    round_trip_.sample(took);
  }
  purchase.tries = 0;
  return &purchase;
}

/// Of the try before the last one it is known when it was sent.
void OrderClient::tell_of_haste(Ctx& ctx, const Purchase& purchase, std::uint32_t attempt, bool is_needless) {
  if (is_needless && attempt + 1 != purchase.tries) return;
  if (hasty_.add(is_needless) == resilience::Lately::Turn::begins)
    ctx.mark(Hasty{purchase.sent - purchase.sent_before, ctx.now() - purchase.sent_before});
}

void OrderClient::unanswered(Ctx& ctx, std::uint64_t order) {
  const auto found = pending_.find(order);
  Purchase& purchase = found->second;
  const bool ordered = purchase.step == purchase.look_ups;
  const NodeId asked = ordered ? purchase.shop : purchase.catalogue;
  ++timeouts_;
  given_up_.insert({order, ordered ? kOrderStep : purchase.step, purchase.tries});
  round_trip_.back_off(purchase.given);
  ctx.missing(asked, purchase.sent);
  if (purchase.tries < ctx.config().tries) {
    if (ordered && repeats_.add(true) == resilience::Lately::Turn::begins)
      ctx.mark(OrderRepeated{order, asked, purchase.given});
    return ask(ctx, order, purchase);
  }
  ctx.mark(GaveUp{order, asked, purchase.tries});
  if (ordered) abandoned_.insert(order);
  end(ctx, found, ordered ? Outcome::info : Outcome::fail);
}

void OrderClient::end(Ctx& ctx, Purchases::iterator purchase, Outcome outcome) {
  const auto& [order, ended] = *purchase;
  ctx.history(ended.operation, outcome, 0, static_cast<std::int64_t>(order), ended.amount.micro_usd);
  ++(outcome == Outcome::ok ? confirmed_ : lost_);
  pending_.erase(purchase);
}

void OrderClient::badge(const OrderClient& self, Badge& b) {
  const bool browses = self.last_page_ != Duration{0};
  if (self.downloaded_.count > 0)
    b.count({"received", "recibido"}, Value::quantity(Unit::bytes, self.downloaded_.count));
  else if (browses)
    b.count({"last page", "una página"}, Value::quantity(Unit::duration, self.last_page_.count()));
  else b.count({"receipts", "recibos"}, Value::quantity(Unit::money, self.spent_.micro_usd));
  // Until an order is lost, each timeout leads to a retry.
  if (browses && self.lost_ == 0) b.harm({"retries", "reintentos"}, self.timeouts_);
  else b.harm({"lost", "perdidos"}, self.lost_);
}

void OrderClient::observe(Observed<OrderClient>& o) {
  o.number("placed", [](const OrderClient& c) { return c.durable.placed; },
           {"orders started", "pedidos iniciados"});
  o.number("pending", [](const OrderClient& c) { return c.pending_.size(); },
           {"orders in progress", "pedidos en curso"});
  o.number("confirmed", [](const OrderClient& c) { return c.confirmed_; },
           {"orders whose receipt arrived in time", "pedidos cuyo recibo llegó a tiempo"});
  o.number("lost", [](const OrderClient& c) { return c.lost_; },
           {"abandoned orders", "pedidos dados por perdidos"});
  o.number("late-receipts", [](const OrderClient& c) { return c.late_receipts_; },
           {"abandoned orders whose receipt arrived later",
            "pedidos dados por perdidos cuyo recibo llegó después"});
  o.number(
      "spent", [](const OrderClient& c) { return c.spent_.micro_usd; },
      {"total cost of the confirmed orders, according to the customer",
       "coste total de los pedidos confirmados, según el cliente"},
      Unit::money);
  o.number("misbilled", [](const OrderClient& c) { return c.misbilled_; },
           {"receipts whose amount differs from the order", "recibos con un importe distinto del pedido"});
  o.number("timeouts", [](const OrderClient& c) { return c.timeouts_; },
           {"attempts that timed out", "intentos sin respuesta a tiempo"});
  o.number("needless", [](const OrderClient& c) { return c.needless_; },
           {"timed-out attempts whose answer arrived later",
            "intentos cuya respuesta llegó después de vencer el plazo"});
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo order_client() { return describe<OrderClient>(); }
}  // namespace netsplit::protocols
