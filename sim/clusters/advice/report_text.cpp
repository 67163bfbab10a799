// Lays the advice out for a terminal.

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/batch/replay.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

// A bar separates the cells of a row of headings.
constexpr Text kStrategyHeadings[] = {
    {"|minutes|full stops|", "|minutos|paradas|"},
    {"strategy|a year|a year|why not", "estrategia|al año|al año|por qué no"}};
constexpr Text kTimeoutHeadings[] = {
    {"|minutes||survives|two singletons|", "|minutos||resiste una|dos instancias|"},
    {"{}|a year|failover|a pause of|at a pause of|why not",
     "{}|al año|relevo|pausa de|con pausa de|por qué no"}};
constexpr Text kRiskHeadings{"What still goes wrong|once in|what helps", "Qué sigue fallando|cada|qué ayuda"};
constexpr Text kDetailHeadings{"fault|a year|outage|worst run", "fallo|al año|sin servicio|peor ejecución"};
constexpr Text kGridHeadings{"fault|a year (assumed)", "fallo|al año (supuesto)"};
constexpr Text kTimeoutsOf{"{0} with {1}:\n", "{0} con {1}:\n"};
constexpr Text kYears{"{0} {0:year|years}", "{0} {0:año|años}"};
constexpr Text kDays{"{0} {0:day|days}", "{0} {0:día|días}"};
constexpr Text kOrMore{"{} or more", "{} o más"};
constexpr Text kNothingHelps{"no viable setting", "ningún ajuste viable"};
constexpr Text kAssumedTitle{"Assumed:\n", "Supuestos:\n"};
constexpr Text kUntestedTitle{"Not tested:\n", "Sin probar:\n"};
constexpr Text kMoreDetails{"{} Every fault under every setting: --details, --out DIR",
                            "{} Cada fallo con cada ajuste: --details, --out DIR"};
constexpr Text kWatchRun{"To watch “{}”:", "Para ver «{}»:"};
constexpr Text kRowSum{"{0}: {1} minutes and {2} full stops a year.",
                       "{0}: {1} minutos y {2} paradas totales al año."};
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

/// The first column and the last one stand left. The last one is wrapped.
std::string aligned(const std::vector<TextRow>& rows) {
  constexpr std::size_t kNarrowest = 14;
  std::vector<std::size_t> widths(rows.front().size() - 1);
  for (const TextRow& row : rows)
    for (std::size_t c = 0; c < widths.size(); ++c)
      widths[c] = std::max(widths[c], display_width(printable(row[c])));
  std::string text;
  for (const TextRow& row : rows) {
    std::string line;
    for (std::size_t c = 0; c < widths.size(); ++c)
      line += (c == 0 ? pad_right : pad_left)(printable(row[c]), widths[c]) + "  ";
    const std::size_t used = display_width(line);
    line += fmt::format(
        "{}", fmt::join(lines_within(printable(row.back()), std::max(kPageWidth, used + kNarrowest) - used),
                        "\n" + std::string(used, ' ')));
    text += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  }
  return text + "\n";
}

std::string strategy_table(const Advice& advice, const Wording& words) {
  std::vector<std::size_t> shown = other_strategies(advice);
  if (shown.empty()) return "";
  shown.insert(shown.begin(), advice.focus);
  std::vector<TextRow> rows{cells_of(words(kStrategyHeadings[0])), cells_of(words(kStrategyHeadings[1]))};
  for (const std::size_t r : shown) {
    const Assessment& row = advice.rows[r];
    rows.push_back({row.candidate.strategy, words.amount(row.minutes_a_year), words.amount(row.stops_a_year),
                    words.objection(r)});
  }
  return aligned(rows);
}

std::string timeout_table(const Advice& advice, const Wording& words) {
  const Candidate& focus = advice.rows[advice.focus].candidate;
  const auto joined = [](const Candidate& candidate, auto part) {
    std::string text;
    for (const auto& timeout : candidate.timeouts) text += (text.empty() ? "" : ", ") + timeout.*part;
    return text;
  };
  using Timeout = std::pair<std::string, std::string>;
  const bool has_several = focus.timeouts.size() > 1;
  std::vector<TextRow> rows{cells_of(words(kTimeoutHeadings[0])),
                            cells_of(words(kTimeoutHeadings[1], has_several ? "" : "stable-after"))};
  for (const std::size_t r : same_strategy(advice)) {
    const Assessment& row = advice.rows[r];
    const std::string survived = Wording::at_least(row.pause_survived);
    rows.push_back({joined(row.candidate, &Timeout::second), words.amount(row.minutes_a_year),
                    Wording::at_most(row.failover),
                    row.pause_survived && !row.pause_fatal ? words(kOrMore, survived) : survived,
                    Wording::at_least(row.pause_doubling), words.objection(r)});
  }
  return (has_several
              ? words(kTimeoutsOf, printable(focus.strategy), printable(joined(focus, &Timeout::first)))
              : "") +
         aligned(rows);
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
    if (std::exchange(last, ending) != ending) rows.push_back({"  " + ending + ":", "", ""});
    rows.push_back({"    " + shorten(words.title(risk.fault), 44), interval_text(risk.per_year, language),
                    risk.remedy ? words.difference(*risk.remedy) : words(kNothingHelps)});
  }
  return rows.size() > 1 ? aligned(rows) : "";
}

/// The transient faults, under the setting of the answer.
std::string transient_table(const Advice& advice, const Wording& words, Language language) {
  constexpr Text kTransientHeadings{"When the network recovers|all stay|worst run",
                                    "Cuando la red se recupera|siguen todos|peor ejecución"};
  std::vector<TextRow> rows{cells_of(words(kTransientHeadings))};
  const std::vector<Cell>& cells = advice.rows[advice.focus].cells;
  for (std::size_t f = 0; f < cells.size(); ++f)
    if (advice.study.faults[f].is_transient && cells[f].worst)
      rows.push_back({"  " + shorten(words.title(f), 44), percent_text(cells[f].all_stay, language),
                      words.ending(*cells[f].worst)});
  return rows.size() > 1 ? aligned(rows) : "";
}

/// The run that rejects the focus, or else the risk that costs the most minutes a year.
std::optional<Evidence> run_to_watch(const Advice& advice) {
  const Assessment& focus = advice.rows[advice.focus];
  if (focus.unsafe || focus.single_point) return focus.unsafe ? focus.unsafe : focus.single_point;
  const std::vector<Risk> risks = risks_of(advice);
  const std::size_t fault = risks.empty() ? 0 : std::ranges::max(risks, {}, [&](const Risk& r) {
                                                  return r.per_year * focus.cells[r.fault].worst->outage;
                                                }).fault;
  if (!focus.cells[fault].worst) return {};
  return Evidence{fault, *focus.cells[fault].worst};
}

/// The faults that ran in pods, under the setting of the answer.
std::string restart_table(const Advice& advice, const Wording& words) {
  constexpr Text kInPods{"On Kubernetes, with restarts", "En Kubernetes, con reinicios"},
      kAbsent{"no singleton", "sin singleton"}, kResult{"result", "resultado"};
  std::vector<TextRow> rows{{words(kInPods), words(kAbsent), words(kResult)}};
  const std::vector<Cell>& cells = advice.rows[advice.focus].cells;
  for (std::size_t f = 0; f < cells.size(); ++f)
    if (const auto& worst = cells[f].worst; worst && worst->is_in_pods)
      rows.push_back({"  " + words.title(f), worst->has_stopped ? "-" : Wording::at_most(cells[f].outage),
                      words.cell(cells[f])});
  if (rows.size() == 1) return "";
  std::string settings;
  for (const std::string& line : words.discovery_advice()) settings += "- " + paragraph(line, "  ");
  return aligned(rows) + (settings.empty() ? "" : settings + "\n");
}

}  // namespace

std::string advice_text(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                        Language language) {
  const Wording words(advice, language);
  const std::string present = words.present_verdict();
  std::string text = paragraph(advice.study.title.in(language)) + "\n" +
                     (present.empty() ? "" : paragraph(present)) + paragraph(words.headline()) +
                     paragraph(words.explanation()) + "\n" + strategy_table(advice, words) +
                     timeout_table(advice, words) + risk_table(advice, words, language) +
                     transient_table(advice, words, language) + restart_table(advice, words);
  if (advice.is_recommended()) {
    text += "application.conf:\n";
    for (const std::string& line : configuration_lines(advice.rows[advice.focus].candidate, advice.study))
      text += "  " + printable(line) + "\n";
    text += "\n";
  }
  if (const std::string firmness = words.firmness(); !firmness.empty()) text += paragraph(firmness);
  text += words(kAssumedTitle);
  for (const std::string& line : words.assumed()) text += "- " + paragraph(line, "  ");
  text += words(kUntestedTitle);
  for (const std::string& line : words.not_tested()) text += "- " + paragraph(line, "  ");
  text += "\n" + paragraph(words(kMoreDetails, words.effort()));
  if (const auto watched = run_to_watch(advice)) {
    const std::string arguments =
        batch::replay_line("", prepared, watched->outcome.run).substr(std::string_view(" run").size());
    text += paragraph(words(kWatchRun, words.title(watched->fault))) + "  " +
            printable(program + " gui" + arguments) + "\n";
  }
  return text;
}

std::string details_text(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                         Language language) {
  const Wording words(advice, language);
  std::string text = "\n";
  for (std::size_t r = 0; r < advice.rows.size(); ++r) {
    const Assessment& row = advice.rows[r];
    text += paragraph(words(kRowSum, row.candidate.label, words.amount(row.minutes_a_year),
                            words.amount(row.stops_a_year)));
    if (const std::string objection = words.objection(r); !objection.empty())
      text += paragraph(words(kRowObjection, objection));
    if (const auto& evidence = row.unsafe ? row.unsafe : row.single_point)
      text += "  " + printable(batch::replay_line(program, prepared, evidence->outcome.run)) + "\n";
    std::vector<TextRow> rows{cells_of(words(kDetailHeadings))};
    for (std::size_t f = 0; f < row.cells.size(); ++f)
      rows.push_back({advice.study.faults[f].name, number_text(advice.study.faults[f].per_year, 3, language),
                      words.amount(row.cells[f].outage) + " s", words.cell(row.cells[f])});
    text += "\n" + aligned(rows);
  }
  return text;
}

batch::Grid matrix_grid(const Advice& advice, Language language) {
  const Wording words(advice, language);
  batch::Grid grid;
  grid.headings = cells_of(words(kGridHeadings));
  for (std::size_t f = 0; f < advice.study.faults.size(); ++f)
    grid.cells.push_back({words.title(f), number_text(advice.study.faults[f].per_year, 3, language)});
  grid.marks.resize(grid.cells.size());
  for (const std::size_t r : matrix_columns(advice)) {
    grid.headings.push_back(advice.rows[r].candidate.label);
    for (std::size_t f = 0; f < grid.cells.size(); ++f)
      grid.cells[f].push_back(words.cell(advice.rows[r].cells[f]));
  }
  return grid;
}

}  // namespace netsplit::advice
