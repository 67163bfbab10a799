// The hosts of a database, the processes on them, and those that a fault hits.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "sim/base/ascii.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/check/clients.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/advice/database/machines.hpp"

namespace netsplit::advice {
namespace {

constexpr NodeId kPrimaryHost{0};

constexpr Text kServerCount{"give the number of database servers, from 2 to {}",
                            "indique el número de servidores de la base de datos, de 2 a {}"},
    kArbiterHosts{"Arbiters: {0}, of which {1} {1:shares|share} a host with a server",
                  "Árbitros: {0}, de los que {1} {1:comparte|comparten} máquina con un servidor"},
    kOwnSite{"The zone {} has no server, and fails independently of the others.",
             "La zona {} no tiene servidores, y falla con independencia de las demás."},
    kLocalClients{"A client beside each server writes to that server whenever it accepts writes.",
                  "Un cliente junto a cada servidor le escribe siempre que este acepte escrituras."},
    kFirstPrimary{"The primary is in the first zone. A message takes 1 ms, and a disk takes no time.",
                  "El primario está en la primera zona. Un mensaje tarda 1 ms, y el disco es instantáneo."};

std::string host_name(NodeId host) { return fmt::format("h{}", host.value + 1); }
const std::string& server_on(NodeId host, const Cluster& cluster) {
  return cluster.model.members[host.index()].name;
}
std::string agent_on(NodeId host, const Cluster& cluster) { return "agent-" + server_on(host, cluster); }
std::string arbiter_name(std::size_t position, const Cluster& cluster) {
  return fmt::format("{}{}",
                     cluster.system == kRedis    ? "sentinel"
                     : cluster.system == kRepmgr ? "witness"
                                                 : "etcd",
                     position + 1);
}

/// The zones with all their hosts. Those without a server are last.
std::vector<Zone> sites_of(const Cluster& cluster) {
  std::vector<Zone> sites = cluster.zones;
  for (const Arbiter& arbiter : cluster.arbiters) {
    auto site = std::ranges::find(sites, arbiter.zone, &Zone::name);
    if (site == sites.end()) site = sites.insert(site, {arbiter.zone, {}});
    insert(site->members, arbiter.host);
  }
  return sites;
}

NodeSet hosts_of(const Cluster& cluster) {
  NodeSet hosts = cluster.model.everybody();
  for (const Arbiter& arbiter : cluster.arbiters) insert(hosts, arbiter.host);
  return hosts;
}

std::string site_name(NodeId host, const Cluster& cluster) {
  const std::vector<Zone> sites = sites_of(cluster);
  return fmt::format(
      "zone{}",
      1 + (std::ranges::find_if(sites, [&](const Zone& site) { return contains(site.members, host); }) -
           sites.begin()));
}

bool names_set(const CatalogueEntry& entry, std::string_view placeholder) {
  return to_json_text(Json(entry.steps)).contains(placeholder);
}

/// The smallest sets of hosts that a fault can hit. The death of a process spares the other servers of its
/// machine.
std::vector<NodeSet> units_of(const CatalogueEntry& entry, const Cluster& cluster) {
  if (names_set(entry, "{hit}") || names_set(entry, "{rest}")) return cluster.machines;
  std::vector<NodeSet> units;
  for (const NodeId host : hosts_of(cluster)) units.push_back({host});
  return units;
}

/// The sets of hosts that fail together. The first has the primary, and the second has the synchronous
/// replica if the first lacks it.
std::vector<NodeSet> hosts_hit_by(const CatalogueEntry& entry, const Cluster& cluster) {
  std::vector<NodeSet> sets;
  if (entry.hits == Hits::zone || (entry.hits == Hits::part && cluster.zones.size() > 1)) {
    for (const Zone& site : sites_of(cluster)) sets.push_back(site.members);
    return cluster.zones.size() > 1 ? sets : std::vector<NodeSet>{};
  }
  const std::vector<NodeSet> units = units_of(entry, cluster);
  const auto n = static_cast<std::size_t>(std::ranges::count_if(
      units, [&](const NodeSet& unit) { return unit.front().index() < cluster.size(); }));
  const std::size_t count = entry.hits == Hits::member     ? 1
                            : entry.hits == Hits::majority ? n / 2 + 1
                            : entry.hits == Hits::half     ? n / 2
                                                           : std::max<std::size_t>((n - 1) / 2, 1);
  const bool has_agents_apart = cluster.system == kRedis && names_set(entry, "{agent}") &&
                                std::ranges::all_of(cluster.arbiters, [&](const Arbiter& one) {
                                  return one.host.index() >= cluster.size();
                                });
  const std::size_t candidates = entry.fault.must_survive || has_agents_apart ? units.size() : n;
  for (std::size_t first = 0; count > 0 && first + count <= candidates; first += count) {
    NodeSet& hit = sets.emplace_back();
    for (std::size_t u = first; u < first + count; ++u) hit = set_union(hit, units[u]);
  }
  return sets;
}

/// By kHostPlaceholders. The last four exist only if the fault hits the primary.
std::vector<std::string> node_sets_for(const NodeSet& hit, NodeId primary, const Cluster& cluster) {
  enum : std::uint8_t { kHit, kRest, kServer, kAgent, kNext, kReplicas, kArbiters, kMajority };
  std::vector<std::string> texts(std::size(kHostPlaceholders));
  const auto add = [&](std::size_t set, const std::string& name) {
    if (set < kNext || contains(hit, primary)) texts[set] += (texts[set].empty() ? "" : ", ") + name;
  };
  for (const NodeId host : hosts_of(cluster))
    add(contains(hit, host) ? kHit : kRest, "host " + host_name(host));
  add(kRest, "probe");
  for (const NodeId host : cluster.model.everybody()) {
    add(contains(hit, host) ? kServer : kReplicas, server_on(host, cluster));
    if (contains(hit, host) && cluster.system != kRedis) add(kAgent, agent_on(host, cluster));
  }
  const auto next = std::ranges::find_if(cluster.machines, [&](const NodeSet& machine) {
    return machine.front().index() < cluster.size() && set_intersection(machine, hit).empty();
  });
  for (const NodeId host : next == cluster.machines.end() ? NodeSet{} : *next)
    add(kNext, "host " + host_name(host));
  for (std::size_t a = 0; a < cluster.arbiters.size(); ++a) {
    if (!contains(hit, cluster.arbiters[a].host)) add(kArbiters, arbiter_name(a, cluster));
    else if (cluster.system == kRedis) add(kAgent, arbiter_name(a, cluster));
    if (2 * a <= cluster.arbiters.size()) add(kMajority, arbiter_name(a, cluster));
  }
  return texts;
}

Placement host_placement(std::string name, const NodeSet& hit, NodeId primary, const Cluster& cluster) {
  Placement one{std::move(name), 1, primary, {}, node_sets_for(hit, primary, cluster)};
  one.sets.front() = set_intersection(hit, cluster.model.everybody());
  one.sets.back() = {NodeId{static_cast<std::uint32_t>(cluster.size())}};
  return one;
}

/// Whether it has nodes for each placeholder of the fault.
bool has_all_sets(const CatalogueEntry& entry, const Placement& placement) {
  for (std::size_t p = 0; p < placement.texts.size(); ++p)
    if (placement.texts[p].empty() && names_set(entry, kHostPlaceholders[p])) return false;
  return true;
}

std::ptrdiff_t arbiters_among(const NodeSet& hosts, const Cluster& cluster) {
  return std::ranges::count_if(cluster.arbiters,
                               [&](const Arbiter& one) { return contains(hosts, one.host); });
}

/// A report counts kShortestOutage without a confirmed write as an outage, so the calm probe must write more
/// often. The margin leaves time for the write itself.
constexpr Duration kProbeMargin = std::chrono::milliseconds{150};
constexpr Duration kProbeCalmInterval = kShortestOutage - kProbeMargin;
static_assert(kProbeCalmInterval > Duration{0}, "an interval of 0 turns the calm probe off");

Json one_layer(const std::string& protocol, const Json& parameters) {
  return Json::array({Json{{protocol, parameters}}});
}

bool has_step_with(const CatalogueEntry& entry, std::string_view key) {
  return std::ranges::any_of(entry.steps, [&](const Json& step) { return step.find(key) != nullptr; });
}

/// Whether the fault ends the primary's agent, and nothing else.
bool leaves_primary_unmanaged(const CatalogueEntry& entry, const Placement& placement) {
  const Json* const crashed = entry.steps.size() == 1 ? entry.steps.front().find("crash") : nullptr;
  return crashed != nullptr && *crashed == Json("{agent}") &&
         contains(placement.sets.front(), placement.oldest);
}

/// A replica can still follow the old primary for some milliseconds after a promotion. A busy application
/// always writes in that time, but the clients of a study rarely do.
Json write_at_promotion(NodeId primary, const Cluster& cluster) {
  constexpr std::int64_t kUnusedValue = 1'000'000'000;
  return {{"name", "late-write"},
          {"title", {{"en", "a late write"}, {"es", "una escritura tardía"}}},
          {"after", "promote"},
          {"do", "register-client.put"},
          {"on", "client-" + server_on(primary, cluster)},
          {"key", 0},
          {"value", kUnusedValue}};
}

Json arbiter_stack(const CatalogueEntry& entry, const Cluster& cluster, const Placement& placement) {
  if (cluster.system == kRedis) return one_layer("sentinel", {{"quorum", cluster.arbiters.size() / 2 + 1}});
  if (cluster.system == kRepmgr) return one_layer("repmgr", {{"witness", true}});
  // A degraded or flapping link could take both heartbeats of an election timeout.
  Json raft{{"few-heartbeats", !has_step_with(entry, "degrade") && !has_step_with(entry, "every")}};
  if (!placement.store_leader.empty()) raft.add("first-candidate", placement.store_leader);
  return one_layer("raft", raft).push("lease-store");
}

}  // namespace

void Database::check_size(const ClusterRequest& request) const {
  if (const auto [least, most] = request.nodes.value_or(SizeRange{});
      least < 2 || least < most || most > kMostServers)
    throw request.names.error(Field::nodes, say(kServerCount, kMostServers));
}

void Database::complete(const ClusterRequest& request, Cluster& cluster) const {
  cluster.may_lose = request.may_lose.value_or(Duration{0});
  cluster.name = cluster.system == kRedis ? "Redis" : "PostgreSQL";
  if (request.zones.empty()) cluster.zones.front().name = "1";
  place_on_machines(request, cluster);
  for (const Zone& site : sites_of(cluster))
    if (!std::ranges::contains(cluster.zones, site.name, &Zone::name))
      cluster.assumed.push_back(say(kOwnSite, shown(site.name)));
  std::size_t sharing = 0;
  for (const config::Host& host : hosts_in(cluster)) sharing += host.servers > 0 ? host.arbiters : 0;
  cluster.assumed.insert(
      cluster.assumed.end(),
      {request.names.sentence(say(kArbiterHosts, cluster.arbiters.size(), sharing), Field::arbiter_zones),
       say(kLocalClients), say(kFirstPrimary)});
}

config::Values locations_in(const Cluster& cluster) {
  config::Values settings;
  for (const NodeId host : cluster.model.everybody())
    settings[agent_on(host, cluster) + "/repmgr.location"] = site_name(host, cluster);
  for (std::size_t a = 0; a < cluster.arbiters.size(); ++a)
    settings[arbiter_name(a, cluster) + "/repmgr.location"] = site_name(cluster.arbiters[a].host, cluster);
  return settings;
}

std::vector<Placement> Database::placements(const CatalogueEntry& entry, const Cluster& cluster) const {
  if (cluster.size() < entry.least_members || entry.fault.kind >= FaultKind::rollout) return {};
  std::vector<Placement> all;
  double sum = 0;
  for (const NodeSet& hit : hosts_hit_by(entry, cluster)) {
    Placement one = host_placement(contains(hit, kPrimaryHost) ? "primary" : host_name(hit.front()), hit,
                                   kPrimaryHost, cluster);
    if (!has_all_sets(entry, one)) continue;
    ++sum;
    if (all.size() < 3 || entry.fault.must_survive) all.push_back(std::move(one));
    else ++all.back().share;
  }
  for (Placement& one : all) one.share /= sum;
  // Any failover can move the primary to a host whose loss takes more arbiters along.
  for (const NodeSet& hit :
       entry.fault.must_survive ? hosts_hit_by(entry, cluster) : std::vector<NodeSet>{}) {
    if (all.empty() || hit.front().index() >= cluster.size() || contains(hit, kPrimaryHost) ||
        arbiters_among(hit, cluster) <= arbiters_among(hosts_hit_by(entry, cluster).front(), cluster))
      continue;
    Placement moved = host_placement("primary-on-" + host_name(hit.front()), hit, hit.front(), cluster);
    moved.share = 0;
    if (has_all_sets(entry, moved)) all.push_back(std::move(moved));
  }
  // The failover takes longest if etcd loses its leader too.
  const auto beside = std::ranges::find(cluster.arbiters, kPrimaryHost, &Arbiter::host);
  if (entry.fault.must_survive && cluster.system == kPostgres && !all.empty() &&
      beside != cluster.arbiters.end()) {
    Placement both = all.front();
    both.name += "-and-etcd-leader";
    both.share = 0;
    both.store_leader = arbiter_name(static_cast<std::size_t>(beside - cluster.arbiters.begin()), cluster);
    all.push_back(std::move(both));
  }
  return all;
}

HealthyCluster Database::healthy(const CatalogueEntry& entry, const Cluster& cluster,
                                 const Placement& placement) const {
  const bool is_redis = cluster.system == kRedis;
  HealthyCluster parts{Json::object(), Json::object(),           Json::array(),
                       Json::array(),  std::chrono::seconds{45}, std::chrono::seconds{10}};
  const auto add = [&](const std::string& name, NodeId host, const Json& stack) {
    parts.nodes.add(name, {{"zone", site_name(host, cluster)}, {"host", host_name(host)}, {"stack", stack}});
  };
  if (!is_redis) parts.params.add(kManagerParam, cluster.system == kRepmgr ? "repmgr" : "patroni");
  // The first server of the file starts as the primary.
  std::vector<NodeId> servers = cluster.model.everybody();
  std::ranges::rotate(servers, std::ranges::find(servers, placement.oldest));
  for (const NodeId host : servers) {
    const std::string& server = server_on(host, cluster);
    add(server, host,
        one_layer("primary-replica", is_redis ? Json{{"engine", "redis"}, {"connect-timeout", "60s"}}
                                              : Json{{"engine", "sql"}}));
    if (!is_redis) add(agent_on(host, cluster), host, Json::array({fmt::format("${}", kManagerParam)}));
    parts.nodes.add("client-" + server, {{"near", server},
                                         {"stack", one_layer("register-client", {{"servers", server},
                                                                                 {"rate", "2/s"},
                                                                                 {"write-share", 1},
                                                                                 {"retries", 0},
                                                                                 {"patience", "5s"}})}});
  }
  for (std::size_t a = 0; a < cluster.arbiters.size(); ++a)
    add(arbiter_name(a, cluster), cluster.arbiters[a].host, arbiter_stack(entry, cluster, placement));
  parts.nodes.add(
      "probe",
      {{"stack", one_layer("register-client", {{"probe", true},
                                               {"first", server_on(placement.oldest, cluster)},
                                               {"rate", "8/s"},
                                               {"calm-interval", config::time_value(kProbeCalmInterval)},
                                               {"write-share", 1},
                                               {"retries", 0}})}});
  if (cluster.system == kPostgres && leaves_primary_unmanaged(entry, placement))
    parts.timeline.push(write_at_promotion(placement.oldest, cluster));
  const Duration loss = cluster.may_lose.value_or(Duration{0});
  parts.expectations.push(
      {{"name", "kept"},
       {"finally", loss == Duration{0} ? "writes.missing == 0"
                                       : "writes.missing-period <= " + config::time_value(loss)}});
  parts.expectations.push({{"name", "one-primary"}, {"finally", "not two-primaries and not no-primary"}});
  parts.expectations.push(
      {{"name", "available"}, {"finally", "probe.outage < " + config::time_value(kLongestOutage)}});
  return parts;
}

}  // namespace netsplit::advice
