#include "gui/web/live/live_run_build.hpp"

#include <algorithm>
#include <stdexcept>

#include "gui/model/builder/endings.hpp"
#include "gui/model/builder/recipes.hpp"
#include "gui/model/builder/repair.hpp"
#include "gui/model/builder/stacks.hpp"
#include "gui/model/builder/system_form.hpp"
#include "gui/model/builder/tools.hpp"
#include "gui/model/edit/draft.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/web/live/live_question.hpp"
#include "gui/web/live/live_study.hpp"
#include "gui/web/pages/embedded_assets.hpp"
#include "gui/web/pages/run_page_data.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/study_plan.hpp"
#include "sim/scenario/verbs.hpp"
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
                      builder::drop_step(edited, id, blueprint);
                    }});
  }
}

NodeSet chosen_in(const Json& question, const Blueprint& blueprint, const char* key = "chosen") {
  NodeSet nodes;
  for (const Json& node : needed(question, key).items())
    if (static_cast<std::size_t>(node.integer()) < blueprint.scenario.node_count())
      nodes = set_union(nodes, NodeSet{NodeId{static_cast<std::uint32_t>(node.integer())}});
  return nodes;
}

std::vector<builder::FormRow> asked_form(const Json& question, const Json& tree,
                                         const std::shared_ptr<const Blueprint>& blueprint) {
  builder::FormState state{.playhead = time_in(question)};
  for (const Json& id : needed(question, "open").items()) state.open.insert(id.text());
  for (const NodeId node : chosen_in(question, *blueprint))
    (state.part.nodes.empty() ? state.part.nodes : state.part.peers).push_back(node);
  if (!state.part.peers.empty()) state.part.kind = builder::Part::Kind::link;
  if (state.part.peers.size() > 1) state.part = {};
  std::vector<builder::FormRow> rows = system_form(tree, blueprint, state);
  if (state.part.nodes.empty() && !blueprint->steps.empty()) add_step_rows(tree, *blueprint, state, rows);
  return rows;
}

/// What an edit tells the user.
struct EditRemarks {
  UserText notice{};
  /// The edit has appended a step, and that step has replaced the faults.
  bool has_drawn = false, replaces = false;
};

/// `before`: the scenario whose removed parts the notice counts. May be null.
std::string text_and_start(const Draft& draft, const EditRemarks& remarks = {},
                           const Scenario* before = nullptr) {
  Problems problems;
  const auto built = draft.blueprint(problems);
  if (!built) throw BadInput("--build", first_reason(problems));
  const auto faults = builder::faults_of(*built);
  const SimTime at = remarks.has_drawn ? built->steps.back().at
                     : faults.empty()  ? kStart
                                       : built->steps[faults.front().index()].at;
  PageJson out;
  out.open('{').key("text").text(draft.text_for(draft.path())).key("at").time(at);
  out.key("notice").text(
      joined(remarks.notice, " ",
             before != nullptr ? builder::dropped_notice(*before, built->scenario) : UserText{}));
  return out.key("replaces").number(remarks.replaces ? 1 : 0).close('}').take();
}

FaultId asked_step(const Json& question, const Blueprint& blueprint) {
  return blueprint.scenario.timeline.at(static_cast<std::size_t>(needed(question, "step").integer())).id;
}

EditRemarks draw_on_page(const Json& question, const Blueprint& before, Json& tree) {
  const std::string verb = text_in(question, "verb");
  const NodeSet nodes = chosen_in(question, before);
  if (find_verb(verb) == nullptr || nodes.empty())
    throw std::invalid_argument("a fault needs a verb and nodes");
  const builder::Period period = is_true_in(question, "exact")
                                     ? builder::period_from(time_in(question), before)
                                     : builder::drawn_period(verb, kNoFault, time_in(question), before);
  Json step = builder::fault_step(verb, nodes, period, before);
  if (question.find("peers") != nullptr)
    step.add(verb, builder::links_text(nodes, chosen_in(question, before, "peers"), before));
  if (is_true_in(question, "keeps") || !builder::replaces_faults(verb, before)) {
    add_step(tree, step);
    return {{}, true};
  }
  builder::replace_faults(tree, before, step);
  return {say(builder::kReplacesFault), true, true};
}

void move_on_page(const Json& question, const Blueprint& before, Json& tree) {
  const auto time = [&](const char* key) -> Duration {
    return std::chrono::microseconds{needed(question, key).integer()};
  };
  const builder::Period period{kStart + time("begin"),
                               time("end") < Duration{0} ? kForever : kStart + time("end")};
  const auto grip = static_cast<builder::Grip>(needed(question, "grip").integer());
  set_period(tree, asked_step(question, before), period, moved(period, grip, time("by"), before));
}

EditRemarks build_on_page(const Json& question, const std::shared_ptr<const Blueprint>& blueprint,
                          Json& tree) {
  const Blueprint& before = *blueprint;
  const Json earlier = tree;
  EditRemarks remarks;
  if (const Json* id = question.find("row")) {
    for (const builder::FormRow& row : asked_form(question, earlier, blueprint))
      if (row.id == id->text() && row.write) row.write(tree, text_in(question, "value"));
  } else if (question.find("setting") != nullptr) {
    setting_in(question, earlier, blueprint).write(tree, text_in(question, "value"));
  } else if (question.find("verb") != nullptr) {
    remarks = draw_on_page(question, before, tree);
  } else if (question.find("grip") != nullptr) {
    move_on_page(question, before, tree);
  } else if (question.find("step") != nullptr) {
    builder::drop_step(tree, asked_step(question, before), before);
  } else if (const auto choice = builder::main_choice(tree, before.scenario)) {
    builder::choose(tree, before, *choice, needed(question, "alternative").text());
  }
  remarks.notice = joined(remarks.notice, " ", builder::finish_edit(tree, earlier, before));
  return remarks;
}

}  // namespace

void write_build_form(const Blueprint& blueprint, PageJson& out) {
  out.open('{').key("recipes").open('[');
  for (const builder::Recipe& recipe : builder::starting_points()) {
    out.open('[').text(recipe.name).literal(say(recipe.title)).text(icon_class(recipe.icon));
    out.number(recipe.scenario == blueprint.scenario.name ? 1 : 0).close(']');
  }
  out.close(']').key("tools").open('[');
  for (const builder::BuildTool& tool : builder::kBuildTools)
    out.open('[').text(tool.verb).literal(say(tool.title)).text(icon_class(tool.icon)).close(']');
  out.close(']').key("verbs").open('[');
  for (const std::string_view verb : builder::kBuildMoreVerbs)
    out.open('[')
        .text(verb)
        .literal(joined(builder::more_tool_title(verb), ": ", builder::declared_help(find_verb(verb)->help)))
        .close(']');
  out.close(']').key("grain").time(kStart + builder::grain_of(blueprint)).close('}');
}

void write_timeline(const Json& tree, const Recording& run, const Lesson& lesson, PageJson& out) {
  out.open('{').key("steps").open('[');
  for (const builder::Track& track : builder::step_tracks(*run.blueprint, &run)) write_track(track, out);
  out.close(']').key("effects").open('[');
  for (const builder::Track& track : builder::effect_tracks(tree, run, &lesson)) write_track(track, out);
  out.close(']')
      .key("warning")
      .text(run.blueprint->scenario.node_count() == 1 ? UserText{} : warning_line(&lesson))
      .close('}');
}

std::string built_answer(const Json& question) {
  if (const Json* const recipe = question.find("recipe")) return opened_answer(recipe->text());
  AskedScenario asked = scenario_in(question);
  EditRemarks remarks;
  asked.draft.edit([&](Json& tree) { remarks = build_on_page(question, asked.blueprint, tree); });
  return text_and_start(asked.draft, remarks, &asked.blueprint->scenario);
}

std::string lengths_answer(const Json& question) {
  const AskedScenario asked = scenario_in(question);
  const Blueprint& blueprint = *asked.blueprint;
  const FaultId step = asked_step(question, blueprint);
  std::vector<builder::EndingSpan> spans;
  if (builder::has_free_length(step, blueprint))
    spans = builder::endings_by_length(asked.draft.settled_tree(), blueprint, step,
                                       blueprint.steps[step.index()].at, [] { return true; });
  PageJson out(blueprint.scenario.words);
  write_track(endings_track(spans), out);
  return out.take();
}

std::string opened_answer(const std::string& name) {
  constexpr Text kNoSuchScenario{"there is no scenario with this name",
                                 "no hay ningún escenario con este nombre"};
  for (const builder::Recipe& recipe : builder::starting_points())
    if (recipe.name == name) return text_and_start(Draft(name + ".json", builder::tree_of(recipe), {}));
  auto tree = advice::named_scenario(name, true);
  if (!tree) throw BadInput(printable(name), say(kNoSuchScenario));
  constexpr Text kGenerated{
      "This scenario was generated for one fault. It simplifies other settings, such as the seed nodes. Check them before you change the fault or restart a node.",
      "Este escenario se generó para un solo fallo. Simplifica otros ajustes, como los nodos semilla. Revíselos antes de cambiar el fallo o de reiniciar un nodo."};
  return text_and_start(Draft("cluster.json", std::move(*tree), {}), {say(kGenerated)});
}

std::string form_answer(const Json& question) {
  const AskedScenario asked = scenario_in(question);
  // By FormRow::Kind.
  constexpr std::string_view kKinds[] = {"heading", "note",  "text",   "count",  "list",
                                         "menu",    "check", "button", "section"};
  PageJson out;
  out.open('{').key("rows").open('[');
  for (const builder::FormRow& row : asked_form(question, asked.draft.settled_tree(), asked.blueprint)) {
    out.open('{').key("kind").text(kKinds[static_cast<std::size_t>(row.kind)]).key("id").text(row.id);
    out.key("label").text(row.label).key("help").text(row.help).key("value").text(row.value);
    out.key("usual").text(row.usual).key("writes").number(row.write ? 1 : 0).key("choices").open('[');
    for (const std::string& choice : row.choices) out.text(choice);
    out.close(']').key("helps").open('[');
    for (const UserText& help : row.choice_helps) out.text(help);
    out.close(']').close('}');
  }
  return out.close(']').close('}').take();
}

std::string endings_answer(const Json& question) {
  const AskedScenario asked = scenario_in(question);
  const auto& blueprint = asked.blueprint;
  PageJson out(blueprint->scenario.words);
  const Json tree = asked.draft.settled_tree();
  const auto rows = builder::every_alternative(tree, blueprint, [] { return true; });
  out.open('{');
  if (const auto choice = builder::main_choice(tree, blueprint->scenario))
    out.key("setting").text(choice->setting());
  out.key("caveat").literal(builder::caveat_of(rows, tree, *blueprint)).key("rows").open('[');
  for (const builder::Alternative& row : rows) {
    out.open('{').key("name").text(row.name).key("chosen").number(row.is_chosen ? 1 : 0);
    out.key("label").literal(
        with_remark(both(row.label), row.is_historical ? say(builder::kHistorical) : UserText{}));
    out.key("brief").text(row.ending.brief).key("detail").text(row.ending.detail);
    out.key("tone").text(kPaints[static_cast<std::size_t>(row.ending.tone)].name).key("running").open('[');
    for (const std::vector<bool>& zone : row.ending.running)
      for (const bool runs : zone) out.number(runs ? 1 : 0);
    out.close(']').close('}');
  }
  return out.close(']').close('}').take();
}

}  // namespace netsplit::gui
