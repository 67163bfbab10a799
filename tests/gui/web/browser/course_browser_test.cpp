// The pages of a course in a real browser: the way through a lesson, what the browser keeps, and exercises.

#include <regex>
#include <string>

#include "gui/web/sites/course_site.hpp"
#include "sim/report/typed_answer.hpp"
#include "sim/trace/output_file.hpp"
#include "tests/cli/course/small_course.hpp"
#include "tests/course/typed_answers.hpp"
#include "tests/gui/web/browser/page.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

namespace course_browser_test {

using namespace netsplit;
using namespace netsplit::tests;

/// The pages of write_small_course(). Each name of a course has its own progress in the browser.
class Site {
 public:
  explicit Site(const std::string& name, const std::string& text = small_course()) {
    Problems problems;
    auto read = course::read_course(write_small_course(folder_, text), problems);
    INFO(problems.to_text(Language::english));
    REQUIRE(read);
    read->name = name;
    const auto syllabus = gui::make_syllabus(*read, Language::english);
    REQUIRE(syllabus);
    for (const auto& [file, text] : gui::syllabus_files()) write_file(folder_ / std::string(file), text);
    write_file(folder_ / "index.html", syllabus->start_page);
    for (const gui::Syllabus::Page& page : syllabus->pages) {
      gui::RunPageOptions options;
      options.course = page.data;
      gui::write_run_page(folder_ / page.file, course::prepare(page.run), options);
    }
    browser().resize(1366, 768);
  }

  void open(const std::string& route = {}) const {
    browser().open("file://" + folder_.path() + "/index.html" + route);
  }

 private:
  Folder folder_;
};

/// The text of the first match; empty without one. Unlike shown_text(), it works while a page loads.
std::string seen(const std::string& selector) {
  return browser().script("return document.querySelector('" + selector + "')?.innerText ?? ''");
}

bool shows(const std::string& selector, const std::string& words) {
  return wait_until([&] { return has(seen(selector), words); });
}

void page_down() { browser().type("body", kPageDown); }

/// Presses a button that saves answers, and returns the file.
std::string saved_by(const std::string& button) {
  browser().script(
      "window.prompt = () => 'Ana';"
      "URL.createObjectURL = (file) => { file.text().then((all) => { window.saved = all; }); return '#'; };"
      "HTMLAnchorElement.prototype.click = () => {}; return ''");
  browser().click(button);
  std::string saved;
  wait_until([&] { return !(saved = browser().script("return window.saved ?? ''")).empty(); });
  return saved;
}

/// Opens the results of the lesson, and saves its answers.
std::string answers_of(const Site& site, const std::string& lesson) {
  site.open();
  browser().script("location.href = '" + lesson + ".html#open=results&lang=en'; return ''");
  REQUIRE(shows("#save-answers", "Save"));
  return saved_by("#save-answers");
}

void check_quiet() {
  CHECK(browser().console().empty());
  for (const std::string& address : browser().requests()) CHECK_FALSE(begins(address, "http"));
}

}  // namespace course_browser_test

using namespace course_browser_test;

TEST_CASE("Page Down leads through introduction, run, results and further runs to the next lesson") {
  const Site site("clicker");
  site.open();
  CHECK(has(seen(".place"), "0 of 2 lessons done"));
  browser().click("#es");
  browser().click(".primary");
  REQUIRE(shows(".before", "Un cable se rompe."));
  page_down();
  REQUIRE(shows("#title", "1 El corte"));
  check_visible();
  browser().click("[data-language=en]");
  // Two questions, the end, the results.
  browser().type("body", std::string(kPageDown).append(kPageDown).append(kPageDown).append(kPageDown));
  REQUIRE(shows("#results .takeaway", "Silence is <b>not</b> death."));
  CHECK(has(seen(".card .itWas"), "yes"));
  CHECK(seen(".youSaid").empty());
  browser().click(".claims summary");
  CHECK(has(seen(".claims"), "true with conditions"));

  // The first try has the run of the second lesson.
  page_down();
  REQUIRE(shows("#trying", "Wait longer."));
  CHECK(seen("#title") == "1 The cut");
  browser().click("#trying a");
  REQUIRE(shows("#results .heading", "2 Patience"));
  page_down();
  REQUIRE(shows("#trying", "Wait less."));
  browser().click("#trying a");
  REQUIRE(shows("#results .heading", "2 Patience"));
  page_down();
  REQUIRE(shows("h1", "2 Patience"));
  CHECK(has(seen("main"), "Builds on: 1 The cut"));
  browser().click("#onward");
  REQUIRE(shows("#title", "2 Patience"));
  CHECK_FALSE(is_shown("#trying"));
  check_quiet();
}

TEST_CASE("a course keeps the place and the answers until the student starts over") {
  const Site site("small");
  site.open("#lesson=cut");
  browser().click("#onward");
  REQUIRE(shows("#title", "1 The cut"));
  page_down();
  REQUIRE(shows("#asks", "suspect"));
  browser().click(".offer:nth-child(2)");
  page_down();
  REQUIRE(shows("#asks", "How many"));
  browser().type("#number", "1" + std::string(kEnter));

  site.open();
  CHECK(has(seen(".place"), "Question 2 of 2"));
  browser().click(".primary");
  REQUIRE(shows("#asks", "How many"));
  CHECK(playhead() == 12'000'000);
  page_down();
  REQUIRE(shows("#next-stop", "Results"));
  browser().click("#next-stop");
  REQUIRE(shows("#results h2", "0 of 2 right"));
  CHECK(seen(".card s") == "no");
  CHECK(has(seen(".card:nth-child(2) .mark"), "too low"));
  // Each suspicion of the cut: a of b and c, and both of a.
  CHECK(browser().script("const [said, was] = document.querySelectorAll('.amount');"
                         "return String(Math.round(was.offsetWidth / said.offsetWidth))") == "4");

  // A browser that shares no storage between files has only the link.
  const std::string home = browser().script("return document.getElementById('home').hash");
  browser().script("localStorage.removeItem('netsplit course \"small\" progress'); return ''");
  site.open(home);
  CHECK(has(seen(".place"), "1 of 2 lessons done"));
  CHECK(has(seen("[aria-current]"), "Patience"));

  CHECK(has(saved_by("#save-all"), R"("Will b suspect a?","no","wrong")"));

  browser().script("window.confirm = () => true; return ''");
  browser().click("#start-over");
  CHECK(has(seen(".place"), "0 of 2 lessons done"));
  // An older link does not bring the progress back.
  browser().open("about:blank");
  site.open(home);
  CHECK(has(seen(".place"), "0 of 2 lessons done"));
  browser().script("location.href = 'cut.html#open=results'; return ''");
  REQUIRE(shows(".itWas", "yes"));
  CHECK(seen(".youSaid").empty());
  check_quiet();
}

TEST_CASE("the start page of a course judges exercises, searches, and folds chapters on a phone") {
  const Site site("exercises");
  site.open("#exercise=cut");
  browser().click("#check");
  CHECK(has(seen(".verdict"), "Not yet"));
  browser().click("option:nth-child(2)");
  CHECK(seen(".verdict").empty());
  browser().click("#check");
  CHECK(has(seen(".verdict"), "Solved"));

  site.open("#exercise=patience");
  REQUIRE(shows(".fault", "the fault: ?"));
  browser().click("option:nth-child(2)");
  browser().drag(".chart", 0.2, 0.5, 0.5, 0.5);
  browser().click("#check");
  CHECK(has(seen(".verdict"), "3 of 3 right"));
  CHECK(is_shown(".fault i"));

  browser().resize(390, 844);
  site.open();
  REQUIRE(shows("summary", "Silence"));
  CHECK(browser().script("return [...document.querySelectorAll('details')].map((e) => e.open).join()") ==
        "true,false");
  CHECK(browser().script("return String(document.querySelector('.way a').offsetHeight >= 48 && "
                         "document.documentElement.scrollWidth <= innerWidth)") == "true");
  browser().type("#find", "paciencia");
  CHECK(seen(".way .title") == "Patience");
  browser().resize(1366, 768);
  check_quiet();
}

TEST_CASE("a lesson's page shows its picture in the introduction, and its summary before the next lesson") {
  const Site site("pictures", pictured_course());
  const auto is_drawn = [] {
    return wait_until([] {
      return browser().script("return String(document.querySelector('figure img')?.naturalWidth)") == "40";
    });
  };
  site.open("#lesson=first");
  REQUIRE(shows("figcaption", "A red square."));
  CHECK(is_drawn());
  page_down();
  REQUIRE(shows("#title", "1 first"));
  browser().type("body", std::string(kPageDown).append(kPageDown).append(kPageDown).append(kPageDown));
  REQUIRE(shows("#results .summary", "Summary"));
  page_down();
  REQUIRE(shows("figcaption", "A blue square."));
  CHECK(is_drawn());
  page_down();
  CHECK(shows("h1", "2 second"));
  check_quiet();
}

TEST_CASE("a page gives each answer of the table of typed answers its verdict") {
  // WebDriver runs the body of a function, which cannot import or export.
  const std::string script = std::regex_replace(text_of(source_dir() + "/gui/web/assets/run/quiz.js"),
                                                std::regex("\n(import .*|export )"), "\n");
  browser().open("about:blank");
  for (const TypedAnswer& row : typed_answers()) {
    Json question{{"least", row.truth.value}, {"most", row.truth.value}};
    for (const auto& [word, factor] : answer_units(row.truth.unit)) question["units"][word] = factor;
    INFO(row.typed);
    CHECK(browser().script(script + "const is = isRight({question: " + to_json_text(question) + "}, " +
                           json_quoted(row.typed) +
                           "); return is === undefined ? 'refused' : is ? 'right' : 'wrong'") == row.verdict);
  }
}

TEST_CASE("a page keeps an answer when its question is reworded, its run changes, or it is removed") {
  const auto with = [](const std::string& set) {
    return R"({"lessons": [{"name": "cut", "scenario": "small", "set": {)" + set + "}}]}";
  };
  const Site first("edited", with(""));
  first.open("#lesson=cut");
  browser().click("#onward");
  REQUIRE(shows("#title", "1 cut"));
  page_down();
  REQUIRE(shows("#asks", "suspect"));
  browser().click(".offer:nth-child(1)");
  CHECK(has(answers_of(first, "cut"), R"("Will b suspect a?","yes","right")"));
  CHECK(has(answers_of(Site("edited", with(R"("timeout": "15s")")), "cut"),
            R"x("yes","right (answer given for an earlier version)")x"));
  CHECK(has(answers_of(Site("edited", with(R"("/bookmarks/0": {"at": "11s"})")), "cut"),
            R"("Will b suspect a?","yes","right ()"));
  const std::string reworded = R"x("/bookmarks/0": {"at": "13s", "ask": "And b?", "options": [
      {"says": "trusts", "if": {"at": "19s", "that": "count(suspect by b) == 0"}},
      {"says": "suspects", "if": {"at": "19s", "that": "count(suspect by b) == 1"}}]})x";
  CHECK(has(answers_of(Site("edited", with(reworded)), "cut"), R"("And b?","suspects","right")"));
  check_quiet();
}

TEST_CASE("the browser storage of commit c2ec83e1 opens whole, also after a question was reworded") {
  const std::string then = source_dir() + "/tests/compat/c2ec83e1/";
  const Site site("Panadería 2027",
                  R"({"lessons": [{"set": {"/bookmarks/1/ask": "How many are served?"}, "scenario": )" +
                      json_quoted(then + "course/bakery.json") + "}]}");
  site.open();
  browser().script("Object.assign(localStorage, " + text_of(then + "browser-storage.json") + "); return ''");
  const std::string saved = answers_of(site, "bakery");
  INFO(saved);
  for (const char* row :
       {R"(upgrade?","none","wrong)", R"(?","1.150","right)", R"(end?","0,8","right)", "earlier version"})
    CHECK(has(saved, row));
  check_quiet();
}

TEST_CASE("pages lead through all runs of a lesson, and save a sheet with the predictions") {
  const std::string folder = source_dir() + "/docs/examples/class/";
  std::string text = text_of(folder + "course.json");
  for (auto at = text.find("\"pause.json"); at != std::string::npos; at = text.find("\"pause.json"))
    text.insert(at + 1, folder);
  const Site site("class", text);
  site.open("#lesson=timeouts");
  REQUIRE(shows(".before", "timeout is <b>text</b>: 2*3*4"));
  browser().click("#onward");
  REQUIRE(shows("#trying", "The timeout is 2 s."));
  REQUIRE(shows("#asks", "suspect"));
  browser().click(".offer:nth-child(1)");
  browser().type("body", std::string(kPageDown).append(kPageDown));
  REQUIRE(shows("#results", "The pause was longer."));
  CHECK_FALSE(has(seen("#results"), "Wait longer"));
  page_down();
  REQUIRE(shows("#trying", "The timeout is 5 s."));
  browser().type("body", std::string(kPageDown).append(kPageDown));
  REQUIRE(shows("#results table", "suspicions"));
  CHECK(has(seen("#results"), "Wait longer"));
  CHECK(seen("a[href^=javascript]").empty());

  site.open();
  browser().type("#sheet-file", folder + "sheet.json");
  REQUIRE(shows("h1", "week-1: Ana Ruiz"));
  // The question of the second run has no answer.
  CHECK(shows("#missing", "1 "));
  browser().type("select", "6");
  const std::string saved = saved_by("#hand-in");
  for (const char* cells : {R"("timeout","6 s")", R"("yes","right")", "167c c83d"}) CHECK(has(saved, cells));
  check_quiet();
}
