#include "sim/clusters/advice/page/verdict.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kNotSafe{"Not safe: {}, ", "No es seguro: {}, "},
    kOneFaultStops{"One fault can stop the service: {}, ", "Un solo fallo puede detener el servicio: {}, "},
    kRestartSplits{"Restarts are not safe: {}, ", "Los reinicios no son seguros: {}, "},
    kAlsoHarm{"Also, {}, {}.", "Además, {}, {}."}, kIfCuts{"if {}", "si {}"};
constexpr Text kAgainstManual{"Not safe: your settings break a rule of the program's manual.",
                              "No es seguro: sus ajustes incumplen una regla del manual del programa."},
    kItsReason{"{}.", "{}."};
constexpr Text kSafeBelow{"Your settings are safe against single faults if no pause exceeds {}",
                          "Sus ajustes son seguros ante fallos aislados si ninguna pausa supera los {}"},
    kSafeAsTested{"Your settings are safe against the tested single faults",
                  "Sus ajustes son seguros ante los fallos aislados que se han probado"},
    kUnsureBelow{"With the keys that were read, pauses must stay below {}",
                 "Con las claves leídas, las pausas deben durar menos de {}"},
    kUnsureAsTested{"With the keys that were read, no tested fault fails the review",
                    "Con las claves leídas, los fallos probados no invalidan los ajustes"},
    kButForRisks{", apart from the risks below", ", salvo por los riesgos que se indican abajo"};
constexpr Text kWithSizes{"{} in a cluster of {} members", "{} en un clúster de {} miembros"};
constexpr Text kMissGoal{"They miss your goal: {}.", "No cumplen su objetivo: {}."},
    kAlsoMissGoal{"The settings also miss your goal: {}.", "Los ajustes tampoco cumplen su objetivo: {}."};
constexpr Text kOnlyAssumed{
    "netsplit assumes pauses of up to {0}, and tests one of {1} as a margin. If yours are shorter, give them with {2}.",
    "netsplit supone pausas de hasta {0}, y prueba una de {1} como margen. Si las suyas son más cortas, indíquelas con {2}."};
constexpr Text kNeedsMargin{"Your longest pause is {0}, and netsplit tests one of {1} as a margin.",
                            "Su pausa más larga es de {0}, y netsplit prueba una de {1} como margen."};
constexpr Text kFoundByHunt{"netsplit found this by trying random cuts.",
                            "netsplit lo ha encontrado probando cortes al azar."};
constexpr Text kPartOnly{"Only a part of the catalogue was run.",
                         "Solo se ha probado una parte del catálogo."};

bool is_own_restart_split(const Advice& advice, RowIndex row, FaultIndex fault) {
  const Cell& cell = advice.rows[row].cells[fault];
  return cell.has_split_brain() && cell.worst->is_in_pods &&
         advice.rows[advice.usual.value_or(advice.focus)].cells[fault].ending() < cell.ending();
}

/// The worst fault of each kind that a verdict names.
struct MainHarms {
  std::optional<FaultIndex> split, pause, restart;
  /// The worst further restart that the advised change makes safe. It explains that change.
  std::optional<FaultIndex> mended;
};

MainHarms main_harms(const Advice& advice, RowIndex row) {
  MainHarms harms;
  for (const Risk& risk : risks_of(advice, row)) {
    if (!concerns(advice.study.faults[risk.fault], advice.rows[row], advice.study)) continue;
    const bool is_pause = advice.study.faults[risk.fault].kind == FaultKind::pause;
    const auto note = [&](std::optional<FaultIndex>& kind) { kind = kind.value_or(risk.fault); };
    if (counts_as_unsafe(advice, row, risk.fault))
      note(is_pause && advice.rows[row].pause_doubling ? harms.pause : harms.split);
    else if (is_own_restart_split(advice, row, risk.fault)) {
      note(harms.restart);
      if (!advice.rows[advice.focus].cells[risk.fault].has_split_brain()) note(harms.mended);
    }
  }
  if (harms.mended == harms.restart) harms.mended.reset();
  return harms;
}

class VerdictMaker {
 public:
  VerdictMaker(const Advice& advice, RowIndex row, Language language, const ReviewContext& review)
      : advice_(advice),
        row_(row),
        own_(advice.rows[row]),
        language_(language),
        words_(advice, language),
        review_(review) {}

  Verdict make() {
    const Terms& terms = terms_of(advice_.study);
    const MainHarms harms = main_harms(advice_, row_);
    const bool is_warned = !own_.candidate.warning.empty();
    if (own_.candidate.availability == Availability::needs_operator || !rules_of(advice_.study).has_resolver)
      verdict_.spans.push_back({words_(terms.needs_operator)});
    if (!review_.unsafe_cuts.empty()) {
      add_harm(kNotSafe, hunted_risk(advice_, review_.unsafe_cuts, language_));
      reasons_.push_back(words_(kFoundByHunt));
    }
    if (harms.split && is_stop_far_likelier(*harms.split)) add_single_point(kNotSafe);
    if (harms.split) add_fault(kNotSafe, *harms.split);
    // A warning usually explains why one fault stops the cluster.
    if (is_warned) add_single_point(kNotSafe);
    if (harms.pause) add_fault(kNotSafe, *harms.pause);
    if (harms.pause && !harms.split) reasons_.push_back(margin());
    if (is_warned && verdict_.spans.empty()) verdict_.spans.push_back({words_(kAgainstManual)});
    if (is_warned) reasons_.insert(reasons_.begin(), words_(kItsReason, own_.candidate.warning));
    else add_single_point(kOneFaultStops);
    if (harms.restart) add_fault(kRestartSplits, *harms.restart);
    if (harms.mended) add_fault(kRestartSplits, *harms.mended);
    verdict_.restart = harms.restart;
    if (verdict_.spans.empty()) add_pass();
    else if (misses_goal()) reasons_.push_back(words_(kAlsoMissGoal, words_.missed(row_)));
    if (own_.single_point && !own_.failover && !lacks_arbiters())
      reasons_.push_back(words_(terms.without_failover));
    if (advice_.study.is_partial) reasons_.push_back(words_(kPartOnly));
    verdict_.reasons = as_paragraph(reasons_);
    return std::move(verdict_);
  }

 private:
  bool misses_goal() const { return !own_.missed.empty() && rules_of(advice_.study).has_resolver; }

  /// Other sentences then say why no failover follows.
  bool lacks_arbiters() const {
    return std::ranges::any_of(advice_.study.hosts,
                               [](const config::Host& host) { return host.arbiters > 1; }) ||
           !subject_of(advice_.study.system).needs(advice_, language_).empty();
  }

  bool is_stop_far_likelier(FaultIndex split) const {
    constexpr double kFarLikelier = 10;
    const auto per_year = [&](FaultIndex f) {
      return advice_.study.faults[f].per_year * own_.cells[f].share;
    };
    return own_.single_point && own_.single_point->fault != split &&
           per_year(own_.single_point->fault) > kFarLikelier * per_year(split);
  }

  /// The first harm is the verdict, and begins with `opening`.
  void add_harm(const Text& opening, const std::pair<std::string, std::string>& parts) {
    if (verdict_.spans.empty())
      verdict_.spans = {{words_(opening, parts.first)}, {parts.second, true}, {"."}};
    else reasons_.push_back(words_(kAlsoHarm, parts.first, parts.second));
  }

  void add_fault(const Text& opening, FaultIndex fault) {
    add_harm(opening, words_.risk_parts(row_, fault));
    verdict_.faults.push_back(fault);
  }

  void add_single_point(const Text& opening) {
    if (!own_.single_point || std::ranges::contains(verdict_.faults, own_.single_point->fault)) return;
    const auto& [fault, run] = *own_.single_point;
    verdict_.faults.push_back(fault);
    // The sentence about the operator has said it.
    if (own_.candidate.availability == Availability::needs_operator) return;
    const Cell& cell = own_.cells[fault];
    const Case one = cell.ending() == run.ending ? worst_case(own_, fault, advice_.study) : Case{fault};
    const std::string when = words_.condition(one);
    const bool is_certain =
        cell.ending() == run.ending && cell.like_worst == result_of(own_, one, advice_.study).value().runs;
    add_harm(opening,
             {own_.fragile_sizes.contains(0) ? when : words_(kWithSizes, when, run.members),
              subject_of(advice_.study.system).consequence(run, is_certain, advice_.study).in(language_)});
  }

  void add_pass() {
    const bool is_unsure = review_.is_unsure;
    verdict_.is_pass = own_.missed.empty();
    std::string text = own_.pause_doubling
                           ? words_(is_unsure ? kUnsureBelow : kSafeBelow, Wording::safe_limit(own_))
                           : words_(is_unsure ? kUnsureAsTested : kSafeAsTested);
    if (!words_.split_brains(row_).empty()) text += words_(kButForRisks);
    verdict_.spans.push_back(
        {as_paragraph({text + ".", misses_goal() ? words_(kMissGoal, words_.missed(row_)) : ""})});
  }

  std::string margin() const {
    const Study& study = advice_.study;
    return words_(study.goal.contains(Demand::pause) ? kNeedsMargin : kOnlyAssumed,
                  duration_text(study.longest_pause), duration_text(safe_pause(study.longest_pause)),
                  study.names.of(Field::longest_pause));
  }

  const Advice& advice_;
  RowIndex row_;
  const Assessment& own_;
  Language language_;
  Wording words_;
  const ReviewContext& review_;
  Verdict verdict_;
  std::vector<std::string> reasons_;
};

}  // namespace

bool has_restart_risk(const Advice& advice, RowIndex row) {
  return main_harms(advice, row).restart.has_value();
}

std::pair<std::string, std::string> hunted_risk(const Advice& advice, const UserText& cuts,
                                                Language language) {
  return {format(language, kIfCuts, cuts),
          subject_of(advice.study.system)
              .consequence({.ending = Ending::unsafe_at_end}, false, advice.study)
              .in(language)};
}

Verdict verdict_on(const Advice& advice, RowIndex row, Language language, const ReviewContext& review) {
  return VerdictMaker(advice, row, language, review).make();
}

std::string first_verdict(const Advice& advice, Language language) {
  // These give no measured figure, because later runs would contradict it.
  constexpr Text kFirstHarm{
      "First result: your settings fail the test “{}”. netsplit now tests remedies.",
      "Primer resultado: sus ajustes no superan la prueba «{}». netsplit prueba ahora los remedios."},
      kFirstWarning{
          "First result: your settings break a rule of the program's manual. netsplit now tests remedies.",
          "Primer resultado: sus ajustes incumplen una regla del manual del programa. netsplit prueba ahora los remedios."},
      kFirstMiss{"First result: your settings miss your goal. netsplit now tests remedies.",
                 "Primer resultado: sus ajustes no cumplen su objetivo. netsplit prueba ahora los remedios."},
      kNothingYet{
          "First result: your settings have passed the tests so far. The verdict needs more runs.",
          "Primer resultado: de momento, sus ajustes superan las pruebas. El veredicto necesita más ejecuciones."};
  INVARIANT(advice.is_review(), "only a review has a first verdict");
  if (!rules_of(advice.study).has_resolver) return "";
  if (const auto& correction = advice.study.correction) return correction->failure.in(language);
  const Wording words(advice, language);
  const Assessment& own = advice.rows[kOwnRow];
  const MainHarms harms = main_harms(advice, kOwnRow);
  const auto stop = own.single_point ? std::optional(own.single_point->fault) : std::nullopt;
  for (const std::optional<FaultIndex>& fault : {harms.split, harms.pause, stop, harms.restart})
    if (fault) return words(kFirstHarm, words.title(*fault));
  if (!own.candidate.warning.empty()) return words(kFirstWarning);
  return words(own.missed.empty() ? kNothingYet : kFirstMiss);
}

std::string present_verdict(const Advice& advice, Language language) {
  const auto row = present_row(advice);
  if (!row || !advice.rows[*row].has_cost) return "";
  return Page{.language = language, .verdict = verdict_on(advice, *row, language).spans}.verdict_text();
}

}  // namespace netsplit::advice
