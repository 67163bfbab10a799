#pragma once
// Writes the parts of a results file and reads them, as functions of an open database. Part of the store.

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/better.hpp"
#include "sim/base/quantity.hpp"
#include "sim/batch/part.hpp"
#include "sim/batch/prepare.hpp"
#include "sim/batch/results_file.hpp"
#include "sim/batch/row.hpp"
#include "sim/batch/store.hpp"

namespace SQLite {
class Database;
}

// All of them throw SQLite::Exception. Writers are called within a transaction.
namespace netsplit::batch::storing {

/// Words of enumerations, as the tables have them in every format: they never change.
std::string_view word_of(Row::Ending ending);
std::string_view word_of(Verdict verdict);
std::string_view word_of(Unit unit);
std::string_view word_of(Better better);
std::string_view word_of(Harm harm);

/// The one of `all` that has this word; the first for a word that none has.
template <class T, std::size_t kCount>
T of_word(std::string_view word, const T (&all)[kCount]) {
  for (const T t : all)
    if (word_of(t) == word) return t;
  return all[0];
}

/// By position in Prepared::measures: the number that the file has for it, or nothing.
using MeasureIds = std::vector<std::optional<std::int64_t>>;
MeasureIds measure_ids(SQLite::Database& db, const Prepared& prepared);
/// The name of a measure that the file has and the plan has not.
std::optional<std::string> unknown_measure(SQLite::Database& db, const Prepared& prepared);

void write_plan(SQLite::Database& db, const Prepared& prepared);
/// Replaces the table `outcome`.
void write_outcomes(SQLite::Database& db, std::span<const StoredOutcome> outcomes);
/// The plan and its scenarios, as they were when the file was begun. Also throws BadInput.
Plan read_plan_of(SQLite::Database& db, const std::string& path, const Found& found);
/// A measure that the file does not know is left out.
void write_rows(SQLite::Database& db, const Prepared& prepared, std::span<const Row> rows,
                const MeasureIds& measures, const std::function<std::string(std::uint64_t)>& replay);

/// The part of a plan that the file holds, or nothing.
std::optional<Part> read_part(SQLite::Database& db);
/// From now on the file holds that part; its progress is that of the rows that are there.
void begin_part(SQLite::Database& db, const Part& part);
/// Adds rows to the progress of the part. `seconds` have gone by since it was begun.
void count_in_part(SQLite::Database& db, std::span<const Row> rows, double seconds);

/// Rows beyond `most` are those of no plan.
std::vector<RunFacts> read_runs(SQLite::Database& db, std::uint64_t most);
std::vector<StoredValue> read_values(SQLite::Database& db, std::optional<std::int64_t> measure,
                                     bool is_zero_if_absent, std::uint64_t most);
std::vector<StoredVerdict> read_verdicts(SQLite::Database& db, std::size_t number, std::uint64_t most);
std::vector<StoredFailure> read_failures(SQLite::Database& db, std::size_t most);

}  // namespace netsplit::batch::storing
