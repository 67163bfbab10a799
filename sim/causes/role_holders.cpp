#include "sim/causes/role_holders.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/node/withheld.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kDecidersAreDown{"{0} {1:decides|decide} on “{2}”, and {1:it does not run|none of them runs}",
                                "{0} {1:decide|deciden} sobre «{2}», y {1:no|ninguno} está en marcha"};
constexpr Text kHasRole{"{0} has the role “{1}”", "{0} tiene el papel «{1}»"};

}  // namespace

RoleHolders::RoleHolders(const Simulation& simulation, const Story& story, const WantedStates& wanted)
    : simulation_(simulation), blueprint_(simulation.blueprint()), story_(story), wanted_(wanted) {}

bool RoleHolders::runs(NodeId node, const ProtocolInfo& protocol) const {
  return std::ranges::any_of(blueprint_.scenario.groups[blueprint_.group_of[node.index()].index()].stack,
                             [&](const StackEntry& entry) { return entry.protocol->name == protocol.name; });
}

bool RoleHolders::has_role(NodeId node, const std::string& role, SimTime time) const {
  if (!story_.lanes().watches()) return false;
  const FieldRef flag = story_.lanes().flag(blueprint_.group_of[node.index()]).field;
  if (flag.layer == kNoLayer || story_.lanes().at(node, time) != LaneState::on) return false;
  const ProtocolInfo& protocol = *blueprint_.protocols[flag.layer.index()];
  return protocol.observations[flag.index].name == role && is_exclusive_role(protocol, role) &&
         runs(wanted_.nodes_of_state(role).front(), protocol);
}

LaneLog::Change RoleHolders::last_change(NodeId node, SimTime time) const {
  LaneLog::Change last;
  for (const LaneLog::Change& change : story_.lanes().changes(node))
    if (change.at <= time) last = change;
  return last;
}

const Trouble* RoleHolders::trouble_at(NodeId node, SimTime time) const {
  const Trouble* const trouble = story_.trouble_of(node, time, time);
  return trouble != nullptr && trouble->end > time ? trouble : nullptr;
}

UserText RoleHolders::listed(const NodeSet& nodes) const {
  if (nodes.size() == 1) return name_in_sentence(nodes.front(), blueprint_);
  return {list_in_sentence(nodes, blueprint_, Language::english),
          list_in_sentence(nodes, blueprint_, Language::spanish)};
}

/// The nodes whose protocol can refuse the state to these nodes. If each decides for the node on its own
/// host, only those on the hosts of `nodes` count.
NodeSet RoleHolders::deciders_of(const std::string& state, const NodeSet& nodes) const {
  INVARIANT(!nodes.empty(), "a wanted state has a node");
  const std::vector<std::string>& hosts = blueprint_.host_of;
  const auto is_beside = [&](NodeId node) {
    return !hosts.empty() && !hosts[node.index()].empty() && std::ranges::any_of(nodes, [&](NodeId other) {
      return hosts[other.index()] == hosts[node.index()];
    });
  };
  NodeSet all, beside;
  for (std::size_t l = 0; l < blueprint_.protocols.size(); ++l) {
    if (runs(nodes.front(), *blueprint_.protocols[l])) continue;
    const Group& group = blueprint_.scenario.groups[blueprint_.wiring->layers[l].group.index()];
    for (const MarkInfo& mark : blueprint_.protocols[l]->marks)
      for (const Withheld& one : read_withheld(mark).value_or(std::vector<Withheld>{})) {
        if (one.state != state || (one.at != Withheld::At::any && one.at != Withheld::At::field)) continue;
        for (const NodeId node : nodes_of({group.nodes()})) {
          insert(all, node);
          if (one.at == Withheld::At::field && is_beside(node)) insert(beside, node);
        }
      }
  }
  return beside.empty() ? all : beside;
}

WhyChain RoleHolders::why_deciders_are_down(const std::vector<FaultId>* to_blame) const {
  const auto deciders_for = [&](const WantedState& one) {
    return deciders_of(one.name, wanted_.nodes_of_state(one.name));
  };
  const auto state = std::ranges::find_if(wanted_.all, [&](const WantedState& one) {
    return one.change != WantedState::Change::less && !deciders_for(one).empty();
  });
  if (state == wanted_.all.end()) return {};
  const NodeSet deciders = deciders_for(*state);
  WhyChain chain;
  for (const NodeId node : deciders) {
    const Trouble* const trouble = trouble_at(node, wanted_.until);
    if (trouble == nullptr) return {};
    WhyChain down = why_trouble(simulation_, story_, *trouble, wanted_.until);
    if (chain.steps.empty()) chain = std::move(down);
    else add_branch(chain, std::move(down));
    add_fault(chain.faults_besides, trouble->by);
  }
  if (to_blame != nullptr && !to_blame->empty() &&
      std::ranges::find_first_of(chain.faults_besides, *to_blame) == chain.faults_besides.end())
    return {};
  chain.start = WhyChain::Start::refusal;
  chain.verdict = say(kDecidersAreDown, listed(deciders), deciders.size(), state->name);
  chain.steps.insert(
      chain.steps.begin(),
      {.sentence = chain.verdict, .time = wanted_.until, .event = chain.verdict, .is_own_event = true});
  return chain;
}

std::pair<WhyChain, SimTime> RoleHolders::other_holder(SimTime last_step) const {
  for (const WantedState& state : wanted_.all) {
    const NodeSet wanting = wanted_.nodes_of_state(state.name);
    for (NodeId node{0}; node.value < blueprint_.scenario.node_count(); ++node.value) {
      if (state.change == WantedState::Change::less || contains(wanting, node) ||
          !has_role(node, state.name, wanted_.until))
        continue;
      const LaneLog::Change took = last_change(node, wanted_.until);
      const bool is_new = took.at >= last_step && took.at != kStart;
      const UserText has = say(kHasRole, name_in_sentence(node, blueprint_), state.name);
      WhyChain chain = is_new ? why_turn(simulation_, story_, {took.at, took.event, node}) : WhyChain{};
      if (chain.steps.empty())
        chain.steps.push_back(
            {.sentence = has, .brief = has, .time = took.at, .event = has, .is_own_event = true});
      chain.start = WhyChain::Start::partial_refusal;
      return {std::move(chain), took.at};
    }
  }
  return {{}, kStart};
}

bool RoleHolders::has_two_holders() const {
  return std::ranges::any_of(wanted_.all, [&](const WantedState& state) {
    return state.change == WantedState::Change::less &&
           std::ranges::count_if(wanted_.nodes_of_state(state.name),
                                 [&](NodeId node) { return has_role(node, state.name, wanted_.from); }) == 2;
  });
}

}  // namespace netsplit::causes
