#include "sim/clusters/advice/wording.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <numeric>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/clusters/advice/checks.hpp"
#include "sim/clusters/advice/comparison.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kUseSetting{"Use {}.", "Use {}."};
constexpr Text kUseHere{"Use {} for these faults.", "Use {} para estos fallos."};
constexpr Text kStrategyWith{"{0} with {1}", "{0} con {1}"};
constexpr Text kWithDefaults{"{} with its defaults", "{} con sus valores por defecto"};
constexpr Text kNoWinner{"No recommendation: {}.", "No hay recomendación: {}."};
constexpr Text kLacksRuns{"some faults have no finished run yet",
                          "algunos fallos aún no tienen ninguna ejecución terminada"};
constexpr Text kLacksCrash{"no crash was run", "no se probó ninguna caída"};
constexpr Text kLacksPartition{"no partition was run", "no se probó ninguna partición"};
constexpr Text kNoneAvailable{"your cluster has none of these strategies",
                              "su clúster no dispone de ninguna de estas estrategias"};
constexpr Text kNoneSafe{"no tested setting is safe", "ningún ajuste probado es seguro"};
constexpr Text kNoneSurvives{"with each tested setting, one fault can stop the service",
                             "con todos los ajustes probados, un solo fallo puede detener el servicio"};

constexpr Text kSurvivesZone{"The cluster then survives the loss of any one member or zone.",
                             "Así el clúster sobrevive a la pérdida de cualquier miembro o zona."};
constexpr Text kSurvivesMember{"The cluster then survives the loss of any one member.",
                               "Así el clúster sobrevive a la pérdida de cualquier miembro."};
constexpr Text kPausesBelow{"Pauses must stay below {}.", "Las pausas deben durar menos de {}."};
constexpr Text kStillSplits{"It can still give {}.", "Aun así, puede producir {}."};
constexpr Text kNameRole{
    "If all members with the role {0} can go at once, use another setting: add --expendable {0}.",
    "Si todos los miembros con el rol {0} pueden irse a la vez, hace falta otro ajuste: añada --expendable {0}."};
constexpr Text kHelpsAtPrice{" The remedy is {}. {}", " El remedio es {}. {}"};
constexpr Text kNoneMeetsGoal{"no tested setting meets your goal",
                              "ningún ajuste probado cumple su objetivo"};
constexpr Text kOnlySome{
    "Only a part of the catalogue was run, and the other faults may defeat this setting.",
    "Solo se ha probado una parte del catálogo, y los demás fallos podrían descartar este ajuste."};
constexpr Text kItsWarning{"It has a warning: {}.", "Tiene un aviso: {}."};
constexpr Text kClosest{"The best tested setting is {0}. With it, {1}.",
                        "El mejor ajuste probado es {0}. Con él, {1}."};
constexpr Text kEvenWithChange{"The best tested change is {0}, but it is not enough. Even with it, {1}.",
                               "El mejor cambio probado es {0}, pero no basta. Incluso con él, {1}."};
constexpr Text kMustChoose{
    "You must choose between that risk and a single point of failure. With {0}, {1} {2}.",
    "Tiene que elegir entre ese riesgo y un punto único de fallo. Con {0}, {1} {2}."};
/// By NoRemedy.
constexpr Text kWithoutRemedy[] = {
    {"No tested setting prevents that.", "Ningún ajuste probado lo evita."},
    {"No other tested setting prevents that.", "Ningún otro ajuste probado lo evita."},
    {"netsplit found no remedy.", "netsplit no ha encontrado ningún remedio."}};
constexpr Text kWarnsOf{"there is a warning: {}", "hay un aviso: {}"};
constexpr Text kBestHere{
    "{} did best in these faults. For advice, run the whole catalogue.",
    "{} dio el mejor resultado en estos fallos. Para obtener un consejo, pruebe todo el catálogo."};
constexpr Text kRunsSoFar{"The figures cover only the finished runs.",
                          "Las cifras solo abarcan las ejecuciones terminadas."};

constexpr Text kMoreOutage{"{} minutes more outage a year", "{} minutos más de parada al año"},
    kLessOutage{"{} minutes less outage a year", "{} minutos menos de parada al año"},
    kByChance{"{}, which may be chance", "{}, lo que puede deberse al azar"},
    kSmallGain{"only {}", "solo {}"}, kSameOutage{"the same outage", "la misma parada"},
    kDroppedEarly{"its first runs showed no gain, so it got no more",
                  "sus primeras ejecuciones no mostraron ninguna ventaja, así que no se hicieron más"};
constexpr Text kFirmness{
    "If each rate may be ten times higher or lower, this setting wins in {0} of the cases{1}.",
    "Si cada frecuencia puede ser diez veces mayor o menor, este ajuste gana en el {0} de los casos{1}."};
constexpr Text kAlsoWins{", {0} in {1}", ", {0} en el {1}"};
constexpr Text kAssumedRates{"{0} {0:rate|rates}, such as {1} a year for “{2}”",
                             "{0} {0:frecuencia|frecuencias}, como {1} al año para «{2}»"};
constexpr Text kOwnRates{"{0} {0:rate is|rates are} yours.",
                         "{0} {0:frecuencia es suya|frecuencias son suyas}."};
constexpr Text kMeasuredTimes{
    "A process starts in 10 s. Each full stop counts as {0}, as measured with a dead host. A partition lasts {1}",
    "Un proceso arranca en 10 s. Cada parada total cuenta como {0}, lo medido cuando falta una máquina. Una partición dura {1}"};
constexpr Text kAssumedPause{"Pauses last up to {1}, and one of {0} must not cause a split brain",
                             "Las pausas duran hasta {1}, y una de {0} no debe causar un cerebro dividido"};
constexpr Text kAssumedDefaults{"Settings that you did not give have their defaults",
                                "Los ajustes que no ha indicado tienen su valor por defecto"};
constexpr Text kAssumedConditions{"Each value of a varied condition is equally likely.",
                                  "Todos los valores de una condición variada son igual de probables."};
constexpr Text kUntestedFaults{"These faults of the catalogue: {}.", "Estos fallos del catálogo: {}."};
constexpr Text kUntestedTimes{"Other values of {}", "Otros valores de {}"};
constexpr Text kEffort{"{0} {0:fault|faults}, {1} runs.", "{0} {0:fallo|fallos}, {1} ejecuciones."};
constexpr Text kPartEffort{"{0} {0:fault|faults}, only {1} of {2} runs.",
                           "{0} {0:fallo|fallos}, solo {1} de {2} ejecuciones."};

const Terms& terms_of(const Advice& advice) { return terms_of(advice.study); }

/// Lists the timeouts of a candidate, without those that `other` has too.
std::string timeouts_text(const Candidate& candidate, const Candidate& other = {}) {
  std::string text;
  for (const auto& timeout : candidate.timeouts)
    if (!std::ranges::contains(other.timeouts, timeout))
      text += fmt::format("{}{} = {}", text.empty() ? "" : ", ", timeout.first, timeout.second);
  return text;
}

}  // namespace

const Text& no_remedy_text(NoRemedy why) { return kWithoutRemedy[static_cast<std::size_t>(why)]; }

std::string as_sentences(const std::vector<std::string>& clauses) {
  std::vector<std::string> sentences;
  for (std::string clause : clauses) {
    if (clause.empty()) continue;
    if (clause.front() >= 'a' && clause.front() <= 'z')
      clause.front() = static_cast<char>(clause.front() - 'a' + 'A');
    sentences.push_back(clause + ".");
  }
  return as_paragraph(sentences);
}

std::string as_paragraph(const std::vector<std::string>& sentences) {
  std::string text;
  for (const std::string& sentence : sentences)
    if (const std::string_view words = trimmed(sentence, " "); !words.empty())
      text.append(text.empty() ? "" : " ").append(words);
  return text;
}

std::string Wording::amount(double value) const {
  std::string text = fmt::format("{:.1f}", value);
  if (language_ == Language::spanish) std::ranges::replace(text, '.', ',');
  return text;
}

std::string Wording::amount(double value, const batch::Estimate& estimate) const {
  return estimate.count < 2 ? amount(value) : amount(value) + " ± " + amount(estimate.half_width);
}

std::string Wording::split_time(double seconds) {
  return seconds < 1 ? fmt::format("{} ms", std::ceil(1000 * seconds)) : at_most(seconds);
}

std::string Wording::at_most(std::optional<double> seconds) {
  return seconds ? fmt::format("{} s", std::ceil(*seconds)) : "-";
}

std::string Wording::at_least(std::optional<double> seconds) {
  return seconds ? fmt::format("{} s", std::floor(*seconds)) : "-";
}

std::string Wording::promised(std::optional<double> seconds, const Study& study) {
  return seconds ? fmt::format("{} s", promised_seconds(*seconds, study)) : "-";
}

std::string Wording::loss(std::optional<double> seconds, const Study& study) {
  return seconds ? fmt::format("{} s", promised_loss(*seconds, study)) : "-";
}

std::string Wording::setting(const Candidate& candidate) const {
  if (!candidate.manager.empty())
    return format(language_, candidate.keys.empty() ? kWithDefaults : kStrategyWith, candidate.manager,
                  candidate.keys);
  if (candidate.timeouts.empty()) return candidate.strategy;
  return format(language_, kStrategyWith, candidate.strategy, timeouts_text(candidate));
}

std::string Wording::headline() const {
  constexpr Text kNoneAvailablePasses{
      "no setting that your cluster can use passes the checks",
      "ningún ajuste de los que puede usar su clúster supera las comprobaciones"};
  const auto would_pass = [](const Assessment& row) {
    return !row.is_available() && row.passes() && row.has_cost;
  };
  if (advice_.finding != Finding::incomplete && !focus_.passes() && focus_.is_available() &&
      std::ranges::any_of(advice_.rows, would_pass))
    return format(language_, kNoWinner, kNoneAvailablePasses);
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

std::string Wording::promise() const {
  const Study& study = advice_.study;
  const auto survives = [&](std::string_view name) {
    return std::ranges::any_of(study.faults,
                               [&](const Fault& fault) { return fault.name == name && fault.must_survive; });
  };
  if (!survives("crash")) return caveats();
  return as_paragraph(
      {format(language_, survives("zone-crash") ? kSurvivesZone : kSurvivesMember), caveats()});
}

std::string Wording::caveats() const {
  const Study& study = advice_.study;
  std::vector<std::string> sentences{lost_writes(advice_.focus)};
  if (study.is_partial) sentences.push_back(format(language_, kOnlySome));
  for (const Risk& risk : risks_of(advice_))
    if (const std::string& role = study.faults[risk.fault].role; !role.empty() && risk.remedy)
      sentences.push_back(format(language_, kNameRole, role));
  return as_paragraph(sentences);
}

std::string Wording::achievements() const {
  const std::string splits = split_brains(advice_.focus);
  return as_paragraph({promise(),
                       focus_.pause_doubling ? format(language_, kPausesBelow, safe_limit(focus_)) : "",
                       splits.empty() ? "" : format(language_, kStillSplits, splits),
                       main_times(advice_.focus), further_times(advice_.focus)});
}

std::string Wording::needs() const { return subject_of(advice_.study.system).needs(advice_, language_); }

std::string Wording::explanation() const {
  if (advice_.is_recommended()) return achievements();
  if (advice_.finding == Finding::incomplete) return format(language_, kRunsSoFar);
  if (advice_.finding == Finding::untested) return format(language_, kBestHere, setting(focus_.candidate));
  if (advice_.finding == Finding::unavailable) return needs();
  if (advice_.finding == Finding::conflict) return conflict();
  if (const auto price = price_of_choice(advice_)) return as_paragraph({choice(*price), needs()});
  return as_paragraph({closest(), needs()});
}

std::string Wording::choice(const Comparison& price) const {
  const Subject& subject = subject_of(advice_.study.system);
  // A loss of the same case has its row in the table.
  Outcome stop = price.changed.worst;
  const bool is_certain = !price.changed.rare && price.changed.like_usual == price.changed.runs;
  stop.ending = stop.has_stopped ? Ending::stopped : Ending::stalled;
  return format(language_, kMustChoose,
                subject.change(focus_.candidate, advice_.rows[kOwnRow].candidate, advice_.study),
                subject.consequence(stop, is_certain, advice_.study), condition(price.of));
}

std::string Wording::without_remedy(RowIndex row, FaultIndex fault) const {
  return format(language_, no_remedy_text(why_no_remedy(advice_, row, fault)));
}

std::string Wording::closest() const {
  const UserText& warning = focus_.candidate.warning;
  const auto& evidence = focus_.unsafe ? focus_.unsafe : focus_.single_point;
  // The verdict of a review has already said what is wrong with these settings.
  if (advice_.is_review() && advice_.focus == kOwnRow)
    return evidence ? without_remedy(kOwnRow, evidence->fault)
                    : format(language_, no_remedy_text(NoRemedy::none_confirmed));
  const std::string best = setting(focus_.candidate);
  if (!evidence) return format(language_, kClosest, best, format(language_, kWarnsOf, warning));
  const auto [when, what] = risk_parts(advice_.focus, evidence->fault);
  // A review names only the keys that differ from the user's files.
  const std::string sentence =
      advice_.is_review()
          ? format(language_, kEvenWithChange,
                   subject_of(advice_.study.system)
                       .change(focus_.candidate, advice_.rows[kOwnRow].candidate, advice_.study),
                   what + " " + when)
          : format(language_, kClosest, best, what + " " + when);
  return as_paragraph({sentence, warning.empty() ? "" : format(language_, kItsWarning, warning)});
}

std::string Wording::unavailable(const Candidate& candidate) const {
  const UserText clause =
      say(terms_of(advice_).unavailable[static_cast<std::size_t>(candidate.availability)]);
  return (candidate.availability == Availability::needs_lease
              ? advice_.study.names.noted(clause, Field::lease)
              : clause)
      .in(language_);
}

std::vector<std::string> Wording::objections(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  const auto& evidence = own.unsafe ? own.unsafe : own.single_point;
  std::string flaw = evidence ? shown_by(*evidence) : "";
  if (!evidence && !own.candidate.warning.empty())
    flaw = printable(format(language_, kWarnsOf, own.candidate.warning));
  if (own.candidate.availability == Availability::needs_operator) return {unavailable(own.candidate)};
  if (!own.is_available()) return {unavailable(own.candidate), flaw};
  if (!flaw.empty() || advice_.finding == Finding::incomplete) return {flaw};
  if (!own.missed.empty() || row == advice_.focus) return {missed(row)};
  if (deciding_check(advice_, row) == Check::restarts)
    return {shown_by(evidence_of(advice_, row, Check::restarts).value())};
  return {outage_clause(row)};
}

std::string Wording::outage_clause(RowIndex row) const {
  const auto more = further_outage(advice_.rows[row], focus_);
  if (!more) return format(language_, kDroppedEarly);
  if (std::fabs(more->mean) < kLeastMinutes) return format(language_, kSameOutage);
  const std::string clause =
      format(language_, more->mean > 0 ? kMoreOutage : kLessOutage, amount(std::fabs(more->mean), *more));
  if (may_be_chance(*more)) return format(language_, kByChance, clause);
  return more->mean > 0 ? clause : format(language_, kSmallGain, clause);
}

std::string Wording::objection(RowIndex row) const { return as_sentences(objections(row)); }

std::string Wording::difference(RowIndex row) const {
  const Candidate& own = advice_.rows[row].candidate;
  // A database lists only the settings that differ from their defaults.
  const bool has_more_defaults =
      own.strategy == focus_.candidate.strategy &&
      (own.timeouts.empty() || own.timeouts.size() < focus_.candidate.timeouts.size());
  if (row != advice_.focus && (own.is_variation || advice_.is_review() || has_more_defaults))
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
         (worst.ending <= Ending::degraded && worst.failover ? " · " + promised(worst.failover) : "");
}

std::string Wording::share(const EqualRuns& runs) const {
  const double percent = std::round(100 * runs.shares[static_cast<std::size_t>(runs.ending())]);
  return runs.ending() < Ending::degraded || percent >= 100 ? ""
                                                            : fmt::format("{} %", std::max(percent, 1.0));
}

std::string Wording::cell(const EqualRuns& runs) const {
  if (!runs.worst) return "-";
  if (!share(runs).empty()) return brief_harm(*runs.worst) + " · " + share(runs);
  return runs.has_split_brain() ? brief_harm(*runs.worst) : cell(Cell{.worst = runs.worst});
}

std::string Wording::brief_harm(const Outcome& outcome) const {
  constexpr Text kForTime{"{} for {}", "{} durante {}"}, kForGood{"{} for good", "{} de forma permanente"};
  // The endings of a database have their times already.
  if (outcome.split == SplitTime{} || rules_of(advice_.study).has_primary) return ending(outcome);
  return format(language_, outcome.split.is_lasting ? kForGood : kForTime, ending(outcome),
                split_time(outcome.split.seconds));
}

std::string Wording::firmness() const {
  if (advice_.wins.size() < 2) return "";
  std::string others;
  for (const RowIndex r : advice_.wins.ids())
    if (r != advice_.focus && advice_.wins[r] >= 0.01)
      others += format(language_, kAlsoWins, difference(r), percent_text(advice_.wins[r], language_));
  return format(language_, kFirmness, percent_text(advice_.wins[advice_.focus], language_), others);
}

std::vector<std::string> Wording::discovery_advice() const {
  const IdVector<FaultIndex, Fault>& faults = advice_.study.faults;
  const RowIndex row = advice_.is_review() ? kOwnRow : advice_.focus;
  std::vector<std::string> lines;
  for (const Risk& risk : risks_of(advice_, row)) {
    if (faults[risk.fault].kind != FaultKind::restart) continue;
    lines.push_back(as_sentences({this->risk(row, risk.fault)}));
    if (risk.remedy)
      lines.back() += format(
          language_, kHelpsAtPrice,
          subject_of(advice_.study.system)
              .change(advice_.rows[*risk.remedy].candidate, advice_.rows[row].candidate, advice_.study),
          price(row, *risk.remedy));
  }
  for (const FaultIndex f : faults.ids())
    if (faults[f].is_aside && faults[f].kind == FaultKind::restart &&
        focus_.cells[f].ending() >= Ending::stopped)
      lines.push_back(as_sentences({risk(advice_.focus, f)}));
  return lines;
}

std::vector<std::string> Wording::assumed() const {
  const Study& study = advice_.study;
  std::vector<std::string> lines;
  const auto add = [&](const UserText& clause, Field field) {
    lines.push_back(study.names.sentence(clause, field).in(language_));
  };
  const auto own = std::ranges::count_if(study.faults, &Fault::has_own_rate);
  if (const auto first = std::ranges::find_if_not(study.faults, &Fault::has_own_rate);
      first != study.faults.end())
    add(say(kAssumedRates,
            std::ssize(study.faults) - own -
                std::ranges::count(study.faults, FaultKind::restart, &Fault::kind),
            number_text(first->per_year, 3, language_), first->title),
        Field::rates);
  if (own > 0) lines.push_back(format(language_, kOwnRates, own));
  add(say(study.times.is_restart_measured ? kMeasuredTimes : terms_of(advice_).repairs,
          duration_text(study.times.full_restart), duration_text(study.times.repair)),
      Field::rates);
  if (std::ranges::contains(study.faults, kSafetyPause, &Fault::name))
    add(say(kAssumedPause, duration_text(safe_pause(study.longest_pause)),
            duration_text(study.longest_pause)),
        Field::longest_pause);
  add(say(kAssumedDefaults), Field::set);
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
    lines.push_back(advice_.study.names.sentence(say(kUntestedTimes, terms_of(advice_).timeout), Field::over)
                        .in(language_));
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

}  // namespace netsplit::advice
