#include "gui/model/catalogue/scenario_card.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "sim/scenario/reader.hpp"
#include "sim/scenario/subjects.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::gui {
namespace {

/// More nodes make no picture, and take long to read.
constexpr std::uint32_t kMostDrawn = 1000;

/// Begins like a sentence, unless its first word is a node: "a" is another one than "A".
void capitalise(std::string& text, const std::vector<std::string>& nodes) {
  const std::string first = text.substr(0, text.find_first_of(" ,;:"));
  if (text.empty() || std::ranges::contains(nodes, first)) return;
  if (text[0] >= 'a' && text[0] <= 'z') text[0] = static_cast<char>(text[0] - 'a' + 'A');
}

void add_words(const Scenario& scenario, ScenarioCard& card) {
  card.headline = scenario.headline;
  for (std::string* about : {&card.about.en, &card.about.es}) capitalise(*about, scenario.node_names);
  for (const Group& group : scenario.groups)
    for (const StackEntry& layer : group.stack)
      if (!std::ranges::contains(card.protocols, layer.protocol->name))
        card.protocols.push_back(layer.protocol->name);
}

}  // namespace

ScenarioCard card_of(std::string path, std::string name, const Json& tree, const Blueprint& blueprint) {
  std::string subjects = parts_of(tree) + subjects_of(name, tree);
  ScenarioCard card{
      std::move(path),    std::move(name), blueprint.scenario.called(), text_in(tree.find("about")), {}, {},
      std::move(subjects)};
  add_words(blueprint.scenario, card);
  if (blueprint.scenario.node_count() <= kMostDrawn) card.sketch = sketch_of(blueprint);
  return card;
}

std::optional<ScenarioCard> read_card(const std::string& path, std::string name, const Registry& registry) {
  Problems problems;
  const auto tree = read_json_file(path, problems);
  if (!tree || tree->find("nodes") == nullptr) return {};
  std::string subjects = parts_of(*tree) + subjects_of(name, *tree);
  ScenarioCard card{path, std::move(name), {}, text_in(tree->find("about")), {}, {}, std::move(subjects)};
  const Json* const own = tree->find("name");
  card.title = title_in(*tree, own != nullptr && own->is_string() ? own->text() : "");
  auto scenario = read_scenario(*tree, path, registry, {}, problems);
  if (!scenario) return card;
  add_words(*scenario, card);
  if (scenario->node_count() > kMostDrawn) return card;
  const std::uint64_t seed = scenario->seed;
  if (const auto blueprint = make_blueprint(std::move(*scenario), seed, {}, problems))
    card.sketch = sketch_of(*blueprint);
  return card;
}

Found search_in(const ScenarioCard& card, const UserText& heading, std::string_view typed) {
  const auto both = [](const UserText& text) { return text.en + "; " + text.es + "; "; };
  std::string others = both(heading) + both(card.headline) + card.subjects;
  for (const std::string& protocol : card.protocols) others += "; " + protocol;
  const std::array texts = {card.name + "; " + subjects_of(card.name, Json{}), both(card.title),
                            both(card.about), others};
  return netsplit::search_in(texts, typed);
}

}  // namespace netsplit::gui
