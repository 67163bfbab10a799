#pragma once
// Words the answer of a comparison: the recommendation with its reason, and what could change the decision.

#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/batch/table.hpp"

namespace netsplit::batch {

/// Returns the recommendation, or the reason why there is none. `tables` are all tables of a plan. Empty if
/// the plan has only one configuration.
std::string answer_of(const std::vector<Table>& tables, const Prepared& prepared, Language language);

struct Winner {
  /// Position in Table::rows.
  std::size_t row = 0;
  /// The choices that tell it from the other rows: "30s", "7s keep-majority".
  std::string label;
  /// False for a strategy that has won without a fair test.
  bool is_recommended = false;
};
/// Returns the row that the answer names, if it names exactly one for all conditions.
std::optional<Winner> winner_of(const std::vector<Table>& tables, const Prepared& prepared);

/// Names the choices of a row as the answer does: "timeout=4s".
std::string name_of_row(std::size_t row, const std::vector<Table>& tables, const Prepared& prepared,
                        Language language);

/// Returns the rows with the choices of the row `winner` or of its best rival, under all conditions,
/// ascending. A rival that did equally well counts only if there is no other one.
std::vector<std::size_t> rows_of_two_best(std::size_t winner, const std::vector<Table>& tables,
                                          const Prepared& prepared);

struct AnswerNote {
  std::string text;
  /// A command that follows the text. May be empty.
  std::string command{};
  /// It applies only to the winner of the usual ranking.
  bool is_about_leader = false;
  /// It says that the assumed parameters were not varied.
  bool is_about_assumptions = false;

  std::string line() const { return command.empty() ? text : text + " " + command; }
};
inline constexpr std::size_t kMostAnswerNotes = 5;
inline constexpr Text kAnswerNotesTitle{"What could change your decision:",
                                        "Qué podría cambiar su decisión:"};

/// Returns at most kMostAnswerNotes notes, the most important first. `program` begins their commands.
std::vector<AnswerNote> answer_notes(const std::vector<Table>& tables, const Prepared& prepared,
                                     Language language, std::string_view program);

}  // namespace netsplit::batch
