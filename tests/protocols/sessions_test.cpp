#include "sim/protocols/sessions/sessions.hpp"

#include "sim/protocols/services/server_admin.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/handler_bench.hpp"

namespace sessions_test {

using namespace netsplit;
using namespace netsplit::tests;
using namespace netsplit::sessions;
using namespace std::chrono_literals;
using visits::Verdict;
using visits::Visit;
using visits::Visited;
using visits::Wish;

namespace {

constexpr NodeId visitor{0}, self{1}, other{2}, third{3};
using Bench = HandlerBench<Sessions>;

Bench started(std::vector<Parameter> parameters = {}) {
  const NodeSet servers{self, other, third};
  Bench bench(self, {servers, servers, servers, {visitor}, {visitor}}, std::move(parameters));
  bench.start();
  return bench;
}
Parameter store() { return {"kept-by", "store", {{"at", NodeSet{other}}}}; }

Visited visited(const Bench& bench) {
  const auto sent = bench.sent<Visited>();
  REQUIRE(sent.size() == 1);
  REQUIRE(sent[0].to == visitor);
  return sent[0].message;
}
void visit(Bench& bench, Wish wish, const visits::Cookies& cookies = {}) {
  bench.message(visitor, Visit{5, wish, cookies});
}
Verdict page(Bench& bench, const visits::Cookies& cookies) {
  visit(bench, Wish::page, cookies);
  return visited(bench).verdict;
}

}  // namespace

TEST_CASE("a server that remembers by itself knows a log-in until the log-out, or its crash") {
  Bench bench = started();
  CHECK(page(bench, {}) == Verdict::unknown);
  visit(bench, Wish::log_in);
  const visits::Cookies first = visited(bench).cookies;
  visit(bench, Wish::log_in);
  const visits::Cookies second = visited(bench).cookies;
  CHECK(bench.messages_sent() == 1);
  CHECK(page(bench, first) == Verdict::ok);
  visit(bench, Wish::log_out, first);
  CHECK(page(bench, first) == Verdict::unknown);
  CHECK(page(bench, second) == Verdict::ok);
  bench.restart();
  CHECK(page(bench, second) == Verdict::unknown);
}

TEST_CASE("with a store every visit waits for its word, and fails without it") {
  Bench bench = started({store()});
  visit(bench, Wish::log_in);
  REQUIRE(bench.sent<Keep>().size() == 1);
  REQUIRE(bench.sent<Keep>()[0].to == other);
  const Keep keep = bench.sent<Keep>()[0].message;
  REQUIRE(bench.sent<Visited>().empty());
  bench.message(other, Found{keep.number, true});
  const visits::Cookies cookies = visited(bench).cookies;
  CHECK(cookies.session == keep.session);
  for (const bool known : {true, false}) {
    visit(bench, Wish::page, cookies);
    const LookFor look = bench.sent<LookFor>().at(0).message;
    CHECK(look.session == cookies.session);
    bench.message(other, Found{look.number, known});
    CHECK(visited(bench).verdict == (known ? Verdict::ok : Verdict::unknown));
  }
  visit(bench, Wish::page, cookies);
  const std::uint64_t number = bench.sent<LookFor>()[0].message.number;
  bench.timer(Sessions::Timer::store, About{number});
  CHECK(visited(bench).verdict == Verdict::failed);
  bench.message(other, Found{number, true});
  CHECK(bench.messages_sent() == 0);
  visit(bench, Wish::log_out, cookies);
  CHECK(bench.sent<Forget>().size() == 1);
}

TEST_CASE("a store that is none is told of at the start") {
  CHECK(started({store()}).marks<targets::WrongTarget>().empty());
  const Bench bench = started({{"kept-by", "store", {{"at", NodeSet{visitor}}}}});
  REQUIRE(bench.marks<targets::WrongTarget>().size() == 1);
  CHECK(bench.marks<targets::WrongTarget>()[0].target == visitor);
}

TEST_CASE("the store answers for what it was given") {
  Bench bench = started();
  bench.connected(other, admin::lane_between(other, self));
  bench.message(other, Keep{7, 1});
  CHECK(bench.sent<Found>().size() == 1);
  const auto knows = [&] {
    bench.message(other, LookFor{7, 2});
    return bench.sent<Found>()[0].message.is_known;
  };
  CHECK(knows());
  bench.message(other, Forget{7});
  CHECK_FALSE(knows());
}

TEST_CASE("replicated, a log-in and a log-out go to all others, and who starts asks for what there is") {
  Bench bench = started({{"kept-by", "replicated"}});
  CHECK(bench.sent<AskForAll>().size() == 2);
  bench.message(other, All{{11, 12}});
  CHECK(page(bench, {.session = 12}) == Verdict::ok);
  visit(bench, Wish::log_in);
  CHECK(bench.sent<Keep>().size() == 2);
  visit(bench, Wish::log_out, {.session = 11});
  CHECK(bench.sent<Forget>().size() == 2);
  bench.connected(other, admin::lane_between(other, self));
  bench.message(other, AskForAll{});
  CHECK(bench.sent<All>()[0].message.sessions.size() == 2);
}

TEST_CASE("a token holds until it expires, whatever server sees it and whoever has logged out") {
  const Parameter token{"kept-by", "token", {{"lifetime", 1min}}};
  Bench bench = started({token}), elsewhere = started({token});
  visit(bench, Wish::log_in);
  const visits::Cookies cookies = visited(bench).cookies;
  CHECK(page(elsewhere, cookies) == Verdict::ok);
  visit(bench, Wish::log_out, cookies);
  CHECK(page(bench, cookies) == Verdict::ok);
  CHECK(bench.observed("sessions").number == 0);
  bench.pass(59s);
  CHECK(page(bench, cookies) == Verdict::ok);
  bench.pass(1s);
  CHECK(page(bench, cookies) == Verdict::expired);
}

}  // namespace sessions_test
