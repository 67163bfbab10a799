// Reads the values of a column from a results file.

#include "sim/batch/columns.hpp"

namespace netsplit::batch {
namespace {

/// The share of operations that failed or were never answered; nothing of a run that had none.
std::vector<Reading> read_failed(const Column& column, const Store& store) {
  const auto failed = store.measured(column.of + ".failed"), unknown = store.measured(column.of + ".unknown"),
             all = store.measured(column.of + ".invoked");
  std::vector<Reading> readings;
  for (std::size_t i = 0; i < all.size(); ++i) {
    readings.push_back({all[i].run, {}});
    const double lost = failed[i].value.value_or(0) + unknown[i].value.value_or(0);
    if (all[i].value.value_or(0) > 0) readings.back().value = lost / *all[i].value;
  }
  return readings;
}

std::vector<Reading> read_verdicts(const Column& column, const Store& store) {
  std::vector<Reading> readings;
  for (const StoredVerdict& verdict : store.verdicts(column.number)) {
    Reading reading{verdict.run, {}};
    const bool held = verdict.entry.verdict == Verdict::held;
    if (column.kind == Column::Kind::held) reading.value = held ? 1 : 0;
    else if (verdict.entry.took) reading.value = static_cast<double>(verdict.entry.took->count()) / 1e9;
    else (held ? reading.already : reading.never) = true;
    readings.push_back(reading);
  }
  return readings;
}

std::vector<Reading> read_measure(const Column& column, const Store& store) {
  const bool may_never_come =
      column.meaning.kind == MeasureKind::time_until || column.meaning.may_lack_answer();
  std::vector<Reading> readings;
  for (const StoredValue& stored : store.measured(column.of)) {
    Reading reading{stored.run, {}, may_never_come && !stored.value};
    if (stored.value) reading.value = *stored.value / scale_of(column.unit);
    readings.push_back(reading);
  }
  return readings;
}

std::vector<Reading> read_facts(const Column& column, const Store& store) {
  std::vector<Reading> readings;
  for (const RunFacts& run : store.runs()) {
    if (!tells(run.ending)) continue;
    const std::int64_t value = column.kind == Column::Kind::as_stated ? (run.as_stated ? 1 : 0)
                               : column.kind == Column::Kind::points  ? run.points
                                                                      : run.events;
    readings.push_back({run.id, static_cast<double>(value)});
  }
  return readings;
}

}  // namespace

double scale_of(Unit unit) {
  if (unit == Unit::duration) return 1e9;
  if (unit == Unit::proportion) return 1e12;
  if (unit == Unit::money) return 1e6;
  return 1;
}

std::vector<Reading> readings_of(const Column& column, const Store& store) {
  switch (column.kind) {
    case Column::Kind::measure: return read_measure(column, store);
    case Column::Kind::took:
    case Column::Kind::held: return read_verdicts(column, store);
    case Column::Kind::failed: return read_failed(column, store);
    case Column::Kind::as_stated:
    case Column::Kind::points:
    case Column::Kind::events: break;
  }
  return read_facts(column, store);
}

std::vector<Reading> read_column(const Column& column, const Prepared& prepared, const Store& store) {
  std::vector<Reading> readings(static_cast<std::size_t>(prepared.rows()));
  for (std::size_t row = 0; row < readings.size(); ++row) readings[row].run = row;
  for (const Reading& reading : readings_of(column, store))
    readings[static_cast<std::size_t>(reading.run)] = reading;
  return readings;
}

}  // namespace netsplit::batch
