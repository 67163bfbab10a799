// What clock synchronisation declares: parameters, invariants, fields and the badge.

#include "sim/protocols/clock_sync/clock_sync.hpp"

namespace netsplit::clock_sync {

const Guarantee ClockSync::guarantees[] = {
    {"bounded",
     {"The true time is within a client's bound. The server must be right, no clock may drift more than "
      "`max-drift`, and no message may be faster than `min-delay`.",
      "La hora verdadera está dentro de la cota de un cliente. El servidor debe ser exacto, ningún reloj "
      "puede derivar más que `max-drift` y ningún mensaje puede tardar menos que `min-delay`."}},
    {"externally consistent",
     {"A write that begins after another was confirmed has a larger timestamp, as long as the bounds hold.",
      "Una escritura que empieza después de confirmarse otra tiene una marca de tiempo mayor, mientras se "
      "cumplan las cotas."},
     "timestamps.ordered"}};

const Invariant ClockSync::invariants[] = {
    {"within-bound",
     "timestamps.out-of-bound > 0",
     {"the true time is within the bound of each clock",
      "la hora verdadera está dentro de la cota de cada reloj"},
     "",
     "adjust"},
    {.name = "external-consistency",
     .never = {},
     .says = {"a write after a confirmed one has a larger timestamp",
              "una escritura posterior a otra confirmada tiene una marca de tiempo mayor"},
     .checker = "timestamps.ordered"}};

const Measure ClockSync::measures[] = {
    {"wait",
     Unit::duration,
     {"time from the timestamp of a write to its confirmation",
      "tiempo desde que una escritura recibe su marca hasta que se confirma"},
     "espera"},
    {"bound",
     Unit::duration,
     {"the bound of the clock's error at each write", "la cota del error del reloj en cada escritura"},
     "cota"}};

const Total ClockSync::totals[] = {
    {.name = "writes.without-bound",
     .says = {"writes that a client refused, because it had no bound yet",
              "escrituras que un cliente rechazó, porque aún no tenía una cota"},
     .better = Better::less,
     .spanish = "escrituras sin cota",
     .harm = Harm::none,
     .mark = "no-bound",
     .amount = {"{} {0:write is|writes are} refused",
                "{0:se rechaza|se rechazan} {0} {0:escritura|escrituras}"}}};

void ClockSync::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kBugs[] = {"none", "no-wait", "half-wait", "ignores-drift",
                                               "ignores-delay"};
  constexpr Duration kLongest = std::chrono::hours{24};
  // In parts per 10^12. With a half, the bound would grow as fast as the clock, and no write would end.
  constexpr std::int64_t kMostDrift = 100'000'000'000;
  f("server", &Config::server,
    {"the node whose clock the others trust; default: the first node with this protocol",
     "el nodo en cuyo reloj confían los demás; por defecto, el primer nodo con este protocolo"})
      .names_peers();
  f("poll", &Config::poll,
    {"time between two questions of a client; 0s: it asks only on the command sync",
     "tiempo entre dos preguntas de un cliente; 0s: solo pregunta con la orden sync"})
      .at_most(kLongest)
      .synonyms("interval")
      .may_lower();
  f("min-delay", &Config::min_delay,
    {"a client assumes that no message takes less", "un cliente supone que ningún mensaje tarda menos"})
      .at_most(kLongest)
      .may_lower();
  f("max-drift", &Config::max_drift,
    {"a client assumes that its clock gains or loses at most this share",
     "un cliente supone que su reloj se adelanta o se atrasa como mucho en esta proporción"})
      .at_most(kMostDrift)
      .may_raise();
  f.word("bug", &Config::bug, kBugs,
         {"a known mistake to build in", "un error conocido que se introduce a propósito"});
}

void ClockSync::observe(Observed<ClockSync>& o) {
  o.flag("synchronised", [](const ClockSync& node) { return node.is_server_ || node.sample_.has_value(); },
         {"it knows a bound of its error", "conoce una cota de su error"})
      .spanish("sincronizado");
  o.number(
      "first-bound", [](const ClockSync& node) { return node.sample_ ? ns(node.sample_->bound) : 0; },
      {"the bound of its error after the last answer, without drift",
       "la cota de su error tras la última respuesta, sin la deriva"},
      Unit::duration);
  o.number(
      "stamp", [](const ClockSync& node) { return ns(node.last_stamp_); },
      {"the timestamp of its last write", "la marca de tiempo de su última escritura"}, Unit::duration);
  o.number("open-writes", [](const ClockSync& node) { return node.writes_.size(); },
           {"its writes that are not confirmed yet", "sus escrituras aún sin confirmar"});
}

void ClockSync::badge(const ClockSync& self, Badge& b) {
  b.state(self.is_server_ ? Text{"time server", "servidor de hora"} : Text{"client", "cliente"});
  const auto now = self.interval(b.now(), b.wall(), b.config<Config>());
  if (!now) {
    b.clock({b.wall()});
    return b.caption(CaptionRank::calm,
                     {"{0} {0:does|do} not know how wrong {0:its clock is|their clocks are}.",
                      "{0} no {0:sabe|saben} cuánto se equivoca su reloj."});
  }
  b.clock({now->reading, now->bound});
  if (self.sample_)
    b.caption(CaptionRank::calm,
              {"After the last answer, {0} {0:knows|know} the time to within {1}.",
               "Tras la última respuesta, {0} {0:conoce|conocen} la hora con un margen de {1}."},
              {Value::quantity(Unit::duration, ns(self.sample_->bound))});
  if (self.writes_.empty()) return;
  const OpenWrite& write = self.writes_.begin()->second;
  if (const auto end = b.deadline(Timer::commit_wait))
    b.timer({{"the commit wait", "la espera"}, write.began, *end});
  b.caption(CaptionRank::waiting,
            {"{0} waits until the stamp {1} is certainly in the past.",
             "{0} espera hasta que la marca {1} haya pasado con seguridad."},
            {Value::quantity(Unit::duration, ns(write.stamp))});
}

}  // namespace netsplit::clock_sync
