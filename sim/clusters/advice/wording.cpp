#include "sim/clusters/advice/wording.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "sim/base/display.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kUseSetting{"Use {}.", "Use {}."};
constexpr Text kUseHere{"Use {} for these faults.", "Use {} para estos fallos."};
constexpr Text kStrategyWith{"{0} with {1}", "{0} con {1}"};
constexpr Text kNoWinner{"No recommendation: {}.", "No hay recomendación: {}."};
constexpr Text kLacksRuns{"some faults have no finished run yet",
                          "algunos fallos aún no tienen ninguna ejecución terminada"};
constexpr Text kLacksCrash{"no crash was run", "no se probó ninguna caída"};
constexpr Text kLacksPartition{"no partition was run", "no se probó ninguna partición"};
constexpr Text kNoneAvailable{"your cluster has none of these strategies",
                              "su clúster no dispone de ninguna de estas estrategias"};
constexpr Text kNoneSafe{"each setting is unsafe or has a warning",
                         "todos los ajustes son inseguros o tienen un aviso"};
constexpr Text kNoneSurvives{"one failure can stop the whole cluster",
                             "un solo fallo puede detener todo el clúster"};

constexpr Text kAreDefaults{"These are {}'s defaults, once the resolver is enabled. ",
                            "Son los valores por defecto de {}, una vez activado su Split Brain Resolver. "};
constexpr Text kSurvivesZone{"The cluster survives the loss of any one member or zone. ",
                             "El clúster sobrevive a la pérdida de cualquier miembro o zona. "};
constexpr Text kSurvivesMember{"The cluster survives the loss of any one member. ",
                               "El clúster sobrevive a la pérdida de cualquier miembro. "};
constexpr Text kFailsOver{
    "After a crash or a cut, the singleton runs again within {}. ",
    "Tras una caída o un corte, la instancia única vuelve a funcionar en {} como mucho. "};
constexpr Text kSurvivesPause{"A member survives a pause of {}. ",
                              "Un miembro sobrevive a una pausa de {}. "};
constexpr Text kDoublesAt{"A pause of {} can give two singletons. ",
                          "Una pausa de {} puede duplicar la instancia única. "};
constexpr Text kCostsMinutes{"At the assumed rates, the singleton is missing for {} minutes a year.",
                             "Con las frecuencias supuestas, son {} minutos al año sin la instancia única."};
constexpr Text kOnlySome{
    "Only a part of the catalogue was run, and the other faults may defeat this setting. ",
    "Solo se ha probado una parte del catálogo, y los demás fallos podrían descartar este ajuste. "};
constexpr Text kWithoutZones{" If members can fail together, name their zones: --zones.",
                             " Si varios miembros pueden fallar a la vez, indique sus zonas: --zones."};
constexpr Text kPauseUnmet{
    " Your longest pause of {} can cost the paused member. To keep it, stable-after must be at least as long.",
    " Su pausa más larga, de {}, puede expulsar al miembro detenido. Para conservarlo, stable-after debe durar al menos lo mismo."};
constexpr Text kItsWarning{"It has a warning: {}. ", "Tiene un aviso: {}. "};
constexpr Text kClosest{"The setting that comes closest is {0} ({1}). ",
                        "El ajuste que más se acerca es {0} ({1}). "};
constexpr Text kBestHere{
    "{} did best in these faults. For advice, run the whole catalogue.",
    "{} dio el mejor resultado en estos fallos. Para obtener un consejo, pruebe todo el catálogo."};
constexpr Text kRunsSoFar{"The figures cover only the finished runs.",
                          "Las cifras solo abarcan las ejecuciones terminadas."};
constexpr Text kNeedsStrategies{"Try the other strategies: leave out --strategies.",
                                "Pruebe las demás estrategias: quite --strategies."};
constexpr Text kNeedsTime{"Try a longer stable-after: --over stable-after=20s,45s,90s.",
                          "Pruebe un stable-after más largo: --over stable-after=20s,45s,90s."};
constexpr Text kNeedsMember{"The cluster needs a third node.", "El clúster necesita un tercer nodo."};
constexpr Text kNeedsSite{
    "The cluster needs a third site, so that every site has fewer than half of the members.",
    "El clúster necesita una tercera sede, de modo que cada una tenga menos de la mitad de los miembros."};
constexpr Text kNeedsSpread{"Move members until every zone has fewer than half of them.",
                            "Traslade miembros hasta que cada zona tenga menos de la mitad."};
constexpr Text kNeedsMore{
    "The cluster needs another member or zone, so that every zone can have fewer than half of the members.",
    "El clúster necesita otro miembro u otra zona, para que cada zona pueda tener menos de la mitad de los miembros."};
constexpr Text kLeaseHelps{
    " With a lease service at a site of its own, lease-majority passes. If you have one, add --lease.",
    " Con un servicio de concesiones en una sede aparte, lease-majority cumple. Si lo tiene, añada --lease."};
constexpr Text kMoveLease{
    " The lease service fails with its zone. To try it at a site of its own, use --lease instead of --lease-zone.",
    " El servicio de concesiones cae con su zona. Para probarlo en una sede aparte, use --lease en vez de --lease-zone."};

constexpr Text kWhyHistorical{"historical: not in Akka or Pekko", "histórica: no está en Akka ni en Pekko"};
constexpr Text kWhyOwn{"not in Akka or Pekko", "no está en Akka ni en Pekko"};
constexpr Text kWhyOperator{"needs an operator", "necesita un operador"};
constexpr Text kWhyLease{"needs a lease service (--lease)", "falta el servicio (--lease)"};
constexpr Text kWhyCost{"more outage", "más tiempo sin servicio"};
constexpr Text kWhyTie{"no clear gain", "sin ventaja clara"};
constexpr Text kAPauseOf{"a pause of {}", "pausa de {}"};

/// By Ending.
constexpr Text kEndingWords[] = {{"all stay", "siguen todos"},
                                 {"{0} left", "{0:queda|quedan} {0}"},
                                 {"{0} of {1} left", "{0:queda|quedan} {0} de {1}"},
                                 {"{0} left, cut off", "{0} {0:aislado|aislados}"},
                                 {"undecided", "sin decidir"},
                                 {"all stop", "paran todos"},
                                 {"two singletons", "dos instancias"},
                                 {"two clusters", "dos clústeres"}};

constexpr Text kFirmness{
    "If each rate may be ten times higher or lower, this setting wins in {0} of the cases{1}.",
    "Si cada frecuencia puede ser diez veces mayor o menor, este ajuste gana en el {0} de los casos{1}."};
constexpr Text kAlsoWins{", {0} in {1}", ", {0} en el {1}"};
constexpr Text kAssumedRates{"{0} {0:rate|rates}, such as {1} a year for “{2}” (--rates).",
                             "{0} {0:frecuencia|frecuencias}, como {1} al año para «{2}» (--rates)."};
constexpr Text kOwnRates{"{0} {0:rate is|rates are} yours.",
                         "{0} {0:frecuencia es suya|frecuencias son suyas}."};
constexpr Text kAssumedTimes{
    "Stopped members are restarted. A full stop lasts {0}, and a partition {1} (--rates).",
    "Los miembros parados se reinician. Una parada total dura {0}, y una partición, {1} (--rates)."};
constexpr Text kMeasuredTimes{
    "A process starts in 10 s. Each full stop counts as {0}, as measured with a dead host. A partition lasts {1} (--rates).",
    "Un proceso arranca en 10 s. Cada parada total cuenta como {0}, lo medido cuando falta una máquina. Una partición dura {1} (--rates)."};
constexpr Text kOneCluster{"one cluster", "un clúster"};
/// A setting is advised if its fault ends without a split brain, and the other fault has two clusters.
struct DiscoveryRule {
  std::string_view with, without;
  Text advice;
};
constexpr DiscoveryRule kDiscoveryRules[] = {
    {"restart-cut",
     "restart-seeds",
     {"Use Cluster Bootstrap. A restarted first seed node founds a second cluster.",
      "Use Cluster Bootstrap. El primer nodo semilla, al reiniciarse, funda otro clúster."}},
    {"restart-cut",
     "restart-some",
     {"Keep contact-with-all-contact-points on.", "Deje activado contact-with-all-contact-points."}},
    {"eviction-no-new",
     "eviction",
     {"Turn new-cluster-enabled off once the cluster has formed, if a full stop is better than two clusters. After every full stop, an operator must then turn it on.",
      "Desactive new-cluster-enabled una vez formado el clúster, si prefiere una parada total a dos clústeres. Tras cada parada total, un operador tendrá que activarlo."}}};
constexpr Text kAssumedPause{
    "Pauses last up to {1}, and one of {0} must not cause a split brain (--longest-pause).",
    "Las pausas duran hasta {1}, y una de {0} no debe causar un cerebro dividido (--longest-pause)."};
constexpr Text kAssumedDefaults{"Settings that you did not give have their defaults (--set).",
                                "Los ajustes que no ha indicado tienen su valor por defecto (--set)."};
constexpr Text kAssumedConditions{"Each value of a varied condition is equally likely.",
                                  "Todos los valores de una condición variada son igual de probables."};
constexpr Text kUntestedRestarts{
    "Restarts during a partition. A restarted seed node can found a second cluster.",
    "Reinicios durante una partición. Un nodo semilla reiniciado puede fundar otro clúster."};
constexpr Text kUntestedRest{"Other sizes, sharding, and your application's data.",
                             "Otros tamaños, sharding y los datos de su aplicación."};
constexpr Text kUntestedFaults{"These faults of the catalogue: {}.", "Estos fallos del catálogo: {}."};
constexpr Text kUntestedDefault{"keep-majority, which is the default strategy.",
                                "keep-majority, que es la estrategia por defecto."};
constexpr Text kUntestedTimes{"Other timeouts: --over stable-after=10s,20s,45s",
                              "Otros plazos: --over stable-after=10s,20s,45s"};
constexpr Text kEffort{"{0} {0:fault|faults}, {1} runs.", "{0} {0:fallo|fallos}, {1} ejecuciones."};
constexpr Text kPartEffort{"{0} {0:fault|faults}, only {1} of {2} runs.",
                           "{0} {0:fallo|fallos}, solo {1} de {2} ejecuciones."};
constexpr Text kFormerSplits{
    "No recommendation. These results lack the failover times, the rates, and faults such as lasting partitions, a second crash and rollouts. For advice, run compare --members again, into a new file.",
    "No hay recomendación. A estos resultados les faltan los tiempos de relevo, las frecuencias y fallos como las particiones duraderas, una segunda caída o los despliegues. Para obtener un consejo, repita compare --members con un archivo nuevo."};

bool has_default_strategy(const Advice& advice) {
  return std::ranges::any_of(advice.rows,
                             [](const Assessment& row) { return row.candidate.strategy == "keep-majority"; });
}

/// Lists the timeouts of a candidate, without those that `other` has too.
std::string timeouts_text(const Candidate& candidate, const Candidate& other = {}) {
  std::string text;
  for (const auto& timeout : candidate.timeouts)
    if (std::ranges::count(other.timeouts, timeout) == 0)
      text += fmt::format("{}{} = {}", text.empty() ? "" : ", ", timeout.first, timeout.second);
  return text;
}

}  // namespace

std::vector<Risk> risks_of(const Advice& advice) {
  const Assessment& focus = advice.rows[advice.focus];
  std::vector<std::size_t> rivals = same_strategy(advice);
  std::ranges::copy(other_strategies(advice), std::back_inserter(rivals));
  std::vector<Risk> risks;
  for (std::size_t f = 0; f < focus.cells.size(); ++f) {
    if (!focus.cells[f].worst || focus.cells[f].worst->ending < Ending::few_left ||
        focus.cells[f].worst->is_in_pods)
      continue;
    risks.push_back({f, advice.study.faults[f].per_year * focus.cells[f].share});
    const auto remedy = std::ranges::find_if(rivals, [&](std::size_t r) {
      const Assessment& row = advice.rows[r];
      return row.is_safe() && (!row.single_point || focus.single_point) &&
             row.candidate.availability <= Availability::needs_lease && row.cells[f].worst &&
             row.cells[f].worst->ending < std::min(focus.cells[f].worst->ending, Ending::cut_off);
    });
    if (remedy != rivals.end()) risks.back().remedy = *remedy;
  }
  std::ranges::sort(risks, std::greater{}, [&](const Risk& risk) {
    const Outcome& worst = *focus.cells[risk.fault].worst;
    return std::tuple(worst.ending, worst.ending > Ending::cut_off ? 0 : worst.left, risk.per_year,
                      risk.fault);
  });
  return risks;
}

std::string Wording::amount(double value) const {
  std::string text = fmt::format("{:.1f}", value);
  if (language_ == Language::spanish) std::ranges::replace(text, '.', ',');
  return text;
}

std::string Wording::at_most(std::optional<double> seconds) {
  return seconds ? fmt::format("{} s", std::ceil(*seconds)) : "-";
}

std::string Wording::at_least(std::optional<double> seconds) {
  return seconds ? fmt::format("{} s", std::floor(*seconds)) : "-";
}

std::string Wording::setting(const Candidate& candidate) const {
  return format(language_, kStrategyWith, candidate.strategy, timeouts_text(candidate));
}

std::string Wording::headline() const {
  switch (advice_.finding) {
    case Finding::recommended: break;
    case Finding::incomplete: return format(language_, kNoWinner, kLacksRuns);
    case Finding::untested:
      return format(language_, kNoWinner, advice_.has_crash ? kLacksPartition : kLacksCrash);
    case Finding::unavailable: return format(language_, kNoWinner, kNoneAvailable);
    case Finding::unsafe: return format(language_, kNoWinner, kNoneSafe);
    case Finding::single_point: return format(language_, kNoWinner, kNoneSurvives);
  }
  if (!advice_.has_crash || !advice_.has_partition)
    return format(language_, kUseHere, timeouts_text(focus_.candidate));
  return format(language_, advice_.study.is_partial ? kUseHere : kUseSetting, setting(focus_.candidate));
}

std::string Wording::present_verdict() const {
  constexpr Text kUnsafe{"Your settings ({}) are unsafe: {}.", "Sus ajustes ({}) son inseguros: {}."};
  constexpr Text kFragile{"Your settings ({}) have a single point of failure: {}.",
                          "Sus ajustes ({}) tienen un punto único de fallo: {}."};
  constexpr Text kPass{"Your settings ({}) were safe in these faults.",
                       "Sus ajustes ({}) resultaron seguros con estos fallos."};
  const auto present = present_row(advice_);
  if (!present || !advice_.rows[*present].is_complete) return {};
  const Assessment& row = advice_.rows[*present];
  const std::string own = setting(row.candidate);
  if (!row.is_safe())
    return format(language_, kUnsafe, own,
                  row.unsafe ? shown_by(*row.unsafe) : row.candidate.warning.in(language_));
  return row.single_point ? format(language_, kFragile, own, shown_by(*row.single_point))
                          : format(language_, kPass, own);
}

std::string Wording::achievements() const {
  const Study& study = advice_.study;
  const auto survives = [&](std::string_view name) {
    return std::ranges::any_of(study.faults,
                               [&](const Fault& fault) { return fault.name == name && fault.must_survive; });
  };
  std::string text(study.is_partial ? kOnlySome.in(language_) : "");
  if (focus_.candidate.strategy == "keep-majority" && timeouts_text(focus_.candidate) == "stable-after = 20s")
    text += format(language_, kAreDefaults, study.system.starts_with("akka") ? "Akka" : "Pekko");
  if (survives("crash")) text += (survives("zone-crash") ? kSurvivesZone : kSurvivesMember).in(language_);
  if (focus_.failover) text += format(language_, kFailsOver, at_most(focus_.failover));
  if (focus_.pause_survived) text += format(language_, kSurvivesPause, at_least(focus_.pause_survived));
  if (focus_.pause_doubling) text += format(language_, kDoublesAt, at_least(focus_.pause_doubling));
  text += format(language_, kCostsMinutes, amount(focus_.minutes_a_year));
  if (study.longest_pause != kUsualLongestPause && focus_.pause_fatal &&
      *focus_.pause_fatal <= in_seconds(study.longest_pause))
    text += format(language_, kPauseUnmet, duration_text(study.longest_pause));
  if (study.zones.size() == 1) text += kWithoutZones.in(language_);
  return text;
}

std::string Wording::needs() const {
  const std::vector<std::size_t>& zones = advice_.study.zones;
  const std::size_t members = std::reduce(zones.begin(), zones.end());
  std::string text;
  if (!has_default_strategy(advice_)) text = kNeedsStrategies.in(language_);
  else if (advice_.finding == Finding::unsafe) text = kNeedsTime.in(language_);
  else if (members == 2 && zones.size() == 1) text = kNeedsMember.in(language_);
  else if (zones.size() == 2) text = kNeedsSite.in(language_);
  else if (zones.size() > 2 && 2 * std::ranges::max(zones) >= members)
    text = (zones.size() * ((members - 1) / 2) < members ? kNeedsMore : kNeedsSpread).in(language_);
  const auto passes_with_lease = [](const Assessment& row) {
    return row.passes() && row.candidate.availability == Availability::needs_lease;
  };
  if (std::ranges::any_of(advice_.rows, passes_with_lease)) text += kLeaseHelps.in(language_);
  if (advice_.study.is_lease_in_zone && advice_.finding == Finding::single_point)
    text += kMoveLease.in(language_);
  return text;
}

std::string Wording::explanation() const {
  if (advice_.is_recommended()) return achievements();
  if (advice_.finding == Finding::incomplete) return format(language_, kRunsSoFar);
  if (advice_.finding == Finding::untested) return format(language_, kBestHere, setting(focus_.candidate));
  if (advice_.finding == Finding::unavailable) return needs();
  const bool hides_warning = (focus_.unsafe || focus_.single_point) && !focus_.candidate.warning.empty();
  return format(language_, kClosest, setting(focus_.candidate), objection(advice_.focus)) +
         (hides_warning ? format(language_, kItsWarning, focus_.candidate.warning) : "") + needs();
}

std::string Wording::shown_by(const Evidence& evidence) const {
  const bool is_pause =
      advice_.study.faults[evidence.fault].kind == FaultKind::pause && evidence.outcome.lasted;
  return ending(evidence.outcome) + ": " +
         (is_pause ? format(language_, kAPauseOf, at_most(evidence.outcome.lasted)) : title(evidence.fault));
}

std::string Wording::objection(std::size_t row) const {
  const Assessment& own = advice_.rows[row];
  const auto& evidence = own.unsafe ? own.unsafe : own.single_point;
  const std::string flaw = evidence ? shown_by(*evidence) : own.candidate.warning.in(language_);
  const auto with_flaw = [&](const Text& text) {
    return format(language_, text) + (flaw.empty() ? "" : "; " + flaw);
  };
  switch (own.candidate.availability) {
    case Availability::historical: return with_flaw(kWhyHistorical);
    case Availability::own: return with_flaw(kWhyOwn);
    case Availability::needs_operator: return format(language_, kWhyOperator);
    case Availability::needs_lease: return with_flaw(kWhyLease);
    case Availability::available: break;
  }
  if (!flaw.empty() || row == advice_.focus || advice_.finding == Finding::incomplete) return printable(flaw);
  return format(language_, own.minutes_a_year > 1.1 * focus_.minutes_a_year ? kWhyCost : kWhyTie);
}

std::string Wording::difference(std::size_t row) const {
  const Candidate& own = advice_.rows[row].candidate;
  if (own.timeouts == focus_.candidate.timeouts) return own.strategy;
  return own.strategy == focus_.candidate.strategy ? timeouts_text(own, focus_.candidate) : setting(own);
}

std::string Wording::ending(const Outcome& outcome) const {
  if (outcome.is_in_pods && outcome.ending == Ending::all_stay) return format(language_, kOneCluster);
  return format(language_, kEndingWords[static_cast<std::size_t>(outcome.ending)], outcome.left,
                outcome.members);
}

std::string Wording::cell(const Cell& cell) const {
  if (!cell.worst) return "-";
  const Outcome& worst = *cell.worst;
  if (worst.ending > Ending::few_left && cell.share > 0 && cell.share < 0.995)
    return ending(worst) + " · " + percent_text(cell.share, language_);
  if (worst.is_in_pods) return ending(worst);
  return ending(worst) +
         (worst.ending <= Ending::few_left && worst.failover ? " · " + at_most(worst.failover) : "");
}

std::string Wording::firmness() const {
  if (advice_.wins.size() < 2) return "";
  std::string others;
  for (std::size_t r = 0; r < advice_.wins.size(); ++r)
    if (r != advice_.focus && advice_.wins[r] >= 0.01)
      others += format(language_, kAlsoWins, difference(r), percent_text(advice_.wins[r], language_));
  return format(language_, kFirmness, percent_text(advice_.wins[advice_.focus], language_), others);
}

std::vector<std::string> Wording::discovery_advice() const {
  const std::vector<Fault>& faults = advice_.study.faults;
  const auto worst_of = [&](std::string_view name) {
    const auto fault = std::ranges::find(faults, name, &Fault::name);
    return fault == faults.end() ? std::nullopt
                                 : focus_.cells[static_cast<std::size_t>(fault - faults.begin())].worst;
  };
  std::vector<std::string> lines;
  for (const DiscoveryRule& rule : kDiscoveryRules)
    if (const auto with = worst_of(rule.with), without = worst_of(rule.without);
        with && without && with->ending < Ending::two_singletons && without->ending == Ending::two_clusters)
      lines.push_back(format(language_, rule.advice));
  return lines;
}

std::vector<std::string> Wording::assumed() const {
  const Study& study = advice_.study;
  std::vector<std::string> lines;
  const auto own = std::ranges::count_if(study.faults, &Fault::has_own_rate);
  if (const auto first = std::ranges::find_if_not(study.faults, &Fault::has_own_rate);
      first != study.faults.end())
    lines.push_back(format(
        language_, kAssumedRates,
        std::ssize(study.faults) - own - std::ranges::count(study.faults, FaultKind::restart, &Fault::kind),
        number_text(first->per_year, 3, language_), first->title));
  if (own > 0) lines.push_back(format(language_, kOwnRates, own));
  lines.push_back(format(language_, study.times.is_restart_measured ? kMeasuredTimes : kAssumedTimes,
                         duration_text(study.times.full_restart), duration_text(study.times.repair)));
  if (std::ranges::count(study.faults, kSafetyPause, &Fault::name) > 0)
    lines.push_back(format(language_, kAssumedPause, duration_text(safe_pause(study.longest_pause)),
                           duration_text(study.longest_pause)));
  lines.push_back(format(language_, kAssumedDefaults));
  if (!study.transport.empty()) lines.push_back(study.transport.in(language_));
  if (focus_.candidate.configurations.size() > 1) lines.push_back(format(language_, kAssumedConditions));
  for (const UserText& text : study.assumed) lines.push_back(text.in(language_));
  return lines;
}

std::vector<std::string> Wording::not_tested() const {
  std::vector<std::string> lines{format(language_, kUntestedRest)};
  if (std::ranges::count(advice_.study.faults, kDiscoveryRules[0].with, &Fault::name) == 0)
    lines.insert(lines.begin(), format(language_, kUntestedRestarts));
  if (!has_default_strategy(advice_)) lines.push_back(format(language_, kUntestedDefault));
  if (same_strategy(advice_).size() == 1) lines.push_back(format(language_, kUntestedTimes));
  if (!advice_.study.not_run.empty())
    lines.push_back(
        format(language_, kUntestedFaults, fmt::format("{}", fmt::join(advice_.study.not_run, ", "))));
  return lines;
}

std::string Wording::effort() const {
  return format(language_, advice_.runs < advice_.planned ? kPartEffort : kEffort,
                advice_.study.faults.size(), advice_.runs, advice_.planned);
}

std::optional<UserText> answer_to_former_splits(const batch::Prepared& prepared) {
  if (prepared.version != "0.1.0" || with_role(prepared.measures, MetricRole::decided) == nullptr) return {};
  // The last step of a fixed split has the name of its scenario.
  const auto is_fixed_split = [](const batch::ScenarioEntry& scenario) {
    const Json* const steps = scenario.tree.find("timeline");
    const Json* const name = steps != nullptr && steps->is_array() && !steps->items().empty()
                                 ? steps->items().back().find("name")
                                 : nullptr;
    return name != nullptr && *name == Json(scenario.name) &&
           scenario.tree.at("/nodes/west/near") != nullptr && scenario.tree.find("bookmarks") == nullptr;
  };
  if (prepared.scenarios.size() < 2 || !std::ranges::all_of(prepared.scenarios, is_fixed_split)) return {};
  return say(kFormerSplits);
}

}  // namespace netsplit::advice
