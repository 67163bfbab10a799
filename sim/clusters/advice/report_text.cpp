// Lays the details of the advice out for a terminal.

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/clusters/advice/page/page.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/words/wrapped_table.hpp"

namespace netsplit::advice {
namespace {

// A bar separates the cells of a row of headings.
constexpr Text kRiskHeadings{"At the assumed rates|once in", "Con las frecuencias supuestas|cada"};
constexpr Text kDetailHeadings{"fault|a year|outage|worst run", "fallo|al año|sin servicio|peor ejecución"};
constexpr Text kGridHeadings{"fault|a year (assumed)", "fallo|al año (supuesto)"};
constexpr Text kYears{"{0} {0:year|years}", "{0} {0:año|años}"};
constexpr Text kDays{"{0} {0:day|days}", "{0} {0:día|días}"};
constexpr Text kAssumedTitle{"Assumed:\n", "Supuestos:\n"};
constexpr Text kUntestedTitle{"Not tested:\n", "Sin probar:\n"};
constexpr Text kWatchRun{"To watch “{}”:", "Para ver «{}»:"};
constexpr Text kRowSum{"{0}: {1} minutes and {2} full stops a year.",
                       "{0}: {1} minutos y {2} paradas totales al año."};
constexpr Text kRowInPart{"{0}: only these faults were run (--exhaustive).",
                          "{0}: solo se han probado estos fallos (--exhaustive)."};
constexpr Text kRowObjection{"Why not: {}", "Por qué no: {}"};

using TextRow = std::vector<std::string>;

TextRow cells_of(std::string_view headings) {
  TextRow cells(1);
  for (const char c : headings)
    if (c == '|') cells.emplace_back();
    else cells.back() += c;
  return cells;
}

std::string paragraph(const std::string& text, const std::string& indent = "") {
  return fmt::format("{}\n",
                     fmt::join(lines_within(printable(text), kPageWidth - indent.size()), "\n" + indent));
}

std::string aligned(TextRows rows) {
  for (TextRow& row : rows)
    for (std::string& cell : row) cell = printable(cell);
  return wrapped_table(rows, true) + "\n";
}

std::string interval_text(double per_year, Language language) {
  if (per_year == 0) return "-";
  return format(language, per_year > 1 ? kDays : kYears,
                number_text((per_year > 1 ? 365 : 1) / per_year, 2, language));
}

/// Groups the risks by their endings.
std::string risk_table(const Advice& advice, const Wording& words, Language language) {
  std::vector<TextRow> rows{cells_of(words(kRiskHeadings))};
  std::string last;
  for (const Risk& risk : risks_of(advice)) {
    const std::string ending = words.ending(*advice.rows[advice.focus].cells[risk.fault].worst);
    if (std::exchange(last, ending) != ending) rows.push_back({"  " + ending + ":", ""});
    rows.push_back({"    " + shorten(words.title(risk.fault), 44), interval_text(risk.per_year, language)});
  }
  return rows.size() > 1 ? aligned(rows) : "";
}

/// The transient faults, under the setting of the answer.
std::string transient_table(const Advice& advice, const Wording& words) {
  if (!rules_of(advice.study).has_endless_faults) return "";
  constexpr Text kTransientHeadings{"When the network recovers|all stay|worst run",
                                    "Cuando la red se recupera|siguen todos|peor ejecución"};
  std::vector<TextRow> rows{cells_of(words(kTransientHeadings))};
  const IdVector<FaultIndex, Cell>& cells = advice.rows[advice.focus].cells;
  for (const FaultIndex f : cells.ids())
    if (advice.study.faults[f].is_transient && cells[f].worst)
      rows.push_back({"  " + shorten(words.title(f), 44), fmt::format("{}/{}", cells[f].whole, cells[f].runs),
                      words.ending(*cells[f].worst)});
  return rows.size() > 1 ? aligned(rows) : "";
}

/// The run that rejects the focus, or else the risk that costs the most minutes a year.
std::optional<Evidence> run_to_watch(const Advice& advice) {
  const Assessment& focus = advice.rows[advice.focus];
  if (focus.unsafe || focus.single_point) return focus.unsafe ? focus.unsafe : focus.single_point;
  const std::vector<Risk> risks = risks_of(advice);
  const auto cost = [&](const Risk& risk) { return risk.per_year * focus.cells[risk.fault].worst->outage; };
  const FaultIndex fault = risks.empty() ? FaultIndex{0} : std::ranges::max(risks, {}, cost).fault;
  if (!focus.cells[fault].worst) return {};
  return Evidence{fault, *focus.cells[fault].worst};
}

/// The faults that ran in pods, under the setting of the answer.
std::string restart_table(const Advice& advice, const Wording& words) {
  constexpr Text kInPods{"On Kubernetes, with restarts", "En Kubernetes, con reinicios"},
      kAbsent{"no singleton", "sin singleton"}, kResult{"result", "resultado"};
  std::vector<TextRow> rows{{words(kInPods), words(kAbsent), words(kResult)}};
  const IdVector<FaultIndex, Cell>& cells = advice.rows[advice.focus].cells;
  for (const FaultIndex f : cells.ids())
    if (const auto& worst = cells[f].worst; worst && worst->is_in_pods)
      rows.push_back({"  " + words.title(f),
                      worst->has_stopped ? "-" : Wording::at_most(cells[f].equal.outage),
                      words.cell(cells[f])});
  if (rows.size() == 1) return "";
  return aligned(rows);
}

/// The figures that depend on the assumed rates, and all assumptions.
std::string rates_text(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                       Language language) {
  const Wording words(advice, language);
  std::string text =
      risk_table(advice, words, language) + transient_table(advice, words) + restart_table(advice, words);
  if (const std::string firmness = words.firmness(); !firmness.empty()) text += paragraph(firmness);
  for (const auto& [title, endings] : words.shown_faults()) {
    text += paragraph(title);
    for (const std::string& line : endings) text += "- " + paragraph(line, "  ");
  }
  text += words(kAssumedTitle);
  for (const std::string& line : words.assumed()) text += "- " + paragraph(line, "  ");
  text += words(kUntestedTitle);
  for (const std::string& line : words.not_tested()) text += "- " + paragraph(line, "  ");
  text += "\n" + paragraph(words.effort());
  if (const auto watched = run_to_watch(advice))
    text += paragraph(words(kWatchRun, words.title(watched->fault))) + "  " +
            printable(command_for(program + " gui", watched->outcome, advice, prepared)) + "\n";
  return text;
}

}  // namespace

std::string advice_text(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                        Language language) {
  return to_text(page_of(advice, prepared, program, language));
}

std::string details_text(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                         Language language) {
  const Wording words(advice, language);
  std::string text = "\n" + rates_text(advice, prepared, program, language) + "\n";
  for (const RowIndex r : advice.rows.ids()) {
    const Assessment& row = advice.rows[r];
    if (row.candidate.is_variation && r != advice.focus) continue;
    text += paragraph(words(row.has_cost ? kRowSum : kRowInPart, row.candidate.label,
                            words.amount(row.minutes_a_year), words.amount(row.stops_a_year)));
    if (const std::string objection = words.objection(r); !objection.empty())
      text += paragraph(words(kRowObjection, objection));
    if (const auto& evidence = row.unsafe ? row.unsafe : row.single_point)
      text += "  " + printable(command_for(program + " run", evidence->outcome, advice, prepared)) + "\n";
    std::vector<TextRow> rows{cells_of(words(kDetailHeadings))};
    for (const FaultIndex f : row.cells.ids())
      if (row.cells[f].worst)
        rows.push_back({advice.study.faults[f].name,
                        number_text(advice.study.faults[f].per_year, 3, language),
                        words.amount(row.cells[f].equal.outage) + " s", words.cell(row.cells[f])});
    text += "\n" + aligned(rows);
  }
  return text;
}

batch::Grid matrix_grid(const Advice& advice, Language language) {
  const Wording words(advice, language);
  batch::Grid grid;
  grid.headings = cells_of(words(kGridHeadings));
  for (const FaultIndex f : advice.study.faults.ids())
    grid.cells.push_back({words.title(f), number_text(advice.study.faults[f].per_year, 3, language)});
  grid.marks.resize(grid.cells.size());
  for (const RowIndex r : matrix_columns(advice)) {
    grid.headings.push_back(advice.rows[r].candidate.label);
    for (const FaultIndex f : advice.study.faults.ids())
      grid.cells[f.index()].push_back(words.cell(advice.rows[r].cells[f].equal));
  }
  return grid;
}

}  // namespace netsplit::advice
