#include "gui/model/builder/repair.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <variant>

#include "gui/model/builder/endings.hpp"
#include "gui/model/edit/draft.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/edit/node_text.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/run/library.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kParamDropped{"Removed the param \"{}\", which is no longer used.",
                             "Se quitó el parámetro «{}», que ya no se usa."};
constexpr Text kParamLoose{"The param \"{}\" no longer sets \"{}\".",
                           "El parámetro «{}» ya no determina «{}»."};

/// The keys whose values refer to the param.
std::set<std::string> keys_with_param(const Json& value, const std::string& name,
                                      const std::string& key = {}) {
  std::set<std::string> keys;
  if (value.is_string() && value.text() == "$" + name) keys.insert(key);
  if (value.is_array())
    for (const Json& item : value.items()) keys.merge(keys_with_param(item, name, key));
  if (value.is_object())
    for (const JsonMember& member : value.members())
      keys.merge(keys_with_param(member.value, name, member.key));
  return keys;
}

void drop_param(Json& tree, const std::string& name) {
  hunt::drop(tree["params"], name);
  if (Json* variants = tree.find("variants"); variants != nullptr && variants->is_object())
    std::erase_if(variants->members(), [&](const JsonMember& variant) {
      return variant.value.at(pointer_to("/set", name)) != nullptr;
    });
  for (const char* key : {"params", "variants"})
    if (const Json* left = tree.find(key); left != nullptr && *left == Json::object()) hunt::drop(tree, key);
}

bool has_error_at(const std::vector<Problem>& problems, const std::string& pointer) {
  return std::ranges::any_of(problems, [&](const Problem& problem) {
    return problem.severity == Severity::error && (problem.pointer + "/").starts_with(pointer + "/");
  });
}

/// Returns whether it removed an item of the list or object.
bool drop_broken_items(Json& tree, const std::string& pointer, const std::vector<Problem>& problems) {
  const Json* const all = tree.at(pointer);
  if (all == nullptr) return false;
  Json kept = *all;
  if (kept.is_object())
    std::erase_if(kept.members(), [&](const JsonMember& member) {
      return has_error_at(problems, pointer_to(pointer, member.key));
    });
  for (std::size_t i = kept.is_array() ? kept.items().size() : 0; i-- > 0;)
    if (has_error_at(problems, pointer_to(pointer, i)))
      kept.items().erase(kept.items().begin() + static_cast<std::ptrdiff_t>(i));
  if (kept == *all) return false;
  tree.set(pointer, std::move(kept));
  return true;
}

std::size_t dependent_parts(const Scenario& scenario) {
  return scenario.expectations.size() + scenario.bookmarks.size() + scenario.variants.size() +
         scenario.network.links.size();
}

}  // namespace

std::shared_ptr<const Blueprint> read_edited(const Json& tree, const Blueprint& before, Problems& problems) {
  return blueprint_despite_mistakes(tree, before.scenario.file, registry_with(before.scenario.programs), {},
                                    before.limits, problems, before.seed);
}

void drop_broken(Json& tree, const Blueprint& before) {
  for (bool has_dropped = true; has_dropped;) {
    Problems problems;
    if (read_edited(tree, before, problems)) return;
    const std::vector<Problem> all = problems.sorted();
    has_dropped = false;
    for (const char* list : {"/timeline", "/expect", "/bookmarks", "/variants", "/subject", "/network/links"})
      has_dropped = drop_broken_items(tree, list, all) || has_dropped;
    for (const char* key : {"compare", "sample"}) {
      if (tree.find(key) == nullptr || !has_error_at(all, pointer_to("", key))) continue;
      hunt::drop(tree, key);
      has_dropped = true;
    }
  }
}

void follow_nodes(Json& tree, const Blueprint& before, const NodeSet& gone) {
  Problems problems;
  if (read_edited(tree, before, problems)) return;
  const std::vector<Problem> all = problems.sorted();
  // Groups may have new names, so the steps must name nodes.
  Scenario ungrouped = before.scenario;
  ungrouped.groups.clear();
  for (const Step& step : before.scenario.timeline) {
    if (!has_error_at(all, pointer_to("/timeline", step.id.index()))) continue;
    const auto left = hunt::text_of_target(step, before.seed, ungrouped, gone);
    const char* const anybody =
        std::holds_alternative<verbs::Split>(step.verb) ? "any 1 of all | rest" : "any 1 of all";
    tree["timeline"].items()[step.id.index()].add(std::string(hunt::key_of_target(step)),
                                                  left.value_or(anybody));
    if (!left) rule_out_step(tree, step.id);
  }
  drop_broken(tree, before);
}

UserText drop_dead_params(Json& tree, const Json& old, const Blueprint& before) {
  const Json* params = old.find("params");
  if (params == nullptr) return {};
  UserText notice;
  for (const JsonMember& param : params->members()) {
    const auto had = keys_with_param(old, param.key), has = keys_with_param(tree, param.key);
    const auto lost = std::ranges::find_if(had, [&](const std::string& key) { return !has.contains(key); });
    if (lost == had.end() || tree.at(pointer_to("/params", param.key)) == nullptr) continue;
    notice =
        joined(notice, " ", has.empty() ? say(kParamDropped, param.key) : say(kParamLoose, param.key, *lost));
    // The repair must not hide an error of the edit itself.
    if (Problems problems; !has.empty() || !read_edited(tree, before, problems)) continue;
    drop_param(tree, param.key);
    drop_broken(tree, before);
  }
  return notice;
}

UserText finish_edit(Json& tree, const Json& old, const Blueprint& before) {
  const UserText dropped = drop_dead_params(tree, old, before);
  return joined(dropped, " ", lengthen_to_react(tree, before));
}

UserText dropped_notice(const Scenario& before, const Scenario& after) {
  constexpr Text kDropped{
      "Removed {0} {0:variant, expectation, bookmark or rule|variants, expectations, bookmarks or rules} that no longer {0:fits|fit}.",
      "Se {0:quitó|quitaron} {0} {0:variante, expectativa, marcador o regla|variantes, expectativas, marcadores o reglas} que ya no {0:encaja|encajan}."};
  const std::size_t had = dependent_parts(before), has = dependent_parts(after);
  return has < had ? say(kDropped, had - has) : UserText{};
}

}  // namespace netsplit::gui::builder
