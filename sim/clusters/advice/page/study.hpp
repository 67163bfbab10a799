#pragma once
// The comparison of the competing settings: why one wins, its price, and the two tables. It has no markup.

#include <optional>
#include <string>
#include <vector>

#include "sim/batch/table_words.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::advice {

/// All rows of a table have had the same runs.
struct StudyTable {
  struct Row {
    RowIndex index{};
    std::string name;
    bool is_chosen = false;
    /// It fails a check of the rule.
    bool is_rejected = false;
    /// One for each of `checks`. Empty if the row passes it.
    std::vector<std::string> flaws{};
    /// Minutes of outage a year, and half of their 95 % interval.
    double minutes = 0, half_width = 0;
    /// The same as text. `interval` is "± 2.1", or empty for one seed.
    std::string outage{}, interval{};
    /// One for each of `headings`.
    std::vector<std::string> figures{};
    std::string why_not{};
    /// In seconds, for the chart: the timeout, and its limit.
    std::optional<double> timeout{}, limit{};
  };

  std::string title{}, about{}, name_heading{};
  /// The checks in which the rows differ, in the order of the rule. Each is a clause.
  std::vector<std::string> checks{};
  std::vector<std::string> headings{};
  /// Empty unless there are two rows.
  std::vector<Row> rows{};
};

struct StudyView {
  /// Sentences without their labels. Both are empty without a recommendation or a rival.
  std::string why{}, price{};
  StudyTable strategies{}, timeouts{};
  /// The row that the price names, or else the nearest rival.
  std::optional<RowIndex> rival{};
  /// The heading of Row::limit, and the value that a row needs, with its label.
  std::string limit_title{}, needed_label{};
  std::optional<double> needed{};
  /// Names the runs and the meaning of ±.
  std::string method{};

  bool empty() const { return strategies.rows.empty() && timeouts.rows.empty(); }
  /// The table of the strategies, or else that of the timeouts.
  const StudyTable& main_table() const { return strategies.rows.empty() ? timeouts : strategies; }
  /// Whether each timeout is one time, and has a limit.
  bool has_timeout_chart() const;
};

inline constexpr Text kWhyLabel{"Why:", "Por qué:"}, kPriceLabel{"The price:", "El precio:"};

/// A single setting gives only the method. A review gives nothing, and so does a batch that lacks runs.
StudyView study_view(const Advice& advice, Language language);

/// For a terminal.
std::string study_text(const StudyView& view, Language language);
/// The cards of a page.
std::string study_html(const StudyView& view, Language language);
/// A panel of the window.
Json study_panel(const StudyTable& table, Language language);
/// For Markdown and LaTeX.
batch::Grid study_grid(const StudyTable& table, Language language);

}  // namespace netsplit::advice
