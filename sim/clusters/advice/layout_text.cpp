#include "sim/clusters/advice/layout_text.hpp"

#include <fmt/ranges.h>

#include <set>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kNextClause{"{}; {}", "{}; {}"}, kArbitersAre{"{}: {}", "{}: {}"},
    kBothPlaces{"{} and {}", "{} y {}"},
    kBesideServers{"{0} on {1:a server's host|the servers' hosts}",
                   "{0} en {1:la máquina de un servidor|las máquinas de los servidores}"},
    kOnFurtherHosts{"{0} on {1:a further host|further hosts}", "{0} en {1:otra máquina|otras máquinas}"},
    kArbitersInZone{"{}, all in zone {}", "{}, todos en la zona {}"},
    kArbitersInZones{"{}, in zones {}", "{}, en las zonas {}"},
    kHostHas{"one host has {}", "una máquina tiene {}"},
    kSomeServers{"{} of the servers", "{} de los servidores"}, kSomeArbiters{"{} of the {}", "{} de los {}"};

UserText arbiter_places(const Study& study) {
  struct Place {
    std::size_t arbiters = 0, hosts = 0;
  };
  Place beside, apart;
  for (const config::Host& host : study.hosts) {
    Place& place = host.servers > 0 ? beside : apart;
    place = {place.arbiters + host.arbiters, place.hosts + (host.arbiters > 0 ? 1U : 0U)};
  }
  const UserText shared = say(kBesideServers, beside.arbiters, beside.hosts),
                 further = say(kOnFurtherHosts, apart.arbiters, apart.hosts);
  UserText text = beside.arbiters > 0 ? shared : further;
  if (beside.arbiters > 0 && apart.arbiters > 0) text = say(kBothPlaces, shared, further);
  const std::set<std::string> zones(study.arbiters.begin(), study.arbiters.end());
  if (zones.size() > 1)
    return say(kArbitersInZones, text, printable(fmt::to_string(fmt::join(study.arbiters, ", "))));
  return study.zones.size() > 1 ? say(kArbitersInZone, text, printable(study.arbiters.front())) : text;
}

}  // namespace

UserText layout_text(const Study& study) {
  if (study.hosts.empty()) return {};
  const Text& noun = subject_of(study.system).arbiters();
  UserText text;
  if (!study.arbiters.empty()) text = say(kNextClause, text, say(kArbitersAre, noun, arbiter_places(study)));
  for (const config::Host& host : study.hosts) {
    if (host.servers < 2 && host.arbiters < 2) continue;
    const UserText servers = say(kSomeServers, host.servers),
                   arbiters = say(kSomeArbiters, host.arbiters, noun);
    UserText both = host.servers > 0 ? servers : arbiters;
    if (host.servers > 0 && host.arbiters > 0) both = say(kBothPlaces, servers, arbiters);
    text = say(kNextClause, text, say(kHostHas, both));
  }
  return text;
}

}  // namespace netsplit::advice
