// A browser has no processes, so a program runs in the worker's Pyodide. Nothing limits its time: the user
// ends the worker.

#include <emscripten/emscripten.h>

#include <cstdlib>
#include <memory>

#include "sim/programs/child_process.hpp"

// clang-format off
EM_JS(char*, call_python, (const char* verb, int process, const char* text), {
  const answer = Module["python"][UTF8ToString(verb)](process, UTF8ToString(text)), size = lengthBytesUTF8(answer) + 1, copy = _malloc(size);
  stringToUTF8(answer, copy, size);
  return copy;
});
// clang-format on

namespace netsplit::programs {
namespace {

/// gui/web/engine/python.js has the verbs.
std::string python(const char* verb, int process, const std::string& text) {
  const std::unique_ptr<char, void (*)(void*)> answer(call_python(verb, process, text.c_str()), std::free);
  return answer.get();
}

}  // namespace

ChildProcess::ChildProcess(const std::string& command, const std::string& /*modules*/) : owner_(0) {
  static pid_t started = 0;
  child_ = ++started;
  errors_ = python("start", child_, command);
}

ChildProcess::~ChildProcess() = default;
bool ChildProcess::is_own() const { return true; }
int ChildProcess::end() { return errors_.empty() ? 0 : 1; }
void ChildProcess::write(std::string_view bytes) {
  received_ += python("exchange", child_, std::string(bytes));
}

ChildProcess::Reading ChildProcess::read_line(std::string& line, Duration /*patience*/) {
  const std::size_t end = received_.find('\n');
  if (end == std::string::npos) return Reading::ended;
  if (end > kLongestLine) return Reading::too_long;
  line.assign(received_, 0, end);
  received_.erase(0, end + 1);
  return Reading::line;
}

}  // namespace netsplit::programs
