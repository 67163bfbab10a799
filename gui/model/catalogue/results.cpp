#include "gui/model/catalogue/results.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/answer.hpp"
#include "sim/batch/figure.hpp"
#include "sim/batch/replay.hpp"
#include "sim/batch/table_words.hpp"
#include "sim/clusters/advice/page/verdict.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/results_answer.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kTookHelp{"time from the start of its window until this held: {}",
                         "cuánto tardó en cumplirse desde que se abrió su ventana: {}"};
constexpr Text kHeldHelp{"in how many runs this held: {}", "en cuántas ejecuciones se cumplió: {}"};
constexpr Text kFailedHelp{"the share of the operations of {} that failed or were never answered",
                           "la parte de las operaciones de {} que fallaron o nunca tuvieron respuesta"};
constexpr Text kAsStatedHelp{"runs in which every result was as expected",
                             "ejecuciones con todos los resultados según lo previsto"};
constexpr Text kPointsHelp{"points earned by the expectations", "puntos ganados por las expectativas"};
constexpr Text kEventsHelp{"how many events the run had", "cuántos eventos tuvo la ejecución"};
constexpr Text kRunsAndNever{"{} {0:run|runs}; in {} it never happened",
                             "{} {0:ejecución|ejecuciones}; en {} no ocurrió nunca"};
constexpr Text kRunsAndExtremes{"{} {0:run|runs}, from {} to {}", "{} {0:ejecución|ejecuciones}, de {} a {}"};
constexpr Text kIsBest{"★ with these seeds, nothing in this column is clearly better",
                       "★ con estas semillas, nada en esta columna es claramente mejor"};
constexpr Text kIsWorst{"▲ with these seeds, nothing in this column is clearly worse",
                        "▲ con estas semillas, nada en esta columna es claramente peor"};
constexpr Text kBest{"★ best", "★ mejor"};
constexpr Text kWorst{"▲ worst", "▲ peor"};
constexpr Text kMarkHelp{
    "Rows are ranked by the least harm, then by the expectations, the bad ends and the other columns.",
    "Las filas se ordenan por menor daño, y luego por las expectativas, los finales malos y las demás columnas."};
constexpr Text kLabelHelp{"settings: {}", "ajustes: {}"};
constexpr Text kMark{"mark", "marca"};
constexpr Text kSymbols{"★ among the best of its column, ▲ among the worst, with these seeds.",
                        "★ entre los mejores de su columna, ▲ entre los peores, con estas semillas."};
constexpr Text kDiffers{"~ varies with the seed", "~ varía según la semilla"};
constexpr Text kIsBad{"x harm with some seed", "x daño con alguna semilla"};
constexpr Text kIsStuck{"! a problem remained at the end, with some seed",
                        "! quedaba un problema al final, con alguna semilla"};
constexpr Text kSumHelp{"of all rows above", "de todas las filas de arriba"};
constexpr Text kFinished{"finished", "terminó"};
constexpr Text kOutOfEvents{"hit event limit", "límite de eventos"};
constexpr Text kCheckFailed{"aborted", "abortó"};
constexpr Text kNotMade{"could not run", "no pudo ejecutarse"};
constexpr Text kMoreWrong{"{} and {} more", "{} y {} más"};

/// Behind all that has a value.
constexpr double kNever = 1e300, kUnknown = 2e300;
constexpr std::size_t kHeadingWidth = 11;  // columns
/// Failed CHECKs that are kept with their text.
constexpr std::size_t kMostFailures = 100'000;

std::string lines(std::string_view heading, std::size_t width = kHeadingWidth) {
  std::string all;
  for (const std::string& line : batch::heading_lines(heading, width))
    all += (all.empty() ? "" : "\n") + printable(line);
  return all;
}

std::string claim_text(const batch::ExpectationEntry& entry) {
  return (entry.name.empty() ? "" : entry.name + ": ") + entry.mode + " " + entry.claim;
}

/// Explains a column to who has only its heading.
std::string help_of(const batch::Column& column, const batch::Prepared& prepared, std::size_t scenario,
                    Language language) {
  std::string text;
  const batch::Configuration& first = prepared.configurations[scenario * prepared.configurations_each()];
  const auto claim = [&] {
    const bool known = column.number >= 1 && column.number <= first.expectations.size();
    return known ? claim_text(first.expectations[column.number - 1]) : column.key;
  };
  switch (column.kind) {
    case batch::Column::Kind::measure: {
      const auto known = prepared.measure_by_name.find(column.of);
      if (known != prepared.measure_by_name.end()) text = prepared.measures[known->second].help.in(language);
      break;
    }
    case batch::Column::Kind::took: text = format(language, kTookHelp, claim()); break;
    case batch::Column::Kind::held: text = format(language, kHeldHelp, claim()); break;
    case batch::Column::Kind::failed: text = format(language, kFailedHelp, column.of); break;
    case batch::Column::Kind::as_stated: text = kAsStatedHelp.in(language); break;
    case batch::Column::Kind::points: text = kPointsHelp.in(language); break;
    case batch::Column::Kind::events: text = kEventsHelp.in(language); break;
  }
  return printable(column.key) + (text.empty() ? "" : "\n" + printable(text));
}

double order_of(const batch::TableCell& cell) {
  if (cell.runs == 0) return kUnknown;
  return cell.estimate ? cell.estimate->mean : kNever;
}

std::string runs_text(const batch::TableCell& cell, const batch::Column& column, Language language) {
  if (cell.runs == 0) return "";
  const std::string runs = count_text(static_cast<std::int64_t>(cell.runs));
  if (cell.never > 0)
    return format(language, kRunsAndNever, runs, count_text(static_cast<std::int64_t>(cell.never)));
  if (!cell.estimate || column.is_flag) return "";
  return format(language, kRunsAndExtremes, runs, batch::value_text(cell.estimate->least, column, language),
                batch::value_text(cell.estimate->most, column, language));
}

ResultCell cell_of(const batch::TableCell& cell, const batch::Column& column, Language language) {
  ResultCell shown{batch::cell_text(cell, column, language), ResultCell::Tone::plain, order_of(cell),
                   runs_text(cell, column, language)};
  if (!cell.is_best && !cell.is_worst) return shown;
  shown.tone = cell.is_best ? ResultCell::Tone::best : ResultCell::Tone::worst;
  shown.text = (cell.is_best ? "★ " : "▲ ") + shown.text;
  const Text& help = cell.is_best ? kIsBest : kIsWorst;
  shown.help += (shown.help.empty() ? "" : "\n") + std::string(help.in(language));
  return shown;
}

ResultCell mark_of(batch::Mark mark, Language language) {
  if (mark == batch::Mark::none) return {"", ResultCell::Tone::plain, 1, ""};
  const bool best = mark == batch::Mark::best;
  return {std::string((best ? kBest : kWorst).in(language)),
          best ? ResultCell::Tone::best : ResultCell::Tone::worst, best ? 0.0 : 2.0,
          std::string(kMarkHelp.in(language))};
}

/// Labels are sorted as the plan has their values: "2s" before "10s".
std::size_t first_with(const batch::Table& table, std::size_t label, const std::string& text) {
  const auto found = std::find_if(table.rows.begin(), table.rows.end(),
                                  [&](const batch::TableRow& row) { return row.labels[label] == text; });
  return static_cast<std::size_t>(found - table.rows.begin());
}

ResultTable shown(const batch::Table& table, const batch::Prepared& prepared, Language language) {
  ResultTable result;
  result.title = printable(batch::title_of(prepared, table.scenario, language));
  result.labels = table.label_names.size();
  for (const UserText& name : table.label_names)
    result.columns.push_back(
        {lines(name.in(language)), printable(format(language, kLabelHelp, name.in(language)))});
  const auto add_column = [&](const batch::Column& column) {
    result.columns.push_back(
        {lines(column.heading.in(language)), help_of(column, prepared, table.scenario, language)});
  };
  for (const batch::Column& column : table.columns) add_column(column);
  result.columns.push_back({std::string(kMark.in(language)), std::string(kMarkHelp.in(language))});
  for (const batch::Beside& beside : table.beside) add_column(beside.column);
  bool any_symbol = false;
  for (const batch::TableRow& row : table.rows) {
    ResultRow& into = result.rows.emplace_back();
    into.configuration = row.configuration;
    for (std::size_t l = 0; l < row.labels.size(); ++l)
      into.cells.push_back({printable(row.labels[l]), ResultCell::Tone::plain,
                            static_cast<double>(first_with(table, l, row.labels[l])), ""});
    for (std::size_t c = 0; c < row.cells.size(); ++c) {
      into.cells.push_back(cell_of(row.cells[c], table.columns[c], language));
      any_symbol = any_symbol || into.cells.back().tone != ResultCell::Tone::plain;
    }
    into.cells.push_back(mark_of(row.mark, language));
    for (const batch::Beside& beside : table.beside)
      into.cells.push_back(cell_of(beside.cells[result.rows.size() - 1], beside.column, language));
  }
  if (any_symbol) result.notes.emplace_back(kSymbols.in(language));
  const auto replay = [&](std::uint64_t row) { return batch::replay_line("./netsplit", prepared, row); };
  for (const std::string& note : batch::notes_of(table, prepared, replay, language))
    result.notes.push_back(printable(note));
  if (const std::string filled = batch::filled_text(prepared, language); !filled.empty())
    result.notes.push_back(printable(filled));
  return result;
}

ResultCell matrix_cell(const batch::MatrixCell& cell, std::string text, Language language) {
  ResultCell result{std::move(text), ResultCell::Tone::plain, order_of(cell.cell), ""};
  const auto add = [&](const Text& help) {
    result.help += (result.help.empty() ? "" : "\n") + std::string(help.in(language));
  };
  if (cell.differs) add(kDiffers);
  if (cell.is_bad) {
    result.tone = ResultCell::Tone::bad;
    add(kIsBad);
  } else if (cell.is_stuck) {
    result.tone = ResultCell::Tone::stuck;
    add(kIsStuck);
  }
  return result;
}

ResultTable shown(const batch::Matrix& matrix, const batch::Prepared& prepared, Language language) {
  ResultTable result;
  const batch::Grid grid = batch::grid_of(matrix, prepared, language);
  result.title = printable(batch::title_of(matrix, prepared, language));
  result.columns.push_back({printable(grid.headings.front()), ""});
  for (std::size_t c = 0; c < matrix.labels.size(); ++c)
    result.columns.push_back({lines(matrix.labels[c]), printable(matrix.labels[c])});
  for (std::size_t r = 0; r < grid.cells.size(); ++r) {
    ResultRow& row = result.rows.emplace_back();
    const bool is_scenario = r < matrix.rows.size();
    if (is_scenario) row.configuration = r * prepared.configurations_each();
    row.cells.push_back({printable(grid.cells[r].front()), ResultCell::Tone::plain, static_cast<double>(r),
                         is_scenario ? "" : std::string(kSumHelp.in(language))});
    for (std::size_t c = 1; c < grid.cells[r].size(); ++c)
      row.cells.push_back(is_scenario ? matrix_cell(matrix.rows[r][c - 1], grid.cells[r][c], language)
                                      : ResultCell{grid.cells[r][c], ResultCell::Tone::plain, 0, ""});
  }
  for (const std::string& note : batch::notes_of(matrix, prepared, language))
    result.notes.push_back(printable(note));
  return result;
}

}  // namespace

std::shared_ptr<const Results> Results::read(const std::string& path, Language language,
                                             const LoadedPrograms& programs) {
  const std::shared_ptr<Results> results(new Results);
  results->path_ = path;
  results->language_ = language;
  results->prepared_ =
      std::make_unique<const batch::Prepared>(batch::stored_batch(path, registry_with(programs)));
  const batch::Store store(path, *results->prepared_, {.read_only = true});
  results->read_tables(store);
  results->read_runs(store);
  results->read_oddities(store);
  return results;
}

void Results::read_tables(const batch::Store& store) {
  std::vector<batch::Table> tables;
  tables.reserve(prepared_->scenarios.size());
  for (std::size_t s = 0; s < prepared_->scenarios.size(); ++s) {
    tables.push_back(batch::make_default_table(*prepared_, store, s, language_));
    const batch::Table& table = tables.back();
    names_.push_back(printable(prepared_->scenarios[s].title.in(language_)));
    columns_.push_back(table.columns);
    tables_.push_back(shown(table, *prepared_, language_));
    figures_.push_back(batch::figure({table}, *prepared_, language_));
  }
  const std::vector<std::string> answer = read_answer(tables, store);
  const auto put_first = [&](std::vector<std::string>& notes) {
    notes.insert(notes.begin(), answer.begin(), answer.end());
  };
  if (prepared_->scenarios.size() < 2) return put_first(tables_.front().notes);
  const batch::Matrix matrix =
      batch::make_matrix(*prepared_, store, batch::default_cell(*prepared_, store), language_);
  matrix_ = shown(matrix, *prepared_, language_);
  put_first(matrix_->notes);
}

std::vector<std::string> Results::read_answer(const std::vector<batch::Table>& tables,
                                              const batch::Store& store) {
  const advice::ResultsAnswer answer =
      advice::answer_results(*prepared_, store, tables, language_, "./netsplit");
  if (answer.advice) {
    const advice::Advice& made = *answer.advice;
    advice_ = {matrix_picture(made, *prepared_, language_),
               advice_text(made, *prepared_, "./netsplit", language_)};
    best_ = made.rows[made.focus].candidate.configurations.front();
    const advice::Wording words(made, language_);
    std::vector lines{printable(present_verdict(made, language_)), printable(words.headline())};
    std::erase(lines, "");
    return lines;
  }
  if (answer.winner) best_ = answer.winner->row;
  std::vector<std::string> lines;
  if (!answer.text.empty()) lines.push_back(printable(answer.text));
  for (const batch::AnswerNote& note : answer.notes) lines.push_back(printable(note.line()));
  return lines;
}

void Results::read_runs(const batch::Store& store) {
  const std::uint64_t seeds = prepared_->plan.seeds.count();
  for (const batch::RunFacts& facts : store.runs())
    if (facts.id < planned()) runs_.push_back({facts, prepared_->plan.seeds.first + facts.id % seeds, 0, 0});
  failures_ = store.failures(kMostFailures);
  std::size_t most = 0;
  for (const batch::Configuration& configuration : prepared_->configurations)
    most = std::max(most, configuration.expectations.size());
  for (std::size_t number = 1; number <= most; ++number) {
    auto run = runs_.begin();
    // Both are in the order of the plan.
    for (const batch::StoredVerdict& verdict : store.verdicts(number)) {
      while (run != runs_.end() && run->facts.id < verdict.run) ++run;
      if (run == runs_.end()) break;
      if (verdict.entry.as_stated || run->facts.id != verdict.run) continue;
      if (run->wrongs++ == 0) run->wrong = static_cast<std::uint16_t>(number);
    }
  }
}

void Results::read_oddities(const batch::Store& store) {
  for (std::size_t s = 0; s < columns_.size(); ++s)
    for (std::size_t c = 0; c < columns_[s].size(); ++c) {
      const batch::Column& column = columns_[s][c];
      if (column.better == Better::neutral || column.is_flag) continue;
      const std::vector<batch::Reading> readings = batch::read_column(column, *prepared_, store);
      for (std::size_t k = 0; k < prepared_->configurations.size(); ++k) {
        if (prepared_->configurations[k].scenario != s) continue;
        const std::uint64_t seeds = prepared_->plan.seeds.count();
        const auto before = [](const batch::Reading& reading, std::uint64_t id) { return reading.run < id; };
        const auto first = std::lower_bound(readings.begin(), readings.end(), k * seeds, before);
        const auto last = std::lower_bound(first, readings.end(), (k + 1) * seeds, before);
        note_oddities(column, c, {first, last});
      }
    }
}

void Results::note_oddities(const batch::Column& column, std::size_t number,
                            std::span<const batch::Reading> readings) {
  std::vector<double> values;
  for (const batch::Reading& reading : readings)
    if (reading.value) values.push_back(*reading.value);
  if (values.size() < 3) return;
  std::sort(values.begin(), values.end());
  const double median = values[values.size() / 2], range = values.back() - values.front();
  if (range <= 0) return;
  for (const batch::Reading& reading : readings) {
    if (!reading.value) continue;
    const double worse = column.better == Better::less ? *reading.value - median : median - *reading.value;
    const auto run = std::lower_bound(runs_.begin(), runs_.end(), reading.run,
                                      [](const ResultRun& r, std::uint64_t id) { return r.facts.id < id; });
    if (run == runs_.end() || run->facts.id != reading.run || worse / range <= run->oddity) continue;
    run->oddity = worse / range;
    run->odd_column = number;
    run->odd_value = *reading.value;
  }
}

std::string Results::oddity_of(const ResultRun& run) const {
  if (run.oddity <= 0) return "";
  const batch::Column& column = columns_[prepared_->configuration_of(run.facts.id).scenario][run.odd_column];
  return column.heading.in(language_) + " " + batch::value_text(run.odd_value, column, language_);
}

Results::Range Results::runs_of(std::size_t configuration) const {
  const std::uint64_t seeds = prepared_->plan.seeds.count();
  const auto before = [](const ResultRun& run, std::uint64_t id) { return run.facts.id < id; };
  const auto first = std::lower_bound(runs_.begin(), runs_.end(), configuration * seeds, before);
  const auto last = std::lower_bound(first, runs_.end(), (configuration + 1) * seeds, before);
  return {static_cast<std::size_t>(first - runs_.begin()), static_cast<std::size_t>(last - runs_.begin())};
}

std::string Results::name_of(std::size_t configuration) const {
  const std::size_t scenario = prepared_->configurations[configuration].scenario;
  std::string name = names_[scenario];
  for (const ResultRow& row : tables_[scenario].rows) {
    if (row.configuration != configuration) continue;
    for (std::size_t l = 0; l < tables_[scenario].labels; ++l) name += ", " + row.cells[l].text;
  }
  return name;
}

std::string Results::ending_of(const ResultRun& run) const {
  const auto of = [&](const Text& text) { return std::string(text.in(language_)); };
  switch (run.facts.ending) {
    case batch::Row::Ending::finished: return of(kFinished);
    case batch::Row::Ending::out_of_events: return of(kOutOfEvents);
    case batch::Row::Ending::check_failed: return of(kCheckFailed);
    case batch::Row::Ending::not_made: return of(kNotMade);
  }
  return "";
}

std::string Results::failure_of(const ResultRun& run) const {
  if (!batch::tells(run.facts.ending)) {
    const auto found =
        std::lower_bound(failures_.begin(), failures_.end(), run.facts.id,
                         [](const batch::StoredFailure& f, std::uint64_t id) { return f.run < id; });
    const bool known = found != failures_.end() && found->run == run.facts.id;
    return known ? printable(found->what) : "";
  }
  if (run.wrong == 0) return "";
  const auto& expectations = prepared_->configuration_of(run.facts.id).expectations;
  if (run.wrong > expectations.size()) return "";
  const batch::ExpectationEntry& entry = expectations[run.wrong - 1U];
  const std::string name = printable(entry.name.empty() ? entry.mode + " " + entry.claim : entry.name);
  return run.wrongs == 1 ? name : format(language_, kMoreWrong, name, run.wrongs - 1);
}

Draft Results::draft_of(std::uint64_t row) const {
  const std::size_t scenario = prepared_->configuration_of(row).scenario;
  return Draft(prepared_->plan.scenarios[scenario].path, prepared_->scenarios[scenario].tree,
               prepared_->overrides_of(row), prepared_->plan.limits);
}

std::string Results::command_of(std::uint64_t row) const {
  return batch::replay_line("./netsplit", *prepared_, row);
}

std::optional<SimTime> first_failure(const Recording& recording) {
  if (recording.failure) return recording.failure->time;
  if (!recording.is_over) return {};
  // The one that a list of runs names: the first of the file.
  for (const Judgement& judgement : recording.judgements)
    if (!judgement.as_stated) return judgement.decided.value_or(judgement.closed.value_or(recording.until));
  return {};
}

}  // namespace netsplit::gui
