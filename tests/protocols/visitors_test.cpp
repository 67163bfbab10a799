#include "sim/protocols/visitors/visitors.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/handler_bench.hpp"

namespace visitors_test {

using namespace netsplit;
using namespace netsplit::tests;
using namespace netsplit::visits;
using namespace std::chrono_literals;
using visits::Verdict;
using Timer = Visitors::Timer;

namespace {

constexpr NodeId self{0}, site{1};
constexpr Cookies kCookies{site, 7, 0};
using Bench = HandlerBench<Visitors>;
using Added = std::vector<std::pair<std::size_t, std::int64_t>>;

Bench started(int people = 1) {
  Bench bench(self, {{self}, {site}}, {{"site", NodeSet{site}}, {"people", people}});
  bench.start();
  REQUIRE(bench.armed().size() == static_cast<std::size_t>(people));
  return bench;
}
Visit sent(const Bench& bench) {
  REQUIRE(bench.sent<Visit>().size() == 1);
  return bench.sent<Visit>()[0].message;
}
Visit next(Bench& bench, std::uint64_t person = 0) {
  bench.timer(Timer::next, About{person});
  return sent(bench);
}
void answer(Bench& bench, const Visit& visit, Verdict verdict, const Cookies& cookies = kCookies) {
  bench.message(site, Visited{visit.number, verdict, cookies});
}

}  // namespace

TEST_CASE("a site that is none is told of at the start") {
  for (const NodeId named : {self, site}) {
    Bench bench(self, {{self}, {site}}, {{"site", NodeSet{named}}});
    bench.start();
    CHECK(bench.marks<targets::WrongTarget>().size() == (named == self ? 1 : 0));
  }
}

TEST_CASE("somebody logs in once, and shows his cookies from then on") {
  Bench bench = started();
  const Visit first = next(bench);
  CHECK(first.wish == Wish::log_in);
  answer(bench, first, Verdict::ok);
  CHECK(bench.armed().size() == 1);
  CHECK(bench.observed("logged-in").number == 1);
  const Visit second = next(bench);
  CHECK(second.wish == Wish::page);
  CHECK(second.cookies.session == 7);
  CHECK(second.cookies.server == site);
}

TEST_CASE(
    "who is not known any more logs in again at once, and counts as a lost log-in; who is expired does not") {
  for (const Verdict verdict : {Verdict::unknown, Verdict::expired}) {
    Bench bench = started();
    answer(bench, next(bench), Verdict::ok);
    answer(bench, next(bench), verdict);
    CHECK(sent(bench).wish == Wish::log_in);
    CHECK(bench.added() == (verdict == Verdict::unknown ? Added{{0, 1}} : Added{}));
    CHECK(bench.marks<LoggedOut>().size() == (verdict == Verdict::unknown ? 1 : 0));
  }
}

TEST_CASE("a page that fails, is refused or does not come is over, and the next one follows") {
  Bench bench = started();
  answer(bench, next(bench), Verdict::ok);
  answer(bench, next(bench), Verdict::failed);
  CHECK(bench.operations()[0].outcome == Outcome::info);
  answer(bench, next(bench), Verdict::refused);
  CHECK(bench.operations()[0].outcome == Outcome::fail);
  const Visit late = next(bench);
  bench.timer(Timer::patience, bench.armed().back().about);
  CHECK(bench.operations()[0].outcome == Outcome::info);
  CHECK(bench.armed().size() == 1);
  answer(bench, late, Verdict::ok);
  CHECK(bench.operations().empty());
}

TEST_CASE("after a log-out a thief goes on until he is sent away, and the owner logs in another time") {
  Bench bench = started(2);
  answer(bench, next(bench), Verdict::ok);
  bench.command(LogOut{2});
  const Visit leaving = sent(bench);
  CHECK(leaving.wish == Wish::log_out);
  answer(bench, leaving, Verdict::ok, {});
  CHECK(bench.armed().empty());
  const Visit stolen = next(bench);
  CHECK(stolen.cookies.session == 7);
  answer(bench, stolen, Verdict::ok);
  CHECK(bench.added() == Added{{1, 1}});
  answer(bench, next(bench), Verdict::unknown);
  CHECK(bench.added().empty());
  CHECK(bench.sent<Visit>().empty());
  CHECK(next(bench).wish == Wish::log_in);
}

}  // namespace visitors_test
