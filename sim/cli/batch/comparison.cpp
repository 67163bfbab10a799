#include "sim/cli/batch/comparison.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/assumptions.hpp"
#include "sim/batch/goal.hpp"
#include "sim/batch/replay.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/clusters/advice/matrix_picture.hpp"
#include "sim/clusters/advice/page/page.hpp"
#include "sim/clusters/advice/page/study_chart.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/results_answer.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

/// Matrices and details are wider than other pages.
constexpr std::size_t kTableWidth = 100;

constexpr Text kCompareMeans{"Each row is {0:one run|the mean of {0} runs}.{1}\n\n",
                             "Cada fila es {0:una ejecución|la media de {0} ejecuciones}.{1}\n\n"};
constexpr Text kCompareHarmFirst{" Rows with fewer kinds of harm come first.",
                                 " Van primero las más seguras."};
constexpr Text kCompareAllOf{"All measures of “{}”:", "Todas las medidas de «{}»:"};

/// Wraps a text to the width of a page. Lines after the first begin with `indent`.
std::string page_lines(const std::string& text, const std::string& indent) {
  return fmt::format("{}\n",
                     fmt::join(lines_within(printable(text), kPageWidth - indent.size()), "\n" + indent));
}

/// In lines of the terminal's width; a command at its end, to be copied, has a line of its own.
std::string wrapped_note(const std::string& note, const std::string& command = "") {
  const auto at = command.empty() ? std::string::npos : note.find(command);
  if (at != std::string::npos)
    return wrapped_note(note.substr(0, note.find_last_not_of(' ', at - 1) + 1)) + "    " + command + "\n";
  return fmt::format("{}\n", fmt::join(lines_within(note, kTableWidth), "\n"));
}

/// A title in lines of the terminal's width, where it can be between the marks that it explains: three
/// spaces apart.
std::string matrix_title(const std::string& title) {
  constexpr std::string_view kApart = "   ";
  std::string text, line;
  for (std::size_t at = 0; at < title.size();) {
    const auto end = std::min(title.find(kApart, at), title.size());
    const std::string part = title.substr(at, end - at);
    if (!line.empty() && display_width(line) + kApart.size() + display_width(part) > kTableWidth) {
      text += wrapped_note(line);
      line.clear();
    }
    line += std::string(line.empty() ? "" : kApart) + part;
    at = end + kApart.size();
  }
  return text + wrapped_note(line);
}

/// Markdown that shows this text. The command in it is marked as code, so that it can be copied.
std::string in_markdown(const std::string& text, const std::string& command = "") {
  const std::string shown = printable(text);
  const auto at = command.empty() ? std::string::npos : shown.find(command);
  if (at == std::string::npos) return markdown_text(shown);
  return markdown_text(shown.substr(0, at)) + markdown_code(command) +
         markdown_text(shown.substr(at + command.size()));
}

/// Says how many runs are behind each row.
std::string means_line(const batch::Table& table, Language language) {
  const auto [least, most] =
      std::minmax_element(table.rows.begin(), table.rows.end(),
                          [](const auto& a, const auto& b) { return a.caution.runs < b.caution.runs; });
  std::string runs = count_text(static_cast<std::int64_t>(most->caution.runs));
  if (least->caution.runs < most->caution.runs)
    runs.insert(0, count_text(static_cast<std::int64_t>(least->caution.runs)) + "–");
  const bool has_harm = std::any_of(table.rows.begin(), table.rows.end(),
                                    [](const auto& row) { return !row.caution.harms.empty(); });
  return format(language, kCompareMeans, runs, has_harm ? kCompareHarmFirst.in(language) : "");
}

Json row_json(const batch::Table& table, std::size_t r, const batch::Prepared& prepared) {
  const batch::TableRow& row = table.rows[r];
  Json columns = Json::object(), harms = Json::array();
  for (const batch::RankedColumn& in : table.ranked) {
    const auto& estimate = in.cells[r].estimate;
    columns.add(in.column.key, {{"mean", estimate ? Json(estimate->mean) : Json()},
                                {"half-width", estimate ? Json(estimate->half_width) : Json()},
                                {"never", in.cells[r].never}});
  }
  for (const std::uint32_t measure : row.caution.harms) harms.push(prepared.measures[measure].name);
  return {{"scenario", prepared.scenarios[table.scenario].name},
          {"label", fmt::format("{}", fmt::join(row.labels, " "))},
          {"runs", row.caution.runs},
          {"harm", harms},
          {"bad-ends", row.caution.bad_ends()},
          {"historical", row.caution.contestant.is_historical},
          {"columns", columns}};
}

}  // namespace

Comparison::Comparison(const batch::Prepared& prepared, const batch::Store& store, const Terminal& terminal,
                       std::string head)
    : prepared_(prepared), store_(store), terminal_(terminal), head_(std::move(head)) {}

bool Comparison::recommends() const {
  if (!advice_) return false;
  const advice::Study& study = advice_->study;
  if (!study.are_files_safe) return advice_->is_recommended();
  const bool has_verdict = advice::rules_of(study).has_resolver;
  return *study.are_files_safe && advice_->finding != advice::Finding::incomplete &&
         (!has_verdict || advice_->is_recommended() || advice_->finding == advice::Finding::untested);
}

std::vector<batch::Table> Comparison::tables_with(const std::vector<batch::Column>& chosen,
                                                  bool with_constraints) const {
  std::vector<batch::Table> tables;
  for (std::size_t s = 0; s < prepared_.scenarios.size(); ++s) {
    std::vector<batch::Column> columns = chosen;
    if (with_constraints && !chosen.empty())
      for (batch::Column& column : batch::constraint_columns(prepared_, store_, s))
        if (!std::ranges::contains(chosen, column.key, &batch::Column::key))
          columns.push_back(std::move(column));
    if (chosen.empty() && !required_.empty()) columns = batch::default_columns(prepared_, store_, s);
    // These come early, so that the short table has them.
    for (const batch::Column& column : required_) {
      if (!std::ranges::contains(columns, column.key, &batch::Column::key)) columns.push_back(column);
      std::stable_partition(columns.begin(), columns.end(),
                            [&](const batch::Column& other) { return other.key == column.key; });
    }
    tables.push_back(columns.empty()
                         ? batch::make_default_table(prepared_, store_, s, terminal_.language, kTableWidth)
                         : batch::make_table(prepared_, store_, s, columns, terminal_.language));
  }
  return tables;
}

Json Comparison::json() const {
  Json all{{"format", 1},
           {"netsplit", prepared_.version},
           {"runs", store_.runs().size()},
           {"planned-runs", prepared_.rows()}};
  if (advice_) {
    const bool has_batch = advice_->runs > 0 || !advice_->is_searched;
    std::uint64_t events = advice_->search_events;
    for (const batch::RunFacts& run : store_.runs()) events += static_cast<std::uint64_t>(run.events);
    if (!has_batch) all.add("runs", advice_->search_runs);
    all.add("further-runs", has_batch ? advice_->search_runs : 0).add("events", events);
    const Json own = advice::advice_json(*advice_, prepared_, terminal_.program, terminal_.language);
    for (const JsonMember& member : own.members()) all.add(member.key, member.value);
    return all;
  }
  Json notes = Json::array(), rows = Json::array();
  for (const batch::AnswerNote& note : answer_notes_) notes.push(note.line());
  for (const batch::Table& table : tables_)
    for (std::size_t r = 0; r < table.rows.size(); ++r) rows.push(row_json(table, r, prepared_));
  all.add("recommended", winner_ && winner_->is_recommended ? Json(winner_->label) : Json());
  all.add("best", winner_ ? Json(winner_->label) : Json())
      .add("answer", answer_)
      .add("notes", notes)
      .add("rows", rows);
  return all;
}

void Comparison::make_tables(const std::string& keys, const ComparisonSpec& own, const ComparisonGoal& goal) {
  const Language language = terminal_.language;
  Problems problems;
  required_ = batch::columns_of(goal.columns, prepared_, problems);
  auto chosen = batch::columns_of(keys, prepared_, problems);
  for (std::size_t c = 0; keys.empty() && c < own.columns.size(); ++c)
    for (batch::Column& column : batch::columns_of(own.columns[c].first, prepared_, problems)) {
      if (!own.columns[c].second.empty()) column.heading = own.columns[c].second;
      chosen.push_back(std::move(column));
    }
  // The author's table shows what each variant gives and costs. Such variants are not rivals.
  const bool is_unranked =
      keys.empty() && goal.cost.empty() && !own.columns.empty() && prepared_.plan.axes.empty();
  if (!keys.empty() || !advice::study_of(prepared_.plan)) tables_ = tables_with(chosen, !is_unranked);
  if (!tables_.empty() && !own.base.empty() && prepared_.plan.variants.size() > 1)
    for (batch::TableRow& row : tables_.front().rows)
      if (!row.labels.empty() && row.labels.front() == kBaseVariant)
        row.labels.front() = own.base.in(language);
  if (is_unranked && !tables_.empty()) {
    overview_ = batch::unranked_overview(tables_.front(), prepared_, language);
    return;
  }
  if (advice_) return;
  advice::ResultsAnswer answer =
      advice::answer_results(prepared_, store_, tables_, language, terminal_.program);
  advice_ = std::move(answer.advice);
  winner_ = std::move(answer.winner);
  answer_ = std::move(answer.text);
  answer_notes_ = std::move(answer.notes);
  if (!goal.cost.empty()) choose_cheapest(goal.cost);
  if (tables_.size() == 1 && !advice_)
    overview_ = batch::overview_of(tables_.front(), prepared_, language, !chosen.empty());
}

void Comparison::test_assumptions(const std::string& keys, const ComparisonSpec& own,
                                  const ComparisonGoal& goal, const RunAll& run_all) {
  const std::vector<batch::Assumption> assumptions = batch::assumptions_of(prepared_);
  if (advice_ || !winner_ || assumptions.empty()) return;
  const std::vector<std::size_t> rows = batch::rows_of_two_best(winner_->row, tables_, prepared_);
  for (const batch::Assumption& assumed : assumptions)
    for (const Duration value : {assumed.value * 3, assumed.value / 2}) {
      const batch::Assumption tried{assumed.name, value};
      const batch::Prepared trial = batch::with_assumption(prepared_, rows, tried);
      batch::Store store("", trial);
      if (!run_all(trial, store)) return;
      Comparison other(trial, store, terminal_, "");
      other.make_tables(keys, own, goal);
      const auto& winner = other.winner_;
      if (winner && rows[winner->row] == winner_->row) continue;
      const std::string rival =
          winner ? batch::name_of_row(rows[winner->row], tables_, prepared_, terminal_.language) : "";
      answer_ += batch::trial_text({assumed, tried, rival}, terminal_.language);
      break;
    }
  std::erase_if(answer_notes_, [](const batch::AnswerNote& note) { return note.is_about_assumptions; });
}

void Comparison::choose_cheapest(const std::string& cost) {
  batch::Cheapest cheapest = batch::cheapest_row(cost, tables_, prepared_, terminal_.language);
  answer_ = std::move(cheapest.answer);
  winner_ = std::move(cheapest.winner);
  std::erase_if(answer_notes_, [](const batch::AnswerNote& note) { return note.is_about_leader; });
  // The signs of cells come from the usual ranking, which has other rivals.
  for (batch::RankedColumn& in : tables_.front().ranked)
    for (batch::TableCell& cell : in.cells) cell.is_best = cell.is_worst = false;
  for (batch::Table& table : tables_)
    for (std::size_t r = 0; r < table.rows.size(); ++r)
      table.rows[r].mark = std::ranges::contains(cheapest.rows, r) ? batch::Mark::best : batch::Mark::none;
}

void Comparison::make_matrix(const std::string& key) {
  Problems problems;
  const auto columns = batch::columns_of(key, prepared_, problems);
  const Language language = terminal_.language;
  const batch::Matrix matrix = batch::make_matrix(
      prepared_, store_, columns.empty() ? batch::default_cell(prepared_, store_) : columns.front(),
      language);
  matrix_grid_ = batch::grid_of(matrix, prepared_, language);
  matrix_ = matrix_title(batch::title_of(matrix, prepared_, language)) + "\n" +
            batch::to_text(matrix_grid_, false, language);
  matrix_notes_ = batch::notes_of(matrix, prepared_, language);
  overview_.reset();
}

void Comparison::show(bool is_whole) const {
  const Language language = terminal_.language;
  if (advice_)
    return print(terminal_, advice::to_text(advice::page_of(*advice_, prepared_, terminal_.program, language),
                                            is_whole, terminal_.colour) +
                                (matrix_.empty() ? "" : "\n") + matrix_);
  if (!answer_.empty()) print(terminal_, page_lines(answer_, "") + "\n");
  if (overview_) {
    const batch::ScenarioEntry& scenario = prepared_.scenarios.front();
    const std::string about = scenario.about.in(language);
    print(terminal_, page_lines(scenario.title.in(language) + (about.empty() ? "" : ": " + about), "") +
                         means_line(tables_.front(), language) +
                         batch::to_text(overview_->grid, terminal_.colour, language));
  }
  print(terminal_, matrix_ + "\n");
  if (overview_ && !overview_->legend.empty()) print(terminal_, page_lines(overview_->legend, ""));
  if (!answer_notes_.empty()) print(terminal_, format(language, batch::kAnswerNotesTitle) + "\n");
  for (const batch::AnswerNote& note : answer_notes_) {
    print(terminal_, "- " + page_lines(note.text, "  "));
    if (!note.command.empty()) print(terminal_, "  " + printable(note.command) + "\n");
  }
}

void Comparison::show_details() const {
  const Language language = terminal_.language;
  if (advice_) print(terminal_, advice::details_text(*advice_, prepared_, terminal_.program, language));
  if (!matrix_notes_.empty()) print(terminal_, "\n");
  for (const std::string& note : matrix_notes_) print(terminal_, wrapped_note(printable(note)));
  for (const batch::Table& table : tables_) {
    print(terminal_,
          "\n" +
              wrapped_note(
                  printable(format(language, kCompareAllOf, prepared_.scenarios[table.scenario].title))) +
              "\n" + batch::to_text(batch::grid_of(table, language), terminal_.colour, language) + "\n");
    for (const batch::Grid& more : batch::grids_beside(table, language, kTableWidth))
      print(terminal_, batch::to_text(more, false, language) + "\n");
    const std::string command =
        table.worst_seed ? printable(replay_of(table.worst_seed->run)) : std::string();
    for (const std::string& note : notes(table)) print(terminal_, wrapped_note(printable(note), command));
  }
  print(terminal_, "\n");
}

void Comparison::write_study(const std::string& folder, const std::string& command) const {
  const Language language = terminal_.language;
  const advice::Page page = advice::page_of(*advice_, prepared_, terminal_.program, language);
  std::string markdown = "# " + in_markdown(page.verdict_text()) + "\n\n", latex;
  const auto add_paragraphs = [&](const std::vector<std::string>& paragraphs) {
    for (const std::string& text : paragraphs) markdown += text.empty() ? "" : in_markdown(text) + "\n\n";
  };
  const auto add_grid = [&](const std::string& title, const batch::Grid& grid) {
    markdown += "## " + in_markdown(title) + "\n\n" + batch::to_markdown(grid) + "\n";
    latex += "% " + printable(title) + "\n" + batch::to_latex(grid) + "\n";
  };
  add_paragraphs(page.paragraphs());
  for (const advice::StudyTable* table : {&page.study.strategies, &page.study.timeouts})
    if (!table->rows.empty()) add_grid(table->title, advice::study_grid(*table, language));
  if (page.study.empty()) {
    add_grid(page.matrix_title, advice::matrix_grid(*advice_, language));
  } else {
    markdown += fmt::format("![{}](chart.svg)\n\n", advice::kOutageTitle.in(language));
    write_file(folder + "/chart.svg", advice::study_chart(page.study, page.title, language));
  }
  if (!page.fix.lines.empty()) markdown += "## " + in_markdown(page.fix.heading) + "\n\n";
  for (const std::string& line : page.fix.lines) markdown += "    " + printable(line) + "\n";
  std::vector<advice::Page::Danger> risks = page.risks;
  risks.append_range(page.further_risks);
  if (!risks.empty()) markdown += fmt::format("\n## {}\n\n", advice::kStillWrong.in(language));
  for (const advice::Page::Danger& risk : risks)
    markdown += "- " + in_markdown(advice::as_paragraph({risk.harm, risk.remedy})) + "\n";
  markdown += "\n";
  add_paragraphs(page.closing);
  markdown += markdown_code(printable(command)) + "\n";
  write_file(folder + "/table.csv", advice::advice_csv(*advice_, prepared_, language));
  write_file(folder + "/table.md", markdown);
  write_file(folder + "/table.tex", latex);
  write_file(folder + "/figure.svg", advice::matrix_picture(*advice_, prepared_, language).svg);
  write_file(folder + "/report.html", advice::to_html(page));
}

void Comparison::write(const std::string& folder, const std::string& command, const std::string& closing,
                       const std::optional<batch::Abscissa>& x, bool with_plan) const {
  const Language language = terminal_.language;
  if (with_plan) write_file(folder + "/plan.json", batch::to_json(prepared_.plan));
  if (advice_ && tables_.empty() && matrix_.empty() && !x) return write_study(folder, command);
  batch::Page page{{}, command, closing, head_ + matrix_, answer_, x, {}, remarks()};
  if (overview_) page.overview = overview_->grid;
  std::string markdown = answer_.empty() ? "" : in_markdown(answer_) + "\n\n", latex;
  if (!head_.empty()) markdown += "```\n" + head_ + "```\n\n";
  if (advice_) {
    const std::string text = advice::advice_text(*advice_, prepared_, terminal_.program, language);
    // No line of the user's can end an indented block of code.
    markdown += "    ";
    for (const char c : text) markdown.append(1, c).append(c == '\n' ? 4 : 0, ' ');
    markdown += "\n";
  }
  const batch::Grid top = overview_                    ? overview_->grid
                          : advice_ && matrix_.empty() ? advice::matrix_grid(*advice_, language)
                                                       : matrix_grid_;
  markdown += batch::to_markdown(top) + "\n";
  for (const std::string& remark : page.remarks) markdown += in_markdown(remark) + "\n\n";
  if (!overview_) latex += batch::to_latex(top) + "\n";
  std::vector<batch::Table> wide = tables_;
  std::ranges::transform(wide, wide.begin(), batch::with_all_columns);
  for (const batch::Table& table : wide) {
    batch::Grid grid = batch::grid_of(table, language);
    markdown += "## " + in_markdown(batch::title_of(prepared_, table.scenario, language, " · ")) + "\n\n" +
                batch::to_markdown(grid) + "\n";
    for (const batch::Grid& more : batch::grids_beside(table, language))
      markdown += batch::to_markdown(more) + "\n";
    const std::string replay = table.worst_seed ? printable(replay_of(table.worst_seed->run)) : "";
    page.notes.push_back(notes(table));
    for (const std::string& note : page.notes.back()) markdown += in_markdown(note, replay) + "\n\n";
    // A table for a paper has no verdicts.
    grid.marks.assign(grid.marks.size(), "");
    latex += "% " + printable(prepared_.scenarios[table.scenario].name) + "\n" + batch::to_latex(grid);
  }
  const std::vector<batch::Table> all = tables_.empty() ? tables_with({}, true) : wide;
  write_file(folder + "/table.csv", batch::to_csv(all, prepared_));
  write_file(folder + "/table.md", markdown);
  write_file(folder + "/table.tex", latex);
  write_file(folder + "/figure.svg", advice_ && !x ? advice::matrix_picture(*advice_, prepared_, language).svg
                                                   : batch::figure(all, prepared_, language, x));
  write_file(folder + "/report.html",
             advice_ ? advice::to_html(advice::page_of(*advice_, prepared_, terminal_.program, language))
                     : batch::page(wide, prepared_, page, language));
}

std::vector<std::string> Comparison::remarks() const {
  std::vector<std::string> lines = matrix_notes_;
  if (overview_ && !overview_->legend.empty()) lines.push_back(overview_->legend);
  if (!answer_notes_.empty()) lines.push_back(format(terminal_.language, batch::kAnswerNotesTitle));
  for (const batch::AnswerNote& note : answer_notes_) lines.push_back(note.line());
  return lines;
}

std::string Comparison::replay_of(std::uint64_t row) const {
  return batch::replay_line(terminal_.program, prepared_, row);
}

std::vector<std::string> Comparison::notes(const batch::Table& table) const {
  const auto replay = [&](std::uint64_t row) { return replay_of(row); };
  return batch::notes_of(table, prepared_, replay, terminal_.language);
}

}  // namespace netsplit::cli
