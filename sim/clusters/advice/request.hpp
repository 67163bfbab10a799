#pragma once
// What the user says about a cluster. All front ends fill it by the same rules.

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/clusters/advice/study.hpp"
#include "sim/clusters/config/settings.hpp"

namespace netsplit::advice {

/// Fields with their values as a user types them. A switch has an empty value.
using TypedFields = std::vector<std::pair<Field, std::string>>;

/// The fields up to this one change the scenarios of a study.
inline constexpr Field kLastScenarioField = Field::sharding;

inline constexpr std::size_t kMostArbiters = 9;

struct SizeRange {
  std::size_t least = 0, most = 0;
};
/// A zone or a role. Its count is 0 if the user has left it out.
struct NamedCount {
  std::string name;
  std::size_t count = 0;
};
struct ZoneHosts {
  std::string name;
  /// Each can end in *.
  std::vector<std::string> hosts;
};
enum class Workload : std::uint8_t { deployment, stateful_set };

/// A field that the user has left out is empty.
struct ClusterRequest {
  config::FieldNames names{};
  /// The path of a node's answer to GET /cluster/members. It excludes `nodes`.
  std::string members{};
  std::optional<SizeRange> nodes{};
  /// They have no names if the user gave only their number.
  std::vector<NamedCount> zones{};
  std::vector<ZoneHosts> listed_zones{};
  std::vector<NamedCount> roles{};
  std::vector<std::string> expendable{}, arbiter_zones{};
  /// The machines of a database. Those with servers are first, and the very first has the primary.
  config::Hosts hosts{};
  /// As in Study and Restarts, and the path of a catalogue.
  std::string system{}, discovery{}, faults{};
  std::optional<std::string> lease_zone{};
  std::optional<Workload> workload{};
  std::optional<std::size_t> surge{}, seed_nodes{};
  std::optional<Duration> min_ready{}, may_lose{};
  Goal goal{};
  /// A lease service is outside of the zones.
  bool has_lease = false;
  bool has_sharding = false;

  /// Reads one value. A time without a unit is in seconds. Requires a field of the advice. Throws BadInput.
  void set(Field field, const std::string& text);
  /// Takes `nodes` from the hosts or from the sizes of the zones, unless the user has given the members.
  void derive_size();
  /// The fields up to kLastScenarioField that have a value. set() reads them back.
  TypedFields spelled() const;
  bool has(Field field) const;
  /// Adds the sharding of a settings file, and its discovery unless the user has given one.
  void add_facts_of(const config::Settings& settings);
};

/// Throws BadInput.
ClusterRequest cluster_request(const TypedFields& typed, const config::FieldNames& names = {});

/// Returns a request for each size of a range that is tested, the largest first. Without a range, returns
/// only the given request. Throws BadInput.
std::vector<ClusterRequest> requests_by_size(const ClusterRequest& request);

/// Returns Study::system for a name that the user has typed. Throws BadInput.
std::string system_called(const std::string& name, const config::FieldNames& names = {});

inline constexpr Text kOutOfRange{"{0} is not a whole number from {1} to {2}",
                                  "{0} no es un número entero de {1} a {2}"};
inline constexpr Text kZoneName{"each zone needs a name of its own", "cada zona necesita un nombre distinto"};
inline constexpr Text kZonesHint{
    "write a number (3), names (east,west), or each name with its size (east=3,west=2)",
    "escriba un número (3), nombres (este,oeste) o cada nombre con su tamaño (este=3,oeste=2)"};
inline constexpr Text kZoneHint{
    "write --zone NAME=HOST,HOST for each zone. A host can end in *: --zone 'east=10.1.*'",
    "escriba --zone NOMBRE=MÁQUINA,MÁQUINA para cada zona. Una máquina puede acabar en *: --zone 'este=10.1.*'"};
inline constexpr Text kRolesForm{
    "write each role with its number of members, as in --nodes 7 --roles core=3,spot=4",
    "escriba cada rol con su número de miembros, como en --nodes 7 --roles core=3,spot=4"};

}  // namespace netsplit::advice
