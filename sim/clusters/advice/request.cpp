#include "sim/clusters/advice/request.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/ascii.hpp"
#include "sim/base/comma_list.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/discovery.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kPauseRange{"write a time from 1s to 10min", "escriba un tiempo de 1s a 10min"};
constexpr Text kRangeForm{"write a number, or a range such as 3..5",
                          "escriba un número, o un intervalo como 3..5"};
constexpr Text kRangeOfZones{"with a range of sizes, give only the number of zones",
                             "con un intervalo de tamaños, indique solo el número de zonas"};
constexpr Text kDiscoveryForm{
    "write seed-nodes, bootstrap, or bootstrap with settings, as in 'bootstrap(required-contact-point-nr=3)'",
    "escriba seed-nodes, bootstrap, o bootstrap con sus ajustes, como en 'bootstrap(required-contact-point-nr=3)'"};
constexpr Text kWorkloadForm{"write deployment or stateful-set", "escriba deployment o stateful-set"};
constexpr Text kArbiterForm{
    "name the zone of each arbiter, as in 1,2,3 or east,east,west. The limit is {} arbiters",
    "indique la zona de cada árbitro, como en 1,2,3 o este,este,oeste. El límite es de {} árbitros"};
constexpr Text kHostsForm{
    "write SERVERS+ARBITERS for each host, as in 1+1,1+1,0+1. The limit is {} arbiters",
    "escriba SERVIDORES+ÁRBITROS para cada máquina, como en 1+1,1+1,0+1. El límite es de {} árbitros"};
constexpr Text kLossForm{
    "write a time from 0s to 100s. The faults last 2 min, so they cannot test a larger loss",
    "escriba un tiempo de 0s a 100s. Los fallos duran 2 min, así que no sirven para probar una pérdida mayor"};

constexpr std::size_t kMostZones = 1000;
/// By Workload.
constexpr std::string_view kWorkloads[] = {"deployment", "stateful-set"};
/// By Demand.
constexpr Field kDemandFields[] = {Field::failover, Field::longest_pause, Field::longest_cut};

/// Reads the text of one field.
class FieldReader {
 public:
  FieldReader(Field field, const std::string& text, const config::FieldNames& names)
      : field_(field), text_(text), names_(names) {}

  std::size_t count(std::size_t least) const { return count_in(text_, least, clusters::kMostModelled); }

  SizeRange sizes() const {
    if (text_.find_first_of("-,", 1) != std::string::npos) refuse(say(kRangeForm));
    // The cluster's reader says why one node is too few.
    if (text_ == "1") return {1, 1};
    const std::size_t dots = text_.find("..");
    // The greatest size depends on the system, which may not be known yet.
    constexpr Text kNoSize{"{} is not a number of members, such as 3",
                           "{} no es un número de miembros, como 3"};
    if (dots == std::string::npos && !parse_number<std::size_t>(text_)) refuse(say(kNoSize, shown(text_)));
    if (dots == std::string::npos) return {count(2), count(2)};
    const SizeRange range{count_in(text_.substr(0, dots), 2, clusters::kMostModelled),
                          count_in(text_.substr(dots + 2), 2, clusters::kMostModelled)};
    if (range.most < range.least) refuse(say(kRangeForm));
    return range;
  }

  std::vector<NamedCount> zones() const {
    if (text_.find_first_not_of("0123456789.-") == std::string::npos)
      return std::vector<NamedCount>(count_in(text_, 1, kMostZones));
    // "3,2" and "3+2" are sizes without names.
    for (const std::string_view part : split_at_commas(text_))
      if (part.find_first_not_of("0123456789+ ") == std::string_view::npos)
        refuse(say(kZoneName), say(kZonesHint));
    return named_counts(kZoneName);
  }

  std::vector<NamedCount> named_counts(const Text& without_name) const {
    std::vector<NamedCount> all;
    for (const std::string_view part : split_at_commas(text_)) {
      const std::size_t equals = part.find('=');
      if (equals == 0 || part.empty()) refuse(say(without_name));
      all.push_back({std::string(part.substr(0, equals))});
      if (equals != std::string_view::npos)
        all.back().count = count_in(part.substr(equals + 1), 1, clusters::kMostModelled);
    }
    return all;
  }

  ZoneHosts zone_hosts() const {
    const std::size_t equals = text_.find('=');
    if (equals == std::string::npos || equals + 1 == text_.size()) refuse(say(kZoneHint));
    return {text_.substr(0, equals), words(equals + 1)};
  }

  std::vector<std::string> words(std::size_t from = 0) const {
    const auto parts = split_at_commas(std::string_view(text_).substr(from));
    return {parts.begin(), parts.end()};
  }

  std::vector<std::string> arbiter_zones() const {
    std::vector<std::string> zones = words();
    if (zones.size() > kMostArbiters || std::ranges::contains(zones, "") || text_.contains('='))
      refuse(say(kArbiterForm, kMostArbiters));
    return zones;
  }

  config::Hosts hosts() const {
    config::Hosts all = config::hosts_in(text_).value_or(config::Hosts{});
    if (const config::Host total = total_of(all); total.servers == 0 || total.arbiters > kMostArbiters)
      refuse(say(kHostsForm, kMostArbiters));
    std::ranges::stable_sort(all, {}, [](const config::Host& host) { return host.servers == 0; });
    return all;
  }

  Duration time(Duration least, Duration most, const Text& range) const {
    const auto read =
        parse_quantity(parse_number<unsigned>(text_) ? text_ + "s" : text_, {Unit::duration, false});
    if (!read) refuse(describe(read.error()));
    const Duration given = duration_of(read.value());
    if (given < least || given > most) refuse(say(range));
    return std::chrono::ceil<std::chrono::milliseconds>(given);
  }
  Duration time() const { return time(std::chrono::seconds{1}, std::chrono::minutes{10}, kPauseRange); }

  std::string discovery() const {
    config::Parameters choice = config::split_choice(text_);
    choice.strategy = lower_case(choice.strategy);
    const bool is_bootstrap = choice.strategy == config::kBootstrap;
    const auto is_valid = [&](const auto& setting) {
      return is_bootstrap && std::ranges::any_of(config::kBootstrapKeys, [&](const config::AkkaKey& known) {
               return known.key.ends_with("." + setting.first) &&
                      config::normal_value(setting.second, known.kind);
             });
    };
    if ((!is_bootstrap && choice.strategy != config::kSeedNodes) ||
        !std::ranges::all_of(choice.of_strategy, is_valid))
      refuse(say(kDiscoveryForm));
    return choice.strategy_value("");
  }

  Workload workload() const {
    std::string kind = lower_case(text_);
    std::erase(kind, '-');
    if (kind != "statefulset" && kind != "deployment") refuse(say(kWorkloadForm));
    return kind == "deployment" ? Workload::deployment : Workload::stateful_set;
  }

 private:
  [[noreturn]] void refuse(const UserText& message, const UserText& hint = {}) const {
    throw names_.error(field_, message, hint);
  }

  std::size_t count_in(std::string_view part, std::size_t least, std::size_t most) const {
    const auto number = parse_number<std::size_t>(part);
    if (!number || *number < least || *number > most) refuse(say(kOutOfRange, shown(part), least, most));
    return *number;
  }

  Field field_;
  const std::string& text_;
  const config::FieldNames& names_;
};

std::string spelling_of(const std::vector<std::string>& words) {
  return fmt::to_string(fmt::join(words, ","));
}

std::string spelling_of(const std::vector<NamedCount>& counts) {
  if (!counts.empty() && counts.front().name.empty()) return fmt::to_string(counts.size());
  std::vector<std::string> parts;
  parts.reserve(counts.size());
  for (const NamedCount& one : counts)
    parts.push_back(one.count == 0 ? one.name : fmt::format("{}={}", one.name, one.count));
  return spelling_of(parts);
}

}  // namespace

Field field_of(Demand demand) { return kDemandFields[static_cast<std::size_t>(demand)]; }

void ClusterRequest::set(Field field, const std::string& text) {
  const FieldReader read(field, text, names);
  switch (field) {
    case Field::nodes: nodes = read.sizes(); break;
    case Field::zones: zones = read.zones(); break;
    case Field::zone: listed_zones.push_back(read.zone_hosts()); break;
    case Field::surge: surge = read.count(0); break;
    case Field::lease_zone: lease_zone = text; break;
    case Field::longest_pause: goal[Demand::pause] = read.time(); break;
    case Field::faults: faults = text; break;
    case Field::longest_cut: goal[Demand::cut] = read.time(); break;
    case Field::failover: goal[Demand::failover] = read.time(); break;
    case Field::discovery: discovery = read.discovery(); break;
    case Field::seed_nodes: seed_nodes = read.count(1); break;
    case Field::workload: workload = read.workload(); break;
    case Field::min_ready: min_ready = read.time(); break;
    case Field::roles: roles = read.named_counts(kRolesForm); break;
    case Field::expendable: expendable = read.words(); break;
    case Field::system: system = system_called(text, names); break;
    case Field::may_lose: may_lose = read.time(Duration{0}, std::chrono::seconds{100}, kLossForm); break;
    case Field::arbiter_zones: arbiter_zones = read.arbiter_zones(); break;
    case Field::hosts: hosts = read.hosts(); break;
    case Field::sharding: has_sharding = true; break;
    case Field::members: members = text; break;
    default: INVARIANT(field == Field::lease, "the field describes a cluster"); has_lease = true;
  }
}

void ClusterRequest::derive_size() {
  if (nodes || !members.empty()) return;
  std::size_t size = total_of(hosts).servers;
  if (hosts.empty() && !std::ranges::contains(zones, 0U, &NamedCount::count))
    for (const NamedCount& zone : zones) size += zone.count;
  if (size > clusters::kMostModelled)
    throw names.error(hosts.empty() ? Field::zones : Field::hosts,
                      say(kOutOfRange, size, 2, clusters::kMostModelled));
  if (size > 0) nodes = {size, size};
}

TypedFields ClusterRequest::spelled() const {
  TypedFields all;
  const auto add = [&](Field field, const std::string& text) {
    if (!text.empty()) all.emplace_back(field, text);
  };
  if (nodes)
    add(Field::nodes, nodes->least < nodes->most ? fmt::format("{}..{}", nodes->least, nodes->most)
                                                 : fmt::to_string(nodes->most));
  add(Field::zones, spelling_of(zones));
  for (const ZoneHosts& zone : listed_zones) add(Field::zone, zone.name + "=" + spelling_of(zone.hosts));
  add(Field::roles, spelling_of(roles));
  add(Field::expendable, spelling_of(expendable));
  add(Field::arbiter_zones, spelling_of(arbiter_zones));
  add(Field::hosts, config::hosts_text(hosts));
  add(Field::sharding, has_sharding ? "on" : "");
  add(Field::system, system);
  add(Field::discovery, discovery);
  add(Field::faults, faults);
  add(Field::lease_zone, lease_zone.value_or(""));
  if (workload) add(Field::workload, std::string(kWorkloads[static_cast<std::size_t>(*workload)]));
  if (surge) add(Field::surge, fmt::to_string(*surge));
  if (seed_nodes) add(Field::seed_nodes, fmt::to_string(*seed_nodes));
  if (min_ready) add(Field::min_ready, config::time_value(*min_ready));
  if (may_lose) add(Field::may_lose, config::time_value(*may_lose));
  for (const auto& [demand, time] : goal) add(field_of(demand), config::time_value(time));
  std::ranges::stable_sort(all, {}, &TypedFields::value_type::first);
  return all;
}

bool ClusterRequest::has(Field field) const {
  return std::ranges::contains(spelled(), field, &TypedFields::value_type::first);
}

void ClusterRequest::add_facts_of(const config::Settings& settings) {
  has_sharding = has_sharding || settings.has_sharding;
  if (settings.discovery.empty() || !discovery.empty() || seed_nodes) return;
  if (settings.seed_nodes == 0) set(Field::discovery, settings.discovery);
  else seed_nodes = std::min(settings.seed_nodes, clusters::kMostModelled);
}

ClusterRequest cluster_request(const TypedFields& typed, const config::FieldNames& names) {
  ClusterRequest request{names};
  for (const auto& [field, text] : typed) request.set(field, text);
  request.derive_size();
  return request;
}

std::vector<ClusterRequest> requests_by_size(const ClusterRequest& request) {
  if (!request.nodes || request.nodes->least == request.nodes->most) return {request};
  const auto [least, most] = *request.nodes;
  if (std::ranges::any_of(request.zones, [](const NamedCount& zone) { return zone.count > 0; }))
    throw request.names.error(Field::zones, say(kRangeOfZones));
  std::vector<ClusterRequest> all;
  for (std::size_t size = most; size >= least; --size) {
    // Majorities are closest in small clusters, and times are longest in the largest.
    if (size > least + 3 && size < most) continue;
    ClusterRequest& one = all.emplace_back(request);
    one.nodes = {size, size};
    if (size < most && one.zones.size() > size && one.zones.front().name.empty()) one.zones.resize(size);
  }
  return all;
}

}  // namespace netsplit::advice
