// Who is best and worst, of rows that a test draws: how often equal ones are told apart, and different ones
// not.

#include "sim/batch/ranking.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "sim/base/random.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;

namespace {

constexpr std::size_t kTables = 200;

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

using Draw = std::function<batch::Reading(Stream&, std::size_t row)>;

/// Less is better in each column. `draw` makes a reading, whose run is filled in.
batch::Table ranked_table(
    std::size_t rows, std::size_t seeds, const std::vector<batch::Column>& columns,
    const std::function<batch::Reading(std::size_t row, std::size_t column, std::size_t seed)>& draw,
    const std::function<void(batch::Table&)>& prepare = {}) {
  batch::Table table = table_of(rows, seeds);
  table.columns = columns;
  std::vector<std::vector<batch::Readings>> readings(columns.size(), std::vector<batch::Readings>(rows));
  for (std::size_t c = 0; c < columns.size(); ++c)
    for (std::size_t r = 0; r < rows; ++r) {
      table.columns[c].better = Better::less;
      batch::TableCell& cell = table.rows[r].cells.emplace_back();
      std::vector<double> values;
      for (std::size_t seed = 0; seed < seeds; ++seed) {
        batch::Reading& reading = readings[c][r].emplace_back(draw(r, c, seed));
        reading.run = r * seeds + seed;
        if (reading.value) values.push_back(*reading.value);
        cell.never += reading.never ? 1 : 0;
      }
      cell.runs = seeds;
      cell.estimate = batch::estimate(values);
    }
  if (prepare) prepare(table);
  batch::rank(readings, seeds, table);
  return table;
}

/// The share of the tables in which any row or cell is marked.
double told_apart(std::size_t rows, std::size_t seeds, const Draw& draw, bool is_flag = false,
                  std::size_t columns = 1) {
  Stream stream(rows * 1'000 + seeds);
  batch::Column column;
  column.is_flag = is_flag;
  std::size_t told = 0;
  for (std::size_t t = 0; t < kTables; ++t) {
    const batch::Table table =
        ranked_table(rows, seeds, std::vector(columns, column),
                     [&](std::size_t r, std::size_t, std::size_t) { return draw(stream, r); });
    told += std::ranges::any_of(table.rows,
                                [](const batch::TableRow& row) {
                                  return row.mark != batch::Mark::none ||
                                         std::ranges::any_of(row.cells, &batch::TableCell::is_best);
                                })
                ? 1
                : 0;
  }
  return static_cast<double>(told) / kTables;
}

/// Nearly normal, with a standard deviation of 1.
double bell(Stream& stream) {
  double sum = -6;
  for (int i = 0; i < 12; ++i) sum += stream.unit();
  return sum;
}

batch::Reading value_of(double value) { return {0, value}; }

/// The level is 5 %. Two standard errors more are 16 of 200 tables.
constexpr double kMost = 16.5 / kTables;

/// A table of four rows and three columns. True means are 100, 200 or 300, far more apart than the noise.
struct Contest {
  explicit Contest(std::uint64_t seed) {
    Stream stream(seed);
    for (batch::Column& column : columns) column.unit = stream.below(2) == 0 ? Unit::none : Unit::duration;
    for (std::size_t r = 0; r < 4; ++r) {
      for (double& mean : means[r]) mean = 100 * static_cast<double>(1 + stream.below(3));
      changes[r] = stream.below(2);
      fails[r] = stream.below(4) == 0;
    }
  }

  /// Returns the winner among the rows in this order, by its position in `means`.
  std::optional<std::size_t> winner(const batch::Rows& order = {0, 1, 2, 3}) const {
    constexpr std::size_t kSeeds = 10;
    const auto draw = [&](std::size_t r, std::size_t c, std::size_t seed) {
      return value_of(means[order[r]][c] + Stream(order[r] * 100 + c * 10 + seed).unit());
    };
    const batch::Table table = ranked_table(4, kSeeds, columns, draw, [&](batch::Table& made) {
      for (std::size_t r = 0; r < 4; ++r) {
        made.rows[r].labels = {std::to_string(order[r])};
        made.rows[r].caution.contestant.changes = changes[order[r]];
        made.rows[r].caution.met_constraints.assign(kSeeds, fails[order[r]] ? 0.0 : 1.0);
      }
    });
    const batch::Standings standings = batch::standings_of({&table, 1}, {0, 1, 2, 3});
    if (standings.result != batch::Standings::Result::recommended) return {};
    return order[standings.order.front()];
  }

  std::vector<batch::Column> columns{3};
  double means[4][3] = {};
  std::size_t changes[4] = {};
  bool fails[4] = {};
};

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

TEST_CASE("equal rows are called different in at most 16 of 200 tables with five columns") {
  for (const std::size_t rows : {2U, 4U, 7U})
    CHECK(told_apart(rows, 10, [](Stream& s, std::size_t) { return value_of(bell(s)); }, false, 5) < kMost);
}

TEST_CASE("a row that fails an expectation never wins while another one meets it") {
  for (std::uint64_t seed = 0; seed < kTables; ++seed) {
    const Contest contest(seed);
    const auto failing = std::ranges::count(contest.fails, true);
    const auto winner = contest.winner();
    INFO(seed);
    if (failing == 3) CHECK(winner);
    if (winner && failing < 4) CHECK_FALSE(contest.fails[*winner]);
  }
}

TEST_CASE("a row never wins if another one is better in one column and worse in none") {
  std::size_t won = 0;
  for (std::uint64_t seed = 0; seed < kTables; ++seed) {
    const Contest contest(seed);
    const auto winner = contest.winner();
    if (!winner) continue;
    ++won;
    INFO(seed);
    for (std::size_t r = 0; r < 4; ++r)
      if (!contest.fails[r] &&
          std::ranges::equal(contest.means[r], contest.means[*winner], std::less_equal{}))
        CHECK(std::ranges::equal(contest.means[r], contest.means[*winner]));
  }
  CHECK(won > kTables / 2);
}

TEST_CASE("the order of the rows never changes the winner") {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    const Contest contest(seed);
    const auto first = contest.winner();
    INFO(seed);
    for (batch::Rows order{0, 1, 2, 3}; std::next_permutation(order.begin(), order.end());)
      CHECK(contest.winner(order) == first);
  }
}
