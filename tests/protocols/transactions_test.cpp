// Transactions against the anomalies that each isolation level allows. The expected results are those of
// PostgreSQL and MySQL in github.com/ept/hermitage.

#include "sim/protocols/database/transactions.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "sim/base/random.hpp"
#include "tests/support/catch.hpp"

namespace transactions_test {

using namespace netsplit;
using namespace netsplit::sql;
using sql::Verb;
using Rules = Transactions::Rules;

namespace {

constexpr Label kTable("t");
constexpr std::int64_t kFirstValue = 10;

Statement read(std::int64_t key) { return {Verb::read, {kTable, key}}; }
Statement write(std::int64_t key, std::int64_t value) { return {Verb::write, {kTable, key}, value}; }
Statement add(std::int64_t key, std::int64_t amount) { return {Verb::update, {kTable, key}, amount}; }
Statement sum() { return {Verb::sum, {kTable}}; }

/// Rows 0 and 1 hold 10 each, and two transactions have begun.
struct Pair {
  explicit Pair(const Rules& rules) : a(all.begin(rules)), b(all.begin(rules)) {}

  /// False if it blocks or fails.
  bool does(TransactionId id, const Statement& statement) {
    const auto executed = all.execute(id, statement);
    return executed && executed->status == Status::ok;
  }
  /// -1 if it blocks.
  std::int64_t sees(TransactionId id, const Statement& statement) {
    const auto executed = all.execute(id, statement);
    return executed ? executed->cell.value : -1;
  }
  bool commits(TransactionId id) {
    if (!all.prepare(id)) return false;
    all.commit(id);
    return true;
  }

  Transactions all{{sql::Table{kTable, 2, 0, kFirstValue}}, {}};
  TransactionId a, b;
};

bool dirty_read(Pair p) { return p.does(p.a, write(0, 99)) && p.sees(p.b, read(0)) == 99; }
bool non_repeatable_read(Pair p) {
  return p.does(p.a, read(0)) && p.does(p.b, write(0, 11)) && p.commits(p.b) && p.sees(p.a, read(0)) == 11;
}
bool read_skew(Pair p) {
  return p.does(p.a, read(0)) && p.does(p.b, write(0, 12)) && p.does(p.b, write(1, 8)) && p.commits(p.b) &&
         p.sees(p.a, read(1)) == 8;
}
bool phantom(Pair p) {
  return p.does(p.a, sum()) && p.does(p.b, write(2, 5)) && p.commits(p.b) && p.sees(p.a, sum()) == 25;
}
bool lost_update(Pair p) {
  return p.does(p.a, read(0)) && p.does(p.b, read(0)) && p.does(p.a, write(0, 11)) && p.commits(p.a) &&
         p.does(p.b, write(0, 11)) && p.commits(p.b);
}
bool write_skew(Pair p) {
  return p.does(p.a, sum()) && p.does(p.b, sum()) && p.does(p.a, write(0, 0)) && p.does(p.b, write(1, 0)) &&
         p.commits(p.a) && p.commits(p.b);
}

/// One letter for each anomaly that happens, in the order of the README's table.
std::string anomalies(Concurrency concurrency, Isolation isolation) {
  const Pair start({concurrency, isolation});
  std::string found;
  for (const auto anomaly : {dirty_read, non_repeatable_read, read_skew, phantom, lost_update, write_skew})
    found += anomaly(start) ? 'y' : '-';
  return found;
}

/// A transaction of the random test: its statements, and what each one returned.
struct Script {
  TransactionId id = 0;
  std::vector<Statement> statements;
  std::vector<std::int64_t> results;
  bool is_blocked = false, has_ended = false, has_committed = false;
};

/// Whether running the scripts alone, in this order, returns the same and leaves the same rows.
bool explains(const std::vector<Script>& order, const Transactions& end) {
  std::array<std::int64_t, 3> rows{kFirstValue, kFirstValue, kFirstValue};
  for (const Script& script : order)
    for (std::size_t s = 0; s < script.statements.size(); ++s) {
      const Statement& statement = script.statements[s];
      std::int64_t& row = rows.at(static_cast<std::size_t>(statement.row.key));
      if (statement.verb == Verb::write) row = statement.value;
      if (statement.verb == Verb::update) row += statement.value;
      if (script.results[s] != (statement.verb == Verb::sum ? rows[0] + rows[1] + rows[2] : row))
        return false;
    }
  for (std::size_t key = 0; key < rows.size(); ++key)
    if (end.latest({kTable, static_cast<std::int64_t>(key)}).value_or(Cell{}).value != rows.at(key))
      return false;
  return true;
}

void take_turn(Transactions& all, std::vector<Script>& scripts, Script& script) {
  const auto roll_back = [&](TransactionId id) {
    all.rollback(id);
    for (Script& one : scripts) one.has_ended = one.has_ended || one.id == id;
  };
  if (script.results.size() == script.statements.size()) {
    script.has_ended = script.has_committed = all.prepare(script.id);
    if (script.has_committed) all.commit(script.id);
    else roll_back(script.id);
  } else if (const auto executed = all.execute(script.id, script.statements[script.results.size()])) {
    if (executed->status == Status::conflict) roll_back(script.id);
    else script.results.push_back(executed->cell.value);
  } else {
    script.is_blocked = true;
    while (const auto victim = all.deadlock_victim(script.id)) roll_back(*victim);
  }
  for (const TransactionId id : all.take_granted())
    for (Script& one : scripts) one.is_blocked = one.is_blocked && one.id != id;
}

/// Interleaves four random transactions on three rows.
bool is_serializable(const Rules& rules, std::uint64_t seed) {
  Stream random(seed);
  Transactions all({sql::Table{kTable, 3, 0, kFirstValue}}, {});
  std::vector<Script> scripts(4);
  std::int64_t unique = 100;
  for (Script& script : scripts) {
    script.id = all.begin(rules);
    for (std::uint64_t count = 1 + random.below(3); count > 0; --count) {
      const auto key = static_cast<std::int64_t>(random.below(3));
      const std::array choices{read(key), read(key), sum(), write(key, unique *= 3), add(key, 1)};
      script.statements.push_back(choices.at(random.below(choices.size())));
    }
  }
  const auto can_go_on = [](const Script& script) { return !script.has_ended && !script.is_blocked; };
  while (std::any_of(scripts.begin(), scripts.end(), can_go_on))
    if (Script& script = scripts[random.below(scripts.size())]; can_go_on(script))
      take_turn(all, scripts, script);
  REQUIRE(std::all_of(scripts.begin(), scripts.end(), [](const Script& script) { return script.has_ended; }));
  std::erase_if(scripts, [](const Script& script) { return !script.has_committed; });
  REQUIRE_FALSE(scripts.empty());
  bool is_explained = explains(scripts, all);
  while (!is_explained && std::next_permutation(scripts.begin(), scripts.end(),
                                                [](const Script& x, const Script& y) { return x.id < y.id; }))
    is_explained = explains(scripts, all);
  return is_explained;
}

int runs_with_anomalies(const Rules& rules) {
  int count = 0;
  for (std::uint64_t seed = 1; seed <= 3000; ++seed) count += is_serializable(rules, seed) ? 0 : 1;
  return count;
}

}  // namespace

TEST_CASE("with versions, each isolation level allows the anomalies that PostgreSQL allows") {
  CHECK(anomalies(Concurrency::versions, Isolation::read_uncommitted) == "-yyyyy");
  CHECK(anomalies(Concurrency::versions, Isolation::read_committed) == "-yyyyy");
  CHECK(anomalies(Concurrency::versions, Isolation::repeatable_read) == "-----y");
  CHECK(anomalies(Concurrency::versions, Isolation::serializable) == "------");
}

TEST_CASE("with locks, each isolation level allows the anomalies that InnoDB allows") {
  CHECK(anomalies(Concurrency::locks, Isolation::read_uncommitted) == "yyyyyy");
  CHECK(anomalies(Concurrency::locks, Isolation::read_committed) == "-yyyyy");
  CHECK(anomalies(Concurrency::locks, Isolation::repeatable_read) == "----yy");
  CHECK(anomalies(Concurrency::locks, Isolation::serializable) == "------");
}

TEST_CASE("with locks, a repeatable read sees later commits in the rows that it updates") {
  Pair p({Concurrency::locks, Isolation::repeatable_read});
  REQUIRE((p.does(p.a, sum()) && p.does(p.b, write(0, 12)) && p.does(p.b, write(2, 5)) && p.commits(p.b)));
  CHECK(p.sees(p.a, sum()) == 20);
  REQUIRE((p.does(p.a, add(0, 0)) && p.does(p.a, add(2, 0))));
  CHECK(p.sees(p.a, read(0)) == 12);
  CHECK(p.sees(p.a, sum()) == 27);
}

TEST_CASE("the second writer of a row waits at every level, and only a snapshot makes it fail") {
  for (const Concurrency concurrency : {Concurrency::versions, Concurrency::locks})
    for (const Isolation isolation : {Isolation::read_uncommitted, Isolation::read_committed,
                                      Isolation::repeatable_read, Isolation::serializable}) {
      Pair p({concurrency, isolation});
      REQUIRE(p.does(p.a, add(0, 1)));
      REQUIRE(p.sees(p.b, add(0, 1)) == -1);
      REQUIRE(p.commits(p.a));
      REQUIRE(p.all.take_granted() == std::vector{p.b});
      if (concurrency == Concurrency::versions && isolation >= Isolation::repeatable_read)
        CHECK_FALSE(p.does(p.b, add(0, 1)));
      else CHECK(p.sees(p.b, add(0, 1)) == 12);
    }
}

TEST_CASE("a read-only transaction can make a writer fail at serializable, as in Fekete's example") {
  const Rules rules{Concurrency::versions, Isolation::serializable};
  for (const bool has_reader : {false, true}) {
    Pair p(rules);
    REQUIRE((p.does(p.a, sum()) && p.does(p.b, add(1, 5)) && p.commits(p.b)));
    const TransactionId reader = p.all.begin(rules);
    if (has_reader) REQUIRE((p.sees(reader, sum()) == 25 && p.commits(reader)));
    CHECK((p.does(p.a, write(0, 0)) && p.commits(p.a)) == !has_reader);
  }
}

TEST_CASE("a deadlock ends the transaction that looks for it, or with locks the smaller one") {
  for (const Concurrency concurrency : {Concurrency::versions, Concurrency::locks}) {
    Pair p({concurrency, Isolation::read_committed});
    REQUIRE((p.does(p.a, add(0, 1)) && p.does(p.b, add(1, 1)) && p.does(p.b, write(7, 1))));
    REQUIRE_FALSE(p.does(p.a, add(1, 1)));
    CHECK_FALSE(p.all.deadlock_victim(p.a).has_value());
    REQUIRE_FALSE(p.does(p.b, add(0, 1)));
    CHECK(p.all.deadlock_victim(p.b) == (concurrency == Concurrency::versions ? p.b : p.a));
  }
}

TEST_CASE("random transactions at serializable give the result of a serial order") {
  for (const Concurrency concurrency : {Concurrency::versions, Concurrency::locks}) {
    CHECK(runs_with_anomalies({concurrency, Isolation::serializable}) == 0);
    CHECK(runs_with_anomalies({concurrency, Isolation::repeatable_read}) > 0);
  }
}

}  // namespace transactions_test
