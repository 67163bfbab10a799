#include "sim/run/model/stack_check.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <functional>
#include <set>
#include <span>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/check/history_kind.hpp"
#include "sim/run/model/missing_protocols.hpp"
#include "sim/run/setup/wiring.hpp"

namespace netsplit {
namespace {

constexpr Text kProviderTooHigh{"it does not use {}, which is above it", "no usa {}, que está encima"};
constexpr Text kProviderTooHighFix{"a stack is listed from the bottom up: put {0} before {1}",
                                   "una pila se escribe de abajo arriba: ponga {0} antes que {1}"};
constexpr Text kProvidersDiffer{
    "it runs on {0} here, but on {1} in {2}, and these two do not work together",
    "aquí funciona sobre {0}, pero en {2} sobre {1}, y estos dos no se entienden"};
constexpr Text kProvidersDifferFix{"use the same protocol below it in both groups",
                                   "ponga debajo el mismo protocolo en los dos grupos"};
constexpr Text kTargetDoesNotServe{"\"{0}\" names {1}, which does not serve the port {2}",
                                   "\"{0}\" nombra «{1}», que no atiende el puerto {2}"};
constexpr Text kHopDoesNotServe{"{0} passes its requests on to {1}, which does not serve the port {2}",
                                "«{0}» reenvía sus peticiones a «{1}», que no atiende el puerto {2}"};
constexpr Text kNameOrGive{"name other nodes, or give {0} the protocol {1}",
                           "nombre otros nodos o dé a «{0}» el protocolo {1}"};
constexpr Text kNameServingNode{"name nodes that serve it", "nombre nodos que lo atiendan"};
constexpr Text kNamesNoPeer{"\"{0}\" names {1}, which does not run {2}",
                            "\"{0}\" nombra «{1}», que no ejecuta {2}"};
constexpr Text kTargetsAbsent{"\"{0}\" names {1}, which is absent and never starts",
                              "\"{0}\" nombra «{1}», que está ausente y nunca arranca"};
constexpr Text kTargetsAbsentFix{"remove \"absent\" there, or add a \"join\" step",
                                 "quite allí \"absent\" o añada un paso \"join\""};
constexpr Text kForwardsInCircle{"\"{0}\" sends requests in a circle ({1})",
                                 "\"{0}\" envía las peticiones en círculo ({1})"};
constexpr Text kForwardsInCircleFix{"name only nodes that do not lead back",
                                    "nombre solo nodos que no las devuelvan"};
constexpr Text kNobodyServesPort{"it sends to the port {}, which no node serves",
                                 "envía al puerto {}, que ningún nodo atiende"};
constexpr Text kAddServingNode{"add the protocol {} to a node", "añada a un nodo el protocolo {}"};
constexpr Text kNoOtherNodeRuns{"no other node runs it, and it talks only to nodes that do",
                                "ningún otro nodo lo ejecuta, y solo se comunica con los que lo hacen"};
constexpr Text kNoOtherNodeRunsFix{"add {} to the stacks of the other nodes, or raise \"count\"",
                                   "añada {} a las pilas de los demás nodos o aumente \"count\""};
constexpr Text kNoLayerUsesIt{"no protocol above it uses it, so it has no effect",
                              "ningún protocolo superior lo usa, así que no tiene efecto"};
constexpr Text kNoLayerUsesItFix{"put {} after it in the stack, or remove it",
                                 "ponga después {} en la pila, o quítelo"};
constexpr Text kBelowRoundTrip{
    "\"{0}\" is {1}, but a round trip takes {2} or more, so answers come too late",
    "\"{0}\" es {1}, pero la ida y vuelta tarda {2} o más, así que las respuestas llegan tarde"};
constexpr Text kBelowRoundTripFix{"raise it, or lower the network's \"delay\"",
                                  "auméntelo o reduzca \"delay\" en la red"};
constexpr Text kProviderTaken{
    "{0} works for only one protocol, here {1}, so this layer gets no answers",
    "{0} solo trabaja para un protocolo, aquí {1}, así que esta capa no recibe respuestas"};
constexpr Text kProviderTakenFix{"keep either {0} or {1} in this scenario",
                                 "deje en este escenario {0} o {1}, no ambos"};
constexpr Text kReplaceLayer{"replace {0} of {1} with {2}", "sustituya {0} de «{1}» por {2}"};
constexpr Text kItsClients{"{0}. To use its {1}, send from {2} instead",
                           "{0}. Para usar su {1}, envíe desde {2}"};
constexpr Text kHopBypassed{"no node sends to it, because {0} sends directly to its targets",
                            "ningún nodo le envía nada, porque «{0}» envía directamente a sus destinos"};
constexpr Text kHopBypassedFix{"name {0} in \"{1}\" of {2}", "nombre «{0}» en \"{1}\" de «{2}»"};
constexpr Text kOneOrOther{"{0} or {1}", "{0} o {1}"};

using ProtocolNames = std::vector<std::string_view>;

ProtocolNames protocols_that(const std::function<bool(const ProtocolInfo&)>& fits) {
  static const Registry registry = make_registry();
  ProtocolNames names;
  for (const auto& protocol : registry.all())
    if (fits(*protocol)) names.emplace_back(protocol->name);
  return names;
}

ProtocolNames protocols_serving(std::string_view port) {
  return protocols_that([&](const ProtocolInfo& protocol) { return has_name(protocol.serves, port); });
}

/// "server, service or sessions". May be empty.
UserText any_protocol_of(const ProtocolNames& names) {
  if (names.empty()) return {};
  const std::string last(names.back());
  if (names.size() == 1) return {last, last};
  return say(kOneOrOther, fmt::to_string(fmt::join(names.begin(), names.end() - 1, ", ")), last);
}

bool shares_port(const std::vector<PortInfo>& some, const std::vector<PortInfo>& others) {
  return std::ranges::any_of(some, [&](const PortInfo& port) { return has_name(others, port.name); });
}

/// Advises to replace a layer that cannot share a stack with any server of the port. Empty if the group has
/// none.
UserText replacement(const Group& group, std::string_view port) {
  for (const StackEntry& entry : group.stack) {
    const ProtocolNames clashing = protocols_that([&](const ProtocolInfo& server) {
      return has_name(server.serves, port) && shares_port(server.serves, entry.protocol->serves);
    });
    if (!clashing.empty() && clashing == protocols_serving(port))
      return say(kReplaceLayer, entry.name, group.name, any_protocol_of(clashing));
  }
  return {};
}

std::span<const StackEntry> layers_above(const Group& group, const StackEntry& entry) {
  return {&entry + 1, group.stack.data() + group.stack.size()};
}

bool can_use(const ProtocolInfo& user, const ProtocolInfo& provider) {
  return std::ranges::any_of(
      user.uses, [&](const ServiceInfo& service) { return has_name(provider.provides, service.name); });
}

bool is_used_by(const StackEntry& provider, std::span<const StackEntry> layers) {
  return std::ranges::any_of(
      layers, [&](const StackEntry& layer) { return can_use(*layer.protocol, *provider.protocol); });
}

}  // namespace

StackCheck::StackCheck(const Blueprint& blueprint, const Scenario& scenario)
    : blueprint_(blueprint), scenario_(scenario), deployment_(scenario) {
  for (const Group& group : scenario.groups)
    for (const StackEntry& entry : group.stack) running_[entry.protocol->name].push_back(&group);
}

std::vector<Mismatch> StackCheck::mismatches(const Group& group, const StackEntry& entry) const {
  const ProtocolInfo& protocol = *entry.protocol;
  std::vector<Mismatch> all;
  const auto add = [&all](std::optional<Mismatch> found) {
    if (found) all.push_back(std::move(*found));
  };
  for (const NamedNodes& named : named_nodes(protocol.parameters, entry.parameters, blueprint_.seed)) {
    add(wrong_nodes(protocol, named));
    add(circle(group, named));
    add(bypass(group, named));
  }
  // A wrong target already names the missing protocol.
  if (all.empty())
    for (const Need& need : protocol.needs) add(unmet(group, entry, need));
  for (const ServiceInfo& service : protocol.uses) {
    add(wrong_order(group, entry, service.name));
    add(other_provider(group, entry, service.name));
  }
  if (!protocol.mismatches) return all;
  const auto one = protocol.make({blueprint_.seed, entry.name, group.first, 1, entry.parameters});
  for (Mismatch& found : protocol.mismatches(one->config(0), surroundings(group, protocol)))
    add(std::move(found));
  return all;
}

std::vector<Mismatch> StackCheck::risks(const Group& group, const StackEntry& entry) const {
  std::vector<Mismatch> all;
  for (const FieldInfo& field : entry.protocol->parameters)
    if (auto found = field.awaits_answer ? short_timeout(group, entry, field) : std::nullopt)
      all.push_back(std::move(*found));
  if (auto found = two_systems(group, entry)) all.push_back(std::move(*found));
  all.append_range(sentences(group, entry, entry.protocol->advise));
  return all;
}

std::vector<Mismatch> StackCheck::sentences(const Group& group, const StackEntry& entry,
                                            const decltype(ProtocolInfo::refuse)& function) const {
  const ProtocolInfo& protocol = *entry.protocol;
  std::vector<Mismatch> all;
  if (!function) return all;
  const auto one = protocol.make({blueprint_.seed, entry.name, group.first, 1, entry.parameters});
  for (const UserText& why : function(one->config(0), surroundings(group, protocol)))
    all.push_back({why, {}});
  return all;
}

// Layers of one stack.

std::optional<Mismatch> StackCheck::wrong_order(const Group& group, const StackEntry& entry,
                                                const std::string& service) {
  const bool has_provider = provider_below(group, entry, service) != nullptr;
  for (const StackEntry& above : layers_above(group, entry)) {
    if (!has_name(above.protocol->provides, service) || can_use(*above.protocol, *entry.protocol)) continue;
    // A provider may be there for the layers above it, or to be compared with the one below.
    if (is_used_by(above, layers_above(group, above)) ||
        (has_provider && !has_name(above.protocol->uses, service)))
      continue;
    return Mismatch{say(kProviderTooHigh, above.name), say(kProviderTooHighFix, above.name, entry.name)};
  }
  return {};
}

std::optional<Mismatch> StackCheck::other_provider(const Group& group, const StackEntry& entry,
                                                   const std::string& service) const {
  const Group& first = **std::ranges::find(running(entry.protocol->name), group.system, &Group::system);
  const auto twin = std::ranges::find(first.stack, entry.name, &StackEntry::name);
  if (twin == first.stack.end()) return {};
  const StackEntry *own = provider_below(group, entry, service),
                   *other = provider_below(first, *twin, service);
  if (own == nullptr || other == nullptr || own->protocol == other->protocol) return {};
  return Mismatch{say(kProvidersDiffer, own->protocol->name, other->protocol->name, first.name),
                  say(kProvidersDifferFix)};
}

// Nodes that parameters name.

std::optional<Mismatch> StackCheck::wrong_nodes(const ProtocolInfo& protocol, const NamedNodes& named) const {
  const FieldInfo& field = *named.field;
  const std::vector<const Group*> groups = groups_of(named.nodes);
  if (groups.empty()) return {};
  if (std::ranges::all_of(named.nodes, [this](NodeId node) { return deployment_.never_starts(node); }))
    return Mismatch{say(kTargetsAbsent, field.name, groups.front()->name), say(kTargetsAbsentFix)};
  if (!field.port.empty()) return wrong_target(named);
  const auto is_peer = [&](const Group* group) { return deployment_.runs(group->first, protocol.name); };
  const auto stranger = std::find_if_not(groups.begin(), groups.end(), is_peer);
  if (stranger == groups.end() || (field.node_use == NodeUse::filter && std::ranges::any_of(groups, is_peer)))
    return {};
  return Mismatch{say(kNamesNoPeer, field.name, (*stranger)->name, protocol.name),
                  say(kNameOrGive, (*stranger)->name, protocol.name)};
}

std::optional<Mismatch> StackCheck::wrong_target(const NamedNodes& named) const {
  const std::string_view port = named.field->port;
  for (const auto& [first, hop] : reached_from(named.nodes, port)) {
    const auto [group, via] = hop;
    if (deployment_.serves(group->first, port)) continue;
    if (via == nullptr)
      return Mismatch{say(kTargetDoesNotServe, named.field->name, group->name, port),
                      how_to_serve(port, *group)};
    // Otherwise the forwarding layer is reported itself.
    for (const Deployment::Layer& layer : deployment_.layers(via->first))
      for (const NamedNodes& next : layer.named)
        if (next.field->node_use == NodeUse::next_hop && deployment_.serves(group->first, next.field->port))
          return Mismatch{say(kHopDoesNotServe, via->name, group->name, port), how_to_serve(port, *group)};
  }
  return {};
}

std::optional<Mismatch> StackCheck::circle(const Group& group, const NamedNodes& named) const {
  if (named.field->node_use != NodeUse::next_hop) return {};
  const auto reached = reached_from(named.nodes, named.field->port);
  if (!reached.contains(group.first)) return {};
  std::string path = group.name;
  for (const Group* via = reached.at(group.first).via; via != nullptr; via = reached.at(via->first).via) {
    // The first group of a circle reports it.
    if (via->first < group.first) return {};
    path.insert(0, via->name + " → ");
  }
  return Mismatch{say(kForwardsInCircle, named.field->name, group.name + " → " + path),
                  say(kForwardsInCircleFix)};
}

std::optional<Mismatch> StackCheck::bypass(const Group& group, const NamedNodes& named) const {
  if (named.field->node_use != NodeUse::next_hop) return {};
  // A step may send the clients here later.
  const auto sets = [](const Step& step) { return effect_of(step.verb) == VerbEffect::sets_parameters; };
  if (std::ranges::any_of(scenario_.timeline, sets)) return {};
  std::optional<Mismatch> found;
  for (const Group& client : scenario_.groups)
    for (const Deployment::Layer& layer : deployment_.layers(client.first))
      for (const NamedNodes& targets : layer.named) {
        if (!deployment_.serves(group.first, targets.field->port)) continue;
        if (targets.nodes.empty() || std::ranges::contains(groups_of(targets.nodes), &group)) return {};
        if (targets.field->node_use != NodeUse::next_hop &&
            set_difference(targets.nodes, named.nodes).empty())
          found = {say(kHopBypassed, client.name),
                   say(kHopBypassedFix, group.name, targets.field->name, client.name)};
      }
  return found;
}

std::map<NodeId, StackCheck::Hop> StackCheck::reached_from(const NodeSet& nodes,
                                                           std::string_view port) const {
  std::vector<const Group*> queue = groups_of(nodes);
  std::map<NodeId, Hop> reached;
  for (const Group* group : queue) reached[group->first] = {group, nullptr};
  for (std::size_t i = 0; i < queue.size(); ++i)
    for (const Deployment::Layer& layer : deployment_.layers(queue[i]->first))
      for (const NamedNodes& next : layer.named) {
        if (next.field->node_use != NodeUse::next_hop || !has_name(layer.protocol->serves, port)) continue;
        for (const Group* group : groups_of(next.nodes))
          if (reached.emplace(group->first, Hop{group, queue[i]}).second) queue.push_back(group);
      }
  return reached;
}

// Partners.

NodeSet StackCheck::partners(const Group& group, const StackEntry& entry) const {
  const ProtocolInfo& protocol = *entry.protocol;
  NodeSet nodes;
  for (const NamedNodes& named : named_nodes(protocol.parameters, entry.parameters, blueprint_.seed))
    if (!named.field->port.empty()) nodes = set_union(nodes, named.nodes);
  const auto add = [&](const Group& other, bool is_peer) {
    for (std::uint32_t i = is_peer && &other == &group ? 1 : 0; i < other.count; ++i)
      nodes.emplace_back(other.first.value + i);
  };
  for (const Need& need : protocol.needs) {
    if (!nodes.empty()) break;
    for (const Group& other : scenario_.groups) {
      const bool is_peer = need.kind == Need::Kind::peers && deployment_.runs(other.first, protocol.name);
      if (is_peer || deployment_.serves(other.first, need.port)) add(other, is_peer);
    }
  }
  // A protocol that also works alone declares no need, but it talks to its peers if it has any.
  const auto names_peers = [](const FieldInfo& field) { return field.node_use == NodeUse::peer; };
  if (nodes.empty() && protocol.calls.empty() && std::ranges::any_of(protocol.parameters, names_peers))
    for (const Group* const other : running(protocol.name)) add(*other, true);
  return nodes;
}

std::optional<Mismatch> StackCheck::two_systems(const Group& group, const StackEntry& entry) const {
  constexpr Text kTwoSystems{"it sends to the systems {0} and {1}, which share no data",
                             "envía a los sistemas {0} y {1}, que no comparten datos"};
  constexpr Text kOneSystem{"name the nodes of one system as its servers",
                            "nombre como servidores los nodos de un solo sistema"};
  static const std::vector<HistoryKind> kinds = history_kinds();
  const auto kind = std::ranges::find(kinds, entry.protocol->history, &HistoryKind::name);
  if (entry.protocol->appearance.role != NodeRole::client || !group.system.empty() || kind == kinds.end() ||
      kind->is_stateless)
    return {};
  std::set<std::string> systems;
  for (const Group* const server : groups_of(partners(group, entry)))
    if (!server->system.empty()) systems.insert(server->system);
  if (systems.size() < 2) return {};
  return Mismatch{say(kTwoSystems, *systems.begin(), *systems.rbegin()), say(kOneSystem)};
}

std::optional<Mismatch> StackCheck::short_timeout(const Group& group, const StackEntry& entry,
                                                  const FieldInfo& field) const {
  const LinkValues& links = *blueprint_.links;
  const Duration timeout{layer_setting(blueprint_, group, entry, field.name).value_or(Value{}).number};
  // A route over other links may be faster than the direct values say.
  if (timeout == Duration{0} || (scenario_.network.topology && !links.are_alike())) return {};
  const auto least_delay = [&](NodeId from, NodeId to) { return quantile(links.link(from, to).delay, 0.01); };
  Duration shortest = Duration::max();
  for (const NodeId node : partners(group, entry)) {
    shortest = std::min(shortest, least_delay(group.first, node) + least_delay(node, group.first));
    if (node == group.first || shortest <= timeout) return {};
  }
  if (shortest == Duration::max()) return {};
  return Mismatch{say(kBelowRoundTrip, field.name, duration_text(timeout), duration_text(shortest)),
                  say(kBelowRoundTripFix)};
}

std::optional<Mismatch> StackCheck::unmet(const Group& group, const StackEntry& entry,
                                          const Need& need) const {
  const ProtocolInfo& protocol = *entry.protocol;
  if (need.kind == Need::Kind::as_many || need.kind == Need::Kind::same) return {};
  if (!need.parameter.empty()) {
    const Value value = layer_setting(blueprint_, group, entry, need.parameter).value_or(Value{});
    // Without an alternative, the parameter is a flag.
    if (need.alternative.empty() ? value.number == 0 : value.word != need.alternative) return {};
  }
  if (need.kind == Need::Kind::runs && running(need.protocol).empty())
    return Mismatch{say(need.says), say(need.remedy)};
  const auto serves = [&](const Group& other) { return deployment_.serves(other.first, need.port); };
  if (need.kind == Need::Kind::served && std::ranges::none_of(scenario_.groups, serves)) {
    UserText remedy;
    for (const auto& [name, groups] : running_)
      if (remedy.empty() && !groups.empty() && groups.front() != &group)
        remedy = replacement(*groups.front(), need.port);
    return Mismatch{
        say(kNobodyServesPort, need.port),
        remedy.empty() ? say(kAddServingNode, any_protocol_of(protocols_serving(need.port))) : remedy};
  }
  // A cluster of one member is a valid model, and its stack needs a detector.
  const auto is_clustered_on_it = [&](const StackEntry& layer) {
    return can_use(*layer.protocol, protocol) && !layer.protocol->serves.empty();
  };
  if (need.kind == Need::Kind::peers && group.count == 1 && running(protocol.name).size() == 1 &&
      scenario_.node_count() > 1 && std::ranges::none_of(layers_above(group, entry), is_clustered_on_it))
    return Mismatch{say(kNoOtherNodeRuns), say(kNoOtherNodeRunsFix, protocol.name)};
  if (need.kind == Need::Kind::sole)
    if (const StackEntry* rival = rival_user(scenario_, group, entry, need.service))
      return Mismatch{say(kProviderTaken, provider_below(group, entry, need.service)->name, rival->name),
                      say(kProviderTakenFix, rival->name, entry.name)};
  const auto can_use_it = [&](const ProtocolInfo& user) { return can_use(user, protocol); };
  // A user below it is reported for the order.
  if (need.kind == Need::Kind::used && !is_used_by(entry, group.stack))
    return Mismatch{say(kNoLayerUsesIt), say(kNoLayerUsesItFix, any_protocol_of(protocols_that(can_use_it)))};
  return {};
}

std::vector<const Group*> StackCheck::groups_of(const NodeSet& nodes) const {
  std::vector<const Group*> groups;
  for (auto node = nodes.begin(); node != nodes.end();
       node = std::lower_bound(node, nodes.end(), NodeId{groups.back()->nodes().end()}))
    groups.push_back(&scenario_.groups[blueprint_.group_of[node->index()].index()]);
  return groups;
}

const std::vector<const Group*>& StackCheck::running(std::string_view protocol) const {
  return running_[protocol];
}

UserText StackCheck::how_to_serve(std::string_view port, const Group& group) {
  if (UserText remedy = replacement(group, port); !remedy.empty()) return remedy;
  const UserText servers = any_protocol_of(protocols_serving(port));
  UserText remedy = servers.empty() ? say(kNameServingNode) : say(kNameOrGive, group.name, servers);
  if (group.stack.empty()) return remedy;
  const StackEntry& top = group.stack.back();
  const ProtocolNames clients = protocols_that([&](const ProtocolInfo& client) {
    return client.uses.empty() && !shares_port(client.serves, top.protocol->serves) &&
           std::ranges::any_of(client.parameters, [&](const FieldInfo& field) {
             return has_name(top.protocol->serves, field.port);
           });
  });
  return clients.empty() ? remedy : say(kItsClients, remedy, top.name, any_protocol_of(clients));
}

Surroundings StackCheck::surroundings(const Group& group, const ProtocolInfo& protocol) const {
  return surroundings_of(scenario_, group, protocol, deployment_);
}

}  // namespace netsplit
