#include "sim/batch/store_schema.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <string_view>
#include <vector>

#include "sim/base/ascii.hpp"
#include "sim/batch/columns.hpp"

namespace netsplit::batch {
namespace {

std::string doubled(const std::string& text, char quote) {
  std::string out(1, quote);
  for (const char c : text) out.append(c == quote ? 2 : 1, c);
  return out + quote;
}

/// The SQL that reads a measure of a run: durations in seconds, shares as fractions, all else in its base
/// unit.
std::string value_of(const MeasureEntry& entry, std::size_t id) {
  std::string value = fmt::format("(SELECT value FROM value WHERE run = run.id AND measure = {})", id);
  const std::string not_measured = "run.ending IN ('check failed', 'not made')";
  if (entry.is_zero_if_absent)
    // A row with NULL says "not known"; no row says 0.
    value = fmt::format(
        "CASE WHEN {0} THEN NULL WHEN EXISTS (SELECT 1 FROM value WHERE run = run.id AND measure = {1}) "
        "THEN {2} ELSE 0 END",
        not_measured, id, value);
  if (entry.unit == Unit::duration) return fmt::format("({}) / 1e9", value);
  if (entry.unit == Unit::proportion) return fmt::format("({}) / 1e12", value);
  if (entry.unit == Unit::money) return fmt::format("({}) / 1e6", value);
  return value;
}

/// Names for the columns of views. SQL knows no case, and would rename the second column of a name.
class ColumnNames {
 public:
  /// The name, or one with a prefix where it is taken.
  std::string take(const std::string& name, std::string_view prefix) {
    std::string taken = name;
    for (int n = 1; !taken_.insert(lower_case(taken)).second; ++n)
      taken = n == 1 ? fmt::format("{} {}", prefix, name) : fmt::format("{} {} {}", prefix, n, name);
    return taken;
  }

 private:
  std::set<std::string> taken_ = {"id",     "scenario",  "variant",     "configuration", "seed",
                                  "ending", "as_stated", "points",      "points_of",     "idle_faults",
                                  "events", "ended",     "fingerprint", "runs"};
};

/// Measures as columns of `runs` and of `summary`.
struct MeasureColumns {
  std::string values, means;
};

/// As many for each pair of views as they hold.
std::vector<MeasureColumns> measure_columns(const Prepared& prepared, ColumnNames& names) {
  // The defaults of SQLITE_MAX_COLUMN and, with some room, of SQLITE_MAX_SQL_LENGTH.
  constexpr std::size_t kMostColumns = 2'000, kOtherColumns = 20, kLongest = 900'000;
  const std::size_t most =
      kMostColumns - std::min(kMostColumns / 2, kOtherColumns + prepared.plan.axes.size());
  std::vector<MeasureColumns> parts(1);
  std::size_t count = 0;
  for (std::size_t m = 0; m < prepared.measures.size(); ++m) {
    const std::string name = sql_name(names.take(prepared.measures[m].name, "metric"));
    const std::string value = fmt::format(",\n  {} AS {}", value_of(prepared.measures[m], m), name);
    if (count == most || parts.back().values.size() + value.size() > kLongest) {
      parts.emplace_back();
      count = 0;
    }
    parts.back().values += value;
    parts.back().means += fmt::format(",\n  avg({0}) AS {0}", name);
    ++count;
  }
  return parts;
}

/// The parts of an axis' value as SQL, by the ends of their columns' names. Times are in seconds.
std::map<std::string, std::string> parts_of_value(std::string_view text) {
  const auto literal = [](const std::string& value) {
    const auto number = number_of(value);
    if (!number || !std::isfinite(number->number)) return sql_text(value);
    return fmt::format("{:.12g}", number->unit == Unit::rate ? number->number * 1e9
                                                             : number->number / scale_of(number->unit));
  };
  if (number_of(text)) return {{"number", literal(std::string(text))}};
  const Json value = value_of_setting(named_value(text).value);
  if (!value.is_object() || value.members().size() != 1 || !value.members().front().value.is_object())
    return {};
  std::map<std::string, std::string> parts{{"name", sql_text(value.members().front().key)}};
  for (const JsonMember& field : value.members().front().value.members())
    parts.emplace(field.key, literal(setting_of(field.value)));
  return parts;
}

/// Columns for the times of expectations, and for the numbers within settings.
std::string study_columns(const Prepared& prepared, ColumnNames& names) {
  constexpr std::size_t kMostValues = 100, kMostAdded = 50;
  std::map<std::string, std::string> columns;
  for (const Configuration& c : prepared.configurations)
    for (std::size_t e = 0; e < c.expectations.size(); ++e)
      if (c.expectations[e].mode == "eventually")
        columns[fmt::format("took({})", e + 1)] = fmt::format(
            "(SELECT took_ns / 1e9 FROM verdict WHERE verdict.run = run.id AND number = {})", e + 1);
  std::size_t stride = prepared.configurations_each() / prepared.plan.variants.size();
  for (const Axis& axis : prepared.plan.axes) {
    stride /= axis.values.size();
    std::map<std::string, std::string> cases;
    for (std::size_t v = 0; v < axis.values.size() && axis.values.size() <= kMostValues; ++v)
      for (const auto& [part, value] : parts_of_value(axis.values[v]))
        cases[part] += fmt::format(" WHEN {} THEN {}", v, value);
    for (const auto& [part, when] : cases)
      columns[axis.name + ":" + part] =
          fmt::format("CASE configuration.id / {} % {}{} END", stride, axis.values.size(), when);
  }
  std::string sql;
  if (columns.size() <= kMostAdded)
    for (const auto& [name, value] : columns)
      sql += fmt::format(",\n  {} AS {}", value, sql_name(names.take(name, "derived")));
  return sql;
}

}  // namespace

std::string sql_text(const std::string& text) { return doubled(text, '\''); }
std::string sql_name(const std::string& name) { return doubled(name, '"'); }

const char* const kTables = R"sql(
CREATE TABLE batch (version TEXT NOT NULL, plan_hash TEXT NOT NULL, plan TEXT NOT NULL, runs INTEGER NOT NULL,
  program_commit TEXT NOT NULL);
CREATE TABLE scenario (id INTEGER PRIMARY KEY, path TEXT NOT NULL, name TEXT NOT NULL, text TEXT NOT NULL,
  hash TEXT NOT NULL);
CREATE TABLE configuration (id INTEGER PRIMARY KEY, scenario INTEGER NOT NULL REFERENCES scenario, variant TEXT NOT NULL,
  label TEXT NOT NULL, scenario_hash TEXT NOT NULL);
CREATE TABLE setting (configuration INTEGER NOT NULL REFERENCES configuration, name TEXT NOT NULL, value TEXT NOT NULL);
CREATE TABLE filled (scenario INTEGER NOT NULL REFERENCES scenario, alternative TEXT NOT NULL, field TEXT NOT NULL,
  value TEXT NOT NULL, why TEXT NOT NULL, why_es TEXT NOT NULL);
CREATE TABLE measure (id INTEGER PRIMARY KEY, name TEXT NOT NULL, unit TEXT NOT NULL, if_absent INTEGER, better TEXT,
  help TEXT NOT NULL, is_flag INTEGER NOT NULL, heading_es TEXT NOT NULL, help_es TEXT NOT NULL);
CREATE TABLE harm (measure INTEGER PRIMARY KEY REFERENCES measure, kind TEXT NOT NULL);
CREATE TABLE meaning (measure INTEGER PRIMARY KEY REFERENCES measure, kind TEXT NOT NULL, subject TEXT NOT NULL,
  operation TEXT NOT NULL, role TEXT NOT NULL, main TEXT, statistic TEXT);
CREATE TABLE expectation (configuration INTEGER NOT NULL REFERENCES configuration, number INTEGER NOT NULL,
  name TEXT NOT NULL, mode TEXT NOT NULL, claim TEXT NOT NULL, points INTEGER NOT NULL, meant_to_fail INTEGER NOT NULL,
  PRIMARY KEY (configuration, number)) WITHOUT ROWID;
CREATE TABLE sampled (configuration INTEGER NOT NULL REFERENCES configuration, number INTEGER NOT NULL,
  what TEXT NOT NULL, PRIMARY KEY (configuration, number)) WITHOUT ROWID;
CREATE TABLE advice (configuration INTEGER NOT NULL REFERENCES configuration, text TEXT NOT NULL, text_es TEXT NOT NULL);
CREATE TABLE left_to_operator (configuration INTEGER PRIMARY KEY REFERENCES configuration);
CREATE TABLE run (id INTEGER PRIMARY KEY, configuration INTEGER NOT NULL REFERENCES configuration,
  seed INTEGER NOT NULL, ending TEXT NOT NULL, as_stated INTEGER NOT NULL, points INTEGER NOT NULL,
  points_of INTEGER NOT NULL, idle_faults INTEGER NOT NULL, events INTEGER NOT NULL, ended_ns INTEGER NOT NULL,
  fingerprint INTEGER);
CREATE TABLE value (run INTEGER NOT NULL REFERENCES run, measure INTEGER NOT NULL REFERENCES measure, value INTEGER,
  PRIMARY KEY (run, measure)) WITHOUT ROWID;
CREATE TABLE verdict (run INTEGER NOT NULL REFERENCES run, number INTEGER NOT NULL, verdict TEXT NOT NULL,
  as_stated INTEGER NOT NULL, points INTEGER NOT NULL, took_ns INTEGER, PRIMARY KEY (run, number)) WITHOUT ROWID;
CREATE TABLE sample (run INTEGER NOT NULL REFERENCES run, number INTEGER NOT NULL, at_ns INTEGER NOT NULL,
  value INTEGER, PRIMARY KEY (run, number, at_ns)) WITHOUT ROWID;
CREATE TABLE failure (run INTEGER PRIMARY KEY REFERENCES run, at_ns INTEGER NOT NULL, node TEXT NOT NULL,
  what TEXT NOT NULL, replay TEXT NOT NULL);
)sql";

std::string views(const Prepared& prepared) {
  ColumnNames names;
  const std::vector<MeasureColumns> measures = measure_columns(prepared, names);
  std::string axes, values_of_axes;
  for (const Axis& axis : prepared.plan.axes) {
    const std::string name = sql_name(names.take(axis.name, "param"));
    axes += ", " + name;
    values_of_axes += fmt::format(
        ",\n  (SELECT value FROM setting WHERE setting.configuration = configuration.id AND name = {}) AS {}",
        sql_text(axis.name), name);
  }
  constexpr std::size_t kRoomyView = 1000;
  const std::string derived = prepared.measures.size() <= kRoomyView ? study_columns(prepared, names) : "";
  std::string more;
  for (std::size_t part = 1; part < measures.size(); ++part)
    more += fmt::format(R"sql(
CREATE VIEW runs_{0} AS SELECT run.id AS id, run.configuration AS configuration, run.seed AS seed{1}
FROM run;
CREATE VIEW summary_{0} AS SELECT configuration, count(*) AS runs{2}
FROM runs_{0} GROUP BY configuration ORDER BY configuration;
)sql",
                        part + 1, measures[part].values, measures[part].means);
  return fmt::format(R"sql(
CREATE VIEW runs AS SELECT run.id AS id, scenario.name AS scenario, configuration.variant AS variant{0},
  configuration.id AS configuration, run.seed AS seed, run.ending AS ending, run.as_stated AS as_stated,
  run.points AS points, run.points_of AS points_of, run.idle_faults AS idle_faults, run.events AS events,
  run.ended_ns / 1e9 AS ended, printf('%016x', run.fingerprint) AS fingerprint{1}
FROM run JOIN configuration ON configuration.id = run.configuration JOIN scenario ON scenario.id = configuration.scenario;
CREATE VIEW summary AS SELECT configuration, scenario, variant{2}, count(*) AS runs, sum(as_stated) AS as_stated,
  avg(points) AS points{3}
FROM runs GROUP BY configuration ORDER BY configuration;
CREATE VIEW expectations AS SELECT run.configuration AS configuration, expectation.number AS number, expectation.name AS name,
  expectation.mode || ' ' || expectation.claim AS claim, count(*) AS runs, sum(verdict = 'held') AS held,
  sum(verdict = 'failed') AS failed, sum(verdict = 'not reached') AS not_reached, sum(verdict.as_stated) AS as_stated,
  avg(CASE WHEN verdict = 'held' THEN took_ns END) / 1e9 AS mean_time_to_hold,
  sum(expectation.mode = 'eventually' AND verdict = 'held' AND took_ns IS NULL) AS already_true
FROM verdict JOIN run ON run.id = verdict.run JOIN expectation USING (configuration, number)
GROUP BY run.configuration, expectation.number;
CREATE VIEW failures AS SELECT run.id AS id, scenario.name AS scenario, configuration.label AS configuration, run.seed AS seed,
  failure.what AS what, failure.replay AS replay
FROM failure JOIN run ON run.id = failure.run JOIN configuration ON configuration.id = run.configuration
JOIN scenario ON scenario.id = configuration.scenario ORDER BY run.id;
)sql",
                     values_of_axes, measures.front().values + derived, axes, measures.front().means) +
         more;
}

}  // namespace netsplit::batch
