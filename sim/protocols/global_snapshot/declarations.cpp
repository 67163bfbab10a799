// What the global snapshot declares: parameters, invariants, fields and the badge.

#include "sim/protocols/global_snapshot/global_snapshot.hpp"

namespace netsplit::global_snapshot {
namespace {

Value money_value(Money amount) { return Value::quantity(Unit::money, amount.micro_usd); }

}  // namespace

const Guarantee GlobalSnapshot::guarantees[] = {
    {"consistent",
     {"The finished snapshot is a state that the run could have had. The run may never have had it.",
      "La instantánea terminada es un estado que la ejecución podría haber tenido. Puede que nunca lo tuviera."}},
    {"no faults",
     {"The snapshot finishes only if no bank crashes, and the channels deliver all messages in order.",
      "La instantánea solo termina si ningún banco se cae y los canales entregan todos los mensajes en orden."}}};

const Property GlobalSnapshot::properties[] = {
    {.name = "snapshot-running",
     .claim = "some of all: recording",
     .says = {"the snapshot has begun, and is not finished", "la instantánea ha empezado y no ha terminado"},
     .better = Better::less,
     .spanish = "instantánea en curso",
     .harm = Harm::none},
    {.name = "snapshot-wrong",
     .claim = "sum(recorded of all) != sum(opening of all) and (all of all: finished)",
     .says = {"the finished snapshot does not add up to the money at the start",
              "la instantánea terminada no suma el dinero que había al principio"},
     .spanish = "instantánea errónea",
     .harm = Harm::violation}};

const Invariant GlobalSnapshot::invariants[] = {
    {"conservation",
     "snapshot-wrong",
     {"the finished snapshot adds up to the money at the start",
      "la instantánea terminada suma el dinero que había al principio"},
     "",
     "finish",
     true},
    {"consistent-cut",
     "snapshot.backward-payments > 0",
     {"no payment is received before the cut and sent after it",
      "ningún pago se recibe antes del corte y se envía después de él"},
     "",
     "record"}};

const Total GlobalSnapshot::totals[] = {
    {.name = "snapshot.money",
     .unit = Unit::money,
     .says = {"the balances and the payments in transit that the banks have recorded",
              "los saldos y los pagos en tránsito que han anotado los bancos"},
     .spanish = "dinero anotado",
     .harm = Harm::none,
     .mark = "record"},
    {.name = "snapshot.backward-payments",
     .says = {"payments that were received before the cut and sent after it",
              "pagos recibidos antes del corte y enviados después de él"},
     .spanish = "pagos hacia atrás",
     .harm = Harm::violation,
     .mark = "backward-payment",
     .amount = {"{} {0:payment is|payments are} counted twice",
                "{} {0:pago se cuenta|pagos se cuentan} dos veces"}}};

void GlobalSnapshot::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kBugs[] = {"none", "no-channels", "late-marker", "closes-late"};
  constexpr std::int64_t kMostUsd = 1'000'000;
  f("balance", &Config::balance, {"the money of a bank at the start", "el dinero de un banco al principio"})
      .at_most(kMostUsd * kMicroUsdInUsd);
  f("rate", &Config::rate,
    {"random payments of each bank, of 1 to 20 USD to a neighbour",
     "pagos aleatorios de cada banco, de 1 a 20 USD a un vecino"});
  f("ordered", &Config::is_ordered,
    {"channels deliver in order and without loss; false: messages are datagrams",
     "los canales entregan en orden y sin pérdidas; false: los mensajes son datagramas"})
      .unsafe("false")
      .may_become("true");
  f.word("bug", &Config::bug, kBugs,
         {"a known mistake to build in", "un error conocido que se introduce a propósito"});
}

void GlobalSnapshot::observe(Observed<GlobalSnapshot>& o) {
  o.flag("finished", [](const GlobalSnapshot& bank) { return bank.part_ && bank.part_->open.empty(); },
         {"its part of the snapshot is complete", "su parte de la instantánea está completa"})
      .spanish("ha terminado");
  o.flag("recording", [](const GlobalSnapshot& bank) { return bank.part_ && !bank.part_->open.empty(); },
         {"it has recorded its balance, and waits for a marker", "ha anotado su saldo y espera un marcador"})
      .spanish("anotando");
  o.number(
      "balance", [](const GlobalSnapshot& bank) { return bank.balance_.micro_usd; },
      {"its money now", "su dinero ahora"}, Unit::money);
  o.number(
      "opening", [](const GlobalSnapshot& bank) { return bank.opening_.micro_usd; },
      {"its money at the start", "su dinero al principio"}, Unit::money);
  o.number(
      "recorded-balance",
      [](const GlobalSnapshot& bank) { return bank.part_ ? bank.part_->balance.micro_usd : 0; },
      {"the balance that it has recorded", "el saldo que ha anotado"}, Unit::money);
  o.number(
      "recorded", [](const GlobalSnapshot& bank) { return bank.part_ ? bank.part_->total().micro_usd : 0; },
      {"its recorded balance, and the payments that it has recorded in transit",
       "su saldo anotado, más los pagos que ha anotado en tránsito"},
      Unit::money);
}

void GlobalSnapshot::badge(const GlobalSnapshot& self, Badge& b) {
  constexpr Text kRecorded{"recorded", "anotado"};
  constexpr std::int64_t kColourOfTransit = 2;
  b.state({"bank", "banco"});
  b.count({"now", "ahora"}, money_value(self.balance_));
  if (!self.part_) return b.slots({{.label = kRecorded}});
  std::vector<BadgeSlot> slots{
      {.label = kRecorded, .state = BadgeSlot::State::settled, .value = money_value(self.part_->balance)}};
  for (const auto& [payer, amount] : self.part_->in_transit)
    slots.push_back({.label = {"from {}", "de {}"},
                     .state = BadgeSlot::State::settled,
                     .value = money_value(amount),
                     .about = Value::set({payer}),
                     .colour = kColourOfTransit});
  b.slots(std::move(slots));
  if (self.part_->open.empty())
    b.caption(CaptionRank::calm,
              {"{0} {0:has|have} finished recording.", "{0} {0:ha|han} terminado de anotar."});
  else
    b.caption(CaptionRank::activity,
              {"{0} {0:records|record} what arrives from {1}, until the marker comes.",
               "{0} {0:anota|anotan} lo que llega de {1}, hasta que llegue el marcador."},
              {Value::set(self.part_->open)});
}

}  // namespace netsplit::global_snapshot
