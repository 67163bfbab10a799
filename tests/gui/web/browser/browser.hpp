#pragma once
// A headless Chromium for tests, driven over chromedriver's own protocol (W3C WebDriver, JSON over HTTP), so
// that nothing but the browser and its driver has to be installed.

#include <sys/types.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/json.hpp"

namespace netsplit::tests {

class Browser {
 public:
  /// Starts the driver and opens a window of 1366 x 768. Throws std::runtime_error saying what is missing.
  Browser();
  ~Browser();
  Browser(const Browser&) = delete;
  Browser& operator=(const Browser&) = delete;

  void open(const std::string& url);
  /// With a real click of the mouse in the middle of what the CSS selector finds.
  void click(const std::string& selector);
  /// The mouse, pressed and held from one place of an element to another: shares of its width and height.
  void drag(const std::string& selector, double from_x, double from_y, double to_x, double to_y);
  /// Keys pressed while that has the focus. Named keys are WebDriver's: kEnd.
  void type(const std::string& selector, std::string_view keys);
  /// What the page is drawn on, as on a phone: in CSS pixels.
  void resize(int width, int height);
  /// As the system's settings would: prefer("prefers-reduced-motion", "reduce"); "" takes it back.
  void prefer(const std::string& feature, const std::string& value);
  /// Runs a script and gives what it returns, as text: script("return document.title").
  std::string script(const std::string& body);

  /// The console's messages since the last call, one line each.
  std::vector<std::string> console();
  /// The addresses that were asked for since the last call.
  std::vector<std::string> requests();

 private:
  Json ask(std::string_view method, const std::string& path, const Json& body = Json::object());
  std::string element(const std::string& selector);
  /// Of Chromium's own protocol.
  void command(const char* name, Json parameters);
  std::vector<Json> log(const char* type);

  pid_t driver_ = -1;
  int port_ = 0;
  std::string session_;
};

inline constexpr std::string_view kEnd = "\ue010", kHome = "\ue011", kRight = "\ue014", kEnter = "\ue007",
                                  kPageUp = "\ue00e", kPageDown = "\ue00f", kSpace = " ";

}  // namespace netsplit::tests
