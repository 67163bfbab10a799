#include "sim/run/formation.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/scenario/verbs.hpp"

namespace netsplit {
namespace {

constexpr Duration kLookEvery = std::chrono::milliseconds{100};

/// The first step that stopped a member, or a link between members. Null if there is none.
const Receipt* first_fault_of(const NodeSet& members, const Simulation& simulation) {
  const auto has_member = [&](const NodeSet& nodes) { return !set_intersection(nodes, members).empty(); };
  const auto joins_members = [&](const PairRule& pairs) {
    return has_member(pairs.from) && has_member(pairs.to);
  };
  const Receipt* first = nullptr;
  for (const Receipt& receipt : simulation.receipts()) {
    if (!receipt.touched() || !stops_nodes_or_links(simulation.step_of(receipt.fault).verb)) continue;
    if (first != nullptr && first->first_begin <= receipt.first_begin) continue;
    if (has_member(receipt.nodes) ||
        std::ranges::any_of(simulation.resolved(receipt.fault).pairs, joins_members))
      first = &receipt;
  }
  return first;
}

}  // namespace

bool stops_nodes_or_links(const Verb& verb) {
  switch (effect_of(verb)) {
    case VerbEffect::cuts_links:
    case VerbEffect::holds_messages:
    case VerbEffect::stops_nodes:
    case VerbEffect::churns_nodes:
    case VerbEffect::reboots_nodes:
    case VerbEffect::removes_nodes:
    case VerbEffect::pauses_nodes: return true;
    case VerbEffect::impairs_links:
    case VerbEffect::varies_links:
    case VerbEffect::resets_connections:
    case VerbEffect::taps_links:
    case VerbEffect::restores_links:
    case VerbEffect::slows_nodes:
    case VerbEffect::skews_clocks:
    case VerbEffect::restarts_nodes:
    case VerbEffect::adds_nodes:
    case VerbEffect::resumes_nodes:
    case VerbEffect::sets_parameters:
    case VerbEffect::gives_commands: break;
  }
  return false;
}

Formation::Formation(const Blueprint& blueprint) : blueprint_(blueprint) {
  for (std::size_t layer = 0; layer < blueprint.protocols.size(); ++layer) {
    const ProtocolInfo& protocol = *blueprint.protocols[layer];
    const Group& group = blueprint.scenario.groups[blueprint.wiring->layers[layer].group.index()];
    const auto field =
        std::ranges::find(protocol.observations, protocol.formed.field, &ObservationInfo::name);
    if (group.absent || field == protocol.observations.end()) continue;
    for (std::uint32_t i = 0; i < group.count; ++i)
      starting_[NodeId{group.first.value + i}] = {
          LayerId{static_cast<std::uint16_t>(layer)},
          static_cast<std::uint16_t>(field - protocol.observations.begin())};
  }
}

NodeSet Formation::starting() const {
  NodeSet nodes;
  for (const auto& [node, field] : starting_) nodes.push_back(node);
  return nodes;
}

bool Formation::is_complete_in(const Simulation& simulation) const {
  return std::ranges::all_of(starting_, [&](const auto& member) {
    return simulation.object(member.first, member.second.layer) != nullptr &&
           has_formed(simulation, member.first, member.second);
  });
}

bool Formation::run_until(SimTime end) {
  try {
    while (!starting_.empty() && now_ < end)
      advance(std::min(end, now_ + std::max(kLookEvery, (now_ - kStart) / 100)));
  } catch (const CheckFailed&) {
    starting_.clear();
  }
  return starting_.empty();
}

Duration Formation::safe_time() const {
  constexpr Duration kRound = std::chrono::seconds{5};
  return ((now_ - kStart) * 6 / 5 / kRound + 1) * kRound;
}

/// A layer that does not run, as in a pod that is off, takes no part.
bool Formation::has_formed(const Simulation& simulation, NodeId node, FieldRef field) const {
  return simulation.object(node, field.layer) == nullptr ||
         simulation.read(node, field).word == blueprint_.protocols[field.layer.index()]->formed.word;
}

void Formation::advance(SimTime until) {
  if (!calm_) {
    auto blueprint = to_change(blueprint_);
    for (const Step& step : blueprint->scenario.timeline)
      if (stops_nodes_or_links(step.verb)) blueprint->steps[step.id.index()].acts = false;
    // Otherwise the end of this run would repeat its start again.
    blueprint->scenario.on_purpose.insert({Mistake::unformed_cluster, Mistake::early_fault});
    calm_ = std::make_unique<Simulation>(blueprint);
  }
  now_ = until;
  while (calm_->run(~std::uint64_t{0}, until) == Simulation::State::running && calm_->now() < until) {
  }
  std::erase_if(starting_,
                [this](const auto& member) { return has_formed(*calm_, member.first, member.second); });
}

std::optional<LateCluster> late_cluster(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  const std::set<Mistake>& meant = blueprint.scenario.on_purpose;
  if (meant.contains(Mistake::unformed_cluster)) return {};
  Formation formation(blueprint);
  const Receipt* const fault = first_fault_of(formation.starting(), simulation);
  const SimTime due = fault == nullptr ? blueprint.end() : fault->first_begin;
  if (simulation.oddities().formed_by <= due || (fault == nullptr && formation.is_complete_in(simulation)) ||
      formation.run_until(due))
    return {};
  LateCluster late{.nodes = formation.starting(), .protocol = &formation.protocol()};
  if (fault == nullptr || !formation.run_until(blueprint.end())) {
    late.nodes = formation.starting();
    return late;
  }
  if (meant.contains(Mistake::early_fault)) return {};
  late.fault = fault->fault;
  late.safe_time = formation.safe_time();
  return late;
}

}  // namespace netsplit
