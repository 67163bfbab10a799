#pragma once
// The answer of `review` as a value, in one language. It has no markup. A terminal, a
// file of HTML and a window each lay it out.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/advice/comparison.hpp"
#include "sim/clusters/advice/page/study.hpp"
#include "sim/clusters/advice/risks.hpp"
#include "sim/clusters/report_page.hpp"

namespace netsplit::advice {

struct Page {
  using Span = clusters::VerdictSpan;
  struct Step {
    /// "1.". Empty for a step that undoes the others.
    std::string number, text;
    std::vector<std::string> commands;
    /// "Check, on the primary", and the sentence about the output of the commands. Both may be empty.
    std::string label{}, expected{};
  };
  struct Fix {
    std::string heading;
    std::vector<std::string> lines;
    std::string steps_heading{};
    std::vector<Step> steps{};
  };
  struct CostCell {
    std::string text;
    Rank rank = Rank::unharmed;
  };
  /// A row of the table of a change.
  struct Cost {
    std::string title;
    CostCell now{}, changed{};
    /// Empty for a limit, and for the cost of a commit.
    std::vector<Case> cases{};
    /// If the row stands for several cases, this footnote names them.
    std::string note{};
  };
  struct CostGroup {
    /// `same` stands for the harms that remain.
    Trend trend = Trend::same;
    std::string title;
    std::vector<Cost> rows{};
    /// A short answer has only the first so many rows.
    std::size_t shown = 0;
  };
  /// A setting, and the sentences that speak against it.
  struct Option {
    std::string name, price;
  };
  /// Sentences about a fault that ends badly, and about its remedy. `remedy` may be empty.
  struct Danger {
    std::string harm, remedy{};
  };
  struct Column {
    std::string role, setting;
  };
  /// It begins where the previous one ends.
  struct Stretch {
    Rank rank = Rank::unharmed;
    int until_seconds = 0;
    std::string label, range;
  };
  struct Bars {
    std::string title, about;
    /// One for each of the main columns. It may be empty.
    std::vector<std::vector<Stretch>> bars{};
    int end_seconds = 0;
    std::optional<double> pin_seconds{};
    std::string pin{};
  };
  struct MatrixCell {
    Rank rank = Rank::unharmed;
    std::string ending{}, count{}, command{};
    /// The run of that command.
    std::string scenario{};
    Overrides overrides{};
    /// The address of a page that plays it. May be empty.
    std::string link{};
    /// Only in a study: the share of the fault's occurrences that end with each bad rank.
    std::map<Rank, double, std::greater<>> shares{};
  };
  struct MatrixRow {
    std::string title;
    std::vector<MatrixCell> cells{};
    /// Only in a study: how often the fault happens in a year, and the runs of each cell.
    std::vector<std::string> figures{};
  };
  struct MatrixGroup {
    std::string title;
    bool is_folded = false;
    std::vector<MatrixRow> rows{};
  };
  struct Fold {
    std::string title;
    std::vector<std::string> items;
  };

  Language language = Language::english;
  std::string kind{}, title{};
  std::vector<Span> verdict{};
  StudyView study{};
  /// The user's settings are not known, so the comparison is the answer. The lines and their steps are
  /// details.
  bool is_study = false;
  /// The paragraphs before the lines to paste.
  std::vector<std::string> leads{};
  /// The times and limits of the settings, and the further figures for the details.
  std::string summary{}, details{};
  std::vector<clusters::ReportField> fields{};
  Fix fix{};
  /// The change adds a single point of failure. It is then the first of `remedy_fixes`, and `fix` is empty.
  bool is_choice = false;
  /// Empty without a change. `cases` has the same as data, with the faults that do not change.
  std::vector<CostGroup> costs{};
  Json cases{};
  /// The risks that remain with the recommendation, the worst first: the main ones, and all others.
  std::vector<Danger> risks{}, further_risks{};
  std::vector<Option> remedies{}, rejected{};
  /// The main ones come first: the user's settings if they differ, and then the recommended ones.
  std::vector<Column> columns{};
  std::size_t main_columns = 0;
  std::vector<Bars> limits{};
  std::vector<MatrixGroup> matrix{};
  std::string matrix_title{}, matrix_about{};
  std::vector<Fold> folds{};
  /// Short paragraphs for the end of the text.
  std::vector<std::string> closing{};
  /// The line about the details and the page, for a short text.
  std::string more{};
  /// The command that shows the user's settings fail. May be empty.
  std::string watch{};
  /// The remedies that the page names, with their lines and steps.
  std::vector<Fix> remedy_fixes{};

  std::string verdict_text() const;
  /// Why the winner of a study wins, and its price. Each is a label and its sentences.
  std::vector<std::pair<std::string, std::string>> reasons() const;
  /// The reasons, the leads and the summary.
  std::vector<std::string> paragraphs() const;
  /// The remedies, and then the other rejected settings.
  std::vector<Option> options() const;
};

// Headings that all layouts share.
inline constexpr Text kCostsTitle{"What the change does", "Qué efecto tiene el cambio"},
    kCostsNow{"now", "ahora"}, kCostsChanged{"with the change", "con el cambio"},
    kMoreRows{"{} more", "{} más"}, kStillWrong{"What can still go wrong", "Qué puede fallar todavía"},
    kOtherSettings{"What other settings cost", "Qué cuestan otros ajustes"},
    kFurtherRisks{"{0} further {0:risk|risks}", "{0} {0:riesgo|riesgos} más"},
    kCopyLines{"Copy the lines", "Copiar las líneas"}, kToApply{"To apply {}", "Para aplicar {}"},
    kWatchYours{"To watch your settings fail:", "Para ver cómo fallan sus ajustes:"};

/// What a review knows beyond its runs.
struct ReviewContext {
  /// Returns the change from the user's files to a row's settings.
  std::function<Page::Fix(const config::Parameters& settings)> fix_to{};
  /// The files have keys that were not understood, so the verdict must not call them safe.
  bool is_unsure = false;
  /// Random cuts that split the user's cluster, but not one with the defaults. A clause. May be empty.
  UserText unsafe_cuts{};
};

/// `program` begins the commands.
Page page_of(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
             Language language, const ReviewContext& review = {});

/// The verdict, the lines with their steps, and the main risks, in 80 columns. `is_whole` adds the details.
std::string to_text(const Page& page, bool is_whole = false, bool colour = false);
/// A file that opens without a network.
std::string to_html(const Page& page);
/// For the window.
Json to_json(const Page& page);

}  // namespace netsplit::advice
