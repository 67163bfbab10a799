#include "sim/batch/table_words.hpp"

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kTableNever{"never", "nunca"};
constexpr Text kTableNeverOf{"never ({})", "nunca ({})"};
constexpr Text kTableAlready{"already", "ya antes"};
constexpr Text kTableAlreadyOf{"already ({})", "ya antes ({})"};
/// Beside a latency.
constexpr Text kTableNotOk{"{}, {} not ok", "{}, {} sin éxito"};
constexpr Text kTableWorst{"worst", "peor"};
constexpr Text kMatrixSum{"sum", "suma"};
constexpr Text kMatrixWell{"good runs", "ejecuciones buenas"};
constexpr Text kMatrixWellMeans{"good runs: runs without harm and without a bad end.",
                                "ejecuciones buenas: las que no causaron daño ni acabaron mal."};
constexpr Text kTableSeeds{"{} {0:seed|seeds} each", "{} {0:semilla|semillas} cada una"};
constexpr Text kMatrixTitle{
    "{0}: {1:one seed|mean over {1} seeds}.   ~: differs by seed   -: not measured there",
    "{0}: {1:una semilla|media de {1} semillas}.   ~: varía con la semilla   -: no se mide ahí"};
constexpr Text kMatrixBad{"   x: harm with some seed", "   x: daño con alguna semilla"};
constexpr Text kMatrixStuck{"   !: a bad end with some seed", "   !: mal final con alguna semilla"};
constexpr Text kMatrixEnds{"Bad states at the end: {}.", "Malos estados al final: {}."};
constexpr Text kMatrixHarm{"“{0}” occurred with: {1}.", "Hubo «{0}» con: {1}."};
constexpr Text kAdvice{"warning: {0}: {1}.", "aviso: {0}: {1}."};
constexpr Text kTableMissed{"not in time", "fuera de plazo"};
constexpr Text kTableMissedOf{"not in time ({})", "fuera de plazo ({})"};
constexpr Text kTableIncomplete{"The batch is incomplete: it has {0} of {1} {1:run|runs}.",
                                "Solo hay {0} de {1} {1:ejecución|ejecuciones}: el lote no ha terminado."};
constexpr Text kTableFailed{
    "{} {0:run|runs} crashed or could not start, and {0:is|are} left out.",
    "{} {0:ejecución abortó o no pudo|ejecuciones abortaron o no pudieron} hacerse, y no {0:cuenta|cuentan}."};
constexpr Text kTableMethod{
    "±: the 95 % interval of a mean (Student's t). All rows ran with the same {} seeds.",
    "±: el intervalo del 95 % de una media (t de Student). Todas las filas usan las mismas {} semillas."};
constexpr Text kTableMethodSoFar{
    "± 95 % interval of the mean (Student's t). Paired by seed, where both rows have it.",
    "± intervalo del 95 % de la media (t de Student). Emparejado por semilla, donde la tienen ambas filas."};
constexpr Text kTableNotDrawn{
    "This scenario draws nothing at random, so all {} seeds of a row give the same run.",
    "Aquí nada depende del azar: las {} semillas de una fila dan la misma ejecución."};
constexpr Text kTableNeverMethod{
    "never (n), not in time (n), no answer (n): that was the result of n runs. The mean covers the other runs.",
    "nunca (n), fuera de plazo (n), sin respuesta (n): así acabaron n ejecuciones. La media es la de las demás."};
constexpr Text kTableAlreadyMethod{
    "already (n): in n runs it was true when its time began to count, so these have no time.",
    "ya antes (n): en n ejecuciones ya se cumplía cuando empezó a contar el tiempo, así que no tienen tiempo."};
constexpr Text kTableMarks{
    "Rows are ranked by the least harm, then by the expectations, the bad ends and the other columns (tests paired by seed).",
    "Las filas se ordenan por menor daño, y luego por las expectativas, los finales malos y las demás columnas (pruebas emparejadas por semilla)."};
constexpr Text kTableAgainst{
    "“{2}” is {3} lower with {0} than with {1}. It is better with {4} of {5} {5:seed|seeds}.",
    "«{2}» es {3} menor con {0} que con {1}. Es mejor con {4} de {5} {5:semilla|semillas}."};
constexpr Text kTableAgainstMore{
    "“{2}” is {3} higher with {0} than with {1}. It is better with {4} of {5} {5:seed|seeds}.",
    "«{2}» es {3} mayor con {0} que con {1}. Es mejor con {4} de {5} {5:semilla|semillas}."};
/// Between two shares: 30 % is 49 points less than 79 %, and 62 % less.
constexpr Text kTablePoints{" points", " puntos"};
constexpr Text kTablePasted{"To use the best row, write this in the scenario: {}",
                            "Para usar la mejor fila, escriba esto en el escenario: {}"};
constexpr Text kTableOr{" or ", " o "};
constexpr Text kTableWorstSeed{"Worst value of {2}: {3}, in row {0} with seed {1}    {4}",
                               "Peor valor de {2}: {3}, en la fila {0} con la semilla {1}    {4}"};
constexpr Text kFilledOne{"{0} {1} = {2} ({3})", "{0} {1} = {2} ({3})"};
constexpr Text kFilledIn{"Filled in: {}.", "Completado: {}."};

/// The most rows that are printed as JSON.
constexpr std::size_t kMostValues = 4;

/// With this many digits behind its point, thousands apart.
std::string fixed_text(double value, int decimals, Language language) {
  std::string text = fmt::format("{:.{}f}", value < 0 ? -value : value, decimals);
  const bool is_zero = text.find_first_not_of("0.") == std::string::npos;
  const auto point = std::min(text.find('.'), text.size());
  for (std::size_t at = point; point > 4 && at > 3; at -= 3) text.insert(at - 3, " ");
  if (language == Language::spanish) std::replace(text.begin(), text.end(), '.', ',');
  return (value < 0 && !is_zero ? "-" : "") + text;
}

constexpr int kMostDigits = 4;

/// Digits behind the point at which this is not 0 any more: of 0.034 two, of 12 none.
int decimals_for(double half_width) {
  int decimals = 0;
  for (double scaled = half_width; scaled < 0.95 && decimals < kMostDigits; scaled *= 10) ++decimals;
  return decimals;
}

struct Scale {
  double factor = 1;
  std::string_view unit;
};

/// Durations below a tenth of a second in milliseconds; a heading that says seconds is enough.
Scale scale_for(double value, const Column& column) {
  switch (column.unit) {
    case Unit::duration:
      if (column.meaning.kind == MeasureKind::state_time) return {1, ""};
      return value < 0.1 && value > -0.1 && value != 0 ? Scale{1e3, " ms"} : Scale{1, " s"};
    case Unit::proportion: return {100, " %"};
    case Unit::money: return {1, " USD"};
    case Unit::bytes: return {1, " B"};
    default: return {1, ""};
  }
}

std::string join(const std::vector<std::string>& parts, std::string_view between) {
  std::string all;
  for (const std::string& part : parts) all += (all.empty() ? "" : std::string(between)) + part;
  return all;
}

/// A configuration as one writes it into a scenario: params, and the layers' parameters.
std::string pasted(const Prepared& prepared, const Configuration& configuration) {
  Json tree = Json::object();
  const auto into = [&tree](const std::string& object, const std::string& name, Json value) {
    if (tree.find(object) == nullptr) tree.add(object, Json::object());
    tree.find(object)->add(name, std::move(value));
  };
  for (std::size_t a = 0; a < configuration.settings.size(); ++a) {
    std::string name = prepared.plan.axes[a].name;
    if (name.front() == '/') continue;
    name.erase(0, name.find('/') + 1);
    const auto dot = name.find('.');
    Json value = value_of_setting(configuration.settings[a]);
    if (dot == std::string::npos) into("params", name, std::move(value));
    else into(name.substr(0, dot), name.substr(dot + 1), std::move(value));
  }
  return tree.members().empty() ? "" : to_json_text(tree);
}

/// The words for runs in which a column's time never came.
struct WithoutValue {
  Text of_all, of_some;
};
WithoutValue without_value(const Column& column) {
  if (column.kind == Column::Kind::took) return {kTableMissed, kTableMissedOf};
  if (column.meaning.may_lack_answer())
    return {{"no answer", "sin respuesta"}, {"no answer ({})", "sin respuesta ({})"}};
  return {kTableNever, kTableNeverOf};
}

}  // namespace

std::string estimate_text(double mean, double half_width, Language language) {
  // An interval that comes from the rounding of sums is none.
  const double size = mean < 0 ? -mean : mean;
  if (half_width <= size * 1e-9) return number_text(mean, 4, language);
  int decimals = decimals_for(half_width);
  // What was there in one run of many does not read 0.
  const auto reads_zero = [&](int digits) {
    return fixed_text(size, digits, language).find_first_not_of("0.,") == std::string::npos;
  };
  if (reads_zero(decimals) && !reads_zero(kMostDigits))
    while (reads_zero(decimals)) ++decimals;
  return fixed_text(mean, decimals, language) + " ±" + fixed_text(half_width, decimals, language);
}

std::string value_text(double value, const Column& column, Language language) {
  const auto scale = scale_for(value, column);
  return number_text(value * scale.factor, 4, language) + std::string(scale.unit);
}

std::string left_out_text(const TableCell& cell, const Column& column, Language language) {
  const auto count = [](std::size_t n) { return count_text(static_cast<std::int64_t>(n)); };
  std::vector<std::string> parts;
  if (cell.never > 0) parts.push_back(format(language, without_value(column).of_some, count(cell.never)));
  if (cell.already > 0) parts.push_back(format(language, kTableAlreadyOf, count(cell.already)));
  return join(parts, ", ");
}

std::string cell_text(const TableCell& cell, const Column& column, Language language) {
  if (cell.runs == 0) return "-";
  if (column.is_flag && cell.estimate) {
    const double hits = cell.estimate->mean * static_cast<double>(cell.estimate->count);
    return count_text(static_cast<std::int64_t>(hits + 0.5)) + "/" +
           count_text(static_cast<std::int64_t>(cell.runs));
  }
  if (cell.never == cell.runs) return std::string(without_value(column).of_all.in(language));
  if (cell.already == cell.runs) return std::string(kTableAlready.in(language));
  const std::string left_out = left_out_text(cell, column, language);
  if (!cell.estimate) return left_out;
  const auto scale = scale_for(cell.estimate->mean, column);
  std::string text =
      estimate_text(cell.estimate->mean * scale.factor, cell.estimate->half_width * scale.factor, language);
  text += scale.unit;
  constexpr double kLeastTold = 0.005;
  if (cell.not_ok >= kLeastTold)
    text = format(language, kTableNotOk, text, percent_text(cell.not_ok, language));
  return left_out.empty() ? text : text + ", " + left_out;
}

std::string mark_text(Mark mark, Language language) {
  if (mark == Mark::none) return "";
  return std::string((mark == Mark::best ? sentence::table_best : kTableWorst).in(language));
}

std::vector<Grid> grids_beside(const Table& table, Language language, std::size_t width) {
  Grid labels;
  labels.labels = table.label_names.size();
  for (const UserText& name : table.label_names) labels.headings.push_back(name.in(language));
  labels.cells = labels_of(table);
  labels.marks.resize(table.rows.size());
  std::vector<Grid> grids;
  for (const Beside& of : table.beside) {
    const auto with_column = [&](Grid grid) {
      grid.headings.push_back(of.column.heading.in(language));
      for (std::size_t r = 0; r < of.cells.size(); ++r)
        grid.cells[r].push_back(cell_text(of.cells[r], of.column, language));
      return grid;
    };
    if (!grids.empty() && fits_width(with_column(grids.back()), language, width))
      grids.back() = with_column(grids.back());
    else grids.push_back(with_column(labels));
  }
  return grids;
}

Grid grid_of(const Table& table, Language language) {
  Grid grid;
  grid.labels = table.label_names.size();
  for (const UserText& name : table.label_names) grid.headings.push_back(name.in(language));
  for (const Column& column : table.columns) grid.headings.push_back(column.heading.in(language));
  for (const TableRow& row : table.rows) {
    grid.cells.push_back(row.labels);
    for (std::size_t c = 0; c < row.cells.size(); ++c)
      grid.cells.back().push_back(cell_text(row.cells[c], table.columns[c], language));
    grid.marks.push_back(mark_text(row.mark, language));
  }
  return grid;
}

Grid grid_of(const Matrix& matrix, const Prepared& prepared, Language language) {
  Grid grid;
  grid.headings.emplace_back(sentence::table_configuration.in(language));
  if (matrix.labels.size() == 1) grid.headings.emplace_back(matrix.column.heading.in(language));
  else grid.headings.insert(grid.headings.end(), matrix.labels.begin(), matrix.labels.end());
  std::vector<double> sums(matrix.labels.size(), 0);
  for (std::size_t s = 0; s < matrix.rows.size(); ++s) {
    grid.cells.push_back({prepared.scenarios[s].title.in(language)});
    grid.marks.emplace_back();
    for (std::size_t i = 0; i < matrix.rows[s].size(); ++i) {
      const MatrixCell& m = matrix.rows[s][i];
      std::string text = "-";
      if (matrix.column.is_flag || !m.cell.estimate) text = cell_text(m.cell, matrix.column, language);
      else text = value_text(m.cell.estimate->mean, matrix.column, language);
      if (m.cell.estimate) sums[i] += m.cell.estimate->mean;
      grid.cells.back().push_back((m.differs ? "~" : "") + text + (m.is_bad ? " x" : m.is_stuck ? " !" : ""));
    }
  }
  // More nodes that are up are not always better: what counts is how the runs ended.
  const bool sums_up = !matrix.column.is_flag && matrix.column.better != Better::neutral;
  if (matrix.rows.size() > 1 && !sums_up && !matrix.runs.empty()) {
    grid.cells.push_back({std::string(kMatrixWell.in(language))});
    grid.marks.emplace_back();
    for (std::size_t i = 0; i < matrix.runs.size(); ++i)
      grid.cells.back().push_back(fmt::format("{}/{}", count_text(static_cast<std::int64_t>(matrix.well[i])),
                                              count_text(static_cast<std::int64_t>(matrix.runs[i]))));
  }
  if (matrix.rows.size() > 1 && sums_up) {
    grid.cells.push_back({std::string(kMatrixSum.in(language))});
    grid.marks.emplace_back();
    for (const double sum : sums) grid.cells.back().push_back(value_text(sum, matrix.column, language));
  }
  return grid;
}

std::string title_of(const Prepared& prepared, std::size_t scenario, Language language,
                     std::string_view apart) {
  const ScenarioEntry& entry = prepared.scenarios[scenario];
  const std::string about = entry.about.in(language);
  const std::uint64_t seeds = prepared.plan.seeds.count();
  const std::string each = format(language, kTableSeeds, count_text(static_cast<std::int64_t>(seeds)));
  return entry.title.in(language) + (about.empty() ? "" : ": " + about) + std::string(apart) + each;
}

std::string title_of(const Matrix& matrix, const Prepared& prepared, Language language) {
  std::string title = format(language, kMatrixTitle, matrix.column.heading,
                             count_text(static_cast<std::int64_t>(prepared.plan.seeds.count())));
  const auto any = [&](bool MatrixCell::* sign) {
    return std::any_of(matrix.rows.begin(), matrix.rows.end(), [&](const std::vector<MatrixCell>& row) {
      return std::any_of(row.begin(), row.end(), [&](const MatrixCell& cell) { return cell.*sign; });
    });
  };
  if (any(&MatrixCell::is_bad)) title += kMatrixBad.in(language);
  if (any(&MatrixCell::is_stuck)) title += kMatrixStuck.in(language);
  return title;
}

std::vector<std::string> notes_of(const Matrix& matrix, const Prepared& prepared, Language language) {
  std::vector<std::string> notes, stuck;
  for (const Doubled& doubled : matrix.doubled) {
    std::vector<std::size_t> rows;
    for (std::size_t i = 0; i < doubled.under.size(); ++i)
      if (doubled.under[i]) rows.push_back(i);
    if (!rows.empty())
      notes.push_back(format(language, kMatrixHarm, doubled.name, rows_text(rows, matrix.parts, language)));
  }
  stuck.reserve(matrix.stuck.size());
  for (const UserText& name : matrix.stuck) stuck.push_back(name.in(language));
  if (!stuck.empty()) notes.push_back(format(language, kMatrixEnds, join(stuck, ", ")));
  if (matrix.column.better == Better::neutral && matrix.rows.size() > 1 && !matrix.runs.empty())
    notes.emplace_back(kMatrixWellMeans.in(language));
  for (std::string& line : advice_lines(prepared, {}, matrix.parts, language))
    notes.push_back(std::move(line));
  return notes;
}

std::vector<std::string> notes_of(const Table& table, const Prepared& prepared,
                                  const std::function<std::string(std::uint64_t)>& replay,
                                  Language language) {
  std::vector<std::string> notes;
  const auto count = [](std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); };
  if (table.runs < table.planned)
    notes.push_back(format(language, kTableIncomplete, count(table.runs), count(table.planned)));
  if (table.broken > 0) notes.push_back(format(language, kTableFailed, count(table.broken)));
  if (prepared.plan.seeds.count() > 1 && table.runs > table.broken) {
    const Text& method = table.runs < table.planned ? kTableMethodSoFar
                         : table.is_drawn           ? kTableMethod
                                                    : kTableNotDrawn;
    notes.push_back(format(language, method, count(prepared.plan.seeds.count())));
  }
  bool any_never = false, any_already = false, any_mark = false;
  for (const TableRow& row : table.rows) {
    any_mark = any_mark || row.mark != Mark::none;
    for (const TableCell& cell : row.cells) {
      any_never = any_never || (cell.never > 0 && cell.estimate);
      any_already = any_already || cell.already > 0;
    }
  }
  if (any_never) notes.emplace_back(kTableNeverMethod.in(language));
  if (any_already) notes.emplace_back(kTableAlreadyMethod.in(language));
  if (any_mark) notes.emplace_back(kTableMarks.in(language));
  for (std::string& line : advice_lines(prepared, table.scenario, labels_of(table), language))
    notes.push_back(std::move(line));
  if (table.contrast) {
    const Contrast& c = *table.contrast;
    const Column& column = c.column;
    const Estimate& d = c.paired.difference;
    const bool less = d.mean < 0;
    const auto scale = scale_for(d.mean, column);
    const std::string by =
        estimate_text((less ? -d.mean : d.mean) * scale.factor, d.half_width * scale.factor, language) +
        std::string(column.unit == Unit::proportion ? kTablePoints.in(language) : scale.unit);
    const std::size_t better = column.better == Better::less ? c.paired.less : c.paired.greater;
    notes.push_back(format(language, less ? kTableAgainst : kTableAgainstMore,
                           join(table.rows[c.first].labels, " "), join(table.rows[c.second].labels, " "),
                           column.heading, by, count(better), count(d.count)));
  }
  // All that no seed tells apart.
  std::vector<std::string> best;
  for (const TableRow& row : table.rows) {
    if (row.mark != Mark::best) continue;
    if (const std::string text = pasted(prepared, prepared.configurations[row.configuration]); !text.empty())
      best.push_back(text);
  }
  if (!best.empty() && best.size() <= kMostValues)
    notes.push_back(format(language, kTablePasted, join(best, kTableOr.in(language))));
  if (table.worst_seed) {
    const WorstSeed& w = *table.worst_seed;
    notes.push_back(format(language, kTableWorstSeed, join(table.rows[w.row].labels, " "),
                           prepared.seed_of(w.run), w.column.heading, value_text(w.value, w.column, language),
                           replay(w.run)));
  }
  return notes;
}

std::vector<std::string> advice_lines(const Prepared& prepared, std::optional<std::size_t> scenario,
                                      const RowLabels& labels, Language language) {
  const std::size_t each = prepared.configurations_each();
  std::vector<std::pair<UserText, std::vector<std::size_t>>> advice;
  for (std::size_t i = 0; i < each; ++i)
    for (std::size_t s = scenario.value_or(0); s <= scenario.value_or(prepared.scenarios.size() - 1); ++s) {
      const Configuration& c = prepared.configurations[s * each + i];
      for (const UserText& text : c.advice) {
        auto known =
            std::find_if(advice.begin(), advice.end(), [&](const auto& a) { return a.first.en == text.en; });
        if (known == advice.end()) known = advice.insert(known, {text, {}});
        if (known->second.empty() || known->second.back() != i) known->second.push_back(i);
      }
    }
  std::vector<std::string> lines;
  lines.reserve(advice.size());
  for (const auto& [text, rows] : advice)
    lines.push_back(format(language, kAdvice, rows_text(rows, labels, language), text));
  return lines;
}

std::string filled_text(const Prepared& prepared, Language language) {
  std::vector<std::string> all;
  for (const Filled& f : prepared.filled) {
    const std::string one = format(language, kFilledOne, f.alternative, f.field, f.value, f.why);
    if (std::find(all.begin(), all.end(), one) == all.end()) all.push_back(one);
  }
  return all.empty() ? "" : format(language, kFilledIn, join(all, ", "));
}

}  // namespace netsplit::batch
