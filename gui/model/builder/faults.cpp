#include "gui/model/builder/faults.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "gui/model/builder/repair.hpp"
#include "gui/model/edit/draft.hpp"
#include "sim/base/say.hpp"
#include "sim/hunt/edit/node_text.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Duration kDrawnFaultLasts = std::chrono::seconds{60};
constexpr Text kCutNeedsSides{"a cut needs nodes on both sides", "un corte necesita nodos a ambos lados"};
constexpr Text kLabelCutOff{"{} cut off", "corte: {}"};
constexpr Text kLabelZone{"zone {}", "zona {}"};

Duration in_whole_seconds(Duration time) {
  return time < std::chrono::seconds{1} ? time : time - time % std::chrono::seconds{1};
}

}  // namespace

std::vector<FaultId> faults_of(const Blueprint& blueprint) {
  std::vector<FaultId> faults;
  for (const Step& step : blueprint.scenario.timeline)
    if (traits_of(step.verb).role == VerbRole::fault && !is_ruled_out(step.id, blueprint))
      faults.push_back(step.id);
  return faults;
}

Period period_from(SimTime begin, const Blueprint& blueprint) {
  const SimTime end = begin + in_whole_seconds(std::min(kDrawnFaultLasts, blueprint.scenario.length / 3));
  return {begin, end < blueprint.end() ? end : kForever};
}

Period period_at(SimTime playhead, const Blueprint& blueprint) {
  const Duration length = blueprint.scenario.length, at = playhead - kStart;
  return period_from(
      kStart + in_whole_seconds(at < length / 100 || at > length - length / 20 ? length / 6 : at), blueprint);
}

Period period_in_place_of(FaultId replaced, SimTime playhead, const Blueprint& blueprint) {
  const Period usual = period_at(playhead, blueprint);
  const Step& step = blueprint.step(replaced);
  if (step.lasts) return {usual.begin, usual.begin + *step.lasts};
  // Another kind of step may be its repair.
  const bool is_endless =
      traits_of(step.verb).undo != Undo::nothing && faults_of(blueprint).size() == blueprint.steps.size();
  return is_endless ? Period{usual.begin} : usual;
}

std::string target_text(const NodeSet& nodes, const Blueprint& blueprint) {
  std::map<std::string, NodeSet> places;
  for (const Group& group : blueprint.scenario.groups)
    for (const NodeId node : nodes_of({group.nodes()})) {
      if (!group.zone.empty()) places["zone " + group.zone].push_back(node);
      if (!group.hosts.empty()) places["host " + blueprint.host_of[node.index()]].push_back(node);
    }
  for (const auto& [name, inside] : places)
    if (inside == nodes) return name;
  return hunt::text_of_nodes(nodes, blueprint.scenario);
}

std::string sides_text(const NodeSet& side, const Blueprint& blueprint) {
  const NodeSet rest =
      set_difference(nodes_of({NodeRange{NodeId{0}, blueprint.scenario.node_count()}}), side);
  if (side.empty() || rest.empty()) throw BadInput("--cut", say(kCutNeedsSides));
  return target_text(side.size() <= rest.size() ? side : rest, blueprint) + " | rest";
}

std::string links_text(const NodeSet& nodes, const NodeSet& peers, const Blueprint& blueprint) {
  const auto end_text = [&](const NodeSet& end) {
    return end.size() == 1 ? blueprint.node_name(end.front()) : "{" + target_text(end, blueprint) + "}";
  };
  return end_text(nodes) + " - " + end_text(peers);
}

Json fault_step(std::string_view verb, const NodeSet& nodes, Period period, const Blueprint& blueprint) {
  const VerbInfo& info = *find_verb(verb);
  Json step = json_or_text(info.example);
  step.add("at", time_in_file(period.begin));
  hunt::drop(step, "for");
  std::string target = verb == "split" ? sides_text(nodes, blueprint) : target_text(nodes, blueprint);
  if ((verb == "cut" || verb == "reset") && nodes.size() == 2)
    target = blueprint.node_name(nodes[0]) + " - " + blueprint.node_name(nodes[1]);
  if (info.argument == KeyKind::fault) target = "all";
  step.add(std::string(step.find("on") != nullptr ? "on" : verb), target);
  // The example's loss is too small to see.
  if (verb == "degrade") step.add("loss", "30%");
  if (!info.undone_by.empty() && period.end != kForever)
    step.add("for", time_in_file(period.end - period.begin));
  return step;
}

UserText fault_label(FaultId fault, const Blueprint& blueprint) {
  const Step& step = blueprint.step(fault);
  const auto& sides = blueprint.steps[fault.index()].sides;
  // Its scope already says "10 times slower".
  if (effect_of(step.verb) == VerbEffect::slows_nodes) return fault_scope(fault, blueprint);
  if (word_of(step.verb) != "split" || sides.size() != 2 || selects_by_state(step.verb) ||
      rejects_packets(step.verb))
    return joined(say(find_verb(word_of(step.verb))->noun), " · ", fault_scope(fault, blueprint));
  const std::string side = target_text(sides.front(), blueprint);
  return say(kLabelCutOff,
             side.starts_with("zone ") ? say(kLabelZone, side.substr(side.find(' ') + 1)) : both(side));
}

void replace_faults(Json& tree, const Blueprint& before, Json step) {
  const auto& steps = before.scenario.timeline;
  for (auto old = steps.rbegin(); old != steps.rend(); ++old) {
    if (traits_of(old->verb).role == VerbRole::operation) continue;
    if (old->named && word_of(old->verb) == hunt::verb_of(step)) step.add("name", old->name);
    remove_step(tree, old->id);
  }
  const Json added = step;
  add_step(tree, std::move(step));
  drop_broken(tree, before);
  // If the new step itself is wrong, the caller must see its error.
  if (!std::ranges::contains(tree["timeline"].items(), added)) add_step(tree, added);
}

void drop_step(Json& tree, FaultId step, const Blueprint& before) {
  remove_step(tree, step);
  drop_broken(tree, before);
}

std::vector<FaultId> written_faults(const Blueprint& blueprint) {
  std::vector<FaultId> faults = faults_of(blueprint);
  // An intruder cannot be switched off: its chance applies to each message.
  std::erase_if(faults, [&](FaultId fault) {
    return is_by_hand(fault, blueprint) || word_of(blueprint.step(fault).verb) == "intrude";
  });
  return faults;
}

void switch_off_written_faults(Json& tree, const Blueprint& before) {
  for (const FaultId fault : written_faults(before)) rule_out_step(tree, fault);
}

void set_period(Json& tree, FaultId fault, Period before, Period after) {
  if (after.begin != before.begin) move_step(tree, fault, after.begin, {}, before.begin);
  Json& step = tree["timeline"].items()[fault.index()];
  if (after.end == kForever || find_verb(hunt::verb_of(step))->undone_by.empty()) hunt::drop(step, "for");
  else step.add("for", time_in_file(after.end - after.begin));
}

}  // namespace netsplit::gui::builder
