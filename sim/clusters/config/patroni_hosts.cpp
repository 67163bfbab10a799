// Source: Patroni 4.0, api.py, check_access and do_POST_failsafe.

#include "sim/clusters/config/patroni_hosts.hpp"

#include <algorithm>

#include "sim/base/ascii.hpp"
#include "sim/base/comma_list.hpp"

namespace netsplit::config {
namespace {

constexpr std::string_view kAddressKeys[] = {"restapi.connect_address", "postgresql.connect_address",
                                             "restapi.listen", "postgresql.listen"};
/// Earlier versions also check POST /failsafe against the members, which they forget while etcd is down.
constexpr Version kFailsafeSkipsMembers{4, 0, 0};
constexpr std::size_t kAllServers = kMostAssignments;

}  // namespace

void PatroniHosts::add(std::string_view key, const std::string& value, const Origin& origin, int order) {
  if (const auto* const found = std::ranges::find(kAddressKeys, key); found != std::end(kAddressKeys)) {
    // postgresql.listen can have several hosts before its one port.
    Address address = address_in(value, origin);
    const std::string hosts = address.host;
    for (const std::string_view host : split_at_commas(hosts))
      if (!shows_host(address.host)) address.host = host;
    members_[order].addresses[static_cast<std::size_t>(found - std::begin(kAddressKeys))] = address;
  }
  if (key == kAllowlistKey && !value.empty())
    members_[order].allowlist.push_back({lower_case(value), "", origin});
  if (key == "restapi.allowlist_include_members" && switch_in(lower_case(value)) == true)
    members_[order].includes_members = origin;
}

void PatroniHosts::add_stores(const std::set<std::string>& addresses, const Origin& origin) {
  for (const std::string& text : addresses) stores_.push_back(address_in(text, origin));
}

std::optional<Address> PatroniHosts::Member::address() const {
  for (const auto& [position, one] : addresses)
    if (shows_host(one.host)) return one;
  return addresses.empty() ? std::nullopt : std::optional(addresses.begin()->second);
}

std::size_t PatroniHosts::admitted_by(const Member& member, const std::vector<Address>& servers) const {
  const auto admits = [&](const Address& one) {
    return std::ranges::any_of(member.allowlist,
                               [&](const Address& entry) { return has_host(entry.host, one.host); });
  };
  const auto has_entry = [&](const auto& test) {
    return std::ranges::any_of(member.allowlist, test, &Address::host);
  };
  if (has_entry([](const std::string& entry) { return entry.ends_with("/0"); })) return kAllServers;
  const std::optional<Address> own = member.address();
  const auto is_own = [&](const Address& one) { return own && is_same_host(one.host, own->host); };
  // With a file for each server, a list need not have its own server. With one file, all servers have its
  // list.
  const auto is_passed = [&](const Address& one) {
    return admits(one) || (servers.size() > 1 && is_own(one));
  };
  if (!own || !std::ranges::all_of(servers, is_passed)) return 0;
  const bool has_own_network = has_entry([&](const std::string& entry) {
    return entry.contains('/') && !entry.ends_with("/32") && !entry.ends_with("/128") &&
           has_host(entry, own->host);
  });
  // The hosts of etcd are those of the other servers if this server has one of them.
  const bool shares_host = std::ranges::any_of(stores_, is_own);
  if (is_loopback(own->host) || (has_own_network && (!shares_host || std::ranges::all_of(stores_, admits))))
    return kAllServers;
  std::set<std::string> admitted_stores;
  for (const Address& store : stores_)
    if (shares_host && admits(store)) admitted_stores.insert(store.host);
  return std::max(servers.size(), admitted_stores.size());
}

void PatroniHosts::describe(DatabaseEntries& entries) const {
  Settings& settings = entries.settings;
  std::vector<Address> servers;
  for (const auto& [order, member] : members_)
    if (const auto address = member.address()) servers.push_back(*address);
  settings.layout = layout_of(servers, stores_);
  for (const auto& [order, member] : members_) {
    const bool checks_members = member.includes_members && settings.product.version < kFailsafeSkipsMembers;
    if (member.allowlist.empty() && !checks_members) continue;
    const Origin origin =
        member.allowlist.empty() ? member.includes_members.value() : member.allowlist.front().origin;
    if (const std::size_t admitted = admitted_by(member, servers);
        !settings.admitted_servers || admitted < settings.admitted_servers->number)
      settings.admitted_servers = {admitted, {kAllowlistKey, origin}};
  }
  // The review compares the number with the size of the cluster.
  if (settings.admitted_servers) entries.put(kAllowlistKey, {"", settings.admitted_servers->source.origin});
}

}  // namespace netsplit::config
