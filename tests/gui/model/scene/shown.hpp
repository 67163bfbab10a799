#pragma once
// A recorded run with its scene.

#include <algorithm>
#include <iterator>

#include "gui/model/playback/player.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/gui/model/scene/flaws.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/run_text.hpp"

namespace scene_test {

using namespace std::chrono_literals;
using namespace netsplit::gui::scenes;
using netsplit::Duration;
using netsplit::kStart;
using netsplit::gui::Player;
using netsplit::gui::scenes::Scene;
using netsplit::gui::tests::flaws_of;
using Strings = std::vector<std::string>;

/// The scene's part of a window of 1366x768, and of a phone.
inline constexpr Room kWindow{{1010, 520}}, kPhone{{386, 394}};
/// The same in a page, above a time bar with four rows.
inline constexpr Room kLaptopPage{{1010, 490}};

inline std::string scene_input(const std::string& name) {
  return netsplit::tests::source_dir() + "/tests/data/scenes/" + name + ".json";
}

/// `source` is the text of a scenario, or its path.
inline std::shared_ptr<const netsplit::Blueprint> blueprint_from(
    const std::string& source, const netsplit::LoadedPrograms& programs = {}) {
  const bool is_text = source.front() == '{';
  std::string path = is_text ? "test.json" : source;
  if (!is_text && source.front() != '/')
    path = netsplit::tests::source_dir() + "/scenarios/" + source + ".json";
  netsplit::Problems problems;
  const auto json = is_text ? read_json(source, path, problems) : read_json_file(path, problems);
  const auto scenario = read_scenario(json.value(), path, netsplit::registry_with(programs), {}, problems);
  INFO(problems.to_text(netsplit::Language::english));
  REQUIRE(scenario);
  return make_blueprint(scenario.value(), scenario->seed, {}, problems);
}

struct Shown {
  explicit Shown(const std::string& source, const Room& room = kWindow,
                 const netsplit::LoadedPrograms& programs = {})
      : player(blueprint_from(source, programs)) {
    player.record();
    scene = Scene::of(player.recording(), room);
  }
  const Arrangement& at(Duration time) {
    return scene.value().stage_at(player.at(kStart + time)).arrangement;
  }
  Box box(const std::string& name, Duration time = 0s) {
    const std::vector<Card>& cards = scene.value().cast().cards;
    const auto card = std::ranges::find_if(cards, [&](const Card& one) { return one.name.en == name; });
    return at(time).placed.cards.at(static_cast<std::size_t>(card - cards.begin()));
  }
  std::ptrdiff_t count(const std::string& text, Duration time) {
    return std::ranges::count_if(scene.value().shapes(player.at(kStart + time)),
                                 [&](const Shape& s) { return s.text.en == text; });
  }
  std::string caption(Duration time) { return scene.value().caption(player.at(kStart + time)).says.en; }
  MessageUse use_of(const std::string& message) const {
    const netsplit::gui::Recording& run = player.recording();
    MessageUse most = MessageUse::hidden;
    for (const netsplit::gui::Flight& flight : run.flights)
      if (run.message_names[flight.name] == message)
        most = std::max(most, scene.value().cast().use_of(flight));
    return most;
  }

  Player player;
  std::optional<Scene> scene;
};

}  // namespace scene_test
