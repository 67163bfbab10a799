#include "sim/clusters/incident/wording.hpp"

#include <algorithm>

#include "sim/clusters/incident/system.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

/// By Finding.
constexpr Text kFindings[] = {
    {"The simplest explanation that fits: {}.", "La explicación más sencilla que encaja: {}."},
    {"These logs cannot tell what failed.", "Estos registros no permiten saber qué falló."},
    {"No fault that netsplit tried fits these logs.",
     "Ninguno de los fallos que probó netsplit encaja con estos registros."},
    {"These logs show no fault.", "Estos registros no muestran ningún fallo."},
    {"These lines are not enough to infer a fault. netsplit needs lines that have a time with seconds, and that report a timeout, an unreachable member or a decision. Add any logs that are missing.",
     "Estas líneas no bastan para deducir un fallo. netsplit necesita líneas con hora y segundos que informen de un plazo vencido, un miembro inalcanzable o una decisión. Añada los registros que falten."},
    {"This incident has too many members or lines for a search. Choose a part of it with {1}.",
     "Este incidente tiene demasiados miembros o líneas para buscar un fallo. Elija una parte con {1}."}};
constexpr Text kWhatElseFailed{"These logs cannot tell what else failed.",
                               "Estos registros no permiten saber qué más falló."},
    kEachFits{"Each of these fits:", "Encaja cualquiera de estas explicaciones:"};
constexpr Text kTried{
    "netsplit tried series of crashes, pauses, cuts and resets, and packet loss. Check {}, {} and {}.",
    "netsplit probó series de caídas, pausas, cortes y resets, y la pérdida de paquetes. Revise {}, {} y {}."};
constexpr Text kTheSize{"the number of members", "el número de miembros"},
    kTheClocks{"the clocks", "los relojes"};
constexpr Text kCutSplit{"A network cut split the cluster {}.", "Un corte de red dividió el clúster {}."},
    kOneWayFits{"A cut in only one direction fits too.", "También encaja un corte en un solo sentido."};
constexpr Text kAgreement{
    "A simulation of {2:this fault|the first} reproduces {0} of the {1} {1:observation|observations} in the logs.",
    "Una simulación de {2:este fallo|la primera} reproduce {0} de las {1} {1:observación|observaciones} de los registros."},
    kWholeAgreement{
        "A simulation of {2:this fault|the first} reproduces {1:the one observation|all {1} observations} in the logs.",
        "Una simulación de {2:este fallo|la primera} reproduce {1:la única observación|las {1} observaciones} de los registros."},
    kFewWriters{
        "Only {0} of the {1} members {0:has|have} a log, so more may have failed.",
        "Solo {0} de los {1} miembros {0:tiene|tienen} registro, así que puede haber fallado algo más."};
constexpr Text kNoWriters{"No line names its writer, so more may have failed.",
                          "Ninguna línea nombra a su autor, así que puede haber fallado algo más."};
constexpr Text kOnlySimilar{
    "Loss is random, so its runs give similar lines, but not the same ones. A congested link or a starved process can look the same.",
    "La pérdida es aleatoria, así que sus ejecuciones dan líneas parecidas, pero no las mismas. Un enlace saturado o un proceso sin recursos pueden verse igual."};
constexpr Text kOnlyAPart{"Lines are missing, so more may have failed.",
                          "Faltan líneas, así que puede haber fallado algo más."};
constexpr Text kCutOrLoss{
    "Heavy packet loss or a flapping link can leave the same lines.",
    "Una pérdida alta de paquetes o un enlace intermitente pueden dejar las mismas líneas."};
constexpr Text kOnlyLeaves{"No crash or network fault is needed to explain these lines.",
                           "No hace falta ninguna caída ni ningún fallo de red para explicar estas líneas."};
constexpr Text kWhyPause{
    "The logs do not show the cause of the pause. Look for garbage collection, CPU throttling and blocked threads.",
    "Los registros no muestran la causa de la pausa. Busque pausas del recolector de basura, límites de CPU e hilos bloqueados."};
constexpr Text kLogWouldTell{"The whole log of {} would tell the most:",
                             "El registro completo de «{}» es el que más aclararía:"};
constexpr Text kNoLogTells{
    "netsplit found no log line that would tell. Check the exit codes of the processes, and the logs of the hosts and the network.",
    "netsplit no encontró ninguna línea de registro que lo aclare. Revise los códigos de salida de los procesos y los registros de las máquinas y de la red."};
constexpr Text kMissedHeading{"In the logs, but not in the run", "En los registros, pero no en la ejecución"},
    kExtraHeading{"In the run, but not in the logs", "En la ejecución, pero no en los registros"};
constexpr Text kMoreIncidents{
    "The logs have {0} more {0:incident|incidents}. To replay {0:it|the latest of them}, {1}.",
    "Los registros tienen {0} {0:incidente|incidentes} más. Para reproducir {0:ese|el más reciente}, {1}."};
constexpr Text kOthersHeading{"Other incidents in these logs", "Otros incidentes en estos registros"};
constexpr Text kPoorFit{"No fault fits these logs well. The closest one is a poor fit: {}.",
                        "Ningún fallo encaja bien con estos registros. El más parecido encaja mal: {}."};
constexpr Text kNoKnownFault{"The lines that netsplit knows show no fault.",
                             "Las líneas que netsplit conoce no muestran ningún fallo."};
constexpr Text kCalmButIncomplete{
    "These lines show no trouble, but the logs are incomplete. netsplit cannot rule out a fault.",
    "Estas líneas no muestran ningún problema, pero los registros están incompletos. netsplit no puede descartar un fallo."};
constexpr Text kKillOrFirewall{
    "Refused or reset connections speak for an ended process. A firewall that rejects packets gives the same lines.",
    "Las conexiones rechazadas o cortadas con un reset apuntan a un proceso terminado. Un cortafuegos que rechaza paquetes da las mismas líneas."};
constexpr Text kOnlyConnections{
    "Connections were refused or reset, but no member became unreachable.",
    "Hubo conexiones rechazadas o cortadas con un reset, pero ningún miembro quedó inalcanzable."};
constexpr Text kResetAt{"a connection from {0} to {1} is reset at {2}",
                        "un reset corta una conexión de {0} con {1} a las {2}"};
constexpr Text kWhoResets{"Look for a firewall rule, a proxy or a service mesh on this path.",
                          "Busque una regla de cortafuegos, un proxy o una malla de servicios en esa ruta."};
constexpr Text kRefusesAt{"{1} refuses a connection from {0} at {2}",
                          "{1} rechaza una conexión de {0} a las {2}"};
constexpr Text kNotUnderstood{
    "netsplit did not understand {0} {0:warning or error|warnings and errors}. {0:It|The first} is at {1}.",
    "netsplit no ha entendido {0} {0:aviso o error|avisos y errores}. {0:Está|El primero está} en {1}."};
constexpr Text kEndedBetween{"The cut ended between {} and {}.", "El corte terminó entre las {} y las {}."},
    kEndedAfter{"The cut lasted at least until {}. No line shows its end.",
                "El corte duró al menos hasta las {}. Ninguna línea muestra su final."};
constexpr Text kWritesAt{"{0} writes a line at {2}", "{0} escribe una línea a las {2}"},
    kHearsAt{"{} hears from {} at {}", "{} recibe un mensaje de {} a las {}"};
constexpr Text kAlsoExtra{
    "The run also has {0} {0:event|events} that the logs lack.",
    "La ejecución tiene además {0} {0:evento|eventos} que no {0:figura|figuran} en los registros."};
constexpr Text kEndedOutside{"{} does not agree with that.", "{} no concuerda con eso."};
constexpr Text kSilentKill{
    "Erlang logs nothing if the process of a peer ends. Let your application log each nodedown with its reason.",
    "Erlang no registra nada si termina el proceso de otro nodo. Haga que su aplicación registre cada nodedown con su motivo."};
/// Whether the only fault that fits is one silent cut between the two sides of the outline, in both
/// directions.
bool is_plain_split(const Replay& replay) {
  if (replay.finding != Finding::fits || replay.outline.sides.size() != 2) return false;
  const Faults& faults = replay.best()->ties.front().faults;
  return faults.size() == 1 && faults.front().kind == FaultKind::split && !faults.front().rejects;
}

/// Whether a refusal speaks for this kill, and its node has no log that would show a firewall.
bool is_shown_by_refusals(const Fault& fault, const Incident& incident) {
  return fault.kind == FaultKind::kill && std::ranges::any_of(incident.refusals, [&](const Refusal& refusal) {
           return contains(fault.these, refusal.peer) &&
                  (incident.is_excerpt || !incident.members[refusal.peer.index()].has_log);
         });
}

const Text& words_against(const Contradiction& line) {
  if (line.sign != Contradiction::Sign::line)
    return line.sign == Contradiction::Sign::reset ? kResetAt : kRefusesAt;
  return line.peer == kNobody ? kWritesAt : kHearsAt;
}

}  // namespace

std::string ReplayWording::explanation(const Explanation& one) const {
  return printable(sentence_of(one, replay_.incident, replay_.outline.sides).in(language_));
}

std::vector<std::pair<std::string, std::string>> ReplayWording::sides() const {
  std::vector<std::pair<std::string, std::string>> all;
  for (const logs::Side& side : replay_.outline.sides)
    all.emplace_back(in(side.name),
                     printable(logs::all_nodes_text(side.nodes, replay_.incident.names).in(language_)));
  return all;
}

const Text& ReplayWording::ties_heading() const {
  return replay_.incident.logged.empty() ? kFindings[static_cast<std::size_t>(Finding::ties)]
                                         : kWhatElseFailed;
}

std::string ReplayWording::finding() const {
  if (replay_.finding == Finding::ties) return in(ties_heading()) + " " + in(kEachFits);
  if (replay_.closest) return in(kPoorFit, explanation(*replay_.closest));
  if (is_plain_split(replay_)) return in(kCutSplit, spans_text(replay_.best()->ties.front().faults.front()));
  if (replay_.shortfall == Shortfall::calm_but_incomplete) return in(kCalmButIncomplete);
  if (replay_.shortfall == Shortfall::only_failed_connections) return in(kOnlyConnections);
  if (replay_.finding == Finding::no_fault && replay_.unknown_warnings > 0) return in(kNoKnownFault);
  return in(kFindings[static_cast<std::size_t>(replay_.finding)],
            replay_.best() == nullptr ? "" : explanation(*replay_.best()), replay_.names.of(Field::from));
}

std::string ReplayWording::deciding_log() const {
  const auto node = replay_.explanations.deciding_log;
  return node ? in(kLogWouldTell, replay_.incident.names[node->index()]) : in(kNoLogTells);
}

std::string ReplayWording::end_of(const Span& cut, bool is_whole) const {
  const double earliest = cut.earliest_end.value_or(cut.start), latest = cut.latest_end.value_or(0) + 1;
  const std::optional<double>& given = replay_.ended;
  const bool is_outside = given && (*given + 1 <= earliest || (cut.latest_end && *given > latest));
  // The finding has the duration.
  if (!is_whole && !is_outside) return "";
  return in(cut.latest_end ? kEndedBetween : kEndedAfter, logs::clock_text(earliest),
            logs::clock_text(latest)) +
         (is_outside
              ? " " + in(kEndedOutside, replay_.names.with_value(Field::ended, logs::clock_text(*given)))
              : "");
}

std::string ReplayWording::agreement(const Fit& fit) const {
  if (fit.is_loose) return in(kOnlySimilar);
  const std::size_t seen = replay_.incident.seen.size();
  if (seen == 0) return "";
  return in(fit.missed.empty() ? kWholeAgreement : kAgreement, seen - fit.missed.size(), seen,
            std::max<std::size_t>(replay_.explanations.all.size(), 1));
}

std::vector<std::string> ReplayWording::hints() const {
  const std::size_t fitting = replay_.explanations.all.size();
  std::vector<std::string> all;
  if (replay_.best() != nullptr) {
    const Faults& faults = replay_.best()->ties.front().faults;
    const FaultKind kind = faults.back().kind;
    if (fitting == 1 && (kind == FaultKind::pause || kind == FaultKind::overload))
      all.push_back(in(kWhyPause));
    if (std::ranges::any_of(
            faults, [&](const Fault& fault) { return is_shown_by_refusals(fault, replay_.incident); }))
      all.push_back(in(kKillOrFirewall));
    // RabbitMQ closes a connection itself after a partial partition.
    if (fitting == 1 && !replay_.incident.has(Kind::partial_partition) &&
        (kind == FaultKind::reset || faults.back().rejects))
      all.push_back(in(kWhoResets));
    if (fitting == 1 && kind == FaultKind::leave) all.push_back(in(kOnlyLeaves));
  }
  if (replay_.finding == Finding::too_little &&
      std::ranges::contains(replay_.timeline, logs::kind_key(Kind::cannot_connect), &TimelineRow::kind))
    all.push_back(in(kSilentKill));
  for (const UserText& gap : replay_.gaps) all.push_back(gap.in(language_));
  if (replay_.finding == Finding::nothing_fits)
    all.push_back(in(kTried, noted(kTheSettings, Field::config), noted(kTheSize, Field::nodes),
                     noted(kTheClocks, Field::clock)));
  if (fitting == 0 && replay_.unknown_warnings > 0)
    all.push_back(in(kNotUnderstood, replay_.unknown_warnings, replay_.first_unknown));
  return all;
}

std::vector<std::string> ReplayWording::remarks(bool is_whole) const {
  if (replay_.best() == nullptr) return {};
  const Incident& incident = replay_.incident;
  const std::vector<Hypothesis>& ties = replay_.best()->ties;
  const Faults& faults = ties.front().faults;
  const Fit& fit = ties.front().fit;
  const auto cuts = std::ranges::count_if(faults, &Fault::is_cut);
  const auto is_one_way = [](const Hypothesis& one) { return one.faults.front().kind == FaultKind::one_way; };
  std::vector<std::string> all{agreement(fit)};
  if (!fit.extra.empty()) all.push_back(in(kAlsoExtra, fit.extra.size()));
  if (replay_.finding == Finding::fits && cuts == 1)
    all.push_back(end_of(std::ranges::find_if(faults, &Fault::is_cut)->spans.back(), is_whole));
  if (is_plain_split(replay_) && std::ranges::any_of(ties, is_one_way)) all.push_back(in(kOneWayFits));
  if (incident.system->logs.shows_packet_loss && cuts > std::ranges::count(faults, true, &Fault::rejects))
    all.push_back(in(kCutOrLoss));
  if (const auto writers = std::ranges::count(incident.members, true, &IncidentMember::has_log);
      writers < std::ssize(incident.members))
    all.push_back(in(writers == 0 ? kNoWriters : kFewWriters, writers, incident.members.size()));
  else if (incident.is_excerpt) all.push_back(in(kOnlyAPart));
  std::erase(all, "");
  return all;
}

std::vector<TitledList> ReplayWording::differences() const {
  if (replay_.best() == nullptr) return {};
  const Incident& incident = replay_.incident;
  const Fit& fit = replay_.best()->ties.front().fit;
  TitledList missed{in(kMissedHeading)}, extra{in(kExtraHeading)};
  for (const Observation& o : fit.missed)
    missed.items.push_back(observation_text(o, incident).in(language_) +
                           (o.event < replay_.places.size() ? " (" + replay_.places[o.event] + ")" : ""));
  for (const Contradiction& line : fit.against)
    missed.items.push_back(in(words_against(line), logs::nodes_text({line.node}, incident.names),
                              logs::nodes_text({line.peer}, incident.names), logs::clock_text(line.time)));
  for (const Observation& o : fit.extra) extra.items.push_back(observation_text(o, incident).in(language_));
  return {missed, extra};
}

std::string ReplayWording::start_of(const Period& other) const {
  return (replay_.has_dates ? logs::date_text(other.from) + "T" : "") + logs::clock_text(other.from);
}

TitledList ReplayWording::other_incidents() const {
  TitledList list{in(kOthersHeading)};
  for (auto other = replay_.others.rbegin(); other != replay_.others.rend(); ++other)
    list.items.push_back(replay_.names.with_value(Field::from, start_of(*other)).in(language_));
  return list;
}

std::string ReplayWording::last_other_incident() const {
  if (replay_.others.empty()) return "";
  return in(kMoreIncidents, replay_.others.size(),
            replay_.names.instruction(Field::from, start_of(replay_.others.back())));
}

}  // namespace netsplit::incident
