#include "gui/model/builder/repair.hpp"

#include <algorithm>
#include <string>
#include <variant>

#include "gui/model/edit/draft.hpp"
#include "sim/hunt/edit/node_text.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/run/library.hpp"

namespace netsplit::gui::builder {
namespace {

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

}  // namespace

std::shared_ptr<const Blueprint> read_edited(const Json& tree, const Blueprint& before, Problems& problems) {
  return blueprint_of(tree, before.scenario.file, make_registry(), {}, before.limits, problems, before.seed);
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

std::size_t dependent_parts(const Scenario& scenario) {
  return scenario.expectations.size() + scenario.bookmarks.size() + scenario.variants.size() +
         scenario.network.links.size();
}

}  // namespace netsplit::gui::builder
