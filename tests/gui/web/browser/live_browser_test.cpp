// A page that runs its scenario itself, in a real browser: what is done there by hand is the run that the
// program has. The simulator is built with emscripten; NETSPLIT_ENGINE says where it lies.

#include <cstdlib>
#include <fstream>
#include <iterator>
#include <string>

#include "gui/model/edit/draft.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/run/simulation.hpp"
#include "tests/gui/web/browser/page.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/waiting.hpp"

namespace live_browser_test {

using namespace netsplit;
using namespace netsplit::tests;

std::string whole(const std::string& path) {
  std::ifstream in(path, std::ios::binary);
  return {std::istreambuf_iterator<char>(in), {}};
}

/// The page of a shipped scenario, with the simulator in it.
Page live_page(const char* scenario) {
  const char* engine = std::getenv("NETSPLIT_ENGINE");
  REQUIRE(engine != nullptr);
  Problems problems;
  const gui::Draft draft(source_dir() + "/scenarios/" + scenario, {}, problems);
  gui::RunPageOptions options;
  options.live = gui::LiveSource{"lesson.json", to_pretty_json(draft.tree()), {}, whole(engine), {}};
  return Page(scenario, {}, options);
}

std::string shown_run() { return shown_text("#run-line"); }

/// The fields exist only after the simulator has started.
bool shows_settings() {
  return browser().script("return String(document.querySelector('#form-rows input'))") != "null";
}

/// Keeps the opacity of each text on a canvas in `opacity["CANVAS WORDS"]`.
constexpr const char* kRecordOpacity = R"js(
    const pen = CanvasRenderingContext2D.prototype, { fillText } = pen;
    window.opacity = {};
    pen.fillText = function (words, ...rest) { opacity[this.canvas.id + " " + words] = this.globalAlpha; fillText.call(this, words, ...rest); };
  )js";

/// Waits until the element exists and has these words.
bool comes_to_show(const std::string& selector, const std::string& words) {
  return wait_until([&] {
    return browser()
               .script("return document.querySelector('" + selector + "')?.textContent ?? ''")
               .find(words) != std::string::npos;
  });
}

void set_field(const std::string& selector, const std::string& value) {
  REQUIRE(wait_until([&] {
    return browser().script("const field = document.querySelector('" + selector +
                            "'); if (!field) return ''; field.value = '" + value +
                            "'; field.dispatchEvent(new Event('change')); return 'set'") == "set";
  }));
}

std::string run_of(const std::string& scenario) {
  Problems problems;
  auto tree = read_json(scenario, "saved.json", problems);
  REQUIRE(tree);
  const auto blueprint = gui::Draft("saved.json", std::move(*tree), {}).blueprint(problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint != nullptr);
  Simulation simulation(blueprint);
  simulation.run();
  return hex_groups(simulation.fingerprint());
}

/// What the page offers to save.
std::string saved_text(const std::string& button = "#save") {
  browser().script(
      "window.confirm = () => false; window.saved = ''; const make = URL.createObjectURL;"
      "URL.createObjectURL = (blob) => { if (blob.type !== 'text/javascript') blob.text().then((t) => window.saved = t.slice(0, blob.type === 'image/png' ? 4 : undefined));"
      " return make.call(URL, blob); }; return ''");
  browser().click(button);
  REQUIRE(wait_until([] { return !browser().script("return window.saved").empty(); }));
  return browser().script("return window.saved");
}

}  // namespace live_browser_test

using namespace live_browser_test;

TEST_CASE("a line across the network cuts it, and the saved scenario is that run", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url() + "#t=10");
  const std::string before = shown_run();
  check_visible();
  browser().click("#build");
  browser().drag("#map", 0.5, 0.02, 0.5, 0.98);
  REQUIRE(wait_until([&] { return shown_run() != before; }));
  CHECK(playhead() == 10'000'000);
  CHECK(is_shown("#difference"));
  settle();
  CHECK(scene_label().find("no active fault") == std::string::npos);
  const std::string changed = shown_run();
  CHECK(changed.find(run_of(saved_text())) != std::string::npos);

  browser().click("#undo");
  REQUIRE(wait_until([&] { return shown_run() == before; }));
  browser().click("#redo");
  REQUIRE(wait_until([&] { return shown_run() == changed; }));
  CHECK(browser().console().empty());
}

TEST_CASE("changes in quick succession all count, and so does each step back", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url() + "#t=10");
  const std::string before = shown_run();
  browser().click("#build");
  REQUIRE(wait_until(shows_settings));
  const std::string type_seed =
      "const field = document.querySelector('#seed');"
      "for (const seed of ['5', '6']) { field.value = seed; field.dispatchEvent(new Event('change')); }";
  browser().script(
      type_seed +
      "document.querySelector('#settings select').selectedIndex = 1;"
      "document.querySelector('#settings select').dispatchEvent(new Event('change')); return ''");
  REQUIRE(
      wait_until([] { return shown_run().find("seed 6") != std::string::npos && is_shown("#difference"); }));
  REQUIRE(wait_until([] {
    return browser().script("return String(document.querySelector('#settings select').selectedIndex)") == "1";
  }));
  browser().script("for (let i = 0; i < 3; ++i) document.getElementById('undo').click(); return ''");
  CHECK(wait_until([&] { return shown_run() == before; }));
}

TEST_CASE("a student draws, types and undoes without waiting, and a reload keeps the result", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url() + "#t=10");
  const std::string before = shown_run();
  browser().click("#build");
  REQUIRE(wait_until(shows_settings));
  const auto has = [](const char* words) { return shown_run().find(words) != std::string::npos; };
  // In one turn of the page: two lines, a seed, another seed, and Ctrl Z.
  browser().script(
      "const map = document.getElementById('map'), box = map.getBoundingClientRect();"
      "map.setPointerCapture = () => {};"
      "window.stroke = (points) => points.forEach(([x, y], i) => (i === 0 ? ['pointerdown'] : i + 1 < points.length ? ['pointermove']"
      "  : ['pointermove', 'pointerup']).forEach((type) => map.dispatchEvent(new PointerEvent(type,"
      "  {bubbles: true, clientX: box.left + x * box.width, clientY: box.top + y * box.height}))));"
      "stroke([[0.5, 0.02], [0.5, 0.98]]); stroke([[0.02, 0.45], [0.98, 0.45]]);"
      "const field = document.querySelector('#seed');"
      "for (const seed of ['5', '6']) { field.value = seed; field.dispatchEvent(new Event('change')); }"
      "document.body.dispatchEvent(new KeyboardEvent('keydown', {key: 'z', ctrlKey: true, bubbles: true})); return ''");
  REQUIRE(wait_until([&] {
    return has("seed 5") &&
           browser().script("return String(document.getElementById('redo').disabled)") == "false";
  }));
  const std::string saved = saved_text(), changed = shown_run();
  Problems problems;
  // Each line replaces the fault before it.
  CHECK(read_json(saved, "saved.json", problems)->find("timeline")->items().size() == 1);
  CHECK(changed.find(run_of(saved)) != std::string::npos);

  const std::string address = browser().script("return location.href");
  browser().open("about:blank");
  browser().open(address);
  REQUIRE(wait_until([&] { return shown_run() == changed; }));
  browser().type("body", "\ue009z");
  CHECK(wait_until([&] { return shown_run() == before; }));
  CHECK(wait_until([] { return browser().script("return location.hash").find("do=") == std::string::npos; }));
}

TEST_CASE("a link that is opened where its lesson is open already runs", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url() + "#t=10");
  const std::string before = shown_run();
  // {"seed": "5", "steps": []}, packed as the page packs it.
  browser().script(
      "const packed = new Response(new Blob(['{\"seed\":\"5\",\"steps\":[]}']).stream()"
      "  .pipeThrough(new CompressionStream('deflate-raw'))).arrayBuffer();"
      "return packed.then((bytes) => { location.hash = 't=10&do=' + btoa(String.fromCharCode(...new Uint8Array(bytes)))"
      "  .replace(/\\+/g, '-').replace(/\\//g, '_').replace(/=+$/, ''); return ''; })");
  CHECK(wait_until([&] { return shown_run() != before; }));
  CHECK(shown_run().find(" 5 ") != std::string::npos);
}

TEST_CASE("nodes are chosen and crashed without a mouse, and the page says why", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url() + "#t=10");
  const std::string before = shown_run();
  browser().type("#build", kEnter);
  REQUIRE(wait_until(shows_settings));
  browser().type("#picks button:first-child", kEnter);
  browser().type("#tools [name=crash]", kEnter);
  REQUIRE(wait_until([&] { return shown_run() != before; }));
  browser().type("#playhead", kEnd);
  browser().type("#playhead", "w");
  CHECK(comes_to_show("#why-answer", "crash"));
}

TEST_CASE("in Watch, a node crashes at the playhead, the run goes on, and Undo takes it back", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url() + "#t=12.34");
  const std::string before = shown_run();
  REQUIRE(comes_to_show("#settings", "variant"));
  browser().type("#map", "\ue015\ue015\ue007");
  CHECK(shown_text("#fault-menu b") == "b");
  browser().type("#fault-menu [name=crash]", kEnter);
  REQUIRE(wait_until([] { return is_shown("#undo-fault"); }));
  CHECK(playhead_after(12'340'000) > 12'340'000);
  CHECK(shown_text("#bar-rows").find("crash") != std::string::npos);
  browser().click("#build");
  const std::string saved = saved_text();
  CHECK(shown_run().find(run_of(saved)) != std::string::npos);
  const Json tree = json_or_text(saved);
  CHECK(tree.at("/timeline/1/crash")->text() == "b");
  CHECK(tree.at("/timeline/1/at")->text() == "12.34s");
  browser().click("#watch");
  browser().click("#undo-fault");
  CHECK(wait_until([&] { return shown_run() == before; }));
  CHECK(browser().console().empty());
}

TEST_CASE("in Watch, a click on a line offers to cut it, and a recorded page offers nothing", "[.live]") {
  // Clicks all over the scene, until the menu has only a line.
  const std::string click_a_line = R"js(
      const map = document.getElementById("map"), menu = document.getElementById("fault-menu"), box = map.getBoundingClientRect();
      for (let clientX = box.left; clientX < box.right; clientX += 20)
        for (let clientY = box.top; clientY < box.bottom; clientY += 20) {
          map.dispatchEvent(new MouseEvent("click", { clientX, clientY }));
          if (menu.firstChild?.name === "cut") return menu.textContent;
        }
      return menu.textContent;)js";
  const Page recorded("netsplits/two-halves.json"), page = live_page("netsplits/two-halves.json");
  browser().open(recorded.url() + "#t=10");
  settle();
  CHECK(browser().script(click_a_line).empty());
  CHECK_FALSE(is_shown("#how-to-break"));
  browser().open(page.url() + "#t=10");
  REQUIRE(comes_to_show("#settings", "variant"));
  CHECK(browser().script(click_a_line).find(" – ") != std::string::npos);
  browser().click("#fault-menu [name=cut]");
  REQUIRE(wait_until([] { return is_shown("#undo-fault"); }));
  browser().click("#build");
  CHECK(json_or_text(saved_text()).at("/timeline/1/cut")->text().find(" - ") != std::string::npos);
}

TEST_CASE("a scenario that is typed into the page runs, or is told what is wrong with it", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url());
  const std::string before = shown_run();
  click_in_menu("#edit-text");
  const std::string field = "const field = document.getElementById('text');";
  browser().script("document.getElementById('run-text').scrollIntoView(); return ''");
  browser().script(field + "window.sound = field.value; field.value = '{\\n \"nodes\": ['; return ''");
  browser().click("#run-text");
  REQUIRE(wait_until([] { return shown_text("#text-problems").find("lesson.json:2") != std::string::npos; }));
  CHECK(browser().script(field + "return field.value.slice(field.selectionStart, field.selectionEnd)") ==
        " \"nodes\": [");
  CHECK(shown_run() == before);
  browser().script(field + "field.value = JSON.stringify({...JSON.parse(window.sound), seed: 5}); return ''");
  browser().click("#run-text");
  REQUIRE(wait_until([&] { return shown_run() != before; }));
  CHECK(shown_text("#text-problems").empty());

  // Keys that play the run are letters there, and what is typed stays when something else is changed.
  settle();
  click_in_menu("#edit-text");
  const std::int64_t at = playhead();
  browser().type("#text", "a b+c-w ");
  const std::string typed = browser().script(field + "return field.value");
  CHECK(typed.find("a b+c-w ") != std::string::npos);
  CHECK(playhead() == at);
  browser().click("#close-text");
  const std::string run = shown_run();
  browser().click("#build");
  REQUIRE(wait_until(shows_settings));
  browser().script(
      "const seed = document.querySelector('#seed'); seed.value = '8'; seed.dispatchEvent(new Event('change')); return ''");
  REQUIRE(wait_until([&] { return shown_run() != run; }));
  CHECK(browser().script(field + "return field.value") == typed);
}

TEST_CASE("a run of minutes asks before it is played in a page, and can be stopped", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url());
  const std::string before = shown_run();
  click_in_menu("#edit-text");
  browser().script(
      "const field = document.getElementById('text');"
      "field.value = JSON.stringify({...JSON.parse(field.value), length: '30000h'});"
      "document.getElementById('run-text').scrollIntoView(); return ''");
  browser().click("#run-text");
  REQUIRE(wait_until([] { return is_shown("#patience"); }));
  CHECK(shown_text("#patience").find("This run will take about ") == 0);
  browser().click("#leave-it");
  CHECK_FALSE(is_shown("#patience"));
  click_in_menu("#edit-text");
  browser().click("#run-text");
  REQUIRE(wait_until([] { return is_shown("#patience"); }));
  browser().click("#run-it");
  REQUIRE(wait_until([] { return is_shown("#working"); }));
  browser().click("#stop");
  REQUIRE(wait_until([] { return !is_shown("#working"); }));
  CHECK(shown_run() == before);
}

TEST_CASE("a reader builds a cluster of seven, and sees every strategy", "[.live]") {
  const Page page = live_page("netsplits/two-halves.json");
  browser().open(page.url() + "#t=10");
  browser().click("#build");
  REQUIRE(wait_until(shows_settings));
  const std::string chosen = ".ending[aria-pressed=true]";
  browser().click("#recipes [name=akka]");
  REQUIRE(comes_to_show(chosen, "3 left"));
  set_field("#form [name=nodes]", "7");
  REQUIRE(comes_to_show(chosen, "5 left"));
  browser().click("#picks button:last-child");
  browser().click("#tools [name=split]");
  REQUIRE(comes_to_show(chosen, "6 left"));
  browser().click("#keep-both");
  REQUIRE(comes_to_show(chosen, "4 left"));
  CHECK(shown_run().find(run_of(saved_text())) != std::string::npos);
  CHECK(browser().console().empty());
}

TEST_CASE("Why? plays its steps", "[.live]") {
  const Page page = live_page("../tests/data/scenes/raft.json");
  browser().open(page.url() + "#t=20&lang=en");
  browser().click("#why");
  REQUIRE(comes_to_show("#why-answer", "Tested: without «cut», no request fails."));
  settle();
  CHECK(playhead() == 5'000'000);
  browser().script(kRecordOpacity);
  browser().type("#reasons", kRight);
  settle();
  CHECK(shown_text("#why-steps [aria-current] .numeral") == "2");
  CHECK(playhead() > 5'000'000);
  CHECK(
      browser().script(
          "return String(opacity['map east'] < 0.5 && Math.max(opacity['map s1'], opacity['map s2']) === 1)") ==
      "true");
  CHECK(browser().console().empty());
}

TEST_CASE("Why? shows the remedy's run beside this one", "[.live]") {
  const Page page = live_page("../tests/data/scenes/no-retry.json");
  browser().open(page.url() + "#t=20&lang=en");
  browser().click("#why");
  REQUIRE(comes_to_show("#remedy-says", "With load-balancer.retries = 1: "));
  browser().script(kRecordOpacity);
  browser().click("#side-by-side");
  REQUIRE(comes_to_show("#rival-title", "o request fails"));
  settle();
  CHECK(shown_text("#own-title .bad") == "7 of 59 requests fail.");
  CHECK(browser().script("return String(opacity['rival-map lb'])") == "1");
  browser().click("#close-why");
  CHECK_FALSE(is_shown("#rival-map"));
  CHECK(browser().console().empty());
}

TEST_CASE("a fault's handle changes its length, and the saved file has round times", "[.live]") {
  const Page page = live_page("../tests/data/scenes/raft.json");
  browser().open(page.url() + "#lang=en");
  browser().click("#build");
  REQUIRE(comes_to_show("#bar-rows", "if it ends here"));
  const std::string before = shown_run();
  // The cut lasts from 5 s to 17 s.
  browser().drag(".movable", 1, 0.5, 0.5, 0.5);
  REQUIRE(wait_until([&] { return shown_run() != before; }));
  browser().script(
      "for (const _ of [1, 2]) document.querySelector('.movable').dispatchEvent(new KeyboardEvent('keydown', {key: 'ArrowRight'}))");
  REQUIRE(comes_to_show(".movable[data-times^=\"7 s\"]", "cut off"));
  const Json saved = json_or_text(saved_text());
  CHECK(saved.at("/timeline/0/at")->text() == "7s");
  CHECK(saved.at("/timeline/0/for")->text() == "6s");
  CHECK(browser().console().empty());
}

TEST_CASE("a page saves its scene, its animation and the chart of a comparison", "[.live]") {
  const Page page = live_page("../tests/data/scenes/raft.json");
  browser().open(page.url() + "#t=12&lang=en");
  browser().click("#open-picture");
  REQUIRE(comes_to_show("#save-svg:enabled", "SVG"));
  CHECK(saved_text("#save-svg").find(">2 of 5 nodes<") != std::string::npos);
  CHECK(saved_text("#save-png").ends_with("PNG"));
  browser().click("[data-picture=animation]");
  REQUIRE(comes_to_show("#save-svg:enabled", "SVG"));
  CHECK(saved_text("#save-svg").find("<animate ") != std::string::npos);
  browser().click("#diagram [data-text=close]");

  browser().click("#compare");
  REQUIRE(comes_to_show("#study-setting", "register-client.retries"));
  set_field("#study-setting", "register-client.retries");
  browser().click("#study-run");
  REQUIRE(comes_to_show("#study-status", "80 of 80 runs"));
  CHECK(saved_text("#study-svg").find("failed requests") != std::string::npos);
  CHECK(browser().console().empty());
}
