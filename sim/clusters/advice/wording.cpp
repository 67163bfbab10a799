#include "sim/clusters/advice/wording.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/subject.hpp"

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

constexpr Text kSurvivesZone{"The cluster survives the loss of any one member or zone. ",
                             "El clúster sobrevive a la pérdida de cualquier miembro o zona. "};
constexpr Text kSurvivesMember{"The cluster survives the loss of any one member. ",
                               "El clúster sobrevive a la pérdida de cualquier miembro. "};
constexpr Text kPausesBelow{"Pauses must stay below {}. ", "Las pausas deben durar menos de {}. "};
constexpr Text kStillSplits{"It can still give {}. ", "Aun así, puede producir {}. "};
constexpr Text kNameRole{
    " If all members with the role {0} can go at once, use another setting: add --expendable {0}.",
    " Si todos los miembros con el rol {0} pueden irse a la vez, hace falta otro ajuste: añada --expendable {0}."};
constexpr Text kHelpsAtPrice{" Remedy: {}. Price: {}.", " Remedio: {}. Precio: {}."};
constexpr Text kNoneMeetsGoal{"no tested setting meets your goal",
                              "ningún ajuste probado cumple su objetivo"};
constexpr Text kOnlySome{
    "Only a part of the catalogue was run, and the other faults may defeat this setting. ",
    "Solo se ha probado una parte del catálogo, y los demás fallos podrían descartar este ajuste. "};
constexpr Text kItsWarning{"It has a warning: {}. ", "Tiene un aviso: {}. "};
constexpr Text kClosest{"The setting that comes closest is {0} ({1}). ",
                        "El ajuste que más se acerca es {0} ({1}). "};
constexpr Text kBestHere{
    "{} did best in these faults. For advice, run the whole catalogue.",
    "{} dio el mejor resultado en estos fallos. Para obtener un consejo, pruebe todo el catálogo."};
constexpr Text kRunsSoFar{"The figures cover only the finished runs.",
                          "Las cifras solo abarcan las ejecuciones terminadas."};

constexpr Text kWhyCost{"more outage", "más tiempo sin servicio"};
constexpr Text kWhyNotFaster{"failover in {} (--failover), but no clear gain a year",
                             "relevo en {} (--failover), sin ventaja clara al año"};
constexpr Text kWhyTie{"no clear gain", "sin ventaja clara"};
constexpr Text kAPauseOf{"a pause of {}", "pausa de {}"};

constexpr Text kFirmness{
    "If each rate may be ten times higher or lower, this setting wins in {0} of the cases{1}.",
    "Si cada frecuencia puede ser diez veces mayor o menor, este ajuste gana en el {0} de los casos{1}."};
constexpr Text kAlsoWins{", {0} in {1}", ", {0} en el {1}"};
constexpr Text kAssumedRates{"{0} {0:rate|rates}, such as {1} a year for “{2}” (--rates).",
                             "{0} {0:frecuencia|frecuencias}, como {1} al año para «{2}» (--rates)."};
constexpr Text kOwnRates{"{0} {0:rate is|rates are} yours.",
                         "{0} {0:frecuencia es suya|frecuencias son suyas}."};
constexpr Text kMeasuredTimes{
    "A process starts in 10 s. Each full stop counts as {0}, as measured with a dead host. A partition lasts {1} (--rates).",
    "Un proceso arranca en 10 s. Cada parada total cuenta como {0}, lo medido cuando falta una máquina. Una partición dura {1} (--rates)."};
constexpr Text kAssumedPause{
    "Pauses last up to {1}, and one of {0} must not cause a split brain (--longest-pause).",
    "Las pausas duran hasta {1}, y una de {0} no debe causar un cerebro dividido (--longest-pause)."};
constexpr Text kAssumedDefaults{"Settings that you did not give have their defaults (--set).",
                                "Los ajustes que no ha indicado tienen su valor por defecto (--set)."};
constexpr Text kAssumedConditions{"Each value of a varied condition is equally likely.",
                                  "Todos los valores de una condición variada son igual de probables."};
constexpr Text kUntestedFaults{"These faults of the catalogue: {}.", "Estos fallos del catálogo: {}."};
constexpr Text kUntestedTimes{"Other timeouts: --over {}=10s,20s,45s", "Otros plazos: --over {}=10s,20s,45s"};
constexpr Text kEffort{"{0} {0:fault|faults}, {1} runs.", "{0} {0:fallo|fallos}, {1} ejecuciones."};
constexpr Text kPartEffort{"{0} {0:fault|faults}, only {1} of {2} runs.",
                           "{0} {0:fallo|fallos}, solo {1} de {2} ejecuciones."};
constexpr Text kFormerSplits{
    "No recommendation. These results lack the failover times, the rates, and faults such as lasting partitions, a second crash and rollouts. For advice, run compare --members again, into a new file.",
    "No hay recomendación. A estos resultados les faltan los tiempos de relevo, las frecuencias y fallos como las particiones duraderas, una segunda caída o los despliegues. Para obtener un consejo, repita compare --members con un archivo nuevo."};

const Terms& terms_of(const Advice& advice) { return terms_of(advice.study); }

/// Lists the timeouts of a candidate, without those that `other` has too.
std::string timeouts_text(const Candidate& candidate, const Candidate& other = {}) {
  std::string text;
  for (const auto& timeout : candidate.timeouts)
    if (std::ranges::count(other.timeouts, timeout) == 0)
      text += fmt::format("{}{} = {}", text.empty() ? "" : ", ", timeout.first, timeout.second);
  return text;
}

}  // namespace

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
  if (candidate.timeouts.empty()) return candidate.strategy;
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
    case Finding::conflict: return format(language_, kNoWinner, kNoneMeetsGoal);
  }
  if ((!advice_.has_crash || !advice_.has_partition) && !focus_.candidate.timeouts.empty())
    return format(language_, kUseHere, timeouts_text(focus_.candidate));
  return format(language_, advice_.study.is_partial ? kUseHere : kUseSetting, setting(focus_.candidate));
}

std::string Wording::achievements() const {
  const Study& study = advice_.study;
  const auto survives = [&](std::string_view name) {
    return std::ranges::any_of(study.faults,
                               [&](const Fault& fault) { return fault.name == name && fault.must_survive; });
  };
  std::string text(study.is_partial ? kOnlySome.in(language_) : "");
  if (survives("crash")) text += (survives("zone-crash") ? kSurvivesZone : kSurvivesMember).in(language_);
  if (focus_.pause_doubling)
    text += format(language_, kPausesBelow, at_least(with_margin(*focus_.pause_doubling)));
  if (const std::string splits = split_brains(advice_.focus); !splits.empty())
    text += format(language_, kStillSplits, splits);
  text += times(advice_.focus);
  for (const Risk& risk : risks_of(advice_))
    if (const std::string& role = study.faults[risk.fault].role; !role.empty() && risk.remedy)
      text += format(language_, kNameRole, role);
  return text;
}

std::string Wording::needs() const { return subject_of(advice_.study.system).needs(advice_, language_); }

std::string Wording::explanation() const {
  if (advice_.is_recommended()) return achievements();
  if (advice_.finding == Finding::incomplete) return format(language_, kRunsSoFar);
  if (advice_.finding == Finding::untested) return format(language_, kBestHere, setting(focus_.candidate));
  if (advice_.finding == Finding::unavailable) return needs();
  if (advice_.finding == Finding::conflict) return conflict();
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
  const Text& lacks = terms_of(advice_).unavailable[static_cast<std::size_t>(own.candidate.availability)];
  if (own.candidate.availability == Availability::needs_operator) return format(language_, lacks);
  if (!own.is_available()) return with_flaw(lacks);
  if (!flaw.empty() || row == advice_.focus || advice_.finding == Finding::incomplete) return printable(flaw);
  if (!own.missed.empty()) return missed(row);
  const std::vector<std::size_t> worse = worse_faults(focus_, own, advice_.study);
  for (const std::size_t f : worse)
    if (own.restart_splits > focus_.restart_splits && own.cells[f].worst->is_in_pods)
      return shown_by({f, *own.cells[f].worst});
  if (rules_of(advice_.study).has_one_timeout && own.failover && focus_.failover > 1.2 * *own.failover)
    return format(language_, kWhyNotFaster, at_most(own.failover));
  if (own.minutes_a_year <= 1.1 * focus_.minutes_a_year) return format(language_, kWhyTie);
  return worse.empty() ? format(language_, kWhyCost) : price(advice_.focus, row);
}

std::string Wording::difference(std::size_t row) const {
  const Candidate& own = advice_.rows[row].candidate;
  // A database lists only the settings that differ from their defaults.
  const bool has_more_defaults =
      own.strategy == focus_.candidate.strategy &&
      (own.timeouts.empty() || own.timeouts.size() < focus_.candidate.timeouts.size());
  if (row != advice_.focus && (own.is_variation || advice_.usual || has_more_defaults))
    return subject_of(advice_.study.system).change(own, focus_.candidate, advice_.study);
  if (own.timeouts == focus_.candidate.timeouts) return own.strategy;
  return own.strategy == focus_.candidate.strategy && !own.timeouts.empty()
             ? timeouts_text(own, focus_.candidate)
             : setting(own);
}

std::string Wording::ending(const Outcome& outcome) const {
  return subject_of(advice_.study.system).ending(outcome, advice_.study).in(language_);
}

std::string Wording::cell(const Cell& cell) const {
  if (!cell.worst) return "-";
  const Outcome& worst = *cell.worst;
  if (!count(cell).empty()) return ending(worst) + " · " + count(cell);
  if (worst.is_in_pods || !rules_of(advice_.study).has_one_timeout) return ending(worst);
  return ending(worst) +
         (worst.ending <= Ending::degraded && worst.failover ? " · " + at_most(worst.failover) : "");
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
  const std::size_t row = advice_.usual ? 0 : advice_.focus;
  std::vector<std::string> lines;
  for (const Risk& risk : risks_of(advice_, row)) {
    if (faults[risk.fault].kind != FaultKind::restart) continue;
    lines.push_back(shown_by({risk.fault, *advice_.rows[row].cells[risk.fault].worst}) + ".");
    if (risk.remedy)
      lines.back() += format(
          language_, kHelpsAtPrice,
          subject_of(advice_.study.system)
              .change(advice_.rows[*risk.remedy].candidate, advice_.rows[row].candidate, advice_.study),
          price(row, *risk.remedy));
  }
  for (std::size_t f = 0; f < faults.size(); ++f)
    if (faults[f].is_aside && faults[f].kind == FaultKind::restart &&
        focus_.cells[f].ending() >= Ending::stopped)
      lines.push_back(shown_by({f, *focus_.cells[f].worst}) + ".");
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
  lines.push_back(format(language_,
                         study.times.is_restart_measured ? kMeasuredTimes : terms_of(advice_).repairs,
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
  std::vector<std::string> lines;
  for (const UserText& text : subject_of(advice_.study.system).untested(advice_))
    lines.push_back(text.in(language_));
  if (same_strategy(advice_).size() == 1 && !terms_of(advice_).timeout.empty())
    lines.push_back(format(language_, kUntestedTimes, terms_of(advice_).timeout));
  if (!advice_.study.not_run.empty())
    lines.push_back(
        format(language_, kUntestedFaults, fmt::format("{}", fmt::join(advice_.study.not_run, ", "))));
  return lines;
}

std::string Wording::effort() const {
  if (advice_.is_searched)
    return format(language_, kEffort, advice_.study.faults.size(), advice_.runs + advice_.search_runs);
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
