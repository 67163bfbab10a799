#include "sim/clusters/advice/page/matrix.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/checks.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kNotRun{"not run", "sin probar"};
constexpr Text kSideBySide{"{0} {0:fault|faults}, side by side", "{0} {0:fallo|fallos}, en paralelo"},
    kAboutCells{
        "A cell shows the worst ending, and in how many runs. Open it to repeat that run.",
        "Cada celda muestra el peor final y en cuántas ejecuciones ocurrió. Ábrala para repetir esa ejecución."},
    kWhereDiffer{"Where do they differ?", "¿En qué se diferencian?"},
    kAboutEqualCells{
        "All columns had the same runs. Open a cell to repeat its worst one.",
        "Todas las columnas tuvieron las mismas ejecuciones. Abra una celda para repetir la peor."};

/// The groups of a change, in their order.
enum class CaseGroup : std::uint8_t { better, mixed, worse, harmful, well };
constexpr Text kEffectTitles[] = {
    {"{0} {0:gets|get} better", "{0} {0:mejora|mejoran}"},
    {"{0} {0:trades|trade} one harm for another", "{0} {0:cambia|cambian} un daño por otro"},
    {"{0} {0:gets|get} worse", "{0} {0:empeora|empeoran}"},
    {"{0} {0:stays|stay} harmful", "{0} {0:sigue|siguen} causando daño"},
    {"{0} {0:ends|end} well", "{0} {0:acaba|acaban} bien"}};

/// The groups of a study, in their order. Those from `aside` on are folded.
enum class Decides : std::uint8_t { rivals, price, differences, bad_for_all, aside, nothing };
constexpr Text kDecidesTitles[] = {
    {"Why not the others", "Por qué no las demás"},
    {"The price", "El precio"},
    {"Other differences", "Otras diferencias"},
    {"Bad for all", "Malo para todas"},
    {"{0} {0:fault does|faults do} not count in the rule",
     "{0} {0:fallo no cuenta|fallos no cuentan} en la regla"},
    {"{0} {0:fault ends|faults end} well for all", "{0} {0:fallo acaba|fallos acaban} bien para todas"}};

Page::MatrixCell cell_of_run(const Outcome& run, std::string ending, std::string count, const Advice& advice,
                             const RunSource& source) {
  const FurtherRun made = source_of(run, advice, source.prepared);
  const std::string& path = source.prepared.plan.scenarios[made.trial.index()].path;
  return {rank_of(run.ending),
          std::move(ending),
          std::move(count),
          command_for(source.program + " run", path, made.overrides),
          path,
          made.overrides};
}

CaseGroup group_of_case(const Comparison& one) {
  switch (one.trend()) {
    case Trend::better: return CaseGroup::better;
    case Trend::mixed: return CaseGroup::mixed;
    case Trend::worse: return CaseGroup::worse;
    case Trend::same: break;
  }
  return one.changed.worst.ending >= Ending::degraded ? CaseGroup::harmful : CaseGroup::well;
}

Decides what_it_decides(FaultIndex fault, const Advice& advice, const std::vector<RowIndex>& columns,
                        std::optional<RowIndex> rival) {
  const auto rank = [&](RowIndex row) {
    return std::max(rank_of(advice.rows[row].cells[fault].equal.ending()), Rank::recovered);
  };
  const Rank own = rank(advice.focus);
  const auto rejects = [&](RowIndex row) {
    const Check check = deciding_check(advice, row);
    const std::optional<Evidence> evidence = evidence_of(advice, row, check);
    const bool is_restart = check == Check::restarts && advice.study.faults[fault].kind == FaultKind::restart;
    return rank(row) > own &&
           ((evidence && evidence->fault == fault) || (is_restart && rank(row) == Rank::unsafe));
  };
  if (advice.study.faults[fault].is_aside) return Decides::aside;
  if (std::ranges::any_of(columns, rejects)) return Decides::rivals;
  if (rival && own > rank(*rival)) return Decides::price;
  if (std::ranges::any_of(columns, [&](RowIndex row) { return rank(row) != own; }))
    return Decides::differences;
  return own >= Rank::degraded ? Decides::bad_for_all : Decides::nothing;
}

}  // namespace

void add_change_matrix(const Advice& advice, const std::vector<RowIndex>& columns, const RunSource& source,
                       Page& page) {
  const Wording words(advice, page.language);
  const Study& study = advice.study;
  const Assessment& focus = advice.rows[advice.focus];
  const bool has_change = columns.front() != advice.focus;
  std::vector<Comparison> cases = compare(advice.rows[columns.front()], focus, study);
  std::ranges::stable_sort(cases, std::greater{},
                           [](const Comparison& one) { return one.changed.worst.ending; });
  std::map<CaseGroup, std::vector<Page::MatrixRow>> groups;
  for (const Comparison& one : cases) {
    Page::MatrixRow& row = groups[group_of_case(one)].emplace_back(words.title(one.of));
    for (const RowIndex r : columns) {
      // The two main cells say what the table of the change says.
      const std::optional<Result> own = r == advice.focus      ? one.changed
                                        : r == columns.front() ? one.now
                                                               : result_of(advice.rows[r], one.of, study);
      const Result& other = r == advice.focus && has_change ? one.now : one.changed;
      row.cells.push_back(own ? cell_of_run(own->worst, words.result(*own, other), "", advice, source)
                              : Page::MatrixCell{.ending = words(kNotRun)});
    }
  }
  // The table of a change says the same in fewer rows, so it folds all groups.
  for (auto& [effect, rows] : groups)
    page.matrix.push_back({words(kEffectTitles[static_cast<std::size_t>(effect)], rows.size()),
                           !page.costs.empty() || !page.matrix.empty(), std::move(rows)});
  page.matrix_title = words(kSideBySide, cases.size());
  page.matrix_about = words(kAboutCells);
}

void add_study_matrix(const Advice& advice, const std::vector<RowIndex>& columns, const RunSource& source,
                      Page& page) {
  const Wording words(advice, page.language);
  const Study& study = advice.study;
  const Assessment& focus = advice.rows[advice.focus];
  std::vector<FaultIndex> faults = study.faults.ids();
  const auto worst = [&](FaultIndex f) {
    const auto ending = [&](RowIndex r) { return advice.rows[r].cells[f].equal.ending(); };
    return std::pair(rank_of(focus.cells[f].equal.ending()), ending(std::ranges::max(columns, {}, ending)));
  };
  std::ranges::stable_sort(faults, std::greater{}, worst);
  std::map<Decides, std::vector<Page::MatrixRow>> groups;
  for (const FaultIndex f : faults) {
    if (!focus.cells[f].equal.worst) continue;
    Page::MatrixRow& row =
        groups[what_it_decides(f, advice, columns, page.study.rival)].emplace_back(words.title(f));
    const double rate = study.faults[f].per_year;
    row.figures = {rate > 0 ? number_text(rate, 3, page.language) : "–",
                   fmt::to_string(focus.cells[f].equal.count)};
    for (const RowIndex r : columns) {
      const EqualRuns& runs = advice.rows[r].cells[f].equal;
      if (!runs.worst) {
        row.cells.push_back({.ending = words(kNotRun)});
        continue;
      }
      const SplitTime split = runs.worst->split;
      const bool has_time = !split.is_lasting && split.seconds > 0 && !rules_of(study).has_primary;
      std::vector figures{has_time ? Wording::split_time(split.seconds) : "", words.share(runs)};
      std::erase(figures, "");
      row.cells.push_back(cell_of_run(*runs.worst,
                                      has_time ? words.ending(*runs.worst) : words.brief_harm(*runs.worst),
                                      fmt::to_string(fmt::join(figures, " · ")), advice, source));
      for (std::size_t e = 0; e < kEndingCount; ++e)
        if (const Rank rank = rank_of(static_cast<Ending>(e)); rank >= Rank::degraded && runs.shares[e] > 0)
          row.cells.back().shares[rank] += runs.shares[e];
    }
  }
  for (auto& [decides, rows] : groups)
    page.matrix.push_back({words(kDecidesTitles[static_cast<std::size_t>(decides)], rows.size()),
                           decides >= Decides::aside, std::move(rows)});
  page.matrix_title = words(kWhereDiffer);
  page.matrix_about = words(kAboutEqualCells);
}

}  // namespace netsplit::advice
