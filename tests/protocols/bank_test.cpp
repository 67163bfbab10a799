// The bank: money goes from account to account once, whatever is lost, repeated or interrupted; and what is
// left of that where entities promise less.

#include "sim/protocols/bank/bank.hpp"

#include <fmt/format.h>

#include <string>

#include "sim/node/registry.hpp"
#include "sim/protocols/bank_books/bank_books.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/protocols/homes.hpp"
#include "tests/support/catch.hpp"

namespace bank_test {

using namespace netsplit;
using namespace netsplit::banking;

namespace {

constexpr Money kDollar{1'000'000};
constexpr NodeId client{9};
constexpr Rules kRules{Money{100 * kDollar.micro_usd}, 3, true, true};
constexpr Money dollars(std::int64_t count) { return Money{count * kDollar.micro_usd}; }

Begin order(std::uint64_t number, std::uint32_t from, std::uint32_t to, std::int64_t amount) {
  return {client, {OperationId{number}, number, 1, from, to, dollars(amount)}};
}
Move move(std::uint64_t number, std::int64_t amount) {
  return {Label("t9-1"), {client, number}, dollars(amount)};
}
template <class Entity>
Entity opened(Entity entity, const Rules& rules = kRules) {
  entity.apply(entity.wake(rules).event);
  return entity;
}
/// What the entity answers; its event has happened then.
template <class Entity, class Message>
std::vector<Letter> tell(Entity& entity, const Message& message, const Rules& rules = kRules) {
  const banking::Step step = entity.hear(Parcel::of(message), rules);
  if (!step.event.empty()) entity.apply(step.event);
  return step.letters;
}
bool is_done(const std::vector<Letter>& letters) {
  return std::get<ToEntity>(letters.at(0)).parcel.open<MoveEnded>().is_done;
}

struct Setup {
  std::string bank, store, client, network, timeline, expect;
};

/// Three nodes whose entities have fixed homes, one with the journals and the books, and two customers.
Simulation run(const Setup& setup) {
  const std::string text = fmt::format(
      R"({{"name": "bank", "length": "90s", "network": {{"delay": "5ms"{}}},
      "nodes": {{"n": {{"names": "a..c", "stack": ["fixed-homes", "journal", {{"bank": {{{}}}}}]}},
                 "disk": {{"stack": [{{"journal-store": {{{}}}}}, "bank-books"]}},
                 "customer": {{"count": 2, "stack": [{{"bank-client": {{"transfers": "10/s", "reads": "2/s" {}}}}}]}}}},
      "timeline": [{} {{"at": "60s", "set": "bank-client.transfers", "on": "customer", "to": "0/s"}}],
      "expect": [{}]}})",
      setup.network, setup.bank, setup.store, setup.client, setup.timeline, setup.expect);
  Registry registry = make_registry();
  registry.add(describe<tests::FixedHomes>());
  Problems problems;
  const auto json = read_json(text, "test.json", problems);
  REQUIRE(json);
  const auto scenario = read_scenario(*json, "test.json", registry, {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(scenario);
  Simulation simulation(make_blueprint(*scenario, scenario->seed, {}, problems));
  simulation.run();
  return simulation;
}
/// Whether each expectation held.
std::string held(const Setup& setup) {
  const Simulation simulation = run(setup);
  std::string all;
  for (const Judgement& one : simulation.judge().judgements())
    all += one.verdict == Verdict::held ? '+' : '-';
  return all;
}

constexpr const char* kConserved =
    R"({"finally": "money.lost == 0USD"}, {"finally": "money.created == 0USD"}, {"finally": "transfers.doubled == 0"})";
constexpr const char* kTrouble =
    R"({"at": "20s", "crash": "b", "for": "5s"}, {"at": "40s", "crash": "a, c", "for": "5s"},)";

}  // namespace

TEST_CASE("an account pays what it has, and no more") {
  Account account = opened(Account{.number = 1});
  CHECK(is_done(tell(account, move(1, -60))));
  CHECK(account.balance == dollars(40));
  CHECK_FALSE(is_done(tell(account, move(2, -60))));
  CHECK(account.balance == dollars(40));
  CHECK(is_done(tell(account, move(3, -40))));
  CHECK(account.balance == dollars(0));
}

TEST_CASE("an account that is told the same twice does it once, and gives the same answer, also a refusal") {
  Account account = opened(Account{.number = 1});
  CHECK(is_done(tell(account, move(1, -60))));
  CHECK_FALSE(is_done(tell(account, move(2, -60))));
  CHECK(is_done(tell(account, move(3, 80))));
  CHECK(is_done(tell(account, move(1, -60))));
  CHECK_FALSE(is_done(tell(account, move(2, -60))));
  CHECK(account.balance == dollars(120));
  Rules forgetful = kRules;
  forgetful.is_idempotent = false;
  tell(account, move(1, -60), forgetful);
  CHECK(account.balance == dollars(60));
}

TEST_CASE("a transfer takes first, then gives, then tells its client, and says all of it again when asked") {
  Transfer transfer{.entity = Label("t9-1")};
  CHECK(transfer.wake(kRules).letters.empty());
  const auto taking = tell(transfer, order(1, 0, 2, 30));
  CHECK(std::get<ToEntity>(taking.at(0)).entity == Label("account-0"));
  CHECK(std::get<ToEntity>(taking.at(0)).parcel.open<Move>().amount == dollars(-30));
  CHECK(transfer.remind().letters.size() == 1);
  const auto giving = tell(transfer, MoveEnded{dollars(-30), true});
  CHECK(std::get<ToEntity>(giving.at(0)).entity == Label("account-2"));
  // The first answer once more.
  CHECK(tell(transfer, MoveEnded{dollars(-30), true}).empty());
  const auto done = tell(transfer, MoveEnded{dollars(30), true});
  CHECK(std::get<TransferEnded>(std::get<ToClient>(done.at(0)).answer).is_done);
  CHECK(tell(transfer, order(1, 0, 2, 30)).size() == 1);
  CHECK(transfer.stage == Stage::done);
}

TEST_CASE("a transfer that an account refuses moves nothing") {
  Transfer transfer{.entity = Label("t9-1")};
  tell(transfer, order(1, 0, 2, 30));
  const auto refused = tell(transfer, MoveEnded{dollars(-30), false});
  REQUIRE(refused.size() == 1);
  CHECK_FALSE(std::get<TransferEnded>(std::get<ToClient>(refused[0]).answer).is_done);
}

TEST_CASE("all accounts in one aggregate: a transfer is one event") {
  Ledger ledger = opened(Ledger{});
  CHECK(ledger.balances.size() == 3);
  tell(ledger, order(1, 0, 2, 30));
  tell(ledger, order(1, 0, 2, 30));
  CHECK(ledger.balances == std::vector<Money>{dollars(70), dollars(100), dollars(130)});
  CHECK_FALSE(
      std::get<TransferEnded>(std::get<ToClient>(tell(ledger, order(2, 0, 2, 71)).at(0)).answer).is_done);
}

TEST_CASE("entities are named, and what is within one is no account") {
  CHECK(account_label(3) == Label("account-3"));
  CHECK(account_of(Label("account-3")) == 3U);
  for (const char* other : {"account-", "account-3/limit", "account-x", "t9-1", "bank"})
    CHECK_FALSE(account_of(Label(other)));
}

TEST_CASE("the tally knows money that is on its way, money from nowhere, and who paid twice") {
  Tally tally;
  const auto moved = [&](std::int64_t amount) { return Parcel::of(Moved{0, {client, 1}, dollars(amount)}); };
  tally.count(moved(-5), 1);
  CHECK(tally.sums() == Tally::Sums{dollars(5), {}, 0});
  tally.count(moved(5), 1);
  CHECK(tally.sums() == Tally::Sums{});
  tally.count(moved(-5), -1);
  CHECK(tally.sums() == Tally::Sums{{}, dollars(5), 0});
  tally.count(moved(-5), 1);
  tally.count(moved(-5), 1);
  CHECK(tally.sums() == Tally::Sums{dollars(5), {}, 1});
}

TEST_CASE("a transfer that was done is undone when one side of it does not count, until that happens again") {
  Tally tally;
  for (const std::int64_t amount : {-5, 5}) {
    tally.write(Parcel::of(Moved{0, {client, 1}, dollars(amount)}));
    CHECK(tally.sums().undone == (amount < 0 ? 0 : 1));
  }
  for (const std::int64_t amount : {-5, 5})
    tally.count(Parcel::of(Moved{0, {client, 1}, dollars(amount)}), 1);
  CHECK(tally.sums() == Tally::Sums{});
}

TEST_CASE("money is conserved while nodes crash, messages are lost and come twice") {
  CHECK(held({.network = R"(, "loss": "2%", "duplicate": "2%")",
              .timeline = kTrouble,
              .expect = std::string(kConserved) +
                        R"(, {"finally": "balances.wrong == 0"}, {"finally": "balances.negative == 0"},
      {"finally": "all of customer: pending == 0 and done > 300"}, {"eventually": "disk.behind == 0", "after": "65s", "within": "5s"})"}) ==
        "+++++++");
}

TEST_CASE("who delivers at most once loses money on its way, who repeats and is not idempotent pays twice") {
  CHECK(held({.bank = R"("delivery": "at-most-once")",
              .client = R"(, "retries": false)",
              .network = R"(, "loss": "2%")",
              .expect = kConserved}) == "-++");
  CHECK(
      held({.bank = R"("idempotent": false)", .network = R"(, "loss": "2%")", .expect = kConserved}).back() ==
      '-');
}

TEST_CASE("entities without a journal forget when their node crashes, and customers notice") {
  const char* const expect = R"({"finally": "balances.wrong == 0"})";
  CHECK(held({.timeline = kTrouble, .expect = expect}) == "+");
  CHECK(held({.bank = R"("persistent": false)", .expect = expect}) == "+");
  CHECK(held({.bank = R"("persistent": false)", .timeline = kTrouble, .expect = expect}) == "-");
}

TEST_CASE("a bank that is told to keep journals, or more accounts, while it runs begins with new entities") {
  const char* const change =
      R"({"at": "20s", "set": "bank.persistent", "on": "a..c", "to": true}, {"at": "30s", "set": "bank.accounts", "on": "a..c", "to": 12},
      {"at": "31s", "set": "bank-client.accounts", "on": "customer", "to": 12},)";
  for (const char* transfer : {"saga", "one-aggregate"})
    CHECK(held({.bank = fmt::format(R"("persistent": false, "transfer": "{}")", transfer),
                .timeline = change,
                .expect = R"({"finally": "all of customer: done > 300"})"}) == "+");
}

TEST_CASE("an aggregate of all accounts never shows money in between, and does one transfer at a time") {
  const char* const expect =
      R"({"finally": "totals.wrong == 0"}, {"finally": "mean(bank.transfer.latency) < 70ms"})";
  const std::string slow = R"("write-time": "50ms")";
  CHECK(held({.store = slow, .expect = expect})[0] == '-');
  CHECK(held({.bank = R"("transfer": "one-aggregate")", .store = slow, .expect = expect})[0] == '+');
}

TEST_CASE("what is within an aggregate cannot be asked, but by its root") {
  const auto refused = [](const char* transfer, const char* object) {
    return held(
               {.bank = fmt::format(R"("transfer": "{}")", transfer),
                .timeline = fmt::format(
                    R"({{"at": "5s", "do": "bank-client.ask", "on": "customer1", "object": "{}"}},)", object),
                .expect = R"({"finally": "inner.refused == 1"})"}) == "+";
  };
  CHECK(refused("saga", "account-3/limit"));
  CHECK_FALSE(refused("saga", "account-3"));
  CHECK(refused("one-aggregate", "account-3"));
}

TEST_CASE("transfers go on after their entities were stopped and started anew") {
  const std::string clear =
      R"({"at": "10s", "every": "1s", "times": 40, "do": "fixed-homes.clear", "on": "a..c"},)";
  CHECK(held({.bank = R"("snapshot-every": 5)", .timeline = clear, .expect = kConserved}) == "+++");
}

}  // namespace bank_test
