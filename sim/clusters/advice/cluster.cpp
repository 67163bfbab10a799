#include "sim/clusters/advice/cluster.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kOneNode{
    "one node cannot have a split brain, so it needs no strategy",
    "un solo nodo no puede tener un cerebro dividido, así que no necesita ninguna estrategia"};
constexpr Text kOneNodeHint{"to survive a crash, try {}", "para sobrevivir a una caída, pruebe {}"};
constexpr Text kManyZones{"{0} zones are more than the {1} members",
                          "{0} zonas son más que los {1} miembros"};
constexpr Text kManyZonesHint{"count only the zones that have a member: at most {}",
                              "cuente solo las zonas que tienen algún miembro: como mucho {}"};
constexpr Text kZoneSum{"these zones have {0} members, but the cluster has {1}",
                        "estas zonas tienen {0} miembros, pero el clúster tiene {1}"};
constexpr Text kZoneNeedsFile{
    "this flag needs --members, and excludes --zones. With --nodes, write --zones 3",
    "esta opción necesita --members, y excluye --zones. Con --nodes, escriba --zones 3"};
constexpr Text kNoSuchHost{"no member has the host {}", "ningún miembro está en la máquina {}"};
constexpr Text kInZones{"the member on {0} is in {1} zones, but must be in exactly one",
                        "el miembro de {0} está en {1} zonas, pero debe estar exactamente en una"};
constexpr Text kSomeRoles{"only some of these names are roles. The roles are {}",
                          "solo algunos de estos nombres son roles. Los roles son {}"};
constexpr Text kNoSuchZone{"there is no zone {0}. Choose from {1}", "no existe la zona {0}. Elija entre {1}"};
constexpr Text kZonesBySubnet{"Each /24 network is a zone", "Cada red /24 es una zona"};
constexpr Text kZonesByOrder{"The zones take the members in the order of their addresses",
                             "Las zonas reciben a los miembros por orden de dirección"};
constexpr Text kSingleZone{"All members are in one zone", "Todos los miembros están en una sola zona"};
constexpr Text kUsualSurge{"A rollout adds {0} {0:member|members}",
                           "Un despliegue añade {0} {0:miembro|miembros}"};

constexpr Text kNoSuchRole{"either no member or every member has the role {}",
                           "el rol {} no lo tiene ningún miembro, o lo tienen todos"};
constexpr Text kRolesHint{"take the roles from --members FILE, or give them as in --roles core=3,spot=4",
                          "tome los roles de --members ARCHIVO, o indíquelos como en --roles core=3,spot=4"};
constexpr Text kRolesAre{"the roles are {}", "los roles son {}"};
constexpr Text kNobodyStays{"no member would remain", "no quedaría ningún miembro"};
constexpr Text kSeedsNeedAddresses{
    "seed nodes need fixed addresses, which a Deployment does not give",
    "los nodos semilla necesitan direcciones fijas, y un Deployment no las da"};

/// Gives the zones equal numbers of hosts. The first ones get the remainder.
std::vector<std::size_t> even_sizes(const ClusterRequest& request, std::size_t members) {
  std::vector<std::size_t> sizes(std::max<std::size_t>(request.zones.size(), 1));
  config::Hosts hosts = request.hosts;
  std::erase_if(hosts, [](const config::Host& host) { return host.servers == 0; });
  // The subject refuses hosts that do not fit.
  if (total_of(hosts).servers != members || hosts.size() < sizes.size()) hosts.assign(members, {1, 0});
  std::size_t next = 0;
  for (std::size_t z = 0; z < sizes.size(); ++z)
    for (std::size_t left = (hosts.size() + sizes.size() - 1 - z) / sizes.size(); left > 0; --left)
      sizes[z] += hosts[next++].servers;
  return sizes;
}

/// Gives the zones their members in the order of the addresses. Without zones, there is one.
std::vector<Zone> zones_in_order(const ClusterRequest& request, std::size_t members) {
  const config::FieldNames& names = request.names;
  std::vector<Zone> zones;
  std::vector<std::size_t> sizes;
  for (const NamedCount& zone : request.zones.empty() ? std::vector<NamedCount>(1) : request.zones) {
    zones.push_back({zone.name.empty() ? fmt::to_string(zones.size() + 1) : zone.name, {}});
    if (zone.count > 0) sizes.push_back(zone.count);
  }
  if (zones.size() > members)
    throw names.error(Field::zones, say(kManyZones, zones.size(), members),
                      say(kManyZonesHint, names.with_value(Field::zones, fmt::to_string(members))));
  if (sizes.empty()) sizes = even_sizes(request, members);
  if (sizes.size() != zones.size()) throw names.error(Field::zones, say(kZonesHint));
  if (const std::size_t sum = std::reduce(sizes.begin(), sizes.end()); sum != members)
    throw names.error(Field::zones, say(kZoneSum, sum, members), say(kZonesHint));
  std::uint32_t next = 0;
  for (std::size_t z = 0; z < zones.size(); ++z)
    while (zones[z].members.size() < sizes[z]) zones[z].members.push_back(NodeId{next++});
  return zones;
}

/// Deals the roles out to the zones in turn. A role without a number takes the remaining members.
void deal_roles(const ClusterRequest& request, const std::vector<Zone>& zones,
                clusters::MembersAnswer& answer) {
  std::vector<std::size_t> order;
  for (std::size_t turn = 0; order.size() < answer.members.size(); ++turn)
    for (const Zone& zone : zones)
      if (turn < zone.members.size()) order.push_back(zone.members[turn].index());
  std::size_t next = 0;
  for (const NamedCount& role : request.roles) {
    const std::size_t count = role.count == 0 ? order.size() - next : role.count;
    if (next + count > order.size()) throw request.names.error(Field::roles, say(kRolesForm));
    for (std::size_t n = 0; n < count; ++n) answer.members[order[next++]].roles.push_back(role.name);
  }
}

/// Gives each zone a /24 network. The lowest address is the oldest member.
clusters::MembersAnswer invented_answer(const ClusterRequest& request, std::size_t members) {
  if (members == 1)
    throw request.names.error(Field::nodes, say(kOneNode),
                              say(kOneNodeHint, request.names.with_value(Field::nodes, "3")));
  const std::vector<Zone> zones = zones_in_order(request, members);
  clusters::MembersAnswer answer;
  for (std::size_t z = 0; z < zones.size(); ++z)
    for (const NodeId node : zones[z].members) {
      // Addresses are ordered as texts, so all numbers have three digits.
      const std::string host = fmt::format("10.0.{}.{}", 101 + z, 101 + node.value);
      answer.members.push_back({"pekko://@" + host, {host, 7355}, MemberStatus::up, {}});
    }
  deal_roles(request, zones, answer);
  answer.oldest = answer.self = answer.members.front().node;
  return answer;
}

/// Returns a zone for each /24 network. Hosts with names share one zone.
std::vector<Zone> subnet_zones(const clusters::ModelledCluster& model) {
  std::vector<Zone> zones;
  for (const NodeId node : model.everybody()) {
    const std::string name = clusters::subnet_of(model.members[node.index()].address.host).value_or("1");
    auto zone = std::ranges::find(zones, name, &Zone::name);
    if (zone == zones.end()) zone = zones.insert(zone, {name, {}});
    zone->members.push_back(node);
  }
  return zones;
}

Zone listed_zone(const ZoneHosts& listed, const clusters::ModelledCluster& model) {
  Zone zone{listed.name, {}};
  for (const std::string_view pattern : listed.hosts) {
    NodeSet found = model.everybody();
    std::erase_if(found, [&](NodeId node) {
      const auto& member = model.members[node.index()];
      const std::string& host = member.address.host;
      if (pattern.ends_with('*')) return !host.starts_with(pattern.substr(0, pattern.size() - 1));
      return pattern != host && pattern != member.name &&
             pattern != fmt::format("{}:{}", host, member.address.port);
    });
    if (found.empty()) throw BadInput("--zone", say(kNoSuchHost, shown(pattern)), say(kZoneHint));
    zone.members = set_union(zone.members, found);
  }
  return zone;
}

/// Places the members of a file into the zones of --zones: by roles, or else by networks, or else in order.
void place_members(const ClusterRequest& request, Cluster& cluster) {
  const bool has_sizes = request.zones.front().count > 0;
  std::vector<Zone>& zones = cluster.zones;
  const std::vector<Zone> subnets = subnet_zones(cluster.model);
  const auto roles =
      std::ranges::count_if(zones, [&](const Zone& z) { return !cluster.model.with_role(z.name).empty(); });
  if (roles == std::ssize(zones)) {
    for (Zone& zone : zones) zone.members = cluster.model.with_role(zone.name);
  } else if (roles > 0) {
    throw BadInput("--zones",
                   say(kSomeRoles, fmt::format("{}", fmt::join(cluster.model.telling_roles(), ", "))));
  } else if (subnets.size() == zones.size() && !has_sizes) {
    for (std::size_t z = 0; z < zones.size(); ++z) zones[z].members = subnets[z].members;
    cluster.assumed.push_back(request.names.sentence(say(kZonesBySubnet), Field::zone));
  } else if (zones.size() > 1) {
    cluster.assumed.push_back(request.names.sentence(say(kZonesByOrder), Field::zone));
  }
}

void find_zones(const ClusterRequest& request, Cluster& cluster) {
  const config::FieldNames& names = request.names;
  const bool has_zones = !request.zones.empty();
  if (!request.listed_zones.empty() && (has_zones || request.members.empty()))
    throw names.error(Field::zone, say(kZoneNeedsFile));
  for (const ZoneHosts& listed : request.listed_zones)
    cluster.zones.push_back(listed_zone(listed, cluster.model));
  if (has_zones) cluster.zones = zones_in_order(request, cluster.size());
  if (has_zones && !request.members.empty()) place_members(request, cluster);
  if (cluster.zones.empty()) {
    cluster.zones = subnet_zones(cluster.model);
    cluster.assumed.push_back(cluster.zones.size() > 1 ? names.sentence(say(kZonesBySubnet), Field::zone)
                                                       : names.sentence(say(kSingleZone), Field::zones));
  }
  const Field field = has_zones ? Field::zones : Field::zone;
  for (const Zone& zone : cluster.zones)
    if (zone.name.empty() || std::ranges::count(cluster.zones, zone.name, &Zone::name) > 1)
      throw names.error(field, say(kZoneName));
  for (const NodeId node : cluster.model.everybody())
    if (const auto in =
            std::ranges::count_if(cluster.zones, [&](const Zone& z) { return contains(z.members, node); });
        in != 1)
      throw names.error(field, say(kInZones, printable(cluster.model.members[node.index()].address.host), in),
                        say(kZoneHint));
}

std::size_t zone_called(const std::string& name, const std::vector<Zone>& zones) {
  std::vector<std::string> names;
  for (const Zone& zone : zones) {
    if (zone.name == name) return names.size();
    names.push_back(printable(zone.name));
  }
  throw BadInput("--lease-zone", say(kNoSuchZone, shown(name), fmt::format("{}", fmt::join(names, ", "))));
}

void read_restarts(const ClusterRequest& request, Cluster& cluster) {
  Restarts& restarts = cluster.restarts;
  restarts.discovery =
      request.discovery.empty() && request.seed_nodes ? config::kSeedNodes : request.discovery;
  const bool has_seeds = restarts.discovery == config::kSeedNodes;
  restarts.keeps_addresses = request.workload ? request.workload == Workload::stateful_set : has_seeds;
  restarts.is_workload_assumed = !request.workload;
  if (has_seeds && !restarts.keeps_addresses)
    throw request.names.error(Field::workload, say(kSeedsNeedAddresses));
  cluster.seed_nodes = request.seed_nodes.value_or(cluster.seed_nodes);
  cluster.min_ready = request.min_ready.value_or(cluster.min_ready);
}

void read_expendable(const std::vector<std::string>& expendable, Cluster& cluster) {
  const std::vector<std::string> roles = cluster.model.telling_roles();
  NodeSet going;
  for (const std::string& role : expendable) {
    if (!std::ranges::contains(roles, role))
      throw BadInput("--expendable", say(kNoSuchRole, shown(role)),
                     say(roles.empty() ? kRolesHint : kRolesAre, fmt::to_string(fmt::join(roles, ", "))));
    cluster.expendable.push_back(role);
    going = set_union(going, cluster.model.with_role(role));
  }
  if (going.size() == cluster.size()) throw BadInput("--expendable", say(kNobodyStays));
}

}  // namespace

config::Hosts hosts_in(const Cluster& cluster) {
  config::Hosts hosts;
  for (const NodeSet& machine : cluster.machines) {
    config::Host& host = hosts.emplace_back();
    host.servers = set_intersection(machine, cluster.model.everybody()).size();
    for (const Arbiter& arbiter : cluster.arbiters)
      host.arbiters += contains(machine, arbiter.host) ? 1U : 0U;
  }
  return hosts;
}

Cluster read_cluster(const ClusterRequest& request) {
  const Subject& subject = subject_of(request.system);
  for (const Field field : subject.rules().refused_fields)
    if (request.has(field)) throw request.names.error(field, say(subject.rules().refusal));
  subject.check_size(request);
  if (const auto sizes = requests_by_size(request); sizes.size() > 1) return read_cluster(sizes.front());
  if (!request.roles.empty() && !request.members.empty())
    throw request.names.error(Field::roles, say(kRolesHint));
  Problems problems;
  const auto answer = request.nodes ? invented_answer(request, request.nodes->most)
                                    : clusters::read_members_file(example_path(request.members), problems);
  auto model = answer ? clusters::model_cluster(*answer, problems) : std::nullopt;
  if (!model || problems.has_errors()) throw BadInput(std::move(problems));
  Cluster cluster{std::move(*model)};
  if (request.members.empty()) cluster.model.assumed.clear();
  const std::string& address = answer->members.front().node;
  cluster.system = request.system.empty() ? system_at(address) : request.system;
  if (const std::size_t from = address.find("://"), to = address.find('@');
      from < to && to != std::string::npos)
    cluster.name = address.substr(from + 3, to - from - 3);
  find_zones(request, cluster);
  subject.complete(request, cluster);
  // Kubernetes' default for maxSurge is 25 %, rounded up.
  cluster.surge = request.surge.value_or((cluster.size() + 3) / 4);
  read_restarts(request, cluster);
  // A StatefulSet has no surge.
  if (!request.surge && request.workload == Workload::stateful_set) cluster.surge = 0;
  else if (!request.surge && subject.rules().takes(Field::surge))
    cluster.assumed.push_back(request.names.sentence(say(kUsualSurge, cluster.surge), Field::surge));
  if (request.lease_zone) cluster.lease_zone = zone_called(*request.lease_zone, cluster.zones);
  cluster.goal = request.goal;
  cluster.has_sharding = request.has_sharding;
  if (cluster.goal.contains(Demand::pause)) cluster.longest_pause = cluster.goal[Demand::pause];
  read_expendable(request.expendable, cluster);
  return cluster;
}

}  // namespace netsplit::advice
