// The sentences of `replay` about other settings.

#include <algorithm>

#include "sim/clusters/advice/page/costs.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/incident/system.hpp"
#include "sim/clusters/incident/wording.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kRunsShared{
    "The runs are divided among the faults and directions that fit. Their counts are not probabilities.",
    "Las ejecuciones se reparten entre los fallos y sentidos que encajan. Sus recuentos no son probabilidades."};
constexpr Text kIfNoCrash{"If it was no crash and ended at {}", "Si no fue una caída y terminó a las {}"};
constexpr Text kEndOpen{"No line shows when the fault ended",
                        "Ninguna línea muestra cuándo terminó el fallo"};
constexpr Text kIfEnded{"If it ended at {}", "Si terminó a las {}"},
    kIfLasted{"If it never ended", "Si no llegó a terminar"}, kUnchanged{"unchanged", "sin cambios"};
constexpr Text kInRuns{"{} ({} of {} runs)", "{} ({} de {} ejecuciones)"};
constexpr Text kWouldKeep{"{0} would have kept {1}", "con {0} se habrían conservado {1}"},
    kWouldHelp{"the worst run with {0} ends better: “{1}” in place of “{2}”",
               "la peor ejecución con {0} acaba mejor: «{1}» en lugar de «{2}»"},
    kWouldHarm{"Avoid {0}, which ended worse than your settings in some runs: {1}.",
               "Evite {0}, que en algunas ejecuciones acabó peor que sus ajustes: {1}."},
    kNoneWouldHelp{"no tested setting would have done better",
                   "ningún ajuste probado habría dado mejor resultado"},
    kNoneAlwaysHelps{"no tested setting would have helped reliably",
                     "ningún ajuste probado habría ayudado con seguridad"},
    kInThisIncident{"In this incident", "En este incidente"};
constexpr Text kTryReview{"Test a change against other faults with `review`.",
                          "Pruebe cada cambio frente a otros fallos con `review`."},
    kOpenChangedFile{
        "To test a change against other faults, open the changed settings file alone.",
        "Para probar un cambio frente a otros fallos, abra solo el archivo de ajustes modificado."};
constexpr Text kChangeIfAsShort{
    "Look for the cause of the fault first. If you expect another one that ends as soon, change to {}.",
    "Busque primero la causa del fallo. Si prevé otro que termine igual de pronto, cambie a {}."};
constexpr Text kKeepSettings{"Keep your settings, and look for the cause of the fault.",
                             "Conserve sus ajustes, y busque la causa del fallo."},
    kChangeIfAgain{"Look for the cause of the fault first. If you expect it again, change to {}.",
                   "Busque primero la causa del fallo. Si prevé que se repita, cambie a {}."};
/// By config::Rollout.
constexpr Text kChangeNeeds[] = {
    {"That needs no restart, but all nodes must change at the same time.",
     "Eso no exige ningún reinicio, pero todos los nodos deben cambiar a la vez."},
    {"That needs a rolling restart.", "Eso exige un reinicio gradual."},
    {"That needs a full restart.", "Eso exige un reinicio completo."}};
constexpr Text kNoAdvice{
    "No advice: with unchanged settings, most runs do not end as the logs do. Chance may have decided this incident. Otherwise check {} and {}.",
    "Sin consejo: con los mismos ajustes, la mayoría de las ejecuciones no acaban como los registros. Puede que el azar decidiera este incidente. Si no, revise {} y {}."};
constexpr Text kTheEnd{"the end of the fault", "el final del fallo"};
constexpr Text kMergeFirst{
    "Change no setting until one cluster is left. Then test your settings{}.",
    "No cambie ningún ajuste hasta que quede un solo clúster. Después pruebe sus ajustes{}."},
    kWithReview{" with `review`", " con `review`"},
    kByOpening{": open their file alone", ": abra solo su archivo"};
constexpr Text kWhetherEnded{"Whether the fault ended or not", "Terminara o no el fallo"};
constexpr Text kRejected{"But {} is unsafe in other faults, or adds a single point of failure.",
                         "Pero {} no es seguro ante otros fallos, o añade un punto único de fallo."};
constexpr Text kPriceFollows{
    "The table shows its effect on the usual faults of a cluster of {} members.",
    "La tabla muestra su efecto en los fallos habituales de un clúster de {} miembros."},
    kNoPrice{"It changed no result in the usual faults of a cluster of {} members.",
             "No cambió ningún resultado en los fallos habituales de un clúster de {} miembros."};

/// Requires a run.
const Outcome& worst_of(const WhatIf& row) { return row.endings.rbegin()->first; }

}  // namespace

std::string ReplayWording::condition(const WhatIfTable& table) const {
  if (table.condition == WhatIfTable::Condition::none) return "";
  const bool may_be_crash = std::ranges::any_of(replay_.explanations.all, [](const Explanation& one) {
    return std::ranges::all_of(one.ties.front().faults, &Fault::is_crash);
  });
  if (table.condition == WhatIfTable::Condition::lasted) return in(kIfLasted);
  return in(may_be_crash ? kIfNoCrash : kIfEnded, logs::clock_text(table.ended));
}

std::string ReplayWording::review_hint() const {
  return in(replay_.names.is_command_line() ? kTryReview : kOpenChangedFile);
}

std::string ReplayWording::best_settings() const {
  if (replay_.what_if.empty() && !replay_.withholds_advice) return "";
  if (must_merge_first()) return in(kMergeFirst, replay_.names.is_command_line() ? kWithReview : kByOpening);
  if (replay_.withholds_advice) return before_tables();
  // Each condition with its effect.
  std::vector<std::pair<std::string, std::string>> cases;
  for (const WhatIfTable& table : replay_.what_if)
    if (const WhatIf& own = table.rows.front(); !own.endings.empty() && worst_of(own) != Outcome{})
      cases.emplace_back(condition(table), effect_in(table));
  if (cases.empty()) return "";
  const bool is_one_effect = cases.size() == 2 && cases.front().second == cases.back().second;
  if (is_one_effect) cases = {{in(kWhetherEnded), cases.front().second}};
  std::vector<std::string> sentences{before_tables()};
  for (const auto& [when, effect] : cases)
    sentences.push_back(fmt::format("{}, {}.", when.empty() ? in(kInThisIncident) : when, effect));
  sentences.push_back(replay_.better ? advised_change(*replay_.better) : in(kKeepSettings));
  return advice::as_paragraph(sentences);
}

bool ReplayWording::must_merge_first() const {
  return replay_.state.is_split() && !replay_.state.may_have_merged;
}

std::string ReplayWording::effect_in(const WhatIfTable& table) const {
  const WhatIf& own = table.rows.front();
  if (replay_.better && does_better(table.rows[replay_.better->row], own)) {
    const WhatIf& best = table.rows[replay_.better->row];
    return worst_of(best) == Outcome{}
               ? in(kWouldKeep, best.change, replay_.incident.system->words.all_kept)
               : in(kWouldHelp, best.change, ending(worst_of(best)), ending(worst_of(own)));
  }
  const bool helps_sometimes = std::ranges::any_of(table.rows, [&](const WhatIf& row) {
    return !row.endings.empty() && row.endings.begin()->first < worst_of(own) &&
           row.endings.begin()->first.ending <= advice::Ending::degraded && row.endings != own.endings;
  });
  return in(helps_sometimes ? kNoneAlwaysHelps : kNoneWouldHelp);
}

std::string ReplayWording::advised_change(const BetterChange& better) const {
  const WhatIfTable& table = replay_.what_if[better.table];
  const WhatIf &own = table.rows.front(), &best = table.rows[better.row];
  const Text& about_table = costs().empty() ? kNoPrice : kPriceFollows;
  const std::string price =
      better.comparison ? in(about_table, better.comparison->study.members()) : review_hint();
  if (better.is_rejected) return advice::as_paragraph({in(kRejected, best.change), in(kKeepSettings), price});
  // A reader may choose a value between the present one and the best one.
  const WhatIf* const worse = std::find_if(
      &own, &best, [&](const WhatIf& row) { return !row.endings.empty() && worst_of(own) < worst_of(row); });
  return advice::as_paragraph(
      {in(table.condition == WhatIfTable::Condition::ended ? kChangeIfAsShort : kChangeIfAgain, best.change),
       best.rollout ? in(kChangeNeeds[static_cast<std::size_t>(*best.rollout)]) : "",
       best.price.in(language_),
       worse == &best ? "" : in(kWouldHarm, worse->change, ending(worst_of(*worse))), price});
}

std::vector<advice::Page::CostGroup> ReplayWording::costs() const {
  if (!replay_.better || !replay_.better->comparison || must_merge_first()) return {};
  const advice::Advice& runs = *replay_.better->comparison;
  std::vector<advice::Page::CostGroup> groups =
      cost_table(runs, {advice::kOwnRow, runs.focus}, {}, language_);
  std::erase_if(groups,
                [](const advice::Page::CostGroup& group) { return group.trend == advice::Trend::same; });
  return groups;
}

std::string ReplayWording::change(const WhatIf& row) const {
  return row.change.empty() ? in(kUnchanged) : row.change;
}

std::string ReplayWording::ending(const Outcome& outcome) const {
  const Incident& incident = replay_.incident;
  return incident.system->outcome_text(outcome, incident.members.size()).in(language_);
}

std::vector<std::string> ReplayWording::endings(const WhatIf& row) const {
  std::size_t runs = 0;
  for (const auto& counted : row.endings) runs += counted.second;
  std::vector<std::string> all;
  all.reserve(row.endings.size());
  for (const auto& [end, count] : row.endings)
    all.push_back(count == runs ? ending(end) : in(kInRuns, ending(end), count, runs));
  return all;
}

std::string ReplayWording::before_tables() const {
  if (replay_.withholds_advice)
    return in(kNoAdvice, noted(kTheSettings, Field::config), noted(kTheEnd, Field::ended));
  const bool guesses_end =
      !replay_.ended && std::ranges::any_of(replay_.what_if, [](const WhatIfTable& table) {
        return table.condition != WhatIfTable::Condition::none;
      });
  return guesses_end ? replay_.names.sentence(say(kEndOpen), Field::ended).in(language_) : "";
}

std::vector<std::string> ReplayWording::after_tables() const {
  if (replay_.what_if.empty()) return {};
  const bool has_counts = std::ranges::any_of(replay_.what_if, [](const WhatIfTable& table) {
    return std::ranges::any_of(table.rows, [](const WhatIf& row) { return row.endings.size() > 1; });
  });
  std::vector<std::string> all;
  if (has_counts && (replay_.explanations.all.size() > 1 || replay_.best()->ties.size() > 1))
    all.push_back(in(kRunsShared));
  if (const Text& note = replay_.incident.system->words.below_tables; !note.empty()) all.push_back(in(note));
  all.push_back(review_hint());
  return all;
}

}  // namespace netsplit::incident
