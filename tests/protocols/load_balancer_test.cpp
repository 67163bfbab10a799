#include "sim/protocols/load_balancer/load_balancer.hpp"

#include <array>
#include <set>

#include "tests/support/catch.hpp"
#include "tests/support/handler_bench.hpp"

namespace load_balancer_test {

using namespace netsplit;
using namespace netsplit::balancing;
using namespace netsplit::tests;
using namespace std::chrono_literals;
using serving::Result;
using Timer = LoadBalancer::Timer;

namespace {

constexpr NodeId client{9}, self{0}, a{1}, b{2}, c{3}, d{4};
using Bench = HandlerBench<LoadBalancer>;

Bench started(std::vector<Parameter> parameters = {}) {
  // A datagram carries the number of the request, which is also the subject of its timer.
  parameters.emplace_back("transport", "datagrams");
  Bench bench(self, {{self, client}, {self, a, b, c, d}}, std::move(parameters));
  bench.start();
  return bench;
}

struct Handed {
  NodeId to;
  std::uint64_t number;
};
/// Whom the last handler handed a request; kNobody if it did not.
Handed handed(const Bench& bench) {
  const auto sent = bench.sent<serving::Request>();
  REQUIRE(sent.size() <= 1);
  return sent.empty() ? Handed{kNobody, 0} : Handed{sent[0].to, sent[0].message.number};
}
Handed request(Bench& bench, std::uint64_t number = 1) {
  bench.message(client, serving::Request{number});
  return handed(bench);
}
void answer(Bench& bench, const Handed& request, Result result = Result::ok) {
  bench.message(request.to, serving::Reply{request.number, result});
}
serving::Reply reply(const Bench& bench) {
  const auto sent = bench.sent<serving::Reply>();
  REQUIRE(sent.size() == 1);
  REQUIRE(sent[0].to == client);
  return sent[0].message;
}

/// Lets the outstanding checks of the last handler go well or not.
void answer_checks(Bench& bench, const std::set<NodeId>& bad = {}) {
  for (const auto& sent : bench.sent<serving::Check>())
    bench.message(sent.to, serving::Checked{sent.message.number, bad.count(sent.to) == 0});
}
Parameter checks(std::vector<Parameter> fields = {}) { return {"health", "checks", std::move(fields)}; }

}  // namespace

TEST_CASE("round robin goes through all that serve but the balancer itself, in order, and begins anew") {
  Bench bench = started();
  for (const NodeId target : {a, b, c, d, a, b}) REQUIRE(request(bench).to == target);
}

TEST_CASE("targets named are the only ones") {
  Bench bench = started({{"targets", NodeSet{b, d}}});
  for (const NodeId target : {b, d, b}) REQUIRE(request(bench).to == target);
}

// Envoy documentation, Panic threshold.
TEST_CASE("with too few healthy targets all get requests, until enough are healthy again") {
  Bench bench = started({checks({{"fall", 1}, {"rise", 1}}), {"healthy-panic-threshold", Probability{0.5}}});
  const auto targets = [&] {
    std::set<NodeId> all;
    for (int i = 0; i < 8; ++i) all.insert(request(bench).to);
    return all;
  };
  answer_checks(bench, {a, b});
  CHECK(targets() == std::set<NodeId>{c, d});
  bench.timer(Timer::check);
  answer_checks(bench, {a, b, c});
  CHECK(bench.observed("healthy").nodes == NodeSet{d});
  CHECK(targets() == std::set<NodeId>{a, b, c, d});
  bench.timer(Timer::check);
  answer_checks(bench, {a});
  CHECK(targets() == std::set<NodeId>{b, c, d});
}

TEST_CASE("an answer goes back to the client under the client's own number") {
  Bench bench = started();
  const Handed first = request(bench, 71), second = request(bench, 72);
  REQUIRE(first.number != second.number);
  answer(bench, second);
  REQUIRE(reply(bench).number == 72);
  answer(bench, first, Result::refused);
  REQUIRE(reply(bench).number == 71);
  REQUIRE(reply(bench).result == Result::refused);
  answer(bench, first);
  REQUIRE(bench.sent<serving::Reply>().empty());
}

TEST_CASE("random is fair") {
  Bench bench = started({{"policy", "random"}});
  std::array<int, 5> times{};
  for (int i = 0; i < 4000; ++i) ++times[request(bench).to.index()];
  for (const NodeId target : {a, b, c, d}) {  // 1000 expected, 4 deviations
    REQUIRE(times[target.index()] > 890);
    REQUIRE(times[target.index()] < 1110);
  }
}

TEST_CASE("least connections goes to whoever has the fewest, and breaks ties at random") {
  Bench bench = started({{"policy", "least-connections"}});
  std::set<NodeId> firsts;
  for (int i = 0; i < 50; ++i) {
    std::array<Handed, 4> four{request(bench), request(bench), request(bench), request(bench)};
    std::set<NodeId> all;
    for (const Handed& one : four) all.insert(one.to);
    REQUIRE(all == std::set<NodeId>{a, b, c, d});
    firsts.insert(four[0].to);
    answer(bench, four[2]);
    const Handed next = request(bench);
    REQUIRE(next.to == four[2].to);
    for (const Handed& one : {four[0], four[1], next, four[3]}) answer(bench, one);
  }
  REQUIRE(firsts.size() == 4);
}

// Envoy documentation, Outlier detection: consecutive_5xx 5, base_ejection_time 30 s, max_ejection_percent 10
// %.
TEST_CASE("five errors in a row eject a target, each time for 30 s more, and nobody else meanwhile") {
  Bench bench = started({{"outlier-detection", "consecutive-5xx", {{"always-eject-one-host", true}}},
                         {"targets", NodeSet{a, b}}});
  const auto fails = [&](NodeId target, int errors) {
    for (int sent = 0; sent < errors;) {
      const Handed one = request(bench);
      sent += one.to == target ? 1 : 0;
      answer(bench, one, one.to == target ? Result::failed : Result::ok);
    }
  };
  const auto gets_requests = [&](NodeId target) {
    const NodeId first = request(bench).to;
    return request(bench).to == target || first == target;
  };
  const auto after = [&](Duration time) {
    bench.pass(time);
    bench.timer(Timer::outliers);
    return gets_requests(b);
  };
  fails(b, 4);
  REQUIRE(gets_requests(b));
  fails(b, 1);
  REQUIRE(bench.observed("healthy").nodes == NodeSet{a});
  REQUIRE_FALSE(gets_requests(b));
  for (int i = 0; i < 6; ++i) answer(bench, request(bench), Result::failed);
  REQUIRE(bench.observed("healthy").nodes == NodeSet{a});
  REQUIRE_FALSE(after(29s));
  REQUIRE(after(1s));
  fails(b, 5);
  REQUIRE_FALSE(after(59s));
  REQUIRE(after(1s));
}

TEST_CASE("power of d draws different targets: d of all of them is least connections") {
  Bench bench = started({{"policy", "power-of-d", {{"d", 4}}}});
  for (int i = 0; i < 50; ++i) {
    std::set<NodeId> all;
    for (int k = 0; k < 4; ++k) all.insert(request(bench).to);
    REQUIRE(all.size() == 4);
  }
}

TEST_CASE("power of two never takes the one that is most loaded") {
  Bench bench = started({{"policy", "power-of-d", {{"d", 2}}}, {"targets", NodeSet{a}}});
  request(bench);
  bench.configure({"targets", NodeSet{a, b, c}});
  for (int i = 0; i < 100; ++i) {
    const Handed one = request(bench);
    REQUIRE(one.to != a);
    answer(bench, one);
  }
}

TEST_CASE("reported load believes what targets said last, however old") {
  Bench bench = started({{"policy", "reported-load", {{"period", 5s}}}});
  REQUIRE(bench.sent<serving::AskLoad>().size() == 4);
  REQUIRE(bench.armed().size() == 1);
  REQUIRE(bench.armed()[0].period == 5s);
  std::uint32_t load = 5;
  for (const NodeId target : {a, b, c, d}) bench.message(target, serving::LoadIs{--load});
  for (int i = 0; i < 20; ++i) REQUIRE(request(bench).to == d);
  bench.timer(Timer::report);
  REQUIRE(bench.sent<serving::AskLoad>().size() == 4);
  bench.message(d, serving::LoadIs{20});
  REQUIRE(request(bench).to == c);
}

TEST_CASE("a target that does not answer in time fails the request, or passes it on while retries are left") {
  Bench bench = started({{"retries", 1}, {"timeout", 3s}});
  const Handed first = request(bench, 71);
  REQUIRE(bench.armed().size() == 1);
  REQUIRE(bench.armed()[0].delay == 3s);
  bench.timer(Timer::request, About{first.number});
  const Handed second = handed(bench);
  REQUIRE(second.to == b);
  answer(bench, first);  // too late
  REQUIRE(bench.sent<serving::Reply>().empty());
  bench.timer(Timer::request, About{second.number});
  REQUIRE(reply(bench).number == 71);
  REQUIRE(reply(bench).result == Result::unanswered);
  REQUIRE(bench.observed("retried").number == 1);
  REQUIRE(bench.observed("connections").number == 0);
}

TEST_CASE("a retry goes elsewhere under every policy") {
  for (const char* policy : {"round-robin", "random", "least-connections", "power-of-d", "reported-load"}) {
    INFO(policy);
    Bench bench = started({{"retries", 1}, {"policy", policy}, {"targets", NodeSet{a, b}}});
    for (int i = 0; i < 20; ++i) {
      const Handed first = request(bench);
      answer(bench, first, Result::refused);
      const Handed second = handed(bench);
      REQUIRE(second.to == (first.to == a ? b : a));
      answer(bench, second);
    }
  }
}

TEST_CASE("a time-out of 0s waits for ever") {
  Bench bench = started({{"timeout", 0s}});
  request(bench);
  REQUIRE(bench.armed().empty());
}

TEST_CASE("a target is taken out after `fall` bad checks in a row, and put back after `rise` good ones") {
  Bench bench = started({checks({{"fall", 2}, {"rise", 3}})});
  const auto round = [&](bool good) {
    bench.timer(Timer::check);
    const auto sent = bench.sent<serving::Check>();
    for (const auto& check : sent)
      bench.message(check.to, serving::Checked{check.message.number, good || check.to != b});
    // The last one answered was d.
    return bench.observed("healthy").nodes;
  };
  answer_checks(bench);
  REQUIRE(round(false) == NodeSet{a, b, c, d});
  REQUIRE(round(true) == NodeSet{a, b, c, d});
  REQUIRE(round(false) == NodeSet{a, b, c, d});
  REQUIRE(round(false) == NodeSet{a, c, d});
  for (const NodeId target : {a, c, d, a}) REQUIRE(request(bench).to == target);
  REQUIRE(round(true) == NodeSet{a, c, d});
  REQUIRE(round(true) == NodeSet{a, c, d});
  REQUIRE(round(true) == NodeSet{a, b, c, d});
  REQUIRE(request(bench).to == b);
}

TEST_CASE("a check without an answer went badly; it is marked, and what is missing is said") {
  Bench bench = started({checks({{"fall", 1}})});
  answer_checks(bench);
  bench.pass(2s);
  bench.timer(Timer::check);
  bench.pass(1s);
  bench.timer(Timer::check_timeout, b);
  REQUIRE(bench.marks<TakeOut>().size() == 1);
  REQUIRE(bench.marks<TakeOut>()[0].target == b);
  REQUIRE(bench.missing().size() == 1);
  REQUIRE(bench.missing()[0].from == b);
  // The time of the check selects it among the requests that were lost too.
  REQUIRE(bench.missing()[0].since == LocalTime{2s});
}

TEST_CASE("a target that answers requests is not missing, though its check took too long") {
  Bench bench = started({checks({{"fall", 1}})});
  bench.pass(500ms);
  answer(bench, request(bench));
  bench.pass(500ms);
  bench.timer(Timer::check_timeout, a);
  REQUIRE(bench.marks<TakeOut>().size() == 1);
  REQUIRE(bench.missing().empty());
}

TEST_CASE("a target is not asked again while a check is out, and an answer that is too late says nothing") {
  Bench bench = started({checks({{"fall", 1}, {"rise", 1}})});
  const auto first = bench.sent<serving::Check>();
  REQUIRE(first.size() == 4);
  bench.timer(Timer::check);
  REQUIRE(bench.sent<serving::Check>().empty());
  bench.timer(Timer::check_timeout, a);
  bench.message(a, serving::Checked{first[0].message.number, true});
  REQUIRE(bench.observed("healthy").nodes == NodeSet{b, c, d});
}

TEST_CASE("with no target in, requests are refused and the first of them is marked") {
  Bench bench = started({checks({{"fall", 1}, {"rise", 1}})});
  for (const NodeId target : {a, b, c, d}) bench.timer(Timer::check_timeout, target);
  bench.message(client, serving::Request{71});
  REQUIRE(reply(bench).result == Result::refused);
  REQUIRE(bench.marks<NoTarget>().size() == 1);
  bench.message(client, serving::Request{72});
  REQUIRE(reply(bench).result == Result::refused);
  REQUIRE(bench.marks<NoTarget>().empty());
  bench.timer(Timer::check);
  const auto check = bench.sent<serving::Check>()[1];
  bench.message(check.to, serving::Checked{check.message.number, true});
  REQUIRE(bench.marks<PutBack>().size() == 1);
  REQUIRE(request(bench).to == b);
}

TEST_CASE("for a balancer above, a balancer is well if its process is, or in depth if a target is in") {
  Bench bench = started({checks({{"fall", 1}})});
  const auto says = [&](bool deep) {
    bench.message(client, serving::Check{5, deep});
    REQUIRE(bench.sent<serving::Checked>().size() == 1);
    return bench.sent<serving::Checked>()[0].message.well;
  };
  REQUIRE(says(true));
  for (const NodeId target : {a, b, c, d}) bench.timer(Timer::check_timeout, target);
  REQUIRE_FALSE(says(true));
  REQUIRE(says(false));
}

TEST_CASE("for a balancer above, its load is the requests that its targets are on") {
  Bench bench = started();
  request(bench);
  answer(bench, request(bench));
  request(bench);
  bench.message(client, serving::AskLoad{});
  REQUIRE(bench.sent<serving::LoadIs>()[0].message.requests == 2);
}

TEST_CASE("health that is switched off brings everybody back; targets that stay keep their connections") {
  Bench bench = started({checks({{"fall", 1}}), {"policy", "least-connections"}});
  bench.timer(Timer::check_timeout, a);
  REQUIRE(bench.observed("healthy").nodes == NodeSet{b, c, d});
  bench.configure({"health", "off"});
  REQUIRE(bench.observed("healthy").nodes == NodeSet{a, b, c, d});
  bench.configure({"targets", NodeSet{a, b}});
  const NodeId first = request(bench).to;
  bench.configure({"targets", NodeSet{a, b, c}});
  std::set<NodeId> next{request(bench).to, request(bench).to};
  REQUIRE(next.count(first) == 0);
}

TEST_CASE("a browser gets the cookie of who served it, and goes there again if the balancer is sticky") {
  for (const bool sticky : {false, true}) {
    Bench bench = started({{"sticky", sticky}, {"retries", 1}, checks({{"fall", 1}})});
    answer_checks(bench);
    const auto go = [&](const visits::Cookies& cookies) {
      bench.message(client, visits::Visit{5, visits::Wish::page, cookies});
      const auto sent = bench.sent<visits::Visit>();
      REQUIRE(sent.size() == 1);
      REQUIRE(sent[0].message.cookies.session == cookies.session);
      return sent[0];
    };
    const auto first = go({.session = 7});
    REQUIRE(first.to == a);
    bench.message(a, visits::Visited{first.message.number, visits::Verdict::unknown, {.session = 7}});
    REQUIRE(bench.sent<visits::Visited>().size() == 1);
    const visits::Visited visited = bench.sent<visits::Visited>()[0].message;
    REQUIRE(visited.number == 5);
    REQUIRE(visited.verdict == visits::Verdict::unknown);
    REQUIRE(visited.cookies.server == a);
    const auto second = go(visited.cookies);
    REQUIRE(second.to == (sticky ? a : b));
    // What it does not answer another one does, with a cookie of its own.
    bench.timer(Timer::request, About{second.message.number});
    REQUIRE(bench.sent<visits::Visit>().size() == 1);
    REQUIRE(bench.sent<visits::Visit>()[0].to != second.to);
    bench.timer(Timer::request, About{bench.sent<visits::Visit>()[0].message.number});
    REQUIRE(bench.sent<visits::Visited>()[0].message.verdict == visits::Verdict::failed);
    // Nobody is stuck to a target that is out.
    bench.timer(Timer::check);
    answer_checks(bench, {a});
    REQUIRE(go(visited.cookies).to != a);
  }
}

TEST_CASE("an error is passed on as one, unless another target may have done it") {
  Bench bench = started({{"retries", 1}});
  answer(bench, request(bench), Result::failed);
  answer(bench, handed(bench), Result::failed);
  REQUIRE(reply(bench).result == Result::failed);
  bench.timer(Timer::request, About{request(bench).number});
  answer(bench, handed(bench), Result::failed);
  REQUIRE(reply(bench).result == Result::unanswered);
}

TEST_CASE("targets hear how long anybody still waits, and whether it was asked before") {
  Bench bench = started({{"retries", 2}, {"timeout", 3s}});
  bench.message(client, serving::Request{1, 4s});
  const auto sent = [&] { return bench.sent<serving::Request>().at(0).message; };
  REQUIRE(sent().patience == 3s);
  REQUIRE_FALSE(sent().again);
  bench.pass(3s);
  bench.timer(Timer::request, About{sent().number});
  REQUIRE(sent().patience == 1s);
  REQUIRE(sent().again);
}

TEST_CASE(
    "who fails at once draws requests under least connections, which is told; with a penalty it does not") {
  for (const Duration penalty : {Duration{0}, Duration{10s}}) {
    Bench bench = started({{"policy", "least-connections"}, {"error-penalty", penalty}});
    std::size_t told = 0;
    int drawn = 0;
    for (int i = 0; i < 400; ++i) {
      const Handed one = request(bench);
      for (const Sinkhole& mark : bench.marks<Sinkhole>()) REQUIRE(mark.target == d);
      told += bench.marks<Sinkhole>().size();
      if (one.to != d) continue;
      ++drawn;
      answer(bench, one, Result::failed);
    }
    REQUIRE(told == (penalty == Duration{0} ? 1 : 0));
    REQUIRE((penalty == Duration{0} ? drawn > 390 : drawn <= 101));
  }
}

TEST_CASE("a penalty ends") {
  Bench bench =
      started({{"policy", "least-connections"}, {"error-penalty", 10s}, {"targets", NodeSet{a, b}}});
  const Handed one = request(bench);
  answer(bench, one, Result::failed);
  REQUIRE(bench.armed().back().timer == Timer::penalty);
  REQUIRE(bench.armed().back().delay == 10s);
  REQUIRE(request(bench).to != one.to);
  bench.timer(Timer::penalty, About{one.number});
  REQUIRE(request(bench).to == one.to);
}

}  // namespace load_balancer_test
