// The lesson in the page of a run: it halts and asks, judges what is answered, and fits on a phone.

#include <string>
#include <utility>

#include "tests/gui/web/browser/page.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

namespace {

using namespace netsplit::tests;

void go_to_stop(std::string_view key) {
  browser().type("#playhead", key);
  settle();
}

void go_to(int seconds) {
  browser().script("location.hash = 't=" + std::to_string(seconds) + "'");
  settle();
}

/// Names of blocks that overlap each other or stand out of the page; of buttons that do so in their row.
constexpr const char* kMisplaced = R"js(
  const shown = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.getClientRects().length);
  const box = (e) => e.getBoundingClientRect(), name = (e) => e.id || e.className || e.tagName;
  const wrong = [];
  for (const group of ["header, .map, .words, footer", "footer .buttons > *", ".stop"]) {
    const all = shown(group);
    all.forEach((a, i) => {
      if (box(a).left < -1 || box(a).right > innerWidth + 1 || box(a).bottom > innerHeight + 1) wrong.push(name(a));
      for (const b of all.slice(i + 1))
        if (box(a).left < box(b).right - 1 && box(b).left < box(a).right - 1 &&
            box(a).top < box(b).bottom - 1 && box(b).top < box(a).bottom - 1) wrong.push(name(a) + "/" + name(b));
    });
  }
  if (document.documentElement.scrollWidth > innerWidth) wrong.push("wide");
  return wrong.join(" ");
)js";

}  // namespace

TEST_CASE("a page opens at its first stop, and play halts at the next, whose question is asked") {
  const Page page("arena/3-2.json");
  browser().open(page.url() + "#speed=30");
  CHECK(playhead() == 29'000'000);
  CHECK(shown_text("#seen").find("The five nodes form one cluster.") == 0);
  CHECK(shown_text("#next-stop").find("Next question") == 0);
  browser().click("#play");
  CHECK(wait_until([] { return playhead() == 41'000'000; }));
  CHECK(shown_text("#play").find("Play") != std::string::npos);
  CHECK(shown_text("#asks").find("How long after the cut") == 0);
  browser().click("[data-language=es]");
  CHECK(shown_text("#seen").find("Se ha cortado el cable.") == 0);
  go_to_stop(kPageUp);
  CHECK(playhead() == 29'000'000);
  check_alone(page);
}

TEST_CASE("where a question waits, the line of time names what is wrong when it begins") {
  const Page page("arena/3-2.json");
  browser().open(page.url() + "#t=29");
  const char* const unnamed = "return String(document.querySelectorAll('.bar-name.wrong.ahead').length)";
  const char* const high = "return String(document.getElementById('bar-rows').offsetHeight)";
  const auto before = browser().script(high);
  CHECK(browser().script(unnamed) == "3");
  go_to(50);
  // The third condition held for a moment of the start-up, which does not count.
  CHECK(browser().script(unnamed) == "1");
  go_to(100);
  CHECK(browser().script(unnamed) == "0");
  CHECK(browser().script(high) == before);
  check_alone(page);
}

TEST_CASE("an answer is held against the run once the run has shown it") {
  const Page page("arena/3-2.json");
  browser().open(page.url() + "#t=41");
  browser().type("#number", "soon");
  browser().type("#number", kEnter);
  CHECK(shown_text("#result").find("\"soon\" is not valid") == 0);
  // What is typed next mends it.
  CHECK(browser().script("return document.activeElement.id") == "number");
  browser().script("document.getElementById('number').value = '24,5 s'");
  browser().type("#number", kEnter);
  CHECK(shown_text("#result").find("Your answer: 24,5 s") == 0);
  // What answers nothing takes no answer away.
  browser().script("document.getElementById('number').value = 'twelve'");
  browser().type("#number", kEnter);
  CHECK(shown_text("#result").find("\"twelve\" is not valid") == 0);
  CHECK(shown_text("#result").find("Your answer: 24,5 s") != std::string::npos);

  browser().click("#next-stop");
  settle();
  CHECK(playhead() == 50'000'000);
  browser().click("#offers button:nth-child(2)");
  CHECK(shown_text("#result").find("Your answer: c, d and e: there are more of them") == 0);
  go_to(60);
  CHECK(shown_text("#earlier").empty());
  // The first node has decided at 64 s.
  go_to(89);
  CHECK(shown_text("#earlier").find("• How long after the cut does the first node decide") == 0);
  CHECK(shown_text("#earlier").find("✔ Right: 24.46 s") != std::string::npos);
  CHECK(shown_text("#earlier").find("c, d and e") == std::string::npos);
  go_to(90);
  CHECK(shown_text("#earlier").find("✔ Right: c, d and e: there are more of them") != std::string::npos);

  go_to(50);
  browser().click("#reveal");
  CHECK(shown_text("#result").find("✔ Right") == 0);
  browser().click("#offers button:nth-child(4)");
  CHECK(shown_text("#result").find("✘ You said neither.") == 0);
  go_to(180);
  CHECK(shown_text("#earlier").find("• How long after the cut does the first node decide") == 0);
  check_alone(page);
}

TEST_CASE("two questions at one moment are asked one after the other, and judged each by its own answer") {
  const Page page("../tests/data/questions.json");
  browser().open(page.url() + "#t=29");
  CHECK(shown_text("#asks") == "What becomes of a?");
  browser().click("#offers button:nth-child(2)");
  browser().click("#play");
  CHECK(wait_until([] { return shown_text("#asks") == "What becomes of b?"; }));
  CHECK(playhead() == 29'000'000);
  CHECK(shown_text("#result").empty());
  browser().click("#offers button:nth-child(2)");
  go_to_stop(kPageUp);
  CHECK(shown_text("#result").find("Your answer: a falls") == 0);
  browser().click(".stop:nth-child(4)");
  CHECK(wait_until([] { return shown_text("#result").find("Your answer: b falls") == 0; }));
  go_to(36);
  CHECK(shown_text("#earlier").find("What becomes of a? ✔ Right: a falls") != std::string::npos);
  CHECK(shown_text("#result") == "✘ You said b falls. Right answer: b stays");
  browser().script(
      "window.prompt = () => 'Ann'; const make = URL.createObjectURL;"
      "URL.createObjectURL = (blob) => { blob.text().then((text) => window.saved = text); return make.call(URL, blob); }");
  browser().click("#hand-in");
  REQUIRE(wait_until([] { return browser().script("return String(window.saved)") != "undefined"; }));
  const std::string saved = browser().script("return window.saved");
  CHECK(saved.find("\"What becomes of a?\",\"a falls\",\"right\",\"a falls\"") != std::string::npos);
  CHECK(saved.find("\"What becomes of b?\",\"b falls\",\"wrong\",\"b stays\"") != std::string::npos);
  // Bookmarks without a question are stops of their own too.
  go_to(0);
  for (const char* said : {"Look at a.", "Look at b."}) {
    go_to_stop(kPageDown);
    CHECK(shown_text("#seen") == said);
  }
  check_alone(page);
}

TEST_CASE("on a phone a verdict comes into sight, and the signs when asked for") {
  const Page page("arena/3-2.json");
  browser().resize(360, 640);
  browser().open(page.url() + "#t=50");
  browser().click("#offers button:first-child");
  browser().click("#next-stop");
  go_to(100);
  CHECK(shown_text("#earlier").find("✘") != std::string::npos);
  CHECK(browser().script("const top = (s) => document.querySelector(s).getBoundingClientRect().top;"
                         "return String(top('#earlier') >= top('.words'))") == "true");
  CHECK_FALSE(is_shown("#map-legend"));
  browser().click("#signs");
  CHECK(is_shown("#map-legend"));
  CHECK(shown_text("#map-legend").find("must be the only one") != std::string::npos);
  browser().click("#signs");
  CHECK_FALSE(is_shown("#map-legend"));
  browser().resize(1366, 768);
  check_alone(page);
}

TEST_CASE("a step that repairs, or that people just do, is no fault") {
  const Page page("arena/rolling-restart.json");
  browser().open(page.url() + "#t=50&lang=en");
  settle();
  CHECK(shown_text("#happened li.repair").find("↺ restart-1") != std::string::npos);
  CHECK(shown_text("#happened li.deed").find(" gets the command to leave the cluster") != std::string::npos);
  CHECK(scene_label().find("no active fault") != std::string::npos);
  CHECK(browser().script("return String(document.querySelectorAll('#happened li.fault').length)") == "1");
  check_alone(page);
}

/// Collects the words that the network is drawn with from now on, in `window.written`.
constexpr const char* kCollectWords = R"js(
  const pen = document.getElementById("map").getContext("2d"), write = pen.fillText;
  window.written = new Set();
  pen.fillText = (words, ...place) => (window.written.add(words), write.call(pen, words, ...place));
)js";

TEST_CASE("a slow node does not look like the others") {
  const Page page("lessons/slow.json");
  browser().open(page.url());
  browser().script(kCollectWords);
  const char* const is_marked = "return String(window.written.has('slow'))";
  go_to(20);
  CHECK(browser().script(is_marked) == "false");
  go_to(60);
  CHECK(browser().script(is_marked) == "true");
  check_alone(page);
}

TEST_CASE("a page that asks what comes next does not show it") {
  const Page page("arena/3-2.json");
  browser().open(page.url() + "#t=50");
  const char* shown = "return String(document.querySelectorAll('#happened li:not([hidden])').length)";
  const std::string before = browser().script(shown);
  CHECK(shown_text("#happened li.now .because").find("heartbeats") != std::string::npos);
  go_to(80);
  CHECK(std::stoi(browser().script(shown)) > std::stoi(before));
  check_alone(page);
}

TEST_CASE("the lesson fits on a phone held either way, and on a screen at 200 %") {
  const Page page("arena/3-2.json");
  browser().open(page.url() + "#t=50&lang=es");
  for (const auto& [width, height] : {std::pair{390, 844}, {844, 390}, {683, 384}, {360, 640}, {1366, 768}}) {
    INFO(width << "x" << height);
    browser().resize(width, height);
    settle();
    CHECK(std::stoi(browser().script("return String(document.getElementById('map').clientHeight)")) >= 200);
    CHECK(browser().script(kMisplaced).empty());
  }
  check_alone(page);
}

TEST_CASE("without motion a page goes from happening to happening, and says where it stands once it halts") {
  const Page page("arena/3-2.json");
  browser().prefer("prefers-reduced-motion", "reduce");
  browser().open(page.url() + "#t=35");
  browser().click("#play");
  // The cut is the next that happens: there is nothing between.
  CHECK(playhead_after(35'000'000) > 39'000'000);
  CHECK(shown_text("#happened").find("cut: ") != std::string::npos);
  browser().click("#play");
  CHECK(wait_until(
      [] { return shown_text("#voice").find("separates a and b from c, d and e") != std::string::npos; }));
  browser().prefer("prefers-reduced-motion", "");
  check_alone(page);
}

TEST_CASE("a page reads the badges of a stop aloud, also on a phone") {
  const Page page("crdt/shopping-list.json");
  for (const auto& [width, height] : {std::pair{390, 844}, {1366, 768}}) {
    browser().resize(width, height);
    browser().open("about:blank");
    browser().open(page.url() + "#lang=en&t=43");
    CHECK(wait_until([] {
      return shown_text("#voice").find("a — list: tea (removed), milk; money: 70, was 100") !=
             std::string::npos;
    }));
    CHECK(shown_text("#voice").find("e — list: tea (new), milk; money: 60, was 100; dinner: 9") !=
          std::string::npos);
  }
  check_alone(page);
}

TEST_CASE("a page compares its replicas, and a key opens the badge of one node, in the page's language") {
  const Page page("crdt/shopping-list.json");
  browser().resize(1366, 768);
  browser().open(page.url() + "#lang=es");
  browser().script(kCollectWords);
  // The stop at 70 s has its own caption.
  go_to(69);
  CHECK(browser().script("return String(window.written.has('Las 5 copias son iguales.'))") == "true");
  go_to(70);
  browser().type("#map", "\ue015\ue015");
  CHECK(wait_until([] {
    return shown_text("#voice").find("b — lista: té (nuevo), leche; dinero: 30, antes 70") !=
           std::string::npos;
  }));
  check_alone(page);
}

TEST_CASE("a page has the balances of the window at a round time, and says where it has no messages") {
  const Page page("bank/new-node.json");
  browser().resize(1366, 768);
  browser().open(page.url() + "#lang=en");
  browser().script(kCollectWords);
  go_to(50);
  // The window shows this balance at 50 s.
  CHECK(browser().script("return String(window.written.has('1474 USD'))") == "true");
  CHECK(is_shown("#no-messages"));
  go_to(41);
  CHECK_FALSE(is_shown("#no-messages"));
  check_alone(page);
}

TEST_CASE("badges keep their labels on a phone") {
  for (const auto& [scenario, label] : {std::pair{"partitioning/by-letter.json", "keys"},
                                        {"lessons/health-checks.json", "waiting"},
                                        {"bank/3-2.json", "account"}}) {
    const Page page(scenario);
    browser().resize(390, 844);
    browser().open(page.url() + "#lang=en");
    browser().script(kCollectWords);
    go_to(29);
    INFO(scenario);
    CHECK(browser().script("return [...window.written].join('|')").find(label) != std::string::npos);
    check_alone(page);
  }
  browser().resize(1366, 768);
}

TEST_CASE("a dark page on a phone prints whole badges on white, without buttons") {
  const Page page("quorum/baskets.json");
  browser().resize(390, 844);
  browser().prefer("prefers-color-scheme", "dark");
  browser().open(page.url() + "#lang=en&t=45");
  settle();
  browser().script(kCollectWords);
  // The browser prints at once after this event, without another frame.
  CHECK(browser().script(
            "dispatchEvent(new Event('beforeprint')); return String(window.written.has('hints'))") == "true");
  const char* const paper = "return getComputedStyle(document.body).backgroundColor";
  CHECK(browser().script(paper) == "rgb(255, 255, 255)");
  CHECK_FALSE(is_shown("#play"));
  browser().script("dispatchEvent(new Event('afterprint'))");
  CHECK(browser().script(paper) != "rgb(255, 255, 255)");
  CHECK(is_shown("#play"));
  browser().prefer("prefers-color-scheme", "");
  browser().resize(1366, 768);
  check_alone(page);
}

TEST_CASE("the end of a page has the answers to questions that nobody answered") {
  const Page page("crdt/shopping-list.json");
  browser().open(page.url() + "#lang=en&t=90");
  CHECK(wait_until(
      [] { return shown_text("#earlier").find("The answer: milk and tea") != std::string::npos; }));
  CHECK(shown_text("#earlier").find("The answer: 30, and dinner at 9") != std::string::npos);
  check_alone(page);
}

TEST_CASE("a line on what several nodes do names only those that have done it by then") {
  const Page page("gossip/who-fell.json");
  browser().open(page.url() + "#lang=en&t=23");
  settle();
  CHECK(shown_text("#happened li.now .says").find("s17 learns that s7 is down") == 0);
  browser().script("location.hash = 't=23.6'");
  settle();
  CHECK(shown_text("#happened li.now .says").find("s2, s11, s13 and s17 learn that s7 is down") == 0);
  check_alone(page);
}

TEST_CASE("on a phone nodes of a crowd can be told apart") {
  const Page page("gossip/who-fell.json");
  browser().resize(390, 844);
  browser().open(page.url());
  browser().script(R"js(
    const pen = CanvasRenderingContext2D.prototype, { fillText } = pen;
    window.written = new Set();
    pen.fillText = function (words, ...rest) { if (this.canvas.id === "map") written.add(words); fillText.call(this, words, ...rest); };
  )js");
  go_to(20);
  CHECK(browser().script("return String([...written].filter((words) => /^s[0-9]+$/.test(words)).length)") ==
        "20");
  browser().resize(1366, 768);
  check_alone(page);
}

TEST_CASE("a page shows routine messages on demand, and names them in both languages") {
  const Page page("netsplits/two-halves.json");
  browser().open(page.url() + "#t=42");
  CHECK(shown_text("#kinds").empty());
  const auto show_routine = [] {
    browser().script(
        "const box = document.getElementById('routine'); if (!box.checked) box.click(); return ''");
    settle();
  };
  show_routine();
  const std::string english = shown_text("#kinds");
  CHECK(english.find("append") != std::string::npos);
  CHECK(std::stoi(browser().script(
            "return String(document.querySelectorAll('#map-legend li:not(.of-bar) > canvas').length)")) <= 6);
  browser().open(page.url() + "#t=42&lang=es");
  show_routine();
  const std::string spanish = shown_text("#kinds");
  CHECK((!spanish.empty() && spanish != english));
  go_to(0);
  CHECK(shown_text("#kinds") != spanish);
  check_alone(page);
}
