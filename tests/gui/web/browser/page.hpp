#pragma once
// The page of a run in a browser, for tests: written to a folder of its own, opened, pressed and read.

#include <cstdint>
#include <functional>
#include <string>

#include "gui/web/pages/run_page.hpp"
#include "sim/scenario/json.hpp"
#include "tests/gui/web/browser/browser.hpp"

namespace netsplit::tests {

class Page {
 public:
  /// Of a shipped scenario: "arena/3-2.json".
  explicit Page(const char* scenario, const std::function<void(Json&)>& change = {},
                const gui::RunPageOptions& options = {});
  ~Page();
  Page(const Page&) = delete;
  Page& operator=(const Page&) = delete;
  std::string url() const { return "file://" + folder_ + "/run.html"; }

 private:
  std::string folder_;
};

/// One for all cases: it takes a second to start.
Browser& browser();

/// Microseconds.
std::int64_t playhead();
/// Until the playhead has left a place, at most ten seconds.
std::int64_t playhead_after(std::int64_t place);

/// Of the first element that the CSS selector finds.
std::string shown_text(const std::string& selector);
bool is_shown(const std::string& selector);
/// Checks that the scene and its controls can be seen and pressed.
void check_visible();
/// The description of the scene for a screen reader.
std::string scene_label();
void click_in_menu(const std::string& selector);

void wait(int milliseconds);
/// Until the page has drawn what was asked of it, however slow the machine is.
void settle();

/// Nothing went wrong in the page, and it asked for nothing but itself.
void check_alone(const Page& page);

}  // namespace netsplit::tests
