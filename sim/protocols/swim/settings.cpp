// The parameters of `swim`, and their defaults in memberlist and Serf.

#include <array>

#include "sim/protocols/swim/swim.hpp"

namespace netsplit::swim {
namespace {

constexpr std::string_view kSelections[] = {"random", "round-robin"};
constexpr std::string_view kReports[] = {"faulty", "suspect"};
constexpr std::string_view kSendErrors[] = {"counts", "ignored"};
constexpr std::string_view kSwimPrograms[] = {"none", "memberlist", "serf"};

/// Source: DefaultLANConfig of memberlist 0.2.2 to 0.7.0. A packet of 1400 bytes has room for about 20
/// updates.
constexpr ProgramDefault kLibraryDefaults[] = {
    {"memberlist", "timeout", "500ms"},
    {"memberlist", "suspicion-timeout", "0s"},
    {"memberlist", "suspicion-max-timeout-mult", "6"},
    {"memberlist", "awareness-max-multiplier", "8"},
    {"memberlist", "lambda", "4"},
    {"memberlist", "updates-per-message", "20"},
    {"memberlist", "gossip-interval", "200ms"},
    {"memberlist", "push-pull-interval", "30s"},
    {"memberlist", "tcp-pings", "true"},
};

/// Serf has the library's defaults, and reconnects. Source: DefaultConfig of Serf 0.9.4 to 0.11.0.
constexpr auto kMemberlistDefaults = [] {
  constexpr std::size_t kCount = std::size(kLibraryDefaults);
  std::array<ProgramDefault, 2 * kCount + 1> all{};
  for (std::size_t i = 0; i < kCount; ++i) {
    all[i] = all[kCount + i] = kLibraryDefaults[i];
    all[kCount + i].program = "serf";
  }
  all.back() = {"serf", "reconnect", "30s"};
  return all;
}();

}  // namespace

void Swim::Config::fields(Fields<Config>& f) {
  using std::chrono::microseconds;
  f("period", &Config::period,
    {"the protocol period: one round of pinging, from the ping to the verdict",
     "el periodo del protocolo: una ronda, del ping al veredicto"})
      .synonyms("interval, probe-interval")
      .at_least(microseconds{1})
      .awaits_answer()
      .tunable();
  f("timeout", &Config::timeout,
    {"after this long without an ack others are asked to ping; less than the period",
     "pasado este tiempo sin respuesta se pide a otros que pregunten; menor que el periodo"})
      .at_least(microseconds{1})
      .may_raise();
  f("indirect", &Config::indirect,
    {"k: how many others are asked; 0: none", "k: a cuántos otros se pide; 0: a ninguno"})
      .may_raise()
      .may_become("3");
  f("suspicion", &Config::suspicion,
    {"a failed round raises a suspicion, which the member may refute; if off, the member is declared "
     "faulty at once",
     "una ronda fallida crea una sospecha, que el miembro puede refutar; si se desactiva, se le da "
     "por caído de inmediato"})
      .may_become("true");
  f("suspicion-timeout", &Config::suspicion_timeout,
    {"a suspect that has not refuted for this long is declared faulty; 0s: see suspicion-mult",
     "quien no refuta la sospecha en este tiempo se da por caído; 0s: véase suspicion-mult"})
      .tunable();
  f.word("selection", &Config::selection, kSelections,
         {"the target of each round: a random member, or each member in turn in a shuffled order",
          "el destino de cada ronda: un miembro al azar, o todos por turno en un orden aleatorio"})
      .may_become("round-robin");
  f.word("phase", &Config::phase, kPeriodPhases, kPeriodPhaseHelp);
  f("lambda", &Config::lambda,
    {"each update is passed on lambda log(n + 1) times, rounded up; natural logarithm",
     "cada noticia se pasa lambda log(n + 1) veces, redondeado hacia arriba; logaritmo natural"})
      .at_least(1)
      .at_most(1000)
      .may_raise();
  f("updates-per-message", &Config::updates_per_message,
    {"updates that a message carries at most; 0: each member learns by its own rounds only",
     "noticias que lleva un mensaje a lo sumo; 0: cada miembro aprende solo de sus rondas"})
      .may_raise();
  f("reconnect", &Config::reconnect,
    {"how often one of the removed members is still pinged; 0: never, as in the paper",
     "cada cuánto se hace ping a uno de los miembros eliminados; 0: nunca, como en el artículo"})
      .may_lower()
      .may_become("30s");
  f.word("report", &Config::report, kReports,
         {"the members reported as suspected to the protocols above: faulty members, or suspects too",
          "qué miembros se notifican como sospechosos a los protocolos superiores: los caídos, o también "
          "los que están bajo sospecha"});
  f.word("send-error", &Config::send_error, kSendErrors,
         {"a ping that cannot be sent because all outgoing links are cut: it counts against its target, or "
          "is ignored",
          "un ping que no puede enviarse porque todos los enlaces de salida están cortados: cuenta contra "
          "su destino, o se ignora"});
  f.word(
       "like", &Config::like, kSwimPrograms,
       {"the real program whose rules and defaults apply; add any version, as in serf-0.9.4; without one: the newest",
        "el programa real cuyas reglas y valores por defecto se aplican; admite cualquier versión, como serf-0.9.4; sin ella, la más reciente"})
      .with_version()
      .selects_defaults(kMemberlistDefaults);
  f("suspicion-mult", &Config::suspicion_mult,
    {"with a suspicion-timeout of 0s, a suspicion lasts so many periods, times log10(n) above 10 members",
     "con suspicion-timeout a 0s, una sospecha dura tantos periodos, por log10(n) con más de 10 miembros"})
      .at_least(1)
      .at_most(1000)
      .may_raise();
  f("suspicion-max-timeout-mult", &Config::suspicion_max_timeout_mult,
    {"a suspicion that no other member confirms lasts so many times as long",
     "una sospecha que ningún otro miembro confirma dura tantas veces más"})
      .at_least(1)
      .at_most(1000);
  f("awareness-max-multiplier", &Config::awareness_max_multiplier,
    {"a member whose helpers stay silent stretches its rounds, up to so many periods",
     "un miembro cuyos ayudantes no responden alarga sus rondas, hasta tantos periodos"})
      .at_least(1)
      .at_most(1000);
  f("gossip-interval", &Config::gossip_interval,
    {"how often waiting updates are sent without a ping; 0s: never",
     "cada cuánto se envían sin ping las noticias pendientes; 0s: nunca"});
  f("gossip-nodes", &Config::gossip_nodes,
    {"members that get the updates in each gossip-interval",
     "miembros que reciben las noticias en cada gossip-interval"})
      .at_most(1000);
  f("gossip-to-the-dead-time", &Config::gossip_to_the_dead_time,
    {"how long a removed member still gets gossip",
     "cuánto tiempo sigue recibiendo rumores un miembro eliminado"});
  f("push-pull-interval", &Config::push_pull_interval,
    {"how often a member exchanges its whole list with another one; 0s: never",
     "cada cuánto intercambia un miembro su lista entera con otro; 0s: nunca"});
  f("tcp-pings", &Config::tcp_pings,
    {"a ping without an ack is also repeated over TCP", "un ping sin respuesta se repite también por TCP"});
  f("announces-leave", &Config::announces_leave,
    {"a member that leaves tells the others; otherwise they must detect it",
     "el miembro que se va avisa a los demás; si no, tienen que detectarlo"});
}

}  // namespace netsplit::swim
