#include "sim/clusters/advice/database/machines.hpp"

#include <algorithm>
#include <set>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kHostSum{"these hosts have {0} {0:server|servers}, but the cluster has {1}",
                        "estas máquinas tienen {0} {0:servidor|servidores}, pero el clúster tiene {1}"},
    kDividedHost{"the zones take the hosts in order, and would divide one of them",
                 "las zonas reciben las máquinas por orden, y partirían una de ellas"},
    kArbitersTwice{"{} places the arbiters too", "{} también sitúa a los árbitros"},
    kArbitersTwiceHint{"give only the servers of each host, as in 2,1",
                       "indique solo los servidores de cada máquina, como en 2,1"};

class MachineFiller {
 public:
  explicit MachineFiller(Cluster& cluster) : cluster_(cluster), hosts_(cluster.size()) {}

  void add_servers(const config::Hosts& hosts) {
    std::uint32_t next = 0;
    for (const config::Host& host : hosts) {
      if (host.servers == 0) continue;
      NodeSet& machine = cluster_.machines.emplace_back();
      while (machine.size() < host.servers) machine.push_back(NodeId{next++});
    }
    INVARIANT(next == cluster_.size(), "each server is on one machine");
  }

  /// A machine without a server joins the zone that has the fewest arbiters.
  void add_arbiters(const config::Hosts& hosts) {
    for (std::size_t h = 0; h < hosts.size(); ++h) {
      if (hosts[h].servers == 0) cluster_.machines.emplace_back();
      const auto arbiters_in = [&](const Zone& zone) {
        return std::ranges::count(cluster_.arbiters, zone.name, &Arbiter::zone);
      };
      const auto has_machine = [&](const Zone& zone) {
        return contains(zone.members, cluster_.machines[h].front());
      };
      const auto zone = hosts[h].servers == 0 ? std::ranges::min_element(cluster_.zones, {}, arbiters_in)
                                              : std::ranges::find_if(cluster_.zones, has_machine);
      for (std::size_t a = 0; a < hosts[h].arbiters; ++a) add_arbiter(zone->name, cluster_.machines[h], a);
    }
  }

  /// The first arbiters of a zone share the machines of its servers. A witness has its own.
  void add_arbiters(const std::vector<std::string>& zones) {
    auto vacant = machines_by_turns(cluster_);
    if (cluster_.system == kRepmgr) vacant.clear();
    for (const std::string& zone : zones) {
      const auto shared = std::ranges::find_if(vacant, [&](const auto& one) { return one.first == zone; });
      if (shared == vacant.end()) {
        add_arbiter(zone, cluster_.machines.emplace_back(), 0);
      } else {
        add_arbiter(zone, shared->second, 0);
        vacant.erase(shared);
      }
    }
  }

 private:
  /// `earlier` arbiters are on that machine already. A daemon of repmgr beside a server would manage it.
  void add_arbiter(const std::string& zone, NodeSet& machine, std::size_t earlier) {
    const bool needs_host = machine.empty() || cluster_.system == kRepmgr;
    if (needs_host) machine.push_back(NodeId{static_cast<std::uint32_t>(hosts_++)});
    cluster_.arbiters.push_back({zone, needs_host ? machine.back() : machine[earlier % machine.size()]});
  }

  Cluster& cluster_;
  std::size_t hosts_;
};

}  // namespace

void place_on_machines(const ClusterRequest& request, Cluster& cluster) {
  const config::FieldNames& names = request.names;
  const config::Hosts hosts = request.hosts.empty() ? config::Hosts(cluster.size(), {1, 0}) : request.hosts;
  const config::Host total = total_of(hosts);
  if (total.servers != cluster.size())
    throw names.error(Field::hosts, say(kHostSum, total.servers, cluster.size()));
  if (!zones_take_whole_hosts(request)) throw names.error(Field::hosts, say(kDividedHost));
  if (total.arbiters > 0 && !request.arbiter_zones.empty())
    throw names.error(Field::hosts, say(kArbitersTwice, names.of(Field::arbiter_zones)),
                      say(kArbitersTwiceHint));
  cluster.are_arbiters_assumed = total.arbiters == 0 && request.arbiter_zones.empty();
  MachineFiller filler(cluster);
  filler.add_servers(hosts);
  if (total.arbiters > 0) filler.add_arbiters(hosts);
  else if (!cluster.are_arbiters_assumed) filler.add_arbiters(request.arbiter_zones);
  else filler.add_arbiters(arbiter_zones_for(cluster, usual_arbiters(cluster.system, hosts.size())));
}

std::vector<std::pair<std::string, NodeSet>> machines_by_turns(const Cluster& cluster) {
  std::vector<std::pair<std::string, NodeSet>> all;
  for (std::size_t turn = 0; turn < cluster.size(); ++turn)
    for (const Zone& zone : cluster.zones) {
      std::size_t earlier = 0;
      for (const NodeSet& machine : cluster.machines)
        if (contains(zone.members, machine.front()) && earlier++ == turn)
          all.emplace_back(zone.name, machine);
    }
  return all;
}

std::vector<std::string> arbiter_zones_for(const Cluster& cluster, std::size_t count) {
  std::vector<std::string> zones;
  for (const auto& [zone, machine] : machines_by_turns(cluster))
    if (zones.size() < count) zones.push_back(zone);
  while (zones.size() < count) zones.push_back(cluster.zones[zones.size() % cluster.zones.size()].name);
  return zones;
}

std::size_t usual_arbiters(const std::string& system, std::size_t machines_with_servers) {
  return system == kRepmgr ? 0 : std::min<std::size_t>(machines_with_servers, 3);
}

bool zones_take_whole_hosts(const ClusterRequest& request) {
  if (request.hosts.empty()) return true;
  std::set<std::size_t> ends;
  std::size_t servers = 0;
  for (const config::Host& host : request.hosts) ends.insert(servers += host.servers);
  servers = 0;
  for (const NamedCount& zone : request.zones) {
    servers += zone.count;
    if (zone.count > 0 && !ends.contains(servers)) return false;
  }
  return request.zones.size() <= ends.size();
}

}  // namespace netsplit::advice
