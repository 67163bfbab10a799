#include "sim/batch/store_parts.hpp"

#include <SQLiteCpp/SQLiteCpp.h>

namespace netsplit::batch::storing {
MeasureIds measure_ids(SQLite::Database& db, const Prepared& prepared) {
  MeasureIds ids(prepared.measures.size());
  SQLite::Statement known(db, "SELECT id, name FROM measure");
  while (known.executeStep()) {
    const std::string name = known.getColumn(1).getString();
    auto found = prepared.measure_by_name.find(name);
    // See rename_former_percentiles().
    if (found == prepared.measure_by_name.end()) found = prepared.measure_by_name.find(name_of_answers(name));
    if (found != prepared.measure_by_name.end()) ids[found->second] = known.getColumn(0).getInt64();
  }
  return ids;
}

std::optional<std::string> unknown_measure(SQLite::Database& db, const Prepared& prepared) {
  SQLite::Statement known(db, "SELECT name FROM measure ORDER BY id");
  while (known.executeStep())
    if (std::string name = known.getColumn(0).getString(); !prepared.measure_by_name.contains(name))
      return name;
  return {};
}

std::vector<RunFacts> read_runs(SQLite::Database& db, std::uint64_t most) {
  constexpr Row::Ending kEndings[] = {Row::Ending::finished, Row::Ending::out_of_events,
                                      Row::Ending::check_failed, Row::Ending::not_made};
  std::vector<RunFacts> all;
  SQLite::Statement rows(
      db,
      "SELECT id, ending, as_stated, points, points_of, events, ended_ns, fingerprint FROM run "
      "WHERE id >= 0 AND id < ? ORDER BY id");
  rows.bind(1, static_cast<std::int64_t>(most));
  while (rows.executeStep())
    all.push_back({static_cast<std::uint64_t>(rows.getColumn(0).getInt64()),
                   of_word(rows.getColumn(1).getString(), kEndings), rows.getColumn(2).getInt() != 0,
                   rows.getColumn(3).getInt64(), rows.getColumn(4).getInt64(), rows.getColumn(5).getInt64(),
                   SimTime{Duration{rows.getColumn(6).getInt64()}},
                   static_cast<std::uint64_t>(rows.getColumn(7).getInt64())});
  return all;
}

std::vector<StoredValue> read_values(SQLite::Database& db, std::optional<std::int64_t> measure,
                                     bool is_zero_if_absent, std::uint64_t most) {
  std::vector<StoredValue> values;
  SQLite::Statement runs(
      db,
      "SELECT id FROM run WHERE ending IN ('finished', 'out of events') AND id >= 0 AND id < ? "
      "ORDER BY id");
  runs.bind(1, static_cast<std::int64_t>(most));
  const std::optional<double> absent = measure && is_zero_if_absent ? std::optional<double>(0) : std::nullopt;
  while (runs.executeStep())
    values.push_back({static_cast<std::uint64_t>(runs.getColumn(0).getInt64()), absent});
  if (!measure) return values;
  SQLite::Statement rows(db, "SELECT run, value FROM value WHERE measure = ? ORDER BY run");
  rows.bind(1, *measure);
  auto at = values.begin();
  while (rows.executeStep()) {
    const auto run = static_cast<std::uint64_t>(rows.getColumn(0).getInt64());
    while (at != values.end() && at->run < run) ++at;
    if (at == values.end()) break;
    if (at->run != run) continue;
    at->value.reset();
    if (!rows.getColumn(1).isNull()) at->value = rows.getColumn(1).getDouble();
  }
  return values;
}

std::vector<StoredVerdict> read_verdicts(SQLite::Database& db, std::size_t number, std::uint64_t most) {
  constexpr Verdict kVerdicts[] = {Verdict::not_reached, Verdict::held, Verdict::failed};
  std::vector<StoredVerdict> all;
  SQLite::Statement rows(
      db,
      "SELECT run, verdict, as_stated, points, took_ns FROM verdict WHERE number = ? AND run >= 0 "
      "AND run < ? ORDER BY run");
  rows.bind(1, static_cast<std::int64_t>(number));
  rows.bind(2, static_cast<std::int64_t>(most));
  while (rows.executeStep()) {
    StoredVerdict stored;
    stored.run = static_cast<std::uint64_t>(rows.getColumn(0).getInt64());
    stored.entry.verdict = of_word(rows.getColumn(1).getString(), kVerdicts);
    stored.entry.as_stated = rows.getColumn(2).getInt() != 0;
    stored.entry.points = rows.getColumn(3).getInt64();
    // Files of format 1 have the length of the window where an expectation failed, and older ones of format 2
    // have 0 where it was true already.
    if (stored.entry.verdict == Verdict::held && rows.getColumn(4).getInt64() > 0)
      stored.entry.took = Duration{rows.getColumn(4).getInt64()};
    all.push_back(stored);
  }
  return all;
}

std::vector<StoredFailure> read_failures(SQLite::Database& db, std::size_t most) {
  std::vector<StoredFailure> all;
  SQLite::Statement rows(db, "SELECT run, what, replay FROM failure ORDER BY run LIMIT ?");
  rows.bind(1, static_cast<std::int64_t>(most));
  while (rows.executeStep())
    all.push_back({static_cast<std::uint64_t>(rows.getColumn(0).getInt64()), rows.getColumn(1).getString(),
                   rows.getColumn(2).getString()});
  return all;
}

}  // namespace netsplit::batch::storing
