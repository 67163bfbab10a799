#include "sim/clusters/review/database/cluster_of_files.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/database/machines.hpp"
#include "sim/clusters/config/settings_text.hpp"

namespace netsplit::review {
namespace {

using config::Field;
using config::Host;
using config::Hosts;

constexpr Text kOtherServers{
    "the file gives {0} {0:server|servers}, but the runs have {1}",
    "el archivo indica {0} {0:servidor|servidores}, pero las ejecuciones tienen {1}"},
    kOtherArbiters{"the file gives {0} {0:arbiter|arbiters}, but the runs have {1}",
                   "el archivo indica {0} {0:árbitro|árbitros}, pero las ejecuciones tienen {1}"},
    kPlannedArbiters{
        "This review is about the {0} arbiters that you have given, although {2} shows only {1}. ",
        "Esta revisión trata de los {0} árbitros que ha indicado, aunque {2} solo muestra {1}. "},
    kCountedArbiters{"There {0:is|are} {0} {0:arbiter|arbiters}, as in {1}.",
                     "Hay {0} {0:árbitro|árbitros}, como indica {1}."};
constexpr Text kHostsByAddress{
    "Processes with one address share a host, and other addresses are other hosts",
    "Los procesos con la misma dirección comparten máquina, y cada dirección es una máquina"},
    kMovedPrimary{"The primary is on the host with the most arbiters, as it can be after a failover.",
                  "El primario está en la máquina con más árbitros, como puede ocurrir tras un relevo."},
    kAddressesOverridden{
        "{} overrides the addresses in {}, which put several processes on one host.",
        "{} prevalece sobre las direcciones de {}, que ponen varios procesos en una máquina."};

struct GuessedHosts {
  Hosts hosts;
  /// The addresses do not show the place of each arbiter.
  bool has_guess = false;
};

/// Adds the processes without an address to the layout. They share hosts as they do by default, unless the
/// addresses show that the arbiters have hosts of their own. `wanted` has the numbers of the whole cluster.
GuessedHosts completed(const config::Settings& settings, const Host& wanted) {
  const config::Layout& layout = settings.layout;
  const Host placed = total_of(layout.hosts);
  INVARIANT(placed.servers <= wanted.servers && placed.arbiters <= wanted.arbiters, "the cluster has room");
  const bool is_any_shared = std::ranges::any_of(
      layout.hosts, [](const Host& host) { return host.servers > 0 && host.arbiters > 0; });
  // If a server and an arbiter both lack an address, they may share a host.
  const bool is_one_kind_whole =
      settings.servers || (settings.arbiters && placed.arbiters == wanted.arbiters);
  const bool are_apart = layout.is_comparable && !is_any_shared && is_one_kind_whole;
  Hosts hosts, lone;
  for (const Host& host : layout.hosts) (host.servers > 0 ? hosts : lone).push_back(host);
  std::ranges::stable_sort(lone, std::greater{}, &Host::arbiters);
  // An arbiter's address can belong to any server whose own address it cannot be compared with.
  std::size_t next = layout.is_comparable || is_any_shared ? hosts.size() : 0;
  hosts.resize(hosts.size() + wanted.servers - placed.servers, {1, 0});
  const bool has_guess = placed.arbiters < wanted.arbiters || (!lone.empty() && next < hosts.size());
  const std::size_t with_servers = hosts.size();
  for (const Host& host : lone)
    if (!are_apart && next < with_servers) hosts[next++].arbiters = host.arbiters;
    else hosts.push_back(host);
  for (std::size_t a = placed.arbiters; a < wanted.arbiters; ++a)
    if (const auto vacant = std::ranges::find(hosts, 0U, &Host::arbiters);
        !are_apart && vacant != hosts.end())
      vacant->arbiters = 1;
    else hosts.push_back({0, 1});
  return {hosts, has_guess};
}

/// Puts the primary beside half of the arbiters or more, because any failover can move it there. Returns
/// whether it has moved.
bool moves_primary_to_arbiters(Hosts& hosts) {
  const std::size_t arbiters = total_of(hosts).arbiters;
  const auto crowded = std::ranges::find_if(hosts, [&](const Host& host) {
    return host.servers > 0 && host.arbiters > 1 && 2 * host.arbiters >= arbiters;
  });
  if (crowded == hosts.end() || crowded == hosts.begin()) return false;
  std::rotate(hosts.begin(), crowded, std::next(crowded));
  return true;
}

/// An address shows no zone. If each server has a host of its own, those with arbiters go to the zones in
/// turn. The primary's host stays the first.
void spread_over_zones(Hosts& hosts, const advice::Cluster& usual) {
  const auto turns = advice::machines_by_turns(usual);
  const auto is_single = [](const Host& host) { return host.servers == 1; };
  if (std::ranges::count_if(hosts, is_single) != std::ssize(turns)) return;
  Hosts sorted(hosts.begin(), hosts.begin() + std::ssize(turns));
  std::ranges::stable_sort(std::span(sorted).subspan(1), std::greater{}, &Host::arbiters);
  for (std::size_t t = 0; t < turns.size(); ++t) hosts[turns[t].second.front().index()] = sorted[t];
}

class LayoutFitter {
 public:
  LayoutFitter(config::Settings& settings, advice::ClusterRequest& request)
      : settings_(settings), request_(request), names_(request.names) {}

  advice::Cluster fit() {
    const auto servers = settings_.servers;
    if (servers && !request_.nodes && request_.members.empty())
      request_.nodes = {servers->number, servers->number};
    const advice::Cluster given = advice::read_cluster(request_);
    if (servers && servers->number != given.size())
      contradict(*servers, say(kOtherServers, servers->number, given.size()), Field::nodes);
    take_arbiter_count(given);
    has_guess_ = given.are_arbiters_assumed;
    take_addresses(given);
    advice::Cluster cluster = advice::read_cluster(request_);
    cluster.are_arbiters_assumed = has_guess_;
    return cluster;
  }

 private:
  void contradict(const config::Settings::Count& count, const UserText& why, Field field) {
    settings_.add_unread(count.source.key, count.source.origin, names_.noted(why, field));
  }

  void take_arbiter_count(const advice::Cluster& given) {
    if (!settings_.arbiters) return;
    const config::Settings::Count count = *settings_.arbiters;
    const std::size_t in_runs = given.arbiters.size();
    if (given.are_arbiters_assumed && count.number <= advice::kMostArbiters && count.number > 0) {
      if (count.number != in_runs) request_.arbiter_zones = advice::arbiter_zones_for(given, count.number);
      return settings_.assumed.push_back(
          say(kCountedArbiters, count.number, config::place_text(count.source.origin)));
    }
    // Patroni learns the other members of etcd from those in its file. A further sentinel is a planned one.
    if (count.number > in_runs)
      contradict(count, say(kOtherArbiters, count.number, in_runs), Field::arbiter_zones);
    else if (count.number < in_runs && settings_.product.family != config::Family::patroni)
      settings_.planned =
          say(kPlannedArbiters, in_runs, count.number, config::place_text(count.source.origin));
  }

  /// Forgets these processes of the layout, and says so if some of them shared a host.
  void override_with(Field field, std::initializer_list<std::size_t Host::*> counts) {
    config::Layout& layout = settings_.layout;
    bool was_shared = false;
    for (Host& host : layout.hosts)
      for (const auto count : counts) was_shared = std::exchange(host.*count, 0) > 1 || was_shared;
    std::erase(layout.hosts, Host{});
    layout.is_comparable = false;
    if (was_shared)
      settings_.assumed.push_back(
          say(kAddressesOverridden, names_.of(field), config::place_text(layout.origin)));
  }

  void take_addresses(const advice::Cluster& given) {
    const std::initializer_list<std::size_t Host::*> both{&Host::servers, &Host::arbiters};
    if (!request_.hosts.empty()) return override_with(Field::hosts, both);
    const Hosts& shown = settings_.layout.hosts;
    if (!given.are_arbiters_assumed || total_of(shown).arbiters > advice::kMostArbiters)
      override_with(Field::arbiter_zones, {&Host::arbiters});
    if (total_of(shown).servers > given.size()) override_with(Field::nodes, {&Host::servers});
    const advice::Cluster usual = advice::read_cluster(request_);
    advice::ClusterRequest fitted = with_addresses(given, usual);
    if (!advice::zones_take_whole_hosts(fitted)) {
      override_with(Field::zones, {&Host::servers});
      fitted = with_addresses(given, usual);
    }
    if (shown.empty()) return;
    settings_.assumed.push_back(names_.sentence(say(kHostsByAddress), Field::hosts));
    if (has_moved_primary_) settings_.assumed.push_back(say(kMovedPrimary));
    // The names of the scenarios stay short if the addresses show the usual layout.
    if (advice::hosts_in(advice::read_cluster(fitted)) != advice::hosts_in(usual)) request_ = fitted;
  }

  advice::ClusterRequest with_addresses(const advice::Cluster& given, const advice::Cluster& usual) {
    const Host placed = total_of(settings_.layout.hosts);
    std::size_t arbiters = 0;
    if (given.are_arbiters_assumed) {
      const Hosts machines = completed(settings_, {given.size(), placed.arbiters}).hosts;
      const auto with_servers =
          machines.size() - static_cast<std::size_t>(std::ranges::count(machines, 0U, &Host::servers));
      arbiters =
          std::max(placed.arbiters, settings_.arbiters ? usual.arbiters.size()
                                                       : advice::usual_arbiters(given.system, with_servers));
    }
    GuessedHosts found = completed(settings_, {given.size(), arbiters});
    has_moved_primary_ = moves_primary_to_arbiters(found.hosts);
    spread_over_zones(found.hosts, usual);
    has_guess_ =
        given.are_arbiters_assumed && (found.has_guess || !settings_.arbiters || given.zones.size() > 1);
    advice::ClusterRequest fitted = request_;
    fitted.hosts = std::move(found.hosts);
    if (given.are_arbiters_assumed) fitted.arbiter_zones.clear();
    return fitted;
  }

  config::Settings& settings_;
  advice::ClusterRequest& request_;
  const config::FieldNames names_;
  /// Neither a flag nor an address gives the place of each arbiter.
  bool has_guess_ = false;
  bool has_moved_primary_ = false;
};

}  // namespace

advice::Cluster cluster_of_files(config::Settings& settings, advice::ClusterRequest& request) {
  return LayoutFitter(settings, request).fit();
}

}  // namespace netsplit::review
