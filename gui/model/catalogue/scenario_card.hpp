#pragma once
// A scenario's card on the start page: its description, a small picture and its search terms.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "gui/model/catalogue/thumbnail.hpp"
#include "sim/base/has_words.hpp"
#include "sim/base/text.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui {

struct ScenarioCard {
  std::string path;
  /// The name that users type: "arena/3-2", or a file's path.
  std::string name;
  /// The displayed name. `title` and `about` may be empty.
  UserText title;
  UserText about;
  /// Empty if the scenario is too large to draw, or invalid. Opening an invalid one shows its errors.
  Sketch sketch;
  /// The protocols on its nodes, without duplicates.
  std::vector<std::string> protocols;
  /// Technical search terms, which need not appear in the scenario (sim/scenario/subjects.hpp).
  std::string subjects;
  /// A short question. May be empty.
  UserText headline{};
};

/// Makes the card of a scenario that is already loaded.
ScenarioCard card_of(std::string path, std::string name, const Json& tree, const Blueprint& blueprint);

/// Reads a scenario without running it. Returns nothing if the file is missing or is not a scenario.
std::optional<ScenarioCard> read_card(const std::string& path, std::string name, const Registry& registry);

/// Rates how well a card matches the typed words. Searches its name, title, description and `heading` in both
/// languages, and its variants, protocols and search terms.
Found search_in(const ScenarioCard& card, const UserText& heading, std::string_view typed);

}  // namespace netsplit::gui
