#include "sim/run/untested.hpp"

#include <algorithm>
#include <optional>
#include <set>

#include "sim/check/final_state.hpp"
#include "sim/run/formation.hpp"
#include "sim/scenario/node_states.hpp"
#include "sim/scenario/systems.hpp"
#include "sim/scenario/verbs.hpp"

namespace netsplit {
namespace {

constexpr Drop kConfiguredDrops[] = {Drop::no_port, Drop::too_big, Drop::unknown_format, Drop::no_route};

/// Whether a step may have caused such drops, or the scenario expects a failure.
bool may_be_intended(Drop drop, const Simulation& simulation) {
  const Scenario& scenario = simulation.blueprint().scenario;
  if (drop == Drop::no_port) return false;
  if (drop == Drop::no_route) return simulation.counters().topology_changes != 0;
  const auto causes_it = [drop](const Step& step) {
    const auto* set = std::get_if<verbs::Set>(&step.verb);
    return (set != nullptr && set->format) || (drop == Drop::too_big && has_own_key(step.verb, "mtu"));
  };
  return std::ranges::any_of(scenario.timeline, causes_it) ||
         std::ranges::any_of(scenario.expectations,
                             [](const ExpectationSpec& spec) { return !spec.fails.empty(); });
}

/// The unconnected systems of a scenario, each named by its first group.
class SeparateSystems {
 public:
  explicit SeparateSystems(const Blueprint& blueprint)
      : blueprint_(blueprint), roots_(connected_groups(blueprint.scenario)) {}

  using Set = std::set<std::size_t>;

  Set of(const NodeSet& nodes) const {
    Set systems;
    for (const NodeId node : nodes) systems.insert(roots_[blueprint_.group_of[node.index()].index()]);
    return systems;
  }

  /// The systems in which the step stops a node, or separates two.
  Set struck_by(const ResolvedStep& step) const {
    Set systems = of(step.nodes);
    for (const PairRule& pairs : step.pairs) {
      const Set targets = of(pairs.to);
      for (const std::size_t system : of(pairs.from))
        if (targets.contains(system)) systems.insert(system);
    }
    return systems;
  }

  /// The time in which the slowest stack of the system reacts once, and shows that in its fields.
  Duration reaction_in(std::size_t system) const {
    Duration longest{0};
    for (std::size_t g = 0; g < roots_.size(); ++g) {
      if (roots_[g] != system) continue;
      const Group& group = blueprint_.scenario.groups[g];
      Duration sum{0};
      for (const StackEntry& entry : group.stack)
        if (const auto reaction = reaction_of(entry, group, blueprint_.seed)) {
          sum = std::min(sum + std::min(reaction->within, kLongestDraw), kLongestDraw);
          for (const Reaction::Shown& shown : reaction->shown) longest = std::max(longest, sum + shown.later);
        }
      longest = std::max(longest, sum);
    }
    return longest;
  }

  /// Whether the claim reads anything of these systems.
  bool is_read(const Set& systems, const Watch& watch) const {
    bool reads = false;
    const auto note = [&](NodeId node) { reads = reads || systems.contains(*of({node}).begin()); };
    const auto look = [&](const Operand& operand, const facts::Quantified*) {
      const auto nodes = nodes_read_by(operand);
      reads = reads || !nodes;
      for (const NodeRange& range : nodes.value_or(NodeRanges{}))
        for (NodeId node = range.first; node.value < range.end(); node = NodeId{group_of(node).nodes().end()})
          note(node);
    };
    walk(watch.claim, look, [](const facts::Quantified&) {});
    return reads;
  }

 private:
  const Group& group_of(NodeId node) const {
    return blueprint_.scenario.groups[blueprint_.group_of[node.index()].index()];
  }

  /// Nothing: the operand concerns the whole run.
  std::optional<NodeRanges> nodes_read_by(const Operand& operand) const {
    const Vocabulary& vocabulary = *blueprint_.expectations->vocabulary;
    NodeRanges nodes;
    const auto add_places = [&](const std::vector<operands::ItsField::Place>& places) {
      for (const operands::ItsField::Place& place : places) nodes.push_back(place.nodes);
    };
    if (const auto* field = std::get_if<operands::NodeField>(&operand.source))
      nodes.push_back({field->node, 1});
    if (const auto* its = std::get_if<operands::ItsField>(&operand.source)) add_places(its->places);
    if (const auto* distinct = std::get_if<operands::Distinct>(&operand.source)) add_places(distinct->places);
    if (const auto* count = std::get_if<operands::MarkCount>(&operand.source))
      for (const MarkRef& mark : count->marks)
        nodes.push_back({blueprint_.wiring->layers[mark.layer.index()].first, 1});
    if (const auto* value = std::get_if<operands::MetricValue>(&operand.source))
      return vocabulary.nodes_behind(value->metric);
    if (const auto* statistic = std::get_if<operands::MetricStatistic>(&operand.source))
      return vocabulary.nodes_behind(statistic->metric);
    return nodes;
  }

  const Blueprint& blueprint_;
  std::vector<std::size_t> roots_;
};

/// Whether only a timeout tells the other nodes of this step.
bool needs_timeout(const Verb& verb) {
  const VerbEffect effect = effect_of(verb);
  return effect == VerbEffect::cuts_links || effect == VerbEffect::holds_messages ||
         effect == VerbEffect::stops_nodes || effect == VerbEffect::pauses_nodes;
}

/// The systems that may not have reacted by the end of the run.
SeparateSystems::Set still_reacting(const SeparateSystems& systems, const ResolvedStep& step, SimTime begin,
                                    SimTime end) {
  SeparateSystems::Set struck = systems.struck_by(step);
  std::erase_if(struck, [&](std::size_t system) { return systems.reaction_in(system) <= end - begin; });
  return struck;
}

ResolvedStep resolved_step(FaultId fault, const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  return fault.index() < blueprint.steps.size() ? resolved_at(fault, 0, blueprint)
                                                : simulation.resolved(fault);
}

/// Invariant: it only takes passes back. A failure stays a failure, whatever mistake the run has.
class UntestedPasses {
 public:
  explicit UntestedPasses(const Simulation& simulation)
      : simulation_(simulation), blueprint_(simulation.blueprint()), scenario_(blueprint_.scenario) {}

  std::vector<Untested> all() {
    std::vector<Untested> found;
    const std::vector<Judgement>& judgements = simulation_.judge().judgements();
    for (std::size_t e = 0; e < std::min(judgements.size(), scenario_.expectations.size()); ++e) {
      const ExpectationSpec& spec = scenario_.expectations[e];
      if (judgements[e].verdict != Verdict::held || spec.is_option) continue;
      auto one = of_invariant(e);
      if (!one && !spec.is_invariant) one = of_expectation(e);
      if (one) found.push_back(*one);
    }
    return found;
  }

 private:
  bool is_meant(Mistake mistake) const { return scenario_.on_purpose.contains(mistake); }
  const SeparateSystems& systems() { return systems_ ? *systems_ : systems_.emplace(blueprint_); }

  std::optional<Untested> of_invariant(std::size_t e) const {
    const ExpectationSpec& spec = scenario_.expectations[e];
    const LayerId layer = declaring_layer(spec, blueprint_);
    if (layer == kNoLayer || is_meant(Mistake::idle_invariant)) return {};
    const Vocabulary& vocabulary = *blueprint_.expectations->vocabulary;
    const ProtocolInstance& instance = vocabulary.instance_of(layer);
    const Invariant& invariant =
        *std::ranges::find(instance.protocol->invariants, spec.name, &Invariant::name);
    if (invariant.tested_by.empty()) return {};
    std::int64_t marks = 0;
    for (const auto& [mark, tally] : simulation_.tallies())
      if (&vocabulary.instance_of(mark.layer) == &instance &&
          instance.protocol->marks[mark.mark].name == invariant.tested_by)
        marks += static_cast<std::int64_t>(tally.count);
    if (marks >= (invariant.needs_all_nodes ? size_of(instance.nodes) : 1)) return {};
    return Untested{e, Mistake::idle_invariant};
  }

  bool counts_hidden_writes(const Watch& watch) {
    bool counts = false;
    const auto look = [&](const Operand& operand, const facts::Quantified*) {
      const auto* const value = std::get_if<operands::MetricValue>(&operand.source);
      counts =
          counts || (value != nullptr && blueprint_.expectations->vocabulary->metrics()[value->metric].role ==
                                             MetricRole::missing_writes);
    };
    walk(watch.claim, look, [](const facts::Quantified&) {});
    const auto hides = [](const StackEntry& entry) { return hides_writes(*entry.protocol); };
    return counts && std::ranges::any_of(scenario_.groups, [&](const Group& group) {
             return std::ranges::any_of(group.stack, hides) &&
                    systems().is_read(systems().of({group.first}), watch);
           });
  }

  std::optional<Untested> of_expectation(std::size_t e) {
    const Expectations& plan = simulation_.judge().plan();
    const Expectation& expectation = plan.expectations[e];
    const Watch& watch = plan.watches[expectation.watch];
    if (!has_looked_at_cluster_) late_ = late_cluster(simulation_);
    has_looked_at_cluster_ = true;
    const bool is_late = late_ && systems().is_read(systems().of(late_->nodes), watch);
    if (is_late && late_->fault == kNoFault) return Untested{e, Mistake::unformed_cluster};
    if (!is_meant(Mistake::hidden_writes) && counts_hidden_writes(watch))
      return Untested{e, Mistake::hidden_writes};
    // Storms and the repeated runs of an explanation choose their faults themselves.
    if (expectation.whatever_faults_did) return {};
    if (is_late && systems().is_read(systems().struck_by(resolved_step(late_->fault, simulation_)), watch))
      return Untested{e, Mistake::early_fault, late_->fault};
    if (!idle_link_rules(simulation_).empty()) return Untested{e, Mistake::idle_link_rule};
    if (std::ranges::any_of(kConfiguredDrops,
                            [&](Drop drop) { return has_undeliverable(simulation_, drop); }))
      return Untested{e, Mistake::undeliverable};
    for (const Oddities::Limit& met : simulation_.oddities().limits)
      if (!is_meant(Mistake::model_limit) && systems().is_read(systems().of({met.node}), watch))
        return Untested{e, Mistake::model_limit};
    const bool lasts_to_the_end =
        !expectation.window.ends_before_the_run() && (expectation.mode == ExpectationSpec::Mode::never ||
                                                      expectation.mode == ExpectationSpec::Mode::always);
    if (!lasts_to_the_end || is_meant(Mistake::short_run)) return {};
    for (const Receipt& receipt : simulation_.receipts()) {
      if (receipt.begun != 1 || receipt.last_end != kForever ||
          !needs_timeout(simulation_.step_of(receipt.fault).verb))
        continue;
      const SeparateSystems::Set reacting = still_reacting(
          systems(), resolved_step(receipt.fault, simulation_), receipt.first_begin, blueprint_.end());
      if (!reacting.empty() && systems().is_read(reacting, watch))
        return Untested{e, Mistake::short_run, receipt.fault};
    }
    return {};
  }

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const Scenario& scenario_;
  std::optional<SeparateSystems> systems_;
  std::optional<LateCluster> late_;
  bool has_looked_at_cluster_ = false;
};

}  // namespace

LayerId declaring_layer(const ExpectationSpec& spec, const Blueprint& blueprint) {
  if (spec.is_invariant) return spec.instance;
  for (std::size_t layer = 0; layer < blueprint.protocols.size(); ++layer)
    if (has_name(blueprint.protocols[layer]->invariants, spec.name))
      return LayerId{static_cast<std::uint16_t>(layer)};
  return kNoLayer;
}

std::vector<Untested> untested_passes(const Simulation& simulation) {
  return UntestedPasses(simulation).all();
}

bool Simulation::concerns(FaultId fault, std::size_t expectation) const {
  if (blueprint().scenario.groups.size() == 1) return true;
  const SeparateSystems systems(blueprint());
  SeparateSystems::Set struck = systems.struck_by(resolved_step(fault, *this));
  // A step that selects nodes by their state may have found none.
  if (const Step& step = step_of(fault); struck.empty())
    for (const NodeSelection& selection : selections_of(step.verb))
      struck.merge(systems.of(nodes_of(selection.reach())));
  const Expectations& plan = judge().plan();
  return struck.empty() || systems.is_read(struck, plan.watches[plan.expectations[expectation].watch]);
}

std::vector<std::size_t> idle_link_rules(const Simulation& simulation) {
  const Scenario& scenario = simulation.blueprint().scenario;
  if (scenario.network.links.empty() || scenario.on_purpose.contains(Mistake::idle_link_rule)) return {};
  const std::vector<bool> is_used = simulation.network().used_rules();
  std::set<std::size_t> used;
  for (std::size_t rule = 0; rule < is_used.size(); ++rule)
    if (is_used[rule]) used.insert(simulation.blueprint().links->rules()[rule].origin);
  std::vector<std::size_t> idle;
  // A topology file describes a whole network, of which a scenario may use a part.
  for (std::size_t rule = 0; rule < scenario.network.links.size(); ++rule)
    if (!used.contains(rule) && !scenario.network.links[rule].is_from_topology) idle.push_back(rule);
  return idle;
}

bool has_undeliverable(const Simulation& simulation, Drop drop) {
  return simulation.oddities().first_dropped[static_cast<std::size_t>(drop)] &&
         !may_be_intended(drop, simulation) &&
         !simulation.blueprint().scenario.on_purpose.contains(Mistake::undeliverable);
}

bool may_end_before_reaction(const Blueprint& blueprint) {
  const Scenario& scenario = blueprint.scenario;
  if (scenario.on_purpose.contains(Mistake::short_run)) return false;
  const SeparateSystems systems(blueprint);
  const auto is_undone = [&](SimTime begin) {
    return std::ranges::any_of(scenario.timeline, [&](const Step& step) {
      const VerbEffect effect = effect_of(step.verb);
      return (effect == VerbEffect::restores_links || effect == VerbEffect::restarts_nodes ||
              effect == VerbEffect::resumes_nodes) &&
             (step.moment.kind != Moment::Kind::at || blueprint.steps[step.id.index()].at >= begin);
    });
  };
  return std::ranges::any_of(scenario.timeline, [&](const Step& step) {
    const ResolvedStep& resolved = blueprint.steps[step.id.index()];
    if (step.moment.kind != Moment::Kind::at || !needs_timeout(step.verb) ||
        (step.lasts && *step.lasts <= blueprint.end() - resolved.at))
      return false;
    return !still_reacting(systems, resolved, resolved.at, blueprint.end()).empty() &&
           !is_undone(resolved.at);
  });
}

}  // namespace netsplit
