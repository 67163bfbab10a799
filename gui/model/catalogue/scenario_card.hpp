#pragma once
// What the start page knows of a scenario: its sentence, a small picture, and the words by which it is found.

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
  /// As people call it: "arena/3-2", or a file's path.
  std::string name;
  /// What people read as its name. This and the next may be empty.
  UserText title;
  UserText about;
  /// Empty if it is no sound scenario: opening it tells why.
  Sketch sketch;
  /// What runs on its nodes, each once.
  std::vector<std::string> protocols;
  /// Words of the field that it need not say itself (sim/scenario/subjects.hpp).
  std::string subjects;
};

/// Of a scenario that was read.
ScenarioCard card_of(std::string path, std::string name, const Json& tree, const Blueprint& blueprint);

/// Reads a scenario without running it. Nothing if that file is none, or is not there.
std::optional<ScenarioCard> read_card(const std::string& path, std::string name, const Registry& registry);

/// How well a card fits the typed words, with the heading above it: by its name, title or sentence in either
/// language, or by its variants, protocols and other words.
Found search_in(const ScenarioCard& card, const UserText& heading, std::string_view typed);

}  // namespace netsplit::gui
