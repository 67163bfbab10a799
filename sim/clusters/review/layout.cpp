#include "sim/clusters/review/layout.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/config/settings_text.hpp"

namespace netsplit::review {
namespace {

constexpr Text kOtherServers{
    "the file gives {0} {0:server|servers}, but the runs have {1}",
    "el archivo indica {0} {0:servidor|servidores}, pero las ejecuciones tienen {1}"},
    kOtherArbiters{"the file gives {0} {0:arbiter|arbiters}, but the runs have {1}",
                   "el archivo indica {0} {0:árbitro|árbitros}, pero las ejecuciones tienen {1}"},
    kCountedArbiters{"There {0:is|are} {0} {0:arbiter|arbiters}, as in {1}.",
                     "Hay {0} {0:árbitro|árbitros}, como indica {1}."};
constexpr Text kNamedCentre{"This review covers only the data centre {0}, with {1} members. ",
                            "Esta revisión solo abarca el centro de datos {0}, con {1} miembros. "},
    kAnyCentre{
        "This review covers only one data centre, and takes all {0} members and their zones to be in it. ",
        "Esta revisión solo abarca un centro de datos, y supone que los {0} miembros y sus zonas están en él. "},
    kOwnPartitions{"{}Each data centre resolves its own partitions. ",
                   "{}Cada centro resuelve sus propias particiones. "};

void contradict(const config::Settings::Count& count, const UserText& why, config::Settings& settings) {
  settings.add_unread(count.source.key, count.source.origin, why);
}

}  // namespace

void take_counts(config::Settings& settings, advice::ClusterRequest& request) {
  const auto servers = settings.servers, arbiters = settings.arbiters;
  if (servers && !request.nodes && request.members.empty())
    request.nodes = {servers->number, servers->number};
  const advice::Cluster cluster = advice::read_cluster(request);
  if (servers && servers->number != cluster.size())
    contradict(*servers,
               request.names.noted(say(kOtherServers, servers->number, cluster.size()), config::Field::nodes),
               settings);
  if (!arbiters) return;
  if (request.arbiter_zones.empty() && arbiters->number <= advice::kMostArbiters && arbiters->number > 0) {
    if (arbiters->number != cluster.arbiters.size())
      request.arbiter_zones = advice::arbiter_zones_for(cluster, arbiters->number);
    return settings.assumed.push_back(
        say(kCountedArbiters, arbiters->number, config::place_text(arbiters->source.origin)));
  }
  // Patroni learns the other members of etcd from those in its file.
  const bool may_be_more = settings.product.family == config::Family::patroni;
  if (arbiters->number > cluster.arbiters.size() ||
      (arbiters->number < cluster.arbiters.size() && !may_be_more))
    contradict(*arbiters,
               request.names.noted(say(kOtherArbiters, arbiters->number, cluster.arbiters.size()),
                                   config::Field::arbiter_zones),
               settings);
}

UserText keep_one_centre(const config::Settings& settings, advice::ClusterRequest& request) {
  if (!settings.data_centre) return {};
  const advice::Cluster cluster = advice::read_cluster(request);
  const auto zone = std::ranges::find(cluster.zones, *settings.data_centre, &advice::Zone::name);
  // These fields name members or zones that may be in another data centre.
  const bool is_plain = request.members.empty() && request.roles.empty() && !request.lease_zone;
  if (zone == cluster.zones.end() || zone->members.size() < 2 || !is_plain)
    return say(kOwnPartitions, say(kAnyCentre, cluster.size()));
  request.zones.clear();
  request.nodes = {zone->members.size(), zone->members.size()};
  return say(kOwnPartitions, say(kNamedCentre, shown(zone->name), zone->members.size()));
}

advice::ClusterRequest mesh_of(const advice::ClusterRequest& request) {
  const std::size_t nodes = advice::read_cluster(request).size();
  return {.names = request.names,
          .nodes = advice::SizeRange{nodes, nodes},
          .system = std::string(advice::kErlang),
          .goal = request.goal};
}

}  // namespace netsplit::review
