// The page of a run, without a browser: what is in it, and what it says is not.

#include <algorithm>
#include <cstdio>
#include <filesystem>
#include <string>

#include "gui/model/edit/draft.hpp"
#include "gui/web/pages/page_json.hpp"
#include "gui/web/pages/run_page.hpp"
#include "sim/trace/output_file.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace {

using namespace netsplit;
using namespace netsplit::gui;

std::shared_ptr<const Blueprint> shipped(const char* scenario) {
  Problems problems;
  auto blueprint =
      Draft(netsplit::tests::source_dir() + "/scenarios/" + scenario, {}, problems).blueprint(problems);
  REQUIRE(blueprint != nullptr);
  return blueprint;
}

std::uint32_t view_at(const RunPage& run_page, std::size_t node, int seconds) {
  std::uint32_t view = kNoView;
  for (const RunPageLook& look : run_page.looks[node])
    if (look.at <= SimTime{std::chrono::seconds{seconds}}) view = look.view;
  return view;
}

bool has(const std::string& page, std::string_view text) { return page.find(text) != std::string::npos; }

}  // namespace

TEST_CASE("groups have the same colours on a page as in the window") {
  Player player(shipped("arena/3-2.json"));
  const RunPage run_page = make_run_page(player, {});
  for (const int seconds : {20, 50, 75, 100}) {
    const gui::Moment moment = player.at(SimTime{std::chrono::seconds{seconds}});
    for (std::size_t n = 0; n < moment.nodes.size(); ++n)
      CHECK(view_at(run_page, n, seconds) == moment.nodes[n].view);
  }
}

TEST_CASE("where nobody has a group, a flag that protocols declare tells nodes apart: who knows the news") {
  Player player(shipped("gossip/rumor.json"));
  const RunPage run_page = make_run_page(player, {});
  const gui::Moment early = player.at(SimTime{std::chrono::seconds{1}}),
                    late = player.at(SimTime{std::chrono::seconds{20}});
  CHECK(early.filled_by.en == "the node has at least one news item");
  // The colour says it, and its meaning stands once: "knows" at each node would not say what.
  for (const NodeLook& look : late.nodes) CHECK(look.badge.empty());
  const auto knowing = [](const gui::Moment& moment) {
    return std::count_if(moment.nodes.begin(), moment.nodes.end(),
                         [](const NodeLook& look) { return look.view != kNoView; });
  };
  CHECK(knowing(early) == 1);
  CHECK(knowing(late) > 10);
  // Cut off meanwhile.
  CHECK(late.nodes[39].view == kNoView);
  CHECK(has(to_html(run_page),
            R"("filled":["the node has at least one news item","el nodo tiene al menos una noticia"])"));
}

TEST_CASE("a page has the whole run, and what nodes believed of it") {
  Player player(shipped("arena/3-2.json"));
  const RunPage run_page = make_run_page(player, {});
  CHECK(run_page.messages.is_whole());
  CHECK(run_page.flights.size() == player.recording().flights.size());
  CHECK(run_page.fingerprint == player.recording().fingerprint);
  CHECK(run_page.has_beliefs);
  CHECK(run_page.looks.size() == 8);
  // Together, apart, and together again: who is apart changes with the cut alone.
  REQUIRE(run_page.sides.size() == 3);
  CHECK(run_page.sides[0].walls.empty());
  CHECK(run_page.sides[1].walls.size() == 2);
  CHECK(run_page.sides[1].side_of[0] == run_page.sides[1].side_of[1]);
  CHECK(run_page.sides[1].side_of[0] != run_page.sides[1].side_of[2]);
  CHECK(run_page.sides[2].walls.empty());
  // The majority keeps its number when the others are gone, though its first node is another then.
  CHECK(view_at(run_page, 4, 50) == view_at(run_page, 2, 50));
  CHECK(view_at(run_page, 4, 50) != view_at(run_page, 0, 50));
  CHECK(view_at(run_page, 4, 75) == view_at(run_page, 4, 50));
  CHECK(view_at(run_page, 0, 75) == kNoView);
  const std::string page = to_html(run_page);
  CHECK_FALSE(has(page, "{{data}}"));
  CHECK(has(page, "default-src 'none'"));
  // The namespace of the chart is a name, which browsers do not load.
  for (std::size_t at = page.find("http://"); at != std::string::npos; at = page.find("http://", at + 1))
    CHECK(page.substr(at, 26) == "http://www.w3.org/2000/svg");
  CHECK_FALSE(has(page, "https://"));
  CHECK(has(page, "\"notes\":[]"));
}

TEST_CASE("the same run gives the same page") {
  Player a(shipped("netsplits/bridge.json")), b(shipped("netsplits/bridge.json"));
  CHECK(to_html(make_run_page(a, {})) == to_html(make_run_page(b, {})));
}

TEST_CASE("a page with too many messages keeps those around the first fault and says so") {
  Player player(shipped("arena/3-2.json"));
  RunPageOptions options;
  options.most_messages = 1000;
  const RunPage run_page = make_run_page(player, options);
  CHECK(run_page.flights.size() == 1000);
  CHECK(run_page.messages.all == player.recording().flights.size());
  const SimTime fault = run_page.sides[1].at;
  CHECK(run_page.messages_from < fault);
  CHECK(run_page.messages_until > fault);
  std::size_t before = 0;
  for (const Flight& flight : run_page.flights) before += flight.sent < fault ? 1 : 0;
  CHECK(before == 250);
  CHECK(has(to_html(run_page), "this page has 1000 of them"));
}

TEST_CASE("a window of a run is all that its page has") {
  Player player(shipped("arena/3-2.json"));
  RunPageOptions options;
  options.from = SimTime{std::chrono::seconds{40}};
  options.until = SimTime{std::chrono::seconds{50}};
  const RunPage run_page = make_run_page(player, options);
  CHECK(run_page.from == *options.from);
  CHECK(run_page.until == *options.until);
  CHECK_FALSE(run_page.flights.empty());
  for (const Flight& flight : run_page.flights) REQUIRE(flight.sent <= run_page.until);
  for (const Lesson::Line& line : run_page.lesson.lines) REQUIRE(line.time >= run_page.from);
  CHECK(has(to_html(run_page), "\"from\":40000000,\"until\":50000000"));
}

TEST_CASE("the page has the tables that bookmarks show, as they were there") {
  Player player(shipped("tsae/three-logs.json"));
  const std::string page = to_html(make_run_page(player, {}));
  CHECK(has(
      page,
      R"([["A · log","A · registro"],[[["site","sede"],0],[["entries","entradas"],0],[["last","última"],0]],[[["A","A"],["a1 a2 a3","a1 a2 a3"],["a3","a3"]])"));
  RunPageOptions later;
  later.from = SimTime{std::chrono::seconds{24}};
  const RunPage part = make_run_page(player, later);
  CHECK(part.shown[0].tables.empty());
  CHECK(part.shown[3].tables.size() == 1);
}

TEST_CASE("texts of a page cannot end the element or the line that they stand in") {
  const std::string text = "</script>&\"\\\n\xe2\x80\xa8\xe2\x80\xa9\xc3\xb1";
  CHECK(PageJson().text(text).take() == "\"\\u003c/script\\u003e\\u0026\\\"\\\\\\n\\u2028\\u2029\xc3\xb1\"");
  CHECK(PageJson().open('[').number(1).text("a").open('{').key("k").number(-2).close('}').close(']').take() ==
        "[1,\"a\",{\"k\":-2}]");
  CHECK(microseconds(SimTime{Duration{1999}}) == 1);
  CHECK(microseconds(kForever) == -1);
}

TEST_CASE("a page that cannot be written leaves nothing behind") {
  const auto blueprint = shipped("fallacies/1-reliable.json");
  CHECK_THROWS_AS(write_run_page("/nowhere/at/all.html", blueprint), OutputError);
  if (std::filesystem::exists("/dev/full"))
    CHECK_THROWS_AS(write_run_page("/dev/full", blueprint), OutputError);
}
