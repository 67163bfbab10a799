#include "gui/page/live_run_build.hpp"

#include <algorithm>
#include <stdexcept>

#include "gui/model/builder/endings.hpp"
#include "gui/model/builder/recipes.hpp"
#include "gui/model/builder/stacks.hpp"
#include "gui/model/edit/setup.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

void build_on_page(const Json& question, const Blueprint& before, Json& tree) {
  if (const Json* name = question.find("recipe")) {
    const auto all = builder::recipes();
    const auto recipe =
        std::ranges::find_if(all, [&](const builder::Recipe& one) { return one.name == name->text(); });
    if (recipe == all.end()) throw std::invalid_argument("there is no recipe " + name->text());
    tree = builder::tree_of(*recipe);
  } else if (const Json* count = question.find("nodes")) {
    const builder::Tier tier = builder::main_tier(tree, before.scenario);
    builder::resize_tier(tree, before, tier,
                         {builder::typed_count(count->text(), builder::kMostTierNodes), tier.groups.size()});
  } else if (const Json* alternative = question.find("alternative")) {
    if (const auto choice = builder::main_choice(tree, before.scenario))
      builder::choose(tree, before, *choice, alternative->text());
  }
}

}  // namespace

void write_build_form(const Draft& draft, const Blueprint& blueprint, ReplayJson& out) {
  const Json tree = draft.settled_tree();
  out.open('{').key("recipes").open('[');
  for (const builder::Recipe& recipe : builder::recipes())
    out.open('[')
        .text(recipe.name)
        .literal(say(recipe.title))
        .number(recipe.scenario == blueprint.scenario.name ? 1 : 0)
        .close(']');
  out.close(']').key("nodes").number(
      static_cast<std::int64_t>(builder::main_tier(tree, blueprint.scenario).nodes.size()));
  out.key("hasChoice").number(builder::main_choice(tree, blueprint.scenario) ? 1 : 0);
  out.key("faults").number(static_cast<std::int64_t>(builder::written_faults(blueprint).size())).close('}');
}

std::string built_answer(const Json& question, Draft draft, const Blueprint& blueprint) {
  draft.edit([&](Json& tree) { build_on_page(question, blueprint, tree); });
  Problems problems;
  const auto built = draft.blueprint(problems);
  if (!built) return ReplayJson().open('{').key("problems").text(first_reason(problems)).close('}').take();
  const auto faults = builder::faults_of(*built);
  const SimTime at = faults.empty() ? kStart : built->steps[faults.front().index()].at;
  return ReplayJson()
      .open('{')
      .key("text")
      .text(draft.text_for(draft.path()))
      .key("at")
      .time(at)
      .close('}')
      .take();
}

std::string endings_answer(const Draft& draft, const std::shared_ptr<const Blueprint>& blueprint) {
  ReplayJson out(blueprint->scenario.words);
  const Json tree = draft.settled_tree();
  const auto rows = builder::every_alternative(tree, blueprint, [] { return true; });
  out.open('{').key("caveat").literal(builder::caveat_of(rows, tree, *blueprint)).key("rows").open('[');
  for (const builder::Alternative& row : rows) {
    out.open('{').key("name").text(row.name).key("chosen").number(row.is_chosen ? 1 : 0);
    out.key("label").literal(
        with_remark(both(row.label), row.is_historical ? say(builder::kHistorical) : UserText{}));
    out.key("brief").text(row.ending.brief).key("detail").text(row.ending.detail);
    out.key("tone").text(kPaints[static_cast<std::size_t>(row.ending.tone)].name).close('}');
  }
  return out.close(']').close('}').take();
}

}  // namespace netsplit::gui
