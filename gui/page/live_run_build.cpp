#include "gui/page/live_run_build.hpp"

#include <algorithm>
#include <stdexcept>

#include "gui/model/builder/endings.hpp"
#include "gui/model/builder/recipes.hpp"
#include "gui/model/builder/repair.hpp"
#include "gui/model/builder/stacks.hpp"
#include "gui/model/builder/system_form.hpp"
#include "gui/model/edit/draft.hpp"
#include "gui/model/edit/setup.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/study_plan.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

/// The window edits a step in a dialog. A page has a section for each.
void add_step_rows(const Json& tree, const Blueprint& blueprint, const builder::FormState& state,
                   std::vector<builder::FormRow>& rows) {
  using Kind = builder::FormRow::Kind;
  constexpr Text kSteps{"Faults and commands", "Fallos y órdenes"},
      kRemoveStep{"Remove this step", "Quitar este paso"};
  rows.push_back({Kind::heading, "steps", say(kSteps)});
  for (const Step& step : blueprint.scenario.timeline) {
    const std::string id = fmt::format("step:{}", step.id.index());
    rows.push_back(
        {Kind::section, id, builder::fault_label(step.id, blueprint), state.open.contains(id) ? "open" : ""});
    if (!state.open.contains(id)) continue;
    for (const builder::Field& field : builder::step_fields(tree, blueprint.scenario, step.id))
      if (field.is_main || !field.value.empty() || field.name == "for")
        rows.push_back(row_of(id + ":" + field.name, field));
    rows.push_back({.kind = Kind::button,
                    .id = id + ":remove",
                    .label = say(kRemoveStep),
                    .write = [&blueprint, id = step.id](Json& edited, const std::string&) {
                      remove_step(edited, id);
                      builder::drop_broken(edited, blueprint);
                    }});
  }
}

std::vector<builder::FormRow> asked_form(Json question, const Json& tree,
                                         const std::shared_ptr<const Blueprint>& blueprint) {
  builder::FormState state{.playhead = kStart + std::chrono::microseconds{question["at"].integer()}};
  for (const Json& id : question["open"].items()) state.open.insert(id.text());
  for (const Json& node : question["chosen"].items())
    if (static_cast<std::size_t>(node.integer()) < blueprint->scenario.node_count())
      (state.part.nodes.empty() ? state.part.nodes : state.part.peers)
          .push_back(NodeId{static_cast<std::uint32_t>(node.integer())});
  if (!state.part.peers.empty()) state.part.kind = builder::Part::Kind::link;
  if (state.part.peers.size() > 1) state.part = {};
  std::vector<builder::FormRow> rows = system_form(tree, blueprint, state);
  if (state.part.nodes.empty()) add_step_rows(tree, *blueprint, state, rows);
  return rows;
}

std::string text_and_start(const Draft& draft, const UserText& notice = {}) {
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
      .key("notice")
      .text(notice)
      .close('}')
      .take();
}

/// Returns the notices.
UserText build_on_page(const Json& question, const std::shared_ptr<const Blueprint>& blueprint, Json& tree) {
  const Blueprint& before = *blueprint;
  if (const Json* id = question.find("row")) {
    const Json earlier = tree;
    for (const builder::FormRow& row : asked_form(question, earlier, blueprint))
      if (row.id == id->text() && row.write) row.write(tree, Json(question)["value"].text());
    return builder::finish_edit(tree, earlier, before);
  }
  if (const Json* name = question.find("recipe")) {
    const auto all = builder::recipes();
    const auto recipe =
        std::ranges::find_if(all, [&](const builder::Recipe& one) { return one.name == name->text(); });
    if (recipe == all.end()) throw std::invalid_argument("there is no recipe " + name->text());
    tree = builder::tree_of(*recipe);
  } else if (const Json* alternative = question.find("alternative")) {
    if (const auto choice = builder::main_choice(tree, before.scenario))
      builder::choose(tree, before, *choice, alternative->text());
  }
  return {};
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
  const builder::Tier main = builder::main_tier(tree, blueprint.scenario);
  out.close(']').key("nodes").number(std::ssize(main.nodes));
  out.key("nodesRow").text(builder::count_row(main.name, tree, blueprint.scenario));
  out.key("hasChoice").number(builder::main_choice(tree, blueprint.scenario) ? 1 : 0);
  out.key("faults").number(static_cast<std::int64_t>(builder::written_faults(blueprint).size())).close('}');
}

std::string built_answer(const Json& question, Draft draft,
                         const std::shared_ptr<const Blueprint>& blueprint) {
  UserText notice;
  draft.edit([&](Json& tree) { notice = build_on_page(question, blueprint, tree); });
  return text_and_start(draft, notice);
}

std::string opened_answer(const std::string& name) {
  constexpr Text kNoSuchScenario{"there is no scenario with this name",
                                 "no hay ningún escenario con este nombre"};
  for (const builder::Recipe& recipe : builder::recipes())
    if (recipe.name == name) return text_and_start(Draft(name + ".json", builder::tree_of(recipe), {}));
  auto tree = advice::named_scenario(name, true);
  if (!tree) throw BadInput(printable(name), say(kNoSuchScenario));
  return text_and_start(Draft("cluster.json", std::move(*tree), {}));
}

std::string form_answer(const Json& question, const Draft& draft,
                        const std::shared_ptr<const Blueprint>& blueprint) {
  // By FormRow::Kind.
  constexpr std::string_view kKinds[] = {"heading", "note",  "text",   "count",  "list",
                                         "menu",    "check", "button", "section"};
  ReplayJson out;
  out.open('{').key("rows").open('[');
  for (const builder::FormRow& row : asked_form(question, draft.settled_tree(), blueprint)) {
    out.open('{').key("kind").text(kKinds[static_cast<std::size_t>(row.kind)]).key("id").text(row.id);
    out.key("label").text(row.label).key("help").text(row.help).key("value").text(row.value);
    out.key("usual").text(row.usual).key("writes").number(row.write ? 1 : 0).key("choices").open('[');
    for (const std::string& choice : row.choices) out.text(choice);
    out.close(']').close('}');
  }
  return out.close(']').close('}').take();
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
