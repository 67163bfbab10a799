// Messages that a cut holds are counted, and not drawn.

#include <chrono>

#include "gui/model/map/tokens.hpp"
#include "gui/model/playback/player.hpp"
#include "tests/causes/told_file.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::test {

TEST_CASE("no message crosses a wall, on the connections of members or of Raft") {
  for (const char* scenario : {"arena/healed-cut", "raft/majority"}) {
    gui::Player player(ToldFile::blueprint(scenario, ""));
    player.record();
    const gui::Recording& recording = player.recording();
    std::size_t held = 0;
    for (SimTime t = kStart + std::chrono::milliseconds{700}; t < recording.until;
         t += std::chrono::seconds{3}) {
      INFO(scenario << " at " << ns(t));
      const gui::Moment moment = player.at(t);
      held += moment.held;
      for (const gui::Token& token : gui::tokens_at(recording, t, Duration{0}, 10'000))
        CHECK(moment.gets_to(recording.flights[token.flight].from, recording.flights[token.flight].to));
    }
    CHECK(held > 0);
  }
}

TEST_CASE("the counter of held messages outlasts the cut, until the connections end") {
  gui::Player player(ToldFile::blueprint("arena/healed-cut", ""));
  player.record();
  const auto held_at = [&](int second) { return player.at(kStart + std::chrono::seconds{second}).held; };
  CHECK(held_at(29) == 0);
  // Four control streams get one heartbeat a second.
  CHECK(held_at(40) >= 40);
  CHECK(held_at(50) >= 80);
  CHECK(held_at(70) == 0);
}

}  // namespace netsplit::test
