#include "gui/model/playback/time_text.hpp"

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kPastEnd{"the run ends at {}", "la ejecución termina a los {}"};

}  // namespace

SimTime read_at(std::string_view text) {
  const auto time = read_time(text);
  if (!time) throw BadInput("--at", time.error());
  return SimTime{time.value()};
}

void check_at(SimTime at, SimTime end) {
  if (at > end) throw BadInput("--at", say(kPastEnd, duration_text(end.time_since_epoch())));
}

Duration round_step(Duration length, std::size_t most) {
  for (Duration decade = std::chrono::microseconds{1};; decade *= 10)
    for (const int digit : {1, 2, 5})
      if (length / (decade * digit) <= static_cast<std::int64_t>(most)) return decade * digit;
}

}  // namespace netsplit::gui
