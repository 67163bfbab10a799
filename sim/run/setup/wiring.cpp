#include "sim/run/setup/wiring.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "sim/base/fingerprint.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/random.hpp"

namespace netsplit {
namespace {

/// The position of a name, or the list's size.
template <class Names, class Name>
std::size_t position(const Names& names, const Name& name) {
  return static_cast<std::size_t>(std::find(names.begin(), names.end(), name) - names.begin());
}

std::size_t provided(const ProtocolInfo& protocol, std::string_view service) {
  std::size_t i = 0;
  while (i < protocol.provides.size() && protocol.provides[i].name != service) ++i;
  return i;
}

class Wirer {
 public:
  explicit Wirer(const Scenario& scenario) : scenario_(scenario) {}

  Wiring wire() {
    for (const Group& group : scenario_.groups) add_group(group);
    // Ports are known only now, so every group's table gets its full length at the end.
    for (GroupWiring& group : wiring_.groups) group.ports.resize(wiring_.ports.size());
    for (const std::string& port : wiring_.ports) wiring_.port_hashes.push_back(hash_name(port));
    list_peers();
    separate_peers();
    return std::move(wiring_);
  }

 private:
  PortId port(const std::string& name) {
    const std::size_t i = position(wiring_.ports, name);
    if (i == wiring_.ports.size()) wiring_.ports.push_back(name);
    return PortId{static_cast<std::uint16_t>(i)};
  }

  void add_group(const Group& group) {
    GroupWiring g;
    g.name = group.name;
    g.first = group.first;
    g.count = group.count;
    g.bottom = LayerId{static_cast<std::uint16_t>(wiring_.layers.size())};
    g.height = static_cast<std::uint16_t>(group.stack.size());
    for (std::size_t h = 0; h < group.stack.size(); ++h) add_layer(group, g, h);
    wiring_.groups.push_back(std::move(g));
  }

  void add_layer(const Group& group, GroupWiring& g, std::size_t height) {
    const StackEntry& entry = group.stack[height];
    const ProtocolInfo& protocol = *entry.protocol;
    LayerWiring w;
    w.group = GroupId{static_cast<std::uint16_t>(wiring_.groups.size())};
    w.first = group.first;
    w.near = group.near;
    w.height = static_cast<std::uint16_t>(height);
    w.name = entry.name;
    w.name_hash = hash_name(entry.name);
    w.timers = static_cast<std::uint8_t>(protocol.timers.size());
    w.has_last_word = protocol.has_last_word;
    w.supervises = protocol.supervises && w.height == 0;
    w.may_delay_exit = protocol.may_delay_exit;
    add_ports(group, protocol, g, w);
    for (const ServiceInfo& service : protocol.uses) add_used(group, g, height, service, w);
    for (const std::string& given : protocol.given) {
      std::vector<Route> hearers;
      for (std::size_t above = height + 1; above < group.stack.size(); ++above) {
        const auto& heard = group.stack[above].protocol->heard;
        const std::size_t i = position(heard, given);
        if (i < heard.size() && !hears_another(group, height, above, given))
          hearers.push_back({layer_at(g, above), static_cast<std::uint8_t>(i)});
      }
      w.hearers.push_back(std::move(hearers));
    }
    const auto named = [&](std::string_view kind, std::string_view name) {
      return combine(combine(w.name_hash, hash_name(kind)), hash_name(name));
    };
    for (const std::string& timer : protocol.timers) w.timer_hashes.push_back(named("timer", timer));
    for (const CommandInfo& command : protocol.commands)
      w.command_hashes.push_back(named("command", command.name));
    for (const MarkInfo& mark : protocol.marks)
      w.mark_hashes.push_back(mark.in_fingerprint ? named("mark", mark.name) : 0);
    wiring_.layers.push_back(std::move(w));
  }

  /// Whether the layer leaves that port to another one of its stack.
  static bool gives_way(const Group& group, const PortInfo& port) {
    return port.gives_way && std::any_of(group.stack.begin(), group.stack.end(), [&](const StackEntry& e) {
             return std::any_of(e.protocol->serves.begin(), e.protocol->serves.end(),
                                [&](const PortInfo& p) { return p.name == port.name && !p.gives_way; });
           });
  }

  void add_ports(const Group& group, const ProtocolInfo& protocol, GroupWiring& g, LayerWiring& w) {
    std::uint8_t first = 0;
    for (const PortInfo& p : protocol.serves) {
      const PortId id = port(p.name);
      w.ports.push_back(id);
      if (g.ports.size() <= id.index()) g.ports.resize(id.index() + 1);
      if (!gives_way(group, p)) {
        INVARIANT(g.ports[id.index()].layer == kNoLayer, "a port served twice in one stack");
        g.ports[id.index()] = {LayerId{static_cast<std::uint16_t>(wiring_.layers.size())}, first};
      }
      first = static_cast<std::uint8_t>(first + p.messages.size());
      for (const MessageInfo& m : p.messages) {
        w.message_hashes.push_back(combine(hash_name(p.name), hash_name(m.name)));
        w.parcels.push_back(m.parcel);
      }
    }
    if (std::all_of(w.parcels.begin(), w.parcels.end(), [](ParcelIn in) { return in == nullptr; }))
      w.parcels.clear();
    for (const PortInfo& p : protocol.calls) w.ports.push_back(port(p.name));
  }

  /// Whether the indication is of a service that the layer above uses, and somebody nearer provides it.
  bool hears_another(const Group& group, std::size_t height, std::size_t above,
                     const std::string& given) const {
    const auto gives = [&](const ServiceInfo& service) {
      return position(service.indications, given) < service.indications.size();
    };
    for (const ServiceInfo& service : group.stack[above].protocol->uses) {
      if (!gives(service)) continue;
      if (rival_user(scenario_, group, group.stack[above], service.name) != nullptr) return true;
      for (std::size_t between = height + 1; between < above; ++between) {
        const ProtocolInfo& nearer = *group.stack[between].protocol;
        if (provided(nearer, service.name) < nearer.provides.size()) return true;
      }
    }
    return false;
  }

  static LayerId layer_at(const GroupWiring& g, std::size_t height) {
    return LayerId{static_cast<std::uint16_t>(g.bottom.value + height)};
  }

  void add_used(const Group& group, const GroupWiring& g, std::size_t height, const ServiceInfo& service,
                LayerWiring& w) const {
    Route route;
    const ProtocolInfo* provider = nullptr;
    for (std::size_t below = height; below-- > 0 && provider == nullptr;) {
      const ProtocolInfo& candidate = *group.stack[below].protocol;
      const std::size_t i = provided(candidate, service.name);
      if (i == candidate.provides.size()) continue;
      provider = &candidate;
      route = {layer_at(g, below), static_cast<std::uint8_t>(i)};
    }
    w.uses.push_back(route);
    if (rival_user(scenario_, group, group.stack[height], service.name) != nullptr) provider = nullptr;
    for (const std::string& request : service.requests) {
      Route to;
      if (provider != nullptr) {
        const std::size_t i = position(provider->handled, request);
        INVARIANT(i < provider->handled.size(), "a provider that does not handle a request of its service");
        to = {route.layer, static_cast<std::uint8_t>(i)};
      }
      w.requests.push_back(to);
    }
  }

  void list_peers() {
    wiring_.peers.resize(wiring_.ports.size());
    for (std::size_t p = 0; p < wiring_.ports.size(); ++p)
      for (const GroupWiring& g : wiring_.groups)
        for (std::uint32_t i = 0; g.ports[p].layer != kNoLayer && i < g.count; ++i)
          wiring_.peers[p].push_back(NodeId{g.first.value + i});
  }

  /// A layer sees only its own system, unless no node there serves the port.
  void separate_peers() {
    if (std::ranges::all_of(scenario_.groups, [](const Group& group) { return group.system.empty(); }))
      return;
    std::map<std::pair<std::string_view, PortId>, std::size_t> lists;
    for (LayerWiring& layer : wiring_.layers) {
      const std::string& system = scenario_.groups[layer.group.index()].system;
      for (const PortId port : layer.ports) {
        const auto [list, is_new] = lists.try_emplace({system, port}, port.index());
        if (std::vector<NodeId> own = is_new ? servers_in(system, port) : std::vector<NodeId>{};
            !own.empty()) {
          list->second = wiring_.peers.size();
          wiring_.peers.push_back(std::move(own));
        }
        layer.peer_lists.push_back(list->second);
      }
    }
  }

  std::vector<NodeId> servers_in(const std::string& system, PortId port) const {
    NodeRanges nodes;
    for (std::size_t g = 0; g < wiring_.groups.size(); ++g)
      if (scenario_.groups[g].system == system && wiring_.groups[g].ports[port.index()].layer != kNoLayer)
        nodes.push_back(scenario_.groups[g].nodes());
    return nodes_of(nodes);
  }

  const Scenario& scenario_;
  Wiring wiring_;
};

}  // namespace

std::shared_ptr<const Wiring> wire(const Scenario& scenario) {
  return std::make_shared<const Wiring>(Wirer(scenario).wire());
}

const StackEntry* provider_below(const Group& group, const StackEntry& entry, std::string_view service) {
  for (const StackEntry* layer = &entry; layer != group.stack.data();) {
    const ProtocolInfo& protocol = *(--layer)->protocol;
    if (provided(protocol, service) < protocol.provides.size()) return layer;
  }
  return nullptr;
}

const StackEntry* rival_user(const Scenario& scenario, const Group& group, const StackEntry& entry,
                             std::string_view service) {
  const auto claimed_provider = [&](const Group& in, const StackEntry& layer) -> std::string_view {
    if (std::ranges::count(layer.protocol->needs, service, &Need::service) == 0) return {};
    const StackEntry* provider = provider_below(in, layer, service);
    return provider == nullptr ? std::string_view() : provider->name;
  };
  const std::string_view own = claimed_provider(group, entry);
  if (own.empty()) return nullptr;
  for (const Group& other : scenario.groups)
    for (const StackEntry& layer : other.stack)
      if (claimed_provider(other, layer) == own) return layer.protocol == entry.protocol ? nullptr : &layer;
  return nullptr;
}

}  // namespace netsplit
