// The page of a run in a real browser: it plays, it obeys, and it needs nothing but itself.

#include <string>

#include "tests/gui/web/browser/page.hpp"
#include "tests/support/catch.hpp"

namespace {

using namespace netsplit;
using namespace netsplit::tests;

constexpr const char* kHostile =
    "</script><img src=x onerror=\"window.broken=1\">'\"\\ \xe2\x80\xa8 {{script}} <!--";

/// How many pixels of a canvas are not as its corner is.
std::string painted(const std::string& id) {
  return browser().script(
      "const c = document.getElementById('" + id +
      "'); const d = c.getContext('2d').getImageData(0, 0, c.width, c.height).data; let n = 0;"
      "for (let i = 0; i < d.length; i += 4) n += d[i] !== d[0] || d[i + 3] !== d[3];"
      "return String(n > 500)");
}

}  // namespace

TEST_CASE("a page plays, pauses and goes where the slider goes, without a network") {
  const Page page("arena/3-2.json");
  browser().open(page.url() + "#t=0");
  CHECK(playhead() == 0);
  CHECK(painted("map") == "true");
  check_visible();

  browser().click("#play");
  const std::int64_t once = playhead_after(0);
  CHECK(once > 0);
  CHECK(playhead_after(once) > once);
  browser().click("#play");
  settle();
  const std::int64_t paused = playhead();
  wait(300);
  CHECK(playhead() == paused);

  browser().type("#playhead", kEnd);
  settle();
  CHECK(playhead() == 180'000'000);
  CHECK(shown_text("#clock") == "3 min 0.00 s");
  browser().type("#playhead", kHome);
  settle();
  CHECK(playhead() == 0);
  browser().type("#playhead", kRight);
  settle();
  CHECK(shown_text("#happened li.now .when") == "174 ms");
  check_alone(page);
}

TEST_CASE("all else that a page has of its run is behind one button") {
  const Page page("arena/3-2.json");
  browser().open(page.url() + "#t=0");
  CHECK_FALSE(is_shown("#lanes"));
  click_in_menu("#details");
  settle();
  CHECK(painted("lanes") == "true");
  // Nothing is decided yet, and the page does not tell what will be.
  CHECK(shown_text("#expected li:last-child .sign") == "?");
  browser().type("#playhead", kEnd);
  settle();
  CHECK(shown_text("#expected li:last-child .sign") == "✔");
  browser().script("document.querySelector('#happened li.fault button').click()");
  settle();
  CHECK(playhead() > 30'000'000);
  CHECK(playhead() < 40'000'000);
  CHECK(scene_label().find("separates a and b from c, d and e") != std::string::npos);
  browser().script("document.querySelector('#expected li:last-child button').click()");
  settle();
  // When `goes` was decided.
  CHECK(playhead() > 60'000'000);
  CHECK(playhead() < 74'000'000);
  click_in_menu("#details");
  settle();
  CHECK_FALSE(is_shown("#lanes"));
  check_alone(page);
}

TEST_CASE("a page begins where its address or its author says, and speaks both languages") {
  gui::RunPageOptions options;
  options.at = SimTime{std::chrono::seconds{31}};
  const Page page("netsplits/two-halves.json", {}, options);
  browser().open(page.url());
  CHECK(playhead() == 31'000'000);
  browser().open(page.url() + "#t=45&lang=es");
  settle();
  CHECK(playhead() == 45'000'000);
  CHECK(shown_text("#clock") == "45,00 s");
  CHECK(shown_text("#play").find("Reproducir") != std::string::npos);
  CHECK(browser().script("return document.documentElement.lang") == "es");
  browser().click("[data-language=en]");
  CHECK(shown_text("#play").find("Play") != std::string::npos);
  CHECK(shown_text("#happened").find("cut: ") != std::string::npos);
  check_alone(page);
}

TEST_CASE("a page shows the tables of a stop until the next one") {
  const Page page("tsae/three-logs.json");
  browser().open(page.url() + "#t=0");
  CHECK_FALSE(is_shown("#tables"));
  browser().type("#playhead", kPageDown);
  settle();
  CHECK(shown_text("#tables").find("A · logsiteentrieslastAa1 a2 a3a3") == 0);
  browser().type("#playhead", kPageDown);
  settle();
  // This table would give the answer away.
  CHECK(shown_text("#tables").find("B · sending") == std::string::npos);
  browser().type("#playhead", kPageDown);
  settle();
  CHECK(shown_text("#tables").find("B · sending") != std::string::npos);
  check_alone(page);
}

TEST_CASE("what people wrote cannot break out of a page") {
  const Page page("arena/3-2.json", [](Json& tree) {
    tree.add("name", kHostile);
    tree.add("about", kHostile);
    tree.set("/expect/3/says", kHostile);
    tree.set("/bookmarks/1/at", "0s");
    tree.set("/bookmarks/1/says", kHostile);
    tree.set("/bookmarks/1/ask", kHostile);
  });
  browser().open(page.url() + "#t=0");
  settle();
  CHECK(shown_text("#title") == kHostile);
  CHECK(browser().script("return document.title").find("</script>") == 0);
  CHECK(shown_text("#about") == kHostile);
  CHECK(shown_text("#expected").find(kHostile) != std::string::npos);
  CHECK(shown_text("#seen") == kHostile);
  CHECK(shown_text("#asks") == kHostile);
  CHECK(browser().script("return String(window.broken)") == "undefined");
  CHECK(browser().script("return String(document.querySelectorAll('img:not(#chart img)').length)") == "0");
  CHECK(painted("map") == "true");
  check_alone(page);
}

TEST_CASE("a page opens its sequence diagram after the run has been played") {
  const Page page("netsplits/two-halves.json", [](Json& tree) { tree.add("title", kHostile); });
  browser().open(page.url() + "#t=0");
  settle();
  CHECK_FALSE(is_shown("#open-diagram"));
  browser().script("document.dispatchEvent(new KeyboardEvent('keydown', {key: 'End'})); return ''");
  settle();
  REQUIRE(is_shown("#open-diagram"));
  browser().script("document.getElementById('open-diagram').click(); return ''");
  settle();
  CHECK(browser().script("return String(document.querySelector('#diagram[open] img').naturalWidth)") ==
        "1600");
  check_alone(page);
}

TEST_CASE("a lesson's page shows its chart only after the run has been played") {
  const Page page("lessons/marketplace.json", [](Json& tree) { tree.add("title", kHostile); });
  browser().open(page.url() + "#t=0");
  browser().script("document.getElementById('details').click(); return ''");
  settle();
  CHECK(is_shown("#chart-later"));
  CHECK_FALSE(is_shown("#chart img"));
  browser().script("document.dispatchEvent(new KeyboardEvent('keydown', {key: 'End'})); return ''");
  settle();
  CHECK(is_shown("#chart img"));
  CHECK(browser().script("return String(document.querySelector('#chart img').naturalWidth)") == "1100");
  check_alone(page);
}

TEST_CASE("a page states the result of the whole run, unless a question is open") {
  const Page plain("../tests/data/scenes/raft.json");
  browser().open(plain.url() + "#t=0&lang=en");
  CHECK(shown_text("#outcome b") == "7 of 60 requests fail.");
  check_alone(plain);

  const Page lesson("arena/3-2.json");
  browser().open(lesson.url() + "#t=50&lang=en");
  CHECK(shown_text("#outcome") == "Hidden while a question is open.");
  browser().click("#show-outcome");
  settle();
  CHECK(shown_text("#outcome") == "50 confirmed writes are lost. 19 reads are stale.");
  CHECK(browser()
            .script("return document.getElementById('other-results').textContent")
            .find("2 members shut down") != std::string::npos);
  check_alone(lesson);
}
