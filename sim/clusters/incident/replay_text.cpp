// Lays out the answer of `replay` for a terminal.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/incident/replay.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

/// By Finding.
constexpr Text kFindings[] = {
    {"The simplest explanation that fits: {}.", "La explicación más sencilla que encaja: {}."},
    {"These logs cannot tell what failed. Each of these fits:",
     "Estos registros no permiten saber qué falló. Encaja cualquiera de estas explicaciones:"},
    {"No fault that netsplit tried fits these logs.",
     "Ninguno de los fallos que probó netsplit encaja con estos registros."},
    {"These logs show no fault.", "Estos registros no muestran ningún fallo."},
    {"These lines are not enough to infer a fault. netsplit needs lines that have a time, and that report a timeout, an unreachable member or a decision. Add the logs of the other nodes.",
     "Estas líneas no bastan para deducir un fallo. netsplit necesita líneas con hora que informen de un plazo vencido, un miembro inalcanzable o una decisión. Añada los registros de los demás nodos."},
    {"This incident has too many members or lines for a search. To choose a part of it: --from, --until",
     "Este incidente tiene demasiados miembros o líneas para buscar un fallo. Para elegir una parte: --from, --until"}};
constexpr Text kTried{
    "It tried up to three crashes, pauses and cuts, and packet loss. Check the settings (--config), the number of members (--nodes) and the clocks (--clock).",
    "Probó hasta tres caídas, pausas y cortes, y la pérdida de paquetes. Revise los ajustes (--config), el número de miembros (--nodes) y los relojes (--clock)."};
constexpr Text kAgreement{
    "{3:Its run|The run of the first} repeats {0} of {1} {1:observation|observations}. {2} of {4} members {2:has|have} lines here.",
    "{3:Su ejecución|La ejecución de la primera} repite {0} de {1} {1:observación|observaciones}. {2} de los {4} miembros {2:tiene|tienen} líneas aquí."};
constexpr Text kOnlySimilar{
    "Loss is random, so its runs give similar lines, but not the same ones. A congested link or a starved process can look the same.",
    "La pérdida es aleatoria, así que sus ejecuciones dan líneas parecidas, pero no las mismas. Un enlace saturado o un proceso sin recursos pueden verse igual."};
constexpr Text kOnlyAPart{"Lines or logs are missing, so more may have failed.",
                          "Faltan líneas o registros, así que puede haber fallado algo más."};
constexpr Text kCutOrLoss{
    "TCP backs off, so heavy packet loss or a shorter cut can give the same lines.",
    "TCP espacia sus reintentos, así que una pérdida alta de paquetes o un corte más breve pueden dar las mismas líneas."};
constexpr Text kRunsShared{
    "The runs are divided among the faults that fit. Their counts are not probabilities.",
    "Las ejecuciones se reparten entre los fallos que encajan. Sus recuentos no son probabilidades."};
constexpr Text kLeaseReached{"With lease-majority, every side reaches the lease service.",
                             "Con lease-majority, todos los lados alcanzan el servicio de concesiones."};
constexpr Text kOnlyLeaves{"No crash or network fault is needed to explain these lines.",
                           "No hace falta ninguna caída ni ningún fallo de red para explicar estas líneas."};
constexpr Text kIfNoCrash{"If it was no crash, and ended at {}:", "Si no fue una caída y terminó a las {}:"};
constexpr Text kWhyPause{
    "The logs do not show why. Look for garbage collection, CPU throttling and blocked threads.",
    "Los registros no muestran el motivo. Busque pausas del recolector de basura, límites de CPU e hilos bloqueados."};
constexpr Text kLogWouldTell{"The whole log of {} would tell the most:",
                             "El registro completo de «{}» es el que más aclararía:"};
constexpr Text kNoLogTells{
    "netsplit found no log line that would tell. Check the exit codes of the processes, and the logs of the hosts and the network.",
    "netsplit no encontró ninguna línea de registro que lo aclare. Revise los códigos de salida de los procesos y los registros de las máquinas y de la red."};
constexpr Text kMissedHeading{"In the logs, but not in the run", "En los registros, pero no en la ejecución"},
    kExtraHeading{"In the run, but not in the logs", "En la ejecución, pero no en los registros"};
constexpr Text kTimelineHeading{"Timeline", "Cronología"}, kInferred{"(inferred)", "(deducido)"},
    kMoreRows{"… {} more (--details)", "… {} más (--details)"};
constexpr Text kWhatIfHeading{"The same faults with other settings", "Los mismos fallos con otros ajustes"};
constexpr Text kEndOpen{
    "No line shows when the fault ended, and the answer depends on that. If you know it: --ended TIME",
    "Ninguna línea muestra cuándo terminó el fallo, y la respuesta depende de eso. Si lo sabe: --ended HORA"};
constexpr Text kIfEnded{"If the fault ended at {}:", "Si el fallo terminó a las {}:"},
    kIfLasted{"If it lasted:", "Si persistió:"}, kUnchanged{"unchanged", "sin cambios"};
constexpr Text kTwoClusters{"two clusters", "dos clústeres"},
    kUndecided{"members stay unreachable", "quedan miembros inalcanzables"},
    kAllStop{"all members stop", "paran todos los miembros"},
    kNoneDowned{"no member is downed", "ninguna baja"},
    kSomeDowned{"{0} {0:member is|members are} downed", "{0} {0:baja|bajas}"},
    kLinksLost{"{0} {0:connection is|connections are} lost",
               "se {0:pierde|pierden} {0} {0:conexión|conexiones}"},
    kInRuns{"{} ({} of {} runs)", "{} ({} de {} ejecuciones)"};
constexpr Text kOneNight{
    "A longer timeout also delays the reaction to a real crash. Test a change against other faults with `review`.",
    "Un plazo más largo también retrasa la reacción ante una caída real. Pruebe cada cambio frente a otros fallos con `review`."};
constexpr Text kOthersHeading{"Other incidents in these logs", "Otros incidentes en estos registros"};

class ReplayPage {
 public:
  ReplayPage(const Replay& replay, bool has_details, Language language, bool colour)
      : replay_(replay), has_details_(has_details), language_(language), page_(colour) {}

  std::string write() {
    for (const UserText& fact : replay_.outcome) paragraph(fact.in(language_), Ink::bold);
    answer();
    timeline();
    differences();
    what_if();
    std::vector<std::string> others;
    for (auto other = replay_.others.rbegin(); other != replay_.others.rend(); ++other)
      others.push_back("--from " + (replay_.has_dates ? logs::date_text(other->from) + "T" : "") +
                       logs::clock_text(other->from));
    list(kOthersHeading, others);
    config::add_list(page_, in(config::kAssumedHeading), config::texts_in(replay_.assumed, language_));
    return page_.text();
  }

 private:
  template <class... A>
  std::string in(const Text& text, const A&... arguments) const {
    return printable(format(language_, text, arguments...));
  }
  void paragraph(const std::string& text, Ink ink = Ink::plain) { page_.wrapped(printable(text), 0, ink); }
  std::size_t at_most(std::size_t most, std::size_t count) const {
    return has_details_ || count <= most + 1 ? count : most;
  }

  void list(const Text& heading, std::vector<std::string> items) {
    if (const std::size_t count = items.size(), kept = at_most(6, count); kept < count) {
      items.resize(kept);
      items.push_back(in(kMoreRows, count - kept));
    }
    config::add_list(page_, in(heading), items);
  }

  void numbered(UserText Explanation::* part) {
    const std::vector<Explanation>& all = replay_.explanations.all;
    const std::size_t kept = at_most(6, all.size());
    for (std::size_t e = 0; e < kept; ++e)
      page_.wrapped(fmt::format("  {}. {}", e + 1, printable((all[e].*part).in(language_))), 5);
    if (kept < all.size()) page_.line("  " + in(kMoreRows, all.size() - kept));
  }

  void answer() {
    const std::vector<Explanation>& all = replay_.explanations.all;
    const Incident& incident = replay_.incident;
    paragraph(
        in(kFindings[static_cast<std::size_t>(replay_.finding)], all.empty() ? UserText{} : all.front().text),
        Ink::bold);
    if (replay_.finding == Finding::nothing_fits) paragraph(in(kTried));
    if (all.empty()) return;
    if (all.size() > 1) {
      numbered(&Explanation::text);
      const auto node = replay_.explanations.deciding_log;
      paragraph(node ? in(kLogWouldTell, incident.names[node->index()]) : in(kNoLogTells));
      if (node) numbered(&Explanation::sign);
    } else if (const FaultKind kind = all.front().ties.front().faults.back().kind;
               kind == FaultKind::pause || kind == FaultKind::overload) {
      paragraph(in(kWhyPause));
    } else if (kind == FaultKind::leave) {
      paragraph(in(kOnlyLeaves));
    }
    const Fit& fit = all.front().ties.front().fit;
    paragraph(fit.is_loose ? in(kOnlySimilar)
                           : in(kAgreement, incident.seen.size() - fit.missed.size(), incident.seen.size(),
                                std::ranges::count(incident.members, true, &IncidentMember::has_log),
                                all.size(), incident.members.size()));
    if (!incident.is_erlang && std::ranges::any_of(all.front().ties.front().faults, &Fault::is_cut))
      paragraph(in(kCutOrLoss));
    if (incident.is_excerpt || !std::ranges::all_of(incident.members, &IncidentMember::has_log))
      paragraph(in(kOnlyAPart));
  }

  void row(const TimelineRow& row) {
    constexpr std::size_t kTimeWidth = 12;
    const std::string place =
        row.places.empty()
            ? ""
            : row.places.front() + (row.places.size() > 1 ? fmt::format(" +{}", row.places.size() - 1) : "");
    const std::string text = (place.empty() ? in(kInferred) + " " : "") + printable(row.text.in(language_));
    std::vector<std::string> lines =
        lines_within(text, kPageWidth - kTimeWidth - std::min<std::size_t>(display_width(place) + 2, 20));
    if (kTimeWidth + display_width(lines.back()) + display_width(place) + 2 > kPageWidth)
      lines.emplace_back();
    for (std::size_t l = 0; l < lines.size(); ++l) {
      page_.begin(
          pad_right(l > 0 ? "" : "  " + (row.time ? logs::clock_text(*row.time) : "--:--:--"), kTimeWidth));
      page_.add(lines[l], place.empty() ? Ink::yellow : Ink::plain);
      if (l + 1 == lines.size() && !place.empty()) page_.right(place);
      page_.end();
    }
  }

  void timeline() {
    const std::vector<TimelineRow>& rows = replay_.timeline;
    if (rows.empty()) return;
    page_.title(in(kTimelineHeading), replay_.is_utc ? "UTC" : "");
    const std::size_t kept = at_most(100, rows.size());
    std::string day;
    for (std::size_t r = 0; r < rows.size(); ++r) {
      if (r == kept / 2 && kept < rows.size()) {
        page_.line("  " + in(kMoreRows, rows.size() - kept));
        r += rows.size() - kept;
      }
      if (replay_.has_dates && rows[r].time && day != logs::date_text(*rows[r].time))
        page_.line("  " + (day = logs::date_text(*rows[r].time)), Ink::dim);
      row(rows[r]);
    }
  }

  void differences() {
    if (replay_.explanations.all.empty()) return;
    const Fit& fit = replay_.explanations.all.front().ties.front().fit;
    for (const auto& [heading, observations] :
         {std::pair(kMissedHeading, fit.missed), std::pair(kExtraHeading, fit.extra)}) {
      std::vector<std::string> items;
      for (const Observation& o : observations)
        items.push_back(observation_text(o, replay_.incident).in(language_));
      list(heading, items);
    }
  }

  std::string ending(const Ending& ending) const {
    if (replay_.incident.is_erlang) return in(kLinksLost, ending.lost);
    if (ending.has_two_clusters || ending.is_undecided)
      return in(ending.has_two_clusters ? kTwoClusters : kUndecided);
    return in(ending.lost >= replay_.incident.members.size() ? kAllStop
              : ending.lost == 0                             ? kNoneDowned
                                                             : kSomeDowned,
              ending.lost);
  }

  void what_if_rows(const std::vector<WhatIf>& rows) {
    std::size_t width = display_width(in(kUnchanged));
    for (const WhatIf& one : rows) width = std::max(width, one.change.size());
    for (const WhatIf& one : rows) {
      std::size_t runs = 0;
      for (const auto& counted : one.endings) runs += counted.second;
      has_counts_ = has_counts_ || one.endings.size() > 1;
      std::string label = one.change.empty() ? in(kUnchanged) : one.change;
      for (const auto& [end, count] : one.endings)
        page_.wrapped("  " + pad_right(std::exchange(label, ""), width + 2) +
                          (count == runs ? ending(end) : in(kInRuns, ending(end), count, runs)),
                      width + 4);
    }
  }

  void what_if() {
    if (replay_.what_if.empty()) return;
    page_.title(in(kWhatIfHeading), "");
    const std::vector<Explanation>& all = replay_.explanations.all;
    const bool may_be_crash = std::ranges::any_of(all, [](const Explanation& one) {
      return std::ranges::all_of(one.ties.front().faults, &Fault::is_crash);
    });
    if (replay_.what_if.size() > 1) paragraph(in(kEndOpen));
    for (const WhatIfTable& table : replay_.what_if) {
      if (table.condition != WhatIfTable::Condition::none)
        paragraph(in(table.condition == WhatIfTable::Condition::ended ? (may_be_crash ? kIfNoCrash : kIfEnded)
                                                                      : kIfLasted,
                     logs::clock_text(table.ended)));
      what_if_rows(table.rows);
    }
    if (has_counts_ && (all.size() > 1 || all.front().ties.size() > 1)) paragraph(in(kRunsShared));
    if (!replay_.incident.is_erlang) paragraph(in(kLeaseReached));
    paragraph(in(kOneNight));
  }

  const Replay& replay_;
  bool has_details_, has_counts_ = false;
  Language language_;
  TextPage page_;
};

}  // namespace

std::string replay_text(const Replay& replay, bool has_details, Language language, bool colour) {
  return ReplayPage(replay, has_details, language, colour).write();
}

}  // namespace netsplit::incident
