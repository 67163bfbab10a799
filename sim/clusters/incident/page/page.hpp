#pragma once
// The answer of `replay` as a value, in one language. It has no markup, and no text of a log.

#include <string>
#include <vector>

#include "sim/clusters/advice/risks.hpp"
#include "sim/clusters/incident/wording.hpp"
#include "sim/clusters/report_page.hpp"

namespace netsplit::incident {

struct Page {
  /// A logged change of a member's state.
  struct Dot {
    double time = 0;
    /// `detail` has the file and the line, the time, and a whole sentence.
    std::string label, detail;
    bool is_harm = false;
  };
  enum class Look : std::uint8_t { calm, suspects, inferred, uncertain, singleton, harm };
  /// Later bands cover earlier ones.
  struct Band {
    Period period;
    Look look = Look::calm;
    std::string label{};
  };
  struct Lane {
    std::string name, about{};
    std::vector<Band> bands{};
    std::vector<Dot> dots{};
  };
  /// One of the faults that fit. The sides are empty unless it is a single cut.
  struct Tie {
    std::string text, sign{}, left{}, right{};
    bool passes_to_left = false, passes_to_right = false;
  };
  struct Cell {
    /// The worst ending, from 0 (all stay) to 4 (two clusters). Nothing if it is that of the first row.
    std::optional<advice::Rank> rank;
    std::vector<std::string> endings;
  };
  struct Row {
    std::string change;
    std::vector<Cell> cells{};
  };

  Language language = Language::english;
  std::string kind{}, title{};
  std::vector<clusters::VerdictSpan> verdict{};
  /// The paragraphs below the verdict: the state, the incident, and the best other setting. Each may be
  /// empty.
  std::vector<std::string> leads{};
  /// The effect of that setting on other faults. May be empty.
  std::vector<advice::Page::CostGroup> costs{};
  std::vector<clusters::ReportField> fields{};
  Period axis{};
  std::vector<Lane> lanes{};
  /// The heading of the ties, and the paragraphs below them.
  TitledList about_ties{};
  std::vector<Tie> ties{};
  /// The table of other settings.
  std::vector<std::string> conditions{}, notes{};
  std::vector<Row> rows{};
  std::vector<TitledList> folds{};
};

inline constexpr Text kWhatHappened{"What happened", "Qué ocurrió"},
    kChooseDot{"Choose a dot to see its file and line.", "Elija un punto para ver su archivo y su línea."};
inline constexpr std::pair<std::string_view, Text> kLegend[] = {
    {"logged", {"in a log", "en un registro"}},
    {"inferred", {"inferred", "deducido"}},
    {"calm", {"suspects nobody", "no sospecha de nadie"}},
    {"suspects", {"suspects members", "sospecha de otros"}}};
/// By Page::Look.
inline constexpr std::string_view kLookClasses[] = {"calm",      "suspects",  "inferred",
                                                    "uncertain", "singleton", "harm"};

/// In per cent of the axis.
double position_of(double time, const Period& axis);
/// Round times.
std::vector<double> ticks_of(const Period& axis);
/// By dot: the width of its label, in per cent of the axis. It is negative for a label that stands at the
/// left, because it would reach the next dot. It is 0 for one that fits nowhere.
std::vector<double> label_extents(const std::vector<Page::Dot>& dots, const Period& axis);

Page page_of(const Replay& replay, const ReplayRequest& request, Language language);
/// Sets the axis and the lanes. `names` has a short name for each member.
void add_lanes(const Replay& replay, const std::vector<std::string>& names, Page& page);
/// A file that opens without a network.
std::string to_html(const Page& page);
/// For the window.
Json to_json(const Page& page);

}  // namespace netsplit::incident
