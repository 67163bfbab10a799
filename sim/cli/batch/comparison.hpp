#pragma once
// Prints a comparison, and writes its files.

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/batch/answer.hpp"
#include "sim/batch/figure.hpp"
#include "sim/batch/overview.hpp"
#include "sim/cli/shell/terminal.hpp"
#include "sim/clusters/advice/rule.hpp"

namespace netsplit::cli {

struct ComparisonGoal {
  /// The column or the axis of --minimize. May be empty.
  std::string cost{};
  /// The keys of columns that every table must have, separated by commas.
  std::string columns{};
};

class Comparison {
 public:
  /// `head` precedes the tables in the written files.
  Comparison(const batch::Prepared& prepared, const batch::Store& store, const Terminal& terminal,
             std::string head);

  /// Whether the plan describes a cluster. The advice for it then replaces the usual answer. Requires
  /// make_tables().
  bool has_advice() const { return advice_.has_value(); }

  /// Whether that advice names a setting. The stored runs of a settings file pass only if its review did.
  bool recommends() const;

  /// Takes the advice of a search, instead of deriving it from the store. Call it before make_tables().
  void set_advice(advice::Advice advice) { advice_ = std::move(advice); }

  /// An empty list of keys chooses the scenario's `own` columns, or the default ones if it has none.
  void make_tables(const std::string& keys, const ComparisonSpec& own, const ComparisonGoal& goal = {});
  /// Makes all runs of a batch. Returns false if some are missing.
  using RunAll = std::function<bool(const batch::Prepared&, batch::Store&)>;
  /// Repeats the two best settings with each assumed parameter halved and tripled, and adds to the answer
  /// where that changes the recommendation. Requires make_tables() with the same arguments.
  void test_assumptions(const std::string& keys, const ComparisonSpec& own, const ComparisonGoal& goal,
                        const RunAll& run_all);
  /// Replaces the short table by a matrix. An empty key chooses the default column.
  void make_matrix(const std::string& key);
  /// Prints the answer, the short table or the matrix, and the notes.
  void show(bool is_whole = false) const;
  /// Returns the answer and the rows.
  Json json() const;
  /// Prints all measures with their intervals, and the method.
  void show_details() const;
  /// Writes the files of --out. `command` repeats the comparison, and `closing` describes the batch.
  void write(const std::string& folder, const std::string& command, const std::string& closing,
             const std::optional<batch::Abscissa>& x, bool with_plan) const;

 private:
  /// Writes the files of --out for a study whose user has chosen no columns.
  void write_study(const std::string& folder, const std::string& command) const;
  std::vector<batch::Table> tables_with(const std::vector<batch::Column>& chosen,
                                        bool with_constraints) const;
  /// Returns the lines that files have below the short table or the matrix.
  std::vector<std::string> remarks() const;
  void choose_cheapest(const std::string& cost);
  std::string replay_of(std::uint64_t row) const;
  std::vector<std::string> notes(const batch::Table& table) const;

  const batch::Prepared& prepared_;
  const batch::Store& store_;
  const Terminal& terminal_;
  std::string head_;
  std::vector<batch::Column> required_;
  std::optional<advice::Advice> advice_;
  std::optional<batch::Winner> winner_;
  std::vector<batch::Table> tables_;
  std::string matrix_;
  batch::Grid matrix_grid_;
  std::vector<std::string> matrix_notes_;
  std::optional<batch::Overview> overview_;
  std::string answer_;
  std::vector<batch::AnswerNote> answer_notes_;
};

}  // namespace netsplit::cli
