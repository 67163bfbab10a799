#include "sim/run/model/model_check.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/run/model/missing_protocols.hpp"
#include "sim/run/model/stack_check.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit {
namespace {

constexpr Text kAfterSetStep{"after this step, {}", "tras este paso, {}"};
constexpr Text kInCommandStep{"in this step, {}", "en este paso, {}"};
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
constexpr Text kSupervisorRestarts{
    "the supervisor restarts a crashed process by itself, so \"for\" has no effect",
    "el supervisor reinicia por su cuenta un proceso caído, así que \"for\" no tiene efecto"};
constexpr Text kSupervisorRestartsHint{"remove \"for\", or remove \"how\" to keep the whole host down",
                                       "quite \"for\", o quite \"how\" para que siga caída toda la máquina"};
constexpr Text kVariantCalledBase{
    "in batches and courses, \"base\" means the scenario without a variant",
    "en los lotes y en los cursos, \"base\" significa el escenario sin variante"};
constexpr Text kVariantCalledBaseHint{"give this variant another name", "dé otro nombre a esta variante"};

/// Beyond this product of `set` steps and groups, a step is checked only against the groups that it changes.
constexpr std::size_t kMostRechecks = 2000;

enum class CheckedFor : std::uint8_t { mistakes, risks };

class ModelCheck {
 public:
  ModelCheck(const Blueprint& blueprint, CheckedFor scope)
      : blueprint_(blueprint), scenario_(blueprint.scenario), scope_(scope) {}

  Problems problems() && {
    const StackCheck check(blueprint_, scenario_);
    for (const Group& group : scenario_.groups)
      for (const StackEntry& entry : group.stack)
        for (const Mismatch& found : findings(group, entry, check))
          add(Mistake::mismatch, warning_of_layer(blueprint_, group, entry, found.what, found.remedy));
    check_sets();
    if (scope_ == CheckedFor::risks) return std::move(problems_);
    for (const Step& step : scenario_.timeline) {
      if (const auto* command = std::get_if<verbs::Do>(&step.verb)) check_command(step, *command, check);
      check_restart(step);
    }
    for (const VariantSpec& variant : scenario_.variants)
      if (variant.name == kBaseVariant)
        add(Mistake::misleading_name, {scenario_.file, variant.place, "/variants/base",
                                       say(kVariantCalledBase), say(kVariantCalledBaseHint)});
    return std::move(problems_);
  }

 private:
  std::vector<Mismatch> findings(const Group& group, const StackEntry& entry, const StackCheck& check) const {
    return scope_ == CheckedFor::mistakes ? check.mismatches(group, entry) : check.risks(group, entry);
  }
  /// Each message comes once: a step does not repeat what was wrong before it.
  void add(Mistake kind, Problem problem, const Step* step = nullptr, const Text& sentence = kInCommandStep) {
    if (!said_.insert(problem.message.en).second) return;
    if (step != nullptr)
      problem = {scenario_.file, step->place, pointer_to("/timeline", step->id.index()),
                 say(sentence, problem.message), problem.hint};
    problem.severity = Severity::warning;
    if (scope_ == CheckedFor::mistakes) {
      if (scenario_.on_purpose.contains(kind)) return;
      problem.severity = Severity::mistake;
      problem.on_purpose = word_of(kind);
    }
    problems_.add(std::move(problem));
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
            add(Mistake::mismatch, warning_of_layer(blueprint_, group, entry, found->what, found->remedy),
                &step);
      }
  }

  /// Finds an "identity" or a "for" without effect.
  void check_restart(const Step& step) {
    const auto* crash = std::get_if<verbs::Crash>(&step.verb);
    const bool ends_process = crash != nullptr && crash->closes_connections;
    if (!ends_process && !renames_nodes(step.verb)) return;
    const NodeRanges nodes = selections_of(step.verb).front().reach();
    const auto has_layer_that = [&](bool ProtocolInfo::* trait) {
      return std::ranges::any_of(scenario_.groups, [&](const Group& group) {
        return !ranges_intersection(nodes, {group.nodes()}).empty() &&
               std::ranges::any_of(group.stack, [&](const StackEntry& e) { return (*e.protocol).*trait; });
      });
    };
    const auto add_idle = [&](const Text& what, const Text& hint) {
      add(Mistake::idle_step, {.message = say(what), .hint = say(hint)}, &step);
    };
    const bool is_supervised = ends_process && has_layer_that(&ProtocolInfo::supervises);
    if (is_supervised && step.lasts) add_idle(kSupervisorRestarts, kSupervisorRestartsHint);
    if (!renames_nodes(step.verb)) return;
    if (is_supervised) add_idle(kPodKeepsName, kPodKeepsNameHint);
    else if (!has_layer_that(&ProtocolInfo::depends_on_name)) add_idle(kNameIgnored, kNameIgnoredHint);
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
      // A bad value that a later step replaces is usually the intended fault, and needs no advice.
      if (scope_ == CheckedFor::risks && last_set_[entry.name] != &step) continue;
      std::vector<Mismatch> found;
      if (scope_ == CheckedFor::mistakes) found = check.sentences(group, entry, entry.protocol->refuse);
      if (found.empty()) found = findings(group, entry, check);
      for (const Mismatch& one : found)
        add(Mistake::mismatch, warning_of_layer(blueprint_, group, entry, one.what, one.remedy), &step,
            kAfterSetStep);
    }
  }

  const Blueprint& blueprint_;
  const Scenario& scenario_;
  CheckedFor scope_;
  Problems problems_;
  std::set<std::string> said_;
  /// By the name of the layer.
  std::map<std::string, const Step*> last_set_;
};

}  // namespace

Problems model_mistakes(const Blueprint& blueprint) {
  return ModelCheck(blueprint, CheckedFor::mistakes).problems();
}

Problems risky_settings(const Blueprint& blueprint) {
  Problems problems = ModelCheck(blueprint, CheckedFor::risks).problems();
  advise_counterparts(blueprint, problems);
  return problems;
}

Problems advice_for(const Blueprint& blueprint) {
  return blueprint.scenario.on_purpose.contains(Mistake::risky_setting) ? Problems{}
                                                                        : risky_settings(blueprint);
}

}  // namespace netsplit
