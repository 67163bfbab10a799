#include "sim/clusters/advice/page/verdict.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kCanGive{"Your settings can give ", "Sus ajustes pueden producir "},
    kInFault{": {}. ", ": {}. "};
constexpr Text kSafeBelow{"Your settings are safe if no pause exceeds {}. ",
                          "Sus ajustes son seguros si ninguna pausa supera los {}. "},
    kSafeAsTested{"Your settings are safe in the tested faults. ",
                  "Sus ajustes son seguros con los fallos probados. "},
    kLongerGives{"A longer one can give ", "Una más larga puede producir "},
    kPauseGives{"A pause over {} can give ", "Una pausa de más de {} puede producir "};
constexpr Text kOneFaultCan{"A single fault can ", "Un solo fallo puede "},
    kStopCluster{"stop the whole cluster", "parar todo el clúster"},
    kBlockCluster{"end the service", "dejar sin servicio"},
    kWithSizes{"{}, with {} members", "{}, con {} miembros"};
constexpr Text kAgainstManual{"Your settings go against the manual. ", "Sus ajustes contradicen el manual. "},
    kItsReason{"Warning: {}. ", "Aviso: {}. "},
    kMissGoal{"They miss your goal: {}. ", "No cumplen su objetivo: {}. "};
constexpr Text kOnlyAssumed{
    "Only an assumption {2}: pauses of {0}, which are tested with {1}. Give yours with --longest-pause. ",
    "{2} se debe solo a un supuesto: pausas de {0}, que se prueban con {1}. Indique las suyas con --longest-pause. "};
constexpr Text kCausesCode{"causes exit code 1", "El código de salida 1"},
    kRejectsThem{"rejects them", "El rechazo"};
constexpr Text kNeedsMargin{"Your longest pause is {}, so they must pass one of {}. ",
                            "Su pausa más larga es de {}, así que deben superar una de {}. "};
constexpr Text kAlsoGives{"Other faults give ", "Otros fallos producen "};
constexpr Text kUnsureBelow{"With the keys that were read, pauses must stay below {}. ",
                            "Con las claves leídas, las pausas deben durar menos de {}. "},
    kUnsureAsTested{"With the keys that were read, no tested fault fails the review. ",
                    "Con las claves leídas, los fallos probados no invalidan los ajustes. "};
constexpr Text kPartOnly{"Only a part of the catalogue was run. ",
                         "Solo se ha probado una parte del catálogo. "};

bool is_own_restart_split(const Advice& advice, std::size_t row, std::size_t fault) {
  const Cell& cell = advice.rows[row].cells[fault];
  return cell.has_split_brain() && cell.worst->is_in_pods &&
         advice.rows[advice.usual.value_or(advice.focus)].cells[fault].ending() < cell.ending();
}

/// The worst fault of each kind that a verdict names.
struct MainHarms {
  std::optional<std::size_t> split, pause, restart;
};

MainHarms main_harms(const Advice& advice, std::size_t row) {
  MainHarms harms;
  for (const Risk& risk : risks_of(advice, row)) {
    const bool is_pause = advice.study.faults[risk.fault].kind == FaultKind::pause;
    const auto note = [&](std::optional<std::size_t>& kind) { kind = kind.value_or(risk.fault); };
    if (counts_as_unsafe(advice, row, risk.fault))
      note(is_pause && advice.rows[row].pause_doubling ? harms.pause : harms.split);
    else if (is_own_restart_split(advice, row, risk.fault)) note(harms.restart);
  }
  return harms;
}

std::string lead_for(const MainHarms& harms, const Advice& advice, const Assessment& own,
                     const Wording& words) {
  const Study& study = advice.study;
  std::string lead = study.is_partial ? words(kPartOnly) : "";
  if (own.single_point && !own.failover) lead += words(terms_of(study).without_failover);
  if (!own.candidate.warning.empty()) return lead + words(kItsReason, own.candidate.warning);
  if (harms.pause && !harms.split)
    return words(study.goal.contains(Demand::pause) ? kNeedsMargin : kOnlyAssumed,
                 duration_text(study.longest_pause), duration_text(safe_pause(study.longest_pause)),
                 advice.usual ? kCausesCode : kRejectsThem) +
           lead;
  return lead;
}

}  // namespace

bool has_restart_risk(const Advice& advice, std::size_t row) {
  return main_harms(advice, row).restart.has_value();
}

std::optional<Outcome> add_verdict(const Advice& advice, std::size_t row, Page& page, bool is_unsure) {
  const Assessment& own = advice.rows[row];
  const Wording words(advice, page.language);
  const MainHarms harms = main_harms(advice, row);
  std::optional<Outcome> shown;
  const auto add = [&](const std::string& before, const std::string& harm, const std::string& after,
                       const Outcome& run) {
    page.verdict.insert(page.verdict.end(), {{before}, {harm, true}, {after}});
    shown = shown.value_or(run);
  };
  const auto worst = [&](std::size_t fault) { return *own.cells[fault].worst; };
  const bool needs_operator = own.candidate.availability == Availability::needs_operator;
  if (needs_operator) page.verdict.push_back({words(terms_of(advice.study).needs_operator) + " "});
  const auto add_split = [&](std::size_t fault) {
    add(words(kCanGive), words.ending(worst(fault)), words(kInFault, words.title(fault)), worst(fault));
  };
  if (harms.split) add_split(*harms.split);
  if (!own.candidate.warning.empty() && !harms.split) page.verdict.push_back({words(kAgainstManual)});
  const std::string limit = Wording::at_least(own.pause_doubling);
  const bool is_safe = page.verdict.empty() && !harms.restart && !own.single_point &&
                       !(harms.pause && advice.study.goal.contains(Demand::pause));
  if (is_safe)
    page.verdict.push_back({words(own.pause_doubling ? (is_unsure ? kUnsureBelow : kSafeBelow)
                                                     : (is_unsure ? kUnsureAsTested : kSafeAsTested),
                                  Wording::at_least(with_margin(own.pause_doubling.value_or(0))))});
  if (harms.pause)
    add(words(is_safe ? kLongerGives : kPauseGives, limit), words.ending(worst(*harms.pause)), ". ",
        worst(*harms.pause));
  if (const auto& stop = own.single_point; stop && !needs_operator) {
    const std::string title = words.title(stop->fault);
    add(words(kOneFaultCan), words(stop->outcome.has_stopped ? kStopCluster : kBlockCluster),
        words(kInFault,
              own.fragile_sizes.contains(0) ? title : words(kWithSizes, title, stop->outcome.members)),
        stop->outcome);
  }
  if (harms.restart && !harms.split) add_split(*harms.restart);
  if (own.pause_doubling && !harms.pause && !is_safe)
    page.verdict.insert(
        page.verdict.end(),
        {{words(kPauseGives, limit)}, {words.ending({.ending = Ending::unsafe_for_a_while}), true}, {". "}});
  std::vector<std::size_t> named;
  if (harms.pause) named.push_back(*harms.pause);
  if (const auto fault = harms.split ? harms.split : harms.restart) named.push_back(*fault);
  const Text& before_others = is_safe ? terms_of(advice.study).exceptions : kAlsoGives;
  if (const std::string others = words.split_brains(row, named); !others.empty())
    page.verdict.insert(page.verdict.end(), {{words(before_others)}, {others, true}, {". "}});
  if (!own.missed.empty()) page.verdict.push_back({words(kMissGoal, words.missed(row))});
  page.verdict.back().text.pop_back();
  page.lead += lead_for(harms, advice, own, words);
  if (const std::string outages = words.outages(row); row != advice.focus && !outages.empty())
    page.lead += outages + " ";
  return shown;
}

std::string present_verdict(const Advice& advice, Language language) {
  Page page{language};
  if (const auto row = present_row(advice); row && advice.rows[*row].has_cost)
    add_verdict(advice, *row, page);
  return page.verdict_text();
}

}  // namespace netsplit::advice
