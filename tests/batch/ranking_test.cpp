// Who is best and worst, of rows that a test draws: how often equal ones are told apart, and different ones
// not.

#include "sim/batch/ranking.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "sim/base/random.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;

namespace {

constexpr std::size_t kColumns = 1'000;

/// Runs that drew something else under each seed, and ended well.
batch::Table table_of(std::size_t rows, std::size_t seeds) {
  batch::Table table;
  table.is_drawn = true;
  table.rows.resize(rows);
  for (batch::TableRow& row : table.rows) {
    row.caution.runs = seeds;
    row.caution.went_well.assign(seeds, 1.0);
  }
  return table;
}

/// The share of the columns that have a best and a worst row: each column is an experiment of its own. `draw`
/// makes the reading of a row, whose run is filled in.
double told_apart(std::size_t rows, std::size_t seeds,
                  const std::function<batch::Reading(Stream&, std::size_t row)>& draw, bool is_flag = false) {
  batch::Table table = table_of(rows, seeds);
  std::vector<std::vector<batch::Readings>> readings(kColumns, std::vector<batch::Readings>(rows));
  Stream stream(rows * 1'000 + seeds);
  for (std::size_t c = 0; c < kColumns; ++c) {
    batch::Column column;
    column.better = Better::less;
    column.is_flag = is_flag;
    table.columns.push_back(column);
    for (std::size_t r = 0; r < rows; ++r) {
      batch::TableCell cell;
      std::vector<double> values;
      for (std::size_t seed = 0; seed < seeds; ++seed) {
        batch::Reading reading = draw(stream, r);
        reading.run = r * seeds + seed;
        if (reading.value) values.push_back(*reading.value);
        cell.never += reading.never ? 1 : 0;
        readings[c][r].push_back(reading);
      }
      cell.runs = seeds;
      cell.estimate = batch::estimate(values);
      table.rows[r].cells.push_back(cell);
    }
  }
  batch::rank(readings, seeds, table);
  std::size_t told = 0;
  for (std::size_t c = 0; c < kColumns; ++c) {
    bool any = false;
    for (const batch::TableRow& row : table.rows) any = any || row.cells[c].is_best || row.cells[c].is_worst;
    told += any ? 1 : 0;
  }
  return static_cast<double>(told) / kColumns;
}

/// Nearly normal, with a standard deviation of 1.
double bell(Stream& stream) {
  double sum = -6;
  for (int i = 0; i < 12; ++i) sum += stream.unit();
  return sum;
}

batch::Reading value_of(double value) { return {0, value}; }

/// 5 %, and three standard errors of a share of so many columns.
constexpr double kMost = 0.07;

}  // namespace

TEST_CASE(
    "of equal rows at most one column in twenty has a best and a worst one, however many rows there are") {
  for (const std::size_t rows : {2U, 4U, 7U, 10U})
    for (const std::size_t seeds : {5U, 20U}) {
      INFO(rows << " rows, " << seeds << " seeds");
      CHECK(told_apart(rows, seeds, [](Stream& s, std::size_t) { return value_of(bell(s)); }) < kMost);
      // Some take long.
      CHECK(told_apart(rows, seeds, [](Stream& s, std::size_t) {
              const double x = s.unit();
              return value_of(x * x * x * x);
            }) < kMost);
    }
}

TEST_CASE("how often something never came, or held, tells equal rows apart as rarely") {
  for (const std::size_t rows : {2U, 4U, 7U, 10U}) {
    INFO(rows << " rows");
    CHECK(told_apart(rows, 20, [](Stream& s, std::size_t) {
            return s.unit() < 0.3 ? batch::Reading{0, {}, true} : value_of(bell(s));
          }) < kMost);
    CHECK(told_apart(
              rows, 20, [](Stream& s, std::size_t) { return value_of(s.unit() < 0.5 ? 1 : 0); }, true) <
          kMost);
  }
}

TEST_CASE("a row that is different is found among equal ones") {
  for (const std::size_t rows : {2U, 4U, 7U, 10U}) {
    INFO(rows << " rows");
    CHECK(told_apart(rows, 20,
                     [](Stream& s, std::size_t r) { return value_of(bell(s) + (r == 1 ? 2 : 0)); }) > 0.95);
    // It never came in nine runs of ten, elsewhere in one.
    CHECK(told_apart(rows, 20, [](Stream& s, std::size_t r) {
            return s.unit() < (r == 1 ? 0.9 : 0.1) ? batch::Reading{0, {}, true} : value_of(bell(s));
          }) > 0.9);
  }
}

TEST_CASE("a few runs that never came hide no difference of the others") {
  CHECK(told_apart(3, 20, [](Stream& s, std::size_t r) {
          return s.unit() < 0.1 ? batch::Reading{0, {}, true} : value_of(bell(s) + (r == 2 ? 3 : 0));
        }) > 0.95);
}

TEST_CASE("where nothing is drawn each difference is one, and what was true already is none") {
  batch::Table table = table_of(3, 2);
  table.is_drawn = false;
  table.columns.resize(1);
  table.columns[0].better = Better::less;
  const std::vector<std::vector<batch::Readings>> readings = {
      {{{0, 1.0}, {1, 1.0}}, {{2, 2.0}, {3, 2.0}}, {{4, {}, false, true}, {5, {}, false, true}}}};
  for (std::size_t r = 0; r < 3; ++r) {
    batch::TableCell& cell = table.rows[r].cells.emplace_back();
    cell.runs = 2;
    if (r == 2) cell.already = 2;
    else cell.estimate = batch::estimate(std::vector<double>(2, static_cast<double>(r + 1)));
  }
  batch::rank(readings, 2, table);
  CHECK(table.rows[0].cells[0].is_best);
  CHECK(table.rows[1].cells[0].is_worst);
  CHECK_FALSE((table.rows[2].cells[0].is_best || table.rows[2].cells[0].is_worst));
}

TEST_CASE("of rows that are always in time the fastest is best, unless its claim was mostly true already") {
  constexpr std::size_t kSeeds = 20;
  // The first row takes 2 s and the second one 1 s. The third one is never in time.
  const auto ranked = [](std::size_t already) {
    batch::Table table = table_of(3, kSeeds);
    table.columns.resize(1);
    table.columns[0].better = Better::less;
    std::vector<std::vector<batch::Readings>> readings(1, std::vector<batch::Readings>(3));
    for (std::size_t r = 0; r < 3; ++r) {
      batch::TableCell& cell = table.rows[r].cells.emplace_back();
      cell.runs = kSeeds;
      cell.never = r == 2 ? kSeeds : 0;
      cell.already = r == 1 ? already : 0;
      std::vector<double> times;
      for (std::size_t seed = 0; seed < kSeeds; ++seed) {
        batch::Reading reading{r * kSeeds + seed, {}, r == 2, seed < cell.already};
        if (!reading.never && !reading.already) reading.value = times.emplace_back(r == 0 ? 2.0 : 1.0);
        readings[0][r].push_back(reading);
      }
      if (!times.empty()) cell.estimate = batch::estimate(times);
    }
    batch::rank(readings, kSeeds, table);
    return batch::places_in(table, 0, {0, 1, 2});
  };
  CHECK(ranked(0) == std::vector<int>{0, 1, -1});
  CHECK(ranked(17) == std::vector<int>{1, 0, -1});
}
