#include "sim/report/warnings/model_check.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/report/warnings/missing_protocols.hpp"
#include "sim/report/warnings/stack_check.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/words/fault_text.hpp"

namespace netsplit {
namespace {

constexpr Text kAfterSetStep{"after the step «{0}», {1}", "tras el paso «{0}», {1}"};
constexpr Text kInCommandStep{"in the step «{0}», {1}", "en el paso «{0}», {1}"};
constexpr Text kNameIgnored{
    "no protocol of these nodes models a change of name, so they return as the same members",
    "ningún protocolo de estos nodos modela un cambio de nombre, así que vuelven como los mismos miembros"};
constexpr Text kNameIgnoredHint{
    "the real system may treat them as strangers. For an address that the others do not know, use the step \"move\"",
    "el sistema real puede tratarlos como extraños. Para una dirección que los demás no conocen, use el paso \"move\""};
constexpr Text kPodKeepsName{
    "a pod restarts its process under the same name, so \"identity\" has no effect there",
    "un pod reinicia su proceso con el mismo nombre, así que \"identity\" no tiene efecto en él"};
constexpr Text kPodKeepsNameHint{"to replace the whole pod, remove \"how\"",
                                 "para sustituir el pod entero, quite \"how\""};
constexpr Text kVariantCalledBase{
    "in batches and courses, \"base\" means the scenario without a variant",
    "en los lotes y en los cursos, \"base\" significa el escenario sin variante"};
constexpr Text kVariantCalledBaseHint{"give this variant another name", "dé otro nombre a esta variante"};

/// Beyond this product of `set` steps and groups, a step is checked only against the groups that it changes.
constexpr std::size_t kMostRechecks = 2000;

class ModelCheck {
 public:
  ModelCheck(const Blueprint& blueprint, ModelCheckScope scope)
      : blueprint_(blueprint), scenario_(blueprint.scenario), scope_(scope) {}

  Problems problems() && {
    const StackCheck check(blueprint_, scenario_);
    for (const Group& group : scenario_.groups)
      for (const StackEntry& entry : group.stack)
        for (const Mismatch& found : findings(group, entry, check))
          add(warning_of_layer(blueprint_, group, entry, found.what, found.remedy));
    for (const Step& step : scenario_.timeline) {
      if (const auto* command = std::get_if<verbs::Do>(&step.verb)) check_command(step, *command, check);
      if (renames_nodes(step.verb)) check_new_names(step);
    }
    check_sets();
    for (const VariantSpec& variant : scenario_.variants)
      if (variant.name == kBaseVariant)
        add({scenario_.file, variant.place, "/variants/base", say(kVariantCalledBase),
             say(kVariantCalledBaseHint), Severity::warning});
    return std::move(problems_);
  }

 private:
  std::vector<Mismatch> findings(const Group& group, const StackEntry& entry, const StackCheck& check) const {
    std::vector<Mismatch> found = check.mismatches(group, entry);
    if (scope_ == ModelCheckScope::with_advice)
      for (Mismatch& advice : check.sentences(group, entry, entry.protocol->advise))
        found.push_back(std::move(advice));
    return found;
  }
  void add(Problem problem) {
    if (said_.insert(problem.message.en).second) problems_.add(std::move(problem));
  }
  void add(const Step& step, const Text& sentence, const Problem& problem) {
    if (!said_.insert(problem.message.en).second) return;
    problems_.add({scenario_.file, step.place, pointer_to("/timeline", step.id.index()),
                   say(sentence, fault_title(step.id, blueprint_), problem.message), problem.hint,
                   Severity::warning});
  }
  const ResolvedStep& resolved(const Step& step) const { return blueprint_.steps[step.id.index()]; }

  /// The first node of the group on which the step acts, or kNobody.
  NodeId first_node_in(const Group& group, const Step& step) const {
    const NodeSet& nodes = resolved(step).nodes;
    const auto first = std::lower_bound(nodes.begin(), nodes.end(), group.first);
    return first != nodes.end() && first->value < group.nodes().end() ? *first : kNobody;
  }

  void check_command(const Step& step, const verbs::Do& command, const StackCheck& check) {
    if (!command.arguments.empty()) return;
    for (const Group& group : scenario_.groups)
      for (const StackEntry& entry : group.stack) {
        if (entry.name != command.layer || first_node_in(group, step) == kNobody) continue;
        for (const NamedNodes& named :
             named_nodes(entry.protocol->commands[command.command].fields, command.values, blueprint_.seed))
          if (const auto found = check.wrong_nodes(*entry.protocol, named))
            add(step, kInCommandStep, warning_of_layer(blueprint_, group, entry, found->what, found->remedy));
      }
  }

  void check_new_names(const Step& step) {
    const NodeRanges nodes = selections_of(step.verb).front().reach();
    const auto has_layer_that = [&](bool ProtocolInfo::* trait) {
      return std::ranges::any_of(scenario_.groups, [&](const Group& group) {
        return !ranges_intersection(nodes, {group.nodes()}).empty() &&
               std::ranges::any_of(group.stack, [&](const StackEntry& e) { return (*e.protocol).*trait; });
      });
    };
    const auto* crash = std::get_if<verbs::Crash>(&step.verb);
    if (crash != nullptr && crash->closes_connections && has_layer_that(&ProtocolInfo::supervises))
      add(step, kInCommandStep, {.message = say(kPodKeepsName), .hint = say(kPodKeepsNameHint)});
    else if (!has_layer_that(&ProtocolInfo::depends_on_name))
      add(step, kInCommandStep, {.message = say(kNameIgnored), .hint = say(kNameIgnoredHint)});
  }

  /// The steps that set a parameter, in the order of time. Those that wait for an event come last.
  std::vector<const Step*> set_steps() const {
    std::vector<const Step*> steps;
    for (const Step& step : scenario_.timeline)
      if (const auto* set = std::get_if<verbs::Set>(&step.verb); set != nullptr && !set->format)
        steps.push_back(&step);
    std::stable_sort(steps.begin(), steps.end(),
                     [this](const Step* a, const Step* b) { return time_of(*a) < time_of(*b); });
    return steps;
  }
  SimTime time_of(const Step& step) const {
    return step.moment.kind == Moment::Kind::at ? resolved(step).at : kForever;
  }

  /// Gives the group the parameters that one of its nodes has after these steps.
  void configure(Group& group, NodeId node, const std::vector<const Step*>& steps) const {
    group.stack = scenario_.groups[blueprint_.group_of[node.index()].index()].stack;
    for (const Step* step : steps)
      for (StackEntry& entry : group.stack) {
        const auto& set = std::get<verbs::Set>(step->verb);
        if (entry.name != set.layer || !contains(resolved(*step).nodes, node)) continue;
        std::erase_if(entry.parameters, [&](const auto& given) { return given.first == set.field; });
        entry.parameters.emplace_back(set.field, set.value);
      }
  }

  /// Adds a step to those whose values are in force, and applies it.
  void apply(const Step& step, std::vector<const Step*>& in_force, Scenario& changed) const {
    std::erase_if(in_force, [&](const Step* old) {
      const auto &was = std::get<verbs::Set>(old->verb), &is = std::get<verbs::Set>(step.verb);
      return was.layer == is.layer && was.field == is.field && resolved(*old).nodes == resolved(step).nodes;
    });
    in_force.push_back(&step);
    for (Group& group : changed.groups)
      if (const NodeId node = first_node_in(group, step); node != kNobody) configure(group, node, in_force);
  }

  void check_sets() {
    const std::vector<const Step*> steps = set_steps();
    if (steps.empty()) return;
    const bool checks_all = steps.size() * scenario_.groups.size() <= kMostRechecks;
    for (const Step* step : steps) last_set_[std::get<verbs::Set>(step->verb).layer] = step;
    Scenario changed = scenario_;
    std::vector<const Step*> in_force;
    auto next = steps.begin();
    for (const Step* step : steps) {
      // Steps of one instant may only fit together.
      for (; next != steps.end() &&
             (*next == step || (time_of(**next) == time_of(*step) && time_of(*step) != kForever));
           ++next)
        apply(**next, in_force, changed);
      for (Group& group : changed.groups)
        if (const NodeId node = first_node_in(group, *step); node != kNobody)
          configure(group, node, in_force);
      const StackCheck check(blueprint_, changed);
      for (const Group& group : changed.groups)
        if (first_node_in(group, *step) != kNobody || (checks_all && *std::prev(next) == step))
          recheck(*step, group, check);
    }
  }

  void recheck(const Step& step, const Group& group, const StackCheck& check) {
    for (const StackEntry& entry : group.stack) {
      std::vector<Mismatch> found = check.sentences(group, entry, entry.protocol->refuse);
      // A bad value that a later step replaces is usually the intended fault, and needs no advice.
      if (found.empty())
        found =
            last_set_[entry.name] == &step ? findings(group, entry, check) : check.mismatches(group, entry);
      for (const Mismatch& one : found)
        add(step, kAfterSetStep, warning_of_layer(blueprint_, group, entry, one.what, one.remedy));
    }
  }

  const Blueprint& blueprint_;
  const Scenario& scenario_;
  ModelCheckScope scope_;
  Problems problems_;
  std::set<std::string> said_;
  /// By the name of the layer.
  std::map<std::string, const Step*> last_set_;
};

}  // namespace

Problems check_model(const Blueprint& blueprint, ModelCheckScope scope) {
  return ModelCheck(blueprint, scope).problems();
}

}  // namespace netsplit
