// The simulator as a page has it: one question, one answer.

#include <emscripten/emscripten.h>

#include <string>

#include "gui/web/live/live_run.hpp"

// How much of a run is done, for whoever waits.
EM_JS(void, tell_progress, (double done), { Module["progress"](done); });

extern "C" {

/// Takes and gives JSON (gui/web/live/live_run.hpp). The answer stays until the next question.
EMSCRIPTEN_KEEPALIVE const char* netsplit_answer(const char* question) {
  static netsplit::gui::LiveRun run(tell_progress);
  static std::string answer;
  answer = run.answer(question);
  return answer.c_str();
}

}  // extern "C"
