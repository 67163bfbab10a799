#include "tests/gui/web/browser/page.hpp"

#include <unistd.h>

#include <charconv>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <memory>
#include <sstream>
#include <thread>

#include "gui/model/edit/draft.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/waiting.hpp"

namespace netsplit::tests {

Page::Page(const char* scenario, const std::function<void(Json&)>& change,
           const gui::RunPageOptions& options) {
  Problems problems;
  gui::Draft draft(source_dir() + "/scenarios/" + scenario, {}, problems);
  if (change) draft.edit(change);
  const auto blueprint = draft.blueprint(problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint != nullptr);
  std::string pattern = (std::filesystem::temp_directory_path() / "netsplit-page-XXXXXX").string();
  REQUIRE(mkdtemp(pattern.data()) != nullptr);
  folder_ = pattern;
  write_run_page(folder_ + "/run.html", blueprint, options);
}

Page::~Page() { std::filesystem::remove_all(folder_); }

Browser& browser() {
  static const auto one = std::make_unique<Browser>();
  return *one;
}

std::int64_t playhead() {
  const std::string value = browser().script("return document.getElementById('playhead').value");
  std::int64_t number = -1;
  std::from_chars(value.data(), value.data() + value.size(), number);
  return number;
}

std::int64_t playhead_after(std::int64_t place) {
  wait_until([place] { return playhead() > place; });
  return playhead();
}

std::string shown_text(const std::string& selector) {
  return browser().script("return document.querySelector('" + selector + "').textContent");
}

bool is_shown(const std::string& selector) {
  return browser().script("return String(document.querySelector('" + selector +
                          "').getClientRects().length > 0)") == "true";
}

void check_visible() {
  std::ostringstream function;
  function << std::ifstream(source_dir() + "/tests/support/unseen_parts.js").rdbuf();
  settle();
  const std::string unseen = browser().script(function.str() + "return unseenParts(window).join('; ')");
  INFO(unseen);
  CHECK(unseen.empty());
}

std::string scene_label() { return browser().script("return document.getElementById('map').ariaLabel"); }

void click_in_menu(const std::string& selector) {
  browser().click("#open-menu");
  browser().click(selector);
}

void wait(int milliseconds) { std::this_thread::sleep_for(std::chrono::milliseconds(milliseconds)); }

void settle() {
  // Sizes are observed after one frame, and drawn in the next.
  browser().script(
      "return new Promise((done) => { let frames = 5;"
      "const frame = () => (--frames ? requestAnimationFrame(frame) : done('')); frame(); })");
}

void check_alone(const Page& page) {
  CHECK(browser().console().empty());
  for (const std::string& address : browser().requests()) {
    INFO(address);
    const bool own = address.find(page.url()) == 0 || address.find("data:") == 0;
    CHECK(own);
  }
}

}  // namespace netsplit::tests
