#include "sim/clusters/advice/cluster.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <numeric>

#include "sim/base/ascii.hpp"
#include "sim/base/comma_list.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/scenario/shipped.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kNotInRange{"{0} is not a whole number from {1} to {2}",
                           "{0} no es un número entero de {1} a {2}"};
constexpr Text kOneNode{
    "one node cannot have a split brain, so it needs no strategy",
    "un solo nodo no puede tener un cerebro dividido, así que no necesita ninguna estrategia"};
constexpr Text kOneNodeHint{"to survive a crash, try --nodes 3",
                            "para sobrevivir a una caída, pruebe --nodes 3"};
constexpr Text kManyZones{"{0} zones are more than the {1} members",
                          "{0} zonas son más que los {1} miembros"};
constexpr Text kManyZonesHint{"count only the zones that have a member: at most --zones {}",
                              "cuente solo las zonas que tienen algún miembro: como mucho --zones {}"};
constexpr Text kZoneSum{"these zones have {0} members, but the cluster has {1}",
                        "estas zonas tienen {0} miembros, pero el clúster tiene {1}"};
constexpr Text kZonesHint{
    "write a number (3), names (east,west), or each name with its size (east=3,west=2)",
    "escriba un número (3), nombres (este,oeste) o cada nombre con su tamaño (este=3,oeste=2)"};
constexpr Text kZoneName{"each zone needs a name of its own", "cada zona necesita un nombre distinto"};
constexpr Text kZoneHint{
    "write --zone NAME=HOST,HOST for each zone. A host can end in *: --zone 'east=10.1.*'",
    "escriba --zone NOMBRE=MÁQUINA,MÁQUINA para cada zona. Una máquina puede acabar en *: --zone 'este=10.1.*'"};
constexpr Text kZoneNeedsFile{
    "this flag needs --members, and excludes --zones. With --nodes, write --zones 3",
    "esta opción necesita --members, y excluye --zones. Con --nodes, escriba --zones 3"};
constexpr Text kNoSuchHost{"no member has the host {}", "ningún miembro está en la máquina {}"};
constexpr Text kInZones{"the member on {0} is in {1} zones, but must be in exactly one",
                        "el miembro de {0} está en {1} zonas, pero debe estar exactamente en una"};
constexpr Text kSomeRoles{"only some of these names are roles. The roles are {}",
                          "solo algunos de estos nombres son roles. Los roles son {}"};
constexpr Text kNoSuchZone{"there is no zone {0}. Choose from {1}", "no existe la zona {0}. Elija entre {1}"};
constexpr Text kPauseRange{"write a time from 1s to 10min", "escriba un tiempo de 1s a 10min"};
constexpr Text kZonesBySubnet{"Each /24 network is a zone (--zone).", "Cada red /24 es una zona (--zone)."};
constexpr Text kZonesByOrder{"The zones take the members in the order of their addresses (--zone).",
                             "Las zonas reciben a los miembros por orden de dirección (--zone)."};
constexpr Text kSingleZone{"All members are in one zone (--zones).",
                           "Todos los miembros están en una sola zona (--zones)."};
constexpr Text kUsualSurge{"A rollout adds {0} {0:member|members} (--surge).",
                           "Un despliegue añade {0} {0:miembro|miembros} (--surge)."};

constexpr Text kRangeForm{"write a number, or a range such as 3..5",
                          "escriba un número, o un intervalo como 3..5"};
constexpr Text kRangeOfZones{"with a range of sizes, give only the number of zones",
                             "con un intervalo de tamaños, indique solo el número de zonas"};
constexpr Text kRolesForm{
    "write each role with its number of members, as in --nodes 7 --roles core=3,spot=4",
    "escriba cada rol con su número de miembros, como en --nodes 7 --roles core=3,spot=4"};
constexpr Text kNoSuchRole{"either no member or every member has the role {}",
                           "el rol {} no lo tiene ningún miembro, o lo tienen todos"};
constexpr Text kRolesHint{"take the roles from --members FILE, or give them as in --roles core=3,spot=4",
                          "tome los roles de --members ARCHIVO, o indíquelos como en --roles core=3,spot=4"};
constexpr Text kRolesAre{"the roles are {}", "los roles son {}"};
constexpr Text kNobodyStays{"no member would remain", "no quedaría ningún miembro"};
constexpr Text kDiscoveryForm{
    "write seed-nodes, bootstrap, or bootstrap with settings, as in 'bootstrap(required-contact-point-nr=3)'",
    "escriba seed-nodes, bootstrap, o bootstrap con sus ajustes, como en 'bootstrap(required-contact-point-nr=3)'"};
constexpr Text kWorkloadForm{"write deployment or stateful-set", "escriba deployment o stateful-set"};
constexpr Text kSeedsNeedAddresses{
    "seed nodes need fixed addresses, which a Deployment does not give",
    "los nodos semilla necesitan direcciones fijas, y un Deployment no las da"};

std::size_t count_in(const std::string& flag, std::string_view text, std::size_t least, std::size_t most) {
  const auto count = parse_number<std::size_t>(text);
  if (!count || *count < least || *count > most)
    throw BadInput(flag, say(kNotInRange, shown(text), least, most));
  return *count;
}

/// Reads --zones, and gives the zones their members in the order of the addresses.
std::vector<Zone> zones_in_order(const std::string& text, std::size_t members) {
  std::vector<Zone> zones;
  std::vector<std::size_t> sizes;
  if (text.find_first_not_of("0123456789.-") == std::string::npos) {
    zones.resize(count_in("--zones", text, 1, 1000));
    for (std::size_t z = 0; z < zones.size(); ++z) zones[z].name = fmt::to_string(z + 1);
  } else {
    for (const std::string_view part : split_at_commas(text)) {
      const std::size_t equals = part.find('=');
      // "3,2" and "3+2" are sizes without names.
      if (part.find_first_not_of("0123456789+ ") == std::string_view::npos)
        throw BadInput("--zones", say(kZoneName), say(kZonesHint));
      zones.push_back({std::string(part.substr(0, equals)), {}});
      if (equals != std::string_view::npos)
        sizes.push_back(count_in("--zones", part.substr(equals + 1), 1, members));
    }
  }
  if (zones.size() > members)
    throw BadInput("--zones", say(kManyZones, zones.size(), members), say(kManyZonesHint, members));
  if (sizes.empty())
    for (std::size_t z = 0; z < zones.size(); ++z)
      sizes.push_back((members + zones.size() - 1 - z) / zones.size());
  if (sizes.size() != zones.size()) throw BadInput("--zones", say(kZonesHint));
  if (const std::size_t sum = std::reduce(sizes.begin(), sizes.end()); sum != members)
    throw BadInput("--zones", say(kZoneSum, sum, members), say(kZonesHint));
  std::uint32_t next = 0;
  for (std::size_t z = 0; z < zones.size(); ++z)
    while (zones[z].members.size() < sizes[z]) zones[z].members.push_back(NodeId{next++});
  return zones;
}

/// Deals the roles out to the zones in turn. A role without a number takes the remaining members.
void deal_roles(const std::string& text, const std::vector<Zone>& zones, clusters::MembersAnswer& answer) {
  std::vector<std::size_t> order;
  for (std::size_t turn = 0; order.size() < answer.members.size(); ++turn)
    for (const Zone& zone : zones)
      if (turn < zone.members.size()) order.push_back(zone.members[turn].index());
  std::size_t next = 0;
  for (const std::string_view part : split_at_commas(text)) {
    const std::size_t equals = part.find('=');
    const std::size_t count = equals == std::string_view::npos
                                  ? order.size() - next
                                  : count_in("--roles", part.substr(equals + 1), 1, order.size());
    if (equals == 0 || part.empty() || next + count > order.size())
      throw BadInput("--roles", say(kRolesForm));
    for (std::size_t n = 0; n < count; ++n)
      answer.members[order[next++]].roles.emplace_back(part.substr(0, equals));
  }
}

/// Gives each zone a /24 network. The lowest address is the oldest member.
clusters::MembersAnswer invented_answer(const ClusterRequest& request) {
  const std::string nodes = request.value("nodes").value_or("");
  if (nodes == "1") throw BadInput("--nodes", say(kOneNode), say(kOneNodeHint));
  const auto zones = zones_in_order(request.value("zones").value_or("1"),
                                    count_in("--nodes", nodes, 2, clusters::kMostModelled));
  clusters::MembersAnswer answer;
  for (std::size_t z = 0; z < zones.size(); ++z)
    for (const NodeId node : zones[z].members) {
      // Addresses are ordered as texts, so all numbers have three digits.
      const std::string host = fmt::format("10.0.{}.{}", 101 + z, 101 + node.value);
      answer.members.push_back({"pekko://@" + host, {host, 7355}, MemberStatus::up, {}});
    }
  if (const auto roles = request.value("roles")) deal_roles(*roles, zones, answer);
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

/// Reads one --zone.
Zone listed_zone(std::string_view text, const clusters::ModelledCluster& model) {
  const std::size_t equals = text.find('=');
  if (equals == std::string_view::npos || equals + 1 == text.size()) throw BadInput("--zone", say(kZoneHint));
  Zone zone{std::string(text.substr(0, equals)), {}};
  for (const std::string_view pattern : split_at_commas(text.substr(equals + 1))) {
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
void place_members(bool has_sizes, Cluster& cluster) {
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
    cluster.assumed.push_back(say(kZonesBySubnet));
  } else if (zones.size() > 1) {
    cluster.assumed.push_back(say(kZonesByOrder));
  }
}

void find_zones(const ClusterRequest& request, Cluster& cluster) {
  const auto zones = request.value("zones");
  if (request.value("zone") && (zones || request.members.empty()))
    throw BadInput("--zone", say(kZoneNeedsFile));
  for (const auto& [flag, text] : request.flags)
    if (flag == "zone") cluster.zones.push_back(listed_zone(text, cluster.model));
  if (zones) cluster.zones = zones_in_order(*zones, cluster.size());
  if (zones && !request.members.empty()) place_members(zones->find('=') != std::string::npos, cluster);
  if (cluster.zones.empty()) {
    cluster.zones = subnet_zones(cluster.model);
    cluster.assumed.push_back(say(cluster.zones.size() > 1 ? kZonesBySubnet : kSingleZone));
  }
  const std::string flag = zones ? "--zones" : "--zone";
  for (const Zone& zone : cluster.zones)
    if (zone.name.empty() || std::ranges::count(cluster.zones, zone.name, &Zone::name) > 1)
      throw BadInput(flag, say(kZoneName));
  for (const NodeId node : cluster.model.everybody())
    if (const auto in =
            std::ranges::count_if(cluster.zones, [&](const Zone& z) { return contains(z.members, node); });
        in != 1)
      throw BadInput(flag, say(kInZones, printable(cluster.model.members[node.index()].address.host), in),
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

Duration time_in(std::string_view name, const std::string& text) {
  const std::string flag = fmt::format("--{}", name);
  const auto read = parse_quantity(text, {Unit::duration, false});
  if (const auto* error = std::get_if<QuantityError>(&read)) throw BadInput(flag, describe(*error));
  const Duration time = duration_of(std::get<Quantity>(read));
  if (time < std::chrono::seconds{1} || time > std::chrono::minutes{10})
    throw BadInput(flag, say(kPauseRange));
  return std::chrono::ceil<std::chrono::milliseconds>(time);
}

void read_restarts(const ClusterRequest& request, Cluster& cluster) {
  const auto seeds = request.value("seed-nodes"), workload = request.value("workload"),
             given = request.value("discovery");
  config::Parameters discovery =
      config::split_choice(given.value_or(seeds ? config::kSeedNodes : config::kBootstrap));
  discovery.strategy = lower_case(discovery.strategy);
  const bool has_seeds = discovery.strategy == config::kSeedNodes;
  const auto is_valid = [&](const auto& setting) {
    return !has_seeds && std::ranges::any_of(config::kBootstrapKeys, [&](const config::AkkaKey& known) {
      return known.key.ends_with("." + setting.first) && config::normal_value(setting.second, known.kind);
    });
  };
  if ((!has_seeds && discovery.strategy != config::kBootstrap) ||
      !std::ranges::all_of(discovery.of_strategy, is_valid))
    throw BadInput("--discovery", say(kDiscoveryForm));
  if (given || seeds) cluster.restarts.discovery = discovery.strategy_value("");
  std::string kind = lower_case(workload.value_or(has_seeds ? "stateful-set" : "deployment"));
  std::erase(kind, '-');
  cluster.restarts.keeps_addresses = kind == "statefulset";
  cluster.restarts.is_workload_assumed = !workload;
  if (!cluster.restarts.keeps_addresses && kind != "deployment")
    throw BadInput("--workload", say(kWorkloadForm));
  if (has_seeds && !cluster.restarts.keeps_addresses) throw BadInput("--workload", say(kSeedsNeedAddresses));
  if (seeds) cluster.seed_nodes = count_in("--seed-nodes", *seeds, 1, clusters::kMostModelled);
  if (const auto time = request.value("min-ready")) cluster.min_ready = time_in("min-ready", *time);
}

void read_expendable(const std::string& text, Cluster& cluster) {
  const std::vector<std::string> roles = cluster.model.telling_roles();
  NodeSet going;
  for (const std::string_view role : split_at_commas(text)) {
    if (std::ranges::count(roles, role) == 0)
      throw BadInput("--expendable", say(kNoSuchRole, shown(role)),
                     say(roles.empty() ? kRolesHint : kRolesAre, fmt::to_string(fmt::join(roles, ", "))));
    cluster.expendable.emplace_back(role);
    going = set_union(going, cluster.model.with_role(role));
  }
  if (going.size() == cluster.size()) throw BadInput("--expendable", say(kNobodyStays));
}

}  // namespace

void ClusterRequest::add_discovery(const config::Settings& settings) {
  if (settings.discovery.empty() || value("discovery") || value("seed-nodes")) return;
  if (settings.seed_nodes == 0) flags.emplace_back("discovery", settings.discovery);
  else
    flags.emplace_back("seed-nodes", fmt::to_string(std::min(settings.seed_nodes, clusters::kMostModelled)));
}

std::vector<ClusterRequest> requests_by_size(const ClusterRequest& request) {
  const std::string nodes = request.value("nodes").value_or("");
  const std::size_t dots = nodes.find("..");
  if (nodes.find_first_of("-,", 1) != std::string::npos) throw BadInput("--nodes", say(kRangeForm));
  if (dots == std::string::npos) return {request};
  const std::size_t least = count_in("--nodes", nodes.substr(0, dots), 2, clusters::kMostModelled);
  const std::size_t most = count_in("--nodes", nodes.substr(dots + 2), 2, clusters::kMostModelled);
  if (most < least) throw BadInput("--nodes", say(kRangeForm));
  const std::string zones = request.value("zones").value_or("1");
  if (zones.find('=') != std::string::npos) throw BadInput("--zones", say(kRangeOfZones));
  std::vector<ClusterRequest> all;
  for (std::size_t size = most; size >= least; --size) {
    // Majorities are closest in small clusters, and times are longest in the largest.
    if (size > least + 3 && size < most) continue;
    for (auto& [flag, text] : all.emplace_back(request).flags)
      if (flag == "nodes" || (flag == "zones" && size < most && parse_number<std::size_t>(zones) > size))
        text = fmt::to_string(size);
  }
  return all;
}

std::optional<std::string> ClusterRequest::value(std::string_view flag) const {
  for (const auto& [name, text] : flags)
    if (name == flag) return text;
  return {};
}

std::string system_called(const std::string& name) {
  constexpr Text kSystemForm{"write postgres, repmgr, redis, pekko or akka",
                             "escriba postgres, repmgr, redis, pekko o akka"};
  std::string system = lower_case(name);
  if (system == "postgresql" || system == "patroni") system = kPostgres;
  if (system == "sentinel") system = kRedis;
  if (std::ranges::count(kDatabases, system) == 0 && system != "pekko" && system != "akka")
    throw BadInput("--system", say(kSystemForm));
  return system;
}

Cluster read_cluster(const ClusterRequest& request) {
  check_database_flags(request);
  if (const ClusterRequest largest = requests_by_size(request).front(); largest.flags != request.flags)
    return read_cluster(largest);
  if (request.value("roles") && !request.members.empty()) throw BadInput("--roles", say(kRolesHint));
  Problems problems;
  const auto answer = request.value("nodes")
                          ? invented_answer(request)
                          : clusters::read_members_file(example_path(request.members), problems);
  auto model = answer ? clusters::model_cluster(*answer, problems) : std::nullopt;
  if (!model || problems.has_errors()) throw BadInput(std::move(problems));
  Cluster cluster{std::move(*model)};
  if (request.members.empty()) cluster.model.assumed.clear();
  const std::string& address = answer->members.front().node;
  if (address.starts_with("akka")) cluster.system = "akka";
  if (const std::size_t from = address.find("://"), to = address.find('@');
      from < to && to != std::string::npos)
    cluster.name = address.substr(from + 3, to - from - 3);
  find_zones(request, cluster);
  if (const auto system = request.value("system")) cluster.system = system_called(*system);
  if (std::ranges::count(kDatabases, cluster.system) > 0) read_database(request, cluster);
  // Kubernetes' default for maxSurge is 25 %, rounded up.
  const auto surge = request.value("surge");
  cluster.surge = surge ? count_in("--surge", *surge, 0, clusters::kMostModelled) : (cluster.size() + 3) / 4;
  read_restarts(request, cluster);
  // A StatefulSet has no surge.
  if (!surge && cluster.restarts.keeps_addresses && !cluster.restarts.is_workload_assumed) cluster.surge = 0;
  else if (!surge && !cluster.may_lose) cluster.assumed.push_back(say(kUsualSurge, cluster.surge));
  if (const auto zone = request.value("lease-zone")) cluster.lease_zone = zone_called(*zone, cluster.zones);
  for (std::size_t d = 0; d < std::size(kDemandFlags); ++d)
    if (const auto time = request.value(kDemandFlags[d]))
      cluster.goal[static_cast<Demand>(d)] = time_in(kDemandFlags[d], *time);
  if (cluster.goal.contains(Demand::pause)) cluster.longest_pause = cluster.goal[Demand::pause];
  if (const auto roles = request.value("expendable")) read_expendable(*roles, cluster);
  return cluster;
}

}  // namespace netsplit::advice
